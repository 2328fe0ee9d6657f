#include "synthesis/formats/figures/forest.h"

#include "evidenced/synthesis/domain/manuscript/conclusion_text.h"
#include "evidenced/synthesis/domain/manuscript/meta_sentences.h"
#include "evidenced/synthesis/domain/manuscript/results/figure_notes.h"
#include "evidenced/synthesis/domain/manuscript/results/plot_notes.h"
#include "evidenced/synthesis/formats/figures/meta_plots.h"
#include "synthesis/formats/figures/bias_svg.h"

#include <assert.h>
#include <math.h>
#include <string.h>

enum {
    LINE = EVD_SVG_LINE_HEIGHT,
    MIDDLE = FOREST_ROW_HEIGHT / 2,
    MIN_SQUARE = 4,
    UNWEIGHTED_SQUARE = 7,
    MAX_SQUARE = 15,
    DIAMOND = 7,
    ARROW = 6
};

struct drawing {
    const struct evd_forest_layout *layout;
    const struct evd_meta_result *result;
    struct evd_strip *strip;
    struct evd_buffer *out; /* the strip's markup */
    int y;                  /* the top of the next line */
};

static struct drawing drawing_on(struct evd_strip *strip, const struct evd_forest_layout *layout) {
    return (struct drawing){
        .layout = layout, .result = layout->report->result, .strip = strip, .out = &strip->markup, .y = strip->height};
}

static double x_of(const struct drawing *drawing, double value) {
    return evd_axis_position(&drawing->layout->axis, evd_axis_value(&drawing->layout->axis, value));
}

static int side_of(const struct drawing *drawing, double value) {
    return evd_axis_side(&drawing->layout->axis, evd_axis_value(&drawing->layout->axis, value));
}

static void draw_cell(struct drawing *drawing, int end, const char *text) {
    if (text != NULL) evd_plot_text(drawing->out, end, drawing->y + FOREST_ROW_PADDING, EVD_PLOT_END, text);
}

static void begin_part(struct drawing *drawing, const char *name, int left, int width) {
    evd_buffer_print(
        drawing->out,
        "<g data-part=\"%s\"><rect x=\"%d\" y=\"%d\" width=\"%d\" height=\"%d\" fill=\"#fff\" fill-opacity=\"0\"/>",
        name, left + FOREST_GAP / 3, drawing->y, width, FOREST_ROW_HEIGHT);
}

static void end_group(struct drawing *drawing) {
    evd_buffer_add_text(drawing->out, EVD_TEXT("</g>\n"));
}

static void draw_arm(struct drawing *drawing, const struct evd_forest_line *line, int side, bool is_row) {
    const struct evd_forest_arm *arm = &drawing->layout->arms[side];
    bool is_part = is_row && (line->arms[side][FOREST_TOTAL] != NULL || line->arms[side][FOREST_TIME] != NULL);
    if (is_part) begin_part(drawing, side == 0 ? "intervention" : "comparator", arm->left, arm->width);
    for (int column = 0; column < FOREST_ARM_COLUMNS; column++)
        draw_cell(drawing, arm->ends[column], line->arms[side][column]);
    if (is_part) end_group(drawing);
}

/* Returns its height. */
static int draw_label(struct drawing *drawing, const struct evd_forest_line *line) {
    const struct evd_forest_layout *layout = drawing->layout;
    const int y = drawing->y + FOREST_ROW_PADDING;
    if (line->detail == NULL)
        return evd_plot_paragraph(drawing->out, FOREST_MARGIN, y, layout->label_width, "", line->label);
    const int name_height = line->label[0] == '\0' ? 0
                                                   : evd_plot_paragraph(drawing->out, FOREST_MARGIN, y,
                                                                        layout->name_width, "", line->label);
    return (int)fmax(name_height, evd_plot_paragraph(drawing->out, FOREST_MARGIN + layout->name_width, y,
                                                     layout->label_width - layout->name_width, "", line->detail));
}

