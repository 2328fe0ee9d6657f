/* The bubble plot of a meta-regression: each row's effect against a numeric moderator, and the fitted line. */
#include "evidenced/synthesis/domain/manuscript/meta_sentences.h"
#include "evidenced/synthesis/domain/manuscript/meta_text.h"
#include "evidenced/synthesis/domain/manuscript/results/figure_notes.h"
#include "evidenced/synthesis/formats/figures/meta_plots.h"
#include "synthesis/formats/figures/plot.h"
#include "synthesis/formats/figures/strip.h"

#include <assert.h>
#include <math.h>

enum {
    WIDTH = 720,
    MARGIN = 16,
    TEXT_WIDTH = WIDTH - 2 * MARGIN,
    LEFT = 96,
    PLOT_WIDTH = 584,
    PLOT_HEIGHT = 380,
    GAP = 8,
    MIN_RADIUS = 3,
    MAX_RADIUS = 14,
    POINTS = EVD_META_BUBBLE_LINE_POINTS
};

struct axes {
    struct evd_axis moderator, effect;
};

bool evd_meta_has_bubble(const struct evd_meta_report *report) {
    const struct evd_meta_regression *regression = report->result->regression;
    return regression != NULL && regression->status == EVD_META_REGRESSION_FITTED && regression->has_bubbles;
}

static struct axes choose_axes(const struct evd_meta_result *result, int top) {
    const struct evd_meta_regression *regression = result->regression;
    struct axes axes = {
        .moderator = {.start = LEFT + MAX_RADIUS + GAP, .length = PLOT_WIDTH - MAX_RADIUS - GAP},
        .effect = {.start = top + PLOT_HEIGHT,
                   .length = -PLOT_HEIGHT,
                   .is_logarithmic = evd_meta_measure_info(result->settings.measure)->scale == EVD_META_LOG,
                   .is_logit = evd_meta_measure_info(result->settings.measure)->scale == EVD_META_LOGIT},
    };
    double low = INFINITY, high = -INFINITY;
    for (size_t i = 0; i < regression->row_count; i++) {
        low = fmin(low, regression->bubbles[i].effect);
        high = fmax(high, regression->bubbles[i].effect);
    }
    for (size_t i = 0; i < POINTS; i++) {
        low = fmin(low, regression->line[i].interval.lower);
        high = fmax(high, regression->line[i].interval.upper);
    }
    evd_axis_cover(&axes.moderator, regression->line[0].x, regression->line[POINTS - 1].x);
    evd_axis_cover_all(&axes.effect, low, high);
    return axes;
}

static void add_corner(const struct axes *axes, double x, double effect, struct evd_buffer *out) {
    evd_buffer_print(out, "%.1f,%.1f ", evd_axis_position(&axes->moderator, x),
                     evd_axis_position(&axes->effect, effect));
}

static void draw_band(const struct axes *axes, const struct evd_meta_line_point *line, struct evd_buffer *out) {
    evd_buffer_add_text(out, EVD_TEXT("<polygon fill=\"#e6e6e6\" points=\""));
    for (size_t i = 0; i < POINTS; i++)
        add_corner(axes, line[i].x, line[i].interval.upper, out);
    for (size_t i = POINTS; i-- > 0;)
        add_corner(axes, line[i].x, line[i].interval.lower, out);
    evd_buffer_add_text(out, EVD_TEXT("\"/>\n"));
}

static void draw_line(const struct axes *axes, const struct evd_meta_line_point *line, struct evd_buffer *out) {
    evd_buffer_add_text(out, EVD_TEXT("<polyline fill=\"none\" stroke=\"#000\" stroke-width=\"2\" points=\""));
    add_corner(axes, line[0].x, line[0].effect, out);
    add_corner(axes, line[POINTS - 1].x, line[POINTS - 1].effect, out);
    evd_buffer_add_text(out, EVD_TEXT("\"/>\n"));
}

static void draw_bubbles(const struct axes *axes, const struct evd_meta_result *result, struct evd_buffer *out) {
    const struct evd_meta_bubble *first = result->regression->bubbles, *end = first + result->regression->row_count;
    double largest = 0;
    for (const struct evd_meta_bubble *bubble = first; bubble < end; bubble++)
        largest = fmax(largest, bubble->weight);
    for (const struct evd_meta_bubble *bubble = first; bubble < end; bubble++)
        evd_plot_point(out, result->total_rows == result->rows ? bubble->row : SIZE_MAX,
                       evd_meta_name(result->total_rows[bubble->row].label, "", out->arena),
                       evd_axis_position(&axes->moderator, bubble->x), evd_axis_position(&axes->effect, bubble->effect),
                       fmax(MIN_RADIUS, MAX_RADIUS * sqrt(bubble->weight / largest)));
}

