/* Reading the glossary of some forms. The functions fetch, and return NULL if the store has lost a version. */
#ifndef EVIDENCED_WORKFLOW_GLOSSARY_H
#define EVIDENCED_WORKFLOW_GLOSSARY_H

#include "evidenced/domain/identity/glossary.h"
#include "evidenced/domain/stages/stage_rules.h"
#include "evidenced/runtime/call.h"

/** By id, in the arena. */
struct evd_uuids evd_forms_in_stages(const struct evd_workflow *workflow, struct evd_arena *arena);

/** Those, and then the others of `more`. A judgement may be of the outcome of any of them. */
struct evd_uuids evd_glossary_forms(const struct evd_workflow *workflow, struct evd_uuids more,
                                    struct evd_arena *arena);

/** All versions up to `cut`, read in scopes. It lives in `arena`, or in a child of the call's if that is NULL. */
const struct evd_glossary *evd_glossary_read(struct evd_call *call, struct evd_uuids forms, evd_stamp cut,
                                             struct evd_arena *arena);

/** Only the last `most` versions of each form, without a scope, for a command that has borrowed definitions.
 * Unfinished. */
struct evd_glossary *evd_glossary_read_recent(struct evd_call *call, struct evd_uuids forms, int64_t most);

#endif
