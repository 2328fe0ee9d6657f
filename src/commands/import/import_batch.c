/*
 * What every step of an import or an undo does with its operation and its batch.
 */
#include "commands/import/import.h"
#include "evidenced/effects/notice.h"
#include "evidenced/records/keys.h"

void evd_batch_read(struct evd_call *call, struct evd_batch_reads *reads, evd_uuid batch_of) {
    EVD_WANT(call, OPERATION, call->ids.operation, &reads->operation);
    EVD_WANT(call, OPEN_OPERATION, call->ids.operation, &reads->open);
    EVD_WANT(call, IMPORT_BATCH, evd_import_batch_id(batch_of, evd_step_of(call)->batch), &reads->batch);
    evd_reader_fetch(call);
}

struct evd_import_batch *evd_batch_results(struct evd_call *call, const struct evd_import_batch *batch) {
    struct evd_import_batch *results = EVD_CHANGE(call, import_batch, batch);
    results->rows.items =
        evd_arena_copy(evd_call_arena(call), batch->rows.items, batch->rows.count * sizeof *batch->rows.items);
    for (size_t i = 0; i < results->rows.count; i++) {
        results->rows.items[i].given = NULL;
        results->rows.items[i].source = NULL;
        results->rows.items[i].labels.count = 0;
    }
    return results;
}

struct evd_outcome evd_batch_refuse(const struct evd_call *call, const struct evd_batch_reads *reads) {
    struct evd_outcome moved = evd_step_refuse_moved(call, reads->operation);
    if (moved.code != EVD_OK) return moved;
    return evd_outcome_of(reads->batch == NULL ? EVD_STORE_IS_CORRUPT : EVD_OK);
}

void evd_operation_settle(const struct evd_call *call, struct evd_operation *operation,
                          enum evd_operation_status status) {
    operation->status = evd_name_of(status);
    operation->phase = evd_name_of(EVD_PHASE_SETTLED);
    operation->finished_at = call->now_ms;
}

void evd_step_write(struct evd_call *call, const struct evd_batch_reads *reads, struct evd_operation *changed) {
    struct evd_step *step = evd_step_of(call);
    bool is_settled = changed->status.value != EVD_OPERATION_RUNNING;
    EVD_REPLACE_RECORD(call, operation, changed);
    if (is_settled)
        evd_notify(call, (struct evd_notice){.kind = EVD_NOTICE_OPERATION_FINISHED, .subject = changed->base.id},
                   changed->requested_by);
    if (is_settled && reads->open != NULL) EVD_DELETE_RECORD(call, open_operation, reads->open);
    step->after = evd_operation_stand_of(changed);
    struct evd_step_receipt receipt = {.command_id = call->command_id,
                                       .stamp = call->stamp,
                                       .operation = changed->base.id,
                                       .batch = (int64_t)step->batch,
                                       .phase = changed->phase};
    evd_call_receipt(call, &evd_type_step_receipt, &receipt);
}
