/* A reconciler's autosave, Save and Complete. Each carries the whole resolution. */
#include "commands/draft/draft.h"
#include "commands/gold/gold.h"
#include "evidenced/commands/table.h"
#include "evidenced/domain/reconciliation/event_counts.h"
#include "evidenced/domain/reconciliation/retention.h"
#include "evidenced/migrations/readers/old_notes.h"
#include "evidenced/records/bson.h"
#include "evidenced/runtime/level.h"

struct reconciling {
    struct evd_task_reads read;
    struct evd_reconciliation_draft *draft;      /* mutable; version 0 when none is stored */
    const struct evd_reconciliation_draft *copy; /* the kept copy of the last such request that was refused */
    struct evd_based_resolution based;           /* the request's resolution, with its basis */
    struct evd_comparison comparison;
    struct evd_errors errors;
    evd_uuid current_etag, version;
    struct evd_outcome outcome;
    struct evd_gold_publication *publication; /* NULL for a Save */
    struct evd_partners partners;             /* the reviewers, if they reconcile by consensus */
};

static evd_uuid copy_id(const struct evd_call *call) {
    return evd_refused_resolution_id(call, call->command == &evd_command_put_reconciliation_draft);
}

/* `given` is the request's resolution, or NULL. */
static void draft_read(struct evd_call *call, struct evd_resolution *given) {
    if (given != NULL)
        evd_changes_prepare(given->answers.items, given->answers.count, evd_call_level(call), call->arena);
    struct reconciling *state = EVD_CALL_STATE(call, reconciling);
    const struct evd_reconciliation_draft *stored,
        fresh = {.base.id = evd_reconciliation_draft_id(call->ids.study, call->ids.form, call->caller)};
    EVD_WANT(call, RECONCILIATION_DRAFT, fresh.base.id, &stored);
    EVD_WANT(call, RECONCILIATION_DRAFT, copy_id(call), &state->copy);
    state->read = evd_task_read(call);
    state->draft = EVD_CHANGE(call, reconciliation_draft, stored == NULL ? &fresh : stored);
}

/* Finds which choices of the request's resolution are stale, by comparing it with the resolution that it replaces. */
static void read_basis(struct evd_call *call, const struct evd_resolution *resolution,
                       struct evd_resolution_basis basis, bool is_foreign) {
    struct reconciling *state = call->state;
    const struct evd_resolution_source source = {
        .study = state->read.study, .form = state->read.form, .draft = state->draft};
    state->based = evd_resolution_read_next(call, source, basis, resolution, is_foreign);
}

/* A refused resolution is stored beside the draft, which may hold another tab's work. */
static void keep_copy(struct evd_call *call, struct evd_resolution *resolution, evd_uuid base_version) {
    const struct reconciling *state = call->state;
    const struct evd_reconciliation_draft fresh = {.base.id = copy_id(call)};
    struct evd_draft_content content = evd_resolution_content(resolution);
    if (!evd_authority_has(call->membership, EVD_CAN_SEE_OTHERS) || call->outcome.reason == EVD_REASON_WRITER_FLOOR)
        return;
    if (state->read.task == NULL || state->read.task->generation == 0) return;
    if (evd_draft_refuse_size(call, &content).code != EVD_OK) return;
    struct evd_reconciliation_draft *copy =
        EVD_CHANGE(call, reconciliation_draft, state->copy == NULL ? &fresh : state->copy);
    copy->resolution = resolution;
    copy->base_version = base_version;
    EVD_PUT_RECORD(call, reconciliation_draft, copy);
}

/* Autosave. The draft is personal, so it is stored even after the claim is lost. A null resolution discards it. */

static void autosave_read(struct evd_call *call) {
    const struct evd_reconciliation_draft_request *request = call->request;
    draft_read(call, request->resolution);
    const struct reconciling *state = call->state;
    const struct evd_gold_task *task = state->read.task;
    if (task == NULL || request->resolution == NULL) return;
    struct evd_resolution_basis basis = evd_task_basis(task);
    const struct evd_resolution_basis *own = state->draft->basis;
    /*
     * If the tab still shows the draft's older candidates, the draft keeps them as its basis. Its pairings of instances
     * can then be carried over to the new candidates later.
     */
    if (own != NULL && !evd_uuids_match(own->inputs, basis.inputs) &&
        evd_uuid_equal(request->resolution->inputs, evd_input_etag(own->inputs)))
        basis = (struct evd_resolution_basis){.inputs = own->inputs,
                                              .by_value = own->by_value,
                                              .scores_all = own->scores_all,
                                              .by_outcome = own->by_outcome,
                                              .arms = own->arms};
    read_basis(call, request->resolution, basis, request->generation < task->inputs_since);
}

