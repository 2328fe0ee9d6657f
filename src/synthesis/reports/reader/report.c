/*
 * From final answers to a plot.
 *
 * The problem. A forest plot, a table and a sentence of the manuscript must all show the same numbers, although people
 * keep working while they are made. They must also be reproducible for an earlier date. Their only source is each
 * study's final answers to a form, its *gold*. A project may have too many answers to keep in memory, and blinding may
 * hide some later work from the person who asks.
 *
 * The idea. Every report is computed from one *cut*: the project as it was at one stamp, read from one snapshot. The
 * reader walks the cut in batches, reduces each study to a small summary, and frees the batch. Everything after that
 * is a pure function of the summaries, so all outputs of a report agree.
 *
 *   1. evd_report_read reads the stages, forms and analyses at the cut, and finds each study's gold (forms.c). It walks
 *      the studies, gives each a label, and decides whether it is included or why it is left out.
 *   2. evd_report_visit reads one form's gold in batches (gold.c). It arranges a study's answers into arms, outcomes
 *      and results, and gives their names ids (see src/domain/identity/glossary.c).
 *   3. A summariser copies what its consumer needs, such as the counts for an analysis (summaries.h). A summary is
 *      cached under a digest of its inputs, so the next report need not read an unchanged study's answers.
 *   4. Disputed answers are marked after the cache, because which disputes a person may see depends on blinding.
 *   5. evd_analysis_pool selects each study's rows so that no participant is counted twice, and pools them
 *      (src/synthesis/domain/pooling/). evd_analysis_result_of then draws the plot and writes its methods text.
 *
 * Only gold gives numbers. A reviewer's later work can mark a row as disputed, but never changes a total. That rule
 * and its example are in docs/dev/architecture.md, "Final answers".
 *
 * An example. Three studies are included, and an analysis asks for the risk ratio of death, with a fixed effect.
 *
 *     study         gold at the cut             step 2       step 5
 *     Adams 2019    10 of 100 vs 20 of 100      one result   a row with RR 0.50
 *     Brown 2021    20 of 100 vs 20 of 100      one result   a row with RR 1.00
 *     Chen 2022     not reconciled yet          nothing      listed as left out, with that reason
 *
 * The Mantel-Haenszel total is 0.75. Suppose that Chen's gold is published while this report is being read. It is not
 * in the snapshot, so the plot, the table and the text all still have two studies. The next report reads Chen's
 * answers, takes the other two summaries from the cache, and pools three rows. A report as of the first stamp follows
 * the history back, finds no gold for Chen, and gives 0.75 again.
 *
 * What this assumes:
 *
 *   - Gold snapshots, answer revisions and form versions never change, and each has a stamp. So any cut can be rebuilt.
 *     A long download relies on that: it reads later batches of the same cut from new snapshots.
 *   - A stamp in the past is sealed before it is read, so that no commit can still land at or below it
 *     (src/runtime/watermark.c).
 *   - A summary depends on nothing outside its cache key, and so not on the caller. Nothing invalidates the cache: an
 *     input that is missing from the key gives stale numbers.
 *   - The summaries of all studies fit in memory, even if their answers do not.
 *   - Damaged gold fails the report with StoreCorrupt. It is never skipped, because that would change a total silently.
 */
#include "evidenced/base/array.h"
#include "evidenced/domain/stages/screening_sequence.h"
#include "evidenced/domain/studies/study.h"
#include "evidenced/records/list.h"
#include "evidenced/runtime/kept_images.h"
#include "evidenced/synthesis/reports/stored/protocol.h"
#include "evidenced/workflow/flow_cache.h"
#include "evidenced/workflow/flow_profiles.h"
#include "evidenced/workflow/merge.h"
#include "evidenced/workflow/printed_labels.h"
#include "evidenced/workflow/screening_history.h"
#include "synthesis/reports/analyses/analyses.h"
#include "synthesis/reports/counts_themes_outside/syntheses.h"
#include "synthesis/reports/reader/checks.h"
#include "synthesis/reports/versions/retractions.h"
#include "synthesis/reports/versions/versions.h"

#include <assert.h>

enum { EXPECTED_LABELS = 32768 };

struct walk {
    struct evd_call *call;
    struct evd_report *report;
    struct evd_label_register labels;
    struct evd_flow_walk flow; /* without a tally unless this walk counts it */
    struct evd_report_methods *methods;
    size_t listed_count;
};

static bool has_any(const struct evd_report *report, unsigned parts) {
    return (report->request.parts & parts) != 0;
}

