/*
 * What the reconciliation commands share.
 *
 * A *task* is the reconciliation of one study's form. Its *candidates*, or inputs, are the reviewers' completed
 * versions, and its result is the *gold*, the final answers. Each command writes the Study, so it conflicts with a
 * reviewer's Save.
 */
#ifndef EVIDENCED_SRC_COMMANDS_GOLD_H
#define EVIDENCED_SRC_COMMANDS_GOLD_H

#include "commands/gold/views.h"
#include "commands/support.h"
#include "evidenced/domain/reconciliation/checking.h"
#include "evidenced/domain/stages/claim.h"
#include "evidenced/domain/stages/position.h"
#include "evidenced/domain/stages/summary.h"
#include "evidenced/domain/studies/study.h"
#include "evidenced/effects/notice.h"
#include "evidenced/records/keys.h"
#include "evidenced/records/list.h"

#define EVD_TASK_COMMAND(command_name, tail, capability, request_type, receipt_type)                                   \
    .name = (command_name), .method = EVD_COMMAND_POST, .path = EVD_TASK_PATH tail, .needs = (capability),             \
    .commit = EVD_COMMIT_TXN, .scope = EVD_WRITES_STUDY, .lanes = evd_lane_of_study,                                   \
    .body_limit_bytes = EVD_LIMIT_COMMAND_BODY_BYTES, .request = &evd_type_##request_type,                             \
    .answer = &evd_type_##receipt_type

#define EVD_TASK_OUTCOMES(...)                                                                                         \
    EVD_OUTCOMES(EVD_FENCED, EVD_STAGE_COMPLETED, EVD_STEP_LOCKED, EVD_PUBLICATION_IN_PROGRESS, __VA_ARGS__)

struct evd_task_reads {
    struct evd_outcome outcome;      /* NotFound, or why the form's stages do not allow work on the study */
    struct evd_study_update *update; /* this and the rest are NULL after NotFound */
    struct evd_study *study;
    struct evd_gold_task *task; /* mutable, part of `study` */
    const struct evd_form *form;
};

/** The form with this id, or NULL unless a stage uses it. */
const struct evd_form *evd_bound_form(const struct evd_workflow *workflow, evd_uuid form);

/** Read the task that the path names. Also fetches whatever was named before. */
struct evd_task_reads evd_task_read(struct evd_call *call);

/** Like evd_task_read, for a study that was already read. `study` may be NULL. */
struct evd_task_reads evd_task_read_of(struct evd_call *call, const struct evd_workflow *workflow,
                                       const struct evd_study *study, evd_uuid form);

/**
 * Returns read->outcome if it is a refusal. Otherwise refuses unless the caller holds this generation's editor claim.
 */
struct evd_outcome evd_task_refuse_unclaimed(const struct evd_call *call, const struct evd_task_reads *read,
                                             int64_t generation);

/** The editor did some work: renew the lease and mark their assignment started. */
void evd_task_touch(struct evd_call *call, struct evd_gold_task *task);

/** Name the reviewers who have completed the task's form in `partners`, for the next fetch. */
void evd_task_want_partners(struct evd_call *call, const struct evd_task_reads *read, struct evd_partners *partners);

/** Write the study and render a task receipt. draft_etag: 0 for none. */
void evd_task_write(struct evd_call *call, const struct evd_task_reads *read, int64_t draft_etag);

evd_uuid evd_reconciliation_version_id(const struct evd_task_reads *read, evd_uuid command_id);

/** Store the choices as the task's next Save. The caller writes the Study. */
void evd_reconciliation_version_write(struct evd_call *call, const struct evd_task_reads *read,
                                      const struct evd_based_resolution *choices, evd_uuid author);

/* The final answers that the next ones replace. All zero if there are none. */
struct evd_earlier_gold {
    const struct evd_gold_snapshot *snapshot;
    struct evd_comparison compared;  /* the comparison they came from; zeroed if it is damaged */
    struct evd_gold_answers answers; /* matched to the next comparison; none if they are withdrawn */
};

/** Read the task's current gold. `comparison` is the new one, and has been through evd_compare. */
struct evd_earlier_gold evd_earlier_gold_read(struct evd_call *call, const struct evd_task_reads *read,
                                              const struct evd_comparison *comparison);

/** For a comparison that is shown: evd_resolution_add_uncovered with the study's gold, if the caller may read that. */
void evd_earlier_gold_offer(struct evd_call *call, const struct evd_study *study,
                            const struct evd_comparison *comparison, struct evd_resolution *resolution);

/** Likewise evd_resolution_add_arm_sizes, if that gold is from before the form asked for an arm's n. */
void evd_earlier_sizes_offer(struct evd_call *call, const struct evd_study *study,
                             const struct evd_comparison *comparison, struct evd_resolution *resolution);

/** Refuses digests from a personal token, from one of the study's reviewers, or for a form that never asked for any. */
struct evd_outcome evd_task_refuse_checker(const struct evd_call *call, const struct evd_task_reads *read,
                                           struct evd_uuids checked);

/** The items of the final answers that the resolution would give, with the checks that they keep from the task's gold.
 */
struct evd_checkables evd_checkables_read(struct evd_call *call, const struct evd_gold_task *task,
                                          const struct evd_comparison *comparison,
                                          const struct evd_resolution *resolution);

/** Add those that need a check, or have one, to the view. */
void evd_checkables_show(struct evd_checkables items, struct evd_comparison_view *view, struct evd_arena *arena);

struct evd_gold_publication;

/**
 * Read what publishing `gold` needs. The answers must be valid. `snapshot` gives the inputs, form version, publisher
 * and flags. `checked` are the digests that the caller has confirmed. For a retraction, pass no answers, a NULL
 * comparison, and the reason in `snapshot`.
 */
struct evd_gold_publication *evd_gold_read(struct evd_call *call, const struct evd_task_reads *read,
                                           struct evd_comparison *comparison, struct evd_gold_answers gold,
                                           struct evd_gold_snapshot snapshot, struct evd_uuids checked);

/** The publication's items with their checkers. None if the form never asked for checks. */
struct evd_checkables evd_gold_checkables(const struct evd_gold_publication *publication);

/** Does the form ask for checks that the publication lacks? */
bool evd_gold_lacks_checks(const struct evd_gold_publication *publication, const struct evd_form *form);

/**
 * Like evd_gold_read, for the answers that all candidates agree on. `comparison` holds `inputs` as its candidates.
 * Returns NULL if they differ.
 */
struct evd_gold_publication *evd_gold_read_unanimous(struct evd_call *call, const struct evd_task_reads *read,
                                                     struct evd_comparison *comparison, struct evd_uuids inputs,
                                                     evd_uuid publisher);

/** Write the snapshot, close the queries whose targets it changes, and settle or reopen the task. The caller writes the
 * Study. */
void evd_gold_write(struct evd_call *call, const struct evd_task_reads *read, struct evd_gold_publication *publication);

/** Close an open query, and remove it from the task. `query` is a mutable copy, which is written. */
void evd_query_close(struct evd_call *call, struct evd_gold_task *task, struct evd_gold_query *query,
                     enum evd_query_state state);

#endif
