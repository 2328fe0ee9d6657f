/*
 * What a question `measures`: its part in the effect table or in the risk-of-bias exports. Pure.
 *
 *   arm            a unit or split question that lists the arms, or a reference to it that names a result's arm
 *   control        directly in an arm: a boolean, or a reference to the arm's own control
 *   outcome, time  a unit, split question, choice, text or reference; time also a number
 *   participants, events, mean, sd, se
 *                  numbers, in an arm or under a reference to one. A series measures sd or se: its points are times,
 *                  means and errors of that type
 *   biasDomain, biasOverall
 *                  choices among judgements, all in one frame
 */
#ifndef EVIDENCED_DOMAIN_MEASURE_H
#define EVIDENCED_DOMAIN_MEASURE_H

#include "evidenced/records/dictionary.h"

/* The scales of several tools, from the lowest risk to the highest. */
enum evd_judgement {
    EVD_JUDGEMENT_NONE,
    EVD_JUDGEMENT_LOW,
    EVD_JUDGEMENT_SOME_CONCERNS,
    EVD_JUDGEMENT_UNCLEAR,
    EVD_JUDGEMENT_MODERATE,
    EVD_JUDGEMENT_HIGH,
    EVD_JUDGEMENT_SERIOUS,
    EVD_JUDGEMENT_CRITICAL,
    EVD_JUDGEMENT_NO_INFORMATION
};

enum { EVD_JUDGEMENTS = EVD_JUDGEMENT_NO_INFORMATION + 1 };

/** As robvis spells it: `Low`, `Some concerns`, … Empty for none. */
const char *evd_judgement_name(enum evd_judgement judgement);

/**
 * The judgement that an option's label names, or else its id. Case, spaces and a closing "risk" or "risk of bias" are
 * ignored. The label comes first because it is what the reviewer chose by.
 */
enum evd_judgement evd_judgement_of(const struct evd_question_option *option);

static inline enum evd_measure evd_question_measure(const struct evd_question *question) {
    return (enum evd_measure)question->measures.value;
}

static inline bool evd_question_judges_bias(const struct evd_question *question) {
    return question->measures.value == EVD_MEASURE_BIAS_DOMAIN || question->measures.value == EVD_MEASURE_BIAS_OVERALL;
}

#endif
