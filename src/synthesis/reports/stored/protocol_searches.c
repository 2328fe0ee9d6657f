/* The searches: those of imports, of external steps, and those that were only stated. */
#include "evidenced/base/buffer.h"
#include "evidenced/domain/flow/flow.h"
#include "evidenced/domain/protocol/protocol.h"
#include "evidenced/workflow/study_sources.h"
#include "synthesis/reports/stored/protocol_parts.h"

#include <stdlib.h>

enum { EXPECTED_STEPS = 16 };

static struct evd_protocol_search item_of(const struct evd_protocol_reading *reading, evd_uuid id,
                                          enum evd_search_origin origin, int64_t recorded_at) {
    const struct evd_protocol_entry *entry = evd_uuid_map_get(&reading->entries, id);
    bool is_described = entry != NULL && entry->search != NULL;
    return (struct evd_protocol_search){.id = id,
                                        .version = entry == NULL ? 0 : entry->seq,
                                        .origin = evd_name_of(origin),
                                        .details = is_described ? entry->search
                                                                : EVD_NEW(reading->kept, struct evd_search_details),
                                        .recorded_at = recorded_at};
}

static void set_source(const struct evd_protocol_reading *reading, struct evd_protocol_search *item,
                       struct evd_text name, struct evd_name type) {
    item->source = evd_text_copy_if_any(reading->kept, evd_text_trim(name));
    item->source_type = evd_name_of(type.value == 0 ? EVD_FROM_DATABASE : type.value);
}

static struct evd_protocol_search import_item(const struct evd_protocol_reading *reading,
                                              const struct evd_source_import *import) {
    struct evd_protocol_search item = item_of(reading, import->id, EVD_SEARCH_OF_IMPORT, import->requested_at);
    set_source(reading, &item, import->is_named ? import->name : (struct evd_text){0}, import->type);
    item.imports = (struct evd_uuids){evd_arena_copy(reading->kept, &item.id, sizeof item.id), 1};
    return item;
}

/* A repeated file is part of the search that first brought it, so the details that were entered for it are kept. */
static void add_import(const struct evd_protocol_reading *reading, const struct evd_source_import *import,
                       struct evd_buffer *items) {
    const struct evd_protocol_search item = import_item(reading, import);
    struct evd_protocol_search *listed = (struct evd_protocol_search *)items->bytes;
    for (size_t i = 0; !evd_uuid_is_nil(import->repeats) && i < items->size_bytes / sizeof item; i++) {
        if (!evd_uuid_equal(listed[i].imports.items[0], import->repeats)) continue;
        evd_searches_join_two(&listed[i], &item, reading->kept);
        return;
    }
    evd_buffer_add(items, &item, sizeof item);
}

static bool is_imported_again(const struct evd_source_imports *imports, const struct evd_source_import *import) {
    for (const struct evd_source_import *later = import + 1; later < imports->items + imports->count; later++)
        if (later->is_search && evd_text_equal(later->name, import->name)) return true;
    return false;
}

/* An undone import is listed while the flow counts a study that the undo kept, unless a later import replaces it. */
static bool is_listed(const struct evd_protocol_reading *reading, struct evd_source_imports *imports,
                      const struct evd_source_import *import) {
    if (import->is_search || !evd_uuid_is_nil(import->repeats)) return true;
    if (import->kept_by == NULL || import->type.value == EVD_FROM_UPDATE || is_imported_again(imports, import))
        return false;
    return evd_undone_import_counts(reading->call, imports, import, reading->kept);
}

static void read_imports(struct evd_protocol_reading *reading, struct evd_buffer *items) {
    const struct evd_reader_scope scope = evd_reader_scope_begin(reading->call);
    struct evd_source_imports *imports = evd_source_imports_read_at(reading->call, reading->cut, reading->kept);
    evd_protocol_count(reading, imports->count);
    for (size_t i = 1; i < imports->count; i++)
        if (is_listed(reading, imports, &imports->items[i])) add_import(reading, &imports->items[i], items);
    evd_reader_scope_end(reading->call, &scope);
}

static int compare_stamps(const void *left, const void *right) {
    const struct evd_record *const *a = left, *const *b = right;
    return ((*a)->stamp > (*b)->stamp) - ((*a)->stamp < (*b)->stamp);
}

