/* Reads the members of a project. */
#ifndef EVIDENCED_WORKFLOW_MEMBERSHIPS_H
#define EVIDENCED_WORKFLOW_MEMBERSHIPS_H

#include "evidenced/runtime/reader.h"

/** Read all memberships of the project, also those without roles. Returns their number. */
size_t evd_memberships_read(struct evd_call *call, evd_uuid project, const struct evd_membership *const **ret_members);

#endif
