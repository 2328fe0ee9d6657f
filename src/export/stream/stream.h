/*
 * An export as a stream of runs: first those that choose and seal the cut, then one for each page of each file.
 *
 * A run's `read` may be repeated, so only `refuse` and `write` change what is carried to the next run.
 */
#ifndef EXPORT_STREAM_STREAM_H
#define EXPORT_STREAM_STREAM_H

#include "export/stream/cut.h"
#include "export/stream/sheet.h"
#include "export/stream/zip.h"

struct evd_export_stream;

/* One kind of file. */
struct evd_export_source {
    void (*read)(struct evd_call *call, const struct evd_export_stream *stream);
    struct evd_outcome (*refuse)(struct evd_call *call, struct evd_export_stream *stream); /* may be NULL */
    /* Appends the page to `out`. Returns whether there is another. */
    bool (*write)(struct evd_call *call, struct evd_export_stream *stream, struct evd_buffer *out);
    const struct evd_export_format *format;  /* for sessions */
    const struct evd_study_table *table;     /* for studies */
    const struct evd_result_format *results; /* for analysis; always of gold */
    bool is_report; /* it comes from the report reader, and is cached until the project changes */
};

/* The state of a report whose read hook makes the whole file. */
struct evd_whole_file {
    struct evd_outcome outcome;
    struct evd_text content;
    const struct evd_type *type; /* if it is set, the file is `view` as JSON, and not `content` */
    const void *view;
};

struct evd_outcome evd_whole_file_refuse(struct evd_call *call, struct evd_export_stream *stream);
bool evd_whole_file_write(struct evd_call *call, struct evd_export_stream *stream, struct evd_buffer *out);

#define EVD_WHOLE_FILE_SOURCE(hook)                                                                                    \
    { .read = (hook), .refuse = evd_whole_file_refuse, .write = evd_whole_file_write, .is_report = true }

/* The file being written. */
struct evd_export_part {
    const struct evd_export_source *source;
    evd_uuid form;
    bool is_gold, has_names, has_metadata;
    bool is_dormant; /* it holds the sessions on studies that are in no stage of the form, and no others */
    bool has_header;
    int64_t records;
    int64_t withheld;             /* outcomes whose other votes the caller may not see, or such sessions */
    struct evd_gold_counts *gold; /* in the call's arena; NULL unless the file is gold */
    struct evd_study_cursor after;
    struct evd_export *sessions;
    struct evd_export_files *files;
    struct evd_report *report; /* after the first run of a report */
    struct evd_results *results;
};

/* Lives in the call's arena. */
struct evd_export_stream {
    struct evd_cut_search search;
    struct evd_export_sheet sheet;
    struct evd_export_part part;
    struct evd_arena part_arena; /* reset for each file */
    struct evd_export_archive *archive;
    struct evd_export_rehearsal *rehearsal; /* see withheld.h; NULL before and after it */
    bool is_rehearsed;
    bool skipped_blinding; /* it holds work, and the caller was not strictly blinded when it began */
    evd_uuid cache_id;
    uint64_t revision;      /* of the project in the first run; 0: the file is not to be cached */
    struct evd_text cached; /* the cut, then the whole file; empty after a miss */
    struct evd_buffer sent; /* the same, so far */
};

/** Is the project certain to be as the export's first run saw it? */
bool evd_export_is_current(struct evd_call *call, const struct evd_export_stream *stream);

/** In a report's read hook: is its cut exactly the state of evd_call_revision? */
bool evd_export_shows_revision(struct evd_call *call);

extern const struct evd_parameter evd_parameter_gold, evd_parameter_names, evd_parameter_ids_only;

/** A writer for the next page of a table. The first page gets the header. */
struct evd_sheet_writer evd_export_page_start(struct evd_export_stream *stream, struct evd_buffer *out,
                                              const char *header);

extern const struct evd_export_source evd_source_answers, evd_source_answers_long, evd_source_answers_ndjson,
    evd_source_series, evd_source_columns, evd_source_form_manifest, evd_source_references, evd_source_references_ris,
    evd_source_studies, evd_source_decisions, evd_source_outcomes, evd_source_screening, evd_source_archive;

extern const struct evd_export_source evd_source_import_sources, evd_source_external_steps, evd_source_retrieval,
    evd_source_links, evd_source_study_sources, evd_source_adjudications, evd_source_quotes,
    evd_source_exclusion_quotes, evd_source_readings;

extern const struct evd_export_source evd_source_criteria, evd_source_stages, evd_source_stopping,
    evd_source_shared_tags, evd_source_frozen_reports, evd_source_removed_references;

/* For review.zip only. It adds its own entries to the archive, the last of which is its table. */
#define EVD_EXPORT_FILES_TABLE "files.csv"
extern const struct evd_export_source evd_source_files;
extern const struct evd_parameter evd_parameter_files;
struct evd_zip *evd_archive_zip(const struct evd_export_stream *stream);

/** The hooks of every export. */
void evd_export_stream_read(struct evd_call *call, const struct evd_export_source *source);
struct evd_outcome evd_export_stream_refuse(struct evd_call *call);
void evd_export_stream_derive(struct evd_call *call);

/** Add a page of the current file to the archive, and move on if it was the last. Sets the call's next piece. */
void evd_archive_send(struct evd_call *call, struct evd_export_stream *stream, struct evd_text page, bool has_more);

/* Cells that several tables share. Each has a function for its header. */

void evd_export_study_header(struct evd_sheet_writer *writer, const struct evd_export_part *part);
/** As evd_export_page_start(), with the study's columns before `header`. */
struct evd_sheet_writer evd_export_study_page_start(struct evd_export_stream *stream, struct evd_buffer *out,
                                                    const char *header);
void evd_export_study_cells(struct evd_sheet_writer *writer, const struct evd_export_part *part,
                            const struct evd_study *study);
void evd_export_reviewer_header(struct evd_sheet_writer *writer, const struct evd_export_part *part);
void evd_export_reviewer_cells(struct evd_sheet_writer *writer, const struct evd_export_part *part, evd_uuid id,
                               const struct evd_person *person);

#define EVD_EXPORT_QUOTE_HEADER "quote/page,quote/text,quote/sha256"
void evd_export_quote_cells(struct evd_sheet_writer *writer, const struct evd_quote *quote);

#endif
