/* The commands on a study's lifecycle and on the duplicate queue. */
#include "commands/merge/transition.h"
#include "evidenced/workflow/merge.h"
#include "evidenced/workflow/review.h"

static void step_read(struct evd_call *call, struct evd_phase_step *step) {
    step->reads =
        evd_transition_read(call, evd_workflow_read(call), *(const struct evd_transition_order *)step->state, NULL);
}

static struct evd_outcome step_refuse(struct evd_call *call, struct evd_phase_step *step) {
    (void)call;
    return ((const struct evd_transition *)step->reads)->outcome;
}

static bool step_derive(struct evd_call *call, struct evd_phase_step *step) {
    evd_transition_write(call, step->reads);
    step->operation->visited = step->operation->result->changed = step->operation->row_count;
    return true;
}

#define TRANSITION_PLAN                                                                                                \
    .state = &evd_type_transition_order, .needs = EVD_CAN_ADMINISTER,                                                  \
    .phases = EVD_PHASES({EVD_PHASE_APPLYING, true, step_read, step_refuse, step_derive})

const struct evd_operation_plan evd_plan_merge = {.kind = EVD_OPERATION_MERGE, TRANSITION_PLAN};
const struct evd_operation_plan evd_plan_split = {.kind = EVD_OPERATION_SPLIT, TRANSITION_PLAN};

/* A command that begins an operation runs the step's checks first, so that its caller gets the cause of a refusal. */
static struct evd_outcome transition_refuse(struct evd_call *call) {
    return ((const struct evd_transition *)call->state)->outcome;
}

static void transition_derive(struct evd_call *call) {
    const struct evd_transition *transition = call->state;
    if (call->command->commit == EVD_COMMIT_TXN) {
        evd_transition_write(call, transition);
        evd_receipt_of_record(call, evd_study_record_for(call, transition->updates->study));
        return;
    }
    const struct evd_operation_start start = {.state = &transition->order, .total = (int64_t)transition->count};
    bool splits = transition->order.kind.value == EVD_STUDY_SPLIT;
    evd_receipt_of_operation(call, evd_operation_begin(call, splits ? &evd_plan_split : &evd_plan_merge, start));
}

#define ON_STUDY(command_name, action, write_scope, request_type, answer_type)                                         \
    .name = (command_name), .method = EVD_COMMAND_POST, .path = "/v1/projects/{project}/studies/{study}/" action,      \
    .needs = EVD_CAN_ADMINISTER, .scope = (write_scope), .lanes = evd_lane_of_study,                                   \
    .body_limit_bytes = EVD_LIMIT_COMMAND_BODY_BYTES, .request = &evd_type_##request_type,                             \
    .answer = &evd_type_##answer_type

#define TRANSITION(commit_kind, read_hook, refuse_hook)                                                                \
    .commit = (commit_kind), .read = (read_hook), .refuse = (refuse_hook), .derive = transition_derive,                \
    .outcomes = EVD_OUTCOMES(EVD_STUDY_BUSY, EVD_FENCED, EVD_STAGE_COMPLETED, EVD_VALIDATION_FAILED)

static void merge_read(struct evd_call *call) {
    const struct evd_merge_request *request = call->request;
    const struct evd_transition_order order = {.kind = evd_name_of(EVD_STUDY_MERGED),
                                               .study = call->ids.study,
                                               .primary = request->into,
                                               .reason = request->reason,
                                               .prefer_duplicate = request->prefer_duplicate};
    call->state = evd_transition_read(call, evd_workflow_read(call), order, NULL);
}

const struct evd_command evd_command_merge_study = {
    ON_STUDY("MergeStudy", "merge", EVD_WRITES_OPERATION, merge_request, operation_view),
    TRANSITION(EVD_COMMIT_OPERATION, merge_read, transition_refuse),
};

static struct evd_text reason_of(const struct evd_call *call) {
    return ((const struct evd_lifecycle_request *)call->request)->reason;
}

static void read_kind(struct evd_call *call, enum evd_study_event_kind kind) {
    const struct evd_transition_order order = {
        .kind = evd_name_of(kind), .study = call->ids.study, .reason = reason_of(call)};
    call->state = evd_transition_read(call, evd_workflow_read(call), order, NULL);
}

static void split_read(struct evd_call *call) {
    read_kind(call, EVD_STUDY_SPLIT);
}

const struct evd_command evd_command_split_study = {
    ON_STUDY("SplitStudy", "split", EVD_WRITES_OPERATION, lifecycle_request, operation_view),
    TRANSITION(EVD_COMMIT_OPERATION, split_read, transition_refuse),
};

static void remove_read(struct evd_call *call) {
    read_kind(call, EVD_STUDY_REMOVED);
}

static struct evd_outcome remove_refuse(struct evd_call *call) {
    return evd_text_is_blank(reason_of(call)) ? evd_invalid(call, "/reason", EVD_ERROR_EMPTY) : transition_refuse(call);
}

