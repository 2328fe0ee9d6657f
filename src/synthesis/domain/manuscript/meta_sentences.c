#include "evidenced/synthesis/domain/manuscript/meta_sentences.h"

#include "evidenced/base/limits.h"
#include "evidenced/synthesis/domain/manuscript/meta_correlated.h"
#include "evidenced/synthesis/domain/manuscript/meta_text.h"
#include "evidenced/synthesis/domain/manuscript/methods/conversions.h"
#include "evidenced/synthesis/domain/wording/counts.h"
#include "evidenced/synthesis/domain/wording/names.h"

#include <assert.h>

void evd_meta_say_if(const struct evd_meta_report *report, bool condition, const char *sentence,
                     struct evd_sentences *out) {
    if (condition) evd_meta_add_if(true, evd_review_sentence(report->scope, sentence, out->arena), out);
}

const char *evd_meta_for(const char *subject, struct evd_arena *arena) {
    return subject == NULL ? "" : EVD_META_PRINT(arena, " for %s", subject);
}

const char *evd_meta_excess(const struct evd_meta_report *report, struct evd_arena *arena) {
    assert(report->excess_row_count > 0);
    return EVD_META_PRINT(arena, "The analysis has %s rows, more than the limit of %s, so nothing was pooled.",
                          evd_count_digits(report->excess_row_count, arena),
                          evd_count_digits(EVD_LIMIT_ANALYSIS_ROWS, arena));
}

static void add_exact_intervals(const struct evd_meta_report *report, const struct evd_meta_survey *survey,
                                struct evd_sentences *out) {
    const struct evd_meta_result *result = report->result;
    bool is_proportion = evd_meta_measure_info(result->settings.measure)->source == EVD_RESULT_PROPORTION,
         has_exact_row = false;
    for (size_t i = 0; i < result->row_count; i++)
        has_exact_row |= result->row_results[i].shown.is_exact;
    evd_meta_add_if(has_exact_row,
                    is_proportion ? "Each study's proportion is shown with its exact (Clopper-Pearson) interval."
                                  : "A study without events is shown with its exact Poisson interval.",
                    out);
    evd_meta_say_if(report, survey->has_exact,
                    is_proportion
                        ? "A total in which {nobody} or {everybody} had the event is that of the summed counts, "
                          "with its exact interval."
                        : "A total without events has the exact interval of the summed time.",
                    out);
}

static bool has_subtotal_without_levels(const struct evd_meta_result *result) {
    for (size_t i = 0; i < result->subgroup_count; i++)
        if (evd_meta_fit_pools(&result->subgroups[i].fit) && !result->subgroups[i].fit.has_levels) return true;
    return false;
}

void evd_meta_add_departures(const struct evd_meta_report *report, struct evd_sentences *out) {
    const struct evd_meta_result *result = report->result;
    const struct evd_meta_survey survey = evd_meta_survey_of(result);
    bool is_pooled = survey.has_total || survey.has_subtotal;
    bool is_revman = result->settings.conventions == EVD_META_REVMAN_5;
    /* RevMan 5 has neither levels, nor REML, nor Hartung-Knapp. */
    const struct evd_meta_model_info *model = evd_meta_model_info(result->settings.model);
    const bool is_beyond = model->is_nested || model->is_reml || survey.has_hartung_knapp;
    evd_meta_add_if(is_revman && result->row_count > 0,
                    is_beyond ? "The effect of each row follows the conventions of RevMan 5."
                              : "Calculations follow the conventions of RevMan 5.",
                    out);
    evd_meta_say_if(report, is_pooled && result->is_model_replaced,
                    "Mantel-Haenszel was not used, because it needs both {arms}' counts from every study.", out);
    evd_meta_add_if(
        is_pooled && result->is_level_dropped,
        EVD_META_PRINT(out->arena,
                       "Three levels were not used, because they need two studies, one of them with several %s.",
                       evd_meta_row_noun(result, 2)),
        out);
    evd_meta_add_if(evd_meta_model_of(&result->settings)->is_nested && has_subtotal_without_levels(result),
                    EVD_META_PRINT(out->arena,
                                   "A subtotal has two levels if it has only one study, or only one %s from each.",
                                   evd_meta_row_noun(result, 1)),
                    out);
    evd_meta_say_if(report, survey.has_wald && result->settings.is_hartung_knapp && !model->is_nested,
                    "Where all {effects} are equal, Hartung-Knapp's interval has no width, and Wald's is given.", out);
    evd_meta_say_if(report, is_pooled && result->settings.has_row_per_result,
                    "The results of one study were taken to be from different {subjects}.", out);
    evd_meta_say_if(report, result->row_count > 0 && evd_meta_measure_info(result->settings.measure)->is_normalised,
                    "The normalised mean difference is the percentage of the difference between the {control} and the "
                    "sham, or a stated healthy value, that treatment removed. The sham's error was ignored.",
                    out);
    evd_correlated_add_assumptions(report, out);
}

