/*
 * Themes: the final answers to one question, as statements that people have grouped. Pure.
 *
 * A statement is a study and some words. Only an assignment with its id puts it in a theme, so a new or corrected
 * statement is in none until somebody groups it, even if another study has the same words.
 */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_COUNTS_THEMES_OUTSIDE_THEMES_H
#define EVIDENCED_SYNTHESIS_DOMAIN_COUNTS_THEMES_OUTSIDE_THEMES_H

#include "evidenced/synthesis/domain/counts_themes_outside/set.h"
#include "evidenced/synthesis/domain/results/form_study.h"

enum { EVD_MOST_STATEMENTS_BYTES = 8 * EVD_MIB }; /* of one synthesis, with their quotes */

/** Can its answers be statements? Those of a text question can, and so can the names of a repeating group. */
bool evd_question_has_statements(enum evd_question_kind kind);

/** Pointers begin with `/definition/themes`. */
void evd_theme_grouping_check(const struct evd_theme_grouping *grouping, struct evd_errors *errors);

struct evd_statements;

/** Borrows the grouping, which passed the check. Lives in the arena. */
struct evd_statements *evd_statements_new(const struct evd_theme_grouping *grouping, struct evd_arena *arena);

/** The answers that a study's gold gives to the question, wholly in the arena. */
const struct evd_study_statements *evd_study_statements_of(struct evd_text question, const struct evd_result_form *form,
                                                           const struct evd_result_study *study,
                                                           struct evd_arena *arena);

/**
 * Copies an included study's statements. Equal words in one study are one statement, with the quotes of all. `given` is
 * NULL for a study without gold.
 */
void evd_statements_add(struct evd_statements *statements, const struct evd_result_form *form,
                        const struct evd_labelled_study *study, const struct evd_study_statements *given);

/** Sets the themes of the result, and the text and groups of its summary. SizeLimitExceeded. */
struct evd_outcome evd_statements_finish(struct evd_statements *statements, struct evd_synthesis_result *result,
                                         struct evd_arena *refusal_arena);

bool evd_statement_is_in(const struct evd_theme_statement *statement, struct evd_text theme);

#endif
