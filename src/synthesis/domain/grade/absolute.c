#include "evidenced/synthesis/domain/grade/absolute.h"

#include "evidenced/base/rounding.h"

#include <float.h>
#include <math.h>

bool evd_measure_is_of_risk(enum evd_meta_measure measure) {
    const struct evd_meta_measure_info *info = evd_meta_measure_info(measure);
    return info->assumption == EVD_ASSUMES_RISK_AT_TIME || info->kind == EVD_META_EVENTS;
}

/* offset + factor × each number. */
static struct evd_meta_shown linear(struct evd_meta_shown shown, double factor, double offset) {
    double lower = offset + factor * shown.lower, upper = offset + factor * shown.upper;
    return (struct evd_meta_shown){
        .estimate = offset + factor * shown.estimate, .lower = fmin(lower, upper), .upper = fmax(lower, upper)};
}

static bool rounds_to_nothing(double number) {
    return fabs(number) > 1e-12 && evd_round(number * 1000, 0) == 0;
}

static int per_of(const struct evd_absolute_effect *effect) {
    return rounds_to_nothing(effect->comparator) || rounds_to_nothing(effect->intervention.estimate) ||
                   rounds_to_nothing(effect->difference.estimate)
               ? 10000
               : 1000;
}

static double converted_risk(const struct evd_meta_measure_info *measure, double effect, double risk, bool *is_capped) {
    double converted = measure->is_ratio ? risk * effect : risk + effect;
    if (measure->assumption == EVD_ASSUMES_RISK_AT_TIME) converted = -expm1(effect * log1p(-risk));
    if (measure->is_of_odds) converted /= 1 - risk + converted;
    *is_capped |= converted < 0 || converted > 1;
    return fmin(fmax(converted, 0), 1);
}

static struct evd_absolute_effect of_risk(const struct evd_meta_measure_info *measure, struct evd_meta_shown effect,
                                          double risk) {
    bool is_linear = !measure->is_ratio;
    bool can_change_certain_event = measure->assumption == EVD_ASSUMES_RISK && !measure->is_of_odds;
    bool is_usable = (risk > 0 || (risk == 0 && is_linear)) && (risk < 1 || (risk == 1 && can_change_certain_event));
    struct evd_absolute_effect absolute = {.has_difference = is_linear || is_usable};
    if (is_linear) absolute.difference = effect;
    if (!is_usable) return absolute;
    absolute.has_comparator = absolute.has_intervention = true;
    absolute.comparator = risk;
    absolute.intervention.estimate = converted_risk(measure, effect.estimate, risk, &absolute.is_capped);
    absolute.intervention.lower = converted_risk(measure, effect.lower, risk, &absolute.is_capped);
    absolute.intervention.upper = converted_risk(measure, effect.upper, risk, &absolute.is_capped);
    absolute.difference = linear(absolute.intervention, 1, -risk);
    return absolute;
}

/* A ratio that has overflowed gives a product that has too. */
static double times_ratio(double assumed, double ratio) {
    return ratio < DBL_MAX ? fmin(assumed * ratio, DBL_MAX) : DBL_MAX;
}

static struct evd_absolute_effect of_ratio(struct evd_meta_shown ratio, double assumed) {
    if (!(assumed > 0)) return (struct evd_absolute_effect){0};
    const struct evd_meta_shown level = {.estimate = times_ratio(assumed, ratio.estimate),
                                         .lower = times_ratio(assumed, ratio.lower),
                                         .upper = times_ratio(assumed, ratio.upper)};
    return (struct evd_absolute_effect){.has_comparator = true,
                                        .has_intervention = true,
                                        .has_difference = true,
                                        .comparator = assumed,
                                        .intervention = level,
                                        .difference = linear(level, 1, -assumed)};
}

static struct evd_absolute_effect converted(const struct evd_meta_measure_info *measure, struct evd_meta_shown effect,
                                            double assumed) {
    bool is_assumed = !isnan(assumed);
    switch (measure->assumption) {
    case EVD_ASSUMES_RISK:
    case EVD_ASSUMES_RISK_AT_TIME: return of_risk(measure, effect, assumed);
    case EVD_ASSUMES_RATE:
    case EVD_ASSUMES_SCALE_MEAN: return of_ratio(effect, assumed);
    case EVD_ASSUMES_CONTROL_MEAN:
        return (struct evd_absolute_effect){.has_comparator = is_assumed,
                                            .comparator = is_assumed ? assumed : 0,
                                            .has_difference = true,
                                            .difference = effect};
    case EVD_ASSUMES_SCALE_SD:
        if (!is_assumed) break;
        return (struct evd_absolute_effect){.has_difference = true, .difference = linear(effect, assumed, 0)};
    case EVD_ASSUMES_NOTHING:
        if (measure->is_normalised) return (struct evd_absolute_effect){.has_difference = true, .difference = effect};
        if (measure->kind != EVD_META_EVENTS) break;
        return (struct evd_absolute_effect){.has_intervention = true, .intervention = effect};
    }
    return (struct evd_absolute_effect){0};
}

struct evd_absolute_effect evd_absolute_effect_of(enum evd_meta_measure measure, struct evd_meta_shown effect,
                                                  double assumed) {
    const struct evd_meta_measure_info *info = evd_meta_measure_info(measure);
    struct evd_absolute_effect absolute = converted(info, effect, assumed);
    if (evd_measure_is_of_risk(measure) || info->assumption == EVD_ASSUMES_RATE) absolute.per = per_of(&absolute);
    return absolute;
}

struct evd_absolute_effect evd_absolute_effect_complement(struct evd_absolute_effect effect) {
    if (effect.has_comparator) effect.comparator = 1 - effect.comparator;
    if (effect.has_intervention) effect.intervention = linear(effect.intervention, -1, 1);
    if (effect.has_difference) effect.difference = linear(effect.difference, -1, 0);
    effect.per = per_of(&effect);
    return effect;
}
