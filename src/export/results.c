#include "export/results.h"

#include "evidenced/domain/reconciliation/task.h"
#include "evidenced/domain/studies/link.h"
#include "evidenced/domain/studies/study.h"
#include "evidenced/records/keys.h"
#include "evidenced/workflow/merge.h"

#include <assert.h>

/* A study's tag is 0 if the form has nothing to say of it, this, or the reason why it is left out. */
enum { EXPORTED = UINT8_MAX };
enum { MOST_FIGURE_JUDGEMENTS = 50000 };

static const struct evd_result_format *format_of(const struct evd_export_stream *stream) {
    return stream->part.source->results;
}

/* The snapshot at the cut of each study's gold; nil where there was none. */
static evd_uuid *read_snapshot_ids(struct evd_call *call, evd_uuid form, const evd_uuid *studies, size_t count) {
    const struct evd_gold_head **heads = EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_gold_head *, count);
    evd_uuid *ids = EVD_NEW_ARRAY(evd_call_arena(call), evd_uuid, count);
    for (size_t i = 0; i < count; i++)
        EVD_WANT(call, GOLD_HEAD, evd_task_id(studies[i], form), &heads[i]);
    evd_reader_fetch(call);
    for (size_t i = 0; i < count; i++) {
        if (heads[i] == NULL) continue;
        ids[i] = heads[i]->snapshot;
        if (!evd_cut_holds(call, &heads[i]->base)) ids[i] = evd_export_gold_at_cut(call, ids[i]);
    }
    return ids;
}

static bool is_in_form(struct evd_call *call, const struct evd_workflow *workflow, evd_uuid form,
                       const struct evd_study *study) {
    struct evd_position_facts facts = evd_position_facts_if_listed_at(call, workflow, study, call->cut.stamp);
    return evd_position_counts(evd_position_for_form(workflow, form, &facts, evd_call_arena(call)));
}

static uint8_t tag_of(struct evd_call *call, const struct evd_workflow *workflow, evd_uuid form,
                      const struct evd_label_candidate *candidate, bool has_gold) {
    const struct evd_study *study = candidate->study;
    enum evd_position position = evd_position_for_form(workflow, form, &candidate->facts, evd_call_arena(call));
    if (evd_position_counts(position)) return has_gold ? EXPORTED : (uint8_t)EVD_OMITTED_NO_GOLD;
    if (candidate->facts.is_gone) {
        /* A merged record lives on in its primary. */
        bool is_removed = evd_study_exists(study) && evd_study_is_removed_at(call, study, call->cut.stamp);
        return is_removed && (has_gold || is_in_form(call, workflow, form, study)) ? EVD_OMITTED_REMOVED : 0;
    }
    if (position != EVD_POSITION_LINKED) return has_gold ? EVD_OMITTED_NOT_INCLUDED : 0;
    const struct evd_study *main_report;
    EVD_WANT(call, STUDY, evd_link_main_at(study, call->cut.stamp), &main_report);
    evd_reader_fetch(call);
    if (main_report == NULL || !is_in_form(call, workflow, form, main_report)) return EVD_OMITTED_MAIN_NOT_INCLUDED;
    return has_gold ? EVD_OMITTED_LINKED : 0;
}

static void read_labels(struct evd_call *call, evd_uuid form, const struct evd_results *results,
                        struct evd_results_page *page) {
    struct evd_arena *arena = evd_call_arena(call);
    page->labels = evd_study_labels_read(call, &results->labels);
    evd_uuid *studies = EVD_NEW_ARRAY(arena, evd_uuid, page->labels.count);
    for (size_t i = 0; i < page->labels.count; i++)
        studies[i] = page->labels.items[i].study->base.id;
    const evd_uuid *snapshots = read_snapshot_ids(call, form, studies, page->labels.count);
    for (size_t i = 0; i < page->labels.count; i++) {
        struct evd_label_candidate *each = &page->labels.items[i];
        each->tag = tag_of(call, page->labels.workflow, form, each, !evd_uuid_is_nil(snapshots[i]));
    }
}

