/*
 * Private declarations of the embedded store. Its files are:
 *
 *   embedded.c   the adapter's table: open, probe, figures, close
 *   database.c   RocksDB's options and handles; checks that a directory holds a store
 *   log.c        detects damage to the write-ahead log that would lose commits
 *   gate.c       controls access to the handles, and closes after a write error (read its essay first)
 *   recovery.c   the thread that reopens the database and resolves pending commits
 *   session.c    a snapshot, and what it borrows from RocksDB
 *   read.c       get and scan
 *   projects.c   searches an index across projects
 *   commit.c     staging and committing; swap
 *   conflicts.c  write-write conflict detection
 *   keys.c       encodes record keys and index values
 *   entries.c    the index entries of a document
 *   backfill.c   builds new and changed indexes at open
 *   audit.c      compares indexes with records
 *   space.c      refuses commits when the disk is nearly full
 *   files.c      the bytes of full texts, outside RocksDB (read files.h first)
 *   collect.c    deletes the files that no record names
 *   reclaim.c    the thread that collects files, and compacts what was deleted (read reclaim.h first)
 *   tombstones.c notices scans that tombstones slow down
 *   backup.c     a copy of an open store, or of a closed one
 *   check.c      reads copies and the open store from the disk (read check.h first)
 *   directory.c  paths, syncing and deleting directories
 *   restore.c    restores such a copy, also a damaged one
 *
 * The steps that convert an earlier layout are in src/migrations/store/.
 */
#ifndef EVIDENCED_STORE_EMBEDDED_INTERNAL_H
#define EVIDENCED_STORE_EMBEDDED_INTERNAL_H

#include "conflicts.h"
#include "evidenced/base/sha256.h"
#include "evidenced/store/adapter.h"
#include "evidenced/store/audit.h"
#include "evidenced/store/embedded.h"
#include "store/document.h"

#include <dirent.h>
#include <pthread.h>
#include <rocksdb/c.h>
#include <stdatomic.h>

/* A record's key is project(16) collection(1) id(16). An index entry's key is number(1) project(16) values… id(16), and
 * its value is empty. */
enum {
    EVD_RECORD_KEY_BYTES = 33,
    EVD_INDEX_HEAD_BYTES = 17,
    /* A kind byte, the text with every byte escaped, and a terminator. */
    EVD_INDEX_VALUE_BYTES = 1 + 2 * EVD_STORE_INDEX_TEXT_BYTES + 2,
    EVD_INDEX_KEY_BYTES = EVD_INDEX_HEAD_BYTES + EVD_STORE_INDEX_PATHS * EVD_INDEX_VALUE_BYTES + 16,
};

void evd_record_key_encode(const struct evd_key *key, uint8_t ret_bytes[EVD_RECORD_KEY_BYTES]);
/** Returns false if the bytes are not a valid record key. */
bool evd_record_key_decode(const uint8_t *bytes, size_t size_bytes, struct evd_key *ret_key);
size_t evd_index_head_encode(uint8_t number, evd_uuid project, uint8_t ret_bytes[EVD_INDEX_HEAD_BYTES]);
size_t evd_index_value_encode(const struct evd_value *value, uint8_t ret_bytes[EVD_INDEX_VALUE_BYTES]);

/* Changes `prefix` into the first key after all keys that begin with it. That exists, because index numbers are below
 * 255, so no prefix is all 0xFF. */
void evd_key_successor(uint8_t *prefix, size_t size_bytes);

/* A document's index entries, sorted and without duplicates. */
struct evd_entries {
    uint8_t *bytes;
    size_t size_bytes, capacity_bytes;
    struct evd_entry {
        size_t offset;
        uint32_t size_bytes;
    } * entries;
    size_t count, capacity;
};

enum evd_entries_status { EVD_ENTRIES_OK, EVD_ENTRIES_MALFORMED, EVD_ENTRIES_NO_MEMORY };

/** Replaces *entries by the index entries of the document `image` under `key`. An empty image has none. */
enum evd_entries_status evd_entries_collect(struct evd_entries *entries, const struct evd_catalogue *catalogue,
                                            const struct evd_key *key, const struct evd_image *image);
