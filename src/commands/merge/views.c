/* The lifecycle ledger and the duplicate queue. */
#include "commands/support.h"
#include "evidenced/domain/references/duplicate.h"
#include "evidenced/domain/references/merge.h"
#include "evidenced/domain/references/study_fields.h"
#include "evidenced/workflow/duplicate_search.h"
#include "evidenced/workflow/merge.h"

static void show_event(struct evd_call *call, const struct evd_record *record, size_t at, void *ret_item) {
    const struct evd_study_event *event = (const struct evd_study_event *)record;
    (void)call;
    (void)at;
    *(struct evd_study_event_view *)ret_item =
        (struct evd_study_event_view){.kind = event->kind,
                                      .study = event->study,
                                      .other = event->other,
                                      .reason = event->reason,
                                      .actor = event->actor,
                                      .at = event->at,
                                      .stamp = record->stamp,
                                      .operation = event->operation,
                                      .automatic = event->automatic,
                                      .entered = event->entered,
                                      .resolutions = {event->resolutions.items, event->resolutions.count}};
}

static const struct evd_list_view *event_list(const struct evd_call *call) {
    static const struct evd_list_view of_project = {EVD_INDEX_study_events, 0, true, &evd_type_study_event_page,
                                                    show_event};
    static const struct evd_list_view of_study = {EVD_INDEX_events_of_study, 1, true, &evd_type_study_event_page,
                                                  show_event};
    return evd_uuid_is_nil(call->ids.study) ? &of_project : &of_study;
}

struct events {
    const struct evd_study *study;
    struct evd_value id;
    struct evd_page_scan page;
};

static struct evd_outcome events_parse(struct evd_call *call) {
    return evd_list_check(call, event_list(call));
}

static void events_read(struct evd_call *call) {
    struct events *state = EVD_CALL_STATE(call, events);
    state->id = (struct evd_value){.kind = EVD_VALUE_UUID, .uuid = call->ids.study};
    EVD_WANT(call, STUDY, call->ids.study, &state->study);
    evd_reader_fetch(call);
    if (!evd_study_exists(state->study)) state->study = NULL;
    evd_list_read(call, event_list(call), &state->id, 0, &state->page);
}

static void events_derive(struct evd_call *call) {
    evd_list_answer(call, event_list(call), &((const struct events *)call->state)->page);
}

#define EVENT_LIST                                                                                                     \
    .answer = &evd_type_study_event_page, .query = EVD_QUERY_PAGE, .parse = events_parse, .read = events_read,         \
    .derive = events_derive

const struct evd_command evd_command_list_study_events = {
    EVD_VIEW("ListStudyEvents", "/v1/projects/{project}/study-events", EVD_CAN_ADMINISTER),
    EVENT_LIST,
};

const struct evd_command evd_command_get_study_lifecycle = {
    EVD_VIEW("GetStudyLifecycle", "/v1/projects/{project}/studies/{study}/lifecycle", EVD_CAN_ADMINISTER),
    EVENT_LIST,
    .refuse = evd_view_refuse_missing,
};

/* The queue. */

static const struct evd_list_view queue_list = {
    .index = EVD_INDEX_duplicate_pairs, .fixed = 1, .answer = &evd_type_duplicate_page};

struct queue {
    struct evd_value state;
    struct evd_page_scan page;
    const struct evd_pair_studies *studies;
};

static struct evd_outcome queue_parse(struct evd_call *call) {
    return evd_list_check(call, &queue_list);
}

static void read_studies(struct evd_call *call, struct queue *queue) {
    queue->studies =
        evd_listed_pairs_read(call, (const struct evd_duplicate_pair *const *)queue->page.records, queue->page.count);
}

static void read_pairs(struct evd_call *call, enum evd_pair_state state) {
    struct queue *queue = EVD_CALL_STATE(call, queue);
    queue->state =
        (struct evd_value){.kind = EVD_VALUE_TEXT, .text = evd_name_text(&evd_names_pair_state, evd_name_of(state))};
    evd_reader_fetch(call);
    evd_list_read(call, &queue_list, &queue->state, 0, &queue->page);
    read_studies(call, queue);
}

static void queue_read(struct evd_call *call) {
    read_pairs(call, EVD_PAIR_QUEUED);
}

static void rejected_read(struct evd_call *call) {
    read_pairs(call, EVD_PAIR_REJECTED);
}

static struct evd_pair_study_view *show_study(const struct evd_study *study, struct evd_arena *arena) {
    const struct evd_study_row row = evd_study_row_of(study);
    const struct evd_pair_study_view view = {
        .id = study->base.id, .has_work = evd_study_has_work(study), .record = evd_arena_copy(arena, &row, sizeof row)};
    return evd_arena_copy(arena, &view, sizeof view);
}

static struct evd_duplicate_view show_pair(evd_uuid id, struct evd_pair_studies pair, struct evd_arena *arena) {
    const struct evd_reference_features a = evd_reference_features_of(pair.primary, arena),
                                        b = evd_reference_features_of(pair.duplicate, arena);
    const struct evd_reference_pair evidence = evd_references_compare(&a, &b, (struct evd_facts){0});
    return (struct evd_duplicate_view){.id = id,
                                       .primary = show_study(pair.primary, arena),
                                       .duplicate = show_study(pair.duplicate, arena),
                                       .certain = evd_duplicate_verdict_of(evidence, EVD_MATCH_SEARCH) ==
                                                  EVD_DUPLICATE_CERTAIN,
                                       .title_similarity = evidence.title_similarity,
                                       .agree = evd_duplicate_field_names(evidence.agree, arena),
                                       .differ = evd_duplicate_field_names(evidence.differ, arena)};
}

