#include "evidenced/records/keys.h"
#include "evidenced/synthesis/domain/analysis/follow_up.h"
#include "evidenced/synthesis/domain/analysis/pooling.h"
#include "evidenced/synthesis/domain/analysis/proposals.h"
#include "evidenced/synthesis/domain/definition/numbering.h"
#include "evidenced/synthesis/domain/imported/questions.h"
#include "evidenced/synthesis/domain/manuscript/meta_text.h"
#include "synthesis/domain/imported/mapping.h"
#include "synthesis/domain/imported/parts.h"

#include <assert.h>
#include <math.h>

#define TOLERANCE 0.001

bool evd_compared_total_differs(const struct evd_compared_total *total) {
    const struct evd_imported_total *ours = &total->computed, *theirs = &total->published;
    if (!theirs->is_given || !ours->is_given) return theirs->is_given;
    const double most = TOLERANCE * fabs(theirs->upper - theirs->lower) + 1e-9;
    /* The interval of a ratio can span orders of magnitude, so its width says little about its lower end. */
    const double most_below = theirs->lower > 0 ? fmin(most, 10 * TOLERANCE * theirs->estimate + 1e-9) : most;
    return !(fabs(ours->estimate - theirs->estimate) <= most_below && fabs(ours->lower - theirs->lower) <= most_below &&
             fabs(ours->upper - theirs->upper) <= most);
}

/* Arms. */

struct sorter {
    struct evd_arm_sorting *sorting;
    struct evd_uuid_map interventions, arms; /* by name */
    struct evd_arena *arena;
};

static struct evd_text intervention_named(struct sorter *sorter, struct evd_text name) {
    const struct evd_term term = evd_term_of(name, sorter->arena);
    struct evd_intervention *found = evd_uuid_map_get(&sorter->interventions, term.key);
    if (found != NULL || evd_term_is_empty(term)) return found == NULL ? EVD_TEXT("") : found->id;
    found = &sorter->sorting->interventions.items[sorter->sorting->interventions.count++];
    *found = (struct evd_intervention){
        .id = evd_text_print(sorter->arena, "i%zu", sorter->sorting->interventions.count), .name = term.name};
    evd_uuid_map_put(&sorter->interventions, term.key, found);
    return found->id;
}

static void sort_arm(struct sorter *sorter, const struct evd_imported_arm *arm, evd_uuid study) {
    const struct evd_term term = evd_term_of(arm->name, sorter->arena);
    const struct evd_text id =
        intervention_named(sorter, arm->intervention.size_bytes > 0 ? arm->intervention : arm->name);
    const struct evd_arm_assignment *rule = evd_uuid_map_get(&sorter->arms, term.key);
    if (evd_term_is_empty(term) || (rule != NULL && evd_text_equal(rule->intervention, id))) return;
    struct evd_arm_assignment *added = &sorter->sorting->arms.items[sorter->sorting->arms.count++];
    *added = (struct evd_arm_assignment){
        .arm = term.name, .study = rule == NULL ? evd_uuid_nil() : study, .intervention = id};
    if (rule == NULL) evd_uuid_map_put(&sorter->arms, term.key, added);
}

/* Without analyses of the file, an arm that names no intervention is left to the proposals. */
static struct sorter sort_arms(const struct evd_imported_project *project, struct evd_arena *arena) {
    const struct evd_imported_review *review = project->review;
    struct sorter sorter = {.sorting = EVD_NEW(arena, struct evd_arm_sorting), .arena = arena};
    size_t most = 2 * review->analysis_count + 1;
    for (size_t i = 0; i < review->study_count; i++)
        most += review->studies[i].arm_count;
    sorter.sorting->interventions.items = EVD_NEW_ARRAY(arena, struct evd_intervention, most);
    sorter.sorting->arms.items = EVD_NEW_ARRAY(arena, struct evd_arm_assignment, most);
    evd_uuid_map_init(&sorter.interventions, arena, most);
    evd_uuid_map_init(&sorter.arms, arena, most);
    for (size_t at = 0; at < review->study_count; at++) {
        const struct evd_imported_study *study = &review->studies[at];
        for (size_t i = 0; study->status == EVD_IMPORTED_INCLUDED && i < study->arm_count; i++)
            if (review->analysis_count > 0 || study->arms[i].intervention.size_bytes > 0)
                sort_arm(&sorter, &study->arms[i], evd_imported_report_id(project, at, 0));
    }
    return sorter;
}

