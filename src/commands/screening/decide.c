/* Screening decisions: a vote or its correction, alone or with a completed form, an adjudication, and their withdrawal.
 */
#include "commands/session/session.h"
#include "evidenced/domain/screening/blinding.h"
#include "evidenced/domain/screening/cancelled_vote.h"
#include "evidenced/domain/screening/independence.h"
#include "evidenced/domain/screening/ranking.h"
#include "evidenced/domain/screening/recheck.h"
#include "evidenced/domain/screening/screening.h"
#include "evidenced/domain/sessions/exposure.h"
#include "evidenced/effects/notice.h"
#include "evidenced/records/placed_id.h"
#include "evidenced/runtime/blinding.h"
#include "evidenced/runtime/level.h"
#include "evidenced/workflow/discussion.h"
#include "evidenced/workflow/study_event.h"

#include <assert.h>

struct deciding {
    struct evd_stage_study at;
    struct evd_decision decision;
    const char *pointer; /* of the decision in the body */
    const struct evd_profile_version *version;
    const struct evd_stage_rules *dependent; /* whose form to claim; NULL: none */
    struct evd_workload workload;
    const struct evd_claim *unneeded; /* the caller's claim on that form, when they exclude the study */
    const struct evd_session_draft *draft;
    const struct evd_session_reads *session; /* CompleteAndDecide only */
    struct evd_partners partners;            /* of a consensus that is recorded or reopened */
    enum evd_exposure_class by_messages;     /* of a vote */
};

/* The members that both request types have. */
#define DECISION_OF(request)                                                                                           \
    ((struct evd_decision){.profile_seq = (request)->profile_version,                                                  \
                           .verdict = (request)->verdict,                                                              \
                           .reason = (request)->reason,                                                                \
                           .sub_reasons = (request)->sub_reasons,                                                      \
                           .notes = (request)->notes,                                                                  \
                           .quotes = EVD_QUOTES_INIT((request)->quotes),                                               \
                           .previous = (request)->base_decision})

static void read_decision(struct evd_call *call, struct deciding *state) {
    struct evd_decision *decision = &state->decision;
    if (state->at.update == NULL || state->at.rules->profile == NULL) return;
    const struct evd_study *study = state->at.update->study;
    decision->base.id = evd_id_placed_by_study(evd_made_id("decision", call->ids.project, call->command_id, 0),
                                               study->added_at, study->base.id);
    decision->study = call->ids.study;
    decision->profile = state->at.rules->profile->base.id;
    decision->route_stage = state->at.rules->stage->base.id;
    decision->preview_seq = state->at.rules->profile->preview_seq;
    decision->author = call->caller;
    decision->with_token = evd_call_uses_token(call);
    decision->command_id = call->command_id;
    decision->decided_at = call->now_ms;
    state->by_messages = EVD_EXPOSURE_INDEPENDENT;
    EVD_WANT(call, PROFILE_VERSION, evd_profile_version_id(state->at.rules->profile, decision->profile_seq),
             &state->version);
}

static void read_unneeded_claim(struct evd_call *call, struct deciding *state, const struct evd_form *form) {
    state->unneeded = evd_claim_find(state->at.update->study, form->base.id, call->caller);
    if (state->unneeded != NULL) evd_claim_want_draft(call, state->at.update->study, state->unneeded, &state->draft);
}

/* Next offers such a study like a new one, so its reviewer has no base to name. */
static void replace_uncounted_vote(struct deciding *state) {
    struct evd_decision *decision = &state->decision;
    const struct evd_vote *own =
        evd_screening_vote(evd_screening_find(state->at.update->study, decision->profile), decision->author);
    if (own != NULL && evd_uuid_is_nil(decision->previous) && !evd_vote_counts(own, state->at.rules->profile))
        decision->previous = own->decision;
}

static void read_vote(struct evd_call *call, struct deciding *state, const struct evd_decide_request *request) {
    state->decision = DECISION_OF(request);
    state->decision.unsure = request->unsure;
    read_decision(call, state);
    if (state->at.update == NULL) return;
    replace_uncounted_vote(state);
    state->by_messages = evd_messages_class_read(call, state->at.update->study, state->decision.profile, NULL);
    const struct evd_stage_rules *dependent =
        evd_workflow_stage(state->at.update->workflow,
                           evd_uuid_is_nil(request->dependent_stage) ? call->ids.stage : request->dependent_stage);
    if (dependent == NULL || dependent->form == NULL) return;
    state->dependent = dependent;
    if (request->verdict.value == EVD_VERDICT_INCLUDE)
        state->workload = evd_workload_read(call, call->caller, dependent);
    else if (state->session == NULL)
        read_unneeded_claim(call, state, dependent->form);
}

