/* The methods paragraph names only what the analysis did. */
#include "evidenced/synthesis/domain/manuscript/methods/synthesis.h"
#include "evidenced/base/array.h"
#include "evidenced/synthesis/domain/manuscript/meta_correlated.h"
#include "evidenced/synthesis/domain/manuscript/meta_sentences.h"
#include "evidenced/synthesis/domain/manuscript/meta_text.h"
#include "evidenced/synthesis/domain/manuscript/methods/conversions.h"
#include "evidenced/synthesis/domain/manuscript/results/small_studies.h"
#include "evidenced/synthesis/domain/wording/names.h"

#include <string.h>

static void write_question(const struct evd_meta_report *report, struct evd_sentences *out) {
    enum evd_meta_measure measure = report->result->settings.measure;
    const struct evd_meta_measure_info *info = evd_meta_measure_info(measure);
    const struct evd_review_words words = evd_review_words_of(report->scope);
    const char *times = evd_meta_pooled_times(report, out->arena);
    const struct evd_text outcome = evd_text_from(evd_meta_name(report->outcome, "This outcome", out->arena));
    EVD_SAY(out, "%s: the %s", evd_name_with_time(outcome, evd_text_from(times), out->arena).bytes, words.measure);
    if (info->has_comparator && !evd_comparison_is_unnamed(report->intervention, report->comparator))
        EVD_APPEND(out, " (%s versus %s)", evd_meta_name(report->intervention, words.treated, out->arena),
                   evd_meta_name(report->comparator, words.untreated, out->arena));
    if (info->is_of_one_side) EVD_APPEND(out, " (%s)", evd_meta_name(report->intervention, "one group", out->arena));
    EVD_APPEND(out, " was the %s%s.", info->name, evd_meta_estimator_note(report->result, out->arena));
    evd_meta_add_if(evd_meta_times_differ(report, true), "The forest plot gives the time of each result.", out);
}

static uint64_t works_of_model(const struct evd_meta_settings *settings) {
    switch (settings->model) {
    case EVD_META_REML:
    case EVD_META_THREE_LEVEL:
    case EVD_META_CORRELATED: return EVD_WORK_BIT(REML);
    case EVD_META_GLMM: return EVD_WORK_BIT(GLMM);
    case EVD_META_DERSIMONIAN_LAIRD: return EVD_WORK_BIT(DERSIMONIAN_LAIRD);
    case EVD_META_MANTEL_HAENSZEL: return EVD_WORK_BIT(MANTEL_HAENSZEL);
    case EVD_META_MANTEL_HAENSZEL_RANDOM: return EVD_WORK_BIT(MANTEL_HAENSZEL) | EVD_WORK_BIT(DERSIMONIAN_LAIRD);
    case EVD_META_INVERSE_VARIANCE: break;
    }
    return evd_meta_measure_info(settings->measure)->strata == EVD_STRATA_PETO ? EVD_WORK_BIT(PETO) : 0;
}

/* " on the log scale". */
static const char *scale_of(const struct evd_meta_settings *settings) {
    static const char *const scales[] = {
        [EVD_META_LINEAR] = "",
        [EVD_META_LOG] = " on the log scale",
        [EVD_META_LOGIT] = " on the logit scale",
        [EVD_META_DOUBLE_ARCSINE] = " on the Freeman-Tukey double-arcsine scale",
        [EVD_META_FISHER_Z] = " as Fisher's z",
    };
    return settings->model == EVD_META_MANTEL_HAENSZEL ? "" : scales[evd_meta_measure_info(settings->measure)->scale];
}

/* What became of `count`, if no model gave a total. */
static void write_no_fit(const struct evd_meta_result *result, const struct evd_meta_survey *survey, const char *count,
                         struct evd_sentences *out) {
    const struct evd_meta_fit *fit = &result->overall;
    if (fit->row_count < 2)
        EVD_SAY(out, "%s study gave an estimate, so nothing was pooled.", fit->row_count == 0 ? "No" : "Only one");
    else if (survey->has_total)
        EVD_SAY(out, "We pooled %s.", count);
    else if (fit->status != EVD_META_NOT_POOLED)
        EVD_SAY(out, "A %s of %s %s.", evd_meta_model_name(result->settings.model, result->settings.measure), count,
                fit->status == EVD_META_NOT_CONVERGED ? "did not converge" : "was not estimable");
    else if (survey->has_subtotal)
        EVD_SAY(out, "We arranged %s in subgroups, and calculated no overall total.", count);
    else
        EVD_SAY(out, "We showed %s without pooling them.", count);
}

