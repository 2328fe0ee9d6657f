/* Bulk study updates. */
#include "bulk.h"

#include "body.h"
#include "evidenced/base/array.h"
#include "file.h"
#include "operation.h"
#include "recipes.h"

#include "evidenced/base/buffer.h"

#include <unistd.h>

enum { STAGING_SECONDS = 900, SHOWN_VALUE_BYTES = 60, CONTEXT_BYTES = 20, SHOWN_DOUBTS = 50 };

static void show_candidates(struct evd_ctl *ctl, const json_t *problem) {
    const json_t *ids = json_object_get(problem, "candidateIds");
    const char *row = evd_ctl_cell(ctl, problem, "row").bytes;
    if (json_array_size(ids) == 0) return;
    evd_ctl_print_line("");
    evd_ctl_print_line(evd_text_print(&ctl->arena, "Row %s: %s", row, evd_ctl_cell(ctl, problem, "title").bytes).bytes);
    for (size_t i = 0; i < json_array_size(ids); i++) {
        const char *id = json_string_value(json_array_get(ids, i));
        evd_uuid parsed;
        if (!evd_uuid_parse(evd_text_from(id), &parsed)) return;
        const struct evd_ctl_call call = evd_ctl_call_of(ctl, EVD_CTL_PATH_GET_STUDY, id, NULL);
        struct evd_ctl_answer study;
        if (evd_ctl_ask(ctl, &call, &study) != EVD_CTL_DONE) return;
        evd_ctl_print_line(evd_text_print(&ctl->arena, "  --pick %s=%s  %s  %s", row, id,
                                          evd_ctl_cell(ctl, study.json, "year").bytes,
                                          evd_ctl_cell(ctl, study.json, "title").bytes)
                               .bytes);
        evd_ctl_answer_done(&study);
    }
}

static void show_lines(struct evd_ctl *ctl, const json_t *lines) {
    static const struct evd_ctl_column columns[] = {{"ROW", "row"},
                                                    {"STUDY", "studyId"},
                                                    {"RESULT", "result"},
                                                    {"COLUMN", "column|field"},
                                                    {"CUSTOM ID", "customId"},
                                                    {"STAGE", "stageId"},
                                                    {"REVIEWER", "reviewerId"},
                                                    {"OLD", "old"},
                                                    {"NEW", "new"},
                                                    {"OVERWRITES A CORRECTION", "overwritesCorrection"},
                                                    {"CANDIDATES", "candidateIds"},
                                                    {"HELD BY", "heldBy|lockedBy"},
                                                    {"WHY", "message"},
                                                    {"ADVICE", "advice"}};
    if (json_array_size(lines) > 0) (void)fputc('\n', stdout);
    evd_ctl_show_table(ctl, lines, columns, EVD_COUNT_OF(columns));
    for (size_t i = 0; i < json_array_size(lines) && i < SHOWN_DOUBTS; i++)
        show_candidates(ctl, json_array_get(lines, i));
}

void evd_ctl_show_decision_counts(struct evd_ctl *ctl, const json_t *report) {
    static const struct evd_ctl_column columns[] = {{"REVIEWER", "reviewerId"},
                                                    {"INCLUDES", "includes"},
                                                    {"EXCLUDES", "excludes"},
                                                    {"MAYBES AMONG INCLUDES", "maybes"}};
    const json_t *counts = json_object_get(report, "reviewers");
    if (json_array_size(counts) > 0) (void)fputc('\n', stdout);
    evd_ctl_show_table(ctl, counts, columns, EVD_COUNT_OF(columns));
}

/* A long value is shown from just before its first difference. */
static json_t *excerpt(const char *value, const char *other) {
    size_t same = 0;
    if (strlen(value) <= SHOWN_VALUE_BYTES) return json_string(value[0] == '\0' ? "(none)" : value);
    while (value[same] != '\0' && value[same] == other[same])
        same++;
    size_t start = same > CONTEXT_BYTES ? evd_text_cut(evd_text_from(value), same - CONTEXT_BYTES).size_bytes : 0;
    struct evd_text shown = evd_text_cut(evd_text_from(value + start), SHOWN_VALUE_BYTES);
    return json_sprintf("%s" EVD_TEXT_FMT "%s", start > 0 ? "..." : "", EVD_TEXT_ARG(shown),
                        value[start + shown.size_bytes] != '\0' ? "..." : "");
}

static json_t *add_line(json_t *lines, json_t *row, json_t *detail) {
    json_t *line = json_copy(row);
    (void)json_object_update(line, detail);
    return json_array_append_new(lines, line) == 0 ? line : NULL;
}

