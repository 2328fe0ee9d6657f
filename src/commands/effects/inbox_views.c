/* The caller's notices in a project, newest first. */
#include "commands/support.h"
#include "evidenced/domain/people/notice.h"
#include "evidenced/effects/notice.h"

static const struct evd_parameter only_unread = {.name = "unread", .kind = EVD_PARAMETER_FLAG};
static const struct evd_list_view all = {.index = EVD_INDEX_inbox, .fixed = 1, .descending = true};
static const struct evd_list_view unread = {.index = EVD_INDEX_unread_inbox, .fixed = 1, .descending = true};

static const struct evd_list_view *list_of(const struct evd_call *call) {
    return evd_call_argument(call, &only_unread).number == 0 ? &all : &unread;
}

struct inbox {
    struct evd_value caller;
    struct evd_page_scan page;
    const struct evd_inbox_item *const *unread;
    size_t unread_count;
    struct evd_notice_subject of_page[EVD_LIMIT_PAGE], of_unread[EVD_LIMIT_PAGE];
    const struct evd_stage *stages[EVD_LIMIT_PAGE]; /* this and the next: of departures only */
    const struct evd_study *studies[EVD_LIMIT_PAGE];
};

static const struct evd_inbox_item *item_at(const struct inbox *state, size_t at) {
    return (const struct evd_inbox_item *)state->page.records[at];
}

static struct evd_outcome inbox_parse(struct evd_call *call) {
    return evd_list_check(call, list_of(call));
}

static void inbox_read(struct evd_call *call) {
    struct inbox *state = EVD_CALL_STATE(call, inbox);
    state->caller = (struct evd_value){.kind = EVD_VALUE_UUID, .uuid = call->caller};
    const struct evd_scan scan = {
        .index = unread.index, .equal = &state->caller, .equal_count = 1, .descending = true, .limit = EVD_LIMIT_PAGE};
    evd_reader_fetch(call);
    evd_list_read(call, list_of(call), &state->caller, 0, &state->page);
    evd_reader_scan(call, &scan, &state->unread, &state->unread_count);
    for (size_t i = 0; i < state->page.count; i++) {
        const struct evd_notice_content *content = item_at(state, i)->content;
        evd_notice_subject_want(call, content, &state->of_page[i]);
        if (!content->is_departure) continue;
        EVD_WANT(call, STAGE, content->subject, &state->stages[i]);
        EVD_WANT(call, STUDY, content->study, &state->studies[i]);
    }
    for (size_t i = 0; i < state->unread_count; i++)
        evd_notice_subject_want(call, state->unread[i]->content, &state->of_unread[i]);
}

static struct evd_text message_at(const struct inbox *state, size_t at, struct evd_arena *arena) {
    if (state->stages[at] == NULL) return evd_text_from(evd_notice_message(item_at(state, at)->content));
    return evd_notice_departure_message(state->stages[at], state->studies[at], arena);
}

static void inbox_derive(struct evd_call *call) {
    const struct inbox *state = call->state;
    struct evd_inbox_page view = {
        .items = {EVD_NEW_ARRAY(evd_call_arena(call), struct evd_notice_view, state->page.count), state->page.count},
        .next = evd_list_next(call, list_of(call), &state->page)};
    for (size_t i = 0; i < state->unread_count; i++)
        view.unread += !evd_notice_is_resolved(state->unread[i], &state->of_unread[i]);
    for (size_t i = 0; i < state->page.count; i++) {
        const struct evd_inbox_item *item = item_at(state, i);
        view.items.items[i] = (struct evd_notice_view){.id = item->base.id,
                                                       .kind = item->content->kind,
                                                       .message = message_at(state, i, evd_call_arena(call)),
                                                       .is_arrival = item->content->is_arrival,
                                                       .is_departure = item->content->is_departure,
                                                       .is_reminder = item->content->is_reminder,
                                                       .is_flagged_file = item->content->is_flagged_file,
                                                       .is_discussion = item->content->is_discussion,
                                                       .is_namesake = item->content->is_namesake,
                                                       .is_retraction = item->content->is_retraction,
                                                       .roles = item->content->roles,
                                                       .consensus = item->content->consensus,
                                                       .subject = item->content->subject,
                                                       .study = item->content->study,
                                                       .at = item->at,
                                                       .is_read = evd_uuid_is_nil(item->unread_by),
                                                       .resolved = evd_notice_is_resolved(item, &state->of_page[i])};
    }
    evd_call_receipt(call, &evd_type_inbox_page, &view);
}

const struct evd_command evd_command_list_inbox = {
    EVD_VIEW("ListInbox", "/v1/projects/{project}/inbox", EVD_CAN_READ),
    .answer = &evd_type_inbox_page,
    .query = EVD_QUERY(EVD_PAGE_PARAMETERS, &only_unread),
    .parse = inbox_parse,
    .read = inbox_read,
    .derive = inbox_derive,
};
