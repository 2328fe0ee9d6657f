/*
 * What a form's publication changes in the stored analyses.
 *
 * If the new version adds a risk-of-bias tool, analyses that have no form for their risk of bias get this one.
 */
#ifndef EVIDENCED_SRC_COMMANDS_PUBLICATION_PLAN_UPDATE_H
#define EVIDENCED_SRC_COMMANDS_PUBLICATION_PLAN_UPDATE_H

#include "commands/publication/publication.h"

/** The changes that publishing `next` (may be NULL) makes, or NULL if no analysis changes. May fetch. */
const struct evd_plan_update *evd_plan_update_read(struct evd_call *call, const struct evd_next_version *next);

/** Write the changed analyses. Does nothing if `change` is NULL. */
void evd_plan_update_write(struct evd_call *call, const struct evd_plan_update *change);

#endif
