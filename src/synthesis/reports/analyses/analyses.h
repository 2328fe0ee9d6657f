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
    evd_uuid finals_digest;                           /* of the summaries that they were taken from */
    /* See data_key.h. */
    const struct evd_data_digests *digests;
    evd_uuid definitions;
    /* See accounts.h. */
    const struct evd_accounts *accounts;
    size_t accounted_count;
    struct evd_uuid_map is_pooled;
    struct evd_uuids pooled; /* the studies in the totals of the first `accounted_count` analyses */
};

/** Sets report->analyses. Fetches. NotFound for the analysis in the path; StoreCorrupt. */
struct evd_outcome evd_report_analyses_read(struct evd_call *call, struct evd_report *report);

/** Do the report's analyses or proposals read this form? */
bool evd_report_analyses_need(const struct evd_report *report, const struct evd_result_form *form);

/** After every form was visited: add a folder for each analysis. */
void evd_paper_add_analyses(struct evd_paper *paper);

extern const struct evd_parameter evd_parameter_with_protocol, evd_parameter_protocol_apart;

extern const struct evd_export_source evd_source_analysis_proposals, evd_source_analysis_result,
    evd_source_analysis_forest, evd_source_analysis_funnel, evd_source_analysis_bubble,
    evd_source_analysis_leave_one_out, evd_source_analysis_csv, evd_source_analysis_network,
    evd_source_analysis_methods, evd_source_analysis_metafor, evd_source_analysis_definitions;

#endif
