/*
 * Reverses what one batch of an import did to studies: deletes the citations of its matches, empties the fields they
 * filled in, and removes the studies it added.
 *
 * The citation that added a study is never deleted: it stays with the study, which may be restored.
 */
#include "commands/import/import.h"
#include "evidenced/domain/references/field_history.h"
#include "evidenced/domain/studies/study.h"
#include "evidenced/workflow/unfill.h"

#include <assert.h>

enum { LATER_CITATIONS = 16 }; /* read beyond a batch's own, to see whether another import has matched the study */

struct evd_undone_study {
    const struct evd_study *stored;
    struct evd_study *changed;
    const struct evd_study_update *update; /* of an added study, whose removal changes the pools */
    const struct evd_study_fingerprint *fingerprint;
    size_t row_count;
    struct evd_unfill_sources sources;
    unsigned emptied; /* fields */
    bool is_added, loses_others;
    bool names_locked; /* it is a notice about a study that is locked */
    enum evd_undo_action action;
    struct evd_undone_study *next;
};

bool evd_study_has_session(struct evd_call *call, evd_uuid study) {
    const struct evd_form_session *const *found;
    size_t count;
    struct evd_value value = {.kind = EVD_VALUE_UUID, .uuid = study};
    struct evd_scan scan = {.index = EVD_INDEX_sessions_of_study, .equal = &value, .equal_count = 1, .limit = 1};
    evd_reader_scan(call, &scan, &found, &count);
    return count > 0;
}

static struct evd_undone_study *want_study(struct evd_call *call, struct evd_batch_undo *undo, evd_uuid id) {
    struct evd_undone_study *study = evd_uuid_map_get(&undo->by_id, id);
    if (study == NULL) {
        study = EVD_NEW(evd_call_arena(call), struct evd_undone_study);
        study->next = undo->studies;
        undo->studies = study;
        evd_uuid_map_put(&undo->by_id, id, study);
        EVD_WANT(call, STUDY, id, &study->stored);
    }
    study->row_count++;
    return study;
}

static void want_row(struct evd_call *call, struct evd_batch_undo *undo, size_t at) {
    const struct evd_import_row *row = &undo->batch->rows.items[at];
    if (row->result.value != EVD_ROW_ADDED && row->result.value != EVD_ROW_MATCHED) return;
    struct evd_undone_study *study = want_study(call, undo, row->study);
    study->is_added |= row->result.value == EVD_ROW_ADDED;
    EVD_WANT(call, CITATION, evd_import_row_id(call, undo->batch, row), &undo->citations[at]);
}

static bool has_other_match(struct evd_call *call, const struct evd_undone_study *study, evd_uuid import) {
    struct evd_value id = {.kind = EVD_VALUE_UUID, .uuid = study->stored->base.id};
    struct evd_scan scan = {.index = EVD_INDEX_citations_of_study,
                            .equal = &id,
                            .equal_count = 1,
                            .descending = true,
                            .limit = study->row_count + LATER_CITATIONS};
    const struct evd_citation *const *citations;
    size_t count;
    evd_reader_scan(call, &scan, &citations, &count);
    for (size_t i = 0; i < count; i++)
        if (evd_citation_is_other_match(citations[i], import)) return true;
    return false;
}

static void read_updates(struct evd_call *call, const struct evd_batch_undo *undo) {
    const struct evd_study **added =
        EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_study *, undo->batch->rows.count);
    size_t count = 0;
    for (const struct evd_undone_study *study = undo->studies; study != NULL; study = study->next)
        if (study->is_added && study->changed != NULL) added[count++] = study->stored;
    const struct evd_study_update *updates = evd_study_updates_read(call, evd_workflow_read(call), added, count);
    for (size_t i = 0; i < count; i++) {
        struct evd_undone_study *study = evd_uuid_map_get(&undo->by_id, added[i]->base.id);
        study->update = &updates[i];
        study->changed = updates[i].study;
    }
}

static bool loses_mark(const struct evd_undone_study *study) {
    return (study->emptied & (EVD_FIELDS_RETRACTION | EVD_FIELDS_CONCERN)) != 0;
}

/* Reads the batch's own notices, and those that can replace a mark which one of its records gave. */
static void read_notices(struct evd_call *call, struct evd_batch_undo *undo) {
    evd_secondary_identities_init(&undo->secondary, call, 1);
    evd_notice_marks_init(&undo->marks, &undo->identities, &undo->secondary);
    for (size_t i = 0; i < undo->batch->rows.count; i++)
        if (undo->citations[i] != NULL) evd_notice_marks_want(&undo->marks, undo->citations[i]);
    for (const struct evd_undone_study *study = undo->studies; study != NULL; study = study->next)
        if (loses_mark(study)) evd_notice_marks_want_paper(&undo->marks, study->stored->doi, study->stored->pmid);
    evd_identities_fetch(&undo->identities);
    evd_secondary_identities_read_holders(&undo->secondary);
    for (size_t i = 0; i < undo->batch->rows.count; i++)
        if (undo->citations[i] != NULL) evd_notice_marks_remove(&undo->marks, undo->citations[i]);
    for (const struct evd_undone_study *study = undo->studies; study != NULL; study = study->next) {
        if (!loses_mark(study)) continue;
        const struct evd_study_row fields = evd_study_row_of(study->stored);
        evd_notice_marks_offer(&undo->marks, &fields, study->stored->base.id);
    }
    evd_notice_marks_read(&undo->marks);
}

