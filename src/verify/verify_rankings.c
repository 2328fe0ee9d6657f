/* Each current ranking's labels against the studies. A stage whose ranking changes meanwhile is skipped. */
#include "evidenced/records/keys.h"
#include "evidenced/workflow/ranking.h"
#include "evidenced/workflow/study_update.h"
#include "verify/verify.h"

#include <assert.h>

enum { BATCH = 200 };

static void subtract_batch(struct evd_call *call, const struct evd_stage_rules *rules,
                           struct evd_verify_recount *recount) {
    const struct evd_value after = {.kind = EVD_VALUE_I64, .i64 = recount->counted_to};
    struct evd_scan scan = {.index = EVD_INDEX_studies, .after = &after, .limit = BATCH};
    const struct evd_study *const *studies;
    size_t count;
    memset(&scan.after_id, UINT8_MAX, sizeof scan.after_id);
    evd_reader_scan(call, &scan, &studies, &count);
    /* The last key read is left for the next batch, so studies with equal keys stay together. */
    recount->counted_to = count < BATCH ? INT64_MAX : studies[count - 1]->random_key - 1;
    for (size_t i = 0; i < count && studies[i]->random_key <= recount->counted_to; i++) {
        struct evd_ranking_row row = evd_ranking_row_of(rules, studies[i], evd_call_arena(call));
        recount->remainder -= evd_ranking_row_checksum(&row);
    }
}

/* Leaves the recount's next state in page->extra, or NULL to skip the stage. */
static void rankings_read(struct evd_call *call, struct evd_verification *verification) {
    struct evd_verify_page *page = evd_verify_scan(call, verification, EVD_INDEX_stages, 1);
    if (page->count == 0) return;
    const struct evd_stage *stage = page->records[0];
    const struct evd_ranking *ranking;
    EVD_WANT(call, RANKING, stage->base.id, &ranking);
    evd_reader_fetch(call);
    const struct evd_stage_rules *rules =
        ranking == NULL ? NULL : evd_workflow_stage(evd_workflow_read(call), stage->base.id);
    if (rules == NULL || !evd_ranking_is_current(call, rules, ranking)) return;
    struct evd_verify_recount next = verification->recount;
    evd_uuid state = evd_made_id("recount", stage->base.id, ranking->fingerprint, (uint64_t)ranking->base.version);
    if (next.counted_to == 0)
        next = (struct evd_verify_recount){.state = state, .remainder = (uint64_t)ranking->tally->checksum};
    if (!evd_uuid_equal(next.state, state)) return;
    subtract_batch(call, rules, &next);
    page->extra = evd_arena_copy(evd_call_arena(call), &next, sizeof next);
}

/* Takes the state in page->extra. Returns the page's stage if its recount has ended with a remainder, else NULL. */
static const struct evd_stage *advance(struct evd_verification *verification, const struct evd_verify_page *page) {
    assert(page->count <= 1);
    const struct evd_verify_recount *next = page->extra;
    if (next != NULL && next->counted_to != INT64_MAX) {
        verification->recount = *next;
        return NULL;
    }
    verification->recount = (struct evd_verify_recount){0};
    const struct evd_stage *stage = page->count == 0 ? NULL : page->records[0];
    evd_verify_page_done(verification, page);
    return next != NULL && (next->remainder & INT64_MAX) != 0 ? stage : NULL;
}

static void rankings_judge(struct evd_call *call, struct evd_verification *verification) {
    const struct evd_stage *stage = advance(verification, call->state);
    if (stage == NULL) return;
    evd_verify_note(call, EVD_CHECK_STATISTICS, EVD_IN_RANKING, stage->base.id, EVD_TEXT("the labels of the studies"),
                    EVD_TEXT("other labels: publish the stage's settings again"));
}

const struct evd_verify_part evd_verify_rankings = {rankings_read, rankings_judge};
