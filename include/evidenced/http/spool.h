/*
 * The spool holds bodies that are too large for memory, each in an unnamed temporary file.
 *
 * Disk blocks are allocated before they are written, so a full disk is an error result and not a SIGBUS. The file is
 * mapped, so a body is contiguous, and disappears with the process. The total size is bounded, and the store keeps its
 * reserve of free space.
 *
 * All functions are thread-safe.
 */
#ifndef EVIDENCED_HTTP_SPOOL_H
#define EVIDENCED_HTTP_SPOOL_H

#include <stddef.h>
#include <stdint.h>

struct evd_spool;

enum { EVD_SPOOL_ERROR_BYTES = 512 };

struct evd_spool_options {
    const char *directory;     /* created with mode 0700 if missing */
    uint64_t most_bytes;       /* the limit on the total size of all bodies */
    uint64_t free_bytes_floor; /* disk space that must remain free */
};

/** Returns NULL, with a message in ret_error, if the directory or a file in it cannot be created. */
struct evd_spool *evd_spool_open(const struct evd_spool_options *options, char ret_error[EVD_SPOOL_ERROR_BYTES]);

/** Every body must have been released. Accepts NULL. */
void evd_spool_close(struct evd_spool *spool);

enum evd_spool_status {
    EVD_SPOOL_OK,
    EVD_SPOOL_BUSY, /* other bodies use too much of `most_bytes` now */
    EVD_SPOOL_FULL  /* the disk is full or has failed */
};

/* The mapped file of one body. All zero if there is none. */
struct evd_spooled {
    char *bytes; /* readable and writable; initially zero */
    size_t size_bytes;
    int file;
};

/** Creates *spooled, or grows it, to size_bytes. The contents are kept but may move. Unchanged on failure. */
enum evd_spool_status evd_spool_take(struct evd_spool *spool, size_t size_bytes, struct evd_spooled *spooled)
    __attribute__((warn_unused_result));

/** Releases the body's file and zeroes *spooled. If that is zero already, `spool` may be NULL. */
void evd_spool_give_back(struct evd_spool *spool, struct evd_spooled *spooled);

/** The limit on the total size. */
uint64_t evd_spool_most_bytes(const struct evd_spool *spool);

/** The total size of all bodies in the spool. */
uint64_t evd_spool_held_bytes(struct evd_spool *spool);

#endif
