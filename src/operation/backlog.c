/* A job's visits that wait for their turn. Projects take turns, one batch each, so none waits for another to finish. */
#include "operation/private.h"

#include <assert.h>

void evd_backlog_add(struct evd_backlog *backlog, const struct evd_job_visit *visit) {
    if (backlog->count == backlog->capacity) {
        backlog->capacity = 2 * backlog->capacity + 1;
        backlog->items = reallocarray(backlog->items, backlog->capacity, sizeof *backlog->items);
        if (backlog->items == NULL) abort();
    }
    backlog->items[backlog->count++] = *visit;
}

struct evd_job_visit *evd_backlog_find(const struct evd_backlog *backlog, evd_uuid project) {
    for (size_t i = 0; i < backlog->count; i++)
        if (evd_uuid_equal(backlog->items[i].project, project)) return &backlog->items[i];
    return NULL;
}

int64_t evd_backlog_due_ms(const struct evd_backlog *backlog, int64_t now_ms) {
    int64_t due_ms = INT64_MAX;
    for (size_t i = 0; i < backlog->count && due_ms > now_ms; i++)
        if (backlog->items[i].due_ms < due_ms) due_ms = backlog->items[i].due_ms;
    return due_ms;
}

static bool comes_before(const struct evd_job_visit *a, const struct evd_job_visit *b) {
    return a->is_awaited != b->is_awaited ? a->is_awaited : a->due_ms < b->due_ms;
}

struct evd_job_visit evd_backlog_take(struct evd_backlog *backlog, int64_t now_ms) {
    struct evd_job_visit *first = NULL;
    for (struct evd_job_visit *each = backlog->items; each < backlog->items + backlog->count; each++)
        if (each->due_ms <= now_ms && (first == NULL || comes_before(each, first))) first = each;
    assert(first != NULL);
    const struct evd_job_visit visit = *first;
    backlog->count--;
    memmove(first, first + 1, (size_t)(backlog->items + backlog->count - first) * sizeof *first);
    return visit;
}
