#include "evidenced/base/array.h"
#include "evidenced/domain/overview/checklist.h"
#include "evidenced/records/keys.h"
#include "synthesis/domain/analysis/candidate.h"
#include "synthesis/domain/conversion/candidates.h"
#include "synthesis/domain/selection/healthy_mean.h"

#include <assert.h>
#include <math.h>
#include <stdlib.h>

/* Within an analysis, the reason, `code` and `variant` determine the detail. */
static struct evd_obstacle obstacle(enum evd_unpooled reason, const char *code, uint64_t variant,
                                    struct evd_text detail) {
    const evd_uuid subjects = evd_made_id(code, evd_uuid_nil(), evd_uuid_nil(), variant);
    return (struct evd_obstacle){
        .reason = reason, .detail = detail, .subjects = subjects, .problem = evd_problem_of(code, NULL)};
}

static struct evd_obstacle plain(enum evd_unpooled reason) {
    return (struct evd_obstacle){.reason = reason};
}

static struct evd_obstacle unusable(enum evd_omission_reason reason, const struct evd_study_arm *arm,
                                    const struct evd_analysis_rules *rules) {
    struct evd_obstacle omitted = obstacle(EVD_UNPOOLED_UNUSABLE, "omitted", reason,
                                           evd_text_from(evd_omission_sentence(reason, rules->scope, rules->arena)));
    omitted.problem = evd_problem_of(evd_omission_code(reason), arm);
    return omitted;
}

static struct evd_obstacle obstacle_of_member(const struct evd_candidate_member *member,
                                              const struct evd_analysis_rules *rules) {
    const struct evd_study_result *result = member->result;
    if (member->fault == NULL) return unusable(result->reason, result->arm, rules);
    return (struct evd_obstacle){.reason = EVD_UNPOOLED_UNUSABLE,
                                 .detail = member->refusal,
                                 .problem = evd_problem_of(member->fault, result->arm)};
}

static struct evd_obstacle naming(enum evd_unpooled reason, struct evd_term name, struct evd_arena *arena) {
    struct evd_obstacle named = plain(reason);
    evd_obstacle_add_name(&named, name, arena);
    return named;
}

static struct evd_obstacle check_time(struct evd_candidate *candidate, const struct evd_analysis_rules *rules) {
    struct evd_obstacle by_status[] = {[EVD_TIME_UNSORTED] = plain(EVD_UNPOOLED_UNSORTED_TIME),
                                       [EVD_TIME_OTHER] = plain(EVD_UNPOOLED_OTHER_TIME),
                                       [EVD_TIME_EXCLUDED] = plain(EVD_UNPOOLED_OUTSIDE_WINDOW)};
    enum evd_time_status first = EVD_TIME_EXCLUDED;
    if (candidate->time.status == EVD_TIME_COUNTS) return plain(EVD_POOLED);
    for (const struct evd_candidate_member *each = candidate->members; each != NULL; each = each->next) {
        enum evd_time_status status = evd_analysis_time_of_result(rules, candidate->study, each->result).status;
        evd_obstacle_add_name(&by_status[status], each->result->time, rules->arena);
        if (status < first) first = status;
    }
    return by_status[first];
}

bool evd_study_result_gives(const struct evd_study_result *result, int measure) {
    if (result->type == EVD_RESULT_ESTIMATE) return measure == result->estimate_type;
    return evd_effect_measure_is_from(measure, result->type);
}

bool evd_study_result_suits(const struct evd_study_result *result, const struct evd_analysis_rules *rules) {
    if (result->type == EVD_RESULT_ESTIMATE && (result->estimate_flag != NULL || rules->measure->flag != NULL))
        return result->estimate_flag == rules->measure->flag;
    return evd_study_result_gives(result, rules->definition->measure.value) &&
           (rules->measure->is_estimate_type || result->type != EVD_RESULT_ESTIMATE);
}

/* The authors of a case-control study chose the share of cases, and only an odds ratio does not depend on that. */
bool evd_study_result_design_allows(const struct evd_study_result *result, int measure) {
    return result->design != EVD_DESIGN_CASE_CONTROL || result->type != EVD_RESULT_DICHOTOMOUS ||
           measure == EVD_EFFECT_OR;
}

static bool compares_arms(const struct evd_candidate *candidate) {
    return candidate->first->type < EVD_RESULT_ESTIMATE && candidate->measure->has_comparator;
}

