/*
 * The heads of an author's answers, as a head page stores them: entries of a fixed size, sorted by id.
 *
 * Pure. workflow/answer_heads.h says which page holds a head.
 */
#ifndef EVIDENCED_DOMAIN_HEAD_PAGE_H
#define EVIDENCED_DOMAIN_HEAD_PAGE_H

#include "evidenced/base/sha256.h"
#include "evidenced/records/dictionary.h"

enum {
    EVD_HEAD_DIGEST_BYTES = 16,
    EVD_HEAD_OVERFLOW_PAGES = 32,                   /* a set of them is a uint32_t */
    EVD_HEAD_SECOND_PAGE = EVD_HEAD_OVERFLOW_PAGES, /* its number, after theirs */
};

/* Where an author's answer to one question at one path stands, whichever form changed it last. */
struct evd_answer_head {
    evd_uuid id;
    evd_uuid current_revision;
    evd_uuid pack;                         /* nil: the revision is a record of its own */
    uint8_t digest[EVD_HEAD_DIGEST_BYTES]; /* the start of that revision's digest */
    int64_t revision_seq;
    bool taken_back; /* withdrawn by the author in any form */
    evd_stamp stamp; /* of the record that it was read from */
};

/** The head that a separate record holds. */
struct evd_answer_head evd_answer_head_of(const struct evd_annotation_head *record);

/** The head `id` at a revision that `command_id` writes after `previous`, or first if that is NULL. It has no pack. */
struct evd_answer_head evd_answer_head_next(evd_uuid id, const struct evd_answer_head *previous, evd_uuid command_id,
                                            const struct evd_sha256 *digest);

bool evd_answer_head_has_digest(const struct evd_answer_head *head, const struct evd_sha256 *digest);

/** The number of the overflow page that a head belongs to. */
unsigned evd_head_overflow_page(evd_uuid id);

/** False when the bytes are not whole entries in order. The functions below take only valid entries. */
bool evd_head_entries_are_valid(struct evd_text entries);

size_t evd_head_entries_count(struct evd_text entries);
struct evd_answer_head evd_head_entries_at(struct evd_text entries, size_t at);

/** False when there is no such head. ret_head may be NULL. */
bool evd_head_entries_find(struct evd_text entries, evd_uuid id, struct evd_answer_head *ret_head);

/** The entries of heads with distinct ids, in any order. */
struct evd_text evd_head_entries_of(const struct evd_answer_head *heads, size_t count, struct evd_arena *arena);

/** The entries of both. Where both have a head, that of `newer` stays. */
struct evd_text evd_head_entries_merge(struct evd_text older, struct evd_text newer, struct evd_arena *arena);

/** The entries that belong to one overflow page. Borrows them. */
struct evd_text evd_head_entries_for_page(struct evd_text entries, unsigned number);

/** The entries that belong to none of a set of overflow pages. */
struct evd_text evd_head_entries_without_pages(struct evd_text entries, uint32_t pages, struct evd_arena *arena);

#endif
