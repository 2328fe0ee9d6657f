/* Which studies, arms and results an analysis is restricted to by their answers, such as those in mice. Pure. */
#ifndef SYNTHESIS_DOMAIN_SELECTION_RESTRICTIONS_H
#define SYNTHESIS_DOMAIN_SELECTION_RESTRICTIONS_H

#include "synthesis/domain/selection/moderators.h"

/* Whether a study meets a restriction. Among several restrictions, the greatest of these values decides. */
enum evd_eligibility {
    EVD_ELIGIBLE,
    EVD_ELIGIBILITY_UNANSWERED, /* it lacks the answer, or has a choice that the form no longer offers */
    EVD_INELIGIBLE
};

/* A definition's restrictions, matched with the questions of its form. */
struct evd_restrictions {
    const struct evd_analysis_restriction *items;
    struct evd_moderators moderators;
    size_t questions[EVD_LIMIT_RESTRICTIONS]; /* by item: its place among those */
    size_t count;
    bool are_of_arms;    /* one of the questions is asked for each experiment or arm */
    bool are_of_results; /* one is asked for each result */
    bool are_stale;      /* the form lacks one of the questions or choices, so nothing is eligible; `count` is 0 */
};

/** Borrows its arguments. */
struct evd_restrictions evd_restrictions_of(const struct evd_analysis_definition *definition,
                                            struct evd_moderators moderators);

/** The eligibility of an arm of the intervention. With `arm` NULL, only the questions about the study count. */
enum evd_eligibility evd_eligibility_of(const struct evd_restrictions *restrictions, const struct evd_study_data *study,
                                        const struct evd_study_arm *arm);

/** By the questions about results alone. */
enum evd_eligibility evd_eligibility_of_result(const struct evd_restrictions *restrictions,
                                               const struct evd_study_result *result);

/**
 * Do the restrictions prefer the first control? They do if it has an answer that they keep, and the second has another
 * answer to the same question.
 */
bool evd_restrictions_prefer(const struct evd_restrictions *restrictions, const struct evd_study_arm *first,
                             const struct evd_study_arm *second);

/** "Species: Mouse or Rat; Dose: 5 to 10". Empty without restrictions. */
struct evd_text evd_restrictions_words(const struct evd_restrictions *restrictions, struct evd_arena *arena);

/**
 * A digest that is equal for definitions that keep the same answers, in whatever order they list them. Nil without
 * restrictions.
 */
evd_uuid evd_restrictions_digest(const struct evd_analysis_definition *definition, struct evd_arena *scratch);

#endif
