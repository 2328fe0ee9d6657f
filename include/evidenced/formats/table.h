/*
 * Streaming reader for tables as people save them: CSV, TSV and XLSX, detected from the content.
 *
 * It decodes the text, finds the delimiter, the sheet and the header row, and marks rows that are not data. It does not
 * know what the columns mean. docs/api/importing.md#formats has the rules. The arena owns all resources, so there is
 * nothing to close.
 */
#ifndef EVIDENCED_FORMATS_TABLE_H
#define EVIDENCED_FORMATS_TABLE_H

#include "evidenced/base/limits.h"
#include "evidenced/base/text.h"
#include "evidenced/domain/error_codes.h"

#define EVD_TABLE_RECORD_BYTES   (4 * EVD_MIB)    /* one row, line or BibTeX entry */
#define EVD_TABLE_STRINGS_BYTES  (256 * EVD_MIB)  /* a workbook's shared strings, which are held in memory */
#define EVD_TABLE_INFLATED_BYTES (1024 * EVD_MIB) /* all parts of a workbook, inflated */
#define EVD_TABLE_READER_BYTES   (EVD_TABLE_STRINGS_BYTES + 128 * EVD_MIB) /* cap for a reader's arena */

/* Some of a file's lines, as they read in one encoding. */
struct evd_encoding_sample {
    const char *name, *label; /* for iconv; for people */
    const struct evd_text *lines;
    size_t line_count;
};

/* An error or warning with its position. */
struct evd_table_refusal {
    enum evd_error_code code;
    struct evd_text message;     /* for the user: where, what, and how to fix it */
    int64_t row;                 /* row or line, from 1; 0: none */
    size_t column;               /* from 1; 0: none */
    struct evd_text name;        /* of the column or tag */
    struct evd_text other;       /* SAME_FIELD_TWICE: the other column's name */
    struct evd_text path, fault; /* of a recipe: where it is wrong, as in "recipes[0].arms[1]", and how */
    struct evd_text candidates;  /* AMBIGUOUS_DELIMITER: the possible delimiters, one byte each */
    /* INVALID_UTF8: the same lines in each usual encoding that the file may be in, Western European first. */
    const struct evd_encoding_sample *encodings;
    size_t encoding_count;
};

/** Malformed, with the message. The members of a wrong recipe are in the arena. */
struct evd_outcome evd_table_refusal_malformed(const struct evd_table_refusal *refusal, struct evd_arena *arena);

/** A whole text file as UTF-8 with a final NUL, in the arena. Its encoding is found as that of a table. */
bool evd_text_decode(struct evd_text content, struct evd_text encoding, struct evd_arena *arena,
                     struct evd_text *ret_text, struct evd_table_refusal *ret_refusal);

/* Checking the encoding scans the whole content. `evict`, if set, is called every few MiB to drop mapped pages. */
struct evd_page_eviction {
    void (*evict)(void *context);
    void *context;
};

struct evd_table_options {
    struct evd_page_eviction eviction;
    /* Does the caller understand this column name? The header is the first row with such names. */
    bool (*is_known)(const void *context, struct evd_text name);
    const void *context;
    int64_t header_row;                 /* 0: detect. A given row needs no known name */
    char delimiter;                     /* 0: detect */
    bool prefers_tabs;                  /* decides when the header allows several delimiters */
    bool may_be_export;                 /* a studyId column shows that the file came from our references export */
    struct evd_text encoding, sheet;    /* an iconv name, a sheet name; may be empty */
    size_t max_columns, max_cell_bytes; /* 0: EVD_LIMIT_IMPORT_COLUMNS, EVD_LIMIT_IMPORT_CELL_BYTES */
    size_t max_inflated_bytes;          /* of a workbook; 0: EVD_TABLE_INFLATED_BYTES */
    bool reads_formatting; /* encloses raised text (see evd_text_runs_join), adds a format's literals, and sets
                              `lacks_value` */
};

/* How a workbook displays a cell, compared with the cell's text. Thousands separators do not count. */
enum evd_cell_display {
    EVD_DISPLAY_SAME,
    EVD_DISPLAY_SAME_NUMBER, /* but rounded, with an exponent, or with other text, as in `5 mg` */
    EVD_DISPLAY_DIFFERENT,   /* as a fraction, in thousands, or as only part of a date */
    EVD_DISPLAY_MERGED       /* it is empty, and shows a value that is merged across columns */
};

/* What a workbook says of a cell beside its text. */
struct evd_cell_formatting {
    bool is_struck : 1;       /* all of its text, which is kept */
    bool had_struck_part : 1; /* that part is not in its text */
    bool lacks_value : 1;     /* a formula that was saved without its value; its text is #N/A */
};

struct evd_table_cell {
    struct evd_text text; /* UTF-8, not trimmed; an XLSX date is YYYY-MM-DD */
    bool is_number;       /* in XLSX, so a point in the text is a decimal point */
    bool lost_digits;     /* an XLSX number that is no plain integer of up to 15 digits: unusable as an identifier */
    struct evd_cell_formatting formatting;
    enum evd_cell_display display;
};

struct evd_table_header {
    const char *format, *encoding; /* format: "csv", "tsv" or "xlsx" */
    char delimiter;                /* 0 for XLSX */
    struct evd_text sheet;         /* XLSX only */
    int64_t row;
    struct evd_text *names; /* trimmed */
    size_t count;
    bool has_preamble; /* there is text above the header */
    bool is_vertical;  /* the names run down the first column, so the header row is also returned as data */
    bool is_export;    /* our own references export, with its first columns in place */
    bool has_escapes;  /* any part of that export: formula escapes are removed, and continued cells are joined */
};

/* Empty rows are not returned. */
struct evd_table_row {
    int64_t number;               /* as a spreadsheet shows it */
    struct evd_table_cell *cells; /* valid until the next call */
    size_t count;                 /* at least the header's count: short rows are padded */
    bool too_many_cells;          /* an unquoted delimiter may have shifted the cells */
    const char *skipped;          /* NULL for data; otherwise a sentence that says why the row is not data */
};

enum evd_table_next { EVD_TABLE_ROW, EVD_TABLE_END, EVD_TABLE_REFUSED };

struct evd_table;

/** Read up to the header. Borrows `content`, which may be a mapped file. False and *ret_refusal if it is unreadable. */
bool evd_table_open(struct evd_text content, const struct evd_table_options *options, struct evd_arena *arena,
                    struct evd_table **ret_table, struct evd_table_refusal *ret_refusal)
    __attribute__((warn_unused_result));

const struct evd_table_header *evd_table_header(const struct evd_table *table);

/** The next row. A refusal applies to the whole file. The caller limits the number of rows. */
enum evd_table_next evd_table_next(struct evd_table *table, struct evd_table_row *ret_row,
                                   struct evd_table_refusal *ret_refusal) __attribute__((warn_unused_result));

/** Approximate position in the content, in bytes. */
size_t evd_table_offset(const struct evd_table *table);

#endif
