/* Once the indexer has caught up, every study's search entry holds its current words. */
#include "evidenced/domain/studies/search.h"
#include "verify/verify.h"

static void search_read(struct evd_call *call, struct evd_verification *verification) {
    const struct evd_scan scan = {.index = EVD_INDEX_search_backlog, .limit = 1};
    const struct evd_search_backlog *const *backlog;
    const struct evd_search_backfill *backfill;
    size_t waiting = 1;
    EVD_WANT(call, SEARCH_BACKFILL, call->ids.project, &backfill);
    evd_reader_fetch(call);
    if (evd_search_is_backfilled(backfill)) evd_reader_scan(call, &scan, &backlog, &waiting);
    if (waiting > 0) {
        EVD_CALL_STATE(call, evd_verify_page)->ends = true;
        return;
    }
    struct evd_verify_page *page = evd_verify_scan(call, verification, EVD_INDEX_studies, call->page.limit);
    const struct evd_search_entry **entries = page->extra =
        EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_search_entry *, page->count);
    for (size_t i = 0; i < page->count; i++)
        EVD_WANT(call, SEARCH_ENTRY, ((const struct evd_record *)page->records[i])->id, &entries[i]);
}

static void search_check(struct evd_call *call, struct evd_verification *verification) {
    const struct evd_verify_page *page = call->state;
    const struct evd_search_entry *const *entries = page->extra;
    for (size_t i = 0; i < page->count; i++) {
        const struct evd_study *study = page->records[i];
        const struct evd_value key = {.kind = EVD_VALUE_I64, .i64 = study->random_key};
        if (!evd_search_entry_holds(entries[i], evd_search_terms_of(study, evd_call_arena(call))))
            evd_verify_note(call, EVD_CHECK_IDENTITY, EVD_IN_SEARCH_ENTRY, study->base.id,
                            EVD_TEXT("the words of the study"), EVD_TEXT("other words, or none"));
        evd_verify_pass(verification, &key, 1, study->base.id);
    }
    evd_verify_page_done(verification, page);
}

const struct evd_verify_part evd_verify_search = {search_read, search_check};
