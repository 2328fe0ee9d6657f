#include "evidenced/synthesis/domain/manuscript/methods/conversions.h"

#include "evidenced/base/array.h"
#include "evidenced/synthesis/domain/conversion/choices.h"
#include "evidenced/synthesis/domain/conversion/unconverted.h"
#include "evidenced/synthesis/domain/manuscript/meta_sentences.h"
#include "evidenced/synthesis/domain/manuscript/meta_text.h"

#include <math.h>

static const char *ratios_sentence(const struct evd_meta_report *report, double risk, struct evd_arena *arena) {
    const char *name = evd_meta_measure_info(report->result->settings.measure)->name;
    if (isnan(risk))
        return EVD_META_PRINT(arena,
                              "We took other ratios as %ss, on the assumption that the event is rare enough for odds, "
                              "risk and hazard ratios to be nearly equal.",
                              name);
    return EVD_META_PRINT(arena,
                          "We converted other ratios to %ss by way of the risks that they imply, as Zhang and Yu do "
                          "for an odds ratio, assuming a risk of %.10g%% with the comparator, and proportional "
                          "hazards for a hazard ratio.",
                          name, 100 * risk);
}

void evd_meta_add_conversion_methods(const struct evd_meta_report *report, struct evd_sentences *out) {
    const struct evd_meta_result *result = report->result;
    unsigned used = 0;
    for (size_t i = 0; i < result->row_count; i++)
        used |= result->rows[i].conversions;
    if (!evd_conversions_are_chosen(used)) return;
    const struct evd_conversion_choices choices = evd_conversion_choices_of(report->conversions, out->arena);
    const struct {
        unsigned conversion;
        uint64_t works;
        const char *sentence;
    } sentences[] = {
        {EVD_META_FROM_MEDIAN, EVD_WORK_BIT(LUO) | EVD_WORK_BIT(WAN),
         "From a median with its quartiles or range, we estimated the mean by the method of Luo "
         "and the standard deviation by that of Wan, assuming a normal distribution."},
        {EVD_META_FROM_FIVE_NUMBERS, EVD_WORK_BIT(LUO) | EVD_WORK_BIT(SHI),
         "From a median with both its quartiles and its range, we estimated the mean by the method of Luo and the "
         "standard deviation by that of Shi, assuming a normal distribution."},
        {EVD_META_SD_FROM_TEST, EVD_WORK_BIT(HANDBOOK),
         "We calculated missing standard deviations from the p or t value of the comparison, "
         "assuming equal ones in both {arms}, as in the Cochrane Handbook."},
        {EVD_META_SE_FROM_TEST, EVD_WORK_BIT(HANDBOOK),
         "We calculated missing standard errors from t values, or from p values on the normal "
         "distribution, as in the Cochrane Handbook."},
        {EVD_META_SD_FROM_CORRELATION, EVD_WORK_BIT(HANDBOOK),
         EVD_META_PRINT(out->arena,
                        "We calculated standard deviations of changes from those at baseline and at follow-up, "
                        "assuming a correlation of %.10g, as in the Cochrane Handbook.",
                        choices.change_correlation)},
        {EVD_META_SD_FROM_OTHERS, EVD_WORK_BIT(FURUKAWA),
         "Following Furukawa, we replaced a missing standard deviation by the pooled one of "
         "the other studies on the same scale."},
        {EVD_META_BY_LOGISTIC, EVD_WORK_BIT(CHINN),
         "We converted between odds ratios and standardised mean differences by the method of "
         "Chinn, which assumes logistic distributions."},
        {EVD_META_BY_POINT_BISERIAL, EVD_WORK_BIT(BORENSTEIN),
         "We converted between correlations and standardised mean differences by the "
         "formulas of Borenstein, which take the correlation as point-biserial."},
        {EVD_META_FROM_OTHER_RATIO, isnan(choices.comparator_risk) ? 0 : EVD_WORK_BIT(ZHANG),
         ratios_sentence(report, choices.comparator_risk, out->arena)},
    };
    for (size_t i = 0; i < EVD_COUNT_OF(sentences); i++)
        evd_meta_cite_if((used & sentences[i].conversion) != 0,
                         evd_review_sentence(report->scope, sentences[i].sentence, out->arena), sentences[i].works,
                         out);
    const struct evd_meta_survey survey = evd_meta_survey_of(result);
    evd_meta_add_if(survey.has_total || survey.has_subtotal,
                    "Where an analysis also had results that needed no conversion, we repeated it with only those.",
                    out);
}

static void add_rest(const struct evd_meta_format *format, const struct evd_meta_result *result,
                     const struct evd_meta_fit *rest, const char *subject, struct evd_sentences *out) {
    const char *count = evd_meta_count(result, rest->row_count, rest->study_count, out->arena);
    const bool has_other_model = rest->row_count > 1 && result->unconverted_model != result->settings.model;
    const char *model = evd_meta_model_name(result->unconverted_model, format->measure);
    EVD_SAY(out, "Without converted results, %s is %s%s%s.", subject, evd_effect_text(format, rest->shown, "", count),
            has_other_model ? " in a " : "", has_other_model ? model : "");
}

void evd_meta_add_unconverted_result(const struct evd_meta_report *report, struct evd_sentences *out) {
    const struct evd_meta_result *result = report->result;
    const size_t converted = evd_meta_converted_count(result, result->subgroup_count);
    if (converted == 0) return;
    size_t estimable = 0;
    for (size_t i = 0; i < result->row_count; i++)
        estimable += result->row_results[i].effect.estimability == EVD_META_ESTIMABLE;
    if (converted == estimable) {
        EVD_SAY(out, "%s", converted == 1 ? "The only result is converted." : "All results are converted.");
        return;
    }
    EVD_SAY(out, "Of the %zu results, %zu %s converted.", estimable, converted, converted == 1 ? "is" : "are");
    const struct evd_meta_format format = evd_meta_format_of(result, out->arena);
    if (result->unconverted != NULL) add_rest(&format, result, result->unconverted, "the estimate", out);
}

void evd_meta_add_unconverted_subtotals(const struct evd_meta_report *report, struct evd_sentences *out) {
    const struct evd_meta_result *result = report->result;
    if (result->unconverted != NULL) return;
    const struct evd_meta_format format = evd_meta_format_of(result, out->arena);
    const size_t *order = evd_meta_subgroup_order(report, out->arena);
    for (size_t i = 0; i < result->subgroup_count; i++) {
        const struct evd_meta_subgroup *each = &result->subgroups[order[i]];
        const char *name = evd_meta_name(each->name, "Not stated", out->arena);
        if (each->unconverted != NULL)
            add_rest(&format, result, each->unconverted, EVD_META_PRINT(out->arena, "the subtotal “%s”", name), out);
    }
}
