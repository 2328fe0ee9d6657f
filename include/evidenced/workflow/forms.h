/*
 * Reading all published forms of a project, to find the questions they share.
 */
#ifndef EVIDENCED_WORKFLOW_FORMS_H
#define EVIDENCED_WORKFLOW_FORMS_H

#include "evidenced/domain/forms/sharing.h"
#include "evidenced/runtime/call.h"

/** In the order of their names, in the attempt's arena. Fetches. */
struct evd_published_forms evd_published_forms_read(struct evd_call *call);

#endif
