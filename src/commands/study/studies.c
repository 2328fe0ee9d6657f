/*
 * Studies, in batches: each row is added, matched to a study that holds one of its identifiers, or refused.
 *
 * A match is reported and never merged. All or nothing, unless refused rows are to be skipped.
 */
#include "commands/support.h"
#include "evidenced/records/keys.h"
#include "evidenced/workflow/definition.h"
#include "evidenced/workflow/source.h"
#include "evidenced/workflow/study_rows.h"

struct add_studies {
    struct evd_study_rows rows;
    struct evd_errors errors;
};

static void add_read(struct evd_call *call) {
    const struct evd_add_studies_request *request = call->request;
    struct add_studies *state = EVD_CALL_STATE(call, add_studies);
    evd_study_rows_init(&state->rows, call, request->studies.count);
    for (size_t i = 0; i < state->rows.count; i++) {
        struct evd_citation citation = {.base.id = evd_made_id("study", call->ids.project, call->command_id, i),
                                        .place = (int64_t)i + 1,
                                        .record = &request->studies.items[i]};
        evd_study_rows_want(&state->rows, i, &citation, NULL);
    }
    (void)evd_study_rows_prepare(&state->rows, false);
}

static void note_refused(struct evd_call *call, struct add_studies *state, size_t at) {
    const struct evd_incoming_row *row = &state->rows.items[at];
    const char *member = row->malformed == 0 ? NULL : evd_study_field_name((size_t)__builtin_ctz(row->malformed));
    struct evd_text pointer = member == NULL ? evd_text_print(evd_call_arena(call), "/studies/%zu", at)
                                             : evd_text_print(evd_call_arena(call), "/studies/%zu/%s", at, member);
    (void)evd_errors_note(&state->errors, pointer, row->match.code);
}

static struct evd_outcome add_refuse(struct evd_call *call) {
    const struct evd_add_studies_request *request = call->request;
    struct add_studies *state = call->state;
    struct evd_outcome fenced = evd_arrivals_refuse(state->rows.workflow);
    if (fenced.code != EVD_OK) return fenced;
    evd_errors_init(&state->errors, evd_call_arena(call));
    if (state->rows.count == 0) return evd_invalid(call, "/studies", EVD_ERROR_EMPTY);
    for (size_t i = 0; i < state->rows.count; i++)
        if (state->rows.items[i].match.result == EVD_ROW_REFUSED) note_refused(call, state, i);
    return request->skip_refused ? evd_ok() : evd_errors_outcome(&state->errors);
}

static void add_derive(struct evd_call *call) {
    struct add_studies *state = call->state;
    struct evd_batch_receipt receipt = {.command_id = call->command_id, .stamp = call->stamp};
    receipt.rows.items = EVD_NEW_ARRAY(evd_call_arena(call), struct evd_row_receipt, state->rows.count);
    receipt.rows.count = state->rows.count;
    for (size_t i = 0; i < state->rows.count; i++) {
        const struct evd_match *row = &state->rows.items[i].match;
        receipt.added += row->result == EVD_ROW_ADDED;
        receipt.matched += row->result == EVD_ROW_MATCHED;
        receipt.refused += row->result == EVD_ROW_REFUSED;
        struct evd_row_receipt *shown = &receipt.rows.items[i];
        shown->index = (int64_t)i;
        shown->result = evd_name_of(row->result);
        shown->study = row->study;
        if (row->result == EVD_ROW_REFUSED) shown->code = evd_text_from(evd_error_code_name(row->code));
    }
    evd_study_rows_write(&state->rows);
    evd_source_record_batch(call, receipt.refused);
    evd_call_receipt(call, &evd_type_batch_receipt, &receipt);
}

const struct evd_command evd_command_add_studies = {
    .name = "AddStudies",
    .method = EVD_COMMAND_POST,
    .path = "/v1/projects/{project}/studies/batch",
    .needs = EVD_CAN_ADMINISTER,
    .commit = EVD_COMMIT_TXN,
    .scope = EVD_WRITES_STUDY,
    .body_limit_bytes = EVD_LIMIT_STUDY_BATCH_BODY_BYTES,
    .request = &evd_type_add_studies_request,
    .answer = &evd_type_batch_receipt,
    .outcomes = EVD_OUTCOMES(EVD_FENCED, EVD_VALIDATION_FAILED),
    .read = add_read,
    .refuse = add_refuse,
    .derive = add_derive,
};
