#include "evidenced/base/array.h"
#include "evidenced/base/table_key.h"
#include "evidenced/domain/overview/checklist.h"
#include "evidenced/records/keys.h"
#include "evidenced/synthesis/domain/analysis/follow_up.h"
#include "evidenced/synthesis/migrations/readers/composed.h"
#include "synthesis/domain/analysis/candidate.h"
#include "synthesis/domain/analysis/namesakes.h"
#include "synthesis/domain/analysis/risk.h"
#include "synthesis/domain/selection/doses.h"
#include "synthesis/domain/selection/placement.h"

#include <assert.h>
#include <math.h>

struct search {
    const struct evd_analysis_rules *rules;
    const struct evd_study_data *study;
    struct evd_placements placed;
    const struct evd_uuid_map *subgroups; /* NULL: all */
    bool parts_estimates; /* described estimates are several effects. Otherwise they are twins, and a person chooses */
    struct evd_uuid_map by_key;
    struct evd_uuid_map set_aside; /* what descriptions have left out: by subject, and by subject and arm */
    struct evd_candidates found;
};

static bool is_searched(const struct search *search, struct evd_subgroup subgroup) {
    return evd_uuid_map_get(search->subgroups, subgroup.term.key) != NULL;
}

static void set_other_arms_aside(const struct search *search) {
    for (size_t i = 0; i < search->study->arm_count; i++)
        search->placed.arms[i].is_elsewhere =
            search->placed.arms[i].side == EVD_SIDE_INTERVENTION &&
            !is_searched(search, evd_subgroup_of_arm(search->rules, &search->study->arms[i]));
}

bool evd_study_result_is_of_outcome(const struct evd_analysis_rules *rules, evd_uuid study,
                                    const struct evd_study_result *result) {
    return !result->is_blank && evd_analysis_has_outcome(rules, study, result->outcome);
}

static bool is_of_outcome(const struct search *search, const struct evd_study_result *result) {
    return evd_study_result_is_of_outcome(search->rules, search->study->id, result);
}

static bool is_in_subgroups(const struct search *search, const struct evd_study_result *result) {
    const struct evd_analysis_rules *rules = search->rules;
    if (search->subgroups == NULL || rules->split != EVD_SPLIT_RESULTS) return true;
    if (evd_analysis_splits_by_description(rules) && evd_result_is_of_comparator(rules, search->study->id, result))
        return true;
    struct evd_arena_mark mark = evd_arena_mark(rules->arena);
    bool is_in = is_searched(search, evd_subgroup_of_result(rules, search->study->id, result));
    evd_arena_rewind(rules->arena, mark);
    return is_in;
}

static bool uses_descriptions(const struct evd_analysis_rules *rules) {
    return rules->restrictions.are_of_results || evd_analysis_splits_by_description(rules);
}

static bool has_sides(const struct search *search, const bool has_side[]) {
    return has_side[EVD_SIDE_INTERVENTION] && (has_side[EVD_SIDE_COMPARATOR] || search->rules->measure->is_of_one_side);
}

static bool may_compare(const struct search *search) {
    bool has_side[EVD_SIDE_UNSORTED + 1] = {0};
    if (search->placed.arms == NULL) return true;
    for (size_t i = 0; i < search->study->arm_count; i++)
        has_side[search->placed.arms[i].side] = true;
    return has_sides(search, has_side) || has_side[EVD_SIDE_UNSORTED];
}

/* A correction under a later version of the form does not undo the search that came before it. */
static bool came_after_removal(const struct evd_study_data *study, const struct evd_glossary_entry *outcome) {
    return outcome->last_asked_seq < study->form_seq && outcome->dropped_ms != 0 &&
           outcome->dropped_ms <= study->first_final_ms;
}

