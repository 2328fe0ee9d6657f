#include "evidenced/synthesis/domain/manuscript/meta_text.h"

#include "evidenced/base/arena.h"
#include "evidenced/synthesis/domain/conversion/choices.h"

#include <assert.h>
#include <math.h>

/* A reported or converted SMD has no known correction for small samples. */
static size_t count_by_estimator(const struct evd_meta_result *result) {
    size_t count = 0;
    for (size_t i = 0; i < result->row_count; i++)
        count += result->rows[i].data.kind == EVD_META_MEANS;
    return count;
}

const char *evd_meta_estimator_note(const struct evd_meta_result *result, struct evd_arena *arena) {
    const char *estimator = evd_meta_measure_info(result->settings.measure)->estimator;
    const size_t count = count_by_estimator(result);
    if (estimator == NULL || (count == 0 && result->row_count > 0)) return "";
    return EVD_META_PRINT(arena, " (%s%s)", estimator, count < result->row_count ? " where calculated from means" : "");
}

const char *evd_meta_heading(const struct evd_meta_result *result) {
    const struct evd_meta_measure_info *info = evd_meta_measure_info(result->settings.measure);
    return info->estimator != NULL && count_by_estimator(result) < result->row_count ? info->abbreviation
                                                                                     : info->heading;
}

static bool needs_event(const struct evd_meta_report *report, struct evd_arena *arena) {
    const enum evd_meta_kind kind = evd_meta_measure_info(report->result->settings.measure)->kind;
    return kind != EVD_META_MEANS && kind != EVD_META_R && evd_meta_name(report->event, "", arena)[0] != '\0' &&
           !evd_text_equal_ignoring_case(report->event, report->outcome);
}

const char *evd_meta_axis_title(const struct evd_meta_report *report, struct evd_arena *arena) {
    const char *heading = evd_meta_heading(report->result);
    if (report->unit.size_bytes > 0 && evd_meta_measure_info(report->result->settings.measure)->has_unit)
        heading = EVD_META_PRINT(arena, "%s (%s)", heading, evd_meta_name(report->unit, "", arena));
    if (!needs_event(report, arena)) return heading;
    return EVD_META_PRINT(arena, "%s (event: %s)", heading, evd_meta_name(report->event, "", arena));
}

const char *evd_meta_scale_title(const struct evd_meta_report *report, bool has_natural_labels,
                                 struct evd_arena *arena) {
    const struct evd_meta_measure_info *info = evd_meta_measure_info(report->result->settings.measure);
    if (info->scale == EVD_META_LOG && !has_natural_labels)
        return EVD_META_PRINT(arena, "%s, natural logarithm", evd_meta_axis_title(report, arena));
    if (info->scale == EVD_META_LOGIT && has_natural_labels)
        return EVD_META_PRINT(arena, "%s, on the logit scale", evd_meta_axis_title(report, arena));
    if (info->scale == EVD_META_LOGIT) return evd_text_print(arena, "Logit of the %s", info->name).bytes;
    if (info->scale == EVD_META_DOUBLE_ARCSINE)
        return evd_text_print(arena, "Double arcsine of the %s", info->name).bytes;
    if (info->scale == EVD_META_FISHER_Z) return evd_text_print(arena, "Fisher's z of the %s", info->name).bytes;
    return evd_meta_axis_title(report, arena);
}

const char *evd_meta_robust_df(double df, struct evd_arena *arena) {
    return evd_meta_number(floor(10 * df + 1e-8) / 10, arena);
}

const char *evd_meta_t(double t, size_t df, double robust_df, struct evd_arena *arena) {
    return EVD_META_PRINT(arena, "t(%s) = %s",
                          robust_df > 0 ? evd_meta_robust_df(robust_df, arena) : EVD_META_PRINT(arena, "%zu", df),
                          evd_meta_fixed(t, 2, arena));
}

const char *evd_meta_test(const char *name, struct evd_meta_q_test test, struct evd_arena *arena) {
    if (test.robust_df > 0)
        return EVD_META_PRINT(arena, "F(%zu, %s) = %s, %s", test.df, evd_meta_robust_df(test.robust_df, arena),
                              evd_meta_fixed(test.q, 2, arena), evd_meta_p(test.p, arena));
    return EVD_META_PRINT(arena, "%s = %s, df = %zu, %s", name, evd_meta_fixed(test.q, 2, arena), test.df,
                          evd_meta_p(test.p, arena));
}

const char *evd_meta_levels(double between, double within, struct evd_arena *arena) {
    return EVD_META_PRINT(arena, "τ² = %s between studies and %s within them", evd_meta_significant(between, arena),
                          evd_meta_significant(within, arena));
}