static void write_model(const struct evd_meta_result *result, struct evd_sentences *out) {
    const struct evd_meta_fit *fit = &result->overall;
    const struct evd_meta_survey survey = evd_meta_survey_of(result);
    const char *model = evd_meta_model_name(result->settings.model, result->settings.measure),
               *count = evd_meta_count(result, fit->row_count, fit->study_count, out->arena),
               *scale = scale_of(&result->settings);
    if (survey.has_total && !fit->shown.is_exact) {
        EVD_SAY(out, "We pooled %s%s in a %s, with a 95%% %s confidence interval.", count, scale, model,
                evd_meta_interval_name(result->settings.model, fit->is_hartung_knapp));
        return;
    }
    write_no_fit(result, &survey, count, out);
    if (survey.has_wald || survey.has_hartung_knapp)
        EVD_SAY(out, "Within subgroups, we pooled%s in a %s, with 95%% %s confidence intervals.", scale, model,
                evd_meta_interval_name(result->settings.model, survey.has_hartung_knapp));
}

/* The methods are where a paper first uses the abbreviation in a model's name. */
static const char *full_name_of(const struct evd_meta_settings *settings) {
    switch (settings->model) {
    case EVD_META_REML: return "random-effects model (restricted maximum likelihood, REML)";
    case EVD_META_THREE_LEVEL: return "three-level random-effects model (restricted maximum likelihood, REML)";
    case EVD_META_CORRELATED:
        return "random-effects model for correlated results (restricted maximum likelihood, REML)";
    case EVD_META_GLMM:
        return evd_meta_measure_info(settings->measure)->kind == EVD_META_PERSON_TIME
                   ? "random-effects model (Poisson-normal generalised linear mixed model, GLMM)"
                   : "random-effects model (binomial-normal generalised linear mixed model, GLMM)";
    /* Beside the Mantel-Haenszel model with the same estimator, its usual name would not say how they differ. */
    case EVD_META_DERSIMONIAN_LAIRD: return "random-effects model (inverse variance, DerSimonian-Laird)";
    case EVD_META_MANTEL_HAENSZEL:
    case EVD_META_MANTEL_HAENSZEL_RANDOM:
    case EVD_META_INVERSE_VARIANCE: break;
    }
    return evd_meta_model_name(settings->model, settings->measure);
}

/*
 * Names a model that several analyses share. It gives no count, and leaves the interval and the scale to their own
 * topics.
 */
static void write_shared_model(const struct evd_meta_settings *settings, const struct evd_meta_survey *survey,
                               struct evd_sentences *out) {
    evd_meta_cite_if(survey->has_wald || survey->has_hartung_knapp,
                     EVD_META_PRINT(out->arena, "a %s.", full_name_of(settings)), works_of_model(settings), out);
}

static void write_shared_lack_of_fit(const struct evd_meta_result *result, const struct evd_meta_survey *survey,
                                     struct evd_sentences *out) {
    if (survey->has_total && !result->overall.shown.is_exact) return;
    if (survey->has_subtotal && result->overall.status == EVD_META_NOT_POOLED)
        EVD_SAY(out, "We pooled results only within subgroups.");
    else if (result->overall.row_count > 1 && result->overall.status == EVD_META_NOT_POOLED)
        EVD_SAY(out, "We presented the results without pooling them.");
    else if (result->overall.row_count < 2) /* the sentence covers several analyses, so it gives no count */
        EVD_SAY(out, "Nothing was pooled.");
    else
        write_no_fit(result, survey, "the results", out);
}

