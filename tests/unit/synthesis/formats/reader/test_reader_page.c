#include "../../../../support/test.h"

#include "evidenced/synthesis/domain/manuscript/builder.h"
#include "evidenced/synthesis/domain/manuscript/open_findings.h"
#include "evidenced/synthesis/formats/reader/page.h"
#include "synthesis/formats/reader/html.h"

#define HAS(text, part)   ck_assert_msg(strstr(text, part) != NULL, "lacks %s", part)
#define LACKS(text, part) ck_assert_msg(strstr(text, part) == NULL, "has %s", part)

#define HOSTILE "=\"><script>x</script>&amp;\x01"
#define ESCAPED "=&quot;&gt;&lt;script&gt;x&lt;/script&gt;&amp;amp; "

static struct evd_arena arena = {.cap_bytes = 1024 << 20};
static const struct evd_text hostile = EVD_TEXT_INIT(HOSTILE);

/* One study with one row, in which every text is hostile. */
struct review {
    struct evd_quote quote;
    struct evd_analysis_number number;
    struct evd_analysis_source source;
    struct evd_analysis_arm arm;
    struct evd_analysis_row row;
    struct evd_analysis analysis;
    struct evd_analysis_definition definition;
    struct evd_analysis_result result;
    struct evd_version_study study;
    struct evd_grade_row_view finding;
    struct evd_grade_definition table_definition;
    struct evd_grade_table_view table;
    struct evd_version_content content;
    struct evd_builder *builder;
};

static struct review *review_new(void) {
    struct review *review = EVD_NEW(&arena, struct review);
    const evd_uuid study = evd_uuid_derive("study", &hostile, 1), analysis = evd_uuid_derive("analysis", &hostile, 1);
    *review = (struct review){
        .quote = {.page = 4, .text = hostile},
        .number = {.label = hostile, .value = EVD_TEXT("12.50"), .quotes = {&review->quote, 1}},
        .source = {.part = EVD_TEXT("intervention"),
                   .arm = hostile,
                   .result = hostile,
                   .numbers = {&review->number, 1}},
        .arm = {.mean = EVD_TEXT("12.5"), .sd = EVD_TEXT("3.25")},
        .row = {.study = study,
                .label = hostile,
                .subgroup = hostile,
                .intervention = &review->arm,
                .not_estimable = hostile,
                .risk = hostile,
                .sources = {&review->source, 1}},
        .definition = {.measure.value = EVD_EFFECT_RR},
        .analysis = {.id = analysis, .definition = &review->definition},
        .result = {.analysis = &review->analysis, .title = hostile, .measure_name = hostile, .rows = {&review->row, 1}},
        .study = {.id = study,
                  .label = hostile,
                  .title = hostile,
                  .doi = EVD_TEXT("javascript:x(\"#\")"),
                  .is_retracted = true},
        .finding = {.outcome = hostile, .analysis = analysis, .statement = hostile, .certainty_text = hostile},
        .table = {.definition = &review->table_definition, .title = hostile, .rows = {&review->finding, 1}},
        .content = {.name = hostile,
                    .software_version = hostile,
                    .studies = {&review->study, 1},
                    .analyses = {&review->result, 1},
                    .findings = {&review->table, 1}},
        .builder = evd_builder_new(&arena)};
    evd_builder_section(review->builder, 1, "results", hostile)->analysis = analysis;
    return review;
}

static bool write_page(struct review *review, struct evd_buffer *out) {
    review->content.manuscript = evd_builder_document(review->builder);
    review->content.manuscript->title = hostile;
    evd_buffer_init(out, &arena, 0);
    return evd_reader_page_write(&(struct evd_reader_page){.content = &review->content, .authors = hostile}, out);
}

static const char *html_of(struct review *review) {
    struct evd_buffer out;
    ck_assert(write_page(review, &out));
    return evd_text_copy(&arena, evd_buffer_text(&out)).bytes;
}

START_TEST(hostile_text_stays_text) {
    struct review *review = review_new();
    struct evd_builder *builder = review->builder;
    evd_builder_text(builder, hostile);
    evd_builder_cite(builder, (struct evd_manuscript_reference){.text = hostile, .doi = hostile});
    evd_builder_verbatim(builder, hostile);
    evd_builder_table(builder, "table");
    evd_builder_text(builder, hostile);
    evd_builder_headings(builder, (const char *const[]){HOSTILE, NULL});
    evd_builder_footnote(builder, hostile);
    evd_builder_figure(builder, "figure", EVD_FIGURE_FLOW, hostile);
    evd_builder_page(builder, EVD_TEXT("<svg ><script>x</script></svg>"));
    evd_builder_references(builder);
    const char *html = html_of(review);
    LACKS(html, "<script");
    LACKS(html, "\x01");
    LACKS(html, "href=\"javascript");
    HAS(html, "<title>" ESCAPED "</title>");
    HAS(html, "<q dir=\"auto\">" ESCAPED "</q>");
    HAS(html, "href=\"https://doi.org/javascript:x(%22%23%22)\"");
    HAS(html, ",quote,4,%22%27%3D%22%22%3E"); /* the CSV's "'=""> */
}
END_TEST

