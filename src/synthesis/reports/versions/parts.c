#include "synthesis/reports/versions/parts.h"

#include "evidenced/domain/references/retraction.h"
#include "evidenced/domain/references/study_identity.h"
#include "evidenced/domain/studies/study.h"
#include "evidenced/records/list.h"
#include "evidenced/workflow/batch.h"
#include "synthesis/reports/counts_themes_outside/syntheses.h"

#include <assert.h>

static bool uses_form(const struct evd_analysis_plan *plan, evd_uuid form) {
    for (size_t i = 0; i < plan->analyses.count; i++) {
        const struct evd_analysis_definition *definition = plan->analyses.items[i].definition;
        if (evd_uuid_equal(definition->form, form) || evd_uuid_equal(definition->bias_form, form)) return true;
    }
    return false;
}

/* The reader keeps a form's data if one of `items` names the form. */
static struct evd_outcome visit_forms(struct evd_call *call, struct evd_report *report,
                                      const struct evd_analysis_plan *also) {
    struct evd_report_analyses *analyses = report->analyses;
    struct evd_outcome outcome = evd_ok();
    for (size_t i = 0; outcome.code == EVD_OK && i < report->form_count; i++) {
        const evd_uuid form = report->forms[i].results.id;
        bool is_used = uses_form(analyses->plan, form), is_also_used = also != NULL && uses_form(also, form);
        const struct evd_bias_form *bias = &report->forms[i].results.bias;
        bool is_appraised = analyses->data.keeps_appraisals ? bias->count > 0 : evd_bias_form_has_critical_rule(bias);
        if (!is_used && !is_also_used && !is_appraised && !evd_report_syntheses_need(report, form)) continue;
        const struct evd_analysis_plan *user = is_used || !is_also_used ? analyses->plan : also;
        analyses->items = user->analyses.items;
        analyses->count = user->analyses.count;
        outcome = evd_report_visit(call, report, &report->forms[i], (struct evd_study_visitor){0});
    }
    analyses->items = analyses->plan->analyses.items;
    analyses->count = analyses->plan->analyses.count;
    return outcome;
}

struct evd_outcome evd_analysed_report_read(struct evd_call *call, struct evd_analysed_request request,
                                            struct evd_report **ret_report) {
    const evd_stamp time = request.stamp == EVD_SNAPSHOT_STAMP ? UINT64_MAX : request.stamp;
    const struct evd_report_request whole = {.parts = EVD_REPORT_RESULTS | EVD_REPORT_INCLUDED_ONLY |
                                                      EVD_REPORT_ANALYSES |
                                                      (request.has_syntheses ? EVD_REPORT_SYNTHESES : 0),
                                             .stamp = request.stamp,
                                             .glossary = request.glossary,
                                             .uses_current_rules = request.uses_current_rules,
                                             .flow_time = {.studies = time, .searches = time},
                                             .arena = &call->parts.arenas[EVD_ARENA_OF_REPORT]};
    struct evd_report *report = NULL;
    if (call->attempt_arena.cap_bytes < EVD_LIMIT_IMPORT_ARENA_BYTES)
        call->attempt_arena.cap_bytes = EVD_LIMIT_IMPORT_ARENA_BYTES;
    struct evd_outcome outcome = evd_report_read(call, whole, &report);
    if (outcome.code != EVD_OK) return outcome;
    struct evd_review_data *data = &report->analyses->data;
    if (request.arena != NULL) data->arena = request.arena;
    if (request.also != NULL)
        evd_review_data_restrict(data, request.also, request.also->analyses.items, request.also->analyses.count);
    data->keeps_sources = request.keeps_sources;
    data->keeps_appraisals = request.keeps_appraisals;
    outcome = visit_forms(call, report, request.also);
    if (outcome.code == EVD_OK) outcome = evd_review_data_refuse(data, evd_call_arena(call));
    if (outcome.code == EVD_OK) *ret_report = report;
    return outcome;
}

/* Studies. */

/* The studies by id, for their labels with the letters that distinguish namesakes. */
static struct evd_uuid_map labels_of(const struct evd_report *report, size_t expected_count) {
    struct evd_uuid_map labels;
    evd_uuid_map_init(&labels, report->totals, expected_count + 1);
    for (const struct evd_report_form *form = report->forms; form < report->forms + report->form_count; form++)
        for (size_t i = 0; i < form->studies.count; i++)
            evd_uuid_map_put(&labels, form->studies.items[i].id, &form->studies.items[i]);
    for (size_t i = 0; i < report->included.studies.count; i++)
        evd_uuid_map_put(&labels, report->included.studies.items[i].id, &report->included.studies.items[i]);
    return labels;
}

