#include "commands/import/staging.h"

#include "evidenced/commands/plans.h"
#include "evidenced/records/keys.h"
#include "evidenced/runtime/pacing.h"

/* The stored digest covers the request and the chunk size. */
static struct evd_sha256 digest_of(const struct evd_call *call, bool has_small_chunks) {
    return has_small_chunks ? evd_sha256_of(call->digest.bytes, sizeof call->digest.bytes) : call->digest;
}

static bool is_same(const struct evd_call *call, const struct evd_staged_upload *upload, bool has_small_chunks) {
    struct evd_sha256 digest = digest_of(call, has_small_chunks);
    return evd_text_equal(upload->digest, (struct evd_text){(const char *)digest.bytes, sizeof digest.bytes});
}

bool evd_staging_wants_small_chunks(const struct evd_call *call, const struct evd_staging *staging) {
    return staging->own == NULL ? evd_call_is_paced(call) : is_same(call, staging->own, true);
}

void evd_staging_read(struct evd_call *call, struct evd_staging *staging) {
    EVD_WANT(call, STAGED_UPLOAD, call->made, &staging->own);
    evd_reader_fetch(call);
}

struct evd_outcome evd_staging_refuse(const struct evd_call *call, const struct evd_staging *staging, int64_t number) {
    const struct evd_staged_upload *own = staging->own;
    if (own != NULL && is_same(call, own, !staging->has_small_chunks)) return evd_outcome_of(EVD_RETRYABLE_CONFLICT);
    if (own != NULL && (!is_same(call, own, staging->has_small_chunks) || own->size_bytes != staging->size_bytes))
        return evd_outcome_of(EVD_COMMAND_DIGEST_MISMATCH);
    return evd_outcome_of(number > (own == NULL ? 0 : own->chunk_count) ? EVD_RETRYABLE_CONFLICT : EVD_OK);
}

void evd_staging_write(struct evd_call *call, const struct evd_staging *staging, const struct evd_type *type,
                       struct evd_record *chunk, int64_t number, bool is_last) {
    struct evd_sha256 digest = digest_of(call, staging->has_small_chunks);
    struct evd_staged_upload upload = {
        .base.id = call->made,
        .digest =
            evd_text_copy(evd_call_arena(call), (struct evd_text){(const char *)digest.bytes, sizeof digest.bytes}),
        .size_bytes = staging->size_bytes,
        .collection = type->in};
    if (staging->own != NULL) upload = *staging->own;
    if (!is_last) evd_call_continue(call);
    if (number < upload.chunk_count) return; /* an earlier request stored it */
    chunk->id = evd_import_batch_id(call->made, (uint64_t)number);
    evd_writes_insert(call, type, chunk);
    upload.chunk_count++;
    upload.updated_at = call->now_ms;
    if (staging->own == NULL) {
        if (!is_last) EVD_INSERT_RECORD(call, staged_upload, &upload);
    } else if (is_last) {
        EVD_DELETE_RECORD(call, staged_upload, &upload);
    } else {
        EVD_REPLACE_RECORD(call, staged_upload, &upload);
    }
}

struct expiry {
    const struct evd_staged_upload *upload;
    const struct evd_record *last_chunk;
};

static void expire_read(struct evd_call *call) {
    struct expiry *state = EVD_CALL_STATE(call, expiry);
    const struct evd_staged_upload *const *oldest;
    size_t count;
    evd_reader_fetch(call);
    evd_reader_scan(call, &(struct evd_scan){.index = EVD_INDEX_staged_uploads, .limit = 1}, &oldest, &count);
    if (count == 0 || call->now_ms - oldest[0]->updated_at < EVD_STAGING_ABANDONED_MS) return;
    state->upload = oldest[0];
    evd_reader_want(call, (evd_collection)oldest[0]->collection,
                    evd_import_batch_id(oldest[0]->base.id, (uint64_t)oldest[0]->chunk_count - 1), &state->last_chunk);
    evd_reader_fetch(call);
}

/* The last chunk goes first, so that the rest can still be resumed. */
static void expire_derive(struct evd_call *call) {
    const struct expiry *state = call->state;
    if (state->upload == NULL) return;
    struct evd_staged_upload upload = *state->upload;
    if (state->last_chunk != NULL)
        evd_writes_delete(call, evd_type_of_collection((evd_collection)upload.collection), state->last_chunk);
    if (--upload.chunk_count == 0)
        EVD_DELETE_RECORD(call, staged_upload, &upload);
    else
        EVD_REPLACE_RECORD(call, staged_upload, &upload);
    evd_job_run_of(call)->again = true;
}

static const struct evd_command expire_command = {
    EVD_JOB_COMMAND("ExpireUploads"),
    .read = expire_read,
    .derive = expire_derive,
};

const struct evd_job evd_job_expire_uploads = {
    .command = &expire_command,
    .period_ms = EVD_STAGING_ABANDONED_MS,
    .due = {{.when = EVD_DUE_AT_TIME, .index = EVD_INDEX_staged_uploads, .delay_ms = EVD_STAGING_ABANDONED_MS}}};
