#include "evidenced/store/embedded.h"

#include "checkpoint.h"
#include "evidenced/base/reaper.h"
#include "files.h"

#include "evidenced/base/limits.h"

#include <assert.h>
#include <errno.h>
#include <sys/stat.h>
#include <unistd.h>

#ifdef __SANITIZE_THREAD__
/* RocksDB is not instrumented, so ThreadSanitizer would report its use of atomics as races. */
const char *__tsan_default_options(void);
const char *__tsan_default_options(void) {
    return "ignore_noninstrumented_modules=1";
}
#endif

static const uint64_t default_write_buffer_bytes = 256 * EVD_MIB;
static const uint64_t default_block_cache_bytes = 32 * EVD_MIB;

static struct evd_store_result embedded_txn_open(struct evd_store *base, enum evd_read_kind kind, int64_t deadline_ms,
                                                 struct evd_arena *arena, struct evd_txn **ret_txn) {
    struct evd_embedded *store = (struct evd_embedded *)base;
    (void)arena; /* unused: the transaction must survive the arena's out-of-memory longjmp */
    struct evd_embedded_txn *txn = calloc(1, sizeof *txn);
    if (txn == NULL) return evd_store_status_result(EVD_STORE_UNAVAILABLE);
    if (!evd_session_begin(&txn->session, store, kind, deadline_ms)) {
        free(txn);
        return evd_store_status_result(EVD_STORE_UNAVAILABLE);
    }
    evd_gate_count_session(&store->gate, 1);
    *ret_txn = &txn->base;
    return evd_store_status_result(EVD_STORE_OK);
}

static void embedded_txn_close(struct evd_txn *base) {
    struct evd_embedded_txn *txn = (struct evd_embedded_txn *)base;
    struct evd_gate *gate = &((struct evd_embedded *)base->store)->gate;
    evd_session_end(&txn->session);
    evd_gate_release(gate, txn->pending);
    evd_gate_count_session(gate, -1);
    free(txn);
}

static struct evd_store_result embedded_probe(struct evd_store *base, int64_t deadline_ms) {
    struct evd_embedded *store = (struct evd_embedded *)base;
    (void)deadline_ms; /* the probe never waits */
    if (evd_gate_is_poisoned(&store->gate)) return evd_store_status_result(EVD_STORE_UNAVAILABLE);
    bool full = evd_space_look(&store->space) < store->space.floor_bytes;
    return evd_store_status_result(full ? EVD_STORE_FULL : EVD_STORE_OK);
}

static bool embedded_has_room(struct evd_store *base, uint64_t size_bytes) {
    return evd_space_has_room(&((struct evd_embedded *)base)->space, size_bytes);
}

static void embedded_cancel_backups(struct evd_store *base) {
    ((struct evd_embedded *)base)->is_stopping = true;
}

static void embedded_figures(struct evd_store *base, struct evd_store_figures *ret_figures) {
    struct evd_embedded *store = (struct evd_embedded *)base;
    *ret_figures = (struct evd_store_figures){
        .commits = atomic_load(&store->commits),
        .conflicts = atomic_load(&store->conflicts),
        .unknown = atomic_load(&store->unknown),
        .recoveries = atomic_load(&store->recoveries),
        .free_bytes = evd_space_on_disk(&store->space),
        .open = !evd_gate_is_poisoned(&store->gate),
    };
}

static void embedded_complaint(struct evd_store *base, char ret_complaint[EVD_STORE_COMPLAINT_BYTES]) {
    struct evd_embedded *store = (struct evd_embedded *)base;
    (void)pthread_mutex_lock(&store->gate.mutex);
    memcpy(ret_complaint, store->complaint, EVD_STORE_COMPLAINT_BYTES);
    (void)pthread_mutex_unlock(&store->gate.mutex);
}

static void embedded_free(struct evd_embedded *store) {
    (void)pthread_rwlock_destroy(&store->files_lock);
    evd_conflicts_done(&store->recent_writes);
    evd_gate_done(&store->gate);
    evd_space_done(&store->space);
    evd_database_options_done(&store->options);
    evd_reaper_close(store->reaper);
    free(store->checkpoint.directory);
    free(store->checkpoint.partial);
    free(store->directory);
    free(store);
}

