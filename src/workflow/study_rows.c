#include "evidenced/workflow/study_rows.h"
#include "evidenced/domain/references/field_history.h"

#include "evidenced/domain/flow/flow.h"
#include "evidenced/domain/references/retraction.h"
#include "evidenced/domain/references/study_identity.h"
#include "evidenced/domain/screening/set_aside.h"
#include "evidenced/domain/stages/position.h"
#include "evidenced/domain/studies/study.h"
#include "evidenced/workflow/merge.h"

void evd_study_rows_init(struct evd_study_rows *rows, struct evd_call *call, size_t count) {
    *rows = (struct evd_study_rows){.call = call, .count = count};
    rows->items = EVD_NEW_ARRAY(evd_call_arena(call), struct evd_incoming_row, count);
    evd_identities_init(&rows->identities, call, count);
    evd_secondary_identities_init(&rows->secondary, call, count);
    evd_notice_marks_init(&rows->marks, &rows->identities, &rows->secondary);
}

static void want_former_fingerprints(struct evd_call *call, struct evd_incoming_row *row,
                                     const struct evd_source_record *source) {
    evd_uuid *ids = row->keys.former_fingerprints;
    evd_former_fingerprints(row->citation.record, source, call->ids.project, ids);
    for (size_t i = 0; i < EVD_FORMER_FINGERPRINTS; i++)
        EVD_WANT(call, STUDY_FINGERPRINT, ids[i], &row->former[i].record);
}

void evd_study_rows_want(struct evd_study_rows *rows, size_t at, const struct evd_citation *citation,
                         const struct evd_source_record *source) {
    static const struct evd_source_record unknown;
    struct evd_call *call = rows->call;
    struct evd_incoming_row *row = &rows->items[at];
    struct evd_study_row *record = EVD_CHANGE(call, study_row, citation->record);
    struct evd_study study = {.base.id = citation->base.id};
    if (source == NULL) source = &unknown;
    row->citation = *citation;
    row->citation.record = record;
    row->citation.added_at = call->now_ms;
    row->citation.other_fields.items = source->other_fields.items;
    row->citation.other_fields.count = source->other_fields.count;
    row->citation.named_papers.items = source->named_papers.items;
    row->citation.named_papers.count = source->named_papers.count;
    row->malformed = evd_study_row_normalise(record, evd_call_arena(call));
    evd_study_set_fields(&study, record, EVD_FIELDS_ALL);
    if (source->former != NULL) study.former_title_key = evd_title_key(source->former->title, evd_call_arena(call));
    row->keys =
        (struct evd_match_record){.holder = evd_identity_holder_of(&study, evd_call_arena(call)),
                                  .fingerprint = evd_study_row_fingerprint(record, call->ids.project, EVD_FIELDS_ALL),
                                  .digest = source->digest,
                                  .is_export = source->is_export};
    row->keys.variant = evd_fingerprint_variant(row->keys.fingerprint, source->digest);
    evd_identities_want(&rows->identities, record);
    evd_notice_marks_want(&rows->marks, &row->citation);
    for (size_t i = 0; i < EVD_STUDY_IDENTIFIERS; i++) {
        row->keys.identities[i] = evd_study_row_identity(record, call->ids.project, i);
        evd_secondary_identities_want(&rows->secondary, row->keys.identities[i]);
    }
    EVD_WANT(call, STUDY_FINGERPRINT, row->keys.fingerprint, &row->fingerprint.record);
    EVD_WANT(call, STUDY_FINGERPRINT, row->keys.variant, &row->variant.record);
    want_former_fingerprints(call, row, source);
}

static void want_repeated_study(struct evd_call *call, struct evd_row_fingerprint *found) {
    if (found->record != NULL) EVD_WANT(call, STUDY, found->record->study, &found->study);
}

void evd_study_rows_fetch(struct evd_study_rows *rows) {
    evd_identities_fetch(&rows->identities);
    for (size_t i = 0; i < rows->count; i++) {
        want_repeated_study(rows->call, &rows->items[i].fingerprint);
        want_repeated_study(rows->call, &rows->items[i].variant);
        for (size_t at = 0; at < EVD_FORMER_FINGERPRINTS; at++)
            want_repeated_study(rows->call, &rows->items[i].former[at]);
    }
    evd_secondary_identities_read_holders(&rows->secondary);
}

