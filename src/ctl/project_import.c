/* Making a project from a sheet of results or a RevMan file, and reading the report on that later. */
#include "body.h"
#include "definition.h"
#include "evidenced/base/array.h"
#include "file.h"
#include "recipes.h"

#include "evidenced/base/buffer.h"

#include <unistd.h>

enum { IMPORTING_SECONDS = 900, SHOWN_OPTIONS = 12 };

/* `answers` is JSON, or NULL if they go before the file. */
static struct evd_text query_of(struct evd_ctl *ctl, const char *answers) {
    const char *path = ctl->operands[0], *slash = strrchr(path, '/'), *name = evd_ctl_value(ctl, EVD_CTL_OPTION_NAME);
    const char *encoding = evd_ctl_value(ctl, EVD_CTL_OPTION_ENCODING);
    const struct evd_text file_name = evd_text_from(slash == NULL ? path : slash + 1);
    struct evd_buffer query;
    evd_buffer_init(&query, &ctl->arena, 256);
    if (answers != NULL) evd_ctl_query(&query, "answers", evd_text_from(answers));
    if (encoding != NULL) evd_ctl_query(&query, "encoding", evd_text_from(encoding));
    if (name != NULL) evd_ctl_query(&query, "name", evd_text_from(name));
    if (strcmp(path, "-") != 0 && evd_text_is_utf8(file_name)) evd_ctl_query(&query, "fileName", file_name);
    return evd_buffer_text(&query);
}

/* Puts the answers in the query, or else before the call's file. */
static enum evd_ctl_exit place_answers(struct evd_ctl *ctl, struct evd_ctl_call *call, struct evd_text *ret_query) {
    json_t *answers = evd_ctl_answers_new(ctl);
    char *json = answers == NULL ? NULL : json_dumps(answers, JSON_COMPACT);
    json_decref(answers);
    if (json == NULL) return evd_ctl_misuse(ctl, "--answer takes ID=VALUE, as in --answer control=Placebo.");
    const struct evd_text query = query_of(ctl, json);
    const char *path = evd_ctl_call_of(ctl, EVD_CTL_PATH_PREVIEW_PROJECT_IMPORT, NULL, NULL).path;
    free(json);
    const bool needs_line =
        evd_ctl_needs_import_line(ctl, evd_text_print(&ctl->arena, "%s" EVD_TEXT_FMT, path, EVD_TEXT_ARG(query)));
    *ret_query = needs_line ? query_of(ctl, NULL) : query;
    return needs_line ? evd_ctl_import_line_add(ctl, call) : EVD_CTL_DONE;
}

static void print(struct evd_text line) {
    evd_ctl_put(stdout, line, false);
    evd_ctl_print_line("");
}

static long long number(const json_t *object, const char *name) {
    return json_integer_value(json_object_get(object, name));
}

static void show_table(struct evd_ctl *ctl, const json_t *rows, const struct evd_ctl_column *columns, size_t count) {
    if (json_array_size(rows) > 0) evd_ctl_print_line("");
    evd_ctl_show_table(ctl, rows, columns, count);
}

static void show_sheets(struct evd_ctl *ctl, const json_t *tables) {
    static const struct evd_ctl_column columns[] = {
        {"COLUMN", "heading"}, {"READ AS", "meaning"}, {"TO CHANGE, ANSWER", "questionId"}};
    for (size_t i = 0; i < json_array_size(tables); i++) {
        const json_t *table = json_array_get(tables, i);
        const char *name = evd_ctl_member(table, "name");
        evd_ctl_print_line("");
        print(evd_text_print(&ctl->arena, "%s%s%s (%lld rows)", name, name[0] == '\0' ? "" : ": ",
                             evd_ctl_member(table, "layout"), number(table, "rowCount")));
        evd_ctl_show_table(ctl, json_object_get(table, "columns"), columns, EVD_COUNT_OF(columns));
    }
}

static json_t *interval_text(struct evd_ctl *ctl, const json_t *total) {
    if (total == NULL) return NULL;
    return json_string(evd_text_print(&ctl->arena, "%s (%s to %s)", evd_ctl_member(total, "estimate"),
                                      evd_ctl_member(total, "lower"), evd_ctl_member(total, "upper"))
                           .bytes);
}

