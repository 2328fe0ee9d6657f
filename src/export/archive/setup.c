/* The files of review.zip about how the review was set up and reported: criteria, stages, tags and frozen flows. */
#include "evidenced/domain/screening/blinding.h"
#include "evidenced/domain/studies/study.h"
#include "evidenced/domain/studies/tag.h"
#include "evidenced/records/keys.h"
#include "evidenced/workflow/study_update.h"
#include "export/stream/stream.h"

/* Each table pages through one collection by id. */
struct page {
    const struct evd_record *const *records;
    const void *related[EVD_LIMIT_PAGE_DEFAULT]; /* parallel to `records` */
    size_t count;
};

/* Writes the rows of one record and returns their number. */
typedef size_t row_writer(struct evd_sheet_writer *writer, const void *record, const void *related);

static struct page *page_read(struct evd_call *call, const struct evd_export_stream *stream, evd_collection in) {
    struct page *page = EVD_CALL_STATE(call, page);
    const struct evd_value no_values = {0};
    const struct evd_scan scan = {.all_of = in,
                                  .after = evd_uuid_is_nil(stream->part.after.id) ? NULL : &no_values,
                                  .after_id = stream->part.after.id,
                                  .limit = EVD_LIMIT_PAGE_DEFAULT};
    evd_reader_scan(call, &scan, &page->records, &page->count);
    return page;
}

static bool page_write(const struct page *page, struct evd_export_stream *stream, struct evd_sheet_writer writer,
                       row_writer *rows) {
    for (size_t i = 0; i < page->count; i++) {
        stream->part.records += (int64_t)rows(&writer, page->records[i], page->related[i]);
        stream->part.after.id = page->records[i]->id;
    }
    return page->count == EVD_LIMIT_PAGE_DEFAULT;
}

#define SOURCE(name, read_hook, rows, header)                                                                          \
    static bool name##_write(struct evd_call *call, struct evd_export_stream *stream, struct evd_buffer *out) {        \
        return page_write(call->state, stream, evd_export_page_start(stream, out, (header)), (rows));                  \
    }                                                                                                                  \
    const struct evd_export_source evd_source_##name = {.read = (read_hook), .write = name##_write}

static void flag_cell(struct evd_sheet_writer *writer, bool flag) {
    evd_sheet_text(writer, evd_text_from(flag ? "true" : "false"));
}

/* criteria.csv */

static void criteria_read(struct evd_call *call, const struct evd_export_stream *stream) {
    struct page *page = page_read(call, stream, EVD_IN_PROFILE_VERSION);
    for (size_t i = 0; i < page->count; i++)
        EVD_WANT(call, PROFILE, ((const struct evd_profile_version *)page->records[i])->profile, &page->related[i]);
}

static size_t criteria_row(struct evd_sheet_writer *writer, const void *record, const void *related) {
    const struct evd_profile_version *version = record;
    const struct evd_profile *profile = related;
    const struct evd_profile_definition *definition = version->definition;
    if (profile == NULL) return 0; /* deleted without a vote */
    struct evd_texts labels = {EVD_NEW_ARRAY(writer->csv.buffer->arena, struct evd_text, definition->reasons.count), 0};
    for (; labels.count < definition->reasons.count; labels.count++)
        labels.items[labels.count] = definition->reasons.items[labels.count].label;
    evd_sheet_id(writer, version->profile);
    evd_sheet_text(writer, profile->name);
    evd_sheet_integer(writer, version->seq);
    evd_sheet_time(writer, version->published_at);
    evd_sheet_text(writer, evd_name_text(&evd_names_agreement_mode, definition->agreement->mode));
    evd_sheet_text(writer, definition->criteria);
    evd_sheet_list(writer, labels);
    evd_sheet_end_row(writer);
    return 1;
}

SOURCE(criteria, criteria_read, criteria_row, "profileId,name,version,publishedAt,agreement,criteria,reasonLabels");

/* stages.csv and stopping.csv */

static void stages_read(struct evd_call *call, const struct evd_export_stream *stream) {
    struct page *page = page_read(call, stream, EVD_IN_STAGE);
    for (size_t i = 0; i < page->count; i++) {
        const struct evd_stage *stage = (const struct evd_stage *)page->records[i];
        EVD_WANT(call, SETTINGS_VERSION,
                 evd_settings_version_id(call->ids.project, stage->base.id, stage->settings_seq), &page->related[i]);
    }
}

static size_t stage_row(struct evd_sheet_writer *writer, const void *record, const void *related) {
    static const struct evd_settings_version none;
    const struct evd_stage *stage = record;
    const struct evd_settings_version *settings = related == NULL ? &none : related;
    evd_sheet_id(writer, stage->base.id);
    evd_sheet_text(writer, stage->name);
    evd_sheet_text(writer, evd_name_text(&evd_names_stage_status, stage->status));
    evd_sheet_id(writer, settings->profile);
    evd_sheet_id(writer, settings->form);
    evd_sheet_id(writer, settings->requires_include);
    evd_sheet_text(writer, settings->order.value == 0 ? EVD_TEXT("random")
                                                      : evd_name_text(&evd_names_screening_order, settings->order));
    evd_sheet_end_row(writer);
    return 1;
}

