/* Outcomes, positions and gold as docs/api/workflow.md and docs/api/sessions.md define them. */
#include "chain.h"

struct tally {
    size_t includes, excludes, adjudicated, merged;
};

/* The strictest policy since this version, back to the last one that overrides those before it. */
static struct policy policy_for(const struct chain_stage *stage, int64_t version) {
    struct policy strictest = {.completed = KEEP, .incomplete = KEEP};
    for (unsigned later = stage->published; later > version; later--) {
        const struct policy *policy = &stage->policies[later];
        if (policy->completed > strictest.completed) strictest.completed = policy->completed;
        if (policy->incomplete > strictest.incomplete) strictest.incomplete = policy->incomplete;
        if (policy->overrides_earlier) break;
    }
    return strictest;
}

/* The newest later version that asks for additions, unless one after it overrides that. 0: none. */
static unsigned asking_version(const struct chain_stage *stage, int64_t version) {
    for (unsigned later = stage->published; later > version; later--) {
        if (stage->policies[later].asks_additions) return later;
        if (stage->policies[later].overrides_earlier) break;
    }
    return 0;
}

/* step_recheck checks which votes are selected. */
static bool is_rechecked(const struct chain_stage *stage, const struct evd_vote *vote) {
    if (vote->recheck_seq == 0) return false;
    for (unsigned later = stage->published; later > vote->recheck_seq; later--)
        if (stage->policies[later].overrides_earlier) return false;
    return stage->policies[vote->recheck_seq].rechecks;
}

static bool counts(const struct chain_stage *stage, const struct evd_vote *vote) {
    return policy_for(stage, vote->profile_seq).completed == KEEP && !is_rechecked(stage, vote);
}

static struct tally count_votes(const struct chain_stage *stage, const struct evd_profile_summary *entry) {
    struct tally tally = {0};
    for (size_t i = 0; i < entry->votes.count; i++) {
        const struct evd_vote *vote = &entry->votes.items[i];
        if (!counts(stage, vote)) continue;
        tally.includes += vote->verdict.value == EVD_VERDICT_INCLUDE;
        tally.excludes += vote->verdict.value == EVD_VERDICT_EXCLUDE;
        tally.adjudicated += evd_uuids_contain(entry->adjudicated_inputs, vote->decision);
        if (entry->merge_conflict != NULL)
            tally.merged += evd_uuids_contain(entry->merge_conflict->inputs, vote->decision);
    }
    return tally;
}

static enum result result_of(const struct chain_stage *stage, const struct evd_profile_summary *entry, size_t panel,
                             size_t *ret_missing_votes) {
    const struct tally tally = count_votes(stage, entry);
    const struct evd_vote *ruling = entry->adjudication;
    const struct evd_merge_conflict *merge = entry->merge_conflict;
    size_t votes = tally.includes + tally.excludes, needed = stage->mode == SINGLE ? 1 : 2;
    if (stage->mode == MAJORITY) needed = panel;
    bool is_split = tally.includes > 0 && tally.excludes > 0;
    enum result ruled = ruling != NULL && ruling->verdict.value == EVD_VERDICT_INCLUDE ? INCLUDED : EXCLUDED;
    const bool is_merge_conflict = merge != NULL && tally.merged == votes && votes == merge->inputs.count;
    const size_t wanted = needed + (stage->mode == TIE_BREAK && is_split);
    *ret_missing_votes = votes < wanted ? wanted - votes : 0;
    if (ruling != NULL && !is_rechecked(stage, ruling) && tally.adjudicated == votes &&
        votes == entry->adjudicated_inputs.count &&
        (merge == NULL || !evd_uuid_equal(merge->void_adjudication, ruling->decision))) {
        if (!is_merge_conflict) *ret_missing_votes = 0; /* settling a merge does not replace the planned votes */
        return ruled;
    }
    if (is_merge_conflict) return CONFLICT;
    if (votes < needed) return votes == 0 ? UNTOUCHED : PENDING;
    if (stage->mode >= TIE_BREAK ? tally.includes == tally.excludes : is_split) return CONFLICT;
    enum result voted = tally.includes > tally.excludes ? INCLUDED : EXCLUDED;
    bool was_overruled = ruling != NULL && ruling->origin.value == EVD_ADJUDICATION_OVERRULE && counts(stage, ruling);
    return was_overruled && voted != ruled ? CONFLICT : voted;
}

