/* A study's subgroups that may share participants. */
#ifndef SYNTHESIS_DOMAIN_RESULTS_OVERLAP_H
#define SYNTHESIS_DOMAIN_RESULTS_OVERLAP_H

#include "synthesis/domain/results/arm_results.h"

/** Set `may_overlap`. `controls` has each effect's control, or NULL. */
void evd_overlaps_mark(struct evd_effect_table *table, struct evd_found_result *const *controls,
                       struct evd_arena *arena);

#endif
