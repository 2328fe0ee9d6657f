#include "evidenced/synthesis/domain/analysis/not_pooled.h"

#include "evidenced/base/array.h"
#include "evidenced/base/buffer.h"
#include "evidenced/records/keys.h"
#include "synthesis/domain/conversion/candidates.h"
#include "synthesis/domain/selection/placement.h"

#include <assert.h>
#include <math.h>
#include <stdlib.h>

#define EVD_SCHEMA_FILE "synthesis/domain/analysis/not_pooled.def"
#include "evidenced/records/schema_define.h"
#undef EVD_SCHEMA_FILE

static void set_add(struct evd_analysis_set *set, size_t at) {
    set->bits[at / 8] |= (uint8_t)(1U << (at % 8));
}

static bool set_has(const struct evd_analysis_set *set, size_t at) {
    return (set->bits[at / 8] & (1U << (at % 8))) != 0;
}

/* Why one analysis lacks a result. */

struct accounting {
    struct evd_final_results *finals;
    size_t at;
    struct evd_analysis_rules rules;
    struct evd_uuid_map studies;  /* the final ones of the analysis's form */
    struct evd_uuid_map verdicts; /* that were kept, by their explanation */
    evd_uuid analysis;
};

static struct evd_result_verdict verdict(enum evd_result_fit fit, const char *reason, const char *explanation) {
    return (struct evd_result_verdict){
        .fit = fit, .reason = evd_text_from(reason), .explanation = evd_text_from(explanation)};
}

static struct evd_result_verdict verdict_of_obstacle(struct evd_obstacle obstacle,
                                                     const struct evd_analysis_rules *rules) {
    struct evd_analysis_study worded = {0};
    evd_analysis_study_omit(&worded, obstacle, rules);
    return (struct evd_result_verdict){
        .fit = EVD_FIT_OTHER, .reason = worded.reason, .explanation = worded.explanation};
}

static bool is_compared(const struct evd_analysis_rules *rules, evd_uuid study, const struct evd_study_result *result) {
    if (!evd_meta_measure_has_arms(rules->measure) || result->arm == NULL) return true;
    return evd_arm_side(rules, study, result->arm) != EVD_SIDE_NEITHER &&
           (result->comparator == NULL || evd_arm_side(rules, study, result->comparator) != EVD_SIDE_NEITHER);
}

static bool has_other_arm(const struct evd_analysis_rules *rules, const struct evd_study_data *study) {
    for (size_t i = 0; i < study->arm_count; i++)
        if (evd_arm_side(rules, study->id, &study->arms[i]) >= EVD_SIDE_NEITHER) return true;
    return false;
}

/* A study that has no other arm cannot make another comparison. It lacks a side of this one. */
static struct evd_result_verdict verdict_without_pair(const struct evd_placements *placed,
                                                      struct evd_result_verdict other_arms) {
    if (has_other_arm(placed->rules, placed->study)) return other_arms;
    return verdict_of_obstacle((struct evd_obstacle){.reason = EVD_UNPOOLED_ONE_SIDE}, placed->rules);
}

/* By result. NULL for one that is in no candidate. */
static const struct evd_candidate **candidates_by_result(const struct evd_analysis_rules *rules,
                                                         const struct evd_study_data *study) {
    const struct evd_candidate **of = EVD_NEW_ARRAY(rules->arena, const struct evd_candidate *, study->result_count);
    const struct evd_candidates found = evd_candidates_find(rules, study, NULL);
    for (size_t i = 0; i < found.count; i++)
        for (const struct evd_candidate_member *each = found.items[i]->members; each != NULL; each = each->next)
            of[each->result - study->results] = found.items[i];
    return of;
}

