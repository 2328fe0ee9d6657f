/*
 * Stage completion: fence the stage, wait for earlier commands, look for unfinished work, and then complete the stage
 * or make it active again. A dry run only looks, without a fence. publication/publication.c explains fences.
 */
#include "commands/support.h"
#include "evidenced/domain/reconciliation/task.h"
#include "evidenced/domain/screening/screening.h"
#include "evidenced/domain/sessions/additions.h"
#include "evidenced/domain/sessions/draft.h"
#include "evidenced/domain/stages/arrival.h"
#include "evidenced/domain/stages/position.h"
#include "evidenced/domain/stages/screening_sequence.h"
#include "evidenced/domain/stages/summary.h"
#include "evidenced/effects/notice.h"
#include "evidenced/records/list.h"
#include "evidenced/runtime/bulk_lock.h"
#include "evidenced/workflow/definition.h"
#include "evidenced/workflow/independence.h"
#include "evidenced/workflow/merge.h"
#include "evidenced/workflow/pool_records.h"
#include "evidenced/workflow/review.h"

/* One step of the verification. */
struct check {
    struct evd_head *head;
    const struct evd_stage_rules *rules;
    const struct evd_study_update *updates; /* for a batch of studies */
    const struct evd_study **drafted;       /* for each session of a batch, its study if its draft has content */
    int64_t arrivals;                       /* how many studies of the batch arrived after the completion */
};

static void check_read(struct evd_call *call, struct evd_phase_step *step) {
    const struct evd_definition_change *change = step->state;
    struct check *check = EVD_PHASE_READS(call, step, check);
    check->head = evd_head_read(call, change->head);
    check->rules = evd_workflow_stage(evd_workflow_read(call), change->head);
}

static struct evd_outcome check_refuse(struct evd_call *call, struct evd_phase_step *step) {
    const struct check *check = step->reads;
    (void)call;
    if (check->rules == NULL) return evd_outcome_of(EVD_STORE_IS_CORRUPT);
    return evd_outcome_of(step->operation->dry_run || evd_fence_is_held(check->head, step->operation) ? EVD_OK
                                                                                                      : EVD_CANCELLED);
}

static bool advance(struct evd_call *call, struct evd_phase_step *step) {
    evd_fence_renew(call, ((const struct check *)step->reads)->head, step->operation);
    return evd_sweep_advance(call, step, 0, 0);
}

static void block(struct evd_call *call, struct evd_phase_step *step, enum evd_blocker_kind kind, evd_uuid study,
                  evd_uuid reviewer) {
    struct evd_operation_result *result = step->operation->result;
    struct evd_blocker blocker = {.kind = evd_name_of(kind), .study = study, .reviewer = reviewer};
    if (result->blocker_count++ < EVD_LIMIT_BLOCKERS)
        EVD_LIST_PUT(evd_call_arena(call), result->blockers, NULL, &blocker);
}

/* Studies: claims, screening conflicts and unfinished sessions. */

/* When the stage was completed, from its events. Its own stamp may be later, for example after a rename. */
static evd_stamp completion_stamp(struct evd_call *call, const struct evd_stage *stage) {
    for (int64_t version = stage->base.version; version > 1; version--) {
        const struct evd_definition_event *event;
        EVD_WANT(call, DEFINITION_EVENT, evd_definition_event_id(call->ids.project, stage->base.id, version), &event);
        evd_reader_fetch(call);
        if (event != NULL &&
            (event->kind.value == EVD_EVENT_COMPLETED || event->kind.value == EVD_EVENT_FORCE_COMPLETED))
            return event->base.stamp;
    }
    return stage->base.stamp;
}

/*
 * Counts the studies that entered a Completed stage after its completion and need work. A study whose history is too
 * long to replay is counted too.
 */
static int64_t count_arrivals(struct evd_call *call, const struct check *check, size_t count) {
    if (check->rules == NULL || check->rules->stage->status.value != EVD_STAGE_STATUS_COMPLETED) return 0;
    struct evd_pool_records records = {0};
    evd_stamp completed = completion_stamp(call, check->rules->stage);
    bool has_settings = evd_pool_records_read_settings(call, check->rules, &records) == EVD_OK;
    int64_t arrivals = 0;
    for (size_t i = 0; i < count; i++) {
        const struct evd_study *study = check->updates[i].study;
        if (!evd_arrival_brings_work(check->rules, study, evd_call_arena(call))) continue;
        arrivals += study->added_at > evd_stamp_ms(completed) || !has_settings ||
                    evd_pool_records_read_study(call, study, &records) != EVD_OK ||
                    evd_pool_entered_after(&records, completed, evd_call_arena(call));
    }
    return arrivals;
}

