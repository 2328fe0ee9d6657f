/* The forms of a report: their definitions, and which studies each has something to say about. */
#include "evidenced/domain/reconciliation/checking.h"
#include "evidenced/domain/stages/screening_sequence.h"
#include "evidenced/domain/studies/study.h"
#include "evidenced/records/bson.h"
#include "evidenced/records/keys.h"
#include "evidenced/records/list.h"
#include "evidenced/synthesis/reports/stored/analysis_plan.h"
#include "evidenced/workflow/merge.h"
#include "export/answers/export.h"
#include "synthesis/reports/reader/parts.h"

enum { EXPECTED_GOLD = 4096 };

static void define(struct evd_result_form *form, const struct evd_form_version *newest, struct evd_arena *arena) {
    form->definition = evd_definition_compile(evd_bson_copy(&evd_type_form_version, newest, arena), arena);
    form->effects = evd_effect_form_of(form->definition, arena);
    form->bias = evd_bias_form_of(form->definition, arena);
}

static enum evd_outcome_code read_version(struct evd_call *call, const struct evd_report_request *request,
                                          struct evd_report_form *listed, int64_t seq) {
    struct evd_result_form *form = &listed->results;
    const struct evd_form_version *version;
    EVD_WANT(call, FORM_VERSION, evd_form_version_id(call->ids.project, form->id, seq), &version);
    evd_reader_fetch(call);
    if (version == NULL) return EVD_STORE_IS_CORRUPT;
    if (version->base.stamp > request->stamp) return EVD_OK;
    listed->digest = evd_digest_with(listed->digest, &evd_type_form_version, version, evd_call_arena(call));
    if (form->definition == NULL) define(form, version, request->arena);
    if ((request->parts & EVD_REPORT_COLUMNS) == 0) return EVD_OK;
    return evd_dataset_add(&form->dataset, version) ? EVD_OK : EVD_SIZE_LIMIT_EXCEEDED;
}

static struct evd_outcome read_form(struct evd_call *call, const struct evd_report_request *request,
                                    struct evd_report_form *listed) {
    struct evd_result_form *form = &listed->results;
    const struct evd_form *head;
    const struct evd_deleted_definition *deleted;
    EVD_WANT(call, FORM, form->id, &head);
    EVD_WANT(call, DELETED_DEFINITION, form->id, &deleted);
    evd_reader_fetch(call);
    if (head == NULL && (deleted == NULL || deleted->base.stamp <= request->stamp))
        return evd_outcome_of(EVD_NOT_FOUND);
    form->name = evd_text_copy(request->arena, head != NULL ? head->name : deleted->name);
    form->asks_checks = evd_form_asks_checks_at(head, request->stamp);
    evd_dataset_init(&form->dataset, request->arena);
    enum evd_outcome_code code = EVD_OK;
    for (int64_t seq = head != NULL ? head->published_seq : deleted->form_seq; seq > 0 && code == EVD_OK; seq--) {
        struct evd_reader_scope scope = evd_reader_scope_inherit(call);
        code = read_version(call, request, listed, seq);
        evd_reader_scope_end(call, &scope);
    }
    if (code == EVD_SIZE_LIMIT_EXCEEDED)
        return evd_size_exceeded(evd_call_arena(call), EVD_LIMIT_EXPORT_COLUMNS, "questions and options in an export");
    if (form->definition != NULL && head != NULL && evd_form_has_asked_checks(head, request->stamp))
        form->item_keys = evd_form_item_keys(evd_definition_version(form->definition), request->arena);
    if (code != EVD_OK || form->definition != NULL) return evd_outcome_of(code);
    return evd_not_found("The form had not been published at the time of this export.");
}

/* The named forms, and after them the staged ones that the report may need. */
static struct evd_uuids forms_to_read(const struct evd_report *report, struct evd_arena *arena) {
    const struct evd_uuids named = report->request.forms;
    if (named.count > 0 && (report->request.parts & EVD_REPORT_CRITICAL_EFFECTS) == 0) return named;
    const struct evd_uuids staged = evd_forms_in_stages(report->workflow, arena);
    struct evd_uuids ids = {.items = EVD_NEW_ARRAY(arena, evd_uuid, named.count + staged.count)};
    for (size_t i = 0; i < named.count; i++)
        ids.items[ids.count++] = named.items[i];
    for (size_t i = 0; i < staged.count; i++)
        if (!evd_uuids_contain(named, staged.items[i])) ids.items[ids.count++] = staged.items[i];
    return ids;
}

