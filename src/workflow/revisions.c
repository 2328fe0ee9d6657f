#include "evidenced/workflow/revisions.h"

#include "evidenced/base/uuid_map.h"
#include "evidenced/domain/forms/marks.h"
#include "evidenced/records/bson.h"
#include "evidenced/records/keys.h"
#include "evidenced/runtime/peek.h"
#include "evidenced/runtime/reader.h"
#include "evidenced/runtime/writes.h"

#include <assert.h>

enum {
    /* A pack is read whole, even for one revision. This is the size of the block that the store reads anyway. */
    PACK_BYTES = 4096,
    REVISION_BYTES = 300, /* about what a stored revision takes without its texts */
    PATH_STEP_BYTES = 40, /* likewise */
    PACK_REVISIONS = PACK_BYTES / REVISION_BYTES,
    SEARCH_VERSIONS = 64, /* session versions read in one store call */
    SEARCH_PACKS = 128,
};

/* Reading. */

struct evd_packed_read {
    evd_uuid id;
    const struct evd_revision_pack *pack;
    const struct evd_annotation_revision **slot;
    struct evd_packed_read *next;
};

void evd_revision_want_unpacked(struct evd_call *call, evd_uuid id, const struct evd_annotation_revision **slot) {
    EVD_WANT(call, ANNOTATION_REVISION, id, slot);
}

void evd_revision_want(struct evd_call *call, struct evd_revision_reads *reads, evd_uuid id, evd_uuid pack,
                       const struct evd_annotation_revision **slot) {
    if (evd_uuid_is_nil(pack)) {
        evd_revision_want_unpacked(call, id, slot);
        return;
    }
    struct evd_packed_read *read = EVD_NEW(evd_call_arena(call), struct evd_packed_read);
    *read = (struct evd_packed_read){.id = id, .slot = slot, .next = reads->first};
    reads->first = read;
    *slot = NULL;
    EVD_WANT(call, REVISION_PACK, pack, &read->pack);
}

void evd_revision_want_pinned(struct evd_call *call, struct evd_revision_reads *reads, const struct evd_pin_map *map,
                              const struct evd_pin *pin, const struct evd_annotation_revision **slot) {
    evd_revision_want(call, reads, pin->revision, evd_pin_map_pack(map, pin), slot);
}

/* Only packs, because their size is bounded. */
void evd_revision_packs_prefetch(struct evd_call *call, const struct evd_pin_map *const *maps, size_t count,
                                 size_t most_answers) {
    const struct evd_revision_pack *pack;
    for (size_t i = 0, answers = 0; i < count; i++) {
        struct evd_pins pins;
        if (maps[i] == NULL || !evd_pins_unpack(maps[i]->pins, &pins)) continue;
        answers += pins.count;
        for (size_t at = 0; answers <= most_answers && at < pins.count; at++)
            EVD_WANT(call, REVISION_PACK, evd_pin_map_pack(maps[i], &pins.items[at]), &pack);
    }
    evd_reader_fetch(call);
}

static const struct evd_annotation_revision *find_in(const struct evd_revision_pack *pack, evd_uuid id) {
    for (size_t i = 0; pack != NULL && i < pack->revisions.count; i++)
        if (evd_uuid_equal(pack->revisions.items[i].base.id, id)) return &pack->revisions.items[i];
    return NULL;
}

void evd_revisions_fetch(struct evd_call *call, struct evd_revision_reads *reads) {
    evd_reader_fetch(call);
    for (; reads->first != NULL; reads->first = reads->first->next)
        *reads->first->slot = find_in(reads->first->pack, reads->first->id);
}

/* Searching. */

struct searching {
    bool is_own;
    struct evd_uuid_map found_in; /* maps each revision id to its pack's id, which is nil until it is found */
    size_t missing;
    evd_uuid queued[SEARCH_PACKS];
    size_t queued_count;
};

static void search_queued(struct evd_call *call, struct searching *searching) {
    if (searching->queued_count == 0) return;
    struct evd_arena_mark mark = evd_arena_mark(evd_call_arena(call));
    const void **packs = evd_peek_get(call, EVD_IN_REVISION_PACK, searching->queued, searching->queued_count);
    for (size_t i = 0; i < searching->queued_count; i++) {
        const struct evd_revision_pack *pack = packs[i];
        for (size_t at = 0; pack != NULL && at < pack->revisions.count; at++) {
            evd_uuid *found_in = evd_uuid_map_get(&searching->found_in, pack->revisions.items[at].base.id);
            if (found_in == NULL || !evd_uuid_is_nil(*found_in)) continue;
            *found_in = searching->queued[i];
            searching->missing--;
        }
    }
    searching->queued_count = 0;
    evd_arena_rewind(evd_call_arena(call), mark);
}

static void search_version(struct evd_call *call, struct searching *searching,
                           const struct evd_form_session_version *version) {
    if (evd_uuid_equal(version->author, call->caller) != searching->is_own) return;
    if (version->pack_count > EVD_LIMIT_PINS) return; /* corrupt, which the integrity check reports */
    for (int64_t number = 0; number < version->pack_count && searching->missing > 0; number++) {
        searching->queued[searching->queued_count++] = evd_revision_pack_id(version->base.id, number);
        if (searching->queued_count == SEARCH_PACKS) search_queued(call, searching);
    }
}

