#include "publishing.h"

#include "calls.h"
#include "evidenced/base/array.h"
#include "extraction.h"
#include "imports.h"

void operations_finish(struct house *house) {
    struct imports driver;
    imports_open(&driver, house);
    while (evd_driver_step(driver.driver)) {
    }
    imports_run(&driver);
    ck_assert_uint_eq(driver.stuck, 0);
    imports_close(&driver);
}

#define POLICY "{'publishedVersion':2,'baseGeneration':1,'policy':{'completed':'notCounted'}}"
#define CHANGE "{'reason':'R','change':{'settings':{'baseVersion':2,'maxUnfinishedStudies':3}}}"

static const struct {
    const struct evd_command *command;
    const char *body;
    unsigned store_calls;
    bool leaves_running;
} script[] = {
    {&evd_command_request_disclosure, "{'wholeProject':true}", 5, false},
    {&evd_command_edit_form, "{'baseVersion':3,'questions':[{'id':'arm','label':'Group','kind':'unit'}]}", 7, false},
    {&evd_command_get_form_changes, NULL, 3, false},
    {&evd_command_preview_form, NULL, 20, false},
    {&evd_command_publish_form, "{'baseVersion':5}", 25, false},
    {&evd_command_revise_form_policy, POLICY, 19, false},
    {&evd_command_edit_profile, "{'baseVersion':3,'definition':{'agreement':{'mode':'single'}}}", 5, false},
    {&evd_command_preview_profile, NULL, 18, false},
    {&evd_command_publish_profile, "{'baseVersion':5}", 20, false},
    {&evd_command_revise_profile_policy, POLICY, 18, false},
    {&evd_command_rename_project, "{'name':'N'}", 10, false},
    {&evd_command_rename_form, "{'name':'N'}", 5, false},
    {&evd_command_rename_stage, "{'name':'N'}", 5, false},
    {&evd_command_publish_stage_settings, "{'baseVersion':1,'capacity':{'target':2}}", 19, false},
    {&evd_command_complete_stage, "{}", 10, true},
    {&evd_command_list_fences, NULL, 7, true},
    {&evd_command_cancel_operation, NULL, 5, true},
    {&evd_command_release_fence, NULL, 8, false},
    {&evd_command_complete_stage, "{'force':true}", 10, false},
    {&evd_command_request_change, CHANGE, 15, false},
    {&evd_command_reject_change, "{}", 6, false},
    {&evd_command_request_change, CHANGE, 15, false},
    {&evd_command_list_change_requests, NULL, 3, false},
    {&evd_command_get_change_request, NULL, 3, false},
    {&evd_command_approve_change, "{}", 23, false},
    {&evd_command_reopen_stage, "{'reason':'R'}", 6, false},
    {&evd_command_set_team_size, NULL, 21, false},
    {&evd_command_list_definition_events, NULL, 2, false},
    {&evd_command_list_audit_log, NULL, 2, false},
    {&evd_command_get_integrity, NULL, 3, false},
    {&evd_command_reopen_project, "{'reason':'R'}", 5, false},
    {&evd_command_set_enrolment, "{'enrolled':true}", 6, false},
    {&evd_command_set_blinding, "{'blinding':'strict'}", 6, false},
    {&evd_command_list_disclosures, NULL, 2, false},
};

static void expect_store_calls(struct house *house, size_t at) {
    const char *calls = calls_watched(house);
    unsigned count = 0;
    for (const char *line = strchr(calls, '\n'); line != NULL; line = strchr(line + 1, '\n'))
        count++;
    ck_assert_msg(count == script[at].store_calls, "%s made %u store calls:\n%s", script[at].command->name, count,
                  calls);
}

void publishing_run_all(struct house *house, struct evd_ids ids, void (*budgeted)(const struct evd_command *)) {
    char stage[EVD_UUID_TEXT_BYTES + 1];
    evd_uuid_format(ids.stage, stage);
    for (unsigned i = 0; i < EVD_COUNT_OF(script); i++) {
        const struct evd_command *command = script[i].command;
        struct evd_ids path = ids;
        if (strstr(command->path, "{form}") == NULL) path.form = evd_uuid_nil();
        char *body = command == &evd_command_release_fence ? json_of("{'scopeId':'%s','reason':'R'}", stage)
                     : command == &evd_command_set_team_size
                         ? json_of("{'stages':['%s'],'reviewers':1,'consensus':true}", stage)
                     : script[i].body == NULL ? NULL
                                              : json_of("%s", script[i].body);
        if (budgeted != NULL) calls_watch(house);
        struct reply reply = ask_ok(house, command, path, person(0), command_id(80000 + i), body);
        if (budgeted != NULL) {
            expect_store_calls(house, i);
            budgeted(command);
        }
        if (command == &evd_command_complete_stage) ids.operation = imports_id(&reply, "id");
        if (command == &evd_command_request_change) ids.change = imports_id(&reply, "id");
        if (!script[i].leaves_running) operations_finish(house);
        reply_done(&reply);
        free(body);
    }
}
