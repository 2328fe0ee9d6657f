/* The rank correlation test of Begg and Mazumdar (1994). */
#include "evidenced/base/arena.h"
#include "synthesis/domain/results/quantile.h"
#include "synthesis/domain/small_studies/methods.h"

#include <assert.h>
#include <math.h>

/* Sums over the groups of t equal values. */
struct ties {
    double pairs;   /* t(t - 1) / 2 */
    double triples; /* t(t - 1)(t - 2) */
    double spread;  /* t(t - 1)(2t + 5) */
};

/* Two tables with the same cells in another order have one variance, apart from rounding errors. */
static int compare(double a, double b) {
    if (fabs(a - b) <= 1e-13 * fabs(a)) return 0;
    return a > b ? 1 : -1;
}

/* Each of a group's t values adds its share. */
static struct ties ties_of(const double *values, size_t count) {
    struct ties ties = {0};
    for (size_t i = 0; i < count; i++) {
        double t = 0;
        for (size_t other = 0; other < count; other++)
            t += compare(values[other], values[i]) == 0;
        ties.pairs += (t - 1) / 2;
        ties.triples += (t - 1) * (t - 2);
        ties.spread += (t - 1) * (2 * t + 5);
    }
    return ties;
}

/* The chance that a random order of `count` values has at most so many inversions. */
static double inversions_tail(size_t count, size_t most, struct evd_arena *arena) {
    double *chances = EVD_NEW_ARRAY(arena, double, most + 1); /* cumulative */
    for (size_t i = 0; i <= most; i++)
        chances[i] = 1;
    /* The nth value adds 0 to n - 1 inversions, each as likely. */
    for (size_t n = 2; n <= count; n++) {
        for (size_t i = 1; i <= most; i++)
            chances[i] += chances[i - 1];
        for (size_t i = most + 1; i-- > 0;)
            chances[i] = (chances[i] - (i >= n ? chances[i - n] : 0)) / (double)n;
    }
    return chances[most];
}

/*
 * The variance of Kendall's score, concordant minus discordant pairs, if there is no correlation. Corrected for ties.
 */
static double score_variance(double n, struct ties x, struct ties y) {
    return (n * (n - 1) * (2 * n + 5) - x.spread - y.spread) / 18 + 2 * x.pairs * y.pairs / (n * (n - 1)) +
           x.triples * y.triples / (9 * n * (n - 1) * (n - 2));
}

/* Each residual, divided by its standard error. That of a dominant row would cancel, so it sums the other weights. */
static double *standardised(const struct evd_meta_sample *sample, struct evd_arena *arena) {
    const struct evd_meta_sums sums = evd_meta_sample_sums(sample, 0);
    double *values = EVD_NEW_ARRAY(arena, double, sample->count), others = 0;
    for (size_t i = 0; i < sample->count; i++)
        others += i == sample->most_precise ? 0 : 1 / sample->effects[i].variance;
    for (size_t i = 0; i < sample->count; i++) {
        const struct evd_meta_effect effect = sample->effects[i];
        const bool is_dominant = 1 / effect.variance > others;
        const double rest = is_dominant ? others : sums.weight - 1 / effect.variance;
        values[i] = (effect.estimate - sums.mean) / sqrt(effect.variance) / sqrt(rest / sums.weight);
    }
    return values;
}

struct evd_begg_test evd_begg_test_of(const struct evd_meta_sample *sample, struct evd_arena *arena) {
    const size_t count = sample->count;
    assert(count > 2);
    const double *effects = standardised(sample, arena), pairs = (double)count * (double)(count - 1) / 2;
    double *variances = EVD_NEW_ARRAY(arena, double, count), score = 0;
    for (size_t i = 0; i < count; i++) {
        variances[i] = sample->effects[i].variance;
        for (size_t other = 0; other < i; other++)
            score += compare(effects[i], effects[other]) * compare(variances[i], variances[other]);
    }
    const struct ties x = ties_of(effects, count), y = ties_of(variances, count);
    if (x.pairs >= pairs || y.pairs >= pairs) return (struct evd_begg_test){0};
    struct evd_begg_test test = {.is_defined = true,
                                 .is_exact = x.pairs + y.pairs == 0 && count <= EVD_BEGG_MOST_EXACT_ROWS,
                                 .tau = score / sqrt((pairs - x.pairs) * (pairs - y.pairs))};
    test.p = test.is_exact ? fmin(1, 2 * inversions_tail(count, (size_t)((pairs - fabs(score)) / 2), arena))
                           : evd_normal_p_value(score / sqrt(score_variance((double)count, x, y)));
    return test;
}
