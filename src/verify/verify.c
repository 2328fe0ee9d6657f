#include "verify/verify.h"

#include "evidenced/base/array.h"
#include "evidenced/base/clock.h"
#include "evidenced/domain/screening/blinding.h"
#include "evidenced/records/json.h"
#include "evidenced/synthesis/reports/verify/parts.h"
#include "evidenced/verify/verification.h"

#include <assert.h>
#include <inttypes.h>

static const struct evd_verify_part *const parts[] = {
    &evd_verify_forms,      &evd_verify_sharing,         &evd_verify_stages,        &evd_verify_studies,
    &evd_verify_merges,     &evd_verify_identities,      &evd_verify_sessions,      &evd_verify_drafts,
    &evd_verify_versions,   &evd_verify_exposures,       &evd_verify_gold,          &evd_verify_bulk_locks,
    &evd_verify_statistics, &evd_verify_reports,         &evd_verify_analyses,      &evd_verify_grade,
    &evd_verify_operations, &evd_verify_open_operations, &evd_verify_inbox,         &evd_verify_intents,
    &evd_verify_accounts,   &evd_verify_files,           &evd_verify_file_contents, &evd_verify_rankings,
    &evd_verify_tags,       &evd_verify_protocol,        &evd_verify_retractions,   &evd_verify_origins,
    &evd_verify_timers,     &evd_verify_syntheses,       &evd_verify_messages,      &evd_verify_model_runs,
    &evd_verify_readings};

enum { PARTS = EVD_COUNT_OF(parts) };

/* Pages. */

struct evd_verify_page *evd_verify_scan(struct evd_call *call, const struct evd_verification *verification,
                                        enum evd_index_number index, size_t limit) {
    struct evd_verify_page *page = EVD_NEW(evd_call_arena(call), struct evd_verify_page);
    page->scan = (struct evd_scan){.index = index, .limit = limit};
    call->state = page;
    evd_reader_fetch(call); /* who may not any more ends here */
    page->count = evd_walk_read(call, &verification->walk, page->scan, &page->records);
    page->ends = page->count < limit;
    return page;
}

void evd_verify_page_done(struct evd_verification *verification, const struct evd_verify_page *page) {
    if (page->ends) {
        verification->part++;
        verification->walk = (struct evd_walk){0};
        return;
    }
    assert(page->count > 0);
    evd_walk_pass(&verification->walk, &page->scan, page->records[page->count - 1]);
}

/* Findings. */

static void add_line(struct evd_verification *verification, const struct evd_verification_line *line) {
    evd_json_write(&evd_type_verification_line, line, verification->out);
    evd_buffer_add_byte(verification->out, '\n');
}

void evd_verify_note(struct evd_call *call, enum evd_integrity_check check, evd_collection in, evd_uuid id,
                     struct evd_text expected, struct evd_text found) {
    struct evd_verification *verification = call->stream.carried;
    struct evd_verification_line line = {.check = evd_name_of(check),
                                         .record = evd_text_from(evd_catalogue_stored()->collection_names[in]),
                                         .id = id,
                                         .expected = expected,
                                         .found = found};
    if (verification->sum.findings++ >= EVD_LIMIT_FINDINGS) return;
    verification->sum.shown++;
    add_line(verification, &line);
}

struct evd_text evd_verify_id_text(struct evd_call *call, const char *what, evd_uuid id) {
    char text[EVD_UUID_TEXT_BYTES + 1];
    if (evd_uuid_is_nil(id)) return evd_text_print(evd_call_arena(call), "no %s", what);
    evd_uuid_format(id, text);
    return evd_text_print(evd_call_arena(call), "%s %s", what, text);
}

bool evd_verify_same(struct evd_call *call, enum evd_integrity_check check, evd_collection in, evd_uuid id,
                     evd_uuid expected, evd_uuid found) {
    if (evd_uuid_equal(expected, found)) return true;
    evd_verify_note(call, check, in, id, evd_verify_id_text(call, "id", expected),
                    evd_verify_id_text(call, "id", found));
    return false;
}

bool evd_verify_number(struct evd_call *call, enum evd_integrity_check check, evd_collection in, evd_uuid id,
                       int64_t expected, int64_t found) {
    if (expected == found) return true;
    evd_verify_note(call, check, in, id, evd_text_print(evd_call_arena(call), "%" PRId64, expected),
                    evd_text_print(evd_call_arena(call), "%" PRId64, found));
    return false;
}

