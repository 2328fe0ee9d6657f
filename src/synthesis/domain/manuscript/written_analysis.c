/* Keeps what a manuscript says about one analysis. */
#include "evidenced/synthesis/domain/manuscript/analyses.h"

#include "evidenced/base/array.h"
#include "evidenced/records/list.h"
#include "evidenced/synthesis/domain/analysis/follow_up.h"
#include "evidenced/synthesis/domain/analysis/method.h"
#include "evidenced/synthesis/domain/analysis/plan.h"
#include "evidenced/synthesis/domain/identity/gold.h"
#include "evidenced/synthesis/domain/manuscript/meta_correlated.h"
#include "evidenced/synthesis/domain/manuscript/meta_sentences.h"
#include "evidenced/synthesis/domain/manuscript/meta_text.h"
#include "evidenced/synthesis/domain/manuscript/methods/synthesis.h"
#include "evidenced/synthesis/domain/manuscript/results/analysis_text.h"
#include "evidenced/synthesis/domain/manuscript/results/plot_notes.h"
#include "evidenced/synthesis/domain/manuscript/results/small_studies.h"
#include "evidenced/synthesis/domain/wording/lists.h"
#include "evidenced/synthesis/domain/wording/name_list.h"
#include "evidenced/synthesis/domain/wording/names.h"
#include "evidenced/synthesis/migrations/readers/composed.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

enum { MOST_NAMED_EXCLUSIONS = 5 };

struct keeping {
    struct evd_written_analysis *written;
    struct evd_arena *arena, *scratch;
};

static struct evd_text keep(struct keeping keeping, struct evd_text text) {
    keeping.written->size_bytes += text.size_bytes;
    return evd_text_copy(keeping.arena, text);
}

/* Empties the buffer. */
static struct evd_text keep_written(struct keeping keeping, struct evd_buffer *out) {
    const struct evd_text text = evd_text_trim(evd_buffer_text(out));
    out->size_bytes = 0;
    return keep(keeping, text);
}

static void keep_total(struct keeping keeping, const struct evd_meta_report *report, struct evd_buffer *out) {
    struct evd_written_analysis *written = keeping.written;
    evd_result_write_effect(report, out);
    written->effect = keep_written(keeping, out);
    evd_result_write_direction(report, out);
    written->direction = keep_written(keeping, out);
    evd_result_write_spread(report, out);
    written->spread = keep_written(keeping, out);
    written->i2_percent = llround(report->result->overall.i2);
    written->is_inconclusive = report->result->overall.is_inconclusive;
}

static void keep_subgroups(struct keeping keeping, struct evd_subgroup_results subgroups) {
    const size_t size_bytes = subgroups.rows.count * sizeof *subgroups.rows.items;
    if (size_bytes == 0) return;
    keeping.written->size_bytes += size_bytes;
    subgroups.rows.items = evd_arena_copy(keeping.arena, subgroups.rows.items, size_bytes);
    for (struct evd_subgroup_row *row = subgroups.rows.items; row < subgroups.rows.items + subgroups.rows.count;
         row++) {
        struct evd_text *const cells[] = {&row->name, &row->studies, &row->size, &row->estimate, &row->i2};
        for (size_t i = 0; i < EVD_COUNT_OF(cells); i++)
            *cells[i] = keep(keeping, *cells[i]);
        for (size_t i = 0; i < row->check_count; i++)
            row->checks[i].line = keep(keeping, row->checks[i].line);
    }
    struct evd_text *const texts[] = {&subgroups.heading, &subgroups.measure, &subgroups.p};
    for (size_t i = 0; i < EVD_COUNT_OF(texts); i++)
        *texts[i] = keep(keeping, *texts[i]);
    keeping.written->subgroups = subgroups;
}