/* Returns the line's height. */
static int draw_cells(struct drawing *drawing, const struct evd_forest_line *line, bool is_row) {
    const struct evd_forest_layout *layout = drawing->layout;
    const int height = draw_label(drawing, line);
    for (int side = 0; layout->columns.has_arms && side < 2; side++)
        draw_arm(drawing, line, side, is_row);
    if (!layout->columns.has_plot) return height + 2 * FOREST_ROW_PADDING;
    if (is_row) begin_part(drawing, "effect", layout->effect_left, layout->effect_end - layout->effect_left);
    draw_cell(drawing, layout->effect_end, line->effect);
    if (is_row) end_group(drawing);
    draw_cell(drawing, layout->weight_end, line->weight);
    return height + 2 * FOREST_ROW_PADDING;
}

static void draw_arrow(struct drawing *drawing, double limit, int side) {
    evd_buffer_print(drawing->out, "<path d=\"M%.1f %d.5v-4l%d 4l%d 4z\"/>", x_of(drawing, limit), drawing->y + MIDDLE,
                     side * ARROW, -side * ARROW);
}

static void draw_arrows(struct drawing *drawing, struct evd_meta_shown shown) {
    if (side_of(drawing, shown.lower) < 0) draw_arrow(drawing, shown.lower, -1);
    if (side_of(drawing, shown.upper) > 0) draw_arrow(drawing, shown.upper, 1);
}

static void draw_interval(struct drawing *drawing, struct evd_meta_shown shown, const char *stroke) {
    evd_buffer_print(drawing->out, "<path d=\"M%.1f %d.5H%.1f\" %s/>", x_of(drawing, shown.lower), drawing->y + MIDDLE,
                     x_of(drawing, shown.upper), stroke);
    draw_arrows(drawing, shown);
}

static int bias_centre(const struct evd_forest_layout *layout, size_t column) {
    return layout->bias_left + (int)column * FOREST_BIAS_WIDTH + FOREST_BIAS_WIDTH / 2;
}

/* What a compact layout saves above a row, and again below it. A traffic light is higher than a line of text. */
static int saved_padding(const struct evd_forest_columns *columns) {
    if (!columns->is_compact) return 0;
    return columns->bias_count > 0 ? 1 : FOREST_ROW_PADDING;
}

static void draw_row(struct drawing *drawing, size_t index, const struct evd_forest_line *line) {
    const struct evd_forest_layout *layout = drawing->layout;
    const struct evd_meta_row_result *row = &drawing->result->row_results[index];
    const enum evd_judgement *judgements = drawing->result->rows[index].judgements;
    evd_strip_break(drawing->strip, drawing->y);
    drawing->y -= saved_padding(&layout->columns);
    evd_buffer_print(drawing->out, "<g data-row=\"%zu\">", index);
    int height = draw_cells(drawing, line, true);
    if (layout->columns.has_plot && row->effect.estimability == EVD_META_ESTIMABLE) {
        double side = row->weight > 0 ? fmax(MIN_SQUARE, MAX_SQUARE * sqrt(row->weight / layout->largest_weight))
                                      : UNWEIGHTED_SQUARE;
        if (row->weight < 0) side = MIN_SQUARE;
        if (side_of(drawing, row->shown.estimate) == 0)
            evd_buffer_print(
                drawing->out,
                "<rect x=\"%.1f\" y=\"%.1f\" width=\"%.1f\" height=\"%.1f\" fill=\"" EVD_PLOT_COLOUR "\"/>",
                x_of(drawing, row->shown.estimate) - side / 2, drawing->y + (FOREST_ROW_HEIGHT - side) / 2, side, side);
        draw_interval(drawing, row->shown, "stroke=\"#000\"");
    }
    for (size_t i = 0; i < layout->columns.bias_count; i++) {
        enum evd_judgement judgement =
            judgements == NULL ? EVD_JUDGEMENT_NONE : judgements[layout->columns.bias_first + i];
        if (judgement == EVD_JUDGEMENT_NONE)
            evd_plot_text(drawing->out, bias_centre(layout, i), drawing->y + FOREST_ROW_PADDING, EVD_PLOT_MIDDLE, "·");
        else
            evd_bias_draw_light(drawing->out, judgement, bias_centre(layout, i), drawing->y + MIDDLE);
    }
    end_group(drawing);
    drawing->y += height - saved_padding(&layout->columns);
}

/* Across the columns left of the axis. */
static void draw_remark(struct drawing *drawing, const char *attributes, const char *text) {
    drawing->y +=
        evd_plot_paragraph(drawing->out, FOREST_MARGIN, drawing->y, drawing->layout->axis.start, attributes, text);
}

