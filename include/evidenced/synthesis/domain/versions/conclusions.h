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

/** The summary's rating of the same table and row as `like`, or NULL. */
const struct evd_version_rating *evd_summary_find_rating(const struct evd_version_summary *summary,
                                                         const struct evd_version_rating *like);

/**
 * Set the conclusions and ratings of `changes`, whose `from` is set. A part that is unknown at either time does not
 * differ; where the parts cannot tell, the sentences are compared. If the earlier time has no summary of findings, a
 * note says so and nothing is compared.
 */
void evd_conclusions_compare(const struct evd_version_summary *before, const struct evd_version_summary *after,
                             struct evd_review_changes *changes, struct evd_arena *arena);

#endif
