#include "evidenced/workflow/open_operations.h"

#include "evidenced/runtime/reader.h"

const struct evd_operation *evd_open_operation_find(struct evd_call *call,
                                                    bool (*matches)(const struct evd_operation *), evd_uuid except) {
    const struct evd_value project = {.kind = EVD_VALUE_UUID, .uuid = call->ids.project};
    const struct evd_scan scan = {
        .index = EVD_INDEX_open_operations_of_project, .equal = &project, .equal_count = 1, .limit = EVD_LIMIT_PAGE};
    const struct evd_open_operation *const *open;
    evd_reader_fetch(call);
    const size_t count = evd_reader_scan_all(call, scan, &open);
    const struct evd_operation **operations = EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_operation *, count);
    for (size_t i = 0; i < count; i++)
        if (!evd_uuid_equal(open[i]->operation, except)) EVD_WANT(call, OPERATION, open[i]->operation, &operations[i]);
    evd_reader_fetch(call);
    for (size_t i = 0; i < count; i++)
        if (operations[i] != NULL && matches(operations[i])) return operations[i];
    return NULL;
}
