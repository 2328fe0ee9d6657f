/* The PRISMA flow and its inputs, the checks before publishing, and agreement between reviewers. */
#include "definition.h"
#include "evidenced/base/array.h"
#include "file.h"

#include "evidenced/base/buffer.h"

#define FLOW_OPTIONS                                                                                                   \
    (EVD_CTL_TAKES(SCREENING) | EVD_CTL_TAKES(ELIGIBILITY) | EVD_CTL_TAKES(PREVIOUS) | EVD_CTL_TAKES(AS_OF))

/* `count`: of which to list the studies, or NULL. */
static struct evd_ctl_call flow_call(struct evd_ctl *ctl, enum evd_ctl_path what, const char *count) {
    static const enum evd_ctl_option options[] = {EVD_CTL_OPTION_SCREENING, EVD_CTL_OPTION_ELIGIBILITY,
                                                  EVD_CTL_OPTION_REPORT, EVD_CTL_OPTION_PART, EVD_CTL_OPTION_PREVIOUS};
    struct evd_ctl_call call = evd_ctl_call_of(ctl, what, NULL, NULL);
    struct evd_buffer path;
    evd_buffer_init(&path, &ctl->arena, 0);
    evd_buffer_add_text(&path, evd_text_from(call.path));
    if (count != NULL) evd_ctl_query(&path, "count", evd_text_from(count));
    for (size_t i = 0; i < EVD_COUNT_OF(options); i++)
        if (evd_ctl_has(ctl, options[i]))
            evd_ctl_query(&path, evd_ctl_options[options[i]].name, evd_text_from(evd_ctl_value(ctl, options[i])));
    if (evd_ctl_has(ctl, EVD_CTL_OPTION_AS_OF))
        evd_ctl_query(&path, "asOf", evd_text_from(evd_ctl_value(ctl, EVD_CTL_OPTION_AS_OF)));
    call.path = evd_text_copy(&ctl->arena, evd_buffer_text(&path)).bytes;
    return call;
}

static enum evd_ctl_exit print(struct evd_ctl *ctl, struct evd_ctl_call call,
                               void (*show)(struct evd_ctl *, json_t *)) {
    struct evd_ctl_answer response;
    enum evd_ctl_exit status = evd_ctl_ask(ctl, &call, &response);
    if (status != EVD_CTL_DONE) return status;
    if (!evd_ctl_print_json(ctl, &response)) show(ctl, response.json);
    evd_ctl_answer_done(&response);
    return EVD_CTL_DONE;
}

static void show_flow(struct evd_ctl *ctl, json_t *view) {
    static const struct evd_ctl_column columns[] = {{"KEY", "key"}, {"N", "n"}, {"LABEL", "label"}};
    const json_t *counts = json_object_get(json_object_get(view, "flow"), "counts");
    json_t *rows = json_array();
    for (size_t i = 0; i < json_array_size(counts); i++) {
        json_t *count = json_array_get(counts, i);
        if (json_integer_value(json_object_get(count, "n")) == 0) continue;
        (void)json_array_append(rows, count);
        (void)json_array_extend(rows, json_object_get(count, "parts"));
    }
    evd_ctl_show_table(ctl, rows, columns, EVD_COUNT_OF(columns));
    json_decref(rows);
    const json_t *warnings = json_object_get(json_object_get(view, "flow"), "warnings");
    for (size_t i = 0; i < json_array_size(warnings); i++)
        if (json_is_string(json_array_get(warnings, i)))
            evd_ctl_complain(ctl, "Warning: %s", json_string_value(json_array_get(warnings, i)));
}

