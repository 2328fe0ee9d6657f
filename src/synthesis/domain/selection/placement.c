#include "synthesis/domain/selection/placement.h"

#include <assert.h>

struct evd_placement *evd_placement_of(const struct evd_placements *placed, const struct evd_study_arm *arm) {
    assert(arm >= placed->study->arms && arm < placed->study->arms + placed->study->arm_count);
    return &placed->arms[arm - placed->study->arms];
}

enum evd_side evd_arm_side(const struct evd_analysis_rules *rules, evd_uuid study, const struct evd_study_arm *arm) {
    const struct evd_analysis_definition *definition = rules->definition;
    const struct evd_arm_assignment *sorted = evd_study_arm_assignment(&rules->arms, study, arm);
    if (sorted == NULL) return arm->is_sham ? EVD_SIDE_NEITHER : EVD_SIDE_UNSORTED;
    if (evd_text_equal(sorted->intervention, definition->intervention)) return EVD_SIDE_INTERVENTION;
    if (!rules->measure->has_comparator) return EVD_SIDE_NEITHER;
    return evd_text_equal(sorted->intervention, definition->comparator) ? EVD_SIDE_COMPARATOR : EVD_SIDE_NEITHER;
}

bool evd_placement_is_compared(const struct evd_placement *placement) {
    return placement->side < EVD_SIDE_NEITHER;
}

bool evd_placements_are_opposite(const struct evd_placement *a, const struct evd_placement *b) {
    return evd_placement_is_compared(a) && evd_placement_is_compared(b) && a->side != b->side;
}

/*
 * Takes a sham out of the comparator if its own arms have a real control there. It can land there because one paper's
 * sham may have the name of another paper's control.
 */
static void set_shams_aside(const struct evd_placements *placed) {
    const struct evd_study_arm *arms = placed->study->arms;
    for (size_t i = 0; i < placed->study->arm_count; i++) {
        if (arms[i].sham == NULL || arms[i].is_sham || placed->arms[i].side == EVD_SIDE_NEITHER) continue;
        struct evd_placement *sham = evd_placement_of(placed, arms[i].sham);
        for (size_t at = 0; at < placed->study->arm_count && sham->side == EVD_SIDE_COMPARATOR; at++)
            if (placed->arms[at].side == EVD_SIDE_COMPARATOR && !arms[at].is_sham && arms[at].list == arms[i].list)
                sham->side = EVD_SIDE_NEITHER;
    }
}

/* A control is compared with its sham where an analysis asks for the effect of the disease model. */
static const struct evd_study_arm *named_comparator(const struct evd_placements *placed, size_t at) {
    const struct evd_study_arm *arm = &placed->study->arms[at];
    const bool faces_sham = arm->is_control && arm->sham != NULL &&
                            evd_placements_are_opposite(&placed->arms[at], evd_placement_of(placed, arm->sham));
    return faces_sham ? arm->sham : arm->control;
}

/*
 * One list of arms holds several experiments if they name different controls. A control and the arms that name it are
 * a stratum. A treatment that names no control joins the only stratum. A control that nobody names does not,
 * and a treatment that names itself has no control.
 */
