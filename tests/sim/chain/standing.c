/* Runs the standing scenario: its random steps, and then everybody's to-do list. */
#include "standing.h"

#include "evidenced/base/array.h"

#include <stdlib.h>

enum { STEPS = 70, MOST_TODO_STEPS = 80 };

static const struct action {
    const char *name;
    bool (*run)(struct standing *model, struct target at);
    unsigned weights[2]; /* without checks, and with them */
} actions[] = {
#define STANDING_STEP(name, weight, weight_with_checks) {#name, standing_##name, {weight, weight_with_checks}},
#include "standing_steps.def"
#undef STANDING_STEP
};

static void print_extract(const char *name, const struct answers *answers) {
    (void)fprintf(stderr, " %s ", name);
    for (unsigned item = 0; item < ITEMS; item++)
        (void)fprintf(stderr, "%s%d", item == FIRST_OUTCOME ? "/" : "", answers->values[item]);
}

/* Such as "v2 items 0x63 final 21000/3000 | 1 completed v0-2 21000/3000": the form, the gold, and each session. */
static void print_trial(const struct standing *model, const struct trial *trial) {
    static const char *const states[] = {"", "saved", "completed", "withdrawn"}, *const finals[] = {"none", "final",
                                                                                                    "ended"};
    if (getenv("CHAIN_SEED") == NULL) return;
    (void)fprintf(stderr, "    v%u (policy %d) items %#x", model->published,
                  model->policies[model->published].asks_additions ? -1
                                                                   : (int)model->policies[model->published].completed,
                  standing_items(model, model->published));
    print_extract(finals[trial->state], &trial->final);
    if (trial->requested != NOBODY)
        (void)fprintf(stderr, " asks %u after v%u", trial->requested, trial->requested_after);
    for (unsigned who = 0; who < PEOPLE; who++) {
        const struct reviewer *reviewer = &trial->reviewers[who];
        if (reviewer->state == NO_SESSION) continue;
        (void)fprintf(stderr, " | %u%s v%u (%u-%u)", who, model->chain->has_left[who] ? " left" : "",
                      reviewer->current.version, reviewer->current.after, reviewer->current.sought);
        print_extract(states[reviewer->state], &reviewer->current.answers);
    }
    (void)fprintf(stderr, "\n");
}

void standing_end_step(struct standing *model, struct target at) {
    struct chain *chain = model->chain;
    standing_note_ended(model);
    chain_print_step(chain, at);
    for (unsigned study = 0; study < TRIALS; study++)
        print_trial(model, &model->trials[study]);
    standing_check(model);
    if (model->checking.is_run) standing_check_checks(model);
    chain->step++;
    evd_test_clock_advance(&chain->house.clock, 1);
}

static size_t take_step(struct standing *model) {
    struct chain *chain = model->chain;
    const bool has_checks = model->checking.is_run;
    unsigned total = 0;
    for (size_t i = 0; i < EVD_COUNT_OF(actions); i++)
        total += actions[i].weights[has_checks];
    for (;;) {
        const struct action *action = actions;
        for (unsigned left = below(chain, total); left >= action->weights[has_checks]; action++)
            left -= action->weights[has_checks];
        const struct target at = chain_begin_step(chain, action->name, EXTRACTION, EXTRACTION);
        if (!action->run(model, at)) continue;
        standing_end_step(model, at);
        return (size_t)(action - actions);
    }
}

