/*
 * Reads what the checks of gold take: candidates and drafts. Two store calls fetch the usual records of a whole batch.
 * Each study is then checked in a scope that inherits them, and reads whatever else it needs.
 */
#include "evidenced/base/array.h"
#include "evidenced/domain/people/authority.h"
#include "evidenced/domain/reconciliation/task.h"
#include "evidenced/domain/sessions/pin_map.h"
#include "evidenced/domain/stages/summary.h"
#include "evidenced/domain/studies/study.h"
#include "evidenced/records/keys.h"
#include "evidenced/runtime/result_cache.h"
#include "evidenced/synthesis/domain/checks/corrections.h"
#include "evidenced/workflow/answers.h"
#include "evidenced/workflow/batch.h"
#include "evidenced/workflow/draft_copies.h"
#include "evidenced/workflow/form_digest.h"
#include "evidenced/workflow/link.h"
#include "evidenced/workflow/resolution.h"
#include "evidenced/workflow/review.h"
#include "evidenced/workflow/revisions.h"
#include "evidenced/workflow/tasks.h"
#include "synthesis/reports/analyses/analyses.h"
#include "synthesis/reports/reader/checks.h"

#include <assert.h>

enum { PREFETCHED_DRAFTS = 4000, PREFETCHED_ANSWERS = 12000 };

/* Where reconciled gold differs from its candidates. Finding that out takes the answers of all of them. */
struct evd_contradiction_cases {
    evd_uuid id;                            /* in the cache; nil: they are not cached */
    const struct evd_recorded_cases *cases; /* NULL after a miss */
};

static const void *make_summary(void *self, const struct evd_result_form *form, const struct evd_result_study *study,
                                struct evd_arena *arena, struct evd_arena *scratch) {
    (void)form, (void)scratch;
    return evd_checked_study_of(self, study, arena);
}

static void append_summary(void *self, const struct evd_result_form *form, const struct evd_result_study *study,
                           const void *summary) {
    (void)form, (void)study;
    evd_form_checks_add(self, summary);
}

struct evd_gold_checks *evd_gold_checks_new(struct evd_call *call, const struct evd_report *report,
                                            struct evd_summarisers *summarisers) {
    struct evd_arena *arena = evd_call_arena(call);
    struct evd_report_checks *reading = report->checks;
    const struct evd_result_form *form = &summarisers->form->results;
    const struct evd_analysis_plan *plan = report->analyses->plan;
    struct evd_gold_checks *checks = EVD_NEW(arena, struct evd_gold_checks);
    const struct evd_form *head;
    *checks = (struct evd_gold_checks){.reading = reading,
                                       .form = summarisers->form,
                                       .results = {.checks = &reading->checks,
                                                   .form = form,
                                                   .analysed = evd_analysed_of(&reading->checks, plan, form->id)},
                                       .of_batch = summarisers->of_batch};
    evd_buffer_init(&checks->results.quoted_files, reading->checks.arena, 0);
    EVD_WANT(call, FORM, form->id, &head);
    evd_reader_fetch(call);
    if (head != NULL) { /* only a form without work is deleted */
        checks->comparison = evd_comparison_read(call, head);
        checks->head_digest = evd_form_digest(head, checks->comparison.history, arena);
    }
    summarisers->checks = &checks->results;
    /* Only the studies of an analysed form have their arms' former names. */
    evd_uuid name = evd_made_id("checks", form->id, form->id, evd_report_analyses_need(report, form));
    /* The cached findings are worded. */
    evd_checklist_add_fact(&name,
                           evd_text_from(evd_review_message(reading->checks.scope, "{subject}/{subjects}", arena)));
    evd_summarisers_add(
        summarisers, (struct evd_summariser){.make = make_summary,
                                             .append = append_summary,
                                             .self = &checks->results,
                                             .context = evd_digest_with(name, &evd_type_analysis_plan, plan, arena)});
    return checks;
}

/*
 * Requests the drafts, indexed like the summary's members. An entry stays NULL unless that member's session is
 * completed.
 */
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

static struct evd_contradiction_cases find_contradictions(struct evd_call *call, const struct evd_gold_checks *checks,
                                                          const struct evd_result_study *study) {
    struct evd_arena *arena = evd_call_arena(call);
    if (study->gold == NULL || evd_uuid_is_nil(study->gold->saved) || !evd_result_cache_serves(call))
        return (struct evd_contradiction_cases){0};
    const struct evd_uuids inputs = evd_task_inputs_read(call, study->study, study->gold->form);
    const struct evd_text parts[] = {evd_uuid_part(&checks->head_digest),
                                     {(const char *)inputs.items, inputs.count * sizeof *inputs.items},
                                     {(const char *)&study->gold_state.value, sizeof study->gold_state.value}};
    const evd_uuid id =
        evd_digest_with_study(evd_uuid_derive("contradictions", parts, EVD_COUNT_OF(parts)), study, arena);
    return (struct evd_contradiction_cases){.id = id, .cases = evd_cached_part_borrow(call, id, checks->of_batch)};
}

void evd_gold_checks_begin_batch(struct evd_call *call, struct evd_gold_checks *checks,
                                 const struct evd_gold_batch *batch) {
    const struct evd_report_checks *reading = checks->reading;
    checks->known = EVD_NEW_ARRAY(evd_call_arena(call), struct evd_contradiction_cases, batch->count);
    for (size_t i = 0; i < batch->count; i++)
        checks->known[i] = find_contradictions(call, checks, &batch->studies[i]);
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
        if (checks->known[i].cases != NULL) continue;
        EVD_WANT(call, RECONCILIATION_VERSION, gold->saved, &unused);
        for (size_t at = 0; at < gold->inputs.count && at < EVD_PREFETCHED_PEOPLE; at++) {
            EVD_WANT(call, FORM_SESSION_VERSION, gold->inputs.items[at], &unused);
            EVD_WANT(call, PIN_MAP, gold->inputs.items[at], &maps[map_count++]);
        }
    }
    evd_reader_fetch(call);
    evd_revision_packs_prefetch(call, maps, map_count, PREFETCHED_ANSWERS);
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

