/* Whether one study's subgroups hold a participant twice. */
#include "synthesis/domain/analysis/study_parts.h"

#include <math.h>

enum { MOST_COMPARED_SUBGROUPS = 12, COUNTS = 6 };

static bool share_treated_arm(const struct evd_candidate *a, const struct evd_candidate *b) {
    for (const struct evd_candidate_member *own = a->members; own != NULL; own = own->next)
        for (const struct evd_candidate_member *other = b->members; other != NULL; other = other->next)
            if (own->side == EVD_SIDE_INTERVENTION && own->result->arm == other->result->arm) return true;
    return false;
}

/* How the participants of two candidates in different subgroups overlap. */
static enum evd_analysis_overlap overlap_of(const struct evd_candidate *a, const struct evd_candidate *b,
                                            const struct evd_analysis_rules *rules) {
    if (!evd_candidates_compete(a, b)) return EVD_OVERLAP_NONE;
    if (rules->definition->subgroups_within.value == EVD_WITHIN_PARTICIPANTS) {
        if (!evd_names_are_disjoint(a->first->subgroup, b->first->subgroup)) return EVD_OVERLAP_PARTICIPANTS;
        return evd_candidates_differ_in_sex(a, b) ? EVD_OVERLAP_NONE : EVD_OVERLAP_UNDECLARED;
    }
    /* A reported estimate has no control that could be divided. */
    const bool splits_arms = rules->split == EVD_SPLIT_ARMS ||
                             (evd_analysis_splits_by_description(rules) && rules->measure->has_comparator &&
                              evd_uuid_equal(a->subject, b->subject) && !share_treated_arm(a, b));
    bool are_other_arms = splits_arms && a->data.kind != EVD_META_ESTIMATE && b->data.kind != EVD_META_ESTIMATE &&
                          a->first->arm->list == b->first->arm->list;
    return are_other_arms ? EVD_OVERLAP_CONTROL : EVD_OVERLAP_PARTICIPANTS;
}

/* Cochrane Handbook, section 23.3.4. Means and SDs stay as they are. */
static void divide_control(struct evd_candidate *candidate, size_t share_count) {
    struct evd_meta_arm *control = &candidate->data.comparator;
    control->events /= (double)share_count;
    control->n /= (double)share_count;
    control->time /= (double)share_count;
    candidate->data.has_divided_arm = true;
}

static enum evd_analysis_overlap separate(struct evd_candidate *candidate, const struct evd_study_part *own,
                                          const struct evd_study_parts *parts, const struct evd_analysis_rules *rules) {
    bool divides = rules->definition->shared_control.value == EVD_SHARED_CONTROL_DIVIDED;
    enum evd_analysis_overlap worst = EVD_OVERLAP_NONE;
    size_t share_count = 1;
    for (const struct evd_study_part *other = parts->items; other < parts->items + parts->count; other++) {
        bool shares_control = false;
        for (size_t i = 0; other != own && i < other->selected.count; i++) {
            enum evd_analysis_overlap overlap = overlap_of(candidate, other->selected.items[i], rules);
            shares_control |= overlap == EVD_OVERLAP_CONTROL;
            if (overlap > worst && !(divides && overlap == EVD_OVERLAP_CONTROL)) worst = overlap;
        }
        share_count += shares_control;
    }
    if (share_count > 1 && divides) divide_control(candidate, share_count);
    candidate->shares_control = share_count > 1 && !divides;
    return worst;
}

/* Independent rows for each result. */

/* A control's one result may stand beside several effects. */
static bool share_control_result(const struct evd_candidate *a, const struct evd_candidate *b) {
    for (const struct evd_candidate_member *own = a->members; own != NULL; own = own->next)
        for (const struct evd_candidate_member *other = b->members; other != NULL; other = other->next)
            if (own->side == EVD_SIDE_COMPARATOR && other->side == EVD_SIDE_COMPARATOR &&
                own->result->comparator == NULL && own->result->element == other->result->element &&
                evd_terms_equal(own->result->time, other->result->time))
                return true;
    return false;
}

/* No arm, subgroup or experiment tells them apart. An effect's number or description may only name another test. */
static bool is_measured_again(const struct evd_candidate *a, const struct evd_candidate *b) {
    return a != b && a->dose == b->dose && evd_terms_equal(a->first->subgroup.term, b->first->subgroup.term) &&
           evd_candidates_overlap(a, b);
}

static void part_row(struct evd_candidate *candidate, const struct evd_study_parts *parts, bool *is_repeated) {
    size_t share_count = 0;
    for (const struct evd_study_part *other = parts->items; other < parts->items + parts->count; other++)
        for (size_t i = 0; i < other->selected.count; i++) {
            share_count += share_control_result(candidate, other->selected.items[i]);
            *is_repeated |= is_measured_again(candidate, other->selected.items[i]);
        }
    if (share_count > 1) divide_control(candidate, share_count);
}

