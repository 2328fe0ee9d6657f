#include "commands/session/session.h"
#include "evidenced/domain/reconciliation/task.h"
#include "evidenced/domain/screening/independence.h"
#include "evidenced/domain/screening/vote_first.h"
#include "evidenced/domain/stages/summary.h"
#include "evidenced/domain/studies/study.h"
#include "evidenced/records/keys.h"
#include "evidenced/records/list.h"
#include "evidenced/workflow/discussion.h"

static const struct evd_uuid *bound_stages(const struct evd_form *form, size_t *ret_count) {
    *ret_count = form == NULL ? 0 : form->bound_stages.count;
    return form == NULL ? NULL : form->bound_stages.items;
}

/*
 * The stage through which to release a session. Its own stage may no longer use the form, while its slot still counts
 * in the stages that do.
 */
static evd_uuid release_route(const struct evd_session_reads *read) {
    size_t count;
    const evd_uuid *stages = bound_stages(read->form, &count);
    evd_uuid route = read->session->route_stage;
    return count == 0 || evd_uuids_contain(read->form->bound_stages, route) ? route : stages[0];
}

/* Names every stage that uses the form, because the form is closed if any of them is fenced or completed. */
static void want_stages(struct evd_call *call, struct evd_session_reads *read, evd_uuid route) {
    const evd_uuid *stages = bound_stages(read->form, &read->stage_count);
    read->stages = EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_stage *, read->stage_count);
    for (size_t i = 0; i < read->stage_count; i++) {
        read->route_is_bound |= evd_uuid_equal(stages[i], route);
        EVD_WANT(call, STAGE, stages[i], &read->stages[i]);
    }
}

static void recompute_summary(struct evd_call *call, struct evd_session_reads *read) {
    evd_uuid study = read->study->base.id, form = read->form->base.id;
    struct evd_value equal[] = {{.kind = EVD_VALUE_UUID, .uuid = study}, {.kind = EVD_VALUE_UUID, .uuid = form}};
    struct evd_scan scan = {
        .index = EVD_INDEX_sessions_of_study, .equal = equal, .equal_count = 2, .limit = EVD_LIMIT_PAGE_DEFAULT};
    const struct evd_form_session *const *sessions;
    size_t count = evd_reader_scan_all(call, scan, &sessions);
    sessions = evd_sessions_resolve(call, read->study, form, sessions, &count);
    read->has_too_many_sessions = count >= EVD_LIMIT_SESSION_HEADS;
    read->summary = evd_summary_of_form(read->form, sessions, count, evd_call_arena(call));
}

static bool holds_text(const struct evd_session_draft *draft) {
    return draft != NULL && evd_draft_places(draft->content) > 0;
}

/* Is another tab typing? It is if the request names no draft, but one has content and an unexpired lease. */
static bool is_held(const struct evd_call *call, const struct evd_session_reads *read, struct evd_session_bases bases) {
    return bases.draft == NULL && evd_uuid_is_nil(bases.author) && holds_text(read->draft) &&
           read->draft->lease_expires_at > call->now_ms;
}

/*
 * Prepares a conflict copy of input that would otherwise be lost. If another tab holds the draft, that is the request's
 * answers. Otherwise it is the draft, if it has answers that the request does not mention.
 */
static void want_keeping(struct evd_call *call, struct evd_session_reads *read, struct evd_session_bases bases) {
    struct evd_draft_keeping *keeping = &read->keeping;
    keeping->session = read->session_id;
    keeping->base_version = bases.base_version;
    keeping->form_version = bases.form_version;
    if (is_held(call, read, bases)) {
        keeping->content = evd_draft_places(bases.content) == 0 ? NULL : bases.content;
        keeping->reason = EVD_COPY_LEASE_HELD;
    } else if (holds_text(read->draft) &&
               evd_draft_goes_beyond(read->draft->content, bases.content, evd_call_arena(call))) {
        keeping->content = read->draft->content;
        keeping->reason = EVD_COPY_LEFT_OUT;
        keeping->form_version = read->draft->form_version;
        keeping->holder = read->draft->holder;
        keeping->write_seq = read->draft->write_seq;
    }
    if (keeping->content != NULL) evd_draft_keeping_want(call, keeping);
}

/*
 * Does this Save leave the session's state and standing as they are? Most do, and so change no pool entry. They need
 * not read the other stages or sessions: each version writes the Study, so its summary is up to date.
 */
