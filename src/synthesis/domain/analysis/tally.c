#include "synthesis/domain/analysis/tally.h"

#include "evidenced/synthesis/domain/analysis/follow_up.h"

#include <math.h>
#include <stdlib.h>

static void grow(struct evd_name_tally *tally, struct evd_arena *arena) {
    struct evd_name_count **old = tally->items;
    tally->capacity = 4 * tally->count + 4;
    tally->items = EVD_NEW_ARRAY(arena, struct evd_name_count *, tally->capacity);
    evd_uuid_map_init(&tally->by_key, arena, tally->capacity);
    for (size_t i = 0; i < tally->count; i++) {
        tally->items[i] = old[i];
        evd_uuid_map_put(&tally->by_key, old[i]->term.key, old[i]);
    }
}

struct evd_name_count *evd_name_tally_add(struct evd_name_tally *tally, struct evd_term term,
                                          const struct evd_study_data *study, struct evd_arena *arena) {
    if (tally->count == tally->capacity) grow(tally, arena);
    struct evd_name_count *count = evd_uuid_map_get(&tally->by_key, term.key);
    if (count == NULL) {
        count = EVD_NEW(arena, struct evd_name_count);
        *count = (struct evd_name_count){.term = term, .first_study = study, .order = tally->count};
        tally->items[tally->count++] = count;
        evd_uuid_map_put(&tally->by_key, term.key, count);
    }
    if (count->uses != NULL && count->uses->study == study) return count;
    const struct evd_name_use use = {.earlier = count->uses, .study = study};
    count->uses = evd_arena_copy(arena, &use, sizeof use);
    count->study_count++;
    return count;
}

static int compare_counts(const void *left, const void *right) {
    const struct evd_name_count *a = *(struct evd_name_count *const *)left, *b = *(struct evd_name_count *const *)right;
    if (a->study_count != b->study_count) return a->study_count > b->study_count ? -1 : 1;
    return (a->order > b->order) - (a->order < b->order);
}

void evd_name_tally_sort(struct evd_name_tally *tally) {
    if (tally->count > 1) qsort(tally->items, tally->count, sizeof(void *), compare_counts);
}

static double length_or_infinity(struct evd_text name) {
    const double length = evd_follow_up_of(name).length;
    return length > 0 ? length : INFINITY;
}

static int compare_shown(const void *left, const void *right) {
    const struct evd_name_count *a = *(struct evd_name_count *const *)left, *b = *(struct evd_name_count *const *)right;
    if (a->study_count != b->study_count || a->first_study != b->first_study) return compare_counts(left, right);
    const double first = length_or_infinity(a->term.name), second = length_or_infinity(b->term.name);
    if (first != second) return first < second ? -1 : 1;
    return evd_text_compare(a->term.name, b->term.name);
}

struct evd_reported_name *evd_name_tally_show(struct evd_name_tally *tally, struct evd_arena *arena) {
    struct evd_reported_name *names = EVD_NEW_ARRAY(arena, struct evd_reported_name, tally->count);
    if (tally->count > 1) qsort(tally->items, tally->count, sizeof(void *), compare_shown);
    for (size_t i = 0; i < tally->count; i++) {
        const struct evd_name_count *each = tally->items[i];
        names[i] = (struct evd_reported_name){.name = each->term.name, .study_count = (int64_t)each->study_count};
        if (each->is_better[EVD_BENEFIT_LOWER] != each->is_better[EVD_BENEFIT_HIGHER])
            names[i].better = evd_name_of(each->is_better[EVD_BENEFIT_LOWER] ? EVD_BENEFIT_LOWER : EVD_BENEFIT_HIGHER);
    }
    return names;
}

struct evd_arm_study *evd_name_count_studies(const struct evd_name_count *count, struct evd_arena *arena) {
    struct evd_arm_study *studies = EVD_NEW_ARRAY(arena, struct evd_arm_study, count->study_count);
    size_t at = count->study_count;
    for (const struct evd_name_use *use = count->uses; use != NULL; use = use->earlier)
        studies[--at] = (struct evd_arm_study){.id = use->study->id, .label = use->study->label};
    return studies;
}
