/*
 * Results of long reads, kept so that later pages and later requests need not compute them again.
 *
 * An id, together with a revision where one is given, must determine the bytes, so nothing is ever invalidated. The
 * cache is bounded and belongs to one process: every lookup may miss.
 */
#ifndef EVIDENCED_RUNTIME_RESULT_CACHE_H
#define EVIDENCED_RUNTIME_RESULT_CACHE_H

#include "evidenced/runtime/call.h"

/** Copies `result`, unless it is too large. */
void evd_result_cache_put(struct evd_call *call, evd_uuid id, struct evd_text result);

/** Up to `most_bytes` from the offset on, in the attempt's arena. Empty after a miss, and at or beyond the end. */
struct evd_text evd_result_cache_get(struct evd_call *call, evd_uuid id, size_t offset_bytes, size_t most_bytes);

/**
 * A number for the state of the project that a view's snapshot shows. It ignores first drafts, notices and statistics.
 * 0 if that state is uncertain, inside a reader scope, and for commands that write. Only compare it for equality.
 *
 * Beside other daemons, the first use in an attempt fetches. It must be in the read hook, where a reader scope could
 * begin, or the result is 0. The same holds for the two functions below.
 */
uint64_t evd_call_revision(struct evd_call *call);

/** Copies a result of the call's revision, in place of that of an earlier one. Does nothing without a revision. */
void evd_result_cache_put_current(struct evd_call *call, evd_uuid id, struct evd_text result);

/** The whole result of the call's revision, copied to `arena`. Empty after a miss. */
struct evd_text evd_result_cache_get_current(struct evd_call *call, evd_uuid id, struct evd_arena *arena);

/** For the runtime. */
struct evd_result_cache *evd_result_cache_new(void);
void evd_result_cache_free(struct evd_result_cache *cache);
void evd_result_cache_expire(struct evd_result_cache *cache, int64_t now_ms);

#endif
