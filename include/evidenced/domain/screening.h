/* Screening rules: how votes become an outcome, and what a valid profile and decision are. Pure. */
#ifndef EVIDENCED_DOMAIN_SCREENING_H
#define EVIDENCED_DOMAIN_SCREENING_H

#include "evidenced/domain/outcome.h"
#include "evidenced/records/dictionary.h"

evd_uuid evd_profile_version_id(const struct evd_profile *profile, int64_t seq);

/** The study's entry for a profile; an empty one, whose `outcome` is NULL, when nobody has voted. */
const struct evd_profile_summary *evd_screening_find(const struct evd_study *study, evd_uuid profile);

/** The reviewer's current vote, or NULL. */
const struct evd_vote *evd_screening_vote(const struct evd_profile_summary *entry, evd_uuid reviewer);

/** Does the vote count under the profile's publication policy? False for NULL. */
bool evd_vote_counts(const struct evd_vote *vote, const struct evd_profile *profile);

/**
 * The outcome of the entry's votes under the profile as it is now. The candidate result is Pending until the agreement
 * mode has its votes. The final result is the candidate, unless that is a Conflict whose exact votes were adjudicated.
 */
struct evd_screening_outcome *evd_screening_evaluate(const struct evd_profile_summary *entry,
                                                     const struct evd_profile *profile, struct evd_arena *arena);

/** Was the entry's outcome evaluated under the profile's current version and policy? */
bool evd_screening_is_current(const struct evd_profile_summary *entry, const struct evd_profile *profile);

/** Is the study's final result Included? False for a NULL profile. */
bool evd_screening_includes(const struct evd_study *study, const struct evd_profile *profile, struct evd_arena *arena);

/** Is the study Excluded although this reviewer has not voted to exclude it? False for a NULL profile. */
bool evd_screening_excluded_by_others(const struct evd_study *study, const struct evd_profile *profile,
                                      evd_uuid reviewer, struct evd_arena *arena);

/** Does the entry hold somebody else's vote, and has its blinding been lifted at any time? */
bool evd_screening_revealed_others(const struct evd_profile_summary *entry, evd_uuid reviewer);

/** Apply a vote or an adjudication (NULL: neither) to a mutable copy of a study, and re-evaluate its outcome. */
void evd_screening_apply(struct evd_study *study, const struct evd_profile *profile,
                         const struct evd_decision *decision, struct evd_arena *arena);

/** ValidationFailed with every error of the definition, at pointers below /definition. */
struct evd_outcome evd_profile_check(const struct evd_profile_definition *definition, struct evd_arena *arena);

/** ValidationFailed unless the decision's reasons are ones the definition offers. `pointer` prefixes the errors'. */
struct evd_outcome evd_decision_check(const struct evd_decision *decision,
                                      const struct evd_profile_definition *definition, const char *pointer,
                                      struct evd_arena *arena);

#endif