/* Were its reviewers asked for one of the outcomes? Nobody was for imported data, unless the outcome came later. */
static bool was_sought(const struct search *search) {
    const struct evd_analysis_rules *rules = search->rules;
    const struct evd_study_data *study = search->study;
    for (size_t i = 0; i < rules->definition->outcomes.count; i++) {
        const struct evd_glossary_entry *listed = evd_glossary_find(rules->glossary, rules->named_outcomes[i].key);
        const int64_t since = listed == NULL ? 0 : listed->first_seq;
        if (listed != NULL && came_after_removal(study, listed)) continue;
        if (since <= study->form_seq && (!study->is_imported || since > 1)) return true;
    }
    /* The caller has found no result that is not blank. */
    for (size_t i = 0; i < study->result_count; i++)
        if (study->results[i].is_blank && evd_analysis_has_outcome(rules, study->id, study->results[i].outcome))
            return true;
    return false;
}

static struct evd_obstacle unsorted_arms(const struct search *search) {
    struct evd_obstacle unsorted = {.reason = EVD_UNPOOLED_UNSORTED_ARM};
    bool has_side[EVD_SIDE_UNSORTED + 1] = {0};
    for (size_t i = 0; search->placed.arms != NULL && i < search->study->arm_count; i++) {
        has_side[search->placed.arms[i].side] = true;
        if (search->placed.arms[i].side == EVD_SIDE_UNSORTED)
            evd_obstacle_add_name(&unsorted, search->study->arms[i].name, search->rules->arena);
    }
    return has_sides(search, has_side) ? ((struct evd_obstacle){0}) : unsorted;
}

/* "Not reported" counts towards reporting bias, so it is said only once the study's outcomes and arms are sorted. */
static struct evd_obstacle lack_of_outcome(const struct search *search) {
    const struct evd_study_data *study = search->study;
    struct evd_obstacle unsorted = {.reason = EVD_UNPOOLED_UNSORTED_OUTCOME};
    /* An estimate that is not kept may have arms that are not listed. */
    if (study->arm_count >= 2 && !may_compare(search))
        return (struct evd_obstacle){.reason = EVD_UNPOOLED_OTHER_COMPARISON};
    for (size_t i = 0; i < study->untaken_outcome_count; i++)
        if (evd_analysis_has_outcome(search->rules, study->id, study->untaken_outcomes[i]))
            return (struct evd_obstacle){.reason = EVD_UNPOOLED_NOT_TAKEN};
    for (size_t i = 0; i < study->typed_outcome_count; i++)
        if (!evd_sorted_name_find(&search->rules->names.outcomes, study->id, study->typed_outcomes[i]).is_sorted)
            evd_obstacle_add_name(&unsorted, study->typed_outcomes[i], search->rules->arena);
    if (unsorted.name_count > 0) return unsorted;
    const struct evd_obstacle namesake = evd_namesake_obstacle(search->rules, study);
    if (namesake.reason != EVD_POOLED) return namesake;
    if (!was_sought(search)) return (struct evd_obstacle){.reason = EVD_UNPOOLED_NOT_SOUGHT};
    unsorted = unsorted_arms(search);
    return unsorted.name_count > 0 ? unsorted : (struct evd_obstacle){.reason = EVD_UNPOOLED_NOT_REPORTED};
}

static struct evd_obstacle obstacle_of_results(const struct search *search) {
    const struct evd_study_data *study = search->study;
    struct evd_obstacle unsorted = {.reason = EVD_UNPOOLED_UNSORTED_ARM};
    bool reports = false, lacks_arm = false;
    for (size_t i = 0; i < study->result_count; i++) {
        const struct evd_study_arm *arms[] = {study->results[i].arm, study->results[i].comparator};
        if (!is_of_outcome(search, &study->results[i])) continue;
        reports |= search->rules->restrictions.are_of_results ||
                   evd_result_eligibility(&search->placed, &study->results[i]) != EVD_INELIGIBLE;
        lacks_arm |= arms[0] == NULL;
        for (size_t at = 0; at < 2 && search->placed.arms != NULL; at++)
            if (arms[at] != NULL && evd_placement_of(&search->placed, arms[at])->side == EVD_SIDE_UNSORTED)
                evd_obstacle_add_name(&unsorted, arms[at]->name, search->rules->arena);
    }
    if (unsorted.name_count > 0) return unsorted;
    if (!reports) return lack_of_outcome(search);
    return (struct evd_obstacle){.reason =
                                     lacks_arm || may_compare(search) ? EVD_POOLED : EVD_UNPOOLED_OTHER_COMPARISON};
}

