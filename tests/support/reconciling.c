#include "reconciling.h"

#include "calls.h"
#include "evidenced/base/array.h"
#include "imports.h"
#include "publishing.h"

#include <ctype.h>

#define SAVE "{" RECONCILING_BASES "," RECONCILING_CHOICE("chosen") "}"

static const struct {
    const struct evd_command *command;
    unsigned who, store_calls;
    const char *body;
} script[] = {
    {&evd_command_list_tasks, 3, 7, NULL},
    {&evd_command_assign_task, 0, 14, "{'assigneeId':$person,'expiresInMinutes':100}"},
    {&evd_command_list_own_tasks, 3, 7, NULL},
    {&evd_command_next_task, 3, 11, NULL},
    {&evd_command_release_task, 0, 14, "{'generation':$generation}"},
    {&evd_command_start_task, 3, 12, "{}"},
    {&evd_command_get_comparison, 3, 9, NULL},
    {&evd_command_put_reconciliation_draft, 3, 9,
     "{'generation':$generation,'draftEtag':$draftEtag,'baseVersion':null," RECONCILING_CHOICE("typed") "}"},
    {&evd_command_list_requested_reviews, 1, 3, NULL},
    {&evd_command_request_review, 3, 19, "{'generation':$generation,'candidate':'A'}"},
    {&evd_command_save_reconciliation, 3, 18, SAVE},
    {&evd_command_complete_reconciliation, 3, 27, SAVE},
    {&evd_command_get_gold, 1, 8, NULL},
    {&evd_command_raise_query, 1, 15, "{'revision':$revision,'message':'Why?'}"},
    {&evd_command_list_queries, 3, 8, NULL},
    {&evd_command_claim_query, 3, 13, "{}"},
    {&evd_command_resolve_query, 3, 17, "{'generation':1,'accept':false,'reply':'No.'}"},
    {&evd_command_retract_gold, 3, 17, "{'baseGold':$goldId,'reason':'Wrong paper.'}"},
    {&evd_command_set_form_consensus, 0, 5, "{'consensus':true}"},
    {&evd_command_approve_unanimous, 0, 7, "{}"},
    {&evd_command_release_member, 0, 6, "{'dryRun':true}"},
    {&evd_command_withdraw_member_work, 0, 6, "{'reason':'Second account.'}"},
};

/* Without `seen`, members get placeholder values of the right type. */
static char *expand(const char *body, const json_t *seen) {
    char *text;
    size_t size;
    if (body == NULL) return NULL;
    FILE *out = open_memstream(&text, &size);
    for (; *body != '\0'; body++) {
        size_t length = 0;
        while (*body == '$' && isalpha((unsigned char)body[length + 1]))
            length++;
        if (length == 0)
            (void)fputc(*body == '\'' ? '"' : *body, out);
        else if (seen != NULL)
            ck_assert_msg(json_dumpf(json_object_getn(seen, body + 1, length), out, JSON_ENCODE_ANY) == 0, "%s", body);
        else
            (void)fputs(strncmp(body + 1, "generation", length) == 0 || strncmp(body + 1, "draftEtag", length) == 0
                            ? "1"
                            : "\"11111111-1111-4111-8111-111111111111\"",
                        out);
        body += length;
    }
    (void)fclose(out);
    return text;
}

static const char *usual_body(const struct evd_command *command) {
    for (size_t i = 0; i < EVD_COUNT_OF(script); i++)
        if (script[i].command == command) return script[i].body;
    return NULL;
}

char *reconciling_body(const struct evd_command *command) {
    return expand(usual_body(command), NULL);
}

/* Of a list, takes the item about q2 or else the first. */
static void remember(json_t *seen, json_t *body) {
    const char *name;
    json_t *value;
    (void)json_object_update(seen, body);
    json_object_foreach(body, name, value) {
        (void)json_object_update(seen, value);
        for (size_t i = 0; i < json_array_size(value); i++) {
            const char *question = json_string_value(json_object_get(json_array_get(value, i), "question"));
            if (i == 0 || (question != NULL && strcmp(question, "q2") == 0))
                (void)json_object_update(seen, json_array_get(value, i));
        }
    }
}

