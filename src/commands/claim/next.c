/*
 * Next: find a study that needs the caller, and claim it.
 *
 * The pool is a ring of entries ordered by random key. Each reviewer walks it from a cursor of their own, so a study
 * that they cannot take is passed once per lap and not once per call. An entry only suggests a study; admission is
 * decided from the Study record. Until the entries are rebuilt for the current definitions, the walk goes over the
 * studies and derives each entry.
 */
#include "commands/claim/next.h"

#include "commands/claim/ranked.h"
#include "commands/claim/second_votes.h"
#include "evidenced/domain/reconciliation/task.h"
#include "evidenced/domain/screening/vote_first.h"
#include "evidenced/domain/sessions/standing.h"

/* The work that one call may do, and what its parts cost. The unit is one pool entry read. */
enum { BUDGET = 16384, STUDY_COST = 16, CANDIDATE_COST = 256, FIRST_PAGE = 4, LARGEST_PAGE = 256 };
/* The walk over second votes has no cursor, so every call passes the same skipped studies again. */
enum { SECOND_VOTE_COST = 8 };

static enum evd_outcome_code try_study(struct evd_call *call, struct evd_next *state, const struct evd_study *study,
                                       enum evd_slot_kind kind) {
    const struct evd_next_request *request = &state->request;
    if (!evd_study_is_there(study) || evd_uuids_contain(request->except, study->base.id)) return EVD_NOT_FOUND;
    if (evd_stamp_is_future(study->base.stamp, call->now_ms)) return EVD_CLOCK_DRIFT;
    struct evd_study_update *update = evd_study_updates_read(call, state->workflow, &study, 1);
    state->slot = (struct evd_slot){state->rules, kind};
    enum evd_outcome_code code = evd_claim_refuse(call, state->slot, update, &state->workload).code;
    if (code == EVD_OK) state->found = update;
    return code;
}

static void resume_claim(struct evd_call *call, struct evd_next *state) {
    for (size_t i = 0; i < state->workload.claimed_count && state->found == NULL; i++) {
        const struct evd_study *study = state->workload.claimed[i];
        if (evd_work_is_dormant(state->rules, study, call->caller, evd_call_arena(call))) continue;
        const struct evd_claim *claim = evd_claim_find(study, state->rules->settings->profile, call->caller);
        if (claim == NULL) claim = evd_claim_find(study, state->rules->settings->form, call->caller);
        if (claim != NULL) (void)try_study(call, state, study, (enum evd_slot_kind)claim->kind.value);
    }
}

/* Names the study's pool entries, which its update needs. Fetching them with the study saves a store call. */
static void prefetch_entries(struct evd_call *call, const struct evd_workflow *workflow, evd_uuid study) {
    const struct evd_pool_entry **unused = EVD_NEW(evd_call_arena(call), const struct evd_pool_entry *);
    for (size_t i = 0; i < workflow->count; i++)
        if (evd_pool_is_indexed(&workflow->stages[i]))
            EVD_WANT(call, POOL_ENTRY, evd_pool_entry_id(workflow->stages[i].stage->base.id, study), unused);
}

static bool is_incomplete(struct evd_call *call, struct evd_next *state, evd_uuid study) {
    if (!state->has_read_incomplete)
        state->incomplete = evd_incomplete_studies_read(call, call->caller, state->rules->settings->form);
    state->has_read_incomplete = true;
    return evd_uuids_contain(state->incomplete, study);
}

/* Would a study that the caller has worked on meet its target if they finished their session? */
static bool waits_for_caller(struct evd_call *call, struct evd_next *state, const struct evd_pool_entry *entry) {
    if (entry->kind.value != EVD_SLOT_FORM) return false;
    /* With a free slot, reading every study that the caller has completed would cost too much. */
    if (entry->open_at != INT64_MAX && !is_incomplete(call, state, entry->study)) return false;
    const struct evd_study *study;
    state->spent += STUDY_COST;
    EVD_WANT(call, STUDY, entry->study, &study);
    evd_reader_fetch(call);
    const struct evd_form *form = state->rules->form;
    if (study == NULL || !evd_slot_is_filled_by((struct evd_slot){state->rules, EVD_SLOT_FORM}, study, call->caller))
        return false;
    const struct evd_summary_member *own = evd_task_reviewer(study, form->base.id, call->caller);
    return !evd_standing_qualifies((enum evd_standing)own->standing.value) &&
           ((own->is_imported && form->capacity->imported_suffices) ||
            evd_summary_find(study->summary, form->base.id)->qualifying + 1 >= form->capacity->target);
}

/*
 * Does the study's form wait for a vote that is hidden from the caller? It then counts as outside the pool, because any
 * more exact reason would reveal that vote.
 */
