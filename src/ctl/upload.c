/* Uploading one file to a study, or a directory whose files the service matches to studies. */
#include "body.h"
#include "evidenced/base/array.h"
#include "file.h"
#include "interrupt.h"
#include "progress.h"

#include "evidenced/base/buffer.h"
#include "evidenced/base/sha256.h"

#include <dirent.h>
#include <errno.h>
#include <sys/stat.h>
#include <unistd.h>

enum { MATCH_BATCH = 1000, MOST_DEPTH = 32, STORING_SECONDS = 900 };

/* Sends the file with a key of its own. `response` may be NULL. */
static enum evd_ctl_exit send_file(struct evd_ctl *ctl, const char *path, const char *study, const char *kind,
                                   struct evd_ctl_answer *response) {
    struct evd_ctl_call call = evd_ctl_call_of(ctl, EVD_CTL_PATH_UPLOAD_FILE, study, path);
    struct evd_ctl_progress progress;
    struct evd_ctl_answer ignored;
    struct evd_buffer target;
    const char *slash = strrchr(path, '/');
    evd_buffer_init(&target, &ctl->arena, 256);
    evd_buffer_print(&target, "%s?kind=%s", call.path, kind);
    if (strcmp(path, "-") != 0) evd_ctl_query(&target, "name", evd_text_from(slash == NULL ? path : slash + 1));
    evd_ctl_progress_init(&progress, "Uploading", true);
    call.path = evd_text_copy(&ctl->arena, evd_buffer_text(&target)).bytes;
    call.content_type = "application/octet-stream";
    call.silence_s = STORING_SECONDS;
    call.is_file = true;
    call.progress = &progress;
    enum evd_ctl_exit status = evd_ctl_file_open(ctl, path, &call.file, &call.file_bytes);
    if (status != EVD_CTL_DONE) return status;
    status = evd_ctl_ask(ctl, &call, response == NULL ? &ignored : response);
    if (status == EVD_CTL_DONE && response == NULL) evd_ctl_answer_done(&ignored);
    (void)close(call.file);
    return status;
}

static enum evd_ctl_exit attach(struct evd_ctl *ctl) {
    struct evd_ctl_answer response;
    const char *kind = evd_ctl_has(ctl, EVD_CTL_OPTION_SUPPLEMENT) ? "supplement" : "report";
    enum evd_ctl_exit status = send_file(ctl, ctl->operands[0], NULL, kind, &response);
    if (status != EVD_CTL_DONE) return status;
    if (!evd_ctl_print_json(ctl, &response)) evd_ctl_print_line(evd_ctl_member(response.json, "id"));
    evd_ctl_answer_done(&response);
    return EVD_CTL_DONE;
}

const struct evd_ctl_verb evd_ctl_verb_files_attach = {
    .name = "files attach",
    .operands = "FILE",
    .operand = EVD_CTL_OPERAND_FILE,
    .least = 1,
    .most = 1,
    .takes = EVD_CTL_CHANGING | EVD_CTL_TAKES(PROJECT) | EVD_CTL_TAKES(STUDY) | EVD_CTL_TAKES(SUPPLEMENT),
    .needs = EVD_CTL_TAKES(PROJECT) | EVD_CTL_TAKES(STUDY),
    .summary = "Attach a report or supplement to a study, and print its id.",
    .details = "A report marks the study retrieved.",
    .example = "evidencectl files attach doe-2019.pdf --study $STUDY",
    .run = attach,
};

/* A directory. */

struct folder {
    json_t *files;   /* as the service is told about them */
    json_t *matches; /* in the same order */
    size_t failed;   /* files that could not be read or were refused */
};

static const char *full_path(struct evd_ctl *ctl, const char *relative) {
    return evd_text_print(&ctl->arena, "%s/%s", ctl->operands[0], relative).bytes;
}

