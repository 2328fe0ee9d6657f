/* Outside results in a manuscript. Pure. */
#ifndef EVIDENCED_DOMAIN_MANUSCRIPT_RESULTS_OUTSIDE_H
#define EVIDENCED_DOMAIN_MANUSCRIPT_RESULTS_OUTSIDE_H

#include "evidenced/domain/manuscript/builder.h"
#include "evidenced/domain/synthesis/views.h"

/** A paragraph for each, in the current section. */
void evd_outside_write_methods(struct evd_synthesis_results results, struct evd_builder *builder);

/** A section for each. Their figures are those of the results. */
void evd_outside_write_results(struct evd_synthesis_results results, struct evd_builder *builder);

#endif
