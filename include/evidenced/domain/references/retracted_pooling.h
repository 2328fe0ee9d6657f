/* An analysis without its retracted studies. Pure. */
#ifndef EVIDENCED_DOMAIN_RETRACTED_POOLING_H
#define EVIDENCED_DOMAIN_RETRACTED_POOLING_H

#include "evidenced/domain/analysis/pooling.h"

/** Sets the pooling's `retracted` and `without_retracted`, in the arena. The arguments are those that it came from. */
void evd_pooling_add_retractions(struct evd_pooling *pooling, const struct evd_analysis_plan *plan,
                                 const struct evd_review_data *data, struct evd_arena *arena);

#endif
