#include "export/stream/cut.h"

#include "evidenced/base/array.h"
#include "evidenced/base/clock.h"
#include "evidenced/domain/as_of.h"
#include "evidenced/domain/screening/screening.h"
#include "evidenced/domain/studies/discussion.h"
#include "evidenced/records/keys.h"
#include "evidenced/runtime/seal.h"
#include "evidenced/runtime/walk.h"
#include "evidenced/runtime/watermark.h"
#include "evidenced/workflow/merge.h"

const struct evd_parameter evd_parameter_as_of = {.name = "asOf", .kind = EVD_PARAMETER_TEXT, .max = 40};

/* 0: none was given, or it is malformed. */
static evd_stamp requested(const struct evd_call *call) {
    struct evd_argument given = evd_call_argument(call, &evd_parameter_as_of);
    evd_stamp stamp;
    return given.count > 0 && evd_as_of_parse(given.texts[0], &stamp) ? stamp : 0;
}

struct evd_outcome evd_cut_parse(struct evd_call *call) {
    if (evd_call_argument(call, &evd_parameter_as_of).count == 0 || requested(call) != 0) return evd_ok();
    return (struct evd_outcome){.code = EVD_MALFORMED,
                                .detail = EVD_TEXT("asOf must be a time with a zone (2026-03-01T09:30:00Z), a date "
                                                   "(2026-03-01) or a stamp."),
                                .members = EVD_TEXT("\"parameter\":\"asOf\"")};
}

struct evd_study_batch evd_study_batch_read(struct evd_call *call, struct evd_study_cursor after) {
    struct evd_value added_at = {.kind = EVD_VALUE_TIME, .i64 = after.added_at};
    struct evd_scan scan = {.index = EVD_INDEX_all_studies, .after_id = after.id, .limit = call->page.limit};
    struct evd_study_batch batch;
    if (!evd_uuid_is_nil(after.id)) scan.after = &added_at;
    evd_reader_scan(call, &scan, &batch.items, &batch.count);
    batch.has_more = batch.count == scan.limit;
    return batch;
}

size_t evd_export_scan_all(struct evd_call *call, enum evd_index_number index, void *ret_records) {
    return evd_reader_scan_all(call, (struct evd_scan){.index = index, .limit = EVD_LIMIT_PAGE_DEFAULT}, ret_records);
}

struct last_change {
    evd_stamp stamp;
};

static void cover(struct last_change *last, const struct evd_record *record) {
    if (record->stamp > last->stamp) last->stamp = record->stamp;
}

static bool affects_reports(struct evd_call *call, const struct evd_study_message *message) {
    const struct evd_study *study;
    EVD_WANT(call, STUDY, message->study, &study);
    evd_reader_fetch(call);
    study = evd_study_primary_read(call, study);
    return study != NULL && evd_message_affects_reports(message, study);
}

/*
 * Only a message that reports count moves the cut, or the cut would reveal when a hidden one was written. Reads the
 * messages since the last other change. If an earlier one has begun to count, its study has changed since.
 */
static void cover_messages(struct evd_call *call, struct last_change *last) {
    enum { PAGE = 16 };
    const struct evd_scan scan = {.index = EVD_INDEX_changed_messages, .descending = true, .limit = PAGE};
    struct evd_walk walk = {0};
    for (bool has_more = true; has_more;) {
        struct evd_reader_scope scope = evd_reader_scope_begin(call);
        const struct evd_study_message *const *messages;
        const size_t count = evd_walk_read(call, &walk, scan, &messages);
        for (size_t i = 0; i < count && messages[i]->base.stamp > last->stamp; i++)
            if (affects_reports(call, messages[i])) cover(last, &messages[i]->base);
        has_more = count == PAGE && messages[count - 1]->base.stamp > last->stamp;
        if (has_more) evd_walk_pass(&walk, &scan, messages[count - 1]);
        evd_reader_scope_end(call, &scope);
    }
}

