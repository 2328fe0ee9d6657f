#include "evidenced/domain/overview/checklist.h"
#include "evidenced/records/list.h"
#include "evidenced/synthesis/domain/analysis/pooling.h"
#include "synthesis/domain/analysis/candidate.h"
#include "synthesis/domain/results/vocabulary.h"
#include "synthesis/domain/selection/healthy_mean.h"

#include <assert.h>
#include <math.h>

static bool holds(struct evd_group whole, struct evd_group part) {
    return evd_term_is_empty(whole.term) || evd_terms_equal(whole.term, part.term) ||
           (part.outer != NULL && holds(whole, *part.outer));
}

bool evd_names_are_disjoint(struct evd_group a, struct evd_group b) {
    return !holds(a, b) && !holds(b, a);
}

bool evd_candidates_overlap(const struct evd_candidate *a, const struct evd_candidate *b) {
    const evd_uuid first = a->first->experiment, second = b->first->experiment;
    if (!evd_uuid_is_nil(first) && !evd_uuid_is_nil(second) && !evd_uuid_equal(first, second)) return false;
    if (a->spans_study || b->spans_study) return true;
    if (evd_names_are_disjoint(a->first->arm->experiment, b->first->arm->experiment)) return false;
    return a->first->arm->list != b->first->arm->list || a->stratum == b->stratum;
}

static bool share_measurement(const struct evd_candidate *a, const struct evd_candidate *b) {
    return evd_terms_equal(a->first->outcome, b->first->outcome) && evd_terms_equal(a->time.term, b->time.term) &&
           evd_terms_equal(a->first->unit, b->first->unit);
}

bool evd_candidates_share_occasion(const struct evd_candidate *a, const struct evd_candidate *b) {
    return share_measurement(a, b) && evd_uuid_equal(a->first->variant, b->first->variant);
}

/* A result without a variant may be any of them, such as an estimate beside the arms' numbers. */
static bool may_be_one_variant(evd_uuid a, evd_uuid b) {
    return evd_uuid_is_nil(a) || evd_uuid_is_nil(b) || evd_uuid_equal(a, b);
}

/* Another list may have the same arm again. */
static bool may_be_one_arm(const struct evd_study_arm *a, const struct evd_study_arm *b) {
    return a == NULL || b == NULL || (a->list == b->list ? a == b : evd_terms_equal(a->name, b->name));
}

bool evd_candidates_compete(const struct evd_candidate *a, const struct evd_candidate *b) {
    const bool is_alike =
        evd_uuid_equal(a->subject, b->subject) || may_be_one_variant(a->first->variant, b->first->variant);
    const bool may_be_one_effect = !a->has_row_per_result || isinf(a->rank) || isinf(b->rank) ||
                                   (is_alike && share_measurement(a, b) && may_be_one_arm(a->dose, b->dose));
    return may_be_one_effect && evd_candidates_overlap(a, b);
}

bool evd_candidates_differ_in_sex(const struct evd_candidate *a, const struct evd_candidate *b) {
    enum evd_sex first = evd_sex_of(a->participants.name), second = evd_sex_of(b->participants.name);
    return first != EVD_SEX_UNNAMED && second != EVD_SEX_UNNAMED &&
           (first == EVD_SEX_MEN || first == EVD_SEX_BOYS) != (second == EVD_SEX_MEN || second == EVD_SEX_BOYS);
}

bool evd_candidate_is_among_sexes(const struct evd_candidate *candidate, const struct evd_candidate *const *others,
                                  size_t count) {
    static const char neither[] =
        "children|infants|adolescents|other|others|non-binary|nonbinary|unknown|not stated|not reported|";
    bool has_sex[EVD_SEX_GIRLS + 1] = {false};
    if (evd_sex_of(candidate->participants.name) != EVD_SEX_UNNAMED ||
        evd_word_is_among(candidate->participants.name, neither))
        return false;
    for (size_t i = 0; i < count; i++)
        if (others[i]->is_selected && evd_candidates_compete(others[i], candidate))
            has_sex[evd_sex_of(others[i]->participants.name)] = true;
    return has_sex[EVD_SEX_MEN] && has_sex[EVD_SEX_WOMEN];
}

static bool is_preferred(const struct evd_candidate *a, const struct evd_candidate *b, int score) {
    if (a->rank != b->rank) return a->rank < b->rank;
    if (b->is_calculated_change && a->first->score == EVD_SCORE_CHANGE) return true;
    return score != 0 && a->first->score == score && b->first->score != score && b->first->score != 0;
}