static void queue_derive(struct evd_call *call) {
    const struct queue *queue = call->state;
    struct evd_duplicate_view *items =
        EVD_NEW_ARRAY(evd_call_arena(call), struct evd_duplicate_view, queue->page.count);
    size_t count = 0;
    for (size_t i = 0; i < queue->page.count; i++) {
        evd_uuid id = queue->page.records[i]->id;
        if (queue->studies[i].is_open) items[count++] = show_pair(id, queue->studies[i], evd_call_arena(call));
    }
    evd_view_page(call, queue_list.answer, items, count, evd_list_next(call, &queue_list, &queue->page));
}

const struct evd_command evd_command_list_duplicates = {
    EVD_VIEW("ListDuplicates", "/v1/projects/{project}/duplicates", EVD_CAN_ADMINISTER),
    .answer = &evd_type_duplicate_page,
    .query = EVD_QUERY_PAGE,
    .parse = queue_parse,
    .read = queue_read,
    .derive = queue_derive,
};

const struct evd_command evd_command_list_rejected_duplicates = {
    EVD_VIEW("ListRejectedDuplicates", "/v1/projects/{project}/rejected-duplicates", EVD_CAN_ADMINISTER),
    .answer = &evd_type_duplicate_page,
    .query = EVD_QUERY_PAGE,
    .parse = queue_parse,
    .read = rejected_read,
    .derive = queue_derive,
};

/* Batches of studies are no operations, so their studies are counted one by one. Only unsearched ones are read. */
static int64_t count_unsearched(struct evd_call *call) {
    const struct evd_unsearched imported = evd_unsearched_read(call);
    int64_t count = imported.study_count;
    struct evd_value after = {.kind = EVD_VALUE_TIME};
    struct evd_scan scan = {.index = EVD_INDEX_all_studies, .descending = true, .limit = EVD_LIMIT_PAGE_DEFAULT};
    for (bool has_more = true; has_more; scan.after = &after) {
        if (scan.after != NULL) evd_reader_begin_long(call);
        const struct evd_reader_scope scope = evd_reader_scope_begin(call);
        const struct evd_study *const *studies;
        size_t found;
        evd_reader_scan(call, &scan, &studies, &found);
        has_more = found == scan.limit;
        for (size_t i = 0; i < found; i++) {
            const struct evd_study *study = studies[i];
            has_more &= study->added_at > imported.searched_at;
            count +=
                study->added_at > imported.searched_at && evd_uuid_is_nil(study->imported_by) && study->origin == NULL;
            after.i64 = study->added_at;
            scan.after_id = study->base.id;
        }
        evd_reader_scope_end(call, &scope);
    }
    return count;
}

static void count_read(struct evd_call *call) {
    struct evd_duplicate_queue_size *size = EVD_CALL_STATE(call, evd_duplicate_queue_size);
    const struct evd_value queued = {.kind = EVD_VALUE_TEXT,
                                     .text = evd_name_text(&evd_names_pair_state, evd_name_of(EVD_PAIR_QUEUED))};
    struct evd_value after = {.kind = EVD_VALUE_UUID};
    struct evd_scan scan = {
        .index = EVD_INDEX_duplicate_pairs, .equal = &queued, .equal_count = 1, .limit = EVD_LIMIT_PAGE_DEFAULT};
    const struct evd_operation_scope *search;
    EVD_WANT(call, OPERATION_SCOPE, evd_duplicate_search_scope(call), &search);
    evd_reader_fetch(call);
    if (!evd_authority_has(call->membership, call->command->needs)) return;
    if (search != NULL) size->search = search->operation;
    size->unsearched = count_unsearched(call);
    for (bool has_more = true; has_more; scan.after = &after) {
        if (scan.after != NULL) evd_reader_begin_long(call);
        struct evd_reader_scope scope = evd_reader_scope_begin(call);
        struct queue *queue = EVD_NEW(evd_call_arena(call), struct queue);
        evd_reader_scan(call, &scan, &queue->page.records, &queue->page.count);
        read_studies(call, queue);
        for (size_t i = 0; i < queue->page.count; i++) {
            const struct evd_duplicate_pair *pair = (const struct evd_duplicate_pair *)queue->page.records[i];
            size->queued += queue->studies[i].is_open;
            after.uuid = pair->first;
            scan.after_id = pair->base.id;
        }
        has_more = queue->page.count == scan.limit;
        evd_reader_scope_end(call, &scope);
    }
}

static void count_derive(struct evd_call *call) {
    evd_call_receipt(call, &evd_type_duplicate_queue_size, call->state);
}

const struct evd_command evd_command_count_duplicates = {
    EVD_VIEW("CountDuplicates", "/v1/projects/{project}/duplicates/count", EVD_CAN_ADMINISTER),
    .answer = &evd_type_duplicate_queue_size,
    .read = count_read,
    .derive = count_derive,
};
