/*
 * The rules of invitations. `invitee` is the membership that would get the roles, or NULL.
 * `restored_ms` is the time of the project's latest restore, or 0.
 */
#ifndef EVIDENCED_DOMAIN_INVITATION_H
#define EVIDENCED_DOMAIN_INVITATION_H

#include "evidenced/domain/outcome.h"
#include "evidenced/records/dictionary.h"

/* The creator, and the member that the invitation is for, with their accounts. Each may be NULL. */
struct evd_invitation_parties {
    const struct evd_membership *inviter, *member;
    const struct evd_account *inviter_account, *member_account;
    const struct evd_person *member_person;
};

/**
 * An unused invitation counts as revoked while its creator is neither an enabled administrator nor the operator, once
 * its member has an account, after either was linked or unlinked, and after a restore, which may have lost its use or
 * revocation.
 */
enum evd_invitation_state evd_invitation_state_of(const struct evd_invitation *invitation,
                                                  const struct evd_invitation_parties *parties, int64_t restored_ms,
                                                  int64_t now_ms);

/** OK for a pending invitation, unless the invitee was removed after its creation, and for the member who used it. */
struct evd_outcome evd_invitation_admit(const struct evd_invitation *invitation,
                                        const struct evd_invitation_parties *parties,
                                        const struct evd_membership *invitee, int64_t restored_ms, int64_t now_ms);

/** The invitee's roles after accepting, in the arena. True if any is new; a used invitation adds none. */
bool evd_invitation_grant(const struct evd_invitation *invitation, const struct evd_membership *invitee,
                          struct evd_arena *arena, struct evd_texts *ret_roles);

#endif
