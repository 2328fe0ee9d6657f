/* Queries on gold answers: raise, claim and resolve. */
#include "commands/gold/gold.h"
#include "evidenced/workflow/revisions.h"

struct querying {
    struct evd_task_reads read;
    const struct evd_gold_query *query;
    const struct evd_annotation_revision *target;
    const struct evd_pin_map *gold;
};

static void finish(struct evd_call *call, const struct evd_gold_query *query) {
    const struct querying *state = call->state;
    struct evd_query_receipt receipt = {
        .command_id = call->command_id, .stamp = call->stamp, .query = evd_query_show(call, query, state->target)};
    evd_study_update_write(call, state->read.update);
    evd_call_receipt(call, &evd_type_query_receipt, &receipt);
}

static void raise_read(struct evd_call *call) {
    struct querying *state = EVD_CALL_STATE(call, querying);
    evd_revision_want_unpacked(call, ((const struct evd_raise_query_request *)call->request)->revision, &state->target);
    state->read = evd_task_read(call);
    if (state->read.task != NULL) EVD_WANT(call, PIN_MAP, state->read.task->gold, &state->gold);
}

static struct evd_outcome raise_refuse(struct evd_call *call) {
    const struct evd_raise_query_request *request = call->request;
    const struct querying *state = call->state;
    const struct evd_annotation_revision *target = state->target;
    struct evd_outcome reader = evd_gold_refuse_reader(call, state->read.study);
    struct evd_pins pins;
    if (reader.code != EVD_OK) return reader;
    if (state->read.outcome.code != EVD_OK) return state->read.outcome;
    if (evd_uuid_is_nil(state->read.task->gold) || target == NULL || target->origin.value == EVD_NONE_OF_gold_origin)
        return evd_outcome_of(EVD_NOT_FOUND);
    if (state->gold == NULL || !evd_pins_unpack(state->gold->pins, &pins)) return evd_outcome_of(EVD_STORE_IS_CORRUPT);
    const struct evd_pin *pin =
        evd_pins_find(pins, evd_answer_context(target->question, target->path.items, target->path.count));
    evd_uuid current = pin == NULL ? evd_uuid_nil() : pin->revision;
    if (!evd_uuid_equal(current, request->revision))
        return evd_stale_id(call, "queryTarget", request->revision, current);
    if (state->read.task->queries.count >= EVD_LIMIT_OPEN_QUERIES)
        return evd_size_exceeded(evd_call_arena(call), EVD_LIMIT_OPEN_QUERIES, "open queries on a study's form");
    return evd_text_is_blank(request->message) ? evd_invalid(call, "/message", EVD_ERROR_EMPTY) : evd_ok();
}

static void raise_derive(struct evd_call *call) {
    const struct evd_raise_query_request *request = call->request;
    const struct querying *state = call->state;
    struct evd_gold_query query = {.base.id = evd_made_id("goldQuery", call->ids.project, call->command_id, 0),
                                   .study = call->ids.study,
                                   .form = call->ids.form,
                                   .revision = request->revision,
                                   .head = state->target->head,
                                   .state = evd_name_of(EVD_QUERY_OPEN),
                                   .message = request->message,
                                   .raised_by = call->caller,
                                   .raised_at = call->now_ms,
                                   .raised_stamp = call->stamp};
    EVD_INSERT_RECORD(call, gold_query, &query);
    EVD_LIST_PUT(evd_call_arena(call), state->read.task->queries, NULL, &query.base.id);
    evd_notify_members(
        call, (struct evd_notice){.kind = EVD_NOTICE_QUERY_RAISED, .subject = query.base.id, .study = query.study},
        EVD_CAN_RESOLVE_QUERIES);
    finish(call, &query);
}

const struct evd_command evd_command_raise_query = {
    EVD_TASK_COMMAND("RaiseQuery", "/queries", EVD_CAN_READ, raise_query_request, query_receipt),
    .outcomes = EVD_TASK_OUTCOMES(EVD_STALE_BASE, EVD_SIZE_LIMIT_EXCEEDED, EVD_VALIDATION_FAILED),
    .read = raise_read,
    .refuse = raise_refuse,
    .derive = raise_derive,
};

static void query_read(struct evd_call *call) {
    struct querying *state = EVD_CALL_STATE(call, querying);
    EVD_WANT(call, GOLD_QUERY, call->ids.concern, &state->query);
    state->read = evd_task_read(call);
    if (state->query != NULL) evd_revision_want_unpacked(call, state->query->revision, &state->target);
}

/*
 * May the caller work on the query? With `takes` they want a new claim. Otherwise they must hold that of `generation`.
 */