/* A conversion is for participants without a usable result. It does not displace one, even at a better time. */
static void prefer_unconverted(struct evd_candidates all) {
    for (size_t i = 0; i < all.count; i++) {
        struct evd_candidate *converted = all.items[i];
        if (converted->obstacle.reason != EVD_POOLED || !evd_conversions_are_chosen(converted->conversions)) continue;
        for (size_t j = 0; j < all.count; j++) {
            const struct evd_candidate *each = all.items[j];
            if (each->obstacle.reason == EVD_POOLED && !evd_conversions_are_chosen(each->conversions) &&
                evd_candidates_compete(each, converted) && holds(each->first->subgroup, converted->first->subgroup))
                converted->obstacle.reason = EVD_UNPOOLED_SUPERSEDED;
        }
    }
}

/* The usable candidates to which no other of the same participants is preferred. */
static struct evd_candidates eligible_among(struct evd_candidates all, const struct evd_analysis_rules *rules) {
    struct evd_candidates eligible = {.items = EVD_NEW_ARRAY(rules->arena, struct evd_candidate *, all.count)};
    for (size_t i = 0; i < all.count; i++) {
        bool is_eligible = all.items[i]->obstacle.reason == EVD_POOLED;
        for (size_t j = 0; is_eligible && j < all.count; j++)
            is_eligible = all.items[j]->obstacle.reason != EVD_POOLED ||
                          !is_preferred(all.items[j], all.items[i], rules->definition->score.value) ||
                          !evd_candidates_compete(all.items[i], all.items[j]);
        if (is_eligible) eligible.items[eligible.count++] = all.items[i];
    }
    return eligible;
}

static struct evd_obstacle nearest_obstacle(struct evd_candidates candidates) {
    const struct evd_candidate *best = candidates.items[0];
    for (size_t i = 1; i < candidates.count; i++) {
        const struct evd_candidate *each = candidates.items[i];
        if (each->rank < best->rank || (each->rank == best->rank && each->obstacle.reason < best->obstacle.reason))
            best = each;
    }
    return best->obstacle;
}

const struct evd_analysis_choice *evd_analysis_choice_of(const struct evd_analysis_definition *definition,
                                                         evd_uuid study) {
    return EVD_LIST_FIND(definition->choices, study, study);
}

/*
 * Twins and an arm's described rows were once unusable, so an old analysis pooled another result of the
 * study. It keeps its row until somebody chooses. Returns whether any twin waits.
 */
static bool defer_bare_twins(struct evd_candidates all, const struct evd_analysis_choice *choice,
                             struct evd_arena *arena) {
    bool has_other = false, is_deferred = false;
    for (size_t i = 0; i < all.count; i++)
        has_other |= all.items[i]->obstacle.reason == EVD_POOLED && !all.items[i]->is_bare_twin;
    for (size_t i = 0; has_other && i < all.count; i++) {
        struct evd_candidate *each = all.items[i];
        if (!each->is_bare_twin || each->obstacle.reason != EVD_POOLED || evd_candidate_is_chosen(each, choice, arena))
            continue;
        each->obstacle.reason = EVD_UNPOOLED_NEEDS_CHOICE;
        is_deferred = true;
    }
    return is_deferred;
}

/* A named result of the same size may be another analysis of everybody, such as an adjusted one. */
static bool is_part_of(const struct evd_candidate *part, const struct evd_candidate *whole) {
    return evd_term_is_empty(whole->participants) && !evd_term_is_empty(part->participants) &&
           (evd_sex_of(part->participants.name) != EVD_SEX_UNNAMED ||
            evd_candidate_size(part) < evd_candidate_size(whole));
}

/* NULL unless it has exactly one. */
static struct evd_candidate *only_rival(const struct evd_candidate *candidate, struct evd_candidates eligible) {
    struct evd_candidate *found = NULL;
    for (size_t i = 0; i < eligible.count; i++) {
        if (eligible.items[i] == candidate || !evd_candidates_compete(eligible.items[i], candidate)) continue;
        if (found != NULL) return NULL;
        found = eligible.items[i];
    }
    return found;
}

/* Where nothing is chosen, the result for all participants counts. Without one, men and women add up. */
static void select_everybody(struct evd_candidate *candidate, struct evd_candidates eligible) {
    bool holds_rivals = true;
    for (size_t i = 0; i < eligible.count; i++) {
        const struct evd_candidate *each = eligible.items[i];
        if (!evd_candidates_compete(each, candidate)) continue;
        if (each->is_selected) return;
        holds_rivals &= each == candidate || is_part_of(each, candidate);
    }
    candidate->is_selected = holds_rivals;
    struct evd_candidate *rival = only_rival(candidate, eligible);
    if (rival != NULL && evd_candidates_differ_in_sex(candidate, rival) && only_rival(rival, eligible) == candidate &&
        evd_terms_equal(candidate->first->outcome, rival->first->outcome))
        candidate->is_selected = rival->is_selected = true;
}

