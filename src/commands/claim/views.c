/* Who works on what: a stage's claims, the caller's work list, and the pool ledger. */
#include "commands/support.h"
#include "evidenced/domain/sessions/additions.h"
#include "evidenced/domain/sessions/draft.h"
#include "evidenced/domain/sessions/standing.h"
#include "evidenced/domain/stages/screening_sequence.h"
#include "evidenced/domain/stages/summary.h"
#include "evidenced/domain/studies/study.h"
#include "evidenced/records/keys.h"
#include "evidenced/records/list.h"
#include "evidenced/workflow/draft_copies.h"
#include "evidenced/workflow/merge.h"
#include "evidenced/workflow/review.h"
#include "evidenced/workflow/study_update.h"

/* The claims taken through the path's stage. */
static void show_claimed(struct evd_call *call, const struct evd_record *record, size_t at, void *ret_item) {
    const struct evd_study *study = (const struct evd_study *)record;
    const struct evd_canonical_summary *summary = evd_summary_of(study);
    struct evd_claimed_study_view *view = ret_item;
    (void)at;
    *view = (struct evd_claimed_study_view){.study = record->id, .title = study->title};
    view->claims.items = EVD_NEW_ARRAY(evd_call_arena(call), struct evd_claim_view, summary->claims.count);
    for (size_t i = 0; i < summary->claims.count; i++) {
        const struct evd_claim *claim = &summary->claims.items[i];
        if (evd_uuid_equal(claim->route_stage, call->ids.stage))
            view->claims.items[view->claims.count++] = *evd_claim_view_of(call, study, claim);
    }
}

struct stage_list {
    const struct evd_stage *stage;
    const struct evd_stage_pool *pool;
    struct evd_page_scan page;
    const struct evd_workflow *blinding;
};

static const struct evd_list_view claims = {
    .index = EVD_INDEX_claims_of_stage, .fixed = 1, .answer = &evd_type_claimed_study_page, .show = show_claimed};
static const struct evd_list_view events = {.index = EVD_INDEX_pool_events, .fixed = 1, .descending = true};

static const struct evd_list_view *list_of(const struct evd_call *call) {
    return call->command->answer == claims.answer ? &claims : &events;
}

static struct evd_outcome stage_list_parse(struct evd_call *call) {
    return evd_list_check(call, list_of(call));
}

static void stage_list_read(struct evd_call *call) {
    struct stage_list *state = EVD_CALL_STATE(call, stage_list);
    EVD_WANT(call, STAGE, call->ids.stage, &state->stage);
    EVD_WANT(call, STAGE_POOL, call->ids.stage, &state->pool);
    evd_reader_fetch(call);
    evd_list_read(call, list_of(call), &(struct evd_value){.kind = EVD_VALUE_UUID, .uuid = call->ids.stage}, 0,
                  &state->page);
    for (size_t i = 0; list_of(call) == &claims && state->blinding == NULL && i < state->page.count; i++)
        state->blinding = evd_blinding_read(call, (const struct evd_study *)state->page.records[i]);
}

#define STAGE_LIST                                                                                                     \
    .query = EVD_QUERY_PAGE, .parse = stage_list_parse, .read = stage_list_read, .refuse = evd_view_refuse_missing

static void claims_derive(struct evd_call *call) {
    const struct stage_list *state = call->state;
    struct evd_claimed_study_view *items =
        EVD_NEW_ARRAY(evd_call_arena(call), struct evd_claimed_study_view, state->page.count);
    size_t shown = 0;
    for (size_t i = 0; i < state->page.count; i++) {
        const struct evd_study *study = (const struct evd_study *)state->page.records[i];
        struct evd_claimed_study_view *item = &items[shown];
        show_claimed(call, &study->base, i, item);
        for (size_t at = item->claims.count; at-- > 0;) {
            const struct evd_claim_view *claim = &item->claims.items[at];
            if (!evd_uuid_equal(claim->reviewer, call->caller) &&
                !evd_view_sees_form_work(call, state->blinding, study, claim->scope))
                EVD_LIST_PUT(evd_call_arena(call), item->claims, claim, NULL);
        }
        shown += item->claims.count > 0;
    }
    evd_view_page(call, claims.answer, items, shown, evd_list_next(call, &claims, &state->page));
}

