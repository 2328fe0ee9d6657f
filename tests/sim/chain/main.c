/* The steps of the chain scenario. CHAIN_SEED=N runs one seed and prints its steps. */
#include "chain.h"

#include "evidenced/base/limits.h"
#include "evidenced/commands/plans.h"
#include "evidenced/domain/study.h"
#include "evidenced/records/keys.h"
#include "evidenced/runtime/job.h"

#include <stdlib.h>

enum { SEEDS = 8, STEPS = 150, FIRST_STUDIES = 5, SETTLING_ROUNDS = 40 };

#define ID(id)     chain_json_id(chain, id)
#define DEFINITION "'definition':{'criteria':'Step %u','agreement':{'mode':'%s','consensus':true}}"
#define QUESTIONS  "'questions':[{'id':'q','label':'Step %u','kind':'text'}]"

static const char *const modes[MODES] = {"single", "dual", "tieBreak"};

/* What a step acts on; chain->ids points at it. */
struct target {
    unsigned stage, study, who;
};

static unsigned below(struct chain *chain, unsigned bound) {
    chain->random = chain->random * UINT64_C(6364136223846793005) + UINT64_C(1442695040888963407);
    return (unsigned)(chain->random >> 33) % bound;
}

/* Mostly Include, so that studies reach the last stage. */
static const char *verdict(struct chain *chain) {
    return below(chain, 5) == 0 ? "exclude" : "include";
}

static const struct evd_profile_summary *screening_of(struct chain *chain, struct target at) {
    return evd_screening_find(chain_study(chain, at.study), chain->stages[at.stage].profile);
}

static evd_uuid own_vote(struct chain *chain, struct target at) {
    const struct evd_vote *vote = evd_screening_vote(screening_of(chain, at), person(at.who));
    return vote == NULL ? evd_uuid_nil() : vote->decision;
}

static bool decide(struct chain *chain, struct target at, const char *decision) {
    return chain_try(chain, &evd_command_decide, at.who,
                     json_of("{'profileVersion':%u,'decision':'%s','baseDecision':%s}",
                             chain->stages[at.stage].published, decision, ID(own_vote(chain, at))));
}

static bool vote(struct chain *chain, struct target at) {
    return evd_uuid_is_nil(own_vote(chain, at)) && decide(chain, at, verdict(chain));
}

static bool correct_vote(struct chain *chain, struct target at) {
    return !evd_uuid_is_nil(own_vote(chain, at)) && decide(chain, at, verdict(chain));
}

static bool withdraw_vote(struct chain *chain, struct target at) {
    evd_uuid base = own_vote(chain, at);
    return !evd_uuid_is_nil(base) &&
           chain_try(chain, &evd_command_withdraw_vote, at.who, json_of("{'baseDecision':%s}", ID(base)));
}

static bool rule(struct chain *chain, struct target at, unsigned who, const char *more) {
    const struct evd_screening_outcome *outcome = screening_of(chain, at)->outcome;
    const char *inputs = "";
    if (outcome == NULL || outcome->inputs.count == 0) return false;
    for (size_t i = 0; i < outcome->inputs.count; i++)
        inputs = evd_text_print(&chain->arena, "%s%s%s", inputs, i == 0 ? "" : ",", ID(outcome->inputs.items[i])).bytes;
    return chain_try(chain, &evd_command_adjudicate, who,
                     json_of("{'profileVersion':%u,'decision':'%s','inputs':[%s],'baseDecision':%s%s}",
                             chain->stages[at.stage].published, verdict(chain), inputs, ID(outcome->adjudication),
                             more));
}

static bool adjudicate(struct chain *chain, struct target at) {
    return rule(chain, at, ADMIN, "");
}

static bool settle_by_consensus(struct chain *chain, struct target at) {
    return !evd_uuid_is_nil(own_vote(chain, at)) && rule(chain, at, at.who, "");
}

static bool overrule(struct chain *chain, struct target at) {
    return rule(chain, at, ADMIN, ",'overruleReason':'Misread'");
}

static evd_uuid session_base(struct chain *chain, struct target at) {
    chain->ids.investigator = person(at.who);
    chain->ids.session = evd_study_session_id(chain_study(chain, at.study), chain->ids.form, person(at.who));
    if (!chain_try(chain, &evd_command_get_session_by_id, ADMIN, NULL)) return evd_uuid_nil();
    return BEHIND_READ(&chain->house, form_session, chain->ids.session, &chain->arena)->current_version;
}

