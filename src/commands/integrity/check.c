/* A project's check record: closed by a restore, claimed and filled in by the checker, or reopened by a person. */
#include "commands/support.h"
#include "evidenced/commands/integrity.h"
#include "evidenced/records/keys.h"
#include "evidenced/runtime/job.h"
#include "evidenced/workflow/definition.h"

struct check {
    struct evd_project_check record;         /* a copy, or a new one */
    const struct evd_discontinuity *closing; /* NULL: the project is writable */
    const struct evd_discontinuity *recorded;
};

static void check_read(struct evd_call *call) {
    struct check *check = EVD_CALL_STATE(call, check);
    const struct evd_project_check *stored;
    EVD_WANT(call, PROJECT_CHECK, call->ids.project, &stored);
    evd_reader_fetch(call);
    if (stored != NULL) check->record = *stored;
    check->record.base.id = call->ids.project;
    EVD_WANT(call, DISCONTINUITY, check->record.closed_by, &check->closing);
}

static evd_uuid discontinuity_id(const struct evd_call *call) {
    return evd_made_id("discontinuity", call->ids.project, ((const struct evd_restore *)call->request)->id, 0);
}

static void restore_read(struct evd_call *call) {
    check_read(call);
    EVD_WANT(call, DISCONTINUITY, discontinuity_id(call), &((struct check *)call->state)->recorded);
}

static void restore_derive(struct evd_call *call) {
    const struct evd_restore *restore = call->request;
    const struct check *check = call->state;
    if (check->recorded != NULL) return;
    struct evd_discontinuity gap = {.base.id = discontinuity_id(call),
                                    .reason = evd_name_of(restore->reason),
                                    .restored_at = call->now_ms,
                                    .lost_until = call->stamp};
    struct evd_project_check closed = {.base = check->record.base, .closed_by = gap.base.id};
    EVD_INSERT_RECORD(call, discontinuity, &gap);
    EVD_PUT_RECORD(call, project_check, &closed);
}

const struct evd_command evd_record_restore = {EVD_JOB_COMMAND("RecordRestore"), .read = restore_read,
                                               .derive = restore_derive};

static struct evd_outcome begin_refuse(struct evd_call *call) {
    const struct evd_check_run *run = call->request;
    const struct check *check = call->state;
    return evd_outcome_of(check->record.base.version == run->base_version ? EVD_OK : EVD_STALE_BASE);
}

static void begin_derive(struct evd_call *call) {
    struct evd_check_run *run = call->request;
    struct check *check = call->state;
    run->closed_by = check->record.closed_by;
    run->totals.before = check->closing == NULL ? 0 : check->closing->lost_until;
    check->record.started_at = call->now_ms;
    EVD_PUT_RECORD(call, project_check, &check->record);
}

const struct evd_command evd_begin_check = {EVD_JOB_COMMAND("BeginCheck"), .outcomes = EVD_OUTCOMES(EVD_STALE_BASE),
                                            .read = check_read, .refuse = begin_refuse, .derive = begin_derive};

static void write_check(struct evd_call *call, struct check *check, evd_stamp newest, bool reopens) {
    if (reopens) check->record.closed_by = evd_uuid_nil();
    EVD_PUT_RECORD(call, project_check, &check->record);
    if (check->closing == NULL) return;
    struct evd_discontinuity *gap = EVD_CHANGE(call, discontinuity, check->closing);
    if (newest > gap->last_stamp) gap->last_stamp = newest;
    if (reopens) gap->reopened_at = call->now_ms;
    EVD_REPLACE_RECORD(call, discontinuity, gap);
}

static void finish_derive(struct evd_call *call) {
    const struct evd_check_run *run = call->request;
    struct check *check = call->state;
    bool is_closed = !evd_uuid_is_nil(check->record.closed_by);
    if (is_closed && !evd_uuid_equal(check->record.closed_by, run->closed_by)) return; /* restored meanwhile */
    /* Every timer in an old backup is late, and an operation cannot finish until the project reopens. */
    check->record.overdue = evd_uuid_is_nil(run->closed_by) ? run->totals.overdue : 0;
    check->record.findings = run->totals.findings - run->totals.overdue + check->record.overdue;
    check->record.started_at = 0;
    check->record.checked_at = call->now_ms;
    /* A damaged file affects no other work, and its repair is an upload. */
    write_check(call, check, run->totals.newest, check->record.findings == run->totals.damaged_files);
}

const struct evd_command evd_finish_check = {EVD_JOB_COMMAND("FinishCheck"), .read = check_read,
                                             .derive = finish_derive};

static struct evd_outcome reopen_refuse(struct evd_call *call) {
    const struct evd_reopen_project_request *request = call->request;
    const struct check *check = call->state;
    if (evd_text_is_blank(request->reason)) return evd_invalid(call, "/reason", EVD_ERROR_EMPTY);
    if (check->closing == NULL || check->record.checked_at != 0) return evd_ok();
    return (struct evd_outcome){.code = EVD_STORE_IS_UNAVAILABLE,
                                .detail = EVD_TEXT("The integrity check after the restore has not finished yet.")};
}

static void reopen_derive(struct evd_call *call) {
    struct check *check = call->state;
    write_check(call, check, 0, true);
    evd_receipt_of_record(call, &check->record.base);
}

const struct evd_command evd_command_reopen_project = {
    EVD_DEFINITION_COMMAND("ReopenProject", "/integrity/reopen", reopen_project_request, record_receipt),
    .operator_may = true,
    .outcomes = EVD_OUTCOMES(EVD_VALIDATION_FAILED),
    .read = check_read,
    .refuse = reopen_refuse,
    .derive = reopen_derive,
};
