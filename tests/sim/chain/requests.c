#include "steps.h"

#include "../../support/publishing.h"

#include "evidenced/domain/studies/study.h"
#include "evidenced/runtime/parameter.h"

#include <stdlib.h>

enum { MAX_PARAMETERS = 24 };

void chain_select(struct chain *chain, unsigned stage, unsigned study) {
    chain->ids.stage = chain->stages[stage].id;
    chain->ids.profile = chain->stages[stage].profile;
    chain->ids.study = chain->studies[study];
}

struct target chain_begin_step(struct chain *chain, const char *action, unsigned first_stage, unsigned last_stage) {
    struct target at = {.stage = first_stage + below(chain, last_stage - first_stage + 1)};
    at.study = below(chain, chain->study_count);
    at.who = chain->first_reviewer + below(chain, chain->team);
    evd_arena_done(&chain->arena);
    evd_arena_init(&chain->arena, EVD_LIMIT_CALL_ARENA_BYTES);
    chain->action = action;
    chain_select(chain, at.stage, at.study);
    return at;
}

void chain_print_step(const struct chain *chain, struct target at) {
    if (getenv("CHAIN_SEED") == NULL) return;
    (void)fprintf(stderr, "%u: %s, stage %u, study %u, reviewer %u\n", chain->step, chain->action, at.stage, at.study,
                  at.who);
}

