/* Files that follow the studies of a cut, in the order they were added. */
#ifndef EXPORT_STUDIES_STUDIES_H
#define EXPORT_STUDIES_STUDIES_H

#include "export/stream/stream.h"

struct evd_study_entry {
    const struct evd_study *study;
    const struct evd_study_removal *removal; /* at the cut */
    evd_uuid main_report;                    /* at the cut; nil unless it is linked */
    struct evd_name retrieval;               /* at the cut; only for retrieval.csv, and to note studies */
    bool is_exported;
    bool has_rare_decisions;                /* an adjudication, or quotes; only for decisions.csv */
    struct evd_study_screening *screenings; /* by profile */
    const struct evd_citation *citation;    /* for RIS: the one with its other fields, if any */
};

struct evd_study_export_page {
    struct evd_export_part *part; /* set for writing */
    struct evd_sheet_writer writer;
    struct evd_study_entry *entries;
    size_t count;
    bool has_more, is_corrupt, shows_notes;
    bool is_unsure_last;                 /* of the two last columns of decisions.csv */
    const struct evd_profile **profiles; /* published in the cut, by id */
    size_t profile_count;
};

/*
 * An archive has several tables in which few studies have a row. It notes those studies while it writes decisions.csv,
 * so that these tables need not read all studies again.
 */
struct evd_notable_studies {
    struct evd_study_cursor *items; /* in their order; in the call's arena */
    size_t count;
    bool is_complete, has_overflowed;
};

struct evd_notable_studies *evd_archive_notable_studies(const struct evd_export_stream *stream);

struct evd_study_table {
    bool notes_studies; /* the notable ones, in an archive */
    bool is_sparse;     /* only notable studies have rows */
    bool lists_removed;
    bool is_editable; /* it may come back as a bulk update */
    void (*read)(struct evd_call *call, const struct evd_export_part *part,
                 struct evd_study_export_page *page);   /* may be NULL */
    void (*header)(struct evd_study_export_page *page); /* may be NULL */
    /* Writes the study's rows and returns their number. */
    size_t (*rows)(struct evd_study_export_page *page, const struct evd_study_entry *entry);
};

extern const struct evd_parameter evd_parameter_unsure, evd_parameter_exposure;

void evd_study_table_read(struct evd_call *call, const struct evd_export_stream *stream);
struct evd_outcome evd_study_table_refuse(struct evd_call *call, struct evd_export_stream *stream);
bool evd_study_table_write(struct evd_call *call, struct evd_export_stream *stream, struct evd_buffer *out);

/** A row of references.csv, and one more cell for each of the lists. */
void evd_export_reference_row(struct evd_sheet_writer *writer, const struct evd_study *study,
                              const struct evd_texts *lists, size_t list_count);

#define EVD_STUDY_SOURCE(name, ...)                                                                                    \
    static const struct evd_study_table name##_table = {__VA_ARGS__};                                                  \
    const struct evd_export_source evd_source_##name = {.read = evd_study_table_read,                                  \
                                                        .refuse = evd_study_table_refuse,                              \
                                                        .write = evd_study_table_write,                                \
                                                        .table = &name##_table}

#endif
