/* The reports of one study, and records that share a trial registration number. */
#include "commands/support.h"
#include "evidenced/base/buffer.h"
#include "evidenced/domain/stages/position.h"
#include "evidenced/domain/studies/study.h"
#include "evidenced/records/list.h"
#include "evidenced/workflow/link.h"
#include "evidenced/workflow/study_update.h"

static struct evd_study_report view_of(const struct evd_study *study) {
    return (struct evd_study_report){
        .id = study->base.id, .title = study->title, .year = study->year, .main = evd_link_main(study)};
}

static void reports_read(struct evd_call *call) {
    const struct evd_study *study;
    EVD_WANT(call, STUDY, call->ids.study, &study);
    evd_reader_fetch(call);
    struct evd_study_report_list *list = EVD_NEW(evd_call_arena(call), struct evd_study_report_list);
    call->state = list;
    if (!evd_study_exists(study)) return;
    struct evd_arena *arena = evd_call_arena(call);
    const struct evd_study_reports reports = evd_study_reports_read(call, study);
    /* It reveals screening results, so only those who can read the PRISMA flow get it. */
    const struct evd_workflow *workflow =
        reports.count > 1 && evd_authority_has(call->membership, EVD_CAN_EXPORT) ? evd_workflow_read(call) : NULL;
    bool lacks_main = workflow != NULL && !evd_link_reaches_form(workflow, reports.items[0], arena);
    for (size_t i = 0; i < reports.count; i++) {
        struct evd_study_report view = view_of(reports.items[i]);
        view.should_be_main = lacks_main && evd_link_reaches_form(workflow, reports.items[i], arena);
        EVD_LIST_PUT(arena, list->items, NULL, &view);
    }
}

static struct evd_outcome reports_refuse(struct evd_call *call) {
    return evd_outcome_of(((const struct evd_study_report_list *)call->state)->items.count > 0 ? EVD_OK
                                                                                               : EVD_NOT_FOUND);
}

static void reports_derive(struct evd_call *call) {
    evd_call_receipt(call, &evd_type_study_report_list, call->state);
}

const struct evd_command evd_command_list_study_reports = {
    EVD_VIEW("ListStudyReports", "/v1/projects/{project}/studies/{study}/reports", EVD_CAN_READ),
    .answer = &evd_type_study_report_list,
    .read = reports_read,
    .refuse = reports_refuse,
    .derive = reports_derive,
};

/* Suggestions. The project is read from one snapshot, and each page is freed before the next. */

enum { PAGE_RECORDS = 250, MOST_SUGGESTIONS = 200 };

struct mention {
    struct evd_text number;
    struct evd_study_report report;
    evd_uuid group;
    bool is_excluded;
};

static void add_mentions(const struct evd_workflow *workflow, const struct evd_study *study,
                         struct evd_buffer *mentions, struct evd_arena *scratch) {
    struct evd_text numbers[EVD_MOST_REGISTRATIONS];
    size_t count = evd_registrations_of(study, mentions->arena, numbers);
    if (count == 0) return;
    struct mention mention = {.report = view_of(study),
                              .group = evd_link_group(study),
                              .is_excluded = evd_position_facts_of(workflow, study, scratch).excluded_by.count > 0};
    if (study->title.size_bytes > 0) mention.report.title = evd_text_copy(mentions->arena, study->title);
    for (size_t i = 0; i < count; i++) {
        mention.number = numbers[i];
        evd_buffer_add(mentions, &mention, sizeof mention);
    }
}

static int by_number(const void *a, const void *b) {
    const struct mention *left = a, *right = b;
    int order = evd_text_compare(left->number, right->number);
    if (order == 0) order = (left->report.year > right->report.year) - (left->report.year < right->report.year);
    return order != 0 ? order : evd_uuid_compare(left->report.id, right->report.id);
}

static void suggest(struct evd_link_suggestion_list *list, const struct mention *mentions, size_t count,
                    struct evd_arena *arena) {
    bool are_apart = false, matters = false;
    for (size_t i = 0; i < count; i++) {
        are_apart |= !evd_uuid_equal(mentions[i].group, mentions->group);
        matters |= !mentions[i].is_excluded;
    }
    if (!are_apart || !matters || list->total++ >= MOST_SUGGESTIONS) return;
    struct evd_link_suggestion *suggestion = &list->items.items[list->items.count++];
    suggestion->registration = mentions->number;
    for (size_t i = 0; i < count && i <= EVD_LIMIT_LINKED_REPORTS; i++)
        EVD_LIST_PUT(arena, suggestion->reports, NULL, &mentions[i].report);
}

static void suggestions_read(struct evd_call *call) {
    const struct evd_workflow *workflow = evd_workflow_read(call);
    struct evd_link_suggestion_list *list = EVD_CALL_STATE(call, evd_link_suggestion_list);
    /* The runtime checks the role only after this hook. */
    if (!evd_authority_has(call->membership, call->command->needs)) return;
    evd_reader_begin_long(call);
    struct evd_arena *arena = &call->parts.arenas[0];
    evd_arena_reset(arena);
    arena->cap_bytes = EVD_LIMIT_IMPORT_ARENA_BYTES;
    struct evd_buffer found;
    evd_buffer_init(&found, arena, EVD_KIB);
    struct evd_value after = {.kind = EVD_VALUE_I64};
    struct evd_scan scan = {.index = EVD_INDEX_studies, .limit = PAGE_RECORDS};
    for (size_t count = PAGE_RECORDS; count == PAGE_RECORDS; scan.after = &after) {
        struct evd_reader_scope scope = evd_reader_scope_begin(call);
        const struct evd_study *const *studies;
        evd_reader_scan(call, &scan, &studies, &count);
        for (size_t i = 0; i < count; i++) {
            add_mentions(workflow, studies[i], &found, evd_call_arena(call));
            after.i64 = studies[i]->random_key;
            scan.after_id = studies[i]->base.id;
        }
        evd_reader_scope_end(call, &scope);
    }
    size_t count = found.size_bytes / sizeof(struct mention);
    if (count == 0) return;
    struct mention *mentions = evd_arena_copy(arena, found.bytes, found.size_bytes);
    qsort(mentions, count, sizeof *mentions, by_number);
    list->items.items = EVD_NEW_ARRAY(arena, struct evd_link_suggestion, MOST_SUGGESTIONS);
    for (size_t first = 0, end = 0; first < count; first = end) {
        while (end < count && evd_text_equal(mentions[end].number, mentions[first].number))
            end++;
        suggest(list, mentions + first, end - first, arena);
    }
}

static void suggestions_derive(struct evd_call *call) {
    evd_call_receipt(call, &evd_type_link_suggestion_list, call->state);
}

const struct evd_command evd_command_list_link_suggestions = {
    EVD_VIEW("ListLinkSuggestions", "/v1/projects/{project}/link-suggestions", EVD_CAN_ADMINISTER),
    .answer = &evd_type_link_suggestion_list,
    .read = suggestions_read,
    .derive = suggestions_derive,
};