/* The outcomes that the form's list has no room for would otherwise wait to be sorted. */
static struct evd_outcome_sorting *sort_outcomes(const struct evd_imported_project *project,
                                                 const struct evd_review_data *data, struct evd_arena *arena) {
    const struct evd_form_data *form = evd_review_data_form(data, project->form);
    struct evd_outcome_sorting sorting = {
        .version = 1,
        .outcomes.items = EVD_NEW_ARRAY(arena, struct evd_name_assignment, project->review->outcome_count)};
    struct evd_uuid_map seen;
    evd_uuid_map_init(&seen, arena, project->review->outcome_count + 1);
    for (const struct evd_study_data *study = form == NULL ? NULL : form->studies; study != NULL; study = study->next)
        for (size_t i = 0; i < study->typed_outcome_count; i++) {
            const struct evd_term term = study->typed_outcomes[i];
            if (!evd_uuid_map_add(&seen, term.key)) continue;
            assert(sorting.outcomes.count < project->review->outcome_count);
            sorting.outcomes.items[sorting.outcomes.count++] =
                (struct evd_name_assignment){.name = term.name, .sorted_as = term.name};
        }
    return sorting.outcomes.count == 0 ? NULL : evd_arena_copy(arena, &sorting, sizeof sorting);
}

/* Definitions. */

static struct evd_texts only(struct evd_text text, struct evd_arena *arena) {
    return (struct evd_texts){evd_arena_copy(arena, &text, sizeof text), 1};
}

/* NULL if the form's list states the event. */
static struct evd_outcome_event *unlisted_event(const struct evd_imported_project *project,
                                                const struct evd_imported_outcome *outcome, struct evd_arena *arena) {
    const struct evd_question *list = project->mapping->first[EVD_MEASURE_LISTED_OUTCOME];
    for (size_t i = 0; list != NULL && i < list->options.count; i++) {
        const struct evd_question_option *option = &list->options.items[i];
        if (option->outcome != NULL && option->outcome->event != NULL &&
            evd_text_equal_ignoring_case(option->label, outcome->name))
            return NULL;
    }
    return evd_imported_event_of(outcome, arena);
}

static void exclude(const struct evd_imported_project *project, const struct evd_imported_analysis *given,
                    struct evd_analysis_definition *definition, struct evd_arena *arena) {
    definition->exclusions.items = EVD_NEW_ARRAY(arena, struct evd_analysis_exclusion, given->left_out_count);
    for (size_t i = 0; i < given->left_out_count && i < EVD_LIMIT_ANALYSIS_DECISIONS; i++)
        definition->exclusions.items[definition->exclusions.count++] = (struct evd_analysis_exclusion){
            .study = evd_imported_report_id(project, given->left_out[i], 0),
            .reason = EVD_TEXT("The imported review has its result only in another comparison")};
}

static struct evd_analysis_definition *definition_of(const struct evd_imported_project *project,
                                                     const struct evd_imported_analysis *given, bool judges_bias,
                                                     struct sorter *sorter) {
    struct evd_arena *arena = sorter->arena;
    struct evd_analysis_definition *definition = evd_arena_copy(arena, &given->definition, sizeof *definition);
    assert(given->outcome < project->review->outcome_count && given->subgroup_count <= EVD_LIMIT_ANALYSIS_NAMES);
    definition->name = evd_text_cut(definition->name, EVD_LIMIT_NAME_BYTES);
    definition->unit = evd_term_of(definition->unit, arena).name;
    definition->form = project->form;
    definition->bias_form = judges_bias ? project->form : evd_uuid_nil();
    definition->critical_risk = evd_name_of(EVD_CRITICAL_LEFT_OUT);
    definition->intervention = intervention_named(sorter, given->intervention);
    definition->comparator = intervention_named(sorter, given->comparator);
    definition->outcomes = only(evd_term_of(project->review->outcomes[given->outcome].name, arena).name, arena);
    definition->event = unlisted_event(project, &project->review->outcomes[given->outcome], arena);
    exclude(project, given, definition, arena);
    if (definition->times.count == 0) definition->times = only(EVD_TEXT(EVD_IMPORTED_NO_TIME), arena);
    if (given->subgroup_count == 0) return definition;
    definition->subgroups_within = evd_name_of(EVD_WITHIN_PARTICIPANTS);
    definition->subgroup_heading = EVD_TEXT(EVD_UNNAMED_GROUPING);
    definition->subgroups.items = EVD_NEW_ARRAY(arena, struct evd_listed_subgroup, given->subgroup_count);
    definition->subgroups.count = given->subgroup_count;
    for (size_t i = 0; i < given->subgroup_count; i++)
        definition->subgroups.items[i].name = evd_term_of(given->subgroups[i].name, arena).name;
    return definition;
}

