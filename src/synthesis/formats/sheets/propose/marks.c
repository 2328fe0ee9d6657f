/*
 * Decides which cells are read without their footnote marks, and lists each of them.
 *
 * Headings and roles are found without the marks. After that, a unit gets back what may be a power. Other raised text
 * is in doubt: `Lund 2020ᵃ` may refer to a note, or be another paper than `Lund 2020ᵇ`.
 */
#include "formats/input/superscript.h"
#include "synthesis/formats/sheets/propose/propose.h"

enum { SHOWN_BYTES = 60, MOST_QUOTED_CELLS = 20, ROWS_IN_A_LINE = 40 };

/* Empty if the cell has no mark, or is struck out. */
static struct evd_text marked_text(const struct evd_sheet_row *row, const struct evd_sheet_column *column) {
    const bool has_text = row->marked_texts != NULL && evd_sheet_text(row, column).size_bytes > 0;
    return has_text ? row->marked_texts[column->index] : EVD_TEXT("");
}

static bool asks_to_keep(struct evd_sheet_reader *reader, const struct evd_result_sheet *sheet,
                         const struct evd_sheet_row *row, const struct evd_sheet_column *column) {
    static struct evd_imported_option options[] = {OPTION("marks", "Footnote marks: leave them out"),
                                                   OPTION("keep", "Part of the text: keep it")};
    const struct evd_text shown = evd_text_cut(marked_text(row, column), SHOWN_BYTES);
    const struct evd_imported_question question = {.id = evd_text_print(reader->arena, "raised:" EVD_TEXT_FMT ":%zu",
                                                                        EVD_TEXT_ARG(sheet->name), column->index + 1),
                                                   DOUBT(options, 0),
                                                   .proposal = options[0].value};
    const struct evd_text answer = evd_sheet_ask_at(
        reader, sheet, row, column, question, ": “" EVD_TEXT_FMT "” has raised text. What is such text in this column?",
        EVD_TEXT_ARG(shown));
    return equals(answer, "keep");
}

/* Does the cell hold text other than its heading, a number or a word for a missing value? */
static bool has_words(const struct evd_result_sheet *sheet, size_t at, const struct evd_sheet_column *column) {
    const struct evd_text text = evd_sheet_text(&sheet->rows[at], column);
    return at >= sheet->first_data_row && evd_sheet_cell_parse(text).shape == EVD_SHAPE_TEXT &&
           !evd_text_equal(text, evd_sheet_text(&sheet->rows[sheet->first_data_row - 1], column));
}

/* Does the first mark start with one digit from 2 to 9, as in `inch²` and `m^(2,a)`? */
static bool may_be_power(struct evd_text marked, struct evd_text bare) {
    size_t at = 0;
    while (at < bare.size_bytes && char_at(marked, at) == bare.bytes[at])
        at++;
    while (at > 0 && (char_at(marked, at) & 0xC0) == 0x80)
        at--;
    struct evd_text mark = tail(marked, at);
    if (consume(&mark, "^(")) return span_digits(mark) == 1 && !is_among(mark.bytes[0], "01");
    return is_listed(head(mark, evd_superscript_span_exponent(mark)), "²|³|⁴|⁵|⁶|⁷|⁸|⁹");
}

static void restore_words(struct evd_sheet_reader *reader, struct evd_result_sheet *sheet,
                          const struct evd_sheet_column *column) {
    const struct evd_text chosen = evd_sheet_chosen_meaning(reader, sheet, column);
    const bool is_unit = chosen.size_bytes > 0 ? equals(chosen, "unit") : column->role == EVD_HOLDS_UNIT;
    bool is_asked = false, keeps = false;
    for (size_t at = 0; at < sheet->row_count; at++) {
        struct evd_sheet_row *row = &sheet->rows[at];
        if (marked_text(row, column).size_bytes == 0 || !has_words(sheet, at, column)) continue;
        const bool is_power = is_unit && may_be_power(marked_text(row, column), evd_sheet_text(row, column));
        if (!is_power && !is_asked) {
            keeps = asks_to_keep(reader, sheet, row, column);
            is_asked = true;
        }
        if (!is_power && !keeps) continue;
        row->cells[column->index].text = marked_text(row, column);
        row->marked_texts[column->index] = EVD_TEXT("");
    }
}

static void list_cell(struct evd_sheet_reader *reader, const struct evd_result_sheet *sheet,
                      const struct evd_sheet_row *row, const struct evd_sheet_column *column) {
    const struct evd_text marked = evd_text_cut(marked_text(row, column), SHOWN_BYTES),
                          bare = evd_text_cut(evd_sheet_text(row, column), SHOWN_BYTES),
                          name = evd_sheet_name(reader, column->name);
    const struct evd_text reason = evd_text_print(
        reader->arena,
        "Column %zu (" EVD_TEXT_FMT ") is read without its raised mark: “" EVD_TEXT_FMT "” as “" EVD_TEXT_FMT "”.",
        column->index + 1, EVD_TEXT_ARG(name), EVD_TEXT_ARG(marked), EVD_TEXT_ARG(bare));
    evd_sheet_omit(reader, sheet, row, reason.bytes);
}

/* Lists the rows that were gathered, and empties the buffer. */
static void list_rows(struct evd_sheet_reader *reader, const struct evd_result_sheet *sheet,
                      const struct evd_sheet_column *column, struct evd_buffer *rows) {
    if (rows->size_bytes == 0) return;
    const struct evd_text numbers = evd_buffer_text(rows);
    evd_sheet_omit_column(reader, sheet, column,
                          evd_text_print(reader->arena, "Further rows read without a raised mark: " EVD_TEXT_FMT ".",
                                         EVD_TEXT_ARG(numbers)));
    rows->size_bytes = 0;
}

/* Later cells share lines, so that one column of citations does not fill the list. */
static void list_column(struct evd_sheet_reader *reader, const struct evd_result_sheet *sheet,
                        const struct evd_sheet_column *column) {
    struct evd_buffer rows = {.arena = reader->arena};
    size_t count = 0;
    for (const struct evd_sheet_row *row = sheet->rows; row < sheet->rows + sheet->row_count; row++) {
        if (marked_text(row, column).size_bytes == 0) continue;
        if (count++ < MOST_QUOTED_CELLS) {
            list_cell(reader, sheet, row, column);
            continue;
        }
        evd_buffer_print(&rows, "%s%lld", rows.size_bytes > 0 ? ", " : "", (long long)row->number);
        if ((count - MOST_QUOTED_CELLS) % ROWS_IN_A_LINE == 0) list_rows(reader, sheet, column, &rows);
    }
    list_rows(reader, sheet, column, &rows);
}

void evd_sheet_settle_marks(struct evd_sheet_reader *reader, struct evd_result_sheet *sheet) {
    EACH_COLUMN(column, sheet)
    if (column->heading->drops_mark && evd_holds_number(column->role))
        evd_sheet_omit_column(reader, sheet, column, EVD_TEXT("The heading is read without its raised mark."));
    size_t at = 0;
    while (at < sheet->row_count && sheet->rows[at].marked_texts == NULL)
        at++;
    if (at == sheet->row_count) return;
    EACH_COLUMN(column, sheet) {
        restore_words(reader, sheet, column);
        list_column(reader, sheet, column);
    }
}
