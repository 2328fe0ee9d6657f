/* Append-only records that a project numbers from 1, of which each replaces the one before it. */
#ifndef EVIDENCED_WORKFLOW_NUMBERED_RECORDS_H
#define EVIDENCED_WORKFLOW_NUMBERED_RECORDS_H

#include "evidenced/runtime/reader.h"

struct evd_numbered_records {
    evd_collection in;
    evd_uuid (*id_of)(evd_uuid project, int64_t seq);
    bool (*is_whole)(const void *record, int64_t seq); /* also: does it have that number? */
};

/**
 * The last of the records up to `newest_seq` that was written by the cut, or `empty` if there is none.
 * NULL if one is missing or damaged. Fetches.
 */
const void *evd_numbered_record_at(struct evd_call *call, const struct evd_numbered_records *records,
                                   int64_t newest_seq, evd_stamp cut, const void *empty);

#endif
