/*
 * The roster by itself: what looking at others' records tells, and when.
 */
#include "../../support/test.h"

#include "fleet/roster.h"

enum { LEASE_MS = 6000 };

static struct evd_roster known, seen;
static const evd_uuid own = {{50}};

static evd_uuid id(unsigned number) {
    return (evd_uuid){{(uint8_t)number}};
}

static void see(unsigned number, int64_t version, int64_t settled) {
    struct evd_instance instance = {
        .base = {.id = id(number), .version = version}, .level = 1, .lease_ms = LEASE_MS, .settled = settled};
    instance.seen = settled + 1;
    evd_roster_add(&seen, &instance);
}

/* What was seen is known at this instant. */
static bool look(int64_t now_ms) {
    bool inherits = evd_roster_replace(&known, &seen, own, now_ms);
    seen = (struct evd_roster){.epoch = 9, .has_own = true};
    return inherits;
}

static void begin(void) {
    known = (struct evd_roster){.count = 0};
    seen = (struct evd_roster){.epoch = 9, .has_own = true};
}

START_TEST(one_whose_record_stays_as_it_is_for_its_lease_is_silent_and_one_whose_record_changes_is_not) {
    begin();
    see(1, 4, 9);
    see(2, 4, 9);
    (void)look(1000);
    ck_assert_ptr_null(evd_roster_silent(&known, 999));
    see(1, 4, 9);
    see(2, 5, 9);
    (void)look(5000);
    ck_assert_ptr_null(evd_roster_silent(&known, 1000 + LEASE_MS - 1));
    const struct evd_rostered *silent = evd_roster_silent(&known, 1000 + LEASE_MS);
    ck_assert(silent != NULL && evd_uuid_equal(silent->incarnation, id(1)));
}
END_TEST

START_TEST(of_those_that_stay_the_first_inherits_from_one_that_is_gone) {
    begin();
    see(1, 1, 9);
    see(60, 1, 9);
    ck_assert(!look(0)); /* nobody is gone who was never there */
    see(1, 2, 9);
    ck_assert(!look(1)); /* that is for 1 */
    see(70, 1, 9);
    ck_assert(look(2)); /* 1 is gone, and 50 is before 70 */
    see(70, 2, 9);
    ck_assert(!look(3));
    ck_assert(look(4));
}
END_TEST

START_TEST(one_that_is_quiet_for_longer_than_a_licence_leaves_what_it_had_begun_and_inherits_nothing) {
    begin();
    see(1, 1, 9);
    see(2, 1, 9);
    (void)look(0);
    see(1, 1, 9);
    see(2, 2, 9);
    ck_assert(!look(EVD_FLEET_LICENCE_MS + EVD_FLEET_MARGIN_MS)); /* 1 is quiet, but 2 is before 50 */
    see(1, 1, 9);
    ck_assert(look(EVD_FLEET_LICENCE_MS + EVD_FLEET_MARGIN_MS + 1));  /* 2 is gone, and 1 does not count */
    ck_assert(!look(EVD_FLEET_LICENCE_MS + EVD_FLEET_MARGIN_MS + 2)); /* 1 is gone: that is known */
}
END_TEST

START_TEST(an_epoch_is_seen_and_settled_when_the_last_of_the_others_says_so) {
    begin();
    ck_assert(!look(0));
    ck_assert(evd_roster_has_seen(&known, 9));
    ck_assert_int_eq(evd_roster_settled(&known), 9);
    see(1, 1, 7);
    see(2, 1, 4);
    (void)look(1);
    ck_assert(evd_roster_has_seen(&known, 5));
    ck_assert(!evd_roster_has_seen(&known, 6));
    ck_assert_int_eq(evd_roster_settled(&known), 4);
}
END_TEST

START_TEST(one_below_a_level_is_enough) {
    begin();
    ck_assert(evd_roster_is_at(&known, 5));
    see(1, 1, 9);
    (void)look(1);
    ck_assert(evd_roster_is_at(&known, 1));
    ck_assert(!evd_roster_is_at(&known, 2));
}
END_TEST

START_TEST(the_clock_further_from_the_database_is_skewed_only_beyond_measurement_error) {
    static const struct {
        int64_t own_ms, own_error_ms, other_ms, other_error_ms;
        bool is_skewed;
    } rows[] = {
        {1002, 1, 0, 1, false},       /* at the bound */
        {1003, 1, 0, 1, true},        /* ahead */
        {-1003, 1, 0, 1, true},       /* behind */
        {0, 1, 5000, 1, false},       /* the other is wrong */
        {5200, 1, 5000, 1, false},    /* the database is wrong */
        {5000, 1, 2000, 3000, false}, /* a slow response to the other */
        {5000, 3000, 2000, 1, false}, /* a slow response to this one */
        {5000, 1, 0, 0, false},       /* the other does not measure */
        {600, 1, -600, 1, true},      /* in a tie, the one ahead stops */
        {-600, 1, 600, 1, false},
    };
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        struct evd_instance self = {.clock_skew_ms = rows[i].own_ms, .clock_error_ms = rows[i].own_error_ms};
        struct evd_instance other = {.clock_skew_ms = rows[i].other_ms, .clock_error_ms = rows[i].other_error_ms};
        begin();
        evd_roster_add(&known, &other);
        ck_assert_msg(evd_roster_is_skewed(&known, &self, 1000) == rows[i].is_skewed, "row %zu", i);
        known.others[0].is_quiet = true;
        ck_assert(!evd_roster_is_skewed(&known, &self, 1000));
    }
}
END_TEST

START_TEST(a_clock_far_ahead_of_the_database_is_skewed_even_alone) {
    struct evd_instance self = {.clock_skew_ms = EVD_ROSTER_FAR_AHEAD_MS + 2, .clock_error_ms = 1};
    begin();
    ck_assert(evd_roster_is_skewed(&known, &self, 1000));
    ck_assert(!evd_roster_is_skewed(&known, &self, 0));
    self.clock_error_ms = 2;
    ck_assert(!evd_roster_is_skewed(&known, &self, 1000));
}
END_TEST

EVD_TEST_MAIN("fleet: the roster", a_clock_far_ahead_of_the_database_is_skewed_even_alone,
              the_clock_further_from_the_database_is_skewed_only_beyond_measurement_error,
              one_whose_record_stays_as_it_is_for_its_lease_is_silent_and_one_whose_record_changes_is_not,
              of_those_that_stay_the_first_inherits_from_one_that_is_gone,
              one_that_is_quiet_for_longer_than_a_licence_leaves_what_it_had_begun_and_inherits_nothing,
              an_epoch_is_seen_and_settled_when_the_last_of_the_others_says_so, one_below_a_level_is_enough)
