#include "evidenced/synthesis/domain/analysis/proposals.h"

#include "evidenced/base/array.h"
#include "evidenced/base/buffer.h"
#include "evidenced/records/level.h"
#include "evidenced/records/list.h"
#include "evidenced/synthesis/domain/analysis/pooling.h"
#include "evidenced/synthesis/domain/analysis/review_methods.h"
#include "evidenced/synthesis/domain/definition/defaults.h"
#include "evidenced/synthesis/domain/wording/names.h"
#include "synthesis/domain/analysis/candidate.h"
#include "synthesis/domain/analysis/sortable_names.h"
#include "synthesis/domain/analysis/suggested_arms.h"
#include "synthesis/domain/analysis/tally.h"
#include "synthesis/domain/selection/moderators.h"

#include <assert.h>
#include <math.h>

enum { FIRST_MEASURE = EVD_NONE_OF_effect_measure + 1, MOST_PROTOCOL_PROPOSALS = 20 };

/* The results of one outcome, in a whole form or in one comparison. */
struct group {
    const struct evd_form_data *form;
    evd_uuid outcome;
    struct evd_text intervention, comparator; /* as the first result has them */
    size_t forward, backward;                 /* results that have them in that order, and in the other */
    struct evd_name_tally times, units, subgroups;
    struct evd_name_tally units_by_direction[EVD_END_OF_benefit_direction];
    size_t giving[EVD_END_OF_effect_measure], scores[EVD_END_OF_score_type];
    size_t ratios_of_means; /* reported ones, which `giving` counts as SMDs */
};

struct survey {
    const struct evd_review_methods *methods;
    struct evd_sorted_names names;
    struct evd_sorted_arms arms, stored_arms; /* with and without the suggestions */
    struct evd_uuid_map followed_up;          /* the outcomes that have a result after the baseline */
    struct evd_name_tally comparisons;        /* named by their outcomes, each with a group */
    struct evd_arena *arena;
};

static struct group *add_to_group(struct evd_name_tally *tally, struct evd_term term,
                                  const struct evd_study_data *study, const struct evd_study_result *result,
                                  struct evd_arena *arena) {
    struct evd_name_count *count = evd_name_tally_add(tally, term, study, arena);
    if (count->extra == NULL) count->extra = EVD_NEW(arena, struct group);
    struct group *group = count->extra;
    const struct evd_term participants = evd_study_result_participants(result, arena);
    evd_name_tally_add(&group->times, result->time, study, arena);
    if (!evd_term_is_empty(participants) && (!evd_subgroup_means_everybody(participants.name) ||
                                             evd_text_equal_ignoring_case(participants.name, EVD_TEXT("total"))))
        evd_name_tally_add(&group->subgroups, participants, study, arena);
    evd_name_tally_add(&group->units, result->unit, study, arena)->is_better[result->better] = true;
    evd_name_tally_add(&group->units_by_direction[result->better], result->unit, study, arena);
    group->scores[result->score]++;
    group->ratios_of_means += result->estimate_flag != NULL;
    for (int measure = FIRST_MEASURE; measure < EVD_END_OF_effect_measure; measure++)
        group->giving[measure] +=
            evd_study_result_gives(result, measure) && evd_study_result_design_allows(result, measure);
    return group;
}

/* Measures that the same arms' numbers give share a proposal. Returns the first of them. */
static int family_of(int stored) {
    const struct evd_meta_measure_info *measure = evd_effect_measure_info(stored);
    if (measure == NULL || measure->source == EVD_RESULT_ESTIMATE) return stored;
    int first = FIRST_MEASURE;
    while (!evd_effect_measure_is_from(first, measure->source))
        first++;
    return first;
}

/* The same for A against B and for B against A, which pool the same studies. */
static evd_uuid comparison_key(const struct evd_analysis_definition *definition, struct evd_term outcome) {
    int family = family_of(definition->measure.value);
    const struct evd_text sides[] = {definition->intervention, definition->comparator};
    const bool is_swapped = evd_text_compare(sides[0], sides[1]) > 0;
    const struct evd_text parts[] = {evd_uuid_part(&definition->form),
                                     evd_uuid_part(&outcome.key),
                                     sides[is_swapped],
                                     sides[!is_swapped],
                                     {(const char *)&family, sizeof family}};
    return evd_uuid_derive("comparison", parts, EVD_COUNT_OF(parts));
}