static void keep_results(struct keeping keeping, const struct evd_meta_report *report,
                         const struct evd_analysis_result *view, struct evd_buffer *out) {
    struct evd_written_analysis *written = keeping.written;
    if (report->excess_row_count > 0) {
        written->estimate = keep(keeping, evd_text_from(evd_meta_excess(report, out->arena)));
        return;
    }
    evd_result_write_estimate(report, out);
    written->estimate = keep_written(keeping, out);
    written->ends_with_interval =
        report->result->overall.status == EVD_META_FITTED ||
        (report->result->overall.status == EVD_META_NOT_POOLED && report->result->overall.row_count == 1 &&
         !evd_meta_survey_of(report->result).has_subtotal);
    if (report->result->overall.status == EVD_META_FITTED) keep_total(keeping, report, out);
    evd_result_write_remarks(report, out);
    written->results = keep_written(keeping, out);
    evd_result_write_limitation(report, out);
    written->limitation = keep_written(keeping, out);
    keep_subgroups(keeping, evd_subgroup_results_of(report, view->analysis->definition, keeping.scratch));
    written->variables = keep(keeping, evd_analysis_variables(report, keeping.scratch));
    if (report->result->regression == NULL) return;
    const struct evd_meta_lines lines = evd_meta_regression_lines(report, keeping.scratch);
    for (size_t i = 0; i < lines.count; i++)
        evd_buffer_print(out, "%s\n", lines.items[i]);
    written->regression = keep_written(keeping, out);
}

static void keep_topic(struct keeping keeping, const struct evd_meta_report *report, enum evd_meta_topic topic) {
    struct evd_sentences said = {.arena = keeping.scratch};
    /* The methods claim a leave-one-out analysis only if its plot, or the table of subgroups, has the results. */
    if (topic == EVD_META_SENSITIVITY && keeping.written->leave_one_out.count == 0 &&
        !report->result->is_within_subgroups)
        evd_correlated_add_other_method(report->result, &said);
    else
        evd_meta_write_topic(report, topic, &said);
    if (said.count == 0) return;
    for (size_t i = 0; i < said.count; i++)
        said.items[i].text = keep(keeping, said.items[i].text);
    keeping.written->topics[topic] = (struct evd_sentences){
        .items = evd_arena_copy(keeping.arena, said.items, said.count * sizeof *said.items), .count = said.count};
}

static struct evd_figure_pages keep_pages(struct keeping keeping, struct evd_figure_pages pages) {
    if (pages.count == 0) return pages;
    if (pages.is_left_out) return (struct evd_figure_pages){.count = pages.count, .is_left_out = true};
    struct evd_text *items = EVD_NEW_ARRAY(keeping.arena, struct evd_text, pages.count);
    for (size_t i = 0; i < pages.count; i++)
        items[i] = keep(keeping, pages.items[i]);
    return (struct evd_figure_pages){
        .items = items, .count = pages.count, .description = keep(keeping, pages.description)};
}

static struct evd_uuids studies_of(const struct evd_meta_row *rows, size_t count, struct evd_arena *arena) {
    const struct evd_uuids studies = {EVD_NEW_ARRAY(arena, evd_uuid, count), count};
    for (size_t i = 0; i < count; i++)
        studies.items[i] = rows[i].study_id;
    return studies;
}

static bool is_of_family(struct evd_text arm, const char *name) {
    return evd_text_equal_ignoring_case(evd_arm_family(arm), evd_text_from(name));
}

/* "Control (Placebo; Warfarin)", or only the name if every study calls its arm that. */
static const char *side_of(const struct evd_meta_report *report, bool is_control, struct evd_arena *arena) {
    const char *name =
        evd_meta_name(is_control ? report->comparator : report->intervention,
                      evd_review_sentence(report->scope, is_control ? "{untreated}" : "{Treated}", arena), arena);
    struct evd_name_list arms = {0};
    for (size_t i = 0; report->details != NULL && i < report->result->row_count; i++) {
        const struct evd_meta_arm_names own = is_control ? report->details[i].controls : report->details[i].treated;
        if (own.count == 0) continue;
        /* A row's arms are in no stable order. */
        struct evd_text *sorted = evd_arena_copy(arena, own.items, own.count * sizeof *sorted);
        evd_texts_sort((struct evd_texts){sorted, own.count});
        for (size_t at = 0; at < own.count; at++)
            evd_name_list_add(&arms, is_of_family(sorted[at], name) ? evd_text_from(name) : sorted[at], arena);
    }
    const char *listed = evd_name_list_text(&arms, arena);
    if (arms.count == 0 || evd_text_equal_ignoring_case(evd_text_from(listed), evd_text_from(name))) return name;
    return EVD_META_PRINT(arena, "%s (%s)", name, listed);
}

