/* A hold that races the automatic activation either prevents it or is refused. */
#include "../support/house.h"

#include "evidenced/commands/upgrade.h"
#include "evidenced/runtime/level.h"

static struct house house;
static struct asked *waiting;

static struct asked *operator_call(const struct evd_command *command) {
    struct asked *asked = asked_new(&house, command, (struct evd_ids){0}, person(0), command_id(0), NULL);
    asked_call(asked)->is_operator = true;
    return asked;
}

static enum evd_outcome_code outcome_of(struct asked *asked) {
    asked_await(asked);
    enum evd_outcome_code code = asked_call(asked)->outcome.code;
    asked_drop(asked);
    return code;
}

/* That scan is the last read of both commands. */
static void start_after_last_read(void *self, const char *call, evd_collection in, size_t records) {
    struct asked *asked = waiting;
    (void)self, (void)call, (void)records;
    if (in != EVD_IN_INSTANCE || asked == NULL) return;
    waiting = NULL;
    asked_go(asked);
}

/* Starts `second` when `first` has read, but not yet written. */
static void race(struct asked *first, struct asked *second) {
    waiting = second;
    evd_store_observe(house.store, start_after_last_read, NULL);
    asked_go(first);
    ck_assert_ptr_null(waiting);
}

static bool is_activated(void) {
    struct asked *view = operator_call(&evd_command_get_upgrade);
    asked_go(view);
    struct reply reply = asked_end(view);
    ck_assert_int_eq(reply.code, EVD_OK);
    bool is_active = json_is_true(json_object_get(reply.body, "activated"));
    reply_done(&reply);
    return is_active;
}

static void begin(void) {
    house_open(&house, 0);
    house_restart_at_level(&house, EVD_RECORDS_FLOOR);
    ck_assert(!is_activated());
}

START_TEST(a_hold_is_refused_once_the_activation_has_read_the_store) {
    begin();
    struct asked *activation = operator_call(&evd_activate_upgrade), *hold = operator_call(&evd_command_hold_upgrade);
    race(activation, hold);
    ck_assert_int_eq(outcome_of(activation), EVD_OK);
    ck_assert_int_eq(outcome_of(hold), EVD_ALREADY_DECIDED);
    ck_assert(is_activated());
    house_close(&house);
}
END_TEST

START_TEST(a_hold_in_flight_prevents_the_activation) {
    begin();
    struct asked *activation = operator_call(&evd_activate_upgrade), *hold = operator_call(&evd_command_hold_upgrade);
    race(hold, activation);
    ck_assert_int_eq(outcome_of(hold), EVD_OK);
    ck_assert_int_eq(outcome_of(activation), EVD_OK);
    ck_assert(!is_activated());
    ck_assert_int_eq(evd_runtime_level(house.runtime), EVD_RECORDS_FLOOR);
    house_close(&house);
}
END_TEST

EVD_TEST_MAIN("commands: activation", a_hold_is_refused_once_the_activation_has_read_the_store,
              a_hold_in_flight_prevents_the_activation)
