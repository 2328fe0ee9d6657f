#include "synthesis/reports/analyses/accounts.h"

#include "evidenced/records/deep_copy.h"
#include "evidenced/records/list.h"
#include "synthesis/reports/analyses/analyses.h"
#include "synthesis/reports/analyses/data_key.h"

enum { EXPECTED_STUDIES = 1024 };

static bool has_finals(const struct evd_report *report) {
    return (report->request.parts & EVD_REPORT_FINAL_RESULTS) != 0;
}

static void add_rows(const struct evd_meta_result *meta, struct evd_uuid_map *seen, struct evd_uuids *ids) {
    for (size_t i = 0; i < meta->row_count; i++) {
        const struct evd_meta_row_result *row = &meta->row_results[i];
        const struct evd_meta_fit *subtotal = meta->subgroup_count > 0 ? &meta->subgroups[row->subgroup].fit : NULL;
        const evd_uuid study = meta->rows[i].study_id;
        bool is_pooled = (meta->overall.status == EVD_META_FITTED && meta->overall.study_count > 1) ||
                         (subtotal != NULL && subtotal->status == EVD_META_FITTED && subtotal->study_count > 1);
        if (is_pooled && row->effect.estimability == EVD_META_ESTIMABLE && evd_uuid_map_add(seen, study))
            *EVD_LIST_APPEND(seen->arena, *ids) = study;
    }
}

void evd_report_account(const struct evd_report *report, size_t at, const struct evd_pooling *pooling,
                        struct evd_arena *scratch) {
    struct evd_report_analyses *analyses = report->analyses;
    if (analyses->accounts != NULL || at != analyses->accounted_count) return;
    if (analyses->accounted_count++ == 0) evd_uuid_map_init(&analyses->is_pooled, report->totals, EXPECTED_STUDIES);
    add_rows(&pooling->meta, &analyses->is_pooled, &analyses->pooled);
    if (has_finals(report))
        evd_final_results_account(&analyses->finals, at, pooling, analyses->plan, &analyses->data, scratch);
}

static void account_rest(const struct evd_report *report, struct evd_arena *scratch) {
    const struct evd_report_analyses *analyses = report->analyses;
    for (size_t i = analyses->accounted_count; i < analyses->count; i++) {
        const struct evd_arena_mark mark = evd_arena_mark(scratch);
        evd_report_account(report, i,
                           evd_analysis_pool_totals(&analyses->items[i], analyses->plan, &analyses->data, scratch),
                           scratch);
        evd_arena_rewind(scratch, mark);
    }
}

/* Wholly in `arena`. */
static const struct evd_accounts *accounts_of(const struct evd_report *report, struct evd_arena *arena,
                                              struct evd_arena *scratch) {
    const struct evd_report_analyses *analyses = report->analyses;
    struct evd_accounts *accounts = EVD_NEW(arena, struct evd_accounts);
    account_rest(report, scratch);
    accounts->pooled.count = analyses->pooled.count;
    accounts->pooled.items = evd_arena_copy(arena, analyses->pooled.items, analyses->pooled.count * sizeof(evd_uuid));
    if (!has_finals(report)) return accounts;
    const struct evd_arena_mark mark = evd_arena_mark(scratch);
    const struct evd_results_not_pooled list = evd_results_not_pooled_of(&analyses->finals, analyses->plan, scratch);
    accounts->not_pooled = evd_deep_copy(&evd_type_results_not_pooled, &list, arena);
    evd_arena_rewind(scratch, mark);
    struct evd_studies_not_pooled *counts = EVD_NEW_ARRAY(arena, struct evd_studies_not_pooled, analyses->count);
    for (size_t i = 0; i < analyses->count; i++)
        counts[i] = evd_studies_not_pooled_in(&analyses->finals, i);
    accounts->by_analysis = counts;
    return accounts;
}

const struct evd_accounts *evd_report_accounts(struct evd_call *call, const struct evd_report *report) {
    struct evd_report_analyses *analyses = report->analyses;
    if (analyses->accounts != NULL) return analyses->accounts;
    const evd_uuid key = evd_data_key_with(evd_report_data_key(call, report), "accounts",
                                           has_finals(report) ? evd_uuid_part(&analyses->finals_digest) : EVD_TEXT(""));
    if (evd_uuid_is_nil(key)) return analyses->accounts = accounts_of(report, report->totals, evd_call_arena(call));
    const struct evd_accounts *accounts = evd_cached_part_borrow(call, key, report->totals);
    if (accounts == NULL) {
        struct evd_cached_part *part = evd_cached_part_new(call, report->totals);
        accounts = accounts_of(report, evd_cached_part_arena(part), evd_call_arena(call));
        evd_cached_part_share(call, key, part, accounts);
    }
    return analyses->accounts = accounts;
}