/*
 * Adds the results that a person can choose from for this study, except those that another subgroup has added already.
 */
static void add_options(struct evd_analysis_study *study, struct evd_candidates options, struct evd_arena *arena) {
    const struct evd_texts earlier = study->options;
    for (size_t i = 0; i < options.count && study->options.count < EVD_LIMIT_ANALYSIS_ROWS; i++) {
        if (evd_texts_contain(earlier, options.items[i]->label)) continue;
        *EVD_LIST_APPEND(arena, study->options) = options.items[i]->label;
        *EVD_LIST_APPEND(arena, study->option_keys) = options.items[i]->first->key;
    }
}

/* Selects those without a rival, and lists the others as options. The choice must settle all of these. */
static struct evd_obstacle settle(struct evd_candidates eligible, const struct evd_analysis_rules *rules,
                                  struct evd_candidates *options) {
    struct evd_obstacle obstacle = {.reason = EVD_POOLED};
    for (size_t i = 0; i < eligible.count; i++) {
        struct evd_candidate *each = eligible.items[i];
        bool has_rival = false, is_decided = each->is_selected;
        for (size_t j = 0; j < eligible.count; j++) {
            const struct evd_candidate *rival = eligible.items[j];
            if (i == j || !evd_candidates_compete(each, rival)) continue;
            has_rival = true;
            is_decided |= rival->is_selected;
            /* Only a person can tell that two subgroups share nobody. */
            if (each->is_selected && rival->is_selected &&
                !evd_names_are_disjoint(each->first->subgroup, rival->first->subgroup))
                obstacle =
                    (struct evd_obstacle){.subjects = evd_checklist_fact(EVD_TEXT("nestedChoice")),
                                          .problem = evd_problem_of("nestedChoice", NULL),
                                          .detail = evd_analysis_words(
                                              rules, "One of the chosen results includes the {subjects} of another.")};
        }
        if (has_rival) options->items[options->count++] = each;
        each->is_selected |= !has_rival;
        if ((has_rival && !is_decided) || obstacle.detail.size_bytes > 0) obstacle.reason = EVD_UNPOOLED_NEEDS_CHOICE;
    }
    return obstacle;
}

/* Does a selected candidate have its participants, at the same time or a better one? */
static bool is_covered(const struct evd_candidate *candidate, struct evd_candidates all, bool was_chosen) {
    for (size_t i = 0; i < all.count; i++) {
        const struct evd_candidate *each = all.items[i];
        if (!each->is_selected || each->rank > candidate->rank || !evd_candidates_compete(each, candidate)) continue;
        if (was_chosen || isinf(candidate->rank) || holds(each->first->subgroup, candidate->first->subgroup))
            return true;
    }
    return false;
}

static void note_controls(const struct evd_candidate *candidate, struct evd_analysis_study *study,
                          struct evd_arena *arena) {
    struct evd_text names = {0};
    evd_uuid keys = evd_uuid_nil();
    size_t count = 0;
    for (const struct evd_candidate_member *each = candidate->members; each != NULL; each = each->next) {
        if (each->side != EVD_SIDE_COMPARATOR || !each->result->arm->is_control) continue;
        names = evd_names_join(names, ", ", each->result->arm->name.name, arena);
        evd_checklist_add_id(&keys, each->result->arm->identity.key);
        count++;
    }
    if (count > 1)
        evd_analysis_study_warn(study, "controlsCombined", keys,
                                "These controls are combined, which is wrong if each has its own experiment:", names,
                                arena);
}

double evd_candidate_size(const struct evd_candidate *candidate) {
    const struct evd_meta_data *data = &candidate->data;
    if (data->kind == EVD_META_ESTIMATE && data->intervention.n <= 0) return candidate->first->participants;
    return data->intervention.n + data->comparator.n + data->intervention.time + data->comparator.time;
}

/*
 * Notes a choice of several subgroups. Unless they are men and women, only a person's word says that they share nobody,
 * and their names or sizes may contradict it.
 */
