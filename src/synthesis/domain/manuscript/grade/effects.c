/* The cells of a row's pooled and absolute effects. */
#include "evidenced/synthesis/domain/conversion/unconverted.h"
#include "evidenced/synthesis/domain/grade/certainty.h"
#include "evidenced/synthesis/domain/grade/conclusion.h"
#include "evidenced/synthesis/domain/grade/number_needed.h"
#include "evidenced/synthesis/domain/manuscript/meta_sentences.h"
#include "evidenced/synthesis/domain/wording/counts.h"
#include "synthesis/domain/manuscript/grade/text.h"

#include <math.h>

static struct evd_grade_estimate *estimate_of(struct evd_meta_shown shown, double factor, struct evd_arena *arena) {
    const struct evd_grade_estimate view = {.estimate = evd_meta_decimal(shown.estimate * factor, arena),
                                            .lower = evd_meta_decimal(shown.lower * factor, arena),
                                            .upper = evd_meta_decimal(shown.upper * factor, arena)};
    return evd_arena_copy(arena, &view, sizeof view);
}

static struct evd_grade_effect view_of(const struct evd_assumed_effect *effect, struct evd_arena *arena) {
    const struct evd_absolute_effect *absolute = &effect->absolute;
    double factor = absolute->per == 0 ? 1 : absolute->per;
    struct evd_grade_effect view = {.per = absolute->per, .is_overall_risk = effect->is_overall_risk};
    if (effect->label.size_bytes > 0) view.label = effect->label;
    if (absolute->has_comparator) view.comparator = evd_meta_decimal(absolute->comparator * factor, arena);
    if (absolute->has_intervention) view.intervention = estimate_of(absolute->intervention, factor, arena);
    if (absolute->has_difference) view.difference = estimate_of(absolute->difference, factor, arena);
    return view;
}

static void add_phrase(struct evd_grade_cells *cells, enum evd_grade_column column, const char *label,
                       struct evd_grade_phrase phrase) {
    evd_grade_line(cells, column, EVD_META_PRINT(cells->arena, "%s%s", label, phrase.estimate));
    evd_grade_line(cells, column, EVD_META_PRINT(cells->arena, "(%s)", phrase.interval));
}

static void add_pooled(struct evd_grade_cells *cells, const struct evd_grade_format *format) {
    const struct evd_evidence *evidence = format->evidence;
    struct evd_arena *arena = cells->arena;
    int better = evidence->pooling->better;
    struct evd_grade_phrase pooled = evd_grade_pooled(format, evidence->fit->shown);
    const struct evd_meta_measure_info *measure = evd_meta_measure_info(evidence->measure);
    if (evd_meta_measure_is_unit_difference(measure) && evidence->unit.size_bytes > 0)
        pooled.estimate = EVD_META_PRINT(arena, "%s %s", pooled.estimate, evd_meta_name(evidence->unit, "", arena));
    add_phrase(cells, EVD_GRADE_COLUMN_RELATIVE, "", pooled);
    if (measure->has_unit && !measure->has_comparator && evidence->pooling->unit.size_bytes > 0)
        evd_grade_line(cells, EVD_GRADE_COLUMN_RELATIVE, evd_meta_name(evidence->pooling->unit, "", arena));
    const struct evd_text event = evidence->pooling->event;
    const char *named = event.size_bytes == 0 ? "" : EVD_META_PRINT(arena, " (%s)", evd_meta_name(event, "", arena));
    if (evidence->is_event_free)
        evd_grade_footnote(
            cells, EVD_GRADE_COLUMN_RELATIVE,
            EVD_META_PRINT(arena, "The pooled %s is for the event%s. The absolute numbers count the %s without it.",
                           measure->has_comparator ? "effect" : "estimate", named, format->words.review.subjects));
    else if (event.size_bytes > 0 && evidence->row->phrase.size_bytes == 0 && measure->has_comparator &&
             measure->kind != EVD_META_MEANS && !evd_text_equal_ignoring_case(event, evidence->pooling->outcome))
        evd_grade_footnote(cells, EVD_GRADE_COLUMN_RELATIVE,
                           EVD_META_PRINT(arena, "Event: %s.", evd_meta_name(event, "", arena)));
    if (measure->kind == EVD_META_MEANS && better != 0)
        evd_grade_footnote(cells, EVD_GRADE_COLUMN_RELATIVE,
                           better == EVD_BENEFIT_LOWER ? "Lower values are better." : "Higher values are better.");
}