static struct evd_obstacle check_kind(struct evd_candidate *candidate, const struct evd_analysis_rules *rules) {
    const struct evd_study_result *result = candidate->first;
    const bool suits = evd_study_result_suits(result, rules);
    if (result->reason == EVD_OMITTED_NO_ESTIMATE_TYPE) return unusable(result->reason, result->arm, rules);
    candidate->measure = suits && evd_study_result_design_allows(result, rules->definition->measure.value)
                             ? rules->measure
                             : evd_conversion_source(result, rules);
    if (candidate->measure != NULL) return plain(EVD_POOLED);
    if (suits) return plain(EVD_UNPOOLED_CASE_CONTROL);
    struct evd_obstacle other = obstacle(
        EVD_UNPOOLED_OTHER_MEASURE, result->estimate_flag == NULL ? "type" : result->estimate_flag,
        (uint64_t)result->type << 32 | (uint64_t)result->estimate_type, evd_study_result_kind(result, rules->arena));
    evd_checklist_add_id(&other.problem, evd_problem_of(evd_result_type_name(result->type), NULL));
    if (result->estimate_type != 0)
        evd_checklist_add_fact(&other.problem,
                               evd_name_text(&evd_names_effect_measure, evd_name_of(result->estimate_type)));
    return other;
}

static struct evd_obstacle check_score(struct evd_candidate *candidate, const struct evd_analysis_rules *rules) {
    const struct evd_study_result *result = candidate->first;
    if (rules->measure->change_scores == EVD_CHANGES_APART && !evd_candidate_may_become_change(candidate, rules) &&
        (result->score == EVD_SCORE_CHANGE) != (rules->definition->score.value == EVD_SCORE_CHANGE))
        return obstacle(EVD_UNPOOLED_OTHER_SCORE, "score", 0,
                        evd_text_print(rules->arena, "%s cannot mix final scores with changes from baseline.",
                                       rules->measure->is_standardised ? "An SMD" : "A mean"));
    if (rules->measure->change_scores == EVD_CHANGES_REFUSED && result->score == EVD_SCORE_CHANGE)
        return obstacle(EVD_UNPOOLED_OTHER_SCORE, "score", 0,
                        evd_text_print(rules->arena, "A %s cannot use changes from baseline.", rules->measure->name));
    return plain(result->is_crossover && compares_arms(candidate) ? EVD_UNPOOLED_CROSSOVER : EVD_POOLED);
}

static struct evd_obstacle check_members(struct evd_candidate *candidate, const struct evd_analysis_rules *rules) {
    struct evd_obstacle lack = plain(EVD_UNPOOLED_ONE_SIDE);
    evd_uuid problems = evd_uuid_nil(); /* of all arms, although the detail has only the last one's */
    bool has_side[2] = {false};
    for (struct evd_candidate_member **link = &candidate->members; *link != NULL;) {
        const struct evd_study_result *result = (*link)->result;
        if ((*link)->reason != EVD_NOT_OMITTED) {
            lack = obstacle_of_member(*link, rules);
            evd_checklist_add_id(&problems, lack.problem);
            lack.problem = problems;
            *link = (*link)->next;
            continue;
        }
        for (const struct evd_candidate_member *other = (*link)->next; other != NULL; other = other->next)
            if (other->result->arm == result->arm && other->reason == EVD_NOT_OMITTED)
                return unusable(EVD_OMITTED_REPEATED, result->arm, rules);
        if (result->type != EVD_RESULT_ESTIMATE && isnan(result->design_effect)) return plain(EVD_UNPOOLED_CLUSTER);
        has_side[(*link)->side] = true;
        link = &(*link)->next;
    }
    bool is_complete = compares_arms(candidate) ? has_side[0] && has_side[1] : candidate->members != NULL;
    return is_complete ? plain(EVD_POOLED) : lack;
}