static struct evd_text intervention_of(const struct survey *survey, const struct evd_study_data *study,
                                       const struct evd_study_arm *arm) {
    const struct evd_arm_assignment *sorted =
        arm == NULL ? NULL : evd_study_arm_assignment(&survey->arms, study->id, arm);
    return sorted == NULL ? ((struct evd_text){0}) : sorted->intervention;
}

static void add_comparison(struct survey *survey, const struct evd_form_data *form, const struct evd_study_data *study,
                           const struct evd_study_result *result, const struct evd_study_arm *control) {
    bool is_inverted = result->comparator != NULL && result->arm->is_control && !result->comparator->is_control;
    struct evd_analysis_definition wanted = {
        .form = form->id,
        .intervention = intervention_of(survey, study, is_inverted ? control : result->arm),
        .comparator = intervention_of(survey, study, is_inverted ? result->arm : control),
        .measure.value = FIRST_MEASURE};
    while (!evd_study_result_gives(result, wanted.measure.value))
        if (++wanted.measure.value == EVD_END_OF_effect_measure) return;
    if (control != NULL && (wanted.intervention.size_bytes == 0 || wanted.comparator.size_bytes == 0 ||
                            evd_text_equal(wanted.intervention, wanted.comparator)))
        return;
    const struct evd_term term = {.name = result->outcome.name, .key = comparison_key(&wanted, result->outcome)};
    struct group *group = add_to_group(&survey->comparisons, term, study, result, survey->arena);
    if (group->form == NULL) {
        group->form = form;
        group->outcome = result->outcome.key;
        group->intervention = wanted.intervention;
        group->comparator = wanted.comparator;
    }
    ++*(evd_text_equal(group->intervention, wanted.intervention) ? &group->forward : &group->backward);
}

static bool is_baseline(struct evd_text time) {
    return evd_follow_up_of(time).kind == EVD_FOLLOW_UP_BASELINE;
}

static bool is_followed_up(const struct survey *survey, struct evd_term outcome) {
    return evd_uuid_map_get(&survey->followed_up, outcome.key) != NULL;
}

static void find_follow_ups(struct survey *survey, const struct evd_study_data *study) {
    for (const struct evd_study_result *each = study->results; each < study->results + study->result_count; each++) {
        const struct evd_term outcome = evd_sorted_name_find(&survey->names.outcomes, study->id, each->outcome).term;
        if (!each->is_blank && !is_followed_up(survey, outcome) && !is_baseline(each->time.name))
            evd_uuid_map_put(&survey->followed_up, outcome.key, survey);
    }
}

/* A control against its sham is the effect of the disease model. It is proposed once the review has grouped the sham.
 */
static bool shows_model(const struct survey *survey, const struct evd_study_data *study,
                        const struct evd_study_arm *arm, const struct evd_study_arm *other) {
    return arm->is_control && other == arm->sham &&
           evd_study_arm_assignment(&survey->stored_arms, study->id, other) != NULL;
}

static void add_comparisons(struct survey *survey, const struct evd_form_data *form, const struct evd_study_data *study,
                            const struct evd_study_result *result) {
    const struct evd_study_arm *arm = result->arm;
    if (result->reason != EVD_NOT_OMITTED) return;
    if (is_baseline(result->time.name) &&
        (is_followed_up(survey, result->outcome) || !evd_time_may_be_day_of_outcome(result->time.name)))
        return;
    if (result->type >= EVD_RESULT_ESTIMATE) {
        add_comparison(survey, form, study, result, result->comparator);
        return;
    }
    assert(arm != NULL);
    for (const struct evd_study_arm *other = study->arms; other < study->arms + study->arm_count; other++)
        if (evd_study_arm_has_control(arm, other) || shows_model(survey, study, arm, other))
            add_comparison(survey, form, study, result, other);
}

