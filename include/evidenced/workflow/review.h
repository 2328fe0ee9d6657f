/* Views of a study's claims and screening, for other views and for receipts. All live in the attempt's arena. */
#ifndef EVIDENCED_WORKFLOW_REVIEW_H
#define EVIDENCED_WORKFLOW_REVIEW_H

#include "evidenced/domain/screening/blinding.h"
#include "evidenced/runtime/call.h"
#include "evidenced/workflow/views.h"

/**
 * Read the studies on which a reviewer has a stored claim; returns their number. They are found through the reviewer's
 * queue (may be NULL), because an index scan would pass a tombstone for every claim the reviewer ever held.
 */
size_t evd_claimed_studies_read(struct evd_call *call, const struct evd_reviewer_queue *queue, evd_uuid reviewer,
                                const struct evd_study *const **ret_studies);

/** NULL for a NULL claim. */
struct evd_claim_view *evd_claim_view_of(struct evd_call *call, const struct evd_study *study,
                                         const struct evd_claim *claim);

/** Read phase: the workflow for the rules of domain/screening/blinding.h, or NULL when no vote on the study blinds the
 * caller. */
const struct evd_workflow *evd_blinding_read(struct evd_call *call, const struct evd_study *study);

/** evd_form_work_is_visible for the caller. */
bool evd_view_sees_form_work(const struct evd_call *call, const struct evd_workflow *workflow,
                             const struct evd_study *study, evd_uuid form);

/** Is the project strict, and may the caller ask to see what it hides? Only they are told that work is hidden. */
bool evd_view_could_ask(const struct evd_call *call);

/** The study's record as a receipt may name it: with the version that the caller would read. */
const struct evd_record *evd_study_record_for(struct evd_call *call, const struct evd_study *study);

/** NULL when nobody holds an unexpired claim that the caller may know of. `workflow` is evd_blinding_read's. */
struct evd_presence_view *evd_presence_of(struct evd_call *call, const struct evd_workflow *workflow,
                                          const struct evd_study *study);

/** Read phase: the profiles in the study's summary, in its order. The next fetch fills the array. */
const struct evd_profile **evd_screening_profiles_want(struct evd_call *call, const struct evd_study *study);

/** One for each profile in the study's summary, blinded for the caller; NULL when there is none. */
struct evd_screening_entry_view *evd_screening_entries_of(struct evd_call *call, const struct evd_study *study,
                                                          const struct evd_profile *const *profiles);

#endif
