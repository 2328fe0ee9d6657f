#include "../../../../support/test.h"

#include "evidenced/records/keys.h"
#include "evidenced/synthesis/domain/manuscript/parts.h"
#include "evidenced/synthesis/domain/manuscript/prose.h"
#include "evidenced/synthesis/formats/markdown/manuscript.h"

static struct evd_arena arena = {.cap_bytes = 16 << 20};

static const char *markdown_of(const struct evd_manuscript *manuscript) {
    struct evd_buffer out;
    evd_buffer_init(&out, &arena, 256);
    evd_manuscript_write_markdown(manuscript, &out);
    return evd_text_copy(&arena, evd_buffer_text(&out)).bytes;
}

static const char *outline_of(const struct evd_manuscript *manuscript) {
    struct evd_buffer out;
    evd_buffer_init(&out, &arena, 256);
    for (size_t i = 0; i < manuscript->sections.count; i++)
        evd_buffer_print(&out, "%d " EVD_TEXT_FMT "|", (int)manuscript->sections.items[i].level,
                         EVD_TEXT_ARG(manuscript->sections.items[i].title));
    return evd_text_copy(&arena, evd_buffer_text(&out)).bytes;
}

static void cite_study(int number, struct evd_builder *builder) {
    const struct evd_text name = evd_text_print(&arena, "Study %d.", number);
    evd_builder_cite(builder,
                     (struct evd_manuscript_reference){.text = name, .study = evd_uuid_derive("study", &name, 1)});
}

static void add_figure(const char *id, struct evd_builder *builder) {
    evd_builder_figure(builder, id, EVD_FIGURE_FOREST, EVD_TEXT("A plot"));
    evd_builder_page(builder, EVD_TEXT("<svg/>"));
    evd_builder_page(builder, EVD_TEXT("<svg/>"));
    evd_builder_print(builder, "%s", id);
}

static struct evd_manuscript *review_of(int study_count) {
    struct evd_builder *builder = evd_builder_new(&arena);
    evd_prose_section(builder, 1, "results", "Results");
    evd_prose_section(builder, 2, "aside", "Aside");
    evd_builder_begin_supplement(builder);
    evd_builder_gap(builder, EVD_PLACE_AUTHORS, "Say more.");
    evd_builder_cite(builder, (struct evd_manuscript_reference){.text = EVD_TEXT("A method.")});
    add_figure("funnel", builder);
    evd_prose_section(builder, 2, "characteristics", "Studies");
    evd_builder_print(builder, "The largest");
    cite_study(3, builder);
    evd_builder_print(builder, " is in ");
    evd_builder_refer(builder, evd_builder_id(builder, "studies", evd_uuid_nil()));
    evd_builder_print(builder, ". See ");
    evd_builder_refer(builder, "forest");
    evd_builder_print(builder, " and ");
    evd_builder_refer(builder, "excluded");
    evd_builder_begin_supplement(builder);
    evd_builder_table(builder, evd_builder_id(builder, "studies", evd_uuid_nil()));
    for (int i = 1; i <= study_count; i++) {
        evd_builder_row(builder);
        evd_builder_cell(builder);
        cite_study(i, builder);
    }
    evd_builder_end_supplement(builder);
    add_figure("forest", builder);
    evd_prose_section(builder, 1, "declarations", "Other information");
    evd_builder_print(builder, "No funding.");
    evd_prose_section(builder, 1, "excluded", "Excluded");
    evd_builder_refer(builder, "characteristics");
    evd_prose_section(builder, 1, "references", "References");
    evd_builder_references(builder);
    struct evd_manuscript *manuscript = evd_builder_document(builder);
    manuscript->title = EVD_TEXT("A review");
    return manuscript;
}

#define ck_assert_has(text, part) ck_assert_msg(strstr((text), (part)) != NULL, "%s", (text))

