/*
 * Instances on one store: who may write, who is there, who waits for whom.
 */
#include "../../support/behind.h"
#include "../../support/calls.h"
#include "../../support/dumping.h"
#include "../../support/simulated_store.h"
#include "../../support/street.h"
#include "evidenced/domain/as_of.h"
#include "evidenced/runtime/watermark.h"

#include "evidenced/base/limits.h"
#include "evidenced/runtime/level.h"
#include "fleet/private.h"

static struct street street;

/* Begins to save q1 on the first study, as that person, in that house. */
static struct asked *begin_save(unsigned where, unsigned who, unsigned id) {
    struct house *house = &street.houses[where].house;
    char *body = save_body(house, NULL, 1, 1, "a");
    struct asked *asked = asked_new(house, &evd_command_save, session_ids(house), person(who), command_id(id), body);
    free(body);
    asked_go(asked);
    return asked;
}

static enum evd_outcome_code outcome_of(struct asked *asked) {
    struct reply reply = asked_end(asked);
    enum evd_outcome_code code = reply.code;
    reply_done(&reply);
    return code;
}

static enum evd_outcome_code save(unsigned where, unsigned who, unsigned id) {
    return outcome_of(begin_save(where, who, id));
}

static struct asked *setting(unsigned where, unsigned whom, unsigned id, const char *roles) {
    struct house *house = &street.houses[where].house;
    char body[200], text[EVD_UUID_TEXT_BYTES + 1];
    evd_uuid_format(person(whom), text);
    (void)snprintf(body, sizeof body, "{\"investigatorId\":\"%s\",\"roles\":[%s]}", text, roles);
    return asked_new(house, &evd_command_set_member, (struct evd_ids){.project = house->project}, house->admin,
                     command_id(id), body);
}

static struct asked *revocation(unsigned where, unsigned whom, unsigned id) {
    return setting(where, whom, id, "");
}

static enum evd_outcome_code revoke(unsigned where, unsigned whom, unsigned id) {
    struct asked *asked = revocation(where, whom, id);
    asked_go(asked);
    return outcome_of(asked);
}

/* So many houses, all serving, and a project they all know. */
static void begin(unsigned count) {
    street_open(&street);
    street_fill(&street, count);
    house_furnish(&street.houses[0].house, 1, 9);
    for (unsigned i = 1; i < STREET_HOUSES; i++)
        house_know(&street.houses[i].house, &street.houses[0].house);
}

/* Until it serves, but no longer; how long that took. */
static int64_t await_serving(unsigned number, int64_t most_ms) {
    int64_t waited_ms = 0;
    for (; street_state(&street, number) != EVD_FLEET_SERVING && waited_ms < most_ms; waited_ms += 10)
        street_pass(&street, 10);
    ck_assert_int_eq(street_state(&street, number), EVD_FLEET_SERVING);
    return waited_ms;
}

/* Places. */

START_TEST(the_first_instance_serves_at_once_and_nothing_is_written_before) {
    street_open(&street);
    street_move_in(&street, 0, EVD_RECORDS_LEVEL, EVD_RECORDS_FLOOR);
    ck_assert(!street_figures(&street, 0).may_write);
    street_pass(&street, 1);
    ck_assert_int_eq(street_state(&street, 0), EVD_FLEET_SERVING);
    ck_assert(street_figures(&street, 0).may_write);
    ck_assert_uint_eq(street_figures(&street, 0).instances, 1);
    street_close(&street);
}
END_TEST

START_TEST(a_newcomer_serves_when_the_others_know_of_it) {
    begin(1);
    street_move_in(&street, 1, EVD_RECORDS_LEVEL, EVD_RECORDS_FLOOR);
    ck_assert_int_le(await_serving(1, 10000), 2000);
    ck_assert_uint_eq(street_figures(&street, 0).instances, 2);
    ck_assert_int_eq(save(1, 1, 1), EVD_OK);
    street_close(&street);
}
END_TEST

START_TEST(a_newcomer_does_not_write_beside_one_that_thinks_it_is_alone) {
    begin(1);
    street.houses[0].stands_still = true;
    street_move_in(&street, 1, EVD_RECORDS_LEVEL, EVD_RECORDS_FLOOR);
    int64_t waited_ms = 0;
    for (; street_figures(&street, 0).may_write; waited_ms += 10) {
        ck_assert(!street_figures(&street, 1).may_write);
        street_pass(&street, 10);
    }
    ck_assert_int_gt(waited_ms, 1000);
    (void)await_serving(1, 3000);
    street_close(&street);
}
END_TEST

START_TEST(an_instance_that_cannot_beat_writes_nothing_until_it_can) {
    begin(1);
    street.houses[0].stands_still = true;
    street_pass(&street, 10000);
    ck_assert_int_eq(save(0, 1, 1), EVD_STORE_IS_UNAVAILABLE);
    street.houses[0].stands_still = false;
    street_pass(&street, 10);
    ck_assert_int_eq(save(0, 1, 1), EVD_OK);
    street_close(&street);
}
END_TEST

