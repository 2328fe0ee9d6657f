#include "evidenced/workflow/indexing.h"

#include "evidenced/runtime/reader.h"

enum { MOST_OPERATIONS = 8 };

bool evd_indexing_yields(struct evd_call *call) {
    const struct evd_value project = {.kind = EVD_VALUE_UUID, .uuid = call->ids.project};
    const struct evd_scan scan = {
        .index = EVD_INDEX_open_operations_of_project, .equal = &project, .equal_count = 1, .limit = MOST_OPERATIONS};
    const struct evd_open_operation *const *open;
    const struct evd_operation *operations[MOST_OPERATIONS];
    size_t count;
    evd_reader_fetch(call);
    evd_reader_scan(call, &scan, &open, &count);
    for (size_t i = 0; i < count; i++)
        EVD_WANT(call, OPERATION, open[i]->operation, &operations[i]);
    evd_reader_fetch(call);
    for (size_t i = 0; i < count; i++)
        if (operations[i] != NULL && call->now_ms - evd_stamp_ms(operations[i]->base.stamp) < EVD_INDEXING_DELAY_MS)
            return true;
    return false;
}
