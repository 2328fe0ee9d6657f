/* The marked studies that the review holds or held, each with its versions, and every result without it. */
#include "synthesis/reports/versions/retractions.h"

#include "evidenced/domain/references/listed_study.h"
#include "evidenced/domain/references/retraction.h"
#include "evidenced/domain/references/retraction_list.h"
#include "evidenced/domain/references/retraction_status.h"
#include "evidenced/domain/stages/summary.h"
#include "evidenced/domain/studies/study.h"
#include "evidenced/migrations/readers/workflow/dismissals.h"
#include "evidenced/records/bson.h"
#include "evidenced/records/list.h"
#include "evidenced/synthesis/domain/checks/acceptance.h"
#include "evidenced/synthesis/domain/checks/retractions.h"
#include "evidenced/synthesis/formats/references/citation.h"
#include "evidenced/synthesis/reports/versions/version.h"
#include "evidenced/workflow/history.h"
#include "evidenced/workflow/merge.h"
#include "evidenced/workflow/record_copy.h"

struct listing {
    struct evd_outcome outcome;
    struct evd_project_retractions view;
    bool is_in_review[EVD_LIMIT_RETRACTED_STUDIES]; /* by study of the view */
};

static const struct evd_retraction_check *latest_check(struct evd_call *call, evd_stamp stamp) {
    const struct evd_value after = {.kind = EVD_VALUE_TIME, .i64 = evd_stamp_ms(stamp) + 1};
    const struct evd_scan scan = {
        .index = EVD_INDEX_retraction_checks, .descending = true, .after = &after, .limit = 2};
    const struct evd_retraction_check *const *checks;
    size_t count;
    evd_reader_scan(call, &scan, &checks, &count);
    for (size_t i = 0; i < count; i++)
        if (checks[i]->base.stamp <= stamp) return checks[i];
    return NULL;
}

struct evd_retraction_coverage evd_retraction_coverage_read(struct evd_call *call, evd_stamp stamp) {
    struct evd_retraction_coverage coverage = {.check = latest_check(call, stamp)};
    const struct evd_known_project *project;
    if (coverage.check == NULL) return coverage;
    EVD_WANT(call, KNOWN_PROJECT, call->ids.project, &project);
    evd_reader_fetch(call);
    if (project != NULL && project->loaded_at > coverage.check->at) coverage.ended_at = project->loaded_at;
    return coverage;
}

bool evd_retraction_match_is_dismissed(struct evd_call *call, evd_uuid study, const struct evd_retraction_match *match,
                                       evd_stamp stamp) {
    const struct evd_finding_acceptance *by_key, *by_old_id;
    if (match == NULL) return false;
    const evd_uuid project = call->ids.project;
    const struct evd_finding_ids ids = evd_retraction_match_finding(study, match, evd_call_arena(call));
    EVD_WANT(call, FINDING_ACCEPTANCE, evd_reopened_acceptance_id(project, evd_acceptance_id(project, ids.key)),
             &by_key);
    EVD_WANT(call, FINDING_ACCEPTANCE, evd_reopened_acceptance_id(project, evd_acceptance_id(project, ids.old_id)),
             &by_old_id);
    const struct evd_finding_acceptance *acceptance = evd_dismissals_read(call, &ids, 1)->acceptance;
    return evd_finding_was_accepted(acceptance, by_key, stamp) || evd_finding_was_accepted(NULL, by_old_id, stamp);
}

/* The study of which this was a retracted report at the cut, and neither excluded nor removed. Else nil. */
static evd_uuid study_marked_by(struct evd_call *call, const struct evd_report *report,
                                const struct evd_study *record) {
    const evd_stamp stamp = report->request.stamp;
    const evd_uuid main = evd_link_main_at(record, stamp);
    if (evd_uuid_is_nil(main) || !evd_study_was_retracted(record, evd_stamp_ms(stamp))) return evd_uuid_nil();
    const struct evd_position_facts facts = evd_position_facts_at(call, report->workflow, record, stamp);
    return facts.is_gone || facts.excluded_by.count > 0 ? evd_uuid_nil() : main;
}

