/*
 * Exports a project's studies as CSV, XLSX or RIS, in the order of the study list. Each page is its own snapshot.
 */
#include "evidenced/formats/reference_write.h"
#include "read/export/sheet.h"
#include "read/support.h"

struct references_export {
    struct evd_export_sheet sheet;
    struct evd_value after;
    evd_uuid after_id; /* nil: no study has been written */
};

struct references_page {
    const struct evd_study *const *studies;
    size_t count;
};

static void references_read(struct evd_call *call) {
    struct references_page *page = EVD_CALL_STATE(call, references_page);
    struct references_export *export = call->stream.carried;
    evd_reader_fetch(call);
    if (export == NULL) {
        export = call->stream.carried = EVD_NEW(call->arena, struct references_export);
        evd_sheet_init(&export->sheet, call);
    }
    struct evd_scan scan = {.index = EVD_INDEX_studies, .limit = call->page.limit, .after_id = export->after_id};
    if (!evd_uuid_is_nil(export->after_id)) scan.after = &export->after;
    if (!export->sheet.is_staged) evd_reader_scan(call, &scan, &page->studies, &page->count);
}

static struct evd_outcome references_refuse(struct evd_call *call) {
    struct references_export *export = call->stream.carried;
    return export->sheet.is_staged ? evd_sheet_refuse(&export->sheet, call) : evd_ok();
}

/* Without a study: the header. */
static void write_row(const struct evd_export_sheet *sheet, const struct evd_study *study, struct evd_buffer *out) {
    struct evd_sheet_writer writer = evd_sheet_writer(sheet, out);
    writer.csv.is_reversible = true;
    for (size_t i = 0; i < EVD_REFERENCE_COLUMNS; i++) {
        const char *name = evd_reference_column_name(i);
        struct evd_text cell = study == NULL ? evd_text_from(name) : evd_reference_cell(study, i, out->arena);
        (strcmp(name, "year") == 0 ? evd_sheet_number : evd_sheet_text)(&writer, cell);
    }
    evd_sheet_end_row(&writer);
}

static void write_page(struct evd_call *call, bool is_ris) {
    const struct references_page *page = call->state;
    struct references_export *export = call->stream.carried;
    struct evd_buffer out;
    size_t done = 0;
    evd_buffer_init(&out, evd_call_arena(call), 64 * EVD_KIB);
    if (evd_uuid_is_nil(export->after_id)) {
        evd_sheet_start(&export->sheet, &out);
        if (!is_ris) write_row(&export->sheet, NULL, &out);
    }
    for (; done < page->count && out.size_bytes < EVD_LIMIT_EXPORT_PIECE; done++) {
        const struct evd_study *study = page->studies[done];
        export->after = (struct evd_value){.kind = EVD_VALUE_I64, .i64 = study->random_key};
        export->after_id = study->base.id;
        if (is_ris)
            evd_reference_write_ris(study, &out);
        else
            write_row(&export->sheet, study, &out);
    }
    evd_sheet_send(&export->sheet, call, evd_buffer_text(&out), done < page->count || page->count == call->page.limit);
}

static void table_derive(struct evd_call *call) {
    write_page(call, false);
}

static void ris_derive(struct evd_call *call) {
    write_page(call, true);
}

#define REFERENCES(name, extension)                                                                                    \
    EVD_VIEW(name, "/v1/projects/{project}/exports/references." extension, EVD_CAN_EXPORT),                            \
        .streamed = true, .read = references_read, .refuse = references_refuse

const struct evd_command evd_command_export_references_csv = {
    REFERENCES("ExportReferencesCsv", "csv"),
    .content_type = EVD_EXPORT_CSV_TYPE,
    .query = EVD_EXPORT_CSV_QUERY,
    .derive = table_derive,
};

const struct evd_command evd_command_export_references_xlsx = {
    REFERENCES("ExportReferencesXlsx", "xlsx"),
    .content_type = EVD_EXPORT_XLSX_TYPE,
    .outcomes = EVD_OUTCOMES(EVD_SIZE_LIMIT_EXCEEDED),
    .derive = table_derive,
};

const struct evd_command evd_command_export_references_ris = {
    REFERENCES("ExportReferencesRis", "ris"),
    .content_type = "application/x-research-info-systems; charset=utf-8",
    .query = EVD_QUERY(&evd_parameter_bom),
    .derive = ris_derive,
};
