/* What the parts of the reader share: questions, omissions and limits. */
#include "synthesis/formats/sheets/sheets.h"

#include "evidenced/base/array.h"
#include "evidenced/domain/fold.h"
#include "evidenced/synthesis/domain/imported/project.h"

#include <assert.h>

/* The report also needs room for the count of the others, and for the two warnings that an import puts first. */
enum { MOST_OMISSIONS = EVD_IMPORTED_LISTED_OMISSIONS - 3 };
enum { EXPECTED_NAMES = 2048, MOST_NAMES = 9, SHOWN_BYTES = 60 };

bool evd_sheet_rows_are_same(const struct evd_sheet_row *a, const struct evd_sheet_row *b) {
    bool is_same = a->count == b->count;
    for (size_t i = 0; i < a->count && is_same; i++)
        is_same = evd_text_equal_ignoring_case(a->cells[i].text, b->cells[i].text);
    return is_same;
}

size_t *evd_sheet_numbered_position(struct evd_sheet_reader *reader, struct evd_sheet_names *index,
                                    const size_t *numbers, size_t number_count, const struct evd_text *names,
                                    size_t count) {
    struct evd_text parts[1 + MOST_NAMES] = {{(const char *)numbers, number_count * sizeof *numbers}};
    assert(count <= MOST_NAMES);
    if (index->positions.arena == NULL) evd_uuid_map_init(&index->positions, reader->arena, EXPECTED_NAMES);
    const struct evd_arena_mark mark = evd_arena_mark(reader->arena);
    for (size_t i = 0; i < count; i++)
        parts[1 + i] = names[i].size_bytes == 0 ? EVD_TEXT("") : evd_fold(names[i], EVD_FOLD_CASE, reader->arena);
    const evd_uuid key = evd_uuid_derive("position", parts, 1 + count);
    evd_arena_rewind(reader->arena, mark);
    size_t *position = evd_uuid_map_get(&index->positions, key);
    if (position != NULL) return position;
    position = EVD_NEW(reader->arena, size_t);
    *position = EVD_IMPORTED_NONE;
    evd_uuid_map_put(&index->positions, key, position);
    return position;
}

size_t *evd_sheet_position(struct evd_sheet_reader *reader, struct evd_sheet_names *index, const struct evd_text *names,
                           size_t count) {
    return evd_sheet_numbered_position(reader, index, (const size_t[]){0}, 1, names, count);
}

/* Answers about an outcome still hold when a person renames it, or its sheet's name is added. Otherwise empty. */
static struct evd_text former_name(const struct evd_sheet_reader *reader, struct evd_text name) {
    if (reader->renamed_to.size_bytes > 0 && evd_text_equal(name, reader->renamed_to) &&
        !evd_text_equal(name, reader->renamed_from))
        return reader->renamed_from;
    for (size_t i = 0; i < reader->recipes.count; i++) {
        const struct evd_recipe *recipe = reader->recipes.items[i];
        if (recipe->former_outcome.size_bytes > 0 &&
            evd_text_equal(name, recipe->slots.of[EVD_HOLDS_OUTCOME].parts->text))
            return recipe->former_outcome;
    }
    return EVD_TEXT("");
}

struct evd_text evd_sheet_choice(const struct evd_sheet_reader *reader, struct evd_text id) {
    if (reader->file->choice_count == 0) return (struct evd_text){0};
    const struct evd_text topic = until(id, ":"), name = former_name(reader, tail(id, topic.size_bytes + 1));
    const struct evd_text former = name.size_bytes == 0 ? id
                                                        : evd_text_print(reader->arena, EVD_TEXT_FMT ":" EVD_TEXT_FMT,
                                                                         EVD_TEXT_ARG(topic), EVD_TEXT_ARG(name));
    const struct evd_text ids[] = {id, former, topic};
    for (size_t pass = 0; pass < EVD_COUNT_OF(ids); pass++)
        for (size_t i = 0; i < reader->file->choice_count; i++)
            if (evd_text_equal_ignoring_case(strip(reader->file->choices[i].id), ids[pass])) {
                reader->is_choice_used[i] = true;
                return strip(reader->file->choices[i].value);
            }
    return (struct evd_text){0};
}