/** Like evd_entries_collect, for a single index and a document's stored bytes. */
enum evd_entries_status evd_entries_of_index(struct evd_entries *entries, const struct evd_index *index,
                                             const struct evd_key *key, const char *document, size_t size_bytes);
void evd_entries_done(struct evd_entries *entries);

/** Compares two sets of entries. Calls `drop` for what only `before` has and `add` for what only `after` has. */
void evd_entries_difference(const struct evd_entries *before, const struct evd_entries *after,
                            void (*drop)(void *self, const uint8_t *key, size_t size_bytes),
                            void (*add)(void *self, const uint8_t *key, size_t size_bytes), void *self);

/** Formats a message into ret_error, truncating it if needed. Evaluates to false, so that it can be returned. */
#define EVD_REFUSE(ret_error, ...) ((void)snprintf((ret_error), EVD_EMBEDDED_ERROR_BYTES, __VA_ARGS__), false)

/* RocksDB's column families. Only a store of format 4 has the family of chunks, until it is migrated. */
enum evd_family { EVD_FAMILY_META, EVD_FAMILY_RECORDS, EVD_FAMILY_INDEX, EVD_FAMILY_CHUNKS, EVD_FAMILY_COUNT };

struct evd_database_options {
    rocksdb_options_t *all, *records, *index, *chunks; /* `all` is for the database and the family `default` */
    rocksdb_block_based_table_options_t *table, *records_table;
    rocksdb_cache_t *cache;
    rocksdb_writeoptions_t *write; /* with sync on */
};

struct evd_database {
    rocksdb_t *base; /* NULL: not open */
    rocksdb_column_family_handle_t *families[EVD_FAMILY_COUNT];
    FILE *read_only_lock; /* replaces RocksDB's own lock after evd_database_open_on_full_disk */
};

static inline bool evd_database_is_read_only(const struct evd_database *database) {
    return database->read_only_lock != NULL;
}

void evd_database_options_init(struct evd_database_options *options, uint64_t write_buffer_bytes,
                               uint64_t block_cache_bytes);
void evd_database_options_done(struct evd_database_options *options);

/** Use these for every read: with RocksDB's defaults an iterator over records silently misses keys. */
rocksdb_readoptions_t *evd_read_options_new(void);

/** Opens the database, or creates it if `may_create`. On false, nothing is open, and ret_error has a message for the
 * operator. The functions below that take ret_error report failure in the same way. */
bool evd_database_open(struct evd_database *database, const struct evd_database_options *options, const char *directory,
                       bool may_create, char ret_error[EVD_EMBEDDED_ERROR_BYTES]);
/** Opens a store of the current format for reading, with its logs replayed in memory. Needs no free space. */
bool evd_database_open_on_full_disk(struct evd_database *database, const struct evd_database_options *options,
                                    const char *directory, char ret_error[EVD_EMBEDDED_ERROR_BYTES]);
/** Opens one column family of a damaged database read-only. The family's handle is NULL if the store predates it. */
bool evd_database_open_family(struct evd_database *database, const struct evd_database_options *options,
                              const char *directory, enum evd_family family, char ret_error[EVD_EMBEDDED_ERROR_BYTES]);
/** Like evd_database_open_family, for a copy. It also works if the metadata was flushed after the damaged part of the
 * log. Uses the sibling directory `directory`.logs. */
bool evd_database_salvage_family(struct evd_database *database, const struct evd_database_options *options,
                                 const char *directory, enum evd_family family,
                                 char ret_error[EVD_EMBEDDED_ERROR_BYTES]);
/** Opens all families and changes nothing. Returns NULL, or RocksDB's error message for rocksdb_free. */
char *evd_database_open_read_only(struct evd_database *database, const struct evd_database_options *options,
                                  const char *directory);
/** The stored format number. 0 if there is none, or if the read failed, which sets *error to RocksDB's message. */
uint64_t evd_database_format(const struct evd_database *database, char **error);
/** Reads the format number of an open database. */
bool evd_database_read_format(const struct evd_database *database, const char *directory, int *ret_format,
                              char ret_error[EVD_EMBEDDED_ERROR_BYTES]);