START_TEST(who_leaves_is_gone_at_once_and_who_dies_after_its_lease) {
    begin(3);
    unsigned inherited = street.houses[0].inherited;
    street_move_out(&street, 1);
    street_pass(&street, 1100);
    ck_assert_uint_eq(street_figures(&street, 0).instances, 2);
    street_kill(&street, 2);
    street_pass(&street, STREET_LANDS_WITHIN_MS);
    ck_assert_uint_eq(street_figures(&street, 0).instances, 2);
    street_pass(&street, 10000);
    ck_assert_uint_eq(street_figures(&street, 0).instances, 1);
    ck_assert_uint_eq(street.houses[0].inherited - inherited, 2);
    street_close(&street);
}
END_TEST

START_TEST(who_was_taken_for_dead_and_is_not_comes_back_as_another) {
    begin(2);
    street.houses[1].stands_still = true;
    street_pass(&street, STREET_LANDS_WITHIN_MS + 10000);
    ck_assert_uint_eq(street_figures(&street, 0).instances, 1);
    ck_assert(!street_figures(&street, 1).may_write);
    street.houses[1].stands_still = false;
    street_pass(&street, 1);
    ck_assert_int_eq(street_state(&street, 1), EVD_FLEET_JOINING);
    (void)await_serving(1, 3000);
    ck_assert_uint_eq(street_figures(&street, 0).instances, 2);
    street_close(&street);
}
END_TEST

static void leave_a_dead_one(unsigned number) {
    struct evd_instance dead = {.base.id = command_id(100000 + number),
                                .service_version = EVD_TEXT("0"),
                                .level = 1,
                                .address = EVD_TEXT("gone"),
                                .lease_ms = STREET_LANDS_WITHIN_MS + 10000};
    dead.incarnation = dead.base.id;
    BEHIND_INSERT(&street.houses[0].house, instance, &dead);
}

START_TEST(where_as_many_as_may_be_have_died_a_newcomer_buries_them_and_serves) {
    begin(1);
    street_move_out(&street, 0);
    for (unsigned i = 0; i < EVD_LIMIT_INSTANCES; i++)
        leave_a_dead_one(i);
    street_move_in(&street, 1, EVD_RECORDS_LEVEL, EVD_RECORDS_FLOOR);
    street_pass(&street, 5000);
    ck_assert_int_eq(street_state(&street, 1), EVD_FLEET_JOINING);
    (void)await_serving(1, 2 * STREET_LANDS_WITHIN_MS + 20000);
    ck_assert_int_eq(save(1, 1, 1), EVD_OK);
    street_close(&street);
}
END_TEST

/* The floor. */

START_TEST(a_newer_version_writes_nothing_while_an_older_one_is_there_and_then_the_older_one_cannot_come_back) {
    begin(1);
    street_move_in(&street, 1, EVD_RECORDS_LEVEL + 1, EVD_RECORDS_LEVEL + 1);
    street_pass(&street, 3000);
    ck_assert_int_eq(street_state(&street, 1), EVD_FLEET_HELD_BACK);
    struct house *newer = &street.houses[1].house;
    char *body = save_body(newer, NULL, 1, 1, "a");
    struct reply refused = ask(newer, &evd_command_save, session_ids(newer), person(1), command_id(1), body);
    ck_assert_int_eq(refused.code, EVD_REFUSED);
    ck_assert_int_eq(refused.reason, EVD_REASON_WRITER_FLOOR);
    ck_assert_int_eq(save(0, 1, 1), EVD_OK);
    street_kill(&street, 0);
    street_pass(&street, STREET_LANDS_WITHIN_MS);
    ck_assert_int_eq(save(1, 2, 2), EVD_REFUSED); /* what the older one had begun may still land */
    street_pass(&street, 10000);
    ck_assert_int_eq(street_state(&street, 1), EVD_FLEET_SERVING);
    ck_assert_int_eq(save(1, 2, 2), EVD_OK);
    street_move_in(&street, 0, EVD_RECORDS_LEVEL, EVD_RECORDS_FLOOR);
    street_pass(&street, 10);
    ck_assert_int_eq(street_state(&street, 0), EVD_FLEET_TOO_OLD);
    ck_assert_int_eq(save(0, 3, 3), EVD_STORE_IS_UNAVAILABLE);
    street_pass(&street, 60000);
    ck_assert_int_gt(evd_fleet_rests_ms(street.houses[0].fleet), 0); /* it has nothing to do, and does nothing */
    reply_done(&refused);
    free(body);
    street_close(&street);
}
END_TEST