static void note_subgroups(const struct evd_candidate *candidate, struct evd_candidates all,
                           struct evd_analysis_study *study, const struct evd_analysis_rules *rules) {
    struct evd_arena *arena = rules->arena;
    const bool are_animals = rules->scope.subjects == EVD_SUBJECTS_ANIMALS;
    double others = 0;
    size_t count = 0;
    bool is_declared = false;
    for (size_t i = 0; i < all.count; i++) {
        if (all.items[i] == candidate || !all.items[i]->is_selected || !evd_candidates_compete(all.items[i], candidate))
            continue;
        others += evd_candidate_size(all.items[i]);
        is_declared |= !evd_candidates_differ_in_sex(all.items[i], candidate);
        count++;
    }
    const char *note = are_animals ? "Its results for males and for females are taken as separate samples."
                                   : "Its results for men and for women are taken as separate samples.";
    if (is_declared) note = "Its subgroups were declared to share no {subjects}.";
    if (count > 0) evd_analysis_study_note(study, evd_analysis_words(rules, note), arena);
    if (count > 1 && evd_candidate_is_among_sexes(candidate, (const struct evd_candidate *const *)all.items, all.count))
        evd_analysis_study_warn(study, "subgroupAmongSexes", candidate->first->key,
                                "Its men and women include this subgroup, which counts twice:", candidate->name, arena);
    if (count > 1 && fabs(others - evd_candidate_size(candidate)) < 0.5)
        evd_analysis_study_warn(study, "subgroupMayBeTotal", candidate->first->key,
                                "One is as large as the others together, so they may count twice:", candidate->name,
                                arena);
}

int evd_candidate_change_sign(const struct evd_candidate *candidate) {
    const double treated = candidate->data.intervention.mean,
                 control = candidate->measure->is_of_one_side ? treated : candidate->data.comparator.mean;
    if (!candidate->data.is_change || candidate->measure->is_normalised || treated * control <= 0) return 0;
    return (treated > 0) != (candidate->data.is_reversed != candidate->is_opposed) ? 1 : -1;
}

static struct evd_obstacle unknown_change(const struct evd_candidate *candidate, struct evd_arena *arena) {
    return (struct evd_obstacle){.reason = EVD_UNPOOLED_UNKNOWN_CHANGE,
                                 .names = evd_arena_copy(arena, &candidate->first->unit, sizeof(struct evd_term)),
                                 .name_count = 1};
}

static void note_covariates(const struct evd_candidate *candidate, struct evd_analysis_study *study,
                            struct evd_arena *arena) {
    const struct evd_text covariates = candidate->first->adjusted_for;
    if (covariates.size_bytes == 0) return;
    evd_analysis_study_note(study,
                            evd_text_print(arena, "Adjusted for: " EVD_TEXT_FMT "%s", EVD_TEXT_ARG(covariates),
                                           covariates.bytes[covariates.size_bytes - 1] == '.' ? "" : "."),
                            arena);
}

static void note_renamed(const struct evd_study_arm *arm, const struct evd_analysis_rules *rules,
                         struct evd_analysis_study *study) {
    const struct evd_arm_assignment *sorted =
        arm == NULL || arm->identity.count == 0 ? NULL : evd_study_arm_assignment(&rules->arms, study->id, arm);
    if (sorted == NULL || !evd_uuid_is_nil(sorted->key) ||
        evd_terms_equal(evd_term_of(sorted->arm, rules->arena), arm->name))
        return;
    evd_analysis_study_note(
        study,
        evd_text_print(rules->arena, "The arm “" EVD_TEXT_FMT "” is sorted by its former name, “" EVD_TEXT_FMT "”.",
                       EVD_TEXT_ARG(arm->name.name), EVD_TEXT_ARG(sorted->arm)),
        rules->arena);
}

static void note_selected(const struct evd_candidate *candidate, struct evd_candidates all,
                          const struct evd_analysis_rules *rules, struct evd_analysis_study *study) {
    struct evd_arena *arena = rules->arena;
    evd_analysis_study_note(study, candidate->conversion_note, arena);
    note_covariates(candidate, study, arena);
    note_controls(candidate, study, arena);
    evd_candidate_note_deficit(candidate, rules, study);
    for (const struct evd_candidate_member *each = candidate->members; each != NULL; each = each->next) {
        note_renamed(each->result->arm, rules, study);
        note_renamed(each->result->comparator, rules, study);
    }
    note_subgroups(candidate, all, study, rules);
    if (candidate->missing_arms.size_bytes > 0)
        evd_analysis_study_warn(study, "missingArms", candidate->missing_arm_keys,
                                "Pooled without these arms, which have no usable result or no link to its control:",
                                candidate->missing_arms, arena);
    if (!candidate->is_unknown_change || rules->better == 0) return;
    evd_analysis_study_explain(study, unknown_change(candidate, arena), rules);
    study->is_finding = true;
}

