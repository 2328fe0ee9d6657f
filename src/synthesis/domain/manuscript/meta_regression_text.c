/* A meta-regression in words. */
#include "evidenced/synthesis/domain/manuscript/meta_sentences.h"

#include "evidenced/base/arena.h"
#include "evidenced/synthesis/domain/manuscript/meta_text.h"
#include "evidenced/synthesis/domain/wording/lists.h"
#include "evidenced/synthesis/domain/wording/names.h"

#include <assert.h>

enum { OTHER_LINES = 8 }; /* at most, beside the coefficients */

static const char *const scales[] = {
    [EVD_META_LINEAR] = "",
    [EVD_META_LOG] = "logarithm of the ",
    [EVD_META_LOGIT] = "logit of the ",
    [EVD_META_DOUBLE_ARCSINE] = "double arcsine of the ",
    [EVD_META_FISHER_Z] = "Fisher's z of the ",
};

static const char *moderator_name(const struct evd_meta_result *result, size_t index, struct evd_arena *arena) {
    assert(index < result->settings.moderator_count);
    return evd_meta_name(result->settings.moderators[index].name, "an unnamed question", arena);
}

static const char *moderator_names(const struct evd_meta_result *result, struct evd_arena *arena) {
    const char *names = "";
    for (size_t i = 0, count = result->settings.moderator_count; i < count; i++)
        names =
            EVD_META_PRINT(arena, "%s%s“%s”", names, evd_list_separator(i, count), moderator_name(result, i, arena));
    return names;
}

/* Completes "was not fitted, because". */
static const char *refusal_of(const struct evd_meta_result *result, struct evd_arena *arena) {
    const struct evd_meta_regression *regression = result->regression;
    switch (regression->status) {
    case EVD_META_REGRESSION_NO_TOTAL: return "the analysis has no overall total";
    case EVD_META_REGRESSION_TOO_FEW_ROWS: return "it needs more rows with all values than it has coefficients";
    case EVD_META_REGRESSION_CONSTANT:
        return EVD_META_PRINT(arena, "“%s” is the same in all rows",
                              moderator_name(result, regression->refused_moderator, arena));
    case EVD_META_REGRESSION_COLLINEAR:
        return EVD_META_PRINT(arena, "“%s” is collinear with the other moderators",
                              moderator_name(result, regression->refused_moderator, arena));
    case EVD_META_REGRESSION_TOO_MANY_COEFFICIENTS:
        return EVD_META_PRINT(arena, "it would have more than %d coefficients", EVD_META_MAX_COEFFICIENTS);
    case EVD_META_REGRESSION_NOT_CONVERGED: return "it did not converge";
    case EVD_META_REGRESSION_FITTED: break;
    }
    return NULL;
}

static const char *model_of(const struct evd_meta_result *result) {
    if (!result->regression->has_tau2) return "common-effect meta-regression (inverse variance)";
    if (result->regression->has_levels) return "three-level meta-regression (REML)";
    return evd_meta_model_of(&result->settings)->regression_name;
}

static void add_warnings(const struct evd_meta_regression *regression, struct evd_sentences *out) {
    evd_meta_add_if(regression->has_few_studies,
                    "There are fewer than ten studies for each coefficient, so the findings may be due to chance.",
                    out);
    evd_meta_add_if(regression->is_narrower_than_wald,
                    "The Hartung-Knapp intervals are narrower than the Wald intervals, and may be too narrow.", out);
    evd_meta_add_if(regression->is_inconclusive,
                    "Nothing can be concluded from a term or a test that has fewer than 4 degrees of freedom, or none.",
                    out);
}

void evd_meta_add_regression_method(const struct evd_meta_report *report, struct evd_sentences *out) {
    const struct evd_meta_result *result = report->result;
    const struct evd_meta_regression *regression = result->regression;
    struct evd_arena *arena = out->arena;
    if (regression->status != EVD_META_REGRESSION_FITTED) {
        EVD_SAY(out, "A meta-regression on %s was not fitted, because %s.", moderator_names(result, arena),
                refusal_of(result, arena));
        return;
    }
    EVD_SAY(out, "We fitted a %s on %s to %s, with %s intervals and tests.", model_of(result),
            moderator_names(result, arena),
            evd_meta_count(result, regression->row_count, regression->study_count, arena),
            evd_meta_interval_name(result->settings.model, regression->is_hartung_knapp));
    if (regression->lacking_count > 0)
        EVD_SAY(out, "It left out %zu %s without a value.", regression->lacking_count,
                regression->lacking_count == 1 ? "result" : "results");
    add_warnings(regression, out);
}

/* "p = 0.021", after any cluster-robust degrees of freedom. */
static const char *p_of(const struct evd_meta_result *result, const struct evd_meta_coefficient *term,
                        struct evd_arena *arena) {
    if (!evd_meta_model_of(&result->settings)->is_correlated) return evd_meta_p(term->p, arena);
    if (term->robust_df == 0) return "not cluster-robust";
    return EVD_META_PRINT(arena, "df = %s, %s", evd_meta_robust_df(term->robust_df, arena), evd_meta_p(term->p, arena));
}

