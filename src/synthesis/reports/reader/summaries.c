#include "synthesis/reports/reader/summaries.h"

#include "evidenced/base/array.h"
#include "evidenced/records/keys.h"
#include "evidenced/runtime/result_cache.h"
#include "evidenced/synthesis/domain/analysis/study_summary.h"
#include "synthesis/reports/analyses/analyses.h"

#include <assert.h>

evd_uuid evd_digest_with_study(evd_uuid earlier, const struct evd_result_study *study, struct evd_arena *scratch) {
    earlier = evd_digest_with(earlier, &evd_type_study, study->study, scratch);
    return evd_digest_with(earlier, &evd_type_gold_snapshot, study->gold, scratch);
}

/* The summarisers. */

static const void *make_data(void *self, const struct evd_result_form *form, const struct evd_result_study *study,
                             struct evd_arena *arena, struct evd_arena *scratch) {
    return evd_study_data_of(self, form, study, arena, scratch);
}

static void append_data(void *self, const struct evd_result_form *form, const struct evd_result_study *study,
                        const void *summary) {
    evd_review_data_append(self, form, study, summary);
}

static const void *make_finals(void *self, const struct evd_result_form *form, const struct evd_result_study *study,
                               struct evd_arena *arena, struct evd_arena *scratch) {
    (void)self;
    return evd_final_study_of(form, study, arena, scratch);
}

static void append_finals(void *self, const struct evd_result_form *form, const struct evd_result_study *study,
                          const void *summary) {
    (void)form, (void)study;
    evd_final_results_append(self, summary);
}

void evd_summarisers_add(struct evd_summarisers *all, struct evd_summariser summariser) {
    assert(all->count < EVD_MOST_SUMMARISERS);
    all->items[all->count++] = summariser;
}

struct evd_summarisers evd_report_summarisers(const struct evd_report *report, const struct evd_report_form *form) {
    struct evd_report_analyses *analyses = report->analyses;
    struct evd_summarisers all = {.form = form, .of_batch = EVD_NEW(report->totals, struct evd_arena)};
    evd_arena_init_child(all.of_batch, report->totals, EVD_LIMIT_IMPORT_ARENA_BYTES);
    if (evd_report_analyses_need(report, &form->results))
        evd_summarisers_add(&all, (struct evd_summariser){.make = make_data,
                                                          .append = append_data,
                                                          .self = &analyses->data,
                                                          .context = evd_review_data_digest(&analyses->data),
                                                          .holder = analyses->data.arena});
    if ((report->request.parts & EVD_REPORT_FINAL_RESULTS) == 0) return all;
    evd_summarisers_add(
        &all, (struct evd_summariser){.make = make_finals,
                                      .append = append_finals,
                                      .self = &analyses->finals,
                                      .appended = &analyses->finals_digest,
                                      .context = evd_made_id("finalResults", evd_uuid_nil(), evd_uuid_nil(), 0)});
    return all;
}

/* One study. */

static evd_uuid key_of(const struct evd_report_form *form, const struct evd_result_study *study,
                       struct evd_arena *scratch) {
    const struct evd_text parts[] = {evd_uuid_part(&form->digest), form->results.name, study->labelled->label};
    return evd_digest_with_study(evd_uuid_derive("studySummary", parts, EVD_COUNT_OF(parts)), study, scratch);
}

static evd_uuid id_of(const struct evd_study_summaries *summaries, const struct evd_summariser *summariser) {
    return evd_made_id("summary", summaries->key, summariser->context, 0);
}

static struct evd_arena *holder_of(const struct evd_summarisers *all, const struct evd_summariser *summariser) {
    return summariser->holder != NULL ? summariser->holder : all->of_batch;
}

bool evd_study_summaries_find(struct evd_call *call, const struct evd_summarisers *all,
                              const struct evd_result_study *study, struct evd_study_summaries *ret_summaries) {
    assert(study->gold != NULL && study->reason == EVD_NOT_OMITTED);
    if (all->count == 0 || !evd_result_cache_serves(call)) return true;
    struct evd_study_summaries found = {.key = key_of(all->form, study, evd_call_arena(call))};
    bool needs_answers = all->needs_answers;
    for (size_t i = 0; i < all->count; i++) {
        found.items[i] = evd_cached_part_borrow(call, id_of(&found, &all->items[i]), holder_of(all, &all->items[i]));
        needs_answers |= found.items[i] == NULL;
    }
    *ret_summaries = found;
    return needs_answers;
}

