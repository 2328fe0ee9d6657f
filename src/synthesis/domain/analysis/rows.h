/* The rows of an analysis, as the studies' parts are added. Pure. */
#ifndef SYNTHESIS_DOMAIN_ANALYSIS_ROWS_H
#define SYNTHESIS_DOMAIN_ANALYSIS_ROWS_H

#include "synthesis/domain/analysis/risk.h"
#include "synthesis/domain/analysis/study_parts.h"

struct evd_analysis_rows {
    const struct evd_analysis_rules *rules;
    const struct evd_form_data *form, *bias_form;              /* the second may be NULL */
    size_t questions[EVD_META_MAX_MODERATORS], question_count; /* of the regression, among the rules' moderators */
    /* These are parallel. Past EVD_LIMIT_ANALYSIS_ROWS, rows are only counted. */
    struct evd_meta_row *items;
    struct evd_analysis_row *views;
    struct evd_pooled_row *details;
    struct evd_candidates *candidates;
    size_t count, capacity;
    /* The same, with the arms that share a control combined. NULL unless the definition asks for that. */
    struct evd_meta_row *total_items;
    size_t total_count;
    bool has_combined_total;
    struct evd_subgroup *subgroups; /* in the order of their first rows */
    size_t subgroup_count;
    struct evd_uuid_map spellings; /* the first of each time */
    struct evd_text outcome;       /* the review's names of those that the rows report */
    struct evd_uuid_map outcomes;
    bool has_other_unit; /* some row is not converted to the analysis's */
};

/** Has no questions if the form lacks one of the definition's moderators. */
struct evd_analysis_rows evd_analysis_rows_new(const struct evd_analysis_rules *rules, const struct evd_form_data *form,
                                               const struct evd_form_data *bias_form);

/** `parts` has subgroups if the analysis has. `risk` is the study's, which its rows show under subgroups by risk. */
void evd_analysis_rows_add(struct evd_analysis_rows *rows, const struct evd_study_data *study, struct evd_risk risk,
                           const struct evd_study_parts *parts);

/** Takes "Drug" out of the test between subgroups by arm if another is "Drug 10 mg". Call it after the last study. */
void evd_analysis_rows_mark_unstated_doses(struct evd_analysis_rows *rows);

/** A warning if two unlisted subgroups are nearly one time, as 12 weeks and 3 months are. Otherwise empty.
 * Adds the two to `subjects`. */
struct evd_text evd_analysis_rows_similar_times(const struct evd_analysis_rows *rows, evd_uuid *subjects);

/** The listed ones first, then by time, dose or risk, and the unstated last. */
struct evd_texts evd_analysis_rows_subgroup_order(const struct evd_analysis_rows *rows);

#endif
