/* Bulk approval: one pass over a form's open tasks, which publishes gold wherever the reviewers do not differ. */
#include "commands/gold/gold.h"
#include "evidenced/domain/reconciliation/approval.h"
#include "evidenced/domain/reconciliation/event_counts.h"
#include "evidenced/domain/reconciliation/retention.h"
#include "evidenced/domain/screening/blinding.h"
#include "evidenced/workflow/definition.h"
#include "evidenced/workflow/gold_standing.h"
#include "evidenced/workflow/lineage.h"

enum { BATCH = 32, BATCH_ANSWERS = 1000 };
static_assert((EVD_LIMIT_PINS + BATCH_ANSWERS) * 2 + BATCH * 200 <= EVD_LIMIT_WRITES, "a batch fits one commit");

struct batch {
    const struct evd_study *studies[BATCH];
    struct evd_task_reads reads[BATCH];
    struct evd_gold_publication *publications[BATCH]; /* NULL: not approved */
    struct evd_based_resolution *choices[BATCH];      /* NULL: no reconciler has made any */
    evd_uuid reconcilers[BATCH];                      /* who made those choices */
    struct evd_comparison comparison;                 /* reused for each study */
    size_t answers, differing, dormant;
    struct evd_outcome outcome;
};

/* Approval never overrides a reconciler's unfinished work, an accepted query or a retraction, and skips additions that
 * nobody looked for. */
static bool is_unattended(const struct evd_call *call, const struct evd_task_reads *read) {
    const struct evd_gold_task *task = read->task;
    return read->outcome.code == EVD_OK && read->study->bulk_lock == NULL &&
           evd_task_state_of(read->study, task->form) == EVD_TASK_OPEN &&
           evd_task_left_to_reconciler(read->study, task->form) == 0 &&
           !evd_editor_claim_excludes(task->claim, evd_uuid_nil(), call->now_ms) &&
           !evd_assignment_is_live(task->assignment, call->now_ms) && task->review == NULL &&
           task->queries.count == 0 && evd_uuid_is_nil(task->retraction) &&
           evd_uuid_is_nil(task->gold) == evd_uuid_is_nil(task->settled_for);
}

static struct evd_gold_snapshot snapshot_of(const struct evd_comparison *comparison, struct evd_uuids inputs,
                                            evd_uuid publisher) {
    return (struct evd_gold_snapshot){.inputs = inputs,
                                      .by_value = true,
                                      .scores_all = true,
                                      .by_outcome = comparison->rules == EVD_RULES_CURRENT,
                                      .arms = comparison->arms,
                                      .by_duty = comparison->by_duty,
                                      .form_version = evd_definition_version(comparison->definition)->seq,
                                      .published_by = publisher};
}

struct approval {
    struct evd_gold_publication *publication; /* NULL: it is left to a reconciler */
    bool differs;
    size_t retained; /* earlier final answers that are kept although nothing compares them */
};

static bool hides_dispute(struct evd_call *call, struct evd_comparison comparison, struct evd_gold_answers gold,
                          const struct evd_earlier_gold *earlier) {
    struct evd_arena *arena = evd_call_arena(call);
    if (comparison.published != NULL) comparison.definition = comparison.published; /* which says what is removed */
    const struct evd_candidate final = {
        .coverage.sought_seq = evd_gold_sought_seq(earlier->snapshot, evd_gold_inputs_read(call, earlier->snapshot),
                                                   comparison.history, arena)};
    evd_comparison_versions_read(call, &comparison, &final, 1);
    evd_comparison_versions_read(call, &comparison, earlier->compared.candidates, earlier->compared.candidate_count);
    evd_comparison_versions_read(call, &comparison, comparison.candidates, comparison.candidate_count);
    return evd_approval_hides_dispute(&comparison, gold, &earlier->compared, final.coverage.sought_seq, arena);
}

