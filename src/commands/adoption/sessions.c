/* A reviewer's external answers become the first version of their session, or are added to the one that they have. */
#include "commands/adoption/session_content.h"
#include "evidenced/domain/forms/sharing.h"
#include "evidenced/domain/reconciliation/task.h"
#include "evidenced/domain/stages/summary.h"
#include "evidenced/domain/studies/external_additions.h"
#include "evidenced/domain/studies/external_instances.h"
#include "evidenced/domain/studies/study.h"
#include "evidenced/records/keys.h"
#include "evidenced/workflow/revisions.h"
#include "evidenced/workflow/session_version.h"

static evd_uuid session_id(const struct evd_adoption *adoption, const struct evd_study *study, evd_uuid reviewer) {
    return evd_study_session_id(study, adoption->state->form, reviewer);
}

static evd_uuid head_id(const struct evd_adoption *adoption, evd_uuid study, const struct evd_external_value *value) {
    evd_uuid answer_namespace = evd_question_namespace(adoption->definition, value->question);
    return evd_author_head_id(adoption->call->ids.project, study, value->reviewer,
                              evd_head_context(answer_namespace, value->context));
}

static void group_values(const struct evd_adoption *adoption, struct evd_adopted_study *adopted) {
    for (size_t i = 0; i < adopted->study->external_values.count; i++) {
        const struct evd_external_value *value = &adopted->study->external_values.items[i];
        if (!evd_uuid_equal(value->stage, adoption->state->stage) || evd_uuid_is_nil(value->reviewer)) continue;
        if (adopted->sessions == NULL || !evd_uuid_equal(adopted->sessions->values->reviewer, value->reviewer)) {
            struct evd_adopted_session session = {.values = value, .next = adopted->sessions};
            adopted->sessions = evd_arena_copy(evd_call_arena(adoption->call), &session, sizeof session);
        }
        adopted->sessions->count++;
    }
}

static void want_sessions(const struct evd_adoption *adoption, struct evd_adopted_study *adopted) {
    struct evd_call *call = adoption->call;
    struct evd_arena *arena = evd_call_arena(call);
    const struct evd_study *study = adopted->study;
    const struct evd_form_summary *entry = evd_summary_find(study->summary, adoption->state->form);
    adopted->member_count = entry == NULL ? 0 : entry->members.count;
    adopted->members = EVD_NEW_ARRAY(arena, const struct evd_form_session *, adopted->member_count + 1);
    for (size_t i = 0; entry != NULL && i < entry->members.count; i++)
        EVD_WANT(call, FORM_SESSION, session_id(adoption, study, entry->members.items[i].reviewer),
                 &adopted->members[i]);
    for (struct evd_adopted_session *session = adopted->sessions; session != NULL; session = session->next) {
        evd_uuid id = session_id(adoption, study, session->values->reviewer);
        EVD_WANT(call, FORM_SESSION, id, &session->stored);
        EVD_WANT(call, SESSION_DRAFT, id, &session->draft);
    }
    if (adopted->member_count > EVD_LIMIT_SUMMARY_MEMBERS / 2) evd_reader_fetch(call); /* the reader's limit */
}

static void want_heads(const struct evd_adoption *adoption, struct evd_answer_heads *heads,
                       const struct evd_adopted_study *adopted) {
    struct evd_call *call = adoption->call;
    struct evd_arena *arena = evd_call_arena(call);
    const struct evd_study *study = adopted->study;
    for (struct evd_adopted_session *session = adopted->sessions; session != NULL; session = session->next) {
        session->author = evd_author_heads_want(call, heads, study->base.id, session->values->reviewer);
        session->heads = EVD_NEW_ARRAY(arena, const struct evd_answer_head *, session->count);
        session->current = EVD_NEW_ARRAY(arena, const struct evd_annotation_revision *, session->count);
        for (size_t i = 0; i < session->count; i++)
            evd_answer_head_want(call, session->author, head_id(adoption, study->base.id, &session->values[i]),
                                 &session->heads[i]);
    }
}

