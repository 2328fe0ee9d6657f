/* What a workbook shows beside its cells' texts. A hidden or struck-out row may be withdrawn, or only out of the way.
 */
#include "synthesis/formats/sheets/sheets.h"

typedef bool row_test(const struct evd_sheet_row *row);

static bool is_hidden(const struct evd_sheet_row *row) {
    return row->is_hidden;
}

static size_t count_struck(const struct evd_sheet_row *row) {
    size_t count = 0;
    for (size_t i = 0; i < row->count; i++)
        count += row->cells[i].formatting.is_struck;
    return count;
}

static bool has_struck_cell(const struct evd_sheet_row *row) {
    return count_struck(row) > 0;
}

/* People strike out a whole row, or only the name that starts it. */
static bool is_struck(const struct evd_sheet_row *row, const bool *names_study) {
    for (size_t i = 0; i < row->count; i++)
        if (row->cells[i].formatting.is_struck && (i == 0 || names_study[i])) return true;
    return 2 * count_struck(row) > row->filled;
}

struct doubt {
    const char *topic, *wording, *proposal;
    row_test *concerns;
};

static bool is_left_out(struct evd_sheet_reader *reader, const struct evd_result_sheet *sheet, struct doubt doubt) {
    static struct evd_imported_option options[] = {OPTION("keep", "Read them like the others"),
                                                   OPTION("skip", "Leave them out")};
    const struct evd_sheet_row *first = NULL;
    size_t count = 0;
    for (size_t at = sheet->first_data_row; at < sheet->row_count; at++)
        if (doubt.concerns(&sheet->rows[at]) && count++ == 0) first = &sheet->rows[at];
    if (count == 0) return false;
    const struct evd_text more =
        count == 1 ? EVD_TEXT("") : evd_text_print(reader->arena, " Further such rows: %zu.", count - 1);
    const struct evd_imported_question question = {.id = evd_sheet_question_id(reader, doubt.topic, sheet->name),
                                                   DOUBT(options, 0),
                                                   .proposal = evd_text_from(doubt.proposal)};
    const struct evd_text answer = evd_sheet_ask_at(
        reader, sheet, first, NULL, question, " %s." EVD_TEXT_FMT " Do they count?", doubt.wording, EVD_TEXT_ARG(more));
    return equals(answer, "skip");
}

static void omit_cell(struct evd_sheet_reader *reader, const struct evd_result_sheet *sheet,
                      const struct evd_sheet_row *row, size_t column, const char *problem) {
    const struct evd_text name = evd_sheet_name(reader, sheet->columns[column].name);
    const struct evd_text reason =
        evd_text_print(reader->arena, "Column %zu (" EVD_TEXT_FMT ") %s.", column + 1, EVD_TEXT_ARG(name), problem);
    evd_sheet_omit(reader, sheet, row, reason.bytes);
}

/* NULL if nothing was lost. */
static const char *loss_of(const struct evd_table_cell *cell, bool skips_struck) {
    if (cell->formatting.lacks_value) return "has a formula without a saved value. Save the file in Excel or Calc";
    if (cell->formatting.is_struck && skips_struck) return "is struck out";
    if (cell->formatting.had_struck_part) return "is read without the part that is struck out";
    return NULL;
}

/* `listed` counts by column, so that one column of formulas does not fill the list. */
static void clean_row(struct evd_sheet_reader *reader, const struct evd_result_sheet *sheet, struct evd_sheet_row *row,
                      bool skips_struck, size_t *listed) {
    enum { MOST_LISTED = 20 };
    for (size_t i = 0; i < row->count; i++) {
        struct evd_table_cell *cell = &row->cells[i];
        const char *loss = loss_of(cell, skips_struck);
        if (loss == NULL) continue;
        if (listed[i] <= MOST_LISTED)
            omit_cell(reader, sheet, row, i,
                      listed[i]++ < MOST_LISTED ? loss : "has more such cells from here on, which are not listed");
        if (!cell->formatting.is_struck || !skips_struck) continue;
        cell->text = EVD_TEXT("");
        row->filled--;
    }
}

void evd_sheet_apply_formatting(struct evd_sheet_reader *reader, struct evd_result_sheet *sheet,
                                const bool *names_study) {
    if (!equals(reader->review.format, "xlsx") ||
        equals(evd_sheet_choice(reader, evd_sheet_question_id(reader, "sheet", sheet->name)), "ignore"))
        return;
    const bool skips_hidden =
        is_left_out(reader, sheet,
                    (struct doubt){.topic = "hidden", .wording = "is hidden", .proposal = "", .concerns = is_hidden});
    const bool skips_struck = is_left_out(reader, sheet,
                                          (struct doubt){.topic = "struck",
                                                         .wording = "has cells that are struck out",
                                                         .proposal = "skip",
                                                         .concerns = has_struck_cell});
    size_t *listed = EVD_NEW_ARRAY(reader->arena, size_t, sheet->column_count), kept = sheet->first_data_row;
    for (size_t at = kept; at < sheet->row_count; at++) {
        struct evd_sheet_row *row = &sheet->rows[at];
        if (skips_hidden && row->is_hidden) {
            evd_sheet_omit(reader, sheet, row, "The row is hidden.");
        } else if (skips_struck && is_struck(row, names_study)) {
            evd_sheet_omit(reader, sheet, row, "The row is struck out.");
        } else {
            clean_row(reader, sheet, row, skips_struck, listed);
            sheet->rows[kept++] = *row;
        }
    }
    sheet->row_count = kept;
}
