#include "evidenced/domain/forms/cell.h"

#include "evidenced/base/arena.h"
#include "evidenced/base/array.h"
#include "evidenced/domain/error_codes.h"
#include "evidenced/domain/forms/date.h"
#include "evidenced/domain/forms/elements.h"
#include "evidenced/domain/forms/measure.h"
#include "evidenced/domain/forms/number.h"

#define ROW_NAME "Result"

enum { LIST_ITEMS = 500 };

struct evd_text evd_cell_next_part(struct evd_text *rest, char separator) {
    const char *end = memchr(rest->bytes, separator, rest->size_bytes);
    struct evd_text part = {rest->bytes, end == NULL ? rest->size_bytes : (size_t)(end - rest->bytes)};
    size_t used = part.size_bytes + (end != NULL);
    *rest = (struct evd_text){rest->bytes + used, rest->size_bytes - used};
    return evd_text_trim(part);
}

bool evd_cell_is(struct evd_text text, const char *words) {
    for (struct evd_text rest = evd_text_from(words); rest.size_bytes > 0;)
        if (evd_text_equal_ignoring_case(evd_cell_next_part(&rest, ';'), text)) return true;
    return false;
}

/* The only option that scores these points, where any option scores. */
static const struct evd_question_option *option_scoring(const struct evd_question *question, struct evd_text text) {
    const struct evd_question_option *found = NULL;
    bool scores = false;
    int64_t points;
    if (!evd_question_judges_bias(question) || !evd_text_to_i64(text, &points)) return NULL;
    for (size_t i = 0; i < question->options.count; i++) {
        const struct evd_option_rating *rating = question->options.items[i].rating;
        if (rating == NULL || rating->judgement.value == EVD_JUDGEMENT_NOT_APPLICABLE) continue;
        scores |= rating->points > 0;
        if (rating->points != points) continue;
        if (found != NULL) return NULL;
        found = &question->options.items[i];
    }
    return scores ? found : NULL;
}

/* An exact id wins over a label, both over a match that ignores case, and that over an option's points. */
static const struct evd_question_option *find_option(const struct evd_question *question, struct evd_text text) {
    for (int pass = 0; pass < 4; pass++) {
        for (size_t i = 0; i < question->options.count; i++) {
            const struct evd_question_option *option = &question->options.items[i];
            struct evd_text name = pass % 2 == 0 ? option->id : evd_text_trim(option->label);
            if (pass < 2 ? evd_text_equal(name, text) : evd_text_equal_ignoring_case(name, text)) return option;
        }
    }
    return option_scoring(question, text);
}

static struct evd_text option_id(const struct evd_question *question, struct evd_text text, struct evd_arena *arena) {
    const struct evd_question_option *option = find_option(question, text);
    return option == NULL ? text : evd_text_copy(arena, option->id);
}

static struct evd_texts list_of(struct evd_cell cell, struct evd_errors *errors) {
    char separator = find_option(cell.question, cell.text) == NULL ? ';' : '\0'; /* a label may contain one */
    size_t capacity = 1;
    for (size_t i = 0; i < cell.text.size_bytes; i++)
        capacity += cell.text.bytes[i] == separator;
    if (capacity > LIST_ITEMS) {
        (void)evd_errors_note(errors, EVD_TEXT(""), EVD_ERROR_TOO_MANY_VALUES);
        return (struct evd_texts){0};
    }
    struct evd_texts list = {EVD_NEW_ARRAY(errors->arena, struct evd_text, capacity), 0};
    while (cell.text.size_bytes > 0) {
        struct evd_text part = evd_cell_next_part(&cell.text, separator);
        if (part.size_bytes > 0) list.items[list.count++] = option_id(cell.question, part, errors->arena);
    }
    return list;
}

struct path {
    struct evd_path_step steps[EVD_LIMIT_QUESTION_DEPTH];
    size_t count;
};