static evd_uuid digest_with_items(evd_uuid digest, const char *name, struct evd_items items) {
    for (const struct evd_item *item = items.items; item < items.items + items.count; item++) {
        const evd_uuid context = evd_answer_context(item->question, item->path, item->path_count);
        const struct evd_text parts[] = {evd_uuid_part(&digest), evd_uuid_part(&context), item->list, item->outcome,
                                         item->subgroup};
        digest = evd_uuid_derive(name, parts, EVD_COUNT_OF(parts));
    }
    return digest;
}

bool evd_dispute_summary_find(struct evd_call *call, const struct evd_summarisers *all, struct evd_result_study *study,
                              struct evd_study_summaries *summaries) {
    if (evd_uuid_is_nil(summaries->key)) return true;
    const char facts[] = {(char)study->gold_state.value, (char)study->has_lost_reviewer, (char)(all->checks != NULL),
                          (char)all->form->results.asks_checks, (char)(all->form->results.item_keys.count > 0)};
    const struct evd_text parts[] = {evd_uuid_part(&summaries->key), {facts, sizeof facts}};
    const evd_uuid key = evd_uuid_derive("disputes", parts, EVD_COUNT_OF(parts));
    summaries->disputes_key =
        digest_with_items(digest_with_items(key, "queried", study->queried), "differing", study->differing);
    summaries->disputes = evd_cached_part_borrow(call, summaries->disputes_key, all->of_batch);
    if (summaries->disputes != NULL) study->marks = summaries->disputes->marks;
    return summaries->disputes == NULL || all->needs_answers;
}

static void make_disputes(struct evd_call *call, const struct evd_summarisers *all,
                          const struct evd_result_study *study, struct evd_study_summaries *summaries) {
    struct evd_cached_part *part = evd_cached_part_new(call, all->of_batch);
    struct evd_arena *arena = evd_cached_part_arena(part);
    struct evd_dispute_summary *made = EVD_NEW(arena, struct evd_dispute_summary);
    made->marks.result_count = study->marks.result_count;
    made->marks.results = evd_arena_copy(arena, study->marks.results, study->marks.result_count * sizeof(bool));
    made->cases.arena = arena;
    if (all->checks != NULL) {
        all->checks->checks->checklist->recording = &made->cases;
        evd_check_disputes(all->checks, study);
        all->checks->checks->checklist->recording = NULL;
    }
    summaries->disputes = made;
    evd_cached_part_share(call, summaries->disputes_key, part, made);
}

void evd_study_summaries_make(struct evd_call *call, const struct evd_summarisers *all,
                              const struct evd_result_study *study, struct evd_study_summaries *summaries) {
    struct evd_arena *scratch = evd_call_arena(call);
    assert(evd_uuid_is_nil(summaries->key) || study->gold != NULL);
    if (!evd_uuid_is_nil(summaries->disputes_key) && summaries->disputes == NULL)
        make_disputes(call, all, study, summaries);
    for (size_t i = 0; i < all->count; i++) {
        const struct evd_summariser *each = &all->items[i];
        if (summaries->items[i] != NULL) continue;
        struct evd_arena *holder = holder_of(all, each);
        const bool is_cached = !evd_uuid_is_nil(summaries->key) && (each->is_partial == NULL || !*each->is_partial);
        struct evd_cached_part *part = !is_cached ? NULL : evd_cached_part_new(call, holder);
        struct evd_arena *arena = part == NULL ? holder : evd_cached_part_arena(part);
        const struct evd_arena_mark mark = evd_arena_mark(scratch);
        summaries->items[i] = each->make(each->self, &all->form->results, study, arena, scratch);
        evd_arena_rewind(scratch, mark);
        if (part != NULL && summaries->items[i] != NULL)
            evd_cached_part_share(call, id_of(summaries, each), part, summaries->items[i]);
    }
}

void evd_study_summaries_append(const struct evd_summarisers *all, const struct evd_result_study *study,
                                const struct evd_study_summaries *summaries) {
    for (size_t i = 0; i < all->count; i++) {
        const struct evd_summariser *each = &all->items[i];
        if (summaries->items[i] == NULL) continue;
        each->append(each->self, &all->form->results, study, summaries->items[i]);
        if (each->appended != NULL && !evd_uuid_is_nil(summaries->key))
            *each->appended = evd_made_id("appended", *each->appended, summaries->key, 0);
    }
}
