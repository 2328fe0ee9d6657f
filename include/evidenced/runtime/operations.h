/*
 * The list of requests that are waiting for an operation to settle, which means to reach its final status.
 *
 * This module only keeps the list, and never uses the store. The driver reports each operation that settles, and its
 * waiters are then notified. An operation that settled earlier is not remembered. So begin to wait first, and read the
 * operation's record afterwards.
 *
 * Any thread may call. One mutex guards the list, and is also held while waiters are notified.
 */
#ifndef EVIDENCED_RUNTIME_OPERATIONS_H
#define EVIDENCED_RUNTIME_OPERATIONS_H

#include "evidenced/base/uuid.h"

#include <stddef.h>
#include <stdint.h>

struct evd_clock;
struct evd_operations;

/* A waiter, embedded in its owner. Set the first four members before evd_operations_wait. */
struct evd_operation_waiter {
    evd_uuid project, operation;
    int64_t deadline_ms; /* monotonic */
    /*
     * Called when the operation settles, the deadline passes or the daemon shuts down: exactly once, unless the wait
     * was cancelled. It runs on any thread, possibly before evd_operations_wait returns. The mutex is held, so it may
     * post a task but must not call this module. The waiter is no longer in the list by then.
     */
    void (*over)(struct evd_operation_waiter *waiter);
    struct evd_operation_waiter *next, **link; /* private to the list; `link` is NULL unless it is waiting */
};

/** Borrows the clock. Returns NULL if memory runs out. */
struct evd_operations *evd_operations_new(const struct evd_clock *clock);

/** The list must be empty. Accepts NULL. */
void evd_operations_free(struct evd_operations *operations);

/** Adds the waiter, until its operation settles or its deadline passes. It neither blocks nor allocates. */
void evd_operations_wait(struct evd_operations *operations, struct evd_operation_waiter *waiter);

/** Removes the waiter, if it is still waiting. On return, `over` is not running and will not be called. */
void evd_operations_cancel(struct evd_operations *operations, struct evd_operation_waiter *waiter);

/** Notifies the operation's waiters. Call it after the commit that settled the operation. `operations` may be NULL. */
void evd_operations_settled(struct evd_operations *operations, evd_uuid project, evd_uuid operation);

/** Notifies the waiters whose deadline has passed. Call it about ten times a second. */
void evd_operations_tick(struct evd_operations *operations);

/** For shutdown: notifies every waiter now, and each later one as soon as it is added. */
void evd_operations_release(struct evd_operations *operations);

/** The number of waiters. */
size_t evd_operations_waiting(struct evd_operations *operations);

#endif
