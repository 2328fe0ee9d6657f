#include "evidenced/domain/screening/screening.h"

#include "evidenced/domain/error_codes.h"
#include "evidenced/domain/screening/cancelled_vote.h"
#include "evidenced/domain/screening/recheck.h"
#include "evidenced/domain/stages/summary.h"
#include "evidenced/domain/studies/quote.h"
#include "evidenced/records/keys.h"
#include "evidenced/records/list.h"

#include <assert.h>

evd_uuid evd_profile_version_id_in(evd_uuid project, evd_uuid profile, int64_t seq) {
    return evd_made_id("profileVersion", project, profile, (uint64_t)seq);
}

evd_uuid evd_profile_version_id(const struct evd_profile *profile, int64_t seq) {
    return evd_profile_version_id_in(profile->base.project_id, profile->base.id, seq);
}

const struct evd_profile_summary *evd_screening_find(const struct evd_study *study, evd_uuid profile) {
    static const struct evd_profile_summary none;
    const struct evd_canonical_summary *summary = evd_summary_of(study);
    for (size_t i = 0; i < summary->profiles.count; i++)
        if (evd_uuid_equal(summary->profiles.items[i].profile, profile)) return &summary->profiles.items[i];
    return &none;
}

const struct evd_vote *evd_screening_vote(const struct evd_profile_summary *entry, evd_uuid reviewer) {
    for (size_t i = 0; i < entry->votes.count; i++)
        if (evd_uuid_equal(entry->votes.items[i].reviewer, reviewer)) return &entry->votes.items[i];
    return NULL;
}

const struct evd_vote *evd_screening_withdrawal(const struct evd_profile_summary *entry, evd_uuid reviewer) {
    for (size_t i = 0; i < entry->withdrawals.count; i++)
        if (evd_uuid_equal(entry->withdrawals.items[i].reviewer, reviewer)) return &entry->withdrawals.items[i];
    return NULL;
}

bool evd_withdrawal_is_dormant(const struct evd_profile_summary *entry, const struct evd_vote *withdrawal) {
    return evd_screening_vote(entry, withdrawal->reviewer) != NULL;
}

static bool is_rated(const struct evd_profile_summary *entry, const struct evd_vote *withdrawal) {
    return withdrawal != NULL && withdrawal->stays_rated && !evd_withdrawal_is_dormant(entry, withdrawal);
}

const struct evd_vote *evd_screening_rated(const struct evd_profile_summary *entry, evd_uuid reviewer) {
    const struct evd_vote *withdrawal = evd_screening_withdrawal(entry, reviewer);
    return is_rated(entry, withdrawal) ? withdrawal : evd_screening_vote(entry, reviewer);
}

struct evd_uuids evd_screening_rated_withdrawals(const struct evd_profile_summary *entry, struct evd_arena *arena) {
    struct evd_uuids ids = {0};
    for (size_t i = 0; i < entry->withdrawals.count; i++)
        if (is_rated(entry, &entry->withdrawals.items[i]))
            EVD_LIST_PUT(arena, ids, NULL, &entry->withdrawals.items[i].decision);
    return ids;
}

struct evd_uuids evd_screening_rated_decisions(const struct evd_profile_summary *entry, struct evd_arena *arena) {
    const struct evd_uuids withdrawals = evd_screening_rated_withdrawals(entry, arena);
    struct evd_uuids ids = {EVD_NEW_ARRAY(arena, evd_uuid, entry->votes.count + withdrawals.count), 0};
    for (size_t i = 0; i < entry->votes.count; i++)
        ids.items[ids.count++] = entry->votes.items[i].decision;
    for (size_t i = 0; i < withdrawals.count; i++)
        ids.items[ids.count++] = withdrawals.items[i];
    return ids;
}

bool evd_vote_counts(const struct evd_vote *vote, const struct evd_profile *profile) {
    return vote != NULL && vote->profile_seq >= profile->counted_from_seq && !evd_vote_is_rechecked(vote, profile);
}

