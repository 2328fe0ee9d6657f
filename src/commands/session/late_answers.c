#include "commands/session/late_answers.h"

#include "evidenced/domain/forms/late_items.h"
#include "evidenced/domain/reconciliation/task.h"
#include "evidenced/domain/sessions/exposure.h"
#include "evidenced/domain/sessions/late_answers.h"
#include "evidenced/domain/stages/summary.h"
#include "evidenced/domain/studies/study.h"
#include "evidenced/records/keys.h"
#include "evidenced/records/list.h"
#include "evidenced/workflow/answers.h"
#include "evidenced/workflow/discussion.h"
#include "evidenced/workflow/history.h"
#include "evidenced/workflow/independence.h"

/* Sets of earlier answers that one command reads. Any further one is taken to be a source. */
enum { MOST_INSPECTED = 16 };

struct late_search {
    const struct evd_study *study;
    evd_uuid form;
    struct evd_form_history history;
    struct evd_session_versions own;
    const struct evd_form_version *earlier; /* the version that her last Complete covered */
    const struct evd_form_version *later;   /* that of the request */
    int64_t earlier_seq, later_seq;
    /* Only if earlier work can answer a late item: what the request answers, and what that Complete did. */
    struct evd_texts requested;
    struct evd_answered_questions completed;
    bool gains_outcomes; /* or subgroups */
    size_t inspected;
};

static const struct evd_form_version *read_form_version(struct evd_call *call, evd_uuid form, int64_t seq) {
    const struct evd_form_version *version;
    EVD_WANT(call, FORM_VERSION, evd_form_version_id(call->ids.project, form, seq), &version);
    evd_reader_fetch(call);
    return version;
}

/* `pinned_by` is a session version or a gold snapshot. */
static struct evd_answered_questions read_answered_questions(struct evd_call *call, const struct late_search *search,
                                                             evd_uuid pinned_by) {
    struct evd_answers answers = {0};
    EVD_WANT(call, PIN_MAP, pinned_by, &answers.map);
    evd_reader_fetch(call);
    evd_answers_read(call, &answers);
    return evd_answered_questions_of(search->earlier, answers.revisions, answers.corrupt ? 0 : answers.pins.count,
                                     evd_call_arena(call));
}

/* Does that version of the form ask for a late item? A blank there tells something too. */
static bool asks_for_late_item(struct evd_call *call, struct late_search *search, int64_t seq) {
    struct evd_arena *arena = evd_call_arena(call);
    if (seq == search->earlier_seq) return false;
    const struct evd_form_version *version =
        read_form_version(call, search->form, seq < search->later_seq ? seq : search->later_seq);
    if (version == NULL) return true;
    return seq < search->earlier_seq ? evd_form_regains_items(version, search->earlier, search->later, arena)
                                     : evd_form_gains_items(search->earlier, version, arena);
}

static bool anticipates_request(struct evd_call *call, struct late_search *search, evd_uuid pinned_by) {
    if (search->requested.count == 0) return false;
    if (++search->inspected > MOST_INSPECTED) return true;
    const struct evd_answered_questions theirs = read_answered_questions(call, search, pinned_by);
    return evd_answers_go_further(theirs, search->completed, search->requested) ||
           (search->gains_outcomes && evd_answers_name_others(theirs, search->completed));
}

/* `form_version_seq` is that of a version, and INT64_MAX for a message, which may be about any. */
static enum evd_exposure_class source_class(struct evd_call *call, struct late_search *search,
                                            struct evd_late_source source, int64_t form_version_seq) {
    const struct evd_stamps stamps = evd_visibility_changes(search->study, search->form, search->history, search->own,
                                                            source.written, evd_call_arena(call));
    for (size_t i = 0; i < stamps.count && !source.was_handed_in; i++) {
        const struct evd_own_session own =
            evd_own_session_read(call, search->study, search->form, search->history, stamps.items[i], form_version_seq);
        const struct evd_review_step step = evd_form_step_with(search->study, search->form, call->caller, own);
        source.was_handed_in |= step.is_handed_in;
        source.was_settled |= !step.is_open;
    }
    return evd_late_source_class(call->membership, search->study, search->form, source);
}

/* Of a session's sources on one form version, the first has been visible whenever a later one was. */
static enum evd_exposure_class colleague_class(struct evd_call *call, struct late_search *search, evd_uuid colleague) {
    const struct evd_session_versions versions =
        evd_session_versions_read(call, evd_study_session_id(search->study, search->form, colleague), 0, UINT64_MAX);
    enum evd_exposure_class class = EVD_EXPOSURE_INDEPENDENT;
    int64_t checked_seq = 0;
    for (size_t i = 0; i < versions.count && class == EVD_EXPOSURE_INDEPENDENT; i++) {
        const struct evd_form_session_version *version = versions.items[i];
        const bool has_answers = version->changed_count > 0 || version->kind.value == EVD_VERSION_COMPLETE;
        if (!has_answers || version->form_version_seq == checked_seq) continue;
        const bool is_interim = version->kind.value != EVD_VERSION_COMPLETE && i + 1 < versions.count;
        if (!asks_for_late_item(call, search, version->form_version_seq) &&
            (is_interim || !anticipates_request(call, search, version->base.id)))
            continue;
        checked_seq = version->form_version_seq;
        const struct evd_late_source source = {
            .kind = EVD_SOURCE_IS_VERSION, .written = version->base.stamp, .is_strict = version->is_strict};
        class = source_class(call, search, source, checked_seq);
    }
    return class;
}