static struct evd_result_verdict verdict_of(const struct evd_placements *placed, const struct evd_analysis_study *view,
                                            const struct evd_study_result *result,
                                            const struct evd_candidate *candidate) {
    const struct evd_analysis_rules *rules = placed->rules;
    const enum evd_eligibility eligibility = evd_result_eligibility(placed, result);
    const struct evd_result_verdict other_arms =
        verdict(EVD_FIT_OTHER_ARMS, "otherComparison", "No analysis of this outcome has this comparison.");
    if (!is_compared(rules, view->id, result)) return other_arms;
    if (eligibility == EVD_INELIGIBLE && !rules->restrictions.are_stale)
        return verdict(EVD_FIT_OTHER_ANSWER, "otherAnswer",
                       "Is outside what the analyses of this outcome are restricted to.");
    const enum evd_time_status time = evd_analysis_time_of_result(rules, view->id, result).status;
    if (time == EVD_TIME_UNSORTED)
        return verdict(EVD_FIT_OTHER_TIME, "unsortedTime", "The length of this time is not known.");
    if (time != EVD_TIME_COUNTS)
        return verdict(EVD_FIT_OTHER_TIME, time == EVD_TIME_OTHER ? "otherTime" : "outsideWindow",
                       "This time is not analysed.");
    if (result->reason != EVD_OMITTED_NO_ESTIMATE_TYPE && !evd_study_result_suits(result, rules) &&
        evd_conversion_source(result, rules) == NULL)
        return verdict(
            EVD_FIT_OTHER_MEASURE, "otherMeasure",
            evd_text_print(rules->arena, "Does not give the %s that is pooled.", rules->measure->name).bytes);
    if (result->reason != EVD_NOT_OMITTED)
        return verdict(EVD_FIT_OTHER, "unusable", evd_omission_sentence(result->reason, rules->scope, rules->arena));
    if (candidate != NULL && candidate->obstacle.reason != EVD_POOLED)
        return verdict_of_obstacle(candidate->obstacle, rules);
    if (evd_text_equal(view->reason, EVD_TEXT("otherComparison"))) return verdict_without_pair(placed, other_arms);
    if (view->reason.size_bytes > 0)
        return (struct evd_result_verdict){
            .fit = EVD_FIT_OTHER, .reason = view->reason, .explanation = view->explanation};
    if (eligibility != EVD_ELIGIBLE) return verdict_of_obstacle(evd_obstacle_of_eligibility(rules, eligibility), rules);
    return candidate == NULL ? verdict_without_pair(placed, other_arms)
                             : verdict(EVD_FIT_OTHER, "notChosen", "Another result of this study is pooled instead.");
}

/* Most results share a few verdicts. */
static const struct evd_result_verdict *keep(struct accounting *accounting, struct evd_result_verdict found) {
    struct evd_arena *arena = accounting->finals->arena;
    const evd_uuid key = evd_uuid_derive("verdict", (struct evd_text[]){found.reason, found.explanation}, 2);
    struct evd_result_verdict *kept = evd_uuid_map_get(&accounting->verdicts, key);
    if (kept != NULL) return kept;
    found.reason = evd_text_copy(arena, found.reason);
    found.explanation = evd_text_copy(arena, evd_text_cut(found.explanation, EVD_LIMIT_RESULT_NAME_BYTES));
    found.analysis = accounting->analysis;
    kept = evd_arena_copy(arena, &found, sizeof found);
    evd_uuid_map_put(&accounting->verdicts, key, kept);
    return kept;
}

/* A study that makes only other comparisons is not eligible, even if it shares an arm, such as a sham, with this one.
 */
static bool is_eligible(const struct evd_analysis_rules *rules, const struct evd_study_data *study,
                        const struct evd_analysis_study *view) {
    if (evd_text_equal(view->reason, evd_unpooled_code(EVD_UNPOOLED_OTHER_COMPARISON)))
        return !has_other_arm(rules, study);
    return !evd_text_equal(view->reason, evd_unpooled_code(EVD_UNPOOLED_EXCLUDED));
}

static void explain_study(struct accounting *accounting, const struct evd_study_data *study,
                          const struct evd_analysis_study *view) {
    const struct evd_analysis_rules *rules = &accounting->rules;
    struct evd_final_study *final = evd_uuid_map_get(&accounting->studies, study->id);
    const struct evd_candidate **candidates = NULL;
    struct evd_placements placed = {0};
    const bool may_be_missed = is_eligible(rules, study, view);
    for (size_t i = 0; final != NULL && i < study->result_count; i++) {
        const struct evd_study_result *result = &study->results[i];
        assert(result->order < final->result_count);
        struct evd_final_result *own = &final->results[result->order];
        if (own->is_pooled || !evd_study_result_is_of_outcome(rules, study->id, result)) continue;
        if (candidates == NULL) {
            candidates = candidates_by_result(rules, study);
            placed = evd_placements_of(rules, study);
        }
        const struct evd_result_verdict found = verdict_of(&placed, view, result, candidates[i]);
        if (found.fit > EVD_FIT_OTHER_ANSWER && may_be_missed) set_add(&own->missed_by, accounting->at);
        if (own->verdict == NULL || found.fit > own->verdict->fit) own->verdict = keep(accounting, found);
    }
}

