/*
 * A successor answers a form's added questions in place of a reviewer who left. This view gives her those of the
 * leaver's answers that her own session needs first.
 */
#include "evidenced/domain/forms/prerequisites.h"
#include "commands/session/views.h"
#include "evidenced/domain/sessions/standing.h"
#include "evidenced/domain/stages/summary.h"
#include "evidenced/domain/studies/study.h"
#include "evidenced/migrations/readers/workflow/old_arm_sizes.h"
#include "evidenced/workflow/answers.h"
#include "evidenced/workflow/history.h"
#include "evidenced/workflow/tasks.h"

struct offer {
    const struct evd_study *study;
    const struct evd_form *form;
    const struct evd_definition *published, *earlier;
    struct evd_comparison source; /* the leaver's version as its only candidate, if there is one */
    struct evd_outcome outcome;
};

static struct evd_outcome read_gold(struct evd_call *call, struct offer *state, evd_uuid id) {
    const struct evd_gold_snapshot *gold;
    struct evd_answers answers = {0};
    EVD_WANT(call, GOLD_SNAPSHOT, id, &gold);
    EVD_WANT(call, PIN_MAP, id, &answers.map);
    evd_reader_fetch(call);
    evd_answers_read(call, &answers);
    if (gold == NULL || !evd_answers_are_whole(&answers) || (int64_t)answers.pins.count != gold->pin_count)
        return evd_outcome_of(EVD_STORE_IS_CORRUPT);
    const struct evd_revision_list read = evd_old_gold_sizes_read(call, gold, &answers);
    const struct evd_candidate candidate = {
        .form_version_seq = evd_gold_mapped_seq(gold), .revisions = read.items, .count = read.count};
    state->source.candidates = evd_arena_copy(evd_call_arena(call), &candidate, sizeof candidate);
    state->source.candidate_count = 1;
    return evd_ok();
}

/*
 * Reads the leaver's answers. Only those of a reviewer who is excused from the additions are offered, because the other
 * reviewers' answers will still be compared with the successor's.
 */
static struct evd_outcome read_leaver(struct evd_call *call, struct offer *state) {
    const struct evd_form_summary *entry = evd_summary_find(state->study->summary, call->ids.form);
    for (size_t i = 0; entry != NULL && i < entry->members.count; i++) {
        const struct evd_summary_member *member = &entry->members.items[i];
        const struct evd_form_session *session;
        if (!member->is_excused || member->after_seq > 0) continue;
        EVD_WANT(call, FORM_SESSION, evd_study_session_id(state->study, call->ids.form, member->reviewer), &session);
        evd_reader_fetch(call);
        if (session == NULL) return evd_outcome_of(EVD_STORE_IS_CORRUPT);
        evd_uuid version = session->current_version;
        const struct evd_outcome outcome = evd_candidates_load(call, (struct evd_uuids){&version, 1}, &state->source);
        if (outcome.code == EVD_OK) evd_old_candidates_read(&state->source, state->published, evd_call_arena(call));
        return outcome;
    }
    return evd_ok();
}

static void offer_read(struct evd_call *call) {
    struct offer *state = EVD_CALL_STATE(call, offer);
    const struct evd_form_session *session;
    EVD_WANT(call, STUDY, call->ids.study, &state->study);
    EVD_WANT(call, FORM, call->ids.form, &state->form);
    evd_reader_fetch(call);
    state->outcome = evd_outcome_of(EVD_NOT_FOUND);
    if (!evd_study_is_there(state->study) || state->form == NULL) return;
    EVD_WANT(call, FORM_SESSION, evd_study_session_id(state->study, call->ids.form, call->caller), &session);
    evd_reader_fetch(call);
    const int64_t after_seq = evd_task_after_seq(state->study, call->ids.form, call->caller, session);
    state->outcome.detail = EVD_TEXT("You are not a successor on this study's form.");
    if (after_seq == 0) return;
    evd_reader_want_definition(call, evd_form_version_id(call->ids.project, call->ids.form, after_seq),
                               &state->earlier);
    evd_reader_want_definition(call, evd_form_version_id(call->ids.project, call->ids.form, state->form->published_seq),
                               &state->published);
    evd_reader_fetch(call);
    state->source = (struct evd_comparison){.history = evd_form_history_read(call, state->form),
                                            .mapped_seq = state->form->published_seq};
    const evd_uuid gold = evd_task_find(state->study, call->ids.form)->gold;
    state->outcome = evd_uuid_is_nil(gold) ? read_leaver(call, state) : read_gold(call, state, gold);
    if (state->earlier == NULL || state->published == NULL) state->outcome = evd_outcome_of(EVD_STORE_IS_CORRUPT);
}

static struct evd_outcome offer_refuse(struct evd_call *call) {
    return ((const struct offer *)call->state)->outcome;
}

static void offer_derive(struct evd_call *call) {
    const struct offer *state = call->state;
    struct evd_arena *arena = evd_call_arena(call);
    size_t count = state->source.candidate_count == 0 ? 0 : state->source.candidates->count;
    struct evd_answer *answers = EVD_NEW_ARRAY(arena, struct evd_answer, count);
    for (size_t i = 0; i < count; i++)
        answers[i] = evd_candidate_answer(&state->source, state->source.candidates, i, arena);
    count = evd_prerequisites_select(state->published, state->earlier, answers, count, arena);
    struct evd_prerequisites_view view = {.after_form_version = evd_definition_version(state->earlier)->seq,
                                          .form_version = state->form->published_seq,
                                          .answers = {EVD_NEW_ARRAY(arena, struct evd_prerequisite, count), count}};
    for (size_t i = 0; i < count; i++) {
        struct evd_prerequisite *shown = &view.answers.items[i];
        *shown = (struct evd_prerequisite){
            .question = answers[i].question, .path.count = answers[i].path_count, .value = *answers[i].value};
        if (shown->path.count > 0)
            shown->path.items = evd_arena_copy(arena, answers[i].path, shown->path.count * sizeof *answers[i].path);
    }
    evd_call_receipt(call, &evd_type_prerequisites_view, &view);
}

const struct evd_command evd_command_get_prerequisites = {
    EVD_VIEW("GetPrerequisites", EVD_OWN_SESSION "/prerequisites", EVD_CAN_EXTRACT),
    .answer = &evd_type_prerequisites_view,
    .read = offer_read,
    .refuse = offer_refuse,
    .derive = offer_derive,
};
