/*
 * Reads an uploaded file of references twice, a little in each part of the call: first to validate all of it, then to
 * cut it into batches. It holds one batch in memory.
 */
#ifndef EVIDENCED_SRC_COMMANDS_IMPORT_FILE_H
#define EVIDENCED_SRC_COMMANDS_IMPORT_FILE_H

#include "commands/support.h"
#include "evidenced/formats/references.h"

extern const struct evd_parameter evd_parameter_map, evd_parameter_encoding, evd_parameter_sheet,
    evd_parameter_header_row;

/** The encoding that the request gives for its file. May be empty. */
struct evd_text evd_file_encoding(const struct evd_call *call);

/** The request's options for reading its body as a plain table. */
struct evd_table_options evd_file_options(struct evd_call *call);

/** ValidationFailed for an unreadable file, in the call's arena. */
struct evd_outcome evd_file_refusal(struct evd_call *call, const struct evd_table_refusal *refusal);

struct evd_import_file {
    struct evd_reference_options options;
    struct evd_references *reader;
    struct evd_reference_row row; /* read ahead */
    bool has_row, is_valid;
    bool has_small_batches; /* set by the caller, until the file is valid */
    bool reads_unnamed;     /* set by the caller: a record without a title or identifier is not refused */
    struct evd_outcome refusal;
    struct evd_errors row_errors;
    int64_t row_count;
    size_t staged_bytes, other_bytes; /* of all rows, and of their other fields alone */
    struct evd_import_batch batch;    /* once the file is valid; it is the last one unless `has_row` */
};

/** In parse: take the options from the query. Malformed when a mapping is not COLUMN=FIELD. */
struct evd_outcome evd_import_file_init(struct evd_call *call, struct evd_import_file *file);

/** Validate the next few megabytes. At the end of a valid file, sets `is_valid` and reads the first batch. */
void evd_import_file_validate(struct evd_call *call, struct evd_import_file *file);

/** Replace `batch` with the next one. */
void evd_import_file_advance(struct evd_call *call, struct evd_import_file *file);

/** How the file was read, after its last batch. */
struct evd_import_report *evd_import_file_report(struct evd_call *call, const struct evd_import_file *file);

#endif