static bool cover_newest(struct evd_call *call, struct last_change *last, enum evd_index_number by_stamp) {
    const struct evd_record *const *records;
    size_t count;
    evd_reader_scan(call, &(struct evd_scan){.index = by_stamp, .descending = true, .limit = 1}, &records, &count);
    if (count > 0) cover(last, records[0]);
    return count > 0;
}

/*
 * A current export must hold all acknowledged work, even if a faster clock stamped it. Work on a study writes the
 * Study, so the cut is the last change to any study, definition, reading or counted message, and an unchanged project
 * keeps its cut.
 */
void evd_cut_read(struct evd_call *call, const struct evd_cut_search *search) {
    static const enum evd_index_number heads[] = {EVD_INDEX_forms, EVD_INDEX_profiles, EVD_INDEX_stages};
    struct last_change *last = EVD_CALL_STATE(call, last_change);
    const struct evd_record *const *records;
    if (requested(call) != 0) return;
    const struct evd_analysis_head *analyses;
    const struct evd_protocol_head *protocol;
    EVD_WANT(call, PROTOCOL_HEAD, call->ids.project, &protocol);
    const struct evd_grade_head *grade;
    EVD_WANT(call, GRADE_HEAD, call->ids.project, &grade);
    const struct evd_synthesis_head *syntheses;
    EVD_WANT(call, SYNTHESIS_HEAD, call->ids.project, &syntheses);
    const struct evd_retraction_cursor *retractions;
    EVD_WANT(call, RETRACTION_CURSOR, call->ids.project, &retractions);
    EVD_WANT(call, ANALYSIS_HEAD, call->ids.project, &analyses);
    evd_reader_fetch(call);
    if (retractions != NULL) last->stamp = retractions->checked;
    if (protocol != NULL) cover(last, &protocol->base);
    if (grade != NULL) cover(last, &grade->base);
    if (syntheses != NULL) cover(last, &syntheses->base);
    if (analyses != NULL) cover(last, &analyses->base);
    (void)cover_newest(call, last, EVD_INDEX_changed_studies);
    (void)cover_newest(call, last, EVD_INDEX_deleted_definitions);
    if (cover_newest(call, last, EVD_INDEX_changed_model_runs))
        (void)cover_newest(call, last, EVD_INDEX_changed_readings);
    for (size_t i = 0; i < EVD_COUNT_OF(heads) - !search->covers_stages; i++)
        for (size_t left = evd_export_scan_all(call, heads[i], &records); left > 0; left--)
            cover(last, records[left - 1]);
    cover_messages(call, last);
}

evd_stamp evd_cut_last_change(const struct evd_call *call) {
    return ((const struct last_change *)call->state)->stamp;
}

void evd_cut_derive(struct evd_call *call) {
    const struct last_change *last = call->state;
    evd_stamp stamp = requested(call);
    if (stamp == 0) stamp = evd_as_of_time(last->stamp == 0 ? call->now_ms : evd_stamp_ms(last->stamp));
    evd_call_seal(call, stamp);
}

static struct evd_outcome refuse_recent(struct evd_call *call, evd_stamp stamp) {
    int64_t sealed_ms = evd_stamp_ms(evd_watermark_get(call->runtime, call->now_ms));
    int64_t latest_ms = sealed_ms > call->now_ms ? sealed_ms : call->now_ms;
    char latest[EVD_TIME_TEXT_BYTES + 1];
    if (evd_stamp_ms(stamp) <= latest_ms) return evd_ok();
    evd_time_format(latest_ms, latest);
    return (struct evd_outcome){
        .code = EVD_AS_OF_TOO_RECENT,
        .detail = evd_text_print(evd_call_arena(call), "asOf is too recent. The latest allowed time is %s.", latest),
        .members = evd_text_print(evd_call_arena(call), "\"latestAsOf\":\"%s\"", latest)};
}

