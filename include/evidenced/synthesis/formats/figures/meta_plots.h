/* The plots of a meta-analysis. Pure. Each writer accepts any result, and escapes all text. */
#ifndef EVIDENCED_SYNTHESIS_FORMATS_FIGURES_META_PLOTS_H
#define EVIDENCED_SYNTHESIS_FORMATS_FIGURES_META_PLOTS_H

#include "evidenced/base/buffer.h"
#include "evidenced/synthesis/domain/manuscript/meta_report.h"

/**
 * The forest plot as standalone SVG, without styles, scripts or ids.
 *
 * Each row is a <g data-row="INDEX">, by its index in the result. Inside it, each
 * <g data-part="intervention|comparator|effect"> starts with a transparent rectangle that covers its numbers.
 */
void evd_meta_write_forest(const struct evd_meta_report *report, struct evd_buffer *out);

/** The same at 384 pixels, for a preview: without title, arms, weights, statistics and notes. */
void evd_meta_write_forest_sketch(const struct evd_meta_report *report, struct evd_buffer *out);

/** The funnel plot, whose points have data-row too. Unless the result has_funnel, it only says why there is none. */
void evd_meta_write_funnel(const struct evd_meta_report *report, struct evd_buffer *out);

/** Whether a meta-regression was fitted with a numeric moderator, which the bubble plot needs. */
bool evd_meta_has_bubble(const struct evd_meta_report *report);

/** The effects against the first numeric moderator, with the fitted line. Its points have data-row too. */
void evd_meta_write_bubble(const struct evd_meta_report *report, struct evd_buffer *out);

/** The lines of the leave-one-out plot, without its diamonds. */
size_t evd_meta_leave_one_out_count(const struct evd_meta_result *result);

/**
 * Writes the leave-one-out plot. Its lines have the attribute data-row too. Without any line, the figure only says why.
 */
void evd_meta_write_leave_one_out(const struct evd_meta_report *report, struct evd_buffer *out);

#endif
