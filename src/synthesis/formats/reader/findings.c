/* The top of the reader's page: each finding and each other analysis, with a link to its plot. */
#include "evidenced/records/list.h"
#include "evidenced/synthesis/domain/manuscript/page_notices.h"
#include "synthesis/formats/reader/writer.h"

static void write_cell(struct evd_buffer *out, const struct evd_grade_table_view *table,
                       const struct evd_grade_row_view *row, enum evd_grade_column column) {
    if ((size_t)column >= table->columns.count || (size_t)column >= row->cells.count ||
        row->cells.items[column].lines.count == 0)
        return;
    const struct evd_grade_cell *cell = &row->cells.items[column];
    if (evd_text_equal(cell->lines.items[0], EVD_TEXT("–"))) return;
    evd_html_text(out, "<div><dt>", table->columns.items[column], "</dt><dd>");
    for (size_t i = 0; i < cell->lines.count; i++)
        evd_html_text(out, i == 0 ? "" : "<br>", cell->lines.items[i], "");
    evd_html_markup(out, "</dd></div>");
}

static void write_retraction(const struct evd_page_writer *writer, const struct evd_page_analysis *analysis) {
    for (size_t i = 0; i < analysis->result->rows.count; i++)
        if (evd_page_study_is_retracted(writer, analysis->result->rows.items[i].study)) {
            evd_html_markup(writer->out, " <strong class=\"flag\">Its analysis has a retracted study</strong>");
            return;
        }
}

static void write_without_retracted(struct evd_buffer *out, const struct evd_page_analysis *analysis) {
    if (analysis != NULL && analysis->result->retractions != NULL)
        evd_html_text(out, "<p class=\"notice\">", analysis->result->retractions->text, "</p>");
}

static bool is_outside(const struct evd_grade_table_view *table, const struct evd_grade_row_view *row) {
    const struct evd_grade_row *stored = EVD_LIST_FIND(table->definition->rows, id, row->id);
    return stored != NULL && !evd_uuid_is_nil(stored->outside);
}

/* An outside result's footnote says where it comes from, and whether its data have changed since. */
static void write_origin(struct evd_buffer *out, const struct evd_grade_table_view *table,
                         const struct evd_grade_row_view *row) {
    if (!is_outside(table, row) || row->cells.count <= EVD_GRADE_COLUMN_RELATIVE) return;
    const struct evd_texts marks = row->cells.items[EVD_GRADE_COLUMN_RELATIVE].marks;
    for (size_t i = 0; i < table->footnotes.count; i++)
        for (size_t at = 0; at < marks.count; at++)
            if (evd_text_equal(table->footnotes.items[i].mark, marks.items[at]))
                evd_html_text(out, "<p class=\"note\">", table->footnotes.items[i].text, "</p>");
}

static void write_finding(const struct evd_page_writer *writer, const struct evd_grade_table_view *table,
                          const struct evd_grade_row_view *row) {
    struct evd_buffer *out = writer->out;
    const struct evd_page_analysis *analysis = evd_page_analysis_find(writer, row->analysis);
    evd_html_markup(out, "<li><h4>");
    if (analysis != NULL) evd_html_text(out, "<a href=\"#", analysis->plot_id, "\">");
    evd_html_text(out, "", row->outcome, analysis == NULL ? "" : "</a>");
    if (analysis != NULL) write_retraction(writer, analysis);
    evd_html_markup(out, "</h4>");
    if (row->state.value == EVD_GRADE_STATE_OUTDATED)
        evd_html_markup(out, "<p class=\"notice\">" EVD_NOTICE_OUTDATED_RATING "</p>");
    else if (row->statement.size_bytes > 0)
        evd_html_text(out, "<p>", row->statement, "</p>");
    evd_html_markup(out, "<dl>");
    write_cell(out, table, row, EVD_GRADE_COLUMN_RELATIVE);
    write_cell(out, table, row, EVD_GRADE_COLUMN_DIFFERENCE);
    write_cell(out, table, row, EVD_GRADE_COLUMN_PARTICIPANTS);
    evd_html_text(out, "<div><dt>Certainty</dt><dd>", row->certainty_text, "</dd></div></dl>");
    write_origin(out, table, row);
    write_without_retracted(out, analysis);
    evd_html_markup(out, "</li>\n");
}

static bool has_finding(const struct evd_version_content *content, evd_uuid analysis) {
    for (size_t i = 0; i < content->findings.count; i++)
        if (EVD_LIST_FIND(content->findings.items[i].rows, analysis, analysis) != NULL) return true;
    return false;
}

static void write_analysis(const struct evd_page_writer *writer, const struct evd_page_analysis *analysis) {
    const struct evd_analysis_result *result = analysis->result;
    struct evd_buffer *out = writer->out;
    size_t subtotals = 0;
    evd_html_text(out, "<li><h4><a href=\"#", analysis->plot_id, "\">");
    evd_html_text(out, "", analysis->title, "</a>");
    write_retraction(writer, analysis);
    evd_html_text(out, "</h4><p>", result->measure_name, ": ");
    for (size_t i = 0; result->pooled == NULL && i < result->subgroups.count; i++) {
        const struct evd_analysis_subgroup *subgroup = &result->subgroups.items[i];
        if (subgroup->pooled == NULL) continue;
        evd_html_text(out, "<br><bdi>", subgroup->name, "</bdi>: ");
        evd_html_text(out, "", evd_total_text(&analysis->format, subgroup->pooled, subgroup->unconverted), "");
        subtotals++;
    }
    if (result->pooled != NULL)
        evd_html_text(out, "", evd_total_text(&analysis->format, result->pooled, result->unconverted), "");
    evd_html_markup(out, result->pooled == NULL && subtotals == 0 ? "not pooled</p>" : "</p>");
    write_without_retracted(out, analysis);
    evd_html_markup(out, "</li>\n");
}

void evd_page_write_findings(const struct evd_page_writer *writer) {
    const struct evd_version_content *content = writer->content;
    struct evd_buffer *out = writer->out;
    size_t others = 0;
    if (content->analyses.count > 0)
        evd_html_markup(out, "<p class=\"note screen\">Select a finding to see its plot. Then select a study in the "
                             "plot to see its numbers and any quotes.</p>\n");
    for (size_t i = 0; i < content->findings.count; i++) {
        const struct evd_grade_table_view *table = &content->findings.items[i];
        evd_html_text(out, "<h3>", table->title, "</h3>\n<ul class=\"findings\">\n");
        for (size_t at = 0; at < table->rows.count; at++)
            write_finding(writer, table, &table->rows.items[at]);
        evd_html_markup(out, "</ul>\n");
    }
    for (size_t i = 0; i < content->analyses.count; i++) {
        if (has_finding(content, writer->analyses[i].result->analysis->id)) continue;
        if (others++ == 0)
            evd_buffer_print(out, "<h3>%s</h3>\n<ul class=\"findings\">\n",
                             content->findings.count == 0 ? "Analyses" : "Other analyses");
        write_analysis(writer, &writer->analyses[i]);
    }
    if (others > 0) evd_html_markup(out, "</ul>\n");
}