void evd_study_parts_make_independent(const struct evd_study_parts *parts, const struct evd_analysis_rules *rules,
                                      struct evd_analysis_study *view) {
    bool is_repeated = false;
    for (const struct evd_study_part *part = parts->items; part < parts->items + parts->count; part++)
        for (size_t i = 0; i < part->selected.count; i++)
            part_row(part->selected.items[i], parts, &is_repeated);
    if (is_repeated)
        evd_analysis_study_warn(
            view, "measuredAgain", evd_uuid_nil(), "Its rows are pooled as independent,",
            evd_analysis_words(rules, "but one group has several results. If they are the same {subjects}, "
                                      "choose correlated rows"),
            rules->arena);
}

/* Subgroups of participants. */

/* Do some of them add up to the others, as men and women do to young and old? Equal sizes alone may be by design. */
static bool divide_sample_twice(const struct evd_candidate *const *members, size_t count) {
    bool is_telling = evd_meta_kind_has_counts(members[0]->data.kind);
    for (size_t i = 0; i < count; i++) {
        if (members[i]->data.kind == EVD_META_ESTIMATE) return false;
        is_telling |= fabs(evd_candidate_size(members[i]) - evd_candidate_size(members[0])) >= 0.5;
    }
    for (unsigned set = 1; is_telling && count > 2 && set < 1U << (count - 1); set++) {
        double sums[COUNTS] = {0}, difference = 0;
        for (size_t i = 0; i < count; i++) {
            const struct evd_meta_arm *a = &members[i]->data.intervention, *b = &members[i]->data.comparator;
            const double counts[COUNTS] = {a->n, a->events, a->time, b->n, b->events, b->time};
            for (size_t at = 0; at < COUNTS; at++)
                sums[at] += (set >> i & 1U) != 0 ? counts[at] : -counts[at];
        }
        for (size_t at = 0; at < COUNTS; at++)
            difference += fabs(sums[at]);
        if (difference < 1e-6) return true;
    }
    return false;
}

/* Do the numbers or the names show that the subgroups of this one's experiment share participants? */
static bool evidently_overlap(const struct evd_candidate *candidate, const struct evd_study_parts *parts,
                              struct evd_candidates everybody, struct evd_analysis_study *view,
                              const struct evd_analysis_rules *rules) {
    const struct evd_candidate *members[MOST_COMPARED_SUBGROUPS] = {candidate};
    double size = evd_candidate_size(candidate);
    size_t count = 1;
    for (size_t i = 0; i < parts->count; i++)
        for (size_t at = 0; at < parts->items[i].selected.count; at++) {
            const struct evd_candidate *each = parts->items[i].selected.items[at];
            if (each == candidate || !evd_candidates_compete(each, candidate)) continue;
            if (count < MOST_COMPARED_SUBGROUPS) members[count] = each;
            size += evd_candidate_size(each);
            count++;
        }
    for (size_t i = 0; i < everybody.count; i++) {
        const struct evd_candidate *whole = everybody.items[i];
        if (!evd_candidates_compete(whole, candidate) || whole->rank != candidate->rank) continue;
        if (size > evd_candidate_size(whole) + 0.5) return true;
        if (size < evd_candidate_size(whole) - 0.5)
            evd_analysis_study_note(
                view, evd_analysis_words(rules, "These subgroups hold only some of its {subjects}."), rules->arena);
    }
    if (evd_candidate_is_among_sexes(candidate, members,
                                     count < MOST_COMPARED_SUBGROUPS ? count : MOST_COMPARED_SUBGROUPS))
        return true;
    return count <= MOST_COMPARED_SUBGROUPS && divide_sample_twice(members, count);
}

static void check_participants(struct evd_study_parts *parts, struct evd_candidates everybody,
                               const struct evd_analysis_rules *rules, struct evd_analysis_study *view) {
    for (size_t i = 0; i < parts->count; i++)
        for (size_t at = 0; at < parts->items[i].selected.count; at++)
            if (evidently_overlap(parts->items[i].selected.items[at], parts, everybody, view, rules)) {
                evd_analysis_study_note(
                    view, evd_analysis_words(rules, "By their names or sizes, its subgroups share {subjects}."),
                    rules->arena);
                parts->overlap = EVD_OVERLAP_PARTICIPANTS;
                return;
            }
    if (parts->overlap != EVD_OVERLAP_UNDECLARED || rules->definition->totals.value != EVD_TOTALS_ALL) return;
    evd_analysis_study_note(view, evd_analysis_words(rules, "Its subgroups were declared to share no {subjects}."),
                            rules->arena);
    parts->overlap = EVD_OVERLAP_NONE;
}

void evd_study_parts_separate(struct evd_study_parts *parts, struct evd_candidates everybody,
                              const struct evd_analysis_rules *rules, struct evd_analysis_study *view) {
    for (const struct evd_study_part *part = parts->items; part < parts->items + parts->count; part++)
        for (size_t i = 0; i < part->selected.count; i++) {
            enum evd_analysis_overlap overlap = separate(part->selected.items[i], part, parts, rules);
            if (overlap > parts->overlap) parts->overlap = overlap;
        }
    if (rules->definition->subgroups_within.value == EVD_WITHIN_PARTICIPANTS)
        check_participants(parts, everybody, rules, view);
}