static void studies_read(struct evd_call *call, struct evd_phase_step *step) {
    evd_studies_sweep_read(call, step);
    const struct evd_study_update *updates = step->reads;
    check_read(call, step);
    struct check *check = step->reads;
    check->updates = updates;
    check->arrivals = count_arrivals(call, check, step->count);
}

/*
 * Must the readiness view hide this work from the caller? The operation hides nothing, because a member who is blinded
 * to such work cannot begin it.
 */
static bool is_hidden(const struct evd_call *call, const struct evd_stage_rules *rules, const struct evd_study *study,
                      evd_uuid scope) {
    return evd_blinding_is_strict(call->membership) && call->command->commit == EVD_COMMIT_READ &&
           !evd_view_sees_form_work(call, rules->workflow, study, scope);
}

/*
 * Can the study's sessions block the completion? In a stage that also screens, they can before the study is included.
 */
static bool sessions_count(struct evd_call *call, const struct evd_stage_rules *rules, const struct evd_study *study) {
    if (is_hidden(call, rules, study, rules->settings->form)) return false;
    struct evd_arena *arena = evd_call_arena(call);
    struct evd_position_facts facts = evd_position_facts_of(rules->workflow, study, arena);
    if (evd_form_holds_dropped(rules->workflow, rules->settings->form, &facts, arena)) return false;
    enum evd_position form = evd_position_in_stage_form(rules->workflow, rules, &facts, arena);
    return evd_position_counts(form) ||
           (form == EVD_POSITION_WAITING &&
            evd_position_counts(evd_position_in_stage(rules->workflow, rules, &facts, arena)));
}

static void check_study(struct evd_call *call, struct evd_phase_step *step, const struct evd_study *study) {
    const struct evd_stage_rules *rules = ((const struct check *)step->reads)->rules;
    const struct evd_canonical_summary *summary = evd_summary_of(study);
    struct evd_arena *arena = evd_call_arena(call);
    struct evd_position_facts facts = evd_position_facts_of(rules->workflow, study, arena);
    enum evd_position position = evd_position_in_stage(rules->workflow, rules, &facts, arena);
    if (!evd_position_counts(position)) return;
    const bool is_dropped = evd_form_holds_dropped(rules->workflow, rules->settings->form, &facts, arena);
    for (size_t i = 0; i < summary->claims.count; i++) {
        const struct evd_claim *claim = &summary->claims.items[i];
        if (is_dropped && claim->kind.value == EVD_SLOT_FORM) continue;
        if (evd_uuid_equal(claim->route_stage, rules->stage->base.id) && !is_hidden(call, rules, study, claim->scope) &&
            !evd_work_is_dormant(rules, study, claim->reviewer, arena))
            block(call, step, EVD_BLOCKER_CLAIM, study->base.id, claim->reviewer);
    }
    struct evd_operation_result *result = step->operation->result;
    const struct evd_screening_outcome *outcome = evd_screening_find(study, rules->settings->profile)->outcome;
    bool is_excluded = outcome != NULL && outcome->final.value == EVD_SCREENING_EXCLUDED;
    if (evd_stage_needs_work(rules, study, arena) ||
        (!is_excluded && is_hidden(call, rules, study, rules->settings->form))) {
        result->below_target += position == EVD_POSITION_OPEN;
        result->unopened += position == EVD_POSITION_NOT_OPENED;
    }
    if (outcome != NULL && outcome->final.value == EVD_SCREENING_CONFLICT)
        block(call, step, EVD_BLOCKER_CONFLICT, study->base.id, evd_uuid_nil());
    if (!sessions_count(call, rules, study)) return;
    if (evd_position_counts(evd_position_in_stage_form(rules->workflow, rules, &facts, arena)) &&
        evd_task_blocks_completion(study, rules->settings->form))
        block(call, step, EVD_BLOCKER_RECONCILIATION, study->base.id, evd_uuid_nil());
    const struct evd_form_summary *entry = evd_summary_find(summary, rules->settings->form);
    for (size_t i = 0; entry != NULL && i < entry->members.count; i++) {
        const struct evd_summary_member *member = &entry->members.items[i];
        if (member->standing.value == EVD_STANDING_NEEDS_UPDATING || evd_member_owes_additions(member))
            block(call, step, EVD_BLOCKER_NEEDS_UPDATING, study->base.id, member->reviewer);
        else if (member->state.value == EVD_SESSION_SAVED_INCOMPLETE)
            block(call, step, EVD_BLOCKER_INCOMPLETE, study->base.id, member->reviewer);
    }
}

