/* Where recipes were sent, they say where the tables are. The headings still name the descriptions and the risks of
 * bias. */
#include "synthesis/formats/sheets/propose/propose.h"

static bool is_in_sheet(const struct evd_sheet_reader *reader, const struct evd_recipe *recipe,
                        const struct evd_result_sheet *table) {
    return evd_text_equal_ignoring_case(table->outer,
                                        recipe->sheet.size_bytes > 0 ? recipe->sheet : reader->first_sheet);
}

/* The index of its first row in the table, or the table's row count. */
static size_t start_of(const struct evd_recipe *recipe, const struct evd_result_sheet *table) {
    size_t at = 0;
    while (at < table->row_count && table->rows[at].number < recipe->first_row)
        at++;
    return at < table->row_count && recipe->last_row != 0 && table->rows[at].number > recipe->last_row
               ? table->row_count
               : at;
}

static bool reads(const struct evd_sheet_reader *reader, const struct evd_recipe *recipe,
                  const struct evd_result_sheet *table) {
    return is_in_sheet(reader, recipe, table) && start_of(recipe, table) < table->row_count;
}

static bool may_be_header(const struct evd_sheet_row *row) {
    return row->filled > 1 && !evd_sheet_has_data(row);
}

/* The index of the header that a recipe starts below, if data stands above that. Otherwise 0. */
static size_t further_header(const struct evd_recipe *recipe, const struct evd_result_sheet *table) {
    size_t header = start_of(recipe, table);
    if (header == table->row_count || header == 0 || !may_be_header(&table->rows[--header])) return 0;
    /* A study without results has no numbers either, but it has a word such as NR or leaves cells empty. */
    for (size_t i = 0; i < table->rows[header].count; i++) {
        const struct evd_text text = table->rows[header].cells[i].text;
        if (text.size_bytes > 0 && evd_sheet_cell_is_missing(text)) return 0;
    }
    if (2 * table->rows[header].filled <= table->rows[header + 1].filled) return 0;
    for (size_t at = 0; at < header; at++)
        if (evd_sheet_has_data(&table->rows[at])) return header;
    return 0;
}

static bool is_data_of_any(const struct evd_sheet_reader *reader, const struct evd_result_sheet *table, size_t at) {
    const int64_t number = table->rows[at].number;
    for (size_t i = 0; i < reader->recipes.count; i++) {
        const struct evd_recipe *recipe = reader->recipes.items[i];
        if (is_in_sheet(reader, recipe, table) && recipe->first_row <= number &&
            (recipe->last_row == 0 || number <= recipe->last_row))
            return true;
    }
    return false;
}

static void split(struct evd_sheet_reader *reader, size_t at, size_t header) {
    (void)EVD_SHEET_APPEND(reader, reader->sheets, reader->sheet_count);
    struct evd_result_sheet *upper = &reader->sheets[at], *lower = upper + 1;
    memmove(lower, upper, (reader->sheet_count - 1 - at) * sizeof *upper);
    header -= upper->rows[header - 1].filled == 1; /* its title */
    upper->row_count = header;
    upper->is_cut_off = true;
    lower->rows += header;
    lower->row_count -= header;
    lower->name = evd_text_print(reader->arena, EVD_TEXT_FMT " (row %lld)",
                                 EVD_TEXT_ARG(upper->outer.size_bytes > 0 ? upper->outer : EVD_TEXT("Table")),
                                 (long long)lower->rows->number);
}

/* The last column that a recipe names, and the member that does. */
struct reach {
    size_t column;
    struct evd_text member;
};

static struct reach reach_of(const struct evd_recipe *recipe, struct evd_arena *arena) {
    struct reach last = {0, EVD_TEXT("slots")};
    for (size_t at = 0; at <= recipe->arm_count; at++)
        for (int role = 0; role < EVD_COLUMN_ROLES; role++) {
            const struct evd_recipe_source source = evd_recipe_slots_at(recipe, at)->of[role];
            const char *slot = evd_role_id((enum evd_column_role)role);
            for (size_t i = 0; i < source.count; i++)
                if (source.parts[i].column > last.column)
                    last = (struct reach){source.parts[i].column,
                                          at == 0 ? evd_text_print(arena, "slots.%s", slot)
                                                  : evd_text_print(arena, "arms[%zu].%s", at - 1, slot)};
        }
    for (size_t i = 0; i < recipe->filter_count; i++)
        if (recipe->filters[i].column > last.column)
            last = (struct reach){recipe->filters[i].column, EVD_TEXT("where")};
    for (size_t i = 0; i < recipe->cell_count; i++)
        if (recipe->cells[i].column > last.column) last = (struct reach){recipe->cells[i].column, EVD_TEXT("cells")};
    return last;
}

