#include "synthesis/domain/analysis/rules.h"

#include "domain/forms/answer_bound.h"
#include "evidenced/synthesis/domain/analysis/method.h"
#include "evidenced/synthesis/domain/results/physical_unit.h"
#include "evidenced/synthesis/migrations/readers/composed.h"
#include "synthesis/domain/analysis/direction.h"
#include "synthesis/domain/analysis/namesakes.h"
#include "synthesis/domain/results/vocabulary.h"

#include <assert.h>
#include <ctype.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

struct evd_text evd_analysis_words(const struct evd_analysis_rules *rules, const char *sentence) {
    return evd_text_from(evd_review_message(rules->scope, sentence, rules->arena));
}

/* Outcomes and scales. */

static uint64_t bit_of(struct evd_term name) {
    return UINT64_C(1) << (name.key.bytes[0] % 64);
}

/* A name is sorted as itself, or by an assignment. */
static uint64_t outcome_bits_of(const struct evd_analysis_rules *rules) {
    const struct evd_name_index *index = &rules->names.outcomes;
    uint64_t bits = 0;
    for (size_t i = 0; i < rules->definition->outcomes.count; i++)
        bits |= bit_of(evd_sorted_name_find(index, evd_uuid_nil(), rules->named_outcomes[i]).term);
    for (size_t i = 0; i < index->count; i++)
        if (evd_uuid_map_get(&rules->outcomes, index->sorted[i].term.key) != NULL) bits |= bit_of(index->reported[i]);
    return bits;
}

/* Every analysis asks this of every result of the review. */
bool evd_analysis_has_outcome(const struct evd_analysis_rules *rules, evd_uuid study, struct evd_term outcome) {
    if ((rules->outcome_bits & bit_of(outcome)) == 0) return false;
    const struct evd_sorted_name sorted = evd_sorted_name_find(&rules->names.outcomes, study, outcome);
    return !(sorted.is_ignored && sorted.is_exception) && evd_uuid_map_get(&rules->outcomes, sorted.term.key) != NULL;
}

bool evd_analysis_has_same_scale(const struct evd_analysis_rules *rules, struct evd_term unit) {
    if (evd_terms_equal(unit, rules->unit)) return true;
    return !rules->measure->is_standardised && !evd_term_is_empty(unit) && !evd_term_is_empty(rules->unit) &&
           evd_unit_is_physical(unit.name) && evd_unit_is_physical(rules->unit.name);
}

/* Times. */

struct evd_term evd_time_keyed_by_length(struct evd_term time) {
    const struct evd_follow_up follow_up = evd_follow_up_of(time.name);
    const int64_t minutes = llround(follow_up.length * 24 * 60);
    const struct evd_text part = {(const char *)&minutes, sizeof minutes};
    if (follow_up.kind == EVD_FOLLOW_UP_DAYS) time.key = evd_uuid_derive("minutes", &part, 1);
    return evd_time_is_unstated(time.name) ? ((struct evd_term){.name = EVD_TEXT("")}) : time;
}

static struct evd_follow_up end_of(struct evd_text end) {
    return evd_follow_up_of(evd_text_trim(end));
}

/* Sets the rank if the window holds the time. */
static enum evd_time_status place_in_window(const struct evd_time_window *window, struct evd_follow_up time,
                                            double *ret_rank) {
    const struct evd_follow_up from = end_of(window->from), to = end_of(window->to), best = end_of(window->preferred);
    const double first = from.length * (1 - 1e-9), last = to.length > 0 ? to.length * (1 + 1e-9) : INFINITY;
    if (time.kind == EVD_FOLLOW_UP_BASELINE) return EVD_TIME_EXCLUDED;
    if (time.kind == EVD_FOLLOW_UP_UNKNOWN || (from.length > 0 && from.kind != time.kind) ||
        (to.length > 0 && to.kind != time.kind) || (best.length > 0 && best.kind != time.kind))
        return EVD_TIME_UNSORTED;
    if (time.length < first * (1 - EVD_NEAR_TIME) || time.length > last * (1 + EVD_NEAR_TIME)) return EVD_TIME_EXCLUDED;
    if (time.length < first || time.length > last) return EVD_TIME_OTHER;
    /* After all listed times. Of two that are equally near, the later. */
    double distance = best.length > 0 ? fabs(time.length - best.length) : 0;
    *ret_rank = EVD_LIMIT_ANALYSIS_NAMES + distance + (best.length > 0 ? 1e-4 : 1) / (1 + time.length);
    return EVD_TIME_COUNTS;
}

