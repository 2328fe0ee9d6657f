#include "evidenced/records/json_members.h"

#include "evidenced/base/arena.h"
#include "evidenced/records/json.h"
#include "evidenced/records/json_load.h"
#include "evidenced/records/list.h"

#include <assert.h>
#include <jansson.h>

static const json_t *load(struct evd_text text, struct evd_arena *arena) {
    json_error_t error;
    bool no_memory = false;
    const json_t *json = evd_json_load(text, arena, &error, &no_memory);
    if (json == NULL && no_memory) evd_arena_exhausted(arena);
    assert(json_is_object(json));
    return json;
}

struct evd_texts evd_json_members_given(struct evd_text body, const char *key, struct evd_arena *arena) {
    json_t *object = json_object_get(load(body, arena), key);
    struct evd_texts keys = {.items = EVD_NEW_ARRAY(arena, struct evd_text, json_object_size(object))};
    for (void *each = json_object_iter(object); each != NULL; each = json_object_iter_next(object, each))
        if (!json_is_null(json_object_iter_value(each)))
            keys.items[keys.count++] = evd_text_from(json_object_iter_key(each));
    return keys;
}

struct evd_texts evd_json_members_omitted(const struct evd_type *type, const void *stored, struct evd_texts given,
                                          struct evd_arena *arena) {
    const json_t *shown = load(evd_json_text(type, stored, arena), arena);
    struct evd_texts keys = {.items = EVD_NEW_ARRAY(arena, struct evd_text, type->field_count)};
    for (size_t i = 0; i < type->field_count; i++) {
        const struct evd_text key = evd_text_from(type->fields[i].key);
        const json_t *value = json_object_get(shown, key.bytes);
        const bool is_set = json_is_string(value) ? json_string_length(value) > 0 : value != NULL;
        if (is_set && !evd_texts_contain(given, key)) keys.items[keys.count++] = key;
    }
    return keys;
}
