#include "evidenced/synthesis/domain/manuscript/results/plot_notes.h"

#include "evidenced/synthesis/domain/manuscript/meta_sentences.h"

#include <assert.h>
#include <string.h>

static const struct {
    const char *symbol, *text;
} footnotes[EVD_META_MARKS] = {
    [EVD_META_MARK_ARMS] = {"*", "{Arms} of the same {treated} are combined."},
    [EVD_META_MARK_EXPERIMENTS] = {"†", "Independent experiments or subgroups are combined."},
    [EVD_META_MARK_REVERSED] = {"‡", "The scale runs the other way, so the sign of the {effect} is reversed."},
    [EVD_META_MARK_CLUSTER] = {"§", "Cluster {trial}, adjusted by its design effect."},
    [EVD_META_MARK_CORRECTED] = {"¶", "A cell is zero, so 0.5 is added to each cell for this study's {effect}."},
    [EVD_META_MARK_REPORTED] = {"#", "From an estimate and its precision, not from counts or means."},
    [EVD_META_MARK_FIGURE] = {"^", "Numbers were read from a figure."},
    [EVD_META_MARK_CHANGE] = {"Δ", "Changes from baseline."},
    [EVD_META_MARK_NEGATED] =
        {"~", "The changes are given in the opposite direction, so the sign of the {effect} is reversed."},
    [EVD_META_MARK_DIVIDED] = {"÷", "The {control} group is divided between the study's rows."},
    [EVD_META_MARK_SHARED] = {"◊", "The same {control} group is in several of the study's rows."},
    [EVD_META_MARK_CONVERTED] = {"≈", "Converted: estimated from other numbers, under an assumption."},
    [EVD_META_MARK_OBSERVATIONAL] = {"°", "An observational study."},
    [EVD_META_MARK_DISPUTED] = {"?", "A final answer is disputed. The plot uses it until somebody settles that."},
};

const char *evd_meta_mark_symbol(enum evd_meta_mark mark) {
    return footnotes[mark].symbol;
}

static const char *mark_note(enum evd_meta_mark mark, enum evd_meta_measure measure) {
    if (mark != EVD_META_MARK_CORRECTED) return footnotes[mark].text;
    enum evd_meta_correction correction = evd_meta_measure_info(measure)->correction;
    if (correction == EVD_CORRECTS_VARIANCE)
        return "A cell is zero, so 0.5 is added to each cell for this study's variance.";
    if (correction == EVD_CORRECTS_BOTH_COUNTS)
        return "{Nobody} or {everybody} had the event, so 0.5 is added to both counts for pooling.";
    if (correction == EVD_CORRECTS_EVENTS) return "There were no events, so 0.5 is added to their count for pooling.";
    return footnotes[mark].text;
}

/* Whether the plot shows events or sizes in a row of several experiments. */
static bool has_summed_counts(const struct evd_meta_result *result) {
    for (size_t i = 0; i < result->row_count; i++) {
        const struct evd_meta_data *data = &result->rows[i].data;
        if (result->rows[i].experiment_count > 1 &&
            (evd_meta_kind_has_counts(data->kind) || data->intervention.n > 0 || data->comparator.n > 0))
            return true;
    }
    return false;
}

const char *evd_meta_mark_note(const struct evd_meta_report *report, enum evd_meta_mark mark, struct evd_arena *arena) {
    if (mark == EVD_META_MARK_EXPERIMENTS && has_summed_counts(report->result))
        return EVD_META_PRINT(arena, "%s The counts are their sums.", footnotes[mark].text);
    return evd_review_sentence(report->scope, mark_note(mark, report->result->settings.measure), arena);
}

const char *evd_meta_time_note(const struct evd_meta_report *report, bool shows_title, struct evd_arena *arena) {
    const char *time = evd_meta_pooled_times(report, arena);
    if (time[0] == '\0' || evd_meta_times_differ(report, false)) return "";
    if (shows_title && evd_meta_title_states_times(report, arena)) return "";
    return EVD_META_PRINT(arena, "Time point: %s.", time);
}

const char *evd_meta_direction_note(const struct evd_meta_report *report) {
    const bool has_sides = evd_review_words_of(report->scope).may_favour;
    if (report->is_unconfirmed && has_sides)
        return report->has_doubts
                   ? "Unconfirmed: nobody has confirmed how the imported file was read, or which side is better."
                   : "Which side is better has not been confirmed.";
    return report->has_doubts ? "Unconfirmed: nobody has confirmed how the imported file was read." : "";
}

const char *evd_meta_model_note(const struct evd_meta_result *result, struct evd_arena *arena) {
    const struct evd_meta_survey survey = evd_meta_survey_of(result);
    if (!survey.has_wald && !survey.has_hartung_knapp) return "";
    if (evd_meta_model_of(&result->settings)->fits_counts)
        return EVD_META_PRINT(arena, "%s are from a %s, with %s intervals. It gives the studies no weights.",
                              survey.has_total ? "Totals" : "Subtotals",
                              evd_meta_model_name(result->settings.model, result->settings.measure),
                              evd_meta_interval_name(result->settings.model, survey.has_hartung_knapp));
    return EVD_META_PRINT(arena, "Weights and %s are from a %s, with %s intervals.%s",
                          survey.has_total ? "totals" : "subtotals",
                          evd_meta_model_name(result->settings.model, result->settings.measure),
                          evd_meta_interval_name(result->settings.model, survey.has_hartung_knapp),
                          result->is_within_subgroups ? " The weights are those within each subgroup." : "");
}