/*
 * Decides whether one task can be approved. `choices` are the reconciler's behind its current gold, or NULL. An
 * imported review keeps its numbers as they are, and the checks list the impossible ones.
 */
static struct approval read_approval(struct evd_call *call, const struct evd_task_reads *read,
                                     struct evd_comparison *comparison, const struct evd_resolution *choices,
                                     struct evd_gold_snapshot snapshot, bool is_imported) {
    struct evd_arena *arena = evd_call_arena(call);
    struct evd_errors errors;
    evd_errors_init(&errors, arena);
    evd_compare(comparison, choices, &errors);
    struct evd_gold_answers gold = evd_resolve(comparison, choices, true, &errors);
    if (errors.total > 0) return (struct approval){.differs = true};
    const struct evd_earlier_gold earlier = evd_earlier_gold_read(call, read, comparison);
    if (evd_approval_overrides_reconciler(comparison, gold, earlier.answers, arena) ||
        (choices != NULL && hides_dispute(call, *comparison, gold, &earlier)))
        return (struct approval){.differs = true};
    if (!is_imported) evd_event_counts_check(comparison->definition, gold.answers, gold.count, &errors);
    if (errors.total > 0) return (struct approval){0};
    const size_t resolved = gold.count;
    if (comparison->by_duty) gold = evd_gold_retain(gold, earlier.answers, comparison->definition, arena);
    if (gold.count > EVD_LIMIT_PINS ||
        !evd_approval_has_enough_reviewers(comparison, gold, earlier.answers, read->form->capacity->target, arena))
        return (struct approval){0};
    struct evd_gold_publication *publication =
        evd_gold_read(call, read, comparison, gold, snapshot, (struct evd_uuids){0});
    const bool awaits_check = !is_imported && evd_gold_lacks_checks(publication, read->form);
    return (struct approval){.publication = awaits_check ? NULL : publication, .retained = gold.count - resolved};
}

struct evd_gold_publication *evd_gold_read_unanimous(struct evd_call *call, const struct evd_task_reads *read,
                                                     struct evd_comparison *comparison, struct evd_uuids inputs,
                                                     evd_uuid publisher) {
    comparison->arms = evd_arm_lineup_read(call, read->task->gold, inputs);
    return read_approval(call, read, comparison, NULL, snapshot_of(comparison, inputs, publisher), true).publication;
}

/*
 * Carries the reconciler's choices behind the current gold over to the new one, under her name. Returns false if she
 * has saved since without completing.
 */
static bool carry_choices(struct evd_call *call, struct batch *batch, size_t at, struct evd_gold_snapshot *snapshot) {
    const struct evd_task_reads *read = &batch->reads[at];
    const struct evd_gold_snapshot *gold;
    if (evd_uuid_is_nil(read->task->saved)) return true;
    EVD_WANT(call, GOLD_SNAPSHOT, read->task->gold, &gold);
    evd_reader_fetch(call);
    if (gold == NULL || !evd_uuid_equal(gold->saved, read->task->saved)) return false;
    if (evd_gold_withdrawal_read(call, gold, batch->comparison.history, UINT64_MAX)) return true;
    const struct evd_resolution_basis basis = {.inputs = snapshot->inputs,
                                               .by_value = snapshot->by_value,
                                               .scores_all = snapshot->scores_all,
                                               .by_outcome = snapshot->by_outcome,
                                               .arms = snapshot->arms};
    struct evd_based_resolution choices =
        evd_resolution_read(call, (struct evd_resolution_source){.study = read->study, .form = read->form}, basis);
    choices.basis = basis; /* a choice stays valid unless it is disputed, even if its row changed */
    batch->choices[at] = evd_arena_copy(evd_call_arena(call), &choices, sizeof choices);
    snapshot->saved = evd_reconciliation_version_id(read, call->command_id);
    snapshot->by_consensus = gold->by_consensus;
    snapshot->with_token = gold->with_token;
    snapshot->published_by = batch->reconcilers[at] = gold->published_by; /* withdrawing her work retracts it */
    return true;
}

