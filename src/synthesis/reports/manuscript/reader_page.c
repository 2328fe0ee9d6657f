#include "synthesis/reports/manuscript/reader_page.h"

#include "evidenced/records/json.h"
#include "evidenced/synthesis/formats/reader/page.h"
#include "synthesis/reports/manuscript/manuscript.h"
#include "synthesis/reports/reader/export_read.h"
#include "synthesis/reports/versions/analyses.h"
#include "synthesis/reports/versions/later_marks.h"
#include "synthesis/reports/versions/versions.h"

const struct evd_parameter evd_parameter_authors = {
    .name = "authors", .kind = EVD_PARAMETER_TEXT, .max = EVD_READER_AUTHORS_BYTES};

static_assert(EVD_MANUSCRIPT_BYTES / EVD_TYPICAL_MANUSCRIPT_ROW_BYTES <=
                  (EVD_READER_PAGE_BYTES - EVD_LIMIT_PICTURE_PAGES_BYTES) / EVD_TYPICAL_PAGE_ROW_BYTES,
              "a page holds as many rows as a manuscript");
static_assert(EVD_LIMIT_STORED_VERSION_BYTES < EVD_READER_PAGE_BYTES, "a page holds what a version stores");

/* The writer notices that a page is too large only after a row or a picture. */
enum { MOST_BUFFER_BYTES = EVD_READER_PAGE_BYTES + 2 * EVD_LIMIT_FIGURE_BYTES };

static_assert(2 * (MOST_BUFFER_BYTES + EVD_LIMIT_STORED_VERSION_BYTES) <= EVD_LIMIT_DRIVEN_ARENA_BYTES,
              "a version, its decoded copy and all of the page's buffers fit");

/* The buffer grows by doubling, so it starts at a size from which that ends at MOST_BUFFER_BYTES. */
static size_t expected_bytes(const struct evd_version_content *content) {
    size_t size_bytes = EVD_MIB + content->studies.count * EVD_TYPICAL_REPORT_BYTES;
    for (size_t i = 0; i < content->analyses.count; i++)
        size_bytes += content->analyses.items[i].rows.count * EVD_TYPICAL_PAGE_ROW_BYTES;
    if (content->manuscript != NULL) size_bytes += evd_manuscript_picture_bytes(content->manuscript);
    size_t capacity_bytes = MOST_BUFFER_BYTES;
    while (capacity_bytes / 2 >= size_bytes)
        capacity_bytes /= 2;
    return capacity_bytes;
}

static struct evd_outcome write_page(struct evd_call *call, struct evd_reader_page page, struct evd_text *ret_html) {
    const struct evd_argument authors = evd_call_argument(call, &evd_parameter_authors);
    struct evd_buffer out;
    if (authors.count > 0) page.authors = evd_text_trim(authors.texts[0]);
    evd_buffer_init(&out, evd_call_arena(call), expected_bytes(page.content));
    if (!evd_reader_page_write(&page, &out))
        return evd_size_exceeded(evd_call_arena(call), EVD_READER_PAGE_BYTES, "bytes in a reader's page");
    *ret_html = evd_buffer_text(&out);
    return evd_ok();
}

/* The review at the request's cut. */

static struct evd_outcome read_present(struct evd_call *call, struct evd_text *ret_html) {
    struct evd_version_content content = {0};
    struct evd_report *report = NULL;
    struct evd_outcome outcome = evd_export_report_read(call, evd_export_manuscript_parts(call), &report);
    if (outcome.code != EVD_OK) return outcome;
    report->analyses->data.keeps_sources = true;
    outcome = evd_manuscript_read(call, report, &content.manuscript);
    if (outcome.code == EVD_OK)
        outcome = evd_version_content_read(call, report, &report->counted, INT64_MAX, &content,
                                           &(struct evd_version_summary){0});
    if (outcome.code != EVD_OK) return outcome;
    evd_page_analyses_add(call, report->analyses, &content);
    return write_page(call, (struct evd_reader_page){.content = &content}, ret_html);
}

static void present_read(struct evd_call *call, const struct evd_export_stream *stream) {
    struct evd_whole_file *file = EVD_CALL_STATE(call, evd_whole_file);
    (void)stream;
    evd_call_arena(call)->cap_bytes = EVD_LIMIT_DRIVEN_ARENA_BYTES;
    file->outcome = read_present(call, &file->content);
}

/* A saved version. */

/* Reads the file of GetVersionContent, and replaces it with the page. */
static void version_read(struct evd_call *call, const struct evd_export_stream *stream) {
    const struct evd_project *project = NULL;
    const struct evd_flow_report *version = NULL;
    struct evd_version_content content = {0};
    evd_call_arena(call)->cap_bytes = EVD_LIMIT_DRIVEN_ARENA_BYTES;
    EVD_WANT(call, PROJECT, call->ids.project, &project);
    EVD_WANT(call, FLOW_REPORT, call->ids.version, &version);
    evd_source_version_content.read(call, stream);
    struct evd_whole_file *file = call->state;
    if (file->outcome.code != EVD_OK) return;
    if (project == NULL ||
        !evd_json_read_stored(&evd_type_version_content, file->content, evd_call_arena(call), &content)) {
        file->outcome = evd_outcome_of(EVD_STORE_IS_CORRUPT);
        return;
    }
    content.name = version->name; /* it may have been renamed */
    struct evd_reader_page page = {.content = &content, .title = project->name};
    file->outcome = evd_later_marks_read(call, &content, &page);
    if (file->outcome.code == EVD_OK) file->outcome = write_page(call, page, &file->content);
}

const struct evd_export_source evd_source_version_reader_page = EVD_WHOLE_FILE_SOURCE(version_read);

const struct evd_export_source evd_source_reader_page = EVD_WHOLE_FILE_SOURCE(present_read);
