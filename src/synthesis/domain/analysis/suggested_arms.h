#ifndef SYNTHESIS_DOMAIN_ANALYSIS_SUGGESTED_ARMS_H
#define SYNTHESIS_DOMAIN_ANALYSIS_SUGGESTED_ARMS_H

#include "evidenced/synthesis/domain/analysis/form_data.h"

/**
 * Sets the view's arms and sorting. A new name joins the intervention of another that differs only in its dose, or
 * else gets its own. So different drugs or comparators are never put together unless a person does so.
 */
void evd_arms_suggest(const struct evd_analysis_plan *plan, const struct evd_review_data *data,
                      struct evd_analysis_proposals *view, struct evd_arena *arena);

/**
 * The sorting with the review's one comparison. If nobody has sorted an arm, the marked controls form one intervention
 * and their studies' other arms another. Otherwise it is the stored one. NULL unless it has exactly two interventions.
 * A new side of several names takes the protocol's statement as its name, if that is short.
 */
struct evd_arm_sorting *evd_arms_suggest_sides(const struct evd_analysis_plan *plan, const struct evd_review_data *data,
                                               const struct evd_protocol_statements *statements,
                                               struct evd_arena *arena);

#endif
