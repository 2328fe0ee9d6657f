/* From one effect measure to another. Standard errors follow by the delta method. */
#include "evidenced/synthesis/domain/conversion/formulas.h"

#include <assert.h>
#include <math.h>

/* The SD of the standard logistic distribution, pi over the root of 3. */
static const double LOGISTIC_SD = 1.8137993642342178;

/* On the analysis scale. */
struct effect {
    double value, se;
};

bool evd_measure_converts_by_smd(enum evd_meta_measure measure) {
    return measure == EVD_META_OR || measure == EVD_META_SMD || measure == EVD_META_CORRELATION;
}

bool evd_measure_converts_by_risk(enum evd_meta_measure measure) {
    return measure == EVD_META_OR || measure == EVD_META_RR || measure == EVD_META_HR;
}

/* Odds ratios, SMDs and correlations: Chinn (2000), and Borenstein et al. (2009), chapter 7. */

/*
 * Cohen's d. Hedges' correction is left out: it removes the bias of an SMD, but not that of a measure converted from
 * it.
 */
static struct effect cohens_d(const struct evd_meta_arm *a, const struct evd_meta_arm *b) {
    const double n = a->n + b->n, variance = ((a->n - 1) * a->sd * a->sd + (b->n - 1) * b->sd * b->sd) / (n - 2);
    const double d = (a->mean - b->mean) / sqrt(variance);
    return (struct effect){.value = d, .se = sqrt(1 / a->n + 1 / b->n + d * d / (2 * n))};
}

static struct effect to_smd(const struct evd_meta_data *data, struct effect own, enum evd_meta_measure from) {
    if (data->kind == EVD_META_MEANS) return cohens_d(&data->intervention, &data->comparator);
    if (from == EVD_META_SMD) return own;
    if (from == EVD_META_OR) return (struct effect){.value = own.value / LOGISTIC_SD, .se = own.se / LOGISTIC_SD};
    assert(data->kind == EVD_META_R);
    const double unexplained = 1 - data->r * data->r;
    return (struct effect){.value = 2 * data->r / sqrt(unexplained),
                           .se = 2 / sqrt(unexplained * (data->intervention.n - 1))};
}

static struct effect from_smd(const struct evd_meta_data *data, struct effect d, enum evd_meta_measure to) {
    if (to == EVD_META_SMD) return d;
    if (to == EVD_META_OR) return (struct effect){.value = d.value * LOGISTIC_SD, .se = d.se * LOGISTIC_SD};
    /* r is d / sqrt(d^2 + balance). Arms of unknown size are taken as equal. */
    const double n1 = data->intervention.n, n2 = data->comparator.n;
    const double balance = n1 > 0 && n2 > 0 ? (n1 + n2) * (n1 + n2) / (n1 * n2) : 4;
    return (struct effect){.value = asinh(d.value / sqrt(balance)), .se = d.se / sqrt(d.value * d.value + balance)};
}

/* Ratios. Each is a difference between two risks on a scale of its own: logit, logarithm or complementary log-log. */

static double on_scale(enum evd_meta_measure ratio, double risk) {
    if (ratio == EVD_META_OR) return log(risk / (1 - risk));
    return ratio == EVD_META_RR ? log(risk) : log(-log1p(-risk));
}

static double risk_at(enum evd_meta_measure ratio, double place) {
    if (ratio == EVD_META_OR) return 1 / (1 + exp(-place));
    return ratio == EVD_META_RR ? exp(place) : -expm1(-exp(place));
}

/* The derivative of on_scale. */
static double slope_at(enum evd_meta_measure ratio, double risk) {
    if (ratio == EVD_META_OR) return 1 / (risk * (1 - risk));
    return ratio == EVD_META_RR ? 1 / risk : -1 / ((1 - risk) * log1p(-risk));
}

static const struct evd_conversion_fault no_fault;

static struct evd_conversion_fault fault_of_estimability(enum evd_meta_estimability estimability) {
    static const char *const codes[] = {[EVD_META_NO_EVENTS] = "noEvents",
                                        [EVD_META_ALL_EVENTS] = "allEvents",
                                        [EVD_META_MEAN_NOT_POSITIVE] = "meanNotPositive",
                                        [EVD_META_UNUSABLE] = "noEffect"};
    return evd_conversion_fault_of(codes[estimability], evd_meta_estimability_reason(estimability));
}

static struct evd_conversion_fault convert_ratio(struct effect *effect, enum evd_meta_measure from,
                                                 enum evd_meta_measure to, double comparator_risk) {
    if (isnan(comparator_risk)) return no_fault;
    assert(comparator_risk > 0 && comparator_risk < 1);
    const double risk = risk_at(from, on_scale(from, comparator_risk) + effect->value);
    if (!(risk > 0 && risk < 1))
        return evd_conversion_fault_of("impossibleRisk",
                                       "at the stated risk, its ratio gives a risk that is not between 0 and 1");
    *effect = (struct effect){.value = on_scale(to, risk) - on_scale(to, comparator_risk),
                              .se = effect->se * slope_at(to, risk) / slope_at(from, risk)};
    return no_fault;
}

struct evd_conversion_fault evd_data_to_measure(const struct evd_meta_data *data, enum evd_meta_measure from,
                                                enum evd_meta_measure to, double comparator_risk,
                                                struct evd_meta_data *ret_data) {
    const bool is_by_smd = evd_measure_converts_by_smd(from) && evd_measure_converts_by_smd(to);
    assert(from != to && !data->is_reversed);
    assert(is_by_smd || (evd_measure_converts_by_risk(from) && evd_measure_converts_by_risk(to)));
    const struct evd_meta_effect own = evd_meta_row_effect(&(struct evd_meta_row){.data = *data}, from);
    if (own.estimability != EVD_META_ESTIMABLE) return fault_of_estimability(own.estimability);
    struct effect effect = {.value = own.estimate, .se = sqrt(own.variance)};
    const struct evd_conversion_fault fault = is_by_smd ? no_fault : convert_ratio(&effect, from, to, comparator_risk);
    if (fault.code != NULL) return fault;
    if (is_by_smd) effect = from_smd(data, to_smd(data, effect, from), to);
    struct evd_meta_data converted = {.kind = EVD_META_ESTIMATE,
                                      .estimate = effect.value,
                                      .se = effect.se,
                                      .has_combined_arms = data->has_combined_arms,
                                      .design_effect = data->design_effect};
    if (!evd_meta_measure_info(to)->has_comparator) {
        converted.intervention.n = data->intervention.n + data->comparator.n;
    } else if (evd_meta_measure_info(from)->has_comparator) {
        converted.intervention.n = data->intervention.n;
        converted.comparator.n = data->comparator.n;
    }
    *ret_data = converted;
    return no_fault;
}
