/* PreviewImportUndo: plans every batch as the undo does, and counts the actions instead of taking them. */
#include "commands/import/import.h"
#include "evidenced/records/keys.h"
#include "evidenced/runtime/result_cache.h"
#include "evidenced/workflow/batch.h"
#include "evidenced/workflow/study_sources.h"

enum { MOST_SCANNED_ROWS = 100 }; /* a larger import is cheaper to plan from one pass over the project */
enum { EXPECTED_STUDIES = 4096 };

struct preview {
    struct evd_outcome refusal;
    struct evd_undo_preview view;
};

static void count_row(struct evd_undo_preview *view, struct evd_undo_row row) {
    switch (row.action) {
    case EVD_UNDO_ALREADY_REMOVED: view->already_removed++; break;
    case EVD_UNDO_REMOVE: view->removed++; break;
    case EVD_UNDO_UNMATCH: view->unmatched++; break;
    case EVD_UNDO_KEEP_WORKED_ON: view->worked_on++; break;
    case EVD_UNDO_KEEP_MATCHED: view->matched_since++; break;
    case EVD_UNDO_KEEP_LOCKED: view->locked++; break;
    }
}

static const struct evd_undo_survey *survey_read(struct evd_call *call, struct evd_source_imports *imports) {
    struct evd_arena *kept = EVD_NEW(evd_call_arena(call), struct evd_arena);
    evd_arena_init_child(kept, evd_call_arena(call), EVD_LIMIT_CALL_ARENA_BYTES);
    struct evd_undo_survey *survey = EVD_NEW(kept, struct evd_undo_survey);
    struct evd_uuid_map *with_session = EVD_NEW(kept, struct evd_uuid_map);
    evd_uuid_map_init(with_session, kept, EXPECTED_STUDIES);
    for (struct evd_batch batch = evd_batch_of(EVD_INDEX_sessions_of_study); evd_batch_next(call, &batch);)
        for (size_t i = 0; i < batch.count; i++)
            evd_uuid_map_put(with_session, ((const struct evd_form_session *)batch.records[i])->study, with_session);
    survey->with_session = with_session;
    survey->matched_by_others = evd_source_imports_survey(call, imports, call->ids.operation, kept);
    return survey;
}

static void count_batch(struct evd_call *call, const struct evd_source_imports *imports,
                        const struct evd_undo_survey *survey, const struct evd_import_batch *batch,
                        struct evd_undo_preview *view) {
    struct evd_batch_undo undo;
    evd_batch_undo_plan(call, &undo, batch, survey);
    for (size_t i = 0; i < batch->rows.count; i++) {
        struct evd_undo_row row;
        if (!evd_batch_undo_row(&undo, i, &row)) continue;
        count_row(view, row);
        if (row.is_added && row.action != EVD_UNDO_REMOVE)
            view->still_counted += evd_study_rests_on_import(call, imports, row.study, batch->operation);
    }
}

static void preview_read(struct evd_call *call) {
    struct preview *state = EVD_CALL_STATE(call, preview);
    const struct evd_undo_request request = evd_undo_request_read(call);
    state->refusal = evd_authority_has(call->membership, call->command->needs) ? evd_undo_refuse(call, request)
                                                                               : evd_outcome_of(EVD_REFUSED);
    if (state->refusal.code != EVD_OK) return;
    evd_reader_begin_long(call);
    struct evd_source_imports *imports = evd_source_imports_read(call);
    evd_source_imports_foresee_undo(imports->items, imports->count, call->ids.operation);
    state->view.source = evd_source_imports_get(imports, call->ids.operation)->name;
    const struct evd_undo_survey *survey =
        request.import->row_count > MOST_SCANNED_ROWS ? survey_read(call, imports) : NULL;
    for (int64_t number = 0; number < request.import->batch_count && state->refusal.code == EVD_OK; number++) {
        const struct evd_reader_scope scope = evd_reader_scope_begin(call);
        const struct evd_import_batch *batch;
        EVD_WANT(call, IMPORT_BATCH, evd_import_batch_id(call->ids.operation, (uint64_t)number), &batch);
        evd_reader_fetch(call);
        if (batch == NULL)
            state->refusal = evd_outcome_of(EVD_STORE_IS_CORRUPT);
        else
            count_batch(call, imports, survey, batch, &state->view);
        evd_reader_scope_end(call, &scope);
    }
}

static struct evd_outcome preview_refuse(struct evd_call *call) {
    return ((const struct preview *)call->state)->refusal;
}

static void preview_derive(struct evd_call *call) {
    evd_call_receipt(call, &evd_type_undo_preview, &((const struct preview *)call->state)->view);
}

const struct evd_command evd_command_preview_import_undo = {
    EVD_VIEW("PreviewImportUndo", "/v1/projects/{project}/imports/{operation}/undo-preview", EVD_CAN_ADMINISTER),
    .query = EVD_QUERY(&evd_parameter_uncached),
    .answer = &evd_type_undo_preview,
    .outcomes = EVD_OUTCOMES(EVD_VALIDATION_FAILED, EVD_FENCED),
    .arena_bytes = EVD_LIMIT_IMPORT_ARENA_BYTES,
    .read = preview_read,
    .refuse = preview_refuse,
    .derive = preview_derive,
};
