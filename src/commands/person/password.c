/* Signing in with a password, and setting one. */
#include "commands/person/password_steps.h"

struct sign_in {
    struct evd_account_state holder;
    struct evd_password_guess guess;
};

/* An unknown name takes the same steps, with an empty account. */
static void sign_in_read(struct evd_call *call) {
    const struct evd_password_sign_in_request *request = call->request;
    struct sign_in *state = EVD_CALL_STATE(call, sign_in);
    const struct evd_account *account = &state->holder.account;
    const struct evd_name_owner *owner;
    evd_uuid name = evd_person_name_key(request->sign_in_name, evd_call_arena(call));
    EVD_WANT(call, NAME_OWNER, name, &owner);
    evd_reader_fetch(call);
    evd_account_read(&state->holder, call, owner == NULL ? evd_uuid_nil() : owner->investigator);
    /* The account's own browsers are one client, which a stranger on their network cannot use up. */
    bool is_known = evd_account_knows_browser(account, evd_secret_digest(call->sign_in.cookie, EVD_TEXT("")));
    state->guess = (struct evd_password_guess){.holder = &state->holder, .password = request->password};
    evd_password_guess_read(&state->guess, call, name, is_known ? account->base.id : call->sign_in.client);
}

/* Only the right password learns that the account is disabled. */
static struct evd_outcome sign_in_refuse(struct evd_call *call) {
    const struct sign_in *state = call->state;
    struct evd_outcome outcome =
        evd_password_guess_refuse(&state->guess, call, EVD_TEXT("The sign-in name or the password is wrong."));
    if (outcome.code == EVD_OK && evd_password_is_hashed(call) && evd_account_is_disabled(&state->holder.account))
        return (struct evd_outcome){.code = EVD_REFUSED,
                                    .reason = EVD_REASON_PERMISSION,
                                    .cause = EVD_CAUSE_ACCOUNT_DISABLED,
                                    .detail = EVD_TEXT(EVD_ACCOUNT_DISABLED_TEXT)};
    return outcome;
}

static void sign_in_derive(struct evd_call *call) {
    const struct evd_password_sign_in_request *request = call->request;
    struct sign_in *state = call->state;
    evd_password_guess_derive(&state->guess, call);
    if (!evd_password_is_hashed(call)) return;
    evd_account_start_session(&state->holder.account, call, (struct evd_session_terms){.device = request->device});
}

const struct evd_command evd_command_sign_in_with_password = {
    EVD_ACCOUNT_COMMAND("SignInWithPassword", POST, "/v1/sign-in/password"),
    EVD_ACCOUNT_BODY(password_sign_in_request),
    .anonymous = true,
    .answer = &evd_type_sign_in_receipt,
    .outcomes = EVD_OUTCOMES(EVD_BUSY),
    .parse = evd_password_parse,
    .read = sign_in_read,
    .refuse = sign_in_refuse,
    .derive = sign_in_derive,
};

struct change {
    struct evd_account_state own;
    struct evd_credential *session;
    struct evd_password_guess current;
    struct evd_password_choice choice;
    evd_uuid retry;
    bool needs_current, is_repeated;
};

static void set_read(struct evd_call *call) {
    const struct evd_set_password_request *request = call->request;
    struct change *state = EVD_CALL_STATE(call, change);
    struct evd_account *account = &state->own.account;
    evd_account_read(&state->own, call, call->caller);
    state->session = evd_account_find(account, EVD_CREDENTIAL_SESSION, call->sign_in.session);
    if (state->session == NULL) return;
    state->retry = evd_account_retry_digest(call, request->retry_secret);
    state->is_repeated = !evd_uuid_is_nil(state->retry) && evd_uuid_equal(state->retry, state->session->retry);
    state->needs_current = evd_password_change_needs_current(account, state->session, call->now_ms);
    state->choice =
        (struct evd_password_choice){.account = account, .name = request->sign_in_name, .password = request->password};
    state->current = (struct evd_password_guess){.holder = &state->own, .password = request->current_password};
    evd_password_choice_read(&state->choice, call);
    if (state->needs_current) evd_password_guess_read(&state->current, call, call->caller, call->caller);
}

static struct evd_outcome set_refuse(struct evd_call *call) {
    const struct change *state = call->state;
    struct evd_outcome outcome = evd_account_refuse_without_session(&state->own, call);
    if (outcome.code != EVD_OK || state->is_repeated) return outcome;
    if (state->needs_current)
        outcome = evd_password_guess_refuse(&state->current, call, EVD_TEXT("The current password is wrong."));
    return outcome.code != EVD_OK ? outcome : evd_password_choice_refuse(&state->choice, call);
}

static void set_derive(struct evd_call *call) {
    struct change *state = call->state;
    struct evd_account *account = &state->own.account;
    bool had_password = account->password_hash.size_bytes > 0;
    if (state->is_repeated) {
        evd_account_respond(&state->own, call);
        return;
    }
    if (state->needs_current) evd_password_guess_derive(&state->current, call);
    evd_password_choice_derive(&state->choice, call);
    if (!evd_password_is_hashed(call)) return;
    state->session->may_reset_password = false;
    state->session->retry = state->retry;
    if (had_password && !state->needs_current) account->tokens.count = 0; /* it may have been taken over */
    if (had_password) evd_account_keep_only_session(account, call->sign_in.session, evd_call_arena(call));
    if (!evd_account_knows_browser(account, call->sign_in.session)) /* a session from before passwords */
        evd_account_remember_browser(account, call->sign_in.session, evd_call_arena(call));
    EVD_PUT_RECORD(call, account, account);
    evd_account_respond(&state->own, call);
}

const struct evd_command evd_command_set_password = {
    EVD_ACCOUNT_COMMAND("SetPassword", PUT, "/v1/me/sign-in/password"),
    EVD_ACCOUNT_BODY(set_password_request),
    .answer = &evd_type_account_view,
    .outcomes = EVD_OUTCOMES(EVD_BUSY, EVD_VALIDATION_FAILED),
    .parse = evd_password_parse,
    .read = set_read,
    .refuse = set_refuse,
    .derive = set_derive,
};
