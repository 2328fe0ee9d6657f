/* What differs between two plans: in one analysis, or in the methods of all. */
#include "evidenced/records/bson.h"
#include "evidenced/records/list.h"
#include "evidenced/synthesis/domain/analysis/method.h"
#include "evidenced/synthesis/domain/analysis/plan.h"
#include "evidenced/synthesis/domain/analysis/review_methods.h"
#include "evidenced/synthesis/domain/definition/numbering.h"
#include "evidenced/synthesis/domain/wording/lists.h"
#include "synthesis/domain/amendments/change_text.h"
#include "synthesis/domain/amendments/setting_lines.h"
#include "synthesis/domain/analysis/direction.h"

enum aspect {
    COMPARISON,
    OUTCOMES,
    TIMES,
    MEASURE,
    SCORES,
    TRANSFORMATION,
    MODEL,
    CORRELATION,
    ROWS,
    INTERVAL,
    PREDICTION,
    ASYMMETRY,
    TRIM_FILL,
    SUBGROUPS,
    MODERATORS,
    CONVERSIONS,
    STUDIES,
    ASPECT_COUNT,
};

static const char *const aspect_names[ASPECT_COUNT] = {
    [COMPARISON] = "comparison",
    [OUTCOMES] = "outcomes",
    [TIMES] = "time points",
    [MEASURE] = "effect measure",
    [SCORES] = "choice of final or change scores",
    [TRANSFORMATION] = "transformation",
    [MODEL] = "statistical model",
    [CORRELATION] = "assumed correlation",
    [ROWS] = "unit of analysis",
    [INTERVAL] = "confidence interval",
    [PREDICTION] = "prediction interval",
    [ASYMMETRY] = "test of asymmetry",
    [TRIM_FILL] = "estimator of trim and fill",
    [SUBGROUPS] = "subgroups",
    [MODERATORS] = "meta-regression",
    [CONVERSIONS] = "conversions",
    [STUDIES] = "choice of studies",
};

static bool is_correlated(const struct evd_analysis_definition *definition) {
    return evd_meta_model_info(evd_analysis_model(definition))->is_correlated;
}

/* With each default in one spelling. */
static struct evd_analysis_definition normalised(struct evd_analysis_definition each) {
    static struct evd_analysis_conversions none;
    each.glmm = evd_analysis_model(&each) == EVD_META_GLMM;
    each.model = evd_name_of(evd_analysis_base_model(&each));
    if (each.conventions.value != EVD_CONVENTIONS_REVMAN5) each.conventions = (struct evd_name){0};
    if (each.shared_control.value != EVD_SHARED_CONTROL_COMBINED) each.shared_control = (struct evd_name){0};
    if (each.prediction.value != EVD_PREDICTION_T) each.prediction = (struct evd_name){0};
    if (each.critical_risk.value != EVD_CRITICAL_INCLUDED) each.critical_risk = (struct evd_name){0};
    if (each.trim_fill_estimator.value != EVD_ESTIMATOR_R0) each.trim_fill_estimator = (struct evd_name){0};
    if (each.subgroup_question.size_bytes == 0) each.subgroup_question = (struct evd_text){0};
    if (each.conversions == NULL) each.conversions = &none;
    return each;
}

