#include "evidenced/domain/people/invitation.h"

#include "evidenced/base/arena.h"
#include "evidenced/domain/people/access.h"
#include "evidenced/domain/people/authority.h"
#include "evidenced/domain/people/member.h"

#include <assert.h>

#define DAY_MS          (INT64_C(24) * 3600 * 1000)
#define LINK_REQUEST_MS (30 * DAY_MS)

static bool may_invite(const struct evd_invitation_parties *parties, int64_t created_ms) {
    return evd_authority_has(parties->inviter, EVD_CAN_ADMINISTER) && parties->inviter->linked_at <= created_ms &&
           !evd_account_is_disabled(parties->inviter_account);
}

static bool was_removed_after(const struct evd_membership *member, int64_t created_ms) {
    return member != NULL && !evd_authority_is_member(member) && member->changed_at > created_ms;
}

static bool is_request_void(const struct evd_invitation *invitation, const struct evd_invitation_parties *parties) {
    return parties->latest_request == NULL ||
           !evd_uuid_equal(parties->latest_request->invitation, invitation->base.id) ||
           evd_account_is_disabled(parties->requester_account) ||
           (parties->requester_person != NULL && parties->requester_person->erased_at >= invitation->requested_at) ||
           was_removed_after(parties->member, invitation->created_at);
}

static bool is_member_free(const struct evd_invitation_parties *parties, int64_t created_ms) {
    return parties->member != NULL && parties->member->linked_at <= created_ms &&
           evd_member_awaits_account(parties->member, parties->member_account, parties->member_person);
}

enum evd_invitation_state evd_invitation_state_of(const struct evd_invitation *invitation,
                                                  const struct evd_invitation_parties *parties, int64_t restored_ms,
                                                  int64_t now_ms) {
    if (!evd_uuid_is_nil(invitation->accepted_by)) return EVD_INVITATION_ACCEPTED;
    if (!evd_uuid_is_nil(invitation->revoked_by)) return EVD_INVITATION_REVOKED;
    if (now_ms >= invitation->expires_at) return EVD_INVITATION_EXPIRED;
    if (invitation->created_at < restored_ms) return EVD_INVITATION_REVOKED;
    if (!evd_uuid_is_nil(invitation->member) && !is_member_free(parties, invitation->created_at))
        return EVD_INVITATION_REVOKED;
    if (!evd_uuid_is_nil(invitation->requested_by) && is_request_void(invitation, parties))
        return EVD_INVITATION_REVOKED;
    return invitation->from_operator || may_invite(parties, invitation->created_at) ? EVD_INVITATION_PENDING
                                                                                    : EVD_INVITATION_REVOKED;
}

#define REFUSED(why) evd_refused(EVD_REASON_ADMISSION, EVD_TEXT("This invitation " why ". Ask for a new one."))

static struct evd_outcome already_used(void) {
    return evd_refused(EVD_REASON_ADMISSION, EVD_TEXT("This invitation has already been used. If you used it, sign in "
                                                      "to that account. Otherwise ask for a new one."));
}

struct evd_outcome evd_invitation_admit(const struct evd_invitation *invitation,
                                        const struct evd_invitation_parties *parties,
                                        const struct evd_membership *invitee, int64_t restored_ms, int64_t now_ms) {
    enum evd_invitation_state state = evd_invitation_state_of(invitation, parties, restored_ms, now_ms);
    bool is_member = evd_authority_is_member(invitee);
    if (is_member && evd_uuid_equal(invitee->investigator, invitation->accepted_by)) return evd_ok();
    if (state == EVD_INVITATION_ACCEPTED) return already_used();
    if (invitation->is_declined) return REFUSED("was declined by a server administrator");
    if (state == EVD_INVITATION_REVOKED) return REFUSED("has been revoked");
    if (state == EVD_INVITATION_EXPIRED) return REFUSED("has expired");
    if (was_removed_after(invitee, invitation->created_at))
        return REFUSED("was created before you were removed from the project");
    return evd_ok();
}

static bool contains(struct evd_texts roles, struct evd_text role) {
    for (size_t i = 0; i < roles.count; i++)
        if (evd_text_equal(roles.items[i], role)) return true;
    return false;
}

