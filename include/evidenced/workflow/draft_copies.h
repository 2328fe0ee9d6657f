/* Reads conflict copies: versions of a draft that were stored beside it because two edits conflicted. */
#ifndef EVIDENCED_WORKFLOW_DRAFT_COPIES_H
#define EVIDENCED_WORKFLOW_DRAFT_COPIES_H

#include "evidenced/workflow/view.h"

/** Read all of the session's copies in the state Kept. Returns their number. */
size_t evd_draft_copies_read(struct evd_call *call, evd_uuid session, const struct evd_draft_copy *const **ret_copies);

/** Has the session EVD_LIMIT_DRAFT_COPIES kept copies, or more? Reads no more than that. */
bool evd_draft_copies_are_full(struct evd_call *call, evd_uuid session);

/**
 * For each session: is it completed, and does it have a kept conflict copy whose answers differ from the saved ones?
 * Only the session's author can resolve such a copy. Fetches; one scan suffices in a project with few copies.
 */
const bool *evd_sessions_have_open_copies(struct evd_call *call, const struct evd_form_session *const *sessions,
                                          size_t count);

#endif
