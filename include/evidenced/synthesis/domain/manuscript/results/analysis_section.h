/* The parts of an analysis's section that other sections repeat. Pure. */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_MANUSCRIPT_RESULTS_ANALYSIS_SECTION_H
#define EVIDENCED_SYNTHESIS_DOMAIN_MANUSCRIPT_RESULTS_ANALYSIS_SECTION_H

#include "evidenced/synthesis/domain/manuscript/analyses.h"

/** Its first sentence, which refers to the forest plot. */
void evd_analysis_write_estimate(const struct evd_written_analysis *analysis, struct evd_builder *builder);

/** Its forest, funnel or bubble plot, if it has that. */
void evd_analysis_write_plot(const struct evd_written_analysis *analysis, enum evd_figure_kind kind,
                             struct evd_builder *builder);

/** Its whole section. That of an analysis that is not main belongs to the supplement. */
void evd_analysis_write_section(const struct evd_written_analyses *analyses, size_t at, struct evd_builder *builder);

#endif
