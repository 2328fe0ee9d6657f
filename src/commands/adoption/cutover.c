/*
 * AdoptStage: verify, lock, commit, convert, release.
 *
 * The command marks the stage, which stops loads from taking locks. After the drain, a load that is still running has
 * locked its studies already, so the sweep finds either its locks and fails, or its committed data.
 * A fence on the project keeps out definition changes. It can expire, so the commit checks the definitions too.
 * Evidence is append-only, so none is written before the commit, and nothing after the commit can be refused.
 */
#include "commands/adoption/adoption.h"
#include "evidenced/domain/screening/screening.h"
#include "evidenced/domain/stages/summary.h"
#include "evidenced/effects/notice.h"
#include "evidenced/records/keys.h"
#include "evidenced/runtime/bulk_lock.h"
#include "evidenced/workflow/bulk_locking.h"
#include "evidenced/workflow/history.h"
#include "evidenced/workflow/operation_view.h"

enum { LISTED_PROBLEMS = 50, STORED_SESSION_WEIGHT = 250 };

static const struct evd_parameter force = {.name = "force", .kind = EVD_PARAMETER_FLAG};

struct evd_adoption_state evd_adoption_state_of(const struct evd_stage_rules *rules) {
    return (struct evd_adoption_state){.stage = rules->stage->base.id,
                                       .settings_seq = rules->settings->seq,
                                       .form = rules->settings->form,
                                       .form_seq = rules->form == NULL ? 0 : rules->form->published_seq,
                                       .profile = rules->settings->profile,
                                       .profile_seq = rules->profile == NULL ? 0 : rules->profile->published_seq};
}

static void fail(struct evd_phase_step *step, enum evd_outcome_code code, const char *message) {
    step->operation->result->adoption->message = evd_text_from(message);
    evd_phase_fail(step, code);
}

struct batch {
    struct evd_adoption adoption;
    const struct evd_study *const *studies;
    const struct evd_adopted_study *adopted;
    const struct evd_adopted_tags *tags;
    const struct evd_head *project;
    const struct evd_lock_obstacle *obstacles;
    const struct evd_study_update *updates;
};

/* Values that add to a session are checked together with all its answers. */
static size_t weight_of(const struct evd_study *study, const struct evd_adoption_state *state) {
    const struct evd_form_summary *entry = evd_summary_find(study->summary, state->form);
    const size_t count = evd_external_count(study, state->stage);
    return count + (count > 0 && entry != NULL ? entry->members.count * STORED_SESSION_WEIGHT : 0);
}

/* Shortens the sweep's batch to a bounded amount of data, and reads what converting it needs. */
static struct batch *read_batch(struct evd_call *call, struct evd_phase_step *step) {
    const struct evd_adoption_state *state = step->state;
    struct batch *batch = EVD_PHASE_READS(call, step, batch);
    struct evd_adoption *adoption = &batch->adoption;
    batch->studies = (const struct evd_study *const *)step->records;
    for (size_t i = 0, items = 0; i < step->count; i++) {
        items += weight_of(batch->studies[i], state);
        if (items >= EVD_EXTERNAL_VALUES) step->count = i + 1;
    }
    *adoption = (struct evd_adoption){
        .call = call,
        .operation = step->operation,
        .state = state,
        .command_id = evd_operation_step_id(call->ids.operation, "adopt", (uint64_t)step->operation->next_batch)};
    EVD_WANT(call, FORM, state->form, &adoption->form);
    EVD_WANT(call, PROFILE, state->profile, &adoption->profile);
    if (state->form_seq > 0)
        evd_reader_want_definition(call, evd_form_version_id(call->ids.project, state->form, state->form_seq),
                                   &adoption->definition);
    batch->tags = evd_adopted_tags_read(adoption, batch->studies, step->count);
    evd_reader_fetch(call);
    if (adoption->form != NULL && state->form_seq > 1) adoption->history = evd_form_history_read(call, adoption->form);
    if (adoption->profile != NULL)
        EVD_WANT(call, PROFILE_VERSION, evd_profile_version_id(adoption->profile, state->profile_seq),
                 &adoption->criteria);
    batch->adopted = evd_adopted_studies_read(adoption, batch->studies, step->count);
    for (size_t i = 0; i < step->count; i++)
        evd_adopted_late_outcomes_read(adoption, &batch->adopted[i]);
    return batch;
}

/* Verifying finds every problem without a lock. Locking repeats the checks in the transaction that takes it. */

static bool is_locking(const struct evd_phase_step *step) {
    return step->operation->phase.value == EVD_PHASE_LOCKING;
}

