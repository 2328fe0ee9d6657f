/* A stage's ranking, for administrators: the labels, the curve and the stopping test. */
#include "commands/support.h"
#include "evidenced/domain/screening/stopping.h"
#include "evidenced/domain/screening/stopping_text.h"
#include "evidenced/workflow/outcomes.h"
#include "evidenced/workflow/ranking.h"
#include "evidenced/workflow/study_update.h"

enum { CURVE_POINTS = 200, TARGET_BYTES = 40 };

static const struct evd_parameter target_parameter = {
    .name = "recallTarget", .kind = EVD_PARAMETER_TEXT, .max = TARGET_BYTES};

struct reading {
    const struct evd_stage_rules *rules;
    const struct evd_ranking *ranking;
    int64_t target_permille;
    bool is_current, is_hidden;
};

static void ranking_read(struct evd_call *call) {
    struct reading *state = EVD_CALL_STATE(call, reading);
    struct evd_argument target = evd_call_argument(call, &target_parameter);
    state->target_permille = target.count == 0 ? EVD_DEFAULT_RECALL_PERMILLE : evd_recall_target_parse(target.texts[0]);
    EVD_WANT(call, RANKING, call->ids.stage, &state->ranking);
    state->rules = evd_workflow_stage(evd_workflow_read(call), call->ids.stage);
    if (state->rules == NULL) return;
    const struct evd_screening_closure *closure = state->rules->settings->closure;
    if (target.count == 0 && closure != NULL) state->target_permille = closure->target_permille;
    state->is_current =
        !evd_ranking_is_on(state->rules->settings) || evd_ranking_is_current(call, state->rules, state->ranking);
    state->is_hidden = (evd_ranking_is_on(state->rules->settings) || closure != NULL) &&
                       evd_ranking_hides_votes(call, state->rules, state->ranking);
}

static struct evd_outcome ranking_refuse(struct evd_call *call) {
    const struct reading *state = call->state;
    if (state->rules == NULL) return evd_outcome_of(EVD_NOT_FOUND);
    return state->target_permille == 0 ? evd_invalid(call, "/recallTarget", EVD_ERROR_RECALL_TARGET) : evd_ok();
}

/* Labels that were not drawn have no place in the order, so they form the first step. */
static void show_curve(struct evd_ranking_view *view, const struct evd_ranking_tally *tally, struct evd_arena *arena) {
    struct evd_recall_point point = {.screened = tally->labels - tally->drawn, .included = tally->included};
    struct evd_recall_point *points = view->curve.items =
        EVD_NEW_ARRAY(arena, struct evd_recall_point, CURVE_POINTS + 2);
    int64_t step = tally->drawn / CURVE_POINTS + 1;
    for (int64_t i = 0; i < tally->drawn; i++)
        point.included -= evd_ranking_tally_includes(tally, i);
    view->curve.count = 1;
    if (point.screened > 0) points[view->curve.count++] = point;
    for (int64_t i = 0; i < tally->drawn; i++) {
        point.screened++;
        point.included += evd_ranking_tally_includes(tally, i);
        if ((i + 1) % step == 0 || i + 1 == tally->drawn) points[view->curve.count++] = point;
    }
}

static struct evd_stopping_view *stopping_view_of(const struct evd_ranking_tally *tally, int64_t target_permille,
                                                  struct evd_arena *arena) {
    struct evd_stopping test = evd_stopping_test(tally, target_permille);
    struct evd_stopping_view view = {.recall_target = evd_recall_target_text(target_permille, arena),
                                     .p = evd_stopping_p_text(test.p, arena),
                                     .can_stop = test.can_stop,
                                     .statement = evd_stopping_statement(tally, test, arena)};
    if (test.p_since_arrival > test.p) view.p_since_arrival = evd_stopping_p_text(test.p_since_arrival, arena);
    return evd_arena_copy(arena, &view, sizeof view);
}

static struct evd_closure_view *closure_view_of(const struct evd_stage_rules *rules, const struct evd_ranking *ranking,
                                                struct evd_arena *arena) {
    const struct evd_screening_closure *closure = rules->settings->closure;
    if (closure == NULL) return NULL;
    const struct evd_closure_view view = {.recall_target = evd_recall_target_text(closure->target_permille, arena),
                                          .p = closure->p,
                                          .is_met = closure->is_met,
                                          .records = closure->records,
                                          .labels = closure->labels,
                                          .included = closure->included,
                                          .set_aside = closure->set_aside,
                                          .closed_by = closure->closed_by,
                                          .closed_at = closure->closed_at,
                                          .is_outdated = evd_closure_is_outdated(rules),
                                          .is_unsupported = evd_closure_is_unsupported(rules, ranking)};
    return evd_arena_copy(arena, &view, sizeof view);
}

/* Leaves what counts the labels, and removes what depends on their verdicts. */
static void hide_verdicts(struct evd_ranking_view *view) {
    view->is_hidden = true;
    view->included = view->trained_on = view->trained_at = 0;
    /* The model is trained once there are labels of both kinds. */
    if (view->state.value == EVD_RANKING_SIMILARITY) view->state = evd_name_of(EVD_RANKING_TRAINED);
    view->curve.count = 0;
    view->stopping = NULL;
    view->methods = (struct evd_text){0};
    if (view->closure == NULL) return;
    view->closure->included = 0;
    view->closure->p = EVD_TEXT("");
    view->closure->is_unsupported = false;
}

static void ranking_derive(struct evd_call *call) {
    const struct reading *state = call->state;
    const struct evd_ranking *ranking = state->ranking;
    struct evd_arena *arena = evd_call_arena(call);
    bool is_on = evd_ranking_is_on(state->rules->settings);
    struct evd_ranking_view view = {.order = evd_name_of(is_on ? EVD_ORDER_PRIORITY : EVD_ORDER_RANDOM),
                                    .state = evd_name_of(is_on ? EVD_RANKING_STARTING : EVD_RANKING_OFF),
                                    .is_current = state->is_current,
                                    .settings_seq = state->rules->settings->seq,
                                    .closure = closure_view_of(state->rules, ranking, arena)};
    if (is_on && ranking != NULL && ranking->state.value != EVD_RANKING_STARTING) {
        view.state = ranking->state;
        view.trained_on = ranking->trained_on;
        view.trained_at = ranking->trained_at;
        view.records = ranking->tally->records;
        view.labels = ranking->tally->labels;
        view.included = ranking->tally->included;
        view.untouched = ranking->tally->untouched;
        view.undecided = ranking->tally->undecided;
        view.not_drawn = ranking->tally->labels - ranking->tally->drawn;
        view.stopping = stopping_view_of(ranking->tally, state->target_permille, arena);
        view.methods = evd_ranking_methods(state->rules, ranking, arena);
        show_curve(&view, ranking->tally, arena);
    }
    if (state->is_hidden) hide_verdicts(&view);
    evd_call_receipt(call, &evd_type_ranking_view, &view);
}

const struct evd_command evd_command_get_ranking = {
    EVD_VIEW("GetRanking", "/v1/projects/{project}/stages/{stage}/ranking", EVD_CAN_ADMINISTER),
    .consistency = "projection",
    .query = EVD_QUERY(&target_parameter),
    .answer = &evd_type_ranking_view,
    .outcomes = EVD_OUTCOMES(EVD_VALIDATION_FAILED),
    .read = ranking_read,
    .refuse = ranking_refuse,
    .derive = ranking_derive,
};
