/*
 * BSON → struct. Nothing here trusts the bytes: a bound that does not hold is corrupt.
 */
#include "evidenced/base/arena.h"
#include "evidenced/records/bson.h"
#include "evidenced/records/dictionary.h"
#include "evidenced/store/bson_walk.h"
#include "records/bson_private.h"

#include <assert.h>

struct decoding {
    struct evd_arena *arena;
    bool met_unknown_name;
};

static bool decode_document(struct decoding *decoding, const struct evd_type *type, const uint8_t *bson,
                            size_t size_bytes, void *to);

static bool read_text(const struct evd_bson_element *element, uint32_t max_bytes, struct evd_text *ret_text) {
    if (element->type != BSON_TYPE_UTF8) return false;
    const struct evd_text text = {(const char *)element->value + EVD_BSON_LENGTH_BYTES,
                                  element->value_bytes - EVD_BSON_LENGTH_BYTES - 1};
    if (text.size_bytes > max_bytes || !evd_text_is_utf8(text)) return false;
    *ret_text = text;
    return true;
}

static bool read_binary(const struct evd_bson_element *element, bson_subtype_t wanted, uint32_t max_bytes,
                        struct evd_text *ret_bytes) {
    enum { HEAD_BYTES = EVD_BSON_LENGTH_BYTES + 1 };
    if (element->type != BSON_TYPE_BINARY || element->value[EVD_BSON_LENGTH_BYTES] != wanted) return false;
    if (element->value_bytes - HEAD_BYTES > max_bytes) return false;
    *ret_bytes = (struct evd_text){(const char *)element->value + HEAD_BYTES, element->value_bytes - HEAD_BYTES};
    return true;
}

static bool read_uuid(const struct evd_bson_element *element, evd_uuid *ret_uuid) {
    struct evd_text bytes;
    if (!read_binary(element, BSON_SUBTYPE_UUID, sizeof *ret_uuid, &bytes)) return false;
    if (bytes.size_bytes != sizeof *ret_uuid) return false;
    memcpy(ret_uuid, bytes.bytes, sizeof *ret_uuid);
    return true;
}

/* Opens an array and counts its elements, at most `max`. */
static bool open_array(const struct evd_bson_element *array, uint32_t max, struct evd_bson_walk *ret_walk,
                       size_t *ret_count) {
    struct evd_bson_walk first;
    size_t count = 0;
    if (array->type != BSON_TYPE_ARRAY || !evd_bson_walk_init(&first, array->value, array->value_bytes)) return false;
    struct evd_bson_walk walk = first;
    for (struct evd_bson_element item; evd_bson_walk_next(&walk, &item);)
        if (++count > max) return false;
    if (!evd_bson_walk_is_complete(&walk)) return false;
    *ret_walk = first;
    *ret_count = count;
    return true;
}

static bool read_texts(struct decoding *decoding, const struct evd_bson_element *array, uint32_t max,
                       uint32_t max_bytes, struct evd_texts *ret_texts) {
    struct evd_bson_walk walk;
    struct evd_bson_element item;
    size_t count;
    if (!open_array(array, max, &walk, &count)) return false;
    struct evd_text *items = EVD_NEW_ARRAY(decoding->arena, struct evd_text, count);
    for (size_t i = 0; i < count; i++)
        if (!evd_bson_walk_next(&walk, &item) || !read_text(&item, max_bytes, &items[i])) return false;
    *ret_texts = (struct evd_texts){items, count};
    return true;
}

static bool read_uuids(struct decoding *decoding, const struct evd_bson_element *array, uint32_t max,
                       struct evd_list *ret_list) {
    struct evd_bson_walk walk;
    struct evd_bson_element item;
    size_t count;
    if (!open_array(array, max, &walk, &count)) return false;
    evd_uuid *items = EVD_NEW_ARRAY(decoding->arena, evd_uuid, count);
    for (size_t i = 0; i < count; i++)
        if (!evd_bson_walk_next(&walk, &item) || !read_uuid(&item, &items[i])) return false;
    *ret_list = (struct evd_list){items, count};
    return true;
}

