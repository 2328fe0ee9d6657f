/* Several reports of one study. */
#include "definition.h"

#include "evidenced/base/array.h"

#define BOTH_REPORTS (EVD_CTL_TAKES(STUDY) | EVD_CTL_TAKES(MAIN))

static enum evd_ctl_exit post(struct evd_ctl *ctl, enum evd_ctl_path path) {
    return evd_ctl_post(ctl, path, NULL,
                        json_pack("{ss so*}", "mainReportId", evd_ctl_id(ctl, EVD_CTL_OPTION_MAIN), "keepFinalAnswers",
                                  evd_ctl_has(ctl, EVD_CTL_OPTION_FORCE) ? json_false() : NULL));
}

static enum evd_ctl_exit link_report(struct evd_ctl *ctl) {
    return post(ctl, EVD_CTL_PATH_LINK_REPORT);
}

const struct evd_ctl_verb evd_ctl_verb_study_link = {
    EVD_CTL_PROJECT_VERB("study link", "", TEXT, 0, EVD_CTL_CHANGING | EVD_CTL_TAKES(FORCE), BOTH_REPORTS),
    .summary = "Link a report to its study's main report.",
    .details = "If the study would lose its only final answers on a form, it needs --force.",
    .example = "evidencectl study link --study $PROTOCOL --main $STUDY",
    .run = link_report,
};

static enum evd_ctl_exit unlink_report(struct evd_ctl *ctl) {
    return post(ctl, EVD_CTL_PATH_UNLINK_REPORT);
}

const struct evd_ctl_verb evd_ctl_verb_study_unlink = {
    EVD_CTL_PROJECT_VERB("study unlink", "", TEXT, 0, EVD_CTL_CHANGING, BOTH_REPORTS),
    .summary = "Make a linked report a study of its own again.",
    .run = unlink_report,
};

static enum evd_ctl_exit list_reports(struct evd_ctl *ctl) {
    static const struct evd_ctl_column columns[] = {{"STUDY", "id"}, {"MAIN", "mainReportId"}, {"TITLE", "title"}};
    return evd_ctl_show_items(ctl, evd_ctl_call_of(ctl, EVD_CTL_PATH_LIST_STUDY_REPORTS, NULL, NULL), columns,
                              EVD_COUNT_OF(columns));
}

const struct evd_ctl_verb evd_ctl_verb_study_reports = {
    EVD_CTL_PROJECT_VERB("study reports", "", TEXT, 0, EVD_CTL_READING, EVD_CTL_TAKES(STUDY)),
    .summary = "List the reports of a study.",
    .run = list_reports,
};

static void show_suggestions(struct evd_ctl *ctl, const json_t *items) {
    static const struct evd_ctl_column columns[] = {
        {"REGISTRATION", "registration"}, {"STUDY", "id"}, {"MAIN", "mainReportId"}, {"TITLE", "title"}};
    json_t *rows = json_array();
    for (size_t i = 0; i < json_array_size(items); i++) {
        const json_t *item = json_array_get(items, i);
        json_t *reports = json_object_get(item, "reports");
        for (size_t at = 0; at < json_array_size(reports); at++)
            (void)json_object_set(json_array_get(reports, at), "registration", json_object_get(item, "registration"));
        (void)json_array_extend(rows, reports);
    }
    evd_ctl_show_table(ctl, rows, columns, EVD_COUNT_OF(columns));
    json_decref(rows);
}

static enum evd_ctl_exit list_suggestions(struct evd_ctl *ctl) {
    const struct evd_ctl_call call = evd_ctl_call_of(ctl, EVD_CTL_PATH_LIST_LINK_SUGGESTIONS, NULL, NULL);
    struct evd_ctl_answer response;
    enum evd_ctl_exit status = evd_ctl_ask(ctl, &call, &response);
    if (status != EVD_CTL_DONE) return status;
    if (!evd_ctl_print_json(ctl, &response)) show_suggestions(ctl, json_object_get(response.json, "items"));
    evd_ctl_answer_done(&response);
    return EVD_CTL_DONE;
}

const struct evd_ctl_verb evd_ctl_verb_study_suggestions = {
    EVD_CTL_PROJECT_VERB("study suggestions", "", TEXT, 0, EVD_CTL_READING, 0),
    .summary = "List records that share a trial registration number.",
    .run = list_suggestions,
};

static enum evd_ctl_exit dismiss_suggestion(struct evd_ctl *ctl) {
    return evd_ctl_post(ctl, EVD_CTL_PATH_DISMISS_LINK_SUGGESTION, NULL,
                        json_pack("{sssb}", "suggestionId", evd_ctl_operand_id(ctl), "dismissed", true));
}

const struct evd_ctl_verb evd_ctl_verb_study_dismiss = {
    EVD_CTL_PROJECT_VERB("study dismiss", "SUGGESTION", ID, 1, EVD_CTL_CHANGING, 0),
    .summary = "Dismiss an id from study suggestions --json.",
    .run = dismiss_suggestion,
};