const char *evd_meta_row_noun(const struct evd_meta_result *result, size_t count) {
    if (!evd_meta_measure_info(result->settings.measure)->has_comparator) return count == 1 ? "result" : "results";
    /* One comparison of groups may give several correlated rows. */
    if (evd_meta_model_of(&result->settings)->is_correlated || result->settings.has_row_per_result)
        return count == 1 ? "effect size" : "effect sizes";
    return count == 1 ? "comparison" : "comparisons";
}

const char *evd_meta_measure_of_event(const struct evd_meta_report *report, struct evd_arena *arena) {
    const struct evd_meta_measure_info *info = evd_meta_measure_info(report->result->settings.measure);
    const bool is_share = !info->has_comparator && info->kind == EVD_META_EVENTS;
    const char *own = is_share ? report->scope.proportion_name : NULL, *name = own != NULL ? own : info->name;
    if (!needs_event(report, arena)) return name;
    const char *event = evd_meta_name(evd_name_without_stop(report->event), "", arena);
    if (!evd_name_fits_sentence(report->event)) return EVD_META_PRINT(arena, "%s (event: %s)", name, event);
    if (info->has_comparator) return EVD_META_PRINT(arena, "%s for %s", info->name, event);
    return EVD_META_PRINT(arena, "%s of %s", is_share && own == NULL ? "frequency" : name, event);
}

const char *evd_meta_grouping(const struct evd_meta_report *report, struct evd_arena *arena) {
    const char *name = evd_meta_name(report->subgroup_by, "", arena);
    return name[0] == '\0' || strcmp(name, EVD_UNNAMED_GROUPING) == 0 ? "" : EVD_META_PRINT(arena, " (%s)", name);
}

const char *evd_meta_count(const struct evd_meta_result *result, size_t row_count, size_t study_count,
                           struct evd_arena *arena) {
    const char *studies = EVD_META_PRINT(arena, "%zu %s", study_count, study_count == 1 ? "study" : "studies");
    return row_count == study_count
               ? studies
               : EVD_META_PRINT(arena, "%zu %s from %s", row_count, evd_meta_row_noun(result, row_count), studies);
}

const char *evd_meta_model_name(enum evd_meta_model model, enum evd_meta_measure measure) {
    const struct evd_meta_model_info *info = evd_meta_model_info(model);
    const struct evd_meta_measure_info *of = evd_meta_measure_info(measure);
    if (info->peto_name != NULL && of->strata == EVD_STRATA_PETO) return info->peto_name;
    return info->rate_name != NULL && of->kind == EVD_META_PERSON_TIME ? info->rate_name : info->name;
}

const char *evd_meta_interval_name(enum evd_meta_model model, bool is_hartung_knapp) {
    const struct evd_meta_model_info *info = evd_meta_model_info(model);
    if (info->is_correlated) return "cluster-robust";
    return is_hartung_knapp && info->t_interval != NULL ? info->t_interval : "Wald";
}

const char *evd_meta_prediction_note(const struct evd_meta_fit *fit) {
    if (!fit->has_tau2 || fit->study_count >= EVD_META_PREDICTION_MIN_STUDIES) return "";
    return fit->has_prediction ? "With fewer than five studies, the prediction interval is likely to be too narrow."
                               : "There is no prediction interval, because it needs five studies.";
}

bool evd_meta_row_is_left_out(const struct evd_meta_result *result, size_t row) {
    const struct evd_meta_row_result *results = result->row_results;
    bool is_own = results[row].without.status == EVD_META_FITTED;
    for (size_t i = row; is_own && evd_meta_model_of(&result->settings)->is_correlated && i-- > 0;)
        is_own = !evd_uuid_equal(result->rows[i].study_id, result->rows[row].study_id) ||
                 results[i].without.status != EVD_META_FITTED ||
                 (result->is_within_subgroups && results[i].subgroup != results[row].subgroup);
    return is_own;
}

const char *evd_meta_left_out_unit(const struct evd_meta_result *result) {
    const struct evd_meta_survey survey = evd_meta_survey_of(result);
    const bool has_several = survey.has_levels || survey.has_unnested_rows;
    return has_several && !evd_meta_model_of(&result->settings)->is_correlated ? evd_meta_row_noun(result, 1) : "study";
}

const struct evd_meta_fit *evd_meta_fit_at(const struct evd_meta_result *result, size_t index) {
    assert(index <= result->subgroup_count);
    return index < result->subgroup_count ? &result->subgroups[index].fit : &result->overall;
}

