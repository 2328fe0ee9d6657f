/* The protocol's entries and searches. Pure. */
#ifndef EVIDENCED_DOMAIN_PROTOCOL_H
#define EVIDENCED_DOMAIN_PROTOCOL_H

#include "evidenced/domain/outcome.h"
#include "evidenced/domain/protocol/views.h"

evd_uuid evd_protocol_entry_id(evd_uuid project, evd_uuid subject, int64_t seq);

/** The subject whose entries are the history of the mark. */
evd_uuid evd_protocol_mark_subject(void);

/** NULL if the subject has no entry. `head` may be NULL. */
const struct evd_protocol_subject *evd_protocol_subject_find(const struct evd_protocol_head *head, evd_uuid subject);

/** The bytes of its texts, which count towards EVD_LIMIT_PROTOCOL_BYTES. */
int64_t evd_protocol_entry_size(const struct evd_protocol_entry *entry);

/** Notes statements that contradict each other, a search date that does not exist, and a date after the entry. */
void evd_protocol_entry_check(const struct evd_protocol_entry *entry, struct evd_errors *errors);

/** Does it have a mark exactly if it is the mark's entry, and has that the members of its action? */
bool evd_protocol_entry_fits_mark(const struct evd_protocol_entry *entry);

/** Does the step count records that a search of a named source found? */
bool evd_step_has_search(const struct evd_external_step *step);

/**
 * Join the items that belong to one search, in place, and return how many are left. They arrive oldest first, one for
 * each import, external step and stated search.
 *
 * Two of one source are one search if their details do not contradict each other, one of them adds nothing to the
 * other, and they have the same date or are files that were imported within a day. An external step without details
 * belongs to any search of its source. The search has the id of the item with the details.
 */
size_t evd_searches_join(struct evd_protocol_search *items, size_t count, struct evd_arena *arena);

/** Makes a later item part of the search. The search takes its id and details if those say more. */
void evd_searches_join_two(struct evd_protocol_search *search, const struct evd_protocol_search *item,
                           struct evd_arena *arena);

/**
 * Is the search dated within the time of the previous version, which ends at `previous_end_ms`? That is before the day
 * on which it was saved. If its only search is that of an imported file, it is up to the date that the file gives.
 * False without a date, and for a newer search of one of that version's sources: a version may be saved long after it
 * was published. `origin` may be NULL.
 */
bool evd_search_is_dated_earlier(const struct evd_protocol_search *search, const struct evd_protocol *protocol,
                                 const struct evd_project_origin *origin, int64_t previous_end_ms);

/**
 * Does the search belong to the previous version? It does if it was entered by then. One that was entered later does if
 * it is dated earlier and has no records, because the flow counts later records as the update's.
 */
bool evd_search_precedes_update(const struct evd_protocol_search *search, const struct evd_protocol *protocol,
                                const struct evd_project_origin *origin, int64_t previous_end_ms);

#endif