static bool is_given(const struct evd_call *call, const struct evd_parameter *parameter) {
    return evd_call_argument(call, parameter).count > 0;
}

void evd_study_labels_add(struct evd_study_labels *labels, struct evd_labelled_study study, struct evd_arena *arena) {
    study.label = evd_text_copy(arena, study.label);
    *EVD_LIST_APPEND(arena, *labels) = study;
}

/* Studies. */

static enum evd_label_rank rank_of(const struct evd_workflow *workflow, const struct evd_position_facts *facts,
                                   struct evd_arena *arena) {
    if (facts->is_gone) return EVD_LABEL_GONE;
    for (const struct evd_stage_rules *rules = workflow->stages; rules < workflow->stages + workflow->count; rules++)
        if (!evd_uuid_is_nil(rules->settings->form) &&
            evd_position_counts(evd_position_in_stage_form(workflow, rules, facts, arena)))
            return EVD_LABEL_IN_FORM;
    return facts->included_by.count > 0 && !facts->is_not_retrieved ? EVD_LABEL_SCREENED_IN : EVD_LABEL_OTHER;
}

static void read_main_reports(struct evd_call *call, const struct evd_report *report, struct evd_cut_studies studies) {
    const struct evd_study **mains = EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_study *, studies.count);
    evd_stamp stamp = report->request.stamp;
    for (size_t i = 0; i < studies.count; i++)
        EVD_WANT(call, STUDY, studies.items[i].main_report, &mains[i]);
    evd_reader_fetch(call);
    for (size_t i = 0; i < studies.count; i++) {
        struct evd_cut_study *study = &studies.items[i];
        study->main_facts.is_gone = true;
        if (mains[i] == NULL) continue;
        study->main_facts = evd_position_facts_if_listed_at(call, report->workflow, mains[i], stamp);
        study->is_main_gone = !evd_study_exists(mains[i]) || !evd_study_is_listed_at(call, mains[i], stamp);
    }
}

static struct evd_cut_study read_study(struct walk *walk, const struct evd_study *stored) {
    const struct evd_report *report = walk->report;
    struct evd_arena *arena = evd_call_arena(walk->call);
    evd_stamp stamp = report->request.stamp;
    struct evd_cut_study study = {.stored = stored,
                                  .facts = evd_position_facts_at(walk->call, report->workflow, stored, stamp),
                                  .flow.key = EVD_FLOW_NONE,
                                  .main_report = evd_link_main_at(stored, stamp)};
    study.labelled =
        evd_label_register_add(&walk->labels, stored, rank_of(report->workflow, &study.facts, arena), arena);
    if (!has_any(report, EVD_REPORT_LISTS | EVD_REPORT_METHODS | EVD_REPORT_CHECKS)) return study;
    study.screened = evd_screened_study_at(walk->call, report->workflow, stored, stamp);
    if (report->rules != NULL && evd_study_exists(stored) && !evd_study_is_merged(study.screened))
        study.flow = evd_flow_classify(report->rules, study.screened, arena);
    return study;
}

static void add_studies(struct walk *walk, struct evd_records batch) {
    struct evd_call *call = walk->call;
    struct evd_report *report = walk->report;
    struct evd_cut_studies studies = {.items = EVD_NEW_ARRAY(evd_call_arena(call), struct evd_cut_study, batch.count)};
    const bool is_of_inclusions = evd_report_is_of_inclusions(report);
    for (size_t i = 0; i < batch.count; i++) {
        const struct evd_study *stored = batch.items[i];
        if (stored->added_at > evd_stamp_ms(report->request.stamp)) break;
        if (is_of_inclusions && !evd_study_may_be_in_results(call, report, stored)) continue;
        const struct evd_cut_study study = studies.items[studies.count++] = read_study(walk, stored);
        if (walk->flow.tally != NULL)
            evd_flow_walk_add_study(&walk->flow, stored, study.screened,
                                    study.flow.key == EVD_FLOW_NONE ? NULL : &study.flow);
        walk->listed_count += study.labelled.rank == EVD_LABEL_IN_FORM ||
                              (has_any(report, EVD_REPORT_LISTS) &&
                               (study.flow.key == EVD_FLOW_INCLUDED || study.flow.key == EVD_FLOW_EXCLUDED));
    }
    if (walk->methods != NULL) evd_report_methods_add(call, walk->methods, studies);
    if (walk->listed_count > EVD_MOST_LABELLED_STUDIES) return;
    if (has_any(report, EVD_REPORT_LISTS)) evd_report_lists_add(report, studies);
    if (!has_any(report, EVD_REPORT_STUDIES)) return;
    read_main_reports(call, report, studies);
    evd_report_forms_add(call, report, studies);
    if (report->checks != NULL) evd_report_checks_add(call, report->checks, studies);
}

