/*
 * A Save takes effect once when the primary steps down or is killed.
 */
#include "saves.h"

#include "evidenced/store/mongo.h"

static atomic_int calls_until_step_down;
static unsigned outage_seconds; /* 0: the server is elected again at once */

static void count_down(void *self, const char *command, const char *collection, int64_t waited_us) {
    (void)self;
    (void)command;
    (void)collection;
    (void)waited_us;
    if (atomic_fetch_sub(&calls_until_step_down, 1) != 1) return;
    server_step_down(outage_seconds == 0 ? 3600 : outage_seconds);
    if (outage_seconds == 0) server_step_up();
}

static void step_down_after(unsigned nth) {
    atomic_store(&calls_until_step_down, (int)nth);
    evd_mongo_watch(house.store, count_down, NULL);
}

static bool has_stepped_down(void) {
    return atomic_exchange(&calls_until_step_down, 0) <= 0;
}

START_TEST(a_primary_that_steps_down_at_any_call_of_a_Save_changes_nothing) {
    saves_interrupt_each_call(step_down_after, has_stepped_down);
}
END_TEST

START_TEST(a_replica_set_without_a_primary_for_5_seconds_is_waited_for) {
    saves_open();
    server_step_down(5);
    saves_assert_once(0, saves_send(0));
    saves_close();
}
END_TEST

/* Whoever asks next finds no server for longer than the driver looks for one. */
START_TEST(several_Saves_outlast_a_primary_that_steps_down_under_them) {
    enum { AT_ONCE = 6 };
    struct asked *asked[AT_ONCE];
    saves_open_with(AT_ONCE, 3);
    outage_seconds = 2;
    step_down_after(30);
    for (unsigned i = 0; i < AT_ONCE; i++) {
        char *body = save_body(&house, NULL, 1, 2, "a");
        struct evd_ids ids = session_ids(&house);
        if (i % 2 == 1) ids.study = house.other_study; /* studies do not wait for each other */
        asked[i] = asked_new(&house, &evd_command_save, ids, person(1 + i), command_id(i + 1), body);
        free(body);
        asked_go(asked[i]);
    }
    for (unsigned i = 0; i < AT_ONCE; i++) {
        struct reply reply = asked_end(asked[i]);
        ck_assert_msg(reply.code == EVD_OK, "%s", evd_outcome_entry_of(reply.code)->name);
        reply_done(&reply);
    }
    ck_assert(has_stepped_down());
    saves_close();
}
END_TEST

START_TEST(a_server_that_is_killed_and_comes_back_has_what_was_acknowledged) {
    server_start_replica_set();
    saves_open();
    struct reply before = saves_send(0);
    ck_assert_int_eq(before.code, EVD_OK);
    server_kill();
    server_restart_replica_set();
    saves_assert_once(0, before);
    saves_assert_once(1, saves_send(1));
    saves_close();
}
END_TEST

MONGODB_TEST_MAIN("MongoDB: elections", a_primary_that_steps_down_at_any_call_of_a_Save_changes_nothing,
                  a_replica_set_without_a_primary_for_5_seconds_is_waited_for,
                  several_Saves_outlast_a_primary_that_steps_down_under_them,
                  a_server_that_is_killed_and_comes_back_has_what_was_acknowledged)
