/* The included reports and the full-text exclusions of a report. */
#include "evidenced/base/array.h"
#include "evidenced/domain/references/study_fields.h"
#include "synthesis/reports/reader/parts.h"

#include <assert.h>

enum { EXPECTED_EXCLUSIONS = 8192, EXPECTED_DROPS = 64 };

static int compare_entries(const void *study, const void *entry) {
    return memcmp(study, entry, sizeof(evd_uuid));
}

/* The study's entry in an update's flow that adds to one of the totals, or NULL. */
static const struct evd_flow_entry *find_entry(const struct evd_flow_reads *counted, evd_uuid study,
                                               const enum evd_flow_key *totals, size_t total_count) {
    const struct evd_flow_entry *first = (const void *)counted->entries.bytes;
    size_t count = counted->entries.size_bytes / sizeof *first;
    const struct evd_flow_entry *entry =
        count == 0 ? NULL : bsearch(&study, first, count, sizeof *first, compare_entries);
    if (entry == NULL) return NULL;
    while (entry > first && evd_uuid_equal(entry[-1].study, study))
        entry--;
    for (; entry < first + count && evd_uuid_equal(entry->study, study); entry++)
        for (size_t i = 0; i < total_count; i++)
            if (evd_flow_adds_to(entry->key, totals[i])) return entry;
    return NULL;
}

bool evd_report_is_previous(const struct evd_report *report, evd_uuid study) {
    static const enum evd_flow_key totals[] = {EVD_FLOW_UNSCREENED, EVD_FLOW_SCREENED, EVD_FLOW_OTHER_UNSCREENED,
                                               EVD_FLOW_OTHER_SCREENED_OUT, EVD_FLOW_OTHER_SOUGHT};
    return report->counted.previous_end_ms != 0 &&
           find_entry(&report->counted, study, totals, EVD_COUNT_OF(totals)) == NULL;
}

void evd_report_lists_begin(struct evd_report *report) {
    report->unretrieved.is_of_exclusions = true;
    report->excluded.is_of_exclusions = report->dropped.is_of_exclusions = true;
    evd_uuid_map_init(&report->excluded.reasons, report->request.arena, EXPECTED_EXCLUSIONS);
    evd_uuid_map_init(&report->dropped.reasons, report->request.arena, EXPECTED_DROPS);
}

static void add_exclusion(struct evd_report_list *list, struct evd_labelled_study study, struct evd_text label,
                          struct evd_arena *arena) {
    const struct evd_text reason = evd_text_copy(arena, label);
    evd_uuid_map_put(&list->reasons, study.id, evd_arena_copy(arena, &reason, sizeof reason));
    evd_study_labels_add(&list->studies, study, arena);
}

static void add_if_dropped(struct evd_report *report, struct evd_labelled_study study) {
    static const enum evd_flow_key dropped = EVD_FLOW_DROPPED_REPORTS;
    const struct evd_flow_reads *counted = &report->counted;
    if (counted->previous_end_ms == 0 || evd_flow_n(counted->flow, dropped) == 0) return;
    const struct evd_flow_entry *entry = find_entry(counted, study.id, &dropped, 1);
    if (entry != NULL)
        add_exclusion(&report->dropped, study, evd_flow_entry_label(counted->flow, *entry), report->request.arena);
}

void evd_report_lists_add(struct evd_report *report, struct evd_cut_studies studies) {
    struct evd_arena *arena = report->request.arena;
    for (const struct evd_cut_study *study = studies.items; study < studies.items + studies.count; study++) {
        struct evd_labelled_study labelled = study->labelled;
        add_if_dropped(report, labelled);
        if (study->flow.key == EVD_FLOW_INCLUDED) {
            labelled.main_report = study->main_report;
            evd_study_labels_add(&report->included.studies, labelled, arena);
        } else if (study->flow.key == EVD_FLOW_EXCLUDED && !evd_report_is_previous(report, labelled.id)) {
            const struct evd_text reason = study->flow.reason;
            add_exclusion(&report->excluded, labelled,
                          evd_text_is_blank(reason) ? EVD_TEXT("") : evd_flow_label(reason), arena);
        } else if (study->flow.key == EVD_FLOW_NOT_RETRIEVED && !evd_report_is_previous(report, labelled.id)) {
            evd_study_labels_add(&report->unretrieved.studies, labelled, arena);
        }
    }
}

