/* Keeps the search index current. Commands only queue the ids of changed studies; a job indexes them. */
#ifndef EVIDENCED_WORKFLOW_SEARCH_QUEUE_H
#define EVIDENCED_WORKFLOW_SEARCH_QUEUE_H

#include "evidenced/workflow/outcomes.h"

enum { EVD_SEARCH_BATCH = 100 }; /* studies in one backlog record */

/* The studies that one attempt queues. NULL is the empty queue. */
struct evd_search_queue;

/** Queues the study if its words may change. `before` is NULL for a new study and `after` for a removed one. */
void evd_search_queue_add(struct evd_search_queue **queue, struct evd_arena *arena, const struct evd_study *before,
                          const struct evd_study *after);

/** Writes the queue. Call it once, in derive. */
void evd_search_queue_write(const struct evd_search_queue *queue, struct evd_call *call);

#endif