static void try_window(const struct evd_time_window *window, struct evd_analysed_time *time, size_t listed) {
    if (window == NULL) return;
    enum evd_time_status status = place_in_window(window, evd_follow_up_of(time->term.name), &time->rank);
    if (status < time->status) time->status = status;
    if (status == EVD_TIME_COUNTS) time->listed = listed;
}

/* A subgroup's `includes` and window add times to the analysis. Its name alone does not. */
static void find_subgroup_by_time(const struct evd_analysis_rules *rules, struct evd_analysed_time *time) {
    const struct evd_listed_subgroup *all = rules->definition->subgroups.items,
                                     *named = evd_uuid_map_get(&rules->subgroups, time->term.key);
    for (size_t i = 0; named != NULL && i < named->includes.count; i++) {
        const struct evd_term each = evd_term_of_time(named->includes.items[i], rules->arena);
        if (!evd_terms_equal(time->term, evd_time_keyed_by_length(
                                             evd_sorted_name_find(&rules->names.times, evd_uuid_nil(), each).term)))
            continue;
        time->status = EVD_TIME_COUNTS;
        time->rank = (double)i;
        time->listed = (size_t)(named - all);
        return;
    }
    for (size_t i = 0; time->listed == EVD_NOT_LISTED && i < rules->definition->subgroups.count; i++)
        try_window(all[i].window, time, i);
    if (time->listed == EVD_NOT_LISTED && named != NULL) time->listed = (size_t)(named - all);
}

static bool has_window(const struct evd_analysis_definition *definition) {
    for (size_t i = 0; i < definition->subgroups.count; i++)
        if (definition->subgroups.items[i].window != NULL) return true;
    return definition->window != NULL;
}

static struct evd_analysed_time analyse_time(const struct evd_analysis_rules *rules, struct evd_sorted_name sorted) {
    const struct evd_analysis_definition *definition = rules->definition;
    const struct evd_text *listed = evd_uuid_map_get(&rules->times, sorted.term.key);
    struct evd_analysed_time found = {
        .status = EVD_TIME_EXCLUDED, .term = evd_time_keyed_by_length(sorted.term), .listed = EVD_NOT_LISTED};
    if (sorted.is_ignored && (sorted.is_exception || listed == NULL)) return found;
    if (!has_window(definition) && evd_follow_up_of(sorted.term.name).kind != EVD_FOLLOW_UP_BASELINE)
        found.status = EVD_TIME_OTHER;
    if (listed != NULL) {
        found.status = EVD_TIME_COUNTS;
        found.rank = (double)(listed - definition->times.items);
    } else {
        try_window(definition->window, &found, EVD_NOT_LISTED);
    }
    if (definition->subgroups_within.value == EVD_WITHIN_TIME) find_subgroup_by_time(rules, &found);
    /* The lead has seen this name, and has left it without a length. */
    if (found.status == EVD_TIME_UNSORTED && sorted.is_sorted) found.status = EVD_TIME_OTHER;
    return found;
}

enum { KNOWN_TIMES = 24, KNOWN_NAME_BYTES = 40 };

/* The results of a review share a few times. The size is fixed, because callers rewind the arena between questions. */
struct evd_known_times {
    size_t count;
    struct known_time {
        char name[KNOWN_NAME_BYTES];
        struct evd_sorted_name sorted; /* with that copy of its name */
        struct evd_analysed_time found;
    } items[KNOWN_TIMES];
};