static bool has_retracted_link(struct evd_call *call, const struct evd_report *report, const struct evd_study *study) {
    const size_t count = study->linked_reports.count;
    if (count == 0) return false;
    struct evd_reader_scope scope = evd_reader_scope_inherit(call);
    const struct evd_study **linked = EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_study *, count);
    bool is_retracted = false;
    for (size_t i = 0; i < count; i++)
        EVD_WANT(call, STUDY, study->linked_reports.items[i], &linked[i]);
    evd_reader_fetch(call);
    for (size_t i = 0; i < count; i++)
        is_retracted |= linked[i] != NULL && evd_uuid_equal(study_marked_by(call, report, linked[i]), study->base.id);
    evd_reader_scope_end(call, &scope);
    return is_retracted;
}

static struct evd_uuid_map *read_former_links(struct evd_call *call, const struct evd_report *report) {
    struct evd_uuid_map *studies = EVD_NEW(report->totals, struct evd_uuid_map);
    struct evd_batch batch = evd_batch_after(EVD_INDEX_changed_studies, report->request.stamp);
    evd_uuid_map_init(studies, report->totals, EVD_LIMIT_LINKED_REPORTS);
    while (evd_batch_next(call, &batch))
        for (size_t i = 0; i < batch.count; i++) {
            const evd_uuid main = study_marked_by(call, report, batch.records[i]);
            if (!evd_uuid_is_nil(main)) evd_uuid_map_put(studies, main, studies);
        }
    return studies;
}

/* A study names only today's reports. Unlinking writes both, so the others are among the records changed since. */
static bool had_retracted_link(struct evd_call *call, const struct evd_report *report, const struct evd_study *study,
                               struct evd_former_links *former) {
    if (study->base.stamp <= report->request.stamp) return false;
    if (former->studies == NULL) former->studies = read_former_links(call, report);
    return evd_uuid_map_get(former->studies, study->base.id) != NULL;
}

void evd_result_studies_mark_retracted(struct evd_call *call, const struct evd_report *report,
                                       struct evd_former_links *former, struct evd_result_study *studies,
                                       size_t count) {
    const int64_t cut_ms = evd_stamp_ms(report->request.stamp);
    for (struct evd_result_study *each = studies; each < studies + count; each++)
        each->is_retracted = each->study != NULL && (evd_study_was_retracted(each->study, cut_ms) ||
                                                     has_retracted_link(call, report, each->study) ||
                                                     had_retracted_link(call, report, each->study, former));
}

/* A record that nobody has screened, extracted or linked is in no version. A merged one's primary usually has its mark.
 */
static bool may_matter(struct evd_call *call, const struct evd_study *study) {
    const struct evd_canonical_summary *summary = evd_summary_of(study);
    if (evd_study_is_merged(study)) {
        const struct evd_study *primary = evd_study_is_retracted(study) ? evd_study_primary_read(call, study) : NULL;
        return primary != NULL && evd_is_retracted_duplicate(study, primary, evd_call_arena(call));
    }
    return (summary->profiles.count > 0 || summary->tasks.count > 0 || study->link_changes.count > 0) &&
           (study->concern.size_bytes > 0 || evd_study_is_retracted(study));
}

static void add_study(struct evd_call *call, struct listing *listing, const struct evd_study *study) {
    if (listing->view.studies.count == EVD_LIMIT_RETRACTED_STUDIES) {
        listing->outcome = evd_size_exceeded(call->arena, EVD_LIMIT_RETRACTED_STUDIES, "retracted studies with work");
        return;
    }
    bool is_retracted = evd_study_is_retracted(study);
    listing->is_in_review[listing->view.studies.count] = evd_study_is_included_so_far(study);
    listing->view.studies.items[listing->view.studies.count++] = (struct evd_retracted_study){
        .study = study->base.id,
        .is_retracted = is_retracted,
        .is_replaced = evd_retraction_kind_of(study).is_replaced,
        .mark = evd_text_copy(call->arena, is_retracted ? study->retraction : study->concern)};
}

