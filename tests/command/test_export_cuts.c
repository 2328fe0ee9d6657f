/* The cut of an export under concurrent work, skewed clocks, restarts and faults. */
#include "../support/review.h"
#include "../support/scripted_store.h"
#include "../support/street.h"

#include "evidenced/records/level.h"
#include "evidenced/runtime/watermark.h"

enum { SKEW_MS = 20000, HOUR_MS = 3600000, MAX_PARAMETERS = 8 };

static const char answers[] = "[{'question':'design','value':'rct'}]";
static const struct evd_command *const lines = &evd_command_export_answers_ndjson;
static struct house house;
static struct street street;

static void furnish(struct house *at) {
    house_furnish(at, 1, 2);
    review_form(at, REVIEW_FORM);
}

/* as_of_ms 0: a current export. Pages hold one record. */
static struct asked *export_new(struct house *at, const struct evd_command *command, int64_t as_of_ms) {
    struct asked *asked = asked_new(at, command, session_ids(at), at->admin, evd_uuid_nil(), NULL);
    struct evd_call *call = asked_call(asked);
    struct evd_argument *arguments = EVD_NEW_ARRAY(call->arena, struct evd_argument, MAX_PARAMETERS);
    struct evd_text *text = EVD_NEW(call->arena, struct evd_text);
    char time[EVD_TIME_TEXT_BYTES + 1];
    evd_time_format(as_of_ms, time);
    *text = evd_text_copy(call->arena, evd_text_from(time));
    for (size_t i = 0; as_of_ms != 0 && command->query[i] != NULL; i++)
        if (strcmp(command->query[i]->name, "asOf") == 0)
            arguments[i] = (struct evd_argument){.texts = text, .count = 1};
    call->arguments = arguments;
    call->page.limit = 1;
    return asked;
}

struct result {
    struct streamed file;
    struct evd_call_cut cut;
};

static struct result finish(struct asked *asked, struct streamed file) {
    while (asked_piece(asked, &file)) {
    }
    struct result result = {file, asked_call(asked)->cut};
    asked_drop(asked);
    return result;
}

static struct result export(struct house *at, const struct evd_command *command, int64_t as_of_ms) {
    return finish(export_new(at, command, as_of_ms), (struct streamed){0});
}

static void expect(struct result result, enum evd_outcome_code code, size_t sessions, bool is_sealed) {
    size_t found = 0;
    for (size_t i = 0; i < result.file.size_bytes; i++)
        found += result.file.bytes[i] == '\n';
    ck_assert_int_eq(result.file.code, code);
    ck_assert_uint_eq(found, sessions);
    ck_assert_int_eq(result.cut.is_sealed, is_sealed);
    streamed_done(&result.file);
}

static void expect_same(struct result first, struct result second) {
    ck_assert_int_eq(second.file.code, EVD_OK);
    streamed_equal(&first.file, &second.file);
    streamed_done(&first.file);
    streamed_done(&second.file);
}

START_TEST(work_during_an_export_is_not_in_it) {
    house_open(&house, 0);
    furnish(&house);
    evd_uuid edited = review_complete(&house, 1, house.study, answers);
    evd_uuid withdrawn = review_complete(&house, 1, house.other_study, answers);
    struct result quiet = export(&house, &evd_command_export_review, 0);
    struct asked *asked = export_new(&house, &evd_command_export_review, 0);
    struct streamed file = {0};
    while (asked_call(asked)->cut.stamp == 0)
        ck_assert(asked_piece(asked, &file));
    for (int i = 0; i < 6; i++) /* more versions than the first look back reads */
        edited = review_save(&house, &evd_command_save, 1, house.study, &edited, "[]");
    review_withdraw(&house, 1, house.other_study, withdrawn);
    (void)review_complete(&house, 2, house.study, answers);
    free(review_studies(&house, 2));
    expect_same(quiet, finish(asked, file));
    expect(export(&house, lines, 0), EVD_OK, 1, true);
    house_close(&house);
}
END_TEST

START_TEST(a_restart_with_the_clock_set_back_writes_nothing_into_a_cut) {
    house_open(&house, 0);
    furnish(&house);
    house.clock.wall_ms += SKEW_MS;
    (void)review_complete(&house, 1, house.study, answers);
    struct result first = export(&house, &evd_command_export_review, 0);
    house.clock.wall_ms -= SKEW_MS;
    house_restart(&house);
    evd_watermark_load(house.runtime);
    (void)review_complete(&house, 1, house.other_study, answers);
    free(review_studies(&house, 1));
    expect_same(first, export(&house, &evd_command_export_review, evd_stamp_ms(first.cut.stamp)));
    expect(export(&house, lines, 0), EVD_OK, 2, true);
    house.clock.wall_ms -= HOUR_MS;
    expect(export(&house, lines, 0), EVD_OK, 2, false);
    house_close(&house);
}
END_TEST

START_TEST(an_export_under_a_wrong_date_does_not_stop_writes) {
    house_open(&house, 0);
    furnish(&house);
    house.clock.wall_ms += HOUR_MS;
    expect(export(&house, lines, house.clock.wall_ms), EVD_OK, 0, true);
    house.clock.wall_ms -= HOUR_MS;
    (void)review_complete(&house, 1, house.study, answers);
    expect(export(&house, lines, 0), EVD_OK, 1, true);
    (void)review_complete(&house, 1, house.other_study, answers);
    expect(export(&house, lines, house.clock.wall_ms), EVD_OK, 1, true);
    house_close(&house);
}
END_TEST

