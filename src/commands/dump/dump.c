/*
 * Dumping a project. A view cannot write to the audit log, so the download needs a request that did.
 *
 * Its first run takes the snapshot. Later runs send that, then the files, then the last block.
 */
#include "commands/dump/snapshot.h"
#include "evidenced/domain/screening/blinding.h"
#include "evidenced/domain/studies/file.h"
#include "evidenced/records/bson.h"
#include "evidenced/records/keys.h"

#include <assert.h>

#define REQUEST_COMMAND "RequestProjectDump"

enum { REQUEST_VALID_MS = 10 * 60 * 1000, CHUNKS_PER_BLOCK = EVD_DUMP_TARGET_BYTES / EVD_LIMIT_FILE_CHUNK_BYTES };

static struct evd_outcome refuse_caller(struct evd_call *call) {
    if (call->is_operator) return evd_ok();
    bool sees_all = evd_totals_are_visible(call->membership, EVD_SLOT_PROFILE, evd_uuid_nil());
    if (!evd_authority_may_dump(call->membership))
        return evd_refused(
            EVD_REASON_ENROLMENT,
            evd_text_print(evd_call_arena(call),
                           "A dump holds blinded and private work. Archive the project%s first, or ask the operator.",
                           sees_all ? "" : " and ask to see all of its work"));
    if (sees_all) return evd_ok();
    return evd_refused(EVD_REASON_BLINDED,
                       EVD_TEXT("A dump holds all of your colleagues' work, or it could not be loaded. Ask to see the "
                                "whole project first, or export review.zip with omitHidden=true instead."));
}

static void request_read(struct evd_call *call) {
    EVD_WANT(call, PROJECT, call->ids.project, &call->state);
}

static struct evd_outcome request_refuse(struct evd_call *call) {
    return call->state == NULL ? evd_outcome_of(EVD_NOT_FOUND) : refuse_caller(call);
}

static void request_derive(struct evd_call *call) {
    const struct evd_project *project = call->state;
    evd_receipt_of_record(call, &project->base);
}

const struct evd_command evd_command_request_project_dump = {
    .name = REQUEST_COMMAND,
    .method = EVD_COMMAND_POST,
    .path = "/v1/projects/{project}/dump-requests",
    .needs = EVD_CAN_ADMINISTER,
    .commit = EVD_COMMIT_TXN,
    .scope = EVD_WRITES_DEFINITIONS,
    .operator_may = true,
    .answer = &evd_type_record_receipt,
    .read = request_read,
    .refuse = request_refuse,
    .derive = request_derive,
};

/* The download. */

static const struct evd_parameter request_parameter = {.name = "request", .kind = EVD_PARAMETER_UUID};

struct stream {
    enum { TAKING_SNAPSHOT, SENDING_RECORDS, SENDING_FILES, SENDING_LAST_BLOCK } phase;
    struct evd_dump_snapshot *snapshot;
    struct evd_dumped_content content; /* being sent */
    int64_t next_chunk;
    struct evd_sha256_running digest; /* of the chunks before that */
};

struct run {
    bool lacks_request, lacks_file;
    struct evd_buffer block; /* this and the rest: while files are sent */
    struct evd_sha256_running digest;
    bool ends_file;
};

static struct evd_outcome dump_parse(struct evd_call *call) {
    struct stream *stream = call->stream.carried = EVD_NEW(call->arena, struct stream);
    stream->snapshot = evd_dump_snapshot_new(call);
    return evd_ok();
}

static void read_snapshot(struct evd_call *call, const struct stream *stream, struct run *run) {
    const struct evd_command_ledger *request;
    EVD_WANT(call, COMMAND_LEDGER, evd_ledger_id(call->ids.project, evd_call_argument(call, &request_parameter).id),
             &request);
    evd_reader_fetch(call);
    run->lacks_request = request == NULL || !evd_text_equal(request->command, EVD_TEXT(REQUEST_COMMAND)) ||
                         !evd_uuid_equal(request->caller, call->caller) ||
                         call->now_ms - request->audited_at > REQUEST_VALID_MS;
    if (!run->lacks_request && refuse_caller(call).code == EVD_OK) evd_dump_snapshot_read(stream->snapshot, call);
}