START_TEST(a_number_says_where_it_comes_from) {
    struct review *review = review_new();
    HAS(html_of(review), "mean 12.5, SD 3.25 (calculated)");
    review = review_new();
    review->quote.figure = &(struct evd_chart){0};
    const char *html = html_of(review);
    HAS(html, "Read from a chart.");
    LACKS(html, "<q ");
    review = review_new();
    review->number.quotes.count = 0;
    HAS(html_of(review), "No quote recorded");
}
END_TEST

START_TEST(a_weight_is_rounded_as_in_the_plot) {
    struct review *review = review_new();
    review->row.weight = EVD_TEXT("6.25");
    HAS(html_of(review), "<dd>6.3%</dd>");
}
END_TEST

START_TEST(the_top_names_an_expression_of_concern_unless_the_report_is_retracted) {
    struct review *review = review_new();
    review->study.has_concern = true;
    LACKS(html_of(review), "expression of concern");
    review = review_new();
    review->study.has_concern = true;
    review->study.is_retracted = false;
    HAS(html_of(review), "work with an expression of concern:</strong> <bdi>" ESCAPED "</bdi>. No result was adjusted");
}
END_TEST

START_TEST(a_gap_is_marked_without_its_text) {
    struct review *review = review_new();
    evd_builder_gap(review->builder, EVD_PLACE_PROTOCOL, "Add the funding. ");
    evd_builder_gap(review->builder, EVD_PLACE_AUTHORS, "Add more.");
    const char *html = html_of(review);
    HAS(html, "<p><span class=\"gap\">[details not recorded]</span> </p>");
    LACKS(html, "not finished");
    review = review_new();
    evd_builder_gap(review->builder, EVD_PLACE_CONFLICTS, "Settle them.");
    html = html_of(review);
    HAS(html, "This review is not finished.");
    LACKS(html, "Settle");
}
END_TEST

START_TEST(only_what_checks_lists_makes_a_review_unfinished) {
    struct review *review = review_new();
    evd_builder_gap(review->builder, EVD_PLACE_ANALYSES, "Write a caption.");
    evd_open_findings_write(NULL, 0, true, true, review->builder);
    LACKS(html_of(review), "not finished");
    review = review_new();
    const struct evd_open_finding_kind kind = {.title = EVD_TEXT("Slips"), .effect = EVD_TEXT("Wrong."), .count = 1};
    evd_open_findings_write(&kind, 1, true, true, review->builder);
    HAS(html_of(review), "This review is not finished.");
}
END_TEST

START_TEST(a_plots_rows_become_links) {
    struct evd_buffer out;
    evd_buffer_init(&out, &arena, 0);
    evd_html_svg(&out, EVD_TEXT("<g data-row=\"1\"><g><text>a</text></g></g><g data-row=\"2\"></g><"), "row_", 2);
    ck_assert_str_eq(evd_text_copy(&arena, evd_buffer_text(&out)).bytes,
                     "<a href=\"#row_1\"><g data-row=\"1\"><g><text>a</text></g></g></a><g data-row=\"2\"></g>&lt;");
}
END_TEST

/* 5,000 studies with 40,000 results make a page of 70.5 MB. */
START_TEST(a_page_as_large_as_that_of_the_largest_import_is_written) {
    struct review *review = review_new();
    const size_t size_bytes = 72000000 / (strlen("&quot;") + strlen("%22%22")); /* in its table and in the CSV */
    struct evd_buffer out;
    review->quote.text = (struct evd_text){memset(evd_arena_alloc(&arena, size_bytes), '"', size_bytes), size_bytes};
    ck_assert(write_page(review, &out));
    ck_assert_uint_gt(out.size_bytes, 70500000);
}
END_TEST

/* With a quote of that many quotation marks. */
static const char *page_with_marks(size_t count) {
    struct review *review = review_new();
    struct evd_buffer out;
    review->quote.text = (struct evd_text){memset(evd_arena_alloc(&arena, count), '"', count), count};
    ck_assert(write_page(review, &out));
    ck_assert_uint_le(out.size_bytes, EVD_READER_PAGE_BYTES);
    evd_buffer_add_byte(&out, 0);
    return (const char *)out.bytes;
}

START_TEST(a_page_past_the_limit_leaves_out_its_data_first) {
    const char *page = page_with_marks(EVD_READER_PAGE_BYTES / (strlen("&quot;") + strlen("%22%22")) + 1);
    ck_assert_ptr_nonnull(strstr(page, "[Left out: the tables of data."));
    ck_assert_ptr_nonnull(strstr(page, "id=\"row_1_0\""));
}
END_TEST

START_TEST(a_page_without_its_sources_has_no_link_to_them) {
    const char *page = page_with_marks(EVD_READER_PAGE_BYTES / strlen("&quot;") + 1);
    ck_assert_ptr_nonnull(strstr(page, "[Left out: the numbers and their sources."));
    ck_assert_ptr_null(strstr(page, "href=\"#row"));
}
END_TEST

EVD_TEST_MAIN("formats: the reader's page", hostile_text_stays_text, a_number_says_where_it_comes_from,
              a_weight_is_rounded_as_in_the_plot, the_top_names_an_expression_of_concern_unless_the_report_is_retracted,
              a_gap_is_marked_without_its_text, only_what_checks_lists_makes_a_review_unfinished,
              a_plots_rows_become_links, a_page_as_large_as_that_of_the_largest_import_is_written,
              a_page_past_the_limit_leaves_out_its_data_first, a_page_without_its_sources_has_no_link_to_them)
