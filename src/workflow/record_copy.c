/*
 * Stamps tell a copy's records from the changed ones. A copy is made from one snapshot, and notes the stamp up to which
 * that snapshot was final (runtime/seal.h). Any later write of a record has a higher stamp. So a walk reads the records
 * above that stamp from its own snapshot, and takes the rest from the copy.
 *
 * For example, a copy is final up to 100, and holds study A at 90 and B at 103. A vote then writes A at 110. The next
 * walk reads A and B from the store, and no other study. A walk whose snapshot lacks B at 103 is older than the copy,
 * and cannot use it.
 */
#include "evidenced/workflow/record_copy.h"

#include "evidenced/base/uuid_map.h"
#include "evidenced/domain/references/retraction.h"
#include "evidenced/records/deep_copy.h"
#include "evidenced/records/digest.h"
#include "evidenced/records/keys.h"
#include "evidenced/records/list.h"
#include "evidenced/runtime/result_cache.h"
#include "evidenced/runtime/seal.h"
#include "evidenced/workflow/change_feed.h"

/* A copy is made again once an eighth of its records, and a few, have changed. */
enum { CHANGED_DIVISOR = 8, FEW_CHANGES = 4, MOST_CHANGED_BYTES = 16 * EVD_MIB };

/* A record with its place in the index. */
struct item {
    struct item *next;
    evd_uuid group, id;
    int64_t added_at, place;
    const void *record; /* reduced; all walks share it */
};

struct copy {
    struct item *first;
    size_t count;
    evd_stamp final;        /* it has every commit up to this stamp */
    struct evd_uuids later; /* its records above that stamp */
};

struct kind {
    const struct evd_type *type;
    enum evd_index_number index, changes;
    /** Sets the item's place. Returns a smaller record, in the arena. */
    const void *(*reduce)(const void *record, struct evd_arena *arena, struct item *ret_item);
};

struct evd_copy_walk {
    struct evd_call *call;
    const struct kind *kind;
    struct evd_arena *arena;
    evd_uuid group; /* not nil: only the items of this one */
    evd_uuid key, id;
    /* From the store. */
    struct evd_batch batch;
    struct evd_cached_part *part; /* NULL unless a copy is being made */
    struct copy *made;
    struct item **end;
    /* From a copy. */
    bool is_copied, is_in_scope;
    const struct item *next;
    const struct item **changed; /* in the order of the index */
    size_t changed_count, changed_at;
    struct evd_uuid_map changed_by_id;
    struct evd_reader_scope scope;
};

/* The kinds. */

/* A report that needs an abstract reads the study again. */
static const void *reduce_study(const void *record, struct evd_arena *arena, struct item *ret_item) {
    struct evd_study *study = evd_arena_copy(arena, record, sizeof *study);
    *ret_item = (struct item){.id = study->base.id, .added_at = study->added_at};
    study->abstract = (struct evd_text){0};
    return study;
}

/*
 * Copies a citation without what reports do not need. The one that added its study keeps its record only if that marks
 * a retraction.
 */
static const void *reduce_citation(const void *record, struct evd_arena *arena, struct item *ret_item) {
    struct evd_citation *citation = evd_arena_copy(arena, record, sizeof *citation);
    *ret_item = (struct item){
        .group = citation->study, .id = citation->base.id, .added_at = citation->added_at, .place = citation->place};
    citation->other_fields.count = 0;
    if (citation->record != NULL && evd_uuid_equal(citation->base.id, citation->study) &&
        !evd_reference_is_retracted(citation->record))
        citation->record = EVD_NEW(arena, struct evd_study_row);
    return citation;
}

static const void *reduce_reading(const void *record, struct evd_arena *arena, struct item *ret_item) {
    struct evd_reading *reading = evd_arena_copy(arena, record, sizeof *reading);
    *ret_item = (struct item){.group = reading->run, .id = reading->base.id, .place = reading->random_key};
    reading->reason = reading->sentence = reading->review_note = (struct evd_text){0};
    return reading;
}

static const struct kind of_readings = {.type = &evd_type_reading,
                                        .index = EVD_INDEX_readings,
                                        .changes = EVD_INDEX_changed_readings,
                                        .reduce = reduce_reading};

static const struct kind kinds[] = {[EVD_COPY_OF_STUDIES] = {.type = &evd_type_study,
                                                             .index = EVD_INDEX_all_studies,
                                                             .changes = EVD_INDEX_changed_studies,
                                                             .reduce = reduce_study},
                                    [EVD_COPY_OF_CITATIONS] = {.type = &evd_type_citation,
                                                               .index = EVD_INDEX_citations_of_study,
                                                               .changes = EVD_INDEX_changed_citations,
                                                               .reduce = reduce_citation}};

