/* A synthesis's result and files, alone and in paper.zip. */
#include "synthesis/reports/scripts/files.h"
#include "evidenced/records/json.h"
#include "evidenced/records/list.h"
#include "evidenced/synthesis/formats/figures/figure_pages.h"
#include "evidenced/synthesis/reports/stored/synthesis_set.h"
#include "synthesis/reports/analyses/analyses.h"
#include "synthesis/reports/counts_themes_outside/kind.h"
#include "synthesis/reports/counts_themes_outside/syntheses.h"
#include "synthesis/reports/reader/export_read.h"

#include <assert.h>

static const struct evd_synthesis_kind *kind_of(const struct evd_synthesis_result *result) {
    const struct evd_synthesis_kind *kind = evd_synthesis_kind_of(result->synthesis->definition);
    assert(kind != NULL); /* evd_report_syntheses_read checked it */
    return kind;
}

static struct evd_figure_pages pages_of(const struct evd_synthesis_result *result, struct evd_arena *arena) {
    const struct evd_synthesis_kind *kind = kind_of(result);
    return kind->figure == NULL ? ((struct evd_figure_pages){0}) : kind->figure(result, arena);
}

static struct evd_text svg_of(struct evd_figure_pages pages, struct evd_arena *arena) {
    struct evd_buffer out = evd_buffer_of(arena, 8 * EVD_KIB);
    evd_figure_pages_write(pages, &out);
    return evd_buffer_text(&out);
}

/* Single files. */

/* The reader refuses a synthesis that is unknown or damaged. */
static unsigned parts_of_kind(struct evd_call *call) {
    const struct evd_synthesis_set *set = evd_synthesis_set_read(call, call->cut.stamp);
    const struct evd_synthesis *synthesis = set == NULL ? NULL : evd_synthesis_find(set, call->ids.synthesis);
    const struct evd_synthesis_kind *kind = synthesis == NULL ? NULL : evd_synthesis_kind_of(synthesis->definition);
    return kind == NULL || kind->parts == 0 ? EVD_REPORT_NO_TABLES : kind->parts;
}

const struct evd_synthesis_result *evd_synthesis_result_read(struct evd_call *call, struct evd_whole_file *file) {
    struct evd_synthesis_results results = {0};
    struct evd_report *report = NULL;
    if (evd_uuid_is_nil(call->ids.synthesis)) {
        file->outcome = evd_outcome_of(EVD_NOT_FOUND);
        return NULL;
    }
    evd_reader_begin_long(call);
    file->outcome = evd_export_report_read(
        call, EVD_REPORT_RESULTS | EVD_REPORT_INCLUDED_ONLY | EVD_REPORT_SYNTHESES | parts_of_kind(call), &report);
    if (file->outcome.code == EVD_OK) file->outcome = evd_report_visit_needed(call, report);
    if (file->outcome.code == EVD_OK) file->outcome = evd_report_syntheses(report, &results);
    if (results.count == 0 || results.items->summary->left_out.size_bytes == 0) return results.items;
    file->outcome = (struct evd_outcome){.code = EVD_SIZE_LIMIT_EXCEEDED, .detail = results.items->summary->left_out};
    return NULL;
}

static void result_read(struct evd_call *call, const struct evd_export_stream *stream) {
    struct evd_whole_file *file = EVD_CALL_STATE(call, evd_whole_file);
    struct evd_arena *arena = evd_call_arena(call);
    const struct evd_synthesis_result *read = evd_synthesis_result_read(call, file);
    (void)stream;
    if (read == NULL) return;
    struct evd_synthesis_result result = *read;
    const struct evd_figure_pages pages = pages_of(read, arena);
    if (pages.count > 0)
        result.figure =
            (struct evd_texts){evd_arena_copy(arena, pages.items, pages.count * sizeof *pages.items), pages.count};
    file->content = evd_json_text(&evd_type_synthesis_result, &result, arena);
}

