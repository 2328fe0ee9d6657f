/*
 * Archiving: a project that is not enrolled is read-only.
 *
 * The flag is copied to every membership, which each command reads anyway. Every change of members also writes the
 * project, so it conflicts with this command and no membership is missed.
 */
#include "commands/support.h"
#include "evidenced/domain/screening/independence.h"
#include "evidenced/workflow/definition.h"
#include "evidenced/workflow/memberships.h"

struct enrolment {
    const struct evd_project *project;
    const struct evd_membership *const *members;
    size_t member_count;
};

static void enrolment_read(struct evd_call *call) {
    struct enrolment *state = EVD_CALL_STATE(call, enrolment);
    EVD_WANT(call, PROJECT, call->ids.project, &state->project);
    evd_reader_fetch(call);
    state->member_count = evd_memberships_read(call, call->ids.project, &state->members);
}

static struct evd_outcome enrolment_refuse(struct evd_call *call) {
    const struct enrolment *state = call->state;
    return evd_outcome_of(state->project == NULL ? EVD_NOT_FOUND : EVD_OK);
}

static void enrolment_derive(struct evd_call *call) {
    const struct evd_enrolment_request *request = call->request;
    const struct enrolment *state = call->state;
    bool archived = !request->enrolled;
    for (size_t i = 0; i < state->member_count; i++) {
        if (state->members[i]->archived == archived) continue;
        struct evd_membership *membership = EVD_CHANGE(call, membership, state->members[i]);
        evd_access_record(membership, call->stamp, evd_call_arena(call));
        membership->archived = archived;
        EVD_REPLACE_RECORD(call, membership, membership);
    }
    struct evd_project *project = EVD_CHANGE(call, project, state->project);
    project->enrolled = request->enrolled;
    EVD_REPLACE_RECORD(call, project, project);
    call->takes_nothing_away = request->enrolled;
    evd_receipt_of_record(call, &project->base);
}

const struct evd_command evd_command_set_enrolment = {
    EVD_DEFINITION_COMMAND("SetEnrolment", "/enrolment", enrolment_request, record_receipt),
    .uses_reserve = true,
    .operator_may = true,
    .awaits_earlier_attempts = true, /* no command that read the old flag commits after the response */
    .read = enrolment_read,
    .refuse = enrolment_refuse,
    .derive = enrolment_derive,
};
