/* Which of a study's correlated rows share participants, and what tells them apart. Pure. */
#ifndef SYNTHESIS_DOMAIN_SELECTION_SAMPLES_H
#define SYNTHESIS_DOMAIN_SELECTION_SAMPLES_H

#include "synthesis/domain/analysis/rows.h"

/** Sets the samples and the groups of one study's rows: those from `first` on, each of which has one candidate. */
void evd_correlated_rows_link(struct evd_analysis_rows *rows, size_t first);

/* The doses, times and other terms that some of a study's rows have. With it, naming a row takes constant time. */
struct evd_row_terms;

/** The terms of one subgroup's rows, and of all rows of a study's parts. In the arena. */
const struct evd_row_terms *evd_row_terms_of_subgroup(struct evd_candidates rows, struct evd_arena *arena);
const struct evd_row_terms *evd_row_terms_of_study(const struct evd_study_parts *parts, struct evd_arena *arena);

/**
 * Where it differs from the study's other rows: "Experiment 2, Drug 10 mg, Anxiety". What the subgroups' headings name
 * is compared only with the rows `of_subgroup`. `participants` is named in any case.
 */
struct evd_text evd_correlated_row_name(const struct evd_candidate *candidate, const struct evd_row_terms *of_subgroup,
                                        const struct evd_row_terms *of_study, struct evd_text participants,
                                        const struct evd_analysis_rules *rules, bool *ret_has_time);

#endif
