#include "evidenced/synthesis/domain/results/effect_table.h"

#include "domain/forms/answer_bound.h"
#include "evidenced/base/arena.h"
#include "evidenced/base/table_key.h"
#include "evidenced/domain/forms/result_name.h"
#include "synthesis/domain/results/arm_results.h"
#include "synthesis/domain/results/overlap.h"
#include "synthesis/domain/results/reported.h"

#include <assert.h>

enum { EXPECTED_SPELLINGS = 1024 };

struct controls {
    const struct evd_element *last;
    size_t count;
};

/* An element's role in its study's comparisons. */
struct role {
    bool is_control, is_sham, has_results;
    const struct evd_element *control;  /* that this arm is compared with */
    enum evd_omission_reason reason;    /* why it has none, unless it is a control */
    struct controls inner;              /* among its children */
    struct controls *peers;             /* among its siblings of the same question, which share this */
    const struct evd_element *last_arm; /* among its children, while the roles are found */
};

struct pairing {
    const struct evd_effect_form *form;
    const struct evd_elements *elements;
    struct role *roles;
    struct evd_effect_table table;
    struct evd_found_result **controls; /* by effect */
    bool has_study_results;             /* then an arm may be named only for them */
};

static struct role *role_of(const struct pairing *pairing, const struct evd_element *element) {
    return &pairing->roles[element - pairing->elements->items];
}

/* A named control comes first. Otherwise it is the only control in the arm's own list, or else among all its siblings.
 */
static enum evd_omission_reason find_control(const struct pairing *pairing, const struct evd_element *arm) {
    struct role *role = role_of(pairing, arm);
    const struct role *parent = role_of(pairing, arm->parent);
    const struct evd_answer_value *value = NULL;
    size_t references = evd_element_measured(arm, EVD_MEASURE_CONTROL, EVD_ANSWER_TEXTS, &value);
    if (references > 1 || (references == 1 && value->texts.count > 1)) return EVD_OMITTED_SEVERAL_CONTROLS;
    if (references == 1 && value->texts.count == 1) {
        const struct evd_element *named = evd_elements_find(pairing->elements, value->texts.items[0]);
        if (named == NULL || named == arm) return EVD_OMITTED_NO_CONTROL;
        role->control = named;
        return EVD_NOT_OMITTED;
    }
    if (role->is_control || role->is_sham) return EVD_OMITTED_NOT_COMPARED;
    if (!evd_element_asks_if_control(pairing->form, arm)) return EVD_OMITTED_NO_CONTROL;
    if (evd_element_measured(arm, EVD_MEASURE_CONTROL, EVD_ANSWER_BOOLEAN, &value) != 1)
        return EVD_OMITTED_UNKNOWN_ROLE;
    const struct controls *controls = role->peers->count > 0 ? role->peers : &parent->inner;
    if (controls->count != 1) return controls->count == 0 ? EVD_OMITTED_NO_CONTROL : EVD_OMITTED_SEVERAL_CONTROLS;
    role->control = controls->last;
    return EVD_NOT_OMITTED;
}

static void find_roles(const struct pairing *pairing, struct evd_arena *arena) {
    const struct evd_element *first = pairing->elements->items, *end = first + pairing->elements->count;
    for (const struct evd_element *arm = first; arm < end; arm++) {
        const struct evd_texts shams = evd_element_sham_ids(arm);
        for (size_t at = 0; at < shams.count; at++) {
            const struct evd_element *sham = evd_element_sham(pairing->elements, arm, shams.items[at]);
            if (sham != NULL) role_of(pairing, sham)->is_sham = true;
        }
    }
    for (const struct evd_element *arm = first; arm < end; arm++) {
        if (!evd_element_is_arm(arm)) continue;
        struct role *role = role_of(pairing, arm), *parent = role_of(pairing, arm->parent);
        /* The elements of one question follow one another. */
        bool is_first = parent->last_arm == NULL || parent->last_arm->question != arm->question;
        role->peers = is_first ? EVD_NEW(arena, struct controls) : role_of(pairing, parent->last_arm)->peers;
        parent->last_arm = arm;
        role->is_control = evd_element_is_control(arm);
        if (!role->is_control || role->is_sham) continue;
        role->peers->last = parent->inner.last = arm;
        role->peers->count++;
        parent->inner.count++;
    }
    for (const struct evd_element *arm = first; arm < end; arm++)
        if (evd_element_is_arm(arm)) role_of(pairing, arm)->reason = find_control(pairing, arm);
}

static int compare_elements(const struct evd_element *a, const struct evd_element *b) {
    return (a > b) - (a < b);
}

static int compare_subjects(const struct evd_found_result *a, const struct evd_found_result *b) {
    int order = evd_text_compare(a->key, b->key);
    return order != 0 ? order : (int)a->result.type - (int)b->result.type;
}

