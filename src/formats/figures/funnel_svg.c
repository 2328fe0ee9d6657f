#include "evidenced/domain/manuscript/meta_text.h"
#include "evidenced/domain/manuscript/results/figure_notes.h"
#include "evidenced/domain/manuscript/results/plot_notes.h"
#include "evidenced/formats/figures/meta_plots.h"
#include "formats/figures/plot.h"
#include "formats/figures/strip.h"
#include "formats/figures/svg_text.h"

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
    RADIUS = 4
};

struct axes {
    struct evd_axis effect, se;
};

static struct axes choose_axes(const struct evd_meta_result *result, int top) {
    struct axes axes = {
        .effect = {.start = LEFT,
                   .length = PLOT_WIDTH,
                   .is_logarithmic = evd_meta_measure_info(result->settings.measure)->scale == EVD_META_LOG},
        .se = {.start = top, .length = PLOT_HEIGHT},
    };
    double centre = result->overall.estimate, largest_se = 0, reach = 0;
    for (size_t i = 0; i < result->total_row_count; i++) {
        const struct evd_meta_effect *effect = &result->total_row_results[i].effect;
        if (effect->estimability != EVD_META_ESTIMABLE) continue;
        largest_se = fmax(largest_se, result->total_row_results[i].funnel_se);
        reach = fmax(reach, fabs(effect->estimate - centre));
    }
    evd_axis_cover(&axes.se, 0, largest_se);
    reach = fmax(reach, EVD_META_Z_95 * axes.se.ticks[axes.se.tick_count - 1]);
    evd_axis_cover_all(&axes.effect, centre - reach, centre + reach);
    return axes;
}

static const char *se_title(const struct evd_meta_result *result, const struct axes *axes) {
    if (result->egger.is_corrected) return "Standard error from the group sizes";
    return axes->effect.is_logarithmic ? "Standard error of the logarithm" : "Standard error";
}

static void draw_frame(const struct axes *axes, double centre, const char *title, struct evd_buffer *out) {
    int top = axes->se.start, bottom = top + PLOT_HEIGHT;
    double margin = EVD_META_Z_95 * axes->se.ticks[axes->se.tick_count - 1],
           x = evd_axis_position(&axes->effect, centre);
    evd_buffer_print(
        out, "<path d=\"M%.1f %dL%.1f %dL%.1f %d\" fill=\"#f0f0f0\" stroke=\"#555\" stroke-dasharray=\"4 3\"/>\n",
        evd_axis_position(&axes->effect, centre - margin), bottom, x, top,
        evd_axis_position(&axes->effect, centre + margin), bottom);
    evd_buffer_print(out, "<path d=\"M%.1f %dV%d\" stroke=\"#000\"/>\n", x, top, bottom);
    evd_axis_draw_vertical(&axes->se, LEFT, title, out);
    evd_axis_draw(&axes->effect, bottom, out);
}

/* Returns the y below it. */
static int draw_plot(const struct evd_meta_report *report, int top, struct evd_buffer *out) {
    const struct evd_meta_result *result = report->result;
    assert(result->overall.status == EVD_META_FITTED);
    const struct axes axes = choose_axes(result, top);
    draw_frame(&axes, result->overall.estimate, se_title(result, &axes), out);
    for (size_t i = 0; i < result->total_row_count; i++) {
        const struct evd_meta_effect *effect = &result->total_row_results[i].effect;
        if (effect->estimability != EVD_META_ESTIMABLE) continue;
        evd_plot_point(out, result->total_rows == result->rows ? i : SIZE_MAX,
                       evd_meta_name(result->total_rows[i].label, "", out->arena),
                       evd_axis_position(&axes.effect, effect->estimate),
                       evd_axis_position(&axes.se, result->total_row_results[i].funnel_se), RADIUS);
    }
    const char *title = evd_meta_scale_title(report, axes.effect.is_logarithmic, out->arena);
    int y = top + PLOT_HEIGHT + EVD_AXIS_HEIGHT;
    y += evd_plot_paragraph(out, LEFT + PLOT_WIDTH / 2.0, y, PLOT_WIDTH, EVD_PLOT_MIDDLE EVD_PLOT_BOLD, title) + GAP;
    return y + evd_plot_paragraph(out, MARGIN, y, TEXT_WIDTH, "", EVD_NOTE_FUNNEL_KEY);
}

static struct evd_figure figure_of(const struct evd_meta_report *report, struct evd_arena *arena) {
    return (struct evd_figure){.title = evd_text_print(arena, "Funnel plot: %s", evd_meta_title(report, arena)),
                               .description = evd_meta_funnel_note(report->result, arena),
                               .width = WIDTH};
}

static void draw_body(const struct evd_meta_report *report, struct evd_text description, struct evd_strip *body) {
    if (report->result->has_funnel) body->height = draw_plot(report, body->height, &body->markup);
    body->height += evd_strip_paragraph(body, MARGIN, body->height, TEXT_WIDTH, "", description.bytes);
}

void evd_meta_write_funnel(const struct evd_meta_report *report, struct evd_buffer *out) {
    const struct evd_figure figure = figure_of(report, out->arena);
    struct evd_strip *body = evd_strip_new(out->arena, false);
    body->height = 2 * MARGIN + evd_plot_paragraph(&body->markup, MARGIN, MARGIN, TEXT_WIDTH, EVD_PLOT_BOLD,
                                                   evd_meta_title(report, out->arena));
    draw_body(report, figure.description, body);
    evd_figure_write(&figure, body, out);
}

struct evd_figure_pages evd_meta_funnel_pages(const struct evd_meta_report *report, struct evd_arena *arena) {
    const struct evd_figure figure = figure_of(report, arena);
    struct evd_strip *body = evd_strip_new(arena, true);
    body->height = GAP;
    draw_body(report, figure.description, body);
    return evd_figure_paginate(&figure, &(struct evd_figure_part){.body = body}, 1, arena);
}
