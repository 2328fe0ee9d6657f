/* The withdrawal of a member's work, interrupted between any two steps. */
#include "../support/behind.h"
#include "../support/imports.h"
#include "../support/publishing.h"
#include "../support/reconciling.h"

#include "evidenced/domain/reconciliation/task.h"

#define MUST(command, body) ck_assert_int_eq(reconciling_ask(&run, command, 0, body), EVD_OK)

static struct house house;
static struct reconciling run;
static struct imports driver;
static struct evd_arena arena;

static void begin_withdrawal(void) {
    evd_arena_init(&arena, EVD_LIMIT_CALL_ARENA_BYTES);
    house_open(&house, 0);
    reconciling_open(&run, &house);
    house.project = run.ids.project;
    house.admin = person(0);
    run.ids.investigator = person(2);
    MUST(&evd_command_withdraw_member_work, NULL);
    imports_open(&driver, &house);
}

/* Its first version is the Complete, and its second the withdrawal. */
static int64_t session_versions(void) {
    return evd_task_reviewer(BEHIND_READ(&house, study, run.ids.study, &arena), run.ids.form, person(2))->version_seq;
}

static void restart_and_expect(int64_t versions) {
    imports_close(&driver);
    house_restart(&house);
    operations_finish(&house);
    ck_assert_int_eq(session_versions(), versions);
    imports_open(&driver, &house);
    imports_expect_sound(&driver);
    imports_close(&driver);
    reconciling_close(&run);
    house_close(&house);
    evd_arena_done(&arena);
}

/* False when the driver had to wait, or finished, before that. */
static bool take_steps(unsigned count) {
    while (count > 0 && evd_driver_step(driver.driver))
        count--;
    return count == 0;
}

START_TEST(it_resumes_after_any_step_and_withdraws_once) {
    unsigned steps = 0;
    for (bool is_running = true; is_running; steps++) {
        begin_withdrawal();
        is_running = take_steps(steps);
        if (!is_running) ck_assert_int_eq(session_versions(), 2);
        restart_and_expect(2);
    }
}
END_TEST

static void wait_at_a_bulk_lock(void) {
    struct evd_bulk_lock lock = {.operation = person(0), .since = 1};
    struct evd_study *study = BEHIND_READ(&house, study, run.ids.study, &arena);
    study->bulk_lock = &lock;
    BEHIND_REPLACE(&house, study, study);
    ck_assert(!take_steps(1000));
    ck_assert_int_eq(session_versions(), 1);
    study = BEHIND_READ(&house, study, run.ids.study, &arena);
    study->bulk_lock = NULL;
    BEHIND_REPLACE(&house, study, study);
}

START_TEST(it_waits_for_a_bulk_update) {
    begin_withdrawal();
    wait_at_a_bulk_lock();
    restart_and_expect(2);
}
END_TEST

START_TEST(it_stops_when_the_member_returns) {
    char id[EVD_UUID_TEXT_BYTES + 1];
    begin_withdrawal();
    wait_at_a_bulk_lock();
    evd_uuid_format(person(2), id);
    json_object_set_new(run.seen, "person", json_string(id));
    MUST(&evd_command_set_member, "{'investigatorId':$person,'roles':['reviewer'],'base':{'version':2}}");
    restart_and_expect(1);
}
END_TEST

START_TEST(it_stops_at_a_stage_that_was_completed_meanwhile) {
    begin_withdrawal();
    wait_at_a_bulk_lock();
    run.ids.stage = imports_id(&(struct reply){.body = run.seen}, "stage");
    MUST(&evd_command_complete_stage, "{'force':true}");
    restart_and_expect(1);
}
END_TEST

EVD_TEST_MAIN("withdrawal", it_resumes_after_any_step_and_withdraws_once, it_waits_for_a_bulk_update,
              it_stops_when_the_member_returns, it_stops_at_a_stage_that_was_completed_meanwhile)
