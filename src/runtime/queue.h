/*
 * The queue before the workers, and who may wait in it.
 *
 * Whoever comes at once with many others waits a little, and is served. But when more come than can be served, a long
 * queue only makes everybody wait, and so do many that share the processors. So once somebody has waited too long, few
 * are let in, and served soon; the others know at once. That ends when few had to be turned away for a while,
 * and at the latest EVD_LIMIT_QUEUE_OVERLOAD_MS after the last long wait.
 *
 * What goes on was let in before: it may always wait, and takes no place of those who come.
 *
 * Not guarded: whoever owns it sees to that.
 */
#ifndef EVIDENCED_SRC_RUNTIME_QUEUE_H
#define EVIDENCED_SRC_RUNTIME_QUEUE_H

#include "evidenced/runtime/task.h"

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct evd_queue {
    size_t most; /* tasks waiting */
    size_t few;  /* let in and not served yet, while it is overloaded */
    struct evd_task *first, *last;
    size_t count, let_in;
    int64_t overloaded_until_ms, backed_up_ms;
    int excess; /* positive if over a fifth of the recent arrivals were rejected */
};

/** Let a task in that comes. False: it is to be turned away. */
bool evd_queue_let_in(struct evd_queue *queue, struct evd_task *task, int64_t now_ms);

/** Add one that goes on. */
void evd_queue_add(struct evd_queue *queue, struct evd_task *task, int64_t now_ms);

/** The first, to be run; NULL when there is none. *ret_let_in: it came, and its end is to be told. */
struct evd_task *evd_queue_take(struct evd_queue *queue, bool *ret_let_in);

/** One that was let in has been run. */
void evd_queue_served(struct evd_queue *queue);

#endif
