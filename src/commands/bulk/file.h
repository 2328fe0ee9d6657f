/* Reads the spreadsheet of a bulk update, one chunk at a time. A bad cell becomes its row's problem. */
#ifndef EVIDENCED_SRC_COMMANDS_BULK_FILE_H
#define EVIDENCED_SRC_COMMANDS_BULK_FILE_H

#include "commands/bulk/bulk.h"
#include "evidenced/formats/table.h"

#define EVD_BULK_FILE_BYTES (50 * EVD_MIB)

enum { EVD_BULK_READER_ARENA, EVD_BULK_CHUNK_ARENA, EVD_BULK_ROW_ARENA }; /* of call->parts */

struct evd_bulk_file;

/* What the columns of one kind of file mean. */
struct evd_bulk_layout {
    enum evd_external_writer writer;
    const char *needs; /* the message for a file without usable columns */
    bool (*is_known)(const void *call, struct evd_text name);
    void (*read_header)(struct evd_call *call, struct evd_bulk_file *file);
    /* Optional, for files that may not be tables: `reopen` follows the attempt to read a header, and `next` replaces
     * evd_table_next. */
    void (*reopen)(struct evd_call *call, struct evd_bulk_file *file);
    enum evd_table_next (*next)(struct evd_bulk_file *file, struct evd_table_row *row,
                                struct evd_table_refusal *refusal);
    /* Fills in the row from the chunk arena and adds to `staged_bytes`. False leaves the row out. */
    bool (*read_row)(struct evd_call *call, const struct evd_table_row *source, struct evd_bulk_row *row);
};

/** A studyId column, the study's fields, and at most one decision. */
extern const struct evd_bulk_layout evd_bulk_layout_fields;

/* Lives as long as the call. */
struct evd_bulk_file {
    const struct evd_bulk_layout *layout;
    uint64_t next_read; /* the number of committed parts at which the next chunk is due */
    struct evd_table *table;
    size_t *columns; /* for each known column its position, from 1; 0: absent */
    struct evd_bulk_report report;
    struct evd_bulk_chunk chunk;
    int64_t chunk_count, row_count;
    size_t staged_bytes;
    bool is_at_end;
    struct evd_outcome refusal; /* of the whole file */
};

/** Replace `chunk` with the next one, or set `refusal`. The first call opens the call's body. A chunk may be
 * empty. */
void evd_bulk_file_advance(struct evd_call *call, struct evd_bulk_file *file);

/** Warn in the file's report if a cell that is read has struck-out text. */
void evd_bulk_file_report_struck(struct evd_call *call, struct evd_bulk_file *file, const struct evd_table_row *row,
                                 size_t column);

/* The hooks of an upload, which runs in parts, one per chunk. Its parse sets call->parts.state to a file with a layout.
 */
void evd_bulk_upload_read(struct evd_call *call);
struct evd_outcome evd_bulk_upload_refuse(struct evd_call *call);
void evd_bulk_upload_derive(struct evd_call *call);

#endif
