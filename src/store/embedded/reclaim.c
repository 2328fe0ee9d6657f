/*
 * The thread that removes deleted data (see reclaim.h). While anything is due, it runs once a second.
 *
 * Deleted batches of imports and retired collections are compacted once deletions pause, and only where enough of the
 * range is garbage, so the bytes rewritten stay proportional to the bytes freed. The thread also compacts the index
 * ranges that tombstones.c names, and collects unused files. `mutex` is never held while RocksDB is used.
 */
#include "reclaim.h"

#include "checkpoint.h"

#include "check.h"
#include "evidenced/base/clock.h"
#include "evidenced/base/condition.h"
#include "evidenced/base/limits.h"

#include <assert.h>

enum {
    REWRITTEN_PER_FREED = 10,
    ROUND_MS = 1000,
    POLL_MS = 50,
    REST_PER_WORK = 9, /* limits purging to a tenth of the time, since any user can trigger it */
    LONGEST_REST_MS = 55000,
    CLOCK_LOOK_MS = 60000, /* the wall clock may step while the thread waits */
    RETRY_MS = 900000,     /* long, because compacting a damaged table makes the store reopen */
};

static const uint64_t least_garbage_bytes = EVD_MIB;

static int64_t now_ms(void) {
    return evd_clock_monotonic_ms(evd_clock_system());
}

static void wake(struct evd_reclaim *reclaim) {
    (void)pthread_mutex_lock(&reclaim->mutex);
    (void)pthread_cond_broadcast(&reclaim->changed);
    (void)pthread_mutex_unlock(&reclaim->mutex);
}

static void pause_briefly(struct evd_reclaim *reclaim) {
    (void)pthread_mutex_lock(&reclaim->mutex);
    evd_condition_wait(&reclaim->changed, &reclaim->mutex, POLL_MS);
    (void)pthread_mutex_unlock(&reclaim->mutex);
}

void evd_reclaim_notify(struct evd_reclaim *reclaim, unsigned kinds) {
    if (kinds & EVD_GARBAGE_BULKY) reclaim->compact_at_ms = now_ms() + ROUND_MS;
    if (kinds != 0 && atomic_fetch_or(&reclaim->due_kinds, kinds) == 0) wake(reclaim);
}

static bool take_due(struct evd_reclaim *reclaim, unsigned kind) {
    return (atomic_fetch_and(&reclaim->due_kinds, ~kind) & kind) != 0;
}

void evd_reclaim_files(struct evd_reclaim *reclaim, uint64_t sequence) {
    (void)pthread_mutex_lock(&reclaim->mutex);
    if (sequence > reclaim->deletion_sequence) reclaim->deletion_sequence = sequence;
    (void)pthread_mutex_unlock(&reclaim->mutex);
    if (!atomic_exchange(&reclaim->has_unused_files, true)) wake(reclaim);
}

void evd_reclaim_index_range(struct evd_reclaim *reclaim, const uint8_t *prefix, size_t prefix_bytes) {
    assert(prefix_bytes > 0 && prefix_bytes <= sizeof reclaim->index_prefix);
    (void)pthread_mutex_lock(&reclaim->mutex);
    memcpy(reclaim->index_prefix, prefix, prefix_bytes);
    reclaim->index_prefix_bytes = prefix_bytes;
    (void)pthread_cond_broadcast(&reclaim->changed);
    (void)pthread_mutex_unlock(&reclaim->mutex);
}

static bool is_urgent(const struct evd_embedded *store) {
    const struct evd_reclaim *reclaim = &store->reclaim;
    return reclaim->closing || reclaim->is_hurried || reclaim->index_prefix_bytes > 0 ||
           store->checkpoint.purge_status == EVD_PURGE_RUNNING;
}

/* Waits for the thread's next round of work. False: the store is closing. */
static bool await_round(struct evd_embedded *store) {
    struct evd_reclaim *reclaim = &store->reclaim;
    (void)pthread_mutex_lock(&reclaim->mutex);
    while (!is_urgent(store) && reclaim->due_kinds == 0 && !reclaim->has_unused_files) {
        const int64_t left_ms = evd_checkpoint_left_ms(store);
        if (left_ms <= 0) break;
        evd_condition_wait(&reclaim->changed, &reclaim->mutex, left_ms < CLOCK_LOOK_MS ? left_ms : CLOCK_LOOK_MS);
    }
    for (int64_t until_ms = now_ms() + ROUND_MS, left_ms = ROUND_MS; !is_urgent(store) && left_ms > 0;
         left_ms = until_ms - now_ms())
        evd_condition_wait(&reclaim->changed, &reclaim->mutex, left_ms);
    (void)pthread_mutex_unlock(&reclaim->mutex);
    return !reclaim->closing;
}

