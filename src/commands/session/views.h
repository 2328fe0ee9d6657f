/* What views of a session share: which one the path names, and who may see it. */
#ifndef EVIDENCED_SRC_COMMANDS_SESSION_VIEWS_H
#define EVIDENCED_SRC_COMMANDS_SESSION_VIEWS_H

#include "commands/support.h"
#include "evidenced/workflow/merge.h"

#define EVD_OWN_SESSION "/v1/projects/{project}/studies/{study}/forms/{form}/session"
#define EVD_ANY_SESSION "/v1/projects/{project}/sessions/{session}"

/** The id of the session the path names: by its own id, or the caller's own on that study's form. */
evd_uuid evd_session_named(struct evd_call *call);

/** OK if the version (NULL: none was found) is one of the session the path names, and the caller may see it. Reads. */
struct evd_outcome evd_session_version_refuse_reader(struct evd_call *call,
                                                     const struct evd_form_session_version *version);

#endif
