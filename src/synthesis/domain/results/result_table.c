#include "evidenced/synthesis/domain/results/result_table.h"

#include "evidenced/base/arena.h"
#include "evidenced/base/buffer.h"
#include "evidenced/domain/studies/quote.h"
#include "evidenced/records/list.h"
#include "synthesis/domain/results/reported.h"

#include <assert.h>

/* Columns. */

enum { NAME_BYTES = 32, HASH_BYTES = 9 };

static bool is_letter(char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
}

static bool is_reserved(struct evd_text name) {
    static const char words[] = EVD_RESULT_FIXED_COLUMNS
        ",if,else,repeat,while,function,for,in,next,break,TRUE,FALSE,NULL,Inf,NaN,NA,"
        "NA_integer_,NA_real_,NA_character_,NA_complex_,byte,double,float,int,long,strL,using,with,";
    for (const char *at = words; *at != '\0'; at += strcspn(at, ",") + 1)
        if (evd_text_equal(name, (struct evd_text){at, strcspn(at, ",")})) return true;
    return false;
}

/* The ids that identify a column, joined by characters that no id has. */
static struct evd_text key_of(const struct evd_result_column *column, struct evd_arena *arena) {
    struct evd_text key = column->question->id;
    if (column->reference != NULL)
        key = evd_text_print(arena, EVD_TEXT_FMT ">" EVD_TEXT_FMT, EVD_TEXT_ARG(column->reference->id),
                             EVD_TEXT_ARG(key));
    if (column->option != NULL)
        key = evd_text_print(arena, EVD_TEXT_FMT "=" EVD_TEXT_FMT, EVD_TEXT_ARG(key), EVD_TEXT_ARG(column->option->id));
    return key;
}

static struct evd_text plain_name(struct evd_text key, struct evd_arena *arena) {
    char *bytes = evd_arena_copy(arena, key.bytes, key.size_bytes);
    for (size_t i = 0; i < key.size_bytes; i++)
        if (!is_letter(bytes[i]) && (bytes[i] < '0' || bytes[i] > '9')) bytes[i] = '_';
    struct evd_text name = {bytes, key.size_bytes};
    if (name.size_bytes > 0 && is_letter(bytes[0]) && !is_reserved(name)) return name;
    return evd_text_print(arena, "q_" EVD_TEXT_FMT, EVD_TEXT_ARG(name));
}

static int compare_names(const void *left, const void *right) {
    const struct evd_result_column *const *a = left, *const *b = right;
    return evd_text_compare((*a)->name, (*b)->name);
}

static void name_columns(struct evd_result_columns *columns, struct evd_arena *arena) {
    struct evd_result_column **sorted = EVD_NEW_ARRAY(arena, struct evd_result_column *, columns->count);
    for (size_t i = 0; i < columns->count; i++) {
        sorted[i] = &columns->items[i];
        sorted[i]->name = plain_name(key_of(sorted[i], arena), arena);
    }
    if (columns->count > 1) qsort(sorted, columns->count, sizeof(void *), compare_names);
    struct evd_text previous = {0};
    for (size_t i = 0; i < columns->count; i++) {
        struct evd_text name = sorted[i]->name, key = key_of(sorted[i], arena);
        bool collides =
            evd_text_equal(name, previous) || (i + 1 < columns->count && evd_text_equal(name, sorted[i + 1]->name));
        previous = name;
        if (name.size_bytes <= NAME_BYTES && (!collides || evd_text_equal(name, key))) continue;
        struct evd_sha256 hash = evd_sha256_of(key.bytes, key.size_bytes);
        name = evd_text_cut(name, NAME_BYTES - HASH_BYTES);
        sorted[i]->name = evd_text_print(arena, EVD_TEXT_FMT "_%02x%02x%02x%02x", EVD_TEXT_ARG(name), hash.bytes[0],
                                         hash.bytes[1], hash.bytes[2], hash.bytes[3]);
    }
}

