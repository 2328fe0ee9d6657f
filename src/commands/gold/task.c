/* Taking, assigning and releasing a task, and requesting a review. */
#include "commands/gold/gold.h"

#include "evidenced/base/buffer.h"
#include "evidenced/domain/reconciliation/arm_lineup.h"
#include "evidenced/records/json.h"

enum { DEFAULT_ASSIGNMENT_MINUTES = 7 * 24 * 60, NEXT_PAGE = 64 };
enum { NEXT_BUDGET = 8192, STUDY_COST = 64 }; /* the work that one Next may do, in entries read */

static struct evd_outcome refuse_stages(struct evd_call *call, const struct evd_study_update *update,
                                        const struct evd_form *form) {
    const struct evd_workflow *workflow = update->workflow;
    struct evd_arena *arena = evd_call_arena(call);
    struct evd_position_facts facts = evd_position_facts_of(workflow, update->study, arena);
    for (size_t i = 0; i < workflow->count; i++) {
        const struct evd_stage_rules *rules = &workflow->stages[i];
        if (!evd_uuid_equal(rules->settings->form, form->base.id) ||
            rules->stage->source.value == EVD_SOURCE_EXTERNAL ||
            !evd_position_counts(evd_position_in_stage_form(workflow, rules, &facts, arena)))
            continue;
        if (call->now_ms < form->paused_until) return evd_outcome_of(EVD_PUBLICATION_IN_PROGRESS);
        struct evd_outcome outcome =
            evd_slot_open((struct evd_slot){rules, EVD_SLOT_FORM}, workflow, update->study, arena);
        if (outcome.code == EVD_STAGE_COMPLETED)
            outcome.detail = EVD_TEXT("This stage is completed. Reopen it to compare.");
        return outcome;
    }
    return evd_outcome_of(EVD_STEP_LOCKED);
}

const struct evd_form *evd_bound_form(const struct evd_workflow *workflow, evd_uuid form) {
    for (size_t i = 0; i < workflow->count; i++)
        if (evd_uuid_equal(workflow->stages[i].settings->form, form)) return workflow->stages[i].form;
    return NULL;
}

struct evd_task_reads evd_task_read_of(struct evd_call *call, const struct evd_workflow *workflow,
                                       const struct evd_study *study, evd_uuid form) {
    const struct evd_form *head = evd_bound_form(workflow, form);
    if (!evd_study_is_there(study) || head == NULL) return (struct evd_task_reads){.outcome.code = EVD_NOT_FOUND};
    struct evd_study_update *update = evd_study_updates_read(call, workflow, &study, 1);
    return (struct evd_task_reads){.outcome = refuse_stages(call, update, head),
                                   .update = update,
                                   .study = update->study,
                                   .task = evd_task_change(update->study, form, evd_call_arena(call)),
                                   .form = head};
}

struct evd_task_reads evd_task_read(struct evd_call *call) {
    const struct evd_study *study;
    EVD_WANT(call, STUDY, call->ids.study, &study);
    const struct evd_workflow *workflow = evd_workflow_read(call);
    return evd_task_read_of(call, workflow, study, call->ids.form);
}

struct evd_outcome evd_task_refuse_unclaimed(const struct evd_call *call, const struct evd_task_reads *read,
                                             int64_t generation) {
    if (read->outcome.code != EVD_OK) return read->outcome;
    struct evd_outcome editor = evd_task_refuse_reviewer(read->study, read->form, call->caller);
    if (editor.code != EVD_OK) return editor;
    return evd_editor_claim_check(read->task->claim, read->task->generation, call->caller, generation);
}

void evd_task_want_partners(struct evd_call *call, const struct evd_task_reads *read, struct evd_partners *partners) {
    const struct evd_form_summary *sessions = evd_summary_find(read->study->summary, read->task->form);
    for (size_t i = 0; sessions != NULL && i < sessions->members.count; i++)
        if (sessions->members.items[i].state.value == EVD_SESSION_COMPLETED)
            evd_partner_want(call, partners, sessions->members.items[i].reviewer);
}

