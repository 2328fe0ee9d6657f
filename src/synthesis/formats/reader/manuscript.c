/* The manuscript in the reader's page, without what is meant for its authors. */
#include "evidenced/records/list.h"
#include "evidenced/synthesis/migrations/readers/old_manuscripts.h"
#include "synthesis/formats/reader/writer.h"

/* What is not for readers. */

bool evd_page_section_is_shown(const struct evd_manuscript_section *section) {
    return !evd_text_equal(section->id, EVD_TEXT("open-findings")) &&
           !evd_text_equal(section->id, EVD_TEXT("checklist"));
}

/*
 * Is this a gap for something that Checks lists: a finding or unfinished work? Other gaps, such as a title or a
 * caption, are statements that the records lack, and that the paper may well have.
 */
static bool is_open_work(const struct evd_manuscript_run *run) {
    const int place = run->place.value;
    return run->kind.value == EVD_RUN_GAP &&
           (place == EVD_PLACE_CHECKS || place == EVD_PLACE_CONFLICTS || place == EVD_PLACE_OVERVIEW);
}

/* A reader is told what is left out or outdated, but not what the authors still have to do. */
static bool is_for_readers(const struct evd_manuscript_run *gap) {
    return gap->left_out.size_bytes > 0 || gap->is_for_readers || evd_old_gap_is_for_readers(gap);
}

static const char *gap_text(const struct evd_manuscript_run *run) {
    if (is_open_work(run)) return "[unfinished: this may change]";
    if (run->place.value == EVD_PLACE_FLOW) return "[the flow's counts are incomplete or not fully explained]";
    return run->place.value == EVD_PLACE_FINDINGS ? "[the rating of certainty is missing or incomplete]"
                                                  : "[details not recorded]";
}

bool evd_page_is_unfinished(const struct evd_manuscript *manuscript) {
    for (size_t i = 0; i < manuscript->sections.count; i++) {
        const struct evd_manuscript_section *section = &manuscript->sections.items[i];
        for (size_t at = 0; at < section->blocks.count; at++)
            for (size_t run = 0; run < section->blocks.items[at].runs.count; run++)
                if (is_open_work(&section->blocks.items[at].runs.items[run])) return true;
    }
    return false;
}

/* Text. */

static void write_run(struct evd_buffer *out, const struct evd_manuscript_run *run) {
    switch ((enum evd_run_kind)run->kind.value) {
    case EVD_RUN_TEXT: evd_html_text(out, "", run->text, ""); break;
    case EVD_RUN_EMPHASIS: evd_html_text(out, "<em>", run->text, "</em>"); break;
    case EVD_RUN_STRONG: evd_html_text(out, "<strong>", run->text, "</strong>"); break;
    case EVD_RUN_FOOTNOTE_MARK: evd_html_text(out, "<sup>", run->text, "</sup>"); break;
    case EVD_RUN_LINE_BREAK: evd_html_markup(out, "<br>"); break;
    case EVD_RUN_CITATION:
        evd_buffer_print(out, "<a href=\"#reference_%lld\">", (long long)run->reference);
        evd_html_text(out, "", run->text, "</a>");
        break;
    case EVD_RUN_CROSS_REFERENCE:
        evd_html_text(out, "<a href=\"#", run->target, "\">");
        evd_html_text(out, "", run->text, "</a>");
        break;
    case EVD_RUN_GAP:
        if (is_for_readers(run))
            evd_html_text(out, "<span class=\"gap\">", run->text, "</span>");
        else
            evd_buffer_print(out, "<span class=\"gap\">%s</span>", gap_text(run));
        break;
    case EVD_NONE_OF_run_kind:
    case EVD_END_OF_run_kind: break;
    }
}

static void write_runs(struct evd_buffer *out, const struct evd_manuscript_run *runs, size_t count) {
    const char *last_gap = ""; /* with only spaces since */
    for (const struct evd_manuscript_run *run = runs; count-- > 0; run++) {
        const char *gap = run->kind.value == EVD_RUN_GAP && !is_for_readers(run) ? gap_text(run) : "";
        if (gap[0] == '\0' || strcmp(gap, last_gap) != 0) write_run(out, run);
        if (!evd_text_equal(run->text, EVD_TEXT(" "))) last_gap = gap;
    }
}

static void write_caption(struct evd_buffer *out, struct evd_text label, const struct evd_manuscript_run *runs,
                          size_t count) {
    evd_html_text(out, "<figcaption><strong>", label, ".</strong> ");
    write_runs(out, runs, count);
    evd_html_markup(out, "</figcaption>\n");
}