/* A study that may be outside the restrictions is not one that failed to report the outcome. */
static struct evd_obstacle obstacle_of_study(const struct search *search) {
    const struct evd_obstacle own = obstacle_of_results(search);
    if (search->placed.eligibility == EVD_ELIGIBLE || own.reason == EVD_UNPOOLED_OTHER_COMPARISON) return own;
    if (search->placed.eligibility != EVD_INELIGIBLE && own.reason == EVD_UNPOOLED_NOT_SOUGHT) return own;
    return evd_obstacle_of_eligibility(search->rules, search->placed.eligibility);
}

/* The treated arms or their results of this eligibility for the outcome, as the names of an obstacle. */
static struct evd_obstacle reporting_arms(const struct search *search, enum evd_eligibility eligibility) {
    const struct evd_restrictions *restrictions = &search->rules->restrictions;
    struct evd_arena *arena = search->rules->arena;
    struct evd_obstacle arms = {0};
    for (size_t i = 0; (restrictions->are_of_arms || restrictions->are_of_results) && i < search->study->result_count;
         i++) {
        const struct evd_study_result *result = &search->study->results[i];
        const struct evd_study_arm *arm = evd_deciding_arm(&search->placed, result);
        const bool is_treated = arm == NULL ? restrictions->are_of_results
                                            : evd_placement_of(&search->placed, arm)->side == EVD_SIDE_INTERVENTION;
        if (!is_treated || !is_of_outcome(search, result) ||
            evd_result_eligibility(&search->placed, result) != eligibility)
            continue;
        struct evd_text name = arm == NULL || (arm->list == EVD_UNNAMED_ARMS && restrictions->are_of_results)
                                   ? evd_names_join(result->outcome.name, ", ", result->subgroup.term.name, arena)
                                   : evd_names_join(arm->experiment.term.name, ", ", arm->name.name, arena);
        if (restrictions->are_of_results) {
            if (evd_analysis_time_of_result(search->rules, search->study->id, result).status == EVD_TIME_EXCLUDED)
                continue;
            name = evd_names_join(name, ", ", result->description, arena);
        }
        evd_obstacle_add_name(&arms, evd_term_of(name, arena), arena);
        evd_checklist_add_id(&arms.subjects,
                             arm == NULL || restrictions->are_of_results ? result->key : arm->identity.key);
    }
    return arms;
}

/* Why a study that reports the outcome has no candidate. */
static struct evd_obstacle lack_of_candidates(const struct search *search) {
    if (search->subgroups != NULL) return (struct evd_obstacle){.reason = EVD_UNPOOLED_NOT_REPORTED};
    for (enum evd_eligibility each = EVD_ELIGIBLE; each <= EVD_INELIGIBLE; each++) {
        if (reporting_arms(search, each).name_count == 0) continue;
        if (each == EVD_ELIGIBLE) break;
        return evd_obstacle_of_eligibility(search->rules, each);
    }
    return (struct evd_obstacle){.reason = search->rules->measure->is_of_one_side ? EVD_UNPOOLED_NO_SIDE
                                                                                  : EVD_UNPOOLED_ONE_SIDE};
}

