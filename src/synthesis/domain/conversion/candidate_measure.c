/* A candidate whose result is of another measure than the analysis's. */
#include "synthesis/domain/analysis/direction.h"
#include "synthesis/domain/analysis/study_parts.h"
#include "synthesis/domain/conversion/candidates.h"

#include <assert.h>
#include <math.h>

static const struct evd_obstacle none;

/* Counts become a hazard ratio by way of a risk ratio, unless only their odds ratio is valid. */
static const struct evd_meta_measure_info *own_measure(const struct evd_study_result *result, enum evd_result_type type,
                                                       const struct evd_meta_measure_info *wanted) {
    if (type == EVD_RESULT_ESTIMATE)
        return result->estimate_flag == NULL ? evd_effect_measure_info(result->estimate_type) : NULL;
    if (type == EVD_RESULT_CONTINUOUS) return evd_meta_measure_info(EVD_META_SMD);
    if (type == EVD_RESULT_CORRELATION) return evd_meta_measure_info(EVD_META_CORRELATION);
    if (type != EVD_RESULT_DICHOTOMOUS) return NULL;
    const bool is_of_risks = wanted->id == EVD_META_HR && evd_study_result_design_allows(result, EVD_EFFECT_RR);
    return evd_meta_measure_info(is_of_risks ? EVD_META_RR : EVD_META_OR);
}

static bool is_by_smd(const struct evd_meta_measure_info *from, const struct evd_meta_measure_info *to) {
    return evd_measure_converts_by_smd(from->id) && evd_measure_converts_by_smd(to->id);
}

const struct evd_meta_measure_info *evd_conversion_source(const struct evd_study_result *result,
                                                          const struct evd_analysis_rules *rules) {
    const struct evd_meta_measure_info *wanted = rules->measure;
    const bool becomes_mean = result->type == EVD_RESULT_MEDIAN && evd_analysis_converts(rules, EVD_CONVERTS_MEDIANS);
    if (becomes_mean && wanted->source == EVD_RESULT_CONTINUOUS) return wanted;
    const struct evd_meta_measure_info *own =
        own_measure(result, becomes_mean ? EVD_RESULT_CONTINUOUS : result->type, wanted);
    if (own == NULL || own == wanted) return NULL;
    if (is_by_smd(own, wanted)) return evd_analysis_converts(rules, EVD_CONVERTS_MEASURES) ? own : NULL;
    const bool are_ratios = evd_measure_converts_by_risk(own->id) && evd_measure_converts_by_risk(wanted->id);
    return are_ratios && evd_analysis_converts(rules, EVD_CONVERTS_RATIOS) ? own : NULL;
}

static struct evd_obstacle not_converted(struct evd_conversion_fault fault, struct evd_arena *arena) {
    return (struct evd_obstacle){.reason = EVD_UNPOOLED_UNUSABLE,
                                 .detail = evd_text_print(arena, "Not converted: %s.", fault.words),
                                 .problem = evd_problem_of(fault.code, NULL)};
}

struct evd_obstacle evd_candidate_take_sides(struct evd_candidate *candidate, const struct evd_analysis_rules *rules) {
    struct evd_candidate_member *a = candidate->members, *b = a->next;
    if (rules->measure->has_comparator || !candidate->measure->has_comparator) return none;
    const struct evd_study_arm *first = a->result->arm;
    if (a->result->type == EVD_RESULT_ESTIMATE) {
        if (first != NULL && first->is_control && !a->result->comparator->is_control) a->side = EVD_SIDE_COMPARATOR;
        return none;
    }
    const struct evd_study_arm *second = b == NULL || b->next != NULL ? NULL : b->result->arm;
    if (first == NULL || second == NULL || first->list != second->list || first->is_control == second->is_control)
        return not_converted(
            evd_conversion_fault_of("notTwoArms", "a correlation needs exactly two arms, of which one is the control"),
            rules->arena);
    (first->is_control ? a : b)->side = EVD_SIDE_COMPARATOR;
    return none;
}