static void place_arms(const struct evd_placements *placed) {
    const struct evd_study_arm *arms = placed->study->arms;
    struct evd_placement *of = placed->arms;
    size_t count = placed->study->arm_count;
    for (size_t i = 0; i < count; i++)
        of[i] = (struct evd_placement){.side = evd_arm_side(placed->rules, placed->study->id, &arms[i])};
    set_shams_aside(placed);
    for (size_t i = 0; i < count; i++)
        of[i].stratum = named_comparator(placed, i);
    for (size_t i = 0; i < count; i++) {
        const struct evd_study_arm *comparator = named_comparator(placed, i);
        if (comparator == NULL) continue;
        struct evd_placement *named = evd_placement_of(placed, comparator);
        if (named->stratum == NULL || evd_placements_are_opposite(&of[i], named)) named->stratum = comparator;
    }
    for (size_t i = 0; i < count; i++)
        for (size_t j = 0; j < count; j++)
            of[i].is_matched |= arms[i].list == arms[j].list && of[i].stratum == of[j].stratum &&
                                evd_placements_are_opposite(&of[i], &of[j]);
    const struct evd_placement *before = evd_arena_copy(placed->rules->arena, of, count * sizeof *of);
    for (size_t i = 0; i < count; i++) {
        const struct evd_placement *match = NULL;
        bool has_strata = false;
        for (size_t j = 0; j < count; j++) {
            if (arms[i].list != arms[j].list || !before[j].is_matched) continue;
            has_strata |= match != NULL && match->stratum != before[j].stratum;
            match = &before[j];
        }
        of[i].is_unlinked = of[i].stratum == NULL;
        bool joins = of[i].is_unlinked && !arms[i].is_control && !has_strata;
        bool has_no_control = arms[i].control == &arms[i] && !arms[i].is_control && of[i].side == EVD_SIDE_INTERVENTION;
        of[i].is_apart = (match != NULL || has_no_control) && !of[i].is_matched && !joins;
        if (!has_strata) of[i].stratum = NULL;
    }
}

static bool is_in_experiment_of(const struct evd_placements *placed, size_t arm, const struct evd_study_arm *control) {
    return placed->study->arms[arm].list == control->list && !placed->arms[arm].is_apart &&
           placed->arms[arm].stratum == evd_placement_of(placed, control)->stratum;
}

static bool may_be_treated(const struct evd_placement *placement) {
    return placement->side == EVD_SIDE_INTERVENTION || placement->side == EVD_SIDE_UNSORTED;
}

/*
 * The best eligibility among the treated arms that are compared with `control`, or among all if that is NULL. Without
 * such arms, the study's own.
 */
static enum evd_eligibility best_eligibility(const struct evd_placements *placed, const struct evd_study_arm *control) {
    enum evd_eligibility best = EVD_INELIGIBLE;
    bool has_any = false;
    for (size_t i = 0; i < placed->study->arm_count; i++) {
        const struct evd_placement *each = &placed->arms[i];
        if (!may_be_treated(each)) continue;
        if (control != NULL && !is_in_experiment_of(placed, i, control)) continue;
        has_any = true;
        if (each->eligibility < best) best = each->eligibility;
    }
    return has_any ? best : placed->eligibility;
}

/* A control has no dose, so its own answers count only against other controls: the mice's vehicle, not the rats'. */
static enum evd_eligibility eligibility_of_control(const struct evd_placements *placed,
                                                   const struct evd_study_arm *control) {
    for (size_t i = 0; i < placed->study->arm_count; i++)
        if (placed->arms[i].side == EVD_SIDE_COMPARATOR && is_in_experiment_of(placed, i, control) &&
            evd_restrictions_prefer(&placed->rules->restrictions, &placed->study->arms[i], control))
            return EVD_INELIGIBLE;
    return best_eligibility(placed, control);
}

static void restrict_arms(struct evd_placements *placed) {
    const struct evd_study_data *study = placed->study;
    for (size_t i = 0; i < study->arm_count; i++)
        placed->arms[i].eligibility = evd_eligibility_of(&placed->rules->restrictions, study, &study->arms[i]);
    if (!placed->rules->restrictions.are_of_arms) return;
    placed->eligibility = best_eligibility(placed, NULL);
    for (size_t i = 0; i < study->arm_count; i++)
        if (placed->arms[i].side == EVD_SIDE_COMPARATOR)
            placed->arms[i].eligibility = eligibility_of_control(placed, &study->arms[i]);
}

const struct evd_study_arm *evd_deciding_arm(const struct evd_placements *placed,
                                             const struct evd_study_result *result) {
    if (placed->arms == NULL) return NULL;
    const bool is_inverted =
        result->comparator != NULL && evd_placement_of(placed, result->comparator)->side == EVD_SIDE_INTERVENTION;
    return is_inverted ? result->comparator : result->arm;
}