static void write_shared_interval(const struct evd_meta_result *result, const struct evd_meta_survey *survey,
                                  struct evd_sentences *out) {
    const enum evd_meta_model model = result->settings.model;
    const bool has_fit = survey->has_total && !result->overall.shown.is_exact;
    const bool is_hartung_knapp = has_fit ? result->overall.is_hartung_knapp : survey->has_hartung_knapp;
    if (!survey->has_wald && !survey->has_hartung_knapp) return;
    const struct evd_meta_model_info *info = evd_meta_model_info(model);
    if (info->is_correlated)
        EVD_SAY(out, "cluster-robust standard errors");
    else if (info->has_plain_t && is_hartung_knapp)
        EVD_SAY(out, "the t distribution");
    else
        EVD_SAY(out, "the %s method", evd_meta_interval_name(model, is_hartung_knapp));
    evd_meta_cite_here((is_hartung_knapp && !info->has_plain_t ? EVD_WORK_BIT(HARTUNG_KNAPP) : 0) |
                           (info->is_correlated ? EVD_WORK_BIT(ROBUST_VARIANCE) : 0),
                       out);
    EVD_APPEND(out, ".");
}

static void write_arcsine(const struct evd_meta_result *result, const struct evd_meta_survey *survey,
                          struct evd_sentences *out) {
    const bool is_used = result->by_glmm != NULL && (survey->has_wald || survey->has_hartung_knapp);
    evd_meta_cite_if(is_used, "Double arcsines were transformed back at the harmonic mean of the sample sizes.",
                     EVD_WORK_BIT(FREEMAN_TUKEY) | EVD_WORK_BIT(MILLER), out);
    evd_meta_cite_if(is_used, "We also fitted a binomial-normal model (GLMM), because that transformation can mislead.",
                     EVD_WORK_BIT(SCHWARZER), out);
}

/* A ratio of two groups is always pooled as its logarithm. */
static void write_shared_scale(const struct evd_meta_settings *settings, const struct evd_meta_survey *survey,
                               struct evd_sentences *out) {
    const struct evd_meta_measure_info *info = evd_meta_measure_info(settings->measure);
    if ((survey->has_wald || survey->has_hartung_knapp) && scale_of(settings)[0] != '\0' &&
        !(info->has_comparator && info->scale == EVD_META_LOG))
        EVD_SAY(out, "Estimates were pooled%s.", scale_of(settings));
}

static void write_experiments(const struct evd_meta_result *result, struct evd_sentences *out) {
    const struct evd_meta_measure_info *info = evd_meta_measure_info(result->settings.measure);
    bool has_counts = false, has_others = false;
    for (const struct evd_meta_row *row = result->rows; row < result->rows + result->row_count; row++)
        if (row->experiment_count > 1) *(evd_meta_kind_has_counts(row->data.kind) ? &has_counts : &has_others) = true;
    evd_meta_add_if(has_others,
                    has_counts ? "Where a study gave estimates for several independent samples, we first combined them "
                                 "in a common-effect, inverse-variance model."
                               : "Where a study gave results for several independent samples, we first combined them "
                                 "in a common-effect, inverse-variance model.",
                    out);
    if (!has_counts) return;
    if (info->strata == EVD_STRATA_PETO)
        evd_meta_cite_if(true, "Independent samples within one study were combined by Peto's method.",
                         EVD_WORK_BIT(PETO), out);
    else if (info->has_comparator)
        evd_meta_cite_if(true,
                         "Counts from independent samples within one study were combined as Mantel-Haenszel strata.",
                         EVD_WORK_BIT(MANTEL_HAENSZEL), out);
    else
        EVD_SAY(out, "Counts from independent samples within one study were added.");
}

static void write_conversions(const struct evd_meta_report *report, struct evd_sentences *out) {
    const struct evd_meta_result *result = report->result;
    static const struct {
        unsigned conversion;
        const char *sentence;
    } sentences[] = {
        {EVD_META_SD_FROM_SE, "Where needed, standard deviations were calculated from standard errors."},
        {EVD_META_SD_FROM_INTERVAL,
         "Where needed, standard deviations were calculated from confidence intervals, using the t distribution."},
        {EVD_META_SE_FROM_INTERVAL,
         "Where needed, standard errors were calculated from confidence intervals, using the normal distribution."},
        {EVD_META_FROM_PERCENT, "Risk differences in percent were converted to proportions."},
        {EVD_META_INVERTED, "Estimates that compared the {arms} the other way round were inverted."},
        {EVD_META_FROM_OTHER_UNIT, "Results in other units were converted by the factors given under the forest plot."},
    };
    unsigned used = 0;
    for (size_t i = 0; i < result->row_count; i++)
        used |= result->rows[i].conversions;
    for (size_t i = 0; i < EVD_COUNT_OF(sentences); i++)
        evd_meta_say_if(report, (used & sentences[i].conversion) != 0, sentences[i].sentence, out);
}