/* Orders results by subject, arm and covariates. Results that still need a control come first. */
static int compare_without_arm(const struct evd_found_result *a, const struct evd_found_result *b) {
    bool a_lacks = evd_result_needs_control(&a->result), b_lacks = evd_result_needs_control(&b->result);
    if (a_lacks || b_lacks) return b_lacks - a_lacks;
    int order = compare_subjects(a, b);
    if (order == 0) order = evd_text_compare(a->result.subject.arm, b->result.subject.arm);
    return order != 0 ? order
                      : evd_text_compare(evd_result_reported(&a->result, EVD_MEASURE_ADJUSTED_FOR),
                                         evd_result_reported(&b->result, EVD_MEASURE_ADJUSTED_FOR));
}

/* Equal for the arms' results that could be paired. */
static int compare_groups(const struct evd_found_result *a, const struct evd_found_result *b) {
    int order = compare_elements(a->arm->parent, b->arm->parent);
    if (order == 0) order = compare_subjects(a, b);
    if (order == 0) order = (a->result.point_time.size_bytes > 0) - (b->result.point_time.size_bytes > 0);
    return order == 0 && a->result.point_time.size_bytes > 0
               ? evd_decimal_compare(a->result.point_time, b->result.point_time)
               : order;
}

/* Equal for one arm's results of one outcome and time. Results without an arm come first. */
static int compare_results(const void *left, const void *right) {
    const struct evd_found_result *a = left, *b = right;
    if (a->arm == NULL && b->arm == NULL) return compare_without_arm(a, b);
    if (a->arm == NULL || b->arm == NULL) return (a->arm != NULL) - (b->arm != NULL);
    int order = compare_groups(a, b);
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
        if (compare_results(&results[i - 1], &results[i]) != 0) continue;
        for (size_t at = i - 1; at <= i; at++)
            if (results[at].reason == EVD_NOT_OMITTED) results[at].reason = EVD_OMITTED_REPEATED;
    }
}

static bool names_a_control(const struct pairing *pairing, struct evd_text name) {
    const struct evd_elements *elements = pairing->elements;
    for (const struct evd_element *arm = elements->items; arm < elements->items + elements->count; arm++)
        if (role_of(pairing, arm)->is_control && evd_text_equal(evd_text_trim(arm->name), name)) return true;
    return false;
}

/* Pooled with the others, an estimate of the control against the treatment would count with the wrong sign. */
static void mark_reversed(const struct pairing *pairing, struct evd_found_result *results, size_t count) {
    for (struct evd_found_result *found = results; count > 0; found++, count--)
        if (found->result.type == EVD_RESULT_ESTIMATE && found->reason == EVD_NOT_OMITTED &&
            names_a_control(pairing, found->result.subject.arm) &&
            !names_a_control(pairing, evd_result_reported(&found->result, EVD_MEASURE_COMPARATOR)))
            found->reason = EVD_OMITTED_REVERSED;
}

/* Estimates of one outcome and time against the same control are neighbours, and share its participants. */
static void count_shared_estimates(struct evd_found_result *results, size_t count) {
    for (size_t first = 0, end = 0; first < count; first = end) {
        size_t usable = 0;
        /* an arm's estimates with different covariates count as one comparison */
        const struct evd_text *last_arm = NULL;
        for (; end < count && compare_subjects(&results[first], &results[end]) == 0; end++) {
            if (results[end].reason != EVD_NOT_OMITTED) continue;
            usable += last_arm == NULL || !evd_text_equal(*last_arm, results[end].result.subject.arm);
            last_arm = &results[end].result.subject.arm;
        }
        for (size_t i = first; i < end; i++)
            if (results[i].result.type == EVD_RESULT_ESTIMATE) results[i].result.comparisons = usable;
    }
}

/* Adds the comparison, or returns why there is none. */
static enum evd_omission_reason pair(struct pairing *pairing, const struct evd_found_result *found,
                                     struct evd_found_result *results, size_t count) {
    if (found->arm == NULL) {
        pairing->has_study_results |= !evd_result_needs_control(&found->result);
        if (found->reason == EVD_NOT_OMITTED)
            pairing->table.effects[pairing->table.effect_count++] = (struct evd_effect){.treatment = &found->result};
        return found->reason;
    }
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
    pairing->controls[pairing->table.effect_count] = control;
    pairing->table.effects[pairing->table.effect_count++] =
        (struct evd_effect){.treatment = &found->result, .control = &control->result};
    return EVD_NOT_OMITTED;
}

static void list_usable(struct evd_effect_table *table, const struct evd_found_result *results,
                        const enum evd_omission_reason *reasons, size_t count, struct evd_arena *arena) {
    table->usable = EVD_NEW_ARRAY(arena, struct evd_usable_result, count);
    for (size_t i = 0, group = 0; i < count; i++) {
        const struct evd_found_result *found = &results[i];
        if (found->arm == NULL || results[group].arm == NULL || compare_groups(&results[group], found) != 0) group = i;
        if (found->reason != EVD_NOT_OMITTED && found->reason != EVD_OMITTED_REVERSED) continue;
        table->usable[table->usable_count++] = (struct evd_usable_result){
            .result = &found->result,
            .group = group,
            .has_row = reasons[i] == EVD_NOT_OMITTED || (found->arm != NULL && found->result.comparisons > 0)};
    }
}