static bool awaits_vote(struct evd_call *call, struct evd_next *state, const struct evd_pool_entry *entry) {
    if (entry->kind.value != EVD_SLOT_FORM || !evd_stage_may_await_votes(call->membership, state->rules)) return false;
    const struct evd_study *study;
    state->spent += STUDY_COST;
    EVD_WANT(call, STUDY, entry->study, &study);
    evd_reader_fetch(call);
    return study != NULL && evd_form_awaits_vote(call->membership, (struct evd_slot){state->rules, EVD_SLOT_FORM},
                                                 study, evd_uuid_nil(), evd_call_arena(call));
}

/* Sets state->found, or returns why the entry is not for the caller. */
static enum evd_empty_reason try_entry(struct evd_call *call, struct evd_next *state,
                                       const struct evd_pool_entry *entry) {
    const struct evd_next_request *request = &state->request;
    const struct evd_study *study;
    if (entry->random_key == 0 || awaits_vote(call, state, entry)) return EVD_EMPTY_POOL;
    if (evd_uuids_contain(entry->reviewers, call->caller)) {
        if (!waits_for_caller(call, state, entry)) return EVD_EMPTY_NEEDS_OTHERS;
        state->cursor.has_own_work = true;
        return EVD_EMPTY_POOL;
    }
    if (entry->only_for.count > 0 && !evd_uuids_contain(entry->only_for, call->caller)) return EVD_EMPTY_NEEDS_OTHERS;
    if (entry->open_at > call->now_ms) return EVD_EMPTY_ALL_TAKEN;
    if (!request->include_skipped && evd_uuids_contain(entry->skipped_by, call->caller)) return EVD_EMPTY_ONLY_SKIPPED;
    state->spent += CANDIDATE_COST;
    EVD_WANT(call, STUDY, entry->study, &study);
    prefetch_entries(call, state->workflow, entry->study);
    evd_reader_fetch(call);
    enum evd_outcome_code code = try_study(call, state, study, (enum evd_slot_kind)entry->kind.value);
    if (evd_outcome_entry_of(code)->retryable) return EVD_EMPTY_UPDATING;
    if (code == EVD_STAGE_COMPLETED) return EVD_EMPTY_STAGE_COMPLETED;
    return code == EVD_AT_CAPACITY ? EVD_EMPTY_ALL_TAKEN : EVD_EMPTY_POOL;
}

/* Tries the studies that await a second vote. Leaves most of the budget to the other walks. */
static void search_second_votes(struct evd_call *call, struct evd_next *state) {
    struct evd_second_vote_walk *walk = evd_second_vote_walk_new(call, state->rules, state->seed);
    const struct evd_pool_entry *entry;
    while (state->found == NULL && state->spent < BUDGET / 4 &&
           (entry = evd_second_vote_walk_next(call, walk)) != NULL) {
        (void)try_entry(call, state, entry);
        state->spent += SECOND_VOTE_COST;
    }
}

/*
 * Tries the ranked studies. Leaves half of the budget to the random walk, which also finds out why there is no study.
 */
static void search_ranked(struct evd_call *call, struct evd_next *state) {
    const struct evd_pool_entry *entry;
    while (state->found == NULL && state->spent < BUDGET / 2 &&
           (entry = evd_ranked_walk_next(call, state->ranked)) != NULL)
        (void)try_entry(call, state, entry);
}

/*
 * Orders the reasons for an empty result; a lap reports the highest. "Updating" ranks above "stage completed", because
 * a retry should be tried before a stage is reopened.
 */
static int rank_of(int reason) {
    return reason == EVD_EMPTY_UPDATING ? EVD_EMPTY_STAGE_COMPLETED + 1 : reason;
}

static struct evd_pool_cursor cursor_at(evd_uuid stage, int64_t key) {
    return (struct evd_pool_cursor){.stage = stage, .key = key, .origin = key, .reason = evd_name_of(EVD_EMPTY_POOL)};
}

static const struct evd_pool_cursor *stored_cursor(const struct evd_reviewer_queue *queue, evd_uuid stage) {
    for (size_t i = 0; i < queue->cursors.count; i++)
        if (evd_uuid_equal(queue->cursors.items[i].stage, stage)) return &queue->cursors.items[i];
    return NULL;
}

/* A reviewer who lost a race moves to a random position; otherwise the same two would meet on every study. */
static struct evd_pool_cursor first_cursor(const struct evd_call *call, const struct evd_next *state) {
    const struct evd_pool_cursor *stored = stored_cursor(state->workload.queue, call->ids.stage);
    if (stored != NULL && call->attempts_charged == 0) return *stored;
    evd_uuid hash = evd_made_id("poolCursor", call->caller, state->seed, call->attempts_charged);
    uint64_t key;
    memcpy(&key, hash.bytes + sizeof key, sizeof key);
    return cursor_at(call->ids.stage, (int64_t)(key & INT64_MAX));
}

