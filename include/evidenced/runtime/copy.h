/* Reading and writing records as they are stored, with their versions and stamps, to dump and load a project. */
#ifndef EVIDENCED_RUNTIME_COPY_H
#define EVIDENCED_RUNTIME_COPY_H

#include "evidenced/runtime/call.h"

/* A load or import of a project that has written nothing for so long is erased. */
enum { EVD_LOAD_ABANDONED_MS = 60 * 60 * 1000 };

/** The stored bytes of a record that was read in the current scope. Borrowed from the attempt. */
struct evd_image evd_reader_image(const struct evd_call *call, evd_collection in, evd_uuid id);

/** EVD_WANT then finds this append-only record without a store call. Borrows it until the scope ends. */
void evd_reader_offer(struct evd_call *call, evd_collection in, struct evd_record *record);

/** Inserts a record that was found absent in this attempt. Borrows the image. Its references are left to `verify`. */
void evd_writes_copy(struct evd_call *call, evd_collection in, evd_uuid id, struct evd_image image);

/**
 * Empties the cache of definitions, because a project that was deleted and loaded again can publish other content
 * under the same ids. Other daemons empty theirs when the call awaits earlier attempts.
 */
void evd_reader_forget_definitions(struct evd_call *call);

#endif