/* The results at other times are one candidate for each experiment, which only names those times. */
static evd_uuid key_of(const struct search *search, const struct evd_candidate *candidate) {
    const struct evd_study_result *result = candidate->first;
    const uintptr_t experiment[] = {candidate->spans_study ? SIZE_MAX : result->arm->list,
                                    (uintptr_t)candidate->stratum};
    struct evd_result_kind kind = evd_result_kind_of(result);
    if (result->type == EVD_RESULT_ESTIMATE && result->effect == 0 && !search->parts_estimates)
        kind.variant = evd_uuid_nil();
    const struct evd_text parts[] = {{(const char *)experiment, sizeof experiment}, {(const char *)&kind, sizeof kind}};
    return evd_table_key(parts, isinf(candidate->rank) ? 1 : EVD_COUNT_OF(parts));
}

static evd_uuid key_of_arm(evd_uuid subject, const struct evd_study_arm *arm) {
    return evd_made_id("setAside", subject, evd_uuid_nil(), (uintptr_t)arm);
}

static void add_result(struct search *search, const struct evd_study_result *result) {
    const bool is_wanted =
        evd_result_eligibility(&search->placed, result) == EVD_ELIGIBLE && is_in_subgroups(search, result);
    if (!is_wanted && !uses_descriptions(search->rules)) return;
    const struct evd_analysis_rules *rules = search->rules;
    const struct evd_analysed_time time = evd_analysis_time_of_result(rules, search->study->id, result);
    struct evd_candidate_member member = evd_candidate_member_of(result);
    struct evd_candidate wanted = {.first = result,
                                   .spans_study = result->arm == NULL || search->placed.arms == NULL,
                                   .has_row_per_result = rules->has_row_per_result,
                                   .study = search->study->id,
                                   .of_study = search->study,
                                   .time = time,
                                   .rank = time.status == EVD_TIME_COUNTS ? time.rank : INFINITY};
    if (!wanted.spans_study) {
        const struct evd_placement *own = evd_placement_of(&search->placed, result->arm);
        const struct evd_placement *other =
            result->comparator == NULL ? NULL : evd_placement_of(&search->placed, result->comparator);
        if (other == NULL ? !evd_placement_is_compared(own) || own->is_apart : !evd_placements_are_opposite(own, other))
            return;
        if (own->is_elsewhere || (other != NULL && other->is_elsewhere)) return;
        member.side = own->side;
        wanted.stratum = own->stratum;
        wanted.spans_study =
            other != NULL && (other->stratum != own->stratum || result->arm->list == EVD_UNNAMED_ARMS ||
                              result->arm->list != result->comparator->list);
    }
    evd_uuid key = wanted.subject = key_of(search, &wanted);
    if (!is_wanted) {
        evd_uuid_map_put(&search->set_aside, key, search);
        evd_uuid_map_put(&search->set_aside, key_of_arm(key, result->arm), search);
        return;
    }
    if (evd_study_result_is_whole_estimate(result) && !isinf(wanted.rank))
        key = evd_made_id("estimate", key, evd_uuid_nil(), (uint64_t)(result - search->study->results));
    struct evd_candidate *candidate = evd_uuid_map_get(&search->by_key, key);
    if (candidate == NULL) {
        candidate = search->found.items[search->found.count++] = evd_arena_copy(rules->arena, &wanted, sizeof wanted);
        evd_uuid_map_put(&search->by_key, key, candidate);
    }
    struct evd_candidate_member **end =
        candidate->members == NULL ? &candidate->members : &candidate->last_member->next;
    candidate->last_member = *end = evd_arena_copy(rules->arena, &member, sizeof member);
}

