/*
 * The embedded store: RocksDB in this process, in one directory. A commit is synced before it returns, and concurrent
 * commits share a sync.
 *
 * After a write error, RocksDB may not show a commit that reappears when the database is reopened. So the store stops
 * all transactions, reopens the database, and reads back whether each such commit was applied
 * (src/store/embedded/gate.c). A commit returns UNKNOWN only if its deadline passes first.
 *
 * Index entries are written with their records. Opening builds every index that is new or has changed, and resumes an
 * interrupted build.
 */
#ifndef EVIDENCED_STORE_EMBEDDED_H
#define EVIDENCED_STORE_EMBEDDED_H

#include "evidenced/store/backup.h"
#include "evidenced/store/store.h"

#include <stdio.h>

struct evd_clock;

enum evd_checkpoint_event { EVD_CHECKPOINT_KEPT, EVD_CHECKPOINT_DELETED, EVD_CHECKPOINT_NOT_DELETED };

/** Called during open, or later on one of the store's threads. `delete_at_ms`: the wall time of the next attempt. */
typedef void evd_checkpoint_reporter(void *self, enum evd_checkpoint_event event, const char *directory,
                                     int64_t delete_at_ms);

struct evd_embedded_options {
    const char *directory;                 /* copied; used only by the store; created with mode 0700 if missing */
    const struct evd_catalogue *catalogue; /* borrowed for the store's life */
    const struct evd_clock *clock;         /* for deadlines; borrowed for the store's life */
    uint64_t free_bytes_floor;             /* disk space to keep free; 0: EVD_LIMIT_STORE_FREE_BYTES */
    uint64_t write_buffer_bytes;           /* of all column families together; 0: 256 MiB */
    uint64_t block_cache_bytes;            /* 0: 32 MiB */
    bool leaves_out_damaged;  /* open despite a damaged write-ahead log, dropping the commits after the damage */
    bool may_start_read_only; /* open on a full disk too; commits then return FULL until there is space */
    /* Optional. Called during open after each stored batch of an index build, with the records indexed in this run.
     * The upgrade from format 4 reports the files that it has written as the index "files". */
    void (*progress)(void *self, const char *index, uint64_t records, bool complete);
    void *progress_self;
    /* Optional; copied. Before opening raises a store to the floor's format, it makes a backup in this directory, or
     * fails. The open store deletes that after seven days, or with a purge. Without it, there is no way back. */
    const char *checkpoint;
    evd_checkpoint_reporter *report_checkpoint; /* optional; its `self` is progress_self, for the store's life */
};

/*
 * Versions of the on-disk format. Format 1 predates the first release. Format 3 records which indexes are built. 4 has
 * full texts in a column family, and 5 in files. 6 has stored analyses, and 7 strict blinding. From 7 on, a format
 * stands for a level (store/level.h). A version opens no format above its own.
 */
enum {
    EVD_EMBEDDED_FORMAT = 11,       /* only evd_store_raise_format writes it */
    EVD_EMBEDDED_FLOOR_FORMAT = 10, /* opening creates a store in this one, or upgrades it to this one */
    EVD_EMBEDDED_OLDEST_FORMAT = 2,
    EVD_EMBEDDED_FORMAT_ABOVE_LEVEL = 1,
    EVD_EMBEDDED_ERROR_BYTES = 512
};

/**
 * Opens or creates the store. On failure it returns NULL, with a message for the operator in ret_error. Causes include
 * a directory that is in use or holds other files, an unsupported format, a full disk, and a write-ahead log whose
 * damage would lose acknowledged commits.
 *
 * With `leaves_out_damaged`, such a log is recovered up to the damage, and ret_error says what was dropped. Any other
 * success leaves ret_error unchanged.
 *
 * Deadlines are times of `clock`. The remaining time is waited for on the host's monotonic clock, so a stopped test
 * clock cannot make a caller hang.
 */
struct evd_store *evd_embedded_open(const struct evd_embedded_options *options,
                                    char ret_error[EVD_EMBEDDED_ERROR_BYTES]);

/** Lets the block cache exceed `block_cache_bytes` by this much. A lower amount frees blocks at once. */
void evd_embedded_lend_memory(struct evd_store *store, uint64_t size_bytes);

struct evd_backup_report {
    FILE *listing;      /* set by the caller: gets a line for each damaged full text; may be NULL */
    bool has_inventory; /* without an inventory, a truncated copy can pass the check */
    struct evd_damage full_texts;
    char failure[EVD_DAMAGE_MESSAGE_BYTES];
};

/**
 * Reads all of a backup from the disk, as was done when it was made, and fills in a zeroed report. Writes nothing.
 * OK: it can be restored, except for `full_texts`. CORRUPT: it is incomplete, or its database is damaged. UNAVAILABLE:
 * it cannot be checked. `failure` explains both.
 */
enum evd_store_status evd_embedded_check_backup(const char *backup, const struct evd_catalogue *catalogue,
                                                struct evd_backup_report *report);

/**
 * Restores a backup, or a closed store, into options->directory, and opens the result once to check it. `from` is not
 * changed. A damaged source is restored up to the damage.
 *
 * It first deletes what an earlier restore left in options->directory, and in the sibling directory with the suffix
 * `.damaged`.
 *
 * On true, ret_error is empty or describes the damage. On false, it gives the cause, and the files copied so far
 * remain.
 */
bool evd_embedded_restore(const struct evd_embedded_options *options, const char *from,
                          char ret_error[EVD_EMBEDDED_ERROR_BYTES]);

#endif
