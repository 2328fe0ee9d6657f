#include "../../../domain/forms.h"
#include "evidenced/synthesis/domain/manuscript/checklist.h"
#include "evidenced/synthesis/domain/manuscript/left_out.h"
#include "evidenced/synthesis/domain/manuscript/prose.h"

static struct evd_builder *start(const char *section) {
    begin();
    struct evd_builder *builder = evd_builder_new(&arena);
    evd_prose_section(builder, 2, section, "Title");
    return builder;
}

/* The runs, joined by "|". */
static const char *runs_of(const struct evd_manuscript_run *runs, size_t count) {
    const char *text = "";
    for (size_t i = 0; i < count; i++)
        text = evd_text_print(&arena, "%s%s" EVD_TEXT_FMT, text, i > 0 ? "|" : "", EVD_TEXT_ARG(runs[i].text)).bytes;
    return text;
}

#define RUNS(list) runs_of((list).items, (list).count)

START_TEST(a_paragraph_has_no_control_character_and_no_last_space) {
    struct evd_builder *builder = start("a");
    evd_builder_paragraph(builder);
    evd_builder_text(builder, EVD_TEXT("One\x01two\r\nthree. "));
    evd_builder_gap(builder, EVD_PLACE_FLOW, "Add %d. ", 4);
    const struct evd_manuscript *manuscript = evd_builder_document(builder);
    ck_assert_uint_eq(manuscript->sections.items->blocks.count, 1);
    ck_assert_str_eq(RUNS(manuscript->sections.items->blocks.items->runs), "One two|\n|three. |[Add 4.]");
    ck_assert_int_eq(manuscript->gap_count, 1);
    end();
}
END_TEST

START_TEST(works_are_numbered_as_they_are_first_cited) {
    const struct evd_manuscript_reference cited = {.text = EVD_TEXT_INIT("Same"), .study = {.bytes = {1}}},
                                          namesake = {.text = EVD_TEXT_INIT("Same"), .study = {.bytes = {2}}},
                                          uncited = {.text = EVD_TEXT_INIT("Other"), .study = {.bytes = {3}}};
    struct evd_builder *builder = start("a");
    evd_builder_add_source(builder, uncited);
    evd_builder_add_source(builder, namesake);
    evd_builder_print(builder, "See ");
    evd_builder_cite(builder, cited);
    evd_builder_cite_study(builder, namesake.study);
    evd_builder_cite_study(builder, cited.study);
    const struct evd_manuscript *manuscript = evd_builder_document(builder);
    ck_assert_str_eq(RUNS(manuscript->sections.items->blocks.items->runs), "See |[1]| |[2]| |[1]");
    ck_assert_uint_eq(manuscript->references.count, 2);
    end();
}
END_TEST

START_TEST(a_space_parts_a_gap_from_a_cross_reference) {
    struct evd_builder *builder = start("a");
    evd_builder_gap(builder, EVD_PLACE_AUTHORS, "It may change.");
    evd_builder_refer(builder, "t");
    evd_builder_table(builder, "t");
    ck_assert_str_eq(RUNS(evd_builder_document(builder)->sections.items->blocks.items->runs),
                     "[It may change.]| |Table 1");
    end();
}
END_TEST

START_TEST(a_table_is_rectangular_and_can_be_named_before_it_comes) {
    struct evd_builder *builder = start("a");
    evd_builder_refer(builder, "t");
    const struct evd_manuscript_table *table = evd_builder_table(builder, "t");
    evd_builder_headings(builder, (const char *const[]){"A", "B", "C", NULL});
    evd_builder_row(builder);
    evd_builder_spanning_cell(builder, 2);
    evd_builder_footnote(builder, EVD_TEXT("First"));
    evd_builder_footnote(builder, EVD_TEXT("Second"));
    evd_builder_footnote(builder, EVD_TEXT("First"));
    const struct evd_manuscript *manuscript = evd_builder_document(builder);
    ck_assert_str_eq(RUNS(manuscript->sections.items->blocks.items->runs), "Table 1");
    ck_assert_uint_eq(table->rows.items->cells.count, 2);
    ck_assert_str_eq(RUNS(table->rows.items->cells.items->runs), "a|,|b|,|a");
    ck_assert_uint_eq(table->footnotes.count, 2);
    end();
}
END_TEST

static struct evd_text letters(struct evd_builder *builder, size_t size_bytes) {
    return (struct evd_text){memset(evd_arena_alloc(evd_builder_arena(builder), size_bytes), 'x', size_bytes),
                             size_bytes};
}

/* Only its size is read. */
static const struct evd_text too_large = {.bytes = NULL, .size_bytes = EVD_MANUSCRIPT_BYTES};

