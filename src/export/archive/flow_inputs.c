/* The files of review.zip with what the PRISMA flow counts beside studies and votes. Links and retrieval have a
 * history. */
#include "evidenced/workflow/flow_report.h"
#include "evidenced/workflow/screening_history.h"
#include "export/studies/studies.h"

static void name_cell(struct evd_sheet_writer *writer, const struct evd_names *names, struct evd_name name) {
    evd_sheet_text(writer, evd_name_text(names, name));
}

/* Both tables page through an index on a time. */

struct page {
    const struct evd_record *const *records;
    const void *related[EVD_LIMIT_PAGE]; /* parallel to `records` */
    size_t count;
    bool has_more;
};

static struct page *page_read(struct evd_call *call, const struct evd_export_stream *stream,
                              enum evd_index_number index) {
    struct page *page = EVD_CALL_STATE(call, page);
    const struct evd_study_cursor *after = &stream->part.after;
    const struct evd_value time = {.kind = EVD_VALUE_TIME, .i64 = after->added_at};
    const struct evd_scan scan = {.index = index,
                                  .after = evd_uuid_is_nil(after->id) ? NULL : &time,
                                  .after_id = after->id,
                                  .limit = EVD_LIMIT_PAGE_DEFAULT};
    evd_reader_scan(call, &scan, &page->records, &page->count);
    page->has_more = page->count == scan.limit;
    return page;
}

/* sources.csv */

static void sources_read(struct evd_call *call, const struct evd_export_stream *stream) {
    struct page *page = page_read(call, stream, EVD_INDEX_operations);
    for (size_t i = 0; i < page->count; i++)
        EVD_WANT(call, IMPORT_SOURCE, page->records[i]->id, &page->related[i]);
}

static void source_row(struct evd_sheet_writer *writer, const struct evd_operation *import,
                       const struct evd_import_source *source) {
    bool is_named = source != NULL && source->name.size_bytes > 0;
    evd_sheet_id(writer, import->base.id);
    evd_sheet_time(writer, import->requested_at);
    evd_sheet_text(writer, is_named ? source->name : import->source);
    name_cell(writer, &evd_names_source_type, source == NULL ? evd_name_of(EVD_FROM_DATABASE) : source->type);
    if (evd_uuid_is_nil(import->undone_by))
        name_cell(writer, &evd_names_operation_status, import->status);
    else
        evd_sheet_text(writer, EVD_TEXT("undone"));
    evd_sheet_integer(writer, import->added);
    evd_sheet_integer(writer, import->matched);
    evd_sheet_integer(writer, import->refused);
    evd_sheet_id(writer, import->report == NULL ? evd_uuid_nil() : import->report->file_digest);
    evd_sheet_end_row(writer);
}

static bool sources_write(struct evd_call *call, struct evd_export_stream *stream, struct evd_buffer *out) {
    const struct page *page = call->state;
    struct evd_sheet_writer writer = evd_export_page_start(
        stream, out, "importId,importedAt,source,sourceType,status,added,matched,refused,fileDigest");
    for (size_t i = 0; i < page->count; i++) {
        const struct evd_operation *operation = (const struct evd_operation *)page->records[i];
        stream->part.after = (struct evd_study_cursor){operation->requested_at, operation->base.id};
        if (operation->kind.value != EVD_OPERATION_IMPORT || operation->dry_run) continue;
        source_row(&writer, operation, page->related[i]);
        stream->part.records++;
    }
    return page->has_more;
}

const struct evd_export_source evd_source_import_sources = {.read = sources_read, .write = sources_write};

/* external-steps.csv */

static void steps_read(struct evd_call *call, const struct evd_export_stream *stream) {
    struct page *page = page_read(call, stream, EVD_INDEX_external_steps);
    for (size_t i = 0; i < page->count; i++)
        EVD_WANT(call, EXTERNAL_STEP, evd_step_correction_id(call, page->records[i]->id), &page->related[i]);
}

static bool steps_write(struct evd_call *call, struct evd_export_stream *stream, struct evd_buffer *out) {
    const struct page *page = call->state;
    struct evd_sheet_writer writer = evd_export_page_start(
        stream, out, "stepId,recordedAt,recordedBy,kind,count,sourceType,source,reason,supersededBy");
    for (size_t i = 0; i < page->count; i++) {
        const struct evd_external_step *step = (const struct evd_external_step *)page->records[i];
        const struct evd_external_step *correction = page->related[i];
        evd_sheet_id(&writer, step->base.id);
        evd_sheet_time(&writer, step->at);
        evd_sheet_id(&writer, step->actor);
        name_cell(&writer, &evd_names_external_step_kind, step->kind);
        evd_sheet_integer(&writer, step->count);
        name_cell(&writer, &evd_names_source_type, step->source_type);
        evd_sheet_text(&writer, step->source);
        evd_sheet_text(&writer, step->reason);
        evd_sheet_id(&writer, correction == NULL ? evd_uuid_nil() : correction->base.id);
        evd_sheet_end_row(&writer);
        stream->part.after = (struct evd_study_cursor){step->at, step->base.id};
        stream->part.records++;
    }
    return page->has_more;
}

const struct evd_export_source evd_source_external_steps = {.read = steps_read, .write = steps_write};

/* retrieval.csv */

static void retrieval_read(struct evd_call *call, const struct evd_export_part *, struct evd_study_export_page *page) {
    for (struct evd_study_entry *entry = page->entries; entry < page->entries + page->count; entry++)
        entry->retrieval = evd_study_retrieval_at(call, entry->study, call->cut.stamp);
}

static void retrieval_header(struct evd_study_export_page *page) {
    evd_export_study_header(&page->writer, page->part);
    evd_sheet_header(&page->writer, "retrieval");
}

static size_t retrieval_row(struct evd_study_export_page *page, const struct evd_study_entry *entry) {
    if (entry->retrieval.value == EVD_NONE_OF_retrieval_status) return 0;
    evd_export_study_cells(&page->writer, page->part, entry->study);
    name_cell(&page->writer, &evd_names_retrieval_status, entry->retrieval);
    evd_sheet_end_row(&page->writer);
    return 1;
}

EVD_STUDY_SOURCE(retrieval, .is_sparse = true, .lists_removed = true, .read = retrieval_read,
                 .header = retrieval_header, .rows = retrieval_row);

/* links.csv */

static void links_header(struct evd_study_export_page *page) {
    evd_export_study_header(&page->writer, page->part);
    evd_sheet_header(&page->writer, "mainReportId");
}

static size_t links_row(struct evd_study_export_page *page, const struct evd_study_entry *entry) {
    if (evd_uuid_is_nil(entry->main_report)) return 0;
    evd_export_study_cells(&page->writer, page->part, entry->study);
    evd_sheet_id(&page->writer, entry->main_report);
    evd_sheet_end_row(&page->writer);
    return 1;
}

EVD_STUDY_SOURCE(links, .is_sparse = true, .header = links_header, .rows = links_row);
