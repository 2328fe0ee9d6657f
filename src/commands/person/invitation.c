/* Invitations. The client generates the secret, so a retry is safe and no stored receipt contains it. */
#include "evidenced/domain/people/invitation.h"
#include "commands/person/account.h"
#include "commands/person/views.h"
#include "commands/project/members.h"
#include "evidenced/base/random.h"
#include "evidenced/records/keys.h"
#include "evidenced/workflow/discontinuity.h"

enum { DEFAULT_HOURS = 168, HOUR_MS = 3600000, RANDOM_UUID_VERSION = 4, BODY_BYTES = 64 * 1024 };

#define INVITATION_COMMAND .method = EVD_COMMAND_POST, .commit = EVD_COMMIT_TXN, .scope = EVD_WRITES_DEFINITIONS

static evd_uuid id_of(const struct evd_call *call, evd_uuid secret) {
    const struct evd_text parts[] = {evd_uuid_part(&call->ids.project), evd_uuid_part(&secret)};
    return evd_uuid_derive("invitation", parts, 2);
}

static void respond(struct evd_call *call, const struct evd_invitation *invitation) {
    struct evd_invitation_view view =
        evd_invitation_view_of(invitation, call->membership, 0, call->now_ms); /* new or revoked */
    evd_call_receipt(call, &evd_type_invitation_view, &view);
}

static void create_read(struct evd_call *call) {
    const struct evd_invitation_request *request = call->request;
    EVD_WANT(call, INVITATION, id_of(call, request->secret), &call->state);
}

static struct evd_outcome create_refuse(struct evd_call *call) {
    const struct evd_invitation_request *request = call->request;
    if (call->state != NULL || evd_uuid_version(request->secret) != RANDOM_UUID_VERSION ||
        evd_uuid_equal(request->secret, call->command_id)) /* command ids are logged */
        return evd_invalid(call, "/secret", EVD_ERROR_WEAK_SECRET);
    if (request->roles.count == 0) return evd_invalid(call, "/roles", EVD_ERROR_ROLE_MISSING);
    return evd_roles_refuse(call, request->roles);
}

static void create_derive(struct evd_call *call) {
    const struct evd_invitation_request *request = call->request;
    int64_t hours = request->expires_in_hours == 0 ? DEFAULT_HOURS : request->expires_in_hours;
    struct evd_invitation invitation = {.base.id = id_of(call, request->secret),
                                        .roles = request->roles,
                                        .created_by = call->caller,
                                        .from_operator = call->is_operator,
                                        .created_at = call->now_ms,
                                        .expires_at = call->now_ms + hours * HOUR_MS};
    EVD_INSERT_RECORD(call, invitation, &invitation);
    respond(call, &invitation);
}

const struct evd_command evd_command_create_invitation = {
    .name = "CreateInvitation",
    .path = "/v1/projects/{project}/invitations",
    INVITATION_COMMAND,
    .needs = EVD_CAN_ADMINISTER,
    .operator_may = true,
    .body_limit_bytes = BODY_BYTES,
    .request = &evd_type_invitation_request,
    .answer = &evd_type_invitation_view,
    .outcomes = EVD_OUTCOMES(EVD_VALIDATION_FAILED),
    .read = create_read,
    .refuse = create_refuse,
    .derive = create_derive,
};

static void revoke_read(struct evd_call *call) {
    EVD_WANT(call, INVITATION, call->ids.invitation, &call->state);
}

static struct evd_outcome revoke_refuse(struct evd_call *call) {
    const struct evd_invitation *invitation = call->state;
    if (invitation == NULL) return evd_outcome_of(EVD_NOT_FOUND);
    if (evd_uuid_is_nil(invitation->accepted_by)) return evd_ok();
    return (struct evd_outcome){.code = EVD_ALREADY_DECIDED,
                                .detail = EVD_TEXT("This invitation has been accepted. Remove the member instead.")};
}

static void revoke_derive(struct evd_call *call) {
    struct evd_invitation *invitation = EVD_CHANGE(call, invitation, call->state);
    if (evd_uuid_is_nil(invitation->revoked_by)) invitation->revoked_by = call->caller;
    EVD_REPLACE_RECORD(call, invitation, invitation);
    respond(call, invitation);
}

