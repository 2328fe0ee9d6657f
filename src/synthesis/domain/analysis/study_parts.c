#include "synthesis/domain/analysis/study_parts.h"

#include "evidenced/domain/overview/checklist.h"
#include "synthesis/domain/conversion/candidates.h"
#include "synthesis/domain/selection/placement.h"

#include <assert.h>

enum { MOST_SUBGROUPS = 200 }; /* of one study, whose results are searched again for each */

struct division {
    const struct evd_analysis_rules *rules;
    const struct evd_study_data *study;
    struct evd_analysis_study *view;
    struct evd_study_parts parts;
    struct evd_study_part *missed; /* those with an obstacle that nobody chose */
    size_t missed_count;
    bool has_unlisted;
};

/* Keeps the selected ones, or sets the obstacle. */
static struct evd_candidates selected_among(struct evd_candidates found, const struct evd_analysis_rules *rules,
                                            struct evd_analysis_study *view) {
    struct evd_candidates kept = {.items = found.items, .obstacle = evd_candidates_select(found, rules, view)};
    kept.unused = EVD_NEW_ARRAY(rules->arena, struct evd_candidate *, found.count);
    for (size_t i = 0; kept.obstacle.reason == EVD_POOLED && i < found.count; i++) {
        if (found.items[i]->is_unused) kept.unused[kept.unused_count++] = found.items[i];
        if (found.items[i]->is_selected) kept.items[kept.count++] = found.items[i];
    }
    return kept;
}

static struct evd_candidates select_in(const struct division *division, const struct evd_study_part *parts,
                                       size_t count, struct evd_analysis_study *view) {
    struct evd_uuid_map subgroups;
    evd_uuid_map_init(&subgroups, division->rules->arena, count);
    for (size_t i = 0; i < count; i++)
        evd_uuid_map_put(&subgroups, parts[i].subgroup.term.key, &subgroups);
    return selected_among(evd_candidates_find(division->rules, division->study, &subgroups), division->rules, view);
}

/* The subgroups that the study may have a part in, each once. */
static size_t list_subgroups(const struct division *division, struct evd_study_part **ret_parts) {
    const struct evd_analysis_rules *rules = division->rules;
    const struct evd_study_data *study = division->study;
    bool is_by_arm = rules->split == EVD_SPLIT_ARMS;
    const bool is_by_description = evd_analysis_splits_by_description(rules),
               needs_time = is_by_description || rules->definition->subgroups_within.value == EVD_WITHIN_TIME;
    size_t most = is_by_arm ? study->arm_count : study->result_count, count = 0;
    struct evd_study_part *parts = *ret_parts = EVD_NEW_ARRAY(rules->arena, struct evd_study_part, most);
    struct evd_uuid_map seen;
    evd_uuid_map_init(&seen, rules->arena, most + 1);
    for (size_t i = 0; i < most; i++) {
        if (is_by_arm ? evd_arm_side(rules, study->id, &study->arms[i]) != EVD_SIDE_INTERVENTION
                      : !evd_study_result_is_of_outcome(rules, study->id, &study->results[i]))
            continue;
        if (is_by_description && evd_result_is_of_comparator(rules, study->id, &study->results[i])) continue;
        if (needs_time && evd_analysis_time_of_result(rules, study->id, &study->results[i]).status != EVD_TIME_COUNTS)
            continue;
        const struct evd_subgroup subgroup = is_by_arm ? evd_subgroup_of_arm(rules, &study->arms[i])
                                                       : evd_subgroup_of_result(rules, study->id, &study->results[i]);
        if (evd_uuid_map_add(&seen, subgroup.term.key)) parts[count++].subgroup = subgroup;
    }
    return count;
}

static bool is_shown(const struct division *division, const struct evd_study_part *part) {
    return !division->rules->definition->only_listed_subgroups || part->subgroup.listed != EVD_NOT_LISTED;
}

static void add_part(struct division *division, struct evd_study_part part) {
    division->has_unlisted |= !is_shown(division, &part);
    if (!is_shown(division, &part)) return;
    part.selected = select_in(division, &part, 1, division->view);
    if (part.selected.count > 0)
        division->parts.items[division->parts.count++] = part;
    else if (evd_obstacle_is_finding(part.selected.obstacle))
        division->missed[division->missed_count++] = part;
}

static bool is_in_some_part(const struct evd_candidate *candidate, const struct evd_study_parts *parts) {
    for (size_t i = 0; i < parts->count; i++)
        for (size_t at = 0; at < parts->items[i].selected.count; at++)
            if (evd_candidates_compete(candidate, parts->items[i].selected.items[at])) return true;
    return false;
}

/* The result for all participants stands in where an experiment gives none for a subgroup. Returns all of these. */
static struct evd_candidates add_everybody(struct division *division, struct evd_study_part part) {
    struct evd_analysis_study unused = {.id = division->study->id};
    const struct evd_candidates everybody = select_in(division, &part, 1, &unused);
    const struct evd_study_parts named = division->parts;
    bool is_needed = named.count == 0;
    for (size_t i = 0; i < everybody.count; i++)
        is_needed |= !is_in_some_part(everybody.items[i], &named);
    if (is_needed) add_part(division, part);
    if (division->parts.count == named.count) return everybody;
    struct evd_candidates *added = &division->parts.items[named.count].selected;
    size_t count = 0;
    for (size_t i = 0; i < added->count; i++)
        if (!is_in_some_part(added->items[i], &named)) added->items[count++] = added->items[i];
    added->count = count;
    return everybody;
}

