/* The studies of a synthesis that have a retracted report. Pure. */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_COUNTS_THEMES_OUTSIDE_RETRACTIONS_H
#define EVIDENCED_SYNTHESIS_DOMAIN_COUNTS_THEMES_OUTSIDE_RETRACTIONS_H

#include "evidenced/synthesis/domain/counts_themes_outside/views.h"
#include "evidenced/synthesis/domain/manuscript/builder.h"

/**
 * Of the `retracted` studies that a finished synthesis read, those that its result rests on. NULL if there is none,
 * and for an outdated outside result, whose studies are unknown. In the arena; borrows the labels.
 */
struct evd_synthesis_retractions *evd_synthesis_retractions_of(const struct evd_synthesis_result *result,
                                                               const struct evd_synthesis_study *retracted,
                                                               size_t count, struct evd_arena *arena);

/**
 * Writes one sentence that cites the retracted studies of all these results, if any. It begins with `opening`, such as
 * "It has".
 */
void evd_syntheses_write_retracted(struct evd_synthesis_results results, const char *opening,
                                   struct evd_builder *builder);

#endif
