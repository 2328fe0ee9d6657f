#include "evidenced/domain/analysis/meta_row.h"

#include "evidenced/base/arena.h"

#include <assert.h>
#include <float.h>
#include <math.h>

const struct evd_meta_measure_info *evd_meta_measure_info(enum evd_meta_measure measure) {
    static const struct evd_meta_measure_info measures[] = {
        [EVD_META_RR] = {"risk ratio", "Risk ratio", "RR", EVD_META_EVENTS, EVD_META_LOG, true, true},
        [EVD_META_OR] = {"odds ratio", "Odds ratio", "OR", EVD_META_EVENTS, EVD_META_LOG, true, true},
        [EVD_META_RD] = {"risk difference", "Risk difference", "RD", EVD_META_EVENTS, EVD_META_LINEAR, true, true},
        [EVD_META_MD] = {"mean difference", "Mean difference", "MD", EVD_META_MEANS, EVD_META_LINEAR, true, true},
        [EVD_META_SMD] = {"standardised mean difference", "SMD (Hedges' g)", "SMD", EVD_META_MEANS, EVD_META_LINEAR,
                          true, true},
        [EVD_META_HR] = {"hazard ratio", "Hazard ratio", "GEN", EVD_META_ESTIMATE, EVD_META_LOG, true, true},
        [EVD_META_IRR] = {"incidence rate ratio", "Rate ratio", "IRR", EVD_META_PERSON_TIME, EVD_META_LOG, true, true},
        [EVD_META_PROPORTION] = {"proportion", "Proportion", "PLO", EVD_META_EVENTS, EVD_META_LOGIT, false, false},
        [EVD_META_RATE] = {"incidence rate", "Rate", "IRLN", EVD_META_PERSON_TIME, EVD_META_LOG, false, false},
        [EVD_META_CORRELATION] = {"correlation", "Correlation", "ZCOR", EVD_META_R, EVD_META_FISHER_Z, false, true},
        [EVD_META_PETO_OR] = {"Peto odds ratio", "Peto odds ratio", "PETO", EVD_META_EVENTS, EVD_META_LOG, true, true},
        [EVD_META_ROM] = {"ratio of means", "Ratio of means", "ROM", EVD_META_MEANS, EVD_META_LOG, true, true},
    };
    assert((size_t)measure < sizeof measures / sizeof *measures);
    return &measures[measure];
}

double evd_meta_to_natural(enum evd_meta_measure measure, double effect) {
    switch (evd_meta_measure_info(measure)->scale) {
    case EVD_META_LOG: return fmin(exp(effect), DBL_MAX);
    case EVD_META_LOGIT: return 1 / (1 + exp(-effect));
    case EVD_META_FISHER_Z: return tanh(effect);
    case EVD_META_LINEAR: break;
    }
    return effect;
}

double evd_meta_from_natural(enum evd_meta_measure measure, double value) {
    switch (evd_meta_measure_info(measure)->scale) {
    case EVD_META_LOG: return log(value);
    case EVD_META_LOGIT: return log(value / (1 - value));
    case EVD_META_FISHER_Z: return atanh(value);
    case EVD_META_LINEAR: break;
    }
    return value;
}

size_t evd_meta_row_experiments(const struct evd_meta_row *row, const struct evd_meta_data **ret_experiments) {
    *ret_experiments = row->experiment_count > 0 ? row->experiments : &row->data;
    return row->experiment_count > 0 ? row->experiment_count : 1;
}

static void add_arm(struct evd_meta_arm *total, const struct evd_meta_arm *arm, bool is_first) {
    total->events += arm->events;
    total->time += arm->time;
    total->n = arm->n > 0 && (is_first || total->n > 0) ? total->n + arm->n : 0;
}

void evd_meta_data_add(struct evd_meta_data *total, const struct evd_meta_data *data, bool is_first) {
    if (is_first) *total = (struct evd_meta_data){.kind = data->kind};
    if (data->kind != total->kind) total->kind = EVD_META_ESTIMATE;
    add_arm(&total->intervention, &data->intervention, is_first);
    add_arm(&total->comparator, &data->comparator, is_first);
    total->is_reversed |= data->is_reversed;
    total->has_combined_arms |= data->has_combined_arms;
    total->is_change |= data->is_change;
    total->has_divided_arm |= data->has_divided_arm;
    total->design_effect = fmax(total->design_effect, data->design_effect);
}

struct evd_meta_row evd_meta_rows_combine(const struct evd_meta_row *rows, size_t count, struct evd_arena *arena) {
    assert(count > 0);
    struct evd_meta_row combined = rows[0];
    if (count == 1) return combined;
    struct evd_meta_data *experiments = EVD_NEW_ARRAY(arena, struct evd_meta_data, count);
    for (size_t i = 0; i < count; i++) {
        assert(rows[i].experiment_count == 0);
        experiments[i] = rows[i].data;
        evd_meta_data_add(&combined.data, &rows[i].data, i == 0);
    }
    combined.experiments = experiments;
    combined.experiment_count = count;
    return combined;
}