static void copy_aspect(struct evd_analysis_definition *to, const struct evd_analysis_definition *from,
                        enum aspect aspect) {
#define COPY(member) to->member = from->member
    switch (aspect) {
    case COMPARISON: COPY(intervention), COPY(comparator); break;
    case OUTCOMES: COPY(form), COPY(outcomes); break;
    case TIMES: COPY(times), COPY(window); break;
    case MEASURE: COPY(measure), COPY(ratio_of_means), COPY(single_mean), COPY(healthy_values); break;
    case SCORES: COPY(score); break;
    case TRANSFORMATION: COPY(freeman_tukey); break;
    case MODEL:
        COPY(model), COPY(peto), COPY(mantel_haenszel_random), COPY(three_level), COPY(glmm), COPY(conventions);
        break;
    case CORRELATION: COPY(row_correlation); break;
    case ROWS: COPY(experiments_apart), COPY(results_apart), COPY(shared_control); break;
    case INTERVAL: COPY(hartung_knapp); break;
    case PREDICTION: COPY(prediction); break;
    case ASYMMETRY: COPY(asymmetry_test); break;
    case TRIM_FILL: COPY(trim_fill_estimator); break;
    case SUBGROUPS:
        COPY(subgroup_question), COPY(subgroups_by_bias), COPY(subgroups_within), COPY(subgroups),
            COPY(only_listed_subgroups);
        break;
    case MODERATORS: COPY(moderators), COPY(log_moderators); break;
    case CONVERSIONS: COPY(conversions); break;
    case STUDIES: COPY(without_high_risk), COPY(critical_risk), COPY(exclusions), COPY(restrictions); break;
    case ASPECT_COUNT: break;
    }
#undef COPY
}

/* The bit of the direction of benefit, after one for each aspect. */
enum { SIDE = 1 << ASPECT_COUNT };

/* Do two definitions differ in this aspect? Both must be normalised. */
static bool differ_in(const struct evd_analysis_definition *before, const struct evd_analysis_definition *after,
                      enum aspect aspect, struct evd_arena *arena) {
    /* A correlation that comes or goes is a part of that change of model. */
    if (is_correlated(before) != is_correlated(after) && (aspect == MODEL || aspect == CORRELATION))
        return aspect == MODEL;
    struct evd_analysis_definition was = {.measure = evd_name_of(EVD_EFFECT_MD)}, is = was; /* any: it is required */
    copy_aspect(&was, before, aspect);
    copy_aspect(&is, after, aspect);
    return !evd_bson_equal(&evd_type_analysis_definition, &was, &is, arena);
}

/* Stating the better side or the event for the first time reverses nothing. */
static bool is_reversed(const struct evd_analysis_definition *before, const struct evd_analysis_definition *after) {
    if (before->event != NULL || after->event != NULL)
        return before->event != NULL && after->event != NULL && before->event->is.value != after->event->is.value;
    return before->better.value != 0 && after->better.value != 0 && before->better.value != after->better.value;
}

static void add_better_side(struct evd_lines *out, const struct evd_analysis_definition *definition) {
    const int side =
        definition->event != NULL ? evd_direction_of_event(definition->event->is.value) : definition->better.value;
    evd_lines_add(out, "Better: ", side == EVD_BENEFIT_LOWER ? EVD_TEXT("lower") : EVD_TEXT("higher"));
}

/* Names the test of asymmetry that it has under the plan's methods. */
static void name_test(struct evd_analysis_definition *definition, const struct evd_analysis_plan *plan) {
    const bool is_peters = evd_asymmetry_methods_of(definition, plan).prefers_peters;
    if (definition->asymmetry_test.value == 0)
        definition->asymmetry_test = evd_name_of(is_peters ? EVD_ASYMMETRY_PETERS : EVD_ASYMMETRY_EGGER);
}

static bool has_namesake_in_other_comparison(const struct evd_analysis_definition *definition,
                                             const struct evd_analysis_plan *plan) {
    for (size_t i = 0; i < plan->analyses.count; i++) {
        const struct evd_analysis_definition *other = plan->analyses.items[i].definition;
        if (evd_text_equal(other->name, definition->name) &&
            !(evd_text_equal(other->intervention, definition->intervention) &&
              evd_text_equal(other->comparator, definition->comparator)))
            return true;
    }
    return false;
}

