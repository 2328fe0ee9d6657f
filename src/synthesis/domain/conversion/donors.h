/* The SDs that an analysis's rows report, for the studies that lack one. Pure. */
#ifndef SYNTHESIS_DOMAIN_CONVERSION_DONORS_H
#define SYNTHESIS_DOMAIN_CONVERSION_DONORS_H

#include "synthesis/domain/analysis/rows.h"

/** The reported SDs in these rows, in the arena of the rows' rules. An estimated SD is never among them. */
const struct evd_sd_donors *evd_sd_donors_of(const struct evd_analysis_rows *rows);

struct evd_pooled_sd {
    double sd;
    size_t study_count; /* 0: there is none */
};

/** Pools the arms of other studies with this result's outcome, unit and kind of score, by their degrees of freedom. */
struct evd_pooled_sd evd_sd_donors_pool(const struct evd_sd_donors *donors, const struct evd_analysis_rules *rules,
                                        evd_uuid study, const struct evd_study_result *result);

#endif
