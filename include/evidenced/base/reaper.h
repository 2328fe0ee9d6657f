/*
 * Reaper: frees the disk blocks of large deleted files a little at a time, on a thread of its own.
 *
 * Freeing them at once blocks the thread that closes or deletes the file, and on a file system mounted with `discard`
 * also every sync on that disk, for about a millisecond per MiB. The reaper holds such a file open and truncates it in
 * steps. It never changes a file that has a name, or that is open anywhere else.
 *
 * Any thread.
 */
#ifndef EVIDENCED_BASE_REAPER_H
#define EVIDENCED_BASE_REAPER_H

#include <stddef.h>

struct evd_reaper;

enum { EVD_REAPER_LEAST_BYTES = 4 << 20, EVD_REAPER_FILES = 64 };

/**
 * `directory` (copied) may be NULL. Otherwise the reaper also holds the newest large files in it, so that deleting one
 * frees nothing at once. The process must hold no fcntl lock on those. NULL: there is no memory or no thread.
 */
struct evd_reaper *evd_reaper_open(const char *directory);

/** Takes a descriptor that is open for writing. Closes it at once if the file is small or the reaper is full. */
void evd_reaper_take(struct evd_reaper *reaper, int file);

/** The number of files that it holds. */
size_t evd_reaper_count(struct evd_reaper *reaper);

/** Closes what is left. NULL is fine. */
void evd_reaper_close(struct evd_reaper *reaper);

#endif
