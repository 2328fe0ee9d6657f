/* The tables of results by subgroup. Each analysis with subgroups is in exactly one. Pure. */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_MANUSCRIPT_RESULTS_SUBGROUP_TABLE_H
#define EVIDENCED_SYNTHESIS_DOMAIN_MANUSCRIPT_RESULTS_SUBGROUP_TABLE_H

#include "evidenced/synthesis/domain/manuscript/analyses.h"

/** The table that has the analysis's subgroups. Constant, or in the builder's arena. */
const char *evd_subgroup_table_id(const struct evd_written_analysis *analysis, struct evd_builder *builder);

/**
 * Writes the table of subgroups of a main analysis without a total, whose subgroups are its result. Writes nothing for
 * any other analysis.
 */
void evd_subgroup_table_write_own(struct evd_written_analyses analyses, size_t at, struct evd_builder *builder);

/** Writes a paragraph on the subgroup analyses' tests, and then their table. A long table belongs to the supplement. */
void evd_subgroup_table_write_further(struct evd_written_analyses analyses, struct evd_builder *builder);

/** Writes the supplement's table of subgroups, for the analyses that the two functions above do not cover. */
void evd_subgroup_table_write_rest(struct evd_written_analyses analyses, struct evd_builder *builder);

#endif
