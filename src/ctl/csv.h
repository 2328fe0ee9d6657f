/* Reads the service's own CSV exports, which need none of the detection that an import does. */
#ifndef EVIDENCED_SRC_CTL_CSV_H
#define EVIDENCED_SRC_CTL_CSV_H

#include "evidenced/base/buffer.h"

#include <jansson.h>

struct evd_ctl_csv {
    json_t *row;          /* the current row's cells by column name; reused for the next row */
    struct evd_text line; /* the current row as written; at first the header */
    struct evd_text rest;
    json_t *names;
    struct evd_buffer cell;
};

/** Borrows the content. The arena owns the reader. */
struct evd_ctl_csv *evd_ctl_csv_new(struct evd_arena *arena, struct evd_text content);

/** False at the end. */
bool evd_ctl_csv_next(struct evd_ctl_csv *csv);

/** Append a comma and the cell, quoted. */
void evd_ctl_csv_append(struct evd_buffer *line, struct evd_text cell);

#endif