static void read_own_answers(struct evd_call *call, struct evd_adopted_session *session) {
    EVD_WANT(call, FORM_SESSION_VERSION, session->stored->current_version, &session->base);
    EVD_WANT(call, PIN_MAP, session->stored->current_version, &session->own.map);
    evd_reader_fetch(call);
    evd_answers_read(call, &session->own);
}

static void match_instances(const struct evd_adoption *adoption, struct evd_adopted_session *session) {
    struct evd_arena *arena = evd_call_arena(adoption->call);
    if (adoption->definition == NULL || session->own.map == NULL || !evd_answers_are_whole(&session->own)) return;
    const size_t own_count = session->own.pins.count;
    const struct evd_answer_set loaded = evd_adopted_loaded_answers(session, arena),
                                own = {evd_adopted_own_answers(session,
                                                               EVD_NEW_ARRAY(arena, struct evd_answer, own_count)),
                                       own_count};
    if (!evd_loaded_instances_match(adoption->definition, own, loaded, arena)) return;
    struct evd_external_value *values = EVD_NEW_ARRAY(arena, struct evd_external_value, session->count);
    for (size_t i = 0; i < session->count; i++) {
        values[i] = evd_external_value_of(session->values->stage, session->values->reviewer, &loaded.items[i], arena);
        values[i].untaken = session->values[i].untaken;
    }
    evd_external_values_sort(values, session->count);
    session->values = values;
}

struct evd_adopted_study *evd_adopted_studies_read(const struct evd_adoption *adoption,
                                                   const struct evd_study *const *studies, size_t count) {
    struct evd_call *call = adoption->call;
    struct evd_adopted_study *adopted = EVD_NEW_ARRAY(evd_call_arena(call), struct evd_adopted_study, count);
    struct evd_answer_heads heads = {0};
    for (size_t i = 0; i < count; i++) {
        adopted[i].study = studies[i];
        group_values(adoption, &adopted[i]);
        if (adopted[i].sessions != NULL) want_sessions(adoption, &adopted[i]);
    }
    evd_reader_fetch(call);
    for (size_t i = 0; i < count; i++)
        for (struct evd_adopted_session *session = adopted[i].sessions; session != NULL; session = session->next) {
            if (!evd_adopted_session_has_version(session)) continue;
            read_own_answers(call, session);
            match_instances(adoption, session);
        }
    for (size_t i = 0; i < count; i++)
        want_heads(adoption, &heads, &adopted[i]);
    evd_answer_heads_fetch(call, &heads);
    struct evd_revision_reads reads = {0};
    for (size_t i = 0; i < count; i++)
        for (const struct evd_adopted_session *session = adopted[i].sessions; session != NULL; session = session->next)
            for (size_t at = 0; at < session->count; at++)
                if (session->heads[at] != NULL && !session->heads[at]->taken_back)
                    evd_revision_want(call, &reads, session->heads[at]->current_revision, session->heads[at]->pack,
                                      &session->current[at]);
    evd_revisions_fetch(call, &reads);
    return adopted;
}

/* The checks of a Save. The form may have changed since the answers were loaded. */
static struct evd_adoption_problem *check_answers(const struct evd_adoption *adoption,
                                                  const struct evd_adopted_content *content, evd_uuid reviewer) {
    struct evd_adoption_problem problem = {.reviewer = reviewer};
    struct evd_errors errors;
    evd_errors_init(&errors, evd_call_arena(adoption->call));
    evd_answers_check_instances(adoption->definition, content->all.items, content->all.count, &errors);
    for (size_t i = 0; i < content->count && errors.count == 0; i++) {
        problem.question = content->answers[i].question;
        evd_answer_check(adoption->definition, &content->answers[i], content->all_pins, &errors);
    }
    if (errors.count == 0) return NULL;
    problem.code = evd_text_from(errors.items->code);
    problem.message = evd_text_cut(errors.items->message, EVD_PROBLEM_BYTES);
    return EVD_CHANGE(adoption->call, adoption_problem, &problem);
}