static bool are_sorted_alike(const struct evd_sorted_name *a, const struct evd_sorted_name *b) {
    return evd_terms_equal(a->term, b->term) && evd_text_equal(a->term.name, b->term.name) &&
           a->is_sorted == b->is_sorted && a->is_ignored == b->is_ignored && a->is_exception == b->is_exception;
}

struct evd_analysed_time evd_analysis_time(const struct evd_analysis_rules *rules, evd_uuid study,
                                           struct evd_term time) {
    struct evd_sorted_name sorted = evd_sorted_name_find(&rules->names.times, study, time);
    struct evd_known_times *known = rules->known_times;
    for (size_t i = 0; i < known->count; i++)
        if (are_sorted_alike(&known->items[i].sorted, &sorted)) {
            struct evd_analysed_time found = known->items[i].found;
            if (found.term.name.size_bytes > 0) found.term.name = sorted.term.name; /* the first may be freed */
            return found;
        }
    const struct evd_analysed_time found = analyse_time(rules, sorted);
    if (known->count == KNOWN_TIMES || sorted.term.name.size_bytes > KNOWN_NAME_BYTES) return found;
    struct known_time *added = &known->items[known->count++];
    if (sorted.term.name.size_bytes > 0) memcpy(added->name, sorted.term.name.bytes, sorted.term.name.size_bytes);
    sorted.term.name.bytes = added->name;
    added->sorted = sorted;
    return added->found = found;
}

struct evd_analysed_time evd_analysis_time_of_result(const struct evd_analysis_rules *rules, evd_uuid study,
                                                     const struct evd_study_result *result) {
    struct evd_analysed_time found = evd_analysis_time(rules, study, result->time);
    if (!rules->names_effects) return found;
    const bool is_unstated = evd_time_is_unstated(result->time.name);
    if (!is_unstated && result->effect <= 1) return found; /* a first effect kept the plain time */
    const struct evd_text name = evd_time_with_effect(is_unstated ? EVD_TEXT("") : result->time.name,
                                                      result->effect > 1 ? (size_t)result->effect : 1, rules->arena);
    const struct evd_text *listed = evd_uuid_map_get(&rules->times, evd_term_of_time(name, rules->arena).key);
    if (listed == NULL) return found;
    found.status = EVD_TIME_COUNTS;
    found.rank = (double)(listed - rules->definition->times.items);
    return found;
}

/* Subgroups. */

static bool is_unstated(struct evd_term name) {
    return evd_word_is_among(name.name, "Not stated|Not reported|All participants|All animals|All samples|");
}

enum evd_sex evd_sex_of(struct evd_text participants) {
    if (evd_word_is_among(participants, "men|male|males|")) return EVD_SEX_MEN;
    if (evd_word_is_among(participants, "women|female|females|")) return EVD_SEX_WOMEN;
    if (evd_word_is_among(participants, "boys|")) return EVD_SEX_BOYS;
    return evd_word_is_among(participants, "girls|") ? EVD_SEX_GIRLS : EVD_SEX_UNNAMED;
}

/* One key for "Men" and "Male", and for "10 mg" and "10mg". */
static evd_uuid key_of_any_spelling(const struct evd_analysis_rules *rules, struct evd_term name) {
    int within = rules->definition->subgroups_within.value;
    if (within != EVD_WITHIN_ARM && within != EVD_WITHIN_PARTICIPANTS) return name.key;
    enum evd_sex sex = evd_sex_of(name.name);
    if (sex == EVD_SEX_MEN || sex == EVD_SEX_WOMEN)
        return evd_term_of(sex == EVD_SEX_MEN ? EVD_TEXT("men") : EVD_TEXT("women"), rules->arena).key;
    const char *from = evd_text_copy(rules->arena, name.name).bytes;
    char *joined = EVD_NEW_ARRAY(rules->arena, char, name.name.size_bytes + 1);
    size_t size = 0;
    for (size_t i = 0; i < name.name.size_bytes; i++)
        if (from[i] != ' ' || (i > 0 && isdigit((unsigned char)from[i - 1]) && isdigit((unsigned char)from[i + 1])))
            joined[size++] = from[i];
    return evd_term_of((struct evd_text){joined, size}, rules->arena).key;
}

