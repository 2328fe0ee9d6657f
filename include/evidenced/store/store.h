/*
 * The store port: everything the runtime may ask of a database, and nothing else.
 *
 * A store keeps BSON documents under keys (project, collection, id) and answers range scans over declared indexes. It
 * knows bytes, versions and index paths; only records/ interprets a document. Two adapters implement the port
 * (embedded: RocksDB; mongo: libmongoc) and the simulator's store; `struct evd_store_adapter` is the seam between them.
 *
 * Isolation is plain snapshot isolation on every adapter. Reads never conflict. So a command that depends on a record
 * which it only reads needs other protection: it writes the Study record, which serialises the commands on that study,
 * or every change of that record first fences and drains such commands. Otherwise it must write that record too.
 *
 * A key carries its project, so a command cannot reach another project's record even with the right id, and documents
 * shard by (project, id). Records outside projects use the nil project.
 *
 * Threads: a store is shared; a transaction belongs to one thread at a time.
 */
#ifndef EVIDENCED_STORE_STORE_H
#define EVIDENCED_STORE_STORE_H

#include "evidenced/base/text.h"
#include "evidenced/base/uuid.h"

#include <stddef.h>
#include <stdint.h>

struct evd_arena;
struct evd_store;
struct evd_txn;
struct evd_write;

/* A collection's number in the catalogue. It is part of stored keys: never renumber. */
typedef uint8_t evd_collection;

struct evd_key {
    evd_uuid project, id;
    evd_collection in;
};

/* A document as stored. size 0: no such record. The bytes live in the arena the transaction was opened with. */
struct evd_image {
    const uint8_t *bson;
    uint32_t size_bytes; /* at most EVD_LIMIT_DOCUMENT_BYTES */
    int64_t version;     /* the document's top-level `version`, an int64; 0 when there is none */
};

enum evd_value_kind { EVD_VALUE_UUID, EVD_VALUE_I64, EVD_VALUE_TEXT, EVD_VALUE_BOOL, EVD_VALUE_TIME };

struct evd_value {
    enum evd_value_kind kind;
    union {
        evd_uuid uuid;
        int64_t i64;          /* int32 and int64 fields; TIME: date-time fields, milliseconds since 1970 */
        struct evd_text text; /* borrowed; at most EVD_STORE_INDEX_TEXT_BYTES are indexed */
        bool boolean;
    };
};

enum { EVD_STORE_INDEX_PATHS = 6, EVD_STORE_INDEX_TEXT_BYTES = 256 };

/*
 * A secondary index. It is never unique; only keys are.
 *
 *   - `paths` are dotted field paths. Every index implicitly begins with the project.
 *   - At most one path may pass through an array, and through only one. Each distinct element gets an entry. A scan
 *     must match that path by equality, or it returns the document once for each entry.
 *   - A document has no entry if a path is absent, or its value is of no evd_value_kind. Indexes are thus partial. A
 *     path must not hold binary data other than a UUID.
 *   - Entries are ordered by their values, then by id: numbers by value, texts and UUIDs by bytes.
 *   - Texts with the same first EVD_STORE_INDEX_TEXT_BYTES may count as equal, so callers must compare what they find.
 *
 * An index without paths is not stored. It stands for all of a project's documents in the collection, ordered by id,
 * and can only be scanned in ascending order.
 */
struct evd_index {
    const char *name;
    evd_collection on;
    uint8_t number; /* part of stored keys: never renumber */
    uint8_t path_count;
    const char *paths[EVD_STORE_INDEX_PATHS];
};

/*
 * Describes the records of uploaded files, so that a store can keep their bytes outside the database. A content record
 * has `sha256` and `sizeBytes`, and is committed before or with its chunks. A chunk has its content's `sha256`, an
 * `offset`, and the file's `bytes` there. A chunk whose bytes are lost is read with empty `bytes`, so that it can still
 * be replaced or deleted.
 */
struct evd_file_layout {
    evd_collection contents, chunks;
    evd_uuid (*content_id)(evd_uuid project, struct evd_text sha256);
    evd_uuid (*chunk_id)(evd_uuid content, int64_t begun_at, int64_t number);
};

