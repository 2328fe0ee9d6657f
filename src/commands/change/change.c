/*
 * Change requests on a Completed stage. A request stores the body of another command. Filing runs that command's
 * checks; approval runs them again and commits its writes, as the requester, together with the decision.
 */
#include "commands/change/views.h"
#include "evidenced/base/array.h"
#include "evidenced/commands/table.h"
#include "evidenced/domain/screening/blinding.h"
#include "evidenced/domain/screening/screening.h"
#include "evidenced/domain/studies/study.h"
#include "evidenced/effects/notice.h"
#include "evidenced/records/bson.h"
#include "evidenced/records/keys.h"
#include "evidenced/workflow/definition.h"

struct change {
    struct evd_change_request *record; /* new, or a copy; NULL: not found */
    struct evd_requested_change *body; /* as stored; NULL: missing or damaged */
    const struct evd_stage_rules *rules;
    const struct evd_study *study;
    struct evd_invocation requested; /* command NULL: the change does not hold exactly one */
    evd_uuid route_stage;            /* that a session command's body names */
};

#define SESSION_CHANGE(name)                                                                                           \
    { &evd_command_##name, body->name, body->name == NULL ? NULL : &body->name->stage }

static void choose_command(struct change *change, const struct evd_requested_change *body) {
    const struct {
        const struct evd_command *command;
        void *request;
        const evd_uuid *stage;
    } kinds[] = {SESSION_CHANGE(save),
                 SESSION_CHANGE(complete),
                 SESSION_CHANGE(fix),
                 SESSION_CHANGE(upgrade),
                 SESSION_CHANGE(withdraw),
                 SESSION_CHANGE(duplicate_unit),
                 {&evd_command_complete_and_decide, body->complete_and_decide,
                  body->complete_and_decide == NULL ? NULL : &body->complete_and_decide->complete->stage},
                 {&evd_command_decide, body->decide, NULL},
                 {&evd_command_adjudicate, body->adjudicate, NULL},
                 {&evd_command_withdraw_vote, body->withdraw_vote, NULL},
                 {&evd_command_publish_stage_settings, body->settings, NULL}};
    for (size_t i = 0, given = 0; i < EVD_COUNT_OF(kinds); i++) {
        if (kinds[i].request == NULL) continue;
        change->requested.command = given++ == 0 ? kinds[i].command : NULL;
        change->requested.request = kinds[i].request;
        change->route_stage = kinds[i].stage == NULL ? change->record->stage : *kinds[i].stage;
    }
}

static void requested_read(struct evd_call *call, struct change *change, const struct evd_requested_change *body) {
    const struct evd_change_request *record = change->record;
    struct evd_invocation *requested = &change->requested;
    choose_command(change, body);
    if (requested->command == NULL) return;
    requested->ids = (struct evd_ids){
        .project = call->ids.project, .stage = record->stage, .study = record->study, .form = record->form};
    requested->approved = true;
    requested->was_requested_with_token = record->with_token;
    requested->caller = record->requested_by;
    EVD_WANT(call, MEMBERSHIP, evd_membership_id(call->ids.project, requested->caller), &requested->membership);
    EVD_WANT(call, STUDY, record->study, &change->study);
    evd_reader_fetch(call);
    evd_call_exchange(call, requested);
    call->command->read(call);
    evd_reader_fetch(call);
    evd_call_exchange(call, requested);
}

static struct evd_outcome requested_refuse(struct evd_call *call, struct change *change) {
    if (!evd_authority_has(change->requested.membership, change->requested.command->needs))
        return evd_refused(EVD_REASON_PERMISSION, EVD_TEXT("The requester's roles do not allow this change."));
    struct evd_outcome outcome = evd_study_refuse_locked(call, change->study);
    if (outcome.code != EVD_OK) return outcome;
    evd_call_exchange(call, &change->requested);
    outcome = call->command->refuse(call);
    evd_call_exchange(call, &change->requested);
    return outcome;
}

#define REQUESTED_OUTCOMES                                                                                             \
    EVD_STALE_BASE, EVD_FENCED, EVD_LOCKED, EVD_SIZE_LIMIT_EXCEEDED, EVD_VALIDATION_FAILED,                            \
        EVD_FORM_VERSION_NOT_RENDERABLE, EVD_CONFLICTED_LEGACY_ANSWER, EVD_ENOUGH_REVIEWERS, EVD_AT_CAPACITY,          \
        EVD_DRAFT_LEASE_HELD, EVD_STEP_LOCKED, EVD_PUBLICATION_IN_PROGRESS

/* RequestChange. */

static void request_read(struct evd_call *call) {
    const struct evd_request_change_request *request = call->request;
    struct change *change = EVD_CALL_STATE(call, change);
    change->rules = evd_workflow_stage(evd_workflow_read(call), call->ids.stage);
    if (change->rules == NULL) return;
    change->record = EVD_NEW(evd_call_arena(call), struct evd_change_request);
    *change->record =
        (struct evd_change_request){.base.id = evd_made_id("changeRequest", call->ids.project, call->command_id, 0),
                                    .stage = call->ids.stage,
                                    .open_in = call->ids.stage,
                                    .study = request->study,
                                    .form = change->rules->settings->form,
                                    .profile = change->rules->settings->profile,
                                    .state = evd_name_of(EVD_CHANGE_OPEN),
                                    .reason = request->reason,
                                    .requested_by = call->caller,
                                    .with_token = evd_call_uses_token(call),
                                    .requested_at = call->now_ms};
    requested_read(call, change, request->change);
}

static struct evd_outcome request_refuse(struct evd_call *call) {
    const struct evd_request_change_request *request = call->request;
    struct change *change = call->state;
    if (change->rules == NULL) return evd_outcome_of(EVD_NOT_FOUND);
    if (change->rules->stage->fence != NULL) return evd_outcome_of(EVD_FENCED);
    if (change->rules->stage->status.value != EVD_STAGE_STATUS_COMPLETED)
        return evd_invalid(call, "", EVD_ERROR_STAGE_NOT_COMPLETED);
    if (evd_text_is_blank(request->reason)) return evd_invalid(call, "/reason", EVD_ERROR_EMPTY);
    if (change->requested.command == NULL || !evd_uuid_equal(change->route_stage, call->ids.stage))
        return evd_invalid(call, "/change", EVD_ERROR_ONE_CHANGE);
    if (change->study == NULL && (request->change->settings == NULL || !evd_uuid_is_nil(request->study)))
        return evd_invalid(call, "/studyId", EVD_ERROR_NO_SUCH_STUDY);
    return requested_refuse(call, change);
}

static void request_derive(struct evd_call *call) {
    const struct evd_request_change_request *request = call->request;
    const struct change *change = call->state;
    struct evd_image image = evd_bson_encode(&evd_type_requested_change, request->change, evd_call_arena(call));
    struct evd_change_body body = {.base.id = change->record->base.id,
                                   .change = {(const char *)image.bson, image.size_bytes}};
    change->record->command = evd_text_from(change->requested.command->name);
    EVD_INSERT_RECORD(call, change_request, change->record);
    EVD_INSERT_RECORD(call, change_body, &body);
    evd_notify_members(call, (struct evd_notice){EVD_NOTICE_CHANGE_REQUESTED, body.base.id, change->record->study},
                       EVD_CAN_ADMINISTER);
    evd_receipt_of_record(call, &change->record->base);
}

#define CHANGE_COMMAND(command_name, subpath, request_type)                                                            \
    .name = (command_name), .method = EVD_COMMAND_POST, .path = "/v1/projects/{project}" subpath,                      \
    .needs = EVD_CAN_READ, .scope = EVD_WRITES_OPERATION, .body_limit_bytes = EVD_LIMIT_COMMAND_BODY_BYTES,            \
    .request = &evd_type_##request_type, .answer = &evd_type_record_receipt

const struct evd_command evd_command_request_change = {
    CHANGE_COMMAND("RequestChange", "/stages/{stage}/change-requests", request_change_request),
    .outcomes = EVD_OUTCOMES(REQUESTED_OUTCOMES, EVD_IN_USE),
    .read = request_read,
    .refuse = request_refuse,
    .derive = request_derive,
};

/* Reading one, and deciding. Administrators see every request, others their own. */

static void record_read(struct evd_call *call) {
    struct change *change = EVD_CALL_STATE(call, change);
    const struct evd_change_request *record;
    EVD_WANT(call, CHANGE_REQUEST, call->ids.change, &record);
    evd_reader_fetch(call);
    if (record != NULL &&
        (evd_uuid_equal(record->requested_by, call->caller) || evd_authority_has(call->membership, EVD_CAN_ADMINISTER)))
        change->record = EVD_CHANGE(call, change_request, record);
}

static void body_read(struct evd_call *call) {
    const struct evd_change_body *stored;
    EVD_WANT(call, CHANGE_BODY, call->ids.change, &stored);
    record_read(call);
    struct evd_requested_change *body = EVD_NEW(evd_call_arena(call), struct evd_requested_change);
    if (stored != NULL && evd_bson_decode(&evd_type_requested_change, (const uint8_t *)stored->change.bytes,
                                          stored->change.size_bytes, evd_call_arena(call), body) == EVD_DECODED)
        ((struct change *)call->state)->body = body;
}

static void get_read(struct evd_call *call) {
    body_read(call);
    struct change *change = call->state;
    if (change->record == NULL) return;
    EVD_WANT(call, STUDY, change->record->study, &change->study);
    evd_reader_fetch(call);
}

/* The request holds a colleague's vote or answers. */
static bool is_hidden(const struct evd_call *call, const struct change *change) {
    const struct evd_membership *viewer = call->membership;
    const struct evd_change_request *record = change->record;
    const struct evd_study *study = change->study;
    if (!evd_blinding_is_strict(viewer) || study == NULL || evd_uuid_equal(record->requested_by, call->caller))
        return false;
    const struct evd_screening_outcome *outcome = evd_screening_find(study, record->profile)->outcome;
    if (!evd_uuid_is_nil(record->profile) && !evd_screening_is_visible(viewer, study, record->profile, outcome))
        return true;
    return !evd_uuid_is_nil(record->form) && !evd_answers_are_visible(viewer, study, record->form, EVD_ANY_ANSWERS);
}

static struct evd_outcome get_refuse(struct evd_call *call) {
    const struct change *change = call->state;
    if (change->record == NULL) return evd_outcome_of(EVD_NOT_FOUND);
    if (is_hidden(call, change)) return evd_blinded();
    return evd_outcome_of(change->body == NULL ? EVD_STORE_IS_CORRUPT : EVD_OK);
}

static void get_derive(struct evd_call *call) {
    const struct change *change = call->state;
    struct evd_change_request_view view = evd_change_request_view_of(change->record);
    struct evd_change_request_details details = {.request = &view, .change = change->body};
    if (change->study != NULL && !evd_uuid_is_nil(change->record->form))
        details.session = evd_study_session_id(change->study, change->record->form, change->record->requested_by);
    evd_call_receipt(call, &evd_type_change_request_details, &details);
}

const struct evd_command evd_command_get_change_request = {
    .name = "GetChangeRequest",
    .method = EVD_COMMAND_GET,
    .path = "/v1/projects/{project}/change-requests/{change}",
    .needs = EVD_CAN_READ,
    .commit = EVD_COMMIT_READ,
    .answer = &evd_type_change_request_details,
    .read = get_read,
    .refuse = get_refuse,
    .derive = get_derive,
};

static struct evd_outcome refuse_decided(struct evd_call *call) {
    const struct evd_change_request *record = ((const struct change *)call->state)->record;
    if (record == NULL) return evd_outcome_of(EVD_NOT_FOUND);
    return evd_outcome_of(record->state.value == EVD_CHANGE_OPEN ? EVD_OK : EVD_ALREADY_DECIDED);
}

static void decide(struct evd_call *call, enum evd_change_state state) {
    struct evd_change_request *record = ((const struct change *)call->state)->record;
    record->state = evd_name_of(state);
    record->open_in = evd_uuid_nil();
    record->decided_by = call->caller;
    record->decided_at = call->now_ms;
    evd_notices_resolve(call, record->base.id);
    evd_notify(call, (struct evd_notice){EVD_NOTICE_CHANGE_DECIDED, record->base.id, record->study},
               record->requested_by);
    record->comment = ((const struct evd_decide_change_request *)call->request)->comment;
    record->operation = call->made;
    EVD_REPLACE_RECORD(call, change_request, record);
    evd_receipt_of_record(call, &record->base);
}

static void reject_derive(struct evd_call *call) {
    decide(call, EVD_CHANGE_REJECTED);
}

const struct evd_command evd_command_reject_change = {
    CHANGE_COMMAND("RejectChange", "/change-requests/{change}/reject", decide_change_request),
    .outcomes = EVD_OUTCOMES(EVD_ALREADY_DECIDED),
    .read = record_read,
    .refuse = refuse_decided,
    .derive = reject_derive,
};

static void approve_read(struct evd_call *call) {
    body_read(call);
    struct change *change = call->state;
    if (change->record == NULL || change->body == NULL) return;
    change->rules = evd_workflow_stage(evd_workflow_read(call), change->record->stage);
    requested_read(call, change, change->body);
}

static struct evd_outcome approve_refuse(struct evd_call *call) {
    struct change *change = call->state;
    struct evd_outcome outcome = refuse_decided(call);
    if (outcome.code != EVD_OK) return outcome;
    if (change->rules == NULL || change->requested.command == NULL) return evd_outcome_of(EVD_STORE_IS_CORRUPT);
    const struct evd_settings_version *settings = change->rules->settings;
    if (!evd_uuid_equal(settings->form, change->record->form) ||
        !evd_uuid_equal(settings->profile, change->record->profile))
        return (struct evd_outcome){.code = EVD_STALE_BASE,
                                    .members = EVD_TEXT("\"base\":\"settings\""),
                                    .detail =
                                        EVD_TEXT("The stage was bound to another form or profile after the request.")};
    return requested_refuse(call, change);
}

static void approve_derive(struct evd_call *call) {
    struct change *change = call->state;
    evd_call_exchange(call, &change->requested);
    call->command->derive(call);
    evd_call_exchange(call, &change->requested);
    decide(call, EVD_CHANGE_APPROVED);
}

const struct evd_command evd_command_approve_change = {
    EVD_DEFINITION_COMMAND("ApproveChange", "/change-requests/{change}/approve", decide_change_request, record_receipt),
    .outcomes = EVD_OUTCOMES(EVD_ALREADY_DECIDED, REQUESTED_OUTCOMES, EVD_IN_USE),
    .read = approve_read,
    .refuse = approve_refuse,
    .derive = approve_derive,
};