bool evd_database_write_format(struct evd_database *database, const struct evd_database_options *options, int format,
                               const char *directory, char ret_error[EVD_EMBEDDED_ERROR_BYTES]);
/** Creates the column family of chunks, to salvage a store of format 4. */
bool evd_database_add_chunks(struct evd_database *database, const struct evd_database_options *options,
                             const char *directory, char ret_error[EVD_EMBEDDED_ERROR_BYTES]);
/** Reads one record as it is stored; free it with evd_image_free. The image is empty if there is no such record. */
enum evd_store_status evd_database_get(const struct evd_database *database, const rocksdb_readoptions_t *options,
                                       enum evd_family family, const struct evd_key *key, struct evd_image *ret_image);
/** Flushes all memtables to synced files, and waits for that. */
bool evd_database_flush(struct evd_database *database, char ret_error[EVD_EMBEDDED_ERROR_BYTES]);
/** Makes RocksDB delete every recovered write-ahead log, by reopening the database. RocksDB otherwise keeps a log from
 * which it read nothing. Call it before the first commit. On false, the database may be closed. */
bool evd_database_forget_logs(struct evd_database *database, const struct evd_database_options *options,
                              const char *directory, char ret_error[EVD_EMBEDDED_ERROR_BYTES]);
void evd_database_close(struct evd_database *database);

/** Copies a closed store or a backup into a new directory, without changing the source. Immutable files are hard-linked
 * where possible. On failure, ret_error has a message, and the partial copy remains. */
bool evd_embedded_copy(const char *from, const char *to, char ret_error[EVD_EMBEDDED_ERROR_BYTES]);

/** The next name in a directory. NULL at the end, with errno 0, or on a read error. */
const char *evd_next_name(DIR *stream);

/** Is the file with this name one of these live tables? */
bool evd_table_is_live(const rocksdb_livefiles_t *tables, const char *name);

/** Is this the name of a RocksDB write-ahead log? */
bool evd_is_log(const char *name);

/** Would RocksDB recover every acknowledged commit? False if a write-ahead log is unreadable, or has records after a
 * damaged one. ret_error then holds the start of a message, which the caller completes. */
bool evd_logs_are_sound(const char *directory, char ret_error[EVD_EMBEDDED_ERROR_BYTES]);

/** Does the newest non-empty write-ahead log end in an incomplete record? */
bool evd_newest_log_is_torn(const char *directory);

/* A write-ahead log that is damaged or torn, and the end of its last complete record. Number 0: there is none. */
struct evd_wal_break {
    uint64_t number, complete_bytes;
};
struct evd_wal_break evd_oldest_log_break(const char *directory);

/*
 * A commit whose outcome is unknown after a write error. One of its writes is the witness: a commit is atomic, so
 * reading that record after reopening shows whether it was applied. The committer and the gate each hold a reference.
 * Guarded by the gate's mutex.
 */
enum evd_commit_outcome { EVD_COMMIT_UNRESOLVED, EVD_COMMIT_APPLIED, EVD_COMMIT_NOT_APPLIED };

struct evd_pending {
    struct evd_pending *next;
    unsigned references;
    enum evd_commit_outcome outcome;
    uint8_t witness[EVD_RECORD_KEY_BYTES];
    bool witness_is_absent; /* the write was a deletion */
    struct evd_sha256 witness_digest;
};

enum evd_gate_state { EVD_GATE_OPEN, EVD_GATE_DRAINING, EVD_GATE_REOPENING };

struct evd_gate {
    const struct evd_clock *clock;
    pthread_mutex_t mutex;
    pthread_cond_t changed; /* signalled when the gate opens or a commit is resolved */
    pthread_cond_t work;    /* wakes the recovery thread when the gate is drained or closing */
    enum evd_gate_state state;
    bool closing;
    size_t users;    /* sessions inside the gate, which may use RocksDB's handles */
    size_t sessions; /* transactions that were opened and not closed */
    struct evd_pending *pendings;
    atomic_bool poisoned; /* state != OPEN; readable without the mutex */
};