static void check_read(struct evd_call *call, struct evd_phase_step *step) {
    if (is_locking(step) && step->operation->dry_run) return;
    evd_sweep_read(call, step, (struct evd_scan){.index = EVD_INDEX_studies, .limit = EVD_BULK_BATCH});
    struct batch *batch = read_batch(call, step);
    evd_adoption_blinding_read(&batch->adoption, step->requester);
    for (size_t i = 0; i < step->count; i++)
        for (struct evd_adopted_session *session = batch->adopted[i].sessions; session != NULL; session = session->next)
            session->is_hidden =
                evd_adoption_hides_work(&batch->adoption, batch->studies[i], session->values->reviewer);
    batch->project = evd_head_read(call, call->ids.project);
    batch->obstacles = evd_bulk_lock_obstacles(call, step, batch->studies, step->count);
}

static struct evd_adoption_problem *check_study(struct evd_phase_step *step, size_t at) {
    const struct batch *batch = step->reads;
    const struct evd_adoption *adoption = &batch->adoption;
    const struct evd_study *study = batch->studies[at];
    const struct evd_claim *claim = adoption->state->force ? NULL : batch->obstacles[at].claim;
    const bool is_future = batch->obstacles[at].is_future;
    struct evd_adoption_report *report = step->operation->result->adoption;
    if (study->bulk_lock == NULL && evd_external_count(study, adoption->state->stage) == 0) return NULL;
    report->busy += study->bulk_lock != NULL || is_future || claim != NULL;
    if (is_future) return evd_adoption_problem_new(adoption, EVD_ERROR_STUDY_IN_FUTURE, evd_uuid_nil());
    if (study->bulk_lock != NULL) return evd_adoption_problem_new(adoption, EVD_ERROR_STUDY_LOCKED, evd_uuid_nil());
    if (claim != NULL) return evd_adoption_problem_new(adoption, EVD_ERROR_STUDY_CLAIMED, claim->reviewer);
    struct evd_adoption_problem *problem = evd_adopted_decisions_check(adoption, study);
    if (problem == NULL) problem = evd_adopted_sessions_check(adoption, &batch->adopted[at]);
    report->studies++;
    report->refused += problem != NULL;
    if (problem == NULL && is_locking(step)) evd_bulk_lock_take(adoption->call, step, study);
    return problem;
}

static bool check_derive(struct evd_call *call, struct evd_phase_step *step) {
    const struct batch *batch = step->reads;
    struct evd_adoption_report *report = step->operation->result->adoption;
    if (batch == NULL) return true;
    evd_fence_renew(call, batch->project, step->operation);
    if (step->operation->cursor == NULL) *report = (struct evd_adoption_report){.studies = 0};
    for (size_t i = 0; i < step->count; i++) {
        struct evd_adoption_problem *problem = check_study(step, i);
        if (problem == NULL || report->problems.count == LISTED_PROBLEMS) continue;
        problem->study = batch->studies[i]->base.id;
        EVD_LIST_PUT(evd_call_arena(call), report->problems, NULL, problem);
    }
    evd_adopted_tags_convert(&batch->adoption, batch->tags, false);
    bool is_finished = evd_sweep_advance(call, step, 0, 0);
    if (is_finished) step->operation->row_count = step->operation->visited;
    if (!is_finished && !is_locking(step)) return false;
    if (report->busy > 0)
        fail(step, EVD_LOCKED,
             "Some studies are in use. Try again when they are free, or force it if they are only claimed.");
    if (report->refused > 0)
        fail(step, EVD_VALIDATION_FAILED, "Some studies cannot be adopted. Resolve each cause and try again.");
    return is_finished;
}

/* The commit. */

struct scope {
    const struct evd_project *project;
    const struct evd_workflow *workflow;
    const struct evd_stage_rules *rules;
    const struct evd_operation *blocker;
};

static struct scope *read_scope(struct evd_call *call, evd_uuid stage) {
    struct scope *scope = EVD_NEW(evd_call_arena(call), struct scope);
    EVD_WANT(call, PROJECT, call->ids.project, &scope->project);
    scope->workflow = evd_workflow_read(call);
    scope->rules = evd_workflow_stage(scope->workflow, stage);
    scope->blocker = evd_bulk_lock_blocker(call);
    return scope;
}