static bool read_list(struct decoding *decoding, const struct evd_type *of, const struct evd_bson_element *array,
                      uint32_t max, struct evd_list *ret_list) {
    struct evd_bson_walk walk;
    struct evd_bson_element item;
    size_t count;
    if (!open_array(array, max, &walk, &count)) return false;
    uint8_t *items = evd_arena_alloc_array(decoding->arena, count, of->size_bytes);
    for (size_t i = 0; i < count; i++) {
        if (!evd_bson_walk_next(&walk, &item) || item.type != BSON_TYPE_DOCUMENT) return false;
        if (!decode_document(decoding, of, item.value, item.value_bytes, items + i * of->size_bytes)) return false;
    }
    *ret_list = (struct evd_list){items, count};
    return true;
}

static bool read_nest(struct decoding *decoding, const struct evd_field *field, const struct evd_bson_element *element,
                      void **ret) {
    if (element->type != BSON_TYPE_DOCUMENT) return false;
    void *nest = evd_arena_alloc(decoding->arena, field->of->size_bytes);
    if (!decode_document(decoding, field->of, element->value, element->value_bytes, nest)) return false;
    *ret = nest;
    return true;
}

static bool read_name(struct decoding *decoding, const struct evd_field *field, const struct evd_bson_element *element,
                      struct evd_name *ret_name) {
    enum { MOST_NAME_BYTES = 200 };
    struct evd_text text;
    if (!read_text(element, MOST_NAME_BYTES, &text)) return false;
    ret_name->value = evd_names_find(field->names, text);
    if (ret_name->value == 0) {
        ret_name->text = text;
        decoding->met_unknown_name = true;
    }
    return true;
}

static bool read_number(const struct evd_bson_element *element, int64_t *ret_number) {
    if (element->type != BSON_TYPE_INT64 && element->type != BSON_TYPE_INT32) return false;
    *ret_number =
        element->type == BSON_TYPE_INT64 ? evd_bson_i64(element->value) : (int32_t)evd_bson_u32(element->value);
    return true;
}

static bool read_points(struct decoding *decoding, const struct evd_bson_element *element,
                        struct evd_answer_points *ret_points) {
    struct evd_list list;
    if (!read_list(decoding, &evd_type_answer_point, element, EVD_ANSWER_POINTS_MOST, &list)) return false;
    *ret_points = (struct evd_answer_points){list.items, list.count};
    return true;
}

/* A list that begins with a document is one of points. */
static bool begins_with_point(const struct evd_bson_element *element) {
    struct evd_bson_walk walk;
    struct evd_bson_element first;
    if (element->type != BSON_TYPE_ARRAY || !evd_bson_walk_init(&walk, element->value, element->value_bytes))
        return false;
    return evd_bson_walk_next(&walk, &first) && first.type == BSON_TYPE_DOCUMENT;
}

static bool read_value(struct decoding *decoding, const struct evd_bson_element *element,
                       struct evd_answer_value *ret_value) {
    if (element->type == BSON_TYPE_UTF8) {
        ret_value->kind = EVD_ANSWER_TEXT;
        return read_text(element, EVD_ANSWER_TEXT_BYTES, &ret_value->text);
    }
    if (read_number(element, &ret_value->integer)) {
        ret_value->kind = EVD_ANSWER_INTEGER;
        return true;
    }
    if (element->type == BSON_TYPE_BOOL) {
        *ret_value = (struct evd_answer_value){.kind = EVD_ANSWER_BOOLEAN, .boolean = element->value[0] != 0};
        return true;
    }
    if (begins_with_point(element)) {
        ret_value->kind = EVD_ANSWER_POINTS;
        return read_points(decoding, element, &ret_value->points);
    }
    ret_value->kind = EVD_ANSWER_TEXTS;
    return read_texts(decoding, element, EVD_ANSWER_TEXTS_MOST, EVD_ANSWER_TEXT_BYTES, &ret_value->texts);
}

