/* Counting a project's PRISMA flow, for its views and for the exports that must agree with it. */
#ifndef EVIDENCED_WORKFLOW_FLOW_COUNT_H
#define EVIDENCED_WORKFLOW_FLOW_COUNT_H

#include "evidenced/workflow/version.h"

/* The time as of which a flow is counted: only records up to these stamps count. UINT64_MAX means now. */
struct evd_flow_time {
    evd_stamp studies;
    evd_stamp searches; /* the limit for imports and external steps */
};

/**
 * Count the PRISMA flow of the whole project, in a long read. If there is a previous version of the review, the flow is
 * that of an update. Returns Malformed if `previous` is unknown, or later than `time`.
 *
 * The result is in call->parts.arenas[0], so a streamed response must not keep it for its next piece. The cache key
 * does not cover `rules`, so they must be those that evd_flow_rules_read gives for this request at time.studies.
 */
struct evd_flow_reads evd_flow_read_at(struct evd_call *call, const struct evd_flow_rules *rules,
                                       struct evd_flow_time time);

/*
 * Counts a flow inside a long read that walks the studies and then the citations anyway. The caller sets the first four
 * members, calls _begin, adds each study and citation, and calls _finish.
 */
struct evd_flow_walk {
    struct evd_call *call;
    const struct evd_flow_rules *rules;
    struct evd_arena *arena; /* for the counts; must outlive the caller's batches */
    struct evd_flow_time time;
    struct evd_flow_tally *tally;
    struct evd_uuids undone_since; /* imports whose citations may have been deleted after that time */
    int64_t previous_end_ms;
};

struct evd_outcome evd_flow_walk_begin(struct evd_flow_walk *walk);

/**
 * Call it for each study that had been added by time.studies, oldest first. `screened` is the study as it was then,
 * from evd_screened_study_at. `known` is its evd_flow_classify, or NULL.
 */
void evd_flow_walk_add_study(struct evd_flow_walk *walk, const struct evd_study *study,
                             const struct evd_study *screened, const struct evd_flow_result *known);
void evd_flow_walk_add_citation(struct evd_flow_walk *walk, const struct evd_citation *citation);

/** Finish the count, cache the flow and return it. */
struct evd_flow_reads evd_flow_walk_finish(struct evd_flow_walk *walk);

/**
 * An external step is a count of work that was done outside this service. Had this one been recorded at `stamp`, and
 * not yet been replaced by a correction? If so, *ret_begun_ms is when its first version was recorded. Reads from the
 * store.
 */
bool evd_flow_step_is_current(struct evd_call *call, const struct evd_external_step *step, evd_stamp stamp,
                              int64_t *ret_begun_ms);

#endif
