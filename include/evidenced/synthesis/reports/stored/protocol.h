/* Reading a review's protocol at a cut. It depends on no vote or answer. */
#ifndef EVIDENCED_SYNTHESIS_REPORTS_STORED_PROTOCOL_H
#define EVIDENCED_SYNTHESIS_REPORTS_STORED_PROTOCOL_H

#include "evidenced/domain/protocol/views.h"
#include "evidenced/runtime/reader.h"

enum evd_protocol_part {
    EVD_PROTOCOL_STATEMENTS = 0, /* always read; alone, it takes two or three store calls and no long read */
    EVD_PROTOCOL_SEARCHES = 1,
    EVD_PROTOCOL_AMENDMENTS = 2, /* with the mark */
    EVD_PROTOCOL_ALL = EVD_PROTOCOL_SEARCHES | EVD_PROTOCOL_AMENDMENTS,
};

/**
 * Read the protocol as it was at `cut` (UINT64_MAX: now). Fetches, and begins a long read if the history is long, so no
 * definition may be held. The result is in the attempt's arena. `statements` and each search's `details` are never
 * NULL; a text that nobody gave is empty. The names and types of imports have no history, and are the present ones.
 *
 * Returns EVD_OK or StoreCorrupt.
 */
struct evd_outcome evd_protocol_read(struct evd_call *call, evd_stamp cut, unsigned parts,
                                     struct evd_protocol *ret_protocol);

/** The same for the whole history up to now. */
struct evd_outcome evd_protocol_history_read(struct evd_call *call, struct evd_protocol_history *ret_history);

/**
 * An old entry may lack the kind of question and the subjects, which no edit can remove. This returns
 * such an entry with those of an earlier one, and any other entry or NULL as it is. May fetch.
 */
const struct evd_protocol_entry *evd_protocol_entry_read_scope(struct evd_call *call,
                                                               const struct evd_protocol_entry *entry);

#endif
