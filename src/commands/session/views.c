/*
 * The GET routes of a session: its current state, the list of its versions, and one version with its answers. Reviewers
 * address their own session by study and form. Any session can be addressed by id, if the caller may see it.
 */
#include "commands/session/views.h"

#include "evidenced/domain/sessions/additions.h"
#include "evidenced/domain/sessions/exposure.h"
#include "evidenced/domain/sessions/session.h"
#include "evidenced/domain/stages/screening_sequence.h"
#include "evidenced/migrations/readers/workflow/old_arm_sizes.h"
#include "evidenced/migrations/readers/workflow/untracked_exposure.h"
#include "evidenced/records/keys.h"
#include "evidenced/records/list.h"
#include "evidenced/workflow/answers.h"
#include "evidenced/workflow/independence.h"
#include "evidenced/workflow/merge.h"
#include "evidenced/workflow/present_names.h"
#include "evidenced/workflow/review.h"
#include "evidenced/workflow/study_update.h"

evd_uuid evd_session_named(struct evd_call *call) {
    if (!evd_uuid_is_nil(call->ids.session)) return call->ids.session;
    return evd_path_session_id(call, call->caller);
}

/* May the caller read this author's session? NotFound if even its existence must be hidden from them. */
static struct evd_outcome refuse_reader(struct evd_call *call, evd_uuid author, evd_uuid study_id, evd_uuid form,
                                        int64_t form_version_seq) {
    const struct evd_study *study;
    if (evd_uuid_equal(author, call->caller)) return evd_ok();
    if (!evd_view_sees_others(call)) return evd_outcome_of(EVD_NOT_FOUND);
    if (evd_open_work_is_visible(call->membership, EVD_SLOT_PROFILE, evd_uuid_nil())) return evd_ok();
    EVD_WANT(call, STUDY, study_id, &study);
    evd_reader_fetch(call);
    study = evd_study_primary_read(call, study);
    if (study == NULL || !evd_view_sees_form_work(call, evd_blinding_read(call, study), study, form))
        return evd_outcome_of(EVD_NOT_FOUND);
    return evd_answers_are_visible_on(call, study, form, form_version_seq) ? evd_ok() : evd_blinded();
}

/* The session the path names; NULL unless *ret_outcome is OK. */
static const struct evd_form_session *read_session(struct evd_call *call, struct evd_outcome *ret_outcome) {
    const struct evd_form_session *session;
    EVD_WANT(call, FORM_SESSION, evd_session_named(call), &session);
    evd_reader_fetch(call);
    if (session == NULL || session->is_set_aside) { /* it may have come from a merged study */
        evd_path_study_read(call);
        EVD_WANT(call, FORM_SESSION, evd_session_named(call), &session);
        evd_reader_fetch(call);
    }
    *ret_outcome = session == NULL ? evd_outcome_of(EVD_NOT_FOUND)
                                   : refuse_reader(call, session->author, session->study, session->form,
                                                   session->pinned_form_version);
    return ret_outcome->code == EVD_OK ? session : NULL;
}

/* The number of the session's first version that has an exposure to others' answers, or 0 if none has. */
static int64_t first_exposed_seq(struct evd_call *call, evd_uuid session) {
    struct evd_value equal = {.kind = EVD_VALUE_UUID, .uuid = session};
    struct evd_scan scan = {.index = EVD_INDEX_exposures_of_session, .equal = &equal, .equal_count = 1, .limit = 1};
    const struct evd_exposure *const *exposures;
    size_t count;
    evd_reader_scan(call, &scan, &exposures, &count);
    return count == 0 ? 0 : exposures[0]->version_seq;
}

/* A version's exposure class. It is at best unknown after `untracked_from` (see evd_untracked_access_read). */
static struct evd_name class_of(const struct evd_form_session_version *version, int64_t first_exposed,
                                evd_stamp untracked_from) {
    enum evd_exposure_class class = evd_version_class(version, first_exposed);
    if (version->base.stamp > untracked_from) class = evd_exposure_worse(class, EVD_EXPOSURE_UNKNOWN);
    return evd_name_of(class);
}

/* The session's current state. */
struct get_session {
    const struct evd_form_session *session;
    const struct evd_session_draft *draft;
    const struct evd_form *form;
    const struct evd_form_session_version *version; /* NULL: nothing was saved yet */
    struct evd_answers answers;
    const struct evd_renames *renames;
    struct evd_revision_list shown; /* the answers, followed by each arm's n that an old note holds */
    int64_t first_exposed;
    evd_stamp untracked_from;
    bool needs_additions;
    struct evd_outcome outcome;
};

/* Nobody is asked for additions to a study that the flow has dropped. */
static bool read_needs_additions(struct evd_call *call, const struct evd_form *form,
                                 const struct evd_form_session *session) {
    if (form == NULL || !evd_additions_are_owed(evd_session_lacked_additions(form, session))) return false;
    const struct evd_study *study;
    EVD_WANT(call, STUDY, session->study, &study);
    const struct evd_workflow *workflow = evd_workflow_read(call);
    study = evd_study_primary_read(call, study);
    return study == NULL || !evd_study_is_held_dropped(workflow, session->form, study, evd_call_arena(call));
}

