/* What a version stores, and the routes that serve it. */
#include "evidenced/domain/as_of.h"
#include "evidenced/records/bson.h"
#include "evidenced/records/json.h"
#include "evidenced/runtime/result_cache.h"
#include "evidenced/runtime/seal.h"
#include "evidenced/synthesis/domain/manuscript/left_out.h"
#include "evidenced/synthesis/domain/manuscript/page_notices.h"
#include "evidenced/synthesis/domain/manuscript/parts.h"
#include "evidenced/synthesis/domain/versions/blinding.h"
#include "evidenced/synthesis/formats/markdown/manuscript.h"
#include "evidenced/synthesis/migrations/readers/release_errors.h"
#include "evidenced/synthesis/reports/stored/version_view.h"
#include "evidenced/synthesis/reports/versions/version.h"
#include "synthesis/reports/analyses/grade.h"
#include "synthesis/reports/counts_themes_outside/syntheses.h"
#include "synthesis/reports/manuscript/manuscript.h"
#include "synthesis/reports/reader/printed_labels.h"
#include "synthesis/reports/versions/analyses.h"
#include "synthesis/reports/versions/versions.h"

#include "version.inc"

enum { LARGE_TABLE_BYTES = EVD_MIB };

static_assert(EVD_LIMIT_VERSION_BYTES / EVD_MIB == 64, "the gap of a table that is left out names this limit");

struct evd_version_draft {
    struct evd_text name, content, summary, markdown, labels;
    struct evd_flow_reads counted;
    bool omits_excluded;
};

/* The content. */

static void add_findings(struct evd_grade_summary *findings, struct evd_version_content *content) {
    content->findings.items = findings->tables.items;
    content->findings.count = findings->tables.count;
    for (size_t i = 0; i < findings->tables.count; i++)
        for (size_t at = 0; at < findings->tables.items[i].rows.count; at++)
            findings->tables.items[i].rows.items[at].rating = NULL; /* the rating would reveal who rated */
}

struct evd_outcome evd_version_content_read(struct evd_call *call, const struct evd_report *report,
                                            const struct evd_flow_reads *counted, int64_t marks_ms,
                                            struct evd_version_content *content, struct evd_version_summary *summary) {
    const struct evd_uuids included = evd_flow_studies_of(counted->entries, EVD_FLOW_TOTAL_REPORTS, report->totals);
    struct evd_grade_summary findings;
    struct evd_outcome outcome = evd_version_studies_read(call, report, included, marks_ms, report->totals, summary);
    if (outcome.code == EVD_OK)
        outcome = evd_report_synthesis_summaries(report, evd_call_arena(call), &summary->syntheses.items,
                                                 &summary->syntheses.count);
    if (outcome.code == EVD_OK) outcome = evd_report_grade(call, report, &findings);
    if (outcome.code != EVD_OK) return outcome;
    evd_version_ratings_add(&findings, evd_call_arena(call), summary);
    add_findings(&findings, content);
    content->as_of = evd_stamp_ms(report->request.stamp);
    content->software_version = EVD_TEXT(EVD_VERSION);
    content->flow = counted->flow;
    content->studies.items = summary->studies.items;
    content->studies.count = summary->studies.count;
    content->syntheses.items = summary->syntheses.items;
    content->syntheses.count = summary->syntheses.count;
    return evd_ok();
}

/* The large parts are measured first: a buffer that grows by doubling takes up to four times their size. */
static struct evd_text json_of(const struct evd_version_content *content, struct evd_arena *arena) {
    struct evd_version_content rest = *content;
    rest.analyses.count = 0;
    size_t size_bytes = evd_view_json_bytes(&evd_type_version_content, &rest, arena);
    for (size_t i = 0; i < content->analyses.count; i++)
        size_bytes += evd_view_json_bytes(&evd_type_analysis_result, &content->analyses.items[i], arena) + strlen(",");
    struct evd_buffer out;
    evd_buffer_init(&out, arena, size_bytes + EVD_KIB);
    evd_json_write(&evd_type_version_content, content, &out);
    return evd_buffer_text(&out);
}

/* Saving. */

static struct evd_analysis_result numbers_of(const struct evd_analysis_result *whole, struct evd_arena *arena) {
    struct evd_analysis_result result = {.analysis = whole->analysis,
                                         .rows = whole->rows,
                                         .pooled = whole->pooled,
                                         .unconverted = whole->unconverted,
                                         .subgroups = whole->subgroups,
                                         .measure_name = whole->measure_name};
    result.rows.items = EVD_NEW_ARRAY(arena, struct evd_analysis_row, whole->rows.count);
    for (size_t i = 0; i < whole->rows.count; i++) {
        result.rows.items[i] = whole->rows.items[i];
        result.rows.items[i].sources.count = 0;
        result.rows.items[i].without = NULL;
    }
    return result;
}

