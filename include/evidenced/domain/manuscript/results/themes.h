/* The themes in a manuscript. Both functions take results that have themes, at least one. Pure. */
#ifndef EVIDENCED_DOMAIN_MANUSCRIPT_RESULTS_THEMES_H
#define EVIDENCED_DOMAIN_MANUSCRIPT_RESULTS_THEMES_H

#include "evidenced/domain/manuscript/builder.h"
#include "evidenced/domain/synthesis/views.h"

/** Continues the current paragraph. */
void evd_themes_write_methods(struct evd_synthesis_results results, struct evd_builder *builder);

/** A section for each synthesis, the first with the id "themes", and a subsection for each theme. */
void evd_themes_write_results(struct evd_synthesis_results results, struct evd_builder *builder,
                              struct evd_arena *scratch);

#endif
