#include "formats/forest.h"

#include "evidenced/base/arena.h"

#include <math.h>

enum {
    USUAL_WIDTH = 1050,
    MIN_LABEL_WIDTH = 150,
    MAX_LABEL_WIDTH = 220,
    MAX_ARM_NAME_WIDTH = 140,
    MIN_AXIS_LENGTH = 250,
    MAX_AXIS_LENGTH = 420,
    WEIGHT_WIDTH = 60,
    PREDICTION_MIN_ROWS = 3
};

struct cell_format {
    enum evd_meta_measure measure;
    int decimals;
    struct evd_arena *arena;
};

static int compare_numbers(const void *a, const void *b) {
    return (*(const double *)a > *(const double *)b) - (*(const double *)a < *(const double *)b);
}

/* Of the rows' intervals, on the natural or the analysis scale. */
static double median_width(const struct evd_meta_result *result, bool is_natural, struct evd_arena *arena) {
    double *widths = EVD_NEW_ARRAY(arena, double, result->row_count);
    enum evd_meta_measure measure = result->settings.measure;
    size_t count = 0;
    for (size_t i = 0; i < result->row_count; i++) {
        if (result->row_results[i].effect.estimability != EVD_META_ESTIMABLE) continue;
        double lower = result->row_results[i].interval.lower, upper = result->row_results[i].interval.upper;
        widths[count++] =
            is_natural ? evd_meta_to_natural(measure, upper) - evd_meta_to_natural(measure, lower) : upper - lower;
    }
    qsort(widths, count, sizeof *widths, compare_numbers);
    return count > 0 ? widths[(count - 1) / 2] : 1;
}

/* Two, or as many as give a typical interval's width two digits. */
static int decimals_of(const struct evd_meta_result *result, struct evd_arena *arena) {
    double magnitude = floor(log10(fmax(median_width(result, true, arena), 1e-30)));
    if (result->settings.measure == EVD_META_MD && magnitude >= 2) return magnitude >= 3 ? 0 : 1;
    return (int)fmax(2, 1 - magnitude);
}

static const char *format_value(const struct cell_format *format, double effect) {
    double value = evd_meta_to_natural(format->measure, effect);
    enum evd_meta_scale scale = evd_meta_measure_info(format->measure)->scale;
    int decimals = format->decimals;
    if (scale == EVD_META_LOG && value > 0)
        decimals = (int)fmax(decimals, -floor(log10(value))); /* a ratio is never 0.00 */
    if (scale == EVD_META_LOGIT && value > 0 && value < 1)    /* nor is a proportion, or 1.00 */
        decimals = (int)fmax(decimals, -floor(log10(fmin(value, 1 - value))));
    return evd_meta_fixed(value, decimals, format->arena);
}

static const char *format_interval(const struct cell_format *format, struct evd_meta_interval interval) {
    return EVD_META_PRINT(format->arena, "[%s, %s]", format_value(format, interval.lower),
                          format_value(format, interval.upper));
}

static const char *format_effect(const struct cell_format *format, double estimate, struct evd_meta_interval interval) {
    return EVD_META_PRINT(format->arena, "%s %s", format_value(format, estimate), format_interval(format, interval));
}

static void fill_arms(struct evd_forest_line *line, const struct cell_format *format, const struct evd_meta_data *data,
                      bool is_sum) {
    for (int side = 0; side < (evd_meta_measure_info(format->measure)->has_comparator ? 2 : 1); side++) {
        const struct evd_meta_arm *arm = side == 0 ? &data->intervention : &data->comparator;
        const char **cells = line->arms[side];
        if (evd_meta_kind_has_counts(data->kind)) cells[FOREST_EVENTS] = evd_meta_number(arm->events, format->arena);
        if (data->kind == EVD_META_MEANS && !is_sum) {
            cells[FOREST_MEAN] = evd_meta_number(arm->mean, format->arena);
            cells[FOREST_SD] = evd_meta_number(arm->sd, format->arena);
        }
        if (data->kind == EVD_META_PERSON_TIME)
            cells[FOREST_TIME] = evd_meta_number(arm->time, format->arena);
        else if (arm->n > 0)
            cells[FOREST_TOTAL] = evd_meta_number(arm->n, format->arena);
    }
}

static struct evd_forest_line row_line(const struct evd_meta_result *result, size_t index,
                                       const struct cell_format *format) {
    const struct evd_meta_row *row = &result->rows[index];
    const struct evd_meta_row_result *computed = &result->row_results[index];
    struct evd_arena *arena = format->arena;
    struct evd_forest_line line = {.effect = "Not estimable"};
    line.label =
        EVD_META_PRINT(arena, "%s%s", evd_meta_name(row->label, "", arena), evd_forest_marks(result, index, arena));
    fill_arms(&line, format, &row->data, row->experiment_count > 1);
    if (computed->effect.estimability != EVD_META_ESTIMABLE) return line;
    line.effect = format_effect(format, computed->effect.estimate, computed->interval);
    if (result->overall.status == EVD_META_FITTED)
        line.weight = EVD_META_PRINT(arena, "%s%%", evd_meta_fixed(computed->weight, 1, arena));
    return line;
}

