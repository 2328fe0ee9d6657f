/* Exports for a paper. All but the table of characteristics classify studies by the rules of the PRISMA flow. */
#ifndef SYNTHESIS_REPORTS_MANUSCRIPT_MANUSCRIPT_H
#define SYNTHESIS_REPORTS_MANUSCRIPT_MANUSCRIPT_H

#include "evidenced/workflow/flow_profiles.h"
#include "synthesis/reports/manuscript/reading.h"
#include "synthesis/reports/paper/paper.h"

extern const struct evd_export_source evd_source_included, evd_source_included_ris, evd_source_excluded,
    evd_source_dropped, evd_source_methods, evd_source_characteristics, evd_source_checks, evd_source_paper,
    evd_source_manuscript, evd_source_manuscript_markdown, evd_source_manuscript_parts;

extern const struct evd_parameter evd_parameter_part, evd_parameter_with_figures;

/** After every form was visited: the findings. The Overview reuses them, unless the request changes the rules. Fetches.
 */
struct evd_review_checks evd_export_findings(struct evd_call *call, const struct evd_report *report);

/** The paper or the supplement if the request names one, and else `whole`. In the call's arena. */
const struct evd_manuscript *evd_manuscript_requested(struct evd_call *call, const struct evd_manuscript *whole);

extern const struct evd_export_source evd_source_manuscript_references;

/** The parts of the report for a manuscript. They include the checks, unless the request names an earlier time. */
unsigned evd_export_manuscript_parts(const struct evd_call *call);

/** After every form was visited: add the manuscript's folder. `checks` is NULL for an earlier time. */
void evd_paper_add_manuscript(struct evd_paper *paper, const struct evd_review_checks *checks);

/** Write a batch of a list as a table or as RIS, with whatever precedes the first batch or follows the last. */
void evd_list_write_table(const struct evd_report_list *list, const struct evd_list_batch *batch,
                          struct evd_sheet_writer *writer);
void evd_list_write_ris(const struct evd_list_batch *batch, struct evd_buffer *out);

#endif
