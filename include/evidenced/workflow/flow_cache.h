/* Counted PRISMA flows, kept until the project changes: see runtime/result_cache.h. */
#ifndef EVIDENCED_WORKFLOW_FLOW_CACHE_H
#define EVIDENCED_WORKFLOW_FLOW_CACHE_H

#include "evidenced/workflow/flow_count.h"

/** A cache id from the request's profiles and previous version, and whatever else a result of this kind depends on. */
evd_uuid evd_flow_cache_id(const struct evd_call *call, const char *kind, struct evd_text inputs);

/** Copies a flow that this attempt has counted. */
void evd_flow_cache_put(struct evd_call *call, struct evd_flow_time time, const struct evd_flow_reads *counted,
                        struct evd_arena *scratch);

/** The flow that this attempt would count, copied to `arena`. False after a miss. */
bool evd_flow_cache_get(struct evd_call *call, struct evd_flow_time time, struct evd_arena *arena,
                        struct evd_flow_reads *ret_reads);

#endif
