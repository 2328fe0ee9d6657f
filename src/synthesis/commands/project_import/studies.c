/* Each reference becomes a study record. None is matched with another: two trials may be reported in one paper. */
#include "evidenced/workflow/study_rows.h"
#include "synthesis/commands/project_import/passes.h"

#include <assert.h>

struct new_studies {
    struct evd_identities identities;
    struct evd_citation *citations; /* of each study in turn, the main report first */
};

/*
 * Keeps the characteristics of a study that is not included in its citation, because only an included study has a form
 * for them.
 */
static void keep_characteristics(struct evd_citation *citation, const struct evd_imported_review *review,
                                 const struct evd_imported_study *study, struct evd_arena *arena) {
    if (study->status == EVD_IMPORTED_INCLUDED || study->value_count == 0) return;
    citation->other_fields.items = EVD_NEW_ARRAY(arena, struct evd_other_field, study->value_count);
    for (size_t i = 0; i < study->value_count && i < EVD_LIMIT_IMPORT_COLUMNS; i++) {
        const struct evd_imported_value *value = &study->values[i];
        const struct evd_text name = review->characteristics[value->characteristic].label,
                              text = evd_text_cut(value->text, EVD_LIMIT_OTHER_FIELDS_BYTES);
        if (name.size_bytes > 0 && text.size_bytes > 0)
            citation->other_fields.items[citation->other_fields.count++] =
                (struct evd_other_field){.name = evd_text_cut(name, EVD_LIMIT_NAME_BYTES),
                                         .value = text,
                                         .is_shortened = text.size_bytes < value->text.size_bytes};
    }
}

static void studies_read(struct evd_call *call, struct evd_import_slice *slice) {
    struct evd_arena *arena = evd_call_arena(call);
    const struct evd_imported_project *project = slice->source->project;
    struct new_studies *reads = slice->reads = EVD_NEW(arena, struct new_studies);
    size_t count = 0;
    for (size_t at = slice->first; at < slice->first + slice->count; at++)
        count += evd_imported_report_count(&project->review->studies[at]);
    struct evd_citation *citation = reads->citations = EVD_NEW_ARRAY(arena, struct evd_citation, count);
    evd_identities_init(&reads->identities, call, count);
    for (size_t at = slice->first; at < slice->first + slice->count; at++) {
        const struct evd_imported_study *study = &project->review->studies[at];
        for (size_t i = 0; i < evd_imported_report_count(study); i++, citation++) {
            const struct evd_study_row row = evd_imported_report_row(study, i, arena);
            const evd_uuid id = evd_imported_report_id(project, at, i);
            *citation = (struct evd_citation){.base.id = id,
                                              .study = id,
                                              .source = slice->source->file_name,
                                              .added_at = call->now_ms,
                                              .came_with_project = true,
                                              .record = EVD_CHANGE(call, study_row, &row)};
            if (i == 0) keep_characteristics(citation, project->review, study, arena);
            evd_identities_want(&reads->identities, citation->record);
        }
    }
    evd_identities_fetch(&reads->identities);
}

static void link_reports(struct evd_call *call, struct evd_study *record, const struct evd_citation *citations,
                         size_t report, size_t count) {
    if (report > 0) {
        const struct evd_link_change link = {.main = citations[0].study, .stamp = call->stamp, .actor = call->caller};
        record->link_changes.items = EVD_CHANGE(call, link_change, &link);
        record->link_changes.count = 1;
        return;
    }
    if (count > 1) record->linked_reports.items = EVD_NEW_ARRAY(evd_call_arena(call), evd_uuid, count - 1);
    for (size_t i = 1; i < count; i++)
        record->linked_reports.items[record->linked_reports.count++] = citations[i].study;
}

static void refuse_crowded(struct evd_call *call, const struct new_studies *reads,
                           const struct evd_citation *citation) {
    for (size_t i = 0; i < EVD_STUDY_IDENTIFIERS; i++) {
        const evd_uuid id = evd_study_row_identity(citation->record, call->ids.project, i);
        if (!evd_uuid_is_nil(id) &&
            evd_identities_get(&reads->identities, id)->holders.count >= EVD_LIMIT_IDENTITY_HOLDERS)
            evd_writes_refuse(call, evd_size_exceeded(evd_call_arena(call), EVD_LIMIT_IDENTITY_HOLDERS,
                                                      "references with one identifier"));
    }
}

static void studies_write(struct evd_call *call, const struct evd_import_slice *slice) {
    const struct evd_imported_project *project = slice->source->project;
    struct new_studies *reads = slice->reads;
    struct evd_citation *citations = reads->citations;
    for (size_t at = slice->first; at < slice->first + slice->count; at++) {
        const struct evd_imported_study *study = &project->review->studies[at];
        const size_t count = evd_imported_report_count(study);
        assert(study->label.size_bytes > 0);
        for (size_t i = 0; i < count; i++) {
            const struct evd_study_origin origin = {.label = evd_text_cut(study->label, EVD_LIMIT_NAME_BYTES),
                                                    .status = evd_origin_status_of(study),
                                                    .reason = evd_text_cut(study->reason, EVD_LIMIT_REASON_BYTES),
                                                    .has_answers = i == 0 && project->answer_counts[at] > 0,
                                                    .has_analyses = project->review->analysis_count > 0};
            struct evd_study *record = evd_study_of_citation(call, &citations[i]);
            record->origin = EVD_CHANGE(call, study_origin, &origin);
            link_reports(call, record, citations, i, count);
            refuse_crowded(call, reads, &citations[i]);
            evd_identities_move(&reads->identities, NULL, record);
            EVD_INSERT_RECORD(call, citation, &citations[i]);
            evd_study_insert(call, slice->workflow, record);
        }
        citations += count;
    }
    evd_identities_write(&reads->identities);
}

const struct evd_import_pass evd_import_pass_studies = {.read = studies_read, .write = studies_write};
