#include "evidenced/domain/flow/sources.h"

#include "evidenced/domain/flow/flow.h"
#include "evidenced/domain/flow/repeated_files.h"
#include "evidenced/domain/identity/glossary.h"

#include <stdlib.h>

struct evd_undo_state evd_undo_state_at(const struct evd_operation *import, const struct evd_operation *const *undos,
                                        size_t count, int64_t end_ms) {
    struct evd_undo_state state = {0};
    bool has_later = false;
    for (size_t i = 0; i < count; i++) {
        const struct evd_operation *undo = undos[i];
        const bool is_stopped = undo->status.value == EVD_OPERATION_REFUSED;
        const bool is_named = evd_uuid_equal(undo->base.id, import->undone_by);
        if (undo->requested_at > end_ms)
            has_later = true;
        else if (!is_named && is_stopped && undo->finished_at <= end_ms)
            state.was_stopped = true;
        else if (is_named || (is_stopped && state.undo == NULL))
            state.undo = undo; /* the import named a stopped one until it was stopped */
    }
    state.is_running =
        state.undo != NULL && (state.undo->status.value == EVD_OPERATION_RUNNING || state.undo->finished_at > end_ms);
    const bool rolls_back = import->status.value == EVD_OPERATION_RUNNING
                                ? import->phase.value == EVD_PHASE_UNDOING
                                : import->status.value == EVD_OPERATION_REFUSED && import->finished_at > end_ms;
    state.is_undone_since = state.undo == NULL && (has_later || rolls_back);
    return state;
}

struct evd_source_import evd_source_import_of(const struct evd_operation *import,
                                              const struct evd_import_source *source, struct evd_undo_state state) {
    struct evd_operation past = import == NULL ? ((struct evd_operation){0}) : *import;
    past.undone_by = evd_uuid_nil();
    if (state.is_undone_since) past.status = evd_name_of(EVD_OPERATION_RUNNING); /* it was not refused yet */
    const bool is_undone = state.undo != NULL || !evd_flow_counts_import(&past);
    const struct evd_operation *remover = state.undo != NULL ? state.undo : import;
    const bool has_kept = is_undone && remover != NULL && (remover->stayed > 0 || state.is_running);
    const struct evd_text name = source != NULL && source->name.size_bytes > 0 ? source->name : past.source;
    return (struct evd_source_import){.id = past.base.id,
                                      .name = evd_flow_label(name),
                                      .type = source == NULL || source->type.value == 0 ? evd_name_of(EVD_FROM_DATABASE)
                                                                                        : source->type,
                                      .requested_at = past.requested_at,
                                      .further_records = past.matched + (past.skip_refused ? past.refused : 0),
                                      .digest = past.report == NULL ? evd_uuid_nil() : past.report->file_digest,
                                      .is_refused = import != NULL && import->status.value == EVD_OPERATION_REFUSED,
                                      .is_named = evd_text_trim(name).size_bytes > 0,
                                      .is_search = !is_undone && evd_flow_counts_source(source),
                                      .is_undone = is_undone,
                                      .is_being_undone = state.is_running,
                                      .is_undone_since = state.is_undone_since,
                                      .has_lost_records = is_undone || past.is_partly_undone,
                                      .kept_by = has_kept ? remover : NULL};
}

void evd_source_imports_mark_repeats(struct evd_source_import *imports, size_t count, struct evd_arena *scratch) {
    struct evd_uuid_map seen = evd_uuid_map_of(scratch, count);
    for (struct evd_source_import *import = imports; import < imports + count; import++) {
        if (!import->is_search) continue;
        const struct evd_searched_file file = {.import = import->id,
                                               .digest = import->digest,
                                               .source = import->name,
                                               .type = import->type,
                                               .counts_once = import->counts_once};
        import->repeats = evd_searched_file_add(&seen, file);
        import->is_search = evd_uuid_is_nil(import->repeats);
    }
}

void evd_source_imports_foresee_undo(struct evd_source_import *imports, size_t count, evd_uuid undone) {
    bool is_replaced = false;
    for (struct evd_source_import *import = imports; import < imports + count; import++) {
        if (evd_uuid_equal(import->id, undone)) import->is_search = false;
        if (is_replaced || !evd_uuid_equal(import->repeats, undone)) continue;
        import->repeats = evd_uuid_nil();
        import->is_search = is_replaced = true;
    }
}

bool evd_source_import_may_count(const struct evd_source_import *import) {
    return !import->is_undone || import->kept_by != NULL;
}

/* The list of searched sources shortens a name in the same way. */
static evd_uuid key_of(struct evd_text name, struct evd_arena *scratch) {
    return evd_name_key(evd_text_trim(evd_text_cut(evd_text_trim(name), EVD_LIMIT_RESULT_NAME_BYTES)), scratch);
}

bool evd_source_names_agree(struct evd_text a, struct evd_text b, struct evd_arena *scratch) {
    return evd_text_equal(a, b) || evd_uuid_equal(key_of(a, scratch), key_of(b, scratch));
}

struct evd_citation evd_citation_at(const struct evd_citation *citation, int64_t end_ms) {
    struct evd_citation past = *citation;
    if (citation->split_at > end_ms) past.study = citation->split_from;
    return past;
}

void evd_found_records_mark(struct evd_found_records records, evd_uuid study) {
    bool is_found = false;
    for (size_t i = 0; i < records.count; i++)
        is_found |= records.items[i].import->is_search;
    for (size_t i = 0; i < records.count; i++) {
        struct evd_found_record *record = &records.items[i];
        const bool has_added = evd_uuid_equal(record->citation->base.id, study) && !record->citation->came_with_project;
        record->is_counted = is_found ? record->import->is_search : has_added;
    }
}

bool evd_found_records_rest_on(struct evd_found_records records, evd_uuid import) {
    for (size_t i = 0; i < records.count; i++) {
        const struct evd_found_record *record = &records.items[i];
        if (record->is_counted) return !record->import->is_search && evd_uuid_equal(record->import->id, import);
    }
    return false;
}

static int by_name(const void *a, const void *b) {
    return evd_text_compare(*(const struct evd_text *)a, *(const struct evd_text *)b);
}

struct evd_texts evd_found_records_sources(struct evd_found_records records, struct evd_arena *arena) {
    struct evd_texts names = {.items = EVD_NEW_ARRAY(arena, struct evd_text, records.count + 1)};
    for (size_t i = 0; i < records.count; i++) {
        bool is_new = records.items[i].is_counted;
        for (size_t at = 0; is_new && at < names.count; at++)
            is_new = !evd_text_equal(names.items[at], records.items[i].import->name);
        if (is_new) names.items[names.count++] = records.items[i].import->name;
    }
    qsort(names.items, names.count, sizeof *names.items, by_name);
    return names;
}
