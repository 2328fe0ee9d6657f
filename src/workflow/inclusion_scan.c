#include "evidenced/workflow/inclusion_scan.h"

#include "evidenced/runtime/reader.h"
#include "evidenced/workflow/open_operations.h"

static const struct evd_value included = {.kind = EVD_VALUE_TEXT, .text = EVD_TEXT_INIT("Included")};

/*
 * A new definition counts from its commit, but the stored outcomes follow only as its operation sweeps the studies.
 * Neither kind can be cancelled or refused, so it is open until it has swept them all. One that is stuck stays open.
 */
static bool sweeps_outcomes(const struct evd_operation *operation) {
    return operation->kind.value == EVD_OPERATION_PUBLICATION || operation->kind.value == EVD_OPERATION_REEVALUATION;
}

struct evd_scan evd_inclusion_scan(struct evd_call *call) {
    if (evd_open_operation_find(call, sweeps_outcomes, evd_uuid_nil()) != NULL)
        return (struct evd_scan){.index = EVD_INDEX_all_studies};
    return (struct evd_scan){.index = EVD_INDEX_screened_studies, .equal = &included, .equal_count = 1};
}
