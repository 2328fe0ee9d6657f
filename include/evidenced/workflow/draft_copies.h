/* The conflict copies of a session's draft. */
#ifndef EVIDENCED_WORKFLOW_DRAFT_COPIES_H
#define EVIDENCED_WORKFLOW_DRAFT_COPIES_H

#include "evidenced/workflow/view.h"

/** Reads the kept ones, up to one beyond the limit, and returns their number. */
size_t evd_draft_copies_read(struct evd_call *call, evd_uuid session, const struct evd_draft_copy *const **ret_copies);

#endif
