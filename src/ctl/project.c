/*
 * Projects, and who works in them.
 */
#include "ask.h"
#include "base.h"
#include "body.h"
#include "definition.h"
#include "evidenced/base/array.h"
#include "file.h"
#include "member.h"
#include "say.h"

#include "evidenced/base/limits.h"

static enum evd_ctl_exit create(struct evd_ctl *ctl) {
    const char *path = evd_ctl_value(ctl, EVD_CTL_OPTION_SETUP);
    json_t *setup = NULL;
    if (path != NULL) {
        struct evd_text text;
        enum evd_ctl_exit status = evd_ctl_file_read_json(ctl, path, EVD_LIMIT_COMMAND_BODY_BYTES, &text);
        if (status != EVD_CTL_DONE) return status;
        setup = json_loadb(text.bytes, text.size_bytes, 0, NULL);
        if (setup == NULL) return EVD_CTL_FAIL(ctl, "%s must hold a JSON object.", path);
    }
    json_t *body = json_pack("{s:s, s:o*, s:s*, s:s*}", "name", ctl->operands[0], "setup", setup, "kind",
                             evd_ctl_value(ctl, EVD_CTL_OPTION_QUESTION_KIND), "subjects",
                             evd_ctl_value(ctl, EVD_CTL_OPTION_SUBJECTS));
    struct evd_ctl_call call = evd_ctl_call_of(ctl, EVD_CTL_PATH_CREATE_PROJECT, NULL, NULL);
    return evd_ctl_make(ctl, &call, body, NULL);
}

const struct evd_ctl_verb evd_ctl_verb_project_create = {
    .name = "project create",
    .operands = "NAME",
    .least = 1,
    .most = 1,
    .takes = EVD_CTL_CHANGING | EVD_CTL_TAKES(SETUP) | EVD_CTL_TAKES(QUESTION_KIND) | EVD_CTL_TAKES(SUBJECTS),
    .summary = "Create a project and print its id.",
    .details = "The creator becomes its administrator. Over the control socket that is the operator.",
    .example = "export EVIDENCED_PROJECT=$(evidencectl project create 'Asthma self-management')",
    .run = create,
};

static enum evd_ctl_exit list_projects(struct evd_ctl *ctl) {
    static const struct evd_ctl_column columns[] = {
        {"PROJECT", "id"}, {"NAME", "name"}, {"ROLES", "roles"}, {"ARCHIVED", "archived"}};
    return evd_ctl_list(ctl, EVD_CTL_PATH_LIST_PROJECTS, NULL, columns, EVD_COUNT_OF(columns));
}

const struct evd_ctl_verb evd_ctl_verb_project_list = {
    .name = "project list",
    .operands = "",
    .takes = EVD_CTL_READING,
    .summary = "List the caller's projects and roles, or all projects over the control socket.",
    .run = list_projects,
};

static enum evd_ctl_exit show(struct evd_ctl *ctl) {
    return evd_ctl_show(ctl, EVD_CTL_PATH_GET_PROJECT, NULL, NULL);
}

const struct evd_ctl_verb evd_ctl_verb_project_show = {
    .name = "project show",
    .operands = "",
    .takes = EVD_CTL_READING | EVD_CTL_TAKES(PROJECT),
    .needs = EVD_CTL_TAKES(PROJECT),
    .summary = "Show a project, and the caller's roles in it.",
    .run = show,
};

/* Members. */

static enum evd_ctl_exit set_roles(struct evd_ctl *ctl) {
    const char *who = evd_ctl_investigator(ctl, 0);
    if (who == NULL) return evd_ctl_misuse(ctl, EVD_CTL_INVESTIGATOR_USAGE);
    json_t *roles = json_array();
    for (size_t i = 1; i < ctl->operand_count; i++)
        json_array_append_new(roles, json_string(ctl->operands[i]));
    json_t *body = json_pack("{s:s, s:o}", "investigatorId", who, "roles", roles);
    const json_int_t base = evd_ctl_base_or(ctl, 0, "that version");
    if (base > 0) json_object_set_new(body, "base", json_pack("{s:I}", "version", base));
    struct evd_ctl_call call = evd_ctl_call_of(ctl, EVD_CTL_PATH_SET_MEMBER, NULL, NULL);
    return evd_ctl_make(ctl, &call, body, who);
}

