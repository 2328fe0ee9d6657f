/*
 * Returns the disk space of deleted batches of imports and of retired collections. RocksDB does so only when other
 * writes cause a compaction, and a quiet store has none.
 *
 * Commits count the deleted bytes per project and collection. Once deletions pause, a thread compacts each range of
 * which enough is garbage, so the bytes rewritten stay proportional to the bytes freed. The counts are in memory: what
 * a restart forgets is left to RocksDB. The thread also compacts the index ranges that tombstones.c names, and collects
 * unused files. `mutex` guards the fields of evd_reclaim and is never held while RocksDB is used.
 */
#include "files.h"

#include "evidenced/base/limits.h"

#include <assert.h>
#include <errno.h>

enum { LARGE_RECORD_BYTES = 128 * EVD_KIB, REWRITTEN_PER_FREED = 10, QUIET_SECONDS = 1 };

static const uint64_t least_garbage_bytes = EVD_MIB;
/* RocksDB's max_compaction_bytes: it deletes the inputs of one such step before it starts the next. */
static const uint64_t compaction_step_bytes = 1600 * EVD_MIB;

/* The entry of the key's range. A new range replaces the entry with the fewest bytes. */
static struct evd_garbage *garbage_of(struct evd_reclaim *reclaim, const struct evd_key *key) {
    struct evd_garbage *smallest = reclaim->ranges;
    for (struct evd_garbage *range = reclaim->ranges; range < reclaim->ranges + EVD_RECLAIM_RANGES; range++) {
        if (range->in == key->in && evd_uuid_equal(range->project, key->project)) return range;
        if (range->size_bytes < smallest->size_bytes) smallest = range;
    }
    *smallest = (struct evd_garbage){.project = key->project, .in = key->in};
    return smallest;
}

void evd_reclaim_account(struct evd_embedded *store, const struct evd_write *writes, size_t count) {
    const struct evd_file_layout *layout = store->base.catalogue->files;
    struct evd_reclaim *reclaim = &store->reclaim;
    for (size_t i = 0; i < count; i++) {
        if (writes[i].kind != EVD_DELETE) continue;
        bool is_retired =
            store->base.catalogue->is_retired != NULL && store->base.catalogue->is_retired(writes[i].key.in);
        if (writes[i].before.size_bytes < LARGE_RECORD_BYTES && !is_retired) continue;
        if (layout != NULL && writes[i].key.in == layout->chunks) continue; /* its bytes are in a file */
        (void)pthread_mutex_lock(&reclaim->mutex);
        garbage_of(reclaim, &writes[i].key)->size_bytes += writes[i].before.size_bytes;
        if (!reclaim->has_new_garbage) (void)pthread_cond_signal(&reclaim->changed);
        reclaim->has_new_garbage = true;
        (void)pthread_mutex_unlock(&reclaim->mutex);
    }
}

void evd_reclaim_files(struct evd_reclaim *reclaim, uint64_t sequence) {
    (void)pthread_mutex_lock(&reclaim->mutex);
    if (sequence > reclaim->deletion_sequence) reclaim->deletion_sequence = sequence;
    if (!reclaim->has_new_garbage) (void)pthread_cond_signal(&reclaim->changed);
    if (!reclaim->has_unused_files) reclaim->has_new_garbage = true; /* later ones do not prolong the pause */
    reclaim->has_unused_files = true;
    (void)pthread_mutex_unlock(&reclaim->mutex);
}

void evd_reclaim_index_range(struct evd_reclaim *reclaim, const uint8_t *prefix, size_t prefix_bytes) {
    assert(prefix_bytes > 0 && prefix_bytes <= sizeof reclaim->index_prefix);
    (void)pthread_mutex_lock(&reclaim->mutex);
    memcpy(reclaim->index_prefix, prefix, prefix_bytes);
    reclaim->index_prefix_bytes = prefix_bytes;
    (void)pthread_cond_signal(&reclaim->changed);
    (void)pthread_mutex_unlock(&reclaim->mutex);
}

