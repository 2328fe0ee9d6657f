/* A study's discussion: the messages that the caller may read, and the queries and change requests of her role. */
#include "commands/change/views.h"
#include "commands/gold/views.h"
#include "commands/support.h"
#include "evidenced/workflow/discussion.h"
#include "evidenced/workflow/revisions.h"

#include <stdlib.h>

struct discussion {
    const struct evd_study *study; /* first, for evd_view_refuse_missing */
    struct evd_study_messages messages;
    const struct evd_person **authors; /* parallel to `messages` */
    const struct evd_gold_query *const *queries;
    const struct evd_annotation_revision **targets; /* parallel to `queries` */
    const struct evd_change_request *const *requests;
    size_t query_count, request_count;
};

static int compare_written(const void *a, const void *b) {
    const evd_stamp first = (*(const struct evd_study_message *const *)a)->written,
                    second = (*(const struct evd_study_message *const *)b)->written;
    return (first > second) - (first < second);
}

static void read_messages(struct evd_call *call, struct discussion *state) {
    const struct evd_study_messages all = evd_study_messages_read(call, state->study);
    state->messages.items = all.items;
    for (size_t i = 0; i < all.count; i++)
        if (evd_message_is_visible(call->membership, state->study, all.items[i]))
            state->messages.items[state->messages.count++] = all.items[i];
    if (state->messages.count > 1) qsort(state->messages.items, state->messages.count, sizeof(void *), compare_written);
    state->authors = EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_person *, state->messages.count);
}

static size_t scan_study(struct evd_call *call, enum evd_index_number index, void *ret_records) {
    const struct evd_value study = {.kind = EVD_VALUE_UUID, .uuid = call->ids.study};
    const struct evd_scan scan = {.index = index, .equal = &study, .equal_count = 1, .limit = EVD_LIMIT_PAGE_DEFAULT};
    return evd_reader_scan_all(call, scan, ret_records);
}

static void discussion_read(struct evd_call *call) {
    struct discussion *state = EVD_CALL_STATE(call, discussion);
    EVD_WANT(call, STUDY, call->ids.study, &state->study);
    evd_reader_fetch(call);
    if (state->study == NULL) return;
    read_messages(call, state);
    state->query_count = scan_study(call, EVD_INDEX_queries_of_study, &state->queries);
    state->request_count = scan_study(call, EVD_INDEX_change_requests_of_study, &state->requests);
    state->targets = EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_annotation_revision *, state->query_count);
    for (size_t i = 0; i < state->query_count; i++)
        evd_revision_want_unpacked(call, state->queries[i]->revision, &state->targets[i]);
    for (size_t i = 0; i < state->messages.count; i++)
        evd_reader_want_person(call, state->messages.items[i]->author, &state->authors[i]);
}

static struct evd_outcome discussion_refuse(struct evd_call *call) {
    const struct discussion *state = call->state;
    for (size_t i = 0; i < state->query_count; i++)
        if (state->targets[i] == NULL) return evd_outcome_of(EVD_STORE_IS_CORRUPT);
    return evd_view_refuse_missing(call);
}

static void show_messages(struct evd_call *call, struct evd_discussion_view *view) {
    const struct discussion *state = call->state;
    view->messages.items = EVD_NEW_ARRAY(evd_call_arena(call), struct evd_message_view, state->messages.count);
    for (size_t i = 0; i < state->messages.count; i++) {
        const struct evd_study_message *message = state->messages.items[i];
        view->messages.items[view->messages.count++] = (struct evd_message_view){
            .id = message->base.id,
            .stage = message->stage,
            .kind = message->kind,
            .contact = message->contact,
            .text = message->text,
            .author = message->author,
            .author_name = state->authors[i] != NULL ? state->authors[i]->name : (struct evd_text){0},
            .written_at = message->written_at,
            .is_own = evd_uuid_equal(message->author, call->caller),
            .is_removed = evd_message_is_removed(message)};
    }
}

static void show_queries(struct evd_call *call, struct evd_discussion_view *view) {
    const struct discussion *state = call->state;
    view->queries.items = EVD_NEW_ARRAY(evd_call_arena(call), struct evd_discussed_query, state->query_count);
    for (size_t i = 0; i < state->query_count; i++) {
        const struct evd_gold_query *query = state->queries[i];
        const bool is_own = evd_uuid_equal(query->raised_by, call->caller);
        if (!is_own && !evd_authority_has(call->membership, EVD_CAN_RESOLVE_QUERIES)) continue;
        view->queries.items[view->queries.count++] =
            (struct evd_discussed_query){.form = query->form,
                                         .raised_at = query->raised_at,
                                         .is_own = is_own,
                                         .query = evd_query_show(call, query, state->targets[i])};
    }
}

static void show_requests(struct evd_call *call, struct evd_discussion_view *view) {
    const struct discussion *state = call->state;
    view->change_requests.items =
        EVD_NEW_ARRAY(evd_call_arena(call), struct evd_change_request_view, state->request_count);
    for (size_t i = 0; i < state->request_count; i++)
        if (evd_uuid_equal(state->requests[i]->requested_by, call->caller) ||
            evd_authority_has(call->membership, EVD_CAN_ADMINISTER))
            view->change_requests.items[view->change_requests.count++] = evd_change_request_view_of(state->requests[i]);
}

static void discussion_derive(struct evd_call *call) {
    struct evd_discussion_view view = {0};
    show_messages(call, &view);
    show_queries(call, &view);
    show_requests(call, &view);
    evd_call_receipt(call, &evd_type_discussion_view, &view);
}

const struct evd_command evd_command_get_discussion = {
    EVD_VIEW("GetDiscussion", "/v1/projects/{project}/studies/{study}/discussion", EVD_CAN_READ),
    .answer = &evd_type_discussion_view,
    .read = discussion_read,
    .refuse = discussion_refuse,
    .derive = discussion_derive,
};
