/* Applies an analysis to each pair of interventions, so that a network obeys the same rules as a forest plot. */
#include "evidenced/synthesis/domain/counts_themes_outside/network.h"

#include "evidenced/synthesis/domain/analysis/method.h"
#include "synthesis/domain/selection/restrictions.h"

#include <assert.h>

struct pair {
    const struct evd_intervention *sides[2];
};

struct run {
    const struct evd_analysis_definition *definition;
    const struct evd_analysis_plan *plan;
    const struct evd_review_data *data;
    struct evd_arena *arena, *scratch;
    struct evd_network network; /* at first with every study of the form, in its order */
    bool *is_listed;            /* parallel to those */
    struct pair pairs[EVD_NETWORK_MOST_PAIRS];
    size_t pair_count, comparison_count;
};

static const char too_large[] =
    "A network has at most 1,000 studies, 300 pairs of interventions and 10,000 comparisons.";

static bool is_pair(const struct evd_network_comparison *comparison, struct pair pair) {
    return comparison->sides[0] == pair.sides[0] && comparison->sides[1] == pair.sides[1];
}

/* In the order of the sorting, with the analysis's comparator last. */
static struct pair pair_of(const struct run *run, const struct evd_intervention *a, const struct evd_intervention *b) {
    const struct evd_text comparator = run->definition->comparator;
    const bool is_first = evd_text_equal(b->id, comparator) || (a < b && !evd_text_equal(a->id, comparator));
    return (struct pair){{is_first ? a : b, is_first ? b : a}};
}

/* False if there is no room. */
static bool add_comparison(struct run *run, struct evd_network_study *study, struct pair pair) {
    struct evd_network_comparison *added = &study->comparisons[study->count++];
    *added = (struct evd_network_comparison){.sides = {pair.sides[0], pair.sides[1]}};
    for (size_t i = 0; i < run->pair_count; i++)
        if (is_pair(added, run->pairs[i])) return true;
    if (run->pair_count == EVD_NETWORK_MOST_PAIRS) return false;
    run->pairs[run->pair_count++] = pair;
    return true;
}

/* Likewise. */
static bool add_study(struct run *run, const struct evd_sorted_arms *sorted, const struct evd_study_data *from) {
    const struct evd_intervention **own = EVD_NEW_ARRAY(run->scratch, const struct evd_intervention *, from->arm_count);
    size_t count = 0;
    for (size_t i = 0; i < from->arm_count; i++) {
        const struct evd_arm_assignment *assignment = evd_study_arm_assignment(sorted, from->id, &from->arms[i]);
        own[count] = assignment == NULL ? NULL : evd_intervention_find(run->plan->sorting, assignment->intervention);
        size_t first = 0;
        while (own[first] != own[count])
            first++;
        count += first == count && own[count] != NULL;
    }
    const size_t most = count < 2 ? 0 : count * (count - 1) / 2;
    run->comparison_count += most;
    if (run->comparison_count > EVD_NETWORK_MOST_COMPARISONS) return false;
    struct evd_network_study *study = &run->network.studies[run->network.count++];
    *study = (struct evd_network_study){.id = from->id,
                                        .label = from->label,
                                        .comparisons = EVD_NEW_ARRAY(run->arena, struct evd_network_comparison, most)};
    for (size_t i = 0; i < count; i++)
        for (size_t other = i + 1; other < count; other++)
            if (!add_comparison(run, study, pair_of(run, own[i], own[other]))) return false;
    return true;
}

static void take_row(const struct run *run, const struct evd_pooling *pooling, evd_uuid study,
                     struct evd_network_comparison *comparison) {
    size_t at = 0;
    while (at < pooling->meta.row_count && !evd_uuid_equal(pooling->meta.rows[at].study_id, study))
        at++;
    assert(at < pooling->meta.row_count); /* a study has a row or a reason */
    const struct evd_meta_row *row = &pooling->meta.rows[at];
    comparison->has_row = true;
    comparison->has_arms = row->experiment_count < 2 && row->data.kind != EVD_META_ESTIMATE;
    comparison->data = row->data;
    comparison->conversions = row->conversions;
    comparison->effect = pooling->meta.row_results[at].effect;
    comparison->time = evd_text_copy(run->arena, pooling->view.rows.items[at].time);
}

/* Peto's odds ratios of three arms do not add up, so a network has plain ones. */
static struct evd_analysis_definition definition_of(const struct evd_analysis_definition *stored) {
    struct evd_analysis_definition definition = *stored;
    definition.totals = evd_name_of(EVD_TOTALS_NONE);
    definition.moderators.count = definition.log_moderators.count = 0;
    definition.peto = definition.experiments_apart = definition.three_level = definition.results_apart = false;
    return definition;
}

