/* The leave-one-out plot: a line for each total without one of its rows or studies, and a diamond for the whole. */
#include "evidenced/synthesis/domain/manuscript/meta_text.h"
#include "evidenced/synthesis/domain/manuscript/results/figure_notes.h"
#include "evidenced/synthesis/formats/figures/meta_plots.h"
#include "synthesis/formats/figures/plot.h"
#include "synthesis/formats/figures/strip.h"
#include "synthesis/formats/figures/svg_text.h"

#include <math.h>
#include <stdlib.h>

enum {
    WIDTH = EVD_STRIP_MAX_WIDTH,
    MARGIN = 16,
    GAP = 12,
    PADDING = 3,
    LINE = EVD_SVG_LINE_HEIGHT,
    MIDDLE = LINE / 2 + PADDING,
    LABEL_WIDTH = 220,
    MIN_AXIS_LENGTH = 140,
    TEXT_WIDTH = WIDTH - 2 * MARGIN,
    COOK_END = WIDTH - MARGIN,
    I2_END = COOK_END - 80,
    EFFECT_END = I2_END - 56,
    MARK = 4,
    DIAMOND = 7
};

struct plot {
    const struct evd_meta_report *report;
    const struct evd_meta_result *result;
    struct evd_meta_format format;
    struct evd_axis axis;
    bool has_null;
};

/* The subgroup whose subtotal lacks the row, or the index after the last one for the total. */
static size_t whole_of(const struct evd_meta_result *result, size_t row) {
    return result->is_within_subgroups && result->subgroup_count > 0 ? result->row_results[row].subgroup
                                                                     : result->subgroup_count;
}

static bool has_line(const struct evd_meta_result *result, size_t row) {
    return evd_meta_fit_pools(evd_meta_fit_at(result, whole_of(result, row))) && evd_meta_row_is_left_out(result, row);
}

size_t evd_meta_leave_one_out_count(const struct evd_meta_result *result) {
    size_t count = 0;
    for (size_t i = 0; i < result->row_count; i++)
        count += has_line(result, i);
    return count;
}

static double x_of(const struct plot *plot, double value) {
    return evd_axis_position(&plot->axis, evd_axis_value(&plot->axis, value));
}

static const char *effect_of(const struct plot *plot, struct evd_meta_shown shown) {
    return EVD_META_PRINT(plot->format.arena, "%s [%s, %s]", evd_meta_value_text(&plot->format, shown.estimate),
                          evd_meta_value_text(&plot->format, shown.lower),
                          evd_meta_value_text(&plot->format, shown.upper));
}

/* A logarithmic axis has no place for an exact rate of 0. */
static void include(const struct plot *plot, struct evd_meta_shown shown, struct evd_meta_interval *range, int *width) {
    const bool is_off_axis = plot->axis.is_logarithmic && shown.lower <= 0;
    range->lower = fmin(range->lower, evd_axis_value(&plot->axis, is_off_axis ? shown.upper / 10 : shown.lower));
    range->upper = fmax(range->upper, evd_axis_value(&plot->axis, shown.upper));
    *width = (int)fmax(*width, evd_plot_paragraph_width(effect_of(plot, shown)));
}

/* The result must have a line. */
static struct plot plot_of(const struct evd_meta_report *report, struct evd_arena *arena) {
    const struct evd_meta_result *result = report->result;
    const struct evd_meta_measure_info *info = evd_meta_measure_info(result->settings.measure);
    struct plot plot = {.report = report,
                        .result = result,
                        .format = evd_meta_format_of(result, arena),
                        .axis = {.is_logarithmic = info->scale == EVD_META_LOG,
                                 .is_percent = evd_meta_measure_is_proportion(info),
                                 .start = MARGIN + LABEL_WIDTH + GAP},
                        .has_null = info->no_effect != NULL};
    struct evd_meta_interval range = {plot.has_null ? 0 : INFINITY, plot.has_null ? 0 : -INFINITY};
    int effect_width = evd_plot_paragraph_width(evd_meta_heading(result));
    for (size_t i = 0; i < result->row_count; i++) {
        if (!has_line(result, i)) continue;
        include(&plot, result->row_results[i].without.shown, &range, &effect_width);
        include(&plot, evd_meta_fit_at(result, whole_of(result, i))->shown, &range, &effect_width);
    }
    plot.axis.length = (int)fmax(EFFECT_END - effect_width - 2 * GAP - plot.axis.start, MIN_AXIS_LENGTH);
    evd_axis_cover(&plot.axis, range.lower, range.upper);
    return plot;
}

