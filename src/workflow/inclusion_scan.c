#include "evidenced/workflow/inclusion_scan.h"

#include "evidenced/runtime/reader.h"

static const struct evd_value included = {.kind = EVD_VALUE_TEXT, .text = EVD_TEXT_INIT("Included")};

/* A new definition counts from its commit, but the stored outcomes follow only as its operation sweeps the studies. */
static bool has_pending_sweep(struct evd_call *call) {
    const struct evd_value project = {.kind = EVD_VALUE_UUID, .uuid = call->ids.project};
    const struct evd_scan scan = {
        .index = EVD_INDEX_open_operations_of_project, .equal = &project, .equal_count = 1, .limit = EVD_LIMIT_PAGE};
    const struct evd_open_operation *const *open;
    const size_t count = evd_reader_scan_all(call, scan, &open);
    const struct evd_operation **operations = EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_operation *, count);
    for (size_t i = 0; i < count; i++)
        EVD_WANT(call, OPERATION, open[i]->operation, &operations[i]);
    evd_reader_fetch(call);
    for (size_t i = 0; i < count; i++)
        if (operations[i] != NULL && (operations[i]->kind.value == EVD_OPERATION_PUBLICATION ||
                                      operations[i]->kind.value == EVD_OPERATION_REEVALUATION))
            return true;
    return false;
}

struct evd_scan evd_inclusion_scan(struct evd_call *call) {
    if (has_pending_sweep(call)) return (struct evd_scan){.index = EVD_INDEX_all_studies};
    return (struct evd_scan){.index = EVD_INDEX_screened_studies, .equal = &included, .equal_count = 1};
}
