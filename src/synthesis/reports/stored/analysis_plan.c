#include "evidenced/synthesis/reports/stored/analysis_plan.h"

#include "evidenced/domain/studies/study.h"
#include "evidenced/synthesis/migrations/readers/old_numbers.h"
#include "evidenced/workflow/batch.h"
#include "evidenced/workflow/flow_profiles.h"
#include "evidenced/workflow/glossary.h"
#include "evidenced/workflow/numbered_records.h"
#include "evidenced/workflow/screening_history.h"

static bool is_whole_plan(const void *record, int64_t seq) {
    const struct evd_analysis_plan *plan = record;
    for (size_t i = 0; i < plan->analyses.count; i++)
        if (plan->analyses.items[i].definition == NULL) return false;
    return plan->seq == seq && plan->sorting != NULL;
}

const struct evd_analysis_plan *evd_analysis_plan_at(struct evd_call *call, const struct evd_analysis_head *head,
                                                     evd_stamp cut) {
    static const struct evd_numbered_records records = {
        .in = EVD_IN_ANALYSIS_PLAN, .id_of = evd_analysis_plan_id, .is_whole = is_whole_plan};
    struct evd_analysis_plan *empty = EVD_NEW(evd_call_arena(call), struct evd_analysis_plan);
    empty->sorting = EVD_NEW(evd_call_arena(call), struct evd_arm_sorting);
    const struct evd_analysis_plan *plan =
        evd_numbered_record_at(call, &records, head == NULL ? 0 : head->seq, cut, empty);
    if (plan == NULL || !evd_plan_lacks_numbers(plan)) return plan;
    const struct evd_project *project;
    EVD_WANT(call, PROJECT, call->ids.project, &project);
    evd_reader_fetch(call);
    return evd_plan_with_numbers(plan, project == NULL ? NULL : project->origin, evd_call_arena(call));
}

const struct evd_analysis_plan *evd_analysis_plan_read(struct evd_call *call, evd_stamp cut) {
    const struct evd_analysis_head *head;
    EVD_WANT(call, ANALYSIS_HEAD, call->ids.project, &head);
    evd_reader_fetch(call);
    return evd_analysis_plan_at(call, head, cut);
}

static const struct evd_glossary *read_glossary(struct evd_call *call, const struct evd_analysis_plan *plan,
                                                struct evd_uuids more, evd_stamp cut) {
    struct evd_arena *arena = evd_call_arena(call);
    const struct evd_uuids forms = evd_glossary_forms(evd_workflow_at(call, cut), more, arena);
    return evd_glossary_read(call, evd_plan_forms(plan, forms, arena), cut, NULL);
}

const struct evd_glossary *evd_plan_glossary_read(struct evd_call *call, const struct evd_analysis_plan *plan,
                                                  struct evd_uuids forms) {
    return read_glossary(call, plan, forms, INT64_MAX);
}

/* Exclusions. */

const struct evd_study *evd_primary_at(struct evd_call *call, const struct evd_workflow *workflow,
                                       const struct evd_study *record, evd_stamp cut) {
    const struct evd_study *study = evd_screened_study_at(call, workflow, record, cut);
    for (size_t depth = 0; evd_study_is_merged(study) && depth < EVD_LIMIT_STUDY_ALIASES; depth++) {
        EVD_WANT(call, STUDY, study->removed->merged_into, &record);
        evd_reader_fetch(call);
        if (record == NULL) break;
        study = evd_screened_study_at(call, workflow, record, cut);
    }
    return study;
}

static evd_uuid study_at(struct evd_call *call, const struct evd_study *record, evd_stamp cut) {
    const bool has_history = record->removed != NULL || record->event_count > 0;
    if (has_history) record = evd_primary_at(call, evd_screening_workflow_at(call, cut), record, cut);
    return evd_link_study_at(record, cut);
}

struct evd_moved_exclusions evd_moved_exclusions_read(struct evd_call *call, const struct evd_analysis_plan *plan,
                                                      evd_stamp cut) {
    const struct evd_uuids ids = evd_plan_excluded(plan, evd_call_arena(call));
    for (size_t first = 0; first < ids.count; first += EVD_BATCH_RECORDS) {
        const struct evd_study *records[EVD_BATCH_RECORDS] = {0};
        const struct evd_reader_scope scope = evd_reader_scope_inherit(call);
        for (size_t i = 0; i < EVD_BATCH_RECORDS && first + i < ids.count; i++)
            EVD_WANT(call, STUDY, ids.items[first + i], &records[i]);
        evd_reader_fetch(call);
        for (size_t i = 0; i < EVD_BATCH_RECORDS; i++)
            if (records[i] != NULL) ids.items[first + i] = study_at(call, records[i], cut);
        evd_reader_scope_end(call, &scope);
    }
    return evd_moved_exclusions_of(plan, ids, evd_call_arena(call));
}

struct evd_labelled_plan evd_labelled_plan_read(struct evd_call *call, evd_stamp cut) {
    const struct evd_analysis_plan *stored = evd_analysis_plan_read(call, cut);
    if (stored == NULL || stored->seq == 0) return (struct evd_labelled_plan){.plan = stored};
    const struct evd_glossary *glossary = read_glossary(call, stored, (struct evd_uuids){0}, cut);
    if (glossary == NULL) return (struct evd_labelled_plan){0};
    return (struct evd_labelled_plan){evd_plan_labelled(stored, glossary, INT64_MAX, NULL, evd_call_arena(call)),
                                      glossary};
}
