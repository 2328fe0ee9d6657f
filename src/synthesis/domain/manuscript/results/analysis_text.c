#include "evidenced/synthesis/domain/manuscript/results/analysis_text.h"

#include "evidenced/synthesis/domain/manuscript/conclusion_text.h"
#include "evidenced/synthesis/domain/manuscript/meta_correlated.h"
#include "evidenced/synthesis/domain/manuscript/meta_sentences.h"
#include "evidenced/synthesis/domain/manuscript/meta_size.h"
#include "evidenced/synthesis/domain/manuscript/meta_text.h"
#include "evidenced/synthesis/domain/wording/counts.h"
#include "evidenced/synthesis/domain/wording/names.h"

#include <math.h>
#include <string.h>

struct writing {
    const struct evd_meta_report *report;
    struct evd_meta_format format;
    struct evd_buffer *out;
};

static struct writing writing_of(const struct evd_meta_report *report, struct evd_buffer *out) {
    return (struct writing){.report = report, .format = evd_meta_format_of(report->result, out->arena), .out = out};
}

static const char *value_of(const struct writing *writing, double natural) {
    return evd_meta_value_text(&writing->format, natural);
}

/* "0.49 (95% CI 0.34 to 0.70; DETAIL)" */
static const char *effect_of(const struct writing *writing, struct evd_meta_shown shown, const char *detail) {
    const bool has_unit = evd_meta_measure_info(writing->format.measure)->has_unit;
    return evd_effect_text(&writing->format, shown,
                           has_unit ? evd_meta_name(writing->report->unit, "", writing->out->arena) : "", detail);
}

void evd_result_write_effect(const struct evd_meta_report *report, struct evd_buffer *out) {
    const struct writing writing = writing_of(report, out);
    evd_buffer_print(out, "%s", effect_of(&writing, report->result->overall.shown, ""));
}

static const char *with_size(const struct writing *writing, const char *digits) {
    return digits[0] == '\0' ? "" : evd_review_size_text(writing->report->scope, digits, writing->out->arena);
}

static const char *with_participants(const struct writing *writing, double people, bool has_repeated_study) {
    return with_size(writing, evd_meta_size_digits(writing->report, people, has_repeated_study, writing->out->arena));
}

/* Results without an estimate. */

struct unestimated {
    bool are_eventless;
    bool are_whole_studies; /* each is the only row of its study */
};

static struct unestimated unestimated_of(const struct evd_meta_result *result) {
    const struct evd_meta_row *rows = result->total_rows;
    struct unestimated found = {.are_eventless = true, .are_whole_studies = true};
    for (size_t i = 0; i < result->total_row_count; i++) {
        const enum evd_meta_estimability estimability = result->total_row_results[i].effect.estimability;
        if (estimability == EVD_META_ESTIMABLE) continue;
        found.are_eventless &= estimability == EVD_META_NO_EVENTS;
        for (size_t at = 0; found.are_whole_studies && at < result->total_row_count; at++)
            found.are_whole_studies = at == i || !evd_uuid_equal(rows[at].study_id, rows[i].study_id);
    }
    return found;
}

static void add_no_estimate(const struct writing *writing) {
    const struct evd_meta_result *result = writing->report->result;
    const struct evd_meta_left_out *rows = &result->overall.left_out;
    if (rows->row_count == 0 || !unestimated_of(result).are_eventless)
        evd_buffer_print(writing->out, "No study gave an estimate.");
    else
        evd_buffer_print(writing->out, "There is no estimate, because no events occurred in %s%s.",
                         evd_meta_count(result, rows->row_count, rows->study_count, writing->out->arena),
                         with_participants(writing, rows->participants, rows->row_count > rows->study_count));
}

