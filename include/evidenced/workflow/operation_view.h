/* The API's view of a background operation, for status requests and for the receipt of the command that begins it. */
#ifndef EVIDENCED_WORKFLOW_OPERATION_VIEW_H
#define EVIDENCED_WORKFLOW_OPERATION_VIEW_H

#include "evidenced/runtime/call.h"
#include "evidenced/workflow/views.h"

/** Build the view in the attempt's arena. Its texts point into `operation`. */
struct evd_operation_view evd_operation_view_of(struct evd_call *call, const struct evd_operation *operation);

/** Does it only say how a file compares with the project, as a dry run does, and a load that refused some rows? */
static inline bool evd_operation_only_compares(const struct evd_operation *operation) {
    const struct evd_bulk_report *report = operation->result == NULL ? NULL : operation->result->bulk;
    return operation->dry_run || (report != NULL && report->refused > 0);
}

#endif
