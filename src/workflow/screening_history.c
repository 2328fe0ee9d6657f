#include "evidenced/workflow/screening_history.h"

#include "evidenced/base/table_key.h"
#include "evidenced/domain/screening/screening.h"
#include "evidenced/domain/sessions/standing.h"
#include "evidenced/domain/stages/summary.h"
#include "evidenced/domain/studies/study.h"
#include "evidenced/records/keys.h"
#include "evidenced/records/list.h"
#include "evidenced/workflow/independence.h"

#include <assert.h>

static void restore_policies(struct evd_call *call, struct evd_profile *profile, evd_stamp stamp) {
    const struct evd_scan scan = {.index = EVD_INDEX_definition_events, .limit = EVD_LIMIT_PAGE_DEFAULT};
    const struct evd_definition_event *const *events = NULL;
    size_t count = profile->published_seq > 1 ? evd_reader_scan_all(call, scan, &events) : 0;
    for (size_t i = 0; i < count && events[i]->base.stamp <= stamp; i++) {
        const struct evd_version_policy *policy = events[i]->policy;
        if (policy == NULL || !evd_uuid_equal(events[i]->scope, profile->base.id)) continue;
        const struct evd_version_policy *old =
            evd_version_policy_find(profile->policies.items, profile->policies.count, policy->seq);
        EVD_LIST_PUT(evd_call_arena(call), profile->policies, old, policy);
    }
    profile->counted_from_seq = evd_oldest_counted_seq(profile->policies.items, profile->policies.count);
}

const struct evd_profile *evd_profile_at(struct evd_call *call, evd_uuid id, evd_stamp stamp) {
    const struct evd_profile *head;
    const struct evd_deleted_definition *deleted;
    if (evd_uuid_is_nil(id)) return NULL;
    EVD_WANT(call, PROFILE, id, &head);
    EVD_WANT(call, DELETED_DEFINITION, id, &deleted);
    evd_reader_fetch(call);
    if (head != NULL && head->base.stamp <= stamp) return head;
    if (head == NULL && (deleted == NULL || deleted->base.stamp <= stamp)) return NULL;
    struct evd_profile *profile = EVD_NEW(evd_call_arena(call), struct evd_profile);
    profile->base = head != NULL ? head->base : deleted->base;
    profile->name = head != NULL ? head->name : deleted->name;
    /* Empty if no version had been published. */
    profile->agreement = EVD_NEW(evd_call_arena(call), struct evd_agreement);
    for (int64_t seq = head != NULL ? head->published_seq : deleted->profile_seq; seq > 0; seq--) {
        const struct evd_profile_version *version;
        EVD_WANT(call, PROFILE_VERSION, evd_profile_version_id(profile, seq), &version);
        evd_reader_fetch(call);
        if (version == NULL || version->base.stamp > stamp) continue;
        profile->published_seq = seq;
        profile->agreement = version->definition->agreement;
        break;
    }
    restore_policies(call, profile, stamp);
    return profile;
}

const struct evd_workflow *evd_screening_workflow_at(struct evd_call *call, evd_stamp stamp) {
    const struct evd_workflow *workflow = evd_workflow_at(call, stamp);
    for (struct evd_stage_rules *rules = workflow->stages; rules < workflow->stages + workflow->count; rules++) {
        rules->workflow = workflow;
        rules->profile = evd_profile_at(call, rules->settings->profile, stamp);
        rules->required = evd_profile_at(call, rules->settings->requires_include, stamp);
    }
    return workflow;
}

static void restore_lifecycle(struct evd_call *call, struct evd_study *study, evd_stamp stamp) {
    const struct evd_value id = {.kind = EVD_VALUE_UUID, .uuid = study->base.id};
    const struct evd_scan scan = {
        .index = EVD_INDEX_events_of_study, .equal = &id, .equal_count = 1, .limit = EVD_LIMIT_PAGE_DEFAULT};
    const struct evd_study_event *const *events;
    size_t count = evd_reader_scan_all(call, scan, &events);
    study->removed = NULL;
    study->retrieval = (struct evd_name){0};
    for (size_t i = 0; i < count && events[i]->base.stamp <= stamp; i++) {
        int kind = events[i]->kind.value;
        study->removed = evd_study_removal_of(events[i], evd_call_arena(call));
        if (events[i]->changes_retrieval) study->retrieval = events[i]->retrieval;
        if (kind == EVD_STUDY_SOUGHT) study->retrieval = evd_name_of(EVD_RETRIEVAL_SOUGHT);
        if (kind == EVD_STUDY_RETRIEVED) study->retrieval = evd_name_of(EVD_RETRIEVAL_RETRIEVED);
        if (kind == EVD_STUDY_NOT_RETRIEVED) study->retrieval = evd_name_of(EVD_RETRIEVAL_NOT_RETRIEVED);
    }
}

struct evd_name evd_study_retrieval_at(struct evd_call *call, const struct evd_study *study, evd_stamp stamp) {
    struct evd_study past = *study;
    if (study->base.stamp > stamp && study->event_count > 0) restore_lifecycle(call, &past, stamp);
    return past.retrieval;
}

