/* Every file has its study and its content, every content has its bytes, and the counts of files and bytes add up. */
#include "evidenced/domain/studies/file.h"
#include "evidenced/domain/studies/study.h"
#include "evidenced/workflow/file.h"
#include "verify/verify.h"

enum { FILE_PAGE = 100, SHOWN_NAME_BYTES = 100 };

struct file_reads {
    const struct evd_study *study;
    const struct evd_file_content *content;
    const struct evd_study_file *const *siblings; /* read for the first file of each study on the page */
    size_t sibling_count;
};

static void files_read(struct evd_call *call, struct evd_verification *verification) {
    struct evd_verify_page *page = evd_verify_scan(call, verification, EVD_INDEX_files_of_study, FILE_PAGE);
    const struct evd_study_file *const *files = (const struct evd_study_file *const *)page->records;
    struct file_reads *reads = page->extra = EVD_NEW_ARRAY(evd_call_arena(call), struct file_reads, page->count);
    for (size_t i = 0; i < page->count; i++) {
        const struct evd_value study = {.kind = EVD_VALUE_UUID, .uuid = files[i]->study};
        const struct evd_scan scan = {
            .index = EVD_INDEX_files_of_study, .equal = &study, .equal_count = 1, .limit = EVD_LIMIT_PAGE_DEFAULT};
        if (i == 0 || !evd_uuid_equal(files[i - 1]->study, study.uuid))
            reads[i].sibling_count = evd_reader_scan_all(call, scan, &reads[i].siblings);
    }
    for (size_t i = 0; i < page->count; i++) {
        EVD_WANT(call, STUDY, files[i]->study, &reads[i].study);
        EVD_WANT(call, FILE_CONTENT, files[i]->content, &reads[i].content);
    }
}

static void check_study(struct evd_call *call, evd_uuid id, const struct file_reads *reads) {
    int64_t reports = 0;
    if (!evd_verify_there(call, EVD_CHECK_FILE, EVD_IN_STUDY, id, evd_study_exists(reads->study) ? reads->study : NULL))
        return;
    for (size_t i = 0; i < reads->sibling_count; i++)
        reports += reads->siblings[i]->kind.value == EVD_FILE_REPORT;
    (void)evd_verify_number(call, EVD_CHECK_FILE, EVD_IN_STUDY, id, (int64_t)reads->sibling_count,
                            reads->study->file_count);
    (void)evd_verify_number(call, EVD_CHECK_FILE, EVD_IN_STUDY, id, reports, reads->study->report_count);
}

static void files_check(struct evd_call *call, struct evd_verification *verification) {
    const struct evd_verify_page *page = call->state;
    const struct file_reads *reads = page->extra;
    for (size_t i = 0; i < page->count; i++) {
        const struct evd_study_file *file = page->records[i];
        if (reads[i].sibling_count > 0) check_study(call, file->study, &reads[i]);
        (void)evd_verify_same(call, EVD_CHECK_FILE, EVD_IN_STUDY_FILE, file->base.id,
                              evd_file_content_id(call->ids.project, file->sha256), file->content);
        if (evd_verify_there(call, EVD_CHECK_FILE, EVD_IN_FILE_CONTENT, file->content, reads[i].content))
            (void)evd_verify_number(call, EVD_CHECK_FILE, EVD_IN_STUDY_FILE, file->base.id,
                                    reads[i].content->size_bytes, file->size_bytes);
    }
    evd_verify_page_done(verification, page);
}

const struct evd_verify_part evd_verify_files = {files_read, files_check};

/* One content takes many runs. If it is deleted meanwhile, the next one starts from its first byte. */

struct content_reads {
    const struct evd_file_usage *usage;
    size_t file_count;                 /* read with the first piece */
    const struct evd_study_file *file; /* one of them, read with the last piece */
    int64_t offset;
    struct evd_text piece;
};