static struct evd_text summary_of(struct evd_version_summary summary, const struct evd_version_content *content,
                                  struct evd_arena *arena) {
    summary.analyses.items = EVD_NEW_ARRAY(arena, struct evd_analysis_result, content->analyses.count);
    for (size_t i = 0; i < content->analyses.count; i++)
        summary.analyses.items[summary.analyses.count++] = numbers_of(&content->analyses.items[i], arena);
    const struct evd_image image = evd_bson_encode(&evd_type_version_summary, &summary, arena);
    return (struct evd_text){(const char *)image.bson, image.size_bytes};
}

/* The first attempt chooses the cut, and the runtime hands it to the later ones. */
static struct evd_outcome seal(struct evd_call *call, int64_t as_of_ms) {
    evd_stamp cut = call->cut.stamp;
    if (cut == 0 && as_of_ms != 0) cut = evd_as_of_time(as_of_ms);
    if (cut == 0) {
        evd_cut_read(call, &(struct evd_cut_search){.covers_stages = true});
        int64_t last_ms = evd_stamp_ms(evd_cut_last_change(call));
        cut = evd_as_of_time(last_ms > call->now_ms ? last_ms : call->now_ms);
    }
    return evd_reader_seal(call, cut);
}

static struct evd_outcome read_manuscript(struct evd_call *call, bool is_present, struct evd_report **ret_report,
                                          struct evd_manuscript **ret_manuscript) {
    const struct evd_report_request request = {.parts = EVD_MANUSCRIPT_PARTS | EVD_REPORT_PUBLISHED,
                                               .stamp = call->cut.stamp,
                                               .flow_time = {.studies = call->cut.stamp, .searches = call->cut.stamp},
                                               .uses_current_rules = is_present,
                                               .arena = &call->parts.arenas[EVD_ARENA_OF_REPORT]};
    struct evd_outcome outcome = evd_report_read(call, request, ret_report);
    if (outcome.code == EVD_OK) outcome = evd_version_refuse_listings(call, *ret_report);
    if (outcome.code != EVD_OK) return outcome;
    (*ret_report)->analyses->data.keeps_sources = true;
    struct evd_manuscript_reading *reading = evd_manuscript_begin(call, *ret_report);
    outcome = evd_manuscript_visit_forms(reading);
    if (outcome.code == EVD_OK) outcome = evd_version_refuse_analyses(call, (*ret_report)->analyses);
    return outcome.code == EVD_OK ? evd_manuscript_finish(reading, NULL, ret_manuscript) : outcome;
}

/* NULL if none is large enough to matter. */
static struct evd_manuscript_block *largest_table(struct evd_manuscript *manuscript, struct evd_arena *scratch) {
    struct evd_manuscript_block *largest = NULL;
    size_t largest_bytes = LARGE_TABLE_BYTES;
    for (size_t i = 0; i < manuscript->sections.count; i++)
        for (size_t at = 0; at < manuscript->sections.items[i].blocks.count; at++) {
            struct evd_manuscript_block *block = &manuscript->sections.items[i].blocks.items[at];
            const size_t size_bytes =
                block->table == NULL ? 0 : evd_view_json_bytes(&evd_type_manuscript_table, block->table, scratch);
            if (size_bytes <= largest_bytes) continue;
            largest = block;
            largest_bytes = size_bytes;
        }
    return largest;
}

/* A table is stored twice, as data and as Markdown. So one that fits the manuscript may have to be left out here. */
static struct evd_outcome write_files(struct evd_call *call, const struct evd_version_content *content,
                                      struct evd_arena *manuscript_arena, struct evd_version_draft *draft) {
    struct evd_arena *arena = evd_call_arena(call);
    const size_t most_bytes = EVD_LIMIT_VERSION_BYTES + evd_manuscript_picture_bytes(content->manuscript);
    const struct evd_arena_mark mark = evd_arena_mark(arena);
    for (;;) {
        struct evd_buffer markdown;
        evd_buffer_init(&markdown, arena, 64 * EVD_KIB);
        evd_manuscript_write_markdown(content->manuscript, &markdown);
        draft->markdown = evd_buffer_text(&markdown);
        draft->content = json_of(content, arena);
        if (draft->content.size_bytes + draft->summary.size_bytes + draft->markdown.size_bytes +
                draft->labels.size_bytes <=
            most_bytes)
            break;
        evd_arena_rewind(arena, mark);
        struct evd_manuscript_block *table = largest_table(content->manuscript, arena);
        if (table == NULL) return evd_version_too_large(call);
        evd_manuscript_leave_out_table(content->manuscript, table, EVD_TEXT("A version holds at most 64 MiB."),
                                       manuscript_arena);
    }
    return evd_ok();
}