struct evd_result_kind evd_result_kind_of(const struct evd_study_result *result) {
    return (struct evd_result_kind){
        .subject = {.outcome = result->outcome.key, .time = result->time.key, .subgroup = result->subgroup.term.key},
        .unit = result->unit.key,
        .variant = result->variant,
        .experiment = result->experiment,
        .type = result->type,
        .score = (uintptr_t)result->score,
        .estimate_type = (uintptr_t)result->estimate_type,
        .estimate_flag = (uintptr_t)result->estimate_flag,
        .comparator = (uintptr_t)result->comparator,
        .compared_arm = result->comparator == NULL ? 0 : (uintptr_t)result->arm};
}

enum likeness { UNRELATED, SAME_SUBJECT, SAME_KIND };

static enum likeness likeness_of(struct evd_result_kind a, struct evd_result_kind b) {
    if (memcmp(&a.subject, &b.subject, sizeof a.subject) != 0) return UNRELATED;
    return memcmp(&a, &b, sizeof a) == 0 ? SAME_KIND : SAME_SUBJECT;
}

/* Is this a control's result, and are the results most like it only those of treated arms outside the restrictions? */
static bool serves_only_ineligible(const struct evd_placements *placed, const struct evd_study_result *result) {
    if (result->comparator != NULL || evd_placement_of(placed, result->arm)->side != EVD_SIDE_COMPARATOR) return false;
    const struct evd_result_kind kind = evd_result_kind_of(result);
    enum likeness inside = UNRELATED, outside = UNRELATED;
    for (size_t i = 0; i < placed->study->result_count && inside != SAME_KIND; i++) {
        const struct evd_study_result *other = &placed->study->results[i];
        if (other->arm == NULL || other->is_blank) continue;
        const struct evd_placement *placement = evd_placement_of(placed, other->arm);
        if (!may_be_treated(placement) || !is_in_experiment_of(placed, (size_t)(placement - placed->arms), result->arm))
            continue;
        const enum likeness likeness = likeness_of(kind, evd_result_kind_of(other));
        enum likeness *best = placement->eligibility == EVD_INELIGIBLE ? &outside : &inside;
        if (likeness > *best) *best = likeness;
    }
    return outside > inside;
}

bool evd_result_is_of_comparator(const struct evd_analysis_rules *rules, evd_uuid study,
                                 const struct evd_study_result *result) {
    return rules->measure->has_comparator && result->arm != NULL && result->comparator == NULL &&
           evd_arm_side(rules, study, result->arm) == EVD_SIDE_COMPARATOR;
}

static enum evd_eligibility eligibility_by_arm(const struct evd_placements *placed,
                                               const struct evd_study_result *result) {
    const struct evd_study_arm *arm = evd_deciding_arm(placed, result);
    if (arm == NULL) return placed->eligibility;
    if (placed->rules->restrictions.are_of_arms && serves_only_ineligible(placed, result)) return EVD_INELIGIBLE;
    return evd_placement_of(placed, arm)->eligibility;
}

enum evd_eligibility evd_result_eligibility(const struct evd_placements *placed,
                                            const struct evd_study_result *result) {
    const struct evd_analysis_rules *rules = placed->rules;
    const enum evd_eligibility by_arm = eligibility_by_arm(placed, result);
    if (!rules->restrictions.are_of_results || evd_result_is_of_comparator(rules, placed->study->id, result))
        return by_arm;
    const enum evd_eligibility own = evd_eligibility_of_result(&rules->restrictions, result);
    return own > by_arm ? own : by_arm;
}

struct evd_placements evd_placements_of(const struct evd_analysis_rules *rules, const struct evd_study_data *study) {
    assert(study->reason == EVD_NOT_OMITTED);
    struct evd_placements placed = {
        .rules = rules, .study = study, .eligibility = evd_eligibility_of(&rules->restrictions, study, NULL)};
    if (!evd_meta_measure_has_arms(rules->measure)) return placed;
    placed.arms = EVD_NEW_ARRAY(rules->arena, struct evd_placement, study->arm_count);
    place_arms(&placed);
    restrict_arms(&placed);
    return placed;
}
