/* LoadExternalData: a bulk update whose rows come from another tool's spreadsheet or reference file. */
#include "commands/adoption/source.h"
#include "evidenced/records/keys.h"
#include "evidenced/workflow/operation_view.h"

const struct evd_parameter evd_parameter_import_missing = {.name = "importMissing", .kind = EVD_PARAMETER_FLAG};

struct evd_outcome evd_load_parse(struct evd_call *call) {
    static const struct evd_bulk_layout layout = {.writer = EVD_WRITER_LOAD,
                                                  .needs = "The file needs a column that identifies the study, such as "
                                                           "its id, DOI or title, and one with decisions or answers.",
                                                  .is_known = evd_load_is_known,
                                                  .read_header = evd_load_read_header,
                                                  .reopen = evd_load_reopen,
                                                  .next = evd_load_next,
                                                  .read_row = evd_load_read_row};
    struct evd_load *load = call->parts.state = EVD_NEW(call->arena, struct evd_load);
    load->file.layout = &layout;
    load->call = call;
    load->options.arena = call->arena;
    load->studies.reading = EVD_IN_STUDY;
    load->values = EVD_NEW_ARRAY(call->arena, struct evd_external_value, EVD_EXTERNAL_VALUES);
    struct evd_outcome outcome = evd_import_file_init(call, &load->references);
    if (outcome.code == EVD_OK) outcome = evd_picks_parse(call, &load->picks);
    if (outcome.code == EVD_OK) outcome = evd_load_results_parse(load);
    return outcome.code != EVD_OK ? outcome : evd_load_parameters_check(call);
}

void evd_load_form_choose(struct evd_load *load) {
    struct evd_call *call = load->call;
    load->form = NULL;
    load->results.mapped = NULL;
    const struct evd_form *form = load->rules == NULL ? NULL : load->rules->form;
    if (load->file.chunk_count == 0 && form != NULL && form->published_seq > 0)
        load->form_version = evd_form_version_id(call->ids.project, form->base.id, form->published_seq);
}

static void load_read(struct evd_call *call) {
    struct evd_load *load = call->parts.state;
    evd_bulk_upload_read(call);
    load->rules = evd_workflow_stage(evd_workflow_read(call), call->ids.stage);
    if (load->studies.reading != 0) {
        load->file.next_read = call->parts.committed;
        evd_load_studies_read(call, load->rules, &load->studies);
    }
    evd_load_form_choose(load);
    evd_reader_want_definition(call, load->form_version, &load->form);
    evd_load_recipes_want(load);
}

struct evd_outcome evd_load_refuse_stage(const struct evd_load *load) {
    const struct evd_outcome outcome = evd_adoption_refuse_stage(load->rules);
    if (outcome.code != EVD_OK) return outcome;
    if (load->form != NULL && !evd_definition_is_renderable(load->form))
        return evd_outcome_of(EVD_FORM_VERSION_NOT_RENDERABLE);
    return evd_load_results_refuse_formless(load);
}

static struct evd_outcome load_refuse(struct evd_call *call) {
    const struct evd_load *load = call->parts.state;
    const struct evd_outcome outcome = evd_load_refuse_stage(load);
    if (outcome.code != EVD_OK || load->studies.reading != 0) return outcome;
    return evd_call_argument(call, &evd_parameter_import_missing).number != 0 ? evd_load_missing_refuse(call)
                                                                              : evd_bulk_upload_refuse(call);
}

static void upload_derive(struct evd_call *call, const struct evd_load *load) {
    evd_bulk_upload_derive(call);
    if (load->file.is_at_end) evd_load_recipes_keep(load);
}

static void load_derive(struct evd_call *call) {
    const struct evd_load *load = call->parts.state;
    if (load->studies.reading != 0)
        evd_call_continue(call);
    else if (evd_call_argument(call, &evd_parameter_import_missing).number != 0)
        evd_load_missing_derive(call);
    else
        upload_derive(call, load);
}

const struct evd_command evd_command_load_external_data = {
    EVD_ADMIN_POST("LoadExternalData", "/stages/{stage}/external-data", operation_view),
    .commit = EVD_COMMIT_OPERATION,
    .outcomes = EVD_OUTCOMES(EVD_VALIDATION_FAILED, EVD_FENCED, EVD_STAGE_COMPLETED, EVD_FORM_VERSION_NOT_RENDERABLE),
    EVD_LOAD_COMMAND,
    .read = load_read,
    .refuse = load_refuse,
    .derive = load_derive,
};
