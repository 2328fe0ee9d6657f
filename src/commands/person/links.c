/* Sign-in links that are handed over in person: for one's own other device, and the operator's for anybody. */
#include "commands/person/account.h"
#include "evidenced/base/random.h"
#include "evidenced/domain/people/access.h"

#include <assert.h>

enum { HOUR_MS = 3600000 };

void evd_account_create_link(struct evd_account_state *state, struct evd_call *call, enum evd_credential_kind kind,
                             int64_t hours) {
    struct evd_text secret = evd_account_new_secret(&state->account, call);
    struct evd_credential *link =
        evd_account_add(&state->account, kind, evd_secret_digest(secret, EVD_TEXT("")), call->now_ms);
    if (hours > 0) link->expires_at = call->now_ms + hours * HOUR_MS;
    EVD_PUT_RECORD(call, account, &state->account);
    const struct evd_link_receipt receipt = {.url = evd_account_link(call, "sign-in", secret),
                                             .expires_at = link->expires_at,
                                             .investigator = state->account.base.id,
                                             .name = state->person.name};
    evd_call_receipt(call, &evd_type_link_receipt, &receipt);
}

static void device_derive(struct evd_call *call) {
    evd_account_create_link(call->state, call, EVD_CREDENTIAL_DEVICE_LINK, 0);
}

const struct evd_command evd_command_create_device_link = {
    EVD_ACCOUNT_COMMAND("CreateDeviceLink", POST, "/v1/me/sign-in/links"),
    .answer = &evd_type_link_receipt,
    .read = evd_account_read_own,
    .refuse = evd_account_refuse_own,
    .derive = device_derive,
};

struct operator_link {
    struct evd_account_state holder;
    bool is_named; /* by the request; otherwise the owner or a new account */
    bool is_known;
};

static struct evd_outcome operator_parse(struct evd_call *call) {
    const struct evd_operator_link_request *request = call->request;
    if (!call->is_operator) return evd_outcome_of(EVD_NOT_FOUND);
    if (!request->is_new || evd_uuid_is_nil(request->investigator)) return evd_ok();
    return (struct evd_outcome){.code = EVD_MALFORMED,
                                .detail = EVD_TEXT("A new account gets a new id. Leave out investigatorId."),
                                .members = EVD_TEXT("\"pointer\":\"/investigatorId\"")};
}

static void operator_read(struct evd_call *call) {
    const struct evd_operator_link_request *request = call->request;
    struct operator_link *state = EVD_CALL_STATE(call, operator_link);
    const struct evd_sign_in_key *key;
    EVD_WANT(call, SIGN_IN_KEY, evd_sign_in_key_id(), &key);
    evd_reader_fetch(call);
    assert(key != NULL); /* the daemon opened it before it offered sign-in */
    state->is_named = !evd_uuid_is_nil(request->investigator);
    evd_uuid who = state->is_named ? request->investigator : key->owner;
    evd_account_read(&state->holder, call, request->is_new ? evd_uuid_random(evd_random_system()) : who);
    state->is_known = evd_account_read_is_known(&state->holder, call) || state->holder.person.base.version > 0;
}

/* A typing error must not create an account. */
static struct evd_outcome operator_refuse(struct evd_call *call) {
    const struct operator_link *state = call->state;
    if (state->is_known || !state->is_named) return evd_account_refuse_link(&state->holder);
    return (struct evd_outcome){.code = EVD_NOT_FOUND, .detail = EVD_TEXT("Nobody has this id.")};
}

static void operator_derive(struct evd_call *call) {
    const struct evd_operator_link_request *request = call->request;
    struct operator_link *state = call->state;
    state->holder.account.is_provider_only = false;
    state->holder.account.may_create_projects |= request->may_create_projects || !state->is_named;
    if (state->is_named || state->holder.person.base.version > 0)
        evd_account_note_recovery(&state->holder.account, evd_uuid_nil(), call->now_ms);
    evd_account_create_link(&state->holder, call, EVD_CREDENTIAL_OPERATOR_LINK, request->expires_in_hours);
}

const struct evd_command evd_command_create_operator_link = {
    EVD_ACCOUNT_COMMAND("CreateOperatorLink", POST, "/v1/operator/sign-in-links"),
    EVD_ACCOUNT_BODY(operator_link_request),
    .operator_may = true,
    .answer = &evd_type_link_receipt,
    .parse = operator_parse,
    .read = operator_read,
    .refuse = operator_refuse,
    .derive = operator_derive,
};