/* Totals. */

static struct evd_imported_total total_of(const struct evd_meta_fit *fit) {
    if (fit->status != EVD_META_FITTED) return (struct evd_imported_total){0};
    return (struct evd_imported_total){
        .is_given = true, .estimate = fit->shown.estimate, .lower = fit->shown.lower, .upper = fit->shown.upper};
}

static struct evd_imported_total subtotal_of(const struct evd_meta_result *meta, struct evd_text name,
                                             struct evd_arena *scratch) {
    const struct evd_term wanted = evd_term_of(name, scratch);
    for (size_t i = 0; i < meta->subgroup_count; i++)
        if (evd_terms_equal(evd_term_of(meta->subgroups[i].name, scratch), wanted))
            return total_of(&meta->subgroups[i].fit);
    return (struct evd_imported_total){0};
}

static void add_total(struct evd_planned_analysis *planned, struct evd_compared_total total) {
    if (total.computed.is_given || total.published.is_given) planned->totals[planned->total_count++] = total;
}

static struct evd_text place_of(const struct evd_imported_analysis *given, struct evd_arena *arena) {
    return evd_names_join(EVD_TEXT("Analysis"), " ",
                          given->number.size_bytes > 0 ? given->number : given->definition.name, arena);
}

static void list_critical(struct evd_imported_project *project, const struct evd_pooling *pooling,
                          struct evd_arena *arena) {
    struct evd_name_list studies = {0};
    for (size_t i = 0; i < pooling->view.studies.count; i++)
        if (pooling->view.studies.items[i].has_critical_risk)
            evd_name_list_add(&studies, pooling->view.studies.items[i].label, arena);
    if (studies.count == 0) return;
    const struct evd_imported_omission omission = {
        .where = pooling->view.analysis->definition->name,
        .reason = evd_text_print(arena,
                                 "Results at critical risk of bias are imported, but not pooled: %s. The analysis "
                                 "can be set to include them.",
                                 evd_name_list_text(&studies, arena))};
    evd_imported_project_omit(project, omission, arena);
}

static struct evd_uuids excluded_studies(const struct evd_analysis_definition *definition, struct evd_arena *arena) {
    const struct evd_uuids studies = {EVD_NEW_ARRAY(arena, evd_uuid, definition->exclusions.count),
                                      definition->exclusions.count};
    for (size_t i = 0; i < studies.count; i++)
        studies.items[i] = definition->exclusions.items[i].study;
    return studies;
}

/* `given` has no subgroups and no published total for a proposed analysis. The result is in `scratch`. */
static const struct evd_pooling *add_analysis(struct evd_imported_project *project,
                                              struct evd_analysis_definition *definition,
                                              const struct evd_imported_analysis *given,
                                              const struct evd_review_data *data, struct evd_arena *arena,
                                              struct evd_arena *scratch) {
    const size_t at = project->plan.analyses.count++;
    struct evd_analysis *analysis = &project->plan.analyses.items[at];
    struct evd_planned_analysis *planned = &project->analyses[at];
    const bool has_number = evd_analysis_number_is_valid(given->number);
    *analysis = (struct evd_analysis){.id = evd_made_id("analysis", project->form, project->form, at),
                                      .version = 1,
                                      .definition = definition,
                                      .number = has_number ? given->number : ((struct evd_text){0}),
                                      .name_has_number = has_number,
                                      .imported_exclusions = excluded_studies(definition, arena),
                                      .is_correlation_assumed = definition->row_correlation.size_bytes > 0};
    *planned = (struct evd_planned_analysis){
        .number = given->number, .totals = EVD_NEW_ARRAY(arena, struct evd_compared_total, 1 + given->subgroup_count)};
    evd_arena_reset(scratch);
    const struct evd_pooling *pooling = evd_analysis_pool_unchecked(analysis, &project->plan, data, scratch);
    for (size_t i = 0; i < pooling->view.studies.count; i++)
        planned->study_count += pooling->view.studies.items[i].reason.size_bytes == 0;
    list_critical(project, pooling, arena);
    planned->row_count = pooling->view.rows.count;
    add_total(planned,
              (struct evd_compared_total){.computed = total_of(&pooling->meta.overall), .published = given->published});
    for (size_t i = 0; i < given->subgroup_count; i++)
        add_total(planned, (struct evd_compared_total){
                               .subgroup = definition->subgroups.items[i].name,
                               .computed = subtotal_of(&pooling->meta, given->subgroups[i].name, scratch),
                               .published = given->subgroups[i].published});
    return pooling;
}