/* A study that also has a row with an estimate is no further study. */
static void add_left_out(const struct writing *writing) {
    const struct evd_meta_result *result = writing->report->result;
    const struct evd_meta_left_out *rows = &result->overall.left_out;
    const struct unestimated found = unestimated_of(result);
    const char *noun = result->overall.status == EVD_META_FITTED ? evd_meta_row_noun(result, rows->row_count)
                       : rows->row_count == 1                    ? "result"
                                                                 : "results";
    if (rows->row_count == 1)
        evd_buffer_print(writing->out, "One other %s", found.are_whole_studies ? "study" : noun);
    else
        evd_buffer_print(writing->out, "Another %zu %s", rows->row_count, found.are_whole_studies ? "studies" : noun);
    /* Rows of one study may be of the same people, as under a best-case and a worst-case scenario. */
    const double people = rows->row_count > rows->study_count ? 0 : rows->participants;
    evd_buffer_print(writing->out, "%s %s. ", with_participants(writing, people, !found.are_whole_studies),
                     found.are_eventless ? "had no events and therefore gave no estimate" : "gave no estimate");
}

/* The estimate. */

static const char *better_side_of(const struct writing *writing) {
    const struct evd_conclusion conclusion = evd_meta_conclusion(writing->report, writing->out->arena);
    if (evd_quantity_is_of_events(conclusion.quantity) || conclusion.subject.better == 0) return "";
    if (evd_meta_measure_info(writing->report->result->settings.measure)->is_normalised)
        return "percent of the deficit removed";
    const char *side = conclusion.subject.better == EVD_BENEFIT_HIGHER ? "higher" : "lower";
    return EVD_META_PRINT(writing->out->arena, "%s%s is better",
                          conclusion.quantity == EVD_QUANTITY_OUTCOME ? "scales aligned so that " : "", side);
}

static void add_total(const struct writing *writing, const char *measure) {
    struct evd_arena *arena = writing->out->arena;
    const struct evd_meta_fit *fit = &writing->report->result->overall;
    const char *p = fit->has_p ? evd_meta_p(fit->p, arena) : "", *side = better_side_of(writing);
    evd_buffer_print(writing->out, "In %s%s, the %s%s was %s.",
                     evd_meta_count(writing->report->result, fit->row_count, fit->study_count, arena),
                     with_size(writing, evd_meta_fit_size_digits(writing->report, fit, arena)),
                     fit->row_count > 1 ? "pooled " : "", measure,
                     effect_of(writing, fit->shown,
                               EVD_META_PRINT(arena, "%s%s%s", p, p[0] != '\0' && side[0] != '\0' ? "; " : "", side)));
}

static void add_unpooled(const struct writing *writing, const char *measure, const char *count) {
    const struct evd_meta_result *result = writing->report->result;
    struct evd_meta_shown least = {.estimate = INFINITY};
    double most = -INFINITY;
    for (const struct evd_meta_row_result *row = result->row_results; row < result->row_results + result->row_count;
         row++) {
        if (row->effect.estimability != EVD_META_ESTIMABLE) continue;
        if (row->shown.estimate < least.estimate) least = row->shown;
        most = fmax(most, row->shown.estimate);
    }
    if (least.estimate > most)
        evd_buffer_print(writing->out, "The results of %s were not pooled.", count);
    else if (result->overall.row_count == 1)
        evd_buffer_print(writing->out, "In %s, the %s was %s.", count, measure,
                         effect_of(writing, least, better_side_of(writing)));
    else if (strcmp(value_of(writing, least.estimate), value_of(writing, most)) == 0)
        evd_buffer_print(writing->out, "In %s, which were not pooled, the %s was always %s.", count, measure,
                         value_of(writing, most));
    else
        evd_buffer_print(writing->out, "In %s, which were not pooled, the %s ranged from %s to %s.", count, measure,
                         value_of(writing, least.estimate), value_of(writing, most));
}

