/* One line for each result: its name and studies, its interval on a common axis, and its numbers. */
#include "evidenced/synthesis/formats/figures/steps_svg.h"
#include "evidenced/synthesis/domain/manuscript/results/figure_notes.h"

#include "evidenced/synthesis/domain/versions/totals.h"
#include "evidenced/synthesis/domain/wording/numbers.h"
#include "synthesis/formats/figures/plot.h"
#include "synthesis/formats/figures/svg_text.h"

#include <assert.h>
#include <math.h>

enum {
    MARGIN = 12,
    NAME_WIDTH = 280,
    PLOT_WIDTH = 260,
    NUMBER_WIDTH = 356,
    GAP = 20,
    ROW_GAP = 10,
    MARK = 5,
    ARROW = 7
};
enum { PLOT_LEFT = MARGIN + NAME_WIDTH + GAP, NUMBER_LEFT = PLOT_LEFT + PLOT_WIDTH + GAP };
enum { WIDTH = NUMBER_LEFT + NUMBER_WIDTH + MARGIN, MOST_NAMED = 4, MOST_PANELS = 12, LABEL_BYTES = 60 };
enum { BOLD_PERCENT = 90 }; /* of a column, because lines are broken by the widths of regular letters */
enum { MOST_LINES = EVD_END_OF_change_step_kind + 1 };

struct line {
    const char *name;
    const struct evd_change_step *step; /* NULL for the first result and the last */
    const struct evd_pooled_totals *totals;
    const struct evd_meta_format *format;
};

struct picture {
    struct line lines[MOST_LINES];
    size_t line_count;
    const struct evd_pooled_totals *scale; /* lines with another measure are not drawn */
    struct evd_axis axis;
    struct evd_buffer body;
    int y;
};

/* The total, or without one each subtotal. */
struct panels {
    const struct evd_text *subgroups[MOST_PANELS];
    size_t count, omitted;
};

static void add_lines(struct picture *picture, const struct evd_review_changes *changes,
                      const struct evd_analysis_change *change, const struct evd_change_formats *formats) {
    struct evd_arena *arena = picture->body.arena;
    if (change->before != NULL)
        picture->lines[picture->line_count++] = (struct line){.name = evd_text_copy(arena, changes->from->name).bytes,
                                                              .totals = change->before,
                                                              .format = &formats->before};
    for (size_t i = 0; i < change->steps.count; i++) {
        const struct evd_change_step *step = &change->steps.items[i];
        picture->lines[picture->line_count++] = (struct line){.name = evd_text_copy(arena, step->title).bytes,
                                                              .step = step,
                                                              .totals = step->totals,
                                                              .format = &formats->steps[i]};
    }
    if (change->after != NULL)
        picture->lines[picture->line_count++] =
            (struct line){.name = changes->to == NULL ? "Now" : evd_text_copy(arena, changes->to->name).bytes,
                          .totals = change->after,
                          .format = &formats->after};
    assert(picture->line_count > 0 && picture->line_count <= MOST_LINES);
    picture->scale = picture->lines[0].totals;
}

static struct panels panels_of(const struct picture *picture) {
    const struct evd_pooled_totals *last = picture->lines[picture->line_count - 1].totals;
    struct panels panels = {.count = last->pooled != NULL || picture->scale->pooled != NULL};
    if (last->subgroups.count == 0) last = picture->scale;
    for (size_t i = 0; last->pooled == NULL && i < last->subgroups.count; i++)
        if (panels.count < MOST_PANELS)
            panels.subgroups[panels.count++] = &last->subgroups.items[i].name;
        else
            panels.omitted++;
    if (panels.count == 0) panels.count = 1;
    return panels;
}

static const struct evd_analysis_fit *drawn_fit(const struct picture *picture, const struct line *line,
                                                const struct evd_text *subgroup) {
    bool is_on_scale = evd_text_equal(line->totals->measure_name, picture->scale->measure_name);
    return is_on_scale ? evd_pooled_totals_fit(line->totals, subgroup) : NULL;
}

static double value_of(const struct picture *picture, struct evd_text number) {
    return evd_axis_value(&picture->axis, evd_shown_number(number));
}