/* The analysis “1.2 Pain”, with its comparison if the name alone is ambiguous. */
static void add_analysis_name(struct evd_buffer *out, const struct evd_analysis *analysis,
                              const struct evd_analysis_plan *plan) {
    const struct evd_analysis_definition *definition = analysis->definition;
    const struct evd_text name = evd_analysis_numbered_title(analysis, definition->name, out->arena);
    evd_buffer_print(out, "The analysis “" EVD_TEXT_FMT "”", EVD_TEXT_ARG(name));
    if (!has_namesake_in_other_comparison(definition, plan)) return;
    const struct evd_intervention *intervention = evd_intervention_find(plan->sorting, definition->intervention),
                                  *comparator = evd_intervention_find(plan->sorting, definition->comparator);
    if (intervention != NULL && comparator != NULL)
        evd_buffer_print(out, " (“" EVD_TEXT_FMT "” versus “" EVD_TEXT_FMT "”)", EVD_TEXT_ARG(intervention->name),
                         EVD_TEXT_ARG(comparator->name));
}

/* The earlier analysis as the later methods would leave it, because a change of those is an amendment of its own. */
static struct evd_analysis_definition under_later_methods(const struct evd_analysis *earlier,
                                                          const struct evd_analysis_definition *is,
                                                          struct evd_plan_ends ends, struct evd_arena *arena) {
    const struct evd_review_methods *before = evd_review_methods_of(ends.before),
                                    *after = evd_review_methods_of(ends.after);
    const struct evd_analysis_definition was = normalised(*earlier->definition);
    struct evd_analysis_definition stated =
        evd_analysis_takes_changes(earlier, before) ? normalised(evd_definition_following(&was, after)) : was;
    stated.asymmetry_test = evd_asymmetry_test_after(&was, before, after);
    /* A stored plan may have a GLMM that a change of the methods left out. What has not moved is no change. */
    for (enum aspect aspect = 0; aspect < ASPECT_COUNT; aspect++)
        if (aspect != CORRELATION && !differ_in(&was, is, aspect, arena)) copy_aspect(&stated, is, aspect);
    return stated;
}

static void compare_analyses(struct evd_change_text *wording, const struct evd_analysis *named,
                             struct evd_analysis_definition before, struct evd_analysis_definition after,
                             struct evd_plan_ends ends) {
    struct evd_arena *arena = wording->summary.arena;
    /* If both leave the test to the review's methods, it changes only as a result of another measure. */
    if (before.asymmetry_test.value != 0 || after.asymmetry_test.value != 0) {
        name_test(&before, ends.after);
        name_test(&after, ends.after);
    }
    const char *changed[ASPECT_COUNT + 1];
    size_t count = 0;
    for (enum aspect aspect = 0; aspect < ASPECT_COUNT; aspect++) {
        if (!differ_in(&before, &after, aspect, arena)) continue;
        changed[count++] = aspect_names[aspect];
        wording->settings |= 1U << aspect;
    }
    if (is_reversed(&before, &after)) {
        changed[count++] = "direction of benefit";
        wording->settings |= SIDE;
        add_better_side(&wording->before, &before);
        add_better_side(&wording->after, &after);
    }
    if (count == 0) return;
    add_analysis_name(&wording->summary, named, ends.after);
    evd_buffer_print(&wording->summary, " was changed in its ");
    evd_list_write(&wording->summary, changed, count);
    evd_buffer_add_byte(&wording->summary, '.');
    /* An intervention that was only renamed has no lines. */
    const bool has_other_arms = (wording->settings & 1U << COMPARISON) != 0;
    (void)evd_change_text_compare(
        wording,
        evd_setting_lines(&before, has_other_arms ? ends.before->sorting : NULL, ends.names, ends.scope, arena),
        evd_setting_lines(&after, has_other_arms ? ends.after->sorting : NULL, ends.names, ends.scope, arena));
}

static struct evd_protocol_change redefinition(const struct evd_analysis *was, const struct evd_analysis *is,
                                               struct evd_plan_ends ends, struct evd_arena *arena) {
    struct evd_change_text wording = evd_change_text_new(arena);
    const struct evd_analysis_definition after = normalised(*is->definition);
    compare_analyses(&wording, is, under_later_methods(was, &after, ends, arena), after, ends);
    return evd_change_of(EVD_AMENDED_ANALYSIS, &ends.after->base, is->id, &wording);
}