/* Returns their number. */
static size_t add_claims(struct expected_stage *stage, evd_uuid scope, const struct evd_study *study, study_set bit) {
    const struct evd_canonical_summary *summary = evd_summary_of(study);
    size_t count = 0;
    for (size_t i = 0; i < summary->claims.count; i++)
        for (unsigned who = 0; who < MEMBERS; who++) {
            const struct evd_claim *claim = &summary->claims.items[i];
            if (!evd_uuid_equal(claim->scope, scope) || !evd_uuid_equal(claim->reviewer, person(who))) continue;
            stage->claimed[who] |= bit;
            stage->begun |= bit;
            count++;
        }
    return count;
}

static void add_screening(struct expected *expected, struct chain *chain, const struct evd_study *study,
                          study_set bit) {
    for (unsigned at = 0; at < PROFILES; at++) {
        const struct evd_profile_summary *entry = evd_screening_find(study, chain->stages[at].profile);
        struct expected_stage *stage = &expected->stages[at];
        size_t missing_votes, claims = add_claims(stage, chain->stages[at].profile, study, bit);
        enum result result = result_of(&chain->stages[at], entry, chain_panel(chain), &missing_votes);
        stage->results[result] |= bit;
        if (result >= INCLUDED) stage->done |= bit;
        if (missing_votes > 0) stage->below_target |= bit;
        if (missing_votes > claims) stage->has_slot |= bit;
        if (entry->votes.count > 0) expected->voted |= bit;
        if (entry->votes.count > 0) stage->begun |= bit;
        if (entry->votes.count + entry->withdrawals.count > 0) chain->stages[at].had_vote |= bit;
        for (unsigned who = 0; who < MEMBERS; who++) {
            const struct evd_vote *vote = evd_screening_vote(entry, person(who));
            if (vote != NULL && counts(&chain->stages[at], vote)) stage->handed_in[who] |= bit;
            if ((stage->handed_in[who] & bit) != 0 || evd_uuids_contain(entry->adjudicators, person(who)))
                stage->worked_on[who] |= bit;
            /* A claim is dormant once others have excluded the study. */
            if (result == EXCLUDED && (vote == NULL || vote->verdict.value != EVD_VERDICT_EXCLUDE))
                stage->claimed[who] &= ~bit;
        }
    }
}

/* Returns the versions that count. */
static struct evd_uuids add_sessions(struct expected *expected, struct chain *chain, const struct evd_study *study,
                                     study_set bit) {
    struct expected_stage *stage = &expected->stages[EXTRACTION];
    struct evd_uuids candidates = {0};
    size_t slots = add_claims(stage, chain->ids.form, study, bit);
    for (unsigned who = chain->first_reviewer; who < chain->first_reviewer + chain->team; who++) {
        const struct evd_form_session *session = chain_session(chain, study, who);
        if (chain_draft(chain, session) != NULL) expected->drafted[who] |= bit;
        if (session == NULL || evd_uuid_is_nil(session->current_version)) continue;
        stage->worked_on[who] |= bit;
        if (session->state.value == EVD_SESSION_WITHDRAWN) continue;
        bool is_completed = session->state.value == EVD_SESSION_COMPLETED;
        enum treatment treatment = policy_for(&chain->stages[EXTRACTION], session->pinned_form_version).completed;
        slots++;
        expected->started |= bit;
        (is_completed ? expected->completed : expected->incomplete)[who] |= bit;
        if (!is_completed || treatment == NEEDS_UPDATING) expected->unfinished[who] |= bit;
        if (is_completed && treatment != KEEP) expected->discounted[who] |= bit;
        if (is_completed && treatment == KEEP)
            EVD_LIST_PUT(&chain->arena, candidates, NULL,
                         session->repeats_seq > 0 ? &session->repeats : &session->current_version);
        else
            expected->awaited[who] |= bit;
    }
    for (unsigned who = 0; who < MEMBERS && candidates.count + 1 < chain->target; who++)
        expected->awaited[who] &= ~bit;
    if (candidates.count >= chain->target)
        expected->ready |= bit;
    else if (slots < chain->cap)
        stage->has_slot |= bit;
    return candidates;
}

