/* Begg's test, and trim and fill, as the API shows them. Pure. */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_SMALL_STUDIES_VIEW_H
#define EVIDENCED_SYNTHESIS_DOMAIN_SMALL_STUDIES_VIEW_H

#include "evidenced/synthesis/domain/analysis/views.h"
#include "evidenced/synthesis/domain/small_studies/small_studies.h"

/** The numbers, without the cautions. In the arena. */
struct evd_analysis_small_studies *evd_small_studies_view(const struct evd_small_studies *tests,
                                                          struct evd_asymmetry_methods chosen, struct evd_arena *arena);

#endif