/* Of a subgroup, or of all rows if it is NULL. */
static struct evd_forest_line total_line(const struct evd_meta_result *result, const struct evd_meta_subgroup *subgroup,
                                         const struct cell_format *format) {
    const struct evd_meta_fit *fit = subgroup != NULL ? &subgroup->fit : &result->overall;
    struct evd_forest_line line = {.label = "", .effect = ""};
    if (fit->row_count < 2) return line;
    struct evd_meta_data sum = {0};
    for (size_t i = 0, added = 0; i < result->row_count; i++) {
        const struct evd_meta_row_result *row = &result->row_results[i];
        if (row->effect.estimability == EVD_META_ESTIMABLE &&
            (subgroup == NULL || subgroup == &result->subgroups[row->subgroup]))
            evd_meta_data_add(&sum, &result->rows[i].data, added++ == 0);
    }
    fill_arms(&line, format, &sum, true);
    line.label = subgroup != NULL ? "Subtotal" : "Total";
    if (fit->row_count == fit->study_count) /* a count of comparisons is longer, and gets a line of its own */
        line.label = EVD_META_PRINT(format->arena, "%s (%s)", line.label, evd_meta_count(fit, format->arena));
    line.effect = fit->status == EVD_META_NOT_CONVERGED ? "Did not converge" : "Not estimable";
    if (fit->status != EVD_META_FITTED) return line;
    line.effect = format_effect(format, fit->estimate, fit->interval);
    if (result->overall.status == EVD_META_FITTED)
        line.weight = EVD_META_PRINT(format->arena, "%s%%",
                                     evd_meta_fixed(subgroup != NULL ? subgroup->weight : 100, 1, format->arena));
    if (subgroup == NULL && fit->has_tau2 && fit->row_count >= PREDICTION_MIN_ROWS)
        line.prediction = format_interval(format, fit->prediction);
    return line;
}

struct widths {
    int label, effect, arms[2][FOREST_ARM_COLUMNS];
};

static void widen(int *width, const char *text) {
    if (text != NULL) *width = (int)fmax(*width, evd_svg_text_width(evd_text_from(text)) + FOREST_GAP);
}

static void measure_line(struct widths *widths, const struct evd_forest_line *line) {
    widths->label = (int)fmax(widths->label, evd_plot_paragraph_width(line->label));
    widen(&widths->effect, line->effect);
    widen(&widths->effect, line->prediction);
    for (int side = 0; side < 2; side++)
        for (int column = 0; column < FOREST_ARM_COLUMNS; column++)
            widen(&widths->arms[side][column], line->arms[side][column]);
}

/* Returns the x after it. */
static int place_arm(struct evd_forest_layout *layout, int side, int widths[FOREST_ARM_COLUMNS], int left) {
    static const char *const headings[FOREST_ARM_COLUMNS] = {"Events", "Mean", "SD", "Total", "Time"};
    struct evd_forest_arm *arm = &layout->arms[side];
    for (int column = 0; column < FOREST_ARM_COLUMNS; column++) {
        if (widths[column] > 0) layout->heading.arms[side][column] = headings[column];
        widen(&widths[column], layout->heading.arms[side][column]);
        arm->width += widths[column];
    }
    if (arm->width == 0) return left;
    arm->left = left;
    arm->width = (int)fmax(arm->width, fmin(evd_plot_paragraph_width(arm->name), MAX_ARM_NAME_WIDTH));
    for (int column = FOREST_ARM_COLUMNS - 1, end = left + arm->width; column >= 0; column--) {
        arm->ends[column] = end;
        end -= widths[column];
    }
    return left + arm->width + FOREST_GAP / 2;
}

