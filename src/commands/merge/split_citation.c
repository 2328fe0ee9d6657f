/*
 * SplitCitation: a record that an import matched wrongly becomes the study that it would otherwise have added.
 *
 * Review work stays with the old study, whose title the reviewers saw. The import's report stays as it was.
 */
#include "commands/merge/transition.h"
#include "evidenced/domain/references/field_history.h"
#include "evidenced/workflow/review.h"
#include "evidenced/workflow/study_rows.h"
#include "evidenced/workflow/unfill.h"

#include <assert.h>

struct splitting {
    const struct evd_citation *citation;
    struct evd_unfill_sources sources;                            /* of the matched study */
    const struct evd_study *studies[EVD_LIMIT_STUDY_ALIASES + 1]; /* the matched one, then those it is merged into */
    size_t study_count;
    const struct evd_workflow *workflow;
    struct evd_identities identities;
    struct evd_study_row marks; /* from notices about the record */
};

static void split_read(struct evd_call *call) {
    const struct evd_citation_split_request *request = call->request;
    struct splitting *state = EVD_CALL_STATE(call, splitting);
    EVD_WANT(call, CITATION, request->citation, &state->citation);
    evd_reader_fetch(call);
    if (state->citation == NULL) return;
    evd_identities_init(&state->identities, call, 2);
    evd_identities_want(&state->identities, state->citation->record);
    for (evd_uuid id = state->citation->study; state->study_count <= EVD_LIMIT_STUDY_ALIASES;) {
        const struct evd_study *study;
        EVD_WANT(call, STUDY, id, &study);
        evd_reader_fetch(call);
        if (!evd_study_exists(study)) break;
        state->studies[state->study_count++] = study;
        evd_identities_want_study(&state->identities, study);
        if (!evd_study_is_merged(study)) break;
        id = study->removed->merged_into;
    }
    state->marks = evd_notice_marks_for(&state->identities, state->citation->record, state->citation->base.id);
    if (state->study_count > 0) state->sources = evd_unfill_sources_read(call, state->studies[0], request->citation);
    state->workflow = evd_workflow_read(call);
}

static struct evd_outcome split_refuse(struct evd_call *call) {
    const struct splitting *state = call->state;
    if (state->study_count == 0)
        return (struct evd_outcome){.code = EVD_NOT_FOUND,
                                    .detail = EVD_TEXT("This project has no such imported record.")};
    if (evd_uuid_equal(state->citation->base.id, state->citation->study))
        return evd_refused(EVD_REASON_ADMISSION, EVD_TEXT("This record is a study of its own already."));
    for (size_t i = 0; i < state->study_count; i++)
        if (state->studies[i]->bulk_lock != NULL) return evd_study_refuse_locked(call, state->studies[i]);
    if (evd_full_identifiers(call, &state->identities, evd_study_of_citation(call, state->citation)) != 0)
        return evd_refused(EVD_REASON_ADMISSION, evd_text_from(evd_error_code_sentence(EVD_ERROR_TOO_MANY_HOLDERS)));
    return evd_arrivals_refuse(state->workflow);
}

/* A merge may have passed the record's fields on, so each primary follows its alias. */
static void take_fields_back(struct evd_call *call, struct splitting *state) {
    const struct evd_citation *citation = state->citation;
    struct evd_study_row alias = {.year = 0};
    unsigned fields = EVD_FIELDS_ALL;
    for (size_t i = 0; i < state->study_count; i++) {
        struct evd_study *study = EVD_CHANGE(call, study, state->studies[i]);
        const struct evd_study_row own = evd_study_row_of(study);
        unsigned given = evd_citation_fields_in(citation, study);
        if (given & EVD_FIELDS_PMID)
            given |= evd_study_row_fields(&state->marks) & evd_study_row_equal_fields(&own, &state->marks);
        fields &= given;
        if (i > 0) fields &= study->merge_fill == NULL ? 0 : (unsigned)study->merge_fill->fields;
        if (evd_uuid_equal(study->other_fields_from, citation->base.id))
            study->other_fields_from = evd_uuid_nil();
        else if (fields == 0)
            return;
        evd_study_unfill(call, study, fields, i == 0 ? state->sources : (struct evd_unfill_sources){0},
                         citation->base.id);
        evd_study_set_fields(study, &alias, fields & evd_study_row_fields(&alias));
        alias = evd_study_row_of(study);
        evd_study_note_changes(study, state->studies[i], call->stamp, evd_call_arena(call));
        evd_identities_move(&state->identities, state->studies[i], study);
        EVD_REPLACE_RECORD(call, study, study);
    }
}

static void split_derive(struct evd_call *call) {
    struct splitting *state = call->state;
    assert(state->citation != NULL && state->study_count > 0);
    struct evd_citation citation = *state->citation;
    take_fields_back(call, state);
    citation.split_from = citation.study;
    citation.study = citation.base.id;
    citation.filled = 0;
    struct evd_study *study = evd_study_of_citation(call, &citation);
    evd_study_set_fields(study, &state->marks,
                         evd_study_row_fields(&state->marks) & ~evd_study_row_fields(citation.record));
    evd_study_insert(call, state->workflow, study);
    citation.split_at = study->added_at;
    EVD_REPLACE_RECORD(call, citation, &citation);
    evd_identities_move(&state->identities, NULL, study);
    evd_identities_write(&state->identities);
    evd_pair_write(call, NULL, study->base.id, citation.split_from, EVD_PAIR_REJECTED);
    evd_receipt_of_record(call, evd_study_record_for(call, study));
}

const struct evd_command evd_command_split_citation = {
    EVD_DEFINITION_COMMAND("SplitCitation", "/citations/split", citation_split_request, record_receipt),
    .commit = EVD_COMMIT_TXN,
    .outcomes = EVD_OUTCOMES(EVD_FENCED),
    .read = split_read,
    .refuse = split_refuse,
    .derive = split_derive,
};
