/* What creating a project and importing one share. */
#ifndef EVIDENCED_SRC_COMMANDS_PROJECT_CREATE_H
#define EVIDENCED_SRC_COMMANDS_PROJECT_CREATE_H

#include "commands/support.h"

/** Refused unless the caller may create projects, and the project that the call's key names was not deleted. */
struct evd_outcome evd_project_refuse_creation(const struct evd_call *call, bool is_deleted);

/**
 * Inserts the call's project with the caller as its first member, and enters it in the lists of projects.
 *
 * project   has its name, blinding and origin; the rest is set here
 */
void evd_project_insert(struct evd_call *call, struct evd_project *project, struct evd_texts roles);

#endif
