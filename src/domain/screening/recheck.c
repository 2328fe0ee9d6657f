#include "evidenced/domain/screening/recheck.h"

#include "evidenced/base/arena.h"
#include "evidenced/domain/screening/screening.h"
#include "evidenced/records/list.h"

#include <assert.h>

bool evd_vote_is_rechecked(const struct evd_vote *vote, const struct evd_profile *profile) {
    bool is_in_force = false;
    for (size_t i = 0; vote->recheck_seq != 0 && i < profile->policies.count; i++) {
        const struct evd_version_policy *policy = &profile->policies.items[i];
        if (policy->overrides_earlier) is_in_force = false;
        if (policy->seq == vote->recheck_seq) is_in_force = policy->recheck != NULL;
    }
    return is_in_force;
}

int64_t evd_oldest_current_seq(const struct evd_profile *profile) {
    int64_t oldest = 0;
    for (size_t i = 0; i < profile->policies.count; i++) {
        const struct evd_version_policy *policy = &profile->policies.items[i];
        if (policy->overrides_earlier) oldest = 0;
        if (policy->recheck != NULL) oldest = policy->seq;
    }
    return oldest > profile->counted_from_seq ? oldest : profile->counted_from_seq;
}

static bool matches(const struct evd_recheck *recheck, const struct evd_vote *vote) {
    return vote->verdict.value == recheck->verdict.value &&
           (recheck->reason.size_bytes == 0 || evd_text_equal(vote->reason, recheck->reason));
}

static bool is_decided(const struct evd_screening_outcome *outcome) {
    return outcome->final.value == EVD_SCREENING_INCLUDED || outcome->final.value == EVD_SCREENING_EXCLUDED;
}

bool evd_recheck_reopens(const struct evd_recheck *recheck, const struct evd_profile_summary *entry,
                         const struct evd_screening_outcome *outcome) {
    bool of_inclusions = recheck->verdict.value == EVD_VERDICT_INCLUDE;
    if (outcome->final.value != (of_inclusions ? EVD_SCREENING_INCLUDED : EVD_SCREENING_EXCLUDED)) return false;
    if (recheck->reason.size_bytes == 0) return true;
    if (!evd_uuid_is_nil(outcome->adjudication) && entry->adjudication->reason.size_bytes > 0)
        return matches(recheck, entry->adjudication);
    for (size_t i = 0; i < entry->votes.count; i++)
        if (evd_uuids_contain(outcome->inputs, entry->votes.items[i].decision) &&
            matches(recheck, &entry->votes.items[i]))
            return true;
    return false;
}

static void select_votes(struct evd_profile_summary *entry, const struct evd_version_policy *policy,
                         const struct evd_screening_outcome *outcome, struct evd_arena *arena) {
    bool reopens = evd_recheck_reopens(policy->recheck, entry, outcome);
    if (is_decided(outcome) && !reopens) return;
    /* Pending votes are blinded, and a count that fell only for the matching ones would give them away. */
    bool selects_all = reopens || outcome->final.value == EVD_SCREENING_PENDING;
    for (size_t i = 0; i < entry->votes.count; i++) {
        struct evd_vote vote = entry->votes.items[i];
        if (!evd_uuids_contain(outcome->inputs, vote.decision) || !(selects_all || matches(policy->recheck, &vote)))
            continue;
        vote.recheck_seq = policy->seq;
        EVD_LIST_PUT(arena, entry->votes, &entry->votes.items[i], &vote);
    }
    /* An importer counts as an adjudicator, and must be able to vote again: she may be the only reviewer. */
    if (reopens) entry->adjudicators = (struct evd_uuids){0};
    if (entry->adjudication == NULL || !(reopens || matches(policy->recheck, entry->adjudication))) return;
    entry->adjudication = evd_arena_copy(arena, entry->adjudication, sizeof *entry->adjudication);
    entry->adjudication->recheck_seq = policy->seq;
}

void evd_rechecks_select(struct evd_profile_summary *entry, const struct evd_profile *profile,
                         struct evd_arena *arena) {
    for (size_t i = 0; entry->outcome != NULL && i < profile->policies.count; i++) {
        const struct evd_version_policy *policy = &profile->policies.items[i];
        if (policy->recheck == NULL || policy->seq <= entry->outcome->profile_seq) continue;
        assert(policy->seq <= profile->published_seq);
        select_votes(entry, policy, evd_screening_evaluate(entry, profile, arena), arena);
    }
}

bool evd_rechecks_equal(const struct evd_recheck *a, const struct evd_recheck *b) {
    if (a == NULL || b == NULL) return a == b;
    return a->verdict.value == b->verdict.value && evd_text_equal(a->reason, b->reason);
}

struct evd_recheck_count *evd_rechecks_offered(const struct evd_profile_definition *definition, struct evd_arena *arena,
                                               size_t *ret_count) {
    enum { WITHOUT_REASON = 2 };
    size_t count = WITHOUT_REASON + definition->reasons.count;
    struct evd_recheck_count *offered = EVD_NEW_ARRAY(arena, struct evd_recheck_count, count);
    for (size_t i = 0; i < count; i++) {
        offered[i].recheck = EVD_NEW(arena, struct evd_recheck);
        offered[i].recheck->verdict = evd_name_of(i == 0 ? EVD_VERDICT_INCLUDE : EVD_VERDICT_EXCLUDE);
        if (i >= WITHOUT_REASON) offered[i].recheck->reason = definition->reasons.items[i - WITHOUT_REASON].id;
    }
    *ret_count = count;
    return offered;
}
