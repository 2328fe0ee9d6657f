#include "evidenced/synthesis/domain/results/characteristics.h"

#include "evidenced/base/buffer.h"
#include "evidenced/domain/forms/elements.h"
#include "evidenced/synthesis/domain/identity/gold.h"
#include "synthesis/domain/results/descriptions.h"
#include "synthesis/domain/results/reported.h"

#include <string.h>

enum { EXPECTED_OUTCOMES = 16 };

bool evd_characteristic_is_of_study(const struct evd_result_form *form, const struct evd_result_column *column) {
    const struct evd_question *question = evd_definition_question(form->definition, column->question->id);
    return column->option == NULL && column->reference == NULL && question != NULL &&
           evd_question_within(form->definition, question) == NULL;
}

bool evd_characteristic_is_made_up(const struct evd_result_study *study, const struct evd_question *question) {
    const struct evd_study_origin *origin = study->study == NULL ? NULL : study->study->origin;
    return origin != NULL && origin->has_analyses && origin->has_answers &&
           evd_measure_is_in(evd_question_measure(question), EVD_MEASURES(ARM) | EVD_MEASURES(OUTCOME));
}

const struct evd_question *evd_characteristic_arms(const struct evd_result_form *form,
                                                   const struct evd_result_column *column) {
    const uint64_t descriptive =
        EVD_MEASURE_BIT(EVD_NONE_OF_measure) | EVD_MEASURES(CONTROL) | EVD_MEASURES(PARTICIPANTS);
    const struct evd_definition *definition = form->definition;
    const struct evd_question *question = evd_definition_question(definition, column->question->id);
    if (column->option != NULL || column->reference != NULL || question == NULL) return NULL;
    if (column->question->kind == EVD_QUESTION_UNIT || column->question->kind == EVD_QUESTION_SERIES) return NULL;
    const struct evd_question *list = evd_question_within(definition, question);
    if (list == NULL || !evd_measure_is_in(column->question->measure, descriptive)) return NULL;
    const uint64_t without_results =
        EVD_MEASURE_BIT(EVD_NONE_OF_measure) | EVD_MEASURES(BIAS_DOMAIN) | EVD_MEASURES(BIAS_OVERALL);
    const bool may_be_arms = (form->dataset.measures & ~without_results) == 0 &&
                             evd_question_within(definition, list) == NULL &&
                             !evd_characteristic_is_about_bias(form, list);
    return evd_question_measure(list) == EVD_MEASURE_ARM || may_be_arms ? list : NULL;
}

static bool is_about_tool(const struct evd_bias_tool *tool, const struct evd_question *question) {
    if (question == tool->within) return evd_question_measure(question) == EVD_NONE_OF_measure;
    for (size_t i = 0; i < tool->count - tool->has_cut_offs; i++)
        if (evd_question_is_of_item(question, tool->columns[i])) return true;
    return false;
}

bool evd_characteristic_is_about_bias(const struct evd_result_form *form, const struct evd_question *question) {
    for (size_t i = 0; i < form->bias.count; i++)
        if (is_about_tool(&form->bias.tools[i], question)) return true;
    return question->tool_id.size_bytes > 0;
}

struct evd_texts evd_characteristic_names(const struct evd_elements *elements, const struct evd_dataset_question *unit,
                                          struct evd_arena *arena) {
    struct evd_texts names = {EVD_NEW_ARRAY(arena, struct evd_text, elements->count), 0};
    struct evd_uuid_map outcomes;
    evd_uuid_map_init(&outcomes, arena, EXPECTED_OUTCOMES);
    for (const struct evd_element *each = elements->items; each < elements->items + elements->count; each++) {
        if (each->question != unit) continue;
        const struct evd_dataset_option *listed = evd_element_listed_outcome(each);
        const struct evd_text name = listed == NULL ? each->name : listed->label;
        if (unit->measure == EVD_MEASURE_OUTCOME) {
            const evd_uuid id = evd_uuid_derive("outcome", &name, 1);
            if (evd_uuid_map_get(&outcomes, id) != NULL) continue;
            evd_uuid_map_put(&outcomes, id, &outcomes);
        }
        names.items[names.count++] = name;
    }
    return names;
}

static struct evd_text instance_names(const struct evd_elements *elements, const struct evd_dataset_question *unit,
                                      struct evd_arena *arena) {
    const struct evd_texts names = evd_characteristic_names(elements, unit, arena);
    struct evd_buffer out;
    evd_buffer_init(&out, arena, 64);
    for (size_t i = 0; i < names.count; i++)
        evd_buffer_print(&out, "%s" EVD_TEXT_FMT, out.size_bytes == 0 ? "" : "; ", EVD_TEXT_ARG(names.items[i]));
    return evd_buffer_text(&out);
}

static struct evd_result_cell cell_of(const struct evd_result_study *study, const struct evd_element *element,
                                      const struct evd_result_column *column, struct evd_arena *arena) {
    struct evd_result_cell cell = {.text = EVD_TEXT("")};
    if (study->gold == NULL || study->elements.count == 0) return cell;
    if (column->question->kind == EVD_QUESTION_UNIT)
        cell.text = instance_names(&study->elements, column->question, arena);
    else
        cell = evd_result_cell(&study->elements, element, column, arena);
    if (column->question->kind == EVD_QUESTION_BOOLEAN && cell.text.size_bytes > 0)
        cell.text = evd_text_from(evd_text_equal(cell.text, EVD_TEXT("true")) ? "Yes" : "No");
    return cell;
}

