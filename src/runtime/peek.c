#include "evidenced/runtime/peek.h"

#include "evidenced/records/bson.h"
#include "runtime/private.h"

#include <assert.h>

static const void **decode_all(struct evd_call *call, evd_collection in, const struct evd_image *images, size_t count) {
    struct evd_arena *arena = evd_call_arena(call);
    const struct evd_type *type = evd_type_of_collection(in);
    const void **records = EVD_NEW_ARRAY(arena, const void *, count);
    for (size_t i = 0; i < count; i++) {
        if (images[i].size_bytes == 0) continue;
        void *record = evd_arena_alloc(arena, type->size_bytes);
        if (evd_bson_decode(type, images[i].bson, images[i].size_bytes, arena, record) == EVD_DECODED_CORRUPT)
            evd_attempt_settle_store(call, EVD_STORE_CORRUPT);
        records[i] = record;
    }
    return records;
}

const void **evd_peek_get(struct evd_call *call, evd_collection in, const evd_uuid *ids, size_t count) {
    assert(call->reads->admitted && count > 0);
    struct evd_key *keys = EVD_NEW_ARRAY(evd_call_arena(call), struct evd_key, count);
    struct evd_image *images = EVD_NEW_ARRAY(evd_call_arena(call), struct evd_image, count);
    for (size_t i = 0; i < count; i++)
        keys[i] = (struct evd_key){.project = call->ids.project, .id = ids[i], .in = in};
    struct evd_store_result result = evd_txn_get(call->reads->txn, keys, count, images);
    if (result.status != EVD_STORE_OK) evd_attempt_settle_store(call, result.status);
    return decode_all(call, in, images, count);
}

const void **evd_peek_scan(struct evd_call *call, const struct evd_range *range, size_t *ret_count) {
    assert(call->reads->admitted && evd_uuid_equal(range->project, call->ids.project));
    struct evd_key *keys = EVD_NEW_ARRAY(evd_call_arena(call), struct evd_key, range->limit);
    struct evd_image *images = EVD_NEW_ARRAY(evd_call_arena(call), struct evd_image, range->limit);
    struct evd_store_result result = evd_txn_scan(call->reads->txn, range, keys, images, ret_count);
    if (result.status != EVD_STORE_OK) evd_attempt_settle_store(call, result.status);
    return decode_all(call, range->index->on, images, *ret_count);
}
