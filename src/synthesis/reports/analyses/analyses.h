/* Stored analyses in a report: what the reader keeps for them, and their files. */
#ifndef SYNTHESIS_REPORTS_ANALYSES_ANALYSES_H
#define SYNTHESIS_REPORTS_ANALYSES_ANALYSES_H

#include "evidenced/synthesis/domain/analysis/not_pooled.h"
#include "evidenced/synthesis/domain/analysis/pooling.h"
#include "synthesis/reports/paper/paper.h"

struct evd_report_analyses {
    const struct evd_analysis_plan *plan; /* at the cut */
    const struct evd_analysis *items;     /* the one in the path, or else all */
    size_t count;
    const struct evd_protocol_statements *statements; /* at the cut */
    struct evd_review_data data;                      /* grows as the forms are visited */
    struct evd_final_results finals;                  /* likewise, with EVD_REPORT_FINAL_RESULTS */
    const struct evd_results_not_pooled *not_pooled;  /* see evd_report_not_pooled */
    bool skips_other_outcomes;                        /* of the only analysis, and uncached: see outcome_pins.h */
    /* See data_key.h. */
    const struct evd_data_digests *digests;
    evd_uuid definitions;
    /* Of the analyses that have been accounted for. */
    size_t accounted_count;
    struct evd_uuid_map is_pooled;
    struct evd_uuids pooled; /* the ids of those studies */
};

/**
 * Records which studies and final results an analysis pools, so that later parts of the report need not pool it again.
 * Call it after every form was visited, in the order of the analyses. A second call for an analysis does nothing.
 */
void evd_report_account(const struct evd_report *report, size_t at, const struct evd_pooling *pooling,
                        struct evd_arena *scratch);

/** Pools the analyses that nobody has accounted for. */
void evd_report_account_rest(const struct evd_report *report, struct evd_arena *scratch);

/** Sets report->analyses. Fetches. NotFound for the analysis in the path; StoreCorrupt. */
struct evd_outcome evd_report_analyses_read(struct evd_call *call, struct evd_report *report);

/** Do the report's analyses or proposals read this form? */
bool evd_report_analyses_need(const struct evd_report *report, const struct evd_result_form *form);

/** After every form was visited: add a folder for each analysis. */
void evd_paper_add_analyses(struct evd_paper *paper);

extern const struct evd_parameter evd_parameter_with_protocol;

extern const struct evd_export_source evd_source_analysis_proposals, evd_source_analysis_result,
    evd_source_analysis_forest, evd_source_analysis_funnel, evd_source_analysis_bubble,
    evd_source_analysis_leave_one_out, evd_source_analysis_csv, evd_source_analysis_network,
    evd_source_analysis_methods, evd_source_analysis_metafor, evd_source_analysis_definitions;

#endif