/* Proposed analyses. */

static struct evd_text intervention_name(const struct evd_arm_sorting *sorting, struct evd_text id) {
    const struct evd_intervention *found = evd_intervention_find(sorting, id);
    return found == NULL ? EVD_TEXT("") : found->name;
}

/*
 * Adds the compared arms to the names of proposals that would otherwise share one, as several comparisons of one
 * outcome do.
 */
static void name_comparisons(const struct evd_analysis_proposals *proposals, struct evd_arena *arena) {
    const struct evd_analysis_proposal *items = proposals->proposals.items;
    bool is_shared[EVD_LIMIT_ANALYSES] = {false};
    assert(proposals->proposals.count <= EVD_LIMIT_ANALYSES);
    for (size_t i = 0; i < proposals->proposals.count; i++)
        for (size_t at = 0; at < i; at++)
            if (evd_text_equal(items[i].definition->name, items[at].definition->name))
                is_shared[i] = is_shared[at] = true;
    for (size_t i = 0; i < proposals->proposals.count; i++) {
        struct evd_analysis_definition *definition = items[i].definition;
        if (!is_shared[i]) continue;
        const struct evd_text arms =
            evd_names_join(intervention_name(proposals->sorting, definition->intervention), " v ",
                           intervention_name(proposals->sorting, definition->comparator), arena);
        definition->name = evd_text_cut(evd_names_join(definition->name, ": ", arms, arena), EVD_LIMIT_NAME_BYTES);
    }
}

static size_t outcome_index(const struct evd_imported_review *review, struct evd_text name) {
    size_t at = 0;
    while (at < review->outcome_count && !evd_text_equal_ignoring_case(review->outcomes[at].name, name))
        at++;
    return at;
}

/* The proposals break ties by ids, which differ from one preview to the next. */
static void order_as_in_file(const struct evd_imported_review *review, const struct evd_analysis_proposals *proposals) {
    struct evd_analysis_proposal *items = proposals->proposals.items;
    size_t places[EVD_LIMIT_ANALYSES];
    for (size_t i = 0; i < proposals->proposals.count; i++) {
        const struct evd_analysis_proposal own = items[i];
        const size_t place = outcome_index(review, own.definition->outcomes.items[0]) * EVD_END_OF_effect_measure +
                             (size_t)own.definition->measure.value;
        size_t at = i;
        for (; at > 0 && items[at - 1].study_count == own.study_count &&
               (places[at - 1] != place ? places[at - 1] > place
                                        : evd_text_compare(items[at - 1].definition->name, own.definition->name) > 0);
             at--) {
            items[at] = items[at - 1];
            places[at] = places[at - 1];
        }
        items[at] = own;
        places[at] = place;
    }
}

/* A baseline is neither a final score nor a change, and nor are counts that join an SMD. */
static bool is_score_of(const struct evd_imported_review *review, const struct evd_imported_result *result,
                        struct evd_text outcome) {
    const struct evd_imported_outcome *own = &review->outcomes[result->outcome];
    return evd_text_equal_ignoring_case(own->name, outcome) && !evd_imported_outcome_converts_counts(own) &&
           !evd_time_is_baseline(result->time);
}

static bool has_both_scores(const struct evd_imported_review *review, const struct evd_imported_study *study,
                            struct evd_text outcome) {
    bool has_change = false, has_other = false;
    for (size_t i = 0; i < study->result_count; i++) {
        const struct evd_imported_outcome *each = &review->outcomes[study->results[i].outcome];
        if (is_score_of(review, &study->results[i], outcome))
            *(each->score == EVD_SCORE_CHANGE ? &has_change : &has_other) = true;
    }
    return has_change && has_other;
}

