#include "evidenced/synthesis/domain/manuscript/results/small_studies.h"

#include "evidenced/synthesis/domain/manuscript/meta_sentences.h"
#include "evidenced/synthesis/domain/manuscript/meta_text.h"

/* A smaller p indicates asymmetry. */
static const double ASYMMETRY_LEVEL = 0.05;

bool evd_funnel_has_contours(const struct evd_meta_result *result) {
    return evd_meta_measure_info(result->settings.measure)->no_effect != NULL;
}

static const char *begg_numbers(const struct evd_begg_test *test, struct evd_arena *arena) {
    return EVD_META_PRINT(arena, "Kendall's τ = %s, %s", evd_meta_fixed(test->tau, 2, arena),
                          evd_meta_p(test->p, arena));
}

static const char *begg_sentence(const struct evd_begg_test *test, struct evd_arena *arena) {
    if (!test->is_defined) return "Begg's test is undefined, because the effects or their variances are all equal.";
    return EVD_META_PRINT(arena, "Begg's test: %s.", begg_numbers(test, arena));
}

static const char *effect_of(const struct evd_meta_result *result, struct evd_meta_shown shown,
                             struct evd_arena *arena) {
    const struct evd_meta_format format = evd_meta_format_of(result, arena);
    return evd_effect_text(&format, shown, "", "");
}

static const char *side_of(const struct evd_trim_fill *fit) {
    return fit->is_right ? "right" : "left";
}

static const char *trim_fill_sentence(const struct evd_meta_result *result, const struct evd_trim_fill *fit,
                                      struct evd_arena *arena) {
    switch (fit->status) {
    case EVD_TRIM_FILL_NESTED: return "Trim and fill does not apply to a model with three levels.";
    case EVD_TRIM_FILL_UNWEIGHTED: return "Trim and fill does not apply to a GLMM.";
    case EVD_TRIM_FILL_UNDEFINED:
        return "Trim and fill is undefined, because the effects or their variances are all equal.";
    case EVD_TRIM_FILL_NOT_CONVERGED: return "Trim and fill did not converge.";
    case EVD_TRIM_FILL_DONE: break;
    }
    if (fit->filled_count == 0) return "Trim and fill imputes no result.";
    return EVD_META_PRINT(arena,
                          "Trim and fill, a sensitivity analysis, imputes %zu %s on the %s and gives %s instead of %s.",
                          fit->filled_count, fit->filled_count == 1 ? "result" : "results", side_of(fit),
                          effect_of(result, fit->shown, arena), effect_of(result, result->overall.shown, arena));
}

struct evd_text evd_small_studies_text(const struct evd_meta_result *result, const struct evd_small_studies *tests,
                                       struct evd_arena *arena) {
    struct evd_sentences out = {.arena = arena};
    if (result->settings.asymmetry.has_begg) EVD_SAY(&out, "%s", begg_sentence(&tests->begg, arena));
    if (result->settings.asymmetry.has_trim_fill)
        EVD_SAY(&out, "%s", trim_fill_sentence(result, &tests->trim_fill, arena));
    return evd_sentences_text(out);
}

bool evd_asymmetry_test_is_inconclusive(const struct evd_meta_egger *test) {
    return test->robust_df > 0 && !evd_robust_df_is_reliable(test->robust_df);
}

static void add_regression_cautions(const struct evd_meta_result *result, bool explains_asymmetry,
                                    struct evd_sentences *out) {
    const struct evd_meta_measure_info *measure = evd_meta_measure_info(result->settings.measure);
    const struct evd_meta_egger *test = &result->egger;
    evd_meta_add_if(test->lacks_counts,
                    "We used Egger's test instead of Peters' test, which needs the counts of every study.", out);
    evd_meta_add_if(explains_asymmetry && test->df > 0 && !test->is_peters && measure->is_ratio &&
                        evd_meta_measure_allows_peters(measure),
                    "The standard error of an odds ratio or a risk ratio depends on its value, so Egger's test can "
                    "find asymmetry where no result is missing.",
                    out);
    evd_meta_add_if(evd_asymmetry_test_is_inconclusive(test),
                    "The test of asymmetry has fewer than 4 degrees of freedom, so nothing can be concluded from it.",
                    out);
}

static void add_cautions(const struct evd_meta_result *result, bool explains_asymmetry, bool explains_test,
                         struct evd_sentences *out) {
    const struct evd_asymmetry_methods chosen = result->settings.asymmetry;
    struct evd_arena *arena = out->arena;
    evd_meta_add_if(result->overall.study_count < EVD_META_FUNNEL_MIN_STUDIES,
                    "With fewer than ten studies, a funnel plot can neither show nor rule out missing results.", out);
    evd_meta_add_if(
        result->egger.is_corrected && (chosen.has_begg || chosen.has_trim_fill),
        EVD_META_PRINT(arena,
                       "An SMD's standard error grows with the SMD, so %s can find asymmetry where no result "
                       "is missing.",
                       !chosen.has_begg       ? "trim and fill"
                       : chosen.has_trim_fill ? "Begg's test and trim and fill"
                                              : "Begg's test"),
        out);
    evd_meta_add_if(explains_asymmetry && evd_meta_measure_allows_glmm(evd_meta_measure_info(result->settings.measure)),
                    EVD_META_PRINT(arena,
                                   "The standard error of a %s depends on its value, so a funnel plot can be "
                                   "asymmetric where no result is missing.",
                                   evd_meta_measure_is_proportion(evd_meta_measure_info(result->settings.measure))
                                       ? "proportion"
                                       : "rate"),
                    out);
    if (!chosen.omits_regression) add_regression_cautions(result, explains_test, out);
    evd_meta_add_if(result->overall.row_count > result->overall.study_count &&
                        !evd_meta_model_of(&result->settings)->is_correlated &&
                        ((!chosen.omits_regression && explains_test) || chosen.has_begg),
                    "The tests of asymmetry treat several results from the same study as independent.", out);
}