static void write_preparation(const struct evd_meta_report *report, struct evd_sentences *out) {
    static const struct {
        enum evd_meta_mark mark;
        const char *sentence;
    } sentences[] = {
        {EVD_META_MARK_ARMS, "{Arms} of the same {treated} were combined."},
        {EVD_META_MARK_DIVIDED, "A {control} group that several comparisons shared was divided equally between them."},
        {EVD_META_MARK_REVERSED, "{Effects} on scales that run the other way were reversed."},
        {EVD_META_MARK_NEGATED, "{Effects} of changes that were given in the opposite direction were reversed."},
        {EVD_META_MARK_CLUSTER, "Cluster {trials} were adjusted by their design effects."},
        {EVD_META_MARK_REPORTED,
         "Estimates and their standard errors were entered with the generic inverse-variance method."},
        {EVD_META_MARK_OBSERVATIONAL, "Trials and observational studies were in the same analysis."},
    };
    const struct evd_meta_result *result = report->result;
    size_t changes = 0;
    for (size_t i = 0; i < result->row_count; i++)
        changes += evd_meta_row_has_mark(report, i, EVD_META_MARK_CHANGE);
    evd_meta_add_if(evd_meta_has_mark(report, EVD_META_MARK_FIGURE),
                    "Some numbers were read from figures, after calibrating the axis at two ticks.", out);
    write_conversions(report, out);
    evd_meta_add_conversion_methods(report, out);
    evd_meta_add_if(changes > 0,
                    changes == result->row_count ? "We used changes from baseline."
                                                 : "We used both final scores and changes from baseline.",
                    out);
    if (evd_meta_has_mark(report, EVD_META_MARK_EXPERIMENTS)) write_experiments(result, out);
    for (size_t i = 0; i < EVD_COUNT_OF(sentences); i++)
        evd_meta_say_if(report, evd_meta_has_mark(report, sentences[i].mark), sentences[i].sentence, out);
}

static const char *correction_sentence(enum evd_meta_measure measure) {
    enum evd_meta_correction correction = evd_meta_measure_info(measure)->correction;
    if (correction == EVD_CORRECTS_VARIANCE)
        return "Where a study had a zero cell, 0.5 was added to each of its cells for its variance.";
    if (correction == EVD_CORRECTS_BOTH_COUNTS)
        return "Where {nobody} or {everybody} had the event, 0.5 was added to both counts for pooling.";
    if (correction == EVD_CORRECTS_EVENTS)
        return "Where a study had no events, 0.5 was added to their count for pooling.";
    return "Where a study had a zero cell, 0.5 was added to each of its cells.";
}

static void write_not_estimable(const struct evd_meta_report *report, enum evd_meta_estimability reason, bool is_shared,
                                struct evd_sentences *out) {
    static const char *const clauses[] = {
        [EVD_META_NO_EVENTS] = "with no events in either {arm}",
        [EVD_META_ALL_EVENTS] = "in which {everybody} had the event",
        [EVD_META_MEAN_NOT_POSITIVE] = "with a mean of zero or less",
        [EVD_META_UNUSABLE] = "whose numbers gave no {effect} or no variance",
    };
    const struct evd_meta_result *result = report->result;
    const char *clause = evd_review_sentence(report->scope, clauses[reason], out->arena);
    size_t count = 0;
    bool has_one_row_each = true;
    for (size_t i = 0; i < result->row_count; i++) {
        if (result->row_results[i].effect.estimability != reason) continue;
        count++;
        for (size_t other = 0; has_one_row_each && other < result->row_count; other++)
            has_one_row_each = other == i || !evd_uuid_equal(result->rows[other].study_id, result->rows[i].study_id);
    }
    if (count > 0 && is_shared) EVD_SAY(out, "We did not pool results %s.", clause);
    if (count == 0 || is_shared) return;
    const char *noun = evd_meta_row_noun(result, count);
    if (has_one_row_each) noun = count == 1 ? "study" : "studies";
    EVD_SAY(out, "We did not pool %zu %s %s.", count, noun, clause);
}

