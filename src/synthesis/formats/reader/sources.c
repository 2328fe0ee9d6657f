/* Each row of each analysis, with the numbers that were extracted for it and their quotes. */
#include "evidenced/base/array.h"
#include "evidenced/synthesis/domain/identity/printed.h"
#include "evidenced/synthesis/domain/manuscript/page_notices.h"
#include "evidenced/synthesis/domain/versions/totals.h"
#include "evidenced/synthesis/domain/wording/numbers.h"
#include "evidenced/synthesis/migrations/readers/composed.h"
#include "synthesis/formats/reader/writer.h"

static void write_reports(const struct evd_page_writer *writer, evd_uuid study) {
    const struct evd_page_report *main = evd_page_reports_of(writer, study);
    struct evd_buffer *out = writer->out;
    for (const struct evd_page_report *report = main; report != NULL; report = report->next) {
        evd_html_text(out, "<p class=\"note\"><cite><bdi>", report->study->title, "</bdi></cite>");
        if (report->reference > 0)
            evd_buffer_print(out, " <a href=\"#reference_%lld\">[%lld]</a>", (long long)report->reference,
                             (long long)report->reference);
        evd_html_doi(out, report->study->doi);
        evd_html_markup(out, report->is_retracted ? EVD_PAGE_RETRACTED "</p>\n" : "</p>\n");
    }
    if (main != NULL && main->next != NULL)
        evd_html_markup(out, "<p class=\"note\">" EVD_NOTICE_SEVERAL_REPORTS "</p>\n");
}

/* As reported. */

static void write_quotes(struct evd_buffer *out, const struct evd_analysis_number *number) {
    if (number->quotes.count == 0) evd_html_markup(out, "<span class=\"none\">No quote recorded</span>");
    for (size_t i = 0; i < number->quotes.count; i++) {
        const struct evd_quote *quote = &number->quotes.items[i];
        if (quote->figure != NULL)
            evd_html_text(out, "<p><strong>" EVD_NOTICE_FROM_CHART "</strong> <bdi>", quote->text, "</bdi>");
        else
            evd_html_text(out, "<p><q dir=\"auto\">", quote->text, "</q>");
        evd_buffer_print(out, " <span class=\"page\">page %lld</span></p>", (long long)quote->page);
    }
}

static bool have_same_quotes(const struct evd_analysis_number *a, const struct evd_analysis_number *b) {
    if (a->quotes.count != b->quotes.count) return false;
    for (size_t i = 0; i < a->quotes.count; i++) {
        const struct evd_quote *first = &a->quotes.items[i], *second = &b->quotes.items[i];
        if (first->page != second->page || !evd_text_equal(first->text, second->text) ||
            (first->figure == NULL) != (second->figure == NULL))
            return false;
    }
    return true;
}

/* Neighbours with the same quotes share a cell. */
static void write_source(struct evd_buffer *out, const struct evd_analysis_source *source) {
    const struct evd_analysis_number *numbers = source->numbers.items;
    evd_html_markup(out, "<tbody><tr><th scope=\"rowgroup\" colspan=\"3\">");
    if (source->arm.size_bytes > 0) evd_html_text(out, "<bdi>", source->arm, "</bdi>: ");
    evd_html_text(out, "<bdi>", evd_source_name(source, out->arena), "</bdi></th></tr>\n");
    for (size_t i = 0, end = 0; i < source->numbers.count; i++) {
        evd_html_text(out, "<tr><th scope=\"row\">", numbers[i].label, "</th>");
        evd_html_text(out, "<td>", numbers[i].value, "</td>");
        if (i == end) {
            while (end < source->numbers.count && have_same_quotes(&numbers[i], &numbers[end]))
                end++;
            evd_buffer_print(out, "<td rowspan=\"%zu\">", end - i);
            write_quotes(out, &numbers[i]);
            evd_html_markup(out, "</td>");
        }
        evd_html_markup(out, "</tr>\n");
    }
    evd_html_markup(out, "</tbody>");
}

static void write_sources(const struct evd_page_writer *writer, const struct evd_analysis_row *row,
                          bool of_comparator) {
    for (size_t i = 0; i < row->sources.count && !evd_page_is_too_large(writer); i++)
        if (evd_text_equal(row->sources.items[i].part, EVD_TEXT("comparator")) == of_comparator)
            write_source(writer->out, &row->sources.items[i]);
}

/* As analysed. */

static bool is_extracted(const struct evd_analysis_row *row, const char *part, struct evd_text value) {
    for (size_t i = 0; i < row->sources.count; i++) {
        const struct evd_analysis_source *source = &row->sources.items[i];
        for (size_t at = 0; evd_text_equal(source->part, evd_text_from(part)) && at < source->numbers.count; at++)
            if (evd_shown_numbers_agree(source->numbers.items[at].value, value)) return true;
    }
    return false;
}