static struct evd_omission *omit(struct evd_effect_table *table, enum evd_omission_reason reason,
                                 struct evd_result_subject subject) {
    table->omissions[table->omission_count] = (struct evd_omission){.reason = reason, .subject = subject};
    return &table->omissions[table->omission_count++];
}

struct evd_effect_table evd_effect_table_of(const struct evd_effect_form *form, const struct evd_elements *elements,
                                            struct evd_arena *arena) {
    if (evd_reported_is_superseded(form->definition, elements)) {
        struct evd_effect_table table = {.omissions = EVD_NEW(arena, struct evd_omission)};
        omit(&table, EVD_OMITTED_FORM_CHANGED, (struct evd_result_subject){0});
        return table;
    }
    struct evd_found_result *results;
    size_t count = evd_arm_results_find(form, elements, arena, &results);
    struct pairing pairing = {
        .form = form,
        .elements = elements,
        .roles = EVD_NEW_ARRAY(arena, struct role, elements->count),
        .controls = EVD_NEW_ARRAY(arena, struct evd_found_result *, count),
        .table = {.effects = EVD_NEW_ARRAY(arena, struct evd_effect, count),
                  .omissions = EVD_NEW_ARRAY(arena, struct evd_omission, count + elements->count)}};
    enum evd_omission_reason *reasons = EVD_NEW_ARRAY(arena, enum evd_omission_reason, count);
    find_roles(&pairing, arena);
    if (count > 1) qsort(results, count, sizeof *results, compare_in_order);
    mark_repeated(results, count);
    mark_reversed(&pairing, results, count);
    count_shared_estimates(results, count);
    for (size_t i = 0; i < count; i++)
        reasons[i] = pair(&pairing, &results[i], results, count);
    list_usable(&pairing.table, results, reasons, count, arena);
    evd_overlaps_mark(&pairing.table, pairing.controls, arena);
    for (size_t i = 0; i < count; i++) {
        /* A control's result needs no control. If its comparison failed, the other arm's omission says why. */
        bool is_a_control = results[i].is_sought && results[i].reason == EVD_NOT_OMITTED &&
                            role_of(&pairing, results[i].arm)->control == NULL &&
                            reasons[i] != EVD_OMITTED_SEVERAL_CONTROLS;
        if (reasons[i] == EVD_NOT_OMITTED || is_a_control) continue;
        omit(&pairing.table, reasons[i], results[i].result.subject)->is_estimate =
            results[i].result.type == EVD_RESULT_ESTIMATE;
    }
    for (const struct evd_element *arm = elements->items; arm < elements->items + elements->count; arm++)
        if (evd_element_is_arm(arm) && !role_of(&pairing, arm)->has_results && !pairing.has_study_results)
            omit(&pairing.table, EVD_OMITTED_NO_RESULT, (struct evd_result_subject){.arm = arm->name});
    if (pairing.table.effect_count + pairing.table.omission_count == 0)
        omit(&pairing.table, EVD_OMITTED_NO_RESULT, (struct evd_result_subject){0});
    assert(pairing.table.effect_count <= count);
    return pairing.table;
}

static struct evd_text spelling_of(struct evd_spellings *spellings, enum evd_measure measure, struct evd_text name,
                                   struct evd_arena *scratch) {
    if (name.size_bytes == 0) return name;
    /* Most names recur byte for byte, so each is also listed as it was written, which needs no folding. */
    const evd_uuid written = evd_table_key((struct evd_text[]){{(const char *)&measure, sizeof measure}, name}, 2);
    struct evd_text *first = evd_uuid_map_get(&spellings->by_key, written);
    if (first != NULL) return *first;
    first = EVD_UUID_MAP_ENSURE(&spellings->by_key, evd_result_name_id(measure, name, scratch), struct evd_text);
    if (first->size_bytes == 0) *first = evd_text_copy(spellings->by_key.arena, name);
    evd_uuid_map_put(&spellings->by_key, written, first);
    return *first;
}

struct evd_result_subject evd_spellings_apply(struct evd_spellings *spellings, struct evd_result_subject subject,
                                              struct evd_arena *arena, struct evd_arena *scratch) {
    if (spellings->by_key.arena == NULL) evd_uuid_map_init(&spellings->by_key, arena, EXPECTED_SPELLINGS);
    subject.outcome = spelling_of(spellings, EVD_MEASURE_OUTCOME, subject.outcome, scratch);
    subject.time = spelling_of(spellings, EVD_MEASURE_TIME, subject.time, scratch);
    subject.subgroup = spelling_of(spellings, EVD_NONE_OF_measure, subject.subgroup, scratch);
    return subject;
}
