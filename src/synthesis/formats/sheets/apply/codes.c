/* Finds numbers such as -99 and 9999 that may stand for a missing value, and asks. */
#include "synthesis/formats/sheets/apply/apply.h"

#include "evidenced/domain/forms/missing_code.h"

#include <math.h>

static struct evd_number_extent extent_of(const struct evd_sheet_reader *reader, const struct evd_result_sheet *sheet,
                                          const struct evd_sheet_column *column) {
    struct evd_number_extent extent = {NAN, NAN};
    for (size_t at = sheet->first_data_row; at < sheet->row_count; at++) {
        const struct evd_text text = evd_sheet_text(&sheet->rows[at], column);
        const struct evd_arena_mark mark = evd_arena_mark(reader->arena);
        const double number =
            evd_missing_code_in(text) != 0
                ? NAN
                : evd_sheet_double(evd_sheet_plain_number(reader, evd_sheet_cell_parse(text).numbers[0]));
        evd_arena_rewind(reader->arena, mark);
        extent = (struct evd_number_extent){fmin(extent.least, number), fmax(extent.greatest, number)};
    }
    return extent;
}

static bool is_answered(const struct evd_sheet_reader *reader, struct evd_text id) {
    for (size_t i = 0; i < reader->file->choice_count; i++)
        if (evd_text_equal_ignoring_case(strip(reader->file->choices[i].id), id)) return true;
    return false;
}

static struct evd_text question_id(struct evd_sheet_reader *reader, const struct evd_result_sheet *sheet,
                                   const struct evd_sheet_column *column, int64_t code) {
    const struct evd_missing_code_ids ids = evd_missing_code_ids_of(code, sheet->name, column->index, reader->arena);
    return is_answered(reader, ids.general) && !is_answered(reader, ids.own) ? ids.general : ids.own;
}

static bool stands_for_nothing(struct evd_sheet_reader *reader, const struct evd_sheet_place *place,
                               const struct evd_sheet_column *column, int64_t code, struct evd_number_extent others) {
    static struct evd_imported_option options[] = {OPTION("missing", "A missing value"),
                                                   OPTION("number", "A real number")};
    const struct evd_text id = question_id(reader, place->sheet, column, code), *asked = evd_sheet_asked(reader, id);
    if (!evd_missing_code_takes_answer(code, others)) return false;
    if (asked != NULL) return equals(*asked, "missing");
    /* A later column may be the one that raises the question. */
    if (!evd_missing_code_is_doubtful(code, others))
        return evd_text_equal_ignoring_case(evd_sheet_choice(reader, id), options[0].value);
    const struct evd_imported_question question = {
        .id = id, DOUBT(options, 1), .proposal = evd_missing_code_is_rare(code) ? options[0].value : EVD_TEXT("")};
    const struct evd_text answer =
        evd_sheet_ask_at(reader, place->sheet, place->row, column, question,
                         ": %lld is unlike the column’s other numbers. What is it?", (long long)code);
    return equals(answer, "missing");
}

void evd_sheet_remove_codes(struct evd_sheet_reader *reader, struct evd_result_sheet *sheet) {
    EACH_COLUMN(column, sheet) {
        struct evd_number_extent others = {0};
        bool is_measured = false;
        for (size_t at = sheet->first_data_row; at < sheet->row_count && evd_holds_number(column->role); at++) {
            const struct evd_sheet_place place = {.sheet = sheet, .row = &sheet->rows[at]};
            const int64_t code = evd_missing_code_in(evd_sheet_text(place.row, column));
            if (code == 0 || place.row->is_filtered) continue;
            if (!is_measured) others = extent_of(reader, sheet, column);
            is_measured = true;
            if (!stands_for_nothing(reader, &place, column, code, others)) continue;
            const struct evd_text reason = evd_text_print(
                reader->arena, "%lld in column %zu stands for a missing value.", (long long)code, column->index + 1);
            evd_sheet_omit(reader, sheet, place.row, reason.bytes);
            place.row->cells[column->index] = (struct evd_table_cell){.text = EVD_TEXT("NR")};
        }
    }
}
