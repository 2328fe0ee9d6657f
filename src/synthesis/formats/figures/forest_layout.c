#include "synthesis/formats/figures/forest.h"

#include "evidenced/base/arena.h"

#include <math.h>
#include <string.h>

enum {
    USUAL_WIDTH = 1050,
    MIN_LABEL_WIDTH = 150,
    MAX_LABEL_WIDTH = 220,
    MAX_ARM_NAME_WIDTH = 140,
    MIN_AXIS_LENGTH = 250,
    MAX_AXIS_LENGTH = 420,
    NARROW_MIN_LABEL_WIDTH = 110,
    NARROW_USUAL_LABEL_WIDTH = 130,
    NARROW_ARM_NAME_WIDTH = 104,
    NARROW_MIN_AXIS_LENGTH = 140,
    COMPACT_MAX_LABEL_WIDTH = 450,
    COMPACT_MAX_NAME_WIDTH = 170,
    WEIGHT_WIDTH = 60
};

static const char *format_interval(const struct evd_meta_format *format, struct evd_meta_shown shown) {
    return EVD_META_PRINT(format->arena, "[%s, %s]", evd_meta_value_text(format, shown.lower),
                          evd_meta_value_text(format, shown.upper));
}

static void fill_effect(struct evd_forest_line *line, const struct evd_meta_format *format,
                        struct evd_meta_shown shown) {
    line->estimate = evd_meta_value_text(format, shown.estimate);
    line->effect = EVD_META_PRINT(format->arena, "%s %s", line->estimate, format_interval(format, shown));
}

