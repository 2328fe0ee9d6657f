#include "evidenced/domain/screening/stopping.h"

#include "evidenced/base/arena.h"
#include "evidenced/domain/screening/recheck.h"

#include <assert.h>
#include <float.h>
#include <math.h>
#include <stdlib.h>

enum { PERMILLE = 1000, LEAST_TARGET = 500, TARGET_BYTES = sizeof "0.999" - 1 };

int64_t evd_recall_target_parse(struct evd_text text) {
    uint64_t target;
    if (text.bytes == NULL) return EVD_DEFAULT_RECALL_PERMILLE;
    if (text.size_bytes > TARGET_BYTES || !evd_text_starts_with(text, EVD_TEXT("0.")) ||
        !evd_text_to_u64((struct evd_text){text.bytes + 2, text.size_bytes - 2}, &target))
        return 0;
    for (size_t i = text.size_bytes; i < TARGET_BYTES; i++)
        target *= 10;
    return target < LEAST_TARGET ? 0 : (int64_t)target;
}

struct evd_text evd_recall_target_text(int64_t target_permille, struct evd_arena *arena) {
    return evd_text_print(arena, "%g", (double)target_permille / PERMILLE);
}

static double log_choose(int64_t n, int64_t k) {
    int sign;
    return lgamma_r((double)n + 1, &sign) - lgamma_r((double)k + 1, &sign) - lgamma_r((double)(n - k) + 1, &sign);
}

/* The hypergeometric probability of at most k hits. Fast and accurate for k below the mean, where the terms fall. */
static double lower_tail(int64_t hits, int64_t misses, int64_t draws, int64_t k) {
    if (k < 0 || draws - k > misses) return 0;
    double term = exp(log_choose(hits, k) + log_choose(misses, draws - k) - log_choose(hits + misses, draws)), sum = 0;
    for (; k >= 0 && term > sum * DBL_EPSILON; k--) {
        sum += term;
        term *= (double)(k * (misses - draws + k)) / (double)((hits - k + 1) * (draws - k + 1));
    }
    return sum;
}

static double at_most(int64_t hits, int64_t misses, int64_t draws, int64_t k) {
    if (k * (hits + misses) < draws * hits) return lower_tail(hits, misses, draws, k);
    return 1 - lower_tail(misses, hits, draws, draws - k - 1);
}

/* The newest run of departures, which it removes from `rest`. Zeroed if there is none. */
static struct evd_ranking_departures pop_departures(struct evd_text *rest) {
    struct evd_ranking_departures run = {0};
    if (rest->size_bytes < sizeof run) return run;
    rest->size_bytes -= sizeof run;
    memcpy(&run, rest->bytes + rest->size_bytes, sizeof run);
    return run;
}

/* Over the tails within the newest `drawn` labels; 1 without any, and 0 when too few records remain. */
static double p_of(const struct evd_ranking_tally *tally, int64_t drawn, int64_t included, int64_t target_permille) {
    assert(target_permille > 0 && drawn <= tally->drawn);
    int64_t undrawn = tally->records - tally->labels;
    int64_t missed = included * PERMILLE / target_permille + 1 - included;
    if (missed > undrawn) return 0;
    struct evd_text rest = tally->departures;
    struct evd_ranking_departures run = pop_departures(&rest);
    double p = 1;
    for (int64_t n = 1, k = 0; n <= drawn; n++) {
        int64_t first = tally->drawn - n;
        k += evd_ranking_tally_includes(tally, first);
        for (; run.draws_before > first; run = pop_departures(&rest))
            undrawn += run.count;
        /* Of the tails with the same includes and departures, the longest has the smallest probability. */
        if (n < drawn && run.draws_before < first && !evd_ranking_tally_includes(tally, first - 1)) continue;
        double tail = at_most(missed + k, undrawn + n - missed - k, n, k);
        if (tail < p) p = tail;
    }
    return p;
}

