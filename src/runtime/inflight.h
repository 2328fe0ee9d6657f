/*
 * In-flight registry: which attempts of a project are running, and who waits for those that were.
 *
 * An attempt is registered before its snapshot and taken out after its commit's fate is known. So whoever commits a
 * change and then waits for the attempts registered at that moment knows that no attempt which had read the old
 * state is still to commit. In one process that is the whole drain.
 *
 * Where others write to the same store, drains go by epochs (fleet/fleet.h): a number the store gives out, larger each
 * time. Each attempt carries the epoch its process knew of when it was registered, so everything the store held when an
 * epoch was given out was there for every attempt that carries it, or a later one.
 */
#ifndef EVIDENCED_SRC_RUNTIME_INFLIGHT_H
#define EVIDENCED_SRC_RUNTIME_INFLIGHT_H

#include "evidenced/runtime/call.h"

struct evd_inflight;

struct evd_inflight *evd_inflight_new(void);
void evd_inflight_free(struct evd_inflight *registry); /* no attempt may be registered; NULL is fine */

void evd_inflight_enter(struct evd_inflight *registry, struct evd_call *call);

/** Ends the call's attempt; returns the barriers' calls that it was the last for, linked by next_waiting. */
struct evd_call *evd_inflight_leave(struct evd_inflight *registry, struct evd_call *call);

/** Ends the call's attempt, but what it sent may still take effect until then (monotonic): it stays registered, without
 * the call, and evd_inflight_tick takes it out, up to a second later. */
void evd_inflight_linger(struct evd_inflight *registry, struct evd_call *call, int64_t until_ms);

/** True when no attempt of the call's project is registered; else the call will be returned by a later leave or tick.
 * A call without a project waits for the attempts of all projects. */
bool evd_inflight_drained(struct evd_inflight *registry, struct evd_call *call);

/** To be called now and then: returns the calls that need not wait any more, and those whose deadline is over, whose
 * barrier.remaining is not 0; linked by next_waiting. */
struct evd_call *evd_inflight_tick(struct evd_inflight *registry, int64_t now_ms);

/** The store gave out this epoch: attempts registered from now on carry it, unless they carry a later one.
 * One thread. */
void evd_inflight_see(struct evd_inflight *registry, int64_t epoch);

/** Every attempt that carried an epoch before this one has ended. */
int64_t evd_inflight_settled(struct evd_inflight *registry);

size_t evd_inflight_count(struct evd_inflight *registry);

#endif
