/* The parts of an analysis's section that other sections repeat. Pure. */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_MANUSCRIPT_RESULTS_ANALYSIS_SECTION_H
#define EVIDENCED_SYNTHESIS_DOMAIN_MANUSCRIPT_RESULTS_ANALYSIS_SECTION_H

#include "evidenced/synthesis/domain/manuscript/analyses.h"

/** Writes the first sentence of an analysis's section, which refers to the forest plot. */
void evd_analysis_write_estimate(const struct evd_written_analysis *analysis, struct evd_builder *builder);

/** Writes the analysis's forest, funnel or bubble plot, if it has one of this kind. */
void evd_analysis_write_plot(const struct evd_written_analysis *analysis, enum evd_figure_kind kind,
                             struct evd_builder *builder);

/** Writes an analysis's whole section. Unless the analysis is a main one, the section belongs to the supplement. */
void evd_analysis_write_section(const struct evd_written_analyses *analyses, size_t at, struct evd_builder *builder);

#endif