/* Is the number outside the interval? One that is printed like the nearest limit counts as inside. */
static bool is_outside(double number, struct evd_meta_interval interval, struct evd_arena *arena) {
    if (number >= interval.lower && number <= interval.upper) return false;
    const double limit = number < interval.lower ? interval.lower : interval.upper;
    return !evd_text_equal(evd_text_from(evd_meta_significant(number, arena)),
                           evd_text_from(evd_meta_significant(limit, arena)));
}

static void draw_variance(struct drawing *drawing, const struct evd_meta_fit *fit) {
    struct evd_arena *arena = drawing->out->arena;
    const char *text = EVD_META_PRINT(arena, "Between-study variance: τ² = %s", evd_meta_significant(fit->tau2, arena));
    if (fit->has_tau2_interval)
        text = EVD_META_PRINT(arena, "%s [%s, %s]", text, evd_meta_significant(fit->tau2_interval.lower, arena),
                              evd_meta_significant(fit->tau2_interval.upper, arena));
    if (fit->has_levels)
        text = EVD_META_PRINT(arena, "Variance: %s",
                              evd_meta_levels(fit->tau2_between_studies, fit->tau2_within_studies, arena));
    draw_remark(drawing, "", text);
    if (fit->has_tau2_interval && !fit->has_levels && is_outside(fit->tau2, fit->tau2_interval, arena))
        draw_remark(drawing, "",
                    "τ² is outside its interval, which comes from Q (Q-profile) and not from the estimate.");
}

static void draw_statistics(struct drawing *drawing, const struct evd_meta_fit *fit) {
    struct evd_arena *arena = drawing->out->arena;
    if (fit->heterogeneity.df > 0)
        draw_remark(drawing, "",
                    EVD_META_PRINT(arena, "Heterogeneity: I² = %s%%; %s", evd_meta_fixed(fit->i2, 0, arena),
                                   evd_meta_test("Q", fit->heterogeneity, arena)));
    if (fit->has_tau2) draw_variance(drawing, fit);
    if (!fit->has_p) return;
    const char *statistic = fit->is_hartung_knapp || fit->robust_df > 0
                                ? evd_meta_t(fit->statistic, fit->row_count - 1, fit->robust_df, arena)
                                : EVD_META_PRINT(arena, "z = %s", evd_meta_fixed(fit->statistic, 2, arena));
    draw_remark(drawing, "",
                EVD_META_PRINT(arena, "Test for %s: %s, %s",
                               evd_review_words_of(drawing->layout->report->scope).relation, statistic,
                               evd_meta_p(fit->p, arena)));
}

static void draw_diamond(struct drawing *drawing, struct evd_meta_shown shown, const char *fill) {
    double centre = x_of(drawing, shown.estimate);
    int y = drawing->y + MIDDLE;
    if (side_of(drawing, shown.lower) <= 0 && side_of(drawing, shown.upper) >= 0)
        evd_buffer_print(drawing->out,
                         "<polygon points=\"%.1f,%d.5 %.1f,%d.5 %.1f,%d.5 %.1f,%d.5\" fill=\"%s\" stroke=\"#000\" "
                         "stroke-linejoin=\"round\"/>",
                         x_of(drawing, shown.lower), y, centre, y - DIAMOND, x_of(drawing, shown.upper), y, centre,
                         y + DIAMOND, fill);
    draw_arrows(drawing, shown);
}

static void draw_total(struct drawing *drawing, const struct evd_forest_line *line, const struct evd_meta_fit *fit,
                       const char *fill) {
    const struct evd_forest_columns *columns = &drawing->layout->columns;
    if (!evd_forest_has_total_line(fit) || !(columns->has_plot || columns->has_arms)) return;
    if (columns->has_plot && evd_meta_fit_pools(fit)) draw_diamond(drawing, fit->shown, fill);
    evd_buffer_add_text(drawing->out, EVD_TEXT("<g" EVD_PLOT_BOLD ">"));
    drawing->y += draw_cells(drawing, line, false);
    end_group(drawing);
    if (!columns->has_plot) return;
    if (line->prediction != NULL) {
        draw_interval(drawing, fit->shown_prediction, "stroke=\"#666\" stroke-width=\"3\"");
        drawing->y += draw_cells(
            drawing, &(struct evd_forest_line){.label = "Prediction interval", .effect = line->prediction}, false);
    }
    if (fit->row_count > fit->study_count)
        draw_remark(drawing, "",
                    evd_meta_count(drawing->result, fit->row_count, fit->study_count, drawing->out->arena));
    if (fit->status == EVD_META_FITTED) draw_statistics(drawing, fit);
}

