#include "evidenced/base/array.h"
#include "evidenced/synthesis/domain/manuscript/meta_text.h"
#include "evidenced/synthesis/domain/manuscript/results/figure_notes.h"
#include "evidenced/synthesis/domain/manuscript/results/plot_notes.h"
#include "evidenced/synthesis/domain/manuscript/results/small_studies.h"
#include "evidenced/synthesis/formats/figures/meta_plots.h"
#include "synthesis/formats/figures/plot.h"
#include "synthesis/formats/figures/strip.h"
#include "synthesis/formats/figures/svg_text.h"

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
    RADIUS = 4,
    SWATCH = 12,
    KEY_WIDTH = PLOT_WIDTH / 4
};

/* Each lies within `z` standard errors of no effect, and is drawn over the one before it. */
static const struct {
    double z;
    const char *label, *colour;
} contours[] = {{INFINITY, "p < 0.01", "#f1f1f1"},
                {2.5758293035489, "p 0.01 to 0.05", "#dcdcdc"},
                {EVD_META_Z_95, "p 0.05 to 0.10", "#bdbdbd"},
                {1.6448536269515, "p > 0.10", "#fff"}};

struct axes {
    struct evd_axis effect, se;
};

/* Without imputed rows unless trim and fill is done. */
static struct evd_trim_fill trim_fill_of(const struct evd_meta_report *report) {
    const bool is_chosen = report->small_studies != NULL && report->result->settings.asymmetry.has_trim_fill;
    return is_chosen ? report->small_studies->trim_fill : (struct evd_trim_fill){0};
}

static double largest_se_of(const struct axes *axes) {
    return axes->se.ticks[axes->se.tick_count - 1];
}

static struct axes choose_axes(const struct evd_meta_report *report, int top) {
    const struct evd_meta_result *result = report->result;
    const struct evd_trim_fill trim_fill = trim_fill_of(report);
    struct axes axes = {
        .effect = {.start = LEFT,
                   .length = PLOT_WIDTH,
                   .is_logarithmic = evd_meta_measure_info(result->settings.measure)->scale == EVD_META_LOG,
                   .is_logit = evd_meta_measure_info(result->settings.measure)->scale == EVD_META_LOGIT},
        .se = {.start = top, .length = PLOT_HEIGHT},
    };
    double centre = result->overall.estimate, largest_se = 0, reach = 0;
    for (size_t i = 0; i < result->total_row_count; i++) {
        const struct evd_meta_effect *effect = &result->total_row_results[i].effect;
        if (effect->estimability != EVD_META_ESTIMABLE) continue;
        largest_se = fmax(largest_se, result->total_row_results[i].funnel_se);
        reach = fmax(reach, fabs(effect->estimate - centre));
    }
    for (size_t i = 0; i < trim_fill.filled_count; i++)
        reach = fmax(reach, fabs(trim_fill.filled[i].estimate - centre));
    evd_axis_cover(&axes.se, 0, largest_se);
    reach = fmax(reach, EVD_META_Z_95 * largest_se_of(&axes));
    const double apex = evd_funnel_has_contours(result) ? 0 : centre;
    evd_axis_cover_all(&axes.effect, fmin(centre - reach, apex), fmax(centre + reach, apex));
    return axes;
}

static const char *se_title(const struct evd_meta_result *result, const struct axes *axes) {
    if (result->egger.is_corrected) return "Standard error at an SMD of 0";
    if (axes->effect.is_logit) return "Standard error of the logit";
    return axes->effect.is_logarithmic ? "Standard error of the logarithm" : "Standard error";
}

/* A triangle below no effect, cut off where its sides leave the plot. */
static void draw_contour(const struct axes *axes, double z, const char *colour, struct evd_buffer *out) {
    const struct evd_axis *effect = &axes->effect;
    const double largest = largest_se_of(axes), left = evd_axis_position(effect, -z * largest),
                 right = evd_axis_position(effect, z * largest);
    const int top = axes->se.start, bottom = top + PLOT_HEIGHT;
    evd_buffer_print(out, "<path d=\"M%.1f %dL%.1f %.1fV%dH%.1fV%.1fZ\" fill=\"%s\"/>\n", evd_axis_position(effect, 0),
                     top, left, evd_axis_position(&axes->se, -effect->ticks[0] / z), bottom, right,
                     evd_axis_position(&axes->se, effect->ticks[effect->tick_count - 1] / z), colour);
}

/* Returns its height. */
static int draw_contour_key(int y, struct evd_buffer *out) {
    const size_t count = EVD_COUNT_OF(contours);
    for (size_t i = 0; i < count; i++) {
        const int x = LEFT + (int)(count - 1 - i) * KEY_WIDTH;
        evd_buffer_print(out, "<rect x=\"%d\" y=\"%d\" width=\"%d\" height=\"%d\" fill=\"%s\" stroke=\"#555\"/>\n", x,
                         y + (EVD_SVG_LINE_HEIGHT - SWATCH) / 2, SWATCH, SWATCH, contours[i].colour);
        evd_plot_text(out, x + SWATCH + GAP, y, "", contours[i].label);
    }
    return EVD_SVG_LINE_HEIGHT + GAP;
}