static struct evd_subgroup listed_subgroup(const struct evd_analysis_rules *rules, size_t listed) {
    const struct evd_term name = evd_term_of(rules->definition->subgroups.items[listed].name, rules->arena);
    return (struct evd_subgroup){.term = name, .listed = listed, .is_unstated = is_unstated(name)};
}

struct evd_subgroup evd_subgroup_named(const struct evd_analysis_rules *rules, struct evd_term name) {
    bool is_of_participants = rules->definition->subgroups_within.value == EVD_WITHIN_PARTICIPANTS;
    const bool is_everybody = is_of_participants && evd_term_is_empty(name);
    if (evd_term_is_empty(name))
        name = evd_term_of(is_of_participants ? EVD_TEXT("All participants") : EVD_TEXT("Not stated"), rules->arena);
    const struct evd_listed_subgroup *listed = evd_uuid_map_get(&rules->subgroups, name.key);
    name.key = key_of_any_spelling(rules, name);
    if (listed == NULL) listed = evd_uuid_map_get(&rules->subgroups, name.key);
    if (listed != NULL) return listed_subgroup(rules, (size_t)(listed - rules->definition->subgroups.items));
    if (is_everybody) name.name = evd_text_from(evd_review_everybody(rules->scope, rules->arena));
    return (struct evd_subgroup){.term = name, .listed = EVD_NOT_LISTED, .is_unstated = is_unstated(name)};
}

static struct evd_subgroup subgroup_of_option(const struct evd_analysis_rules *rules, struct evd_text answer) {
    struct evd_subgroup subgroup = evd_subgroup_named(rules, evd_term_of(answer, rules->arena));
    size_t position = 0;
    while (position < rules->options.count && !evd_text_equal(rules->options.items[position], evd_text_trim(answer)))
        position++;
    if (subgroup.listed == EVD_NOT_LISTED) subgroup.size = (double)position;
    return subgroup;
}

struct evd_subgroup evd_subgroup_of_answer(const struct evd_analysis_rules *rules, struct evd_text answer) {
    if (!rules->is_question_numeric || answer.size_bytes == 0) return subgroup_of_option(rules, answer);
    for (size_t i = 0; evd_decimal_is_valid(answer) && i < rules->definition->subgroups.count; i++) {
        const struct evd_listed_subgroup *each = &rules->definition->subgroups.items[i];
        if (evd_listed_subgroup_has_range(each) && evd_range_holds(each->from, each->to, answer))
            return listed_subgroup(rules, i);
    }
    /* 1 and 1.0 are one subgroup. */
    const double number = strtod(evd_text_copy(rules->arena, answer).bytes, NULL);
    const struct evd_text name = evd_text_print(rules->arena, "%s%.15g", number < 0 ? "−" : "", fabs(number));
    struct evd_subgroup subgroup = evd_subgroup_named(rules, evd_term_of(name, rules->arena));
    if (subgroup.listed == EVD_NOT_LISTED) subgroup.size = number;
    return subgroup;
}

struct evd_subgroup evd_subgroup_of_arm(const struct evd_analysis_rules *rules, const struct evd_study_arm *arm) {
    assert(rules->split == EVD_SPLIT_ARMS);
    if (rules->question != EVD_NO_QUESTION)
        return evd_subgroup_of_answer(rules, evd_trait_at(arm->traits, rules->question).name);
    struct evd_subgroup subgroup = evd_subgroup_named(rules, arm->name);
    for (size_t i = 1; subgroup.listed == EVD_NOT_LISTED && i < arm->identity.count; i++) {
        const struct evd_subgroup former = evd_subgroup_named(rules, arm->identity.names[i].term);
        if (former.listed != EVD_NOT_LISTED) subgroup = former;
    }
    const char *name = evd_text_copy(rules->arena, subgroup.term.name).bytes;
    subgroup.size = strtod(name + strcspn(name, "0123456789"), NULL);
    return subgroup;
}

