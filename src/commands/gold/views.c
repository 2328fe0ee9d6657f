/* Gold snapshots, and the queues of tasks, requested reviews and queries. */
#include "commands/gold/views.h"

#include "evidenced/domain/reconciliation/checking.h"
#include "evidenced/domain/reconciliation/correction.h"
#include "evidenced/domain/screening/blinding.h"
#include "evidenced/domain/stages/position.h"
#include "evidenced/domain/studies/study.h"
#include "evidenced/migrations/readers/workflow/old_arm_sizes.h"
#include "evidenced/workflow/gold_standing.h"
#include "evidenced/workflow/history.h"
#include "evidenced/workflow/present_names.h"
#include "evidenced/workflow/review.h"
#include "evidenced/workflow/revisions.h"

static const struct evd_parameter snapshot_parameter = {.name = "goldId", .kind = EVD_PARAMETER_UUID};
static const struct evd_parameter retraction_parameter = {.name = "orRetraction", .kind = EVD_PARAMETER_FLAG};
static const struct evd_parameter status_parameter = {
    .name = "queryState",
    .kind = EVD_PARAMETER_CHOICE,
    .values = (const char *const[]){"open", "accepted", "rejected", "addressed", NULL}};

struct evd_task_view *evd_task_show(struct evd_call *call, const struct evd_study *study, evd_uuid form) {
    const struct evd_gold_task *task = evd_task_find(study, form);
    struct evd_task_view view = {.study = study->base.id,
                                 .form = form,
                                 .title = study->title,
                                 .state = evd_name_of(evd_task_state_of(study, form)),
                                 .generation = task->generation,
                                 .claim = task->claim,
                                 .assignment =
                                     evd_assignment_is_live(task->assignment, call->now_ms) ? task->assignment : NULL,
                                 .gold = task->gold,
                                 .retraction = task->retraction,
                                 .saved = task->saved,
                                 .open_queries = (int64_t)task->queries.count,
                                 .review_requested = task->review != NULL,
                                 .needs_check = evd_task_needs_check(study, form)};
    return evd_arena_copy(evd_call_arena(call), &view, sizeof view);
}

static struct evd_gold_answer show_answer(struct evd_call *call, const struct evd_annotation_revision *revision) {
    struct evd_gold_answer view = {.question = revision->question,
                                   .path = {revision->path.items, revision->path.count},
                                   .value = revision->value,
                                   .quotes = EVD_QUOTES_INIT(revision->quotes),
                                   .revision = revision->base.id,
                                   .origin = revision->origin};
    EVD_REMARKS_SHOW(&view, revision, evd_call_arena(call));
    return view;
}

/* The view omits who raised the query: a reviewer who defends a value would reveal which candidate is theirs. */
struct evd_query_view *evd_query_show(struct evd_call *call, const struct evd_gold_query *query,
                                      const struct evd_annotation_revision *target) {
    struct evd_gold_answer answer = show_answer(call, target);
    struct evd_query_view view = {.id = query->base.id,
                                  .study = query->study,
                                  .target = evd_arena_copy(evd_call_arena(call), &answer, sizeof answer),
                                  .state = query->state,
                                  .message = query->message,
                                  .generation = query->generation,
                                  .claim = query->claim,
                                  .reply = query->reply};
    return evd_arena_copy(evd_call_arena(call), &view, sizeof view);
}

struct evd_outcome evd_gold_refuse_reader(const struct evd_call *call, const struct evd_study *study) {
    if (!evd_study_is_there(study) || evd_uuid_is_nil(evd_task_latest_snapshot(evd_task_find(study, call->ids.form))))
        return evd_outcome_of(EVD_NOT_FOUND);
    if (evd_gold_is_visible(study, call->ids.form, call->membership)) return evd_ok();
    return evd_refused(EVD_REASON_PERMISSION,
                       EVD_TEXT("Your role shows gold only after you complete this study's form."));
}

struct gold {
    struct evd_uuids added_items; /* the form's */
    const struct evd_study *study;
    const struct evd_gold_snapshot *snapshot;
    const struct evd_gold_query *queries[EVD_LIMIT_OPEN_QUERIES];
    struct evd_answers answers;
    struct evd_revision_list shown; /* the answers, followed by each arm's n that an old note holds */
    enum evd_gold_state state;
    bool is_withdrawn;
    int64_t sought_seq;
    const struct evd_renames *renames;
};

