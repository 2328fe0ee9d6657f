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

/* Rare rejections do not prolong the overload. Otherwise, after one stall, `few` + 1 busy clients would never end it.
 */
bool evd_queue_let_in(struct evd_queue *queue, struct evd_task *task, int64_t now_ms) {
    enum { REJECTION_WEIGHT = 4, MAX_EXCESS = 128 };
    bool has_enough = queue->let_in >= queue->few;
    bool is_backed_up = queue->count >= queue->most || (has_enough && has_long_wait(queue, now_ms));
    if (is_backed_up) queue->backed_up_ms = now_ms;
    bool is_overloaded =
        now_ms < queue->overloaded_until_ms && now_ms - queue->backed_up_ms < EVD_LIMIT_QUEUE_OVERLOAD_MS;
    if (is_backed_up || (has_enough && is_overloaded)) {
        if (is_backed_up && queue->excess < 0) queue->excess = 0;
        if (queue->excess < MAX_EXCESS) queue->excess += REJECTION_WEIGHT;
        if (queue->excess > 0) queue->overloaded_until_ms = now_ms + EVD_LIMIT_QUEUE_CALM_MS;
        return false;
    }
    if (queue->excess > -MAX_EXCESS) queue->excess--;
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
