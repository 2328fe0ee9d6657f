#include "synthesis/domain/checks/detail.h"

#include "evidenced/synthesis/domain/analysis/follow_up.h"
#include "evidenced/synthesis/domain/identity/gold.h"
#include "synthesis/domain/results/arm_results.h"
#include "synthesis/domain/results/reported.h"

struct evd_text evd_detail_shortened(struct evd_text text, struct evd_arena *arena) {
    if (text.size_bytes <= EVD_DETAIL_PART_BYTES) return text;
    text = evd_text_cut(text, EVD_DETAIL_PART_BYTES);
    return evd_text_print(arena, EVD_TEXT_FMT "…", EVD_TEXT_ARG(text));
}

void evd_detail_add(struct evd_buffer *list, struct evd_text part) {
    if (part.size_bytes > 0) evd_buffer_add_item(list, ", ", evd_detail_shortened(part, list->arena));
}

static bool is_unstated_time(const struct evd_element *element) {
    return element->question != NULL && element->question->measure == EVD_MEASURE_TIME &&
           evd_time_is_unstated(evd_element_entered_name(element));
}

void evd_detail_add_place(struct evd_buffer *list, const struct evd_elements *elements,
                          const struct evd_element *element, bool is_brief) {
    /* A result's row is known by the arm that it refers to. */
    const size_t before = list->size_bytes;
    for (size_t i = 0; element->parent != NULL && i < element->answer_count; i++)
        if (element->answers[i].question->kind == EVD_QUESTION_REFERENCE &&
            element->answers[i].question->measure == EVD_MEASURE_ARM)
            evd_detail_add(list, evd_elements_answer_text(elements, &element->answers[i], list->arena));
    if (is_brief && list->size_bytes > before) element = element->parent;
    for (; element != NULL; element = element->parent)
        if (!is_brief || !is_unstated_time(element)) evd_detail_add(list, evd_element_entered_name(element));
}

struct evd_text evd_detail_outcome(const struct evd_element *element) {
    for (; element != NULL; element = element->parent)
        if (element->question != NULL && element->question->measure == EVD_MEASURE_OUTCOME) return element->name;
    return EVD_TEXT("");
}

evd_uuid evd_label_key(const struct evd_dataset *dataset, struct evd_text label, struct evd_arena *scratch) {
    if (label.size_bytes == 0) return evd_uuid_nil();
    for (const struct evd_dataset_question *question = dataset->questions;
         question < dataset->questions + dataset->question_count; question++) {
        if (!evd_uuid_is_nil(question->outcome) && evd_text_equal_ignoring_case(question->label, label))
            return question->outcome;
        for (size_t i = 0; i < question->option_count; i++)
            if (evd_text_equal_ignoring_case(question->options[i].label, label))
                return evd_glossary_id(evd_uuid_nil(), question->id, question->options[i].id);
    }
    return evd_name_key(evd_typed_text(label), scratch);
}

/*
 * The name that the study's reviewers typed for the outcome, or an empty text. Unlike the label, it does not change
 * when a listed outcome takes over that name or is joined with it.
 */
static struct evd_text typed_outcome(const struct evd_elements *elements, struct evd_text label) {
    for (const struct evd_element *each = elements->items; each < elements->items + elements->count; each++) {
        const bool is_typed = each->question != NULL && each->question->kind == EVD_QUESTION_UNIT &&
                              each->question->measure == EVD_MEASURE_OUTCOME &&
                              evd_element_listed_outcome(each) == NULL;
        if (is_typed && evd_text_equal(evd_text_trim(each->name), label)) return evd_element_entered_name(each);
        for (const struct evd_dataset_answer *answer = each->answers; answer < each->answers + each->answer_count;
             answer++)
            if (answer->question->kind == EVD_QUESTION_TEXT && answer->question->measure == EVD_MEASURE_OUTCOME &&
                evd_text_equal(evd_text_trim(answer->label), label))
                return answer->revision->value.text;
    }
    return EVD_TEXT("");
}

evd_uuid evd_subject_key(const struct evd_elements *elements, const struct evd_result_subject *subject,
                         struct evd_arena *scratch) {
    evd_uuid keys[4] = {subject->outcome_id};
    if (elements->count == 0) return evd_uuid_nil();
    const struct evd_text typed = typed_outcome(elements, subject->outcome);
    if (typed.size_bytes > 0) keys[0] = evd_name_key(typed, scratch);
    if (evd_uuid_is_nil(keys[0])) keys[0] = evd_label_key(elements->dataset, subject->outcome, scratch);
    keys[1] = evd_label_key(elements->dataset, subject->time, scratch);
    keys[2] = evd_label_key(elements->dataset, subject->subgroup, scratch);
    for (const struct evd_element *each = elements->items; each < elements->items + elements->count; each++)
        if (each->identity != NULL && evd_element_is_arm(each) && evd_text_equal(each->name, subject->arm))
            keys[3] = each->identity->key;
    return evd_uuid_derive("subject", &(struct evd_text){(const char *)keys, sizeof keys}, 1);
}
