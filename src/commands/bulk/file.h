/* Reads the spreadsheet of a bulk update, one chunk at a time. A bad cell becomes its row's problem. */
#ifndef EVIDENCED_SRC_COMMANDS_BULK_FILE_H
#define EVIDENCED_SRC_COMMANDS_BULK_FILE_H

#include "commands/bulk/bulk.h"

#define EVD_BULK_FILE_BYTES (50 * EVD_MIB)

/* Lives as long as the call. */
struct evd_bulk_file {
    struct evd_table *table;
    size_t *columns; /* for each known column its position, from 1; 0: absent */
    struct evd_bulk_report report;
    struct evd_bulk_chunk chunk;
    int64_t chunk_count, row_count;
    size_t staged_bytes;
    bool is_at_end;
    struct evd_outcome refusal; /* of the whole file */
};

/** Replace `chunk` with the next one, or set `refusal`. The first call opens the call's body. The last chunk may be
 * empty. */
void evd_bulk_file_advance(struct evd_call *call, struct evd_bulk_file *file);

#endif
