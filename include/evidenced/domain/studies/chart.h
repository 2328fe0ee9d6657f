/*
 * Numbers that were read from a figure, computed again from the marks in their quotes. Pure.
 *
 * The console has the same geometry in rules/chart.ts, and tests/fixtures/charts.json tests both.
 */
#ifndef EVIDENCED_DOMAIN_CHART_H
#define EVIDENCED_DOMAIN_CHART_H

#include "evidenced/domain/studies/quote.h"

/** Two ticks, at least 1% of the page apart, with different decimal values that the scale allows. */
bool evd_chart_has_usable_ticks(const struct evd_chart *chart);

/** None, or two points that are as far apart and lie across the axis. The ticks must be usable. */
bool evd_chart_has_usable_baseline(const struct evd_chart *chart);

/* A numeric answer, or one number of a series. */
struct evd_answer_number {
    struct evd_text text;
    struct evd_text time; /* empty outside a series */
    bool is_error;        /* of the point, and not its average */
    bool is_integer;      /* by its question */
};

static inline struct evd_answer_number evd_point_average(const struct evd_answer_point *point) {
    return (struct evd_answer_number){.text = point->average, .time = point->time};
}

static inline struct evd_answer_number evd_point_error(const struct evd_answer_point *point) {
    return (struct evd_answer_number){.text = point->error, .time = point->time, .is_error = true};
}

struct evd_chart_reading {
    bool is_marked; /* the number comes from a figure; otherwise the rest is zero */
    bool matches;   /* one quote's mark or the mean of all gives the number, within 0.16% of the page */
    double value;   /* that mean; NaN with an unusable axis */
};

/** A point of a series has the mark of its time. If its time was edited, it has a mark that gives its number. */
struct evd_chart_reading evd_quotes_read_figures(struct evd_quotes quotes, struct evd_answer_number number);

/** The passages, and the figures that have a mark for the number, each with that mark alone. Borrows. */
struct evd_quotes evd_quotes_of_number(struct evd_quotes quotes, struct evd_answer_number number,
                                       struct evd_arena *arena);

#endif
