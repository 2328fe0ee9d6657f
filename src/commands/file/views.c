/* A study's files, the bytes of one, and the space that a project uses. */
#include "commands/support.h"
#include "evidenced/domain/studies/file.h"
#include "evidenced/domain/studies/study.h"
#include "evidenced/workflow/file.h"
#include "evidenced/workflow/link.h"

static const struct evd_parameter linked_parameter = {.name = "linked", .kind = EVD_PARAMETER_FLAG};

struct listing {
    const struct evd_study *study;
    struct owner {
        const struct evd_study *report;
        const struct evd_study_file *const *files;
        size_t count;
    } * owners; /* each report, then its aliases */
    size_t owner_count, count;
};

static void read_owners(struct evd_call *call, struct listing *state, const struct evd_study *report) {
    for (size_t i = 0; i <= report->aliases.count; i++) {
        const struct evd_value id = {.kind = EVD_VALUE_UUID,
                                     .uuid = i == 0 ? report->base.id : report->aliases.items[i - 1]};
        const struct evd_scan scan = {
            .index = EVD_INDEX_files_of_study, .equal = &id, .equal_count = 1, .limit = EVD_LIMIT_PAGE_DEFAULT};
        struct owner *owner = &state->owners[state->owner_count++];
        owner->report = report;
        owner->count = evd_reader_scan_all(call, scan, &owner->files);
        state->count += owner->count;
    }
}

static void list_read(struct evd_call *call) {
    struct listing *state = EVD_CALL_STATE(call, listing);
    EVD_WANT(call, STUDY, call->ids.study, &state->study);
    evd_reader_fetch(call);
    if (!evd_study_exists(state->study)) state->study = NULL;
    if (state->study == NULL) return;
    struct evd_study_reports reports = {.items = {state->study}, .count = 1};
    if (evd_call_argument(call, &linked_parameter).number > 0) reports = evd_study_reports_read(call, state->study);
    state->owners = EVD_NEW_ARRAY(evd_call_arena(call), struct owner, reports.count * (1 + EVD_LIMIT_STUDY_ALIASES));
    for (size_t i = 0; i < reports.count; i++)
        read_owners(call, state, reports.items[i]);
}

static struct evd_file_view view_of(const struct evd_call *call, const struct evd_study *study,
                                    const struct evd_study_file *file) {
    bool shows_uploader = evd_file_uploader_is_visible(call->membership, call->caller, study, file);
    /* The votes on a merged study are its primary's, which was not read. */
    if (evd_study_is_merged(study)) shows_uploader = evd_uuid_equal(file->uploaded_by, call->caller);
    return (struct evd_file_view){.id = file->base.id,
                                  .study = file->study,
                                  .name = file->name,
                                  .kind = file->kind,
                                  .media_type = evd_text_from(evd_file_media_type(file)),
                                  .size_bytes = file->size_bytes,
                                  .sha256 = file->sha256,
                                  .uploaded_by = shows_uploader ? file->uploaded_by : evd_uuid_nil(),
                                  .uploaded_at = shows_uploader ? file->uploaded_at : 0,
                                  .check = file->check,
                                  .can_delete = evd_file_may_delete(call->membership, call->caller, file)};
}

static void add_files(const struct evd_call *call, bool reports, struct evd_file_list *list) {
    const struct listing *state = call->state;
    for (size_t i = 0; i < state->owner_count; i++)
        for (size_t at = 0; at < state->owners[i].count; at++)
            if ((state->owners[i].files[at]->kind.value == EVD_FILE_REPORT) == reports)
                list->items.items[list->items.count++] =
                    view_of(call, state->owners[i].report, state->owners[i].files[at]);
}

static void list_derive(struct evd_call *call) {
    const struct listing *state = call->state;
    struct evd_file_list list = {.items.items =
                                     EVD_NEW_ARRAY(evd_call_arena(call), struct evd_file_view, state->count)};
    add_files(call, true, &list);
    add_files(call, false, &list);
    evd_call_receipt(call, &evd_type_file_list, &list);
}

const struct evd_command evd_command_list_files = {
    EVD_VIEW("ListFiles", "/v1/projects/{project}/studies/{study}/files", EVD_CAN_READ),
    .answer = &evd_type_file_list,
    .query = EVD_QUERY(&linked_parameter),
    .read = list_read,
    .refuse = evd_view_refuse_missing,
    .derive = list_derive,
};

/* Every piece reads the file and the membership again, so deleting either ends a download. */

struct progress {
    int64_t next;
    struct evd_sha256_running digest; /* of the bytes before `next`, when the whole file is sent */
};