bool evd_meta_fit_includes_no_effect(const struct evd_meta_fit *fit, enum evd_meta_measure measure) {
    const double none = evd_meta_to_natural(measure, 0);
    return fit->shown.lower <= none && none <= fit->shown.upper;
}

struct evd_meta_range evd_meta_range_without_each(const struct evd_meta_result *result, size_t index) {
    const struct evd_meta_fit *whole = evd_meta_fit_at(result, index);
    const enum evd_meta_measure measure = result->settings.measure;
    const bool has_test = evd_meta_measure_info(measure)->has_comparator && !whole->is_inconclusive;
    struct evd_meta_range range = {.least = INFINITY, .most = -INFINITY};
    for (size_t i = 0; evd_meta_fit_pools(whole) && i < result->row_count; i++) {
        const struct evd_meta_row_result *row = &result->row_results[i];
        if (!evd_meta_row_is_left_out(result, i) || (index < result->subgroup_count && row->subgroup != index))
            continue;
        range.least = fmin(range.least, row->without.shown.estimate);
        range.most = fmax(range.most, row->without.shown.estimate);
        range.count++;
        range.change_count +=
            has_test && !row->without.is_inconclusive &&
            evd_meta_fit_includes_no_effect(&row->without, measure) != evd_meta_fit_includes_no_effect(whole, measure);
    }
    return range;
}

bool evd_meta_fit_looks_narrower_than_wald(const struct evd_meta_fit *fit, const struct evd_meta_format *format) {
    const struct evd_meta_shown wald = fit->fragility.wald;
    return fit->fragility.is_narrower_than_wald &&
           (strcmp(evd_meta_value_text(format, wald.lower), evd_meta_value_text(format, fit->shown.lower)) != 0 ||
            strcmp(evd_meta_value_text(format, wald.upper), evd_meta_value_text(format, fit->shown.upper)) != 0);
}

/* Above it, the middle 95% of the studies differ more than 2,500-fold in their odds or rates. */
static const double LARGE_GLMM_TAU2 = 4;

bool evd_meta_fit_is_poorly_determined(const struct evd_meta_result *result, const struct evd_meta_fit *fit) {
    return evd_meta_model_of(&result->settings)->fits_counts && fit->tau2 > LARGE_GLMM_TAU2;
}

double evd_meta_crude_estimate(const struct evd_meta_result *result, const struct evd_meta_fit *fit) {
    const struct evd_meta_arm *sums = &fit->sums.intervention;
    return sums->events /
           (evd_meta_measure_info(result->settings.measure)->kind == EVD_META_PERSON_TIME ? sums->time : sums->n);
}

const struct evd_meta_fit *evd_meta_glmm_fit(const struct evd_meta_result *result, size_t index) {
    if (result->by_glmm == NULL || !evd_meta_model_of(&result->by_glmm->settings)->fits_counts) return NULL;
    const struct evd_meta_fit *fit = evd_meta_fit_at(result->by_glmm, index);
    return fit->status == EVD_META_FITTED ? fit : NULL;
}

struct evd_meta_survey evd_meta_survey_of(const struct evd_meta_result *result) {
    struct evd_meta_survey survey = {.has_total = evd_meta_fit_pools(&result->overall)};
    for (size_t i = 0; i <= result->subgroup_count; i++) {
        const struct evd_meta_fit *fit = evd_meta_fit_at(result, i);
        if (!evd_meta_fit_pools(fit)) continue;
        survey.has_subtotal |= fit != &result->overall;
        survey.has_exact |= fit->shown.is_exact;
        survey.has_hartung_knapp |= !fit->shown.is_exact && fit->is_hartung_knapp;
        survey.has_wald |= !fit->shown.is_exact && !fit->is_hartung_knapp;
        survey.has_corrected_sums |= fit->is_corrected;
        survey.has_heterogeneity |= fit->heterogeneity.df > 0;
        survey.has_tau2_interval |= fit->has_tau2_interval;
        survey.has_levels |= fit->has_levels;
        survey.has_unnested_rows |= fit->row_count > fit->study_count && !fit->has_levels &&
                                    !evd_meta_model_of(&result->settings)->is_correlated;
    }
    return survey;
}

/* Whether the row's effect, and not its counts, goes into a total. */
static bool is_modelled(const struct evd_meta_result *result, size_t row) {
    if (evd_meta_model_of(&result->settings)->fits_counts) return false;
    const struct evd_meta_fit *own = evd_meta_fit_at(result, result->row_results[row].subgroup);
    return (evd_meta_fit_pools(own) && !own->shown.is_exact) ||
           (evd_meta_fit_pools(&result->overall) && !result->overall.shown.is_exact);
}

