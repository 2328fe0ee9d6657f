/* The numbers of a study that differ between two times. */
#include "evidenced/base/array.h"
#include "evidenced/base/buffer.h"
#include "evidenced/synthesis/domain/analysis/follow_up.h"
#include "evidenced/synthesis/domain/versions/changes.h"
#include "evidenced/synthesis/domain/versions/totals.h"
#include "evidenced/synthesis/domain/wording/numbers.h"

#include <stdlib.h>

/*
 * A number is found again by what it measures, in the arm of its key: first with its unit, whose label may have been
 * corrected, and then without. Failing that, by its arm's name, by its place in the form, and last by its value.
 */
enum key { BY_ARM_KEY, BY_ANY_UNIT, BY_SUBJECT, BY_PLACE, BY_VALUE };

struct number {
    const struct evd_study_result *result;
    struct evd_analysis_number *value;
    struct number *match, *next_alike;
};

struct side {
    const struct evd_study_data *study;
    const struct evd_sorted_arms *sorted;
};

struct numbers {
    struct side side;
    struct number *items;
    size_t count;
};

static evd_uuid subject_key(const struct evd_study_result *result, const struct evd_analysis_number *value) {
    static const struct evd_study_arm no_arm;
    const struct evd_study_arm *arm = result->arm == NULL ? &no_arm : result->arm,
                               *comparator = result->comparator == NULL ? &no_arm : result->comparator;
    const struct evd_text parts[] = {evd_uuid_part(&arm->name.key),
                                     evd_uuid_part(&arm->experiment.term.key),
                                     evd_uuid_part(&comparator->name.key),
                                     evd_uuid_part(&result->outcome.key),
                                     evd_uuid_part(&result->time.key),
                                     evd_uuid_part(&result->subgroup.term.key),
                                     evd_uuid_part(&result->unit.key),
                                     {(const char *)&result->score, sizeof result->score},
                                     value->question};
    return evd_uuid_derive("numberSubject", parts, EVD_COUNT_OF(parts));
}

/* An arm that has another role, as after a mix-up of names, counts as another. */
static evd_uuid role_key(struct side side, const struct evd_study_arm *arm) {
    const struct evd_arm_assignment *sorted = evd_study_arm_assignment(side.sorted, side.study->id, arm);
    const struct evd_text parts[] = {evd_uuid_part(&arm->identity.key),
                                     {(const char *)&arm->is_control, sizeof arm->is_control},
                                     sorted == NULL || sorted->intervention.size_bytes == 0 ? EVD_TEXT("")
                                                                                            : sorted->intervention};
    return evd_uuid_derive("armRole", parts, EVD_COUNT_OF(parts));
}

static evd_uuid keyed_subject(struct side side, const struct evd_study_result *result,
                              const struct evd_analysis_number *value, bool with_unit) {
    struct evd_study_result keyed = *result;
    if (!with_unit) keyed.unit = (struct evd_term){0};
    const struct evd_study_arm **arms[] = {&keyed.arm, &keyed.comparator};
    struct evd_study_arm copies[EVD_COUNT_OF(arms)];
    for (size_t i = 0; i < EVD_COUNT_OF(arms); i++) {
        const struct evd_study_arm *arm = *arms[i];
        if (arm == NULL || evd_uuid_is_nil(arm->identity.key)) continue;
        copies[i] = (struct evd_study_arm){.name.key = role_key(side, arm)};
        *arms[i] = &copies[i];
    }
    return subject_key(&keyed, value);
}

static evd_uuid place_key(const struct evd_analysis_number *value) {
    struct evd_text parts[EVD_LIMIT_QUESTION_DEPTH + 1] = {value->question};
    for (size_t i = 0; i < value->path.count; i++)
        parts[i + 1] = value->path.items[i].element;
    return evd_uuid_derive("numberPlace", parts, value->path.count + 1);
}

static evd_uuid value_key(const struct evd_study_result *result, const struct evd_analysis_number *value) {
    const struct evd_study_result any_arm = {
        .outcome = result->outcome, .time = result->time, .subgroup = result->subgroup, .score = result->score};
    const evd_uuid subject = subject_key(&any_arm, value);
    const double shown = evd_shown_number(value->value);
    const struct evd_text parts[] = {evd_uuid_part(&subject), {(const char *)&shown, sizeof shown}};
    return evd_uuid_derive("numberValue", parts, EVD_COUNT_OF(parts));
}