bool evd_subgroup_means_everybody(struct evd_text name) {
    return evd_word_is_among(name, "all|all participants|all patients|everybody|overall|total|");
}

struct evd_term evd_study_result_participants(const struct evd_study_result *result, struct evd_arena *arena) {
    const struct evd_group *outer = result->arm == NULL ? NULL : &result->subgroup;
    while (outer != NULL && !evd_terms_equal(outer->term, result->arm->experiment.term))
        outer = outer->outer;
    return outer == NULL ? result->subgroup.term : evd_term_of(outer->inner, arena);
}

struct evd_term evd_analysis_participants(const struct evd_analysis_rules *rules,
                                          const struct evd_study_result *result) {
    const struct evd_term name = evd_study_result_participants(result, rules->arena);
    const bool is_listed = rules->definition->subgroups_within.value == EVD_WITHIN_PARTICIPANTS && !is_unstated(name) &&
                           evd_uuid_map_get(&rules->subgroups, name.key) != NULL;
    return evd_subgroup_means_everybody(name.name) && !is_listed ? evd_term_of(EVD_TEXT(""), rules->arena) : name;
}

struct evd_subgroup evd_subgroup_of_result(const struct evd_analysis_rules *rules, evd_uuid study,
                                           const struct evd_study_result *result) {
    int within = rules->definition->subgroups_within.value;
    assert(rules->split == EVD_SPLIT_RESULTS);
    if (rules->question != EVD_NO_QUESTION)
        return evd_subgroup_of_answer(rules, evd_trait_at(result->traits, rules->question).name);
    if (within == EVD_WITHIN_SCALE) return evd_subgroup_named(rules, result->unit);
    if (within == EVD_WITHIN_OUTCOME)
        return evd_subgroup_named(
            rules,
            evd_term_of(evd_sorted_name_find(&rules->names.outcomes, study, result->outcome).term.name, rules->arena));
    if (within == EVD_WITHIN_PARTICIPANTS) return evd_subgroup_named(rules, evd_analysis_participants(rules, result));
    const struct evd_analysed_time time = evd_analysis_time_of_result(rules, study, result);
    if (time.listed != EVD_NOT_LISTED) return listed_subgroup(rules, time.listed);
    if (evd_term_is_empty(time.term)) return evd_subgroup_named(rules, time.term);
    const struct evd_follow_up follow_up = evd_follow_up_of(time.term.name);
    return (struct evd_subgroup){.term = time.term,
                                 .listed = EVD_NOT_LISTED,
                                 .size = follow_up.kind == EVD_FOLLOW_UP_UNKNOWN ? INFINITY : follow_up.length};
}

/* Preparing the look-ups. Of equal names, the first wins. */

static void index_outcomes(struct evd_analysis_rules *rules) {
    const struct evd_analysis_definition *definition = rules->definition;
    const struct evd_texts names = definition->outcomes;
    rules->named_outcomes = EVD_NEW_ARRAY(rules->arena, struct evd_term, names.count);
    rules->outcomes = evd_uuid_map_of(rules->arena, names.count);
    rules->namesakes = evd_uuid_map_of(rules->arena, names.count);
    for (size_t i = names.count; i-- > 0;) {
        rules->named_outcomes[i] =
            evd_named_outcome(EVD_NAMED_IDS(definition), definition->form, names.items[i], rules->arena);
        evd_uuid_map_put(
            &rules->outcomes,
            evd_sorted_name_find(&rules->names.outcomes, evd_uuid_nil(), rules->named_outcomes[i]).term.key,
            &names.items[i]);
        evd_uuid_map_put(&rules->namesakes, evd_namesake_key(rules->glossary, rules->named_outcomes[i], rules->arena),
                         &names.items[i]);
    }
    if (names.count == 1) rules->only_outcome = rules->named_outcomes[0];
    rules->outcome_bits = outcome_bits_of(rules);
}

