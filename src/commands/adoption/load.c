/* LoadExternalData: a bulk update whose rows come from another tool's spreadsheet or reference file. */
#include "commands/adoption/source.h"
#include "evidenced/records/keys.h"
#include "evidenced/workflow/operation_view.h"

static const struct evd_parameter import_missing = {.name = "importMissing", .kind = EVD_PARAMETER_FLAG};

static struct evd_outcome load_parse(struct evd_call *call) {
    static const struct evd_bulk_layout layout = {.writer = EVD_WRITER_LOAD,
                                                  .needs = "The file needs a column that identifies the study, such as "
                                                           "studyId, doi or title, and one with decisions or answers.",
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
    if (outcome.code == EVD_OK) outcome = evd_load_answers_check(call);
    return outcome.code != EVD_OK ? outcome : evd_load_parameters_check(call);
}

static void load_read(struct evd_call *call) {
    struct evd_load *load = call->parts.state;
    evd_bulk_upload_read(call);
    load->rules = evd_workflow_stage(evd_workflow_read(call), call->ids.stage);
    if (load->studies.reading != 0) {
        load->file.next_read = call->parts.committed;
        evd_load_studies_read(call, load->rules, &load->studies);
    }
    load->form = NULL;
    load->results.mapped = NULL;
    const struct evd_form *form = load->rules == NULL ? NULL : load->rules->form;
    if (load->file.chunk_count == 0 && form != NULL && form->published_seq > 0)
        load->form_version = evd_form_version_id(call->ids.project, form->base.id, form->published_seq);
    if (!evd_uuid_is_nil(load->form_version)) evd_reader_want_definition(call, load->form_version, &load->form);
}

static struct evd_outcome load_refuse(struct evd_call *call) {
    const struct evd_load *load = call->parts.state;
    struct evd_outcome outcome = evd_adoption_refuse_stage(load->rules);
    if (outcome.code != EVD_OK) return outcome;
    if (load->form != NULL && !evd_definition_is_renderable(load->form))
        return evd_outcome_of(EVD_FORM_VERSION_NOT_RENDERABLE);
    if (load->studies.reading != 0) return evd_ok();
    return evd_call_argument(call, &import_missing).number != 0 ? evd_load_missing_refuse(call)
                                                                : evd_bulk_upload_refuse(call);
}

static void load_derive(struct evd_call *call) {
    const struct evd_load *load = call->parts.state;
    if (load->studies.reading != 0)
        evd_call_continue(call);
    else if (evd_call_argument(call, &import_missing).number != 0)
        evd_load_missing_derive(call);
    else
        evd_bulk_upload_derive(call);
}

const struct evd_command evd_command_load_external_data = {
    EVD_ADMIN_POST("LoadExternalData", "/stages/{stage}/external-data", operation_view),
    .commit = EVD_COMMIT_OPERATION,
    .outcomes = EVD_OUTCOMES(EVD_VALIDATION_FAILED, EVD_FENCED, EVD_STAGE_COMPLETED, EVD_FORM_VERSION_NOT_RENDERABLE),
    .query =
        EVD_QUERY(&evd_parameter_dry_run, &evd_parameter_delimiter, &evd_parameter_encoding, &evd_parameter_sheet,
                  &evd_parameter_header_row, &evd_parameter_map, &evd_parameter_load_column, &evd_parameter_load_member,
                  &evd_parameter_load_reviewer, &evd_parameter_load_coding, &evd_parameter_load_decision,
                  &import_missing, &evd_parameter_source, &evd_parameter_skip_refused, &evd_parameter_add_similar,
                  &evd_parameter_load_pick, &evd_parameter_load_answer, &evd_parameter_ask_doubts),
    .references = true,
    .body_limit_bytes = EVD_BULK_FILE_BYTES,
    .parse = load_parse,
    .read = load_read,
    .refuse = load_refuse,
    .derive = load_derive,
};
