/* The frame of the reader's page: its head, notices, contents and the order of its parts. */
#include "evidenced/synthesis/domain/manuscript/page_notices.h"
#include "evidenced/synthesis/domain/wording/dates.h"
#include "evidenced/synthesis/migrations/readers/release_errors.h"
#include "synthesis/formats/reader/writer.h"

#include <assert.h>

static const unsigned char style[] = {
#embed "src/synthesis/formats/reader/page.css"
};

#define LEFT_OUT(what) "<p><span class=\"gap\">[Left out: " what ". This page holds at most 128 MiB.]</span></p>\n"

static_assert(EVD_READER_PAGE_BYTES / EVD_MIB == 128, "LEFT_OUT names this limit");

static void write_head(const struct evd_page_writer *writer) {
    evd_html_markup(writer->out, "<!doctype html>\n<html lang=\"en\">\n<head>\n<meta charset=\"utf-8\">\n"
                                 "<meta http-equiv=\"Content-Security-Policy\" content=\"default-src 'none'; "
                                 "style-src 'unsafe-inline'; img-src data:; base-uri 'none'; form-action 'none'\">\n"
                                 "<meta http-equiv=\"X-DNS-Prefetch-Control\" content=\"off\">\n"
                                 "<meta name=\"referrer\" content=\"no-referrer\">\n"
                                 "<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n");
    evd_html_text(writer->out, "<title>", writer->manuscript->title, "</title>\n<style>\n");
    evd_buffer_add(writer->out, style, sizeof style);
    evd_html_markup(writer->out, "</style>\n</head>\n<body>\n");
}

/* A retraction makes an expression of concern about the same report needless. */
static void write_marks(const struct evd_page_writer *writer, bool is_of_retractions) {
    const char *start = is_of_retractions ? "<p class=\"notice alert\"><strong>" EVD_NOTICE_RETRACTED_LEAD "</strong> "
                                          : "<p class=\"notice\"><strong>" EVD_NOTICE_CONCERN_LEAD "</strong> ";
    size_t count = 0;
    for (size_t i = 0; i < writer->content->studies.count; i++) {
        const struct evd_version_study *study = &writer->content->studies.items[i];
        const struct evd_page_report *report = evd_page_reports_of(writer, study->id);
        if (is_of_retractions ? !report->is_retracted : report->is_retracted || !report->has_concern) continue;
        bool was_marked = is_of_retractions ? study->is_retracted : study->has_concern;
        evd_html_markup(writer->out, count++ > 0 ? "; " : start);
        evd_html_text(writer->out, "<bdi>", study->label, was_marked ? "</bdi>" : "</bdi> " EVD_NOTICE_MARKED_LATER);
    }
    if (count > 0) evd_html_markup(writer->out, ". " EVD_NOTICE_NOT_ADJUSTED "</p>\n");
}

static void write_header(const struct evd_page_writer *writer, struct evd_text authors) {
    const struct evd_version_content *content = writer->content;
    struct evd_buffer *out = writer->out;
    evd_html_text(out, "<header>\n<p class=\"kind\">Systematic review: results, methods and sources</p>\n<h1><bdi>",
                  writer->manuscript->title, "</bdi></h1>\n");
    if (authors.size_bytes > 0) evd_html_text(out, "<p class=\"authors\"><bdi>", authors, "</bdi></p>\n");
    evd_html_markup(out, "<p class=\"note\">");
    if (content->name.size_bytes > 0)
        evd_html_text(out, "Version “<bdi>", content->name, "</bdi>”");
    else
        evd_html_markup(out, "Working copy, not a saved version");
    evd_html_text(out, " · As recorded in evidenced on ", evd_day_in_words(content->as_of, writer->arena), "</p>\n");
    if (evd_version_may_reverse_hazards(content))
        evd_html_markup(out, "<p class=\"notice alert\"><strong>" EVD_NOTICE_HAZARDS_LEAD
                             "</strong> " EVD_NOTICE_HAZARDS "</p>\n");
    write_marks(writer, true);
    write_marks(writer, false);
    if (evd_page_is_unfinished(writer->manuscript))
        evd_html_markup(out, "<p class=\"notice\"><strong>" EVD_NOTICE_UNFINISHED_LEAD
                             "</strong> " EVD_NOTICE_UNFINISHED "</p>\n");
    if (content->is_recomputed)
        evd_html_markup(out, "<p class=\"notice\"><strong>" EVD_NOTICE_RECOMPUTED_LEAD
                             "</strong> " EVD_NOTICE_RECOMPUTED "</p>\n");
    evd_html_markup(out, "</header>\n");
}

