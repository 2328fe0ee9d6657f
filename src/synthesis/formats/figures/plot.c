#include "synthesis/formats/figures/plot.h"

#include "evidenced/synthesis/domain/manuscript/meta_text.h"

#include <assert.h>
#include <float.h>
#include <math.h>
#include <stdlib.h>

enum { INTERVALS = 6, TICK_LENGTH = 5, LABEL_GAP = 6, TITLE_MARGIN = 16 };
static const double LOGARITHMIC_END = 30 * M_LN10, LINEAR_END = 1e99, LOGIT_END = 11.5; /* 0.001% */

void evd_plot_text(struct evd_buffer *out, double x, int y, const char *attributes, const char *text) {
    if (text[0] == '\0') return;
    evd_buffer_print(out, "<text x=\"%d\" y=\"%d\"%s>", (int)round(x), y + EVD_SVG_FONT_SIZE, attributes);
    evd_svg_escape(evd_text_from(text), out);
    evd_buffer_add_text(out, EVD_TEXT("</text>"));
}

int evd_plot_paragraph(struct evd_buffer *out, double x, int y, int width, const char *attributes, const char *text) {
    evd_buffer_print(out, "<g transform=\"translate(%d %d)\"%s>", (int)round(x), y, attributes);
    struct evd_svg_block block = {.markup = *out, .width = evd_plot_text_room(width)};
    evd_svg_paragraph(&block, 0, evd_text_from(text), "");
    *out = block.markup;
    evd_buffer_add_text(out, EVD_TEXT("</g>"));
    return block.height;
}

void evd_plot_place(struct evd_buffer *out, const struct evd_svg_block *block, int x, int y, const char *attributes) {
    evd_buffer_print(out, "<g transform=\"translate(%d %d)\"%s>" EVD_TEXT_FMT "</g>\n", x, y, attributes,
                     EVD_TEXT_ARG(evd_buffer_text(&block->markup)));
}

int evd_plot_paragraph_width(const char *text) {
    return evd_svg_text_width(evd_text_from(text)) * 10 / 9 + 2;
}

/* The series 1, 2, 5, 10, 20, in both directions from 1 at index 0. */
static double round_number(int index) {
    static const double digits[] = {1, 2, 5};
    int digit = (index % 3 + 3) % 3;
    return digits[digit] * pow(10, (index - digit) / 3.0);
}

static int round_index_above(double number) {
    assert(number > 0);
    int index = 3 * (int)floor(log10(number));
    while (round_number(index) < number)
        index++;
    return index;
}

static void add_tick(struct evd_axis *axis, double value) {
    assert(axis->tick_count < EVD_AXIS_MAX_TICKS);
    axis->ticks[axis->tick_count++] = value;
}

static void add_multiples(struct evd_axis *axis, double low, double high, double step) {
    for (int64_t i = (int64_t)floor(low / step + 1e-9); i <= (int64_t)ceil(high / step - 1e-9); i++)
        add_tick(axis, (double)i * step);
}

static void cover_linearly(struct evd_axis *axis, double low, double high) {
    high = fmax(high, low + fmax(fabs(low) * 1e-5, 1e-30)); /* labels could not show a narrower range */
    add_multiples(axis, low, high, round_number(round_index_above((high - low) / INTERVALS)));
}

static void cover_logarithmically(struct evd_axis *axis, double low, double high) {
    double decades = (high - low) / M_LN10;
    if (decades > 2.2) {
        add_multiples(axis, low, high, ceil(decades / INTERVALS) * M_LN10);
    } else if (decades > 0.5) {
        for (int i = round_index_above(exp(low)) - 1; i <= round_index_above(exp(high)); i++)
            add_tick(axis, log(round_number(i)));
    } else {
        cover_linearly(axis, exp(low), exp(high));
        for (size_t i = 0; i < axis->tick_count; i++)
            axis->ticks[i] = log(axis->ticks[i]);
    }
}

static double proportion_of(double logit) {
    return 1 / (1 + exp(-logit));
}

/* The logits of 50%, 80%, 90%, 95%, 98%, 99% and so on, or with `is_coarse` of 50%, 90%, 99%. Mirrored below index 0.
 */
static double round_logit(int index, bool is_coarse) {
    const int steps = abs(index);
    const double rest = round_number(is_coarse && steps > 0 ? -3 * steps : -1 - steps);
    return copysign(log((1 - rest) / rest), index);
}

static void cover_logits(struct evd_axis *axis, double low, double high) {
    if (high - low < 2) {
        cover_linearly(axis, proportion_of(low), proportion_of(high));
        const bool has_logits = axis->ticks[0] > 0 && axis->ticks[axis->tick_count - 1] < 1 - 1e-9;
        for (size_t i = 0; has_logits && i < axis->tick_count; i++)
            axis->ticks[i] = log(axis->ticks[i] / (1 - axis->ticks[i]));
        if (has_logits) return;
        axis->tick_count = 0;
    }
    const bool is_coarse = high - low > 7;
    int index = 0;
    while (round_logit(index + 1, is_coarse) <= low)
        index++;
    while (round_logit(index, is_coarse) > low)
        index--;
    add_tick(axis, round_logit(index, is_coarse));
    do
        add_tick(axis, round_logit(++index, is_coarse));
    while (round_logit(index, is_coarse) < high);
}