static const struct evd_profile_summary *entry_of(const struct deciding *state) {
    return evd_screening_find(state->at.update->study, state->decision.profile);
}

static struct evd_outcome invalid(struct evd_call *call, const struct deciding *state, const char *member,
                                  enum evd_error_code code) {
    return evd_invalid(call, evd_text_print(evd_call_arena(call), "%s/%s", state->pointer, member).bytes, code);
}

static bool has_room(const struct deciding *state) {
    const struct evd_profile_summary *entry = entry_of(state);
    if (entry->outcome == NULL)
        return evd_summary_of(state->at.update->study)->profiles.count < EVD_LIMIT_SUMMARY_FORMS;
    if (state->decision.withdrawn) return entry->withdrawals.count < EVD_LIMIT_SUMMARY_MEMBERS;
    return evd_screening_vote(entry, state->decision.author) != NULL ||
           entry->votes.count + entry->adjudicators.count < EVD_LIMIT_SUMMARY_MEMBERS;
}

static struct evd_outcome refuse_closed(struct evd_call *call, const struct deciding *state) {
    const struct evd_study_update *update = state->at.update;
    struct evd_slot slot = {state->at.rules, EVD_SLOT_PROFILE};
    if (update == NULL) return evd_study_not_found(evd_path_study(call), evd_call_arena(call));
    if (evd_uuid_is_nil(evd_slot_scope(slot)))
        return evd_refused(EVD_REASON_ADMISSION, EVD_TEXT("This stage has no published screening profile."));
    struct evd_outcome scopes = evd_slot_open(slot, update->workflow, update->study, evd_call_arena(call));
    if (scopes.code != EVD_OK && !(scopes.code == EVD_STAGE_COMPLETED && call->approved)) return scopes;
    if (has_room(state)) return evd_ok();
    return (struct evd_outcome){
        .code = EVD_SIZE_LIMIT_EXCEEDED,
        .detail = evd_text_print(evd_call_arena(call), "A study can be screened under %d profiles, by %d people each.",
                                 EVD_LIMIT_SUMMARY_FORMS, EVD_LIMIT_SUMMARY_MEMBERS)};
}

static struct evd_outcome refuse_decision(struct evd_call *call, const struct deciding *state) {
    struct evd_outcome closed = refuse_closed(call, state);
    if (closed.code != EVD_OK) return closed;
    const struct evd_profile *profile = state->at.rules->profile;
    if (state->version == NULL) return invalid(call, state, "profileVersion", EVD_ERROR_UNKNOWN_PROFILE_VERSION);
    if (state->version->seq < evd_oldest_current_seq(profile))
        return evd_stale_number(call, "profileVersion", state->version->seq, profile->published_seq);
    return evd_decision_check(&state->decision, state->version->definition, state->pointer, evd_call_arena(call));
}

static struct evd_outcome refuse_stale_vote(struct evd_call *call, const struct deciding *state) {
    const struct evd_vote *own = evd_screening_vote(entry_of(state), call->caller);
    evd_uuid current = own == NULL ? evd_uuid_nil() : own->decision;
    if (evd_uuid_equal(state->decision.previous, current)) return evd_ok();
    return evd_stale_id(call, "decision", state->decision.previous, current);
}

static bool retrieves(struct evd_call *call, const struct deciding *state) {
    /* The new status would give the vote away, so the reviewer has to set it first. */
    if (evd_blinding_is_strict(call->membership) &&
        state->at.update->study->retrieval.value == EVD_RETRIEVAL_NOT_RETRIEVED)
        return false;
    return state->decision.verdict.value == EVD_VERDICT_INCLUDE && !state->decision.withdrawn &&
           evd_include_retrieves(state->at.rules, state->at.update->study, evd_call_arena(call));
}

