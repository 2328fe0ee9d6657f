#include "synthesis/reports/reader/readings.h"

#include "evidenced/records/list.h"
#include "evidenced/workflow/batch.h"
#include "evidenced/workflow/screening_history.h"

enum { MOST_RETURNED_MODELS = 5 };

struct reporting {
    struct evd_reported_run *run;
    struct evd_arena *arena;
};

static void add_reading(void *self, struct evd_shown_reading shown) {
    const struct reporting *reporting = self;
    reporting->run->unread -= evd_result_is_decided(shown.result);
    struct evd_texts *names = &reporting->run->returned_models;
    const struct evd_text name = shown.reading->model;
    bool is_known = evd_text_is_blank(name) || evd_text_equal(name, reporting->run->model);
    for (size_t i = 0; i < names->count; i++)
        is_known |= evd_text_equal(name, names->items[i]);
    if (is_known || names->count == MOST_RETURNED_MODELS) return;
    const struct evd_text copy = evd_text_copy(reporting->arena, name);
    EVD_LIST_PUT(reporting->arena, *names, NULL, &copy);
}

/* Adds each run's decided studies to its `unread`, in one pass over the project. */
static void add_decided(struct evd_call *call, const struct evd_workflow *workflow, evd_stamp stamp,
                        const struct evd_model_run *const *stored, struct evd_reported_runs runs) {
    for (struct evd_batch batch = evd_batch_of(EVD_INDEX_studies); evd_batch_next(call, &batch);)
        for (size_t i = 0; i < batch.count; i++) {
            const struct evd_study *study = evd_screened_study_at(call, workflow, batch.records[i], stamp);
            bool is_decided = false;
            for (size_t run = 0; run < runs.count; run++) {
                if (run == 0 || !evd_uuid_equal(stored[run]->profile, stored[run - 1]->profile))
                    is_decided =
                        evd_result_is_decided(evd_model_run_result(stored[run], workflow, study, evd_call_arena(call)));
                runs.items[run].unread += is_decided;
            }
        }
}

struct evd_reported_runs evd_reported_runs_read(struct evd_call *call, const struct evd_workflow *workflow,
                                                evd_stamp stamp, struct evd_arena *arena) {
    const struct evd_model_run *const *stored;
    const size_t count = evd_model_runs_read(call, &stored);
    struct evd_reported_runs runs = {.items = EVD_NEW_ARRAY(arena, struct evd_reported_run, count)};
    const struct evd_model_run **reported = EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_model_run *, count);
    for (size_t i = 0; i < count; i++) {
        if (stored[i]->base.stamp > stamp) continue;
        reported[runs.count] = stored[i];
        struct reporting reporting = {.run = &runs.items[runs.count++], .arena = arena};
        *reporting.run = (struct evd_reported_run){.model = evd_text_copy(arena, stored[i]->model),
                                                   .origin = evd_text_copy(arena, stored[i]->origin),
                                                   .prompt = evd_text_copy(arena, stored[i]->prompt),
                                                   .is_temperature_zero = stored[i]->is_temperature_zero,
                                                   .started_at = stored[i]->started_at};
        const struct evd_reading_walk walk = {
            .run = stored[i], .workflow = workflow, .stamp = stamp, .visit = add_reading, .self = &reporting};
        reporting.run->tally = evd_readings_walk(call, walk);
    }
    if (runs.count > 0) add_decided(call, workflow, stamp, reported, runs);
    return runs;
}

struct checking {
    struct evd_checks *checks;
    struct evd_checklist_case observed;
};

static void check_reading(void *self, struct evd_shown_reading shown) {
    struct checking *checking = self;
    if (shown.look != EVD_SECOND_LOOK_OPEN) return;
    checking->observed.study = shown.reading->study;
    evd_checklist_add(checking->checks->checklist, checking->observed);
}

void evd_check_model_runs(struct evd_call *call, const struct evd_workflow *workflow, struct evd_checks *checks) {
    const struct evd_model_run *const *runs;
    const size_t count = evd_model_runs_read(call, &runs);
    for (size_t i = 0; i < count; i++) {
        const struct evd_text detail = evd_text_print(
            evd_call_arena(call), "Run %zu: " EVD_TEXT_FMT " would keep them.", i + 1, EVD_TEXT_ARG(runs[i]->model));
        struct checking checking = {.checks = checks,
                                    .observed = {.kind = EVD_CHECKLIST_QUESTIONED_EXCLUSIONS,
                                                 .stage = runs[i]->stage,
                                                 .subjects = runs[i]->base.id,
                                                 .detail = detail}};
        const struct evd_reading_walk walk = {
            .run = runs[i], .workflow = workflow, .visit = check_reading, .self = &checking};
        (void)evd_readings_walk(call, walk);
    }
}
