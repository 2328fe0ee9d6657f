/* Keeps the listings up to date; see workflow/listing.h. */
#include "commands/support.h"
#include "evidenced/records/list.h"
#include "evidenced/runtime/job.h"
#include "evidenced/runtime/pacing.h"
#include "evidenced/workflow/indexing.h"
#include "evidenced/workflow/listing.h"
#include "evidenced/workflow/study_update.h"

enum { PERIOD_MS = 2000, IDLE_ROUNDS = 150, BATCH = 100, MOST_STUDIES = EVD_FEEDS * BATCH };

/* The final lag is well above any permitted clock skew plus the longest transaction. */
static const int64_t lags_ms[EVD_PASSES] = {
    [EVD_PASS_FIRST] = 2000, [EVD_PASS_FINAL] = (int64_t)10 * EVD_LIMIT_CLOCK_AHEAD_MS};

struct listing_step {
    const struct evd_workflow *workflow;
    struct evd_listing_progress *progress;
    evd_uuid ids[MOST_STUDIES];
    size_t batch, count;
    bool goes_on;
    bool is_waiting; /* for a change that is too recent for the first pass */
    const struct evd_study *studies[MOST_STUDIES];
    const struct evd_study_listing *stored[MOST_STUDIES];
    struct evd_study_imports imports[MOST_STUDIES];
    const struct evd_tags *tags;
};

static bool is_due(const struct evd_call *call, const struct evd_record *record, enum evd_feed_pass pass) {
    return call->now_ms - evd_stamp_ms(record->stamp) >= lags_ms[pass];
}

static void advance(struct evd_call *call, struct listing_step *step, enum evd_feed_pass pass, enum evd_feed feed) {
    struct evd_feed_cursor *cursor = evd_feed_cursor(step->progress, pass, feed);
    struct evd_feed_cursor *final = evd_feed_cursor(step->progress, EVD_PASS_FINAL, feed);
    /* Most visits find nothing due, and one record shows that. */
    struct evd_feed_page page = evd_feed_read(call, feed, cursor, 1);
    if (page.count > 0 && is_due(call, page.records[0], pass)) page = evd_feed_read(call, feed, cursor, step->batch);
    for (size_t i = 0; i < page.count; i++) {
        const struct evd_record *record = page.records[i];
        if (!is_due(call, record, pass)) {
            step->is_waiting |=
                pass == EVD_PASS_FIRST && evd_stamp_ms(record->stamp) - call->now_ms < EVD_LIMIT_CLOCK_AHEAD_MS;
            return;
        }
        bool are_level = cursor->stamp == final->stamp && evd_uuid_equal(cursor->id, final->id);
        *cursor = (struct evd_feed_cursor){.stamp = (int64_t)record->stamp, .id = record->id};
        if (are_level && is_due(call, record, EVD_PASS_FINAL)) *final = *cursor;
        evd_uuid study = evd_feed_study(feed, record);
        if (!evd_uuids_contain((struct evd_uuids){step->ids, step->count}, study)) step->ids[step->count++] = study;
    }
}

static void update_read(struct evd_call *call) {
    struct listing_step *step = EVD_CALL_STATE(call, listing_step);
    step->batch = evd_call_batch_size(call, BATCH);
    step->workflow = evd_workflow_read(call);
    step->progress = evd_listing_progress_read(call, step->workflow);
    for (enum evd_feed_pass pass = EVD_PASS_FIRST; pass <= EVD_PASS_FINAL && step->count == 0; pass++)
        for (enum evd_feed feed = EVD_FEED_STUDIES; feed <= EVD_FEED_CITATIONS; feed++)
            advance(call, step, pass, feed);
    for (size_t i = 0; i < step->count; i++) {
        EVD_WANT(call, STUDY, step->ids[i], &step->studies[i]);
        EVD_WANT(call, STUDY_LISTING, step->ids[i], &step->stored[i]);
    }
    evd_reader_fetch(call);
    step->goes_on = step->count >= step->batch && !evd_indexing_yields(call);
    step->tags = evd_tags_read(call, step->studies, step->count);
    for (size_t i = 0; i < step->count; i++)
        step->imports[i] = evd_study_imports_read(call, step->studies[i]);
}

static void write_listing(struct evd_call *call, const struct listing_step *step, size_t at) {
    struct evd_arena *arena = evd_call_arena(call);
    const struct evd_study_listing *stored = step->stored[at];
    struct evd_uuids facets =
        evd_facets_of(step->workflow, step->studies[at], step->tags[at], step->imports[at].ids, arena);
    struct evd_study_listing listing = evd_listing_of(step->studies[at], facets, arena);
    if (facets.count == 0) {
        if (stored != NULL) EVD_DELETE_RECORD(call, study_listing, stored);
        return;
    }
    if (evd_listing_covers(stored, &listing) && stored->facets.count == facets.count) return;
    if (stored != NULL) listing.base = stored->base;
    listing.base.id = step->ids[at];
    EVD_PUT_RECORD(call, study_listing, &listing);
}

static void update_derive(struct evd_call *call) {
    struct listing_step *step = call->state;
    call->receipt = EVD_TEXT("{}");
    evd_job_run_of(call)->again = step->goes_on;
    if (step->count == 0 && !step->is_waiting) return;
    /* A run on an older snapshot conflicts here. While a change waits, the commit keeps the project from going idle. */
    EVD_PUT_RECORD(call, listing_progress, step->progress);
    for (size_t i = 0; i < step->count; i++)
        write_listing(call, step, i);
}

static const struct evd_command update_listings = {EVD_JOB_COMMAND("UpdateListings"), .read = update_read,
                                                   .derive = update_derive};

const struct evd_job evd_job_update_listings = {
    .command = &update_listings, .period_ms = PERIOD_MS, .per_project = true, .idle_rounds = IDLE_ROUNDS};