static bool is_split(const struct evd_screening_outcome *tally) {
    return tally->includes > 0 && tally->excludes > 0;
}

int64_t evd_agreement_quorum(const struct evd_agreement *agreement) {
    if (agreement->mode.value == EVD_AGREEMENT_SINGLE) return 1;
    return agreement->mode.value == EVD_AGREEMENT_MAJORITY ? agreement->reviewers : 2;
}

static int64_t votes_needed(const struct evd_agreement *agreement, const struct evd_screening_outcome *tally) {
    return evd_agreement_quorum(agreement) + (agreement->mode.value == EVD_AGREEMENT_TIE_BREAK && is_split(tally));
}

static struct evd_screening_outcome tally_of(const struct evd_profile_summary *entry,
                                             const struct evd_profile *profile) {
    struct evd_screening_outcome tally = {.profile_seq = profile->published_seq};
    for (size_t i = 0; i < entry->votes.count; i++) {
        const struct evd_vote *vote = &entry->votes.items[i];
        if (!evd_vote_counts(vote, profile)) continue;
        tally.includes += vote->verdict.value == EVD_VERDICT_INCLUDE;
        tally.excludes += vote->verdict.value == EVD_VERDICT_EXCLUDE;
    }
    tally.needed = votes_needed(profile->agreement, &tally);
    return tally;
}

static bool gives_reason(const struct evd_vote *vote, const struct evd_profile *profile) {
    return evd_vote_counts(vote, profile) && vote->reason.size_bytes > 0;
}

bool evd_screening_reasons_differ(const struct evd_profile_summary *entry, const struct evd_profile *profile) {
    const struct evd_vote *first = NULL;
    for (size_t i = 0; i < entry->votes.count; i++) {
        const struct evd_vote *vote = &entry->votes.items[i];
        if (!gives_reason(vote, profile)) continue;
        if (first == NULL) first = vote;
        if (!evd_text_equal(first->reason, vote->reason)) return true;
    }
    return false;
}

bool evd_screening_is_unsure(const struct evd_profile_summary *entry, const struct evd_profile *profile) {
    bool has_maybe = false;
    for (size_t i = 0; i < entry->votes.count; i++) {
        const struct evd_vote *vote = &entry->votes.items[i];
        if (!evd_vote_counts(vote, profile) || vote->verdict.value != EVD_VERDICT_INCLUDE) continue;
        if (!vote->unsure) return false;
        has_maybe = true;
    }
    return has_maybe;
}

bool evd_profile_accepts_maybes(const struct evd_profile_definition *given) {
    return !given->agreement->unsure_is_conflict && given->agreement->unsure_is_conflict_presence == EVD_GIVEN;
}

bool evd_profile_assumes_maybes(const struct evd_profile *profile) {
    const bool has_only_draft = profile->published_seq == 0 && profile->draft != NULL;
    const struct evd_agreement *agreement = has_only_draft ? profile->draft->agreement : profile->agreement;
    return !agreement->unsure_is_conflict && !profile->accepts_maybes;
}

struct evd_profile_definition *evd_profile_with_maybe_rule(const struct evd_profile_definition *given, bool is_conflict,
                                                           struct evd_arena *arena) {
    struct evd_profile_definition *definition = evd_arena_copy(arena, given, sizeof *given);
    definition->agreement = evd_arena_copy(arena, given->agreement, sizeof *given->agreement);
    if (!evd_profile_accepts_maybes(given)) definition->agreement->unsure_is_conflict |= is_conflict;
    return definition;
}

