#include "synthesis/reports/analyses/analysis_report.h"

#include "evidenced/synthesis/domain/manuscript/meta_sentences.h"
#include "evidenced/synthesis/domain/manuscript/meta_text.h"
#include "evidenced/synthesis/domain/manuscript/methods/synthesis.h"
#include "evidenced/synthesis/domain/manuscript/results/plot_notes.h"
#include "evidenced/synthesis/domain/manuscript/results/small_studies.h"
#include "evidenced/synthesis/domain/manuscript/retractions.h"
#include "evidenced/synthesis/domain/small_studies/view.h"
#include "evidenced/synthesis/formats/figures/meta_plots.h"
#include "evidenced/synthesis/reports/analyses/outline.h"

static void add_studies(struct evd_meta_report *report, const struct evd_analysis_result *view,
                        struct evd_arena *arena) {
    struct evd_meta_omission *omissions = EVD_NEW_ARRAY(arena, struct evd_meta_omission, view->studies.count),
                             *notes = EVD_NEW_ARRAY(arena, struct evd_meta_omission, view->rows.count);
    for (size_t i = 0; i < view->studies.count; i++) {
        const struct evd_analysis_study *study = &view->studies.items[i];
        const struct evd_meta_omission line = {.label = study->label,
                                               .reason = study->explanation,
                                               .is_unsought = evd_text_equal(study->reason, EVD_TEXT("notSought"))};
        report->omits_by_choice |= evd_text_equal(study->reason, EVD_TEXT("excluded"));
        report->omits_other_subgroups |= evd_text_equal(study->reason, EVD_TEXT("otherSubgroup"));
        report->other_score_count += evd_text_equal(study->reason, EVD_TEXT("otherScore"));
        if (study->has_critical_risk && view->analysis->definition->critical_risk.value != 0)
            evd_name_list_add(&report->at_critical_risk, study->label, arena);
        if (study->reason.size_bytes > 0)
            omissions[report->omission_count++] = line;
        else if (study->explanation.size_bytes > 0)
            notes[report->note_count++] = line;
    }
    report->omissions = omissions;
    report->notes = notes;
}

static struct evd_meta_row_detail detail_of(const struct evd_pooled_row *row, struct evd_arena *arena) {
    struct evd_meta_time *times = EVD_NEW_ARRAY(arena, struct evd_meta_time, row->times.count);
    for (size_t i = 0; i < row->times.count; i++)
        times[i] = evd_meta_time_of(row->times.items[i]);
    return (struct evd_meta_row_detail){.times = times,
                                        .time_count = row->times.count,
                                        .treated = {row->arms[0].items, row->arms[0].count},
                                        .controls = {row->arms[1].items, row->arms[1].count},
                                        .is_crossover = row->is_crossover,
                                        .stated_size = row->stated_size,
                                        .adjusted_for = row->adjusted_for,
                                        .year = row->year,
                                        .is_new = row->new_since.size_bytes > 0,
                                        .is_disputed = row->is_disputed,
                                        .is_of_some_participants = row->participants.size_bytes > 0,
                                        .is_change_negated = row->is_change_negated,
                                        .shares_control = row->shares_control};
}

static struct evd_meta_axis_ends axis_of(const struct evd_analysis_definition *definition, struct evd_arena *arena) {
    struct evd_meta_axis_ends axis = {.has_lower = definition->axis_from.size_bytes > 0,
                                      .has_upper = definition->axis_to.size_bytes > 0};
    if (axis.has_lower) axis.lower = evd_result_number(definition->axis_from, arena);
    if (axis.has_upper) axis.upper = evd_result_number(definition->axis_to, arena);
    return axis;
}

