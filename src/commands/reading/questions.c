/*
 * The decided studies that a run has not read, without their decisions.
 *
 * The studies form a ring in the order of their random keys, so the first that a run reads are a random sample. A walk
 * starts after the highest key that was read, so continuing a run does not pass its readings first. It goes round once,
 * to find what was decided later or lost with a closed tab. The cursor holds the position and the key of that start.
 */
#include "commands/reading/reading.h"

enum { MOST_STUDIES = 100, MOST_PASSED_BATCHES = 10 };

static const struct evd_page_order ring = {
    .index = EVD_INDEX_studies, .count = 2, .kinds = {EVD_VALUE_I64, EVD_VALUE_I64}};

struct questions {
    struct evd_path_run at;
    struct evd_page_position from; /* the key, and the key of the start; 0: before the first study */
    const struct evd_study *const *studies;
    size_t count, limit;
    const struct evd_reading *readings[MOST_STUDIES];
};

static struct evd_outcome questions_parse(struct evd_call *call) {
    return evd_page_check(call, &ring);
}

static struct evd_page_position start_of(struct evd_call *call) {
    const struct evd_value run = {.kind = EVD_VALUE_UUID, .uuid = call->ids.run};
    const struct evd_scan scan = {
        .index = EVD_INDEX_readings, .equal = &run, .equal_count = 1, .descending = true, .limit = 1};
    const struct evd_reading *const *last;
    size_t count;
    evd_reader_scan(call, &scan, &last, &count);
    const struct evd_value key = {.kind = EVD_VALUE_I64, .i64 = count == 0 ? 0 : last[0]->random_key};
    return (struct evd_page_position){.id = count == 0 ? evd_uuid_nil() : last[0]->study, .values = {key, key}};
}

static void read_batch(struct evd_call *call, struct questions *state) {
    const struct evd_scan scan = {
        .index = ring.index, .after = state->from.values, .after_id = state->from.id, .limit = state->limit};
    evd_reader_scan(call, &scan, &state->studies, &state->count);
    for (size_t i = 0; i < state->count; i++)
        EVD_WANT(call, READING, evd_reading_id(call->ids.run, state->studies[i]->base.id), &state->readings[i]);
    evd_reader_fetch(call);
}

static bool has_wrapped(const struct questions *state) {
    return state->from.values[0].i64 < state->from.values[1].i64;
}

static bool is_question(const struct questions *state, size_t at, struct evd_arena *scratch) {
    const struct evd_study *study = state->studies[at];
    if (state->readings[at] != NULL || (has_wrapped(state) && study->random_key > state->from.values[1].i64))
        return false;
    return evd_result_is_decided(evd_model_run_result(state->at.run, state->at.workflow, study, scratch));
}

/* Moves past the batch, unless it has a question, or the ring wraps or ends in it. */
static bool pass_batch(struct questions *state, struct evd_arena *scratch) {
    if (state->count < state->limit) return false;
    const struct evd_study *last = state->studies[state->count - 1];
    if (has_wrapped(state) && last->random_key >= state->from.values[1].i64) return false;
    for (size_t i = 0; i < state->count; i++)
        if (is_question(state, i, scratch)) return false;
    state->from.id = last->base.id;
    state->from.values[0].i64 = last->random_key;
    return true;
}

/* A run that has read most studies would otherwise give hundreds of empty pages. */
static void pass_batches(struct evd_call *call, struct questions *state) {
    bool has_passed = true;
    for (int passed = 1; has_passed && passed < MOST_PASSED_BATCHES; passed++) {
        const struct evd_reader_scope scope = evd_reader_scope_begin(call);
        read_batch(call, state);
        has_passed = pass_batch(state, evd_call_arena(call));
        evd_reader_scope_end(call, &scope);
    }
}

static void questions_read(struct evd_call *call) {
    struct questions *state = EVD_CALL_STATE(call, questions);
    evd_path_run_read(call, &state->at);
    if (state->at.run == NULL) return;
    if (!evd_page_position(call, &ring, &state->from)) state->from = start_of(call);
    state->limit = call->page.limit < MOST_STUDIES ? call->page.limit : MOST_STUDIES;
    read_batch(call, state);
    if (!pass_batch(state, evd_call_arena(call))) return;
    pass_batches(call, state);
    read_batch(call, state);
}

static struct evd_outcome questions_refuse(struct evd_call *call) {
    return evd_path_run_refuse(call, &((const struct questions *)call->state)->at);
}

static struct evd_text next_of(struct evd_call *call, const struct questions *state) {
    const struct evd_value start = state->from.values[1];
    const struct evd_study *last = state->count == state->limit ? state->studies[state->count - 1] : NULL;
    const struct evd_record *record = last == NULL ? &state->at.run->base : &last->base;
    const struct evd_value position[] = {{.kind = EVD_VALUE_I64, .i64 = last == NULL ? 0 : last->random_key}, start};
    const bool has_more =
        has_wrapped(state) ? last != NULL && last->random_key < start.i64 : last != NULL || start.i64 > 0;
    const struct evd_page_scan page = {.order = &ring, .records = &record, .count = 1, .more = has_more};
    return evd_page_next(call, &page, position);
}

static void questions_derive(struct evd_call *call) {
    const struct questions *state = call->state;
    struct evd_arena *arena = evd_call_arena(call);
    struct evd_model_question *items = EVD_NEW_ARRAY(arena, struct evd_model_question, state->count);
    size_t shown = 0;
    for (size_t i = 0; i < state->count; i++) {
        const struct evd_study *study = state->studies[i];
        if (!is_question(state, i, arena)) continue;
        items[shown++] = (struct evd_model_question){.study = study->base.id,
                                                     .title = study->title,
                                                     .sentences = evd_abstract_sentences(study->abstract, arena)};
    }
    evd_view_page(call, &evd_type_model_question_page, items, shown, next_of(call, state));
}

const struct evd_command evd_command_list_model_questions = {
    EVD_VIEW("ListModelQuestions", EVD_MODEL_RUN_PATH "/questions", EVD_CAN_SEE_OTHERS),
    .answer = &evd_type_model_question_page,
    .query = EVD_QUERY_PAGE,
    .outcomes = EVD_OUTCOMES(EVD_STALE_BASE),
    .parse = questions_parse,
    .read = questions_read,
    .refuse = questions_refuse,
    .derive = questions_derive,
};
