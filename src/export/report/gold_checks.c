/*
 * Reads what the checks of gold take: candidates and drafts. Two store calls fetch the usual records of a whole batch.
 * Each study is then checked in a scope that inherits them, and reads whatever else it needs.
 */
#include "evidenced/domain/checks/corrections.h"
#include "evidenced/domain/people/authority.h"
#include "evidenced/domain/reconciliation/task.h"
#include "evidenced/domain/sessions/pin_map.h"
#include "evidenced/domain/stages/summary.h"
#include "evidenced/domain/studies/study.h"
#include "evidenced/workflow/answers.h"
#include "evidenced/workflow/draft_copies.h"
#include "evidenced/workflow/resolution.h"
#include "evidenced/workflow/review.h"
#include "evidenced/workflow/tasks.h"
#include "export/report/checks.h"

#include <assert.h>

enum { PREFETCHED_DRAFTS = 4000, PREFETCHED_ANSWERS = 12000 };

struct evd_gold_checks *evd_gold_checks_new(struct evd_call *call, struct evd_report_checks *reading,
                                            const struct evd_report_form *form) {
    struct evd_gold_checks *checks = EVD_NEW(evd_call_arena(call), struct evd_gold_checks);
    const struct evd_form *head;
    *checks = (struct evd_gold_checks){
        .reading = reading, .form = form, .results = {.checks = &reading->checks, .form = &form->results}};
    EVD_WANT(call, FORM, form->results.id, &head);
    evd_reader_fetch(call);
    if (head != NULL) checks->comparison = evd_comparison_read(call, head); /* only a form without work is deleted */
    return checks;
}

/* By member of the form's summary; NULL unless their session is completed. */
static const struct evd_session_draft **want_session_drafts(struct evd_call *call, const struct evd_study *study,
                                                            const struct evd_form_summary *summary) {
    const struct evd_summary_member *members = summary->members.items;
    const struct evd_session_draft **drafts =
        EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_session_draft *, summary->members.count);
    for (size_t i = 0; i < summary->members.count; i++)
        if (members[i].state.value == EVD_SESSION_COMPLETED)
            EVD_WANT(call, SESSION_DRAFT, evd_study_session_id(study, summary->form, members[i].reviewer), &drafts[i]);
    return drafts;
}

static struct evd_reconciled_task want_task(struct evd_call *call, const struct evd_report_checks *reading,
                                            const struct evd_study *study, evd_uuid form) {
    const struct evd_gold_task *task = evd_task_find(study, form);
    size_t count = task->generation == 0 ? 0 : reading->member_count; /* one that never started has no drafts */
    const struct evd_reconciliation_draft **drafts =
        EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_reconciliation_draft *, count);
    for (size_t i = 0; i < count; i++)
        EVD_WANT(call, RECONCILIATION_DRAFT,
                 evd_reconciliation_draft_id(study->base.id, form, reading->members[i]->investigator), &drafts[i]);
    return (struct evd_reconciled_task){
        .task = task, .members = reading->members, .drafts = drafts, .member_count = count};
}

/* Only packs, because their size is bounded. */
static void prefetch_packs(struct evd_call *call, const struct evd_pin_map *const *maps, size_t count) {
    const struct evd_revision_pack *pack;
    for (size_t i = 0, answers = 0; i < count; i++) {
        struct evd_pins pins;
        if (maps[i] == NULL || !evd_pins_unpack(maps[i]->pins, &pins)) continue;
        answers += pins.count;
        for (size_t at = 0; answers <= PREFETCHED_ANSWERS && at < pins.count; at++)
            EVD_WANT(call, REVISION_PACK, evd_pin_map_pack(maps[i], &pins.items[at]), &pack);
    }
    evd_reader_fetch(call);
}

static void prefetch(struct evd_call *call, const struct evd_report_checks *reading,
                     const struct evd_gold_batch *batch) {
    const struct evd_pin_map **maps =
        EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_pin_map *, batch->count *EVD_PREFETCHED_PEOPLE);
    const struct evd_record *unused;
    size_t map_count = 0;
    for (size_t i = 0; i < batch->count; i++) {
        const struct evd_gold_snapshot *gold = batch->studies[i].gold;
        const struct evd_study *study = batch->studies[i].study;
        if (gold == NULL) continue;
        const struct evd_form_summary *summary = evd_summary_find(evd_summary_of(study), gold->form);
        if (summary != NULL && summary->members.count <= EVD_PREFETCHED_PEOPLE)
            (void)want_session_drafts(call, study, summary);
        if (i * reading->member_count < PREFETCHED_DRAFTS) (void)want_task(call, reading, study, gold->form);
        if (evd_uuid_is_nil(gold->saved)) continue; /* it is compared only if its candidates have changed */
        EVD_WANT(call, RECONCILIATION_VERSION, gold->saved, &unused);
        for (size_t at = 0; at < gold->inputs.count && at < EVD_PREFETCHED_PEOPLE; at++) {
            EVD_WANT(call, FORM_SESSION_VERSION, gold->inputs.items[at], &unused);
            EVD_WANT(call, PIN_MAP, gold->inputs.items[at], &maps[map_count++]);
        }
    }
    evd_reader_fetch(call);
    prefetch_packs(call, maps, map_count);
}