static void draw_filled(const struct evd_meta_report *report, const struct axes *axes, struct evd_buffer *out) {
    const struct evd_trim_fill fit = trim_fill_of(report);
    if (fit.filled_count == 0) return;
    evd_buffer_print(out, "<path d=\"M%.1f %dv%d\" stroke=\"#000\" stroke-dasharray=\"1 3\"/>\n",
                     evd_axis_position(&axes->effect, fit.estimate), axes->se.start, PLOT_HEIGHT);
    for (size_t i = 0; i < fit.filled_count; i++)
        evd_buffer_print(out, "<circle cx=\"%.1f\" cy=\"%.1f\" r=\"%d\" fill=\"#fff\" stroke=\"#000\"/>\n",
                         evd_axis_position(&axes->effect, fit.filled[i].estimate),
                         evd_axis_position(&axes->se, report->result->total_row_results[fit.filled[i].row].funnel_se),
                         RADIUS);
}

static const char *key_of(const struct evd_meta_report *report, struct evd_arena *arena) {
    return EVD_META_PRINT(arena, "%s%s%s", EVD_NOTE_FUNNEL_KEY,
                          evd_funnel_has_contours(report->result) ? " " EVD_NOTE_FUNNEL_CONTOURS : "",
                          trim_fill_of(report).filled_count > 0 ? " " EVD_NOTE_FUNNEL_FILLED : "");
}

static void draw_frame(const struct axes *axes, double centre, const char *title, struct evd_buffer *out) {
    int top = axes->se.start, bottom = top + PLOT_HEIGHT;
    double margin = EVD_META_Z_95 * largest_se_of(axes), x = evd_axis_position(&axes->effect, centre);
    evd_buffer_print(out,
                     "<path d=\"M%.1f %dL%.1f %dL%.1f %d\" fill=\"none\" stroke=\"#555\" stroke-dasharray=\"4 3\"/>\n",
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
    const struct axes axes = choose_axes(report, top);
    for (size_t i = 0; evd_funnel_has_contours(result) && i < EVD_COUNT_OF(contours); i++)
        draw_contour(&axes, contours[i].z, contours[i].colour, out);
    draw_frame(&axes, result->overall.estimate, se_title(result, &axes), out);
    draw_filled(report, &axes, out);
    for (size_t i = 0; i < result->total_row_count; i++) {
        const struct evd_meta_effect *effect = &result->total_row_results[i].effect;
        if (effect->estimability != EVD_META_ESTIMABLE) continue;
        evd_plot_point(out, result->total_rows == result->rows ? i : SIZE_MAX,
                       evd_meta_name(result->total_rows[i].label, "", out->arena),
                       evd_axis_position(&axes.effect, effect->estimate),
                       evd_axis_position(&axes.se, result->total_row_results[i].funnel_se), RADIUS);
    }
    const char *title = evd_meta_scale_title(report, axes.effect.is_logarithmic || axes.effect.is_logit, out->arena);
    int y = top + PLOT_HEIGHT + EVD_AXIS_HEIGHT;
    y += evd_plot_paragraph(out, LEFT + PLOT_WIDTH / 2.0, y, PLOT_WIDTH, EVD_PLOT_MIDDLE EVD_PLOT_BOLD, title) + GAP;
    if (evd_funnel_has_contours(result)) y += draw_contour_key(y, out);
    return y + evd_plot_paragraph(out, MARGIN, y, TEXT_WIDTH, "", key_of(report, out->arena));
}

static struct evd_text description_of(const struct evd_meta_report *report, struct evd_arena *arena) {
    const struct evd_text note = evd_meta_funnel_note(report->result, arena);
    if (report->small_studies == NULL) return note;
    const struct evd_text tests = evd_small_studies_text(report->result, report->small_studies, arena),
                          cautions =
                              report->omits_cautions ? EVD_TEXT("") : evd_small_studies_cautions(report->result, arena);
    return evd_text_print(arena, "%s%s" EVD_TEXT_FMT "%s" EVD_TEXT_FMT, note.bytes, tests.size_bytes > 0 ? " " : "",
                          EVD_TEXT_ARG(tests), cautions.size_bytes > 0 ? " " : "", EVD_TEXT_ARG(cautions));
}

static struct evd_figure figure_of(const struct evd_meta_report *report, struct evd_arena *arena) {
    return (struct evd_figure){.title =
                                   evd_text_print(arena, "Funnel plot: %s", evd_meta_numbered_title(report, arena)),
                               .description = description_of(report, arena),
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
                                                   evd_meta_numbered_title(report, out->arena));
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
