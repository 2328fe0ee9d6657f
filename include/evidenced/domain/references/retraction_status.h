/* What was known about a study's retraction at any time, and what kind of retraction it is. Pure. */
#ifndef EVIDENCED_DOMAIN_RETRACTION_STATUS_H
#define EVIDENCED_DOMAIN_RETRACTION_STATUS_H

#include "evidenced/records/dictionary.h"

/** The kind of the study's present `retraction`. All false unless the server's list or a confirmed match gave it. */
struct evd_retraction_kind evd_retraction_kind_of(const struct evd_study *study);

/** The status at that time, without `until`. Borrows the match. */
struct evd_retraction_status evd_retraction_status_at(const struct evd_study *study, int64_t then_ms);

/**
 * A part of evd_study_note_changes. If the status changed, the former one is kept; past EVD_LIMIT_RETRACTION_CHANGES
 * the shortest is dropped. Setting `retraction` to the mark of the study's match confirms that match.
 */
void evd_study_note_retraction(struct evd_study *study, const struct evd_study *before, evd_stamp stamp,
                               struct evd_arena *arena);

#endif