static enum evd_screening_result candidate_of(const struct evd_profile_summary *entry,
                                              const struct evd_profile *profile,
                                              const struct evd_screening_outcome *tally) {
    int mode = profile->agreement->mode.value;
    bool by_majority = mode == EVD_AGREEMENT_TIE_BREAK || mode == EVD_AGREEMENT_MAJORITY;
    if (tally->includes + tally->excludes < tally->needed) return EVD_SCREENING_PENDING;
    if (by_majority ? tally->includes == tally->excludes : is_split(tally)) return EVD_SCREENING_CONFLICT;
    if (tally->includes > tally->excludes)
        return profile->agreement->unsure_is_conflict && evd_screening_is_unsure(entry, profile)
                   ? EVD_SCREENING_CONFLICT
                   : EVD_SCREENING_INCLUDED;
    return profile->agreement->reasons_must_match && evd_screening_reasons_differ(entry, profile)
               ? EVD_SCREENING_CONFLICT
               : EVD_SCREENING_EXCLUDED;
}

static enum evd_screening_result result_of(const struct evd_vote *vote) {
    assert(vote != NULL);
    return vote->verdict.value == EVD_VERDICT_INCLUDE ? EVD_SCREENING_INCLUDED : EVD_SCREENING_EXCLUDED;
}

/* Are these the votes that count? */
static bool counts_exactly(const struct evd_profile_summary *entry, const struct evd_profile *profile,
                           struct evd_uuids decisions) {
    size_t counted = 0;
    for (size_t i = 0; i < entry->votes.count; i++) {
        if (!evd_vote_counts(&entry->votes.items[i], profile)) continue;
        if (!evd_uuids_contain(decisions, entry->votes.items[i].decision)) return false;
        counted++;
    }
    return counted == decisions.count;
}

static bool is_adjudicated(const struct evd_profile_summary *entry, const struct evd_profile *profile) {
    if (entry->adjudication == NULL || evd_vote_is_rechecked(entry->adjudication, profile)) return false;
    if (entry->merge_conflict != NULL &&
        evd_uuid_equal(entry->adjudication->decision, entry->merge_conflict->void_adjudication))
        return false;
    return counts_exactly(entry, profile, entry->adjudicated_inputs);
}

static bool awaits_tie_break(const struct evd_profile *profile, const struct evd_screening_outcome *tally) {
    return profile->agreement->mode.value == EVD_AGREEMENT_TIE_BREAK && tally->includes == 1 && tally->excludes == 1;
}

/* Without this, a voter could silently undo an overrule by sending the same vote again. */
static bool contradicts_overrule(const struct evd_profile_summary *entry, const struct evd_profile *profile,
                                 enum evd_screening_result candidate) {
    return evd_vote_counts(entry->adjudication, profile) &&
           entry->adjudication->origin.value == EVD_ADJUDICATION_OVERRULE && candidate != EVD_SCREENING_PENDING &&
           candidate != result_of(entry->adjudication);
}

/* The outcome without its inputs. */
static struct evd_screening_outcome outcome_of(const struct evd_profile_summary *entry,
                                               const struct evd_profile *profile) {
    struct evd_screening_outcome outcome = tally_of(entry, profile);
    enum evd_screening_result candidate = candidate_of(entry, profile, &outcome);
    if (entry->merge_conflict != NULL && counts_exactly(entry, profile, entry->merge_conflict->inputs))
        candidate = EVD_SCREENING_CONFLICT;
    outcome.final = outcome.candidate = evd_name_of(candidate);
    if (is_adjudicated(entry, profile)) {
        outcome.final = evd_name_of(result_of(entry->adjudication));
        outcome.adjudication = entry->adjudication->decision;
        if (candidate == EVD_SCREENING_PENDING) outcome.needed = (int64_t)entry->adjudicated_inputs.count;
    } else if (awaits_tie_break(profile, &outcome) || contradicts_overrule(entry, profile, candidate)) {
        outcome.final = evd_name_of(EVD_SCREENING_CONFLICT);
    }
    return outcome;
}

enum evd_screening_result evd_screening_final(const struct evd_profile_summary *entry,
                                              const struct evd_profile *profile) {
    return (enum evd_screening_result)outcome_of(entry, profile).final.value;
}

