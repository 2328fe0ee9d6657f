#include "evidenced/records/list.h"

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
