/* Retracting gold: a snapshot without answers replaces it, so earlier exports stay reproducible. */
#include "commands/gold/gold.h"

struct retracting {
    struct evd_task_reads read;
    struct evd_gold_publication *publication; /* NULL: there is no gold */
    const struct evd_gold_snapshot *gold;
    struct evd_partners partners;
};

static void retract_read(struct evd_call *call) {
    const struct evd_retract_gold_request *request = call->request;
    struct retracting *state = EVD_CALL_STATE(call, retracting);
    state->read = evd_task_read(call);
    if (state->read.task == NULL || evd_uuid_is_nil(state->read.task->gold)) return;
    EVD_WANT(call, GOLD_SNAPSHOT, state->read.task->gold, &state->gold);
    state->publication = evd_gold_read(
        call, &state->read, NULL, (struct evd_gold_answers){0},
        (struct evd_gold_snapshot){.published_by = call->caller, .retraction = request->reason}, (struct evd_uuids){0});
    if (state->gold != NULL && state->gold->by_consensus) evd_task_want_partners(call, &state->read, &state->partners);
}

static struct evd_outcome retract_refuse(struct evd_call *call) {
    const struct evd_retract_gold_request *request = call->request;
    const struct retracting *state = call->state;
    const struct evd_task_reads *read = &state->read;
    if (state->publication == NULL) return evd_outcome_of(EVD_NOT_FOUND);
    /*
     * Gold can also be retracted when its study has left the stage, because it would count again if the study returned.
     */
    if (read->outcome.code != EVD_OK && read->outcome.code != EVD_STEP_LOCKED) return read->outcome;
    if (!evd_uuid_equal(request->base_gold, read->task->gold))
        return evd_stale_id(call, "gold", request->base_gold, read->task->gold);
    if (evd_text_is_blank(request->reason)) return evd_invalid(call, "/reason", EVD_ERROR_EMPTY);
    return evd_authority_has(call->membership, EVD_CAN_ADMINISTER)
               ? evd_ok()
               : evd_task_refuse_reviewer(read->study, read->form, call->caller);
}

static void retract_derive(struct evd_call *call) {
    const struct evd_retract_gold_request *request = call->request;
    const struct retracting *state = call->state;
    evd_uuid saved = state->read.task->saved;
    evd_gold_write(call, &state->read, state->publication);
    if (request->keeps_resolution) state->read.task->saved = saved;
    const struct evd_recorded_consensus reopened = {
        .form = call->ids.form, .gold = request->base_gold, .is_reopened = true};
    if (state->partners.count > 0)
        evd_notify_consensus(call, &state->partners, state->read.form->bound_stages.items[0], reopened);
    evd_task_write(call, &state->read, 0);
}

const struct evd_command evd_command_retract_gold = {
    EVD_TASK_COMMAND("RetractGold", "/gold/retract", EVD_CAN_SEE_OTHERS, retract_gold_request, task_receipt),
    .outcomes = EVD_OUTCOMES(EVD_FENCED, EVD_STAGE_COMPLETED, EVD_PUBLICATION_IN_PROGRESS, EVD_STALE_BASE,
                             EVD_VALIDATION_FAILED),
    .read = retract_read,
    .refuse = retract_refuse,
    .derive = retract_derive,
};
