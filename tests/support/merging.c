#include "merging.h"

#include "calls.h"
#include "evidenced/base/array.h"
#include "imports.h"
#include "publishing.h"
#include "reconciling.h"

#include "evidenced/records/keys.h"

#define TWINS(title) "{'title':'" title "','year':2020},{'title':'" title "'}"

static const struct {
    const struct evd_command *command;
    unsigned store_calls; /* 0: not checked */
    const char *body;
} script[] = {
    {&evd_command_create_project, 0, "{'name':'Duplicates'}"},
    {&evd_command_add_studies, 0, "{'studies':[" TWINS("Walking") "," TWINS("Swimming") "]}"},
    {&evd_command_find_duplicates, 8, "{}"},
    {&evd_command_count_duplicates, 7, NULL},
    {&evd_command_list_doubtful_merges, 5, NULL},
    {&evd_command_approve_merge, 7, "{'mergeId':$studyId}"},
    {&evd_command_list_duplicates, 3, NULL},
    {&evd_command_reject_duplicate, 6, "{}"},
    {&evd_command_list_rejected_duplicates, 3, NULL},
    {&evd_command_reopen_duplicate, 6, "{}"},
    {&evd_command_reject_duplicate, 6, "{}"},
    {&evd_command_list_duplicates, 3, NULL},
    {&evd_command_confirm_duplicate, 11, "{}"},
    {&evd_command_list_study_events, 2, NULL},
    {&evd_command_add_studies, 0, "{'studies':[{'title':'Running'}]}"},
    {&evd_command_remove_study, 9, "{'reason':'Retracted'}"},
    {&evd_command_restore_study, 9, "{}"},
    {&evd_command_get_study_lifecycle, 3, NULL},
    {&evd_command_add_studies, 0, "{'studies':[{'title':'Jogging'}]}"},
    {&evd_command_merge_study, 11, "{'into':$id}"},
    {&evd_command_split_study, 12, "{}"},
    {&evd_command_add_studies, 0, "{'studies':[{'title':'Rowing','doi':'10.1/r'},{'title':'Rowing','doi':'10.1/r'}]}"},
    {&evd_command_split_citation, 14, "{'citationId':$matchId}"},
};

static void remember_second_row(struct reconciling *run) {
    char id[EVD_UUID_TEXT_BYTES + 1];
    evd_uuid_format(
        evd_made_id("study", run->ids.project, imports_id(&(struct reply){.body = run->seen}, "commandId"), 1), id);
    (void)json_object_set_new(run->seen, "matchId", json_string(id));
}

void merging_run_all(struct house *house, void (*budgeted)(const struct evd_command *)) {
    struct reconciling run = {.house = house, .key = 93000, .seen = json_object()};
    const struct reply seen = {.body = run.seen};
    for (size_t i = 0; i < EVD_COUNT_OF(script); i++) {
        const struct evd_command *command = script[i].command;
        bool is_watched = budgeted != NULL && script[i].store_calls > 0;
        if (command == &evd_command_list_study_events) run.ids.study = evd_uuid_nil();
        if (is_watched) calls_watch(house);
        ck_assert_msg(reconciling_ask(&run, command, 0, script[i].body) == EVD_OK, "%s", command->name);
        if (is_watched) {
            const char *calls = calls_watched(house);
            unsigned count = 0;
            for (const char *line = strchr(calls, '\n'); line != NULL; line = strchr(line + 1, '\n'))
                count++;
            ck_assert_msg(count == script[i].store_calls, "%s made %u store calls:\n%s", command->name, count, calls);
            budgeted(command);
        }
        if (command->commit == EVD_COMMIT_OPERATION) operations_finish(house);
        if (command == &evd_command_create_project) run.ids.project = imports_id(&seen, "id");
        if (command == &evd_command_list_duplicates) run.ids.pair = imports_id(&seen, "id");
        if (command == &evd_command_add_studies) run.ids.study = imports_id(&seen, "studyId");
        if (command == &evd_command_add_studies) remember_second_row(&run);
    }
    reconciling_close(&run);
}