struct evd_record_range evd_record_range_of(evd_uuid project, evd_collection first, evd_collection last) {
    struct evd_record_range range = {0};
    struct evd_key key = {.project = project, .in = first};
    evd_record_key_encode(&key, (uint8_t *)range.first);
    key.in = last;
    memset(key.id.bytes, UINT8_MAX, sizeof key.id.bytes);
    evd_record_key_encode(&key, (uint8_t *)range.last);
    return range;
}

uint64_t evd_record_range_size(const struct evd_embedded *store, const struct evd_record_range *range) {
    const size_t key_bytes = EVD_RECORD_KEY_BYTES;
    const char *first = range->first, *last = range->last;
    uint64_t size_bytes = 0;
    char *error = NULL;
    rocksdb_approximate_sizes_cf(store->database.base, store->database.families[EVD_FAMILY_RECORDS], 1, &first,
                                 &key_bytes, &last, &key_bytes, &size_bytes, &error);
    rocksdb_free(error);
    return size_bytes;
}

uint64_t evd_compaction_space(uint64_t live_bytes) {
    /* RocksDB's max_compaction_bytes: it deletes the inputs of one such step before it starts the next. */
    static const uint64_t step_bytes = 1600 * EVD_MIB;
    return live_bytes < step_bytes ? live_bytes : step_bytes;
}

/* Seeks to the first key of every table to find damage, because a compaction that meets it makes the store reopen. Keys
 * of other column families only cost a seek. */
bool evd_may_compact(const struct evd_embedded *store, enum evd_family family) {
    bool is_intact = !evd_damage_is_recorded(store, EVD_DATABASE_DAMAGE);
    const rocksdb_livefiles_t *tables = rocksdb_livefiles(store->database.base);
    rocksdb_readoptions_t *options = evd_read_options_new();
    rocksdb_readoptions_set_fill_cache(options, 0);
    rocksdb_readoptions_set_max_skippable_internal_keys(options, 1); /* tombstones end a seek as "incomplete" */
    rocksdb_iterator_t *at =
        rocksdb_create_iterator_cf(store->database.base, options, store->database.families[family]);
    for (int i = 0; is_intact && i < rocksdb_livefiles_count(tables); i++) {
        char *error = NULL;
        size_t key_bytes = 0;
        const char *key = rocksdb_livefiles_smallestkey(tables, i, &key_bytes);
        rocksdb_iter_seek(at, key, key_bytes);
        rocksdb_iter_get_error(at, &error);
        is_intact = error == NULL || strstr(error, "Result incomplete") == error;
        rocksdb_free(error);
    }
    rocksdb_iter_destroy(at);
    rocksdb_readoptions_destroy(options);
    rocksdb_livefiles_destroy(tables);
    return is_intact;
}

static void compact_range(struct evd_embedded *store, rocksdb_column_family_handle_t *family, const char *first,
                          const char *last, size_t key_bytes) {
    rocksdb_compactoptions_t *options = rocksdb_compactoptions_create();
    rocksdb_compactoptions_set_exclusive_manual_compaction(options, 0);
    rocksdb_compact_range_cf_opt(store->database.base, family, options, first, key_bytes, last, key_bytes);
    rocksdb_compactoptions_destroy(options);
}

/* Compacts the key's collection in its project. False: the garbage stays. */
static bool compact(struct evd_embedded *store, const struct evd_key *key, uint64_t garbage_bytes) {
    char ignored[EVD_EMBEDDED_ERROR_BYTES];
    if (garbage_bytes < least_garbage_bytes || evd_gate_is_poisoned(&store->gate)) return false;
    const struct evd_record_range range = evd_record_range_of(key->project, key->in, key->in);
    uint64_t range_bytes = evd_record_range_size(store, &range);
    uint64_t needed_bytes = evd_compaction_space(range_bytes > garbage_bytes ? range_bytes - garbage_bytes : 0);
    if (range_bytes / REWRITTEN_PER_FREED > garbage_bytes) return false;
    if (evd_space_look(&store->space) < store->space.floor_bytes + needed_bytes) return false;
    /* The write-ahead log holds the bytes until every family is flushed. The next commit reports a failing disk. */
    if (!evd_database_flush(&store->database, ignored) || !evd_may_compact(store, EVD_FAMILY_RECORDS)) return false;
    compact_range(store, store->database.families[EVD_FAMILY_RECORDS], range.first, range.last, sizeof range.first);
    return !store->reclaim.closing;
}