/* What tells apart the rows of an outcome table, which all have one name: their arms and subgroup. Empty otherwise. */
static struct evd_text row_identity(const struct evd_cells *row, const struct evd_question *unit,
                                    struct evd_arena *arena) {
    const struct evd_question *time = evd_question_within(row->definition, unit);
    struct evd_text identity = EVD_TEXT("");
    if (time == NULL || evd_question_measure(time) != EVD_MEASURE_TIME ||
        evd_question_measure(unit) != EVD_NONE_OF_measure)
        return identity;
    static const enum evd_measure parts[] = {EVD_MEASURE_ARM, EVD_MEASURE_TREATMENT, EVD_MEASURE_COMPARATOR,
                                             EVD_MEASURE_SUBGROUP};
    for (size_t at = 0; at < EVD_COUNT_OF(parts); at++)
        for (size_t i = 0; i < row->count; i++) {
            const struct evd_cell *cell = &row->items[i];
            if (evd_question_measure(cell->question) != parts[at] ||
                evd_question_within(row->definition, cell->question) != unit)
                continue;
            identity = identity.size_bytes == 0 ? cell->text
                                                : evd_text_print(arena, EVD_TEXT_FMT "\n" EVD_TEXT_FMT,
                                                                 EVD_TEXT_ARG(identity), EVD_TEXT_ARG(cell->text));
        }
    return identity;
}

/* The console names every such row "Result". One that a sheet names so, or after its arm, is that arm's row. */
static bool is_arm_row(struct evd_cell cell, struct evd_text identity) {
    return identity.size_bytes > 0 && (evd_cell_is(cell.text, ROW_NAME) ||
                                       evd_text_equal_ignoring_case(cell.text, evd_cell_next_part(&identity, '\n')));
}

static void path_add(const struct evd_cells *row, struct path *path, struct evd_cell cell, struct evd_arena *arena) {
    struct evd_path_step step = {.question = cell.question->id, .element = option_id(cell.question, cell.text, arena)};
    if (cell.question->kind.value == EVD_QUESTION_UNIT) {
        evd_uuid parent = evd_answer_context(step.question, path->steps, path->count);
        const struct evd_text identity = row_identity(row, cell.question, arena);
        const struct evd_text parts[] = {evd_uuid_part(&parent), is_arm_row(cell, identity) ? identity : cell.text};
        char id[EVD_UUID_TEXT_BYTES + 1];
        evd_uuid_format(evd_uuid_derive("externalInstance", parts, 2), id);
        step.element = evd_text_copy(arena, evd_text_from(id));
    }
    path->steps[path->count++] = step;
}

/* The row's cells for the questions above this one say which instance or option it belongs to. */
static struct path path_above(const struct evd_cells *row, const struct evd_question *question,
                              struct evd_errors *errors) {
    const struct evd_question *frame[EVD_LIMIT_QUESTION_DEPTH];
    struct path path = {.count = 0};
    size_t depth = evd_definition_frame(row->definition, question, frame);
    for (size_t level = 0; level < depth; level++) {
        size_t matches = 0;
        for (size_t i = 0; i < row->count; i++)
            if (row->items[i].question == frame[level] && matches++ == 0)
                path_add(row, &path, row->items[i], errors->arena);
        if (matches != 1) (void)evd_errors_note(errors, EVD_TEXT(""), EVD_ERROR_UNIT_NOT_IN_ROW);
    }
    return path;
}

static struct evd_answer_value references_of(const struct evd_cells *row, struct evd_cell cell,
                                             struct evd_errors *errors) {
    const struct evd_question *target = evd_definition_question(row->definition, cell.question->target);
    const struct path above = path_above(row, target, errors);
    struct evd_texts list = list_of(cell, errors);
    for (size_t i = 0; i < list.count; i++) {
        struct path path = above;
        path_add(row, &path, (struct evd_cell){target, list.items[i]}, errors->arena);
        list.items[i] = path.steps[above.count].element;
    }
    return (struct evd_answer_value){.kind = EVD_ANSWER_TEXTS, .texts = list};
}

