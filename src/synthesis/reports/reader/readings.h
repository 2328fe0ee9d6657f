/* The runs of language models, for the manuscript and the checks. */
#ifndef SYNTHESIS_REPORTS_READER_READINGS_H
#define SYNTHESIS_REPORTS_READER_READINGS_H

#include "evidenced/synthesis/domain/checks/checks.h"
#include "evidenced/workflow/readings.h"

/** The runs that had begun at `stamp`, without studies yet. Fetches. */
struct evd_run_results evd_report_runs_read(struct evd_call *call, const struct evd_workflow *workflow, evd_stamp stamp,
                                            struct evd_arena *arena);

/** Once their studies were added as they were at `stamp`: what the manuscript says of them, in the results' arena. */
struct evd_reported_runs evd_reported_runs_read(struct evd_call *call, const struct evd_run_results *results,
                                                evd_stamp stamp);

/** Once the report's studies were added, as they are today: one finding for each run with questioned exclusions that
 * nobody has looked at again. */
void evd_check_model_runs(struct evd_call *call, const struct evd_run_results *results, struct evd_checks *checks);

#endif
