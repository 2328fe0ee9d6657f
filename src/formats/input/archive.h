/*
 * Opens a zip archive in memory with libzip, within limits that are checked before anything is inflated.
 */
#ifndef FORMATS_INPUT_ARCHIVE_H
#define FORMATS_INPUT_ARCHIVE_H

#include "evidenced/base/arena.h"
#include "evidenced/base/text.h"

#include <zip.h>

enum { EVD_ARCHIVE_DIRECTORY_BYTES = 1024 * 1024 };

enum evd_archive_status { EVD_ARCHIVE_OPEN, EVD_ARCHIVE_DAMAGED, EVD_ARCHIVE_LARGE_DIRECTORY };

struct evd_archive {
    zip_t *zip;
    zip_file_t *entry; /* the one that is being read, or NULL */
};

/** Borrows the content. The archive must be in the arena, which closes it and its entry. */
enum evd_archive_status evd_archive_open(struct evd_archive *archive, struct evd_text content, struct evd_arena *arena);

/** Do the declared sizes of all entries add up to at most this? The reader must still hold an entry to its size. */
bool evd_archive_fits(const struct evd_archive *archive, size_t inflated_bytes);

#endif
