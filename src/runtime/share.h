/*
 * A share of the workers: at most so many calls run in it at once, and at most one of each project. The others are
 * parked without a thread, and both projects and people take turns.
 */
#ifndef EVIDENCED_SRC_RUNTIME_SHARE_H
#define EVIDENCED_SRC_RUNTIME_SHARE_H

#include "evidenced/runtime/call.h"

#include <pthread.h>

struct evd_share {
    pthread_mutex_t mutex;
    size_t free_slots, waiting_count;
    struct evd_call *running, *waiting; /* linked by next_waiting */
};

void evd_share_init(struct evd_share *share, size_t slots);
void evd_share_done(struct evd_share *share);

/** True: the call has a slot. False: it is parked, and a later evd_share_leave returns it. */
bool evd_share_enter(struct evd_share *share, struct evd_call *call);

/** Frees the call's slot. Returns the parked call that has it now, or NULL. */
struct evd_call *evd_share_leave(struct evd_share *share, struct evd_call *call);

size_t evd_share_waiting(struct evd_share *share);

#endif