static struct evd_outcome refuse_scope(struct evd_call *call, const struct scope *scope) {
    if (scope->blocker != NULL)
        return (struct evd_outcome){
            .code = EVD_FENCED,
            .detail = EVD_TEXT("Another operation is changing the whole project. Try again when it ends.")};
    if (scope->project->canonical_scopes.count == EVD_ADOPTED_STAGES)
        return evd_size_exceeded(evd_call_arena(call), EVD_ADOPTED_STAGES, "adopted stages in a project");
    struct evd_outcome outcome = evd_bound_stages_refuse(call, scope->workflow, scope->rules->settings->form);
    return outcome.code != EVD_OK ? outcome
                                  : evd_bound_stages_refuse(call, scope->workflow, scope->rules->settings->profile);
}

static void scope_read(struct evd_call *call, struct evd_phase_step *step) {
    step->reads = read_scope(call, ((const struct evd_adoption_state *)step->state)->stage);
}

static bool commit_derive(struct evd_call *call, struct evd_phase_step *step) {
    const struct scope *scope = step->reads;
    const struct evd_adoption_state *state = step->state, current = evd_adoption_state_of(scope->rules);
    if (refuse_scope(call, scope).code != EVD_OK || current.settings_seq != state->settings_seq ||
        current.form_seq != state->form_seq || current.profile_seq != state->profile_seq) {
        fail(step, EVD_FENCED, "A stage, form or screening profile changed during the adoption. Try again.");
        return true;
    }
    step->operation->row_count = step->operation->result->adoption->studies;
    step->operation->visited = 0;
    if (step->operation->dry_run) return true;
    struct evd_stage *stage = EVD_CHANGE(call, stage, scope->rules->stage);
    struct evd_project *project = EVD_CHANGE(call, project, scope->project);
    struct evd_text marker = evd_marker_of(state->stage, evd_call_arena(call));
    struct evd_ownership ownership = {.base.id = state->stage,
                                      .operation = call->ids.operation,
                                      .actor = step->operation->requested_by,
                                      .at = call->now_ms,
                                      .form = state->form,
                                      .profile = state->profile};
    project->fence = NULL; /* from here the locks keep such changes out */
    stage->source = evd_name_of(EVD_SOURCE_CANONICAL);
    EVD_LIST_PUT(evd_call_arena(call), project->canonical_scopes, NULL, &marker);
    EVD_REPLACE_RECORD(call, stage, stage);
    EVD_REPLACE_RECORD(call, project, project);
    EVD_INSERT_RECORD(call, ownership, &ownership);
    return true;
}

/* Converting. Each pass over the locked studies writes one session of each; the last also writes the rest. */

static void convert_read(struct evd_call *call, struct evd_phase_step *step) {
    evd_bulk_release_read(call, step);
    struct batch *batch = read_batch(call, step);
    batch->updates = evd_study_updates_read(call, evd_workflow_read(call), batch->studies, step->count);
}

static bool convert_derive(struct evd_call *call, struct evd_phase_step *step) {
    const struct batch *batch = step->reads;
    const struct evd_adoption *adoption = &batch->adoption;
    size_t unfinished = 0;
    evd_adopted_tags_convert(adoption, batch->tags, true);
    for (size_t i = 0; i < step->count; i++) {
        const struct evd_adopted_session *session = batch->adopted[i].sessions;
        struct evd_study *study = batch->updates[i].study;
        if (evd_external_count(study, adoption->state->stage) == 0) continue;
        if (session != NULL) evd_adopted_session_write(adoption, &batch->adopted[i], study);
        if (session != NULL && session->next != NULL)
            unfinished++;
        else
            evd_adopted_decisions_write(adoption, study);
        (void)evd_claims_release_unusable(call, &batch->updates[i]);
        evd_study_update_write(call, &batch->updates[i]);
    }
    if (step->count > 0)
        evd_writes_record_step(call, "AdoptStudies", adoption->command_id, step->operation->requested_by);
    return evd_sweep_advance(call, step, unfinished, 0);
}

struct release {
    const struct evd_stage *stage;
    struct evd_head *project;
};

static void release_read(struct evd_call *call, struct evd_phase_step *step) {
    struct release *release = EVD_PHASE_READS(call, step, release);
    EVD_WANT(call, STAGE, ((const struct evd_adoption_state *)step->state)->stage, &release->stage);
    release->project = evd_head_read(call, call->ids.project);
    evd_bulk_release_read(call, step);
}

static bool release_derive(struct evd_call *call, struct evd_phase_step *step) {
    struct evd_operation *operation = step->operation;
    if (!evd_bulk_release(call, step, false)) return false;
    operation->visited = operation->row_count;
    if (operation->dry_run) return true;
    const struct release *release = step->reads;
    if (evd_fence_is_held(release->project, operation)) evd_fence_release(call, release->project);
    struct evd_stage *stage = EVD_CHANGE(call, stage, release->stage);
    stage->is_being_adopted = false;
    EVD_REPLACE_RECORD(call, stage, stage);
    if (operation->refusal.size_bytes > 0) return true;
    operation->result->changed = operation->result->adoption->studies;
    evd_notify_members(call, (struct evd_notice){.kind = EVD_NOTICE_STAGE_ADOPTED, .subject = stage->base.id},
                       EVD_CAN_READ);
    return true;
}

