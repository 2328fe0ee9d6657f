/*
 * Changes between two versions of a form: which members of a question differ, and mappings of removed options. Pure.
 */
#ifndef EVIDENCED_DOMAIN_FORM_CHANGE_H
#define EVIDENCED_DOMAIN_FORM_CHANGE_H

#include "evidenced/domain/forms/definition.h"

/** The JSON keys of the members that differ, in the arena. */
struct evd_texts evd_question_differences(const struct evd_question *a, const struct evd_question *b,
                                          struct evd_arena *arena);

struct evd_option_mappings {
    const struct evd_option_mapping *items;
    size_t count;
};

/**
 * Each mapping must lead from an option that `next` removes to one that it has, once, on a choice or unsplit
 * multichoice question that keeps its kind and is not among `shared`. previous: NULL before the first publication.
 */
void evd_option_mappings_check(struct evd_option_mappings mappings, const struct evd_definition *previous,
                               const struct evd_definition *next, const struct evd_shared_question *shared,
                               size_t shared_count, struct evd_errors *errors);

bool evd_question_offers(const struct evd_question *question, struct evd_text option);

/** Is there a mapping for this question? */
bool evd_option_mappings_cover(struct evd_option_mappings mappings, struct evd_text question);

/** Map the options of an answer; options that become equal are merged. A list is copied. True when it changed. */
bool evd_option_mappings_apply(struct evd_option_mappings mappings, struct evd_text question,
                               struct evd_answer_value *value, struct evd_arena *arena);

/** Notes each listed outcome whose unit differs from the published one, unless its id is among `corrected`. previous:
 * NULL before the first version. */
void evd_outcome_units_check(const struct evd_definition *previous, const struct evd_question *questions, size_t count,
                             struct evd_texts corrected, struct evd_errors *errors);

#endif
