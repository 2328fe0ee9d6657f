/*
 * Reads what csv_write.h wrote, byte for byte.
 *
 * People's files go through table.h instead, whose detection and repairs would change some cells: ="007" becomes 007.
 */
#ifndef EVIDENCED_FORMATS_TABLES_CSV_READ_H
#define EVIDENCED_FORMATS_TABLES_CSV_READ_H

#include "evidenced/base/buffer.h"
#include "evidenced/base/text.h"

/** Consume a cell and its comma or line end, and replace the content of `cell`. True if the row has another cell. */
bool evd_csv_read_cell(struct evd_text *rest, struct evd_buffer *cell);

#endif
