/* The files of a meta-analysis. Pure. Each writer accepts any result, and escapes all text. */
#ifndef EVIDENCED_FORMATS_META_WRITE_H
#define EVIDENCED_FORMATS_META_WRITE_H

#include "evidenced/base/buffer.h"
#include "evidenced/domain/analysis/meta.h"

enum evd_meta_direction { EVD_META_DIRECTION_UNKNOWN, EVD_META_LOWER_IS_BETTER, EVD_META_HIGHER_IS_BETTER };

/* An included study that has no row. Studies with equal reasons are listed together. */
struct evd_meta_omission {
    struct evd_text label, reason;
};

/* Borrows everything. Any text may be empty. */
struct evd_meta_report {
    const struct evd_meta_result *result;
    struct evd_text title, intervention, comparator, outcome, unit, subgroup_by;
    enum evd_meta_direction direction;
    bool omits_high_risk, omits_by_choice;
    const struct evd_text *bias_columns; /* the names of the rows' judgements, such as "Overall" */
    size_t bias_column_count;
    const struct evd_meta_omission *omissions;
    size_t omission_count;
    const struct evd_meta_omission *notes; /* footnotes on studies that do have a row */
    size_t note_count;
};

/**
 * The forest plot as standalone SVG, without styles, scripts or ids.
 *
 * Each row is a <g data-row="INDEX">, by its index in the result. Inside it, each
 * <g data-part="intervention|comparator|effect"> starts with a transparent rectangle that covers its numbers.
 */
void evd_meta_write_forest(const struct evd_meta_report *report, struct evd_buffer *out);

/** The funnel plot, whose points have data-row too. Unless the result has_funnel, it only says why there is none. */
void evd_meta_write_funnel(const struct evd_meta_report *report, struct evd_buffer *out);

/** CSV with a line for each row, each experiment of a combined row, each omitted study and each note. */
void evd_meta_write_csv(const struct evd_meta_report *report, struct evd_buffer *out);

/** A paragraph of plain text for the methods section, without a final newline. */
void evd_meta_write_methods(const struct evd_meta_report *report, struct evd_buffer *out);

/** An R script that holds the raw numbers and repeats the analysis with metafor. */
void evd_meta_write_script(const struct evd_meta_report *report, struct evd_buffer *out);

#endif
