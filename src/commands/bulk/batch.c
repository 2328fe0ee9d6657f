/* What the phases of a bulk update share: reading a batch of changes, and maintaining the report. */
#include "commands/bulk/bulk.h"
#include "evidenced/records/keys.h"
#include "evidenced/records/list.h"

enum { LISTED_PROBLEMS = 50 }; /* the bound of the report's lists */

evd_uuid evd_bulk_change_id(evd_uuid operation, evd_uuid study) {
    return evd_made_id("bulkChange", operation, study, 0);
}

struct evd_bulk_report *evd_bulk_report_of(struct evd_phase_step *step) {
    return step->operation->result->bulk;
}

void evd_bulk_report_omission(struct evd_bulk_report *report, const char *what, int64_t row, struct evd_arena *arena) {
    enum { LAST = 19 }; /* a report stores 20, and the last stands for the rest */
    struct evd_load_omission first = {.what = evd_text_from(what), .first_row = row};
    size_t at = 0;
    while (at < LAST && at < report->omissions.count && !evd_text_equal(report->omissions.items[at].what, first.what))
        at++;
    if (at == LAST) first.what = EVD_TEXT("Other warnings");
    if (at == report->omissions.count) EVD_LIST_PUT(arena, report->omissions, NULL, &first);
    report->omissions.items[at].count++;
}

struct evd_bulk_batch *evd_bulk_batch_new(struct evd_call *call, size_t count) {
    struct evd_arena *arena = evd_call_arena(call);
    struct evd_bulk_batch *batch = EVD_NEW(arena, struct evd_bulk_batch);
    batch->count = count;
    batch->changes = EVD_NEW_ARRAY(arena, struct evd_bulk_change, count);
    batch->studies = EVD_NEW_ARRAY(arena, const struct evd_study *, count);
    evd_uuid_map_init(&batch->related, arena, count);
    return batch;
}

struct evd_bulk_batch *evd_bulk_batch_read(struct evd_call *call, struct evd_phase_step *step, evd_uuid operation,
                                           size_t limit) {
    const struct evd_value equal[] = {{.kind = EVD_VALUE_UUID, .uuid = operation},
                                      {.kind = EVD_VALUE_TEXT, .text = EVD_TEXT("changed")}};
    bool is_rollback = step->operation->phase.value == EVD_PHASE_ROLLING_BACK;
    evd_sweep_read(call, step,
                   (struct evd_scan){.index = EVD_INDEX_bulk_changes,
                                     .equal = equal,
                                     .equal_count = 2,
                                     .descending = is_rollback,
                                     .limit = evd_external_batch_limit(step->operation, limit)});
    struct evd_bulk_batch *batch = step->reads = evd_bulk_batch_new(call, step->count);
    for (size_t i = 0; i < batch->count; i++) {
        batch->changes[i] = *(const struct evd_bulk_change *)step->records[i];
        EVD_WANT(call, STUDY, batch->changes[i].study, &batch->studies[i]);
    }
    evd_reader_fetch(call);
    return batch;
}

/* An id from the file must never find a record of another collection. */
static evd_uuid key_of(evd_collection in, evd_uuid id) {
    return evd_made_id("related", id, id, in);
}

void evd_bulk_want(struct evd_call *call, struct evd_bulk_batch *batch, evd_collection in, evd_uuid id) {
    if (evd_uuid_map_get(&batch->related, key_of(in, id)) != NULL) return;
    const void **slot = EVD_NEW(evd_call_arena(call), const void *);
    evd_uuid_map_put(&batch->related, key_of(in, id), (void *)slot);
    evd_reader_want(call, in, id, (void *)slot);
}

const void *evd_bulk_related(const struct evd_bulk_batch *batch, evd_collection in, evd_uuid id) {
    const void *const *slot = (const void *const *)evd_uuid_map_get(&batch->related, key_of(in, id));
    return slot == NULL ? NULL : *slot;
}

struct evd_bulk_problem *evd_bulk_problem_new(struct evd_arena *arena, enum evd_error_code code, const char *column) {
    struct evd_bulk_problem *problem = EVD_NEW(arena, struct evd_bulk_problem);
    problem->code = evd_text_from(evd_error_code_name(code));
    problem->message = evd_text_from(evd_error_code_sentence(code));
    if (evd_error_code_advice(code) != NULL) problem->advice = evd_text_from(evd_error_code_advice(code));
    if (column != NULL) problem->column = evd_text_from(column);
    return problem;
}

void evd_bulk_classify(struct evd_call *call, struct evd_phase_step *step, struct evd_bulk_change *change,
                       enum evd_bulk_result result, struct evd_bulk_problem *problem) {
    struct evd_bulk_report *report = evd_bulk_report_of(step);
    int64_t *const counts[] = {[EVD_BULK_CHANGED] = &report->changed,
                               [EVD_BULK_UNCHANGED] = &report->unchanged,
                               [EVD_BULK_REFUSED] = &report->refused,
                               [EVD_BULK_BUSY] = &report->busy,
                               [EVD_BULK_QUARANTINED] = &report->quarantined};
    if (change->result.value != 0) --*counts[change->result.value];
    ++*counts[result];
    step->operation->refused = report->refused;
    change->result = evd_name_of(result);
    change->problem = problem;
    if (problem == NULL) return;
    problem->row = change->row;
    problem->study = change->study;
    if (result == EVD_BULK_BUSY && report->busy_studies.count < LISTED_PROBLEMS)
        EVD_LIST_PUT(evd_call_arena(call), report->busy_studies, NULL, problem);
    if (result != EVD_BULK_BUSY && report->refusals.count < LISTED_PROBLEMS)
        EVD_LIST_PUT(evd_call_arena(call), report->refusals, NULL, problem);
}

void evd_bulk_stop(struct evd_phase_step *step, enum evd_bulk_stop reason) {
    static const struct {
        enum evd_outcome_code code;
        const char *message;
    } stops[] = {
        [EVD_STOP_INVALID_ROWS] = {EVD_VALIDATION_FAILED, "Some rows were refused. Resolve each cause and try again."},
        [EVD_STOP_BUSY] = {EVD_LOCKED,
                           "Some studies are in use. Try again when they are free, or leave them out of the file."},
        [EVD_STOP_TOO_MANY_STUDIES] = {EVD_SIZE_LIMIT_EXCEEDED, "Split the file."},
        [EVD_STOP_OTHER_OPERATION] = {EVD_FENCED,
                                      "Another operation is changing the whole project. Try again when it ends."},
        [EVD_STOP_INTERRUPTED] = {EVD_CANCELLED, "The service stopped while applying the update. Send it again."},
        [EVD_STOP_TIME_LIMIT] = {EVD_CANCELLED, "The update held its locks for too long. Split the file."},
        [EVD_STOP_CANCELLED] = {EVD_CANCELLED, "An administrator cancelled the update."},
        [EVD_STOP_DENIED] = {EVD_REFUSED, "The requester is no longer an administrator."},
        [EVD_STOP_EXPIRED] = {EVD_VALIDATION_FAILED, "The before-images have expired."},
        [EVD_STOP_HASH_MISMATCH] = {EVD_STORE_IS_CORRUPT, "A study or the plan was changed outside the service."},
    };
    struct evd_bulk_report *report = evd_bulk_report_of(step);
    report->reason = evd_name_of(reason);
    report->message = evd_text_from(stops[reason].message);
    if (step->operation->phase.value != EVD_PHASE_ROLLING_BACK) evd_phase_fail(step, stops[reason].code);
}
