/*
 * Walking a range of a project page by page. The position is taken from the index's declaration and holds no pointer,
 * so it outlives reader scopes and attempts, and can be copied.
 */
#ifndef EVIDENCED_RUNTIME_WALK_H
#define EVIDENCED_RUNTIME_WALK_H

#include "evidenced/base/limits.h"
#include "evidenced/runtime/reader.h"

/* Zero at the start. */
struct evd_walk {
    bool has_begun;
    evd_uuid id;
    struct evd_value values[EVD_STORE_INDEX_PATHS];
    char text[EVD_LIMIT_NAME_BYTES]; /* the bytes of the one value that is a text; whole, as MongoDB compares it */
};

/** evd_reader_scan from the walk's position, which stays. Returns the count: below scan.limit, this page is the last.
 */
size_t evd_walk_read(struct evd_call *call, const struct evd_walk *walk, struct evd_scan scan, void *ret_records);

/** Move past a record that this scan returned. Only the scan's equal paths may pass through a list. */
void evd_walk_pass(struct evd_walk *walk, const struct evd_scan *scan, const void *record);

#endif
