/*
 * CancelOperation marks the operation; its next step sees the mark and starts the rollback.
 */
#include "commands/support.h"
#include "evidenced/commands/plans.h"
#include "evidenced/operation/phase.h"

struct cancel {
    const struct evd_operation *operation;
};

static void cancel_read(struct evd_call *call) {
    EVD_WANT(call, OPERATION, call->ids.operation, &EVD_CALL_STATE(call, cancel)->operation);
}

static bool is_cancellable(const struct evd_operation *operation) {
    if (operation->status.value != EVD_OPERATION_RUNNING || operation->refusal.size_bytes > 0) return false;
    size_t count;
    const struct evd_operation_plan *const *plans = evd_operation_plans(&count);
    for (size_t i = 0; i < count; i++)
        if ((int)plans[i]->kind == operation->kind.value)
            return plans[i]->phases == NULL || evd_phase_of(plans[i], operation)->cancellable;
    return false;
}

static struct evd_outcome cancel_refuse(struct evd_call *call) {
    const struct evd_operation *operation = ((const struct cancel *)call->state)->operation;
    if (operation == NULL) return evd_outcome_of(EVD_NOT_FOUND);
    if (is_cancellable(operation)) return evd_ok();
    return (struct evd_outcome){.code = EVD_ALREADY_DECIDED,
                                .detail = EVD_TEXT("The operation has already taken effect or been refused.")};
}

static void cancel_derive(struct evd_call *call) {
    struct evd_operation *operation = EVD_CHANGE(call, operation, ((const struct cancel *)call->state)->operation);
    operation->cancelled_by = call->caller;
    EVD_REPLACE_RECORD(call, operation, operation);
    evd_receipt_of_record(call, &operation->base);
}

const struct evd_command evd_command_cancel_operation = {
    .name = "CancelOperation",
    .uses_reserve = true,
    .method = EVD_COMMAND_POST,
    .path = "/v1/projects/{project}/operations/{operation}/cancel",
    .needs = EVD_CAN_ADMINISTER,
    .operator_may = true,
    .commit = EVD_COMMIT_TXN,
    .scope = EVD_WRITES_OPERATION,
    .answer = &evd_type_record_receipt,
    .outcomes = EVD_OUTCOMES(EVD_ALREADY_DECIDED),
    .read = cancel_read,
    .refuse = cancel_refuse,
    .derive = cancel_derive,
};