static struct evd_version_study study_of(const struct evd_study *study, evd_stamp stamp, int64_t marks_ms,
                                         const struct evd_uuid_map *labels, struct evd_arena *arena) {
    const evd_uuid main = evd_link_main_at(study, stamp);
    const struct evd_labelled_study *labelled = evd_uuid_map_get(labels, evd_link_study_at(study, stamp));
    const struct evd_text label = labelled != NULL ? labelled->label : evd_study_label(study, arena);
    return (struct evd_version_study){.id = study->base.id,
                                      .label = evd_text_copy(arena, evd_text_cut(label, EVD_LIMIT_RESULT_NAME_BYTES)),
                                      .title = evd_text_copy_if_any(arena, study->title),
                                      .doi = evd_text_copy_if_any(arena, evd_doi_repaired(study->doi, arena)),
                                      .main_report = main,
                                      .is_retracted = evd_study_was_retracted(study, marks_ms),
                                      .has_concern = study->concern.size_bytes > 0};
}

static int by_label(const void *a, const void *b) {
    const struct evd_version_study *left = a, *right = b;
    int order = evd_text_compare(left->label, right->label);
    if (order == 0) order = evd_uuid_compare(left->main_report, right->main_report);
    return order != 0 ? order : evd_uuid_compare(left->id, right->id);
}

struct evd_outcome evd_version_studies_read(struct evd_call *call, const struct evd_report *report,
                                            struct evd_uuids included, int64_t marks_ms, struct evd_arena *arena,
                                            struct evd_version_summary *summary) {
    assert(arena != evd_call_arena(call));
    const struct evd_uuid_map labels = labels_of(report, included.count);
    struct evd_version_study *items = EVD_NEW_ARRAY(arena, struct evd_version_study, included.count);
    size_t count = 0;
    for (size_t first = 0; first < included.count; first += EVD_BATCH_RECORDS) {
        const struct evd_study *studies[EVD_BATCH_RECORDS] = {0};
        struct evd_reader_scope scope = evd_reader_scope_begin(call);
        for (size_t i = 0; i < EVD_BATCH_RECORDS && first + i < included.count; i++)
            EVD_WANT(call, STUDY, included.items[first + i], &studies[i]);
        evd_reader_fetch(call);
        for (size_t i = 0; i < EVD_BATCH_RECORDS; i++)
            if (studies[i] != NULL)
                items[count++] = study_of(studies[i], report->request.stamp, marks_ms, &labels, arena);
        evd_reader_scope_end(call, &scope);
    }
    if (count < included.count) return evd_outcome_of(EVD_STORE_IS_CORRUPT);
    qsort(items, count, sizeof *items, by_label);
    summary->studies.items = items;
    summary->studies.count = count;
    return evd_ok();
}

static struct evd_version_rating rating_of(const struct evd_grade_table_view *table,
                                           const struct evd_grade_row_view *row) {
    bool is_outdated = row->state.value == EVD_GRADE_STATE_OUTDATED,
         has_lost_result = is_outdated && row->result == NULL;
    return (struct evd_version_rating){.table = table->id,
                                       .row = row->id,
                                       .comparison = evd_text_cut(table->title, EVD_LIMIT_TEXT_BYTES),
                                       .outcome = evd_text_cut(row->outcome, EVD_LIMIT_NAME_BYTES),
                                       .certainty = has_lost_result ? EVD_TEXT("No result") : row->certainty_text,
                                       .conclusion = row->conclusion,
                                       .is_outdated = is_outdated && !has_lost_result};
}

void evd_version_ratings_add(const struct evd_grade_summary *findings, struct evd_arena *arena,
                             struct evd_version_summary *summary) {
    summary->ratings.count = 0;
    for (size_t i = 0; i < findings->tables.count; i++) {
        const struct evd_grade_table_view *table = &findings->tables.items[i];
        for (const struct evd_grade_row_view *row = table->rows.items; row < table->rows.items + table->rows.count;
             row++)
            *EVD_LIST_APPEND(arena, summary->ratings) = rating_of(table, row);
    }
}

struct evd_outcome evd_version_included_read(struct evd_call *call, const struct evd_flow_report *version,
                                             struct evd_arena *arena, struct evd_uuids *ret_included) {
    assert(arena != evd_call_arena(call));
    if (version->chunk_count > 1) evd_reader_begin_long(call);
    struct evd_reader_scope scope = evd_reader_scope_begin(call);
    const struct evd_flow_reads frozen = evd_flow_report_read(call, version);
    if (frozen.outcome.code == EVD_OK)
        *ret_included = evd_flow_studies_of(frozen.entries, EVD_FLOW_TOTAL_REPORTS, arena);
    evd_reader_scope_end(call, &scope);
    return frozen.outcome;
}

struct evd_outcome evd_path_version_read(struct evd_call *call, const struct evd_flow_report **ret_version) {
    return evd_version_record_read(call, call->ids.version, ret_version);
}

struct evd_outcome evd_version_record_read(struct evd_call *call, evd_uuid id,
                                           const struct evd_flow_report **ret_version) {
    const struct evd_flow_report *version;
    EVD_WANT(call, FLOW_REPORT, id, &version);
    evd_reader_fetch(call);
    if (version == NULL) return evd_version_not_found();
    if (version->flow == NULL) return evd_outcome_of(EVD_STORE_IS_CORRUPT);
    *ret_version = version;
    return evd_ok();
}