static unsigned conversions_between(const struct evd_meta_measure_info *from, const struct evd_meta_measure_info *to) {
    if (!is_by_smd(from, to)) return EVD_META_FROM_OTHER_RATIO;
    return (from->is_of_odds || to->is_of_odds ? EVD_META_BY_LOGISTIC : 0U) |
           (from->kind == EVD_META_R || to->kind == EVD_META_R ? EVD_META_BY_POINT_BISERIAL : 0U);
}

/*
 * The note on a converted row. It names the study's original measure, because the plot shows only the converted effect.
 */
static struct evd_text note_of(const struct evd_candidate *candidate, const struct evd_analysis_rules *rules) {
    const struct evd_meta_measure_info *from = candidate->measure;
    const struct evd_meta_effect own = evd_meta_row_effect(&(struct evd_meta_row){.data = candidate->data}, from->id);
    const char *correction = own.is_corrected ? ", with 0.5 added to each cell" : "";
    const double shown = evd_meta_to_natural(from->id, own.estimate);
    if (!is_by_smd(from, rules->measure) && isnan(rules->conversions.comparator_risk))
        return evd_text_print(rules->arena, "Its %s is taken as the %s%s.", from->name, rules->measure->name,
                              correction);
    return evd_text_print(rules->arena, "Converted from its %s of %s%.3g%s.", from->name, shown < 0 ? "−" : "",
                          fabs(shown), correction);
}

struct evd_obstacle evd_candidate_convert(struct evd_candidate *candidate, const struct evd_analysis_rules *rules) {
    const struct evd_meta_measure_info *from = candidate->measure, *to = rules->measure;
    if (from == to) return none;
    if (from->kind == EVD_META_MEANS && candidate->first->score == EVD_SCORE_CHANGE)
        return not_converted(
            evd_conversion_fault_of("changeScores", "changes from baseline do not give another measure"), rules->arena);
    struct evd_meta_data converted;
    const struct evd_conversion_fault fault =
        evd_data_to_measure(&candidate->data, from->id, to->id, rules->conversions.comparator_risk, &converted);
    if (fault.code != NULL) return not_converted(fault, rules->arena);
    evd_candidate_note_conversion(candidate, conversions_between(from, to), note_of(candidate, rules), rules->arena);
    candidate->data = converted;
    return none;
}

/* Signs. */

static struct evd_obstacle unknown_sign(const struct evd_candidate *candidate, struct evd_arena *arena) {
    static const char *const rises[] = {
        [EVD_META_EVENTS] = "more events", [EVD_META_MEANS] = "higher scores", [EVD_META_R] = "positive correlations"};
    struct evd_obstacle obstacle = {.reason = EVD_UNPOOLED_UNKNOWN_SIGN};
    assert(candidate->measure->kind <= EVD_META_R && rises[candidate->measure->kind] != NULL);
    evd_obstacle_add_name(&obstacle, evd_term_of(evd_text_from(rises[candidate->measure->kind]), arena), arena);
    return obstacle;
}

/* The original measure of a result that is known to be converted. */
static const struct evd_meta_measure_info *source_of(const struct evd_study_result *result,
                                                     const struct evd_analysis_rules *rules) {
    const struct evd_meta_measure_info *source = evd_conversion_source(result, rules);
    assert(source != NULL);
    return source;
}

/*
 * The direction in the review's list does not count: responders may be entered under Pain, where lower is better. Nor
 * does a direction of benefit say what a correlation's sign means.
 */
static bool has_answered_sign(const struct evd_study_result *result, const struct evd_analysis_rules *rules) {
    return result->states_better && result->better != 0 && evd_analysis_favoured_side(rules) != 0 &&
           (conversions_between(source_of(result, rules), rules->measure) & EVD_META_BY_POINT_BISERIAL) == 0;
}

static bool needs_sign(const struct evd_study_result *result, const struct evd_analysis_rules *rules) {
    if (evd_study_result_suits(result, rules)) return false;
    const struct evd_meta_measure_info *from = evd_conversion_source(result, rules);
    return from != NULL && from != rules->measure && is_by_smd(from, rules->measure);
}

/* Might two results that need a sign run in opposite directions? */
static bool may_run_opposite(const struct evd_study_result *a, const struct evd_study_result *b,
                             const struct evd_analysis_rules *rules) {
    return !evd_terms_equal(a->outcome, b->outcome) || !evd_terms_equal(a->unit, b->unit) ||
           source_of(a, rules)->kind != source_of(b, rules)->kind;
}