/* Without a preference, each study that has a final score and a change would wait for a choice. */
static void prefer_score(struct evd_imported_project *project, struct evd_analysis_definition *definition,
                         struct evd_arena *arena) {
    const struct evd_imported_review *review = project->review;
    size_t at = 0;
    while (at < review->study_count && !has_both_scores(review, &review->studies[at], definition->outcomes.items[0]))
        at++;
    if (at == review->study_count) return;
    if (definition->score.value == 0) definition->score = evd_name_of(EVD_SCORE_FINAL);
    const struct evd_imported_omission omission = {
        .where = definition->name,
        .reason = evd_text_print(arena,
                                 "Where a study has final scores and changes, both are imported and the %s are "
                                 "pooled. The analysis can be set to the others.",
                                 definition->score.value == EVD_SCORE_FINAL ? "final scores" : "changes")};
    evd_imported_project_omit(project, omission, arena);
}

/* Are most of the outcome's results changes from baseline? */
static bool has_mostly_changes(const struct evd_imported_review *review, struct evd_text outcome) {
    int64_t lead = 0;
    for (const struct evd_imported_study *study = review->studies; study < review->studies + review->study_count;
         study++)
        for (size_t i = 0; study->status == EVD_IMPORTED_INCLUDED && i < study->result_count; i++) {
            const struct evd_imported_outcome *each = &review->outcomes[study->results[i].outcome];
            if (is_score_of(review, &study->results[i], outcome)) lead += each->score == EVD_SCORE_CHANGE ? 1 : -1;
        }
    return lead > 0;
}

/* A measure that a person chose replaces the proposed one, if the same numbers give both. */
static void choose_measure(const struct evd_imported_review *review, const struct evd_imported_outcome *outcome,
                           struct evd_analysis_definition *definition) {
    const struct evd_meta_measure_info *chosen = evd_effect_measure_info((int)outcome->measure),
                                       *proposed = evd_effect_measure_info(definition->measure.value);
    assert(proposed != NULL);
    if (chosen == NULL || chosen->source != proposed->source) return;
    definition->ratio_of_means = outcome->pools_ratio_of_means;
    if (chosen == proposed) return;
    const bool takes_changes = chosen->change_scores == EVD_CHANGES_APART && has_mostly_changes(review, outcome->name);
    definition->measure = evd_name_of((int)outcome->measure);
    definition->score = evd_name_of(takes_changes ? EVD_SCORE_CHANGE : EVD_NONE_OF_score_type);
}

static const struct evd_pooling *try_pooling(const struct evd_imported_project *project,
                                             struct evd_analysis_definition *definition,
                                             const struct evd_review_data *data, struct evd_arena *scratch) {
    evd_arena_reset(scratch);
    const struct evd_analysis *analysis = evd_arena_copy(
        scratch, &(struct evd_analysis){.version = 1, .definition = definition}, sizeof(struct evd_analysis));
    return evd_analysis_pool_unchecked(analysis, &project->plan, data, scratch);
}

/* Chooses all of a study's results. The analysis takes them only if they are different subgroups. */
static void combine_subgroups(const struct evd_imported_project *project, struct evd_analysis_definition *definition,
                              const struct evd_review_data *data, struct evd_arena *arena, struct evd_arena *scratch) {
    const struct evd_pooling *pooling = try_pooling(project, definition, data, scratch);
    struct evd_analysis_choice *choices = EVD_NEW_ARRAY(arena, struct evd_analysis_choice, pooling->view.studies.count);
    size_t count = 0;
    for (size_t i = 0; i < pooling->view.studies.count && count < EVD_LIMIT_ANALYSIS_DECISIONS; i++) {
        const struct evd_analysis_study *study = &pooling->view.studies.items[i];
        const struct evd_texts options = study->options;
        if (study->reason.size_bytes == 0 || options.count < 2 || options.count > EVD_LIMIT_ANALYSIS_NAMES) continue;
        choices[count] = (struct evd_analysis_choice){
            .study = study->id, .results = {EVD_NEW_ARRAY(arena, struct evd_text, options.count), options.count}};
        for (size_t at = 0; at < options.count; at++)
            choices[count].results.items[at] = evd_text_copy(arena, options.items[at]);
        count++;
    }
    if (count == 0) return;
    definition->choices.items = choices;
    definition->choices.count = count;
    pooling = try_pooling(project, definition, data, scratch);
    definition->choices.count = 0;
    for (size_t at = 0; at < count; at++)
        for (size_t i = 0; i < pooling->view.studies.count; i++) {
            const struct evd_analysis_study *study = &pooling->view.studies.items[i];
            if (!evd_uuid_equal(study->id, choices[at].study)) continue;
            if (study->reason.size_bytes == 0) choices[definition->choices.count++] = choices[at];
            break;
        }
}