START_TEST(an_older_version_that_slept_through_an_update_writes_nothing_when_it_wakes) {
    begin(1);
    street.houses[0].stands_still = true;
    street_move_in(&street, 1, EVD_RECORDS_LEVEL + 1, EVD_RECORDS_LEVEL + 1);
    street_pass(&street, STREET_LANDS_WITHIN_MS + 20000);
    ck_assert_int_eq(save(1, 1, 1), EVD_OK);
    ck_assert_int_eq(save(0, 2, 2), EVD_STORE_IS_UNAVAILABLE);
    street.houses[0].stands_still = false;
    street_pass(&street, 10);
    ck_assert_int_eq(street_state(&street, 0), EVD_FLEET_TOO_OLD);
    street_close(&street);
}
END_TEST

static enum evd_outcome_code activate(unsigned where) {
    return dumping_as_operator(&street.houses[where].house, &evd_command_activate_upgrade, (struct evd_ids){0}, NULL);
}

START_TEST(a_level_is_activated_only_when_nothing_of_an_older_version_can_land) {
    street_open(&street);
    street.level = EVD_RECORDS_FLOOR;
    street_fill(&street, 2);
    street_move_in(&street, 2, EVD_RECORDS_FLOOR, EVD_RECORDS_FLOOR);
    (void)await_serving(2, 3000);
    ck_assert_int_eq(activate(0), EVD_REFUSED);
    street_kill(&street, 2);
    street_pass(&street, STREET_LANDS_WITHIN_MS);
    ck_assert_int_eq(activate(0), EVD_REFUSED);
    street_pass(&street, 10000);
    ck_assert_int_eq(evd_runtime_level(street.houses[1].house.runtime), EVD_RECORDS_FLOOR);
    ck_assert_int_eq(activate(0), EVD_OK);
    street_pass(&street, 2000);
    ck_assert_int_eq(evd_runtime_level(street.houses[1].house.runtime), EVD_RECORDS_LEVEL);
    street_move_in(&street, 2, EVD_RECORDS_FLOOR, EVD_RECORDS_FLOOR);
    street_pass(&street, 10);
    ck_assert_int_eq(street_state(&street, 2), EVD_FLEET_TOO_OLD);
    street_close(&street);
}
END_TEST

START_TEST(a_command_that_declares_a_level_is_refused_until_its_activation) {
    struct evd_command newer_save = evd_command_save;
    newer_save.level = EVD_RECORDS_LEVEL;
    street_open(&street);
    street.level = EVD_RECORDS_FLOOR;
    street_fill(&street, 1);
    struct house *house = &street.houses[0].house;
    house_furnish(house, 1, 9);
    char *body = save_body(house, NULL, 1, 1, "a");
    struct reply refused = ask(house, &newer_save, session_ids(house), person(1), command_id(1), body);
    ck_assert_int_eq(refused.code, EVD_REFUSED);
    ck_assert_int_eq(refused.reason, EVD_REASON_NOT_ACTIVATED);
    ck_assert_int_eq(save(0, 2, 2), EVD_OK);
    ck_assert_int_eq(activate(0), EVD_OK);
    street_pass(&street, 2000);
    struct reply saved = ask(house, &newer_save, session_ids(house), person(1), command_id(1), body);
    ck_assert_int_eq(saved.code, EVD_OK);
    reply_done(&saved);
    reply_done(&refused);
    free(body);
    street_close(&street);
}
END_TEST

START_TEST(a_newer_version_with_the_same_floor_writes_beside_an_older_one) {
    begin(1);
    street_move_in(&street, 1, EVD_RECORDS_LEVEL + 1, EVD_RECORDS_FLOOR);
    (void)await_serving(1, 3000);
    ck_assert_int_eq(save(0, 1, 1), EVD_OK);
    ck_assert_int_eq(save(1, 2, 2), EVD_OK);
    street_close(&street);
}
END_TEST

/* Waiting for what is under way. */

START_TEST(a_command_asks_the_store_nothing_about_who_may_write) {
    begin(2);
    calls_watch(&street.houses[1].house);
    ck_assert_int_eq(save(1, 1, 1), EVD_OK);
    const char *calls = calls_watched(&street.houses[1].house);
    ck_assert_ptr_nonnull(strstr(calls, "get study"));
    ck_assert(strstr(calls, "service") == NULL && strstr(calls, "instance") == NULL);
    street_close(&street);
}
END_TEST

START_TEST(alone_a_revocation_asks_the_store_nothing_about_others) {
    begin(1);
    calls_watch(&street.houses[0].house);
    struct asked *asked = revocation(0, 1, 1);
    asked_go(asked);
    ck_assert_uint_ne(asked_order(asked), 0);
    ck_assert_ptr_null(strstr(calls_watched(&street.houses[0].house), "service"));
    struct reply reply = asked_end(asked);
    ck_assert_int_eq(reply.code, EVD_OK);
    reply_done(&reply);
    street_close(&street);
}
END_TEST

