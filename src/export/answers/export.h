/*
 * Exports: a form's completed sessions, walked page by page in one stable order and written in one of several formats.
 *
 * Order: studies by id, a study's sessions by id. Each session is written in the version it had at the cut.
 */
#ifndef EXPORT_ANSWERS_EXPORT_H
#define EXPORT_ANSWERS_EXPORT_H

#include "evidenced/base/buffer.h"
#include "evidenced/base/sha256.h"
#include "evidenced/domain/forms/form_history.h"
#include "evidenced/domain/results/dataset.h"
#include "export/stream/stream.h"

#define EVD_EXPORT_NDJSON_TYPE "application/x-ndjson"

/* One session of a page. */
struct evd_export_entry {
    evd_uuid study_id, session_id, version_id;
    size_t head_number;            /* among the page's heads, from 1; 0 if it was reopened */
    const struct evd_study *study; /* after a merge, the primary */
    const struct evd_person *author;
    const struct evd_form_session_version *version;
    const struct evd_pin_map *map;
    struct evd_pins pins;
    const struct evd_annotation_revision **revisions; /* by pin */
    struct evd_dataset_session answers;
    bool left_out;    /* its study was removed, a merge superseded it, or it belongs in another file or none */
    bool is_dormant;  /* the caller may see it, but its study is in no stage of the form */
    bool is_withheld; /* by strict blinding, and the caller may know that it exists */
    const struct evd_gold_snapshot *gold;
    struct evd_name gold_state;
    int64_t *tally; /* which of the part's gold counts it adds to; NULL: none */
};

/* What is carried from run to run, in the file's arena. */
struct evd_export {
    struct evd_dataset dataset;
    struct evd_text form_name;
    bool has_checks;                   /* it is of gold, and the form had asked for checks by the cut */
    struct evd_uuids form_items;       /* with `has_checks`: the keys of the version that was published then */
    struct evd_text *cells;            /* of a row being written: one a column */
    int64_t published_seq, unread_seq; /* versions from this one down are not in the dataset yet */
    evd_uuid after_study, after_form, after_session; /* the head the walk goes on behind; nil: from the beginning */
    size_t passed_heads;                             /* by the last run that scanned any; 0 before the first */
    struct {
        evd_uuid study, session, version;
        size_t item;             /* the next */
    } open;                      /* the version that is half written; nil: none */
    bool has_points, has_quotes; /* among the answers written so far */
    struct evd_export_part *part;
    const struct evd_export_sheet *sheet;
    struct evd_export_summary *summary; /* the manifest's; else NULL */
};

/* One run. */
struct evd_export_page {
    const struct evd_workflow *blinding;    /* see evd_blinding_read; with strict blinding, that of the cut */
    const struct evd_form_history *history; /* of the form; read when first needed */
    const struct evd_workflow *workflow;    /* at the cut; read when first needed */
    const struct evd_form *form;            /* the first run's only */
    const struct evd_form_version *version; /* of a run that reads columns */
    const struct evd_form_session *const *heads;
    size_t head_count;
    struct evd_export_entry *entries; /* to be written, in order */
    size_t count, written;
    bool whole; /* all that is to be exported of the heads is among the entries */
    bool ends;  /* there are no heads behind them */
    bool corrupt;
};

/* A session is written an item at a time: a row, an answer, a point. Items that are records count, else sessions do. */
struct evd_export_format {
    const char *file, *content_type;
    bool items_are_records;
    void (*head)(const struct evd_export *export, struct evd_buffer *out); /* NULL: none */
    size_t (*items)(const struct evd_export_entry *entry);
    void (*item)(const struct evd_export *export, const struct evd_export_entry *entry, size_t at,
                 struct evd_buffer *out);
};

extern const struct evd_export_format evd_export_csv, evd_export_long, evd_export_ndjson, evd_export_series,
    evd_export_quotes;

/* series.csv and quotes.csv of sessions that are known to have none. They write the header, and read no session. */
extern const struct evd_export_source evd_source_empty_series, evd_source_empty_quotes;

/** Read the next page. The number of store calls does not depend on the number of answers. */
void evd_export_read(struct evd_call *call, const struct evd_export_stream *stream);

/** NotFound, StoreCorrupt, or what else keeps it from going on; else the page's answers are arranged. */
struct evd_outcome evd_export_refuse(struct evd_call *call, struct evd_export_stream *stream);

/** A run that reads columns takes them; true when it was one. *ret_complete: they are all there now. */
bool evd_export_take_columns(struct evd_call *call, struct evd_export *export, bool *ret_complete);

/** The page's next entry is written whole. */
void evd_export_pass(struct evd_export *export, struct evd_export_page *page);

/** At the end of a run that wrote sessions: is there another? */
bool evd_export_goes_on(struct evd_export *export, const struct evd_export_page *page);

/** Name the records that evd_export_is_hidden needs for the page's entries, whose studies are read. Fetches. */
void evd_export_blinding_read(struct evd_call *call, const struct evd_export_part *part, struct evd_export_page *page);

/** Is the entry a colleague's session that the caller may not see? Sets its `is_withheld`. Reads. */
bool evd_export_is_hidden(struct evd_call *call, struct evd_export_page *page, struct evd_export_entry *entry);

/** For an export of gold: fill page->heads; each entry's version and `left_out`; each entry's state. All read. */
void evd_export_scan_gold(struct evd_call *call, struct evd_scan scan, struct evd_export_page *page);
void evd_export_read_gold(struct evd_call *call, const struct evd_export_part *part, struct evd_export_page *page);
void evd_export_read_gold_states(struct evd_call *call, const struct evd_export_part *part,
                                 struct evd_export_page *page);

/** The id of the snapshot that was current at the stamp, from a later one. Nil if there was none. Reads. */
evd_uuid evd_export_gold_at(struct evd_call *call, evd_uuid snapshot, evd_stamp stamp);

/** A revision is exported only where it is pinned, and only as it was written. False for NULL. */
bool evd_export_is_intact(const struct evd_annotation_revision *revision, const struct evd_pin *pin);

/** The origins of a row's gold answers, laid out like its notes. */
struct evd_text evd_export_origins(const struct evd_dataset_row *row, struct evd_arena *arena);

/** The digest so far, in hexadecimal. */
struct evd_text evd_export_digest_text(const struct evd_sha256_running *running, struct evd_arena *arena);

#endif
