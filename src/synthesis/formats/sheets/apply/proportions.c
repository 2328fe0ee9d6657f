/* A proportion and its sample's size give the number of events. */
#include "synthesis/formats/sheets/apply/apply.h"

#include <math.h>

enum { PERCENT = 100 };

/* The largest number in the column. All rows count, so that a filter does not change how the column is read. */
static double largest_in(const struct evd_sheet_reader *reader, const struct evd_result_sheet *sheet,
                         struct evd_sheet_column *column) {
    if (column->largest != 0) return column->largest;
    column->largest = -1;
    for (size_t at = sheet->first_data_row; at < sheet->row_count; at++) {
        const struct evd_arena_mark mark = evd_arena_mark(reader->arena);
        const double number =
            evd_sheet_double(evd_sheet_plain_number(reader, evd_sheet_text(&sheet->rows[at], column)));
        evd_arena_rewind(reader->arena, mark);
        if (number > 0) column->largest = fmax(column->largest, number);
    }
    return column->largest;
}

/* What stands for everybody: 1 or 100. 0 while the question is open. A rare disease has percentages below 1. */
static double whole_of(struct evd_sheet_reader *reader, const struct evd_sheet_place *place,
                       struct evd_sheet_column *column, struct evd_text outcome) {
    static struct evd_imported_option options[] = {OPTION("fraction", "Fractions: 0.5 is half"),
                                                   OPTION("percent", "Percentages: 50 is half")};
    if (ends(evd_sheet_text(place->row, column), "%")) return PERCENT;
    const size_t likely = largest_in(reader, place->sheet, column) > 1;
    const struct evd_imported_question question = {.id = evd_sheet_question_id(reader, "proportion", outcome),
                                                   DOUBT(options, likely),
                                                   .outcome = outcome,
                                                   .proposal = options[likely].value};
    const struct evd_text answer =
        evd_sheet_askf(reader, question, EVD_TEXT_FMT ": what are its proportions?", EVD_TEXT_ARG(outcome));
    return answer.size_bytes == 0 ? 0 : equals(answer, "percent") ? PERCENT : 1;
}

bool evd_sheet_count_proportion(struct evd_sheet_reader *reader, const struct evd_sheet_place *place,
                                struct evd_text outcome, struct evd_sheet_numbers *numbers) {
    const struct evd_sheet_column *column = numbers->from[EVD_HOLDS_PROPORTION];
    if (column == NULL || numbers->from[EVD_HOLDS_EVENTS] != NULL) return true;
    const double whole = whole_of(reader, place, &place->sheet->columns[column->index], outcome),
                 proportion = evd_sheet_double(numbers->of[EVD_HOLDS_PROPORTION]),
                 size = evd_sheet_double(numbers->of[EVD_HOLDS_PARTICIPANTS]);
    if (whole == 0) return false;
    if (proportion < 0 || proportion > whole) {
        evd_sheet_reject(reader, place, column, whole == 1 ? "is not between 0 and 1" : "is not between 0 and 100");
        return false;
    }
    if (isnan(size)) return true;
    numbers->of[EVD_HOLDS_EVENTS] = evd_text_print(reader->arena, "%.0f", fabs(proportion) / whole * size);
    numbers->from[EVD_HOLDS_EVENTS] = column;
    return true;
}