static void write_contents(const struct evd_page_writer *writer) {
    const bool has_analyses = writer->content->analyses.count > 0;
    struct evd_buffer *out = writer->out;
    evd_html_markup(out, "<nav aria-label=\"Contents\"><ul>\n");
    if (has_analyses || writer->content->findings.count > 0)
        evd_html_markup(out, "<li><a href=\"#page_findings\">Findings</a></li>\n");
    for (size_t i = 0; i < writer->manuscript->sections.count; i++) {
        const struct evd_manuscript_section *section = &writer->manuscript->sections.items[i];
        if (section->level > 2 || !evd_page_section_is_shown(section)) continue;
        evd_html_text(out, section->level == 1 ? "<li><a href=\"#" : "<li class=\"minor\"><a href=\"#", section->id,
                      "\">");
        evd_html_text(out, "", section->title, "</a></li>\n");
    }
    if (has_analyses)
        evd_html_markup(out, "<li><a href=\"#page_sources\">Numbers and their sources</a></li>\n"
                             "<li><a href=\"#page_data\">Data</a></li>\n");
    evd_html_markup(out, "</ul></nav>\n");
}

static void write_main(const struct evd_page_writer *writer) {
    const bool has_analyses = writer->content->analyses.count > 0;
    evd_html_markup(writer->out, "<main>\n");
    if (has_analyses || writer->content->findings.count > 0) {
        evd_html_markup(writer->out, "<h2 id=\"page_findings\">Findings</h2>\n");
        evd_page_write_findings(writer);
    }
    evd_page_write_manuscript(writer);
    if (has_analyses) {
        evd_html_markup(writer->out, "<h2 id=\"page_sources\">Numbers and their sources</h2>\n");
        if (writer->omits_sources)
            evd_html_markup(writer->out, LEFT_OUT("the numbers and their sources"));
        else
            evd_page_write_sources(writer);
        evd_html_markup(writer->out, "<h2 id=\"page_data\">Data</h2>\n");
        if (writer->omits_data)
            evd_html_markup(writer->out, LEFT_OUT("the tables of data"));
        else
            evd_page_write_data(writer);
    }
    evd_html_markup(writer->out, "</main>\n");
}

static void write_footer(const struct evd_page_writer *writer) {
    struct evd_buffer *out = writer->out;
    evd_html_text(out, "<footer><p class=\"note\">The text and results were made by evidenced ",
                  writer->content->software_version, "");
    evd_html_text(out, " from the review's records of ", evd_day_in_words(writer->content->as_of, writer->arena),
                  " (UTC). Grey text in square brackets marks what those records lack. This file works offline.</p>"
                  "</footer>\n</body>\n</html>\n");
}

static bool try_write(const struct evd_page_writer *writer, struct evd_text authors) {
    writer->out->size_bytes = 0;
    write_head(writer);
    write_header(writer, authors);
    write_contents(writer);
    write_main(writer);
    write_footer(writer);
    return !evd_page_is_too_large(writer);
}

bool evd_reader_page_write(const struct evd_reader_page *page, struct evd_buffer *out) {
    assert(out->size_bytes == 0);
    struct evd_page_writer writer;
    evd_page_writer_init(&writer, page, out);
    if (try_write(&writer, page->authors)) return true;
    writer.omits_data = true;
    if (try_write(&writer, page->authors)) return true;
    writer.omits_sources = true;
    return try_write(&writer, page->authors);
}
