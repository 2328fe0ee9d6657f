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

static struct evd_text all_entries(struct change *change, const struct evd_head_page *first) {
    struct evd_text entries = first->heads;
    for (unsigned number = 0; number <= EVD_HEAD_SECOND_PAGE; number++) {
        const struct evd_head_page *page =
            stored(change, &evd_type_head_page, evd_overflow_head_page_id(first->base.id, number));
        if (page != NULL) entries = evd_head_entries_merge(page->heads, entries, &change->arena);
    }
    return entries;
}

/* Without entries, the page is deleted. */
static void write_page(struct change *change, const struct evd_head_page *first, unsigned number,
                       struct evd_text entries) {
    evd_uuid id = evd_overflow_head_page_id(first->base.id, number);
    struct evd_head_page page = {
        .base.stamp = first->base.stamp, .study = first->study, .author = first->author, .heads = entries};
    if (entries.size_bytes > 0)
        add_write(change, &evd_type_head_page, id, &page.base);
    else if (stored(change, &evd_type_head_page, id) != NULL)
        add_write(change, &evd_type_head_page, id, NULL);
}

static void move(struct change *change, struct evd_head_page *first, enum head_layout layout) {
    const struct evd_text entries = all_entries(change, first), none = {0};
    first->heads = none;
    first->overflow_pages = 0;
    for (unsigned number = 0; number < EVD_HEAD_OVERFLOW_PAGES; number++) {
        struct evd_text own = layout == HEAD_LAYOUT_OVERFLOW ? evd_head_entries_for_page(entries, number) : none;
        write_page(change, first, number, own);
        if (own.size_bytes > 0) first->overflow_pages |= INT64_C(1) << number;
    }
    write_page(change, first, EVD_HEAD_SECOND_PAGE, layout == HEAD_LAYOUT_SECOND ? entries : none);
    for (size_t i = 0; layout == HEAD_LAYOUT_SEPARATE && i < evd_head_entries_count(entries); i++)
        write_separate(change, first, evd_head_entries_at(entries, i));
    add_write(change, &evd_type_head_page, first->base.id, layout == HEAD_LAYOUT_SEPARATE ? NULL : &first->base);
}

bool head_layout_change(struct evd_store *store, evd_uuid project, evd_uuid study, evd_uuid author,
                        enum head_layout layout, int64_t deadline_ms) {
    struct change change = {.project = project};
    evd_arena_init(&change.arena, 64 * EVD_MIB);
    change.writes = EVD_NEW_ARRAY(&change.arena, struct evd_write, MOST_WRITES);
    must(evd_txn_open(store, EVD_READ_SNAPSHOT, deadline_ms, &change.arena, &change.txn));
    struct evd_head_page *first = stored(&change, &evd_type_head_page, evd_first_head_page_id(project, study, author));
    if (first != NULL) {
        move(&change, first, layout);
        must(evd_txn_commit(change.txn, change.writes, change.count));
    }
    evd_txn_close(change.txn);
    evd_arena_done(&change.arena);
    return first != NULL;
}
