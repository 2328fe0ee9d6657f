/*
 * What the commands that create and publish forms share.
 */
#ifndef EVIDENCED_WORKFLOW_FORMS_H
#define EVIDENCED_WORKFLOW_FORMS_H

#include "evidenced/domain/forms/sharing.h"
#include "evidenced/runtime/call.h"

/** Read the newest published version of each form, ordered by name, into the attempt's arena. Reads from the store. */
struct evd_published_forms evd_published_forms_read(struct evd_call *call);

/**
 * Validate a form's capacity (NULL if it does not change) and questions. Returns ValidationFailed, with JSON pointers
 * below /capacity and /questions. Returns Refused (notActivated) if a question needs a record level that is not active
 * yet.
 */
struct evd_outcome evd_form_refuse(struct evd_call *call, const struct evd_capacity *capacity,
                                   const struct evd_question *questions, size_t count);

/** A copy of the draft as it will be published: each list of arms has a question for their n, once that is active. */
struct evd_form_draft *evd_form_draft_complete(struct evd_call *call, const struct evd_form_draft *draft);

/** Build version `seq` of a form from its draft. The caller still has to set its namespaces. Borrows the questions. */
struct evd_form_version evd_form_version_of(struct evd_call *call, const struct evd_form_draft *draft, int64_t seq);

/**
 * Write the project's guard record, so that two concurrent publications of forms conflict and one is retried. They
 * must, because each takes its namespaces from the other forms. `before` is the stored guard, or NULL.
 */
void evd_definition_guard_write(struct evd_call *call, const struct evd_definition_guard *before);

#endif
