/* The analyses of a version or a reader's page. Each is computed in scratch memory, and only its result is kept. */
#ifndef SYNTHESIS_REPORTS_VERSIONS_ANALYSES_H
#define SYNTHESIS_REPORTS_VERSIONS_ANALYSES_H

#include "synthesis/reports/versions/parts.h"

/** SizeLimitExceeded, with the limit and what to do about it. */
struct evd_outcome evd_version_too_large(struct evd_call *call);

/** Before any form is visited: SizeLimitExceeded if the analyses' lists of studies alone exceed a version. */
struct evd_outcome evd_version_refuse_listings(struct evd_call *call, const struct evd_report *report);

/** The arena for one analysis at a time, emptied. */
struct evd_arena *evd_version_scratch(struct evd_call *call);

/* The rest need the data of the analysed forms. */

/** One result without its slow part, leave-one-out. */
struct evd_analysis_result *evd_analysis_quick_result(const struct evd_report_analyses *analyses, size_t at,
                                                      struct evd_arena *arena);

/** SizeLimitExceeded if the analyses exceed a version even without their slow part, leave-one-out. */
struct evd_outcome evd_version_refuse_analyses(struct evd_call *call, const struct evd_report_analyses *analyses);

/** Fill content->analyses, in the attempt's arena. Borrows the data's extracted numbers. SizeLimitExceeded. */
struct evd_outcome evd_version_analyses_add(struct evd_call *call, const struct evd_report_analyses *analyses,
                                            struct evd_version_content *content);

/** Likewise, but only what a reader's page shows beside a manuscript: no plots, leave-one-out or unpooled studies. */
void evd_page_analyses_add(struct evd_call *call, const struct evd_report_analyses *analyses,
                           struct evd_version_content *content);

/** The size of a view as JSON. Leaves `scratch`, which must hold something, as it was. */
size_t evd_view_json_bytes(const struct evd_type *type, const void *view, struct evd_arena *scratch);

#endif
