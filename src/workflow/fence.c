#include "evidenced/workflow/definition.h"

struct evd_fence *evd_fence_new(struct evd_call *call, const struct evd_operation *operation) {
    struct evd_fence *fence = EVD_NEW(evd_call_arena(call), struct evd_fence);
    *fence = (struct evd_fence){.kind = operation->kind,
                                .operation = operation->base.id,
                                .generation = operation->generation,
                                .expires_at = call->now_ms + EVD_FENCE_LEASE_MS};
    return fence;
}

bool evd_fence_is_held(const struct evd_head *head, const struct evd_operation *operation) {
    return head != NULL && *head->fence != NULL && evd_uuid_equal((*head->fence)->operation, operation->base.id);
}

void evd_fence_renew(struct evd_call *call, const struct evd_head *head, const struct evd_operation *operation) {
    if (!evd_fence_is_held(head, operation) || (*head->fence)->expires_at - call->now_ms >= EVD_FENCE_LEASE_MS / 2)
        return;
    *head->fence = evd_fence_new(call, operation);
    evd_head_write(call, head);
}

void evd_fence_release(struct evd_call *call, struct evd_head *head) {
    *head->fence = NULL;
    if (head->stage != NULL && head->stage->status.value == EVD_STAGE_STATUS_COMPLETING)
        head->stage->status = evd_name_of(EVD_STAGE_STATUS_ACTIVE);
    evd_head_write(call, head);
}