static struct evd_outcome refuse_vote(struct evd_call *call, const struct deciding *state,
                                      const struct evd_decide_request *request) {
    struct evd_outcome outcome = refuse_decision(call, state);
    if (outcome.code == EVD_OK) outcome = refuse_stale_vote(call, state);
    if (outcome.code != EVD_OK) return outcome;
    const struct evd_vote *own = evd_screening_vote(entry_of(state), call->caller);
    if (!evd_uuid_is_nil(request->dependent_stage) && state->dependent == NULL)
        return invalid(call, state, "dependentStage", EVD_ERROR_NO_DEPENDENT_FORM);
    if (evd_vote_counts(own, state->at.rules->profile)) return evd_ok();
    struct evd_study study = *state->at.update->study;
    if (retrieves(call, state)) study.retrieval = evd_name_of(EVD_RETRIEVAL_RETRIEVED);
    return evd_admit((struct evd_slot){state->at.rules, EVD_SLOT_PROFILE}, &study, call->caller, call->now_ms,
                     evd_call_arena(call));
}

static void claim_dependent(struct evd_call *call, const struct deciding *state, struct evd_decision_receipt *receipt) {
    struct evd_slot slot = {state->dependent, EVD_SLOT_FORM};
    if (evd_slot_is_filled_by(slot, state->at.update->study, call->caller)) return;
    enum evd_outcome_code code = evd_claim_refuse(call, slot, state->at.update, &state->workload).code;
    receipt->dependent_claim = evd_text_from(evd_outcome_entry_of(code)->name);
    if (code != EVD_OK) return;
    receipt->claim = evd_claim_take(call, slot, state->at.update->study, evd_uuid_nil(), false);
    evd_workload_write(call, &state->workload, call->ids.study);
}

static void write_decision(struct evd_call *call, struct deciding *state) {
    struct evd_study_update *update = state->at.update;
    const struct evd_session_reads *session = state->session;
    struct evd_decision_receipt receipt = {
        .command_id = call->command_id, .stamp = call->stamp, .decision = state->decision.base.id};
    if (evd_decision_is_vote(&state->decision)) {
        const struct evd_vote *withdrawal = evd_screening_withdrawal(entry_of(state), call->caller);
        /* Agreement follows this chain to a reviewer's first vote, so withdrawing and voting again cannot raise it. */
        if (evd_uuid_is_nil(state->decision.previous) && withdrawal != NULL)
            state->decision.previous = withdrawal->decision;
        state->decision.exposure = evd_name_of(evd_exposure_worse(
            evd_vote_class(call->membership, update->study, state->decision.profile), state->by_messages));
        state->decision.unblinded = state->decision.exposure.value == EVD_EXPOSURE_INFORMED;
        /* Below this level, a withdrawn vote is rated if, and only if, its author votes again. */
        if (state->decision.withdrawn && evd_call_level(call) >= EVD_LEVEL_SAFE_DEFAULTS) {
            state->decision.cancels = evd_decision_cancels_vote(
                &state->decision, entry_of(state), state->at.rules->profile->agreement, state->by_messages);
            state->decision.stays_rated = !state->decision.cancels;
        }
        receipt.stays_rated = state->decision.withdrawn && !state->decision.cancels;
        evd_step_note_work(update->study, state->decision.profile, evd_call_work_start(call, call->caller),
                           evd_call_arena(call));
        state->decision.drawn_at =
            evd_ranking_drawn_at(update->study, state->at.rules->profile, call->caller, call->stamp);
    }
    EVD_INSERT_RECORD(call, decision, &state->decision);
    evd_screening_apply(update->study, state->at.rules->profile, &state->decision, evd_call_arena(call));
    evd_claim_release(update->study, state->decision.profile, call->caller, evd_call_arena(call));
    update->decision = receipt.decision;
    if (retrieves(call, state))
        evd_study_retrieval_write(call, update->study, evd_name_of(EVD_RETRIEVAL_RETRIEVED), (struct evd_text){0});
    if (state->unneeded != NULL)
        evd_claim_lapse(update->study, state->unneeded, state->draft, call->now_ms, evd_call_arena(call));
    if (state->workload.queue != NULL) claim_dependent(call, state, &receipt);
    if (session != NULL && session->admission.code == EVD_OK)
        receipt.session = evd_save_write(call);
    else
        evd_study_update_write(call, update);
    if (session != NULL && receipt.session == NULL) {
        receipt.dependent_claim = evd_text_from(evd_outcome_entry_of(session->admission.code)->name);
        receipt.copy = session->refused.id;
        evd_save_keep(call);
    }
    receipt.study_version = evd_study_version_for(call->membership, update->study);
    evd_call_receipt(call, &evd_type_decision_receipt, &receipt);
}