static void place_columns(struct evd_forest_layout *layout, struct widths *widths) {
    int bias_columns = (int)layout->report->bias_column_count;
    int bias_width = bias_columns > 0 ? FOREST_GAP + (int)fmax(bias_columns, 2) * FOREST_BIAS_WIDTH : 0;
    layout->label_width = (int)fmin(widths->label, MAX_LABEL_WIDTH);
    int x = FOREST_MARGIN + layout->label_width;
    for (int side = 0; side < 2; side++)
        x = place_arm(layout, side, widths->arms[side], x);
    layout->axis.start = x + FOREST_GAP;
    int room =
        USUAL_WIDTH - layout->axis.start - FOREST_GAP / 2 - widths->effect - WEIGHT_WIDTH - bias_width - FOREST_MARGIN;
    layout->axis.length = (int)fmin(fmax(room, MIN_AXIS_LENGTH), MAX_AXIS_LENGTH);
    layout->axis.start += (int)fmax(room - MAX_AXIS_LENGTH, 0);
    layout->effect_left = layout->axis.start + layout->axis.length + FOREST_GAP / 2;
    layout->effect_end = layout->effect_left + widths->effect;
    layout->weight_end = layout->effect_end + WEIGHT_WIDTH;
    layout->bias_left = layout->weight_end + FOREST_GAP + (bias_columns == 1 ? FOREST_BIAS_WIDTH / 2 : 0);
    layout->width = layout->weight_end + bias_width + FOREST_MARGIN;
}

double evd_forest_axis_value(const struct evd_forest_layout *layout, double effect) {
    return layout->axis.is_logarithmic ? effect : evd_meta_to_natural(layout->report->result->settings.measure, effect);
}

static void extend(struct evd_meta_interval *range, double lower, double upper) {
    range->lower = fmin(range->lower, lower);
    range->upper = fmax(range->upper, upper);
}

/* Every estimate is on the axis. Intervals are too, unless they are so wide that they would squeeze the others. */
static void choose_range(struct evd_forest_layout *layout, struct evd_arena *arena) {
    const struct evd_meta_result *result = layout->report->result;
    struct evd_meta_interval estimates = {INFINITY, -INFINITY}, range = estimates;
    for (size_t i = 0; i < result->row_count; i++) {
        const struct evd_meta_row_result *row = &result->row_results[i];
        if (row->effect.estimability != EVD_META_ESTIMABLE) continue;
        extend(&estimates, row->effect.estimate, row->effect.estimate);
        extend(&range, row->interval.lower, row->interval.upper);
    }
    for (size_t i = 0; i <= result->subgroup_count; i++) {
        const struct evd_meta_fit *fit = i < result->subgroup_count ? &result->subgroups[i].fit : &result->overall;
        if (!evd_forest_has_diamond(fit)) continue;
        extend(&estimates, fit->estimate, fit->estimate);
        extend(&range, fit->interval.lower, fit->interval.upper);
    }
    if (layout->total.prediction != NULL)
        extend(&range, result->overall.prediction.lower, result->overall.prediction.upper);
    if (result->overall.row_count == 0) range = estimates = (struct evd_meta_interval){-1, 1};
    double reach = median_width(result, false, arena);
    range.lower = fmax(range.lower, estimates.lower - reach);
    range.upper = fmin(range.upper, estimates.upper + reach);
    if (layout->has_null) extend(&range, -range.upper / 5, -range.lower / 5);
    evd_axis_cover(&layout->axis, evd_forest_axis_value(layout, range.lower),
                   evd_forest_axis_value(layout, range.upper));
}

struct evd_forest_layout evd_forest_lay_out(const struct evd_meta_report *report, struct evd_arena *arena) {
    const struct evd_meta_result *result = report->result;
    const struct cell_format format = {
        .measure = result->settings.measure, .decimals = decimals_of(result, arena), .arena = arena};
    const struct evd_meta_measure_info *info = evd_meta_measure_info(format.measure);
    struct evd_forest_layout layout = {
        .report = report,
        .heading = {.label = "Study", .effect = "[95% CI]", .weight = "Weight"},
        .rows = EVD_NEW_ARRAY(arena, struct evd_forest_line, result->row_count),
        .subtotals = EVD_NEW_ARRAY(arena, struct evd_forest_line, result->subgroup_count),
        .total = total_line(result, NULL, &format),
        .arms = {{.name = evd_meta_name(report->intervention, info->has_comparator ? "Intervention" : "", arena)},
                 {.name = evd_meta_name(report->comparator, "Comparator", arena)}},
        .axis.is_logarithmic = info->scale == EVD_META_LOG,
        .has_null = info->has_comparator || format.measure == EVD_META_CORRELATION,
    };
    struct widths widths = {.label = MIN_LABEL_WIDTH};
    widen(&widths.effect, info->heading);
    measure_line(&widths, &layout.total);
    for (size_t i = 0; i < result->row_count; i++) {
        layout.rows[i] = row_line(result, i, &format);
        measure_line(&widths, &layout.rows[i]);
        layout.largest_weight = fmax(layout.largest_weight, result->row_results[i].weight);
    }
    for (size_t i = 0; i < result->subgroup_count; i++) {
        layout.subtotals[i] = total_line(result, &result->subgroups[i], &format);
        measure_line(&widths, &layout.subtotals[i]);
    }
    place_columns(&layout, &widths);
    choose_range(&layout, arena);
    return layout;
}
