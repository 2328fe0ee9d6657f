/*
 * Gets and scans. Values are copied once, from RocksDB's memory into the call's arena. The session holds them until
 * then, because running out of arena memory longjmps past this code.
 */
#include "files.h"

#include "evidenced/base/arena.h"

#include <endian.h>

static struct evd_store_result image_copy(struct evd_txn *txn, const char *bytes, size_t size_bytes,
                                          const struct evd_key *key, struct evd_image *ret_image) {
    const uint8_t *copy = evd_arena_copy(txn->arena, bytes, size_bytes);
    if (!evd_document_image(copy, size_bytes, ret_image)) return evd_store_key_result(EVD_STORE_CORRUPT, key);
    enum evd_store_status status = evd_file_chunk_load((struct evd_embedded *)txn->store, key, txn->arena, ret_image);
    return status == EVD_STORE_CORRUPT ? evd_store_key_result(status, key) : evd_store_status_result(status);
}

struct wanted {
    uint64_t rank;
    size_t at;
};

/* The collection and the start of the id, which is enough to bring neighbours together. */
static uint64_t rank_of(const struct evd_key *key) {
    uint64_t start;
    memcpy(&start, key->id.bytes, sizeof start);
    return (uint64_t)key->in << 56 | be64toh(start) >> 8;
}

static int compare_wanted(const void *left, const void *right) {
    const struct wanted *a = left, *b = right;
    return (a->rank > b->rank) - (a->rank < b->rank);
}

/* At most EVD_SESSION_BATCH. */
static struct evd_store_result batch_read(struct evd_embedded_txn *txn, const struct evd_key *keys,
                                          const struct wanted *wanted, size_t count, struct evd_image *ret_images) {
    struct evd_key batch[EVD_SESSION_BATCH];
    for (size_t i = 0; i < count; i++)
        batch[i] = keys[wanted[i].at];
    struct evd_store_result result = evd_session_pin(&txn->session, batch, count);
    for (size_t i = 0; i < count && result.status == EVD_STORE_OK; i++) {
        size_t size_bytes = 0;
        ret_images[wanted[i].at] = (struct evd_image){0};
        if (txn->session.pinned[i] == NULL) continue;
        const char *bytes = rocksdb_pinnableslice_value(txn->session.pinned[i], &size_bytes);
        result = image_copy(&txn->base, bytes, size_bytes, &batch[i], &ret_images[wanted[i].at]);
    }
    evd_session_unpin(&txn->session);
    return result;
}

/* RocksDB finds a block once for all keys of a batch that are in it. So several batches are cut from the sorted keys.
 */
static struct evd_store_result images_read(struct evd_embedded_txn *txn, const struct evd_key *keys, size_t count,
                                           struct evd_image *ret_images) {
    struct wanted few[EVD_SESSION_BATCH];
    struct wanted *wanted = count <= EVD_SESSION_BATCH ? few : EVD_NEW_ARRAY(txn->base.arena, struct wanted, count);
    for (size_t i = 0; i < count; i++)
        wanted[i] = (struct wanted){.rank = rank_of(&keys[i]), .at = i};
    if (count > EVD_SESSION_BATCH) qsort(wanted, count, sizeof *wanted, compare_wanted);
    struct evd_store_result result = evd_store_status_result(EVD_STORE_OK);
    for (size_t done = 0; done < count && result.status == EVD_STORE_OK; done += EVD_SESSION_BATCH)
        result = batch_read(txn, keys, wanted + done,
                            count - done < EVD_SESSION_BATCH ? count - done : EVD_SESSION_BATCH, ret_images);
    return result;
}

static bool may_read(const struct evd_embedded_txn *txn) {
    return txn->session.store != NULL && !evd_gate_is_poisoned(&txn->session.store->gate);
}

struct evd_store_result evd_embedded_get(struct evd_txn *base, const struct evd_key *keys, size_t count,
                                         struct evd_image *ret_images) {
    struct evd_embedded_txn *txn = (struct evd_embedded_txn *)base;
    if (!may_read(txn)) return evd_store_status_result(EVD_STORE_UNAVAILABLE);
    evd_session_refresh(&txn->session);
    return images_read(txn, keys, count, ret_images);
}