struct evd_text evd_study_result_kind(const struct evd_study_result *result, struct evd_arena *arena) {
    static const char *const kinds[] = {[EVD_RESULT_DICHOTOMOUS] = "events",
                                        [EVD_RESULT_CONTINUOUS] = "means",
                                        [EVD_RESULT_MEDIAN] = "medians",
                                        [EVD_RESULT_RATE] = "events per person-time",
                                        [EVD_RESULT_ESTIMATE] = "reported",
                                        [EVD_RESULT_PROPORTION] = "proportion in one group",
                                        [EVD_RESULT_INCIDENCE] = "rate in one group",
                                        [EVD_RESULT_CORRELATION] = "correlation",
                                        [EVD_RESULT_DIAGNOSTIC] = "diagnostic counts"};
    const struct evd_text measure =
        result->estimate_flag != NULL
            ? evd_text_from(evd_meta_measure_of_estimate(evd_text_from(result->estimate_flag))->name)
            : evd_name_text(&evd_names_effect_measure, evd_name_of(result->estimate_type));
    return evd_names_join(evd_text_from(kinds[result->type]), " ", measure, arena);
}

/* Stored choices name a candidate by its label, so this wording is part of the stored format. */
void evd_candidate_describe(struct evd_candidate *candidate, struct evd_arena *arena) {
    const struct evd_study_result *result = candidate->first;
    const struct evd_text none = EVD_TEXT(""), dose = candidate->has_other_doses ? candidate->dose->name.name : none;
    candidate->name = evd_names_join(result->subgroup.term.name, ", ",
                                     candidate->stratum == NULL ? none : candidate->stratum->name.name, arena);
    const struct evd_text parts[] = {result->outcome.name,
                                     result->time.name,
                                     candidate->name,
                                     evd_study_result_kind(result, arena),
                                     result->comparator == NULL ? dose
                                                                : evd_names_join(result->arm->name.name, " v ",
                                                                                 result->comparator->name.name, arena),
                                     result->unit.name,
                                     evd_name_text(&evd_names_score_type, evd_name_of(result->score)),
                                     candidate->description};
    enum { TIME_PART = 1 };
    for (size_t i = 0; i < EVD_COUNT_OF(parts); i++) {
        candidate->label = evd_names_join(candidate->label, ", ", parts[i], arena);
        if (i != TIME_PART || !evd_time_is_unstated(parts[i]))
            candidate->shown_as = evd_names_join(candidate->shown_as, ", ", parts[i], arena);
    }
}

static bool reports_outcome(const struct search *search, const struct evd_study_arm *arm) {
    for (size_t i = 0; i < search->study->result_count; i++)
        if (search->study->results[i].arm == arm && is_of_outcome(search, &search->study->results[i])) return true;
    return false;
}

/* Where each of several controls is compared with the treatments, it has an effect of its own. */
static bool is_in_other_effect(const struct search *search, const struct evd_candidate *candidate,
                               const struct evd_study_arm *arm) {
    const struct evd_text time = evd_time_without_effect(candidate->first->time.name);
    const struct evd_study_data *study = search->study;
    for (const struct evd_study_result *each = study->results; each < study->results + study->result_count; each++)
        if (each->arm == arm && evd_terms_equal(each->outcome, candidate->first->outcome) &&
            evd_terms_equal(each->unit, candidate->first->unit) &&
            (!evd_terms_equal(each->time, candidate->first->time) || each->effect != candidate->first->effect) &&
            evd_text_equal(evd_time_without_effect(each->time.name), time))
            return true;
    return false;
}

static void find_missing_arms(const struct search *search, struct evd_candidate *candidate) {
    if (candidate->spans_study || candidate->first->comparator != NULL) return;
    for (size_t i = 0; i < search->study->arm_count; i++) {
        const struct evd_study_arm *arm = &search->study->arms[i];
        const struct evd_placement *placement = &search->placed.arms[i];
        if (!evd_placement_is_compared(placement) || arm->list != candidate->first->arm->list) continue;
        if ((placement->is_elsewhere && !placement->is_apart) || placement->eligibility != EVD_ELIGIBLE) continue;
        if (candidate->dose != NULL && placement->side == EVD_SIDE_INTERVENTION && !placement->is_apart) continue;
        /* An experiment with another control is only missed where it has this outcome. */
        if (placement->is_apart && !placement->is_unlinked && !reports_outcome(search, arm)) continue;
        bool is_missing = placement->is_apart ? placement->side == EVD_SIDE_INTERVENTION || placement->is_unlinked
                                              : placement->stratum == candidate->stratum;
        for (const struct evd_candidate_member *member = candidate->members; member != NULL; member = member->next)
            is_missing &= member->result->arm != arm;
        if (uses_descriptions(search->rules))
            is_missing &= evd_uuid_map_get(&search->set_aside, key_of_arm(candidate->subject, arm)) == NULL;
        if (is_missing && placement->side == EVD_SIDE_COMPARATOR && !placement->is_apart &&
            search->rules->has_row_per_result)
            is_missing = !is_in_other_effect(search, candidate, arm);
        if (!is_missing) continue;
        candidate->missing_arms = evd_names_join(candidate->missing_arms, ", ", arm->name.name, search->rules->arena);
        evd_checklist_add_id(&candidate->missing_arm_keys, arm->identity.key);
    }
}