#define MEMBER_DETAILS                                                                                                 \
    "INVESTIGATOR is the user's UUID. With --issuer it is the subject of their tokens, and "                           \
    "the UUID is derived from it. Prints the id."

const struct evd_ctl_verb evd_ctl_verb_member_set = {
    .name = "member set",
    .operands = "INVESTIGATOR ROLE...",
    .operand = EVD_CTL_OPERAND_MEMBER,
    .least = 2,
    .most = EVD_CTL_OPERANDS - 2,
    .takes = EVD_CTL_CHANGING | EVD_CTL_TAKES(PROJECT) | EVD_CTL_TAKES(ISSUER) | EVD_CTL_TAKES(BASE_VERSION),
    .needs = EVD_CTL_TAKES(PROJECT),
    .summary = "Add a member, or replace a member's roles.",
    .details = MEMBER_DETAILS " Roles: admin, reviewer, reconciler, queryReviewer, observer. "
                              "A member who was removed comes back only with --base.",
    .example = "evidencectl member set --issuer https://login.example.org ada reviewer",
    .run = set_roles,
};

const struct evd_ctl_verb evd_ctl_verb_member_remove = {
    .name = "member remove",
    .operands = "INVESTIGATOR",
    .operand = EVD_CTL_OPERAND_MEMBER,
    .least = 1,
    .most = 1,
    .takes = EVD_CTL_CHANGING | EVD_CTL_TAKES(PROJECT) | EVD_CTL_TAKES(ISSUER),
    .needs = EVD_CTL_TAKES(PROJECT),
    .summary = "Remove all of a member's roles. Their work remains.",
    .details = "The change applies to every later response. " MEMBER_DETAILS,
    .run = set_roles,
};

static enum evd_ctl_exit link_account(struct evd_ctl *ctl) {
    const char *member = ctl->operands[0], *account = evd_ctl_investigator(ctl, 1);
    evd_uuid parsed;
    if (!evd_uuid_parse(evd_text_from(member), &parsed) || account == NULL)
        return evd_ctl_misuse(ctl, "MEMBER and ACCOUNT are UUIDs. With --issuer, ACCOUNT is the subject of a token.");
    struct evd_ctl_call call = evd_ctl_call_of(ctl, EVD_CTL_PATH_LINK_MEMBER, member, NULL);
    enum evd_ctl_exit status = evd_ctl_make(ctl, &call, json_pack("{s:s}", "accountId", account), account);
    if (status == EVD_CTL_DONE) evd_ctl_report_link(ctl, evd_ctl_canonical_id(ctl, member));
    return status;
}

const struct evd_ctl_verb evd_ctl_verb_member_link = {
    EVD_CTL_PROJECT_VERB("member link", "MEMBER ACCOUNT", TEXT, 2, EVD_CTL_CHANGING | EVD_CTL_TAKES(ISSUER), 0),
    .summary = "Let an account sign in as a member, in place of the previous one.",
    .details =
        "For the operator. With --issuer, ACCOUNT is the subject of the person's tokens. Prints the account's id.",
    .example = "evidencectl member link $MEMBER $ACCOUNT",
    .run = link_account,
};

static enum evd_ctl_exit unlink_account(struct evd_ctl *ctl) {
    struct evd_ctl_call call = evd_ctl_call_of(ctl, EVD_CTL_PATH_UNLINK_MEMBER, ctl->operands[0], NULL);
    struct evd_ctl_answer response;
    enum evd_ctl_exit status = evd_ctl_ask(ctl, &call, &response);
    if (status != EVD_CTL_DONE) return status;
    (void)evd_ctl_print_json(ctl, &response);
    evd_ctl_answer_done(&response);
    return status;
}

