/* A person's name, mail preference and erasure. None uses the ledger, whose receipts could not be erased. */
#include "commands/person/account.h"
#include "commands/person/invited_addresses.h"
#include "evidenced/base/array.h"
#include "evidenced/domain/people/notice.h"
#include "evidenced/records/list.h"

#define OF_CALLER .outside = true, .uses_profile = true, .read = caller_read
#define PUT_PERSON                                                                                                     \
    .method = EVD_COMMAND_PUT, .commit = EVD_COMMIT_SWAP, .scope = EVD_WRITES_DEFINITIONS, .body_limit_bytes = 64 * 1024

/* The state is a copy of the record, or a new one. */
static void caller_read(struct evd_call *call) {
    const struct evd_person *stored;
    struct evd_person *person = EVD_CALL_STATE(call, evd_person);
    EVD_WANT(call, PERSON, call->caller, &stored);
    evd_reader_fetch(call);
    if (stored != NULL) *person = *stored;
    person->base.id = call->caller;
    person->is_from_dump = false;
}

static void me_derive(struct evd_call *call) {
    const struct evd_person *person = call->state;
    struct evd_me_view view = {
        .id = call->caller, .name = person->name, .can_create_projects = call->may_create_projects};
    if (call->name.size_bytes > 0) view.suggested_name = evd_text_cut(call->name, EVD_LIMIT_NAME_BYTES);
    evd_call_receipt(call, &evd_type_me_view, &view);
}

const struct evd_command evd_command_get_me = {
    .name = "GetMe",
    .method = EVD_COMMAND_GET,
    .path = "/v1/me",
    OF_CALLER,
    .commit = EVD_COMMIT_READ,
    .answer = &evd_type_me_view,
    .derive = me_derive,
};

static struct evd_outcome name_refuse(struct evd_call *call) {
    const struct evd_set_name_request *request = call->request;
    return evd_text_is_blank(request->name) ? evd_invalid(call, "/name", EVD_ERROR_BLANK) : evd_ok();
}

static void name_derive(struct evd_call *call) {
    const struct evd_set_name_request *request = call->request;
    struct evd_person *person = call->state;
    person->name = evd_text_trim(request->name);
    EVD_PUT_RECORD(call, person, person);
    me_derive(call);
}

const struct evd_command evd_command_set_name = {
    .name = "SetName",
    .path = "/v1/me",
    OF_CALLER,
    PUT_PERSON,
    .request = &evd_type_set_name_request,
    .answer = &evd_type_me_view,
    .outcomes = EVD_OUTCOMES(EVD_VALIDATION_FAILED),
    .refuse = name_refuse,
    .derive = name_derive,
};

static void preference_derive(struct evd_call *call) {
    const struct evd_person *person = call->state;
    struct evd_mail_preference view = {.available = call->sends_mail,
                                       .sends_invitations = call->mails_invitations,
                                       .enabled = person->address.size_bytes > 0,
                                       .address = person->address};
    evd_call_receipt(call, &evd_type_mail_preference, &view);
}

const struct evd_command evd_command_get_mail_preference = {
    .name = "GetMailPreference",
    .method = EVD_COMMAND_GET,
    .path = "/v1/me/mail",
    OF_CALLER,
    .commit = EVD_COMMIT_READ,
    .answer = &evd_type_mail_preference,
    .derive = preference_derive,
};

static struct evd_outcome mail_refuse(struct evd_call *call) {
    const struct evd_mail_preference_request *request = call->request;
    if (!request->enabled) return evd_ok();
    if (!call->sends_mail)
        return evd_refused(EVD_REASON_NOT_YET_AVAILABLE, EVD_TEXT("The operator has not configured a mail server."));
    if (!evd_mail_address_is_valid(call->email))
        return evd_refused(EVD_REASON_PERMISSION,
                           EVD_TEXT("First confirm an address under Account. If you sign in through an identity "
                                    "provider, it must give a verified address in plain ASCII."));
    return evd_ok();
}

static void mail_derive(struct evd_call *call) {
    const struct evd_mail_preference_request *request = call->request;
    struct evd_person *person = call->state;
    struct evd_text before = person->address, none = {0};
    person->address = request->enabled ? call->email : none;
    if (!evd_text_equal(before, person->address)) EVD_PUT_RECORD(call, person, person);
    preference_derive(call);
}

const struct evd_command evd_command_set_mail_preference = {
    .name = "SetMailPreference",
    .path = "/v1/me/mail",
    OF_CALLER,
    PUT_PERSON,
    .request = &evd_type_mail_preference_request,
    .answer = &evd_type_mail_preference,
    .refuse = mail_refuse,
    .derive = mail_derive,
};

struct erasure {
    struct evd_account_state holder;
    const struct evd_address_owner *address_owner;
    const struct evd_name_owner *name_owner;
    const struct evd_person **aliases;
    struct evd_invitations invitations;    /* that hold one of their addresses */
    bool gives_up_server;                  /* a server administrator erases themselves */
    const struct evd_account *other_admin; /* then: one who remains, or NULL */
};

static const struct evd_account *other_admin_read(struct evd_call *call) {
    enum { USUAL_ADMINS = 16 };
    const struct evd_value is_admin = {.kind = EVD_VALUE_BOOL, .boolean = true};
    const struct evd_scan scan = {
        .index = EVD_INDEX_server_admins, .equal = &is_admin, .equal_count = 1, .limit = USUAL_ADMINS};
    const struct evd_account *const *admins;
    const size_t count = evd_reader_scan_all(call, scan, &admins);
    for (size_t i = 0; i < count; i++)
        if (!evd_uuid_equal(admins[i]->base.id, call->caller) && !evd_account_is_disabled(admins[i])) return admins[i];
    return NULL;
}

