/* Comparing a store with the access log after a restore, and the hold on access when that cannot tell. */
#include "evidenced/domain/people/access.h"
#include "commands/support.h"
#include "evidenced/commands/integrity.h"
#include "evidenced/domain/people/access_loss.h"
#include "evidenced/records/keys.h"
#include "evidenced/workflow/discontinuity.h"

static void person_read(struct evd_call *call) {
    const struct evd_access_loss *loss = call->request;
    struct evd_loss_records *records = EVD_CALL_STATE(call, evd_loss_records);
    EVD_WANT(call, ACCOUNT, loss->account, &records->account);
    EVD_WANT(call, PERSON, loss->account, &records->person);
}

static void find_read(struct evd_call *call) {
    const struct evd_access_loss *loss = call->request;
    person_read(call);
    struct evd_loss_records *records = call->state;
    if (evd_uuid_is_nil(loss->project)) return;
    EVD_WANT(call, MEMBERSHIP, evd_membership_id(loss->project, loss->member), &records->membership);
    evd_reader_fetch(call);
    if (records->membership != NULL && records->membership->base.stamp < loss->stamp)
        records->project_restored_ms = evd_discontinuity_latest_ms(call);
}

static struct evd_outcome find_refuse(struct evd_call *call) {
    const struct evd_loss_records *records = call->state;
    return evd_outcome_of(evd_access_loss_is_undone(call->request, *records) ? EVD_OK : EVD_NOT_FOUND);
}

static void find_derive(struct evd_call *call) {
    (void)call; /* the outcome is the result */
}

const struct evd_command evd_find_undone_loss = {.name = "FindUndoneLoss",
                                                 .commit = EVD_COMMIT_READ,
                                                 .of_service = true,
                                                 .read = find_read,
                                                 .refuse = find_refuse,
                                                 .derive = find_derive};

static void hold_derive(struct evd_call *call) {
    const struct evd_access_loss *loss = call->request;
    const struct evd_loss_records *records = call->state;
    struct evd_account account = {.base.id = loss->account};
    struct evd_person person = {.base.id = loss->account};
    if (records->account != NULL) account = *records->account;
    if (records->person != NULL) person = *records->person;
    if (loss->kind == EVD_LOSS_PASSWORD) {
        account.password_hash = (struct evd_text){0};
        EVD_PUT_RECORD(call, account, &account);
        return;
    }
    evd_account_disable(&account, call->now_ms);
    person.address = (struct evd_text){0}; /* no more notices by mail */
    EVD_PUT_RECORD(call, account, &account);
    EVD_PUT_RECORD(call, person, &person); /* even a nameless one, so that the server page lists it */
}

const struct evd_command evd_hold_account = {EVD_JOB_COMMAND("HoldAccount"), .read = person_read,
                                             .derive = hold_derive};

/* Written like the fleet's records, so that no wrong clock or older daemon can keep the operator from confirming. */
#define CHECK_COMMAND(command_name)                                                                                    \
    .name = (command_name), .commit = EVD_COMMIT_SWAP, .scope = EVD_WRITES_INSTANCES, .uses_reserve = true,            \
    .read = check_read

static void check_read(struct evd_call *call) {
    const struct evd_access_check fresh = {.base.id = evd_service_id()}, *stored;
    EVD_WANT(call, ACCESS_CHECK, fresh.base.id, &stored);
    evd_reader_fetch(call);
    call->state = EVD_CHANGE(call, access_check, stored == NULL ? &fresh : stored);
}

static void get_derive(struct evd_call *call) {
    struct evd_access_log_state *state = call->request;
    const struct evd_access_check *check = call->state;
    state->resume_bytes = evd_access_log_resume_bytes(check, state->log);
    state->is_complete = evd_access_log_is_complete(check, state->log);
    state->is_held = check->is_held;
    state->is_open_unconfirmed = check->is_open_unconfirmed && !check->is_held; /* a hold takes precedence */
}

const struct evd_command evd_get_access_check = {
    .name = "GetAccessCheck", .commit = EVD_COMMIT_READ, .of_service = true, .read = check_read, .derive = get_derive};

static void mark_derive(struct evd_call *call) {
    const struct evd_access_log_state *state = call->request;
    struct evd_access_check *check = call->state;
    struct evd_access_log_mark *marks =
        EVD_NEW_ARRAY(evd_call_arena(call), struct evd_access_log_mark, EVD_ACCESS_LOG_MARKS);
    check->logs.count = evd_access_log_marks_put(check, state->log, marks);
    check->logs.items = marks;
    EVD_PUT_RECORD(call, access_check, check);
}

const struct evd_command evd_mark_access_log = {CHECK_COMMAND("MarkAccessLog"), .of_service = true,
                                                .derive = mark_derive};

static void require_derive(struct evd_call *call) {
    const struct evd_restore *restore = call->request;
    struct evd_access_check *check = call->state;
    if (evd_uuid_equal(check->held_by, restore->id)) return;
    check->held_by = restore->id;
    check->is_held |= restore->holds_access;
    check->is_open_unconfirmed = !check->is_held;
    EVD_PUT_RECORD(call, access_check, check);
}

const struct evd_command evd_require_access_confirmation = {CHECK_COMMAND("RequireAccessConfirmation"),
                                                            .of_service = true, .derive = require_derive};

static struct evd_outcome confirm_parse(struct evd_call *call) {
    return evd_outcome_of(call->is_operator ? EVD_OK : EVD_NOT_FOUND);
}

static void confirm_derive(struct evd_call *call) {
    struct evd_access_check *check = call->state;
    const struct evd_access_confirmation receipt = {.was_held = check->is_held,
                                                    .was_unconfirmed = check->is_held || check->is_open_unconfirmed};
    check->is_held = check->is_open_unconfirmed = false;
    if (receipt.was_unconfirmed) EVD_PUT_RECORD(call, access_check, check);
    evd_call_receipt(call, &evd_type_access_confirmation, &receipt);
}

const struct evd_command evd_command_confirm_access = {
    CHECK_COMMAND("ConfirmAccess"),
    .method = EVD_COMMAND_POST,
    .path = "/v1/operator/access-confirmation",
    .outside = true,
    .operator_may = true,
    .answer = &evd_type_access_confirmation,
    .parse = confirm_parse,
    .derive = confirm_derive,
};