void evd_result_write_estimate(const struct evd_meta_report *report, struct evd_buffer *out) {
    const struct writing writing = writing_of(report, out);
    const struct evd_meta_fit *fit = &report->result->overall;
    /* Rows without a total may be kinds of event, times or scenarios, so they are not called comparisons. */
    const char *measure = evd_meta_measure_of_event(report, out->arena),
               *studies = evd_count_studies(fit->study_count, out->arena),
               *count = fit->row_count == fit->study_count
                            ? studies
                            : EVD_META_PRINT(out->arena, "%zu results from %s", fit->row_count, studies);
    if (fit->status == EVD_META_FITTED)
        add_total(&writing, measure);
    else if (fit->row_count == 0)
        add_no_estimate(&writing);
    else if (fit->status != EVD_META_NOT_POOLED)
        evd_buffer_print(out, "The %s was estimated in %s, but the model gave no overall estimate.", measure, studies);
    else if (evd_meta_survey_of(report->result).has_subtotal)
        evd_buffer_print(out, "The %s was estimated in %s, whose results were pooled only within subgroups.", measure,
                         studies);
    else
        add_unpooled(&writing, measure, count);
}

/* The interval decides only whether a direction is worth stating. A rating's sentence replaces this one. */
void evd_result_write_direction(const struct evd_meta_report *report, struct evd_buffer *out) {
    const struct writing writing = writing_of(report, out);
    const struct evd_meta_fit *fit = &report->result->overall;
    const enum evd_meta_measure measure = writing.format.measure;
    if (!evd_meta_measure_info(measure)->has_comparator || fit->is_inconclusive ||
        evd_meta_fit_includes_no_effect(fit, measure))
        return;
    /* Beside a limit that is printed as no effect, a direction would seem to contradict the numbers. */
    const char *none = value_of(&writing, evd_meta_to_natural(measure, 0));
    if (strcmp(value_of(&writing, fit->shown.lower), none) == 0 ||
        strcmp(value_of(&writing, fit->shown.upper), none) == 0)
        return;
    const struct evd_conclusion conclusion = evd_meta_conclusion(report, out->arena);
    const struct evd_conclusion_heading heading = {.outcome = evd_text_from(evd_meta_title(report, out->arena)),
                                                   .has_sides = true};
    /* Only a rating asks for the phrase. */
    if (!evd_conclusion_lacks_outcome(&conclusion, out->arena))
        evd_buffer_add_text(out, evd_conclusion_sentence(&conclusion, NULL, heading, out->arena));
}

void evd_result_write_spread(const struct evd_meta_report *report, struct evd_buffer *out) {
    const struct writing writing = writing_of(report, out);
    const struct evd_meta_fit *fit = &report->result->overall;
    if (fit->heterogeneity.df == 0) return;
    evd_buffer_print(out, "I² was %s%%", evd_meta_fixed(fit->i2, 0, out->arena));
    if (evd_meta_fit_predicts(fit))
        evd_buffer_print(out, ", and the 95%% prediction interval was %s to %s",
                         value_of(&writing, fit->shown_prediction.lower),
                         value_of(&writing, fit->shown_prediction.upper));
    evd_buffer_print(out, ".");
}

void evd_result_write_remarks(const struct evd_meta_report *report, struct evd_buffer *out) {
    const struct writing writing = writing_of(report, out);
    const struct evd_meta_result *result = report->result;
    struct evd_sentences remarks = {.arena = out->arena};
    if (result->overall.left_out.row_count > 0 && result->overall.row_count > 0) add_left_out(&writing);
    evd_meta_add_participant_subgroups(report, &remarks);
    evd_correlated_add_other_results(result, &remarks);
    evd_meta_add_total_cautions(report, &remarks);
    evd_buffer_add_text(out, evd_sentences_text(remarks));
}

void evd_result_write_limitation(const struct evd_meta_report *report, struct evd_buffer *out) {
    const struct evd_meta_result *result = report->result;
    struct evd_text name = result->subgroup_count > 0 ? report->only_subgroup : EVD_TEXT("");
    if (name.size_bytes == 0 && result->subgroup_count == 1 && !result->subgroups[0].is_unstated)
        name = result->subgroups[0].name;
    if (name.size_bytes > 0)
        evd_buffer_print(out, "The results are limited to %s: %s.",
                         result->subgroup_count > 1 ? "these subgroups" : "one subgroup",
                         evd_meta_name(evd_name_without_stop(name), "", out->arena));
}