static void note_unused(struct evd_candidate *candidate, struct evd_analysis_study *study,
                        const struct evd_analysis_rules *rules) {
    bool was_finding = study->is_finding;
    evd_analysis_study_warn(study, "unusedResult", candidate->first->key, "Not used:", candidate->label, rules->arena);
    if (candidate->obstacle.reason != EVD_POOLED) evd_analysis_study_explain(study, candidate->obstacle, rules);
    candidate->is_unused = candidate->obstacle.reason != EVD_UNPOOLED_OUTSIDE_WINDOW;
    if (!candidate->is_unused) study->is_finding = was_finding;
}

void evd_candidates_note_unsorted_times(struct evd_candidates candidates, struct evd_analysis_study *study,
                                        const struct evd_analysis_rules *rules) {
    for (size_t i = 0; i < candidates.count; i++) {
        if (candidates.items[i]->obstacle.reason != EVD_UNPOOLED_UNSORTED_TIME) continue;
        evd_analysis_study_explain(study, candidates.items[i]->obstacle, rules);
        study->is_finding = true;
    }
}

/* Offers the deferred twins beside what is pooled. Unless a choice has passed them over, they are a finding. */
static void note_deferred(struct evd_candidates all, bool has_choice, struct evd_analysis_study *study,
                          struct evd_arena *arena) {
    struct evd_candidates options = {.items = EVD_NEW_ARRAY(arena, struct evd_candidate *, all.count)};
    for (size_t i = 0; i < all.count; i++) {
        const struct evd_candidate *each = all.items[i];
        bool is_deferred = each->obstacle.reason == EVD_UNPOOLED_NEEDS_CHOICE, is_outranked = false;
        for (size_t at = 0; at < all.count; at++)
            is_outranked |= all.items[at]->is_selected && all.items[at]->rank < each->rank &&
                            evd_candidates_compete(all.items[at], each);
        if (is_outranked || (!is_deferred && !each->is_selected)) continue;
        options.items[options.count++] = all.items[i];
        if (is_deferred && !(has_choice && is_covered(each, all, true)))
            evd_analysis_study_warn(study, "deferredResult", each->first->key,
                                    "Not used unless it is chosen:", each->label, arena);
    }
    if (options.count > 1) add_options(study, options, arena);
}

struct evd_obstacle evd_candidates_select(struct evd_candidates candidates, const struct evd_analysis_rules *rules,
                                          struct evd_analysis_study *study) {
    if (candidates.obstacle.reason != EVD_POOLED) return candidates.obstacle;
    assert(candidates.count > 0);
    const struct evd_analysis_choice *choice = evd_analysis_choice_of(rules->definition, study->id);
    prefer_unconverted(candidates);
    const bool has_deferred = defer_bare_twins(candidates, choice, rules->arena);
    const struct evd_candidates eligible = eligible_among(candidates, rules);
    if (eligible.count == 0) return nearest_obstacle(candidates);
    struct evd_candidates options = {.items = EVD_NEW_ARRAY(rules->arena, struct evd_candidate *, eligible.count)};
    for (size_t i = 0; i < eligible.count; i++)
        eligible.items[i]->is_selected |= evd_candidate_is_chosen(eligible.items[i], choice, rules->arena);
    for (size_t i = 0; i < eligible.count; i++)
        select_everybody(eligible.items[i], eligible);
    const struct evd_obstacle unsettled = settle(eligible, rules, &options);
    add_options(study, options, rules->arena);
    if (unsettled.reason != EVD_POOLED) return unsettled;
    for (size_t i = 0; rules->asks_change && i < eligible.count; i++)
        if (eligible.items[i]->is_selected && eligible.items[i]->is_unknown_change)
            return unknown_change(eligible.items[i], rules->arena);
    for (size_t i = 0; i < candidates.count; i++) {
        struct evd_candidate *each = candidates.items[i];
        if (each->is_selected)
            note_selected(each, candidates, rules, study);
        else if (each->obstacle.reason != EVD_UNPOOLED_NEEDS_CHOICE &&
                 each->obstacle.reason != EVD_UNPOOLED_SUPERSEDED &&
                 each->obstacle.reason != EVD_UNPOOLED_CRITICAL_RISK &&
                 !is_covered(each, candidates, options.count > 0 && each->obstacle.reason == EVD_POOLED))
            note_unused(each, study, rules);
    }
    if (has_deferred) note_deferred(candidates, choice != NULL, study, rules->arena);
    evd_candidates_note_unsorted_times(candidates, study, rules);
    return (struct evd_obstacle){0};
}
