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

struct evd_undo_state evd_undo_state_read(struct evd_call *call, const struct evd_operation *import,
                                          const struct evd_operation *named, int64_t end_ms) {
    const struct evd_operation **undos = &named;
    size_t count = named != NULL;
    if (import->is_partly_undone) count = evd_import_undos_read(call, import->base.id, &undos);
    return evd_undo_state_at(import, undos, count, end_ms);
}

/*
 * When a batch was applied, which is its last write unless it was rolled back. A stamp can be ahead of the clock, so
 * the operation's end caps it.
 */
static int64_t applied_ms(const struct evd_operation *operation, const struct evd_import_batch *batch) {
    const int64_t stamp_ms = batch->applied_at != 0 ? batch->applied_at : evd_stamp_ms(batch->base.stamp);
    return operation->finished_at == 0 || stamp_ms < operation->finished_at ? stamp_ms : operation->finished_at;
}

struct past_import {
    const struct evd_operation *operation;
    const struct evd_operation **undos; /* read only if an undo was stopped partway */
    size_t undo_count;
    int64_t end_ms;
};

/*
 * For each row of the batch: had a partial undo already deleted its citation at past->end_ms? An undo writes a batch of
 * its own for each one that it processes, which lists the matched rows that it left in place, in the same order.
 */
static const bool *read_gone(struct evd_call *call, const struct past_import *past,
                             const struct evd_import_batch *batch) {
    bool *is_gone = EVD_NEW_ARRAY(evd_call_arena(call), bool, batch->rows.count);
    for (size_t i = 0; i < past->undo_count; i++) {
        const struct evd_operation *undo = past->undos[i];
        const struct evd_import_batch *own;
        if (undo->status.value != EVD_OPERATION_REFUSED) continue;
        EVD_WANT(call, IMPORT_BATCH, evd_import_batch_id(undo->base.id, (uint64_t)batch->number), &own);
        evd_reader_fetch(call);
        if (own == NULL || applied_ms(undo, own) > past->end_ms) continue;
        for (size_t row = 0, listed = 0; row < batch->rows.count; row++) {
            const bool is_listed =
                listed < own->rows.count && own->rows.items[listed].place == batch->rows.items[row].place;
            is_gone[row] |= !is_listed;
            listed += is_listed;
        }
    }
    return is_gone;
}

/* A refused import reports matches also for the batches that it never applied. */
static bool had_citations(const struct past_import *past, const struct evd_import_batch *batch) {
    return batch != NULL && (past->operation->status.value == EVD_OPERATION_SUCCEEDED ||
                             (batch->applied_at != 0 && batch->rolled_back_at > past->end_ms));
}

/*
 * Rebuilds the citations of batch `number` that an undo or a rollback has deleted, and returns how many. An undo
 * deletes only the citations of matched rows, and not those that were split off or whose study was locked.
 */
static size_t read_deleted(struct evd_call *call, const struct past_import *past, int64_t number,
                           struct evd_citation **ret_deleted) {
    const struct evd_operation *import = past->operation;
    const struct evd_import_batch *batch;
    EVD_WANT(call, IMPORT_BATCH, evd_import_batch_id(import->base.id, (uint64_t)number), &batch);
    evd_reader_fetch(call);
    if (!had_citations(past, batch)) return 0;
    const size_t row_count = batch->rows.count;
    const bool *is_gone = read_gone(call, past, batch);
    const struct evd_citation **stored = EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_citation *, row_count);
    struct evd_citation *matches = EVD_NEW_ARRAY(evd_call_arena(call), struct evd_citation, row_count);
    size_t match_count = 0, deleted_count = 0;
    for (size_t i = 0; i < row_count; i++) {
        const struct evd_import_row *row = &batch->rows.items[i];
        if (row->result.value != EVD_ROW_MATCHED || is_gone[i]) continue;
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
    struct past_import past = {.operation = operation, .end_ms = end_ms};
    if (operation->is_partly_undone) past.undo_count = evd_import_undos_read(call, import, &past.undos);
    for (int64_t number = 0; number < operation->batch_count; number++) {
        const struct evd_reader_scope scope = evd_reader_scope_begin(call);
        struct evd_citation *deleted = NULL;
        const size_t count = read_deleted(call, &past, number, &deleted);
        for (size_t i = 0; i < count; i++)
            if (deleted[i].added_at <= end_ms) visit(context, &deleted[i]);
        evd_reader_scope_end(call, &scope);
    }
}
