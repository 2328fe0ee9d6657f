#include "evidenced/domain/analysis/arm_history.h"

#include "domain/results/arm_results.h"
#include "evidenced/domain/analysis/plan.h"
#include "evidenced/domain/checks/checklist.h"
#include "evidenced/records/list.h"

/* An arm in one set of answers. */
struct arm {
    const struct evd_element *element;
    struct evd_term name;
    evd_uuid results; /* a digest; nil without any */
    bool is_control, is_paired;
    struct evd_texts *former; /* of the present arm that it became; NULL if it became none */
};

struct arms {
    const struct evd_elements *elements;
    struct arm *items;
    size_t count;
    evd_stamp named_at;
    bool has_results;
};

struct evd_arm_history {
    const struct evd_effect_form *form;
    struct arms earliest;
    struct evd_texts *former;
    bool has_former;
    struct evd_arena *arena;
};

static evd_stamp named_at(const struct evd_element *arm) {
    for (size_t i = 0; i < arm->answer_count; i++)
        if (arm->answers[i].question == arm->question) return arm->answers[i].revision->base.stamp;
    return 0;
}

static struct arms arms_of(const struct evd_elements *elements, struct evd_arena *arena) {
    struct arms arms = {.elements = elements, .items = EVD_NEW_ARRAY(arena, struct arm, elements->count)};
    for (const struct evd_element *each = elements->items; each < elements->items + elements->count; each++) {
        const struct evd_answer_value *control = NULL;
        if (!evd_element_is_arm(each)) continue;
        arms.items[arms.count++] = (struct arm){
            .element = each,
            .name = evd_term_of(each->name, arena),
            .is_control =
                evd_element_measured(each, EVD_MEASURE_CONTROL, EVD_ANSWER_BOOLEAN, &control) == 1 && control->boolean};
        if (named_at(each) > arms.named_at) arms.named_at = named_at(each);
    }
    return arms;
}

static void add_results(const struct evd_arm_history *history, struct arms *arms) {
    if (arms->has_results) return;
    arms->has_results = true;
    struct evd_found_result *found;
    const size_t count = evd_arm_results_find(history->form, arms->elements, history->arena, &found);
    for (size_t i = 0; i < count; i++)
        for (struct arm *arm = arms->items; arm < arms->items + arms->count; arm++)
            if (found[i].arm == arm->element || evd_text_equal(found[i].result.subject.arm, arm->name.name))
                evd_checklist_add_fact(&arm->results, found[i].result.value);
}

struct evd_arm_history *evd_arm_history_new(const struct evd_effect_form *form, const struct evd_elements *elements,
                                            struct evd_arena *arena) {
    struct evd_arm_history *history = EVD_NEW(arena, struct evd_arm_history);
    *history = (struct evd_arm_history){.form = form,
                                        .earliest = arms_of(elements, arena),
                                        .former = EVD_NEW_ARRAY(arena, struct evd_texts, elements->count),
                                        .arena = arena};
    for (struct arm *arm = history->earliest.items; arm < history->earliest.items + history->earliest.count; arm++)
        arm->former = &history->former[arm->element - elements->items];
    return history;
}

evd_stamp evd_arm_history_named_at(const struct evd_arm_history *history) {
    return history->earliest.named_at;
}

typedef bool likeness(const struct arm *a, const struct arm *b);

static bool have_same_id(const struct arm *a, const struct arm *b) {
    return evd_text_equal(a->element->id, b->element->id);
}

static bool have_same_name(const struct arm *a, const struct arm *b) {
    return evd_terms_equal(a->name, b->name);
}

static bool have_same_role(const struct arm *a, const struct arm *b) {
    return a->is_control == b->is_control;
}

static bool have_same_results(const struct arm *a, const struct arm *b) {
    return have_same_role(a, b) && !evd_uuid_is_nil(a->results) && evd_uuid_equal(a->results, b->results);
}

/* NULL unless exactly one of those without a partner is like it. */
static struct arm *only_like(const struct arm *arm, struct arms others, likeness *are_alike) {
    struct arm *found = NULL;
    for (struct arm *each = others.items; each < others.items + others.count; each++) {
        if (each->is_paired || !are_alike(arm, each)) continue;
        if (found != NULL) return NULL;
        found = each;
    }
    return found;
}

static void pair(struct evd_arm_history *history, struct arms earlier, likeness *are_alike) {
    const struct arms later = history->earliest;
    for (struct arm *arm = later.items; arm < later.items + later.count; arm++) {
        struct arm *before = arm->is_paired ? NULL : only_like(arm, earlier, are_alike);
        if (before == NULL || only_like(before, later, are_alike) != arm) continue;
        arm->is_paired = before->is_paired = true;
        before->former = arm->former;
        if (arm->former == NULL || have_same_name(arm, before) || evd_term_is_empty(before->name)) continue;
        EVD_LIST_PUT(history->arena, *arm->former, NULL, &before->name.name);
        history->has_former = true;
    }
}

void evd_arm_history_add(struct evd_arm_history *history, const struct evd_elements *earlier) {
    static likeness *const steps[] = {have_same_id, have_same_name, have_same_results, have_same_role};
    struct arms arms = arms_of(earlier, history->arena);
    add_results(history, &history->earliest);
    add_results(history, &arms);
    for (size_t i = 0; i < sizeof steps / sizeof *steps; i++)
        pair(history, arms, steps[i]);
    for (size_t i = 0; i < arms.count; i++)
        arms.items[i].is_paired = false;
    history->earliest = arms;
}

const struct evd_texts *evd_arm_history_names(const struct evd_arm_history *history) {
    return history->has_former ? history->former : NULL;
}