/* Under the review's own names. */
static void add_result(struct survey *survey, struct evd_name_tally *outcomes, const struct evd_form_data *form,
                       const struct evd_study_data *study, struct evd_study_result result) {
    if (result.is_blank || evd_term_is_empty(result.outcome)) return;
    const struct evd_sorted_name outcome = evd_sorted_name_find(&survey->names.outcomes, study->id, result.outcome),
                                 time = evd_sorted_name_find(&survey->names.times, study->id, result.time);
    if (outcome.is_ignored || time.is_ignored) return;
    if (!evd_terms_equal(result.outcome, outcome.term)) result.outcome = outcome.term;
    result.time = time.term;
    add_to_group(outcomes, result.outcome, study, &result, survey->arena);
    add_comparisons(survey, form, study, &result);
}

static void show_questions(const struct evd_form_data *form, struct evd_analysed_form *view, struct evd_arena *arena) {
    view->moderators.items = form->moderators;
    view->moderators.count = form->moderator_count;
    if (form->has_results) view->year = evd_arena_copy(arena, &evd_year_moderator, sizeof evd_year_moderator);
    view->appraisal_totals.items = evd_appraisal_totals_of(form, arena, &view->appraisal_totals.count);
    view->questions.items = EVD_NEW_ARRAY(arena, struct evd_subgroup_question, form->moderator_count);
    for (size_t i = 0; i < form->moderator_count; i++)
        if (form->moderators[i].is_of_study && !form->moderators[i].is_numeric)
            view->questions.items[view->questions.count++] =
                (struct evd_subgroup_question){.id = form->moderators[i].id, .label = form->moderators[i].label};
}

static bool can_be_named(const struct evd_glossary *glossary, const struct evd_form_data *form,
                         const struct evd_glossary_entry *entry) {
    bool can = evd_uuid_equal(entry->scope, evd_outcome_scope(form->id)) ||
               evd_uuid_equal(entry->scope, evd_subgroup_scope(form->id));
    for (size_t i = 0; !can && i < form->moderator_count; i++)
        can = evd_uuid_equal(entry->scope, evd_question_scope(glossary, form->id, form->moderators[i].id));
    return can;
}

static void show_ids(const struct evd_glossary *glossary, const struct evd_form_data *form,
                     struct evd_analysed_form *view, struct evd_arena *arena) {
    for (const struct evd_glossary_entry *each = glossary->entries; each != NULL; each = each->next)
        if (each->main == each && evd_uuid_equal(each->form, form->id) && can_be_named(glossary, form, each))
            *EVD_LIST_APPEND(arena, view->ids) =
                (struct evd_named_id){.name = each->label, .form = form->id, .id = each->id};
}

static struct evd_analysed_form survey_form(struct survey *survey, const struct evd_form_data *form) {
    struct evd_arena *arena = survey->arena;
    struct evd_name_tally outcomes = {0}, judged = {0};
    for (const struct evd_study_data *study = form->studies; study != NULL; study = study->next)
        find_follow_ups(survey, study);
    for (const struct evd_study_data *study = form->studies; study != NULL; study = study->next) {
        for (size_t i = 0; i < study->result_count; i++)
            add_result(survey, &outcomes, form, study, study->results[i]);
        for (size_t i = 0; i < study->bias_count; i++)
            if (study->bias_rows[i].name.size_bytes > 0)
                evd_name_tally_add(&judged, evd_term_of(study->bias_rows[i].name, arena), study, arena);
    }
    struct evd_analysed_form view = {
        .id = form->id,
        .name = form->name,
        .study_count = (int64_t)form->study_count,
        .has_results = form->has_results,
        .judges_bias = form->tool_count > 0,
        .outcomes = {EVD_NEW_ARRAY(arena, struct evd_reported_outcome, outcomes.count), outcomes.count},
        .bias_results = {evd_name_tally_show(&judged, arena), judged.count}};
    show_questions(form, &view, arena);
    evd_name_tally_sort(&outcomes);
    for (size_t i = 0; i < outcomes.count; i++) {
        struct group *group = outcomes.items[i]->extra;
        view.outcomes.items[i] = (struct evd_reported_outcome){
            .name = outcomes.items[i]->term.name,
            .study_count = (int64_t)outcomes.items[i]->study_count,
            .times = {evd_name_tally_show(&group->times, arena), group->times.count},
            .units = {evd_name_tally_show(&group->units, arena), group->units.count},
            .subgroups = {evd_name_tally_show(&group->subgroups, arena), group->subgroups.count}};
    }
    return view;
}