static void read_citations(struct walk *walk) {
    struct evd_report_checks *checks = walk->report->checks;
    if (walk->flow.tally == NULL && checks == NULL) return;
    struct evd_copy_walk *citations = evd_copy_walk_new(walk->call, EVD_COPY_OF_CITATIONS, walk->report->totals);
    for (struct evd_records batch; evd_copy_walk_next(citations, &batch);) {
        for (size_t i = 0; walk->flow.tally != NULL && i < batch.count; i++)
            evd_flow_walk_add_citation(&walk->flow, batch.items[i]);
        if (checks != NULL) evd_report_checks_add_citations(walk->call, checks, citations, batch);
    }
}

/* The whole. */

static struct evd_outcome read_rules(struct evd_call *call, struct evd_report *report) {
    evd_stamp stamp = report->request.stamp;
    if (!has_any(report, EVD_REPORT_LISTS | EVD_REPORT_METHODS | EVD_REPORT_CHECKS)) {
        report->workflow = evd_workflow_at(call, stamp);
        return evd_ok();
    }
    struct evd_flow_rules *rules = EVD_NEW(evd_call_arena(call), struct evd_flow_rules);
    struct evd_outcome outcome = evd_flow_rules_read(call, stamp, rules);
    if (outcome.code == EVD_OK) {
        report->rules = rules;
        report->workflow = rules->workflow;
        return outcome;
    }
    bool names_profile = is_given(call, &evd_parameter_screening) || is_given(call, &evd_parameter_eligibility);
    if (names_profile || has_any(report, EVD_REPORT_LISTS | EVD_REPORT_METHODS)) return outcome;
    report->workflow = evd_screening_workflow_at(call, stamp); /* the checks report the missing order */
    return evd_ok();
}

static struct evd_outcome begin_flow(struct walk *walk) {
    struct evd_report *report = walk->report;
    const struct evd_flow_time time = report->request.flow_time;
    if (report->rules == NULL || report->counted.flow != NULL) return evd_ok();
    /* The studies of an update are known only once the whole flow is counted, so the flow gets a separate pass
     * first. */
    if (has_any(report, EVD_REPORT_LISTS | EVD_REPORT_METHODS) &&
        !evd_uuid_is_nil(evd_previous_version_id(walk->call, time.searches))) {
        report->counted = evd_flow_read_at(walk->call, report->rules, time);
        return report->counted.outcome;
    }
    if (!has_any(report, EVD_REPORT_METHODS | EVD_REPORT_CHECKS)) return evd_ok();
    if (evd_flow_cache_get(walk->call, time, report->totals, &report->counted)) return evd_ok();
    walk->flow =
        (struct evd_flow_walk){.call = walk->call, .rules = report->rules, .arena = report->totals, .time = time};
    return evd_flow_walk_begin(&walk->flow);
}

static struct evd_outcome read_protocol(struct evd_call *call, struct evd_report *report) {
    struct evd_protocol *protocol = EVD_NEW(evd_call_arena(call), struct evd_protocol);
    unsigned parts =
        has_any(report, EVD_REPORT_AMENDMENTS) ? EVD_PROTOCOL_ALL : EVD_PROTOCOL_STATEMENTS | EVD_PROTOCOL_SEARCHES;
    report->methods.protocol = protocol;
    EVD_WANT(call, PROJECT, call->ids.project, &report->project);
    evd_reader_fetch(call);
    if (report->project == NULL) return evd_outcome_of(EVD_NOT_FOUND);
    report->methods.origin = report->project->origin;
    return evd_protocol_read(call, report->request.flow_time.searches, parts, protocol);
}

