/* Reads what the checks of the project and its studies take, and shows the findings. */
#include "synthesis/reports/reader/checks.h"

#include "evidenced/domain/references/duplicate.h"
#include "evidenced/domain/stages/summary.h"
#include "evidenced/migrations/readers/workflow/dismissals.h"
#include "evidenced/runtime/result_cache.h"
#include "evidenced/synthesis/domain/checks/analyses.h"
#include "evidenced/synthesis/domain/checks/project.h"
#include "evidenced/synthesis/domain/checks/ratings.h"
#include "evidenced/workflow/doubtful_merges.h"
#include "evidenced/workflow/duplicate_search.h"
#include "evidenced/workflow/memberships.h"
#include "evidenced/workflow/merge.h"
#include "evidenced/workflow/ranking.h"
#include "evidenced/workflow/study_update.h"
#include "synthesis/reports/analyses/analyses.h"
#include "synthesis/reports/analyses/grade.h"
#include "synthesis/reports/counts_themes_outside/syntheses.h"
#include "synthesis/reports/reader/included_count.h"
#include "synthesis/reports/reader/readings.h"
#include "synthesis/reports/versions/retractions.h"

#include <assert.h>

enum { BATCH_COPIES = 16 /* each may be as large as a draft */, EXPECTED_COPIES = 1024 };

/* The project. */

static void read_members(struct evd_call *call, struct evd_report_checks *reading) {
    reading->member_count = evd_memberships_read(call, call->ids.project, &reading->members);
    const struct evd_person **people =
        EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_person *, reading->member_count);
    for (size_t i = 0; i < reading->member_count; i++)
        evd_reader_want_person(call, reading->members[i]->investigator, &people[i]);
    evd_reader_fetch(call);
    for (size_t i = 0; i < reading->member_count; i++)
        evd_checks_add_person(&reading->checks, reading->members[i]->investigator, people[i]);
}

static void check_stage(struct evd_call *call, struct evd_report_checks *reading, const struct evd_stage_rules *rules) {
    const struct evd_value id = {.kind = EVD_VALUE_UUID, .uuid = rules->settings->stage};
    const struct evd_scan scan = {
        .index = EVD_INDEX_open_change_requests, .equal = &id, .equal_count = 1, .limit = EVD_LIMIT_PAGE};
    const struct evd_change_request *const *requests;
    size_t count;
    evd_reader_scan(call, &scan, &requests, &count);
    evd_check_requests(&reading->checks, id.uuid, requests, count);
    for (size_t i = 0; i < count; i++)
        reading->requests[reading->request_count++] = requests[i];
    if (rules->settings->closure == NULL) return;
    const struct evd_ranking *ranking;
    EVD_WANT(call, RANKING, id.uuid, &ranking);
    evd_reader_fetch(call);
    evd_check_closure(&reading->checks, rules, evd_ranking_hides_votes(call, rules, ranking) ? NULL : ranking);
}

static void add_pairs(struct evd_call *call, struct evd_report_checks *reading, const struct evd_batch *batch) {
    const struct evd_pair_studies *studies =
        evd_listed_pairs_read(call, (const struct evd_duplicate_pair *const *)batch->records, batch->count);
    for (size_t i = 0; i < batch->count; i++)
        if (studies[i].is_open)
            evd_study_checks_add_pair(&reading->studies, studies[i].primary->base.id, studies[i].duplicate->base.id);
}

static void check_merges(struct evd_checks *checks, struct evd_doubtful_merges merges) {
    for (size_t i = 0; i < merges.count; i++)
        evd_check_merge(checks, merges.items[i].study, merges.items[i].id, &merges.items[i].hidden);
}

static void read_duplicates(struct evd_call *call, struct evd_report_checks *reading) {
    const struct evd_value queued = {.kind = EVD_VALUE_TEXT,
                                     .text = evd_name_text(&evd_names_pair_state, evd_name_of(EVD_PAIR_QUEUED))};
    const struct evd_scan pairs = {
        .index = EVD_INDEX_duplicate_pairs, .equal = &queued, .equal_count = 1, .limit = EVD_BATCH_RECORDS};
    reading->unsearched = evd_unsearched_read(call);
    for (struct evd_batch batch = {.scan = pairs}; evd_batch_next(call, &batch);)
        add_pairs(call, reading, &batch);
    for (struct evd_doubtful_merges merges = {0}; !merges.next.is_at_citations;) {
        struct evd_reader_scope scope = evd_reader_scope_inherit(call);
        merges = evd_doubtful_merges_read(call, merges.next);
        check_merges(&reading->checks, merges);
        evd_reader_scope_end(call, &scope);
    }
}