static evd_uuid bias_form_for(evd_uuid form, const struct evd_review_data *data, struct evd_arena *arena) {
    struct evd_uuids judging = {0};
    for (const struct evd_form_data *each = data->forms; each != NULL; each = each->next)
        if (each->tool_count > 0) *EVD_LIST_APPEND(arena, judging) = each->id;
    return evd_bias_form_choose(form, judging);
}

/* By what factor two follow-ups differ. Infinite unless both are lengths of time. */
static double distance(struct evd_text a, struct evd_text b) {
    const struct evd_follow_up first = evd_follow_up_of(a), second = evd_follow_up_of(b);
    if (first.kind != EVD_FOLLOW_UP_DAYS || second.kind != EVD_FOLLOW_UP_DAYS) return INFINITY;
    return fmax(first.length / second.length, second.length / first.length);
}

/* Adds the studies that report the time. False if all were there. */
static bool adds_study(struct evd_uuid_map *studies, const struct evd_name_count *time) {
    bool adds = false;
    for (struct evd_name_use *use = time->uses; use != NULL; use = use->earlier)
        adds |= evd_uuid_map_add(studies, use->study->id);
    return adds;
}

/* The most frequent. A name that is neither readable nor sorted may be a baseline, so it comes last. */
static size_t main_time(const struct evd_name_tally *sorted, size_t count, const struct evd_name_index *sorting) {
    for (size_t i = 0; i < count; i++) {
        const struct evd_term time = sorted->items[i]->term;
        if (evd_follow_up_of(time.name).kind != EVD_FOLLOW_UP_UNKNOWN || evd_time_is_unstated(time.name) ||
            evd_sorted_name_find(sorting, evd_uuid_nil(), time).is_sorted)
            return i;
    }
    return 0;
}

/* The main time, then those of less than twice or more than half its length that bring in another study. */
static struct evd_texts times_of(const struct evd_name_tally *sorted, size_t study_count, const struct survey *survey) {
    struct evd_arena *arena = survey->arena;
    size_t count = sorted->count < EVD_LIMIT_ANALYSIS_NAMES ? sorted->count : EVD_LIMIT_ANALYSIS_NAMES;
    struct evd_texts times = {.items = EVD_NEW_ARRAY(arena, struct evd_text, count)};
    double *distances = EVD_NEW_ARRAY(arena, double, count);
    struct evd_uuid_map studies;
    evd_uuid_map_init(&studies, arena, study_count);
    const size_t first = main_time(sorted, count, &survey->names.times);
    for (size_t i = 0; i < count; i++)
        distances[i] = i == first ? 0 : distance(sorted->items[first]->term.name, sorted->items[i]->term.name);
    for (size_t nearest = first; distances[nearest] < 2;) {
        if (adds_study(&studies, sorted->items[nearest]))
            times.items[times.count++] = sorted->items[nearest]->term.name;
        distances[nearest] = INFINITY;
        for (size_t i = count; i-- > 0;)
            if (distances[i] <= distances[nearest]) nearest = i;
    }
    return times;
}

static size_t studies_stating(const struct group *group, int better, struct evd_term unit) {
    const struct evd_name_tally *units = &group->units_by_direction[better];
    const struct evd_name_count *found = units->count == 0 ? NULL : evd_uuid_map_get(&units->by_key, unit.key);
    return found == NULL ? 0 : found->study_count;
}