/* Every result of the outcome gets a row, at the review's pooled time, or else at any but the baseline. */
static void correlate_rows(const struct evd_imported_review *review, struct evd_analysis_definition *definition,
                           struct evd_arena *arena) {
    struct evd_texts times = {EVD_NEW_ARRAY(arena, struct evd_text, EVD_LIMIT_ANALYSIS_NAMES), 0};
    struct evd_uuid_map seen;
    evd_uuid_map_init(&seen, arena, EVD_LIMIT_ANALYSIS_NAMES);
    for (const struct evd_imported_study *study = review->studies; study < review->studies + review->study_count;
         study++)
        for (size_t i = 0; i < study->result_count && times.count < EVD_LIMIT_ANALYSIS_NAMES; i++) {
            const struct evd_imported_result *result = &study->results[i];
            if (!evd_text_equal_ignoring_case(review->outcomes[result->outcome].name, definition->outcomes.items[0]) ||
                evd_time_is_baseline(result->time))
                continue;
            const struct evd_term time =
                evd_term_of(result->time.size_bytes > 0 ? result->time : EVD_TEXT(EVD_IMPORTED_NO_TIME), arena);
            if (evd_uuid_map_add(&seen, time.key)) times.items[times.count++] = time.name;
        }
    if (review->pooled_time.size_bytes > 0) times = only(review->pooled_time, arena);
    if (times.count > 0) definition->times = times;
    definition->experiments_apart = definition->three_level = true;
    definition->row_correlation = EVD_TEXT(EVD_IMPORTED_CORRELATION);
    definition->glmm = false;
}

static bool has_correlated_rows(const struct evd_imported_review *review, struct evd_text outcome) {
    for (size_t i = 0; i < review->outcome_count; i++)
        if (review->outcomes[i].has_correlated_rows && evd_text_equal_ignoring_case(review->outcomes[i].name, outcome))
            return true;
    return false;
}

static void add_proposed(struct evd_imported_project *project, struct evd_analysis_definition *definition,
                         const struct evd_review_data *data, struct evd_imported_losses *losses,
                         struct evd_arena *scratch) {
    static const struct evd_imported_analysis nothing_given;
    struct evd_arena *arena = losses->arena;
    const bool converts_counts = definition->conversions != NULL && definition->conversions->other_measures;
    for (size_t i = 0; i < project->review->outcome_count; i++) {
        const struct evd_imported_outcome *each = &project->review->outcomes[i];
        if (!evd_text_equal_ignoring_case(each->name, definition->outcomes.items[0])) continue;
        definition->neither_better |= each->is_neither_better;
        if (each->event != 0 && (int)each->estimate_type == definition->measure.value)
            definition->event = unlisted_event(project, each, arena);
        if (!converts_counts && !evd_imported_outcome_converts_counts(each))
            choose_measure(project->review, each, definition);
    }
    if (converts_counts && has_mostly_changes(project->review, definition->outcomes.items[0]))
        definition->score = evd_name_of(EVD_SCORE_CHANGE);
    evd_imported_convert_changes(project->review, definition, arena);
    prefer_score(project, definition, arena);
    if (has_correlated_rows(project->review, definition->outcomes.items[0]))
        correlate_rows(project->review, definition, arena);
    if (project->review->has_disjoint_subgroups) combine_subgroups(project, definition, data, arena, scratch);
    const struct evd_pooling *pooling = add_analysis(project, definition, &nothing_given, data, arena, scratch);
    evd_imported_losses_add(losses, definition, pooling);
}

static void list_unanalysed(struct evd_imported_project *project, bool has_proposals, struct evd_arena *arena) {
    const struct evd_imported_review *review = project->review;
    bool has_others = false;
    for (size_t i = 0; i < review->outcome_count; i++) {
        const struct evd_imported_omission omission = {
            .where = review->outcomes[i].name,
            .reason =
                EVD_TEXT("Its diagnostic counts are imported, but sensitivity and specificity are not pooled here. "
                         "Export the effect table, and pool them in a program such as R.")};
        if (review->outcomes[i].format != EVD_REPORTED_AS_DIAGNOSTIC)
            has_others = true;
        else if (outcome_index(review, omission.where) == i)
            evd_imported_project_omit(project, omission, arena);
    }
    const struct evd_imported_omission omission = {
        .where = EVD_TEXT("The results"),
        .reason = EVD_TEXT("They are imported, but give no analysis. That needs an arm and its control, or an "
                           "estimate with its interval or standard error.")};
    if (has_others && !has_proposals) evd_imported_project_omit(project, omission, arena);
}

