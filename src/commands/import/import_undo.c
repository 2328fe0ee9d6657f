/*
 * Undo an import: begin the operation; and the steps back, which an import that cannot go on takes too.
 *
 * A study is taken away when it is as it was added: version 1, no other import nor batch was matched to it, and nobody
 * has a session on it. What an import had only found there is left to whoever brought it. A first autosave makes a
 * session without writing the Study, so a batch is looked at again when every call that began before it was taken away
 * has ended: a study that got a session meanwhile comes back. So it goes from the last batch to the first: take away,
 * wait, look again.
 */
#include "commands/import/import.h"
#include "evidenced/base/canary.h"
#include "evidenced/domain/study.h"
#include "evidenced/read/operation.h"
#include "evidenced/records/keys.h"

struct begin_undo {
    const struct evd_operation *import, *undo; /* undo: the last, if it was undone before */
};

static void begin_read(struct evd_call *call) {
    struct begin_undo *state = EVD_CALL_STATE(call, begin_undo);
    EVD_WANT(call, OPERATION, call->ids.operation, &state->import);
    evd_reader_fetch(call);
    if (state->import != NULL) EVD_WANT(call, OPERATION, state->import->undone_by, &state->undo);
    evd_reader_fetch(call);
}

/* What stayed may go now: whoever was matched to it may have been undone since. */
static bool is_undone(const struct evd_operation *undo) {
    return undo != NULL && (undo->status.value == EVD_OPERATION_RUNNING || undo->stayed == 0);
}

static struct evd_outcome begin_refuse(struct evd_call *call) {
    const struct begin_undo *state = call->state;
    const struct evd_operation *import = state->import;
    if (import == NULL || import->kind.value != EVD_OPERATION_IMPORT) return evd_outcome_of(EVD_NOT_FOUND);
    if (import->status.value == EVD_OPERATION_RUNNING) return evd_invalid(call, "", EVD_ERROR_NOT_SETTLED);
    if (import->status.value != EVD_OPERATION_SUCCEEDED || import->dry_run)
        return evd_invalid(call, "", EVD_ERROR_NOTHING_TO_UNDO);
    if (is_undone(state->undo)) return evd_invalid(call, "", EVD_ERROR_ALREADY_UNDONE);
    return evd_ok();
}

static void begin_derive(struct evd_call *call) {
    struct evd_operation *import = EVD_CHANGE(call, operation, ((const struct begin_undo *)call->state)->import);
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
    import->undone_by = call->made;
    EVD_INSERT_RECORD(call, operation, &undo);
    EVD_INSERT_RECORD(call, open_operation, &open);
    EVD_REPLACE_RECORD(call, operation, import);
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
    .outcomes = EVD_OUTCOMES(EVD_VALIDATION_FAILED),
    .read = begin_read,
    .refuse = begin_refuse,
    .derive = begin_derive,
};

/* A study a batch added, as both looks need it. */
struct added_study {
    size_t row; /* of the batch */
    const struct evd_study *study;
    struct evd_row_identifier identifiers[EVD_ROW_IDENTIFIERS];
    bool has_session;
};

struct undo_step {
    struct evd_batch_reads reads;
    struct added_study *studies; /* of the rows that are looked at */
    size_t count;
    struct added_study *matched; /* those the import had only found there; the second look needs none */
    size_t matched_count;
};

static bool is_undo(const struct evd_step *step) {
    return !evd_uuid_is_nil(step->driven->stand.undoes);
}

static evd_uuid undone_import(const struct evd_call *call) {
    const struct evd_step *step = evd_step_of(call);
    return is_undo(step) ? step->driven->stand.undoes : call->ids.operation;
}

/* Name the studies of the batch's rows with this result. */
static struct added_study *want_studies(struct evd_call *call, const struct undo_step *state,
                                        enum evd_row_result result, size_t *ret_count) {
    const struct evd_import_batch *batch = state->reads.batch;
    struct added_study *studies = EVD_NEW_ARRAY(evd_call_arena(call), struct added_study, batch->rows.count);
    *ret_count = 0;
    for (size_t i = 0; i < batch->rows.count; i++) {
        if (batch->rows.items[i].result.value != (int)result) continue;
        struct added_study *added = &studies[(*ret_count)++];
        added->row = i;
        EVD_WANT(call, STUDY, batch->rows.items[i].study, &added->study);
    }
    return studies;
}

