/*
 * The checks before publishing. They are an export, so that they see the project exactly as its files do: at one cut,
 * a page at a time, through the same readers.
 *
 *   the flow and the stages ► pairs and merges ► gold against its candidates ► each form's results ► the studies ►
 * report
 *
 * Each pass is a source with a fresh stream->part. Only the last writes anything.
 */
#ifndef EVIDENCED_SRC_EXPORT_CHECKS_H
#define EVIDENCED_SRC_EXPORT_CHECKS_H

#include "evidenced/domain/results/checklist.h"
#include "evidenced/workflow/doubtful_merges.h"
#include "export/stream.h"
#include "export/study_labels.h"

/* The undecided change requests: the oldest EVD_LIMIT_PAGE of each stage, without their texts. */
struct evd_open_changes {
    struct evd_change_request *items;
    size_t count;
};

/* Carried from run to run, in the call's arena. */
struct evd_checks {
    struct evd_checklist *checklist;
    struct evd_arena run_arena; /* reset by each read; outlasts reader scopes */
    struct evd_buffer cases;    /* of this run, in that arena */
    size_t pass;
    int64_t as_of_ms;
    struct evd_uuids forms; /* published, and in a stage */
    size_t next_form;
    struct evd_uuids members; /* former ones too */
    struct evd_open_changes requests;
    bool is_flow_incomplete;
    struct evd_value after[2];  /* index values of the pass's last record; its id is in stream->part.after */
    struct evd_uuid_map paired; /* the studies of open duplicate pairs; each has a digest of its partners */
    struct evd_merge_walk merge_walk;
    struct evd_study_labels labels;
    struct evd_uuid_map shown; /* struct evd_finding_study of each named study */
};

/** For any hook. The case counts once the run is written, because a read may be repeated. Copies it. */
void evd_checks_note(struct evd_checks *checks, struct evd_checklist_case observed);

extern const struct evd_export_source evd_source_checks;

/* Its passes. */
extern const struct evd_export_source evd_source_check_project, evd_source_check_pairs, evd_source_check_merges,
    evd_source_check_gold, evd_source_check_results, evd_source_check_studies;
extern const struct evd_result_format evd_checks_result_format;

/** Notes the changes that members have typed, but that this current gold lacks. Fetches. */
void evd_checks_note_corrections(struct evd_call *call, struct evd_checks *checks, const struct evd_study *study,
                                 const struct evd_gold_snapshot *gold);

/** For the pass that names the studies: count this run's cases now. */
void evd_checks_flush(struct evd_checks *checks);

#endif
