/*
 * The independence of late answers. In each round two reviewers finish a new study, and the form gains a question. At
 * random the policy asks for it or stops asking, roles change, a reviewer answers, and the lead finalises. The oracle
 * is what the service gives: after each step, both reviewers try to read the other's session and the final answers.
 */
#include "independence.h"

#include <stdlib.h>

enum { FIRST = 1, PAIR = 2, ROUND_STEPS = 6 };

struct round {
    struct chain *chain;
    unsigned version; /* of the form; it added the question with its number */
    bool has_answered[PAIR], has_read[PAIR];
    bool was_shown;     /* somebody had read a late answer when she gave hers */
    bool roles_changed; /* the rule then may assume more access than there was */
};

static void give_roles(struct chain *chain, unsigned reviewer) {
    static const char *const roles[] = {"'reviewer'", "'reviewer','reconciler'"};
    chain_must(chain, &evd_command_set_member, ADMIN,
               json_of("{'investigatorId':%s,'roles':[%s]}", ID(person(FIRST + reviewer)), roles[below(chain, 2)]));
}

static const char *random_policy(struct chain *chain) {
    return below(chain, 2) == 0 ? "{\"completed\":\"keepCounted\",\"askAdditions\":true}"
                                : "{\"completed\":\"keepCounted\",\"askAdditions\":false}";
}

static long long form_number(struct chain *chain, const char *member) {
    return json_integer_value(json_object_get(chain_must(chain, &evd_command_get_form, ADMIN, NULL), member));
}

static void publish_question(struct round *round) {
    struct chain *chain = round->chain;
    const char *questions = "";
    round->version++;
    for (unsigned i = 1; i <= round->version; i++)
        questions = evd_text_print(&chain->arena, "%s%s{\"id\":\"q%u\",\"label\":\"Q%u\",\"kind\":\"text\"}", questions,
                                   i == 1 ? "" : ",", i, i)
                        .bytes;
    chain_must(chain, &evd_command_edit_form, ADMIN,
               json_of("{'baseVersion':%lld,'questions':[%s]}", form_number(chain, "version"), questions));
    chain_must(chain, &evd_command_publish_form, ADMIN,
               json_of("{'baseVersion':%lld,'policy':%s}", form_number(chain, "version"), random_policy(chain)));
}

static void revise_policy(struct round *round) {
    struct chain *chain = round->chain;
    chain_must(chain, &evd_command_revise_form_policy, ADMIN,
               json_of("{'publishedVersion':%u,'baseGeneration':%lld,'policy':%s}", round->version,
                       form_number(chain, "policyGeneration"), random_policy(chain)));
}

/* Answers the form's newest question. */
static void complete_newest(struct round *round, unsigned reviewer, evd_uuid base) {
    struct chain *chain = round->chain;
    chain_must(chain, &evd_command_complete, FIRST + reviewer,
               json_of("{'stage':%s,'formVersion':%u,'baseVersion':%s,'draft':null,"
                       "'answers':[{'question':'q%u','value':'A','baseRevision':null}]}",
                       ID(chain->ids.stage), round->version, ID(base), round->version));
}

static void answer_late(struct round *round, unsigned reviewer) {
    if (round->has_answered[reviewer]) return;
    chain_must(round->chain, &evd_command_get_session, FIRST + reviewer, NULL);
    complete_newest(round, reviewer, imports_id(&round->chain->last, "versionId"));
    round->has_answered[reviewer] = true;
    round->was_shown |= round->has_read[reviewer];
}

/* Takes every answer that the comparison offers. */
static void finalise(struct chain *chain) {
    if (!chain_try(chain, &evd_command_start_task, ADMIN, NULL)) return;
    const json_t *comparison = chain_must(chain, &evd_command_get_comparison, ADMIN, NULL);
    const json_t *task = json_object_get(comparison, "task"), *rows = json_object_get(comparison, "rows");
    json_t *answers = json_array();
    for (size_t i = 0; i < json_array_size(rows); i++)
        if (!json_is_true(json_object_get(json_array_get(rows, i), "agreed")))
            json_array_append_new(answers, json_pack("{s:s, s:s, s:n}", "question",
                                                     string_in(json_array_get(rows, i), "question"), "value", "A",
                                                     "baseRevision"));
    json_t *body = json_pack("{s:O, s:O, s:O?, s:O?, s:s, s:{s:o}}", "generation", json_object_get(task, "generation"),
                             "inputEtag", json_object_get(comparison, "inputEtag"), "baseGold",
                             json_object_get(task, "goldId"), "baseVersion", json_object_get(task, "versionId"),
                             "reason", "Checked", "resolution", "answers", answers);
    chain_must(chain, &evd_command_complete_reconciliation, ADMIN, json_dumps(body, 0));
    json_decref(body);
}

