/* A stage's runs, and one run with its agreement and the exclusions that it questions. */
#include "commands/reading/reading.h"

#include "evidenced/runtime/result_cache.h"
#include "evidenced/workflow/record_copy.h"

#include <math.h>

enum { MOST_LISTED = 200 /* open differences, and as many others */ };

static struct evd_model_run_view view_of(const struct evd_model_run *run) {
    return (struct evd_model_run_view){.id = run->base.id,
                                       .stage = run->stage,
                                       .profile_version = run->profile_seq,
                                       .model = run->model,
                                       .origin = run->origin,
                                       .prompt = run->prompt,
                                       .is_temperature_zero = run->is_temperature_zero,
                                       .started_by = run->started_by,
                                       .started_at = run->started_at};
}

struct listing {
    const struct evd_stage *stage;
    struct evd_page_scan page;
};

static void show_run(struct evd_call *call, const struct evd_record *record, size_t at, void *ret_item) {
    (void)call;
    (void)at;
    *(struct evd_model_run_view *)ret_item = view_of((const struct evd_model_run *)record);
}

static const struct evd_list_view runs = {.index = EVD_INDEX_model_runs,
                                          .fixed = 1,
                                          .descending = true,
                                          .answer = &evd_type_model_run_page,
                                          .show = show_run};

static struct evd_outcome list_parse(struct evd_call *call) {
    return evd_list_check(call, &runs);
}

static void list_read(struct evd_call *call) {
    struct listing *state = EVD_CALL_STATE(call, listing);
    EVD_WANT(call, STAGE, call->ids.stage, &state->stage);
    evd_reader_fetch(call);
    evd_list_read(call, &runs, &(struct evd_value){.kind = EVD_VALUE_UUID, .uuid = call->ids.stage}, 0, &state->page);
}

static void list_derive(struct evd_call *call) {
    evd_list_answer(call, &runs, &((const struct listing *)call->state)->page);
}

const struct evd_command evd_command_list_model_runs = {
    EVD_VIEW("ListModelRuns", "/v1/projects/{project}/stages/{stage}/model-runs", EVD_CAN_SEE_OTHERS),
    .answer = &evd_type_model_run_page,
    .query = EVD_QUERY_PAGE,
    .parse = list_parse,
    .read = list_read,
    .refuse = evd_view_refuse_missing,
    .derive = list_derive,
};

struct report {
    struct evd_path_run at;
    struct evd_reading_tally tally;
    int64_t unread, unread_exclusions; /* decided studies, of which each shown reading takes one away */
    struct evd_questioned_exclusion differences[2 * MOST_LISTED];
    size_t open_count, other_count;
};

static void add_reading(void *self, struct evd_shown_reading shown) {
    struct report *state = self;
    state->unread -= evd_result_is_decided(shown.result);
    state->unread_exclusions -= shown.result == EVD_SCREENING_EXCLUDED;
    const enum evd_second_look look = shown.look;
    size_t *count = look == EVD_SECOND_LOOK_OPEN ? &state->open_count : &state->other_count;
    if (look == EVD_NONE_OF_second_look || *count == MOST_LISTED) return;
    state->differences[state->open_count + state->other_count] = (struct evd_questioned_exclusion){
        .study = shown.reading->study, .answer = shown.reading->answer, .state = evd_name_of((int)look)};
    ++*count;
}

static void read_texts(struct evd_call *call, struct report *state) {
    const size_t count = state->open_count + state->other_count;
    const struct evd_study **studies = EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_study *, count);
    const struct evd_reading **readings = EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_reading *, count);
    for (size_t i = 0; i < count; i++) {
        EVD_WANT(call, STUDY, state->differences[i].study, &studies[i]);
        EVD_WANT(call, READING, evd_reading_id(state->at.run->base.id, state->differences[i].study), &readings[i]);
    }
    evd_reader_fetch(call);
    for (size_t i = 0; i < count; i++) {
        struct evd_questioned_exclusion *listed = &state->differences[i];
        if (studies[i] == NULL || readings[i] == NULL) continue; /* only a damaged store has such a reading */
        listed->title = studies[i]->title;
        listed->reason = readings[i]->reason;
        listed->sentence = readings[i]->sentence;
    }
}

static void get_read(struct evd_call *call) {
    struct report *state = EVD_CALL_STATE(call, report);
    evd_path_run_read(call, &state->at);
    if (state->at.run == NULL) return;
    evd_reader_begin_long(call);
    struct evd_arena *arena = &call->parts.arenas[0];
    evd_arena_reset(arena);
    arena->cap_bytes = EVD_LIMIT_IMPORT_ARENA_BYTES;
    const struct evd_run_results results = evd_run_results_of(&state->at.run, 1, state->at.workflow, arena);
    struct evd_copy_walk *studies = evd_copy_walk_new(call, EVD_COPY_OF_STUDIES, arena);
    for (struct evd_records batch; evd_copy_walk_next(studies, &batch);)
        for (size_t i = 0; i < batch.count; i++)
            evd_run_results_add(&results, batch.items[i], evd_call_arena(call));
    state->unread = results.of_run[0]->decided;
    state->unread_exclusions = results.of_run[0]->excluded;
    state->tally =
        evd_readings_walk(call, (struct evd_reading_walk){.results = &results, .visit = add_reading, .self = state});
    read_texts(call, state);
}

static void get_derive(struct evd_call *call) {
    struct report *state = call->state;
    const struct evd_reading_tally *tally = &state->tally;
    const struct evd_share_interval share = evd_wilson_interval(tally->questioned, tally->exclusions);
    struct evd_model_run_view run = view_of(state->at.run);
    struct evd_reading_failure_count failures[EVD_END_OF_reading_failure];
    struct evd_model_run_report view = {
        .run = &run,
        .is_outdated = evd_model_run_is_outdated(state->at.run, state->at.workflow),
        .unread = state->unread,
        .unread_exclusions = state->unread_exclusions,
        .inclusions = tally->inclusions,
        .retained = tally->retained,
        .exclusions = tally->exclusions,
        .questioned = tally->questioned,
        .open = tally->looks[EVD_SECOND_LOOK_OPEN],
        .reversed = tally->looks[EVD_SECOND_LOOK_REVERSED],
        .tokens = tally->tokens,
        .expected_least = llround(share.lower * (double)state->unread_exclusions),
        .expected_most = llround(share.upper * (double)state->unread_exclusions),
        .failures.items = failures,
        .differences = {.items = state->differences, .count = state->open_count + state->other_count}};
    for (int failure = 1; failure < EVD_END_OF_reading_failure; failure++)
        if (tally->failures[failure] > 0)
            failures[view.failures.count++] =
                (struct evd_reading_failure_count){.failure = evd_name_of(failure), .count = tally->failures[failure]};
    evd_call_receipt(call, &evd_type_model_run_report, &view);
}

const struct evd_command evd_command_get_model_run = {
    EVD_VIEW("GetModelRun", EVD_MODEL_RUN_PATH, EVD_CAN_SEE_OTHERS),
    .query = EVD_QUERY(&evd_parameter_uncached),
    .answer = &evd_type_model_run_report,
    .read = get_read,
    .refuse = evd_view_refuse_missing,
    .derive = get_derive,
};
