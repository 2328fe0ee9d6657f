#include "synthesis/reports/reader/readings.h"

#include "evidenced/records/list.h"

enum { MOST_RETURNED_MODELS = 5 };

struct reporting {
    struct evd_reported_run *run;
    struct evd_arena *arena;
};

static void add_model(void *self, struct evd_shown_reading shown) {
    const struct reporting *reporting = self;
    struct evd_texts *names = &reporting->run->returned_models;
    const struct evd_text name = shown.reading->model;
    bool is_known = evd_text_is_blank(name) || evd_text_equal(name, reporting->run->model);
    for (size_t i = 0; i < names->count; i++)
        is_known |= evd_text_equal(name, names->items[i]);
    if (is_known || names->count == MOST_RETURNED_MODELS) return;
    const struct evd_text copy = evd_text_copy(reporting->arena, name);
    EVD_LIST_PUT(reporting->arena, *names, NULL, &copy);
}

struct evd_reported_runs evd_reported_runs_read(struct evd_call *call, const struct evd_workflow *workflow,
                                                evd_stamp stamp, struct evd_arena *arena) {
    const struct evd_model_run *const *stored;
    const size_t count = evd_model_runs_read(call, &stored);
    struct evd_reported_runs runs = {.items = EVD_NEW_ARRAY(arena, struct evd_reported_run, count)};
    for (size_t i = 0; i < count; i++) {
        if (stored[i]->base.stamp > stamp) continue;
        struct reporting reporting = {.run = &runs.items[runs.count++], .arena = arena};
        *reporting.run = (struct evd_reported_run){.model = evd_text_copy(arena, stored[i]->model),
                                                   .origin = evd_text_copy(arena, stored[i]->origin),
                                                   .prompt = evd_text_copy(arena, stored[i]->prompt),
                                                   .started_at = stored[i]->started_at};
        const struct evd_reading_walk walk = {
            .run = stored[i], .workflow = workflow, .stamp = stamp, .visit = add_model, .self = &reporting};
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
    if (evd_second_look_of(shown.reading, shown.result) != EVD_SECOND_LOOK_OPEN) return;
    checking->observed.study = shown.reading->study;
    evd_checklist_add(checking->checks->checklist, checking->observed);
}

void evd_check_model_runs(struct evd_call *call, const struct evd_workflow *workflow, struct evd_checks *checks) {
    const struct evd_model_run *const *runs;
    const size_t count = evd_model_runs_read(call, &runs);
    for (size_t i = 0; i < count; i++) {
        /* Cases that read the same would be one finding, so the detail numbers the run. */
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
