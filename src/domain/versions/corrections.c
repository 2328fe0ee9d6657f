/* The numbers of a study that differ between two times. */
#include "evidenced/base/buffer.h"
#include "evidenced/domain/versions/changes.h"
#include "evidenced/domain/versions/totals.h"

/*
 * A number is found again by what it measures, or after a renaming by its place in the form. An arm that all reviewers
 * renamed has a new place too, so its numbers are found by their values.
 */
enum { BY_SUBJECT, BY_PLACE, BY_VALUE, KEYS };

struct number {
    const struct evd_study_result *result;
    struct evd_analysis_number *value;
    evd_uuid keys[KEYS];
    struct number *match, *next_alike;
};

struct numbers {
    struct number *items;
    size_t count;
};

static evd_uuid subject_key(const struct evd_study_result *result, const struct evd_analysis_number *value) {
    static const struct evd_study_arm no_arm;
    const struct evd_study_arm *arm = result->arm == NULL ? &no_arm : result->arm,
                               *comparator = result->comparator == NULL ? &no_arm : result->comparator;
    const struct evd_text parts[] = {evd_uuid_part(&arm->name.key),
                                     evd_uuid_part(&arm->experiment.key),
                                     evd_uuid_part(&comparator->name.key),
                                     evd_uuid_part(&result->outcome.key),
                                     evd_uuid_part(&result->time.key),
                                     evd_uuid_part(&result->subgroup.key),
                                     evd_uuid_part(&result->unit.key),
                                     {(const char *)&result->score, sizeof result->score},
                                     value->question};
    return evd_uuid_derive("numberSubject", parts, sizeof parts / sizeof *parts);
}

static evd_uuid place_key(const struct evd_analysis_number *value) {
    struct evd_text parts[EVD_LIMIT_QUESTION_DEPTH + 1] = {value->question};
    for (size_t i = 0; i < value->path.count; i++)
        parts[i + 1] = value->path.items[i].element;
    return evd_uuid_derive("numberPlace", parts, value->path.count + 1);
}

static evd_uuid value_key(const struct evd_study_result *result, const struct evd_analysis_number *value) {
    const struct evd_study_result any_arm = {.outcome = result->outcome,
                                             .time = result->time,
                                             .subgroup = result->subgroup,
                                             .unit = result->unit,
                                             .score = result->score};
    const evd_uuid subject = subject_key(&any_arm, value);
    const double shown = evd_shown_number(value->value);
    const struct evd_text parts[] = {evd_uuid_part(&subject), {(const char *)&shown, sizeof shown}};
    return evd_uuid_derive("numberValue", parts, sizeof parts / sizeof *parts);
}

static struct numbers numbers_of(const struct evd_study_data *study, struct evd_arena *scratch) {
    struct numbers numbers = {0};
    size_t most = 0;
    for (size_t i = 0; i < study->result_count; i++)
        most += study->results[i].number_count;
    numbers.items = EVD_NEW_ARRAY(scratch, struct number, most);
    for (const struct evd_study_result *result = study->results; numbers.count < most; result++)
        for (size_t i = 0; i < result->number_count; i++)
            numbers.items[numbers.count++] =
                (struct number){.result = result,
                                .value = &result->numbers[i],
                                .keys = {[BY_SUBJECT] = subject_key(result, &result->numbers[i]),
                                         [BY_PLACE] = place_key(&result->numbers[i]),
                                         [BY_VALUE] = value_key(result, &result->numbers[i])}};
    return numbers;
}

/* Numbers with one key are matched in their order. */
static void match(struct numbers before, struct numbers after, size_t key, struct evd_arena *scratch) {
    struct evd_uuid_map open;
    evd_uuid_map_init(&open, scratch, before.count + 1);
    for (size_t left = before.count; left > 0; left--) {
        struct number *number = &before.items[left - 1];
        if (number->match != NULL) continue;
        number->next_alike = evd_uuid_map_get(&open, number->keys[key]);
        evd_uuid_map_put(&open, number->keys[key], number);
    }
    for (struct number *number = after.items; number < after.items + after.count; number++) {
        struct number *earlier = number->match != NULL ? NULL : evd_uuid_map_get(&open, number->keys[key]);
        if (earlier == NULL) continue;
        evd_uuid_map_put(&open, number->keys[key], earlier->next_alike);
        earlier->match = number;
        number->match = earlier;
    }
}

static void add_correction(struct evd_buffer *out, struct evd_number_correction correction,
                           const struct evd_study_result *result) {
    const struct evd_text name = evd_names_join(result->outcome.name, ", ", result->time.name, out->arena);
    correction.result = evd_names_join(name, ", ", result->subgroup.name, out->arena);
    if (result->arm != NULL)
        correction.arm = evd_names_join(result->arm->experiment.name, ", ", result->arm->name.name, out->arena);
    evd_buffer_add(out, &correction, sizeof correction);
}

static void compare_study(const struct evd_study_data *earlier, const struct evd_study_data *later, evd_uuid form,
                          struct evd_buffer *out, struct evd_arena *scratch) {
    const struct numbers before = numbers_of(earlier, scratch), after = numbers_of(later, scratch);
    struct evd_number_correction correction = {.study = later->id, .study_label = later->label, .form = form};
    for (size_t key = 0; key < KEYS; key++)
        match(before, after, key, scratch);
    for (const struct number *number = after.items; number < after.items + after.count; number++) {
        correction.before = number->match == NULL ? NULL : number->match->value;
        correction.after = number->value;
        if (correction.before == NULL ||
            evd_shown_number(correction.before->value) != evd_shown_number(number->value->value))
            add_correction(out, correction, number->result);
    }
    for (const struct number *number = before.items; number < before.items + before.count; number++) {
        correction.before = number->value;
        correction.after = NULL;
        if (number->match == NULL) add_correction(out, correction, number->result);
    }
}

void evd_corrections_find(const struct evd_review_pair *pair, struct evd_review_changes *changes,
                          struct evd_arena *arena, struct evd_arena *scratch) {
    struct evd_buffer out;
    evd_buffer_init(&out, arena, EVD_KIB);
    for (const struct evd_form_data *form = pair->before.data->forms; form != NULL; form = form->next) {
        evd_arena_reset(scratch);
        const struct evd_form_pairing pairing = evd_form_pairing_of(pair, form->id, scratch);
        for (const struct evd_study_data *study = form->studies; study != NULL; study = study->next) {
            const struct evd_study_data *later = evd_uuid_map_get(&pairing.successors, study->id);
            if (later == NULL || study->reason != EVD_NOT_OMITTED || later->reason != EVD_NOT_OMITTED) continue;
            struct evd_arena_mark mark = evd_arena_mark(scratch);
            compare_study(study, later, form->id, &out, scratch);
            evd_arena_rewind(scratch, mark);
        }
    }
    changes->corrections.items = (struct evd_number_correction *)out.bytes;
    changes->corrections.count = out.size_bytes / sizeof *changes->corrections.items;
}
