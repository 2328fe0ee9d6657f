/* Versions, updates and changes in the report reader and its files. */
#ifndef SYNTHESIS_REPORTS_VERSIONS_VERSIONS_H
#define SYNTHESIS_REPORTS_VERSIONS_VERSIONS_H

#include "evidenced/synthesis/domain/versions/views.h"
#include "export/stream/stream.h"
#include "synthesis/reports/reader/report.h"

extern const struct evd_parameter evd_parameter_to;

extern const struct evd_export_source evd_source_version_content, evd_source_version_markdown, evd_source_version_parts,
    evd_source_changes, evd_source_change_steps;

/**
 * The changes from the previous version to the request's cut; *ret_changes is NULL without such a version. It reads
 * reports of its own, so call it before any that is to last. The results are in call->parts.arenas[2].
 *
 * ret_counted   the flow at the request's cut and time, if the comparison has counted it; otherwise zero
 */
struct evd_outcome evd_update_changes_read(struct evd_call *call, const struct evd_report_request *request,
                                           const struct evd_review_changes **ret_changes,
                                           struct evd_flow_reads *ret_counted);

/** Before the forms are visited: in an update, have the analyses' data mark the new studies. StoreCorrupt. */
struct evd_outcome evd_report_mark_new_studies(struct evd_call *call, const struct evd_report *report);

/** After every form was visited: count the pooled studies into report->counted, unless they were entered. Fetches. */
void evd_report_count_pooled(struct evd_call *call, struct evd_report *report);

#endif