/* NULL, with errno set, when the file cannot be read. */
static const char *sha256_of_file(struct evd_ctl *ctl, const char *path) {
    char block[1 << 16];
    struct evd_sha256_running running;
    FILE *file = fopen(path, "rbe");
    if (file == NULL) return NULL;
    evd_sha256_begin(&running);
    // NOLINTNEXTLINE(clang-analyzer-unix.Stream): a read at the end gives 0, and any error discards the digest
    for (size_t size_bytes; (size_bytes = fread(block, 1, sizeof block, file)) > 0;)
        evd_sha256_add(&running, block, size_bytes);
    bool failed = ferror(file) != 0;
    (void)fclose(file);
    return failed ? NULL : evd_sha256_text(evd_sha256_so_far(&running), &ctl->arena).bytes;
}

static void skip(struct evd_ctl *ctl, struct folder *folder, const char *path, const char *why) {
    evd_ctl_complain(ctl, "%s is skipped: %s.", path, why);
    folder->failed++;
}

static void add_file(struct evd_ctl *ctl, struct folder *folder, const char *relative) {
    const char *path = full_path(ctl, relative), *sha256 = sha256_of_file(ctl, path);
    if (sha256 == NULL)
        skip(ctl, folder, path, strerrordesc_np(errno));
    else if (!evd_text_is_utf8(evd_text_from(relative)))
        skip(ctl, folder, path, "its name is not in UTF-8");
    else
        (void)json_array_append_new(folder->files, json_pack("{s:s, s:s}", "path", relative, "sha256", sha256));
}

static int is_visible(const struct dirent *entry) {
    return entry->d_name[0] != '.';
}

/* `prefix` is empty or ends with a slash. Links to files are followed, and links to directories are not. */
static bool add_directory(struct evd_ctl *ctl, struct folder *folder, const char *prefix,
                          int depth) { // NOLINT(misc-no-recursion)
    struct dirent **entries;
    int count = scandir(full_path(ctl, prefix), &entries, is_visible, alphasort);
    if (count < 0) skip(ctl, folder, full_path(ctl, prefix), strerrordesc_np(errno));
    if (count < 0) return false;
    for (int i = 0; i < count; i++) {
        const char *relative = evd_text_print(&ctl->arena, "%s%s", prefix, entries[i]->d_name).bytes,
                   *path = full_path(ctl, relative);
        struct stat status;
        free(entries[i]);
        if (evd_ctl_is_interrupted()) continue;
        if (depth < MOST_DEPTH && lstat(path, &status) == 0 && S_ISDIR(status.st_mode))
            (void)add_directory(ctl, folder, evd_text_print(&ctl->arena, "%s/", relative).bytes, depth + 1);
        else if (stat(path, &status) == 0 && S_ISREG(status.st_mode))
            add_file(ctl, folder, relative);
        else
            skip(ctl, folder, path, "it is not a regular file");
    }
    free((void *)entries);
    return true;
}

static enum evd_ctl_exit match(struct evd_ctl *ctl, struct folder *folder) {
    struct evd_ctl_call call = evd_ctl_call_of(ctl, EVD_CTL_PATH_MATCH_FILES, NULL, NULL);
    call.key = NULL;
    call.silence_s = STORING_SECONDS;
    for (size_t first = 0; first < json_array_size(folder->files); first += MATCH_BATCH) {
        struct evd_ctl_answer response;
        json_t *batch = json_array();
        for (size_t i = first; i < first + MATCH_BATCH && i < json_array_size(folder->files); i++)
            (void)json_array_append(batch, json_array_get(folder->files, i));
        enum evd_ctl_exit status = evd_ctl_send(ctl, &call, json_pack("{s:o}", "files", batch), &response);
        if (status != EVD_CTL_DONE) return status;
        (void)evd_ctl_print_json(ctl, &response);
        (void)json_array_extend(folder->matches, json_object_get(response.json, "items"));
        evd_ctl_answer_done(&response);
    }
    if (json_array_size(folder->matches) == json_array_size(folder->files)) return EVD_CTL_DONE;
    return EVD_CTL_FAIL(ctl, "The response does not have one match for each file.");
}

