#include "commands/adoption/codes.h"

#include "commands/adoption/source.h"
#include "evidenced/base/buffer.h"
#include "evidenced/domain/forms/cell.h"
#include "evidenced/domain/forms/missing_code.h"
#include "evidenced/records/list.h"

#include <math.h>
#include <stdlib.h>

enum { NUMBER_BYTES = 40, HEADING_BYTES = 100 };

struct found_code {
    int64_t code, first_row;
    bool is_missing;
};

/* The numbers that are compared with each other: those of a column, or one part of all its points. */
struct number_set {
    struct evd_number_extent others;
    struct found_code *items; /* distinct, so there are few */
    size_t count;
};

enum part { TIME, AVERAGE, ERROR, PARTS };

struct evd_column_codes {
    enum { NO_NUMBERS, ONE_NUMBER, SERIES } holds;
    struct number_set parts[PARTS]; /* a single number is an AVERAGE */
};

static struct evd_column_codes codes_of(const struct evd_definition *form, const struct evd_load_column *column) {
    const struct evd_question *question =
        column->target == EVD_LOAD_QUESTION ? evd_definition_question(form, column->question) : NULL;
    struct evd_column_codes codes = {.holds = NO_NUMBERS};
    if (question == NULL) return codes;
    if (question->kind.value == EVD_QUESTION_INTEGER || question->kind.value == EVD_QUESTION_DECIMAL)
        codes.holds = ONE_NUMBER;
    if (question->kind.value == EVD_QUESTION_SERIES) codes.holds = SERIES;
    for (size_t part = 0; part < PARTS; part++)
        codes.parts[part].others = (struct evd_number_extent){.least = NAN, .greatest = NAN};
    return codes;
}

/* Only its size matters, so any comma is read as a decimal mark. NaN if the cell is no number. */
static double rough_number(struct evd_text cell) {
    const size_t minus_bytes = evd_text_starts_with(cell, EVD_TEXT("−")) ? sizeof "−" - 1 : 0;
    char digits[NUMBER_BYTES + 1] = "", *end;
    for (size_t i = 0; i < NUMBER_BYTES && minus_bytes + i < cell.size_bytes; i++)
        digits[i] = (char)(cell.bytes[minus_bytes + i] == ',' ? '.' : cell.bytes[minus_bytes + i]);
    const double number = strtod(digits, &end);
    if (end == digits || !isfinite(number)) return NAN;
    return minus_bytes > 0 ? -number : number;
}

static struct found_code *find_code(const struct number_set *set, int64_t code) {
    for (size_t i = 0; i < set->count; i++)
        if (set->items[i].code == code) return &set->items[i];
    return NULL;
}

static void add_number(struct number_set *set, struct evd_text text, int64_t row, struct evd_arena *arena) {
    const struct found_code found = {.code = evd_missing_code_in(text), .first_row = row};
    if (found.code == 0) {
        const double number = rough_number(text);
        set->others = (struct evd_number_extent){.least = fmin(set->others.least, number),
                                                 .greatest = fmax(set->others.greatest, number)};
    } else if (find_code(set, found.code) == NULL) {
        EVD_LIST_PUT(arena, *set, NULL, &found);
    }
}

static void add_cell(struct evd_column_codes *column, struct evd_text cell, int64_t row, struct evd_arena *arena) {
    if (column->holds == ONE_NUMBER) add_number(&column->parts[AVERAGE], evd_text_trim(cell), row, arena);
    while (column->holds == SERIES && cell.size_bytes > 0) {
        struct evd_text point = evd_cell_next_part(&cell, ';');
        for (size_t part = 0; part < PARTS && point.size_bytes > 0; part++)
            add_number(&column->parts[part], evd_cell_next_part(&point, ' '), row, arena);
    }
}

/* The file's first reader reports what stops these two. */

static void read_table(const struct evd_load *load) {
    struct evd_table *table = evd_load_open_table_again(load);
    struct evd_table_row row;
    struct evd_table_refusal refusal;
    while (table != NULL && evd_table_next(table, &row, &refusal) == EVD_TABLE_ROW)
        for (size_t at = 0; at < load->columns.count && row.skipped == NULL; at++)
            add_cell(&load->codes[at], row.cells[at].text, row.number, load->call->arena);
}

static void read_tags(const struct evd_load *load, struct evd_load_columns columns) {
    struct evd_references *reader = evd_load_open_tags_again(load, columns);
    struct evd_reference_row record;
    struct evd_table_refusal refusal;
    while (reader != NULL && evd_references_next(reader, &record, &refusal) == EVD_REFERENCES_ROW)
        for (size_t at = 0; at < columns.count; at++)
            add_cell(&load->codes[at], evd_load_tag_of(&record, columns.items[at].name), record.number,
                     load->call->arena);
}

