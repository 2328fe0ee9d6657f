/* The means and spreads that a candidate's members lack. A study's own numbers come before those of other studies. */
#include "evidenced/domain/overview/checklist.h"
#include "evidenced/synthesis/migrations/readers/composed.h"
#include "synthesis/domain/conversion/candidates.h"
#include "synthesis/domain/conversion/donors.h"

#include <assert.h>
#include <math.h>

static bool lacks_spread(const struct evd_candidate_member *member) {
    return member->reason != EVD_NOT_OMITTED && member->refusal.size_bytes == 0 &&
           evd_study_result_lacks_spread(member->result);
}

static void complete(struct evd_candidate_member *member, double spread, unsigned conversion, struct evd_text note,
                     struct evd_arena *arena) {
    member->reason = EVD_NOT_OMITTED;
    member->spread = spread;
    member->conversions |= conversion;
    member->note = evd_names_join(member->note, " ", note, arena);
}

static void refuse(struct evd_candidate_member *member, struct evd_conversion_fault fault, struct evd_arena *arena) {
    const struct evd_study_result *result = member->result;
    const struct evd_text arm = result->type == EVD_RESULT_ESTIMATE ? EVD_TEXT("") : result->arm->name.name;
    member->refusal = evd_text_print(arena, "Not converted%s" EVD_TEXT_FMT ": %s.", arm.size_bytes > 0 ? " in " : "",
                                     EVD_TEXT_ARG(evd_text_cut(arm, EVD_LIMIT_NAME_BYTES)), fault.words);
    member->fault = fault.code;
    if (member->reason == EVD_NOT_OMITTED) member->reason = EVD_OMITTED_NO_SPREAD;
}

static void from_median(struct evd_candidate_member *member, struct evd_arena *arena) {
    const struct evd_study_result *result = member->result;
    if (result->type != EVD_RESULT_MEDIAN || result->convertible == NULL) return;
    struct evd_estimated_mean estimated;
    const struct evd_conversion_fault fault =
        evd_mean_from_median(result->convertible->five, result->participants, &estimated);
    if (fault.code != NULL) {
        refuse(member, fault, arena);
        return;
    }
    member->value = estimated.mean;
    member->is_skewed = estimated.is_skewed;
    complete(member, estimated.sd, estimated.uses_all_five ? EVD_META_FROM_FIVE_NUMBERS : EVD_META_FROM_MEDIAN,
             EVD_TEXT("Mean and SD estimated from a median."), arena);
}

/* Tests. */

static void se_from_test(struct evd_candidate_member *member, struct evd_arena *arena) {
    if (!lacks_spread(member) || !evd_study_result_has_test(member->result)) return;
    double se = 0;
    const struct evd_conversion_fault fault = evd_se_from_test(member->value, member->result->convertible->test, &se);
    if (fault.code != NULL)
        refuse(member, fault, arena);
    else
        complete(member, se, EVD_META_SE_FROM_TEST, EVD_TEXT("Standard error calculated from a p or t value."), arena);
}

/* A test in an arm's row compares it with its control. Of only two arms, either may hold it. */
static bool is_tested_against(const struct evd_study_result *result, const struct evd_study_arm *other,
                              const struct evd_study_data *study) {
    size_t arms = 0, controls = 0;
    if (!evd_study_result_has_test(result) || result->arm->list != other->list) return false;
    for (size_t i = 0; i < study->arm_count; i++) {
        arms += study->arms[i].list == other->list;
        controls += study->arms[i].list == other->list && study->arms[i].is_control;
    }
    if (arms == 2) return true;
    return result->arm->control != NULL ? result->arm->control == other : other->is_control && controls == 1;
}

static bool are_same(double a, double b) {
    return isnan(a) ? isnan(b) : fabs(a) == fabs(b);
}

static struct evd_meta_arm arm_of(const struct evd_candidate_member *member) {
    return (struct evd_meta_arm){.mean = member->value, .n = member->result->participants};
}

