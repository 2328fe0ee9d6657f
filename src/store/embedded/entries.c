/* Extracts a document's index entries, by following each index's paths through its BSON. */
#include "internal.h"

#include <bson/bson.h>

enum { FIRST_BYTES = 4096, FIRST_ENTRIES = 32, LISTED_MEMBERS = 48 };

/* Caches the first top-level members of a document. Every index path starts at one, and skipping BSON members is
 * slow. */
struct top_members {
    size_t count;
    struct {
        bson_iter_t at;
        struct evd_text name;
    } items[LISTED_MEMBERS];
    bson_iter_t rest; /* continues after the cached members */
};

struct extraction {
    struct evd_entries *entries;
    const struct evd_index *index;
    const struct evd_key *key;
    const struct top_members *top;
    int array_path; /* the one path that passed through an array; −1: none yet */
    uint8_t *bytes; /* the entry being built */
};

static bool reserve(struct evd_entries *entries, size_t size_bytes) {
    if (entries->size_bytes + size_bytes > entries->capacity_bytes) {
        size_t wanted = entries->capacity_bytes == 0 ? FIRST_BYTES : 2 * entries->capacity_bytes;
        uint8_t *grown = realloc(entries->bytes, wanted);
        if (grown == NULL) return false;
        entries->bytes = grown;
        entries->capacity_bytes = wanted;
    }
    if (entries->count == entries->capacity) {
        size_t wanted = entries->capacity == 0 ? FIRST_ENTRIES : 2 * entries->capacity;
        struct evd_entry *grown = realloc(entries->entries, wanted * sizeof *grown);
        if (grown == NULL) return false;
        entries->entries = grown;
        entries->capacity = wanted;
    }
    return true;
}
static_assert((int)FIRST_BYTES >= (int)EVD_INDEX_KEY_BYTES, "doubling once always makes room for a key");

static enum evd_entries_status entry_add(struct extraction *x, size_t used_bytes) {
    struct evd_entries *entries = x->entries;
    memcpy(x->bytes + used_bytes, x->key->id.bytes, 16);
    used_bytes += 16;
    if (!reserve(entries, used_bytes)) return EVD_ENTRIES_NO_MEMORY;
    memcpy(entries->bytes + entries->size_bytes, x->bytes, used_bytes);
    entries->entries[entries->count++] = (struct evd_entry){entries->size_bytes, (uint32_t)used_bytes};
    entries->size_bytes += used_bytes;
    return EVD_ENTRIES_OK;
}

static bool value_read(const bson_iter_t *at, struct evd_value *ret_value) {
    uint32_t size_bytes;
    const uint8_t *binary;
    bson_subtype_t subtype;
    bson_type_t type = bson_iter_type(at);
    if (type == BSON_TYPE_UTF8) {
        const char *text = bson_iter_utf8(at, &size_bytes);
        *ret_value = (struct evd_value){.kind = EVD_VALUE_TEXT, .text = {text, size_bytes}};
    } else if (type == BSON_TYPE_INT32 || type == BSON_TYPE_INT64) {
        *ret_value = (struct evd_value){.kind = EVD_VALUE_I64, .i64 = bson_iter_as_int64(at)};
    } else if (type == BSON_TYPE_DATE_TIME) {
        *ret_value = (struct evd_value){.kind = EVD_VALUE_TIME, .i64 = bson_iter_date_time(at)};
    } else if (type == BSON_TYPE_BOOL) {
        *ret_value = (struct evd_value){.kind = EVD_VALUE_BOOL, .boolean = bson_iter_bool(at)};
    } else if (type == BSON_TYPE_BINARY) {
        bson_iter_binary(at, &subtype, &size_bytes, &binary);
        if (subtype != BSON_SUBTYPE_UUID || size_bytes != 16) return false;
        ret_value->kind = EVD_VALUE_UUID;
        memcpy(ret_value->uuid.bytes, binary, 16);
    } else {
        return false;
    }
    return true;
}

static enum evd_entries_status walk(struct extraction *x, bson_iter_t *members, const char *path, int number,
                                    size_t used_bytes);
static enum evd_entries_status walk_from_top(struct extraction *x, int number, size_t used_bytes);