/* An experiment that only shares the comparator, such as another drug against its vehicle, is not missed. */
static bool is_other_experiment(const struct search *search, const struct evd_candidate *candidate) {
    if (candidate->spans_study || search->rules->measure->is_of_one_side) return false;
    const struct evd_study_arm *arm = candidate->first->arm;
    bool is_of_some_arms = search->subgroups != NULL && search->rules->split == EVD_SPLIT_ARMS;
    for (size_t i = 0; i < search->study->arm_count; i++) {
        const struct evd_placement *other = &search->placed.arms[i];
        if (is_of_some_arms &&
            (other->is_elsewhere || other->eligibility != EVD_ELIGIBLE || other->stratum != candidate->stratum))
            continue;
        if (search->study->arms[i].list == arm->list &&
            evd_placements_are_opposite(other, evd_placement_of(&search->placed, arm)))
            return false;
    }
    return true;
}

/* NULL if it has only the comparator's numbers. */
static const struct evd_study_result *treated_result(const struct evd_candidate *candidate) {
    for (const struct evd_candidate_member *each = candidate->members; each != NULL; each = each->next)
        if (each->side == EVD_SIDE_INTERVENTION || each->result->comparator != NULL) return each->result;
    return NULL;
}

/* A control's result leaves with the results that it serves. */
static bool serves_only_set_aside(const struct search *search, const struct evd_candidate *candidate) {
    return uses_descriptions(search->rules) && treated_result(candidate) == NULL &&
           evd_uuid_map_get(&search->set_aside, candidate->subject) != NULL;
}

static bool has_change_on_lower_scale(const struct search *search) {
    int within = search->rules->definition->subgroups_within.value;
    if (within != EVD_WITHIN_SCALE && within != EVD_WITHIN_OUTCOME) return false;
    for (size_t i = 0; i < search->study->result_count; i++) {
        const struct evd_study_result *each = &search->study->results[i];
        if (each->score == EVD_SCORE_CHANGE && is_of_outcome(search, each) &&
            evd_analysis_direction(search->rules, each) == EVD_BENEFIT_LOWER)
            return true;
    }
    return false;
}

/* An arm's described rows were once taken for repeats, so the study's other results were pooled instead. */
static bool was_repeat(const struct evd_candidate *own, struct evd_candidates all) {
    const struct evd_study_result *result = own->first;
    if (result->type == EVD_RESULT_ESTIMATE || result->effect != 0 || evd_uuid_is_nil(result->variant)) return false;
    for (size_t i = 0; i < all.count; i++) {
        struct evd_result_kind other = evd_result_kind_of(all.items[i]->first), kind = evd_result_kind_of(result);
        if (evd_uuid_equal(other.variant, kind.variant) || !evd_candidates_overlap(own, all.items[i])) continue;
        other.variant = kind.variant;
        if (memcmp(&other, &kind, sizeof kind) == 0) return true;
    }
    return false;
}