struct evd_text evd_result_extra_column(const struct evd_result_columns *columns, const char *wanted,
                                        struct evd_arena *arena) {
    struct evd_text name = evd_text_from(wanted);
    while (EVD_LIST_FIND(*columns, name, name) != NULL)
        name = evd_text_print(arena, EVD_TEXT_FMT "_", EVD_TEXT_ARG(name));
    return name;
}

/* Counts the columns, and stores them once there is room. */
static void add_question(struct evd_result_columns *columns, const struct evd_dataset_question *question,
                         const struct evd_dataset_question *reference) {
    if (question->kind == EVD_QUESTION_SERIES) return;
    size_t options = evd_dataset_has_option_columns(question) ? question->option_count : 0;
    for (size_t i = 0; columns->items != NULL && i <= options; i++)
        columns->items[columns->count + i] = (struct evd_result_column){
            .question = question, .option = i == 0 ? NULL : &question->options[i - 1], .reference = reference};
    columns->count += 1 + options;
}

/* What is asked in the target, and in and about the elements that enclose it. */
static void add_referenced(struct evd_result_columns *columns, const struct evd_dataset *dataset,
                           const struct evd_definition *newest, const struct evd_dataset_question *reference) {
    const struct evd_question *asked = evd_definition_question(newest, reference->id);
    const struct evd_question *target = asked == NULL ? NULL : evd_definition_question(newest, asked->target);
    const struct evd_form_version *version = evd_definition_version(newest);
    for (size_t i = 0; target != NULL && i < version->questions.count; i++) {
        const struct evd_question *question = &version->questions.items[i], *above = target;
        const struct evd_question *owner =
            question->kind.value == EVD_QUESTION_UNIT ? question : evd_question_within(newest, question);
        while (above != NULL && above != owner && above != question)
            above = evd_question_within(newest, above);
        const struct evd_dataset_question *known = evd_dataset_question(dataset, question->id);
        assert(known != NULL); /* the newest version is in the dataset */
        if (above != NULL && question != target) add_question(columns, known, reference);
    }
}

static void add_all(struct evd_result_columns *columns, const struct evd_dataset *dataset,
                    const struct evd_definition *newest) {
    for (size_t i = 0; i < dataset->question_count && columns->count <= EVD_LIMIT_EXPORT_COLUMNS; i++) {
        const struct evd_dataset_question *question = &dataset->questions[i];
        add_question(columns, question, NULL);
        if (question->kind == EVD_QUESTION_REFERENCE) add_referenced(columns, dataset, newest, question);
    }
}

bool evd_result_columns(const struct evd_dataset *dataset, const struct evd_definition *newest,
                        struct evd_result_columns *ret_columns) {
    struct evd_result_columns counted = {0};
    add_all(&counted, dataset, newest);
    if (counted.count > EVD_LIMIT_EXPORT_COLUMNS) return false;
    *ret_columns =
        (struct evd_result_columns){.items = EVD_NEW_ARRAY(dataset->arena, struct evd_result_column, counted.count)};
    add_all(ret_columns, dataset, newest);
    name_columns(ret_columns, dataset->arena);
    return true;
}

/* Cells. */

struct answers {
    const struct evd_dataset_answer *items;
    size_t count; /* more than one only for a split question */
};

/*
 * The answers to the question in this element, or else in the nearest one above it. An element's answers are sorted by
 * column.
 */
static struct answers answers_to(const struct evd_element *element, const struct evd_dataset_question *question) {
    for (; element != NULL; element = element->parent) {
        size_t first = 0, end = element->answer_count;
        while (first < end) {
            size_t middle = first + (end - first) / 2;
            if (element->answers[middle].question->column < question->column)
                first = middle + 1;
            else
                end = middle;
        }
        while (end < element->answer_count && element->answers[end].question == question)
            end++;
        if (end > first) return (struct answers){&element->answers[first], end - first};
    }
    return (struct answers){0};
}