static void load_fingerprint(struct evd_call *call, struct evd_matcher *matcher, struct evd_row_fingerprint found) {
    if (!evd_study_exists(found.study)) return;
    struct evd_identity_holder holder = evd_identity_holder_of(found.study, evd_call_arena(call));
    evd_matcher_load_repeat(matcher, found.record, &holder);
}

size_t evd_study_rows_match(struct evd_study_rows *rows, struct evd_matcher *matcher) {
    static const struct evd_match malformed = {.result = EVD_ROW_REFUSED, .code = EVD_ERROR_MALFORMED_IDENTIFIER};
    size_t refused = 0;
    evd_identities_load(&rows->identities, matcher);
    evd_secondary_identities_load(&rows->secondary, matcher);
    for (size_t i = 0; i < rows->count; i++) {
        struct evd_incoming_row *row = &rows->items[i];
        if (row->citation.record == NULL) continue;
        load_fingerprint(rows->call, matcher, row->fingerprint);
        load_fingerprint(rows->call, matcher, row->variant);
        for (size_t at = 0; at < EVD_FORMER_FINGERPRINTS; at++)
            load_fingerprint(rows->call, matcher, row->former[at]);
        row->match = row->malformed != 0 ? malformed : evd_matcher_match(matcher, &row->keys);
        refused += row->match.result == EVD_ROW_REFUSED;
    }
    return refused;
}

/*
 * Returns a study that was set aside to screening, if this row found it, or one of its aliases, by one of PRISMA's
 * "other methods", such as citation searching.
 */
static void read_recall(struct evd_study_rows *rows, struct evd_incoming_row *row) {
    const struct evd_study *study = evd_study_primary_read(rows->call, row->stored);
    const struct evd_import_source *source;
    if (study == NULL || study->bulk_lock != NULL ||
        !evd_study_is_set_aside(rows->workflow, study, evd_call_arena(rows->call)))
        return;
    EVD_WANT(rows->call, IMPORT_SOURCE, row->citation.import, &source);
    evd_reader_fetch(rows->call);
    if (!evd_flow_is_other_method(source)) return;
    const struct evd_study_update *update = evd_study_updates_read(rows->call, rows->workflow, &study, 1);
    evd_study_return_to_screening(rows->workflow, update->study, evd_call_arena(rows->call));
    *(study == row->stored ? &row->recall : &row->primary_recall) = update;
}

/*
 * If a row with a retraction or concern matches an alias, apply only that mark, and to the primary, because reviewers
 * see only the primary. Not if the two are different publications.
 */
static void redirect_retraction(struct evd_call *call, struct evd_incoming_row *row) {
    const struct evd_study_row mark = {.retraction = row->citation.record->retraction,
                                       .concern = row->citation.record->concern};
    if (evd_study_row_fields(&mark) == 0) return;
    const struct evd_study *primary = evd_study_primary_read(call, row->stored);
    if (primary == NULL || primary == row->stored ||
        evd_studies_are_other_papers(primary, row->stored, evd_call_arena(call)))
        return;
    row->stored = primary;
    row->match.study = primary->base.id;
    row->match.withheld = EVD_FIELDS_ALL & ~evd_study_row_fields(&mark);
}

static void read_marks(struct evd_study_rows *rows) {
    struct evd_incoming_row *end = rows->items + rows->count;
    for (const struct evd_incoming_row *row = rows->items; row < end; row++)
        if (!evd_uuid_is_nil(row->match.study)) evd_notice_marks_add(&rows->marks, &row->citation);
    for (const struct evd_incoming_row *row = rows->items; row < end; row++)
        if (!evd_uuid_is_nil(row->match.study))
            evd_notice_marks_offer(&rows->marks, row->citation.record, row->match.study);
    evd_notice_marks_read(&rows->marks);
    for (struct evd_incoming_row *row = rows->items; row < end; row++) {
        if (evd_uuid_is_nil(row->match.study) || !evd_notice_marks_is_blocked(&rows->marks, &row->citation)) continue;
        row->match.has_warning = true;
        row->match.code = EVD_ERROR_STUDY_LOCKED;
    }
}

