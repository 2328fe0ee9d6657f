/* What the paper says of the analyses that are in its supplement. Pure. */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_MANUSCRIPT_RESULTS_FURTHER_H
#define EVIDENCED_SYNTHESIS_DOMAIN_MANUSCRIPT_RESULTS_FURTHER_H

#include "evidenced/synthesis/domain/manuscript/analyses.h"

/** "2 subgroup analyses and 1 sensitivity analysis". Nothing if all analyses are main. */
void evd_further_write_counts(struct evd_written_analyses analyses, struct evd_builder *builder);

/** A section for each role but the main one, with a table of its results. */
void evd_further_write_results(struct evd_written_analyses analyses, struct evd_builder *builder);

#endif