START_TEST(a_figure_past_the_limit_is_named_and_the_next_takes_its_number) {
    struct evd_builder *builder = start("a");
    evd_builder_refer(builder, "large");
    evd_builder_figure(builder, "large", EVD_FIGURE_FLOW, EVD_TEXT("Flow"));
    evd_builder_page(builder, too_large);
    evd_builder_print(builder, "The flow.");
    const struct evd_manuscript_figure *next =
        evd_builder_figure(builder, "small", EVD_FIGURE_FOREST, EVD_TEXT("Plot"));
    evd_builder_page(builder, EVD_TEXT("<svg/>"));
    const struct evd_manuscript *manuscript = evd_builder_document(builder);
    const struct evd_manuscript_block *blocks = manuscript->sections.items->blocks.items;
    ck_assert_str_eq(RUNS(blocks[0].runs), "[not shown]");
    ck_assert_str_eq(RUNS(blocks[1].runs), "[Left out: the figure “The flow”. " EVD_MANUSCRIPT_IS_FULL "]");
    ck_assert_ptr_eq(blocks[2].figure, next);
    ck_assert_str_eq(next->label.bytes, "Figure 1");
    ck_assert_int_eq(manuscript->gap_count, 2);
    end();
}
END_TEST

START_TEST(a_table_that_is_left_out_takes_its_gaps_and_citations_along) {
    const struct evd_manuscript_reference study = {.study = evd_uuid_derive("study", NULL, 0), .text = EVD_TEXT("Lee")};
    struct evd_builder *builder = start("a");
    evd_builder_table(builder, "t");
    evd_builder_print(builder, "Studies");
    evd_builder_row(builder);
    evd_builder_cell(builder);
    evd_builder_cite(builder, (struct evd_manuscript_reference){.text = EVD_TEXT("Only here")});
    evd_builder_cite(builder, study);
    evd_builder_gap(builder, EVD_PLACE_STUDIES, "Complete it.");
    evd_builder_text(builder, too_large);
    evd_builder_footnote(builder, EVD_TEXT("A note"));
    evd_builder_paragraph(builder);
    evd_builder_cite(builder, study);
    const struct evd_manuscript *manuscript = evd_builder_document(builder);
    const struct evd_manuscript_block *blocks = manuscript->sections.items->blocks.items;
    ck_assert_str_eq(RUNS(blocks[0].runs), "[Left out: the table “Studies”. " EVD_MANUSCRIPT_IS_FULL "]");
    ck_assert_str_eq(RUNS(blocks[1].runs), " |[1]");
    ck_assert_uint_eq(manuscript->references.count, 1);
    ck_assert_int_eq(manuscript->gap_count, 1);
    end();
}
END_TEST

START_TEST(small_blocks_use_the_reserve_and_a_section_names_its_lost_text_once) {
    struct evd_builder *builder = start("a");
    evd_builder_arena(builder)->cap_bytes = 256 * EVD_MIB;
    const struct evd_text small = letters(builder, EVD_SMALL_BLOCK_BYTES / 2);
    evd_builder_verbatim(builder, letters(builder, EVD_MANUSCRIPT_BYTES - EVD_KIB));
    evd_prose_section(builder, 1, "b", "Large");
    evd_builder_verbatim(builder, letters(builder, EVD_SMALL_BLOCK_BYTES + 1));
    evd_prose_section(builder, 1, "c", "Small");
    for (size_t i = 0; i < EVD_MANUSCRIPT_RESERVE_BYTES / small.size_bytes + 10; i++)
        evd_builder_verbatim(builder, small);
    const struct evd_manuscript *manuscript = evd_builder_document(builder);
    const struct evd_manuscript_section *sections = manuscript->sections.items;
    ck_assert_str_eq(RUNS(sections[1].blocks.items->runs),
                     "[Left out: text of this section. " EVD_MANUSCRIPT_IS_FULL "]");
    ck_assert_uint_eq(sections[2].blocks.count, EVD_MANUSCRIPT_RESERVE_BYTES / small.size_bytes + 1);
    ck_assert_int_eq(manuscript->gap_count, 2);
    end();
}
END_TEST

START_TEST(a_finished_manuscript_can_leave_out_a_table) {
    struct evd_builder *builder = start("a");
    evd_builder_refer(builder, "first");
    evd_builder_refer(builder, "second");
    evd_builder_table(builder, "first");
    evd_builder_print(builder, "Studies");
    evd_builder_table(builder, "second");
    struct evd_manuscript *manuscript = evd_builder_document(builder);
    struct evd_manuscript_block *blocks = manuscript->sections.items->blocks.items;
    evd_manuscript_leave_out_table(manuscript, &blocks[1], EVD_TEXT("No room."), evd_builder_arena(builder));
    ck_assert_str_eq(RUNS(blocks[0].runs), "[not shown]|Table 1");
    ck_assert_str_eq(RUNS(blocks[1].runs), "[Left out: the table “Studies”. No room.]");
    ck_assert_int_eq(manuscript->gap_count, 2);
    end();
}
END_TEST

