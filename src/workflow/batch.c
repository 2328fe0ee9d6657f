#include "evidenced/workflow/batch.h"

#include "evidenced/workflow/view.h"

#include <assert.h>

static void advance(struct evd_batch *batch) {
    struct evd_scan *scan = &batch->scan;
    const struct evd_record *last = batch->records[batch->count - 1];
    size_t open_paths = scan->all_of != 0 ? 0 : evd_index_of(scan->index)->path_count - scan->equal_count;
    for (size_t i = 0; i < open_paths; i++) {
        batch->after[i] = evd_index_value(scan->index, scan->equal_count + i, last);
        assert(batch->after[i].kind != EVD_VALUE_TEXT); /* it would be freed with the batch */
    }
    scan->after = batch->after;
    scan->after_id = last->id;
}

bool evd_batch_next(struct evd_call *call, struct evd_batch *batch) {
    if (batch->count > 0) {
        advance(batch);
        evd_reader_scope_end(call, &batch->scope);
        if (batch->count < batch->scan.limit) return false;
    }
    batch->scope = evd_reader_scope_inherit(call);
    evd_reader_scan(call, &batch->scan, &batch->records, &batch->count);
    if (batch->count == 0) evd_reader_scope_end(call, &batch->scope);
    return batch->count > 0;
}