static void add_additions(struct expected *expected, struct chain *chain, unsigned study) {
    const struct chain_stage *stage = &chain->stages[EXTRACTION];
    const study_set bit = 1U << study;
    bool are_all_excused = true;
    for (unsigned who = 0; who < MEMBERS; who++) {
        if ((expected->completed[who] & ~expected->discounted[who] & bit) == 0) continue;
        unsigned asking =
            asking_version(stage, chain_session(chain, chain_study(chain, study), who)->pinned_form_version);
        bool is_excused = asking > 0 && stage->policies[asking].is_excused[who];
        if (asking > 0 && !is_excused) expected->owed[who] |= bit;
        expected->unfinished[who] |= expected->owed[who];
        expected->left_to_reconciler[study] = asking;
        are_all_excused &= is_excused;
    }
    if (!are_all_excused) expected->left_to_reconciler[study] = 0;
}

/* While somebody owes additions: is this a later form version of a session that the gold was made from? */
static bool only_adds(const struct expected *expected, struct chain *chain, unsigned study, evd_uuid candidate,
                      const struct evd_gold_snapshot *gold) {
    const struct evd_form_session_version *now =
        BEHIND_READ(&chain->house, form_session_version, candidate, &chain->arena);
    const bool is_ahead = (by_anybody(expected->owed) >> study & 1) != 0;
    bool is_compared = false;
    for (size_t i = 0; is_ahead && i < gold->inputs.count; i++) {
        const struct evd_form_session_version *then =
            BEHIND_READ(&chain->house, form_session_version, gold->inputs.items[i], &chain->arena);
        is_compared |= evd_uuid_equal(then->session, now->session) && then->form_version_seq < now->form_version_seq;
    }
    return is_compared;
}

/* By a Withdraw since, unless a later Complete is recorded as this version again; or by a policy. */
static bool is_withdrawn(struct chain *chain, const struct evd_form_session_version *input) {
    if (policy_for(&chain->stages[EXTRACTION], input->form_version_seq).completed == NOT_COUNTED) return true;
    evd_uuid id = BEHIND_READ(&chain->house, form_session, input->session, &chain->arena)->current_version;
    while (!evd_uuid_equal(id, input->base.id)) {
        const struct evd_form_session_version *later =
            BEHIND_READ(&chain->house, form_session_version, id, &chain->arena);
        if (evd_uuid_equal(later->repeats, input->base.id)) return false;
        if (later->kind.value == EVD_VERSION_WITHDRAW && !later->is_released) return true;
        id = later->base_version;
    }
    return false;
}

static void add_inputs(struct expected *expected, struct chain *chain, const struct evd_gold_snapshot *gold,
                       study_set bit) {
    expected->unsupported |= bit;
    for (size_t i = 0; i < gold->inputs.count; i++) {
        const struct evd_form_session_version *input =
            BEHIND_READ(&chain->house, form_session_version, gold->inputs.items[i], &chain->arena);
        if (!is_withdrawn(chain, input)) expected->unsupported &= ~bit;
        for (unsigned who = 0; who < MEMBERS; who++)
            if (evd_uuid_equal(input->author, person(who))) expected->compared[who] |= bit;
    }
}