void evd_meta_add_sparse_data_rules(const struct evd_meta_report *report, struct evd_sentences *out) {
    const struct evd_meta_survey survey = evd_meta_survey_of(report->result);
    bool is_revman = report->result->settings.conventions == EVD_META_REVMAN_5;
    evd_meta_add_if(
        survey.has_corrected_sums && !is_revman,
        "Where zero cells left the Mantel-Haenszel estimate undefined, its sums include 0.5 in each cell of "
        "those studies.",
        out);
    evd_meta_add_if(
        evd_meta_model_of(&report->result->settings)->fits_counts && (survey.has_wald || survey.has_hartung_knapp),
        "The GLMM was fitted to the uncorrected counts by maximum likelihood, with adaptive quadrature.", out);
    add_exact_intervals(report, &survey, out);
}

void evd_meta_add_exceptions(const struct evd_meta_report *report, struct evd_sentences *out) {
    evd_meta_add_departures(report, out);
    evd_meta_add_if(report->result->settings.conventions == EVD_META_REVMAN_5 &&
                        evd_meta_survey_of(report->result).has_corrected_sums,
                    "The Mantel-Haenszel sums include 0.5 in each cell of a study with a zero cell.", out);
    evd_meta_add_sparse_data_rules(report, out);
}

/* Why correlated rows have no test of subgroups. Empty if there is nothing to compare. */
static const char *without_robust_test(const struct evd_meta_result *result) {
    size_t count = 0;
    bool has_lone_study = false;
    for (const struct evd_meta_subgroup *each = result->subgroups; each < result->subgroups + result->subgroup_count;
         each++) {
        if (each->is_unstated || each->fit.row_count == 0) continue;
        count++;
        has_lone_study |= each->fit.study_count == 1;
    }
    if (count < 2) return "";
    if (count > EVD_META_MAX_COEFFICIENTS) return "There are too many subgroups for a test of their differences.";
    return has_lone_study || result->overall.study_count <= count
               ? "The subgroups have too few studies for a cluster-robust test of their differences."
               : "A cluster-robust test of the differences between the subgroups could not be calculated.";
}

/* Empty unless the settings or the model rule out a test that the subtotals would allow. */
static const char *untested_sentence(const struct evd_meta_report *report) {
    const struct evd_meta_settings *settings = &report->result->settings;
    if (settings->totals == EVD_META_NO_TOTALS) return "";
    if (!settings->omits_subgroup_test)
        return evd_meta_model_of(settings)->is_correlated && report->result->subgroup_test.df == 0
                   ? without_robust_test(report->result)
                   : "";
    if (report->has_overlap) return "Because the subgroups could share {subjects}, they were not combined or compared.";
    if (evd_meta_has_mark(report, EVD_META_MARK_SHARED))
        return "The subgroups share {control} groups, so they are not tested for differences.";
    return "The subgroups are not tested for differences.";
}

