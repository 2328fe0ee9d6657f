#include "evidenced/records/deep_copy.h"

#include "evidenced/base/arena.h"
#include "evidenced/records/dictionary.h"

static void own_struct(const struct evd_type *type, uint8_t *copy, struct evd_arena *arena);

static void own_text(struct evd_text *text, struct evd_arena *arena) {
    if (text->bytes != NULL) *text = evd_text_copy(arena, *text);
}

static void *copy_array(const void *items, size_t count, size_t item_bytes, struct evd_arena *arena) {
    return count == 0 ? NULL : evd_arena_copy(arena, items, count * item_bytes);
}

static void own_texts(struct evd_texts *texts, struct evd_arena *arena) {
    texts->items = copy_array(texts->items, texts->count, sizeof *texts->items, arena);
    for (size_t i = 0; i < texts->count; i++)
        own_text(&texts->items[i], arena);
}

static void *copy_structs(const struct evd_type *type, const void *items, size_t count, struct evd_arena *arena) {
    uint8_t *copies = copy_array(items, count, type->size_bytes, arena);
    for (size_t i = 0; i < count; i++)
        own_struct(type, copies + i * type->size_bytes, arena);
    return copies;
}

static void own_value(struct evd_answer_value *value, struct evd_arena *arena) {
    own_text(&value->text, arena);
    own_texts(&value->texts, arena);
    value->points.items = copy_structs(&evd_type_answer_point, value->points.items, value->points.count, arena);
}

static void own_member(const struct evd_field *field, void *member, struct evd_arena *arena) {
    struct evd_list *list = member;
    void **nest = member;
    switch (field->kind) {
    case EVD_KIND_UUID:
    case EVD_KIND_BOOLEAN:
    case EVD_KIND_STAMP:
    case EVD_KIND_NUMBER:
    case EVD_KIND_TIME: return;
    case EVD_KIND_STRING:
    case EVD_KIND_BYTES:
    case EVD_KIND_MEMBERS: own_text(member, arena); return;
    case EVD_KIND_ENUM: own_text(&((struct evd_name *)member)->text, arena); return;
    case EVD_KIND_NEST: *nest = copy_structs(field->of, *nest, *nest != NULL, arena); return;
    case EVD_KIND_LIST: list->items = copy_structs(field->of, list->items, list->count, arena); return;
    case EVD_KIND_STRINGS: own_texts(member, arena); return;
    case EVD_KIND_UUIDS: list->items = copy_array(list->items, list->count, sizeof(evd_uuid), arena); return;
    case EVD_KIND_VALUE: own_value(member, arena); return;
    }
}

/* `copy` is a shallow one. Replaces each of its pointers by one into the arena. */
static void own_struct(const struct evd_type *type, uint8_t *copy, struct evd_arena *arena) {
    memset(copy + type->unknown_offset, 0, sizeof(struct evd_unknown));
    for (size_t i = 0; i < type->field_count; i++)
        own_member(&type->fields[i], copy + type->fields[i].offset, arena);
}

void *evd_deep_copy(const struct evd_type *type, const void *from, struct evd_arena *arena) {
    return copy_structs(type, from, 1, arena);
}
