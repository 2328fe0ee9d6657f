#include "synthesis/reports/reader/record_copy.h"

#include "evidenced/domain/references/retraction.h"
#include "evidenced/records/bson.h"
#include "evidenced/records/keys.h"
#include "evidenced/runtime/copy.h"
#include "evidenced/runtime/result_cache.h"
#include "evidenced/runtime/watermark.h"
#include "export/stream/cut.h"
#include "synthesis/reports/reader/summaries.h"

#include <assert.h>

/* A copy is made again once an eighth of its records, and a few, have changed. */
enum { CHANGED_DIVISOR = 8, FEW_CHANGES = 4, MOST_CHANGED_BYTES = 16 * EVD_MIB, EXPECTED_DECISIONS = 16384 };

/* A record with its place in the index. */
struct item {
    struct item *next;
    evd_uuid group, id;
    int64_t added_at, place;
    struct evd_image image;
};

struct copy {
    struct item *first;
    size_t count;
    evd_stamp sealed; /* it has every commit up to this stamp, */
    evd_stamp newest; /* and none after this one */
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

/* Replaces *record by its reduced form. */
static struct item *item_new(const struct evd_copy_walk *walk, const void **record, struct evd_arena *arena) {
    struct evd_arena *scratch = evd_call_arena(walk->call);
    struct item *item = EVD_NEW(arena, struct item);
    *record = walk->kind->reduce(*record, scratch, item);
    const struct evd_arena_mark mark = evd_arena_mark(scratch);
    item->image = evd_bson_encode(walk->kind->type, *record, scratch);
    item->image.bson = evd_arena_copy(arena, item->image.bson, item->image.size_bytes);
    evd_arena_rewind(scratch, mark);
    return item;
}

/* Beginning. */

/* A watermark that is lower was set under a wrong date, and new stamps may be below it. */
static bool has_sealed_present(const struct evd_call *call, const struct evd_report *report) {
    return evd_result_cache_serves(call) && call->cut.is_sealed && report->request.stamp == call->cut.stamp &&
           evd_call_argument(call, &evd_parameter_as_of).count == 0 &&
           evd_watermark_get(call->runtime, call->now_ms) >= call->cut.stamp;
}

/* An undo deletes citations, and so does an import that rolls back. Nothing else does. */
static bool deletes_citations(const struct evd_operation *operation) {
    return operation->kind.value == EVD_OPERATION_IMPORT_UNDO ||
           (operation->kind.value == EVD_OPERATION_IMPORT && operation->refusal.size_bytes > 0);
}

/*
 * Stamps show neither a deleted record nor one that a dump brought back, so the key changes with each load, and with
 * each operation that deletes citations. Nil while one is running.
 */
static evd_uuid key_of(struct evd_call *call, enum evd_copy_kind kind) {
    const struct evd_known_project *project;
    EVD_WANT(call, KNOWN_PROJECT, call->ids.project, &project);
    evd_reader_fetch(call);
    if (project == NULL) return evd_uuid_nil();
    evd_uuid key = evd_made_id(kinds[kind].type->name, call->ids.project, evd_uuid_nil(), (uint64_t)project->loaded_at);
    if (kind == EVD_COPY_OF_STUDIES) return key;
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

/* False if there are too many. */
static bool read_changes(struct evd_copy_walk *walk, const struct copy *copy) {
    const size_t most = copy->count / CHANGED_DIVISOR + FEW_CHANGES, held_bytes = walk->arena->held_bytes;
    struct evd_batch batch = evd_batch_after(walk->kind->changes, copy->sealed);
    walk->changed = EVD_NEW_ARRAY(walk->arena, const struct item *, most);
    evd_uuid_map_init(&walk->changed_by_id, walk->arena, most);
    while (evd_batch_next(walk->call, &batch)) {
        if (walk->changed_count + batch.count > most || walk->arena->held_bytes - held_bytes > MOST_CHANGED_BYTES) {
            evd_reader_scope_end(walk->call, &batch.scope);
            return false;
        }
        for (size_t i = 0; i < batch.count; i++) {
            const void *record = batch.records[i];
            struct item *item = item_new(walk, &record, walk->arena);
            walk->changed[walk->changed_count++] = item;
            evd_uuid_map_put(&walk->changed_by_id, item->id, item);
        }
    }
    qsort((void *)walk->changed, walk->changed_count, sizeof(const struct item *), compare_pointers);
    return true;
}

struct evd_copy_walk *evd_copy_walk_of(struct evd_call *call, const struct evd_report *report, struct evd_batch batch) {
    struct evd_copy_walk *walk = EVD_NEW(report->totals, struct evd_copy_walk);
    *walk = (struct evd_copy_walk){.call = call, .arena = report->totals, .batch = batch};
    return walk;
}

struct evd_copy_walk *evd_copy_walk_new(struct evd_call *call, const struct evd_report *report,
                                        enum evd_copy_kind kind) {
    struct evd_copy_walk *walk = evd_copy_walk_of(call, report, evd_batch_of(kinds[kind].index));
    walk->kind = &kinds[kind];
    if (has_sealed_present(call, report)) walk->key = key_of(call, kind);
    if (evd_uuid_is_nil(walk->key)) return walk;
    const struct copy *copy = evd_cached_part_borrow(call, walk->key, walk->arena);
    /* A later one may have commits that this snapshot lacks, or a seal that was made under a wrong date. */
    const bool is_earlier = copy != NULL && copy->newest <= call->cut.stamp && copy->sealed <= call->cut.stamp;
    walk->is_copied = is_earlier && read_changes(walk, copy);
    if (walk->is_copied) {
        walk->next = copy->first;
    } else {
        walk->part = evd_cached_part_new(call, walk->arena);
        copy = walk->made = EVD_NEW(evd_cached_part_arena(walk->part), struct copy);
        walk->made->sealed = call->cut.stamp;
        walk->end = &walk->made->first;
    }
    walk->id = evd_made_id("copy", walk->key, evd_uuid_nil(), copy->sealed);
    return walk;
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
        if (record->stamp > walk->made->newest) walk->made->newest = record->stamp;
        *walk->end = item_new(walk, &records[i], evd_cached_part_arena(walk->part));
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
        if (walk->part != NULL) evd_cached_part_share(walk->call, walk->key, walk->part, walk->made);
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
    for (; item != NULL; item = count < EVD_BATCH_RECORDS ? take_item(walk) : NULL) {
        void *record = evd_arena_alloc(arena, walk->kind->type->size_bytes);
        const enum evd_decoded decoded =
            evd_bson_decode(walk->kind->type, item->image.bson, item->image.size_bytes, arena, record);
        assert(decoded != EVD_DECODED_CORRUPT);
        records[count++] = record;
    }
    *ret_batch = (struct evd_records){records, count};
    return true;
}

bool evd_copy_walk_next(struct evd_copy_walk *walk, struct evd_records *ret_batch) {
    return walk->is_copied ? next_from_copy(walk, ret_batch) : next_from_store(walk, ret_batch);
}

/* Decisions. */

struct evd_decision_copy {
    struct evd_call *call;
    evd_uuid id;
    const struct evd_uuid_map *kept; /* struct evd_image by id; NULL after a miss */
    struct evd_cached_part *part;    /* NULL unless the copy is being made */
    struct evd_uuid_map *made;
};

struct evd_decision_copy *evd_decision_copy_new(struct evd_call *call, const struct evd_report *report, evd_uuid copy) {
    struct evd_decision_copy *decisions = EVD_NEW(report->totals, struct evd_decision_copy);
    *decisions = (struct evd_decision_copy){.call = call, .id = evd_made_id("decisions", copy, evd_uuid_nil(), 0)};
    if (evd_uuid_is_nil(copy)) return decisions;
    decisions->kept = evd_cached_part_borrow(call, decisions->id, report->totals);
    if (decisions->kept != NULL) return decisions;
    decisions->part = evd_cached_part_new(call, report->totals);
    struct evd_arena *arena = evd_cached_part_arena(decisions->part);
    decisions->made = EVD_NEW(arena, struct evd_uuid_map);
    evd_uuid_map_init(decisions->made, arena, EXPECTED_DECISIONS);
    return decisions;
}

void evd_decision_copy_want(struct evd_decision_copy *copy, evd_uuid id, const struct evd_decision **slot) {
    const struct evd_image *image = copy->kept == NULL ? NULL : evd_uuid_map_get(copy->kept, id);
    if (image != NULL) evd_reader_offer(copy->call, EVD_IN_DECISION, id, *image);
    EVD_WANT(copy->call, DECISION, id, slot);
}

/* A copy that is cut short is still of use. */
void evd_decision_copy_add(struct evd_decision_copy *copy, const struct evd_decision *decision) {
    if (copy->part == NULL || !evd_cached_part_may_grow(copy->part) ||
        !evd_reader_has(copy->call, EVD_IN_DECISION, decision->base.id))
        return;
    struct evd_image image = evd_reader_image(copy->call, EVD_IN_DECISION, decision->base.id);
    image.bson = evd_arena_copy(copy->made->arena, image.bson, image.size_bytes);
    evd_uuid_map_put(copy->made, decision->base.id, evd_arena_copy(copy->made->arena, &image, sizeof image));
}

void evd_decision_copy_finish(struct evd_decision_copy *copy) {
    if (copy->part != NULL) evd_cached_part_share(copy->call, copy->id, copy->part, copy->made);
}