static bool has_effect_number(struct evd_text time) {
    return evd_time_without_effect(time).size_bytes < time.size_bytes;
}

static bool numbers_effects_in_times(const struct evd_form_data *form) {
    for (const struct evd_study_data *study = form == NULL ? NULL : form->studies; study != NULL; study = study->next)
        for (size_t i = 0; i < study->result_count; i++)
            if (has_effect_number(study->results[i].time.name)) return true;
    return false;
}

static void index_times(struct evd_analysis_rules *rules) {
    const struct evd_texts names = rules->definition->times;
    for (size_t i = 0; i < names.count; i++)
        rules->names_effects |= has_effect_number(names.items[i]);
    rules->names_effects = rules->names_effects && !numbers_effects_in_times(rules->form);
    rules->times = evd_uuid_map_of(rules->arena, names.count);
    for (size_t i = names.count; i-- > 0;) {
        const struct evd_term time = evd_term_of_time(names.items[i], rules->arena);
        evd_uuid_map_put(&rules->times, evd_sorted_name_find(&rules->names.times, evd_uuid_nil(), time).term.key,
                         &names.items[i]);
    }
}

static evd_uuid subgroup_key(const struct evd_analysis_rules *rules, struct evd_text name) {
    if (rules->definition->subgroups_within.value != EVD_WITHIN_TIME || evd_text_equal(name, EVD_TEXT("Not stated")))
        return evd_term_of(name, rules->arena).key;
    const struct evd_term time = evd_term_of_time(name, rules->arena);
    return evd_time_keyed_by_length(evd_sorted_name_find(&rules->names.times, evd_uuid_nil(), time).term).key;
}

static void index_other_spellings(struct evd_analysis_rules *rules, struct evd_text name,
                                  struct evd_listed_subgroup *subgroup) {
    const struct evd_term term = evd_term_of(name, rules->arena);
    const evd_uuid key = key_of_any_spelling(rules, term);
    if (!evd_uuid_equal(key, term.key) && evd_uuid_map_get(&rules->subgroups, key) == NULL)
        evd_uuid_map_put(&rules->subgroups, key, subgroup);
}

static void index_lists(struct evd_analysis_rules *rules) {
    const struct evd_analysis_definition *definition = rules->definition;
    rules->scales = evd_uuid_map_of(rules->arena, definition->scales.count);
    rules->changes = evd_uuid_map_of(rules->arena, definition->changes.count);
    rules->subgroups = evd_uuid_map_of(rules->arena, definition->subgroups.count + EVD_LIMIT_ANALYSIS_NAMES);
    for (size_t i = 0; i < definition->scales.count; i++)
        evd_uuid_map_put(&rules->scales, evd_term_of(definition->scales.items[i].unit, rules->arena).key,
                         &definition->scales.items[i]);
    rules->healthy_values = evd_uuid_map_of(rules->arena, definition->healthy_values.count);
    for (size_t i = 0; i < definition->healthy_values.count; i++) {
        struct evd_healthy_value *each = &definition->healthy_values.items[i];
        evd_uuid_map_put(&rules->healthy_values, evd_assignment_key(each->study, evd_term_of(each->unit, rules->arena)),
                         each);
    }
    rules->bias_results = evd_uuid_map_of(rules->arena, definition->bias_results.count);
    for (size_t i = 0; i < definition->bias_results.count; i++)
        evd_uuid_map_put(&rules->bias_results, evd_term_of(definition->bias_results.items[i], rules->arena).key,
                         &definition->bias_results.items[i]);
    const struct evd_analysis_conversions *conversions = definition->conversions;
    rules->signs = evd_uuid_map_of(rules->arena, conversions == NULL ? 0 : conversions->signs.count);
    for (size_t i = 0; conversions != NULL && i < conversions->signs.count; i++)
        evd_uuid_map_put(&rules->signs, conversions->signs.items[i].study, &conversions->signs.items[i]);
    for (size_t i = 0; i < definition->changes.count; i++)
        evd_uuid_map_put(&rules->changes, definition->changes.items[i].study, &definition->changes.items[i]);
    for (size_t i = definition->subgroups.count; i-- > 0;) {
        struct evd_listed_subgroup *each = &definition->subgroups.items[i];
        evd_uuid_map_put(&rules->subgroups, subgroup_key(rules, each->name), each);
        for (size_t at = 0; at < each->includes.count; at++)
            evd_uuid_map_put(&rules->subgroups, subgroup_key(rules, each->includes.items[at]), each);
    }
    for (size_t i = 0; i < definition->subgroups.count; i++) {
        struct evd_listed_subgroup *each = &definition->subgroups.items[i];
        index_other_spellings(rules, each->name, each);
        for (size_t at = 0; at < each->includes.count; at++)
            index_other_spellings(rules, each->includes.items[at], each);
    }
}