static bool read_field(struct decoding *decoding, const struct evd_field *field, const struct evd_bson_element *element,
                       void *to) {
    switch (field->kind) {
    case EVD_KIND_UUID: return read_uuid(element, to);
    case EVD_KIND_BOOLEAN:
        if (element->type != BSON_TYPE_BOOL) return false;
        *(bool *)to = element->value[0] != 0;
        return true;
    case EVD_KIND_STAMP:
    case EVD_KIND_NUMBER: return read_number(element, to);
    case EVD_KIND_TIME:
        if (element->type != BSON_TYPE_DATE_TIME) return false;
        *(int64_t *)to = evd_bson_i64(element->value);
        return true;
    case EVD_KIND_STRING: return read_text(element, field->max, to);
    case EVD_KIND_BYTES: return read_binary(element, BSON_SUBTYPE_BINARY, field->max, to);
    case EVD_KIND_ENUM: return read_name(decoding, field, element, to);
    case EVD_KIND_NEST: return read_nest(decoding, field, element, to);
    case EVD_KIND_LIST: return read_list(decoding, field->of, element, field->max, to);
    case EVD_KIND_STRINGS: return read_texts(decoding, element, field->max, field->max_bytes, to);
    case EVD_KIND_UUIDS: return read_uuids(decoding, element, field->max, to);
    case EVD_KIND_VALUE: return read_value(decoding, element, to);
    case EVD_KIND_MEMBERS: return false;
    }
    return false;
}

/* Fields mostly come in the table's order, so the search begins behind the last hit. The absent ones that it
 * passes mostly differ in their first letter, which saves a call. */
static const struct evd_field *find_field(const struct evd_type *type, const char *key, size_t *guess) {
    for (size_t tried = 0; tried < type->field_count; tried++) {
        size_t at = *guess + tried;
        if (at >= type->field_count) at -= type->field_count;
        if (type->fields[at].key[0] != key[0] || strcmp(type->fields[at].key, key) != 0) continue;
        *guess = at + 1;
        return &type->fields[at];
    }
    return NULL;
}

static struct evd_unknown_part *keep_unknown(struct decoding *decoding, const struct evd_bson_element *element,
                                             struct evd_unknown_part *last, struct evd_unknown *unknown) {
    const uint8_t *bytes = (const uint8_t *)element->key.bytes - 1; /* from its type */
    size_t size_bytes = (size_t)(element->value - bytes) + element->value_bytes;
    if (last != NULL && last->bytes + last->size_bytes == bytes) {
        last->size_bytes += size_bytes;
        return last;
    }
    struct evd_unknown_part *part = EVD_NEW(decoding->arena, struct evd_unknown_part);
    *part = (struct evd_unknown_part){.bytes = bytes, .size_bytes = size_bytes};
    if (last == NULL)
        unknown->first = part;
    else
        last->next = part;
    return part;
}

enum { MOST_FIELDS = 128 };

static bool decode_document(struct decoding *decoding, const struct evd_type *type, const uint8_t *bson,
                            size_t size_bytes, void *to) {
    struct evd_bson_walk walk;
    if (!evd_bson_walk_init(&walk, bson, size_bytes)) return false;
    struct evd_unknown *unknown = (void *)((uint8_t *)to + type->unknown_offset);
    struct evd_unknown_part *last = NULL;
    bool seen[MOST_FIELDS] = {0}; /* a key that comes twice is corrupt: the store's indexes would read the other one */
    size_t guess = 0;
    assert(type->field_count <= MOST_FIELDS);
    for (struct evd_bson_element element; evd_bson_walk_next(&walk, &element);) {
        const struct evd_field *field = find_field(type, element.key.bytes, &guess);
        if (field == NULL) {
            last = keep_unknown(decoding, &element, last, unknown);
            continue;
        }
        if (seen[field - type->fields] || !read_field(decoding, field, &element, (uint8_t *)to + field->offset))
            return false;
        seen[field - type->fields] = true;
    }
    return evd_bson_walk_is_complete(&walk);
}

enum evd_decoded evd_bson_decode(const struct evd_type *type, const uint8_t *bson, size_t size_bytes,
                                 struct evd_arena *arena, void *ret_struct) {
    struct decoding decoding = {.arena = arena};
    if (!decode_document(&decoding, type, bson, size_bytes, ret_struct)) return EVD_DECODED_CORRUPT;
    return decoding.met_unknown_name ? EVD_DECODED_UNKNOWN_NAME : EVD_DECODED;
}
