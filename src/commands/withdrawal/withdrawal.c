/*
 * WithdrawMemberWork and ReleaseMember, which keeps the finished work: count the work, remove the member, wait for
 * their last commands, and sweep. The sweeps look only at what is left, so a second operation finishes a stopped one.
 */
#include "commands/withdrawal/withdrawal.h"

#include "commands/project/members.h"
#include "evidenced/domain/people/authority.h"
#include "evidenced/records/keys.h"
#include "evidenced/workflow/workload.h"

#include <assert.h>

static struct evd_withdrawal_counts *change_counts(struct evd_call *call, struct evd_phase_step *step) {
    struct evd_operation_result *result = step->operation->result;
    assert(result->withdrawal != NULL); /* set when the operation began */
    result->withdrawal = EVD_CHANGE(call, withdrawal_counts, result->withdrawal);
    return result->withdrawal;
}

static bool is_back(const struct evd_membership *membership, bool keeps_roles) {
    return membership != NULL &&
           (keeps_roles ? evd_authority_has(membership, EVD_CAN_EXTRACT) : membership->roles.count > 0);
}

struct evd_outcome evd_withdrawal_check(struct evd_call *call, struct evd_phase_step *step,
                                        const struct evd_study_withdrawal *change) {
    const struct evd_membership *membership;
    EVD_WANT(call, MEMBERSHIP, evd_membership_id(call->ids.project, change->member), &membership);
    evd_reader_fetch(call);
    if (is_back(membership, change->keeps_roles)) return evd_outcome_of(EVD_CANCELLED);
    if (evd_workflow_is_fenced(change->workflow)) return evd_outcome_of(EVD_FENCED);
    struct evd_uuids *completed = &change_counts(call, step)->completed_stages;
    evd_withdrawal_list_completed(change, completed, evd_call_arena(call));
    return evd_outcome_of(completed->count > 0 ? EVD_STAGE_COMPLETED : EVD_OK);
}

bool evd_withdrawal_advance(struct evd_call *call, struct evd_phase_step *step, size_t changed, size_t deferred) {
    bool is_finished = evd_sweep_advance(call, step, changed, deferred);
    step->operation->result->changed = 0;
    return is_finished;
}

static bool count_derive(struct evd_call *call, struct evd_phase_step *step) {
    const struct evd_withdrawal_counts *counts = change_counts(call, step);
    if (!evd_withdrawal_studies_count(call, step)) return false;
    if (step->operation->dry_run) return true;
    if (counts->completed_stages.count > 0)
        evd_phase_fail(step, EVD_STAGE_COMPLETED);
    else if (counts->external > 0)
        evd_phase_fail(step, EVD_IN_USE); /* a later adoption would bring that work back */
    return true;
}

struct removal {
    struct evd_member_change change;
    const struct evd_workflow *workflow; /* only if the finished work stays */
};

static void remove_read(struct evd_call *call, struct evd_phase_step *step) {
    const struct evd_work_withdrawal *state = step->state;
    struct removal *removal = EVD_PHASE_READS(call, step, removal);
    struct evd_member_change *change = &removal->change;
    if (step->operation->dry_run) return;
    if (state->keeps_finished) removal->workflow = evd_workflow_read(call);
    evd_member_change_read(change, call, state->member);
    if (state->keeps_roles) return;
    change->revocation = evd_revocation_read(call, change->before, (struct evd_texts){0});
}

static struct evd_outcome remove_refuse(struct evd_call *call, struct evd_phase_step *step) {
    const struct evd_work_withdrawal *state = step->state;
    const struct removal *removal = step->reads;
    (void)call;
    return evd_outcome_of(state->keeps_roles && is_back(removal->change.before, true) ? EVD_CANCELLED : EVD_OK);
}

/* An administrator remains: this step runs only while the requester is one. */
static bool remove_derive(struct evd_call *call, struct evd_phase_step *step) {
    const struct evd_work_withdrawal *state = step->state;
    const struct removal *removal = step->reads;
    const struct evd_member_change *change = &removal->change;
    if (removal->workflow != NULL) evd_withdrawal_excuse(call, removal->workflow, change->investigator);
    if (state->keeps_roles || change->before == NULL || change->before->roles.count == 0) return true;
    assert(!evd_uuid_equal(change->investigator, step->operation->requested_by));
    (void)evd_member_change_write(change, call, (struct evd_texts){0});
    evd_revocation_write(call, change->revocation);
    return true;
}

static void mark_read(struct evd_call *call, struct evd_phase_step *step) {
    const struct evd_work_withdrawal *state = step->state;
    EVD_WANT(call, MEMBERSHIP, evd_membership_id(call->ids.project, state->member), &step->reads);
}

/* The member's account may now be linked to another member. */
static bool mark_derive(struct evd_call *call, struct evd_phase_step *step) {
    const struct evd_membership *before = step->reads;
    const struct evd_work_withdrawal *state = step->state;
    if (step->operation->dry_run || state->keeps_finished || before == NULL || before->roles.count > 0) return true;
    struct evd_membership *member = EVD_CHANGE(call, membership, before);
    member->is_withdrawn = true;
    EVD_REPLACE_RECORD(call, membership, member);
    return true;
}