static void draw_heading(struct drawing *drawing) {
    const struct evd_forest_layout *layout = drawing->layout;
    struct evd_buffer *out = drawing->out;
    size_t bias_columns = layout->columns.bias_count;
    bool is_one_judgement = layout->report->bias_column_count == 1;
    int right = layout->width - FOREST_MARGIN, height = LINE;
    evd_buffer_add_text(out, EVD_TEXT("<g" EVD_PLOT_BOLD ">"));
    if (!layout->columns.is_narrow) /* a journal prints the title in the caption */
        drawing->y += evd_plot_paragraph(out, FOREST_MARGIN, drawing->y, right * 5 / 6, " font-size=\"15\"",
                                         evd_meta_numbered_title(layout->report, out->arena)) +
                      FOREST_GAP;
    for (const struct evd_forest_arm *arm = layout->arms; arm < layout->arms + 2; arm++)
        if (arm->width > 0)
            height = (int)fmax(height, evd_plot_paragraph(out, arm->left + arm->width, drawing->y, arm->width,
                                                          EVD_PLOT_END, arm->name));
    drawing->y += height;
    if (layout->columns.has_plot)
        evd_plot_text(out, layout->effect_end, drawing->y - LINE, EVD_PLOT_END, evd_meta_heading(drawing->result));
    if (bias_columns > 0)
        evd_plot_text(out, right, drawing->y - LINE, EVD_PLOT_END, is_one_judgement ? "Risk of" : "Risk of bias");
    for (size_t i = 0; i < bias_columns; i++)
        evd_plot_text(out, bias_centre(layout, i), drawing->y + FOREST_ROW_PADDING, EVD_PLOT_MIDDLE,
                      is_one_judgement ? "bias"
                                       : EVD_META_PRINT(out->arena, "%zu", layout->columns.bias_first + i + 1));
    drawing->y += draw_cells(drawing, &layout->heading, false);
    evd_buffer_print(out, "</g>\n<path d=\"M%d %d.5H%d\" stroke=\"#000\"/>\n", FOREST_MARGIN, drawing->y, right);
}

void evd_forest_draw_heading(const struct evd_forest_layout *layout, struct evd_strip *strip) {
    struct drawing drawing = drawing_on(strip, layout);
    draw_heading(&drawing);
    strip->height = drawing.y;
}

/* What two labels have before ", " and the name of an experiment. Empty if they share no such beginning. */
static struct evd_text shared_label(struct evd_text a, struct evd_text b) {
    size_t end = 0;
    for (size_t at = 0; at < a.size_bytes && at < b.size_bytes && a.bytes[at] == b.bytes[at]; at++)
        if (at > 0 && a.bytes[at - 1] == ',' && a.bytes[at] == ' ') end = at - 1;
    return (struct evd_text){a.bytes, end};
}

static bool are_siblings(const struct evd_meta_result *result, size_t a, size_t b) {
    return result->row_results[a].subgroup == result->row_results[b].subgroup &&
           !evd_uuid_is_nil(result->rows[a].study_id) &&
           evd_uuid_equal(result->rows[a].study_id, result->rows[b].study_id);
}

/* A table of only the risk of bias has one line for a study whose rows were all judged alike. Otherwise empty. */
static struct evd_text label_of_all(const struct drawing *drawing, size_t index) {
    const struct evd_forest_layout *layout = drawing->layout;
    const struct evd_meta_row *rows = drawing->result->rows, *own = &rows[index];
    if (layout->columns.has_plot || layout->columns.has_arms || own->judgements == NULL) return EVD_TEXT("");
    struct evd_text label = own->label;
    for (size_t i = 0; i < drawing->result->row_count; i++) {
        if (i == index || !are_siblings(drawing->result, i, index)) continue;
        if (rows[i].judgements == NULL || memcmp(rows[i].judgements, own->judgements,
                                                 layout->report->bias_column_count * sizeof *own->judgements) != 0)
            return EVD_TEXT("");
        const struct evd_text shared = shared_label(own->label, rows[i].label);
        if (shared.size_bytes < label.size_bytes) label = shared;
    }
    return label.size_bytes < own->label.size_bytes ? label : EVD_TEXT("");
}