static struct evd_outcome gold_refuse(struct evd_call *call) {
    const struct gold *state = call->state;
    struct evd_outcome outcome = evd_gold_refuse_reader(call, state->study);
    if (outcome.code != EVD_OK) return outcome;
    if (state->snapshot == NULL || !evd_uuid_equal(state->snapshot->study, call->ids.study) ||
        !evd_uuid_equal(state->snapshot->form, call->ids.form))
        return evd_outcome_of(EVD_NOT_FOUND);
    return evd_outcome_of(state->answers.map != NULL &&
                                  (int64_t)state->answers.pins.count == state->snapshot->pin_count &&
                                  evd_answers_are_whole(&state->answers)
                              ? EVD_OK
                              : EVD_STORE_IS_CORRUPT);
}

static void gold_read(struct evd_call *call) {
    struct gold *state = EVD_CALL_STATE(call, gold);
    const struct evd_form *form;
    EVD_WANT(call, STUDY, call->ids.study, &state->study);
    EVD_WANT(call, FORM, call->ids.form, &form);
    evd_reader_fetch(call);
    if (evd_gold_refuse_reader(call, state->study).code != EVD_OK) return;
    const struct evd_gold_task *task = evd_task_find(state->study, call->ids.form);
    evd_uuid id = evd_call_argument(call, &snapshot_parameter).id;
    if (evd_uuid_is_nil(id))
        id = evd_call_argument(call, &retraction_parameter).number == 1 ? evd_task_latest_snapshot(task) : task->gold;
    EVD_WANT(call, GOLD_SNAPSHOT, id, &state->snapshot);
    EVD_WANT(call, PIN_MAP, id, &state->answers.map);
    for (size_t i = 0; i < task->queries.count; i++)
        EVD_WANT(call, GOLD_QUERY, task->queries.items[i], &state->queries[i]);
    evd_reader_fetch(call);
    evd_answers_read(call, &state->answers);
    if (state->snapshot != NULL) state->shown = evd_old_gold_sizes_read(call, state->snapshot, &state->answers);
    state->renames = evd_renames_read(call, form);
    if (form != NULL) state->added_items = form->added_items;
    if (state->snapshot != NULL && state->snapshot->form_version > 1)
        state->sought_seq = evd_gold_left_open_seq(evd_gold_inputs_read(call, state->snapshot));
    const struct evd_gold_subject subject = {state->study, state->snapshot, state->answers.revisions};
    const bool is_latest = evd_uuid_equal(id, task->gold) && gold_refuse(call).code == EVD_OK;
    state->is_withdrawn =
        is_latest && evd_gold_withdrawal_read(call, state->snapshot, evd_form_history_read(call, form), UINT64_MAX);
    state->state = is_latest && !state->is_withdrawn
                       ? *evd_gold_states_read(call, call->ids.form, UINT64_MAX, &subject, 1)
                       : EVD_GOLD_OUTDATED;
}

static void gold_derive(struct evd_call *call) {
    const struct gold *state = call->state;
    const struct evd_gold_snapshot *snapshot = state->snapshot;
    const struct evd_gold_task *task = evd_task_find(state->study, call->ids.form);
    struct evd_gold_view view = {.id = snapshot->base.id,
                                 .previous = snapshot->previous,
                                 .form_version = snapshot->form_version,
                                 .sought_form_version = state->sought_seq,
                                 .published_by = snapshot->published_by,
                                 .published_at = snapshot->published_at,
                                 .completed_anyway = snapshot->completed_anyway,
                                 .open_queries = (int64_t)task->queries.count,
                                 .state = evd_name_of(state->is_withdrawn ? EVD_NONE_OF_gold_state : state->state),
                                 .is_withdrawn = state->is_withdrawn,
                                 .by_consensus = snapshot->by_consensus,
                                 .retraction = snapshot->retraction,
                                 .reason = snapshot->reason,
                                 .checks = {snapshot->checks.items, snapshot->checks.count},
                                 .checkers = evd_gold_checkers(snapshot, state->added_items, evd_call_arena(call)),
                                 .outdated = state->state == EVD_GOLD_OUTDATED ||
                                             evd_task_state_of(state->study, call->ids.form) != EVD_TASK_RECONCILED};
    view.answers.items = EVD_NEW_ARRAY(evd_call_arena(call), struct evd_gold_answer, state->shown.count);
    for (size_t i = 0; i < state->answers.pins.count; i++) {
        struct evd_gold_answer answer = show_answer(call, state->shown.items[i]);
        answer.corrected_in = evd_gold_explained_in(snapshot, state->answers.pins.items[i].context);
        for (size_t at = 0; at < task->queries.count; at++)
            answer.queried |= state->queries[at] != NULL &&
                              evd_uuid_equal(state->queries[at]->head, state->answers.revisions[i]->head);
        view.answers.items[view.answers.count++] = answer;
    }
    const struct evd_named_answers named = {.revisions = state->answers.revisions,
                                            .count = state->answers.pins.count,
                                            .seen_seq = snapshot->form_version,
                                            .map = state->answers.map};
    const struct evd_present_names names = evd_present_names_show(state->renames, named, evd_call_arena(call));
    view.present_names.items = names.items;
    view.present_names.count = names.count;
    while (view.answers.count < state->shown.count) {
        view.answers.items[view.answers.count] = show_answer(call, state->shown.items[view.answers.count]);
        view.answers.count++;
    }
    evd_call_receipt(call, &evd_type_gold_view, &view);
}

