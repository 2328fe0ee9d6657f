/*
 * Which step comes next, and the two steps that end what cannot go on.
 */
#include "commands/import/import.h"
#include "evidenced/commands/plans.h"

#include <assert.h>
#include <malloc.h>

enum { PROGRESS_BATCHES = 16 };

/* What it was stopped by, as its record says. Somebody who is no member any more reads as well as somebody whose roles
 * do not allow it. */
static struct evd_text refusal_of(enum evd_outcome_code code) {
    return evd_text_from(evd_outcome_entry_of(code == EVD_NOT_FOUND ? EVD_REFUSED : code)->name);
}

struct stop {
    struct evd_batch_reads reads; /* without a batch */
    const struct evd_operation *import;
};

static void stop_read(struct evd_call *call) {
    struct stop *state = EVD_CALL_STATE(call, stop);
    EVD_WANT(call, OPERATION, call->ids.operation, &state->reads.operation);
    EVD_WANT(call, OPEN_OPERATION, call->ids.operation, &state->reads.open);
    EVD_WANT(call, OPERATION, evd_step_of(call)->driven->stand.undoes, &state->import);
    evd_reader_fetch(call);
}

static struct evd_outcome stop_refuse(struct evd_call *call) {
    return evd_step_refuse_moved(call, ((const struct stop *)call->state)->reads.operation);
}

/* Whatever was applied is taken away, and what was kept of the file is dropped. */
static void stop_import_derive(struct evd_call *call) {
    const struct stop *state = call->state;
    struct evd_operation *operation = EVD_CHANGE(call, operation, state->reads.operation);
    operation->phase = evd_name_of(EVD_PHASE_UNDOING);
    operation->next_batch = 0;
    operation->refusal = refusal_of(evd_step_of(call)->driven->stopped_by);
    evd_step_write(call, &state->reads, operation);
}

const struct evd_command evd_command_stop_import = {
    .name = "StopImport",
    .commit = EVD_COMMIT_TXN,
    .scope = EVD_WRITES_OPERATION,
    .of_service = true,
    .answer = &evd_type_step_receipt,
    .read = stop_read,
    .refuse = stop_refuse,
    .derive = stop_import_derive,
};

/* What was taken away is; somebody else may undo the rest. */
static void stop_undo_derive(struct evd_call *call) {
    const struct stop *state = call->state;
    struct evd_operation *operation = EVD_CHANGE(call, operation, state->reads.operation);
    operation->refusal = refusal_of(evd_step_of(call)->driven->stopped_by);
    evd_operation_settle(call, operation, EVD_OPERATION_REFUSED);
    if (state->import != NULL && evd_uuid_equal(state->import->undone_by, operation->base.id)) {
        struct evd_operation *import = EVD_CHANGE(call, operation, state->import);
        import->undone_by = evd_uuid_nil();
        import->is_partly_undone = true;
        EVD_REPLACE_RECORD(call, operation, import);
    }
    evd_step_write(call, &state->reads, operation);
}

const struct evd_command evd_command_stop_undo = {
    .name = "StopUndo",
    .commit = EVD_COMMIT_TXN,
    .scope = EVD_WRITES_OPERATION,
    .of_service = true,
    .answer = &evd_type_step_receipt,
    .read = stop_read,
    .refuse = stop_refuse,
    .derive = stop_undo_derive,
};

static void progress_derive(struct evd_call *call) {
    const struct stop *state = call->state;
    struct evd_operation *operation = EVD_CHANGE(call, operation, state->reads.operation);
    operation->visited = operation->row_count * (int64_t)evd_step_of(call)->batch / operation->batch_count;
    evd_step_write(call, &state->reads, operation);
}

/* Checking writes nothing, so its progress is stored by a step of its own. */
static const struct evd_command record_progress = {
    .name = "RecordImportProgress",
    .commit = EVD_COMMIT_TXN,
    .scope = EVD_WRITES_OPERATION,
    .of_service = true,
    .answer = &evd_type_step_receipt,
    .read = stop_read,
    .refuse = stop_refuse,
    .derive = progress_derive,
};

static struct evd_import_memory *memory_of(struct evd_driven *driven) {
    struct evd_import_memory *memory = driven->memory;
    if (memory != NULL && !memory->is_partial) return memory;
    driven->memory = NULL;
    evd_arena_reset(&driven->arena);
    memory = EVD_NEW(&driven->arena, struct evd_import_memory);
    memory->findings = EVD_NEW_ARRAY(&driven->arena, struct evd_match *, (size_t)driven->stand.batch_count);
    evd_matcher_init(&memory->matcher, &driven->arena, (size_t)driven->stand.row_count, true);
    return driven->memory = memory;
}

