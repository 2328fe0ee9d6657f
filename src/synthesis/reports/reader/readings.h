/* The runs of language models, for the manuscript and the checks. */
#ifndef SYNTHESIS_REPORTS_READER_READINGS_H
#define SYNTHESIS_REPORTS_READER_READINGS_H

#include "evidenced/synthesis/domain/checks/checks.h"
#include "evidenced/workflow/readings.h"

/** The runs that had begun at `stamp`, in `arena`. `workflow` is that of the same time. */
struct evd_reported_runs evd_reported_runs_read(struct evd_call *call, const struct evd_workflow *workflow,
                                                evd_stamp stamp, struct evd_arena *arena);

/** One finding for each run with questioned exclusions that nobody has looked at again. */
void evd_check_model_runs(struct evd_call *call, const struct evd_workflow *workflow, struct evd_checks *checks);

#endif
