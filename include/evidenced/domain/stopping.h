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

#include "evidenced/domain/ranking.h"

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

/** The stage's sentences for a methods paragraph: its order, and how screening ended. No bytes for random order. */
struct evd_text evd_stopping_methods(const struct evd_settings_version *settings, struct evd_arena *arena);

#endif