struct evd_text evd_small_studies_cautions(const struct evd_meta_result *result, struct evd_arena *arena) {
    struct evd_sentences cautions = {.arena = arena};
    add_cautions(result, true, true, &cautions);
    return evd_sentences_text(cautions);
}

void evd_small_studies_add_paper_cautions(const struct evd_meta_result *result, struct evd_sentences *out) {
    const struct evd_asymmetry_methods chosen = result->settings.asymmetry;
    const bool is_only_test = !chosen.omits_regression && !chosen.has_begg && !chosen.has_trim_fill;
    const bool has_fired = result->egger.df > 0 && result->egger.p < ASYMMETRY_LEVEL;
    add_cautions(result, !is_only_test || result->egger.df == 0 || has_fired, has_fired, out);
}

static bool suits_trim_fill(const struct evd_trim_fill *fit) {
    return fit->status != EVD_TRIM_FILL_NESTED && fit->status != EVD_TRIM_FILL_UNWEIGHTED;
}

void evd_small_studies_write_methods(const struct evd_meta_report *report, struct evd_sentences *out) {
    const struct evd_meta_result *result = report->result;
    const struct evd_small_studies *tests = report->small_studies;
    const struct evd_asymmetry_methods chosen = result->settings.asymmetry;
    evd_meta_add_if(chosen.forgoes_begg, "We did not use Begg's test, which does not apply to correlated results.",
                    out);
    evd_meta_add_if(chosen.forgoes_trim_fill,
                    "We did not use trim and fill, which does not apply to correlated results.", out);
    if (tests == NULL) return;
    const bool is_filled = chosen.has_trim_fill && tests->trim_fill.status == EVD_TRIM_FILL_DONE;
    evd_meta_cite_if(chosen.has_begg && tests->begg.is_defined,
                     chosen.omits_regression ? "We tested for asymmetry with Begg's rank correlation test."
                                             : "We also applied Begg's rank correlation test.",
                     EVD_WORK_BIT(BEGG), out);
    evd_meta_cite_if(is_filled,
                     EVD_META_PRINT(out->arena,
                                    "We applied trim and fill with inverse-variance weights and the %s estimator, as a "
                                    "sensitivity analysis only.",
                                    evd_trim_fill_estimator_name(result)),
                     EVD_WORK_BIT(TRIM_AND_FILL), out);
    evd_meta_add_if(chosen.has_trim_fill && !suits_trim_fill(&tests->trim_fill),
                    tests->trim_fill.status == EVD_TRIM_FILL_NESTED
                        ? "We did not use trim and fill, which does not apply to a model with three levels."
                        : "We did not use trim and fill, which does not apply to a GLMM.",
                    out);
}

struct evd_small_studies_cells evd_small_studies_cells_of(const struct evd_meta_report *report,
                                                          struct evd_arena *arena) {
    static const char *const obstacles[] = {[EVD_TRIM_FILL_NESTED] = "Not done for three levels",
                                            [EVD_TRIM_FILL_UNWEIGHTED] = "Not done for a GLMM",
                                            [EVD_TRIM_FILL_UNDEFINED] = "Undefined",
                                            [EVD_TRIM_FILL_NOT_CONVERGED] = "Did not converge"};
    const struct evd_meta_result *result = report->result;
    if (report->small_studies == NULL) return (struct evd_small_studies_cells){0};
    const struct evd_begg_test *begg = &report->small_studies->begg;
    const struct evd_trim_fill *fit = &report->small_studies->trim_fill;
    struct evd_small_studies_cells cells = {0};
    if (result->settings.asymmetry.has_begg)
        cells.begg = evd_text_from(begg->is_defined ? begg_numbers(begg, arena) : "Undefined");
    if (!result->settings.asymmetry.has_trim_fill) return cells;
    cells.suits_trim_fill = suits_trim_fill(fit);
    cells.filled = evd_text_from(fit->status == EVD_TRIM_FILL_DONE ? "None" : obstacles[fit->status]);
    cells.observed = evd_text_from(effect_of(result, result->overall.shown, arena));
    cells.adjusted = EVD_TEXT("–");
    if (fit->filled_count == 0) return cells;
    cells.filled = evd_text_print(arena, "%zu on the %s", fit->filled_count, side_of(fit));
    cells.adjusted = evd_text_from(effect_of(result, fit->shown, arena));
    return cells;
}
