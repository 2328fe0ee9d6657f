#include "evidenced/domain/people/invitation.h"

#include "evidenced/base/arena.h"
#include "evidenced/domain/people/access.h"
#include "evidenced/domain/people/authority.h"
#include "evidenced/domain/people/member.h"

static bool may_invite(const struct evd_invitation_parties *parties, int64_t created_ms) {
    return evd_authority_has(parties->inviter, EVD_CAN_ADMINISTER) && parties->inviter->linked_at <= created_ms &&
           !evd_account_is_disabled(parties->inviter_account);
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
    return invitation->from_operator || may_invite(parties, invitation->created_at) ? EVD_INVITATION_PENDING
                                                                                    : EVD_INVITATION_REVOKED;
}

#define REFUSED(why) evd_refused(EVD_REASON_ADMISSION, EVD_TEXT("This invitation " why ". Ask for a new one."))

struct evd_outcome evd_invitation_admit(const struct evd_invitation *invitation,
                                        const struct evd_invitation_parties *parties,
                                        const struct evd_membership *invitee, int64_t restored_ms, int64_t now_ms) {
    enum evd_invitation_state state = evd_invitation_state_of(invitation, parties, restored_ms, now_ms);
    bool is_member = evd_authority_is_member(invitee);
    if (is_member && evd_uuid_equal(invitee->investigator, invitation->accepted_by)) return evd_ok();
    if (state == EVD_INVITATION_ACCEPTED)
        return evd_refused(EVD_REASON_ADMISSION, EVD_TEXT("This invitation has already been used. If you used it, sign "
                                                          "in to that account. Otherwise ask for a new one."));
    if (state == EVD_INVITATION_REVOKED) return REFUSED("has been revoked");
    if (state == EVD_INVITATION_EXPIRED) return REFUSED("has expired");
    if (invitee != NULL && !is_member && invitee->changed_at > invitation->created_at)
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
    bool is_unused = evd_uuid_is_nil(invitation->accepted_by), adds = false;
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
