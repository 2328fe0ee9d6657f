/*
 * Deleting an archived project. One transaction removes its head, its memberships and its entries in the project lists,
 * so nobody ever sees a part of it. A hidden operation then erases all other records. The deletion's own record is
 * outside the project, and shows the requester when that has finished.
 */
#include "commands/support.h"
#include "evidenced/domain/people/member.h"
#include "evidenced/operation/phase.h"
#include "evidenced/records/keys.h"
#include "evidenced/runtime/job.h"
#include "evidenced/runtime/pacing.h"
#include "evidenced/runtime/study_index.h"
#include "evidenced/workflow/memberships.h"

#include <assert.h>

enum { ERASE_BATCH = 256, MOST_HALVINGS = 8, USUAL_LOADS = 16, EXPIRY_PERIOD_MS = 60000 };

#define DELETION_COMMAND(command_name, subpath)                                                                        \
    .name = (command_name), .path = "/v1/projects/{project}" subpath, .needs = EVD_CAN_ADMINISTER, .outside = true,    \
    .operator_may = true, .answer = &evd_type_project_deletion_view

/* An open operation of the project other than the call's own, or NULL. */
static const struct evd_open_operation *other_operation(struct evd_call *call) {
    const struct evd_value project = {.kind = EVD_VALUE_UUID, .uuid = call->ids.project};
    const struct evd_scan scan = {
        .index = EVD_INDEX_open_operations_of_project, .equal = &project, .equal_count = 1, .limit = 2};
    const struct evd_open_operation *const *open;
    size_t count;
    evd_reader_scan(call, &scan, &open, &count);
    for (size_t i = 0; i < count; i++)
        if (!evd_uuid_equal(open[i]->operation, call->ids.operation)) return open[i];
    return NULL;
}

/* The operation. */

struct erasure {
    const struct evd_project_deletion *deletion;
    const struct evd_project_check *check;
    const struct evd_open_operation *other;
};

static void erase_read(struct evd_call *call, struct evd_phase_step *step) {
    struct erasure *erasure = EVD_PHASE_READS(call, step, erasure);
    erasure->other = other_operation(call);
    EVD_WANT(call, PROJECT_DELETION, call->ids.project, &erasure->deletion);
    EVD_WANT(call, PROJECT_CHECK, call->ids.project, &erasure->check);
}

/* An operation that a job began during the request runs to its end first. */
static struct evd_outcome erase_refuse(struct evd_call *call, struct evd_phase_step *step) {
    const struct erasure *erasure = step->reads;
    (void)call;
    if (erasure->deletion == NULL) return evd_outcome_of(EVD_STORE_IS_CORRUPT);
    return evd_outcome_of(erasure->other == NULL ? EVD_OK : EVD_FENCED);
}

/* A step that failed, for example on large records, takes fewer next time. */
static bool erase(struct evd_call *call, struct evd_phase_step *step) {
    const struct erasure *erasure = step->reads;
    struct evd_erasure_cursor *cursor = step->state;
    struct evd_project_deletion *deletion = EVD_CHANGE(call, project_deletion, erasure->deletion);
    unsigned failures = call->attempts_charged + step->retries;
    size_t left =
        evd_call_batch_size(call, (size_t)ERASE_BATCH >> (failures < MOST_HALVINGS ? failures : MOST_HALVINGS));
    while (left > 0 && cursor->collection < EVD_COLLECTION_OUTSIDE) {
        evd_collection in = (evd_collection)cursor->collection;
        size_t count = evd_type_of_collection(in) == NULL ? 0 : evd_writes_erase(call, in, left, &cursor->after);
        deletion->erased += (int64_t)count;
        left -= count;
        if (left > 0) *cursor = (struct evd_erasure_cursor){.collection = cursor->collection + 1};
    }
    bool is_finished = cursor->collection == EVD_COLLECTION_OUTSIDE;
    if (is_finished) deletion->finished_at = call->now_ms;
    if (is_finished) evd_study_index_remove(evd_call_index(call)); /* other daemons sweep theirs */
    if (is_finished && erasure->check != NULL) EVD_DELETE_RECORD(call, project_check, erasure->check);
    EVD_REPLACE_RECORD(call, project_deletion, deletion);
    return is_finished;
}