/* The direction that most studies state for the unit. 0 for a tie. */
static int usual_direction(const struct group *group, struct evd_term unit) {
    size_t lower = studies_stating(group, EVD_BENEFIT_LOWER, unit),
           higher = studies_stating(group, EVD_BENEFIT_HIGHER, unit);
    if (lower == higher) return 0;
    return lower > higher ? EVD_BENEFIT_LOWER : EVD_BENEFIT_HIGHER;
}

/* The one that most results give, or a standardised one for several scales. */
static const struct evd_meta_measure_info *proposed_measure(const struct group *group, bool has_scales) {
    int most = FIRST_MEASURE;
    for (int each = FIRST_MEASURE; each < EVD_END_OF_effect_measure; each++) {
        const struct evd_meta_measure_info *measure = evd_effect_measure_info(each);
        if (has_scales && measure->is_standardised && group->giving[each] > 0) return measure;
        if (group->giving[each] > group->giving[most]) most = each;
    }
    return evd_effect_measure_info(most);
}

/* At the time and in the unit that most studies use. */
static struct evd_analysis_proposal proposal_of(struct evd_name_count *comparison, const struct evd_review_data *data,
                                                const struct survey *survey) {
    struct evd_arena *arena = survey->arena;
    struct group *group = comparison->extra;
    struct evd_reported_name *time = evd_name_tally_show(&group->times, arena),
                             *unit = evd_name_tally_show(&group->units, arena);
    const bool *is_better = group->units.items[0]->is_better;
    bool has_scales = group->units.count > 1 || (is_better[EVD_BENEFIT_LOWER] && is_better[EVD_BENEFIT_HIGHER]);
    const struct evd_meta_measure_info *measure = proposed_measure(group, has_scales);
    const struct evd_texts times = times_of(&group->times, comparison->study_count, survey);
    bool has_time = times.count == 1 && !evd_time_is_unstated(times.items[0]);
    struct evd_analysis_definition definition = {
        .name = evd_text_cut(evd_name_with_time(comparison->term.name, has_time ? times.items[0] : EVD_TEXT(""), arena),
                             EVD_LIMIT_NAME_BYTES),
        .form = group->form->id,
        .intervention = group->backward > group->forward ? group->comparator : group->intervention,
        .comparator = group->backward > group->forward ? group->intervention : group->comparator,
        .outcomes = {&comparison->term.name, 1},
        .times = times,
        .measure = evd_name_of((int)measure->stored),
        .ratio_of_means = measure->is_standardised && 2 * group->ratios_of_means > group->giving[measure->stored],
        .unit = group->units.items[0]->term.name,
        .better = evd_name_of(usual_direction(group, group->units.items[0]->term)),
        .bias_form = bias_form_for(group->form->id, data, arena)};
    if (measure->change_scores == EVD_CHANGES_APART &&
        group->scores[EVD_SCORE_CHANGE] > group->scores[EVD_SCORE_FINAL] + group->scores[EVD_NONE_OF_score_type])
        definition.score = evd_name_of(EVD_SCORE_CHANGE);
    const struct evd_analysis_context context = {.methods = survey->methods, .level = EVD_RECORDS_LEVEL};
    definition = evd_definition_with_defaults(&definition, (struct evd_texts){0}, context, arena);
    return (struct evd_analysis_proposal){.definition = evd_arena_copy(arena, &definition, sizeof definition),
                                          .study_count = (int64_t)comparison->study_count,
                                          .times = {time, group->times.count},
                                          .units = {unit, group->units.count}};
}

static bool is_of_baseline(const struct evd_analysis_definition *definition) {
    return definition->window == NULL && definition->times.count == 1 && is_baseline(definition->times.items[0]);
}

