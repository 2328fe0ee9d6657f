/* Finds numbers such as -99 and 9999 that may stand for a missing value, and asks. */
#include "synthesis/formats/sheets/apply/apply.h"

#include <math.h>

enum { LONGEST_CODE_DIGITS = 9, OUT_OF_LINE = 3 };

/* Without a decimal ".0". Empty unless it is 999, -9, -77, 8888 or the like. */
static struct evd_text code_in(struct evd_text text) {
    const struct evd_text whole = until(text, "."), digits = tail(whole, begins(whole, "-")),
                          decimals = tail(text, whole.size_bytes + 1);
    const char digit[] = {char_at(digits, 0), '\0'};
    const size_t least = !begins(whole, "-") ? 3 : digit[0] == '9' ? 1 : 2;
    const bool is_code = is_among(digit[0], "789") && span(digits, digit) == digits.size_bytes &&
                         digits.size_bytes >= least && digits.size_bytes <= LONGEST_CODE_DIGITS &&
                         span(decimals, "0") == decimals.size_bytes;
    return is_code ? whole : EVD_TEXT("");
}

/* The least and the greatest of a column's other numbers; not numbers if it has none. */
struct extent {
    double least, greatest;
};

static struct extent extent_of(const struct evd_sheet_reader *reader, const struct evd_result_sheet *sheet,
                               const struct evd_sheet_column *column) {
    struct extent extent = {NAN, NAN};
    for (size_t at = sheet->first_data_row; at < sheet->row_count; at++) {
        const struct evd_text text = evd_sheet_text(&sheet->rows[at], column);
        const struct evd_arena_mark mark = evd_arena_mark(reader->arena);
        const double number =
            code_in(text).size_bytes > 0
                ? NAN
                : evd_sheet_double(evd_sheet_plain_number(reader, evd_sheet_cell_parse(text).numbers[0]));
        evd_arena_rewind(reader->arena, mark);
        extent = (struct extent){fmin(extent.least, number), fmax(extent.greatest, number)};
    }
    return extent;
}

static bool is_out_of_line(double code, struct extent others) {
    const double largest = fmax(fabs(others.least), fabs(others.greatest));
    if (code > 0) return code > OUT_OF_LINE * largest;
    return code < -100 || others.least >= 0 || -code > OUT_OF_LINE * largest;
}

static bool stands_for_nothing(struct evd_sheet_reader *reader, const struct evd_sheet_place *place,
                               const struct evd_sheet_column *column, struct evd_text code, struct extent others) {
    static struct evd_imported_option options[] = {OPTION("missing", "A missing value"),
                                                   OPTION("number", "A real number")};
    char name[sizeof "code:-" + LONGEST_CODE_DIGITS];
    (void)snprintf(name, sizeof name, "code:" EVD_TEXT_FMT, EVD_TEXT_ARG(code));
    const struct evd_text id = evd_text_from(name), *asked = evd_sheet_asked(reader, id);
    const double number = evd_sheet_double(code);
    if (asked != NULL && number < -10) return equals(*asked, "missing");
    /* A mean can be -9 and a trial can have 999 participants, in a file that also uses these as codes. */
    if (!is_out_of_line(number, others)) return false;
    if (asked != NULL) return equals(*asked, "missing");
    const struct evd_imported_question question = {.id = evd_text_copy(reader->arena, id),
                                                   DOUBT(options, 1),
                                                   .proposal = number < -10 ? options[0].value : EVD_TEXT("")};
    const struct evd_text answer =
        evd_sheet_ask_at(reader, place->sheet, place->row, column, question,
                         ": " EVD_TEXT_FMT " is unlike the column’s other numbers. What is it?", EVD_TEXT_ARG(code));
    return equals(answer, "missing");
}

void evd_sheet_remove_codes(struct evd_sheet_reader *reader, struct evd_result_sheet *sheet) {
    EACH_COLUMN(column, sheet) {
        struct extent others = {0};
        bool is_measured = false;
        for (size_t at = sheet->first_data_row; at < sheet->row_count && evd_holds_number(column->role); at++) {
            const struct evd_sheet_place place = {.sheet = sheet, .row = &sheet->rows[at]};
            const struct evd_text code = code_in(evd_sheet_text(place.row, column));
            if (code.size_bytes == 0 || place.row->is_filtered) continue;
            if (!is_measured) others = extent_of(reader, sheet, column);
            is_measured = true;
            if (!stands_for_nothing(reader, &place, column, code, others)) continue;
            const struct evd_text reason =
                evd_text_print(reader->arena, EVD_TEXT_FMT " in column %zu stands for a missing value.",
                               EVD_TEXT_ARG(code), column->index + 1);
            evd_sheet_omit(reader, sheet, place.row, reason.bytes);
            place.row->cells[column->index] = (struct evd_table_cell){.text = EVD_TEXT("NR")};
        }
    }
}
