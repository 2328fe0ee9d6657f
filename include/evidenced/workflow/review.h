/* Views of a study's claims and screening, for other views and for receipts. All live in the attempt's arena. */
#ifndef EVIDENCED_WORKFLOW_REVIEW_H
#define EVIDENCED_WORKFLOW_REVIEW_H

#include "evidenced/domain/screening/blinding.h"
#include "evidenced/runtime/call.h"
#include "evidenced/workflow/views.h"

/**
 * Read the studies on which a reviewer has a stored claim, and return their number. They are found through her queue
 * (may be NULL). An index scan would be slow, because it would pass a deleted entry for every claim that she ever held.
 */
size_t evd_claimed_studies_read(struct evd_call *call, const struct evd_reviewer_queue *queue, evd_uuid reviewer,
                                const struct evd_study *const **ret_studies);

/** The claim as the API shows it, or NULL if `claim` is NULL. */
struct evd_claim_view *evd_claim_view_of(struct evd_call *call, const struct evd_study *study,
                                         const struct evd_claim *claim);

/**
 * For a read hook: the workflow that the rules in domain/screening/blinding.h need. Returns NULL, without reading, if
 * no vote on the study is hidden from the caller.
 */
const struct evd_workflow *evd_blinding_read(struct evd_call *call, const struct evd_study *study);

/** May the caller learn that others work on this study's form? See evd_form_work_is_visible. */
bool evd_view_sees_form_work(const struct evd_call *call, const struct evd_workflow *workflow,
                             const struct evd_study *study, evd_uuid form);

/**
 * Does the project use strict blinding, and does the caller have a role that may ask to see hidden work? Only such
 * callers are told that work is hidden.
 */
bool evd_view_could_ask(const struct evd_call *call);

/**
 * The study's id and version for a receipt. The version is the one that this caller would read, which blinding may make
 * differ from the stored one.
 */
const struct evd_record *evd_study_record_for(struct evd_call *call, const struct evd_study *study);

/**
 * Who is working on the study: the caller's own claims, and the number of other reviewers. NULL if there is no
 * unexpired claim that the caller may know of. `workflow` comes from evd_blinding_read.
 */
struct evd_presence_view *evd_presence_of(struct evd_call *call, const struct evd_workflow *workflow,
                                          const struct evd_study *study);

/** For a read hook: request all published versions of a profile, newest first. The next fetch fills the array. */
const struct evd_profile_version **evd_profile_versions_want(struct evd_call *call, const struct evd_profile *profile);

/** For a read hook: request the profiles in the study's summary, in its order. The next fetch fills the array. */
const struct evd_profile **evd_screening_profiles_want(struct evd_call *call, const struct evd_study *study);

/**
 * The study's screening state under each profile in its summary, blinded for the caller. NULL if there is no profile.
 */
struct evd_screening_entry_view *evd_screening_entries_of(struct evd_call *call, const struct evd_study *study,
                                                          const struct evd_profile *const *profiles);

#endif