bool evd_invitation_grant(const struct evd_invitation *invitation, const struct evd_membership *invitee,
                          struct evd_arena *arena, struct evd_texts *ret_roles) {
    /* An author who opens her own link does not use it up, because it must still work for her colleague. */
    const bool is_own = invitee != NULL && evd_uuid_equal(invitee->investigator, invitation->created_by);
    bool is_unused = evd_uuid_is_nil(invitation->accepted_by) && !is_own, adds = false;
    *ret_roles = (struct evd_texts){EVD_NEW_ARRAY(arena, struct evd_text, evd_names_role.count), 0};
    for (size_t i = 1; i < evd_names_role.count; i++) {
        struct evd_text role = evd_text_from(evd_names_role.names[i]);
        bool is_held = invitee != NULL && contains(invitee->roles, role);
        if (!is_held && !(is_unused && contains(invitation->roles, role))) continue;
        ret_roles->items[ret_roles->count++] = role;
        adds |= !is_held;
    }
    return adds;
}

struct evd_outcome evd_invitation_refuse_mailing(const struct evd_invitation *const *newest, size_t count,
                                                 int64_t now_ms) {
    if (count < EVD_INVITATIONS_A_DAY || now_ms - newest[EVD_INVITATIONS_A_DAY - 1]->created_at >= DAY_MS)
        return evd_ok();
    return evd_refused(EVD_REASON_ADMISSION, EVD_TEXT("This project has made 50 invitations in the last 24 hours. "
                                                      "Leave out the address, and send the link yourself."));
}

void evd_invitation_forget_address(struct evd_invitation *invitation) {
    invitation->address = (struct evd_text){0};
    invitation->address_until = 0;
}

bool evd_invitation_needs_confirmation(const struct evd_invitation *invitation) {
    return !evd_uuid_is_nil(invitation->member) && !invitation->from_operator;
}

void evd_invitation_request_link(struct evd_invitation *invitation, evd_uuid account, int64_t now_ms) {
    assert(evd_invitation_needs_confirmation(invitation));
    assert(evd_uuid_is_nil(invitation->requested_by)); /* a confirmation names only the invitation */
    invitation->requested_by = account;
    invitation->requested_at = now_ms;
    evd_invitation_forget_address(invitation);
    invitation->expires_at = now_ms + LINK_REQUEST_MS;
}

struct evd_outcome evd_invitation_refuse_taken(const struct evd_invitation *invitation, evd_uuid account) {
    bool is_taken = !evd_uuid_is_nil(invitation->requested_by) && !evd_uuid_equal(invitation->requested_by, account);
    return is_taken ? already_used() : evd_ok();
}

enum evd_link_request_state evd_link_request_state_of(const struct evd_invitation *invitation,
                                                      const struct evd_invitation_parties *parties, int64_t restored_ms,
                                                      int64_t now_ms) {
    if (invitation->is_declined) return EVD_LINK_REQUEST_DECLINED;
    bool is_pending = evd_invitation_state_of(invitation, parties, restored_ms, now_ms) == EVD_INVITATION_PENDING;
    return is_pending && !evd_uuid_is_nil(invitation->requested_by) ? EVD_LINK_REQUEST_WAITING : EVD_LINK_REQUEST_ENDED;
}

struct evd_outcome evd_link_requests_refuse_conflict(struct evd_link_requests waiting, evd_uuid account,
                                                     evd_uuid member) {
    for (size_t i = 0; i < waiting.count; i++) {
        bool is_same_account = evd_uuid_equal(waiting.items[i]->requested_by, account);
        bool is_same_member = evd_uuid_equal(waiting.items[i]->member, member);
        if (is_same_account && !is_same_member)
            return evd_refused(
                EVD_REASON_ADMISSION,
                EVD_TEXT("This account is waiting to continue a member's work in this project, and would count twice. "
                         "If that request is wrong, the project's administrator can revoke its invitation."));
        if (is_same_member && !is_same_account)
            return evd_refused(
                EVD_REASON_ADMISSION,
                EVD_TEXT("Another account is waiting to continue this member's work. If it is yours, sign in to it. "
                         "Otherwise ask the project's administrator to revoke that invitation."));
    }
    return evd_ok();
}

bool evd_link_request_may_confirm(const struct evd_invitation *invitation, const struct evd_membership *const *members,
                                  size_t count, evd_uuid account) {
    for (size_t i = 0; i < count; i++)
        if (evd_uuid_equal(members[i]->investigator, account) || evd_uuid_equal(members[i]->account, account))
            return false;
    return !evd_uuid_equal(invitation->requested_by, account);
}