static void keep_subject(struct keeping keeping, const struct evd_meta_report *report) {
    struct evd_written_analysis *written = keeping.written;
    struct evd_arena *scratch = keeping.scratch;
    enum evd_meta_measure measure = report->result->settings.measure;
    const char *times = report->result->overall.row_count > 0 ? evd_meta_pooled_times(report, scratch)
                                                              : evd_meta_shown_times(report, scratch);
    written->title = keep(keeping, evd_text_from(evd_meta_title(report, scratch)));
    written->outcome = keep(keeping, evd_name_with_time(evd_text_from(evd_meta_name(report->outcome, "", scratch)),
                                                        evd_text_from(times), scratch));
    const struct evd_meta_measure_info *info = evd_meta_measure_info(measure);
    written->measure = info;
    written->estimator = keep(keeping, evd_text_from(evd_meta_estimator_note(report->result, scratch)));
    written->lacks_outcome_name = report->lacks_outcome_name;
    const struct evd_meta_settings *settings = &report->result->settings;
    written->method = keep(keeping, evd_text_print(scratch, "%d %d %d %d", (int)measure, (int)settings->model,
                                                   (int)settings->conventions, settings->predicts_by_t));
    written->has_counts = evd_meta_kind_has_counts(info->kind);
    written->predicts_by_t = settings->predicts_by_t;
    written->has_total = report->result->overall.status == EVD_META_FITTED;
    written->has_nothing_to_pool = report->result->overall.row_count < 2;
    if (info->is_of_one_side)
        written->comparison =
            keep(keeping, evd_text_print(scratch, "%s, without a comparator", side_of(report, false, scratch)));
    if (!info->has_comparator || evd_comparison_is_unnamed(report->intervention, report->comparator)) return;
    written->comparison = keep(keeping, evd_text_print(scratch, "%s versus %s", side_of(report, false, scratch),
                                                       side_of(report, true, scratch)));
    if (report->intervention.size_bytes == 0 || report->comparator.size_bytes == 0) return;
    written->sides = keep(keeping, evd_comparison_name(report->intervention, report->comparator, scratch));
    written->has_default_sides = evd_name_is_default_intervention(report->intervention) &&
                                 evd_text_equal_ignoring_case(report->comparator, EVD_TEXT("Control"));
    written->title_has_sides = evd_meta_title_states_sides(report, scratch);
}

static struct evd_small_studies_cells keep_cells(struct keeping keeping, struct evd_small_studies_cells cells) {
    return (struct evd_small_studies_cells){.suits_trim_fill = cells.suits_trim_fill,
                                            .begg = keep(keeping, cells.begg),
                                            .filled = keep(keeping, cells.filled),
                                            .observed = keep(keeping, cells.observed),
                                            .adjusted = keep(keeping, cells.adjusted)};
}