/* Few sessions have any, so one walk saves a scan for each of the others. */
static void read_copies(struct evd_call *call, struct evd_report_checks *reading) {
    evd_uuid_map_init(&reading->copied, reading->checks.arena, EXPECTED_COPIES);
    for (struct evd_batch batch = {.scan = {.index = EVD_INDEX_draft_copies, .limit = BATCH_COPIES}};
         evd_batch_next(call, &batch);)
        for (size_t i = 0; i < batch.count; i++) {
            const struct evd_draft_copy *copy = batch.records[i];
            if (copy->state.value == EVD_COPY_KEPT) evd_uuid_map_put(&reading->copied, copy->session, reading);
        }
}

struct evd_report_checks *evd_report_checks_new(struct evd_call *call, const struct evd_report *report) {
    struct evd_report_checks *reading = EVD_NEW(report->totals, struct evd_report_checks);
    struct evd_uuids forms = {.items = EVD_NEW_ARRAY(report->totals, evd_uuid, report->form_count)};
    for (; forms.count < report->form_count; forms.count++)
        forms.items[forms.count] = report->forms[forms.count].results.id;
    evd_checks_init(&reading->checks, call->membership, report->totals, evd_call_arena(call));
    reading->checks.scope = report->analyses->data.scope;
    reading->checks.memo = evd_result_cache_memo(call, report->totals);
    reading->studies = (struct evd_study_checks){
        .checks = &reading->checks, .workflow = report->workflow, .flow = report->rules, .forms = forms};
    const struct evd_retraction_coverage coverage = evd_retraction_coverage_read(call, report->request.stamp);
    if (coverage.ended_at == 0) reading->studies.retraction_list = coverage.check;
    evd_study_checks_init(&reading->studies);
    reading->workflow = evd_workflow_read(call);
    reading->requests =
        EVD_NEW_ARRAY(report->totals, const struct evd_change_request *, reading->workflow->count *EVD_LIMIT_PAGE);
    for (size_t i = 0; i < reading->workflow->count; i++)
        check_stage(call, reading, &reading->workflow->stages[i]);
    read_members(call, reading);
    read_duplicates(call, reading);
    read_copies(call, reading);
    reading->runs = evd_report_runs_read(call, reading->workflow, UINT64_MAX, report->totals);
    return reading;
}

/* Studies. */

static void read_person(struct evd_call *call, struct evd_checks *checks, evd_uuid id) {
    const struct evd_person *person;
    if (evd_uuid_map_get(&checks->names, id) != NULL) return;
    evd_reader_want_person(call, id, &person);
    evd_reader_fetch(call);
    evd_checks_add_person(checks, id, person);
}

/* The author of adopted work need not be a member. */
static void read_authors(struct evd_call *call, struct evd_checks *checks, const struct evd_cut_study *study) {
    const struct evd_canonical_summary *screened = evd_summary_of(study->screened),
                                       *stored = evd_summary_of(study->stored);
    for (size_t i = 0; i < screened->profiles.count; i++) {
        const struct evd_profile_summary *entry = &screened->profiles.items[i];
        for (size_t at = 0; at < entry->votes.count; at++)
            read_person(call, checks, entry->votes.items[at].reviewer);
        if (entry->adjudication != NULL) read_person(call, checks, entry->adjudication->reviewer);
    }
    for (size_t i = 0; i < stored->forms.count; i++)
        for (size_t at = 0; at < stored->forms.items[i].members.count; at++)
            read_person(call, checks, stored->forms.items[i].members.items[at].reviewer);
}