/* Waits for an index range, or for deletions and then a pause in them. False: the store is closing. */
static bool await_garbage(struct evd_reclaim *reclaim) {
    (void)pthread_mutex_lock(&reclaim->mutex);
    while (!reclaim->has_new_garbage && reclaim->index_prefix_bytes == 0 && !reclaim->closing)
        (void)pthread_cond_wait(&reclaim->changed, &reclaim->mutex);
    while (reclaim->has_new_garbage && !reclaim->closing) {
        struct timespec until;
        (void)clock_gettime(CLOCK_MONOTONIC, &until);
        until.tv_sec += QUIET_SECONDS;
        reclaim->has_new_garbage = false;
        while (!reclaim->closing)
            if (pthread_cond_timedwait(&reclaim->changed, &reclaim->mutex, &until) == ETIMEDOUT) break;
    }
    bool is_open = !reclaim->closing;
    (void)pthread_mutex_unlock(&reclaim->mutex);
    return is_open;
}

static bool should_compact(struct evd_embedded *store, rocksdb_column_family_handle_t *family, const char *first,
                           const char *last, uint64_t garbage_bytes) {
    const size_t key_bytes = EVD_RECORD_KEY_BYTES;
    uint64_t range_bytes = 0;
    char *error = NULL;
    rocksdb_approximate_sizes_cf(store->database.base, family, 1, &first, &key_bytes, &last, &key_bytes, &range_bytes,
                                 &error);
    bool is_worth_it = error == NULL && range_bytes / REWRITTEN_PER_FREED <= garbage_bytes;
    rocksdb_free(error);
    uint64_t live_bytes = range_bytes > garbage_bytes ? range_bytes - garbage_bytes : 0;
    uint64_t needed_bytes = live_bytes < compaction_step_bytes ? live_bytes : compaction_step_bytes;
    return is_worth_it && evd_space_look(&store->space) >= store->space.floor_bytes + needed_bytes;
}

static void compact_range(struct evd_embedded *store, rocksdb_column_family_handle_t *family, const char *first,
                          const char *last, size_t key_bytes) {
    rocksdb_compactoptions_t *options = rocksdb_compactoptions_create();
    rocksdb_compactoptions_set_exclusive_manual_compaction(options, 0);
    rocksdb_compact_range_cf_opt(store->database.base, family, options, first, key_bytes, last, key_bytes);
    rocksdb_compactoptions_destroy(options);
}

/* Call inside the gate. False: the garbage stays. */
static bool compact(struct evd_embedded *store, const struct evd_garbage *range) {
    struct evd_key key = {.project = range->project, .in = range->in};
    char first[EVD_RECORD_KEY_BYTES], last[EVD_RECORD_KEY_BYTES], ignored[EVD_EMBEDDED_ERROR_BYTES];
    evd_record_key_encode(&key, (uint8_t *)first);
    memset(key.id.bytes, UINT8_MAX, sizeof key.id.bytes);
    evd_record_key_encode(&key, (uint8_t *)last);
    rocksdb_column_family_handle_t *family = store->database.families[EVD_FAMILY_RECORDS];
    if (!should_compact(store, family, first, last, range->size_bytes)) return false;
    /* The write-ahead log holds the bytes until every family is flushed. The next commit reports a failing disk. */
    if (!evd_database_flush(&store->database, ignored)) return false;
    compact_range(store, family, first, last, sizeof first);
    return true;
}

