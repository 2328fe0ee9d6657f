/* Invitations. The client generates the secret, so a retry is safe and no stored receipt contains it. */
#include "evidenced/domain/people/invitation.h"
#include "commands/person/address.h"
#include "commands/person/password_steps.h"
#include "commands/person/views.h"
#include "commands/project/members.h"
#include "evidenced/base/random.h"
#include "evidenced/effects/link_mail.h"
#include "evidenced/effects/notice.h"
#include "evidenced/records/keys.h"
#include "evidenced/runtime/level.h"
#include "evidenced/workflow/discontinuity.h"

#include <assert.h>

enum { DEFAULT_HOURS = 168, HOUR_MS = 3600000, RANDOM_UUID_VERSION = 4, BODY_BYTES = 64 * 1024 };

#define INVITATION_COMMAND .method = EVD_COMMAND_POST, .commit = EVD_COMMIT_TXN, .scope = EVD_WRITES_DEFINITIONS

static evd_uuid id_of(const struct evd_call *call, evd_uuid secret) {
    const struct evd_text parts[] = {evd_uuid_part(&call->ids.project), evd_uuid_part(&secret)};
    return evd_uuid_derive("invitation", parts, 2);
}

static void respond(struct evd_call *call, const struct evd_invitation *invitation,
                    const struct evd_invitation_parties *parties) {
    struct evd_invitation_view view = evd_invitation_view_of(invitation, parties, 0, call->now_ms); /* new or revoked */
    view.address = (struct evd_text){0}; /* the ledger keeps a receipt for good */
    evd_call_receipt(call, &evd_type_invitation_view, &view);
}

struct creation {
    const struct evd_invitation *existing;
    struct evd_invitation_parties parties;
    /* Only for an invitation that is mailed. */
    const struct evd_project *project;
    const struct evd_person *inviter;
    const struct evd_invitation *const *newest;
    size_t newest_count;
};

static bool is_mailed(const struct evd_invitation_request *request) {
    return request->address.bytes != NULL;
}

static void mailing_read(struct creation *state, struct evd_call *call) {
    const struct evd_scan scan = {.index = EVD_INDEX_invitations, .descending = true, .limit = EVD_INVITATIONS_A_DAY};
    EVD_WANT(call, PROJECT, call->ids.project, &state->project);
    evd_reader_want_person(call, call->caller, &state->inviter);
    evd_reader_fetch(call);
    evd_reader_scan(call, &scan, &state->newest, &state->newest_count);
}

static struct evd_outcome mailing_refuse(const struct creation *state, struct evd_call *call) {
    const struct evd_invitation_request *request = call->request;
    if (state->project == NULL) return evd_outcome_of(EVD_NOT_FOUND);
    if (!call->mails_invitations)
        return evd_refused(EVD_REASON_NOT_YET_AVAILABLE,
                           EVD_TEXT("This server cannot mail invitations: it needs smtp-server, and sign-in-url or "
                                    "console-url. Leave out the address, and send the link yourself."));
    struct evd_outcome outcome = evd_address_refuse_invalid(request->address);
    if (outcome.code == EVD_OK) outcome = evd_call_require_level(call, EVD_LEVEL_SAFE_DEFAULTS);
    if (outcome.code == EVD_OK)
        outcome = evd_invitation_refuse_mailing(state->newest, state->newest_count, call->now_ms);
    return outcome;
}

static void mail_invitation(const struct creation *state, struct evd_call *call,
                            const struct evd_invitation *invitation) {
    const struct evd_invitation_request *request = call->request;
    char project[EVD_UUID_TEXT_BYTES + 1], secret[EVD_UUID_TEXT_BYTES + 1];
    evd_uuid_format(call->ids.project, project);
    evd_uuid_format(request->secret, secret);
    struct evd_link_mail *mail =
        evd_link_mail_send(call, EVD_LINK_MAIL_INVITATION, invitation->address,
                           evd_text_print(evd_call_arena(call), "#/join/%s/%s", project, secret));
    if (state->inviter != NULL) evd_link_mail_copy(state->inviter->name, mail->inviter, sizeof mail->inviter);
    evd_link_mail_copy(state->project->name, mail->project, sizeof mail->project);
    mail->expires_at_ms = invitation->expires_at;
}