static void add_match(struct evd_call *call, struct listing *listing, const struct evd_study *study) {
    if (!evd_study_may_be_retracted(study) || !evd_study_is_included_so_far(study)) return;
    if (evd_retraction_match_is_dismissed(call, study->base.id, study->retraction_match, UINT64_MAX)) return;
    if (listing->view.matches.count == EVD_LIMIT_RETRACTED_STUDIES) {
        listing->outcome = evd_size_exceeded(call->arena, EVD_LIMIT_RETRACTED_STUDIES, "studies that may be retracted");
        return;
    }
    const struct evd_matched_study matched = {
        .study = study->base.id,
        .metadata_version = study->metadata_seq,
        .reference = evd_reference_of_study(study, EVD_TEXT(""), evd_call_arena(call)).text,
        .match = study->retraction_match};
    listing->view.matches.items[listing->view.matches.count++] =
        *(struct evd_matched_study *)evd_bson_copy(&evd_type_matched_study, &matched, call->arena);
}

static void read_marked(struct evd_call *call, struct listing *listing) {
    listing->view.studies.items =
        EVD_NEW_ARRAY(evd_call_arena(call), struct evd_retracted_study, EVD_LIMIT_RETRACTED_STUDIES);
    listing->view.matches.items =
        EVD_NEW_ARRAY(evd_call_arena(call), struct evd_matched_study, EVD_LIMIT_RETRACTED_STUDIES);
    struct evd_arena *arena = &call->parts.arenas[0];
    evd_arena_reset(arena);
    arena->cap_bytes = EVD_LIMIT_IMPORT_ARENA_BYTES;
    struct evd_copy_walk *studies = evd_copy_walk_new(call, EVD_COPY_OF_STUDIES, arena);
    for (struct evd_records batch; evd_copy_walk_next(studies, &batch);)
        for (size_t i = 0; i < batch.count && listing->outcome.code == EVD_OK; i++) {
            if (may_matter(call, batch.items[i])) add_study(call, listing, batch.items[i]);
            add_match(call, listing, batch.items[i]);
        }
}

/* Keeps the studies that the review or a version holds. */
static void add_impacts(struct evd_call *call, struct listing *listing) {
    struct evd_arena *arena = evd_call_arena(call);
    struct evd_uuids ids = {EVD_NEW_ARRAY(arena, evd_uuid, listing->view.studies.count), listing->view.studies.count};
    struct evd_study_impacts impacts = {0};
    for (size_t i = 0; i < ids.count; i++)
        ids.items[i] = listing->view.studies.items[i].study;
    if (ids.count > 0) listing->outcome = evd_study_impacts_read(call, ids, &impacts);
    listing->view.together.items = impacts.joint;
    listing->view.together.count = impacts.joint_count;
    listing->view.studies.count = 0;
    for (size_t i = 0; i < ids.count; i++) {
        struct evd_retracted_study study = listing->view.studies.items[i];
        for (const struct evd_study_impact *each = impacts.items; each < impacts.items + impacts.count; each++)
            if (evd_uuid_equal(each->study, study.study) &&
                (each->version != NULL || each->analyses.count > 0 || listing->is_in_review[i]))
                EVD_LIST_PUT(arena, study.impacts, NULL, each);
        if (study.impacts.count > 0) listing->view.studies.items[listing->view.studies.count++] = study;
    }
}

static void retractions_read(struct evd_call *call, const struct evd_export_stream *stream) {
    (void)stream;
    evd_reader_begin_long(call);
    struct listing *listing = EVD_NEW(evd_call_arena(call), struct listing);
    const struct evd_retraction_coverage coverage = evd_retraction_coverage_read(call, call->cut.stamp);
    const struct evd_retraction_check *check = coverage.check;
    if (check != NULL && coverage.ended_at == 0) {
        listing->view.list = EVD_NEW(evd_call_arena(call), struct evd_retraction_list_view);
        *listing->view.list = (struct evd_retraction_list_view){
            .rows = check->rows,
            .newest_date = check->newest_date,
            .loaded_at = check->loaded_at,
            .warning = evd_retraction_list_warning(check->rows, check->newest_date, check->loaded_at)};
    }
    read_marked(call, listing);
    if (listing->outcome.code == EVD_OK) add_impacts(call, listing);
    *EVD_CALL_STATE(call, evd_whole_file) = (struct evd_whole_file){
        .outcome = listing->outcome, .type = &evd_type_project_retractions, .view = &listing->view};
}

const struct evd_export_source evd_source_retractions = EVD_WHOLE_FILE_SOURCE(retractions_read);