static int compare_items(const struct item *a, const struct item *b) {
    const int order = evd_uuid_compare(a->group, b->group);
    if (order != 0) return order;
    if (a->added_at != b->added_at) return a->added_at < b->added_at ? -1 : 1;
    if (a->place != b->place) return a->place < b->place ? -1 : 1;
    return evd_uuid_compare(a->id, b->id);
}

static int compare_pointers(const void *a, const void *b) {
    return compare_items(*(const struct item *const *)a, *(const struct item *const *)b);
}

static struct item *item_new(const struct evd_copy_walk *walk, const void *record, struct evd_arena *arena) {
    struct item *item = EVD_NEW(arena, struct item);
    const void *reduced = walk->kind->reduce(record, evd_call_arena(walk->call), item);
    item->record = evd_deep_copy(walk->kind->type, reduced, arena);
    return item;
}

/* Beginning. */

/* An undo deletes citations, and so does an import that rolls back. Nothing else does. */
static bool deletes_citations(const struct evd_operation *operation) {
    return operation->kind.value == EVD_OPERATION_IMPORT_UNDO ||
           (operation->kind.value == EVD_OPERATION_IMPORT && operation->refusal.size_bytes > 0);
}

/*
 * Stamps show no deleted record, none that a dump or a backup brought back, and none that was written after the clock
 * was set back. So the key changes with each of those. Nil while an operation is deleting citations.
 */
static evd_uuid key_of(const struct evd_copy_walk *walk) {
    struct evd_call *call = walk->call;
    evd_uuid key = evd_made_id(walk->kind->type->name, evd_change_feed_history_read(call).id, walk->group, 0);
    if (walk->kind != &kinds[EVD_COPY_OF_CITATIONS]) return key;
    bool is_undoing = false;
    for (struct evd_batch batch = evd_batch_of(EVD_INDEX_operations); evd_batch_next(call, &batch);)
        for (size_t i = 0; i < batch.count; i++) {
            const struct evd_operation *operation = batch.records[i];
            if (!deletes_citations(operation)) continue;
            is_undoing |= operation->finished_at == 0;
            key = evd_digest_with(key, &evd_type_operation, operation, evd_call_arena(call));
        }
    return is_undoing ? evd_uuid_nil() : key;
}

static size_t most_changes_of(const struct copy *copy) {
    return copy->count / CHANGED_DIVISOR + FEW_CHANGES;
}

/* False if there are too many, or the copy is newer than the snapshot. */
static bool read_changes(struct evd_copy_walk *walk, const struct copy *copy) {
    const size_t most = most_changes_of(copy), held_bytes = walk->arena->held_bytes;
    struct evd_batch batch = evd_batch_after(walk->kind->changes, copy->final);
    walk->changed = EVD_NEW_ARRAY(walk->arena, const struct item *, most);
    evd_uuid_map_init(&walk->changed_by_id, walk->arena, most);
    for (size_t read = 0; evd_batch_next(walk->call, &batch);) {
        read += batch.count; /* other groups' records too, because each walk would read them again */
        if (read > most || walk->arena->held_bytes - held_bytes > MOST_CHANGED_BYTES) {
            evd_reader_scope_end(walk->call, &batch.scope);
            return false;
        }
        for (size_t i = 0; i < batch.count; i++) {
            struct item *item = item_new(walk, batch.records[i], walk->arena);
            if (!evd_uuid_is_nil(walk->group) && !evd_uuid_equal(item->group, walk->group)) continue;
            walk->changed[walk->changed_count++] = item;
            evd_uuid_map_put(&walk->changed_by_id, item->id, item);
        }
    }
    for (size_t i = 0; i < copy->later.count; i++)
        if (evd_uuid_map_get(&walk->changed_by_id, copy->later.items[i]) == NULL) return false;
    qsort((void *)walk->changed, walk->changed_count, sizeof(const struct item *), compare_pointers);
    return true;
}

struct evd_copy_walk *evd_copy_walk_of(struct evd_call *call, struct evd_batch batch, struct evd_arena *arena) {
    struct evd_copy_walk *walk = EVD_NEW(arena, struct evd_copy_walk);
    *walk = (struct evd_copy_walk){.call = call, .arena = arena, .batch = batch};
    return walk;
}