/* Returns the y below it. */
static int draw_plot(const struct evd_meta_report *report, int top, struct evd_buffer *out) {
    const struct evd_meta_result *result = report->result;
    const struct evd_meta_regression *regression = result->regression;
    assert(regression->bubble_moderator < result->settings.moderator_count);
    const struct axes axes = choose_axes(result, top);
    int y = top + PLOT_HEIGHT + MAX_RADIUS + GAP;
    draw_band(&axes, regression->line, out);
    if (evd_meta_measure_info(result->settings.measure)->no_effect != NULL && evd_axis_side(&axes.effect, 0) == 0)
        evd_buffer_print(out, "<path d=\"M%d %.1fh%d\" stroke=\"#555\" stroke-dasharray=\"4 3\"/>\n", LEFT,
                         evd_axis_position(&axes.effect, 0), PLOT_WIDTH);
    draw_bubbles(&axes, result, out);
    draw_line(&axes, regression->line, out);
    evd_axis_draw_vertical(&axes.effect, LEFT,
                           evd_meta_scale_title(report, axes.effect.is_logarithmic || axes.effect.is_logit, out->arena),
                           out);
    evd_axis_draw(&axes.moderator, y, out);
    y += EVD_AXIS_HEIGHT;
    y += evd_plot_paragraph(
        out, LEFT + PLOT_WIDTH / 2.0, y, PLOT_WIDTH, EVD_PLOT_MIDDLE EVD_PLOT_BOLD,
        evd_meta_name(result->settings.moderators[regression->bubble_moderator].name, "", out->arena));
    const char *key = evd_bubble_key(report->scope, result->settings.moderator_count, out->arena);
    return y + GAP + evd_plot_paragraph(out, MARGIN, y + GAP, TEXT_WIDTH, "", key) + GAP;
}

/* Draws everything below the title. */
static struct evd_figure draw_body(const struct evd_meta_report *report, struct evd_strip *body) {
    static const char lack[] = EVD_NOTE_NO_BUBBLE;
    struct evd_arena *arena = body->markup.arena;
    struct evd_meta_lines lines = {0};
    if (report->result->regression != NULL) lines = evd_meta_regression_lines(report, arena);
    if (evd_meta_has_bubble(report))
        body->height = draw_plot(report, body->height, &body->markup);
    else
        body->height += evd_strip_paragraph(body, MARGIN, body->height, TEXT_WIDTH, "", lack);
    /* A manuscript has the coefficients and tests in its text. */
    const size_t count = body->is_paged && evd_meta_has_bubble(report) ? 0 : lines.count;
    for (size_t i = 0; i < count; i++)
        body->height +=
            evd_strip_paragraph(body, MARGIN, body->height, TEXT_WIDTH, i == 0 ? EVD_PLOT_BOLD : "", lines.items[i]);
    return (struct evd_figure){.title =
                                   evd_text_print(arena, "Bubble plot: %s", evd_meta_numbered_title(report, arena)),
                               .description = evd_text_from(lines.count > 0 ? lines.items[0] : lack),
                               .width = WIDTH};
}

void evd_meta_write_bubble(const struct evd_meta_report *report, struct evd_buffer *out) {
    struct evd_strip *body = evd_strip_new(out->arena, false);
    body->height = 2 * MARGIN + evd_plot_paragraph(&body->markup, MARGIN, MARGIN, TEXT_WIDTH, EVD_PLOT_BOLD,
                                                   evd_meta_numbered_title(report, out->arena));
    const struct evd_figure figure = draw_body(report, body);
    evd_figure_write(&figure, body, out);
}

struct evd_figure_pages evd_meta_bubble_pages(const struct evd_meta_report *report, struct evd_arena *arena) {
    struct evd_strip *body = evd_strip_new(arena, true);
    body->height = MAX_RADIUS;
    const struct evd_figure figure = draw_body(report, body);
    return evd_figure_paginate(&figure, &(struct evd_figure_part){.body = body}, 1, arena);
}
