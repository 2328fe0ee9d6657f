/* A project's first stages with their published profiles and forms, in one transaction. */
#ifndef EVIDENCED_SRC_COMMANDS_PROJECT_SETUP_H
#define EVIDENCED_SRC_COMMANDS_PROJECT_SETUP_H

#include "commands/support.h"
#include "evidenced/workflow/forms.h"

/** ValidationFailed for the first invalid stage. pointer: where `setup` is in the request. */
struct evd_outcome evd_setup_refuse(struct evd_call *call, const struct evd_setup_request *setup, const char *pointer);

/** published: the forms that the project has already, with which the new ones may share questions. */
void evd_setup_write(struct evd_call *call, const struct evd_setup_request *setup,
                     struct evd_published_forms published);

#endif
