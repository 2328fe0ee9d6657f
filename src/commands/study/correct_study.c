/*
 * Correct a study's bibliographic fields. An identifier that the study gives up is free at once. It may take one that
 * other studies hold only when its title differs from theirs.
 */
#include "commands/support.h"
#include "evidenced/domain/references/field_history.h"
#include "evidenced/domain/references/title.h"
#include "evidenced/domain/screening/blinding.h"
#include "evidenced/domain/studies/study.h"
#include "evidenced/workflow/notice_marks.h"

struct correct_study {
    const struct evd_study *study;
    struct evd_study *corrected;
    unsigned given, malformed; /* fields of `set`; a blank text counts as given */
    struct evd_identities identities;
    struct evd_errors errors;
};

/* The field's bit; 0 for an unknown name. */
static unsigned field_named(struct evd_text name) {
    for (size_t i = 0; i < EVD_STUDY_FIELDS; i++)
        if (evd_text_equal(name, evd_text_from(evd_study_field_name(i)))) return 1U << i;
    return 0;
}

static void correct_read(struct evd_call *call) {
    const struct evd_correct_study_request *request = call->request;
    struct correct_study *state = EVD_CALL_STATE(call, correct_study);
    struct evd_study_row set = *request->set;
    state->given = evd_study_row_fields(&set);
    for (size_t i = 0; i < EVD_STUDY_FIELDS; i++)
        if (evd_study_row_text(&set, i).bytes != NULL) state->given |= 1U << i;
    state->malformed = evd_study_row_normalise(&set, evd_call_arena(call));
    EVD_WANT(call, STUDY, call->ids.study, &state->study);
    evd_identities_init(&state->identities, call, 2);
    evd_identities_want(&state->identities, &set);
    evd_reader_fetch(call);
    if (!evd_study_is_there(state->study)) return;
    evd_identities_want_study(&state->identities, state->study);
    evd_identities_fetch(&state->identities);
    state->corrected = EVD_CHANGE(call, study, state->study);
    evd_study_set_fields(state->corrected, &set, state->given);
    const struct evd_study_row marks = evd_notice_marks_for(&state->identities, &set, call->ids.study),
                               own = evd_study_row_of(state->corrected);
    evd_study_set_fields(state->corrected, &marks, evd_study_row_fields(&marks) & ~evd_study_row_fields(&own));
    for (size_t i = 0; i < request->clear.count; i++)
        evd_study_set_fields(state->corrected, NULL, field_named(request->clear.items[i]));
}

static struct evd_error *note(struct evd_call *call, struct correct_study *state, size_t field,
                              enum evd_error_code code) {
    return evd_errors_note(&state->errors, evd_text_print(evd_call_arena(call), "/set/%s", evd_study_field_name(field)),
                           code);
}

static void check_clear(struct evd_call *call, struct correct_study *state) {
    const struct evd_correct_study_request *request = call->request;
    for (size_t i = 0; i < request->clear.count; i++) {
        struct evd_text pointer = evd_text_print(evd_call_arena(call), "/clear/%zu", i);
        unsigned field = field_named(request->clear.items[i]);
        if (field == 0) (void)evd_errors_note(&state->errors, pointer, EVD_ERROR_UNKNOWN_MEMBER);
        if (field & state->given) (void)evd_errors_note(&state->errors, pointer, EVD_ERROR_SET_AND_CLEARED);
    }
}

static void check_texts(struct evd_call *call, struct correct_study *state) {
    const struct evd_correct_study_request *request = call->request;
    unsigned blank = state->given & ~evd_study_row_fields(request->set);
    for (size_t i = 0; i < EVD_STUDY_FIELDS; i++)
        if (blank & 1U << i) (void)note(call, state, i, EVD_ERROR_BLANK_VALUE);
}

