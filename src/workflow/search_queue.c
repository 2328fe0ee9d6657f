#include "evidenced/workflow/search_queue.h"

#include "evidenced/domain/studies/search.h"
#include "evidenced/records/list.h"

struct evd_search_queue {
    struct evd_uuids studies;
    const struct evd_search_queue *next;
};

void evd_search_queue_add(struct evd_search_queue **queue, struct evd_arena *arena, const struct evd_study *before,
                          const struct evd_study *after) {
    const struct evd_study *study = after != NULL ? after : before;
    if (study == NULL || !evd_search_terms_may_differ(before, after)) return;
    if (*queue == NULL || (*queue)->studies.count == EVD_SEARCH_BATCH) {
        struct evd_search_queue *batch = EVD_NEW(arena, struct evd_search_queue);
        batch->studies.items = EVD_NEW_ARRAY(arena, evd_uuid, EVD_SEARCH_BATCH);
        batch->next = *queue;
        *queue = batch;
    }
    struct evd_uuids *studies = &(*queue)->studies;
    if (!evd_uuids_contain(*studies, study->base.id)) studies->items[studies->count++] = study->base.id;
}

void evd_search_queue_write(const struct evd_search_queue *queue, struct evd_call *call) {
    for (; queue != NULL; queue = queue->next) {
        const struct evd_text parts[] = {{(const char *)queue->studies.items, queue->studies.count * sizeof(evd_uuid)},
                                         {(const char *)&call->stamp, sizeof call->stamp}};
        struct evd_search_backlog backlog = {.base.id = evd_uuid_derive("searchBacklog", parts, 2),
                                             .studies = queue->studies,
                                             .queued_at = call->now_ms};
        EVD_INSERT_RECORD(call, search_backlog, &backlog);
    }
}
