#include "../../../support/test.h"

#include "evidenced/base/arena.h"
#include "evidenced/base/array.h"
#include "evidenced/domain/reconciliation/task.h"
#include "evidenced/domain/screening/review_step.h"

static const evd_uuid form = {{1}}, ada = {{2}}, ben = {{3}}, nobody;
static struct evd_arena arena;

/* As a release before 1.0.0 does it, without a period. */
static void set_request(struct evd_study *study, evd_uuid reviewer, evd_stamp now) {
    const struct evd_requested_review review = {.reviewer = reviewer};
    const struct evd_canonical_summary none = {0};
    study->summary = evd_arena_copy(&arena, study->summary == NULL ? &none : study->summary, sizeof none);
    evd_task_change(study, form, &arena)->review =
        evd_uuid_is_nil(reviewer) ? NULL : evd_arena_copy(&arena, &review, sizeof review);
    study->base.stamp = now;
}

static void request(struct evd_study *study, evd_uuid reviewer, evd_stamp now) {
    const struct evd_study before = *study;
    set_request(study, reviewer, now);
    evd_steps_note_changes(study, &before, now, &arena);
}

/* A letter for each of the stamps 5, 15, 25 and so on: `a` for Ada, `b` for Ben, `2` for both. */
static const char *timeline(const struct evd_study *study, size_t count) {
    char *letters = EVD_NEW_ARRAY(&arena, char, count + 1);
    for (size_t i = 0; i < count; i++)
        letters[i] = "-ab2"[evd_step_was_requested_at(study, form, ada, 10 * i + 5) +
                            2 * evd_step_was_requested_at(study, form, ben, 10 * i + 5)];
    return letters;
}

START_TEST(a_form_is_open_while_it_awaits_reviews_or_the_viewer) {
    evd_arena_init(&arena, EVD_MIB);
    static const struct {
        bool is_ready, is_requested;
        struct evd_own_session own;
        bool is_open, is_handed_in;
    } rows[] = {
        {.is_open = true},
        {.own.counts = true, .is_open = true, .is_handed_in = true},
        {.is_ready = true},
        {.is_ready = true, .is_requested = true, .is_open = true},
        {.is_ready = true, .own.is_unfinished = true, .is_open = true},
        {.is_ready = true, .own.counts = true, .is_handed_in = true},
        {.is_ready = true, .own = {.counts = true, .lacks_additions = true}, .is_open = true},
        {.is_ready = true, .own.lacks_additions = true},
    };
    static const evd_stamp stamps[] = {20, UINT64_MAX};
    for (size_t i = 0; i < EVD_COUNT_OF(rows); i++)
        for (size_t at = 0; at < EVD_COUNT_OF(stamps); at++) {
            struct evd_form_summary entry = {.form = form, .ready = rows[i].is_ready};
            struct evd_canonical_summary summary = {.forms = {&entry, 1}};
            struct evd_study study = {.summary = &summary};
            struct evd_own_session own = rows[i].own;
            own.stamp = stamps[at];
            request(&study, rows[i].is_requested ? ada : ben, 10);
            const struct evd_review_step step = evd_form_step_with(&study, form, ada, own);
            ck_assert_msg(step.is_open == rows[i].is_open && step.is_handed_in == rows[i].is_handed_in, "row %zu", i);
        }
    evd_arena_done(&arena);
}
END_TEST

START_TEST(a_request_counts_until_it_is_returned_or_replaced) {
    evd_arena_init(&arena, EVD_MIB);
    struct evd_study study = {0};
    request(&study, ada, 10);
    request(&study, ada, 20);
    request(&study, ben, 30);
    request(&study, nobody, 40);
    request(&study, ada, 50);
    ck_assert_str_eq(timeline(&study, 6), "-aab-a");
    ck_assert(evd_step_was_requested_at(&study, form, nobody, 30));
    ck_assert(!evd_step_was_requested_at(&study, form, nobody, 40));
    evd_arena_done(&arena);
}
END_TEST

START_TEST(a_request_of_an_older_release_counts_from_the_beginning) {
    evd_arena_init(&arena, EVD_MIB);
    struct evd_study study = {0};
    set_request(&study, ada, 20);
    ck_assert_str_eq(timeline(&study, 4), "aaaa");
    request(&study, nobody, 30);
    ck_assert_str_eq(timeline(&study, 4), "aaa-");
    evd_arena_done(&arena);
}
END_TEST

START_TEST(a_request_that_an_older_release_ended_counts_until_its_last_write) {
    evd_arena_init(&arena, EVD_MIB);
    struct evd_study study = {0};
    request(&study, ada, 10);
    set_request(&study, nobody, 20);
    ck_assert_str_eq(timeline(&study, 4), "-a--");
    request(&study, ben, 30);
    ck_assert_str_eq(timeline(&study, 4), "-a-b");
    evd_arena_done(&arena);
}
END_TEST

START_TEST(requests_beyond_the_limit_count_for_everybody) {
    evd_arena_init(&arena, EVD_MIB);
    struct evd_study study = {0};
    for (evd_stamp turn = 1; turn <= 18; turn++)
        request(&study, turn % 2 == 0 ? ben : ada, 10 * turn);
    ck_assert_uint_eq(study.steps.items[0].requests.count, 16);
    ck_assert_str_eq(timeline(&study, 6), "-222ba");
    evd_arena_done(&arena);
}
END_TEST

EVD_TEST_MAIN("domain: review step", a_form_is_open_while_it_awaits_reviews_or_the_viewer,
              a_request_counts_until_it_is_returned_or_replaced,
              a_request_of_an_older_release_counts_from_the_beginning,
              a_request_that_an_older_release_ended_counts_until_its_last_write,
              requests_beyond_the_limit_count_for_everybody)