/* Where a scan begins and which keys belong to it. */
struct bounds {
    uint8_t prefix[EVD_INDEX_KEY_BYTES], start[EVD_INDEX_KEY_BYTES], end[EVD_INDEX_KEY_BYTES];
    size_t prefix_bytes, start_bytes;
};

static size_t head_encode(const struct evd_range *range, uint8_t *ret_bytes) {
    if (range->index->path_count > 0) return evd_index_head_encode(range->index->number, range->project, ret_bytes);
    evd_record_key_encode(&(struct evd_key){.project = range->project, .in = range->index->on}, ret_bytes);
    return EVD_RECORD_KEY_BYTES - sizeof(evd_uuid);
}

static void bounds_init(struct bounds *bounds, const struct evd_range *range) {
    size_t used = head_encode(range, bounds->prefix);
    for (size_t i = 0; i < range->equal_count; i++)
        used += evd_index_value_encode(&range->equal[i], bounds->prefix + used);
    bounds->prefix_bytes = used;
    memcpy(bounds->start, bounds->prefix, used);
    memcpy(bounds->end, bounds->prefix, used);
    evd_key_successor(bounds->end, used);
    if (range->after != NULL) {
        for (size_t i = 0; i < range->index->path_count - range->equal_count; i++)
            used += evd_index_value_encode(&range->after[i], bounds->start + used);
        memcpy(bounds->start + used, range->after_id.bytes, 16);
        used += 16;
    }
    bounds->start_bytes = used;
}

static void step(rocksdb_iterator_t *iterator, bool descending) {
    if (descending)
        rocksdb_iter_prev(iterator);
    else
        rocksdb_iter_next(iterator);
}

static bool stands_on(const rocksdb_iterator_t *iterator, const uint8_t *key, size_t size_bytes) {
    size_t found_bytes = 0;
    if (!rocksdb_iter_valid(iterator)) return false;
    const char *found = rocksdb_iter_key(iterator, &found_bytes);
    return found_bytes == size_bytes && memcmp(found, key, size_bytes) == 0;
}

static void seek(rocksdb_iterator_t *iterator, const struct bounds *bounds, const struct evd_range *range) {
    const uint8_t *start = bounds->start;
    size_t start_bytes = bounds->start_bytes;
    if (range->descending && range->after == NULL) {
        start = bounds->end;
        start_bytes = bounds->prefix_bytes;
    }
    if (range->descending)
        rocksdb_iter_seek_for_prev(iterator, (const char *)start, start_bytes);
    else
        rocksdb_iter_seek(iterator, (const char *)start, start_bytes);
    if (stands_on(iterator, start, start_bytes)) step(iterator, range->descending); /* the start is exclusive */
}

/* Reads the key that the scan stands on; false at its end. The iterator's bounds are only a hint, so the prefix is
 * checked here. */
static bool current_key(const rocksdb_iterator_t *iterator, const struct bounds *bounds, const struct evd_range *range,
                        struct evd_key *ret_key) {
    size_t size_bytes = 0;
    if (!rocksdb_iter_valid(iterator)) return false;
    const char *bytes = rocksdb_iter_key(iterator, &size_bytes);
    if (size_bytes < bounds->prefix_bytes + 16 || memcmp(bytes, bounds->prefix, bounds->prefix_bytes) != 0)
        return false;
    *ret_key = (struct evd_key){.project = range->project, .in = range->index->on};
    memcpy(ret_key->id.bytes, bytes + size_bytes - 16, 16);
    return true;
}

struct evd_store_result evd_read_error_result(char *message) {
    if (message == NULL) return evd_store_status_result(EVD_STORE_OK);
    bool corrupt = strncmp(message, "Corruption", strlen("Corruption")) == 0;
    rocksdb_free(message);
    return evd_store_status_result(corrupt ? EVD_STORE_CORRUPT : EVD_STORE_UNAVAILABLE);
}

static struct evd_store_result iterator_result(const rocksdb_iterator_t *iterator) {
    char *message = NULL;
    rocksdb_iter_get_error(iterator, &message);
    return evd_read_error_result(message);
}

/* Within a snapshot, every index entry must have its document. Returns CORRUPT with the key of the first that does
 * not. */