static enum evd_exposure_class late_messages_class(struct evd_call *call, struct late_search *search) {
    const struct evd_study_messages messages = evd_study_messages_read(call, search->study);
    const struct evd_study_message *first = NULL;
    for (size_t i = 0; i < messages.count; i++) {
        const struct evd_study_message *message = messages.items[i];
        if (!evd_uuid_equal(message->steps->form, search->form) || evd_uuid_equal(message->author, call->caller))
            continue;
        if ((first == NULL || message->written < first->written) &&
            asks_for_late_item(call, search, evd_form_history_seq(search->history, message->written)))
            first = message;
    }
    if (first == NULL) return EVD_EXPOSURE_INDEPENDENT;
    const struct evd_late_source source = {
        .kind = EVD_SOURCE_IS_MESSAGE, .written = first->written, .is_strict = first->is_strict};
    return source_class(call, search, source, INT64_MAX);
}

/* Replaced and retracted final answers could be read too. */
static bool gold_had_late_answers(struct evd_call *call, struct late_search *search) {
    evd_uuid id = evd_task_latest_snapshot(evd_task_find(search->study, search->form));
    for (int64_t newer_seq = INT64_MAX; !evd_uuid_is_nil(id);) {
        const struct evd_gold_snapshot *gold;
        EVD_WANT(call, GOLD_SNAPSHOT, id, &gold);
        evd_reader_fetch(call);
        if (gold == NULL || gold->seq >= newer_seq) return true;
        if (gold->retraction.size_bytes == 0 &&
            (asks_for_late_item(call, search, gold->form_version) || anticipates_request(call, search, id)))
            return true;
        newer_seq = gold->seq;
        id = gold->previous;
    }
    return false;
}

static bool may_have_late_answers(const struct evd_session_reads *read, int64_t form_version_seq) {
    const struct evd_form_session_version *base = read->base_version;
    if (read->update == NULL || read->definition == NULL || base == NULL || form_version_seq == 1) return false;
    return base->kind.value == EVD_VERSION_COMPLETE ? evd_sought_seq(base) < form_version_seq : base->counted_seq > 0;
}

static const struct evd_form_session_version *last_complete(struct evd_session_versions versions) {
    for (size_t i = versions.count; i > 0; i--)
        if (versions.items[i - 1]->kind.value == EVD_VERSION_COMPLETE) return versions.items[i - 1];
    return NULL;
}

static enum evd_exposure_class search_sources(struct evd_call *call, const struct evd_session_reads *read,
                                              struct late_search *search) {
    const struct evd_form_summary *entry = evd_summary_find(evd_summary_of(search->study), search->form);
    enum evd_exposure_class class = late_messages_class(call, search);
    for (size_t i = 0; entry != NULL && i < entry->members.count; i++)
        if (!evd_uuid_equal(entry->members.items[i].reviewer, call->caller))
            class = evd_exposure_worse(class, colleague_class(call, search, entry->members.items[i].reviewer));
    if (class != EVD_EXPOSURE_INDEPENDENT) return class;
    const bool is_shared = evd_form_gains_shared_question(search->earlier, read->definition, read->readable);
    return is_shared || gold_had_late_answers(call, search) ? EVD_EXPOSURE_UNKNOWN : EVD_EXPOSURE_INDEPENDENT;
}

enum evd_exposure_class evd_late_answers_class_read(struct evd_call *call, const struct evd_session_reads *read,
                                                    const struct evd_save_request *request) {
    struct evd_arena *arena = evd_call_arena(call);
    if (!may_have_late_answers(read, request->form_version)) return EVD_EXPOSURE_INDEPENDENT;
    evd_reader_fetch(call); /* a scan allows no pending records */
    struct late_search search = {.study = read->study,
                                 .form = read->form->base.id,
                                 .own = evd_session_versions_read(call, read->session_id, 0, UINT64_MAX),
                                 .later_seq = request->form_version};
    const struct evd_form_session_version *completed = last_complete(search.own);
    if (completed == NULL || evd_sought_seq(completed) >= search.later_seq) return EVD_EXPOSURE_INDEPENDENT;
    search.earlier_seq = evd_sought_seq(completed);
    search.earlier = read_form_version(call, search.form, search.earlier_seq);
    if (search.earlier == NULL) return EVD_EXPOSURE_UNKNOWN;
    search.later = evd_definition_version(read->definition);
    if (!evd_form_gains_items(search.earlier, search.later, arena)) return EVD_EXPOSURE_INDEPENDENT;
    search.history = evd_form_history_read(call, read->form);
    if (evd_form_gains_answerable_items(search.earlier, search.later, arena)) {
        search.completed = read_answered_questions(call, &search, completed->base.id);
        search.gains_outcomes = evd_late_outcomes_between(search.earlier, search.later, arena).count > 0;
        for (size_t i = 0; i < request->answers.count; i++)
            if (!evd_texts_contain(search.requested, request->answers.items[i].question))
                EVD_LIST_PUT(arena, search.requested, NULL, &request->answers.items[i].question);
    }
    return search_sources(call, read, &search);
}