static void create_read(struct evd_call *call) {
    const struct evd_invitation_request *request = call->request;
    const struct evd_invitation *planned = &(struct evd_invitation){
        .base.project_id = call->ids.project, .created_by = call->caller, .member = request->member};
    struct creation *state = EVD_CALL_STATE(call, creation);
    EVD_WANT(call, INVITATION, id_of(call, request->secret), &state->existing);
    evd_invitation_parties_read(&state->parties, call, &planned, 1);
    if (is_mailed(request)) mailing_read(state, call);
}

static struct evd_outcome create_refuse(struct evd_call *call) {
    const struct evd_invitation_request *request = call->request;
    const struct creation *state = call->state;
    const struct evd_membership *member = state->parties.member;
    if (state->existing != NULL || evd_uuid_version(request->secret) != RANDOM_UUID_VERSION ||
        evd_uuid_equal(request->secret, call->command_id)) /* command ids are logged */
        return evd_invalid(call, "/secret", EVD_ERROR_WEAK_SECRET);
    if (request->roles.count == 0) return evd_invalid(call, "/roles", EVD_ERROR_ROLE_MISSING);
    struct evd_outcome outcome = evd_roles_refuse(call, request->roles);
    if (outcome.code != EVD_OK) return outcome;
    if (!evd_uuid_is_nil(request->member) && member == NULL) return evd_outcome_of(EVD_NOT_FOUND);
    if (member != NULL &&
        (member == call->membership ||
         !evd_member_awaits_account(member, state->parties.member_account, state->parties.member_person)))
        return evd_refused(EVD_REASON_ADMISSION,
                           EVD_TEXT("This member already has an account here. Only the operator can link another."));
    return is_mailed(request) ? mailing_refuse(state, call) : evd_ok();
}

static void create_derive(struct evd_call *call) {
    const struct evd_invitation_request *request = call->request;
    int64_t hours = request->expires_in_hours == 0 ? DEFAULT_HOURS : request->expires_in_hours;
    struct evd_invitation invitation = {.base.id = id_of(call, request->secret),
                                        .roles = request->roles,
                                        .member = request->member,
                                        .address = request->address,
                                        .created_by = call->caller,
                                        .from_operator = call->is_operator,
                                        .created_at = call->now_ms,
                                        .expires_at = call->now_ms + hours * HOUR_MS};
    if (is_mailed(request)) invitation.address_until = invitation.expires_at;
    EVD_INSERT_RECORD(call, invitation, &invitation);
    if (is_mailed(request)) mail_invitation(call->state, call, &invitation);
    respond(call, &invitation, &((const struct creation *)call->state)->parties);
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
    evd_invitation_forget_address(invitation);
    EVD_REPLACE_RECORD(call, invitation, invitation);
    respond(call, invitation, &(struct evd_invitation_parties){0});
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
    struct evd_invitation_parties parties;
    struct evd_member_change member;
    struct evd_member_linking link;
    bool links; /* the invitation is for a member, and unused */
    bool waits; /* and that link needs confirming */
    struct evd_link_requests waiting;
    int64_t restored_ms;
    bool has_namesake;
};

/* False: there is no such invitation. */
static bool invitation_read(struct acceptance *state, struct evd_call *call, evd_uuid secret) {
    EVD_WANT(call, INVITATION, id_of(call, secret), &state->invitation);
    evd_reader_fetch(call);
    if (state->invitation == NULL) return false;
    state->restored_ms = evd_discontinuity_latest_ms(call);
    evd_invitation_parties_read(&state->parties, call, &state->invitation, 1);
    return true;
}

/* Would the caller become a second member of this name? */
static bool namesake_read(const struct evd_member_change *change, struct evd_call *call, struct evd_text name) {
    struct evd_arena *arena = evd_call_arena(call);
    evd_uuid key = evd_person_name_key(name, arena);
    if (evd_uuid_is_nil(key) || evd_authority_is_member(change->before)) return false;
    const struct evd_person **people = EVD_NEW_ARRAY(arena, const struct evd_person *, change->member_count);
    for (size_t i = 0; i < change->member_count; i++)
        if (evd_authority_is_member(change->members[i]))
            evd_reader_want_person(call, change->members[i]->investigator, &people[i]);
    evd_reader_fetch(call);
    for (size_t i = 0; i < change->member_count; i++)
        if (people[i] != NULL && evd_uuid_equal(evd_person_name_key(people[i]->name, arena), key)) return true;
    return false;
}

