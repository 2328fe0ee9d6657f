/*
 * Reading a project as it was at a stamp, from its append-only records. UINT64_MAX means now. The functions read from
 * the store.
 */
#ifndef EVIDENCED_WORKFLOW_HISTORY_H
#define EVIDENCED_WORKFLOW_HISTORY_H

#include "evidenced/domain/reconciliation/extraction.h"
#include "evidenced/domain/stages/position.h"
#include "evidenced/runtime/reader.h"

/**
 * The newest record of an index that was written at or before `stamp`, or NULL. `scan` must fix every field of the
 * index except the last, which is an increasing number at `seq_offset` in the record.
 */
const void *evd_latest_at(struct evd_call *call, struct evd_scan scan, size_t seq_offset, evd_stamp stamp);

/** The publications of a form (may be NULL), with their policies. Reads only if the form has more than one version. */
struct evd_form_history evd_form_history_read(struct evd_call *call, const struct evd_form *form);

/* The state of a reviewer's session at some stamp. */
struct evd_session_at {
    evd_uuid version;   /* its newest version; nil if none had been saved */
    evd_uuid candidate; /* the version to compare: `version`, or the earlier Complete that it only repeats */
    int64_t form_version_seq;
    int64_t sought_seq;               /* the newest form version whose every item the reviewer looked for */
    bool is_completed, is_unfinished; /* neither: withdrawn, or not saved yet */
};

struct evd_session_at evd_session_at(struct evd_call *call, const struct evd_form_session *head, evd_stamp stamp);

/** The session's versions with a stamp greater than `after` and at most `until`, oldest first. */
struct evd_session_versions evd_session_versions_read(struct evd_call *call, evd_uuid session, evd_stamp after,
                                                      evd_stamp until);

/** The study's outcome under the profile; NULL before the first vote. */
const struct evd_screening_outcome *evd_outcome_at(struct evd_call *call, const struct evd_study *study,
                                                   evd_uuid profile, evd_stamp stamp);

/** The stored version of that outcome. Always reads from the store. */
const struct evd_outcome_version *evd_outcome_version_at(struct evd_call *call, const struct evd_study *study,
                                                         evd_uuid profile, evd_stamp stamp);

/** The stages, profiles and forms that were deleted after the stamp. Returns the count. */
size_t evd_deleted_since(struct evd_call *call, evd_stamp stamp, const struct evd_deleted_definition ***ret_deleted);

/** The stages that existed at `stamp`. Of each, only `settings` is set, to those of that time. Batches are not read. */
const struct evd_workflow *evd_workflow_at(struct evd_call *call, evd_stamp stamp);

/** Like evd_position_facts_at, but as if the study had been neither merged nor removed. */
struct evd_position_facts evd_position_facts_if_listed_at(struct evd_call *call, const struct evd_workflow *workflow,
                                                          const struct evd_study *study, evd_stamp stamp);

/** What decided the study's stages at `stamp`: its screening outcomes, retrieval status and link. */
struct evd_position_facts evd_position_facts_at(struct evd_call *call, const struct evd_workflow *workflow,
                                                const struct evd_study *study, evd_stamp stamp);

#endif
