/* Two columns with one meaning, of which only one can be used. A person is asked which. */
#include "synthesis/formats/sheets/propose/propose.h"

static bool have_same_cells(const struct evd_result_sheet *sheet, const struct evd_sheet_column *a,
                            const struct evd_sheet_column *b) {
    for (size_t at = sheet->first_data_row; at < sheet->row_count; at++)
        if (!evd_text_equal(evd_sheet_text(&sheet->rows[at], a), evd_sheet_text(&sheet->rows[at], b))) return false;
    return true;
}

bool evd_sheet_prefers_rival(struct evd_sheet_reader *reader, const struct evd_result_sheet *sheet,
                             const struct evd_sheet_column *used, const struct evd_sheet_column *rival) {
    if (rival->filled == 0 || have_same_cells(sheet, used, rival)) return false;
    const bool is_first = used->index < rival->index;
    const struct evd_sheet_column *const pair[] = {is_first ? used : rival, is_first ? rival : used};
    struct evd_imported_option *options = EVD_NEW_ARRAY(reader->arena, struct evd_imported_option, 2);
    for (size_t i = 0; i < 2; i++)
        options[i] = (struct evd_imported_option){evd_text_from(i == 0 ? "first" : "second"),
                                                  evd_sheet_where(reader, sheet, NULL, pair[i])};
    const struct evd_imported_question question = {
        .id = evd_text_print(reader->arena, EVD_TEXT_FMT ":%zu:%zu",
                             EVD_TEXT_ARG(evd_sheet_question_id(reader, "which", sheet->name)), pair[0]->index + 1,
                             pair[1]->index + 1),
        .options = options,
        .option_count = 2,
        .answer = options[!is_first].value,
        .is_doubt = true};
    const struct evd_text answer =
        evd_sheet_askf(reader, question, EVD_TEXT_FMT " and " EVD_TEXT_FMT " both mean “%s”. Which one is used?",
                       EVD_TEXT_ARG(options[0].label), EVD_TEXT_ARG(options[1].label), evd_role_label(used->role));
    return evd_text_equal(answer, options[is_first].value);
}

/* The others are joined, or each column has an effect of its own. */
static bool takes_one_column(enum evd_column_role role) {
    return (role >= EVD_HOLDS_STUDY && role <= EVD_HOLDS_ICC) || role == EVD_HOLDS_DIRECTION ||
           (role >= EVD_HOLDS_MEASURE && role <= EVD_HOLDS_IS_CONTROL) || role == EVD_HOLDS_BIAS_OVERALL ||
           role == EVD_HOLDS_ARM;
}

/* The loser of two describes the study. */
static void compete(struct evd_sheet_reader *reader, const struct evd_result_sheet *sheet,
                    struct evd_sheet_column **used, struct evd_sheet_column *column) {
    struct evd_sheet_column *loser = column;
    if (*used == NULL || evd_sheet_prefers_rival(reader, sheet, *used, column)) {
        loser = *used;
        *used = column;
    }
    if (loser != NULL) loser->role = EVD_HOLDS_CHARACTERISTIC;
}

/* The year is part of a study's name, and a sheet may also have the year in which the study was done. */
static void settle_guessed_years(struct evd_sheet_reader *reader, struct evd_result_sheet *sheet) {
    struct evd_sheet_column *used = NULL;
    EACH_COLUMN(column, sheet) {
        if (column->group == 0 && column->role == EVD_HOLDS_YEAR) compete(reader, sheet, &used, column);
    }
}

void evd_sheet_settle_chosen_columns(struct evd_sheet_reader *reader, struct evd_result_sheet *sheet) {
    struct evd_sheet_column *used[EVD_COLUMN_ROLES] = {NULL};
    EACH_COLUMN(column, sheet) {
        if (!column->is_chosen || column->group != 0 || !takes_one_column(column->role)) continue;
        compete(reader, sheet, &used[column->role], column);
    }
    EACH_COLUMN(column, sheet)
    if (!column->is_chosen && column->group == 0 && used[column->role] != NULL && column->role != EVD_HOLDS_ARM)
        column->role = EVD_HOLDS_CHARACTERISTIC;
    settle_guessed_years(reader, sheet);
}