static void get_read(struct evd_call *call) {
    struct get_session *state = EVD_CALL_STATE(call, get_session);
    EVD_WANT(call, SESSION_DRAFT, evd_session_named(call), &state->draft);
    state->session = read_session(call, &state->outcome);
    if (state->session == NULL) return;
    EVD_WANT(call, SESSION_DRAFT, state->session->base.id, &state->draft); /* differs for a merged study's session */
    EVD_WANT(call, FORM, state->session->form, &state->form);
    EVD_WANT(call, PIN_MAP, state->session->current_version, &state->answers.map);
    EVD_WANT(call, FORM_SESSION_VERSION, state->session->current_version, &state->version);
    evd_reader_fetch(call);
    evd_answers_read_current(call, &state->answers, state->session->study, state->session->author);
    state->renames = evd_renames_read(call, state->form);
    if (state->version != NULL) state->shown = evd_old_session_sizes_read(call, state->version, &state->answers);
    state->first_exposed = first_exposed_seq(call, state->session->base.id);
    state->untracked_from = evd_untracked_access_read(call, state->version);
    state->needs_additions = read_needs_additions(call, state->form, state->session);
}

static struct evd_outcome get_refuse(struct evd_call *call) {
    struct get_session *state = call->state;
    if (state->session == NULL) return state->outcome;
    bool saved = !evd_uuid_is_nil(state->session->current_version);
    bool there = !saved || (state->version != NULL && state->answers.map != NULL);
    return evd_outcome_of(there && evd_answers_are_whole(&state->answers) ? EVD_OK : EVD_STORE_IS_CORRUPT);
}

static void get_derive(struct evd_call *call) {
    const struct get_session *state = call->state;
    const struct evd_form_session *session = state->session;
    struct evd_session_view view = {.id = session->base.id,
                                    .study = evd_uuid_is_nil(call->ids.study) ? session->study : call->ids.study,
                                    .form = session->form,
                                    .author = session->author,
                                    .version_id = session->current_version,
                                    .version_seq = session->version_seq,
                                    .state = session->state,
                                    .conflicts = {session->conflicts.items, session->conflicts.count},
                                    .form_version = session->pinned_form_version,
                                    .after_form_version = session->after_seq,
                                    .stamp = session->base.stamp,
                                    .draft_etag = state->draft == NULL ? 0 : state->draft->etag};
    view.needs_additions = state->needs_additions;
    if (state->version != NULL) {
        view.exposure_class = class_of(state->version, state->first_exposed, state->untracked_from);
        view.sought_form_version = state->version->sought_seq;
    }
    const struct evd_named_answers named = {.revisions = state->answers.revisions,
                                            .count = state->answers.pins.count,
                                            .seen_seq = session->pinned_form_version};
    const struct evd_present_names names = evd_present_names_show(state->renames, named, evd_call_arena(call));
    view.present_names.items = names.items;
    view.present_names.count = names.count;
    struct evd_answers pinned = state->answers;
    pinned.revisions = state->shown.items;
    view.answers.items = evd_answers_show(call, &pinned);
    view.answers.count = pinned.pins.count;
    for (size_t i = pinned.pins.count; i < state->shown.count; i++) {
        const struct evd_answer_view size = evd_answer_show(call, state->shown.items[i]);
        EVD_LIST_PUT(evd_call_arena(call), view.answers, NULL, &size);
    }
    evd_call_receipt(call, &evd_type_session_view, &view);
}

#define GET_SESSION(view_name, view_path)                                                                              \
    {                                                                                                                  \
        EVD_VIEW(view_name, view_path, EVD_CAN_READ), .answer = &evd_type_session_view, .read = get_read,              \
                                                      .refuse = get_refuse, .derive = get_derive,                      \
    }

const struct evd_command evd_command_get_session = GET_SESSION("GetSession", EVD_OWN_SESSION);
const struct evd_command evd_command_get_session_by_id = GET_SESSION("GetSessionById", EVD_ANY_SESSION);

/* The session's versions, oldest first. */
struct list_versions {
    const struct evd_form_session *session;
    struct evd_page_scan page;
    int64_t first_exposed;
    evd_stamp untracked_from;
    struct evd_outcome outcome;
};

static void show_row(struct evd_call *call, const struct evd_record *record, size_t at, void *ret_item) {
    const struct evd_form_session_version *version = (const struct evd_form_session_version *)record;
    const struct list_versions *state = call->state;
    (void)at;
    enum evd_session_state after = evd_session_state_after((enum evd_version_kind)version->kind.value);
    *(struct evd_session_version_row *)ret_item = (struct evd_session_version_row){
        .id = version->base.id,
        .seq = version->seq,
        .kind = version->kind,
        .state = evd_name_of(after),
        .form_version = version->form_version_seq,
        .command_id = version->command_id,
        .stamp = version->base.stamp,
        .saved_at = version->saved_at,
        .answer_count = version->pin_count,
        .changed_count = version->changed_count,
        .exposure_class = class_of(version, state->first_exposed, state->untracked_from)};
}

