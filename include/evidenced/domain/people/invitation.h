/*
 * The rules of invitations. `invitee` is the membership that would get the roles, or NULL.
 * `restored_ms` is the time of the project's latest restore, or 0.
 *
 * An administrator knows the secrets of her invitations, and can have any number of accounts. So her invitation for a
 * member grants nothing: using it makes a link request, which somebody outside the project must confirm.
 */
#ifndef EVIDENCED_DOMAIN_INVITATION_H
#define EVIDENCED_DOMAIN_INVITATION_H

#include "evidenced/domain/outcome.h"
#include "evidenced/records/dictionary.h"

/* The creator, and the member that the invitation is for, with their accounts. Each may be NULL. */
struct evd_invitation_parties {
    const struct evd_membership *inviter, *member;
    const struct evd_account *inviter_account, *member_account, *requester_account;
    const struct evd_person *member_person, *requester_person;
    const struct evd_pending_link *latest_request; /* for the member */
};

/**
 * An unused invitation counts as revoked while its creator is neither an enabled administrator nor the operator, once
 * its member has an account, after either was linked or unlinked, and after a restore, which may have lost its use or
 * revocation. One with a link request stays pending, while that is the member's latest and its account is enabled
 * and has not been erased since.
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

bool evd_invitation_needs_confirmation(const struct evd_invitation *invitation);

/** Records the link request, which can be confirmed for 30 days. */
void evd_invitation_request_link(struct evd_invitation *invitation, evd_uuid account, int64_t now_ms);

/** Refused if the invitation has the link request of another account. */
struct evd_outcome evd_invitation_refuse_taken(const struct evd_invitation *invitation, evd_uuid account);

/** Ended also if there is no request, or it was confirmed. */
enum evd_link_request_state evd_link_request_state_of(const struct evd_invitation *invitation,
                                                      const struct evd_invitation_parties *parties, int64_t restored_ms,
                                                      int64_t now_ms);

/* A project's invitations whose link request is waiting. */
struct evd_link_requests {
    const struct evd_invitation **items;
    size_t count;
};

/** Refused if the account waits for another member, or another account for this one. Nil: it joins as itself. */
struct evd_outcome evd_link_requests_refuse_conflict(struct evd_link_requests waiting, evd_uuid account,
                                                     evd_uuid member);

/** May this server administrator confirm it? Not as its requester, nor as a present or former member. */
bool evd_link_request_may_confirm(const struct evd_invitation *invitation, const struct evd_membership *const *members,
                                  size_t count, evd_uuid account);

enum { EVD_INVITATIONS_A_DAY = 50 };

/**
 * Refuses to mail an invitation if the project made EVD_INVITATIONS_A_DAY in the last 24 hours, so that a lead cannot
 * send bulk mail in the server's name. `newest`: the project's invitations, newest first.
 */
struct evd_outcome evd_invitation_refuse_mailing(const struct evd_invitation *const *newest, size_t count,
                                                 int64_t now_ms);

/** For an invitation that is used, revoked or expired. */
void evd_invitation_forget_address(struct evd_invitation *invitation);

#endif
