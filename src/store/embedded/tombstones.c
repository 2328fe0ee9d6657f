/*
 * An index used as a queue fills with tombstones, and every scan steps over all of them. RocksDB's compaction on
 * deletion ignores single deletes before version 10.4. So once scans have wasted more time than the remedy takes, the
 * index is flushed if the tombstones are in the memtable, and the scanned range is compacted if they are in files.
 */
#include "internal.h"

#include "evidenced/base/clock.h"

enum { HARMLESS_PER_SCAN = 32, REMOVE_AFTER = 50000, REMOVAL_INTERVAL_MS = 3000 };

struct evd_tombstones evd_tombstones_skipped(void) {
    rocksdb_set_perf_level(rocksdb_enable_count);
    rocksdb_perfcontext_t *context = rocksdb_perfcontext_create();
    struct evd_tombstones counts = {.count = rocksdb_perfcontext_metric(context, rocksdb_internal_delete_skipped_count),
                                    .memtable_steps =
                                        rocksdb_perfcontext_metric(context, rocksdb_next_on_memtable_count) +
                                        rocksdb_perfcontext_metric(context, rocksdb_prev_on_memtable_count)};
    rocksdb_perfcontext_destroy(context);
    return counts;
}

static void flush_index(struct evd_embedded *store) {
    char *error = NULL;
    rocksdb_flushoptions_t *options = rocksdb_flushoptions_create();
    rocksdb_flushoptions_set_wait(options, 0);
    rocksdb_flush_cf(store->database.base, options, store->database.families[EVD_FAMILY_INDEX], &error);
    rocksdb_flushoptions_destroy(options);
    rocksdb_free(error); /* the scan's result is valid; the next commit reports a failing disk */
}

void evd_tombstones_account(struct evd_embedded *store, struct evd_tombstones before, const uint8_t *prefix,
                            size_t prefix_bytes) {
    struct evd_tombstones after = evd_tombstones_skipped();
    uint64_t skipped = after.count - before.count;
    rocksdb_set_perf_level(rocksdb_disable);
    if (skipped < HARMLESS_PER_SCAN) return;
    if (atomic_fetch_add(&store->skipped_tombstones, skipped) + skipped < REMOVE_AFTER) return;
    int64_t now_ms = evd_clock_monotonic_ms(store->clock), due_ms = store->next_flush_ms;
    if (now_ms < due_ms ||
        !atomic_compare_exchange_strong(&store->next_flush_ms, &due_ms, now_ms + REMOVAL_INTERVAL_MS))
        return;
    store->skipped_tombstones = 0;
    if (!evd_space_admits(&store->space, 0)) return;
    if (after.memtable_steps - before.memtable_steps >= skipped)
        flush_index(store);
    else
        evd_reclaim_index_range(&store->reclaim, prefix, prefix_bytes);
}
