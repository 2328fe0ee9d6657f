/* Screening as it was at a stamp, in the form that the rules for the present take. The functions fetch. */
#ifndef EVIDENCED_WORKFLOW_SCREENING_HISTORY_H
#define EVIDENCED_WORKFLOW_SCREENING_HISTORY_H

#include "evidenced/domain/screening/kappa.h"
#include "evidenced/workflow/history.h"

/** The profile with the version and policy of that time, and its current name. NULL if there is no such profile. */
const struct evd_profile *evd_profile_at(struct evd_call *call, evd_uuid id, evd_stamp stamp);

/** evd_workflow_at, with each stage's `profile` and `required`. */
const struct evd_workflow *evd_screening_workflow_at(struct evd_call *call, evd_stamp stamp);

/**
 * The study with the removal, retrieval status and votes of that time, under the profiles of that workflow. Its other
 * members are not to be read, except for the bibliographic fields, which are the current ones.
 */
const struct evd_study *evd_screened_study_at(struct evd_call *call, const struct evd_workflow *workflow,
                                              const struct evd_study *study, evd_stamp stamp);

struct evd_vote_doubts {
    bool is_unknown;  /* a verdict among the ratings is not known to be independent */
    bool is_informed; /* a first vote, or a correction before the study had its votes, is informed */
};

/** One study's verdicts that are not informed, found by following its votes back. Returns their number. `ret_doubts`
 * may be NULL. */
size_t evd_vote_ratings_read(struct evd_call *call, const struct evd_profile *profile,
                             const struct evd_decision *const *votes, size_t vote_count,
                             struct evd_rating **ret_ratings, struct evd_vote_doubts *ret_doubts);

#endif
