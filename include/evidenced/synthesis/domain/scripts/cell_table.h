/* A rectangle of text: an input of a script, or a CSV file of its output. Pure. */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_SCRIPTS_CELL_TABLE_H
#define EVIDENCED_SYNTHESIS_DOMAIN_SCRIPTS_CELL_TABLE_H

#include "evidenced/records/schema.h"

struct evd_cell_table {
    struct evd_texts columns;
    struct evd_text *cells; /* row after row; not terminated */
    size_t *lines;          /* on which each row begins in its file, from 1; NULL if it has no file */
    size_t row_count;
};

#define EVD_NO_COLUMN SIZE_MAX

/** The first column of this name, or EVD_NO_COLUMN. */
static inline size_t evd_cell_table_column(const struct evd_cell_table *table, struct evd_text name) {
    for (size_t i = 0; i < table->columns.count; i++)
        if (evd_text_equal(table->columns.items[i], name)) return i;
    return EVD_NO_COLUMN;
}

/** Empty for EVD_NO_COLUMN. */
static inline struct evd_text evd_cell_table_at(const struct evd_cell_table *table, size_t row, size_t column) {
    return column == EVD_NO_COLUMN ? EVD_TEXT("") : table->cells[row * table->columns.count + column];
}

#endif
