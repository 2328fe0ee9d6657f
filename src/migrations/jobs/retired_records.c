/*
 * Deletes the search and listing records, which the index of studies has replaced.
 *
 * Needed for stores of releases up to 0.3.0.
 */
#include "commands/support.h"
#include "evidenced/runtime/job.h"
#include "evidenced/runtime/pacing.h"

enum { BATCH = 100 };

struct retired {
    evd_collection in;
    const struct evd_record *const *records;
    size_t count;
};

static void retired_read(struct evd_call *call) {
    struct retired *state = EVD_CALL_STATE(call, retired);
    evd_reader_fetch(call);
    for (evd_collection in = 1; in < EVD_COLLECTION_OUTSIDE && state->count == 0; in++) {
        if (!evd_collection_is_retired(in)) continue;
        const struct evd_scan scan = {.all_of = in, .limit = evd_call_batch_size(call, BATCH)};
        state->in = in;
        evd_reader_scan(call, &scan, &state->records, &state->count);
    }
}

static void retired_derive(struct evd_call *call) {
    const struct retired *state = call->state;
    call->receipt = EVD_TEXT("{}");
    evd_job_run_of(call)->again = state->count > 0;
    for (size_t i = 0; i < state->count; i++)
        evd_writes_delete(call, evd_type_of_collection(state->in), state->records[i]);
}

static const struct evd_command delete_retired = {EVD_JOB_COMMAND("DeleteRetiredRecords"), .uses_reserve = true,
                                                  .read = retired_read, .derive = retired_derive};

const struct evd_job evd_job_delete_retired = {.command = &delete_retired, .catches_up = true};
