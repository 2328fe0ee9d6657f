/* The phrases that the sentences and files of a meta-analysis share. Strings are constant or in the arena. */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_MANUSCRIPT_META_TEXT_H
#define EVIDENCED_SYNTHESIS_DOMAIN_MANUSCRIPT_META_TEXT_H

#include "evidenced/synthesis/domain/grade/conclusion.h"
#include "evidenced/synthesis/domain/manuscript/meta_report.h"
#include "evidenced/synthesis/domain/wording/counts.h"
#include "evidenced/synthesis/domain/wording/effects.h"
#include "evidenced/synthesis/domain/wording/names.h"
#include "evidenced/synthesis/domain/wording/numbers.h"

#define EVD_META_PRINT(arena, ...) (evd_text_print((arena), __VA_ARGS__).bytes)

/** The times of the estimable rows: "8 weeks", "36 weeks to 3 years" or "1 year or discharge". Empty if none is stated.
 */
const char *evd_meta_pooled_times(const struct evd_meta_report *report, struct evd_arena *arena);

/** The same for all rows. */
const char *evd_meta_shown_times(const struct evd_meta_report *report, struct evd_arena *arena);

/** The same for one row. */
const char *evd_meta_row_times(const struct evd_meta_report *report, size_t row, struct evd_arena *arena);

/** Whether the rows have several times. A row without one differs from a row with one. */
bool evd_meta_times_differ(const struct evd_meta_report *report, bool is_estimable_only);

/** "Mean difference (mmHg)" or "Hazard ratio (event: death)" */
const char *evd_meta_axis_title(const struct evd_meta_report *report, struct evd_arena *arena);

/** The same for an axis that is linear on the analysis scale. Natural labels are ratios or percentages. */
const char *evd_meta_scale_title(const struct evd_meta_report *report, bool has_natural_labels,
                                 struct evd_arena *arena);

/** "Q = 3.20, df = 4, p = 0.52", or if it is cluster-robust "F(2, 6.5) = 1.78, p = 0.24" */
const char *evd_meta_test(const char *name, struct evd_meta_q_test test, struct evd_arena *arena);

/** "t(11) = −1.40", with a cluster-robust df in place of the other unless that is 0. */
const char *evd_meta_t(double t, size_t df, double robust_df, struct evd_arena *arena);

/** Rounded down to one decimal, so that too few never look enough. */
const char *evd_meta_robust_df(double df, struct evd_arena *arena);

/** The two variances of a three-level model. */
const char *evd_meta_levels(double between, double within, struct evd_arena *arena);

/** What a row is where a study has several: a "comparison", or for single groups a "result". */
const char *evd_meta_row_noun(const struct evd_meta_result *result, size_t count);

/** What the total says, without a rating. */
struct evd_conclusion evd_meta_conclusion(const struct evd_meta_report *report, struct evd_arena *arena);

/** "hazard ratio for death". Without the event if none is named, or if it is the outcome's name. */
const char *evd_meta_measure_of_event(const struct evd_meta_report *report, struct evd_arena *arena);

/* The heading of imported subgroups. A file does not say by what they were formed. */
#define EVD_UNNAMED_GROUPING "The review’s categories"

/** " (Dose or arm)". Empty without subgroups, and for that heading. */
const char *evd_meta_grouping(const struct evd_meta_report *report, struct evd_arena *arena);

/** " (Hedges' g)", to follow the measure's name. Empty if the name says all. */
const char *evd_meta_estimator_note(const struct evd_meta_result *result, struct evd_arena *arena);

/** The same as the heading of a column. */
const char *evd_meta_heading(const struct evd_meta_result *result);

/** "13 studies" or "102 comparisons from 29 studies" */
const char *evd_meta_count(const struct evd_meta_result *result, size_t row_count, size_t study_count,
                           struct evd_arena *arena);

/** "random-effects model (REML)" */
const char *evd_meta_model_name(enum evd_meta_model model, enum evd_meta_measure measure);

/** "Wald", "Hartung-Knapp", "cluster-robust", or for a GLMM "t-based" */
const char *evd_meta_interval_name(enum evd_meta_model model, bool is_hartung_knapp);