const struct evd_operation_plan evd_plan_project_deletion = {
    .kind = EVD_OPERATION_PROJECT_DELETION,
    .state = &evd_type_erasure_cursor,
    .leaves_no_record = true,
    .phases = EVD_PHASES(EVD_DRAIN(false),
                         {.name = EVD_PHASE_SWEEPING, .read = erase_read, .refuse = erase_refuse, .derive = erase}),
};

/* The requests. They check authority themselves, because the caller's membership is gone after the first. */

struct deletion {
    const struct evd_project_deletion *begun;
    const struct evd_project *project;
    const struct evd_known_project *known;
    const struct evd_membership *caller, *const *members;
    const struct evd_own_project **own;
    const struct evd_pending_link **links; /* both parallel to `members` */
    size_t member_count;
    const struct evd_open_operation *running;
    const struct evd_project_load *load;
};

static void progress_read(struct evd_call *call) {
    EVD_WANT(call, PROJECT_DELETION, call->ids.project, &EVD_CALL_STATE(call, deletion)->begun);
}

static struct evd_outcome progress_refuse(struct evd_call *call) {
    const struct evd_project_deletion *begun = ((const struct deletion *)call->state)->begun;
    bool is_visible = begun != NULL && (call->is_operator || evd_uuid_equal(begun->requested_by, call->caller));
    return evd_outcome_of(is_visible ? EVD_OK : EVD_NOT_FOUND);
}

static void progress_derive(struct evd_call *call) {
    const struct evd_project_deletion *begun = ((const struct deletion *)call->state)->begun;
    const struct evd_project_deletion_view view = {
        .project = call->ids.project,
        .status = evd_name_of(begun->finished_at == 0 ? EVD_OPERATION_RUNNING : EVD_OPERATION_SUCCEEDED),
        .requested_by = begun->requested_by,
        .requested_at = begun->requested_at,
        .finished_at = begun->finished_at,
        .erased = begun->erased};
    evd_call_receipt(call, &evd_type_project_deletion_view, &view);
}

const struct evd_command evd_command_get_project_deletion = {
    DELETION_COMMAND("GetProjectDeletion", "/deletion"),
    .commit = EVD_COMMIT_READ,
    .read = progress_read,
    .refuse = progress_refuse,
    .derive = progress_derive,
};

static void delete_read(struct evd_call *call) {
    progress_read(call);
    struct deletion *state = call->state;
    EVD_WANT(call, PROJECT, call->ids.project, &state->project);
    EVD_WANT(call, KNOWN_PROJECT, call->ids.project, &state->known);
    state->caller = evd_reader_own_membership(call);
    if (state->project == NULL && call->is_operator) EVD_WANT(call, PROJECT_LOAD, call->ids.project, &state->load);
    if (state->project == NULL || !(call->is_operator || evd_authority_has(state->caller, EVD_CAN_ADMINISTER))) return;
    state->running = other_operation(call);
    state->member_count = evd_memberships_read(call, call->ids.project, &state->members);
    state->own = EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_own_project *, state->member_count);
    state->links = EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_pending_link *, state->member_count);
    for (size_t i = 0; i < state->member_count; i++) {
        EVD_WANT(call, PENDING_LINK, state->members[i]->base.id, &state->links[i]);
        EVD_WANT(call, OWN_PROJECT, evd_own_project_id(evd_member_account(state->members[i]), call->ids.project),
                 &state->own[i]);
    }
}

static struct evd_outcome delete_refuse(struct evd_call *call) {
    const struct deletion *state = call->state;
    if (state->project == NULL) return progress_refuse(call);
    if (!call->is_operator && !evd_authority_is_member(state->caller)) return evd_outcome_of(EVD_NOT_FOUND);
    if (!call->is_operator && !evd_authority_has(state->caller, EVD_CAN_ADMINISTER))
        return evd_refused(EVD_REASON_PERMISSION, EVD_TEXT("Only an administrator can delete a project."));
    if (state->project->enrolled)
        return (struct evd_outcome){.code = EVD_IN_USE,
                                    .detail = EVD_TEXT("Only an archived project can be deleted. Archive it first.")};
    if (state->running == NULL) return evd_ok();
    char id[EVD_UUID_TEXT_BYTES + 1];
    evd_uuid_format(state->running->operation, id);
    return (struct evd_outcome){
        .code = EVD_FENCED,
        .detail =
            evd_text_print(evd_call_arena(call), "Operation %s is still running. Wait for it, or cancel it.", id)};
}