static void reclaim_space(struct evd_embedded *store) {
    struct evd_garbage *markers = NULL;
    size_t count = 0;
    if (now_ms() < store->reclaim.compact_at_ms || !take_due(&store->reclaim, EVD_GARBAGE_BULKY)) return;
    if (!evd_garbage_list(store, EVD_GARBAGE_BULKY, &markers, &count)) return;
    for (size_t first = 0, end = 0; first < count && !store->reclaim.closing; first = end) {
        const struct evd_key *key = &markers[first].key;
        uint64_t garbage_bytes = 0;
        while (end < count && markers[end].key.in == key->in && evd_uuid_equal(markers[end].key.project, key->project))
            garbage_bytes += (uint64_t)markers[end++].value;
        if (compact(store, key, garbage_bytes))
            (void)evd_garbage_forget(store, EVD_GARBAGE_BULKY, markers + first, end - first);
    }
    free(markers);
}

static void reclaim_index_range(struct evd_embedded *store) {
    uint8_t first[EVD_INDEX_KEY_BYTES], end[EVD_INDEX_KEY_BYTES];
    (void)pthread_mutex_lock(&store->reclaim.mutex);
    size_t key_bytes = store->reclaim.index_prefix_bytes;
    memcpy(first, store->reclaim.index_prefix, key_bytes);
    store->reclaim.index_prefix_bytes = 0;
    (void)pthread_mutex_unlock(&store->reclaim.mutex);
    if (key_bytes == 0 || !evd_space_admits(&store->space, 0) || !evd_may_compact(store, EVD_FAMILY_INDEX)) return;
    memcpy(end, first, key_bytes);
    evd_key_successor(end, key_bytes);
    compact_range(store, store->database.families[EVD_FAMILY_INDEX], (const char *)first, (const char *)end, key_bytes);
}

bool evd_reclaim_await_readers(struct evd_embedded *store) {
    store->reclaim.purge_status = EVD_PURGE_AWAITS_READERS;
    reclaim_index_range(store); /* scans must not stay slow for a whole backup */
    pause_briefly(&store->reclaim);
    return !store->reclaim.closing && !evd_gate_is_poisoned(&store->gate);
}

static void reclaim_erased(struct evd_embedded *store) {
    struct evd_reclaim *reclaim = &store->reclaim;
    int64_t begun_ms = now_ms();
    const bool is_hurried = atomic_exchange(&reclaim->is_hurried, false);
    if ((!is_hurried && begun_ms < reclaim->purge_at_ms) || !take_due(reclaim, EVD_GARBAGE_ERASED)) return;
    reclaim->is_awaited |= is_hurried;
    if (!reclaim->is_awaited && evd_purge_may_wait(store)) {
        evd_reclaim_notify(reclaim, EVD_GARBAGE_ERASED);
        return;
    }
    reclaim->purge_status = EVD_PURGE_RUNNING;
    enum evd_purge_status status = evd_purge_run(store);
    int64_t rest_ms = (now_ms() - begun_ms) * REST_PER_WORK;
    if (rest_ms > LONGEST_REST_MS || status == EVD_PURGE_AWAITS_SPACE) rest_ms = LONGEST_REST_MS;
    reclaim->purge_at_ms = now_ms() + (status == EVD_PURGE_FAILED ? RETRY_MS : rest_ms);
    if (status != EVD_PURGE_DONE) evd_reclaim_notify(reclaim, EVD_GARBAGE_ERASED);
    if ((reclaim->due_kinds & EVD_GARBAGE_ERASED) == 0) reclaim->is_awaited = false;
    reclaim->purge_status = status == EVD_PURGE_DONE ? EVD_PURGE_RUNNING : status;
}

static void reclaim_checkpoint(struct evd_embedded *store) {
    struct evd_checkpoint *checkpoint = &store->checkpoint;
    const bool is_requested = checkpoint->purge_status == EVD_PURGE_RUNNING;
    if (!is_requested && evd_checkpoint_left_ms(store) > 0) return;
    if (evd_checkpoint_delete(store))
        checkpoint->purge_status = EVD_PURGE_DONE;
    else if (is_requested)
        checkpoint->purge_status = EVD_PURGE_FAILED;
}