const struct evd_command evd_command_revoke_invitation = {
    .name = "RevokeInvitation",
    .uses_reserve = true,
    .path = "/v1/projects/{project}/invitations/{invitation}/revoke",
    INVITATION_COMMAND,
    .needs = EVD_CAN_ADMINISTER,
    .operator_may = true,
    .answer = &evd_type_invitation_view,
    .outcomes = EVD_OUTCOMES(EVD_ALREADY_DECIDED),
    .read = revoke_read,
    .refuse = revoke_refuse,
    .derive = revoke_derive,
};

struct acceptance {
    const struct evd_invitation *invitation;
    const struct evd_membership *inviter;
    struct evd_member_change member;
    int64_t restored_ms;
    struct evd_account_state newcomer; /* of SignUp */
};

static void acceptance_read(struct acceptance *state, struct evd_call *call, evd_uuid secret) {
    EVD_WANT(call, INVITATION, id_of(call, secret), &state->invitation);
    evd_reader_fetch(call);
    if (state->invitation == NULL) return;
    state->restored_ms = evd_discontinuity_latest_ms(call);
    EVD_WANT(call, MEMBERSHIP, evd_membership_id(call->ids.project, state->invitation->created_by), &state->inviter);
    evd_member_change_read(&state->member, call, call->caller);
}

static void accept_read(struct evd_call *call) {
    const struct evd_join_request *request = call->request;
    acceptance_read(EVD_CALL_STATE(call, acceptance), call, request->secret);
}

static struct evd_outcome accept_refuse(struct evd_call *call) {
    const struct acceptance *state = call->state;
    if (state->invitation == NULL) return evd_outcome_of(EVD_NOT_FOUND);
    struct evd_outcome outcome =
        evd_invitation_admit(state->invitation, state->inviter, state->member.before, state->restored_ms, call->now_ms);
    return outcome.code != EVD_OK ? outcome : evd_member_change_refuse(&state->member, call);
}

/* Returns the caller's roles. */
static struct evd_texts grant(struct evd_call *call, const struct acceptance *state) {
    struct evd_texts roles;
    if (!evd_invitation_grant(state->invitation, state->member.before, evd_call_arena(call), &roles)) return roles;
    struct evd_invitation *invitation = EVD_CHANGE(call, invitation, state->invitation);
    invitation->accepted_by = call->caller;
    EVD_REPLACE_RECORD(call, invitation, invitation);
    (void)evd_member_change_write(&state->member, call, roles);
    return roles;
}

static void accept_derive(struct evd_call *call) {
    const struct acceptance *state = call->state;
    const struct evd_join_receipt receipt = {
        .project = call->ids.project, .name = state->member.project->name, .roles = grant(call, state)};
    evd_call_receipt(call, &evd_type_join_receipt, &receipt);
}

const struct evd_command evd_command_accept_invitation = {
    .name = "AcceptInvitation",
    .path = "/v1/projects/{project}/join",
    INVITATION_COMMAND,
    .outside = true,
    .body_limit_bytes = BODY_BYTES,
    .request = &evd_type_join_request,
    .answer = &evd_type_join_receipt,
    .outcomes = EVD_OUTCOMES(EVD_SIZE_LIMIT_EXCEEDED),
    .read = accept_read,
    .refuse = accept_refuse,
    .derive = accept_derive,
};

/* The caller is always a new person. An administrator knows the secret, so it must never open an existing account. */
static struct evd_outcome sign_up_parse(struct evd_call *call) {
    call->caller = evd_uuid_random(evd_random_system());
    return evd_ok();
}

static void sign_up_read(struct evd_call *call) {
    const struct evd_sign_up_request *request = call->request;
    struct acceptance *state = EVD_CALL_STATE(call, acceptance);
    acceptance_read(state, call, request->secret);
    evd_account_read(&state->newcomer, call, call->caller);
}

static void sign_up_derive(struct evd_call *call) {
    const struct evd_sign_up_request *request = call->request;
    struct acceptance *state = call->state;
    (void)grant(call, state);
    evd_account_start_session(&state->newcomer.account, call, request->device);
}

const struct evd_command evd_command_sign_up = {
    EVD_ACCOUNT_COMMAND("SignUp", POST, "/v1/projects/{project}/sign-up"),
    EVD_ACCOUNT_BODY(sign_up_request),
    .anonymous = true,
    .answer = &evd_type_sign_in_receipt,
    .parse = sign_up_parse,
    .read = sign_up_read,
    .refuse = accept_refuse,
    .derive = sign_up_derive,
};
