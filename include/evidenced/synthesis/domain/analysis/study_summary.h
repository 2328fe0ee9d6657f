/*
 * evd_review_data_add in two steps, so that a study's summary can be kept and used again. A
 * summary is wholly in its arena, and appending borrows from it without changing it. Pure.
 */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_ANALYSIS_STUDY_SUMMARY_H
#define EVIDENCED_SYNTHESIS_DOMAIN_ANALYSIS_STUDY_SUMMARY_H

#include "evidenced/synthesis/domain/analysis/form_data.h"

/** A digest of all that evd_study_data_of reads of `data`. */
evd_uuid evd_review_data_digest(const struct evd_review_data *data);

/** What the study's gold gives. NULL if it is not included, or `data` is full. Adds the form to `data` if it is new. */
const struct evd_study_data *evd_study_data_of(struct evd_review_data *data, const struct evd_result_form *form,
                                               const struct evd_result_study *study, struct evd_arena *arena,
                                               struct evd_arena *scratch);

/** Adds what the study's record says. Reads none of its answers. */
void evd_review_data_append(struct evd_review_data *data, const struct evd_result_form *form,
                            const struct evd_result_study *study, const struct evd_study_data *summary);

#endif