void evd_gate_init(struct evd_gate *gate, const struct evd_clock *clock);
void evd_gate_done(struct evd_gate *gate);

/** Enters the gate, waiting until deadline_ms for it to open. False on timeout. */
bool evd_gate_enter(struct evd_gate *gate, int64_t deadline_ms);
void evd_gate_leave(struct evd_gate *gate);
bool evd_gate_is_poisoned(struct evd_gate *gate);

/** Closes the gate after a write error. Nobody can enter, and those inside can no longer commit. */
void evd_gate_poison(struct evd_gate *gate);
/** Leaves the gate, and registers a commit for recovery to resolve. The gate takes its own reference. */
void evd_gate_leave_pending(struct evd_gate *gate, struct evd_pending *pending);
/** Waits until recovery has resolved the commit, at most until deadline_ms. */
enum evd_commit_outcome evd_gate_await_outcome(struct evd_gate *gate, struct evd_pending *pending, int64_t deadline_ms);
void evd_gate_release(struct evd_gate *gate, struct evd_pending *pending); /* drops a reference; accepts NULL */

/** Counts open transactions, to assert that none is left when the store closes. */
void evd_gate_count_session(struct evd_gate *gate, int change);

/* For the recovery thread. */
bool evd_gate_await_drained(struct evd_gate *gate);           /* false: the store is closing */
bool evd_gate_pause(struct evd_gate *gate, int64_t pause_ms); /* false: the store is closing */
void evd_gate_decide(struct evd_gate *gate, struct evd_pending *pending, enum evd_commit_outcome outcome);
void evd_gate_open(struct evd_gate *gate);  /* once every pending commit is resolved */
void evd_gate_close(struct evd_gate *gate); /* ends all waits */

struct evd_space {
    char *directory;
    const struct evd_clock *clock;
    uint64_t floor_bytes;
    atomic_bool is_read_only; /* the store was opened on a full disk, and may use no space until it reopens */
    pthread_mutex_t mutex;
    int64_t read_at_ms;  /* when the free space was last measured */
    uint64_t free_bytes; /* at that time */
    uint64_t disk_bytes;
    uint64_t written_bytes; /* by commits since then */
    unsigned commits;       /* since then */
};

void evd_space_init(struct evd_space *space, const char *directory, const struct evd_clock *clock,
                    uint64_t floor_bytes);
void evd_space_done(struct evd_space *space);
/** Measures the disk's free bytes now. */
uint64_t evd_space_on_disk(struct evd_space *space);
/** Like evd_space_on_disk, but 0 while the store is read-only. */
uint64_t evd_space_look(struct evd_space *space);
/** Is there space for a commit of size_bytes? Measures the disk only occasionally, but every time while it is full. */
bool evd_space_admits(struct evd_space *space, uint64_t size_bytes);
/** Like evd_space_admits, for a commit that may use half of the reserved free space. */
bool evd_space_admits_in_reserve(struct evd_space *space, uint64_t size_bytes);
/** See evd_store_has_room. */
bool evd_space_has_room(struct evd_space *space, uint64_t size_bytes);
/** Is there enough free space for RocksDB to open and flush what it recovers? */
bool evd_space_suffices_to_open(struct evd_space *space);
/** Like evd_space_suffices_to_open, but confirmed by a test write. Returns 0, ENOSPC, or the errno of another
 * failure. */
int evd_space_try_write(struct evd_space *space);

struct evd_reclaim {
    pthread_t thread;
    pthread_mutex_t mutex;
    pthread_cond_t changed;
    atomic_bool closing;
    atomic_bool has_unused_files, is_hurried, is_backfilled;
    bool is_awaited;                    /* somebody hurried the purge, and markers are left; only the thread uses it */
    _Atomic uint64_t deletion_sequence; /* RocksDB's sequence number after the latest deletion of a content */
    atomic_uint due_kinds;              /* evd_garbage_kind bits of markers that the thread has yet to read */
    _Atomic int64_t compact_at_ms, purge_at_ms; /* the next allowed times, on the host's monotonic clock */
    _Atomic enum evd_purge_status purge_status; /* applies while erasures are pending */
    _Atomic uint64_t needed_bytes;              /* free space that the purge's latest step needed */
    uint8_t index_prefix[EVD_INDEX_KEY_BYTES];  /* an index range in which scans meet many tombstones */
    size_t index_prefix_bytes;                  /* 0: no compaction is requested */
};

