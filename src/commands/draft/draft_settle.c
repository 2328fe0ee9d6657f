/*
 * Discarding a draft, and adopting or discarding a conflict copy. Each writes a draft event for the study's history.
 */
#include "commands/draft/draft.h"
#include "evidenced/commands/table.h"
#include "evidenced/domain/studies/study.h"
#include "evidenced/migrations/readers/workflow/old_arm_sizes.h"
#include "evidenced/records/keys.h"

struct settle {
    const struct evd_membership *author; /* when an administrator acts */
    const struct evd_session_draft *draft;
    const struct evd_form_session *session;
    const struct evd_study *study;
    const struct evd_form *form;
    const struct evd_draft_copy *copy;
    struct evd_draft_keeping keeping;        /* the draft's content, if adopting overwrites some */
    const struct evd_draft_content *content; /* the draft's content after adopting */
    struct evd_form_session *new_session;    /* set if `session` and `draft` are not stored yet */
    struct evd_outcome room;                 /* whether `new_session` may be created */
};

/* A refused first Save leaves a copy but no session. That copy is settled against an empty draft with etag 0. */
static void assume_empty_draft(struct evd_call *call, struct settle *state) {
    const struct evd_draft_copy *copy = state->copy;
    struct evd_session_draft *draft = EVD_NEW(evd_call_arena(call), struct evd_session_draft);
    draft->base.id = draft->session = copy->session;
    draft->form_version =
        copy->form_version < state->form->published_seq ? copy->form_version : state->form->published_seq;
    state->draft = draft;
    state->session = state->new_session = evd_draft_session_new(call, copy->route_stage);
}

static void read_settle(struct evd_call *call, struct settle *state) {
    evd_path_study_read(call);
    evd_uuid session = evd_own_session(call);
    EVD_WANT(call, SESSION_DRAFT, session, &state->draft);
    EVD_WANT(call, FORM_SESSION, session, &state->session);
    EVD_WANT(call, STUDY, evd_path_session_study(call, call->caller), &state->study);
    EVD_WANT(call, FORM, call->ids.form, &state->form);
    EVD_WANT(call, DRAFT_COPY, call->ids.copy, &state->copy);
    evd_reader_fetch(call);
    bool own = state->copy != NULL && evd_uuid_equal(state->copy->session, session);
    if (!own || state->copy->state.value != EVD_COPY_KEPT) state->copy = NULL;
    if (state->copy != NULL && state->session == NULL && state->form != NULL && evd_study_is_there(state->study))
        assume_empty_draft(call, state);
}

/* Refuses if another tab holds the draft, or if it has changed since the caller read it. */
static struct evd_outcome refuse_draft(struct evd_call *call, const struct settle *state) {
    const struct evd_held_draft_request *request = call->request;
    if (state->draft == NULL || state->session == NULL) return evd_outcome_of(EVD_NOT_FOUND);
    bool held = evd_draft_is_held(state->draft, request->holder, call->now_ms);
    if (held) return evd_draft_held(call, state->draft, NULL);
    return request->etag == state->draft->etag ? evd_ok() : evd_draft_stale(call, state->draft);
}

/* Discard the draft. */

static void discard_read(struct evd_call *call) {
    read_settle(call, EVD_CALL_STATE(call, settle));
}

static struct evd_outcome discard_refuse(struct evd_call *call) {
    return refuse_draft(call, call->state);
}

static void discard_derive(struct evd_call *call) {
    const struct settle *state = call->state;
    struct evd_session_draft *draft = EVD_CHANGE(call, session_draft, state->draft);
    evd_draft_note(call, EVD_DRAFT_DISCARDED, state->session, draft, draft->content);
    draft->content = NULL;
    draft->write_digest = (struct evd_text){0}; /* a retry of the last autosave must not count as stored */
    draft->etag++;
    draft->last_activity = call->now_ms;
    EVD_REPLACE_RECORD(call, session_draft, draft);
    evd_draft_receipt(call, draft, evd_uuid_nil());
}

