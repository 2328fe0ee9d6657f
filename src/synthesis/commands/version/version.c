/* Saving, renaming and listing the versions of a review. */
#include "evidenced/synthesis/reports/versions/version.h"

#include "commands/support.h"
#include "evidenced/runtime/level.h"
#include "evidenced/synthesis/commands/bodies.h"
#include "evidenced/synthesis/reports/stored/version_view.h"
#include "evidenced/workflow/definition.h"
#include "evidenced/workflow/flow_profiles.h"
#include "evidenced/workflow/version.h"

#define VERSIONS_PATH "/v1/projects/{project}/versions"

struct saving {
    struct evd_outcome outcome;
    const struct evd_version_draft *draft;
};

static void save_read(struct evd_call *call) {
    const struct evd_save_version_request *request = call->request;
    struct saving *state = EVD_CALL_STATE(call, saving);
    const struct evd_project *project = NULL;
    if (request->is_as_imported) EVD_WANT(call, PROJECT, call->ids.project, &project);
    evd_reader_fetch(call);
    const int64_t as_of_ms = project == NULL || project->origin == NULL ? 0 : project->origin->imported_at;
    /* The runtime checks the role only after this hook. */
    if (!evd_authority_has(call->membership, call->command->needs))
        state->outcome = evd_outcome_of(EVD_REFUSED);
    else if (request->is_as_imported && as_of_ms == 0)
        state->outcome = evd_invalid(call, "/asImported", EVD_ERROR_NOT_IMPORTED);
    else
        state->outcome = evd_version_name_read(call, request->name, evd_uuid_nil());
    if (state->outcome.code == EVD_OK)
        state->outcome = evd_version_draft_read(call, request->name, as_of_ms, &state->draft);
    call->state = state;
}

static struct evd_outcome save_refuse(struct evd_call *call) {
    return ((const struct saving *)call->state)->outcome;
}

static void save_derive(struct evd_call *call) {
    evd_receipt_of_record(call, &evd_version_write(call, ((const struct saving *)call->state)->draft)->base);
}

const struct evd_command evd_command_save_version = {
    EVD_DEFINITION_COMMAND("SaveVersion", "/versions", save_version_request, record_receipt),
    .query = EVD_QUERY(EVD_FLOW_PARAMETERS, &evd_parameter_previous),
    .outcomes = EVD_OUTCOMES(EVD_VALIDATION_FAILED, EVD_SIZE_LIMIT_EXCEEDED, EVD_REFUSED),
    .read = save_read,
    .refuse = save_refuse,
    .derive = save_derive,
};

struct renaming {
    const struct evd_flow_report *version;
    struct evd_outcome name;
};

static void rename_read(struct evd_call *call) {
    const struct evd_rename_request *request = call->request;
    struct renaming *state = EVD_CALL_STATE(call, renaming);
    EVD_WANT(call, FLOW_REPORT, call->ids.version, &state->version);
    evd_reader_fetch(call);
    state->name = evd_version_name_read(call, request->name, call->ids.version);
}

static struct evd_outcome rename_refuse(struct evd_call *call) {
    const struct evd_rename_request *request = call->request;
    const struct renaming *state = call->state;
    if (state->version == NULL) return evd_version_not_found();
    if (request->base_name.size_bytes > 0 && !evd_text_equal(request->base_name, state->version->name))
        return (struct evd_outcome){.code = EVD_STALE_BASE, .members = EVD_TEXT("\"base\":\"name\"")};
    return state->name;
}

static void rename_derive(struct evd_call *call) {
    const struct evd_rename_request *request = call->request;
    const struct renaming *state = call->state;
    struct evd_flow_report *version = EVD_CHANGE(call, flow_report, state->version);
    version->saved_stamp = evd_version_saved_stamp(state->version);
    version->name = request->name;
    EVD_REPLACE_RECORD(call, flow_report, version);
    evd_receipt_of_record(call, &version->base);
}

const struct evd_command evd_command_rename_version = {
    EVD_DEFINITION_COMMAND("RenameVersion", "/versions/{version}/name", rename_request, record_receipt),
    .level = EVD_LEVEL_SAFE_DEFAULTS,
    .outcomes = EVD_OUTCOMES(EVD_STALE_BASE, EVD_VALIDATION_FAILED),
    .read = rename_read,
    .refuse = rename_refuse,
    .derive = rename_derive,
};

struct listing {
    struct evd_page_scan page;
    struct evd_review_version *views; /* parallel to its records */
};

static void show_version(struct evd_call *call, const struct evd_record *record, size_t at, void *ret_item) {
    const struct listing *state = call->state;
    (void)record;
    *(struct evd_review_version *)ret_item = state->views[at];
}

static const struct evd_list_view versions = {
    .index = EVD_INDEX_flow_reports, .descending = true, .answer = &evd_type_review_version_page, .show = show_version};

static struct evd_outcome list_parse(struct evd_call *call) {
    return evd_list_check(call, &versions);
}

static void list_read(struct evd_call *call) {
    struct listing *state = EVD_CALL_STATE(call, listing);
    evd_reader_fetch(call);
    evd_list_read(call, &versions, NULL, 0, &state->page);
    state->views = EVD_NEW_ARRAY(evd_call_arena(call), struct evd_review_version, state->page.count);
    for (size_t i = 0; i < state->page.count; i++)
        state->views[i] = *evd_version_view_read(call, (const struct evd_flow_report *)state->page.records[i]);
}

static void list_derive(struct evd_call *call) {
    const struct listing *state = call->state;
    evd_list_answer(call, &versions, &state->page);
}

const struct evd_command evd_command_list_versions = {
    EVD_VIEW("ListVersions", VERSIONS_PATH, EVD_CAN_EXPORT),
    .query = EVD_QUERY_PAGE,
    .answer = &evd_type_review_version_page,
    .parse = list_parse,
    .read = list_read,
    .derive = list_derive,
};

static void get_read(struct evd_call *call) {
    const struct evd_flow_report *version;
    EVD_WANT(call, FLOW_REPORT, call->ids.version, &version);
    evd_reader_fetch(call);
    call->state = evd_version_view_read(call, version);
}

static struct evd_outcome get_refuse(struct evd_call *call) {
    return call->state == NULL ? evd_version_not_found() : evd_ok();
}

static void get_derive(struct evd_call *call) {
    evd_call_receipt(call, &evd_type_review_version, call->state);
}

const struct evd_command evd_command_get_version = {
    EVD_VIEW("GetVersion", VERSIONS_PATH "/{version}", EVD_CAN_EXPORT),
    .answer = &evd_type_review_version,
    .read = get_read,
    .refuse = get_refuse,
    .derive = get_derive,
};