static struct evd_outcome read_records(struct evd_call *call, struct evd_report *report) {
    struct walk walk = {.call = call, .report = report};
    struct evd_outcome outcome = begin_flow(&walk); /* first, because it may reset the totals */
    if (outcome.code == EVD_OK && has_any(report, EVD_REPORT_ANALYSES))
        outcome = evd_report_analyses_read(call, report);
    if (outcome.code == EVD_OK && report->analyses != NULL) outcome = evd_report_mark_new_studies(call, report);
    if (outcome.code == EVD_OK && has_any(report, EVD_REPORT_SYNTHESES | EVD_REPORT_CHECKS))
        outcome = evd_report_syntheses_read(call, report);
    if (outcome.code == EVD_OK)
        outcome = evd_label_register_read(call, report->request.stamp, EXPECTED_LABELS, report->totals, &walk.labels);
    if (outcome.code != EVD_OK) return outcome;
    if (report->form_count > 0) evd_report_gold_heads_read(call, report);
    if (has_any(report, EVD_REPORT_LISTS)) evd_report_lists_begin(report);
    struct evd_copy_walk *studies = evd_report_study_walk(call, report);
    if (has_any(report, EVD_REPORT_METHODS)) walk.methods = evd_report_methods_new(call, report, studies);
    if (has_any(report, EVD_REPORT_CHECKS)) report->checks = evd_report_checks_new(call, report);
    for (struct evd_records batch; evd_copy_walk_next(studies, &batch);)
        add_studies(&walk, batch);
    if (walk.listed_count > EVD_MOST_LABELLED_STUDIES && has_any(report, EVD_REPORT_STUDIES | EVD_REPORT_LISTS))
        return evd_size_exceeded(evd_call_arena(call), EVD_MOST_LABELLED_STUDIES, "included studies in this export");
    read_citations(&walk);
    if (walk.flow.tally != NULL) report->counted = evd_flow_walk_finish(&walk.flow);
    if (has_any(report, EVD_REPORT_LISTS)) evd_report_lists_finish(call, report);
    if (walk.methods != NULL) evd_report_methods_finish(call, walk.methods);
    for (size_t i = 0; i < report->form_count; i++)
        evd_study_labels_make_unique(report->forms[i].studies.items, report->forms[i].studies.count,
                                     report->request.arena);
    return walk.methods != NULL ? read_protocol(call, report) : evd_ok();
}

/* The methods, the checks, each form and both sides of a comparison all read these again. */
static void keep_gold(struct evd_call *call) {
    static const evd_collection kept[] = {EVD_IN_STUDY,        EVD_IN_GOLD_SNAPSHOT,
                                          EVD_IN_FORM_SESSION, EVD_IN_FORM_SESSION_VERSION,
                                          EVD_IN_FORM_VERSION, EVD_IN_FORM};
    for (size_t i = 0; i < EVD_COUNT_OF(kept); i++)
        evd_reader_keep_images(call, kept[i]);
}

struct evd_outcome evd_report_read(struct evd_call *call, struct evd_report_request request,
                                   struct evd_report **ret_report) {
    assert((request.parts & EVD_REPORT_CHECKS) == 0 || (request.parts & EVD_REPORT_RESULTS) == EVD_REPORT_RESULTS);
    bool is_long = request.parts != EVD_REPORT_COLUMNS;
    if (is_long) evd_reader_begin_long(call);
    if (is_long) keep_gold(call);
    const struct evd_review_changes *changes = NULL;
    struct evd_flow_reads counted = {0};
    struct evd_outcome outcome = (request.parts & EVD_REPORT_CHANGES) != 0
                                     ? evd_update_changes_read(call, &request, &changes, &counted)
                                     : evd_ok();
    if (outcome.code != EVD_OK) return outcome;
    evd_arena_reset(request.arena);
    struct evd_report *report = EVD_NEW(request.arena, struct evd_report);
    *report = (struct evd_report){
        .request = request, .totals = &call->parts.arenas[0], .counted = counted, .changes = changes};
    evd_arena_reset(report->totals);
    report->totals->cap_bytes = EVD_LIMIT_IMPORT_ARENA_BYTES;
    outcome = read_rules(call, report);
    if (outcome.code == EVD_OK && request.uses_current_rules && report->workflow->keeps_excluded) {
        report->former_workflow = report->workflow;
        report->workflow = evd_workflow_omitting_excluded(report->workflow, evd_call_arena(call));
    }
    if (outcome.code == EVD_OK && has_any(report, EVD_REPORT_RESULTS | EVD_REPORT_METHODS))
        outcome = evd_report_forms_read(call, report);
    if (outcome.code == EVD_OK && has_any(report, EVD_REPORT_COLUMNS)) outcome = evd_report_forms_label(call, report);
    if (outcome.code == EVD_OK && is_long) outcome = read_records(call, report);
    for (size_t i = 0; has_any(report, EVD_REPORT_MARKS) && i < report->form_count; i++)
        if (outcome.code == EVD_OK) outcome = evd_report_find_marks(call, report, &report->forms[i]);
    if (outcome.code == EVD_OK && has_any(report, EVD_REPORT_CRITICAL_EFFECTS))
        outcome = evd_report_find_critical_effects(call, report);
    if (outcome.code == EVD_OK) *ret_report = report;
    return outcome;
}