void evd_task_touch(struct evd_call *call, struct evd_gold_task *task) {
    task->claim = evd_editor_claim_new(call->caller, call->now_ms, evd_call_arena(call));
    const struct evd_assignment started = {.assignee = call->caller};
    task->assignment =
        evd_assignment_is_live(task->assignment, call->now_ms) ? EVD_CHANGE(call, assignment, &started) : NULL;
}

static void write_with_receipt(struct evd_call *call, const struct evd_task_reads *read,
                               struct evd_task_receipt receipt) {
    receipt.command_id = call->command_id;
    receipt.stamp = call->stamp;
    if (read->update != NULL) {
        evd_study_update_write(call, read->update);
        receipt.task = evd_task_show(call, read->study, call->ids.form);
    }
    evd_call_receipt(call, &evd_type_task_receipt, &receipt);
}

void evd_task_write(struct evd_call *call, const struct evd_task_reads *read, int64_t draft_etag) {
    write_with_receipt(call, read, (struct evd_task_receipt){.draft_etag = draft_etag});
}

struct tasking {
    struct evd_task_reads read;
    struct evd_resolution_basis basis;       /* of the comparison that a new claim pins */
    const struct evd_person *holder;         /* who has the claim or the assignment instead of the caller */
    bool awaits_additions;                   /* additions are owed, and the gold cannot be corrected meanwhile */
    evd_uuid person;                         /* the assignee or the requested reviewer */
    const struct evd_membership *membership; /* that person's */
    const struct evd_form *form;             /* the form that Next searches */
    size_t spent;
    struct evd_text resume; /* set when Next runs out of budget */
};

static evd_uuid owner_of(const struct evd_call *call, const struct evd_gold_task *task) {
    if (evd_assignment_is_live(task->assignment, call->now_ms)) return task->assignment->assignee;
    return task->claim == NULL ? evd_uuid_nil() : task->claim->editor;
}

/* Start and Next. */

static int64_t renewed_generation(const struct evd_call *call) {
    return call->command->request == NULL ? 0 : ((const struct evd_editor_claim_request *)call->request)->generation;
}

/*
 * May the gold be corrected while additions are owed? It needs the target number of candidates, or the same candidates
 * as before: gold from an imported session can rest on fewer.
 */
static bool may_correct(struct evd_call *call, const struct tasking *state) {
    const struct evd_gold_snapshot *gold;
    EVD_WANT(call, GOLD_SNAPSHOT, state->read.task->gold, &gold);
    evd_reader_fetch(call);
    return gold != NULL && ((int64_t)state->basis.inputs.count >= state->read.form->capacity->target ||
                            evd_uuids_match(state->basis.inputs, gold->inputs));
}

static void read_next_basis(struct evd_call *call, struct tasking *state) {
    const struct evd_task_reads *read = &state->read;
    state->basis = evd_basis_read(call, read->task, evd_task_inputs_read(call, read->study, read->task->form));
}

static void read_holder(struct evd_call *call, struct tasking *state) {
    const evd_uuid holder = owner_of(call, state->read.task);
    if (evd_uuid_is_nil(holder) || evd_uuid_equal(holder, call->caller)) return;
    evd_reader_want_person(call, holder, &state->holder);
    evd_reader_fetch(call);
}

/* Whoever may start a task may also list the tasks' holders and the members' names. */
static struct evd_outcome with_holder(struct evd_call *call, struct evd_outcome outcome) {
    const struct evd_person *holder = ((const struct tasking *)call->state)->holder;
    if (outcome.code != EVD_TASK_HELD && outcome.reason != EVD_REASON_NOT_ASSIGNED) return outcome;
    if (holder == NULL || holder->name.size_bytes == 0) return outcome;
    struct evd_buffer members;
    evd_buffer_init(&members, evd_call_arena(call), holder->name.size_bytes);
    evd_buffer_add_text(&members, EVD_TEXT("\"holderName\":"));
    evd_json_write_string(holder->name, &members);
    outcome.members = evd_buffer_text(&members);
    return outcome;
}

static void start_read(struct evd_call *call) {
    struct tasking *state = EVD_CALL_STATE(call, tasking);
    state->read = evd_task_read(call);
    if (state->read.study == NULL || renewed_generation(call) != 0) return;
    read_holder(call, state);
    read_next_basis(call, state);
    state->awaits_additions =
        evd_additions_under_way_read(call, state->read.study, call->ids.form) > 0 && !may_correct(call, state);
}

