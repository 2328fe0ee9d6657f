/*
 * Uploading a file. The call runs in parts: one small commit for each chunk that is not stored yet, then one that
 * attaches the content to the study. Until then nobody sees it, and any upload of the same bytes continues it.
 * Chunks that were stored before the call are compared with the body, and replaced if they are damaged.
 */
#include "commands/file/usage.h"
#include "commands/support.h"
#include "evidenced/domain/studies/file.h"
#include "evidenced/domain/studies/study.h"
#include "evidenced/runtime/body.h"
#include "evidenced/workflow/study_event.h"
#include "evidenced/workflow/study_update.h"

#include <assert.h>
#include <inttypes.h>

enum { ABANDONED_MS = 60 * 60 * 1000, REFUSED_MS = 5000, COMPARED_CHUNKS = 8 };

static const char *const kinds[] = {"report", "supplement", NULL};
static const struct evd_parameter name_parameter = {
    .name = "name", .kind = EVD_PARAMETER_TEXT, .max = EVD_LIMIT_NAME_BYTES};
static const struct evd_parameter kind_parameter = {.name = "kind", .kind = EVD_PARAMETER_CHOICE, .values = kinds};

/* Lives as long as the call. */
struct upload {
    struct evd_study_file file;
    bool is_web_page;                   /* and claims to be a PDF */
    int64_t earlier_count, sound_count; /* chunks stored before the call, and how many of them matched so far */
};

struct part {
    const struct evd_study *study;
    const struct evd_study_file *attached; /* with the same bytes */
    const struct evd_file_content *content;
    struct evd_upload_usage usage; /* read for the first and the last part */
    bool is_comparing, is_damaged;
    const struct evd_file_chunk *damaged;  /* NULL: it is missing */
    const struct evd_study_update *update; /* NULL until all chunks are stored and sound */
};

static struct evd_outcome upload_parse(struct evd_call *call) {
    struct upload *upload = call->parts.state = EVD_NEW(call->arena, struct upload);
    struct evd_study_file *file = &upload->file;
    struct evd_argument given = evd_call_argument(call, &name_parameter);
    struct evd_text name = evd_file_name_of(given.count == 0 ? EVD_TEXT("") : given.texts[0], call->arena);
    enum evd_file_format format = evd_file_format_of(call->body);
    bool is_supplement = evd_call_argument(call, &kind_parameter).number != 0;
    upload->is_web_page = format == EVD_FILE_FORMAT_WEB_PAGE &&
                          (call->media == EVD_MEDIA_PDF || evd_file_name_is_pdf(name) || name.size_bytes == 0);
    *file = (struct evd_study_file){.study = call->ids.study,
                                    .name = name,
                                    .kind = evd_name_of(is_supplement ? EVD_FILE_SUPPLEMENT : EVD_FILE_REPORT),
                                    .is_pdf = format == EVD_FILE_FORMAT_PDF,
                                    .size_bytes = call->precheck_bytes > 0 ? call->precheck_bytes
                                                                           : (int64_t)call->body.size_bytes,
                                    .sha256 = evd_sha256_text(evd_call_body_sha256(call), call->arena),
                                    .uploaded_by = call->caller};
    if (name.size_bytes == 0)
        file->name = evd_text_print(call->arena, "%s%s", kinds[is_supplement], file->is_pdf ? ".pdf" : "");
    file->content = evd_file_content_id(call->ids.project, file->sha256);
    file->base.id = evd_study_file_id(file->study, file->content);
    return evd_ok();
}

static bool is_consistent(const struct evd_file_content *content, const struct evd_study_file *file) {
    return content->size_bytes == file->size_bytes && content->chunk_bytes > 0 &&
           content->chunk_count <= evd_file_chunk_total(content);
}

static struct evd_text body_chunk(const struct evd_call *call, const struct evd_file_content *content, int64_t number) {
    return (struct evd_text){call->body.bytes + number * content->chunk_bytes, evd_file_chunk_bytes(content, number)};
}

/* `sound_count` passes only chunks that were read, so a repair that fails to commit is repeated. */
static void compare_chunks(struct evd_call *call, struct upload *upload, struct part *part) {
    const struct evd_file_content *content = part->content;
    const struct evd_file_chunk *chunks[COMPARED_CHUNKS];
    int64_t count = 0;
    if (call->parts.committed == 0 || content->chunk_count < upload->earlier_count)
        upload->earlier_count = content->chunk_count;
    for (; count < COMPARED_CHUNKS && upload->sound_count + count < upload->earlier_count; count++)
        EVD_WANT(call, FILE_CHUNK, evd_file_chunk_id(content, upload->sound_count + count), &chunks[count]);
    evd_reader_fetch(call);
    for (int64_t i = 0; i < count && !part->is_damaged; i++) {
        part->is_damaged =
            chunks[i] == NULL || !evd_text_equal(chunks[i]->bytes, body_chunk(call, content, upload->sound_count));
        if (part->is_damaged)
            part->damaged = chunks[i];
        else
            upload->sound_count++;
    }
    part->is_comparing = upload->sound_count < upload->earlier_count;
}