struct evd_screening_outcome *evd_screening_evaluate(const struct evd_profile_summary *entry,
                                                     const struct evd_profile *profile, struct evd_arena *arena) {
    struct evd_screening_outcome *outcome = EVD_NEW(arena, struct evd_screening_outcome);
    *outcome = outcome_of(entry, profile);
    outcome->inputs.items = EVD_NEW_ARRAY(arena, evd_uuid, entry->votes.count);
    for (size_t i = 0; i < entry->votes.count; i++)
        if (evd_vote_counts(&entry->votes.items[i], profile))
            outcome->inputs.items[outcome->inputs.count++] = entry->votes.items[i].decision;
    evd_uuids_sort(outcome->inputs);
    return outcome;
}

evd_uuid evd_screening_first_voter(const struct evd_study *study, const struct evd_profile *profile,
                                   struct evd_arena *arena) {
    const struct evd_profile_summary *entry = evd_screening_find(study, profile->base.id);
    if (entry->votes.count == 0) return evd_uuid_nil();
    const struct evd_screening_outcome *outcome = evd_screening_evaluate(entry, profile, arena);
    /* Whether a third vote is needed depends on the first two verdicts. */
    if (outcome->inputs.count != 1 || outcome->final.value != EVD_SCREENING_PENDING) return evd_uuid_nil();
    size_t at = 0;
    while (!evd_uuid_equal(entry->votes.items[at].decision, outcome->inputs.items[0]))
        at++;
    return entry->votes.items[at].reviewer;
}

static bool follows_profile(const struct evd_profile_summary *entry, const struct evd_profile *profile) {
    struct evd_screening_outcome tally = tally_of(entry, profile);
    return entry->outcome->profile_seq == profile->published_seq &&
           (int64_t)entry->outcome->inputs.count == tally.includes + tally.excludes;
}

/* A revised policy can start or stop counting an overrule while the same votes count. */
static bool follows_overrule(const struct evd_profile_summary *entry, const struct evd_profile *profile) {
    const struct evd_screening_outcome *stored = entry->outcome;
    enum evd_screening_result candidate = (enum evd_screening_result)stored->candidate.value;
    if (!evd_uuid_is_nil(stored->adjudication))
        return entry->adjudication == NULL || !evd_vote_is_rechecked(entry->adjudication, profile);
    if (candidate == EVD_SCREENING_PENDING || candidate == EVD_SCREENING_CONFLICT) return true;
    return (stored->final.value == EVD_SCREENING_CONFLICT) == contradicts_overrule(entry, profile, candidate);
}

bool evd_screening_has_old_rules(const struct evd_profile_summary *entry, const struct evd_profile *profile) {
    const struct evd_screening_outcome *stored = entry->outcome;
    if (stored == NULL || stored->candidate.value == EVD_SCREENING_CONFLICT || !evd_uuid_is_nil(stored->adjudication))
        return false;
    return follows_profile(entry, profile) &&
           (is_adjudicated(entry, profile) ||
            (awaits_tie_break(profile, stored) && stored->final.value == EVD_SCREENING_PENDING));
}

bool evd_screening_is_current(const struct evd_profile_summary *entry, const struct evd_profile *profile) {
    return entry->outcome == NULL || (follows_profile(entry, profile) && follows_overrule(entry, profile) &&
                                      !evd_screening_has_old_rules(entry, profile));
}

static enum evd_screening_result final_result(const struct evd_study *study, const struct evd_profile *profile) {
    if (profile == NULL) return EVD_SCREENING_PENDING;
    return evd_screening_final(evd_screening_find(study, profile->base.id), profile);
}

bool evd_screening_includes(const struct evd_study *study, const struct evd_profile *profile) {
    return final_result(study, profile) == EVD_SCREENING_INCLUDED;
}

bool evd_screening_excluded_by_others(const struct evd_study *study, const struct evd_profile *profile,
                                      evd_uuid reviewer) {
    if (final_result(study, profile) != EVD_SCREENING_EXCLUDED) return false;
    const struct evd_vote *own = evd_screening_vote(evd_screening_find(study, profile->base.id), reviewer);
    return own == NULL || own->verdict.value != EVD_VERDICT_EXCLUDE;
}