static void mark_pooled(const struct accounting *accounting, const struct evd_pooling *pooling) {
    for (size_t i = 0; i < pooling->view.rows.count; i++) {
        struct evd_final_study *final = evd_uuid_map_get(&accounting->studies, pooling->view.rows.items[i].study);
        if (final == NULL) continue;
        set_add(&final->has_row_in, accounting->at);
        for (size_t at = 0; at < pooling->details[i].result_count; at++) {
            assert(pooling->details[i].results[at] < final->result_count);
            final->results[pooling->details[i].results[at]].is_pooled = true;
        }
    }
}

void evd_final_results_account(struct evd_final_results *finals, size_t at, const struct evd_pooling *pooling,
                               const struct evd_analysis_plan *plan, const struct evd_review_data *data,
                               struct evd_arena *scratch) {
    assert(at <= finals->accounted_count && at < EVD_LIMIT_ANALYSES);
    if (at < finals->accounted_count) return;
    finals->accounted_count++;
    const struct evd_analysis *analysis = pooling->view.analysis;
    const struct evd_form_data *form = evd_review_data_form(data, analysis->definition->form);
    if (form == NULL) return;
    struct accounting accounting = {.finals = finals,
                                    .at = at,
                                    .rules = evd_analysis_rules_of(analysis->definition, plan, form, data, scratch),
                                    .analysis = analysis->id};
    accounting.rules.donors = pooling->donors;
    evd_uuid_map_init(&accounting.studies, scratch, form->study_count);
    evd_uuid_map_init(&accounting.verdicts, finals->arena, 4);
    for (struct evd_final_study *study = finals->studies; study != NULL; study = study->next)
        if (evd_uuid_equal(study->form, form->id)) evd_uuid_map_put(&accounting.studies, study->id, study);
    mark_pooled(&accounting, pooling);
    const struct evd_analysis_study *view = pooling->view.studies.items;
    for (const struct evd_study_data *study = form->studies; study != NULL; study = study->next, view++) {
        struct evd_arena_mark mark = evd_arena_mark(scratch);
        assert(evd_uuid_equal(view->id, study->id));
        explain_study(&accounting, study, view);
        evd_arena_rewind(scratch, mark);
    }
}

/* The list. */

static bool is_listed(const struct evd_final_result *result) {
    return result->numbers.size_bytes > 0 && !result->is_pooled;
}

struct entry {
    struct evd_result_not_pooled view;
    struct evd_buffer numbers; /* once it has a second arm */
    struct evd_text outcome;   /* its first spelling */
    size_t study_rank;
    double time_length;
};

struct listing {
    struct evd_sorted_names names;
    struct evd_uuid_map outcomes; /* to the first entry of each */
    struct evd_uuid_map copies;   /* struct copy, by the key of an outcome without an analysis */
    struct entry *entries;
    size_t count, study_count;
    struct evd_arena *arena;
};

/* Whether an outcome only has the numbers of pooled results. That may be a deleted copy of an analysis, or chance. */
struct copy {
    const struct evd_final_study *first_study;
    bool has_several_studies, has_own_result;
    bool has_events; /* trials without any look alike for every outcome */
};

static bool has_pooled_twin(const struct evd_final_study *study, const struct evd_final_result *result) {
    for (size_t i = 0; i < study->result_count; i++)
        if (study->results[i].is_pooled && evd_text_equal(study->results[i].numbers, result->numbers)) return true;
    return false;
}

