/* The risk of bias of the result that a study gives to an analysis. Pure. */
#ifndef SYNTHESIS_DOMAIN_ANALYSIS_RISK_H
#define SYNTHESIS_DOMAIN_ANALYSIS_RISK_H

#include "evidenced/synthesis/domain/analysis/meta_row.h"
#include "synthesis/domain/analysis/candidate.h"

struct evd_risk {
    const enum evd_judgement *judgements; /* NULL: not determined */
    enum evd_judgement overall;
    bool is_appraised; /* some assessment is complete, if only a checklist without an overall rating */
};

/**
 * The worst of the assessments that apply to the `pooled` results or, if there are none, to any time of the analysis.
 * They may be of several tools.
 */
struct evd_risk evd_risk_of(const struct evd_analysis_rules *rules, const struct evd_form_data *bias_form,
                            evd_uuid study, struct evd_candidates pooled);

/** Did ROBINS-I judge the candidate's result critical, in any form? The analysis need not name that form. */
bool evd_candidate_is_critical(const struct evd_analysis_rules *rules, struct evd_candidate *candidate);

/**
 * The assessment with the fewest points, among the tool's complete ones that apply to any time of the analysis, or
 * NULL.
 */
const struct evd_appraised_result *evd_lowest_total_of(const struct evd_analysis_rules *rules,
                                                       const struct evd_form_data *bias_form,
                                                       const struct evd_study_data *judged, size_t tool);

/** The first, unless the second is worse. */
struct evd_risk evd_risk_worse(struct evd_risk a, struct evd_risk b);

/** High, serious or critical. */
bool evd_risk_is_high(struct evd_risk risk);

/**
 * The headings of the judgements beside a plot's rows; none if no row is judged. They are the domains if one tool of
 * bias judged all the rows. Otherwise there is one, and each of `rows` and `total_rows` is pointed to its overall risk.
 */
struct evd_texts evd_risk_columns(const struct evd_form_data *bias_form, struct evd_meta_row *rows, size_t count,
                                  struct evd_meta_row *total_rows, size_t total_count);

/* What analyses keep of a form's appraisal, in the arena. */

struct evd_analysed_tool *evd_analysed_tools_of(const struct evd_bias_form *form, struct evd_arena *arena);

/** Without its name. */
struct evd_appraised_result evd_appraised_result_of(const struct evd_bias_tool *tool, const struct evd_bias_row *row,
                                                    bool has_summary, struct evd_arena *arena);

#endif
