/*
 * How the study index follows the store without a gap. All of these fetch.
 *
 * No command writes the index. A job follows studies, tags and citations by stamp. Stamps are not in commit order, so
 * it first seals one (runtime/watermark.h) and takes only the records at or below it: none can arrive behind a cursor.
 * A query reads what lies beyond the cursors from its own snapshot, so it sees every daemon's commits at once.
 */
#ifndef EVIDENCED_WORKFLOW_STUDY_FEED_H
#define EVIDENCED_WORKFLOW_STUDY_FEED_H

#include "evidenced/runtime/reader.h"
#include "evidenced/runtime/study_index.h"

/** Identifies the project's history and the index's rules. Nil: the project does not exist. */
evd_uuid evd_feed_generation_read(struct evd_call *call);

/** Where the index stands under the workflow (NULL: none). All zero, but for the fingerprint, if it is unusable. */
struct evd_feed_progress evd_feed_progress_read(struct evd_call *call, evd_uuid generation,
                                                const struct evd_workflow *workflow);

struct evd_feed_page {
    enum evd_feed feed;
    const struct evd_record *const *records;
    size_t count;
};

/** At most `limit` records that follow the cursor, oldest first. With a NULL cursor: the newest, newest first. */
struct evd_feed_page evd_feed_read(struct evd_call *call, enum evd_feed feed, const struct evd_feed_cursor *cursor,
                                   size_t limit);

/** Appends the page's records. Only the feed of stages needs the workflow. */
void evd_feed_changes_add(struct evd_index_changes *changes, struct evd_feed_page page,
                          const struct evd_workflow *workflow, struct evd_arena *arena);

/* The index, as one snapshot sees it. Set the first three members to what the queries filter by. */
struct evd_study_finder {
    const struct evd_workflow *workflow; /* NULL: no facet of a stage */
    bool by_tag, by_import;
    bool indexing; /* too much lies beyond the cursors, so results may be incomplete */
    bool is_read;
    struct evd_index_changes recent;
};

/** The hits are in the attempt's arena. Call it outside reader scopes. It may restart the attempt as a long read. */
struct evd_index_result evd_study_finder_find(struct evd_study_finder *finder, struct evd_call *call,
                                              const struct evd_index_query *query);

#endif
