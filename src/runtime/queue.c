#include "runtime/queue.h"

#include "evidenced/base/limits.h"

#include <assert.h>

static void append(struct evd_queue *queue, struct evd_task *task, int64_t now_ms) {
    task->next = NULL;
    task->since_ms = now_ms;
    if (queue->last == NULL)
        queue->first = task;
    else
        queue->last->next = task;
    queue->last = task;
    queue->count++;
}

static bool has_long_wait(const struct evd_queue *queue, int64_t now_ms) {
    return queue->first != NULL && now_ms - queue->first->since_ms > EVD_LIMIT_QUEUE_WAIT_MS;
}

bool evd_queue_let_in(struct evd_queue *queue, struct evd_task *task, int64_t now_ms) {
    if (queue->count >= queue->most || (queue->let_in >= queue->few && has_long_wait(queue, now_ms))) return false;
    task->let_in = true;
    queue->let_in++;
    append(queue, task, now_ms);
    return true;
}

void evd_queue_add(struct evd_queue *queue, struct evd_task *task, int64_t now_ms) {
    task->let_in = false;
    append(queue, task, now_ms);
}

struct evd_task *evd_queue_take(struct evd_queue *queue, bool *ret_let_in) {
    struct evd_task *task = queue->first;
    if (task == NULL) return NULL;
    queue->first = task->next;
    if (queue->first == NULL) queue->last = NULL;
    queue->count--;
    *ret_let_in = task->let_in;
    return task;
}

void evd_queue_served(struct evd_queue *queue) {
    assert(queue->let_in > 0);
    queue->let_in--;
}