static void embedded_close(struct evd_store *base) {
    struct evd_embedded *store = (struct evd_embedded *)base;
    evd_gate_close(&store->gate);
    (void)pthread_join(store->recovery, NULL);
    evd_reclaim_close(store);
    /* Flush at closing, because damage to a table is detected, while damage to the log's last record looks like a
     * crash. If the flush fails, the log still holds every commit. */
    char ignored[EVD_EMBEDDED_ERROR_BYTES];
    if (store->database.base != NULL && !evd_gate_is_poisoned(&store->gate) && !store->space.is_read_only &&
        evd_space_suffices_to_open(&store->space))
        (void)evd_database_flush(&store->database, ignored);
    evd_database_close(&store->database);
    embedded_free(store);
}

static const struct evd_store_adapter embedded_adapter = {
    .txn_open = embedded_txn_open,
    .txn_get = evd_embedded_get,
    .txn_scan = evd_embedded_scan,
    .txn_find_projects = evd_embedded_find_projects,
    .txn_audit_indexes = evd_embedded_audit_indexes,
    .txn_commit = evd_embedded_commit,
    .txn_commit_again = evd_embedded_commit_again,
    .txn_close = embedded_txn_close,
    .swap = evd_embedded_swap,
    .purge = evd_embedded_purge,
    .purge_checkpoint = evd_embedded_purge_checkpoint,
    .purge_state = evd_embedded_purge_state,
    .probe = embedded_probe,
    .has_room = embedded_has_room,
    .backup = evd_embedded_backup,
    .cancel_backups = embedded_cancel_backups,
    .figures = embedded_figures,
    .damage = evd_embedded_damage,
    .complaint = embedded_complaint,
    .close = embedded_close,
    .format_level = evd_embedded_format_level,
    .raise_format = evd_embedded_raise_format,
};

static void catalogue_check(const struct evd_catalogue *catalogue) {
    for (size_t i = 0; i < catalogue->index_count; i++) {
        const struct evd_index *index = &catalogue->indexes[i];
        assert(index->number < UINT8_MAX && index->path_count >= 1 && index->path_count <= EVD_STORE_INDEX_PATHS);
        assert(index->on < catalogue->collection_count && catalogue->collection_names[index->on] != NULL);
        for (size_t other = 0; other < i; other++)
            assert(catalogue->indexes[other].number != index->number);
    }
}

static bool checkpoint_init(struct evd_checkpoint *checkpoint, const struct evd_embedded_options *options) {
    checkpoint->delete_at_ms = INT64_MAX;
    checkpoint->purge_status = EVD_PURGE_DONE;
    checkpoint->report = options->report_checkpoint;
    checkpoint->report_self = options->progress_self;
    if (options->checkpoint == NULL) return true;
    checkpoint->directory = strdup(options->checkpoint);
    if (checkpoint->directory != NULL && asprintf(&checkpoint->partial, "%s.tmp", options->checkpoint) >= 0)
        return true;
    free(checkpoint->directory);
    return false;
}

static struct evd_embedded *embedded_new(const struct evd_embedded_options *options) {
    struct evd_embedded *store = calloc(1, sizeof *store);
    if (store == NULL) return NULL;
    store->directory = strdup(options->directory);
    if (store->directory == NULL || !checkpoint_init(&store->checkpoint, options)) {
        free(store->directory);
        free(store);
        return NULL;
    }
    store->base = (struct evd_store){.adapter = &embedded_adapter, .catalogue = options->catalogue};
    store->clock = options->clock;
    store->block_cache_bytes = options->block_cache_bytes == 0 ? default_block_cache_bytes : options->block_cache_bytes;
    evd_database_options_init(
        &store->options, options->write_buffer_bytes == 0 ? default_write_buffer_bytes : options->write_buffer_bytes,
        store->block_cache_bytes);
    if (pthread_rwlock_init(&store->files_lock, NULL) != 0) abort();
    evd_conflicts_init(&store->recent_writes);
    evd_gate_init(&store->gate, options->clock);
    evd_space_init(&store->space, store->directory, store->clock,
                   options->free_bytes_floor == 0 ? EVD_LIMIT_STORE_FREE_BYTES : options->free_bytes_floor);
    return store;
}

void evd_embedded_lend_memory(struct evd_store *store, uint64_t size_bytes) {
    assert(store->adapter == &embedded_adapter);
    const struct evd_embedded *embedded = (const struct evd_embedded *)store;
    rocksdb_cache_set_capacity(embedded->options.cache, embedded->block_cache_bytes + size_bytes);
}

