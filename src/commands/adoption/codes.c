#include "commands/adoption/codes.h"

#include "commands/adoption/source.h"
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

struct evd_column_codes {
    struct evd_number_extent others;
    struct found_code *items; /* distinct, so there are few */
    size_t count;
};

static bool holds_numbers(const struct evd_load *load, size_t at) {
    const struct evd_load_column *column = &load->columns.items[at];
    const struct evd_question *question =
        column->target == EVD_LOAD_QUESTION ? evd_definition_question(load->form, column->question) : NULL;
    return question != NULL &&
           (question->kind.value == EVD_QUESTION_INTEGER || question->kind.value == EVD_QUESTION_DECIMAL);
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

static struct found_code *find_code(const struct evd_column_codes *column, int64_t code) {
    for (size_t i = 0; i < column->count; i++)
        if (column->items[i].code == code) return &column->items[i];
    return NULL;
}

static void add_cell(struct evd_column_codes *column, struct evd_text cell, int64_t row, struct evd_arena *arena) {
    const struct found_code found = {.code = evd_missing_code_in(cell), .first_row = row};
    if (found.code == 0) {
        const double number = rough_number(cell);
        column->others = (struct evd_number_extent){.least = fmin(column->others.least, number),
                                                    .greatest = fmax(column->others.greatest, number)};
    } else if (find_code(column, found.code) == NULL) {
        EVD_LIST_PUT(arena, *column, NULL, &found);
    }
}

/* NULL if no column holds numbers. */
static struct evd_column_codes *read_columns(const struct evd_load *load) {
    struct evd_arena *arena = load->call->arena;
    struct evd_column_codes *columns = EVD_NEW_ARRAY(arena, struct evd_column_codes, load->columns.count);
    size_t *numeric = EVD_NEW_ARRAY(arena, size_t, load->columns.count), count = 0;
    for (size_t at = 0; at < load->columns.count; at++) {
        columns[at].others = (struct evd_number_extent){.least = NAN, .greatest = NAN};
        if (holds_numbers(load, at)) numeric[count++] = at;
    }
    struct evd_table *table = count == 0 ? NULL : evd_load_open_table_again(load);
    struct evd_table_row row;
    struct evd_table_refusal refusal; /* the first reader reports it */
    if (table == NULL) return NULL;
    while (evd_table_next(table, &row, &refusal) == EVD_TABLE_ROW)
        for (size_t i = 0; i < count && row.skipped == NULL; i++)
            add_cell(&columns[numeric[i]], evd_text_trim(row.cells[numeric[i]].text), row.number, arena);
    return columns;
}

/* `asked` has the codes whose question is already among the errors. */
static void resolve(const struct evd_load *load, size_t at, struct found_code *found, struct evd_column_codes *asked,
                    struct evd_errors *errors) {
    const struct evd_text id = evd_text_print(errors->arena, "code:%lld", (long long)found->code);
    struct evd_text answer = evd_load_answer(load, id.bytes);
    if (answer.size_bytes == 0) answer = evd_load_answer(load, "code");
    const bool is_doubtful = evd_missing_code_is_doubtful(found->code, load->codes[at].others);
    found->is_missing = evd_cell_is(answer, "missing") && (is_doubtful || evd_missing_code_is_rare(found->code));
    if (!is_doubtful || evd_cell_is(answer, "missing;number") || find_code(asked, found->code) != NULL) return;
    EVD_LIST_PUT(errors->arena, *asked, NULL, found);
    const struct evd_text heading = evd_text_cut(load->columns.items[at].name, HEADING_BYTES);
    evd_load_ask_about_code(errors, id,
                            evd_text_print(errors->arena,
                                           "Row %lld, column “" EVD_TEXT_FMT
                                           "”: %lld is unlike the column’s other numbers. What is it?",
                                           (long long)found->first_row, EVD_TEXT_ARG(heading), (long long)found->code));
}

struct evd_outcome evd_load_codes_read(struct evd_load *load) {
    load->codes = load->form == NULL || load->file.table == NULL ? NULL : read_columns(load);
    if (load->codes == NULL) return evd_ok();
    struct evd_errors *errors = EVD_NEW(load->call->arena, struct evd_errors);
    struct evd_column_codes asked = {0};
    evd_errors_init(errors, load->call->arena);
    for (size_t at = 0; at < load->columns.count; at++)
        for (size_t i = 0; i < load->codes[at].count; i++)
            resolve(load, at, &load->codes[at].items[i], &asked, errors);
    return errors->total > 0 ? evd_errors_outcome(errors) : evd_ok();
}

bool evd_load_code_is_missing(const struct evd_load *load, size_t column, struct evd_text cell) {
    const struct found_code *found =
        load->codes == NULL ? NULL : find_code(&load->codes[column], evd_missing_code_in(cell));
    return found != NULL && found->is_missing;
}
