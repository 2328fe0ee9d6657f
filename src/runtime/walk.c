#include "evidenced/runtime/walk.h"

#include <assert.h>

size_t evd_walk_read(struct evd_call *call, const struct evd_walk *walk, struct evd_scan scan, void *ret_records) {
    struct evd_value after[EVD_STORE_INDEX_PATHS];
    size_t count;
    assert(scan.after == NULL && scan.skip == 0);
    for (size_t i = 0; i < EVD_STORE_INDEX_PATHS; i++) {
        after[i] = walk->values[i];
        if (after[i].kind == EVD_VALUE_TEXT) after[i].text.bytes = walk->text;
    }
    scan.after = walk->has_begun ? after : NULL;
    scan.after_id = walk->id;
    evd_reader_scan(call, &scan, ret_records, &count);
    return count;
}

static struct evd_value value_of(const struct evd_field *field, const void *member) {
    switch (field->kind) {
    case EVD_KIND_UUID: return (struct evd_value){.kind = EVD_VALUE_UUID, .uuid = *(const evd_uuid *)member};
    case EVD_KIND_BOOLEAN: return (struct evd_value){.kind = EVD_VALUE_BOOL, .boolean = *(const bool *)member};
    case EVD_KIND_STAMP:
    case EVD_KIND_NUMBER: return (struct evd_value){.kind = EVD_VALUE_I64, .i64 = *(const int64_t *)member};
    case EVD_KIND_TIME: return (struct evd_value){.kind = EVD_VALUE_TIME, .i64 = *(const int64_t *)member};
    case EVD_KIND_STRING: return (struct evd_value){.kind = EVD_VALUE_TEXT, .text = *(const struct evd_text *)member};
    case EVD_KIND_ENUM:
        return (struct evd_value){.kind = EVD_VALUE_TEXT,
                                  .text = evd_name_text(field->names, *(const struct evd_name *)member)};
    case EVD_KIND_BYTES:
    case EVD_KIND_NEST:
    case EVD_KIND_LIST:
    case EVD_KIND_STRINGS:
    case EVD_KIND_UUIDS:
    case EVD_KIND_VALUE:
    case EVD_KIND_MEMBERS: break;
    }
    abort();
}

static const struct evd_field *field_named(const struct evd_type *type, struct evd_text key) {
    for (size_t i = 0; i < type->field_count; i++)
        if (evd_text_equal(evd_text_from(type->fields[i].key), key)) return &type->fields[i];
    abort();
}

static struct evd_value value_at(const struct evd_type *type, const uint8_t *holder, const char *path) {
    for (;;) {
        size_t size_bytes = strcspn(path, ".");
        const struct evd_field *field = field_named(type, (struct evd_text){path, size_bytes});
        if (path[size_bytes] == '\0') return value_of(field, holder + field->offset);
        assert(field->kind == EVD_KIND_NEST);
        const void *member = holder + field->offset;
        memcpy(&holder, member, sizeof holder);
        assert(holder != NULL); /* a record without the path is not in the index */
        type = field->of;
        path += size_bytes + 1;
    }
}

static void keep_text(struct evd_walk *walk, struct evd_text *text) {
    assert(text->size_bytes <= sizeof walk->text); /* only names are indexed, and decoding checks their size */
    if (text->size_bytes > 0) memcpy(walk->text, text->bytes, text->size_bytes);
    text->bytes = NULL;
}

void evd_walk_pass(struct evd_walk *walk, const struct evd_scan *scan, const void *record) {
    *walk = (struct evd_walk){.has_begun = true, .id = ((const struct evd_record *)record)->id};
    if (scan->all_of != 0) return;
    const struct evd_index *index = evd_index_of(scan->index);
    bool has_text = false;
    for (size_t i = scan->equal_count; i < index->path_count; i++) {
        struct evd_value *value = &walk->values[i - scan->equal_count];
        *value = value_at(evd_type_of_collection(index->on), record, index->paths[i]);
        if (value->kind != EVD_VALUE_TEXT) continue;
        assert(!has_text);
        has_text = true;
        keep_text(walk, &value->text);
    }
}