static const char *origin_of(const struct evd_grade_format *format, const struct evd_assumed_effect *effect) {
    const char *control = format->words.control;
    if (effect->source.size_bytes > 0)
        return EVD_META_PRINT(format->arena, "Source: %s", evd_grade_sentence(effect->source, format->arena).bytes);
    if (format->evidence->row_count == 1)
        return EVD_META_PRINT(format->arena, "This is the value in the study's %s.", control);
    const char *omitted = "";
    for (size_t i = 0; effect->absolute.per > 0 && i < format->evidence->row_count; i++)
        if (evd_evidence_row_is_case_control(&format->evidence->rows[i]))
            omitted = " Case-control studies are left out.";
    if (!effect->is_overall_risk)
        return EVD_META_PRINT(format->arena, "This is the median of the %ss.%s", control, omitted);
    return EVD_META_PRINT(format->arena, "This is the risk in all %ss together%s.%s", control,
                          effect->replaces_median ? ", because their median is 0 or 100%" : "", omitted);
}

static void add_comparator(struct evd_grade_cells *cells, const struct evd_grade_format *format,
                           const struct evd_assumed_effect *effect) {
    const struct evd_absolute_effect *absolute = &effect->absolute;
    struct evd_arena *arena = cells->arena;
    const struct evd_meta_shown level = {.estimate = absolute->comparator};
    evd_grade_line(cells, EVD_GRADE_COLUMN_COMPARATOR,
                   EVD_META_PRINT(arena, "%s%s", evd_grade_label(effect, arena),
                                  evd_grade_level(format, absolute->per, level).estimate));
    evd_grade_footnote(cells, EVD_GRADE_COLUMN_COMPARATOR,
                       EVD_META_PRINT(arena, "%s%s", evd_grade_label(effect, arena), origin_of(format, effect)));
}

static void note_conversion(struct evd_grade_cells *cells, const struct evd_evidence *evidence) {
    const struct evd_familiar_scale *scale = evidence->row->scale;
    int better = scale->better.value;
    const char *direction = better == EVD_BENEFIT_LOWER ? ", where lower is better" : ", where higher is better";
    evd_grade_footnote(cells, EVD_GRADE_COLUMN_DIFFERENCE,
                       EVD_META_PRINT(cells->arena, "The SMD times an SD of " EVD_TEXT_FMT " %s%s. Source: %s",
                                      EVD_TEXT_ARG(scale->sd), evd_meta_name(scale->unit, "", cells->arena),
                                      better == 0 ? "" : direction,
                                      evd_grade_sentence(scale->source, cells->arena).bytes));
}

/* A proportion is its own frequency, unless the row counts those without the event. */
static void add_complement(struct evd_grade_cells *cells, const struct evd_grade_format *format) {
    const struct evd_meta_shown shown = format->evidence->fit->shown;
    if (!format->evidence->is_event_free) return;
    add_phrase(cells, EVD_GRADE_COLUMN_INTERVENTION, "",
               (struct evd_grade_phrase){evd_grade_value(format, shown.estimate),
                                         evd_grade_range(format, shown.lower, shown.upper)});
}

/* Absent for an infinite one. */
static struct evd_text needed_of(double needed, struct evd_arena *arena) {
    return isinf(needed) ? ((struct evd_text){0}) : evd_meta_decimal(needed, arena);
}

/*
 * Adds the number needed to treat. The row has room for its footnote, because an effect with such a number has no
 * footnote on an obstacle.
 */
static struct evd_grade_number_needed *add_number_needed(struct evd_grade_cells *cells,
                                                         const struct evd_evidence *evidence, size_t at) {
    struct evd_arena *arena = cells->arena;
    const struct evd_number_needed needed = evd_evidence_number_needed(evidence, at);
    if (!needed.is_given) return NULL;
    const struct evd_grade_number_needed view = {.estimate = needed_of(needed.estimate, arena),
                                                 .best = needed_of(needed.best, arena),
                                                 .worst = needed_of(needed.worst, arena),
                                                 .text = evd_number_needed_text(needed, arena)};
    struct evd_grade_cell *cell = &cells->row->cells.items[EVD_GRADE_COLUMN_DIFFERENCE];
    /* Versions store the table, whose cells have a limit of lines. */
    if (3 * evidence->effect_count <= EVD_GRADE_CELL_LINES)
        evd_grade_line(cells, EVD_GRADE_COLUMN_DIFFERENCE, view.text.bytes);
    else
        cell->lines.items[cell->lines.count - 1] =
            evd_names_join(cell->lines.items[cell->lines.count - 1], "; ", view.text, arena);
    const char *time = evd_meta_name(evidence->row->follow_up, "", arena);
    if (time[0] == '\0')
        time = evd_finding_timed(EVD_TEXT(""), evidence->pooling, evidence->row->subgroup, arena).times.bytes;
    evd_grade_footnote(
        cells, EVD_GRADE_COLUMN_DIFFERENCE,
        EVD_META_PRINT(
            arena,
            "The number needed to treat for an additional beneficial (NNTB) or harmful (NNTH) outcome applies to %s%s.",
            evidence->effects[at].absolute.has_comparator ? "the risk in this row and the studies' follow-up"
                                                          : "the studies' risks and follow-up",
            time[0] == '\0' ? "" : EVD_META_PRINT(arena, " (%s)", time)));
    return evd_arena_copy(arena, &view, sizeof view);
}