static void want_identifiers(struct evd_call *call, struct added_study *studies, size_t count, bool of_all) {
    for (size_t i = 0; i < count; i++)
        if (studies[i].study != NULL && (of_all || studies[i].has_session))
            evd_study_identifiers_want(call, studies[i].study, studies[i].identifiers);
}

/* One scan a study, in its own few entries of the index. */
static void read_sessions(struct evd_call *call, struct undo_step *state) {
    for (size_t i = 0; i < state->count; i++) {
        const struct evd_form_session *const *found;
        size_t count;
        if (state->studies[i].study == NULL) continue;
        struct evd_value study = {.kind = EVD_VALUE_UUID, .uuid = state->studies[i].study->base.id};
        struct evd_scan scan = {.index = EVD_INDEX_sessions_of_study, .equal = &study, .equal_count = 1, .limit = 1};
        evd_reader_scan(call, &scan, &found, &count);
        state->studies[i].has_session = count > 0;
    }
}

static struct evd_outcome step_refuse(struct evd_call *call) {
    return evd_batch_refuse(call, &((const struct undo_step *)call->state)->reads);
}

/* Take away. */

static void take_read(struct evd_call *call) {
    struct undo_step *state = EVD_CALL_STATE(call, undo_step);
    evd_batch_read(call, &state->reads, undone_import(call));
    if (state->reads.batch == NULL) return;
    state->studies = want_studies(call, state, EVD_ROW_ADDED, &state->count);
    state->matched = want_studies(call, state, EVD_ROW_MATCHED, &state->matched_count);
    evd_reader_fetch(call);
    want_identifiers(call, state->studies, state->count, true);
    want_identifiers(call, state->matched, state->matched_count, true);
    evd_reader_fetch(call);
    read_sessions(call, state);
}

static bool is_claimed(const struct evd_call *call, const struct added_study *added) {
    for (size_t at = 0; at < EVD_ROW_IDENTIFIERS; at++) {
        const struct evd_study_identity *held = added->identifiers[at].held;
        bool is_own = held != NULL && evd_uuid_equal(held->study, added->study->base.id);
        if (is_own && evd_identity_is_claimed(held, undone_import(call))) return true;
    }
    return false;
}

/* Rows may have led to one study, whose record is one then. */
static bool is_above(const struct added_study *studies, size_t at) {
    for (size_t i = 0; i < at; i++)
        if (studies[i].study == studies[at].study) return true;
    return false;
}

static void release_matched(struct evd_call *call, const struct undo_step *state) {
    for (size_t i = 0; i < state->matched_count; i++) {
        const struct added_study *matched = &state->matched[i];
        bool is_brought_too =
            matched->study != NULL && evd_uuid_equal(matched->study->imported_by, undone_import(call));
        if (matched->study == NULL || is_brought_too || is_above(state->matched, i)) continue;
        for (size_t at = 0; at < EVD_ROW_IDENTIFIERS; at++)
            if (matched->identifiers[at].held != NULL)
                evd_identity_release(call, matched->identifiers[at].held, undone_import(call));
    }
}

static void take_away(struct evd_call *call, const struct added_study *added) {
    struct evd_study *study = EVD_CHANGE(call, study, added->study);
    study->removed = EVD_NEW(evd_call_arena(call), struct evd_study_removal);
    *study->removed = (struct evd_study_removal){.operation = call->ids.operation, .at = call->now_ms};
    study->random_key = 0; /* in no list */
    EVD_REPLACE_RECORD(call, study, study);
    for (size_t at = 0; at < EVD_ROW_IDENTIFIERS; at++) {
        const struct evd_study_identity *held = added->identifiers[at].held;
        if (held != NULL && evd_uuid_equal(held->study, study->base.id)) EVD_DELETE_RECORD(call, study_identity, held);
    }
}

enum { IT_IS_GONE = EVD_ERROR_CODE_COUNT };

/* It is gone, or was before; else why it stays. */
static unsigned take_one(struct evd_call *call, const struct added_study *added) {
    if (!evd_study_is_there(added->study)) return IT_IS_GONE;
    if (added->study->base.version != 1 || added->has_session) return EVD_ERROR_TOUCHED;
    if (is_claimed(call, added)) return EVD_ERROR_MATCHED_SINCE;
    take_away(call, added);
    return IT_IS_GONE;
}