START_TEST(a_section_is_in_the_parts_that_have_its_blocks) {
    const struct evd_manuscript_parts parts = evd_manuscript_split(review_of(5), &arena);
    ck_assert_str_eq(outline_of(parts.paper), "1 Results|2 Studies|1 Other information|1 References|");
    ck_assert_str_eq(outline_of(parts.supplement), "1 Appendix 1: Aside|1 Appendix 2: Studies|1 Appendix 3: Excluded|"
                                                   "1 Works cited in the supplement|");
    ck_assert_int_eq(parts.paper->gap_count, 0);
    ck_assert_int_eq(parts.supplement->gap_count, 1);
}
END_TEST

START_TEST(each_part_numbers_its_own_and_links_only_to_itself) {
    const struct evd_manuscript_parts parts = evd_manuscript_split(review_of(5), &arena);
    const char *paper = markdown_of(parts.paper), *supplement = markdown_of(parts.supplement);
    ck_assert_has(paper, "The largest [\\[1\\]](#reference-1) is in Table S1 ");
    ck_assert_has(paper, "See [Figure 1](#forest) and Appendix 3: Excluded\n");
    ck_assert_has(paper, "(figures/figure-1-2.svg)");
    ck_assert_has(supplement, "(figures/figure-S1-2.svg)");
    ck_assert_has(supplement, "{#excluded}\n\nStudies\n");
    ck_assert_has(supplement, "{#characteristics-supplement}");
    ck_assert_has(supplement, "[1.]{#reference-1} A method.\n\n[2.]{#reference-2} Study 1.");
}
END_TEST

START_TEST(the_paper_cites_the_studies_of_its_supplement_unless_they_are_many) {
    const struct evd_manuscript *paper = evd_manuscript_split(review_of(5), &arena).paper;
    ck_assert_has(markdown_of(paper), "Table S1 [\\[1–5\\]](#reference-1). See");
    ck_assert_uint_eq(paper->references.count, 5);
    paper = evd_manuscript_split(review_of(101), &arena).paper;
    ck_assert_has(markdown_of(paper), "Table S1. See");
    ck_assert_uint_eq(paper->references.count, 1);
}
END_TEST

START_TEST(the_whole_is_unchanged) {
    const struct evd_manuscript *whole = review_of(5);
    const char *before = markdown_of(whole);
    (void)evd_manuscript_split(whole, &arena);
    ck_assert_str_eq(markdown_of(whole), before);
}
END_TEST

static size_t drawing_bytes_of(const struct evd_manuscript *manuscript) {
    size_t size_bytes = 0;
    for (size_t i = 0; i < manuscript->sections.count; i++)
        for (size_t at = 0; at < manuscript->sections.items[i].blocks.count; at++) {
            const struct evd_manuscript_figure *figure = manuscript->sections.items[i].blocks.items[at].figure;
            for (size_t page = 0; figure != NULL && page < figure->pages.count; page++)
                size_bytes += figure->pages.items[page].svg.size_bytes;
        }
    return size_bytes;
}

START_TEST(omitting_the_drawings_keeps_the_text_and_the_whole) {
    const struct evd_manuscript *whole = review_of(5);
    const size_t whole_bytes = drawing_bytes_of(whole);
    const struct evd_manuscript_parts parts = evd_manuscript_split(whole, &arena);
    const char *paper = markdown_of(parts.paper);
    ck_assert_uint_gt(drawing_bytes_of(parts.paper), 0);
    ck_assert_uint_gt(drawing_bytes_of(parts.supplement), 0);
    evd_manuscript_parts_omit_drawings(parts);
    ck_assert_uint_eq(drawing_bytes_of(parts.paper) + drawing_bytes_of(parts.supplement), 0);
    ck_assert_uint_eq(drawing_bytes_of(whole), whole_bytes);
    ck_assert_str_eq(markdown_of(parts.paper), paper);
}
END_TEST

EVD_TEST_MAIN("domain: a paper and its supplement", a_section_is_in_the_parts_that_have_its_blocks,
              each_part_numbers_its_own_and_links_only_to_itself,
              the_paper_cites_the_studies_of_its_supplement_unless_they_are_many, the_whole_is_unchanged,
              omitting_the_drawings_keeps_the_text_and_the_whole)