static void write_zero_cells(const struct evd_meta_report *report, const struct evd_meta_survey *survey, bool is_shared,
                             struct evd_sentences *out) {
    const struct evd_meta_result *result = report->result;
    bool is_corrected = evd_meta_has_mark(report, EVD_META_MARK_CORRECTED);
    for (enum evd_meta_estimability reason = EVD_META_NO_EVENTS; reason <= EVD_META_UNUSABLE; reason++)
        write_not_estimable(report, reason, is_shared, out);
    evd_meta_say_if(report, is_corrected, correction_sentence(result->settings.measure), out);
    evd_meta_add_if(is_corrected && result->settings.model == EVD_META_MANTEL_HAENSZEL &&
                        (survey->has_total || survey->has_subtotal) && !survey->has_corrected_sums,
                    "The pooled estimate used the uncorrected counts.", out);
}

/* Models differ only in τ², so a text for several analyses gives that its own sentence. */
static void write_heterogeneity(const struct evd_meta_result *result, const struct evd_meta_survey *survey,
                                bool is_shared, struct evd_sentences *out) {
    const char *rows = evd_review_capitalised(evd_meta_row_noun(result, 2), out->arena);
    evd_meta_add_if(survey->has_levels,
                    EVD_META_PRINT(out->arena,
                                   "%s were nested within their studies, and we estimated the variance at both levels.",
                                   rows),
                    out);
    evd_meta_add_if(survey->has_unnested_rows && !survey->has_levels,
                    EVD_META_PRINT(out->arena, "%s from one study were treated as independent.", rows), out);
    if (!survey->has_heterogeneity) return;
    const bool has_interval = survey->has_tau2_interval && !survey->has_levels;
    EVD_SAY(out, "We assessed heterogeneity with");
    EVD_APPEND(out, " %s%s I²", evd_meta_model_of(&result->settings)->heterogeneity_test,
               has_interval && !is_shared ? "," : " and");
    evd_meta_cite_here(EVD_WORK_BIT(I_SQUARED), out);
    EVD_APPEND(out, "%s.", has_interval && !is_shared ? ", and τ² with its Q-profile interval" : "");
    evd_meta_add_if(has_interval && is_shared,
                    "For the between-study variance (τ²), we calculated a Q-profile confidence interval.", out);
}

static bool has_prediction(const struct evd_meta_result *result, const struct evd_meta_survey *survey) {
    return survey->has_total && evd_meta_fit_predicts(&result->overall);
}

#define BY_T "using the t distribution with one degree of freedom fewer than the number of"

static bool predicts_from_rows(const struct evd_meta_result *result) {
    return evd_meta_fit_prediction_count(&result->overall) > result->overall.study_count;
}

static const char *prediction_by_t(const struct evd_meta_result *result) {
    if (result->overall.robust_df == 0) return BY_T " studies";
    return "using the t distribution with the degrees of freedom of the confidence interval, but fewer than the number "
           "of studies";
}

/* The cited paper compares several intervals, so the sentence says which we take. */
static void write_prediction(const struct evd_meta_result *result, struct evd_sentences *out) {
    const struct evd_meta_settings *settings = &result->settings;
    const char *method = evd_meta_model_of(settings)->is_correlated
                             ? "using the normal distribution"
                             : "using the same distribution as for the confidence interval";
    if (settings->predicts_by_t) method = prediction_by_t(result);
    EVD_SAY(out, "%s", settings->predicts_by_t ? "Where five or more studies" : "Where three or more estimates");
    EVD_APPEND(out, " were pooled in a random-effects model, we calculated a 95%% prediction interval");
    evd_meta_cite_here(EVD_WORK_BIT(PREDICTION_INTERVAL), out);
    EVD_APPEND(out, ", %s.", method);
    evd_meta_add_if(settings->predicts_by_t && predicts_from_rows(result),
                    EVD_META_PRINT(out->arena,
                                   "For the degrees of freedom of the prediction interval, each %s counted as a study.",
                                   evd_meta_row_noun(result, 1)),
                    out);
    evd_meta_add_if(result->overall.study_count < EVD_META_PREDICTION_MIN_STUDIES,
                    "With fewer than five studies, a prediction interval is likely to be too narrow.", out);
}