bool evd_verify_there(struct evd_call *call, enum evd_integrity_check check, evd_collection in, evd_uuid id,
                      const void *record) {
    if (record != NULL) return true;
    evd_verify_note(call, check, in, id, EVD_TEXT("a record"), EVD_TEXT("none"));
    return false;
}

void evd_verify_not_future(struct evd_call *call, evd_collection in, const void *record) {
    struct evd_verification *verification = call->stream.carried;
    const struct evd_record *stored = record;
    char time[EVD_TIME_TEXT_BYTES + 1];
    if (stored == NULL || !evd_stamp_is_future(stored->stamp, call->now_ms)) return;
    verification->sum.future++;
    const struct evd_text expected = EVD_TEXT("a stamp that is not in the future");
    /* Which study, draft or queue was changed, and when, tells a blinded administrator where her colleagues have
     * worked. */
    if ((in == EVD_IN_STUDY || in == EVD_IN_SESSION_DRAFT || in == EVD_IN_REVIEWER_QUEUE) &&
        !evd_totals_are_visible(call->membership, EVD_SLOT_FORM, evd_uuid_nil())) {
        evd_verify_note(call, EVD_CHECK_STAMP, EVD_IN_PROJECT, call->ids.project, expected,
                        EVD_TEXT("a later one, in work that strict blinding hides from you"));
        return;
    }
    evd_time_format(evd_stamp_ms(stored->stamp), time);
    evd_verify_note(call, EVD_CHECK_STAMP, in, stored->id, expected, evd_text_from(time));
}

/* The command. */

static void read_part(struct evd_call *call) {
    struct evd_verification *verification = call->stream.carried;
    if (verification == NULL) {
        const struct evd_known_project *known;
        EVD_WANT(call, KNOWN_PROJECT, call->ids.project, &known);
        evd_reader_fetch(call);
        verification = call->stream.carried = EVD_NEW(call->arena, struct evd_verification);
        if (known != NULL) verification->loaded_at = known->loaded_at;
    }
    if (!evd_verify_indexes_read(call, verification)) parts[verification->part]->read(call, verification);
}

static void update_totals(const struct evd_call *call, const struct evd_verification_summary *sum) {
    const struct evd_verification *verification = call->stream.carried;
    struct evd_verification_totals *totals = call->request;
    evd_stamp newest = evd_reader_newest(call, totals->before);
    if (newest > totals->newest) totals->newest = newest;
    totals->findings = sum->findings;
    totals->overdue = sum->overdue + sum->future;
    totals->damaged_files = verification->files.damaged_count;
}

/* How many sessions and answers there are follows from colleagues' votes and answers. */
static void add_summary(const struct evd_call *call, struct evd_verification *verification) {
    struct evd_verification_summary sum = verification->sum;
    sum.is_hidden = !evd_totals_are_visible(call->membership, EVD_SLOT_FORM, evd_uuid_nil());
    if (sum.is_hidden) sum.sessions = sum.versions = sum.revisions = sum.exposures = 0;
    add_line(verification, &(struct evd_verification_line){.summary = &sum});
}

static void judge_part(struct evd_call *call) {
    struct evd_verification *verification = call->stream.carried;
    struct evd_buffer out;
    evd_buffer_init(&out, evd_call_arena(call), 4 * EVD_KIB);
    verification->out = &out;
    if (verification->audit.complete) {
        parts[verification->part]->judge(call, verification);
        call->stream.more = verification->part < PARTS;
    } else {
        call->stream.more = evd_verify_indexes_report(call, verification);
    }
    if (!call->stream.more) add_summary(call, verification);
    if (call->request != NULL) update_totals(call, &verification->sum);
    verification->out = NULL;
    call->receipt = evd_buffer_text(&out);
}

const struct evd_command evd_command_verify_project = {
    EVD_VIEW("VerifyProject", "/v1/projects/{project}/verification", EVD_CAN_ADMINISTER),
    .operator_may = true,
    .streamed = true,
    .content_type = "application/x-ndjson",
    .answer = &evd_type_verification_line,
    .read = read_part,
    .derive = judge_part,
};
