#include "synthesis/domain/analysis/direction.h"

#include "evidenced/base/array.h"
#include "synthesis/domain/analysis/candidate.h"
#include "synthesis/domain/conversion/candidates.h"

/* Events. */

static bool counts_events(const struct evd_meta_measure_info *measure) {
    return measure->kind != EVD_META_MEANS && measure->kind != EVD_META_R;
}

/* "Higher is better" may mean longer survival or a higher hazard, which are opposites. */
static bool needs_event(const struct evd_meta_measure_info *measure) {
    return measure->assumption == EVD_ASSUMES_RISK_AT_TIME;
}

static struct evd_term own_name(const struct evd_analysis_rules *rules, struct evd_term outcome) {
    return evd_sorted_name_find(&rules->names.outcomes, evd_uuid_nil(), outcome).term;
}

/* The review's list comes first, then the definition, which may also name an event that the list only values. */
static struct evd_event_meaning event_of(const struct evd_analysis_rules *rules, struct evd_term outcome) {
    const struct evd_outcome_event *stated = rules->definition->event;
    const struct evd_event_meaning own =
        stated == NULL ? ((struct evd_event_meaning){0})
                       : (struct evd_event_meaning){.name = evd_text_trim(stated->name), .value = stated->is.value};
    const struct evd_term names[] = {outcome, own_name(rules, outcome)};
    for (size_t at = 0; at < EVD_COUNT_OF(names); at++)
        for (size_t i = 0; i < rules->form->event_count; i++) {
            const struct evd_event_meaning listed = rules->form->events[i].meaning;
            if (evd_uuid_equal(rules->form->events[i].outcome, names[at].key))
                return listed.name.size_bytes == 0 && listed.value == own.value ? own : listed;
        }
    return own;
}

/*
 * Sets the analysis's event from the first outcome that has one. The event's name is dropped unless all outcomes count
 * the same thing.
 */
static void find_event(struct evd_analysis_rules *rules) {
    const struct evd_texts outcomes = rules->definition->outcomes;
    bool is_one_thing = true;
    for (size_t i = 0; i < outcomes.count; i++) {
        const struct evd_term outcome = rules->named_outcomes[i];
        const struct evd_event_meaning event = event_of(rules, outcome);
        if (rules->event.value == 0) {
            rules->event = event;
            rules->event_outcome = own_name(rules, outcome);
        }
        is_one_thing &= event.value != 0 && evd_text_equal_ignoring_case(event.name, rules->event.name);
    }
    if (!is_one_thing) rules->event.name = (struct evd_text){0};
}

/* Directions. */

/* A reviewer's answer comes first, then the lead's word on the scale, then the review's list of outcomes. */
static int stated_direction(const struct evd_analysis_rules *rules, const struct evd_study_result *result) {
    const struct evd_analysis_scale *scale = evd_uuid_map_get(&rules->scales, result->unit.key);
    bool is_main_scale = evd_terms_equal(result->unit, rules->unit);
    int stated = is_main_scale ? rules->definition->better.value : scale == NULL ? 0 : scale->better.value;
    /* Two listed outcomes, such as death and survival, may share a unit and run in opposite directions. */
    bool may_override =
        !result->states_better && (!is_main_scale || evd_terms_equal(result->outcome, rules->only_outcome));
    return stated != 0 && may_override ? stated : result->better;
}

/* Within one outcome, a stated direction only tells which studies run against the others. Events relate the outcomes.
 */
int evd_analysis_direction(const struct evd_analysis_rules *rules, const struct evd_study_result *result) {
    const int stated = stated_direction(rules, result);
    if (rules->event.value == 0) return stated;
    const int event = event_of(rules, result->outcome).value;
    if (evd_terms_equal(own_name(rules, result->outcome), rules->event_outcome))
        return event != 0 && event != rules->event.value ? evd_direction_reversed(rules->better)
               : result->states_better                   ? stated
                                                         : rules->better;
    if (event == 0 && (stated == 0 || needs_event(rules->measure))) return stated;
    const int side = event != 0 ? evd_direction_of_event(event) : stated;
    return side == evd_direction_of_event(rules->event.value) ? rules->better : evd_direction_reversed(rules->better);
}

int evd_converted_direction(const struct evd_analysis_rules *rules, const struct evd_study_result *result,
                            const struct evd_meta_measure_info *own) {
    const int event = counts_events(own) ? event_of(rules, result->outcome).value : 0;
    return event != 0 && !result->states_better ? evd_direction_of_event(event) : result->better;
}