/* True when a study was found or the lap is complete; false when the budget ran out. */
static bool search(struct evd_call *call, struct evd_next *state) {
    struct evd_pool_cursor *cursor = &state->cursor;
    bool filled = evd_pool_is_filled(state->rules);
    for (size_t limit = FIRST_PAGE; state->spent < BUDGET; limit = limit < LARGEST_PAGE ? limit * 4 : limit) {
        const void *const *records;
        size_t count = evd_pool_scan(call, filled ? state->rules->stage : NULL, cursor->key, limit, &records);
        for (size_t i = 0; i < count; i++) {
            const struct evd_pool_entry *entry =
                filled ? records[i] : evd_pool_entry_of(state->rules, records[i], evd_call_arena(call));
            int64_t key = filled ? entry->random_key : ((const struct evd_study *)records[i])->random_key;
            if (cursor->wrapped && key > cursor->origin) return true;
            int reason = (int)try_entry(call, state, entry);
            if (rank_of(reason) > rank_of(cursor->reason.value)) cursor->reason = evd_name_of(reason);
            cursor->key = key;
            state->spent += filled ? 1 : STUDY_COST;
            if (state->found != NULL || state->spent >= BUDGET) return state->found != NULL;
        }
        if (count == limit) continue;
        if (cursor->wrapped) return true;
        cursor->wrapped = true;
        cursor->key = 0;
    }
    return false;
}

static bool shares_work(const struct evd_stage_rules *rules, const struct evd_stage_rules *other) {
    return (rules->profile != NULL && other->profile == rules->profile) ||
           (rules->form != NULL && other->form == rules->form);
}

static void try_claimed_ahead(struct evd_call *call, struct evd_next *state, const struct evd_study *study) {
    const struct evd_next_request *request = &state->request;
    const struct evd_canonical_summary *summary = evd_summary_of(study);
    bool is_wanted = false;
    for (size_t i = 0; i < summary->claims.count; i++)
        is_wanted |= summary->claims.items[i].is_ahead;
    if (!is_wanted || (!request->include_skipped && evd_skip_find(study, call->ids.stage, call->caller) != NULL))
        return;
    const struct evd_pool_entry *entry = evd_pool_entry_of(state->rules, study, evd_call_arena(call));
    if (entry->random_key != 0 && !evd_uuids_contain(entry->reviewers, call->caller))
        (void)try_study(call, state, study, (enum evd_slot_kind)entry->kind.value);
}

/* When no study is free, takes over a slot that a colleague has only claimed in advance. */
static void take_claimed_ahead(struct evd_call *call, struct evd_next *state) {
    for (size_t i = 0; i < state->workflow->count && state->found == NULL; i++) {
        const struct evd_stage_rules *other = &state->workflow->stages[i];
        if (!shares_work(state->rules, other)) continue;
        const struct evd_value stage = {.kind = EVD_VALUE_UUID, .uuid = other->stage->base.id};
        struct evd_scan scan = {
            .index = EVD_INDEX_claims_of_stage, .equal = &stage, .equal_count = 1, .limit = LARGEST_PAGE};
        const struct evd_study *const *studies;
        size_t count;
        evd_reader_scan(call, &scan, &studies, &count);
        for (size_t at = 0; at < count && state->found == NULL; at++)
            try_claimed_ahead(call, state, studies[at]);
    }
}

/* Why the stage offers the caller no new study at all, or EVD_NONE_OF_empty_reason if it may offer one. */
static enum evd_empty_reason closed_reason(struct evd_call *call, const struct evd_next *state) {
    struct evd_slot slot = {state->rules, state->rules->profile != NULL ? EVD_SLOT_PROFILE : EVD_SLOT_FORM};
    if (evd_uuid_is_nil(evd_slot_scope(slot))) return EVD_EMPTY_NOT_PUBLISHED;
    enum evd_outcome_code code = evd_slot_open(slot, state->workflow, NULL, evd_call_arena(call)).code;
    if (code == EVD_STAGE_COMPLETED) return EVD_EMPTY_STAGE_COMPLETED;
    if (code != EVD_OK || (slot.kind == EVD_SLOT_FORM && call->now_ms < state->rules->form->paused_until))
        return EVD_EMPTY_UPDATING;
    return state->workload.at_limit ? EVD_EMPTY_LIMIT_REACHED : EVD_NONE_OF_empty_reason;
}

