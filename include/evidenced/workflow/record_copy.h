/*
 * A walk through all of a project's studies or citations, or a model's readings, that reads only those which have
 * changed. The others come from a cached copy, which all long reads of a daemon share.
 *
 *     struct evd_copy_walk *walk = evd_copy_walk_new(call, EVD_COPY_OF_STUDIES, arena);
 *     for (struct evd_records batch; evd_copy_walk_next(walk, &batch);)
 *
 * Each batch has a reader scope, as in batch.h. The walk gives the records of the attempt's snapshot, so every rule,
 * blinding included, is applied after it. But they may lack the texts that no report needs: see `reduce_*`.
 */
#ifndef EVIDENCED_WORKFLOW_RECORD_COPY_H
#define EVIDENCED_WORKFLOW_RECORD_COPY_H

#include "evidenced/workflow/batch.h"

enum evd_copy_kind {
    EVD_COPY_OF_STUDIES,  /* in the order of all_studies */
    EVD_COPY_OF_CITATIONS /* in the order of citations_of_study */
};

struct evd_records {
    const void *const *items;
    size_t count;
};

/**
 * For a long read. Fetches. The arena must outlast the walk, and must not be rewound. For a command that writes, and
 * without the cache, this is a plain walk through the store.
 */
struct evd_copy_walk *evd_copy_walk_new(struct evd_call *call, enum evd_copy_kind kind, struct evd_arena *arena);

/** Likewise, the readings of one run, in the order of their index. */
struct evd_copy_walk *evd_copy_walk_of_readings(struct evd_call *call, evd_uuid run, struct evd_arena *arena);

/** A plain walk through the store, for callers that take either. */
struct evd_copy_walk *evd_copy_walk_of(struct evd_call *call, struct evd_batch batch, struct evd_arena *arena);

/** Frees the batch and gives the next, which is not empty. False at the end, to which the loop must run. */
bool evd_copy_walk_next(struct evd_copy_walk *walk, struct evd_records *ret_batch);

/** Equal for the walks that use or make the same copy. Nil if there is none. */
evd_uuid evd_copy_walk_id(const struct evd_copy_walk *walk);

#endif
