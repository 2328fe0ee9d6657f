/*
 * The last time of each comparison, within one outcome and experiment. Cohorts need not end together:
 *
 *   day        7    28
 *   low dose   A
 *   high dose  -    B
 *   control    A    B
 *   sham       A
 *
 * Each treated cohort is pooled once, at the last time that it shares with its control. The sham's result at that time
 * is taken along, for the normalised mean difference and the effect of the model. A control that has not met its sham
 * in this way is pooled with it at the last time that they share. A and B become two effects.
 */
#include "synthesis/formats/syrf/syrf.h"

#include <assert.h>
#include <stdlib.h>

/* The arrays are indexed by arm. */
struct marking {
    const struct evd_imported_arm *arms;
    struct evd_syrf_row *at_point[EVD_SYRF_COHORTS]; /* NULL outside mark_point */
    bool is_compared[EVD_SYRF_COHORTS];              /* with its control, or a control with its sham */
    bool is_pooled[EVD_SYRF_COHORTS];                /* on either side */
};

static int compare_latest_first(const void *left, const void *right) {
    const struct evd_syrf_rows *a = left, *b = right;
    const double first = evd_sheet_double(a->items[0]->time), second = evd_sheet_double(b->items[0]->time);
    return (first < second) - (first > second);
}

static bool mark_pair(struct marking *marking, size_t arm, size_t comparator) {
    if (comparator == EVD_IMPORTED_NONE || marking->at_point[comparator] == NULL) return false;
    marking->at_point[arm]->last_time = marking->at_point[comparator]->last_time = 1;
    marking->is_compared[arm] = marking->is_pooled[arm] = marking->is_pooled[comparator] = true;
    return true;
}

static void mark_control(struct marking *marking, size_t arm) {
    if (marking->arms[arm].is_control && marking->arms[arm].has_sham)
        (void)mark_pair(marking, arm, marking->arms[arm].sham);
}

static void mark_treated(struct marking *marking, size_t arm) {
    const size_t control = marking->arms[arm].control;
    if (mark_pair(marking, arm, control)) mark_control(marking, control);
}

static void mark_point(struct marking *marking, struct evd_syrf_rows point, void (*mark)(struct marking *, size_t)) {
    for (size_t i = 0; i < point.count; i++)
        marking->at_point[point.items[i]->arm] = point.items[i];
    for (size_t i = 0; i < point.count; i++)
        if (!marking->is_compared[point.items[i]->arm]) mark(marking, point.items[i]->arm);
    for (size_t i = 0; i < point.count; i++)
        marking->at_point[point.items[i]->arm] = NULL;
}

static bool has_mark(struct evd_syrf_rows point) {
    for (size_t i = 0; i < point.count; i++)
        if (point.items[i]->last_time > 0) return true;
    return false;
}

/* A cohort without a comparator gets the first of these times, so that a person can still give it one. */
static size_t number_points(const struct marking *marking, struct evd_syrf_groups points) {
    size_t count = 0, first = 0;
    for (size_t at = 0; at < points.count; at++) {
        if (!has_mark(points.items[at])) continue;
        if (++count == 1) first = at;
        for (size_t i = 0; i < points.items[at].count; i++)
            points.items[at].items[i]->last_time *= count;
    }
    for (size_t i = 0; i < points.items[first].count; i++)
        if (!marking->is_pooled[points.items[first].items[i]->arm]) points.items[first].items[i]->last_time = 1;
    return count > 0 ? count : 1;
}

static void list_uncompared(struct evd_syrf *syrf, const struct evd_imported_study *study, struct marking *marking,
                            struct evd_syrf_rows series) {
    for (size_t i = 0; i < series.count; i++) {
        const struct evd_syrf_row *row = series.items[i];
        const struct evd_imported_arm *arm = &study->arms[row->arm];
        if (arm->control == EVD_IMPORTED_NONE || marking->is_compared[row->arm]) continue;
        marking->is_compared[row->arm] = true; /* lists it once */
        struct evd_imported_omission *omission = evd_sheet_add_omission(&syrf->reader);
        if (omission == NULL) continue;
        const struct evd_text outcome = evd_syrf_label(syrf, row, EVD_SYRF_OUTCOME_LABEL);
        omission->where = study->label;
        omission->row = row->number;
        omission->reason = evd_text_print(
            syrf->reader.arena,
            "“" EVD_TEXT_FMT "” is imported but not compared in “" EVD_TEXT_FMT "”, because its control “" EVD_TEXT_FMT
            "” has no such result in the same experiment and at the same time.",
            EVD_TEXT_ARG(arm->name), EVD_TEXT_ARG(outcome), EVD_TEXT_ARG(study->arms[arm->control].name));
    }
}

size_t evd_syrf_mark_last_times(struct evd_syrf *syrf, const struct evd_imported_study *study,
                                struct evd_syrf_rows series) {
    assert(series.count > 0 && study->arm_count <= EVD_SYRF_COHORTS);
    const struct evd_syrf_groups points = EVD_SYRF_GROUP(syrf, series, EVD_SYRF_TIME);
    struct marking marking = {.arms = study->arms};
    qsort(points.items, points.count, sizeof *points.items, compare_latest_first);
    for (size_t i = 0; i < points.count; i++)
        mark_point(&marking, points.items[i], mark_treated);
    for (size_t i = 0; i < points.count; i++)
        mark_point(&marking, points.items[i], mark_control);
    list_uncompared(syrf, study, &marking, series);
    return number_points(&marking, points);
}
