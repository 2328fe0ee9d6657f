/* Each stage's statistics against a recount. A stage whose counts change meanwhile is skipped. */
#include "evidenced/base/array.h"
#include "evidenced/effects/statistics.h"
#include "evidenced/records/keys.h"
#include "evidenced/workflow/study_update.h"
#include "verify/verify.h"

/* Linear in the counts, so the checksums of batches add up to that of the whole. */
static uint64_t weigh(uint64_t sum, const int64_t *counts, size_t count) {
    for (size_t i = 0; i < count; i++)
        sum = sum * UINT64_C(0x9E3779B97F4A7C15) + (uint64_t)counts[i];
    return sum;
}

static uint64_t weigh_step(uint64_t sum, const struct evd_step_totals *step) {
    const int64_t counts[] = {step->total,  step->done,     step->open,     step->unsettled,
                              step->frozen, step->unopened, step->additions};
    return weigh(sum, counts, EVD_COUNT_OF(counts));
}

static uint64_t weigh_own(uint64_t sum, const struct evd_own_totals *own) {
    const int64_t counts[] = {own->votes,       own->conflicts, own->forms,    own->unfinished,
                              own->comparisons, own->screened,  own->additions};
    return weigh(sum, counts, EVD_COUNT_OF(counts));
}

static uint64_t checksum_of(const struct evd_stage_totals *totals) {
    const struct evd_screening_progress *screening = totals->screening;
    const struct evd_extraction_progress *extraction = totals->extraction;
    const int64_t counts[] = {
        totals->studies,     screening->untouched,  screening->pending,      screening->conflict, screening->included,
        screening->excluded, extraction->untouched, extraction->in_progress, extraction->ready,   totals->retrieved,
        totals->need_text,   totals->set_aside,     totals->not_retrieved};
    uint64_t sum = weigh(0, counts, EVD_COUNT_OF(counts));
    sum = weigh_step(sum, totals->votes);
    sum = weigh_step(sum, totals->forms);
    sum = weigh_step(sum, totals->tasks);
    sum = weigh_own(sum, totals->for_anybody);
    for (size_t i = 0; i < totals->reviewers.count; i++) {
        const struct evd_reviewer_totals *row = &totals->reviewers.items[i];
        const int64_t own[] = {row->included,       row->excluded,   row->incomplete,  row->completed,
                               row->needs_updating, row->taken_over, row->to_take_over};
        uint64_t id[2];
        memcpy(id, row->reviewer.bytes, sizeof id);
        sum += ((id[0] ^ id[1]) | 1U) * weigh(weigh_own(0, row->difference), own, EVD_COUNT_OF(own));
    }
    return sum;
}

/* Leaves the recount's next state in page->extra, or NULL to skip the stage. */
static void statistics_read(struct evd_call *call, struct evd_verification *verification) {
    struct evd_verify_page *page = evd_verify_scan(call, verification, EVD_INDEX_stages, 1);
    if (page->count == 0) return;
    const struct evd_stage *stage = page->records[0];
    const struct evd_stage_totals *stored;
    EVD_WANT(call, STAGE_TOTALS, stage->base.id, &stored);
    const struct evd_stage_rules *rules = evd_workflow_stage(evd_workflow_read(call), stage->base.id);
    if (stored == NULL || rules == NULL || stage->fold_off) return;
    struct evd_pending pending = evd_statistics_pending(call, EVD_LIMIT_PAGE);
    const struct evd_stage_totals *totals = evd_statistics_fold(call, stored, rules, pending);
    struct evd_verify_recount next = verification->recount;
    evd_uuid state = evd_made_id("recount", stage->base.id, totals->fingerprint,
                                 (uint64_t)stored->base.version * EVD_LIMIT_PAGE + pending.count);
    if (pending.more || !evd_totals_are_complete(totals)) return;
    if (next.counted_to == 0) next = (struct evd_verify_recount){.state = state, .remainder = checksum_of(totals)};
    if (!evd_uuid_equal(next.state, state)) return;
    struct evd_stage_totals *batch = evd_totals_resume(NULL, rules, evd_call_arena(call));
    batch->counted_to = next.counted_to;
    evd_statistics_recount(call, batch, rules);
    next.counted_to = batch->counted_to;
    next.remainder -= checksum_of(batch);
    page->extra = evd_arena_copy(evd_call_arena(call), &next, sizeof next);
}

static void statistics_judge(struct evd_call *call, struct evd_verification *verification) {
    const struct evd_stage *stage = evd_verify_recount_advance(verification, call->state, UINT64_MAX);
    if (stage == NULL) return;
    evd_verify_note(call, EVD_CHECK_STATISTICS, EVD_IN_STAGE_TOTALS, stage->base.id,
                    EVD_TEXT("the totals of a recount"), EVD_TEXT("other totals: run `stage recount`"));
}

const struct evd_verify_part evd_verify_statistics = {statistics_read, statistics_judge};
