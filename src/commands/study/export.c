/* Exports a filtered list with its tags. It tests every stored study, so an index that lags cannot leave one out. */
#include "commands/study/selection.h"
#include "commands/tag/show.h"
#include "evidenced/export/studies/tagged_list.h"
#include "evidenced/records/list.h"
#include "evidenced/workflow/listing.h"
#include "evidenced/workflow/study_update.h"

static const struct evd_parameter with_sources = {.name = "withSources", .kind = EVD_PARAMETER_FLAG};

struct exporting {
    struct evd_outcome refusal;
    struct evd_tagged_rows rows;
};

static struct evd_texts names_of(struct evd_tag_list list, struct evd_arena *arena) {
    struct evd_texts names = {EVD_NEW_ARRAY(arena, struct evd_text, list.tags.count), list.tags.count};
    for (size_t i = 0; i < names.count; i++)
        names.items[i] = list.tags.items[i].name;
    return names;
}

static void choose(struct evd_call *call, const struct evd_study_filter *filter, const struct evd_text_filter *text,
                   struct evd_tagged_rows rows) {
    struct evd_arena *arena = evd_call_arena(call);
    struct evd_uuids ids = {EVD_NEW_ARRAY(arena, evd_uuid, rows.count), rows.count}; /* a nil id reads as missing */
    for (size_t i = 0; i < rows.count; i++)
        if (evd_text_filter_matches(text, rows.items[i].study, arena)) ids.items[i] = rows.items[i].study->base.id;
    const struct evd_study **studies = evd_study_filter_read(call, filter, ids);
    const struct evd_tags *tags = evd_tags_read(call, studies, rows.count);
    const struct evd_source_imports *imports = filter->imports;
    if (rows.has_sources && imports == NULL) imports = evd_source_imports_read(call);
    for (size_t i = 0; i < rows.count; i++) {
        if (studies[i] == NULL) continue;
        if (rows.has_sources)
            rows.items[i].sources = evd_found_records_sources(evd_found_records_read(call, imports, studies[i]), arena);
        rows.items[i].is_chosen = true;
        rows.items[i].tags = names_of(evd_tags_show(call, filter->workflow, studies[i], tags[i]), arena);
    }
}

static void export_read(struct evd_call *call) {
    struct exporting *state = EVD_CALL_STATE(call, exporting);
    struct evd_study_filter filter;
    struct evd_text_filter text;
    state->rows = evd_tagged_list_read(call);
    state->rows.has_sources = evd_call_argument(call, &with_sources).number == 1;
    const struct evd_workflow *workflow = evd_workflow_read(call);
    for (size_t i = 0; i < state->rows.count; i++) {
        struct evd_tagged_row *row = &state->rows.items[i];
        row->shows_notes =
            row->citation != NULL &&
            evd_imported_notes_are_visible(call->membership, call->caller, workflow, row->study, evd_call_arena(call));
    }
    state->refusal = evd_study_filter_of(call, workflow, &filter);
    if (state->refusal.code == EVD_OK) state->refusal = evd_text_filter_read(call, &text);
    if (state->refusal.code == EVD_OK) choose(call, &filter, &text, state->rows);
}

static struct evd_outcome export_refuse(struct evd_call *call) {
    const struct exporting *state = call->state;
    return state->refusal.code != EVD_OK ? state->refusal : evd_tagged_list_refuse(call);
}

static void export_derive(struct evd_call *call) {
    const struct exporting *state = call->state;
    evd_tagged_list_send(call, state->rows);
}

#define FILTERS &evd_parameter_query, &evd_parameter_stage, EVD_FILTER_PARAMETERS
#define LIST_EXPORT(name, extension)                                                                                   \
    EVD_VIEW(name, "/v1/projects/{project}/exports/study-list." extension, EVD_CAN_READ),                              \
        .streamed = true, .outcomes = EVD_OUTCOMES(EVD_SIZE_LIMIT_EXCEEDED), .parse = evd_study_filter_check,          \
        .read = export_read, .refuse = export_refuse, .derive = export_derive

const struct evd_command evd_command_export_study_list_csv = {
    LIST_EXPORT("ExportStudyListCsv", "csv"),
    .content_type = EVD_EXPORT_CSV_TYPE,
    .query = EVD_QUERY(FILTERS, &evd_parameter_spreadsheet, &evd_parameter_bom, &with_sources),
};

const struct evd_command evd_command_export_study_list_xlsx = {
    LIST_EXPORT("ExportStudyListXlsx", "xlsx"),
    .content_type = EVD_EXPORT_XLSX_TYPE,
    .query = EVD_QUERY(FILTERS, &with_sources),
};

const struct evd_command evd_command_export_study_list_ris = {
    LIST_EXPORT("ExportStudyListRis", "ris"),
    .content_type = EVD_EXPORT_RIS_TYPE,
    .query = EVD_QUERY(FILTERS, &evd_parameter_bom),
};
