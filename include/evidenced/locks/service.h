/*
 * The coordinator behind a mutex and a clock, for use from any thread.
 */
#ifndef EVIDENCED_LOCKS_SERVICE_H
#define EVIDENCED_LOCKS_SERVICE_H

#include "evidenced/locks/coordinator.h"

struct evd_clock;
struct evd_locks;

/** Borrows the clock. */
struct evd_locks *evd_locks_new(const struct evd_clock *clock);
void evd_locks_free(struct evd_locks *locks);

/** Locks the mutex and sets the coordinator's time. */
struct evd_coordinator *evd_locks_enter(struct evd_locks *locks);

/** Unlocks the mutex, then calls `done` for each completed request. */
void evd_locks_leave(struct evd_locks *locks);

/** True if the request completed at once. Otherwise its `done` is called, on any thread, and must not block. */
bool evd_locks_submit(struct evd_locks *locks, struct evd_lock_request *request);

struct evd_lock_stats evd_locks_stats(struct evd_locks *locks);

#endif