static void decide_read(struct evd_call *call) {
    const struct evd_decide_request *request = call->request;
    struct deciding *state = EVD_CALL_STATE(call, deciding);
    *state = (struct deciding){.at = evd_stage_study_read(call, request->profile_version), .pointer = ""};
    read_vote(call, state, request);
}

static struct evd_outcome decide_refuse(struct evd_call *call) {
    return refuse_vote(call, call->state, call->request);
}

static void decide_derive(struct evd_call *call) {
    write_decision(call, call->state);
}

const struct evd_command evd_command_decide = {
    EVD_STAGE_WORK("Decide", "/studies/{study}/decision", EVD_CAN_EXTRACT, decide_request, decision_receipt),
    .scope = EVD_WRITES_STUDY,
    .lanes = evd_lane_of_study,
    .outcomes = EVD_OUTCOMES(EVD_ADMISSION_OUTCOMES, EVD_STALE_BASE, EVD_VALIDATION_FAILED, EVD_SIZE_LIMIT_EXCEEDED),
    .read = decide_read,
    .refuse = decide_refuse,
    .derive = decide_derive,
};

static void withdraw_read(struct evd_call *call) {
    const struct evd_withdraw_vote_request *request = call->request;
    struct deciding *state = EVD_CALL_STATE(call, deciding);
    *state =
        (struct deciding){.at = evd_stage_study_read(call, 0),
                          .decision = {.previous = request->base_decision, .notes = request->notes, .withdrawn = true}};
    if (state->at.update == NULL) return;
    const struct evd_vote *own = evd_screening_vote(
        evd_screening_find(state->at.update->study, state->at.rules->settings->profile), call->caller);
    if (own != NULL) {
        state->decision.verdict = own->verdict;
        state->decision.profile_seq = own->profile_seq;
    }
    read_decision(call, state);
    if (entry_of(state)->votes.count == 1 || (own != NULL && !entry_of(state)->revealed)) /* else it stays rated */
        state->by_messages = evd_messages_class_read(call, state->at.update->study, state->decision.profile, NULL);
    if (state->at.rules->form != NULL) read_unneeded_claim(call, state, state->at.rules->form);
}

static struct evd_outcome withdraw_refuse(struct evd_call *call) {
    const struct deciding *state = call->state;
    struct evd_outcome outcome = refuse_closed(call, state);
    if (outcome.code == EVD_OK) outcome = refuse_stale_vote(call, state);
    if (outcome.code == EVD_OK && evd_screening_vote(entry_of(state), call->caller) == NULL)
        return evd_outcome_of(EVD_NOT_FOUND);
    return outcome;
}

const struct evd_command evd_command_withdraw_vote = {
    EVD_STAGE_WORK("WithdrawVote", "/studies/{study}/decision/withdraw", EVD_CAN_EXTRACT, withdraw_vote_request,
                   decision_receipt),
    .scope = EVD_WRITES_STUDY,
    .lanes = evd_lane_of_study,
    .outcomes = EVD_OUTCOMES(EVD_FENCED, EVD_STAGE_COMPLETED, EVD_STALE_BASE, EVD_SIZE_LIMIT_EXCEEDED),
    .read = withdraw_read,
    .refuse = withdraw_refuse,
    .derive = decide_derive,
};

static void want_voters(struct evd_call *call, struct deciding *state, const struct evd_profile_summary *entry) {
    for (size_t i = 0; i < entry->votes.count; i++)
        evd_partner_want(call, &state->partners, entry->votes.items[i].reviewer);
}

static void adjudicate_read(struct evd_call *call) {
    const struct evd_adjudicate_request *request = call->request;
    struct deciding *state = EVD_CALL_STATE(call, deciding);
    *state = (struct deciding){
        .at = evd_stage_study_read(call, request->profile_version), .pointer = "", .decision = DECISION_OF(request)};
    state->decision.inputs = request->inputs;
    state->decision.overrule_reason = request->overrule_reason;
    read_decision(call, state);
    if (state->at.update != NULL && evd_screening_took_part(entry_of(state), call->caller))
        want_voters(call, state, entry_of(state));
}

