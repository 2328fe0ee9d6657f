/* Text and axes of SVG plots. Lengths are in pixels, and the y of a text is its top. */
#ifndef SYNTHESIS_FORMATS_FIGURES_PLOT_H
#define SYNTHESIS_FORMATS_FIGURES_PLOT_H

#include "evidenced/base/buffer.h"
#include "synthesis/formats/figures/svg_text.h"

#define EVD_PLOT_BOLD   " font-weight=\"bold\""
#define EVD_PLOT_ITALIC " font-style=\"italic\""
#define EVD_PLOT_MIDDLE " text-anchor=\"middle\""
#define EVD_PLOT_END    " text-anchor=\"end\""
#define EVD_PLOT_COLOUR "#5b8fc7"

/** One line, escaped. */
void evd_plot_text(struct evd_buffer *out, double x, int y, const char *attributes, const char *text);

/** Escaped and wrapped. Returns its height. */
int evd_plot_paragraph(struct evd_buffer *out, double x, int y, int width, const char *attributes, const char *text);

/** Draws a paragraph that is wrapped already. */
void evd_plot_place(struct evd_buffer *out, const struct evd_svg_block *block, int x, int y, const char *attributes);

/** How much of a width a line may take by evd_svg_text_width. Bold and fallback fonts are wider. */
static inline int evd_plot_text_room(int width) {
    return width * 9 / 10;
}

/** The width in which a paragraph needs one line. */
int evd_plot_paragraph_width(const char *text);

enum { EVD_AXIS_MAX_TICKS = 16, EVD_AXIS_HEIGHT = 26 };

/* An axis runs from its first tick to its last. On a logarithmic axis, all values are natural logarithms. */
struct evd_axis {
    bool is_logarithmic;
    bool is_logit;   /* its values are logits, and its labels percentages */
    bool is_percent; /* only its labels */
    int start, length;
    double ticks[EVD_AXIS_MAX_TICKS];
    size_t tick_count;
};

/**
 * Choose round ticks that cover the range, which may be empty or infinite. A logarithmic axis stays within about 1e-30
 * and 1e30, and a linear one within ±1e99.
 */
void evd_axis_cover(struct evd_axis *axis, double low, double high);

/** The same for a plot without arrows. A logarithmic or logit axis that is too short is labelled with its values. */
void evd_axis_cover_all(struct evd_axis *axis, double low, double high);

/** Move the ends of a covering axis to exactly these values, which lie in its range and are well apart. */
void evd_axis_trim(struct evd_axis *axis, double low, double high);

/** From the natural scale to a value of an axis that is logarithmic or linear. */
double evd_axis_value(const struct evd_axis *axis, double natural);

/** The position of the value, or of the nearer end. */
double evd_axis_position(const struct evd_axis *axis, double value);

/** -1 if the value lies before the axis, 1 if it lies after it, and 0 if it is on it. */
int evd_axis_side(const struct evd_axis *axis, double value);

/** Draws the axis horizontally, with labels below it. */
void evd_axis_draw(const struct evd_axis *axis, int y, struct evd_buffer *out);

/** Draw it vertically, with labels on its left and the title at the plot's edge. A negative length runs upwards. */
void evd_axis_draw_vertical(const struct evd_axis *axis, int x, const char *title, struct evd_buffer *out);

/** A point of a scatter plot, with its label as a tooltip. It gets a data-row unless `row` is SIZE_MAX. */
void evd_plot_point(struct evd_buffer *out, size_t row, const char *label, double x, double y, double radius);

#endif
