#include "evidenced/workflow/version.h"

#include "evidenced/base/buffer.h"
#include "evidenced/domain/as_of.h"
#include "evidenced/records/list.h"
#include "evidenced/runtime/writes.h"
#include "evidenced/workflow/batch.h"
#include "evidenced/workflow/outcomes.h"

#include "version.inc"

const struct evd_parameter evd_parameter_previous = {.name = "previous", .kind = EVD_PARAMETER_UUID};

evd_stamp evd_version_cut(const struct evd_flow_report *version) {
    return version->flow->as_of != 0 ? evd_as_of_time(version->flow->as_of) : evd_version_saved_stamp(version);
}

evd_stamp evd_version_saved_stamp(const struct evd_flow_report *version) {
    return version->saved_stamp != 0 ? version->saved_stamp : version->base.stamp;
}

struct evd_outcome evd_version_name_read(struct evd_call *call, struct evd_text name, evd_uuid renamed) {
    if (evd_text_is_blank(name)) return evd_invalid(call, "/name", EVD_ERROR_EMPTY);
    bool is_taken = false;
    for (struct evd_batch batch = evd_batch_of(EVD_INDEX_flow_reports); evd_batch_next(call, &batch);)
        for (size_t i = 0; i < batch.count; i++) {
            const struct evd_flow_report *other = batch.records[i];
            is_taken |= !evd_uuid_equal(other->base.id, renamed) &&
                        evd_text_equal_ignoring_case(evd_text_trim(other->name), evd_text_trim(name));
        }
    return is_taken ? evd_invalid(call, "/name", EVD_ERROR_VERSION_NAME_TAKEN) : evd_ok();
}

struct evd_outcome evd_version_not_found(void) {
    return (struct evd_outcome){.code = EVD_NOT_FOUND, .detail = EVD_TEXT("This project has no such version.")};
}

/* Files. */

const struct evd_version_file *evd_version_file_find(const struct evd_flow_report *version, const char *name) {
    for (size_t i = 0; i < version->files.count; i++)
        if (evd_text_equal(version->files.items[i].name, evd_text_from(name))) return &version->files.items[i];
    return NULL;
}

evd_uuid evd_version_chunk_id(evd_uuid project, evd_uuid version, struct evd_text file, size_t offset_bytes) {
    const struct evd_text parts[] = {evd_uuid_part(&version), file};
    return evd_made_id("versionChunk", project, evd_uuid_derive("versionFile", parts, 2), offset_bytes / EVD_MIB);
}

static struct evd_text chunk_at(struct evd_text whole, size_t offset_bytes) {
    size_t rest = whole.size_bytes - offset_bytes;
    return (struct evd_text){whole.bytes + offset_bytes, rest < EVD_MIB ? rest : EVD_MIB};
}

void evd_version_file_write(struct evd_call *call, struct evd_flow_report *version, const char *name,
                            struct evd_text content) {
    struct evd_arena *arena = evd_call_arena(call);
    const struct evd_version_file file = {.name = evd_text_from(name),
                                          .size_bytes = (int64_t)content.size_bytes,
                                          .digest =
                                              evd_sha256_text(evd_sha256_of(content.bytes, content.size_bytes), arena)};
    for (size_t at = 0; at < content.size_bytes; at += EVD_MIB) {
        struct evd_version_chunk chunk = {.base.id =
                                              evd_version_chunk_id(call->ids.project, version->base.id, file.name, at),
                                          .content = chunk_at(content, at)};
        EVD_INSERT_RECORD(call, version_chunk, &chunk);
    }
    EVD_LIST_PUT(arena, version->files, NULL, &file);
}

bool evd_version_file_read(struct evd_call *call, const struct evd_flow_report *version,
                           const struct evd_version_file *file, struct evd_text *ret_content) {
    const size_t size_bytes = (size_t)file->size_bytes;
    if (size_bytes > EVD_LIMIT_STORED_VERSION_BYTES) return false;
    if (size_bytes > EVD_MIB) evd_reader_begin_long(call);
    char *bytes = ret_content == NULL ? NULL : evd_arena_alloc(evd_call_arena(call), size_bytes + 1);
    struct evd_sha256_running digest;
    bool is_whole = true;
    evd_sha256_begin(&digest);
    for (size_t at = 0; at < size_bytes && is_whole; at += EVD_MIB) {
        const struct evd_version_chunk *chunk;
        struct evd_reader_scope scope = evd_reader_scope_begin(call);
        EVD_WANT(call, VERSION_CHUNK, evd_version_chunk_id(call->ids.project, version->base.id, file->name, at),
                 &chunk);
        evd_reader_fetch(call);
        is_whole =
            chunk != NULL && chunk->content.size_bytes == (size_bytes - at < EVD_MIB ? size_bytes - at : EVD_MIB);
        if (is_whole) evd_sha256_add(&digest, chunk->content.bytes, chunk->content.size_bytes);
        if (is_whole && bytes != NULL) memcpy(bytes + at, chunk->content.bytes, chunk->content.size_bytes);
        evd_reader_scope_end(call, &scope);
    }
    if (!is_whole || !evd_text_equal(file->digest, evd_sha256_text(evd_sha256_so_far(&digest), evd_call_arena(call))))
        return false;
    if (ret_content != NULL) *ret_content = (struct evd_text){bytes, size_bytes};
    return true;
}

void evd_flow_report_write(struct evd_call *call, struct evd_flow_report *report,
                           const struct evd_flow_reads *counted) {
    report->flow = counted->flow;
    report->fits_wide_fonts = true;
    report->software_version = EVD_TEXT(EVD_VERSION);
    report->digest = evd_flow_digest(counted->flow, evd_call_arena(call));
    report->actor = call->caller;
    report->at = call->now_ms;
    for (size_t at = 0; at < counted->entries.size_bytes; at += EVD_MIB) {
        struct evd_flow_chunk chunk = {.base.id = evd_flow_chunk_id(call, report->base.id, report->chunk_count++),
                                       .entries = chunk_at(counted->entries, at)};
        EVD_INSERT_RECORD(call, flow_chunk, &chunk);
    }
    EVD_INSERT_RECORD(call, flow_report, report);
}

/* Updates. */

const struct evd_update_change *evd_update_at(const struct evd_update_history *history, evd_stamp stamp) {
    size_t count = history == NULL ? 0 : history->changes.count;
    while (count > 0 && history->changes.items[count - 1].stamp > stamp)
        count--;
    return count == 0 || evd_uuid_is_nil(history->changes.items[count - 1].report) ? NULL
                                                                                   : &history->changes.items[count - 1];
}

evd_uuid evd_previous_version_id(struct evd_call *call, evd_stamp stamp) {
    const struct evd_argument given = evd_call_argument(call, &evd_parameter_previous);
    const struct evd_update_history *history;
    if (given.count > 0) return given.id;
    EVD_WANT(call, UPDATE_HISTORY, call->ids.project, &history);
    evd_reader_fetch(call);
    const struct evd_update_change *update = evd_update_at(history, stamp);
    return update == NULL ? evd_uuid_nil() : update->report;
}
