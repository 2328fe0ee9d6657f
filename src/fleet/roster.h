/*
 * Roster: what an instance knows of the others, from having looked at their records again and again.
 *
 * Whether another one is alive is told by its record alone: it changes as long as it is. How long it did not is counted
 * on one's own monotonic clock; nobody's clock is compared with another's. Pure.
 */
#ifndef EVIDENCED_SRC_FLEET_ROSTER_H
#define EVIDENCED_SRC_FLEET_ROSTER_H

#include "evidenced/base/limits.h"
#include "evidenced/records/dictionary.h"

enum {
    EVD_FLEET_LICENCE_MS = 5000, /* for so long an instance may write after it looked at the others */
    EVD_FLEET_MARGIN_MS = 1000   /* what clocks may differ by in the time of a lease: they go, but not equally fast */
};

/* Another instance, as its record says. */
struct evd_rostered {
    evd_uuid incarnation;
    int64_t version, level, lease_ms, seen, settled, clock_skew_ms, clock_error_ms;
    int64_t since_ms; /* when the record was first known to be in this version; monotonic */
    bool is_quiet;    /* for so long that it begins nothing any more, until it changes its record again */
};

struct evd_roster {
    struct evd_rostered others[EVD_LIMIT_INSTANCES]; /* by incarnation */
    size_t count;
    int64_t floor, epoch; /* of the service's record */
    bool has_own;         /* one's own record is there */
};

/** Note another's record. */
void evd_roster_add(struct evd_roster *roster, const struct evd_instance *instance);

/**
 * What was seen in a look takes the place of what was known. now_ms: after the look.
 *
 * own    one's own incarnation
 *
 * Returns whether one that was known is gone or has become quiet, and it is on this instance to see to what it left: of
 * those that are neither, it has the smallest id.
 */
bool evd_roster_replace(struct evd_roster *known, const struct evd_roster *seen, evd_uuid own, int64_t now_ms);

/** One whose record did not change for its whole lease, up to an instant before the last look; NULL: none. */
const struct evd_rostered *evd_roster_silent(const struct evd_roster *roster, int64_t looked_ms);

/** All others have looked since this epoch was given out. True of nobody, too. */
bool evd_roster_has_seen(const struct evd_roster *roster, int64_t epoch);

/** The last epoch, of those given out before the look, of which all others say that what had begun before has ended. */
int64_t evd_roster_settled(const struct evd_roster *roster);

/** No other is below this level. */
bool evd_roster_is_at(const struct evd_roster *roster, int64_t level);

/* Records that are written further ahead could not be changed for too long, so no second opinion is awaited. */
enum { EVD_ROSTER_FAR_AHEAD_MS = 10 * 60 * 1000 };

/**
 * Whether a live instance's clock is closer to the database's than `own`, and certainly over max_ms from it; or `own`
 * is certainly far ahead of the database's. Never if max_ms is 0.
 */
bool evd_roster_is_skewed(const struct evd_roster *roster, const struct evd_instance *own, int64_t max_ms);

#endif
