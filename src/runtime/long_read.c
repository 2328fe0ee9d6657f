/*
 * Long reads: attempts that read a whole project from one snapshot, page by page.
 *
 *   ordinary attempt ► evd_reader_begin_long ► a turn in the share ► the read hook again, on a long snapshot
 *                    ► an ordinary transaction: membership and ledger again ► refuse, derive, commit
 *
 * On the long snapshot the attempt is not registered as in flight. Otherwise every drain would wait for it: role
 * changes and exports of its project, and with several daemons those of all projects. That is safe because it writes
 * nothing and shows nothing until it has been admitted again.
 *
 * What it then writes is stamped as of the snapshot, even if the watermark has risen since: a frozen report's stamp
 * says which records it counts. So it must write nothing that belongs to an export's cut.
 */
#include "evidenced/base/clock.h"
#include "runtime/private.h"

#include <assert.h>

void evd_reader_begin_long(struct evd_call *call) {
    assert(call->lane_count == 0);
    evd_reader_fetch(call); /* a non-member or a replay must not wait for a slot */
    if (call->long_read.is_open) return;
    call->long_read.is_needed = true;
    evd_attempt_settle(call, evd_outcome_of(EVD_RETRYABLE_CONFLICT));
}

void evd_runtime_stop_long_reads(struct evd_runtime *runtime) {
    runtime->stops_long_reads = true;
}

void evd_long_read_check(struct evd_call *call) {
    if (call->long_read.is_open && call->runtime->stops_long_reads)
        evd_attempt_settle(call, evd_outcome_of(EVD_DRAINING));
}

static void open_transaction(struct evd_call *call) {
    const struct evd_runtime_options *options = &call->runtime->options;
    evd_txn_close(call->txn);
    call->txn = NULL;
    call->long_read.is_open = false;
    evd_inflight_enter(call->runtime->in_flight, call);
    call->place = options->fleet == NULL ? 0 : options->fleet->place(options->fleet->self);
    call->deadline_ms = evd_clock_monotonic_ms(options->clock) + call->parts.timeout_ms;
    struct evd_store_result opened =
        evd_txn_open(options->store, EVD_READ_SNAPSHOT, call->deadline_ms, evd_call_arena(call), &call->txn);
    if (opened.status != EVD_STORE_OK) evd_attempt_settle_store(call, opened.status);
}

void evd_long_read_end(struct evd_call *call) {
    struct evd_reads *reads = call->reads;
    /*
     * The access check below temporarily replaces call->reads, and may end the attempt with a longjmp. Only the
     * replacement would then be cleaned up, so any references to cached definitions in `reads` would leak.
     */
    assert(reads->definition_count == 0);
    evd_kept_images_done(reads->kept_images);
    reads->kept_images = NULL;
    open_transaction(call);
    evd_reads_begin(call, call->txn, reads->escape);
    call->reads->optional_failure = reads->optional_failure;
    evd_attempt_want_admission(call);
    evd_reader_fetch(call);
    reads->txn = call->txn;
    reads->check = call->reads->check;
    call->reads = reads;
    /* The read hook chose what to show by the caller's roles. */
    if (call->membership != NULL && call->membership->base.version != reads->membership->base.version)
        evd_attempt_settle_store(call, EVD_STORE_CONFLICT);
}