struct evd_answer_set evd_adopted_session_answers(const struct evd_adopted_session *session, struct evd_arena *arena) {
    size_t count = session->own.pins.count;
    struct evd_answer *answers =
        evd_adopted_own_answers(session, EVD_NEW_ARRAY(arena, struct evd_answer, count + session->count));
    for (size_t i = 0; i < session->count; i++)
        if (evd_pins_find(session->own.pins, session->values[i].context) == NULL)
            answers[count++] = evd_external_answer(&session->values[i], arena);
    return (struct evd_answer_set){answers, count};
}

struct evd_adoption_problem *evd_adopted_sessions_check(const struct evd_adoption *adoption,
                                                        const struct evd_adopted_study *adopted) {
    struct evd_adoption_report *report = adoption->operation->result->adoption;
    struct evd_adoption_report counted = *report; /* a study that is refused counts none of its sessions */
    size_t members = adopted->member_count;
    bool is_full = members == 0 && evd_summary_of(adopted->study)->forms.count == EVD_LIMIT_SUMMARY_FORMS;
    for (const struct evd_adopted_session *session = adopted->sessions; session != NULL; session = session->next)
        if (session->is_hidden)
            return evd_adoption_problem_new(adoption, EVD_ERROR_HIDDEN_WORK, session->values->reviewer);
    for (const struct evd_adopted_session *session = adopted->sessions; session != NULL; session = session->next) {
        evd_uuid reviewer = session->values->reviewer;
        if (adoption->definition == NULL) return evd_adoption_problem_new(adoption, EVD_ERROR_NO_DEFINITION, reviewer);
        const struct evd_adoption_fit fit = evd_adopted_session_fit(adoption, adopted->study, session);
        if (fit.refusal.size_bytes > 0) {
            struct evd_adoption_problem *problem =
                evd_adoption_problem_new(adoption, EVD_ERROR_EXISTING_WORK, reviewer);
            problem->message = fit.refusal;
            return problem;
        }
        members += !evd_adopted_session_has_version(session);
        if (is_full || members > EVD_LIMIT_SUMMARY_MEMBERS)
            return evd_adoption_problem_new(adoption, EVD_ERROR_STUDY_FULL, reviewer);
        struct evd_adopted_content content = evd_adopted_content_of(adoption, session);
        struct evd_adoption_problem *problem = check_answers(adoption, &content, reviewer);
        if (problem != NULL) return problem;
        const bool is_complete = content.is_complete || evd_adopted_session_counts(adoption, session);
        counted.completed += is_complete;
        counted.incomplete += !is_complete;
        counted.conflicted += content.conflict_count > 0;
    }
    *report = counted;
    return NULL;
}

/* Returns the revision to pin. */
static evd_uuid write_answer(const struct evd_adoption *adoption, const struct evd_adopted_study *adopted, size_t at,
                             const struct evd_answer *answer) {
    struct evd_call *call = adoption->call;
    const struct evd_adopted_session *session = adopted->sessions;
    if (session->current[at] != NULL) return session->current[at]->base.id;
    struct evd_sha256 digest = evd_answer_digest(answer->value, answer->notes);
    const struct evd_answer_head *previous = session->heads[at];
    struct evd_answer_head head = evd_answer_head_next(head_id(adoption, adopted->study->base.id, &session->values[at]),
                                                       previous, adoption->command_id, &digest);
    struct evd_annotation_revision revision = {
        .base.id = head.current_revision,
        .head = head.id,
        .seq = head.revision_seq,
        .question = answer->question,
        .path = {evd_arena_copy(evd_call_arena(call), answer->path, answer->path_count * sizeof *answer->path),
                 answer->path_count},
        .value = *answer->value,
        .previous = previous == NULL ? evd_uuid_nil() : previous->current_revision,
        .previous_pack = previous == NULL ? evd_uuid_nil() : previous->pack,
        .author = session->values->reviewer,
        .digest = {(const char *)digest.bytes, sizeof digest.bytes}};
    evd_revision_write_unpacked(call, &revision);
    evd_answer_head_put(call, session->author, &head);
    return revision.base.id;
}

