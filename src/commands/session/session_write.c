#include "commands/session/session.h"
#include "evidenced/domain/forms/arm_size.h"
#include "evidenced/domain/reconciliation/task.h"
#include "evidenced/domain/screening/blinding.h"
#include "evidenced/domain/screening/independence.h"
#include "evidenced/domain/screening/review_step.h"
#include "evidenced/domain/sessions/additions.h"
#include "evidenced/domain/sessions/exposure.h"
#include "evidenced/domain/stages/summary.h"
#include "evidenced/domain/studies/study.h"
#include "evidenced/records/keys.h"
#include "evidenced/runtime/blinding.h"
#include "evidenced/workflow/session_version.h"

/* The session's record with what this command changes in it, before it gains the version. */
static struct evd_form_session *session_before(struct evd_call *call, const struct evd_session_reads *read,
                                               const struct evd_session_outcome *outcome) {
    struct evd_form_session *session = read->session != NULL ? EVD_CHANGE(call, form_session, read->session)
                                                             : EVD_NEW(evd_call_arena(call), struct evd_form_session);
    session->base.id = read->session_id;
    session->study = read->session_study;
    session->form = read->form->base.id;
    session->author = read->author;
    session->route_stage = outcome->stage;
    if (read->admitted_under != NULL) session->admitted_under = read->admitted_under;
    evd_session_note_repeat(session, outcome->kind == EVD_VERSION_WITHDRAW ||
                                         session->pinned_form_version != outcome->form_version ||
                                         (read->base_version != NULL && read->base_version->sought_seq > 0) ||
                                         evd_pins_changed(read->base_pins, outcome->pins) > 0);
    if (outcome->restores != NULL) {
        session->repeats = outcome->restores->base.id;
        session->repeats_seq = outcome->restores->seq;
    }
    evd_conflicts_resolve(session, outcome->changes, evd_call_arena(call));
    session->after_seq = read->after_seq;
    if (session->state.value != (int)evd_session_state_after(outcome->kind) ||
        session->pinned_form_version != outcome->form_version)
        session->preview_seq = read->form->preview_seq;
    return session;
}

static bool shares_readable_answers(const struct evd_session_reads *read) {
    for (size_t i = 0; read->definition != NULL && i < read->readable.count; i++)
        if (read->readable.items[i] != NULL && evd_definitions_share(read->definition, read->readable.items[i]))
            return true;
    return false;
}

static bool answers_additions(const struct evd_session_reads *read, const struct evd_session_outcome *outcome) {
    int64_t added_in = read->session == NULL ? 0 : evd_session_lacked_additions(read->form, read->session).seq;
    return added_in > 0 && outcome->form_version >= added_in;
}

static int64_t next_seq(const struct evd_session_reads *read) {
    return read->session == NULL ? 1 : read->session->version_seq + 1;
}

