/* What the files of the protocol's reader share. */
#ifndef SYNTHESIS_REPORTS_STORED_PROTOCOL_PARTS_H
#define SYNTHESIS_REPORTS_STORED_PROTOCOL_PARTS_H

#include "evidenced/base/uuid_map.h"
#include "evidenced/synthesis/domain/wording/review_words.h"
#include "evidenced/synthesis/reports/stored/protocol.h"

struct evd_protocol_reading {
    struct evd_call *call;
    evd_stamp cut;
    struct evd_arena *kept; /* outlasts the reader's scopes */
    const struct evd_protocol_head *head;
    struct evd_uuid_map entries; /* struct evd_protocol_entry at the cut, by subject */
    size_t record_count;         /* read from the history so far */
    bool is_corrupt;
    struct evd_protocol protocol;
};

/** Count records of the history. Beyond what most reviews have, the read becomes a long one. */
void evd_protocol_count(struct evd_protocol_reading *reading, size_t count);

void evd_protocol_read_searches(struct evd_protocol_reading *reading);
void evd_protocol_read_amendments(struct evd_protocol_reading *reading);
struct evd_protocol_history evd_protocol_read_history(struct evd_protocol_reading *reading);

struct evd_fixing_versions {
    struct evd_fixing_version *items;
    size_t count;
};

/** The versions in the cut that fix the protocol, in no order. Fetches. */
struct evd_fixing_versions evd_protocol_read_versions(struct evd_protocol_reading *reading);

/** The mark at the cut, or zeros. Sets the protocol's `mark_version`. */
struct evd_protocol_mark evd_protocol_read_mark(struct evd_protocol_reading *reading);

/** Add the latest entries of the mark, after evd_protocol_read_mark. */
void evd_protocol_read_mark_events(struct evd_protocol_reading *reading, struct evd_protocol_history *history);

/** As evd_protocol_entry_read_scope, where the earlier scope is known. */
const struct evd_protocol_entry *evd_protocol_entry_inherit(const struct evd_protocol_entry *entry,
                                                            struct evd_review_scope earlier, struct evd_arena *arena);

#endif
