/* Which studies and final results the analyses pool. Both functions are for a report whose forms have all been visited.
 */
#ifndef SYNTHESIS_REPORTS_ANALYSES_ACCOUNTS_H
#define SYNTHESIS_REPORTS_ANALYSES_ACCOUNTS_H

#include "evidenced/synthesis/domain/analysis/not_pooled.h"
#include "synthesis/reports/reader/report.h"

struct evd_accounts {
    struct evd_uuids pooled; /* the studies that are in some total */
    /* Only with EVD_REPORT_FINAL_RESULTS. */
    const struct evd_results_not_pooled *not_pooled;
    const struct evd_studies_not_pooled *by_analysis;
};

/** Offers a pooling, so that the accounts need not repeat it. It is of use only in the order of the analyses. */
void evd_report_account(const struct evd_report *report, size_t at, const struct evd_pooling *pooling,
                        struct evd_arena *scratch);

/** The data must be within their limits. Lasts as long as report->totals. */
const struct evd_accounts *evd_report_accounts(struct evd_call *call, const struct evd_report *report);

#endif
