#include "evidenced/workflow/duplicate_search.h"

#include "evidenced/records/keys.h"

#include <assert.h>

evd_uuid evd_duplicate_search_scope(const struct evd_call *call) {
    return evd_made_id("duplicateSearch", call->ids.project, evd_uuid_nil(), 0);
}

const struct evd_operation *evd_duplicate_search_begin(struct evd_call *call, const struct evd_operation_plan *plan,
                                                       const void *state, bool waits) {
    assert(plan->kind == EVD_OPERATION_DUPLICATE_SEARCH);
    struct evd_operation_start start = {.state = state,
                                        .scope = waits ? evd_uuid_nil() : evd_duplicate_search_scope(call),
                                        .result = EVD_NEW(evd_call_arena(call), struct evd_operation_result)};
    start.result->duplicates = EVD_NEW(evd_call_arena(call), struct evd_duplicate_counts);
    return evd_operation_begin(call, plan, start);
}

static void add_operations(struct evd_call *call, enum evd_operation_kind kind, struct evd_unsearched *unsearched) {
    const struct evd_value equal = {.kind = EVD_VALUE_TEXT,
                                    .text = evd_name_text(&evd_names_operation_kind, evd_name_of(kind))};
    struct evd_value after = {.kind = EVD_VALUE_TIME};
    struct evd_scan scan = {
        .index = EVD_INDEX_operations_of_kind, .equal = &equal, .equal_count = 1, .limit = EVD_LIMIT_PAGE_DEFAULT};
    for (size_t count = scan.limit; count == scan.limit; scan.after = &after) {
        const struct evd_operation *const *operations;
        struct evd_reader_scope scope = evd_reader_scope_begin(call);
        evd_reader_scan(call, &scan, &operations, &count);
        for (size_t i = 0; i < count; i++) {
            evd_unsearched_add(unsearched, operations[i]);
            after.i64 = operations[i]->requested_at;
            scan.after_id = operations[i]->base.id;
        }
        evd_reader_scope_end(call, &scope);
    }
}

struct evd_unsearched evd_unsearched_read(struct evd_call *call) {
    struct evd_unsearched unsearched = {0};
    evd_reader_fetch(call);
    add_operations(call, EVD_OPERATION_DUPLICATE_SEARCH, &unsearched);
    add_operations(call, EVD_OPERATION_IMPORT, &unsearched);
    return unsearched;
}