static void note_missed(const struct division *division) {
    struct evd_arena *arena = division->rules->arena;
    for (size_t i = 0; i < division->missed_count; i++) {
        const struct evd_study_part *part = &division->missed[i];
        evd_analysis_study_warn(division->view, "notInSubgroup", part->subgroup.term.key, "Not in the subgroup",
                                part->subgroup.term.name, arena);
        evd_analysis_study_explain(division->view, part->selected.obstacle, division->rules);
    }
}

static struct evd_obstacle obstacle_of(const struct division *division, struct evd_candidates whole) {
    if (division->missed_count > 0) return division->missed[0].selected.obstacle;
    const struct evd_obstacle of_whole =
        evd_candidates_select(whole, division->rules, &(struct evd_analysis_study){.id = division->study->id});
    return division->has_unlisted || of_whole.reason == EVD_POOLED
               ? ((struct evd_obstacle){.reason = EVD_UNPOOLED_OTHER_SUBGROUP})
               : of_whole;
}

static void combine_arms(struct division *division) {
    struct evd_study_parts *parts = &division->parts;
    parts->combined = select_in(division, parts->items, parts->count, division->view);
    parts->overlap = parts->combined.count > 0 ? EVD_OVERLAP_NONE : EVD_OVERLAP_PARTICIPANTS;
}

static struct evd_obstacle divide(struct division *division, struct evd_candidates whole) {
    const struct evd_analysis_rules *rules = division->rules;
    bool is_of_participants = rules->definition->subgroups_within.value == EVD_WITHIN_PARTICIPANTS;
    struct evd_study_part *possible, *unstated = NULL;
    struct evd_candidates everybody = {0};
    size_t count = list_subgroups(division, &possible);
    if (count > MOST_SUBGROUPS) return (struct evd_obstacle){.reason = EVD_UNPOOLED_TOO_MANY_SUBGROUPS};
    division->parts.items = EVD_NEW_ARRAY(rules->arena, struct evd_study_part, count);
    division->missed = EVD_NEW_ARRAY(rules->arena, struct evd_study_part, count);
    const evd_uuid of_everybody = evd_subgroup_named(rules, (struct evd_term){0}).term.key;
    for (size_t i = 0; i < count; i++)
        if (is_of_participants && evd_uuid_equal(possible[i].subgroup.term.key, of_everybody))
            unstated = &possible[i];
        else
            add_part(division, possible[i]);
    if (unstated != NULL) everybody = add_everybody(division, *unstated);
    if (division->parts.count == 0) return obstacle_of(division, whole);
    note_missed(division);
    if (rules->definition->subgroups_within.value == EVD_WITHIN_TIME)
        evd_candidates_note_unsorted_times(whole, division->view, rules);
    evd_study_parts_separate(&division->parts, everybody, rules, division->view);
    if (division->parts.overlap == EVD_OVERLAP_CONTROL &&
        rules->definition->shared_control.value == EVD_SHARED_CONTROL_COMBINED)
        combine_arms(division);
    return (struct evd_obstacle){0};
}

static bool has_chosen(const struct evd_study_parts *parts, const struct evd_analysis_choice *choice, size_t chosen,
                       struct evd_arena *arena) {
    for (size_t i = 0; i < parts->count; i++)
        for (size_t at = 0; at < parts->items[i].selected.count; at++)
            if (evd_candidate_is_choice(parts->items[i].selected.items[at], choice, chosen, arena)) return true;
    return false;
}

static void note_stale_choice(const struct division *division) {
    const struct evd_analysis_choice *choice = evd_analysis_choice_of(division->rules->definition, division->study->id);
    for (size_t i = 0; choice != NULL && i < choice->results.count; i++)
        if (!has_chosen(&division->parts, choice, i, division->rules->arena))
            evd_analysis_study_warn(division->view, "staleChoice",
                                    i < choice->ids.count && !evd_uuid_is_nil(choice->ids.items[i].id)
                                        ? choice->ids.items[i].id
                                        : evd_checklist_fact(choice->results.items[i]),
                                    "The result that was chosen no longer applies:", choice->results.items[i],
                                    division->rules->arena);
}

struct evd_study_parts evd_study_parts_of(const struct evd_analysis_rules *rules, const struct evd_study_data *study,
                                          struct evd_candidates whole, struct evd_analysis_study *view) {
    struct division division = {.rules = rules, .study = study, .view = view};
    struct evd_obstacle obstacle = whole.obstacle;
    if (obstacle.reason == EVD_POOLED && rules->split != EVD_SPLIT_NONE) {
        obstacle = divide(&division, whole);
    } else if (obstacle.reason == EVD_POOLED) {
        const struct evd_study_part part = {.selected = selected_among(whole, rules, view)};
        division.parts =
            (struct evd_study_parts){.items = evd_arena_copy(rules->arena, &part, sizeof part), .count = 1};
        obstacle = part.selected.obstacle;
    }
    if (obstacle.reason == EVD_POOLED) obstacle = evd_study_parts_check_signs(&division.parts, rules, view);
    if (obstacle.reason != EVD_POOLED) {
        evd_analysis_study_omit(view, obstacle, rules);
        return (struct evd_study_parts){0};
    }
    assert(division.parts.count > 0);
    if (rules->has_row_per_result && !rules->is_correlated)
        evd_study_parts_make_independent(&division.parts, rules, view);
    note_stale_choice(&division);
    return division.parts;
}
