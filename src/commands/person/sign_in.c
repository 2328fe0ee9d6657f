/* What a browser does without a token: it uses a link, and then exchanges its cookie for tokens. */
#include "commands/person/account.h"
#include "evidenced/domain/people/password.h"

struct use {
    struct evd_account_state holder;
    struct evd_credential *credential; /* NULL: the secret is not valid */
    struct evd_text token;
    evd_uuid retry;
};

static void link_read(struct evd_call *call, struct evd_text secret) {
    struct use *state = EVD_CALL_STATE(call, use);
    evd_account_read(&state->holder, call, evd_secret_investigator(secret));
    state->credential = evd_account_find_sign_in_link(&state->holder.account, evd_secret_digest(secret, EVD_TEXT("")));
}

/* One message for every cause, so that it does not show whether the account exists. */
static struct evd_outcome link_refuse(struct evd_call *call) {
    const struct use *state = call->state;
    if (state->credential != NULL) return evd_ok();
    return evd_refused(EVD_REASON_ADMISSION,
                       EVD_TEXT("This sign-in link has been used, has expired or was revoked. Get a new one."));
}

static void preview_read(struct evd_call *call) {
    link_read(call, ((const struct evd_link_request *)call->request)->secret);
}

static void preview_derive(struct evd_call *call) {
    const struct evd_person *person = &((const struct use *)call->state)->holder.person;
    evd_call_receipt(call, &evd_type_link_preview,
                     &(struct evd_link_preview){.investigator = person->base.id, .name = person->name});
}

const struct evd_command evd_command_preview_sign_in_link = {
    EVD_ACCOUNT_COMMAND("PreviewSignInLink", POST, "/v1/sign-in/preview"),
    EVD_ACCOUNT_BODY(link_request),
    .anonymous = true,
    .answer = &evd_type_link_preview,
    .read = preview_read,
    .refuse = link_refuse,
    .derive = preview_derive,
};

/* In a repetition, the credential is the session whose cookie was lost. It needs both the link and the retry secret. */
static void sign_in_read(struct evd_call *call) {
    const struct evd_sign_in_request *request = call->request;
    link_read(call, request->secret);
    if (evd_uuid_is_nil(request->retry_secret)) return;
    struct use *state = call->state;
    const struct evd_text parts[] = {request->secret, evd_uuid_part(&request->retry_secret)};
    state->retry = evd_account_retry_digest(call, evd_uuid_derive("linkRetry", parts, 2));
    if (state->credential == NULL)
        state->credential = evd_account_find_lost_session(&state->holder.account, state->retry, call->now_ms);
}

static void sign_in_derive(struct evd_call *call) {
    const struct evd_sign_in_request *request = call->request;
    struct use *state = call->state;
    struct evd_session_terms terms = {.device = request->device, .retry = state->retry};
    if (state->credential->kind.value == EVD_CREDENTIAL_SESSION) {
        terms.may_reset_password = state->credential->may_reset_password;
        evd_account_end_session(&state->holder.account, state->credential);
    } else {
        /* Any session can make a device link, so that one proves nothing more. */
        terms.may_reset_password = state->credential->kind.value != EVD_CREDENTIAL_DEVICE_LINK;
        state->credential->digest = evd_uuid_nil();
    }
    evd_account_start_session(&state->holder.account, call, terms);
}

const struct evd_command evd_command_sign_in = {
    EVD_ACCOUNT_COMMAND("SignIn", POST, "/v1/sign-in"),
    EVD_ACCOUNT_BODY(sign_in_request),
    .anonymous = true,
    .answer = &evd_type_sign_in_receipt,
    .read = sign_in_read,
    .refuse = link_refuse,
    .derive = sign_in_derive,
};

static void token_read(struct evd_call *call) {
    const struct evd_sign_in_service *service = call->sign_in.service;
    struct evd_text cookie = call->sign_in.cookie;
    struct use *state = EVD_CALL_STATE(call, use);
    const struct evd_account *account = &state->holder.account;
    evd_account_read(&state->holder, call, evd_secret_investigator(cookie));
    state->credential = evd_account_find(account, EVD_CREDENTIAL_SESSION, evd_secret_digest(cookie, EVD_TEXT("")));
    if (state->credential == NULL) return;
    const struct evd_token_grant grant = {.investigator = account->base.id,
                                          .session = state->credential->digest,
                                          .may_create_projects = account->may_create_projects,
                                          .email = state->holder.person.sign_in_address,
                                          .now_ms = call->now_ms};
    state->token = service->mint(service->self, &grant, evd_call_arena(call)); /* here, because it can fail */
}

static struct evd_outcome token_refuse(struct evd_call *call) {
    const struct use *state = call->state;
    if (state->credential == NULL)
        return (struct evd_outcome){.code = EVD_UNAUTHENTICATED, .detail = EVD_TEXT("This browser is not signed in.")};
    return evd_outcome_of(state->token.size_bytes == 0 ? EVD_OUT_OF_MEMORY : EVD_OK);
}

static void token_derive(struct evd_call *call) {
    struct use *state = call->state;
    const struct evd_token_receipt receipt = {.token = state->token,
                                              .expires_in_seconds = EVD_SIGN_IN_TOKEN_SECONDS,
                                              .investigator = state->holder.account.base.id,
                                              .session = state->credential->digest};
    if (evd_credential_renew(state->credential, call->now_ms)) EVD_PUT_RECORD(call, account, &state->holder.account);
    evd_call_receipt(call, &evd_type_token_receipt, &receipt);
}

const struct evd_command evd_command_create_token = {
    EVD_ACCOUNT_COMMAND("CreateToken", POST, "/v1/sign-in/token"),
    .anonymous = true,
    .answer = &evd_type_token_receipt,
    .outcomes = EVD_OUTCOMES(EVD_UNAUTHENTICATED),
    .read = token_read,
    .refuse = token_refuse,
    .derive = token_derive,
};
