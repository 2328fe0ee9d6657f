/*
 * Reads from the attempt's snapshot that the attempt does not remember, for searching more records than fit in memory:
 * the caller may rewind the arena afterwards. They do not raise the attempt's stamp, so a command reads what it found
 * again, through reader.h. A failing store and a corrupt record end the attempt.
 */
#ifndef EVIDENCED_RUNTIME_PEEK_H
#define EVIDENCED_RUNTIME_PEEK_H

#include "evidenced/runtime/call.h"

/** Records of the call's project, in one store call: `count` pointers to structs, NULL where there is no record. */
const void **evd_peek_get(struct evd_call *call, evd_collection in, const evd_uuid *ids, size_t count);

/** A range of an index, in one store call: *ret_count pointers to structs. */
const void **evd_peek_scan(struct evd_call *call, const struct evd_range *range, size_t *ret_count);

#endif