static struct evd_protocol_change arrival_or_removal(const struct evd_analysis *analysis, bool is_added,
                                                     struct evd_plan_ends ends, struct evd_arena *arena) {
    struct evd_change_text wording = evd_change_text_new(arena);
    wording.settings = ~0U;
    wording.filled = is_added ? wording.settings : 0;
    add_analysis_name(&wording.summary, analysis, is_added ? ends.after : ends.before);
    evd_buffer_print(&wording.summary, " was %s.", is_added ? "added" : "removed");
    struct evd_protocol_change change = evd_change_of(EVD_AMENDED_ANALYSIS, &ends.after->base, analysis->id, &wording);
    change.adds_analysis = is_added;
    return change;
}

static struct evd_protocol_change analysis_change(struct evd_plan_ends ends, evd_uuid analysis,
                                                  struct evd_arena *arena) {
    const struct evd_analysis *was = evd_analysis_find(ends.before, analysis),
                              *is = evd_analysis_find(ends.after, analysis);
    if (was != NULL && is != NULL && is->version != was->version) return redefinition(was, is, ends, arena);
    if ((was == NULL) == (is == NULL)) return (struct evd_protocol_change){0};
    return arrival_or_removal(was != NULL ? was : is, was == NULL, ends, arena);
}

/* The methods. */

evd_uuid evd_methods_subject(void) {
    return evd_uuid_derive("methods", NULL, 0);
}

/*
 * The methods before a change. If nobody had chosen any, only the defaults that an analysis used count. Earlier
 * releases also reported the further tests.
 */
static struct evd_review_methods methods_before(struct evd_plan_ends ends) {
    const struct evd_review_methods *defaults = evd_review_methods_of(ends.before);
    if (ends.before->methods != NULL) return *ends.before->methods;
    struct evd_review_methods before = *evd_review_methods_of(ends.after);
    before.regression_test = defaults->regression_test;
    for (size_t i = 0; i < ends.before->analyses.count; i++) {
        if (!evd_analysis_follows(&ends.before->analyses.items[i], defaults)) continue;
        before.model = defaults->model;
        before.hartung_knapp = defaults->hartung_knapp;
    }
    return before;
}

static struct evd_protocol_change methods_change(struct evd_plan_ends ends, struct evd_arena *arena) {
    if (ends.after->methods == NULL) return (struct evd_protocol_change){0};
    const struct evd_review_methods before = methods_before(ends);
    const bool is_first = ends.before->methods == NULL;
    /* Analyses state the defaults that they use, so a first choice may change those. */
    const bool was_stated = !is_first || (ends.parts == EVD_STATED_PARTS && ends.before->analyses.count > 0);
    struct evd_change_text wording = evd_change_text_new(arena);
    if ((!was_stated && ends.parts == EVD_STATED_PARTS) ||
        !evd_change_text_compare(&wording, was_stated ? evd_method_lines(&before, arena) : (struct evd_texts){0},
                                 evd_method_lines(ends.after->methods, arena)))
        return (struct evd_protocol_change){0};
    wording.settings = 1;
    wording.filled = is_first ? 1 : 0;
    evd_buffer_print(&wording.summary, "The statistical methods were %s.", was_stated ? "changed" : "chosen");
    return evd_change_of(EVD_AMENDED_ANALYSIS, &ends.after->base, evd_methods_subject(), &wording);
}

struct evd_protocol_change evd_plan_change(struct evd_plan_ends ends, evd_uuid subject, struct evd_arena *arena) {
    return evd_uuid_equal(subject, evd_methods_subject()) ? methods_change(ends, arena)
                                                          : analysis_change(ends, subject, arena);
}