static json_t *total_row(struct evd_ctl *ctl, const json_t *analysis, const json_t *total) {
    json_t *row = json_pack("{s:O*, s:O*, s:O*}", "number", json_object_get(analysis, "number"), "name",
                            json_object_get(analysis, "name"), "measure", json_object_get(analysis, "measure"));
    if (json_is_true(json_object_get(analysis, "ratioOfMeans")))
        (void)json_object_set_new(row, "measure", json_string("Ratio of means"));
    json_t *subgroup = json_object_get(total, "subgroup");
    (void)json_object_set(row, subgroup == NULL ? "studies" : "subgroup",
                          subgroup == NULL ? json_object_get(analysis, "studyCount") : subgroup);
    (void)json_object_set_new(row, "computed", interval_text(ctl, json_object_get(total, "computed")));
    if (!json_is_true(json_object_get(total, "differs"))) return row;
    (void)json_object_set_new(row, "published", interval_text(ctl, json_object_get(total, "published")));
    return row;
}

/* A row for each analysis, and for each subgroup that differs from the file. */
static void show_totals(struct evd_ctl *ctl, const json_t *analyses) {
    static const struct evd_ctl_column columns[] = {
        {"NO.", "number"},      {"ANALYSIS", "name"},  {"SUBGROUP", "subgroup"},     {"STUDIES", "studies"},
        {"MEASURE", "measure"}, {"TOTAL", "computed"}, {"THE FILE HAS", "published"}};
    json_t *rows = json_array();
    for (size_t at = 0; at < json_array_size(analyses); at++) {
        const json_t *analysis = json_array_get(analyses, at), *totals = json_object_get(analysis, "totals");
        const json_t *first = json_array_get(totals, 0);
        (void)json_array_append_new(
            rows, total_row(ctl, analysis, json_object_get(first, "subgroup") == NULL ? first : NULL));
        for (size_t i = 0; i < json_array_size(totals); i++) {
            const json_t *total = json_array_get(totals, i);
            if (json_object_get(total, "subgroup") != NULL && json_is_true(json_object_get(total, "differs")))
                (void)json_array_append_new(rows, total_row(ctl, analysis, total));
        }
    }
    show_table(ctl, rows, columns, EVD_COUNT_OF(columns));
    json_decref(rows);
}

static bool is_set(const json_t *object, const char *name) {
    return json_is_true(json_object_get(object, name));
}

/* "HADS (2), BDI (1)" */
static json_t *values_text(struct evd_ctl *ctl, const json_t *difference) {
    const json_t *values = json_object_get(difference, "values");
    struct evd_buffer out;
    evd_buffer_init(&out, &ctl->arena, 256);
    for (size_t i = 0; i < json_array_size(values); i++) {
        const char *text = evd_ctl_member(json_array_get(values, i), "text");
        evd_buffer_print(&out, "%s%s (%lld)", i > 0 ? ", " : "", text[0] == '\0' ? "empty" : text,
                         number(json_array_get(values, i), "rowCount"));
    }
    if (number(difference, "otherRowCount") > 0)
        evd_buffer_print(&out, ", others (%lld)", number(difference, "otherRowCount"));
    const struct evd_text text = evd_buffer_text(&out);
    return json_stringn(text.bytes, text.size_bytes);
}

static void show_differences(struct evd_ctl *ctl, const json_t *differences) {
    static const struct evd_ctl_column columns[] = {{"OUTCOME", "outcome"},
                                                    {"ITS ROWS DIFFER IN", "heading"},
                                                    {"TO CHANGE, ANSWER", "questionId"},
                                                    {"VALUES (ROWS)", "valuesText"}};
    for (size_t i = 0; i < json_array_size(differences); i++) {
        json_t *difference = json_array_get(differences, i);
        (void)json_object_set_new(difference, "valuesText", values_text(ctl, difference));
    }
    show_table(ctl, differences, columns, EVD_COUNT_OF(columns));
}

