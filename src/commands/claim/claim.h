/*
 * What the commands on claims and pools share. A *claim* reserves a reviewer slot on a study for a limited time. A
 * stage's *pool* is the index of its studies that need work.
 */
#ifndef EVIDENCED_SRC_COMMANDS_CLAIM_H
#define EVIDENCED_SRC_COMMANDS_CLAIM_H

#include "commands/support.h"
#include "evidenced/domain/stages/claim.h"
#include "evidenced/domain/stages/summary.h"
#include "evidenced/domain/studies/study.h"
#include "evidenced/records/keys.h"
#include "evidenced/records/list.h"
#include "evidenced/workflow/review.h"
#include "evidenced/workflow/study_update.h"
#include "evidenced/workflow/workload.h"

/* A ledgered command below a stage's path. */
#define EVD_STAGE_WORK(command_name, tail, capability, request_type, receipt_type)                                     \
    .name = (command_name), .method = EVD_COMMAND_POST, .path = "/v1/projects/{project}/stages/{stage}" tail,          \
    .needs = (capability), .commit = EVD_COMMIT_TXN, .body_limit_bytes = EVD_LIMIT_COMMAND_BODY_BYTES,                 \
    .request = &evd_type_##request_type, .answer = &evd_type_##receipt_type

#define EVD_ADMISSION_OUTCOMES                                                                                         \
    EVD_FENCED, EVD_STAGE_COMPLETED, EVD_PUBLICATION_IN_PROGRESS, EVD_STEP_LOCKED, EVD_ENOUGH_REVIEWERS, EVD_AT_CAPACITY

/* The stage and the study that a path names. */
struct evd_stage_study {
    const struct evd_stage_rules *rules;
    struct evd_study_update *update; /* NULL if the stage or the study does not exist */
};

/**
 * Read the path's stage and study, in one scan and usually two gets. Unless `profile_seq` is 0, that version of the
 * stage's profile is prefetched with them.
 */
struct evd_stage_study evd_stage_study_read(struct evd_call *call, int64_t profile_seq);

/* The caller's reviewer slot on the path's study. */
struct evd_claiming {
    struct evd_stage_study at;
    struct evd_slot slot;
    const struct evd_claim *held; /* the caller's claim, or NULL */
    const struct evd_session_draft *draft;
    struct evd_workload workload;
};

/** Read the caller's slot, claim and workload. It does not set `draft`. */
void evd_claiming_read(struct evd_call *call, struct evd_claiming *ret_state);

/** The first reason why the caller may not claim the slot or keep a claim on it, or OK. */
struct evd_outcome evd_claim_refuse(struct evd_call *call, struct evd_slot slot, const struct evd_study_update *update,
                                    const struct evd_workload *workload);

/**
 * Add or renew the caller's claim in `study`.
 *
 * page       the browser page that holds the claim, or nil
 * is_ahead   a claim in advance, which yields to a waiting reviewer. An ordinary claim never becomes one
 */
struct evd_claim_view *evd_claim_take(struct evd_call *call, struct evd_slot slot, struct evd_study *study,
                                      evd_uuid page, bool is_ahead);

/**
 * Read at most `limit` pool entries of `stage` whose random key is after `key`, and return their number. If `stage` is
 * NULL, it reads the project's studies instead.
 */
size_t evd_pool_scan(struct evd_call *call, const struct evd_stage *stage, int64_t key, size_t limit,
                     void *ret_records);

/** How many candidates the caller leaves to others, at the top of a list that all reviewers walk. `seed`: see next.h.
 */
size_t evd_pool_deferral(const struct evd_call *call, evd_uuid seed);

/** A mutable copy of the stage's pool record, or a new one. */
struct evd_stage_pool *evd_pool_change(struct evd_call *call, const struct evd_stage_rules *rules);

/** Append to the pool ledger, at most once per call. Sets the event's id, actor and time. */
void evd_pool_log(struct evd_call *call, struct evd_pool_event event, bool notifies);

/** Must the pool's entries be rebuilt for the current definitions, with no such fill running yet? Fetches. */
bool evd_pool_needs_fill(struct evd_call *call, const struct evd_workflow *workflow,
                         const struct evd_stage_rules *rules);

void evd_pool_begin_fill(struct evd_call *call, const struct evd_stage_rules *rules);

#endif