/* The administrator reconciles, and does not extract. */
void standing_set_up(struct standing *model, struct chain *chain, unsigned target) {
    *model = (struct standing){.chain = chain, .published = 1, .stage_count = 1};
    model->added[FUNDING] = model->added[FIRST_NUMBER] = 1;
    model->added[FIRST_OUTCOME] = model->added[FIRST_OUTCOME + 1] = 1;
    chain->target = target;
    chain->first_reviewer = ADMIN + 1;
    chain->team = PEOPLE - 1;
    chain_must(chain, &evd_command_create_project, ADMIN,
               json_of("{'name':'Standing','setup':{'stages':[{'name':'S','form':{'capacity':{'target':%u,'cap':%u},"
                       "'questions':%s}}]}}",
                       target, target + below(chain, 2), standing_questions(model, 1)));
    chain->house.project = chain->ids.project = imports_id(&chain->last, "id");
    chain->house.admin = person(ADMIN);
    house_ask_to_see_all(&chain->house, chain->ids.project, person(ADMIN));
    const json_t *stages = json_object_get(chain_must(chain, &evd_command_list_stages, ADMIN, NULL), "items");
    const struct reply stage = {.body = json_array_get(stages, 0)};
    model->stages[0] = chain->stages[EXTRACTION].id = imports_id(&stage, "id");
    chain->ids.form = imports_id(&stage, "formId");
    for (unsigned who = ADMIN + 1; who < PEOPLE; who++)
        chain_must(chain, &evd_command_set_member, ADMIN,
                   json_of("{'investigatorId':%s,'roles':['reviewer']}", ID(person(who))));
    for (struct trial *trial = model->trials; trial < model->trials + TRIALS; trial++) {
        chain_must(chain, &evd_command_add_studies, ADMIN,
                   json_of("{'studies':[{'title':'T%u'}]}", chain->study_count));
        json_t *added = json_array_get(json_object_get(chain->last.body, "rows"), 0);
        chain->studies[chain->study_count++] = imports_id(&(struct reply){.body = added}, "studyId");
        for (unsigned item = 0; item < ITEMS; item++)
            trial->paper.values[item] =
                !is_required(item) && below(chain, 6) == 0 ? BLANK : 1 + (int)below(chain, OPTIONS);
    }
}

/* The to-do lists. */

/* Points the requests at the first study of a list. False if it is empty. */
static bool select_first(struct chain *chain, const struct evd_command *list, struct target *at) {
    const json_t *item = json_array_get(json_object_get(chain_must(chain, list, at->who, NULL), "items"), 0);
    if (item == NULL) return false;
    at->study = chain_study_index(chain, string_in(item, "studyId"));
    chain_select(chain, EXTRACTION, at->study);
    return true;
}

static bool finish_own_form(struct standing *model, struct target *at, json_t *todo) {
    (void)todo;
    return (select_first(model->chain, &evd_command_list_work, at) ||
            select_first(model->chain, &evd_command_list_requested_reviews, at)) &&
           standing_finish_form(model, *at);
}

static bool begin_form(struct standing *model, struct target *at, json_t *todo) {
    struct chain *chain = model->chain;
    const char *study = string_in(chain_must(chain, &evd_command_next_study, at->who, json_of("{}")), "study");
    (void)todo;
    if (study == NULL) return false;
    at->study = chain_study_index(chain, study);
    chain_select(chain, EXTRACTION, at->study);
    return standing_finish_form(model, *at);
}

static bool compare(struct standing *model, struct target *at, json_t *todo) {
    (void)todo;
    if (below(model->chain, 2) == 0) return standing_approve(model, *at);
    if (model->checking.is_run) return standing_check_from_list(model, at);
    return select_first(model->chain, &evd_command_list_tasks, at) && standing_reconcile(model, *at);
}

static bool answer_query(struct standing *model, struct target *at, json_t *todo) {
    (void)todo;
    return select_first(model->chain, &evd_command_list_queries, at) && standing_resolve_query(model, *at);
}

static bool free_slots(struct standing *model, struct target *at, json_t *todo) {
    const evd_uuid id = imports_id(&(struct reply){.body = todo}, "investigatorId");
    unsigned who = 0;
    (void)at;
    while (!evd_uuid_equal(person(who), id))
        who++;
    standing_release(model, who, NOBODY);
    return true;
}

static const struct chore {
    const char *kind;
    bool (*run)(struct standing *model, struct target *at, json_t *todo);
} chores[] = {{"unfinished", finish_own_form}, {"additions", finish_own_form}, {"forms", begin_form},
              {"queries", answer_query},       {"comparisons", compare},       {"leftForms", free_slots}};