/* `version` is a session's version or a gold snapshot. */
static struct evd_saved_answers read_saved(struct evd_call *call, evd_uuid version) {
    struct evd_answers saved = {0};
    EVD_WANT(call, PIN_MAP, version, &saved.map);
    evd_reader_fetch(call);
    evd_answers_read(call, &saved);
    return (struct evd_saved_answers){.items = saved.revisions,
                                      .count = evd_answers_are_whole(&saved) ? saved.pins.count : 0};
}

static bool can_extract(const struct evd_report_checks *reading, evd_uuid person) {
    for (size_t i = 0; i < reading->member_count; i++)
        if (evd_uuid_equal(reading->members[i]->investigator, person))
            return evd_authority_has(reading->members[i], EVD_CAN_EXTRACT);
    return false;
}

static void check_reviewers(struct evd_call *call, struct evd_report_checks *reading, const struct evd_study *study,
                            const struct evd_gold_snapshot *gold) {
    const struct evd_form_summary *summary = evd_summary_find(evd_summary_of(study), gold->form);
    if (summary == NULL) return;
    const struct evd_session_draft **drafts = want_session_drafts(call, study, summary);
    evd_reader_fetch(call);
    for (size_t i = 0; i < summary->members.count; i++) {
        if (drafts[i] == NULL) continue;
        struct evd_completed_form form = {.reviewer = summary->members.items[i].reviewer,
                                          .is_former = !can_extract(reading, summary->members.items[i].reviewer),
                                          .draft = drafts[i],
                                          .requests = reading->requests,
                                          .request_count = reading->request_count};
        if (evd_uuid_map_get(&reading->copied, form.draft->session) != NULL) {
            form.copy_count = evd_draft_copies_read(call, form.draft->session, &form.copies);
            form.saved = read_saved(call, form.draft->base_version);
        }
        evd_check_completed_form(&reading->checks, gold, &form);
    }
}

static void check_reconcilers(struct evd_call *call, struct evd_report_checks *reading, const struct evd_study *study,
                              const struct evd_gold_snapshot *gold) {
    struct evd_reconciled_task reconciled = want_task(call, reading, study, gold->form);
    bool has_draft = false;
    evd_reader_fetch(call);
    for (size_t i = 0; i < reconciled.member_count; i++)
        has_draft |= reconciled.drafts[i] != NULL && reconciled.drafts[i]->resolution != NULL;
    if (has_draft) reconciled.gold_answers = read_saved(call, reconciled.task->gold);
    evd_check_reconciled_task(&reading->checks, gold, &reconciled);
}

/* Against the latest gold, which a publication since the cut may have replaced. */
static void check_work(struct evd_call *call, const struct evd_gold_checks *checks,
                       const struct evd_result_study *exported) {
    const struct evd_study *study = exported->study;
    struct evd_report_checks *reading = checks->reading;
    const struct evd_report_gold *known = evd_uuid_map_get(&checks->form->gold, study->base.id);
    const struct evd_gold_snapshot *gold;
    assert(known != NULL);
    EVD_WANT(call, GOLD_SNAPSHOT, known->latest, &gold);
    evd_reader_fetch(call);
    if (gold == NULL || gold->retraction.size_bytes > 0) return;
    if (!evd_view_sees_form_work(call, reading->workflow, study, gold->form)) return;
    check_reviewers(call, reading, study, gold);
    check_reconcilers(call, reading, study, gold);
    evd_check_contradictions(&reading->checks, gold, exported->reason == EVD_OMITTED_OUTDATED,
                             evd_gold_contradictions_read(call, study, &checks->comparison, gold));
}

void evd_gold_checks_add(struct evd_call *call, struct evd_gold_checks *checks, const struct evd_gold_batch *batch) {
    prefetch(call, checks->reading, batch);
    for (size_t i = 0; i < batch->count; i++) {
        struct evd_reader_scope scope = evd_reader_scope_inherit(call);
        evd_form_checks_add(&checks->results, &batch->studies[i]);
        if (batch->studies[i].study != NULL) check_work(call, checks, &batch->studies[i]);
        evd_reader_scope_end(call, &scope);
    }
}