const struct evd_command evd_command_remove_study = {
    ON_STUDY("RemoveStudy", "remove", EVD_WRITES_STUDY, lifecycle_request, record_receipt),
    TRANSITION(EVD_COMMIT_TXN, remove_read, remove_refuse),
};

static void restore_read(struct evd_call *call) {
    read_kind(call, EVD_STUDY_RESTORED);
}

const struct evd_command evd_command_restore_study = {
    ON_STUDY("RestoreStudy", "restore", EVD_WRITES_STUDY, lifecycle_request, record_receipt),
    TRANSITION(EVD_COMMIT_TXN, restore_read, transition_refuse),
};

/* The queue. */

static struct evd_outcome read_pair(struct evd_call *call, bool is_rejected, struct evd_pair_studies *ret_studies) {
    const struct evd_duplicate_pair *pair;
    EVD_WANT(call, DUPLICATE_PAIR, call->ids.pair, &pair);
    evd_reader_fetch(call);
    if (pair != NULL && (pair->state.value == EVD_PAIR_REJECTED) == is_rejected) {
        *ret_studies = *evd_pair_studies_read(call, &pair, 1);
        if (ret_studies->is_open) return evd_ok();
    }
    return (struct evd_outcome){
        .code = EVD_NOT_FOUND,
        .detail = is_rejected ? EVD_TEXT("This pair is not among the rejected ones.")
                              : EVD_TEXT("This pair is not in the queue. It may have been decided already.")};
}

static void confirm_read(struct evd_call *call) {
    const struct evd_confirm_duplicate_request *request = call->request;
    struct evd_transition *refusal = EVD_CALL_STATE(call, evd_transition);
    struct evd_pair_studies pair;
    refusal->outcome = read_pair(call, false, &pair);
    if (refusal->outcome.code != EVD_OK) return;
    bool swaps = evd_uuid_equal(request->keep, pair.duplicate->base.id);
    const struct evd_transition_order order = {.kind = evd_name_of(EVD_STUDY_MERGED),
                                               .study = (swaps ? pair.primary : pair.duplicate)->base.id,
                                               .primary = (swaps ? pair.duplicate : pair.primary)->base.id,
                                               .reason = request->reason};
    if (evd_uuid_is_nil(request->keep) || evd_uuid_equal(request->keep, order.primary))
        call->state = evd_transition_read(call, evd_workflow_read(call), order, NULL);
    else
        refusal->outcome =
            evd_refused(EVD_REASON_ADMISSION, EVD_TEXT("The study to keep must be one of the pair's two studies."));
}

const struct evd_command evd_command_confirm_duplicate = {
    EVD_DEFINITION_COMMAND("ConfirmDuplicate", "/duplicates/{pair}/confirm", confirm_duplicate_request, operation_view),
    TRANSITION(EVD_COMMIT_OPERATION, confirm_read, transition_refuse),
};

struct rejection {
    bool reopens;
    struct evd_outcome outcome;
    struct evd_pair_studies studies;
    struct evd_pairs pairs;
};

static void read_rejection(struct evd_call *call, bool reopens) {
    struct rejection *state = EVD_CALL_STATE(call, rejection);
    state->reopens = reopens;
    state->outcome = read_pair(call, reopens, &state->studies);
    if (state->outcome.code == EVD_OK)
        state->pairs = evd_pairs_read(call, state->studies.duplicate, state->studies.primary);
}

static void reject_read(struct evd_call *call) {
    read_rejection(call, false);
}

static void reopen_read(struct evd_call *call) {
    read_rejection(call, true);
}

static struct evd_outcome reject_refuse(struct evd_call *call) {
    return ((const struct rejection *)call->state)->outcome;
}

static void reject_derive(struct evd_call *call) {
    const struct rejection *state = call->state;
    for (size_t i = 0; i < state->pairs.count; i++) {
        if (state->pairs.items[i] == NULL ||
            (state->pairs.items[i]->state.value == EVD_PAIR_REJECTED) != state->reopens)
            continue;
        struct evd_duplicate_pair pair = *state->pairs.items[i];
        pair.state = evd_name_of(state->reopens ? EVD_PAIR_QUEUED : EVD_PAIR_REJECTED);
        pair.decided_by = call->caller;
        pair.reason = reason_of(call);
        EVD_REPLACE_RECORD(call, duplicate_pair, &pair);
        if (evd_uuid_equal(pair.base.id, call->ids.pair)) evd_receipt_of_record(call, &pair.base);
    }
}

const struct evd_command evd_command_reject_duplicate = {
    EVD_DEFINITION_COMMAND("RejectDuplicate", "/duplicates/{pair}/reject", lifecycle_request, record_receipt),
    .commit = EVD_COMMIT_TXN,
    .read = reject_read,
    .refuse = reject_refuse,
    .derive = reject_derive,
};

const struct evd_command evd_command_reopen_duplicate = {
    EVD_DEFINITION_COMMAND("ReopenDuplicate", "/duplicates/{pair}/reopen", lifecycle_request, record_receipt),
    .commit = EVD_COMMIT_TXN,
    .read = reopen_read,
    .refuse = reject_refuse,
    .derive = reject_derive,
};
