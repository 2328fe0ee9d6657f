/*
 * Runs the chain, independence and standing scenarios. CHAIN_SEED=N runs one seed and prints its steps; CHAIN_SEEDS=N
 * runs the first N. With CHAIN_RELEASE=DIRECTORY, the build of 0.2.0 there takes the first steps of each.
 */
#include "independence.h"
#include "standing.h"

#include "../../support/store_fixture.h"
#include "evidenced/base/array.h"

#include <stdlib.h>

enum {
    SEEDS = 6,
    MANY_SEEDS = 30,
    STEPS = 150,
    UPGRADE_STEP = 80,
    MOVE_STEP = 100,
    DUMP_STEP = 120,
    SETTLING_ROUNDS = 60
};

static const struct action {
    const char *name;
    bool (*run)(struct chain *chain, struct target at);
    unsigned weight, first_stage, last_stage;
    bool is_released;
} actions[] = {
#define STEP(name, weight, first, last, is_released) {#name, step_##name, weight, first, last, is_released},
#include "steps.def"
#undef STEP
};

enum { ACTIONS = EVD_COUNT_OF(actions) };

struct seeds {
    unsigned first, last;
};

static struct seeds chosen_seeds(void) {
    const char *only = getenv("CHAIN_SEED"), *count = getenv("CHAIN_SEEDS");
    if (only == NULL) return (struct seeds){1, count == NULL ? SEEDS : (unsigned)strtoul(count, NULL, 10)};
    const unsigned seed = (unsigned)strtoul(only, NULL, 10);
    return (struct seeds){seed, seed};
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

/* The readers of 0.2.0 have known faults, so they are not checked. */
static void end_step(struct chain *chain) {
    if (chain->release == NULL) {
        chain_check_readers(chain);
    } else {
        const struct expected expected = chain_expected(chain);
        for (unsigned at = 0; at < STAGES; at++)
            (void)chain_note_arrivals(&chain->stages[at], expected.stages[at].counted);
    }
    chain->step++;
}

static void interrupt(struct chain *chain, const char *name, void (*run)(struct chain *chain)) {
    chain->action = name;
    run(chain);
    end_step(chain);
}

/* Draws actions until one succeeds, and returns its index. */
static size_t take_step(struct chain *chain) {
    for (;;) {
        const struct action *action = draw_action(chain);
        if (chain->release != NULL && !action->is_released) continue;
        const struct target at = chain_begin_step(chain, action->name, action->first_stage, action->last_stage);
        if (!action->run(chain, at)) continue;
        chain_print_step(chain, at);
        end_step(chain);
        return (size_t)(action - actions);
    }
}

/* Gold whose candidates are gone cannot be reconciled again. */
static bool settle_task(struct chain *chain, struct target at) {
    return step_resolve_query(chain, at) || step_reconcile(chain, at) || step_retract_gold(chain, at);
}

/* Tasks come last: reconciling by consensus waits until all sessions are in. */
static const struct remedy {
    const char *blocker;
    bool (*run)(struct chain *chain, struct target at);
} remedies[] = {{"conflict", step_adjudicate},
                {"claim", step_release_claim},
                {"draft", step_discard_draft},
                {"incomplete", step_withdraw_session},
                {"needsUpdating", step_withdraw_session},
                {"reconciliation", settle_task}};

static void resolve_a_blocker(struct chain *chain, unsigned stage) {
    const json_t *blockers = json_object_get(chain_must(chain, &evd_command_get_readiness, ADMIN, NULL), "blockers");
    const struct remedy *remedy = remedies;
    while (studies_in(chain, blockers, "studyId", remedy->blocker) == 0)
        ck_assert(++remedy < remedies + EVD_COUNT_OF(remedies));
    struct reply blocker = {.body = json_array_get(blockers, 0)};
    for (size_t i = 1; strcmp(text_of(&blocker, "kind"), remedy->blocker) != 0; i++)
        blocker.body = json_array_get(blockers, i);
    struct target at = {.stage = stage, .study = chain_study_index(chain, text_of(&blocker, "studyId"))};
    while (string_in(blocker.body, "reviewerId") != NULL &&
           !evd_uuid_equal(person(at.who), imports_id(&blocker, "reviewerId")))
        at.who++;
    chain_select(chain, stage, at.study);
    if (!remedy->run(chain, at))
        CHAIN_EXPECT(chain, false, "the %s blocker on study %u cannot be resolved: %s", remedy->blocker, at.study,
                     evd_outcome_entry_of(chain->last.code)->name);
}

/* The administrator resolves what readiness lists, except that members discard their own drafts. */
static void settle_and_complete(struct chain *chain, unsigned stage) {
    chain->action = "settling";
    for (unsigned round = 0; round < SETTLING_ROUNDS; round++) {
        chain_select(chain, stage, 0);
        if (step_complete_stage(chain, (struct target){.stage = stage})) break;
        resolve_a_blocker(chain, stage);
        end_step(chain);
    }
    CHAIN_EXPECT(chain, chain->stages[stage].is_completed, "stage %u cannot be completed", stage);
    end_step(chain);
}

static void open_house(struct chain *chain, unsigned seed) {
    *chain = (struct chain){.seed = seed, .random = seed, .action = "setting up"};
    evd_arena_init(&chain->arena, EVD_LIMIT_CALL_ARENA_BYTES);
    house_open(&chain->house, 0);
}

static void open_chain(struct chain *chain, unsigned seed, const char *release) {
    open_house(chain, seed);
    if (release != NULL)
        release_start(chain, release);
    else if (evd_store_fixture_is_mongo() && seed % 2 == 1)
        chain_begin_embedded(chain);
    chain_set_up(chain);
    if (release == NULL) house_ask_to_see_all(&chain->house, chain->ids.project, person(OBSERVER));
    end_step(chain);
}

static void delete_and_close(struct chain *chain) {
    chain_archive(chain, true);
    chain_must(chain, &evd_command_delete_project, ADMIN, NULL);
    CHAIN_EXPECT(chain, !chain_try(chain, &evd_command_list_studies, OBSERVER, NULL), "%s",
                 "the deleted project can be read");
    reply_done(&chain->last);
    house_close(&chain->house);
    evd_arena_done(&chain->arena);
}

static void complete_and_close(struct chain *chain) {
    for (unsigned stage = 0; stage < STAGES; stage++) {
        chain_select(chain, stage, 0);
        if (step_reopen_stage(chain, (struct target){.stage = stage})) end_step(chain);
        settle_and_complete(chain, stage);
    }
    chain->ids.stage = chain->external_stage;
    if (!evd_uuid_is_nil(chain->ids.stage)) chain_must(chain, &evd_command_complete_stage, ADMIN, json_of("{}"));
    imports_expect_sound(&(struct imports){.house = &chain->house});
    for (unsigned i = 0; i < chain->citation_count; i++) {
        chain_check_citation(chain, &chain->citations[i]);
        streamed_done(&chain->citations[i].file);
    }
    delete_and_close(chain);
}

static void run_seed(unsigned seed, unsigned succeeded[ACTIONS]) {
    struct chain chain;
    open_chain(&chain, seed, getenv("CHAIN_RELEASE"));
    while (chain.step <= STEPS) {
        if (chain.step == UPGRADE_STEP && chain.release != NULL) interrupt(&chain, "the upgrade", release_upgrade);
        if (chain.step == MOVE_STEP && evd_store_fixture_is_mongo() && chain.data[0] != '\0')
            interrupt(&chain, "the move", chain_move_to_mongodb);
        if (chain.step == DUMP_STEP) interrupt(&chain, "dump and load", chain_dump_and_load);
        succeeded[take_step(&chain)]++;
    }
    complete_and_close(&chain);
}

/* Study 0 is included, and has its completed session. */
static struct target open_with_extracted_study(struct chain *chain, unsigned extractor) {
    open_chain(chain, 0, NULL);
    for (unsigned stage = 0; stage < PROFILES; stage++) {
        chain_select(chain, stage, 0);
        for (unsigned who = 1; (chain_expected(chain).stages[stage].done & 1) == 0; who++)
            ck_assert(chain_decide(chain, (struct target){.stage = stage, .who = who}, "include"));
    }
    const struct target at = {.stage = EXTRACTION, .who = extractor};
    chain_select(chain, EXTRACTION, 0);
    while (chain_expected(chain).ready == 0)
        ck_assert(step_extract(chain, at));
    return at;
}

START_TEST(a_link_outlives_a_publication_a_completed_stage_and_a_restore) {
    static bool (*const script[])(struct chain * chain, struct target at) = {step_withdraw_session, step_link_report,
                                                                             step_republish_form,   step_complete_stage,
                                                                             step_restore_backup,   step_unlink_report};
    struct chain chain;
    const struct target at = open_with_extracted_study(&chain, 1);
    for (size_t i = 0; i < EVD_COUNT_OF(script); i++) {
        chain_select(&chain, EXTRACTION, 0);
        ck_assert(script[i](&chain, at));
        end_step(&chain);
    }
    ck_assert(chain.stages[EXTRACTION].was_notified); /* the report arrived in the completed stage */
    delete_and_close(&chain);
}
END_TEST

START_TEST(additions_are_answered_or_fall_to_the_reconciler_and_a_unit_is_corrected) {
    static bool (*const script[])(struct chain * chain, struct target at) = {
        step_reconcile, step_correct_unit,  step_correct_unit,   step_ask_additions, step_answer_additions,
        step_reconcile, step_ask_additions, step_release_member, step_reconcile};
    struct chain chain;
    const struct target at = open_with_extracted_study(&chain, REVIEWERS);
    for (size_t i = 0; i < EVD_COUNT_OF(script); i++) {
        chain_select(&chain, EXTRACTION, 0);
        ck_assert_msg(script[i](&chain, at), "step %zu of the script was refused", i);
        end_step(&chain);
    }
    ck_assert_uint_eq(chain.reconciled_additions[0], chain.stages[EXTRACTION].published);
    complete_and_close(&chain);
}
END_TEST

START_TEST(a_saved_resolution_blocks_completion_only_while_it_has_candidates) {
    struct chain chain;
    const struct target at = open_with_extracted_study(&chain, 1);
    ck_assert(step_save_resolution(&chain, at));
    ck_assert(!step_complete_stage(&chain, at));
    ck_assert(step_withdraw_session(&chain, at));
    complete_and_close(&chain);
}
END_TEST

START_TEST(a_finished_review_has_no_findings_until_an_extracted_study_leaves_it) {
    struct chain chain;
    const struct target at = open_with_extracted_study(&chain, 1);
    ck_assert(step_reconcile(&chain, at));
    for (unsigned study = 1; study < chain.study_count; study++) {
        chain_select(&chain, ABSTRACTS, study);
        ck_assert(step_remove_study(&chain, (struct target){.study = study}));
    }
    struct expected expected = chain_expected(&chain);
    ck_assert_uint_eq(chain_check_findings(&chain, &expected), 1); /* its imports were never searched */
    chain_must(&chain, &evd_command_find_duplicates, ADMIN, json_of("{}"));
    ck_assert_uint_eq(chain_check_findings(&chain, &expected), 0);
    ck_assert(step_add_spare_stage(&chain, at));
    chain_select(&chain, ABSTRACTS, 0);
    chain_must(&chain, &evd_command_set_retrieval, ADMIN, json_of("{'status':'notRetrieved'}"));
    expected = chain_expected(&chain);
    ck_assert_uint_eq(expected.in_form & ~expected.in_results, 1); /* the spare stage holds it, but no result does */
    ck_assert_uint_eq(chain_check_findings(&chain, &expected), 1); /* its final answers are left out */
    delete_and_close(&chain);
}
END_TEST

START_TEST(every_reader_agrees_about_every_study_and_every_stage_can_be_completed) {
    unsigned succeeded[ACTIONS] = {0};
    const struct seeds seeds = chosen_seeds();
    for (unsigned seed = seeds.first; seed <= seeds.last; seed++)
        run_seed(seed, succeeded);
    for (size_t i = 0; seeds.last - seeds.first + 1 >= MANY_SEEDS && i < ACTIONS; i++) /* a few can miss a rare step */
        ck_assert_msg(succeeded[i] > 0, "%s never succeeded", actions[i].name);
}
END_TEST

START_TEST(every_mark_and_the_methods_follow_what_members_could_read) {
    unsigned marks[MARKS] = {0};
    const struct seeds seeds = chosen_seeds();
    for (unsigned seed = seeds.first; seed <= seeds.last; seed++) {
        struct chain chain;
        open_house(&chain, seed);
        independence_run(&chain, marks);
        delete_and_close(&chain);
    }
    for (unsigned mark = INDEPENDENT; seeds.first < seeds.last && mark < MARKS; mark++)
        ck_assert_uint_gt(marks[mark], 0);
}
END_TEST

START_TEST(late_answers_are_independent_only_if_nobody_could_read_them) {
    unsigned marks[MARKS] = {0};
    const struct seeds seeds = chosen_seeds();
    for (unsigned seed = seeds.first; seed <= seeds.last; seed++) {
        struct chain chain;
        open_house(&chain, seed);
        independence_run_additions(&chain, marks);
        delete_and_close(&chain);
    }
    for (unsigned mark = INDEPENDENT; seeds.first < seeds.last && mark <= UNKNOWN; mark++)
        ck_assert_uint_gt(marks[mark], 0);
}
END_TEST

static void run_standing(bool has_checks) {
    uint64_t succeeded = 0;
    const struct seeds seeds = chosen_seeds();
    for (unsigned seed = seeds.first; seed <= seeds.last; seed++) {
        struct chain chain;
        open_house(&chain, seed);
        succeeded |= standing_run(&chain, has_checks);
        delete_and_close(&chain);
    }
    if (seeds.last - seeds.first + 1 >= MANY_SEEDS) standing_expect_every_step(succeeded, has_checks);
}

START_TEST(final_answers_stand_and_the_to_do_lists_end_all_work) {
    run_standing(false);
}
END_TEST

START_TEST(only_what_another_person_confirmed_is_checked_and_the_to_do_lists_end) {
    run_standing(true);
}
END_TEST

START_TEST(an_arm_leaves_a_total_only_when_its_removal_is_finalised) {
    const struct seeds seeds = chosen_seeds();
    for (unsigned seed = seeds.first; seed <= seeds.last; seed++) {
        struct chain chain;
        open_house(&chain, seed);
        standing_run_arms(&chain);
        delete_and_close(&chain);
    }
}
END_TEST

EVD_TEST_MAIN("chain", a_link_outlives_a_publication_a_completed_stage_and_a_restore,
              additions_are_answered_or_fall_to_the_reconciler_and_a_unit_is_corrected,
              a_saved_resolution_blocks_completion_only_while_it_has_candidates,
              a_finished_review_has_no_findings_until_an_extracted_study_leaves_it,
              every_reader_agrees_about_every_study_and_every_stage_can_be_completed,
              every_mark_and_the_methods_follow_what_members_could_read,
              late_answers_are_independent_only_if_nobody_could_read_them,
              final_answers_stand_and_the_to_do_lists_end_all_work,
              only_what_another_person_confirmed_is_checked_and_the_to_do_lists_end,
              an_arm_leaves_a_total_only_when_its_removal_is_finalised)