static enum evd_ctl_exit show_rows(struct evd_ctl *ctl, const char *id) {
    json_t *rows = NULL;
    enum evd_ctl_exit status = evd_ctl_ask_all(ctl, EVD_CTL_PATH_LIST_BULK_UPDATE_ROWS, id, &rows);
    if (status != EVD_CTL_DONE) return status;
    json_t *edits = json_array(), *problems = json_array();
    for (size_t i = 0; i < json_array_size(rows); i++) {
        json_t *row = json_array_get(rows, i), *changes = json_object_get(row, "changes");
        if (json_object_get(row, "problem") != NULL) (void)add_line(problems, row, json_object_get(row, "problem"));
        for (size_t at = 0; at < json_array_size(changes); at++) {
            json_t *change = json_array_get(changes, at), *line = add_line(edits, row, change);
            const char *before = evd_ctl_member(change, "old"), *after = evd_ctl_member(change, "new");
            (void)json_object_set_new(line, "old", excerpt(before, after));
            (void)json_object_set_new(line, "new", excerpt(after, before));
        }
    }
    show_lines(ctl, edits);
    show_lines(ctl, problems);
    json_decref(edits);
    json_decref(problems);
    json_decref(rows);
    return EVD_CTL_DONE;
}

static enum evd_ctl_exit exit_of(struct evd_ctl *ctl, const json_t *operation, const json_t *summary) {
    if (json_integer_value(json_object_get(summary, "quarantined")) > 0 &&
        json_object_get(summary, "releasedAt") == NULL)
        return EVD_CTL_FAIL(
            ctl,
            "The update is quarantined and its studies stay locked. See `evidencectl bulk-update release --help`.");
    if (strcmp(evd_ctl_member(operation, "status"), "refused") != 0) return EVD_CTL_DONE;
    evd_ctl_complain(ctl, "The update was not applied. %s", evd_ctl_member(summary, "message"));
    return EVD_CTL_REFUSED;
}

static void show_weak_matches(struct evd_ctl *ctl, const json_t *summary) {
    static const struct evd_ctl_column columns[] = {
        {"ROW", "row"}, {"CITED AS", "citedAs"}, {"STUDY", "studyId"}, {"TITLE", "title"}};
    const json_t *matches = json_object_get(summary, "weakMatches");
    if (json_array_size(matches) == 0) return;
    if (!evd_ctl_has(ctl, EVD_CTL_OPTION_JSON)) {
        evd_ctl_print_line("");
        evd_ctl_show_table(ctl, matches, columns, EVD_COUNT_OF(columns));
    }
    evd_ctl_complain(ctl,
                     "Warning: check the rows that may have found a namesake of their study (%zu of %s listed). "
                     "If one means another study, undo any load of this file, then add the row's title or DOI, or give "
                     "--pick ROW=skip.",
                     json_array_size(matches), evd_ctl_cell(ctl, summary, "weaklyMatched").bytes);
}

/* Closes the response. */
static enum evd_ctl_exit report(struct evd_ctl *ctl, struct evd_ctl_answer *response, bool all_rows) {
    static const char *const hidden[] = {
        "kind",        "skipRefused", "counts",   "result",         "requestedBy",      "refusals",
        "busyStudies", "message",     "deadline", "lastAppliedRow", "firstRestoredRow", "reviewers",
        "omissions",   "weakMatches", NULL};
    static const struct evd_ctl_column omissions[] = {
        {"NOT TAKEN", "what"}, {"COUNT", "count"}, {"FIRST ROW", "firstRow"}};
    json_t *summary = json_object_get(json_object_get(response->json, "result"), "bulkUpdate");
    if (!evd_ctl_print_json(ctl, response)) {
        (void)json_object_update(response->json, summary);
        evd_ctl_show_object(ctl, response->json, hidden);
        evd_ctl_show_decision_counts(ctl, summary);
        const json_t *omitted = json_object_get(summary, "omissions");
        if (json_array_size(omitted) > 0) (void)fputc('\n', stdout);
        evd_ctl_show_table(ctl, omitted, omissions, EVD_COUNT_OF(omissions));
        if (!all_rows) show_lines(ctl, json_object_get(summary, "refusals"));
        if (!all_rows) show_lines(ctl, json_object_get(summary, "busyStudies"));
    }
    enum evd_ctl_exit status = all_rows ? show_rows(ctl, evd_ctl_member(response->json, "id")) : EVD_CTL_DONE;
    show_weak_matches(ctl, summary);
    if (json_integer_value(json_object_get(summary, "overwrittenCorrections")) > 0)
        evd_ctl_complain(ctl, "Warning: the file overwrites values that were corrected after the import. If it was "
                              "exported before those corrections, it reverts them.");
    if (status == EVD_CTL_DONE) status = exit_of(ctl, response->json, summary);
    evd_ctl_answer_done(response);
    return status;
}