static void append_version(const struct evd_adoption *adoption, const struct evd_adopted_session *session,
                           struct evd_form_session *head, const struct evd_adopted_content *content) {
    struct evd_call *call = adoption->call;
    struct evd_form_session_version version = {
        .actor = adoption->operation->requested_by,
        .kind = evd_name_of(content->is_complete ? EVD_VERSION_COMPLETE : EVD_VERSION_SAVE),
        .command_id = adoption->command_id,
        .form_version_seq = adoption->state->form_seq,
        .changed_count = (int64_t)content->count,
        .adopted_by = call->ids.operation,
        .sought_seq = session->sought == NULL ? 0 : session->sought->seq};
    if (session->base != NULL) { /* what is known of the earlier answers' independence stays */
        version.access = session->base->access;
        version.questioned = session->base->questioned;
        version.counted_seq = session->base->counted_seq;
        version.counted_class = session->base->counted_class;
    }
    const struct evd_version_content answers = {
        .base = session->base,
        .base_map = session->own.map,
        .pins = evd_pins_overlay(session->own.pins, content->pins, content->count, evd_call_arena(call)),
        .packs = content->packs,
        .pack_count = content->count,
        .draft = session->draft,
        .keeps_draft = true};
    (void)evd_session_append_version(call, head, version, answers);
}

void evd_adopted_session_write(const struct evd_adoption *adoption, const struct evd_adopted_study *adopted,
                               struct evd_study *study) {
    struct evd_call *call = adoption->call;
    const struct evd_adopted_session *session = adopted->sessions;
    struct evd_adopted_content content = evd_adopted_content_of(adoption, session);
    for (size_t i = 0; i < session->count; i++)
        evd_study_adopt_untaken(study, &session->values[i], adoption->state->form, call->now_ms, evd_call_arena(call));
    evd_adopted_values_remove(adoption, study, session->values->reviewer);
    if (evd_adopted_session_has_version(session) && content.count == 0) return;
    const bool stays_settled = evd_adopted_session_counts(adoption, session) &&
                               evd_task_state_of(study, adoption->state->form) == EVD_TASK_RECONCILED;
    for (size_t i = 0; i < content.count; i++)
        content.pins[i].revision = write_answer(adoption, adopted, content.positions[i], &content.answers[i]);
    evd_author_heads_write(call, session->author);
    struct evd_form_session *head = EVD_NEW(evd_call_arena(call), struct evd_form_session);
    if (session->stored != NULL) *head = *session->stored;
    head->author = session->values->reviewer;
    head->base.id = session_id(adoption, study, head->author);
    head->study = study->base.id;
    head->form = adoption->state->form;
    if (!evd_adopted_session_has_version(session)) head->route_stage = adoption->state->stage;
    evd_session_note_repeat(head, true);
    head->preview_seq = adoption->form->preview_seq;
    head->conflicts.items = content.conflict_count == 0 ? NULL : content.conflicts;
    head->conflicts.count = content.conflict_count;
    append_version(adoption, session, head, &content);
    for (size_t i = 0; i < adopted->member_count; i++)
        if (adopted->members[i] != NULL && evd_uuid_equal(adopted->members[i]->author, head->author))
            adopted->members[i] = NULL;
    adopted->members[adopted->member_count] = head;
    const struct evd_form_summary *entry =
        evd_summary_of_form(adoption->form, adopted->members, adopted->member_count + 1, evd_call_arena(call));
    study->summary = evd_summary_with(study->summary, adoption->form, entry, evd_call_arena(call));
    if (stays_settled) evd_task_keep_settled(study, head->form, evd_call_arena(call));
}