bool evd_meta_row_has_mark(const struct evd_meta_report *report, size_t row, enum evd_meta_mark mark) {
    const struct evd_meta_result *result = report->result;
    assert(row < result->row_count);
    const struct evd_meta_data *data = &result->rows[row].data;
    const struct evd_meta_row_result *computed = &result->row_results[row];
    const struct evd_meta_row_detail detail = report->details ? report->details[row] : (struct evd_meta_row_detail){0};
    switch (mark) {
    case EVD_META_MARK_ARMS: return data->has_combined_arms;
    case EVD_META_MARK_EXPERIMENTS: return result->rows[row].experiment_count > 1;
    case EVD_META_MARK_REVERSED: return data->is_reversed && !detail.is_change_negated;
    case EVD_META_MARK_CLUSTER: return data->design_effect > 1;
    case EVD_META_MARK_CORRECTED: /* an exact row is corrected only on its way into a total */
        return computed->effect.is_corrected && (!computed->shown.is_exact || is_modelled(result, row));
    case EVD_META_MARK_REPORTED:
        return data->kind == EVD_META_ESTIMATE &&
               (result->rows[row].conversions & (EVD_CONVERTS_MEASURES | EVD_CONVERTS_RATIOS)) == 0 &&
               evd_meta_measure_info(result->settings.measure)->kind != EVD_META_ESTIMATE;
    case EVD_META_MARK_FIGURE: return result->rows[row].is_from_figure;
    case EVD_META_MARK_CHANGE: return data->is_change;
    case EVD_META_MARK_NEGATED: return data->is_reversed && detail.is_change_negated;
    case EVD_META_MARK_DIVIDED: return data->has_divided_arm;
    case EVD_META_MARK_SHARED: return detail.shares_control;
    case EVD_META_MARK_CONVERTED: return evd_conversions_are_chosen(result->rows[row].conversions);
    case EVD_META_MARK_OBSERVATIONAL: return detail.is_observational;
    case EVD_META_MARK_DISPUTED: return detail.is_disputed;
    case EVD_META_MARKS: break;
    }
    return false;
}

bool evd_meta_has_mark(const struct evd_meta_report *report, enum evd_meta_mark mark) {
    for (size_t i = 0; i < report->result->row_count; i++)
        if (evd_meta_row_has_mark(report, i, mark)) return true;
    return false;
}

size_t evd_meta_inputs(enum evd_meta_measure measure, const struct evd_meta_data *data,
                       struct evd_meta_input ret_inputs[EVD_META_MAX_INPUTS]) {
    const struct evd_meta_measure_info *info = evd_meta_measure_info(measure);
    const struct evd_meta_arm *a = &data->intervention, *b = &data->comparator;
    const struct evd_meta_input two_arms[EVD_META_ESTIMATE + 1][EVD_META_MAX_INPUTS] = {
        [EVD_META_EVENTS] = {{"ai", a->events}, {"n1i", a->n}, {"ci", b->events}, {"n2i", b->n}},
        [EVD_META_MEANS] =
            {{"m1i", a->mean}, {"sd1i", a->sd}, {"n1i", a->n}, {"m2i", b->mean}, {"sd2i", b->sd}, {"n2i", b->n}},
        [EVD_META_PERSON_TIME] = {{"x1i", a->events}, {"t1i", a->time}, {"x2i", b->events}, {"t2i", b->time}},
    };
    const struct evd_meta_input one_arm[EVD_META_ESTIMATE + 1][EVD_META_MAX_INPUTS] = {
        [EVD_META_EVENTS] = {{"xi", a->events}, {"ni", a->n}},
        [EVD_META_PERSON_TIME] = {{"xi", a->events}, {"ti", a->time}},
        [EVD_META_MEANS] = {{"mi", a->mean}, {"sdi", a->sd}, {"ni", a->n}},
        [EVD_META_R] = {{"ri", data->r}, {"ni", a->n}},
    };
    const struct evd_meta_input *inputs = info->has_comparator ? two_arms[info->kind] : one_arm[info->kind];
    size_t count = 0;
    for (; count < EVD_META_MAX_INPUTS && inputs[count].name != NULL; count++) {
        ret_inputs[count] = inputs[count];
        if (data->kind != info->kind) ret_inputs[count].value = NAN;
    }
    if (info->is_normalised) ret_inputs[count++] = (struct evd_meta_input){"m0i", data->healthy_mean};
    return count;
}