static void contents_read(struct evd_call *call, struct evd_verification *verification) {
    struct content_reads *reads = EVD_NEW(evd_call_arena(call), struct content_reads);
    EVD_WANT(call, FILE_USAGE, call->ids.project, &reads->usage);
    struct evd_verify_page *page = evd_verify_scan(call, verification, EVD_INDEX_file_contents, 1);
    page->extra = reads;
    if (page->count == 0) return;
    const struct evd_file_content *content = page->records[0];
    const struct evd_value id = {.kind = EVD_VALUE_UUID, .uuid = content->base.id};
    const struct evd_scan scan = {
        .index = EVD_INDEX_files_of_content, .equal = &id, .equal_count = 1, .limit = FILE_PAGE};
    const struct evd_study_file *const *files = NULL;
    if (evd_uuid_equal(verification->files.content, id.uuid)) reads->offset = verification->files.hashed_bytes;
    size_t count = reads->file_count = reads->offset == 0 ? evd_reader_scan_all(call, scan, &files) : 0;
    if (content->file_count == 0) return;
    reads->piece = evd_file_piece_read(call, content, reads->offset, content->size_bytes);
    bool is_last =
        reads->piece.size_bytes == 0 || reads->offset + (int64_t)reads->piece.size_bytes == content->size_bytes;
    if (is_last && reads->offset > 0) evd_reader_scan(call, &scan, &files, &count);
    if (count > 0) reads->file = files[0];
}

static void check_counts(struct evd_call *call, const struct evd_file_content *content, size_t file_count) {
    evd_uuid id = content->base.id;
    (void)evd_verify_number(call, EVD_CHECK_FILE, EVD_IN_FILE_CONTENT, id, (int64_t)file_count, content->file_count);
    if (content->file_count > 0)
        (void)evd_verify_number(call, EVD_CHECK_FILE, EVD_IN_FILE_CONTENT, id, evd_file_chunk_total(content),
                                content->chunk_count);
    if ((content->file_count == 0) != (content->sweep_at != 0))
        evd_verify_note(call, EVD_CHECK_FILE, EVD_IN_FILE_CONTENT, id, EVD_TEXT("a file or a time for its deletion"),
                        EVD_TEXT("both, or neither"));
}

static struct evd_text describe_damage(const struct evd_study_file *file, struct evd_arena *arena) {
    char study[EVD_UUID_TEXT_BYTES + 1];
    if (file == NULL) return EVD_TEXT("changed or missing bytes");
    evd_uuid_format(file->study, study);
    const struct evd_text name = file->name.size_bytes <= SHOWN_NAME_BYTES ? file->name : EVD_TEXT("the file");
    return evd_text_print(arena, "changed or missing bytes; attach " EVD_TEXT_FMT " to study %s again",
                          EVD_TEXT_ARG(name), study);
}

/* True when the content is finished. */
static bool hash_piece(struct evd_call *call, struct evd_verify_files *state, const struct evd_file_content *content,
                       const struct content_reads *reads) {
    if (reads->offset == 0) evd_sha256_begin(&state->digest);
    if (reads->piece.size_bytes > 0) evd_sha256_add(&state->digest, reads->piece.bytes, reads->piece.size_bytes);
    state->content = content->base.id;
    state->hashed_bytes = reads->offset + (int64_t)reads->piece.size_bytes;
    if (reads->piece.size_bytes > 0 && state->hashed_bytes < content->size_bytes) return false;
    if (!evd_text_equal(evd_sha256_text(evd_sha256_so_far(&state->digest), evd_call_arena(call)), content->sha256)) {
        state->damaged_count++;
        evd_verify_note(call, EVD_CHECK_FILE, EVD_IN_FILE_CONTENT, content->base.id,
                        EVD_TEXT("bytes that match its SHA-256"), describe_damage(reads->file, evd_call_arena(call)));
    }
    state->used_bytes += content->size_bytes;
    return true;
}

static void contents_check(struct evd_call *call, struct evd_verification *verification) {
    const struct evd_verify_page *page = call->state;
    const struct content_reads *reads = page->extra;
    struct evd_verify_files *state = &verification->files;
    const struct evd_file_usage usage = reads->usage != NULL ? *reads->usage : (struct evd_file_usage){0};
    if (!verification->walk.has_begun && evd_uuid_is_nil(state->content)) state->usage_version = usage.base.version;
    if (page->count > 0) {
        const struct evd_file_content *content = page->records[0];
        if (reads->offset == 0) check_counts(call, content, reads->file_count);
        if (content->file_count != 0 && !hash_piece(call, state, content, reads)) return;
        state->used_bytes -= content->usage_change;
    } else if (state->usage_version == usage.base.version) { /* otherwise the sum spans a change */
        (void)evd_verify_number(call, EVD_CHECK_FILE, EVD_IN_FILE_USAGE, call->ids.project, state->used_bytes,
                                usage.size_bytes);
    }
    evd_verify_page_done(verification, page);
}

const struct evd_verify_part evd_verify_file_contents = {contents_read, contents_check};
