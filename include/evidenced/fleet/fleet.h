/*
 * The fleet: the daemons that write to one store. A daemon is also called an instance.
 *
 * Each has a record in the store. Once a second, its heartbeat changes that record and reads the others'. From these, a
 * daemon knows three things without asking the store again:
 *
 *   - Whether it may write. It needs the write lease that a recent heartbeat grants. A command waits for the lease, and
 *     gets StoreUnavailable at its deadline. While a daemon may be running that is too old to write beside this one
 *     (records/level.h), commands get Refused (writerFloor).
 *   - When the earlier attempts of every daemon have ended. A revocation such as SetMember responds only then, which
 *     takes about a second if there are other daemons.
 *   - Which daemons have died: those whose records it has seen unchanged for their whole expiry time.
 *
 * The essay in src/fleet/fleet.c explains why this is safe. The embedded store has one process, and needs no fleet.
 */
#ifndef EVIDENCED_FLEET_FLEET_H
#define EVIDENCED_FLEET_FLEET_H

#include "evidenced/base/uuid.h"
#include "evidenced/runtime/runtime.h"

#include <stddef.h>
#include <stdint.h>

struct evd_clock;
struct evd_fleet;
struct evd_random;
struct evd_store;

enum evd_fleet_state {
    EVD_FLEET_JOINING,   /* it may not write yet: at start-up, or after its record has expired */
    EVD_FLEET_HELD_BACK, /* it may not write until a daemon of an incompatible older version has gone */
    EVD_FLEET_SERVING,
    EVD_FLEET_TOO_OLD, /* the store's floor is above its level, so it will never write again */
    EVD_FLEET_LEFT
};

/* Callbacks, each of which may be NULL. They run on the fleet's thread, and must not call the fleet. */
struct evd_fleet_observer {
    void *self;
    void (*changed)(void *self, enum evd_fleet_state state);
    void (*inherited)(void *self); /* another daemon may have gone, and this one must resume its background work */
};

struct evd_fleet_options {
    const struct evd_clock *clock; /* borrowed from the runtime, as is `random` */
    const struct evd_random *random;
    const char *version, *address; /* shown to operators; borrowed for the life of the fleet */
    int64_t level, floor;          /* this version's level of records, and the lowest that may write beside it */
    int64_t max_clock_skew_ms;     /* between instances; 0: no limit */
    bool has_thread;               /* false: tests run it by evd_fleet_step */
    struct evd_fleet_observer observer;
};

/** The new fleet does nothing until evd_fleet_start. */
struct evd_fleet *evd_fleet_new(const struct evd_fleet_options *options);

/** The hooks for the runtime's options. They live as long as the fleet. */
const struct evd_runtime_fleet *evd_fleet_hooks(struct evd_fleet *fleet);

/** Join, and begin the heartbeats. Borrows the runtime and the store until the fleet is freed. */
void evd_fleet_start(struct evd_fleet *fleet, struct evd_runtime *runtime, struct evd_store *store);

/** Wait at most `most_ms` for joining to end, and return the state. Needs `has_thread`. */
enum evd_fleet_state evd_fleet_await(struct evd_fleet *fleet, int64_t most_ms);

/** Run a fleet that has no thread by one step. Returns false if nothing is due. */
bool evd_fleet_step(struct evd_fleet *fleet);

/** Is none of the fleet's own commands running? A fleet without a thread may be freed only then. */
bool evd_fleet_is_idle(const struct evd_fleet *fleet);

/**
 * Give up the lease and delete this daemon's record, so that the others need not wait for it to expire. Call it once
 * every call has its response. With a thread, it returns when the record is deleted or that has failed. Without one,
 * call evd_fleet_step until the state is EVD_FLEET_LEFT.
 */
void evd_fleet_leave(struct evd_fleet *fleet);

enum evd_fleet_state evd_fleet_state(struct evd_fleet *fleet);

/** Whether this instance refuses writes because its clock exceeds max_clock_skew_ms. */
bool evd_fleet_is_skewed(const struct evd_fleet *fleet);

/** The state of this instance's write lease. From any thread. */
enum evd_lease_state evd_fleet_lease(const struct evd_fleet *fleet);

struct evd_fleet_figures {
    size_t instances; /* with a record: this daemon, and also dead ones that have not expired yet */
    size_t awaited;   /* calls that are waiting for other daemons' earlier attempts */
    bool may_write;
};
void evd_fleet_figures(struct evd_fleet *fleet, struct evd_fleet_figures *ret_figures);

/**
 * Call it before the runtime is closed, when no call is waiting. Accepts NULL. Unless evd_fleet_leave came first, the
 * other daemons must wait for this one's record to expire.
 */
void evd_fleet_free(struct evd_fleet *fleet);

#endif