static void withdraw_marks(struct evd_call *call, struct evd_batch_undo *undo) {
    for (const struct evd_named_study *named = undo->marks.studies; named != NULL; named = named->next) {
        if (named->withdrawn == 0) continue;
        struct evd_undone_study *study = want_study(call, undo, named->id);
        if (study->changed == NULL) study->changed = EVD_CHANGE(call, study, named->stored);
        study->emptied |= named->withdrawn;
    }
    evd_reader_fetch(call);
    for (size_t i = 0; i < undo->batch->rows.count; i++)
        if (undo->citations[i] != NULL && evd_notice_marks_is_blocked(&undo->marks, undo->citations[i])) {
            struct evd_undone_study *notice = evd_uuid_map_get(&undo->by_id, undo->citations[i]->study);
            notice->names_locked = true;
        }
}

static struct evd_undo_facts read_facts(struct evd_call *call, const struct evd_batch_undo *undo,
                                        const struct evd_undone_study *study, const struct evd_undo_survey *survey) {
    struct evd_undo_facts facts = {
        .study = study->stored, .is_added = study->is_added, .names_locked = study->names_locked};
    if (study->changed == NULL || !study->is_added) return facts;
    const evd_uuid id = study->stored->base.id, import = undo->batch->operation;
    facts.has_session =
        survey == NULL ? evd_study_has_session(call, id) : evd_uuid_map_get(survey->with_session, id) != NULL;
    facts.is_matched =
        survey == NULL ? has_other_match(call, study, import) : evd_uuid_map_get(survey->matched_by_others, id) != NULL;
    facts.is_matched |= evd_identities_has_other_match(&undo->identities, study->stored, import);
    return facts;
}

void evd_batch_undo_plan(struct evd_call *call, struct evd_batch_undo *undo, const struct evd_import_batch *batch,
                         const struct evd_undo_survey *survey) {
    *undo = (struct evd_batch_undo){.batch = batch};
    undo->matches = EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_citation *, batch->rows.count);
    undo->citations = EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_citation *, batch->rows.count);
    evd_uuid_map_init(&undo->by_id, evd_call_arena(call), batch->rows.count);
    evd_identities_init(&undo->identities, call, batch->rows.count);
    for (size_t i = 0; i < batch->rows.count; i++)
        want_row(call, undo, i);
    evd_reader_fetch(call);
    for (size_t i = 0; i < batch->rows.count; i++) {
        if (batch->rows.items[i].result.value == EVD_ROW_MATCHED) undo->matches[i] = undo->citations[i];
        if (undo->matches[i] == NULL || undo->matches[i]->split_at == 0) continue;
        want_study(call, undo, undo->matches[i]->study)->is_added = true; /* it was split off since */
        undo->matches[i] = NULL;
    }
    evd_reader_fetch(call);
    for (struct evd_undone_study *study = undo->studies; study != NULL; study = study->next) {
        if (!evd_study_exists(study->stored)) continue;
        struct evd_study_row fields = evd_study_row_of(study->stored);
        study->changed = EVD_CHANGE(call, study, study->stored);
        evd_identities_want(&undo->identities, &fields);
    }
    evd_identities_fetch(&undo->identities);
    for (size_t i = 0; i < batch->rows.count; i++) {
        const struct evd_citation *match = undo->matches[i];
        struct evd_undone_study *study = match == NULL ? NULL : evd_uuid_map_get(&undo->by_id, match->study);
        if (study == NULL || study->changed == NULL) continue;
        study->emptied |= evd_citation_fields_in(match, study->stored);
        study->loses_others |= evd_uuid_equal(study->stored->other_fields_from, match->base.id);
    }
    read_notices(call, undo);
    withdraw_marks(call, undo);
    for (struct evd_undone_study *study = undo->studies; study != NULL; study = study->next)
        study->action = evd_import_undo_plan(read_facts(call, undo, study, survey));
}

static void read_fingerprints(struct evd_call *call, const struct evd_batch_undo *undo) {
    for (struct evd_undone_study *study = undo->studies; study != NULL; study = study->next) {
        if (study->action != EVD_UNDO_REMOVE || study->changed == NULL) continue;
        const struct evd_study_row fields = evd_study_row_of(study->stored);
        EVD_WANT(call, STUDY_FINGERPRINT, evd_study_row_fingerprint(&fields, call->ids.project, EVD_FIELDS_ALL),
                 &study->fingerprint);
    }
    evd_reader_fetch(call);
}

void evd_batch_undo_read(struct evd_call *call, struct evd_batch_undo *undo, const struct evd_import_batch *batch) {
    evd_batch_undo_plan(call, undo, batch, NULL);
    for (struct evd_undone_study *study = undo->studies; study != NULL; study = study->next)
        if (study->changed != NULL && (study->emptied != 0 || study->loses_others))
            study->sources = evd_unfill_sources_read(call, study->stored, batch->operation);
    read_updates(call, undo);
    read_fingerprints(call, undo);
}

