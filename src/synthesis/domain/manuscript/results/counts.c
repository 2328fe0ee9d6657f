/* The counts of studies in a manuscript. */
#include "evidenced/synthesis/domain/manuscript/results/counts.h"

#include "evidenced/synthesis/domain/counts_themes_outside/counts.h"
#include "evidenced/synthesis/domain/counts_themes_outside/retractions.h"
#include "evidenced/synthesis/domain/manuscript/prose.h"
#include "evidenced/synthesis/domain/wording/counts.h"

/* A table with more rows goes to the supplement. One with more columns continues in a further table. */
enum { MOST_PAPER_ROWS = 40, MOST_PORTRAIT_COLUMNS = 5, MOST_TABLE_COLUMNS = 10 };

void evd_counts_write_methods(struct evd_synthesis_results results, struct evd_builder *builder) {
    bool has_pairs = false, has_map = false, overlaps = false, has_subset = false;
    for (size_t i = 0; i < results.count; i++) {
        const struct evd_count_result *result = results.items[i].counts;
        has_pairs |= result->columns != NULL;
        has_subset |= result->inapplicable > 0;
        has_map |= results.items[i].synthesis->definition->counts->display.value == EVD_COUNT_MAP;
        overlaps |=
            (result->rows != NULL && result->rows->overlaps) || (result->columns != NULL && result->columns->overlaps);
    }
    evd_builder_print(builder, "We counted the included studies by their recorded characteristics%s. ",
                      has_map     ? ", and crossed pairs of characteristics in an evidence map"
                      : has_pairs ? ", and cross-tabulated pairs of characteristics"
                                  : "");
    evd_builder_print(builder,
                      "A study with several reports counted once. Percentages are of all counted studies%s, "
                      "including those that did not report %s. ",
                      has_subset ? " to which the characteristic applied" : "",
                      has_subset ? "it" : "the characteristic");
    if (overlaps)
        evd_builder_print(builder,
                          "A study could be in several categories, so percentages can add up to more than 100. ");
}

static const char *id_of(const struct evd_synthesis_result *result, struct evd_builder *builder) {
    return evd_builder_id(builder, "count", result->synthesis->id);
}

/* The paragraph. */

/* All studies, including those to which the count does not apply. The count's own sentence mentions those. */
static int64_t total_of(const struct evd_count_result *result) {
    return result->study_count + result->inapplicable;
}

static void write_total(const struct evd_count_result *result, struct evd_builder *builder) {
    evd_builder_print(builder, "The following counts are of %s. ",
                      evd_prose_count(builder, total_of(result), "study", "studies"));
    evd_prose_counted_gap(builder, EVD_PLACE_OVERVIEW, "Included studies without current final answers are not counted",
                          (int64_t)result->uncounted.count, "Finish them.");
}

static void write_paragraph(struct evd_synthesis_results results, struct evd_builder *builder) {
    const struct evd_count_result *last = NULL;
    for (const struct evd_synthesis_result *each = results.items; each < results.items + results.count; each++) {
        const struct evd_count_result *result = each->counts;
        if (result->study_count == 0) {
            evd_builder_gap(builder, EVD_PLACE_ANALYSES, "“" EVD_TEXT_FMT "” has no result. " EVD_TEXT_FMT " ",
                            EVD_TEXT_ARG(each->summary->name),
                            EVD_TEXT_ARG(result->problem.size_bytes > 0 ? result->problem
                                                                        : EVD_TEXT("No study has final answers yet.")));
            continue;
        }
        if (last == NULL || total_of(last) != total_of(result) || last->uncounted.count != result->uncounted.count) {
            evd_builder_paragraph(builder);
            write_total(result, builder);
        }
        last = result;
        evd_builder_paragraph(builder);
        evd_builder_print(builder, "%.*s (", (int)result->sentence.size_bytes - 1, result->sentence.bytes);
        evd_builder_refer(builder, id_of(each, builder));
        evd_builder_print(builder, "). ");
    }
}

/* Tables. */

static void write_number(int64_t count, struct evd_builder *builder) {
    evd_builder_text_cell(builder, evd_text_from(evd_count_digits((size_t)count, evd_builder_arena(builder))));
}