static bool studies_check(struct evd_call *call, struct evd_phase_step *step) {
    const struct check *check = step->reads;
    step->operation->result->arrivals += check->arrivals;
    for (size_t i = 0; i < step->count; i++)
        check_study(call, step, check->updates[i].study);
    return advance(call, step);
}

/* Drafts. A fence does not stop autosaves. A draft typed after this check is kept, and can become a change request. */

static void drafts_read(struct evd_call *call, struct evd_phase_step *step) {
    check_read(call, step);
    struct check *check = step->reads;
    if (check->rules == NULL || check->rules->form == NULL) return;
    const struct evd_session_draft **drafts = evd_sessions_sweep_read(call, step, check->rules->settings->form);
    check->drafted = EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_study *, step->count);
    for (size_t i = 0; i < step->count; i++)
        if (drafts[i] != NULL && evd_draft_places(drafts[i]->content) > 0)
            EVD_WANT(call, STUDY, ((const struct evd_form_session *)step->records[i])->study, &check->drafted[i]);
    evd_reader_fetch(call);
    for (size_t i = 0; i < step->count; i++)
        check->drafted[i] = evd_study_primary_read(call, check->drafted[i]);
}

static bool drafts_check(struct evd_call *call, struct evd_phase_step *step) {
    const struct check *check = step->reads;
    if (check->rules->form == NULL) return true;
    for (size_t i = 0; i < step->count; i++) {
        const struct evd_form_session *session = step->records[i];
        if (check->drafted[i] != NULL && evd_study_counts_session(check->drafted[i], session) &&
            sessions_count(call, check->rules, check->drafted[i]))
            block(call, step, EVD_BLOCKER_DRAFT, check->drafted[i]->base.id, session->author);
    }
    return advance(call, step);
}

/* Change requests that are still open from before the stage was reopened. */

static void requests_read(struct evd_call *call, struct evd_phase_step *step) {
    struct evd_value stage = {.kind = EVD_VALUE_UUID,
                              .uuid = ((const struct evd_definition_change *)step->state)->head};
    check_read(call, step);
    evd_sweep_read(
        call, step,
        (struct evd_scan){
            .index = EVD_INDEX_open_change_requests, .equal = &stage, .equal_count = 1, .limit = EVD_SWEEP_BATCH});
}

static bool requests_check(struct evd_call *call, struct evd_phase_step *step) {
    for (size_t i = 0; i < step->count; i++) {
        const struct evd_change_request *request = step->records[i];
        block(call, step, EVD_BLOCKER_CHANGE_REQUEST, request->study, request->requested_by);
    }
    return advance(call, step);
}

static bool commit(struct evd_call *call, struct evd_phase_step *step) {
    struct evd_head *head = ((const struct check *)step->reads)->head;
    bool is_blocked = step->operation->result->blocker_count > 0;
    if (is_blocked && !((const struct evd_definition_change *)step->state)->force) {
        evd_phase_fail(step, EVD_NOT_READY);
    } else if (!step->operation->dry_run) {
        head->stage->status = evd_name_of(EVD_STAGE_STATUS_COMPLETED);
        evd_notify_members(call, (struct evd_notice){.kind = EVD_NOTICE_STAGE_COMPLETED, .subject = head->record->id},
                           EVD_CAN_READ);
        evd_fence_release(call, head);
        evd_definition_event_write(call, head->record, is_blocked ? EVD_EVENT_FORCE_COMPLETED : EVD_EVENT_COMPLETED,
                                   (struct evd_definition_event){.operation = step->operation->base.id});
    }
    return true;
}

/* Releases the claims that are left. Only a forced completion can leave any that are not dormant. */
static bool release_claims(struct evd_call *call, struct evd_phase_step *step) {
    return step->operation->dry_run || step->operation->result->blocker_count == 0 ||
           evd_studies_reevaluate(call, step);
}

