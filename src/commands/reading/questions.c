/*
 * The decided studies that a run has not read, without their decisions.
 *
 * The studies form a ring in the order of their random keys, so the first that a run reads are a random sample. A walk
 * starts after the highest key that was read, so continuing a run does not pass its readings first. It goes round once,
 * to find what was decided later or lost with a closed tab. The cursor holds the position and the key of that start.
 */
#include "commands/reading/reading.h"

enum { MOST_STUDIES = 100 };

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

static void questions_read(struct evd_call *call) {
    struct questions *state = EVD_CALL_STATE(call, questions);
    evd_path_run_read(call, &state->at);
    if (state->at.run == NULL) return;
    if (!evd_page_position(call, &ring, &state->from)) state->from = start_of(call);
    state->limit = call->page.limit < MOST_STUDIES ? call->page.limit : MOST_STUDIES;
    const struct evd_scan scan = {
        .index = ring.index, .after = state->from.values, .after_id = state->from.id, .limit = state->limit};
    evd_reader_scan(call, &scan, &state->studies, &state->count);
    for (size_t i = 0; i < state->count; i++)
        EVD_WANT(call, READING, evd_reading_id(call->ids.run, state->studies[i]->base.id), &state->readings[i]);
}

static struct evd_outcome questions_refuse(struct evd_call *call) {
    return evd_path_run_refuse(call, &((const struct questions *)call->state)->at);
}

static struct evd_text next_of(struct evd_call *call, const struct questions *state, bool has_wrapped) {
    const struct evd_value start = state->from.values[1];
    const struct evd_study *last = state->count == state->limit ? state->studies[state->count - 1] : NULL;
    const struct evd_record *record = last == NULL ? &state->at.run->base : &last->base;
    const struct evd_value position[] = {{.kind = EVD_VALUE_I64, .i64 = last == NULL ? 0 : last->random_key}, start};
    const bool has_more = has_wrapped ? last != NULL && last->random_key < start.i64 : last != NULL || start.i64 > 0;
    const struct evd_page_scan page = {.order = &ring, .records = &record, .count = 1, .more = has_more};
    return evd_page_next(call, &page, position);
}

static void questions_derive(struct evd_call *call) {
    const struct questions *state = call->state;
    struct evd_arena *arena = evd_call_arena(call);
    const int64_t start = state->from.values[1].i64;
    const bool has_wrapped = state->from.values[0].i64 < start;
    struct evd_model_question *items = EVD_NEW_ARRAY(arena, struct evd_model_question, state->count);
    size_t shown = 0;
    for (size_t i = 0; i < state->count; i++) {
        const struct evd_study *study = state->studies[i];
        if (state->readings[i] != NULL || (has_wrapped && study->random_key > start)) continue;
        if (!evd_result_is_decided(evd_model_run_result(state->at.run, state->at.workflow, study, arena))) continue;
        items[shown++] = (struct evd_model_question){.study = study->base.id,
                                                     .title = study->title,
                                                     .sentences = evd_abstract_sentences(study->abstract, arena)};
    }
    evd_view_page(call, &evd_type_model_question_page, items, shown, next_of(call, state, has_wrapped));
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
