/* The table of the results that are in no analysis. Pure. */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_MANUSCRIPT_RESULTS_NOT_POOLED_H
#define EVIDENCED_SYNTHESIS_DOMAIN_MANUSCRIPT_RESULTS_NOT_POOLED_H

#include "evidenced/synthesis/domain/analysis/not_pooled.h"
#include "evidenced/synthesis/domain/manuscript/builder.h"

/* Results beyond either limit are counted in a gap. */
enum { EVD_MANUSCRIPT_NOT_POOLED_ROWS = 2000, EVD_MANUSCRIPT_NOT_POOLED_BYTES = 2 * EVD_MIB };

/** The section `not-pooled`. Nothing if every result is pooled. Without analyses it gives no reasons. */
void evd_not_pooled_write_section(const struct evd_results_not_pooled *list, bool has_analyses,
                                  struct evd_builder *builder);

/** Adds to an analysis's paragraph that the table has more results on its outcome, if it has. */
void evd_not_pooled_write_reference(struct evd_studies_not_pooled studies, struct evd_builder *builder);

#endif