const struct evd_operation_plan evd_plan_stage_completion = {
    .kind = EVD_OPERATION_STAGE_COMPLETION,
    .state = &evd_type_definition_change,
    .needs = EVD_CAN_ADMINISTER,
    .phases = EVD_PHASES(EVD_DRAIN(true), {EVD_PHASE_VERIFYING, true, requests_read, check_refuse, requests_check},
                         {EVD_PHASE_VERIFYING, true, studies_read, check_refuse, studies_check},
                         {EVD_PHASE_VERIFYING, true, drafts_read, check_refuse, drafts_check},
                         {EVD_PHASE_APPLYING, true, check_read, check_refuse, commit},
                         {EVD_PHASE_SWEEPING, .read = evd_studies_sweep_read, .derive = release_claims}),
    .rollback = EVD_PHASES({EVD_PHASE_ROLLING_BACK, .read = evd_change_head_read, .derive = evd_change_release}),
};

/* CompleteStage and ReopenStage. */

static void stage_read(struct evd_call *call) {
    EVD_WANT(call, STAGE, call->ids.stage, &call->state);
}

struct completing {
    const struct evd_stage *stage;
    bool hides_votes; /* the blockers on the stage's form would reveal votes that are hidden from the caller */
};

static void complete_read(struct evd_call *call) {
    struct completing *state = EVD_CALL_STATE(call, completing);
    EVD_WANT(call, STAGE, call->ids.stage, &state->stage);
    evd_reader_fetch(call);
    if (evd_totals_are_visible(call->membership, EVD_SLOT_PROFILE, evd_uuid_nil())) return;
    const struct evd_stage_rules *rules = evd_workflow_stage(evd_workflow_read(call), call->ids.stage);
    state->hides_votes = rules != NULL && evd_form_hides_votes(call, rules->settings->form);
}

static struct evd_outcome complete_refuse(struct evd_call *call) {
    const struct completing *state = call->state;
    const struct evd_stage *stage = state->stage;
    if (stage == NULL) return evd_outcome_of(EVD_NOT_FOUND);
    if (state->hides_votes) return evd_hidden_votes_refusal();
    if (((const struct evd_complete_stage_request *)call->request)->dry_run) return evd_ok();
    if (stage->fence != NULL) return evd_outcome_of(EVD_FENCED);
    if (stage->status.value != EVD_STAGE_STATUS_COMPLETED) return evd_bulk_lock_refuse_project(call);
    return (struct evd_outcome){.code = EVD_STAGE_COMPLETED, .detail = EVD_TEXT("This stage is already completed.")};
}

static void complete_derive(struct evd_call *call) {
    const struct evd_complete_stage_request *request = call->request;
    struct evd_definition_change change = {.head = call->ids.stage, .force = request->force};
    const struct evd_operation *operation = evd_operation_begin(
        call, &evd_plan_stage_completion, (struct evd_operation_start){.state = &change, .dry_run = request->dry_run});
    if (!request->dry_run) {
        const struct completing *state = call->state;
        struct evd_stage *stage = EVD_CHANGE(call, stage, state->stage);
        stage->status = evd_name_of(EVD_STAGE_STATUS_COMPLETING);
        stage->fence = evd_fence_new(call, operation);
        EVD_REPLACE_RECORD(call, stage, stage);
    }
    evd_receipt_of_operation(call, operation);
}

const struct evd_command evd_command_complete_stage = {
    EVD_DEFINITION_COMMAND("CompleteStage", "/stages/{stage}/complete", complete_stage_request, operation_view),
    .commit = EVD_COMMIT_OPERATION,
    .outcomes = EVD_OUTCOMES(EVD_FENCED, EVD_STAGE_COMPLETED),
    .read = complete_read,
    .refuse = complete_refuse,
    .derive = complete_derive,
};

static struct evd_outcome reopen_refuse(struct evd_call *call) {
    const struct evd_reason_request *request = call->request;
    const struct evd_stage *stage = call->state;
    if (stage == NULL) return evd_outcome_of(EVD_NOT_FOUND);
    if (stage->status.value != EVD_STAGE_STATUS_COMPLETED) return evd_invalid(call, "", EVD_ERROR_STAGE_NOT_COMPLETED);
    return evd_text_is_blank(request->reason) ? evd_invalid(call, "/reason", EVD_ERROR_EMPTY) : evd_ok();
}

static void reopen_derive(struct evd_call *call) {
    const struct evd_reason_request *request = call->request;
    evd_receipt_of_record(call, &evd_stage_reopen_write(call, call->state, request->reason)->base);
}

const struct evd_command evd_command_reopen_stage = {
    EVD_DEFINITION_COMMAND("ReopenStage", "/stages/{stage}/reopen", reason_request, record_receipt),
    .outcomes = EVD_OUTCOMES(EVD_VALIDATION_FAILED),
    .read = stage_read,
    .refuse = reopen_refuse,
    .derive = reopen_derive,
};
