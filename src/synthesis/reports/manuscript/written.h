/* The sentences and plots of each analysis, cached under a digest of its data, the plan and the forms. */
#ifndef SYNTHESIS_REPORTS_MANUSCRIPT_WRITTEN_H
#define SYNTHESIS_REPORTS_MANUSCRIPT_WRITTEN_H

#include "evidenced/synthesis/domain/manuscript/analyses.h"
#include "synthesis/reports/reader/report.h"

struct evd_analysis_writing {
    struct evd_call *call;
    const struct evd_report *report;
    const struct evd_data_digests *digests; /* NULL: nothing is cached */
    evd_uuid definitions;                   /* a digest of the plan and the forms */
};

/** After every form was visited, if the data are complete. In the attempt's arena. */
struct evd_analysis_writing evd_analysis_writing_begin(struct evd_call *call, const struct evd_report *report);

/**
 * Writes up one analysis. The result lives as long as report->totals. The call also accounts for the final results, so
 * write the analyses in order. Without `keeps_plots`, the plots are marked as left out.
 */
struct evd_written_analysis evd_analysis_write(const struct evd_analysis_writing *writing, size_t at, bool keeps_plots);

#endif
