/*
 * Verification: the stored records of a project, held against each other. Read only; one part after another, each page
 * by page, each page on a snapshot of its own.
 *
 * A part names what a page needs (read), then judges it (judge), noting what does not fit, and says how far it came.
 * What it notes are ids, numbers and words of this file: never an answer, a name or a title.
 */
#ifndef EVIDENCED_SRC_VERIFY_VERIFY_H
#define EVIDENCED_SRC_VERIFY_VERIFY_H

#include "evidenced/base/buffer.h"
#include "evidenced/runtime/walk.h"
#include "evidenced/store/audit.h"
#include "evidenced/verify/views.h"
#include "evidenced/workflow/view.h"

enum { EVD_VERIFY_RECOUNTED_STAGES = 8 };

/* What is carried from run to run, in the call's arena. */
struct evd_verification {
    size_t part;
    int64_t loaded_at; /* from a dump; 0: never */
    struct evd_walk walk;
    struct evd_index_audit audit;
    struct evd_verify_recount {
        evd_uuid state; /* of the stage's statistics when the recount began */
        int64_t counted_to;
        uint64_t remainder; /* their checksum, less that of the studies counted */
    } recount;
    struct evd_verify_recounts { /* of the stages of one page; one that is skipped is dropped */
        struct evd_verify_recount items[EVD_VERIFY_RECOUNTED_STAGES];
        size_t count;
    } recounts;
    struct evd_verify_files {
        evd_uuid content; /* being hashed */
        struct evd_sha256_running digest;
        int64_t hashed_bytes, damaged_count;
        int64_t used_bytes, usage_version; /* the sum so far, and the version of the usage record when it began */
    } files;
    struct evd_verification_summary sum;
    int64_t imported[EVD_END_OF_origin_status]; /* studies that came with the project, by their status in its file */
    int64_t form_seq;                           /* versions of the form that comes next that were looked at */
    evd_uuid last_study;
    evd_stamp last_stamp; /* of the last version of that study */
    struct evd_buffer *out;
};

struct evd_verify_part {
    void (*read)(struct evd_call *call, struct evd_verification *verification);
    void (*judge)(struct evd_call *call, struct evd_verification *verification);
};

extern const struct evd_verify_part evd_verify_forms, evd_verify_sharing, evd_verify_stages, evd_verify_studies,
    evd_verify_identities, evd_verify_sessions, evd_verify_drafts, evd_verify_versions, evd_verify_exposures,
    evd_verify_operations, evd_verify_open_operations;

/** Reads the next page of the index comparison. False once all indexes are known to match: the parts may run. */
bool evd_verify_indexes_read(struct evd_call *call, struct evd_verification *verification);

/** Reports that page. False after the last one, which ends the verification: the parts cannot use a damaged index. */
bool evd_verify_indexes_report(struct evd_call *call, struct evd_verification *verification);

extern const struct evd_verify_part evd_verify_merges, evd_verify_gold, evd_verify_bulk_locks;

extern const struct evd_verify_part evd_verify_statistics, evd_verify_reports, evd_verify_accounts;

extern const struct evd_verify_part evd_verify_inbox, evd_verify_intents, evd_verify_timers, evd_verify_rankings;

extern const struct evd_verify_part evd_verify_files, evd_verify_file_contents;
extern const struct evd_verify_part evd_verify_protocol, evd_verify_retractions, evd_verify_origins;
extern const struct evd_verify_part evd_verify_tags, evd_verify_messages, evd_verify_model_runs, evd_verify_readings;

/* The page of a part; in the attempt's state. */
struct evd_verify_page {
    struct evd_scan scan;
    const void *const *records;
    size_t count;
    bool ends;   /* nothing is behind it */
    void *extra; /* the part's own */
};

/* The checks of studies share one walk. Each gets its own `extra`, and may shorten the page for all of them. */
struct evd_verify_study_check {
    void (*read)(struct evd_call *call, struct evd_verify_page *page);
    void (*judge)(struct evd_call *call, const struct evd_verify_page *page);
};

extern const struct evd_verify_study_check evd_verify_review, evd_verify_tasks, evd_verify_ownership, evd_verify_sweeps;

/** Scan on from the part's place: at most `limit` records. */
struct evd_verify_page *evd_verify_scan(struct evd_call *call, const struct evd_verification *verification,
                                        enum evd_index_number index, size_t limit);

/** The page was judged to its end: on to the next, or to the next part. */
void evd_verify_page_done(struct evd_verification *verification, const struct evd_verify_page *page);

/** Note one thing that does not fit. Texts of this room or made of ids and numbers; `in` names the record's kind. */
void evd_verify_note(struct evd_call *call, enum evd_integrity_check check, evd_collection in, evd_uuid id,
                     struct evd_text expected, struct evd_text found);

/** Note that they are not the same id, when they are not. True when they are. */
bool evd_verify_same(struct evd_call *call, enum evd_integrity_check check, evd_collection in, evd_uuid id,
                     evd_uuid expected, evd_uuid found);

/** The same for numbers. */
bool evd_verify_number(struct evd_call *call, enum evd_integrity_check check, evd_collection in, evd_uuid id,
                       int64_t expected, int64_t found);

/** Note that a record another one names is not there. True when it is. */
bool evd_verify_there(struct evd_call *call, enum evd_integrity_check check, evd_collection in, evd_uuid id,
                      const void *record);

/** Note a record that a clock which was ahead has stamped, so that it cannot be changed yet. NULL is fine. */
void evd_verify_not_future(struct evd_call *call, evd_collection in, const void *record);

/** An id in a few words: `form 1b4e…`. */
struct evd_text evd_verify_id_text(struct evd_call *call, const char *what, evd_uuid id);

#endif
