/*
 * Finds the rows that a description pairs, in a sheet with a row for each arm.
 *
 *   Moe 2019   memory      Training     pair 1
 *   Moe 2019   attention   Training     pair 2
 *   Moe 2019   attention   Control      pair 2
 *   Moe 2019   memory      Control      pair 1
 *
 * A column has a say in a group of rows if it is filled in all of them, and some arm's rows differ in it. It pairs rows
 * if, over all such groups, at least two rows in three share their value with another arm. A dose or a mean age does
 * not. A column with few values can reach that share by chance, so one that is not the best only splits the groups in
 * which the best leave an arm two rows of one pair. Pair 1 is the first of those with the most arms, because it is the
 * one that "take the first" keeps.
 *
 * Even the best column may match by chance. So where it pairs rows differently from their order, a person confirms it.
 */
#include "evidenced/base/array.h"
#include "evidenced/base/ascii.h"
#include "synthesis/formats/sheets/apply/apply.h"

#include <stdlib.h>

struct cell {
    size_t row, group, arm; /* the first in the caller's list */
    struct evd_text text;
    size_t run; /* the first cell of its group with this text, once they are sorted */
};

struct search {
    struct evd_sheet_reader *reader;
    const struct evd_sheet_arm_row *rows;
    size_t count;
    struct cell *cells;
    size_t *latest_run;          /* scratch, by arm */
    bool *is_paired;             /* by group, for the present column */
    size_t *keys, key_count;     /* by row: equal for one pair. 0: no column pairs it */
    struct evd_sheet_names made; /* the keys, by the former key, the column and the run */
};

static int compare_sizes(size_t a, size_t b) {
    return (a > b) - (a < b);
}

static int compare_cells(const void *left, const void *right) {
    const struct cell *a = left, *b = right;
    int order = compare_sizes(a->group, b->group);
    if (order == 0) order = compare_sizes(a->text.size_bytes, b->text.size_bytes);
    for (size_t i = 0; order == 0 && i < a->text.size_bytes; i++)
        order = evd_ascii_lower(a->text.bytes[i]) - evd_ascii_lower(b->text.bytes[i]);
    return order;
}

static void sort_cells(const struct search *search, const struct evd_sheet_column *column) {
    struct cell *cells = search->cells;
    for (size_t i = 0; i < search->count; i++) {
        const struct evd_sheet_arm_row *row = &search->rows[i];
        cells[i] =
            (struct cell){.row = i, .group = row->group, .arm = row->arm, .text = evd_sheet_text(row->row, column)};
        search->latest_run[i] = EVD_IMPORTED_NONE;
    }
    qsort(cells, search->count, sizeof *cells, compare_cells);
    for (size_t i = 0; i < search->count; i++)
        cells[i].run = i > 0 && compare_cells(&cells[i - 1], &cells[i]) == 0 ? cells[i - 1].run : i;
}

/* The cells of one group whose value another arm has too. EVD_IMPORTED_NONE if the column has no say in it. */
static size_t count_shared(const struct search *search, size_t from, size_t end) {
    const struct cell *cells = search->cells;
    size_t shared = 0;
    bool differs = false, has_two_arms = false;
    if (cells[from].text.size_bytes == 0) return EVD_IMPORTED_NONE;
    for (size_t i = from; i < end; i++) {
        size_t *latest = &search->latest_run[cells[i].arm];
        differs |= *latest != EVD_IMPORTED_NONE && *latest != cells[i].run;
        *latest = cells[i].run;
        has_two_arms = i != cells[i].run && (has_two_arms || cells[i].arm != cells[i - 1].arm);
        if (has_two_arms && (i + 1 == end || cells[i + 1].run != cells[i].run)) shared += i + 1 - cells[i].run;
    }
    return differs ? shared : EVD_IMPORTED_NONE;
}

/* The share of rows that the column pairs. Leaves its cells sorted, and `is_paired` set. */
static double try_column(const struct search *search, const struct evd_sheet_column *column) {
    const struct cell *cells = search->cells;
    if (column->role != EVD_HOLDS_CHARACTERISTIC) return 0;
    size_t all = 0, all_shared = 0;
    sort_cells(search, column);
    for (size_t from = 0, end = 0; from < search->count; from = end) {
        while (end < search->count && cells[end].group == cells[from].group)
            end++;
        const size_t shared = count_shared(search, from, end);
        search->is_paired[cells[from].group] = shared != EVD_IMPORTED_NONE && shared > 0;
        if (shared == EVD_IMPORTED_NONE) continue;
        all += end - from;
        all_shared += shared;
    }
    return all > 0 && 3 * all_shared >= 2 * all ? (double)all_shared / (double)all : 0;
}

/* `is_open`: by group, or NULL for all. */
static void pair_by(struct search *search, const struct evd_sheet_column *column, const bool *is_open) {
    const struct cell *cells = search->cells;
    (void)try_column(search, column);
    for (size_t i = 0; i < search->count; i++) {
        if (!search->is_paired[cells[i].group] || (is_open != NULL && !is_open[cells[i].group])) continue;
        const size_t numbers[] = {search->keys[cells[i].row], column->index, cells[i].run};
        size_t *key =
            evd_sheet_numbered_position(search->reader, &search->made, numbers, EVD_COUNT_OF(numbers), NULL, 0);
        if (*key == EVD_IMPORTED_NONE) *key = ++search->key_count;
        search->keys[cells[i].row] = *key;
    }
}