static void upload_read(struct evd_call *call) {
    struct upload *upload = call->parts.state;
    const struct evd_study_file *file = &upload->file;
    struct part *part = EVD_CALL_STATE(call, part);
    EVD_WANT(call, STUDY, file->study, &part->study);
    EVD_WANT(call, STUDY_FILE, file->base.id, &part->attached);
    EVD_WANT(call, FILE_CONTENT, file->content, &part->content);
    evd_reader_fetch(call);
    bool has_content = part->content != NULL && is_consistent(part->content, file);
    if (has_content && call->precheck_bytes == 0) compare_chunks(call, upload, part);
    bool is_stored =
        has_content && !part->is_comparing && part->content->chunk_count == evd_file_chunk_total(part->content);
    if (is_stored || call->parts.committed == 0)
        part->usage = evd_upload_usage_read(call, is_stored && part->content->file_count == 0);
    if (is_stored && evd_study_is_there(part->study))
        part->update = evd_study_updates_read(call, evd_workflow_read(call), &part->study, 1);
}

static struct evd_outcome refuse_content(struct evd_call *call, enum evd_error_code code) {
    struct evd_outcome outcome = evd_invalid(call, "", code);
    outcome.detail = evd_text_from(evd_error_code_sentence(code));
    return outcome;
}

static struct evd_outcome refuse_size(struct evd_call *call, const struct part *part, int64_t size_bytes) {
    int64_t used_bytes = part->usage.used_bytes;
    bool is_counted = part->content != NULL && part->content->file_count > 0;
    if (is_counted || used_bytes + size_bytes <= call->file_limits.project_bytes) return evd_ok();
    return (struct evd_outcome){.code = EVD_SIZE_LIMIT_EXCEEDED,
                                .detail = evd_text_print(evd_call_arena(call),
                                                         "The project's files use %.1f of %" PRId64
                                                         " MiB, and this one needs %.1f MiB. Delete "
                                                         "files, or ask the operator to raise the limit.",
                                                         (double)used_bytes / (double)EVD_MIB,
                                                         call->file_limits.project_bytes / (int64_t)EVD_MIB,
                                                         (double)size_bytes / (double)EVD_MIB)};
}

static struct evd_outcome upload_refuse(struct evd_call *call) {
    const struct upload *upload = call->parts.state;
    const struct part *part = call->state;
    if (!evd_file_may_upload(call->membership))
        return evd_refused(EVD_REASON_PERMISSION, EVD_TEXT("Only reviewers and administrators upload files."));
    if (!evd_study_is_there(part->study)) return evd_study_not_found(part->study, evd_call_arena(call));
    struct evd_outcome locked = evd_study_refuse_locked(call, part->study);
    if (locked.code != EVD_OK) return locked;
    /* A disk that loses what was just written must not keep the call running. */
    if (part->is_damaged && call->parts.committed > 2 * (uint64_t)evd_file_chunk_total(part->content))
        return evd_outcome_of(EVD_STORE_IS_CORRUPT);
    if (upload->file.size_bytes == 0) return refuse_content(call, EVD_ERROR_EMPTY_FILE);
    if (upload->is_web_page) return refuse_content(call, EVD_ERROR_WEB_PAGE);
    if (part->content != NULL && !is_consistent(part->content, &upload->file))
        return evd_outcome_of(EVD_STORE_IS_CORRUPT);
    if (part->attached == NULL && part->study->file_count >= EVD_LIMIT_STUDY_FILES)
        return evd_size_exceeded(evd_call_arena(call), EVD_LIMIT_STUDY_FILES, "files for one study");
    return refuse_size(call, part, upload->file.size_bytes);
}

/*
 * A refusal after the first part hands the stored chunks to the sweep. The delay is for another upload of the same
 * bytes, whose next commit takes them back. One that stalls for longer conflicts with the sweep and stores them again.
 */
static void upload_keep(struct evd_call *call) {
    const struct part *part = call->state;
    if (call->parts.committed == 0 || part->content == NULL || part->content->file_count > 0) return;
    struct evd_file_content content = *part->content;
    content.sweep_at = call->now_ms + REFUSED_MS;
    content.is_uploading = false;
    EVD_REPLACE_RECORD(call, file_content, &content);
}

static void store_chunk(struct evd_call *call, const struct part *part, const struct evd_study_file *file) {
    struct evd_file_content content = {.base.id = file->content,
                                       .sha256 = file->sha256,
                                       .size_bytes = file->size_bytes,
                                       .chunk_bytes = EVD_LIMIT_FILE_CHUNK_BYTES,
                                       .begun_at = call->now_ms};
    if (part->content != NULL) content = *part->content;
    int64_t number = content.chunk_count++;
    struct evd_file_chunk chunk = evd_file_chunk_of(&content, number, body_chunk(call, &content, number));
    content.sweep_at = call->now_ms + ABANDONED_MS;
    content.is_uploading = true;
    EVD_INSERT_RECORD(call, file_chunk, &chunk);
    EVD_PUT_RECORD(call, file_content, &content);
}

