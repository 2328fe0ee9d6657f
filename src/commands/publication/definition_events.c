/*
 * The audit trail of publications, policies, stage settings, stage status and fences, newest first.
 */
#include "commands/support.h"

static void show(struct evd_call *call, const struct evd_record *record, size_t at, void *ret_item) {
    const struct evd_definition_event *event = (const struct evd_definition_event *)record;
    (void)call;
    (void)at;
    *(struct evd_definition_event_view *)ret_item =
        (struct evd_definition_event_view){.kind = event->kind,
                                           .preview_digest = event->preview_digest,
                                           .impact = event->impact,
                                           .scope = event->scope,
                                           .actor = event->actor,
                                           .at = event->at,
                                           .operation = event->operation,
                                           .seq = event->seq,
                                           .policy = event->policy,
                                           .mappings = {event->mappings.items, event->mappings.count},
                                           .reason = event->reason};
}

static const struct evd_list_view events = {
    .index = EVD_INDEX_definition_events, .descending = true, .answer = &evd_type_definition_event_page, .show = show};

static struct evd_outcome list_parse(struct evd_call *call) {
    return evd_list_check(call, &events);
}

static void list_read(struct evd_call *call) {
    evd_reader_fetch(call);
    evd_list_read(call, &events, NULL, 0, EVD_CALL_STATE(call, evd_page_scan));
}

static void list_derive(struct evd_call *call) {
    evd_list_answer(call, &events, call->state);
}

const struct evd_command evd_command_list_definition_events = {
    EVD_VIEW("ListDefinitionEvents", "/v1/projects/{project}/definition-events", EVD_CAN_ADMINISTER),
    .answer = &evd_type_definition_event_page,
    .query = EVD_QUERY_PAGE,
    .parse = list_parse,
    .read = list_read,
    .derive = list_derive,
};
