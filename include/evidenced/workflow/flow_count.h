/* Counting a project's PRISMA flow, for its views and for the exports that must agree with it. */
#ifndef EVIDENCED_WORKFLOW_FLOW_COUNT_H
#define EVIDENCED_WORKFLOW_FLOW_COUNT_H

#include "evidenced/workflow/version.h"

/* The last stamps that a flow counts. UINT64_MAX means now. */
struct evd_flow_time {
    evd_stamp studies;
    evd_stamp searches; /* imports and external steps */
};

/**
 * Count the whole project in a long read, as an update if there is a previous version. The result is in
 * call->parts.arenas[0], so it does not outlast one run of a stream. Malformed if `previous` is unknown or too late.
 * A view reuses the count while the project is unchanged, so `rules` must be those of the request at time.studies.
 */
struct evd_flow_reads evd_flow_read_at(struct evd_call *call, const struct evd_flow_rules *rules,
                                       struct evd_flow_time time);

/* The same count, for a long read that walks the studies and then the citations itself. It sets the first four. */
struct evd_flow_walk {
    struct evd_call *call;
    const struct evd_flow_rules *rules;
    struct evd_arena *arena; /* outlasts the batches */
    struct evd_flow_time time;
    struct evd_flow_tally *tally;
    struct evd_uuids undone_since; /* imports whose citations may have been deleted after that time */
    int64_t previous_end_ms;
};

struct evd_outcome evd_flow_walk_begin(struct evd_flow_walk *walk);

/** For each study that had been added, in that order. `screened` is from evd_screened_study_at. */
void evd_flow_walk_add_study(struct evd_flow_walk *walk, const struct evd_study *study,
                             const struct evd_study *screened);
void evd_flow_walk_add_citation(struct evd_flow_walk *walk, const struct evd_citation *citation);

/** Also caches the flow. */
struct evd_flow_reads evd_flow_walk_finish(struct evd_flow_walk *walk);

/** Was the step recorded by then, and not yet corrected? If so, gives the time of its first version. Fetches. */
bool evd_flow_step_is_current(struct evd_call *call, const struct evd_external_step *step, evd_stamp stamp,
                              int64_t *ret_begun_ms);

#endif