void evd_meta_add_subgroup_rules(const struct evd_meta_report *report, struct evd_sentences *out) {
    const struct evd_meta_result *result = report->result;
    const char *untested = untested_sentence(report);
    evd_meta_say_if(
        report, evd_meta_fit_pools(&result->overall) && result->total_rows != result->rows,
        "For the total, a study's {arms} with the same {control} group are combined, so that {nobody} counts "
        "twice.",
        out);
    evd_meta_say_if(report, report->has_overlap && result->subgroup_count < 2,
                    "Several rows may share {subjects}, so there is no total.", out);
    evd_meta_say_if(report, result->subgroup_count > 1 && untested[0] != '\0', untested, out);
    bool has_unstated = false;
    for (size_t i = 0; i < result->subgroup_count; i++)
        has_unstated |= result->subgroups[i].is_unstated;
    evd_meta_add_if(has_unstated && result->subgroup_test.df > 0,
                    "The test for differences leaves out the results whose subgroup is not known.", out);
}

void evd_meta_add_participant_subgroups(const struct evd_meta_report *report, struct evd_sentences *out) {
    const struct evd_meta_result *result = report->result;
    struct evd_name_list labels = {0};
    size_t count = 0;
    for (size_t i = 0; report->details != NULL && i < result->row_count; i++) {
        if (!report->details[i].is_of_some_participants) continue;
        evd_name_list_add(&labels, result->rows[i].label, out->arena);
        count++;
    }
    if (count == 0) return;
    evd_meta_say_if(report, true,
                    count == 1 ? "One result is for only part of its study's {subjects} or measurements:"
                               : "Some results are for only part of their study's {subjects} or measurements:",
                    out);
    EVD_APPEND(out, " %s.", evd_name_list_text(&labels, out->arena));
}

static const char *effect_text(const struct evd_meta_format *format, struct evd_meta_shown shown) {
    return EVD_META_PRINT(format->arena, "%s (%s to %s)", evd_meta_value_text(format, shown.estimate),
                          evd_meta_value_text(format, shown.lower), evd_meta_value_text(format, shown.upper));
}

static void add_combined_count(const struct evd_meta_result *result, struct evd_sentences *out) {
    size_t count = 0;
    for (size_t i = 0; i < result->row_count; i++)
        count += result->rows[i].experiment_count > 1 ? result->rows[i].experiment_count : 1;
    if (count > result->row_count)
        EVD_SAY(out, "The %zu experiments or subgroups are first combined within each study.", count);
}

static void add_outline(const struct evd_meta_report *report, struct evd_sentences *out) {
    const struct evd_meta_result *result = report->result;
    const struct evd_meta_fit *total = &result->overall;
    const struct evd_meta_format format = evd_meta_format_of(result, out->arena);
    if (report->intervention.size_bytes > 0 && report->comparator.size_bytes > 0 &&
        !evd_comparison_is_unnamed(report->intervention, report->comparator))
        EVD_SAY(out, EVD_TEXT_FMT " is compared with " EVD_TEXT_FMT ".", EVD_TEXT_ARG(report->intervention),
                EVD_TEXT_ARG(report->comparator));
    if (report->excess_row_count > 0)
        EVD_SAY(out, "%s", evd_meta_excess(report, out->arena));
    else if (total->status == EVD_META_FITTED)
        EVD_SAY(out, "%s: %s, from %s.", evd_meta_axis_title(report, out->arena), effect_text(&format, total->shown),
                evd_meta_count(result, total->row_count, total->study_count, out->arena));
    else
        EVD_SAY(out, "%s", result->row_count == 0 ? "No result can be pooled." : "There is no overall total.");
    evd_correlated_add_caution(total, "the total", out);
    add_combined_count(result, out);
    if (!evd_review_words_of(report->scope).may_favour || report->comparator.size_bytes == 0) return;
    if (report->direction != EVD_META_DIRECTION_UNKNOWN)
        EVD_SAY(out, "A %s value favours " EVD_TEXT_FMT ".",
                report->direction == EVD_META_LOWER_IS_BETTER ? "lower" : "higher", EVD_TEXT_ARG(report->intervention));
}

