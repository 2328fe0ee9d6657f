/* The report on the import that made a project, and the recipes of its loads. */
#include "commands/support.h"
#include "evidenced/synthesis/commands/bodies.h"
#include "evidenced/synthesis/commands/reading.h"
#include "evidenced/synthesis/reports/stored/analysis_plan.h"

struct report_reads {
    const struct evd_project *project;
    const struct evd_origin_report *stored; /* NULL: it was not imported, or before reports were stored */
    const struct evd_load_recipes *loads;
    const struct evd_analysis_plan *plan;
};

static void report_read(struct evd_call *call) {
    struct report_reads *reads = EVD_CALL_STATE(call, report_reads);
    EVD_WANT(call, PROJECT, call->ids.project, &reads->project);
    EVD_WANT(call, ORIGIN_REPORT, call->ids.project, &reads->stored);
    EVD_WANT(call, LOAD_RECIPES, call->ids.project, &reads->loads);
    reads->plan = evd_labelled_plan_read(call, INT64_MAX).plan;
}

static struct evd_outcome report_refuse(struct evd_call *call) {
    const struct report_reads *reads = call->state;
    if (reads->project == NULL) return evd_outcome_of(EVD_NOT_FOUND);
    return reads->plan == NULL ? evd_outcome_of(EVD_STORE_IS_CORRUPT) : evd_ok();
}

static void add_loads(struct evd_origin_report_view *view, const struct evd_load_recipes *record,
                      struct evd_arena *arena) {
    view->loads.items = EVD_NEW_ARRAY(arena, struct evd_load_recipes_view, record->loads.count);
    for (size_t i = 0; i < record->loads.count; i++) {
        const struct evd_recipes_of_load *load = &record->loads.items[i];
        if (load->kept == NULL) continue;
        view->loads.items[view->loads.count++] =
            (struct evd_load_recipes_view){.stage = load->stage,
                                           .operation = load->operation,
                                           .at = load->at,
                                           .recipes = evd_recipes_member(load->kept->recipes, arena),
                                           .recipe_answers = {load->kept->answers.items, load->kept->answers.count}};
    }
}

static void report_derive(struct evd_call *call) {
    const struct report_reads *reads = call->state;
    const struct evd_kept_recipes *kept = reads->stored == NULL ? NULL : reads->stored->recipes;
    struct evd_origin_report_view view = {.origin = reads->project->origin,
                                          .details = reads->stored == NULL ? NULL : reads->stored->details,
                                          .doubts = {reads->plan->doubts.items, reads->plan->doubts.count}};
    if (kept != NULL) {
        view.recipes = evd_recipes_member(kept->recipes, evd_call_arena(call));
        view.recipe_answers.items = kept->answers.items;
        view.recipe_answers.count = kept->answers.count;
    }
    if (reads->loads != NULL) add_loads(&view, reads->loads, evd_call_arena(call));
    evd_call_receipt(call, &evd_type_origin_report_view, &view);
}

const struct evd_command evd_command_get_import_report = {
    EVD_VIEW("GetImportReport", "/v1/projects/{project}/import-report", EVD_CAN_EXPORT),
    .answer = &evd_type_origin_report_view,
    .read = report_read,
    .refuse = report_refuse,
    .derive = report_derive,
};
