/*
 * The job that folds uploaded and deleted files into a project's use of space, and then frees the contents without
 * a file: those of deleted files and of abandoned or refused uploads.
 */
#include "commands/support.h"
#include "evidenced/domain/studies/file.h"

enum { FOLD_CONTENTS = 64, SWEEP_CHUNKS = 16, SWEEP_PERIOD_MS = 2000 };

struct sweep {
    const struct evd_file_content *const *changed;
    size_t changed_count;
    const struct evd_file_usage *usage;
    const struct evd_file_content *content;
    const struct evd_file_chunk *chunks[SWEEP_CHUNKS];
    int64_t count;
};

/* The last chunks go first, so that an upload can still continue from the others. */
static void sweep_read(struct evd_call *call) {
    struct sweep *state = EVD_CALL_STATE(call, sweep);
    const struct evd_file_content *const *due;
    size_t count;
    evd_reader_fetch(call);
    evd_reader_scan(call, &(struct evd_scan){.index = EVD_INDEX_file_usage_changes, .limit = FOLD_CONTENTS},
                    &state->changed, &state->changed_count);
    if (state->changed_count > 0) {
        EVD_WANT(call, FILE_USAGE, call->ids.project, &state->usage);
        return;
    }
    evd_reader_scan(call, &(struct evd_scan){.index = EVD_INDEX_unused_file_contents, .limit = 1}, &due, &count);
    if (count == 0 || due[0]->file_count > 0 || due[0]->sweep_at > call->now_ms) return;
    state->content = due[0];
    for (; state->count < SWEEP_CHUNKS && state->count < due[0]->chunk_count; state->count++)
        EVD_WANT(call, FILE_CHUNK, evd_file_chunk_id(due[0], due[0]->chunk_count - 1 - state->count),
                 &state->chunks[state->count]);
}

static void fold_usage(struct evd_call *call, const struct sweep *state) {
    struct evd_file_usage usage = {.base.id = call->ids.project};
    if (state->usage != NULL) usage = *state->usage;
    for (size_t i = 0; i < state->changed_count; i++) {
        struct evd_file_content content = *state->changed[i];
        usage.size_bytes += content.usage_change;
        content.usage_change = 0;
        EVD_REPLACE_RECORD(call, file_content, &content);
    }
    EVD_PUT_RECORD(call, file_usage, &usage);
    evd_job_run_of(call)->again = true;
}

static void sweep_derive(struct evd_call *call) {
    const struct sweep *state = call->state;
    if (state->changed_count > 0) fold_usage(call, state);
    if (state->content == NULL) return;
    struct evd_file_content content = *state->content;
    for (int64_t i = 0; i < state->count; i++)
        if (state->chunks[i] != NULL) EVD_DELETE_RECORD(call, file_chunk, state->chunks[i]);
    content.chunk_count -= state->count;
    if (content.chunk_count == 0)
        EVD_DELETE_RECORD(call, file_content, &content);
    else
        EVD_REPLACE_RECORD(call, file_content, &content);
    evd_job_run_of(call)->again = true;
}

static const struct evd_command sweep_command = {EVD_JOB_COMMAND("SweepFiles"), .uses_reserve = true,
                                                 .read = sweep_read, .derive = sweep_derive};

const struct evd_job evd_job_sweep_files = {
    .command = &sweep_command,
    .period_ms = SWEEP_PERIOD_MS,
    .due = {{.when = EVD_DUE_WITH_ENTRY, .index = EVD_INDEX_file_usage_changes},
            {.when = EVD_DUE_AT_TIME, .index = EVD_INDEX_unused_file_contents}}};
