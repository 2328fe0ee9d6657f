/* What is said about correlated rows. Each function appends to a paragraph, and adds nothing for another model. Pure.
 */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_MANUSCRIPT_META_CORRELATED_H
#define EVIDENCED_SYNTHESIS_DOMAIN_MANUSCRIPT_META_CORRELATED_H

#include "evidenced/synthesis/domain/manuscript/meta_report.h"
#include "evidenced/synthesis/domain/manuscript/sentences.h"

/** The assumed correlation, and how intervals and participants are calculated. */
void evd_correlated_add_assumptions(const struct evd_meta_report *report, struct evd_sentences *out);

/**
 * Sentences on refitting the total at other correlations: one function states the method, and the other the results.
 */
void evd_correlated_add_other_method(const struct evd_meta_result *result, struct evd_sentences *out);
void evd_correlated_add_other_results(const struct evd_meta_result *result, struct evd_sentences *out);

/** Why nothing can be concluded from the fit, if that is so. `subject` is such as "the total". */
void evd_correlated_add_caution(const struct evd_meta_fit *fit, const char *subject, struct evd_sentences *out);

/** The same for the test between subgroups. */
void evd_correlated_add_test_caution(const struct evd_meta_result *result, struct evd_sentences *out);

/** What a negative weight means, if a row has one. */
void evd_correlated_add_weight_note(const struct evd_meta_result *result, struct evd_sentences *out);

#endif
