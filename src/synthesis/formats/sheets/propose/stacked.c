/* Tables that stand below each other in one sheet, each with its own headings and perhaps a title. */
#include "synthesis/formats/sheets/propose/propose.h"

enum { MOST_TABLES = 100, MOST_TRIED_ROWS = 1000, MOST_UPPER_ROWS = 2, SEARCHED_ROWS = 4 };

/* Indexes of rows: its title if it has one, its first row of headings, and the one that names the studies. */
struct table {
    size_t start, headings, studies;
};

static bool follows_gap(const struct evd_result_sheet *sheet, size_t at) {
    return at == 0 || sheet->rows[at - 1].number + 1 < sheet->rows[at].number;
}

/* A lone text directly below one table, and apart from the next, is a note. */
static bool has_title(const struct evd_result_sheet *sheet, size_t headings) {
    return headings > 0 && sheet->rows[headings - 1].filled == 1 && !evd_sheet_has_data(&sheet->rows[headings - 1]) &&
           (follows_gap(sheet, headings - 1) || !follows_gap(sheet, headings));
}

/* Upper headings leave the column of studies empty. */
static bool is_upper_row(const struct evd_sheet_row *row) {
    return row->filled > 1 && row->cells[0].text.size_bytes == 0 && !evd_sheet_has_data(row);
}

static struct table table_at(const struct evd_result_sheet *sheet, size_t studies) {
    size_t headings = studies;
    while (studies - headings < MOST_UPPER_ROWS && !follows_gap(sheet, headings) &&
           is_upper_row(&sheet->rows[headings - 1]))
        headings--;
    return (struct table){.start = headings - has_title(sheet, headings), .headings = headings, .studies = studies};
}

/* The first row with data shortly below the headings, or 0. */
static size_t first_data_row(const struct evd_result_sheet *sheet, size_t studies) {
    for (size_t at = studies + 1; at < sheet->row_count && at <= studies + SEARCHED_ROWS; at++)
        if (evd_sheet_has_data(&sheet->rows[at])) return at;
    return 0;
}

static size_t find_tables(const struct evd_sheet_reader *reader, const struct evd_result_sheet *sheet,
                          struct table ret_tables[MOST_TABLES]) {
    size_t count = 0;
    for (size_t at = 0, tried = 0; at < sheet->row_count && count < MOST_TABLES && tried < MOST_TRIED_ROWS; at++) {
        if (evd_sheet_has_data(&sheet->rows[at])) continue;
        tried++;
        const size_t data = evd_sheet_is_header(&sheet->rows[at], reader->arena) ? first_data_row(sheet, at) : 0;
        if (data == 0) continue;
        ret_tables[count++] = table_at(sheet, at);
        at = data;
    }
    return count;
}

static bool have_same_headings(const struct evd_result_sheet *sheet, struct table a, struct table b) {
    bool is_same = a.studies - a.headings == b.studies - b.headings;
    for (size_t i = 0; is_same && a.headings + i <= a.studies; i++)
        is_same = evd_sheet_rows_are_same(&sheet->rows[a.headings + i], &sheet->rows[b.headings + i]);
    return is_same;
}

/*
 * The name of one of a sheet's stacked tables. It must differ from all earlier names, because it is part of the
 * questions' ids.
 */
static struct evd_text name_of(const struct evd_sheet_reader *reader, const struct evd_result_sheet *sheet,
                               struct table table, size_t number) {
    const struct evd_sheet_row *row = &sheet->rows[table.start];
    struct evd_text name =
        table.start < table.headings ? evd_sheet_name(reader, row->cells[row->count - 1].text) : EVD_TEXT("");
    if (name.size_bytes == 0 && number == 1 && sheet->name.size_bytes > 0) return sheet->name;
    const struct evd_text outer = sheet->name.size_bytes > 0 ? sheet->name : EVD_TEXT("Table");
    if (name.size_bytes == 0) name = evd_text_print(reader->arena, EVD_TEXT_FMT " (%zu)", EVD_TEXT_ARG(outer), number);
    bool is_taken = false;
    for (size_t i = 0; i < reader->sheet_count; i++)
        is_taken |= evd_text_equal_ignoring_case(reader->sheets[i].name, name);
    return is_taken ? evd_text_print(reader->arena, EVD_TEXT_FMT " (" EVD_TEXT_FMT " %zu)", EVD_TEXT_ARG(name),
                                     EVD_TEXT_ARG(outer), number)
                    : name;
}

size_t evd_sheet_add_tables(struct evd_sheet_reader *reader, const struct evd_result_sheet *sheet,
                            size_t spare_columns) {
    struct table tables[MOST_TABLES];
    const size_t count = find_tables(reader, sheet, tables);
    bool differ = false;
    for (size_t i = 1; i < count; i++)
        differ |= !have_same_headings(sheet, tables[0], tables[i]);
    if (!differ || (count - 1) * sheet->column_count > spare_columns) {
        *EVD_SHEET_APPEND(reader, reader->sheets, reader->sheet_count) = *sheet;
        return 0;
    }
    for (size_t i = 0; i < count; i++) {
        const size_t start = i == 0 ? 0 : tables[i].start, end = i + 1 < count ? tables[i + 1].start : sheet->row_count;
        struct evd_result_sheet part = {.name = name_of(reader, sheet, tables[i], i + 1),
                                        .outer = sheet->outer,
                                        .is_cut_off = i + 1 < count,
                                        .is_hidden = sheet->is_hidden,
                                        .rows = sheet->rows + start,
                                        .row_count = end - start};
        for (size_t at = 0; at < part.row_count; at++)
            if (part.rows[at].count > part.column_count) part.column_count = part.rows[at].count;
        *EVD_SHEET_APPEND(reader, reader->sheets, reader->sheet_count) = part;
    }
    return (count - 1) * sheet->column_count;
}

void evd_sheet_lower_title(struct evd_result_sheet *sheet, size_t first_header_row) {
    struct evd_sheet_row *headings = &sheet->rows[first_header_row];
    if (!has_title(sheet, first_header_row) || sheet->rows[sheet->first_data_row].filled == 1) return;
    size_t at = sheet->first_data_row;
    while (at < sheet->row_count && !(evd_sheet_rows_are_same(&sheet->rows[at], headings) && has_title(sheet, at)))
        at++;
    if (at == sheet->row_count) return;
    const struct evd_sheet_row title = headings[-1];
    memmove(headings - 1, headings, (sheet->first_data_row - first_header_row) * sizeof *headings);
    sheet->rows[--sheet->first_data_row] = title;
}
