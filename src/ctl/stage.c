/*
 * Stages.
 */
#include "definition.h"

#include "evidenced/base/array.h"

static enum evd_ctl_exit create(struct evd_ctl *ctl) {
    if (evd_ctl_has(ctl, EVD_CTL_OPTION_ALL) && evd_ctl_has(ctl, EVD_CTL_OPTION_REQUIRES_INCLUDE))
        return evd_ctl_misuse(ctl, "Give either --all or --requires-include.");
    json_t *body = json_pack("{s:s, s:s*, s:s*, s:s*}", "name", ctl->operands[0], "formId",
                             evd_ctl_id(ctl, EVD_CTL_OPTION_FORM), "profileId", evd_ctl_id(ctl, EVD_CTL_OPTION_PROFILE),
                             "requiresInclude", evd_ctl_id(ctl, EVD_CTL_OPTION_REQUIRES_INCLUDE));
    if (evd_ctl_has(ctl, EVD_CTL_OPTION_ALL)) json_object_set_new(body, "clear", json_pack("[s]", "requiresInclude"));
    uint64_t timeout = evd_ctl_number(ctl, EVD_CTL_OPTION_SESSION_TIMEOUT, 0);
    uint64_t grace = evd_ctl_number(ctl, EVD_CTL_OPTION_SUSPENDED_GRACE, 0);
    if (timeout > 0) json_object_set_new(body, "sessionTimeoutMinutes", json_integer((json_int_t)timeout));
    if (grace > 0) json_object_set_new(body, "suspendedGraceMinutes", json_integer((json_int_t)grace));
    if (evd_ctl_has(ctl, EVD_CTL_OPTION_ORDER))
        json_object_set_new(body, "order", json_string(evd_ctl_value(ctl, EVD_CTL_OPTION_ORDER)));
    if (evd_ctl_has(ctl, EVD_CTL_OPTION_EXTERNAL)) json_object_set_new(body, "source", json_string("external"));
    struct evd_ctl_call call = evd_ctl_call_of(ctl, EVD_CTL_PATH_CREATE_STAGE, NULL, NULL);
    return evd_ctl_make(ctl, &call, body, NULL);
}

const struct evd_ctl_verb evd_ctl_verb_stage_create = {
    .name = "stage create",
    .operands = "NAME",
    .least = 1,
    .most = 1,
    .takes = EVD_CTL_CHANGING | EVD_CTL_TAKES(PROJECT) | EVD_CTL_TAKES(FORM) | EVD_CTL_TAKES(SESSION_TIMEOUT) |
             EVD_CTL_TAKES(SUSPENDED_GRACE) | EVD_CTL_TAKES(EXTERNAL) | EVD_CTL_TAKES(PROFILE) |
             EVD_CTL_TAKES(REQUIRES_INCLUDE) | EVD_CTL_TAKES(ORDER) | EVD_CTL_TAKES(ALL),
    .needs = EVD_CTL_TAKES(PROJECT),
    .summary = "Create a stage and print its id.",
    .details = "Reviewers fill in --form there, screen by --profile, or both. A stage without a profile follows the "
               "last screening, unless it has --requires-include or --all.",
    .example = "evidencectl stage create 'Full text' --form $FORM",
    .run = create,
};

static enum evd_ctl_exit list(struct evd_ctl *ctl) {
    static const struct evd_ctl_column columns[] = {
        {"STAGE", "id"}, {"STATUS", "status"}, {"FORM", "formId"}, {"PROFILE", "profileId"}, {"NAME", "name"}};
    return evd_ctl_list(ctl, EVD_CTL_PATH_LIST_STAGES, NULL, columns, EVD_COUNT_OF(columns));
}

const struct evd_ctl_verb evd_ctl_verb_stage_list = {
    .name = "stage list",
    .operands = "",
    .takes = EVD_CTL_READING | EVD_CTL_TAKES(PROJECT),
    .needs = EVD_CTL_TAKES(PROJECT),
    .summary = "List a project's stages.",
    .run = list,
};

static enum evd_ctl_exit stage_show(struct evd_ctl *ctl) {
    return evd_ctl_show(ctl, EVD_CTL_PATH_GET_STAGE, evd_ctl_operand_id(ctl), NULL);
}

const struct evd_ctl_verb evd_ctl_verb_stage_show = {
    EVD_CTL_PROJECT_VERB("stage show", "STAGE", ID, 1, EVD_CTL_READING, 0),
    .summary = "Show a stage and its settings.",
    .run = stage_show,
};

/* The service validates names and values. False when it is not NAME=VALUE. */
static bool add_setting(struct evd_ctl *ctl, json_t *body, const char *setting) {
    const char *equals = strchr(setting, '=');
    if (equals == NULL) return false;
    const char *name = evd_text_print(&ctl->arena, "%.*s", (int)(equals - setting), setting).bytes, *value = equals + 1;
    if (*value == '\0') return json_array_append_new(json_object_get(body, "clear"), json_string(name)) == 0;
    if (strcmp(name, "target") == 0 || strcmp(name, "cap") == 0) {
        if (json_object_get(body, "capacity") == NULL) json_object_set_new(body, "capacity", json_object());
        body = json_object_get(body, "capacity");
    }
    int64_t number;
    bool is_number = evd_text_to_i64(evd_text_from(value), &number);
    return json_object_set_new(body, name, is_number ? json_integer(number) : json_string(value)) == 0;
}

