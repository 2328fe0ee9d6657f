#include "evidenced/synthesis/domain/manuscript/meta_correlated.h"

#include "evidenced/synthesis/domain/manuscript/meta_sentences.h"
#include "evidenced/synthesis/domain/manuscript/meta_text.h"

void evd_correlated_add_assumptions(const struct evd_meta_report *report, struct evd_sentences *out) {
    const struct evd_meta_result *result = report->result;
    const struct evd_meta_survey survey = evd_meta_survey_of(result);
    if (!evd_meta_model_of(&result->settings)->is_correlated || !survey.has_wald) return;
    evd_meta_add_if(result->has_shared_samples,
                    EVD_META_PRINT(out->arena, "Results that shared %s were assumed to have a correlation of %s.",
                                   evd_review_words_of(report->scope).subjects,
                                   evd_meta_number(result->settings.correlation, out->arena)),
                    out);
    evd_meta_say_if(report, result->has_shared_samples,
                    "{Subjects} with several results count once in the sample sizes.", out);
    EVD_SAY(out, "Intervals and tests were clustered by study, with the small-sample correction CR2 and "
                 "Satterthwaite's degrees of freedom.");
}

void evd_correlated_add_other_method(const struct evd_meta_result *result, struct evd_sentences *out) {
    if (result->other_correlation_count == 0) return;
    EVD_SAY(out, "We repeated the analysis with a correlation");
    for (size_t i = 0; i < result->other_correlation_count; i++)
        EVD_APPEND(out, "%s of %s", i == 0 ? "" : " and",
                   evd_meta_number(result->other_correlations[i].correlation, out->arena));
    EVD_APPEND(out, ".");
}

void evd_correlated_add_other_results(const struct evd_meta_result *result, struct evd_sentences *out) {
    if (result->other_correlation_count == 0) return;
    const struct evd_meta_format format = evd_meta_format_of(result, out->arena);
    EVD_SAY(out, "The estimate was");
    for (size_t i = 0; i < result->other_correlation_count; i++) {
        const struct evd_meta_other_correlation *each = &result->other_correlations[i];
        EVD_APPEND(out, "%s %s with %s %s", i == 0 ? "" : ", and", evd_effect_text(&format, each->fit.shown, "", ""),
                   i == 0 ? "an assumed correlation of" : "one of", evd_meta_number(each->correlation, out->arena));
    }
    EVD_APPEND(out, ".");
}

static void add_few_df(const char *subject, double df, struct evd_sentences *out) {
    EVD_SAY(out, "%s has fewer than 4 degrees of freedom (%s), so nothing can be concluded from it.", subject,
            evd_meta_robust_df(df, out->arena));
}

void evd_correlated_add_caution(const struct evd_meta_fit *fit, const char *subject, struct evd_sentences *out) {
    if (!evd_meta_fit_pools(fit) || !fit->is_inconclusive) return;
    const char *interval = EVD_META_PRINT(out->arena, "The interval%s", evd_meta_for(subject, out->arena));
    if (fit->robust_df > 0)
        add_few_df(interval, fit->robust_df, out);
    else
        EVD_SAY(out, "%s is not cluster-robust, because %s, so nothing can be concluded from it.", interval,
                fit->study_count < 2 ? "there is only one study" : "the studies agree exactly");
}

void evd_correlated_add_test_caution(const struct evd_meta_result *result, struct evd_sentences *out) {
    const double df = result->subgroup_test.robust_df;
    if (df > 0 && !evd_robust_df_is_reliable(df)) add_few_df("The test for differences between the subgroups", df, out);
}

void evd_correlated_add_weight_note(const struct evd_meta_result *result, struct evd_sentences *out) {
    bool has_negative = false;
    for (size_t i = 0; i < result->row_count; i++)
        has_negative |= result->row_results[i].weight < 0;
    evd_meta_add_if(has_negative, "A result has a negative weight where it is correlated with a much more precise one.",
                    out);
}