/* Anybody can claim an unconfirmed address, so only the operator's erasure reaches the invitations that hold one. */
static struct evd_texts addresses_of(struct evd_call *call, const struct evd_account_state *holder) {
    const struct evd_text none = {0};
    const bool is_own = evd_uuid_equal(call->ids.investigator, call->caller);
    const struct evd_text known[] = {holder->person.address, holder->person.sign_in_address,
                                     is_own ? call->email : none,
                                     call->is_operator ? holder->person.pending_address : none,
                                     call->is_operator ? holder->account.sign_in_name : none};
    struct evd_texts addresses = {0};
    for (size_t i = 0; i < EVD_COUNT_OF(known) && (is_own || call->is_operator); i++)
        if (evd_mail_address_is_valid(known[i])) *EVD_LIST_APPEND(evd_call_arena(call), addresses) = known[i];
    return addresses;
}

static void erase_read(struct evd_call *call) {
    struct erasure *state = EVD_CALL_STATE(call, erasure);
    evd_account_read(&state->holder, call, call->ids.investigator);
    EVD_WANT(call, ADDRESS_OWNER, evd_address_owner_id(state->holder.person.sign_in_address), &state->address_owner);
    EVD_WANT(call, NAME_OWNER, evd_person_name_key(state->holder.account.sign_in_name, evd_call_arena(call)),
             &state->name_owner);
    const struct evd_uuids aliases = state->holder.person.aliases;
    state->aliases = EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_person *, aliases.count);
    for (size_t i = 0; i < aliases.count; i++)
        if (!evd_uuids_contain((struct evd_uuids){aliases.items, i}, aliases.items[i]))
            EVD_WANT(call, PERSON, aliases.items[i], &state->aliases[i]);
    state->gives_up_server =
        state->holder.account.is_server_admin && evd_uuid_equal(call->ids.investigator, call->caller);
    if (state->gives_up_server) state->other_admin = other_admin_read(call);
    state->invitations = evd_invitations_read_mailed_to(call, addresses_of(call, &state->holder));
}

/* The operator gets NotFound for an unknown id, so that a typing error does not pass for an erasure. */
static struct evd_outcome erase_refuse(struct evd_call *call) {
    const struct erasure *state = call->state;
    const struct evd_account_state *holder = &state->holder;
    if (state->gives_up_server && state->other_admin == NULL)
        return evd_refused(EVD_REASON_ADMISSION,
                           EVD_TEXT("You are this server's last administrator, and erasing would end that. Ask its "
                                    "operator to name another first, or to erase you."));
    if (evd_uuid_equal(holder->person.base.id, call->caller)) return evd_ok();
    if (!call->is_operator) return evd_outcome_of(EVD_NOT_FOUND);
    if (holder->person.base.version > 0 || holder->account.base.version > 0) return evd_ok();
    return (struct evd_outcome){.code = EVD_NOT_FOUND,
                                .detail = EVD_TEXT("No name or address was ever stored for this id.")};
}

static bool has_personal_data(const struct evd_person *person) {
    return person->name.size_bytes > 0 || person->address.size_bytes > 0 || person->sign_in_address.size_bytes > 0 ||
           person->pending_address.size_bytes > 0;
}

/* Drops unknown fields too. */
static void erase_record(struct evd_call *call, struct evd_person *person) {
    if (person->erased_at != 0 && !has_personal_data(person)) return;
    *person = (struct evd_person){.base = person->base,
                                  .erased_at = call->now_ms,
                                  .is_from_dump = person->is_from_dump,
                                  .aliases = person->aliases};
    EVD_PUT_RECORD(call, person, person);
}

static void erase_derive(struct evd_call *call) {
    struct erasure *state = call->state;
    struct evd_person *person = &state->holder.person;
    struct evd_account *account = &state->holder.account;
    erase_record(call, person);
    for (size_t i = 0; i < person->aliases.count; i++)
        if (state->aliases[i] != NULL && state->aliases[i]->is_from_dump) /* otherwise it is somebody's account */
            erase_record(call, EVD_CHANGE(call, person, state->aliases[i]));
    account->sign_in_name = account->password_hash = (struct evd_text){0};
    account->known_browsers.count = 0;
    account->credentials.count = 0;
    account->tokens.count = 0;
    account->is_server_admin = false;
    if (account->base.version > 0) EVD_REPLACE_RECORD(call, account, account);
    /* Written unchanged, so that two administrators who erase themselves at once conflict. */
    if (state->other_admin != NULL) EVD_REPLACE_RECORD(call, account, EVD_CHANGE(call, account, state->other_admin));
    evd_invitations_forget_addresses(call, state->invitations);
    if (state->address_owner != NULL) EVD_DELETE_RECORD(call, address_owner, state->address_owner);
    if (state->name_owner != NULL) EVD_DELETE_RECORD(call, name_owner, state->name_owner);
    struct evd_erasure_receipt receipt = {.id = person->base.id, .erased_at = person->erased_at};
    evd_call_receipt(call, &evd_type_erasure_receipt, &receipt);
}

const struct evd_command evd_command_erase_person = {
    .name = "ErasePerson",
    .uses_reserve = true,
    .uses_profile = true,
    .method = EVD_COMMAND_DELETE,
    .path = "/v1/people/{investigator}",
    .outside = true,
    .operator_may = true,
    .commit = EVD_COMMIT_SWAP,
    .scope = EVD_WRITES_DEFINITIONS,
    .answer = &evd_type_erasure_receipt,
    .read = erase_read,
    .refuse = erase_refuse,
    .derive = erase_derive,
};