static void figure_read(struct evd_call *call, const struct evd_export_stream *stream) {
    struct evd_whole_file *file = EVD_CALL_STATE(call, evd_whole_file);
    const struct evd_synthesis_result *result = evd_synthesis_result_read(call, file);
    (void)stream;
    if (result == NULL) return;
    const struct evd_figure_pages pages = pages_of(result, evd_call_arena(call));
    if (pages.count == 0)
        file->outcome = evd_not_found("This synthesis has no figure.");
    else
        file->content = svg_of(pages, evd_call_arena(call));
}

static void table_read(struct evd_call *call, const struct evd_export_stream *stream) {
    struct evd_whole_file *file = EVD_CALL_STATE(call, evd_whole_file);
    const struct evd_synthesis_result *result = evd_synthesis_result_read(call, file);
    if (result == NULL) return;
    struct evd_buffer out = evd_buffer_of(evd_call_arena(call), 8 * EVD_KIB);
    struct evd_sheet_writer writer = evd_sheet_paper_writer(&stream->sheet, &out);
    if (kind_of(result)->write_csv == NULL)
        file->outcome = evd_not_found("This synthesis has no table.");
    else
        kind_of(result)->write_csv(result, &writer);
    file->content = evd_buffer_text(&out);
}

const struct evd_export_source evd_source_synthesis_result = EVD_WHOLE_FILE_SOURCE(result_read),
                               evd_source_synthesis_figure = EVD_WHOLE_FILE_SOURCE(figure_read),
                               evd_source_synthesis_table = EVD_WHOLE_FILE_SOURCE(table_read);

/* paper.zip */

static void add_files(struct evd_paper *paper, const struct evd_synthesis_result *result, struct evd_arena *scratch) {
    static const struct evd_paper_file figure_file = {.name = "figure.svg", .about = "The figure of this synthesis."},
                                       table_file = {.name = "table.csv", .about = "Its table.", .has_bom = true};
    const struct evd_text left_out =
        result->outside != NULL ? result->outside->figure_left_out : result->summary->left_out;
    if (left_out.size_bytes > 0) {
        evd_buffer_print(&paper->left_out, EVD_TEXT_FMT " is left out. " EVD_TEXT_FMT "\n\n",
                         EVD_TEXT_ARG(paper->folder), EVD_TEXT_ARG(left_out));
        return;
    }
    if (result->script != NULL) evd_paper_add_run(paper, result->script->definition->run);
    if (result->script != NULL && result->script->is_outdated)
        evd_buffer_print(&paper->left_out, EVD_TEXT_FMT " is outdated. " EVD_TEXT_FMT "\n\n",
                         EVD_TEXT_ARG(paper->folder),
                         EVD_TEXT_ARG(evd_texts_join(result->script->causes, " ", scratch)));
    const struct evd_figure_pages pages = pages_of(result, scratch);
    if (pages.count > 0) evd_paper_add(paper, figure_file, svg_of(pages, scratch));
    if (kind_of(result)->write_csv == NULL) return;
    struct evd_buffer out = evd_buffer_of(scratch, 8 * EVD_KIB);
    struct evd_sheet_writer writer = evd_sheet_paper_writer(paper->staged, &out);
    kind_of(result)->write_csv(result, &writer);
    evd_paper_add(paper, table_file, evd_buffer_text(&out));
}

void evd_paper_add_syntheses(struct evd_paper *paper) {
    struct evd_arena *scratch = evd_call_arena(paper->call);
    struct evd_synthesis_results results = {0};
    if (paper->outcome.code == EVD_OK) paper->outcome = evd_report_syntheses(paper->report, &results);
    for (size_t i = 0; i < results.count; i++) {
        const struct evd_arena_mark mark = evd_arena_mark(scratch);
        const struct evd_text name = evd_paper_safe_name(results.items[i].summary->name, scratch);
        paper->folder =
            evd_text_print(paper->arena, "Syntheses/%zu%s%s/", i + 1, name.size_bytes > 0 ? " " : "", name.bytes);
        add_files(paper, &results.items[i], scratch);
        evd_arena_rewind(scratch, mark);
    }
}