/** Whether it combines two or more rows into an estimate. Only then does it have a diamond. */
static inline bool evd_meta_fit_pools(const struct evd_meta_fit *fit) {
    return fit->status == EVD_META_FITTED && fit->row_count > 1;
}

/** Do the plots and the paper give its prediction interval? */
static inline bool evd_meta_fit_predicts(const struct evd_meta_fit *fit) {
    return fit->has_prediction && fit->row_count > 2;
}

/** Below five studies: why it has no prediction interval, or that this is too narrow. Otherwise empty. */
const char *evd_meta_prediction_note(const struct evd_meta_fit *fit);

/** Has the row a leave-one-out fit of its own? Correlated rows share that of their study, for which the first stands.
 */
bool evd_meta_row_is_left_out(const struct evd_meta_result *result, size_t row);

/** What leave-one-out leaves out: a "study", a "comparison" or a "result". */
const char *evd_meta_left_out_unit(const struct evd_meta_result *result);

/** A subgroup's fit. The index after the last subgroup gives the overall one. */
const struct evd_meta_fit *evd_meta_fit_at(const struct evd_meta_result *result, size_t index);

bool evd_meta_fit_includes_no_effect(const struct evd_meta_fit *fit, enum evd_meta_measure measure);

/* The leave-one-out estimates of a fit. Without any, `least` exceeds `most`. */
struct evd_meta_range {
    double least, most;
    size_t count, change_count; /* the latter differ from the whole in whether their interval includes no effect */
};

/** The range of a subgroup's leave-one-out estimates. The index after the last subgroup gives that of the total. */
struct evd_meta_range evd_meta_range_without_each(const struct evd_meta_result *result, size_t index);

/** Is its Hartung-Knapp interval narrower than Wald's, by enough to show in print? */
bool evd_meta_fit_looks_narrower_than_wald(const struct evd_meta_fit *fit, const struct evd_meta_format *format);

/** Is it a GLMM whose studies differ so much that its estimate says little? */
bool evd_meta_fit_is_poorly_determined(const struct evd_meta_result *result, const struct evd_meta_fit *fit);

/** The proportion or rate of the summed counts. */
double evd_meta_crude_estimate(const struct evd_meta_result *result, const struct evd_meta_fit *fit);

/** What a GLMM gives in place of a Freeman-Tukey fit, or NULL. */
const struct evd_meta_fit *evd_meta_glmm_fit(const struct evd_meta_result *result, size_t index);

/* What is true of at least one pooled total or subtotal. */
struct evd_meta_survey {
    bool has_total, has_subtotal;
    bool has_wald, has_hartung_knapp, has_exact; /* its interval */
    bool has_corrected_sums, has_heterogeneity, has_tau2_interval, has_levels;
    bool has_unnested_rows; /* several rows of one study count as independent */
};

struct evd_meta_survey evd_meta_survey_of(const struct evd_meta_result *result);

/* What was done to a row's numbers, or sets it apart. */
enum evd_meta_mark {
    EVD_META_MARK_ARMS,
    EVD_META_MARK_EXPERIMENTS,
    EVD_META_MARK_REVERSED,
    EVD_META_MARK_CLUSTER,
    EVD_META_MARK_CORRECTED,
    EVD_META_MARK_REPORTED,
    EVD_META_MARK_FIGURE,
    EVD_META_MARK_CHANGE,
    EVD_META_MARK_NEGATED,
    EVD_META_MARK_DIVIDED,
    EVD_META_MARK_SHARED,
    EVD_META_MARK_CONVERTED,
    EVD_META_MARK_OBSERVATIONAL,
    EVD_META_MARK_DISPUTED,
    EVD_META_MARKS
};

bool evd_meta_row_has_mark(const struct evd_meta_report *report, size_t row, enum evd_meta_mark mark);
bool evd_meta_has_mark(const struct evd_meta_report *report, enum evd_meta_mark mark);

/* A raw number of an experiment, under its name in escalc. */
struct evd_meta_input {
    const char *name;
    double value; /* NaN if the experiment has none */
};

enum { EVD_META_MAX_INPUTS = 7 };

/** The numbers from which the measure is computed. Their names and count depend only on the measure. */
size_t evd_meta_inputs(enum evd_meta_measure measure, const struct evd_meta_data *data,
                       struct evd_meta_input ret_inputs[EVD_META_MAX_INPUTS]);

#endif
