/* What invitations read and write of a project's members. */
#include "commands/project/members.h"
#include "evidenced/records/keys.h"
#include "evidenced/workflow/discontinuity.h"

#include <assert.h>

void evd_invitation_parties_read(struct evd_invitation_parties *parties, struct evd_call *call,
                                 const struct evd_invitation *const *items, size_t count) {
    for (size_t i = 0; i < count; i++) {
        evd_uuid project = items[i]->base.project_id, member = evd_membership_id(project, items[i]->member);
        assert(!evd_uuid_is_nil(project));
        evd_reader_want_in(call, project, EVD_IN_MEMBERSHIP, evd_membership_id(project, items[i]->created_by),
                           &parties[i].inviter);
        if (evd_uuid_is_nil(items[i]->member)) continue;
        evd_reader_want_in(call, project, EVD_IN_MEMBERSHIP, member, &parties[i].member);
        EVD_WANT(call, PENDING_LINK, member, &parties[i].latest_request);
    }
    evd_reader_fetch(call);
    for (size_t i = 0; i < count; i++) {
        EVD_WANT(call, ACCOUNT, evd_member_account(parties[i].inviter), &parties[i].inviter_account);
        EVD_WANT(call, ACCOUNT, evd_member_account(parties[i].member), &parties[i].member_account);
        EVD_WANT(call, ACCOUNT, items[i]->requested_by, &parties[i].requester_account);
        EVD_WANT(call, PERSON, items[i]->requested_by, &parties[i].requester_person);
        EVD_WANT(call, PERSON, evd_member_account(parties[i].member), &parties[i].member_person);
    }
    evd_reader_fetch(call);
}

struct evd_link_requests evd_link_requests_read(const struct evd_member_change *change, struct evd_call *call) {
    struct evd_arena *arena = evd_call_arena(call);
    const struct evd_pending_link **links = EVD_NEW_ARRAY(arena, const struct evd_pending_link *, change->member_count);
    struct evd_link_requests requests = {.items =
                                             EVD_NEW_ARRAY(arena, const struct evd_invitation *, change->member_count)};
    size_t count = 0;
    for (size_t i = 0; i < change->member_count; i++)
        if (evd_member_awaits_account(change->members[i], NULL, NULL))
            EVD_WANT(call, PENDING_LINK, change->members[i]->base.id, &links[i]);
    evd_reader_fetch(call);
    for (size_t i = 0; i < change->member_count; i++)
        if (links[i] != NULL) EVD_WANT(call, INVITATION, links[i]->invitation, &requests.items[i]);
    evd_reader_fetch(call);
    for (size_t i = 0; i < change->member_count; i++)
        if (requests.items[i] != NULL) requests.items[count++] = requests.items[i];
    if (count == 0) return requests;
    struct evd_invitation_parties *parties = EVD_NEW_ARRAY(arena, struct evd_invitation_parties, count);
    evd_invitation_parties_read(parties, call, requests.items, count);
    int64_t restored_ms = evd_discontinuity_latest_ms(call);
    for (size_t i = 0; i < count; i++)
        if (evd_link_request_state_of(requests.items[i], &parties[i], restored_ms, call->now_ms) ==
            EVD_LINK_REQUEST_WAITING)
            requests.items[requests.count++] = requests.items[i];
    return requests;
}

const struct evd_invitation *evd_invitation_redeem(const struct evd_invitation *invitation, struct evd_call *call,
                                                   const struct evd_member_change *change,
                                                   const struct evd_member_linking *link, struct evd_texts roles) {
    assert((link == NULL) == evd_uuid_is_nil(invitation->member));
    struct evd_invitation *used = EVD_CHANGE(call, invitation, invitation);
    used->accepted_by = change->investigator;
    evd_invitation_forget_address(used);
    EVD_REPLACE_RECORD(call, invitation, used);
    struct evd_membership *member = evd_member_change_apply(change, call, roles);
    member->is_unconfirmed = false;
    if (link != NULL)
        evd_member_linking_write(link, call, member, used->from_operator ? evd_uuid_nil() : used->created_by);
    else
        evd_member_change_store(change, call, member);
    return used;
}