static struct evd_outcome refuse_voter(const struct evd_call *call, const struct deciding *state) {
    if (!evd_screening_took_part(entry_of(state), call->caller) || state->at.rules->profile->agreement->consensus)
        return evd_ok();
    return evd_refused(EVD_REASON_REVIEWED_THE_STUDY,
                       EVD_TEXT("You voted on this study, so you can decide it only if its profile allows consensus."));
}

static struct evd_outcome adjudicate_refuse(struct evd_call *call) {
    const struct deciding *state = call->state;
    struct evd_outcome refusal = refuse_decision(call, state);
    if (refusal.code != EVD_OK) return refusal;
    const struct evd_profile_summary *entry = entry_of(state);
    const struct evd_screening_outcome *outcome = entry->outcome;
    bool overrules = state->decision.overrule_reason.bytes != NULL;
    if (overrules && !evd_authority_has(call->membership, EVD_CAN_ADMINISTER))
        return evd_refused(EVD_REASON_PERMISSION, EVD_TEXT("Only an administrator can overrule an outcome."));
    if (overrules && evd_text_is_blank(state->decision.overrule_reason))
        return invalid(call, state, "overruleReason", EVD_ERROR_BLANK);
    refusal = refuse_voter(call, state);
    if (refusal.code != EVD_OK) return refusal;
    if (outcome != NULL && !evd_uuids_match(outcome->inputs, state->decision.inputs))
        return (struct evd_outcome){.code = EVD_STALE_BASE,
                                    .detail = EVD_TEXT("The votes have changed since you loaded them."),
                                    .members = EVD_TEXT("\"base\":\"votes\"")};
    if (outcome == NULL || (!overrules && !evd_screening_is_adjudicable(entry)))
        return invalid(call, state, "inputs", EVD_ERROR_NO_CONFLICT);
    if (outcome->final.value == EVD_SCREENING_PENDING)
        return evd_refused(EVD_REASON_ADMISSION,
                           EVD_TEXT("This study still needs votes, so it has no outcome to overrule."));
    if (!evd_uuid_equal(state->decision.previous, outcome->adjudication))
        return evd_stale_id(call, "decision", state->decision.previous, outcome->adjudication);
    return evd_ok();
}

static void adjudicate_derive(struct evd_call *call) {
    struct deciding *state = call->state;
    state->decision.origin = evd_adjudication_origin_of(entry_of(state), &state->decision);
    write_decision(call, state);
    if (state->decision.origin.value == EVD_ADJUDICATION_CONSENSUS)
        evd_notify_consensus(call, &state->partners, call->ids.stage,
                             (struct evd_recorded_consensus){.decision = state->decision.base.id});
}

const struct evd_command evd_command_adjudicate = {
    EVD_STAGE_WORK("Adjudicate", "/studies/{study}/adjudication", EVD_CAN_SEE_OTHERS, adjudicate_request,
                   decision_receipt),
    .scope = EVD_WRITES_STUDY,
    .lanes = evd_lane_of_study,
    .outcomes =
        EVD_OUTCOMES(EVD_FENCED, EVD_STAGE_COMPLETED, EVD_STALE_BASE, EVD_VALIDATION_FAILED, EVD_SIZE_LIMIT_EXCEEDED),
    .read = adjudicate_read,
    .refuse = adjudicate_refuse,
    .derive = adjudicate_derive,
};

static void reopen_read(struct evd_call *call) {
    const struct evd_withdraw_adjudication_request *request = call->request;
    struct deciding *state = EVD_CALL_STATE(call, deciding);
    *state = (struct deciding){.at = evd_stage_study_read(call, 0),
                               .decision = {.previous = request->base_decision, .withdrawn = true}};
    if (state->at.update == NULL) return;
    const struct evd_profile_summary *entry =
        evd_screening_find(state->at.update->study, state->at.rules->settings->profile);
    if (entry->adjudication != NULL) {
        state->decision.verdict = entry->adjudication->verdict;
        state->decision.profile_seq = entry->adjudication->profile_seq;
        state->decision.inputs = entry->adjudicated_inputs;
        if (entry->adjudication->origin.value == EVD_ADJUDICATION_CONSENSUS) want_voters(call, state, entry);
    }
    read_decision(call, state);
}

