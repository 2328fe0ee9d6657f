/*
 * Rechecks: changed criteria put only some screening decisions in doubt. Pure.
 *
 * A publication's recheck selects votes once, when their study is first evaluated under that version. The selection is
 * stored with the votes, because the result that it went by is lost as soon as one reviewer votes again.
 */
#ifndef EVIDENCED_DOMAIN_RECHECK_H
#define EVIDENCED_DOMAIN_RECHECK_H

#include "evidenced/records/dictionary.h"

/** Has a recheck selected the vote or adjudication, and is that recheck neither revised away nor overridden? */
bool evd_vote_is_rechecked(const struct evd_vote *vote, const struct evd_profile *profile);

/** The oldest version under which a new decision may be made. 0: any. */
int64_t evd_oldest_current_seq(const struct evd_profile *profile);

/**
 * Does the recheck reopen this study? An exclusion has the adjudicator's reason, or else those of all its votes.
 * outcome: the entry's, under the profile.
 */
bool evd_recheck_reopens(const struct evd_recheck *recheck, const struct evd_profile_summary *entry,
                         const struct evd_screening_outcome *outcome);

/**
 * Apply the rechecks that were published since the entry's stored outcome. Each selects all votes and the adjudication
 * of a study that it reopens, whose adjudicators may then vote. It also selects all votes of a pending study, and those
 * of a conflict that have its decision and reason. entry: a shallow copy.
 */
void evd_rechecks_select(struct evd_profile_summary *entry, const struct evd_profile *profile, struct evd_arena *arena);

/** Either may be NULL. */
bool evd_rechecks_equal(const struct evd_recheck *a, const struct evd_recheck *b);

/** The rechecks that the published definition allows, each with no study: inclusions, exclusions, and each reason. */
struct evd_recheck_count *evd_rechecks_offered(const struct evd_profile_definition *definition, struct evd_arena *arena,
                                               size_t *ret_count);

#endif
