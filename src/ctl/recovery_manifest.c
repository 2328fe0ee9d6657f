/* The recovery directory: three exports, and a manifest with their origin and digests. */
#include "file.h"
#include "recovery.h"

#include "evidenced/base/limits.h"
#include "evidenced/base/sha256.h"

#include <errno.h>
#include <sys/stat.h>

#define FORMAT "evidenced-recovery-1"

static const char *const names[EVD_RECOVERY_FILES] = {"decisions.csv", "answers.csv", "references.csv"};

static const char *path_of(struct evd_ctl *ctl, const char *name) {
    return evd_text_print(&ctl->arena, "%s/%s", ctl->operands[0], name).bytes;
}

static const char *digest_of(struct evd_ctl *ctl, struct evd_text content) {
    struct evd_sha256 digest = evd_sha256_of(content.bytes, content.size_bytes);
    char *hex = evd_arena_alloc(&ctl->arena, 2 * sizeof digest.bytes + 1);
    for (size_t i = 0; i < sizeof digest.bytes; i++)
        (void)snprintf(hex + 2 * i, 3, "%02x", digest.bytes[i]);
    return hex;
}

static void set_stage(struct evd_recovery *run, json_t *stage) {
    run->stage = stage;
    run->form_id = json_string_value(json_object_get(stage, "formId"));
    run->profile_id = json_string_value(json_object_get(stage, "profileId"));
}

struct evd_text evd_recovery_export(struct evd_recovery *run, enum evd_recovery_file file) {
    bool is_answers = file == EVD_RECOVERY_ANSWERS;
    /* An import removes the spreadsheet escapes, and a load does not. */
    if (file == EVD_RECOVERY_REFERENCES)
        return evd_recovery_download(run, EVD_CTL_PATH_EXPORT_REFERENCES_CSV, "?spreadsheet=safe");
    if ((is_answers ? run->form_id : run->profile_id) == NULL) return EVD_TEXT("");
    if (is_answers) return evd_recovery_download(run, EVD_CTL_PATH_EXPORT_ANSWERS_CSV, "?spreadsheet=raw&idsOnly=true");
    return evd_recovery_download(run, EVD_CTL_PATH_EXPORT_DECISIONS, "?spreadsheet=raw&idsOnly=true");
}

static void write_file(struct evd_recovery *run, const char *name, struct evd_text content) {
    struct evd_ctl_output output;
    if (run->status == EVD_CTL_DONE) run->status = evd_ctl_output_open(run->ctl, path_of(run->ctl, name), &output);
    if (run->status != EVD_CTL_DONE) return;
    bool is_written = output.sink.take(output.sink.self, content.bytes, content.size_bytes);
    run->status = evd_ctl_output_close(&output, is_written ? EVD_CTL_DONE : EVD_CTL_FAILED);
}

static bool is_reviewer(struct evd_recovery *run) {
    json_t *roles =
        json_object_get(evd_recovery_request(run, EVD_CTL_PATH_GET_PROJECT, NULL, "", EVD_TEXT("")), "roles");
    for (size_t i = 0; i < json_array_size(roles); i++) {
        const char *role = json_string_value(json_array_get(roles, i));
        if (role != NULL && strcmp(role, "reviewer") == 0) return true;
    }
    return false;
}

static enum evd_ctl_exit write_directory(struct evd_ctl *ctl) {
    struct evd_recovery run = {.ctl = ctl};
    set_stage(&run, evd_recovery_request(&run, EVD_CTL_PATH_GET_STAGE, evd_ctl_id(ctl, EVD_CTL_OPTION_FROM_STAGE), "",
                                         EVD_TEXT("")));
    if (json_is_string(json_object_get(run.stage, "profileId")) && is_reviewer(&run))
        return EVD_CTL_FAIL(ctl,
                            "Pending votes are hidden from reviewers. Give up the reviewer role in the copy first.");
    for (enum evd_recovery_file i = 0; i < EVD_RECOVERY_FILES; i++)
        run.files[i] = evd_recovery_export(&run, i);
    if (run.status != EVD_CTL_DONE) return run.status;
    if (mkdir(ctl->operands[0], 0700) != 0)
        return EVD_CTL_FAIL(ctl, "%s: %s.", ctl->operands[0], strerrordesc_np(errno));
    json_t *manifest =
        evd_recovery_own(&run, json_pack("{s:s, s:s, s:O, s:{}}", "format", FORMAT, "projectId",
                                         evd_ctl_id(ctl, EVD_CTL_OPTION_PROJECT), "stage", run.stage, "sha256"));
    for (size_t i = 0; i < EVD_RECOVERY_FILES; i++) {
        write_file(&run, names[i], run.files[i]);
        (void)json_object_set_new(json_object_get(manifest, "sha256"), names[i],
                                  json_string(digest_of(ctl, run.files[i])));
    }
    char *text = json_dumps(manifest, JSON_INDENT(2));
    if (text == NULL) evd_arena_exhausted(&ctl->arena);
    write_file(&run, "manifest.json", evd_text_from(text));
    free(text);
    return run.status;
}

const struct evd_ctl_verb evd_ctl_verb_recovery_export = {
    EVD_CTL_PROJECT_VERB("recovery export", "DIRECTORY", DIRECTORY, 1, EVD_CTL_ASKING, EVD_CTL_TAKES(FROM_STAGE)),
    .summary = "Export a stage's work from a restored copy, for `recovery apply`.",
    .details = "Creates DIRECTORY with the studies, votes, completed sessions and a manifest.",
    .run = write_directory,
};

void evd_recovery_read(struct evd_recovery *run) {
    struct evd_ctl *ctl = run->ctl;
    struct evd_text text;
    run->status = evd_ctl_file_read_json(ctl, path_of(ctl, "manifest.json"), EVD_MIB, &text);
    if (run->status != EVD_CTL_DONE) return;
    json_t *manifest = evd_recovery_own(run, json_loadb(text.bytes, text.size_bytes, 0, NULL));
    set_stage(run, json_object_get(manifest, "stage"));
    run->name = evd_text_print(&ctl->arena, "Recovery %.12s", digest_of(ctl, text)).bytes;
    if (!evd_recovery_is(manifest, "format", FORMAT) || run->stage == NULL)
        run->status = EVD_CTL_FAIL(ctl, "manifest.json was not written by `recovery export`.");
    else if (!evd_recovery_is(manifest, "projectId", evd_ctl_id(ctl, EVD_CTL_OPTION_PROJECT)))
        run->status = EVD_CTL_FAIL(ctl, "The export is of another project: %s.", evd_ctl_member(manifest, "projectId"));
    for (size_t i = 0; i < EVD_RECOVERY_FILES && run->status == EVD_CTL_DONE; i++) {
        const char *path = path_of(ctl, names[i]);
        struct stat file;
        run->status = evd_ctl_file_read(ctl, path, stat(path, &file) == 0 ? (size_t)file.st_size : 0, &run->files[i]);
        if (run->status == EVD_CTL_DONE &&
            !evd_recovery_is(json_object_get(manifest, "sha256"), names[i], digest_of(ctl, run->files[i])))
            run->status = EVD_CTL_FAIL(ctl, "%s does not match its digest in the manifest. Export again.", path);
    }
}