const struct evd_command evd_command_discard_draft = {
    EVD_DRAFT_COMMAND("DiscardDraft", EVD_COMMAND_DELETE, EVD_DRAFT_PATH),
    .body_limit_bytes = EVD_LIMIT_COMMAND_BODY_BYTES,
    .request = &evd_type_held_draft_request,
    .outcomes = EVD_OUTCOMES(EVD_DRAFT_LEASE_HELD, EVD_STALE_BASE),
    .read = discard_read,
    .refuse = discard_refuse,
    .derive = discard_derive,
};

/* An administrator discards the draft of somebody who can no longer finish it. */

static void abandoned_read(struct evd_call *call) {
    struct settle *state = EVD_CALL_STATE(call, settle);
    const struct evd_form *form;
    const struct evd_study *study;
    EVD_WANT(call, MEMBERSHIP, evd_membership_id(call->ids.project, call->ids.investigator), &state->author);
    EVD_WANT(call, FORM, call->ids.form, &form);
    evd_path_study_read(call);
    evd_uuid session = evd_path_session_id(call, call->ids.investigator);
    EVD_WANT(call, STUDY, evd_path_session_study(call, call->ids.investigator), &study);
    EVD_WANT(call, FORM_SESSION, session, &state->session);
    EVD_WANT(call, SESSION_DRAFT, session, &state->draft);
    evd_reader_fetch(call);
}

static struct evd_outcome abandoned_refuse(struct evd_call *call) {
    const struct settle *state = call->state;
    if (state->session == NULL || state->draft == NULL || state->draft->content == NULL)
        return (struct evd_outcome){.code = EVD_NOT_FOUND,
                                    .detail = EVD_TEXT("This person has no unsaved draft on this study and form.")};
    if (evd_authority_has(state->author, EVD_CAN_EXTRACT))
        return evd_refused(EVD_REASON_PERMISSION,
                           EVD_TEXT("This person is still a reviewer, so only they can discard their draft."));
    return evd_ok();
}

const struct evd_command evd_command_discard_abandoned_draft = {
    .name = "DiscardAbandonedDraft",
    .method = EVD_COMMAND_DELETE,
    .path = "/v1/projects/{project}/studies/{study}/forms/{form}/reviewers/{investigator}/draft",
    .needs = EVD_CAN_ADMINISTER,
    .commit = EVD_COMMIT_TXN,
    .scope = EVD_WRITES_DRAFTS,
    .answer = &evd_type_draft_receipt,
    .read = abandoned_read,
    .refuse = abandoned_refuse,
    .derive = discard_derive,
};

/* Adopt a copy: lay its answers over the draft. If that overwrites any, the previous draft becomes a conflict copy. */

static void adopt_read(struct evd_call *call) {
    struct settle *state = EVD_CALL_STATE(call, settle);
    read_settle(call, state);
    if (state->draft == NULL || state->copy == NULL) return;
    state->room = evd_ok();
    if (state->new_session != NULL) {
        const struct evd_stage **route = EVD_NEW(evd_call_arena(call), const struct evd_stage *);
        EVD_WANT(call, STAGE, state->copy->route_stage, route);
        evd_reader_fetch(call);
        state->room = *route == NULL ? evd_outcome_of(EVD_NOT_FOUND) : evd_draft_session_room(call);
    }
    const struct evd_session_draft *draft = state->draft;
    const struct evd_draft_content adopted = evd_old_adopted_sizes_read(call, state->copy, draft->form_version);
    state->content = evd_draft_overlay(draft->content, &adopted, NULL, 0, evd_call_arena(call));
    if (!evd_draft_overwrites(&adopted, draft->content, evd_call_arena(call))) return;
    state->keeping = (struct evd_draft_keeping){.content = draft->content,
                                                .reason = EVD_COPY_LEFT_OUT,
                                                .session = draft->session,
                                                .holder = draft->holder,
                                                .base_version = draft->base_version,
                                                .form_version = draft->form_version,
                                                .write_seq = draft->write_seq};
    evd_draft_keeping_want(call, &state->keeping);
    evd_reader_fetch(call);
}