static struct copy *copy_of(struct listing *listing, const struct evd_final_study *study,
                            const struct evd_final_result *result) {
    const evd_uuid key = evd_outcome_term(result->outcome_id, result->outcome, listing->arena).key;
    struct copy *copy = EVD_UUID_MAP_ENSURE(&listing->copies, key, struct copy);
    if (copy->first_study == NULL) copy->first_study = study;
    return copy;
}

static void find_copies(struct listing *listing, const struct evd_final_study *study) {
    for (const struct evd_final_result *each = study->results; each < study->results + study->result_count; each++) {
        if (!is_listed(each) || each->verdict != NULL) continue;
        struct copy *copy = copy_of(listing, study, each);
        copy->has_several_studies |= study != copy->first_study;
        copy->has_events |= !each->is_eventless;
        copy->has_own_result = copy->has_own_result || !has_pooled_twin(study, each);
    }
}

static const struct evd_result_verdict *verdict_without_analysis(const struct copy *copy) {
    static const struct evd_result_verdict
        no_analysis = {.reason = EVD_TEXT_INIT("noAnalysis"),
                       .explanation = EVD_TEXT_INIT("No analysis has this outcome.")},
        repeated = {.reason = EVD_TEXT_INIT(EVD_REPEATED_RESULT),
                    .explanation =
                        EVD_TEXT_INIT("No analysis has this outcome. The same numbers are pooled under another.")};
    return copy->has_several_studies && copy->has_events && !copy->has_own_result ? &repeated : &no_analysis;
}

static struct entry *add_entry(struct listing *listing, const struct evd_final_study *study,
                               const struct evd_final_result *result, const struct evd_result_verdict *why) {
    const struct evd_sorted_name sorted = evd_sorted_name_find(
        &listing->names.outcomes, study->id, evd_outcome_term(result->outcome_id, result->outcome, listing->arena));
    struct entry *entry = &listing->entries[listing->count++];
    if (evd_uuid_map_get(&listing->outcomes, sorted.term.key) == NULL)
        evd_uuid_map_put(&listing->outcomes, sorted.term.key, entry);
    const struct entry *first = evd_uuid_map_get(&listing->outcomes, sorted.term.key);
    const struct evd_follow_up follow_up = evd_follow_up_of(result->time.size_bytes > 0 ? result->time : EVD_TEXT(""));
    *entry =
        (struct entry){.view = {.study = study->id,
                                .label = study->label,
                                .form = study->form,
                                .design = result->design,
                                .outcome = evd_term_is_empty(sorted.term) ? EVD_TEXT("Not named") : sorted.term.name,
                                .time = result->time,
                                .subgroup = result->subgroup,
                                .unit = result->unit,
                                .is_change = result->is_change,
                                .type = evd_text_from(evd_result_type_name(result->type)),
                                .numbers = result->numbers,
                                .participants = result->participants,
                                .adjusted_for = result->adjusted_for,
                                .reason = why->reason,
                                .explanation = why->explanation,
                                .analysis = why->analysis},
                       .outcome = first == entry ? sorted.term.name : first->outcome,
                       .study_rank = listing->study_count,
                       .time_length = follow_up.kind == EVD_FOLLOW_UP_UNKNOWN ? INFINITY : follow_up.length};
    return entry;
}

static void add_arm(struct entry *entry, const struct evd_final_result *result, struct evd_arena *arena) {
    struct evd_result_not_pooled *view = &entry->view;
    if (entry->numbers.arena == NULL) {
        evd_buffer_init(&entry->numbers, arena, view->numbers.size_bytes + result->numbers.size_bytes + 4);
        evd_buffer_add_text(&entry->numbers, view->numbers);
    }
    evd_buffer_print(&entry->numbers, "; " EVD_TEXT_FMT, EVD_TEXT_ARG(result->numbers));
    view->numbers = evd_buffer_text(&entry->numbers);
    view->participants =
        view->participants > 0 && result->participants > 0 ? view->participants + result->participants : 0;
}

/* The order of a study's results is that of random ids. */
static int controls_last(const void *left, const void *right) {
    const struct evd_final_result *a = *(const struct evd_final_result *const *)left,
                                  *b = *(const struct evd_final_result *const *)right;
    return a->is_of_control != b->is_of_control ? a->is_of_control - b->is_of_control
                                                : evd_text_compare(a->numbers, b->numbers);
}

