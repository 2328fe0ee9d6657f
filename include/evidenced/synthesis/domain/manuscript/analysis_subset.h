/* Some of a manuscript's analyses, and how a sentence or a table names them. Pure. */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_MANUSCRIPT_ANALYSIS_SUBSET_H
#define EVIDENCED_SYNTHESIS_DOMAIN_MANUSCRIPT_ANALYSIS_SUBSET_H

#include "evidenced/synthesis/domain/manuscript/analyses.h"
#include "evidenced/synthesis/domain/manuscript/builder.h"

enum evd_analysis_group {
    EVD_MAIN_ANALYSES,
    EVD_FURTHER_ANALYSES,
    EVD_DIFFERING_ANALYSES,   /* the further ones, for a text that omits what they share with the main ones */
    EVD_INDEPENDENT_ANALYSES, /* those that belong to no other */
    EVD_ALL_ANALYSES
};

bool evd_analysis_is_among(const struct evd_written_analysis *analysis, enum evd_analysis_group group);

size_t evd_analyses_count(struct evd_written_analyses analyses, enum evd_analysis_group group);

/** Are all of single groups, in a review that is not about interventions? */
bool evd_analyses_compare_nothing(struct evd_written_analyses analyses, struct evd_builder *builder);

/** "Pain: Aspirin versus Placebo", or the title alone without `with_sides`. No full stop ends it. */
const char *evd_analysis_label(const struct evd_written_analysis *analysis, bool with_sides,
                               struct evd_builder *builder);

/** Begin a table's row with "3: Pain". It names the comparison if that is wanted, and the analyses have several. */
void evd_analysis_begin_row(const struct evd_written_analysis *analysis, bool with_sides, struct evd_builder *builder);

struct evd_analysis_subset {
    const struct evd_written_analysis *items; /* all of them, borrowed */
    bool *has;
    size_t count, total;
};

/** Empty, and in the builder's arena. */
struct evd_analysis_subset evd_analysis_subset_new(struct evd_written_analyses analyses, struct evd_builder *builder);

/** Call it once for each analysis. To fill the set again, first reset its `count`. */
void evd_analysis_subset_put(struct evd_analysis_subset *set, size_t at, bool has);

/** Does the subset have no analysis before `first`? */
bool evd_analysis_subset_starts_at(struct evd_analysis_subset set, size_t first);

/** "analysis 2", or "analyses 1–3, 5 and 6". In the builder's arena. */
const char *evd_analysis_subset_text(struct evd_analysis_subset set, struct evd_builder *builder);

/** " (analyses 1 and 3)", or nothing if it has all. */
void evd_analysis_subset_write_unless_all(struct evd_analysis_subset set, struct evd_builder *builder);

#endif
