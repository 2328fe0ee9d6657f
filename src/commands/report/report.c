/* Commands of the PRISMA flow: import sources, retrieval status and external steps. */
#include "commands/report/report.h"

#include "commands/support.h"
#include "evidenced/domain/studies/study.h"
#include "evidenced/workflow/definition.h"
#include "evidenced/workflow/review.h"
#include "evidenced/workflow/study_event.h"
#include "evidenced/workflow/study_update.h"

#define REPORT_COMMAND(command_name, command_path, capability, request_type)                                           \
    .name = (command_name), .method = EVD_COMMAND_POST, .path = (command_path), .needs = (capability),                 \
    .commit = EVD_COMMIT_TXN, .body_limit_bytes = EVD_LIMIT_COMMAND_BODY_BYTES, .request = &evd_type_##request_type,   \
    .answer = &evd_type_record_receipt

/* Sources. */

static struct evd_outcome source_refuse(struct evd_call *call) {
    const struct evd_import_source_request *request = call->request;
    const struct evd_import_source_reads *state = call->state;
    if (state->import == NULL) return evd_outcome_of(EVD_NOT_FOUND);
    if (request->base_version != state->source.base.version)
        return evd_stale_number(call, "importSource", request->base_version, state->source.base.version);
    return evd_ok();
}

static void source_derive(struct evd_call *call) {
    const struct evd_import_source_request *request = call->request;
    struct evd_import_source *source = &((struct evd_import_source_reads *)call->state)->source;
    source->type = request->type;
    source->at = call->now_ms;
    if (!evd_text_is_blank(request->name)) source->name = request->name;
    EVD_PUT_RECORD(call, import_source, source);
    evd_receipt_of_record(call, &source->base);
}

const struct evd_command evd_command_set_import_source = {
    REPORT_COMMAND("SetImportSource", EVD_IMPORT_SOURCE_PATH, EVD_CAN_ADMINISTER, import_source_request),
    .scope = EVD_WRITES_DEFINITIONS,
    .outcomes = EVD_OUTCOMES(EVD_STALE_BASE),
    .read = evd_import_source_read,
    .refuse = source_refuse,
    .derive = source_derive,
};

/* Retrieval. */

static void retrieval_read(struct evd_call *call) {
    const struct evd_study *study;
    EVD_WANT(call, STUDY, call->ids.study, &study);
    const struct evd_workflow *workflow = evd_workflow_read(call);
    if (evd_study_is_there(study)) call->state = evd_study_updates_read(call, workflow, &study, 1);
}

static struct evd_outcome retrieval_refuse(struct evd_call *call) {
    const struct evd_retrieval_request *request = call->request;
    const struct evd_study_update *update = call->state;
    if (!evd_authority_has(call->membership, EVD_CAN_EXTRACT) &&
        !evd_authority_has(call->membership, EVD_CAN_ADMINISTER))
        return evd_refused(EVD_REASON_PERMISSION, EVD_TEXT("Only reviewers and administrators record retrieval."));
    if (update == NULL) return evd_outcome_of(EVD_NOT_FOUND);
    if (request->base_status.value != update->study->retrieval.value)
        return (struct evd_outcome){.code = EVD_STALE_BASE,
                                    .detail = EVD_TEXT("The study's retrieval status has changed."),
                                    .advice = "Send the current one as `baseStatus`.",
                                    .members = EVD_TEXT("\"base\":\"retrieval\"")};
    return evd_arrivals_refuse(update->workflow);
}

static void retrieval_derive(struct evd_call *call) {
    const struct evd_retrieval_request *request = call->request;
    const struct evd_study_update *update = call->state;
    evd_study_retrieval_write(call, update->study, request->status, request->reason);
    evd_study_update_write(call, update);
    evd_receipt_of_record(call, evd_study_record_for(call, update->study));
}

const struct evd_command evd_command_set_retrieval = {
    REPORT_COMMAND("SetRetrieval", "/v1/projects/{project}/studies/{study}/retrieval", EVD_CAN_NOTHING,
                   retrieval_request),
    .scope = EVD_WRITES_STUDY,
    .lanes = evd_lane_of_study,
    .outcomes = EVD_OUTCOMES(EVD_STALE_BASE, EVD_FENCED, EVD_STAGE_COMPLETED),
    .read = retrieval_read,
    .refuse = retrieval_refuse,
    .derive = retrieval_derive,
};

/* External steps. */

struct step_reads {
    const struct evd_external_step *superseded, *correction;
};

/* Reports list steps in the order of their stamps. Within a millisecond, a stamp only exceeds those that were read. */
static void read_steps_of_this_millisecond(struct evd_call *call) {
    const struct evd_value now = {.kind = EVD_VALUE_TIME, .i64 = call->now_ms};
    const struct evd_scan scan = {
        .index = EVD_INDEX_external_steps, .equal = &now, .equal_count = 1, .limit = EVD_LIMIT_PAGE_DEFAULT};
    const struct evd_external_step *const *steps;
    (void)evd_reader_scan_all(call, scan, &steps);
}

static void step_read(struct evd_call *call) {
    const struct evd_external_step_request *request = call->request;
    struct step_reads *state = EVD_CALL_STATE(call, step_reads);
    if (!evd_uuid_is_nil(request->supersedes)) {
        EVD_WANT(call, EXTERNAL_STEP, request->supersedes, &state->superseded);
        EVD_WANT(call, EXTERNAL_STEP, evd_step_correction_id(call, request->supersedes), &state->correction);
    }
    evd_reader_fetch(call);
    read_steps_of_this_millisecond(call);
}

static struct evd_outcome step_refuse(struct evd_call *call) {
    const struct evd_external_step_request *request = call->request;
    const struct step_reads *state = call->state;
    if (!evd_uuid_is_nil(request->supersedes) && state->superseded == NULL)
        return (struct evd_outcome){.code = EVD_NOT_FOUND,
                                    .detail = EVD_TEXT("The step to correct does not exist."),
                                    .advice = "`supersedes` must name a step of this project."};
    if (state->correction != NULL)
        return evd_stale_id(call, "externalStep", request->supersedes, state->correction->base.id);
    return evd_ok();
}

static void step_derive(struct evd_call *call) {
    const struct evd_external_step_request *request = call->request;
    struct evd_external_step step = {.kind = request->kind,
                                     .count = request->count,
                                     .source_type = request->source_type,
                                     .source = request->source,
                                     .reason = request->reason,
                                     .supersedes = request->supersedes,
                                     .actor = call->caller,
                                     .at = call->now_ms};
    step.base.id = evd_uuid_is_nil(step.supersedes)
                       ? evd_made_id("externalStep", call->ids.project, call->command_id, 0)
                       : evd_step_correction_id(call, step.supersedes);
    EVD_INSERT_RECORD(call, external_step, &step);
    evd_receipt_of_record(call, &step.base);
}

const struct evd_command evd_command_record_external_step = {
    REPORT_COMMAND("RecordExternalStep", EVD_FLOW_PATH "/steps", EVD_CAN_ADMINISTER, external_step_request),
    .scope = EVD_WRITES_DEFINITIONS,
    .outcomes = EVD_OUTCOMES(EVD_STALE_BASE),
    .read = step_read,
    .refuse = step_refuse,
    .derive = step_derive,
};
