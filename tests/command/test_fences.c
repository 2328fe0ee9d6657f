/*
 * Fences and sweeps under forced interleavings: the driver is stepped by hand.
 */
#include "../support/behind.h"
#include "../support/extraction.h"
#include "../support/imports.h"
#include "../support/review.h"
#include "../support/scripted_store.h"
#include "../support/typist.h"

#include "evidenced/commands/plans.h"

static struct house house;
static struct imports driver;
static struct evd_arena arena;
static evd_uuid operation;
static unsigned key = 500;

static void begin(void) {
    house_open_scripted(&house, 0);
    house_furnish(&house, 1, 3);
    imports_open(&driver, &house);
    imports_run(&driver);
    evd_arena_init(&arena, 16 * EVD_MIB);
}

static void end(void) {
    imports_run(&driver);
    ck_assert_uint_eq(driver.stuck, 0);
    imports_expect_sound(&driver);
    imports_close(&driver);
    house_close(&house);
    evd_arena_done(&arena);
}

/* Takes `body`. */
static enum evd_outcome_code submit(const struct evd_command *command, unsigned who, char *body) {
    struct evd_ids ids = session_ids(&house);
    ids.stage = house.stage;
    ids.operation = operation;
    struct asked *asked = asked_new(&house, command, ids, person(who), command_id(key++), body);
    asked_go(asked);
    asked_await(asked);
    const struct evd_call *call = asked_call(asked);
    enum evd_outcome_code code = call->outcome.code;
    if (code == EVD_OK && !evd_uuid_is_nil(call->made))
        evd_driver_poke(driver.driver, house.project, operation = call->made);
    asked_drop(asked);
    free(body);
    return code;
}

#define ADMIN(command, ...) ck_assert_int_eq(submit(&evd_command_##command, 0, json_of(__VA_ARGS__)), EVD_OK)

static enum evd_outcome_code complete(unsigned who) {
    return submit(&evd_command_complete, who, save_body(&house, NULL, 1, 1, "a"));
}

static const struct evd_form *form(void) {
    return BEHIND_READ(&house, form, house.form, &arena);
}

static struct evd_study *study(void) {
    return BEHIND_READ(&house, study, house.study, &arena);
}

static void publish(void) {
    ADMIN(edit_form, "{'baseVersion':1,'questions':[{'id':'q1','label':'New','kind':'text'}]}");
    ADMIN(publish_form, "{'baseVersion':%d,'policy':{'completed':'notCounted'}}", (int)form()->base.version);
}

static void run_until_waiting(void) {
    while (evd_driver_step(driver.driver)) {
    }
}

static void expect_refusal(const char *refusal) {
    imports_run(&driver);
    struct reply seen = imports_look(&driver, operation);
    ck_assert_str_eq(text_of(&seen, "refusal"), refusal);
    reply_done(&seen);
}

static void publish_meanwhile(void *self, const struct evd_write *writes, size_t count) {
    (void)self, (void)writes, (void)count;
    scripted_before_commit(house.script, NULL, NULL);
    publish();
    run_until_waiting();
    ck_assert_ptr_nonnull(form()->fence);
}

START_TEST(a_Save_in_flight_holds_the_fence_up_and_is_swept) {
    begin();
    scripted_before_commit(house.script, publish_meanwhile, NULL);
    ck_assert_int_eq(complete(1), EVD_OK);
    ck_assert_int_eq(study()->summary->forms.items[0].qualifying, 1);
    imports_expect_sound(&driver);
    ck_assert_int_eq(complete(2), EVD_FENCED);
    struct typist typist = typist_new(&house, 3, 1);
    char *content = typed("q1", "drafts are not fenced");
    typist_put_ok(&typist, content);
    free(content);
    imports_run(&driver);
    ck_assert_int_eq(study()->summary->forms.items[0].qualifying, 0);
    ck_assert_uint_eq(behind_count(&house, EVD_INDEX_impact_entries, NULL, 0), 2); /* the Save and the draft */
    ck_assert_int_eq(complete(2), EVD_OK);
    end();
}
END_TEST

static void complete_stage_meanwhile(void *self, const struct evd_write *writes, size_t count) {
    (void)self, (void)writes, (void)count;
    scripted_before_commit(house.script, NULL, NULL);
    ADMIN(complete_stage, "{}");
    run_until_waiting();
}

START_TEST(completion_sees_a_Save_that_was_in_flight) {
    begin();
    scripted_before_commit(house.script, complete_stage_meanwhile, NULL);
    ck_assert_int_eq(submit(&evd_command_save, 1, save_body(&house, NULL, 1, 1, "a")), EVD_OK);
    ck_assert_int_eq(submit(&evd_command_add_studies, 0, json_of("{'studies':[{'title':'New'}]}")), EVD_FENCED);
    ck_assert_int_eq(submit(&evd_command_set_retrieval, 0, json_of("{'status':'retrieved'}")), EVD_FENCED);
    expect_refusal("NotReady");
    end();
}
END_TEST

