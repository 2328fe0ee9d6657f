/*
 * Stamps of the hybrid logical clock: 48 bits of milliseconds since 1970, 16 bits of counter.
 *
 * Stamps order records across aggregates; wall-clock fields order nothing. A host needs no state for them: what a
 * command read carries everything it must come after.
 */
#ifndef EVIDENCED_BASE_STAMP_H
#define EVIDENCED_BASE_STAMP_H

#include <stdint.h>

typedef uint64_t evd_stamp;

#define EVD_STAMP_COUNTER_BITS 16

int64_t evd_stamp_ms(evd_stamp stamp);

/** Is the stamp so far ahead of `wall_ms` (EVD_LIMIT_CLOCK_AHEAD_MS) that no command can come after it yet? */
bool evd_stamp_is_future(evd_stamp stamp, int64_t wall_ms);

/**
 * The stamp of a command that read nothing later than `largest_read` on a host whose clock says `wall_ms`:
 * the larger of the two, plus one tick.
 *
 * Returns false, *ret_stamp untouched, when that lies more than max_ahead_ms before the host's clock catches up
 * (outcome ClockDrift).
 */
bool evd_stamp_next(int64_t wall_ms, evd_stamp largest_read, int64_t max_ahead_ms, evd_stamp *ret_stamp);

#endif