static void pool_pair(struct run *run, struct evd_analysis analysis, struct pair pair) {
    const struct evd_arena_mark mark = evd_arena_mark(run->scratch);
    struct evd_analysis_definition definition = *run->definition;
    definition.intervention = pair.sides[0]->id;
    definition.comparator = pair.sides[1]->id;
    analysis.definition = &definition;
    const struct evd_pooling *pooling = evd_analysis_pool_totals(&analysis, run->plan, run->data, run->scratch);
    assert(pooling->view.studies.count == run->network.count);
    for (size_t i = 0; i < run->network.count; i++) {
        const struct evd_network_study *study = &run->network.studies[i];
        const struct evd_analysis_study *view = &pooling->view.studies.items[i];
        for (struct evd_network_comparison *each = study->comparisons; each < study->comparisons + study->count;
             each++) {
            if (!is_pair(each, pair)) continue;
            if (view->reason.size_bytes == 0)
                take_row(run, pooling, study->id, each);
            else
                each->note = evd_text_copy(run->arena, view->explanation);
            run->is_listed[i] |= each->has_row || view->is_finding;
        }
    }
    evd_arena_rewind(run->scratch, mark);
}

static bool states_changes(const struct evd_analysis_definition *definition, evd_uuid study) {
    for (size_t i = 0; i < definition->changes.count; i++)
        if (evd_uuid_is_nil(definition->changes.items[i].study) ||
            evd_uuid_equal(definition->changes.items[i].study, study))
            return true;
    return false;
}

/*
 * Holds back changes from baseline that have no stated direction. Changes alone need none, but they do once any pair in
 * the network has final scores.
 */
static void hold_back_undirected_changes(const struct run *run) {
    const struct evd_network_study *const end = run->network.studies + run->network.count;
    bool has_final_scores = false;
    for (const struct evd_network_study *study = run->network.studies; study < end; study++)
        for (size_t i = 0; i < study->count; i++)
            has_final_scores |= study->comparisons[i].has_row && !study->comparisons[i].data.is_change;
    for (const struct evd_network_study *study = run->network.studies; has_final_scores && study < end; study++)
        for (size_t i = 0; i < study->count; i++)
            if (study->comparisons[i].data.is_change && !states_changes(run->definition, study->id))
                study->comparisons[i].note =
                    EVD_TEXT("Gives changes from baseline. State their direction in the analysis.");
}

static const char *problem_of(const struct evd_analysis_definition *definition, const struct evd_form_data *form,
                              const struct evd_form_data *bias_form, struct evd_arena *scratch) {
    if (!evd_analysis_measure(definition)->has_comparator) return "A network needs an analysis that compares two arms.";
    if (evd_analysis_measure(definition)->is_normalised)
        return "A network needs another measure, such as SMD. Normalised mean differences against different controls "
               "do not add up.";
    if (definition->subgroups_within.value != 0) return "A network needs an analysis without subgroups within studies.";
    if (form == NULL) return NULL;
    const struct evd_restrictions restrictions =
        evd_restrictions_of(definition, evd_moderators_of(definition, form, bias_form, scratch));
    if (restrictions.are_of_arms || restrictions.are_of_results)
        return "A network needs an analysis that is restricted only by questions about the whole study.";
    return form->study_count > EVD_NETWORK_MOST_STUDIES ? too_large : NULL;
}

struct evd_network evd_network_of(const struct evd_analysis *analysis, const struct evd_analysis_plan *plan,
                                  const struct evd_review_data *data, struct evd_arena *arena,
                                  struct evd_arena *scratch) {
    assert(arena != scratch);
    const struct evd_analysis_definition definition = definition_of(analysis->definition);
    const struct evd_form_data *form = evd_review_data_form(data, definition.form);
    struct run run = {.definition = &definition, .plan = plan, .data = data, .arena = arena, .scratch = scratch};
    run.network.measure = evd_analysis_measure(&definition)->id;
    run.network.problem = problem_of(&definition, form, evd_review_data_form(data, definition.bias_form), scratch);
    // NOLINTNEXTLINE(clang-analyzer-core.StackAddressEscape): the network has no pointer to the definition
    if (run.network.problem != NULL || form == NULL) return run.network;
    const struct evd_sorted_arms sorted = evd_sorted_arms_of(plan, plan->sorting, scratch);
    run.network.studies = EVD_NEW_ARRAY(arena, struct evd_network_study, form->study_count);
    run.is_listed = EVD_NEW_ARRAY(scratch, bool, form->study_count);
    for (const struct evd_study_data *study = form->studies; study != NULL; study = study->next)
        if (!add_study(&run, &sorted, study)) return (struct evd_network){.problem = too_large};
    for (size_t i = 0; i < run.pair_count; i++)
        pool_pair(&run, *analysis, run.pairs[i]);
    size_t count = 0;
    for (size_t i = 0; i < run.network.count; i++)
        if (run.is_listed[i]) run.network.studies[count++] = run.network.studies[i];
    run.network.count = count;
    hold_back_undirected_changes(&run);
    for (size_t i = 0; i < count; i++)
        evd_network_study_settle(&run.network.studies[i], run.network.measure, scratch);
    // NOLINTNEXTLINE(clang-analyzer-core.StackAddressEscape): the network has no pointer to the definition
    return run.network;
}
