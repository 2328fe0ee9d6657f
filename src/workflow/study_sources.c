#include "evidenced/workflow/study_sources.h"

#include "evidenced/base/buffer.h"
#include "evidenced/domain/flow/repeated_files.h"
#include "evidenced/domain/references/import_undo.h"
#include "evidenced/domain/studies/study.h"
#include "evidenced/records/keys.h"
#include "evidenced/workflow/batch.h"
#include "evidenced/workflow/import_rows.h"
#include "evidenced/workflow/merge.h"
#include "evidenced/workflow/record_copy.h"

#include <assert.h>

enum { USUAL_CITATIONS = 8, SHORT_READ_CALLS = 50 };
enum { EXPECTED_STUDIES = 32768 };

static bool is_past(evd_stamp cut) {
    return cut != UINT64_MAX;
}

static int64_t end_ms_of(evd_stamp cut) {
    return is_past(cut) ? evd_stamp_ms(cut) : INT64_MAX;
}

/* Copies the name and the undo into `kept`, because the records that they point into are freed with their batch. */
static struct evd_source_import copy_of(struct evd_source_import import, struct evd_arena *kept) {
    import.name = evd_text_copy(kept, import.name);
    if (import.kept_by == NULL) return import;
    const struct evd_operation undo = {.base.id = import.kept_by->base.id, .batch_count = import.kept_by->batch_count};
    import.kept_by = evd_arena_copy(kept, &undo, sizeof undo);
    return import;
}

static void add_imports(struct evd_call *call, const struct evd_batch *batch, int64_t end_ms, struct evd_buffer *items,
                        struct evd_arena *kept) {
    const struct evd_import_source *sources[EVD_BATCH_RECORDS];
    const struct evd_operation *undos[EVD_BATCH_RECORDS];
    for (size_t i = 0; i < batch->count; i++) {
        const struct evd_operation *operation = batch->records[i];
        EVD_WANT(call, IMPORT_SOURCE, operation->dry_run ? evd_uuid_nil() : operation->base.id, &sources[i]);
        EVD_WANT(call, OPERATION, operation->undone_by, &undos[i]);
    }
    evd_reader_fetch(call);
    for (size_t i = 0; i < batch->count; i++) {
        const struct evd_operation *operation = batch->records[i];
        if (operation->dry_run || operation->requested_at > end_ms) continue;
        const struct evd_undo_state state = evd_undo_state_read(call, operation, undos[i], end_ms);
        struct evd_source_import import = copy_of(evd_source_import_of(operation, sources[i], state), kept);
        import.counts_once = evd_import_counts_once(operation, sources[i], end_ms);
        evd_buffer_add(items, &import, sizeof import);
    }
}

struct evd_source_imports *evd_source_imports_read_at(struct evd_call *call, evd_stamp cut, struct evd_arena *kept) {
    const int64_t end_ms = end_ms_of(cut);
    const struct evd_value kind = {.kind = EVD_VALUE_TEXT,
                                   .text = evd_name_text(&evd_names_operation_kind, evd_name_of(EVD_OPERATION_IMPORT))};
    const struct evd_source_import none = evd_source_import_of(NULL, NULL, (struct evd_undo_state){0});
    struct evd_buffer items;
    evd_buffer_init(&items, kept, EVD_KIB);
    evd_buffer_add(&items, &none, sizeof none);
    struct evd_batch batch = evd_batch_of(EVD_INDEX_operations_of_kind);
    batch.scan.equal = &kind;
    batch.scan.equal_count = 1;
    while (evd_batch_next(call, &batch))
        add_imports(call, &batch, end_ms, &items, kept);
    struct evd_source_imports *imports = EVD_NEW(kept, struct evd_source_imports);
    imports->items = (struct evd_source_import *)items.bytes;
    imports->count = items.size_bytes / sizeof none;
    imports->cut = cut;
    evd_source_imports_mark_repeats(imports->items, imports->count, kept);
    evd_uuid_map_init(&imports->by_id, kept, imports->count);
    for (size_t i = 1; i < imports->count; i++)
        evd_uuid_map_put(&imports->by_id, imports->items[i].id, &imports->items[i]);
    return imports;
}

struct evd_source_imports *evd_source_imports_read(struct evd_call *call) {
    struct evd_arena *kept = EVD_NEW(evd_call_arena(call), struct evd_arena);
    evd_arena_init_child(kept, evd_call_arena(call), EVD_LIMIT_CALL_ARENA_BYTES);
    return evd_source_imports_read_at(call, UINT64_MAX, kept);
}

const struct evd_source_import *evd_source_imports_of(const struct evd_source_imports *imports,
                                                      const struct evd_citation *citation) {
    static const struct evd_source_import imported_review = {0};
    return citation->came_with_project ? &imported_review : evd_source_imports_get(imports, citation->import);
}

struct evd_source_import *evd_source_imports_get(const struct evd_source_imports *imports, evd_uuid id) {
    struct evd_source_import *import = evd_uuid_map_get(&imports->by_id, id);
    return import == NULL ? &imports->items[0] : import;
}

static void add_searched(void *searched, const struct evd_citation *citation) {
    evd_uuid_map_put(searched, citation->study, searched);
}

/*
 * For an earlier cut, adds to `searched` the studies of citations that an undo has deleted since, and the primaries
 * that searched studies had at the cut.
 */
static void survey_past(struct evd_call *call, const struct evd_source_imports *imports,
                        struct evd_uuid_map *searched) {
    for (size_t i = 0; i < imports->count; i++)
        if (imports->items[i].is_search && imports->items[i].is_undone_since)
            evd_deleted_citations_visit(call, imports->items[i].id, evd_stamp_ms(imports->cut), add_searched, searched);
    for (struct evd_batch batch = evd_batch_of(EVD_INDEX_all_studies); evd_batch_next(call, &batch);)
        for (size_t i = 0; i < batch.count; i++) {
            const struct evd_study *study = batch.records[i];
            if (evd_uuid_map_get(searched, study->base.id) != NULL)
                evd_uuid_map_put(searched, evd_study_primary_at(call, study, imports->cut), searched);
        }
}