static bool has_result(const json_t *match, const char *result) {
    return strcmp(evd_ctl_member(match, "result"), result) == 0;
}

/* An ambiguous file has a row for each candidate. */
static void show_matches(struct evd_ctl *ctl, const struct folder *folder) {
    static const struct evd_ctl_column columns[] = {{"FILE", "path"}, {"RESULT", "result"},  {"BY", "matchedBy"},
                                                    {"KIND", "kind"}, {"STUDY", "study.id"}, {"TITLE", "study.title"}};
    json_t *rows = json_array();
    for (size_t i = 0; i < json_array_size(folder->matches); i++) {
        json_t *match = json_array_get(folder->matches, i), *studies = json_object_get(match, "studies");
        for (size_t at = 0; at == 0 || at < json_array_size(studies); at++) {
            json_t *row = json_copy(match);
            (void)json_object_set(row, "study", json_array_get(studies, at));
            (void)json_array_append_new(rows, row);
        }
    }
    evd_ctl_show_table(ctl, rows, columns, EVD_COUNT_OF(columns));
    json_decref(rows);
}

/* A refused file does not stop the others. Anything else would fail them all. */
static enum evd_ctl_exit send_matches(struct evd_ctl *ctl, struct folder *folder, size_t *sent) {
    for (size_t i = 0; i < json_array_size(folder->matches); i++) {
        const json_t *match = json_array_get(folder->matches, i);
        if (!has_result(match, "matched")) continue;
        const char *path = full_path(ctl, evd_ctl_member(json_array_get(folder->files, i), "path"));
        const char *study = evd_ctl_member(json_array_get(json_object_get(match, "studies"), 0), "id");
        enum evd_ctl_exit status = send_file(ctl, path, study, evd_ctl_member(match, "kind"), NULL);
        *sent += status == EVD_CTL_DONE;
        if (status == EVD_CTL_DONE) continue;
        skip(ctl, folder, path, "it was not uploaded");
        if (status != EVD_CTL_REFUSED) return status;
    }
    return EVD_CTL_DONE;
}

static bool discard(void *self, const char *bytes, size_t size_bytes) {
    (void)self, (void)bytes, (void)size_bytes;
    return true;
}

/* The daemon ends the download of a damaged file with an error. Sending a sound one again does no harm. */
static bool can_download(struct evd_ctl *ctl, const char *file) {
    const struct evd_ctl_sink sink = {.take = discard};
    struct evd_ctl_call call = evd_ctl_call_of(ctl, EVD_CTL_PATH_GET_FILE, file, NULL);
    struct evd_ctl_answer response;
    call.sink = &sink;
    evd_ctl_wire_ask(ctl->wire, &call, &response);
    bool is_whole = response.trouble == EVD_CTL_NO_TROUBLE && response.status == 200;
    evd_ctl_answer_done(&response);
    return is_whole;
}

/* It is sent with the kind that it has, which its name may not suggest. */
static enum evd_ctl_exit repair_file(struct evd_ctl *ctl, const json_t *file, const char *study, size_t *repaired) {
    const struct evd_ctl_call call = evd_ctl_call_of(ctl, EVD_CTL_PATH_LIST_FILES, study, NULL);
    struct evd_ctl_answer response;
    enum evd_ctl_exit status = evd_ctl_ask(ctl, &call, &response);
    if (status != EVD_CTL_DONE) return status;
    const json_t *items = json_object_get(response.json, "items"), *stored = NULL;
    for (size_t i = 0; i < json_array_size(items) && stored == NULL; i++)
        if (strcmp(evd_ctl_member(json_array_get(items, i), "sha256"), evd_ctl_member(file, "sha256")) == 0)
            stored = json_array_get(items, i);
    if (stored != NULL && !can_download(ctl, evd_ctl_member(stored, "id"))) {
        status =
            send_file(ctl, full_path(ctl, evd_ctl_member(file, "path")), study, evd_ctl_member(stored, "kind"), NULL);
        *repaired += status == EVD_CTL_DONE;
    }
    evd_ctl_answer_done(&response);
    return status;
}