static void invitee_read(struct acceptance *state, struct evd_call *call, struct evd_text name) {
    struct evd_member_change *change = &state->member;
    const struct evd_invitation *invitation = state->invitation;
    state->links = !evd_uuid_is_nil(invitation->member) && evd_uuid_is_nil(invitation->accepted_by);
    evd_member_change_read(change, call, state->links ? invitation->member : call->caller);
    state->waits = state->links && evd_invitation_needs_confirmation(invitation);
    if (state->waits || !state->links) state->waiting = evd_link_requests_read(change, call);
    if (state->links) {
        evd_member_linking_read(&state->link, call, change, call->caller);
        return;
    }
    const struct evd_membership *own = evd_member_of_account(change->members, change->member_count, call->caller);
    if (own != NULL && own != change->before) evd_member_change_read(change, call, own->investigator);
    state->has_namesake = namesake_read(change, call, name);
}

static void accept_read(struct evd_call *call) {
    const struct evd_join_request *request = call->request;
    struct acceptance *state = EVD_CALL_STATE(call, acceptance);
    const struct evd_person *person;
    EVD_WANT(call, PERSON, call->caller, &person);
    if (!invitation_read(state, call, request->secret)) return;
    invitee_read(state, call, person == NULL ? EVD_TEXT("") : person->name);
}

static struct evd_outcome acceptance_refuse(const struct acceptance *state, struct evd_call *call,
                                            bool refuses_namesake) {
    if (state->invitation == NULL) return evd_outcome_of(EVD_NOT_FOUND);
    struct evd_outcome outcome = evd_invitation_admit(state->invitation, &state->parties, state->member.before,
                                                      state->restored_ms, call->now_ms);
    if (outcome.code == EVD_OK && state->waits) outcome = evd_invitation_refuse_taken(state->invitation, call->caller);
    if (outcome.code == EVD_OK)
        outcome = evd_link_requests_refuse_conflict(state->waiting, call->caller, state->invitation->member);
    if (outcome.code != EVD_OK) return outcome;
    if (state->links) return evd_member_linking_refuse(&state->link, call);
    if (state->member.before != NULL && !evd_uuid_equal(evd_member_account(state->member.before), call->caller))
        return evd_refused(
            EVD_REASON_ADMISSION,
            EVD_TEXT("This account was unlinked from its work in this project. Ask the operator to link it again."));
    if (refuses_namesake && state->has_namesake) return evd_invalid(call, "/refuseNamesake", EVD_ERROR_NAMESAKE);
    return evd_member_change_refuse(&state->member, call);
}

static struct evd_outcome accept_refuse(struct evd_call *call) {
    const struct evd_join_request *request = call->request;
    return acceptance_refuse(call->state, call,
                             request->refuses_namesake || request->refuses_namesake_presence != EVD_GIVEN);
}

/* Writes the project too, to conflict with changes of members. */
static void request_link(struct evd_call *call, const struct acceptance *state) {
    struct evd_invitation *invitation = EVD_CHANGE(call, invitation, state->invitation);
    struct evd_pending_link link = {.base.id = state->member.before->base.id,
                                    .account = call->caller,
                                    .project = call->ids.project,
                                    .invitation = invitation->base.id};
    if (state->link.request != NULL) link.base = state->link.request->base;
    if (evd_uuid_is_nil(invitation->requested_by)) evd_invitation_request_link(invitation, call->caller, call->now_ms);
    EVD_REPLACE_RECORD(call, invitation, invitation);
    EVD_PUT_RECORD(call, pending_link, &link);
    EVD_REPLACE_RECORD(call, project, EVD_CHANGE(call, project, state->member.project));
}

/* Returns the caller's roles. */
static struct evd_texts grant(struct evd_call *call, const struct acceptance *state) {
    struct evd_texts roles = {0};
    if (state->waits) {
        request_link(call, state);
        return roles;
    }
    if (!evd_invitation_grant(state->invitation, state->member.before, evd_call_arena(call), &roles) && !state->links)
        return roles;
    (void)evd_invitation_redeem(state->invitation, call, &state->member, state->links ? &state->link : NULL, roles);
    if (state->has_namesake) evd_notify_namesake(call);
    return roles;
}