struct evd_stopping evd_stopping_test(const struct evd_ranking_tally *tally, int64_t target_permille) {
    struct evd_stopping test = {.target_permille = target_permille,
                                .p = p_of(tally, tally->drawn, tally->included, target_permille),
                                .p_since_arrival = p_of(tally, tally->drawn_since_arrival,
                                                        tally->included - tally->included_before, target_permille)};
    test.can_stop = tally->labels > 0 && tally->unavailable == 0 && tally->skipped == 0 && tally->undecided == 0 &&
                    test.p_since_arrival < EVD_STOPPING_SIGNIFICANCE;
    return test;
}

struct evd_text evd_stopping_p_text(double p, struct evd_arena *arena) {
    return evd_text_print(arena, "%.10g", p);
}

double evd_recall_target_percent(int64_t target_permille) {
    return (double)target_permille * 100 / PERMILLE;
}

struct evd_text evd_stopping_statement(const struct evd_ranking_tally *tally, struct evd_stopping test,
                                       struct evd_arena *arena) {
    double percent = evd_recall_target_percent(test.target_permille);
    if (test.can_stop)
        return evd_text_print(arena, "If you stop now, recall is at least %g%%, with 95%% confidence.", percent);
    if (tally->unavailable > 0)
        return evd_text_print(arena,
                              "The test does not hold while studies wait for a batch or an earlier stage (now %lld).",
                              (long long)tally->unavailable);
    if (tally->skipped > 0)
        return evd_text_print(arena, "The test does not hold until the skipped studies are screened (now %lld).",
                              (long long)tally->skipped);
    if (tally->undecided > 0 && test.p_since_arrival < EVD_STOPPING_SIGNIFICANCE)
        return evd_text_print(arena,
                              "The test does not hold while studies await another vote or are in conflict (now %lld).",
                              (long long)tally->undecided);
    if (tally->labels > 0 && test.p < EVD_STOPPING_SIGNIFICANCE)
        return evd_text_print(arena,
                              "Keep screening: studies arrived after screening began, and the votes since then do not "
                              "yet show a recall of %g%%.",
                              percent);
    return evd_text_print(arena, "Keep screening: a recall of %g%% is not yet shown with 95%% confidence.", percent);
}

bool evd_closure_is_outdated(const struct evd_stage_rules *rules) {
    const struct evd_screening_closure *closure = rules->settings->closure;
    return closure != NULL && rules->profile != NULL && closure->profile_seq < evd_oldest_current_seq(rules->profile);
}

bool evd_closure_is_unsupported(const struct evd_stage_rules *rules, const struct evd_ranking *ranking) {
    const struct evd_screening_closure *closure = rules->settings->closure;
    if (closure == NULL) return false;
    return !closure->is_met || evd_closure_is_outdated(rules) || (ranking != NULL && ranking->tally->fails_retest);
}

void evd_stopping_report_init(struct evd_stopping_report *report, const struct evd_stage_rules *rules,
                              struct evd_arena *arena) {
    *report = (struct evd_stopping_report){.is_outdated = evd_closure_is_outdated(rules)};
    if (rules->settings->closure == NULL) return;
    struct evd_screening_closure closure = *rules->settings->closure;
    closure.p = evd_text_copy(arena, closure.p);
    report->closure = evd_arena_copy(arena, &closure, sizeof closure);
    evd_ranking_counter_init(&report->tested, arena);
}

void evd_stopping_report_add(struct evd_stopping_report *report, const struct evd_ranking_row *row, bool is_previous) {
    bool is_tested = report->closure != NULL && row->added_at <= report->closure->added_until;
    bool is_labelled = row->label != EVD_UNLABELLED;
    if (is_tested) evd_ranking_counter_add(&report->tested, row);
    if (is_previous) {
        report->previous_labels += is_tested && is_labelled;
        report->previous_set_aside += row->is_set_aside;
        return;
    }
    report->labels += is_labelled;
    report->drawn += row->drawn_at != 0;
    report->set_aside += row->is_set_aside;
    report->later_labels += is_labelled && report->closure != NULL && !is_tested;
}

struct evd_stopping evd_stopping_retest(const struct evd_stopping_report *report, struct evd_arena *arena) {
    assert(report->closure != NULL);
    return evd_stopping_test(evd_ranking_counter_tally(&report->tested, report->closure->opened_at, arena),
                             report->closure->target_permille);
}