/* Adds the value of path `number` to the entry. Then continues with the next path, or stores the completed entry. */
static enum evd_entries_status value_take(struct extraction *x, const bson_iter_t *at, int number, size_t used_bytes) {
    struct evd_value value;
    if (!value_read(at, &value)) return EVD_ENTRIES_OK;
    used_bytes += evd_index_value_encode(&value, x->bytes + used_bytes);
    if (++number == x->index->path_count) return entry_add(x, used_bytes);
    return walk_from_top(x, number, used_bytes);
}

/* Follows a path at this element. `rest` is the remainder of the path, or NULL if it ends here. */
static enum evd_entries_status node_take(struct extraction *x, const bson_iter_t *at, const char *rest, int number,
                                         size_t used_bytes) {
    bson_iter_t members;
    if (rest == NULL) return value_take(x, at, number, used_bytes);
    if (!BSON_ITER_HOLDS_DOCUMENT(at)) return EVD_ENTRIES_OK;
    if (!bson_iter_recurse(at, &members)) return EVD_ENTRIES_MALFORMED;
    return walk(x, &members, rest, number, used_bytes);
}

static enum evd_entries_status array_take(struct extraction *x, const bson_iter_t *at, const char *rest, int number,
                                          size_t used_bytes) {
    bson_iter_t elements;
    if (x->array_path >= 0 && x->array_path != number) return EVD_ENTRIES_MALFORMED;
    x->array_path = number;
    if (!bson_iter_recurse(at, &elements)) return EVD_ENTRIES_MALFORMED;
    while (bson_iter_next(&elements)) {
        enum evd_entries_status status = node_take(x, &elements, rest, number, used_bytes);
        if (status != EVD_ENTRIES_OK) return status;
    }
    return elements.err_off == 0 ? EVD_ENTRIES_OK : EVD_ENTRIES_MALFORMED;
}

/* Follows a path into a member. `behind_name` is the rest of the path after the member's name. */
static enum evd_entries_status member_take(struct extraction *x, const bson_iter_t *at, const char *behind_name,
                                           int number, size_t used_bytes) {
    const char *rest = *behind_name == '\0' ? NULL : behind_name + 1;
    return BSON_ITER_HOLDS_ARRAY(at) ? array_take(x, at, rest, number, used_bytes)
                                     : node_take(x, at, rest, number, used_bytes);
}

static enum evd_entries_status walk(struct extraction *x, bson_iter_t *members, const char *path, int number,
                                    size_t used_bytes) {
    size_t name_bytes = strcspn(path, ".");
    while (bson_iter_next(members)) {
        const char *name = bson_iter_key(members);
        if (bson_iter_key_len(members) != name_bytes || memcmp(name, path, name_bytes) != 0) continue;
        return member_take(x, members, path + name_bytes, number, used_bytes);
    }
    return members->err_off == 0 ? EVD_ENTRIES_OK : EVD_ENTRIES_MALFORMED;
}

static enum evd_entries_status walk_from_top(struct extraction *x, int number, size_t used_bytes) {
    const struct top_members *top = x->top;
    const char *path = x->index->paths[number];
    size_t name_bytes = strcspn(path, ".");
    for (size_t i = 0; i < top->count; i++)
        if (top->items[i].name.size_bytes == name_bytes && memcmp(top->items[i].name.bytes, path, name_bytes) == 0)
            return member_take(x, &top->items[i].at, path + name_bytes, number, used_bytes);
    if (top->count < LISTED_MEMBERS) return top->rest.err_off == 0 ? EVD_ENTRIES_OK : EVD_ENTRIES_MALFORMED;
    bson_iter_t rest = top->rest;
    return walk(x, &rest, path, number, used_bytes);
}

static bool top_members_list(const bson_t *document, struct top_members *top) {
    if (!bson_iter_init(&top->rest, document)) return false;
    for (top->count = 0; top->count < LISTED_MEMBERS && bson_iter_next(&top->rest); top->count++) {
        top->items[top->count].name = (struct evd_text){bson_iter_key(&top->rest), bson_iter_key_len(&top->rest)};
        top->items[top->count].at = top->rest;
    }
    return true;
}

