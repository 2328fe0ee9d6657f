#include "evidenced/formats/references/retraction_watch.h"

#include "evidenced/base/arena.h"
#include "evidenced/base/clock.h"
#include "evidenced/domain/forms/date.h"
#include "evidenced/domain/references/study_identity.h"
#include "formats/scan.h"

#include <stdint.h>

enum column {
    RECORD,
    NATURE,
    DATE,
    PAPER_DOI,
    PAPER_PMID,
    NEEDED,
    NOTICE_DOI = NEEDED,
    PAYWALLED,
    REASON,
    TITLE,
    JOURNAL,
    AUTHORS,
    PAPER_DATE,
    COLUMNS
};

static const char *const headings[COLUMNS] = {[RECORD] = "Record ID",
                                              [NATURE] = "RetractionNature",
                                              [DATE] = "RetractionDate",
                                              [PAPER_DOI] = "OriginalPaperDOI",
                                              [PAPER_PMID] = "OriginalPaperPubMedID",
                                              [NOTICE_DOI] = "RetractionDOI",
                                              [PAYWALLED] = "Paywalled",
                                              [REASON] = "Reason",
                                              [TITLE] = "Title",
                                              [JOURNAL] = "Journal",
                                              [AUTHORS] = "Author",
                                              [PAPER_DATE] = "OriginalPaperDate"};

struct evd_retraction_reader {
    struct evd_arena *arena;
    struct evd_table *table;
    size_t columns[COLUMNS]; /* SIZE_MAX: the file has none */
    struct evd_text today;
    int64_t last_row;
    bool ends_in_row, is_last_row_whole;
    struct evd_retraction_file file;
};

static size_t column_named(struct evd_text name) {
    size_t column = 0;
    while (column < COLUMNS && !evd_text_equal_ignoring_case(strip(name), evd_text_from(headings[column])))
        column++;
    return column;
}

static bool is_heading(const void *context, struct evd_text name) {
    (void)context;
    return column_named(name) < REASON; /* any list of references has a title */
}

static struct evd_table_refusal lacks_column(enum column column, struct evd_arena *arena) {
    return (struct evd_table_refusal){
        .code = EVD_ERROR_UNKNOWN_COLUMN,
        .name = evd_text_from(headings[column]),
        .message = evd_text_print(arena,
                                  "This is not the Retraction Watch database: it has no column %s. Load the file "
                                  "retraction_watch.csv that Crossref publishes.",
                                  headings[column])};
}

bool evd_retraction_reader_open(struct evd_text content, struct evd_text encoding, struct evd_page_eviction eviction,
                                struct evd_text today, struct evd_arena *arena,
                                struct evd_retraction_reader **ret_reader, struct evd_table_refusal *ret_refusal) {
    const struct evd_table_options options = {.eviction = eviction, .encoding = encoding, .is_known = is_heading};
    struct evd_retraction_reader *reader = EVD_NEW(arena, struct evd_retraction_reader);
    if (!evd_table_open(content, &options, arena, &reader->table, ret_refusal)) {
        if (ret_refusal->code == EVD_ERROR_NO_KNOWN_COLUMN || ret_refusal->code == EVD_ERROR_NO_HEADER)
            *ret_refusal = lacks_column(NATURE, arena);
        return false;
    }
    const struct evd_table_header *header = evd_table_header(reader->table);
    for (size_t column = 0; column < COLUMNS; column++) {
        size_t at = 0;
        while (at < header->count && column_named(header->names[at]) != column)
            at++;
        reader->columns[column] = at < header->count ? at : SIZE_MAX;
        if (at < header->count || column >= NEEDED) continue;
        *ret_refusal = lacks_column((enum column)column, arena);
        return false;
    }
    reader->arena = arena;
    reader->today = evd_text_copy(arena, today);
    reader->ends_in_row = header->delimiter != '\0' && !ends(content, "\n") && !ends(content, "\r");
    evd_retraction_file_init(&reader->file, arena);
    *ret_reader = reader;
    return true;
}

