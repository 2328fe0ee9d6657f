/*
 * A stage's change requests, newest first: all of them for an administrator, otherwise the caller's own.
 */
#include "commands/change/views.h"
#include "commands/support.h"

struct evd_change_request_view evd_change_request_view_of(const struct evd_change_request *request) {
    return (struct evd_change_request_view){.id = request->base.id,
                                            .stage = request->stage,
                                            .study = request->study,
                                            .command = request->command,
                                            .state = request->state,
                                            .reason = request->reason,
                                            .requested_by = request->requested_by,
                                            .requested_at = request->requested_at,
                                            .decided_by = request->decided_by,
                                            .decided_at = request->decided_at,
                                            .comment = request->comment,
                                            .operation = request->operation};
}

static void show(struct evd_call *call, const struct evd_record *record, size_t at, void *ret_item) {
    (void)call;
    (void)at;
    *(struct evd_change_request_view *)ret_item = evd_change_request_view_of((const struct evd_change_request *)record);
}

static const struct evd_list_view all = {.index = EVD_INDEX_change_requests,
                                         .fixed = 1,
                                         .descending = true,
                                         .answer = &evd_type_change_request_page,
                                         .show = show};
static const struct evd_list_view own = {.index = EVD_INDEX_own_change_requests,
                                         .fixed = 2,
                                         .descending = true,
                                         .answer = &evd_type_change_request_page,
                                         .show = show};

struct listing {
    const struct evd_stage *stage;
    const struct evd_list_view *list;
    struct evd_value equal[2];
    struct evd_page_scan page;
};

static struct evd_outcome list_parse(struct evd_call *call) {
    return evd_list_check(call, &all); /* both have the same cursor */
}

static void list_read(struct evd_call *call) {
    struct listing *state = EVD_CALL_STATE(call, listing);
    EVD_WANT(call, STAGE, call->ids.stage, &state->stage);
    evd_reader_fetch(call);
    state->list = evd_authority_has(call->membership, EVD_CAN_ADMINISTER) ? &all : &own;
    state->equal[0] = (struct evd_value){.kind = EVD_VALUE_UUID, .uuid = call->ids.stage};
    state->equal[1] = (struct evd_value){.kind = EVD_VALUE_UUID, .uuid = call->caller};
    evd_list_read(call, state->list, state->equal, 0, &state->page);
}

static void list_derive(struct evd_call *call) {
    const struct listing *state = call->state;
    evd_list_answer(call, state->list, &state->page);
}

const struct evd_command evd_command_list_change_requests = {
    EVD_VIEW("ListChangeRequests", "/v1/projects/{project}/stages/{stage}/change-requests", EVD_CAN_READ),
    .answer = &evd_type_change_request_page,
    .query = EVD_QUERY_PAGE,
    .parse = list_parse,
    .read = list_read,
    .refuse = evd_view_refuse_missing,
    .derive = list_derive,
};
