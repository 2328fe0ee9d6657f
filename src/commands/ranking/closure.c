/*
 * Closing and reopening screening. The closure is part of the stage's settings, so the position rule, the pool and
 * exports of earlier times follow it as they follow any setting, and no study is written.
 */
#include "commands/support.h"
#include "evidenced/domain/screening/stopping.h"
#include "evidenced/records/keys.h"
#include "evidenced/runtime/bulk_lock.h"
#include "evidenced/workflow/definition.h"
#include "evidenced/workflow/independence.h"
#include "evidenced/workflow/ranking.h"
#include "evidenced/workflow/settings.h"

struct closing {
    const struct evd_stage_rules *rules;
    const struct evd_ranking *ranking; /* NULL unless it is current */
    int64_t target_permille;
    bool hides_votes;
};

static void reopen_read(struct evd_call *call) {
    EVD_CALL_STATE(call, closing)->rules = evd_workflow_stage(evd_workflow_read(call), call->ids.stage);
}

static void close_read(struct evd_call *call) {
    const struct evd_close_screening_request *request = call->request;
    struct closing *state = EVD_CALL_STATE(call, closing);
    state->target_permille = evd_recall_target_parse(request->recall_target);
    EVD_WANT(call, RANKING, call->ids.stage, &state->ranking);
    state->rules = evd_workflow_stage(evd_workflow_read(call), call->ids.stage);
    if (state->rules != NULL && !evd_ranking_is_current(call, state->rules, state->ranking)) state->ranking = NULL;
    state->hides_votes = state->rules != NULL && evd_stage_hides_votes(call, state->rules);
}

static struct evd_outcome refused(const char *detail) {
    return evd_refused(EVD_REASON_ADMISSION, evd_text_from(detail));
}

static struct evd_outcome close_refuse(struct evd_call *call) {
    const struct evd_close_screening_request *request = call->request;
    const struct closing *state = call->state;
    struct evd_outcome outcome = evd_settings_refuse(call, state->rules, request->base_version);
    if (outcome.code != EVD_OK) return outcome;
    if (state->target_permille == 0) return evd_invalid(call, "/recallTarget", EVD_ERROR_RECALL_TARGET);
    if (!evd_ranking_is_on(state->rules->settings))
        return refused("Only a stage with priority order can close screening.");
    if (state->rules->settings->closure != NULL) return refused("Screening is already closed.");
    if (state->ranking == NULL)
        return (struct evd_outcome){
            .code = EVD_FENCED, .detail = EVD_TEXT("The latest changes are still being counted. Try again shortly.")};
    if (state->hides_votes) return evd_hidden_votes_refusal();
    if (state->ranking->tally->labels == 0) return refused("No study has been screened yet.");
    struct evd_stopping test = evd_stopping_test(state->ranking->tally, state->target_permille);
    if (!test.can_stop && !request->force)
        return evd_refused(EVD_REASON_ADMISSION,
                           evd_stopping_statement(state->ranking->tally, test, evd_call_arena(call)));
    return evd_bulk_lock_refuse_project(call);
}

static void publish(struct evd_call *call, struct evd_screening_closure *closure, struct evd_text reason) {
    const struct evd_stage_rules *rules = ((const struct closing *)call->state)->rules;
    struct evd_settings_version settings = *rules->settings;
    settings.seq++;
    settings.base.id = evd_settings_version_id(call->ids.project, settings.stage, settings.seq);
    settings.capacity = NULL;
    settings.closure = closure;
    EVD_INSERT_RECORD(call, settings_version, &settings);
    evd_settings_activate(call, rules->stage, reason, true);
}

static void close_derive(struct evd_call *call) {
    const struct closing *state = call->state;
    const struct evd_ranking_tally *tally = state->ranking->tally;
    struct evd_stopping test = evd_stopping_test(tally, state->target_permille);
    struct evd_screening_closure closure = {.profile_seq = state->rules->profile->published_seq,
                                            .target_permille = state->target_permille,
                                            .p = evd_stopping_p_text(test.p_since_arrival, evd_call_arena(call)),
                                            .is_met = test.can_stop,
                                            .records = tally->records,
                                            .labels = tally->labels,
                                            .included = tally->included,
                                            .set_aside = tally->untouched,
                                            .added_until = tally->added_until,
                                            .opened_at = state->rules->pool == NULL ? 0 : state->rules->pool->opened_at,
                                            .closed_by = call->caller,
                                            .closed_at = call->now_ms};
    publish(call, &closure, EVD_TEXT("Screening was closed."));
}

const struct evd_command evd_command_close_screening = {
    EVD_DEFINITION_COMMAND("CloseScreening", "/stages/{stage}/ranking/close", close_screening_request, operation_view),
    .commit = EVD_COMMIT_OPERATION,
    .outcomes = EVD_OUTCOMES(EVD_STALE_BASE, EVD_FENCED, EVD_STAGE_COMPLETED, EVD_VALIDATION_FAILED),
    .read = close_read,
    .refuse = close_refuse,
    .derive = close_derive,
};

static struct evd_outcome reopen_refuse(struct evd_call *call) {
    const struct evd_reopen_screening_request *request = call->request;
    const struct closing *state = call->state;
    struct evd_outcome outcome = evd_settings_refuse(call, state->rules, request->base_version);
    if (outcome.code != EVD_OK) return outcome;
    if (state->rules->settings->closure == NULL) return refused("Screening is not closed.");
    return evd_bulk_lock_refuse_project(call);
}

static void reopen_derive(struct evd_call *call) {
    publish(call, NULL, EVD_TEXT("Screening was reopened."));
}

const struct evd_command evd_command_reopen_screening = {
    EVD_DEFINITION_COMMAND("ReopenScreening", "/stages/{stage}/ranking/reopen", reopen_screening_request,
                           operation_view),
    .commit = EVD_COMMIT_OPERATION,
    .outcomes = EVD_OUTCOMES(EVD_STALE_BASE, EVD_FENCED, EVD_STAGE_COMPLETED),
    .read = reopen_read,
    .refuse = reopen_refuse,
    .derive = reopen_derive,
};
