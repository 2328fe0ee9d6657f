/* Outside results in a manuscript. Pure. */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_MANUSCRIPT_RESULTS_OUTSIDE_H
#define EVIDENCED_SYNTHESIS_DOMAIN_MANUSCRIPT_RESULTS_OUTSIDE_H

#include "evidenced/synthesis/domain/counts_themes_outside/views.h"
#include "evidenced/synthesis/domain/manuscript/builder.h"

/** A paragraph for each, in the current section. */
void evd_outside_write_methods(struct evd_synthesis_results results, struct evd_builder *builder);

/** A section for each. Their figures are those of the results. */
void evd_outside_write_results(struct evd_synthesis_results results, struct evd_builder *builder);

#endif
