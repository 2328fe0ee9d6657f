#include "commands/overview/own_forms.h"

#include "evidenced/domain/reconciliation/task.h"
#include "evidenced/domain/sessions/additions.h"
#include "evidenced/domain/sessions/draft.h"
#include "evidenced/domain/sessions/standing.h"
#include "evidenced/domain/stages/screening_sequence.h"
#include "evidenced/domain/studies/study.h"
#include "evidenced/runtime/walk.h"
#include "evidenced/workflow/draft_copies.h"
#include "evidenced/workflow/merge.h"

enum { PAGE = 100, MOST_FORMS = 5000 };

struct reading {
    const struct evd_workflow *workflow;
    struct evd_own_forms forms;
};

typedef void page_reader(struct evd_call *call, struct reading *reading, const void *const *records, size_t count);

static void add(struct evd_own_forms *forms, struct evd_own_form own) {
    for (size_t i = 0; i < forms->count; i++)
        if (evd_uuid_equal(forms->items[i].study, own.study) && evd_uuid_equal(forms->items[i].form, own.form)) return;
    if (forms->count < MOST_FORMS) forms->items[forms->count++] = own;
}

static const struct evd_form *form_in(const struct evd_workflow *workflow, evd_uuid id) {
    for (size_t i = 0; i < workflow->count; i++)
        if (evd_uuid_equal(workflow->stages[i].settings->form, id)) return workflow->stages[i].form;
    return NULL;
}

static bool is_unfinished(const struct evd_form_session *session, const struct evd_session_draft *draft,
                          const struct evd_form *form) {
    return session->state.value == EVD_SESSION_SAVED_INCOMPLETE ||
           (draft != NULL && evd_draft_places(draft->content) > 0) || evd_session_needs_updating(session, form);
}

static bool owes_additions(struct evd_call *call, const struct evd_workflow *workflow,
                           const struct evd_form_session *session, const struct evd_study *study) {
    return evd_additions_are_owed(evd_session_lacked_additions(form_in(workflow, session->form), session)) &&
           !evd_study_is_held_dropped(workflow, session->form, study, evd_call_arena(call));
}

static void read_sessions(struct evd_call *call, struct reading *reading, const void *const *records, size_t count) {
    const struct evd_form_session *const *sessions = (const struct evd_form_session *const *)records;
    const struct evd_session_draft *drafts[PAGE] = {0};
    const struct evd_study *studies[PAGE] = {0};
    for (size_t i = 0; i < count; i++)
        EVD_WANT(call, SESSION_DRAFT, sessions[i]->base.id, &drafts[i]);
    evd_reader_fetch(call);
    const bool *has_copy = evd_sessions_have_open_copies(call, sessions, count);
    for (size_t i = 0; i < count; i++) {
        const struct evd_form *form = form_in(reading->workflow, sessions[i]->form);
        if (form != NULL && (has_copy[i] || is_unfinished(sessions[i], drafts[i], form)))
            EVD_WANT(call, STUDY, sessions[i]->study, &studies[i]);
    }
    evd_reader_fetch(call);
    for (size_t i = 0; i < count; i++) {
        const struct evd_form_session *session = sessions[i];
        const struct evd_study *study = evd_study_primary_read(call, studies[i]);
        if (evd_study_is_there(study) && evd_study_counts_session(study, session) &&
            !evd_session_is_dormant(reading->workflow, session->form, study, call->caller, evd_call_arena(call)))
            add(&reading->forms,
                (struct evd_own_form){.form = session->form,
                                      .study = study->base.id,
                                      .stage = session->route_stage,
                                      .is_unsaved = session->version_seq == 0,
                                      .owes_additions = owes_additions(call, reading->workflow, session, study),
                                      .is_completed = session->state.value == EVD_SESSION_COMPLETED});
    }
}

static void read_requests(struct evd_call *call, struct reading *reading, const void *const *records, size_t count) {
    const struct evd_task_entry *const *tasks = (const struct evd_task_entry *const *)records;
    const struct evd_study *studies[PAGE] = {0};
    for (size_t i = 0; i < count; i++)
        EVD_WANT(call, STUDY, tasks[i]->study, &studies[i]);
    evd_reader_fetch(call);
    for (size_t i = 0; i < count; i++)
        if (studies[i] != NULL && evd_position_counts(evd_study_form_position(reading->workflow, tasks[i]->form,
                                                                              studies[i], evd_call_arena(call))))
            add(&reading->forms,
                (struct evd_own_form){.form = tasks[i]->form,
                                      .study = tasks[i]->study,
                                      .owes_additions = evd_task_successor(studies[i], tasks[i]->form) != NULL});
}

static void read_pages(struct evd_call *call, struct reading *reading, struct evd_scan scan, page_reader *read,
                       bool may_walk) {
    struct evd_walk walk = {0};
    bool has_more = false;
    do {
        if (has_more) evd_reader_begin_long(call);
        struct evd_reader_scope scope = evd_reader_scope_begin(call);
        const void *const *records;
        size_t count = evd_walk_read(call, &walk, scan, &records);
        read(call, reading, records, count);
        has_more = count == PAGE;
        if (has_more) evd_walk_pass(&walk, &scan, records[count - 1]);
        evd_reader_scope_end(call, &scope);
    } while (has_more && may_walk);
    reading->forms.has_more |= has_more;
}

struct evd_own_forms evd_own_forms_read(struct evd_call *call, const struct evd_workflow *workflow, bool may_walk) {
    /* Allocated here, because a page's memory ends with it. */
    size_t capacity = may_walk ? MOST_FORMS : 2 * PAGE;
    struct reading reading = {.workflow = workflow,
                              .forms.items = EVD_NEW_ARRAY(evd_call_arena(call), struct evd_own_form, capacity)};
    const struct evd_value caller = {.kind = EVD_VALUE_UUID, .uuid = call->caller};
    struct evd_scan scan = {.index = EVD_INDEX_requested_reviews, .equal = &caller, .equal_count = 1, .limit = PAGE};
    read_pages(call, &reading, scan, read_requests, may_walk);
    scan.index = EVD_INDEX_sessions_of_author;
    scan.descending = true; /* by state, so the completed ones come last */
    read_pages(call, &reading, scan, read_sessions, may_walk);
    return reading.forms;
}