START_TEST(beside_others_a_revocation_is_answered_when_each_says_that_what_it_had_begun_is_over) {
    begin(3);
    int64_t before_ms = street.passed_ms;
    ck_assert_int_eq(revoke(0, 1, 1), EVD_OK);
    ck_assert_int_le(street.passed_ms - before_ms, 2000);
    ck_assert_int_eq(save(1, 1, 2), EVD_NOT_FOUND);
    street_close(&street);
}
END_TEST

/* Behind the next snapshot: a revocation in the other house, which knows of nobody yet, and three seconds. */
static enum simulated_fate revoke_alone(void *self, enum simulated_call call) {
    (void)self;
    if (call != SIMULATED_GET) return SIMULATED_AS_IT_IS;
    simulated_store_decide(street.store, NULL, NULL);
    struct asked *asked = revocation(0, 1, 1);
    asked_go(asked);
    ck_assert_uint_ne(asked_order(asked), 0);
    struct reply reply = asked_end(asked);
    ck_assert_int_eq(reply.code, EVD_OK);
    reply_done(&reply);
    (void)await_serving(1, 3000);
    return SIMULATED_AS_IT_IS;
}

START_TEST(what_a_newcomer_read_before_it_had_a_place_is_nothing_to_write_on) {
    begin(1);
    street_move_in(&street, 1, EVD_RECORDS_LEVEL, EVD_RECORDS_FLOOR);
    simulated_store_decide(street.store, revoke_alone, NULL);
    ck_assert_int_eq(save(1, 1, 2), EVD_NOT_FOUND);
    street_close(&street);
}
END_TEST

/* In the middle of the next commit: a revocation in the other house, and three seconds. */
static struct asked *asked_within;

static enum simulated_fate come_between(void *self, enum simulated_call call) {
    (void)self;
    if (call != SIMULATED_COMMIT) return SIMULATED_AS_IT_IS;
    simulated_store_decide(street.store, NULL, NULL);
    asked_within = revocation(0, 1, 1);
    asked_go(asked_within);
    street_pass(&street, 3000);
    ck_assert_uint_eq(asked_order(asked_within), 0);
    return SIMULATED_AS_IT_IS;
}

START_TEST(a_revocation_waits_for_an_attempt_that_is_under_way_in_another_instance) {
    begin(2);
    simulated_store_decide(street.store, come_between, NULL);
    ck_assert_int_eq(save(1, 1, 2), EVD_OK); /* decided before */
    ck_assert_uint_eq(asked_order(asked_within), 0);
    struct reply reply = asked_end(asked_within);
    ck_assert_int_eq(reply.code, EVD_OK);
    reply_done(&reply);
    street_close(&street);
}
END_TEST

START_TEST(a_silent_instance_holds_a_revocation_up_until_nothing_of_it_can_land_any_more) {
    begin(2);
    street_kill(&street, 1);
    ck_assert_int_eq(revoke(0, 1, 1), EVD_OUTCOME_UNKNOWN); /* for as long as a call may take */
    ck_assert_int_eq(save(0, 1, 2), EVD_NOT_FOUND);
    int64_t asked = 1;
    for (; revoke(0, 1, 1) == EVD_OUTCOME_UNKNOWN; asked++) {
    }
    ck_assert_int_ge(asked, STREET_LANDS_WITHIN_MS / EVD_LIMIT_DEADLINE_MS);
    ck_assert_int_le(asked, 1 + (STREET_LANDS_WITHIN_MS + 6000) / EVD_LIMIT_DEADLINE_MS);
    street_close(&street);
}
END_TEST

START_TEST(a_retried_revocation_continues_the_wait_of_the_first_request) {
    begin(2);
    street.houses[1].stands_still = true;
    ck_assert_int_eq(revoke(0, 1, 1), EVD_OUTCOME_UNKNOWN);
    street.houses[1].stands_still = false;
    street_pass(&street, 3000);
    street.houses[1].stands_still = true;
    ck_assert_int_eq(revoke(0, 1, 1), EVD_OK);
    ck_assert_int_eq(revoke(0, 2, 2), EVD_OUTCOME_UNKNOWN);
    street_close(&street);
}
END_TEST

START_TEST(a_wait_that_ends_before_it_has_its_epoch_is_continued_too) {
    static const int64_t epochs_at_deadline[] = {0, EVD_FLEET_EPOCH_COMING};
    for (size_t i = 0; i < sizeof epochs_at_deadline / sizeof *epochs_at_deadline; i++) {
        begin(2);
        struct evd_fleet *fleet = street.houses[0].fleet;
        struct asked *first = revocation(0, 1, 1);
        asked_go(first);
        while (asked_call(first)->epoch != epochs_at_deadline[i])
            (void)evd_fleet_step(fleet);
        asked_call(first)->deadline_ms = 0;
        evd_fleet_expire(fleet);
        ck_assert_int_eq(outcome_of(first), EVD_OUTCOME_UNKNOWN);
        street_pass(&street, 3000);
        street.houses[1].stands_still = true;
        ck_assert_int_eq(revoke(0, 1, 1), EVD_OK);
        street_close(&street);
    }
}
END_TEST

