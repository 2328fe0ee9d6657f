#include "evidenced/domain/screening/stopping.h"

#include "evidenced/base/buffer.h"

#include <assert.h>
#include <float.h>
#include <math.h>
#include <stdlib.h>

enum { PERMILLE = 1000, LEAST_TARGET = 500, TARGET_BYTES = sizeof "0.999" - 1, METHODS_BYTES = 512 };
static const double significance = 0.05, smallest_reported = 0.001;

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
    for (; term > sum * DBL_EPSILON; k--) {
        sum += term;
        term *= (double)(k * (misses - draws + k)) / (double)((hits - k + 1) * (draws - k + 1));
    }
    return sum;
}

static double at_most(int64_t hits, int64_t misses, int64_t draws, int64_t k) {
    if (k * (hits + misses) < draws * hits) return lower_tail(hits, misses, draws, k);
    return 1 - lower_tail(misses, hits, draws, draws - k - 1);
}

double evd_stopping_p(const struct evd_ranking_tally *tally, int64_t drawn, int64_t target_permille) {
    assert(target_permille > 0 && drawn <= tally->drawn);
    int64_t remaining = tally->records - tally->labels;
    int64_t missed = tally->included * PERMILLE / target_permille + 1 - tally->included;
    if (missed > remaining) return 0;
    double p = 1;
    for (int64_t n = 1, k = 0; n <= drawn; n++) {
        k += evd_ranking_tally_includes(tally, tally->drawn - n);
        /* Of the tails with k includes, the longest has the smallest probability. */
        if (n < drawn && !evd_ranking_tally_includes(tally, tally->drawn - n - 1)) continue;
        double tail = at_most(missed + k, remaining + n - missed - k, n, k);
        if (tail < p) p = tail;
    }
    return p;
}

struct evd_stopping evd_stopping_test(const struct evd_ranking_tally *tally, int64_t target_permille) {
    struct evd_stopping test = {.target_permille = target_permille,
                                .p = evd_stopping_p(tally, tally->drawn, target_permille),
                                .p_since_arrival = evd_stopping_p(tally, tally->drawn_since_arrival, target_permille)};
    test.can_stop = tally->labels > 0 && tally->unavailable == 0 && test.p_since_arrival < significance;
    return test;
}

struct evd_text evd_stopping_p_text(double p, struct evd_arena *arena) {
    return evd_text_print(arena, "%.10g", p);
}

static double percent_of(int64_t permille) {
    return (double)permille * 100 / PERMILLE;
}

struct evd_text evd_stopping_statement(const struct evd_ranking_tally *tally, struct evd_stopping test,
                                       struct evd_arena *arena) {
    double percent = percent_of(test.target_permille);
    if (test.can_stop)
        return evd_text_print(arena, "If you stop now, recall is at least %g%%, with 95%% confidence.", percent);
    if (tally->unavailable > 0)
        return evd_text_print(arena,
                              "The test does not hold while studies wait for a batch or an earlier stage (now %lld).",
                              (long long)tally->unavailable);
    if (tally->labels > 0 && test.p < significance)
        return evd_text_print(arena,
                              "Keep screening: studies arrived after screening began, and the votes since then do not "
                              "yet show a recall of %g%%.",
                              percent);
    return evd_text_print(arena, "Keep screening: a recall of %g%% is not yet shown with 95%% confidence.", percent);
}

bool evd_closure_is_outdated(const struct evd_stage_rules *rules) {
    const struct evd_screening_closure *closure = rules->settings->closure;
    return closure != NULL && rules->profile != NULL && closure->profile_seq < rules->profile->counted_from_seq;
}

void evd_stopping_report_add(struct evd_stopping_report *report, const struct evd_ranking_row *row) {
    if (row->label == EVD_UNLABELLED) return;
    bool is_later = report->closure != NULL && row->added_at > report->closure->added_until;
    report->labels++;
    report->drawn += row->drawn_at != 0;
    report->later_labels += is_later;
    report->included += !is_later && row->label == EVD_LABEL_INCLUDED;
}

static void write_order(struct evd_buffer *out, const struct evd_stopping_report *report) {
    assert(report->drawn <= report->labels);
    evd_buffer_print(out, "Records were screened in order of predicted relevance");
    if (report->drawn < report->labels)
        evd_buffer_print(out, " (n = %lld of %lld)", (long long)report->drawn, (long long)report->labels);
    evd_buffer_print(out, ", by active learning with a linear support vector machine on TF-IDF features of titles and "
                          "abstracts. ");
}

static void write_closure(struct evd_buffer *out, const struct evd_screening_closure *closure) {
    double p = strtod(evd_text_copy(out->arena, closure->p).bytes, NULL);
    evd_buffer_print(out,
                     "Screening stopped after %lld of %lld records, %s the statistical stopping criterion of "
                     "Callaghan and Müller-Hansen (2020) ",
                     (long long)closure->labels, (long long)closure->records, closure->is_met ? "when" : "although");
    if (!closure->is_met && p < significance)
        evd_buffer_print(out, "did not apply, because some records had not been available for screening. ");
    else
        evd_buffer_print(out, "%s a recall of at least %g%% with 95%% confidence (%s). ",
                         closure->is_met ? "indicated" : "did not indicate", percent_of(closure->target_permille),
                         p < smallest_reported ? "p < 0.001" : evd_text_print(out->arena, "p = %.3g", p).bytes);
    evd_buffer_print(out, "The unscreened records (n = %lld) were set aside. ", (long long)closure->set_aside);
}

static void write_changes(struct evd_buffer *out, const struct evd_stopping_report *report) {
    const struct evd_screening_closure *closure = report->closure;
    if (report->later_labels > 0)
        evd_buffer_print(out, "Records that were added later were also screened (n = %lld). ",
                         (long long)report->later_labels);
    if (report->set_aside != closure->set_aside)
        evd_buffer_print(out, "[The number set aside is now %lld. Say what changed it.] ",
                         (long long)report->set_aside);
    if (report->included != closure->included)
        evd_buffer_print(
            out,
            "[The inclusions behind the test have changed from %lld to %lld. Reopen screening and close it "
            "again to repeat the test.] ",
            (long long)closure->included, (long long)report->included);
}

struct evd_text evd_stopping_methods(const struct evd_stopping_report *report, struct evd_arena *arena) {
    if (report->is_outdated)
        return EVD_TEXT("[Priority screening was stopped on votes that no longer count. Reopen it.]");
    struct evd_buffer out;
    evd_buffer_init(&out, arena, METHODS_BYTES);
    if (report->drawn > 0) write_order(&out, report);
    if (report->closure != NULL && (report->closure->set_aside > 0 || report->set_aside > 0)) {
        write_closure(&out, report->closure);
        write_changes(&out, report);
    }
    struct evd_text text = evd_buffer_text(&out);
    if (text.size_bytes == 0) return (struct evd_text){0};
    return (struct evd_text){text.bytes, text.size_bytes - 1}; /* without the last space */
}
