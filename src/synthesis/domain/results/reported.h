/* Gathering the answers that apply to an element's results. Pure. */
#ifndef SYNTHESIS_DOMAIN_RESULTS_REPORTED_H
#define SYNTHESIS_DOMAIN_RESULTS_REPORTED_H

#include "evidenced/domain/forms/elements.h"
#include "evidenced/synthesis/domain/results/result.h"

/** The answer as `values` holds it. Empty if it does not suit its measure: an earlier version may have had another
 * kind. */
struct evd_text evd_reported_value(const struct evd_elements *elements, const struct evd_dataset_answer *answer,
                                   struct evd_arena *arena);

/** The outcome of the review's list that the element says it is, or NULL. */
const struct evd_dataset_option *evd_element_listed_outcome(const struct evd_element *element);

/**
 * The element's own numbers, and the nearest descriptions and number of participants above it. In the arena.
 *
 * holder, arm  the result's arm, and the element that is it or refers to it. Participants are sought no higher than
 *              the holder, and then in the arm. Without an arm they are sought up to the study
 */
struct evd_reported *evd_reported_of(const struct evd_elements *elements, const struct evd_element *element,
                                     const struct evd_element *holder, const struct evd_element *arm,
                                     struct evd_arena *arena);

/** If the element has no number of participants, it takes its arm's n. A rate and an effect estimate take none. */
void evd_reported_take_arm_size(struct evd_reported *reported, const struct evd_elements *elements,
                                const struct evd_element *arm, struct evd_arena *arena);

/**
 * Might a later version of the form make these answers be misread? That is so if an answered question has since lost
 * its measure, or if it never had one and gave way to a question for the participants or the time.
 */
bool evd_reported_is_superseded(const struct evd_definition *newest, const struct evd_elements *elements);

#endif