static struct evd_text cell(const struct evd_retraction_reader *reader, const struct evd_table_row *row,
                            enum column column) {
    return reader->columns[column] == SIZE_MAX ? EVD_TEXT("") : strip(row->cells[reader->columns[column]].text);
}

/* A copy that went through pandas writes 36035816.0. */
static struct evd_text without_zero_fraction(struct evd_text text) {
    return ends(text, ".0") ? head(text, text.size_bytes - 2) : text;
}

/* 0: none that the database has. */
static int nature_of(struct evd_text text) {
    static const char *const natures[] = {[EVD_NATURE_RETRACTION] = "Retraction",
                                          [EVD_NATURE_CONCERN] = "Expression of concern",
                                          [EVD_NATURE_CORRECTION] = "Correction",
                                          [EVD_NATURE_REINSTATEMENT] = "Reinstatement"};
    for (int nature = EVD_NATURE_RETRACTION; nature <= EVD_NATURE_REINSTATEMENT; nature++)
        if (evd_text_equal_ignoring_case(text, evd_text_from(natures[nature]))) return nature;
    return 0;
}

/* Empty if it is no date. */
static struct evd_text valid_date(struct evd_text text, struct evd_arena *scratch) {
    struct evd_text date = evd_date_read(text, scratch);
    return evd_date_is_valid(date) ? date : ((struct evd_text){0});
}

static struct evd_text date_of(struct evd_text year, struct evd_text month, struct evd_text day,
                               struct evd_arena *scratch) {
    return valid_date(evd_text_print(scratch, EVD_TEXT_FMT "/" EVD_TEXT_FMT "/" EVD_TEXT_FMT, EVD_TEXT_ARG(year),
                                     EVD_TEXT_ARG(month), EVD_TEXT_ARG(day)),
                      scratch);
}

/* The database writes `7/12/2023 0:00`, month first. False if this date can only be day first. */
static bool read_date(struct evd_text text, struct evd_arena *scratch, struct evd_text *ret_date) {
    struct evd_text month = until(text, "/"), rest = tail(until(text, " "), month.size_bytes);
    if (month.size_bytes > 2 || !consume(&rest, "/")) {
        *ret_date = valid_date(text, scratch);
        return true;
    }
    struct evd_text day = until(rest, "/"), year = tail(rest, day.size_bytes);
    (void)consume(&year, "/");
    *ret_date = date_of(year, month, day, scratch);
    return ret_date->size_bytes > 0 || date_of(year, day, month, scratch).size_bytes == 0;
}

/* Reasons are listed as `+Error in Data;+Retract and Replace;`. Newer files have no plus signs. */
static bool has_reason(struct evd_text reasons, const char *names) {
    while (reasons.size_bytes > 0) {
        struct evd_text reason = until(reasons, ";");
        reasons = tail(reasons, reason.size_bytes + 1);
        reason = strip(reason);
        (void)consume(&reason, "+");
        if (is_listed(reason, names)) return true;
    }
    return false;
}

/* 0: unknown. A placeholder date gives none. */
static int64_t year_of(struct evd_text text, struct evd_arena *scratch) {
    enum { UNKNOWN_YEAR = 1753 };
    struct evd_text date;
    int64_t year;
    const bool is_read = read_date(text, scratch, &date) && evd_text_to_i64(head(date, 4), &year);
    return is_read && year > UNKNOWN_YEAR ? year : 0;
}

static bool refuse(struct evd_table_refusal *ret_refusal, enum evd_error_code code, int64_t row,
                   struct evd_text message) {
    *ret_refusal = (struct evd_table_refusal){.code = code, .row = row, .message = message};
    return false;
}

