/* Publications, stage changes and change requests in the in-process fixture. */
#ifndef EVIDENCED_TESTS_SUPPORT_PUBLISHING_H
#define EVIDENCED_TESTS_SUPPORT_PUBLISHING_H

#include "house.h"

/** Run every open operation to its end under a new driver. */
void operations_finish(struct house *house);

/** As screening_run_all, for these commands, in the project that it returned. */
void publishing_run_all(struct house *house, struct evd_ids ids, void (*budgeted)(const struct evd_command *));

#endif