/* Cochrane Handbook, table 6.5.a. The design effect reduces the counts afterwards, and leaves mean and SD alone. */
static struct evd_meta_arm combine_arms(struct evd_candidate *candidate, enum evd_side side) {
    enum evd_meta_kind kind = candidate->data.kind;
    struct evd_meta_arm arm = {0};
    double participants = 0, squares = 0;
    size_t count = 0;
    for (const struct evd_candidate_member *each = candidate->members; each != NULL; each = each->next) {
        const struct evd_study_result *result = each->result;
        if (each->side != side) continue;
        candidate->data.has_combined_arms |= count++ > 0;
        if (result->design_effect > 1) candidate->data.design_effect = result->design_effect;
        if (kind == EVD_META_EVENTS || kind == EVD_META_PERSON_TIME)
            arm.events += result->value / result->design_effect;
        if (kind == EVD_META_PERSON_TIME)
            arm.time += result->person_time / result->design_effect;
        else
            arm.n += result->participants / result->design_effect;
        if (kind != EVD_META_MEANS) continue;
        double difference = each->value - arm.mean,
               share = result->participants / (participants + result->participants);
        squares +=
            (result->participants - 1) * each->spread * each->spread + participants * share * difference * difference;
        participants += result->participants;
        arm.mean += share * difference;
        arm.sd = count == 1 ? each->spread : sqrt(squares / (participants - 1));
    }
    return arm;
}

void evd_candidate_note_conversion(struct evd_candidate *candidate, unsigned conversions, struct evd_text sentence,
                                   struct evd_arena *arena) {
    if ((conversions & ~candidate->conversions) == 0) return;
    candidate->conversions |= conversions;
    candidate->conversion_note = evd_names_join(candidate->conversion_note, " ", sentence, arena);
}

static void note_conversion(struct evd_candidate *candidate, unsigned conversion, const char *sentence,
                            struct evd_arena *arena) {
    evd_candidate_note_conversion(candidate, conversion, evd_text_from(sentence), arena);
}

static void note_derived_numbers(struct evd_candidate *candidate, const struct evd_study_result *result,
                                 struct evd_arena *arena) {
    switch (result->spread_method) {
    case EVD_SPREAD_FROM_SE:
        note_conversion(candidate, EVD_META_SD_FROM_SE, "SD calculated from a standard error.", arena);
        break;
    case EVD_SPREAD_FROM_T_INTERVAL:
        note_conversion(candidate, EVD_META_SD_FROM_INTERVAL, "SD calculated from a confidence interval.", arena);
        break;
    case EVD_SPREAD_FROM_NORMAL_INTERVAL:
        note_conversion(candidate, EVD_META_SE_FROM_INTERVAL, "Standard error calculated from a confidence interval.",
                        arena);
        break;
    case EVD_SPREAD_NONE:
    case EVD_SPREAD_REPORTED: break;
    }
    if (result->is_percent) note_conversion(candidate, EVD_META_FROM_PERCENT, "Converted from percent.", arena);
}

static void note_members(struct evd_candidate *candidate, struct evd_arena *arena) {
    bool is_skewed = false;
    for (const struct evd_candidate_member *each = candidate->members; each != NULL; each = each->next) {
        note_derived_numbers(candidate, each->result, arena);
        evd_candidate_note_conversion(candidate, each->conversions, each->note, arena);
        is_skewed |= each->is_skewed;
    }
    if (is_skewed)
        candidate->conversion_note = evd_names_join(
            candidate->conversion_note, " ", EVD_TEXT("Its data are skewed, so the estimate may be poor."), arena);
}

static struct evd_obstacle take_numbers(struct evd_candidate *candidate, const struct evd_analysis_rules *rules) {
    const struct evd_study_result *result = candidate->members->result;
    struct evd_meta_data *data = &candidate->data;
    note_members(candidate, rules->arena);
    if (result->type == EVD_RESULT_ESTIMATE) {
        bool is_inverted = candidate->members->side == EVD_SIDE_COMPARATOR;
        *data = (struct evd_meta_data){.kind = EVD_META_ESTIMATE,
                                       .estimate = is_inverted ? -result->value : result->value,
                                       .se = candidate->members->spread};
        if (is_inverted)
            note_conversion(candidate, EVD_META_INVERTED, "Inverted: the paper compares the arms the other way round.",
                            rules->arena);
        return plain(EVD_POOLED);
    }
    data->kind = candidate->measure->kind;
    data->intervention = combine_arms(candidate, EVD_SIDE_INTERVENTION);
    data->comparator = combine_arms(candidate, EVD_SIDE_COMPARATOR);
    if (data->kind == EVD_META_R) data->r = result->value;
    return plain(EVD_POOLED);
}