/* The file's analyses. */

static void add_given(struct evd_imported_project *project, const struct evd_imported_analysis *given,
                      const struct evd_review_data *data, struct sorter *sorter, struct evd_imported_roles *roles,
                      struct evd_arena *scratch) {
    const struct evd_form_data *form = evd_review_data_form(data, project->form);
    struct evd_imported_omission omission = {.where = place_of(given, sorter->arena)};
    struct evd_errors errors;
    if (project->plan.analyses.count == EVD_LIMIT_ANALYSES || given->subgroup_count > EVD_LIMIT_ANALYSIS_NAMES) {
        omission.reason = EVD_TEXT("A project holds 200 analyses of up to 500 subgroups. Its results are imported.");
        evd_imported_project_omit(project, omission, sorter->arena);
        return;
    }
    struct evd_analysis_definition *definition =
        definition_of(project, given, form != NULL && form->tool_count > 0, sorter);
    evd_errors_init(&errors, scratch);
    evd_analysis_definition_check(definition, sorter->sorting, &errors);
    if (errors.count == 0) {
        const struct evd_pooling *pooling = add_analysis(project, definition, given, data, sorter->arena, scratch);
        evd_imported_role_propose(roles, project->review, given, pooling, scratch);
        return;
    }
    omission.reason = evd_names_join(EVD_TEXT("Its results are imported, but its settings cannot be stored."), " ",
                                     errors.items[0].message, scratch);
    evd_imported_project_omit(project, omission, sorter->arena);
}

void evd_imported_analyses_plan(struct evd_imported_project *project, const struct evd_review_data *data,
                                struct evd_arena *arena, struct evd_arena *scratch) {
    const struct evd_imported_review *review = project->review;
    struct sorter sorter = sort_arms(project, arena);
    struct evd_analysis_proposals proposals = {0};
    project->plan =
        (struct evd_analysis_plan){.seq = 1,
                                   .numbered_seq = 1,
                                   .sorting = sorter.sorting,
                                   .analyses.items = EVD_NEW_ARRAY(arena, struct evd_analysis, EVD_LIMIT_ANALYSES),
                                   .outcome_sorting = sort_outcomes(project, data, arena)};
    project->analyses = EVD_NEW_ARRAY(arena, struct evd_planned_analysis, EVD_LIMIT_ANALYSES);
    evd_imported_doubts_plan(review, project->form, arena, &project->plan);
    if (review->analysis_count == 0) {
        proposals = evd_imported_propose(project, data, arena);
        project->plan.sorting = proposals.sorting;
        evd_imported_convert_counts(review, &proposals, arena);
        for (size_t i = 0; i < proposals.proposals.count; i++) {
            struct evd_analysis_definition *definition = proposals.proposals.items[i].definition;
            if (has_correlated_rows(review, definition->outcomes.items[0])) /* its name has no one time */
                definition->name = evd_text_cut(definition->outcomes.items[0], EVD_LIMIT_NAME_BYTES);
        }
        name_comparisons(&proposals, arena);
        order_as_in_file(review, &proposals);
        if (review->comparison_count > 0) evd_imported_order_comparisons(review, &proposals, arena);
    }
    if (review->analysis_count == 0) list_unanalysed(project, proposals.proposals.count > 0, arena);
    project->plan.sorting->version = 1;
    struct evd_imported_losses losses;
    evd_imported_losses_init(&losses, arena);
    for (size_t i = 0; i < proposals.proposals.count; i++)
        add_proposed(project, proposals.proposals.items[i].definition, data, &losses, scratch);
    evd_imported_losses_list(&losses, project);
    struct evd_imported_roles roles = {0};
    evd_uuid_map_init(&roles.results, arena, EVD_LIMIT_ANALYSIS_ROWS);
    for (size_t i = 0; i < review->analysis_count; i++)
        add_given(project, &review->analyses[i], data, &sorter, &roles, scratch);
    if (review->analysis_count > 0) evd_imported_roles_finish(&roles, &project->plan);
}
