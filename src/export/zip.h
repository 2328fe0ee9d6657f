/*
 * A zip file written as a stream. Entries carry no time, so the same content gives the same bytes.
 *
 * libarchive 3.6 cannot do this: it either writes Zip64 for every entry of unknown size, or stops at 4 GiB.
 */
#ifndef EVIDENCED_SRC_EXPORT_ZIP_H
#define EVIDENCED_SRC_EXPORT_ZIP_H

#include "evidenced/base/arena.h"
#include "evidenced/base/text.h"

struct evd_zip;

/** Released with the arena. Any call may leave by the arena's escape when memory runs out. */
struct evd_zip *evd_zip_new(struct evd_arena *arena);

/** End the current entry, if any, and start one. `name` is UTF-8. */
void evd_zip_begin(struct evd_zip *zip, const char *name);
void evd_zip_add(struct evd_zip *zip, struct evd_text content);
void evd_zip_finish(struct evd_zip *zip);

/** The output since the last call, copied into `arena`. */
struct evd_text evd_zip_take(struct evd_zip *zip, struct evd_arena *arena);

#endif