static struct evd_outcome reopen_refuse(struct evd_call *call) {
    const struct deciding *state = call->state;
    struct evd_outcome refusal = refuse_closed(call, state);
    if (refusal.code == EVD_OK) refusal = refuse_voter(call, state);
    if (refusal.code != EVD_OK) return refusal;
    const struct evd_profile_summary *entry = entry_of(state);
    evd_uuid current = entry->outcome == NULL ? evd_uuid_nil() : entry->outcome->adjudication;
    if (!evd_uuid_equal(state->decision.previous, current))
        return evd_stale_id(call, "decision", state->decision.previous, current);
    if (evd_screening_can_reopen(entry, state->at.rules->profile)) return evd_ok();
    return evd_refused(EVD_REASON_ADMISSION,
                       EVD_TEXT("Only a decision that settles conflicting votes can be undone, and no overrule. "
                                "Record a new decision instead."));
}

static void reopen_derive(struct evd_call *call) {
    struct deciding *state = call->state;
    assert(state->decision.inputs.count > 0); /* without inputs, it would withdraw the caller's vote */
    const struct evd_recorded_consensus reopened = {.decision = state->decision.previous, .is_reopened = true};
    write_decision(call, state);
    evd_notify_consensus(call, &state->partners, call->ids.stage, reopened);
}

const struct evd_command evd_command_withdraw_adjudication = {
    EVD_STAGE_WORK("WithdrawAdjudication", "/studies/{study}/adjudication/withdraw", EVD_CAN_SEE_OTHERS,
                   withdraw_adjudication_request, decision_receipt),
    .scope = EVD_WRITES_STUDY,
    .lanes = evd_lane_of_study,
    .outcomes = EVD_OUTCOMES(EVD_FENCED, EVD_STAGE_COMPLETED, EVD_STALE_BASE, EVD_SIZE_LIMIT_EXCEEDED),
    .read = reopen_read,
    .refuse = reopen_refuse,
    .derive = reopen_derive,
};

static void combined_read(struct evd_call *call) {
    const struct evd_complete_and_decide_request *request = call->request;
    struct deciding *state = EVD_NEW(evd_call_arena(call), struct deciding);
    state->pointer = "/decide";
    state->session = evd_save_read(
        call,
        (struct evd_save_options){.request = request->complete, .completes = true, .decides = true, .extra = state});
    struct evd_study_update *update = state->session->update;
    if (update == NULL || !state->session->route_is_bound) return;
    state->at = (struct evd_stage_study){evd_workflow_stage(update->workflow, request->complete->stage), update};
    read_vote(call, state, request->decide);
}

/* When only the form has no slot left, the decision still stands. A change request is applied whole or not at all. */
static struct evd_outcome combined_refuse(struct evd_call *call) {
    const struct evd_complete_and_decide_request *request = call->request;
    struct evd_outcome outcome = evd_save_refuse(call);
    bool is_full = outcome.code == EVD_ENOUGH_REVIEWERS || outcome.code == EVD_AT_CAPACITY;
    if (outcome.code != EVD_OK && (!is_full || call->approved)) return outcome;
    return refuse_vote(call, evd_save_extra(call), request->decide);
}

static void combined_derive(struct evd_call *call) {
    write_decision(call, evd_save_extra(call));
}

const struct evd_command evd_command_complete_and_decide = {
    .name = "CompleteAndDecide",
    .method = EVD_COMMAND_POST,
    .path = "/v1/projects/{project}/studies/{study}/forms/{form}/session/complete-and-decide",
    .needs = EVD_CAN_EXTRACT,
    .commit = EVD_COMMIT_TXN,
    .scope = EVD_WRITES_STUDY,
    .body_limit_bytes = EVD_LIMIT_COMMAND_BODY_BYTES,
    .request = &evd_type_complete_and_decide_request,
    .answer = &evd_type_decision_receipt,
    .outcomes = EVD_COMPLETE_OUTCOMES,
    .lanes = evd_lane_of_study,
    .read = combined_read,
    .refuse = combined_refuse,
    .derive = combined_derive,
    .keep = evd_save_keep,
};
