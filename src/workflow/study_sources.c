#include "evidenced/workflow/study_sources.h"

#include "evidenced/base/buffer.h"
#include "evidenced/domain/references/import_undo.h"
#include "evidenced/domain/studies/study.h"
#include "evidenced/records/keys.h"
#include "evidenced/workflow/batch.h"
#include "evidenced/workflow/import_rows.h"

enum { USUAL_CITATIONS = 8, SHORT_READ_CALLS = 50 };
enum { EXPECTED_STUDIES = 32768 };

/* Copies what the import borrows from its records. */
static struct evd_source_import copy_of(struct evd_source_import import, struct evd_arena *kept) {
    import.name = evd_text_copy(kept, import.name);
    if (import.kept_by == NULL) return import;
    const struct evd_operation undo = {.base.id = import.kept_by->base.id,
                                       .status.value = import.kept_by->status.value,
                                       .batch_count = import.kept_by->batch_count};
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
        const struct evd_source_import import =
            copy_of(evd_source_import_of(operation, sources[i], undos[i], end_ms), kept);
        evd_buffer_add(items, &import, sizeof import);
    }
}

struct evd_source_imports *evd_source_imports_read_into(struct evd_call *call, int64_t end_ms, struct evd_arena *kept) {
    const struct evd_value kind = {.kind = EVD_VALUE_TEXT,
                                   .text = evd_name_text(&evd_names_operation_kind, evd_name_of(EVD_OPERATION_IMPORT))};
    const struct evd_source_import none = evd_source_import_of(NULL, NULL, NULL, end_ms);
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
    imports->end_ms = end_ms;
    evd_uuid_map_init(&imports->by_id, kept, imports->count);
    for (size_t i = 1; i < imports->count; i++)
        evd_uuid_map_put(&imports->by_id, imports->items[i].id, &imports->items[i]);
    return imports;
}

struct evd_source_imports *evd_source_imports_read(struct evd_call *call, int64_t end_ms) {
    struct evd_arena *kept = EVD_NEW(evd_call_arena(call), struct evd_arena);
    evd_arena_init_child(kept, evd_call_arena(call), EVD_LIMIT_CALL_ARENA_BYTES);
    return evd_source_imports_read_into(call, end_ms, kept);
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

static bool is_search_undone_since(const struct evd_source_import *import) {
    return import->is_search && import->is_undone_since;
}

struct evd_uuid_map *evd_source_imports_survey(struct evd_call *call, struct evd_source_imports *imports,
                                               evd_uuid import, struct evd_arena *kept) {
    evd_reader_begin_long(call);
    struct evd_uuid_map *searched = EVD_NEW(kept, struct evd_uuid_map), *matched = EVD_NEW(kept, struct evd_uuid_map);
    evd_uuid_map_init(searched, kept, EXPECTED_STUDIES);
    evd_uuid_map_init(matched, kept, EXPECTED_STUDIES);
    for (struct evd_batch batch = evd_batch_of(EVD_INDEX_citations_of_study); evd_batch_next(call, &batch);)
        for (size_t i = 0; i < batch.count; i++) {
            const struct evd_citation *citation = batch.records[i];
            if (citation->added_at > imports->end_ms) continue;
            if (evd_source_imports_of(imports, citation)->is_search) add_searched(searched, citation);
            if (evd_citation_is_other_match(citation, import)) evd_uuid_map_put(matched, citation->study, matched);
        }
    for (size_t i = 0; i < imports->count; i++)
        if (is_search_undone_since(&imports->items[i]))
            evd_deleted_citations_visit(call, imports->items[i].id, add_searched, searched);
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
    for (size_t i = 0; i < count && citations[i]->added_at <= imports->end_ms; i++)
        items[records->count++] =
            (struct evd_found_record){.citation = citations[i], .import = evd_source_imports_of(imports, citations[i])};
}

static bool was_merged(const struct evd_study *study, int64_t end_ms) {
    return evd_study_is_merged(study) && study->removed->at <= end_ms;
}

static bool existed(const struct evd_study *study, int64_t end_ms) {
    return evd_study_exists(study) || (study != NULL && study->removed->at > end_ms);
}

/* The study and the aliases that it had then. */
static struct evd_uuids covered_read(struct evd_call *call, const struct evd_study *study, int64_t end_ms) {
    struct evd_arena *arena = evd_call_arena(call);
    const bool is_past = end_ms != INT64_MAX;
    const struct evd_study **aliases = EVD_NEW_ARRAY(arena, const struct evd_study *, study->aliases.count);
    struct evd_uuids ids = {.items = EVD_NEW_ARRAY(arena, evd_uuid, study->aliases.count + 1)};
    for (size_t i = 0; is_past && i < study->aliases.count; i++)
        EVD_WANT(call, STUDY, study->aliases.items[i], &aliases[i]);
    evd_reader_fetch(call);
    ids.items[ids.count++] = study->base.id;
    for (size_t i = 0; i < study->aliases.count; i++)
        if (!is_past || was_merged(aliases[i], end_ms)) ids.items[ids.count++] = study->aliases.items[i];
    return ids;
}

struct evd_found_records evd_found_records_read(struct evd_call *call, const struct evd_source_imports *imports,
                                                const struct evd_study *study) {
    const struct evd_uuids covered = covered_read(call, study, imports->end_ms);
    struct evd_found_records records = {0};
    for (size_t i = 0; i < covered.count; i++)
        add_records(call, imports, covered.items[i], &records);
    evd_found_records_mark(records, study->base.id);
    return records;
}

bool evd_study_rests_on_import(struct evd_call *call, const struct evd_source_imports *imports,
                               const struct evd_study *study, evd_uuid import) {
    if (!existed(study, imports->end_ms) || was_merged(study, imports->end_ms)) return false;
    if (imports->searched == NULL)
        return evd_found_records_rest_on(evd_found_records_read(call, imports, study), import);
    const struct evd_uuids covered = covered_read(call, study, imports->end_ms);
    for (size_t i = 0; i < covered.count; i++)
        if (evd_uuid_map_get(imports->searched, covered.items[i]) != NULL) return false;
    return evd_uuid_equal(study->imported_by, import);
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
        if (++*calls > SHORT_READ_CALLS && imports->searched == NULL)
            (void)evd_source_imports_survey(call, imports, import, kept);
        if (evd_study_rests_on_import(call, imports, studies[i], import)) return true;
    }
    return false;
}

bool evd_undone_import_counts(struct evd_call *call, struct evd_source_imports *imports,
                              const struct evd_source_import *import, struct evd_arena *kept) {
    const struct evd_operation *undo = import->kept_by;
    if (undo == NULL) return false;
    if (undo->status.value == EVD_OPERATION_RUNNING) return true; /* it has not reached every study yet */
    /* Only a survey knows the citations that were deleted since. */
    for (size_t i = 0; i < imports->count && imports->searched == NULL; i++)
        if (is_search_undone_since(&imports->items[i]))
            (void)evd_source_imports_survey(call, imports, import->id, kept);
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
