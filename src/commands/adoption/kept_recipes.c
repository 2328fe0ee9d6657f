/* The recipes of a project's latest loads, so that a corrected file is read the same way again. */
#include "commands/adoption/source.h"

static bool keeps_recipes(const struct evd_load *load) {
    return !load->call->options.dry_run && !evd_uuid_is_nil(load->form_version);
}

void evd_load_recipes_want(struct evd_load *load) {
    load->results.kept = NULL;
    if (keeps_recipes(load)) EVD_WANT(load->call, LOAD_RECIPES, load->call->ids.project, &load->results.kept);
}

/* A corrected file that is loaded again must not push out the recipes of other files. */
static bool repeats(const struct evd_recipes_of_load *load, const struct evd_recipes_of_load *earlier) {
    return earlier->kept != NULL && evd_uuid_equal(load->stage, earlier->stage) &&
           evd_text_equal(load->kept->recipes, earlier->kept->recipes);
}

void evd_load_recipes_keep(const struct evd_load *load) {
    struct evd_call *call = load->call;
    const struct evd_load_recipes *before = load->results.kept;
    if (load->results.recipes == NULL || !keeps_recipes(load)) return;
    struct evd_load_recipes record = before != NULL ? *before : (struct evd_load_recipes){.base.id = call->ids.project};
    struct evd_recipes_of_load *loads =
        EVD_NEW_ARRAY(evd_call_arena(call), struct evd_recipes_of_load, EVD_LIMIT_KEPT_LOADS);
    size_t count = 0;
    loads[count++] = (struct evd_recipes_of_load){
        .stage = call->ids.stage, .operation = call->made, .at = call->now_ms, .kept = load->results.recipes};
    for (size_t i = 0; i < record.loads.count && count < EVD_LIMIT_KEPT_LOADS; i++)
        if (!repeats(&loads[0], &record.loads.items[i])) loads[count++] = record.loads.items[i];
    record.loads.items = loads;
    record.loads.count = count;
    EVD_PUT_RECORD(call, load_recipes, &record);
}