/* A step and its corrections are one item, with the id of the first and the source of the last. */
static void read_steps(struct evd_protocol_reading *reading, struct evd_buffer *items) {
    struct evd_arena *arena = evd_call_arena(reading->call);
    const struct evd_external_step *const *found;
    const struct evd_scan scan = {.index = EVD_INDEX_external_steps, .limit = EVD_LIMIT_PAGE_DEFAULT};
    size_t count = evd_reader_scan_all(reading->call, scan, &found), first_count = 0;
    if (count == 0) return;
    const struct evd_external_step **steps = evd_arena_copy(arena, found, count * sizeof(void *));
    struct evd_protocol_search *firsts = EVD_NEW_ARRAY(arena, struct evd_protocol_search, count);
    struct evd_uuid_map by_step;
    qsort(steps, count, sizeof(void *), compare_stamps);
    evd_uuid_map_init(&by_step, arena, EXPECTED_STEPS);
    for (size_t i = 0; i < count && steps[i]->base.stamp <= reading->cut; i++) {
        const struct evd_external_step *step = steps[i];
        struct evd_protocol_search *item = evd_uuid_map_get(&by_step, step->supersedes);
        if (item == NULL) {
            item = &firsts[first_count++];
            *item = item_of(reading, step->base.id, EVD_SEARCH_OF_STEP, step->at);
        }
        evd_uuid_map_put(&by_step, step->base.id, item);
        set_source(reading, item, evd_step_has_search(step) ? step->source : (struct evd_text){0}, step->source_type);
    }
    for (size_t i = 0; i < first_count; i++)
        if (firsts[i].source.size_bytes > 0) evd_buffer_add(items, &firsts[i], sizeof *firsts);
}

static void read_stated(struct evd_protocol_reading *reading, struct evd_buffer *items) {
    struct evd_call *call = reading->call;
    size_t count = reading->head == NULL ? 0 : reading->head->subjects.count;
    const struct evd_protocol_entry **firsts =
        EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_protocol_entry *, count);
    for (size_t i = 0; i < count; i++) {
        const struct evd_protocol_entry *entry =
            evd_uuid_map_get(&reading->entries, reading->head->subjects.items[i].id);
        if (entry != NULL && entry->source.size_bytes > 0)
            EVD_WANT(call, PROTOCOL_ENTRY, evd_protocol_entry_id(call->ids.project, entry->subject, 1), &firsts[i]);
    }
    evd_reader_fetch(call);
    for (size_t i = 0; i < count; i++) {
        if (firsts[i] == NULL) continue;
        const struct evd_protocol_entry *entry = evd_uuid_map_get(&reading->entries, firsts[i]->subject);
        struct evd_protocol_search item = item_of(reading, entry->subject, EVD_SEARCH_STATED, firsts[i]->at);
        set_source(reading, &item, entry->source, entry->source_type);
        evd_buffer_add(items, &item, sizeof item);
    }
}

/* Searches of one millisecond stay in the order in which they were read, which is that of their recording. */
static int compare_times(const void *left, const void *right) {
    const struct evd_protocol_search *const *a = left, *const *b = right;
    if ((*a)->recorded_at != (*b)->recorded_at) return (*a)->recorded_at < (*b)->recorded_at ? -1 : 1;
    return (*a > *b) - (*a < *b);
}

static struct evd_protocol_search *oldest_first(const struct evd_protocol_search *items, size_t count,
                                                struct evd_arena *arena) {
    const struct evd_protocol_search **order = EVD_NEW_ARRAY(arena, const struct evd_protocol_search *, count);
    struct evd_protocol_search *sorted = EVD_NEW_ARRAY(arena, struct evd_protocol_search, count);
    for (size_t i = 0; i < count; i++)
        order[i] = &items[i];
    qsort(order, count, sizeof(void *), compare_times);
    for (size_t i = 0; i < count; i++)
        sorted[i] = *order[i];
    return sorted;
}

void evd_protocol_read_searches(struct evd_protocol_reading *reading) {
    struct evd_buffer found;
    evd_buffer_init(&found, reading->kept, EVD_KIB);
    read_imports(reading, &found);
    read_steps(reading, &found);
    read_stated(reading, &found);
    size_t count = found.size_bytes / sizeof(struct evd_protocol_search);
    struct evd_protocol_search *items = oldest_first((struct evd_protocol_search *)found.bytes, count, reading->kept);
    count = evd_searches_join(items, count, reading->kept);
    size_t unlisted = count > EVD_LIMIT_SEARCHES ? count - EVD_LIMIT_SEARCHES : 0;
    reading->protocol.searches.items = items + unlisted;
    reading->protocol.searches.count = count - unlisted;
    reading->protocol.unlisted_searches = (int64_t)unlisted;
}
