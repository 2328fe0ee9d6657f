#include "evidenced/synthesis/domain/counts_themes_outside/count_values.h"

#include "domain/forms/condition.h"
#include "evidenced/base/buffer.h"
#include "evidenced/base/printable.h"
#include "evidenced/domain/fold.h"
#include "evidenced/domain/forms/answer.h"
#include "evidenced/synthesis/domain/imported/names.h"
#include "evidenced/synthesis/domain/results/characteristics.h"
#include "evidenced/synthesis/domain/wording/name_list.h"

#include <assert.h>
#include <math.h>

enum { MOST_LABEL_BYTES = 300, YEAR_BYTES = 4 };

bool evd_question_has_ranges(int kind) {
    return kind == EVD_QUESTION_INTEGER || kind == EVD_QUESTION_DECIMAL || kind == EVD_QUESTION_DATE;
}

static bool has_options(int kind) {
    return kind == EVD_QUESTION_CHOICE || kind == EVD_QUESTION_MULTICHOICE;
}

bool evd_question_is_countable(int kind) {
    return evd_question_has_ranges(kind) || has_options(kind) || kind == EVD_QUESTION_TEXT ||
           kind == EVD_QUESTION_BOOLEAN || kind == EVD_QUESTION_UNIT;
}

/* Single values. The first letter of a key says what it is of. */

struct evd_count_value evd_count_value_of_gap(enum evd_count_gap gap) {
    static const char *const labels[] = {[EVD_COUNT_NOT_REPORTED] = "Not reported",
                                         [EVD_COUNT_NOT_APPLICABLE] = "Not applicable",
                                         [EVD_COUNT_NOT_SOUGHT] = "Not sought"};
    assert(gap >= EVD_COUNT_NOT_REPORTED);
    const struct evd_text label = evd_text_from(labels[gap]);
    return (struct evd_count_value){.key = label, .label = label, .gap = gap, .number = NAN};
}

struct evd_text evd_count_number_text(double number, struct evd_arena *arena) {
    const char *sign = number < 0 ? "−" : "";
    return number == floor(number) ? evd_text_print(arena, "%s%.0f", sign, fabs(number))
                                   : evd_text_print(arena, "%s%.15g", sign, fabs(number));
}

double evd_count_step(const struct evd_counted_axis *axis) {
    if (axis->axis->width > 0) return (double)axis->axis->width;
    return axis->question == NULL || axis->question->kind == EVD_QUESTION_DATE;
}

struct evd_count_value evd_count_value_of_number(const struct evd_counted_axis *axis, double number,
                                                 struct evd_arena *arena) {
    const double width = (double)axis->axis->width, start = width > 0 ? floor(number / width) * width : number;
    const bool is_decimal = axis->question != NULL && axis->question->kind == EVD_QUESTION_DECIMAL;
    struct evd_text label = evd_count_number_text(start, arena);
    if (is_decimal && width > 0)
        label = evd_text_print(arena, "%s to under %s", label.bytes, evd_count_number_text(start + width, arena).bytes);
    else if (width > 1)
        label = evd_text_print(arena, "%s to %s", label.bytes, evd_count_number_text(start + width - 1, arena).bytes);
    return (struct evd_count_value){
        .key = evd_text_print(arena, "n%s", label.bytes), .label = label, .order = start, .number = number};
}

static struct evd_text label_of(struct evd_text text, struct evd_arena *arena) {
    const struct evd_text start = evd_text_cut(text, MOST_LABEL_BYTES);
    return evd_text_print(arena, EVD_TEXT_FMT "%s", EVD_TEXT_ARG(evd_printable_line(start, arena)),
                          start.size_bytes < text.size_bytes ? "…" : "");
}

static struct evd_count_value value_of_text(struct evd_text text, struct evd_arena *arena) {
    const struct evd_text trimmed = evd_text_trim(text);
    if (trimmed.size_bytes == 0) return evd_count_value_of_gap(EVD_COUNT_NOT_REPORTED);
    const struct evd_text folded = evd_fold(trimmed, EVD_FOLD_CASE, arena);
    return (struct evd_count_value){
        .key = evd_text_print(arena, "%c" EVD_TEXT_FMT, EVD_COUNT_KEY_TYPED, EVD_TEXT_ARG(folded)),
        .label = label_of(trimmed, arena),
        .order = INFINITY,
        .number = NAN};
}

static struct evd_count_value value_of_choice(struct evd_text id, struct evd_text label, size_t place,
                                              struct evd_arena *arena) {
    return (struct evd_count_value){.key = evd_text_print(arena, "o" EVD_TEXT_FMT, EVD_TEXT_ARG(id)),
                                    .label = label_of(label, arena),
                                    .order = (double)place,
                                    .number = NAN};
}