bool evd_screening_took_part(const struct evd_profile_summary *entry, evd_uuid reviewer) {
    const struct evd_vote *withdrawal = evd_screening_withdrawal(entry, reviewer);
    return evd_screening_vote(entry, reviewer) != NULL || (withdrawal != NULL && !withdrawal->cancels);
}

bool evd_screening_is_adjudicable(const struct evd_profile_summary *entry) {
    if (entry->outcome->final.value == EVD_SCREENING_CONFLICT) return true;
    return !evd_uuid_is_nil(entry->outcome->adjudication) &&
           entry->adjudication->origin.value != EVD_ADJUDICATION_OVERRULE;
}

static void drop_adjudication(struct evd_profile_summary *entry) {
    entry->adjudication = NULL;
    entry->adjudicated_inputs = (struct evd_uuids){0};
}

bool evd_screening_can_reopen(const struct evd_profile_summary *entry, const struct evd_profile *profile) {
    if (!is_adjudicated(entry, profile) || entry->adjudication->origin.value == EVD_ADJUDICATION_OVERRULE) return false;
    struct evd_profile_summary reopened = *entry;
    drop_adjudication(&reopened);
    return evd_screening_final(&reopened, profile) == EVD_SCREENING_CONFLICT;
}

struct evd_name evd_adjudication_origin_of(const struct evd_profile_summary *entry,
                                           const struct evd_decision *decision) {
    int candidate = entry->outcome->candidate.value;
    bool upholds_overrule = entry->adjudication != NULL &&
                            entry->adjudication->origin.value == EVD_ADJUDICATION_OVERRULE &&
                            entry->adjudication->verdict.value == decision->verdict.value &&
                            (candidate == EVD_SCREENING_INCLUDED || candidate == EVD_SCREENING_EXCLUDED);
    if (decision->overrule_reason.size_bytes > 0 || upholds_overrule) return evd_name_of(EVD_ADJUDICATION_OVERRULE);
    return evd_screening_took_part(entry, decision->author) ? evd_name_of(EVD_ADJUDICATION_CONSENSUS)
                                                            : (struct evd_name){0};
}

static void add_decision(struct evd_profile_summary *entry, const struct evd_decision *decision,
                         struct evd_arena *arena) {
    struct evd_vote vote = evd_vote_of(decision);
    if (evd_decision_is_vote(decision)) {
        const struct evd_vote *withdrawal = evd_screening_withdrawal(entry, vote.reviewer),
                              *previous = evd_screening_vote(entry, vote.reviewer);
        const struct evd_vote *rated = evd_screening_rated(entry, vote.reviewer);
        if (decision->withdrawn && rated != NULL) vote.recheck_seq = rated->recheck_seq;
        if (!decision->withdrawn || previous != NULL)
            EVD_LIST_PUT(arena, entry->votes, previous, decision->withdrawn ? NULL : &vote);
        if (decision->withdrawn || withdrawal != NULL)
            EVD_LIST_PUT(arena, entry->withdrawals, withdrawal, decision->withdrawn ? &vote : NULL);
        return;
    }
    if (decision->withdrawn) {
        drop_adjudication(entry);
        return;
    }
    entry->adjudication = evd_arena_copy(arena, &vote, sizeof vote);
    entry->adjudicated_inputs = decision->inputs;
    /* Listed adjudicators cannot vote, and a voter must be able to vote again. */
    if (!evd_screening_took_part(entry, vote.reviewer) && !evd_uuids_contain(entry->adjudicators, vote.reviewer))
        EVD_LIST_PUT(arena, entry->adjudicators, NULL, &vote.reviewer);
}