const struct evd_text *evd_sheet_asked(struct evd_sheet_reader *reader, struct evd_text id) {
    size_t at = *evd_sheet_position(reader, &reader->positions.question, &id, 1);
    if (at == EVD_IMPORTED_NONE) return NULL;
    assert(reader->review.questions != NULL);
    return &reader->review.questions[at].answer;
}

struct evd_text evd_sheet_ask(struct evd_sheet_reader *reader, struct evd_imported_question question) {
    struct evd_imported_review *review = &reader->review;
    if (reader->is_silent) return question.answer;
    size_t *at = evd_sheet_position(reader, &reader->positions.question, &question.id, 1);
    if (*at != EVD_IMPORTED_NONE) return review->questions[*at].answer;
    const struct evd_text given = evd_sheet_choice(reader, question.id);
    if (given.size_bytes > 0)
        question.answer = question.option_count == 0 ? evd_sheet_name(reader, given) : EVD_TEXT("");
    /* A long name is offered shortened, and may be answered as the file has it. */
    for (size_t i = 0; i < question.option_count && given.size_bytes > EVD_SHEET_NAME_BYTES; i++)
        if (evd_text_equal(question.options[i].value, evd_sheet_name(reader, given)))
            question.answer = question.options[i].value;
    for (size_t i = 0; i < question.option_count && given.size_bytes > 0; i++)
        if (evd_text_equal_ignoring_case(question.options[i].value, given)) question.answer = question.options[i].value;
    /* Recipes that are sent back have the outcome's present name. */
    if (given.size_bytes > 0 &&
        former_name(reader, tail(question.id, until(question.id, ":").size_bytes + 1)).size_bytes > 0)
        *EVD_SHEET_APPEND(reader, review->recipe_choices, review->recipe_choice_count) =
            (struct evd_imported_choice){question.id, given};
    question.is_doubt &= given.size_bytes == 0;
    question.is_open |= question.answer.size_bytes == 0 && !question.is_doubt;
    *at = review->question_count;
    *EVD_SHEET_APPEND(reader, review->questions, review->question_count) = question;
    return question.answer;
}

__attribute__((format(printf, 6, 0))) static struct evd_text
ask_printed(struct evd_sheet_reader *reader, const struct evd_result_sheet *sheet, const struct evd_sheet_row *row,
            const struct evd_sheet_column *column, struct evd_imported_question question, const char *format,
            va_list arguments) {
    if (reader->is_silent || evd_sheet_asked(reader, question.id) != NULL) return evd_sheet_ask(reader, question);
    const struct evd_text where = sheet == NULL ? EVD_TEXT("") : evd_sheet_where(reader, sheet, row, column),
                          words = evd_text_vprint(reader->arena, format, arguments);
    question.topic = EVD_IMPORTED_ASKS_OTHER;
    question.text = evd_text_print(reader->arena, EVD_TEXT_FMT EVD_TEXT_FMT, EVD_TEXT_ARG(where), EVD_TEXT_ARG(words));
    return evd_sheet_ask(reader, question);
}

struct evd_text evd_sheet_askf(struct evd_sheet_reader *reader, struct evd_imported_question question,
                               const char *format, ...) {
    va_list arguments;
    va_start(arguments, format);
    const struct evd_text answer = ask_printed(reader, NULL, NULL, NULL, question, format, arguments);
    va_end(arguments);
    return answer;
}

struct evd_text evd_sheet_ask_at(struct evd_sheet_reader *reader, const struct evd_result_sheet *sheet,
                                 const struct evd_sheet_row *row, const struct evd_sheet_column *column,
                                 struct evd_imported_question question, const char *format, ...) {
    va_list arguments;
    va_start(arguments, format);
    const struct evd_text answer = ask_printed(reader, sheet, row, column, question, format, arguments);
    va_end(arguments);
    return answer;
}

struct evd_text evd_sheet_question_id(const struct evd_sheet_reader *reader, const char *topic, struct evd_text name) {
    if (name.size_bytes == 0) return evd_text_from(topic);
    return evd_text_print(reader->arena, "%s:" EVD_TEXT_FMT, topic, EVD_TEXT_ARG(name));
}

