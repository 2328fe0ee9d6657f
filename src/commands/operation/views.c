/*
 * Operations: one, all of a project, and what became of the rows.
 */
#include "evidenced/workflow/operation_view.h"

#include "commands/support.h"
#include "evidenced/workflow/independence.h"

/* These operations go through the sessions of all reviewers, so their progress reveals how many there are. */
static bool counts_sessions(const struct evd_call *call, const struct evd_operation *operation) {
    return operation != NULL &&
           (operation->kind.value == EVD_OPERATION_PUBLICATION ||
            operation->kind.value == EVD_OPERATION_WORK_WITHDRAWAL || evd_operation_shows_sessions(call, operation));
}

static struct evd_operation_view view_of(struct evd_call *call, const struct evd_operation *operation,
                                         bool hides_votes) {
    struct evd_operation_view view = evd_operation_view_of(call, operation);
    if (!hides_votes || !counts_sessions(call, operation)) return view;
    if (evd_operation_shows_sessions(call, operation)) view.result = NULL;
    *view.progress = (struct evd_operation_progress){0};
    view.counts->rows = 0;
    return view;
}

struct get_operation {
    const struct evd_operation *operation;
    const struct evd_open_operation *open;
    bool hides_votes;
};

static void get_read(struct evd_call *call) {
    struct get_operation *state = EVD_CALL_STATE(call, get_operation);
    EVD_WANT(call, OPERATION, call->ids.operation, &state->operation);
    EVD_WANT(call, OPEN_OPERATION, call->ids.operation, &state->open);
    evd_reader_fetch(call);
    state->hides_votes = counts_sessions(call, state->operation) && evd_any_form_hides_votes(call);
}

static void get_derive(struct evd_call *call) {
    const struct get_operation *state = call->state;
    const struct evd_operation *operation = state->operation;
    struct evd_operation_view view = view_of(call, operation, state->hides_votes);
    if (state->open != NULL) view.lease_expires_at = state->open->lease_expires_at;
    bool is_running = operation->status.value == EVD_OPERATION_RUNNING;
    call->progress = is_running ? EVD_PROGRESS_UNDER_WAY : EVD_PROGRESS_SETTLED;
    evd_call_receipt(call, &evd_type_operation_view, &view);
}

const struct evd_command evd_command_get_operation = {
    EVD_VIEW("GetOperation", "/v1/projects/{project}/operations/{operation}", EVD_CAN_ADMINISTER),
    .operator_may = true,
    .answer = &evd_type_operation_view,
    .read = get_read,
    .refuse = evd_view_refuse_missing,
    .derive = get_derive,
};

/* Newest first. */

struct list_operations {
    struct evd_page_scan page;
    bool hides_votes;
};

static void show(struct evd_call *call, const struct evd_record *record, size_t at, void *ret_item) {
    const struct list_operations *state = call->state;
    (void)at;
    *(struct evd_operation_view *)ret_item = view_of(call, (const struct evd_operation *)record, state->hides_votes);
}

static const struct evd_list_view by_time = {
    .index = EVD_INDEX_operations, .descending = true, .answer = &evd_type_operation_page, .show = show};

static struct evd_outcome list_parse(struct evd_call *call) {
    return evd_list_check(call, &by_time);
}

static void list_read(struct evd_call *call) {
    struct list_operations *state = EVD_CALL_STATE(call, list_operations);
    evd_reader_fetch(call);
    evd_list_read(call, &by_time, NULL, 0, &state->page);
    state->hides_votes = evd_any_form_hides_votes(call);
}

static void list_derive(struct evd_call *call) {
    evd_list_answer(call, &by_time, &((const struct list_operations *)call->state)->page);
}

const struct evd_command evd_command_list_operations = {
    EVD_VIEW("ListOperations", "/v1/projects/{project}/operations", EVD_CAN_ADMINISTER),
    .answer = &evd_type_operation_page,
    .query = EVD_QUERY_PAGE,
    .parse = list_parse,
    .read = list_read,
    .derive = list_derive,
};
