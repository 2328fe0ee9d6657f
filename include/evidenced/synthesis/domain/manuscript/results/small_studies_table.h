/* The manuscript's table of Begg's test, and of trim and fill. Pure. */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_MANUSCRIPT_RESULTS_SMALL_STUDIES_TABLE_H
#define EVIDENCED_SYNTHESIS_DOMAIN_MANUSCRIPT_RESULTS_SMALL_STUDIES_TABLE_H

#include "evidenced/synthesis/domain/manuscript/analyses.h"

/** A paragraph and the table. Nothing if no analysis has a funnel plot. */
void evd_small_studies_write_table(struct evd_written_analyses analyses, struct evd_builder *builder);

#endif
