/* Changing one person's roles, for SetMember and invitations. */
#ifndef EVIDENCED_SRC_COMMANDS_PROJECT_MEMBERS_H
#define EVIDENCED_SRC_COMMANDS_PROJECT_MEMBERS_H

#include "commands/support.h"

struct evd_member_change {
    evd_uuid investigator;
    const struct evd_project *project;
    const struct evd_membership *before;
    const struct evd_own_project *own; /* the person's, of this project */
    const struct evd_membership *const *members;
    size_t member_count;
    const struct evd_revocation *revocation; /* only when roles can be taken away */
};

/** ValidationFailed when one of the request's `roles` is unknown. */
struct evd_outcome evd_roles_refuse(struct evd_call *call, struct evd_texts roles);

/** StaleBase if the request gives a base that is not the membership's version. Either may be NULL. */
struct evd_outcome evd_member_refuse_stale(struct evd_call *call, const struct evd_membership *membership,
                                           const struct evd_member_base *base);

/** The member's entry in their list of projects, which is stored outside the project. */
struct evd_own_project evd_own_project_of(const struct evd_membership *membership, const struct evd_project *project);

void evd_member_change_read(struct evd_member_change *state, struct evd_call *call, evd_uuid investigator);

/** NotFound without a project; SizeLimitExceeded when it has no room for a new member. */
struct evd_outcome evd_member_change_refuse(const struct evd_member_change *state, struct evd_call *call);

/** Returns the written membership. Writes the project too, so that changes of members conflict with each other. */
const struct evd_membership *evd_member_change_write(const struct evd_member_change *state, struct evd_call *call,
                                                     struct evd_texts roles);

#endif