static void sd_from_test(const struct evd_candidate *candidate, struct evd_arena *arena) {
    struct evd_candidate_member *a = candidate->members, *b = a->next;
    if (b == NULL || b->next != NULL || a->side == b->side || !lacks_spread(a) || !lacks_spread(b)) return;
    const bool in_a = is_tested_against(a->result, b->result->arm, candidate->of_study),
               in_b = is_tested_against(b->result, a->result->arm, candidate->of_study);
    if (!in_a && !in_b) return;
    const struct evd_reported_test test = (in_a ? a : b)->result->convertible->test,
                                   second = (in_b ? b : a)->result->convertible->test;
    double sd = 0;
    struct evd_conversion_fault fault = evd_sd_from_test(arm_of(a), arm_of(b), test, &sd);
    if (!are_same(test.p, second.p) || !are_same(test.t, second.t))
        fault = evd_conversion_fault_of("differentTests", "the two arms have different p or t values");
    if (a->result->design_effect != 1)
        fault =
            evd_conversion_fault_of("clusterTest", "the test of a cluster trial does not give the SD of individuals");
    if (fault.code != NULL) {
        refuse(in_a ? a : b, fault, arena);
        (in_a ? b : a)->refusal = (in_a ? a : b)->refusal;
        (in_a ? b : a)->fault = fault.code;
        return;
    }
    for (struct evd_candidate_member *each = a; each != NULL; each = each->next)
        complete(each, sd, EVD_META_SD_FROM_TEST, EVD_TEXT("SD calculated from a p or t value."), arena);
}

/* Changes from baseline. */

static bool is_same_series(const struct evd_study_result *a, const struct evd_study_result *b) {
    return a != b && a->arm == b->arm && evd_terms_equal(a->outcome, b->outcome) &&
           evd_terms_equal(a->subgroup.term, b->subgroup.term) && evd_terms_equal(a->unit, b->unit);
}

/* Nothing says which of an arm's effects of one scale and time a baseline belongs to. */
static bool are_effects_of_one_time(struct evd_term a, struct evd_term b) {
    return !evd_terms_equal(a, b) && evd_text_equal(evd_time_without_effect(a.name), evd_time_without_effect(b.name));
}

/* NULL unless the arm has a baseline that is named for the result's time, or is described as the result is. */
static const struct evd_study_result *own_baseline(const struct evd_study_data *study,
                                                   const struct evd_study_result *result, struct evd_arena *arena) {
    const struct evd_text time = evd_baseline_for(result->time.name, arena);
    const bool is_described = result->effect == 0 && !evd_uuid_is_nil(result->variant);
    for (const struct evd_study_result *each = study->results; each < study->results + study->result_count; each++)
        if (is_same_series(each, result) && evd_uuid_equal(each->variant, result->variant) &&
            (evd_text_equal_ignoring_case(each->time.name, time) ||
             (is_described && evd_time_is_baseline(each->time.name))))
            return each;
    return NULL;
}

/* The arm's scores at baseline, or else its final ones at the same time. Without a result unless it has just one. */
static struct evd_candidate_member scores_beside(const struct evd_candidate_member *member, bool wants_baseline,
                                                 const struct evd_candidate *candidate,
                                                 const struct evd_analysis_rules *rules) {
    const struct evd_study_data *study = candidate->of_study;
    const struct evd_study_result *own = wants_baseline ? own_baseline(study, member->result, rules->arena) : NULL;
    struct evd_candidate_member found = {0};
    for (const struct evd_study_result *each = study->results; each < study->results + study->result_count; each++) {
        if (!is_same_series(each, member->result) || (own != NULL && !evd_terms_equal(each->time, own->time))) continue;
        const struct evd_term time = evd_analysis_time(rules, study->id, each->time).term;
        const bool is_other_variant = !evd_uuid_equal(each->variant, member->result->variant);
        if (is_other_variant && (own != NULL || !wants_baseline)) continue;
        if (wants_baseline && (are_effects_of_one_time(time, candidate->time.term) ||
                               (is_other_variant && evd_terms_equal(time, candidate->time.term))))
            return (struct evd_candidate_member){0};
        if (wants_baseline ? !evd_time_is_baseline(time.name)
                           : each->score == EVD_SCORE_CHANGE || !evd_terms_equal(time, candidate->time.term))
            continue;
        struct evd_candidate_member scores = evd_candidate_member_of(each);
        if (evd_analysis_converts(rules, EVD_CONVERTS_MEDIANS)) from_median(&scores, rules->arena);
        if (scores.reason != EVD_NOT_OMITTED || (each->type != EVD_RESULT_CONTINUOUS && scores.conversions == 0))
            continue;
        if (found.result != NULL && (found.value != scores.value || found.spread != scores.spread))
            return (struct evd_candidate_member){0};
        found = scores;
    }
    return found;
}

static void complete_change(struct evd_candidate_member *member, struct evd_candidate_member baseline,
                            struct evd_candidate_member final, const struct evd_analysis_rules *rules) {
    const double correlation = rules->conversions.change_correlation;
    const bool is_calculated = final.result == member->result;
    member->baseline = baseline.result;
    member->final = is_calculated ? NULL : final.result;
    member->is_skewed |= baseline.is_skewed || final.is_skewed;
    if (is_calculated) member->value = final.value - baseline.value;
    complete(member, evd_sd_of_change(baseline.spread, final.spread, correlation),
             EVD_META_SD_FROM_CORRELATION | baseline.conversions | final.conversions,
             evd_text_print(rules->arena, "%s calculated from baseline and final scores, with a correlation of %.10g.",
                            is_calculated ? "Change and its SD" : "SD of the change", correlation),
             rules->arena);
}

