#include "synthesis/reports/versions/later_marks.h"

#include "evidenced/domain/references/retraction.h"
#include "evidenced/domain/references/retraction_status.h"
#include "evidenced/domain/references/study_identity.h"
#include "evidenced/domain/studies/study.h"
#include "evidenced/records/list.h"
#include "evidenced/synthesis/domain/analysis/plan.h"
#include "evidenced/synthesis/domain/manuscript/page_notices.h"
#include "evidenced/synthesis/domain/manuscript/retractions.h"
#include "evidenced/synthesis/domain/versions/retracted_pooling.h"
#include "evidenced/workflow/batch.h"
#include "evidenced/workflow/merge.h"
#include "synthesis/reports/versions/parts.h"

struct marking {
    struct evd_call *call;
    struct evd_arena *arena; /* outlasts the reader's scopes */
    evd_stamp cut;
    struct evd_version_study *reports; /* adding one may move them */
    size_t report_count;
    size_t listed_count;                 /* the first reports, which the content has */
    struct evd_uuids retracted, doubted; /* the ids of the reports that are marked today */
};

/* Marks. */

static void list_reports(struct marking *marking, const struct evd_version_content *content) {
    struct evd_uuid_map listed;
    evd_uuid_map_init(&listed, marking->arena, content->studies.count + 1);
    for (size_t i = 0; i < content->studies.count; i++) {
        *EVD_ARRAY_APPEND(marking->arena, marking->reports, marking->report_count) = content->studies.items[i];
        evd_uuid_map_put(&listed, content->studies.items[i].id, marking);
    }
    for (size_t i = 0; i < content->analyses.count; i++)
        for (size_t at = 0; at < content->analyses.items[i].studies.count; at++) {
            const struct evd_analysis_study *study = &content->analyses.items[i].studies.items[at];
            if (study->reason.size_bytes > 0 || !evd_uuid_map_add(&listed, study->id)) continue;
            *EVD_ARRAY_APPEND(marking->arena, marking->reports, marking->report_count) =
                (struct evd_version_study){.id = study->id, .label = study->label};
        }
}

/* Describes a report that the version's content lacks. The further reports of its study join the list. */
static void describe(struct marking *marking, size_t at, const struct evd_study *record) {
    const struct evd_retraction_status then = evd_retraction_status_at(record, evd_stamp_ms(marking->cut));
    struct evd_version_study *report = &marking->reports[at];
    report->title = evd_text_copy(marking->arena, record->title);
    report->doi = evd_text_copy(marking->arena, evd_doi_repaired(record->doi, evd_call_arena(marking->call)));
    report->is_retracted = then.is_retracted;
    report->has_concern = then.has_concern;
    struct evd_version_study further = {.label = report->label, .main_report = report->id};
    for (size_t i = 0; evd_uuid_is_nil(marking->reports[at].main_report) && i < record->linked_reports.count; i++) {
        const struct evd_study *linked;
        further.id = record->linked_reports.items[i];
        EVD_WANT(marking->call, STUDY, further.id, &linked);
        evd_reader_fetch(marking->call);
        if (linked != NULL && evd_uuid_equal(evd_link_main_at(linked, marking->cut), further.main_report))
            *EVD_ARRAY_APPEND(marking->arena, marking->reports, marking->report_count) = further;
    }
}

static void mark(struct marking *marking, const struct evd_study *record) {
    const struct evd_study *primary = evd_study_primary_read(marking->call, record);
    if (primary == NULL) return;
    if (evd_study_is_retracted(primary) || evd_is_retracted_duplicate(record, primary, evd_call_arena(marking->call)))
        *EVD_LIST_APPEND(marking->arena, marking->retracted) = record->base.id;
    if (primary->concern.size_bytes > 0) *EVD_LIST_APPEND(marking->arena, marking->doubted) = record->base.id;
}

static void read_marks(struct marking *marking) {
    struct evd_call *call = marking->call;
    if (marking->report_count > EVD_BATCH_RECORDS) evd_reader_begin_long(call);
    for (size_t first = 0; first < marking->report_count;) {
        const size_t left = marking->report_count - first, count = left < EVD_BATCH_RECORDS ? left : EVD_BATCH_RECORDS;
        const struct evd_study *records[EVD_BATCH_RECORDS] = {0};
        struct evd_reader_scope scope = evd_reader_scope_inherit(call);
        for (size_t i = 0; i < count; i++)
            EVD_WANT(call, STUDY, marking->reports[first + i].id, &records[i]);
        evd_reader_fetch(call);
        for (size_t i = 0; i < count; i++, first++) {
            if (records[i] == NULL) continue;
            if (first >= marking->listed_count) describe(marking, first, records[i]);
            mark(marking, records[i]);
        }
        evd_reader_scope_end(call, &scope);
    }
}

