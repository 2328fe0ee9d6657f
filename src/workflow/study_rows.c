#include "evidenced/workflow/study_rows.h"

#include "evidenced/domain/study.h"
#include "evidenced/domain/title.h"

void evd_study_rows_init(struct evd_study_rows *rows, struct evd_call *call, size_t count) {
    *rows = (struct evd_study_rows){.call = call, .count = count};
    rows->items = EVD_NEW_ARRAY(evd_call_arena(call), struct evd_incoming_row, count);
    evd_identities_init(&rows->identities, call, count);
}

void evd_study_rows_want(struct evd_study_rows *rows, size_t at, const struct evd_citation *citation) {
    struct evd_call *call = rows->call;
    struct evd_incoming_row *row = &rows->items[at];
    struct evd_study_row *record = EVD_CHANGE(call, study_row, citation->record);
    row->citation = *citation;
    row->citation.record = record;
    row->citation.added_at = call->now_ms;
    row->malformed = evd_study_row_normalise(record, evd_call_arena(call));
    row->keys =
        (struct evd_match_record){.id = citation->base.id,
                                  .title_key = evd_title_key(record->title, evd_call_arena(call)),
                                  .author_key = evd_author_key(record->authors, evd_call_arena(call)),
                                  .first_page = evd_first_page(record->pages),
                                  .fields = evd_study_row_fields(record),
                                  .fingerprint = evd_study_row_fingerprint(record, call->ids.project, EVD_FIELDS_ALL)};
    for (size_t i = 0; i < EVD_STUDY_IDENTIFIERS; i++)
        row->keys.identities[i] = evd_study_row_identity(record, call->ids.project, i);
    evd_identities_want(&rows->identities, record);
    EVD_WANT(call, STUDY_FINGERPRINT, row->keys.fingerprint, &row->fingerprint.record);
    if (row->keys.fields & EVD_FIELDS_DETAILS)
        EVD_WANT(call, STUDY_FINGERPRINT,
                 evd_study_row_fingerprint(record, call->ids.project, EVD_FIELDS_ALL & ~EVD_FIELDS_DETAILS),
                 &row->legacy_fingerprint.record);
}

void evd_study_rows_fetch(struct evd_study_rows *rows) {
    evd_identities_fetch(&rows->identities);
    for (size_t i = 0; i < rows->count; i++) {
        struct evd_incoming_row *row = &rows->items[i];
        const struct evd_study_fingerprint *legacy = row->legacy_fingerprint.record;
        if (row->fingerprint.record != NULL)
            EVD_WANT(rows->call, STUDY, row->fingerprint.record->study, &row->fingerprint.study);
        if (legacy == NULL || !legacy->is_legacy) continue;
        row->keys.legacy_fingerprint = legacy->base.id;
        EVD_WANT(rows->call, STUDY, legacy->study, &row->legacy_fingerprint.study);
    }
    evd_reader_fetch(rows->call);
}

static void load_fingerprint(struct evd_call *call, struct evd_matcher *matcher, struct evd_row_fingerprint found) {
    if (!evd_study_exists(found.study)) return;
    struct evd_identity_holder holder = evd_identity_holder_of(found.study, evd_call_arena(call));
    evd_matcher_load(matcher, found.record->base.id, &holder, 1);
}

size_t evd_study_rows_match(struct evd_study_rows *rows, struct evd_matcher *matcher) {
    static const struct evd_match malformed = {.result = EVD_ROW_REFUSED, .code = EVD_ERROR_MALFORMED_IDENTIFIER};
    size_t refused = 0;
    evd_identities_load(&rows->identities, matcher);
    for (size_t i = 0; i < rows->count; i++) {
        struct evd_incoming_row *row = &rows->items[i];
        if (row->citation.record == NULL) continue;
        load_fingerprint(rows->call, matcher, row->fingerprint);
        load_fingerprint(rows->call, matcher, row->legacy_fingerprint);
        row->match = row->malformed != 0 ? malformed : evd_matcher_match(matcher, &row->keys);
        refused += row->match.result == EVD_ROW_REFUSED;
    }
    return refused;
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
        evd_identities_want_study(&rows->identities, rows->items[i].stored);
    evd_identities_fetch(&rows->identities);
    rows->workflow = evd_workflow_read(rows->call);
    return refused;
}

int64_t evd_study_random_key(evd_uuid study) {
    uint64_t key;
    memcpy(&key, study.bytes + 8, sizeof key);
    return (int64_t)((key & INT64_MAX) | 1);
}

static struct evd_study *study_new(struct evd_call *call, const struct evd_citation *citation) {
    struct evd_study *study = EVD_NEW(evd_call_arena(call), struct evd_study);
    *study = (struct evd_study){.base.id = citation->study,
                                .labels = {citation->labels.items, citation->labels.count},
                                .imported_by = citation->import,
                                .random_key = evd_study_random_key(citation->study),
                                .added_at = call->now_ms};
    evd_study_set_fields(study, citation->record, EVD_FIELDS_ALL);
    return study;
}

static void fill_study(struct evd_study *study, struct evd_incoming_row *row) {
    struct evd_study_row current = evd_study_row_of(study);
    unsigned fields = row->keys.fields & ~evd_study_row_fields(&current) & ~row->match.withheld;
    if (fields == 0) return;
    if (study->bulk_lock != NULL) {
        row->match.has_warning = true;
        row->match.code = EVD_ERROR_STUDY_LOCKED;
        return;
    }
    evd_study_set_fields(study, row->citation.record, fields);
    if (row->stored != NULL) study->metadata_seq = row->stored->metadata_seq + 1; /* once per write */
    row->citation.filled = fields;
}

/* A match rewrites the record, so that it conflicts with a concurrent removal of the study. */
static void write_fingerprint(struct evd_call *call, struct evd_uuid_map *written, struct evd_incoming_row *row) {
    struct evd_study_fingerprint record = {.base.id = row->keys.fingerprint, .study = row->match.study};
    if (evd_uuid_is_nil(record.base.id) || evd_uuid_map_get(written, record.base.id) != NULL) return;
    evd_uuid_map_put(written, record.base.id, row);
    if (row->fingerprint.record == NULL) {
        EVD_INSERT_RECORD(call, study_fingerprint, &record);
        return;
    }
    record.base = row->fingerprint.record->base;
    if (evd_study_exists(row->fingerprint.study)) record = *row->fingerprint.record;
    EVD_REPLACE_RECORD(call, study_fingerprint, &record);
}

static void write_study(struct evd_study_rows *rows, const struct evd_study *stored, struct evd_study *study) {
    evd_identities_move(&rows->identities, stored, study);
    if (stored == NULL) {
        evd_study_insert(rows->call, rows->workflow, study);
    } else if (study->metadata_seq != stored->metadata_seq) {
        study->fill_writes++;
        EVD_REPLACE_RECORD(rows->call, study, study);
    }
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
            study = first_use[i] =
                row->stored == NULL ? study_new(call, &row->citation) : EVD_CHANGE(call, study, row->stored);
            evd_uuid_map_put(&studies, row->match.study, study);
        }
        if (rows->merges) fill_study(study, row);
        write_fingerprint(call, &fingerprints, row);
        EVD_INSERT_RECORD(call, citation, &row->citation);
    }
    for (size_t i = 0; i < rows->count; i++)
        if (first_use[i] != NULL) write_study(rows, rows->items[i].stored, first_use[i]);
    evd_identities_write(&rows->identities);
}