/* Is its scale a subgroup of its own, which no total joins to another? */
static bool stands_apart(struct evd_term unit, const struct evd_analysis_rules *rules) {
    int totals = rules->definition->totals.value;
    const struct evd_listed_subgroup *listed = evd_uuid_map_get(&rules->subgroups, unit.key);
    return rules->definition->subgroups_within.value == EVD_WITHIN_SCALE &&
           (totals == EVD_TOTALS_SUBTOTALS || totals == EVD_TOTALS_NONE) &&
           (listed == NULL || listed->includes.count == 0);
}

static struct evd_obstacle convert_unit(struct evd_candidate *candidate, const struct evd_analysis_rules *rules) {
    struct evd_term unit = candidate->first->unit;
    struct evd_meta_data *data = &candidate->data;
    const struct evd_analysis_scale *scale = evd_uuid_map_get(&rules->scales, unit.key);
    if (!rules->measure->has_unit || evd_terms_equal(unit, rules->unit)) return plain(EVD_POOLED);
    candidate->has_other_unit = scale == NULL || scale->factor.size_bytes == 0;
    if (candidate->has_other_unit)
        return stands_apart(unit, rules) ? plain(EVD_POOLED) : naming(EVD_UNPOOLED_OTHER_UNIT, unit, rules->arena);
    double factor = strtod(evd_text_copy(rules->arena, scale->factor).bytes, NULL);
    double *numbers[] = {&data->estimate,          &data->se,
                         &data->intervention.mean, &data->intervention.sd,
                         &data->comparator.mean,   &data->comparator.sd,
                         &data->intervention.time};
    for (size_t i = 0; i < EVD_COUNT_OF(numbers); i++)
        *numbers[i] *= factor;
    struct evd_text from = evd_term_is_empty(unit) ? EVD_TEXT("an unstated unit") : unit.name;
    struct evd_text sentence =
        evd_text_print(rules->arena, "Converted from " EVD_TEXT_FMT " by a factor of " EVD_TEXT_FMT ".",
                       EVD_TEXT_ARG(from), EVD_TEXT_ARG(scale->factor));
    if (factor != 1) note_conversion(candidate, EVD_META_FROM_OTHER_UNIT, sentence.bytes, rules->arena);
    return plain(EVD_POOLED);
}

static bool may_reverse(const struct evd_meta_measure_info *measure, bool is_other_scale) {
    return measure->is_standardised || (is_other_scale && evd_meta_measure_is_unit_difference(measure));
}

/* An SMD or a converted mean difference is reversed instead, so that it can join a total. */
static bool keeps_own_direction(const struct evd_candidate *candidate, const struct evd_analysis_rules *rules) {
    struct evd_term unit = candidate->first->unit;
    bool is_other_scale = !evd_analysis_has_same_scale(rules, unit);
    if (rules->definition->subgroups_within.value == EVD_WITHIN_OUTCOME)
        return !may_reverse(rules->measure, is_other_scale);
    bool is_irreversible = rules->measure->kind == EVD_META_MEANS && !may_reverse(rules->measure, is_other_scale);
    return is_other_scale && stands_apart(unit, rules) && (candidate->has_other_unit || is_irreversible);
}

static int wanted_direction(const struct evd_candidate *candidate, const struct evd_analysis_rules *rules) {
    return candidate->is_opposed ? evd_direction_reversed(rules->better) : rules->better;
}

static struct evd_obstacle align_scale(struct evd_candidate *candidate, const struct evd_analysis_rules *rules) {
    const struct evd_study_result *result = candidate->first;
    bool is_of_means = rules->measure->kind == EVD_META_MEANS;
    bool is_other_scale = is_of_means && !evd_analysis_has_same_scale(rules, result->unit);
    int better = evd_analysis_direction(rules, result);
    if (better == 0 || rules->better == 0)
        return is_other_scale
                   ? naming(EVD_UNPOOLED_UNKNOWN_DIRECTION, better == 0 ? result->unit : rules->unit, rules->arena)
                   : plain(EVD_POOLED);
    candidate->data.is_reversed = better != wanted_direction(candidate, rules);
    if (!candidate->data.is_reversed || may_reverse(rules->measure, is_other_scale)) return plain(EVD_POOLED);
    return obstacle(
        EVD_UNPOOLED_OTHER_DIRECTION, "direction", is_other_scale,
        is_other_scale
            ? evd_text_print(rules->arena,
                             "A %s cannot be reversed. Use an SMD, or subgroups by scale with only subtotals.",
                             rules->measure->name)
            : EVD_TEXT("If that is a mistake, correct the direction in its extraction or in this analysis."));
}

