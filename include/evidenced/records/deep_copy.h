/* Copies of structs that outlive what they were read from. Pure. */
#ifndef EVIDENCED_RECORDS_DEEP_COPY_H
#define EVIDENCED_RECORDS_DEEP_COPY_H

#include "evidenced/records/schema.h"

/**
 * A copy that is wholly in the arena, and much faster to use again than its BSON. It is only for reading, because it
 * lacks the elements that this release does not know. The type has no EVD_INTERNAL pointer.
 */
void *evd_deep_copy(const struct evd_type *type, const void *from, struct evd_arena *arena);

#endif