static bool fit_tables(struct evd_sheet_reader *reader, const struct evd_recipe *recipe) {
    const struct reach reach = reach_of(recipe, reader->arena);
    const size_t width = reach.column + 1;
    size_t widest = 0;
    bool has_rows = false;
    for (size_t at = 0; at < reader->sheet_count; at++) {
        const struct evd_result_sheet *table = &reader->sheets[at];
        if (is_in_sheet(reader, recipe, table) && table->column_count > widest) widest = table->column_count;
        has_rows |= reads(reader, recipe, table);
    }
    if (widest == 0 || !has_rows)
        return evd_source_fail_recipe(
            reader->source,
            evd_text_print(reader->arena, "recipes[%zu].%s", recipe->number, widest == 0 ? "sheet" : "rows"),
            widest == 0 ? EVD_TEXT("the file has no such sheet, or it is hidden or empty.")
                        : EVD_TEXT("the sheet has nothing there."));
    if (width > widest)
        return evd_source_fail_recipe(
            reader->source, evd_text_print(reader->arena, "recipes[%zu].%s", recipe->number, reach.member.bytes),
            evd_text_print(reader->arena, "column %s is beyond the sheet, which ends at %s.",
                           evd_column_letter(width - 1, reader->arena).bytes,
                           evd_column_letter(widest - 1, reader->arena).bytes));
    for (size_t at = 0; at < reader->sheet_count; at++)
        if (reads(reader, recipe, &reader->sheets[at]) && reader->sheets[at].column_count < width)
            reader->sheets[at].column_count = width;
    return true;
}

void evd_sheet_split_for_recipes(struct evd_sheet_reader *reader) {
    const struct evd_recipes recipes = reader->recipes;
    if (reader->sheet_count > 0) reader->first_sheet = reader->sheets->outer;
    for (size_t i = 0; i < recipes.count; i++)
        for (size_t at = 0; at < reader->sheet_count; at++) {
            const struct evd_result_sheet *table = &reader->sheets[at];
            struct evd_header_rows found;
            const size_t header =
                is_in_sheet(reader, recipes.items[i], table) ? further_header(recipes.items[i], table) : 0;
            if (header == 0 || is_data_of_any(reader, table, header) ||
                (evd_sheet_find_header(reader, table, &found) && header <= found.last))
                continue;
            split(reader, at, header);
            break;
        }
    for (size_t i = 0; i < recipes.count && fit_tables(reader, recipes.items[i]);)
        i++;
}

struct evd_recipes evd_sheet_sent_recipes(struct evd_sheet_reader *reader, const struct evd_result_sheet *sheet) {
    struct evd_recipes recipes = {0};
    for (size_t i = 0; i < reader->recipes.count; i++)
        if (reads(reader, reader->recipes.items[i], sheet))
            *EVD_SHEET_APPEND(reader, recipes.items, recipes.count) = reader->recipes.items[i];
    return recipes;
}

/* For a table whose first row is data. */
static void add_empty_header(const struct evd_sheet_reader *reader, struct evd_result_sheet *sheet) {
    struct evd_sheet_row *rows = EVD_NEW_ARRAY(reader->arena, struct evd_sheet_row, sheet->row_count + 1);
    rows->count = sheet->column_count;
    rows->cells = EVD_NEW_ARRAY(reader->arena, struct evd_table_cell, rows->count);
    for (size_t i = 0; i < rows->count; i++)
        rows->cells[i].text = EVD_TEXT("");
    memcpy(rows + 1, sheet->rows, sheet->row_count++ * sizeof *rows);
    sheet->rows = rows;
}

/* The header that the headings show, unless it would take a row of data from the recipes. Otherwise the row above them.
 */