static json_t *read_overview(struct chain *chain, unsigned who) {
    ck_assert(chain_send(
        chain, chain_with(chain, chain_request(chain, &evd_command_get_overview, who, NULL), "complete", "true")));
    return json_incref(chain->last.body);
}

/* False if her list has no work on the form. What it has must be possible. */
static bool do_a_chore(struct standing *model, unsigned who) {
    struct chain *chain = model->chain;
    struct target at = chain_begin_step(chain, "reading the to-do list", EXTRACTION, EXTRACTION);
    json_t *overview = read_overview(chain, at.who = who);
    const json_t *todo = json_object_get(overview, "todo");
    for (size_t i = 0; i < json_array_size(todo); i++)
        for (const struct chore *chore = chores; chore < chores + EVD_COUNT_OF(chores); chore++) {
            if (strcmp(string_in(json_array_get(todo, i), "kind"), chore->kind) != 0) continue;
            chain->action = chore->kind;
            if (!chore->run(model, &at, json_array_get(todo, i)))
                CHAIN_EXPECT(chain, false, "person %u cannot do what her to-do list says: %s", who,
                             json_dumps(chain->last.body, 0));
            json_decref(overview);
            standing_end_step(model, at);
            return true;
        }
    json_decref(overview);
    return false;
}

static void expect_nothing_open(struct standing *model) {
    struct chain *chain = model->chain;
    chain->action = "the to-do lists";
    for (unsigned study = 0; study < TRIALS; study++) {
        const struct trial *trial = &model->trials[study];
        if ((chain->linked >> study & 1) != 0) continue;
        if (trial->state != FINAL || trial->query.state != NO_QUERY || trial->requested != NOBODY ||
            (model->checking.is_asked && !trial->is_checked) ||
            (standing_disputes(model, trial) | standing_owed_by_anybody(model, trial)) != 0)
            CHAIN_EXPECT(chain, false, "study %u has open work, which is on no list: %s", study,
                         json_dumps(read_overview(chain, ADMIN), 0));
    }
    for (unsigned i = 0; i < model->stage_count; i++) {
        chain->ids.stage = model->stages[i];
        const json_t *readiness = chain_must(chain, &evd_command_get_readiness, ADMIN, NULL);
        if (!json_is_true(json_object_get(readiness, "ready")))
            CHAIN_EXPECT(chain, false, "the stage is not ready: %s", json_dumps(readiness, 0));
    }
}

void standing_finish(struct standing *model) {
    struct chain *chain = model->chain;
    const unsigned last_step = chain->step + MOST_TODO_STEPS;
    for (unsigned idle = 0, who = 0; idle < PEOPLE; who = (who + 1) % PEOPLE) {
        idle = !chain->has_left[who] && do_a_chore(model, who) ? 0 : idle + 1;
        CHAIN_EXPECT(chain, chain->step < last_step, "the to-do list of person %u never ends", who);
    }
    expect_nothing_open(model);
    imports_expect_sound(&(struct imports){.house = &chain->house});
}

uint64_t standing_run(struct chain *chain, bool has_checks) {
    struct standing model;
    uint64_t succeeded = 0;
    standing_set_up(&model, chain, (chain->seed % 3 == 0) != has_checks ? 1 : 2);
    if (has_checks) standing_set_up_checks(&model);
    while (chain->step < STEPS)
        succeeded |= UINT64_C(1) << take_step(&model);
    model.checking.is_finishing = true;
    standing_finish(&model);
    return succeeded;
}

void standing_expect_every_step(uint64_t succeeded, bool has_checks) {
    for (size_t i = 0; i < EVD_COUNT_OF(actions); i++)
        ck_assert_msg((succeeded >> i & 1) != 0 || actions[i].weights[has_checks] == 0, "%s never succeeded",
                      actions[i].name);
}