static void add_gold(struct expected *expected, struct chain *chain, unsigned study, struct evd_uuids candidates) {
    const struct evd_canonical_summary *summary = evd_summary_of(chain_study(chain, study));
    const study_set bit = 1U << study, due = bit & expected->ready & ~by_anybody(expected->owed);
    const struct evd_gold_task task = summary->tasks.count == 0 ? ((struct evd_gold_task){0}) : summary->tasks.items[0];
    if (!evd_uuid_is_nil(task.retraction)) expected->retracted |= bit;
    if (evd_uuid_is_nil(task.gold)) {
        expected->open_task |= due;
        if (candidates.count > 1 || !evd_uuid_is_nil(task.saved)) expected->blocking_task |= due;
        return;
    }
    const struct evd_gold_snapshot *gold = BEHIND_READ(&chain->house, gold_snapshot, task.gold, &chain->arena);
    bool is_outdated = (chain->has_old_option & bit) != 0 || gold->inputs.count != candidates.count;
    for (size_t i = 0; i < candidates.count; i++) {
        if (evd_uuids_contain(gold->inputs, candidates.items[i])) continue;
        is_outdated |= !only_adds(expected, chain, study, candidates.items[i], gold);
        expected->ahead |= bit;
    }
    if (is_outdated) expected->ahead &= ~bit;
    expected->gold |= bit;
    add_inputs(expected, chain, gold, bit);
    if (is_outdated)
        expected->outdated |= bit;
    else
        expected->queried |= bit & (expected->open_query | chain->has_accepted_query);
    study_set unsettled = bit & (expected->outdated | chain->has_accepted_query | chain->has_newer_resolution);
    if (expected->left_to_reconciler[study] != chain->reconciled_additions[study]) unsettled = bit;
    expected->open_task |= unsettled & due;
    expected->blocking_task |= unsettled | (bit & expected->open_query);
}

static void add_positions(struct expected *expected, const struct chain *chain) {
    study_set passed = expected->present;
    for (unsigned at = 0; at < STAGES; at++) {
        struct expected_stage *stage = &expected->stages[at];
        stage->set_aside = passed & chain->stages[at].closed_for & ~chain->stages[at].had_vote;
        stage->counted = passed & ~(at == EXTRACTION ? chain->linked : stage->set_aside);
        stage->open &= stage->counted;
        if (at < PROFILES) passed &= stage->results[INCLUDED] & ~expected->not_retrieved;
    }
    expected->included = passed;
    expected->in_form = (evd_uuid_is_nil(chain->spare_stage) ? passed : expected->present) & ~chain->linked;
    if (evd_uuid_is_nil(chain->external_stage)) expected->automated[ABSTRACTS] = expected->stages[ABSTRACTS].set_aside;
    expected->automated[FULL_TEXT] = expected->stages[FULL_TEXT].set_aside;
    const study_set *abstracts = expected->stages[ABSTRACTS].results, *full_text = expected->stages[FULL_TEXT].results;
    const study_set retrieved = abstracts[INCLUDED] & ~expected->not_retrieved;
    expected->flow_unretrieved = abstracts[INCLUDED] & expected->not_retrieved;
    expected->flow_excluded = abstracts[EXCLUDED] | expected->automated[ABSTRACTS] |
                              (retrieved & (full_text[EXCLUDED] | expected->automated[FULL_TEXT]));
    expected->in_results = expected->in_form & ~expected->flow_excluded & ~expected->flow_unretrieved;
}

struct expected chain_expected(struct chain *chain) {
    struct expected expected = {0};
    for (unsigned i = 0; i < chain->study_count; i++) {
        const struct evd_study *study = chain_study(chain, i);
        study_set bit = 1U << i;
        if ((chain->undone & bit) != 0) continue;
        if (study->removed == NULL)
            expected.present |= bit;
        else if (evd_uuid_is_nil(study->removed->merged_into))
            expected.removed |= bit;
        else
            expected.merged |= bit;
        if (study->retrieval.value == EVD_RETRIEVAL_NOT_RETRIEVED) expected.not_retrieved |= bit;
        if (!evd_uuid_is_nil(chain->queries[i])) expected.open_query |= bit;
        for (unsigned at = 0; at < STAGES; at++)
            if (!chain->stages[at].is_batched || evd_uuids_contain(study->open_in, chain->stages[at].id))
                expected.stages[at].open |= bit;
        add_screening(&expected, chain, study, bit);
        const struct evd_uuids candidates = add_sessions(&expected, chain, study, bit);
        add_additions(&expected, chain, i);
        add_gold(&expected, chain, i, candidates);
    }
    expected.stages[EXTRACTION].below_target = ~expected.ready;
    expected.stages[EXTRACTION].done = expected.ready;
    expected.stages[EXTRACTION].begun |= expected.started;
    add_positions(&expected, chain);
    return expected;
}