void evd_axis_cover(struct evd_axis *axis, double low, double high) {
    const double end = axis->is_logarithmic ? LOGARITHMIC_END : axis->is_logit ? LOGIT_END : LINEAR_END;
    low = fmin(fmax(low, -end), end);
    high = fmax(fmin(high, end), low);
    axis->tick_count = 0;
    if (axis->is_logarithmic)
        cover_logarithmically(axis, low, high);
    else if (axis->is_logit)
        cover_logits(axis, low, high);
    else
        cover_linearly(axis, low, high);
    assert(axis->tick_count >= 2 && isfinite(axis->ticks[0]));
}

void evd_axis_cover_all(struct evd_axis *axis, double low, double high) {
    if (low < -LOGARITHMIC_END || high > LOGARITHMIC_END) axis->is_logarithmic = false;
    if (low < -LOGIT_END || high > LOGIT_END) axis->is_logit = false;
    evd_axis_cover(axis, low, high);
}

void evd_axis_trim(struct evd_axis *axis, double low, double high) {
    assert(low < high && axis->tick_count >= 2);
    const struct evd_axis round = *axis;
    double margin = (high - low) / 12; /* a tick any nearer to an end would crowd its label */
    axis->tick_count = 0;
    add_tick(axis, low);
    for (size_t i = 1; i + 1 < round.tick_count; i++)
        if (round.ticks[i] > low + margin && round.ticks[i] < high - margin) add_tick(axis, round.ticks[i]);
    add_tick(axis, high);
}

double evd_axis_value(const struct evd_axis *axis, double natural) {
    return axis->is_logarithmic ? log(fmax(natural, DBL_MIN)) : natural;
}

static double fraction_of(const struct evd_axis *axis, double value) {
    return (value - axis->ticks[0]) / (axis->ticks[axis->tick_count - 1] - axis->ticks[0]);
}

double evd_axis_position(const struct evd_axis *axis, double value) {
    return axis->start + axis->length * fmin(fmax(fraction_of(axis, value), 0), 1);
}

int evd_axis_side(const struct evd_axis *axis, double value) {
    double fraction = fraction_of(axis, value);
    return (fraction > 1 + 1e-9) - (fraction < -1e-9);
}

static const char *tick_label(const struct evd_axis *axis, size_t tick, struct evd_arena *arena) {
    if (axis->is_logit) return EVD_META_PRINT(arena, "%.8g%%", 100 * proportion_of(axis->ticks[tick]));
    if (axis->is_percent) return EVD_META_PRINT(arena, "%s%%", evd_meta_number(100 * axis->ticks[tick], arena));
    return evd_meta_number(axis->is_logarithmic ? exp(axis->ticks[tick]) : axis->ticks[tick], arena);
}

void evd_axis_draw(const struct evd_axis *axis, int y, struct evd_buffer *out) {
    const char *labels[EVD_AXIS_MAX_TICKS];
    size_t origin = 0, stride = 1; /* where labels would touch, every other is left out, but not that of no effect */
    double previous_end = -INFINITY;
    evd_buffer_print(out, "<path stroke=\"#000\" d=\"M%d %d.5h%d", axis->start, y, axis->length);
    for (size_t i = 0; i < axis->tick_count; i++) {
        labels[i] = tick_label(axis, i, out->arena);
        double x = evd_axis_position(axis, axis->ticks[i]), half = evd_svg_text_width(evd_text_from(labels[i])) / 2.0;
        if (x - half < previous_end + LABEL_GAP) stride = 2;
        if (fabs(axis->ticks[i]) < fabs(axis->ticks[origin])) origin = i;
        previous_end = x + half;
        evd_buffer_print(out, "M%.1f %dv%d", x, y, TICK_LENGTH);
    }
    evd_buffer_add_text(out, EVD_TEXT("\"/>\n"));
    for (size_t i = origin % stride; i < axis->tick_count; i += stride)
        evd_plot_text(out, evd_axis_position(axis, axis->ticks[i]), y + LABEL_GAP, EVD_PLOT_MIDDLE, labels[i]);
}

void evd_axis_draw_vertical(const struct evd_axis *axis, int x, const char *title, struct evd_buffer *out) {
    evd_buffer_print(out, "<path stroke=\"#000\" d=\"M%d.5 %dv%d", x, axis->start, axis->length);
    for (size_t i = 0; i < axis->tick_count; i++)
        evd_buffer_print(out, "M%d %.1fh-%d", x, evd_axis_position(axis, axis->ticks[i]), TICK_LENGTH);
    evd_buffer_add_text(out, EVD_TEXT("\"/>\n"));
    for (size_t i = 0; i < axis->tick_count; i++)
        evd_plot_text(out, x - TICK_LENGTH - LABEL_GAP,
                      (int)evd_axis_position(axis, axis->ticks[i]) - EVD_SVG_LINE_HEIGHT / 2, EVD_PLOT_END,
                      tick_label(axis, i, out->arena));
    evd_plot_text(out, -(axis->start + axis->length / 2.0), TITLE_MARGIN,
                  " transform=\"rotate(-90)\"" EVD_PLOT_MIDDLE EVD_PLOT_BOLD, title);
}

void evd_plot_point(struct evd_buffer *out, size_t row, const char *label, double x, double y, double radius) {
    evd_buffer_print(out, "<g%s><title>", row == SIZE_MAX ? "" : EVD_META_PRINT(out->arena, " data-row=\"%zu\"", row));
    evd_svg_escape(evd_text_from(label), out);
    evd_buffer_print(out,
                     "</title><circle cx=\"%.1f\" cy=\"%.1f\" r=\"%.1f\" fill=\"" EVD_PLOT_COLOUR
                     "\" fill-opacity=\".7\" stroke=\"#000\"/></g>\n",
                     x, y, radius);
}
