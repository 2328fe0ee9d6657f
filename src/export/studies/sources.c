/*
 * study-sources.csv: one row for each imported record, under the study that has it now.
 *
 * It follows the citations' index, so that a page takes a few store calls and not one for each study.
 */
#include "evidenced/domain/studies/study.h"
#include "evidenced/workflow/study_sources.h"
#include "export/stream/stream.h"

enum { PAGE_RECORDS = 250 };

struct row {
    struct evd_found_record record;
    const struct evd_study *study; /* the record's own, or the one that it is merged into */
};

struct page {
    struct row *rows;
    size_t count;
    bool has_more;
};

/* Ends with a whole study, because the cursor names only the study. */
static size_t read_citations(struct evd_call *call, evd_uuid after, struct page *page,
                             const struct evd_citation *const **ret_citations) {
    const struct evd_value position[] = {{.kind = EVD_VALUE_UUID, .uuid = after},
                                         {.kind = EVD_VALUE_TIME, .i64 = INT64_MAX},
                                         {.kind = EVD_VALUE_I64, .i64 = INT64_MAX}};
    struct evd_scan scan = {.index = EVD_INDEX_citations_of_study,
                            .after = evd_uuid_is_nil(after) ? NULL : position,
                            .limit = PAGE_RECORDS};
    size_t count;
    evd_reader_scan(call, &scan, ret_citations, &count);
    page->has_more = count == scan.limit;
    if (!page->has_more) return count;
    const struct evd_value last = {.kind = EVD_VALUE_UUID, .uuid = (*ret_citations)[count - 1]->study};
    while (count > 0 && evd_uuid_equal((*ret_citations)[count - 1]->study, last.uuid))
        count--;
    scan = (struct evd_scan){.index = scan.index, .equal = &last, .equal_count = 1, .limit = scan.limit};
    return count > 0 ? count : evd_reader_scan_all(call, scan, ret_citations);
}

/* Bounded, in case damaged aliases form a cycle. */
static void follow_merges(struct evd_call *call, const struct page *page) {
    bool has_moved = true;
    for (size_t depth = 0; has_moved && depth < EVD_LIMIT_STUDY_ALIASES; depth++) {
        has_moved = false;
        for (struct row *row = page->rows; row < page->rows + page->count; row++) {
            if (!evd_study_is_merged(row->study)) continue;
            const evd_uuid primary = row->study->removed->merged_into;
            EVD_WANT(call, STUDY, primary, &row->study);
            has_moved = true;
        }
        evd_reader_fetch(call);
    }
}

static void sources_read(struct evd_call *call, const struct evd_export_stream *stream) {
    struct page *page = EVD_CALL_STATE(call, page);
    const struct evd_citation *const *citations;
    page->count = read_citations(call, stream->part.after.id, page, &citations);
    if (page->count == 0) return;
    const struct evd_source_imports *imports = evd_source_imports_read(call);
    page->rows = EVD_NEW_ARRAY(evd_call_arena(call), struct row, page->count);
    for (size_t i = 0; i < page->count; i++) {
        page->rows[i].record.citation = citations[i];
        page->rows[i].record.import = evd_source_imports_of(imports, citations[i]);
        EVD_WANT(call, STUDY, citations[i]->study, &page->rows[i].study);
    }
    evd_reader_fetch(call);
    follow_merges(call, page);
    for (struct row *row = page->rows; row < page->rows + page->count; row++) {
        struct evd_found_record *record = &row->record;
        const bool has_added = row->study != NULL && evd_uuid_equal(record->citation->base.id, row->study->base.id);
        record->is_counted = record->import->is_search ||
                             (has_added && evd_study_rests_on_import(call, imports, row->study, record->import->id));
    }
}

static void write_flag(struct evd_sheet_writer *writer, bool flag) {
    evd_sheet_text(writer, evd_text_from(flag ? "true" : "false"));
}

static const char *match_of(const struct row *row) {
    if (!evd_uuid_equal(row->record.citation->study, row->study->base.id)) return "merged";
    return evd_uuid_equal(row->record.citation->base.id, row->study->base.id) ? "added" : "matched";
}

static void write_row(struct evd_sheet_writer *writer, const struct evd_export_part *part, const struct row *row) {
    const struct evd_found_record *record = &row->record;
    evd_export_study_cells(writer, part, row->study);
    evd_sheet_text(writer, evd_text_from(evd_study_is_there(row->study) ? "active" : "removed"));
    evd_sheet_text(writer, record->import->name);
    evd_sheet_text(writer, evd_name_text(&evd_names_source_type, record->import->type));
    write_flag(writer, record->is_counted);
    evd_sheet_text(writer, evd_text_from(match_of(row)));
    evd_sheet_id(writer, record->citation->base.id);
    evd_sheet_id(writer, record->import->id);
    evd_sheet_time(writer, record->citation->added_at);
    write_flag(writer, record->import->is_undone);
    evd_sheet_end_row(writer);
}

static bool sources_write(struct evd_call *call, struct evd_export_stream *stream, struct evd_buffer *out) {
    const struct page *page = call->state;
    struct evd_export_part *part = &stream->part;
    struct evd_sheet_writer writer = evd_export_study_page_start(
        stream, out, "status,source,sourceType,counted,result,citationId,importId,importedAt,undone");
    for (size_t i = 0; i < page->count; i++) {
        const struct row *row = &page->rows[i];
        const evd_uuid own = row->record.citation->study;
        if (out->size_bytes >= EVD_LIMIT_EXPORT_PIECE && !evd_uuid_equal(own, part->after.id)) return true;
        part->after.id = own;
        if (!evd_study_exists(row->study)) continue;
        write_row(&writer, part, row);
        part->records++;
    }
    return page->has_more;
}

const struct evd_export_source evd_source_study_sources = {.read = sources_read, .write = sources_write};
