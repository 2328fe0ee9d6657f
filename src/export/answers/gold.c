/* Exports of gold. Heads and snapshots are presented as sessions and versions, so every format handles them. */
#include "evidenced/domain/stages/screening_sequence.h"
#include "evidenced/workflow/gold_standing.h"
#include "evidenced/workflow/merge.h"
#include "export/answers/export.h"

const struct evd_parameter evd_parameter_gold = {.name = "gold", .kind = EVD_PARAMETER_FLAG};

void evd_export_scan_gold(struct evd_call *call, struct evd_scan scan, struct evd_export_page *page) {
    const struct evd_gold_head *const *heads;
    scan.index = EVD_INDEX_gold_heads;
    evd_reader_scan(call, &scan, &heads, &page->head_count);
    const struct evd_form_session **sessions =
        EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_form_session *, page->head_count);
    for (size_t i = 0; i < page->head_count; i++) {
        const struct evd_form_session session = {.base = heads[i]->base,
                                                 .study = heads[i]->study,
                                                 .form = heads[i]->form,
                                                 .current_version = heads[i]->snapshot,
                                                 .state = evd_name_of(EVD_SESSION_COMPLETED)};
        sessions[i] = evd_arena_copy(evd_call_arena(call), &session, sizeof session);
    }
    page->heads = sessions;
}

/* Which count the entry's gold is left out under, or NULL. */
static int64_t *reason_to_omit(struct evd_call *call, const struct evd_workflow *workflow,
                               struct evd_form_history history, const struct evd_export_entry *entry,
                               struct evd_gold_left_out *counts) {
    struct evd_position_facts facts = evd_position_facts_at(call, workflow, entry->study, call->cut.stamp);
    switch (evd_position_in_results(workflow, entry->gold->form, &facts, evd_call_arena(call))) {
    case EVD_POSITION_GONE: return &counts->gone;
    case EVD_POSITION_EXCLUDED: return &counts->excluded;
    case EVD_POSITION_SET_ASIDE: /* for the form, a study without a vote is waiting */
    case EVD_POSITION_WAITING: return &counts->waiting;
    case EVD_POSITION_NOT_RETRIEVED: return &counts->not_retrieved;
    case EVD_POSITION_LINKED: return &counts->linked;
    case EVD_POSITION_NOT_OPENED:
    case EVD_POSITION_OPEN: break;
    }
    if (entry->gold->retraction.size_bytes > 0) return &counts->retracted;
    if (evd_gold_is_split_at(call, entry->study, entry->version_id, call->cut.stamp)) return &counts->split;
    return evd_gold_withdrawal_read(call, entry->gold, history, call->cut.stamp) ? &counts->withdrawn : NULL;
}

/* Reads the whole page's extractions in two store calls, which evd_gold_withdrawal_read would make for each study. */
static void prefetch_extractions(struct evd_call *call, const struct evd_export_page *page) {
    size_t count = 0;
    for (size_t i = 0; i < page->count; i++)
        count += page->entries[i].gold == NULL ? 0 : page->entries[i].gold->inputs.count;
    const struct evd_form_session_version **inputs =
        EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_form_session_version *, count);
    const struct evd_form_session **heads = EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_form_session *, count);
    for (size_t i = 0, next = 0; i < page->count; i++) {
        const struct evd_gold_snapshot *gold = page->entries[i].gold;
        for (size_t at = 0; gold != NULL && at < gold->inputs.count; at++, next++)
            EVD_WANT(call, FORM_SESSION_VERSION, gold->inputs.items[at], &inputs[next]);
    }
    evd_reader_fetch(call);
    for (size_t i = 0; i < count; i++)
        if (inputs[i] != NULL) EVD_WANT(call, FORM_SESSION, inputs[i]->session, &heads[i]);
    evd_reader_fetch(call);
}