/* See checkpoint.h. */
struct evd_checkpoint {
    char *directory, *partial;    /* NULL: the store's owner wants none */
    _Atomic int64_t delete_at_ms; /* wall time; INT64_MAX while there is none */
    /* The operator's purge: RUNNING while it waits for the deletion, FAILED if that failed, otherwise DONE. */
    _Atomic enum evd_purge_status purge_status;
    evd_checkpoint_reporter *report;
    void *report_self;
};

struct evd_embedded {
    struct evd_store base;
    const struct evd_clock *clock;
    char *directory;
    struct evd_database_options options;
    uint64_t block_cache_bytes; /* without what is lent to it */
    atomic_int format;
    struct evd_database database; /* changed by the recovery thread while nobody is inside the gate */
    struct evd_gate gate;
    struct evd_space space;
    struct evd_conflicts recent_writes;
    struct evd_reclaim reclaim;
    struct evd_checkpoint checkpoint;
    pthread_rwlock_t files_lock; /* see files.h */
    struct evd_reaper *reaper;   /* frees the logs and tables that RocksDB deletes, in the background */
    pthread_t recovery;
    atomic_bool is_stopping; /* see evd_store_cancel_backups */
    atomic_ullong commits, conflicts, unknown, recoveries, skipped_tombstones;
    atomic_ullong sorted_records;              /* records that iterators have sorted since they last caused a flush */
    _Atomic int64_t next_flush_ms;             /* the earliest time of the next removal of tombstones */
    char complaint[EVD_STORE_COMPLAINT_BYTES]; /* why reopening failed; guarded by the gate's mutex */
};

void *evd_recovery_run(void *embedded);

/** Makes a checkpoint and raises the format, if that is below the floor's. On false, the database may be closed. */
bool evd_format_raise_to_floor(struct evd_embedded *store, char ret_error[EVD_EMBEDDED_ERROR_BYTES]);

/** Starts the reclaim thread. On false, there is nothing to close. */
bool evd_reclaim_open(struct evd_embedded *store);
/** Cancels a running compaction and joins the thread. The recovery thread must not be running. */
void evd_reclaim_close(struct evd_embedded *store);
void evd_embedded_purge(struct evd_store *base, int64_t wait_ms);
void evd_embedded_purge_checkpoint(struct evd_store *base);
struct evd_purge_state evd_embedded_purge_state(struct evd_store *base);
/** Asks the reclaim thread to delete unused files, once no snapshot is older than `sequence`. */
void evd_reclaim_files(struct evd_reclaim *reclaim, uint64_t sequence);

/** Asks the reclaim thread to compact the index entries with this prefix (copied). Replaces any waiting request. */
void evd_reclaim_index_range(struct evd_reclaim *reclaim, const uint8_t *prefix, size_t prefix_bytes);

/* Counts of the tombstones and memtable entries that this thread's iterators have skipped so far. */
struct evd_tombstones {
    uint64_t count, memtable_steps;
};
struct evd_tombstones evd_tombstones_skipped(void);

/** Counts the tombstones that a scan of this index prefix skipped since `before`, and may start their removal. Call
 * inside the gate. */
void evd_tombstones_account(struct evd_embedded *store, struct evd_tombstones before, const uint8_t *prefix,
                            size_t prefix_bytes);

/** Builds and drops indexes until they match the catalogue. On false, ret_error says why and the next call resumes. */
bool evd_indexes_backfill(struct evd_embedded *store, const struct evd_embedded_options *options,
                          char ret_error[EVD_EMBEDDED_ERROR_BYTES]);

/*
 * A session lasts from entering the gate to leaving it, and holds the snapshot and all else borrowed from RocksDB. A
 * read copies into an arena, whose exhaustion longjmps past our frames. So pinned values are stored here, where
 * evd_session_end releases them. evd_txn_close always calls that.
 */
