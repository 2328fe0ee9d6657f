#include "evidenced/workflow/operation_view.h"

#include "evidenced/domain/screening/blinding.h"
#include "evidenced/runtime/writes.h"

/* An operation's progress. An import counts the file's rows, an undo counts studies, and others the records visited. */
static struct evd_operation_progress progress_of(const struct evd_operation *operation) {
    if (operation->stalls_at != 0) { /* an operation with phases, whose total may be unknown */
        int64_t total = operation->row_count > operation->visited ? operation->row_count : operation->visited;
        return (struct evd_operation_progress){.done = operation->visited, .total = total};
    }
    bool is_import = operation->kind.value == EVD_OPERATION_IMPORT;
    struct evd_operation_progress progress = {.total = operation->row_count};
    if (operation->status.value != EVD_OPERATION_RUNNING)
        progress.done = operation->row_count;
    else if (operation->phase.value == EVD_PHASE_UNDOING)
        progress.done = operation->removed + operation->stayed;
    else
        progress.done = operation->added + operation->matched + operation->refused;
    if (is_import && operation->phase.value == EVD_PHASE_UNDOING) progress.total = operation->added;
    if (is_import && operation->phase.value == EVD_PHASE_JUDGING) progress.checked = operation->visited;
    return progress;
}

/*
 * Does hidden work decide which records its sweeps rewrite? A mapping rewrites only the answers with the mapped option,
 * and a re-evaluation releases the claim on a form that only an Include takes.
 */
static bool rewrites_by_work(enum evd_operation_kind kind) {
    return kind == EVD_OPERATION_PUBLICATION || kind == EVD_OPERATION_REEVALUATION ||
           kind == EVD_OPERATION_STAGE_COMPLETION || kind == EVD_OPERATION_DEFINITION_DELETION ||
           kind == EVD_OPERATION_WORK_WITHDRAWAL;
}

struct evd_operation_view evd_operation_view_of(struct evd_call *call, const struct evd_operation *operation) {
    bool is_stalled = operation->finished_at == 0 && operation->stalls_at != 0 && call->now_ms >= operation->stalls_at;
    if (operation->phase.value == EVD_PHASE_QUARANTINED) is_stalled = false;
    struct evd_operation_view view = {.id = operation->base.id,
                                      .kind = operation->kind,
                                      .status = operation->status,
                                      .phase = is_stalled ? evd_name_of(EVD_PHASE_STALLED) : operation->phase,
                                      .scope = operation->scope,
                                      .result = operation->result,
                                      .cancelled_by = operation->cancelled_by,
                                      .requested_by = operation->requested_by,
                                      .requested_at = operation->requested_at,
                                      .finished_at = operation->finished_at,
                                      .dry_run = operation->dry_run,
                                      .skip_refused = operation->skip_refused,
                                      .source = operation->source,
                                      .report = operation->report,
                                      .duplicate_search = operation->duplicate_search,
                                      .undoes = operation->undoes,
                                      .undone_by = operation->undone_by,
                                      .refusal = operation->refusal};
    if (rewrites_by_work((enum evd_operation_kind)operation->kind.value) && view.result != NULL &&
        call->membership != NULL && !evd_totals_are_visible(call->membership, EVD_SLOT_FORM, evd_uuid_nil())) {
        view.result = EVD_CHANGE(call, operation_result, view.result);
        view.result->changed = view.result->deferred = 0;
        view.result->future_studies.count = 0;
    }
    view.progress = EVD_NEW(evd_call_arena(call), struct evd_operation_progress);
    *view.progress = progress_of(operation);
    view.counts = EVD_NEW(evd_call_arena(call), struct evd_operation_counts);
    *view.counts = (struct evd_operation_counts){.rows = operation->row_count,
                                                 .added = operation->added,
                                                 .matched = operation->matched,
                                                 .refused = operation->refused,
                                                 .removed = operation->removed,
                                                 .stayed = operation->stayed};
    return view;
}