struct evd_outcome evd_cut_refuse(struct evd_call *call) {
    if (call->cut.is_sealed || requested(call) == 0) return evd_ok();
    if (call->cut.stamp == 0) return refuse_recent(call, requested(call));
    return evd_seal_failure();
}

struct evd_export_cut *evd_cut_describe(struct evd_call *call) {
    const struct evd_export_cut cut = {
        .as_of = evd_stamp_ms(call->cut.stamp), .stamp = call->cut.stamp, .sealed = call->cut.is_sealed};
    return evd_arena_copy(evd_call_arena(call), &cut, sizeof cut);
}

const void *evd_cut_latest(struct evd_call *call, struct evd_scan scan, size_t seq_offset) {
    return evd_latest_at(call, scan, seq_offset, call->cut.stamp);
}

/* A missing first version counts as published, so that the export fails on it instead of leaving data out. */
static bool was_published(struct evd_call *call, const struct evd_record *head, evd_collection in, evd_uuid first_id) {
    const struct evd_record *first;
    if (evd_cut_holds(call, head)) return true;
    evd_reader_want(call, in, first_id, &first);
    evd_reader_fetch(call);
    return first == NULL || evd_cut_holds(call, first);
}

static int compare_ids(const void *left, const void *right) {
    const struct evd_record *const *a = left, *const *b = right;
    return evd_uuid_compare((*a)->id, (*b)->id);
}

const struct evd_form *evd_cut_deleted_form(struct evd_call *call, const struct evd_deleted_definition *deleted) {
    if (deleted == NULL || deleted->form_seq == 0 || evd_cut_holds(call, &deleted->base)) return NULL;
    const struct evd_form form = {.base = deleted->base, .name = deleted->name, .published_seq = deleted->form_seq};
    return evd_arena_copy(evd_call_arena(call), &form, sizeof form);
}

static const struct evd_profile *deleted_profile(struct evd_call *call, const struct evd_deleted_definition *deleted) {
    const struct evd_profile profile = {
        .base = deleted->base, .name = deleted->name, .published_seq = deleted->profile_seq};
    return evd_arena_copy(evd_call_arena(call), &profile, sizeof profile);
}

size_t evd_cut_forms(struct evd_call *call, const struct evd_form ***ret_forms) {
    const struct evd_form *const *heads;
    const struct evd_deleted_definition **deleted;
    size_t live = evd_export_scan_all(call, EVD_INDEX_forms, &heads), count = 0;
    size_t all = live + evd_deleted_since(call, call->cut.stamp, &deleted);
    *ret_forms = EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_form *, all);
    for (size_t i = 0; i < all; i++) {
        const struct evd_form *form = i < live ? heads[i] : evd_cut_deleted_form(call, deleted[i - live]);
        if (form != NULL && form->published_seq > 0 &&
            was_published(call, &form->base, EVD_IN_FORM_VERSION,
                          evd_form_version_id(call->ids.project, form->base.id, 1)))
            (*ret_forms)[count++] = form;
    }
    qsort(*ret_forms, count, sizeof(void *), compare_ids);
    return count;
}

size_t evd_cut_profiles(struct evd_call *call, const struct evd_profile ***ret_profiles) {
    const struct evd_profile *const *heads;
    const struct evd_deleted_definition **deleted;
    size_t live = evd_export_scan_all(call, EVD_INDEX_profiles, &heads), count = 0;
    size_t all = live + evd_deleted_since(call, call->cut.stamp, &deleted);
    *ret_profiles = EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_profile *, all);
    for (size_t i = 0; i < all; i++) {
        const struct evd_profile *profile = i < live ? heads[i] : deleted_profile(call, deleted[i - live]);
        if (profile->published_seq > 0 &&
            was_published(call, &profile->base, EVD_IN_PROFILE_VERSION, evd_profile_version_id(profile, 1)))
            (*ret_profiles)[count++] = profile;
    }
    qsort(*ret_profiles, count, sizeof(void *), compare_ids);
    return count;
}
