/* Generates the pairs. PAIRS_SEED=N runs one seed and prints its steps; PAIRS_SEEDS=N runs the first N. */
#include "pairs.h"

#include "../../support/simulated_store.h"
#include "evidenced/base/array.h"
#include "evidenced/domain/as_of.h"

#include <stdlib.h>

enum {
    SEEDS = 4,
    HISTORIES = 200, /* that a seed may try */
    LAST_STEP = 60,
    FURTHER_STEPS = 30,
    STEPS_PER_COMPARISON = 8,
    MANY_ROUTES = 40 /* even a mere reviewer is served more */
};

static const char *const viewer_roles[] = {"'reviewer'", "'reviewer','admin','reconciler'", "'reviewer','admin'",
                                           "'reviewer','reconciler'", "'reviewer','admin','reconciler'"};

static void open_world(const struct scenario *scenario, struct world *world, unsigned seed, unsigned history) {
    struct chain *chain = &world->chain;
    *chain = (struct chain){.seed = history, .random = history, .action = "setting up"};
    evd_arena_init(&chain->arena, EVD_LIMIT_CALL_ARENA_BYTES);
    house_open_beside(&chain->house, 0, simulated_store_new(evd_catalogue_stored()), NULL);
    scenario->set_up(world);
    chain->seed = seed; /* failures name it */
    house_ask_to_see_all(&chain->house, chain->ids.project, person(ADMIN));
}

static void close_world(struct world *world) {
    reply_done(&world->chain.last);
    house_close(&world->chain.house);
    evd_store_close(world->chain.house.store);
    evd_arena_done(&world->chain.arena);
}

static void end_step(struct chain *chain) {
    chain->step++;
    evd_test_clock_advance(&chain->house.clock, 1);
}

static void print_step(const struct chain *chain, struct target at) {
    if (getenv("PAIRS_SEED") == NULL) return;
    (void)fprintf(stderr, "%u: %s, stage %u, study %u, reviewer %u\n", chain->step, chain->action, at.stage, at.study,
                  at.who);
}

/* Returns the number of attempts up to the step that entered the secret, or 0 if the history has none. */
static unsigned search(struct pair *pair, enum secrecy wanted, unsigned first_step) {
    struct world *world = &pair->worlds[ORIGINAL];
    struct target at;
    for (unsigned attempts = 1; world->chain.step < LAST_STEP; attempts++) {
        if (!pair->scenario->attempt(world, &at)) continue;
        print_step(&world->chain, at);
        if (world->chain.step >= first_step && pair->scenario->finds_secret(pair, at, wanted)) return attempts;
        end_step(&world->chain);
    }
    return 0;
}

/* False if the change is refused, or has an effect that everybody may see. */
static bool replay_with_change(struct pair *pair, unsigned attempts) {
    struct world *world = &pair->worlds[CHANGED];
    struct target at;
    while (--attempts > 0)
        if (pair->scenario->attempt(world, &at)) end_step(&world->chain);
    if (!pair->scenario->change(pair) || !pair->scenario->is_hidden(pair)) return false;
    if (getenv("PAIRS_SEED") != NULL)
        (void)fprintf(stderr, "That is changed (item %u), and hidden from %u.\n", pair->item, pair->viewer);
    return true;
}

/* She gets her roles only now, because the steps do not expect a reviewer to have them. */
static void prepare_viewer(struct pair *pair, const char *roles) {
    pair_align(pair);
    for (struct world *world = pair->worlds; world < pair->worlds + WORLDS; world++) {
        struct chain *chain = &world->chain;
        end_step(chain);
        chain_set_roles(chain, ADMIN, pair->viewer, roles);
        if (chain_try(chain, &evd_command_save_version, ADMIN, json_of("{'name':'Submitted'}")))
            pair->saved_version = imports_id(&chain->last, "id");
    }
}

/* False once the histories differ in more than the change. */
static bool step_both(struct pair *pair) {
    struct chain *original = &pair->worlds[ORIGINAL].chain, *changed = &pair->worlds[CHANGED].chain;
    struct target at;
    pair_align(pair);
    for (bool succeeded = false; !succeeded;) {
        succeeded = pair->scenario->attempt(&pair->worlds[ORIGINAL], &at);
        if (pair->scenario->attempt(&pair->worlds[CHANGED], &at) != succeeded || original->random != changed->random ||
            original->key != changed->key)
            return false;
    }
    print_step(original, at);
    end_step(original);
    end_step(changed);
    return true;
}

