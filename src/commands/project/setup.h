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

/** The ids that evd_setup_write gives to the stage at a position, and to its form. */
evd_uuid evd_setup_stage_id(const struct evd_call *call, size_t at);
evd_uuid evd_setup_form_id(const struct evd_call *call, size_t at);

/** ValidationFailed, with pointers below `/profile`. NULL is valid. */
struct evd_outcome evd_setup_refuse_profile(struct evd_call *call, const struct evd_profile_definition *definition);

/**
 * Inserts a new stage's profile, published as version 1, and returns its id. If the stage follows another screening, it
 * assesses full texts, so by default Maybes alone include no study.
 */
evd_uuid evd_setup_write_profile(struct evd_call *call, const struct evd_stage *stage,
                                 const struct evd_profile_definition *given, bool follows_screening);

#endif