const struct evd_command evd_command_get_gold = {
    EVD_VIEW("GetGold", EVD_TASK_PATH "/gold", EVD_CAN_READ),
    .query = EVD_QUERY(&snapshot_parameter, &retraction_parameter),
    .answer = &evd_type_gold_view,
    .read = gold_read,
    .refuse = gold_refuse,
    .derive = gold_derive,
};

/* Queues. */

struct queue {
    const struct evd_form *form;
    const struct evd_list_view *list;
    struct evd_page_scan page; /* without dormant entries */
    struct evd_text next;
    const struct evd_study *studies[EVD_LIMIT_PAGE];
    const struct evd_annotation_revision *targets[EVD_LIMIT_PAGE]; /* for each query, the answer it is about */
    bool is_corrupt;
};

static const struct evd_study *study_at(const struct evd_call *call, size_t at) {
    return ((const struct queue *)call->state)->studies[at];
}

static void show_task(struct evd_call *call, const struct evd_record *record, size_t at, void *ret_item) {
    *(struct evd_task_view *)ret_item =
        *evd_task_show(call, study_at(call, at), ((const struct evd_task_entry *)record)->form);
}

static void show_review(struct evd_call *call, const struct evd_record *record, size_t at, void *ret_item) {
    const struct evd_study *study = study_at(call, at);
    struct evd_requested_review_view *view = ret_item;
    *view = (struct evd_requested_review_view){
        .study = study->base.id, .form = ((const struct evd_task_entry *)record)->form, .title = study->title};
    const struct evd_requested_review *review = evd_task_find(study, view->form)->review;
    if (review == NULL) return;
    view->message = review->message;
    view->after_form_version = review->after_seq;
}

static void show_query(struct evd_call *call, const struct evd_record *record, size_t at, void *ret_item) {
    *(struct evd_query_view *)ret_item =
        *evd_query_show(call, (const struct evd_gold_query *)record, ((const struct queue *)call->state)->targets[at]);
}

static const struct evd_list_view tasks = {EVD_INDEX_open_tasks, 1, false, &evd_type_task_page, show_task};
static const struct evd_list_view own_tasks = {EVD_INDEX_tasks_of_owner, 1, false, &evd_type_task_page, show_task};
static const struct evd_list_view reviews = {EVD_INDEX_requested_reviews, 1, false, &evd_type_requested_review_page,
                                             show_review};
static const struct evd_list_view queries = {EVD_INDEX_gold_queries, 2, false, &evd_type_query_page, show_query};
static const struct evd_list_view own_queries = {EVD_INDEX_queries_of_raiser, 3, false, &evd_type_query_page,
                                                 show_query};

static bool names_form(const struct evd_call *call) {
    return strstr(call->command->path, "{form}") != NULL;
}

static const struct evd_list_view *list_of(const struct evd_call *call) {
    if (call->command->answer == queries.answer) return &queries;
    if (call->command->answer == reviews.answer) return &reviews;
    return names_form(call) ? &tasks : &own_tasks;
}

static struct evd_outcome queue_refuse(struct evd_call *call) {
    const struct queue *state = call->state;
    if (names_form(call) && state->form == NULL) return evd_outcome_of(EVD_NOT_FOUND);
    return state->is_corrupt ? evd_outcome_of(EVD_STORE_IS_CORRUPT) : evd_list_check(call, state->list);
}