static const char *subgroup_test_of(const struct evd_meta_result *result) {
    const struct evd_meta_model_info *model = evd_meta_model_of(&result->settings);
    if (model->is_correlated) return "a cluster-robust F test (approximate Hotelling's T²)";
    return model->is_nested ? "the joint test of a three-level meta-regression" : "a χ² test";
}

static void write_subgroups(const struct evd_meta_report *report, const struct evd_meta_survey *survey,
                            struct evd_sentences *out) {
    const struct evd_meta_result *result = report->result;
    const char *by = evd_meta_grouping(report, out->arena);
    if (result->subgroup_test.df > 0)
        EVD_SAY(out, "Subgroups%s were %scompared with %s.", by, survey->has_subtotal ? "pooled separately and " : "",
                subgroup_test_of(result));
    else if (result->subgroup_count > 1)
        EVD_SAY(out, "Subgroups%s were %s separately.", by, survey->has_subtotal ? "pooled" : "shown");
    evd_meta_add_subgroup_rules(report, out);
}

static void write_shared_subgroups(const struct evd_meta_report *report, struct evd_sentences *out) {
    if (report->result->subgroup_test.df > 0)
        EVD_SAY(out, "We examined differences between subgroups with %s.", subgroup_test_of(report->result));
    evd_meta_add_subgroup_rules(report, out);
}

static void write_shared_sensitivity(const struct evd_meta_result *result, const struct evd_meta_survey *survey,
                                     struct evd_sentences *out) {
    if (!(result->is_within_subgroups ? survey->has_subtotal : survey->has_total)) return;
    const char *unit = evd_meta_left_out_unit(result);
    EVD_SAY(out, "%s",
            result->is_too_large_to_leave_out ? "The studies had too many results for a leave-one-out analysis."
                                              : "We assessed the influence of each study in a leave-one-out analysis.");
    if (!result->is_too_large_to_leave_out && strcmp(unit, "study") != 0)
        EVD_SAY(out, "In the leave-one-out analysis, each %s of a study was omitted separately.", unit);
    evd_correlated_add_other_method(result, out);
}

static void write_sensitivity(const struct evd_meta_result *result, const struct evd_meta_survey *survey,
                              struct evd_sentences *out) {
    const bool is_pooled = result->is_within_subgroups ? survey->has_subtotal : survey->has_total;
    if (is_pooled && !result->is_too_large_to_leave_out)
        EVD_SAY(out, "We repeated %s without each %s in turn.",
                result->is_within_subgroups ? "each subtotal" : "the analysis", evd_meta_left_out_unit(result));
    evd_correlated_add_other_method(result, out);
}

static void write_restriction(const struct evd_meta_report *report, struct evd_sentences *out) {
    evd_meta_add_if(report->omits_high_risk, "Studies at high risk of bias were left out.", out);
    if (report->at_critical_risk.count > 0)
        EVD_SAY(out, "Results at critical risk of bias were %s (%s).",
                report->omits_critical_risk ? "left out" : "included",
                evd_name_list_text(&report->at_critical_risk, out->arena));
    evd_meta_add_if(report->omits_other_subgroups, "Studies outside the chosen subgroups were left out.", out);
    evd_meta_add_if(report->other_score_count > 0,
                    evd_meta_has_mark(report, EVD_META_MARK_CHANGE)
                        ? "Studies with final scores but no usable changes from baseline were left out."
                    : report->result->row_count > 0
                        ? "Studies with changes from baseline but no usable final scores were left out."
                        : "Final scores and changes from baseline were not pooled together.",
                    out);
}

static bool has_crossover(const struct evd_meta_report *report) {
    if (!evd_meta_measure_info(report->result->settings.measure)->has_comparator) return false;
    for (size_t i = 0; report->details != NULL && i < report->result->row_count; i++)
        if (report->details[i].is_crossover) return true;
    return false;
}