struct piece {
    const struct evd_study_file *file;
    struct evd_text etag, bytes;
    enum evd_range_result range;
    int64_t first, count, next;
    struct evd_sha256_running digest; /* including `bytes` */
};

static void get_read(struct evd_call *call) {
    struct piece *piece = EVD_CALL_STATE(call, piece);
    const struct evd_file_content *content;
    const struct progress *progress = call->stream.carried;
    if (call->download == NULL) call->download = EVD_NEW(call->arena, struct evd_download);
    EVD_WANT(call, STUDY_FILE, call->ids.file, &piece->file);
    evd_reader_fetch(call);
    if (piece->file == NULL) return;
    const struct evd_download *download = call->download;
    piece->etag = evd_text_print(evd_call_arena(call), "\"" EVD_TEXT_FMT "\"", EVD_TEXT_ARG(piece->file->sha256));
    bool uses_range = download->if_range.bytes == NULL || evd_text_equal(download->if_range, piece->etag);
    piece->range = evd_file_range(uses_range ? download->range : EVD_TEXT(""), piece->file->size_bytes, &piece->first,
                                  &piece->count);
    if (piece->range == EVD_RANGE_OUTSIDE) return;
    piece->next = progress == NULL ? piece->first : progress->next;
    EVD_WANT(call, FILE_CONTENT, piece->file->content, &content);
    evd_reader_fetch(call);
    if (progress != NULL) piece->digest = progress->digest;
    piece->bytes = piece->count == piece->file->size_bytes
                       ? evd_file_checked_piece_read(call, content, piece->next, &piece->digest)
                       : evd_file_piece_read(call, content, piece->next, piece->first + piece->count);
}

static struct evd_outcome get_refuse(struct evd_call *call) {
    const struct piece *piece = call->state;
    if (piece->file == NULL) return evd_outcome_of(EVD_NOT_FOUND);
    call->download->size_bytes = piece->file->size_bytes; /* a 416 states it too */
    if (piece->range == EVD_RANGE_OUTSIDE) return evd_outcome_of(EVD_RANGE_NOT_SATISFIABLE);
    if (piece->bytes.size_bytes > 0) return evd_ok();
    return (struct evd_outcome){.code = EVD_STORE_IS_CORRUPT,
                                .detail =
                                    EVD_TEXT("This file is damaged on the server. Attach it again to repair it.")};
}

static void get_derive(struct evd_call *call) {
    const struct piece *piece = call->state;
    struct evd_download *download = call->download;
    if (call->stream.carried == NULL) {
        call->stream.carried = EVD_NEW(call->arena, struct progress);
        download->name = evd_text_copy(call->arena, piece->file->name);
        download->etag = evd_text_copy(call->arena, piece->etag);
        download->content_type = evd_file_media_type(piece->file);
        download->first = piece->first;
        download->sent_bytes = piece->count;
        download->is_partial = piece->range == EVD_RANGE_PARTIAL;
    }
    struct progress *progress = call->stream.carried;
    *progress = (struct progress){.next = piece->next + (int64_t)piece->bytes.size_bytes, .digest = piece->digest};
    call->stream.more = progress->next < piece->first + piece->count;
    call->receipt = piece->bytes;
}

const struct evd_command evd_command_get_file = {
    EVD_VIEW("GetFile", "/v1/projects/{project}/files/{file}", EVD_CAN_READ),
    .streamed = true,
    .sends_file = true,
    .content_type = "application/octet-stream",
    .outcomes = EVD_OUTCOMES(EVD_RANGE_NOT_SATISFIABLE),
    .read = get_read,
    .refuse = get_refuse,
    .derive = get_derive,
};

struct storage {
    int64_t used_bytes;
};

static void storage_read(struct evd_call *call) {
    struct storage *state = EVD_CALL_STATE(call, storage);
    const struct evd_file_usage *usage;
    state->used_bytes = evd_file_usage_read(call, &usage);
}

static void storage_derive(struct evd_call *call) {
    const struct storage *state = call->state;
    const struct evd_file_storage_view view = {.used_bytes = state->used_bytes,
                                               .max_project_bytes = call->file_limits.project_bytes,
                                               .max_file_bytes = call->file_limits.file_bytes};
    evd_call_receipt(call, &evd_type_file_storage_view, &view);
}

const struct evd_command evd_command_get_file_storage = {
    EVD_VIEW("GetFileStorage", "/v1/projects/{project}/file-storage", EVD_CAN_READ),
    .operator_may = true,
    .answer = &evd_type_file_storage_view,
    .read = storage_read,
    .derive = storage_derive,
};
