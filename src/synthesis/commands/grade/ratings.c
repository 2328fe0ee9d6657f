/*
 * Rate a row, confirm its rating, or withdraw it.
 *
 * Only pooling tells whether the request names the present result. That is a long read, which may write nothing that
 * exports show, so it is a first part without writes and the second part commits. A result that changes between the two
 * makes the rating outdated, as any later change does.
 */
#include "evidenced/records/list.h"
#include "evidenced/synthesis/commands/bodies.h"
#include "evidenced/synthesis/domain/grade/certainty.h"
#include "evidenced/synthesis/reports/analyses/grade_result.h"
#include "synthesis/commands/grade/stored.h"

#include <assert.h>

struct rating {
    /* The request. */
    struct evd_text row_id;
    int64_t base_version;
    evd_uuid result_id;
    struct evd_grade_judgement *judgement; /* NULL: confirm the stored one */
    /* The reads. */
    struct evd_grade_stored stored;
    const struct evd_grade_row *row;
    const struct evd_grade_rating *before;
    struct evd_outcome pooled;
    struct evd_grade_result *result; /* NULL: the row has none */
};

static struct rating *read_stored(struct evd_call *call, struct rating request) {
    struct rating *state = EVD_CALL_STATE(call, rating);
    *state = request;
    evd_grade_stored_read(call, &state->stored);
    if (state->stored.table == NULL) return state;
    state->row = evd_grade_row_find(state->stored.table->definition, state->row_id);
    state->before = evd_grade_rating_find(state->stored.table, state->row_id);
    return state;
}

static struct evd_outcome refuse_request(struct evd_call *call) {
    const struct rating *state = call->state;
    const struct evd_outcome outcome = evd_grade_stored_refuse(&state->stored, true);
    int64_t version = state->before == NULL ? 0 : state->before->version;
    if (outcome.code != EVD_OK) return outcome;
    if (state->row == NULL) return evd_not_found("This table has no such row.");
    if (version != state->base_version) return evd_stale_number(call, "rating", state->base_version, version);
    if (state->judgement == NULL) return evd_ok();
    struct evd_errors *errors = EVD_NEW(evd_call_arena(call), struct evd_errors);
    evd_errors_init(errors, evd_call_arena(call));
    evd_grade_judgement_check(state->judgement, errors);
    return evd_errors_outcome(errors);
}

static void read_result(struct evd_call *call, struct rating request) {
    struct rating *state = read_stored(call, request);
    if (call->parts.committed > 0)
        state->result = call->parts.state;
    else if (refuse_request(call).code == EVD_OK)
        state->pooled = evd_grade_result_read(call, state->stored.table, state->row, &state->result);
}

static bool is_second_opinion(const struct rating *state) {
    return state->judgement == NULL && evd_grade_state_of(state->before, state->result) == EVD_GRADE_STATE_CURRENT;
}

/* Confirming an outdated rating makes it the caller's, and nobody else has confirmed that. */
static struct evd_grade_table next_table(struct evd_call *call, const struct rating *state) {
    assert(state->result != NULL && (state->judgement != NULL || state->before != NULL));
    struct evd_grade_table next = *state->stored.table;
    struct evd_grade_rating rating = {.row = state->row_id,
                                      .judgement =
                                          state->judgement != NULL ? state->judgement : state->before->judgement,
                                      .result = state->result,
                                      .actor = call->caller,
                                      .at = call->now_ms};
    if (is_second_opinion(state)) {
        rating = *state->before;
        rating.confirmer = call->caller;
        rating.confirmed_at = call->now_ms;
    }
    rating.version = state->stored.set->seq + 1;
    EVD_LIST_PUT(evd_call_arena(call), next.ratings, state->before, &rating);
    return next;
}

static struct evd_outcome refuse_outdated_run(struct evd_call *call) {
    struct evd_errors *errors = EVD_NEW(evd_call_arena(call), struct evd_errors);
    evd_errors_init(errors, evd_call_arena(call));
    evd_errors_add(errors, EVD_TEXT("/resultId"), evd_error_code_name(EVD_ERROR_INVALID_RATING),
                   EVD_TEXT("This value is outdated. Add a run on today’s data, and then rate it."));
    return evd_errors_outcome(errors);
}