struct evd_text evd_sheet_where(const struct evd_sheet_reader *reader, const struct evd_result_sheet *sheet,
                                const struct evd_sheet_row *row, const struct evd_sheet_column *column) {
    struct evd_buffer out;
    evd_buffer_init(&out, reader->arena, SHOWN_BYTES);
    if (sheet->name.size_bytes > 0) evd_buffer_print(&out, "Sheet " EVD_TEXT_FMT, EVD_TEXT_ARG(sheet->name));
    if (row != NULL) evd_buffer_print(&out, "%s %lld", out.size_bytes > 0 ? ", row" : "Row", (long long)row->number);
    if (column != NULL) evd_buffer_print(&out, "%s %zu", out.size_bytes > 0 ? ", column" : "Column", column->index + 1);
    if (column != NULL && column->name.size_bytes > 0)
        evd_buffer_print(&out, " (" EVD_TEXT_FMT ")", EVD_TEXT_ARG(evd_text_cut(column->name, SHOWN_BYTES)));
    return out.size_bytes > 0 ? evd_buffer_text(&out) : EVD_TEXT("The file");
}

struct evd_imported_omission *evd_sheet_add_omission(struct evd_sheet_reader *reader) {
    if (reader->is_silent) return NULL;
    if (reader->review.omission_count < MOST_OMISSIONS)
        return EVD_SHEET_APPEND(reader, reader->review.omissions, reader->review.omission_count);
    reader->unlisted_omissions++;
    return NULL;
}

void evd_sheet_omit_summary(struct evd_sheet_reader *reader, struct evd_text where, struct evd_text reason) {
    struct evd_imported_review *review = &reader->review;
    if (reader->summary_count == MOST_OMISSIONS) return;
    const size_t at = reader->summary_count++, moved = review->omission_count - at;
    (void)EVD_SHEET_APPEND(reader, review->omissions, review->omission_count);
    memmove(review->omissions + at + 1, review->omissions + at, moved * sizeof *review->omissions);
    review->omissions[at] = (struct evd_imported_omission){.where = where, .reason = reason};
}

void evd_sheet_omit(struct evd_sheet_reader *reader, const struct evd_result_sheet *sheet,
                    const struct evd_sheet_row *row, const char *reason) {
    struct evd_imported_omission *omission = evd_sheet_add_omission(reader);
    if (omission == NULL) return;
    omission->where = evd_sheet_where(reader, sheet, row, NULL);
    omission->reason = evd_text_from(reason);
    omission->row = row == NULL ? 0 : row->number;
}

void evd_sheet_omit_column(struct evd_sheet_reader *reader, const struct evd_result_sheet *sheet,
                           const struct evd_sheet_column *column, struct evd_text reason) {
    struct evd_imported_omission *omission = evd_sheet_add_omission(reader);
    if (omission != NULL)
        *omission =
            (struct evd_imported_omission){.where = evd_sheet_where(reader, sheet, NULL, column), .reason = reason};
}

bool evd_sheet_has_room(struct evd_sheet_reader *reader, size_t count, size_t limit, const char *what) {
    return count < limit || evd_source_failf(reader->source, EVD_ERROR_TOO_MANY_ROWS,
                                             "The file exceeds the limit of %zu %s. Split it.", limit, what);
}

struct evd_text evd_sheet_name(const struct evd_sheet_reader *reader, struct evd_text text) {
    if (evd_sheet_cell_is_missing(text)) return EVD_TEXT("");
    text = strip(text);
    if (find_any(text, "\t\r\n") == text.size_bytes && !contains(text, "  ") && !contains(text, NO_BREAK_SPACE))
        return evd_imported_name_fit(text, EVD_SHEET_NAME_BYTES, reader->arena);
    struct evd_buffer out;
    evd_buffer_init(&out, reader->arena, text.size_bytes);
    while (text.size_bytes > 0) {
        struct evd_text word = until(head(text, find(text, NO_BREAK_SPACE)), " \t\r\n");
        if (out.size_bytes > 0) evd_buffer_add_byte(&out, ' ');
        evd_buffer_add_text(&out, word);
        text = strip(tail(text, word.size_bytes));
    }
    return evd_imported_name_fit(evd_buffer_text(&out), EVD_SHEET_NAME_BYTES, reader->arena);
}
