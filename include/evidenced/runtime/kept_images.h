/* For a long read that passes over the same records several times, each time in a new scope. */
#ifndef EVIDENCED_RUNTIME_KEPT_IMAGES_H
#define EVIDENCED_RUNTIME_KEPT_IMAGES_H

#include "evidenced/runtime/call.h"

/**
 * Until the long read ends, a record of this collection that is wanted again needs no store call. The long read has one
 * snapshot, so no result changes. The memory for this is bounded; beyond it, records are read from the store each time.
 */
void evd_reader_keep_images(struct evd_call *call, evd_collection in);

#endif
