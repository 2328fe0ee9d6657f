/* The values of a script's run: how they are printed, and how two runs differ. Pure. */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_SCRIPTS_VALUES_H
#define EVIDENCED_SYNTHESIS_DOMAIN_SCRIPTS_VALUES_H

#include "evidenced/synthesis/domain/counts_themes_outside/views.h"
#include "evidenced/synthesis/domain/wording/review_words.h"

struct evd_run_values {
    struct evd_run_value *items;
    size_t count;
};

/* What a row of the summary of findings shows of a result. */
struct evd_rated_value {
    const char *problem;           /* a sentence on why there is nothing to rate; else NULL */
    struct evd_text text;          /* empty without a single estimate */
    int64_t studies, participants; /* 0: unknown */
    evd_uuid digest;               /* of what a rating rests on, apart from retractions. Ratings store it */
};

/* A line of values.csv. A number that it lacks is NaN. */
struct evd_value_line {
    struct evd_text term, measure, interval; /* the last is empty for a 95% confidence interval */
    double estimate, lower, upper, p, studies, participants, digits;
};

/** What is wrong with a line whose numbers are finite or missing, as a constant sentence. NULL if nothing is. */
const char *evd_value_line_fault(const struct evd_value_line *line);

/** The value of a line that has no fault, wholly in the arena. The caller sets its place. */
struct evd_run_value evd_run_value_of(const struct evd_value_line *line, struct evd_arena *arena);

/** "14 studies and 1,200 participants", in the review's words, as far as the value states them. May be empty. */
const char *evd_run_value_counts(const struct evd_run_value *value, struct evd_review_scope scope,
                                 struct evd_arena *arena);

/**
 * Every value and file of either run: those of `after` in their order, then the deleted ones. A value has changed if
 * it is printed differently. In the arena; borrows the terms and paths.
 */
struct evd_run_comparison evd_runs_compare(const struct evd_run_summary *before, const struct evd_run_summary *after,
                                           struct evd_review_scope scope, struct evd_arena *arena);

/** Is a value, table or figure of the earlier run changed or gone? */
bool evd_run_comparison_changes_results(const struct evd_run_comparison *comparison);

/** Appends a sentence for each changed value, one for each kind of changed study, and one for each kind of changed
 * file. */
void evd_runs_describe_changes(const struct evd_run_summary *before, const struct evd_run_summary *after,
                               struct evd_review_scope scope, struct evd_texts *details, struct evd_arena *arena);

/** "A, B and C", or the first ten "and 3 more". In the arena. */
const char *evd_run_names_listed(struct evd_texts names, size_t total, struct evd_arena *arena);

#endif