static void start_export(void *self, const struct evd_write *writes, size_t count) {
    (void)writes;
    (void)count;
    asked_go(self);
    ck_assert_uint_eq(asked_order(self), 0);
}

START_TEST(an_export_waits_for_a_commit_that_was_stamped_before_its_cut) {
    house_open_scripted(&house, 0);
    furnish(&house);
    struct asked *asked = export_new(&house, lines, house.clock.wall_ms);
    scripted_before_commit(house.script, start_export, asked);
    (void)review_complete(&house, 1, house.study, answers);
    scripted_before_commit(house.script, NULL, NULL);
    asked_await(asked);
    expect(finish(asked, (struct streamed){.pieces = 1}), EVD_OK, 1, true);
    house_close(&house);
}
END_TEST

START_TEST(a_cut_holds_across_daemons_with_skewed_clocks) {
    street_open(&street);
    street_fill(&street, STREET_HOUSES);
    struct house *exact = &street.houses[0].house, *fast = &street.houses[1].house, *slow = &street.houses[2].house;
    furnish(exact);
    house_know(fast, exact);
    house_know(slow, exact);
    fast->clock.wall_ms += SKEW_MS;
    slow->clock.wall_ms -= SKEW_MS;
    (void)review_complete(fast, 1, exact->study, answers);
    expect(export(exact, lines, 0), EVD_OK, 1, true);
    struct result first = export(exact, &evd_command_export_review, 0);
    int64_t as_of_ms = evd_stamp_ms(first.cut.stamp);
    (void)review_complete(slow, 1, exact->other_study, answers);
    expect_same(first, export(slow, &evd_command_export_review, as_of_ms));
    expect(export(slow, lines, as_of_ms + 1), EVD_AS_OF_TOO_RECENT, 0, false);

    street_pass(&street, SKEW_MS);
    street_kill(&street, 2);
    expect(export(exact, lines, as_of_ms - HOUR_MS), EVD_OK, 0, true);
    expect(export(exact, lines, exact->clock.wall_ms), EVD_STORE_IS_UNAVAILABLE, 0, false);
    expect(export(exact, lines, 0), EVD_OK, 2, false);
    street_close(&street);
}
END_TEST

START_TEST(a_sealed_time_needs_no_further_wait_even_after_a_kill) {
    for (unsigned daemons = 1; daemons <= 2; daemons++) {
        street_open(&street);
        street_fill(&street, daemons);
        struct house *first = &street.houses[0].house, *other = &street.houses[1].house;
        furnish(first);
        (void)review_complete(first, 1, first->study, answers);
        int64_t as_of_ms = first->clock.wall_ms;
        expect(export(first, lines, as_of_ms), EVD_OK, 1, true);
        street_kill(&street, 0);
        if (daemons == 1) street_move_in(&street, 1, EVD_RECORDS_LEVEL, EVD_RECORDS_FLOOR);
        house_know(other, first);
        street_pass(&street, 10);
        int64_t passed_ms = street.passed_ms;
        expect(export(other, lines, as_of_ms), EVD_OK, 1, true);
        expect(export(other, lines, 0), EVD_OK, 1, true);
        ck_assert_int_eq(street.passed_ms, passed_ms);
        expect(export(other, lines, as_of_ms + 1), EVD_STORE_IS_UNAVAILABLE, 0, false);
        street_close(&street);
    }
}
END_TEST

static struct evd_outcome report_skew(void *self, int64_t place) {
    (void)self;
    (void)place;
    return evd_outcome_of(EVD_CLOCK_DRIFT);
}

START_TEST(a_daemon_whose_clock_is_ahead_seals_no_time_by_its_age) {
    street_open(&street);
    street_fill(&street, 1);
    struct house *exact = &street.houses[0].house;
    struct evd_runtime_fleet skewed = *exact->fleet;
    skewed.may_write = report_skew;
    furnish(exact);
    (void)review_complete(exact, 1, exact->study, answers);
    house_open_beside(&house, 0, street.store, &skewed);
    house_know(&house, exact);
    const int64_t as_of_ms = exact->clock.wall_ms;
    house.clock.wall_ms = as_of_ms + HOUR_MS;
    expect(export(&house, lines, as_of_ms), EVD_STORE_IS_UNAVAILABLE, 0, false);
    expect(export(&house, lines, 0), EVD_OK, 1, false);
    expect(export(exact, lines, as_of_ms), EVD_OK, 1, true);
    expect(export(&house, lines, as_of_ms), EVD_OK, 1, true);
    house_close(&house);
    street_close(&street);
}
END_TEST

EVD_TEST_MAIN("commands: export cuts", a_daemon_whose_clock_is_ahead_seals_no_time_by_its_age,
              a_sealed_time_needs_no_further_wait_even_after_a_kill, work_during_an_export_is_not_in_it,
              a_restart_with_the_clock_set_back_writes_nothing_into_a_cut,
              an_export_under_a_wrong_date_does_not_stop_writes,
              an_export_waits_for_a_commit_that_was_stamped_before_its_cut,
              a_cut_holds_across_daemons_with_skewed_clocks)
