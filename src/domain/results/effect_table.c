#include "evidenced/domain/results/effect_table.h"

#include "domain/forms/answer_bound.h"
#include "domain/results/arm_results.h"
#include "evidenced/base/arena.h"

#include <assert.h>

enum { EXPECTED_SPELLINGS = 1024 };

/* Of one element. */
struct role {
    bool is_control, has_results;
    const struct evd_element *control; /* that this arm is compared with */
    enum evd_omission_reason reason;   /* why it has none, unless it is a control */
    const struct evd_element *inner_control;
    size_t inner_controls; /* among its children */
};

struct pairing {
    const struct evd_effect_form *form;
    const struct evd_elements *elements;
    struct role *roles;
    struct evd_effect_table table;
};

static struct role *role_of(const struct pairing *pairing, const struct evd_element *element) {
    return &pairing->roles[element - pairing->elements->items];
}

/* A named control comes first. Otherwise it is the only control among the arm's siblings. */
static enum evd_omission_reason find_control(const struct pairing *pairing, const struct evd_element *arm) {
    struct role *role = role_of(pairing, arm);
    const struct role *parent = role_of(pairing, arm->parent);
    const struct evd_answer_value *value = NULL;
    size_t references = evd_element_measured(pairing->form, arm, EVD_MEASURE_CONTROL, EVD_ANSWER_TEXTS, &value);
    if (references > 1 || (references == 1 && value->texts.count > 1)) return EVD_OMITTED_SEVERAL_CONTROLS;
    if (references == 1 && value->texts.count == 1) {
        const struct evd_element *named = evd_elements_find(pairing->elements, value->texts.items[0]);
        if (named == NULL || named == arm) return EVD_OMITTED_NO_CONTROL;
        role->control = named;
        return EVD_NOT_OMITTED;
    }
    if (role->is_control) return EVD_OMITTED_NOT_COMPARED;
    if (!evd_element_asks_if_control(pairing->form, arm)) return EVD_OMITTED_NO_CONTROL;
    if (evd_element_measured(pairing->form, arm, EVD_MEASURE_CONTROL, EVD_ANSWER_BOOLEAN, &value) != 1)
        return EVD_OMITTED_UNKNOWN_ROLE;
    if (parent->inner_controls != 1)
        return parent->inner_controls == 0 ? EVD_OMITTED_NO_CONTROL : EVD_OMITTED_SEVERAL_CONTROLS;
    role->control = parent->inner_control;
    return EVD_NOT_OMITTED;
}

static void find_roles(const struct pairing *pairing) {
    const struct evd_element *first = pairing->elements->items, *end = first + pairing->elements->count;
    for (const struct evd_element *arm = first; arm < end; arm++) {
        const struct evd_answer_value *value = NULL;
        if (!evd_element_is_arm(pairing->form, arm) ||
            evd_element_measured(pairing->form, arm, EVD_MEASURE_CONTROL, EVD_ANSWER_BOOLEAN, &value) != 1 ||
            !value->boolean)
            continue;
        role_of(pairing, arm)->is_control = true;
        role_of(pairing, arm->parent)->inner_control = arm;
        role_of(pairing, arm->parent)->inner_controls++;
    }
    for (const struct evd_element *arm = first; arm < end; arm++)
        if (evd_element_is_arm(pairing->form, arm)) role_of(pairing, arm)->reason = find_control(pairing, arm);
}

static int compare_elements(const struct evd_element *a, const struct evd_element *b) {
    return (a > b) - (a < b);
}

/* Equal for one arm's results of one outcome and time. Results without an arm come first. */
static int compare_results(const void *left, const void *right) {
    const struct evd_found_result *a = left, *b = right;
    if (a->arm == NULL || b->arm == NULL) return (a->arm != NULL) - (b->arm != NULL);
    int order = compare_elements(a->arm->parent, b->arm->parent);
    if (order == 0) order = evd_text_compare(a->key, b->key);
    if (order == 0) order = a->result.is_continuous - b->result.is_continuous;
    if (order == 0) order = (a->point_time.size_bytes > 0) - (b->point_time.size_bytes > 0);
    if (order == 0 && a->point_time.size_bytes > 0) order = evd_decimal_compare(a->point_time, b->point_time);
    if (order == 0) order = evd_text_compare(a->arm->name, b->arm->name);
    return order != 0 ? order : compare_elements(a->arm, b->arm);
}

static int compare_in_order(const void *left, const void *right) {
    const struct evd_found_result *a = left, *b = right;
    int order = compare_results(a, b);
    return order != 0 ? order : (a->order > b->order) - (a->order < b->order);
}

static void mark_repeated(struct evd_found_result *results, size_t count) {
    for (size_t i = 1; i < count; i++) {
        if (results[i].arm == NULL || compare_results(&results[i - 1], &results[i]) != 0) continue;
        for (size_t at = i - 1; at <= i; at++)
            if (results[at].reason == EVD_NOT_OMITTED) results[at].reason = EVD_OMITTED_REPEATED;
    }
}