static bool extract(struct chain *chain, struct target at) {
    evd_uuid base = session_base(chain, at);
    return chain_try(chain, below(chain, 4) == 0 ? &evd_command_save : &evd_command_complete, at.who,
                     json_of("{'stage':%s,'formVersion':%u,'baseVersion':%s,'draft':null,'answers':[%s]}",
                             ID(chain->ids.stage), chain->stages[EXTRACTION].published, ID(base),
                             evd_uuid_is_nil(base) ? "{'question':'q','value':'A','baseRevision':null}" : ""));
}

static bool withdraw_session(struct chain *chain, struct target at) {
    evd_uuid base = session_base(chain, at);
    return !evd_uuid_is_nil(base) &&
           chain_try(chain, &evd_command_release_place, ADMIN, json_of("{'baseVersion':%s}", ID(base)));
}

static bool write_resolution(struct chain *chain, const struct evd_command *command) {
    if (!chain_try(chain, &evd_command_start_task, ADMIN, NULL)) return false;
    const json_t *comparison = chain_must(chain, &evd_command_get_comparison, ADMIN, NULL);
    const json_t *task = json_object_get(comparison, "task");
    json_t *body =
        json_pack("{s:O, s:O, s:O?, s:O?, s:b, s:{s:[]}}", "generation", json_object_get(task, "generation"),
                  "inputEtag", json_object_get(comparison, "inputEtag"), "baseGold", json_object_get(task, "goldId"),
                  "baseVersion", json_object_get(task, "versionId"), "completeAnyway", 1, "resolution", "answers");
    chain_must(chain, command, ADMIN, json_dumps(body, 0));
    json_decref(body);
    return true;
}

static bool reconcile(struct chain *chain, struct target at) {
    (void)at;
    return write_resolution(chain, &evd_command_complete_reconciliation);
}

static bool save_resolution(struct chain *chain, struct target at) {
    if (!write_resolution(chain, &evd_command_save_reconciliation)) return false;
    long long generation = evd_summary_of(chain_study(chain, at.study))->tasks.items[0].generation;
    chain_must(chain, &evd_command_release_task, ADMIN, json_of("{'generation':%lld}", generation));
    return true;
}

static bool retract_gold(struct chain *chain, struct target at) {
    const struct evd_canonical_summary *summary = evd_summary_of(chain_study(chain, at.study));
    return summary->tasks.count > 0 && !evd_uuid_is_nil(summary->tasks.items[0].gold) &&
           chain_try(chain, &evd_command_retract_gold, ADMIN,
                     json_of("{'baseGold':%s,'reason':'Wrong paper'}", ID(summary->tasks.items[0].gold)));
}

/* Gold whose candidates are gone cannot be reconciled again. */
static bool settle_task(struct chain *chain, struct target at) {
    return reconcile(chain, at) || retract_gold(chain, at);
}

static bool merge(struct chain *chain, struct target at) {
    unsigned into = (at.study + 1 + below(chain, chain->study_count - 1)) % chain->study_count;
    study_set pair = 1U << into | 1U << at.study;
    const struct expected before = chain_expected(chain);
    if ((before.present & pair) != pair ||
        !chain_try(chain, &evd_command_merge_study, ADMIN, json_of("{'into':%s}", ID(chain->studies[into]))))
        return false;
    const struct expected after = chain_expected(chain);
    for (unsigned stage = 0; stage < PROFILES; stage++)
        if ((before.stages[stage].results[INCLUDED] & pair) != 0 &&
            (before.stages[stage].results[EXCLUDED] & pair) != 0)
            CHAIN_EXPECT(chain, after.stages[stage].results[CONFLICT] >> into & 1, "study %u is no conflict", into);
    return true;
}

static bool split(struct chain *chain, struct target at) {
    study_set primaries = 0;
    for (unsigned i = 0; i < chain->study_count; i++)
        if (evd_uuids_contain(chain_study(chain, i)->aliases, chain->studies[at.study])) primaries |= 1U << i;
    if (!chain_try(chain, &evd_command_split_study, ADMIN, json_of("{}"))) return false;
    chain->was_split |= primaries;
    return true;
}

