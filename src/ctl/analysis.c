/* Stored analyses. export.c downloads their files. */
#include "definition.h"
#include "evidenced/base/array.h"
#include "json_file.h"

static enum evd_ctl_exit show_list(struct evd_ctl *ctl, json_t *view) {
    static const struct evd_ctl_column columns[] = {
        {"ID", "id"}, {"VERSION", "version"}, {"MEASURE", "definition.measure"}, {"NAME", "definition.name"}};
    evd_ctl_show_table(ctl, json_object_get(view, "items"), columns, EVD_COUNT_OF(columns));
    return EVD_CTL_DONE;
}

static enum evd_ctl_exit list(struct evd_ctl *ctl) {
    return evd_ctl_get(ctl, EVD_CTL_PATH_LIST_ANALYSES, NULL, show_list);
}

const struct evd_ctl_verb evd_ctl_verb_analysis_list = {
    EVD_CTL_PROJECT_VERB("analysis list", "", TEXT, 0, EVD_CTL_READING, 0),
    .summary = "List the stored analyses.",
    .run = list,
};

static void name_intervention(json_t *proposal, const char *member, const json_t *interventions) {
    const json_t *id = json_object_get(json_object_get(proposal, "definition"), member);
    for (size_t i = 0; i < json_array_size(interventions); i++)
        if (json_equal(json_object_get(json_array_get(interventions, i), "id"), id))
            (void)json_object_set(proposal, member, json_object_get(json_array_get(interventions, i), "name"));
}

static enum evd_ctl_exit show_proposals(struct evd_ctl *ctl, json_t *view) {
    static const struct evd_ctl_column columns[] = {{"N", "number"},
                                                    {"STUDIES", "studyCount"},
                                                    {"MEASURE", "definition.measure"},
                                                    {"INTERVENTION", "interventionId"},
                                                    {"COMPARATOR", "comparatorId"},
                                                    {"NAME", "definition.name"}};
    const json_t *proposals = json_object_get(view, "proposals");
    const json_t *interventions = json_object_get(json_object_get(view, "sorting"), "interventions");
    for (size_t i = 0; i < json_array_size(proposals); i++) {
        json_t *proposal = json_array_get(proposals, i);
        (void)json_object_set_new(proposal, "number", json_integer((json_int_t)i + 1));
        name_intervention(proposal, "interventionId", interventions);
        name_intervention(proposal, "comparatorId", interventions);
    }
    evd_ctl_show_table(ctl, proposals, columns, EVD_COUNT_OF(columns));
    return EVD_CTL_DONE;
}

static enum evd_ctl_exit list_proposals(struct evd_ctl *ctl) {
    return evd_ctl_get(ctl, EVD_CTL_PATH_PROPOSE_ANALYSES, NULL, show_proposals);
}

const struct evd_ctl_verb evd_ctl_verb_analysis_proposals = {
    EVD_CTL_PROJECT_VERB("analysis proposals", "", TEXT, 0, EVD_CTL_READING, 0),
    .summary = "List the analyses that the final answers suggest.",
    .details = "The protocol's analyses come first, with all interventions against their controls. To keep some apart, "
               "group the arms first: see analysis arms.",
    .run = list_proposals,
};

static enum evd_ctl_exit show_draft(struct evd_ctl *ctl, json_t *view) {
    const json_t *proposals = json_object_get(view, "proposals");
    uint64_t number;
    if (!evd_text_to_u64(evd_text_from(ctl->operands[0]), &number) || number < 1 || number > json_array_size(proposals))
        return evd_ctl_misuse(ctl, "N must be a number that analysis proposals lists.");
    return evd_ctl_print_file(ctl, json_pack("{sOsO}", "definition",
                                             json_object_get(json_array_get(proposals, number - 1), "definition"),
                                             "sorting", json_object_get(view, "sorting")));
}

static enum evd_ctl_exit draft(struct evd_ctl *ctl) {
    return evd_ctl_get(ctl, EVD_CTL_PATH_PROPOSE_ANALYSES, NULL, show_draft);
}