size_t evd_study_rows_prepare(struct evd_study_rows *rows, bool merges) {
    struct evd_matcher matcher;
    rows->merges = merges;
    evd_study_rows_fetch(rows);
    evd_matcher_init(&matcher, evd_call_arena(rows->call), rows->count, merges);
    size_t refused = evd_study_rows_match(rows, &matcher);
    for (size_t i = 0; i < rows->count; i++)
        if (rows->items[i].match.is_stored)
            EVD_WANT(rows->call, STUDY, rows->items[i].match.study, &rows->items[i].stored);
    evd_reader_fetch(rows->call);
    for (size_t i = 0; i < rows->count; i++)
        if (rows->items[i].stored != NULL) redirect_retraction(rows->call, &rows->items[i]);
    for (size_t i = 0; i < rows->count; i++)
        evd_identities_want_study(&rows->identities, rows->items[i].stored);
    evd_identities_fetch(&rows->identities);
    read_marks(rows);
    rows->workflow = evd_workflow_read(rows->call);
    for (size_t i = 0; i < rows->count; i++)
        read_recall(rows, &rows->items[i]);
    return refused;
}

int64_t evd_study_random_key(evd_uuid study) {
    uint64_t key;
    memcpy(&key, study.bytes + 8, sizeof key);
    return (int64_t)((key & INT64_MAX) | 1);
}

struct evd_study *evd_study_of_citation(struct evd_call *call, const struct evd_citation *citation) {
    struct evd_study *study = EVD_NEW(evd_call_arena(call), struct evd_study);
    *study = (struct evd_study){.base.id = citation->study,
                                .labels = {citation->labels.items, citation->labels.count},
                                .imported_by = citation->import,
                                .random_key = evd_study_random_key(citation->study),
                                .added_at = call->now_ms};
    evd_study_set_fields(study, citation->record, EVD_FIELDS_ALL);
    if (citation->other_fields.count > 0) study->other_fields_from = citation->base.id;
    return study;
}

static struct evd_study *study_to_write(struct evd_call *call, const struct evd_incoming_row *row) {
    if (row->stored == NULL) return evd_study_of_citation(call, &row->citation);
    return row->recall != NULL ? row->recall->study : EVD_CHANGE(call, study, row->stored);
}

static void fill_study(struct evd_study *study, struct evd_incoming_row *row) {
    struct evd_study_row current = evd_study_row_of(study);
    unsigned fields = (unsigned)row->keys.holder.fields & ~evd_study_row_fields(&current) & ~row->match.withheld;
    bool gives_others = evd_uuid_is_nil(study->other_fields_from) && row->citation.other_fields.count > 0;
    if (fields == 0 && !gives_others) return;
    if (study->bulk_lock != NULL) {
        row->match.has_warning = true;
        row->match.code = EVD_ERROR_STUDY_LOCKED;
        return;
    }
    evd_study_set_fields(study, row->citation.record, fields);
    if (gives_others) study->other_fields_from = row->citation.base.id;
    /* Raised once, however many rows fill it. */
    if (row->stored != NULL) study->metadata_seq = row->stored->metadata_seq + 1;
    row->citation.filled = fields;
}

/*
 * The fingerprint record to write under `id`: the stored one if its study still exists, or else a new one for this row.
 */
static struct evd_study_fingerprint *pending_fingerprint(struct evd_call *call, struct evd_uuid_map *pending,
                                                         evd_uuid id, struct evd_row_fingerprint found,
                                                         const struct evd_incoming_row *row) {
    struct evd_study_fingerprint *record = evd_uuid_map_get(pending, id);
    if (record != NULL) return record;
    record = EVD_NEW(evd_call_arena(call), struct evd_study_fingerprint);
    *record = (struct evd_study_fingerprint){
        .base.id = id, .study = row->match.study, .digest = row->keys.digest, .is_export = row->keys.is_export};
    if (found.record != NULL) record->base = found.record->base;
    if (found.record != NULL && evd_study_exists(found.study)) *record = *found.record;
    evd_uuid_map_put(pending, id, record);
    return record;
}

/*
 * Queues the row's fingerprint. A match rewrites it too, so that it conflicts with a concurrent removal of the study.
 */
static void add_fingerprint(struct evd_call *call, struct evd_uuid_map *pending, const struct evd_incoming_row *row) {
    if (evd_uuid_is_nil(row->keys.fingerprint)) return;
    struct evd_study_fingerprint *first =
        pending_fingerprint(call, pending, row->keys.fingerprint, row->fingerprint, row);
    if (evd_uuid_equal(first->study, row->match.study) || evd_uuid_is_nil(row->keys.variant)) return;
    first->has_variants = true;
    (void)pending_fingerprint(call, pending, row->keys.variant, row->variant, row);
}