static bool is_routine(const struct evd_session_reads *read, struct evd_session_bases bases) {
    if (read->session == NULL) return false;
    if (evd_summary_of(read->study)->tasks.count > 0) return false; /* a new version may reopen a task */
    return read->scopes.code == EVD_OK && !bases.decides && evd_session_has_place(read->session) &&
           read->session->state.value == (int)bases.state && read->session->pinned_form_version == bases.form_version &&
           read->session->sought_seq == 0 && /* otherwise it may supply additions that are owed */
           evd_summary_is_current(evd_summary_find(read->study->summary, read->form->base.id), read->form) &&
           evd_task_reviewer(read->study, read->form->base.id, read->author)->version_seq == read->session->version_seq;
}

static void read_admission(struct evd_call *call, struct evd_session_reads *read, struct evd_session_bases bases) {
    static const struct evd_workflow no_stages;
    read->after_seq = evd_task_after_seq(read->study, read->form->base.id, read->author, read->session);
    read->scopes = evd_session_scopes_open(read->form, read->stages, read->stage_count);
    for (size_t i = 0; i < read->stage_count && evd_uuid_is_nil(bases.author); i++) {
        if (read->stages[i] == NULL || !evd_uuid_equal(read->stages[i]->base.id, bases.stage)) continue;
        struct evd_outcome external = evd_stage_refuse_external(read->stages[i]);
        if (external.code != EVD_OK) read->scopes = external;
    }
    if (is_routine(read, bases)) {
        read->summary = evd_summary_find(read->study->summary, read->form->base.id);
        read->update = evd_study_updates_read(call, &no_stages, &read->study, 1);
        return;
    }
    recompute_summary(call, read);
    const struct evd_workflow *workflow = evd_workflow_want(call);
    read->update = evd_study_updates_read(call, workflow, &read->study, 1);
    const struct evd_study *study = read->update->study;
    struct evd_slot slot = {evd_workflow_stage(workflow, bases.stage), EVD_SLOT_FORM};
    read->route_is_bound = slot.rules != NULL && slot.rules->form == read->form;
    if (!read->route_is_bound) return;
    if (read->scopes.code == EVD_STAGE_COMPLETED)
        read->scopes = call->approved ? evd_ok() : evd_slot_open(slot, workflow, study, evd_call_arena(call));
    if (evd_session_has_place(read->session)) return;
    struct evd_admitting_settings settings = {.stage = bases.stage, .seq = slot.rules->settings->seq};
    read->admitted_under = EVD_CHANGE(call, admitting_settings, &settings);
    evd_uuid deciding = bases.decides ? slot.rules->settings->profile : evd_uuid_nil();
    read->admission =
        evd_uuid_equal(read->author, call->caller)
            ? evd_admit_member(call->membership, slot, study, deciding, call->now_ms, evd_call_arena(call))
            : evd_admit(slot, study, read->author, call->now_ms, evd_call_arena(call));
    if (read->admission.code != EVD_OK || slot.rules->settings->max_unfinished == 0 ||
        bases.state == EVD_SESSION_COMPLETED || evd_claim_find(study, call->ids.form, read->author) != NULL)
        return;
    read->workload = evd_workload_read(call, read->author, slot.rules);
    read->admission = evd_workload_refuse(&read->workload);
}

/* Answers that a retry would not save either, and that the draft does not hold, become a conflict copy. */
static void want_refused(struct evd_call *call, struct evd_session_reads *read, struct evd_session_bases bases) {
    enum evd_outcome_code code = read->scopes.code != EVD_OK ? read->scopes.code : read->admission.code;
    const struct evd_draft_content *typed = read->draft == NULL ? NULL : read->draft->content;
    if (code == EVD_OK || evd_outcome_entry_of(code)->retryable || evd_draft_places(bases.content) == 0) return;
    if (!evd_draft_goes_beyond(bases.content, typed, evd_call_arena(call)) &&
        !evd_draft_overwrites(bases.content, typed, evd_call_arena(call)))
        return;
    read->refused = (struct evd_draft_keeping){.content = bases.content,
                                               .reason = EVD_COPY_NOT_ADMITTED,
                                               .route_stage = bases.stage,
                                               .session = read->session_id,
                                               .base_version = bases.base_version,
                                               .form_version = bases.form_version};
    evd_draft_keeping_want(call, &read->refused);
}

static struct evd_outcome keep_refused(struct evd_call *call, struct evd_session_reads *read,
                                       struct evd_outcome outcome) {
    read->keeps_refused = read->refused.content != NULL;
    if (read->keeps_refused || (read->draft != NULL && evd_draft_places(read->draft->content) > 0)) {
        struct evd_text detail =
            outcome.detail.bytes != NULL ? outcome.detail : evd_text_from(evd_outcome_entry_of(outcome.code)->detail);
        outcome.detail =
            evd_text_print(evd_call_arena(call), EVD_TEXT_FMT " Your draft is kept.", EVD_TEXT_ARG(detail));
    }
    if (read->keeps_refused) outcome.members = evd_draft_keeping_member(call, &read->refused);
    return outcome;
}

