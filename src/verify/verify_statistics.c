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

/* One walk through the studies recounts all stages of a page. */
struct recounting {
    struct evd_verify_recounts next;
    evd_uuid stages[EVD_VERIFY_RECOUNTED_STAGES];
    const struct evd_stage_rules *rules[EVD_VERIFY_RECOUNTED_STAGES];
};

/* Adds the stage if the recounts begin, or if it is as it was when they began. */
static void add_stage(struct evd_call *call, const struct evd_verify_recounts *earlier, const struct evd_stage *stage,
                      struct evd_pending pending, struct recounting *recounting) {
    const struct evd_stage_totals *stored;
    EVD_WANT(call, STAGE_TOTALS, stage->base.id, &stored);
    evd_reader_fetch(call);
    const struct evd_stage_rules *rules = evd_workflow_stage(evd_workflow_read(call), stage->base.id);
    if (stored == NULL || rules == NULL || stage->fold_off) return;
    const struct evd_stage_totals *totals = evd_statistics_fold(call, stored, rules, pending);
    if (!evd_totals_are_complete(totals)) return;
    const struct evd_verify_recount fresh = {
        .state = evd_made_id("recount", stage->base.id, totals->fingerprint,
                             (uint64_t)stored->base.version * EVD_LIMIT_PAGE + pending.count),
        .remainder = checksum_of(totals)};
    const struct evd_verify_recount *recount = earlier->count == 0 ? &fresh : NULL;
    for (size_t i = 0; i < earlier->count; i++)
        if (evd_uuid_equal(earlier->items[i].state, fresh.state)) recount = &earlier->items[i];
    if (recount == NULL) return;
    const size_t at = recounting->next.count++;
    recounting->next.items[at] = *recount;
    recounting->stages[at] = stage->base.id;
    recounting->rules[at] = rules;
}

static void statistics_read(struct evd_call *call, struct evd_verification *verification) {
    struct evd_verify_page *page = evd_verify_scan(call, verification, EVD_INDEX_stages, EVD_VERIFY_RECOUNTED_STAGES);
    struct recounting *recounting = page->extra = EVD_NEW(evd_call_arena(call), struct recounting);
    if (page->count == 0) return;
    const struct evd_stage_totals *prefetched;
    for (size_t i = 0; i < page->count; i++)
        EVD_WANT(call, STAGE_TOTALS, ((const struct evd_stage *)page->records[i])->base.id, &prefetched);
    const struct evd_pending pending = evd_statistics_pending(call, EVD_LIMIT_PAGE);
    for (size_t i = 0; i < page->count && !pending.more; i++)
        add_stage(call, &verification->recounts, page->records[i], pending, recounting);
    struct evd_verify_recounts *next = &recounting->next;
    struct evd_stage_totals *batches[EVD_VERIFY_RECOUNTED_STAGES] = {0};
    for (size_t i = 0; i < next->count; i++) {
        batches[i] = evd_totals_resume(NULL, recounting->rules[i], evd_call_arena(call));
        batches[i]->counted_to = next->items[i].counted_to;
    }
    evd_statistics_recount_together(call, batches, recounting->rules, next->count);
    for (size_t i = 0; i < next->count; i++) {
        next->items[i].counted_to = batches[i]->counted_to;
        next->items[i].remainder -= checksum_of(batches[i]);
    }
}

static void statistics_judge(struct evd_call *call, struct evd_verification *verification) {
    const struct evd_verify_page *page = call->state;
    const struct recounting *recounting = page->extra;
    const struct evd_verify_recounts *next = &recounting->next;
    verification->recounts = *next;
    if (next->count > 0 && next->items[0].counted_to != INT64_MAX) return;
    verification->recounts.count = 0;
    evd_verify_page_done(verification, page);
    for (size_t i = 0; i < next->count; i++)
        if (next->items[i].remainder != 0)
            evd_verify_note(call, EVD_CHECK_STATISTICS, EVD_IN_STAGE_TOTALS, recounting->stages[i],
                            EVD_TEXT("the totals of a recount"), EVD_TEXT("other totals: run `stage recount`"));
}

const struct evd_verify_part evd_verify_statistics = {statistics_read, statistics_judge};
