/*
 * Recognises filler in tables that programs such as RevMan export: zeros in unused cells, and totals above their rows.
 */
#include "synthesis/formats/sheets/apply/apply.h"

#include "evidenced/base/array.h"

static bool is_zero(struct evd_text text) {
    return text.size_bytes > 0 && span(text, "0.,") == text.size_bytes && contains(text, "0");
}

/* Beside counts, a mean of 0 with an SD of 0 in every arm was never measured. */
static void clear_zeros(const struct evd_sheet_block *block, struct evd_sheet_row *row) {
    static const enum evd_column_role roles[] = {EVD_HOLDS_MEAN, EVD_HOLDS_SD};
    for (size_t group = 0; group <= block->group_count; group++) {
        const struct evd_sheet_column *const *columns = block->columns[group];
        if (columns[EVD_HOLDS_MEAN] != NULL &&
            (columns[EVD_HOLDS_EVENTS] == NULL || !is_zero(evd_sheet_text(row, columns[EVD_HOLDS_MEAN])) ||
             !is_zero(evd_sheet_text(row, columns[EVD_HOLDS_SD]))))
            return;
    }
    for (size_t group = 0; group <= block->group_count; group++)
        for (size_t i = 0; i < EVD_COUNT_OF(roles) && block->columns[group][EVD_HOLDS_MEAN] != NULL; i++)
            row->cells[block->columns[group][roles[i]]->index].text = EVD_TEXT("");
}

/* A row without a name continues a study, and one with a year is a study. */
static bool has_undated_name(const struct evd_result_sheet *sheet, const struct evd_sheet_row *row) {
    const struct evd_sheet_column *study = sheet->by_role[EVD_HOLDS_STUDY];
    const struct evd_text name = evd_sheet_text(row, study != NULL ? study : sheet->by_role[EVD_HOLDS_AUTHOR]);
    return name.size_bytes > 0 && span_digits(tail(name, find_any(name, "12"))) != strlen("2020") &&
           evd_sheet_text(row, sheet->by_role[EVD_HOLDS_YEAR]).size_bytes == 0;
}

/* The sizes alone can add up by chance, as 40 does above 20 and 20. */
static bool has_events(const struct evd_sheet_place *place) {
    for (size_t i = 0; i < place->row->count; i++)
        if (place->sheet->columns[i].role == EVD_HOLDS_EVENTS && place->row->cells[i].text.size_bytes > 0) return true;
    return false;
}

static bool is_taken_as_total(struct evd_sheet_reader *reader, const struct evd_sheet_place *place) {
    static struct evd_imported_option options[] = {OPTION("total", "Totals: leave them out"),
                                                   OPTION("data", "Studies of their own")};
    const struct evd_imported_question question = {.id = evd_sheet_question_id(reader, "totals", place->sheet->name),
                                                   DOUBT(options, 1),
                                                   .proposal = has_events(place) ? options[0].value : EVD_TEXT("")};
    const struct evd_text answer = evd_sheet_ask_at(reader, place->sheet, place->row, NULL, question,
                                                    ": its counts are the sums of the rows below. What are such rows?");
    return equals(answer, "total");
}

/* From the last row up. A subtotal covers the rows down to the next one, and a total those of several subtotals. */
static bool *find_totals(struct evd_sheet_reader *reader, struct evd_result_sheet *sheet) {
    bool *is_total = EVD_NEW_ARRAY(reader->arena, bool, sheet->row_count);
    struct evd_sheet_sums all = evd_sheet_sums_new(reader, sheet), section = evd_sheet_sums_new(reader, sheet);
    for (size_t at = sheet->row_count; at-- > sheet->first_data_row;) {
        const struct evd_sheet_place place = {.sheet = sheet, .row = &sheet->rows[at]};
        const bool may_be_total = has_undated_name(sheet, place.row);
        const bool ends_section = may_be_total && evd_sheet_sums_match(&section, &place);
        const bool ends_all = may_be_total && !ends_section && evd_sheet_sums_match(&all, &place);
        is_total[at] = ends_section || ends_all;
        if (is_total[at]) evd_sheet_sums_clear(&section, sheet);
        if (ends_all) evd_sheet_sums_clear(&all, sheet);
        if (is_total[at] || place.row->filled == 1) continue;
        evd_sheet_sums_add(&all, &place);
        evd_sheet_sums_add(&section, &place);
    }
    return is_total;
}

void evd_sheet_remove_fillers(struct evd_sheet_reader *reader, struct evd_result_sheet *sheet) {
    if (sheet->block_count == 0) return;
    const bool *is_total = find_totals(reader, sheet);
    size_t kept = sheet->first_data_row;
    for (size_t at = kept; at < sheet->row_count; at++) {
        struct evd_sheet_row *row = &sheet->rows[at];
        if (is_total[at] && !row->is_filtered &&
            is_taken_as_total(reader, &(struct evd_sheet_place){.sheet = sheet, .row = row})) {
            evd_sheet_omit(reader, sheet, row, "The row is a total of the rows below.");
            continue;
        }
        for (size_t i = 0; i < sheet->block_count; i++)
            clear_zeros(&sheet->blocks[i], row);
        sheet->rows[kept++] = *row;
    }
    sheet->row_count = kept;
}
