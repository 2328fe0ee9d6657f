/* Screening rules: how votes become an outcome, and what a valid profile and decision are. Pure. */
#ifndef EVIDENCED_DOMAIN_SCREENING_H
#define EVIDENCED_DOMAIN_SCREENING_H

#include "evidenced/domain/outcome.h"
#include "evidenced/records/dictionary.h"

evd_uuid evd_profile_version_id_in(evd_uuid project, evd_uuid profile, int64_t seq);
evd_uuid evd_profile_version_id(const struct evd_profile *profile, int64_t seq);

/** The study's entry for a profile; an empty one, whose `outcome` is NULL, when nobody has voted. */
const struct evd_profile_summary *evd_screening_find(const struct evd_study *study, evd_uuid profile);

/** The reviewer's current vote, or NULL. */
const struct evd_vote *evd_screening_vote(const struct evd_profile_summary *entry, evd_uuid reviewer);

/** The reviewer's withdrawal of their vote, or NULL. A new vote replaces it. It may be dormant. */
const struct evd_vote *evd_screening_withdrawal(const struct evd_profile_summary *entry, evd_uuid reviewer);

/** Has a merge brought its author's vote from another study? The withdrawal then counts for nothing until the split. */
bool evd_withdrawal_is_dormant(const struct evd_profile_summary *entry, const struct evd_vote *withdrawal);

/** Has the reviewer a vote, or a withdrawn one that she did not cancel (cancelled_vote.h)? */
bool evd_screening_took_part(const struct evd_profile_summary *entry, evd_uuid reviewer);

/** The reviewer's vote, or her withdrawal that stays rated (cancelled_vote.h), or NULL. */
const struct evd_vote *evd_screening_rated(const struct evd_profile_summary *entry, evd_uuid reviewer);

/** The decisions from which agreement starts: each vote, and each withdrawal that stays rated. */
struct evd_uuids evd_screening_rated_decisions(const struct evd_profile_summary *entry, struct evd_arena *arena);

/** The withdrawals among evd_screening_rated_decisions. */
struct evd_uuids evd_screening_rated_withdrawals(const struct evd_profile_summary *entry, struct evd_arena *arena);

/** Does the vote count under the profile's publication policy? False for NULL. */
bool evd_vote_counts(const struct evd_vote *vote, const struct evd_profile *profile);

/** Do some Includes count, all of which are Maybes? */
bool evd_screening_is_unsure(const struct evd_profile_summary *entry, const struct evd_profile *profile);

/** Do the votes that count give more than one exclusion reason? */
bool evd_screening_reasons_differ(const struct evd_profile_summary *entry, const struct evd_profile *profile);

/** The votes that a study needs if they agree. */
int64_t evd_agreement_quorum(const struct evd_agreement *agreement);

/**
 * The outcome of the entry's votes under the profile as it is now. The candidate result is Pending until the agreement
 * mode has its votes. The final result is the first of these that applies:
 *   - the verdict of an adjudication of exactly these votes, whatever the mode; no more votes are needed then;
 *   - Conflict, for a tie that waits for its third vote, or for changed votes that contradict an overrule;
 *   - the candidate.
 */
struct evd_screening_outcome *evd_screening_evaluate(const struct evd_profile_summary *entry,
                                                     const struct evd_profile *profile, struct evd_arena *arena);

/** Only that outcome's final result. */
enum evd_screening_result evd_screening_final(const struct evd_profile_summary *entry,
                                              const struct evd_profile *profile);

/** The author of the only vote that counts, while the study awaits a second; otherwise nil. No verdict affects it. */
evd_uuid evd_screening_first_voter(const struct evd_study *study, const struct evd_profile *profile,
                                   struct evd_arena *arena);

/** Was the entry's outcome evaluated under the profile's current version and policy, and by today's rules? */
bool evd_screening_is_current(const struct evd_profile_summary *entry, const struct evd_profile *profile);

/** Is the outcome one that old rules stored wrongly: a tie as Pending, or an adjudication voided by a change of mode?
 */
bool evd_screening_has_old_rules(const struct evd_profile_summary *entry, const struct evd_profile *profile);

/**
 * The reason of an Excluded study, in its newest wording; empty when none was given. It is the adjudicator's, or else
 * the votes' reason that comes first on the list they were cast under (the oldest, if several).
 *
 * versions  all published versions of the profile, newest first
 */
struct evd_text evd_screening_reason_label(const struct evd_profile_summary *entry, const struct evd_profile *profile,
                                           const struct evd_profile_version *const *versions);

/** Is the study's final result Included? False for a NULL profile. */
bool evd_screening_includes(const struct evd_study *study, const struct evd_profile *profile);

/** Is the study Excluded although this reviewer has not voted to exclude it? False for a NULL profile. */
bool evd_screening_excluded_by_others(const struct evd_study *study, const struct evd_profile *profile,
                                      evd_uuid reviewer);

/** For an entry with an outcome: is it a Conflict, or an adjudication that can be replaced without overruling? */
bool evd_screening_is_adjudicable(const struct evd_profile_summary *entry);

/** Does an adjudication apply that is no overrule, and without which the study would be a Conflict? */
bool evd_screening_can_reopen(const struct evd_profile_summary *entry, const struct evd_profile *profile);

/**
 * The origin of an adjudication of the entry's outcome: overrule if it gives a reason for that or upholds an overrule,
 * consensus if its author took part, and otherwise none.
 */
struct evd_name evd_adjudication_origin_of(const struct evd_profile_summary *entry,
                                           const struct evd_decision *decision);

/** Is it a vote or its withdrawal? An imported decision, and an overrule of one, are adjudications of no votes. */
static inline bool evd_decision_is_vote(const struct evd_decision *decision) {
    return decision->inputs.count == 0 && decision->origin.value != EVD_ADJUDICATION_OVERRULE;
}

/** Has it a vote or an adjudication, which may be an imported decision? */
static inline bool evd_screening_has_begun(const struct evd_profile_summary *entry) {
    return entry->votes.count > 0 || entry->adjudication != NULL;
}

/** Apply a decision of any kind (NULL: none) to a mutable copy of a study, and re-evaluate its outcome. */
void evd_screening_apply(struct evd_study *study, const struct evd_profile *profile,
                         const struct evd_decision *decision, struct evd_arena *arena);

/** ValidationFailed with every error of the definition, at pointers below /definition. */
struct evd_outcome evd_profile_check(const struct evd_profile_definition *definition, struct evd_arena *arena);

/** ValidationFailed unless the decision's reasons are ones the definition offers. `pointer` prefixes the errors'. */
struct evd_outcome evd_decision_check(const struct evd_decision *decision,
                                      const struct evd_profile_definition *definition, const char *pointer,
                                      struct evd_arena *arena);

/** Does a request's definition give `unsureIsConflict` as false? */
bool evd_profile_accepts_maybes(const struct evd_profile_definition *given);

/** Do Maybes alone include a study under this profile, although no request has said so? */
bool evd_profile_assumes_maybes(const struct evd_profile *profile);

/** A copy of a request's definition, with `is_conflict` for an omitted `unsureIsConflict`. Borrows its texts. */
struct evd_profile_definition *evd_profile_with_maybe_rule(const struct evd_profile_definition *given, bool is_conflict,
                                                           struct evd_arena *arena);

#endif