static const struct evd_list_view by_seq = {
    .index = EVD_INDEX_versions_of_session, .fixed = 1, .answer = &evd_type_session_version_page, .show = show_row};

static struct evd_outcome list_parse(struct evd_call *call) {
    return evd_list_check(call, &by_seq);
}

static void list_read(struct evd_call *call) {
    struct list_versions *state = EVD_CALL_STATE(call, list_versions);
    state->session = read_session(call, &state->outcome);
    if (state->session == NULL) return;
    struct evd_value session = {.kind = EVD_VALUE_UUID, .uuid = state->session->base.id};
    evd_list_read(call, &by_seq, &session, 0, &state->page);
    state->first_exposed = first_exposed_seq(call, state->session->base.id);
    state->untracked_from = evd_untracked_access_read(
        call, state->page.count == 0 ? NULL : (const struct evd_form_session_version *)state->page.records[0]);
}

static struct evd_outcome list_refuse(struct evd_call *call) {
    const struct list_versions *state = call->state;
    return state->outcome;
}

static void list_derive(struct evd_call *call) {
    evd_list_answer(call, &by_seq, &((struct list_versions *)call->state)->page);
}

#define LIST_VERSIONS(view_name, view_path)                                                                            \
    {                                                                                                                  \
        EVD_VIEW(view_name, view_path "/versions", EVD_CAN_READ),                                                      \
            .answer = &evd_type_session_version_page, .query = EVD_QUERY_PAGE, .parse = list_parse, .read = list_read, \
            .refuse = list_refuse, .derive = list_derive,                                                              \
    }

const struct evd_command evd_command_list_session_versions = LIST_VERSIONS("ListSessionVersions", EVD_OWN_SESSION);
const struct evd_command evd_command_list_session_versions_by_id =
    LIST_VERSIONS("ListSessionVersionsById", EVD_ANY_SESSION);

/*
 * One version with its answers. The response is immutable, so the exposure class, which can change, is only in the
 * list.
 */
struct get_version {
    const struct evd_form_session_version *version;
    struct evd_answers answers;
    struct evd_outcome outcome;
};

struct evd_outcome evd_session_version_refuse_reader(struct evd_call *call,
                                                     const struct evd_form_session_version *version) {
    if (version != NULL && !evd_uuid_equal(version->session, evd_session_named(call))) evd_path_study_read(call);
    if (version == NULL || !evd_uuid_equal(version->session, evd_session_named(call)))
        return evd_outcome_of(EVD_NOT_FOUND);
    return refuse_reader(call, version->author, version->study, version->form, version->form_version_seq);
}

static void version_read(struct evd_call *call) {
    struct get_version *state = EVD_CALL_STATE(call, get_version);
    EVD_WANT(call, FORM_SESSION_VERSION, call->ids.version, &state->version);
    EVD_WANT(call, PIN_MAP, call->ids.version, &state->answers.map);
    evd_reader_fetch(call);
    state->outcome = evd_session_version_refuse_reader(call, state->version);
    if (state->outcome.code == EVD_OK) evd_answers_read(call, &state->answers);
}

static struct evd_outcome version_refuse(struct evd_call *call) {
    struct get_version *state = call->state;
    if (state->outcome.code != EVD_OK) return state->outcome;
    bool whole = state->answers.map != NULL && evd_answers_are_whole(&state->answers);
    return evd_outcome_of(whole ? EVD_OK : EVD_STORE_IS_CORRUPT);
}

static void version_derive(struct evd_call *call) {
    const struct get_version *state = call->state;
    const struct evd_form_session_version *version = state->version;
    struct evd_session_version_view view = {.id = version->base.id,
                                            .base = version->base_version,
                                            .seq = version->seq,
                                            .kind = version->kind,
                                            .form_version = version->form_version_seq,
                                            .command_id = version->command_id,
                                            .stamp = version->base.stamp,
                                            .saved_at = version->saved_at};
    view.answers.items = evd_answers_show(call, &state->answers);
    view.answers.count = state->answers.pins.count;
    evd_call_receipt(call, &evd_type_session_version_view, &view);
}

#define GET_VERSION(view_name, view_path)                                                                              \
    {                                                                                                                  \
        EVD_VIEW(view_name, view_path "/versions/{version}", EVD_CAN_READ),                                            \
            .answer = &evd_type_session_version_view, .immutable = true, .read = version_read,                         \
            .refuse = version_refuse, .derive = version_derive,                                                        \
    }

const struct evd_command evd_command_get_session_version = GET_VERSION("GetSessionVersion", EVD_OWN_SESSION);
const struct evd_command evd_command_get_session_version_by_id = GET_VERSION("GetSessionVersionById", EVD_ANY_SESSION);