/* A vote that repeats its author's verdict, with another reason for example, does not settle a merge conflict. */
static void carry_merge_conflict(struct evd_profile_summary *entry, const struct evd_profile *profile,
                                 const struct evd_decision *decision, struct evd_arena *arena) {
    const struct evd_vote *previous = evd_screening_vote(entry, decision->author);
    if (entry->merge_conflict == NULL || !evd_decision_is_vote(decision) || decision->withdrawn) return;
    if (!evd_vote_counts(previous, profile) || previous->verdict.value != decision->verdict.value) return;
    struct evd_merge_conflict conflict = *entry->merge_conflict;
    conflict.inputs.items = EVD_NEW_ARRAY(arena, evd_uuid, conflict.inputs.count);
    for (size_t i = 0; i < conflict.inputs.count; i++) {
        evd_uuid input = entry->merge_conflict->inputs.items[i];
        conflict.inputs.items[i] = evd_uuid_equal(input, previous->decision) ? decision->base.id : input;
    }
    evd_uuids_sort(conflict.inputs);
    entry->merge_conflict = evd_arena_copy(arena, &conflict, sizeof conflict);
}

void evd_screening_apply(struct evd_study *study, const struct evd_profile *profile,
                         const struct evd_decision *decision, struct evd_arena *arena) {
    const struct evd_profile_summary *before = evd_screening_find(study, profile->base.id);
    struct evd_profile_summary entry = *before;
    entry.profile = profile->base.id;
    evd_rechecks_select(&entry, profile, arena);
    if (decision != NULL) {
        carry_merge_conflict(&entry, profile, decision, arena);
        add_decision(&entry, decision, arena);
    }
    entry.outcome = evd_screening_evaluate(&entry, profile, arena);
    entry.revealed |= entry.outcome->final.value != EVD_SCREENING_PENDING;
    entry.conflict_in =
        study->removed == NULL && entry.outcome->final.value == EVD_SCREENING_CONFLICT ? entry.profile : evd_uuid_nil();
    struct evd_canonical_summary *summary = evd_summary_change(study, arena);
    EVD_LIST_PUT(arena, summary->profiles, before->outcome == NULL ? NULL : before, &entry);
}

static const struct evd_exclusion_reason *reason_of(const struct evd_profile_definition *definition,
                                                    struct evd_text id) {
    for (size_t i = 0; i < definition->reasons.count; i++)
        if (evd_text_equal(definition->reasons.items[i].id, id)) return &definition->reasons.items[i];
    return NULL;
}

/* The first reason that a vote gives, on the list of the oldest version under which one was given. */
static struct evd_text reason_of_votes(const struct evd_profile_summary *entry, const struct evd_profile *profile,
                                       const struct evd_profile_version *const *versions) {
    int64_t oldest = profile->published_seq;
    for (size_t i = 0; i < entry->votes.count; i++)
        if (gives_reason(&entry->votes.items[i], profile) && entry->votes.items[i].profile_seq < oldest)
            oldest = entry->votes.items[i].profile_seq;
    const struct evd_profile_version *version = versions[profile->published_seq - oldest];
    for (size_t at = 0; version != NULL && at < version->definition->reasons.count; at++)
        for (size_t i = 0; i < entry->votes.count; i++)
            if (gives_reason(&entry->votes.items[i], profile) &&
                evd_text_equal(entry->votes.items[i].reason, version->definition->reasons.items[at].id))
                return entry->votes.items[i].reason;
    return EVD_TEXT("");
}

struct evd_text evd_screening_reason_label(const struct evd_profile_summary *entry, const struct evd_profile *profile,
                                           const struct evd_profile_version *const *versions) {
    assert(profile->published_seq > 0); /* there are no votes before that */
    bool is_settled = is_adjudicated(entry, profile) && entry->adjudication->reason.size_bytes > 0;
    struct evd_text id = is_settled ? entry->adjudication->reason : reason_of_votes(entry, profile, versions);
    for (int64_t age = 0; age < profile->published_seq && versions[age] != NULL; age++) {
        const struct evd_exclusion_reason *reason = reason_of(versions[age]->definition, id);
        if (reason != NULL) return reason->label;
    }
    return EVD_TEXT("");
}