struct evd_arm_answers evd_characteristic_arm_answers(const struct evd_result_study *study,
                                                      const struct evd_question *arms,
                                                      const struct evd_result_column *column, struct evd_arena *arena) {
    size_t count = 0;
    for (size_t i = 1; i < study->elements.count; i++)
        count += evd_text_equal(study->elements.items[i].question->id, arms->id);
    struct evd_arm_answers answers = {.items = EVD_NEW_ARRAY(arena, struct evd_arm_answer, count)};
    for (size_t i = 1; i < study->elements.count; i++) {
        const struct evd_element *arm = &study->elements.items[i];
        if (!evd_text_equal(arm->question->id, arms->id)) continue;
        struct evd_arm_answer answer = {.arm = arm->name, .text = cell_of(study, arm, column, arena).text};
        if (arm->parent->parent != NULL)
            answer.arm = evd_text_print(arena, EVD_TEXT_FMT ", " EVD_TEXT_FMT, EVD_TEXT_ARG(arm->parent->name),
                                        EVD_TEXT_ARG(arm->name));
        answers.items[answers.count++] = answer;
    }
    return answers;
}

struct evd_text evd_arm_answers_text(struct evd_arm_answers answers, struct evd_arena *arena) {
    struct evd_buffer cell;
    evd_buffer_init(&cell, arena, 64);
    for (const struct evd_arm_answer *each = answers.items; each < answers.items + answers.count; each++)
        if (each->text.size_bytes > 0)
            evd_buffer_print(&cell, "%s" EVD_TEXT_FMT ": " EVD_TEXT_FMT, cell.size_bytes > 0 ? "; " : "",
                             EVD_TEXT_ARG(each->arm), EVD_TEXT_ARG(each->text));
    return evd_buffer_text(&cell);
}

bool evd_characteristic_is_of_results(const struct evd_result_form *form, const struct evd_result_column *column) {
    const struct evd_question *question = evd_definition_question(form->definition, column->question->id);
    return column->option == NULL && column->reference == NULL && question != NULL &&
           evd_question_describes_results(&form->effects, question);
}

static bool answers_itself(const struct evd_element *element, const struct evd_dataset_question *question) {
    for (size_t i = 0; i < element->answer_count; i++)
        if (element->answers[i].question == question) return true;
    return false;
}

/* A control's row need not repeat what the treated arm's says, and a row without numbers describes nothing. */
static bool should_answer(const struct evd_elements *elements, const struct evd_element *element) {
    const struct evd_answer_value *named = NULL;
    const struct evd_element *arm = element->parent;
    if (evd_element_measured(element, EVD_MEASURE_ARM, EVD_ANSWER_TEXTS, &named) == 1 && named->texts.count == 1)
        arm = evd_elements_find(elements, named->texts.items[0]);
    while (arm != NULL && !evd_element_is_arm(arm))
        arm = arm->parent;
    bool has_result = element->has_children;
    for (size_t i = 0; i < element->answer_count; i++)
        has_result |= evd_measure_is_in(element->answers[i].question->measure, EVD_ARM_RESULTS | EVD_STUDY_RESULTS);
    return has_result && (arm == NULL || !evd_element_is_control(arm));
}

static bool has_gap(const struct evd_result_study *study, const struct evd_dataset_question *question,
                    const struct evd_dataset_question *unit) {
    for (const struct evd_element *each = study->elements.items + 1;
         each < study->elements.items + study->elements.count; each++)
        if (each->question == unit && !answers_itself(each, question) && should_answer(&study->elements, each))
            return true;
    return false;
}

struct evd_text evd_characteristic_result_answers(const struct evd_result_study *study,
                                                  const struct evd_result_column *column, struct evd_arena *arena) {
    enum { MOST_ANSWERS = 12 };
    struct evd_text sorted[MOST_ANSWERS];
    const struct evd_dataset_question *unit = NULL;
    size_t count = 0;
    bool has_more = false;
    for (size_t i = 1; i < study->elements.count; i++) {
        if (!answers_itself(&study->elements.items[i], column->question)) continue;
        unit = study->elements.items[i].question;
        const struct evd_text text = cell_of(study, &study->elements.items[i], column, arena).text;
        size_t at = 0;
        while (at < count && evd_text_compare(sorted[at], text) < 0)
            at++;
        if (text.size_bytes == 0 || (at < count && evd_text_equal(sorted[at], text))) continue;
        has_more = count == MOST_ANSWERS;
        if (has_more) break;
        memmove(sorted + at + 1, sorted + at, (count++ - at) * sizeof *sorted);
        sorted[at] = text;
    }
    if (count == 0) return EVD_TEXT("");
    struct evd_buffer out = {.arena = arena};
    for (size_t i = 0; i < count; i++)
        evd_buffer_print(&out, "%s" EVD_TEXT_FMT, i > 0 ? "; " : "", EVD_TEXT_ARG(sorted[i]));
    if (has_more) evd_buffer_print(&out, "; …");
    if (has_gap(study, column->question, unit)) evd_buffer_print(&out, "; not recorded for some results");
    return evd_buffer_text(&out);
}

struct evd_result_cell evd_characteristic_cell(const struct evd_result_study *study,
                                               const struct evd_result_column *column, struct evd_arena *arena) {
    return cell_of(study, study->elements.items, column, arena);
}