enum { EVD_SESSION_BATCH = 64 };

struct evd_session {
    struct evd_embedded *store; /* NULL: not inside the gate */
    enum evd_read_kind kind;
    bool uses_reserve;
    struct evd_snapshot_mark mark; /* unused when reading the latest */
    const rocksdb_snapshot_t *snapshot;
    rocksdb_readoptions_t *read_options;
    rocksdb_pinnableslice_t *pinned[EVD_SESSION_BATCH];
    struct evd_project_iterator {
        rocksdb_iterator_t *at; /* NULL until first used. It refers to `options`, which refer to `end` */
        rocksdb_readoptions_t *options;
        uint8_t end[EVD_RECORD_KEY_BYTES + 1];
    } records;
};

struct evd_embedded_txn {
    struct evd_txn base;
    struct evd_session session;
    struct evd_pending *pending;
};

/** Enters the gate and begins the session. False if the gate stayed closed until the deadline. */
bool evd_session_begin(struct evd_session *session, struct evd_embedded *store, enum evd_read_kind kind,
                       int64_t deadline_ms);
/** Releases the session's resources and leaves the gate. Safe to call twice. */
void evd_session_end(struct evd_session *session);
/** Like evd_session_end, but registers a commit of unknown outcome for recovery to resolve. */
void evd_session_end_pending(struct evd_session *session, struct evd_pending *pending);

/** For a LATEST session, takes a new snapshot, so that each call sees one instant. Does nothing for other kinds. */
void evd_session_refresh(struct evd_session *session);
void evd_session_unpin(struct evd_session *session);

/** Reads at most EVD_SESSION_BATCH records into session->pinned. A missing record gives NULL. */
struct evd_store_result evd_session_pin(struct evd_session *session, const struct evd_key *keys, size_t count);

/** A new iterator over records. Creating one sorts the whole memtable, so reuse it. */
rocksdb_iterator_t *evd_records_iterator(const struct evd_session *session, const rocksdb_readoptions_t *options);

/** The session's cached iterator over records, bounded at the end of this project. Valid until the next call or
 * evd_project_iterator_drop. */
rocksdb_iterator_t *evd_project_iterator_get(struct evd_session *session, evd_uuid project);
void evd_project_iterator_drop(struct evd_session *session);

/** Converts the error message of a RocksDB read into a result, and frees it. NULL gives OK. */
struct evd_store_result evd_read_error_result(char *message);

struct evd_store_result evd_embedded_audit_indexes(struct evd_txn *txn, evd_uuid project,
                                                   struct evd_index_audit *audit);
struct evd_store_result evd_embedded_get(struct evd_txn *txn, const struct evd_key *keys, size_t count,
                                         struct evd_image *ret_images);
struct evd_store_result evd_embedded_scan(struct evd_txn *txn, const struct evd_range *range, struct evd_key *ret_keys,
                                          struct evd_image *ret_images, size_t *ret_count);
struct evd_store_result evd_embedded_find_projects(struct evd_txn *base, const struct evd_project_search *search,
                                                   struct evd_project_ids *found);
struct evd_store_result evd_embedded_commit(struct evd_txn *txn, const struct evd_write *writes, size_t count);
struct evd_store_result evd_embedded_commit_again(struct evd_txn *txn, int64_t deadline_ms);
/** Reloads store->format. Call it after each opening, because a raise that seemed to fail may have been recovered from
 * the log. */
bool evd_embedded_read_format(struct evd_embedded *store, char ret_error[EVD_EMBEDDED_ERROR_BYTES]);
int evd_embedded_format_level(struct evd_store *base);
struct evd_store_result evd_embedded_raise_format(struct evd_store *base, int level);

struct evd_store_result evd_embedded_swap(struct evd_store *store, const struct evd_write *write, int64_t deadline_ms);
struct evd_store_result evd_embedded_backup(struct evd_store *store, const char *directory, struct evd_damage *damage);
void evd_embedded_damage(struct evd_store *store, struct evd_damage *damage);

#endif