static void draw_heading(const struct plot *plot, struct evd_strip *strip) {
    struct evd_buffer *out = &strip->markup;
    const int y = strip->height;
    evd_buffer_add_text(out, EVD_TEXT("<g" EVD_PLOT_BOLD ">"));
    evd_plot_text(out, EFFECT_END, y, EVD_PLOT_END, evd_meta_heading(plot->result));
    evd_plot_text(out, COOK_END, y, EVD_PLOT_END, "Cook's");
    evd_plot_text(out, MARGIN, y + LINE, "", "Left out");
    evd_plot_text(out, EFFECT_END, y + LINE, EVD_PLOT_END, "[95% CI]");
    evd_plot_text(out, I2_END, y + LINE, EVD_PLOT_END, "I²");
    evd_plot_text(out, COOK_END, y + LINE, EVD_PLOT_END, "distance");
    strip->height += 2 * (LINE + PADDING);
    evd_buffer_print(out, "</g>\n<path d=\"M%d %d.5h%d\" stroke=\"#000\"/>\n", MARGIN, strip->height - 1, TEXT_WIDTH);
}

static void draw_cells(const struct plot *plot, const char *label, const struct evd_meta_fit *fit,
                       struct evd_strip *strip) {
    struct evd_buffer *out = &strip->markup;
    const int y = strip->height + PADDING;
    evd_plot_text(out, EFFECT_END, y, EVD_PLOT_END, effect_of(plot, fit->shown));
    if (fit->heterogeneity.df > 0)
        evd_plot_text(out, I2_END, y, EVD_PLOT_END,
                      EVD_META_PRINT(out->arena, "%s%%", evd_meta_fixed(fit->i2, 0, out->arena)));
    const char *marked = EVD_META_PRINT(out->arena, "%s%s", label, fit->is_inconclusive ? " *" : "");
    strip->height += evd_plot_paragraph(out, MARGIN, y, LABEL_WIDTH, "", marked) + 2 * PADDING;
    evd_buffer_add_text(out, EVD_TEXT("</g>\n"));
}

/*
 * A line's label. It names the subgroup where one study's rows in several subgroups would otherwise have the same
 * label.
 */
static const char *label_of(const struct evd_meta_result *result, size_t index, struct evd_arena *arena) {
    const struct evd_meta_row *row = &result->rows[index];
    if (evd_meta_model_of(&result->settings)->is_correlated && row->study_label.size_bytes > 0)
        return evd_meta_name(row->study_label, "", arena);
    const char *label = evd_meta_name(row->label, "", arena);
    if (result->is_within_subgroups || row->subgroup.size_bytes == 0 ||
        result->overall.row_count == result->overall.study_count)
        return label;
    return EVD_META_PRINT(arena, "%s (%s)", label, evd_meta_name(row->subgroup, "", arena));
}

static void draw_line(const struct plot *plot, size_t index, struct evd_strip *strip) {
    const struct evd_meta_row_result *row = &plot->result->row_results[index];
    const struct evd_meta_shown shown = row->without.shown;
    struct evd_buffer *out = &strip->markup;
    const int y = strip->height + MIDDLE;
    evd_strip_break(strip, strip->height);
    evd_buffer_print(out,
                     "<g data-row=\"%zu\"><circle cx=\"%.1f\" cy=\"%d.5\" r=\"%d\" fill=\"" EVD_PLOT_COLOUR "\"/>"
                     "<path d=\"M%.1f %d.5H%.1f\" stroke=\"#000\"/>",
                     index, x_of(plot, shown.estimate), y, MARK, x_of(plot, shown.lower), y, x_of(plot, shown.upper));
    if (row->has_cook_distance)
        evd_plot_text(out, COOK_END, strip->height + PADDING, EVD_PLOT_END,
                      row->cook_distance < 1000 ? evd_meta_fixed(row->cook_distance, 2, out->arena) : "> 999");
    draw_cells(plot, label_of(plot->result, index, out->arena), &row->without, strip);
}

