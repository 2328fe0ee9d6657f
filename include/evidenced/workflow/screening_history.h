/*
 * Reconstructs screening as it was at a stamp, in the same structs as the present state, so that the same rules apply
 * to both. The functions read from the store.
 */
#ifndef EVIDENCED_WORKFLOW_SCREENING_HISTORY_H
#define EVIDENCED_WORKFLOW_SCREENING_HISTORY_H

#include "evidenced/domain/screening/kappa.h"
#include "evidenced/workflow/history.h"

/** The profile with the version and policy of that time, and its current name. NULL if there is no such profile. */
const struct evd_profile *evd_profile_at(struct evd_call *call, evd_uuid id, evd_stamp stamp);

/** Like evd_workflow_at, and also sets each stage's `profile` and `required` to the profiles as they were then. */
const struct evd_workflow *evd_screening_workflow_at(struct evd_call *call, evd_stamp stamp);

/**
 * The study as it was at `stamp`: its removal, retrieval status, links, and votes under the workflow's profiles. Its
 * bibliographic fields are the current ones. Do not read its other members.
 */
const struct evd_study *evd_screened_study_at(struct evd_call *call, const struct evd_workflow *workflow,
                                              const struct evd_study *study, evd_stamp stamp);

/** Only its retrieval status at `stamp`. */
struct evd_name evd_study_retrieval_at(struct evd_call *call, const struct evd_study *study, evd_stamp stamp);

/* Reasons to doubt that a study's ratings measure independent agreement. */
struct evd_vote_doubts {
    bool is_unknown;  /* a verdict among the ratings is not known to be independent */
    bool is_informed; /* a reviewer saw others' votes before her first, or before a correction that counted */
    bool with_token;  /* one of the votes, or one that it corrects, was sent with a personal token */
};

/**
 * One study's ratings for agreement statistics: the verdicts that reviewers gave without seeing others' votes. Follows
 * each of `votes` (evd_screening_rated_decisions) back through its corrections, up to a cancelled vote. Returns the
 * number of ratings. `ret_doubts` may be NULL.
 */
size_t evd_vote_ratings_read(struct evd_call *call, const struct evd_profile *profile,
                             const struct evd_decision *const *votes, size_t vote_count,
                             struct evd_rating **ret_ratings, struct evd_vote_doubts *ret_doubts);

#endif