const struct evd_command evd_command_list_claims = {
    EVD_VIEW("ListClaims", "/v1/projects/{project}/stages/{stage}/claims", EVD_CAN_SEE_OTHERS),
    .answer = &evd_type_claimed_study_page,
    STAGE_LIST,
    .derive = claims_derive,
};

static void events_derive(struct evd_call *call) {
    const struct stage_list *state = call->state;
    struct evd_pool_event_page view = {.next = evd_list_next(call, &events, &state->page),
                                       .plan_version = state->pool == NULL ? 0 : state->pool->batch_seq};
    view.items.items = EVD_NEW_ARRAY(evd_call_arena(call), struct evd_pool_event_view, state->page.count);
    for (size_t i = 0; i < state->page.count; i++) {
        const struct evd_pool_event *event = (const struct evd_pool_event *)state->page.records[i];
        view.items.items[view.items.count++] = (struct evd_pool_event_view){.kind = event->kind,
                                                                            .studies = event->studies,
                                                                            .opens_all = event->opens_all,
                                                                            .reviewer = event->reviewer,
                                                                            .actor = event->actor,
                                                                            .at = event->at};
    }
    evd_call_receipt(call, &evd_type_pool_event_page, &view);
}

const struct evd_command evd_command_list_pool_events = {
    EVD_VIEW("ListPoolEvents", "/v1/projects/{project}/stages/{stage}/pool-ledger", EVD_CAN_ADMINISTER),
    .answer = &evd_type_pool_event_page,
    STAGE_LIST,
    .derive = events_derive,
};

/* The work list filters the caller's sessions. Descending by state puts the completed ones last. */
static const struct evd_page_order by_state = {EVD_INDEX_sessions_of_author, 2, {EVD_VALUE_TEXT, EVD_VALUE_UUID}};

struct work {
    struct evd_page_scan page;
    struct work_row {
        const struct evd_form *form;
        const struct evd_session_draft *draft;
        const struct evd_study *study; /* read only for rows that are shown */
        struct evd_work_view view;
    } rows[EVD_LIMIT_PAGE];
    const struct evd_workflow *workflow;
    const struct evd_study_update *claimed; /* the caller's claimed studies, without claims that have ended */
    size_t claimed_count;
};

static struct evd_outcome work_parse(struct evd_call *call) {
    return evd_page_check(call, &by_state);
}

static const struct evd_form_session *session_at(const struct work *state, size_t at) {
    return (const struct evd_form_session *)state->page.records[at];
}

static bool is_work(const struct evd_work_view *view) {
    return view->has_draft || view->has_copy || view->needs_updating || view->needs_additions ||
           view->state.value == EVD_SESSION_SAVED_INCOMPLETE;
}

static void work_read(struct evd_call *call) {
    struct work *state = EVD_CALL_STATE(call, work);
    struct evd_value *caller = EVD_NEW(evd_call_arena(call), struct evd_value);
    *caller = (struct evd_value){.kind = EVD_VALUE_UUID, .uuid = call->caller};
    const struct evd_reviewer_queue *queue;
    EVD_WANT(call, REVIEWER_QUEUE, evd_membership_id(call->ids.project, call->caller), &queue);
    state->page = (struct evd_page_scan){
        .order = &by_state, .equal = caller, .equal_count = 1, .limit = EVD_LIMIT_PAGE, .descending = true};
    state->workflow = evd_workflow_read(call);
    evd_page_read(call, &state->page);
    if (call->page.cursor.bytes == NULL) {
        const struct evd_study *const *claimed;
        state->claimed_count = evd_claimed_studies_read(call, queue, call->caller, &claimed);
        state->claimed = evd_study_updates_read(call, state->workflow, claimed, state->claimed_count);
    }
    for (size_t i = 0; i < state->page.count; i++) {
        EVD_WANT(call, FORM, session_at(state, i)->form, &state->rows[i].form);
        EVD_WANT(call, SESSION_DRAFT, session_at(state, i)->base.id, &state->rows[i].draft);
    }
    evd_reader_fetch(call);
    const bool *has_copy = evd_sessions_have_open_copies(
        call, (const struct evd_form_session *const *)state->page.records, state->page.count);
    size_t examined = 0;
    for (size_t shown = 0; examined < state->page.count && shown < call->page.limit; examined++) {
        const struct evd_form_session *session = session_at(state, examined);
        struct work_row *row = &state->rows[examined];
        row->view = (struct evd_work_view){
            .study = session->study,
            .form = session->form,
            .stage = session->route_stage,
            .state = session->state,
            .has_draft = row->draft != NULL && evd_draft_places(row->draft->content) > 0,
            .has_copy = has_copy[examined],
            .needs_updating = row->form != NULL && evd_session_needs_updating(session, row->form),
            .needs_additions =
                row->form != NULL && evd_additions_are_owed(evd_session_lacked_additions(row->form, session))};
        if (!is_work(&row->view)) continue;
        EVD_WANT(call, STUDY, session->study, &row->study);
        shown++;
    }
    state->page.more |= examined < state->page.count;
    state->page.count = examined;
    evd_reader_fetch(call);
    for (size_t i = 0; i < examined; i++)
        state->rows[i].study = evd_study_primary_read(call, state->rows[i].study);
}