static void check_contradictions(struct evd_call *call, const struct evd_gold_checks *checks,
                                 const struct evd_result_study *exported, const struct evd_gold_snapshot *gold) {
    evd_check_contradictions(&checks->reading->checks, gold, exported->gold_state.value == EVD_GOLD_OUTDATED,
                             evd_gold_contradictions_read(call, exported->study, &checks->comparison, gold));
}

static const struct evd_recorded_cases *cache_contradictions(struct evd_call *call,
                                                             const struct evd_gold_checks *checks,
                                                             const struct evd_result_study *exported, evd_uuid id) {
    struct evd_checklist *checklist = checks->reading->checks.checklist;
    struct evd_cached_part *part = evd_cached_part_new(call, checks->of_batch);
    struct evd_recorded_cases *cases = EVD_NEW(evd_cached_part_arena(part), struct evd_recorded_cases);
    cases->arena = evd_cached_part_arena(part);
    checklist->recording = cases;
    check_contradictions(call, checks, exported, exported->gold);
    checklist->recording = NULL;
    evd_cached_part_share(call, id, part, cases);
    return cases;
}

/* Against the latest gold, which a publication since the cut may have replaced. */
void evd_gold_checks_add_work(struct evd_call *call, const struct evd_gold_checks *checks,
                              const struct evd_gold_batch *batch, size_t at,
                              const struct evd_dispute_summary *disputes) {
    const struct evd_result_study *exported = &batch->studies[at];
    const struct evd_study *study = exported->study;
    if (study == NULL) return;
    struct evd_report_checks *reading = checks->reading;
    if (disputes != NULL)
        evd_checklist_add_recorded(reading->checks.checklist, &disputes->cases);
    else
        evd_check_disputes(&checks->results, exported);
    const struct evd_report_gold *known = evd_uuid_map_get(&checks->form->gold, study->base.id);
    const struct evd_gold_snapshot *gold;
    assert(known != NULL);
    EVD_WANT(call, GOLD_SNAPSHOT, known->latest, &gold);
    evd_reader_fetch(call);
    if (gold == NULL || gold->retraction.size_bytes > 0) return;
    if (!evd_view_sees_form_work(call, reading->workflow, study, gold->form)) return;
    check_reviewers(call, reading, study, gold);
    check_reconcilers(call, reading, study, gold);
    struct evd_contradiction_cases found = checks->known[at];
    if (evd_uuid_is_nil(found.id) || !evd_uuid_equal(gold->base.id, exported->gold->base.id)) {
        check_contradictions(call, checks, exported, gold);
        return;
    }
    if (found.cases == NULL) found.cases = cache_contradictions(call, checks, exported, found.id);
    evd_checklist_add_recorded(reading->checks.checklist, found.cases);
}

/* Quoted files. */

static evd_uuid held_key(evd_uuid study, evd_uuid file) {
    return evd_made_id("heldFile", study, file, 0);
}

/* Does one of its reports, or a duplicate that was merged into one, have the file, or did it? */
static bool had_file(struct evd_call *call, const struct evd_uuid_map *held, struct evd_quoted_file quoted) {
    const struct evd_study *owner;
    EVD_WANT(call, STUDY, quoted.study, &owner);
    evd_reader_fetch(call);
    const struct evd_study_reports reports =
        owner != NULL ? evd_study_reports_read(call, owner) : (struct evd_study_reports){0};
    for (size_t i = 0; i < reports.count; i++)
        for (size_t at = 0; at <= reports.items[i]->aliases.count; at++) {
            const evd_uuid id = at == 0 ? reports.items[i]->base.id : reports.items[i]->aliases.items[at - 1];
            if (evd_uuid_map_get(held, held_key(id, quoted.file)) != NULL) return true;
            EVD_WANT(call, STUDY, id, &owner);
            evd_reader_fetch(call);
            for (size_t k = 0; owner != NULL && k < owner->deleted_files.count; k++)
                if (evd_uuid_equal(evd_quoted_file_id(owner->deleted_files.items[k]), quoted.file)) return true;
        }
    return false;
}

void evd_gold_checks_add_files(struct evd_call *call, const struct evd_gold_checks *checks) {
    const struct evd_quoted_file *quoted = (const struct evd_quoted_file *)checks->results.quoted_files.bytes;
    const size_t count = checks->results.quoted_files.size_bytes / sizeof *quoted;
    struct evd_uuid_map held;
    if (count == 0) return;
    evd_uuid_map_init(&held, checks->reading->checks.arena, count);
    for (struct evd_batch batch = evd_batch_of(EVD_INDEX_files_of_study); evd_batch_next(call, &batch);)
        for (size_t i = 0; i < batch.count; i++) {
            const struct evd_study_file *file = batch.records[i];
            evd_uuid_map_put(&held, held_key(file->study, evd_quoted_file_id(file->sha256)), &held);
        }
    for (size_t i = 0; i < count; i++) {
        if (evd_uuid_map_get(&held, held_key(quoted[i].study, quoted[i].file)) != NULL) continue;
        struct evd_reader_scope scope = evd_reader_scope_inherit(call);
        if (!had_file(call, &held, quoted[i])) evd_check_unknown_file(&checks->results, quoted[i]);
        evd_reader_scope_end(call, &scope);
    }
}