static enum evd_ctl_exit get_flow(struct evd_ctl *ctl) {
    const char *file = evd_ctl_value(ctl, EVD_CTL_OPTION_OUTPUT);
    if (file == NULL) return print(ctl, flow_call(ctl, EVD_CTL_PATH_GET_FLOW, NULL), show_flow);
    const char *extension = strrchr(file, '.');
    enum evd_ctl_path format = EVD_CTL_PATH_GET_FLOW_SVG;
    if (extension == NULL || strchr(extension, '/') != NULL) extension = ".svg";
    if (evd_ctl_has(ctl, EVD_CTL_OPTION_JSON) || strcasecmp(extension, ".json") == 0)
        format = EVD_CTL_PATH_GET_FLOW;
    else if (strcasecmp(extension, ".csv") == 0)
        format = EVD_CTL_PATH_GET_FLOW_CSV;
    else if (strcasecmp(extension, ".svg") != 0)
        return evd_ctl_misuse(ctl, "--output must end in .svg, .csv or .json.");
    struct evd_ctl_call call = flow_call(ctl, format, NULL);
    struct evd_ctl_output output;
    struct evd_ctl_answer response;
    enum evd_ctl_exit status = evd_ctl_output_open(ctl, file, &output);
    if (status != EVD_CTL_DONE) return status;
    call.sink = &output.sink;
    status = evd_ctl_ask(ctl, &call, &response);
    if (status == EVD_CTL_DONE) evd_ctl_answer_done(&response);
    return evd_ctl_output_close(&output, status);
}

const struct evd_ctl_verb evd_ctl_verb_prisma = {
    EVD_CTL_PROJECT_VERB("prisma", "", TEXT, 0,
                         EVD_CTL_READING | FLOW_OPTIONS | EVD_CTL_TAKES(REPORT) | EVD_CTL_TAKES(OUTPUT), 0),
    .summary = "Show the PRISMA 2020 flow, or write its diagram.",
    .details = "The extension of --output selects SVG, CSV or JSON. Without it, the non-zero counts are printed.",
    .example = "evidencectl prisma -o flow.svg",
    .run = get_flow,
};

static enum evd_ctl_exit list_studies(struct evd_ctl *ctl) {
    static const struct evd_ctl_column columns[] = {{"STUDY", "studyId"}, {"RECORDS", "records"}, {"TITLE", "title"}};
    json_t *items = NULL;
    enum evd_ctl_exit status =
        evd_ctl_ask_pages(ctl, flow_call(ctl, EVD_CTL_PATH_LIST_FLOW_STUDIES, ctl->operands[0]), &items);
    if (status == EVD_CTL_DONE) evd_ctl_show_table(ctl, items, columns, EVD_COUNT_OF(columns));
    json_decref(items);
    return status;
}

const struct evd_ctl_verb evd_ctl_verb_prisma_studies = {
    EVD_CTL_PROJECT_VERB("prisma studies", "KEY", TEXT, 1,
                         EVD_CTL_READING | FLOW_OPTIONS | EVD_CTL_TAKES(REPORT) | EVD_CTL_TAKES(PART), 0),
    .summary = "List the studies behind one count of the flow.",
    .example = "evidencectl prisma studies dbr_excluded",
    .run = list_studies,
};

static enum evd_ctl_exit freeze(struct evd_ctl *ctl) {
    struct evd_ctl_call call = flow_call(ctl, EVD_CTL_PATH_FREEZE_FLOW, NULL);
    return evd_ctl_make(ctl, &call, json_pack("{ss}", "name", ctl->operands[0]), NULL);
}

const struct evd_ctl_verb evd_ctl_verb_prisma_freeze = {
    EVD_CTL_PROJECT_VERB("prisma freeze", "NAME", TEXT, 1, EVD_CTL_CHANGING | FLOW_OPTIONS, 0),
    .summary = "Store the flow as an immutable report, and print its id.",
    .run = freeze,
};

static enum evd_ctl_exit list_reports(struct evd_ctl *ctl) {
    static const struct evd_ctl_column columns[] = {
        {"ID", "id"}, {"FROZEN", "frozenAt"}, {"NAME", "name"}, {"DIGEST", "digest"}};
    return evd_ctl_list(ctl, EVD_CTL_PATH_LIST_FLOW_REPORTS, NULL, columns, EVD_COUNT_OF(columns));
}

