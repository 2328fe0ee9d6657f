#include "evidenced/workflow/batch.h"

bool evd_batch_next(struct evd_call *call, struct evd_batch *batch) {
    if (batch->count > 0) {
        evd_walk_pass(&batch->walk, &batch->scan, batch->records[batch->count - 1]);
        evd_reader_scope_end(call, &batch->scope);
        if (batch->count < batch->scan.limit) return false;
    }
    batch->scope = evd_reader_scope_inherit(call);
    batch->count = evd_walk_read(call, &batch->walk, batch->scan, &batch->records);
    if (batch->count == 0) evd_reader_scope_end(call, &batch->scope);
    return batch->count > 0;
}