static void accept_derive(struct evd_call *call) {
    const struct acceptance *state = call->state;
    struct evd_join_receipt receipt = {.project = call->ids.project,
                                       .name = state->member.project->name,
                                       .roles = grant(call, state),
                                       .awaits_confirmation = state->waits};
    if (!evd_uuid_equal(state->member.investigator, call->caller)) receipt.member = state->member.investigator;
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
    .outcomes = EVD_OUTCOMES(EVD_SIZE_LIMIT_EXCEEDED, EVD_VALIDATION_FAILED),
    .read = accept_read,
    .refuse = accept_refuse,
    .derive = accept_derive,
};

struct preview {
    struct acceptance acceptance;
    const struct evd_project *project;
    const struct evd_person *inviter, *member;
};

static void preview_read(struct evd_call *call) {
    const struct evd_invitation_preview_request *request = call->request;
    struct preview *state = EVD_CALL_STATE(call, preview);
    if (!invitation_read(&state->acceptance, call, request->secret)) return;
    EVD_WANT(call, PROJECT, call->ids.project, &state->project);
    evd_reader_want_person(call, state->acceptance.invitation->created_by, &state->inviter);
    evd_reader_want_person(call, state->acceptance.invitation->member, &state->member);
}

static struct evd_outcome preview_refuse(struct evd_call *call) {
    const struct preview *state = call->state;
    return evd_outcome_of(state->project == NULL ? EVD_NOT_FOUND : EVD_OK);
}

static void preview_derive(struct evd_call *call) {
    const struct preview *state = call->state;
    const struct acceptance *read = &state->acceptance;
    struct evd_invitation_preview preview = {.state = evd_name_of(evd_invitation_state_of(
                                                 read->invitation, &read->parties, read->restored_ms, call->now_ms))};
    if (preview.state.value == EVD_INVITATION_PENDING && !evd_uuid_is_nil(read->invitation->requested_by))
        preview.state = evd_name_of(EVD_INVITATION_ACCEPTED);
    /* A link that no longer admits anybody reveals no names either. */
    if (preview.state.value == EVD_INVITATION_PENDING) {
        preview.project_name = state->project->name;
        preview.roles = read->invitation->roles;
        if (state->inviter != NULL) preview.inviter_name = state->inviter->name;
        preview.needs_confirmation = evd_invitation_needs_confirmation(read->invitation);
        preview.member = read->invitation->member;
        if (state->member != NULL) preview.member_name = state->member->name;
    }
    evd_call_receipt(call, &evd_type_invitation_preview, &preview);
}

/* For a signed-in caller, also where built-in sign-in is off. */
const struct evd_command evd_command_preview_join = {
    .name = "PreviewJoin",
    .method = EVD_COMMAND_POST,
    .path = "/v1/projects/{project}/join/preview",
    .outside = true,
    .commit = EVD_COMMIT_SWAP,
    .scope = EVD_WRITES_DEFINITIONS,
    EVD_ACCOUNT_BODY(invitation_preview_request),
    .answer = &evd_type_invitation_preview,
    .read = preview_read,
    .refuse = preview_refuse,
    .derive = preview_derive,
};

const struct evd_command evd_command_preview_invitation = {
    EVD_ACCOUNT_COMMAND("PreviewInvitation", POST, "/v1/projects/{project}/sign-up/preview"),
    EVD_ACCOUNT_BODY(invitation_preview_request),
    .anonymous = true,
    .answer = &evd_type_invitation_preview,
    .read = preview_read,
    .refuse = preview_refuse,
    .derive = preview_derive,
};

struct sign_up {
    struct acceptance acceptance;
    struct evd_account_state newcomer;
    struct evd_password_choice choice;
    struct evd_credential *lost_session; /* of the sign-up that this one repeats */
    evd_uuid retry;
};

static bool sets_password(const struct evd_sign_up_request *request) {
    return request->sign_in_name.bytes != NULL || request->password.bytes != NULL;
}

static struct evd_outcome sign_up_parse(struct evd_call *call) {
    const struct evd_sign_up_request *request = call->request;
    struct evd_outcome outcome = request->address.bytes == NULL ? evd_ok() : evd_address_refuse(call, request->address);
    return outcome.code == EVD_OK && sets_password(request) ? evd_password_parse(call) : outcome;
}

/* Recovery mails only a confirmed address. Its owner is not looked up, so the response is the same for every one. */
static void ask_to_confirm_address(struct evd_account_state *newcomer, struct evd_call *call) {
    const struct evd_sign_up_request *request = call->request;
    const struct evd_text address = request->address.bytes != NULL ? request->address : newcomer->account.sign_in_name;
    if (call->sends_mail && evd_mail_address_is_valid(address) &&
        !evd_account_is_full(&newcomer->account, EVD_CREDENTIAL_ADDRESS_LINK))
        evd_address_ask_to_confirm(newcomer, call, address);
}

