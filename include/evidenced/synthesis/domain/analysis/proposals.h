/* What the final answers report, and the analyses that they suggest. A person confirms them. Pure. */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_ANALYSIS_PROPOSALS_H
#define EVIDENCED_SYNTHESIS_DOMAIN_ANALYSIS_PROPOSALS_H

#include "evidenced/synthesis/domain/analysis/form_data.h"

/** In the arena, borrowing from both. The sorting may exceed EVD_LIMIT_ARM_NAMES, which the caller checks. */
struct evd_analysis_proposals evd_analyses_propose(const struct evd_analysis_plan *plan,
                                                   const struct evd_review_data *data, struct evd_arena *arena);

/**
 * For each listed outcome without such an analysis: all interventions against their controls, at each study's longest
 * follow-up. The definitions have ids, and suit a store of this level. NULL if the review has no single comparison.
 */
struct evd_protocol_proposals *evd_protocol_analyses_propose(const struct evd_analysis_plan *stored,
                                                             const struct evd_review_data *data, int level,
                                                             struct evd_arena *arena);

#endif
