/*
 * Accept and reopen a finding. Neither runs the checks (export/checks.h), which read the whole project: the key is a
 * digest of the facts that the caller saw, so a late request accepts nothing else.
 */
#include "commands/support.h"
#include "evidenced/domain/overview/checklist.h"
#include "evidenced/migrations/readers/workflow/dismissals.h"
#include "evidenced/synthesis/commands/bodies.h"
#include "evidenced/synthesis/domain/checks/acceptance.h"
#include "evidenced/workflow/definition.h"

#include <assert.h>

struct decision {
    const struct evd_dismissal *dismissal;
    const struct evd_finding_acceptance *reopened;
    const struct evd_retraction_cursor *cursor;
};

static evd_uuid record_id(const struct evd_call *call, evd_uuid finding) {
    return evd_acceptance_id(call->ids.project, finding);
}

/* `key` may be nil. Then `finding` is a key or an old id, which are stored alike. */
static struct decision *read_decision(struct evd_call *call, evd_uuid finding, evd_uuid key) {
    struct decision *state = EVD_CALL_STATE(call, decision);
    const struct evd_finding_ids ids = {.key = evd_uuid_is_nil(key) ? finding : key, .old_id = finding};
    EVD_WANT(call, RETRACTION_CURSOR, call->ids.project, &state->cursor);
    state->dismissal = evd_dismissals_read(call, &ids, 1);
    return state;
}

/* A manuscript says whether a match with a retracted paper was dismissed, so a current export must cover this. */
static void move_cut(struct evd_call *call, const struct decision *state) {
    if (state->cursor == NULL) return;
    struct evd_retraction_cursor *cursor = EVD_CHANGE(call, retraction_cursor, state->cursor);
    cursor->checked = call->stamp;
    EVD_REPLACE_RECORD(call, retraction_cursor, cursor);
}

static void accept_read(struct evd_call *call) {
    const struct evd_accept_finding_request *request = call->request;
    (void)read_decision(call, request->finding, request->key);
}

static struct evd_outcome accept_refuse(struct evd_call *call) {
    const struct evd_accept_finding_request *request = call->request;
    const struct decision *state = call->state;
    if (state->dismissal->acceptance != NULL)
        return (struct evd_outcome){.code = EVD_ALREADY_DECIDED,
                                    .detail =
                                        EVD_TEXT("This finding is already accepted. Reopen it to change the reason.")};
    return evd_text_is_blank(request->reason) ? evd_invalid(call, "/reason", EVD_ERROR_BLANK) : evd_ok();
}

static void accept_derive(struct evd_call *call) {
    const struct evd_accept_finding_request *request = call->request;
    const struct decision *state = call->state;
    const evd_uuid id = evd_uuid_is_nil(request->key) ? request->finding : request->key;
    struct evd_finding_acceptance acceptance = {
        .base.id = record_id(call, id), .reason = request->reason, .actor = call->caller, .at = call->now_ms};
    const struct evd_finding_acceptance *at_key = state->dismissal->at_key; /* it leads to a reopened acceptance */
    if (at_key != NULL) acceptance.base = at_key->base;
    EVD_PUT_RECORD(call, finding_acceptance, &acceptance);
    move_cut(call, state);
    evd_receipt_of_record(call, &acceptance.base);
}

static void reopen_read(struct evd_call *call) {
    const struct evd_reopen_finding_request *request = call->request;
    struct decision *state = read_decision(call, request->finding, evd_uuid_nil());
    EVD_WANT(call, FINDING_ACCEPTANCE,
             evd_reopened_acceptance_id(call->ids.project, record_id(call, state->dismissal->id)), &state->reopened);
}

static struct evd_outcome reopen_refuse(struct evd_call *call) {
    const struct decision *state = call->state;
    if (state->dismissal->acceptance != NULL) return evd_ok();
    return evd_not_found("This finding is not accepted.");
}

static void reopen_derive(struct evd_call *call) {
    const struct decision *state = call->state;
    const struct evd_finding_acceptance *acceptance = state->dismissal->acceptance;
    assert(acceptance != NULL);
    struct evd_finding_acceptance moved =
        evd_acceptance_reopened(call->ids.project, acceptance, state->reopened, call->stamp, evd_call_arena(call));
    EVD_DELETE_RECORD(call, finding_acceptance, acceptance);
    EVD_PUT_RECORD(call, finding_acceptance, &moved);
    move_cut(call, state);
    evd_receipt_of_record(call, &acceptance->base);
}

#define FINDING_COMMAND(command_name, verb)                                                                            \
    EVD_DEFINITION_COMMAND(command_name, "/checks/" #verb, verb##_finding_request, record_receipt),                    \
        .read = verb##_read, .refuse = verb##_refuse, .derive = verb##_derive

const struct evd_command evd_command_accept_finding = {
    FINDING_COMMAND("AcceptFinding", accept),
    .outcomes = EVD_OUTCOMES(EVD_ALREADY_DECIDED, EVD_VALIDATION_FAILED),
};

const struct evd_command evd_command_reopen_finding = {FINDING_COMMAND("ReopenFinding", reopen)};