static struct evd_outcome refuse_editor(const struct evd_call *call, bool takes, int64_t generation) {
    const struct querying *state = call->state;
    const struct evd_gold_query *query = state->query;
    if (query == NULL || !evd_uuid_equal(query->study, call->ids.study) || !evd_uuid_equal(query->form, call->ids.form))
        return evd_outcome_of(EVD_NOT_FOUND);
    if (state->read.outcome.code != EVD_OK) return state->read.outcome;
    if (state->target == NULL) return evd_outcome_of(EVD_STORE_IS_CORRUPT);
    if (query->state.value != EVD_QUERY_OPEN) return evd_outcome_of(EVD_ALREADY_DECIDED);
    if (!state->read.form->consensus &&
        evd_task_reviewer(state->read.study, query->form, call->caller)->version_seq > 0)
        return evd_refused(EVD_REASON_REVIEWED_THE_STUDY,
                           EVD_TEXT("A reviewer of a study cannot resolve its queries."));
    if (!takes) return evd_editor_claim_check(query->claim, query->generation, call->caller, generation);
    return evd_outcome_of(evd_editor_claim_excludes(query->claim, call->caller, call->now_ms) ? EVD_TASK_HELD : EVD_OK);
}

static struct evd_outcome claim_refuse(struct evd_call *call) {
    const struct evd_editor_claim_request *request = call->request;
    return refuse_editor(call, request->generation == 0, request->generation);
}

static void claim_derive(struct evd_call *call) {
    struct evd_gold_query *query = EVD_CHANGE(call, gold_query, ((const struct querying *)call->state)->query);
    query->generation += ((const struct evd_editor_claim_request *)call->request)->generation == 0;
    query->claim = evd_editor_claim_new(call->caller, call->now_ms, evd_call_arena(call));
    EVD_REPLACE_RECORD(call, gold_query, query);
    finish(call, query);
}

const struct evd_command evd_command_claim_query = {
    EVD_TASK_COMMAND("ClaimQuery", "/queries/{concern}/claim", EVD_CAN_RESOLVE_QUERIES, editor_claim_request,
                     query_receipt),
    .outcomes = EVD_TASK_OUTCOMES(EVD_TASK_HELD, EVD_ALREADY_DECIDED),
    .read = query_read,
    .refuse = claim_refuse,
    .derive = claim_derive,
};

void evd_query_close(struct evd_call *call, struct evd_gold_task *task, struct evd_gold_query *query,
                     enum evd_query_state state) {
    struct evd_notice notice = {.kind = state == EVD_QUERY_ADDRESSED ? EVD_NOTICE_QUERY_ADDRESSED
                                                                     : EVD_NOTICE_QUERY_RESOLVED,
                                .subject = query->base.id,
                                .study = query->study};
    query->state = evd_name_of(state);
    query->claim = NULL;
    query->resolved_by = call->caller;
    EVD_REPLACE_RECORD(call, gold_query, query);
    for (size_t i = 0; i < task->queries.count; i++)
        if (evd_uuid_equal(task->queries.items[i], query->base.id))
            EVD_LIST_PUT(evd_call_arena(call), task->queries, &task->queries.items[i], NULL);
    evd_notices_resolve(call, query->base.id);
    evd_notify(call, notice, query->raised_by);
}

static struct evd_outcome resolve_refuse(struct evd_call *call) {
    const struct evd_resolve_query_request *request = call->request;
    struct evd_outcome outcome = refuse_editor(call, false, request->generation);
    return outcome.code == EVD_OK && evd_text_is_blank(request->reply) ? evd_invalid(call, "/reply", EVD_ERROR_EMPTY)
                                                                       : outcome;
}

static void resolve_derive(struct evd_call *call) {
    const struct evd_resolve_query_request *request = call->request;
    const struct querying *state = call->state;
    struct evd_gold_query *query = EVD_CHANGE(call, gold_query, state->query);
    query->reply = request->reply;
    evd_query_close(call, state->read.task, query, request->accept ? EVD_QUERY_ACCEPTED : EVD_QUERY_REJECTED);
    if (request->accept) {
        state->read.task->settled_for = evd_uuid_nil();
        state->read.task->generation++; /* an editor who has not seen this must not settle the task */
    }
    finish(call, query);
}

const struct evd_command evd_command_resolve_query = {
    EVD_TASK_COMMAND("ResolveQuery", "/queries/{concern}/resolve", EVD_CAN_RESOLVE_QUERIES, resolve_query_request,
                     query_receipt),
    .outcomes = EVD_TASK_OUTCOMES(EVD_TASK_HELD, EVD_ALREADY_DECIDED, EVD_VALIDATION_FAILED),
    .read = query_read,
    .refuse = resolve_refuse,
    .derive = resolve_derive,
};