struct evd_catalogue {
    const char *const *collection_names; /* by number; NULL: the number is not used */
    size_t collection_count;
    const struct evd_index *indexes;
    size_t index_count;
    const struct evd_file_layout *files; /* NULL: no records hold files */
    /* Are the collection's records now only ever deleted? NULL: no collection is retired. */
    bool (*is_retired)(evd_collection in);
    /* Does this write complete an erasure? A purge then covers the records outside projects and *ret_project's (nil: no
     * project's). For a write inside that project, it covers only that collection of it. NULL: no write does. */
    bool (*erases)(const struct evd_write *write, evd_uuid *ret_project);
};

/*
 * A scan: the documents of one project whose first `equal_count` index values equal `equal`, in index order.
 *
 * `after` is NULL for the first page. To continue, it holds the last document's remaining index values (path_count −
 * equal_count of them), and `after_id` its id. If no values remain, any non-NULL pointer will do. That document need
 * not exist any more.
 */
struct evd_range {
    const struct evd_index *index;
    evd_uuid project;
    const struct evd_value *equal;
    size_t equal_count;
    const struct evd_value *after;
    evd_uuid after_id;
    bool descending;
    size_t limit; /* at least 1 */
};

enum evd_write_kind {
    EVD_INSERT,      /* the key must be free, else DUPLICATE */
    EVD_INSERT_ONCE, /* if the key exists, succeeds and keeps the stored record */
    EVD_REPLACE,     /* the stored version must equal before.version, else CONFLICT */
    EVD_DELETE       /* checks the version as REPLACE does */
};

struct evd_write {
    enum evd_write_kind kind;
    struct evd_key key;
    /* Both are borrowed for the call. `before` is the record as read, and gives the index entries to drop. */
    struct evd_image before, after;
    /* The committing transaction read `before` under this key (size 0: no record), so the adapter need not look again.
     * A change since the snapshot is a write conflict either way. */
    bool was_read;
};

enum evd_store_status {
    EVD_STORE_OK,
    EVD_STORE_CONFLICT,    /* another commit came first; nothing was written; run the whole command again */
    EVD_STORE_DUPLICATE,   /* an INSERT's key was there in the snapshot; nothing was written */
    EVD_STORE_UNKNOWN,     /* the commit may or may not have been applied */
    EVD_STORE_UNAVAILABLE, /* the store cannot be reached or is recovering; nothing was written */
    EVD_STORE_FULL,        /* no space left within the safety margin; nothing was written */
    EVD_STORE_CORRUPT,     /* stored bytes are not what was written */
    EVD_STORE_TOO_LARGE    /* the commit exceeds a server limit, so a retry cannot help; nothing was written */
};

struct evd_store_result {
    enum evd_store_status status;
    struct evd_key key; /* CONFLICT, DUPLICATE, CORRUPT: the record, where the adapter can name it; else zero */
    bool is_outage;     /* a commit's CONFLICT came from a failover or a lost connection, not from another writer */
};

enum evd_read_kind { EVD_READ_SNAPSHOT, EVD_READ_LATEST, EVD_READ_LONG };

#define EVD_STORE_RESULT __attribute__((warn_unused_result)) struct evd_store_result

/**
 * Begins a transaction of one of three kinds:
 *
 *   - SNAPSHOT: all reads see one instant, no later than the first read. The commit conflicts with later writes.
 *   - LATEST: each read sees the newest committed state. It cannot commit.
 *   - LONG: a snapshot that cannot commit and needs no confirmation. It outlasts the deadline and the store's limit on
 *     transactions. Its reads return TOO_LARGE once the store has discarded that instant.
 *
 * It may wait for a recovering store until `deadline_ms`, which is monotonic. `arena` is borrowed, and holds everything
 * that is read. CONFLICT means a failover: run the whole command again.
 */
EVD_STORE_RESULT evd_txn_open(struct evd_store *store, enum evd_read_kind kind, int64_t deadline_ms,
                              struct evd_arena *arena, struct evd_txn **ret_txn);

/** The documents under many keys in one call; ret_images[i] belongs to keys[i], size 0 where there is none. CONFLICT,
 * here and from a scan: the snapshot is gone (a failover, a lost connection); run the whole command again. */
EVD_STORE_RESULT evd_txn_get(struct evd_txn *txn, const struct evd_key *keys, size_t count,
                             struct evd_image *ret_images);

