/*
 * Makes the repeated imports of earlier releases count once from now on (domain/flow/repeated_files.h).
 *
 * It stores the time instead of changing the rule for them, so that counts as of earlier times keep their numbers.
 */
#include "commands/support.h"
#include "evidenced/records/keys.h"
#include "evidenced/runtime/job.h"
#include "evidenced/runtime/level.h"
#include "evidenced/workflow/study_sources.h"

enum { BATCH = 50 };

struct backfill {
    evd_uuid imports[BATCH];
    const struct evd_import_source *sources[BATCH];
    size_t count;
};

/* Whatever their sources are, because a person can still give both the same. */
static void backfill_read(struct evd_call *call) {
    struct backfill *state = EVD_CALL_STATE(call, backfill);
    evd_reader_fetch(call);
    if (evd_call_level(call) < EVD_LEVEL_SAFE_DEFAULTS) return;
    const struct evd_source_imports *imports = evd_source_imports_read(call);
    struct evd_uuid_map files = evd_uuid_map_of(evd_call_arena(call), imports->count);
    for (size_t i = 0; i < imports->count && state->count < BATCH; i++) {
        const struct evd_source_import *import = &imports->items[i];
        if (import->is_undone || evd_uuid_is_nil(import->digest)) continue;
        if (evd_uuid_map_get(&files, import->digest) == NULL) {
            evd_uuid_map_put(&files, import->digest, state);
        } else if (!import->counts_once) {
            EVD_WANT(call, IMPORT_SOURCE, import->id, &state->sources[state->count]);
            state->imports[state->count++] = import->id;
        }
    }
}

static void backfill_derive(struct evd_call *call) {
    const struct backfill *state = call->state;
    call->receipt = EVD_TEXT("{}");
    evd_job_run_of(call)->again = state->count == BATCH;
    for (size_t i = 0; i < state->count; i++) {
        struct evd_import_source source = {.base.id = state->imports[i], .type = evd_name_of(EVD_FROM_DATABASE)};
        if (state->sources[i] != NULL) source = *state->sources[i];
        source.at = source.counts_once_since = call->now_ms;
        EVD_PUT_RECORD(call, import_source, &source);
    }
}

/* The activation voids the checkpoint, so every project is visited after it. */
static evd_uuid generation_of(struct evd_call *call) {
    if (evd_call_level(call) < EVD_LEVEL_SAFE_DEFAULTS) return evd_uuid_nil();
    return evd_made_id("repeatedFiles", evd_uuid_nil(), evd_uuid_nil(), 0);
}

static const struct evd_command backfill_command = {EVD_JOB_COMMAND("BackfillRepeatedFiles"), .read = backfill_read,
                                                    .derive = backfill_derive};

const struct evd_job evd_job_backfill_repeated_files = {
    .command = &backfill_command, .catches_up = true, .generation = generation_of};
