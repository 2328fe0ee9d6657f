/* When the job that indexes studies gives way. */
#ifndef EVIDENCED_WORKFLOW_INDEXING_H
#define EVIDENCED_WORKFLOW_INDEXING_H

#include <stdbool.h>

struct evd_call;

enum { EVD_INDEXING_DELAY_MS = 60000 };

/**
 * In read: is somebody waiting for an operation of the project? It shares a thread with the jobs, so a job with a
 * backlog then takes one batch a round. An operation loses this priority after EVD_INDEXING_DELAY_MS without a
 * step. Fetches.
 */
bool evd_indexing_yields(struct evd_call *call);

#endif