static void read_studies(struct evd_call *call, const struct evd_export *export, const struct evd_results *results) {
    struct evd_export_page *sessions = call->state;
    evd_uuid form = export->part->form;
    size_t left = results->labels.count - results->next, most = export->open.item > 0 ? 1 : call->page.limit;
    size_t end = sessions->results->end = results->next + (left < most ? left : most);
    evd_uuid *studies = EVD_NEW_ARRAY(evd_call_arena(call), evd_uuid, most);
    for (size_t i = results->next; i < end; i++)
        if (results->labels.items[i].tag == EXPORTED) studies[sessions->count++] = results->labels.items[i].id;
    const evd_uuid *snapshots = read_snapshot_ids(call, form, studies, sessions->count);
    sessions->entries = EVD_NEW_ARRAY(evd_call_arena(call), struct evd_export_entry, sessions->count);
    for (size_t i = 0; i < sessions->count; i++)
        sessions->entries[i] = (struct evd_export_entry){
            .study_id = studies[i], .session_id = evd_task_id(studies[i], form), .version_id = snapshots[i]};
    evd_export_read_entries(call, export);
}

void evd_results_read(struct evd_call *call, const struct evd_export_stream *stream) {
    const struct evd_results *results = stream->part.results;
    const struct evd_export *export = stream->part.sessions;
    evd_uuid form = stream->part.form;
    if (results == NULL) {
        evd_export_read(call, stream);
        return;
    }
    struct evd_export_page *sessions = EVD_CALL_STATE(call, evd_export_page);
    struct evd_results_page *page = sessions->results = EVD_NEW(evd_call_arena(call), struct evd_results_page);
    if (export->published_seq == 0) return;
    evd_reader_want_definition(call, evd_form_version_id(call->ids.project, form, export->published_seq),
                               &page->definition);
    evd_reader_fetch(call);
    sessions->corrupt = page->definition == NULL;
    if (sessions->corrupt) return;
    page->effect_form = evd_effect_form_of(page->definition, evd_call_arena(call));
    page->bias_form = evd_bias_form_of(page->definition, evd_call_arena(call));
    if (results->labels.is_complete)
        read_studies(call, export, results);
    else
        read_labels(call, form, results, page);
}

static struct evd_outcome not_found(const char *detail) {
    return (struct evd_outcome){.code = EVD_NOT_FOUND, .detail = evd_text_from(detail)};
}

struct evd_outcome evd_results_refuse(struct evd_call *call, struct evd_export_stream *stream) {
    const struct evd_result_format *format = format_of(stream);
    struct evd_results *results = stream->part.results;
    struct evd_arena *arena = evd_call_arena(call);
    struct evd_outcome outcome = evd_export_refuse(call, stream);
    if (outcome.code != EVD_OK || results == NULL) return outcome;
    const struct evd_export_page *sessions = call->state;
    const struct evd_results_page *page = sessions->results;
    if (page->definition == NULL) return not_found("The form had not been published at the time of this export.");
    if (format->needs_effects && !page->effect_form.has_results)
        return not_found("No question of this form measures events or a mean, or another result. Set what its "
                         "questions measure, and "
                         "publish it again.");
    if (format->needs_judgements && page->bias_form.count == 0)
        return not_found("No question of this form is a risk-of-bias judgement. Set what its questions measure, and "
                         "publish it again.");
    if (format->needs_columns && results->columns.items == NULL &&
        !evd_result_columns(&stream->part.sessions->dataset, page->definition, &results->columns))
        return evd_size_exceeded(arena, EVD_LIMIT_EXPORT_COLUMNS, "columns in an export");
    if (results->figure_count * page->bias_form.count > MOST_FIGURE_JUDGEMENTS)
        return evd_size_exceeded(arena, MOST_FIGURE_JUDGEMENTS, "judgements in a figure");
    return evd_study_labels_refuse(call, &results->labels, &page->labels);
}