static bool follows_sibling(const struct evd_meta_result *result, const size_t *order, size_t at) {
    for (size_t i = at; i > 0; i--)
        if (are_siblings(result, order[i - 1], order[at])) return true;
    return false;
}

/* A study is named on the first of its adjacent lines, and again at the top of a page. */
static void omit_name(struct drawing *drawing, const char *subgroup_name, struct evd_forest_line *line) {
    drawing->strip->heading =
        subgroup_name == NULL ? line->label : EVD_META_PRINT(drawing->out->arena, "%s: %s", subgroup_name, line->label);
    line->label = "";
}

static void draw_rows(struct drawing *drawing, const size_t *order, size_t subgroup) {
    const char *subgroup_name = drawing->strip->heading;
    drawing->y += FOREST_ROW_PADDING;
    for (size_t i = 0; i < drawing->result->row_count; i++) {
        if (drawing->result->row_results[order[i]].subgroup != subgroup) continue;
        struct evd_forest_line line = drawing->layout->rows[order[i]];
        const struct evd_text label = label_of_all(drawing, order[i]);
        if (label.size_bytes > 0 && follows_sibling(drawing->result, order, i)) continue;
        if (label.size_bytes > 0)
            line = (struct evd_forest_line){.label = evd_meta_name(label, "", drawing->out->arena)};
        else if (line.detail != NULL && i > 0 && are_siblings(drawing->result, order[i - 1], order[i]))
            omit_name(drawing, subgroup_name, &line);
        draw_row(drawing, order[i], &line);
        drawing->strip->heading = subgroup_name;
    }
}

/* No page starts with a total, or ends with a subgroup's name. */
static void draw_subgroup(struct drawing *drawing, const size_t *order, size_t index) {
    const struct evd_meta_subgroup *subgroup = &drawing->result->subgroups[index];
    const char *name = evd_meta_name(subgroup->name, "Not stated", drawing->out->arena);
    drawing->strip->heading = NULL;
    evd_strip_break(drawing->strip, drawing->y);
    drawing->y += FOREST_GAP;
    draw_remark(drawing, EVD_PLOT_BOLD EVD_PLOT_ITALIC, name);
    drawing->strip->heading = name;
    drawing->strip->keeps_next = true;
    draw_rows(drawing, order, index);
    draw_total(drawing, &drawing->layout->subtotals[index], &subgroup->fit, "#bbb");
}

static void draw_table(struct drawing *drawing) {
    const struct evd_meta_report *report = drawing->layout->report;
    const struct evd_meta_result *result = drawing->result;
    struct evd_arena *arena = drawing->out->arena;
    const size_t *rows = evd_meta_row_order(report, arena), *subgroups = evd_meta_subgroup_order(report, arena);
    if (result->subgroup_count == 0) draw_rows(drawing, rows, 0);
    if (report->excess_row_count > 0)
        draw_remark(drawing, "", evd_meta_excess(report, arena));
    else if (result->row_count == 0)
        draw_remark(drawing, "", EVD_NOTE_NO_NUMBERS);
    for (size_t i = 0; i < result->subgroup_count; i++)
        draw_subgroup(drawing, rows, subgroups[i]);
    if (evd_forest_has_total_line(&result->overall) || result->subgroup_test.df > 0) drawing->y += FOREST_GAP;
    draw_total(drawing, &drawing->layout->total, &result->overall, "#000");
    if (drawing->layout->columns.has_plot && result->subgroup_test.df > 0)
        draw_remark(
            drawing, "",
            EVD_META_PRINT(arena, "Subgroup differences: %s", evd_meta_test("Q", result->subgroup_test, arena)));
    drawing->y += FOREST_ROW_PADDING;
}

void evd_forest_draw_table(const struct evd_forest_layout *layout, struct evd_strip *strip) {
    struct drawing drawing = drawing_on(strip, layout);
    draw_table(&drawing);
    strip->height = drawing.y;
}

