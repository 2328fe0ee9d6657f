/*
 * Marks the erasures that were made before the store had markers of garbage, so that a purge removes their bytes too.
 *
 * Needed for stores of releases up to 0.4.0.
 */
#include "store/embedded/reclaim.h"

static const char backfilled_key[] = "erasures-marked";

/* Writes markers for old erasures, by treating each record outside projects as newly inserted. */
static bool mark_earlier_erasures(struct evd_embedded *store, const rocksdb_readoptions_t *options) {
    rocksdb_writebatch_t *batch = rocksdb_writebatch_create();
    rocksdb_iterator_t *at =
        rocksdb_create_iterator_cf(store->database.base, options, store->database.families[EVD_FAMILY_RECORDS]);
    for (rocksdb_iter_seek_to_first(at); rocksdb_iter_valid(at); rocksdb_iter_next(at)) {
        struct evd_write write = {.kind = EVD_INSERT};
        size_t key_bytes = 0, value_bytes = 0;
        const char *key = rocksdb_iter_key(at, &key_bytes), *value = rocksdb_iter_value(at, &value_bytes);
        if (!evd_record_key_decode((const uint8_t *)key, key_bytes, &write.key)) continue;
        if (!evd_uuid_is_nil(write.key.project)) break;
        if (evd_document_image((const uint8_t *)value, value_bytes, &write.after))
            (void)evd_garbage_stage_erasure(store, &write, EVD_GARBAGE_MINOR, batch);
    }
    rocksdb_writebatch_put(batch, backfilled_key, sizeof backfilled_key - 1, "1", 1);
    if (evd_garbage_end_scan(at)) return evd_garbage_write(store, batch);
    rocksdb_writebatch_destroy(batch);
    return false;
}

bool evd_garbage_backfill(struct evd_embedded *store) {
    size_t size_bytes = 0;
    char *error = NULL;
    if (store->base.catalogue->erases == NULL) return true;
    rocksdb_readoptions_t *options = evd_read_options_new();
    char *found =
        rocksdb_get(store->database.base, options, backfilled_key, sizeof backfilled_key - 1, &size_bytes, &error);
    bool is_done = found != NULL || (error == NULL && mark_earlier_erasures(store, options));
    rocksdb_free(found);
    rocksdb_free(error);
    rocksdb_readoptions_destroy(options);
    return is_done;
}