struct evd_outcome evd_version_draft_read(struct evd_call *call, struct evd_text name, int64_t as_of_ms,
                                          const struct evd_version_draft **ret_draft) {
    struct evd_arena *arena = evd_call_arena(call);
    struct evd_version_content content = {.name = name};
    struct evd_version_summary summary = {0};
    struct evd_report *report = NULL;
    arena->cap_bytes = EVD_LIMIT_DRIVEN_ARENA_BYTES;
    struct evd_outcome outcome = seal(call, as_of_ms);
    if (outcome.code == EVD_OK) outcome = read_manuscript(call, as_of_ms == 0, &report, &content.manuscript);
    if (outcome.code != EVD_OK) return outcome;
    struct evd_version_draft draft = {
        .name = name, .counted = report->counted, .omits_excluded = !report->workflow->keeps_excluded};
    draft.counted.flow->as_of = evd_stamp_ms(call->cut.stamp);
    outcome = evd_version_content_read(call, report, &draft.counted, evd_stamp_ms(call->cut.stamp), &content, &summary);
    if (outcome.code == EVD_OK) outcome = evd_version_analyses_add(call, report->analyses, &content);
    if (outcome.code == EVD_OK) outcome = evd_printed_labels_file(call, report, &draft.labels);
    if (outcome.code != EVD_OK) return outcome;
    draft.summary = summary_of(summary, &content, arena);
    outcome = write_files(call, &content, report->totals, &draft);
    if (outcome.code != EVD_OK) return outcome;
    *ret_draft = evd_arena_copy(arena, &draft, sizeof draft);
    return evd_ok();
}

const struct evd_flow_report *evd_version_write(struct evd_call *call, const struct evd_version_draft *draft) {
    struct evd_flow_report *version = EVD_NEW(evd_call_arena(call), struct evd_flow_report);
    *version = (struct evd_flow_report){.base.id = evd_made_id("flowReport", call->ids.project, call->command_id, 0),
                                        .name = draft->name,
                                        .omits_excluded = draft->omits_excluded};
    evd_version_file_write(call, version, EVD_VERSION_CONTENT, draft->content);
    evd_version_file_write(call, version, EVD_VERSION_SUMMARY, draft->summary);
    evd_version_file_write(call, version, EVD_VERSION_MARKDOWN, draft->markdown);
    evd_version_file_write(call, version, EVD_VERSION_LABELS, draft->labels);
    evd_flow_report_write(call, version, &draft->counted);
    return version;
}

/* Serving. */

static struct evd_outcome recompute(struct evd_call *call, const struct evd_flow_report *version,
                                    struct evd_text *ret_json) {
    const struct evd_analysed_request request = {
        .stamp = evd_version_cut(version), .keeps_sources = true, .has_syntheses = true};
    struct evd_version_content content = {.name = version->name, .is_recomputed = true};
    struct evd_report *report = NULL;
    struct evd_outcome outcome = evd_analysed_report_read(call, request, &report);
    if (outcome.code != EVD_OK) return outcome;
    const struct evd_flow_reads frozen = evd_flow_report_read(call, version);
    outcome = frozen.outcome;
    if (outcome.code == EVD_OK)
        outcome = evd_version_content_read(call, report, &frozen, evd_stamp_ms(request.stamp), &content,
                                           &(struct evd_version_summary){0});
    if (outcome.code == EVD_OK) outcome = evd_version_analyses_add(call, report->analyses, &content);
    if (outcome.code == EVD_OK) *ret_json = json_of(&content, evd_call_arena(call));
    return outcome;
}

/* `may_recompute`: the content of a frozen PRISMA report, which has no files. */
static struct evd_outcome file_of(struct evd_call *call, const struct evd_flow_report *version, const char *name,
                                  bool may_recompute, struct evd_text *ret_content) {
    const struct evd_version_file *file = evd_version_file_find(version, name);
    if (file == NULL && may_recompute) return recompute(call, version, ret_content);
    if (file == NULL) return evd_not_found("This version is a frozen PRISMA report, without a manuscript.");
    if (evd_version_is_hidden(call, version)) return evd_version_blinded();
    return evd_version_file_read(call, version, file, ret_content) ? evd_ok() : evd_outcome_of(EVD_STORE_IS_CORRUPT);
}

struct evd_outcome evd_version_stored_content_read(struct evd_call *call, const struct evd_flow_report *version,
                                                   struct evd_version_content *content) {
    struct evd_text json = {0};
    const struct evd_outcome outcome = file_of(call, version, EVD_VERSION_CONTENT, true, &json);
    if (outcome.code != EVD_OK) return outcome;
    const bool is_read = evd_json_read_stored(&evd_type_version_content, json, evd_call_arena(call), content);
    return is_read ? evd_ok() : evd_outcome_of(EVD_STORE_IS_CORRUPT);
}

