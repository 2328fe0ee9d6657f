/*
 * When priority screening may stop: the test of Callaghan and Müller-Hansen (2020), doi:10.1186/s13643-020-01521-4.
 * Pure.
 *
 * With r includes among s labels of N records and a recall target t, the target is missed only if at least
 * floor(r / t) + 1 - r includes are unscreened. For each tail of the drawn labels, the test takes the hypergeometric
 * probability of so few includes in that tail if it were a random sample. p is the smallest of these. Drawing the
 * likely inclusions first makes the test conservative.
 */
#ifndef EVIDENCED_DOMAIN_STOPPING_H
#define EVIDENCED_DOMAIN_STOPPING_H

#include "evidenced/domain/screening/ranking.h"

enum { EVD_DEFAULT_RECALL_PERMILLE = 950 };

/** Reads a decimal from 0.5 to 0.999 with at most three places. No bytes give the default. 0: invalid. */
int64_t evd_recall_target_parse(struct evd_text text);
struct evd_text evd_recall_target_text(int64_t target_permille, struct evd_arena *arena);

/** p over the tails within the newest `drawn` labels; 1 without any, and 0 when too few records remain. */
double evd_stopping_p(const struct evd_ranking_tally *tally, int64_t drawn, int64_t target_permille);

struct evd_stopping {
    int64_t target_permille;
    double p;
    double p_since_arrival; /* at least p: labels from before a study arrived are no sample of a population with it */
    bool can_stop;          /* both are below 0.05, and every unscreened study could have been drawn */
};

struct evd_stopping evd_stopping_test(const struct evd_ranking_tally *tally, int64_t target_permille);

struct evd_text evd_stopping_p_text(double p, struct evd_arena *arena);

/** The result in plain words. */
struct evd_text evd_stopping_statement(const struct evd_ranking_tally *tally, struct evd_stopping test,
                                       struct evd_arena *arena);

/** Do the votes that the stage's closure rests on no longer count? False without a closure. */
bool evd_closure_is_outdated(const struct evd_stage_rules *rules);

/* How a profile's studies were screened, as they are now. */
struct evd_stopping_report {
    const struct evd_screening_closure *closure; /* NULL: screening is open */
    bool is_outdated;
    int64_t labels, drawn;
    int64_t set_aside;
    int64_t included;     /* among the studies that were there at the closure */
    int64_t later_labels; /* of the studies added since */
};

/** Counts one study, given its label and `added_at`. */
void evd_stopping_report_add(struct evd_stopping_report *report, const struct evd_ranking_row *row);

/**
 * Sentences for a methods paragraph: the order, how screening ended, and in square brackets what has changed since.
 * No bytes if no study was drawn by priority and none was set aside.
 */
struct evd_text evd_stopping_methods(const struct evd_stopping_report *report, struct evd_arena *arena);

#endif