START_TEST(a_confirmed_revocation_is_confirmed_again_without_the_others) {
    begin(2);
    ck_assert_int_eq(revoke(0, 1, 1), EVD_OK);
    street.houses[1].stands_still = true;
    ck_assert_int_eq(revoke(0, 1, 1), EVD_OK);
    street_close(&street);
}
END_TEST

static int64_t epoch_awaited_by(struct evd_call call) {
    struct evd_fleet *fleet = street.houses[0].fleet;
    evd_fleet_await_others(fleet, &call);
    fleet->waiting = NULL;
    return call.epoch;
}

static bool is_confirmed_at_once(struct evd_call call) {
    return epoch_awaited_by(call) > 0;
}

START_TEST(a_seal_continues_the_oldest_wait_that_covers_it_and_jobs_displace_none) {
    begin(2);
    struct house *house = &street.houses[0].house;
    struct evd_fleet *fleet = street.houses[0].fleet;
    const int64_t now_ms = evd_clock_wall_ms(&house->clock.clock);
    struct evd_call seal = {.command = &evd_command_get_flow, .ids.project = house->project, .cut.is_sealed = true};
    struct evd_call job = seal;
    job.command = &evd_command_save; /* any that is no view */
    evd_watermark_raise(house->runtime, evd_as_of_time(now_ms + 2), now_ms);
    fleet->past_wait_count = EVD_FLEET_PAST_WAITS - 1; /* the ring wraps between the two */
    for (int64_t epoch = 1; epoch <= 2; epoch++) {
        seal.cut.stamp = evd_as_of_time(now_ms + epoch);
        ck_assert_int_eq(epoch_awaited_by(seal), 0);
        evd_fleet_begin_epoch(fleet);
        evd_fleet_end_epoch(fleet, epoch);
    }
    seal.cut.stamp = job.cut.stamp = evd_as_of_time(now_ms);
    for (size_t i = 0; i < EVD_FLEET_PAST_WAITS; i++)
        ck_assert_int_eq(epoch_awaited_by(job), 0);
    ck_assert_int_eq(epoch_awaited_by(seal), 1);
    street_close(&street);
}
END_TEST

START_TEST(an_earlier_wait_covers_only_its_own_commit_and_a_seal_that_still_holds) {
    begin(2);
    struct house *house = &street.houses[0].house;
    const int64_t now_ms = evd_clock_wall_ms(&house->clock.clock);
    const evd_stamp now = evd_as_of_time(now_ms);
    struct evd_past_wait *past = &street.houses[0].fleet->past_waits[EVD_FLEET_PAST_WAITS - 1];
    struct evd_call replay = {.command = &evd_command_set_member,
                              .ids.project = house->project,
                              .command_id = command_id(77),
                              .replayed = true,
                              .stamp = now};
    const struct evd_call seal = {
        .command = &evd_command_get_flow, .ids.project = house->project, .cut = {.stamp = now, .is_sealed = true}};
    evd_watermark_raise(house->runtime, now, now_ms);
    *past =
        (struct evd_past_wait){.project = house->project, .command_id = command_id(77), .committed = now, .epoch = 1};
    ck_assert(is_confirmed_at_once(replay));
    replay.stamp++;
    ck_assert(!is_confirmed_at_once(replay));
    *past = (struct evd_past_wait){.project = house->project, .sealed = now, .epoch = 1};
    ck_assert(is_confirmed_at_once(seal));
    past->sealed = evd_as_of_time(now_ms + 3600000);
    ck_assert(!is_confirmed_at_once(seal));
    street_close(&street);
}
END_TEST

START_TEST(whoever_is_new_to_a_project_waits_for_nobody) {
    enum { NEWCOMER = 20 };
    begin(2);
    street_kill(&street, 1);
    struct asked *added = setting(0, NEWCOMER, 1, "\"reviewer\""), *changed = setting(0, NEWCOMER, 2, "\"observer\"");
    asked_go(added);
    asked_go(changed);
    ck_assert_uint_ne(asked_order(added), 0);
    ck_assert_uint_eq(asked_order(changed), 0);
    struct reply first = asked_end(added), second = asked_end(changed);
    ck_assert_int_eq(first.code, EVD_OK);
    ck_assert_int_eq(second.code, EVD_OUTCOME_UNKNOWN);
    reply_done(&first);
    reply_done(&second);
    street_close(&street);
}
END_TEST