/* Adds the comparison, or returns why there is none. */
static enum evd_omission_reason pair(struct pairing *pairing, const struct evd_found_result *found,
                                     struct evd_found_result *results, size_t count) {
    if (found->arm == NULL) return found->reason;
    struct role *role = role_of(pairing, found->arm);
    struct evd_found_result wanted = *found, *control = NULL;
    role->has_results = true;
    wanted.arm = role->control;
    if (wanted.arm != NULL && wanted.arm->parent == found->arm->parent)
        control = bsearch(&wanted, results, count, sizeof wanted, compare_results);
    if (control != NULL) control->is_sought = true;
    if (found->reason != EVD_NOT_OMITTED) return found->reason;
    if (role->control == NULL) return role->reason;
    if (control == NULL || control->reason != EVD_NOT_OMITTED) return EVD_OMITTED_NO_CONTROL_RESULT;
    control->result.comparisons++;
    pairing->table.effects[pairing->table.effect_count++] =
        (struct evd_effect){.treatment = &found->result, .control = &control->result};
    return EVD_NOT_OMITTED;
}

static void omit(struct evd_effect_table *table, enum evd_omission_reason reason, struct evd_result_subject subject) {
    table->omissions[table->omission_count++] = (struct evd_omission){.reason = reason, .subject = subject};
}

struct evd_effect_table evd_effect_table_of(const struct evd_effect_form *form, const struct evd_elements *elements,
                                            struct evd_arena *arena) {
    struct evd_found_result *results;
    size_t count = evd_arm_results_find(form, elements, arena, &results);
    struct pairing pairing = {
        .form = form,
        .elements = elements,
        .roles = EVD_NEW_ARRAY(arena, struct role, elements->count),
        .table = {.effects = EVD_NEW_ARRAY(arena, struct evd_effect, count),
                  .omissions = EVD_NEW_ARRAY(arena, struct evd_omission, count + elements->count)}};
    enum evd_omission_reason *reasons = EVD_NEW_ARRAY(arena, enum evd_omission_reason, count);
    find_roles(&pairing);
    if (count > 1) qsort(results, count, sizeof *results, compare_in_order);
    mark_repeated(results, count);
    for (size_t i = 0; i < count; i++)
        reasons[i] = pair(&pairing, &results[i], results, count);
    for (size_t i = 0; i < count; i++) {
        /* A control's result needs no control. If its comparison failed, the other arm's omission says why. */
        bool is_a_control = results[i].is_sought && results[i].reason == EVD_NOT_OMITTED &&
                            role_of(&pairing, results[i].arm)->control == NULL &&
                            reasons[i] != EVD_OMITTED_SEVERAL_CONTROLS;
        if (reasons[i] != EVD_NOT_OMITTED && !is_a_control) omit(&pairing.table, reasons[i], results[i].result.subject);
    }
    for (const struct evd_element *arm = elements->items; arm < elements->items + elements->count; arm++)
        if (evd_element_is_arm(form, arm) && !role_of(&pairing, arm)->has_results)
            omit(&pairing.table, EVD_OMITTED_NO_RESULT, (struct evd_result_subject){.arm = arm->name});
    if (pairing.table.effect_count + pairing.table.omission_count == 0)
        omit(&pairing.table, EVD_OMITTED_NO_RESULT, (struct evd_result_subject){0});
    assert(pairing.table.effect_count <= count);
    return pairing.table;
}

static struct evd_text spelling_of(struct evd_spellings *spellings, enum evd_measure measure, struct evd_text name,
                                   struct evd_arena *scratch) {
    if (name.size_bytes == 0) return name;
    const struct evd_text parts[] = {evd_text_print(scratch, "%d", (int)measure),
                                     evd_result_name_key(measure, name, scratch)};
    evd_uuid key = evd_uuid_derive("spelling", parts, 2);
    const struct evd_text *first = evd_uuid_map_get(&spellings->by_key, key);
    if (first != NULL) return *first;
    if (spellings->count == EVD_MOST_SPELLINGS || name.size_bytes > EVD_LIMIT_NAME_BYTES) return name;
    struct evd_text *copy = EVD_NEW(spellings->by_key.arena, struct evd_text);
    *copy = evd_text_copy(spellings->by_key.arena, name);
    evd_uuid_map_put(&spellings->by_key, key, copy);
    spellings->count++;
    return name;
}

struct evd_result_subject evd_spellings_apply(struct evd_spellings *spellings, struct evd_result_subject subject,
                                              struct evd_arena *arena, struct evd_arena *scratch) {
    if (spellings->by_key.arena == NULL) evd_uuid_map_init(&spellings->by_key, arena, EXPECTED_SPELLINGS);
    subject.outcome = spelling_of(spellings, EVD_MEASURE_OUTCOME, subject.outcome, scratch);
    subject.time = spelling_of(spellings, EVD_MEASURE_TIME, subject.time, scratch);
    subject.subgroup = spelling_of(spellings, EVD_NONE_OF_measure, subject.subgroup, scratch);
    return subject;
}