/* Enough for the forest plot and the outline. */
static struct evd_meta_report forest_report(const struct evd_pooling *pooling, struct evd_arena *arena) {
    static const enum evd_meta_direction directions[] = {
        [EVD_BENEFIT_LOWER] = EVD_META_LOWER_IS_BETTER, [EVD_BENEFIT_HIGHER] = EVD_META_HIGHER_IS_BETTER};
    static const enum evd_meta_order orders[EVD_END_OF_row_order] = {[EVD_ROW_ORDER_YEAR] = EVD_META_ORDER_YEAR,
                                                                     [EVD_ROW_ORDER_EFFECT] = EVD_META_ORDER_EFFECT,
                                                                     [EVD_ROW_ORDER_WEIGHT] = EVD_META_ORDER_WEIGHT};
    const struct evd_analysis_result *view = &pooling->view;
    const struct evd_analysis_definition *definition = view->analysis->definition;
    struct evd_meta_row_detail *details = EVD_NEW_ARRAY(arena, struct evd_meta_row_detail, view->rows.count);
    struct evd_meta_report report = {.result = &pooling->meta,
                                     .title = definition->name,
                                     .number = view->analysis->name_has_number ? EVD_TEXT("") : view->analysis->number,
                                     .intervention = view->intervention,
                                     .comparator = view->comparator,
                                     .outcome = pooling->outcome,
                                     .lacks_outcome_name = pooling->lacks_outcome_name,
                                     .unit = pooling->unit,
                                     .subgroup_by = pooling->subgroup_by,
                                     .only_subgroup = pooling->only_subgroup,
                                     .grouping_noun = pooling->grouping_noun,
                                     .has_imported_study = pooling->has_imported_study,
                                     .conversions = definition->conversions,
                                     .direction = directions[pooling->better],
                                     .is_unconfirmed = view->lacks_direction,
                                     .has_doubts = view->doubts.count > 0,
                                     .event = pooling->event,
                                     .scope = pooling->scope,
                                     .restricted_to = pooling->restricted_to,
                                     .opposed_controls = pooling->opposed_controls,
                                     .omits_high_risk = definition->without_high_risk,
                                     .omits_critical_risk = definition->critical_risk.value == EVD_CRITICAL_LEFT_OUT,
                                     .bias_columns = pooling->bias_columns,
                                     .bias_column_count = pooling->bias_column_count,
                                     .details = details,
                                     .listed_times = definition->times.items,
                                     .listed_time_count = definition->times.count,
                                     .has_overlap = pooling->overlap != EVD_OVERLAP_NONE,
                                     .excess_row_count = pooling->excess_row_count,
                                     .order = orders[definition->order.value],
                                     .subgroup_order = pooling->subgroup_order.items,
                                     .subgroup_order_count = pooling->subgroup_order.count,
                                     .axis = axis_of(definition, arena)};
    bool has_trial = false;
    for (size_t i = 0; i < view->rows.count; i++)
        has_trial |= pooling->details[i].design == EVD_DESIGN_TRIAL;
    for (size_t i = 0; i < view->rows.count; i++) {
        details[i] = detail_of(&pooling->details[i], arena);
        details[i].is_observational = has_trial && evd_design_is_observational(pooling->details[i].design);
        if (details[i].is_new) report.new_since = pooling->details[i].new_since;
    }
    add_studies(&report, view, arena);
    return report;
}

struct evd_meta_report evd_analysis_report(const struct evd_pooling *pooling, struct evd_arena *arena) {
    struct evd_meta_report report = forest_report(pooling, arena);
    report.small_studies = evd_small_studies_of(&pooling->meta, arena);
    return report;
}

struct evd_text evd_meta_written(evd_meta_writer *write, const struct evd_meta_report *report,
                                 struct evd_arena *arena) {
    struct evd_buffer out;
    evd_buffer_init(&out, arena, 16 * EVD_KIB);
    write(report, &out);
    return evd_buffer_text(&out);
}

static void show_funnel(const struct evd_meta_report *report, struct evd_analysis_result *view,
                        struct evd_arena *arena) {
    const struct evd_text cautions = evd_small_studies_cautions(report->result, arena);
    view->funnel = evd_meta_written(evd_meta_write_funnel, report, arena);
    view->small_studies = evd_small_studies_view(report->small_studies, report->result->settings.asymmetry, arena);
    if (cautions.size_bytes > 0) view->small_studies->cautions = cautions;
}

static struct evd_analysis_retractions *retractions_of(const struct evd_pooling *pooling, struct evd_arena *arena) {
    struct evd_analysis_retractions *view = evd_analysis_retractions_of(pooling, arena);
    if (view == NULL) return NULL;
    evd_pooling_show_numbers(pooling->without_retracted, arena);
    view->pooled = pooling->without_retracted->view.pooled;
    return view;
}

struct evd_analysis_result *evd_analysis_result_of(struct evd_pooling *pooling, struct evd_arena *arena) {
    struct evd_analysis_result *view = &pooling->view;
    const struct evd_meta_report report = evd_analysis_report(pooling, arena);
    const size_t *order = evd_meta_row_order(&report, arena);
    const struct evd_text cautions = evd_meta_written(evd_meta_write_cautions, &report, arena);
    const char *prediction_note = evd_meta_prediction_note(&pooling->meta.overall);
    evd_pooling_show_numbers(pooling, arena);
    for (size_t i = 0; i < view->rows.count; i++)
        view->rows.items[order[i]].position = (int64_t)i;
    view->title = evd_text_from(evd_meta_title(&report, arena));
    view->methods = evd_meta_written(evd_meta_write_methods, &report, arena);
    view->forest = evd_meta_written(evd_meta_write_forest, &report, arena);
    if (cautions.size_bytes > 0) view->cautions = cautions;
    if (prediction_note[0] != '\0') view->prediction_note = evd_text_from(prediction_note);
    view->retractions = retractions_of(pooling, arena);
    if (pooling->meta.has_funnel) show_funnel(&report, view, arena);
    if (evd_meta_has_bubble(&report)) view->bubble = evd_meta_written(evd_meta_write_bubble, &report, arena);
    return view;
}

struct evd_analysis_outline evd_analysis_outline_of(const struct evd_pooling *pooling, enum evd_outline_plot plot,
                                                    struct evd_arena *arena) {
    const struct evd_meta_report report = forest_report(pooling, arena);
    struct evd_analysis_outline outline = {.sentence = evd_meta_written(evd_meta_write_outline, &report, arena),
                                           .model = evd_text_from(evd_meta_model_note(report.result, arena))};
    if (plot == EVD_OUTLINE_FOREST) outline.svg = evd_meta_written(evd_meta_write_forest, &report, arena);
    if (plot == EVD_OUTLINE_SKETCH) outline.svg = evd_meta_written(evd_meta_write_forest_sketch, &report, arena);
    return outline;
}