static void *reclaim_run(void *embedded) {
    struct evd_embedded *store = embedded;
    while (await_round(store)) {
        reclaim_checkpoint(store);
        if (!evd_gate_enter(&store->gate, INT64_MAX)) continue;
        if (atomic_exchange(&store->reclaim.has_unused_files, false) && !evd_files_collect(store))
            store->reclaim.has_unused_files = true;
        reclaim_index_range(store);
        reclaim_erased(store);
        reclaim_space(store);
        evd_gate_leave(&store->gate);
    }
    return NULL;
}

/* A purge is done only when no markers are left, whatever the thread last reported. */
struct evd_purge_state evd_embedded_purge_state(struct evd_store *base) {
    struct evd_embedded *store = (struct evd_embedded *)base;
    struct evd_purge_state state = {.status = EVD_PURGE_FAILED};
    struct evd_garbage *markers = NULL;
    size_t count = 0;
    bool is_backfilled = store->reclaim.is_backfilled;
    if (!evd_gate_enter(&store->gate, INT64_MIN)) return state;
    if (evd_garbage_list(store, EVD_GARBAGE_ERASED, &markers, &count))
        state.status = count == 0 && is_backfilled ? EVD_PURGE_DONE : store->reclaim.purge_status;
    evd_gate_leave(&store->gate);
    if (state.status == EVD_PURGE_DONE && evd_checkpoint_left_ms(store) != INT64_MAX)
        state.status = store->checkpoint.purge_status;
    state.pending = count;
    if (state.status == EVD_PURGE_AWAITS_SPACE) state.needed_bytes = store->reclaim.needed_bytes;
    for (size_t i = 0; i < count; i++) {
        int64_t age_ms = evd_clock_wall_ms(store->clock) - markers[i].value;
        if (age_ms > state.oldest_age_ms) state.oldest_age_ms = age_ms;
    }
    free(markers);
    return state;
}

void evd_embedded_purge(struct evd_store *base, int64_t wait_ms) {
    struct evd_embedded *store = (struct evd_embedded *)base;
    int64_t until_ms = now_ms() + wait_ms;
    if (evd_gate_is_poisoned(&store->gate) || evd_embedded_purge_state(base).status == EVD_PURGE_DONE) return;
    store->reclaim.purge_status = EVD_PURGE_RUNNING;
    store->reclaim.is_hurried = true;
    wake(&store->reclaim);
    while (now_ms() < until_ms && !store->is_stopping) {
        enum evd_purge_status status = evd_embedded_purge_state(base).status;
        bool has_ended = status != EVD_PURGE_RUNNING && status != EVD_PURGE_AWAITS_READERS;
        if (has_ended && !evd_gate_is_poisoned(&store->gate)) break;
        pause_briefly(&store->reclaim);
    }
}

void evd_embedded_purge_checkpoint(struct evd_store *base) {
    struct evd_embedded *store = (struct evd_embedded *)base;
    if (evd_checkpoint_left_ms(store) == INT64_MAX) return;
    store->checkpoint.purge_status = EVD_PURGE_RUNNING;
    wake(&store->reclaim);
}

static void reclaim_done(struct evd_reclaim *reclaim) {
    (void)pthread_cond_destroy(&reclaim->changed);
    (void)pthread_mutex_destroy(&reclaim->mutex);
}

bool evd_reclaim_open(struct evd_embedded *store) {
    struct evd_reclaim *reclaim = &store->reclaim;
    if (pthread_mutex_init(&reclaim->mutex, NULL) != 0) abort();
    evd_condition_init(&reclaim->changed);
    if (evd_gate_enter(&store->gate, INT64_MIN)) {
        reclaim->is_backfilled = evd_garbage_backfill(store); /* on failure, the thread retries */
        evd_gate_leave(&store->gate);
    }
    reclaim->purge_status = EVD_PURGE_RUNNING;
    reclaim->due_kinds = EVD_GARBAGE_BULKY | EVD_GARBAGE_ERASED; /* the previous process may have left markers */
    reclaim->has_unused_files = store->base.catalogue->files != NULL;
    if (pthread_create(&reclaim->thread, NULL, reclaim_run, store) == 0) return true;
    reclaim_done(reclaim);
    return false;
}

void evd_reclaim_close(struct evd_embedded *store) {
    struct evd_reclaim *reclaim = &store->reclaim;
    (void)pthread_mutex_lock(&reclaim->mutex);
    assert(!reclaim->closing);
    reclaim->closing = true;
    (void)pthread_cond_broadcast(&reclaim->changed);
    (void)pthread_mutex_unlock(&reclaim->mutex);
    if (store->database.base != NULL) rocksdb_disable_manual_compaction(store->database.base);
    (void)pthread_join(reclaim->thread, NULL);
    reclaim_done(reclaim);
}