const struct evd_ctl_verb evd_ctl_verb_prisma_reports = {
    EVD_CTL_PROJECT_VERB("prisma reports", "", TEXT, 0, EVD_CTL_READING, 0),
    .summary = "List the frozen reports.",
    .run = list_reports,
};

static enum evd_ctl_exit record_step(struct evd_ctl *ctl) {
    struct evd_ctl_call call = evd_ctl_call_of(ctl, EVD_CTL_PATH_RECORD_EXTERNAL_STEP, NULL, NULL);
    int64_t count;
    if (!evd_text_to_i64(evd_text_from(ctl->operands[1]), &count))
        return evd_ctl_misuse(ctl, "COUNT must be a whole number.");
    return evd_ctl_make(ctl, &call,
                        json_pack("{ss sI ss* ss* ss* ss*}", "kind", ctl->operands[0], "count", (json_int_t)count,
                                  "sourceType", evd_ctl_value(ctl, EVD_CTL_OPTION_SOURCE_TYPE), "source",
                                  evd_ctl_value(ctl, EVD_CTL_OPTION_SOURCE), "reason",
                                  evd_ctl_value(ctl, EVD_CTL_OPTION_REASON), "supersedes",
                                  evd_ctl_id(ctl, EVD_CTL_OPTION_SUPERSEDES)),
                        NULL);
}

const struct evd_ctl_verb evd_ctl_verb_prisma_record = {
    EVD_CTL_PROJECT_VERB("prisma record", "KIND COUNT", TEXT, 2,
                         EVD_CTL_CHANGING | EVD_CTL_TAKES(SOURCE_TYPE) | EVD_CTL_TAKES(SOURCE) | EVD_CTL_TAKES(REASON) |
                             EVD_CTL_TAKES(SUPERSEDES),
                         0),
    .summary = "Record a step done outside the service, and print its id.",
    .details =
        "KIND is duplicates, automation, removed, screenedOut, notRetrieved or excluded for records that were never "
        "imported; or additionalReports, previousStudies, previousReports, metaAnalysisStudies or metaAnalysisReports.",
    .example = "evidencectl prisma record duplicates 212 --source Embase",
    .run = record_step,
};

static enum evd_ctl_exit list_steps(struct evd_ctl *ctl) {
    static const struct evd_ctl_column columns[] = {{"ID", "id"},
                                                    {"KIND", "kind"},
                                                    {"COUNT", "count"},
                                                    {"TYPE", "sourceType"},
                                                    {"SOURCE", "source"},
                                                    {"REASON", "reason"},
                                                    {"SUPERSEDED BY", "supersededBy"}};
    return evd_ctl_list(ctl, EVD_CTL_PATH_LIST_EXTERNAL_STEPS, NULL, columns, EVD_COUNT_OF(columns));
}

const struct evd_ctl_verb evd_ctl_verb_prisma_steps = {
    EVD_CTL_PROJECT_VERB("prisma steps", "", TEXT, 0, EVD_CTL_READING, 0),
    .summary = "List the steps done outside the service.",
    .run = list_steps,
};

static enum evd_ctl_exit set_source(struct evd_ctl *ctl) {
    const json_int_t base = evd_ctl_base_or(ctl, 0, "the current number above, after a look at `import show`");
    return evd_ctl_post(ctl, EVD_CTL_PATH_SET_IMPORT_SOURCE, evd_ctl_operand_id(ctl),
                        json_pack("{sI ss ss*}", "baseVersion", base, "sourceType",
                                  evd_ctl_value(ctl, EVD_CTL_OPTION_SOURCE_TYPE), "source",
                                  evd_ctl_value(ctl, EVD_CTL_OPTION_SOURCE)));
}