static struct evd_outcome adopt_refuse(struct evd_call *call) {
    const struct settle *state = call->state;
    if (state->copy == NULL) return evd_outcome_of(EVD_NOT_FOUND);
    struct evd_outcome outcome = refuse_draft(call, state);
    if (outcome.code == EVD_OK) outcome = state->room;
    return outcome.code == EVD_OK ? evd_draft_refuse_size(call, state->content) : outcome;
}

static void settle_copy(struct evd_call *call, const struct settle *state, enum evd_copy_state how) {
    struct evd_draft_copy *copy = EVD_CHANGE(call, draft_copy, state->copy);
    copy->state = evd_name_of(how);
    copy->content = NULL;
    EVD_REPLACE_RECORD(call, draft_copy, copy);
}

static void adopt_derive(struct evd_call *call) {
    const struct evd_held_draft_request *request = call->request;
    const struct settle *state = call->state;
    struct evd_session_draft *draft = EVD_CHANGE(call, session_draft, state->draft);
    evd_draft_hold(draft, request->holder, call->now_ms);
    draft->content = evd_arena_copy(evd_call_arena(call), state->content, sizeof *state->content);
    draft->write_digest = (struct evd_text){0}; /* a retry of the last autosave must not count as stored */
    draft->etag++;
    draft->last_activity = call->now_ms;
    if (state->new_session != NULL) EVD_INSERT_RECORD(call, form_session, state->new_session);
    EVD_PUT_RECORD(call, session_draft, draft);
    settle_copy(call, state, EVD_COPY_ADOPTED);
    evd_draft_keeping_write(call, &state->keeping);
    evd_draft_note(call, EVD_DRAFT_COPY_ADOPTED, state->session, draft, state->copy->content);
    evd_draft_receipt(call, draft, state->keeping.content == NULL ? evd_uuid_nil() : state->keeping.id);
}

const struct evd_command evd_command_adopt_draft_copy = {
    EVD_DRAFT_COMMAND("AdoptDraftCopy", EVD_COMMAND_POST, EVD_DRAFT_PATH "/conflicts/{copy}/adopt"),
    .body_limit_bytes = EVD_LIMIT_COMMAND_BODY_BYTES,
    .request = &evd_type_held_draft_request,
    .outcomes = EVD_OUTCOMES(EVD_DRAFT_LEASE_HELD, EVD_STALE_BASE, EVD_SIZE_LIMIT_EXCEEDED),
    .read = adopt_read,
    .refuse = adopt_refuse,
    .derive = adopt_derive,
};

/* Discard a copy. */

static void discard_copy_read(struct evd_call *call) {
    read_settle(call, EVD_CALL_STATE(call, settle));
}

static struct evd_outcome discard_copy_refuse(struct evd_call *call) {
    const struct settle *state = call->state;
    bool there = state->copy != NULL && state->session != NULL && state->draft != NULL;
    return evd_outcome_of(there ? EVD_OK : EVD_NOT_FOUND);
}

static void discard_copy_derive(struct evd_call *call) {
    const struct settle *state = call->state;
    settle_copy(call, state, EVD_COPY_DISCARDED);
    evd_draft_note(call, EVD_DRAFT_COPY_DISCARDED, state->session, state->draft, state->copy->content);
    evd_draft_receipt(call, state->draft, state->copy->base.id);
}

const struct evd_command evd_command_discard_draft_copy = {
    EVD_DRAFT_COMMAND("DiscardDraftCopy", EVD_COMMAND_POST, EVD_DRAFT_PATH "/conflicts/{copy}/discard"),
    .read = discard_copy_read,
    .refuse = discard_copy_refuse,
    .derive = discard_copy_derive,
};