static evd_uuid seen_id(const struct reconciling *run, const char *name) {
    return imports_id(&(struct reply){.body = run->seen}, name);
}

enum evd_outcome_code reconciling_ask(struct reconciling *run, const struct evd_command *command, unsigned who,
                                      const char *body) {
    char *text = expand(body == NULL ? usual_body(command) : body, run->seen);
    struct reply reply = ask(run->house, command, run->ids, person(who), command_id(run->key++), text);
    free(text);
    reply_done(&run->last);
    run->last = reply;
    if (reply.code == EVD_OK) remember(run->seen, reply.body);
    if (reply.code == EVD_OK && command == &evd_command_raise_query) run->ids.concern = seen_id(run, "id");
    return reply.code;
}

static void must(struct reconciling *run, const struct evd_command *command, unsigned who, const char *body) {
    enum evd_outcome_code code = reconciling_ask(run, command, who, body);
    ck_assert_msg(code == EVD_OK, "%s: %s", command->name, evd_outcome_entry_of(code)->name);
}

void reconciling_open(struct reconciling *run, struct house *house) {
    *run = (struct reconciling){.house = house, .key = 90000, .seen = json_object()};
    must(run, &evd_command_create_project, 0, "{'name':'Gold'}");
    run->ids.project = seen_id(run, "id");
    must(run, &evd_command_create_form, 0,
         "{'name':'F','capacity':{'target':2},'questions':[{'id':'q1','label':'1','kind':'text'},{'id':'q2','label':'2'"
         ",'kind':'text'}]}");
    run->ids.form = seen_id(run, "id");
    must(run, &evd_command_create_stage, 0, "{'name':'S','formId':$id}");
    json_object_set(run->seen, "stage", json_object_get(run->seen, "id"));
    must(run, &evd_command_publish_form, 0, "{'baseVersion':2}");
    must(run, &evd_command_add_studies, 0, "{'studies':[{'title':'T'}]}");
    run->ids.study = seen_id(run, "studyId");
    for (unsigned who = 1; who <= 3; who++) {
        char id[EVD_UUID_TEXT_BYTES + 1];
        evd_uuid_format(person(who), id);
        json_object_set_new(run->seen, "person", json_string(id));
        must(run, &evd_command_set_member, 0,
             who < 3 ? "{'investigatorId':$person,'roles':['reviewer']}"
                     : "{'investigatorId':$person,'roles':['reconciler']}");
        if (who < 3)
            must(run, &evd_command_complete, who,
                 "{'stage':$stage,'formVersion':1,'baseVersion':null,'draft':null,'answers':["
                 "{'question':'q1','value':'same','baseRevision':null},{'question':'q2','value':$person,'baseRevision':"
                 "null}]}");
    }
}

void reconciling_close(struct reconciling *run) {
    reply_done(&run->last);
    json_decref(run->seen);
}

void reconciling_run_all(struct house *house, void (*budgeted)(const struct evd_command *)) {
    struct reconciling run;
    reconciling_open(&run, house);
    run.ids.investigator = person(2);
    for (size_t i = 0; i < EVD_COUNT_OF(script); i++) {
        if (budgeted != NULL) calls_watch(house);
        must(&run, script[i].command, script[i].who, NULL);
        if (budgeted == NULL) continue;
        const char *calls = calls_watched(house);
        unsigned count = 0;
        for (const char *at = calls; *at != '\0'; at++)
            count += *at == '\n';
        ck_assert_msg(count == script[i].store_calls, "%s made %u store calls:\n%s", script[i].command->name, count,
                      calls);
        budgeted(script[i].command);
    }
    operations_finish(house);
    reconciling_close(&run);
}