static void omit_gold(struct evd_call *call, const struct evd_export_part *part, struct evd_export_page *page) {
    if (page->count == 0) return;
    const struct evd_form *form;
    EVD_WANT(call, FORM, part->form, &form);
    prefetch_extractions(call, page);
    const struct evd_form_history history = evd_form_history_read(call, form);
    const struct evd_workflow *workflow = evd_workflow_at(call, call->cut.stamp);
    if (evd_call_argument(call, &evd_parameter_as_of).count == 0)
        workflow = evd_workflow_omitting_excluded(workflow, evd_call_arena(call));
    for (struct evd_export_entry *entry = page->entries; entry < page->entries + page->count; entry++) {
        if (entry->study == NULL || entry->gold == NULL) continue;
        entry->tally = reason_to_omit(call, workflow, history, entry, part->gold->left_out);
        entry->left_out = entry->tally != NULL;
    }
}

void evd_export_read_gold(struct evd_call *call, const struct evd_export_part *part, struct evd_export_page *page) {
    for (size_t i = 0; i < page->count; i++)
        EVD_WANT(call, GOLD_SNAPSHOT, page->entries[i].version_id, &page->entries[i].gold);
    evd_reader_fetch(call);
    for (size_t i = 0; i < page->count; i++) {
        const struct evd_gold_snapshot *gold = page->entries[i].gold;
        if (gold == NULL) continue;
        const struct evd_form_session_version version = {.base = gold->base,
                                                         .session = page->entries[i].session_id,
                                                         .study = gold->study,
                                                         .form = gold->form,
                                                         .author = gold->published_by,
                                                         .seq = gold->seq,
                                                         .form_version_seq = gold->form_version,
                                                         .pin_count = gold->pin_count,
                                                         .saved_at = gold->published_at};
        page->entries[i].version = evd_arena_copy(evd_call_arena(call), &version, sizeof version);
    }
    omit_gold(call, part, page);
}

void evd_export_read_gold_states(struct evd_call *call, const struct evd_export_part *part,
                                 struct evd_export_page *page) {
    struct evd_gold_subject *subjects = EVD_NEW_ARRAY(evd_call_arena(call), struct evd_gold_subject, page->count);
    struct evd_export_entry *end = page->entries + page->count;
    size_t count = 0;
    for (const struct evd_export_entry *entry = page->entries; entry < end; entry++) {
        if (entry->left_out) continue;
        page->corrupt |= !evd_uuid_equal(entry->gold->form, part->form);
        for (size_t i = 0; i < entry->pins.count; i++)
            page->corrupt |= entry->revisions[i] == NULL;
        subjects[count++] = (struct evd_gold_subject){entry->study, entry->gold, entry->revisions};
    }
    if (count == 0 || page->corrupt) return;
    const enum evd_gold_state *state = evd_gold_states_read(call, part->form, call->cut.stamp, subjects, count);
    for (struct evd_export_entry *entry = page->entries; entry < end; entry++) {
        if (entry->left_out) continue;
        entry->gold_state = evd_name_of(*state);
        entry->tally = *state == EVD_GOLD_CURRENT    ? &part->gold->current
                       : *state == EVD_GOLD_OUTDATED ? &part->gold->outdated
                                                     : &part->gold->queried;
        state++;
    }
}

evd_uuid evd_export_gold_at(struct evd_call *call, evd_uuid snapshot, evd_stamp stamp) {
    for (int64_t later_seq = INT64_MAX;;) {
        const struct evd_gold_snapshot *gold;
        EVD_WANT(call, GOLD_SNAPSHOT, snapshot, &gold);
        evd_reader_fetch(call);
        if (gold == NULL || gold->seq >= later_seq || gold->base.stamp <= stamp) return snapshot;
        snapshot = gold->previous;
        later_seq = gold->seq;
    }
}

struct evd_text evd_export_origins(const struct evd_dataset_row *row, struct evd_arena *arena) {
    struct evd_dataset_row copy = *row;
    struct evd_dataset_answer *answers = EVD_NEW_ARRAY(arena, struct evd_dataset_answer, row->answer_count);
    for (size_t i = 0; i < row->answer_count; i++) {
        struct evd_annotation_revision *revision = evd_arena_copy(arena, row->answers[i].revision, sizeof *revision);
        revision->notes = evd_name_text(&evd_names_gold_origin, revision->origin);
        revision->marks = NULL;
        answers[i] = row->answers[i];
        answers[i].revision = revision;
    }
    copy.answers = answers;
    return evd_dataset_notes(&copy, arena);
}
