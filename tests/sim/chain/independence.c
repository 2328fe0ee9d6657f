/* The steps of the independence scenario. Strict blinding is on from the start, from part-way, or never. */
#include "independence.h"

#include "evidenced/base/array.h"
#include "evidenced/records/level.h"

enum { STEPS = 160, SWITCH_STEP = 50, DUMP_STEP = 140 };
enum blinding { FROM_THE_START, BY_ACTIVATION, BY_DUMP, BLINDINGS };

static void set_roles(struct independence *model, unsigned who, unsigned roles) {
    struct chain *chain = model->chain;
    chain_must(chain, &evd_command_set_member, ADMIN,
               json_of("{'investigatorId':%s,'roles':[%s%s%s'observer']}", ID(person(who)),
                       (roles & IS_REVIEWER) != 0 ? "'reviewer'," : "",
                       (roles & IS_RECONCILER) != 0 ? "'reconciler'," : "", (roles & IS_ADMIN) != 0 ? "'admin'," : ""));
    model->roles[who] = roles;
}

/* Mostly to those of a reviewer, so that work goes on. The first administrator stays one. */
static bool change_roles(struct independence *model, struct target at) {
    unsigned roles = below(model->chain, 3) == 0 ? IS_REVIEWER : below(model->chain, ROLE_SETS);
    if (below(model->chain, 3) == 0) roles |= IS_REVIEWER;
    set_roles(model, at.who, at.who == ADMIN ? roles | IS_ADMIN : roles);
    return true;
}

/* Returns whether they were allowed to. */
static bool disclose(struct independence *model, unsigned who, char *body, unsigned stages, study_set studies) {
    bool is_allowed = (model->roles[who] & (IS_RECONCILER | IS_ADMIN)) != 0;
    bool succeeded = chain_try(model->chain, &evd_command_request_disclosure, who, body);
    CHAIN_EXPECT(model->chain, succeeded == is_allowed, "asking gives %d for member %u", succeeded, who);
    for (unsigned stage = 0; stage < STAGES && succeeded; stage++)
        for (unsigned study = 0; study < MAX_STUDIES; study++)
            model->histories[stage][study].members[who].has_asked |= (stages >> stage & studies >> study & 1) != 0;
    return succeeded;
}

static bool ask_for_study(struct independence *model, struct target at) {
    struct chain *chain = model->chain;
    return disclose(model, at.who, json_of("{'stage':%s,'study':%s}", ID(chain->ids.stage), ID(chain->ids.study)),
                    1U << at.stage, 1U << at.study);
}

static bool ask_for_stage(struct independence *model, struct target at) {
    struct chain *chain = model->chain;
    return disclose(model, at.who, json_of("{'stage':%s}", ID(chain->ids.stage)), 1U << at.stage, ~0U);
}

static bool vote(struct independence *model, struct target at) {
    if (!step_vote(model->chain, at)) return false;
    independence_note_work(model, at, true);
    return true;
}

static bool correct_vote(struct independence *model, struct target at) {
    if (!step_correct_vote(model->chain, at)) return false;
    independence_note_work(model, at, true);
    return true;
}

static bool withdraw_vote(struct independence *model, struct target at) {
    if (!step_withdraw_vote(model->chain, at)) return false;
    independence_note_withdrawal(model, at);
    return true;
}

/* A withdrawal at random seldom comes before the second vote. */
static bool undo_first_vote(struct independence *model, struct target at) {
    return model->histories[at.stage][at.study].vote_count == 1 && withdraw_vote(model, at);
}