/* What is no number stays text, for the check to describe. */
static struct evd_answer_value number_of(struct evd_text text, bool is_integer, struct evd_errors *errors) {
    int64_t integer;
    enum evd_number_status status = evd_number_read(text, is_integer, errors->arena, &text);
    if (status == EVD_NUMBER_AMBIGUOUS) {
        struct evd_error *error =
            evd_errors_note(errors, EVD_TEXT(""), is_integer ? EVD_ERROR_WRONG_TYPE : EVD_ERROR_NOT_A_DECIMAL);
        if (error != NULL)
            error->message = evd_text_print(
                errors->arena,
                "\"" EVD_TEXT_FMT
                "\" is ambiguous. Write one number, without thousands separators and with a point before any decimals.",
                EVD_TEXT_ARG(text));
    }
    if (status != EVD_NUMBER_INVALID && is_integer && evd_text_to_i64(text, &integer))
        return (struct evd_answer_value){.kind = EVD_ANSWER_INTEGER, .integer = integer};
    return (struct evd_answer_value){.kind = EVD_ANSWER_TEXT, .text = text};
}

static struct evd_answer_value series_of(struct evd_cell cell, struct evd_errors *errors) {
    struct evd_texts list = list_of(cell, errors);
    struct evd_answer_point *points = EVD_NEW_ARRAY(errors->arena, struct evd_answer_point, list.count);
    for (size_t i = 0; i < list.count; i++) {
        points[i].time = number_of(evd_cell_next_part(&list.items[i], ' '), false, errors).text;
        points[i].average = number_of(evd_cell_next_part(&list.items[i], ' '), false, errors).text;
        struct evd_text rest = list.items[i];
        if (rest.size_bytes == 0) continue;
        /* Spaces separate a point's numbers, so they group no digits. */
        points[i].error = memchr(rest.bytes, ' ', rest.size_bytes) != NULL ? rest : number_of(rest, false, errors).text;
    }
    return (struct evd_answer_value){.kind = list.count == 0 ? EVD_ANSWER_TEXTS : EVD_ANSWER_POINTS,
                                     .points = {points, list.count}};
}

/* What cannot be converted stays text, for the check to describe. */
static struct evd_answer_value value_of(const struct evd_cells *row, struct evd_cell cell, struct evd_errors *errors) {
    int kind = cell.question->kind.value;
    bool is_true = cell.question->split || evd_cell_is(cell.text, "true;yes;y;1;1.0");
    if (cell.question->split ||
        (kind == EVD_QUESTION_BOOLEAN && (is_true || evd_cell_is(cell.text, "false;no;n;0;0.0"))))
        return (struct evd_answer_value){.kind = EVD_ANSWER_BOOLEAN, .boolean = is_true};
    if (kind == EVD_QUESTION_INTEGER || kind == EVD_QUESTION_DECIMAL)
        return number_of(cell.text, kind == EVD_QUESTION_INTEGER, errors);
    if (kind == EVD_QUESTION_MULTICHOICE)
        return (struct evd_answer_value){.kind = EVD_ANSWER_TEXTS, .texts = list_of(cell, errors)};
    if (kind == EVD_QUESTION_REFERENCE) return references_of(row, cell, errors);
    if (kind == EVD_QUESTION_SERIES) return series_of(cell, errors);
    if (kind == EVD_QUESTION_UNIT && is_arm_row(cell, row_identity(row, cell.question, errors->arena)))
        cell.text = EVD_TEXT(ROW_NAME);
    if (kind == EVD_QUESTION_DATE) cell.text = evd_date_read(cell.text, errors->arena);
    return (struct evd_answer_value){.kind = EVD_ANSWER_TEXT,
                                     .text = option_id(cell.question, cell.text, errors->arena)};
}

