/* What an author may have seen of colleagues' work, where her record does not say. Fetches from the store. */
#ifndef EVIDENCED_MIGRATIONS_READERS_WORKFLOW_UNTRACKED_EXPOSURE_H
#define EVIDENCED_MIGRATIONS_READERS_WORKFLOW_UNTRACKED_EXPOSURE_H

#include "evidenced/runtime/reader.h"

/**
 * Before 0.6.0, a session version was classed as independent by its author's current roles, ignoring earlier ones.
 * Returns the stamp from which an earlier role may have shown this version's author a colleague's answers, or
 * UINT64_MAX if none can have.
 */
evd_stamp evd_untracked_access_read(struct evd_call *call, const struct evd_form_session_version *version);

/** Like evd_vote_class_read, for a vote from before 0.6.0, which stored no class. Independent or unknown. */
enum evd_exposure_class evd_untracked_vote_class_read(struct evd_call *call, const struct evd_decision *vote,
                                                      evd_stamp colleague_since);

#endif