/* Each version has another note, so none repeats the one before it. The values agree. */
static bool extract(struct independence *model, struct target at) {
    struct chain *chain = model->chain;
    evd_uuid version = evd_uuid_nil(), revision = evd_uuid_nil();
    bool completes = below(chain, 3) > 0;
    if ((model->roles[at.who] & IS_REVIEWER) == 0) return false;
    if (model->histories[EXTRACTION][at.study].members[at.who].has_worked) {
        const json_t *answers = json_object_get(chain_must(chain, &evd_command_get_session, at.who, NULL), "answers");
        version = imports_id(&chain->last, "versionId");
        revision = imports_id(&(struct reply){.body = json_array_get(answers, 0)}, "revision");
    }
    if (!chain_try(chain, completes ? &evd_command_complete : &evd_command_save, at.who,
                   json_of("{'stage':%s,'formVersion':1,'baseVersion':%s,'draft':null,'exposures':[],"
                           "'answers':[{'question':'q','value':'o0','notes':'Step %u','baseRevision':%s}]}",
                           ID(chain->ids.stage), ID(version), chain->step, ID(revision))))
        return false;
    independence_note_work(model, at, completes);
    return true;
}

/* The version before the withdrawal may have been a Complete, and the rule does not look that far back. */
static bool withdraw_session(struct independence *model, struct target at) {
    if (!step_withdraw_session(model->chain, at)) return false;
    if (at.who == ADMIN) /* her own withdrawal is classed like a Save */
        independence_note_work(model, at, false);
    else
        model->histories[EXTRACTION][at.study].members[at.who].has_handed_in = true;
    return true;
}

/* `run` changes the oracle's log too. A step of the chain scenario that does not is `shared`. */
static const struct action {
    const char *name;
    unsigned weight, first_stage, last_stage;
    bool (*run)(struct independence *model, struct target at);
    bool (*shared)(struct chain *chain, struct target at);
} actions[] = {
    {"change_roles", 24, ABSTRACTS, ABSTRACTS, .run = change_roles},
    {"ask_for_study", 24, ABSTRACTS, EXTRACTION, .run = ask_for_study},
    {"ask_for_stage", 1, ABSTRACTS, EXTRACTION, .run = ask_for_stage},
    {"vote", 400, ABSTRACTS, FULL_TEXT, .run = vote},
    {"correct_vote", 20, ABSTRACTS, FULL_TEXT, .run = correct_vote},
    {"undo_first_vote", 120, ABSTRACTS, FULL_TEXT, .run = undo_first_vote},
    {"extract", 200, EXTRACTION, EXTRACTION, .run = extract},
    {"withdraw_vote", 16, ABSTRACTS, FULL_TEXT, .run = withdraw_vote},
    {"adjudicate", 60, ABSTRACTS, FULL_TEXT, .shared = step_adjudicate},
    {"withdraw_session", 12, EXTRACTION, EXTRACTION, .run = withdraw_session},
    {"reconcile", 80, EXTRACTION, EXTRACTION, .shared = step_reconcile},
    {"retract_gold", 8, EXTRACTION, EXTRACTION, .shared = step_retract_gold},
};

/* A step without a study may change what anybody can read of any of them. */
static void end_step(struct independence *model, study_set changed) {
    const struct expected expected = chain_expected(model->chain);
    independence_note_access(model, &expected);
    for (unsigned study = 0; study < model->chain->study_count; study++)
        if ((changed >> study & 1) != 0) independence_check_study(model, &expected, study);
    independence_check_methods(model, &expected);
    model->chain->step++;
    /* Within one millisecond, stamps do not order commands that share no record. The oracle needs their order. */
    evd_test_clock_advance(&model->chain->house.clock, 1);
}

static void take_step(struct independence *model) {
    struct chain *chain = model->chain;
    unsigned total = 0;
    for (size_t i = 0; i < EVD_COUNT_OF(actions); i++)
        total += actions[i].weight;
    for (;;) {
        const struct action *action = actions;
        for (unsigned left = below(chain, total); left >= action->weight; action++)
            left -= action->weight;
        const struct target at = chain_begin_step(chain, action->name, action->first_stage, action->last_stage);
        if (!(action->run != NULL ? action->run(model, at) : action->shared(chain, at))) continue;
        chain_print_step(chain, at);
        end_step(model, action->run == change_roles || action->run == ask_for_stage ? ~0U : 1U << at.study);
        return;
    }
}

