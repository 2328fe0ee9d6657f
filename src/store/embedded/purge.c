/*
 * Purges erased records. Their bytes are in tables, in write-ahead logs, in the files of full texts, and in the
 * manifest, which holds the first and last key of every table: an index key can contain a name.
 */
#include "reclaim.h"

#include "checkpoint.h"
#include "evidenced/base/clock.h"
#include "evidenced/base/limits.h"

#include <assert.h>
#include <errno.h>

/* RocksDB's BottommostLevelCompaction::kForce. Without it, a table that has both a value and its tombstone, because a
 * snapshot was open when it was written, may stay as it is. */
enum { FORCE_BOTTOMMOST = 2 };

/* RocksDB's target_file_size_base. */
static const uint64_t table_bytes = 64 * EVD_MIB;

static uint64_t property(const struct evd_embedded *store, enum evd_family family, const char *name) {
    uint64_t value = 0;
    (void)rocksdb_property_int_cf(store->database.base, store->database.families[family], name, &value);
    return value;
}

static bool await_open_snapshots(struct evd_embedded *store) {
    uint64_t sequence = rocksdb_get_latest_sequence_number(store->database.base);
    while (evd_has_snapshot_before(store, sequence))
        if (!evd_reclaim_await_readers(store)) return false;
    return true;
}

/* Like the erasure itself, a purge may use half of the space that the store keeps free. */
static bool has_space(struct evd_embedded *store, uint64_t written_bytes) {
    for (enum evd_family family = 0; family < EVD_FAMILY_CHUNKS; family++)
        written_bytes += 2 * property(store, family, "rocksdb.cur-size-all-mem-tables");
    store->reclaim.needed_bytes = store->space.floor_bytes / 2 + written_bytes;
    return evd_space_look(&store->space) >= store->reclaim.needed_bytes;
}

/* Compacts a range, or all keys if it is NULL. The C API returns no status, so RocksDB's error count detects a
 * failure. */
static enum evd_purge_status rewrite(struct evd_embedded *store, enum evd_family family,
                                     const struct evd_record_range *range, uint64_t written_bytes) {
    if (!has_space(store, written_bytes)) return EVD_PURGE_AWAITS_SPACE;
    if (!evd_may_compact(store, family)) return EVD_PURGE_FAILED;
    uint64_t errors = property(store, EVD_FAMILY_META, "rocksdb.background-errors");
    rocksdb_compactoptions_t *options = rocksdb_compactoptions_create();
    rocksdb_compactoptions_set_exclusive_manual_compaction(options, 0);
    rocksdb_compactoptions_set_bottommost_level_compaction(options, FORCE_BOTTOMMOST);
    rocksdb_compact_range_cf_opt(store->database.base, store->database.families[family], options,
                                 range == NULL ? NULL : range->first, EVD_RECORD_KEY_BYTES,
                                 range == NULL ? NULL : range->last, EVD_RECORD_KEY_BYTES);
    rocksdb_compactoptions_destroy(options);
    if (store->reclaim.closing) return EVD_PURGE_FAILED;
    if (property(store, EVD_FAMILY_META, "rocksdb.background-errors") != errors) evd_gate_poison(&store->gate);
    return evd_gate_is_poisoned(&store->gate) ? EVD_PURGE_FAILED : EVD_PURGE_DONE;
}

/* Finds out whether the range is empty. False if a table cannot be read: a compaction would then give up without
 * counting an error. */
static bool probe(const struct evd_embedded *store, const struct evd_record_range *range, bool *ret_is_empty) {
    char *error = NULL;
    rocksdb_readoptions_t *options = evd_read_options_new();
    rocksdb_readoptions_set_fill_cache(options, 0);
    rocksdb_readoptions_set_iterate_upper_bound(options, range->last, sizeof range->last);
    rocksdb_iterator_t *at =
        rocksdb_create_iterator_cf(store->database.base, options, store->database.families[EVD_FAMILY_RECORDS]);
    rocksdb_iter_seek(at, range->first, sizeof range->first);
    rocksdb_iter_get_error(at, &error);
    bool is_read = error == NULL;
    if (is_read) *ret_is_empty = !rocksdb_iter_valid(at);
    rocksdb_free(error);
    rocksdb_iter_destroy(at);
    rocksdb_readoptions_destroy(options);
    return is_read;
}