/* A slow store. */

static int64_t commit_ms;

/* Nothing else runs meanwhile. */
static enum simulated_fate commit_slowly(void *self, enum simulated_call call) {
    (void)self;
    if (call != SIMULATED_COMMIT && call != SIMULATED_CONFIRM) return SIMULATED_AS_IT_IS;
    street.passed_ms += commit_ms;
    simulated_store_pass(street.store, commit_ms);
    for (unsigned i = 0; i < STREET_HOUSES; i++)
        evd_test_clock_advance(&street.houses[i].house.clock, commit_ms);
    return SIMULATED_AS_IT_IS;
}

static void slow_down(int64_t by_ms) {
    commit_ms = by_ms;
    simulated_store_decide(street.store, commit_slowly, NULL);
}

static enum evd_lease_state lease_of(unsigned number) {
    return evd_fleet_lease(street.houses[number].fleet);
}

/* The lease at its weakest: when the next heartbeat has landed, and the instance does not know yet. */
static enum evd_lease_state beat_slowly(void) {
    struct evd_fleet *fleet = street.houses[0].fleet;
    ck_assert_int_eq(evd_fleet_rests_ms(fleet), 0);
    ck_assert(evd_fleet_step(fleet));
    enum evd_lease_state weakest = lease_of(0);
    ck_assert(evd_fleet_step(fleet));
    ck_assert(!evd_fleet_step(fleet));
    return weakest;
}

START_TEST(slow_heartbeats_follow_each_other_at_once_and_each_takes_one_commit) {
    static const struct {
        int64_t commit_ms;
        enum evd_lease_state weakest, renewed;
    } rows[] = {{1200, EVD_LEASE_HELD, EVD_LEASE_HELD},
                {2499, EVD_LEASE_HELD, EVD_LEASE_HELD},
                {2500, EVD_LEASE_LATE, EVD_LEASE_HELD},
                {4999, EVD_LEASE_LATE, EVD_LEASE_HELD},
                {5000, EVD_LEASE_LOST, EVD_LEASE_LOST}};
    begin(1);
    evd_test_clock_advance(&street.houses[0].house.clock, EVD_FLEET_BEAT_MS);
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        slow_down(rows[i].commit_ms);
        (void)beat_slowly();
        ck_assert_int_eq(beat_slowly(), rows[i].weakest);
        ck_assert_int_eq(lease_of(0), rows[i].renewed);
    }
    street_close(&street);
}
END_TEST

static void let_lease_lapse(unsigned number) {
    street.houses[number].stands_still = true;
    street_pass(&street, EVD_FLEET_LICENCE_MS);
    ck_assert_int_eq(lease_of(number), EVD_LEASE_LOST);
}

START_TEST(a_command_waits_for_the_lease_and_asks_the_store_nothing_meanwhile) {
    begin(1);
    let_lease_lapse(0);
    struct asked *waiting = begin_save(0, 1, 1);
    calls_watch(&street.houses[0].house);
    street_pass(&street, EVD_LIMIT_DEADLINE_MS - 100);
    house_run(&street.houses[0].house);
    ck_assert_uint_eq(asked_order(waiting), 0);
    ck_assert_str_eq(calls_watched(&street.houses[0].house), "");
    street.houses[0].stands_still = false;
    ck_assert_int_eq(outcome_of(waiting), EVD_OK);
    street_close(&street);
}
END_TEST

START_TEST(commands_that_get_no_lease_are_told_at_their_deadline_that_the_store_is_unavailable) {
    begin(1);
    let_lease_lapse(0);
    struct asked *first = begin_save(0, 1, 1), *behind = begin_save(0, 2, 2);
    street_pass(&street, EVD_LIMIT_DEADLINE_MS);
    house_run(&street.houses[0].house);
    ck_assert(asked_order(first) != 0 && asked_order(behind) != 0);
    ck_assert_int_eq(outcome_of(first), EVD_STORE_IS_UNAVAILABLE);
    ck_assert_int_eq(outcome_of(behind), EVD_STORE_IS_UNAVAILABLE);
    street_close(&street);
}
END_TEST

START_TEST(a_command_that_waits_for_the_lease_delays_no_revocation_and_then_obeys_it) {
    begin(2);
    let_lease_lapse(1);
    struct asked *waiting = begin_save(1, 1, 2), *revoking = revocation(0, 1, 1);
    asked_go(revoking);
    while (asked_order(revoking) == 0) { /* the second instance beats, but its commands stay parked */
        street_pass(&street, 10);
        (void)evd_fleet_step(street.houses[1].fleet);
    }
    ck_assert_int_eq(outcome_of(revoking), EVD_OK);
    ck_assert_uint_eq(asked_order(waiting), 0);
    ck_assert_int_eq(outcome_of(waiting), EVD_NOT_FOUND);
    street_close(&street);
}
END_TEST