static bool has_own_directions(const struct evd_analysis_rules *rules) {
    int within = rules->definition->subgroups_within.value;
    return rules->better != 0 && !rules->has_row_per_result &&
           (within == EVD_WITHIN_OUTCOME || within == EVD_WITHIN_SCALE);
}

bool evd_subgroup_is_opposed(const struct evd_analysis_rules *rules, evd_uuid study,
                             const struct evd_study_result *result) {
    if (!has_own_directions(rules)) return false;
    const int *better = evd_uuid_map_get(&rules->directions, evd_subgroup_of_result(rules, study, result).term.key);
    return better != NULL && *better != rules->better;
}

/* Does the result give the analysis's measure, either directly or by a conversion such as from a median to a mean? */
static bool gives_measure(const struct evd_analysis_rules *rules, const struct evd_study_result *result) {
    return evd_study_result_gives(result, rules->definition->measure.value) ||
           evd_conversion_source(result, rules) == rules->measure;
}

/*
 * The first direction that a result states. Results on the analysis's own scale are pooled as they are, so another
 * scale gives it only if there are none. A change gives it last, because it may be printed as an improvement.
 *
 * An event describes the results that follow the list, so a reviewer's own direction comes after theirs. Where
 * reviewers differ, the direction that agrees with the event wins.
 */
static int first_direction(const struct evd_analysis_rules *rules, const struct evd_form_data *form) {
    bool has_scales = rules->measure->kind == EVD_META_MEANS, has_own_scale = false;
    int of_change = 0, of_other_scale = 0, of_reviewer = 0;
    for (const struct evd_study_data *study = form->studies; study != NULL; study = study->next)
        for (size_t i = 0; i < study->result_count; i++) {
            const struct evd_study_result *result = &study->results[i];
            if (!evd_analysis_has_outcome(rules, study->id, result->outcome) || !gives_measure(rules, result)) continue;
            if (rules->event.value != 0 && !evd_terms_equal(own_name(rules, result->outcome), rules->event_outcome))
                continue;
            if (rules->event.value != 0 && result->states_better) {
                if (of_reviewer != evd_direction_of_event(rules->event.value)) of_reviewer = result->better;
                continue;
            }
            bool is_own = !has_scales || evd_analysis_has_same_scale(rules, result->unit);
            if (is_own && result->better != 0 && result->score != EVD_SCORE_CHANGE) return result->better;
            has_own_scale |= is_own;
            if (is_own && of_change == 0) of_change = result->better;
            if (of_other_scale == 0) of_other_scale = result->better;
        }
    const int found = has_own_scale ? of_change : of_other_scale;
    return found != 0 ? found : of_reviewer;
}

static void index_directions(struct evd_analysis_rules *rules, const struct evd_form_data *form) {
    evd_uuid_map_init(&rules->directions, rules->arena, EVD_LIMIT_ANALYSIS_NAMES);
    for (const struct evd_study_data *study = form->studies; study != NULL; study = study->next)
        for (size_t i = 0; i < study->result_count; i++) {
            const struct evd_study_result *each = &study->results[i];
            const int better = evd_analysis_direction(rules, each);
            if (better == 0 || !evd_study_result_is_of_outcome(rules, study->id, each)) continue;
            struct evd_arena_mark mark = evd_arena_mark(rules->arena);
            const evd_uuid key = evd_subgroup_of_result(rules, study->id, each).term.key;
            evd_arena_rewind(rules->arena, mark);
            const int *known = evd_uuid_map_get(&rules->directions, key);
            if (known == NULL || (*known != better && better == rules->better))
                evd_uuid_map_put(&rules->directions, key, evd_arena_copy(rules->arena, &better, sizeof better));
        }
}

void evd_analysis_rules_add_directions(struct evd_analysis_rules *rules) {
    if (rules->measure->is_normalised) {
        rules->better = EVD_BENEFIT_HIGHER;
        return;
    }
    if (counts_events(rules->measure)) find_event(rules);
    if (rules->better == 0) rules->better = first_direction(rules, rules->form);
    if (rules->better == 0 && rules->event.value != 0) rules->better = evd_direction_of_event(rules->event.value);
    if (has_own_directions(rules)) index_directions(rules, rules->form);
}

int evd_analysis_favoured_side(const struct evd_analysis_rules *rules) {
    const struct evd_texts outcomes = rules->definition->outcomes;
    for (size_t i = 0; needs_event(rules->measure) && i < outcomes.count; i++)
        if (event_of(rules, rules->named_outcomes[i]).value == 0) return 0;
    return rules->event.value != 0 ? evd_direction_of_event(rules->event.value) : rules->better;
}
