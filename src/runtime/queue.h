/*
 * The workers' queue. Each project's tasks wait in order, and projects take turns, one task each.
 *
 * A new request is refused in two cases:
 *
 * - Its expected wait is over half the time to its deadline. That wait is the number of tasks that would run before it,
 *   times the mean interval at which workers have lately taken waiting tasks. The longest interval is left out. So a
 *   single stall refuses nothing. If the store stays slow, only requests that could not finish in time are refused.
 * - The queue is full, and no other project has at least two more requests in it. If one has, the newest request of the
 *   project with the most is displaced instead. So a project may use the whole queue only while no other needs it.
 *
 * Work that has begun is never refused, and does not count towards the capacity. It has waited once and may hold a lane
 * or a share, so it gets at least every second turn of its project.
 *
 * Not thread-safe. Times are monotonic.
 */
#ifndef EVIDENCED_SRC_RUNTIME_QUEUE_H
#define EVIDENCED_SRC_RUNTIME_QUEUE_H

#include "evidenced/runtime/task.h"

#include <stddef.h>
#include <stdint.h>
#include <sys/queue.h>

enum { EVD_QUEUE_INTERVALS = 256 };

struct evd_queue {
    size_t capacity;                                    /* for new requests */
    size_t count, new_count;                            /* waiting tasks, and the new requests among them */
    TAILQ_HEAD(evd_backlogs, evd_backlog) turns, spare; /* turns: the projects with waiting tasks, the next first */
    int64_t interval_began_ms;                 /* at the last take, or when the queue last stopped being empty */
    int64_t intervals_ms[EVD_QUEUE_INTERVALS]; /* a ring of `window` entries */
    size_t window, next_interval;
};

/** The queue must not move afterwards. */
void evd_queue_init(struct evd_queue *queue, size_t capacity, unsigned workers);

/** It must be empty. */
void evd_queue_done(struct evd_queue *queue);

/** Adds a new request, which must have `drop`. False: it is refused. *ret_displaced: the task that lost its place to
 * it, or NULL. */
bool evd_queue_admit(struct evd_queue *queue, struct evd_task *task, int64_t now_ms, struct evd_task **ret_displaced);

/** Adds work that has begun. */
void evd_queue_add(struct evd_queue *queue, struct evd_task *task, int64_t now_ms);

/** Removes the task whose turn it is; NULL when there is none. */
struct evd_task *evd_queue_take(struct evd_queue *queue, int64_t now_ms);

/** Removes the tasks with `drop` whose deadline has come. Returns them linked by `next`. */
struct evd_task *evd_queue_expire(struct evd_queue *queue, int64_t now_ms);

#endif