static enum evd_ctl_exit stage_set(struct evd_ctl *ctl) {
    const json_int_t base = evd_ctl_base_or(ctl, 1, EVD_CTL_STAGE_BASE);
    json_t *body =
        json_pack("{s:I, s:[], s:b}", "baseVersion", base, "clear", "force", evd_ctl_has(ctl, EVD_CTL_OPTION_FORCE));
    const char *setting;
    for (size_t i = 0; (setting = evd_ctl_value_at(ctl, EVD_CTL_OPTION_SETTING, i)) != NULL; i++) {
        if (add_setting(ctl, body, setting)) continue;
        json_decref(body);
        return evd_ctl_misuse(ctl, "--set takes NAME=VALUE.");
    }
    return evd_ctl_follow(ctl, EVD_CTL_PATH_PUBLISH_STAGE_SETTINGS, evd_ctl_operand_id(ctl), body);
}

const struct evd_ctl_verb evd_ctl_verb_stage_set = {
    EVD_CTL_PROJECT_VERB("stage set", "STAGE", ID, 1,
                         EVD_CTL_CHANGING | EVD_CTL_TAKES(BASE_VERSION) | EVD_CTL_TAKES(FORCE), EVD_CTL_TAKES(SETTING)),
    .summary = "Change a stage's settings.",
    .details = "The names are formId, profileId, requiresInclude, order, maxUnfinishedStudies, sessionTimeoutMinutes, "
               "suspendedGraceMinutes, target and cap. A cap needs a target beside it, and equals it unless given. "
               "Lowering either needs --force. Settings that were changed before need --base.",
    .example = "evidencectl stage set $STAGE --set target=3",
    .run = stage_set,
};

static enum evd_ctl_exit stage_complete(struct evd_ctl *ctl) {
    return evd_ctl_follow(ctl, EVD_CTL_PATH_COMPLETE_STAGE, evd_ctl_operand_id(ctl),
                          json_pack("{s:b, s:b}", "dryRun", evd_ctl_has(ctl, EVD_CTL_OPTION_DRY_RUN), "force",
                                    evd_ctl_has(ctl, EVD_CTL_OPTION_FORCE)));
}

const struct evd_ctl_verb evd_ctl_verb_stage_complete = {
    EVD_CTL_PROJECT_VERB("stage complete", "STAGE", ID, 1,
                         EVD_CTL_CHANGING | EVD_CTL_TAKES(DRY_RUN) | EVD_CTL_TAKES(FORCE), 0),
    .summary = "Complete a stage, or list the unfinished work that prevents it.",
    .run = stage_complete,
};

static enum evd_ctl_exit stage_reopen(struct evd_ctl *ctl) {
    return evd_ctl_post(ctl, EVD_CTL_PATH_REOPEN_STAGE, evd_ctl_operand_id(ctl),
                        json_pack("{s:s}", "reason", evd_ctl_value(ctl, EVD_CTL_OPTION_REASON)));
}

const struct evd_ctl_verb evd_ctl_verb_stage_reopen = {
    EVD_CTL_PROJECT_VERB("stage reopen", "STAGE", ID, 1, EVD_CTL_CHANGING, EVD_CTL_TAKES(REASON)),
    .summary = "Make a completed stage active again.",
    .run = stage_reopen,
};

static enum evd_ctl_exit change_list(struct evd_ctl *ctl) {
    static const struct evd_ctl_column columns[] = {{"REQUEST", "id"},    {"STATE", "state"},    {"COMMAND", "command"},
                                                    {"STUDY", "studyId"}, {"BY", "requestedBy"}, {"REASON", "reason"}};
    return evd_ctl_list(ctl, EVD_CTL_PATH_LIST_CHANGE_REQUESTS, evd_ctl_operand_id(ctl), columns,
                        EVD_COUNT_OF(columns));
}

const struct evd_ctl_verb evd_ctl_verb_change_list = {
    EVD_CTL_PROJECT_VERB("change list", "STAGE", ID, 1, EVD_CTL_READING, 0),
    .summary = "List a stage's change requests.",
    .run = change_list,
};

static enum evd_ctl_exit change_show(struct evd_ctl *ctl) {
    return evd_ctl_show(ctl, EVD_CTL_PATH_GET_CHANGE_REQUEST, evd_ctl_operand_id(ctl), NULL);
}

const struct evd_ctl_verb evd_ctl_verb_change_show = {
    EVD_CTL_PROJECT_VERB("change show", "REQUEST", ID, 1, EVD_CTL_READING, 0),
    .summary = "Show a change request; with --json, every requested answer.",
    .run = change_show,
};

static enum evd_ctl_exit change_approve(struct evd_ctl *ctl) {
    return evd_ctl_post(ctl, EVD_CTL_PATH_APPROVE_CHANGE, evd_ctl_operand_id(ctl),
                        json_pack("{s:s*}", "comment", evd_ctl_value(ctl, EVD_CTL_OPTION_REASON)));
}

const struct evd_ctl_verb evd_ctl_verb_change_approve = {
    EVD_CTL_PROJECT_VERB("change approve", "REQUEST", ID, 1, EVD_CTL_CHANGING | EVD_CTL_TAKES(REASON), 0),
    .summary = "Approve a change request and commit its change.",
    .run = change_approve,
};

static enum evd_ctl_exit change_reject(struct evd_ctl *ctl) {
    return evd_ctl_post(ctl, EVD_CTL_PATH_REJECT_CHANGE, evd_ctl_operand_id(ctl),
                        json_pack("{s:s*}", "comment", evd_ctl_value(ctl, EVD_CTL_OPTION_REASON)));
}

const struct evd_ctl_verb evd_ctl_verb_change_reject = {
    EVD_CTL_PROJECT_VERB("change reject", "REQUEST", ID, 1, EVD_CTL_CHANGING | EVD_CTL_TAKES(REASON), 0),
    .summary = "Reject a change request.",
    .run = change_reject,
};