static void write_fingerprint(struct evd_call *call, struct evd_uuid_map *pending, evd_uuid id) {
    struct evd_study_fingerprint *record = evd_uuid_map_get(pending, id);
    if (record == NULL) return;
    EVD_PUT_RECORD(call, study_fingerprint, record);
    evd_uuid_map_put(pending, id, NULL);
}

static void write_study(struct evd_study_rows *rows, const struct evd_study *stored, struct evd_study *study,
                        const struct evd_study_update *recall) {
    if (stored == NULL)
        (void)evd_notice_marks_apply(&rows->marks, study);
    else if (rows->merges && evd_notice_marks_apply(&rows->marks, study))
        study->metadata_seq = stored->metadata_seq + 1;
    evd_identities_move(&rows->identities, stored, study);
    if (stored != NULL) evd_study_note_extension(study, stored, rows->call->now_ms);
    if (stored != NULL) evd_study_note_changes(study, stored, rows->call->stamp, evd_call_arena(rows->call));
    if (stored == NULL) {
        evd_study_insert(rows->call, rows->workflow, study);
    } else if (recall != NULL) {
        study->fill_writes++;
        evd_study_update_write(rows->call, recall);
    } else if (study->metadata_seq != stored->metadata_seq) {
        study->fill_writes++;
        EVD_REPLACE_RECORD(rows->call, study, study);
    }
}

/* Returns an alias's primary to screening, unless another row has already written that primary. */
static void write_primary_recall(struct evd_study_rows *rows, struct evd_uuid_map *written,
                                 const struct evd_study_update *update) {
    if (update == NULL || evd_uuid_map_get(written, update->study->base.id) != NULL) return;
    evd_uuid_map_put(written, update->study->base.id, update->study);
    if (evd_uuid_map_get(&rows->marks.by_study, update->study->base.id) != NULL)
        write_study(rows, update->before, update->study, update);
    else
        evd_study_update_write(rows->call, update);
}

void evd_study_rows_write(struct evd_study_rows *rows) {
    struct evd_call *call = rows->call;
    struct evd_uuid_map studies, fingerprints;
    struct evd_study **first_use = EVD_NEW_ARRAY(evd_call_arena(call), struct evd_study *, rows->count);
    evd_uuid_map_init(&studies, evd_call_arena(call), rows->count);
    evd_uuid_map_init(&fingerprints, evd_call_arena(call), rows->count);
    for (size_t i = 0; i < rows->count; i++) {
        struct evd_incoming_row *row = &rows->items[i];
        if (evd_uuid_is_nil(row->match.study)) continue;
        row->citation.study = row->match.study;
        struct evd_study *study = evd_uuid_map_get(&studies, row->match.study);
        if (study == NULL) {
            study = first_use[i] = study_to_write(call, row);
            evd_uuid_map_put(&studies, row->match.study, study);
        }
        if (rows->merges) fill_study(study, row);
        add_fingerprint(call, &fingerprints, row);
        for (size_t at = 0; at < EVD_STUDY_IDENTIFIERS; at++)
            if (row->match.secondary & 1U << at)
                evd_secondary_identities_add(
                    &rows->secondary, row->keys.identities[at],
                    (struct evd_secondary_holder){.study = row->match.study, .citation = row->citation.base.id});
        EVD_INSERT_RECORD(call, citation, &row->citation);
    }
    for (size_t i = 0; i < rows->count; i++) {
        if (first_use[i] != NULL) write_study(rows, rows->items[i].stored, first_use[i], rows->items[i].recall);
        write_primary_recall(rows, &studies, rows->items[i].primary_recall);
        write_fingerprint(call, &fingerprints, rows->items[i].keys.fingerprint);
        write_fingerprint(call, &fingerprints, rows->items[i].keys.variant);
    }
    for (const struct evd_named_study *named = rows->marks.studies; named != NULL; named = named->next)
        if (named->stored != NULL && evd_uuid_map_get(&studies, named->id) == NULL)
            write_study(rows, named->stored, EVD_CHANGE(call, study, named->stored), NULL);
    evd_secondary_identities_write(&rows->secondary);
    evd_identities_write(&rows->identities);
}
