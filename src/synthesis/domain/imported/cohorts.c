#include "evidenced/synthesis/domain/imported/cohorts.h"

#include "evidenced/base/arena.h"

#include <assert.h>

#define UNFIT SIZE_MAX

enum procedure_kind { ANY, ACTIVE, CONTROL };

static bool has(struct evd_procedures procedures, size_t id) {
    for (size_t i = 0; i < procedures.count; i++)
        if (procedures.items[i].id == id) return true;
    return false;
}

/* How many of the procedures of this kind the others lack. */
static size_t count_lacking(struct evd_procedures own, enum procedure_kind kind, struct evd_procedures others) {
    size_t count = 0;
    for (size_t i = 0; i < own.count; i++)
        count += (kind == ANY || own.items[i].is_control == (kind == CONTROL)) && !has(others, own.items[i].id);
    return count;
}

static size_t count_differing(struct evd_procedures a, enum procedure_kind kind, struct evd_procedures b) {
    return count_lacking(a, kind, b) + count_lacking(b, kind, a);
}

static bool has_active(struct evd_procedures procedures) {
    return count_lacking(procedures, ACTIVE, (struct evd_procedures){0}) > 0;
}

enum evd_cohort_role evd_cohort_role(const struct evd_cohort *cohort) {
    const bool is_treated = has_active(cohort->treatments);
    if (has_active(cohort->models)) return is_treated ? EVD_COHORT_TREATED : EVD_COHORT_CONTROL;
    return is_treated ? EVD_COHORT_HEALTHY_TREATED : EVD_COHORT_SHAM;
}

bool evd_cohort_roles_compare(enum evd_cohort_role role, enum evd_cohort_role comparator) {
    return role != EVD_COHORT_SHAM && comparator == (role == EVD_COHORT_TREATED ? EVD_COHORT_CONTROL : EVD_COHORT_SHAM);
}

bool evd_cohort_adds_to(const struct evd_cohort *cohort, const struct evd_cohort *other) {
    return has_active(other->treatments) && count_differing(cohort->models, ACTIVE, other->models) == 0 &&
           count_lacking(other->treatments, ACTIVE, cohort->treatments) == 0 &&
           count_lacking(cohort->treatments, ACTIVE, other->treatments) > 0;
}

/* Does it add to another treated cohort, or have a control procedure where one that adds to it has a treatment? */
static bool may_have_active_co_treatment(const struct evd_cohort *own, const struct evd_cohort *cohorts, size_t count) {
    for (const struct evd_cohort *other = cohorts; other < cohorts + count; other++)
        if (evd_cohort_adds_to(own, other) ||
            (evd_cohort_adds_to(other, own) && count_lacking(own->treatments, CONTROL, other->treatments) > 0))
            return true;
    return false;
}

/*
 * The treatments of `own` that a cohort with an active treatment also gets. Cohorts that may themselves be controls are
 * ignored.
 */
static struct evd_procedures co_treatments_of(const struct evd_cohort *own, const struct evd_cohort *cohorts,
                                              const bool *is_in_doubt, size_t count, struct evd_arena *arena) {
    struct evd_procedures found = {EVD_NEW_ARRAY(arena, struct evd_procedure, own->treatments.count), 0};
    for (size_t i = 0; i < own->treatments.count; i++) {
        const struct evd_procedure treatment = own->treatments.items[i];
        size_t at = 0;
        while (at < count &&
               (is_in_doubt[at] || !has(cohorts[at].treatments, treatment.id) || !has_active(cohorts[at].treatments)))
            at++;
        if (at < count) found.items[found.count++] = treatment;
    }
    return found;
}

/* 0 for the best possible comparator. A difference in treatments outweighs any in control models. */
static size_t distance(const struct evd_cohort *own, const struct evd_cohort *other,
                       struct evd_procedures its_co_treatments) {
    enum { TREATMENT_WEIGHT = 2 * EVD_COHORT_PROCEDURES + 1 };
    const enum evd_cohort_role role = evd_cohort_role(own);
    if (!evd_cohort_roles_compare(role, evd_cohort_role(other))) return UNFIT;
    const size_t models = count_differing(own->models, CONTROL, other->models);
    if (role == EVD_COHORT_CONTROL)
        return TREATMENT_WEIGHT * count_differing(own->treatments, ANY, other->treatments) + models;
    if (count_differing(own->models, ACTIVE, other->models) > 0) return UNFIT;
    if (count_lacking(own->treatments, CONTROL, other->treatments) > 0) return UNFIT;
    return count_lacking(its_co_treatments, ANY, own->treatments) > 0 ? UNFIT : models;
}

static size_t count_differing_answers(const struct evd_cohort *a, const struct evd_cohort *b) {
    size_t count = 0;
    assert(a->answer_count == b->answer_count);
    for (size_t i = 0; i < a->answer_count; i++)
        count += !evd_text_equal_ignoring_case(a->answers[i], b->answers[i]);
    return count;
}

/* Sets all but the smallest distances to UNFIT. */
static void keep_nearest(size_t *distances, size_t count) {
    size_t least = UNFIT;
    for (size_t i = 0; i < count; i++)
        if (distances[i] < least) least = distances[i];
    for (size_t i = 0; i < count; i++)
        if (distances[i] > least) distances[i] = UNFIT;
}

/* Answers also describe treatments, so they would prefer a comparator drug with its dose and route to a vehicle. */
static bool tie_with_same_treatments(const struct evd_cohort *cohorts, const size_t *distances, size_t count) {
    const struct evd_cohort *first = NULL;
    for (size_t i = 0; i < count; i++) {
        if (distances[i] == UNFIT) continue;
        if (first == NULL) first = &cohorts[i];
        if (count_differing(first->treatments, ANY, cohorts[i].treatments) > 0) return false;
    }
    return true;
}

bool *evd_cohorts_pair(const struct evd_cohort *cohorts, size_t count, struct evd_arena *arena) {
    assert(count <= EVD_EXPERIMENT_COHORTS);
    bool *fits = EVD_NEW_ARRAY(arena, bool, count *count);
    struct evd_procedures co_treatments[EVD_EXPERIMENT_COHORTS];
    size_t distances[EVD_EXPERIMENT_COHORTS];
    bool is_in_doubt[EVD_EXPERIMENT_COHORTS];
    for (size_t i = 0; i < count; i++)
        is_in_doubt[i] = may_have_active_co_treatment(&cohorts[i], cohorts, count);
    for (size_t i = 0; i < count; i++) {
        assert(cohorts[i].models.count <= EVD_COHORT_PROCEDURES);
        co_treatments[i] = co_treatments_of(&cohorts[i], cohorts, is_in_doubt, count, arena);
    }
    for (size_t at = 0; at < count; at++) {
        if (is_in_doubt[at]) continue;
        for (size_t i = 0; i < count; i++)
            distances[i] = distance(&cohorts[at], &cohorts[i], co_treatments[i]);
        keep_nearest(distances, count);
        const bool uses_answers = tie_with_same_treatments(cohorts, distances, count);
        for (size_t i = 0; i < count && uses_answers; i++)
            if (distances[i] != UNFIT) distances[i] = count_differing_answers(&cohorts[at], &cohorts[i]);
        keep_nearest(distances, count);
        for (size_t i = 0; i < count; i++)
            fits[at * count + i] = distances[i] != UNFIT;
    }
    return fits;
}
