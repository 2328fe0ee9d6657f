/* The sentences and plots of each analysis, cached under a digest of its data, the plan and the forms. */
#ifndef SYNTHESIS_REPORTS_MANUSCRIPT_WRITTEN_H
#define SYNTHESIS_REPORTS_MANUSCRIPT_WRITTEN_H

#include "evidenced/synthesis/domain/manuscript/analyses.h"
#include "synthesis/reports/reader/report.h"

/**
 * Writes up one analysis, after every form was visited and if the data are complete. The result lives as long as
 * report->totals. The call also accounts for the final results, so write the analyses in order. Without `keeps_plots`,
 * the plots are marked as left out.
 */
struct evd_written_analysis evd_analysis_write(struct evd_call *call, const struct evd_report *report, size_t at,
                                               bool keeps_plots);

#endif