void evd_next_read(struct evd_call *call, struct evd_next *state) {
    const struct evd_reviewer_queue *queue;
    const struct evd_study *const *prefetched;
    EVD_WANT(call, REVIEWER_QUEUE, evd_membership_id(call->ids.project, call->caller), &queue);
    state->workflow = evd_workflow_want(call);
    state->rules = evd_workflow_stage(state->workflow, call->ids.stage);
    if (state->rules == NULL) return;
    state->ranked = evd_ranked_walk_new(call, state->rules, state->request.include_skipped, state->seed);
    (void)evd_claimed_studies_read(call, queue, call->caller, &prefetched); /* fetched with the workflow's forms */
    state->workload = evd_workload_read(call, call->caller, state->rules);
    if (state->is_second_claim) evd_workload_add_claim(call, &state->workload, state->rules);
    state->cursor = first_cursor(call, state);
    state->reason = closed_reason(call, state);
    resume_claim(call, state);
    if (state->found != NULL || state->reason != EVD_NONE_OF_empty_reason) return;
    state->needs_fill = evd_pool_needs_fill(call, state->workflow, state->rules);
    evd_reader_tolerate_future(call); /* a future-dated study must not stop the walk for everybody who meets it */
    search_second_votes(call, state);
    search_ranked(call, state);
    if (state->found != NULL) return;
    state->reason = search(call, state) ? (enum evd_empty_reason)state->cursor.reason.value : EVD_EMPTY_SEARCHING;
    const struct evd_next_request *request = &state->request;
    if (!request->is_ahead && state->reason >= EVD_EMPTY_ALL_TAKEN && state->reason != EVD_EMPTY_SEARCHING)
        take_claimed_ahead(call, state);
}

static void next_read(struct evd_call *call) {
    struct evd_next *state = EVD_CALL_STATE(call, evd_next);
    state->request = *(const struct evd_next_request *)call->request;
    state->seed = call->command_id;
    evd_next_read(call, state);
}

static struct evd_outcome next_refuse(struct evd_call *call) {
    const struct evd_next *state = call->state;
    return state->rules == NULL ? evd_outcome_of(EVD_NOT_FOUND) : evd_stage_refuse_external(state->rules->stage);
}

static void move_cursor(struct evd_call *call, const struct evd_next *state) {
    struct evd_reviewer_queue *queue = state->workload.queue;
    const struct evd_pool_cursor *old = stored_cursor(queue, call->ids.stage);
    struct evd_pool_cursor cursor =
        state->reason == EVD_EMPTY_SEARCHING ? state->cursor : cursor_at(call->ids.stage, state->cursor.key);
    if (old == NULL && queue->cursors.count == EVD_LIMIT_BOUND_STAGES) old = queue->cursors.items;
    EVD_LIST_PUT(evd_call_arena(call), queue->cursors, old, &cursor);
}

/* The Completed stage, other than this one, that shares its profile or form; nil if there is none. */
static evd_uuid completed_sibling(const struct evd_stage_rules *rules) {
    for (size_t i = 0; i < rules->workflow->count && rules->stage->status.value != EVD_STAGE_STATUS_COMPLETED; i++) {
        const struct evd_stage_rules *other = &rules->workflow->stages[i];
        if (shares_work(rules, other) && other->stage->status.value == EVD_STAGE_STATUS_COMPLETED)
            return other->stage->base.id;
    }
    return evd_uuid_nil();
}

struct evd_claim_view *evd_next_write(struct evd_call *call, const struct evd_next *state) {
    struct evd_claim_view *claim = NULL;
    if (state->found != NULL) {
        claim = evd_claim_take(call, state->slot, state->found->study, state->request.page, state->request.is_ahead);
        evd_claim_mark_drawn(call, state->ranked, state->slot, state->found->study);
        evd_study_update_write(call, state->found);
    }
    move_cursor(call, state);
    evd_workload_write(call, &state->workload, state->found == NULL ? evd_uuid_nil() : state->found->study->base.id);
    return claim;
}

static void next_derive(struct evd_call *call) {
    const struct evd_next *state = call->state;
    struct evd_next_receipt receipt = {
        .command_id = call->command_id, .stamp = call->stamp, .claim = evd_next_write(call, state)};
    if (state->found != NULL) {
        receipt.study = state->found->study->base.id;
    } else {
        receipt.reason = evd_name_of(state->reason);
        receipt.has_own_work = state->cursor.has_own_work;
        if (state->reason == EVD_EMPTY_STAGE_COMPLETED) receipt.completed_stage = completed_sibling(state->rules);
    }
    if (state->needs_fill) evd_pool_begin_fill(call, state->rules);
    evd_call_receipt(call, &evd_type_next_receipt, &receipt);
}

const struct evd_command evd_command_next_study = {
    EVD_STAGE_WORK("NextStudy", "/next", EVD_CAN_EXTRACT, next_request, next_receipt),
    .scope = EVD_WRITES_CLAIMS,
    .read = next_read,
    .refuse = next_refuse,
    .derive = next_derive,
};