static void keep_plots(struct keeping keeping, const struct evd_meta_report *report, struct evd_analysis_plots plots) {
    struct evd_written_analysis *written = keeping.written;
    struct evd_arena *scratch = keeping.scratch;
    const struct evd_meta_result *result = report->result;
    const struct evd_meta_egger *egger = &result->egger;
    written->row_studies = studies_of(result->rows, result->row_count, keeping.arena);
    written->total_row_studies = studies_of(result->total_rows, result->total_row_count, keeping.arena);
    written->forest = keep_pages(keeping, plots.forest);
    written->row_numbers = keep_pages(keeping, plots.row_numbers);
    written->bubble = keep_pages(keeping, plots.bubble);
    if (written->role == EVD_ANALYSIS_MAIN) written->leave_one_out = keep_pages(keeping, plots.leave_one_out);
    written->funnel = keep_pages(keeping, plots.funnel);
    if (!result->has_funnel) return;
    written->further_tests = keep_cells(keeping, evd_small_studies_cells_of(report, scratch));
    written->forgoes_regression = result->settings.asymmetry.forgoes_regression;
    if (result->settings.asymmetry.omits_regression) return;
    written->is_tested = egger->df > 0 && !evd_asymmetry_test_is_inconclusive(egger);
    if (egger->is_corrected || egger->is_peters) written->other_test = evd_asymmetry_test_name(egger);
    written->small_studies =
        egger->df == 0 ? EVD_TEXT("Undefined")
                       : keep(keeping, evd_text_print(scratch, "%s, %s",
                                                      evd_meta_t(egger->t, egger->df, egger->robust_df, scratch),
                                                      evd_meta_p(egger->p, scratch)));
}

static void count_studies(struct evd_written_analysis *written, const struct evd_analysis_result *view) {
    for (size_t i = 0; i < view->studies.count; i++) {
        const struct evd_text reason = view->studies.items[i].reason;
        if (reason.size_bytes == 0)
            written->with_rows++;
        else if (evd_text_equal(reason, EVD_TEXT("notReported")))
            written->without_outcome++;
        else if (evd_text_equal(reason, EVD_TEXT("notSought")))
            written->has_unsought = true;
        else if (!evd_analysis_study_is_outside(&view->studies.items[i]))
            written->left_out++;
        else
            written->has_other_comparison |= evd_text_equal(reason, EVD_TEXT("otherComparison"));
    }
}

struct excluded {
    struct evd_text label;
    const char *reason;
};

/* The studies that the authors excluded, or else those that an import did. Returns their number. */
static size_t find_excluded(const struct evd_analysis_result *view, bool by_import, struct excluded *found,
                            struct evd_arena *arena) {
    const struct evd_analysis_definition *definition = view->analysis->definition;
    size_t count = 0;
    for (const struct evd_analysis_study *study = view->studies.items;
         study < view->studies.items + view->studies.count; study++) {
        if (!evd_text_equal(study->reason, EVD_TEXT("excluded"))) continue;
        struct evd_text reason = {0};
        bool is_imported = false;
        for (size_t i = 0; i < definition->exclusions.count; i++) {
            const evd_uuid id = definition->exclusions.items[i].study;
            if (!evd_uuid_equal(id, study->id) && !evd_uuids_contain(study->excluded_reports, id)) continue;
            reason = evd_text_trim(definition->exclusions.items[i].reason);
            is_imported = evd_uuids_contain(view->analysis->imported_exclusions, id);
        }
        if (is_imported == by_import)
            found[count++] = (struct excluded){
                .label = study->label, .reason = evd_meta_name(evd_name_without_stop(reason), "not given", arena)};
    }
    return count;
}

/* The names of the studies, or their number if there are many. */
static void add_excluded(const struct excluded *found, size_t count, bool with_reasons, struct evd_buffer *out) {
    if (count > MOST_NAMED_EXCLUSIONS) evd_buffer_print(out, "%zu studies", count);
    for (size_t i = 0; count <= MOST_NAMED_EXCLUSIONS && i < count; i++) {
        evd_buffer_print(out, "%s%s", evd_list_separator(i, count),
                         evd_meta_name(found[i].label, "a study", out->arena));
        if (with_reasons) evd_buffer_print(out, " (reason: %s)", found[i].reason);
    }
}