/*
 * Even a small range can move all live records down a level, because a new table spans the projects. The last level is
 * then written again, but only the range and the table at each of its ends.
 */
uint64_t evd_purge_space(uint64_t live_bytes, uint64_t range_bytes) {
    const uint64_t moved_bytes = evd_compaction_space(live_bytes), last_bytes = range_bytes + 2 * table_bytes;
    return moved_bytes + (last_bytes < moved_bytes ? last_bytes : moved_bytes);
}

/* Compacts a range of records. A deleted project's may not be empty, because it can be loaded again. */
static enum evd_purge_status rewrite_records(struct evd_embedded *store, struct evd_record_range range) {
    bool is_empty = false;
    if (!probe(store, &range, &is_empty)) return EVD_PURGE_FAILED;
    uint64_t all_bytes = property(store, EVD_FAMILY_RECORDS, "rocksdb.live-sst-files-size");
    uint64_t range_bytes = evd_record_range_size(store, &range), dead_bytes = is_empty ? range_bytes : 0;
    return rewrite(store, EVD_FAMILY_RECORDS, &range,
                   evd_purge_space(all_bytes > dead_bytes ? all_bytes - dead_bytes : 0, range_bytes - dead_bytes));
}

static bool is_of_one_collection(const struct evd_garbage *marker) {
    return (marker->sequence & EVD_GARBAGE_ONE_COLLECTION) != 0;
}

static struct evd_record_range range_of(const struct evd_garbage *marker) {
    const struct evd_key *key = &marker->key;
    return is_of_one_collection(marker) ? evd_record_range_of(key->project, key->in, key->in)
                                        : evd_record_range_of(key->project, 0, UINT8_MAX);
}

static bool is_of_whole_project(const struct evd_garbage *marker) {
    return !evd_uuid_is_nil(marker->key.project) && !is_of_one_collection(marker);
}

static enum evd_purge_status rewrite_ranges(struct evd_embedded *store, const struct evd_garbage *markers, size_t count,
                                            bool (*is_wanted)(const struct evd_garbage *)) {
    enum evd_purge_status status = EVD_PURGE_DONE;
    struct evd_record_range previous = {0};
    for (size_t i = 0; i < count && status == EVD_PURGE_DONE; i++) {
        const struct evd_record_range range = range_of(&markers[i]);
        if (!is_wanted(&markers[i]) || memcmp(&range, &previous, sizeof range) == 0) continue;
        previous = range;
        status = rewrite_records(store, range);
    }
    return status;
}

/* Compacts all that the markers name. Deleted projects come first, because they free space for the rest. Their index
 * entries are scattered, so the whole index is compacted. */
static enum evd_purge_status rewrite_tables(struct evd_embedded *store, const struct evd_garbage *markers,
                                            size_t count) {
    bool has_deleted_project = false;
    for (size_t i = 0; i < count; i++)
        has_deleted_project |= is_of_whole_project(&markers[i]);
    enum evd_purge_status status = rewrite_ranges(store, markers, count, is_of_whole_project);
    if (status == EVD_PURGE_DONE) status = rewrite_ranges(store, markers, count, is_of_one_collection);
    if (status == EVD_PURGE_DONE) status = rewrite_records(store, evd_record_range_of(evd_uuid_nil(), 0, UINT8_MAX));
    if (status != EVD_PURGE_DONE || !has_deleted_project) return status;
    return rewrite(store, EVD_FAMILY_INDEX, NULL, 2 * property(store, EVD_FAMILY_INDEX, "rocksdb.live-sst-files-size"));
}

/* The number in the name of a table, log or manifest, which share one counter. 0 for any other file. */
static uint64_t file_number(const char *name) {
    static const char manifest[] = "MANIFEST-";
    char *end = NULL;
    bool is_manifest = strncmp(name, manifest, sizeof manifest - 1) == 0;
    uint64_t number = strtoull(is_manifest ? name + sizeof manifest - 1 : name, &end, 10);
    return (is_manifest ? *end == '\0' : strcmp(end, ".sst") == 0 || strcmp(end, ".log") == 0) ? number : 0;
}

struct file_numbers {
    uint64_t oldest, newest;
};

