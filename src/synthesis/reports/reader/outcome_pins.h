/*
 * Which of a gold's answers an analysis needs, if it pools one outcome of many.
 *
 * A pin map lists answers by a hash of their place, so it does not show their outcome. But it lists the instances, and
 * the answer that names an instance has its path. From a path follow the hashes of all answers in that instance:
 *
 *   1. Read the names of the instances (evd_instance_pins).
 *   2. Read what else tells the outcomes apart, and identify them as usual (evd_outcome_naming_pins).
 *   3. Read the answers in every instance that is not within another outcome (evd_outcome_pins).
 *
 * Of twelve outcomes at three times in two arms, that reads about 160 answers of 400, and passes on 40.
 *
 * It assumes that no result depends on the answers of another outcome, which no rule guarantees. So its results only
 * confirm one that all answers gave: see evd_grade_result_read.
 */
#ifndef SYNTHESIS_REPORTS_READER_OUTCOME_PINS_H
#define SYNTHESIS_REPORTS_READER_OUTCOME_PINS_H

#include "evidenced/synthesis/domain/analysis/form_data.h"
#include "evidenced/workflow/answers.h"

/* One gold. All is borrowed, and the results are in `arena`, in the order of `all`. */
struct evd_pin_choice {
    const struct evd_dataset *dataset;
    struct evd_pins all;
    struct evd_answers names; /* of its instances, from step 1; they must be intact */
    struct evd_arena *arena;
};

/** Does one repeated question, and no other, name the form's outcomes? */
bool evd_dataset_has_outcome_instances(const struct evd_dataset *dataset);

struct evd_pins evd_instance_pins(const struct evd_pin_map *map, struct evd_pins all, struct evd_arena *arena);

struct evd_pins evd_outcome_naming_pins(const struct evd_pin_choice *choice);

/** `named` are the identified elements of step 2, and `data` has the wanted outcomes. */
struct evd_pins evd_outcome_pins(const struct evd_pin_choice *choice, const struct evd_elements *named,
                                 const struct evd_review_data *data);

#endif
