#include "head_layout.h"

#include "evidenced/base/arena.h"
#include "evidenced/base/limits.h"
#include "evidenced/domain/sessions/head_page.h"
#include "evidenced/records/bson.h"
#include "evidenced/records/keys.h"

#include <assert.h>

enum { MOST_WRITES = 2000 };

struct change {
    struct evd_arena arena;
    struct evd_txn *txn;
    evd_uuid project;
    struct evd_write *writes;
    size_t count;
};

static void must(struct evd_store_result result) {
    assert(result.status == EVD_STORE_OK);
}

static struct evd_image image_of(struct change *change, struct evd_key key) {
    struct evd_image image = {0};
    must(evd_txn_get(change->txn, &key, 1, &image));
    return image;
}

static void *stored(struct change *change, const struct evd_type *type, evd_uuid id) {
    struct evd_image image = image_of(change, (struct evd_key){.project = change->project, .id = id, .in = type->in});
    if (image.size_bytes == 0) return NULL;
    void *record = evd_arena_alloc(&change->arena, type->size_bytes);
    return evd_bson_decode(type, image.bson, image.size_bytes, &change->arena, record) == EVD_DECODED ? record : NULL;
}

/* record NULL: delete it. */
static void add_write(struct change *change, const struct evd_type *type, evd_uuid id, struct evd_record *record) {
    struct evd_write write = {.kind = EVD_DELETE, .key = {.project = change->project, .id = id, .in = type->in}};
    write.before = image_of(change, write.key);
    if (record != NULL) {
        write.kind = write.before.size_bytes == 0 ? EVD_INSERT : EVD_REPLACE;
        record->id = id;
        record->project_id = change->project;
        record->version = write.before.version + 1;
        write.after = evd_bson_encode(type, record, &change->arena);
    }
    assert(change->count < MOST_WRITES);
    change->writes[change->count++] = write;
}

static const struct evd_annotation_revision *current_of(struct change *change, const struct evd_answer_head *head) {
    if (evd_uuid_is_nil(head->pack)) return stored(change, &evd_type_annotation_revision, head->current_revision);
    const struct evd_revision_pack *pack = stored(change, &evd_type_revision_pack, head->pack);
    for (size_t i = 0; pack != NULL && i < pack->revisions.count; i++)
        if (evd_uuid_equal(pack->revisions.items[i].base.id, head->current_revision)) return &pack->revisions.items[i];
    return NULL;
}

static void write_separate(struct change *change, const struct evd_head_page *first, struct evd_answer_head head) {
    const struct evd_annotation_revision *revision = current_of(change, &head);
    if (revision == NULL) return; /* a planted bug lost it, which an oracle reports */
    struct evd_annotation_head record = {.base.stamp = first->base.stamp,
                                         .study = first->study,
                                         .scope = evd_name_of(EVD_SCOPE_AUTHOR),
                                         .author = first->author,
                                         .question = revision->question,
                                         .path = {revision->path.items, revision->path.count},
                                         .current_revision = head.current_revision,
                                         .revision_seq = head.revision_seq,
                                         .digest = revision->digest,
                                         .taken_back = head.taken_back,
                                         .pack = head.pack};
    add_write(change, &evd_type_annotation_head, head.id, &record.base);
}

static void separate(struct change *change, const struct evd_head_page *first) {
    struct evd_text entries = first->heads;
    for (unsigned number = 0; number < EVD_HEAD_OVERFLOW_PAGES; number++) {
        evd_uuid id = evd_overflow_head_page_id(first->base.id, number);
        const struct evd_head_page *page = stored(change, &evd_type_head_page, id);
        if (page == NULL) continue;
        entries = evd_head_entries_merge(page->heads, entries, &change->arena);
        add_write(change, &evd_type_head_page, id, NULL);
    }
    for (size_t i = 0; i < evd_head_entries_count(entries); i++)
        write_separate(change, first, evd_head_entries_at(entries, i));
    add_write(change, &evd_type_head_page, first->base.id, NULL);
}

static void overflow(struct change *change, struct evd_head_page *first) {
    for (unsigned number = 0; number < EVD_HEAD_OVERFLOW_PAGES; number++) {
        evd_uuid id = evd_overflow_head_page_id(first->base.id, number);
        struct evd_head_page page = {.base.stamp = first->base.stamp,
                                     .study = first->study,
                                     .author = first->author,
                                     .heads = evd_head_entries_for_page(first->heads, number)};
        if (page.heads.size_bytes == 0) continue;
        const struct evd_head_page *before = stored(change, &evd_type_head_page, id);
        if (before != NULL) page.heads = evd_head_entries_merge(before->heads, page.heads, &change->arena);
        add_write(change, &evd_type_head_page, id, &page.base);
        first->overflow_pages |= INT64_C(1) << number;
    }
    first->heads = (struct evd_text){0};
    add_write(change, &evd_type_head_page, first->base.id, &first->base);
}

bool head_layout_change(struct evd_store *store, evd_uuid project, evd_uuid study, evd_uuid author,
                        enum head_layout layout, int64_t deadline_ms) {
    struct change change = {.project = project};
    evd_arena_init(&change.arena, 64 * EVD_MIB);
    change.writes = EVD_NEW_ARRAY(&change.arena, struct evd_write, MOST_WRITES);
    must(evd_txn_open(store, EVD_READ_SNAPSHOT, deadline_ms, &change.arena, &change.txn));
    struct evd_head_page *first = stored(&change, &evd_type_head_page, evd_first_head_page_id(project, study, author));
    if (first != NULL) {
        if (layout == HEAD_LAYOUT_SEPARATE)
            separate(&change, first);
        else
            overflow(&change, first);
        must(evd_txn_commit(change.txn, change.writes, change.count));
    }
    evd_txn_close(change.txn);
    evd_arena_done(&change.arena);
    return first != NULL;
}