/* Later steps get later stamps. */
static evd_stamp take_cut(struct pair *pair) {
    pair_align(pair);
    const int64_t now_ms = evd_clock_wall_ms(pair->worlds[ORIGINAL].chain.house.time);
    for (struct world *world = pair->worlds; world < pair->worlds + WORLDS; world++)
        evd_test_clock_advance(&world->chain.house.clock, 1);
    return evd_as_of_time(now_ms);
}

static void follow(struct pair *pair) {
    evd_stamp hidden_until;
    unsigned steps = 0;
    pair_expect_difference(pair);
    do {
        if (steps % STEPS_PER_COMPARISON == 0) {
            pair_compare(pair);
            ck_assert_uint_ge(pair->served, MANY_ROUTES);
        }
        hidden_until = take_cut(pair);
    } while (++steps <= FURTHER_STEPS && step_both(pair) && pair->scenario->is_hidden(pair));
    pair_compare_as_of(pair, hidden_until);
}

/* False if this history gives no pair. */
static bool try_history(struct pair *pair, enum secrecy wanted, unsigned seed, unsigned history) {
    open_world(pair->scenario, &pair->worlds[ORIGINAL], seed, history);
    const unsigned attempts = search(pair, wanted, history * 17 % (LAST_STEP / 2));
    bool is_pair = false;
    if (attempts > 0) {
        open_world(pair->scenario, &pair->worlds[CHANGED], seed, history);
        is_pair = replay_with_change(pair, attempts);
    }
    if (is_pair) {
        prepare_viewer(pair, viewer_roles[(seed + wanted) % EVD_COUNT_OF(viewer_roles)]);
        follow(pair);
    }
    if (attempts > 0) close_world(&pair->worlds[CHANGED]);
    close_world(&pair->worlds[ORIGINAL]);
    return is_pair;
}

static void run_seed(const struct scenario *scenario, enum secrecy wanted, unsigned seed) {
    static struct pair pair;
    for (unsigned history = 0; history < HISTORIES; history++) {
        pair = (struct pair){.scenario = scenario};
        if (try_history(&pair, wanted, seed, seed + HISTORIES * wanted + 10007 * history)) return;
    }
    ck_abort_msg("seed %u: no history has such hidden work", seed);
}

static void run(const struct scenario *scenario, enum secrecy wanted) {
    const char *only = getenv("PAIRS_SEED"), *count = getenv("PAIRS_SEEDS");
    const unsigned first = only == NULL ? 1 : (unsigned)strtoul(only, NULL, 10),
                   last = only != NULL    ? first
                          : count == NULL ? SEEDS
                                          : (unsigned)strtoul(count, NULL, 10);
    for (unsigned seed = first; seed <= last; seed++)
        run_seed(scenario, wanted, seed);
}

START_TEST(an_answer_is_hidden_while_the_form_lacks_reviews) {
    run(&pairs_of_answers, LACKS_REVIEWS);
}
END_TEST

START_TEST(an_answer_is_hidden_while_the_viewer_has_not_finished) {
    run(&pairs_of_answers, OWN_IS_UNFINISHED);
}
END_TEST

START_TEST(an_addition_is_hidden_from_a_reviewer_who_owes_it) {
    run(&pairs_of_answers, OWES_ADDITIONS);
}
END_TEST

START_TEST(an_addition_is_hidden_from_a_successor) {
    run(&pairs_of_answers, IS_SUCCESSOR);
}
END_TEST

START_TEST(an_answer_is_hidden_from_a_third_reviewer) {
    run(&pairs_of_answers, IS_THIRD_REVIEWER);
}
END_TEST

START_TEST(a_first_vote_is_hidden_until_the_viewer_has_voted) {
    run(&pairs_of_votes, IS_FIRST_VOTE);
}
END_TEST

START_TEST(a_later_vote_is_hidden_while_it_settles_nothing) {
    run(&pairs_of_votes, IS_LATER_VOTE);
}
END_TEST

/* Leaks that few histories reach. */

START_TEST(a_version_does_not_tell_a_vote_through_its_agreement_with_an_outdated_one) {
    run_seed(&pairs_of_votes, IS_LATER_VOTE, 22);
}
END_TEST

START_TEST(the_methods_do_not_tell_an_outdated_vote) {
    run_seed(&pairs_of_votes, IS_FIRST_VOTE, 60);
}
END_TEST

START_TEST(a_dispute_does_not_tell_an_addition_that_the_reconciler_has_answered) {
    run_seed(&pairs_of_answers, OWES_ADDITIONS, 49);
}
END_TEST