SOURCE(stages, stages_read, stage_row, "stageId,name,status,profileId,formId,requiresInclude,order");

/* The test's p follows from the verdicts, including those that strict blinding withholds. */
static void stopping_read(struct evd_call *call, const struct evd_export_stream *stream) {
    stages_read(call, stream);
    if (!call->cut.withholds_votes || !evd_blinding_is_strict(call->membership)) return;
    evd_reader_fetch(call);
    struct page *page = call->state;
    for (size_t i = 0; i < page->count; i++) {
        const struct evd_settings_version *stored = page->related[i];
        if (stored == NULL || stored->closure == NULL ||
            evd_totals_are_visible(call->membership, EVD_SLOT_PROFILE, stored->profile))
            continue;
        struct evd_settings_version *shown = evd_arena_copy(evd_call_arena(call), stored, sizeof *stored);
        shown->closure = evd_arena_copy(evd_call_arena(call), stored->closure, sizeof *stored->closure);
        shown->closure->p = EVD_TEXT("");
        page->related[i] = shown;
    }
}

static size_t stopping_row(struct evd_sheet_writer *writer, const void *record, const void *related) {
    const struct evd_stage *stage = record;
    const struct evd_settings_version *settings = related;
    if (settings == NULL || settings->closure == NULL) return 0;
    const struct evd_screening_closure *closure = settings->closure;
    evd_sheet_id(writer, stage->base.id);
    evd_sheet_time(writer, closure->closed_at);
    evd_sheet_integer(writer, closure->target_permille);
    evd_sheet_number(writer, closure->p);
    flag_cell(writer, closure->is_met);
    evd_sheet_integer(writer, closure->records);
    evd_sheet_integer(writer, closure->labels);
    evd_sheet_integer(writer, closure->set_aside);
    evd_sheet_end_row(writer);
    return 1;
}

SOURCE(stopping, stopping_read, stopping_row,
       "stageId,closedAt,recallTargetPermille,p,targetMet,records,screened,setAside");

/* tags.csv */

/* A record is related to those of its tags that the caller may see. */
static void tags_read(struct evd_call *call, const struct evd_export_stream *stream) {
    struct page *page = page_read(call, stream, EVD_IN_STUDY_TAGS);
    const struct evd_study *studies[EVD_LIMIT_PAGE_DEFAULT];
    for (size_t i = 0; i < page->count; i++)
        EVD_WANT(call, STUDY, page->records[i]->id, &studies[i]);
    evd_reader_fetch(call);
    const struct evd_workflow *workflow = evd_workflow_read(call);
    for (size_t i = 0; i < page->count; i++) {
        const struct evd_study_tags *stored = (const struct evd_study_tags *)page->records[i];
        struct evd_tags *visible = EVD_NEW(evd_call_arena(call), struct evd_tags);
        page->related[i] = visible;
        if (!evd_study_exists(studies[i]) || studies[i]->added_at > evd_stamp_ms(call->cut.stamp)) continue;
        const struct evd_tags all = {.items = stored->tags.items, .count = stored->tags.count};
        *visible = evd_tags_visible(call->membership, call->caller, workflow, studies[i], all, evd_call_arena(call));
    }
}

static size_t tag_rows(struct evd_sheet_writer *writer, const void *record, const void *related) {
    const struct evd_study_tags *stored = record;
    const struct evd_tags *tags = related;
    size_t rows = 0;
    for (size_t i = 0; i < tags->count; i++) {
        if (!tags->items[i].is_shared) continue;
        evd_sheet_id(writer, stored->base.id);
        evd_sheet_text(writer, tags->items[i].name);
        evd_sheet_end_row(writer);
        rows++;
    }
    return rows;
}

SOURCE(shared_tags, tags_read, tag_rows, "study/id,tag");

/* frozen-reports.csv */

static void reports_read(struct evd_call *call, const struct evd_export_stream *stream) {
    (void)page_read(call, stream, EVD_IN_FLOW_REPORT);
}

static void count_row(struct evd_sheet_writer *writer, const struct evd_flow_report *report,
                      const struct evd_flow_count *count, const struct evd_flow_part *part) {
    evd_sheet_id(writer, report->base.id);
    evd_sheet_text(writer, report->name);
    evd_sheet_time(writer, report->at);
    flag_cell(writer, report->flow->complete);
    evd_sheet_text(writer, count->key);
    evd_sheet_text(writer, count->label);
    evd_sheet_text(writer, part == NULL ? EVD_TEXT("") : part->label);
    evd_sheet_integer(writer, part == NULL ? count->n : part->n);
    evd_sheet_end_row(writer);
}

static size_t report_rows(struct evd_sheet_writer *writer, const void *record, const void *related) {
    const struct evd_flow_report *report = record;
    size_t rows = 0;
    (void)related;
    for (size_t i = 0; i < report->flow->counts.count; i++) {
        const struct evd_flow_count *count = &report->flow->counts.items[i];
        count_row(writer, report, count, NULL);
        for (size_t at = 0; at < count->parts.count; at++)
            count_row(writer, report, count, &count->parts.items[at]);
        rows += 1 + count->parts.count;
    }
    return rows;
}

SOURCE(frozen_reports, reports_read, report_rows, "reportId,name,frozenAt,complete,key,label,part,n");