const struct evd_ctl_verb evd_ctl_verb_analysis_draft = {
    EVD_CTL_PROJECT_VERB("analysis draft", "N", TEXT, 1, EVD_CTL_ASKING, 0),
    .summary = "Print a proposal as a file to check, edit and create.",
    .example = "evidencectl analysis draft 1 >pain.json",
    .run = draft,
};

static enum evd_ctl_exit create(struct evd_ctl *ctl) {
    return evd_ctl_post_file(ctl, EVD_CTL_PATH_CREATE_ANALYSIS, NULL, ctl->operands[0]);
}

const struct evd_ctl_verb evd_ctl_verb_analysis_create = {
    EVD_CTL_PROJECT_VERB("analysis create", "FILE", FILE, 1, EVD_CTL_CHANGING, 0),
    .summary = "Store an analysis, and print its id.",
    .details = "FILE is JSON with a definition, and optionally the sorting of arms, as analysis draft prints it. "
               "Only the arms on its two sides are grouped.",
    .run = create,
};

static enum evd_ctl_exit update(struct evd_ctl *ctl) {
    evd_uuid id;
    if (!evd_uuid_parse(evd_text_from(ctl->operands[0]), &id)) return evd_ctl_misuse(ctl, "ANALYSIS must be an id.");
    return evd_ctl_post_file(ctl, EVD_CTL_PATH_UPDATE_ANALYSIS, evd_ctl_operand_id(ctl), ctl->operands[1]);
}

const struct evd_ctl_verb evd_ctl_verb_analysis_update = {
    EVD_CTL_PROJECT_VERB("analysis update", "ANALYSIS FILE", FILE, 2, EVD_CTL_CHANGING, 0),
    .summary = "Replace an analysis's definition.",
    .details = "FILE is JSON with baseVersion and a definition, and optionally the sorting of arms. analysis list "
               "--json has the current ones. A definition that omits a stored setting is refused. To remove one, "
               "name it in FILE's list clear.",
    .run = update,
};

static enum evd_ctl_exit delete_analysis(struct evd_ctl *ctl) {
    const json_int_t base = (json_int_t)evd_ctl_number(ctl, EVD_CTL_OPTION_BASE_VERSION, 0);
    return evd_ctl_post(ctl, EVD_CTL_PATH_DELETE_ANALYSIS, evd_ctl_operand_id(ctl),
                        json_pack("{sI}", "baseVersion", base));
}

const struct evd_ctl_verb evd_ctl_verb_analysis_delete = {
    EVD_CTL_PROJECT_VERB("analysis delete", "ANALYSIS", ID, 1, EVD_CTL_CHANGING, EVD_CTL_TAKES(BASE_VERSION)),
    .summary = "Delete an analysis.",
    .run = delete_analysis,
};

static enum evd_ctl_exit show_arms(struct evd_ctl *ctl, json_t *view) {
    return evd_ctl_print_file(ctl, json_pack("{sO}", "sorting", json_object_get(view, "sorting")));
}

static enum evd_ctl_exit arms(struct evd_ctl *ctl) {
    struct evd_ctl_call call = evd_ctl_call_of(ctl, EVD_CTL_PATH_PROPOSE_ANALYSES, NULL, NULL);
    struct evd_ctl_answer response;
    call.path = evd_text_print(&ctl->arena, "%s?withProtocol=false", call.path).bytes;
    enum evd_ctl_exit status = evd_ctl_ask(ctl, &call, &response);
    if (status != EVD_CTL_DONE) return status;
    status = show_arms(ctl, response.json);
    evd_ctl_answer_done(&response);
    return status;
}

const struct evd_ctl_verb evd_ctl_verb_analysis_arms = {
    EVD_CTL_PROJECT_VERB("analysis arms", "", TEXT, 0, EVD_CTL_ASKING, 0),
    .summary = "Print the sorting of arms as a file to edit.",
    .details = "The names that wait come last, each with an intervention of its own. Change interventionId to join "
               "two, or remove it from an arm that is not analysed.",
    .example = "evidencectl analysis arms >arms.json",
    .run = arms,
};