static void write_frequencies(const struct evd_synthesis_result *whole, struct evd_builder *builder) {
    const struct evd_count_result *result = whole->counts;
    evd_builder_table(builder, id_of(whole, builder));
    evd_builder_text(builder, whole->summary->name);
    evd_builder_head(builder);
    evd_builder_text_cell(builder, result->rows->label);
    evd_builder_text_cell(builder, EVD_TEXT("Studies"));
    evd_builder_text_cell(builder, EVD_TEXT("Share"));
    for (size_t i = 0; i < result->rows->categories.count; i++) {
        const struct evd_count_category *row = &result->rows->categories.items[i];
        evd_builder_row(builder);
        evd_builder_text_cell(builder, row->label);
        write_number(row->study_count, builder);
        evd_builder_text_cell(builder, evd_text_from(evd_count_percent(row->study_count, result->study_count,
                                                                       evd_builder_arena(builder))));
    }
    evd_builder_table_note(builder);
    evd_builder_text(builder, result->note);
}

static void write_crossed_head(const struct evd_count_result *result, size_t first, size_t end,
                               struct evd_builder *builder) {
    evd_builder_head(builder);
    evd_builder_cell(builder);
    evd_builder_spanning_cell(builder, end - first);
    evd_builder_text(builder, result->columns->label);
    evd_builder_head(builder);
    evd_builder_text_cell(builder, result->rows->label);
    for (size_t at = first; at < end; at++)
        evd_builder_text_cell(builder, result->columns->categories.items[at].label);
    evd_builder_text_cell(builder, EVD_TEXT("All studies"));
}

/* The columns from `first` to before `end`. */
static void write_crossed(const struct evd_synthesis_result *whole, const int64_t *grid, size_t first, size_t end,
                          struct evd_builder *builder) {
    const struct evd_count_result *result = whole->counts;
    const char *id = id_of(whole, builder);
    if (first > 0) id = evd_text_print(evd_builder_arena(builder), "%s-%zu", id, first).bytes;
    evd_builder_table(builder, id)->is_wide = end - first > MOST_PORTRAIT_COLUMNS;
    evd_builder_print(builder, EVD_TEXT_FMT "%s", EVD_TEXT_ARG(whole->summary->name), first > 0 ? " (continued)" : "");
    write_crossed_head(result, first, end, builder);
    for (size_t i = 0; i < result->rows->categories.count; i++) {
        evd_builder_row(builder);
        evd_builder_text_cell(builder, result->rows->categories.items[i].label);
        for (size_t at = first; at < end; at++)
            write_number(grid[i * result->columns->categories.count + at], builder);
        write_number(result->rows->categories.items[i].study_count, builder);
    }
    evd_builder_row(builder);
    evd_builder_text_cell(builder, EVD_TEXT("All studies"));
    for (size_t at = first; at < end; at++)
        write_number(result->columns->categories.items[at].study_count, builder);
    write_number(result->study_count, builder);
    evd_builder_table_note(builder);
    evd_builder_text(builder, result->note);
}

static void write_tables(const struct evd_synthesis_result *whole, struct evd_builder *builder,
                         struct evd_arena *scratch) {
    const struct evd_count_result *result = whole->counts;
    const size_t count = evd_count_column_count(result), parts = (count + MOST_TABLE_COLUMNS - 1) / MOST_TABLE_COLUMNS;
    const bool is_long = parts > 1 || result->rows->categories.count > MOST_PAPER_ROWS;
    const int64_t *grid = evd_count_grid(result, scratch);
    if (is_long) evd_builder_begin_supplement(builder);
    if (result->columns == NULL) write_frequencies(whole, builder);
    for (size_t i = 0; result->columns != NULL && i < parts; i++)
        write_crossed(whole, grid, i * count / parts, (i + 1) * count / parts, builder);
    if (is_long) evd_builder_end_supplement(builder);
}

void evd_counts_write_section(struct evd_synthesis_results results, evd_count_renderer *render,
                              struct evd_builder *builder, struct evd_arena *scratch) {
    evd_prose_section(builder, 2, "counts", "The studies in numbers");
    write_paragraph(results, builder);
    evd_syntheses_write_retracted(results, "These counts include", builder);
    for (const struct evd_synthesis_result *each = results.items; each < results.items + results.count; each++) {
        if (each->counts->study_count == 0) continue;
        const struct evd_arena_mark mark = evd_arena_mark(scratch);
        const struct evd_figure_pages pages = render(each, scratch);
        if (pages.count == 0) {
            write_tables(each, builder, scratch);
        } else {
            evd_builder_paged_figure(builder, id_of(each, builder), EVD_FIGURE_COUNTS, pages);
            evd_prose_sentence(builder, each->summary->name);
        }
        evd_arena_rewind(scratch, mark);
    }
}
