/* Claims and screening in the in-process fixture. */
#ifndef EVIDENCED_TESTS_SUPPORT_SCREENING_H
#define EVIDENCED_TESTS_SUPPORT_SCREENING_H

#include "house.h"

/** A well-formed body for one of these commands on a study, to be freed; NULL for any other command. */
char *screening_body(const struct evd_command *command);

/**
 * Run every claim and screening command successfully, and DuplicateUnit, in a new project of an open fixture. With
 * `budgeted`, each command's number of store calls is checked too, and the command is then passed to it. Returns the
 * ids it created.
 */
struct evd_ids screening_run_all(struct house *house, void (*budgeted)(const struct evd_command *));

#endif