static const struct evd_decision *read_decision(struct evd_call *call, evd_uuid id) {
    const struct evd_decision *decision;
    EVD_WANT(call, DECISION, id, &decision);
    evd_reader_fetch(call);
    return decision;
}

static struct evd_vote *read_vote(struct evd_call *call, evd_uuid id) {
    const struct evd_decision *decision = read_decision(call, id);
    if (decision == NULL) return NULL;
    const struct evd_vote vote = {.reviewer = decision->author,
                                  .decision = id,
                                  .verdict = decision->verdict,
                                  .reason = decision->reason,
                                  .profile_seq = decision->profile_seq,
                                  .origin = decision->origin,
                                  .unsure = decision->unsure,
                                  .drawn_at = decision->drawn_at,
                                  .stays_rated = decision->stays_rated};
    return evd_arena_copy(evd_call_arena(call), &vote, sizeof vote);
}

/* Rebuilds the study's summary for a profile as it was at `stamp`, with the votes that produced `version`. */
static struct evd_profile_summary entry_of(struct evd_call *call, const struct evd_profile *profile,
                                           const struct evd_profile_summary *now,
                                           const struct evd_outcome_version *version, evd_stamp stamp) {
    struct evd_arena *arena = evd_call_arena(call);
    const struct evd_screening_outcome *outcome = version->outcome;
    struct evd_profile_summary entry = {.profile = now->profile,
                                        .outcome = evd_arena_copy(arena, outcome, sizeof *outcome),
                                        .adjudication = read_vote(call, outcome->adjudication),
                                        .adjudicated_inputs = outcome->inputs};
    for (size_t i = 0; i < outcome->inputs.count; i++) {
        const struct evd_vote *vote = read_vote(call, outcome->inputs.items[i]);
        if (vote != NULL) EVD_LIST_PUT(arena, entry.votes, NULL, vote);
    }
    for (size_t i = 0; i < version->rated_withdrawals.count; i++) {
        const struct evd_vote *withdrawal = read_vote(call, version->rated_withdrawals.items[i]);
        if (withdrawal != NULL) EVD_LIST_PUT(arena, entry.withdrawals, NULL, withdrawal);
    }
    /* Votes that had stopped counting still show that screening had begun. */
    for (size_t i = 0; i < now->votes.count; i++)
        if (!evd_vote_counts(&now->votes.items[i], profile))
            EVD_LIST_PUT(arena, entry.votes, NULL, &now->votes.items[i]);
    for (size_t i = 0; i < now->withdrawals.count; i++) {
        const struct evd_vote *vote = &now->withdrawals.items[i];
        const struct evd_decision *withdrawal =
            evd_vote_counts(vote, profile) ? NULL : read_decision(call, vote->decision);
        if (withdrawal != NULL && withdrawal->base.stamp > stamp) EVD_LIST_PUT(arena, entry.votes, NULL, vote);
    }
    /* The outcome can be Conflict although the votes agree, after a merge or an overrule. So force the conflict. */
    if (outcome->final.value == EVD_SCREENING_CONFLICT) {
        entry.merge_conflict = EVD_NEW(arena, struct evd_merge_conflict);
        entry.merge_conflict->inputs = outcome->inputs;
    }
    return entry;
}

static const struct evd_profile *profile_in(const struct evd_workflow *workflow, evd_uuid id) {
    for (const struct evd_stage_rules *rules = workflow->stages; rules < workflow->stages + workflow->count; rules++) {
        if (evd_uuid_equal(rules->settings->profile, id)) return rules->profile;
        if (evd_uuid_equal(rules->settings->requires_include, id)) return rules->required;
    }
    return NULL;
}

const struct evd_study *evd_screened_study_at(struct evd_call *call, const struct evd_workflow *workflow,
                                              const struct evd_study *study, evd_stamp stamp) {
    if (study->base.stamp <= stamp) return study;
    struct evd_arena *arena = evd_call_arena(call);
    const struct evd_canonical_summary *summary = evd_summary_of(study);
    struct evd_study *past = evd_arena_copy(arena, study, sizeof *study);
    if (study->event_count > 0) restore_lifecycle(call, past, stamp);
    while (past->link_changes.count > 0 && past->link_changes.items[past->link_changes.count - 1].stamp > stamp)
        past->link_changes.count--;
    past->summary = EVD_NEW(arena, struct evd_canonical_summary);
    for (size_t i = 0; i < summary->skips.count; i++)
        if (summary->skips.items[i].skipped_at <= stamp)
            EVD_LIST_PUT(arena, past->summary->skips, NULL, &summary->skips.items[i]);
    for (size_t i = 0; i < summary->profiles.count; i++) {
        const struct evd_profile_summary *now = &summary->profiles.items[i];
        const struct evd_profile *profile = profile_in(workflow, now->profile);
        if (profile == NULL || now->outcome == NULL) continue;
        const struct evd_outcome_version *version = evd_outcome_version_at(call, study, now->profile, stamp);
        if (version == NULL) continue;
        struct evd_profile_summary entry = entry_of(call, profile, now, version, stamp);
        EVD_LIST_PUT(arena, past->summary->profiles, NULL, &entry);
    }
    return past;
}