/* "Another outcome". If several options describe no outcome, nothing says which of them that is. */
static bool is_placeholder(const struct evd_dataset_question *question, size_t at) {
    if (question->measure != EVD_MEASURE_LISTED_OUTCOME) return false;
    for (size_t i = 0; i < question->option_count; i++)
        if (question->options[i].is_outcome == (i == at)) return false;
    return true;
}

static struct evd_count_value value_of_option(const struct evd_dataset_question *question, struct evd_text id,
                                              struct evd_arena *arena) {
    for (size_t i = 0; i < question->option_count; i++) {
        if (!evd_text_equal(question->options[i].id, id)) continue;
        struct evd_count_value value = value_of_choice(id, question->options[i].label, i, arena);
        if (is_placeholder(question, i) && value.label.size_bytes > 0) value.gap = EVD_COUNT_UNLISTED;
        return value;
    }
    return value_of_text(id, arena);
}

static struct evd_count_value value_of_boolean(bool is_yes, struct evd_arena *arena) {
    return is_yes ? value_of_choice(EVD_TEXT("true"), EVD_TEXT("Yes"), 0, arena)
                  : value_of_choice(EVD_TEXT("false"), EVD_TEXT("No"), 1, arena);
}

/* A text answer, by the kind of its question. */
static struct evd_count_value value_of_written(const struct evd_counted_axis *axis, struct evd_text text,
                                               struct evd_arena *arena) {
    const int kind = (int)axis->question->kind;
    if (has_options(kind)) return value_of_option(axis->question, text, arena);
    if (!evd_question_has_ranges(kind)) return value_of_text(text, arena);
    const double number = evd_result_number(kind == EVD_QUESTION_DATE ? evd_text_cut(text, YEAR_BYTES) : text, arena);
    return isfinite(number) ? evd_count_value_of_number(axis, number, arena) : value_of_text(text, arena);
}

/* A name that is an outcome of the glossary counts as that, whatever the study calls it. */
static struct evd_count_value value_of_name(const struct evd_dataset_answer *answer, struct evd_arena *arena) {
    struct evd_count_value value = value_of_text(answer->label, arena);
    char id[EVD_UUID_TEXT_BYTES + 1];
    evd_uuid_format(answer->outcome, id);
    if (!evd_uuid_is_nil(answer->outcome)) value.key = evd_text_print(arena, "%c%s", EVD_COUNT_KEY_OUTCOME, id);
    return value;
}

/* A study's values. */

static void add(struct evd_buffer *values, struct evd_count_value value, const struct evd_dataset_answer *answer) {
    value.answer = answer->revision;
    evd_buffer_add(values, &value, sizeof value);
}

static void add_answer(const struct evd_counted_axis *axis, const struct evd_dataset_answer *answer,
                       struct evd_buffer *values) {
    const struct evd_answer_value *value = &answer->revision->value;
    const bool is_split_option = answer->depth < answer->revision->path.count;
    struct evd_arena *arena = values->arena;
    switch (value->kind) {
    case EVD_ANSWER_TEXT:
        add(values,
            answer->label.size_bytes > 0 ? value_of_name(answer, arena) : value_of_written(axis, value->text, arena),
            answer);
        break;
    case EVD_ANSWER_INTEGER: add(values, evd_count_value_of_number(axis, (double)value->integer, arena), answer); break;
    case EVD_ANSWER_BOOLEAN:
        if (!is_split_option)
            add(values, value_of_boolean(value->boolean, arena), answer);
        else if (value->boolean)
            add(values, value_of_option(axis->question, answer->revision->path.items[answer->depth].element, arena),
                answer);
        break;
    case EVD_ANSWER_TEXTS:
        for (size_t i = 0; i < value->texts.count; i++)
            add(values, value_of_option(axis->question, value->texts.items[i], arena), answer);
        break;
    case EVD_ANSWER_NONE:
    case EVD_ANSWER_POINTS: break;
    }
}

static struct evd_count_values answers_of(const struct evd_counted_axis *axis, const struct evd_result_study *study,
                                          struct evd_arena *arena) {
    struct evd_buffer values;
    evd_buffer_init(&values, arena, 4 * sizeof(struct evd_count_value));
    for (size_t i = 0; i < study->elements.count; i++) {
        const struct evd_element *element = &study->elements.items[i];
        for (size_t at = 0; at < element->answer_count; at++)
            if (element->answers[at].question == axis->question) add_answer(axis, &element->answers[at], &values);
    }
    return (struct evd_count_values){(struct evd_count_value *)values.bytes,
                                     values.size_bytes / sizeof(struct evd_count_value)};
}

static bool meets(const struct evd_question_parent *condition, struct evd_count_values given) {
    for (size_t i = 0; i < given.count; i++) {
        const struct evd_annotation_revision *answer = given.items[i].answer;
        if (evd_condition_is_met_at(condition, &answer->value, answer->path.items, answer->path.count)) return true;
    }
    return false;
}

