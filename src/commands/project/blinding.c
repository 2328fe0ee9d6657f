/*
 * Requests to see colleagues' work, and making an old project strict before the activation does (runtime/blinding.c).
 *
 * Both are copied to the memberships, which every call reads anyway. Every change of members also writes the project,
 * so it conflicts with the switch and no membership is missed.
 */
#include "evidenced/domain/screening/blinding.h"

#include "commands/project/members.h"
#include "evidenced/domain/screening/independence.h"
#include "evidenced/domain/studies/study.h"
#include "evidenced/records/keys.h"
#include "evidenced/records/list.h"
#include "evidenced/workflow/definition.h"
#include "evidenced/workflow/memberships.h"
#include "evidenced/workflow/study_update.h"

#include <assert.h>

struct switching {
    const struct evd_project *project;
    const struct evd_membership *const *members;
    size_t member_count;
};

static void switch_read(struct evd_call *call) {
    struct switching *state = EVD_CALL_STATE(call, switching);
    EVD_WANT(call, PROJECT, call->ids.project, &state->project);
    evd_reader_fetch(call);
    state->member_count = evd_memberships_read(call, call->ids.project, &state->members);
}

static void switch_derive(struct evd_call *call) {
    const struct switching *state = call->state;
    for (size_t i = 0; i < state->member_count; i++) {
        if (state->members[i]->is_strict) continue;
        struct evd_membership *membership = EVD_CHANGE(call, membership, state->members[i]);
        evd_member_make_strict(membership, call->stamp, evd_call_arena(call));
        EVD_REPLACE_RECORD(call, membership, membership);
    }
    struct evd_project *project = EVD_CHANGE(call, project, state->project);
    project->is_strict = true;
    EVD_REPLACE_RECORD(call, project, project);
    evd_receipt_of_record(call, &project->base);
}

const struct evd_command evd_command_set_blinding = {
    EVD_DEFINITION_COMMAND("SetBlinding", "/blinding", blinding_request, record_receipt),
    .awaits_earlier_attempts = true, /* no read that began under the old rule ends after the response */
    .read = switch_read,
    .refuse = evd_view_refuse_missing,
    .derive = switch_derive,
};

struct asking {
    const struct evd_study *study;
    const struct evd_stage_rules *rules;
    struct evd_disclosed_work work;
};

static void ask_read(struct evd_call *call) {
    const struct evd_disclosure_request *request = call->request;
    struct asking *state = EVD_CALL_STATE(call, asking);
    EVD_WANT(call, STUDY, request->study, &state->study);
    if (request->is_whole_project) return;
    state->rules = evd_workflow_stage(evd_workflow_read(call), request->stage);
    if (state->rules == NULL) return;
    state->work = (struct evd_disclosed_work){
        .profile = state->rules->settings->profile, .form = state->rules->settings->form, .study = request->study};
}

static struct evd_outcome not_found(const char *detail) {
    return (struct evd_outcome){.code = EVD_NOT_FOUND, .detail = evd_text_from(detail)};
}

static struct evd_outcome ask_refuse(struct evd_call *call) {
    const struct evd_disclosure_request *request = call->request;
    const struct asking *state = call->state;
    bool has_stage = !evd_uuid_is_nil(request->stage);
    if (has_stage == request->is_whole_project || (!has_stage && !evd_uuid_is_nil(request->study)))
        return evd_invalid(call, "/stage", EVD_ERROR_STAGE_OR_PROJECT);
    if (request->is_whole_project) return evd_ok();
    if (state->rules == NULL) return not_found("This project has no such stage.");
    if (!evd_uuid_is_nil(request->study) && !evd_study_exists(state->study))
        return not_found("This project has no such study.");
    if (evd_uuid_is_nil(state->work.profile) && evd_uuid_is_nil(state->work.form))
        return evd_refused(EVD_REASON_ADMISSION, EVD_TEXT("This stage has no screening and no form to show."));
    if (call->membership->disclosed.count >= EVD_LIMIT_DISCLOSURES &&
        !evd_disclosure_is_redundant(call->membership, &state->work))
        return evd_size_exceeded(evd_call_arena(call), EVD_LIMIT_DISCLOSURES,
                                 "studies and stages for one member. Ask to see the whole project instead");
    return evd_ok();
}

static void ask_derive(struct evd_call *call) {
    const struct evd_disclosure_request *request = call->request;
    struct asking *state = call->state;
    assert(call->membership != NULL); /* the operator may not ask */
    if (evd_disclosure_is_redundant(call->membership, &state->work)) {
        evd_receipt_of_record(call, &call->membership->base);
        return;
    }
    struct evd_disclosure disclosure = {.base.id = evd_made_id("disclosure", call->ids.project, call->command_id, 0),
                                        .member = call->caller,
                                        .stage = request->stage,
                                        .work = &state->work,
                                        .requested_at = call->now_ms};
    struct evd_membership *membership = EVD_CHANGE(call, membership, call->membership);
    evd_access_record(membership, call->stamp, evd_call_arena(call));
    EVD_LIST_PUT(evd_call_arena(call), membership->disclosed, NULL, &state->work);
    EVD_INSERT_RECORD(call, disclosure, &disclosure);
    EVD_REPLACE_RECORD(call, membership, membership);
    evd_receipt_of_record(call, &membership->base);
}

const struct evd_command evd_command_request_disclosure = {
    .name = "RequestDisclosure",
    .method = EVD_COMMAND_POST,
    .path = "/v1/projects/{project}/disclosures",
    .needs = EVD_CAN_SEE_OTHERS,
    .commit = EVD_COMMIT_TXN,
    .scope = EVD_WRITES_DEFINITIONS,
    .when_archived = true,
    .body_limit_bytes = EVD_LIMIT_COMMAND_BODY_BYTES,
    .request = &evd_type_disclosure_request,
    .answer = &evd_type_record_receipt,
    .outcomes = EVD_OUTCOMES(EVD_SIZE_LIMIT_EXCEEDED, EVD_VALIDATION_FAILED),
    .read = ask_read,
    .refuse = ask_refuse,
    .derive = ask_derive,
};

static void show(struct evd_call *call, const struct evd_record *record, size_t at, void *ret_item) {
    const struct evd_disclosure *disclosure = (const struct evd_disclosure *)record;
    (void)call;
    (void)at;
    *(struct evd_disclosure_view *)ret_item = (struct evd_disclosure_view){.id = record->id,
                                                                           .member = disclosure->member,
                                                                           .stage = disclosure->stage,
                                                                           .study = disclosure->work->study,
                                                                           .at = disclosure->requested_at};
}

static const struct evd_list_view newest_first = {
    .index = EVD_INDEX_disclosures, .descending = true, .answer = &evd_type_disclosure_page, .show = show};

static struct evd_outcome list_parse(struct evd_call *call) {
    return evd_list_check(call, &newest_first);
}

static void list_read(struct evd_call *call) {
    evd_reader_fetch(call);
    evd_list_read(call, &newest_first, NULL, 0, EVD_CALL_STATE(call, evd_page_scan));
}

static void list_derive(struct evd_call *call) {
    evd_list_answer(call, &newest_first, call->state);
}

const struct evd_command evd_command_list_disclosures = {
    EVD_VIEW("ListDisclosures", "/v1/projects/{project}/disclosures", EVD_CAN_SEE_OTHERS),
    .answer = &evd_type_disclosure_page,
    .query = EVD_QUERY_PAGE,
    .parse = list_parse,
    .read = list_read,
    .derive = list_derive,
};
