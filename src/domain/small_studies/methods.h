/* The methods behind evd_small_studies_of. */
#ifndef DOMAIN_SMALL_STUDIES_METHODS_H
#define DOMAIN_SMALL_STUDIES_METHODS_H

#include "domain/analysis/heterogeneity.h"
#include "evidenced/domain/small_studies/small_studies.h"

/** Of three or more effects that are not all equal. */
struct evd_begg_test evd_begg_test_of(const struct evd_meta_sample *sample, struct evd_arena *arena);

/** Of a result with a funnel plot and two levels, whose effects are not all equal. */
struct evd_trim_fill evd_trim_fill_of(const struct evd_meta_result *result, struct evd_arena *arena);

#endif