static void draw_whole(const struct plot *plot, const struct evd_meta_fit *fit, struct evd_strip *strip) {
    const double centre = x_of(plot, fit->shown.estimate);
    const int y = strip->height + MIDDLE;
    evd_buffer_print(
        &strip->markup,
        "<g" EVD_PLOT_BOLD "><polygon points=\"%.1f,%d.5 %.1f,%d.5 %.1f,%d.5 %.1f,%d.5\" stroke=\"#000\"/>",
        x_of(plot, fit->shown.lower), y, centre, y - DIAMOND, x_of(plot, fit->shown.upper), y, centre, y + DIAMOND);
    draw_cells(plot, "None", fit, strip);
}

/* Draws one subgroup's lines. The index after the last subgroup draws those of the total. */
static void draw_section(const struct plot *plot, const size_t *order, size_t whole, struct evd_strip *strip) {
    const struct evd_meta_result *result = plot->result;
    size_t count = 0;
    for (size_t i = 0; i < result->row_count; i++) {
        if (whole_of(result, order[i]) != whole || !has_line(result, order[i])) continue;
        if (count++ == 0 && whole < result->subgroup_count) {
            const char *name = evd_meta_name(result->subgroups[whole].name, "Not stated", strip->markup.arena);
            strip->heading = NULL;
            evd_strip_break(strip, strip->height);
            strip->height += GAP + evd_plot_paragraph(&strip->markup, MARGIN, strip->height + GAP, LABEL_WIDTH,
                                                      EVD_PLOT_BOLD EVD_PLOT_ITALIC, name);
            strip->heading = name;
            strip->keeps_next = true;
        }
        draw_line(plot, order[i], strip);
    }
    if (count > 0) draw_whole(plot, evd_meta_fit_at(result, whole), strip);
}

struct ranked {
    double estimate;
    size_t place, row;
};

static int by_estimate(const void *left, const void *right) {
    const struct ranked *a = left, *b = right;
    if (a->estimate != b->estimate) return a->estimate < b->estimate ? -1 : 1;
    return (a->place > b->place) - (a->place < b->place);
}

/*
 * Orders the lines by estimate, so that the rows which move it most are at the ends. Ties keep the forest plot's order.
 */
static const size_t *line_order(const struct plot *plot, struct evd_arena *arena) {
    const size_t count = plot->result->row_count, *plotted = evd_meta_row_order(plot->report, arena);
    struct ranked *lines = EVD_NEW_ARRAY(arena, struct ranked, count);
    size_t *order = EVD_NEW_ARRAY(arena, size_t, count);
    for (size_t i = 0; i < count; i++) {
        const double estimate =
            has_line(plot->result, plotted[i]) ? plot->result->row_results[plotted[i]].without.shown.estimate : 0;
        /* Round as the API does, so that floating-point errors break no tie. */
        lines[i] = (struct ranked){evd_shown_number(evd_meta_decimal(estimate, arena)), i, plotted[i]};
    }
    qsort(lines, count, sizeof *lines, by_estimate);
    for (size_t i = 0; i < count; i++)
        order[i] = lines[i].row;
    return order;
}

static void draw_lines(const struct plot *plot, struct evd_strip *strip) {
    const size_t *rows = line_order(plot, strip->markup.arena),
                 *subgroups = evd_meta_subgroup_order(plot->report, strip->markup.arena);
    const size_t count = plot->result->subgroup_count;
    strip->height += PADDING;
    for (size_t i = 0; i <= count; i++)
        draw_section(plot, rows, i < count ? subgroups[i] : count, strip);
    strip->height += PADDING;
}

