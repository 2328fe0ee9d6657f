/*
 * The forest plot in a journal's layout. Columns that do not fit beside the plot follow it as tables.
 *
 * A plot that is longer than a page is compact, with about 50 rows on each. Its labels take precedence over the arms'
 * numbers, because a label that wraps doubles the length.
 */
#include "synthesis/formats/figures/forest.h"

#include "evidenced/synthesis/domain/manuscript/results/plot_notes.h"

#include <assert.h>
#include <math.h>

static struct evd_figure_part part_of(const struct evd_forest_layout *layout, struct evd_arena *arena) {
    struct evd_strip *head = evd_strip_new(arena, false), *body = evd_strip_new(arena, true),
                     *foot = evd_strip_new(arena, false);
    struct evd_figure_part part = {.head = head, .body = body};
    evd_forest_draw_heading(layout, head);
    evd_forest_draw_table(layout, body);
    if (!layout->columns.has_plot) return part;
    evd_forest_draw_axis(layout, foot);
    part.foot = foot;
    part.rule_count = evd_forest_rules(layout, part.rules);
    return part;
}

static bool fits(const struct evd_forest_layout *layout) {
    enum { ROWS_FOR_EACH_WRAPPED = 10 };
    return layout->width <= EVD_STRIP_MAX_WIDTH &&
           (!layout->columns.is_compact ||
            layout->wrapped_count <= layout->report->result->row_count / ROWS_FOR_EACH_WRAPPED);
}

/* The risk of bias gives way first, and then the arms' numbers. */
static struct evd_forest_layout lay_out_columns(const struct evd_meta_report *report, bool is_compact,
                                                struct evd_arena *arena) {
    struct evd_forest_columns columns = {.is_narrow = true,
                                         .is_compact = is_compact,
                                         .has_plot = true,
                                         .has_arms = true,
                                         .bias_count = report->bias_column_count};
    struct evd_forest_layout layout = evd_forest_lay_out(report, columns, arena);
    if (fits(&layout)) return layout;
    if (columns.bias_count > 0) {
        columns.bias_count = 0;
        layout = evd_forest_lay_out(report, columns, arena);
        if (fits(&layout)) return layout;
    }
    columns.has_arms = false;
    return evd_forest_lay_out(report, columns, arena);
}

static struct evd_forest_layout lay_out_plot(const struct evd_meta_report *report, struct evd_arena *arena) {
    enum { PAGE_LINES = 36 };
    const size_t row_count = report->result->row_count;
    if (row_count <= PAGE_LINES) {
        const struct evd_forest_layout usual = lay_out_columns(report, false, arena);
        if (row_count + usual.wrapped_count <= PAGE_LINES) return usual;
    }
    return lay_out_columns(report, true, arena);
}

/* Returns the number of parts, which is 0 if the plot has the arms' numbers or no row has any. */
static size_t add_arms(const struct evd_forest_layout *plot, struct evd_arena *arena,
                       struct evd_figure_part *ret_part) {
    if (plot->columns.has_arms) return 0;
    const struct evd_forest_columns columns = {
        .is_narrow = true, .is_compact = plot->columns.is_compact, .has_arms = true};
    const struct evd_forest_layout table = evd_forest_lay_out(plot->report, columns, arena);
    if (table.arms[0].width + table.arms[1].width == 0) return 0;
    *ret_part = part_of(&table, arena);
    return 1;
}

static struct evd_figure_pages pages_of(const struct evd_forest_layout *plot, bool with_arms, struct evd_arena *arena) {
    const struct evd_meta_report *report = plot->report;
    struct evd_figure_part *parts =
        EVD_NEW_ARRAY(arena, struct evd_figure_part, 4 + report->bias_column_count / FOREST_MAX_BIAS_COLUMNS);
    size_t count = 0;
    parts[count++] = part_of(plot, arena);
    if (with_arms) count += add_arms(plot, arena, &parts[count]);
    for (size_t first = plot->columns.bias_count; first < report->bias_column_count; first += FOREST_MAX_BIAS_COLUMNS) {
        size_t rest = report->bias_column_count - first;
        const struct evd_forest_columns columns = {.is_narrow = true,
                                                   .is_compact = plot->columns.is_compact,
                                                   .bias_first = first,
                                                   .bias_count =
                                                       rest < FOREST_MAX_BIAS_COLUMNS ? rest : FOREST_MAX_BIAS_COLUMNS};
        const struct evd_forest_layout table = evd_forest_lay_out(report, columns, arena);
        parts[count++] = part_of(&table, arena);
    }
    struct evd_strip *notes = evd_strip_new(arena, true);
    evd_forest_draw_notes(report, EVD_STRIP_MAX_WIDTH - 2 * FOREST_MARGIN, notes);
    parts[count++] = (struct evd_figure_part){.body = notes};
    const struct evd_figure figure = {.title = evd_forest_title(report, arena),
                                      .description = evd_meta_forest_description(report, plot->total.effect, arena),
                                      .width = (int)fmax(plot->width, EVD_STRIP_MAX_WIDTH)};
    return evd_figure_paginate(&figure, parts, count, arena);
}

struct evd_figure_pages evd_meta_forest_pages(const struct evd_meta_report *report, struct evd_arena *arena) {
    assert(report->result != NULL);
    const struct evd_forest_layout plot = lay_out_plot(report, arena);
    return pages_of(&plot, true, arena);
}

struct evd_analysis_plots evd_forest_for_paper(const struct evd_meta_report *report, struct evd_arena *arena) {
    const struct evd_forest_layout plot = lay_out_plot(report, arena);
    struct evd_analysis_plots plots = {.forest = pages_of(&plot, !plot.columns.is_compact, arena)};
    struct evd_figure_part arms;
    if (!plot.columns.is_compact || add_arms(&plot, arena, &arms) == 0) return plots;
    const struct evd_text title =
        evd_text_print(arena, "Numbers of each row: %s", evd_meta_numbered_title(report, arena));
    const struct evd_figure figure = {.title = title, .description = title, .width = EVD_STRIP_MAX_WIDTH};
    plots.row_numbers = evd_figure_paginate(&figure, &arms, 1, arena);
    return plots;
}