static bool remove_study(struct chain *chain, struct target at) {
    (void)at;
    return chain_try(chain, &evd_command_remove_study, ADMIN, json_of("{'reason':'Retracted'}"));
}

static bool restore_study(struct chain *chain, struct target at) {
    (void)at;
    return chain_try(chain, &evd_command_restore_study, ADMIN, json_of("{}"));
}

static bool set_retrieval(struct chain *chain, struct target at) {
    static const char *const statuses[] = {"sought", "retrieved", "notRetrieved"};
    if (chain_study(chain, at.study)->removed != NULL) return false;
    const char *base =
        json_string_value(json_object_get(chain_must(chain, &evd_command_get_study, ADMIN, NULL), "retrieval"));
    json_t *body = json_pack("{s:s, s:s?}", "status", statuses[below(chain, 3)], "baseStatus", base);
    bool succeeded = chain_try(chain, &evd_command_set_retrieval, ADMIN, json_dumps(body, 0));
    json_decref(body);
    return succeeded;
}

static bool open_batch(struct chain *chain, struct target at) {
    struct chain_stage *stage = &chain->stages[at.stage];
    bool opens_all = stage->is_batched && below(chain, 2) == 0;
    if (!chain_try(chain, &evd_command_open_batch, ADMIN,
                   json_of("{'planVersion':%u,%s}", stage->batches, opens_all ? "'all':true" : "'count':2")))
        return false;
    stage->batches++;
    stage->is_batched = !opens_all;
    return true;
}

static long long head_version(struct chain *chain, const struct evd_command *get) {
    return json_integer_value(json_object_get(chain_must(chain, get, ADMIN, NULL), "version"));
}

static bool republish_profile(struct chain *chain, struct target at) {
    struct chain_stage *stage = &chain->stages[at.stage];
    unsigned mode = below(chain, MODES);
    bool voids_votes = below(chain, 4) == 0;
    if (!chain_try(chain, &evd_command_edit_profile, ADMIN,
                   json_of("{'baseVersion':%lld," DEFINITION "}", head_version(chain, &evd_command_get_profile),
                           chain->step, modes[mode])) ||
        !chain_try(chain, &evd_command_publish_profile, ADMIN,
                   json_of("{'baseVersion':%lld,'policy':{'completed':'%s'}}",
                           head_version(chain, &evd_command_get_profile), voids_votes ? "notCounted" : "keepCounted")))
        return false;
    stage->mode = mode;
    stage->published++;
    if (voids_votes) stage->counted_from = stage->published;
    return true;
}

static bool republish_form(struct chain *chain, struct target at) {
    if (!chain_try(
            chain, &evd_command_edit_form, ADMIN,
            json_of("{'baseVersion':%lld," QUESTIONS "}", head_version(chain, &evd_command_get_form), chain->step)) ||
        !chain_try(chain, &evd_command_publish_form, ADMIN,
                   json_of("{'baseVersion':%lld,'policy':{'completed':'%s'}}",
                           head_version(chain, &evd_command_get_form),
                           below(chain, 2) == 0 ? "needsUpdating" : "keepCounted")))
        return false;
    chain->stages[at.stage].published++;
    return true;
}

static bool complete_stage(struct chain *chain, struct target at) {
    if (chain->stages[at.stage].is_completed) return false;
    bool is_ready = json_is_true(json_object_get(chain_must(chain, &evd_command_get_readiness, ADMIN, NULL), "ready"));
    bool completed = chain_try(chain, &evd_command_complete_stage, ADMIN, json_of("{}"));
    CHAIN_EXPECT(chain, completed == is_ready, "readiness and completion of stage %u disagree", at.stage);
    return chain->stages[at.stage].is_completed = completed;
}

static bool reopen_stage(struct chain *chain, struct target at) {
    if (!chain->stages[at.stage].is_completed) return false;
    chain_must(chain, &evd_command_reopen_stage, ADMIN, json_of("{'reason':'More work'}"));
    chain->stages[at.stage].is_completed = false;
    return true;
}

static void set_roles(struct chain *chain, unsigned who, const char *roles) {
    chain_must(chain, &evd_command_set_member, ADMIN,
               json_of("{'investigatorId':%s,'roles':[%s]}", ID(person(who)), roles));
}