static void show_sentences(struct evd_ctl *ctl, const json_t *plots, const json_t *analyses) {
    if (json_array_size(plots) > 0) evd_ctl_print_line("");
    for (size_t i = 0; i < json_array_size(plots); i++)
        print(evd_text_print(&ctl->arena, "%s: %s", evd_ctl_member(json_array_get(analyses, i), "name"),
                             evd_ctl_member(json_array_get(plots, i), "sentence")));
}

static void show_arms(struct evd_ctl *ctl, const json_t *questions) {
    static const struct evd_ctl_column columns[] = {{"TO GROUP ARMS, ANSWER", "id"}, {"NOW", "answer"}};
    json_t *rows = json_array();
    for (size_t i = 0; i < json_array_size(questions); i++)
        if (strcmp(evd_ctl_member(json_array_get(questions, i), "topic"), "arm") == 0)
            (void)json_array_append(rows, json_array_get(questions, i));
    show_table(ctl, rows, columns, EVD_COUNT_OF(columns));
    json_decref(rows);
}

/* Of a preview, or of the details that a project keeps. */
static void show_report(struct evd_ctl *ctl, const json_t *report) {
    static const struct evd_ctl_column columns[] = {{"NOT TAKEN", "where"}, {"WHY", "reason"}};
    const json_t *counts = json_object_get(report, "counts"), *omissions = json_object_get(report, "notTaken");
    print(evd_text_print(
        &ctl->arena, "Studies: %lld included, %lld excluded, %lld awaiting classification, %lld ongoing.",
        number(counts, "included"), number(counts, "excluded"), number(counts, "awaiting"), number(counts, "ongoing")));
    print(evd_text_print(&ctl->arena, "Results: %lld. Judgements of bias: %lld. Analyses: %lld.",
                         number(counts, "results"), number(counts, "judgements"), number(counts, "analyses")));
    if (number(report, "totalsCompared") > 0)
        print(evd_text_print(&ctl->arena, "Totals: %lld compared with the file's, %lld differ.",
                             number(report, "totalsCompared"), number(report, "totalsDiffering")));
    show_sheets(ctl, json_object_get(report, "tables"));
    evd_ctl_recipes_show(ctl, report);
    show_arms(ctl, json_object_get(report, "questions"));
    show_totals(ctl, json_object_get(report, "analyses"));
    show_sentences(ctl, json_object_get(report, "plots"), json_object_get(report, "analyses"));
    show_differences(ctl, json_object_get(report, "differences"));
    show_table(ctl, omissions, columns, EVD_COUNT_OF(columns));
    const long long unlisted = number(report, "notTakenCount") - (long long)json_array_size(omissions);
    if (unlisted > 0) print(evd_text_print(&ctl->arena, "%lld more are not taken.", unlisted));
}

/* Quoted for a shell, because a file's words are in it. */
static const char *answer_option(struct evd_ctl *ctl, const json_t *question, const char *value) {
    struct evd_buffer out;
    evd_buffer_init(&out, &ctl->arena, 128);
    for (const char *at = evd_text_print(&ctl->arena, "%s=%s", evd_ctl_member(question, "id"), value).bytes;
         *at != '\0'; at++)
        evd_buffer_add_text(&out, *at == '\'' ? EVD_TEXT("'\\''") : (struct evd_text){at, 1});
    return evd_text_print(&ctl->arena, "--answer '" EVD_TEXT_FMT "'", EVD_TEXT_ARG(evd_buffer_text(&out))).bytes;
}

static void explain_question(struct evd_ctl *ctl, const json_t *question) {
    const json_t *options = json_object_get(question, "options");
    const char *proposal = evd_ctl_member(question, "proposal"),
               *assumed = is_set(question, "doubt") ? evd_ctl_member(question, "answer") : "";
    evd_ctl_complain(ctl, "%s", evd_ctl_member(question, "text"));
    if (json_array_size(options) == 0) evd_ctl_add(ctl, "%s", answer_option(ctl, question, "TEXT"));
    for (size_t i = 0; i < json_array_size(options); i++) {
        const char *value = evd_ctl_member(json_array_get(options, i), "value"),
                   *label = evd_ctl_member(json_array_get(options, i), "label");
        const bool is_proposed = strcmp(value, proposal) == 0, is_assumed = strcmp(value, assumed) == 0;
        if (i >= SHOWN_OPTIONS && !is_proposed && !is_assumed) continue;
        evd_ctl_add(ctl, "%s%s%s%s%s", answer_option(ctl, question, value), strcmp(value, label) == 0 ? "" : "  ",
                    strcmp(value, label) == 0 ? "" : label, is_proposed ? " (proposed)" : "",
                    is_assumed ? " (shown above)" : "");
    }
    if (json_array_size(options) > SHOWN_OPTIONS) evd_ctl_add(ctl, "--dry-run --json lists the other choices.");
}