static bool shows_null(const struct evd_forest_layout *layout) {
    return layout->has_null && evd_axis_side(&layout->axis, 0) == 0;
}

size_t evd_forest_rules(const struct evd_forest_layout *layout, struct evd_strip_rule ret_rules[2]) {
    const struct evd_meta_fit *total = &layout->report->result->overall;
    double pooled = evd_axis_value(&layout->axis, total->shown.estimate);
    size_t count = 0;
    if (shows_null(layout))
        ret_rules[count++] =
            (struct evd_strip_rule){.x = evd_axis_position(&layout->axis, 0), .attributes = "stroke=\"#000\""};
    if (evd_meta_fit_pools(total) && evd_axis_side(&layout->axis, pooled) == 0)
        ret_rules[count++] =
            (struct evd_strip_rule){.x = evd_axis_position(&layout->axis, pooled),
                                    .attributes = "stroke=\"#000\" stroke-opacity=\".5\" stroke-dasharray=\"2 3\""};
    return count;
}

static void draw_axis(struct drawing *drawing) {
    const struct evd_forest_layout *layout = drawing->layout;
    struct evd_buffer *out = drawing->out;
    double null = evd_axis_position(&layout->axis, 0), centre = layout->axis.start + layout->axis.length / 2.0;
    evd_axis_draw(&layout->axis, drawing->y, out);
    drawing->y += EVD_AXIS_HEIGHT;
    if (evd_meta_measure_info(drawing->result->settings.measure)->has_comparator) {
        const struct evd_conclusion conclusion = evd_meta_conclusion(layout->report, out->arena);
        int width = (int)fmin(null, layout->width - null) - FOREST_MARGIN - FOREST_GAP;
        int left = evd_plot_paragraph(out, null - FOREST_GAP, drawing->y, width, EVD_PLOT_END,
                                      evd_conclusion_side(conclusion, -1, true, out->arena));
        int right = evd_plot_paragraph(out, null + FOREST_GAP, drawing->y, width, "",
                                       evd_conclusion_side(conclusion, 1, true, out->arena));
        drawing->y += (int)fmax(left, right) + FOREST_ROW_PADDING;
        if (shows_null(layout)) centre = null;
    }
    drawing->y += evd_plot_paragraph(out, centre, drawing->y, layout->axis.length, EVD_PLOT_MIDDLE EVD_PLOT_BOLD,
                                     evd_meta_axis_title(layout->report, out->arena));
}

void evd_forest_draw_axis(const struct evd_forest_layout *layout, struct evd_strip *strip) {
    struct drawing drawing = drawing_on(strip, layout);
    draw_axis(&drawing);
    strip->height = drawing.y;
}

struct evd_text evd_forest_title(const struct evd_meta_report *report, struct evd_arena *arena) {
    return evd_text_print(arena, "Forest plot: %s", evd_meta_numbered_title(report, arena));
}

void evd_meta_write_forest(const struct evd_meta_report *report, struct evd_buffer *out) {
    assert(report->result != NULL);
    struct evd_arena *arena = out->arena;
    const struct evd_forest_columns columns = {
        .has_arms = true, .has_plot = true, .bias_count = report->bias_column_count};
    const struct evd_forest_layout layout = evd_forest_lay_out(report, columns, arena);
    struct evd_strip *strip = evd_strip_new(arena, false);
    struct evd_strip_rule rules[2];
    evd_buffer_grow(&strip->markup, (8 + report->result->row_count) * 1024);
    strip->height = FOREST_MARGIN;
    evd_forest_draw_heading(&layout, strip);
    int top = strip->height;
    evd_forest_draw_table(&layout, strip);
    for (size_t i = 0, count = evd_forest_rules(&layout, rules); i < count; i++)
        evd_strip_rule_draw(&rules[i], top, strip->height, &strip->markup);
    evd_forest_draw_axis(&layout, strip);
    strip->height += FOREST_GAP;
    evd_forest_draw_notes(report, layout.width - 2 * FOREST_MARGIN, strip);
    const struct evd_figure figure = {.title = evd_forest_title(report, arena),
                                      .description = evd_meta_forest_description(report, layout.total.effect, arena),
                                      .width = layout.width};
    evd_figure_write(&figure, strip, out);
}