static void add_effect(struct evd_grade_cells *cells, const struct evd_grade_format *format, size_t at) {
    const struct evd_evidence *evidence = format->evidence;
    const struct evd_assumed_effect *effect = &evidence->effects[at];
    const struct evd_absolute_effect *absolute = &effect->absolute;
    const struct evd_meta_shown *difference = evd_evidence_difference(evidence, at);
    const char *label = evd_grade_label(effect, cells->arena);
    if (absolute->has_comparator) add_comparator(cells, format, effect);
    if (evd_meta_measure_is_proportion(evd_meta_measure_info(evidence->measure)))
        add_complement(cells, format);
    else if (absolute->has_intervention)
        add_phrase(cells, EVD_GRADE_COLUMN_INTERVENTION, label,
                   evd_grade_level(format, absolute->per, absolute->intervention));
    if (difference != NULL)
        add_phrase(cells, EVD_GRADE_COLUMN_DIFFERENCE, label, evd_grade_difference(format, absolute->per, *difference));
    if (effect->obstacle != EVD_ABSOLUTE_GIVEN) return;
    struct evd_grade_effect *view = &cells->row->effects.items[cells->row->effects.count++];
    *view = view_of(effect, cells->arena);
    view->number_needed = add_number_needed(cells, evidence, at);
}

/* A single group has no comparison, so the columns for one show the studies' range and the prediction interval. */
static void add_spread(struct evd_grade_cells *cells, const struct evd_grade_format *format) {
    const char *range = evd_grade_study_range(format);
    if (range != NULL) evd_grade_line(cells, EVD_GRADE_COLUMN_COMPARATOR, range);
    const struct evd_meta_fit *fit = format->evidence->fit;
    if (!fit->has_tau2) return;
    const char *note = evd_meta_prediction_note(fit);
    evd_grade_line(cells, EVD_GRADE_COLUMN_DIFFERENCE,
                   fit->has_prediction
                       ? evd_grade_range(format, fit->shown_prediction.lower, fit->shown_prediction.upper)
                       : "Too few studies");
    if (note[0] != '\0') evd_grade_footnote(cells, EVD_GRADE_COLUMN_DIFFERENCE, note);
}

static void note_difference(struct evd_grade_cells *cells, const struct evd_grade_format *format,
                            const struct evd_assumed_effect *effect) {
    const struct evd_evidence *evidence = format->evidence;
    if (effect->absolute.is_capped)
        evd_grade_footnote(cells, EVD_GRADE_COLUMN_DIFFERENCE,
                           "The confidence interval is truncated where the risk would be below 0 or above 100%.");
    if (effect->obstacle != EVD_ABSOLUTE_GIVEN)
        evd_grade_footnote(cells, EVD_GRADE_COLUMN_DIFFERENCE,
                           EVD_META_PRINT(cells->arena, "%s%s", evd_grade_label(effect, cells->arena),
                                          evd_grade_obstacle(format, effect->obstacle)));
    else if (evd_meta_measure_info(evidence->measure)->is_standardised)
        note_conversion(cells, evidence);
}

static void note_important(struct evd_grade_cells *cells, const struct evd_grade_format *format) {
    const struct evd_evidence *evidence = format->evidence;
    bool has_difference = false;
    for (size_t i = 0; i < evidence->effect_count; i++)
        has_difference |= evd_evidence_difference(evidence, i) != NULL;
    if (!has_difference || evidence->important == 0) return;
    cells->row->important = evd_text_from(evd_grade_important(format));
    evd_grade_footnote(
        cells, EVD_GRADE_COLUMN_DIFFERENCE,
        EVD_META_PRINT(cells->arena, "The smallest important effect was taken to be %s.", cells->row->important.bytes));
}

