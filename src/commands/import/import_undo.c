/*
 * Undo an import: begin the operation; and the steps back, which an import that cannot go on takes too.
 *
 * A study is taken away when it is as imports left it: not changed by anybody, no other import nor batch was matched to
 * it, and nobody has a session on it. What an import had only found there is left to whoever brought it. A first
 * autosave makes a session without writing the Study, so a batch is looked at again when every call that began before
 * it was taken away has ended: a study that got a session meanwhile comes back. So it goes from the last batch to the
 * first: take away, wait, look again.
 */
#include "commands/import/import.h"
#include "evidenced/domain/studies/study.h"
#include "evidenced/records/keys.h"
#include "evidenced/runtime/bulk_lock.h"
#include "evidenced/workflow/operation_view.h"

/* What stayed may go now: whoever was matched to it may have been undone since. */
static bool is_undone(const struct evd_operation *undo) {
    return undo != NULL && (undo->status.value == EVD_OPERATION_RUNNING || undo->stayed == 0);
}

/* The import names only its first undo, which dates it in every export of an earlier time. */
static const struct evd_operation *final_undo_read(struct evd_call *call, const struct evd_operation *first) {
    if (first == NULL || is_undone(first)) return first;
    const struct evd_operation **undos;
    const size_t count = evd_import_undos_read(call, first->undoes, &undos);
    for (size_t i = 0; i < count; i++)
        if (undos[i]->status.value != EVD_OPERATION_REFUSED && is_undone(undos[i])) return undos[i];
    return first;
}

struct evd_undo_request evd_undo_request_read(struct evd_call *call) {
    struct evd_undo_request request = {0};
    EVD_WANT(call, OPERATION, call->ids.operation, &request.import);
    evd_reader_fetch(call);
    if (request.import != NULL) EVD_WANT(call, OPERATION, request.import->undone_by, &request.undo);
    evd_reader_fetch(call);
    request.undo = final_undo_read(call, request.undo);
    return request;
}

struct evd_outcome evd_undo_refuse(struct evd_call *call, struct evd_undo_request request) {
    const struct evd_operation *import = request.import;
    if (import == NULL || import->kind.value != EVD_OPERATION_IMPORT) return evd_outcome_of(EVD_NOT_FOUND);
    if (import->status.value == EVD_OPERATION_RUNNING) return evd_invalid(call, "", EVD_ERROR_NOT_SETTLED);
    if (import->status.value != EVD_OPERATION_SUCCEEDED || import->dry_run)
        return evd_invalid(call, "", EVD_ERROR_NOTHING_TO_UNDO);
    if (is_undone(request.undo)) return evd_invalid(call, "", EVD_ERROR_ALREADY_UNDONE);
    return evd_bulk_lock_refuse_project(call);
}

static void begin_read(struct evd_call *call) {
    struct evd_undo_request *state = EVD_CALL_STATE(call, evd_undo_request);
    *state = evd_undo_request_read(call);
}

static struct evd_outcome begin_refuse(struct evd_call *call) {
    return evd_undo_refuse(call, *(const struct evd_undo_request *)call->state);
}

static void begin_derive(struct evd_call *call) {
    struct evd_operation *import = EVD_CHANGE(call, operation, ((const struct evd_undo_request *)call->state)->import);
    struct evd_operation undo = {.base.id = call->made,
                                 .kind = evd_name_of(EVD_OPERATION_IMPORT_UNDO),
                                 .status = evd_name_of(EVD_OPERATION_RUNNING),
                                 .phase = evd_name_of(EVD_PHASE_UNDOING),
                                 .requested_by = call->caller,
                                 .command_id = call->command_id,
                                 .requested_at = call->now_ms,
                                 .generation = 1,
                                 .batch_count = import->batch_count,
                                 .row_count = import->added,
                                 .undoes = import->base.id};
    struct evd_open_operation open = {.base.id = call->made, .operation = call->made, .project = call->ids.project};
    if (evd_uuid_is_nil(import->undone_by)) import->undone_by = call->made;
    EVD_INSERT_RECORD(call, operation, &undo);
    EVD_INSERT_RECORD(call, open_operation, &open);
    EVD_REPLACE_RECORD(call, operation, import); /* also if unchanged, so that two undos cannot begin at once */
    struct evd_operation_view view = evd_operation_view_of(call, &undo);
    evd_call_receipt(call, &evd_type_operation_view, &view);
}