static size_t rules_of(const struct plot *plot, struct evd_strip_rule ret_rules[2]) {
    size_t count = 0;
    if (plot->has_null)
        ret_rules[count++] =
            (struct evd_strip_rule){.x = evd_axis_position(&plot->axis, 0), .attributes = "stroke=\"#000\""};
    if (!plot->result->is_within_subgroups)
        ret_rules[count++] =
            (struct evd_strip_rule){.x = x_of(plot, plot->result->overall.shown.estimate),
                                    .attributes = "stroke=\"#000\" stroke-opacity=\".5\" stroke-dasharray=\"2 3\""};
    return count;
}

static void draw_axis(const struct plot *plot, struct evd_strip *strip) {
    const struct evd_axis *axis = &plot->axis;
    evd_axis_draw(axis, strip->height, &strip->markup);
    strip->height += EVD_AXIS_HEIGHT;
    strip->height +=
        GAP + evd_plot_paragraph(&strip->markup, axis->start + axis->length / 2.0, strip->height, axis->length,
                                 EVD_PLOT_MIDDLE EVD_PLOT_BOLD, evd_meta_axis_title(plot->report, strip->markup.arena));
}

/* Returns the figure, which the note also describes. */
static struct evd_figure draw_note(const struct evd_meta_report *report, struct evd_strip *strip) {
    struct evd_arena *arena = strip->markup.arena;
    const char *note = evd_leave_one_out_note(report->result, evd_meta_leave_one_out_count(report->result) > 0, arena);
    strip->height += evd_strip_paragraph(strip, MARGIN, strip->height, TEXT_WIDTH, "", note);
    return (struct evd_figure){
        .title = evd_text_print(arena, "Leave-one-out plot: %s", evd_meta_numbered_title(report, arena)),
        .description = evd_text_from(note),
        .width = WIDTH};
}

void evd_meta_write_leave_one_out(const struct evd_meta_report *report, struct evd_buffer *out) {
    struct evd_strip *strip = evd_strip_new(out->arena, false);
    strip->height = MARGIN + GAP +
                    evd_plot_paragraph(&strip->markup, MARGIN, MARGIN, TEXT_WIDTH, EVD_PLOT_BOLD,
                                       evd_meta_numbered_title(report, out->arena));
    if (evd_meta_leave_one_out_count(report->result) > 0) {
        const struct plot plot = plot_of(report, out->arena);
        struct evd_strip_rule rules[2];
        draw_heading(&plot, strip);
        const int top = strip->height;
        draw_lines(&plot, strip);
        for (size_t i = 0, count = rules_of(&plot, rules); i < count; i++)
            evd_strip_rule_draw(&rules[i], top, strip->height, &strip->markup);
        draw_axis(&plot, strip);
    }
    const struct evd_figure figure = draw_note(report, strip);
    evd_figure_write(&figure, strip, out);
}

struct evd_figure_pages evd_meta_leave_one_out_pages(const struct evd_meta_report *report, struct evd_arena *arena) {
    struct evd_strip *head = evd_strip_new(arena, false), *body = evd_strip_new(arena, true),
                     *foot = evd_strip_new(arena, false), *note = evd_strip_new(arena, true);
    struct evd_figure_part parts[] = {{.head = head, .body = body, .foot = foot}, {.body = note}};
    const struct evd_figure figure = draw_note(report, note);
    if (evd_meta_leave_one_out_count(report->result) == 0) return evd_figure_paginate(&figure, &parts[1], 1, arena);
    const struct plot plot = plot_of(report, arena);
    draw_heading(&plot, head);
    draw_lines(&plot, body);
    draw_axis(&plot, foot);
    parts[0].rule_count = rules_of(&plot, parts[0].rules);
    return evd_figure_paginate(&figure, parts, 2, arena);
}