/*
 * Asks the authors for an assumed risk, but only if they would expect the control arms to give an absolute effect, or
 * if their stated risk is unusable.
 */
static struct evd_text request_of(const struct evd_evidence *evidence) {
    for (size_t i = 0; i < evidence->effect_count; i++) {
        enum evd_absolute_obstacle obstacle = evidence->effects[i].obstacle;
        if (obstacle == EVD_ABSOLUTE_UNSUITABLE_RISK)
            return EVD_TEXT("State another assumed risk, because the pooled effect does not suit this one.");
        if (obstacle == EVD_ABSOLUTE_NO_RISK || obstacle == EVD_ABSOLUTE_CASE_CONTROL ||
            obstacle == EVD_ABSOLUTE_FEW_COUNTS || obstacle == EVD_ABSOLUTE_SEVERAL_RISKS ||
            obstacle == EVD_ABSOLUTE_EXTREME_RISK)
            return EVD_TEXT("State an assumed risk, which the absolute effect needs.");
    }
    return (struct evd_text){0};
}

/* The index of the row's subgroup, or the number of subgroups if the row is for the total. */
static size_t fit_index(const struct evd_evidence *evidence) {
    const struct evd_meta_result *meta = &evidence->pooling->meta;
    size_t at = 0;
    while (at < meta->subgroup_count && &meta->subgroups[at].fit != evidence->fit)
        at++;
    return at;
}

/* NULL if the row has no converted result. */
static const char *without_converted(const struct evd_grade_format *format) {
    const struct evd_meta_result *meta = &format->evidence->pooling->meta;
    struct evd_arena *arena = format->arena;
    const size_t at = fit_index(format->evidence), count = evd_meta_converted_count(meta, at);
    if (count == 0) return NULL;
    const struct evd_meta_fit *rest = at < meta->subgroup_count ? meta->subgroups[at].unconverted : meta->unconverted;
    const char *opening = EVD_META_PRINT(arena, "This includes %s. Without %s",
                                         evd_count_text((int64_t)count, "converted result", "converted results", arena),
                                         count == 1 ? "it" : "them");
    if (rest == NULL) return EVD_META_PRINT(arena, "%s there is no estimate.", opening);
    const struct evd_grade_phrase pooled = evd_grade_pooled(format, rest->shown);
    const bool has_other_model = rest->row_count > 1 && meta->unconverted_model != meta->settings.model;
    return EVD_META_PRINT(arena, "%s: %s (%s), from %s%s%s.", opening, pooled.estimate, pooled.interval,
                          evd_count_studies(rest->study_count, arena), has_other_model ? " in a " : "",
                          has_other_model ? evd_meta_model_name(meta->unconverted_model, meta->settings.measure) : "");
}

/* Puts all cautions into one footnote, because a row has room for only EVD_GRADE_ROW_FOOTNOTES. */
static void note_cautions(struct evd_grade_cells *cells, const struct evd_grade_format *format) {
    const struct evd_evidence *evidence = format->evidence;
    const char *converted = without_converted(format);
    struct evd_sentences note = {.arena = cells->arena};
    evd_meta_add_method_cautions(&evidence->pooling->meta, fit_index(evidence), "this outcome", &note);
    if (evidence->retracted_count > 0) EVD_SAY(&note, "%s", evd_grade_without_retracted(format));
    evd_meta_add_if(converted != NULL, converted, &note);
    if (note.count > 0) evd_grade_footnote(cells, EVD_GRADE_COLUMN_RELATIVE, evd_sentences_text(note).bytes);
}

void evd_grade_show_effects(struct evd_grade_cells *cells, const struct evd_grade_format *format) {
    const struct evd_evidence *evidence = format->evidence;
    note_cautions(cells, format);
    if (evidence->fit->status != EVD_META_FITTED) {
        evd_grade_line(cells, EVD_GRADE_COLUMN_RELATIVE, "Not estimable");
        return;
    }
    cells->row->pooled = estimate_of(evidence->fit->shown, 1, cells->arena);
    cells->row->effects.items = EVD_NEW_ARRAY(cells->arena, struct evd_grade_effect, evidence->effect_count);
    add_pooled(cells, format);
    for (size_t i = 0; i < evidence->effect_count; i++)
        add_effect(cells, format, i);
    if (!evd_meta_measure_info(evidence->measure)->has_comparator) {
        add_spread(cells, format);
        return;
    }
    for (size_t i = 0; i < evidence->effect_count; i++)
        note_difference(cells, format, &evidence->effects[i]);
    note_important(cells, format);
    cells->row->request = request_of(evidence);
}