struct evd_uuid_map *evd_source_imports_survey(struct evd_call *call, struct evd_source_imports *imports,
                                               evd_uuid import, struct evd_arena *kept) {
    evd_reader_begin_long(call);
    struct evd_uuid_map *searched = EVD_NEW(kept, struct evd_uuid_map), *matched = EVD_NEW(kept, struct evd_uuid_map);
    evd_uuid_map_init(searched, kept, EXPECTED_STUDIES);
    evd_uuid_map_init(matched, kept, EXPECTED_STUDIES);
    const int64_t end_ms = end_ms_of(imports->cut);
    struct evd_copy_walk *citations = evd_copy_walk_new(call, EVD_COPY_OF_CITATIONS, kept);
    for (struct evd_records batch; evd_copy_walk_next(citations, &batch);)
        for (size_t i = 0; i < batch.count; i++) {
            const struct evd_citation citation = evd_citation_at(batch.items[i], end_ms);
            if (citation.added_at > end_ms) continue;
            if (evd_source_imports_of(imports, &citation)->is_search) add_searched(searched, &citation);
            if (evd_citation_is_other_match(&citation, import)) evd_uuid_map_put(matched, citation.study, matched);
        }
    if (is_past(imports->cut)) survey_past(call, imports, searched);
    imports->searched = searched;
    return matched;
}

static void add_records(struct evd_call *call, const struct evd_source_imports *imports, evd_uuid study,
                        struct evd_found_records *records) {
    const struct evd_value id = {.kind = EVD_VALUE_UUID, .uuid = study};
    const struct evd_scan scan = {
        .index = EVD_INDEX_citations_of_study, .equal = &id, .equal_count = 1, .limit = USUAL_CITATIONS};
    const struct evd_citation *const *citations;
    const size_t count = evd_reader_scan_all(call, scan, &citations);
    struct evd_found_record *items =
        EVD_NEW_ARRAY(evd_call_arena(call), struct evd_found_record, records->count + count);
    if (records->count > 0) memcpy(items, records->items, records->count * sizeof *items);
    records->items = items;
    for (size_t i = 0; i < count; i++)
        items[records->count++] =
            (struct evd_found_record){.citation = citations[i], .import = evd_source_imports_of(imports, citations[i])};
}

struct evd_found_records evd_found_records_read(struct evd_call *call, const struct evd_source_imports *imports,
                                                const struct evd_study *study) {
    assert(!is_past(imports->cut));
    struct evd_found_records records = {0};
    add_records(call, imports, study->base.id, &records);
    for (size_t i = 0; i < study->aliases.count; i++)
        add_records(call, imports, study->aliases.items[i], &records);
    evd_found_records_mark(records, study->base.id);
    return records;
}

bool evd_study_rests_on_import(struct evd_call *call, const struct evd_source_imports *imports,
                               const struct evd_study *study, evd_uuid import) {
    if (study == NULL || evd_study_was_undone(study, end_ms_of(imports->cut)) ||
        !evd_uuid_equal(evd_study_primary_at(call, study, imports->cut), study->base.id))
        return false;
    if (imports->searched == NULL)
        return evd_found_records_rest_on(evd_found_records_read(call, imports, study), import);
    for (size_t i = 0; !is_past(imports->cut) && i < study->aliases.count; i++)
        if (evd_uuid_map_get(imports->searched, study->aliases.items[i]) != NULL) return false;
    return evd_uuid_map_get(imports->searched, study->base.id) == NULL && evd_uuid_equal(study->imported_by, import);
}

static bool batch_counts(struct evd_call *call, struct evd_source_imports *imports,
                         const struct evd_import_batch *batch, evd_uuid import, size_t *calls, struct evd_arena *kept) {
    const struct evd_study **studies = EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_study *, batch->rows.count);
    size_t count = 0;
    for (size_t i = 0; i < batch->rows.count; i++) {
        if (batch->rows.items[i].result.value != EVD_ROW_STAYED) continue;
        EVD_WANT(call, STUDY, batch->rows.items[i].study, &studies[count]);
        count++;
    }
    evd_reader_fetch(call);
    for (size_t i = 0; i < count; i++) {
        if ((++*calls > SHORT_READ_CALLS || is_past(imports->cut)) && imports->searched == NULL)
            (void)evd_source_imports_survey(call, imports, import, kept);
        if (evd_study_rests_on_import(call, imports, studies[i], import)) return true;
    }
    return false;
}

bool evd_undone_import_counts(struct evd_call *call, struct evd_source_imports *imports,
                              const struct evd_source_import *import, struct evd_arena *kept) {
    const struct evd_operation *undo = import->kept_by;
    if (undo == NULL) return false;
    if (import->is_being_undone) return true; /* the undo had not reached every study yet */
    bool counts = false;
    size_t calls = 0;
    for (int64_t number = 0; number < undo->batch_count && !counts; number++) {
        if (++calls > SHORT_READ_CALLS) evd_reader_begin_long(call);
        const struct evd_reader_scope scope = evd_reader_scope_begin(call);
        const struct evd_import_batch *batch;
        EVD_WANT(call, IMPORT_BATCH, evd_import_batch_id(undo->base.id, (uint64_t)number), &batch);
        evd_reader_fetch(call);
        counts = batch != NULL && batch_counts(call, imports, batch, import->id, &calls, kept);
        evd_reader_scope_end(call, &scope);
    }
    return counts;
}