static bool is_repeated(struct evd_call *call, const struct evd_reconciliation_draft *draft) {
    const struct evd_reconciliation_draft_request *request = call->request;
    if (draft->base.version != request->draft_etag + 1) return false;
    if (draft->resolution == NULL || request->resolution == NULL) return draft->resolution == request->resolution;
    if (draft->checked.count != request->checked.count ||
        (draft->checked.count > 0 &&
         memcmp(draft->checked.items, request->checked.items, draft->checked.count * sizeof(evd_uuid)) != 0))
        return false;
    return evd_bson_equal(&evd_type_resolution, draft->resolution, request->resolution, evd_call_arena(call));
}

static struct evd_outcome draft_refuse(struct evd_call *call) {
    const struct evd_reconciliation_draft_request *request = call->request;
    const struct reconciling *state = call->state;
    if (state->read.task == NULL || state->read.task->generation == 0) return evd_outcome_of(EVD_NOT_FOUND);
    if (request->draft_etag != state->draft->base.version && !is_repeated(call, state->draft))
        return evd_stale_number(call, "draft", request->draft_etag, state->draft->base.version);
    if (request->resolution == NULL) return evd_ok();
    const struct evd_outcome checker = evd_task_refuse_checker(call, &state->read, request->checked);
    if (checker.code != EVD_OK) return checker;
    struct evd_draft_content content = evd_resolution_content(request->resolution);
    return evd_draft_refuse_size(call, &content);
}

static void draft_keep(struct evd_call *call) {
    const struct evd_reconciliation_draft_request *request = call->request;
    if (request->resolution != NULL) keep_copy(call, request->resolution, request->base_version);
}

static void draft_derive(struct evd_call *call) {
    const struct evd_reconciliation_draft_request *request = call->request;
    const struct reconciling *state = call->state;
    struct evd_gold_task *task = state->read.task;
    struct evd_reconciliation_draft_receipt receipt = {
        .draft_etag = request->draft_etag + 1,
        .claim_held =
            evd_editor_claim_check(task->claim, task->generation, call->caller, request->generation).code == EVD_OK};
    evd_call_receipt(call, &evd_type_reconciliation_draft_receipt, &receipt);
    if (is_repeated(call, state->draft)) return;
    state->draft->resolution = request->resolution;
    state->draft->checked = request->resolution == NULL ? ((struct evd_uuids){0}) : request->checked;
    state->draft->basis = request->resolution == NULL ? NULL : EVD_CHANGE(call, resolution_basis, &state->based.basis);
    state->draft->base_version = request->base_version;
    EVD_PUT_RECORD(call, reconciliation_draft, state->draft);
    if (!receipt.claim_held || state->read.study->bulk_lock != NULL) return;
    bool starts = task->assignment != NULL && task->assignment->expires_at != 0;
    if (!starts && task->claim->expires_at - call->now_ms > EVD_EDITOR_LEASE_MS / 2) return;
    evd_task_touch(call, task);
    state->read.study->maintenance_sequence++;
    evd_study_update_write(call, state->read.update);
}

const struct evd_command evd_command_put_reconciliation_draft = {
    .name = "PutReconciliationDraft",
    .method = EVD_COMMAND_PUT,
    .path = EVD_TASK_PATH "/task/draft",
    .needs = EVD_CAN_SEE_OTHERS,
    .commit = EVD_COMMIT_SWAP,
    .scope = EVD_WRITES_CLAIMS,
    .body_limit_bytes = EVD_LIMIT_COMMAND_BODY_BYTES,
    .request = &evd_type_reconciliation_draft_request,
    .answer = &evd_type_reconciliation_draft_receipt,
    .outcomes = EVD_OUTCOMES(EVD_STALE_BASE, EVD_SIZE_LIMIT_EXCEEDED),
    .read = autosave_read,
    .refuse = draft_refuse,
    .keep = draft_keep,
    .derive = draft_derive,
};

/* Save and Complete. */

evd_uuid evd_reconciliation_version_id(const struct evd_task_reads *read, evd_uuid command_id) {
    return evd_made_id("reconciliationVersion", evd_task_id(read->study->base.id, read->task->form), command_id, 0);
}