const struct evd_ctl_verb evd_ctl_verb_prisma_source = {
    EVD_CTL_PROJECT_VERB("prisma source", "IMPORT", ID, 1,
                         EVD_CTL_CHANGING | EVD_CTL_TAKES(SOURCE) | EVD_CTL_TAKES(BASE_VERSION),
                         EVD_CTL_TAKES(SOURCE_TYPE)),
    .summary = "Set the source type and name of an earlier import.",
    .run = set_source,
};

static enum evd_ctl_exit set_retrieval(struct evd_ctl *ctl) {
    const char *base = evd_ctl_base_value(ctl, "the study's present status, as in --base sought");
    return evd_ctl_post(ctl, EVD_CTL_PATH_SET_RETRIEVAL, NULL,
                        json_pack("{ss ss* ss*}", "status", ctl->operands[0], "baseStatus", base, "reason",
                                  evd_ctl_value(ctl, EVD_CTL_OPTION_REASON)));
}

const struct evd_ctl_verb evd_ctl_verb_retrieval = {
    EVD_CTL_PROJECT_VERB("retrieval", "STATUS", TEXT, 1,
                         EVD_CTL_CHANGING | EVD_CTL_TAKES(BASE_VALUE) | EVD_CTL_TAKES(REASON), EVD_CTL_TAKES(STUDY)),
    .summary = "Mark a study's full text as sought, retrieved or notRetrieved.",
    .details = "To replace a status, give it as --base.",
    .run = set_retrieval,
};

static void show_finding(struct evd_ctl *ctl, const json_t *finding) {
    static const char *const hidden[] = {"kind", "studies", "stageId", "formId", NULL};
    static const struct evd_ctl_column columns[] = {{"STUDY", "id"}, {"LABEL", "label"}, {"TITLE", "title"}};
    evd_ctl_show_object(ctl, finding, hidden);
    evd_ctl_show_table(ctl, json_object_get(finding, "studies"), columns, EVD_COUNT_OF(columns));
    evd_ctl_print_line("");
}

static enum evd_ctl_exit get_checks(struct evd_ctl *ctl) {
    const struct evd_ctl_call call = flow_call(ctl, EVD_CTL_PATH_GET_CHECKS, NULL);
    struct evd_ctl_answer response;
    enum evd_ctl_exit status = evd_ctl_ask(ctl, &call, &response);
    if (status != EVD_CTL_DONE) return status;
    const json_t *findings = json_object_get(response.json, "findings");
    json_int_t open_count = json_integer_value(json_object_get(response.json, "open"));
    if (!evd_ctl_print_json(ctl, &response)) {
        for (size_t i = 0; i < json_array_size(findings); i++)
            show_finding(ctl, json_array_get(findings, i));
        evd_ctl_print_line(evd_text_print(&ctl->arena, "Open findings: %lld.", open_count).bytes);
    }
    evd_ctl_answer_done(&response);
    return open_count > 0 ? EVD_CTL_FOUND : EVD_CTL_DONE;
}

#define CHECKS_OPTIONS (FLOW_OPTIONS & ~EVD_CTL_TAKES(AS_OF))

const struct evd_ctl_verb evd_ctl_verb_checks = {
    EVD_CTL_PROJECT_VERB("checks", "", TEXT, 0, EVD_CTL_READING | CHECKS_OPTIONS, 0),
    .summary = "List what to settle before the review is published.",
    .details = "Exits with 6 while a finding is open.",
    .run = get_checks,
};

static enum evd_ctl_exit accept_finding(struct evd_ctl *ctl) {
    return evd_ctl_post(ctl, EVD_CTL_PATH_ACCEPT_FINDING, NULL,
                        json_pack("{ss ss}", "findingId", evd_ctl_operand_id(ctl), "reason",
                                  evd_ctl_value(ctl, EVD_CTL_OPTION_REASON)));
}

