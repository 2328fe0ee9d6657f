/* The operations of a project that have not ended. */
#ifndef EVIDENCED_WORKFLOW_OPEN_OPERATIONS_H
#define EVIDENCED_WORKFLOW_OPEN_OPERATIONS_H

#include "evidenced/runtime/call.h"

/** The first that matches, other than the operation `except`, which may be nil. NULL if none does. Fetches. */
const struct evd_operation *evd_open_operation_find(struct evd_call *call,
                                                    bool (*matches)(const struct evd_operation *), evd_uuid except);

#endif
