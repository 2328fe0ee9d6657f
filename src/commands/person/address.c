/* The address that sign-in links are mailed to: setting, confirming and removing it, and requesting a link. */
#include "commands/person/address.h"

#include "evidenced/commands/sign_in.h"
#include "evidenced/domain/people/notice.h"
#include "evidenced/effects/link_mail.h"
#include "evidenced/runtime/job.h"

struct evd_outcome evd_address_refuse(const struct evd_call *call, struct evd_text address) {
    if (!call->sends_mail)
        return evd_refused(EVD_REASON_NOT_YET_AVAILABLE, EVD_TEXT("The operator has not configured a mail server."));
    return evd_address_refuse_invalid(address);
}

struct evd_outcome evd_address_refuse_invalid(struct evd_text address) {
    if (evd_mail_address_is_valid(address)) return evd_ok();
    return (struct evd_outcome){.code = EVD_MALFORMED,
                                .detail = EVD_TEXT("Enter one plain ASCII address, such as ada@example.org."),
                                .members = EVD_TEXT("\"pointer\":\"/address\"")};
}

void evd_address_ask_to_confirm(struct evd_account_state *state, struct evd_call *call, struct evd_text address) {
    struct evd_text secret = evd_account_new_secret(&state->account, call);
    (void)evd_account_add(&state->account, EVD_CREDENTIAL_ADDRESS_LINK, evd_secret_digest(secret, address),
                          call->now_ms);
    state->person.pending_address = address;
    (void)evd_link_mail_send(call, EVD_LINK_MAIL_CONFIRMATION, address,
                             evd_account_link(call, "confirm-address", secret));
}

static struct evd_outcome address_parse(struct evd_call *call) {
    return evd_address_refuse(call, ((const struct evd_address_request *)call->request)->address);
}

static struct evd_outcome set_refuse(struct evd_call *call) {
    const struct evd_account_state *state = call->state;
    struct evd_outcome outcome = evd_account_refuse_without_session(state, call);
    if (outcome.code != EVD_OK || !evd_account_is_full(&state->account, EVD_CREDENTIAL_ADDRESS_LINK)) return outcome;
    return evd_refused(EVD_REASON_ADMISSION,
                       EVD_TEXT("Three confirmation links were requested in the last 30 minutes. Try again later."));
}

static void set_derive(struct evd_call *call) {
    struct evd_account_state *state = call->state;
    evd_address_ask_to_confirm(state, call, ((const struct evd_address_request *)call->request)->address);
    EVD_PUT_RECORD(call, account, &state->account);
    EVD_PUT_RECORD(call, person, &state->person);
    evd_account_respond(state, call);
}

const struct evd_command evd_command_set_sign_in_address = {
    EVD_ACCOUNT_COMMAND("SetSignInAddress", PUT, "/v1/me/sign-in/address"),
    EVD_ACCOUNT_BODY(address_request),
    .answer = &evd_type_account_view,
    .parse = address_parse,
    .read = evd_account_read_own,
    .refuse = set_refuse,
    .derive = set_derive,
};

struct change {
    struct evd_account_state own;
    const struct evd_address_owner *owner_before, *owner_of_pending;
};

static void change_read(struct evd_call *call) {
    struct change *state = EVD_CALL_STATE(call, change);
    const struct evd_person *person = &state->own.person;
    evd_account_read(&state->own, call, call->caller);
    EVD_WANT(call, ADDRESS_OWNER, evd_address_owner_id(person->sign_in_address), &state->owner_before);
    EVD_WANT(call, ADDRESS_OWNER, evd_address_owner_id(person->pending_address), &state->owner_of_pending);
}

/* Notices follow the address, and links to the old one stop working. */
static void change_address(struct evd_call *call, struct change *state, struct evd_text address) {
    struct evd_person *person = &state->own.person;
    struct evd_address_owner owner = {.base.id = evd_address_owner_id(address), .investigator = call->caller};
    bool is_same = state->owner_before != NULL && evd_uuid_equal(state->owner_before->base.id, owner.base.id);
    if (!is_same && state->owner_before != NULL) EVD_DELETE_RECORD(call, address_owner, state->owner_before);
    if (!is_same && address.size_bytes > 0) EVD_INSERT_RECORD(call, address_owner, &owner);
    if (person->address.size_bytes > 0 && evd_text_equal(person->address, person->sign_in_address))
        person->address = address;
    if (!is_same && person->sign_in_address.size_bytes > 0 && call->sends_mail)
        (void)evd_link_mail_send(call, EVD_LINK_MAIL_FORMER_ADDRESS, person->sign_in_address, EVD_TEXT(""));
    person->sign_in_address = address;
    person->pending_address = (struct evd_text){0};
    evd_account_revoke_links(&state->own.account);
    EVD_PUT_RECORD(call, account, &state->own.account);
    EVD_PUT_RECORD(call, person, person);
    evd_account_respond(&state->own, call);
}