static void offer_proposals(struct evd_ctl *ctl, const json_t *questions) {
    struct evd_buffer out;
    evd_buffer_init(&out, &ctl->arena, 256);
    for (size_t i = 0; i < json_array_size(questions); i++) {
        const char *proposal = evd_ctl_member(json_array_get(questions, i), "proposal");
        if (proposal[0] != '\0')
            evd_buffer_print(&out, " %s", answer_option(ctl, json_array_get(questions, i), proposal));
    }
    if (out.size_bytes > 0)
        evd_ctl_complain(ctl, "To confirm the proposals, add" EVD_TEXT_FMT, EVD_TEXT_ARG(evd_buffer_text(&out)));
}

/* Returns whether any is open. */
static bool explain_questions(struct evd_ctl *ctl, const json_t *questions) {
    bool is_any = false;
    (void)evd_ctl_flush(ctl);
    for (size_t i = 0; i < json_array_size(questions); i++) {
        const json_t *question = json_array_get(questions, i);
        if (!is_set(question, "open")) continue;
        explain_question(ctl, question);
        is_any = true;
    }
    offer_proposals(ctl, questions);
    return is_any;
}

/* Refused unless the file is ready. */
static enum evd_ctl_exit explain_preview(struct evd_ctl *ctl, const json_t *report) {
    const bool has_questions = explain_questions(ctl, json_object_get(report, "questions"));
    if (!is_set(report, "ready")) {
        const char *obstacle = evd_ctl_member(report, "obstacle");
        evd_ctl_complain(ctl, "Nothing was imported. %s%s%s", obstacle, has_questions && obstacle[0] != '\0' ? " " : "",
                         has_questions ? "Run it again with the answers." : "");
        return EVD_CTL_REFUSED;
    }
    if (number(report, "doubtCount") > 0)
        evd_ctl_complain(ctl, "Without these answers the analyses are unconfirmed. `project report` lists the doubts "
                              "later, and `project confirm` settles them.");
    return EVD_CTL_DONE;
}

static enum evd_ctl_exit send_file(struct evd_ctl *ctl, enum evd_ctl_path path, struct evd_text query,
                                   const struct evd_ctl_call *file, struct evd_ctl_answer *ret_response) {
    struct evd_ctl_call call = evd_ctl_call_of(ctl, path, NULL, NULL);
    if (path == EVD_CTL_PATH_PREVIEW_PROJECT_IMPORT) call.key = NULL;
    call.path = evd_text_print(&ctl->arena, "%s" EVD_TEXT_FMT, call.path, EVD_TEXT_ARG(query)).bytes;
    call.content_type = file->content_type;
    call.before_file = file->before_file;
    call.silence_s = IMPORTING_SECONDS;
    call.is_file = true;
    call.file = file->file;
    call.file_bytes = file->file_bytes;
    return evd_ctl_ask(ctl, &call, ret_response);
}

/* The import lists first what the preview could not foresee: a version that did not fit. */
static void warn_of_new_omissions(struct evd_ctl *ctl, const json_t *report, long long previewed_count) {
    for (long long i = 0; i < number(report, "notTakenCount") - previewed_count; i++) {
        const json_t *omission = json_array_get(json_object_get(report, "notTaken"), (size_t)i);
        if (omission == NULL) return;
        evd_ctl_complain(ctl, "%s: %s", evd_ctl_member(omission, "where"), evd_ctl_member(omission, "reason"));
    }
}

