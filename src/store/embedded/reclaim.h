/*
 * Removing deleted data from the disk. RocksDB does so only when other writes cause a compaction, and a quiet store has
 * none. So a commit that leaves garbage also writes a marker, in the same batch. A thread compacts what the markers
 * name and deletes them last, so a crash only repeats its work.
 *
 *   garbage.c   the markers
 *   reclaim.c   the thread, and compaction for space
 *   purge.c     compaction of erased data, and the check that no old file is left
 *
 * Call the functions that take the store inside the gate.
 */
#ifndef EVIDENCED_STORE_EMBEDDED_RECLAIM_H
#define EVIDENCED_STORE_EMBEDDED_RECLAIM_H

#include "files.h"

/* Bit flags. The values are part of stored keys. */
enum evd_garbage_kind { EVD_GARBAGE_BULKY = 1, EVD_GARBAGE_ERASED = 2 };

struct evd_garbage {
    struct evd_key key; /* BULKY: a deleted record. ERASED: `project` is the one to purge, or nil */
    int64_t value;      /* BULKY: the bytes deleted from that collection. ERASED: the wall time */
    uint64_t sequence;  /* distinguishes several markers of one record */
};

/*
 * The `sequence` of an erasure that is purged, but leaves the checkpoint: a former name, or one that was made before
 * the store had markers. No commit has it.
 */
enum { EVD_GARBAGE_MINOR = 0 };

/*
 * A flag in the `sequence` of an erasure inside a project, such as an invitation's address. These are frequent, so
 * their purge leaves the checkpoint, the index and the project's other collections. RocksDB's sequence numbers have 56
 * bits.
 */
#define EVD_GARBAGE_ONE_COLLECTION (UINT64_C(1) << 63)

/** Adds the marker for this write to the batch, if it is an erasure. Returns whether it is. */
bool evd_garbage_stage_erasure(const struct evd_embedded *store, const struct evd_write *write, uint64_t sequence,
                               rocksdb_writebatch_t *batch);
/** Adds the markers for these writes to their batch. Returns their kinds. */
unsigned evd_garbage_stage(const struct evd_embedded *store, const struct evd_write *writes, size_t count,
                           rocksdb_writebatch_t *batch);
/** Writes and frees the batch. After a failed write or compaction RocksDB refuses all writes until it is reopened. */
bool evd_garbage_write(struct evd_embedded *store, rocksdb_writebatch_t *batch);
/** Destroys the iterator. Returns false if it met an error. */
bool evd_garbage_end_scan(rocksdb_iterator_t *at);
/** Adds markers for erasures that predate markers, once for each store. Returns false on failure. */
bool evd_garbage_backfill(struct evd_embedded *store);
/** The markers of one kind in key order; the caller frees them. False: they cannot be read. */
bool evd_garbage_list(const struct evd_embedded *store, enum evd_garbage_kind kind, struct evd_garbage **ret_markers,
                      size_t *ret_count);
/** Deletes markers. False: the write failed, and the store recovers. */
bool evd_garbage_forget(struct evd_embedded *store, enum evd_garbage_kind kind, const struct evd_garbage *markers,
                        size_t count);
/** Rewrites a marker, to advance the sequence number and give the next flush something to write. False: the write
 * failed. */
bool evd_garbage_touch(struct evd_embedded *store, enum evd_garbage_kind kind, const struct evd_garbage *marker);

/** Wakes the thread for new markers of these kinds, if any. */
void evd_reclaim_notify(struct evd_reclaim *reclaim, unsigned kinds);
/** Pauses a purge briefly, while old snapshots are still open. False: the store is closing or must recover. */
bool evd_reclaim_await_readers(struct evd_embedded *store);

/* A range of record keys. Both ends are inclusive. */
struct evd_record_range {
    char first[EVD_RECORD_KEY_BYTES], last[EVD_RECORD_KEY_BYTES];
};
struct evd_record_range evd_record_range_of(evd_uuid project, evd_collection first, evd_collection last);
/** An estimate of the range's size in table files. */
uint64_t evd_record_range_size(const struct evd_embedded *store, const struct evd_record_range *range);

/** The temporary disk space needed to compact this many live bytes. */
uint64_t evd_compaction_space(uint64_t live_bytes);

/** May this column family be compacted? False if a table is damaged, which a compaction could make worse. */
bool evd_may_compact(const struct evd_embedded *store, enum evd_family family);

bool evd_has_snapshot_before(const struct evd_embedded *store, uint64_t sequence);

/** The temporary disk space needed to purge a range that has `range_bytes` of the store's live records. */
uint64_t evd_purge_space(uint64_t live_bytes, uint64_t range_bytes);

enum { EVD_PURGE_BATCH_MS = 600000 };

/**
 * Are all pending erasures inside projects, and younger than EVD_PURGE_BATCH_MS? A purge rewrites many tables however
 * little was erased, so these wait to share one.
 */
bool evd_purge_may_wait(const struct evd_embedded *store);

/** Purges what is marked as erased. Returns DONE, AWAITS_SPACE or FAILED. */
enum evd_purge_status evd_purge_run(struct evd_embedded *store);

#endif