START_TEST(a_gap_in_a_cell_of_a_subsection_keeps_an_item_from_being_filled) {
    enum { SYNTHESES = 20, REPORTING_BIAS = 21, CERTAINTY = 22 };
    struct evd_builder *builder = start("analyses");
    evd_prose_section(builder, 3, "analysis", "One");
    evd_builder_table(builder, "t");
    evd_builder_row(builder);
    evd_builder_cell(builder);
    evd_builder_gap(builder, EVD_PLACE_ANALYSES, "Fix it.");
    evd_prose_section(builder, 2, "reporting-bias", "Two");
    evd_builder_print(builder, "Text.");
    evd_prose_section(builder, 2, "certainty", "Three");
    evd_builder_gap(builder, EVD_PLACE_FINDINGS, "Rate it. ");
    evd_checklist_write(0, builder);
    const struct evd_checklist_item *items = evd_builder_document(builder)->checklist.items;
    ck_assert_int_eq(items[SYNTHESES - 1].status.value, EVD_CHECKLIST_PARTIAL);
    ck_assert_int_eq(items[REPORTING_BIAS - 1].status.value, EVD_CHECKLIST_FILLED);
    ck_assert_int_eq(items[CERTAINTY - 1].status.value, EVD_CHECKLIST_MISSING);
    end();
}
END_TEST

START_TEST(the_checklist_follows_a_table_that_is_left_out_later) {
    enum { CHARACTERISTICS = 17, ROW = 23 };
    struct evd_builder *builder = start("characteristics");
    evd_builder_table(builder, "first");
    evd_builder_table(builder, "second");
    evd_checklist_write(0, builder);
    struct evd_manuscript *manuscript = evd_builder_document(builder);
    struct evd_manuscript_block *blocks = manuscript->sections.items->blocks.items;
    const struct evd_checklist_item *item = &manuscript->checklist.items[CHARACTERISTICS - 1];
    const struct evd_manuscript_cell *cells =
        manuscript->sections.items[1].blocks.items->table->rows.items[ROW].cells.items;
    ck_assert_str_eq(RUNS(cells[0].runs), "17");
    ck_assert_int_eq(item->status.value, EVD_CHECKLIST_FILLED);
    evd_manuscript_leave_out_table(manuscript, &blocks[0], EVD_TEXT("No room."), evd_builder_arena(builder));
    ck_assert_int_eq(item->status.value, EVD_CHECKLIST_PARTIAL);
    ck_assert_str_eq(cells[2].runs.items[1].text.bytes, " (incomplete)");
    evd_manuscript_leave_out_table(manuscript, &blocks[1], EVD_TEXT("No room."), evd_builder_arena(builder));
    ck_assert_int_eq(item->status.value, EVD_CHECKLIST_MISSING);
    ck_assert_str_eq(cells[2].runs.items[1].text.bytes, " (still to be written)");
    ck_assert_uint_eq(cells[2].runs.count, 2);
    end();
}
END_TEST

START_TEST(a_block_after_too_many_discarded_ones_gives_that_reason) {
    struct evd_builder *builder = start("a");
    evd_builder_arena(builder)->cap_bytes = 256 * EVD_MIB;
    const struct evd_text page = letters(builder, EVD_MANUSCRIPT_BYTES / 2 + 1);
    for (size_t i = 0; i < 3; i++) {
        evd_builder_figure(builder, "large", EVD_FIGURE_FLOW, EVD_TEXT("Flow"));
        evd_builder_page(builder, page);
        evd_builder_page(builder, page);
    }
    const struct evd_manuscript_block *blocks = evd_builder_document(builder)->sections.items->blocks.items;
    ck_assert_ptr_nonnull(strstr(RUNS(blocks[1].runs), EVD_MANUSCRIPT_IS_FULL));
    ck_assert_ptr_nonnull(strstr(RUNS(blocks[2].runs), "Once 32 MiB were left out"));
    end();
}
END_TEST

EVD_TEST_MAIN("domain: the manuscript's builder", a_paragraph_has_no_control_character_and_no_last_space,
              works_are_numbered_as_they_are_first_cited, a_space_parts_a_gap_from_a_cross_reference,
              a_table_is_rectangular_and_can_be_named_before_it_comes,
              a_figure_past_the_limit_is_named_and_the_next_takes_its_number,
              a_table_that_is_left_out_takes_its_gaps_and_citations_along,
              small_blocks_use_the_reserve_and_a_section_names_its_lost_text_once,
              a_finished_manuscript_can_leave_out_a_table, the_checklist_follows_a_table_that_is_left_out_later,
              a_block_after_too_many_discarded_ones_gives_that_reason,
              a_gap_in_a_cell_of_a_subsection_keeps_an_item_from_being_filled)