/* What is wider than the screen scrolls, also by keyboard. */
static void begin_scroller(struct evd_buffer *out, struct evd_text label) {
    evd_html_text(out, "<div class=\"scroll\" tabindex=\"0\" role=\"group\" aria-label=\"", label, "\">\n");
}

/* Tables. */

static void write_row_marks(const struct evd_page_writer *writer, const struct evd_manuscript_row *row,
                            bool links_analysis) {
    const struct evd_page_analysis *analysis = evd_page_analysis_find(writer, row->analysis);
    if (evd_page_study_is_retracted(writer, row->study)) evd_html_markup(writer->out, EVD_PAGE_RETRACTED);
    if (analysis != NULL && links_analysis)
        evd_html_text(writer->out, " <a class=\"onward\" href=\"#", analysis->plot_id, "\">Plot</a>");
}

static void write_row(const struct evd_page_writer *writer, const struct evd_manuscript_table *table,
                      const struct evd_manuscript_row *row, bool is_head) {
    struct evd_buffer *out = writer->out;
    evd_html_markup(out, "<tr>");
    for (size_t i = 0; i < row->cells.count; i++) {
        const struct evd_manuscript_cell *cell = &row->cells.items[i];
        const bool is_heading = cell->runs.count > 0 && (is_head || i == 0);
        evd_html_markup(out, !is_heading ? "<td" : is_head ? "<th scope=\"col\"" : "<th scope=\"row\"");
        if (cell->span > 1) evd_buffer_print(out, " colspan=\"%lld\"", (long long)cell->span);
        evd_html_markup(out, ">");
        write_runs(out, cell->runs.items, cell->runs.count);
        if (i == 0 && !is_head)
            write_row_marks(writer, row, row == table->rows.items || !evd_uuid_equal(row[-1].analysis, row->analysis));
        evd_html_markup(out, is_heading ? "</th>" : "</td>");
    }
    evd_html_markup(out, "</tr>\n");
}

static void write_table(const struct evd_page_writer *writer, const struct evd_manuscript_table *table) {
    struct evd_buffer *out = writer->out;
    evd_html_text(out, "<figure id=\"", table->id, table->is_wide ? "\" class=\"wide\">" : "\">");
    write_caption(out, table->label, table->caption.items, table->caption.count);
    begin_scroller(out, table->label);
    evd_html_markup(out, "<table><thead>\n");
    for (size_t i = 0; i < table->head.count; i++)
        write_row(writer, table, &table->head.items[i], true);
    evd_html_markup(out, "</thead><tbody>\n");
    for (size_t i = 0; i < table->rows.count && !evd_page_is_too_large(writer); i++)
        write_row(writer, table, &table->rows.items[i], false);
    evd_html_markup(out, "</tbody></table></div>\n");
    for (size_t i = 0; i < table->footnotes.count; i++) {
        const struct evd_manuscript_footnote *note = &table->footnotes.items[i];
        evd_html_markup(out, "<p class=\"note\">");
        if (note->mark.size_bytes > 0) evd_html_text(out, "<sup>", note->mark, "</sup> ");
        write_runs(out, note->runs.items, note->runs.count);
        evd_html_markup(out, "</p>\n");
    }
    evd_html_markup(out, "</figure>\n");
}

/* Figures. */

static void write_forest_notes(const struct evd_page_writer *writer, const struct evd_page_analysis *analysis) {
    const struct evd_analysis_result *result = analysis->result;
    for (size_t i = 0; i < result->studies.count; i++) {
        const struct evd_analysis_study *study = &result->studies.items[i];
        if (evd_page_study_is_retracted(writer, study->id) && EVD_LIST_FIND(result->rows, study, study->id) != NULL)
            evd_html_text(writer->out, "<p class=\"notice alert\">This analysis includes <bdi>", study->label,
                          "</bdi>, which has a retracted report.</p>\n");
    }
    if (result->retractions != NULL)
        evd_html_text(writer->out, "<p class=\"notice alert\">", result->retractions->text, "</p>\n");
    if (result->rows.count > 0 && !writer->omits_sources)
        evd_buffer_print(writer->out,
                         "<p class=\"note screen\">Select a study in the plot for its numbers and quotes, or "
                         "<a href=\"#rows_%zu\">see those of all its studies</a>.</p>\n",
                         analysis->number);
}

