#include "synthesis/domain/selection/doses.h"

#include "evidenced/synthesis/domain/analysis/meta.h"

#include <assert.h>
#include <ctype.h>
#include <math.h>
#include <stdlib.h>

static bool compares_arms(const struct evd_candidate *candidate, const struct evd_placements *placed) {
    return placed->rules->measure->has_comparator && !isinf(candidate->rank) && !candidate->spans_study &&
           candidate->first->comparator == NULL;
}

/* Is it the first result of a treated arm? */
static bool starts_dose(const struct evd_candidate *candidate, const struct evd_candidate_member *member) {
    const struct evd_candidate_member *first = candidate->members;
    while (first->result->arm != member->result->arm)
        first = first->next;
    return first == member && member->side == EVD_SIDE_INTERVENTION;
}

static size_t count_doses(const struct evd_candidate *candidate, const struct evd_placements *placed) {
    size_t count = 0;
    if (!compares_arms(candidate, placed)) return 0;
    for (const struct evd_candidate_member *each = candidate->members;
         each != NULL && count <= EVD_META_MOST_CORRELATED_ROWS; each = each->next)
        count += starts_dose(candidate, each);
    return count;
}

static struct evd_candidate *candidate_of_dose(const struct evd_candidate *whole, const struct evd_study_result *first,
                                               struct evd_arena *arena) {
    struct evd_candidate *own = evd_arena_copy(arena, whole, sizeof *whole);
    struct evd_candidate_member **end = &own->members;
    own->first = first;
    own->dose = first->arm;
    for (const struct evd_candidate_member *each = whole->members; each != NULL; each = each->next) {
        if (each->side == EVD_SIDE_INTERVENTION && each->result->arm != first->arm) continue;
        own->last_member = *end = evd_arena_copy(arena, each, sizeof *each);
        end = &own->last_member->next;
    }
    *end = NULL;
    return own;
}

static const struct evd_study_arm *dose_of_estimate(const struct evd_candidate *candidate,
                                                    const struct evd_placements *placed) {
    const struct evd_study_arm *arm =
        candidate->first->comparator == NULL ? NULL : evd_deciding_arm(placed, candidate->first);
    return arm == NULL || arm->list == EVD_UNNAMED_ARMS ? NULL : arm;
}

/* The first whole number in it, so that 5 mg comes before 10 mg. */
static double number_in(struct evd_text name) {
    double number = 0;
    size_t at = 0;
    while (at < name.size_bytes && !isdigit((unsigned char)name.bytes[at]))
        at++;
    for (; at < name.size_bytes && isdigit((unsigned char)name.bytes[at]); at++)
        number = 10 * number + (name.bytes[at] - '0');
    return number;
}

static int compare_numbers(double a, double b) {
    return (a > b) - (a < b);
}

/* By experiment or subgroup, outcome, time and dose. Results come in no order that a reader would expect. */
static int compare_candidates(const void *left, const void *right) {
    const struct evd_candidate *a = *(struct evd_candidate *const *)left, *b = *(struct evd_candidate *const *)right;
    const struct evd_text first = a->dose == NULL ? EVD_TEXT("") : a->dose->name.name,
                          second = b->dose == NULL ? EVD_TEXT("") : b->dose->name.name;
    int order = evd_text_compare(a->first->subgroup.term.name, b->first->subgroup.term.name);
    if (order == 0) order = evd_text_compare(a->first->outcome.name, b->first->outcome.name);
    if (order == 0)
        order = compare_numbers(evd_follow_up_of(a->time.term.name).length, evd_follow_up_of(b->time.term.name).length);
    if (order == 0) order = evd_text_compare(a->time.term.name, b->time.term.name);
    if (order == 0) order = compare_numbers((double)a->first->effect, (double)b->first->effect);
    if (order == 0) order = compare_numbers(number_in(first), number_in(second));
    if (order == 0) order = evd_text_compare(first, second);
    if (order == 0) order = evd_text_compare(a->first->description, b->first->description);
    return order != 0 ? order : compare_numbers((double)a->first->order, (double)b->first->order);
}

struct evd_candidates evd_candidates_by_dose(struct evd_candidates found, const struct evd_placements *placed) {
    struct evd_arena *arena = placed->rules->arena;
    size_t row_count = 0;
    for (size_t i = 0; i < found.count; i++) {
        const size_t doses = count_doses(found.items[i], placed);
        if (!isinf(found.items[i]->rank)) row_count += doses > 0 ? doses : 1;
        if (row_count > EVD_META_MOST_CORRELATED_ROWS)
            return (struct evd_candidates){.obstacle.reason = EVD_UNPOOLED_TOO_MANY_CORRELATED};
    }
    struct evd_candidates all = {.items = EVD_NEW_ARRAY(arena, struct evd_candidate *, found.count + row_count)};
    for (size_t i = 0; i < found.count; i++) {
        struct evd_candidate *whole = found.items[i];
        const size_t doses = count_doses(whole, placed);
        if (doses == 0) {
            whole->dose = dose_of_estimate(whole, placed);
            all.items[all.count++] = whole;
        }
        whole->has_other_doses = doses > 1;
        for (const struct evd_candidate_member *each = whole->members; doses > 0 && each != NULL; each = each->next)
            if (starts_dose(whole, each)) all.items[all.count++] = candidate_of_dose(whole, each->result, arena);
    }
    assert(all.count <= found.count + row_count);
    if (all.count > 1) qsort(all.items, all.count, sizeof(struct evd_candidate *), compare_candidates);
    return all;
}