/* The preview comes first, because only it says how the columns were read and what the choices are. */
static enum evd_ctl_exit preview_and_import(struct evd_ctl *ctl, struct evd_text query,
                                            const struct evd_ctl_call *file) {
    struct evd_ctl_answer response;
    enum evd_ctl_exit status = send_file(ctl, EVD_CTL_PATH_PREVIEW_PROJECT_IMPORT, query, file, &response);
    if (status != EVD_CTL_DONE) return status;
    bool is_ready = json_is_true(json_object_get(response.json, "ready"));
    bool is_last = !is_ready || evd_ctl_has(ctl, EVD_CTL_OPTION_DRY_RUN);
    if (!evd_ctl_has(ctl, EVD_CTL_OPTION_JSON)) {
        print(evd_text_from(evd_ctl_member(response.json, "name")));
        show_report(ctl, response.json);
    }
    if (is_last) (void)evd_ctl_print_json(ctl, &response);
    const json_t *unused = json_object_get(response.json, "unusedAnswers");
    for (size_t i = 0; is_ready && i < json_array_size(unused); i++)
        evd_ctl_complain(ctl, "Nothing asked for the answer to “%s”. Check its id.",
                         json_string_value(json_array_get(unused, i)));
    status = explain_preview(ctl, response.json);
    const long long omission_count = number(response.json, "notTakenCount");
    const enum evd_ctl_exit saved = evd_ctl_recipes_save(ctl, response.json);
    evd_ctl_answer_done(&response);
    if (status == EVD_CTL_DONE) status = saved;
    if (is_last || status != EVD_CTL_DONE) return status;
    status = send_file(ctl, EVD_CTL_PATH_IMPORT_PROJECT, query, file, &response);
    if (status != EVD_CTL_DONE) return status;
    (void)evd_ctl_flush(ctl);
    warn_of_new_omissions(ctl, json_object_get(response.json, "report"), omission_count);
    if (!evd_ctl_print_json(ctl, &response)) {
        evd_ctl_print_line("");
        evd_ctl_print_line(evd_ctl_member(response.json, "id"));
    }
    evd_ctl_answer_done(&response);
    return EVD_CTL_DONE;
}

static enum evd_ctl_exit import_project(struct evd_ctl *ctl) {
    struct evd_text query = {0};
    struct evd_ctl_call file = {.content_type = "application/octet-stream"};
    enum evd_ctl_exit status = place_answers(ctl, &file, &query);
    if (status == EVD_CTL_DONE) status = evd_ctl_file_open(ctl, ctl->operands[0], &file.file, &file.file_bytes);
    if (status != EVD_CTL_DONE) return status;
    status = preview_and_import(ctl, query, &file);
    (void)close(file.file);
    return status;
}

const struct evd_ctl_verb evd_ctl_verb_project_import = {
    .name = "project import",
    .operands = "FILE",
    .operand = EVD_CTL_OPERAND_FILE,
    .least = 1,
    .most = 1,
    .takes = EVD_CTL_CHANGING | EVD_CTL_TAKES(NAME) | EVD_CTL_TAKES(ANSWER) | EVD_CTL_TAKES(RECIPES) |
             EVD_CTL_TAKES(SAVE_RECIPES) | EVD_CTL_TAKES(DRY_RUN) | EVD_CTL_TAKES(ENCODING),
    .summary = "Create a project from a sheet of results or a RevMan file, and print its id last.",
    .details =
        "Reads CSV, TSV, XLSX, RevMan 5 files and RevMan data packages. Prints how the file was read, the totals "
        "of its analyses, and what is not taken. If the file does not say something, such as which arm is the "
        "control, nothing is imported: the exit status is 3, and the questions are listed with the --answer for "
        "each choice. So is a doubt, such as whether -99 is a number. "
        "--answer kind=KIND and --answer subjects=SUBJECTS state the "
        "review's kind of question and who "
        "was studied. To correct which columns make a result, write the recipes with --dry-run --save-recipes, edit "
        "them, and give them with --recipes.",
    .example = "evidencectl project import results.xlsx --answer control=Placebo --answer direction=lower",
    .run = import_project,
};