static bool leave(struct chain *chain, struct target at) {
    if (at.who != REVIEWERS || chain->has_left[at.who]) return false;
    set_roles(chain, at.who, "");
    return chain->has_left[at.who] = true;
}

static bool add_study(struct chain *chain, struct target at) {
    (void)at;
    if (chain->study_count == MAX_STUDIES) return false;
    const json_t *rows = json_object_get(chain_must(chain, &evd_command_add_studies, ADMIN,
                                                    json_of("{'studies':[{'title':'T%u'}]}", chain->study_count)),
                                         "rows");
    chain->studies[chain->study_count++] = imports_id(&(struct reply){.body = json_array_get(rows, 0)}, "studyId");
    return true;
}

/* A vote on an abstract, from another tool. */
static bool adopt(struct chain *chain, struct target at) {
    at.stage = ABSTRACTS;
    if (!evd_uuid_is_nil(chain->external_stage) || chain->stages[ABSTRACTS].is_completed || chain->has_left[at.who] ||
        chain_study(chain, at.study)->removed != NULL ||
        evd_screening_took_part(screening_of(chain, at), person(at.who)))
        return false;
    chain_must(chain, &evd_command_create_stage, ADMIN,
               json_of("{'name':'E','source':'external','profileId':%s}", ID(chain->stages[ABSTRACTS].profile)));
    chain->ids.stage = chain->external_stage = imports_id(&chain->last, "id");
    struct asked *load =
        chain_request(chain, &evd_command_create_bulk_update, ADMIN,
                      json_of("studyId,stageId,reviewerId,decision\n%s,%s,%s,%s\n", ID(chain->ids.study),
                              ID(chain->ids.stage), ID(person(at.who)), verdict(chain)));
    asked_call(load)->media = EVD_MEDIA_CSV;
    ck_assert(chain_send(chain, load));
    chain_must(chain, &evd_command_adopt_stage, ADMIN, NULL);
    CHAIN_EXPECT(chain, !evd_uuid_is_nil(own_vote(chain, at)), "study %u lacks the adopted vote", at.study);
    return true;
}

/* Until the job has run, progress counts the studies instead of adding up the commands' changes. */
static bool fold_progress(struct chain *chain, struct target at) {
    (void)at;
    for (struct evd_job_run run = {.again = true}; run.again;) {
        struct asked *asked =
            asked_new(&chain->house, evd_job_fold_statistics.command, (struct evd_ids){.project = chain->ids.project},
                      evd_uuid_nil(), evd_uuid_nil(), NULL);
        run.again = false;
        asked_call(asked)->request = &run;
        asked_go(asked);
        asked_await(asked);
        ck_assert_int_eq(asked_call(asked)->outcome.code, EVD_OK);
        asked_drop(asked);
    }
    return true;
}