static struct evd_outcome start_refuse(struct evd_call *call) {
    const struct tasking *state = call->state;
    const struct evd_task_reads *read = &state->read;
    if (read->outcome.code != EVD_OK || renewed_generation(call) != 0)
        return evd_task_refuse_unclaimed(call, read, renewed_generation(call));
    const struct evd_outcome editor = evd_task_refuse_editor(read->study, read->form, call->caller, call->now_ms);
    if (editor.code != EVD_OK || !state->awaits_additions) return with_holder(call, editor);
    return evd_refused(EVD_REASON_ADMISSION, EVD_TEXT("A reviewer has yet to answer what was added to the form."));
}

static void start_derive(struct evd_call *call) {
    const struct tasking *state = call->state;
    struct evd_gold_task *task = state->read.task;
    if (task != NULL) task->claim = evd_editor_claim_new(call->caller, call->now_ms, evd_call_arena(call));
    if (task != NULL && renewed_generation(call) == 0) {
        task->generation++;
        const struct evd_resolution_basis pinned = evd_task_basis(task);
        if (!evd_bases_compare_alike(&pinned, &state->basis)) task->inputs_since = task->generation;
        task->inputs = state->basis.inputs;
        task->scores_all = state->basis.scores_all;
        task->by_outcome = state->basis.by_outcome;
        task->arms = state->basis.arms;
    }
    evd_task_write(call, &state->read, 0);
}

const struct evd_command evd_command_start_task = {
    EVD_TASK_COMMAND("StartTask", "/task/start", EVD_CAN_SEE_OTHERS, editor_claim_request, task_receipt),
    .outcomes = EVD_TASK_OUTCOMES(EVD_TASK_HELD),
    .read = start_read,
    .refuse = start_refuse,
    .derive = start_derive,
};

/* Tries one queue entry. Returns true to end the search: the caller can take this task, or the form is changing. */
static bool try_entry(struct evd_call *call, const struct evd_workflow *workflow, const struct evd_task_entry *entry) {
    struct tasking *state = call->state;
    const struct evd_study *study;
    if (entry->random_key == 0 || !evd_uuid_is_nil(entry->requested) ||
        (!state->form->consensus && evd_uuids_contain(entry->reviewers, call->caller)) ||
        (entry->held_until > call->now_ms && !evd_uuid_equal(entry->owner, call->caller)))
        return false;
    state->spent += STUDY_COST;
    EVD_WANT(call, STUDY, entry->study, &study);
    evd_reader_fetch(call);
    struct evd_task_reads read = evd_task_read_of(call, workflow, study, entry->form);
    if (evd_outcome_entry_of(read.outcome.code)->retryable) {
        state->read = read;
        return true;
    }
    if (read.outcome.code != EVD_OK || evd_study_is_blocked(call, study) ||
        !evd_task_is_offered_to(read.study, entry->form, call->caller) ||
        evd_task_refuse_editor(read.study, read.form, call->caller, call->now_ms).code != EVD_OK)
        return false;
    state->read = read;
    read_next_basis(call, state);
    return true;
}

/* A search resumes after a study's id among the caller's own tasks, or after a random key among the open ones. */
static const struct evd_parameter resume_parameter = {.name = "resume"};

static bool parse_resume(const struct evd_call *call, struct evd_value *position) {
    struct evd_argument given = evd_call_argument(call, &resume_parameter);
    uint64_t key;
    *position = (struct evd_value){.kind = EVD_VALUE_UUID, .uuid = evd_uuid_nil()};
    if (given.count == 0 || evd_uuid_parse(given.texts[0], &position->uuid)) return true;
    if (!evd_text_to_u64(given.texts[0], &key) || key > INT64_MAX) return false;
    *position = (struct evd_value){.kind = EVD_VALUE_I64, .i64 = (int64_t)key};
    return true;
}

static struct evd_text format_resume(struct evd_call *call, struct evd_value position) {
    if (position.kind == EVD_VALUE_I64) return evd_text_print(evd_call_arena(call), "%lld", (long long)position.i64);
    char *id = evd_arena_alloc(evd_call_arena(call), EVD_UUID_TEXT_BYTES + 1);
    evd_uuid_format(position.uuid, id);
    return evd_text_from(id);
}

