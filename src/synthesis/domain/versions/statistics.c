#include "synthesis/domain/versions/statistics.h"

#include "evidenced/synthesis/domain/manuscript/meta_text.h"
#include "evidenced/synthesis/domain/manuscript/results/plot_notes.h"
#include "evidenced/synthesis/domain/wording/lists.h"

enum statistic {
    MODEL,
    CORRELATION,
    INTERVAL,
    I2,
    PREDICTION,
    SUBGROUP_TEST,
    REGRESSION,
    ASYMMETRY,
    BEGG,
    TRIM_FILL,
    STATISTIC_COUNT,
};

static const char *const subjects[STATISTIC_COUNT] = {
    [MODEL] = "The model",
    [CORRELATION] = "The assumed correlation",
    [INTERVAL] = "The type of confidence interval",
    [I2] = "I²",
    [PREDICTION] = "The prediction interval",
    [SUBGROUP_TEST] = "The test for subgroup differences",
    [REGRESSION] = "The meta-regression",
    [ASYMMETRY] = "The test of asymmetry",
    [BEGG] = "Begg's test",
    [TRIM_FILL] = "Trim and fill",
};

struct evd_reported_statistics {
    const char *values[STATISTIC_COUNT]; /* NULL: it is not reported */
    const char *labels[STATISTIC_COUNT]; /* printed before the value; may be NULL */
};

static void add_spread(struct evd_reported_statistics *reported, const struct evd_meta_result *result,
                       struct evd_arena *arena) {
    const struct evd_meta_fit *total = &result->overall;
    if (!evd_meta_fit_pools(total)) return;
    if (total->heterogeneity.df > 0)
        reported->values[I2] = EVD_META_PRINT(arena, "%s%%", evd_meta_fixed(total->i2, 0, arena));
    if (!evd_meta_fit_predicts(total)) return;
    const struct evd_meta_format format = evd_meta_format_of(result, arena);
    reported->values[PREDICTION] =
        EVD_META_PRINT(arena, "%s to %s", evd_meta_value_text(&format, total->shown_prediction.lower),
                       evd_meta_value_text(&format, total->shown_prediction.upper));
}

static void add_regression(struct evd_reported_statistics *reported, const struct evd_meta_result *result,
                           struct evd_arena *arena) {
    const struct evd_meta_regression *regression = result->regression;
    const size_t count = result->settings.moderator_count;
    if (regression == NULL || regression->status != EVD_META_REGRESSION_FITTED) return;
    const char *names = "on ";
    for (size_t i = 0; i < count; i++)
        names = EVD_META_PRINT(arena, "%s%s“%s”", names, evd_list_separator(i, count),
                               evd_meta_name(result->settings.moderators[i].name, "", arena));
    reported->labels[REGRESSION] = names;
    reported->values[REGRESSION] = EVD_META_PRINT(
        arena, " (%s = %s, %s)", regression->is_hartung_knapp || regression->joint.robust_df > 0 ? "F" : "Q",
        evd_meta_fixed(regression->joint.q, 2, arena), evd_meta_p(regression->joint.p, arena));
}

static void add_small_studies(struct evd_reported_statistics *reported, const struct evd_meta_result *result,
                              struct evd_arena *arena) {
    const struct evd_asymmetry_methods chosen = result->settings.asymmetry;
    const struct evd_meta_egger *test = &result->egger;
    if (!result->has_funnel) return;
    if (!chosen.omits_regression && test->df > 0)
        reported->values[ASYMMETRY] = EVD_META_PRINT(arena, "%s%s (%s)", test->is_corrected ? "the " : "",
                                                     evd_asymmetry_test_name(test), evd_meta_p(test->p, arena));
    if (chosen.has_begg) reported->values[BEGG] = "reported";
    if (chosen.has_trim_fill) reported->values[TRIM_FILL] = chosen.trims_by_r0 ? "by R0" : "by L0";
}

const struct evd_reported_statistics *evd_reported_statistics_of(const struct evd_meta_result *result,
                                                                 struct evd_arena *arena) {
    const struct evd_meta_settings *settings = &result->settings;
    const struct evd_meta_survey survey = evd_meta_survey_of(result);
    if (!survey.has_total && !survey.has_subtotal) return NULL;
    struct evd_reported_statistics *reported = EVD_NEW(arena, struct evd_reported_statistics);
    reported->labels[MODEL] = "a ";
    reported->values[MODEL] = evd_meta_model_name(settings->model, settings->measure);
    if (evd_meta_model_of(settings)->is_correlated)
        reported->values[CORRELATION] = evd_meta_number(settings->correlation, arena);
    reported->values[INTERVAL] = evd_meta_interval_name(settings->model, settings->is_hartung_knapp);
    if (result->subgroup_test.df > 0) reported->values[SUBGROUP_TEST] = evd_meta_p(result->subgroup_test.p, arena);
    add_spread(reported, result, arena);
    add_regression(reported, result, arena);
    add_small_studies(reported, result, arena);
    return reported;
}

static const char *text_of(const struct evd_reported_statistics *reported, enum statistic at, struct evd_arena *arena) {
    if (reported->values[at] == NULL) return at == CORRELATION ? "none" : "not reported";
    return EVD_META_PRINT(arena, "%s%s", reported->labels[at] == NULL ? "" : reported->labels[at],
                          reported->values[at]);
}

struct evd_texts evd_reported_statistics_compare(const struct evd_reported_statistics *before,
                                                 const struct evd_reported_statistics *after, struct evd_arena *arena) {
    if (before == NULL || after == NULL) return (struct evd_texts){0};
    struct evd_texts sentences = {EVD_NEW_ARRAY(arena, struct evd_text, STATISTIC_COUNT), 0};
    for (enum statistic at = 0; at < STATISTIC_COUNT; at++) {
        const char *was = before->values[at], *is = after->values[at];
        if (was == NULL || is == NULL ? was == is : strcmp(was, is) == 0) continue;
        sentences.items[sentences.count++] = evd_text_print(arena, "%s was %s, and is now %s.", subjects[at],
                                                            text_of(before, at, arena), text_of(after, at, arena));
    }
    return sentences.count == 0 ? ((struct evd_texts){0}) : sentences;
}
