#include "export/reader_page.h"

#include "evidenced/domain/references/retraction.h"
#include "evidenced/formats/reader_page.h"
#include "evidenced/records/json.h"
#include "evidenced/records/json_load.h"
#include "evidenced/workflow/batch.h"
#include "evidenced/workflow/merge.h"
#include "export/manuscript.h"
#include "export/version_parts.h"

#include <jansson.h>

const struct evd_parameter evd_parameter_authors = {
    .name = "authors", .kind = EVD_PARAMETER_TEXT, .max = EVD_READER_AUTHORS_BYTES};

static struct evd_outcome write_page(struct evd_call *call, struct evd_reader_page page, struct evd_text *ret_html) {
    const struct evd_argument authors = evd_call_argument(call, &evd_parameter_authors);
    struct evd_buffer out;
    if (authors.count > 0) page.authors = evd_text_trim(authors.texts[0]);
    evd_buffer_init(&out, evd_call_arena(call), EVD_MIB);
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
    if (outcome.code == EVD_OK) outcome = evd_version_content_fill(call, report, &content);
    if (outcome.code != EVD_OK) return outcome;
    return write_page(call, (struct evd_reader_page){.content = &content}, ret_html);
}

/* A saved version. */

static struct evd_outcome parse_content(struct evd_text text, struct evd_arena *arena,
                                        struct evd_version_content *content) {
    struct evd_json_fault fault;
    json_error_t error;
    bool no_memory = false;
    /* evd_json_parse has the bounds of a request's body. */
    const struct json_t *json = evd_json_load(text, arena, &error, &no_memory);
    if (no_memory) evd_arena_exhausted(arena);
    bool is_read = json != NULL && evd_json_read(&evd_type_version_content, json, arena, content, &fault);
    return evd_outcome_of(is_read ? EVD_OK : EVD_STORE_IS_CORRUPT);
}

static struct evd_uuids read_retracted(struct evd_call *call, const struct evd_version_content *content) {
    const size_t count = content->studies.count;
    struct evd_uuids retracted = {.items = EVD_NEW_ARRAY(evd_call_arena(call), evd_uuid, count)};
    if (count > EVD_BATCH_RECORDS) evd_reader_begin_long(call);
    for (size_t first = 0; first < count; first += EVD_BATCH_RECORDS) {
        const struct evd_study *studies[EVD_BATCH_RECORDS] = {0};
        struct evd_reader_scope scope = evd_reader_scope_inherit(call);
        for (size_t i = 0; i < EVD_BATCH_RECORDS && first + i < count; i++)
            EVD_WANT(call, STUDY, content->studies.items[first + i].id, &studies[i]);
        evd_reader_fetch(call);
        for (size_t i = 0; i < EVD_BATCH_RECORDS && first + i < count; i++) {
            const struct evd_study *primary = evd_study_primary_read(call, studies[i]);
            if (primary != NULL && evd_study_is_retracted(primary))
                retracted.items[retracted.count++] = content->studies.items[first + i].id;
        }
        evd_reader_scope_end(call, &scope);
    }
    return retracted;
}

static struct evd_outcome read_version(struct evd_call *call, struct evd_text *ret_html) {
    const struct evd_flow_report *version = NULL;
    const struct evd_project *project = NULL;
    struct evd_version_content content = {0};
    struct evd_text json = {0};
    EVD_WANT(call, PROJECT, call->ids.project, &project);
    struct evd_outcome outcome = evd_path_version_read(call, &version);
    if (outcome.code == EVD_OK && project == NULL) outcome = evd_outcome_of(EVD_STORE_IS_CORRUPT);
    if (outcome.code == EVD_OK) outcome = evd_version_content_read(call, version, &json);
    if (outcome.code == EVD_OK) outcome = parse_content(json, evd_call_arena(call), &content);
    if (outcome.code != EVD_OK) return outcome;
    const struct evd_reader_page page = {
        .content = &content, .title = project->name, .retracted_now = read_retracted(call, &content)};
    return write_page(call, page, ret_html);
}

static void page_read(struct evd_call *call, const struct evd_export_stream *stream) {
    struct evd_whole_file *file = EVD_CALL_STATE(call, evd_whole_file);
    evd_call_arena(call)->cap_bytes = EVD_LIMIT_DRIVEN_ARENA_BYTES;
    file->outcome = stream->part.source == &evd_source_reader_page ? read_present(call, &file->content)
                                                                   : read_version(call, &file->content);
}

const struct evd_export_source evd_source_version_reader_page = EVD_WHOLE_FILE_SOURCE(page_read);

const struct evd_export_source evd_source_reader_page = {.read = page_read,
                                                         .refuse = evd_whole_file_refuse,
                                                         .write = evd_whole_file_write,
                                                         .is_report = true,
                                                         .is_blinded = true};