/* The second drain awaits definition changes that began before the first lock, so the commit sees them. */
const struct evd_operation_plan evd_plan_adoption = {
    .kind = EVD_OPERATION_ADOPTION,
    .state = &evd_type_adoption_state,
    .needs = EVD_CAN_ADMINISTER,
    .phases = EVD_PHASES(
        EVD_DRAIN(true), {EVD_PHASE_VERIFYING, .cancellable = true, .read = check_read, .derive = check_derive},
        {EVD_PHASE_LOCKING, .cancellable = true, .read = check_read, .derive = check_derive}, EVD_DRAIN(true),
        {EVD_PHASE_APPLYING, .cancellable = true, .read = scope_read, .derive = commit_derive},
        {EVD_PHASE_COMMITTED, .read = convert_read, .derive = convert_derive},
        {EVD_PHASE_RELEASING, .read = release_read, .derive = release_derive}),
    .rollback = EVD_PHASES({EVD_PHASE_RELEASING, .read = release_read, .derive = release_derive}),
};

struct evd_outcome evd_adoption_refuse_stage(const struct evd_stage_rules *rules) {
    if (rules == NULL) return evd_outcome_of(EVD_NOT_FOUND);
    if (rules->stage->source.value != EVD_SOURCE_EXTERNAL)
        return evd_refused(EVD_REASON_OWNERSHIP,
                           EVD_TEXT("This stage is not external: its work is done in this service."));
    if (rules->stage->is_being_adopted)
        return (struct evd_outcome){.code = EVD_FENCED, .detail = EVD_TEXT("This stage is being adopted.")};
    if (rules->stage->status.value == EVD_STAGE_STATUS_COMPLETED)
        return (struct evd_outcome){.code = EVD_STAGE_COMPLETED,
                                    .detail = EVD_TEXT("This stage is completed. Reopen it first.")};
    return evd_outcome_of(rules->stage->fence == NULL ? EVD_OK : EVD_FENCED);
}

static void adopt_read(struct evd_call *call) {
    call->state = read_scope(call, call->ids.stage);
}

static struct evd_outcome adopt_refuse(struct evd_call *call) {
    const struct scope *scope = call->state;
    struct evd_outcome outcome = evd_adoption_refuse_stage(scope->rules);
    if (outcome.code == EVD_OK) outcome = evd_bulk_lock_refuse_project(call);
    return outcome.code != EVD_OK ? outcome : refuse_scope(call, scope);
}

static void adopt_derive(struct evd_call *call) {
    const struct scope *scope = call->state;
    struct evd_adoption_state state = evd_adoption_state_of(scope->rules);
    state.force = evd_call_argument(call, &force).number != 0;
    struct evd_operation_result result = {.adoption = EVD_NEW(evd_call_arena(call), struct evd_adoption_report)};
    struct evd_operation_start start = {.state = &state, .result = &result, .dry_run = call->options.dry_run};
    if (!start.dry_run)
        start.scope = evd_made_id("adoption", call->ids.project, call->ids.project, 0); /* one at a time */
    const struct evd_operation *operation = evd_operation_begin(call, &evd_plan_adoption, start);
    evd_receipt_of_operation(call, operation);
    if (start.dry_run) return;
    struct evd_stage *stage = EVD_CHANGE(call, stage, scope->rules->stage);
    struct evd_project *project = EVD_CHANGE(call, project, scope->project);
    stage->is_being_adopted = true;
    project->fence = evd_fence_new(call, operation);
    EVD_REPLACE_RECORD(call, stage, stage);
    EVD_REPLACE_RECORD(call, project, project);
}

const struct evd_command evd_command_adopt_stage = {
    EVD_ADMIN_POST("AdoptStage", "/stages/{stage}/adoption", operation_view),
    .commit = EVD_COMMIT_OPERATION,
    .outcomes = EVD_OUTCOMES(EVD_LOCKED, EVD_FENCED, EVD_STAGE_COMPLETED, EVD_SIZE_LIMIT_EXCEEDED),
    .query = EVD_QUERY(&evd_parameter_dry_run, &force),
    .read = adopt_read,
    .refuse = adopt_refuse,
    .derive = adopt_derive,
};
