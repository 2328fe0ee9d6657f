/* Exports of gold. Heads and snapshots are presented as sessions and versions, so every format handles them. */
#include "export/export.h"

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

void evd_export_read_gold(struct evd_call *call, struct evd_export_page *page) {
    const struct evd_gold_snapshot **snapshots =
        EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_gold_snapshot *, page->count);
    for (size_t i = 0; i < page->count; i++)
        EVD_WANT(call, GOLD_SNAPSHOT, page->entries[i].version_id, &snapshots[i]);
    evd_reader_fetch(call);
    for (size_t i = 0; i < page->count; i++) {
        const struct evd_gold_snapshot *gold = snapshots[i];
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
}

evd_uuid evd_export_gold_at_cut(struct evd_call *call, evd_uuid snapshot) {
    for (int64_t later_seq = INT64_MAX;;) {
        const struct evd_gold_snapshot *gold;
        EVD_WANT(call, GOLD_SNAPSHOT, snapshot, &gold);
        evd_reader_fetch(call);
        if (gold == NULL || gold->seq >= later_seq || evd_cut_holds(call, &gold->base)) return snapshot;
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
        answers[i] = row->answers[i];
        answers[i].revision = revision;
    }
    copy.answers = answers;
    return evd_dataset_notes(&copy, arena);
}
