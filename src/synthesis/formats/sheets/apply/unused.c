/* Lists the cells that the project gets in no form: each that cannot be read, and the others by column. */
#include "evidenced/domain/references/study_identity.h"
#include "synthesis/formats/sheets/apply/apply.h"

enum { SHOWN_BYTES = 60 };

void evd_sheet_reject(struct evd_sheet_reader *reader, const struct evd_sheet_place *place,
                      const struct evd_sheet_column *column, const char *problem) {
    struct evd_imported_omission *listed = evd_sheet_add_omission(reader), omission = {.row = place->row->number};
    if ((place->is_lenient || reader->bad_cells++ > 0) && listed == NULL) return;
    const struct evd_text text = evd_text_cut(evd_sheet_text(place->row, column), SHOWN_BYTES);
    omission.where = evd_sheet_where(reader, place->sheet, place->row, column);
    omission.reason = text.size_bytes == 0
                          ? evd_text_print(reader->arena, "The cell %s.", problem)
                          : evd_text_print(reader->arena, "“" EVD_TEXT_FMT "” %s.", EVD_TEXT_ARG(text), problem);
    if (listed != NULL) *listed = omission;
    if (reader->bad_cells == 1 && !place->is_lenient)
        reader->first_bad_cell = evd_text_print(reader->arena, EVD_TEXT_FMT ": " EVD_TEXT_FMT,
                                                EVD_TEXT_ARG(omission.where), EVD_TEXT_ARG(omission.reason));
}

void evd_sheet_use(const struct evd_sheet_place *place, const struct evd_sheet_column *column) {
    if (column != NULL) place->sheet->columns[column->index].last_used = place->row;
}

void evd_sheet_forget_use(const struct evd_sheet_place *place, const struct evd_sheet_column *column) {
    if (column != NULL) place->sheet->columns[column->index].last_used = NULL;
}

static bool is_identifier(const struct evd_sheet_reader *reader, enum evd_identity_kind kind, struct evd_text stored,
                          struct evd_text text) {
    const struct evd_arena_mark mark = evd_arena_mark(reader->arena);
    const bool is_same =
        stored.size_bytes > 0 && evd_text_equal(stored, evd_study_identity_normalise(kind, text, reader->arena));
    evd_arena_rewind(reader->arena, mark);
    return is_same;
}

static bool is_taken(const struct evd_sheet_reader *reader, const struct evd_sheet_place *place,
                     const struct evd_sheet_column *column, const struct evd_imported_study *study) {
    static const struct evd_study_row none;
    const struct evd_study_row *reference = study->reference_count > 0 ? study->references : &none;
    const struct evd_text text = evd_sheet_text(place->row, column);
    const enum evd_column_role role = column->role;
    if (evd_holds_number(role) || role == EVD_HOLDS_CHARACTERISTIC) return column->last_used == place->row;
    if (role == EVD_HOLDS_IGNORE) return column->is_chosen || column->name.size_bytes > 0;
    if (role == EVD_HOLDS_TITLE) return evd_text_equal_ignoring_case(text, reference->title);
    if (role == EVD_HOLDS_JOURNAL) return evd_text_equal_ignoring_case(text, reference->journal);
    if (role == EVD_HOLDS_DOI) return is_identifier(reader, EVD_IDENTITY_DOI, reference->doi, text);
    if (role == EVD_HOLDS_PMID) return is_identifier(reader, EVD_IDENTITY_PMID, reference->pmid, text);
    if (role == EVD_HOLDS_CI_LEVEL) return evd_sheet_plain_number(reader, until(text, "%")).size_bytes > 0;
    return role != EVD_HOLDS_AUTHOR || evd_text_equal_ignoring_case(text, reference->authors) ||
           evd_text_equal_ignoring_case(text, head(study->label, text.size_bytes));
}

void evd_sheet_count_unused(const struct evd_sheet_reader *reader, const struct evd_sheet_place *place, size_t study) {
    for (size_t i = 0; i < place->row->count; i++) {
        struct evd_sheet_column *column = &place->sheet->columns[i];
        const struct evd_text text = place->row->cells[i].text;
        if (text.size_bytes == 0 || is_taken(reader, place, column, &reader->review.studies[study]) ||
            evd_sheet_cell_is_missing(text))
            continue;
        if (column->unused_count++ == 0) column->first_unused = place->row->number;
    }
}

static const char *reason_of(enum evd_column_role role) {
    if (role == EVD_HOLDS_IGNORE) return "The column has no heading.";
    if (role == EVD_HOLDS_CHARACTERISTIC) return "An answer has room for only 4,000 bytes.";
    if (role == EVD_HOLDS_CI_LEVEL) return "A level that is no number is read as 95%.";
    if (evd_holds_number(role)) return "The row’s result is missing, or is taken from other numbers.";
    return "A study gets one reference, from its first row with a title, a DOI, a PMID or a list of authors.";
}

void evd_sheet_list_unused(struct evd_sheet_reader *reader, const struct evd_result_sheet *sheet) {
    EACH_COLUMN(column, sheet) {
        if (column->unused_count == 0) continue;
        const struct evd_text cells =
            column->unused_count == 1
                ? evd_text_print(reader->arena, "The cell in row %lld is", (long long)column->first_unused)
                : evd_text_print(reader->arena, "%zu cells, from row %lld on, are", column->unused_count,
                                 (long long)column->first_unused);
        evd_sheet_omit_column(
            reader, sheet, column,
            evd_text_print(reader->arena, EVD_TEXT_FMT " not taken. %s", EVD_TEXT_ARG(cells), reason_of(column->role)));
    }
}