const struct evd_ctl_verb evd_ctl_verb_checks_accept = {
    EVD_CTL_PROJECT_VERB("checks accept", "FINDING", ID, 1, EVD_CTL_CHANGING, EVD_CTL_TAKES(REASON)),
    .summary = "Accept a finding as intended, until its facts change.",
    .details = "FINDING is its id or its key. By its key, the acceptance also outlasts a rename.",
    .run = accept_finding,
};

static enum evd_ctl_exit reopen_finding(struct evd_ctl *ctl) {
    return evd_ctl_post(ctl, EVD_CTL_PATH_REOPEN_FINDING, NULL,
                        json_pack("{ss}", "findingId", evd_ctl_operand_id(ctl)));
}

const struct evd_ctl_verb evd_ctl_verb_checks_reopen = {
    EVD_CTL_PROJECT_VERB("checks reopen", "FINDING", ID, 1, EVD_CTL_CHANGING, 0),
    .summary = "Withdraw the acceptance of a finding.",
    .run = reopen_finding,
};

static void add_agreement_row(json_t *rows, json_t *row) {
    (void)json_object_set_new(row, "fallback", json_string("undefined"));
    (void)json_array_append(rows, row);
}

static void show_agreement(struct evd_ctl *ctl, json_t *view) {
    static const struct evd_ctl_column columns[] = {{"QUESTION", "question"},
                                                    {"ITEMS", "items"},
                                                    {"AGREED", "unanimous|agreed"},
                                                    {"PERCENT", "percentAgreement|fallback"},
                                                    {"KAPPA", "fleissKappa|cohenKappa|fallback"},
                                                    {"REVIEWER", "first"},
                                                    {"WITH", "second"}};
    const json_t *questions = json_object_get(view, "questions");
    json_t *rows = json_array();
    for (size_t i = 0; i < (questions == NULL ? 1 : json_array_size(questions)); i++) {
        json_t *overall = questions == NULL ? view : json_array_get(questions, i);
        const json_t *pairs = json_object_get(overall, "pairs");
        (void)json_object_set_new(overall, "first", json_string("all"));
        add_agreement_row(rows, overall);
        for (size_t at = 0; at < json_array_size(pairs); at++)
            add_agreement_row(rows, json_array_get(pairs, at));
    }
    evd_ctl_show_table(ctl, rows, columns, EVD_COUNT_OF(columns));
    json_decref(rows);
}

static enum evd_ctl_exit get_agreement(struct evd_ctl *ctl) {
    enum evd_ctl_exit status = evd_ctl_resolve_definition(ctl);
    if (status != EVD_CTL_DONE) return status;
    const char *profile = evd_ctl_id(ctl, EVD_CTL_OPTION_PROFILE);
    if ((profile != NULL) == evd_ctl_has(ctl, EVD_CTL_OPTION_FORM) || ctl->operand_count > 0)
        return evd_ctl_misuse(ctl, "Give either --profile or --form, or just its id.");
    return print(ctl,
                 evd_ctl_call_of(ctl,
                                 profile == NULL ? EVD_CTL_PATH_GET_FORM_AGREEMENT : EVD_CTL_PATH_GET_PROFILE_AGREEMENT,
                                 profile, NULL),
                 show_agreement);
}

const struct evd_ctl_verb evd_ctl_verb_agreement = {
    .name = "agreement",
    .operands = "[FORM|PROFILE]",
    .operand = EVD_CTL_OPERAND_ID,
    .most = 1,
    .takes = EVD_CTL_READING | EVD_CTL_TAKES(PROJECT) | EVD_CTL_TAKES(PROFILE) | EVD_CTL_TAKES(FORM),
    .needs = EVD_CTL_TAKES(PROJECT),
    .summary = "Show how well reviewers agree in screening, or per question.",
    .details = "Kappa is Fleiss' for all reviewers and Cohen's for a pair. --json adds the contingency tables.",
    .example = "evidencectl agreement --profile $PROFILE",
    .run = get_agreement,
};