static void show_stored(struct evd_ctl *ctl, const json_t *view) {
    static const struct evd_ctl_column readings[] = {{"QUESTION", "text"}, {"ANSWER", "answer"}, {"SOURCE", "source"}};
    static const struct evd_ctl_column doubts[] = {
        {"DOUBT", "id"},        {"OUTCOME", "outcome"},   {"CONFIRMED", "confirmedAt"},
        {"ASSUMED", "assumed"}, {"PROPOSED", "proposed"}, {"QUESTION", "text"}};
    const json_t *origin = json_object_get(view, "origin"), *details = json_object_get(view, "details");
    const char *name = evd_ctl_member(origin, "fileName");
    if (origin == NULL) {
        evd_ctl_print_line("This project was not made from a file.");
        return;
    }
    print(evd_text_print(&ctl->arena, "Imported from %s at %s.", name[0] == '\0' ? "a file" : name,
                         evd_ctl_member(origin, "importedAt")));
    if (details == NULL)
        evd_ctl_print_line("Its report was not kept, because an earlier release imported it.");
    else
        show_report(ctl, details);
    show_table(ctl, json_object_get(details, "readings"), readings, EVD_COUNT_OF(readings));
    show_table(ctl, json_object_get(view, "doubts"), doubts, EVD_COUNT_OF(doubts));
}

/* The latest load into --stage. Without that option the import, or else the latest load. NULL: none. */
static const json_t *chosen_recipes(struct evd_ctl *ctl, const json_t *view) {
    const json_t *loads = json_object_get(view, "loads");
    if (!evd_ctl_has(ctl, EVD_CTL_OPTION_STAGE_ID))
        return json_object_get(view, "recipes") != NULL ? view : json_array_get(loads, 0);
    for (size_t i = 0; i < json_array_size(loads); i++)
        if (strcmp(evd_ctl_member(json_array_get(loads, i), "stageId"), evd_ctl_id(ctl, EVD_CTL_OPTION_STAGE_ID)) == 0)
            return json_array_get(loads, i);
    return NULL;
}

static enum evd_ctl_exit show_import_report(struct evd_ctl *ctl) {
    const struct evd_ctl_call call = evd_ctl_call_of(ctl, EVD_CTL_PATH_GET_IMPORT_REPORT, NULL, NULL);
    struct evd_ctl_answer response;
    const enum evd_ctl_exit status = evd_ctl_ask(ctl, &call, &response);
    if (status != EVD_CTL_DONE) return status;
    if (!evd_ctl_print_json(ctl, &response)) show_stored(ctl, response.json);
    const enum evd_ctl_exit saved = evd_ctl_recipes_save(ctl, chosen_recipes(ctl, response.json));
    evd_ctl_answer_done(&response);
    return saved;
}

const struct evd_ctl_verb evd_ctl_verb_project_report = {
    EVD_CTL_PROJECT_VERB("project report", "", TEXT, 0,
                         EVD_CTL_READING | EVD_CTL_TAKES(SAVE_RECIPES) | EVD_CTL_TAKES(STAGE_ID), 0),
    .summary = "Show how the project's file was read: the answers, the doubts, and what was not taken.",
    .details = "The option --save-recipes writes the recipes of the import, or else of the latest load. With --stage "
               "it writes "
               "those of the latest load into that stage.",
    .run = show_import_report,
};

static enum evd_ctl_exit confirm_doubt(struct evd_ctl *ctl) {
    const struct evd_ctl_call call = evd_ctl_call_of(ctl, EVD_CTL_PATH_CONFIRM_IMPORT_DOUBTS, NULL, NULL);
    struct evd_ctl_answer response;
    const enum evd_ctl_exit status = evd_ctl_send(ctl, &call, json_pack("{s:[s]}", "ids", ctl->operands[0]), &response);
    if (status != EVD_CTL_DONE) return status;
    (void)evd_ctl_print_json(ctl, &response);
    evd_ctl_answer_done(&response);
    return EVD_CTL_DONE;
}

const struct evd_ctl_verb evd_ctl_verb_project_confirm = {
    EVD_CTL_PROJECT_VERB("project confirm", "DOUBT", TEXT, 1, EVD_CTL_CHANGING, 0),
    .summary = "Confirm a reading that the import of the project assumed.",
    .details = "DOUBT is an id that `project report` prints, such as doubt1. No number changes. If the reading was "
               "wrong, correct the data or the analysis first, or import the file again with the answer.",
    .run = confirm_doubt,
};