static void prepare(struct evd_call *call, struct evd_phase_step *step, size_t at) {
    struct batch *batch = step->reads;
    const struct evd_task_reads *read = &batch->reads[at];
    struct evd_comparison *comparison = &batch->comparison;
    struct evd_uuids inputs = evd_task_inputs_read(call, read->study, read->task->form);
    comparison->reconciled_seq = evd_reconciled_seq_read(call, read->study, read->form);
    if (inputs.count == 0 || evd_candidates_read(call, inputs, comparison).code != EVD_OK) {
        batch->answers = BATCH_ANSWERS; /* ends the batch, because the memory used is unknown */
        return;
    }
    comparison->row_count = 0;
    comparison->arms = evd_arm_lineup_read(call, read->task->gold, inputs);
    struct evd_gold_snapshot snapshot = snapshot_of(comparison, inputs, step->operation->requested_by);
    if (carry_choices(call, batch, at, &snapshot)) {
        const struct approval approval =
            read_approval(call, read, comparison, batch->choices[at] == NULL ? NULL : &batch->choices[at]->resolution,
                          snapshot, false);
        batch->publications[at] = approval.publication;
        batch->differing += approval.differs;
        batch->answers += approval.retained;
    }
    batch->answers += comparison->row_count > 0 ? comparison->row_count : comparison->candidates[0].count;
}

static struct evd_outcome refuse_requester(const struct evd_membership *requester, const struct evd_form *form) {
    if (evd_approval_is_allowed(requester, form)) return evd_ok();
    return evd_refused(EVD_REASON_PERMISSION, EVD_TEXT("Only an administrator can finalise all studies of this form, "
                                                       "unless it allows consensus."));
}

/* The counts tell whether hidden answers agree. A reconciler approves only what she could finalise by hand. */
static bool may_compare(const struct evd_membership *requester, const struct evd_study *study,
                        const struct evd_form *form) {
    return evd_answers_are_visible(requester, study, form->base.id, EVD_ANY_ANSWERS) &&
           (evd_authority_has(requester, EVD_CAN_ADMINISTER) ||
            evd_task_refuse_reviewer(study, form, requester->investigator).code == EVD_OK);
}

static void batch_read(struct evd_call *call, struct evd_phase_step *step) {
    const struct evd_value form = {.kind = EVD_VALUE_UUID,
                                   .uuid = ((const struct evd_gold_approval *)step->state)->form};
    struct batch *batch = EVD_PHASE_READS(call, step, batch);
    evd_sweep_read(call, step,
                   (struct evd_scan){.index = EVD_INDEX_open_tasks, .equal = &form, .equal_count = 1, .limit = BATCH});
    for (size_t i = 0; i < step->count; i++)
        EVD_WANT(call, STUDY, ((const struct evd_task_entry *)step->records[i])->study, &batch->studies[i]);
    const struct evd_workflow *workflow = evd_workflow_read(call);
    const struct evd_form *head = evd_bound_form(workflow, form.uuid);
    const bool is_admin = evd_authority_has(step->requester, EVD_CAN_ADMINISTER);
    if (head != NULL && !is_admin) batch->outcome = refuse_requester(step->requester, head);
    if (batch->outcome.code != EVD_OK) return;
    if (head != NULL) batch->comparison = evd_comparison_read(call, head);
    for (size_t i = 0; i < step->count; i++) {
        const struct evd_definition *earlier = batch->comparison.pinned;
        /* That this study has a task would reveal a hidden vote, so it is treated as dormant. */
        if ((evd_blinding_is_strict(step->requester) || !is_admin) &&
            !evd_form_work_is_visible(step->requester, workflow, batch->studies[i], form.uuid)) {
            batch->dormant++;
            continue;
        }
        batch->dormant +=
            !evd_position_counts(evd_study_form_position(workflow, form.uuid, batch->studies[i], evd_call_arena(call)));
        batch->reads[i] = evd_task_read_of(call, workflow, batch->studies[i], form.uuid);
        if (evd_outcome_entry_of(batch->reads[i].outcome.code)->retryable) batch->outcome = batch->reads[i].outcome;
        if (is_unattended(call, &batch->reads[i]) &&
            may_compare(step->requester, batch->studies[i], batch->reads[i].form))
            prepare(call, step, i);
        /* End the batch early if it is large, or has read further form versions: an attempt may hold only a few. */
        if (batch->answers >= BATCH_ANSWERS || batch->choices[i] != NULL ||
            (earlier != NULL && earlier != batch->comparison.pinned))
            step->count = i + 1;
    }
}