bool evd_results_next_row(struct evd_results_page *page) {
    if (page->row++ < page->rows_written) return false;
    page->is_full = page->writer.csv.buffer->size_bytes >= EVD_LIMIT_EXPORT_PIECE;
    page->rows_written += !page->is_full;
    return !page->is_full;
}

static enum evd_omission_reason reason_of(const struct evd_export_entry *entry,
                                          const struct evd_gold_left_out *counts) {
    if (entry->tally == &counts->retracted) return EVD_OMITTED_RETRACTED;
    if (entry->tally == &counts->split) return EVD_OMITTED_SPLIT;
    if (entry->left_out) return EVD_OMITTED_NOT_INCLUDED;
    if (entry->gold_state.value == EVD_GOLD_OUTDATED) return EVD_OMITTED_OUTDATED;
    return entry->gold_state.value == EVD_GOLD_CURRENT ? EVD_NOT_OMITTED : EVD_OMITTED_QUERIED;
}

static void write_studies(const struct evd_export_stream *stream, struct evd_export_page *sessions) {
    struct evd_results_page *page = sessions->results;
    for (struct evd_results *results = page->results; results->next < page->end; results->next++) {
        struct evd_result_study study = {.labelled = &results->labels.items[results->next]};
        if (study.labelled->tag == 0) continue;
        if (study.labelled->tag != EXPORTED) study.reason = (enum evd_omission_reason)study.labelled->tag;
        if (study.labelled->tag == EXPORTED) {
            if (sessions->written == sessions->count) return; /* the page had too many answers to read this one */
            const struct evd_export_entry *entry = &sessions->entries[sessions->written++];
            assert(evd_uuid_equal(entry->study_id, study.labelled->id));
            study.reason = reason_of(entry, stream->part.gold->left_out);
            study.entry = entry->left_out ? NULL : entry;
        }
        if (study.entry != NULL) {
            study.elements = evd_elements_of(&stream->part.sessions->dataset, &study.entry->answers, page->arena);
            study.elements.form_seq = study.entry->gold->form_version;
        }
        format_of(stream)->study(page, &study);
        if (page->is_full) return;
        page->row = page->rows_written = 0;
    }
}

bool evd_results_write(struct evd_call *call, struct evd_export_stream *stream, struct evd_buffer *out) {
    const struct evd_result_format *format = format_of(stream);
    struct evd_export_part *part = &stream->part;
    struct evd_export_page *sessions = call->state;
    struct evd_results_page *page = sessions->results;
    bool is_complete;
    if (evd_export_take_columns(call, part->sessions, &is_complete)) {
        if (!is_complete) return true;
        part->results = EVD_NEW(&stream->part_arena, struct evd_results);
        part->results->labels.is_complete = format->study == NULL;
        part->results->labels.keeps_gone = true;
        return true;
    }
    if (!part->results->labels.is_complete) {
        evd_study_labels_add(&part->results->labels, &page->labels, &stream->part_arena);
        return true;
    }
    page->stream = stream;
    page->results = part->results;
    page->arena = evd_call_arena(call);
    page->file_arena = &stream->part_arena;
    page->writer = evd_sheet_writer(&stream->sheet, out);
    page->rows_written = part->sessions->open.item;
    if (!part->has_header && format->header != NULL) {
        evd_sheet_start(&stream->sheet, out);
        format->header(page);
        evd_sheet_end_row(&page->writer);
    }
    part->has_header = true;
    bool is_last = part->results->next == part->results->labels.count;
    if (!is_last)
        write_studies(stream, sessions);
    else if (format->end != NULL)
        format->end(page);
    part->sessions->open.item = page->rows_written;
    return !is_last || page->is_full;
}
