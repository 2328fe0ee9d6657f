/* The methods behind evd_small_studies_of. */
#ifndef SYNTHESIS_DOMAIN_SMALL_STUDIES_METHODS_H
#define SYNTHESIS_DOMAIN_SMALL_STUDIES_METHODS_H

#include "evidenced/synthesis/domain/small_studies/small_studies.h"
#include "synthesis/domain/analysis/heterogeneity.h"

/** Begg's rank test. It needs three or more effects that are not all equal. */
struct evd_begg_test evd_begg_test_of(const struct evd_meta_sample *sample, struct evd_arena *arena);

/** Trim and fill. The result must have a funnel plot and two levels, and its effects must not all be equal. */
struct evd_trim_fill evd_trim_fill_of(const struct evd_meta_result *result, struct evd_arena *arena);

#endif
