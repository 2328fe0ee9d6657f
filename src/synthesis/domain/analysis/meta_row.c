#include "evidenced/synthesis/domain/analysis/meta_row.h"

#include "evidenced/base/arena.h"

#include <assert.h>
#include <float.h>
#include <math.h>

double evd_meta_to_natural(enum evd_meta_measure measure, double effect) {
    switch (evd_meta_measure_info(measure)->scale) {
    case EVD_META_LOG: return fmin(exp(effect), DBL_MAX);
    case EVD_META_LOGIT: return 1 / (1 + exp(-effect));
    case EVD_META_FISHER_Z: return tanh(effect);
    case EVD_META_DOUBLE_ARCSINE: return pow(sin(fmin(fmax(effect, 0), M_PI_2)), 2);
    case EVD_META_LINEAR: break;
    }
    return effect;
}

double evd_meta_to_natural_at(enum evd_meta_measure measure, double effect, double size) {
    if (evd_meta_measure_info(measure)->scale != EVD_META_DOUBLE_ARCSINE) return evd_meta_to_natural(measure, effect);
    assert(size > 0);
    const double of_nobody = asin(sqrt(1 / (size + 1))) / 2;
    if (effect <= of_nobody) return 0;
    if (effect >= M_PI_2 - of_nobody) return 1;
    const double sine = sin(2 * effect), shifted = sine + (sine - 1 / sine) / size;
    return (1 - copysign(sqrt(fmax(0, 1 - shifted * shifted)), cos(2 * effect))) / 2;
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