static int entry_compare(const uint8_t *a, size_t a_bytes, const uint8_t *b, size_t b_bytes) {
    int order = memcmp(a, b, a_bytes < b_bytes ? a_bytes : b_bytes);
    return order != 0 ? order : (a_bytes > b_bytes) - (a_bytes < b_bytes);
}

static int entry_order(const void *a, const void *b, void *bytes) {
    const struct evd_entry *left = a, *right = b;
    const uint8_t *base = bytes;
    return entry_compare(base + left->offset, left->size_bytes, base + right->offset, right->size_bytes);
}

static void sort_and_merge(struct evd_entries *entries) {
    size_t kept = 0;
    if (entries->count < 2) return;
    qsort_r(entries->entries, entries->count, sizeof *entries->entries, entry_order, entries->bytes);
    for (size_t i = 1; i < entries->count; i++)
        if (entry_order(&entries->entries[kept], &entries->entries[i], entries->bytes) != 0)
            entries->entries[++kept] = entries->entries[i];
    entries->count = kept + 1;
}

enum evd_entries_status evd_entries_collect(struct evd_entries *entries, const struct evd_catalogue *catalogue,
                                            const struct evd_key *key, const struct evd_image *image) {
    uint8_t bytes[EVD_INDEX_KEY_BYTES];
    bson_t document;
    struct top_members top;
    bool is_listed = false; /* most collections have no index */
    entries->size_bytes = 0;
    entries->count = 0;
    if (image->size_bytes == 0) return EVD_ENTRIES_OK;
    if (!bson_init_static(&document, image->bson, image->size_bytes)) return EVD_ENTRIES_MALFORMED;
    for (size_t i = 0; i < catalogue->index_count; i++) {
        const struct evd_index *index = &catalogue->indexes[i];
        if (index->on != key->in) continue;
        if (!is_listed && !top_members_list(&document, &top)) return EVD_ENTRIES_MALFORMED;
        is_listed = true;
        struct extraction x = {
            .entries = entries, .index = index, .key = key, .top = &top, .array_path = -1, .bytes = bytes};
        size_t used_bytes = evd_index_head_encode(index->number, key->project, x.bytes);
        enum evd_entries_status status = walk_from_top(&x, 0, used_bytes);
        if (status != EVD_ENTRIES_OK) return status;
    }
    sort_and_merge(entries);
    return EVD_ENTRIES_OK;
}

enum evd_entries_status evd_entries_of_index(struct evd_entries *entries, const struct evd_index *index,
                                             const struct evd_key *key, const char *document, size_t size_bytes) {
    struct evd_image image;
    if (!evd_document_image((const uint8_t *)document, size_bytes, &image)) return EVD_ENTRIES_MALFORMED;
    return evd_entries_collect(entries, &(struct evd_catalogue){.indexes = index, .index_count = 1}, key, &image);
}

typedef void entry_visitor(void *self, const uint8_t *key, size_t size_bytes);

static void visit(const struct evd_entries *entries, size_t at, entry_visitor *visitor, void *self) {
    visitor(self, entries->bytes + entries->entries[at].offset, entries->entries[at].size_bytes);
}

static int entries_order(const struct evd_entries *one, size_t at, const struct evd_entries *other, size_t other_at) {
    const struct evd_entry *left = &one->entries[at], *right = &other->entries[other_at];
    return entry_compare(one->bytes + left->offset, left->size_bytes, other->bytes + right->offset, right->size_bytes);
}

void evd_entries_difference(const struct evd_entries *before, const struct evd_entries *after,
                            void (*drop)(void *self, const uint8_t *key, size_t size_bytes),
                            void (*add)(void *self, const uint8_t *key, size_t size_bytes), void *self) {
    size_t b = 0, a = 0;
    while (b < before->count && a < after->count) {
        int order = entries_order(before, b, after, a);
        if (order < 0) visit(before, b, drop, self);
        if (order > 0) visit(after, a, add, self);
        b += order <= 0;
        a += order >= 0;
    }
    for (; b < before->count; b++)
        visit(before, b, drop, self);
    for (; a < after->count; a++)
        visit(after, a, add, self);
}

void evd_entries_done(struct evd_entries *entries) {
    free(entries->bytes);
    free(entries->entries);
    *entries = (struct evd_entries){0};
}