void evd_reconciliation_version_write(struct evd_call *call, const struct evd_task_reads *read,
                                      const struct evd_based_resolution *choices, evd_uuid author) {
    struct evd_reconciliation_version version = {.base.id = evd_reconciliation_version_id(read, call->command_id),
                                                 .study = read->study->base.id,
                                                 .form = read->task->form,
                                                 .author = author,
                                                 .previous = read->task->saved,
                                                 .inputs = choices->basis.inputs,
                                                 .resolution = EVD_CHANGE(call, resolution, &choices->resolution),
                                                 .basis = EVD_CHANGE(call, resolution_basis, &choices->basis),
                                                 .saved_at = call->now_ms};
    EVD_INSERT_RECORD(call, reconciliation_version, &version);
    read->task->saved = version.base.id;
}

static bool completes(const struct evd_call *call) {
    return call->command == &evd_command_complete_reconciliation;
}

/* StaleBase with the reason `goldChanged` or `inputsChanged`. */
static struct evd_outcome changed(struct evd_call *call, const char *base, evd_uuid declared, evd_uuid current) {
    struct evd_outcome outcome = evd_stale_id(call, base, declared, current);
    outcome.members = evd_text_print(evd_call_arena(call), EVD_TEXT_FMT ",\"reason\":\"%sChanged\"",
                                     EVD_TEXT_ARG(outcome.members), base);
    return outcome;
}

static struct evd_outcome refuse_bases(struct evd_call *call, const struct reconciling *state) {
    const struct evd_reconcile_request *request = call->request;
    const struct evd_gold_task *task = state->read.task;
    struct evd_outcome claim = evd_task_refuse_unclaimed(call, &state->read, request->generation);
    bool needs_current = completes(call) && !request->complete_anyway;
    if (!evd_uuid_equal(request->base_gold, task->gold)) return changed(call, "gold", request->base_gold, task->gold);
    if (claim.code != EVD_OK) return claim;
    if (!evd_uuid_equal(request->inputs, evd_input_etag(task->inputs)) ||
        (needs_current && !evd_uuid_equal(request->inputs, state->current_etag)))
        return changed(call, "inputs", request->inputs, state->current_etag);
    if (!evd_uuid_equal(request->base_version, task->saved))
        return evd_stale_id(call, "task", request->base_version, task->saved);
    if (state->draft->resolution != NULL && request->draft_etag != state->draft->base.version)
        return evd_stale_number(call, "draft", request->draft_etag, state->draft->base.version);
    return evd_outcome_of(task->inputs.count == 0 ? EVD_STORE_IS_CORRUPT : EVD_OK);
}

static bool is_consensus(const struct evd_call *call, const struct reconciling *state) {
    return completes(call) && evd_task_reviewer(state->read.study, call->ids.form, call->caller)->version_seq > 0;
}

static struct evd_text reason_of(const struct evd_reconcile_request *request) {
    const struct evd_text none = {0};
    return request->reason.size_bytes == 0 || evd_text_trim(request->reason).size_bytes == 0 ? none : request->reason;
}

static struct evd_outcome refuse_unchecked(struct evd_call *call, struct reconciling *state) {
    const struct evd_reconcile_request *request = call->request;
    const struct evd_checkables items = evd_gold_checkables(state->publication);
    if (items.count > EVD_LIMIT_CHECKS && (request->checked.count > 0 || !request->leaves_unchecked))
        return evd_size_exceeded(evd_call_arena(call), EVD_LIMIT_CHECKS, "items to check");
    if (evd_gold_lacks_checks(state->publication, state->read.form) && !request->leaves_unchecked)
        evd_checkables_note_open(items, &state->errors);
    return evd_errors_outcome(&state->errors);
}