static evd_uuid key_of(struct side side, const struct number *number, enum key key) {
    switch (key) {
    case BY_ARM_KEY:
    case BY_ANY_UNIT: return keyed_subject(side, number->result, number->value, key == BY_ARM_KEY);
    case BY_SUBJECT: return subject_key(number->result, number->value);
    case BY_PLACE: return place_key(number->value);
    case BY_VALUE: break;
    }
    return value_key(number->result, number->value);
}

static struct numbers numbers_of(struct side side, struct evd_arena *scratch) {
    const struct evd_study_data *study = side.study;
    struct numbers numbers = {.side = side};
    size_t most = 0;
    for (size_t i = 0; i < study->result_count; i++)
        most += study->results[i].number_count;
    numbers.items = EVD_NEW_ARRAY(scratch, struct number, most);
    for (const struct evd_study_result *result = study->results; numbers.count < most; result++)
        for (size_t i = 0; i < result->number_count; i++)
            numbers.items[numbers.count++] = (struct number){.result = result, .value = &result->numbers[i]};
    return numbers;
}

/* Numbers with one key are matched in their order. A key costs several digests, so only unmatched numbers get one. */
static void match(struct numbers before, struct numbers after, enum key key, struct evd_arena *scratch) {
    struct evd_uuid_map open;
    evd_uuid_map_init(&open, scratch, before.count + 1);
    for (size_t left = before.count; left > 0; left--) {
        struct number *number = &before.items[left - 1];
        if (number->match != NULL) continue;
        const evd_uuid id = key_of(before.side, number, key);
        number->next_alike = evd_uuid_map_get(&open, id);
        evd_uuid_map_put(&open, id, number);
    }
    for (struct number *number = after.items; number < after.items + after.count; number++) {
        if (number->match != NULL) continue;
        const evd_uuid id = key_of(after.side, number, key);
        struct number *earlier = evd_uuid_map_get(&open, id);
        if (earlier == NULL) continue;
        evd_uuid_map_put(&open, id, earlier->next_alike);
        earlier->match = number;
        number->match = earlier;
    }
}

/* Copies. A review from RevMan has one result again in each of its analyses, so a correction may miss some. */

enum { MOST_COPIES = 20 };

struct copies {
    const struct evd_study_result *items[MOST_COPIES];
    size_t count;
};

static evd_uuid numbers_key(const struct evd_study_result *result) {
    evd_uuid key = result->arm == NULL ? evd_uuid_nil() : result->arm->name.key;
    for (size_t i = 0; i < result->number_count; i++) {
        const double shown = evd_shown_number(result->numbers[i].value);
        const struct evd_text parts[] = {
            evd_uuid_part(&key), result->numbers[i].question, {(const char *)&shown, sizeof shown}};
        key = evd_uuid_derive("resultNumbers", parts, EVD_COUNT_OF(parts));
    }
    return key;
}

static bool is_changed(const struct number *number) {
    return number->match == NULL ||
           evd_shown_number(number->match->value->value) != evd_shown_number(number->value->value);
}

/* The unchanged results by their numbers. Different outcomes often have no events, so those are left out. */
static struct evd_uuid_map index_unchanged(struct numbers after, struct evd_arena *scratch) {
    struct evd_uuid_map index;
    evd_uuid_map_init(&index, scratch, after.count + 1);
    for (size_t first = 0; first < after.count; first += after.items[first].result->number_count) {
        const struct evd_study_result *result = after.items[first].result;
        bool is_unchanged = true;
        for (size_t i = 0; i < result->number_count; i++)
            is_unchanged &= !is_changed(&after.items[first + i]);
        if (!is_unchanged || result->value == 0) continue;
        struct copies *copies = EVD_UUID_MAP_ENSURE(&index, numbers_key(result), struct copies);
        if (copies->count < MOST_COPIES) copies->items[copies->count++] = result;
    }
    return index;
}

/* Corrections. */

static struct evd_text name_of(const struct evd_study_result *result, struct evd_arena *arena) {
    const struct evd_text time = evd_time_is_unstated(result->time.name) ? EVD_TEXT("") : result->time.name;
    return evd_names_join(evd_names_join(result->outcome.name, ", ", time, arena), ", ", result->subgroup.term.name,
                          arena);
}