/* Records how independent of colleagues' answers the version is. It is never more independent than its base. */
static void mark_exposure(const struct evd_call *call, const struct evd_session_reads *read,
                          const struct evd_session_outcome *outcome, struct evd_form_session_version *version) {
    const struct evd_form_session_version *base = read->base_version;
    const evd_uuid form = read->form->base.id;
    bool is_own = evd_uuid_is_nil(version->actor);
    enum evd_exposure_class access = is_own ? evd_version_access_class(call->membership, read->study, form, base)
                                            : evd_imposed_version_class(read->study, form, outcome->kind, base);
    if (shares_readable_answers(read)) access = evd_exposure_worse(access, EVD_EXPOSURE_UNKNOWN);
    if (read->by_messages != EVD_NONE_OF_exposure_class) access = evd_exposure_worse(access, read->by_messages);
    const enum evd_exposure_class late =
        read->of_late_answers != EVD_NONE_OF_exposure_class ? read->of_late_answers : EVD_EXPOSURE_INDEPENDENT;
    access = evd_exposure_worse(access, late);
    /* With strict blinding the service knows what it showed, so the client need not say. */
    bool is_declared = !is_own || outcome->exposed->asked != NULL || evd_blinding_is_strict(call->membership);
    version->access = base != NULL && base->access.value == EVD_EXPOSURE_INFORMED ? base->access : evd_name_of(access);
    version->is_strict = evd_call_is_always_strict(call);
    version->exposures_declared = is_declared && access == EVD_EXPOSURE_INDEPENDENT;
    version->exposures_declared_so_far =
        version->exposures_declared && (base == NULL || base->exposures_declared_so_far);
    if (base != NULL && base->counted_seq > 0 &&
        (outcome->kind != EVD_VERSION_COMPLETE || evd_step_was_ever_ready(read->study, form))) {
        version->counted_seq = base->counted_seq;
        /* Additions are first answers, not corrections. Access to the earlier gold shows nothing of them. */
        bool is_informed = access == EVD_EXPOSURE_INFORMED && answers_additions(read, outcome);
        const enum evd_exposure_class added = is_informed ? EVD_EXPOSURE_INFORMED : late;
        version->counted_class =
            evd_name_of(evd_exposure_worse((enum evd_exposure_class)base->counted_class.value, added));
    } else if (outcome->kind == EVD_VERSION_COMPLETE) {
        version->counted_seq = next_seq(read);
        version->counted_class = evd_name_of(evd_version_class(version, 0));
    }
}

static struct evd_form_session_version version_of(const struct evd_call *call, const struct evd_session_reads *read,
                                                  const struct evd_session_outcome *outcome) {
    const bool is_own = evd_uuid_equal(read->author, call->caller);
    const bool saves = outcome->kind == EVD_VERSION_SAVE || outcome->kind == EVD_VERSION_COMPLETE;
    struct evd_form_session_version version = {
        .actor = is_own ? evd_uuid_nil() : call->caller,
        .operation = outcome->operation,
        .kind = evd_name_of(outcome->kind),
        .command_id = call->command_id,
        .form_version_seq = outcome->form_version,
        .draft_etag = read->draft == NULL ? 0 : read->draft->etag,
        .changed_count = (int64_t)evd_pins_changed(read->base_pins, outcome->pins),
        .questioned = evd_uuids_contain(evd_task_find(read->study, read->form->base.id)->questioned, read->author),
        .pack_count = outcome->pack_count,
        .with_token = is_own && evd_call_uses_token(call),
        .has_arm_sizes = saves && evd_definition_asks_arm_size(read->definition),
        .is_released = outcome->is_released};
    mark_exposure(call, read, outcome, &version);
    return version;
}

static struct evd_version_content content_of(const struct evd_session_reads *read, struct evd_pins pins,
                                             const struct evd_changed_answer *changed, size_t changed_count,
                                             struct evd_arena *arena) {
    struct evd_pin_pack *packs = EVD_NEW_ARRAY(arena, struct evd_pin_pack, changed_count);
    for (size_t i = 0; i < changed_count; i++)
        packs[i] = (struct evd_pin_pack){.context = changed[i].context, .pack = changed[i].pack};
    return (struct evd_version_content){.base = read->base_version,
                                        .base_map = read->base_map,
                                        .pins = pins,
                                        .packs = packs,
                                        .pack_count = changed_count,
                                        .draft = read->draft};
}

/* Does a reconciled task stay reconciled, because this version only supplies additions? */
static bool keeps_task_settled(const struct evd_session_reads *read, const struct evd_session_outcome *outcome) {
    const struct evd_requested_review *successor = evd_task_successor(read->update->study, read->form->base.id);
    const bool only_adds =
        outcome->only_adds || (successor != NULL && evd_uuid_equal(successor->reviewer, read->author));
    return only_adds && evd_task_state_of(read->update->study, read->form->base.id) == EVD_TASK_RECONCILED;
}