START_TEST(readiness_recomputes_stale_summaries_across_batches) {
    begin();
    evd_uuid *studies = review_studies(&house, 250);
    for (size_t i = 0; i < 20; i++)
        (void)review_complete(&house, 1, studies[i], "[{'question':'q1','value':'a'}]");
    ADMIN(edit_form, "{'baseVersion':1,'questions':[{'id':'q1','label':'New','kind':'text'}]}");
    ADMIN(publish_form, "{'baseVersion':%d,'policy':{'completed':'needsUpdating'}}", (int)form()->base.version);
    ck_assert_int_eq(BEHIND_READ(&house, study, studies[0], &arena)->summary->forms.items[0].qualifying, 1);
    struct reply view =
        ask_ok(&house, &evd_command_get_readiness, (struct evd_ids){.project = house.project, .stage = house.stage},
               person(0), evd_uuid_nil(), NULL);
    ck_assert_int_eq(number_of(&view, "belowTarget"), 252);
    ck_assert_int_eq(number_of(&view, "blockerCount"), 20);
    for (size_t i = 0; i < 20; i++) {
        char id[EVD_UUID_TEXT_BYTES + 1];
        evd_uuid_format(studies[i], id);
        ck_assert_ptr_nonnull(strstr(view.text, id));
    }
    reply_done(&view);
    free(studies);
    end();
}
END_TEST

static void set_lock(struct evd_bulk_lock *lock) {
    struct evd_study *changed = study();
    changed->bulk_lock = lock;
    BEHIND_REPLACE(&house, study, changed);
}

START_TEST(a_sweep_waits_for_a_locked_study_pauses_admission_and_follows_a_policy_revision) {
    begin();
    ck_assert_int_eq(complete(1), EVD_OK);
    publish();
    set_lock(&(struct evd_bulk_lock){.operation = command_id(1), .since = 1});
    run_until_waiting();
    ck_assert_int_eq(BEHIND_READ(&house, operation, operation, &arena)->result->deferred, 1);
    set_lock(NULL);
    ck_assert_int_eq(complete(2), EVD_PUBLICATION_IN_PROGRESS);
    ck_assert_int_eq(submit(&evd_command_publish_form, 0, json_of("{'baseVersion':1}")), EVD_PUBLICATION_IN_PROGRESS);
    ADMIN(revise_form_policy, "{'publishedVersion':2,'baseGeneration':1,'policy':{'completed':'needsUpdating'}}");
    imports_run(&driver);
    ck_assert_int_eq(study()->summary->forms.items[0].members.items[0].standing.value, EVD_STANDING_NEEDS_UPDATING);
    end();
}
END_TEST

static void expire_fences_after(int64_t ms) {
    evd_test_clock_advance(&house.clock, ms);
    ck_assert_int_eq(submit(evd_job_expire_fences.command, 0, NULL), EVD_OK);
}

START_TEST(expiry_release_and_cancel_each_end_a_completion_and_reopen_the_stage) {
    char stage[EVD_UUID_TEXT_BYTES + 1];
    begin();
    evd_uuid_format(house.stage, stage);
    for (unsigned way = 1; way <= 3; way++) {
        ADMIN(complete_stage, "{}");
        expire_fences_after(299000);
        ck_assert_int_eq(complete(way), EVD_FENCED);
        if (way == 1) expire_fences_after(1000);
        if (way == 2) ADMIN(release_fence, "{'scopeId':'%s','reason':'Stuck'}", stage);
        if (way == 3) ck_assert_int_eq(submit(&evd_command_cancel_operation, 0, NULL), EVD_OK);
        expect_refusal("Cancelled");
        ck_assert_int_eq(complete(way), EVD_OK);
    }
    ck_assert_uint_eq(behind_count(&house, EVD_INDEX_definition_events, NULL, 0), 2);
    end();
}
END_TEST

START_TEST(the_admission_pause_outlasts_a_removed_fence) {
    for (int expires = 0; expires < 2; expires++) {
        char scope[EVD_UUID_TEXT_BYTES + 1];
        begin();
        evd_uuid_format(house.form, scope);
        publish();
        if (expires)
            expire_fences_after(300000);
        else
            ADMIN(release_fence, "{'scopeId':'%s','reason':'Stuck'}", scope);
        ck_assert_int_eq(complete(1), EVD_PUBLICATION_IN_PROGRESS);
        imports_run(&driver);
        ck_assert_int_eq(complete(1), EVD_OK);
        end();
    }
}
END_TEST

EVD_TEST_MAIN("commands: fences", readiness_recomputes_stale_summaries_across_batches,
              the_admission_pause_outlasts_a_removed_fence, a_Save_in_flight_holds_the_fence_up_and_is_swept,
              completion_sees_a_Save_that_was_in_flight,
              a_sweep_waits_for_a_locked_study_pauses_admission_and_follows_a_policy_revision,
              expiry_release_and_cancel_each_end_a_completion_and_reopen_the_stage)
