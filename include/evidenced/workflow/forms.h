/*
 * What the commands that create and publish forms share.
 */
#ifndef EVIDENCED_WORKFLOW_FORMS_H
#define EVIDENCED_WORKFLOW_FORMS_H

#include "evidenced/domain/forms/sharing.h"
#include "evidenced/runtime/call.h"

/** In the order of their names, in the attempt's arena. Fetches. */
struct evd_published_forms evd_published_forms_read(struct evd_call *call);

/** ValidationFailed, with pointers below /capacity and /questions, or Refused (notActivated). capacity: NULL when it
 * does not change. */
struct evd_outcome evd_form_refuse(struct evd_call *call, const struct evd_capacity *capacity,
                                   const struct evd_question *questions, size_t count);

/** The draft as version `seq`, still without its namespaces. Borrows the questions. */
struct evd_form_version evd_form_version_of(struct evd_call *call, const struct evd_form_draft *draft, int64_t seq);

/** Makes concurrent publications conflict, as each takes namespaces from the other forms. before: may be NULL. */
void evd_definition_guard_write(struct evd_call *call, const struct evd_definition_guard *before);

#endif
