/*
 * The queue before the workers, and who may wait in it.
 *
 * A new request is rejected while the queue is full, or while its oldest task has waited over EVD_LIMIT_QUEUE_WAIT_MS.
 * Earlier rejections play no part, so they end as soon as the backlog does.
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
    size_t few;  /* so many unfinished requests are admitted whatever the wait */
    struct evd_task *first, *last;
    size_t count, let_in;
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
