/* How far the study index has followed the store. A feed is a collection in the order of its stamps. */
#ifndef EVIDENCED_DOMAIN_FEED_H
#define EVIDENCED_DOMAIN_FEED_H

#include "evidenced/base/stamp.h"
#include "evidenced/base/uuid.h"

enum evd_feed {
    EVD_FEED_STUDIES,
    EVD_FEED_STAGES, /* the studies again, for the facets that depend on the workflow */
    EVD_FEED_TAGS,
    EVD_FEED_CITATIONS
};
enum { EVD_FEEDS = EVD_FEED_CITATIONS + 1 };

/* The last record taken. Zero is the start. */
struct evd_feed_cursor {
    evd_stamp stamp;
    evd_uuid id;
};

struct evd_feed_progress {
    evd_uuid generation;  /* changes when the project is restored or loaded */
    evd_uuid fingerprint; /* of the workflow */
    struct evd_feed_cursor cursors[EVD_FEEDS];
};

int evd_feed_cursor_compare(struct evd_feed_cursor a, struct evd_feed_cursor b);

/** The progress under this fingerprint: another one restarts the feed of stages. */
struct evd_feed_progress evd_feed_progress_under(struct evd_feed_progress progress, evd_uuid fingerprint);

/** Does `progress` include all that `base` does? */
bool evd_feed_progress_covers(const struct evd_feed_progress *progress, const struct evd_feed_progress *base);

/**
 * Can an index continue from here? Not in another generation, and not with a cursor above `floor`, the bound that new
 * stamps exceed: the clock was set back, so changes could arrive behind the cursor.
 */
bool evd_feed_progress_is_usable(const struct evd_feed_progress *progress, evd_uuid generation, evd_stamp floor);

/** Moves the feed's cursor. The feed of stages takes that of studies along once it has reached it. */
void evd_feed_progress_advance(struct evd_feed_progress *progress, enum evd_feed feed, struct evd_feed_cursor to);

#endif