static void find_subgroup_question(struct evd_analysis_rules *rules) {
    const struct evd_analysis_definition *definition = rules->definition;
    for (size_t i = 0; i < rules->moderators.count; i++) {
        const struct evd_moderator_question *each = &rules->moderators.items[i];
        if (!evd_text_equal(each->id, definition->subgroup_question) ||
            (evd_moderator_is_of_arm(each) && !rules->measure->has_comparator))
            continue;
        rules->question = i;
        rules->is_question_numeric = each->is_numeric;
        const bool is_boolean =
            each->choice_ids.count == 2 && evd_text_equal(each->choice_ids.items[0], EVD_TEXT("false"));
        if (!is_boolean) rules->options = each->choices;
        if (!each->is_of_study) rules->split = each->is_of_result ? EVD_SPLIT_RESULTS : EVD_SPLIT_ARMS;
    }
}

static bool has_imported_study(const struct evd_form_data *form) {
    const struct evd_study_data *study = form->studies;
    while (study != NULL && !study->is_imported)
        study = study->next;
    return study != NULL;
}

struct evd_analysis_rules evd_analysis_rules_of(const struct evd_analysis_definition *definition,
                                                const struct evd_analysis_plan *plan, const struct evd_form_data *form,
                                                const struct evd_review_data *data, struct evd_arena *arena) {
    int within = definition->subgroups_within.value;
    const struct evd_form_data *bias_form = evd_review_data_form(data, definition->bias_form);
    struct evd_analysis_rules rules = {.definition = definition,
                                       .form = form,
                                       .all_forms = data->forms,
                                       .glossary = data->glossary,
                                       .scope = data->scope,
                                       .describes_rows = data->describes_rows,
                                       .names = evd_sorted_names_of(plan, definition->form, arena),
                                       .arms = evd_sorted_arms_of(plan, plan->sorting, arena),
                                       .unit = evd_term_of(definition->unit, arena),
                                       .has_imported_study = has_imported_study(form),
                                       .measure = evd_analysis_measure(definition),
                                       .conversions = evd_conversion_choices_of(definition->conversions, arena),
                                       .moderators = evd_moderators_of(definition, form, bias_form, arena),
                                       .has_row_per_result = evd_analysis_has_row_per_result(definition),
                                       .is_correlated =
                                           evd_meta_model_info(evd_analysis_model(definition))->is_correlated,
                                       .better = definition->better.value,
                                       .question = EVD_NO_QUESTION,
                                       .known_times = EVD_NEW(arena, struct evd_known_times),
                                       .arena = arena};
    if (within != 0) rules.split = within == EVD_WITHIN_ARM ? EVD_SPLIT_ARMS : EVD_SPLIT_RESULTS;
    index_outcomes(&rules);
    index_times(&rules);
    index_lists(&rules);
    evd_moderators_add_values(&rules.moderators, &rules, bias_form);
    rules.restrictions = evd_restrictions_of(definition, rules.moderators);
    find_subgroup_question(&rules);
    evd_analysis_rules_add_directions(&rules);
    return rules;
}