static struct evd_store_result all_there(const struct evd_key *keys, const struct evd_image *images, size_t count) {
    for (size_t i = 0; i < count; i++)
        if (images[i].size_bytes == 0) return evd_store_key_result(EVD_STORE_CORRUPT, &keys[i]);
    return evd_store_status_result(EVD_STORE_OK);
}

/* The keys a scan finds, at most range->limit. */
static struct evd_store_result keys_find(rocksdb_iterator_t *iterator, const struct bounds *bounds,
                                         const struct evd_range *range, struct evd_key *ret_keys, size_t *ret_found) {
    size_t found = 0;
    seek(iterator, bounds, range);
    for (; found < range->limit && current_key(iterator, bounds, range, &ret_keys[found]); found++)
        step(iterator, range->descending);
    *ret_found = found;
    return iterator_result(iterator);
}

/* The session owns this iterator, so the arena may be used. */
static struct evd_store_result records_scan(struct evd_embedded_txn *txn, const struct evd_range *range,
                                            struct evd_key *ret_keys, struct evd_image *ret_images, size_t *ret_count) {
    struct bounds bounds;
    size_t found = 0;
    struct evd_store_result result = evd_store_status_result(EVD_STORE_OK);
    bounds_init(&bounds, range);
    rocksdb_iterator_t *iterator = evd_project_iterator_get(&txn->session, range->project);
    seek(iterator, &bounds, range);
    for (; found < range->limit && result.status == EVD_STORE_OK &&
           current_key(iterator, &bounds, range, &ret_keys[found]);
         found++) {
        size_t size_bytes = 0;
        const char *bytes = rocksdb_iter_value(iterator, &size_bytes);
        result = image_copy(&txn->base, bytes, size_bytes, &ret_keys[found], &ret_images[found]);
        step(iterator, range->descending);
    }
    if (result.status == EVD_STORE_OK) result = iterator_result(iterator);
    if (result.status == EVD_STORE_OK)
        *ret_count = found;
    else
        evd_project_iterator_drop(&txn->session); /* a LONG read retries with a new one */
    return result;
}

/* Must not use an arena while the iterator exists, because an out-of-memory longjmp would leak it. */
static struct evd_store_result index_keys_find(struct evd_session *session, const struct evd_range *range,
                                               struct evd_key *ret_keys, size_t *ret_found) {
    struct bounds bounds;
    rocksdb_readoptions_t *options = session->read_options;
    const struct evd_database *database = &session->store->database;
    bounds_init(&bounds, range);
    rocksdb_readoptions_set_iterate_lower_bound(options, (const char *)bounds.prefix, bounds.prefix_bytes);
    rocksdb_readoptions_set_iterate_upper_bound(options, (const char *)bounds.end, bounds.prefix_bytes);
    rocksdb_iterator_t *iterator =
        rocksdb_create_iterator_cf(database->base, options, database->families[EVD_FAMILY_INDEX]);
    struct evd_tombstones skipped_before = evd_tombstones_skipped();
    struct evd_store_result result = keys_find(iterator, &bounds, range, ret_keys, ret_found);
    /* The iterator refers to the options, which refer to this stack frame. Release them in that order. */
    rocksdb_iter_destroy(iterator);
    rocksdb_readoptions_set_iterate_lower_bound(options, NULL, 0);
    rocksdb_readoptions_set_iterate_upper_bound(options, NULL, 0);
    evd_tombstones_account(session->store, skipped_before, bounds.prefix, bounds.prefix_bytes);
    return result;
}

struct evd_store_result evd_embedded_scan(struct evd_txn *base, const struct evd_range *range, struct evd_key *ret_keys,
                                          struct evd_image *ret_images, size_t *ret_count) {
    struct evd_embedded_txn *txn = (struct evd_embedded_txn *)base;
    size_t found = 0;
    if (!may_read(txn)) return evd_store_status_result(EVD_STORE_UNAVAILABLE);
    evd_session_refresh(&txn->session);
    if (range->index->path_count == 0) return records_scan(txn, range, ret_keys, ret_images, ret_count);
    struct evd_store_result result = index_keys_find(&txn->session, range, ret_keys, &found);
    if (result.status == EVD_STORE_OK) result = images_read(txn, ret_keys, found, ret_images);
    if (result.status == EVD_STORE_OK) result = all_there(ret_keys, ret_images, found);
    if (result.status == EVD_STORE_OK) *ret_count = found;
    return result;
}
