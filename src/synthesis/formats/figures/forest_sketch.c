/* The forest plot at the size of a card: a label, an interval and an estimate for each row. */
#include "synthesis/formats/figures/forest.h"

#include "evidenced/synthesis/domain/manuscript/conclusion_text.h"
#include "evidenced/synthesis/domain/manuscript/meta_sentences.h"
#include "evidenced/synthesis/domain/manuscript/results/plot_notes.h"
#include "evidenced/synthesis/formats/figures/meta_plots.h"

#include <assert.h>
#include <math.h>

enum {
    WIDTH = 384,
    FONT_SIZE = 12,
    ROW = 18,
    LABEL_WIDTH = 110,
    AXIS_START = 120,
    AXIS_LENGTH = 204,
    GAP = 6,
    MIN_SQUARE = 4,
    MAX_SQUARE = 9,
    DIAMOND = 6,
    ARROW = 5
};

struct sketch {
    struct evd_forest_layout layout;
    struct evd_buffer out;
    int y; /* the top of the next line */
};

/* The text's width at the full plot's font size, which leaves room for a wider fallback font. */
static int width_of(struct evd_text text) {
    return evd_svg_text_width(text) + FONT_SIZE / 2;
}

static const char *fitted(struct evd_text text, int width, struct evd_arena *arena) {
    enum { MOST_BYTES = 300 };
    struct evd_text shown = evd_text_cut(text, MOST_BYTES);
    if (shown.size_bytes == text.size_bytes && width_of(text) <= width) return evd_text_copy(arena, text).bytes;
    while (shown.size_bytes > 0 && width_of(shown) > width - FONT_SIZE)
        shown = evd_text_cut(shown, shown.size_bytes - 1);
    return EVD_META_PRINT(arena, EVD_TEXT_FMT "…", EVD_TEXT_ARG(evd_text_trim(shown)));
}

static double x_of(const struct sketch *sketch, double value) {
    return evd_axis_position(&sketch->layout.axis, evd_axis_value(&sketch->layout.axis, value));
}

static int side_of(const struct sketch *sketch, double value) {
    return evd_axis_side(&sketch->layout.axis, evd_axis_value(&sketch->layout.axis, value));
}

static void draw_arrows(struct sketch *sketch, struct evd_meta_shown shown) {
    for (int side = -1; side <= 1; side += 2) {
        const double limit = side < 0 ? shown.lower : shown.upper;
        if (side_of(sketch, limit) == side)
            evd_buffer_print(&sketch->out, "<path d=\"M%.1f %d.5v-3l%d 3l%d 3z\"/>", x_of(sketch, limit),
                             sketch->y + ROW / 2, side * ARROW, -side * ARROW);
    }
}

/* Ends the line. */
static void draw_texts(struct sketch *sketch, struct evd_text label, const struct evd_forest_line *line) {
    evd_plot_text(&sketch->out, 0, sketch->y, "", fitted(label, LABEL_WIDTH, sketch->out.arena));
    evd_plot_text(&sketch->out, WIDTH, sketch->y, EVD_PLOT_END, line->estimate != NULL ? line->estimate : line->effect);
    sketch->y += ROW;
}

static void draw_row(struct sketch *sketch, size_t index) {
    const struct evd_forest_layout *layout = &sketch->layout;
    const struct evd_meta_row_result *row = &layout->report->result->row_results[index];
    if (row->effect.estimability == EVD_META_ESTIMABLE) {
        const double share = row->weight > 0 ? row->weight / layout->largest_weight : 0;
        const double side = fmax(MIN_SQUARE, MAX_SQUARE * sqrt(share));
        evd_buffer_print(&sketch->out, "<path d=\"M%.1f %d.5H%.1f\" stroke=\"#555\"/>", x_of(sketch, row->shown.lower),
                         sketch->y + ROW / 2, x_of(sketch, row->shown.upper));
        if (side_of(sketch, row->shown.estimate) == 0)
            evd_buffer_print(
                &sketch->out,
                "<rect x=\"%.1f\" y=\"%.1f\" width=\"%.1f\" height=\"%.1f\" fill=\"" EVD_PLOT_COLOUR "\"/>",
                x_of(sketch, row->shown.estimate) - side / 2, sketch->y + (ROW + 1 - side) / 2, side, side);
        draw_arrows(sketch, row->shown);
    }
    draw_texts(sketch, evd_text_from(layout->rows[index].unmarked_label), &layout->rows[index]);
}

static void draw_rows(struct sketch *sketch, const size_t *order, size_t subgroup) {
    const struct evd_meta_result *result = sketch->layout.report->result;
    for (size_t i = 0; i < result->row_count; i++)
        if (result->row_results[order[i]].subgroup == subgroup) draw_row(sketch, order[i]);
}

