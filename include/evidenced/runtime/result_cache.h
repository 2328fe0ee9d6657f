/*
 * Results of long reads, and parts of them, kept so that later pages and later requests need not compute them again.
 *
 * An id, together with a revision where one is given, must determine the content, so nothing is ever invalidated. The
 * cache is bounded and belongs to one process: every lookup may miss.
 */
#ifndef EVIDENCED_RUNTIME_RESULT_CACHE_H
#define EVIDENCED_RUNTIME_RESULT_CACHE_H

#include "evidenced/base/memo.h"
#include "evidenced/runtime/call.h"

/** Copies `result`, unless it is too large. */
void evd_result_cache_put(struct evd_call *call, evd_uuid id, struct evd_text result);

/** Up to `most_bytes` from the offset on, in the attempt's arena. Empty after a miss, and at or beyond the end. */
struct evd_text evd_result_cache_get(struct evd_call *call, evd_uuid id, size_t offset_bytes, size_t most_bytes);

/* Bytes under a digest of all that they were made from. With a nil key, these two do nothing and miss. */

/** A copy in `arena`. Empty after a miss. The metrics count it as a part. */
struct evd_text evd_cached_bytes_get(struct evd_call *call, evd_uuid key, struct evd_arena *arena);
void evd_cached_bytes_put(struct evd_call *call, evd_uuid key, struct evd_text bytes);

/* Results of a whole project. */

/**
 * A number for the state of the project that a view's snapshot shows. It ignores first drafts, notices and statistics.
 * 0 if that state is uncertain, inside a reader scope, and for commands that write. Only compare it for equality.
 *
 * Beside other daemons, the first use in an attempt fetches. It must be in the read hook, where a reader scope could
 * begin, or the result is 0. The same holds for the two functions below.
 */
uint64_t evd_call_revision(struct evd_call *call);

/** Copies the pieces as one result of the call's revision, in place of an earlier one. Needs a revision. */
void evd_result_cache_put_pieces(struct evd_call *call, evd_uuid id, const struct evd_text *pieces, size_t count);

static inline void evd_result_cache_put_current(struct evd_call *call, evd_uuid id, struct evd_text result) {
    evd_result_cache_put_pieces(call, id, &result, 1);
}

/** The whole result of the call's revision, copied to `arena`. Empty after a miss. */
struct evd_text evd_result_cache_get_current(struct evd_call *call, evd_uuid id, struct evd_arena *arena);

/*
 * Parts: structs that reports share without copying them. A part has an arena of its own, points to nothing outside it
 * but constants, and never changes once it is shared. A `holder` keeps a part alive until that arena is reset or done,
 * and must not be rewound to an earlier mark.
 */

/* The request neither uses nor fills the cache of revisions and parts. */
extern const struct evd_parameter evd_parameter_uncached;

/**
 * False with evd_parameter_uncached. The functions on parts need it to be true. A command that writes may use only a
 * part whose key it derives from what its own snapshot shows (CR-9).
 */
bool evd_result_cache_serves(const struct evd_call *call);

/** Also false for commands that write. Only then may a cached value replace a read of records that can change. */
bool evd_result_cache_serves_view(const struct evd_call *call);

/** The cache as a memo for this call's rules, in `arena`. NULL unless it serves the call. */
const struct evd_memo *evd_result_cache_memo(struct evd_call *call, struct evd_arena *arena);

/** NULL after a miss. */
const void *evd_cached_part_borrow(struct evd_call *call, evd_uuid id, struct evd_arena *holder);

/** A part to fill. Until it is shared, it uses the holder's account and escape. */
struct evd_cached_part *evd_cached_part_new(struct evd_call *call, struct evd_arena *holder);
struct evd_arena *evd_cached_part_arena(struct evd_cached_part *part);

/** False once the part is too large to be shared, or memory is short. */
bool evd_cached_part_may_grow(const struct evd_cached_part *part);

/** Offers `value`, which is in the part's arena, in place of an earlier one. The holder keeps it in any case. */
void evd_cached_part_share(struct evd_call *call, evd_uuid id, struct evd_cached_part *part, const void *value);

struct evd_result_cache_metrics {
    uint64_t misses, part_hits, part_misses; /* since the start */
    size_t size_bytes;
};

struct evd_result_cache_metrics evd_result_cache_metrics(const struct evd_runtime *runtime);

/* For the runtime. */

struct evd_budget;

/**
 * The cache holds up to EVD_LIMIT_RESULT_CACHE_BYTES, which the daemon sets aside. It may also take half of the
 * budget, until work needs that. Borrows the budget, which may be NULL.
 */
struct evd_result_cache *evd_result_cache_new(struct evd_budget *budget);
void evd_result_cache_free(struct evd_result_cache *cache);
void evd_result_cache_expire(struct evd_result_cache *cache, int64_t now_ms);

#endif