/* Which answer heads to read follows from the validated result, so the checks run between the reads. */
static struct evd_outcome prepare(struct evd_call *call, struct reconciling *state) {
    const struct evd_reconcile_request *request = call->request;
    if (state->read.outcome.code != EVD_OK) return state->read.outcome;
    state->current_etag = evd_input_etag(evd_task_inputs_read(call, state->read.study, call->ids.form));
    state->version = evd_reconciliation_version_id(&state->read, call->command_id);
    struct evd_outcome outcome = refuse_bases(call, state);
    if (outcome.code == EVD_OK) outcome = evd_task_refuse_checker(call, &state->read, request->checked);
    if (outcome.code != EVD_OK) return outcome;
    if (is_consensus(call, state)) evd_task_want_partners(call, &state->read, &state->partners);
    state->comparison = evd_task_comparison_read(call, state->read.study, state->read.form);
    outcome = evd_candidates_read(call, state->read.task->inputs, &state->comparison);
    if (outcome.code != EVD_OK) return outcome;
    read_basis(call, request->resolution, evd_task_basis(state->read.task), false);
    evd_comparison_use_basis(&state->comparison, &state->based.basis);
    evd_errors_init(&state->errors, evd_call_arena(call));
    evd_compare(&state->comparison, request->resolution, &state->errors);
    struct evd_gold_answers gold =
        evd_resolve(&state->comparison, request->resolution, completes(call), &state->errors);
    if (completes(call) && state->errors.total == 0)
        evd_event_counts_check(state->comparison.definition, gold.answers, gold.count, &state->errors);
    if (completes(call) && state->comparison.by_duty && state->read.form->published_seq > 1)
        gold = evd_gold_retain(gold, evd_earlier_gold_read(call, &state->read, &state->comparison).answers,
                               state->comparison.definition, evd_call_arena(call));
    if (gold.count > EVD_LIMIT_PINS) return evd_size_exceeded(evd_call_arena(call), EVD_LIMIT_PINS, "gold answers");
    if (completes(call)) evd_choices_check(&state->comparison, &state->based, &state->errors);
    if (state->errors.total > 0 || !completes(call)) return evd_errors_outcome(&state->errors);
    state->publication = evd_gold_read(
        call, &state->read, &state->comparison, gold,
        (struct evd_gold_snapshot){.inputs = state->read.task->inputs,
                                   .saved = state->version,
                                   .by_value = state->based.basis.by_value,
                                   .scores_all = state->based.basis.scores_all,
                                   .by_outcome = state->based.basis.by_outcome,
                                   .arms = state->based.basis.arms,
                                   .by_duty = state->comparison.by_duty,
                                   .form_version = evd_definition_version(state->comparison.definition)->seq,
                                   .published_by = call->caller,
                                   .with_token = evd_call_uses_token(call),
                                   .reason = reason_of(request),
                                   .by_consensus = is_consensus(call, state),
                                   .completed_anyway = !evd_uuid_equal(request->inputs, state->current_etag)},
        request->checked);
    return refuse_unchecked(call, state);
}

static void save_read(struct evd_call *call) {
    const struct evd_reconcile_request *request = call->request;
    draft_read(call, request->resolution);
    struct reconciling *state = call->state;
    state->outcome = prepare(call, state);
}

static struct evd_outcome save_refuse(struct evd_call *call) {
    return ((const struct reconciling *)call->state)->outcome;
}

static void save_keep(struct evd_call *call) {
    const struct evd_reconcile_request *request = call->request;
    keep_copy(call, request->resolution, request->base_version);
}

static void save_derive(struct evd_call *call) {
    const struct evd_reconcile_request *request = call->request;
    const struct reconciling *state = call->state;
    struct evd_gold_task *task = state->read.task;
    evd_reconciliation_version_write(call, &state->read, &state->based, call->caller);
    state->draft->base_version = state->version;
    task->settled_for = evd_uuid_nil();
    state->draft->resolution = NULL;
    state->draft->basis = NULL;
    if (completes(call))
        state->draft->checked = (struct evd_uuids){0};
    else if (request->checked.count > 0)
        state->draft->checked = request->checked;
    EVD_PUT_RECORD(call, reconciliation_draft, state->draft);
    evd_task_touch(call, task);
    if (state->publication != NULL) evd_gold_write(call, &state->read, state->publication);
    if (state->partners.count > 0)
        evd_notify_consensus(call, &state->partners, state->read.form->bound_stages.items[0],
                             (struct evd_recorded_consensus){.form = call->ids.form, .gold = task->gold});
    evd_task_write(call, &state->read, state->draft->base.version);
}

#define RECONCILE(command_name, tail)                                                                                  \
    EVD_TASK_COMMAND(command_name, tail, EVD_CAN_SEE_OTHERS, reconcile_request, task_receipt),                         \
        .outcomes = EVD_TASK_OUTCOMES(EVD_TASK_HELD, EVD_STALE_BASE, EVD_VALIDATION_FAILED, EVD_SIZE_LIMIT_EXCEEDED,   \
                                      EVD_FORM_VERSION_NOT_RENDERABLE),                                                \
        .read = save_read, .refuse = save_refuse, .keep = save_keep, .derive = save_derive

const struct evd_command evd_command_save_reconciliation = {RECONCILE("SaveReconciliation", "/task/save")};
const struct evd_command evd_command_complete_reconciliation = {RECONCILE("CompleteReconciliation", "/task/complete")};