void evd_meta_write_outline(const struct evd_meta_report *report, struct evd_buffer *out) {
    struct evd_sentences outline = {.arena = out->arena};
    add_outline(report, &outline);
    evd_buffer_add_text(out, evd_sentences_text(outline));
}

static void add_fragility(const struct evd_meta_format *format, const struct evd_meta_fit *fit, const char *subject,
                          struct evd_sentences *out) {
    const struct evd_meta_fragility *fragility = &fit->fragility;
    if (!evd_meta_fit_pools(fit)) return;
    if (fragility->models_disagree)
        EVD_SAY(out, "The conclusion for %s depends on the model: a %s gives %s.", subject,
                evd_meta_model_name(fragility->other_model, format->measure), effect_text(format, fragility->other));
    if (fragility->is_narrower_than_wald)
        EVD_SAY(out, "Hartung-Knapp's interval for %s may be too narrow: Wald's gives %s.", subject,
                effect_text(format, fragility->wald));
}

/* A paper concludes by GRADE, so it does not call significance a conclusion. */
static void add_total_fragility(const struct evd_meta_report *report, struct evd_sentences *out) {
    const struct evd_meta_format shown = evd_meta_format_of(report->result, out->arena), *format = &shown;
    const struct evd_meta_fit *fit = &report->result->overall;
    const struct evd_meta_fragility *fragility = &fit->fragility;
    if (!evd_meta_fit_pools(fit)) return;
    evd_meta_add_if(evd_meta_total_is_outside_rows(report->result),
                    "The pooled estimate is unreliable: it lay outside the range of the results, because the assumed "
                    "correlation gave some of them negative weights.",
                    out);
    if (fragility->models_disagree)
        EVD_SAY(out, "Statistical significance depended on the model: a %s gave %s.",
                evd_meta_model_name(fragility->other_model, format->measure),
                evd_effect_text(format, fragility->other, "", ""));
    if (evd_meta_fit_looks_narrower_than_wald(fit, format))
        EVD_SAY(out, "The Hartung-Knapp interval may be too narrow: the Wald interval was %s to %s.",
                evd_meta_value_text(format, fragility->wald.lower), evd_meta_value_text(format, fragility->wald.upper));
}

static void add_large_tau2(const struct evd_meta_result *result, const struct evd_meta_fit *fit, const char *subject,
                           struct evd_sentences *out) {
    if (!evd_meta_fit_is_poorly_determined(result, fit)) return;
    const struct evd_meta_format format = evd_meta_format_of(result, out->arena);
    const bool is_rate = evd_meta_measure_info(format.measure)->kind == EVD_META_PERSON_TIME;
    EVD_SAY(out,
            "The studies differ so much that the estimate%s is poorly determined. It is that "
            "of the median study: the crude %s, from the summed counts, is %s.",
            evd_meta_for(subject, out->arena), is_rate ? "rate" : "proportion",
            evd_meta_value_text(&format, evd_meta_crude_estimate(result, fit)));
}

static const char *small_counts_caution(enum evd_meta_measure measure) {
    if (evd_meta_measure_info(measure)->kind == EVD_META_PERSON_TIME)
        return "At least a quarter of the results have fewer than five events, so inverse-variance weights tend to "
               "give "
               "too high a rate, which a Poisson-normal model (GLMM) avoids.";
    return "In at least a quarter of the results, fewer than five {subjects} had the event or fewer than five did not, "
           "so "
           "inverse-variance weights bias the proportion towards 50%, which a binomial-normal model (GLMM) avoids.";
}

