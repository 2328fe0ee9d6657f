/* Outcomes and positions as docs/guide/screening.md and stages.md define them. */
#include "chain.h"

struct tally {
    size_t includes, excludes, adjudicated, merged;
};

static struct tally count_votes(const struct chain_stage *stage, const struct evd_profile_summary *entry) {
    struct tally tally = {0};
    for (size_t i = 0; i < entry->votes.count; i++) {
        const struct evd_vote *vote = &entry->votes.items[i];
        if (vote->profile_seq < stage->counted_from) continue;
        tally.includes += vote->verdict.value == EVD_VERDICT_INCLUDE;
        tally.excludes += vote->verdict.value == EVD_VERDICT_EXCLUDE;
        tally.adjudicated += evd_uuids_contain(entry->adjudicated_inputs, vote->decision);
        if (entry->merge_conflict != NULL)
            tally.merged += evd_uuids_contain(entry->merge_conflict->inputs, vote->decision);
    }
    return tally;
}

static enum result result_of(const struct chain_stage *stage, const struct evd_profile_summary *entry,
                             bool *ret_needs_vote) {
    const struct tally tally = count_votes(stage, entry);
    const struct evd_vote *ruling = entry->adjudication;
    const struct evd_merge_conflict *merge = entry->merge_conflict;
    size_t votes = tally.includes + tally.excludes, needed = stage->mode == SINGLE ? 1 : 2;
    bool is_split = tally.includes > 0 && tally.excludes > 0;
    enum result ruled = ruling != NULL && ruling->verdict.value == EVD_VERDICT_INCLUDE ? INCLUDED : EXCLUDED;
    *ret_needs_vote = false;
    if (ruling != NULL && tally.adjudicated == votes && votes == entry->adjudicated_inputs.count &&
        (merge == NULL || !evd_uuid_equal(merge->void_adjudication, ruling->decision)))
        return ruled;
    *ret_needs_vote = votes < needed + (stage->mode == TIE_BREAK && is_split);
    if (merge != NULL && tally.merged == votes && votes == merge->inputs.count) return CONFLICT;
    if (votes < needed) return votes == 0 ? UNTOUCHED : PENDING;
    if (stage->mode == TIE_BREAK ? tally.includes == tally.excludes : is_split) return CONFLICT;
    enum result voted = tally.includes > tally.excludes ? INCLUDED : EXCLUDED;
    bool was_overruled = ruling != NULL && ruling->origin.value == EVD_ADJUDICATION_OVERRULE &&
                         ruling->profile_seq >= stage->counted_from;
    return was_overruled && voted != ruled ? CONFLICT : voted;
}

static void add_screening(struct expected *expected, const struct chain *chain, const struct evd_study *study,
                          study_set bit) {
    for (unsigned at = 0; at < PROFILES; at++) {
        const struct evd_profile_summary *entry = evd_screening_find(study, chain->stages[at].profile);
        struct expected_stage *stage = &expected->stages[at];
        bool needs_vote;
        stage->results[result_of(&chain->stages[at], entry, &needs_vote)] |= bit;
        if (needs_vote) stage->has_slot = stage->below_target |= bit;
        if (entry->votes.count > 0) expected->voted |= bit;
    }
}

/* The form's target is 1. */
static void add_extraction(struct expected *expected, const struct chain *chain, const struct evd_study *study,
                           study_set bit) {
    const struct evd_canonical_summary *summary = evd_summary_of(study);
    const struct evd_form_summary *entry = evd_summary_find(summary, chain->ids.form);
    for (size_t i = 0; entry != NULL && i < entry->members.count; i++) {
        const struct evd_summary_member *member = &entry->members.items[i];
        if (member->state.value == EVD_SESSION_WITHDRAWN) continue;
        bool is_finished =
            member->state.value == EVD_SESSION_COMPLETED && member->standing.value != EVD_STANDING_NEEDS_UPDATING;
        expected->started |= bit;
        if (is_finished) expected->ready |= bit;
        for (unsigned who = 1; who <= REVIEWERS; who++)
            if (!is_finished && evd_uuid_equal(member->reviewer, person(who))) expected->unfinished[who] |= bit;
    }
    if (summary->tasks.count > 0 && !evd_uuid_is_nil(summary->tasks.items[0].gold)) expected->gold |= bit;
}

struct expected chain_expected(struct chain *chain) {
    struct expected expected = {0};
    for (unsigned i = 0; i < chain->study_count; i++) {
        const struct evd_study *study = chain_study(chain, i);
        study_set bit = 1U << i;
        if (study->removed == NULL)
            expected.present |= bit;
        else if (evd_uuid_is_nil(study->removed->merged_into))
            expected.removed |= bit;
        else
            expected.merged |= bit;
        if (study->retrieval.value == EVD_RETRIEVAL_NOT_RETRIEVED) expected.not_retrieved |= bit;
        for (unsigned at = 0; at < STAGES; at++)
            if (!chain->stages[at].is_batched || evd_uuids_contain(study->open_in, chain->stages[at].id))
                expected.stages[at].open |= bit;
        add_screening(&expected, chain, study, bit);
        add_extraction(&expected, chain, study, bit);
    }
    expected.stages[EXTRACTION].has_slot = ~expected.started;
    expected.stages[EXTRACTION].below_target = ~expected.ready;
    study_set passed = expected.present;
    for (struct expected_stage *stage = expected.stages; stage < expected.stages + STAGES; stage++) {
        stage->counted = passed;
        stage->open &= passed;
        passed &= stage->results[INCLUDED] & ~expected.not_retrieved;
    }
    return expected;
}