const struct evd_command evd_command_undo_import = {
    .name = "UndoImport",
    .method = EVD_COMMAND_POST,
    .path = "/v1/projects/{project}/imports/{operation}/undo",
    .needs = EVD_CAN_ADMINISTER,
    .commit = EVD_COMMIT_OPERATION,
    .scope = EVD_WRITES_OPERATION,
    .answer = &evd_type_operation_view,
    .outcomes = EVD_OUTCOMES(EVD_VALIDATION_FAILED, EVD_FENCED),
    .read = begin_read,
    .refuse = begin_refuse,
    .derive = begin_derive,
};

struct undo_step {
    struct evd_batch_reads reads;
    struct evd_batch_undo undo;
    const struct evd_study_update **restored; /* by row: removed studies that got a session meanwhile */
    struct evd_identities identities;         /* of those */
};

static bool is_undo(const struct evd_step *step) {
    return !evd_uuid_is_nil(step->driven->stand.undoes);
}

static evd_uuid undone_import(const struct evd_call *call) {
    const struct evd_step *step = evd_step_of(call);
    return is_undo(step) ? step->driven->stand.undoes : call->ids.operation;
}

static struct evd_outcome step_refuse(struct evd_call *call) {
    return evd_batch_refuse(call, &((const struct undo_step *)call->state)->reads);
}

/* Take away. */

static void take_read(struct evd_call *call) {
    struct undo_step *state = EVD_CALL_STATE(call, undo_step);
    evd_batch_read(call, &state->reads, undone_import(call));
    if (state->reads.batch != NULL) evd_batch_undo_read(call, &state->undo, state->reads.batch);
}

static void write_results(struct evd_call *call, struct evd_import_batch *results) {
    if (!is_undo(evd_step_of(call))) {
        results->rolled_back_at = evd_stamp_ms(call->stamp);
        EVD_REPLACE_RECORD(call, import_batch, results);
        return;
    }
    struct evd_import_batch own = {.base.id = evd_import_batch_id(call->ids.operation, (uint64_t)results->number),
                                   .operation = call->ids.operation,
                                   .number = results->number};
    own.rows.items = results->rows.items;
    own.rows.count = results->rows.count;
    EVD_INSERT_RECORD(call, import_batch, &own);
}

static void settle_if_last(const struct evd_call *call, struct evd_operation *operation) {
    if (operation->next_batch < 2 * operation->batch_count) return;
    evd_operation_settle(call, operation,
                         operation->refusal.bytes == NULL ? EVD_OPERATION_SUCCEEDED : EVD_OPERATION_REFUSED);
}

static void take_derive(struct evd_call *call) {
    struct undo_step *state = call->state;
    struct evd_operation *operation = EVD_CHANGE(call, operation, state->reads.operation);
    struct evd_import_batch *results = evd_batch_results(call, state->reads.batch);
    int64_t gone = 0;
    evd_batch_undo_write(call, &state->undo);
    results->rows.count = 0;
    for (size_t i = 0; i < state->reads.batch->rows.count; i++) {
        struct evd_import_row row = results->rows.items[i];
        /* An undo lists only what it removed or left; an import that rolls back keeps all its rows. */
        if (evd_batch_undo_report(&state->undo, i, &row) || !is_undo(evd_step_of(call)))
            results->rows.items[results->rows.count++] = row;
        gone += row.result.value == EVD_ROW_REMOVED;
        operation->stayed += row.result.value == EVD_ROW_STAYED;
    }
    operation->removed += gone;
    operation->next_batch += gone > 0 ? 1 : 2; /* nothing was taken away: nothing to look at again */
    settle_if_last(call, operation);
    write_results(call, results);
    evd_step_write(call, &state->reads, operation);
}

#define TAKE_BACK                                                                                                      \
    .commit = EVD_COMMIT_TXN, .scope = EVD_WRITES_OPERATION, .answer = &evd_type_step_receipt, .read = take_read,      \
    .refuse = step_refuse, .derive = take_derive, .arena_bytes = EVD_LIMIT_IMPORT_ARENA_BYTES

const struct evd_command evd_command_undo_import_batch = {
    .name = "UndoImportBatch", .needs = EVD_CAN_ADMINISTER, TAKE_BACK};

const struct evd_command evd_command_take_back_batch = {.name = "TakeBackBatch", .of_service = true, TAKE_BACK};

