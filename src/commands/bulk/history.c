/*
 * The bulk updates that changed one study. Row reports expire, and a study may not list an old update,
 * so either is taken as evidence.
 */
#include "commands/bulk/bulk.h"
#include "evidenced/domain/references/study_fields.h"
#include "evidenced/domain/studies/study.h"
#include "evidenced/records/list.h"

enum { PAGE = 20 }; /* a change can hold thousands of external answers */

static const struct evd_list_view updates = {.index = EVD_INDEX_operations_of_kind, .fixed = 1, .descending = true};

struct history {
    const struct evd_study *study;
    struct evd_page_scan page;
    const struct evd_bulk_change *changes[PAGE];
};

static struct evd_outcome history_parse(struct evd_call *call) {
    return evd_list_check(call, &updates);
}

static void history_read(struct evd_call *call) {
    struct history *state = EVD_CALL_STATE(call, history);
    EVD_WANT(call, STUDY, call->ids.study, &state->study);
    evd_reader_fetch(call);
    if (!evd_study_exists(state->study)) state->study = NULL;
    if (state->study == NULL || state->study->metadata_seq == 0) return;
    const struct evd_value kind = {
        .kind = EVD_VALUE_TEXT,
        .text = evd_name_text(&evd_names_operation_kind, evd_name_of(EVD_OPERATION_BULK_UPDATE))};
    evd_list_read(call, &updates, &kind, call->page.limit > PAGE ? PAGE : 0, &state->page);
    for (size_t i = 0; i < state->page.count; i++)
        EVD_WANT(call, BULK_CHANGE, evd_bulk_change_id(state->page.records[i]->id, call->ids.study),
                 &state->changes[i]);
}

static bool has_changed(const struct evd_operation *operation, const struct evd_study *study,
                        const struct evd_bulk_change *change) {
    if (operation->dry_run || operation->status.value != EVD_OPERATION_SUCCEEDED) return false;
    return change != NULL ? change->result.value == EVD_BULK_CHANGED
                          : evd_uuids_contain(study->bulk_updates, operation->base.id);
}

static struct evd_texts fields_of(const struct evd_bulk_change *change, struct evd_arena *arena) {
    if (change == NULL) return (struct evd_texts){0};
    struct evd_texts names = {EVD_NEW_ARRAY(arena, struct evd_text, EVD_STUDY_FIELDS), 0};
    for (size_t i = 0; i < EVD_STUDY_FIELDS; i++)
        if (change->after->fields & 1U << i) names.items[names.count++] = evd_text_from(evd_study_field_name(i));
    return names;
}

static void history_derive(struct evd_call *call) {
    const struct history *state = call->state;
    struct evd_study_bulk_update items[PAGE];
    size_t count = 0;
    for (size_t i = 0; i < state->page.count; i++) {
        const struct evd_operation *operation = (const struct evd_operation *)state->page.records[i];
        if (!has_changed(operation, state->study, state->changes[i])) continue;
        items[count++] = (struct evd_study_bulk_update){.operation = operation->base.id,
                                                        .actor = operation->requested_by,
                                                        .at = operation->finished_at,
                                                        .undoes = operation->undoes,
                                                        .fields = fields_of(state->changes[i], evd_call_arena(call))};
    }
    evd_view_page(call, &evd_type_study_bulk_update_page, items, count, evd_list_next(call, &updates, &state->page));
}

const struct evd_command evd_command_list_study_bulk_updates = {
    EVD_VIEW("ListStudyBulkUpdates", "/v1/projects/{project}/studies/{study}/bulk-updates", EVD_CAN_READ),
    .answer = &evd_type_study_bulk_update_page,
    .query = EVD_QUERY_PAGE,
    .parse = history_parse,
    .read = history_read,
    .refuse = evd_view_refuse_missing,
    .derive = history_derive,
};