static const struct evd_question_option *sub_reason_of(const struct evd_exclusion_reason *reason, struct evd_text id) {
    for (size_t i = 0; reason != NULL && i < reason->sub_reasons.count; i++)
        if (evd_text_equal(reason->sub_reasons.items[i].id, id)) return &reason->sub_reasons.items[i];
    return NULL;
}

static void note(struct evd_errors *errors, const char *pointer, const char *member, enum evd_error_code code) {
    (void)evd_errors_note(errors, evd_text_print(errors->arena, "%s/%s", pointer, member), code);
}

static void check_option(struct evd_errors *errors, const char *pointer, struct evd_question_option option,
                         bool repeated) {
    if (evd_text_trim(option.id).size_bytes == 0) note(errors, pointer, "id", EVD_ERROR_EMPTY);
    if (repeated) note(errors, pointer, "id", EVD_ERROR_DUPLICATE_ID);
    if (evd_text_trim(option.label).size_bytes == 0) note(errors, pointer, "label", EVD_ERROR_BLANK_LABEL);
}

struct evd_outcome evd_profile_check(const struct evd_profile_definition *definition, struct evd_arena *arena) {
    struct evd_errors *errors = EVD_NEW(arena, struct evd_errors);
    evd_errors_init(errors, arena);
    if ((definition->agreement->mode.value == EVD_AGREEMENT_MAJORITY) != (definition->agreement->reviewers != 0))
        note(errors, "/definition", "agreement/reviewers", EVD_ERROR_REVIEWER_COUNT);
    if (definition->reason_required && definition->reasons.count == 0)
        note(errors, "/definition", "exclusionReasons", EVD_ERROR_EMPTY);
    for (size_t i = 0; i < definition->reasons.count; i++) {
        const struct evd_exclusion_reason *reason = &definition->reasons.items[i];
        const char *pointer = evd_text_print(arena, "/definition/exclusionReasons/%zu", i).bytes;
        check_option(errors, pointer, (struct evd_question_option){.id = reason->id, .label = reason->label},
                     reason_of(definition, reason->id) != reason);
        for (size_t at = 0; at < reason->sub_reasons.count; at++) {
            const struct evd_question_option *option = &reason->sub_reasons.items[at];
            check_option(errors, evd_text_print(arena, "%s/subReasons/%zu", pointer, at).bytes, *option,
                         sub_reason_of(reason, option->id) != option);
        }
    }
    return evd_errors_outcome(errors);
}

struct evd_outcome evd_decision_check(const struct evd_decision *decision,
                                      const struct evd_profile_definition *definition, const char *pointer,
                                      struct evd_arena *arena) {
    struct evd_errors *errors = EVD_NEW(arena, struct evd_errors);
    const struct evd_exclusion_reason *reason = reason_of(definition, decision->reason);
    bool given = decision->reason.size_bytes > 0, excludes = decision->verdict.value == EVD_VERDICT_EXCLUDE;
    evd_errors_init(errors, arena);
    if (decision->unsure && excludes) note(errors, pointer, "unsure", EVD_ERROR_UNSURE_NOT_ALLOWED);
    if (decision->quotes.count > 0 && !excludes) note(errors, pointer, "quotes", EVD_ERROR_QUOTES_NOT_ALLOWED);
    evd_quotes_check(EVD_QUOTES(decision->quotes), evd_text_from(pointer), errors);
    if (given && !excludes) note(errors, pointer, "reason", EVD_ERROR_REASON_NOT_ALLOWED);
    if (given && excludes && reason == NULL) note(errors, pointer, "reason", EVD_ERROR_UNKNOWN_REASON);
    if (!given && excludes && definition->reason_required) note(errors, pointer, "reason", EVD_ERROR_REASON_REQUIRED);
    for (size_t i = 0; i < decision->sub_reasons.count; i++)
        if (sub_reason_of(reason, decision->sub_reasons.items[i]) == NULL)
            note(errors, pointer, evd_text_print(arena, "subReasons/%zu", i).bytes, EVD_ERROR_UNKNOWN_REASON);
    return evd_errors_outcome(errors);
}