static void cover(struct picture *picture, const struct panels *panels) {
    const struct evd_text no_effect = picture->scale->no_effect;
    picture->axis = (struct evd_axis){
        .is_logarithmic = evd_text_equal(no_effect, EVD_TEXT("1")), .start = PLOT_LEFT, .length = PLOT_WIDTH};
    double low = no_effect.size_bytes > 0 ? 0 : NAN, high = low;
    for (size_t panel = 0; panel < panels->count; panel++)
        for (size_t i = 0; i < picture->line_count; i++) {
            const struct evd_analysis_fit *fit = drawn_fit(picture, &picture->lines[i], panels->subgroups[panel]);
            if (fit == NULL) continue;
            low = fmin(low, value_of(picture, fit->interval->lower));
            high = fmax(high, value_of(picture, fit->interval->upper));
        }
    if (isnan(low)) low = high = 0;
    evd_axis_cover(&picture->axis, low, high > low ? high : low + 1);
}

static const char *study_names(const struct evd_change_step *step, struct evd_arena *arena) {
    struct evd_buffer out;
    evd_buffer_init(&out, arena, 256);
    for (size_t i = 0; i < step->studies.count && i < MOST_NAMED; i++)
        evd_buffer_print(&out, "%s" EVD_TEXT_FMT, i > 0 ? ", " : "",
                         EVD_TEXT_ARG(evd_text_cut(step->studies.items[i].label, LABEL_BYTES)));
    if (step->studies.count > MOST_NAMED) evd_buffer_print(&out, " and %zu more", step->studies.count - MOST_NAMED);
    return evd_text_copy(arena, evd_buffer_text(&out)).bytes;
}

/* side: -1 for a lower limit, and 1 for an upper one. */
static void draw_arrow_if_cut(struct picture *picture, struct evd_text limit, int side, int y) {
    const double value = value_of(picture, limit);
    if (evd_axis_side(&picture->axis, value) != side) return;
    evd_buffer_print(&picture->body, "<path d=\"M%.1f %dv-4l%d 4l%d 4z\"/>", evd_axis_position(&picture->axis, value),
                     y, side * ARROW, -side * ARROW);
}

static void draw_interval(struct picture *picture, const struct evd_analysis_fit *fit, bool is_step) {
    const struct evd_axis *axis = &picture->axis;
    double lower = evd_axis_position(axis, value_of(picture, fit->interval->lower)),
           upper = evd_axis_position(axis, value_of(picture, fit->interval->upper)),
           x = evd_axis_position(axis, value_of(picture, fit->estimate));
    int y = picture->y + EVD_SVG_LINE_HEIGHT / 2;
    draw_arrow_if_cut(picture, fit->interval->lower, -1, y);
    draw_arrow_if_cut(picture, fit->interval->upper, 1, y);
    if (evd_axis_side(axis, value_of(picture, fit->estimate)) != 0)
        evd_buffer_print(&picture->body, "<path d=\"M%.1f %dH%.1f\" stroke=\"#000\"/>", lower, y, upper);
    else if (is_step)
        evd_buffer_print(&picture->body,
                         "<path d=\"M%.1f %dH%.1f\" stroke=\"#000\"/>"
                         "<circle cx=\"%.1f\" cy=\"%d\" r=\"%d\" fill=\"" EVD_PLOT_COLOUR "\"/>",
                         lower, y, upper, x, y, MARK);
    else
        evd_buffer_print(&picture->body, "<path d=\"M%.1f %dL%.1f %dL%.1f %dL%.1f %dz\"/>", lower, y, x, y - MARK - 2,
                         upper, y, x, y + MARK + 2);
}