/* A session that came from a merged study is still keyed by that study, as are its answers. Reads it by those keys. */
static void follow_link(struct evd_call *call, struct evd_session_reads *read, void (*want_first)(struct evd_call *)) {
    read->session_study = evd_path_session_study(call, read->author);
    if (evd_uuid_equal(read->session_study, call->ids.study)) return;
    const struct evd_study *alias; /* read because the new records refer to it */
    read->session_id = evd_path_session_id(call, read->author);
    EVD_WANT(call, STUDY, read->session_study, &alias);
    EVD_WANT(call, FORM_SESSION, read->session_id, &read->session);
    EVD_WANT(call, SESSION_DRAFT, read->session_id, &read->draft);
    if (want_first != NULL) want_first(call);
    evd_reader_fetch(call);
}

static void unpack_base(struct evd_session_reads *read) {
    read->is_pinned = read->base_map != NULL && evd_pin_map_has_valid_packs(read->base_map) &&
                      evd_pins_unpack(read->base_map->pins, &read->base_pins);
}

/*
 * Names the other forms on which the caller could read colleagues' answers, since they may share questions with this
 * one. Definitions are cached, so this usually costs no store call.
 */
static void want_readable_forms(struct evd_call *call, struct evd_session_reads *read) {
    if (read->study == NULL || call->membership == NULL) return;
    const struct evd_canonical_summary *summary = evd_summary_of(read->study);
    read->readable.items = EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_definition *, summary->forms.count);
    for (size_t i = 0; i < summary->forms.count; i++) {
        const struct evd_form_summary *entry = &summary->forms.items[i];
        if (evd_uuid_equal(entry->form, call->ids.form) ||
            !evd_form_was_readable(call->membership, read->study, entry->form))
            continue;
        evd_reader_want_definition(
            call, evd_form_version_id(call->ids.project, entry->form, entry->evaluated_under->form_seq),
            &read->readable.items[read->readable.count++]);
    }
}

void evd_session_read(struct evd_call *call, struct evd_session_reads *read, struct evd_session_bases bases,
                      void (*want_first)(struct evd_call *), void (*want_then)(struct evd_call *)) {
    const struct evd_stage *route;
    read->author = evd_uuid_is_nil(bases.author) ? call->caller : bases.author;
    read->session_id = evd_form_session_id(call->ids.project, call->ids.study, call->ids.form, read->author);
    EVD_WANT(call, STUDY, call->ids.study, &read->study);
    EVD_WANT(call, FORM, call->ids.form, &read->form);
    EVD_WANT(call, STAGE, bases.stage, &route);
    EVD_WANT(call, FORM_SESSION, read->session_id, &read->session);
    EVD_WANT(call, SESSION_DRAFT, read->session_id, &read->draft);
    EVD_WANT(call, PIN_MAP, bases.base_version, &read->base_map);
    EVD_WANT(call, FORM_SESSION_VERSION, bases.base_version, &read->base_version);
    if (bases.form_version > 0)
        evd_reader_want_definition(call, evd_form_version_id(call->ids.project, call->ids.form, bases.form_version),
                                   &read->definition);
    if (want_first != NULL) want_first(call);
    evd_reader_fetch(call);
    follow_link(call, read, want_first);
    unpack_base(read);
    bool is_others = !evd_uuid_is_nil(bases.author) && read->session != NULL;
    if (is_others) bases.stage = release_route(read);
    want_stages(call, read, bases.stage);
    if (bases.form_version > 0 && evd_uuid_is_nil(bases.author)) want_readable_forms(call, read);
    want_keeping(call, read, bases);
    if (want_then != NULL) want_then(call);
    evd_reader_fetch(call);
    if (!evd_study_exists(read->study) || read->form == NULL || !read->route_is_bound) return;
    if (evd_study_is_there(read->study))
        read_admission(call, read, bases);
    else
        read->scopes = evd_study_not_found(read->study, evd_call_arena(call));
    want_refused(call, read, bases);
    evd_reader_fetch(call);
    if (evd_uuid_is_nil(bases.author))
        read->by_messages = evd_messages_class_read(call, read->study, call->ids.form, read->base_version);
}