static void set(struct evd_step *step, const struct evd_command *command, const char *name, int64_t number,
                int64_t batch) {
    assert(number >= 0 && batch >= 0);
    step->command = command;
    step->name = name;
    step->number = (uint64_t)number;
    step->batch = (uint64_t)batch;
}

static void apply(const struct evd_driven *driven, struct evd_step *step) {
    int64_t batch = driven->stand.next_batch;
    set(step, &evd_command_apply_import_batch, "applying", batch, batch);
}

/* From the last batch to the first: as many as are left to report have to be judged. */
static void report(struct evd_driven *driven, struct evd_step *step) {
    const struct evd_import_memory *memory = memory_of(driven);
    int64_t left = driven->stand.batch_count - driven->stand.next_batch;
    if (memory->judged < (uint64_t)left)
        set(step, &evd_command_judge_import_batch, "judging", (int64_t)memory->judged, (int64_t)memory->judged);
    else
        set(step, &evd_command_report_import_batch, "reporting", driven->stand.next_batch, left - 1);
}

static void judge(struct evd_driven *driven, struct evd_step *step) {
    struct evd_import_memory *memory = memory_of(driven);
    if (memory->judged >= memory->recorded + PROGRESS_BATCHES) {
        int64_t judged = (int64_t)(memory->recorded = memory->judged);
        /* A new driver checks from the start again, so the step's id includes the generation. */
        set(step, &record_progress, "checked", driven->stand.generation * driven->stand.batch_count + judged, judged);
        return;
    }
    bool is_judged = memory->judged == (uint64_t)driven->stand.batch_count;
    if (is_judged && memory->refused == 0 && !driven->stand.dry_run)
        apply(driven, step);
    else
        report(driven, step);
}

/* Two steps a batch, see import_undo.c. */
static int64_t batch_to_undo(const struct evd_operation_stand *stand) {
    return stand->batch_count - 1 - stand->next_batch / 2;
}

static bool looks_again(const struct evd_operation_stand *stand) {
    return stand->next_batch % 2 == 1;
}

/* A batch is taken away; who still saw it is waited for; then it is looked at again. */
static void undo_batch(const struct evd_operation_stand *stand, const struct evd_command *take_away,
                       struct evd_step *step) {
    const struct evd_command *command = take_away;
    if (looks_again(stand)) command = &evd_command_check_taken_back;
    if (looks_again(stand) && stand->awaited != stand->next_batch) command = &evd_command_await_attempts;
    set(step, command, "undoing", stand->next_batch, batch_to_undo(stand));
}

static void forget(struct evd_driven *driven) {
    if (driven->memory == NULL) return;
    driven->memory = NULL;
    evd_arena_reset(&driven->arena);
    /* The blocks were spread over the workers' heaps, which would keep them while the store's buffers grow. */
    if (driven->stand.batch_count > PROGRESS_BATCHES) (void)malloc_trim(0);
}

static void import_next(struct evd_driven *driven, struct evd_step *step) {
    const struct evd_operation_stand *stand = &driven->stand;
    if (driven->stopped_by != EVD_OK) {
        set(step, &evd_command_stop_import, "stopping", 0, 0);
        return;
    }
    switch ((int)stand->phase) {
    case EVD_PHASE_JUDGING: judge(driven, step); return;
    case EVD_PHASE_REPORTING: report(driven, step); return;
    case EVD_PHASE_APPLYING:
        forget(driven);
        apply(driven, step);
        return;
    case EVD_PHASE_UNDOING:
        forget(driven);
        undo_batch(stand, &evd_command_take_back_batch, step);
        return;
    default: break; /* phases of other kinds */
    }
    assert(!"a running import has a phase");
}

static void undo_next(struct evd_driven *driven, struct evd_step *step) {
    const struct evd_operation_stand *stand = &driven->stand;
    if (!looks_again(stand) && driven->stopped_by != EVD_OK)
        set(step, &evd_command_stop_undo, "stopping", 0, 0);
    else
        undo_batch(stand, &evd_command_undo_import_batch, step);
}

const struct evd_operation_plan evd_plan_import = {.kind = EVD_OPERATION_IMPORT, .next = import_next};
const struct evd_operation_plan evd_plan_import_undo = {.kind = EVD_OPERATION_IMPORT_UNDO, .next = undo_next};
