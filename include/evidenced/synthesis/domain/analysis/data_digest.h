/* Digests of a review's data, so that a corrected number changes only those of its outcome's analyses. Pure. */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_ANALYSIS_DATA_DIGEST_H
#define EVIDENCED_SYNTHESIS_DOMAIN_ANALYSIS_DATA_DIGEST_H

#include "evidenced/synthesis/domain/analysis/form_data.h"

/** The digests of a study's arms, appraisals and results. A summary keeps them, so each report need not hash those. */
const struct evd_summary_digests *evd_summary_digests_of(const struct evd_form_data *form,
                                                         const struct evd_study_data *study, struct evd_arena *arena);

/**
 * The digests of a review's complete data, in the arena. Borrows the data. Only this process can compare the digests.
 */
const struct evd_data_digests *evd_data_digests_of(const struct evd_review_data *data, struct evd_arena *arena);

/** A digest of all the data, apart from the sources of numbers and the forms' definitions. */
evd_uuid evd_whole_data_digest(const struct evd_data_digests *digests);

/** A digest of all data that pooling this analysis reads, apart from the forms' definitions. */
evd_uuid evd_analysis_data_digest(const struct evd_data_digests *digests, const struct evd_analysis_plan *plan,
                                  const struct evd_analysis *analysis, struct evd_arena *scratch);

#endif
