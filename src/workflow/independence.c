#include "evidenced/workflow/independence.h"

#include "evidenced/domain/forms/late_items.h"
#include "evidenced/domain/screening/independence.h"
#include "evidenced/domain/sessions/additions.h"
#include "evidenced/domain/sessions/late_answers.h"
#include "evidenced/domain/stages/visible_totals.h"
#include "evidenced/domain/studies/study.h"
#include "evidenced/effects/statistics.h"
#include "evidenced/migrations/readers/workflow/untracked_exposure.h"
#include "evidenced/records/keys.h"
#include "evidenced/workflow/batch.h"
#include "evidenced/workflow/history.h"
#include "evidenced/workflow/study_update.h"

bool evd_stage_hides_votes(struct evd_call *call, const struct evd_stage_rules *rules) {
    if (!evd_totals_hide_votes(call->membership, NULL, rules)) return false;
    bool is_complete;
    const struct evd_stage_totals *totals = evd_statistics_read(call, rules, &is_complete);
    return evd_totals_hide_votes(call->membership, is_complete ? totals : NULL, rules);
}

static const struct evd_form_version *read_version(struct evd_call *call, evd_uuid form, int64_t seq) {
    const struct evd_form_version *version;
    EVD_WANT(call, FORM_VERSION, evd_form_version_id(call->ids.project, form, seq), &version);
    evd_reader_fetch(call);
    return version;
}

/*
 * Could work on this version of the form answer what a reviewer owes? A version that asks for additions also asks for
 * those of earlier versions that did not. And it may bring back what a version before hers had.
 */
static bool answers_owed_items(struct evd_call *call, evd_uuid form, struct evd_lacked_additions lacked,
                               int64_t sought_seq, int64_t form_version_seq) {
    if (evd_additions_are_answered_on(lacked, form_version_seq)) return true;
    if (!evd_additions_are_owed(lacked) || sought_seq == 0 || form_version_seq == 0 || form_version_seq == sought_seq)
        return false;
    const struct evd_form_version *own = read_version(call, form, sought_seq),
                                  *other = read_version(call, form, form_version_seq),
                                  *asking = read_version(call, form, lacked.seq);
    if (own == NULL || other == NULL || asking == NULL) return true;
    return form_version_seq < sought_seq ? evd_form_regains_items(other, own, asking, evd_call_arena(call))
                                         : evd_late_items_between(own, other, asking, evd_call_arena(call)).count > 0;
}

bool evd_answers_are_visible_on(struct evd_call *call, const struct evd_study *study, evd_uuid form,
                                int64_t form_version_seq) {
    return evd_answers_are_visible_to(call, call->membership, study, form, form_version_seq);
}

bool evd_answers_are_visible_to(struct evd_call *call, const struct evd_membership *viewer,
                                const struct evd_study *study, evd_uuid form, int64_t form_version_seq) {
    if (evd_answers_are_visible(viewer, study, form, EVD_ANY_ANSWERS)) return true;
    if (!evd_answers_are_visible(viewer, study, form, EVD_EARLIER_ANSWERS)) return false;
    const struct evd_form *head;
    const struct evd_form_session *own;
    EVD_WANT(call, FORM, form, &head);
    EVD_WANT(call, FORM_SESSION, evd_study_session_id(study, form, viewer->investigator), &own);
    evd_reader_fetch(call);
    return head != NULL && own != NULL &&
           !answers_owed_items(call, form, evd_session_lacked_additions(head, own), evd_session_sought_seq(own),
                               form_version_seq);
}

struct evd_own_session evd_own_session_read(struct evd_call *call, const struct evd_study *study, evd_uuid form,
                                            struct evd_form_history history, evd_stamp stamp,
                                            int64_t form_version_seq) {
    struct evd_arena *arena = evd_call_arena(call);
    const struct evd_form_session *head;
    EVD_WANT(call, FORM_SESSION, evd_study_session_id(study, form, call->caller), &head);
    evd_reader_fetch(call);
    const struct evd_session_at own = head == NULL ? ((struct evd_session_at){0}) : evd_session_at(call, head, stamp);
    const struct evd_lacked_additions lacked =
        evd_form_history_lacked(history, stamp, own.sought_seq, call->caller, arena);
    return (struct evd_own_session){
        .stamp = stamp,
        .is_unfinished = own.is_unfinished,
        .counts = own.is_completed && evd_form_history_counts(history, stamp, own.form_version_seq, arena),
        .lacks_additions = answers_owed_items(call, form, lacked, own.sought_seq, form_version_seq)};
}