static bool add_row(struct evd_retraction_reader *reader, const struct evd_table_row *row, struct evd_arena *scratch,
                    struct evd_table_refusal *ret_refusal) {
    struct evd_listed_notice notice = {.nature = evd_name_of(nature_of(cell(reader, row, NATURE)))};
    if (reader->file.rows + reader->file.unreadable == EVD_LIMIT_RETRACTION_ROWS)
        return refuse(ret_refusal, EVD_ERROR_TOO_MANY_ROWS, row->number,
                      evd_text_print(reader->arena, "The file has more than %d rows.", EVD_LIMIT_RETRACTION_ROWS));
    reader->last_row = row->number;
    reader->is_last_row_whole = notice.nature.value != 0 && (reader->columns[PAYWALLED] == SIZE_MAX ||
                                                             is_listed(cell(reader, row, PAYWALLED), "yes|no|unknown"));
    if (row->too_many_cells || notice.nature.value == 0 ||
        !evd_text_to_i64(without_zero_fraction(cell(reader, row, RECORD)), &notice.record) || notice.record < 1) {
        reader->file.unreadable++;
        return true;
    }
    if (!read_date(cell(reader, row, DATE), scratch, &notice.date))
        return refuse(ret_refusal, EVD_ERROR_NOT_A_DATE, row->number,
                      evd_text_print(reader->arena,
                                     "Row %lld: RetractionDate has the day first, so a spreadsheet has changed the "
                                     "file. Load it as it was downloaded.",
                                     (long long)row->number));
    notice.doi = evd_study_identity_normalise(EVD_IDENTITY_DOI, cell(reader, row, NOTICE_DOI), scratch);
    notice.is_replaced = has_reason(cell(reader, row, REASON), "retract and replace");
    notice.is_date_unknown =
        has_reason(cell(reader, row, REASON), "date of retraction/other unknown|date of article and/or notice unknown");
    const struct evd_study_row paper = {
        .doi = evd_study_identity_normalise(EVD_IDENTITY_DOI, cell(reader, row, PAPER_DOI), scratch),
        .pmid = evd_study_identity_normalise(EVD_IDENTITY_PMID, without_zero_fraction(cell(reader, row, PAPER_PMID)),
                                             scratch),
        .title = cell(reader, row, TITLE),
        .journal = cell(reader, row, JOURNAL),
        .authors = strip(until(cell(reader, row, AUTHORS), ";")),
        .year = year_of(cell(reader, row, PAPER_DATE), scratch)};
    evd_retraction_file_add(&reader->file, notice, &paper, reader->today, reader->arena, scratch);
    return true;
}

static struct evd_table_refusal cut_at(int64_t row, struct evd_arena *arena) {
    return (struct evd_table_refusal){
        .code = EVD_ERROR_UNREADABLE_FILE,
        .row = row,
        .message = evd_text_print(arena, "The file ends in the middle of row %lld, so it was cut. Download it again.",
                                  (long long)row)};
}

static bool check_end(const struct evd_retraction_reader *reader, struct evd_table_refusal *ret_refusal) {
    if (reader->last_row > 0 && reader->ends_in_row && !reader->is_last_row_whole) {
        *ret_refusal = cut_at(reader->last_row, reader->arena);
        return false;
    }
    return reader->file.rows > 0 ||
           refuse(ret_refusal, EVD_ERROR_UNREADABLE_FILE, 0,
                  EVD_TEXT("The file has no row with a Record ID and a RetractionNature. Download it again."));
}

enum evd_table_next evd_retraction_reader_advance(struct evd_retraction_reader *reader, size_t rows,
                                                  struct evd_arena *scratch, struct evd_table_refusal *ret_refusal) {
    for (size_t i = 0; i < rows; i++) {
        struct evd_table_row row;
        enum evd_table_next next = evd_table_next(reader->table, &row, ret_refusal);
        if (next == EVD_TABLE_REFUSED && ret_refusal->code == EVD_ERROR_UNTERMINATED_QUOTE)
            *ret_refusal = cut_at(ret_refusal->row, reader->arena);
        if (next == EVD_TABLE_REFUSED) return next;
        if (next == EVD_TABLE_END) return check_end(reader, ret_refusal) ? next : EVD_TABLE_REFUSED;
        if (row.skipped == NULL && !add_row(reader, &row, scratch, ret_refusal)) return EVD_TABLE_REFUSED;
    }
    return EVD_TABLE_ROW;
}

const struct evd_retraction_file *evd_retraction_reader_file(const struct evd_retraction_reader *reader) {
    return &reader->file;
}