static bool start_threads(struct evd_embedded *store, char ret_error[EVD_EMBEDDED_ERROR_BYTES]) {
    store->reaper = evd_reaper_open(store->directory);
    if (store->reaper == NULL) return EVD_REFUSE(ret_error, "The store's deletion thread cannot be started.");
    if (!evd_reclaim_open(store)) return EVD_REFUSE(ret_error, "The store's compaction thread cannot be started.");
    if (pthread_create(&store->recovery, NULL, evd_recovery_run, store) == 0) return true;
    evd_reclaim_close(store);
    return EVD_REFUSE(ret_error, "The store's recovery thread cannot be started.");
}

/* Opens the database. A log that is damaged in the middle is accepted only with `leaves_out_damaged`. It is then
 * deleted, so that the next start does not find the damage again. */
static bool open_database(struct evd_embedded *store, bool leaves_out_damaged,
                          char ret_error[EVD_EMBEDDED_ERROR_BYTES]) {
    char found[EVD_EMBEDDED_ERROR_BYTES];
    bool sound = evd_logs_are_sound(store->directory, found);
    if (!sound && !leaves_out_damaged)
        return EVD_REFUSE(
            ret_error, "%.350s. Restore a backup, or salvage this directory up to the damage with evidenced --restore.",
            found);
    if (store->space.is_read_only)
        return evd_database_open_on_full_disk(&store->database, &store->options, store->directory, ret_error);
    if (!evd_database_open(&store->database, &store->options, store->directory, true, ret_error)) return false;
    if (sound) return true;
    if (evd_database_forget_logs(&store->database, &store->options, store->directory, ret_error))
        return !EVD_REFUSE(ret_error, "%.450s; they are left out.", found);
    evd_database_close(&store->database);
    return false;
}

/* Each step does nothing in a store that is up to date. */
static bool upgrade(struct evd_embedded *store, const struct evd_embedded_options *options,
                    char ret_error[EVD_EMBEDDED_ERROR_BYTES]) {
    evd_checkpoint_find(store);
    if (!evd_embedded_read_format(store, ret_error) || !evd_format_raise_to_floor(store, ret_error)) return false;
    evd_checkpoint_announce(store);
    return evd_files_migrate(store, options, ret_error) && evd_indexes_backfill(store, options, ret_error);
}

static bool embedded_start(struct evd_embedded *store, const struct evd_embedded_options *options,
                           char ret_error[EVD_EMBEDDED_ERROR_BYTES]) {
    if (mkdir(store->directory, 0700) != 0 && errno != EEXIST)
        return EVD_REFUSE(ret_error, "The directory %s cannot be created: %s.", store->directory,
                          strerrordesc_np(errno));
    assert(!options->may_start_read_only || !options->leaves_out_damaged);
    int error = evd_space_try_write(&store->space);
    if (error != 0 && error != ENOSPC)
        return EVD_REFUSE(ret_error, "The store in %s cannot be written: %s.", store->directory,
                          strerrordesc_np(error));
    store->space.is_read_only = error == ENOSPC;
    if (store->space.is_read_only && !options->may_start_read_only)
        return EVD_REFUSE(ret_error, "The disk that holds %s has too little space left to open the store.",
                          store->directory);
    if (!open_database(store, options->leaves_out_damaged, ret_error)) return false;
    char inventory[PATH_MAX]; /* a backup's inventory is invalid once it has been opened */
    if (evd_path_join(store->directory, EVD_INVENTORY_NAME, inventory)) (void)unlink(inventory);
    if (upgrade(store, options, ret_error) && start_threads(store, ret_error)) return true;
    evd_database_close(&store->database);
    return false;
}

struct evd_store *evd_embedded_open(const struct evd_embedded_options *options,
                                    char ret_error[EVD_EMBEDDED_ERROR_BYTES]) {
    catalogue_check(options->catalogue);
    struct evd_embedded *store = embedded_new(options);
    if (store == NULL) {
        (void)EVD_REFUSE(ret_error, "There is no memory for the store.");
        return NULL;
    }
    if (embedded_start(store, options, ret_error)) return &store->base;
    embedded_free(store);
    return NULL;
}