static struct evd_outcome next_parse(struct evd_call *call) {
    struct evd_value position;
    if (parse_resume(call, &position)) return evd_ok();
    return evd_misuse(EVD_TEXT("`resume` must be the value from the previous response."),
                      EVD_TEXT("\"parameter\":\"resume\""));
}

/*
 * Searches the caller's own tasks or the open ones from `after` on. Returns false if it reached the end of the index.
 */
static bool search(struct evd_call *call, const struct evd_workflow *workflow, struct evd_value after) {
    struct tasking *state = call->state;
    bool own = after.kind == EVD_VALUE_UUID;
    const struct evd_value equal[] = {{.kind = EVD_VALUE_UUID, .uuid = call->caller},
                                      {.kind = EVD_VALUE_UUID, .uuid = call->ids.form}};
    struct evd_scan scan = {.index = own ? EVD_INDEX_tasks_of_owner : EVD_INDEX_open_tasks,
                            .equal = own ? equal : &equal[1],
                            .equal_count = own ? 2 : 1,
                            .after = &after,
                            .limit = NEXT_PAGE};
    memset(&scan.after_id, UINT8_MAX, sizeof scan.after_id);
    for (size_t count = NEXT_PAGE; count == NEXT_PAGE;) {
        const struct evd_task_entry *const *entries;
        evd_reader_scan(call, &scan, &entries, &count);
        for (size_t i = 0; i < count; i++) {
            if (try_entry(call, workflow, entries[i])) return true;
            after = own ? (struct evd_value){.kind = EVD_VALUE_UUID, .uuid = entries[i]->study}
                        : (struct evd_value){.kind = EVD_VALUE_I64, .i64 = entries[i]->random_key};
            scan.after_id = entries[i]->base.id;
            if (++state->spent < NEXT_BUDGET) continue;
            state->resume = format_resume(call, after);
            return true;
        }
    }
    return false;
}

static void next_read(struct evd_call *call) {
    struct tasking *state = EVD_CALL_STATE(call, tasking);
    const struct evd_form *form;
    EVD_WANT(call, FORM, call->ids.form, &form);
    const struct evd_workflow *workflow = evd_workflow_read(call);
    struct evd_value after;
    (void)parse_resume(call, &after);
    state->form = form;
    evd_reader_tolerate_future(call); /* a future-dated study is skipped */
    bool is_active = false;
    for (size_t i = 0; i < workflow->count; i++)
        is_active |=
            workflow->stages[i].form == form && workflow->stages[i].stage->status.value != EVD_STAGE_STATUS_COMPLETED;
    if (form == NULL)
        state->read.outcome = evd_outcome_of(EVD_NOT_FOUND);
    else if (is_active && !search(call, workflow, after) && after.kind == EVD_VALUE_UUID)
        (void)search(call, workflow, (struct evd_value){.kind = EVD_VALUE_I64, .i64 = 0});
}

static struct evd_outcome next_refuse(struct evd_call *call) {
    return ((const struct tasking *)call->state)->read.outcome;
}

static void next_derive(struct evd_call *call) {
    const struct tasking *state = call->state;
    const struct evd_task_receipt none = {
        .command_id = call->command_id, .stamp = call->stamp, .resume = state->resume};
    if (state->read.update == NULL)
        evd_call_receipt(call, &evd_type_task_receipt, &none);
    else
        start_derive(call);
}

const struct evd_command evd_command_next_task = {
    .name = "NextTask",
    .method = EVD_COMMAND_POST,
    .path = EVD_TASKS_PATH "/tasks/next",
    .needs = EVD_CAN_SEE_OTHERS,
    .commit = EVD_COMMIT_TXN,
    .scope = EVD_WRITES_CLAIMS,
    .answer = &evd_type_task_receipt,
    .outcomes = EVD_OUTCOMES(EVD_FENCED, EVD_PUBLICATION_IN_PROGRESS),
    .query = EVD_QUERY(&resume_parameter),
    .parse = next_parse,
    .read = next_read,
    .refuse = next_refuse,
    .derive = next_derive,
};