static struct evd_outcome batch_refuse(struct evd_call *call, struct evd_phase_step *step) {
    (void)call;
    return ((const struct batch *)step->reads)->outcome;
}

static bool batch_derive(struct evd_call *call, struct evd_phase_step *step) {
    const struct batch *batch = step->reads;
    struct evd_approval_counts *counts = step->operation->result->approval =
        EVD_CHANGE(call, approval_counts, step->operation->result->approval);
    size_t approved = 0;
    for (size_t i = 0; i < step->count; i++) {
        if (batch->publications[i] == NULL || evd_sweep_note_future(call, step, batch->studies[i])) continue;
        approved++;
        if (step->operation->dry_run) continue;
        if (batch->choices[i] != NULL)
            evd_reconciliation_version_write(call, &batch->reads[i], batch->choices[i], batch->reconcilers[i]);
        evd_gold_write(call, &batch->reads[i], batch->publications[i]);
        evd_study_update_write(call, batch->reads[i].update);
    }
    counts->approved += (int64_t)approved;
    counts->differing += (int64_t)batch->differing;
    counts->skipped += (int64_t)(step->count - approved - batch->differing - batch->dormant);
    return evd_sweep_advance(call, step, 0, 0);
}

const struct evd_operation_plan evd_plan_gold_approval = {
    .kind = EVD_OPERATION_GOLD_APPROVAL,
    .state = &evd_type_gold_approval,
    .needs = EVD_CAN_SEE_OTHERS,
    .phases = EVD_PHASES({EVD_PHASE_SWEEPING, true, batch_read, batch_refuse, batch_derive}),
};

static void approve_read(struct evd_call *call) {
    EVD_WANT(call, FORM, call->ids.form, &call->state);
}

static struct evd_outcome approve_refuse(struct evd_call *call) {
    if (call->state == NULL) return evd_outcome_of(EVD_NOT_FOUND);
    return refuse_requester(call->membership, call->state);
}

static void approve_derive(struct evd_call *call) {
    const struct evd_approve_unanimous_request *request = call->request;
    const struct evd_gold_approval state = {.form = call->ids.form};
    struct evd_operation_start start = {.state = &state,
                                        .dry_run = request->dry_run,
                                        .result = EVD_NEW(evd_call_arena(call), struct evd_operation_result)};
    start.result->approval = EVD_NEW(evd_call_arena(call), struct evd_approval_counts);
    evd_receipt_of_operation(call, evd_operation_begin(call, &evd_plan_gold_approval, start));
}

const struct evd_command evd_command_approve_unanimous = {
    .name = "ApproveUnanimous",
    .method = EVD_COMMAND_POST,
    .path = EVD_TASKS_PATH "/tasks/approve",
    .needs = EVD_CAN_SEE_OTHERS,
    .scope = EVD_WRITES_DEFINITIONS,
    .body_limit_bytes = EVD_LIMIT_COMMAND_BODY_BYTES,
    .request = &evd_type_approve_unanimous_request,
    .answer = &evd_type_operation_view,
    .commit = EVD_COMMIT_OPERATION,
    .read = approve_read,
    .refuse = approve_refuse,
    .derive = approve_derive,
};
