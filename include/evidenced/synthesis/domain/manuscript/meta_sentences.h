/* Sentences that stand both under a plot and in the methods. Each `add` appends them to a paragraph. */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_MANUSCRIPT_META_SENTENCES_H
#define EVIDENCED_SYNTHESIS_DOMAIN_MANUSCRIPT_META_SENTENCES_H

#include "evidenced/base/buffer.h"
#include "evidenced/synthesis/domain/manuscript/meta_report.h"
#include "evidenced/synthesis/domain/manuscript/sentences.h"

/** evd_meta_add_if for a constant sentence, in the review's words (see evd_review_sentence). */
void evd_meta_say_if(const struct evd_meta_report *report, bool condition, const char *sentence,
                     struct evd_sentences *out);

/** " for SUBJECT", or nothing if that is NULL. Constant, or in the arena. */
const char *evd_meta_for(const char *subject, struct evd_arena *arena);

/** A sentence which says that the analysis has too many rows, and what the limit is. */
const char *evd_meta_excess(const struct evd_meta_report *report, struct evd_arena *arena);

/** Where the calculation departs from what the model's name says: conventions, exact intervals and fallbacks. */
void evd_meta_add_exceptions(const struct evd_meta_report *report, struct evd_sentences *out);

/**
 * The two halves of evd_meta_add_exceptions: conventions and fallbacks, and what is done where there are few or no
 * events.
 */
void evd_meta_add_departures(const struct evd_meta_report *report, struct evd_sentences *out);
void evd_meta_add_sparse_data_rules(const struct evd_meta_report *report, struct evd_sentences *out);

/** How the total and the test avoid counting anybody twice, and which subgroup the test leaves out. */
void evd_meta_add_subgroup_rules(const struct evd_meta_report *report, struct evd_sentences *out);

/** Which rows hold only a subgroup of their study's participants. */
void evd_meta_add_participant_subgroups(const struct evd_meta_report *report, struct evd_sentences *out);

/** Sentences on why the result is fragile, with the other model's numbers. Nothing if it is not. */
void evd_meta_add_cautions(const struct evd_meta_report *report, struct evd_sentences *out);
void evd_meta_write_cautions(const struct evd_meta_report *report, struct evd_buffer *out);

/**
 * The two parts of evd_meta_add_cautions, in the words of a paper. Those about the model have no numbers, so a paper
 * can state them once for all analyses.
 */
void evd_meta_add_total_cautions(const struct evd_meta_report *report, struct evd_sentences *out);
void evd_meta_add_model_cautions(const struct evd_meta_report *report, struct evd_sentences *out);

/** For a paper: the GLMM beside Freeman-Tukey, and an unreliable robust interval. The index after the last subgroup
 * gives the total. */
void evd_meta_add_method_cautions(const struct evd_meta_result *result, size_t index, const char *subject,
                                  struct evd_sentences *out);

/** What is compared with what, in how many studies, the total, and which side is better if that is confirmed. */
void evd_meta_write_outline(const struct evd_meta_report *report, struct evd_buffer *out);

/* The rest need a result with a regression, fitted or not. */

void evd_meta_add_regression_method(const struct evd_meta_report *report, struct evd_sentences *out);

/** The same for a paper: without names, counts or cautions, and nothing if it was not fitted. */
void evd_meta_add_shared_regression_method(const struct evd_meta_result *result, struct evd_sentences *out);

struct evd_meta_lines {
    const char **items;
    size_t count;
};

/** A heading, then the coefficients and tests or why there are none, and the rows that lack a value. */
struct evd_meta_lines evd_meta_regression_lines(const struct evd_meta_report *report, struct evd_arena *arena);

#endif