static void drop_stored(struct survey *survey, const struct evd_analysis_plan *plan) {
    for (size_t i = 0; survey->comparisons.count > 0 && i < plan->analyses.count; i++) {
        const struct evd_analysis_definition *stored = plan->analyses.items[i].definition;
        evd_sorted_names_for(&survey->names, plan, stored->form, survey->arena);
        for (size_t at = 0; at < stored->outcomes.count; at++) {
            const struct evd_term name = evd_named_outcome(EVD_NAMED_IDS(stored), stored->form,
                                                           stored->outcomes.items[at], survey->arena),
                                  own = evd_sorted_name_find(&survey->names.outcomes, evd_uuid_nil(), name).term;
            struct evd_name_count *same = evd_uuid_map_get(&survey->comparisons.by_key, comparison_key(stored, own));
            if (same != NULL && !(is_of_baseline(stored) && is_followed_up(survey, own))) same->study_count = 0;
        }
    }
}

/* Under the view's sorting, whose forms it sets. The comparisons that are stored come last, without studies. */
static struct survey survey_of(const struct evd_analysis_plan *plan, const struct evd_review_data *data,
                               struct evd_analysis_proposals *view, struct evd_arena *arena) {
    struct survey survey = {
        .methods = evd_review_methods_of(plan), .arms = evd_sorted_arms_of(plan, view->sorting, arena), .arena = arena};
    survey.stored_arms = evd_sorted_arms_of(plan, plan->sorting, arena);
    assert(data->item_count <= EVD_MOST_ANALYSED_ITEMS);
    evd_uuid_map_init(&survey.followed_up, arena, EVD_LIMIT_ANALYSES);
    for (const struct evd_form_data *form = data->forms; form != NULL; form = form->next) {
        if (!form->has_results && form->tool_count == 0) continue;
        evd_sorted_names_for(&survey.names, plan, form->id, arena);
        struct evd_analysed_form shown = survey_form(&survey, form);
        shown.bias_form = bias_form_for(form->id, data, arena);
        if (data->glossary != NULL) show_ids(data->glossary, form, &shown, arena);
        EVD_LIST_PUT(arena, view->forms, NULL, &shown);
    }
    drop_stored(&survey, plan);
    evd_name_tally_sort(&survey.comparisons);
    return survey;
}

/* With the names and the suggested sorting, but without forms and proposals. */
static struct evd_analysis_proposals names_of(const struct evd_analysis_plan *plan, const struct evd_review_data *data,
                                              struct evd_arena *arena) {
    struct evd_analysis_proposals view = {.proposals.items =
                                              EVD_NEW_ARRAY(arena, struct evd_analysis_proposal, EVD_LIMIT_ANALYSES)};
    view.outcome_sorting = evd_arena_copy(arena, evd_outcome_sorting_of(plan), sizeof *view.outcome_sorting);
    evd_arms_suggest(plan, data, &view, arena);
    evd_sortable_names_show(plan, data, &view, arena);
    return view;
}

static void add_proposals(const struct survey *survey, const struct evd_review_data *data,
                          struct evd_analysis_proposals *view) {
    for (size_t i = 0; i < survey->comparisons.count && view->proposals.count < EVD_LIMIT_ANALYSES; i++) {
        struct evd_name_count *each = survey->comparisons.items[i];
        if (each->study_count > 0) view->proposals.items[view->proposals.count++] = proposal_of(each, data, survey);
    }
}

struct evd_analysis_proposals evd_analyses_propose(const struct evd_analysis_plan *plan,
                                                   const struct evd_review_data *data, struct evd_arena *arena) {
    struct evd_analysis_proposals view = names_of(plan, data, arena);
    const struct survey survey = survey_of(plan, data, &view, arena);
    add_proposals(&survey, data, &view);
    return view;
}

struct evd_analysis_proposals evd_analyses_propose_among(const struct evd_analysis_plan *plan,
                                                         const struct evd_review_data *data,
                                                         const struct evd_compared_names *wanted, size_t count,
                                                         struct evd_arena *arena, bool *ret_has_more) {
    struct evd_analysis_proposals view = names_of(plan, data, arena);
    const struct survey survey = survey_of(plan, data, &view, arena);
    size_t found = 0;
    for (size_t at = 0; at < count; at++)
        for (size_t i = 0; i < survey.comparisons.count; i++) {
            struct evd_name_count *each = survey.comparisons.items[i];
            const struct group *group = each->extra;
            if (each->study_count > 0 &&
                evd_intervention_has_name(view.sorting, group->intervention, wanted[at].intervention) &&
                evd_intervention_has_name(view.sorting, group->comparator, wanted[at].comparator) &&
                ++found <= EVD_LIMIT_ANALYSES)
                view.proposals.items[view.proposals.count++] = proposal_of(each, data, &survey);
        }
    *ret_has_more = found > EVD_LIMIT_ANALYSES;
    return view;
}