struct evd_outcome evd_report_forms_read(struct evd_call *call, struct evd_report *report) {
    const struct evd_report_request *request = &report->request;
    const struct evd_uuids ids = forms_to_read(report, evd_call_arena(call));
    report->forms = EVD_NEW_ARRAY(request->arena, struct evd_report_form, ids.count);
    for (size_t i = 0; i < ids.count; i++) {
        struct evd_report_form *form = &report->forms[report->form_count];
        *form = (struct evd_report_form){.results.id = ids.items[i]};
        struct evd_outcome outcome = read_form(call, request, form);
        const bool is_named = i < request->forms.count, is_extra = !is_named && request->forms.count > 0;
        if (outcome.code == EVD_NOT_FOUND && !is_named) continue;
        if (is_extra && form->results.definition != NULL && !evd_bias_form_has_critical_rule(&form->results.bias))
            continue;
        if (outcome.code != EVD_OK) return outcome;
        evd_uuid_map_init(&form->gold, request->arena, EXPECTED_GOLD);
        evd_uuid_map_init(&form->gold_on_linked, request->arena, 1);
        report->form_count++;
    }
    return evd_ok();
}

/* Copies the sorting, because a download needs it in its later attempts. */
static const struct evd_outcome_sorting *kept(const struct evd_outcome_sorting *sorting, struct evd_arena *arena) {
    struct evd_outcome_sorting *copy = EVD_NEW(arena, struct evd_outcome_sorting);
    *copy = (struct evd_outcome_sorting){
        .outcomes = {EVD_NEW_ARRAY(arena, struct evd_name_assignment, sorting->outcomes.count),
                     sorting->outcomes.count},
        .ids = {EVD_NEW_ARRAY(arena, struct evd_named_id, sorting->ids.count), sorting->ids.count}};
    for (size_t i = 0; i < sorting->outcomes.count; i++) {
        const struct evd_name_assignment *from = &sorting->outcomes.items[i];
        copy->outcomes.items[i] = (struct evd_name_assignment){.study = from->study,
                                                               .name = evd_text_copy(arena, from->name),
                                                               .sorted_as = evd_text_copy(arena, from->sorted_as)};
    }
    for (size_t i = 0; i < sorting->ids.count; i++) {
        copy->ids.items[i] = sorting->ids.items[i];
        copy->ids.items[i].name = evd_text_copy(arena, sorting->ids.items[i].name);
    }
    return copy;
}

struct evd_outcome evd_report_forms_label(struct evd_call *call, struct evd_report *report) {
    const struct evd_report_request *request = &report->request;
    struct evd_arena *scratch = evd_call_arena(call);
    const struct evd_analysis_plan *plan = report->stored_plan = evd_analysis_plan_read(call, request->stamp);
    if (plan == NULL) return evd_outcome_of(EVD_STORE_IS_CORRUPT);
    const struct evd_uuids forms = evd_glossary_forms(report->workflow, request->forms, scratch);
    const struct evd_glossary *glossary = report->glossary =
        request->glossary != NULL
            ? request->glossary
            : evd_glossary_read(call, evd_plan_forms(plan, forms, scratch), request->stamp, request->arena);
    if (glossary == NULL) return evd_outcome_of(EVD_STORE_IS_CORRUPT);
    const struct evd_outcome_sorting *sorting = kept(evd_sorting_labelled(plan, glossary, scratch), request->arena);
    report->methods.outcome_sorting = sorting;
    /* The sorting only matters to a name that an outcome has taken or given up. */
    const evd_uuid labels = glossary->has_later_versions
                                ? evd_digest_with(glossary->digest, &evd_type_outcome_sorting, sorting, scratch)
                                : glossary->digest;
    for (struct evd_report_form *form = report->forms; form < report->forms + report->form_count; form++) {
        form->naming = (struct evd_form_naming){
            .glossary = glossary, .sorting = sorting, .definition = form->results.definition, .form = form->results.id};
        form->digest = evd_made_id("labelledForm", form->digest, labels, 0);
        evd_dataset_label(&form->results.dataset, &form->naming, scratch);
    }
    return evd_ok();
}

/* Gold heads. */

static void add_heads(struct evd_call *call, evd_stamp stamp, struct evd_report_form *form,
                      const struct evd_batch *batch) {
    const struct evd_gold_snapshot *snapshot;
    for (size_t i = 0; i < batch->count; i++) {
        const struct evd_gold_head *head = batch->records[i];
        if (evd_uuid_equal(head->form, form->results.id)) EVD_WANT(call, GOLD_SNAPSHOT, head->snapshot, &snapshot);
    }
    evd_reader_fetch(call);
    for (size_t i = 0; i < batch->count; i++) {
        const struct evd_gold_head *head = batch->records[i];
        if (!evd_uuid_equal(head->form, form->results.id)) continue;
        struct evd_report_gold gold = {.snapshot = head->snapshot, .latest = head->snapshot};
        if (head->base.stamp > stamp) gold.snapshot = evd_export_gold_at(call, head->snapshot, stamp);
        if (evd_uuid_is_nil(gold.snapshot)) continue;
        EVD_WANT(call, GOLD_SNAPSHOT, gold.snapshot, &snapshot);
        evd_reader_fetch(call);
        /* Damage is reported when the gold is read. */
        if (snapshot != NULL && snapshot->pin_count > 0 && snapshot->pin_count <= EVD_LIMIT_PINS)
            gold.answer_count = snapshot->pin_count;
        gold.has_figures = snapshot != NULL && snapshot->has_figures;
        gold.is_retracted = snapshot != NULL && snapshot->retraction.size_bytes > 0;
        evd_uuid_map_put(&form->gold, head->study, evd_arena_copy(form->gold.arena, &gold, sizeof gold));
    }
}