static void draw_total(struct sketch *sketch, struct evd_text label, const struct evd_forest_line *line,
                       const struct evd_meta_fit *fit) {
    const struct evd_meta_shown shown = fit->shown;
    const int y = sketch->y + ROW / 2;
    if (!evd_forest_has_total_line(fit)) return;
    if (evd_meta_fit_pools(fit) && side_of(sketch, shown.lower) <= 0 && side_of(sketch, shown.upper) >= 0)
        evd_buffer_print(&sketch->out,
                         "<polygon points=\"%.1f,%d.5 %.1f,%d.5 %.1f,%d.5 %.1f,%d.5\" fill=\"#000\" stroke=\"#000\" "
                         "stroke-linejoin=\"round\"/>",
                         x_of(sketch, shown.lower), y, x_of(sketch, shown.estimate), y - DIAMOND,
                         x_of(sketch, shown.upper), y, x_of(sketch, shown.estimate), y + DIAMOND);
    if (evd_meta_fit_pools(fit)) draw_arrows(sketch, shown);
    evd_buffer_add_text(&sketch->out, EVD_TEXT("<g" EVD_PLOT_BOLD ">"));
    draw_texts(sketch, label, line);
    evd_buffer_add_text(&sketch->out, EVD_TEXT("</g>\n"));
}

static void draw_table(struct sketch *sketch) {
    const struct evd_meta_report *report = sketch->layout.report;
    const struct evd_meta_result *result = report->result;
    struct evd_arena *arena = sketch->out.arena;
    const size_t *rows = evd_meta_row_order(report, arena), *subgroups = evd_meta_subgroup_order(report, arena);
    if (result->subgroup_count == 0) draw_rows(sketch, rows, 0);
    for (size_t i = 0; i < result->subgroup_count; i++) {
        const struct evd_meta_subgroup *subgroup = &result->subgroups[subgroups[i]];
        const struct evd_text name = evd_text_from(evd_meta_name(subgroup->name, "Not stated", arena));
        evd_plot_text(&sketch->out, 0, sketch->y, EVD_PLOT_ITALIC, fitted(name, WIDTH, arena));
        sketch->y += ROW;
        draw_rows(sketch, rows, subgroups[i]);
        draw_total(sketch, EVD_TEXT("Subtotal"), &sketch->layout.subtotals[subgroups[i]], &subgroup->fit);
    }
    draw_total(sketch, EVD_TEXT("Total"), &sketch->layout.total, &result->overall);
}

static void draw_sides(struct sketch *sketch) {
    struct evd_arena *arena = sketch->out.arena;
    const struct evd_conclusion conclusion = evd_meta_conclusion(sketch->layout.report, arena);
    const int null = (int)evd_axis_position(&sketch->layout.axis, 0);
    /* Only the wider side has room for the arm. */
    const struct evd_text left = evd_text_from(evd_conclusion_side(conclusion, -1, null >= WIDTH / 2, arena)),
                          right = evd_text_from(evd_conclusion_side(conclusion, 1, null < WIDTH / 2, arena));
    if (left.size_bytes == 0 && right.size_bytes == 0) return;
    evd_plot_text(&sketch->out, null - GAP, sketch->y, EVD_PLOT_END " fill=\"#555\"", fitted(left, null - GAP, arena));
    evd_plot_text(&sketch->out, null + GAP, sketch->y, " fill=\"#555\"", fitted(right, WIDTH - null - GAP, arena));
    sketch->y += ROW;
}

void evd_meta_write_forest_sketch(const struct evd_meta_report *report, struct evd_buffer *out) {
    assert(report->result != NULL);
    struct evd_arena *arena = out->arena;
    struct sketch sketch = {.layout = evd_forest_lay_out(report, (struct evd_forest_columns){.has_plot = true}, arena)};
    struct evd_strip_rule rules[2];
    sketch.layout.axis.start = AXIS_START;
    sketch.layout.axis.length = AXIS_LENGTH;
    evd_forest_choose_axis(&sketch.layout, arena);
    evd_buffer_init(&sketch.out, arena, (4 + report->result->row_count) * 512);
    draw_table(&sketch);
    for (size_t i = 0, count = evd_forest_rules(&sketch.layout, rules); i < count; i++)
        evd_strip_rule_draw(&rules[i], 0, sketch.y, &sketch.out);
    evd_axis_draw(&sketch.layout.axis, sketch.y, &sketch.out);
    sketch.y += EVD_AXIS_HEIGHT - GAP / 2;
    if (evd_meta_measure_info(report->result->settings.measure)->has_comparator) draw_sides(&sketch);
    evd_svg_begin(WIDTH, sketch.y, evd_forest_title(report, arena),
                  evd_meta_forest_description(report, sketch.layout.total.effect, arena), out);
    evd_buffer_print(out, "<g font-size=\"%d\">", FONT_SIZE);
    evd_buffer_add_text(out, evd_buffer_text(&sketch.out));
    evd_buffer_add_text(out, EVD_TEXT("</g></svg>\n"));
}