static void add_study(struct listing *listing, const struct evd_final_study *study, struct evd_uuid_map *groups) {
    const struct evd_final_result **listed =
        EVD_NEW_ARRAY(listing->arena, const struct evd_final_result *, study->result_count);
    size_t count = 0;
    for (size_t i = 0; i < study->result_count; i++)
        if (is_listed(&study->results[i])) listed[count++] = &study->results[i];
    qsort((void *)listed, count, sizeof(void *), controls_last);
    listing->study_count++;
    for (size_t i = 0; i < count; i++) {
        const struct evd_final_result *each = listed[i];
        const struct evd_result_verdict *why =
            each->verdict == NULL ? verdict_without_analysis(copy_of(listing, study, each)) : each->verdict;
        const struct evd_text parts[] = {evd_uuid_part(&study->id), evd_uuid_part(&study->form),
                                         evd_uuid_part(&each->group), why->explanation};
        const evd_uuid key = evd_uuid_derive("notPooled", parts, EVD_COUNT_OF(parts));
        struct entry *entry = evd_uuid_map_get(groups, key);
        if (entry == NULL)
            evd_uuid_map_put(groups, key, add_entry(listing, study, each, why));
        else
            add_arm(entry, each, listing->arena);
    }
}

static int by_outcome(const void *left, const void *right) {
    const struct entry *a = left, *b = right;
    int order = evd_text_compare(a->outcome, b->outcome);
    if (order == 0) order = (a->study_rank > b->study_rank) - (a->study_rank < b->study_rank);
    if (order == 0) order = (a->time_length > b->time_length) - (a->time_length < b->time_length);
    if (order == 0) order = evd_text_compare(a->view.time, b->view.time);
    if (order == 0) order = evd_text_compare(a->view.subgroup, b->view.subgroup);
    return order != 0 ? order : evd_text_compare(a->view.numbers, b->view.numbers);
}

struct evd_results_not_pooled evd_results_not_pooled_of(const struct evd_final_results *finals,
                                                        const struct evd_analysis_plan *plan, struct evd_arena *arena) {
    assert(finals->accounted_count == plan->analyses.count);
    struct evd_results_not_pooled list = {.unread_studies = (int64_t)finals->unread_studies};
    size_t most = 0;
    for (const struct evd_final_study *study = finals->studies; study != NULL; study = study->next)
        for (size_t i = 0; i < study->result_count; i++)
            most += is_listed(&study->results[i]);
    if (most == 0) return list;
    struct listing listing = {.entries = EVD_NEW_ARRAY(arena, struct entry, most), .arena = arena};
    struct evd_uuid_map groups;
    evd_uuid_map_init(&groups, arena, most);
    evd_uuid_map_init(&listing.outcomes, arena, EVD_LIMIT_ANALYSIS_NAMES);
    evd_uuid_map_init(&listing.copies, arena, EVD_LIMIT_ANALYSIS_NAMES);
    for (const struct evd_final_study *study = finals->studies; study != NULL; study = study->next)
        find_copies(&listing, study);
    for (const struct evd_final_study *study = finals->studies; study != NULL; study = study->next) {
        evd_sorted_names_for(&listing.names, plan, study->form, arena);
        add_study(&listing, study, &groups);
    }
    qsort(listing.entries, listing.count, sizeof *listing.entries, by_outcome);
    list.results.items = EVD_NEW_ARRAY(arena, struct evd_result_not_pooled, listing.count);
    for (size_t i = 0; i < listing.count; i++)
        list.results.items[list.results.count++] = listing.entries[i].view;
    return list;
}

struct evd_studies_not_pooled evd_studies_not_pooled_in(const struct evd_final_results *finals, size_t at) {
    struct evd_studies_not_pooled counts = {0};
    assert(at < finals->accounted_count);
    for (const struct evd_final_study *study = finals->studies; study != NULL; study = study->next) {
        bool is_missed = false;
        for (size_t i = 0; !is_missed && i < study->result_count; i++)
            is_missed = is_listed(&study->results[i]) && set_has(&study->results[i].missed_by, at);
        *(set_has(&study->has_row_in, at) ? &counts.with_row : &counts.without_row) += is_missed;
    }
    return counts;
}
