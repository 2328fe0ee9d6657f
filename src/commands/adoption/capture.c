/* Moves capture logs into the ledger. One transaction inserts the entries and empties the log, so each moves once. */
#include "commands/support.h"
#include "evidenced/commands/plans.h"
#include "evidenced/records/keys.h"
#include "evidenced/runtime/job.h"
#include "evidenced/workflow/bulk_locking.h"

enum { PERIOD_MS = 10000, BATCH = 25 }; /* a study with external answers can be large */

struct due {
    const struct evd_study *const *studies;
    size_t count;
};

static void move_read(struct evd_call *call) {
    struct due *due = EVD_CALL_STATE(call, due);
    evd_reader_fetch(call);
    evd_reader_scan(call, &(struct evd_scan){.index = EVD_INDEX_capture_logs, .limit = BATCH}, &due->studies,
                    &due->count);
}

static void append(struct evd_call *call, const struct evd_study *study, struct evd_external_write write) {
    write.study = study->base.id;
    write.base.id = evd_made_id("externalWrite", call->ids.project, write.study, write.order);
    EVD_INSERT_RECORD(call, external_write, &write);
}

static void move_log(struct evd_call *call, struct evd_study *study) {
    const struct evd_capture_log *log = study->capture_log;
    struct evd_coverage_gap gap = {.kind = evd_name_of(EVD_GAP_CAPTURE_OVERFLOW),
                                   .study = study->base.id,
                                   .from = log->dropped_from,
                                   .until = study->base.stamp,
                                   .writes = log->dropped};
    for (size_t i = 0; i < log->entries.count; i++)
        append(call, study,
               (struct evd_external_write){.order = log->entries.items[i].stamp, .entry = &log->entries.items[i]});
    if (log->dropped > 0) append(call, study, (struct evd_external_write){.order = gap.from, .gap = &gap});
    study->capture_log = NULL;
    study->maintenance_sequence++;
    EVD_REPLACE_RECORD(call, study, study);
}

static void move_derive(struct evd_call *call) {
    const struct due *due = call->state;
    for (size_t i = 0; i < due->count; i++)
        move_log(call, EVD_CHANGE(call, study, due->studies[i]));
    call->receipt = EVD_TEXT("{}");
    evd_job_run_of(call)->again = due->count == BATCH;
}

static const struct evd_command move = {EVD_JOB_COMMAND("MoveCaptureLogs"), .read = move_read, .derive = move_derive};

const struct evd_job evd_job_move_capture_logs = {
    .command = &move, .period_ms = PERIOD_MS, .due = {{.when = EVD_DUE_WITH_ENTRY, .index = EVD_INDEX_capture_logs}}};
