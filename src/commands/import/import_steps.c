/*
 * An import's steps forward: judge a batch, report what was found of it, apply it.
 */
#include "commands/import/import.h"
#include "evidenced/workflow/definition.h"
#include "evidenced/workflow/duplicate_search.h"

struct import_step {
    struct evd_batch_reads reads;
    struct evd_study_rows rows;
    size_t refused;
    const struct evd_operation_scope *search; /* running, while this import wants to start one */
};

/* NULL when the step will be refused. */
static struct import_step *want_rows(struct evd_call *call) {
    struct import_step *state = EVD_CALL_STATE(call, import_step);
    evd_batch_read(call, &state->reads, call->ids.operation);
    const struct evd_import_batch *batch = state->reads.batch;
    if (batch == NULL || state->reads.operation == NULL) return NULL;
    evd_study_rows_init(&state->rows, call, batch->rows.count);
    for (size_t i = 0; i < batch->rows.count; i++) {
        const struct evd_import_row *row = &batch->rows.items[i];
        struct evd_citation citation = {.base.id = evd_import_row_id(call, batch, row),
                                        .import = batch->operation,
                                        .source = state->reads.operation->source,
                                        .place = row->place,
                                        .record = row->given,
                                        .labels = {row->labels.items, row->labels.count}};
        if (row->given != NULL) evd_study_rows_want(&state->rows, i, &citation, row->source);
    }
    return state;
}

static void judge_read(struct evd_call *call) {
    struct import_step *state = want_rows(call);
    if (state != NULL) evd_study_rows_fetch(&state->rows);
}

static struct evd_outcome step_refuse(struct evd_call *call) {
    const struct import_step *state = call->state;
    struct evd_outcome outcome = evd_batch_refuse(call, &state->reads);
    if (outcome.code != EVD_OK) return outcome;
    return state->search != NULL ? evd_outcome_of(EVD_FENCED) : evd_arrivals_refuse(state->rows.workflow);
}

/* The findings are kept in memory, not written. */
static void judge_derive(struct evd_call *call) {
    struct import_step *state = call->state;
    struct evd_step *step = evd_step_of(call);
    struct evd_import_memory *memory = step->driven->memory;
    step->driven->arena.escape = evd_call_arena(call)->escape;
    memory->is_partial = true;
    memory->refused += evd_study_rows_match(&state->rows, &memory->matcher);
    memory->findings[step->batch] = EVD_NEW_ARRAY(&step->driven->arena, struct evd_match, state->rows.count);
    for (size_t i = 0; i < state->rows.count; i++)
        memory->findings[step->batch][i] = state->rows.items[i].match;
    memory->is_partial = false;
    step->driven->arena.escape = NULL;
    memory->judged = step->batch + 1;
    step->after = step->driven->stand;
}

const struct evd_command evd_command_judge_import_batch = {
    .name = "JudgeImportBatch",
    .needs = EVD_CAN_ADMINISTER,
    .commit = EVD_COMMIT_READ,
    .scope = EVD_WRITES_NOTHING,
    .arena_bytes = EVD_LIMIT_IMPORT_ARENA_BYTES,
    .read = judge_read,
    .refuse = step_refuse,
    .derive = judge_derive,
};

static void set_result(struct evd_call *call, struct evd_import_row *row, const struct evd_match *match) {
    if (match->result == EVD_NONE_OF_row_result) return; /* the file reader refused or skipped it */
    struct evd_text code = evd_text_from(evd_error_code_name(match->code));
    row->result = evd_name_of(match->result);
    row->study = match->study;
    if (match->result == EVD_ROW_REFUSED) row->code = code;
    if (!match->has_warning) return;
    struct evd_import_warning *warnings =
        EVD_NEW_ARRAY(evd_call_arena(call), struct evd_import_warning, row->warnings.count + 1);
    for (size_t i = 0; i < row->warnings.count; i++)
        warnings[i] = row->warnings.items[i];
    warnings[row->warnings.count++] =
        (struct evd_import_warning){.code = code, .sentence = evd_text_from(evd_error_code_sentence(match->code))};
    row->warnings.items = warnings;
}

/* For a row that is not written: it names only studies that exist, and counts as added only in a dry run. */
static void set_finding(struct evd_call *call, struct evd_import_row *row, struct evd_match match, bool is_dry_run) {
    if (!match.is_stored) match.study = evd_uuid_nil();
    if (match.result != EVD_ROW_ADDED || is_dry_run) set_result(call, row, &match);
}

static void count_rows(struct evd_call *call, struct evd_operation *operation, const struct evd_import_batch *results) {
    if (operation->report != NULL) operation->report = EVD_CHANGE(call, import_report, operation->report);
    for (size_t i = 0; i < results->rows.count; i++) {
        const struct evd_import_row *row = &results->rows.items[i];
        operation->added += row->result.value == EVD_ROW_ADDED;
        operation->matched += row->result.value == EVD_ROW_MATCHED;
        operation->refused += row->result.value == EVD_ROW_REFUSED;
        if (operation->report == NULL || row->result.value == EVD_NONE_OF_row_result) continue;
        operation->report->warned += row->warnings.count > 0;
        operation->report->filled += row->filled != 0;
    }
}

