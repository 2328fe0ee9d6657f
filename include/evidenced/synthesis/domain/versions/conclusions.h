/* The conclusion of a row of the summary of findings, and how conclusions differ between two times. Pure. */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_VERSIONS_CONCLUSIONS_H
#define EVIDENCED_SYNTHESIS_DOMAIN_VERSIONS_CONCLUSIONS_H

#include "evidenced/synthesis/domain/grade/evidence.h"
#include "evidenced/synthesis/domain/versions/views.h"

/**
 * Of a row whose rating and statement are set; NULL without a rating or a result. It has what the row's sentence
 * claims: no direction for a trivial effect, and neither direction nor size at very low certainty. An outdated rating
 * gives no certainty and no size, so the estimate and the smallest important effect decide alone.
 *
 * evidence   NULL for a narrative
 */
struct evd_grade_conclusion *evd_row_conclusion(const struct evd_grade_row_view *row,
                                                const struct evd_grade_row *stored, const struct evd_evidence *evidence,
                                                struct evd_arena *arena);

/** Releases before 0.7.0 stored only the certainty of a rated row, and 0.7.0 worded its sentences otherwise. */
bool evd_summary_lacks_conclusions(const struct evd_version_summary *stored);

/** Give such rows their stored certainty, with the direction and size of `recomputed`, or its words. Borrows from it.
 */
void evd_summary_add_conclusions(struct evd_version_summary *stored, const struct evd_version_summary *recomputed,
                                 struct evd_arena *arena);

/**
 * Set the conclusions and ratings of `changes`, whose `from` is set. A part that is unknown at either time does not
 * differ; where the parts cannot tell, the sentences are compared. If the earlier time has no summary of findings, a
 * note says so and nothing is compared.
 */
void evd_conclusions_compare(const struct evd_version_summary *before, const struct evd_version_summary *after,
                             struct evd_review_changes *changes, struct evd_arena *arena);

#endif