const struct evd_ctl_verb evd_ctl_verb_member_unlink = {
    EVD_CTL_PROJECT_VERB("member unlink", "MEMBER", ID, 1, EVD_CTL_CHANGING, 0),
    .summary = "Let nobody sign in as a member. Roles and work remain.",
    .details = "For the operator. An administrator can then invite the right person as that member.",
    .run = unlink_account,
};

static enum evd_ctl_exit release(struct evd_ctl *ctl) {
    return evd_ctl_follow(ctl, EVD_CTL_PATH_RELEASE_MEMBER, ctl->operands[0],
                          json_pack("{s:b, s:b, s:s*}", "dryRun", evd_ctl_has(ctl, EVD_CTL_OPTION_DRY_RUN), "keepRoles",
                                    evd_ctl_has(ctl, EVD_CTL_OPTION_KEEP_ROLES), "successorId",
                                    evd_ctl_value(ctl, EVD_CTL_OPTION_SUCCESSOR)));
}

const struct evd_ctl_verb evd_ctl_verb_member_release = {
    EVD_CTL_PROJECT_VERB(
        "member release", "INVESTIGATOR", ID, 1,
        EVD_CTL_CHANGING | EVD_CTL_TAKES(DRY_RUN) | EVD_CTL_TAKES(KEEP_ROLES) | EVD_CTL_TAKES(SUCCESSOR), 0),
    .summary = "Remove a member who leaves. Their finished work stays, and the rest is freed.",
    .example = "evidencectl member release $PERSON --dry-run",
    .run = release,
};

static enum evd_ctl_exit withdraw_work(struct evd_ctl *ctl) {
    bool is_dry_run = evd_ctl_has(ctl, EVD_CTL_OPTION_DRY_RUN);
    if (!is_dry_run && !evd_ctl_has(ctl, EVD_CTL_OPTION_REASON))
        return evd_ctl_misuse(ctl, "Give --reason, or --dry-run to count the work first.");
    return evd_ctl_follow(
        ctl, EVD_CTL_PATH_WITHDRAW_MEMBER_WORK, ctl->operands[0],
        json_pack("{s:b, s:s*}", "dryRun", is_dry_run, "reason", evd_ctl_value(ctl, EVD_CTL_OPTION_REASON)));
}

const struct evd_ctl_verb evd_ctl_verb_member_withdraw = {
    EVD_CTL_PROJECT_VERB("member withdraw", "INVESTIGATOR", ID, 1,
                         EVD_CTL_CHANGING | EVD_CTL_TAKES(DRY_RUN) | EVD_CTL_TAKES(REASON), 0),
    .summary = "Remove a member and withdraw their work, so that it is done again.",
    .example = "evidencectl member withdraw $PERSON --dry-run",
    .run = withdraw_work,
};

static enum evd_ctl_exit list(struct evd_ctl *ctl) {
    static const struct evd_ctl_column columns[] = {
        {"INVESTIGATOR", "investigatorId"}, {"ROLES", "roles"},       {"CHANGED", "changedAt"}, {"NAME", "name"},
        {"ACCOUNT", "accountId"},           {"UNLINKED", "unlinked"}, {"DISABLED", "disabled"}};
    return evd_ctl_list(ctl, EVD_CTL_PATH_LIST_MEMBERS, NULL, columns, EVD_COUNT_OF(columns));
}

const struct evd_ctl_verb evd_ctl_verb_member_list = {
    .name = "member list",
    .operands = "",
    .takes = EVD_CTL_READING | EVD_CTL_TAKES(PROJECT),
    .needs = EVD_CTL_TAKES(PROJECT),
    .summary = "List a project's members and their roles.",
    .run = list,
};