static bool is_listed(struct evd_call *call, const struct evd_report *report, const struct evd_external_step *step) {
    int64_t begun_ms;
    return step->kind.value == EVD_EXTERNAL_EXCLUDED && step->count > 0 &&
           evd_flow_step_is_current(call, step, report->request.flow_time.searches, &begun_ms) &&
           begun_ms > report->counted.previous_end_ms;
}

void evd_report_lists_finish(struct evd_call *call, struct evd_report *report) {
    struct evd_arena *arena = report->request.arena;
    struct evd_external_exclusion **next = &report->excluded.elsewhere;
    evd_study_labels_make_unique(report->excluded.studies.items, report->excluded.studies.count, arena);
    evd_study_labels_make_unique(report->unretrieved.studies.items, report->unretrieved.studies.count, arena);
    evd_study_labels_make_unique(report->dropped.studies.items, report->dropped.studies.count, arena);
    evd_study_labels_make_unique(report->included.studies.items, report->included.studies.count, arena);
    evd_study_labels_group(report->included.studies.items, report->included.studies.count, report->totals);
    int64_t last_ms = 0;
    for (struct evd_batch batch = evd_batch_of(EVD_INDEX_external_steps); evd_batch_next(call, &batch);)
        for (size_t i = 0; i < batch.count; i++) {
            const struct evd_external_step *step = batch.records[i];
            if (!is_listed(call, report, step)) continue;
            /* The index has the steps of one millisecond in any order, so `next` stays before those. */
            while (step->at != last_ms && *next != NULL)
                next = &(*next)->next;
            last_ms = step->at;
            struct evd_external_exclusion **place = next, *added = EVD_NEW(arena, struct evd_external_exclusion);
            while (*place != NULL && (*place)->stamp < step->base.stamp)
                place = &(*place)->next;
            *added = (struct evd_external_exclusion){.reason = evd_text_copy(arena, evd_flow_label(step->reason)),
                                                     .count = step->count,
                                                     .stamp = step->base.stamp,
                                                     .next = *place};
            *place = added;
        }
}

struct evd_list_batch evd_list_batch_read(struct evd_call *call, const struct evd_report *report,
                                          const struct evd_report_list *list, size_t first) {
    assert(first <= list->studies.count);
    size_t left = list->studies.count - first;
    struct evd_list_batch batch = {.first = first,
                                   .count = left < call->page.limit ? left : call->page.limit,
                                   .cut_ms = evd_stamp_ms(report->request.stamp)};
    const struct evd_study **stored = EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_study *, batch.count);
    for (size_t i = 0; i < batch.count; i++)
        EVD_WANT(call, STUDY, list->studies.items[first + i].id, &stored[i]);
    evd_reader_fetch(call);
    batch.studies = EVD_NEW_ARRAY(evd_call_arena(call), struct evd_study, batch.count);
    batch.citations = EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_citation *, batch.count);
    for (size_t i = 0; i < batch.count; i++) {
        if (stored[i] == NULL) return (struct evd_list_batch){.outcome = evd_outcome_of(EVD_STORE_IS_CORRUPT)};
        batch.studies[i] = evd_study_extended_by(stored[i], batch.cut_ms);
        if (list == &report->included)
            EVD_WANT(call, CITATION, batch.studies[i].other_fields_from, &batch.citations[i]);
    }
    evd_reader_fetch(call);
    return batch;
}
