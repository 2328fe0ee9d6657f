/* The parts of the forest plot: its layout, which holds the text of every cell, and the notes under it. */
#ifndef SYNTHESIS_FORMATS_FIGURES_FOREST_H
#define SYNTHESIS_FORMATS_FIGURES_FOREST_H

#include "evidenced/synthesis/domain/manuscript/meta_text.h"
#include "synthesis/formats/figures/plot.h"
#include "synthesis/formats/figures/strip.h"
#include "synthesis/formats/figures/svg_text.h"

enum { FOREST_MARGIN = 16, FOREST_GAP = 12, FOREST_ROW_PADDING = 3, FOREST_BIAS_WIDTH = 24 };
enum { FOREST_ROW_HEIGHT = EVD_SVG_LINE_HEIGHT + 2 * FOREST_ROW_PADDING };
enum { FOREST_EVENTS, FOREST_MEAN, FOREST_SD, FOREST_TOTAL, FOREST_TIME, FOREST_ARM_COLUMNS };

struct evd_forest_line {
    const char *label, *effect, *weight, *prediction; /* the last two may be NULL */
    const char *estimate;                             /* `effect` without its interval; NULL if that is no number */
    const char *unmarked_label;                       /* of a row: without the marks of its notes */
    const char *detail; /* in a compact layout, what follows the study's name in `label`; or NULL */
    const char *arms[2][FOREST_ARM_COLUMNS]; /* NULL: empty */
};

enum { FOREST_MAX_BIAS_COLUMNS = 24 }; /* of a table without the plot */

/* What follows the studies' labels. */
struct evd_forest_columns {
    bool is_narrow;  /* for a journal: EVD_STRIP_MAX_WIDTH wide if they fit in it, and wider if not */
    bool is_compact; /* for many rows: the lines are closer, and a study's name has a column of its own */
    bool has_arms;
    bool has_plot; /* with the effects and weights */
    size_t bias_first, bias_count;
};

struct evd_forest_layout {
    const struct evd_meta_report *report;
    struct evd_forest_columns columns;
    struct evd_forest_line heading, *rows, *subtotals, total;
    int width, label_width;
    int name_width;       /* the part of label_width that comes before a line's detail */
    size_t wrapped_count; /* rows that need more than one line */
    struct evd_forest_arm {
        const char *name;
        int left, width;              /* no width: no row has numbers for the arm */
        int ends[FOREST_ARM_COLUMNS]; /* right edges */
    } arms[2];
    struct evd_axis axis;
    bool has_null; /* an effect of 0 means no effect */
    int effect_left, effect_end, weight_end, bias_left;
    double largest_weight;
};

struct evd_forest_layout evd_forest_lay_out(const struct evd_meta_report *report, struct evd_forest_columns columns,
                                            struct evd_arena *arena);

/**
 * Set the ticks of the axis. Unless the report sets its ends, it holds the totals and the rows that have weight.
 * Needs the layout's total and `has_null`.
 */
void evd_forest_choose_axis(struct evd_forest_layout *layout, struct evd_arena *arena);

/** A total that failed has a line too, which says so. */
static inline bool evd_forest_has_total_line(const struct evd_meta_fit *fit) {
    return fit->status != EVD_META_NOT_POOLED && fit->row_count > 1;
}

/** The footnote symbols of a row. */
const char *evd_forest_marks(const struct evd_meta_report *report, size_t row, struct evd_arena *arena);

struct evd_text evd_forest_title(const struct evd_meta_report *report, struct evd_arena *arena);

/** The lines of no effect and of the pooled estimate, where the axis holds them. Returns their number. */
size_t evd_forest_rules(const struct evd_forest_layout *layout, struct evd_strip_rule ret_rules[2]);

/* Each of these draws below what the strip holds, and adds to its height. */

void evd_forest_draw_heading(const struct evd_forest_layout *layout, struct evd_strip *strip);
void evd_forest_draw_table(const struct evd_forest_layout *layout, struct evd_strip *strip);
void evd_forest_draw_axis(const struct evd_forest_layout *layout, struct evd_strip *strip);

/** Cautions, the model, footnotes, and the studies that are not pooled. */
void evd_forest_draw_notes(const struct evd_meta_report *report, int width, struct evd_strip *strip);

/** Sets `forest`, and `row_numbers` if a long plot has no room for the arms' numbers. */
struct evd_analysis_plots evd_forest_for_paper(const struct evd_meta_report *report, struct evd_arena *arena);

#endif