/* Read a page, and keep the entries whose study is in a stage of their form. Closed queries are history, and stay. */
static void read_page(struct evd_call *call, const struct evd_value *equal) {
    struct queue *state = call->state;
    bool of_queries = state->list->answer == queries.answer;
    evd_list_read(call, state->list, equal, 0, &state->page);
    state->next = evd_list_next(call, state->list, &state->page);
    const struct evd_record **kept = EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_record *, state->page.count);
    size_t count = 0;
    for (size_t i = 0; i < state->page.count; i++) {
        const struct evd_gold_query *query = (const void *)state->page.records[i];
        const struct evd_task_entry *entry = (const void *)state->page.records[i];
        EVD_WANT(call, STUDY, of_queries ? query->study : entry->study, &state->studies[i]);
        if (of_queries) evd_revision_want_unpacked(call, query->revision, &state->targets[i]);
    }
    const struct evd_workflow *workflow = state->page.count == 0 ? NULL : evd_workflow_read(call);
    for (size_t i = 0; i < state->page.count; i++) {
        const void *record = state->page.records[i];
        evd_uuid form = of_queries ? call->ids.form : ((const struct evd_task_entry *)record)->form;
        bool is_closed = of_queries && ((const struct evd_gold_query *)record)->state.value != EVD_QUERY_OPEN;
        state->is_corrupt |= state->studies[i] == NULL || (of_queries && state->targets[i] == NULL);
        if (!is_closed &&
            !evd_position_counts(evd_study_form_position(workflow, form, state->studies[i], evd_call_arena(call))))
            continue;
        if (state->list->answer == tasks.answer && evd_blinding_is_strict(call->membership) && !state->is_corrupt &&
            !evd_view_sees_form_work(call, workflow, state->studies[i], form))
            continue;
        state->studies[count] = state->studies[i];
        state->targets[count] = state->targets[i];
        kept[count++] = record;
    }
    state->page.records = kept;
    state->page.count = count;
}

/* The index depends on the caller's role, so the cursor is checked only after the membership is read. */
static void queue_read(struct evd_call *call) {
    struct queue *state = EVD_CALL_STATE(call, queue);
    struct evd_value equal[] = {{.kind = EVD_VALUE_UUID, .uuid = names_form(call) ? call->ids.form : call->caller},
                                {.kind = EVD_VALUE_TEXT},
                                {.kind = EVD_VALUE_UUID, .uuid = call->caller}};
    EVD_WANT(call, FORM, call->ids.form, &state->form);
    evd_reader_fetch(call);
    state->list = list_of(call);
    bool of_queries = state->list == &queries;
    if (of_queries)
        equal[1].text = evd_text_from(status_parameter.values[evd_call_argument(call, &status_parameter).number]);
    if (of_queries && !evd_authority_has(call->membership, EVD_CAN_RESOLVE_QUERIES)) state->list = &own_queries;
    if (evd_list_check(call, state->list).code != EVD_OK) return;
    read_page(call, equal);
}

static void queue_derive(struct evd_call *call) {
    const struct queue *state = call->state;
    size_t size_bytes = state->list->answer->fields[0].of->size_bytes;
    uint8_t *items = evd_arena_alloc_array(evd_call_arena(call), state->page.count, size_bytes);
    for (size_t i = 0; i < state->page.count; i++)
        state->list->show(call, state->page.records[i], i, items + i * size_bytes);
    evd_view_page(call, state->list->answer, items, state->page.count, state->next);
}

#define QUEUE(page_type)                                                                                               \
    .answer = &evd_type_##page_type, .read = queue_read, .refuse = queue_refuse, .derive = queue_derive

const struct evd_command evd_command_list_tasks = {EVD_VIEW("ListTasks", EVD_TASKS_PATH "/tasks", EVD_CAN_SEE_OTHERS),
                                                   .consistency = "projection", QUEUE(task_page),
                                                   .query = EVD_QUERY_PAGE};
const struct evd_command evd_command_list_own_tasks = {
    EVD_VIEW("ListOwnTasks", "/v1/projects/{project}/tasks", EVD_CAN_SEE_OTHERS), .consistency = "projection",
    QUEUE(task_page), .query = EVD_QUERY_PAGE};
const struct evd_command evd_command_list_requested_reviews = {
    EVD_VIEW("ListRequestedReviews", "/v1/projects/{project}/requested-reviews", EVD_CAN_EXTRACT),
    QUEUE(requested_review_page), .query = EVD_QUERY_PAGE};
const struct evd_command evd_command_list_queries = {EVD_VIEW("ListQueries", EVD_TASKS_PATH "/queries", EVD_CAN_READ),
                                                     QUEUE(query_page),
                                                     .query = EVD_QUERY(EVD_PAGE_PARAMETERS, &status_parameter)};
