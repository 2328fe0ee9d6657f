/*
 * The output of a streamed table export, as CSV or XLSX according to the command's content type.
 *
 * CSV is sent piece by piece. A workbook cannot be sent until it is complete, so its cells are staged in an unnamed
 * file, converted after the last row, and then sent in pieces. When the disk is full, the files are kept in memory.
 */
#ifndef EXPORT_STREAM_SHEET_H
#define EXPORT_STREAM_SHEET_H

#include "evidenced/base/buffer.h"
#include "evidenced/export/stream/file_types.h"
#include "evidenced/formats/csv_write.h"
#include "evidenced/runtime/call.h"

#include <stdio.h>

extern const struct evd_parameter evd_parameter_readable;

/* Lives in the call's arena, which closes its files. */
struct evd_export_sheet {
    bool is_xlsx, is_raw, has_bom, is_readable;
    bool is_editable;  /* XLSX: text columns have the Text format in their empty cells too, so 007 can be typed */
    bool is_staged;    /* all rows are written: call only evd_sheet_refuse and evd_sheet_send from now on */
    bool is_in_memory; /* its files, since the disk ran out of room */
    FILE *cells, *workbook;
    size_t staged_bytes, disk_bytes, sent_bytes;
    struct evd_text piece; /* of the workbook, for this run */
    struct evd_outcome error;
};

struct evd_sheet_writer {
    struct evd_csv_writer csv;
    bool is_xlsx;
    bool is_readable; /* columns get headings for people */
};

void evd_sheet_init(struct evd_export_sheet *sheet, struct evd_call *call);

/** A sheet without options, for a file that is staged whatever its type. The arena closes its files. */
struct evd_export_sheet *evd_sheet_new(struct evd_arena *arena);

/** Append to what is staged. A failure is left in sheet->error. evd_sheet_refuse then reads from sheet->sent_bytes. */
void evd_sheet_stage(struct evd_export_sheet *sheet, struct evd_call *call, struct evd_text rows);

/** Close its files before the arena does. It must not be used again. */
void evd_sheet_discard(struct evd_export_sheet *sheet);

/** Start the file: write the byte order mark, if one was requested. */
void evd_sheet_start(const struct evd_export_sheet *sheet, struct evd_buffer *out);

struct evd_sheet_writer evd_sheet_writer(const struct evd_export_sheet *sheet, struct evd_buffer *out);

/** For a table that goes into a paper or a plot: its text is made printable, unless the sheet is raw. */
struct evd_sheet_writer evd_sheet_paper_writer(const struct evd_export_sheet *sheet, struct evd_buffer *out);

void evd_sheet_text(struct evd_sheet_writer *writer, struct evd_text text);

/** The start of the text that fits in one cell beside `reserved` more characters. All of it in CSV. */
struct evd_text evd_sheet_fitting(const struct evd_sheet_writer *writer, struct evd_text text, size_t reserved);

/** A numeric cell if a spreadsheet can show the decimal digit for digit, otherwise text. */
void evd_sheet_number(struct evd_sheet_writer *writer, struct evd_text decimal);
void evd_sheet_integer(struct evd_sheet_writer *writer, int64_t number);
void evd_sheet_time(struct evd_sheet_writer *writer, int64_t wall_ms);

/** Empty for the nil id. */
void evd_sheet_id(struct evd_sheet_writer *writer, evd_uuid id);

/** One cell, joined by semicolons. */
void evd_sheet_list(struct evd_sheet_writer *writer, struct evd_texts texts);

/** A cell for each of the comma-separated names, or for its readable heading. */
void evd_sheet_header(struct evd_sheet_writer *writer, const char *names);
void evd_sheet_end_row(struct evd_sheet_writer *writer);

/** For derive: send or stage what was written in this run. Once staged, sends the workbook's next piece instead. */
void evd_sheet_send(struct evd_export_sheet *sheet, struct evd_call *call, struct evd_text rows, bool has_more);

/** For refuse, once staged: builds the workbook and reads its next piece. SizeLimitExceeded or StoreUnavailable if it
 * cannot.
 */
struct evd_outcome evd_sheet_refuse(struct evd_export_sheet *sheet, struct evd_call *call);

#endif
