/* The results whose missing or impossible numbers an analysis reports. Pure. */
#ifndef EVIDENCED_SRC_SYNTHESIS_DOMAIN_SELECTION_OMITTED_RESULTS_H
#define EVIDENCED_SRC_SYNTHESIS_DOMAIN_SELECTION_OMITTED_RESULTS_H

#include "evidenced/records/keys.h"
#include "evidenced/synthesis/domain/analysis/pooling.h"

/** Identifies a result within one reading of gold. `order` is its place among all results of its study. */
static inline evd_uuid evd_omitted_result_id(evd_uuid form, evd_uuid study, size_t order) {
    return evd_made_id("omittedResult", form, study, order);
}

/** As evd_analysis_pool_totals. Also gives the results whose omission a study that needs attention states. */
struct evd_pooling *evd_analysis_pool_with_omitted(const struct evd_analysis *analysis,
                                                   const struct evd_analysis_plan *plan,
                                                   const struct evd_review_data *data, struct evd_arena *arena,
                                                   struct evd_uuids *ret_omitted);

#endif