static enum evd_ctl_exit group(struct evd_ctl *ctl) {
    return evd_ctl_post_file(ctl, EVD_CTL_PATH_SORT_ARMS, NULL, ctl->operands[0]);
}

const struct evd_ctl_verb evd_ctl_verb_analysis_group = {
    EVD_CTL_PROJECT_VERB("analysis group", "FILE", FILE, 1, EVD_CTL_CHANGING, 0),
    .summary = "Replace the sorting of arms into interventions.",
    .details = "FILE is JSON, as analysis arms prints it.",
    .run = group,
};

static void add_waiting_names(const json_t *view, const char *list) {
    const json_t *names = json_object_get(view, list);
    json_t *sorted = json_object_get(json_object_get(view, "outcomeSorting"), list);
    for (size_t i = 0; i < json_array_size(names); i++) {
        const json_t *each = json_array_get(names, i);
        json_t *name = json_object_get(each, "name"), *suggestion = json_object_get(each, "suggestion");
        if (suggestion != NULL || json_is_true(json_object_get(each, "new")))
            (void)json_array_append_new(
                sorted, json_pack("{sOsO}", "name", name, "sortedAs", suggestion == NULL ? name : suggestion));
    }
}

static enum evd_ctl_exit show_names(struct evd_ctl *ctl, json_t *view) {
    add_waiting_names(view, "outcomes");
    add_waiting_names(view, "times");
    return evd_ctl_print_file(ctl, json_pack("{sO}", "outcomeSorting", json_object_get(view, "outcomeSorting")));
}

static enum evd_ctl_exit names(struct evd_ctl *ctl) {
    return evd_ctl_get(ctl, EVD_CTL_PATH_PROPOSE_ANALYSES, NULL, show_names);
}

const struct evd_ctl_verb evd_ctl_verb_analysis_names = {
    EVD_CTL_PROJECT_VERB("analysis names", "", TEXT, 0, EVD_CTL_ASKING, 0),
    .summary = "Print the sorting of outcomes and times as a file to edit.",
    .details = "The names that wait come last. Change sortedAs to join two names, or remove it from a name that is not "
               "analysed.",
    .example = "evidencectl analysis names >names.json",
    .run = names,
};

static enum evd_ctl_exit sort(struct evd_ctl *ctl) {
    return evd_ctl_post_file(ctl, EVD_CTL_PATH_SORT_OUTCOMES, NULL, ctl->operands[0]);
}

const struct evd_ctl_verb evd_ctl_verb_analysis_sort = {
    EVD_CTL_PROJECT_VERB("analysis sort", "FILE", FILE, 1, EVD_CTL_CHANGING, 0),
    .summary = "Replace the sorting of outcomes and times.",
    .details = "FILE is JSON, as analysis names prints it.",
    .run = sort,
};

static void show_list_of(struct evd_ctl *ctl, const json_t *items, const struct evd_ctl_column *columns, size_t count) {
    if (json_array_size(items) == 0) return;
    evd_ctl_print_line("");
    evd_ctl_show_table(ctl, items, columns, count);
}

static void show_subtotals_and_regression(struct evd_ctl *ctl, const json_t *view) {
    static const struct evd_ctl_column subtotals[] = {{"SUBGROUP", "name"},
                                                      {"EFFECT", "pooled.estimate"},
                                                      {"LOWER", "pooled.interval.lower"},
                                                      {"UPPER", "pooled.interval.upper"}};
    static const struct evd_ctl_column terms[] = {{"TERM", "name"},
                                                  {"COEFFICIENT", "estimate"},
                                                  {"LOWER", "interval.lower"},
                                                  {"UPPER", "interval.upper"},
                                                  {"P", "p"}};
    show_list_of(ctl, json_object_get(view, "subgroups"), subtotals, EVD_COUNT_OF(subtotals));
    show_list_of(ctl, json_object_get(json_object_get(view, "regression"), "coefficients"), terms, EVD_COUNT_OF(terms));
}

