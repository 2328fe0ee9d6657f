/*
 * Results of long reads, kept for a few minutes so that the later pages of a list need not compute them again.
 *
 * An id must determine its bytes, so nothing is ever invalidated. The cache is bounded and belongs to one process:
 * every lookup may miss.
 */
#ifndef EVIDENCED_RUNTIME_RESULT_CACHE_H
#define EVIDENCED_RUNTIME_RESULT_CACHE_H

#include "evidenced/runtime/call.h"

/** Copies `result`, unless it is too large. */
void evd_result_cache_put(struct evd_call *call, evd_uuid id, struct evd_text result);

/** Up to `most_bytes` from the offset on, in the attempt's arena. Empty after a miss, and at or beyond the end. */
struct evd_text evd_result_cache_get(struct evd_call *call, evd_uuid id, size_t offset_bytes, size_t most_bytes);

/** For the runtime. */
struct evd_result_cache *evd_result_cache_new(void);
void evd_result_cache_free(struct evd_result_cache *cache);
void evd_result_cache_expire(struct evd_result_cache *cache, int64_t now_ms);

#endif