START_TEST(the_count_of_a_publication_does_not_tell_a_mapped_answer) {
    run_seed(&pairs_of_answers, IS_THIRD_REVIEWER, 51);
}
END_TEST

static void close_pair(struct pair *pair) {
    close_world(&pair->worlds[ORIGINAL]);
    close_world(&pair->worlds[CHANGED]);
}

/* Person 3 has reopened her form, and two others complete theirs. False if the history's form has no room for three. */
static bool extract_beside_viewer(struct pair *pair, struct world *world) {
    struct standing *model = &world->model;
    const struct target viewer = {.stage = EXTRACTION, .who = pair->viewer}, first = {.stage = EXTRACTION, .who = 1};
    chain_select(&world->chain, EXTRACTION, 0);
    ck_assert(standing_finish_form(model, viewer) && standing_save(model, viewer) &&
              standing_finish_form(model, first));
    model->slip = (struct slip){.is_made = world == &pair->worlds[CHANGED],
                                .item = FUNDING,
                                .value = model->trials[0].paper.values[FUNDING] % OPTIONS + 1};
    return standing_finish_form(model, pair->change);
}

START_TEST(an_approval_does_not_tell_an_unfinished_reviewer_whether_the_others_agree) {
    static struct pair pair = {.scenario = &pairs_of_answers, .change = {.stage = EXTRACTION, .who = 2}, .viewer = 3};
    const struct standing *model = &pair.worlds[ORIGINAL].model;
    for (unsigned history = 1;; history += 2) {
        bool has_room = true;
        for (struct world *world = pair.worlds; world < pair.worlds + WORLDS; world++) {
            open_world(pair.scenario, world, 0, history);
            has_room &= extract_beside_viewer(&pair, world);
        }
        if (has_room && standing_differences(model, &model->trials[0]) == 0) break;
        close_pair(&pair);
    }
    prepare_viewer(&pair, "'reviewer','admin'");
    pair_expect_difference(&pair);
    pair_compare(&pair);
    ck_assert_uint_gt(pair.partial_exports, 0);
    close_pair(&pair);
}
END_TEST

START_TEST(the_tally_of_a_closed_stage_does_not_tell_a_vote_even_after_its_study_is_removed) {
    static struct pair pair = {.scenario = &pairs_of_votes, .change = {.stage = ABSTRACTS, .who = 1}, .viewer = 2};
    for (unsigned history = 0;; history += 4) {
        open_world(pair.scenario, &pair.worlds[ORIGINAL], 0, history);
        open_world(pair.scenario, &pair.worlds[CHANGED], 0, history);
        if (pair.worlds[ORIGINAL].chain.stages[ABSTRACTS].mode == DUAL) break;
        close_pair(&pair);
    }
    for (unsigned i = 0; i < WORLDS; i++) {
        chain_select(&pair.worlds[i].chain, ABSTRACTS, 0);
        ck_assert(chain_decide(&pair.worlds[i].chain, pair.change, i == ORIGINAL ? "include" : "exclude"));
        ck_assert(step_close_screening(&pair.worlds[i].chain, pair.change));
    }
    prepare_viewer(&pair, "'reviewer','admin'");
    pair_expect_difference(&pair);
    pair_compare(&pair);
    for (unsigned i = 0; i < WORLDS; i++)
        ck_assert(step_remove_study(&pair.worlds[i].chain, pair.change));
    pair_compare(&pair);
    ck_assert_uint_gt(pair.partial_exports, 0);
    close_pair(&pair);
}
END_TEST

EVD_TEST_MAIN("pairs", the_methods_do_not_tell_an_outdated_vote,
              a_dispute_does_not_tell_an_addition_that_the_reconciler_has_answered,
              a_version_does_not_tell_a_vote_through_its_agreement_with_an_outdated_one,
              the_count_of_a_publication_does_not_tell_a_mapped_answer,
              an_approval_does_not_tell_an_unfinished_reviewer_whether_the_others_agree,
              the_tally_of_a_closed_stage_does_not_tell_a_vote_even_after_its_study_is_removed,
              an_answer_is_hidden_while_the_form_lacks_reviews, an_answer_is_hidden_while_the_viewer_has_not_finished,
              an_addition_is_hidden_from_a_reviewer_who_owes_it, an_addition_is_hidden_from_a_successor,
              an_answer_is_hidden_from_a_third_reviewer, a_first_vote_is_hidden_until_the_viewer_has_voted,
              a_later_vote_is_hidden_while_it_settles_nothing)