/* False if the file is damaged, or was deleted after the snapshot. */
static bool read_chunks(struct evd_call *call, const struct stream *stream, struct run *run) {
    struct evd_arena *arena = evd_call_arena(call);
    const struct evd_file_content *content;
    EVD_WANT(call, FILE_CONTENT, stream->content.id, &content);
    evd_reader_fetch(call);
    if (content == NULL || content->begun_at != stream->content.begun_at) return false;
    int64_t number = stream->next_chunk, total = evd_file_chunk_total(content);
    run->digest = stream->digest;
    evd_buffer_init(&run->block, arena, EVD_DUMP_TARGET_BYTES + EVD_KIB);
    evd_dump_block_begin(&run->block);
    for (; number < total && number < stream->next_chunk + CHUNKS_PER_BLOCK; number++) {
        const struct evd_file_chunk *stored;
        EVD_WANT(call, FILE_CHUNK, evd_file_chunk_id(content, number), &stored);
        evd_reader_fetch(call);
        if (stored == NULL || stored->bytes.size_bytes != evd_file_chunk_bytes(content, number)) return false;
        evd_sha256_add(&run->digest, stored->bytes.bytes, stored->bytes.size_bytes);
        /* Old chunks may lack what makes them a file on the embedded store. */
        struct evd_file_chunk chunk = evd_file_chunk_of(content, number, stored->bytes);
        chunk.base = stored->base;
        evd_dump_block_add(&run->block, EVD_IN_FILE_CHUNK, evd_bson_encode(&evd_type_file_chunk, &chunk, arena));
    }
    run->ends_file = number >= total;
    return !run->ends_file || evd_text_equal(evd_sha256_text(evd_sha256_so_far(&run->digest), arena), content->sha256);
}

static void dump_read(struct evd_call *call) {
    const struct stream *stream = call->stream.carried;
    struct run *run = EVD_CALL_STATE(call, run);
    if (stream->phase == TAKING_SNAPSHOT) read_snapshot(call, stream, run);
    if (stream->phase == SENDING_FILES) run->lacks_file = !read_chunks(call, stream, run);
}

static struct evd_outcome unavailable(const char *detail) {
    return (struct evd_outcome){.code = EVD_STORE_IS_UNAVAILABLE, .detail = evd_text_from(detail)};
}

static struct evd_outcome dump_refuse(struct evd_call *call) {
    const struct evd_dump_snapshot *snapshot = ((const struct stream *)call->stream.carried)->snapshot;
    const struct run *run = call->state;
    struct evd_outcome outcome = refuse_caller(call);
    if (outcome.code != EVD_OK) return outcome;
    if (run->lacks_request)
        return (struct evd_outcome){.code = EVD_NOT_FOUND,
                                    .detail = EVD_TEXT("Request the dump first, and download it within 10 minutes.")};
    if (snapshot->is_out_of_space || ferror(snapshot->blocks) || ferror(snapshot->contents))
        return unavailable("The server has no disk space for a temporary copy of the project's records.");
    if (snapshot->has_backlog) return unavailable("The project has too many undelivered notices. Try again later.");
    return evd_outcome_of(run->lacks_file ? EVD_STORE_IS_CORRUPT : EVD_OK);
}

static void begin_next_file(struct stream *stream) {
    bool has_file = fread(&stream->content, sizeof stream->content, 1, stream->snapshot->contents) == 1;
    stream->phase = has_file ? SENDING_FILES : SENDING_LAST_BLOCK;
    stream->next_chunk = 0;
    evd_sha256_begin(&stream->digest);
}

static struct evd_text send_records(struct evd_call *call, struct stream *stream) {
    char *piece = evd_arena_alloc(evd_call_arena(call), EVD_DUMP_TARGET_BYTES);
    size_t size_bytes = fread(piece, 1, EVD_DUMP_TARGET_BYTES, stream->snapshot->blocks);
    stream->phase = SENDING_RECORDS;
    if (size_bytes < EVD_DUMP_TARGET_BYTES) begin_next_file(stream); /* the next run reports a read error */
    return (struct evd_text){piece, size_bytes};
}

static struct evd_text send_chunks(struct stream *stream, struct run *run) {
    assert(!run->lacks_file);
    evd_dump_block_end(&run->block, &stream->snapshot->position, false);
    stream->next_chunk += CHUNKS_PER_BLOCK;
    stream->digest = run->digest;
    if (run->ends_file) begin_next_file(stream);
    return evd_buffer_text(&run->block);
}

static void dump_derive(struct evd_call *call) {
    struct stream *stream = call->stream.carried;
    call->stream.more = stream->phase != SENDING_LAST_BLOCK;
    switch (stream->phase) {
    case TAKING_SNAPSHOT:
    case SENDING_RECORDS: call->receipt = send_records(call, stream); break;
    case SENDING_FILES: call->receipt = send_chunks(stream, call->state); break;
    case SENDING_LAST_BLOCK:
        evd_dump_block_end(&stream->snapshot->last_block, &stream->snapshot->position, true);
        call->receipt = evd_buffer_text(&stream->snapshot->last_block);
        break;
    }
}

const struct evd_command evd_command_get_project_dump = {
    .name = "GetProjectDump",
    .path = "/v1/projects/{project}/dump",
    .needs = EVD_CAN_ADMINISTER,
    .commit = EVD_COMMIT_READ,
    .query = EVD_QUERY(&request_parameter),
    .streamed = true,
    .content_type = "application/octet-stream",
    .operator_may = true,
    .arena_bytes = EVD_DUMP_ARENA_BYTES,
    .parse = dump_parse,
    .read = dump_read,
    .refuse = dump_refuse,
    .derive = dump_derive,
};
