#include "evidenced/domain/stages/summary.h"

#include "evidenced/base/arena.h"
#include "evidenced/domain/reconciliation/checking.h"
#include "evidenced/domain/sessions/additions.h"
#include "evidenced/domain/sessions/standing.h"
#include "evidenced/domain/stages/capacity.h"
#include "evidenced/records/list.h"

#include <assert.h>

static struct evd_summary_member member_of(const struct evd_form *form, const struct evd_form_session *session) {
    const struct evd_lacked_additions lacked = evd_session_lacked_additions(form, session);
    return (struct evd_summary_member){.reviewer = session->author,
                                       .state = session->state,
                                       .standing = evd_name_of(evd_session_standing(session, form)),
                                       .version_seq = session->version_seq,
                                       .repeats_seq = session->repeats_seq,
                                       .is_imported = session->is_imported,
                                       .lacks_seq = lacked.seq,
                                       .is_excused = lacked.is_excused,
                                       .after_seq = session->after_seq,
                                       .route_stage = session->route_stage,
                                       .admitted_under = session->admitted_under};
}

static void add_member(struct evd_form_summary *entry, const struct evd_summary_member *member) {
    entry->members.items[entry->members.count++] = *member;
    bool completed = member->state.value == EVD_SESSION_COMPLETED;
    bool incomplete = member->state.value == EVD_SESSION_SAVED_INCOMPLETE;
    entry->completed += completed;
    entry->saved_incomplete += incomplete;
    entry->places += evd_member_fills_place(member);
    entry->withdrawn += member->state.value == EVD_SESSION_WITHDRAWN;
    entry->qualifying += evd_standing_qualifies((enum evd_standing)member->standing.value);
}

static int by_reviewer(const void *a, const void *b) {
    return evd_uuid_compare(((const struct evd_summary_member *)a)->reviewer,
                            ((const struct evd_summary_member *)b)->reviewer);
}

static struct evd_form_summary *begin_entry(const struct evd_form *form, size_t capacity, struct evd_arena *arena) {
    struct evd_form_summary *entry = EVD_NEW(arena, struct evd_form_summary);
    entry->form = form->base.id;
    entry->checking = form->checking;
    entry->evaluated_under = EVD_NEW(arena, struct evd_definition_vector);
    entry->evaluated_under->form_seq = form->published_seq;
    entry->evaluated_under->binding_seq = form->binding_seq;
    entry->evaluated_under->policy_generation = form->policy_generation;
    entry->members.items = EVD_NEW_ARRAY(arena, struct evd_summary_member, capacity);
    return entry;
}

static struct evd_form_summary *end_entry(struct evd_form_summary *entry, const struct evd_form *form) {
    if (entry->members.count > 1)
        qsort(entry->members.items, entry->members.count, sizeof(struct evd_summary_member), by_reviewer);
    entry->ready = form->capacity != NULL && evd_capacity_is_met(entry, form->capacity, evd_uuid_nil());
    return entry;
}

struct evd_form_summary *evd_summary_of_form(const struct evd_form *form,
                                             const struct evd_form_session *const *sessions, size_t count,
                                             struct evd_arena *arena) {
    struct evd_form_summary *entry = begin_entry(form, count, arena);
    for (size_t i = 0; i < count; i++) {
        if (sessions[i] == NULL || sessions[i]->version_seq == 0) continue;
        struct evd_summary_member member = member_of(form, sessions[i]);
        add_member(entry, &member);
    }
    return end_entry(entry, form);
}

struct evd_form_summary *evd_summary_put_session(const struct evd_form_summary *before, const struct evd_form *form,
                                                 const struct evd_form_session *session, struct evd_arena *arena) {
    assert(evd_summary_is_current(before, form) && session->version_seq > 0);
    struct evd_form_summary *entry = begin_entry(form, before->members.count + 1, arena);
    const struct evd_summary_member own = member_of(form, session);
    add_member(entry, &own);
    for (size_t i = 0; i < before->members.count; i++)
        if (!evd_uuid_equal(before->members.items[i].reviewer, own.reviewer))
            add_member(entry, &before->members.items[i]);
    return end_entry(entry, form);
}

static struct evd_stage_projection projection_of(evd_uuid stage, const struct evd_form_summary *entry) {
    return (struct evd_stage_projection){.stage = stage,
                                         .form = entry->form,
                                         .candidates = entry->places,
                                         .completed = entry->completed,
                                         .ready = entry->ready};
}

static void note_restored_items(struct evd_canonical_summary *summary, const struct evd_form *form,
                                struct evd_arena *arena) {
    for (size_t i = 0; i < summary->tasks.count; i++) {
        const struct evd_gold_task *old = &summary->tasks.items[i];
        if (!evd_uuid_equal(old->form, form->base.id)) continue;
        struct evd_gold_task task = *old;
        task.has_restored_item = evd_exempt_item_is_restored(task.exempt_items, form->added_items);
        if (task.has_restored_item != old->has_restored_item) EVD_LIST_PUT(arena, summary->tasks, old, &task);
    }
}

struct evd_canonical_summary *evd_summary_with(const struct evd_canonical_summary *before, const struct evd_form *form,
                                               const struct evd_form_summary *entry, struct evd_arena *arena) {
    static const struct evd_canonical_summary none;
    const struct evd_canonical_summary *old = before == NULL ? &none : before;
    struct evd_canonical_summary *after = evd_arena_copy(arena, old, sizeof *old);
    after->forms.items = EVD_NEW_ARRAY(arena, struct evd_form_summary, old->forms.count + 1);
    after->forms.count = 0;
    after->stages.items =
        EVD_NEW_ARRAY(arena, struct evd_stage_projection, old->stages.count + form->bound_stages.count);
    after->stages.count = 0;
    for (size_t i = 0; i < old->forms.count; i++)
        if (!evd_uuid_equal(old->forms.items[i].form, entry->form))
            after->forms.items[after->forms.count++] = old->forms.items[i];
    after->forms.items[after->forms.count++] = *entry;
    for (size_t i = 0; i < old->stages.count; i++)
        if (!evd_uuid_equal(old->stages.items[i].form, entry->form))
            after->stages.items[after->stages.count++] = old->stages.items[i];
    for (size_t i = 0; i < form->bound_stages.count; i++)
        after->stages.items[after->stages.count++] = projection_of(form->bound_stages.items[i], entry);
    note_restored_items(after, form, arena);
    return after;
}

const struct evd_form_summary *evd_summary_find(const struct evd_canonical_summary *summary, evd_uuid form) {
    for (size_t i = 0; summary != NULL && i < summary->forms.count; i++)
        if (evd_uuid_equal(summary->forms.items[i].form, form)) return &summary->forms.items[i];
    return NULL;
}

bool evd_summary_is_current(const struct evd_form_summary *entry, const struct evd_form *form) {
    const struct evd_definition_vector *vector = entry == NULL ? NULL : entry->evaluated_under;
    return vector != NULL && vector->form_seq == form->published_seq && vector->binding_seq == form->binding_seq &&
           vector->policy_generation == form->policy_generation;
}

const struct evd_canonical_summary *evd_summary_of(const struct evd_study *study) {
    static const struct evd_canonical_summary none;
    return study->summary == NULL ? &none : study->summary;
}

struct evd_canonical_summary *evd_summary_change(struct evd_study *study, struct evd_arena *arena) {
    study->summary = evd_arena_copy(arena, evd_summary_of(study), sizeof *study->summary);
    return study->summary;
}
