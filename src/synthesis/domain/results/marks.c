#include "evidenced/synthesis/domain/results/marks.h"

#include "evidenced/base/arena.h"
#include "evidenced/records/list.h"
#include "synthesis/domain/results/arm_results.h"

/* NULL if the parent has no such instance or option. */
static const struct evd_element *find_child(const struct evd_elements *elements, const struct evd_element *parent,
                                            struct evd_path_step step) {
    const struct evd_element *instance = evd_elements_find(elements, step.element);
    if (instance != NULL && instance->parent == parent) return instance;
    for (const struct evd_element *each = parent + 1;
         each < elements->items + elements->count && each->depth > parent->depth; each++)
        if (each->parent == parent && evd_text_equal(each->question->id, step.question) &&
            evd_text_equal(each->id, step.element))
            return each;
    return NULL;
}

const struct evd_element *evd_disputed_element(const struct evd_elements *elements, const struct evd_item *dispute) {
    const struct evd_element *element = &elements->items[0];
    for (size_t i = 0; i < dispute->path_count; i++) {
        const struct evd_element *child = find_child(elements, element, dispute->path[i]);
        if (child == NULL) break;
        element = child;
    }
    return element;
}

static bool names_outcome(const struct evd_dataset_question *question) {
    return question != NULL &&
           (question->measure == EVD_MEASURE_OUTCOME || question->measure == EVD_MEASURE_LISTED_OUTCOME);
}

/* The element itself, or the nearest above it, that names an outcome. NULL if there is none. */
static const struct evd_element *outcome_around(const struct evd_element *element) {
    for (; element->parent != NULL; element = element->parent) {
        if (names_outcome(element->question)) return element;
        for (size_t i = 0; i < element->answer_count; i++)
            if (names_outcome(element->answers[i].question)) return element;
    }
    return NULL;
}

bool evd_marks_cover(const struct evd_marks *marks, const struct evd_result_subject *subject) {
    for (const struct evd_result_subject *each = marks->outcomes; each < marks->outcomes + marks->outcome_count; each++)
        if (evd_uuid_equal(each->outcome_id, subject->outcome_id) &&
            (!evd_uuid_is_nil(each->outcome_id) || evd_text_equal_ignoring_case(each->outcome, subject->outcome)))
            return true;
    return marks->is_whole_study;
}

static void add_outcome(struct evd_marks *marks, const struct evd_result_subject *subject, struct evd_arena *arena) {
    if (evd_marks_cover(marks, subject)) return;
    marks->outcomes = evd_list_put(arena, marks->outcomes, &marks->outcome_count, sizeof *subject, NULL, subject);
}

/* Marks a dispute in an outcome table that only the reviewer has. False if the dispute is in no such table. */
static bool add_new_table(struct evd_marks *marks, const struct evd_dataset *dataset, const struct evd_item *dispute,
                          struct evd_arena *arena) {
    const struct evd_dataset_question *list = evd_dataset_question(dataset, dispute->list);
    const struct evd_dataset_option *option = list == NULL ? NULL : evd_dataset_option(list, dispute->outcome);
    if (option != NULL && !evd_uuid_is_nil(option->outcome))
        add_outcome(marks, &(struct evd_result_subject){.outcome_id = option->outcome}, arena);
    for (size_t i = 0; i < dispute->path_count; i++)
        if (names_outcome(evd_dataset_question(dataset, dispute->path[i].question))) return true;
    return option != NULL;
}

struct evd_marks evd_marks_of(const struct evd_effect_form *form, const struct evd_elements *elements,
                              struct evd_items disputes, struct evd_arena *arena) {
    struct evd_marks marks = {0};
    if (disputes.count == 0 || !form->has_results) return marks;
    bool *is_disputed = EVD_NEW_ARRAY(arena, bool, elements->count);
    for (const struct evd_item *dispute = disputes.items; dispute < disputes.items + disputes.count; dispute++) {
        const struct evd_element *table = outcome_around(evd_disputed_element(elements, dispute));
        if (table != NULL)
            is_disputed[table - elements->items] = true;
        else if (!add_new_table(&marks, elements->dataset, dispute, arena))
            marks.is_whole_study = true;
    }
    struct evd_found_result *found;
    marks.result_count = evd_arm_results_find(form, elements, arena, &found);
    marks.results = EVD_NEW_ARRAY(arena, bool, marks.result_count + 1);
    for (size_t i = 0; i < marks.result_count; i++)
        for (const struct evd_element *each = found[i].element; each != NULL; each = each->parent)
            if (is_disputed[each - elements->items]) add_outcome(&marks, &found[i].result.subject, arena);
    for (size_t i = 0; i < marks.result_count; i++)
        marks.results[found[i].order] = evd_marks_cover(&marks, &found[i].result.subject);
    return marks;
}