/* As between two slow heartbeats. */
static struct asked *begin_feed_with_late_lease(void) {
    struct house *house = &street.houses[0].house;
    street.houses[0].fleet->licence_ms = 0;
    ck_assert_int_eq(lease_of(0), EVD_LEASE_LATE);
    struct asked *asked = asked_new(house, &evd_command_get_change_feed, (struct evd_ids){.project = house->project},
                                    house->admin, evd_uuid_nil(), NULL);
    asked_go(asked);
    ck_assert_uint_eq(asked_order(asked), 0);
    return asked;
}

START_TEST(a_seal_waits_for_a_late_lease_and_writes_nothing_without_it) {
    begin(2);
    calls_watch(&street.houses[0].house);
    struct asked *feed = begin_feed_with_late_lease();
    ck_assert_ptr_null(strstr(calls_watched(&street.houses[0].house), "swap"));
    ck_assert_uint_eq(street_figures(&street, 0).awaited, 0);
    ck_assert_int_eq(outcome_of(feed), EVD_OK);
    street_close(&street);
}
END_TEST

START_TEST(a_seal_that_the_watermark_covers_needs_no_lease) {
    begin(2);
    street.houses[1].stands_still = true;
    ck_assert_int_eq(outcome_of(begin_feed_with_late_lease()), EVD_STORE_IS_UNAVAILABLE);
    street.houses[1].stands_still = false;
    struct asked *retry = begin_feed_with_late_lease();
    ck_assert_uint_eq(street_figures(&street, 0).awaited, 1);
    ck_assert_int_eq(outcome_of(retry), EVD_OK);
    street_close(&street);
}
END_TEST

START_TEST(a_seal_that_gets_no_lease_fails_at_its_deadline) {
    begin(2);
    struct house *house = &street.houses[0].house;
    struct asked *feed = begin_feed_with_late_lease();
    evd_test_clock_advance(&house->clock, EVD_LIMIT_DEADLINE_MS - 1);
    house_run(house);
    ck_assert_uint_eq(asked_order(feed), 0);
    evd_test_clock_advance(&house->clock, 1);
    house_run(house);
    ck_assert_uint_ne(asked_order(feed), 0);
    ck_assert_int_eq(outcome_of(feed), EVD_STORE_IS_UNAVAILABLE);
    street_close(&street);
}
END_TEST

static struct asked *victim;
static int64_t conflicts_until_ms;

/* The victim's commits conflict until that time, and the next one times out at its deadline. */
static enum simulated_fate defeat_victim(void *self, enum simulated_call call) {
    const struct evd_call *running = asked_call(victim);
    struct evd_test_clock *clock = &street.houses[0].house.clock;
    int64_t now_ms = evd_clock_monotonic_ms(&clock->clock);
    (void)self;
    if (call != SIMULATED_COMMIT || running->txn == NULL) return SIMULATED_AS_IT_IS;
    if (now_ms < conflicts_until_ms) return SIMULATED_CONFLICT;
    simulated_store_decide(street.store, NULL, NULL);
    street_pass(&street, running->deadline_ms - now_ms);
    return SIMULATED_UNAVAILABLE;
}

static enum simulated_fate defeat_confirmations(void *self, enum simulated_call call) {
    if (call != SIMULATED_CONFIRM) return SIMULATED_AS_IT_IS;
    ++*(unsigned *)self;
    return SIMULATED_CONFLICT;
}

START_TEST(a_long_read_that_is_never_confirmed_gives_up) {
    unsigned confirmations = 0;
    begin(1);
    struct house *house = &street.houses[0].house;
    simulated_store_decide(street.store, defeat_confirmations, &confirmations);
    struct asked *flow = asked_new(house, &evd_command_get_flow, (struct evd_ids){.project = house->project},
                                   house->admin, evd_uuid_nil(), NULL);
    asked_go(flow);
    ck_assert_int_eq(outcome_of(flow), EVD_STORE_IS_UNAVAILABLE);
    ck_assert_uint_le(confirmations, EVD_LIMIT_ATTEMPTS + 1);
    street_close(&street);
}
END_TEST