/* The protocol's analyses. */

/* A window cannot place "End of treatment". Such a time is listed, unless one of its studies has another follow-up. */
static struct evd_texts only_unplaced_times(const struct evd_name_tally *times, struct evd_arena *arena) {
    struct evd_uuid_map studies, with_several;
    struct evd_texts found = {0};
    evd_uuid_map_init(&studies, arena, 1);
    evd_uuid_map_init(&with_several, arena, 1);
    for (size_t i = 0; i < times->count; i++)
        for (struct evd_name_use *use = times->items[i]->uses; use != NULL; use = use->earlier)
            evd_uuid_map_put(evd_uuid_map_get(&studies, use->study->id) == NULL ? &studies : &with_several,
                             use->study->id, use);
    for (size_t i = 0; i < times->count && found.count < EVD_LIMIT_ANALYSIS_NAMES; i++) {
        bool is_listed = evd_follow_up_of(times->items[i]->term.name).kind == EVD_FOLLOW_UP_UNKNOWN;
        for (struct evd_name_use *use = times->items[i]->uses; use != NULL; use = use->earlier)
            is_listed &= evd_uuid_map_get(&with_several, use->study->id) == NULL;
        if (is_listed) EVD_LIST_PUT(arena, found, NULL, &times->items[i]->term.name);
    }
    return found;
}

static struct evd_text joined(struct evd_texts names, struct evd_arena *arena) {
    struct evd_text text = EVD_TEXT("");
    for (size_t i = 0; i < names.count; i++)
        text = evd_names_join(text, " + ", names.items[i], arena);
    return text;
}

/* Pools it, so that the proposal promises exactly what the plot will have. */
static struct evd_protocol_proposal preview_of(struct evd_analysis_definition *definition,
                                               struct evd_request_naming naming, const struct evd_review_data *data,
                                               struct evd_arena *scratch) {
    struct evd_arena *arena = naming.arena;
    struct evd_analysis *analysis = EVD_NEW(scratch, struct evd_analysis);
    const struct evd_arena_mark mark = evd_arena_mark(scratch);
    analysis->definition = evd_definition_identify(definition, NULL, naming);
    const struct evd_pooling *pooling = evd_analysis_pool_unchecked(analysis, naming.plan, data, scratch);
    const struct evd_analysis_result *result = &pooling->view;
    struct evd_protocol_proposal view = {
        .definition = analysis->definition,
        .study_count = (int64_t)pooling->meta.overall.study_count,
        .rows = {EVD_NEW_ARRAY(arena, struct evd_proposed_study, result->rows.count), result->rows.count},
        .waiting.items = EVD_NEW_ARRAY(arena, struct evd_proposed_study, result->studies.count)};
    for (size_t i = 0; i < result->rows.count; i++)
        view.rows.items[i] =
            (struct evd_proposed_study){.label = evd_text_copy(arena, result->rows.items[i].label),
                                        .intervention = joined(pooling->details[i].arms[EVD_SIDE_INTERVENTION], arena),
                                        .comparator = joined(pooling->details[i].arms[EVD_SIDE_COMPARATOR], arena),
                                        .time = evd_text_copy(arena, result->rows.items[i].time)};
    for (size_t i = 0; i < result->studies.count; i++) {
        const struct evd_analysis_study *each = &result->studies.items[i];
        const bool waits = each->is_finding && each->reason.size_bytes > 0;
        if (!waits && !each->has_critical_risk) continue;
        const struct evd_proposed_study study = {.label = evd_text_copy(arena, each->label),
                                                 .explanation = evd_text_copy(arena, each->explanation)};
        if (waits)
            view.waiting.items[view.waiting.count++] = study;
        else if (definition->critical_risk.value == EVD_CRITICAL_LEFT_OUT)
            EVD_LIST_PUT(arena, view.critical, NULL, &study);
    }
    evd_arena_rewind(scratch, mark);
    return view;
}