bool evd_form_hides_votes(struct evd_call *call, evd_uuid form) {
    if (evd_uuid_is_nil(form) || evd_totals_are_visible(call->membership, EVD_SLOT_PROFILE, evd_uuid_nil()))
        return false;
    const struct evd_workflow *workflow = evd_workflow_read(call);
    for (size_t i = 0; i < workflow->count; i++)
        if (evd_uuid_equal(workflow->stages[i].settings->form, form) &&
            evd_stage_hides_votes(call, &workflow->stages[i]))
            return true;
    return false;
}

bool evd_any_form_hides_votes(struct evd_call *call) {
    if (evd_totals_are_visible(call->membership, EVD_SLOT_PROFILE, evd_uuid_nil())) return false;
    const struct evd_workflow *workflow = evd_workflow_read(call);
    for (size_t i = 0; i < workflow->count; i++)
        if (workflow->stages[i].form != NULL && evd_stage_hides_votes(call, &workflow->stages[i])) return true;
    return false;
}

/* The caller's own operations reveal nothing, because she could begin them only while nothing was hidden from her. */
bool evd_operation_shows_sessions(const struct evd_call *call, const struct evd_operation *operation) {
    if (operation == NULL || evd_uuid_equal(operation->requested_by, call->caller)) return false;
    int kind = operation->kind.value;
    return kind == EVD_OPERATION_PUBLICATION || kind == EVD_OPERATION_PUBLICATION_PREVIEW ||
           kind == EVD_OPERATION_STAGE_COMPLETION;
}

bool evd_operation_may_show_work(const struct evd_call *call, const struct evd_operation *operation) {
    if (operation == NULL || evd_uuid_equal(operation->requested_by, call->caller) ||
        evd_totals_are_visible(call->membership, EVD_SLOT_FORM, evd_uuid_nil()))
        return false;
    const int kind = operation->kind.value;
    return kind == EVD_OPERATION_BULK_UPDATE || kind == EVD_OPERATION_ADOPTION || kind == EVD_OPERATION_GOLD_APPROVAL;
}

struct evd_outcome evd_hidden_votes_refusal(void) {
    return evd_refused(EVD_REASON_BLINDED,
                       EVD_TEXT("This would show how your colleagues voted on studies that still need a vote. "
                                "Wait until those are decided, or ask to see the stage."));
}

enum evd_exposure_class evd_vote_class_read(struct evd_call *call, const struct evd_decision *vote,
                                            evd_stamp colleague_since) {
    if (vote->unblinded) return EVD_EXPOSURE_INFORMED;
    if (vote->exposure.value == EVD_EXPOSURE_INDEPENDENT) return EVD_EXPOSURE_INDEPENDENT;
    if (vote->exposure.value != EVD_NONE_OF_exposure_class || !evd_uuid_is_nil(vote->adopted_by))
        return EVD_EXPOSURE_UNKNOWN;
    return evd_untracked_vote_class_read(call, vote, colleague_since);
}

struct evd_uuid_map evd_first_exposures_read(struct evd_call *call, evd_stamp stamp, struct evd_arena *arena) {
    enum { EXPECTED_SESSIONS = 256 };
    struct evd_uuid_map first = evd_uuid_map_of(arena, EXPECTED_SESSIONS);
    for (struct evd_batch batch = evd_batch_of(EVD_INDEX_exposures_of_session); evd_batch_next(call, &batch);)
        for (size_t i = 0; i < batch.count; i++) { /* a session's are in the order of its versions */
            const struct evd_exposure *exposure = batch.records[i];
            if (exposure->base.stamp <= stamp && evd_uuid_map_get(&first, exposure->session) == NULL)
                evd_uuid_map_put(&first, exposure->session,
                                 evd_arena_copy(arena, &exposure->version_seq, sizeof exposure->version_seq));
        }
    return first;
}

int64_t evd_first_exposure_of(const struct evd_uuid_map *exposures, evd_uuid session) {
    const int64_t *seq = evd_uuid_map_get(exposures, session);
    return seq == NULL ? 0 : *seq;
}
