/* What adding a run would change. It stores nothing. */
#include "commands/support.h"
#include "evidenced/synthesis/commands/bodies.h"
#include "evidenced/synthesis/domain/scripts/definition.h"
#include "evidenced/synthesis/migrations/readers/outside_results.h"
#include "evidenced/synthesis/reports/scripts/run.h"
#include "evidenced/synthesis/reports/stored/protocol.h"
#include "evidenced/synthesis/reports/stored/synthesis_set.h"

struct run_preview {
    const struct evd_synthesis_set *set; /* NULL: it is damaged */
    bool is_of_script;
    struct evd_errors errors;
    struct evd_outcome outcome; /* of reading the protocol, which names the subjects */
    struct evd_run_comparison comparison;
};

static void preview_read(struct evd_call *call) {
    struct run_preview *preview = EVD_CALL_STATE(call, run_preview);
    const struct evd_preview_run_request *request = call->request;
    const struct evd_script_run run = {.files = {request->files.items, request->files.count}};
    evd_errors_init(&preview->errors, evd_call_arena(call));
    preview->set = evd_synthesis_set_read(call, INT64_MAX);
    const struct evd_synthesis *stored =
        preview->set == NULL ? NULL : evd_synthesis_find(preview->set, call->ids.synthesis);
    if (stored == NULL || !evd_authority_has(call->membership, call->command->needs)) return;
    const struct evd_outside_definition *outside = stored->definition->outside;
    const struct evd_script_definition *script =
        outside != NULL ? evd_outside_as_script(outside, evd_call_arena(call)) : stored->definition->script;
    preview->is_of_script = script != NULL;
    if (script == NULL) return;
    evd_run_paths_check(&run, "/files", &preview->errors);
    if (preview->errors.total == 0) evd_run_files_check(call, &run, script, "/files", &preview->errors);
    if (preview->errors.total > 0) return;
    struct evd_protocol protocol;
    preview->outcome = evd_protocol_read(call, UINT64_MAX, EVD_PROTOCOL_STATEMENTS, &protocol);
    if (preview->outcome.code != EVD_OK) return;
    preview->comparison = evd_stored_runs_compare(call, script->run, &run,
                                                  evd_review_scope_of(protocol.statements, evd_call_arena(call)));
}

static struct evd_outcome preview_refuse(struct evd_call *call) {
    const struct run_preview *preview = call->state;
    if (preview->set == NULL) return evd_outcome_of(EVD_STORE_IS_CORRUPT);
    if (!preview->is_of_script) return evd_not_found("This project has no such script.");
    return preview->outcome.code != EVD_OK ? preview->outcome : evd_errors_outcome(&preview->errors);
}

static void preview_derive(struct evd_call *call) {
    const struct run_preview *preview = call->state;
    evd_call_receipt(call, &evd_type_run_comparison, &preview->comparison);
}

const struct evd_command evd_command_preview_run = {
    .name = "PreviewRun",
    .method = EVD_COMMAND_POST,
    .path = "/v1/projects/{project}/syntheses/{synthesis}/run-preview",
    .needs = EVD_CAN_EXPORT,
    .commit = EVD_COMMIT_READ,
    .scope = EVD_WRITES_NOTHING,
    .body_limit_bytes = EVD_LIMIT_COMMAND_BODY_BYTES,
    .request = &evd_type_preview_run_request,
    .answer = &evd_type_run_comparison,
    .outcomes = EVD_OUTCOMES(EVD_VALIDATION_FAILED),
    .read = preview_read,
    .refuse = preview_refuse,
    .derive = preview_derive,
};
