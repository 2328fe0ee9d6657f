/*
 * Rate limits for each caller or address: a limit on concurrent calls, and a token bucket.
 *
 * The table has a fixed size, and a mutex for each shard. A full shard evicts the entry that has been idle longest,
 * which resets that caller's bucket. An entry with calls in flight is never evicted. Callers pass the time, so tests
 * control it.
 */
#ifndef EVIDENCED_API_LIMITER_H
#define EVIDENCED_API_LIMITER_H

#include "evidenced/base/uuid.h"

#include <stddef.h>
#include <stdint.h>

struct evd_limiter;
struct evd_limited; /* a caller's entry in the table, held while a call is in flight */

struct evd_limits {
    uint32_t in_flight; /* the most concurrent calls; 0: no limit */
    uint32_t rate;      /* sustained calls per second, at least 1 */
    uint32_t burst;     /* the bucket's capacity in calls, at least 1 */
};

enum evd_admission { EVD_ADMITTED, EVD_TOO_MANY_IN_FLIGHT, EVD_TOO_FAST };

enum { EVD_LIMITER_ENTRIES = 16384 };

/** `entries` is the table's size, rounded up to whole shards; 0 means EVD_LIMITER_ENTRIES. NULL if memory runs out. */
struct evd_limiter *evd_limiter_new(size_t entries);

/** No call may be in flight. Accepts NULL. */
void evd_limiter_free(struct evd_limiter *limiter);

/** Takes a token from the bucket of `who`, and counts a call in flight. After ADMITTED, pass *ret_held to
 * evd_limiter_leave. Also returns TOO_MANY_IN_FLIGHT if no entry can be evicted for `who`. `now_us` is monotonic. */
enum evd_admission evd_limiter_enter(struct evd_limiter *limiter, const struct evd_limits *limits, evd_uuid who,
                                     int64_t now_us, struct evd_limited **ret_held) __attribute__((warn_unused_result));

/** Ends a call that evd_limiter_enter admitted. `held` may be NULL. */
void evd_limiter_leave(struct evd_limiter *limiter, struct evd_limited *held);

/** Does the bucket of `who` hold at least one token? Takes none. */
bool evd_limiter_has(struct evd_limiter *limiter, const struct evd_limits *limits, evd_uuid who, int64_t now_us);

/** Takes a token from the bucket without counting a call in flight. False if the bucket is empty. */
bool evd_limiter_spend(struct evd_limiter *limiter, const struct evd_limits *limits, evd_uuid who, int64_t now_us);

#endif
