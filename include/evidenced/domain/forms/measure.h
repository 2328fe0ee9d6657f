/*
 * What a question `measures`: its part in the effect table or in the risk-of-bias exports. Pure.
 *
 * docs/api/forms.md#what-a-question-measures explains the measures.
 */
#ifndef EVIDENCED_DOMAIN_FORMS_MEASURE_H
#define EVIDENCED_DOMAIN_FORMS_MEASURE_H

#include "evidenced/records/dictionary.h"

/* A set of measures is a uint64_t. */
#define EVD_MEASURE_BIT(measure) (UINT64_C(1) << (measure))
#define EVD_MEASURES(name)       EVD_MEASURE_BIT(EVD_MEASURE_##name)
static_assert(EVD_END_OF_measure < 64, "a set of measures has a bit for each, and one to spare");

#define EVD_DIAGNOSTIC_COUNTS                                                                                          \
    (EVD_MEASURES(TRUE_POSITIVES) | EVD_MEASURES(FALSE_POSITIVES) | EVD_MEASURES(FALSE_NEGATIVES) |                    \
     EVD_MEASURES(TRUE_NEGATIVES))
#define EVD_INTERVAL_LIMITS (EVD_MEASURES(CI_LOWER) | EVD_MEASURES(CI_UPPER))
#define EVD_MEDIAN_SPREADS  (EVD_MEASURES(Q1) | EVD_MEASURES(Q3) | EVD_MEASURES(MINIMUM) | EVD_MEASURES(MAXIMUM))
/* The numbers that make a result: one that is compared with a control arm's, or one that stands alone. */
#define EVD_ARM_RESULTS (EVD_MEASURES(EVENTS) | EVD_MEASURES(MEAN) | EVD_MEASURES(MEDIAN) | EVD_MEASURES(EVENT_COUNT))
#define EVD_STUDY_RESULTS                                                                                              \
    (EVD_MEASURES(ESTIMATE) | EVD_MEASURES(CASES) | EVD_MEASURES(CORRELATION) | EVD_DIAGNOSTIC_COUNTS)
/* What describes any result below the element in which it is answered. */
#define EVD_RESULT_DESCRIPTIONS                                                                                        \
    (EVD_MEASURES(DESIGN) | EVD_MEASURES(CLUSTER_SIZE) | EVD_MEASURES(ICC) | EVD_MEASURES(SCALE) |                     \
     EVD_MEASURES(DIRECTION) | EVD_MEASURES(SCORE))

static inline bool evd_measure_is_in(enum evd_measure measure, uint64_t set) {
    return (set & EVD_MEASURE_BIT(measure)) != 0;
}

/** May a question of this kind measure it? A split question counts as a unit. */
bool evd_measure_allows(enum evd_measure measure, enum evd_question_kind kind);

/** Does any of them measure one of this set? */
bool evd_questions_measure(const struct evd_question *questions, size_t count, uint64_t measures);

/** Is this one of the option ids that the effect table reads for the measure? Most measures have none. */
bool evd_measure_knows_option(enum evd_measure measure, struct evd_text id);

#define EVD_JUDGEMENT_NONE EVD_NONE_OF_judgement
enum { EVD_JUDGEMENTS = EVD_END_OF_judgement, EVD_MOST_TOOLS = 20 }; /* of one form */

/** For comparing judgements: higher is worse. 0 for none and for "not applicable". */
static inline int evd_judgement_severity(enum evd_judgement judgement) {
    if (judgement == EVD_JUDGEMENT_NOT_APPLICABLE) return 0;
    return (int)(judgement == EVD_JUDGEMENT_NO_INFORMATION ? EVD_JUDGEMENT_UNCLEAR : judgement);
}

/** A judgement's name as robvis spells it: `Low`, `Some concerns`, … Empty for none. */
const char *evd_judgement_name(enum evd_judgement judgement);

/**
 * The judgement in an option's rating. Without a rating, the risk that its label names, or else its id. Case, spaces
 * and a closing "risk" or "risk of bias" are ignored. The label comes first because it is what the reviewer chose by.
 */
enum evd_judgement evd_judgement_of(const struct evd_question_option *option);

/** The points of its best option that applies. */
int64_t evd_question_most_points(const struct evd_question *question);

static inline enum evd_measure evd_question_measure(const struct evd_question *question) {
    return (enum evd_measure)question->measures.value;
}

static inline bool evd_question_judges_bias(const struct evd_question *question) {
    return question->measures.value == EVD_MEASURE_BIAS_DOMAIN || question->measures.value == EVD_MEASURE_BIAS_OVERALL;
}

#endif
