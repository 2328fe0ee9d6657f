/* List members of records. Edits copy the list, because it may belong to a record that was read. */
#ifndef EVIDENCED_RECORDS_LIST_H
#define EVIDENCED_RECORDS_LIST_H

#include "evidenced/base/arena.h"
#include "evidenced/records/schema.h"

/** Replace the element that `old` points to with *item. A NULL `old` appends; a NULL `item` removes. */
#define EVD_LIST_PUT(arena, list, old, item)                                                                           \
    ((list).items = evd_list_put((arena), (list).items, &(list).count, sizeof *(list).items, (old), (item)))

void *evd_list_put(struct evd_arena *arena, const void *items, size_t *count, size_t item_bytes, const void *old,
                   const void *item);

/**
 * Append a zeroed element, and return it. Unlike EVD_LIST_PUT, it copies the list only when its size doubles, so the
 * list must have begun empty and have grown in no other way. Earlier pointers into it become stale.
 */
#define EVD_LIST_APPEND(arena, list) EVD_ARRAY_APPEND(arena, (list).items, (list).count)
#define EVD_ARRAY_APPEND(arena, items, count)                                                                          \
    ((items) = evd_list_grow((arena), (items), (count), sizeof(typeof(*(items)))), &(items)[(count)++])

void *evd_list_grow(struct evd_arena *arena, void *items, size_t count, size_t item_bytes);

/** A copy of the array, followed by `room` zeroed elements. Never NULL. */
#define EVD_ARRAY_COPY(arena, items, count, room)                                                                      \
    evd_list_copy((arena), (items), (count), (room), sizeof(typeof(*(items))))

void *evd_list_copy(struct evd_arena *arena, const void *items, size_t count, size_t room, size_t item_bytes);

/** The first element whose `member`, an id or a text, equals `key`. NULL if there is none. Borrows. */
#define EVD_LIST_FIND(list, member, key) EVD_ARRAY_FIND((list).items, (list).count, member, key)
#define EVD_ARRAY_FIND(items, count, member, key)                                                                      \
    ((const typeof(*(items)) *)_Generic((items)->member, evd_uuid                                                      \
                                        : evd_list_find_id, struct evd_text                                            \
                                        : evd_list_find_text)((items), (count), sizeof *(items),                       \
                                                              offsetof(typeof(*(items)), member), (key)))

const void *evd_list_find_id(const void *items, size_t count, size_t item_bytes, size_t offset, evd_uuid key);
const void *evd_list_find_text(const void *items, size_t count, size_t item_bytes, size_t offset, struct evd_text key);

bool evd_uuids_contain(struct evd_uuids ids, evd_uuid id);

/** Does `other` hold exactly the ids of `distinct`, in any order? */
bool evd_uuids_match(struct evd_uuids distinct, struct evd_uuids other);

/** Sort in place. */
void evd_uuids_sort(struct evd_uuids ids);

bool evd_texts_contain(struct evd_texts texts, struct evd_text text);

/** Are they the same texts, in the same order? */
bool evd_texts_equal(struct evd_texts a, struct evd_texts b);

/** Sort in place, in byte order. */
void evd_texts_sort(struct evd_texts texts);

/** The texts with `separator` between them, in the arena. */
struct evd_text evd_texts_join(struct evd_texts texts, const char *separator, struct evd_arena *arena);

#endif