static struct evd_copy_walk *begin(struct evd_call *call, const struct kind *kind, evd_uuid group,
                                   struct evd_arena *arena) {
    struct evd_copy_walk *walk = evd_copy_walk_of(call, evd_batch_of(kind->index), arena);
    walk->kind = kind;
    walk->group = group;
    if (!evd_uuid_is_nil(group)) {
        const struct evd_value equal = {.kind = EVD_VALUE_UUID, .uuid = group};
        walk->batch.scan.equal = evd_arena_copy(arena, &equal, sizeof equal);
        walk->batch.scan.equal_count = 1;
    }
    const evd_stamp final = evd_result_cache_serves_view(call) ? evd_reader_final_stamp(call) : 0;
    if (final != 0) walk->key = key_of(walk);
    if (evd_uuid_is_nil(walk->key)) return walk;
    const struct copy *copy = evd_cached_part_borrow(call, walk->key, arena);
    /* A copy that is final beyond this snapshot may have commits that the snapshot lacks. It stays for later walks. */
    if (copy != NULL && copy->final > final) return walk;
    walk->is_copied = copy != NULL && read_changes(walk, copy);
    if (walk->is_copied) {
        walk->next = copy->first;
    } else {
        walk->part = evd_cached_part_new(call, arena);
        copy = walk->made = EVD_NEW(evd_cached_part_arena(walk->part), struct copy);
        walk->made->final = final;
        walk->end = &walk->made->first;
    }
    walk->id = evd_made_id("copy", walk->key, evd_uuid_nil(), copy->final);
    return walk;
}

struct evd_copy_walk *evd_copy_walk_new(struct evd_call *call, enum evd_copy_kind kind, struct evd_arena *arena) {
    return begin(call, &kinds[kind], evd_uuid_nil(), arena);
}

struct evd_copy_walk *evd_copy_walk_of_readings(struct evd_call *call, evd_uuid run, struct evd_arena *arena) {
    return begin(call, &of_readings, run, arena);
}

evd_uuid evd_copy_walk_id(const struct evd_copy_walk *walk) {
    return walk->id;
}

/* Walking. */

/* The caller gets what later walks will get. */
static struct evd_records add_to_copy(struct evd_copy_walk *walk, struct evd_records batch) {
    const void **records = evd_arena_copy(evd_call_arena(walk->call), batch.items, batch.count * sizeof(void *));
    for (size_t i = 0; i < batch.count; i++) {
        const struct evd_record *record = records[i];
        if (record->stamp > walk->made->final)
            *EVD_LIST_APPEND(evd_cached_part_arena(walk->part), walk->made->later) = record->id;
        *walk->end = item_new(walk, record, evd_cached_part_arena(walk->part));
        records[i] = (*walk->end)->record;
        walk->end = &(*walk->end)->next;
    }
    walk->made->count += batch.count;
    return (struct evd_records){records, batch.count};
}

static bool next_from_store(struct evd_copy_walk *walk, struct evd_records *ret_batch) {
    if (walk->part != NULL && !evd_cached_part_may_grow(walk->part)) {
        evd_arena_done(evd_cached_part_arena(walk->part));
        walk->part = NULL;
    }
    if (!evd_batch_next(walk->call, &walk->batch)) {
        if (walk->part != NULL && walk->made->later.count <= most_changes_of(walk->made))
            evd_cached_part_share(walk->call, walk->key, walk->part, walk->made);
        return false;
    }
    const struct evd_records batch = {walk->batch.records, walk->batch.count};
    *ret_batch = walk->part == NULL ? batch : add_to_copy(walk, batch);
    return true;
}

/* Merges the copy with the changes. NULL at the end. */
static const struct item *take_item(struct evd_copy_walk *walk) {
    while (walk->next != NULL && evd_uuid_map_get(&walk->changed_by_id, walk->next->id) != NULL)
        walk->next = walk->next->next;
    const struct item *kept = walk->next;
    if (walk->changed_at < walk->changed_count &&
        (kept == NULL || compare_items(walk->changed[walk->changed_at], kept) < 0))
        return walk->changed[walk->changed_at++];
    if (kept != NULL) walk->next = kept->next;
    return kept;
}

static bool next_from_copy(struct evd_copy_walk *walk, struct evd_records *ret_batch) {
    struct evd_arena *arena = evd_call_arena(walk->call);
    if (walk->is_in_scope) evd_reader_scope_end(walk->call, &walk->scope);
    const struct item *item = take_item(walk);
    walk->is_in_scope = item != NULL;
    if (item == NULL) return false;
    walk->scope = evd_reader_scope_inherit(walk->call);
    const void **records = EVD_NEW_ARRAY(arena, const void *, EVD_BATCH_RECORDS);
    size_t count = 0;
    for (; item != NULL; item = count < EVD_BATCH_RECORDS ? take_item(walk) : NULL)
        records[count++] = item->record;
    *ret_batch = (struct evd_records){records, count};
    return true;
}

bool evd_copy_walk_next(struct evd_copy_walk *walk, struct evd_records *ret_batch) {
    return walk->is_copied ? next_from_copy(walk, ret_batch) : next_from_store(walk, ret_batch);
}