/** Reads at most range->limit documents and their keys, in index order. Both arrays must have room for that many. */
EVD_STORE_RESULT evd_txn_scan(struct evd_txn *txn, const struct evd_range *range, struct evd_key *ret_keys,
                              struct evd_image *ret_images, size_t *ret_count);

/**
 * Applies all the writes or none. They are durable when it returns OK. No key may occur twice, and `count` may be 0.
 * Afterwards only evd_txn_close may be called, or evd_txn_commit_again after UNKNOWN.
 *
 * Until the deadline, an adapter may itself resolve an unknown outcome. CONFLICT without a key means that the commit
 * failed and was certainly not applied. An INSERT or INSERT_ONCE also gets CONFLICT if another commit created the
 * record after the snapshot. The retried command then sees that record.
 */
EVD_STORE_RESULT evd_txn_commit(struct evd_txn *txn, const struct evd_write *writes, size_t count);

/** Lets this transaction's commit use half of the disk space that the store keeps free. */
void evd_txn_use_reserve(struct evd_txn *txn);

/** After UNKNOWN, waits until deadline_ms to learn the outcome of the same commit. If the deadline has passed, it does
 * not contact the database. */
EVD_STORE_RESULT evd_txn_commit_again(struct evd_txn *txn, int64_t deadline_ms);

/**
 * Waits until no failover can roll back what this snapshot read, so that a response may rely on it. It ends a
 * transaction that commits nothing. It does nothing after a commit, or for LATEST and LONG, which read only durable
 * data. CONFLICT: the reads could not be confirmed; run the whole command again.
 */
EVD_STORE_RESULT evd_txn_confirm(struct evd_txn *txn);

/** Ends the transaction, and discards what was not committed. Accepts NULL. */
void evd_txn_close(struct evd_txn *txn);

/** One write without a transaction, with the same version check and durability as a commit. After UNKNOWN, read the
 * record to learn the outcome. */
EVD_STORE_RESULT evd_store_swap(struct evd_store *store, const struct evd_write *write, int64_t deadline_ms);

/** Is the store able to commit right now (open, not recovering, enough space)? Writes nothing. */
EVD_STORE_RESULT evd_store_probe(struct evd_store *store, int64_t deadline_ms);

/** Would an upload of this size leave ample disk space for other work? Always true if the store cannot see its disk. */
bool evd_store_has_room(struct evd_store *store, uint64_t size_bytes);

/* Observes store calls, for budget tests and metrics. `call` is `get`, `scan`, `insert`, `replace`, `delete` or `swap`.
 * `records` counts the keys requested, the documents found by a scan, or the writes. */
typedef void evd_store_observer(void *self, const char *call, evd_collection in, size_t records);

/**
 * Sets the only observer; NULL removes it. Set it before the store is shared.
 *
 * It runs on the calling thread after each store call, whatever the result. A scan or swap reports once. A get reports
 * once for each collection, in ascending order. A commit does that for `insert` (both kinds), then `replace`, then
 * `delete`.
 */
void evd_store_observe(struct evd_store *store, evd_store_observer *observer, void *self);

struct evd_store_figures {
    uint64_t commits, conflicts, unknown, recoveries, free_bytes;
    uint64_t reads, records_read; /* gets and scans; keys requested plus records found */
    uint64_t messages, waited_us; /* requests to a database server, and the total wait for them */
    int64_t clock_skew_ms;        /* this host's clock minus the database server's, as of the last probe */
    int64_t clock_error_ms;       /* the uncertainty of clock_skew_ms; 0: not measured */
    bool open;                    /* commits can be made */
};
void evd_store_figures(struct evd_store *store, struct evd_store_figures *ret_figures);

/**
 * The longest time, from the opening of a transaction, in which its commit can still take effect although the reply was
 * lost or the process has died. 0 for the embedded store, where nothing takes effect after the call has returned.
 */
int64_t evd_store_lands_within_ms(const struct evd_store *store);

enum { EVD_STORE_COMPLAINT_BYTES = 512 };

/** Copies the database's last error message, for the operator's log; "" if there is none. */
void evd_store_complaint(struct evd_store *store, char ret_complaint[EVD_STORE_COMPLAINT_BYTES]);

/** Closes and frees the store. No transaction may be open. Accepts NULL. */
void evd_store_close(struct evd_store *store);

/** The status as `ok`, `conflict`, …, for messages and metric labels. */
const char *evd_store_status_name(enum evd_store_status status);

#endif
