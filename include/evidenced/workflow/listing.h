/*
 * The reads behind the studies list. All of them fetch.
 *
 * No command writes a listing. A job follows three feeds, which are the indexes by stamp of studies, tags and
 * citations, and rewrites the listings of the studies that they name. Stamps are not in commit order, so it passes each
 * feed twice: a few seconds behind the clock, and again once no commit can still arrive with such a stamp. Readers add
 * what the first pass has not reached, and check every study against the filter themselves.
 */
#ifndef EVIDENCED_WORKFLOW_LISTING_H
#define EVIDENCED_WORKFLOW_LISTING_H

#include "evidenced/domain/studies/listing.h"
#include "evidenced/runtime/reader.h"

enum evd_feed { EVD_FEED_STUDIES, EVD_FEED_TAGS, EVD_FEED_CITATIONS };
enum evd_feed_pass { EVD_PASS_FIRST, EVD_PASS_FINAL };
enum { EVD_FEEDS = EVD_FEED_CITATIONS + 1, EVD_PASSES = EVD_PASS_FINAL + 1 };

/** A mutable copy of the stored progress, or a new one. The feed of studies starts again if the workflow changed. */
struct evd_listing_progress *evd_listing_progress_read(struct evd_call *call, const struct evd_workflow *workflow);

struct evd_feed_cursor *evd_feed_cursor(const struct evd_listing_progress *progress, enum evd_feed_pass pass,
                                        enum evd_feed feed);

struct evd_feed_page {
    const struct evd_record *const *records;
    size_t count;
};

/** At most `limit` records that follow the cursor, oldest first. */
struct evd_feed_page evd_feed_read(struct evd_call *call, enum evd_feed feed, const struct evd_feed_cursor *cursor,
                                   size_t limit);

/** The study that a record of the feed belongs to. */
evd_uuid evd_feed_study(enum evd_feed feed, const struct evd_record *record);

/** The tags of each study (NULL: none), with those of its aliases. One get. */
struct evd_tags *evd_tags_read(struct evd_call *call, const struct evd_study *const *studies, size_t count);

struct evd_study_imports {
    struct evd_uuids ids;
    evd_stamp newest; /* of the citations that they came from */
};

/** The imports that brought or matched the study (NULL: none) or an alias. One scan for each of those. */
struct evd_study_imports evd_study_imports_read(struct evd_call *call, const struct evd_study *study);

#endif