void evd_report_checks_add(struct evd_call *call, struct evd_report_checks *reading, struct evd_cut_studies studies) {
    const struct evd_study **whole = EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_study *, studies.count);
    for (size_t i = 0; i < studies.count; i++) /* the walk may have left out the abstract */
        if (evd_study_checks_read_texts(&reading->studies, &studies.items[i]))
            EVD_WANT(call, STUDY, studies.items[i].labelled.id, &whole[i]);
    evd_reader_fetch(call);
    for (size_t i = 0; i < studies.count; i++) {
        struct evd_cut_study study = studies.items[i];
        if (whole[i] != NULL) study.stored = whole[i];
        read_authors(call, &reading->checks, &study);
        evd_study_checks_add(&reading->studies, &study);
        evd_run_results_add(&reading->runs, study.stored, evd_call_arena(call));
        evd_study_labels_add(&reading->labels, studies.items[i].labelled, reading->checks.arena);
    }
}

void evd_report_checks_add_citations(struct evd_call *call, struct evd_report_checks *reading,
                                     const struct evd_copy_walk *walk, struct evd_records batch) {
    const struct evd_citation *const *citations = (const struct evd_citation *const *)batch.items;
    for (size_t i = 0; i < batch.count; i++) {
        evd_study_checks_add_citation(&reading->studies, citations[i]);
        evd_unsearched_add_citation(&reading->unsearched, citations[i]);
    }
    check_merges(&reading->checks, evd_doubtful_matches_read(call, citations, batch.count, evd_copy_walk_id(walk)));
}

/* The findings. */

static void read_titles(struct evd_call *call, const struct evd_labelled_study *labelled, size_t count,
                        struct evd_uuid_map *shown) {
    const struct evd_study *studies[EVD_BATCH_RECORDS];
    struct evd_reader_scope scope = evd_reader_scope_inherit(call);
    for (size_t i = 0; i < count; i++)
        EVD_WANT(call, STUDY, labelled[i].id, &studies[i]);
    evd_reader_fetch(call);
    for (size_t i = 0; i < count; i++) {
        assert(studies[i] != NULL); /* the walk found it in this snapshot */
        const struct evd_finding_study study = {
            .id = labelled[i].id,
            .label = labelled[i].label,
            .title = evd_text_copy(shown->arena, evd_text_cut(studies[i]->title, EVD_LIMIT_NAME_BYTES))};
        evd_uuid_map_put(shown, study.id, evd_arena_copy(shown->arena, &study, sizeof study));
    }
    evd_reader_scope_end(call, &scope);
}

/* A struct evd_finding_study for each study that a finding names. */
static struct evd_uuid_map read_named(struct evd_call *call, struct evd_report_checks *reading) {
    struct evd_labelled_study *items = reading->labels.items;
    struct evd_uuid_map shown;
    size_t count = 0;
    for (size_t i = 0; i < reading->labels.count; i++)
        if (evd_uuid_map_get(&reading->checks.checklist->named, items[i].id) != NULL) items[count++] = items[i];
    reading->labels.count = count;
    evd_study_labels_make_unique(items, count, reading->checks.arena);
    evd_uuid_map_init(&shown, reading->checks.arena, count);
    for (size_t at = 0; at < count; at += EVD_BATCH_RECORDS)
        read_titles(call, items + at, count - at < EVD_BATCH_RECORDS ? count - at : EVD_BATCH_RECORDS, &shown);
    return shown;
}

static struct evd_review_finding show_finding(const struct evd_uuid_map *shown, const struct evd_checklist_entry *kind,
                                              const struct evd_checklist_finding *finding, struct evd_arena *arena) {
    struct evd_review_finding view = {
        .id = finding->ids.key,
        .key = finding->ids.key,
        .cause = finding->cause == NULL ? ((struct evd_text){0}) : evd_text_from(finding->cause),
        .kind = evd_text_from(kind->name),
        .title = evd_text_from(kind->title),
        .effect = evd_text_from(kind->effect),
        .detail = finding->detail,
        .subject = finding->heading,
        .fact = finding->fact,
        .outcome = finding->outcome,
        .stage = finding->stage,
        .form = finding->form,
        .analysis = finding->analysis,
        .table = finding->table,
        .row = finding->row,
        .study_count = finding->study_count,
        .studies.items = EVD_NEW_ARRAY(arena, struct evd_finding_study, finding->studies.count)};
    for (size_t i = 0; i < finding->studies.count; i++) {
        const struct evd_finding_study *study = evd_uuid_map_get(shown, finding->studies.items[i]);
        if (study != NULL) view.studies.items[view.studies.count++] = *study; /* NULL: added after the cut */
    }
    return view;
}

