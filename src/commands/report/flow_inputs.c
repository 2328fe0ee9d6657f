/* What administrators entered for the PRISMA flow: import sources and external steps. */
#include "commands/report/report.h"
#include "commands/support.h"

void evd_import_source_read(struct evd_call *call) {
    struct evd_import_source_reads *state = EVD_CALL_STATE(call, evd_import_source_reads);
    const struct evd_import_source *stored;
    const struct evd_operation *operation;
    EVD_WANT(call, OPERATION, call->ids.operation, &operation);
    EVD_WANT(call, IMPORT_SOURCE, call->ids.operation, &stored);
    evd_reader_fetch(call);
    if (operation == NULL || operation->kind.value != EVD_OPERATION_IMPORT) return;
    state->import = operation;
    state->source = (struct evd_import_source){.base.id = call->ids.operation, .type = evd_name_of(EVD_FROM_DATABASE)};
    if (stored != NULL) state->source = *stored;
    if (state->source.name.size_bytes == 0) state->source.name = operation->source;
}

static void source_derive(struct evd_call *call) {
    const struct evd_import_source *source = &((const struct evd_import_source_reads *)call->state)->source;
    struct evd_import_source_view view = {.type = source->type, .name = source->name, .version = source->base.version};
    evd_call_receipt(call, &evd_type_import_source_view, &view);
}

const struct evd_command evd_command_get_import_source = {
    EVD_VIEW("GetImportSource", EVD_IMPORT_SOURCE_PATH, EVD_CAN_ADMINISTER),
    .answer = &evd_type_import_source_view,
    .read = evd_import_source_read,
    .refuse = evd_view_refuse_missing,
    .derive = source_derive,
};

struct step_list {
    struct evd_page_scan page;
    const struct evd_record *corrections[EVD_LIMIT_PAGE];
};

static void show_step(struct evd_call *call, const struct evd_record *record, size_t at, void *ret_item) {
    const struct evd_external_step *step = (const struct evd_external_step *)record;
    const struct evd_record *correction = ((const struct step_list *)call->state)->corrections[at];
    *(struct evd_external_step_view *)ret_item =
        (struct evd_external_step_view){.id = record->id,
                                        .kind = step->kind,
                                        .count = step->count,
                                        .source_type = step->source_type,
                                        .source = step->source,
                                        .reason = step->reason,
                                        .supersedes = step->supersedes,
                                        .superseded_by = correction == NULL ? evd_uuid_nil() : correction->id,
                                        .actor = step->actor,
                                        .at = step->at};
}

static const struct evd_list_view steps = {
    .index = EVD_INDEX_external_steps, .answer = &evd_type_external_step_page, .show = show_step};

static struct evd_outcome steps_parse(struct evd_call *call) {
    return evd_list_check(call, &steps);
}

static void steps_read(struct evd_call *call) {
    struct step_list *state = EVD_CALL_STATE(call, step_list);
    evd_reader_fetch(call);
    evd_list_read(call, &steps, NULL, 0, &state->page);
    for (size_t i = 0; i < state->page.count; i++)
        EVD_WANT(call, EXTERNAL_STEP, evd_step_correction_id(call, state->page.records[i]->id), &state->corrections[i]);
}

static void steps_derive(struct evd_call *call) {
    evd_list_answer(call, &steps, &((const struct step_list *)call->state)->page);
}

const struct evd_command evd_command_list_external_steps = {
    EVD_VIEW("ListExternalSteps", EVD_FLOW_PATH "/steps", EVD_CAN_EXPORT),
    .query = EVD_QUERY_PAGE,
    .answer = &evd_type_external_step_page,
    .parse = steps_parse,
    .read = steps_read,
    .derive = steps_derive,
};
