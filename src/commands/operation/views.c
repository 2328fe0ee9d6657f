/*
 * Operations: one, all of a project, and what became of the rows.
 */
#include "evidenced/workflow/operation_view.h"

#include "commands/support.h"
#include "evidenced/workflow/independence.h"

/* These operations go through the sessions of all reviewers, so their progress reveals how many there are. */
static bool counts_sessions(const struct evd_operation *operation) {
    if (operation == NULL) return false;
    const int kind = operation->kind.value;
    return kind == EVD_OPERATION_PUBLICATION || kind == EVD_OPERATION_PUBLICATION_PREVIEW ||
           kind == EVD_OPERATION_STAGE_COMPLETION || kind == EVD_OPERATION_WORK_WITHDRAWAL ||
           kind == EVD_OPERATION_GOLD_APPROVAL;
}

/* Even the status of a colleague's dry run or refused load says whether a file agrees with hidden answers, or a hidden
 * form is open. */
static bool is_hidden(const struct evd_call *call, const struct evd_operation *operation, bool hides_votes) {
    return operation != NULL && evd_operation_only_compares(operation) &&
           (evd_operation_may_show_work(call, operation) ||
            (hides_votes && evd_operation_shows_sessions(call, operation)));
}

/* Leaves out how a load's rows compared with the work in their studies. */
static struct evd_operation_result *without_comparisons(struct evd_call *call,
                                                        const struct evd_operation_result *stored) {
    struct evd_operation_result *result = EVD_CHANGE(call, operation_result, stored);
    if (result->bulk != NULL) {
        result->bulk = EVD_CHANGE(call, bulk_report, result->bulk);
        result->bulk->omissions.count = 0;
    }
    result->adoption = NULL;
    return result;
}

static struct evd_operation_view view_of(struct evd_call *call, const struct evd_operation *operation,
                                         bool hides_votes) {
    struct evd_operation_view view = evd_operation_view_of(call, operation);
    if (view.result != NULL && evd_operation_may_show_work(call, operation))
        view.result = without_comparisons(call, view.result);
    if (!hides_votes || !counts_sessions(operation)) return view;
    if (evd_operation_shows_sessions(call, operation)) view.result = NULL;
    if (view.result != NULL) { /* a sweep puts off only those studies that have work */
        view.result = EVD_CHANGE(call, operation_result, view.result);
        view.result->future_studies.count = 0;
    }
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
    state->hides_votes = counts_sessions(state->operation) && evd_any_form_hides_votes(call);
}

/* A reconciler can start only a bulk approval, and must be able to follow it. */
static bool may_read(const struct evd_call *call, const struct evd_operation *operation) {
    if (call->is_operator || evd_authority_has(call->membership, EVD_CAN_ADMINISTER)) return true;
    return operation != NULL && operation->kind.value == EVD_OPERATION_GOLD_APPROVAL &&
           evd_uuid_equal(operation->requested_by, call->caller);
}

static struct evd_outcome get_refuse(struct evd_call *call) {
    const struct get_operation *state = call->state;
    if (!may_read(call, state->operation))
        return evd_refused(EVD_REASON_PERMISSION, EVD_TEXT("Your roles in this project do not allow this."));
    return is_hidden(call, state->operation, state->hides_votes) ? evd_blinded() : evd_view_refuse_missing(call);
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
    EVD_VIEW("GetOperation", "/v1/projects/{project}/operations/{operation}", EVD_CAN_SEE_OTHERS),
    .operator_may = true,
    .answer = &evd_type_operation_view,
    .read = get_read,
    .refuse = get_refuse,
    .derive = get_derive,
};

/* Newest first. */

struct list_operations {
    struct evd_page_scan page;
    bool hides_votes;
};

static const struct evd_list_view by_time = {
    .index = EVD_INDEX_operations, .descending = true, .answer = &evd_type_operation_page};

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
    const struct list_operations *state = call->state;
    struct evd_operation_view *items =
        EVD_NEW_ARRAY(evd_call_arena(call), struct evd_operation_view, state->page.count);
    size_t count = 0;
    for (size_t i = 0; i < state->page.count; i++) {
        const struct evd_operation *operation = (const struct evd_operation *)state->page.records[i];
        if (!is_hidden(call, operation, state->hides_votes))
            items[count++] = view_of(call, operation, state->hides_votes);
    }
    evd_view_page(call, by_time.answer, items, count, evd_list_next(call, &by_time, &state->page));
}

const struct evd_command evd_command_list_operations = {
    EVD_VIEW("ListOperations", "/v1/projects/{project}/operations", EVD_CAN_ADMINISTER),
    .answer = &evd_type_operation_page,
    .query = EVD_QUERY_PAGE,
    .parse = list_parse,
    .read = list_read,
    .derive = list_derive,
};
