/*
 * Finds a key that stands beside a table. Its cells share rows with the results, but say nothing about them.
 *
 *   Study       Test   Mean   Code   In full
 *   Lund 2020   OF     4.1    EPM    Elevated plus maze
 *   Lund 2020   OF     3.9    OF     Open field
 *   Berg 2019   EPM    7.5
 *
 * A list is one unbroken run of different texts that ends before or after the table does, with the columns to its
 * right that have about the same rows. It is taken for a key if most of its texts begin with a value of another
 * column, as Code's do with Test's. A list at the top without that evidence may be descriptions that nobody has
 * finished, so it stays. Either way a person is asked. No heading is read.
 */
#include "evidenced/base/ascii.h"
#include "synthesis/formats/sheets/propose/propose.h"

#include <stdlib.h>

/* Each list that is compared with the other columns costs a pass over the table. */
enum { MOST_ENTRIES = 500, MOST_COMPARED_LISTS = 8 };

/* Indexes of rows. `end` is past the last. */
struct extent {
    size_t first, end, filled;
};

struct list {
    size_t column, end_column;
    struct extent rows;
    struct evd_text *terms; /* sorted, one for each row */
};

static struct extent *extents_of(const struct evd_sheet_reader *reader, const struct evd_result_sheet *sheet) {
    struct extent *extents = EVD_NEW_ARRAY(reader->arena, struct extent, sheet->column_count);
    for (size_t at = sheet->first_data_row; at < sheet->row_count; at++)
        for (size_t i = 0; i < sheet->rows[at].count && i < sheet->column_count; i++) {
            if (sheet->rows[at].cells[i].text.size_bytes == 0) continue;
            if (extents[i].filled++ == 0) extents[i].first = at;
            extents[i].end = at + 1;
        }
    return extents;
}

/* A count may have its total below it, and an entry may lack its explanation. */
static bool goes_with(struct extent list, struct extent next) {
    return 2 * next.filled > list.filled && next.first >= list.first && next.end <= list.end + 1;
}

static int compare_terms(const void *left, const void *right) {
    const struct evd_text *a = left, *b = right;
    if (a->size_bytes != b->size_bytes) return a->size_bytes < b->size_bytes ? -1 : 1;
    for (size_t i = 0; i < a->size_bytes; i++)
        if (evd_ascii_lower(a->bytes[i]) != evd_ascii_lower(b->bytes[i]))
            return evd_ascii_lower(a->bytes[i]) - evd_ascii_lower(b->bytes[i]);
    return 0;
}

/* An entry may hold its explanation too, as "OF = open field" does. */
static struct evd_text term_of(struct evd_text text) {
    return strip(until(text, "=:"));
}

/* False if a term is repeated. */
static bool read_terms(const struct evd_sheet_reader *reader, const struct evd_result_sheet *sheet, struct list *list) {
    list->terms = EVD_NEW_ARRAY(reader->arena, struct evd_text, list->rows.filled);
    for (size_t i = 0; i < list->rows.filled; i++)
        list->terms[i] = term_of(evd_sheet_text(&sheet->rows[list->rows.first + i], &sheet->columns[list->column]));
    qsort(list->terms, list->rows.filled, sizeof *list->terms, compare_terms);
    for (size_t i = 1; i < list->rows.filled; i++)
        if (compare_terms(&list->terms[i - 1], &list->terms[i]) == 0) return false;
    return true;
}

/* The table ends with its fullest column of other values. */
static bool ends_apart(const struct evd_result_sheet *sheet, const struct extent *extents, const struct list *list) {
    struct extent table = {0};
    for (size_t i = 0; i < sheet->column_count; i++)
        if ((i < list->column || i >= list->end_column) && extents[i].filled > table.filled) table = extents[i];
    return table.filled > 0 && table.end != list->rows.end;
}

/* Only descriptive columns can be left out as a key, so a wrong guess changes no result. */
static bool is_description(const struct evd_result_sheet *sheet, size_t column) {
    return sheet->columns[column].role == EVD_HOLDS_CHARACTERISTIC;
}

static bool find_list(const struct evd_sheet_reader *reader, const struct evd_result_sheet *sheet,
                      const struct extent *extents, size_t column, struct list *ret_list) {
    struct list list = {.column = column, .end_column = column + 1, .rows = extents[column]};
    const size_t count = list.rows.filled;
    if (count < 2 || count > MOST_ENTRIES || count != list.rows.end - list.rows.first ||
        sheet->columns[column].shape != EVD_SHAPE_TEXT || !is_description(sheet, column))
        return false;
    while (list.end_column < sheet->column_count && is_description(sheet, list.end_column) &&
           goes_with(list.rows, extents[list.end_column]))
        list.end_column++;
    if (!ends_apart(sheet, extents, &list) || !read_terms(reader, sheet, &list)) return false;
    *ret_list = list;
    return true;
}

