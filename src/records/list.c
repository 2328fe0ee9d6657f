#include "evidenced/records/list.h"

#include "evidenced/base/buffer.h"

void *evd_list_put(struct evd_arena *arena, const void *items, size_t *count, size_t item_bytes, const void *old,
                   const void *item) {
    uint8_t *copy = evd_arena_alloc_array(arena, *count + 1, item_bytes);
    size_t kept = 0;
    for (size_t i = 0; i < *count; i++) {
        const void *from = (const uint8_t *)items + i * item_bytes;
        if (from == old) from = item;
        if (from != NULL) memcpy(copy + kept++ * item_bytes, from, item_bytes);
    }
    if (old == NULL && item != NULL) memcpy(copy + kept++ * item_bytes, item, item_bytes);
    *count = kept;
    return kept == 0 ? NULL : copy;
}

void *evd_list_grow(struct evd_arena *arena, void *items, size_t count, size_t item_bytes) {
    if ((count & (count - 1)) != 0) return items; /* the capacity is the next power of two */
    void *grown = evd_arena_alloc_array(arena, count == 0 ? 1 : 2 * count, item_bytes);
    if (count > 0) memcpy(grown, items, count * item_bytes);
    return grown;
}

void *evd_list_copy(struct evd_arena *arena, const void *items, size_t count, size_t room, size_t item_bytes) {
    void *copy = evd_arena_alloc_array(arena, count + room, item_bytes);
    if (count > 0) memcpy(copy, items, count * item_bytes);
    return copy;
}

const void *evd_list_find_id(const void *items, size_t count, size_t item_bytes, size_t offset, evd_uuid key) {
    for (size_t i = 0; i < count; i++) {
        const uint8_t *item = (const uint8_t *)items + i * item_bytes;
        if (evd_uuid_equal(*(const evd_uuid *)(item + offset), key)) return item;
    }
    return NULL;
}

const void *evd_list_find_text(const void *items, size_t count, size_t item_bytes, size_t offset, struct evd_text key) {
    for (size_t i = 0; i < count; i++) {
        const uint8_t *item = (const uint8_t *)items + i * item_bytes;
        if (evd_text_equal(*(const struct evd_text *)(item + offset), key)) return item;
    }
    return NULL;
}

bool evd_uuids_contain(struct evd_uuids ids, evd_uuid id) {
    for (size_t i = 0; i < ids.count; i++)
        if (evd_uuid_equal(ids.items[i], id)) return true;
    return false;
}

bool evd_uuids_match(struct evd_uuids distinct, struct evd_uuids other) {
    for (size_t i = 0; i < distinct.count; i++)
        if (!evd_uuids_contain(other, distinct.items[i])) return false;
    return distinct.count == other.count;
}

static int by_id(const void *a, const void *b) {
    return evd_uuid_compare(*(const evd_uuid *)a, *(const evd_uuid *)b);
}

void evd_uuids_sort(struct evd_uuids ids) {
    if (ids.count > 1) qsort(ids.items, ids.count, sizeof *ids.items, by_id);
}

bool evd_texts_contain(struct evd_texts texts, struct evd_text text) {
    return evd_list_find_text(texts.items, texts.count, sizeof text, 0, text) != NULL;
}

bool evd_texts_equal(struct evd_texts a, struct evd_texts b) {
    for (size_t i = 0; i < a.count && i < b.count; i++)
        if (!evd_text_equal(a.items[i], b.items[i])) return false;
    return a.count == b.count;
}

static int by_bytes(const void *a, const void *b) {
    return evd_text_compare(*(const struct evd_text *)a, *(const struct evd_text *)b);
}

void evd_texts_sort(struct evd_texts texts) {
    if (texts.count > 1) qsort(texts.items, texts.count, sizeof *texts.items, by_bytes);
}

struct evd_text evd_texts_join(struct evd_texts texts, const char *separator, struct evd_arena *arena) {
    struct evd_buffer out = evd_buffer_of(arena, 0);
    for (size_t i = 0; i < texts.count; i++)
        evd_buffer_print(&out, "%s" EVD_TEXT_FMT, i > 0 ? separator : "", EVD_TEXT_ARG(texts.items[i]));
    return evd_buffer_text(&out);
}