#define ACTION(function, weight, first, last)                                                                          \
    { #function, function, weight, first, last }

static const struct action {
    const char *name;
    bool (*run)(struct chain *chain, struct target at); /* false: refused, or not applicable */
    unsigned weight, first_stage, last_stage;
} actions[] = {
    ACTION(vote, 150, ABSTRACTS, FULL_TEXT),
    ACTION(correct_vote, 24, ABSTRACTS, FULL_TEXT),
    ACTION(withdraw_vote, 6, ABSTRACTS, FULL_TEXT),
    ACTION(adjudicate, 20, ABSTRACTS, FULL_TEXT),
    ACTION(settle_by_consensus, 40, ABSTRACTS, FULL_TEXT),
    ACTION(overrule, 5, ABSTRACTS, FULL_TEXT),
    ACTION(extract, 70, EXTRACTION, EXTRACTION),
    ACTION(withdraw_session, 10, EXTRACTION, EXTRACTION),
    ACTION(reconcile, 30, EXTRACTION, EXTRACTION),
    ACTION(save_resolution, 15, EXTRACTION, EXTRACTION),
    ACTION(retract_gold, 12, EXTRACTION, EXTRACTION),
    ACTION(merge, 5, ABSTRACTS, ABSTRACTS),
    ACTION(split, 16, ABSTRACTS, ABSTRACTS),
    ACTION(remove_study, 3, ABSTRACTS, ABSTRACTS),
    ACTION(restore_study, 16, ABSTRACTS, ABSTRACTS),
    ACTION(set_retrieval, 6, ABSTRACTS, ABSTRACTS),
    ACTION(open_batch, 4, ABSTRACTS, EXTRACTION),
    ACTION(republish_profile, 2, ABSTRACTS, FULL_TEXT),
    ACTION(republish_form, 1, EXTRACTION, EXTRACTION),
    ACTION(complete_stage, 3, ABSTRACTS, EXTRACTION),
    ACTION(reopen_stage, 16, ABSTRACTS, EXTRACTION),
    ACTION(leave, 1, ABSTRACTS, ABSTRACTS),
    ACTION(add_study, 1, ABSTRACTS, ABSTRACTS),
    ACTION(adopt, 2, ABSTRACTS, ABSTRACTS),
    ACTION(fold_progress, 2, ABSTRACTS, ABSTRACTS),
};

enum { ACTIONS = sizeof actions / sizeof *actions };

static void set_up(struct chain *chain) {
    struct chain_stage *stages = chain->stages;
    chain_must(chain, &evd_command_create_project, ADMIN, json_of("{'name':'Chain'}"));
    chain->house.project = chain->ids.project = imports_id(&chain->last, "id");
    chain->house.admin = person(ADMIN);
    for (unsigned who = 1; who <= REVIEWERS; who++)
        set_roles(chain, who, who == 1 ? "'reviewer','reconciler'" : "'reviewer'");
    chain_must(chain, &evd_command_create_form, ADMIN,
               json_of("{'name':'F','capacity':{'target':1}," QUESTIONS "}", 0U));
    chain->ids.form = imports_id(&chain->last, "id");
    for (unsigned at = 0; at < STAGES; at++) {
        stages[at] = (struct chain_stage){.published = 1, .mode = below(chain, MODES)};
        if (at < PROFILES) {
            chain_must(chain, &evd_command_create_profile, ADMIN,
                       json_of("{'name':'P%u'," DEFINITION "}", at, 0U, modes[stages[at].mode]));
            chain->ids.profile = stages[at].profile = imports_id(&chain->last, "id");
            chain_must(chain, &evd_command_publish_profile, ADMIN, json_of("{'baseVersion':1}"));
        }
        chain_must(chain, &evd_command_create_stage, ADMIN,
                   json_of("{'name':'S%u','%s':%s%s%s}", at, at < PROFILES ? "profileId" : "formId",
                           ID(at < PROFILES ? stages[at].profile : chain->ids.form),
                           at == 0 ? "" : ",'requiresInclude':", at == 0 ? "" : ID(stages[at - 1].profile)));
        stages[at].id = imports_id(&chain->last, "id");
    }
    chain_must(chain, &evd_command_publish_form, ADMIN, json_of("{'baseVersion':2}"));
    while (chain->study_count < FIRST_STUDIES)
        (void)add_study(chain, (struct target){0});
}

static const struct action *draw_action(struct chain *chain) {
    unsigned total = 0;
    for (size_t i = 0; i < ACTIONS; i++)
        total += actions[i].weight;
    const struct action *action = actions;
    for (unsigned left = below(chain, total); left >= action->weight; action++)
        left -= action->weight;
    return action;
}

static void end_step(struct chain *chain) {
    chain_check_readers(chain);
    chain->step++;
}

/* Draws actions until one succeeds, and returns its index. */
static size_t take_step(struct chain *chain) {
    for (;;) {
        const struct action *action = draw_action(chain);
        struct target at = {.stage = action->first_stage + below(chain, action->last_stage - action->first_stage + 1)};
        at.study = below(chain, chain->study_count);
        at.who = 1 + below(chain, REVIEWERS);
        evd_arena_done(&chain->arena);
        evd_arena_init(&chain->arena, EVD_LIMIT_CALL_ARENA_BYTES);
        chain->action = action->name;
        chain_select(chain, at.stage, at.study);
        if (!action->run(chain, at)) continue;
        if (getenv("CHAIN_SEED") != NULL)
            (void)fprintf(stderr, "%u: %s, stage %u, study %u, reviewer %u\n", chain->step, action->name, at.stage,
                          at.study, at.who);
        end_step(chain);
        return (size_t)(action - actions);
    }
}

/* The administrator alone resolves what readiness lists. */
static void settle_and_complete(struct chain *chain, unsigned stage) {
    chain->action = "settling";
    for (unsigned round = 0; round < SETTLING_ROUNDS; round++) {
        chain_select(chain, stage, 0);
        if (complete_stage(chain, (struct target){.stage = stage})) break;
        struct reply blocker = {
            .body = json_array_get(
                json_object_get(chain_must(chain, &evd_command_get_readiness, ADMIN, NULL), "blockers"), 0)};
        const char *kind = evd_text_print(&chain->arena, "%s", text_of(&blocker, "kind")).bytes;
        struct target at = {.stage = stage, .study = chain_study_index(chain, text_of(&blocker, "studyId"))};
        bool (*resolve)(struct chain *, struct target) = withdraw_session;
        if (strcmp(kind, "conflict") == 0) resolve = adjudicate;
        if (strcmp(kind, "reconciliation") == 0) resolve = settle_task;
        while (resolve == withdraw_session && !evd_uuid_equal(person(at.who), imports_id(&blocker, "reviewerId")))
            at.who++;
        chain_select(chain, stage, at.study);
        if (!resolve(chain, at))
            CHAIN_EXPECT(chain, false, "the %s blocker on study %u cannot be resolved: %s", kind, at.study,
                         evd_outcome_entry_of(chain->last.code)->name);
        end_step(chain);
    }
    CHAIN_EXPECT(chain, chain->stages[stage].is_completed, "stage %u cannot be completed", stage);
    end_step(chain);
}

static void open_chain(struct chain *chain, unsigned seed) {
    *chain = (struct chain){.seed = seed, .random = seed, .action = "setting up"};
    evd_arena_init(&chain->arena, EVD_LIMIT_CALL_ARENA_BYTES);
    house_open(&chain->house, 0);
    set_up(chain);
    end_step(chain);
}

static void complete_and_close(struct chain *chain) {
    for (unsigned stage = 0; stage < STAGES; stage++) {
        chain_select(chain, stage, 0);
        (void)reopen_stage(chain, (struct target){.stage = stage});
        settle_and_complete(chain, stage);
    }
    chain->ids.stage = chain->external_stage;
    if (!evd_uuid_is_nil(chain->ids.stage)) chain_must(chain, &evd_command_complete_stage, ADMIN, json_of("{}"));
    imports_expect_sound(&(struct imports){.house = &chain->house});
    reply_done(&chain->last);
    house_close(&chain->house);
    evd_arena_done(&chain->arena);
}

static void run_seed(unsigned seed, unsigned succeeded[ACTIONS]) {
    struct chain chain;
    open_chain(&chain, seed);
    while (chain.step <= STEPS)
        succeeded[take_step(&chain)]++;
    complete_and_close(&chain);
}

START_TEST(a_saved_resolution_blocks_completion_only_while_it_has_candidates) {
    struct chain chain;
    open_chain(&chain, 0);
    for (unsigned stage = 0; stage < PROFILES; stage++) {
        chain_select(&chain, stage, 0);
        for (unsigned who = 1; who <= (chain.stages[stage].mode == SINGLE ? 1U : 2U); who++)
            ck_assert(decide(&chain, (struct target){.stage = stage, .who = who}, "include"));
    }
    const struct target at = {.stage = EXTRACTION, .who = 1};
    chain_select(&chain, EXTRACTION, 0);
    while (chain_expected(&chain).ready == 0)
        ck_assert(extract(&chain, at));
    ck_assert(save_resolution(&chain, at));
    ck_assert(!complete_stage(&chain, at));
    ck_assert(withdraw_session(&chain, at));
    complete_and_close(&chain);
}
END_TEST

START_TEST(every_reader_agrees_about_every_study_and_every_stage_can_be_completed) {
    unsigned succeeded[ACTIONS] = {0};
    const char *only = getenv("CHAIN_SEED");
    if (only != NULL) {
        run_seed((unsigned)strtoul(only, NULL, 10), succeeded);
        return;
    }
    for (unsigned seed = 1; seed <= SEEDS; seed++)
        run_seed(seed, succeeded);
    for (size_t i = 0; i < ACTIONS; i++)
        ck_assert_msg(succeeded[i] > 0, "%s never succeeded", actions[i].name);
}
END_TEST

EVD_TEST_MAIN("chain", a_saved_resolution_blocks_completion_only_while_it_has_candidates,
              every_reader_agrees_about_every_study_and_every_stage_can_be_completed)