static void sd_of_reported_change(struct evd_candidate_member *member, const struct evd_candidate *candidate,
                                  const struct evd_analysis_rules *rules) {
    if (!lacks_spread(member) || member->result->score != EVD_SCORE_CHANGE) return;
    const struct evd_candidate_member baseline = scores_beside(member, true, candidate, rules),
                                      final = scores_beside(member, false, candidate, rules);
    if (baseline.result != NULL && final.result != NULL) complete_change(member, baseline, final, rules);
}

bool evd_candidate_may_become_change(const struct evd_candidate *candidate, const struct evd_analysis_rules *rules) {
    return evd_analysis_converts(rules, EVD_CONVERTS_CHANGES) && rules->definition->score.value == EVD_SCORE_CHANGE &&
           candidate->measure == rules->measure && rules->measure->kind == EVD_META_MEANS &&
           candidate->first->type != EVD_RESULT_ESTIMATE && candidate->first->score != EVD_SCORE_CHANGE;
}

/*
 * Turns the candidate's final scores into changes, for all its arms or for none, so that a change is never compared
 * with a final score.
 */
static bool become_change(struct evd_candidate *candidate, const struct evd_analysis_rules *rules) {
    for (const struct evd_candidate_member *each = candidate->members; each != NULL; each = each->next)
        if (each->reason != EVD_NOT_OMITTED || scores_beside(each, true, candidate, rules).result == NULL) return false;
    for (struct evd_candidate_member *each = candidate->members; each != NULL; each = each->next)
        complete_change(each, scores_beside(each, true, candidate, rules), *each, rules);
    return true;
}

/* Other studies. */

static void sd_from_others(struct evd_candidate_member *member, evd_uuid study,
                           const struct evd_analysis_rules *rules) {
    if (!lacks_spread(member) || rules->donors == NULL) return;
    const struct evd_pooled_sd pooled = evd_sd_donors_pool(rules->donors, rules, study, member->result);
    if (pooled.study_count == 0) {
        refuse(member,
               evd_conversion_fault_of("noDonor",
                                       "it has no SD, and no other study gives one for this scale and kind of score"),
               rules->arena);
        return;
    }
    complete(member, pooled.sd, EVD_META_SD_FROM_OTHERS,
             evd_text_print(rules->arena, "SD taken from %zu other %s.", pooled.study_count,
                            pooled.study_count == 1 ? "study" : "studies"),
             rules->arena);
}

static void complete_arms(const struct evd_candidate *candidate, const struct evd_analysis_rules *rules) {
    if (evd_analysis_converts(rules, EVD_CONVERTS_TESTS)) sd_from_test(candidate, rules->arena);
    for (struct evd_candidate_member *each = candidate->members; each != NULL; each = each->next) {
        if (evd_analysis_converts(rules, EVD_CONVERTS_MEDIANS)) from_median(each, rules->arena);
        if (evd_analysis_converts(rules, EVD_CONVERTS_CHANGES)) sd_of_reported_change(each, candidate, rules);
        if (evd_analysis_converts(rules, EVD_CONVERTS_FROM_OTHERS)) sd_from_others(each, candidate->study, rules);
    }
}

struct evd_obstacle evd_candidate_complete(struct evd_candidate *candidate, const struct evd_analysis_rules *rules) {
    assert(candidate->measure != NULL);
    const bool is_estimate = candidate->first->type == EVD_RESULT_ESTIMATE;
    if (is_estimate && evd_analysis_converts(rules, EVD_CONVERTS_TESTS)) se_from_test(candidate->members, rules->arena);
    if (!is_estimate && candidate->measure->kind == EVD_META_MEANS) complete_arms(candidate, rules);
    if (!evd_candidate_may_become_change(candidate, rules)) return (struct evd_obstacle){0};
    candidate->is_calculated_change = become_change(candidate, rules);
    if (candidate->is_calculated_change || rules->measure->change_scores == EVD_CHANGES_MIXED)
        return (struct evd_obstacle){0};
    return (struct evd_obstacle){
        .reason = EVD_UNPOOLED_OTHER_SCORE,
        .subjects = evd_checklist_fact(EVD_TEXT("noBaseline")),
        .problem = evd_problem_of("noBaseline", NULL),
        .detail = EVD_TEXT("To calculate its changes, each arm needs a mean and an SD at baseline and at this time.")};
}
