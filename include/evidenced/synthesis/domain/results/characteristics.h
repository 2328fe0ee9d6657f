/* Which answers describe a study, and how the tables of characteristics print them. Pure. */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_RESULTS_CHARACTERISTICS_H
#define EVIDENCED_SYNTHESIS_DOMAIN_RESULTS_CHARACTERISTICS_H

#include "evidenced/synthesis/domain/results/form_study.h"
#include "evidenced/synthesis/domain/results/result_table.h"

/** Is the column's question asked once for the study? */
bool evd_characteristic_is_of_study(const struct evd_result_form *form, const struct evd_result_column *column);

/** The list of arms that the column describes, or NULL. A form without outcome tables does not mark its arms. */
const struct evd_question *evd_characteristic_arms(const struct evd_result_form *form,
                                                   const struct evd_result_column *column);

/** Is it a judgement of bias, the reason for one, or a list of results that exists only to be judged? */
bool evd_characteristic_is_about_bias(const struct evd_result_form *form, const struct evd_question *question);

/**
 * Is it the list of arms or of outcomes of a study from RevMan? The import made those from the headings of the file's
 * analyses, as in "Placebo #2", so they do not describe the trial.
 */
bool evd_characteristic_is_made_up(const struct evd_result_study *study, const struct evd_question *question);

/** The names of a list's instances. A listed outcome comes once, with the name that the review's list gives it now. */
struct evd_texts evd_characteristic_names(const struct evd_elements *elements, const struct evd_dataset_question *unit,
                                          struct evd_arena *arena);

/** Is the column's question asked for each result? */
bool evd_characteristic_is_of_results(const struct evd_result_form *form, const struct evd_result_column *column);

/** The answers of a study's results, each once, joined by `; `. After the first dozen comes `…`. Notes any gap. */
struct evd_text evd_characteristic_result_answers(const struct evd_result_study *study,
                                                  const struct evd_result_column *column, struct evd_arena *arena);

/** The study's own answer. Empty without gold. */
struct evd_result_cell evd_characteristic_cell(const struct evd_result_study *study,
                                               const struct evd_result_column *column, struct evd_arena *arena);

struct evd_arm_answer {
    struct evd_text arm, text; /* `text` is empty without an answer */
};

struct evd_arm_answers {
    struct evd_arm_answer *items;
    size_t count;
};

/** One for each instance of the list `arms`. In the arena. */
struct evd_arm_answers evd_characteristic_arm_answers(const struct evd_result_study *study,
                                                      const struct evd_question *arms,
                                                      const struct evd_result_column *column, struct evd_arena *arena);

/** "Aspirin: 40; Placebo: 41" */
struct evd_text evd_arm_answers_text(struct evd_arm_answers answers, struct evd_arena *arena);

#endif