static struct evd_header_rows header_above(const struct evd_sheet_reader *reader, struct evd_result_sheet *sheet,
                                           size_t start) {
    struct evd_header_rows found;
    bool fits = evd_sheet_find_header(reader, sheet, &found);
    for (size_t at = start; fits && at <= found.last; at++)
        fits = !evd_sheet_has_data(&sheet->rows[at]);
    if (fits) return found;
    size_t first = 0;
    while (first + 1 < sheet->row_count && sheet->rows[first].filled < 2 &&
           (first < start || !evd_sheet_has_data(&sheet->rows[first])))
        first++;
    if (first + 1 == sheet->row_count || (first >= start && !may_be_header(&sheet->rows[first]))) {
        add_empty_header(reader, sheet);
        return (struct evd_header_rows){0, 0};
    }
    size_t last = first;
    for (size_t at = first + 1; at < start && !evd_sheet_has_data(&sheet->rows[at]); at++)
        if (sheet->rows[at].filled > 1) last = at;
    return (struct evd_header_rows){last, last};
}

static void take_slots(struct evd_result_sheet *sheet, const enum evd_column_role *slots) {
    EACH_COLUMN(column, sheet) {
        if (slots[column->index] != 0)
            column->role = slots[column->index];
        else if (evd_role_is_slot(column->role))
            column->role = EVD_HOLDS_CHARACTERISTIC;
    }
}

void evd_sheet_lay_out_for(struct evd_sheet_reader *reader, struct evd_result_sheet *sheet,
                           struct evd_recipes recipes) {
    enum evd_column_role *slots = EVD_NEW_ARRAY(reader->arena, enum evd_column_role, sheet->column_count);
    size_t start = sheet->row_count;
    for (size_t i = 0; i < recipes.count; i++) {
        if (start_of(recipes.items[i], sheet) < start) start = start_of(recipes.items[i], sheet);
        evd_recipe_mark_columns(recipes.items[i], slots);
    }
    sheet->recipe = recipes.items[0];
    evd_sheet_take_header(reader, sheet, header_above(reader, sheet, start), slots);
    EACH_COLUMN(column, sheet)
    column->role = evd_sheet_role_of(reader, sheet, column);
    take_slots(sheet, slots);
    evd_sheet_find_bias(reader, sheet);
    evd_sheet_leave_out_keys(reader, sheet);
    evd_sheet_ignore_spare_columns(reader, sheet);
    evd_sheet_apply_choices(reader, sheet);
    take_slots(sheet, slots);
    evd_sheet_settle_marks(reader, sheet);
    EACH_COLUMN(column, sheet) {
        column->is_chosen |= slots[column->index] != 0;
        column->is_unclear = false;
        if (evd_holds_value(slots[column->index]) && column->filled == 0)
            evd_sheet_omit_column(reader, sheet, column,
                                  EVD_TEXT("A recipe takes its results from this column, which is empty."));
        sheet->has_bias |= column->role == EVD_HOLDS_BIAS_DOMAIN || column->role == EVD_HOLDS_BIAS_OVERALL;
    }
    for (size_t i = 0; i < recipes.count; i++) {
        const struct evd_recipe_source measures = recipes.items[i]->slots.of[EVD_HOLDS_MEASURE];
        for (size_t at = 0; at < measures.count; at++)
            if (measures.parts[at].kind == EVD_PART_COLUMN) evd_sheet_map_measures(reader, sheet, &measures.parts[at]);
    }
}

bool evd_sheet_seems_to_have_results(struct evd_sheet_reader *reader, const struct evd_result_sheet *sheet,
                                     struct evd_header_rows header) {
    struct evd_result_sheet copy = *sheet;
    copy.rows = evd_arena_copy(reader->arena, sheet->rows, sheet->row_count * sizeof *sheet->rows);
    reader->is_silent = true;
    evd_sheet_take_header(reader, &copy, header, NULL);
    evd_sheet_assign_roles(reader, &copy);
    evd_sheet_group_columns(reader, &copy);
    reader->is_silent = false;
    const bool has_too_many = reader->source->failed;
    reader->source->failed = false;
    return copy.draft_count > 0 || has_too_many;
}
