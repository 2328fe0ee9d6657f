/*
 * Reading and writing the heads of reviewers' answers. (The head of a gold answer is a record of its own.)
 *
 * An author's heads on a study are stored together, because a record costs the store much more than its bytes do. A
 * head is sought in three places, and the first that has it is right:
 *
 *   1. The first page holds the heads that were written last, at most EVD_LIMIT_FIRST_PAGE_HEADS. Every change of a
 *      head writes this page, so two changes by one author on one study always conflict.
 *   2. The second page, which is read with the first, and takes all its heads when it is too full. Once the second is
 *      too full as well, 32 overflow pages replace it, among which a head's id chooses. From then on the first page
 *      passes heads only to the pages of those that it has just gained, so a Save of one answer writes two pages at
 * most.
 *   3. A separate record, as releases before 0.6.0 wrote it. Writing such a head deletes that record.
 */
#ifndef EVIDENCED_WORKFLOW_ANSWER_HEADS_H
#define EVIDENCED_WORKFLOW_ANSWER_HEADS_H

#include "evidenced/base/uuid_map.h"
#include "evidenced/domain/sessions/head_page.h"
#include "evidenced/runtime/call.h"

/* The heads that an attempt works with, of any authors and studies. Starts zeroed. */
struct evd_answer_heads {
    bool tolerates_damage; /* a head in a damaged or lost page reads as missing; false: the attempt ends as corrupt */
    struct evd_uuid_map by_page_id;
    struct evd_author_heads *first;
};

/** One author's heads on one study, the same for each call with these ids. Names two pages, as EVD_WANT does. */
struct evd_author_heads *evd_author_heads_want(struct evd_call *call, struct evd_answer_heads *heads, evd_uuid study,
                                               evd_uuid author);

/** The same for a study on which nobody has answered yet. Nothing needs to be read before a head is put. */
struct evd_author_heads *evd_author_heads_begin(struct evd_call *call, struct evd_answer_heads *heads, evd_uuid study,
                                                evd_uuid author);

/**
 * If the author has no page yet, find out with one store call whether separate heads can exist. If none can, this and
 * all later attempts skip the search for them. Optional; to be called after those pages were fetched.
 */
void evd_author_heads_rule_out_separate(struct evd_call *call, struct evd_author_heads *author);

/** Name a head. After the next evd_answer_heads_fetch, *slot points to it, or is NULL when there is none. */
void evd_answer_head_want(struct evd_call *call, struct evd_author_heads *author, evd_uuid id,
                          const struct evd_answer_head **slot);

/** evd_reader_fetch, which also delivers the named heads. Those in overflow pages or separate take one more store call.
 */
void evd_answer_heads_fetch(struct evd_call *call, struct evd_answer_heads *heads);

/** Change or add a head that was fetched, once in an attempt. Copies it. */
void evd_answer_head_put(struct evd_call *call, struct evd_author_heads *author, const struct evd_answer_head *head);

/** Write the heads that were put, of one author or of all. Ends the attempt with SizeLimitExceeded if a page cannot
 * hold them. */
void evd_author_heads_write(struct evd_call *call, const struct evd_author_heads *author);
void evd_answer_heads_write(struct evd_call *call, const struct evd_answer_heads *heads);

/**
 * For each revision, a reviewer's or a gold one, whether its head is on the study or on one of its aliases. A NULL
 * revision is on none. Fetches, unless all are NULL.
 */
const bool *evd_answer_heads_are_on_study(struct evd_call *call, const struct evd_study *study,
                                          const struct evd_annotation_revision *const *revisions, size_t count);

#endif