static void check_identifiers(struct evd_call *call, struct correct_study *state) {
    char text[EVD_UUID_TEXT_BYTES + 1];
    for (size_t i = 0; i < EVD_STUDY_IDENTIFIERS; i++) {
        if (state->malformed & 1U << i) (void)note(call, state, i, EVD_ERROR_MALFORMED_IDENTIFIER);
        evd_uuid holder = evd_identities_conflict(&state->identities, state->corrected, i);
        if (evd_uuid_is_nil(holder)) continue;
        evd_uuid_format(holder, text);
        struct evd_error *error = note(call, state, i, EVD_ERROR_HELD_BY_ANOTHER_STUDY);
        if (error != NULL) error->members = evd_text_print(evd_call_arena(call), "\"studyId\":\"%s\"", text);
    }
}

static bool has_title_or_identifier(const struct evd_study *study) {
    struct evd_study_row row = evd_study_row_of(study);
    return (evd_study_row_fields(&row) & (EVD_FIELDS_TITLE | EVD_FIELDS_IDENTIFIERS)) != 0;
}

static struct evd_outcome correct_refuse(struct evd_call *call) {
    const struct evd_correct_study_request *request = call->request;
    struct correct_study *state = call->state;
    if (!evd_study_is_there(state->study)) return evd_study_not_found(state->study, evd_call_arena(call));
    if (state->study->metadata_seq != request->metadata_version)
        return (struct evd_outcome){
            .code = EVD_STALE_BASE,
            .members = evd_text_print(evd_call_arena(call), "\"base\":\"metadata\",\"declared\":%lld,\"current\":%lld",
                                      (long long)request->metadata_version, (long long)state->study->metadata_seq)};
    if (state->given == 0 && request->clear.count == 0) return evd_invalid(call, "", EVD_ERROR_EMPTY);
    evd_errors_init(&state->errors, evd_call_arena(call));
    check_texts(call, state);
    check_clear(call, state);
    check_identifiers(call, state);
    if (state->errors.total == 0 && !has_title_or_identifier(state->corrected))
        (void)evd_errors_note(&state->errors, EVD_TEXT(""), EVD_ERROR_NEITHER_TITLE_NOR_IDENTIFIER);
    return evd_errors_outcome(&state->errors);
}

static void correct_derive(struct evd_call *call) {
    struct correct_study *state = call->state;
    struct evd_study *study = state->corrected;
    study->metadata_seq++;
    evd_study_note_changes(study, state->study, call->stamp, evd_call_arena(call));
    if (study->former_title_key.size_bytes == 0 && !evd_text_equal(study->title, state->study->title))
        study->former_title_key = evd_title_key(state->study->title, evd_call_arena(call));
    evd_identities_move(&state->identities, state->study, study);
    evd_identities_write(&state->identities);
    EVD_REPLACE_RECORD(call, study, study);
    struct evd_study_receipt receipt = {.command_id = call->command_id,
                                        .stamp = call->stamp,
                                        .id = study->base.id,
                                        .version = evd_study_version_for(call->membership, study),
                                        .metadata_version = study->metadata_seq};
    evd_call_receipt(call, &evd_type_study_receipt, &receipt);
}

const struct evd_command evd_command_correct_study = {
    .name = "CorrectStudy",
    .method = EVD_COMMAND_POST,
    .path = "/v1/projects/{project}/studies/{study}/correction",
    .needs = EVD_CAN_ADMINISTER,
    .commit = EVD_COMMIT_TXN,
    .scope = EVD_WRITES_STUDY,
    .body_limit_bytes = EVD_LIMIT_COMMAND_BODY_BYTES,
    .request = &evd_type_correct_study_request,
    .answer = &evd_type_study_receipt,
    .outcomes = EVD_OUTCOMES(EVD_STALE_BASE, EVD_VALIDATION_FAILED),
    .lanes = evd_lane_of_study,
    .read = correct_read,
    .refuse = correct_refuse,
    .derive = correct_derive,
};