static void search_study(struct evd_call *call, struct searching *searching, evd_uuid study) {
    const struct evd_value equal = {.kind = EVD_VALUE_UUID, .uuid = study};
    struct evd_value last_stamp = {.kind = EVD_VALUE_I64};
    struct evd_range range = {.index = evd_index_of(EVD_INDEX_versions_of_study),
                              .project = call->ids.project,
                              .equal = &equal,
                              .equal_count = 1,
                              .descending = true,
                              .limit = SEARCH_VERSIONS};
    for (size_t count = SEARCH_VERSIONS; count == SEARCH_VERSIONS && searching->missing > 0;) {
        struct evd_arena_mark mark = evd_arena_mark(evd_call_arena(call));
        const void **versions = evd_peek_scan(call, &range, &count);
        for (size_t i = 0; i < count; i++) {
            const struct evd_form_session_version *version = versions[i];
            search_version(call, searching, version);
            last_stamp.i64 = (int64_t)version->base.stamp;
            range.after = &last_stamp;
            range.after_id = version->base.id;
        }
        search_queued(call, searching);
        evd_arena_rewind(evd_call_arena(call), mark);
    }
}

const evd_uuid *evd_revisions_search(struct evd_call *call, struct evd_revision_search search) {
    evd_uuid *packs = EVD_NEW_ARRAY(evd_call_arena(call), evd_uuid, search.count);
    if (search.study == NULL || search.count == 0) return packs;
    struct searching searching = {.is_own = search.is_own};
    evd_uuid_map_init(&searching.found_in, evd_call_arena(call), search.count);
    for (size_t i = 0; i < search.count; i++) {
        if (search.revisions[i] != NULL || evd_uuid_is_nil(search.ids[i])) continue;
        if (evd_uuid_map_get(&searching.found_in, search.ids[i]) != NULL) continue; /* a repeated id */
        evd_uuid_map_put(&searching.found_in, search.ids[i], &packs[i]);
        searching.missing++;
    }
    if (searching.missing == 0) return packs;
    search_study(call, &searching, search.study->base.id);
    for (size_t i = 0; i < search.study->aliases.count; i++)
        search_study(call, &searching, search.study->aliases.items[i]);
    struct evd_revision_reads reads = {0};
    for (size_t i = 0; i < search.count; i++) {
        const evd_uuid *found_in = evd_uuid_map_get(&searching.found_in, search.ids[i]);
        if (found_in == NULL || evd_uuid_is_nil(*found_in)) continue;
        packs[i] = *found_in;
        evd_revision_want(call, &reads, search.ids[i], packs[i], &search.revisions[i]);
    }
    evd_revisions_fetch(call, &reads);
    return packs;
}

/* Writing. */

/*
 * The revision's approximate stored size, at least REVISION_BYTES. Only one with lists is encoded to measure it. The
 * others, which are most, are estimated so that they are not encoded twice.
 */
static size_t size_of(const struct evd_annotation_revision *revision, struct evd_arena *arena) {
    const struct evd_answer_value *value = &revision->value;
    if (revision->quotes.count > 0 || value->kind == EVD_ANSWER_TEXTS || value->kind == EVD_ANSWER_POINTS) {
        struct evd_arena_mark mark = evd_arena_mark(arena);
        size_t encoded_bytes = evd_bson_encode(&evd_type_annotation_revision, revision, arena).size_bytes;
        evd_arena_rewind(arena, mark);
        return encoded_bytes > REVISION_BYTES ? encoded_bytes : REVISION_BYTES;
    }
    size_t size_bytes = REVISION_BYTES + revision->question.size_bytes + value->text.size_bytes +
                        revision->notes.size_bytes + evd_marks_size_bytes(revision->marks);
    for (size_t i = 0; i < revision->path.count; i++)
        size_bytes +=
            PATH_STEP_BYTES + revision->path.items[i].question.size_bytes + revision->path.items[i].element.size_bytes;
    return size_bytes;
}

void evd_revision_write_unpacked(struct evd_call *call, struct evd_annotation_revision *revision) {
    EVD_INSERT_RECORD(call, annotation_revision, revision);
}

void evd_revision_writer_flush(struct evd_call *call, struct evd_revision_writer *writer) {
    if (writer->open.revisions.count > 0) EVD_INSERT_RECORD(call, revision_pack, &writer->open);
    writer->open.revisions.count = 0;
    writer->open_bytes = 0;
}

evd_uuid evd_revision_write(struct evd_call *call, struct evd_revision_writer *writer,
                            struct evd_annotation_revision *revision) {
    struct evd_revision_pack *pack = &writer->open;
    size_t size_bytes = size_of(revision, evd_call_arena(call));
    if (size_bytes > PACK_BYTES) {
        evd_revision_write_unpacked(call, revision);
        return evd_uuid_nil();
    }
    if (writer->open_bytes + size_bytes > PACK_BYTES) evd_revision_writer_flush(call, writer);
    if (pack->revisions.items == NULL)
        pack->revisions.items = EVD_NEW_ARRAY(evd_call_arena(call), struct evd_annotation_revision, PACK_REVISIONS);
    if (pack->revisions.count == 0) pack->base.id = evd_revision_pack_id(writer->version, writer->pack_count++);
    assert(pack->revisions.count < PACK_REVISIONS);
    revision->base.version = 1;
    revision->base.stamp = call->stamp;
    pack->revisions.items[pack->revisions.count++] = *revision;
    writer->open_bytes += size_bytes;
    return pack->base.id;
}
