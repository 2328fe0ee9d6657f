/* The caller's unfinished forms, for the overview. */
#ifndef EVIDENCED_SRC_COMMANDS_OVERVIEW_OWN_FORMS_H
#define EVIDENCED_SRC_COMMANDS_OVERVIEW_OWN_FORMS_H

#include "commands/support.h"
#include "evidenced/domain/overview/overview.h"

/** Each study of a form once. Without `may_walk`, it reads one page of sessions and one of requested reviews. */
struct evd_own_forms evd_own_forms_read(struct evd_call *call, const struct evd_workflow *workflow, bool may_walk);

#endif
