#include "commands/person/views.h"

#include "commands/project/members.h"
#include "evidenced/workflow/discontinuity.h"

struct evd_invitation_view evd_invitation_view_of(const struct evd_invitation *invitation,
                                                  const struct evd_invitation_parties *parties, int64_t restored_ms,
                                                  int64_t now_ms) {
    return (struct evd_invitation_view){
        .id = invitation->base.id,
        .roles = invitation->roles,
        .state = evd_name_of(evd_invitation_state_of(invitation, parties, restored_ms, now_ms)),
        .created_by = invitation->created_by,
        .created_at = invitation->created_at,
        .expires_at = invitation->expires_at,
        .member = invitation->member,
        .address = invitation->address,
        .requested_by = invitation->requested_by,
        .is_declined = invitation->is_declined,
        .accepted_by = invitation->accepted_by};
}

struct list_invitations {
    struct evd_page_scan page;
    struct evd_invitation_parties parties[EVD_LIMIT_PAGE];
    int64_t restored_ms;
};

static void show(struct evd_call *call, const struct evd_record *record, size_t at, void *ret_item) {
    const struct list_invitations *state = call->state;
    *(struct evd_invitation_view *)ret_item = evd_invitation_view_of(
        (const struct evd_invitation *)record, &state->parties[at], state->restored_ms, call->now_ms);
}

static const struct evd_list_view invitations = {
    .index = EVD_INDEX_invitations, .descending = true, .answer = &evd_type_invitation_page, .show = show};

static struct evd_outcome list_parse(struct evd_call *call) {
    return evd_list_check(call, &invitations);
}

static void list_read(struct evd_call *call) {
    struct list_invitations *state = EVD_CALL_STATE(call, list_invitations);
    evd_reader_fetch(call);
    state->restored_ms = evd_discontinuity_latest_ms(call);
    evd_list_read(call, &invitations, NULL, 0, &state->page);
    evd_invitation_parties_read(state->parties, call, (const struct evd_invitation *const *)state->page.records,
                                state->page.count);
}

static void list_derive(struct evd_call *call) {
    evd_list_answer(call, &invitations, call->state);
}

const struct evd_command evd_command_list_invitations = {
    EVD_VIEW("ListInvitations", "/v1/projects/{project}/invitations", EVD_CAN_ADMINISTER),
    .operator_may = true,
    .answer = &evd_type_invitation_page,
    .query = EVD_QUERY_PAGE,
    .parse = list_parse,
    .read = list_read,
    .derive = list_derive,
};