static struct evd_text address_of(struct evd_ctl *ctl, const char *route, bool has_answers) {
    static const enum evd_ctl_option passed[] = {EVD_CTL_OPTION_DELIMITER, EVD_CTL_OPTION_ENCODING,
                                                 EVD_CTL_OPTION_SHEET,     EVD_CTL_OPTION_REVIEWER,
                                                 EVD_CTL_OPTION_DECISION,  EVD_CTL_OPTION_SOURCE};
    static const enum evd_ctl_option repeated[] = {EVD_CTL_OPTION_MAP,    EVD_CTL_OPTION_COLUMN, EVD_CTL_OPTION_MEMBER,
                                                   EVD_CTL_OPTION_CODING, EVD_CTL_OPTION_PICK,   EVD_CTL_OPTION_ANSWER};
    struct evd_buffer path;
    evd_buffer_init(&path, &ctl->arena, 0);
    evd_buffer_add_text(&path, evd_text_from(route));
    if (evd_ctl_has(ctl, EVD_CTL_OPTION_DRY_RUN)) evd_ctl_query(&path, "dryRun", EVD_TEXT("true"));
    if (evd_ctl_has(ctl, EVD_CTL_OPTION_HEADER_ROW))
        evd_ctl_query(&path, "headerRow", evd_text_from(evd_ctl_value(ctl, EVD_CTL_OPTION_HEADER_ROW)));
    for (size_t i = 0; i < EVD_COUNT_OF(passed); i++)
        if (evd_ctl_has(ctl, passed[i]))
            evd_ctl_query(&path, evd_ctl_options[passed[i]].name, evd_text_from(evd_ctl_value(ctl, passed[i])));
    for (size_t i = 0; i < EVD_COUNT_OF(repeated); i++) {
        if (repeated[i] == EVD_CTL_OPTION_ANSWER && !has_answers) continue;
        for (size_t at = 0; evd_ctl_value_at(ctl, repeated[i], at) != NULL; at++)
            evd_ctl_query(&path, evd_ctl_options[repeated[i]].name,
                          evd_text_from(evd_ctl_value_at(ctl, repeated[i], at)));
    }
    return evd_text_copy(&ctl->arena, evd_buffer_text(&path));
}

enum evd_ctl_exit evd_ctl_bulk_add_options(struct evd_ctl *ctl, struct evd_ctl_call *call) {
    const struct evd_text address = address_of(ctl, call->path, true);
    const bool needs_line = evd_ctl_needs_import_line(ctl, address);
    call->path = needs_line ? address_of(ctl, call->path, false).bytes : address.bytes;
    return needs_line ? evd_ctl_import_line_add(ctl, call) : EVD_CTL_DONE;
}

enum evd_ctl_exit evd_ctl_bulk_run(struct evd_ctl *ctl, struct evd_ctl_call call) {
    const bool is_dry = evd_ctl_has(ctl, EVD_CTL_OPTION_DRY_RUN);
    struct evd_ctl_answer response;
    enum evd_ctl_exit status = evd_ctl_bulk_add_options(ctl, &call);
    if (status == EVD_CTL_DONE) status = evd_ctl_operation_run(ctl, &call, is_dry ? "Checking" : "Updating", &response);
    if (status == EVD_CTL_DONE && strcmp(evd_ctl_member(response.json, "kind"), "import") == 0)
        return evd_ctl_operation_tell(ctl, &response, false);
    return status == EVD_CTL_DONE ? report(ctl, &response, is_dry && !evd_ctl_has(ctl, EVD_CTL_OPTION_JSON)) : status;
}

enum evd_ctl_exit evd_ctl_bulk_open(struct evd_ctl *ctl, struct evd_ctl_call *call) {
    call->content_type = "application/octet-stream";
    call->silence_s = STAGING_SECONDS;
    call->is_file = true;
    return evd_ctl_file_open(ctl, ctl->operands[0], &call->file, &call->file_bytes);
}

static enum evd_ctl_exit update(struct evd_ctl *ctl) {
    struct evd_ctl_call call = evd_ctl_call_of(ctl, EVD_CTL_PATH_CREATE_BULK_UPDATE, NULL, NULL);
    enum evd_ctl_exit status = evd_ctl_bulk_open(ctl, &call);
    if (status != EVD_CTL_DONE) return status;
    status = evd_ctl_bulk_run(ctl, call);
    (void)close(call.file);
    return status;
}

