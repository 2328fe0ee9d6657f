/*
 * Counts a form's included studies by one or two questions. Pure.
 *
 * A study counts once in each cell that it has a pair of values for, so cells and categories can overlap. A category's
 * total is its number of distinct studies, and never a sum of cells. A study to which a counted question does not apply
 * is in no total.
 */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_COUNTS_THEMES_OUTSIDE_COUNTS_H
#define EVIDENCED_SYNTHESIS_DOMAIN_COUNTS_THEMES_OUTSIDE_COUNTS_H

#include "evidenced/synthesis/domain/counts_themes_outside/set.h"
#include "evidenced/synthesis/domain/results/form_study.h"

enum {
    EVD_MOST_COUNT_ROWS = 500,      /* of a table of counts */
    EVD_MOST_COUNT_COLUMNS = 60,    /* of a table of counts */
    EVD_MOST_COUNT_ENTRIES = 200000 /* the sum of all cells */
};

/** What is wrong with the settings. Pointers begin with `/definition/counts`. */
void evd_counts_check(const struct evd_count_definition *counts, struct evd_errors *errors);

/**
 * Can the form's newest version be counted so? `stored` may be NULL. Its questions stay allowed, so that a count of a
 * question that has left the form can still be edited.
 */
void evd_counts_check_questions(const struct evd_count_definition *counts, const struct evd_count_definition *stored,
                                const struct evd_form_version *newest, struct evd_errors *errors);

/** Is one question crossed with itself? A cell then has the studies with both answers, and the table is symmetric. */
bool evd_count_is_of_pairs(const struct evd_count_definition *counts);

struct evd_study_tally;

/** Borrows the checked definition and the form, which is NULL if no stage has it. Lives in the arena. */
struct evd_study_tally *evd_study_tally_new(const struct evd_count_definition *counts,
                                            const struct evd_result_form *form, struct evd_arena *arena);

/** The categories of a study that has gold, wholly in `arena`. They serve every tally of the same count and form. */
const struct evd_counted_study *evd_counted_study_of(const struct evd_study_tally *tally,
                                                     const struct evd_result_study *study, struct evd_arena *arena,
                                                     struct evd_arena *scratch);

/** Add each included study once. Borrows its label. `counted` is NULL for a study without gold. */
void evd_study_tally_add(struct evd_study_tally *tally, const struct evd_labelled_study *study,
                         const struct evd_counted_study *counted, struct evd_arena *scratch);

/**
 * The result without its sentence and note, and a group of `summary` for each cell. It has a `problem` instead of
 * dimensions if the form or a question is missing, a limit above is exceeded, or the questions apply to no study.
 */
struct evd_count_result *evd_study_tally_finish(struct evd_study_tally *tally, struct evd_synthesis_summary *summary);

/** "Studies by “Concept” and “Context”", from the headings that the form has now. In the tally's arena. */
struct evd_text evd_study_tally_name(const struct evd_study_tally *tally);

/** For each row, the numbers of studies in its columns. A count by one question has one column. In the arena. */
int64_t *evd_count_grid(const struct evd_count_result *result, struct evd_arena *arena);

static inline size_t evd_count_column_count(const struct evd_count_result *result) {
    return result->columns == NULL ? 1 : result->columns->categories.count;
}

#endif