/* `copies` may be NULL. */
static void add_correction(struct evd_buffer *out, struct evd_number_correction correction,
                           const struct evd_study_result *result, const struct copies *copies) {
    correction.result = name_of(result, out->arena);
    if (result->arm != NULL)
        correction.arm = evd_names_join(result->arm->experiment.term.name, ", ", result->arm->name.name, out->arena);
    if (copies != NULL) {
        correction.unchanged_in.items = EVD_NEW_ARRAY(out->arena, struct evd_text, copies->count);
        for (size_t i = 0; i < copies->count; i++) {
            struct evd_study_result copy = *copies->items[i];
            /* Another outcome's name is enough to find it, and RevMan's subgroups tend to repeat that name. */
            if (!evd_terms_equal(copy.outcome, result->outcome)) copy.subgroup = (struct evd_group){0};
            correction.unchanged_in.items[correction.unchanged_in.count++] = name_of(&copy, out->arena);
        }
    }
    evd_buffer_add(out, &correction, sizeof correction);
}

struct ordered {
    struct evd_number_correction correction;
    size_t position;
};

static int by_result_and_arm(const void *a, const void *b) {
    const struct ordered *left = a, *right = b;
    int order = evd_text_compare(left->correction.result, right->correction.result);
    if (order == 0) order = evd_text_compare(left->correction.arm, right->correction.arm);
    return order != 0 ? order : (left->position > right->position) - (left->position < right->position);
}

/*
 * Sorts the corrections from `first_byte` on by result and arm, because a study's results arrive in the order of random
 * ids.
 */
static void sort_corrections(struct evd_buffer *out, size_t first_byte, struct evd_arena *scratch) {
    const size_t count = (out->size_bytes - first_byte) / sizeof(struct evd_number_correction);
    if (count < 2) return;
    struct evd_number_correction *items = (struct evd_number_correction *)(out->bytes + first_byte);
    struct ordered *sorted = EVD_NEW_ARRAY(scratch, struct ordered, count);
    for (size_t i = 0; i < count; i++)
        sorted[i] = (struct ordered){items[i], i};
    qsort(sorted, count, sizeof *sorted, by_result_and_arm);
    for (size_t i = 0; i < count; i++)
        items[i] = sorted[i].correction;
}

static void compare_study(struct side earlier, struct side later, evd_uuid form, struct evd_buffer *out,
                          struct evd_arena *scratch) {
    const struct numbers before = numbers_of(earlier, scratch), after = numbers_of(later, scratch);
    struct evd_number_correction correction = {
        .study = later.study->id, .study_label = later.study->label, .form = form};
    for (enum key key = BY_ARM_KEY; key <= BY_VALUE; key++)
        match(before, after, key, scratch);
    const struct evd_uuid_map unchanged = index_unchanged(after, scratch);
    for (const struct number *number = after.items; number < after.items + after.count; number++) {
        if (!is_changed(number)) continue;
        correction.before = number->match == NULL ? NULL : number->match->value;
        correction.after = number->value;
        add_correction(out, correction, number->result,
                       number->match == NULL ? NULL : evd_uuid_map_get(&unchanged, numbers_key(number->match->result)));
    }
    for (const struct number *number = before.items; number < before.items + before.count; number++) {
        correction.before = number->value;
        correction.after = NULL;
        if (number->match == NULL) add_correction(out, correction, number->result, NULL);
    }
}

void evd_corrections_find(const struct evd_review_pair *pair, struct evd_review_changes *changes,
                          struct evd_arena *arena, struct evd_arena *scratch) {
    struct evd_buffer out;
    evd_buffer_init(&out, arena, EVD_KIB);
    for (const struct evd_form_data *form = pair->before.data->forms; form != NULL; form = form->next) {
        evd_arena_reset(scratch);
        const struct evd_form_pairing pairing = evd_form_pairing_of(pair, form->id, scratch);
        const struct evd_sorted_arms before =
                                         evd_sorted_arms_of(pair->before.plan, pair->before.plan->sorting, scratch),
                                     after = evd_sorted_arms_of(pair->after.plan, pair->after.plan->sorting, scratch);
        for (const struct evd_study_data *study = form->studies; study != NULL; study = study->next) {
            const struct evd_study_data *later = evd_uuid_map_get(&pairing.successors, study->id);
            if (later == NULL || study->reason != EVD_NOT_OMITTED || later->reason != EVD_NOT_OMITTED) continue;
            if (later->results == study->results) continue; /* both times share one summary of the study */
            struct evd_arena_mark mark = evd_arena_mark(scratch);
            const size_t first_byte = out.size_bytes;
            compare_study((struct side){study, &before}, (struct side){later, &after}, form->id, &out, scratch);
            sort_corrections(&out, first_byte, scratch);
            evd_arena_rewind(scratch, mark);
        }
    }
    changes->corrections.items = (struct evd_number_correction *)out.bytes;
    changes->corrections.count = out.size_bytes / sizeof *changes->corrections.items;
}
