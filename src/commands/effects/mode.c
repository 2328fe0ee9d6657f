/*
 * Turning a project's statistics fold off and on. The mode is stored on the stages, which commands read anyway.
 *
 * Both directions pass through a state that is safe beside either mode: totals are not used, but pending records are
 * written. Once the commands that saw the old mode have ended, the totals are discarded and the new mode is stored.
 */
#include "commands/support.h"
#include "evidenced/records/keys.h"
#include "evidenced/workflow/definition.h"

enum { MOST_STAGES = EVD_LIMIT_READ_KEYS / 2 }; /* a stage takes two writes */

struct mode_change {
    const struct evd_workflow *workflow;
    const struct evd_operation_scope *running;
    const struct evd_stage_totals **totals;
};

static evd_uuid scope_of(const struct evd_call *call) {
    return evd_made_id("statisticsMode", call->ids.project, call->ids.project, 0);
}

static void write_stages(struct evd_call *call, const struct evd_workflow *workflow, bool fold_off, bool pending_off) {
    for (size_t i = 0; i < workflow->count; i++) {
        struct evd_stage *stage = EVD_CHANGE(call, stage, workflow->stages[i].stage);
        stage->fold_off = fold_off;
        stage->pending_off = pending_off;
        EVD_REPLACE_RECORD(call, stage, stage);
    }
}

static void apply_read(struct evd_call *call, struct evd_phase_step *step) {
    struct mode_change *change = EVD_PHASE_READS(call, step, mode_change);
    change->workflow = evd_workflow_read(call);
    change->totals = EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_stage_totals *, change->workflow->count);
    for (size_t i = 0; i < change->workflow->count; i++)
        EVD_WANT(call, STAGE_TOTALS, change->workflow->stages[i].stage->base.id, &change->totals[i]);
}

static bool apply(struct evd_call *call, struct evd_phase_step *step) {
    const struct mode_change *change = step->reads;
    bool off = !((const struct evd_statistics_mode *)step->state)->fold;
    write_stages(call, change->workflow, off, off);
    for (size_t i = 0; i < change->workflow->count; i++)
        if (change->totals[i] != NULL) EVD_DELETE_RECORD(call, stage_totals, change->totals[i]);
    return true;
}

const struct evd_operation_plan evd_plan_statistics_mode = {
    .kind = EVD_OPERATION_STATISTICS_MODE,
    .state = &evd_type_statistics_mode,
    .phases = EVD_PHASES(EVD_DRAIN(false), {EVD_PHASE_APPLYING, .read = apply_read, .derive = apply}),
};

static void set_read(struct evd_call *call) {
    struct mode_change *change = EVD_CALL_STATE(call, mode_change);
    EVD_WANT(call, OPERATION_SCOPE, scope_of(call), &change->running);
    change->workflow = evd_workflow_read(call);
}

static struct evd_outcome set_refuse(struct evd_call *call) {
    const struct mode_change *change = call->state;
    if (change->workflow->count == 0)
        return (struct evd_outcome){.code = EVD_NOT_FOUND, .detail = EVD_TEXT("This project has no stage yet.")};
    if (change->workflow->count > MOST_STAGES) return evd_size_exceeded(evd_call_arena(call), MOST_STAGES, "stages");
    if (change->running == NULL) return evd_ok();
    return (struct evd_outcome){.code = EVD_FENCED, .detail = EVD_TEXT("The statistics mode is still changing.")};
}

static void set_derive(struct evd_call *call) {
    const struct evd_operation_start start = {.state = call->request, .scope = scope_of(call)};
    write_stages(call, ((const struct mode_change *)call->state)->workflow, true, false);
    evd_receipt_of_operation(call, evd_operation_begin(call, &evd_plan_statistics_mode, start));
}

const struct evd_command evd_command_set_statistics_mode = {
    EVD_DEFINITION_COMMAND("SetStatisticsMode", "/statistics", statistics_mode, operation_view),
    .commit = EVD_COMMIT_OPERATION,
    .outcomes = EVD_OUTCOMES(EVD_FENCED, EVD_SIZE_LIMIT_EXCEEDED),
    .read = set_read,
    .refuse = set_refuse,
    .derive = set_derive,
};