void evd_report_gold_heads_read(struct evd_call *call, struct evd_report *report) {
    for (struct evd_batch batch = evd_batch_of(EVD_INDEX_gold_heads); evd_batch_next(call, &batch);)
        for (size_t i = 0; i < report->form_count; i++)
            add_heads(call, report->request.stamp, &report->forms[i], &batch);
}

/* Studies. */

enum { NOT_LISTED = -1 };

static bool has_live_gold(const struct evd_report_form *form, evd_uuid study) {
    const struct evd_report_gold *gold = evd_uuid_map_get(&form->gold, study);
    return gold != NULL && !gold->is_retracted;
}

/* Is it a linked report whose gold would count but for the link, while its main report has none? */
static bool holds_sole_gold(const struct evd_workflow *workflow, const struct evd_report_form *form,
                            const struct evd_cut_study *study, struct evd_arena *arena) {
    if (!study->facts.is_linked || !has_live_gold(form, study->labelled.id) || has_live_gold(form, study->main_report))
        return false;
    struct evd_position_facts facts = study->facts;
    facts.is_linked = false;
    return evd_position_counts(evd_position_in_results(workflow, form->results.id, &facts, arena));
}

/* An enum evd_omission_reason, or NOT_LISTED if the form has nothing to say about the study. */
static int reason_of(struct evd_call *call, const struct evd_report *report, const struct evd_report_form *form,
                     const struct evd_cut_study *study) {
    const struct evd_workflow *workflow = report->workflow;
    struct evd_arena *arena = evd_call_arena(call);
    evd_uuid id = form->results.id;
    bool has_gold = evd_uuid_map_get(&form->gold, study->labelled.id) != NULL;
    enum evd_position position = evd_position_in_results(workflow, id, &study->facts, arena);
    if (evd_position_counts(position)) return has_gold ? EVD_NOT_OMITTED : EVD_OMITTED_NO_GOLD;
    if ((report->request.parts & EVD_REPORT_INCLUDED_ONLY) != 0) return NOT_LISTED;
    if (study->facts.is_gone) {
        /* A merged record lives on in its primary. */
        if (!evd_study_exists(study->stored) || !evd_study_is_removed_at(call, study->stored, report->request.stamp))
            return NOT_LISTED;
        const struct evd_position_facts facts =
            evd_position_facts_if_listed_at(call, workflow, study->stored, report->request.stamp);
        return has_gold || evd_position_counts(evd_position_in_results(workflow, id, &facts, arena))
                   ? EVD_OMITTED_REMOVED
                   : NOT_LISTED;
    }
    if (position == EVD_POSITION_WAITING) return has_gold ? EVD_OMITTED_UNDECIDED : NOT_LISTED;
    if (position != EVD_POSITION_LINKED) return has_gold ? EVD_OMITTED_NOT_INCLUDED : NOT_LISTED;
    if (!evd_position_counts(evd_position_in_results(workflow, id, &study->main_facts, arena)))
        return EVD_OMITTED_MAIN_NOT_INCLUDED;
    if (holds_sole_gold(workflow, form, study, arena)) return EVD_OMITTED_LINKED_SOLE_GOLD;
    return has_gold ? EVD_OMITTED_LINKED : NOT_LISTED;
}

static bool had_counted(const struct evd_report *report, const struct evd_report_form *form,
                        const struct evd_cut_study *study, struct evd_arena *arena) {
    return report->former_workflow != NULL && has_live_gold(form, study->labelled.id) &&
           evd_position_counts(
               evd_position_in_results(report->former_workflow, form->results.id, &study->facts, arena));
}

void evd_report_forms_add(struct evd_call *call, struct evd_report *report, struct evd_cut_studies studies) {
    for (struct evd_report_form *form = report->forms; form < report->forms + report->form_count; form++)
        for (size_t i = 0; i < studies.count; i++) {
            if (holds_sole_gold(report->workflow, form, &studies.items[i], evd_call_arena(call)))
                evd_uuid_map_put(&form->gold_on_linked, studies.items[i].main_report, form);
            int reason = reason_of(call, report, form, &studies.items[i]);
            if (reason != EVD_NOT_OMITTED && had_counted(report, form, &studies.items[i], evd_call_arena(call)))
                report->drops_former_gold = true;
            if (reason == NOT_LISTED) continue;
            struct evd_labelled_study labelled = studies.items[i].labelled;
            const struct evd_report_gold *gold = evd_uuid_map_get(&form->gold, labelled.id);
            form->results.has_figures |= reason == EVD_NOT_OMITTED && gold->has_figures;
            labelled.tag = (uint8_t)reason;
            evd_study_labels_add(&form->studies, labelled, report->request.arena);
        }
}
