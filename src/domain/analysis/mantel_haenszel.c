/* The variances are Greenland and Robins's (RR, IRR), Robins, Breslow and Greenland's (OR), and Sato's (RD). */
#include "domain/analysis/mantel_haenszel.h"

#include <assert.h>
#include <math.h>

bool evd_mantel_haenszel_accepts(enum evd_meta_measure measure, const struct evd_meta_row *row) {
    bool compares_counts =
        measure == EVD_META_RR || measure == EVD_META_OR || measure == EVD_META_RD || measure == EVD_META_IRR;
    return compares_counts && row->data.kind != EVD_META_ESTIMATE;
}

static double add_rates(struct evd_mantel_haenszel *sums, const struct evd_meta_data *data, double correction) {
    double x1 = data->intervention.events + correction, t1 = data->intervention.time;
    double x2 = data->comparator.events + correction, t2 = data->comparator.time, t = t1 + t2;
    sums->numerator += x1 * t2 / t;
    sums->variance_terms[0] += (x1 + x2) * t1 * t2 / (t * t);
    return x2 * t1 / t;
}

static double add_table(struct evd_mantel_haenszel *sums, const struct evd_meta_data *data, double correction) {
    double a = data->intervention.events + correction, n1 = data->intervention.n + 2 * correction, b = n1 - a;
    double c = data->comparator.events + correction, n2 = data->comparator.n + 2 * correction, d = n2 - c;
    double n = n1 + n2, *terms = sums->variance_terms;
    if (sums->measure == EVD_META_RR) {
        sums->numerator += a * n2 / n;
        terms[0] += (a * d * n1 + b * c * n2) / (n * n);
        return c * n1 / n;
    }
    if (sums->measure == EVD_META_OR) {
        sums->numerator += a * d / n;
        terms[0] += (a + d) * a * d / (n * n);
        terms[1] += ((a + d) * b * c + (b + c) * a * d) / (n * n);
        terms[2] += (b + c) * b * c / (n * n);
        return b * c / n;
    }
    assert(sums->measure == EVD_META_RD);
    sums->numerator += (a * n2 - c * n1) / n;
    terms[0] += (n1 * n1 * c - n2 * n2 * a + n1 * n2 * (n2 - n1) / 2) / (n * n);
    terms[1] += (a * d + b * c) / (2 * n);
    return n1 * n2 / n;
}

double evd_mantel_haenszel_add(struct evd_mantel_haenszel *sums, const struct evd_meta_row *row, double correction) {
    assert(evd_mantel_haenszel_accepts(sums->measure, row));
    const struct evd_meta_data *strata;
    size_t count = evd_meta_row_experiments(row, &strata);
    double weight = 0;
    for (size_t i = 0; i < count; i++)
        weight += sums->measure == EVD_META_IRR ? add_rates(sums, &strata[i], correction)
                                                : add_table(sums, &strata[i], correction);
    sums->weight += weight;
    return weight;
}

struct evd_meta_effect evd_mantel_haenszel_effect(const struct evd_mantel_haenszel *sums) {
    const double r = sums->numerator, s = sums->weight, *terms = sums->variance_terms;
    struct evd_meta_effect effect = {.estimate = sums->measure == EVD_META_RD ? r / s : log(r / s)};
    if (sums->measure == EVD_META_RD) /* at a difference of 1, only rounding errors would remain */
        effect.variance = fabs(r) < s ? (effect.estimate * terms[0] + terms[1]) / (s * s) : 0;
    else if (sums->measure == EVD_META_OR)
        effect.variance = (terms[0] / (r * r) + terms[1] / (r * s) + terms[2] / (s * s)) / 2;
    else
        effect.variance = terms[0] / (r * s);
    if (isfinite(effect.estimate) && isfinite(effect.variance) && effect.variance > 0) return effect;
    return (struct evd_meta_effect){.estimability = EVD_META_UNUSABLE};
}
