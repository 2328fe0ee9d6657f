#include "evidenced/workflow/settings.h"

#include "evidenced/effects/notice.h"
#include "evidenced/workflow/definition.h"
#include "evidenced/workflow/operation_view.h"

struct evd_outcome evd_settings_refuse(struct evd_call *call, const struct evd_stage_rules *rules,
                                       int64_t base_version) {
    if (rules == NULL) return evd_outcome_of(EVD_NOT_FOUND);
    const struct evd_stage *stage = rules->stage;
    if (stage->fence != NULL) return evd_outcome_of(EVD_FENCED);
    if (stage->status.value == EVD_STAGE_STATUS_COMPLETED && !call->approved)
        return (struct evd_outcome){.code = EVD_STAGE_COMPLETED,
                                    .detail =
                                        EVD_TEXT("This stage is completed. Reopen it, or send a change request.")};
    if (stage->settings_seq != base_version)
        return evd_stale_number(call, "settings", base_version, stage->settings_seq);
    return evd_ok();
}

void evd_settings_switch(struct evd_call *call, const struct evd_stage *before, const struct evd_operation *operation,
                         struct evd_text reason) {
    struct evd_stage *stage = EVD_CHANGE(call, stage, before);
    stage->settings_seq++;
    stage->fence = evd_fence_new(call, operation);
    EVD_REPLACE_RECORD(call, stage, stage);
    evd_definition_event_write(
        call, &stage->base, EVD_EVENT_SETTINGS_PUBLISHED,
        (struct evd_definition_event){.operation = operation->base.id, .seq = stage->settings_seq, .reason = reason});
}

void evd_settings_activate(struct evd_call *call, const struct evd_stage *before, struct evd_text reason,
                           bool notifies) {
    const struct evd_operation *operation = evd_reevaluation_begin(call, before->base.id);
    evd_settings_switch(call, before, operation, reason);
    if (notifies)
        evd_notify_members(call, (struct evd_notice){.kind = EVD_NOTICE_WORKLOAD_CHANGED, .subject = before->base.id},
                           EVD_CAN_EXTRACT);
    evd_receipt_of_operation(call, operation);
}