static void show_warning(struct evd_ctl *ctl, const json_t *view, const char *member) {
    if (json_object_get(view, member) != NULL) evd_ctl_complain(ctl, "Warning: %s", evd_ctl_member(view, member));
}

static enum evd_ctl_exit show_result(struct evd_ctl *ctl, json_t *view) {
    static const struct evd_ctl_column columns[] = {
        {"STUDY", "label"},          {"SUBGROUP", "subgroup"},    {"EFFECT", "estimate|notEstimable"},
        {"LOWER", "interval.lower"}, {"UPPER", "interval.upper"}, {"WEIGHT", "weight"}};
    const json_t *studies = json_object_get(view, "studies"), *regression = json_object_get(view, "regression");
    json_t *pooled = json_object_get(view, "pooled");
    if (json_is_false(json_object_get(view, "testsEffect"))) (void)json_object_del(pooled, "p");
    evd_ctl_show_table(ctl, json_object_get(view, "rows"), columns, EVD_COUNT_OF(columns));
    if (pooled != NULL) {
        evd_ctl_print_line("");
        evd_ctl_show_object(ctl, pooled, NULL);
    }
    show_subtotals_and_regression(ctl, view);
    for (size_t i = 0; i < json_array_size(studies); i++) {
        const json_t *study = json_array_get(studies, i);
        if (json_object_get(study, "explanation") != NULL)
            evd_ctl_complain(ctl, "%s: %s", evd_ctl_member(study, "label"), evd_ctl_member(study, "explanation"));
    }
    show_warning(ctl, view, "warning");
    show_warning(ctl, view, "cautions");
    if (!json_equal(json_object_get(regression, "warning"), json_object_get(view, "warning")))
        show_warning(ctl, regression, "warning");
    return EVD_CTL_DONE;
}

static enum evd_ctl_exit show(struct evd_ctl *ctl) {
    return evd_ctl_get(ctl, EVD_CTL_PATH_GET_ANALYSIS_RESULT, evd_ctl_operand_id(ctl), show_result);
}

const struct evd_ctl_verb evd_ctl_verb_analysis_show = {
    EVD_CTL_PROJECT_VERB("analysis show", "ANALYSIS", ID, 1, EVD_CTL_READING, 0),
    .summary = "Pool an analysis, and name the studies that it leaves out.",
    .run = show,
};

static enum evd_ctl_exit show_methods(struct evd_ctl *ctl, json_t *view) {
    return evd_ctl_print_file(ctl, json_pack("{sO*}", "methods", json_object_get(view, "methods")));
}

static enum evd_ctl_exit methods(struct evd_ctl *ctl) {
    return evd_ctl_get(ctl, EVD_CTL_PATH_LIST_ANALYSES, NULL, show_methods);
}

const struct evd_ctl_verb evd_ctl_verb_analysis_methods = {
    EVD_CTL_PROJECT_VERB("analysis methods", "", TEXT, 0, EVD_CTL_ASKING, 0),
    .summary = "Print the review's statistical methods as a file to edit.",
    .example = "evidencectl analysis methods >methods.json",
    .run = methods,
};

static enum evd_ctl_exit choose(struct evd_ctl *ctl) {
    return evd_ctl_post_file(ctl, EVD_CTL_PATH_CHOOSE_METHODS, NULL, ctl->operands[0]);
}

const struct evd_ctl_verb evd_ctl_verb_analysis_choose = {
    EVD_CTL_PROJECT_VERB("analysis choose", "FILE", FILE, 1, EVD_CTL_CHANGING, 0),
    .summary = "State the review's statistical methods.",
    .details = "FILE is JSON, as analysis methods prints it. The analyses that had the earlier model follow.",
    .run = choose,
};
