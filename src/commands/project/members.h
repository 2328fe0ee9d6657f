/* Changing a member's roles or account. */
#ifndef EVIDENCED_SRC_COMMANDS_PROJECT_MEMBERS_H
#define EVIDENCED_SRC_COMMANDS_PROJECT_MEMBERS_H

#include "commands/support.h"
#include "evidenced/domain/people/invitation.h"
#include "evidenced/domain/people/member.h"

struct evd_member_change {
    evd_uuid investigator;
    const struct evd_project *project;
    const struct evd_membership *before;
    const struct evd_own_project *own; /* the entry of the member's account */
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

/** The two halves of that: the membership with these roles, and writing it. */
struct evd_membership *evd_member_change_apply(const struct evd_member_change *state, struct evd_call *call,
                                               struct evd_texts roles);
void evd_member_change_store(const struct evd_member_change *state, struct evd_call *call,
                             struct evd_membership *membership);

struct evd_member_linking {
    const struct evd_member_change *change;
    evd_uuid account; /* nil: unlink */
    const struct evd_account *credentials;
    const struct evd_person *person, *previous; /* of the account, and of the one that it replaces */
    const struct evd_membership *former;        /* another member that the account is or was */
    const struct evd_pending_link *request;     /* the latest for the member */
    bool has_worked;                            /* as `former` */
    bool is_unknown;                            /* the operator typed an id that is not in use here yet */
};

/** Borrows `change`, which was read for the member. */
void evd_member_linking_read(struct evd_member_linking *link, struct evd_call *call,
                             const struct evd_member_change *change, evd_uuid account);

/** NotFound without the member. Refused for a disabled account, and as evd_member_refuse_second. */
struct evd_outcome evd_member_linking_refuse(const struct evd_member_linking *link, struct evd_call *call);

/** Links and stores `member`, a copy of the membership. For a new account it also writes `link->person`. */
void evd_member_linking_write(const struct evd_member_linking *link, struct evd_call *call,
                              struct evd_membership *member, evd_uuid inviter);

/** evd_person_add_alias, in derive. Ends the attempt with SizeLimitExceeded if it fails. */
void evd_member_add_alias(const struct evd_membership *member, struct evd_call *call, struct evd_person *person);

/** Fetches the parties of each invitation into the parallel array. */
void evd_invitation_parties_read(struct evd_invitation_parties *parties, struct evd_call *call,
                                 const struct evd_invitation *const *items, size_t count);

/** Makes no store call unless a member lacks an account. */
struct evd_link_requests evd_link_requests_read(const struct evd_member_change *change, struct evd_call *call);

/** Gives the member `roles`, and returns the used invitation. `link` is NULL unless that is for a member. */
const struct evd_invitation *evd_invitation_redeem(const struct evd_invitation *invitation, struct evd_call *call,
                                                   const struct evd_member_change *change,
                                                   const struct evd_member_linking *link, struct evd_texts roles);

#endif
