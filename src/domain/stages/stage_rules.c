#include "evidenced/domain/stages/stage_rules.h"

const struct evd_stage_rules *evd_workflow_stage(const struct evd_workflow *workflow, evd_uuid stage) {
    for (size_t i = 0; i < workflow->count; i++)
        if (evd_uuid_equal(workflow->stages[i].stage->base.id, stage)) return &workflow->stages[i];
    return NULL;
}

bool evd_workflow_is_fenced(const struct evd_workflow *workflow) {
    for (size_t i = 0; i < workflow->count; i++) {
        const struct evd_stage_rules *rules = &workflow->stages[i];
        if (rules->stage->fence != NULL || (rules->form != NULL && rules->form->fence != NULL) ||
            (rules->profile != NULL && rules->profile->fence != NULL))
            return true;
    }
    return false;
}

bool evd_stage_is_batched(const struct evd_stage_rules *rules) {
    return rules->pool != NULL && rules->pool->batch_seq > rules->pool->all_opened_seq;
}
