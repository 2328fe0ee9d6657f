/*
 * The votes behind a walk through the studies (record_copy.h). A decision never changes, so a cached copy of one
 * profile's decisions spares their store calls for as long as the walk's own copy lasts.
 */
#ifndef EVIDENCED_WORKFLOW_DECISION_COPY_H
#define EVIDENCED_WORKFLOW_DECISION_COPY_H

#include "evidenced/runtime/reader.h"

/** `walk` is from evd_copy_walk_id. The arena must outlast the walk, and must not be rewound. */
struct evd_decision_copy *evd_decision_copy_new(struct evd_call *call, evd_uuid walk, evd_uuid profile,
                                                struct evd_arena *arena);

/**
 * Reads the rated votes and the adjudications of a batch of studies, and the decisions that those replaced. EVD_WANT
 * then finds them in this scope. Each step back takes at most one store call.
 */
void evd_decision_copy_prefetch(struct evd_decision_copy *copy, const struct evd_study *const *studies, size_t count);

/** After the last batch: offers the copy to the cache, if this walk made it. */
void evd_decision_copy_finish(struct evd_decision_copy *copy);

#endif
