#include "../../../support/test.h"

#include "evidenced/base/arena.h"
#include "evidenced/base/array.h"
#include "evidenced/domain/screening/reading.h"

static const struct {
    const char *abstract, *last;
    size_t count;
} splits[] = {{"One. Two? Three", "Three", 3},
              {"It was 1.5 vs. 3, e.g. in adults.", "It was 1.5 vs. 3, e.g. in adults.", 1},
              {"Aims\n\nNone. ", "None.", 2},
              {" \n", "", 0}};

START_TEST(an_abstract_is_split_into_sentences) {
    struct evd_arena arena;
    evd_arena_init(&arena, EVD_MIB);
    for (size_t i = 0; i < EVD_COUNT_OF(splits); i++) {
        const struct evd_texts found = evd_abstract_sentences(evd_text_from(splits[i].abstract), &arena);
        ck_assert_uint_eq(found.count, splits[i].count);
        ck_assert(found.count == 0 || evd_text_equal(found.items[found.count - 1], evd_text_from(splits[i].last)));
    }
    evd_arena_done(&arena);
}
END_TEST

START_TEST(the_last_sentence_holds_the_rest_of_a_long_abstract) {
    char lines[2 * (EVD_MOST_SENTENCES + 2)];
    struct evd_arena arena;
    evd_arena_init(&arena, EVD_MIB);
    for (size_t i = 0; i < sizeof lines; i++)
        lines[i] = i % 2 == 0 ? 'a' : '\n';
    const struct evd_texts found = evd_abstract_sentences((struct evd_text){lines, sizeof lines}, &arena);
    ck_assert_uint_eq(found.count, EVD_MOST_SENTENCES);
    ck_assert(evd_text_equal(found.items[found.count - 1], EVD_TEXT("a\na\na")));
    evd_arena_done(&arena);
}
END_TEST

START_TEST(a_kept_exclusion_stays_kept_until_its_look_is_withdrawn) {
    struct evd_second_look_change look = {.stamp = 1, .outcome = evd_name_of(EVD_SCREENING_EXCLUDED)};
    struct evd_reading reading = {.reviewed_by = {.bytes = {1}}, .looks = {.items = &look, .count = 1}};
    ck_assert_int_eq(evd_reading_result(&reading, EVD_SCREENING_INCLUDED), EVD_SCREENING_EXCLUDED);
    ck_assert_int_eq(evd_reading_result(&reading, EVD_SCREENING_PENDING), EVD_SCREENING_PENDING);
    reading.reviewed_by = evd_uuid_nil();
    ck_assert_int_eq(evd_reading_result(&reading, EVD_SCREENING_INCLUDED), EVD_SCREENING_INCLUDED);
}
END_TEST

/* The example of Newcombe 1998, Statistics in Medicine 17:857, method 3. */
START_TEST(the_interval_is_wilsons) {
    ck_assert_double_eq_tol(evd_wilson_interval(81, 263).lower, 0.2553, 5e-5);
    ck_assert_double_eq_tol(evd_wilson_interval(81, 263).upper, 0.3662, 5e-5);
    ck_assert_double_eq_tol(evd_wilson_interval(0, 20).upper, 0.1611, 5e-5);
}
END_TEST

EVD_TEST_MAIN("domain: reading", an_abstract_is_split_into_sentences,
              the_last_sentence_holds_the_rest_of_a_long_abstract,
              a_kept_exclusion_stays_kept_until_its_look_is_withdrawn, the_interval_is_wilsons)
