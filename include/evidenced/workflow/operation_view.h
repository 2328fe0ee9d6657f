/*
 * An operation as it is shown, to whoever asks for it and to whoever begins one.
 */
#ifndef EVIDENCED_WORKFLOW_OPERATION_VIEW_H
#define EVIDENCED_WORKFLOW_OPERATION_VIEW_H

#include "evidenced/runtime/call.h"
#include "evidenced/workflow/views.h"

/** In the call's arena; borrows the record's texts. */
struct evd_operation_view evd_operation_view_of(struct evd_call *call, const struct evd_operation *operation);

#endif