START_TEST(the_outcome_at_the_deadline_says_whether_conflicts_used_up_the_time) {
    static const struct {
        int64_t conflicts_ms;
        enum evd_outcome_code code;
    } rows[] = {{0, EVD_STORE_IS_UNAVAILABLE}, {9000, EVD_RETRYABLE_CONFLICT}, {20000, EVD_RETRYABLE_CONFLICT}};
    begin(1);
    struct house *house = &street.houses[0].house;
    char *body = save_body(house, NULL, 1, 1, "a");
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        int64_t begun_ms = evd_clock_monotonic_ms(&house->clock.clock);
        conflicts_until_ms = begun_ms + rows[i].conflicts_ms;
        victim = asked_new(house, &evd_command_save, session_ids(house), person(1), command_id(1), body);
        simulated_store_decide(street.store, defeat_victim, NULL);
        asked_go(victim);
        asked_await(victim);
        simulated_store_decide(street.store, NULL, NULL);
        ck_assert_int_eq(outcome_of(victim), rows[i].code);
        ck_assert_int_ge(evd_clock_monotonic_ms(&house->clock.clock) - begun_ms,
                         EVD_LIMIT_DEADLINE_MS - EVD_LIMIT_BACKOFF_LARGEST_MS);
    }
    free(body);
    street_close(&street);
}
END_TEST

START_TEST(after_a_slow_commit_an_instance_leaves_the_study_to_the_others_for_a_moment) {
    static const struct {
        unsigned instances;
        int64_t commit_ms;
        bool pauses;
    } rows[] = {{2, 1200, true}, {2, 50, false}, {1, 1200, false}};
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        begin(rows[i].instances);
        slow_down(rows[i].commit_ms);
        ck_assert_int_eq(save(0, 1, 1), EVD_OK);
        slow_down(0);
        struct asked *next = begin_save(0, 2, 2);
        ck_assert_int_eq(asked_order(next) == 0, rows[i].pauses);
        street_pass(&street, 239);
        ck_assert_int_eq(asked_order(next) == 0, rows[i].pauses);
        street_pass(&street, 1);
        ck_assert_uint_ne(asked_order(next), 0);
        ck_assert_int_eq(outcome_of(next), EVD_OK);
        street_close(&street);
    }
}
END_TEST

START_TEST(an_instance_that_never_joined_leaves_at_once) {
    struct evd_fleet *fleet = evd_fleet_new(&(struct evd_fleet_options){.has_thread = true});
    evd_fleet_leave(fleet);
    ck_assert_int_eq(evd_fleet_state(fleet), EVD_FLEET_JOINING);
    evd_fleet_free(fleet);
}
END_TEST

EVD_TEST_MAIN(
    "fleet: instances on one store", the_first_instance_serves_at_once_and_nothing_is_written_before,
    a_newcomer_serves_when_the_others_know_of_it, a_newcomer_does_not_write_beside_one_that_thinks_it_is_alone,
    an_instance_that_cannot_beat_writes_nothing_until_it_can, who_leaves_is_gone_at_once_and_who_dies_after_its_lease,
    who_was_taken_for_dead_and_is_not_comes_back_as_another,
    where_as_many_as_may_be_have_died_a_newcomer_buries_them_and_serves,
    a_newer_version_writes_nothing_while_an_older_one_is_there_and_then_the_older_one_cannot_come_back,
    an_older_version_that_slept_through_an_update_writes_nothing_when_it_wakes,
    a_level_is_activated_only_when_nothing_of_an_older_version_can_land,
    a_command_that_declares_a_level_is_refused_until_its_activation,
    a_newer_version_with_the_same_floor_writes_beside_an_older_one,
    a_command_asks_the_store_nothing_about_who_may_write, alone_a_revocation_asks_the_store_nothing_about_others,
    what_a_newcomer_read_before_it_had_a_place_is_nothing_to_write_on,
    beside_others_a_revocation_is_answered_when_each_says_that_what_it_had_begun_is_over,
    a_revocation_waits_for_an_attempt_that_is_under_way_in_another_instance,
    a_silent_instance_holds_a_revocation_up_until_nothing_of_it_can_land_any_more,
    a_retried_revocation_continues_the_wait_of_the_first_request, a_long_read_that_is_never_confirmed_gives_up,
    a_confirmed_revocation_is_confirmed_again_without_the_others,
    an_earlier_wait_covers_only_its_own_commit_and_a_seal_that_still_holds,
    whoever_is_new_to_a_project_waits_for_nobody, slow_heartbeats_follow_each_other_at_once_and_each_takes_one_commit,
    a_command_waits_for_the_lease_and_asks_the_store_nothing_meanwhile,
    commands_that_get_no_lease_are_told_at_their_deadline_that_the_store_is_unavailable,
    a_command_that_waits_for_the_lease_delays_no_revocation_and_then_obeys_it,
    the_outcome_at_the_deadline_says_whether_conflicts_used_up_the_time,
    after_a_slow_commit_an_instance_leaves_the_study_to_the_others_for_a_moment,
    a_wait_that_ends_before_it_has_its_epoch_is_continued_too,
    a_seal_continues_the_oldest_wait_that_covers_it_and_jobs_displace_none,
    a_seal_waits_for_a_late_lease_and_writes_nothing_without_it, a_seal_that_the_watermark_covers_needs_no_lease,
    a_seal_that_gets_no_lease_fails_at_its_deadline, an_instance_that_never_joined_leaves_at_once)