/* Reporting. */

static void report_read(struct evd_call *call) {
    struct import_step *state = EVD_CALL_STATE(call, import_step);
    evd_batch_read(call, &state->reads, call->ids.operation);
}

/* From the last batch to the first: what is not reported yet can be judged again after a crash, with all above it. */
static void report_derive(struct evd_call *call) {
    const struct import_step *state = call->state;
    const struct evd_step *step = evd_step_of(call);
    const struct evd_import_memory *memory = step->driven->memory;
    struct evd_operation *operation = EVD_CHANGE(call, operation, state->reads.operation);
    struct evd_import_batch *results = evd_batch_results(call, state->reads.batch);
    bool is_refused = memory->refused > 0 && !operation->skip_refused;
    for (size_t i = 0; i < results->rows.count; i++)
        set_finding(call, &results->rows.items[i], memory->findings[step->batch][i], operation->dry_run);
    count_rows(call, operation, results);
    if (operation->phase.value == EVD_PHASE_JUDGING && is_refused)
        operation->refusal = evd_text_from(evd_outcome_entry_of(EVD_VALIDATION_FAILED)->name);
    operation->phase = evd_name_of(EVD_PHASE_REPORTING);
    operation->next_batch++;
    if (operation->next_batch == operation->batch_count)
        evd_operation_settle(call, operation,
                             operation->refusal.bytes == NULL ? EVD_OPERATION_SUCCEEDED : EVD_OPERATION_REFUSED);
    EVD_REPLACE_RECORD(call, import_batch, results);
    evd_step_write(call, &state->reads, operation);
}

const struct evd_command evd_command_report_import_batch = {
    .name = "ReportImportBatch",
    .needs = EVD_CAN_ADMINISTER,
    .commit = EVD_COMMIT_TXN,
    .scope = EVD_WRITES_OPERATION,
    .answer = &evd_type_step_receipt,
    .read = report_read,
    .refuse = step_refuse,
    .derive = report_derive,
};

/* Applying. */

static bool finds_duplicates(const struct evd_operation *import) {
    return import->finds_duplicates || import->finds_all_duplicates;
}

static void apply_read(struct evd_call *call) {
    struct import_step *state = want_rows(call);
    if (state == NULL) return;
    if (finds_duplicates(state->reads.operation))
        EVD_WANT(call, OPERATION_SCOPE, evd_duplicate_search_scope(call), &state->search);
    state->refused = evd_study_rows_prepare(&state->rows, true);
}

/* The search is an operation of its own, so that cancelling it does not undo the import. */
static void finish(struct evd_call *call, struct evd_operation *import) {
    const struct evd_duplicate_search_state search = {.queue_only = true, .import = import->base.id};
    evd_operation_settle(call, import, EVD_OPERATION_SUCCEEDED);
    if (finds_duplicates(import))
        import->duplicate_search =
            evd_duplicate_search_begin(call, &evd_plan_duplicate_search, &search, false)->base.id;
}

/* A row that could be added when all was judged cannot any more: what was added goes away again. */
static void turn_back(struct evd_operation *operation) {
    operation->phase = evd_name_of(EVD_PHASE_UNDOING);
    operation->refusal = evd_text_from(evd_outcome_entry_of(EVD_VALIDATION_FAILED)->name);
    operation->next_batch = 0;
}

static void apply_derive(struct evd_call *call) {
    struct import_step *state = call->state;
    struct evd_operation *operation = EVD_CHANGE(call, operation, state->reads.operation);
    struct evd_import_batch *results = evd_batch_results(call, state->reads.batch);
    if (state->refused > 0 && !operation->skip_refused) {
        for (size_t i = 0; i < state->rows.count; i++)
            set_finding(call, &results->rows.items[i], state->rows.items[i].match, false);
        turn_back(operation);
    } else {
        evd_study_rows_write(&state->rows);
        for (size_t i = 0; i < state->rows.count; i++) {
            set_result(call, &results->rows.items[i], &state->rows.items[i].match);
            results->rows.items[i].filled = state->rows.items[i].citation.filled;
        }
        results->applied_at = call->now_ms;
        operation->phase = evd_name_of(EVD_PHASE_APPLYING);
        operation->next_batch++;
        if (operation->next_batch == operation->batch_count) finish(call, operation);
    }
    count_rows(call, operation, results);
    EVD_REPLACE_RECORD(call, import_batch, results);
    evd_step_write(call, &state->reads, operation);
}

const struct evd_command evd_command_apply_import_batch = {
    .name = "ApplyImportBatch",
    .needs = EVD_CAN_ADMINISTER,
    .commit = EVD_COMMIT_TXN,
    .scope = EVD_WRITES_OPERATION,
    .answer = &evd_type_step_receipt,
    .arena_bytes = EVD_LIMIT_IMPORT_ARENA_BYTES,
    .read = apply_read,
    .refuse = step_refuse,
    .derive = apply_derive,
};