/* What becomes of the batch: an undo keeps its own, of the studies alone; an import's stays, without what rows gave. */
static struct evd_import_batch *begin_results(struct evd_call *call, const struct undo_step *state) {
    const struct evd_import_batch *batch = state->reads.batch;
    struct evd_import_batch *results = EVD_CHANGE(call, import_batch, batch);
    size_t count = is_undo(evd_step_of(call)) ? state->count : batch->rows.count;
    results->rows.items = EVD_NEW_ARRAY(evd_call_arena(call), struct evd_import_row, count);
    results->rows.count = count;
    for (size_t i = 0; i < count; i++) {
        size_t from = is_undo(evd_step_of(call)) ? state->studies[i].row : i;
        results->rows.items[i] = batch->rows.items[from];
        results->rows.items[i].given = NULL;
        results->rows.items[i].labels.count = 0;
    }
    return results;
}

static void write_results(struct evd_call *call, struct evd_import_batch *results) {
    if (!is_undo(evd_step_of(call))) {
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
    const struct undo_step *state = call->state;
    struct evd_operation *operation = EVD_CHANGE(call, operation, state->reads.operation);
    struct evd_import_batch *results = begin_results(call, state);
    int64_t gone = 0;
    for (size_t i = 0; i < state->count; i++) {
        struct evd_import_row *row = &results->rows.items[is_undo(evd_step_of(call)) ? i : state->studies[i].row];
        unsigned why = take_one(call, &state->studies[i]);
        row->result = evd_name_of(why == IT_IS_GONE ? EVD_ROW_REMOVED : EVD_ROW_STAYED);
        if (why != IT_IS_GONE) row->code = evd_text_from(evd_error_code_name((enum evd_error_code)why));
        gone += why == IT_IS_GONE;
    }
    release_matched(call, state);
    operation->removed += gone;
    operation->stayed += (int64_t)state->count - gone;
    operation->next_batch += gone > 0 ? 1 : 2; /* nothing was taken away: nothing to look at again */
    settle_if_last(call, operation);
    write_results(call, results);
    evd_step_write(call, &state->reads, operation);
}

#define TAKE_BACK                                                                                                      \
    .commit = EVD_COMMIT_TXN, .scope = EVD_WRITES_OPERATION, .answer = &evd_type_step_receipt, .read = take_read,      \
    .refuse = step_refuse, .derive = take_derive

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
    if (state->reads.batch == NULL) return;
    state->studies = want_studies(call, state, EVD_ROW_REMOVED, &state->count);
    evd_reader_fetch(call);
    read_sessions(call, state);
    want_identifiers(call, state->studies, state->count, false);
    evd_reader_fetch(call);
}

/* An identifier that another study took meanwhile is that one's. */
static void bring_back(struct evd_call *call, const struct added_study *added) {
    struct evd_study *study = EVD_CHANGE(call, study, added->study);
    struct evd_text *kept[EVD_ROW_IDENTIFIERS] = {&study->custom_id, &study->doi, &study->pmid, &study->open_alex_id};
    study->removed = NULL;
    study->random_key = evd_study_random_key(study->base.id);
    for (size_t at = 0; at < EVD_ROW_IDENTIFIERS; at++) {
        const struct evd_row_identifier *identifier = &added->identifiers[at];
        if (identifier->normal.bytes == NULL) continue;
        if (identifier->held == NULL)
            evd_row_identifier_insert(call, identifier, study);
        else
            *kept[at] = (struct evd_text){0};
    }
    EVD_REPLACE_RECORD(call, study, study);
}

static void check_derive(struct evd_call *call) {
    const struct undo_step *state = call->state;
    struct evd_operation *operation = EVD_CHANGE(call, operation, state->reads.operation);
    struct evd_import_batch *results = EVD_CHANGE(call, import_batch, state->reads.batch);
    int64_t back = 0;
    results->rows.items = evd_arena_copy(evd_call_arena(call), state->reads.batch->rows.items,
                                         results->rows.count * sizeof *results->rows.items);
    for (size_t i = 0; i < state->count; i++) {
        struct added_study *added = &state->studies[i];
        bool worked_on = added->has_session && !EVD_CANARY(UNDO_NOT_LOOKED_AGAIN);
        if (!worked_on || evd_study_is_there(added->study)) continue;
        bring_back(call, added);
        results->rows.items[added->row].result = evd_name_of(EVD_ROW_STAYED);
        results->rows.items[added->row].code = evd_text_from(evd_error_code_name(EVD_ERROR_TOUCHED));
        back++;
    }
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