/* The elements on the path exist, because the same row answers them. */
static void check(const struct evd_cells *row, const struct evd_answer *answer, struct evd_errors *errors) {
    struct evd_pin elements[EVD_LIMIT_QUESTION_DEPTH] = {0};
    for (size_t i = 0; i < answer->path_count; i++)
        elements[i].revision = elements[i].context = evd_answer_context(answer->path[i].question, answer->path, i + 1);
    (void)evd_pins_sort_changes(elements, answer->path_count);
    evd_answer_check(row->definition, answer, (struct evd_pins){elements, answer->path_count}, errors);
}

static const struct evd_cell *cell_measuring(const struct evd_cells *row, enum evd_measure measure) {
    for (size_t i = 0; i < row->count; i++)
        if (evd_question_measure(row->items[i].question) == measure) return &row->items[i];
    return NULL;
}

struct evd_cell evd_cells_listed_outcome(const struct evd_cells *row) {
    const struct evd_form_version *version = evd_definition_version(row->definition);
    const struct evd_cell *outcome = cell_measuring(row, EVD_MEASURE_OUTCOME);
    struct evd_cell implied = {0};
    if (outcome == NULL || cell_measuring(row, EVD_MEASURE_LISTED_OUTCOME) != NULL) return implied;
    for (size_t at = 0; at < version->questions.count; at++) {
        const struct evd_question *list = &version->questions.items[at];
        if (evd_question_measure(list) != EVD_MEASURE_LISTED_OUTCOME ||
            evd_question_within(row->definition, list) != outcome->question)
            continue;
        for (size_t i = 0; i < list->options.count; i++) {
            const struct evd_question_option *option = &list->options.items[i];
            if (option->outcome == NULL ? implied.question == NULL
                                        : evd_text_equal_ignoring_case(evd_text_trim(option->label), outcome->text))
                implied = (struct evd_cell){.question = list, .text = option->id};
        }
    }
    return implied;
}

static bool means_missing(struct evd_cell cell) {
    int kind = cell.question->kind.value;
    return kind != EVD_QUESTION_TEXT && kind != EVD_QUESTION_UNIT && kind != EVD_QUESTION_REFERENCE &&
           evd_cell_is(cell.text, "NA;N/A;#N/A;NaN;NULL") && find_option(cell.question, cell.text) == NULL;
}

struct evd_cell_answers evd_cell_parse(const struct evd_cells *row, struct evd_cell cell, struct evd_errors *errors) {
    struct evd_arena *arena = errors->arena;
    bool clears = evd_cell_is(cell.text, "<clear>"), is_element = evd_question_makes_elements(cell.question);
    if (means_missing(cell)) return (struct evd_cell_answers){0};
    if (clears && is_element) (void)evd_errors_note(errors, EVD_TEXT(""), EVD_ERROR_ELEMENT_NOT_CLEARABLE);
    const struct path above = path_above(row, cell.question, errors);
    struct evd_texts parts = {&cell.text, 1};
    if (cell.question->split) parts = list_of(cell, errors);
    struct evd_cell_answers answers = {EVD_NEW_ARRAY(arena, struct evd_answer, parts.count), 0};
    struct evd_answer_value *value = EVD_NEW(arena, struct evd_answer_value);
    if (!clears) *value = value_of(row, cell, errors);
    for (size_t i = 0; i < parts.count && errors->total == 0; i++) {
        struct path path = above;
        if (is_element) path_add(row, &path, (struct evd_cell){cell.question, parts.items[i]}, arena);
        answers.items[answers.count++] =
            (struct evd_answer){.question = cell.question->id,
                                .path = evd_arena_copy(arena, path.steps, path.count * sizeof *path.steps),
                                .path_count = path.count,
                                .value = value};
        if (!clears) check(row, &answers.items[i], errors);
    }
    return answers;
}
