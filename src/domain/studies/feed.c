#include "evidenced/domain/studies/feed.h"

#include <assert.h>

int evd_feed_cursor_compare(struct evd_feed_cursor a, struct evd_feed_cursor b) {
    if (a.stamp != b.stamp) return a.stamp < b.stamp ? -1 : 1;
    return evd_uuid_compare(a.id, b.id);
}

struct evd_feed_progress evd_feed_progress_under(struct evd_feed_progress progress, evd_uuid fingerprint) {
    if (!evd_uuid_equal(progress.fingerprint, fingerprint))
        progress.cursors[EVD_FEED_STAGES] = (struct evd_feed_cursor){0};
    progress.fingerprint = fingerprint;
    return progress;
}

bool evd_feed_progress_covers(const struct evd_feed_progress *progress, const struct evd_feed_progress *base) {
    struct evd_feed_progress comparable = evd_feed_progress_under(*progress, base->fingerprint);
    for (size_t feed = 0; feed < EVD_FEEDS; feed++)
        if (evd_feed_cursor_compare(comparable.cursors[feed], base->cursors[feed]) < 0) return false;
    return evd_uuid_equal(progress->generation, base->generation);
}

bool evd_feed_progress_is_usable(const struct evd_feed_progress *progress, evd_uuid generation, evd_stamp floor) {
    for (size_t feed = 0; feed < EVD_FEEDS; feed++)
        if (progress->cursors[feed].stamp > floor) return false;
    return evd_uuid_equal(progress->generation, generation);
}

void evd_feed_progress_advance(struct evd_feed_progress *progress, enum evd_feed feed, struct evd_feed_cursor to) {
    assert(feed != EVD_FEED_STUDIES);
    progress->cursors[feed] = to;
    if (feed == EVD_FEED_STAGES && evd_feed_cursor_compare(to, progress->cursors[EVD_FEED_STUDIES]) > 0)
        progress->cursors[EVD_FEED_STUDIES] = to;
}
