/* Rows such as "Lund 2020 left knee" and "Lund 2020 right knee" would count as two studies, and may be one. */
#include "synthesis/formats/sheets/apply/apply.h"

#include <assert.h>

enum { YEAR_DIGITS = 4 };

struct parts {
    struct evd_text stem, suffix;
};

/* The suffix starts with a word after the year. A single letter, as in "Lund 2020 b", names another paper. */
static struct parts split_label(struct evd_text label) {
    const size_t year = find_any(label, "0123456789");
    struct evd_text rest = tail(label, year);
    const struct parts whole = {.stem = label, .suffix = EVD_TEXT("")};
    if (year == 0 || span_digits(rest) != YEAR_DIGITS || !(begins(rest, "19") || begins(rest, "20"))) return whole;
    rest = tail(rest, YEAR_DIGITS);
    if (span_letters(rest) == 1) rest = tail(rest, 1);
    if (begins(rest, ")")) rest = tail(rest, 1);
    struct evd_text suffix = tail(rest, span(rest, " ,:_-"));
    if (begins(suffix, "(") && ends(suffix, ")")) suffix = tail(head(suffix, suffix.size_bytes - 1), 1);
    if (suffix.size_bytes < 2 || suffix.size_bytes == rest.size_bytes || span_letters(suffix) == 0) return whole;
    return (struct parts){.stem = head(label, label.size_bytes - rest.size_bytes), .suffix = suffix};
}

static bool ask_if_one_study(struct evd_sheet_reader *reader, struct evd_text earlier, struct evd_text label) {
    static struct evd_imported_option options[] = {
        OPTION("apart", "Count and pool each as a study of its own"),
        OPTION("same", "Results of one study: choose between them under the plot")};
    const struct evd_imported_question question = {.id = EVD_TEXT("suffixes"), DOUBT(options, 0)};
    const struct evd_text answer =
        evd_sheet_askf(reader, question,
                       "“" EVD_TEXT_FMT "” and “" EVD_TEXT_FMT
                       "” have the same author and year, so they may share participants. What are such rows?",
                       EVD_TEXT_ARG(earlier), EVD_TEXT_ARG(label));
    return equals(answer, "same");
}

void evd_sheet_find_suffixes(struct evd_sheet_reader *reader) {
    struct evd_text *first_labels = NULL;
    size_t count = 0;
    for (const struct evd_result_sheet *sheet = reader->sheets; sheet < reader->sheets + reader->sheet_count; sheet++) {
        if (sheet->block_count == 0) continue;
        const struct evd_sheet_column *column = sheet->by_role[EVD_HOLDS_STUDY];
        if (column == NULL) column = sheet->by_role[EVD_HOLDS_AUTHOR];
        for (size_t at = sheet->first_data_row; at < sheet->row_count && count < EVD_IMPORTED_STUDIES; at++) {
            const struct evd_text cell = evd_sheet_text(&sheet->rows[at], column);
            if (cell.size_bytes == 0 || sheet->rows[at].is_filtered) continue;
            const struct evd_text label = evd_sheet_name(reader, cell), stem = split_label(label).stem;
            size_t *first = evd_sheet_position(reader, &reader->positions.first_suffix, &stem, 1);
            if (*first == EVD_IMPORTED_NONE) {
                *first = count;
                *EVD_SHEET_APPEND(reader, first_labels, count) = label;
            }
            assert(*first < count);
            if (evd_text_equal_ignoring_case(split_label(first_labels[*first]).suffix, split_label(label).suffix))
                continue;
            if (!ask_if_one_study(reader, first_labels[*first], label)) return;
            *evd_sheet_position(reader, &reader->positions.shared_stem, &stem, 1) = at;
        }
    }
}

void evd_sheet_take_suffix(struct evd_sheet_reader *reader, struct evd_sheet_place *place) {
    const struct parts parts = split_label(place->label);
    if (parts.suffix.size_bytes == 0 ||
        *evd_sheet_position(reader, &reader->positions.shared_stem, &parts.stem, 1) == EVD_IMPORTED_NONE)
        return;
    place->label = parts.stem;
    place->suffix = parts.suffix;
}
