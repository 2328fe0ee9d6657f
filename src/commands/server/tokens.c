/* A person's own tokens. What a token may do is in runtime/token_scope.c. */
#include "commands/person/account.h"
#include "evidenced/domain/people/access.h"
#include "evidenced/effects/host.h"
#include "evidenced/records/keys.h"

#include <assert.h>

enum { DAY_MS = 24 * 3600 * 1000 };

struct own_access {
    struct evd_account_state holder; /* without expired tokens */
    const struct evd_person *link_maker;
    const struct evd_own_project *project;
    struct evd_text new_token;
};

static void access_read(struct evd_call *call) {
    struct own_access *state = EVD_CALL_STATE(call, own_access);
    evd_account_read(&state->holder, call, call->caller);
    evd_account_prune_tokens(&state->holder.account, evd_uuid_nil(), call->now_ms, evd_call_arena(call));
    EVD_WANT(call, PERSON, state->holder.account.recovery_link_by, &state->link_maker);
}

static void access_derive(struct evd_call *call) {
    const struct own_access *state = call->state;
    const struct evd_account *account = &state->holder.account;
    struct evd_access_view view = {.is_server_admin = account->is_server_admin,
                                   .tokens.count = account->tokens.count,
                                   .recovery_link_at = account->recovery_link_at,
                                   .recovery_link_by = account->recovery_link_by};
    if (state->link_maker != NULL) view.recovery_link_by_name = state->link_maker->name;
    view.tokens.items = EVD_NEW_ARRAY(evd_call_arena(call), struct evd_personal_token_view, view.tokens.count);
    for (size_t i = 0; i < view.tokens.count; i++) {
        const struct evd_personal_token *token = &account->tokens.items[i];
        view.tokens.items[i] = (struct evd_personal_token_view){.id = token->digest,
                                                                .name = token->name,
                                                                .project = token->project,
                                                                .is_read_only = token->is_read_only,
                                                                .created_at = token->created_at,
                                                                .expires_at = token->expires_at};
    }
    evd_call_receipt(call, &evd_type_access_view, &view);
}

const struct evd_command evd_command_get_access = {
    .name = "GetAccess",
    .method = EVD_COMMAND_GET,
    .path = "/v1/me/access",
    .outside = true,
    .uses_sign_in = true,
    .commit = EVD_COMMIT_READ,
    .answer = &evd_type_access_view,
    .read = access_read,
    .derive = access_derive,
};

static struct evd_outcome session_refuse(struct evd_call *call) {
    const struct own_access *state = call->state;
    return evd_account_refuse_without_session(&state->holder, call);
}

static void create_read(struct evd_call *call) {
    const struct evd_personal_token_request *request = call->request;
    const struct evd_host *host = call->sign_in.host;
    access_read(call);
    struct own_access *state = call->state;
    if (session_refuse(call).code != EVD_OK) return;
    EVD_WANT(call, OWN_PROJECT, evd_own_project_id(call->caller, request->project), &state->project);
    state->new_token =
        host->issue_token(host->self, evd_account_new_secret(&state->holder.account, call), evd_call_arena(call));
}

/* Unique names keep a repeated request from leaving a token that nobody saw beside the one in use. */
static bool has_name(const struct evd_account *account, struct evd_text name) {
    for (size_t i = 0; i < account->tokens.count; i++)
        if (evd_text_equal(account->tokens.items[i].name, name)) return true;
    return false;
}

static struct evd_outcome create_refuse(struct evd_call *call) {
    const struct evd_personal_token_request *request = call->request;
    const struct own_access *state = call->state;
    struct evd_outcome outcome = session_refuse(call);
    if (outcome.code != EVD_OK) return outcome;
    if (state->project == NULL)
        return (struct evd_outcome){.code = EVD_NOT_FOUND, .detail = EVD_TEXT("You are not a member of this project.")};
    if (state->holder.account.tokens.count >= EVD_ACCOUNT_TOKENS)
        return evd_size_exceeded(evd_call_arena(call), EVD_ACCOUNT_TOKENS, "personal tokens; revoke one first");
    if (evd_text_is_blank(request->name)) return evd_invalid(call, "/name", EVD_ERROR_BLANK);
    if (has_name(&state->holder.account, evd_text_trim(request->name)))
        return evd_refused(EVD_REASON_ADMISSION,
                           EVD_TEXT("You have a token of this name. Revoke it, or choose another name."));
    return evd_outcome_of(state->new_token.size_bytes == 0 ? EVD_OUT_OF_MEMORY : EVD_OK);
}

static void create_derive(struct evd_call *call) {
    const struct evd_personal_token_request *request = call->request;
    struct own_access *state = call->state;
    struct evd_account *account = &state->holder.account;
    const struct evd_personal_token token = {.digest = evd_secret_digest(state->new_token, EVD_TEXT("")),
                                             .name = evd_text_trim(request->name),
                                             .project = request->project,
                                             .is_read_only = request->is_read_only,
                                             .created_at = call->now_ms,
                                             .expires_at = call->now_ms + request->expires_in_days * DAY_MS};
    assert(account->tokens.count < EVD_ACCOUNT_TOKENS);
    account->tokens.items[account->tokens.count++] = token; /* pruning left room */
    EVD_PUT_RECORD(call, account, account);
    const struct evd_personal_token_receipt receipt = {
        .id = token.digest, .token = state->new_token, .expires_at = token.expires_at};
    evd_call_receipt(call, &evd_type_personal_token_receipt, &receipt);
}

const struct evd_command evd_command_create_personal_token = {
    EVD_ACCOUNT_COMMAND("CreatePersonalToken", POST, "/v1/me/tokens"),
    EVD_ACCOUNT_BODY(personal_token_request),
    .answer = &evd_type_personal_token_receipt,
    .outcomes = EVD_OUTCOMES(EVD_VALIDATION_FAILED),
    .read = create_read,
    .refuse = create_refuse,
    .derive = create_derive,
};

static struct evd_outcome revoke_refuse(struct evd_call *call) {
    const struct own_access *state = call->state;
    if (evd_account_find_token(&state->holder.account, call->ids.token, call->now_ms) == NULL)
        return evd_outcome_of(EVD_NOT_FOUND);
    return session_refuse(call);
}

static void revoke_derive(struct evd_call *call) {
    struct own_access *state = call->state;
    evd_account_prune_tokens(&state->holder.account, call->ids.token, call->now_ms, evd_call_arena(call));
    EVD_PUT_RECORD(call, account, &state->holder.account);
    access_derive(call);
}

const struct evd_command evd_command_revoke_personal_token = {
    EVD_ACCOUNT_COMMAND("RevokePersonalToken", DELETE, "/v1/me/tokens/{token}"),
    .answer = &evd_type_access_view,
    .read = access_read,
    .refuse = revoke_refuse,
    .derive = revoke_derive,
};