struct questions {
    const struct evd_load *load;
    struct evd_load_columns columns;
    struct evd_texts asked; /* the ids of those among the errors */
    struct evd_errors *errors;
};

static void resolve(struct questions *questions, size_t at, struct evd_number_extent others, struct found_code *found) {
    struct evd_arena *arena = questions->errors->arena;
    const struct evd_missing_code_ids ids = evd_missing_code_ids_of(found->code, EVD_TEXT(""), at, arena);
    const struct evd_text id = ids.own;
    struct evd_text answer = evd_load_answer(questions->load, id.bytes);
    if (answer.size_bytes == 0) answer = evd_load_answer(questions->load, ids.general.bytes);
    if (answer.size_bytes == 0) answer = evd_load_answer(questions->load, "code");
    const bool is_doubtful = evd_missing_code_is_doubtful(found->code, others);
    found->is_missing = evd_cell_is(answer, "missing") && evd_missing_code_takes_answer(found->code, others);
    if (!is_doubtful || evd_cell_is(answer, "missing;number") || evd_texts_contain(questions->asked, id)) return;
    EVD_LIST_PUT(arena, questions->asked, NULL, &id);
    const struct evd_text heading = evd_text_cut(questions->columns.items[at].name, HEADING_BYTES);
    evd_load_ask_about_code(questions->errors, id,
                            evd_text_print(arena,
                                           "Row %lld, column “" EVD_TEXT_FMT
                                           "”: %lld is unlike the column’s other numbers. What is it?",
                                           (long long)found->first_row, EVD_TEXT_ARG(heading), (long long)found->code));
}

static struct evd_outcome resolve_all(const struct evd_load *load, struct evd_load_columns columns) {
    struct questions questions = {
        .load = load, .columns = columns, .errors = EVD_NEW(load->call->arena, struct evd_errors)};
    evd_errors_init(questions.errors, load->call->arena);
    for (size_t at = 0; at < columns.count; at++)
        for (size_t part = 0; part < PARTS; part++) {
            const struct number_set *set = &load->codes[at].parts[part];
            for (size_t i = 0; i < set->count; i++)
                resolve(&questions, at, set->others, &set->items[i]);
        }
    return questions.errors->total > 0 ? evd_errors_outcome(questions.errors) : evd_ok();
}

struct evd_outcome evd_load_codes_read(struct evd_load *load) {
    load->codes = NULL;
    if (load->form == NULL) return evd_ok();
    const struct evd_load_columns columns =
        load->file.table != NULL ? load->columns : evd_load_columns_of_tags(load->call);
    bool has_numbers = false;
    struct evd_column_codes *codes = EVD_NEW_ARRAY(load->call->arena, struct evd_column_codes, columns.count);
    for (size_t at = 0; at < columns.count; at++) {
        codes[at] = codes_of(load->form, &columns.items[at]);
        has_numbers |= codes[at].holds != NO_NUMBERS;
    }
    if (!has_numbers) return evd_ok();
    load->codes = codes;
    if (load->file.table != NULL)
        read_table(load);
    else
        read_tags(load, columns);
    return resolve_all(load, columns);
}

static bool is_missing(const struct evd_column_codes *column, enum part part, struct evd_text number) {
    const struct found_code *found = find_code(&column->parts[part], evd_missing_code_in(number));
    return found != NULL && found->is_missing;
}

/* A point needs its time and its average, but no error. */
static struct evd_text series_without_codes(const struct evd_column_codes *column, struct evd_text cell,
                                            struct evd_arena *arena) {
    struct evd_buffer kept = evd_buffer_of(arena, cell.size_bytes);
    bool has_lost = false;
    for (struct evd_text points = cell; points.size_bytes > 0;) {
        struct evd_text point = evd_cell_next_part(&points, ';'), rest = point;
        const struct evd_text time = evd_cell_next_part(&rest, ' '), average = evd_cell_next_part(&rest, ' ');
        const bool is_void = is_missing(column, TIME, time) || is_missing(column, AVERAGE, average),
                   lacks_error = is_missing(column, ERROR, rest);
        has_lost |= is_void || lacks_error;
        if (is_void) continue;
        if (lacks_error) point.size_bytes -= rest.size_bytes;
        if (kept.size_bytes > 0) evd_buffer_add_byte(&kept, ';');
        evd_buffer_add_text(&kept, evd_text_trim(point));
    }
    return has_lost ? evd_buffer_text(&kept) : cell;
}

struct evd_text evd_load_cell_without_codes(const struct evd_load *load, size_t column, struct evd_text cell,
                                            struct evd_arena *arena) {
    if (load->codes == NULL) return cell;
    if (load->codes[column].holds == SERIES) return series_without_codes(&load->codes[column], cell, arena);
    return is_missing(&load->codes[column], AVERAGE, cell) ? EVD_TEXT("") : cell;
}