const struct evd_operation_plan evd_plan_work_withdrawal = {
    .kind = EVD_OPERATION_WORK_WITHDRAWAL,
    .state = &evd_type_work_withdrawal,
    .needs = EVD_CAN_ADMINISTER,
    .phases = EVD_PHASES({.name = EVD_PHASE_VERIFYING,
                          .cancellable = true,
                          .read = evd_withdrawal_studies_read,
                          .refuse = evd_withdrawal_studies_refuse,
                          .derive = count_derive},
                         {.name = EVD_PHASE_APPLYING,
                          .cancellable = true,
                          .read = remove_read,
                          .refuse = remove_refuse,
                          .derive = remove_derive},
                         EVD_DRAIN(false),
                         {.name = EVD_PHASE_SWEEPING,
                          .read = evd_withdrawal_decisions_read,
                          .refuse = evd_withdrawal_studies_refuse,
                          .derive = evd_withdrawal_decisions_write},
                         {.name = EVD_PHASE_SWEEPING,
                          .read = evd_withdrawal_sessions_read,
                          .refuse = evd_withdrawal_sessions_refuse,
                          .derive = evd_withdrawal_sessions_write},
                         {.name = EVD_PHASE_SWEEPING, .read = mark_read, .derive = mark_derive}),
};

static void begin_read(struct evd_call *call) {
    EVD_WANT(call, MEMBERSHIP, evd_membership_id(call->ids.project, call->ids.investigator), &call->state);
}

static struct evd_outcome begin_refuse(struct evd_call *call) {
    const struct evd_withdraw_work_request *request = call->request;
    const struct evd_membership *membership = call->state;
    if (membership == NULL) return evd_outcome_of(EVD_NOT_FOUND);
    if (evd_uuid_equal(membership->investigator, call->caller))
        return evd_refused(EVD_REASON_ADMISSION, EVD_TEXT("Only another administrator can withdraw all of your work."));
    if (!request->dry_run && evd_text_is_blank(request->reason)) return evd_invalid(call, "/reason", EVD_ERROR_BLANK);
    return evd_member_refuse_stale(call, membership, request->base);
}

static void begin(struct evd_call *call, struct evd_work_withdrawal state, bool dry_run) {
    struct evd_operation_result *result = EVD_NEW(evd_call_arena(call), struct evd_operation_result);
    result->withdrawal = EVD_NEW(evd_call_arena(call), struct evd_withdrawal_counts);
    const struct evd_operation_start start = {.state = &state, .dry_run = dry_run, .result = result};
    evd_receipt_of_operation(call, evd_operation_begin(call, &evd_plan_work_withdrawal, start));
}

static void begin_derive(struct evd_call *call) {
    const struct evd_withdraw_work_request *request = call->request;
    begin(call, (struct evd_work_withdrawal){.member = call->ids.investigator, .reason = request->reason},
          request->dry_run);
}

const struct evd_command evd_command_withdraw_member_work = {
    EVD_DEFINITION_COMMAND("WithdrawMemberWork", "/members/{investigator}/withdraw-work", withdraw_work_request,
                           operation_view),
    .commit = EVD_COMMIT_OPERATION,
    .outcomes = EVD_OUTCOMES(EVD_STALE_BASE, EVD_VALIDATION_FAILED),
    .read = begin_read,
    .refuse = begin_refuse,
    .derive = begin_derive,
};

struct release {
    const struct evd_membership *member, *successor;
};

static void release_read(struct evd_call *call) {
    const struct evd_release_member_request *request = call->request;
    struct release *state = EVD_CALL_STATE(call, release);
    EVD_WANT(call, MEMBERSHIP, evd_membership_id(call->ids.project, call->ids.investigator), &state->member);
    if (!evd_uuid_is_nil(request->successor))
        EVD_WANT(call, MEMBERSHIP, evd_membership_id(call->ids.project, request->successor), &state->successor);
}

static struct evd_outcome release_refuse(struct evd_call *call) {
    const struct evd_release_member_request *request = call->request;
    const struct release *state = call->state;
    const struct evd_membership *membership = state->member;
    const bool has_successor = !evd_uuid_is_nil(request->successor);
    if (membership == NULL) return evd_outcome_of(EVD_NOT_FOUND);
    if (request->keeps_roles && is_back(membership, true))
        return evd_refused(EVD_REASON_ADMISSION,
                           EVD_TEXT("This member is still a reviewer. Take that role away first."));
    if (!request->keeps_roles && evd_uuid_equal(membership->investigator, call->caller))
        return evd_refused(EVD_REASON_ADMISSION, EVD_TEXT("Only another administrator can do this for you."));
    if (has_successor && (!evd_authority_has(state->successor, EVD_CAN_EXTRACT) ||
                          evd_uuid_equal(request->successor, membership->investigator)))
        return evd_invalid(call, "/successorId", EVD_ERROR_NOT_A_REVIEWER);
    return evd_member_refuse_stale(call, membership, request->base);
}

static void release_derive(struct evd_call *call) {
    const struct evd_release_member_request *request = call->request;
    const struct evd_work_withdrawal state = {.member = call->ids.investigator,
                                              .keeps_finished = true,
                                              .keeps_roles = request->keeps_roles,
                                              .successor = request->successor};
    begin(call, state, request->dry_run);
}

const struct evd_command evd_command_release_member = {
    EVD_DEFINITION_COMMAND("ReleaseMember", "/members/{investigator}/release", release_member_request, operation_view),
    .commit = EVD_COMMIT_OPERATION,
    .outcomes = EVD_OUTCOMES(EVD_STALE_BASE, EVD_VALIDATION_FAILED),
    .read = release_read,
    .refuse = release_refuse,
    .derive = release_derive,
};
