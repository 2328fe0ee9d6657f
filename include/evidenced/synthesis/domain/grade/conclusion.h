/*
 * What a result says, before it is put into words. Every sentence, axis and change prints this record. Pure.
 * No rule here reads a name or a confidence interval.
 */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_GRADE_CONCLUSION_H
#define EVIDENCED_SYNTHESIS_DOMAIN_GRADE_CONCLUSION_H

#include "evidenced/synthesis/domain/grade/evidence.h"

/* What a conclusion is about. Any text may be empty. */
struct evd_conclusion_subject {
    struct evd_review_scope scope;
    struct evd_text intervention, comparator, outcome, event, time, subgroup, restriction;
    struct evd_text last_time; /* the longest duration in `time`; may be empty */
    struct {
        struct evd_text intervention, comparator, outcome;
    } phrases;                /* the authors' words for these inside a sentence */
    bool outcome_states_time; /* as in "Pain at 8 weeks" */
    bool is_event_free;       /* the outcome is named for those without the event */
    int better;               /* a benefit_direction; 0: unconfirmed */
};

enum evd_conclusion_kind {
    EVD_CONCLUSION_NONE, /* no study gives an estimate */
    EVD_CONCLUSION_NO_EVENTS,
    EVD_CONCLUSION_ONE_GROUP,
    EVD_CONCLUSION_INCONCLUSIVE, /* correlated rows without a reliable interval, which get no direction or size */
    EVD_CONCLUSION_UNSIZED,      /* nothing says whether the difference matters */
    EVD_CONCLUSION_TRIVIAL,
    EVD_CONCLUSION_IMPORTANT
};

/* What is lower or higher. */
enum evd_quantity {
    EVD_QUANTITY_RISK,
    EVD_QUANTITY_ODDS,
    EVD_QUANTITY_RATE,
    EVD_QUANTITY_HAZARD,
    EVD_QUANTITY_VALUES,
    EVD_QUANTITY_STANDARDISED,
    EVD_QUANTITY_CHANGES,
    EVD_QUANTITY_OUTCOME,  /* change scores or some reversed scales, and the better side is known */
    EVD_QUANTITY_REVERSED, /* some scales were reversed, and no side is known to be better */
    EVD_QUANTITIES
};

static inline bool evd_quantity_is_of_events(enum evd_quantity quantity) {
    return quantity <= EVD_QUANTITY_HAZARD;
}

struct evd_conclusion {
    struct evd_conclusion_subject subject;
    enum evd_conclusion_kind kind;
    enum evd_quantity quantity;
    int direction; /* -1 or 1 for an estimate below or above the value of no effect; 0: at it */
    int size;      /* of an important effect: the rater's effect_size, or 0 */
    int certainty; /* a grade_certainty; 0: not rated */
    bool is_correlation;
    struct evd_text risk; /* the label of the assumed risk for which the size holds, if it does not hold for all */
};

/** 1 for a benefit, -1 for a harm, and 0 without a direction or a confirmed side. */
int evd_conclusion_value(const struct evd_conclusion *conclusion);

/** Does some study have a reversed scale? Then "lower" and "higher" are false of that study. */
bool evd_result_has_reversed_scale(const struct evd_meta_result *result);

/** The conclusion from a total or subtotal of the result, without a rating. */
struct evd_conclusion evd_conclusion_of(struct evd_conclusion_subject subject, const struct evd_meta_result *result,
                                        const struct evd_meta_fit *fit);

/**
 * The same for a row of findings. Its texts are borrowed, or in the arena.
 *
 * size    an effect_size, or 0. Without one, the smallest important effect at the first assumed risk decides between
 *         trivial and important. A size that the evidence contradicts leaves the conclusion without any
 */
struct evd_conclusion evd_evidence_conclusion(const struct evd_evidence *evidence, int certainty, int size,
                                              struct evd_arena *arena);

/** Is the estimate on the other side of the smallest important effect, at every assumed risk? */
bool evd_evidence_contradicts_size(const struct evd_evidence *evidence, int size);

#endif
