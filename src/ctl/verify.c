/*
 * Verifying: the answer is a stream of lines, findings and at last a summary. Told as it comes, never kept.
 */
#include "verify.h"

#include "ask.h"
#include "evidenced/base/array.h"
#include "progress.h"
#include "say.h"

enum { VERIFY_SILENCE_SECONDS = 600 };

#define LINE_BYTES ((size_t)1024 * 1024)

struct findings {
    struct evd_ctl *ctl;
    struct evd_ctl_progress *progress;
    char *line; /* so far; LINE_BYTES */
    size_t line_bytes;
    json_t *last; /* the newest whole line: the summary, if nothing comes behind it */
    json_int_t count;
    bool is_after_load;
    bool is_for_files; /* only damaged full texts are counted, and they go to standard error */
    bool is_odd;       /* some line was no JSON object, or too long */
};

static void tell_finding(struct findings *findings, const json_t *finding) {
    static const struct {
        const char *before, *member;
    } parts[] = {{"", "check"}, {"", "record"}, {"", "id"}, {"expected ", "expected"}, {"found ", "found"}};
    evd_ctl_progress_clear(findings->progress);
    for (size_t i = 0; i < EVD_COUNT_OF(parts); i++) {
        struct evd_text cell = evd_ctl_cell(findings->ctl, finding, parts[i].member);
        if (cell.size_bytes == 0) continue;
        (void)printf("%s%s", i == 0 ? "" : "  ", parts[i].before);
        evd_ctl_put(stdout, cell, false);
    }
    (void)fputc('\n', stdout);
}

static void tell_damaged_file(struct findings *findings, const json_t *finding) {
    if (strcmp(evd_ctl_member(finding, "record"), "fileContent") != 0) return;
    findings->count++;
    evd_ctl_progress_clear(findings->progress);
    evd_ctl_add(findings->ctl, "A full text is damaged: expected %s, found %s.", evd_ctl_member(finding, "expected"),
                evd_ctl_member(finding, "found"));
}

/* A line is a finding as soon as another comes behind it. */
static void settle_last(struct findings *findings) {
    if (findings->last == NULL) return;
    if (findings->is_for_files) {
        tell_damaged_file(findings, findings->last);
    } else {
        findings->count++;
        if (!evd_ctl_has(findings->ctl, EVD_CTL_OPTION_JSON)) tell_finding(findings, findings->last);
    }
    json_decref(findings->last);
    findings->last = NULL;
}

static void take_line(struct findings *findings) {
    size_t size = findings->line_bytes;
    findings->line_bytes = 0;
    if (size == 0) return;
    settle_last(findings);
    findings->last = json_loadb(findings->line, size, JSON_REJECT_DUPLICATES, NULL);
    findings->is_odd = findings->is_odd || !json_is_object(findings->last);
    if (!evd_ctl_has(findings->ctl, EVD_CTL_OPTION_JSON)) return;
    (void)fwrite(findings->line, 1, size, stdout);
    (void)fputc('\n', stdout);
}

static bool take(void *self, const char *bytes, size_t size_bytes) {
    struct findings *findings = self;
    for (size_t i = 0; i < size_bytes && !findings->is_odd; i++) {
        if (bytes[i] == '\n')
            take_line(findings);
        else if (findings->line_bytes == LINE_BYTES)
            findings->is_odd = true;
        else
            findings->line[findings->line_bytes++] = bytes[i];
    }
    return !findings->is_odd;
}

