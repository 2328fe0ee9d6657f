/* Pairs that differ in one vote, from the histories of the chain scenario. */
#include "pairs.h"

#include "evidenced/base/array.h"

static const struct action {
    const char *name;
    bool (*run)(struct chain *chain, struct target at);
    unsigned weight, first_stage, last_stage;
} actions[] = {
#define STEP(name, weight, first, last, is_released) {#name, step_##name, weight, first, last},
#include "../chain/steps.def"
#undef STEP
};

static void set_up(struct world *world) {
    chain_set_up(&world->chain);
    house_ask_to_see_all(&world->chain.house, world->chain.ids.project, person(OBSERVER));
}

/* Three change nothing in the review. A cutover is compared as a dry run. */
static bool is_left_out(const struct action *action) {
    return action->run == step_restore_backup || action->run == step_cite_export ||
           action->run == step_archive_for_a_while || action->run == step_adopt;
}

static bool attempt(struct world *world, struct target *ret_at) {
    unsigned total = 0;
    for (size_t i = 0; i < EVD_COUNT_OF(actions); i++)
        total += actions[i].weight;
    const struct action *action = actions;
    for (unsigned left = below(&world->chain, total); left >= action->weight; action++)
        left -= action->weight;
    *ret_at = chain_begin_step(&world->chain, action->name, action->first_stage, action->last_stage);
    if (is_left_out(action) || !action->run(&world->chain, *ret_at)) return false;
    const struct expected expected = chain_expected(&world->chain);
    for (unsigned stage = 0; stage < STAGES; stage++)
        (void)chain_note_arrivals(&world->chain.stages[stage], expected.stages[stage].counted);
    return true;
}

static const struct evd_profile_summary *screening_of(struct chain *chain, unsigned stage, unsigned study) {
    return evd_screening_find(chain_study(chain, study), chain->stages[stage].profile);
}

/* On the study itself, and on the one that it was merged into. */
static bool could_still_vote(struct chain *chain, const struct expected *expected, struct target at) {
    const study_set *results = expected->stages[at.stage].results;
    for (unsigned study = 0; study < chain->study_count; study++)
        if ((chain_family(chain, study) >> at.study & 1) != 0 &&
            (((results[CONFLICT] | results[INCLUDED] | results[EXCLUDED]) >> study & 1) != 0 ||
             evd_screening_vote(screening_of(chain, at.stage, study), person(at.who)) != NULL))
            return false;
    return !chain->has_left[at.who];
}

static bool finds_secret(struct pair *pair, struct target at, enum secrecy wanted) {
    struct chain *chain = &pair->worlds[ORIGINAL].chain;
    const bool is_correction = strcmp(chain->action, "correct_vote") == 0;
    if (!is_correction && strcmp(chain->action, "vote") != 0) return false;
    const bool is_first = !is_correction && screening_of(chain, at.stage, at.study)->votes.count == 1;
    if (wanted != (is_first ? IS_FIRST_VOTE : IS_LATER_VOTE)) return false;
    const struct expected expected = chain_expected(chain);
    pair->change = at;
    for (at.who = ADMIN + 1; at.who < MEMBERS; at.who++) {
        pair->viewer = at.who;
        if (could_still_vote(chain, &expected, at)) return true;
    }
    return false;
}

static bool includes(struct pair *pair) {
    const struct target at = pair->change;
    const struct evd_vote *vote =
        evd_screening_vote(screening_of(&pair->worlds[ORIGINAL].chain, at.stage, at.study), person(at.who));
    return vote == NULL || vote->verdict.value == EVD_VERDICT_INCLUDE;
}

static bool change(struct pair *pair) {
    struct chain *chain = &pair->worlds[CHANGED].chain;
    chain_select(chain, pair->change.stage, pair->change.study);
    chain->action = pair->worlds[ORIGINAL].chain.action;
    chain->random = pair->worlds[ORIGINAL].chain.random;
    return chain_decide(chain, pair->change, includes(pair) ? "exclude" : "include");
}

/* The oracle's expectations hold outcomes, but no single verdict. */
static bool is_hidden(struct pair *pair) {
    const struct target at = {.stage = pair->change.stage, .study = pair->change.study, .who = pair->viewer};
    const struct expected original = chain_expected(&pair->worlds[ORIGINAL].chain),
                          changed = chain_expected(&pair->worlds[CHANGED].chain);
    return memcmp(&original, &changed, sizeof original) == 0 &&
           could_still_vote(&pair->worlds[ORIGINAL].chain, &original, at);
}

static void look_on(struct world *world) {
    static const struct evd_command *const views[] = {&evd_command_get_overview, &evd_command_get_progress};
    for (size_t i = 0; i < EVD_COUNT_OF(views); i++)
        chain_must(&world->chain, views[i], OBSERVER, NULL);
    struct streamed checks =
        chain_download(&world->chain, chain_request(&world->chain, &evd_command_export_checks, OBSERVER, NULL), NULL);
    streamed_done(&checks);
}

static char *guess(struct pair *pair) {
    struct chain *chain = &pair->worlds[ORIGINAL].chain;
    return json_of("studyId,decision\n%s,%s\n", ID(chain->studies[pair->change.study]),
                   includes(pair) ? "include" : "exclude");
}

const struct scenario pairs_of_votes = {.set_up = set_up,
                                        .attempt = attempt,
                                        .finds_secret = finds_secret,
                                        .change = change,
                                        .is_hidden = is_hidden,
                                        .look_on = look_on,
                                        .guess = guess};
