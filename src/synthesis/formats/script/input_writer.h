/* Collects an input of a script, whose empty columns are known only at the end. Pure. */
#ifndef SYNTHESIS_FORMATS_SCRIPT_INPUT_WRITER_H
#define SYNTHESIS_FORMATS_SCRIPT_INPUT_WRITER_H

#include "evidenced/base/uuid_map.h"
#include "evidenced/formats/csv_write.h"
#include "evidenced/synthesis/formats/script/inputs.h"

struct evd_input_writer {
    struct evd_arena *arena;
    struct evd_input_column {
        struct evd_text name;
        bool is_used;
    } * columns;
    size_t column_count, row_count;
    struct evd_uuid_map names; /* size_t by a name's digest: the last number that it was given */
    struct evd_buffer rows;    /* as CSV */
    struct evd_csv_writer csv;
    bool is_too_large;
};

/** With the columns study_id, study and year. */
struct evd_input_writer *evd_input_writer_new(struct evd_arena *arena);

/** Before the first row. The name has the label's letters and digits, and `_` for the rest. A taken one gains `_2`. */
void evd_input_add_column(struct evd_input_writer *writer, struct evd_text label);

/** Writes those three cells. A year of 0 is unknown. */
void evd_input_begin_row(struct evd_input_writer *writer, evd_uuid study, struct evd_text label, int64_t year,
                         struct evd_arena *scratch);

/** The next cell, on one line. Unless `is_safe`, what a spreadsheet would run as a formula gains an apostrophe, which
 * ev_data removes. */
void evd_input_add_cell(struct evd_input_writer *writer, struct evd_text cell, bool is_safe, struct evd_arena *scratch);
void evd_input_end_row(struct evd_input_writer *writer);

/** A writer with the same columns and no rows, in the same arena. It takes no further column. */
struct evd_input_writer *evd_input_writer_like(const struct evd_input_writer *writer);

/** A copy of its rows, wholly in the arena. */
const struct evd_input_rows *evd_input_rows_of(const struct evd_input_writer *writer, struct evd_arena *arena);

/** Appends the rows of a writer that had the same columns. */
void evd_input_add_rows(struct evd_input_writer *writer, const struct evd_input_rows *rows);

/** Without the empty columns, in the arena. */
struct evd_input_table evd_input_writer_table(const struct evd_input_writer *writer, struct evd_arena *arena);

#define EVD_INPUT_IS_TOO_LARGE "Its data are too large for a script. Choose one outcome, or an analysis's rows."

#endif