/* By group: does an arm have two rows with one key? */
static const bool *find_open_groups(const struct search *search) {
    bool *is_open = EVD_NEW_ARRAY(search->reader->arena, bool, search->count);
    struct evd_sheet_names seen = {};
    for (size_t i = 0; i < search->count; i++) {
        const size_t numbers[] = {search->keys[i], search->rows[i].group, search->rows[i].arm};
        size_t *first = evd_sheet_numbered_position(search->reader, &seen, numbers, EVD_COUNT_OF(numbers), NULL, 0);
        is_open[search->rows[i].group] |= *first != EVD_IMPORTED_NONE;
        *first = i;
    }
    return is_open;
}

/* By key: how many arms have a row with it. */
static const size_t *count_arms(const struct search *search) {
    size_t *counts = EVD_NEW_ARRAY(search->reader->arena, size_t, search->key_count + 1);
    struct evd_sheet_names seen = {0};
    for (size_t i = 0; i < search->count; i++) {
        const size_t numbers[] = {search->keys[i], search->rows[i].arm};
        if (numbers[0] == 0) continue;
        size_t *first = evd_sheet_numbered_position(search->reader, &seen, numbers, EVD_COUNT_OF(numbers), NULL, 0);
        counts[numbers[0]] += *first == EVD_IMPORTED_NONE;
        *first = i;
    }
    return counts;
}

static const size_t *number_pairs(const struct search *search, const struct evd_result_sheet *sheet) {
    struct evd_arena *arena = search->reader->arena;
    const size_t *arms = count_arms(search);
    size_t *pairs = EVD_NEW_ARRAY(arena, size_t, sheet->row_count),
           *numbers = EVD_NEW_ARRAY(arena, size_t, search->key_count + 1),
           *best = EVD_NEW_ARRAY(arena, size_t, search->count), *others = EVD_NEW_ARRAY(arena, size_t, search->count);
    for (size_t i = 0; i < search->count; i++)
        if (arms[search->keys[i]] > arms[best[search->rows[i].group]]) best[search->rows[i].group] = search->keys[i];
    for (size_t i = 0; i < search->count; i++) {
        const size_t key = search->keys[i], group = search->rows[i].group;
        if (key != 0 && numbers[key] == 0) numbers[key] = key == best[group] ? 1 : 1 + ++others[group];
        pairs[search->rows[i].row - sheet->rows] = numbers[key];
    }
    return pairs;
}

/* A row whose pair has another position among the rows of another arm. NULL if the order gives the same pairs. */
static const struct evd_sheet_row *find_reordered(const struct search *search) {
    struct evd_arena *arena = search->reader->arena;
    size_t *turns = EVD_NEW_ARRAY(arena, size_t, search->count),
           *first_turns = EVD_NEW_ARRAY(arena, size_t, search->key_count + 1);
    struct evd_sheet_names seen = {};
    for (size_t i = 0; i < search->count; i++) {
        const size_t key = search->keys[i], turn = ++turns[search->rows[i].arm], numbers[] = {key, search->rows[i].arm};
        size_t *first = evd_sheet_numbered_position(search->reader, &seen, numbers, EVD_COUNT_OF(numbers), NULL, 0);
        if (key == 0 || *first != EVD_IMPORTED_NONE) continue;
        *first = i;
        if (first_turns[key] == 0) first_turns[key] = turn;
        if (first_turns[key] != turn) return search->rows[i].row;
    }
    return NULL;
}

static bool is_by_chance(const struct search *search, const struct evd_result_sheet *sheet,
                         const struct evd_sheet_column *column) {
    static struct evd_imported_option options[] = {OPTION("pairs", "Yes, rows with the same value belong together"),
                                                   OPTION("chance", "No, the values match by chance")};
    const struct evd_sheet_row *row = find_reordered(search);
    if (row == NULL) return false;
    const struct evd_imported_question question = {
        .id = evd_sheet_question_id(search->reader, "describedPairs", sheet->name), DOUBT(options, 0)};
    return equals(evd_sheet_ask_at(search->reader, sheet, row, column, question,
                                   ": this column pairs the rows of two arms in another order than they stand in. "
                                   "Does it say which are compared?"),
                  "chance");
}

const size_t *evd_sheet_find_pairs(struct evd_sheet_reader *reader, const struct evd_result_sheet *sheet,
                                   const struct evd_sheet_arm_row *rows, size_t count) {
    struct search search = {.reader = reader,
                            .rows = rows,
                            .count = count,
                            .cells = EVD_NEW_ARRAY(reader->arena, struct cell, count),
                            .latest_run = EVD_NEW_ARRAY(reader->arena, size_t, count),
                            .is_paired = EVD_NEW_ARRAY(reader->arena, bool, count),
                            .keys = EVD_NEW_ARRAY(reader->arena, size_t, count)};
    double *shares = EVD_NEW_ARRAY(reader->arena, double, sheet->column_count), best = 0;
    const struct evd_sheet_column *best_column = NULL;
    for (size_t i = 0; i < sheet->column_count && count > 0; i++) {
        shares[i] = try_column(&search, &sheet->columns[i]);
        if (shares[i] <= best) continue;
        best = shares[i];
        best_column = &sheet->columns[i];
    }
    for (size_t i = 0; i < sheet->column_count; i++)
        if (shares[i] > 0 && shares[i] >= best) pair_by(&search, &sheet->columns[i], NULL);
    const bool *is_open = best > 0 ? find_open_groups(&search) : NULL;
    for (size_t i = 0; i < sheet->column_count; i++)
        if (shares[i] > 0 && shares[i] < best) pair_by(&search, &sheet->columns[i], is_open);
    return is_by_chance(&search, sheet, best_column) ? NULL : number_pairs(&search, sheet);
}