static bool has_smd_without_arms(const struct evd_meta_report *report) {
    for (size_t i = 0; i < report->result->row_count; i++)
        if (report->result->row_results[i].effect.estimability == EVD_META_ESTIMABLE &&
            report->result->rows[i].data.kind != EVD_META_MEANS)
            return true;
    return false;
}

static bool has_means(const struct evd_meta_result *result) {
    for (size_t i = 0; i < result->row_count; i++)
        if (result->rows[i].data.kind == EVD_META_MEANS) return true;
    return false;
}

static const char *funnel_name(const struct evd_meta_result *result) {
    return evd_funnel_has_contours(result) ? "a contour-enhanced funnel plot" : "a funnel plot";
}

struct asymmetry_test {
    const char *name, *explanation;
    uint64_t works;
};

static struct asymmetry_test asymmetry_test_of(const struct evd_meta_egger *test) {
    if (test->is_peters)
        return (struct asymmetry_test){.name = "Peters' test",
                                       .explanation =
                                           ", which regresses the estimate on the inverse of the sample size",
                                       .works = EVD_WORK_BIT(PETERS)};
    if (!test->is_corrected)
        return (struct asymmetry_test){
            .name = "Egger's regression test", .explanation = "", .works = EVD_WORK_BIT(EGGER)};
    return (struct asymmetry_test){
        .name = "the Pustejovsky–Rodgers test",
        .explanation = ", which regresses the SMD on the square root of 1/n₁ + 1/n₂ instead of its standard error",
        .works = EVD_WORK_BIT(PUSTEJOVSKY)};
}

static bool has_asymmetry_test(const struct evd_meta_result *result) {
    return result->has_funnel && result->egger.df > 0 && !result->settings.asymmetry.omits_regression;
}

/* What follows the sentences that name the plot and the test. */
static void write_small_studies(const struct evd_meta_report *report, bool is_shared, struct evd_sentences *out) {
    const struct evd_meta_result *result = report->result;
    const bool is_tested = has_asymmetry_test(result);
    evd_meta_add_if(!is_tested && !result->settings.asymmetry.omits_regression,
                    "The data left the test for asymmetry undefined.", out);
    evd_meta_add_if(
        is_tested && result->egger.is_corrected && has_smd_without_arms(report),
        is_shared && !has_means(result)
            ? "The test assumed two groups of equal size."
            : "Where we did not calculate a standardised mean difference from means, the test assumed two groups "
              "of equal size.",
        out);
    evd_meta_add_if(is_tested && result->egger.robust_df > 0,
                    "The test allowed for correlated results, and was cluster-robust.", out);
    evd_small_studies_write_methods(report, out);
}

static void write_reporting_bias(const struct evd_meta_report *report, struct evd_sentences *out) {
    const struct evd_meta_result *result = report->result;
    const struct asymmetry_test test = asymmetry_test_of(&result->egger);
    if (!result->has_funnel) return;
    evd_meta_say_if(report, true, "We examined {asymmetry} with ", out);
    EVD_APPEND(out, "%s%s.", funnel_name(result),
               has_asymmetry_test(result) ? EVD_META_PRINT(out->arena, " and %s%s", test.name, test.explanation) : "");
    write_small_studies(report, false, out);
    const struct evd_text cautions = evd_small_studies_cautions(result, out->arena);
    evd_meta_add_if(cautions.size_bytes > 0, cautions.bytes, out);
}

static void write_shared_asymmetry_test(const struct evd_meta_result *result, struct evd_sentences *out) {
    const struct asymmetry_test test = asymmetry_test_of(&result->egger);
    evd_meta_cite_if(has_asymmetry_test(result), EVD_META_PRINT(out->arena, "%s.", test.name), test.works, out);
}

