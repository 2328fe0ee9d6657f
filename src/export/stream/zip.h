/*
 * A zip file written as a stream, by libarchive. Entries carry no time, so the same content gives the same bytes.
 *
 * libarchive 3.6 writes an entry of unknown size as Zip64, and Java 17's ZipInputStream fails on a Zip64 entry below
 * 4 GiB. So the start of an entry is held back, and an entry that ends there is written with its size.
 */
#ifndef EXPORT_STREAM_ZIP_H
#define EXPORT_STREAM_ZIP_H

#include "evidenced/base/arena.h"
#include "evidenced/base/text.h"

enum { EVD_ZIP_HELD_BYTES = 4 * 1024 * 1024 };

enum evd_zip_size {
    EVD_ZIP_BELOW_4_GIB, /* never Zip64 */
    EVD_ZIP_ANY_SIZE     /* an entry of unknown size that outgrows EVD_ZIP_HELD_BYTES is Zip64 */
};

struct evd_zip;

/** Released with the arena. Any call may leave by the arena's escape when memory runs out. */
struct evd_zip *evd_zip_new(struct evd_arena *arena, enum evd_zip_size size);

/** End the current entry, if any, and start one. `name` is UTF-8. */
void evd_zip_begin(struct evd_zip *zip, const char *name);

/** The same, for an entry to which exactly `size_bytes` will be added. */
void evd_zip_begin_sized(struct evd_zip *zip, const char *name, int64_t size_bytes);

void evd_zip_add(struct evd_zip *zip, struct evd_text content);
void evd_zip_finish(struct evd_zip *zip);

/** The output since the last call, copied into `arena`. */
struct evd_text evd_zip_take(struct evd_zip *zip, struct evd_arena *arena);

#endif