static enum evd_ctl_exit conclude(struct evd_ctl *ctl, struct findings *findings) {
    const json_t *summary = json_object_get(findings->last, "summary"), *told = json_object_get(summary, "findings");
    if (findings->is_odd || !json_is_integer(told))
        return EVD_CTL_FAIL(ctl, "The verification ended without its summary. Run it again.");
    json_int_t count = json_integer_value(told);
    if (!evd_ctl_has(ctl, EVD_CTL_OPTION_JSON)) {
        if (findings->count > 0) (void)fputc('\n', stdout);
        evd_ctl_show_object(ctl, summary, NULL);
    }
    if (count == 0 && findings->count == 0) return EVD_CTL_DONE;
    const json_int_t overdue = json_integer_value(json_object_get(summary, "overdue"));
    const json_int_t future = json_integer_value(json_object_get(summary, "future"));
    if (future > 0 && count == overdue + future) {
        evd_ctl_complain(
            ctl, "The records are consistent, but some are dated in the future, and cannot be changed until then.");
        evd_ctl_add(ctl, "Check the server's clock. If it is right, wait, or restore the store with `--redate`.");
        return EVD_CTL_FOUND;
    }
    if (count > 0 && count == overdue) {
        if (findings->is_after_load) return EVD_CTL_DONE;
        evd_ctl_complain(ctl, "The records are consistent, but background work is overdue. See the daemon's log.");
        return EVD_CTL_FOUND;
    }
    if (findings->is_after_load) {
        evd_ctl_complain(ctl, "The project is loaded, but its records are inconsistent. Verify the original too.");
        return EVD_CTL_FOUND;
    }
    evd_ctl_complain(ctl, "The stored records are inconsistent; nothing was changed.");
    evd_ctl_add(ctl, "Keep the data directory as it is for analysis.");
    evd_ctl_add(ctl, "Attach damaged full texts again, or use `files upload --repair`. For other damage, restore a "
                     "backup that verifies.");
    return EVD_CTL_FOUND;
}

/* project: NULL for that of --project. The caller releases `findings->last`. */
static enum evd_ctl_exit read_findings(struct evd_ctl *ctl, const char *project, struct findings *findings) {
    const struct evd_ctl_sink sink = {.take = take, .self = findings};
    struct evd_ctl_call call = evd_ctl_call_of(ctl, EVD_CTL_PATH_VERIFY_PROJECT, project, NULL);
    struct evd_ctl_answer answer;
    findings->ctl = ctl;
    findings->line = evd_arena_alloc(&ctl->arena, LINE_BYTES);
    findings->progress = EVD_NEW(&ctl->arena, struct evd_ctl_progress);
    evd_ctl_progress_init(findings->progress, "Verifying", true);
    call.sink = &sink;
    call.progress = findings->progress;
    call.silence_s = VERIFY_SILENCE_SECONDS;
    enum evd_ctl_exit status = evd_ctl_ask(ctl, &call, &answer);
    if (status != EVD_CTL_DONE) return status;
    evd_ctl_answer_done(&answer);
    take_line(findings);
    return EVD_CTL_DONE;
}

/* loaded: NULL for the project of --project. */
static enum evd_ctl_exit verify_project(struct evd_ctl *ctl, const char *loaded) {
    struct findings findings = {.is_after_load = loaded != NULL};
    enum evd_ctl_exit status = read_findings(ctl, loaded, &findings);
    if (status == EVD_CTL_DONE || findings.is_odd) status = conclude(ctl, &findings);
    json_decref(findings.last);
    return status;
}

size_t evd_ctl_report_damaged_files(struct evd_ctl *ctl) {
    struct findings findings = {.is_for_files = true};
    (void)read_findings(ctl, NULL, &findings);
    json_decref(findings.last);
    return (size_t)findings.count;
}

enum evd_ctl_exit evd_ctl_verify_loaded(struct evd_ctl *ctl, const char *project) {
    return verify_project(ctl, project);
}

static enum evd_ctl_exit verify(struct evd_ctl *ctl) {
    return verify_project(ctl, NULL);
}

const struct evd_ctl_verb evd_ctl_verb_verify = {
    .name = "verify",
    .operands = "",
    .takes = EVD_CTL_READING | EVD_CTL_TAKES(PROJECT),
    .needs = EVD_CTL_TAKES(PROJECT),
    .summary = "Check the consistency of a project's records. Changes nothing.",
    .details = "Prints one line per finding, then the record counts. Exits 6 when there is a finding.",
    .run = verify,
};