static void keep_exclusions(struct keeping keeping, const struct evd_analysis_result *view, struct evd_buffer *out) {
    struct evd_written_analysis *written = keeping.written;
    struct excluded *found = EVD_NEW_ARRAY(out->arena, struct excluded, view->studies.count);
    written->unexplained_count = find_excluded(view, true, found, out->arena);
    add_excluded(found, written->unexplained_count, false, out);
    written->unexplained = keep_written(keeping, out);
    const size_t count = written->excluded_count = find_excluded(view, false, found, out->arena);
    if (count == 0) return;
    bool reasons_differ = false;
    for (size_t i = 1; i < count; i++)
        reasons_differ |= strcmp(found[i].reason, found[0].reason) != 0;
    evd_buffer_print(out, "We excluded ");
    add_excluded(found, count, reasons_differ, out);
    evd_buffer_print(out, " from this analysis");
    if (!reasons_differ)
        evd_buffer_print(out, count == 1 ? " (reason: %s)" : " (reason for each: %s)", found[0].reason);
    written->omits_reasons = reasons_differ && count > MOST_NAMED_EXCLUSIONS;
    written->excluded = keep_written(keeping, out);
}

static bool has_time_point(const struct evd_analysis_definition *definition) {
    for (size_t i = 0; i < definition->times.count; i++)
        if (!evd_time_is_unstated(evd_time_without_effect(definition->times.items[i]))) return true;
    return definition->window != NULL;
}

/*
 * Does the analysis take each study's longest follow-up? Then its window has no limits, and it lists only times that a
 * window cannot place, such as "End of treatment".
 */
static bool takes_longest(const struct evd_analysis_definition *definition) {
    const struct evd_time_window *window = definition->window;
    for (size_t i = 0; i < definition->times.count; i++)
        if (evd_follow_up_of(definition->times.items[i]).kind != EVD_FOLLOW_UP_UNKNOWN) return false;
    return window != NULL && window->from.size_bytes + window->to.size_bytes + window->preferred.size_bytes == 0 &&
           !evd_analysis_has_row_per_result(definition) && definition->subgroups_within.value != EVD_WITHIN_TIME;
}

struct evd_written_analysis evd_written_analysis_of(const struct evd_meta_report *report,
                                                    const struct evd_analysis_result *view,
                                                    const struct evd_figure_renderer *renderer, struct evd_arena *arena,
                                                    struct evd_arena *scratch) {
    struct evd_written_analysis written = {.id = view->analysis->id,
                                           .role = evd_analysis_role_of(view->analysis->definition)};
    const struct keeping keeping = {.written = &written, .arena = arena, .scratch = scratch};
    struct evd_buffer out;
    evd_buffer_init(&out, scratch, 4 * EVD_KIB);
    written.number = keep(keeping, view->analysis->number);
    written.name_has_number = view->analysis->name_has_number;
    keep_results(keeping, report, view, &out);
    keep_subject(keeping, report);
    keep_plots(keeping, report, renderer->analysis(report, scratch));
    for (enum evd_meta_topic topic = 0; topic < EVD_META_TOPICS; topic++)
        keep_topic(keeping, report, topic);
    written.has_imported_study = report->has_imported_study;
    written.has_unnamed_grouping = report->result->subgroup_count > 1 && evd_meta_grouping(report, scratch)[0] == '\0';
    written.is_restricted = report->restricted_to.size_bytes > 0;
    keep_exclusions(keeping, view, &out);
    written.takes_longest = takes_longest(view->analysis->definition);
    written.lists_unplaced = written.takes_longest && view->analysis->definition->times.count > 0;
    written.has_time_point = !written.takes_longest && has_time_point(view->analysis->definition);
    written.omits_usable =
        written.excluded_count + written.unexplained_count > 0 || written.topics[EVD_META_RESTRICTION].count > 0;
    written.lacks_unit = evd_meta_measure_info(report->result->settings.measure)->has_unit &&
                         report->unit.size_bytes == 0 && report->result->overall.row_count > 0;
    written.is_regression = report->result->regression != NULL && report->result->subgroup_count < 2;
    count_studies(&written, view);
    return written;
}