const char *evd_meta_heterogeneity_note(const struct evd_meta_report *report, struct evd_arena *arena) {
    const struct evd_meta_result *result = report->result;
    if (!evd_meta_model_is_mantel_haenszel(result->settings.model) || !evd_meta_fit_pools(&result->overall) ||
        result->overall.heterogeneity.df + 1 == result->overall.row_count)
        return "";
    return evd_review_sentence(
        report->scope, "Q and I² count each experiment, except those in which {nobody} or {everybody} had the event.",
        arena);
}

const char *evd_meta_left_out_note(const struct evd_meta_report *report, struct evd_arena *arena) {
    const struct evd_meta_result *result = report->result;
    const struct evd_meta_left_out *left_out = &result->overall.left_out;
    if (!evd_meta_fit_pools(&result->overall) || left_out->row_count == 0) return "";
    const char *people = evd_review_size_text(report->scope, evd_meta_number(left_out->participants, arena), arena);
    bool is_counted = result->settings.conventions == EVD_META_REVMAN_5;
    return EVD_META_PRINT(arena, "The %s leaves out %s%s.%s", is_counted ? "pooled estimate" : "total",
                          evd_meta_count(result, left_out->row_count, left_out->study_count, arena),
                          left_out->participants > 0 ? people : "",
                          is_counted ? " The sums in the line of the total include them." : "");
}

const char *evd_meta_not_estimable_note(const struct evd_meta_report *report, enum evd_meta_estimability reason,
                                        struct evd_arena *arena) {
    static const char *const worded[] = {[EVD_META_NO_EVENTS] = "no events in either {arm}",
                                         [EVD_META_ALL_EVENTS] = "{everybody} in both {arms} had the event",
                                         [EVD_META_UNUSABLE] = "its numbers give no {effect} with a standard error"};
    assert(reason <= EVD_META_UNUSABLE);
    return worded[reason] == NULL ? evd_meta_estimability_reason(reason)
                                  : evd_review_sentence(report->scope, worded[reason], arena);
}

struct evd_text evd_meta_forest_description(const struct evd_meta_report *report, const char *total,
                                            struct evd_arena *arena) {
    const struct evd_meta_result *result = report->result;
    const char *count = evd_meta_count(result, result->overall.row_count, result->overall.study_count, arena);
    if (report->excess_row_count > 0) return evd_text_from(evd_meta_excess(report, arena));
    if (result->row_count == 0) return EVD_TEXT("No study has a result.");
    if (result->overall.row_count == 0)
        return evd_text_print(
            arena, "%s, without an estimate.",
            evd_meta_count(result, result->overall.left_out.row_count, result->overall.left_out.study_count, arena));
    if (!evd_meta_fit_pools(&result->overall))
        return evd_text_print(arena, "%s, %s.", count,
                              evd_meta_survey_of(result).has_subtotal ? "pooled only within subgroups"
                                                                      : "without a pooled estimate");
    return evd_text_print(arena, "%s. Pooled %s with its 95%% confidence interval: %s.", count,
                          evd_meta_measure_info(result->settings.measure)->name, total);
}

const char *evd_asymmetry_test_name(const struct evd_meta_egger *test) {
    if (test->is_peters) return "Peters' test";
    return test->is_corrected ? "Pustejovsky–Rodgers test" : "Egger's test";
}

/* Peters' test gives the others no weight. */
static size_t count_with_events_and_non_events(const struct evd_meta_result *result) {
    const bool has_comparator = evd_meta_measure_info(result->settings.measure)->has_comparator;
    size_t count = 0;
    for (size_t i = 0; i < result->total_row_count; i++) {
        const struct evd_meta_data *data = &result->total_rows[i].data;
        const double size = data->intervention.n + (has_comparator ? data->comparator.n : 0),
                     events = data->intervention.events + (has_comparator ? data->comparator.events : 0);
        count += result->total_row_results[i].effect.estimability == EVD_META_ESTIMABLE && events > 0 && events < size;
    }
    return count;
}

static const char *why_undefined(const struct evd_meta_result *result) {
    if (evd_meta_model_of(&result->settings)->is_correlated) return "its slope has no cluster-robust standard error";
    if (result->egger.is_peters && count_with_events_and_non_events(result) < 3)
        return "fewer than three results have both events and non-events";
    return result->egger.is_corrected || result->egger.is_peters ? "the studies have one size or lie on a line"
                                                                 : "the points lie on a line";
}

struct evd_text evd_meta_funnel_note(const struct evd_meta_result *result, struct evd_arena *arena) {
    const char *count = evd_meta_count(result, result->overall.row_count, result->overall.study_count, arena);
    const struct evd_meta_egger *egger = &result->egger;
    if (!result->has_funnel)
        return evd_text_print(arena, "A funnel plot needs a pooled estimate from at least %d studies.",
                              result->settings.requests_funnel ? EVD_META_REQUESTED_FUNNEL_MIN_STUDIES
                                                               : EVD_META_FUNNEL_MIN_STUDIES);
    if (result->settings.asymmetry.omits_regression) return evd_text_print(arena, "%s.", count);
    const char *name = evd_asymmetry_test_name(egger);
    const bool is_robust = evd_meta_model_of(&result->settings)->is_correlated;
    if (egger->df == 0)
        return evd_text_print(arena, "%s. %s%s is undefined, because %s.", count, egger->is_corrected ? "The " : "",
                              name, why_undefined(result));
    /* Peters' slope is on 1/N, and says nothing by its size. */
    const char *slope =
        egger->is_peters ? "" : EVD_META_PRINT(arena, "intercept = %s, ", evd_meta_fixed(egger->intercept, 2, arena));
    return evd_text_print(arena, "%s. %s%s: %s%s, %s.", count, name, is_robust ? ", cluster-robust" : "", slope,
                          evd_meta_t(egger->t, egger->df, egger->robust_df, arena), evd_meta_p(egger->p, arena));
}
