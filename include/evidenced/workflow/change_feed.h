/*
 * The change feed: which of a project's studies and definitions changed after a position. All of these fetch.
 *
 * No command writes it. It lists the records themselves by stamp, as the study index does (study_feed.h). Studies are
 * never deleted, and a deleted definition leaves a record, so a record that changes again only moves further back.
 *
 * Stamps are not in commit order. A page therefore ends at a sealed stamp (runtime/watermark.h), and is read from a
 * snapshot that was taken after the seal: no commit can arrive behind its cursor. A record that changed during the seal
 * has moved beyond it, and a busy one would do so every time. So the page also has what was read before the seal.
 *
 * A page also ends at or below the stored watermark, even if age alone would seal more. So the runtime records any
 * set-back of the clock that lets a commit arrive behind a cursor, and that record ends the cursor for good.
 */
#ifndef EVIDENCED_WORKFLOW_CHANGE_FEED_H
#define EVIDENCED_WORKFLOW_CHANGE_FEED_H

#include "evidenced/domain/studies/change_feed.h"
#include "evidenced/runtime/call.h"

/* A cursor is valid only in the history that gave it out. */
struct evd_feed_history {
    /* Changes with a restore, a load from a dump, a move to another store and a set-back of the clock; no upgrade. */
    evd_uuid id;
    /* The id before the last set-back, which still holds for positions before the time that the clock then showed. */
    evd_uuid before_set_back;
    int64_t set_back_to_ms; /* 0: there was none */
};

struct evd_feed_history evd_change_feed_history_read(struct evd_call *call);

/**
 * Can the store have given this position? False for a stamp in the future, and if the position's record is missing or
 * older: then the store was put back without a recorded restore. The position may come from a request.
 */
bool evd_change_feed_has_reached(struct evd_call *call, const struct evd_feed_entry *position);

struct evd_feed_batch {
    struct evd_feed_entries entries; /* in the attempt's arena */
    bool has_more;                   /* false: the feed has listed all that was committed before the call */
};

/**
 * At most `limit` entries that follow `after`. For the read hook of a view that has checked the caller's role: it may
 * seal a stamp and start the attempt again, and it uses call->parts.state. Returns StoreUnavailable if the seal fails.
 */
struct evd_outcome evd_change_feed_read(struct evd_call *call, const struct evd_feed_entry *after, size_t limit,
                                        struct evd_feed_batch *ret_batch);

#endif
