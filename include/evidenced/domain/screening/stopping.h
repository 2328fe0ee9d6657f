/*
 * When priority screening may stop: the test of Callaghan and Müller-Hansen (2020), doi:10.1186/s13643-020-01521-4.
 * Pure.
 *
 * With r includes among s labels of N records and a recall target t, the target is missed only if at least
 * floor(r / t) + 1 - r includes are unscreened. For each tail of the drawn labels, the test takes the hypergeometric
 * probability of so few includes in that tail if it were a random sample. p is the smallest of these. Drawing the
 * likely inclusions first makes the test conservative. A tail is a sample of the records that were unscreened when it
 * began, including those that have since been removed or picked by hand.
 */
#ifndef EVIDENCED_DOMAIN_STOPPING_H
#define EVIDENCED_DOMAIN_STOPPING_H

#include "evidenced/domain/screening/ranking.h"

enum { EVD_DEFAULT_RECALL_PERMILLE = 950 };
#define EVD_STOPPING_SIGNIFICANCE 0.05

/** Reads a decimal from 0.5 to 0.999 with at most three places. No bytes give the default. 0: invalid. */
int64_t evd_recall_target_parse(struct evd_text text);
struct evd_text evd_recall_target_text(int64_t target_permille, struct evd_arena *arena);
double evd_recall_target_percent(int64_t target_permille);

struct evd_stopping {
    int64_t target_permille;
    double p;
    double p_since_arrival; /* at least p: only the draws and inclusions since the last unscreened study arrived */
    bool can_stop;          /* both are below 0.05, and no study is unavailable, skipped or undecided */
};

struct evd_stopping evd_stopping_test(const struct evd_ranking_tally *tally, int64_t target_permille);

struct evd_text evd_stopping_p_text(double p, struct evd_arena *arena);

/** The result in plain words. */
struct evd_text evd_stopping_statement(const struct evd_ranking_tally *tally, struct evd_stopping test,
                                       struct evd_arena *arena);

/** Do the votes that the stage's closure rests on no longer count? False without a closure. */
bool evd_closure_is_outdated(const struct evd_stage_rules *rules);

/** Was the stage's closure forced, is it outdated, or does its test now fail? False without one. ranking: may be NULL.
 */
bool evd_closure_is_unsupported(const struct evd_stage_rules *rules, const struct evd_ranking *ranking);

/* How a stage's studies were screened, as they are now. Zeroed, it reports nothing. */
struct evd_stopping_report {
    const struct evd_screening_closure *closure; /* NULL: screening is open */
    bool is_outdated;
    int64_t labels, drawn, set_aside;
    int64_t later_labels;                        /* of the studies added since the closure */
    int64_t previous_labels, previous_set_aside; /* in the closure's counts, but not in this update of the review */
    struct evd_ranking_counter tested;           /* the studies that were there at the closure */
};

/** Copies what it needs to the arena. */
void evd_stopping_report_init(struct evd_stopping_report *report, const struct evd_stage_rules *rules,
                              struct evd_arena *arena);

/** Counts one study. is_previous: an earlier version of the review has reported it. */
void evd_stopping_report_add(struct evd_stopping_report *report, const struct evd_ranking_row *row, bool is_previous);

/** The closure's test, on the labels that its studies have now. There must be a closure. */
struct evd_stopping evd_stopping_retest(const struct evd_stopping_report *report, struct evd_arena *arena);

#endif
