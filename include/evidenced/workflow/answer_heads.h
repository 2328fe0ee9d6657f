/*
 * Reading and writing the heads of reviewers' answers. An answer's *head* is the mutable pointer to its current
 * revision. (The head of a gold answer is a record of its own, and is not handled here.)
 *
 * An author's heads on one study are stored together in *pages*, because each record has a large fixed cost in the
 * store. A lookup tries three places in order, and the first match is the current head:
 *
 *   1. The first page holds the most recently written heads, at most EVD_LIMIT_FIRST_PAGE_HEADS. Every change of a head
 *      writes this page, so two changes by one author on one study always conflict.
 *   2. The second page is read together with the first. When the first page is full, all its heads move there. When the
 *      second is full too, 32 overflow pages replace it, and a head's id decides which of them holds it. From then on,
 *      a full first page moves heads only to the overflow pages that its newly added heads belong to. So a Save of one
 *      answer writes at most two pages.
 *   3. A separate record for each head, from before there were pages. Writing such a head deletes that record.
 */
#ifndef EVIDENCED_WORKFLOW_ANSWER_HEADS_H
#define EVIDENCED_WORKFLOW_ANSWER_HEADS_H

#include "evidenced/base/uuid_map.h"
#include "evidenced/domain/sessions/head_page.h"
#include "evidenced/runtime/call.h"

/* The answer heads that one attempt reads and changes, for any authors and studies. Starts zeroed. */
struct evd_answer_heads {
    /* True: a head in a damaged or lost page reads as missing. False: the attempt fails with StoreCorrupt. */
    bool tolerates_damage;
    struct evd_uuid_map by_page_id;
    struct evd_author_heads *first;
};

/**
 * Returns the handle for one author's answer heads on one study; the same ids give the same handle. Requests the
 * author's first two pages, which the next fetch reads.
 */
struct evd_author_heads *evd_author_heads_want(struct evd_call *call, struct evd_answer_heads *heads, evd_uuid study,
                                               evd_uuid author);

/** Like evd_author_heads_want, for a study that nobody has answered yet. Heads can then be put without a read. */
struct evd_author_heads *evd_author_heads_begin(struct evd_call *call, struct evd_answer_heads *heads, evd_uuid study,
                                                evd_uuid author);

/**
 * An optional optimisation, to be called after the author's first two pages were fetched. If she has no page yet, one
 * store call checks whether she has ever saved on this study. If not, no head of hers can be a separate record,
 * and this and all later attempts skip the search for such records.
 */
void evd_author_heads_rule_out_separate(struct evd_call *call, struct evd_author_heads *author);

/**
 * Request an answer head by id. After the next evd_answer_heads_fetch, *slot points to it, or is NULL if it does not
 * exist.
 */
void evd_answer_head_want(struct evd_call *call, struct evd_author_heads *author, evd_uuid id,
                          const struct evd_answer_head **slot);

/**
 * Like evd_reader_fetch, and also fills the slots of the requested heads. Heads that are in overflow pages or in
 * separate records cost one more store call.
 */
void evd_answer_heads_fetch(struct evd_call *call, struct evd_answer_heads *heads);

/**
 * Queue a new or changed head for writing, and copy it. Its id must have been requested and fetched before, and may be
 * put only once in an attempt.
 */
void evd_answer_head_put(struct evd_call *call, struct evd_author_heads *author, const struct evd_answer_head *head);

/**
 * Write the heads that evd_answer_head_put queued, for one author or for all. Ends the attempt with SizeLimitExceeded
 * if an overflow page cannot hold them.
 */
void evd_author_heads_write(struct evd_call *call, const struct evd_author_heads *author);
void evd_answer_heads_write(struct evd_call *call, const struct evd_answer_heads *heads);

/**
 * For each revision (a reviewer's or a gold one): does it answer this study, or a study that was merged into it? False
 * for a NULL revision. Fetches, unless all are NULL.
 */
const bool *evd_answer_heads_are_on_study(struct evd_call *call, const struct evd_study *study,
                                          const struct evd_annotation_revision *const *revisions, size_t count);

#endif
