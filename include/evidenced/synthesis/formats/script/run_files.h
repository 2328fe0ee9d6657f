/*
 * Reads the files of a script's output. Pure.
 *
 * A program wrote them, so nothing is detected or repaired: text is UTF-8, and a table is CSV with commas. A byte order
 * mark and empty lines are skipped. Stored files are read by the same functions, and so checked again.
 */
#ifndef EVIDENCED_SYNTHESIS_FORMATS_SCRIPT_RUN_FILES_H
#define EVIDENCED_SYNTHESIS_FORMATS_SCRIPT_RUN_FILES_H

#include "evidenced/base/arena.h"
#include "evidenced/synthesis/domain/scripts/cell_table.h"
#include "evidenced/synthesis/domain/scripts/definition.h"
#include "evidenced/synthesis/domain/scripts/values.h"

struct evd_run_content {
    const char *fault;           /* a sentence; unless it is NULL, only `line` means anything */
    size_t line;                 /* of the fault, from 1; 0: it is of the whole file */
    struct evd_cell_table table; /* of a copy or a table */
    struct evd_run_values values;
};

/**
 * Checks a file of this part. Of a figure it reads only the header. The table is in `scratch`, and borrows the bytes.
 * The values are in `arena`, which may be the same.
 */
struct evd_run_content evd_run_file_read(enum evd_run_part part, struct evd_text bytes, struct evd_arena *arena,
                                         struct evd_arena *scratch);

struct evd_csv_limits {
    size_t rows, columns, cells, cell_bytes;
};

/** Any table with headings, likewise. */
struct evd_run_content evd_run_csv_read(struct evd_text bytes, struct evd_csv_limits limits, struct evd_arena *arena);

#endif
