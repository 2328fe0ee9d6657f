/* A study that the final pass has left behind is in the list of every filter that matches it. */
#include "evidenced/workflow/listing.h"
#include "evidenced/workflow/study_update.h"
#include "verify/verify.h"

struct listings {
    const struct evd_workflow *workflow;
    const struct evd_listing_progress *progress;
    const struct evd_study_listing **stored;
    const struct evd_tags *tags;
    struct evd_study_imports *imports;
};

/* Records of one commit share a stamp, so the pass may be in the middle of the cursor's own. */
static bool is_passed(const struct listings *listings, enum evd_feed feed, evd_stamp stamp) {
    return stamp == 0 || (int64_t)stamp < evd_feed_cursor(listings->progress, EVD_PASS_FINAL, feed)->stamp;
}

static void listings_read(struct evd_call *call, struct evd_verification *verification) {
    struct evd_arena *arena = evd_call_arena(call);
    struct listings *listings = EVD_NEW(arena, struct listings);
    listings->workflow = evd_workflow_read(call);
    listings->progress = evd_listing_progress_read(call, listings->workflow);
    if (!is_passed(listings, EVD_FEED_STUDIES, 1)) {
        EVD_CALL_STATE(call, evd_verify_page)->ends = true;
        return;
    }
    struct evd_verify_page *page = evd_verify_scan(call, verification, EVD_INDEX_studies, call->page.limit);
    const struct evd_study *const *studies = (const struct evd_study *const *)page->records;
    page->extra = listings;
    listings->stored = EVD_NEW_ARRAY(arena, const struct evd_study_listing *, page->count);
    listings->imports = EVD_NEW_ARRAY(arena, struct evd_study_imports, page->count);
    for (size_t i = 0; i < page->count; i++)
        EVD_WANT(call, STUDY_LISTING, studies[i]->base.id, &listings->stored[i]);
    listings->tags = evd_tags_read(call, studies, page->count);
    for (size_t i = 0; i < page->count; i++)
        listings->imports[i] = evd_study_imports_read(call, studies[i]);
}

static void listings_check(struct evd_call *call, struct evd_verification *verification) {
    const struct evd_verify_page *page = call->state;
    const struct listings *listings = page->extra;
    struct evd_arena *arena = evd_call_arena(call);
    for (size_t i = 0; i < page->count; i++) {
        const struct evd_study *study = page->records[i];
        const struct evd_value key = {.kind = EVD_VALUE_I64, .i64 = study->random_key};
        struct evd_uuids facets =
            evd_facets_of(listings->workflow, study, listings->tags[i], listings->imports[i].ids, arena);
        const struct evd_study_listing expected = evd_listing_of(study, facets, arena);
        if (is_passed(listings, EVD_FEED_STUDIES, study->base.stamp) &&
            is_passed(listings, EVD_FEED_TAGS, listings->tags[i].newest) &&
            is_passed(listings, EVD_FEED_CITATIONS, listings->imports[i].newest) &&
            !evd_listing_covers(listings->stored[i], &expected))
            evd_verify_note(call, EVD_CHECK_IDENTITY, EVD_IN_STUDY_LISTING, study->base.id,
                            EVD_TEXT("the filters and sort keys of the study"), EVD_TEXT("others, or none"));
        evd_verify_pass(verification, &key, 1, study->base.id);
    }
    evd_verify_page_done(verification, page);
}

const struct evd_verify_part evd_verify_listings = {listings_read, listings_check};
