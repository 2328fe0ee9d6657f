/*
 * A recipe has letters and numbers, which mean other cells once somebody inserts a column or a row. So it remembers the
 * headings and the skipped studies that it was made for. They decide no result, but a person is asked if they change.
 */
#include "synthesis/formats/sheets/propose/propose.h"

enum { KEPT_BYTES = 100, MOST_ROWS = 400 };

static struct evd_text kept(struct evd_text text) {
    return text.size_bytes == 0 ? EVD_TEXT("") : strip(evd_text_cut(text, KEPT_BYTES));
}

static struct evd_text label_in(const struct evd_result_sheet *sheet, const struct evd_recipe *recipe, int64_t number) {
    const struct evd_recipe_part *part = evd_recipe_part_of(recipe->slots.of[EVD_HOLDS_STUDY], EVD_PART_COLUMN);
    if (part == NULL) part = evd_recipe_part_of(recipe->slots.of[EVD_HOLDS_AUTHOR], EVD_PART_COLUMN);
    size_t low = sheet->first_data_row, high = sheet->row_count;
    while (low < high) {
        const size_t middle = low + (high - low) / 2;
        if (sheet->rows[middle].number < number)
            low = middle + 1;
        else
            high = middle;
    }
    const bool is_found = low < sheet->row_count && sheet->rows[low].number == number;
    return is_found ? kept(evd_sheet_text(&sheet->rows[low], &sheet->columns[part == NULL ? 0 : part->column]))
                    : EVD_TEXT("");
}

/*
 * A column's heading, numbered as in "Mean (2 of 3)" if others share it. Without the number, an inserted block of
 * columns would go unnoticed.
 */
static struct evd_text heading_of(const struct evd_result_sheet *sheet, const struct evd_sheet_column *own,
                                  struct evd_arena *arena) {
    enum { NUMBERS_BYTES = 20 };
    const struct evd_text heading = kept(own->name);
    size_t place = 0, count = 0;
    EACH_COLUMN(column, sheet) {
        count += evd_text_equal_ignoring_case(kept(column->name), heading);
        if (column == own) place = count;
    }
    if (count == 1) return heading;
    return strip(evd_text_print(arena, EVD_TEXT_FMT " (%zu of %zu)",
                                EVD_TEXT_ARG(evd_text_cut(heading, KEPT_BYTES - NUMBERS_BYTES)), place, count));
}

/* What the recipe's letters and skipped rows are in this table. */
static struct evd_recipe_part present_names(const struct evd_sheet_reader *reader, const struct evd_result_sheet *sheet,
                                            const struct evd_recipe *recipe) {
    enum evd_column_role *slots = EVD_NEW_ARRAY(reader->arena, enum evd_column_role, sheet->column_count);
    struct evd_recipe_part names = {0};
    evd_recipe_mark_columns(recipe, slots);
    for (size_t i = 0; i < recipe->filter_count; i++)
        slots[recipe->filters[i].column] = EVD_HOLDS_EXCLUSION;
    EACH_COLUMN(column, sheet)
    if (slots[column->index] != 0)
        *EVD_SHEET_APPEND(reader, names.map, names.map_count) = (struct evd_recipe_pair){
            evd_column_letter(column->index, reader->arena), heading_of(sheet, column, reader->arena)};
    for (size_t i = 0; i < recipe->skipped_count && i < MOST_ROWS; i++)
        if (i == 0 || recipe->skipped[i] != recipe->skipped[i - 1])
            *EVD_SHEET_APPEND(reader, names.map, names.map_count) =
                (struct evd_recipe_pair){evd_text_print(reader->arena, "%lld", (long long)recipe->skipped[i]),
                                         label_in(sheet, recipe, recipe->skipped[i])};
    return names;
}

/* Does some column have the heading `former`, with or without a suffix such as "(2 of 3)"? */
static bool has_heading(const struct evd_result_sheet *sheet, struct evd_text former) {
    size_t end = former.size_bytes;
    while (end > 0 && former.bytes[end - 1] != '(')
        end--;
    const bool is_numbered = end > 0 && end < former.size_bytes && is_digit(former.bytes[end]);
    const struct evd_text bare = is_numbered ? strip(head(former, end - 1)) : former;
    EACH_COLUMN(column, sheet) {
        const struct evd_text heading = kept(column->name);
        if (former.size_bytes > 0 &&
            (evd_text_equal_ignoring_case(heading, former) || evd_text_equal_ignoring_case(heading, bare)))
            return true;
    }
    return false;
}

/* A heading that was only reworded is a doubt. One that has moved, or another study in a skipped row, stops the import.
 */
static bool is_accepted(struct evd_sheet_reader *reader, const struct evd_recipe *recipe, struct evd_recipe_pair now,
                        struct evd_text former, bool has_moved) {
    static struct evd_imported_option options[] = {OPTION("right", "It is still right")};
    const struct evd_imported_question question = {
        .id = evd_sheet_question_id(reader, "changed", evd_text_print(reader->arena, "%zu", recipe->number + 1)),
        OPTIONS(options),
        .is_doubt = !has_moved};
    const struct evd_text answer =
        evd_sheet_askf(reader, question,
                       "Recipe %zu was made for a file in which %s " EVD_TEXT_FMT " was “" EVD_TEXT_FMT
                       "”. Here it is “" EVD_TEXT_FMT "”. Correct the recipe, or say that it is still right.",
                       recipe->number + 1, is_digit(now.value.bytes[0]) ? "row" : "column", EVD_TEXT_ARG(now.value),
                       EVD_TEXT_ARG(kept(former)), EVD_TEXT_ARG(now.meaning));
    return answer.size_bytes > 0;
}

void evd_sheet_check_made_for(struct evd_sheet_reader *reader, const struct evd_result_sheet *sheet,
                              struct evd_recipe *recipe) {
    const struct evd_recipe_part names = present_names(reader, sheet, recipe),
                                 former = {.map = recipe->made_for, .map_count = recipe->made_for_count};
    for (int wants_moved = 1; wants_moved >= 0; wants_moved--)
        for (size_t i = 0; i < names.map_count; i++) {
            const struct evd_text *was = evd_recipe_mapped(&former, names.map[i].value);
            if (was == NULL || evd_text_equal_ignoring_case(*was, names.map[i].meaning)) continue;
            const bool has_moved = is_digit(names.map[i].value.bytes[0]) || has_heading(sheet, *was);
            if (has_moved == wants_moved && !is_accepted(reader, recipe, names.map[i], *was, has_moved)) return;
        }
    recipe->made_for = names.map;
    recipe->made_for_count = names.map_count;
}