/* False when the caller has no claim left on the study that they can use. */
static bool show_own_claims(struct evd_call *call, const struct evd_study_update *update,
                            struct evd_claimed_study_view *view) {
    const struct evd_canonical_summary *summary = evd_summary_of(update->study);
    *view = (struct evd_claimed_study_view){.study = update->study->base.id, .title = update->study->title};
    for (size_t i = 0; i < summary->claims.count; i++) {
        const struct evd_claim *claim = &summary->claims.items[i];
        const struct evd_stage_rules *rules = evd_workflow_stage(update->workflow, claim->route_stage);
        if (evd_uuid_equal(claim->reviewer, call->caller) && rules != NULL &&
            !evd_work_is_dormant(rules, update->study, call->caller, evd_call_arena(call)))
            EVD_LIST_PUT(evd_call_arena(call), view->claims, NULL, evd_claim_view_of(call, update->study, claim));
    }
    return view->claims.count > 0;
}

static void work_derive(struct evd_call *call) {
    struct work *state = call->state;
    struct evd_work_page view = {
        .items = {EVD_NEW_ARRAY(evd_call_arena(call), struct evd_work_view, state->page.count), 0},
        .claims = {EVD_NEW_ARRAY(evd_call_arena(call), struct evd_claimed_study_view, state->claimed_count), 0}};
    for (size_t i = 0; i < state->claimed_count; i++)
        if (show_own_claims(call, &state->claimed[i], &view.claims.items[view.claims.count])) view.claims.count++;
    for (size_t i = 0; i < state->page.count; i++) {
        const struct evd_study *study = state->rows[i].study;
        if (!evd_study_is_there(study) || !evd_study_counts_session(study, session_at(state, i)) ||
            evd_session_is_dormant(state->workflow, state->rows[i].view.form, study, call->caller,
                                   evd_call_arena(call)))
            continue;
        struct evd_work_view item = state->rows[i].view;
        item.study = study->base.id;
        item.title = study->title;
        item.needs_additions =
            item.needs_additions && !evd_study_is_held_dropped(state->workflow, item.form, study, evd_call_arena(call));
        if (is_work(&item)) view.items.items[view.items.count++] = item;
    }
    if (state->page.more) {
        const struct evd_form_session *last = session_at(state, state->page.count - 1);
        const struct evd_value position[] = {
            {.kind = EVD_VALUE_TEXT, .text = evd_name_text(&evd_names_session_state, last->state)},
            {.kind = EVD_VALUE_UUID, .uuid = last->form}};
        view.next = evd_page_next(call, &state->page, position);
    }
    evd_call_receipt(call, &evd_type_work_page, &view);
}

const struct evd_command evd_command_list_work = {
    EVD_VIEW("ListWork", "/v1/projects/{project}/work", EVD_CAN_READ),
    .answer = &evd_type_work_page,
    .query = EVD_QUERY_PAGE,
    .parse = work_parse,
    .read = work_read,
    .derive = work_derive,
};