static const char *term_name(const struct evd_meta_result *result, size_t index, struct evd_arena *arena) {
    const struct evd_meta_coefficient *term = &result->regression->coefficients[index];
    if (index == 0) return "Intercept";
    const char *name = moderator_name(result, term->moderator, arena);
    if (result->settings.moderators[term->moderator].is_numeric)
        return EVD_META_PRINT(arena, "%s, for each unit", name);
    return EVD_META_PRINT(arena, "%s, %s versus %s", name, evd_meta_name(term->choice, "", arena),
                          evd_meta_name(term->reference, "", arena));
}

static const char *coefficient_line(const struct evd_meta_result *result, size_t index, struct evd_arena *arena) {
    const struct evd_meta_coefficient *term = &result->regression->coefficients[index];
    bool has_p = index > 0 || evd_meta_measure_info(result->settings.measure)->no_effect != NULL;
    return EVD_META_PRINT(
        arena, "%s: %s [%s, %s]%s%s", term_name(result, index, arena), evd_meta_significant(term->estimate, arena),
        evd_meta_significant(term->interval.lower, arena), evd_meta_significant(term->interval.upper, arena),
        has_p ? ", " : "", has_p ? p_of(result, term, arena) : "");
}

void evd_meta_add_shared_regression_method(const struct evd_meta_result *result, struct evd_sentences *out) {
    if (result->regression->status != EVD_META_REGRESSION_FITTED) return;
    EVD_SAY(out, "We fitted a %s, with %s intervals and tests.", model_of(result),
            evd_meta_interval_name(result->settings.model, result->regression->is_hartung_knapp));
}

static const char *joint_test(const struct evd_meta_regression *regression, struct evd_arena *arena) {
    if (regression->joint.df == 0) return "too few studies for a cluster-robust test";
    if (!regression->is_hartung_knapp) return evd_meta_test("Q", regression->joint, arena);
    return EVD_META_PRINT(arena, "F(%zu, %zu) = %s, %s", regression->joint.df, regression->residual.df,
                          evd_meta_fixed(regression->joint.q, 2, arena), evd_meta_p(regression->joint.p, arena));
}

static const char *residual_test(const struct evd_meta_regression *regression, struct evd_arena *arena) {
    const char *variance = "";
    if (regression->has_levels)
        variance = evd_meta_levels(regression->tau2_between_studies, regression->tau2_within_studies, arena);
    else if (regression->has_tau2)
        variance = EVD_META_PRINT(arena, "τ² = %s", evd_meta_significant(regression->tau2, arena));
    return EVD_META_PRINT(arena, "%s%s%s", evd_meta_test("Q", regression->residual, arena),
                          variance[0] != '\0' ? "; " : "", variance);
}

static const char *lacking_labels(const struct evd_meta_result *result, struct evd_arena *arena) {
    struct evd_buffer line;
    evd_buffer_init(&line, arena, 256);
    for (size_t i = 0; i < result->regression->lacking_count; i++)
        evd_buffer_print(&line, "%s%s", i == 0 ? "" : "; ",
                         evd_meta_name(result->total_rows[result->regression->lacking_rows[i]].label, "", arena));
    return evd_text_copy(arena, evd_buffer_text(&line)).bytes;
}

static void add_results(const struct evd_meta_result *result, struct evd_meta_lines *lines, struct evd_arena *arena) {
    const struct evd_meta_regression *regression = result->regression;
    const struct evd_meta_measure_info *info = evd_meta_measure_info(result->settings.measure);
    struct evd_sentences about = {.arena = arena};
    EVD_SAY(&about, "A %s of the %s%s in %s, with 95%% %s intervals.", model_of(result), scales[info->scale],
            info->name, evd_meta_count(result, regression->row_count, regression->study_count, arena),
            evd_meta_interval_name(result->settings.model, regression->is_hartung_knapp));
    add_warnings(regression, &about);
    lines->items[lines->count++] = evd_sentences_text(about).bytes;
    for (size_t i = 0; i < regression->coefficient_count; i++)
        lines->items[lines->count++] = coefficient_line(result, i, arena);
    lines->items[lines->count++] = EVD_META_PRINT(arena, "Test of the moderators: %s", joint_test(regression, arena));
    lines->items[lines->count++] =
        EVD_META_PRINT(arena, "Residual heterogeneity: %s", residual_test(regression, arena));
}

struct evd_meta_lines evd_meta_regression_lines(const struct evd_meta_report *report, struct evd_arena *arena) {
    const struct evd_meta_result *result = report->result;
    assert(result->regression != NULL);
    struct evd_meta_lines lines = {.items =
                                       EVD_NEW_ARRAY(arena, const char *, EVD_META_MAX_COEFFICIENTS + OTHER_LINES)};
    lines.items[lines.count++] = EVD_META_PRINT(arena, "Meta-regression on %s", moderator_names(result, arena));
    if (result->regression->status == EVD_META_REGRESSION_FITTED)
        add_results(result, &lines, arena);
    else
        lines.items[lines.count++] = EVD_META_PRINT(arena, "It was not fitted, because %s.", refusal_of(result, arena));
    if (result->regression->lacking_count > 0)
        lines.items[lines.count++] =
            EVD_META_PRINT(arena, "Left out for lack of a value: %s", lacking_labels(result, arena));
    return lines;
}