static void read_file(struct evd_call *call, const char *name, bool may_recompute) {
    struct evd_whole_file *state = EVD_CALL_STATE(call, evd_whole_file);
    const struct evd_flow_report *version = NULL;
    state->outcome = evd_path_version_read(call, &version);
    if (state->outcome.code == EVD_OK) state->outcome = file_of(call, version, name, may_recompute, &state->content);
}

static void content_read(struct evd_call *call, const struct evd_export_stream *stream) {
    (void)stream;
    evd_call_arena(call)->cap_bytes = EVD_LIMIT_DRIVEN_ARENA_BYTES;
    read_file(call, EVD_VERSION_CONTENT, true);
}

/* NULL if the call's file has a refusal. */
static const struct evd_version_content *read_stored_content(struct evd_call *call) {
    struct evd_version_content content = {0};
    evd_call_arena(call)->cap_bytes = EVD_LIMIT_DRIVEN_ARENA_BYTES;
    read_file(call, EVD_VERSION_CONTENT, false);
    struct evd_whole_file *file = call->state;
    if (file->outcome.code != EVD_OK) return NULL;
    if (!evd_json_read_stored(&evd_type_version_content, file->content, evd_call_arena(call), &content) ||
        content.manuscript == NULL) {
        file->outcome = evd_outcome_of(EVD_STORE_IS_CORRUPT);
        return NULL;
    }
    return evd_arena_copy(evd_call_arena(call), &content, sizeof content);
}

static void markdown_read(struct evd_call *call, const struct evd_export_stream *stream) {
    (void)stream;
    if (evd_call_argument(call, &evd_parameter_part).count == 0) {
        read_file(call, EVD_VERSION_MARKDOWN, false);
        return;
    }
    const struct evd_version_content *content = read_stored_content(call);
    if (content == NULL) return;
    struct evd_whole_file *file = call->state;
    struct evd_buffer out;
    evd_buffer_init(&out, evd_call_arena(call), 64 * EVD_KIB);
    evd_manuscript_write_markdown(evd_manuscript_requested(call, content->manuscript), &out);
    file->content = evd_buffer_text(&out);
}

/* Nil unless the caller may read the content of the path's version, and the cache serves the call. */
static evd_uuid parts_key_of(struct evd_call *call) {
    const struct evd_flow_report *version = NULL;
    if (!evd_result_cache_serves(call) || evd_path_version_read(call, &version).code != EVD_OK) return evd_uuid_nil();
    const struct evd_version_file *file = evd_version_file_find(version, EVD_VERSION_CONTENT);
    return file == NULL || evd_version_is_hidden(call, version) ? evd_uuid_nil()
                                                                : evd_uuid_derive("versionParts", &file->digest, 1);
}

/* Parsing the content takes ten times as long as sending the result, which no later change affects. */
static void parts_read(struct evd_call *call, const struct evd_export_stream *stream) {
    (void)stream;
    evd_call_arena(call)->cap_bytes = EVD_LIMIT_DRIVEN_ARENA_BYTES;
    const evd_uuid key = parts_key_of(call);
    const struct evd_text known = evd_cached_bytes_get(call, key, evd_call_arena(call));
    if (known.size_bytes > 0) {
        *EVD_CALL_STATE(call, evd_whole_file) = (struct evd_whole_file){.content = known};
        return;
    }
    const struct evd_version_content *content = read_stored_content(call);
    if (content == NULL) return;
    struct evd_manuscript_parts parts = evd_manuscript_split(content->manuscript, evd_call_arena(call));
    if (evd_version_may_reverse_hazards(content))
        parts.correction = EVD_TEXT(EVD_NOTICE_HAZARDS_LEAD " " EVD_NOTICE_HAZARDS);
    struct evd_whole_file *file = call->state;
    struct evd_buffer out;
    evd_buffer_init(&out, evd_call_arena(call),
                    evd_view_json_bytes(&evd_type_manuscript_parts, &parts, evd_call_arena(call)));
    evd_json_write(&evd_type_manuscript_parts, &parts, &out);
    file->content = evd_buffer_text(&out);
    evd_cached_bytes_put(call, key, file->content);
}

const struct evd_export_source evd_source_version_content = EVD_WHOLE_FILE_SOURCE(content_read),
                               evd_source_version_markdown = EVD_WHOLE_FILE_SOURCE(markdown_read),
                               evd_source_version_parts = EVD_WHOLE_FILE_SOURCE(parts_read);