static void draw_line(struct picture *picture, const struct line *line, const struct evd_text *subgroup) {
    struct evd_buffer *out = &picture->body;
    const struct evd_analysis_fit *fit = evd_pooled_totals_fit(line->totals, subgroup);
    const char *weight = line->step == NULL ? EVD_PLOT_BOLD : "";
    const char *numbers = fit == NULL ? "No pooled result" : evd_fit_text(line->format, fit).bytes;
    if (line->step == NULL)
        evd_buffer_print(out, "<g>");
    else
        evd_buffer_print(out, "<g data-step=\"" EVD_TEXT_FMT "\">",
                         EVD_TEXT_ARG(evd_name_text(&evd_names_change_step_kind, line->step->kind)));
    int percent = line->step == NULL ? BOLD_PERCENT : 100;
    int height = evd_plot_paragraph(out, MARGIN, picture->y, NAME_WIDTH * percent / 100, weight, line->name);
    if (line->step != NULL && line->step->studies.count > 0)
        height += evd_plot_paragraph(out, MARGIN + ROW_GAP, picture->y + height, NAME_WIDTH - ROW_GAP, " fill=\"#555\"",
                                     study_names(line->step, out->arena));
    if (fit != NULL && drawn_fit(picture, line, subgroup) != NULL)
        draw_interval(picture, fit, line->step != NULL);
    else if (fit != NULL)
        numbers =
            evd_text_print(out->arena, EVD_TEXT_FMT ": %s", EVD_TEXT_ARG(line->totals->measure_name), numbers).bytes;
    int numbers_height =
        evd_plot_paragraph(out, NUMBER_LEFT, picture->y, NUMBER_WIDTH * percent / 100, weight, numbers);
    evd_buffer_print(out, "</g>\n");
    picture->y += (height > numbers_height ? height : numbers_height) + ROW_GAP;
}

static void draw_text(struct picture *picture, const char *attributes, struct evd_text text) {
    picture->y += ROW_GAP + evd_plot_paragraph(&picture->body, MARGIN, picture->y, WIDTH - 2 * MARGIN, attributes,
                                               evd_text_copy(picture->body.arena, text).bytes);
}

static void draw_panel(struct picture *picture, const struct evd_text *subgroup) {
    if (subgroup != NULL) draw_text(picture, " font-style=\"italic\"", *subgroup);
    int top = picture->y;
    for (size_t i = 0; i < picture->line_count; i++)
        draw_line(picture, &picture->lines[i], subgroup);
    if (picture->scale->no_effect.size_bytes > 0)
        evd_buffer_print(&picture->body, "<path d=\"M%.1f %dV%d\" stroke=\"#000\" stroke-dasharray=\"3 3\"/>\n",
                         evd_axis_position(&picture->axis, 0), top, picture->y);
}

void evd_steps_write_svg(const struct evd_review_changes *changes, const struct evd_analysis_change *change,
                         const struct evd_change_formats *formats, struct evd_buffer *out) {
    struct evd_arena *arena = out->arena;
    struct picture picture = {.y = MARGIN};
    evd_buffer_init(&picture.body, arena, 8 * EVD_KIB);
    add_lines(&picture, changes, change, formats);
    const struct panels panels = panels_of(&picture);
    cover(&picture, &panels);
    draw_text(&picture, EVD_PLOT_BOLD, change->name);
    for (size_t i = 0; i < panels.count; i++)
        draw_panel(&picture, panels.subgroups[i]);
    evd_axis_draw(&picture.axis, picture.y, &picture.body);
    picture.y += EVD_AXIS_HEIGHT;
    evd_plot_text(&picture.body, PLOT_LEFT + PLOT_WIDTH / 2.0, picture.y, EVD_PLOT_MIDDLE,
                  evd_text_copy(arena, picture.scale->measure_name).bytes);
    picture.y += EVD_SVG_LINE_HEIGHT + ROW_GAP;
    if (panels.omitted > 0) draw_text(&picture, "", evd_text_print(arena, "Subgroups not shown: %zu.", panels.omitted));
    if (change->warning.size_bytes > 0) draw_text(&picture, EVD_PLOT_BOLD, change->warning);
    if (change->steps.count > 1) draw_text(&picture, "", EVD_TEXT(EVD_NOTE_ORDER_OF_STEPS));
    const struct line *first = picture.lines, *last = &picture.lines[picture.line_count - 1];
    evd_svg_begin(WIDTH, picture.y, evd_text_print(arena, "Changes in " EVD_TEXT_FMT, EVD_TEXT_ARG(change->name)),
                  evd_text_print(arena, "%s: " EVD_TEXT_FMT ". %s: " EVD_TEXT_FMT ".", first->name,
                                 EVD_TEXT_ARG(first->totals->text), last->name, EVD_TEXT_ARG(last->totals->text)),
                  out);
    evd_buffer_add_text(out, evd_buffer_text(&picture.body));
    evd_buffer_add_text(out, EVD_TEXT("</svg>\n"));
}
