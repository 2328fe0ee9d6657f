/* A piece of work for a worker. It is embedded in the object that it works on, so queueing it copies nothing. */
#ifndef EVIDENCED_RUNTIME_TASK_H
#define EVIDENCED_RUNTIME_TASK_H

#include "evidenced/base/uuid.h"

#include <stdint.h>

enum evd_task_drop {
    EVD_TASK_DISPLACED, /* the queue was full, and a project with fewer requests in it needed the room */
    EVD_TASK_EXPIRED
};

struct evd_task {
    void (*run)(struct evd_task *task);
    /* Called instead of `run`, on any thread, so it must not block. NULL: the task waits however long it takes. */
    void (*drop)(struct evd_task *task, enum evd_task_drop why);
    int64_t deadline_ms; /* monotonic; applies only with `drop` */
    evd_uuid project;    /* projects take turns in the queue; nil: work outside projects */

    /* Private to the queue. */
    struct evd_task *next;
    bool is_new; /* a request that has not begun */
};

#endif