static void write_figure(const struct evd_page_writer *writer, const struct evd_manuscript_figure *figure) {
    struct evd_buffer *out = writer->out;
    const struct evd_page_analysis *analysis =
        figure->kind.value == EVD_FIGURE_FOREST ? evd_page_analysis_find(writer, figure->analysis) : NULL;
    const char *prefix = analysis == NULL ? "" : evd_text_print(writer->arena, "row_%zu_", analysis->number).bytes;
    evd_html_text(out, "<figure id=\"", figure->id, "\" class=\"plot\">");
    write_caption(out, figure->label, figure->caption.items, figure->caption.count);
    if (analysis != NULL) write_forest_notes(writer, analysis);
    begin_scroller(out, figure->alt);
    for (size_t i = 0; i < figure->pages.count; i++)
        evd_html_svg(out, figure->pages.items[i].svg, prefix,
                     analysis == NULL || writer->omits_sources ? 0 : analysis->result->rows.count);
    evd_html_markup(out, "</div></figure>\n");
}

/* Sections. */

/* The page has a mark of its own, which also shows later retractions. */
static struct evd_text without_mark(const struct evd_page_writer *writer,
                                    const struct evd_manuscript_reference *reference) {
    const struct evd_text text = reference->text,
                          mark = reference->retraction_mark.size_bytes > 0
                                     ? reference->retraction_mark
                                     : evd_old_retraction_mark(writer->content->software_version);
    if (mark.size_bytes == 0 || text.size_bytes <= mark.size_bytes) return text;
    const struct evd_text rest = {text.bytes, text.size_bytes - mark.size_bytes - 1};
    return rest.bytes[rest.size_bytes] == ' ' &&
                   memcmp(rest.bytes + rest.size_bytes + 1, mark.bytes, mark.size_bytes) == 0
               ? rest
               : text;
}

static void write_references(const struct evd_page_writer *writer) {
    struct evd_buffer *out = writer->out;
    evd_html_markup(out, "<ol class=\"references\">\n");
    for (size_t i = 0; i < writer->manuscript->references.count; i++) {
        const struct evd_manuscript_reference *reference = &writer->manuscript->references.items[i];
        const struct evd_page_report *report = evd_page_reports_of(writer, reference->study);
        evd_buffer_print(out, "<li id=\"reference_%lld\">", (long long)reference->number);
        const struct evd_text text = without_mark(writer, reference);
        const bool is_retracted =
            text.size_bytes < reference->text.size_bytes || (report != NULL && report->is_retracted);
        evd_html_text(out, "<bdi>", text, "</bdi>");
        evd_html_doi(out, reference->doi);
        evd_html_markup(out, is_retracted ? EVD_PAGE_RETRACTED "</li>\n" : "</li>\n");
    }
    evd_html_markup(out, "</ol>\n");
}

static void write_block(const struct evd_page_writer *writer, const struct evd_manuscript_block *block) {
    struct evd_buffer *out = writer->out;
    const bool is_item = block->kind.value == EVD_BLOCK_LIST_ITEM;
    if (block->table != NULL) {
        write_table(writer, block->table);
    } else if (block->figure != NULL) {
        write_figure(writer, block->figure);
    } else if (block->kind.value == EVD_BLOCK_REFERENCES) {
        write_references(writer);
    } else if (block->kind.value == EVD_BLOCK_VERBATIM) {
        evd_html_text(out, "<pre>\n", block->text, "</pre>\n");
    } else {
        evd_html_markup(out, is_item ? "<li>" : "<p>");
        write_runs(out, block->runs.items, block->runs.count);
        evd_html_markup(out, is_item ? "</li>\n" : "</p>\n");
    }
}

static void write_section(const struct evd_page_writer *writer, const struct evd_manuscript_section *section) {
    struct evd_buffer *out = writer->out;
    bool is_in_list = false;
    evd_buffer_print(out, "<h%lld", (long long)section->level + 1);
    evd_html_text(out, " id=\"", section->id, "\">");
    evd_html_text(out, "", section->title, "");
    evd_buffer_print(out, "</h%lld>\n", (long long)section->level + 1);
    for (size_t i = 0; i < section->blocks.count && !evd_page_is_too_large(writer); i++) {
        const bool is_item = section->blocks.items[i].kind.value == EVD_BLOCK_LIST_ITEM;
        if (is_item != is_in_list) evd_html_markup(out, is_item ? "<ul>\n" : "</ul>\n");
        is_in_list = is_item;
        write_block(writer, &section->blocks.items[i]);
    }
    if (is_in_list) evd_html_markup(out, "</ul>\n");
}

void evd_page_write_manuscript(const struct evd_page_writer *writer) {
    for (size_t i = 0; i < writer->manuscript->sections.count; i++)
        if (evd_page_section_is_shown(&writer->manuscript->sections.items[i]))
            write_section(writer, &writer->manuscript->sections.items[i]);
}