static void begin_erasure(struct evd_call *call, struct deletion *state) {
    struct evd_project_deletion *begun = EVD_NEW(evd_call_arena(call), struct evd_project_deletion);
    assert(state->begun == NULL || state->begun->finished_at != 0); /* a load waits for the erasure before it */
    *begun = (struct evd_project_deletion){
        .base.id = call->ids.project, .requested_by = call->caller, .requested_at = call->now_ms};
    if (state->begun != NULL) begun->base = state->begun->base;
    state->begun = begun;
    EVD_PUT_RECORD(call, project_deletion, begun);
    const struct evd_erasure_cursor start = {.collection = 1};
    (void)evd_operation_begin(call, &evd_plan_project_deletion,
                              (struct evd_operation_start){.state = &start, .hidden = true});
}

/* Each block of a load writes its record, so it conflicts with this. */
static void end_load(struct evd_call *call, struct deletion *state) {
    EVD_DELETE_RECORD(call, project_load, state->load);
    if (!state->load->is_finished) begin_erasure(call, state);
}

/* A change of members or of the enrolment writes the project too, so it conflicts with this. */
static void begin_deletion(struct evd_call *call, struct deletion *state) {
    begin_erasure(call, state);
    EVD_DELETE_RECORD(call, project, state->project);
    if (state->known != NULL) EVD_DELETE_RECORD(call, known_project, state->known);
    for (size_t i = 0; i < state->member_count; i++) {
        EVD_DELETE_RECORD(call, membership, state->members[i]);
        if (state->own[i] != NULL) EVD_DELETE_RECORD(call, own_project, state->own[i]);
        if (state->links[i] != NULL) EVD_DELETE_RECORD(call, pending_link, state->links[i]);
    }
}

static void delete_derive(struct evd_call *call) {
    struct deletion *state = call->state;
    if (state->project != NULL) begin_deletion(call, state);
    if (state->load != NULL && !state->load->is_finished) end_load(call, state);
    progress_derive(call);
}

/* The ledger is erased too, so a repetition is recognised by the deletion's record and needs no key. */
const struct evd_command evd_command_delete_project = {
    DELETION_COMMAND("DeleteProject", ""),
    .uses_reserve = true,
    .method = EVD_COMMAND_DELETE,
    .commit = EVD_COMMIT_SWAP,
    .scope = EVD_WRITES_DEFINITIONS,
    .outcomes = EVD_OUTCOMES(EVD_IN_USE, EVD_FENCED),
    .read = delete_read,
    .refuse = delete_refuse,
    .derive = delete_derive,
};

/* Loads that were abandoned. */

static void expiry_read(struct evd_call *call) {
    struct deletion *state = EVD_CALL_STATE(call, deletion);
    const struct evd_project_load *const *loads;
    evd_reader_fetch(call);
    size_t count =
        evd_reader_scan_all(call, (struct evd_scan){.all_of = EVD_IN_PROJECT_LOAD, .limit = USUAL_LOADS}, &loads);
    for (size_t i = 0; i < count; i++)
        if (loads[i]->expires_at <= call->now_ms) state->load = loads[i];
    if (state->load == NULL) return;
    call->ids.project = state->load->base.id;
    EVD_WANT(call, PROJECT_DELETION, call->ids.project, &state->begun);
}

static void expiry_derive(struct evd_call *call) {
    struct deletion *state = call->state;
    evd_job_run_of(call)->again = state->load != NULL;
    if (state->load != NULL) end_load(call, state);
}

static const struct evd_command expire_loads = {EVD_JOB_COMMAND("ExpireLoads"), .uses_reserve = true,
                                                .read = expiry_read, .derive = expiry_derive};

const struct evd_job evd_job_expire_loads = {.command = &expire_loads, .period_ms = EXPIRY_PERIOD_MS};
