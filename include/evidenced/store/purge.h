/*
 * Purging: removing the bytes of erased records from a store's files. The catalogue's `erases` says which writes need
 * it. A store that owns its files purges by itself, and resumes after a restart.
 */
#ifndef EVIDENCED_STORE_PURGE_H
#define EVIDENCED_STORE_PURGE_H

#include <stdint.h>

struct evd_store;

enum evd_purge_status {
    EVD_PURGE_UNSUPPORTED, /* a database server owns the files */
    EVD_PURGE_DONE,
    EVD_PURGE_RUNNING,
    EVD_PURGE_AWAITS_READERS, /* a snapshot or a backup still uses the old bytes */
    EVD_PURGE_AWAITS_SPACE,
    EVD_PURGE_FAILED, /* a file cannot be read or written */
};

struct evd_purge_state {
    enum evd_purge_status status;
    uint64_t pending;      /* erasures whose bytes may still be in a file */
    int64_t oldest_age_ms; /* the age of the oldest pending erasure; 0 if there is none */
    uint64_t needed_bytes; /* AWAITS_SPACE: the free space that it waits for */
};

struct evd_purge_state evd_store_purge_state(struct evd_store *store);

/** Starts a pending purge now, also after a failure. Waits until it is done, fails or lacks space, at most wait_ms. */
void evd_store_purge(struct evd_store *store, int64_t wait_ms);

/** Starts to delete the backup that an upgrade made, if there is one. The purge is not done until it is gone. */
void evd_store_purge_checkpoint(struct evd_store *store);

#endif