static void reclaim_range(struct evd_embedded *store, struct evd_garbage *entry) {
    (void)pthread_mutex_lock(&store->reclaim.mutex);
    const struct evd_garbage range = *entry;
    (void)pthread_mutex_unlock(&store->reclaim.mutex);
    if (range.size_bytes < least_garbage_bytes || !evd_gate_enter(&store->gate, INT64_MAX)) return;
    bool is_freed = compact(store, &range);
    evd_gate_leave(&store->gate);
    (void)pthread_mutex_lock(&store->reclaim.mutex);
    /* Commits may have added to the entry meanwhile, or replaced it. */
    if (is_freed && entry->in == range.in && evd_uuid_equal(entry->project, range.project))
        entry->size_bytes = entry->size_bytes > range.size_bytes ? entry->size_bytes - range.size_bytes : 0;
    (void)pthread_mutex_unlock(&store->reclaim.mutex);
}

static void reclaim_index_range(struct evd_embedded *store) {
    uint8_t first[EVD_INDEX_KEY_BYTES], end[EVD_INDEX_KEY_BYTES];
    (void)pthread_mutex_lock(&store->reclaim.mutex);
    size_t key_bytes = store->reclaim.index_prefix_bytes;
    memcpy(first, store->reclaim.index_prefix, key_bytes);
    store->reclaim.index_prefix_bytes = 0;
    (void)pthread_mutex_unlock(&store->reclaim.mutex);
    if (key_bytes == 0 || !evd_space_admits(&store->space, 0) || !evd_gate_enter(&store->gate, INT64_MAX)) return;
    memcpy(end, first, key_bytes);
    evd_key_successor(end, key_bytes);
    compact_range(store, store->database.families[EVD_FAMILY_INDEX], (const char *)first, (const char *)end, key_bytes);
    evd_gate_leave(&store->gate);
}

static void reclaim_files(struct evd_embedded *store) {
    (void)pthread_mutex_lock(&store->reclaim.mutex);
    bool is_due = store->reclaim.has_unused_files;
    store->reclaim.has_unused_files = false;
    (void)pthread_mutex_unlock(&store->reclaim.mutex);
    if (!is_due || !evd_gate_enter(&store->gate, INT64_MAX)) return;
    if (!evd_files_collect(store)) evd_reclaim_files(&store->reclaim, 0);
    evd_gate_leave(&store->gate);
}

static void *reclaim_run(void *embedded) {
    struct evd_embedded *store = embedded;
    while (await_garbage(&store->reclaim)) {
        reclaim_files(store);
        reclaim_index_range(store);
        for (size_t i = 0; i < EVD_RECLAIM_RANGES; i++)
            reclaim_range(store, &store->reclaim.ranges[i]);
    }
    return NULL;
}

static void reclaim_done(struct evd_reclaim *reclaim) {
    (void)pthread_cond_destroy(&reclaim->changed);
    (void)pthread_mutex_destroy(&reclaim->mutex);
}

bool evd_reclaim_open(struct evd_embedded *store) {
    struct evd_reclaim *reclaim = &store->reclaim;
    pthread_condattr_t monotonic;
    if (pthread_condattr_init(&monotonic) != 0 || pthread_condattr_setclock(&monotonic, CLOCK_MONOTONIC) != 0) abort();
    if (pthread_mutex_init(&reclaim->mutex, NULL) != 0 || pthread_cond_init(&reclaim->changed, &monotonic) != 0)
        abort();
    (void)pthread_condattr_destroy(&monotonic);
    if (store->base.catalogue->files != NULL) evd_reclaim_files(reclaim, 0); /* the last run may have left some */
    if (pthread_create(&reclaim->thread, NULL, reclaim_run, store) == 0) return true;
    reclaim_done(reclaim);
    return false;
}

void evd_reclaim_close(struct evd_embedded *store) {
    struct evd_reclaim *reclaim = &store->reclaim;
    (void)pthread_mutex_lock(&reclaim->mutex);
    assert(!reclaim->closing);
    reclaim->closing = true;
    (void)pthread_cond_signal(&reclaim->changed);
    (void)pthread_mutex_unlock(&reclaim->mutex);
    if (store->database.base != NULL) rocksdb_disable_manual_compaction(store->database.base);
    (void)pthread_join(reclaim->thread, NULL);
    reclaim_done(reclaim);
}