static void write_arm(struct evd_buffer *out, const struct evd_analysis_row *row, const char *part,
                      struct evd_text name, const struct evd_analysis_arm *arm) {
    if (arm == NULL) return;
    const struct {
        const char *name;
        struct evd_text value;
    } numbers[] = {
        {"events", arm->events}, {"mean", arm->mean}, {"SD", arm->sd}, {"person-time", arm->time}, {"n", arm->n}};
    const char *separator = "";
    evd_html_text(out, "<div><dt>", name, "</dt><dd>");
    for (size_t i = 0; i < EVD_COUNT_OF(numbers); i++) {
        if (numbers[i].value.size_bytes == 0) continue;
        evd_buffer_print(out, "%s%s ", separator, numbers[i].name);
        if (is_extracted(row, part, numbers[i].value))
            evd_html_text(out, "", numbers[i].value, "");
        else
            evd_buffer_print(out, "%.6g (calculated)", evd_shown_number(numbers[i].value));
        separator = ", ";
    }
    evd_html_markup(out, "</dd></div>");
}

static void write_analysed(const struct evd_page_writer *writer, const struct evd_page_analysis *analysis,
                           const struct evd_analysis_row *row) {
    const struct evd_analysis_result *result = analysis->result;
    struct evd_buffer *out = writer->out;
    evd_html_markup(out, "<dl>");
    write_arm(out, row, "intervention", row->comparator == NULL ? EVD_TEXT("Analysed") : result->intervention,
              row->intervention);
    write_arm(out, row, "comparator", result->comparator, row->comparator);
    evd_html_text(out, "<div><dt>", result->measure_name, "</dt><dd>");
    if (row->interval == NULL)
        evd_html_text(out, "", row->not_estimable, "");
    else
        evd_html_text(out, "", evd_row_effect_text(&analysis->format, row), "");
    evd_html_markup(out, "</dd></div>");
    if (row->weight.size_bytes > 0)
        evd_buffer_print(out, "<div><dt>Weight</dt><dd>%s</dd></div>",
                         evd_weight_text(evd_shown_number(row->weight), out->arena));
    if (row->risk.size_bytes > 0) evd_html_text(out, "<div><dt>Risk of bias</dt><dd>", row->risk, "</dd></div>");
    evd_html_markup(out, "</dl>\n");
    if (row->is_change) evd_html_markup(out, "<p class=\"note\">" EVD_NOTICE_CHANGES "</p>\n");
    if (row->is_reversed) evd_html_markup(out, "<p class=\"note\">" EVD_NOTICE_REVERSED "</p>\n");
    for (size_t i = 0; i < result->studies.count; i++) {
        const struct evd_analysis_study *study = &result->studies.items[i];
        if (evd_uuid_equal(study->id, row->study) && !study->is_finding && study->explanation.size_bytes > 0)
            evd_html_text(out, "<p class=\"note\">", study->explanation, "</p>\n");
    }
}

static void write_row(const struct evd_page_writer *writer, const struct evd_page_analysis *analysis, size_t at) {
    const struct evd_analysis_row *row = &analysis->result->rows.items[at];
    struct evd_buffer *out = writer->out;
    evd_buffer_print(out, "<div class=\"source\" id=\"row_%zu_%zu\">", analysis->number, at);
    evd_html_text(out, "<a class=\"onward\" href=\"#", analysis->plot_id, "\">Back to the plot</a>");
    evd_html_text(out, "<h4><bdi>", row->label, "</bdi>");
    if (row->subgroup.size_bytes > 0) evd_html_text(out, " · <bdi>", row->subgroup, "</bdi>");
    evd_html_markup(out, row->is_new ? " <span class=\"flag new\">New in this version</span></h4>\n" : "</h4>\n");
    write_reports(writer, row->study);
    evd_html_markup(out, "<table><thead><tr><th scope=\"col\">Extracted</th><th scope=\"col\">Value</th>"
                         "<th scope=\"col\">Source</th></tr></thead>\n");
    write_sources(writer, row, false);
    write_sources(writer, row, true);
    evd_html_markup(out, "</table>\n");
    write_analysed(writer, analysis, row);
    evd_html_markup(out, "</div>\n");
}

static void write_analysis(const struct evd_page_writer *writer, const struct evd_page_analysis *analysis) {
    const size_t count = analysis->result->rows.count;
    if (count == 0) return;
    evd_buffer_print(writer->out, "<h3 id=\"rows_%zu\">", analysis->number);
    evd_html_text(writer->out, "", analysis->title, "</h3>\n");
    for (size_t position = 0; position < count && !evd_page_is_too_large(writer); position++)
        for (size_t i = 0; i < count; i++)
            if (analysis->result->rows.items[i].position == (int64_t)position) write_row(writer, analysis, i);
}

void evd_page_write_sources(const struct evd_page_writer *writer) {
    evd_html_markup(writer->out, "<p>" EVD_NOTICE_SOURCES "</p>\n");
    for (size_t i = 0; i < writer->content->analyses.count; i++)
        write_analysis(writer, &writer->analyses[i]);
}
