#include "synthesis/reports/reader/readings.h"

#include "evidenced/records/list.h"

enum { MOST_RETURNED_MODELS = 5 };

struct evd_run_results evd_report_runs_read(struct evd_call *call, const struct evd_workflow *workflow, evd_stamp stamp,
                                            struct evd_arena *arena) {
    const struct evd_model_run *const *runs;
    size_t count = evd_model_runs_read(call, &runs);
    while (count > 0 && runs[count - 1]->base.stamp > stamp)
        count--;
    return evd_run_results_of(runs, count, workflow, arena);
}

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

struct evd_reported_runs evd_reported_runs_read(struct evd_call *call, const struct evd_run_results *results,
                                                evd_stamp stamp) {
    struct evd_arena *arena = results->arena;
    const struct evd_reported_runs runs = {.items = EVD_NEW_ARRAY(arena, struct evd_reported_run, results->count),
                                           .count = results->count};
    for (size_t i = 0; i < runs.count; i++) {
        const struct evd_model_run *stored = results->runs[i];
        struct reporting reporting = {.run = &runs.items[i], .arena = arena};
        *reporting.run = (struct evd_reported_run){.model = evd_text_copy(arena, stored->model),
                                                   .origin = evd_text_copy(arena, stored->origin),
                                                   .prompt = evd_text_copy(arena, stored->prompt),
                                                   .is_temperature_zero = stored->is_temperature_zero,
                                                   .started_at = stored->started_at,
                                                   .unread = results->of_run[i]->decided};
        const struct evd_reading_walk walk = {
            .results = results, .run = i, .stamp = stamp, .visit = add_reading, .self = &reporting};
        reporting.run->tally = evd_readings_walk(call, walk);
    }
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

void evd_check_model_runs(struct evd_call *call, const struct evd_run_results *results, struct evd_checks *checks) {
    const struct evd_model_run *const *runs = results->runs;
    for (size_t i = 0; i < results->count; i++) {
        const struct evd_text detail = evd_text_print(
            evd_call_arena(call), "Run %zu: " EVD_TEXT_FMT " would keep them.", i + 1, EVD_TEXT_ARG(runs[i]->model));
        struct checking checking = {.checks = checks,
                                    .observed = {.kind = EVD_CHECKLIST_QUESTIONED_EXCLUSIONS,
                                                 .stage = runs[i]->stage,
                                                 .subjects = runs[i]->base.id,
                                                 .detail = detail}};
        const struct evd_reading_walk walk = {.results = results, .run = i, .visit = check_reading, .self = &checking};
        (void)evd_readings_walk(call, walk);
    }
}
