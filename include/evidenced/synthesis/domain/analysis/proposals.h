/* What the final answers report, and the analyses that they suggest. A person confirms them. Pure. */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_ANALYSIS_PROPOSALS_H
#define EVIDENCED_SYNTHESIS_DOMAIN_ANALYSIS_PROPOSALS_H

#include "evidenced/synthesis/domain/analysis/form_data.h"

static inline bool evd_intervention_has_name(const struct evd_arm_sorting *sorting, struct evd_text id,
                                             struct evd_text name) {
    const struct evd_intervention *found = evd_intervention_find(sorting, id);
    return found != NULL && evd_text_equal(found->name, name);
}

/* The names of two interventions. */
struct evd_compared_names {
    struct evd_text intervention, comparator;
};

/**
 * As evd_analyses_propose, but only for these comparisons. Where they exceed EVD_LIMIT_ANALYSES, the last comparison
 * gives way first, and `ret_has_more` is true.
 */
struct evd_analysis_proposals evd_analyses_propose_among(const struct evd_analysis_plan *plan,
                                                         const struct evd_review_data *data,
                                                         const struct evd_compared_names *wanted, size_t count,
                                                         struct evd_arena *arena, bool *ret_has_more);

/**
 * Each comparison of interventions, whose new names are joined only by their dose. In the arena, borrowing from both.
 * The sorting may exceed EVD_LIMIT_ARM_NAMES, which the caller checks.
 */
struct evd_analysis_proposals evd_analyses_propose(const struct evd_analysis_plan *plan,
                                                   const struct evd_review_data *data, struct evd_arena *arena);

/**
 * The same, unless the review has a single comparison (see evd_arms_suggest_sides). Then the sorting has its two sides,
 * and the protocol's analyses come first: each listed outcome at each study's longest follow-up. `protocol` has their
 * rows, and definitions that have ids and suit a store of this level.
 */
struct evd_analysis_proposals evd_analyses_propose_with_protocol(const struct evd_analysis_plan *stored,
                                                                 const struct evd_review_data *data,
                                                                 const struct evd_protocol_statements *statements,
                                                                 int level, struct evd_arena *arena);

#endif
