/* The numbers of a result, as the API shows them. */
#include "evidenced/domain/analysis/pooling.h"

#include <assert.h>

static struct evd_text printed(double number, struct evd_arena *arena) {
    return evd_text_print(arena, "%.10g", number == 0 ? 0 : number);
}

static struct evd_analysis_interval *interval_of(enum evd_meta_measure measure, struct evd_meta_interval interval,
                                                 struct evd_arena *arena) {
    const struct evd_analysis_interval view = {.lower = printed(evd_meta_to_natural(measure, interval.lower), arena),
                                               .upper = printed(evd_meta_to_natural(measure, interval.upper), arena)};
    return evd_arena_copy(arena, &view, sizeof view);
}

static struct evd_analysis_test *test_of(double statistic, size_t df, double p, struct evd_arena *arena) {
    if (df == 0) return NULL;
    const struct evd_analysis_test view = {
        .statistic = printed(statistic, arena), .df = (int64_t)df, .p = printed(p, arena)};
    return evd_arena_copy(arena, &view, sizeof view);
}

static struct evd_analysis_fit *fit_of(enum evd_meta_measure measure, const struct evd_meta_fit *fit,
                                       struct evd_arena *arena) {
    if (fit->status != EVD_META_FITTED) return NULL;
    struct evd_analysis_fit view = {
        .row_count = (int64_t)fit->row_count,
        .study_count = (int64_t)fit->study_count,
        .estimate = printed(evd_meta_to_natural(measure, fit->estimate), arena),
        .interval = interval_of(measure, fit->interval, arena),
        .p = printed(fit->p, arena),
        .heterogeneity = test_of(fit->heterogeneity.q, fit->heterogeneity.df, fit->heterogeneity.p, arena)};
    if (view.heterogeneity != NULL) view.i2 = printed(fit->i2, arena);
    if (fit->has_tau2) {
        view.tau2 = printed(fit->tau2, arena);
        view.tau2_interval = interval_of(EVD_META_MD, fit->tau2_interval, arena); /* a variance is not transformed */
        view.prediction = interval_of(measure, fit->prediction, arena);
    }
    return evd_arena_copy(arena, &view, sizeof view);
}

static struct evd_analysis_arm *arm_of(const struct evd_meta_row *row, const struct evd_meta_arm *arm,
                                       struct evd_arena *arena) {
    enum evd_meta_kind kind = row->data.kind;
    struct evd_analysis_arm view = {0};
    if (arm->n <= 0 && arm->time <= 0) return NULL;
    if (arm->n > 0) view.n = printed(arm->n, arena);
    if (arm->time > 0) view.time = printed(arm->time, arena);
    if (kind == EVD_META_EVENTS || kind == EVD_META_PERSON_TIME) view.events = printed(arm->events, arena);
    if (kind == EVD_META_MEANS && row->experiment_count < 2) {
        view.mean = printed(arm->mean, arena);
        view.sd = printed(arm->sd, arena);
    }
    return evd_arena_copy(arena, &view, sizeof view);
}

static void show_row(const struct evd_meta_result *meta, size_t at, struct evd_analysis_row *view,
                     struct evd_arena *arena) {
    const struct evd_meta_row *row = &meta->rows[at];
    const struct evd_meta_row_result *result = &meta->row_results[at];
    enum evd_meta_measure measure = meta->settings.measure;
    view->intervention = arm_of(row, &row->data.intervention, arena);
    view->comparator = arm_of(row, &row->data.comparator, arena);
    if (result->effect.estimability != EVD_META_ESTIMABLE) {
        view->not_estimable = evd_text_from(evd_meta_estimability_reason(result->effect.estimability));
        return;
    }
    view->estimate = printed(evd_meta_to_natural(measure, result->effect.estimate), arena);
    view->interval = interval_of(measure, result->interval, arena);
    view->weight = printed(result->weight, arena);
    view->without = fit_of(measure, &result->without, arena);
    if (view->without != NULL) view->without->tau2_interval = NULL;
}

void evd_pooling_show_numbers(struct evd_pooling *pooling, struct evd_arena *arena) {
    const struct evd_meta_result *meta = &pooling->meta;
    struct evd_analysis_result *view = &pooling->view;
    assert(meta->row_count == view->rows.count);
    for (size_t i = 0; i < meta->row_count; i++)
        show_row(meta, i, &view->rows.items[i], arena);
    view->pooled = fit_of(meta->settings.measure, &meta->overall, arena);
    view->subgroups.items = EVD_NEW_ARRAY(arena, struct evd_analysis_subgroup, meta->subgroup_count);
    view->subgroups.count = meta->subgroup_count;
    for (size_t i = 0; i < meta->subgroup_count; i++)
        view->subgroups.items[i] = (struct evd_analysis_subgroup){
            .name = meta->subgroups[i].name, .pooled = fit_of(meta->settings.measure, &meta->subgroups[i].fit, arena)};
    view->subgroup_test = test_of(meta->subgroup_test.q, meta->subgroup_test.df, meta->subgroup_test.p, arena);
    view->egger = test_of(meta->egger.t, meta->egger.df, meta->egger.p, arena);
    view->suggests_hartung_knapp = meta->suggests_hartung_knapp;
}