struct evd_outcome evd_session_read_stored(struct evd_call *call, struct evd_session_reads *read) {
    const struct evd_form_session *session = read->session;
    read->author = session->author;
    read->session_id = session->base.id;
    read->session_study = session->study;
    EVD_WANT(call, STUDY, session->study, &read->study);
    EVD_WANT(call, FORM, session->form, &read->form);
    EVD_WANT(call, PIN_MAP, session->current_version, &read->base_map);
    EVD_WANT(call, FORM_SESSION_VERSION, session->current_version, &read->base_version);
    want_keeping(call, read,
                 (struct evd_session_bases){.author = session->author, .base_version = session->current_version});
    const struct evd_workflow *workflow = evd_workflow_read(call);
    read->study = evd_study_primary_read(call, read->study);
    unpack_base(read);
    if (read->study == NULL || read->form == NULL || (session->version_seq > 0 && !read->is_pinned))
        return evd_outcome_of(EVD_STORE_IS_CORRUPT);
    recompute_summary(call, read);
    read->after_seq = session->after_seq;
    read->update = evd_study_updates_read(call, workflow, &read->study, 1);
    return evd_ok();
}

/*
 * StaleBase unless the draft that the request names is the stored one. A request that names none is stale if a draft
 * has content and its lease has expired.
 */
static struct evd_outcome refuse_draft(struct evd_call *call, const struct evd_session_reads *read,
                                       struct evd_session_bases bases) {
    const struct evd_session_draft *stored = read->draft;
    const struct evd_draft_base *declared = bases.draft;
    if (!evd_uuid_is_nil(bases.author)) return evd_ok();
    if (declared == NULL) {
        bool lapsed = holds_text(stored) && !is_held(call, read, bases);
        return lapsed ? evd_draft_stale(call, stored) : evd_ok();
    }
    bool same = stored != NULL && declared->etag == stored->etag && declared->write_seq == stored->write_seq &&
                evd_uuid_equal(declared->holder, stored->holder);
    return same ? evd_ok() : evd_draft_stale(call, stored);
}

/* SizeLimitExceeded unless the study's summary has room for this form and this reviewer. */
static struct evd_outcome refuse_size(struct evd_call *call, const struct evd_session_reads *read) {
    const struct evd_canonical_summary *summary = read->study->summary;
    bool new_form = evd_summary_find(summary, read->form->base.id) == NULL;
    if (new_form && summary != NULL && summary->forms.count >= EVD_LIMIT_SUMMARY_FORMS)
        return evd_size_exceeded(evd_call_arena(call), EVD_LIMIT_SUMMARY_FORMS, "forms on a study");
    if (read->has_too_many_sessions)
        return evd_size_exceeded(evd_call_arena(call), EVD_LIMIT_SESSION_HEADS, "sessions on a study's form");
    bool is_member = read->session != NULL && read->session->version_seq > 0;
    if (is_member || read->summary->members.count < EVD_LIMIT_SUMMARY_MEMBERS) return evd_ok();
    return evd_size_exceeded(evd_call_arena(call), EVD_LIMIT_SUMMARY_MEMBERS, "reviewers on a study's form");
}

struct evd_outcome evd_session_refuse_unrenderable(const struct evd_session_reads *read) {
    bool unrenderable = read->definition != NULL && !evd_definition_is_renderable(read->definition);
    return evd_outcome_of(unrenderable ? EVD_FORM_VERSION_NOT_RENDERABLE : EVD_OK);
}

struct evd_outcome evd_session_admit(struct evd_call *call, struct evd_session_reads *read) {
    return keep_refused(call, read, read->admission);
}

struct evd_outcome evd_session_refuse(struct evd_call *call, struct evd_session_reads *read,
                                      struct evd_session_bases bases) {
    evd_uuid current = read->session == NULL ? evd_uuid_nil() : read->session->current_version;
    if (!evd_study_exists(read->study) || read->form == NULL || !read->route_is_bound)
        return evd_outcome_of(EVD_NOT_FOUND);
    if (read->scopes.code != EVD_OK) return keep_refused(call, read, read->scopes);
    bool fits = evd_uuid_equal(bases.base_version, current);
    if (!fits) return evd_stale_id(call, "session", bases.base_version, current);
    if (!evd_uuid_is_nil(current) && !read->is_pinned) return evd_outcome_of(EVD_STORE_IS_CORRUPT);
    return refuse_draft(call, read, bases);
}

struct evd_outcome evd_session_refuse_held(struct evd_call *call, const struct evd_session_reads *read,
                                           struct evd_session_bases bases) {
    bool held = is_held(call, read, bases);
    if (held) return evd_draft_held(call, read->draft, &read->keeping);
    return refuse_size(call, read);
}

void evd_session_keep(struct evd_call *call, const struct evd_session_reads *read) {
    if (call->outcome.code == EVD_DRAFT_LEASE_HELD) evd_draft_keeping_write(call, &read->keeping);
    if (read->keeps_refused) evd_draft_keeping_write(call, &read->refused);
}
