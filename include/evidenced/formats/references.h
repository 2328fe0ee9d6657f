/*
 * Streaming reader for files of references. The format is detected from the content;
 * docs/api/importing.md#formats lists them and gives the rules.
 *
 * The content is borrowed and may be a mapped file. Two arenas own all resources, so there is nothing to close.
 *
 * An unusable side field causes a warning, a doubtful record is refused alone, and an ambiguous or damaged file is
 * refused whole. That can happen after some rows were returned, so a caller must not commit to them before the end. The
 * same content and options always give the same result.
 */
#ifndef EVIDENCED_FORMATS_REFERENCES_H
#define EVIDENCED_FORMATS_REFERENCES_H

#include "evidenced/base/text.h"
#include "evidenced/formats/table.h"
#include "evidenced/records/dictionary.h"

#include <stddef.h>
#include <stdint.h>

struct evd_arena;

/* What the sender says the file is. It only breaks ties between delimiters and selects the error message. */
enum evd_reference_format { EVD_REFERENCE_CSV, EVD_REFERENCE_TSV, EVD_REFERENCE_RIS };

/* 0 in any member: the house's bound (EVD_LIMIT_IMPORT_…), which is also the most that can be asked for. */
struct evd_reference_limits {
    size_t bytes, rows, columns, cell_bytes;
};

/* A column or tag, and the JSON key of its field in study_row. */
struct evd_column_mapping {
    struct evd_text column, field;
};

struct evd_reference_options {
    struct evd_page_eviction eviction;
    struct evd_text encoding, sheet;           /* an iconv name, an XLSX sheet name; may be empty */
    const struct evd_column_mapping *mappings; /* override the known names; the field may be "ignore" */
    size_t mapping_count;
    int64_t header_row; /* of a table; 0: detect */
    enum evd_reference_format format;
    char delimiter; /* CSV: 0 lets the header decide; or ',' ';' '\t' */
    /* The column (RIS: the tag) to take customId from, and no other. Without bytes: by name. */
    struct evd_text custom_id;
    /*
     * Columns to carry, by distinct names, at most EVD_LIMIT_STUDY_LABELS. RIS: a tag (`KW`, `N1`), or the name in
     * front of a note: `ASReview` carries "relevant" of `N1  - ASReview_relevant`, `Exclusion reason` what stands
     * behind `N1  - Exclusion reason:`. Several values are joined by "; ".
     */
    const struct evd_text *labels;
    size_t label_count;
    struct evd_reference_limits limits;
};

enum { EVD_REFERENCE_WARNINGS = 8, EVD_REFERENCE_NOTES_BYTES = EVD_TABLE_RECORD_BYTES }; /* per row */

/* What came of a row. */
enum evd_reference_result {
    EVD_REFERENCE_READ,    /* `study` and `labels` are what it says */
    EVD_REFERENCE_REFUSED, /* `refusal` says why */
    EVD_REFERENCE_EMPTY    /* rows `number` to `last_number` are empty, or skipped for the reason in refusal.message */
};

struct evd_reference_row {
    enum evd_reference_result result;
    /*
     * CSV, TSV: the row as a spreadsheet numbers it, the header's included; a cell of several lines is in one row.
     * Tagged formats and BibTeX: the line the record begins on. XML and JSON: the number of the record.
     */
    int64_t number, last_number; /* the same but for EVD_REFERENCE_EMPTY and RIS: its last line */
    /* A text without bytes and a year of 0 were not given. Of a refused row: what could be read of it. */
    struct evd_study_row study;
    struct evd_source_record source;
    /* Unscreened metadata: what the columns asked for say, as it stands; in the order of the options, none empty. */
    struct evd_study_label *labels;
    size_t label_count;
    struct evd_text notes; /* one per line; a table has none */
    bool has_cut_notes;    /* the notes or a label were shortened */
    struct evd_table_refusal refusal;
    struct evd_table_refusal *warnings; /* fields that were left out or shortened */
    size_t warning_count;
};

struct evd_references;

/**
 * Begin to read a file: its first bytes and its header are judged.
 *
 * content  borrowed as long as rows are read
 * options  copied, what it points to is not
 * arena    the reader's own memory, at most EVD_TABLE_READER_BYTES of it
 * rows     for the rows alone: reset at every evd_references_next. One row takes at most EVD_LIMIT_IMPORT_ROW_BYTES
 *
 * True and *ret_references, in the arena, with nothing to close. False and *ret_refusal when the file is refused whole.
 */
bool evd_references_open(struct evd_text content, const struct evd_reference_options *options, struct evd_arena *arena,
                         struct evd_arena *rows, struct evd_references **ret_references,
                         struct evd_table_refusal *ret_refusal) __attribute__((warn_unused_result));

enum evd_references_next {
    EVD_REFERENCES_ROW,    /* *ret_row is set; its memory lives until the next call */
    EVD_REFERENCES_END,    /* there are no more */
    EVD_REFERENCES_REFUSED /* *ret_refusal is set: the whole file, whatever was read of it before */
};

/**
 * The next row. After the end and after a refusal: the same again.
 */
enum evd_references_next evd_references_next(struct evd_references *references, struct evd_reference_row *ret_row,
                                             struct evd_table_refusal *ret_refusal) __attribute__((warn_unused_result));

/** How far the content has been read, in bytes: for whoever shows progress. */
size_t evd_references_offset(const struct evd_references *references);

/** What separates the columns; 0 for RIS. */
char evd_references_delimiter(const struct evd_references *references);

struct evd_reference_summary {
    const char *format, *encoding;
    const struct evd_column_mapping *columns; /* field: empty if the column was not read, "label" if only as a label */
    size_t column_count;                      /* at most EVD_LIMIT_IMPORT_COLUMNS */
};

/** How the file was read; complete after the last row. It lives in the reader's arena. */
struct evd_reference_summary evd_references_summary(const struct evd_references *references);

#endif