static struct evd_candidates find_all(const struct evd_analysis_rules *rules, const struct evd_study_data *study,
                                      const struct evd_uuid_map *subgroups, bool parts_estimates) {
    struct search search = {.rules = rules,
                            .study = study,
                            .placed = evd_placements_of(rules, study),
                            .subgroups = subgroups,
                            .parts_estimates = parts_estimates};
    if (search.placed.arms != NULL && subgroups != NULL && rules->split == EVD_SPLIT_ARMS)
        set_other_arms_aside(&search);
    search.found.obstacle = obstacle_of_study(&search);
    if (search.found.obstacle.reason != EVD_POOLED) return search.found;
    search.found.items = EVD_NEW_ARRAY(rules->arena, struct evd_candidate *, study->result_count);
    evd_uuid_map_init(&search.by_key, rules->arena, study->result_count);
    if (uses_descriptions(rules)) evd_uuid_map_init(&search.set_aside, rules->arena, study->result_count);
    for (size_t i = 0; i < study->result_count; i++)
        if (is_of_outcome(&search, &study->results[i])) add_result(&search, &study->results[i]);
    if (search.found.count > EVD_LIMIT_ANALYSIS_ROWS)
        return (struct evd_candidates){.obstacle.reason = EVD_UNPOOLED_TOO_MANY};
    struct evd_candidates kept = {.items = search.found.items};
    for (size_t i = 0; i < search.found.count; i++)
        if (!is_other_experiment(&search, search.found.items[i]) &&
            !serves_only_set_aside(&search, search.found.items[i]))
            kept.items[kept.count++] = search.found.items[i];
    if (rules->has_row_per_result) kept = evd_candidates_by_dose(kept, &search.placed);
    if (kept.obstacle.reason != EVD_POOLED) return kept;
    const bool has_lower_scale = has_change_on_lower_scale(&search);
    for (size_t i = 0; i < kept.count; i++) {
        struct evd_candidate *candidate = kept.items[i];
        candidate->participants = evd_analysis_participants(rules, candidate->first);
        const struct evd_study_result *treated = treated_result(candidate);
        candidate->description = (treated != NULL ? treated : candidate->first)->description;
        evd_candidate_describe(candidate, rules->arena);
        candidate->is_beside_lower_scale = has_lower_scale;
        candidate->is_bare_twin =
            !rules->has_row_per_result && !uses_descriptions(rules) && was_repeat(candidate, kept);
        const bool is_left_out = rules->definition->critical_risk.value == EVD_CRITICAL_LEFT_OUT &&
                                 !isinf(candidate->rank) && evd_candidate_is_critical(rules, candidate);
        evd_candidate_derive(candidate, rules);
        if (is_left_out) candidate->obstacle = (struct evd_obstacle){.reason = EVD_UNPOOLED_CRITICAL_RISK};
        if (candidate->obstacle.reason == EVD_POOLED) find_missing_arms(&search, candidate);
    }
    evd_candidates_label_estimates(kept, rules->arena);
    if (kept.count == 0)
        kept.obstacle = lack_of_candidates(&search);
    else if (subgroups == NULL)
        kept.unanswered = reporting_arms(&search, EVD_ELIGIBILITY_UNANSWERED);
    return kept;
}

/* Among correlated rows each described estimate counts, unless a person chose one of them while they were twins. */
struct evd_candidates evd_candidates_find(const struct evd_analysis_rules *rules, const struct evd_study_data *study,
                                          const struct evd_uuid_map *subgroups) {
    const struct evd_analysis_choice *choice = evd_analysis_choice_of(rules->definition, study->id);
    if (!rules->has_row_per_result || choice == NULL)
        return find_all(rules, study, subgroups, rules->has_row_per_result);
    const struct evd_candidates twins = find_all(rules, study, subgroups, false);
    for (size_t i = 0; i < twins.count; i++)
        if (twins.items[i]->has_twin && evd_candidate_was_chosen_undescribed(twins.items[i], choice, rules->arena))
            return twins;
    return find_all(rules, study, subgroups, true);
}