/* Wait for whoever may still see the studies. A step of its own: whoever drives the operation on, after a crash, a lost
 * answer or beside another driver, waits before it looks. */

static void await_read(struct evd_call *call) {
    struct undo_step *state = EVD_CALL_STATE(call, undo_step);
    EVD_WANT(call, OPERATION, call->ids.operation, &state->reads.operation);
    evd_reader_fetch(call);
}

static struct evd_outcome await_refuse(struct evd_call *call) {
    return evd_step_refuse_moved(call, ((const struct undo_step *)call->state)->reads.operation);
}

static void await_derive(struct evd_call *call) {
    struct evd_step *step = evd_step_of(call);
    step->after = step->driven->stand;
    step->after.awaited = step->after.next_batch;
}

const struct evd_command evd_command_await_attempts = {
    .name = "AwaitAttempts",
    .commit = EVD_COMMIT_READ,
    .scope = EVD_WRITES_NOTHING,
    .of_service = true,
    .awaits_earlier_attempts = true,
    .read = await_read,
    .refuse = await_refuse,
    .derive = await_derive,
};

/* Look again. */

static void check_read(struct evd_call *call) {
    struct undo_step *state = EVD_CALL_STATE(call, undo_step);
    evd_batch_read(call, &state->reads, call->ids.operation);
    const struct evd_import_batch *batch = state->reads.batch;
    if (batch == NULL) return;
    state->restored = EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_study_update *, batch->rows.count);
    for (size_t i = 0; i < batch->rows.count; i++) {
        const struct evd_import_row *row = &batch->rows.items[i];
        if (row->result.value != EVD_ROW_REMOVED || !evd_study_has_session(call, row->study)) continue;
        const struct evd_study *study;
        EVD_WANT(call, STUDY, row->study, &study);
        evd_reader_fetch(call);
        if (study != NULL && !evd_study_exists(study))
            state->restored[i] = evd_study_updates_read(call, evd_workflow_read(call), &study, 1);
    }
    evd_identities_init(&state->identities, call, batch->rows.count);
    for (size_t i = 0; i < batch->rows.count; i++)
        if (state->restored[i] != NULL) evd_identities_want_study(&state->identities, state->restored[i]->before);
    evd_identities_fetch(&state->identities);
}

/* The study loses an identifier that a study with a similar title took meanwhile. */
static void restore(struct evd_call *call, struct evd_identities *identities, const struct evd_study_update *update) {
    struct evd_study *study = update->study;
    study->absence = EVD_NEW(evd_call_arena(call), struct evd_study_absence);
    *study->absence = (struct evd_study_absence){.from = study->removed->at, .until = evd_stamp_ms(call->stamp)};
    study->removed = NULL;
    study->random_key = evd_study_random_key(study->base.id);
    for (size_t i = 0; i < EVD_STUDY_IDENTIFIERS; i++)
        if (!evd_uuid_is_nil(evd_identities_conflict(identities, study, i))) evd_study_set_fields(study, NULL, 1U << i);
    evd_identities_move(identities, NULL, study);
    evd_study_update_write(call, update);
}

static void check_derive(struct evd_call *call) {
    struct undo_step *state = call->state;
    struct evd_operation *operation = EVD_CHANGE(call, operation, state->reads.operation);
    struct evd_import_batch *results = evd_batch_results(call, state->reads.batch);
    int64_t back = 0;
    for (size_t i = 0; i < results->rows.count; i++) {
        if (state->restored[i] == NULL) continue;
        restore(call, &state->identities, state->restored[i]);
        results->rows.items[i].result = evd_name_of(EVD_ROW_STAYED);
        results->rows.items[i].code = evd_text_from(evd_error_code_name(EVD_ERROR_TOUCHED));
        back++;
    }
    evd_identities_write(&state->identities);
    operation->removed -= back;
    operation->stayed += back;
    operation->next_batch++;
    settle_if_last(call, operation);
    if (back > 0) EVD_REPLACE_RECORD(call, import_batch, results);
    evd_step_write(call, &state->reads, operation);
}

const struct evd_command evd_command_check_taken_back = {
    .name = "CheckTakenBack",
    .commit = EVD_COMMIT_TXN,
    .scope = EVD_WRITES_OPERATION,
    .of_service = true,
    .answer = &evd_type_step_receipt,
    .read = check_read,
    .refuse = step_refuse,
    .derive = check_derive,
};