static bool is_of_protocol(const struct group *group, const struct evd_arm_sorting *sides,
                           const struct evd_glossary *glossary) {
    const struct evd_glossary_entry *listed = evd_glossary_find(glossary, group->outcome);
    return listed != NULL && !listed->is_removed && evd_intervention_find(sides, group->intervention) != NULL &&
           evd_intervention_find(sides, group->comparator) != NULL;
}

/* `plan` has the sorting that a click would store. The comparisons that are proposed here lose their studies. */
static void add_protocol_proposals(const struct survey *survey, const struct evd_analysis_plan *plan,
                                   const struct evd_review_data *data, int level, struct evd_analysis_proposals *view) {
    struct evd_arena *arena = survey->arena, *scratch = EVD_NEW(arena, struct evd_arena);
    const struct evd_request_naming naming = {.glossary = data->glossary, .plan = plan, .arena = arena};
    evd_arena_init_child(scratch, arena, EVD_LIMIT_CALL_ARENA_BYTES);
    view->protocol = EVD_NEW(arena, struct evd_protocol_proposals);
    view->protocol->sorting = plan->sorting;
    for (size_t i = 0; i < survey->comparisons.count && view->proposals.count < MOST_PROTOCOL_PROPOSALS; i++) {
        struct evd_name_count *each = survey->comparisons.items[i];
        const struct group *group = each->extra;
        if (each->study_count == 0 || !is_of_protocol(group, plan->sorting, data->glossary)) continue;
        const struct evd_analysis_proposal proposal = proposal_of(each, data, survey);
        proposal.definition->name = evd_text_cut(each->term.name, EVD_LIMIT_NAME_BYTES);
        proposal.definition->times = only_unplaced_times(&group->times, arena);
        proposal.definition->window = EVD_NEW(arena, struct evd_time_window);
        evd_analysis_definition_keep_usable(proposal.definition, level);
        const struct evd_protocol_proposal preview = preview_of(proposal.definition, naming, data, scratch);
        if (preview.rows.count == 0) continue;
        EVD_LIST_PUT(arena, view->protocol->proposals, NULL, &preview);
        view->proposals.items[view->proposals.count++] = proposal;
        each->study_count = 0;
    }
}

struct evd_analysis_proposals evd_analyses_propose_with_protocol(const struct evd_analysis_plan *stored,
                                                                 const struct evd_review_data *data,
                                                                 const struct evd_protocol_statements *statements,
                                                                 int level, struct evd_arena *arena) {
    struct evd_analysis_plan plan = *stored;
    struct evd_arm_sorting *sides = plan.sorting = evd_arms_suggest_sides(stored, data, statements, arena);
    if (sides == NULL) return evd_analyses_propose(stored, data, arena);
    struct evd_analysis_proposals view = names_of(stored, data, arena), beside_sides = {0};
    evd_plan_date_arms(&plan, stored, INT64_MAX, arena); /* as if it were stored after every correction of a name */
    evd_arms_suggest(&plan, data, &beside_sides, arena);
    plan.sorting = view.sorting = beside_sides.sorting;
    evd_plan_date_arms(&plan, stored, INT64_MAX, arena);
    const struct survey survey = survey_of(&plan, data, &view, arena);
    const struct evd_analysis_definition compared = {.intervention = sides->interventions.items[0].id,
                                                     .comparator = sides->interventions.items[1].id};
    plan.sorting = evd_arm_sorting_of_sides(view.sorting, sides, &compared, arena);
    add_protocol_proposals(&survey, &plan, data, level, &view);
    /* Neither a listed outcome nor a planned analysis says that the arms form two sides. */
    if (view.proposals.count == 0 && stored->sorting->interventions.count == 0)
        return evd_analyses_propose(stored, data, arena);
    add_proposals(&survey, data, &view);
    return view;
}