/* The second profile lets a third vote break a tie. */
static void create_project(struct independence *model) {
    struct chain *chain = model->chain;
    chain_must(chain, &evd_command_create_project, ADMIN,
               json_of("{'name':'Chain','setup':{'stages':["
                       "{'name':'0','profile':{'agreement':{'mode':'dual','consensus':true}}},"
                       "{'name':'1','profile':{'agreement':{'mode':'tieBreak','consensus':true}}},"
                       "{'name':'2','form':{'capacity':{'target':2,'cap':3},'consensus':true,'questions':"
                       "[{'id':'q','label':'Q','kind':'choice','options':[{'id':'o0','label':'O'}]}]}}]}}"));
    chain->house.project = chain->ids.project = imports_id(&chain->last, "id");
    chain->house.admin = person(ADMIN);
    const json_t *stages = json_object_get(chain_must(chain, &evd_command_list_stages, ADMIN, NULL), "items");
    for (size_t i = 0; i < STAGES; i++) {
        const struct reply view = {.body = json_array_get(stages, i)};
        unsigned at = (unsigned)(text_of(&view, "name")[0] - '0');
        chain->stages[at] = (struct chain_stage){
            .id = imports_id(&view, "id"), .published = 1, .mode = at == ABSTRACTS ? DUAL : TIE_BREAK};
        if (at == EXTRACTION)
            chain->ids.form = imports_id(&view, "formId");
        else
            chain->stages[at].profile = imports_id(&view, "profileId");
    }
    chain->target = 2;
    chain->cap = 3;
}

static void set_up(struct independence *model) {
    struct chain *chain = model->chain;
    create_project(model);
    if (!model->is_strict) {
        house_restart_at_level(&chain->house, EVD_LEVEL_SAFE_DEFAULTS - 1);
        behind_blind_by_role(&chain->house, chain->ids.project, person(ADMIN));
    }
    chain->team = MEMBERS;
    chain_must(chain, &evd_command_set_member, ADMIN,
               json_of("{'investigatorId':%s,'roles':['admin']}", ID(person(OBSERVER))));
    chain_must(chain, &evd_command_request_disclosure, OBSERVER, json_of("{'wholeProject':true}"));
    set_roles(model, ADMIN, IS_ADMIN | IS_REVIEWER);
    set_roles(model, RECONCILER, IS_RECONCILER | IS_REVIEWER);
    for (unsigned who = RECONCILER + 1; who < MEMBERS; who++)
        set_roles(model, who, IS_REVIEWER);
    while (chain->study_count < MAX_STUDIES)
        (void)step_add_study(chain, (struct target){0});
}

static void activate(struct independence *model) {
    model->chain->action = "the activation";
    house_restart_at_level(&model->chain->house, EVD_RECORDS_LEVEL);
    model->is_strict = model->is_activated = true;
    end_step(model, ~0U);
}

/* Later marks depend on the roles and requests that the dump carries. */
static void dump_and_load(struct independence *model) {
    model->chain->action = "dump and load";
    ck_assert(disclose(model, ADMIN, json_of("{'wholeProject':true}"), ~0U, ~0U));
    chain_dump_and_load(model->chain);
    model->is_strict = true;
    end_step(model, ~0U);
}

void independence_run(struct chain *chain, unsigned marks[MARKS]) {
    enum blinding blinding = chain->seed % BLINDINGS;
    struct independence model = {.chain = chain};
    model.is_strict = model.is_activated = blinding == FROM_THE_START;
    set_up(&model);
    while (chain->step < STEPS) {
        if (chain->step == SWITCH_STEP && blinding == BY_ACTIVATION) activate(&model);
        if (chain->step == DUMP_STEP) dump_and_load(&model);
        take_step(&model);
    }
    imports_expect_sound(&(struct imports){.house = &chain->house});
    for (unsigned stage = 0; stage < STAGES; stage++)
        for (unsigned study = 0; study < MAX_STUDIES; study++)
            for (unsigned who = 0; who < MEMBERS; who++)
                marks[model.histories[stage][study].members[who].reported]++;
}