/* The caller must own the account too, or a stranger could get the reader of a mailbox to confirm it for theirs. */
static struct evd_outcome confirm_refuse(struct evd_call *call) {
    const struct evd_link_request *request = call->request;
    const struct change *state = call->state;
    struct evd_outcome outcome = evd_account_refuse_without_session(&state->own, call);
    evd_uuid digest = evd_secret_digest(request->secret, state->own.person.pending_address);
    if (outcome.code != EVD_OK) return outcome;
    if (evd_account_find(&state->own.account, EVD_CREDENTIAL_ADDRESS_LINK, digest) == NULL)
        return evd_refused(EVD_REASON_ADMISSION,
                           EVD_TEXT("This link has been used, has expired or is for another account."));
    if (state->owner_of_pending != NULL && !evd_uuid_equal(state->owner_of_pending->investigator, call->caller))
        return evd_refused(
            EVD_REASON_ADMISSION,
            EVD_TEXT("This address belongs to another account. Sign in to that one and remove it there."));
    return evd_ok();
}

static void confirm_derive(struct evd_call *call) {
    struct change *state = call->state;
    change_address(call, state, state->own.person.pending_address);
}

const struct evd_command evd_command_confirm_sign_in_address = {
    EVD_ACCOUNT_COMMAND("ConfirmSignInAddress", POST, "/v1/me/sign-in/address/confirm"),
    EVD_ACCOUNT_BODY(link_request),
    .answer = &evd_type_account_view,
    .read = change_read,
    .refuse = confirm_refuse,
    .derive = confirm_derive,
};

static struct evd_outcome remove_refuse(struct evd_call *call) {
    const struct change *state = call->state;
    return evd_account_refuse_without_session(&state->own, call);
}

static void remove_derive(struct evd_call *call) {
    change_address(call, call->state, (struct evd_text){0});
}

const struct evd_command evd_command_remove_sign_in_address = {
    EVD_ACCOUNT_COMMAND("RemoveSignInAddress", DELETE, "/v1/me/sign-in/address"),
    .answer = &evd_type_account_view,
    .read = change_read,
    .refuse = remove_refuse,
    .derive = remove_derive,
};

/* The address is looked up after the response, so that neither its content nor its timing shows who is known. */
static void request_derive(struct evd_call *call) {
    const struct evd_address_request *request = call->request;
    const struct evd_mail_link_receipt receipt = {.expires_in_minutes =
                                                      evd_credential_lifetime_ms(EVD_CREDENTIAL_MAIL_LINK) / 60000};
    (void)evd_link_mail_send(call, EVD_LINK_MAIL_SIGN_IN, request->address, EVD_TEXT(""));
    evd_call_receipt(call, &evd_type_mail_link_receipt, &receipt);
}

const struct evd_command evd_command_request_mail_link = {
    EVD_ACCOUNT_COMMAND("RequestMailLink", POST, "/v1/sign-in/mail"),
    EVD_ACCOUNT_BODY(address_request),
    .anonymous = true,
    .answer = &evd_type_mail_link_receipt,
    .parse = address_parse,
    .derive = request_derive,
};

static void mail_read(struct evd_call *call) {
    const struct evd_link_mail *mail = call->request;
    const struct evd_address_owner *owner;
    EVD_WANT(call, ADDRESS_OWNER, evd_address_owner_id(evd_text_from(mail->address)), &owner);
    evd_reader_fetch(call);
    evd_account_read(EVD_CALL_STATE(call, evd_account_state), call,
                     owner == NULL ? evd_uuid_nil() : owner->investigator);
}

static struct evd_outcome mail_refuse(struct evd_call *call) {
    const struct evd_account_state *state = call->state;
    if (state->person.sign_in_address.size_bytes == 0 || evd_account_is_disabled(&state->account))
        return evd_outcome_of(EVD_NOT_FOUND);
    if (!evd_account_is_full(&state->account, EVD_CREDENTIAL_MAIL_LINK)) return evd_ok();
    return evd_refused(EVD_REASON_ADMISSION, EVD_TEXT("Too many links were mailed to this address."));
}

/* The mail goes to the confirmed spelling of the address, not to the requested one. */
static void mail_derive(struct evd_call *call) {
    struct evd_link_mail *mail = call->request;
    struct evd_account_state *state = call->state;
    struct evd_text secret = evd_account_new_secret(&state->account, call);
    (void)evd_account_add(&state->account, EVD_CREDENTIAL_MAIL_LINK, evd_secret_digest(secret, EVD_TEXT("")),
                          call->now_ms);
    EVD_PUT_RECORD(call, account, &state->account);
    evd_link_mail_copy(state->person.sign_in_address, mail->address, sizeof mail->address);
    evd_link_mail_copy(evd_account_link(call, "sign-in", secret), mail->url, sizeof mail->url);
}

const struct evd_command evd_create_mail_link = {EVD_JOB_COMMAND("CreateMailLink"), .read = mail_read,
                                                 .refuse = mail_refuse, .derive = mail_derive};
