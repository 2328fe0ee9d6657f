/*
 * The watermark: a lower bound for new stamps, so that the set of records at or below it is final.
 *
 * To seal a stamp, the runtime stores it in the service record and then waits for the attempts in flight. Any later
 * attempt knows it: other daemons read that record together with the epoch that the drain waits for, and a restarted
 * daemon reads it before it writes. No two clocks are compared.
 *
 * With a fleet the wait takes a second and needs every daemon, so the stamp is then stored in the project's list entry.
 * No daemon waits for it, or for an earlier one, again.
 *
 * A watermark more than EVD_LIMIT_CLOCK_AHEAD_MS ahead of the clock is ignored. Otherwise one export made under a wrong
 * date would stop all writes in all projects. Such a set-back of the clock is recorded in the store before any stamp is
 * made below the watermark, and before the watermark is lowered. So the set of records at or below a stored watermark
 * is final for as long as no further set-back is recorded. Daemons of 0.7.0 and earlier record none.
 */
#ifndef EVIDENCED_RUNTIME_WATERMARK_H
#define EVIDENCED_RUNTIME_WATERMARK_H

#include "evidenced/runtime/call.h"

/* Beside other daemons, a project is sealed again once so many of its studies have changed. */
enum { EVD_UNSEALED_STUDIES = 16 };

/** Is this the store's only daemon? Otherwise a seal waits for the others, for about a second. */
bool evd_call_is_alone(const struct evd_call *call);

/** In the derive of a streamed view or a job: seal `stamp` before the next run. call->cut.is_sealed is the result. */
void evd_call_seal(struct evd_call *call, evd_stamp stamp);

/** The project's records up to this stamp are final in the snapshot that showed these two, which may be NULL. */
evd_stamp evd_call_sealed(const struct evd_call *call, const struct evd_service *service,
                          const struct evd_known_project *project);

/** The key of the job_checkpoint that records set-backs. Its version counts them; `since` is the clock at the last. */
evd_uuid evd_watermark_set_backs_id(void);

/** The stored watermark, or 0 if it is ignored. `service` may be NULL. */
evd_stamp evd_watermark_stored(const struct evd_service *service, int64_t now_ms);

/** The stamp that new stamps must exceed, or 0. */
evd_stamp evd_watermark_get(const struct evd_runtime *runtime, int64_t now_ms);

/** Adopt a stored watermark. */
void evd_watermark_raise(struct evd_runtime *runtime, evd_stamp stamp, int64_t now_ms);

/** Read the stored watermark at start-up. Does nothing with a fleet, which reads it with every heartbeat. */
void evd_watermark_load(struct evd_runtime *runtime);

/**
 * For the runtime, after an attempt: store the seal that it requested. True if the call must now wait for a drain. If
 * the write lease is late, call->cut.is_requested stays set, and the runtime calls this again with the next lease.
 */
bool evd_watermark_finish(struct evd_call *call);

/** For the runtime, on a worker, after that drain. If this fails, the next seal waits again. */
void evd_watermark_store_seal(struct evd_call *call);

#endif