static bool shows_late_answer(struct round *round, const struct evd_command *command, unsigned reviewer) {
    struct chain *chain = round->chain;
    if (!chain_try(chain, command, FIRST + reviewer, NULL)) return false;
    const char *late = evd_text_print(&chain->arena, "q%u", round->version).bytes;
    const json_t *answers = json_object_get(chain->last.body, "answers");
    for (size_t i = 0; i < json_array_size(answers); i++)
        if (strcmp(string_in(json_array_get(answers, i), "question"), late) == 0) return true;
    return false;
}

static void note_reads(struct round *round, unsigned study) {
    struct chain *chain = round->chain;
    for (unsigned reviewer = 0; reviewer < PAIR; reviewer++) {
        chain->ids.session = chain_session(chain, chain_study(chain, study), FIRST + 1 - reviewer)->base.id;
        round->has_read[reviewer] |= shows_late_answer(round, &evd_command_get_session_by_id, reviewer) ||
                                     shows_late_answer(round, &evd_command_get_gold, reviewer);
    }
    chain->step++;
    /* Within one millisecond, stamps do not order commands that share no record. */
    evd_test_clock_advance(&chain->house.clock, 1);
}

static void take_late_step(struct round *round) {
    struct chain *chain = round->chain;
    const unsigned reviewer = below(chain, PAIR), choice = below(chain, 8);
    if (choice < 3) answer_late(round, reviewer);
    if (choice >= 3 && choice < 5) revise_policy(round);
    if (choice >= 5 && choice < 7) finalise(chain);
    if (choice == 7) give_roles(chain, reviewer);
    round->roles_changed |= choice == 7;
}

static long count_independent(struct chain *chain) {
    static const char words[] = "The reviewers worked independently (";
    struct streamed file = chain_download(chain, chain_request(chain, &evd_command_export_methods, ADMIN, NULL), NULL);
    const char *found = strstr(evd_text_print(&chain->arena, "%.*s", (int)file.size_bytes, file.bytes).bytes, words);
    streamed_done(&file);
    return found == NULL ? 0 : strtol(found + strlen(words), NULL, 10);
}

static enum mark run_round(struct round *round) {
    struct chain *chain = round->chain;
    const unsigned study = chain->study_count;
    const long before = count_independent(chain);
    (void)step_add_study(chain, (struct target){0});
    chain_select(chain, EXTRACTION, study);
    for (unsigned reviewer = 0; reviewer < PAIR; reviewer++) {
        give_roles(chain, reviewer);
        complete_newest(round, reviewer, evd_uuid_nil());
    }
    finalise(chain);
    publish_question(round);
    for (unsigned step = 0; step < ROUND_STEPS + PAIR; step++) {
        if (step < ROUND_STEPS)
            take_late_step(round);
        else
            answer_late(round, step - ROUND_STEPS);
        note_reads(round, study);
    }
    finalise(chain);
    const bool is_independent = count_independent(chain) > before;
    CHAIN_EXPECT(chain, round->was_shown ? !is_independent : is_independent || round->roles_changed,
                 "a late answer on study %u %s readable, and the methods say the opposite", study,
                 round->was_shown ? "was" : "was not");
    return is_independent ? INDEPENDENT : UNKNOWN;
}

void independence_run_additions(struct chain *chain, unsigned marks[MARKS]) {
    chain->action = "a round of late answers";
    chain_must(chain, &evd_command_create_project, ADMIN,
               json_of("{'name':'Late','setup':{'stages':[{'name':'2','form':{"
                       "'capacity':{'target':2},'questions':[{'id':'q1','label':'Q1','kind':'text'}]}}]}}"));
    chain->house.project = chain->ids.project = imports_id(&chain->last, "id");
    chain->house.admin = person(ADMIN);
    chain_must(chain, &evd_command_set_member, ADMIN,
               json_of("{'investigatorId':%s,'roles':['observer']}", ID(person(OBSERVER))));
    chain_must(chain, &evd_command_request_disclosure, ADMIN, json_of("{'wholeProject':true}"));
    const json_t *stages = json_object_get(chain_must(chain, &evd_command_list_stages, ADMIN, NULL), "items");
    const struct reply stage = {.body = json_array_get(stages, 0)};
    chain->stages[EXTRACTION].id = imports_id(&stage, "id");
    chain->ids.form = imports_id(&stage, "formId");
    while (chain->study_count < MAX_STUDIES) {
        struct round round = {.chain = chain, .version = 1 + chain->study_count};
        marks[run_round(&round)]++;
    }
    imports_expect_sound(&(struct imports){.house = &chain->house});
}