/* The study's other outcomes and scales that this analysis would convert. */
enum siblings { NO_SIBLINGS, ANSWERED_SIBLINGS, UNANSWERED_SIBLINGS };

static enum siblings siblings_of(const struct evd_candidate *candidate, const struct evd_analysis_rules *rules) {
    const struct evd_study_data *study = candidate->of_study;
    enum siblings found = NO_SIBLINGS;
    for (const struct evd_study_result *each = study->results; each < study->results + study->result_count; each++) {
        if (!needs_sign(each, rules) || !may_run_opposite(each, candidate->first, rules) ||
            !evd_study_result_is_of_outcome(rules, study->id, each) ||
            evd_analysis_time_of_result(rules, study->id, each).status != EVD_TIME_COUNTS)
            continue;
        if (!has_answered_sign(each, rules)) return UNANSWERED_SIBLINGS;
        found = ANSWERED_SIBLINGS;
    }
    return found;
}

struct evd_obstacle evd_candidate_align_sign(struct evd_candidate *candidate, const struct evd_analysis_rules *rules) {
    const struct evd_study_result *result = candidate->first;
    const struct evd_conversion_sign *stated = evd_uuid_map_get(&rules->signs, candidate->study);
    if (has_answered_sign(result, rules) && (stated == NULL || siblings_of(candidate, rules) != NO_SIBLINGS)) {
        candidate->data.is_reversed = (result->better != evd_analysis_favoured_side(rules)) != candidate->is_opposed;
        if (stated != NULL)
            candidate->conversion_note = evd_names_join(
                candidate->conversion_note, " ",
                EVD_TEXT("It has several converted outcomes, so the extracted direction decides its sign."),
                rules->arena);
        return none;
    }
    if (stated == NULL) stated = evd_uuid_map_get(&rules->signs, evd_uuid_nil());
    if (stated == NULL) return unknown_sign(candidate, rules->arena);
    candidate->data.is_reversed = stated->is_reversed;
    return none;
}

/* The lead's sign stands, because the list may be wrong for this result, but somebody has to look. */
static bool contradicts_direction(const struct evd_candidate *candidate, const struct evd_analysis_rules *rules) {
    if ((candidate->conversions & EVD_CONVERTS_MEASURES) != EVD_META_BY_LOGISTIC) return false;
    const int own = evd_converted_direction(rules, candidate->first, candidate->measure),
              favoured = evd_analysis_favoured_side(rules);
    return own != 0 && favoured != 0 && candidate->data.is_reversed != ((own != favoured) != candidate->is_opposed);
}

struct evd_obstacle evd_study_parts_check_signs(const struct evd_study_parts *parts,
                                                const struct evd_analysis_rules *rules,
                                                struct evd_analysis_study *view) {
    const struct evd_candidate *first = NULL; /* of those that take their sign from the definition */
    const struct evd_candidate *contradicted = NULL;
    for (const struct evd_study_part *part = parts->items; part < parts->items + parts->count; part++)
        for (size_t i = 0; i < part->selected.count; i++) {
            const struct evd_candidate *each = part->selected.items[i];
            if (contradicts_direction(each, rules)) contradicted = each;
            if ((each->conversions & EVD_CONVERTS_MEASURES) == 0 || has_answered_sign(each->first, rules)) continue;
            if (first == NULL) first = each;
            if (may_run_opposite(first->first, each->first, rules))
                return (struct evd_obstacle){.reason = EVD_UNPOOLED_SHARED_SIGN};
        }
    if (contradicted != NULL)
        evd_analysis_study_warn(view, "signContradicted", contradicted->first->key,
                                "The sign of its conversion goes against the direction that is recorded for:",
                                contradicted->first->outcome.name, rules->arena);
    if (first != NULL && siblings_of(first, rules) == UNANSWERED_SIBLINGS)
        evd_analysis_study_warn(view, "signUnconfirmed", first->first->key,
                                "It has several converted outcomes. Check that its sign is that of:", first->label,
                                rules->arena);
    return none;
}