/* Release. It is allowed in any stage state, because it changes no evidence. */

static void release_read(struct evd_call *call) {
    EVD_CALL_STATE(call, tasking)->read = evd_task_read(call);
}

static struct evd_outcome release_refuse(struct evd_call *call) {
    const struct evd_release_task_request *request = call->request;
    const struct evd_gold_task *task = ((const struct tasking *)call->state)->read.task;
    if (task == NULL || task->generation == 0) return evd_outcome_of(EVD_NOT_FOUND);
    if (request->generation != task->generation)
        return evd_stale_number(call, "task", request->generation, task->generation);
    if (evd_uuid_equal(owner_of(call, task), call->caller) || evd_authority_has(call->membership, EVD_CAN_ADMINISTER))
        return evd_ok();
    return evd_refused(EVD_REASON_NOT_ASSIGNED, EVD_TEXT("Only an administrator can release somebody else's task."));
}

static void release_derive(struct evd_call *call) {
    const struct evd_task_reads *read = &((const struct tasking *)call->state)->read;
    evd_notify(call, EVD_TASK_NOTICE(ASSIGNMENT_RELEASED, call->ids.study, call->ids.form), owner_of(call, read->task));
    read->task->claim = NULL;
    read->task->assignment = NULL;
    read->task->generation++;
    evd_task_write(call, read, 0);
}

const struct evd_command evd_command_release_task = {
    EVD_TASK_COMMAND("ReleaseTask", "/task/release", EVD_CAN_SEE_OTHERS, release_task_request, task_receipt),
    .outcomes = EVD_OUTCOMES(EVD_STALE_BASE),
    .read = release_read,
    .refuse = release_refuse,
    .derive = release_derive,
};

/* Assign. */

static void assign_read(struct evd_call *call) {
    struct tasking *state = EVD_CALL_STATE(call, tasking);
    state->person = ((const struct evd_assign_task_request *)call->request)->assignee;
    EVD_WANT(call, MEMBERSHIP, evd_membership_id(call->ids.project, state->person), &state->membership);
    state->read = evd_task_read(call);
}

static struct evd_outcome assign_refuse(struct evd_call *call) {
    const struct tasking *state = call->state;
    if (state->read.outcome.code != EVD_OK) return state->read.outcome;
    if (!evd_authority_has(state->membership, EVD_CAN_SEE_OTHERS))
        return evd_invalid(call, "/assigneeId", EVD_ERROR_NOT_A_RECONCILER);
    return evd_task_refuse_editor(state->read.study, state->read.form, state->person, call->now_ms);
}

static void assign_derive(struct evd_call *call) {
    const struct evd_assign_task_request *request = call->request;
    const struct evd_task_reads *read = &((const struct tasking *)call->state)->read;
    struct evd_gold_task *task = read->task;
    int64_t duration_ms = (request->minutes == 0 ? DEFAULT_ASSIGNMENT_MINUTES : request->minutes) * EVD_MINUTE_MS;
    const struct evd_assignment assignment = {.assignee = request->assignee,
                                              .expires_at = call->now_ms + duration_ms,
                                              .warn_at = call->now_ms + duration_ms / 4 * 3};
    if (task->assignment == NULL || task->assignment->expires_at != 0)
        task->assignment = EVD_CHANGE(call, assignment, &assignment);
    if (task->claim == NULL || !evd_uuid_equal(task->claim->editor, request->assignee)) {
        task->claim = NULL;
        task->generation++;
    }
    evd_notify(call, EVD_TASK_NOTICE(ASSIGNED, call->ids.study, call->ids.form), request->assignee);
    evd_task_write(call, read, 0);
}

const struct evd_command evd_command_assign_task = {
    EVD_TASK_COMMAND("AssignTask", "/task/assign", EVD_CAN_ADMINISTER, assign_task_request, task_receipt),
    .outcomes = EVD_TASK_OUTCOMES(EVD_TASK_HELD, EVD_VALIDATION_FAILED),
    .read = assign_read,
    .refuse = assign_refuse,
    .derive = assign_derive,
};

/* Request a review: of one more reviewer, or again of a candidate. */