static struct evd_acceptance_view *show_acceptance(const struct evd_finding_acceptance *stored,
                                                   struct evd_arena *arena) {
    if (stored == NULL) return NULL;
    const struct evd_acceptance_view view = {.reason = stored->reason, .actor = stored->actor, .at = stored->at};
    return evd_arena_copy(arena, &view, sizeof view);
}

/* A dismissed finding gets the id that its dismissal is stored under, by which a request reopens it. */
static void read_acceptances(struct evd_call *call, const struct evd_finding_ids *ids, struct evd_review_checks *view) {
    if (view->findings.count == 0) return;
    const struct evd_dismissal *dismissals = evd_dismissals_read(call, ids, view->findings.count);
    for (size_t i = 0; i < view->findings.count; i++) {
        struct evd_review_finding *finding = &view->findings.items[i];
        /* Only a confirmation settles an outdated rating. */
        if (!evd_text_equal(finding->kind, evd_text_from(evd_checklist_kinds[EVD_CHECKLIST_OUTDATED_RATING].name)))
            finding->accepted = show_acceptance(dismissals[i].acceptance, evd_call_arena(call));
        if (finding->accepted != NULL) finding->id = dismissals[i].id;
        view->open_count += finding->accepted == NULL;
    }
}

/* A damaged set of tables has no findings here. Its own page and the verification report it. */
static void check_ratings(struct evd_call *call, const struct evd_report *report) {
    struct evd_grade_summary summary;
    struct evd_reader_scope scope = evd_reader_scope_inherit(call);
    if (evd_report_grade(call, report, &summary).code == EVD_OK) evd_check_ratings(&report->checks->checks, &summary);
    evd_reader_scope_end(call, &scope);
}

/* At least. Without screening, a form has studies that the flow does not include. */
static size_t count_cited(const struct evd_report *report) {
    const struct evd_flow *flow = report->counted.flow; /* NULL: the stages have no order */
    size_t count = flow == NULL ? 0 : (size_t)evd_flow_n(flow, EVD_FLOW_TOTAL_REPORTS);
    for (size_t i = 0; i < report->form_count; i++) {
        const size_t included = evd_report_form_included_count(&report->forms[i]);
        if (included > count) count = included;
    }
    return count;
}

struct evd_review_checks evd_report_findings(struct evd_call *call, const struct evd_report *report) {
    struct evd_report_checks *reading = report->checks;
    assert(reading != NULL);
    struct evd_checklist *checklist = reading->checks.checklist;
    evd_check_model_runs(call, &reading->runs, &reading->checks);
    evd_check_unsearched(&reading->checks, reading->unsearched);
    evd_study_checks_finish(&reading->studies);
    struct evd_review_size size = evd_report_check_analyses(call, report);
    size.reports = count_cited(report);
    evd_check_review_size(&reading->checks, size);
    check_ratings(call, report);
    evd_report_syntheses_check(report, &reading->checks);
    evd_check_flow(&reading->checks, report->counted.flow);
    evd_checklist_finish(checklist);
    const struct evd_uuid_map shown = read_named(call, reading);
    size_t count = 0;
    for (size_t kind = 0; kind < EVD_CHECKLIST_KINDS; kind++)
        count += checklist->counts[kind];
    int64_t cut_ms = evd_stamp_ms(report->request.stamp); /* imports and external steps do not move the cut */
    struct evd_review_checks view = {.as_of = cut_ms > call->now_ms ? cut_ms : call->now_ms,
                                     .findings.items =
                                         EVD_NEW_ARRAY(evd_call_arena(call), struct evd_review_finding, count)};
    struct evd_finding_ids *ids = EVD_NEW_ARRAY(evd_call_arena(call), struct evd_finding_ids, count);
    for (size_t kind = 0; kind < EVD_CHECKLIST_KINDS; kind++)
        for (size_t i = 0; i < checklist->counts[kind]; i++) {
            struct evd_checklist_finding finding = *checklist->findings[kind][i];
            ids[view.findings.count] = finding.ids = evd_finding_ids_at_level(call, finding.ids);
            view.findings.items[view.findings.count++] =
                show_finding(&shown, &evd_checklist_kinds[kind], &finding, evd_call_arena(call));
        }
    read_acceptances(call, ids, &view);
    return view;
}