static void remove_study(struct evd_call *call, struct evd_batch_undo *undo, const struct evd_undone_study *study) {
    struct evd_study *changed = study->changed;
    changed->removed = EVD_NEW(evd_call_arena(call), struct evd_study_removal);
    *changed->removed = (struct evd_study_removal){.operation = call->ids.operation, .at = evd_stamp_ms(call->stamp)};
    changed->random_key = 0;
    /* Conflicts with a concurrent match by fingerprint. Variants share the record, which is written once. */
    if (study->fingerprint == NULL || evd_uuid_map_get(&undo->by_id, study->fingerprint->base.id) != NULL) return;
    evd_uuid_map_put(&undo->by_id, study->fingerprint->base.id, changed);
    EVD_REPLACE_RECORD(call, study_fingerprint, EVD_CHANGE(call, study_fingerprint, study->fingerprint));
}

static void undo_study(struct evd_call *call, struct evd_batch_undo *undo, const struct evd_undone_study *study) {
    const bool is_removed = study->action == EVD_UNDO_REMOVE;
    evd_identities_release_match(&undo->identities, study->stored, undo->batch->operation);
    if (!is_removed && study->emptied == 0 && !study->loses_others) return;
    if (study->loses_others) study->changed->other_fields_from = evd_uuid_nil();
    if (study->emptied != 0 || study->loses_others)
        evd_study_unfill(call, study->changed, study->emptied, study->sources, undo->batch->operation);
    if (loses_mark(study)) (void)evd_notice_marks_apply(&undo->marks, study->changed);
    evd_study_note_changes(study->changed, study->stored, call->stamp, evd_call_arena(call));
    if (is_removed) remove_study(call, undo, study);
    evd_identities_move(&undo->identities, study->stored, is_removed ? NULL : study->changed);
    if (study->update != NULL)
        evd_study_update_write(call, study->update);
    else
        EVD_REPLACE_RECORD(call, study, study->changed);
}

static bool is_locked(const struct evd_undone_study *study) {
    return study != NULL && study->action == EVD_UNDO_KEEP_LOCKED;
}

void evd_batch_undo_write(struct evd_call *call, struct evd_batch_undo *undo) {
    for (const struct evd_undone_study *study = undo->studies; study != NULL; study = study->next)
        if (study->changed != NULL && !is_locked(study)) undo_study(call, undo, study);
    for (size_t i = 0; i < undo->batch->rows.count; i++)
        if (undo->matches[i] != NULL && !is_locked(evd_uuid_map_get(&undo->by_id, undo->matches[i]->study)))
            EVD_DELETE_RECORD(call, citation, undo->matches[i]);
    evd_secondary_identities_write(&undo->secondary);
    evd_identities_write(&undo->identities);
}

bool evd_batch_undo_row(const struct evd_batch_undo *undo, size_t at, struct evd_undo_row *ret_row) {
    const struct evd_import_row *row = &undo->batch->rows.items[at];
    if (row->result.value != EVD_ROW_ADDED && row->result.value != EVD_ROW_MATCHED) return false;
    const struct evd_undone_study *own = evd_uuid_map_get(&undo->by_id,
                                                          evd_import_row_id(undo->identities.call, undo->batch, row)),
                                  *study = own != NULL ? own : evd_uuid_map_get(&undo->by_id, row->study);
    assert(study != NULL); /* want_row added it */
    const bool is_added = row->result.value == EVD_ROW_ADDED || own != NULL;
    if (!is_added && !is_locked(study) && undo->matches[at] == NULL) return false;
    *ret_row = (struct evd_undo_row){.study = study->stored,
                                     .action = is_added || is_locked(study) ? study->action : EVD_UNDO_UNMATCH,
                                     .is_added = is_added};
    return true;
}

static bool report_kept(struct evd_import_row *row, enum evd_error_code reason) {
    row->result = evd_name_of(EVD_ROW_STAYED);
    row->code = evd_text_from(evd_error_code_name(reason));
    return true;
}

bool evd_batch_undo_report(const struct evd_batch_undo *undo, size_t at, struct evd_import_row *row) {
    struct evd_undo_row planned;
    if (!evd_batch_undo_row(undo, at, &planned)) return false;
    if (planned.action == EVD_UNDO_UNMATCH || planned.action == EVD_UNDO_ALREADY_REMOVED) return false;
    if (planned.study != NULL) row->study = planned.study->base.id;
    row->warnings.count = 0;
    if (planned.action == EVD_UNDO_KEEP_LOCKED) return report_kept(row, EVD_ERROR_STUDY_LOCKED);
    if (planned.action == EVD_UNDO_KEEP_WORKED_ON) return report_kept(row, EVD_ERROR_TOUCHED);
    if (planned.action == EVD_UNDO_KEEP_MATCHED) return report_kept(row, EVD_ERROR_MATCHED_SINCE);
    row->result = evd_name_of(EVD_ROW_REMOVED);
    return true;
}