/* Finds the lowest and highest number among the logs, the manifests and the obsolete tables. */
static bool find_transient_files(const struct evd_embedded *store, struct file_numbers *ret_numbers) {
    struct file_numbers found = {.oldest = UINT64_MAX};
    DIR *stream = opendir(store->directory);
    if (stream == NULL) return false;
    const rocksdb_livefiles_t *tables = rocksdb_livefiles(store->database.base);
    for (const char *name; (name = evd_next_name(stream)) != NULL;) {
        uint64_t number = file_number(name);
        if (number == 0 || evd_table_is_live(tables, name)) continue;
        if (number < found.oldest) found.oldest = number;
        if (number > found.newest) found.newest = number;
    }
    bool is_read = errno == 0;
    rocksdb_livefiles_destroy(tables);
    (void)closedir(stream);
    if (is_read) *ret_numbers = found;
    return is_read;
}

/* Flushes, which starts a new log and manifest, and waits until the old files are deleted. Iterators, backups and other
 * compactions delay that. */
static bool retire_files(struct evd_embedded *store, const struct evd_garbage *marker) {
    char ignored[EVD_EMBEDDED_ERROR_BYTES];
    struct file_numbers before, now;
    if (!find_transient_files(store, &before) || !evd_garbage_touch(store, EVD_GARBAGE_ERASED, marker)) return false;
    if (!evd_database_flush(&store->database, ignored) || !await_open_snapshots(store)) return false;
    while (find_transient_files(store, &now)) {
        if (now.oldest > before.newest) return true;
        if (!evd_reclaim_await_readers(store)) break;
    }
    return false;
}

static bool spare_checkpoint(const struct evd_garbage *markers, size_t count) {
    for (size_t i = 0; i < count; i++)
        if (markers[i].sequence != EVD_GARBAGE_MINOR && !is_of_one_collection(&markers[i])) return false;
    return true;
}

static enum evd_purge_status purge(struct evd_embedded *store, const struct evd_garbage *markers, size_t count) {
    assert(count > 0);
    /* First, because that may free the space for the rest. */
    const bool has_no_copy = spare_checkpoint(markers, count) || evd_checkpoint_delete(store);
    if (!await_open_snapshots(store)) return EVD_PURGE_FAILED; /* a compaction keeps what a snapshot can see */
    while (store->base.catalogue->files != NULL && !evd_files_collect(store))
        if (!evd_reclaim_await_readers(store)) return EVD_PURGE_FAILED;
    store->reclaim.purge_status = EVD_PURGE_RUNNING;
    enum evd_purge_status status = rewrite_tables(store, markers, count);
    if (status != EVD_PURGE_DONE) return status;
    bool is_done =
        retire_files(store, markers) && has_no_copy && evd_garbage_forget(store, EVD_GARBAGE_ERASED, markers, count);
    return is_done ? EVD_PURGE_DONE : EVD_PURGE_FAILED;
}

bool evd_purge_may_wait(const struct evd_embedded *store) {
    struct evd_garbage *markers = NULL;
    size_t count = 0;
    if (!store->reclaim.is_backfilled || !evd_garbage_list(store, EVD_GARBAGE_ERASED, &markers, &count)) return false;
    const int64_t now_ms = evd_clock_wall_ms(store->clock);
    bool may_wait = count > 0;
    for (size_t i = 0; i < count; i++) {
        const int64_t age_ms = now_ms - markers[i].value; /* negative if the clock was set back */
        may_wait &= is_of_one_collection(&markers[i]) && age_ms >= 0 && age_ms < EVD_PURGE_BATCH_MS;
    }
    free(markers);
    return may_wait;
}

enum evd_purge_status evd_purge_run(struct evd_embedded *store) {
    struct evd_garbage *markers = NULL;
    size_t count = 0;
    if (!store->reclaim.is_backfilled) store->reclaim.is_backfilled = evd_garbage_backfill(store);
    if (!store->reclaim.is_backfilled) return has_space(store, 0) ? EVD_PURGE_FAILED : EVD_PURGE_AWAITS_SPACE;
    if (!evd_garbage_list(store, EVD_GARBAGE_ERASED, &markers, &count)) return EVD_PURGE_FAILED;
    enum evd_purge_status status = count == 0 ? EVD_PURGE_DONE : purge(store, markers, count);
    free(markers);
    return status;
}
