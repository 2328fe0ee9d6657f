/* The row report of a bulk update. */
#include "commands/support.h"
#include "evidenced/base/buffer.h"
#include "evidenced/domain/references/study_fields.h"
#include "evidenced/domain/studies/external.h"
#include "evidenced/domain/studies/study_patch.h"
#include "evidenced/records/json.h"
#include "evidenced/workflow/independence.h"
#include "evidenced/workflow/operation_view.h"

static struct evd_text field_text(struct evd_arena *arena, const struct evd_study_row *values, size_t field) {
    if (field != EVD_STUDY_YEAR) return evd_study_row_text(values, field);
    return values->year == 0 ? ((struct evd_text){0}) : evd_text_print(arena, "%lld", (long long)values->year);
}

static struct evd_text decision_text(struct evd_arena *arena, const struct evd_external_decision *decision) {
    struct evd_text verdict = evd_name_text(&evd_names_verdict, decision->verdict);
    struct evd_text detail = evd_notes_join(decision->reason, decision->notes, arena);
    if (decision->unsure) verdict = EVD_TEXT("maybe");
    if (detail.size_bytes == 0) return verdict;
    return evd_text_print(arena, EVD_TEXT_FMT ": " EVD_TEXT_FMT, EVD_TEXT_ARG(verdict), EVD_TEXT_ARG(detail));
}

static struct evd_field_change_view value_change(struct evd_arena *arena, const struct evd_external_value *edit) {
    enum { SHOWN_BYTES = 60000 };
    struct evd_field_change_view view = {.field = edit->question, .stage = edit->stage, .reviewer = edit->reviewer};
    struct evd_text text = edit->value.text;
    if (!evd_uuid_is_nil(edit->reviewer))
        view.field = evd_text_print(arena, "question:" EVD_TEXT_FMT, EVD_TEXT_ARG(edit->question));
    if (edit->value.kind != EVD_ANSWER_TEXT) {
        struct evd_buffer json;
        evd_buffer_init(&json, arena, 0);
        evd_json_write_value(&edit->value, &json);
        text = evd_buffer_text(&json);
    }
    *(edit->removes ? &view.before : &view.after) = evd_text_cut(text, SHOWN_BYTES);
    return view;
}

static void show(struct evd_call *call, const struct evd_record *record, size_t at, void *ret_item) {
    struct evd_arena *arena = evd_call_arena(call);
    const struct evd_bulk_change *change = (const struct evd_bulk_change *)record;
    const struct evd_study_patch *before = change->before, *after = change->after;
    struct evd_bulk_row_view *view = ret_item;
    (void)at;
    *view = (struct evd_bulk_row_view){
        .row = change->row, .study = change->study, .result = change->result, .problem = change->problem};
    if (after == NULL) return;
    view->changes.items = EVD_NEW_ARRAY(arena, struct evd_field_change_view,
                                        EVD_STUDY_FIELDS + after->decisions.count + after->external.count);
    for (size_t i = 0; i < EVD_STUDY_FIELDS; i++)
        if (after->fields & 1U << i)
            view->changes.items[view->changes.count++] =
                (struct evd_field_change_view){.field = evd_text_from(evd_study_field_name(i)),
                                               .before = field_text(arena, before->values, i),
                                               .after = field_text(arena, after->values, i),
                                               .overwrites_correction = (change->corrected_fields & 1U << i) != 0};
    for (size_t i = 0; i < after->decisions.count; i++)
        view->changes.items[view->changes.count++] =
            (struct evd_field_change_view){.field = EVD_TEXT("decision"),
                                           .stage = after->decisions.items[i].stage,
                                           .reviewer = after->decisions.items[i].reviewer,
                                           .before = decision_text(arena, &before->decisions.items[i]),
                                           .after = decision_text(arena, &after->decisions.items[i])};
    for (size_t i = 0; i < after->external.count; i++)
        view->changes.items[view->changes.count++] = value_change(arena, &after->external.items[i]);
}

static const char *const results[] = {"changed", "unchanged", "refused", "busy", "quarantined", NULL};
static const struct evd_parameter only_parameter = {.name = "only", .kind = EVD_PARAMETER_CHOICE, .values = results};

static struct evd_list_view list_of(const struct evd_call *call) {
    return (struct evd_list_view){.index = EVD_INDEX_bulk_changes,
                                  .fixed = 1 + evd_call_argument(call, &only_parameter).count,
                                  .answer = &evd_type_bulk_row_page,
                                  .show = show};
}

struct list_rows {
    const struct evd_operation *operation;
    struct evd_list_view list;
    struct evd_page_scan page;
};

static struct evd_outcome rows_parse(struct evd_call *call) {
    struct evd_list_view list = list_of(call);
    return evd_list_check(call, &list);
}

static void rows_read(struct evd_call *call) {
    struct list_rows *state = EVD_CALL_STATE(call, list_rows);
    const struct evd_value equal[] = {
        {.kind = EVD_VALUE_UUID, .uuid = call->ids.operation},
        {.kind = EVD_VALUE_TEXT, .text = evd_text_from(results[evd_call_argument(call, &only_parameter).number])}};
    state->list = list_of(call);
    EVD_WANT(call, OPERATION, call->ids.operation, &state->operation);
    evd_reader_fetch(call);
    evd_list_read(call, &state->list, equal, evd_external_batch_limit(state->operation, call->page.limit),
                  &state->page);
}

static struct evd_outcome rows_refuse(struct evd_call *call) {
    const struct list_rows *state = call->state;
    const bool is_hidden =
        evd_operation_may_show_work(call, state->operation) && evd_operation_only_compares(state->operation);
    return is_hidden ? evd_blinded() : evd_view_refuse_missing(call);
}

static void rows_derive(struct evd_call *call) {
    const struct list_rows *state = call->state;
    evd_list_answer(call, &state->list, &state->page);
}

const struct evd_command evd_command_list_bulk_update_rows = {
    EVD_VIEW("ListBulkUpdateRows", "/v1/projects/{project}/bulk-updates/{operation}/rows", EVD_CAN_ADMINISTER),
    .operator_may = true,
    .answer = &evd_type_bulk_row_page,
    .query = EVD_QUERY(EVD_PAGE_PARAMETERS, &only_parameter),
    .parse = rows_parse,
    .read = rows_read,
    .refuse = rows_refuse,
    .derive = rows_derive,
};