/* The nearest answered question above it, be that its parent or its group, decides whether it applies. */
static enum evd_count_gap gap_of(struct evd_counted_axis axis, const struct evd_result_study *study,
                                 struct evd_arena *arena) {
    const int64_t answered_seq = study->answered_seq != 0 ? study->answered_seq : study->elements.form_seq;
    const enum evd_count_gap if_applicable =
        axis.question->shape_seq > answered_seq ? EVD_COUNT_NOT_SOUGHT : EVD_COUNT_NOT_REPORTED;
    for (size_t depth = 0; depth < EVD_LIMIT_QUESTION_DEPTH; depth++) {
        const struct evd_question *question = evd_definition_question(axis.form->definition, axis.question->id);
        if (question == NULL) break;
        const struct evd_question_parent group = {.question = question->unit},
                                         *condition = question->parent != NULL ? question->parent : &group;
        axis.question =
            condition->question.size_bytes == 0 ? NULL : evd_dataset_question(&axis.form->dataset, condition->question);
        if (axis.question == NULL) break;
        const struct evd_count_values given = answers_of(&axis, study, arena);
        if (given.count > 0) return meets(condition, given) ? if_applicable : EVD_COUNT_NOT_APPLICABLE;
    }
    return if_applicable;
}

/* An import gives a trial's further rows copies of its arms, which count as the arms that they copy. */
static void name_copied_arms(const struct evd_counted_axis *axis, const struct evd_result_study *study,
                             struct evd_count_values values, struct evd_arena *arena) {
    const struct evd_question *question = evd_definition_question(axis->form->definition, axis->question->id);
    if (question == NULL || axis->question->kind != EVD_QUESTION_UNIT || axis->question->measure != EVD_MEASURE_ARM ||
        !evd_characteristic_is_made_up(study, question))
        return;
    for (struct evd_count_value *each = values.items; each < values.items + values.count; each++) {
        const struct evd_annotation_revision *answer = each->answer;
        struct evd_text name = answer->value.text;
        for (size_t i = 0; i < values.count; i++)
            if (evd_imported_name_is_copy(answer->value.text, values.items[i].answer->value.text, arena))
                name = values.items[i].answer->value.text;
        *each = value_of_text(name, arena);
        each->answer = answer;
    }
}

struct evd_count_values evd_count_values_of(const struct evd_counted_axis *axis, const struct evd_result_study *study,
                                            struct evd_arena *arena) {
    assert(study->gold != NULL && study->study != NULL);
    struct evd_count_value only = evd_count_value_of_gap(EVD_COUNT_NOT_REPORTED);
    if (axis->question != NULL) {
        const struct evd_count_values values = answers_of(axis, study, arena);
        name_copied_arms(axis, study, values, arena);
        if (values.count > 0) return values;
        only = evd_count_value_of_gap(gap_of(*axis, study, arena));
    } else if (study->study->year != 0) {
        only = evd_count_value_of_number(axis, (double)study->study->year, arena);
    }
    return (struct evd_count_values){evd_arena_copy(arena, &only, sizeof only), 1};
}

size_t evd_count_shared_depth(const struct evd_count_value *a, const struct evd_count_value *b) {
    size_t depth = 0;
    if (a->answer == NULL || b->answer == NULL) return 0;
    while (depth < a->answer->path.count && depth < b->answer->path.count &&
           evd_text_equal(a->answer->path.items[depth].question, b->answer->path.items[depth].question))
        depth++;
    return depth;
}

evd_uuid evd_count_value_instance(const struct evd_count_value *value, size_t depth) {
    if (depth == 0 || value->answer == NULL) return evd_uuid_nil();
    const size_t count = value->answer->path.count;
    return evd_answer_context(EVD_TEXT(""), value->answer->path.items, depth < count ? depth : count);
}

struct evd_count_values evd_count_values_offered(const struct evd_counted_axis *axis, struct evd_arena *arena) {
    const struct evd_question *question =
        axis->question == NULL ? NULL : evd_definition_question(axis->form->definition, axis->question->id);
    if (question == NULL) return (struct evd_count_values){0};
    struct evd_count_values values = {EVD_NEW_ARRAY(arena, struct evd_count_value, question->options.count + 2), 0};
    for (size_t i = 0; i < question->options.count; i++) {
        const struct evd_count_value value = value_of_option(axis->question, question->options.items[i].id, arena);
        if (value.gap == EVD_COUNT_ANSWERED) values.items[values.count++] = value;
    }
    if (question->kind.value == EVD_QUESTION_BOOLEAN) {
        values.items[values.count++] = value_of_boolean(true, arena);
        values.items[values.count++] = value_of_boolean(false, arena);
    }
    return values;
}