static int64_t write_study(struct evd_call *call, const struct evd_session_reads *read,
                           const struct evd_session_outcome *outcome, const struct evd_form_session *session) {
    struct evd_arena *arena = evd_call_arena(call);
    struct evd_study *study = read->update->study;
    const struct evd_form_summary *entry = read->summary;
    const bool stays_settled = keeps_task_settled(read, outcome);
    evd_step_note_work(study, session->form, evd_call_work_start(call, read->author), arena);
    if (evd_study_counts_session(study, session)) entry = evd_summary_put_session(entry, read->form, session, arena);
    study->summary = evd_summary_with(study->summary, read->form, entry, arena);
    if (stays_settled) evd_task_keep_settled(study, session->form, arena);
    evd_claim_release(study, read->form->base.id, read->author, arena);
    if (read->workload.queue != NULL) EVD_PUT_RECORD(call, reviewer_queue, read->workload.queue);
    evd_study_update_write(call, read->update);
    return evd_study_version_for(call->membership, study);
}

static void answer(struct evd_call *call, struct evd_session_receipt *receipt, const struct evd_changed_answer *changed,
                   size_t changed_count) {
    receipt->answers.items = EVD_NEW_ARRAY(evd_call_arena(call), struct evd_answer_receipt, changed_count);
    receipt->answers.count = changed_count;
    for (size_t i = 0; i < changed_count; i++) {
        struct evd_answer_receipt *row = &receipt->answers.items[i];
        row->question = changed[i].asked->question;
        row->path.items = changed[i].asked->path.items;
        row->path.count = changed[i].asked->path.count;
        row->revision = changed[i].pinned;
    }
    if (call->command->answer == &evd_type_session_receipt) evd_call_receipt(call, call->command->answer, receipt);
}

evd_uuid evd_session_next_version_id(const struct evd_call *call, const struct evd_session_reads *read) {
    return evd_session_version_id(read->session_id, next_seq(read), call->command_id);
}

struct evd_session_receipt *evd_session_write(struct evd_call *call, const struct evd_session_reads *read,
                                              const struct evd_session_outcome *outcome,
                                              const struct evd_changed_answer *changed, size_t changed_count) {
    struct evd_form_session *session = session_before(call, read, outcome);
    const int64_t draft_etag =
        evd_session_append_version(call, session, version_of(call, read, outcome),
                                   content_of(read, outcome->pins, changed, changed_count, evd_call_arena(call)));
    const evd_uuid version_id = session->current_version;
    const int64_t seq = session->version_seq;
    evd_draft_keeping_write(call, &read->keeping); /* the draft's answers that the request left out */
    (void)evd_exposed_write(call, outcome->exposed, session->base.id, version_id, seq, false);
    struct evd_session_receipt receipt = {.command_id = call->command_id,
                                          .stamp = call->stamp,
                                          .session = session->base.id,
                                          .version = version_id,
                                          .version_seq = seq,
                                          .state = session->state,
                                          .form_version = outcome->form_version,
                                          .answer_count = (int64_t)outcome->pins.count};
    receipt.draft_etag = draft_etag;
    receipt.study_version = write_study(call, read, outcome, session);
    answer(call, &receipt, changed, changed_count);
    return evd_arena_copy(evd_call_arena(call), &receipt, sizeof receipt);
}

void evd_session_release(struct evd_call *call, const struct evd_session_reads *read, bool is_leaving) {
    static const struct evd_exposed nothing;
    const struct evd_session_outcome outcome = {.kind = EVD_VERSION_WITHDRAW,
                                                .stage = read->session->route_stage,
                                                .form_version = read->session->pinned_form_version,
                                                .pins = read->base_pins,
                                                .exposed = &nothing,
                                                .operation = call->ids.operation,
                                                .is_released = is_leaving};
    if (evd_session_has_place(read->session))
        (void)evd_session_write(call, read, &outcome, NULL, 0);
    else
        evd_session_release_draft(call, read);
}

void evd_session_release_draft(struct evd_call *call, const struct evd_session_reads *read) {
    evd_draft_keeping_write(call, &read->keeping);
    (void)evd_session_rebase_draft(call, read->session, read->draft, false);
}