const struct evd_ctl_verb evd_ctl_verb_bulk_update = {
    .name = "bulk-update",
    .operands = "FILE",
    .operand = EVD_CTL_OPERAND_FILE,
    .least = 1,
    .most = 1,
    .takes = EVD_CTL_CHANGING | EVD_CTL_TAKES(PROJECT) | EVD_CTL_TAKES(DRY_RUN) | EVD_CTL_TAKES(DELIMITER) |
             EVD_CTL_TAKES(ENCODING) | EVD_CTL_TAKES(SHEET),
    .needs = EVD_CTL_TAKES(PROJECT),
    .summary = "Change many studies from a spreadsheet: all of them, or none.",
    .details =
        "Reads CSV, TSV or XLSX with a studyId column, such as an edited `export references`. An empty cell leaves its "
        "field alone, and <clear> unsets it. With --dry-run it prints each old and new value and changes nothing.",
    .example = "evidencectl bulk-update references.xlsx --dry-run",
    .run = update,
};

#define OPERATION_VERB(word, options)                                                                                  \
    .name = "bulk-update " word, .operands = "OPERATION", .operand = EVD_CTL_OPERAND_ID, .least = 1, .most = 1,        \
    .takes = (options) | EVD_CTL_TAKES(PROJECT)

static struct evd_ctl_call operation_call(struct evd_ctl *ctl, enum evd_ctl_path path) {
    return evd_ctl_call_of(ctl, path, evd_ctl_canonical_id(ctl, ctl->operands[0]), NULL);
}

static enum evd_ctl_exit show(struct evd_ctl *ctl) {
    struct evd_ctl_call call = operation_call(ctl, EVD_CTL_PATH_GET_OPERATION);
    struct evd_ctl_answer response;
    enum evd_ctl_exit status = evd_ctl_ask(ctl, &call, &response);
    return status == EVD_CTL_DONE ? report(ctl, &response, true) : status;
}

const struct evd_ctl_verb evd_ctl_verb_bulk_show = {
    OPERATION_VERB("show", EVD_CTL_READING),
    .needs = EVD_CTL_TAKES(PROJECT),
    .summary = "Show a bulk update's progress, changes and problems.",
    .run = show,
};

static enum evd_ctl_exit cancel(struct evd_ctl *ctl) {
    struct evd_ctl_call call = operation_call(ctl, EVD_CTL_PATH_CANCEL_OPERATION);
    struct evd_ctl_answer response;
    enum evd_ctl_exit status = evd_ctl_ask(ctl, &call, &response);
    if (status != EVD_CTL_DONE) return status;
    if (!evd_ctl_print_json(ctl, &response)) evd_ctl_print_line("Cancelled. The update is rolling back.");
    evd_ctl_answer_done(&response);
    return EVD_CTL_DONE;
}

const struct evd_ctl_verb evd_ctl_verb_bulk_cancel = {
    OPERATION_VERB("cancel", EVD_CTL_CHANGING),
    .needs = EVD_CTL_TAKES(PROJECT),
    .summary = "Roll back a bulk update that has not committed yet.",
    .run = cancel,
};

static enum evd_ctl_exit undo(struct evd_ctl *ctl) {
    return evd_ctl_bulk_run(ctl, operation_call(ctl, EVD_CTL_PATH_UNDO_BULK_UPDATE));
}

const struct evd_ctl_verb evd_ctl_verb_bulk_undo = {
    OPERATION_VERB("undo", EVD_CTL_CHANGING | EVD_CTL_TAKES(DRY_RUN)),
    .needs = EVD_CTL_TAKES(PROJECT),
    .summary = "Revert a committed bulk update, within 30 days.",
    .details = "Nothing is reverted if the fields or external decisions of any of its studies have changed since.",
    .run = undo,
};

static enum evd_ctl_exit release(struct evd_ctl *ctl) {
    struct evd_ctl_call call = operation_call(ctl, EVD_CTL_PATH_RELEASE_BULK_UPDATE);
    return evd_ctl_make(ctl, &call, json_pack("{s:s}", "reason", evd_ctl_value(ctl, EVD_CTL_OPTION_REASON)), NULL);
}

const struct evd_ctl_verb evd_ctl_verb_bulk_release = {
    OPERATION_VERB("release", EVD_CTL_CHANGING | EVD_CTL_TAKES(REASON)),
    .needs = EVD_CTL_TAKES(PROJECT) | EVD_CTL_TAKES(REASON),
    .summary = "Unlock the studies of a quarantined bulk update.",
    .details = "Studies that were changed outside the service stay as they are; `bulk-update show` lists their old "
               "values. The operation records who released it, when and why.",
    .run = release,
};