struct asked *chain_request(struct chain *chain, const struct evd_command *command, unsigned who, char *body) {
    struct evd_ids ids = chain->ids;
#define KEEP_IF_NAMED(name)                                                                                            \
    if (strstr(command->path, "{" #name "}") == NULL) ids.name = evd_uuid_nil();
    EVD_PATH_IDS(KEEP_IF_NAMED)
#undef KEEP_IF_NAMED
    struct asked *asked = asked_new(&chain->house, command, ids, person(who), command_id(++chain->key), body);
    free(body);
    return asked;
}

struct asked *chain_with(struct chain *chain, struct asked *asked, const char *name, const char *value) {
    struct evd_call *call = asked_call(asked);
    struct evd_argument *arguments = EVD_NEW_ARRAY(&chain->arena, struct evd_argument, MAX_PARAMETERS);
    struct evd_text *text = EVD_NEW(&chain->arena, struct evd_text);
    size_t at = 0;
    while (strcmp(call->command->query[at]->name, name) != 0)
        at++;
    const char *const *choices = call->command->query[at]->values;
    size_t number = choices == NULL;
    while (choices != NULL && strcmp(choices[number], value) != 0)
        number++;
    if (call->arguments != NULL) memcpy(arguments, call->arguments, MAX_PARAMETERS * sizeof *arguments);
    *text = evd_text_from(value);
    arguments[at] = (struct evd_argument){.texts = text, .count = 1, .number = number};
    (void)evd_uuid_parse(*text, &arguments[at].id);
    call->arguments = arguments;
    return asked;
}

struct streamed chain_download(struct chain *chain, struct asked *asked, evd_stamp *ret_cut) {
    struct streamed file = {0};
    while (asked_piece(asked, &file)) {
    }
    CHAIN_EXPECT(chain, file.code == EVD_OK, "%s: %s", asked_call(asked)->command->name,
                 evd_outcome_entry_of(file.code)->name);
    if (ret_cut != NULL) *ret_cut = asked_call(asked)->cut.stamp;
    asked_drop(asked);
    return file;
}

bool chain_send(struct chain *chain, struct asked *asked) {
    const struct evd_command *command = asked_call(asked)->command;
    if (chain->release != NULL) {
        struct reply reply = release_ask(chain, asked);
        reply_done(&chain->last);
        chain->last = reply;
        return reply.code == EVD_OK;
    }
    asked_go(asked);
    asked_await(asked);
    evd_uuid operation = asked_call(asked)->made;
    reply_done(&chain->last);
    chain->last = asked_end(asked);
    if (chain->last.code != EVD_OK) return false;
    if (command->commit == EVD_COMMIT_READ || command->scope == EVD_WRITES_CLAIMS) return true;
    operations_finish(&chain->house);
    return command->commit != EVD_COMMIT_OPERATION ||
           BEHIND_READ(&chain->house, operation, operation, &chain->arena)->status.value == EVD_OPERATION_SUCCEEDED;
}

bool chain_try(struct chain *chain, const struct evd_command *command, unsigned who, char *body) {
    return chain_send(chain, chain_request(chain, command, who, body));
}

json_t *chain_must(struct chain *chain, const struct evd_command *command, unsigned who, char *body) {
    if (!chain_try(chain, command, who, body))
        CHAIN_EXPECT(chain, false, "%s: %s %s", command->name, evd_outcome_entry_of(chain->last.code)->name,
                     json_dumps(chain->last.body, 0));
    return chain->last.body;
}

void chain_set_roles(struct chain *chain, unsigned by, unsigned who, const char *roles) {
    const char *id = chain_json_id(chain, person(who));
    if (chain_try(chain, &evd_command_set_member, by, json_of("{'investigatorId':%s,'roles':[%s]}", id, roles))) return;
    CHAIN_EXPECT(chain, chain->last.code == EVD_STALE_BASE, "SetMember: %s", json_dumps(chain->last.body, 0));
    const json_int_t version = json_integer_value(json_object_get(chain->last.body, "current"));
    chain_must(chain, &evd_command_set_member, by,
               json_of("{'investigatorId':%s,'roles':[%s],'base':{'version':%lld}}", id, roles, version));
}

const char *chain_json_id(struct chain *chain, evd_uuid id) {
    char text[EVD_UUID_TEXT_BYTES + 1];
    evd_uuid_format(id, text);
    return evd_uuid_is_nil(id) ? "null" : evd_text_print(&chain->arena, "\"%s\"", text).bytes;
}

unsigned chain_study_index(struct chain *chain, const char *id) {
    evd_uuid parsed;
    ck_assert(evd_uuid_parse(evd_text_from(id), &parsed));
    unsigned index = 0;
    while (index < chain->study_count && !evd_uuid_equal(chain->studies[index], parsed))
        index++;
    ck_assert_uint_lt(index, chain->study_count);
    return index;
}

const struct evd_study *chain_study(struct chain *chain, unsigned study) {
    release_copy(chain);
    return BEHIND_READ(&chain->house, study, chain->studies[study], &chain->arena);
}

study_set chain_family(struct chain *chain, unsigned study) {
    const struct evd_uuids aliases = chain_study(chain, study)->aliases;
    study_set family = 1U << study;
    for (unsigned i = 0; i < chain->study_count; i++)
        if (evd_uuids_contain(aliases, chain->studies[i])) family |= 1U << i;
    return family;
}

void chain_run_job(struct chain *chain, const struct evd_job *job) {
    for (struct evd_job_run run = {.again = true}; run.again;) {
        struct asked *asked = asked_new(&chain->house, job->command, (struct evd_ids){.project = chain->ids.project},
                                        evd_uuid_nil(), evd_uuid_nil(), NULL);
        run.again = false;
        asked_call(asked)->request = &run;
        asked_go(asked);
        asked_await(asked);
        ck_assert_int_eq(asked_call(asked)->outcome.code, EVD_OK);
        asked_drop(asked);
    }
}

const struct evd_form_session *chain_session(struct chain *chain, const struct evd_study *study, unsigned who) {
    return BEHIND_READ(&chain->house, form_session, evd_study_session_id(study, chain->ids.form, person(who)),
                       &chain->arena);
}

const struct evd_session_draft *chain_draft(struct chain *chain, const struct evd_form_session *session) {
    if (session == NULL) return NULL;
    const struct evd_session_draft *draft = BEHIND_READ(&chain->house, session_draft, session->base.id, &chain->arena);
    return draft != NULL && draft->content != NULL && draft->content->answers.count > 0 ? draft : NULL;
}