struct visit {
    struct evd_call *call;
    const struct evd_report *report;
    struct evd_study_visitor visitor;
    struct evd_summarisers summarisers;
    struct evd_gold_checks *checks; /* may be NULL */
    struct evd_former_links former_links;
};

static struct evd_gold_batch visit_batch(struct visit *visit, struct evd_gold_cursor cursor) {
    struct evd_call *call = visit->call;
    const struct evd_report *report = visit->report;
    const struct evd_result_form *form = &visit->summarisers.form->results;
    struct evd_study_summaries *summaries = NULL;
    const struct evd_gold_batch batch = evd_gold_batch_read_for(call, report, &visit->summarisers, cursor, &summaries);
    const bool is_analysed = evd_report_analyses_need(report, form),
               is_synthesised = evd_report_syntheses_need(report, form->id);
    if (is_analysed) evd_gold_batch_add_untaken(call, report->request.stamp, &batch);
    if (is_analysed || is_synthesised)
        evd_result_studies_mark_retracted(call, report, &visit->former_links, batch.studies, batch.count);
    if (is_synthesised || (is_analysed && form->effects.has_results))
        evd_gold_batch_add_answered_versions(call, &batch);
    if (visit->checks != NULL) evd_gold_checks_begin_batch(call, visit->checks, &batch);
    for (size_t i = 0; i < batch.count; i++) {
        const struct evd_result_study *study = &batch.studies[i];
        struct evd_reader_scope scope = evd_reader_scope_inherit(call);
        evd_study_summaries_make(call, &visit->summarisers, study, &summaries[i]);
        evd_study_summaries_append(&visit->summarisers, study, &summaries[i]);
        if (visit->checks != NULL) evd_gold_checks_add_work(call, visit->checks, &batch, i, summaries[i].disputes);
        evd_reader_scope_end(call, &scope);
        const struct evd_arena_mark mark = evd_arena_mark(evd_call_arena(call));
        if (visit->visitor.visit != NULL) visit->visitor.visit(visit->visitor.self, form, study);
        evd_arena_rewind(evd_call_arena(call), mark);
    }
    evd_arena_reset(visit->summarisers.of_batch);
    return batch;
}

struct evd_outcome evd_report_visit(struct evd_call *call, const struct evd_report *report,
                                    const struct evd_report_form *form, struct evd_study_visitor visitor) {
    struct evd_reader_scope whole = evd_reader_scope_inherit(call);
    struct visit visit = {
        .call = call, .report = report, .visitor = visitor, .summarisers = evd_report_summarisers(report, form)};
    visit.summarisers.needs_answers = visitor.visit != NULL;
    if (evd_report_syntheses_need(report, form->results.id))
        evd_summarisers_add(&visit.summarisers, evd_report_syntheses_summariser(report, form->results.id));
    if (visitor.summariser != NULL) evd_summarisers_add(&visit.summarisers, *visitor.summariser);
    if (report->checks != NULL) visit.checks = evd_gold_checks_new(call, report, &visit.summarisers);
    struct evd_gold_batch batch = {0};
    while (batch.outcome.code == EVD_OK && batch.after.next < form->studies.count) {
        struct evd_reader_scope scope = evd_reader_scope_inherit(call);
        batch = visit_batch(&visit, batch.after);
        evd_reader_scope_end(call, &scope);
    }
    if (visit.checks != NULL) evd_gold_checks_add_files(call, visit.checks);
    if (visit.checks != NULL) evd_form_checks_finish(&visit.checks->results, report->analyses->plan);
    evd_reader_scope_end(call, &whole);
    return batch.outcome;
}

struct evd_outcome evd_report_visit_needed(struct evd_call *call, const struct evd_report *report) {
    struct evd_outcome outcome = evd_ok();
    for (size_t i = 0; outcome.code == EVD_OK && i < report->form_count; i++) {
        const struct evd_report_form *form = &report->forms[i];
        if (evd_report_analyses_need(report, &form->results) || evd_report_syntheses_need(report, form->results.id))
            outcome = evd_report_visit(call, report, form, (struct evd_study_visitor){0});
    }
    return outcome;
}