static enum evd_ctl_exit repair_attached(struct evd_ctl *ctl, struct folder *folder) {
    size_t repaired = 0;
    for (size_t i = 0; i < json_array_size(folder->matches); i++) {
        const json_t *match = json_array_get(folder->matches, i), *file = json_array_get(folder->files, i);
        if (!has_result(match, "attached")) continue;
        const char *study = evd_ctl_member(json_array_get(json_object_get(match, "studies"), 0), "id");
        enum evd_ctl_exit status = repair_file(ctl, file, study, &repaired);
        if (status == EVD_CTL_DONE) continue;
        skip(ctl, folder, full_path(ctl, evd_ctl_member(file, "path")), "it was not repaired");
        if (status != EVD_CTL_REFUSED) return status;
    }
    evd_ctl_complain(ctl, "Damaged files that were repaired: %zu.", repaired);
    return EVD_CTL_DONE;
}

static size_t count_of(const struct folder *folder, const char *result) {
    size_t count = 0;
    for (size_t i = 0; i < json_array_size(folder->matches); i++)
        count += has_result(json_array_get(folder->matches, i), result);
    return count;
}

static enum evd_ctl_exit upload_folder(struct evd_ctl *ctl, struct folder *folder) {
    if (!add_directory(ctl, folder, "", 0)) return EVD_CTL_FAILED;
    if (evd_ctl_is_interrupted()) return EVD_CTL_FAIL(ctl, "Interrupted.");
    enum evd_ctl_exit status = match(ctl, folder);
    if (status != EVD_CTL_DONE) return status;
    if (!evd_ctl_has(ctl, EVD_CTL_OPTION_JSON)) show_matches(ctl, folder);
    bool is_dry = evd_ctl_has(ctl, EVD_CTL_OPTION_DRY_RUN);
    size_t sent = 0, unread = folder->failed;
    status = evd_ctl_flush(ctl);
    if (status == EVD_CTL_DONE && !is_dry) status = send_matches(ctl, folder, &sent);
    if (status == EVD_CTL_DONE && !is_dry && evd_ctl_has(ctl, EVD_CTL_OPTION_REPAIR))
        status = repair_attached(ctl, folder);
    evd_ctl_complain(ctl, "%zu %s, %zu already attached, %zu ambiguous, %zu unmatched, %zu failed.",
                     is_dry ? count_of(folder, "matched") : sent, is_dry ? "to upload" : "uploaded",
                     count_of(folder, "attached"), count_of(folder, "ambiguous"), count_of(folder, "unmatched"),
                     folder->failed);
    if (status != EVD_CTL_DONE || folder->failed == 0) return status;
    return folder->failed > unread ? EVD_CTL_REFUSED : EVD_CTL_FAILED;
}

static enum evd_ctl_exit upload(struct evd_ctl *ctl) {
    struct folder folder = {.files = json_array(), .matches = json_array()};
    enum evd_ctl_exit status = upload_folder(ctl, &folder);
    json_decref(folder.files);
    json_decref(folder.matches);
    return status;
}

const struct evd_ctl_verb evd_ctl_verb_files_upload = {
    .name = "files upload",
    .operands = "DIR",
    .operand = EVD_CTL_OPERAND_DIRECTORY,
    .least = 1,
    .most = 1,
    .takes = EVD_CTL_CHANGING | EVD_CTL_TAKES(PROJECT) | EVD_CTL_TAKES(DRY_RUN) | EVD_CTL_TAKES(REPAIR),
    .needs = EVD_CTL_TAKES(PROJECT),
    .summary = "Match the files of a directory to studies, and attach them.",
    .details =
        "Matches by pdfRelativePath and by an identifier in the name, and prints the matches before it uploads. A "
        "file that fits several studies or none is left out; use `files attach` for it. Hidden files are ignored. "
        "Run it again to resume: attached files are not sent again, unless --repair finds them damaged.",
    .example = "evidencectl files upload pdfs --dry-run",
    .run = upload,
};
