/*
 * Checks that a token is still valid, and that a personal token covers the call. Every attempt does this, so a
 * revocation holds at once on every daemon.
 */
#include "evidenced/base/array.h"
#include "evidenced/domain/people/access.h"
#include "evidenced/domain/people/account.h"
#include "runtime/private.h"

#include <assert.h>

#define PROJECT "/v1/projects/{project}"

/* A write below these paths could give access that outlives the token. */
static bool grants_access(const struct evd_command *command) {
    static const char *const paths[] = {PROJECT "/members", PROJECT "/invitations", PROJECT "/events/tickets"};
    for (size_t i = 0; i < EVD_COUNT_OF(paths); i++)
        if (strncmp(command->path, paths[i], strlen(paths[i])) == 0) return true;
    return false;
}

static struct evd_outcome out_of_scope(struct evd_text detail) {
    return (struct evd_outcome){
        .code = EVD_REFUSED, .reason = EVD_REASON_PERMISSION, .cause = EVD_CAUSE_TOKEN_SCOPE, .detail = detail};
}

static struct evd_outcome refuse(const struct evd_call *call, const struct evd_personal_token *token) {
    const struct evd_command *command = call->command;
    bool is_get = command->method == EVD_COMMAND_GET;
    assert(command->path != NULL); /* only the edge sets a token */
    if (token == NULL) return evd_outcome_of(EVD_UNAUTHENTICATED);
    if (is_get && (strcmp(command->path, "/v1/me") == 0 || strcmp(command->path, "/v1/form-templates") == 0))
        return evd_ok();
    if (command->makes_project || !evd_uuid_equal(token->project, call->ids.project))
        return out_of_scope(EVD_TEXT("A personal token works only in the project that it was made for."));
    if (is_get) return evd_ok();
    if (token->is_read_only) return out_of_scope(EVD_TEXT("This personal token is read-only."));
    if (command->outside || grants_access(command))
        return out_of_scope(
            EVD_TEXT("A personal token cannot change who has access, or delete the project. Use the console."));
    return evd_ok();
}

/* After sign-out, these commands still replay, and otherwise respond Refused instead of 401: see evd_attempt_admit. */
static bool is_administrative(const struct evd_command *command) {
    return command->uses_sign_in || command->scope == EVD_WRITES_DEFINITIONS || command->needs == EVD_CAN_ADMINISTER;
}

static _Noreturn void reject(struct evd_call *call, enum evd_cause cause, struct evd_text detail) {
    evd_attempt_settle(call, (struct evd_outcome){.code = EVD_UNAUTHENTICATED, .cause = cause, .detail = detail});
}

void evd_attempt_admit_token(struct evd_call *call) {
    const struct evd_account *account = call->reads->account;
    if (evd_account_is_disabled(account)) reject(call, EVD_CAUSE_ACCOUNT_DISABLED, EVD_TEXT(EVD_ACCOUNT_DISABLED_TEXT));
    if (!evd_uuid_is_nil(call->sign_in.session) && !is_administrative(call->command) &&
        !evd_account_has_session(account, call->sign_in.session, call->now_ms))
        reject(call, EVD_NO_CAUSE, EVD_TEXT("This browser was signed out."));
    if (evd_uuid_is_nil(call->personal_token)) return;
    struct evd_outcome outcome = refuse(call, evd_account_find_token(account, call->personal_token, call->now_ms));
    if (outcome.code != EVD_OK) evd_attempt_settle(call, outcome);
}

bool evd_call_uses_token(const struct evd_call *call) {
    return call->approved ? call->was_requested_with_token : !evd_uuid_is_nil(call->personal_token);
}