static evd_uuid read_author(struct evd_call *call, const struct evd_task_reads *read, struct evd_text label) {
    struct evd_comparison *comparison = EVD_NEW(evd_call_arena(call), struct evd_comparison);
    struct evd_resolution_basis basis = evd_task_basis(read->task);
    *comparison = evd_task_comparison_read(call, read->study, read->form);
    if (evd_candidates_read(call, read->task->inputs, comparison).code != EVD_OK) return evd_uuid_nil();
    evd_comparison_use_basis(comparison, &basis);
    evd_candidates_label(comparison, evd_call_arena(call));
    for (size_t i = 0; i < comparison->candidate_count; i++)
        if (evd_text_equal(comparison->candidates[i].label, label)) return comparison->candidates[i].author;
    return evd_uuid_nil();
}

static void review_read(struct evd_call *call) {
    const struct evd_request_review_request *request = call->request;
    struct tasking *state = EVD_CALL_STATE(call, tasking);
    state->read = evd_task_read(call);
    if (state->read.task == NULL) return;
    state->person =
        request->candidate.size_bytes > 0 ? read_author(call, &state->read, request->candidate) : request->reviewer;
    EVD_WANT(call, MEMBERSHIP, evd_membership_id(call->ids.project, state->person), &state->membership);
}

static struct evd_outcome review_refuse(struct evd_call *call) {
    const struct evd_request_review_request *request = call->request;
    const struct tasking *state = call->state;
    struct evd_outcome outcome = evd_task_refuse_unclaimed(call, &state->read, request->generation);
    bool of_candidate = request->candidate.size_bytes > 0;
    if (outcome.code != EVD_OK) return outcome;
    if (of_candidate != evd_uuid_is_nil(request->reviewer) || evd_uuid_is_nil(state->person))
        return evd_invalid(call, "", EVD_ERROR_REVIEWER_OR_CANDIDATE);
    if (evd_task_successor(state->read.study, call->ids.form) != NULL)
        return evd_refused(
            EVD_REASON_ADMISSION,
            EVD_TEXT("A successor has yet to answer what was added to the form. Request the review after that."));
    if (of_candidate) return evd_ok(); /* refusing a former member would identify the candidate */
    if (!evd_authority_has(state->membership, EVD_CAN_EXTRACT))
        return evd_invalid(call, "/reviewerId", EVD_ERROR_NOT_A_REVIEWER);
    if (!evd_uuid_equal(state->person, call->caller) &&
        evd_task_reviewer(state->read.study, call->ids.form, state->person)->version_seq == 0)
        return evd_ok();
    return evd_refused(EVD_REASON_REVIEWED_THE_STUDY, EVD_TEXT("That person has already worked on this study."));
}

static void review_derive(struct evd_call *call) {
    const struct evd_request_review_request *request = call->request;
    const struct tasking *state = call->state;
    struct evd_gold_task *task = state->read.task;
    const struct evd_requested_review review = {
        .reviewer = state->person,
        .requested_by = call->caller,
        .message = request->message,
        .base_seq = evd_task_reviewer(state->read.study, call->ids.form, state->person)->version_seq};
    struct evd_text replaced_message = {0};
    if (task->review != NULL) replaced_message = task->review->message;
    task->review = EVD_CHANGE(call, requested_review, &review);
    if (review.base_seq > 0 && !evd_uuids_contain(task->questioned, state->person))
        EVD_LIST_PUT(evd_call_arena(call), task->questioned, NULL, &state->person);
    evd_task_touch(call, task);
    evd_notify(call, EVD_TASK_NOTICE(REVIEW_REQUESTED, call->ids.study, call->ids.form), state->person);
    write_with_receipt(call, &state->read, (struct evd_task_receipt){.replaced_message = replaced_message});
}

const struct evd_command evd_command_request_review = {
    EVD_TASK_COMMAND("RequestReview", "/task/request-review", EVD_CAN_SEE_OTHERS, request_review_request, task_receipt),
    .outcomes = EVD_TASK_OUTCOMES(EVD_TASK_HELD, EVD_VALIDATION_FAILED),
    .read = review_read,
    .refuse = review_refuse,
    .derive = review_derive,
};
