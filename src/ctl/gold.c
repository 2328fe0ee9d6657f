/* Reconciliation tasks and queries. */
#include "definition.h"

#include "evidenced/base/array.h"

#define ON_TASK (EVD_CTL_TAKES(FORM) | EVD_CTL_TAKES(STUDY))

static enum evd_ctl_exit list_tasks(struct evd_ctl *ctl) {
    static const struct evd_ctl_column columns[] = {{"STUDY", "studyId"},
                                                    {"GENERATION", "generation"},
                                                    {"RECONCILER", "assignment.assigneeId|claim.editorId"},
                                                    {"TITLE", "title"}};
    return evd_ctl_list(ctl, EVD_CTL_PATH_LIST_TASKS, NULL, columns, EVD_COUNT_OF(columns));
}

const struct evd_ctl_verb evd_ctl_verb_task_list = {
    EVD_CTL_PROJECT_VERB("task list", "", TEXT, 0, EVD_CTL_READING, EVD_CTL_TAKES(FORM)),
    .summary = "List the studies that await reconciliation.",
    .run = list_tasks,
};

/* Takes `body`. */
static enum evd_ctl_exit post(struct evd_ctl *ctl, enum evd_ctl_path path, json_t *body) {
    struct evd_ctl_call call = evd_ctl_call_of(ctl, path, NULL, NULL);
    return evd_ctl_make(ctl, &call, body, evd_ctl_id(ctl, EVD_CTL_OPTION_STUDY));
}

static enum evd_ctl_exit assign_task(struct evd_ctl *ctl) {
    return post(ctl, EVD_CTL_PATH_ASSIGN_TASK, json_pack("{s:s}", "assigneeId", evd_ctl_operand_id(ctl)));
}

const struct evd_ctl_verb evd_ctl_verb_task_assign = {
    EVD_CTL_PROJECT_VERB("task assign", "RECONCILER", ID, 1, EVD_CTL_CHANGING, ON_TASK),
    .summary = "Reserve a task for a reconciler, who has 7 days to start.",
    .run = assign_task,
};

static enum evd_ctl_exit release_task(struct evd_ctl *ctl) {
    int64_t given;
    if (!evd_text_to_i64(evd_text_from(ctl->operands[0]), &given))
        return evd_ctl_misuse(ctl, "GENERATION is the number that `task list` prints.");
    return post(ctl, EVD_CTL_PATH_RELEASE_TASK, json_pack("{s:I}", "generation", (json_int_t)given));
}

const struct evd_ctl_verb evd_ctl_verb_task_release = {
    EVD_CTL_PROJECT_VERB("task release", "GENERATION", TEXT, 1, EVD_CTL_CHANGING, ON_TASK),
    .summary = "Take a task from its reconciler. Their saved work stays.",
    .run = release_task,
};

static enum evd_ctl_exit approve_tasks(struct evd_ctl *ctl) {
    return evd_ctl_follow(ctl, EVD_CTL_PATH_APPROVE_UNANIMOUS, NULL,
                          json_pack("{s:b}", "dryRun", evd_ctl_has(ctl, EVD_CTL_OPTION_DRY_RUN)));
}

const struct evd_ctl_verb evd_ctl_verb_task_approve = {
    EVD_CTL_PROJECT_VERB("task approve", "", TEXT, 0, EVD_CTL_CHANGING | EVD_CTL_TAKES(DRY_RUN), EVD_CTL_TAKES(FORM)),
    .summary = "Publish gold for every study whose reviewers agree.",
    .example = "evidencectl task approve --form $FORM --dry-run",
    .run = approve_tasks,
};

static enum evd_ctl_exit set_consensus(struct evd_ctl *ctl) {
    bool is_on = strcmp(ctl->operands[0], "on") == 0;
    if (!is_on && strcmp(ctl->operands[0], "off") != 0) return evd_ctl_misuse(ctl, "Give `on` or `off`.");
    return evd_ctl_post(ctl, EVD_CTL_PATH_SET_FORM_CONSENSUS, NULL, json_pack("{s:b}", "consensus", is_on));
}

const struct evd_ctl_verb evd_ctl_verb_task_consensus = {
    EVD_CTL_PROJECT_VERB("task consensus", "on|off", TEXT, 1, EVD_CTL_CHANGING, EVD_CTL_TAKES(FORM)),
    .summary = "Let reconcilers settle the studies that they extracted.",
    .example = "evidencectl task consensus on --form $FORM",
    .run = set_consensus,
};

/* No other verb prints a gold's id. */
static enum evd_ctl_exit ask_for_gold_id(struct evd_ctl *ctl) {
    struct evd_ctl_call call = evd_ctl_call_of(ctl, EVD_CTL_PATH_GET_GOLD, NULL, NULL);
    struct evd_ctl_answer gold;
    enum evd_ctl_exit status = evd_ctl_ask(ctl, &call, &gold);
    if (status != EVD_CTL_DONE) return status;
    const struct evd_text source =
        evd_text_print(&ctl->arena, "the id of the gold to retract. The current one, of %s, is %s",
                       evd_ctl_member(gold.json, "publishedAt"), evd_ctl_member(gold.json, "goldId"));
    evd_ctl_answer_done(&gold);
    return evd_ctl_lacks_base(ctl, source.bytes);
}

static enum evd_ctl_exit retract_gold(struct evd_ctl *ctl) {
    const char *base = evd_ctl_base_value(ctl, NULL);
    if (base == NULL) return ask_for_gold_id(ctl);
    return post(ctl, EVD_CTL_PATH_RETRACT_GOLD,
                json_pack("{s:s, s:s}", "baseGold", base, "reason", evd_ctl_value(ctl, EVD_CTL_OPTION_REASON)));
}

const struct evd_ctl_verb evd_ctl_verb_task_retract = {
    EVD_CTL_PROJECT_VERB("task retract", "", TEXT, 0, EVD_CTL_CHANGING | EVD_CTL_TAKES(BASE_VALUE),
                         ON_TASK | EVD_CTL_TAKES(REASON)),
    .summary = "Take a study's gold out of exports, and reopen its task.",
    .details = "Give the gold's id as --base. Without it, the verb only names the current one.",
    .example = "evidencectl task retract --form $FORM --study $STUDY --base $GOLD --reason 'Wrong paper'",
    .run = retract_gold,
};

static enum evd_ctl_exit list_queries(struct evd_ctl *ctl) {
    static const struct evd_ctl_column columns[] = {
        {"QUERY", "id"}, {"STUDY", "studyId"}, {"QUESTION", "target.question"}, {"MESSAGE", "message"}};
    return evd_ctl_list(ctl, EVD_CTL_PATH_LIST_QUERIES, NULL, columns, EVD_COUNT_OF(columns));
}

const struct evd_ctl_verb evd_ctl_verb_query_list = {
    EVD_CTL_PROJECT_VERB("query list", "", TEXT, 0, EVD_CTL_READING, EVD_CTL_TAKES(FORM)),
    .summary = "List the open queries on gold answers.",
    .run = list_queries,
};