static struct evd_outcome rating_refuse(struct evd_call *call) {
    const struct rating *state = call->state;
    const struct evd_outcome outcome = refuse_request(call);
    if (outcome.code != EVD_OK) return outcome;
    if (state->pooled.code != EVD_OK) return state->pooled;
    if (state->result == NULL || !evd_uuid_equal(state->result->id, state->result_id))
        return evd_stale_id(call, "result", state->result_id,
                            state->result == NULL ? evd_uuid_nil() : state->result->id);
    if (state->result->is_of_outdated_run) return refuse_outdated_run(call);
    if (is_second_opinion(state) && !evd_uuid_is_nil(state->before->confirmer))
        return (struct evd_outcome){.code = EVD_ALREADY_DECIDED,
                                    .detail = EVD_TEXT("A second member has confirmed this rating.")};
    if (is_second_opinion(state) && evd_uuid_equal(state->before->actor, call->caller))
        return (struct evd_outcome){.code = EVD_ALREADY_DECIDED,
                                    .detail = EVD_TEXT("This rating is yours, so another member must confirm it.")};
    const struct evd_grade_table next = next_table(call, state);
    return evd_grade_size_refuse(call, &state->stored, &next);
}

static void rating_derive(struct evd_call *call) {
    const struct rating *state = call->state;
    if (call->parts.committed == 0) {
        const struct evd_grade_result kept = {.id = state->result->id,
                                              .text = evd_text_copy(call->arena, state->result->text)};
        call->parts.state = evd_arena_copy(call->arena, &kept, sizeof kept);
        evd_call_continue(call);
        return;
    }
    const struct evd_grade_table next = next_table(call, state);
    evd_grade_stored_write(call, &state->stored, &next, state->stored.set->seq + 1);
}

static void rate_certainty_read(struct evd_call *call) {
    const struct evd_rate_certainty_request *request = call->request;
    read_result(call, (struct rating){.row_id = request->row,
                                      .base_version = request->base_version,
                                      .result_id = request->result,
                                      .judgement = request->judgement});
}

static void confirm_rating_read(struct evd_call *call) {
    const struct evd_confirm_rating_request *request = call->request;
    read_result(call, (struct rating){
                          .row_id = request->row, .base_version = request->base_version, .result_id = request->result});
}

const struct evd_command evd_command_rate_certainty = {
    EVD_GRADE_COMMAND(rate_certainty, "RateCertainty", "/{table}/rate"),
    .outcomes = EVD_OUTCOMES(EVD_STALE_BASE, EVD_SIZE_LIMIT_EXCEEDED, EVD_VALIDATION_FAILED, EVD_REFUSED),
    .refuse = rating_refuse,
    .derive = rating_derive,
};

const struct evd_command evd_command_confirm_rating = {
    EVD_GRADE_COMMAND(confirm_rating, "ConfirmRating", "/{table}/confirm"),
    .outcomes = EVD_OUTCOMES(EVD_STALE_BASE, EVD_SIZE_LIMIT_EXCEEDED, EVD_ALREADY_DECIDED, EVD_VALIDATION_FAILED),
    .refuse = rating_refuse,
    .derive = rating_derive,
};

static void withdraw_rating_read(struct evd_call *call) {
    const struct evd_withdraw_rating_request *request = call->request;
    read_stored(call, (struct rating){.row_id = request->row, .base_version = request->base_version});
}

static void withdraw_derive(struct evd_call *call) {
    const struct rating *state = call->state;
    assert(state->before != NULL); /* the base version is above 0 */
    struct evd_grade_table next = *state->stored.table;
    EVD_LIST_PUT(evd_call_arena(call), next.ratings, state->before, NULL);
    evd_grade_stored_write(call, &state->stored, &next, state->stored.set->seq + 1);
}

const struct evd_command evd_command_withdraw_rating = {
    EVD_GRADE_COMMAND(withdraw_rating, "WithdrawRating", "/{table}/withdraw-rating"),
    .outcomes = EVD_OUTCOMES(EVD_STALE_BASE),
    .refuse = refuse_request,
    .derive = withdraw_derive,
};
