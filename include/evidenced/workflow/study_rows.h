/*
 * Turns records into studies and citations, for AddStudies and for imports.
 *
 * In read: init, want each row, prepare. In derive: write. A dry run calls fetch and match instead.
 */
#ifndef EVIDENCED_WORKFLOW_STUDY_ROWS_H
#define EVIDENCED_WORKFLOW_STUDY_ROWS_H

#include "evidenced/workflow/identities.h"
#include "evidenced/workflow/notice_marks.h"
#include "evidenced/workflow/secondary_identities.h"
#include "evidenced/workflow/study_update.h"

struct evd_incoming_row {
    struct evd_citation citation; /* `record` is NULL for a row that was not requested */
    struct evd_match_record keys;
    unsigned malformed; /* identifiers */
    struct evd_match match;
    struct evd_row_fingerprint {
        const struct evd_study_fingerprint *record;
        const struct evd_study *study;
    } fingerprint, variant, former[EVD_FORMER_FINGERPRINTS];
    const struct evd_study *stored;                /* the matched study */
    const struct evd_study_update *recall;         /* returns it to screening; NULL unless it is set aside */
    const struct evd_study_update *primary_recall; /* likewise for the study that it is merged into */
};

struct evd_study_rows {
    struct evd_call *call;
    struct evd_incoming_row *items;
    size_t count;
    struct evd_identities identities;
    struct evd_secondary_identities secondary;
    struct evd_notice_marks marks;
    const struct evd_workflow *workflow;
    bool merges;
};

void evd_study_rows_init(struct evd_study_rows *rows, struct evd_call *call, size_t count);

/**
 * Set row `at` and request what matching it needs. An added study gets the id of its citation. `source` is NULL for a
 * record that came from no file.
 */
void evd_study_rows_want(struct evd_study_rows *rows, size_t at, const struct evd_citation *citation,
                         const struct evd_source_record *source);

/** Fetch what matching needs. */
void evd_study_rows_fetch(struct evd_study_rows *rows);

/** Set each row's `match`, without reading. Returns the number of refused rows. */
size_t evd_study_rows_match(struct evd_study_rows *rows, struct evd_matcher *matcher);

/** Fetch, match with a new matcher, and fetch what writing needs. Returns the number of refused rows. */
size_t evd_study_rows_prepare(struct evd_study_rows *rows, bool merges);

/** Write the prepared rows. Sets each citation's `filled`, and a warning where a bulk lock prevents filling. */
void evd_study_rows_write(struct evd_study_rows *rows);

/** The study that a citation adds, in the attempt's arena. */
struct evd_study *evd_study_of_citation(struct evd_call *call, const struct evd_citation *citation);

/** A study's position in lists. It is evenly spread, since the id is a hash, and never 0. */
int64_t evd_study_random_key(evd_uuid study);

#endif