static void repair_chunk(struct evd_call *call, const struct part *part, int64_t number) {
    struct evd_file_content content = *part->content;
    struct evd_file_chunk chunk = evd_file_chunk_of(&content, number, body_chunk(call, &content, number));
    if (part->damaged != NULL) chunk.base = part->damaged->base;
    EVD_PUT_RECORD(call, file_chunk, &chunk);
    EVD_REPLACE_RECORD(call, file_content, &content);
}

static void add_file(struct evd_call *call, const struct part *part, struct evd_study_file *file) {
    struct evd_file_content content = *part->content;
    if (content.file_count == 0) evd_upload_usage_add(call, &part->usage, &content);
    content.file_count++;
    content.is_uploading = false;
    content.sweep_at = 0;
    file->uploaded_at = call->now_ms;
    part->update->study->file_count++;
    EVD_REPLACE_RECORD(call, file_content, &content);
    EVD_INSERT_RECORD(call, study_file, file);
}

/* A status that a merge lent the study becomes its own, so that it survives a split. */
static void mark_retrieved(struct evd_call *call, struct evd_study *study) {
    bool is_lent = study->merge_fill != NULL && study->merge_fill->retrieval.value != 0;
    if (study->retrieval.value == EVD_RETRIEVAL_RETRIEVED && !is_lent) return;
    if (is_lent) {
        const struct evd_merge_fill fill = {.fields = study->merge_fill->fields};
        study->merge_fill = fill.fields == 0 ? NULL : EVD_CHANGE(call, merge_fill, &fill);
    }
    evd_study_retrieval_write(call, study, evd_name_of(EVD_RETRIEVAL_RETRIEVED), (struct evd_text){0});
}

/* The same bytes again change nothing, except that a supplement can become a report, and a report marks its study
 * retrieved again. */
static void attach(struct evd_call *call, const struct part *part, struct evd_study_file file) {
    bool is_report = file.kind.value == EVD_FILE_REPORT;
    bool adds_report = is_report && (part->attached == NULL || part->attached->kind.value != EVD_FILE_REPORT);
    bool retrieves = adds_report || (is_report && part->study->retrieval.value != EVD_RETRIEVAL_RETRIEVED);
    if (part->attached != NULL && !retrieves) return;
    if (part->attached == NULL) {
        add_file(call, part, &file);
    } else if (adds_report) {
        struct evd_study_file promoted = *part->attached;
        promoted.kind = file.kind;
        EVD_REPLACE_RECORD(call, study_file, &promoted);
    }
    part->update->study->report_count += adds_report;
    if (retrieves) mark_retrieved(call, part->update->study);
    evd_study_update_write(call, part->update);
}

static void upload_derive(struct evd_call *call) {
    const struct upload *upload = call->parts.state;
    const struct evd_study_file *file = &upload->file;
    const struct part *part = call->state;
    assert(file->size_bytes == (int64_t)call->body.size_bytes);
    if (part->update == NULL) {
        if (part->is_damaged) repair_chunk(call, part, upload->sound_count);
        if (!part->is_comparing) store_chunk(call, part, file);
        evd_call_evict_body(call);
        evd_call_continue(call);
        return;
    }
    attach(call, part, *file);
    const struct evd_file_receipt receipt = {.command_id = call->command_id,
                                             .stamp = call->stamp,
                                             .id = file->base.id,
                                             .sha256 = file->sha256,
                                             .size_bytes = file->size_bytes,
                                             .was_attached = part->attached != NULL};
    evd_call_receipt(call, &evd_type_file_receipt, &receipt);
}

const struct evd_command evd_command_upload_file = {
    .name = "UploadFile",
    .method = EVD_COMMAND_POST,
    .path = "/v1/projects/{project}/studies/{study}/files",
    .needs = EVD_CAN_NOTHING,
    .commit = EVD_COMMIT_TXN,
    .scope = EVD_WRITES_FILES,
    .query = EVD_QUERY(&name_parameter, &kind_parameter),
    .references = true,
    .stores_file = true,
    .body_limit_bytes = EVD_LIMIT_FILE_BYTES,
    .answer = &evd_type_file_receipt,
    .outcomes = EVD_OUTCOMES(EVD_VALIDATION_FAILED, EVD_SIZE_LIMIT_EXCEEDED, EVD_LOCKED, EVD_FENCED),
    .parse = upload_parse,
    .read = upload_read,
    .refuse = upload_refuse,
    .derive = upload_derive,
    .keep = upload_keep,
};
