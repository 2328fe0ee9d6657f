/* GRADE's certainty of evidence, from what a person judged. Pure. */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_GRADE_CERTAINTY_H
#define EVIDENCED_SYNTHESIS_DOMAIN_GRADE_CERTAINTY_H

#include "evidenced/domain/outcome.h"
#include "evidenced/records/dictionary.h"

/** Does this grade_domain raise the certainty? The others lower it. */
static inline bool evd_grade_domain_raises(int domain) {
    return domain >= EVD_GRADE_LARGE_EFFECT;
}

/** A grade_certainty: the design's start level after all steps, kept between very low and high. */
int evd_certainty_of(const struct evd_grade_judgement *judgement);

/** "Very low" to "High". */
const char *evd_certainty_name(int certainty);

/** The footnote of a step: "Rated down one level for imprecision: few events." In the arena. */
struct evd_text evd_grade_step_note(const struct evd_grade_step *step, struct evd_arena *arena);

/** Notes under `/judgement` what GRADE does not allow, and each step without a reason. */
void evd_grade_judgement_check(const struct evd_grade_judgement *judgement, struct evd_errors *errors);

/** A grade_state. Either may be NULL: a rating of a row that has lost its result is outdated. */
int evd_grade_state_of(const struct evd_grade_rating *rating, const struct evd_grade_result *result);

/** The trimmed text, with a full stop unless it ends a sentence. In the arena. */
struct evd_text evd_grade_sentence(struct evd_text text, struct evd_arena *arena);

#endif