void evd_meta_write_topic(const struct evd_meta_report *report, enum evd_meta_topic topic, struct evd_sentences *out) {
    const struct evd_meta_result *result = report->result;
    const struct evd_meta_survey survey = evd_meta_survey_of(result);
    if (report->excess_row_count > 0) return;
    switch (topic) {
    case EVD_META_RESTRICTION:
        evd_meta_add_if(report->restricted_to.size_bytes > 0,
                        "We restricted the analysis to results with the characteristics stated in its title.", out);
        write_restriction(report, out);
        break;
    case EVD_META_PREPARATION:
        write_preparation(report, out);
        evd_meta_say_if(
            report, has_crossover(report),
            "For a crossover {trial}, we used the {effect} that it reported, because its {arms} are not independent.",
            out);
        break;
    case EVD_META_MODEL: write_shared_model(&result->settings, &survey, out); break;
    case EVD_META_LACK_OF_FIT: write_shared_lack_of_fit(result, &survey, out); break;
    case EVD_META_INTERVAL: write_shared_interval(result, &survey, out); break;
    case EVD_META_CALCULATION:
        write_shared_scale(&result->settings, &survey, out);
        write_arcsine(result, &survey, out);
        evd_meta_add_departures(report, out);
        break;
    case EVD_META_HETEROGENEITY: write_heterogeneity(result, &survey, true, out); break;
    case EVD_META_PREDICTION:
        if (has_prediction(result, &survey)) write_prediction(result, out);
        break;
    case EVD_META_SPARSE_DATA:
        write_zero_cells(report, &survey, true, out);
        evd_meta_add_sparse_data_rules(report, out);
        break;
    case EVD_META_GROUPING: write_shared_subgroups(report, out); break;
    case EVD_META_REGRESSION:
        if (result->regression != NULL) evd_meta_add_shared_regression_method(result, out);
        break;
    case EVD_META_SENSITIVITY: write_shared_sensitivity(result, &survey, out); break;
    case EVD_META_FUNNEL:
        evd_meta_cite_if(result->has_funnel, EVD_META_PRINT(out->arena, "%s.", funnel_name(result)),
                         evd_funnel_has_contours(result) ? EVD_WORK_BIT(CONTOURS) : 0, out);
        break;
    case EVD_META_ASYMMETRY_TEST: write_shared_asymmetry_test(result, out); break;
    case EVD_META_SMALL_STUDIES:
        if (result->has_funnel) write_small_studies(report, true, out);
        break;
    case EVD_META_ASYMMETRY_CAUTIONS:
        if (result->has_funnel) evd_small_studies_add_paper_cautions(result, out);
        break;
    case EVD_META_MODEL_CAUTIONS: evd_meta_add_model_cautions(report, out); break;
    case EVD_META_TOPICS: break;
    }
}

static void add_methods(const struct evd_meta_report *report, struct evd_sentences *out) {
    const struct evd_meta_survey survey = evd_meta_survey_of(report->result);
    write_question(report, out);
    if (report->excess_row_count > 0) {
        EVD_SAY(out, "%s", evd_meta_excess(report, out->arena));
        return;
    }
    write_model(report->result, out);
    write_arcsine(report->result, &survey, out);
    evd_meta_add_exceptions(report, out);
    evd_meta_add_participant_subgroups(report, out);
    if (report->restricted_to.size_bytes > 0)
        EVD_SAY(out, "The analysis was restricted to “" EVD_TEXT_FMT "”.", EVD_TEXT_ARG(report->restricted_to));
    write_restriction(report, out);
    evd_meta_add_if(report->omits_by_choice,
                    "Studies that we excluded from an analysis are listed with the reasons under its forest plot.",
                    out);
    write_preparation(report, out);
    write_zero_cells(report, &survey, false, out);
    write_heterogeneity(report->result, &survey, false, out);
    if (has_prediction(report->result, &survey))
        EVD_SAY(out, "We calculated a 95%% prediction interval%s%s.",
                report->result->settings.predicts_by_t ? ", " : "",
                !report->result->settings.predicts_by_t ? ""
                : predicts_from_rows(report->result)    ? BY_T " estimates"
                                                        : prediction_by_t(report->result));
    write_subgroups(report, &survey, out);
    if (report->result->regression != NULL) evd_meta_add_regression_method(report, out);
    write_sensitivity(report->result, &survey, out);
    write_reporting_bias(report, out);
    evd_meta_add_cautions(report, out);
}

void evd_meta_write_methods(const struct evd_meta_report *report, struct evd_buffer *out) {
    struct evd_sentences methods = {.arena = out->arena};
    add_methods(report, &methods);
    evd_buffer_add_text(out, evd_sentences_text(methods));
}