/*
 * Among the duplicates that make up a merged study, the one that first had `quorum` voters by itself. Nil if none had.
 */
static evd_uuid decided_record(const struct evd_submission *history, size_t count, int64_t quorum,
                               struct evd_arena *arena) {
    const struct evd_decision *deciding = NULL;
    struct evd_uuids voters = {EVD_NEW_ARRAY(arena, evd_uuid, count), 0};
    for (size_t i = 0; i < count; i++) {
        const struct evd_decision *vote = history[i].record;
        if (deciding != NULL && vote->base.stamp >= deciding->base.stamp) continue;
        voters.count = 0;
        for (size_t at = 0; at < count; at++) {
            const struct evd_decision *other = history[at].record;
            if (evd_uuid_equal(other->study, vote->study) && other->base.stamp <= vote->base.stamp &&
                !evd_uuids_contain(voters, other->author))
                voters.items[voters.count++] = other->author;
        }
        if ((int64_t)voters.count >= quorum) deciding = vote;
    }
    return deciding == NULL ? evd_uuid_nil() : deciding->study;
}

/*
 * If one duplicate of a merged study was decided by itself, drops the votes on the others, because votes on different
 * records do not measure agreement. Returns the number of votes that remain.
 */
static size_t drop_other_records(struct evd_submission *history, size_t count, const struct evd_profile *profile,
                                 struct evd_arena *arena) {
    evd_uuid record = decided_record(history, count, evd_agreement_quorum(profile->agreement), arena);
    size_t kept = 0;
    for (size_t i = 0; i < count; i++) {
        const struct evd_decision *vote = history[i].record;
        if (evd_uuid_is_nil(record) || evd_uuid_equal(vote->study, record)) history[kept++] = history[i];
    }
    return kept;
}

static evd_stamp colleague_since(const struct evd_submission *votes, size_t count, const struct evd_decision *own) {
    evd_stamp since = 0;
    for (size_t i = 0; i < count; i++) {
        const struct evd_decision *vote = votes[i].record;
        if (!evd_uuid_equal(vote->author, own->author) && (since == 0 || vote->base.stamp < since))
            since = vote->base.stamp;
    }
    return since;
}

/* Did somebody who had seen others' votes cast one before `last_rated`? That vote then influenced the first outcome. */
static bool has_early_informed_vote(const struct evd_submission *votes, size_t count, evd_stamp last_rated) {
    for (size_t i = 0; i < count; i++) {
        const struct evd_decision *vote = votes[i].record;
        if (vote->unblinded && !vote->withdrawn && vote->base.stamp < last_rated) return true;
    }
    return false;
}

size_t evd_vote_ratings_read(struct evd_call *call, const struct evd_profile *profile,
                             const struct evd_decision *const *votes, size_t vote_count,
                             struct evd_rating **ret_ratings, struct evd_vote_doubts *ret_doubts) {
    struct evd_arena *arena = evd_call_arena(call);
    struct {
        struct evd_submission *items;
        size_t count;
    } history = {0}, all = {0};
    struct evd_vote_doubts doubts = {0};
    for (size_t i = 0; i < vote_count; i++) {
        bool is_first_informed = false, is_cancelled = false;
        for (const struct evd_decision *vote = votes[i]; vote != NULL && vote->profile_seq >= profile->counted_from_seq;
             vote = read_decision(call, vote->previous)) {
            struct evd_submission submission = {vote->author, vote->base.stamp, vote};
            EVD_LIST_PUT(arena, all, NULL, &submission);
            doubts.with_token |= vote->with_token;
            is_cancelled |= vote->cancels; /* and so are the votes that the cancelled one had corrected */
            if (is_cancelled || vote->stays_rated) continue; /* the rating is the vote that it withdrew */
            if (!vote->unblinded) EVD_LIST_PUT(arena, history, NULL, &submission);
            is_first_informed = vote->unblinded;
        }
        doubts.is_informed |= is_first_informed;
    }
    history.count = drop_other_records(history.items, history.count, profile, arena);
    size_t count =
        history.count == 0 ? 0 : evd_submissions_select(history.items, history.count, profile->agreement->reviewers);
    assert(count == 0 || history.items != NULL);
    *ret_ratings = EVD_NEW_ARRAY(arena, struct evd_rating, count);
    for (size_t i = 0; i < count; i++) {
        const struct evd_decision *vote = history.items[i].record;
        struct evd_text verdict = evd_name_text(&evd_names_verdict, vote->verdict);
        (*ret_ratings)[i] = (struct evd_rating){vote->author, evd_table_key(&verdict, 1), verdict, vote->with_token};
        doubts.is_informed |= has_early_informed_vote(all.items, all.count, vote->base.stamp);
        if (ret_doubts != NULL)
            doubts.is_unknown |= evd_vote_class_read(call, vote, colleague_since(all.items, all.count, vote)) !=
                                 EVD_EXPOSURE_INDEPENDENT;
    }
    if (ret_doubts != NULL) *ret_doubts = doubts;
    return count;
}
