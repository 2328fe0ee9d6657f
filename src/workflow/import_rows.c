#include "evidenced/workflow/import_rows.h"

#include "evidenced/records/keys.h"

enum { USUAL_UNDOS = 100 };

evd_uuid evd_import_row_id(const struct evd_call *call, const struct evd_import_batch *batch,
                           const struct evd_import_row *row) {
    return evd_made_id("study", call->ids.project, batch->operation, (uint64_t)row->place);
}

size_t evd_import_undos_read(struct evd_call *call, evd_uuid import, const struct evd_operation ***ret_undos) {
    const struct evd_value kind = {
        .kind = EVD_VALUE_TEXT,
        .text = evd_name_text(&evd_names_operation_kind, evd_name_of(EVD_OPERATION_IMPORT_UNDO))};
    const struct evd_scan scan = {
        .index = EVD_INDEX_operations_of_kind, .equal = &kind, .equal_count = 1, .limit = USUAL_UNDOS};
    const struct evd_operation *const *all;
    const size_t all_count = evd_reader_scan_all(call, scan, &all);
    size_t count = 0;
    *ret_undos = EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_operation *, all_count);
    for (size_t i = 0; i < all_count; i++)
        if (evd_uuid_equal(all[i]->undoes, import)) (*ret_undos)[count++] = all[i];
    return count;
}

/* A batch is written for the last time when it is applied. Its stamp can be ahead of the clock. */
static int64_t applied_ms(const struct evd_operation *operation, const struct evd_import_batch *batch) {
    const int64_t stamp_ms = evd_stamp_ms(batch->base.stamp);
    return stamp_ms < operation->finished_at ? stamp_ms : operation->finished_at;
}

/* An undo that was stopped has a batch of its own for each that it reached. */
static bool was_undone(struct evd_call *call, const struct evd_operation *undo, int64_t number, int64_t end_ms) {
    const struct evd_import_batch *batch;
    if (undo->status.value != EVD_OPERATION_REFUSED) return false;
    EVD_WANT(call, IMPORT_BATCH, evd_import_batch_id(undo->base.id, (uint64_t)number), &batch);
    evd_reader_fetch(call);
    return batch != NULL && applied_ms(undo, batch) <= end_ms;
}

/* An undo deletes only matches, and leaves those that were split off or whose study is locked. */
static size_t read_deleted(struct evd_call *call, const struct evd_operation *import, int64_t number,
                           struct evd_citation **ret_deleted) {
    const struct evd_import_batch *batch;
    EVD_WANT(call, IMPORT_BATCH, evd_import_batch_id(import->base.id, (uint64_t)number), &batch);
    evd_reader_fetch(call);
    const size_t row_count = batch == NULL ? 0 : batch->rows.count;
    const struct evd_citation **stored = EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_citation *, row_count);
    struct evd_citation *matches = EVD_NEW_ARRAY(evd_call_arena(call), struct evd_citation, row_count);
    size_t match_count = 0, deleted_count = 0;
    for (size_t i = 0; i < row_count; i++) {
        const struct evd_import_row *row = &batch->rows.items[i];
        if (row->result.value != EVD_ROW_MATCHED) continue;
        matches[match_count] = (struct evd_citation){.base.id = evd_import_row_id(call, batch, row),
                                                     .study = row->study,
                                                     .import = import->base.id,
                                                     .added_at = applied_ms(import, batch)};
        EVD_WANT(call, CITATION, matches[match_count].base.id, &stored[match_count]);
        match_count++;
    }
    evd_reader_fetch(call);
    for (size_t i = 0; i < match_count; i++)
        if (stored[i] == NULL) matches[deleted_count++] = matches[i];
    *ret_deleted = matches;
    return deleted_count;
}

void evd_deleted_citations_visit(struct evd_call *call, evd_uuid import, int64_t end_ms,
                                 void (*visit)(void *context, const struct evd_citation *citation), void *context) {
    const struct evd_operation *operation;
    evd_reader_begin_long(call);
    EVD_WANT(call, OPERATION, import, &operation);
    evd_reader_fetch(call);
    /* The first release made no report, and stored no citations for matched rows. */
    if (operation == NULL || operation->report == NULL || operation->matched == 0) return;
    const struct evd_operation **undos = NULL;
    const size_t undo_count = operation->is_partly_undone ? evd_import_undos_read(call, import, &undos) : 0;
    for (int64_t number = 0; number < operation->batch_count; number++) {
        const struct evd_reader_scope scope = evd_reader_scope_begin(call);
        bool was_gone = false;
        for (size_t i = 0; i < undo_count && !was_gone; i++)
            was_gone = was_undone(call, undos[i], number, end_ms);
        struct evd_citation *deleted = NULL;
        const size_t count = was_gone ? 0 : read_deleted(call, operation, number, &deleted);
        for (size_t i = 0; i < count; i++)
            if (deleted[i].added_at <= end_ms) visit(context, &deleted[i]);
        evd_reader_scope_end(call, &scope);
    }
}