/* Which way its changes run as they were entered, or 0. The scale's own direction does not tell. */
static int direction_of_change(const struct evd_candidate *candidate, const struct evd_analysis_rules *rules) {
    const struct evd_study_result *result = candidate->first;
    const struct evd_change_direction *own = evd_uuid_map_get(&rules->changes, candidate->study),
                                      *general = evd_uuid_map_get(&rules->changes, evd_uuid_nil());
    bool is_same_scale = evd_analysis_has_same_scale(rules, result->unit);
    /* A paper that prints less pain as -8 prints differences, so its gain in function is +8. */
    if (own != NULL && candidate->is_beside_lower_scale && evd_analysis_direction(rules, result) == EVD_BENEFIT_HIGHER)
        return EVD_BENEFIT_HIGHER;
    if (own != NULL) return own->better.value;
    if (candidate->is_opposed) return 0;
    if (is_same_scale && result->states_better && rules->better != 0 && result->better != rules->better)
        return result->better;
    /* On a scale that runs the other way, a difference and an improvement may have other signs than on the main one. */
    return general != NULL && (is_same_scale || evd_analysis_direction(rules, result) == rules->better)
               ? general->better.value
               : 0;
}

static struct evd_obstacle align_change(struct evd_candidate *candidate, const struct evd_analysis_rules *rules) {
    const struct evd_study_result *result = candidate->first;
    int better = direction_of_change(candidate, rules);
    candidate->is_unknown_change = better == 0;
    if (better == 0) return align_scale(candidate, rules);
    if (rules->better == 0) return naming(EVD_UNPOOLED_UNKNOWN_DIRECTION, rules->unit, rules->arena);
    bool follows_scale =
        !evd_analysis_has_same_scale(rules, result->unit) && evd_analysis_direction(rules, result) == better;
    candidate->data.is_reversed = better != wanted_direction(candidate, rules);
    candidate->is_change_negated = candidate->data.is_reversed && !follows_scale;
    return plain(EVD_POOLED);
}

static struct evd_obstacle align_direction(struct evd_candidate *candidate, const struct evd_analysis_rules *rules) {
    if (rules->measure->is_normalised) { /* towards the healthy mean is positive, whichever way the scale runs */
        candidate->data.is_change = candidate->first->score == EVD_SCORE_CHANGE;
        return plain(EVD_POOLED);
    }
    candidate->is_opposed =
        keeps_own_direction(candidate, rules) && evd_subgroup_is_opposed(rules, candidate->study, candidate->first);
    if ((candidate->conversions & EVD_CONVERTS_MEASURES) != 0) return evd_candidate_align_sign(candidate, rules);
    const bool is_reported_change =
        candidate->first->score == EVD_SCORE_CHANGE && rules->measure->kind == EVD_META_MEANS;
    candidate->data.is_change = is_reported_change || candidate->is_calculated_change;
    return is_reported_change ? align_change(candidate, rules) : align_scale(candidate, rules);
}

static struct evd_obstacle check_effect(struct evd_candidate *candidate, const struct evd_analysis_rules *rules) {
    const struct evd_meta_row row = {.data = candidate->data};
    if (evd_meta_row_effect(&row, rules->measure->id).estimability != EVD_META_UNUSABLE) return plain(EVD_POOLED);
    return obstacle(
        EVD_UNPOOLED_UNUSABLE, "noError", 0,
        evd_analysis_words(rules, "Its numbers give no standard error, as with SDs of 0 or too few {subjects}."));
}

void evd_candidate_derive(struct evd_candidate *candidate, const struct evd_analysis_rules *rules) {
    static struct evd_obstacle (*const steps[])(struct evd_candidate *, const struct evd_analysis_rules *) = {
        check_time,      check_kind,   check_score,           evd_candidate_take_sides,        evd_candidate_complete,
        check_members,   take_numbers, evd_candidate_convert, evd_candidate_take_healthy_mean, convert_unit,
        align_direction, check_effect};
    assert(candidate->members != NULL);
    for (size_t i = 0; i < EVD_COUNT_OF(steps) && candidate->obstacle.reason == EVD_POOLED; i++)
        candidate->obstacle = steps[i](candidate, rules);
}