static bool chooses(const struct evd_dataset_answer *answer, struct evd_text option) {
    const struct evd_annotation_revision *revision = answer->revision;
    if (answer->depth < revision->path.count)
        return evd_text_equal(revision->path.items[answer->depth].element, option);
    if (revision->value.kind == EVD_ANSWER_TEXT) return evd_text_equal(revision->value.text, option);
    return revision->value.kind == EVD_ANSWER_TEXTS && evd_texts_contain(revision->value.texts, option);
}

static struct evd_text joined(struct evd_text list, size_t at, struct evd_text item, struct evd_buffer *storage) {
    if (at == 0) return item;
    if (at == 1) evd_buffer_add_text(storage, list);
    evd_buffer_add_text(storage, EVD_TEXT("; "));
    evd_buffer_add_text(storage, item);
    return evd_buffer_text(storage);
}

static struct evd_result_cell own_cell(const struct evd_elements *elements, const struct evd_element *element,
                                       const struct evd_result_column *column, struct evd_arena *arena) {
    for (const struct evd_element *above = element; above != NULL && column->option == NULL; above = above->parent)
        if (above->question == column->question) return (struct evd_result_cell){.text = above->name};
    struct answers answers = answers_to(element, column->question);
    struct evd_result_cell cell = {.text = EVD_TEXT("")};
    if (answers.count == 0) return cell;
    if (column->option != NULL) {
        bool is_chosen = false;
        for (size_t i = 0; i < answers.count; i++)
            is_chosen |= chooses(&answers.items[i], column->option->id);
        return (struct evd_result_cell){.text = evd_text_from(is_chosen ? "1" : "0"), .is_number = true};
    }
    struct evd_buffer storage;
    if (answers.count > 1) evd_buffer_init(&storage, arena, 64);
    for (size_t i = 0; i < answers.count; i++)
        cell.text = joined(cell.text, i, evd_elements_answer_text(elements, &answers.items[i], arena), &storage);
    cell.is_number = column->question->kind == EVD_QUESTION_INTEGER || column->question->kind == EVD_QUESTION_DECIMAL;
    cell.is_from_figure = evd_quotes_have_figure(EVD_QUOTES(answers.items->revision->quotes));
    return cell;
}

struct evd_result_cell evd_result_cell(const struct evd_elements *elements, const struct evd_element *element,
                                       const struct evd_result_column *column, struct evd_arena *arena) {
    if (column->reference == NULL) return own_cell(elements, element, column, arena);
    struct answers answers = answers_to(element, column->reference);
    struct evd_result_cell all = {.text = EVD_TEXT("")};
    if (answers.count == 0 || answers.items->revision->value.kind != EVD_ANSWER_TEXTS) return all;
    const struct evd_texts *ids = &answers.items->revision->value.texts;
    struct evd_buffer storage;
    if (ids->count > 1) evd_buffer_init(&storage, arena, 64);
    for (size_t i = 0; i < ids->count; i++) {
        struct evd_result_cell one = own_cell(elements, evd_elements_find(elements, ids->items[i]), column, arena);
        all = (struct evd_result_cell){.text = joined(all.text, i, one.text, &storage),
                                       .is_number = one.is_number && i == 0,
                                       .is_from_figure = all.is_from_figure || one.is_from_figure};
    }
    return all;
}

const struct evd_dataset_option *evd_result_picked_outcome(const struct evd_elements *elements,
                                                           const struct evd_element *element) {
    for (; element != NULL; element = element->parent) {
        const struct evd_dataset_option *picked = evd_element_listed_outcome(element);
        for (size_t i = 0; picked == NULL && i < element->answer_count; i++) {
            const struct evd_answer_value *value = &element->answers[i].revision->value;
            const bool refers = element->answers[i].question->measure == EVD_MEASURE_OUTCOME &&
                                value->kind == EVD_ANSWER_TEXTS && value->texts.count == 1;
            const struct evd_element *target = refers ? evd_elements_find(elements, value->texts.items[0]) : NULL;
            if (target != NULL) picked = evd_element_listed_outcome(target);
        }
        if (picked != NULL) return picked;
    }
    return NULL;
}