/* Results. */

/* The studies that the page marks as retracted. */
static struct evd_uuids retracted_studies(const struct marking *marking) {
    struct evd_uuids studies = {.items = EVD_NEW_ARRAY(marking->arena, evd_uuid, marking->report_count)};
    for (size_t i = 0; i < marking->report_count; i++) {
        const struct evd_version_study *report = &marking->reports[i];
        if (report->is_retracted || evd_uuids_contain(marking->retracted, report->id))
            studies.items[studies.count++] = evd_uuid_is_nil(report->main_report) ? report->id : report->main_report;
    }
    return studies;
}

static bool lacks_result_without(const struct evd_analysis_result *result, struct evd_uuids retracted) {
    for (size_t i = 0; i < result->rows.count; i++) {
        const evd_uuid study = result->rows.items[i].study;
        if (evd_uuids_contain(retracted, study) &&
            (result->retractions == NULL || !evd_uuids_contain(result->retractions->studies, study)))
            return true;
    }
    return false;
}

static void add_result_without(struct evd_call *call, const struct evd_report_analyses *analyses,
                               struct evd_uuids retracted, struct evd_analysis_result *result) {
    struct evd_arena *arena = evd_call_arena(call), *scratch = &call->parts.arenas[EVD_ARENA_OF_SCRATCH];
    const struct evd_analysis *analysis = evd_analysis_find(analyses->plan, result->analysis->id);
    if (analysis == NULL) return;
    evd_arena_reset(scratch);
    scratch->cap_bytes = EVD_LIMIT_IMPORT_ARENA_BYTES;
    struct evd_pooling *pooling = evd_analysis_pool_totals(analysis, analyses->plan, &analyses->data, scratch);
    evd_pooling_set_retracted(pooling, analyses->plan, &analyses->data, retracted, scratch);
    const struct evd_analysis_retractions *without = evd_analysis_retractions_of(pooling, scratch);
    if (without == NULL) return;
    result->retractions = EVD_NEW(arena, struct evd_analysis_retractions);
    result->retractions->text =
        evd_text_print(arena, EVD_TEXT_FMT " " EVD_NOTICE_CALCULATED_LATER, EVD_TEXT_ARG(without->text));
}

static struct evd_outcome add_results_without(const struct marking *marking, struct evd_version_content *content) {
    const struct evd_uuids retracted = retracted_studies(marking);
    const struct evd_analysed_request request = {.stamp = marking->cut};
    struct evd_report *report = NULL;
    for (size_t i = 0; i < content->analyses.count; i++) {
        if (!lacks_result_without(&content->analyses.items[i], retracted)) continue;
        const struct evd_outcome outcome =
            report != NULL ? evd_ok() : evd_analysed_report_read(marking->call, request, &report);
        if (outcome.code != EVD_OK) return outcome;
        add_result_without(marking->call, report->analyses, retracted, &content->analyses.items[i]);
    }
    return evd_ok();
}

struct evd_outcome evd_later_marks_read(struct evd_call *call, struct evd_version_content *content,
                                        struct evd_reader_page *page) {
    const struct evd_flow_report *version = NULL;
    const struct evd_outcome outcome = evd_path_version_read(call, &version);
    if (outcome.code != EVD_OK) return outcome;
    struct marking marking = {.call = call,
                              .arena = &call->parts.arenas[EVD_ARENA_OF_CHANGES],
                              .cut = evd_version_cut(version),
                              .listed_count = content->studies.count};
    evd_arena_reset(marking.arena);
    marking.arena->cap_bytes = EVD_LIMIT_DRIVEN_ARENA_BYTES;
    list_reports(&marking, content);
    read_marks(&marking);
    content->studies.items = marking.reports;
    content->studies.count = marking.report_count;
    page->retracted_now = marking.retracted;
    page->doubted_now = marking.doubted;
    return add_results_without(&marking, content);
}