static void fill_arms(struct evd_forest_line *line, const struct evd_meta_format *format,
                      const struct evd_meta_data *data, bool is_sum) {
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

/* ", 8 weeks", unless the label or the subgroup's heading says so already. */
static const char *time_suffix(const struct evd_meta_report *report, size_t index, struct evd_arena *arena) {
    const struct evd_meta_row *row = &report->result->rows[index];
    const char *time = evd_meta_row_times(report, index, arena);
    if (time[0] == '\0') return ", time not stated";
    bool is_heading =
        report->result->subgroup_count > 0 && evd_text_equal_ignoring_case(row->subgroup, evd_text_from(time));
    return is_heading || row->label_has_time ? "" : EVD_META_PRINT(arena, ", %s", time);
}

static struct evd_forest_line row_line(const struct evd_meta_report *report, size_t index, bool shows_time,
                                       const struct evd_meta_format *format) {
    const struct evd_meta_row *row = &report->result->rows[index];
    const struct evd_meta_row_result *computed = &report->result->row_results[index];
    struct evd_arena *arena = format->arena;
    struct evd_forest_line line = {.effect = "Not estimable"};
    line.unmarked_label = EVD_META_PRINT(arena, "%s%s", evd_meta_name(row->label, "", arena),
                                         shows_time ? time_suffix(report, index, arena) : "");
    line.label = EVD_META_PRINT(arena, "%s%s", line.unmarked_label, evd_forest_marks(report, index, arena));
    fill_arms(&line, format, &row->data, row->experiment_count > 1);
    if (computed->effect.estimability == EVD_META_ESTIMABLE) fill_effect(&line, format, computed->shown);
    if (computed->has_weight) line.weight = evd_weight_text(computed->weight, arena);
    return line;
}

/* A row's label begins with that of its study. */
static void split_label(struct evd_forest_line *line, const struct evd_meta_row *row, struct evd_arena *arena) {
    const char *name = evd_meta_name(row->study_label, "", arena);
    const size_t end = strlen(name);
    if (end == 0 || end + strlen(", ") > strlen(line->label) || line->label[end] != ',') return;
    line->detail = line->label + end + strlen(", ");
    line->label = name;
}

/* The plot's line for a subgroup's total, or for the overall total if `subgroup` is NULL. */
static struct evd_forest_line total_line(const struct evd_meta_result *result, const struct evd_meta_subgroup *subgroup,
                                         const struct evd_meta_format *format) {
    const struct evd_meta_fit *fit = subgroup != NULL ? &subgroup->fit : &result->overall;
    struct evd_forest_line line = {.label = "", .effect = ""};
    if (!evd_forest_has_total_line(fit)) return line;
    fill_arms(&line, format, &fit->sums, true);
    line.label = subgroup != NULL ? "Subtotal" : "Total";
    if (fit->row_count == fit->study_count) /* a count of comparisons is longer, and gets a line of its own */
        line.label = EVD_META_PRINT(format->arena, "%s (%zu studies)", line.label, fit->study_count);
    line.effect = fit->status == EVD_META_NOT_CONVERGED ? "Did not converge" : "Not estimable";
    if (fit->status != EVD_META_FITTED) return line;
    fill_effect(&line, format, fit->shown);
    if (subgroup != NULL && subgroup->weight > 0) line.weight = evd_weight_text(subgroup->weight, format->arena);
    if (subgroup == NULL && !result->is_within_subgroups && !evd_meta_model_of(&result->settings)->fits_counts)
        line.weight = evd_weight_text(100, format->arena);
    if (subgroup == NULL && evd_meta_fit_predicts(fit))
        line.prediction = format_interval(format, fit->shown_prediction);
    return line;
}

/* The width in which no word of a paragraph is broken. */
static int longest_word_width(const char *text) {
    int most = 0;
    while (*text != '\0') {
        size_t size_bytes = strcspn(text, " ");
        size_bytes += text[size_bytes] == ' ';
        most = (int)fmax(most, evd_svg_text_width((struct evd_text){text, size_bytes}));
        text += size_bytes;
    }
    return most * 10 / 9 + 2;
}

struct widths {
    int name, detail; /* of the lines that have a detail */
    int label, label_word, effect, arms[2][FOREST_ARM_COLUMNS];
};

static void widen(int *width, const char *text) {
    if (text != NULL) *width = (int)fmax(*width, evd_svg_text_width(evd_text_from(text)) + FOREST_GAP);
}

static void measure_line(struct widths *widths, const struct evd_forest_line *line) {
    widths->label = (int)fmax(widths->label, evd_plot_paragraph_width(line->label));
    widths->label_word = (int)fmax(widths->label_word, longest_word_width(line->label));
    if (line->detail != NULL) {
        widths->name = (int)fmax(widths->name, fmin(evd_plot_paragraph_width(line->label), COMPACT_MAX_NAME_WIDTH));
        widths->detail = (int)fmax(widths->detail, evd_plot_paragraph_width(line->detail));
        widths->label = (int)fmax(widths->label, widths->name + widths->detail);
    }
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
    arm->width = 0;
    for (int column = 0; column < FOREST_ARM_COLUMNS; column++) {
        if (widths[column] > 0) layout->heading.arms[side][column] = headings[column];
        widen(&widths[column], layout->heading.arms[side][column]);
        arm->width += widths[column];
    }
    if (arm->width == 0) return left;
    int name_width = MAX_ARM_NAME_WIDTH;
    if (layout->columns.is_narrow)
        name_width = (int)fmin(fmax(longest_word_width(arm->name), NARROW_ARM_NAME_WIDTH), name_width);
    arm->left = left;
    arm->width = (int)fmax(arm->width, fmin(evd_plot_paragraph_width(arm->name), name_width));
    for (int column = FOREST_ARM_COLUMNS - 1, end = left + arm->width; column >= 0; column--) {
        arm->ends[column] = end;
        end -= widths[column];
    }
    return left + arm->width + FOREST_GAP / 2;
}

/* Returns the x after them. */
static int place_label_and_arms(struct evd_forest_layout *layout, struct widths *widths, int label_width) {
    int x = FOREST_MARGIN + label_width;
    layout->label_width = label_width;
    layout->name_width = (int)fmin(widths->name, label_width - fmin(widths->detail, label_width / 2.0));
    for (int side = 0; layout->columns.has_arms && side < 2; side++)
        x = place_arm(layout, side, widths->arms[side], x);
    return x;
}

static void place_columns(struct evd_forest_layout *layout, struct widths *widths) {
    const struct evd_forest_columns *columns = &layout->columns;
    int bias_columns = (int)columns->bias_count;
    int bias_width = bias_columns > 0 ? FOREST_GAP + (int)fmax(bias_columns, 2) * FOREST_BIAS_WIDTH : 0;
    int weight_width = layout->heading.weight != NULL ? WEIGHT_WIDTH : 0;
    /* In a wide fallback font, long numbers would touch an arrow. */
    widths->effect += widths->effect / (columns->is_narrow ? 20 : 10);
    int x = place_label_and_arms(
        layout, widths, (int)fmin(widths->label, columns->is_compact ? COMPACT_MAX_LABEL_WIDTH : MAX_LABEL_WIDTH));
    const int excess = x + bias_width + FOREST_MARGIN - EVD_STRIP_MAX_WIDTH;
    if (columns->is_compact && !columns->has_plot && excess > 0)
        x = place_label_and_arms(layout, widths, (int)fmax(layout->label_width - excess, MIN_LABEL_WIDTH));
    int room = (columns->is_narrow ? EVD_STRIP_MAX_WIDTH : USUAL_WIDTH) - x - FOREST_GAP - FOREST_GAP / 2 -
               widths->effect - weight_width - bias_width - FOREST_MARGIN;
    if (columns->is_narrow && columns->has_plot && room < MIN_AXIS_LENGTH) {
        /* The labels give what the axis needs, and if they are long, half of what it would like. */
        double wanted = fmax(NARROW_MIN_AXIS_LENGTH - room,
                             fmin((MIN_AXIS_LENGTH - room) / 2.0, layout->label_width - NARROW_USUAL_LABEL_WIDTH));
        if (columns->is_compact) wanted = fmax(NARROW_MIN_AXIS_LENGTH - room, 0);
        double least = fmin(fmax(widths->label_word, NARROW_MIN_LABEL_WIDTH), MIN_LABEL_WIDTH);
        int given = (int)fmin(wanted, layout->label_width - least);
        x = place_label_and_arms(layout, widths, layout->label_width - given);
        room += given;
    }
    layout->axis.length =
        (int)fmin(fmax(room, columns->is_narrow ? NARROW_MIN_AXIS_LENGTH : MIN_AXIS_LENGTH), MAX_AXIS_LENGTH);
    layout->axis.start = x + FOREST_GAP + (int)fmax(room - MAX_AXIS_LENGTH, 0);
    layout->effect_left = layout->axis.start + layout->axis.length + FOREST_GAP / 2;
    layout->effect_end = layout->effect_left + widths->effect;
    layout->weight_end = columns->has_plot ? layout->effect_end + weight_width : x;
    layout->bias_left = layout->weight_end + FOREST_GAP + (bias_columns == 1 ? FOREST_BIAS_WIDTH / 2 : 0);
    layout->width = layout->weight_end + bias_width + FOREST_MARGIN;
}

static bool is_wrapped(const struct evd_forest_layout *layout, const struct evd_forest_line *line) {
    if (line->detail == NULL) return evd_plot_paragraph_width(line->label) > layout->label_width;
    return evd_plot_paragraph_width(line->label) > layout->name_width ||
           evd_plot_paragraph_width(line->detail) > layout->label_width - layout->name_width;
}

struct evd_forest_layout evd_forest_lay_out(const struct evd_meta_report *report, struct evd_forest_columns columns,
                                            struct evd_arena *arena) {
    const struct evd_meta_result *result = report->result;
    const struct evd_meta_format format = evd_meta_format_of(result, arena);
    const struct evd_meta_measure_info *info = evd_meta_measure_info(format.measure);
    struct evd_forest_layout layout = {
        .report = report,
        .columns = columns,
        .heading = {.label = "Study", .effect = "[95% CI]"},
        .rows = EVD_NEW_ARRAY(arena, struct evd_forest_line, result->row_count),
        .subtotals = EVD_NEW_ARRAY(arena, struct evd_forest_line, result->subgroup_count),
        .total = total_line(result, NULL, &format),
        .arms = {{.name = evd_meta_name(
                      report->intervention,
                      info->has_comparator ? evd_review_sentence(report->scope, "{Treated}", arena) : "", arena)},
                 {.name = evd_meta_name(report->comparator, evd_review_sentence(report->scope, "{Untreated}", arena),
                                        arena)}},
        .axis.is_logarithmic = info->scale == EVD_META_LOG,
        .axis.is_percent = evd_meta_measure_is_proportion(info),
        .has_null = info->no_effect != NULL,
    };
    struct widths widths = {.label = MIN_LABEL_WIDTH};
    widen(&widths.effect, evd_meta_heading(result));
    measure_line(&widths, &layout.total);
    bool shows_times = evd_meta_times_differ(report, false);
    for (size_t i = 0; i < result->row_count; i++) {
        layout.rows[i] = row_line(report, i, shows_times, &format);
        if (columns.is_compact) split_label(&layout.rows[i], &result->rows[i], arena);
        if (layout.rows[i].weight != NULL) layout.heading.weight = "Weight";
        measure_line(&widths, &layout.rows[i]);
        layout.largest_weight = fmax(layout.largest_weight, result->row_results[i].weight);
    }
    for (size_t i = 0; i < result->subgroup_count; i++) {
        layout.subtotals[i] = total_line(result, &result->subgroups[i], &format);
        measure_line(&widths, &layout.subtotals[i]);
    }
    place_columns(&layout, &widths);
    for (size_t i = 0; i < result->row_count; i++)
        layout.wrapped_count += is_wrapped(&layout, &layout.rows[i]);
    evd_forest_choose_axis(&layout, arena);
    return layout;
}