/* An administrator knows the invitation's secret, so only the browser's own retry secret opens the account again. */
static void sign_up_read(struct evd_call *call) {
    const struct evd_sign_up_request *request = call->request;
    struct sign_up *state = EVD_CALL_STATE(call, sign_up);
    struct acceptance *acceptance = &state->acceptance;
    if (!invitation_read(acceptance, call, request->secret)) return;
    evd_uuid earlier = acceptance->invitation->accepted_by, fresh = evd_uuid_random(evd_random_system());
    if (!evd_uuid_is_nil(earlier) && acceptance->parties.member != NULL)
        earlier = evd_member_account(acceptance->parties.member);
    if (evd_uuid_is_nil(earlier)) earlier = acceptance->invitation->requested_by;
    evd_account_read(&state->newcomer, call, evd_uuid_is_nil(earlier) ? fresh : earlier);
    state->retry = evd_account_retry_digest(call, request->retry_secret);
    state->lost_session = evd_account_find_lost_session(&state->newcomer.account, state->retry, call->now_ms);
    call->caller = state->lost_session != NULL ? earlier : fresh;
    state->choice = (struct evd_password_choice){
        .account = &state->newcomer.account, .name = request->sign_in_name, .password = request->password};
    if (sets_password(request)) evd_password_choice_read(&state->choice, call);
    invitee_read(acceptance, call, request->name);
}

static struct evd_outcome sign_up_refuse(struct evd_call *call) {
    const struct evd_sign_up_request *request = call->request;
    const struct sign_up *state = call->state;
    struct evd_outcome outcome = acceptance_refuse(
        &state->acceptance, call, request->refuses_namesake || request->refuses_namesake_presence != EVD_GIVEN);
    if (outcome.code != EVD_OK) return outcome;
    if (!evd_uuid_is_nil(request->retry_secret) && (evd_uuid_version(request->retry_secret) != RANDOM_UUID_VERSION ||
                                                    evd_uuid_equal(request->retry_secret, request->secret)))
        return evd_invalid(call, "/retrySecret", EVD_ERROR_WEAK_SECRET);
    if (request->name.bytes != NULL && evd_text_is_blank(request->name))
        return evd_invalid(call, "/name", EVD_ERROR_BLANK);
    return sets_password(request) ? evd_password_choice_refuse(&state->choice, call) : evd_ok();
}

static void sign_up_derive(struct evd_call *call) {
    const struct evd_sign_up_request *request = call->request;
    struct sign_up *state = call->state;
    struct evd_account *account = &state->newcomer.account;
    assert(evd_uuid_equal(account->base.id, call->caller)); /* a used invitation was refused to anybody else */
    if (sets_password(request)) {
        evd_password_choice_derive(&state->choice, call);
        if (!evd_password_is_hashed(call)) return;
    }
    if (request->name.bytes != NULL) state->newcomer.person.name = evd_text_trim(request->name);
    if (state->lost_session != NULL) evd_account_end_session(account, state->lost_session); /* and its links */
    ask_to_confirm_address(&state->newcomer, call);
    if (state->acceptance.links && !state->acceptance.waits)
        state->acceptance.link.person = &state->newcomer.person; /* the link writes it */
    else if (request->name.bytes != NULL || state->newcomer.person.pending_address.size_bytes > 0)
        EVD_PUT_RECORD(call, person, &state->newcomer.person);
    (void)grant(call, &state->acceptance);
    evd_account_start_session(account, call,
                              (struct evd_session_terms){.device = request->device, .retry = state->retry});
}

const struct evd_command evd_command_sign_up = {
    EVD_ACCOUNT_COMMAND("SignUp", POST, "/v1/projects/{project}/sign-up"),
    EVD_ACCOUNT_BODY(sign_up_request),
    .anonymous = true,
    .answer = &evd_type_sign_in_receipt,
    .outcomes = EVD_OUTCOMES(EVD_BUSY, EVD_VALIDATION_FAILED),
    .parse = sign_up_parse,
    .read = sign_up_read,
    .refuse = sign_up_refuse,
    .derive = sign_up_derive,
};