void evd_meta_add_model_cautions(const struct evd_meta_report *report, struct evd_sentences *out) {
    evd_meta_say_if(report, report->result->suggests_glmm, small_counts_caution(report->result->settings.measure), out);
}

static void add_arcsine_caution(const struct evd_meta_result *result, size_t index, const char *subject,
                                struct evd_sentences *out) {
    if (result->by_glmm == NULL || !evd_meta_fit_pools(evd_meta_fit_at(result, index))) return;
    const struct evd_meta_fit *other = evd_meta_glmm_fit(result, index);
    const struct evd_meta_format format = evd_meta_format_of(result->by_glmm, out->arena);
    if (subject == NULL && other != NULL) { /* a paper's methods give the reason */
        EVD_SAY(out, "A binomial-normal model (GLMM) gave %s.", evd_effect_text(&format, other->shown, "", ""));
        return;
    }
    EVD_SAY(out, "The Freeman-Tukey estimate%s can mislead if the studies differ in size",
            evd_meta_for(subject, out->arena));
    if (other != NULL)
        EVD_APPEND(out, ": a binomial-normal model (GLMM) gives %s", evd_effect_text(&format, other->shown, "", ""));
    EVD_APPEND(out, ".");
}

void evd_meta_add_method_cautions(const struct evd_meta_result *result, size_t index, const char *subject,
                                  struct evd_sentences *out) {
    add_arcsine_caution(result, index, NULL, out);
    evd_correlated_add_caution(evd_meta_fit_at(result, index), subject, out);
}

/* Adds the cautions about one subgroup's fit. The index after the last subgroup gives those of the total. */
static void add_fit_cautions(const struct evd_meta_result *result, size_t index, const char *subject,
                             struct evd_sentences *out) {
    const struct evd_meta_format format = evd_meta_format_of(result, out->arena);
    const struct evd_meta_fit *fit = evd_meta_fit_at(result, index);
    add_fragility(&format, fit, subject, out);
    add_large_tau2(result, fit, subject, out);
    add_arcsine_caution(result, index, subject, out);
    evd_correlated_add_caution(fit, subject, out);
}

static void add_subgroup_cautions(const struct evd_meta_report *report, struct evd_sentences *out) {
    const struct evd_meta_result *result = report->result;
    const size_t *order = evd_meta_subgroup_order(report, out->arena);
    if (result->subgroup_count == 1 && evd_meta_fit_pools(&result->overall)) return; /* those of the total again */
    for (size_t i = 0; i < result->subgroup_count; i++) {
        const char *name = evd_meta_name(result->subgroups[order[i]].name, "Not stated", out->arena);
        add_fit_cautions(result, order[i], EVD_META_PRINT(out->arena, "the subgroup “%s”", name), out);
    }
    evd_correlated_add_test_caution(result, out);
}

void evd_meta_add_total_cautions(const struct evd_meta_report *report, struct evd_sentences *out) {
    const struct evd_meta_result *result = report->result;
    evd_meta_add_unconverted_result(report, out);
    add_total_fragility(report, out);
    add_large_tau2(result, &result->overall, NULL, out);
    evd_meta_add_method_cautions(result, result->subgroup_count, NULL, out);
}

void evd_meta_add_cautions(const struct evd_meta_report *report, struct evd_sentences *out) {
    evd_meta_add_unconverted_result(report, out);
    evd_meta_add_unconverted_subtotals(report, out);
    add_fit_cautions(report->result, report->result->subgroup_count, "the total", out);
    evd_meta_add_model_cautions(report, out);
    add_subgroup_cautions(report, out);
}

void evd_meta_write_cautions(const struct evd_meta_report *report, struct evd_buffer *out) {
    struct evd_sentences cautions = {.arena = out->arena};
    evd_meta_add_cautions(report, &cautions);
    evd_buffer_add_text(out, evd_sentences_text(cautions));
}
