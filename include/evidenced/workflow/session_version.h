/* The one way in which a reviewer's session gains a version: by her own command, a load or a project's import. */
#ifndef EVIDENCED_WORKFLOW_SESSION_VERSION_H
#define EVIDENCED_WORKFLOW_SESSION_VERSION_H

#include "evidenced/domain/sessions/pin_map.h"
#include "evidenced/runtime/call.h"

struct evd_version_content {
    const struct evd_form_session_version *base; /* NULL for a first version, like its map */
    const struct evd_pin_map *base_map;
    struct evd_pins pins;             /* of all answers, sorted */
    const struct evd_pin_pack *packs; /* of the answers that differ from the base's */
    size_t pack_count;
    const struct evd_session_draft *draft; /* as stored, or NULL */
    bool keeps_draft;                      /* its answers stay, as changes to the new version */
};

/**
 * Write `version` as the next one of `session`, with its pin map, and point the session and its draft to it. The caller
 * gives the version's kind, command and form version, and what else only it knows. All that follows from the session,
 * the base or the content is filled in. Returns the draft's new etag.
 */
int64_t evd_session_append_version(struct evd_call *call, struct evd_form_session *session,
                                   struct evd_form_session_version version, struct evd_version_content content);

/**
 * Base the draft on the session's current version, and return its new etag. Every version does this, so that a
 * concurrent autosave conflicts. The draft's holder and write sequence stay. `stored` may be NULL.
 */
int64_t evd_session_rebase_draft(struct evd_call *call, const struct evd_form_session *session,
                                 const struct evd_session_draft *stored, bool keeps_answers);

#endif