/* A column that has each term in the term's own row is a copy, and needs no key. */
static bool explains(const struct evd_result_sheet *sheet, const struct list *list,
                     const struct evd_sheet_column *column) {
    bool is_used[MOST_ENTRIES] = {false}, is_copy = true;
    size_t used = 0;
    for (size_t at = sheet->first_data_row; at < sheet->row_count; at++) {
        const struct evd_text text = term_of(evd_sheet_text(&sheet->rows[at], column));
        const struct evd_text *term = bsearch(&text, list->terms, list->rows.filled, sizeof text, compare_terms);
        if (term == NULL) continue;
        used += !is_used[term - list->terms];
        is_used[term - list->terms] = true;
        is_copy &= evd_text_equal_ignoring_case(
            text, term_of(evd_sheet_text(&sheet->rows[at], &sheet->columns[list->column])));
    }
    return !is_copy && used >= 2 && 2 * used >= list->rows.filled;
}

/* NULL if there is none. */
static const struct evd_sheet_column *explained_column(const struct evd_result_sheet *sheet, const struct list *list) {
    EACH_COLUMN(column, sheet)
    if ((column->index < list->column || column->index >= list->end_column) && explains(sheet, list, column))
        return column;
    return NULL;
}

/* A few remarks in one column are usual, unless an empty column sets them apart. */
static bool looks_like_key(const struct evd_result_sheet *sheet, const struct extent *extents,
                           const struct list *list) {
    const bool is_set_apart = list->column > 0 && extents[list->column - 1].filled == 0;
    return list->rows.first == sheet->first_data_row && (list->end_column > list->column + 1 || is_set_apart);
}

static bool ask_if_key(struct evd_sheet_reader *reader, const struct evd_result_sheet *sheet, const struct list *list,
                       const struct evd_sheet_column *explained) {
    static struct evd_imported_option options[] = {OPTION("read", "It describes the rows that it stands in"),
                                                   OPTION("ignore", "It is a key or another list: leave it out")};
    const struct evd_text evidence =
        explained == NULL ? EVD_TEXT("")
                          : evd_text_print(reader->arena, ", and lists the values of column %zu", explained->index + 1);
    const struct evd_imported_question question = {
        .id = evd_text_print(reader->arena, "key:" EVD_TEXT_FMT "%s%zu", EVD_TEXT_ARG(sheet->name),
                             sheet->name.size_bytes > 0 ? ":" : "", list->column + 1),
        DOUBT(options, explained != NULL),
        .proposal = explained != NULL ? options[1].value : EVD_TEXT("")};
    const struct evd_text answer =
        evd_sheet_ask_at(reader, sheet, NULL, &sheet->columns[list->column], question,
                         " fills only rows %lld to %lld" EVD_TEXT_FMT ". Is it a key beside the table?",
                         (long long)sheet->rows[list->rows.first].number,
                         (long long)sheet->rows[list->rows.end - 1].number, EVD_TEXT_ARG(evidence));
    return equals(answer, "ignore");
}

static void leave_out(struct evd_sheet_reader *reader, struct evd_result_sheet *sheet, const struct list *list) {
    for (size_t i = list->column; i < list->end_column; i++) {
        struct evd_sheet_column *column = &sheet->columns[i];
        if (evd_sheet_chosen_meaning(reader, sheet, column).size_bytes > 0) continue;
        column->role = EVD_HOLDS_IGNORE;
        evd_sheet_omit_column(reader, sheet, column, EVD_TEXT("The column is part of a key beside the table."));
    }
}

void evd_sheet_leave_out_keys(struct evd_sheet_reader *reader, struct evd_result_sheet *sheet) {
    const struct extent *extents = extents_of(reader, sheet);
    for (size_t at = 0, compared = 0; at < sheet->column_count && compared < MOST_COMPARED_LISTS; at++) {
        struct list list;
        if (!find_list(reader, sheet, extents, at, &list)) continue;
        compared++;
        const struct evd_sheet_column *explained = explained_column(sheet, &list);
        if (explained == NULL && !looks_like_key(sheet, extents, &list)) continue;
        if (evd_sheet_chosen_meaning(reader, sheet, &sheet->columns[at]).size_bytes == 0 &&
            ask_if_key(reader, sheet, &list, explained))
            leave_out(reader, sheet, &list);
        at = list.end_column - 1;
    }
}
