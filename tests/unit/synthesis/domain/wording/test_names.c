#include "../../../../support/test.h"

#include "evidenced/base/array.h"
#include "evidenced/base/limits.h"
#include "evidenced/synthesis/domain/wording/names.h"

START_TEST(only_a_duration_follows_at) {
    static const char *const cases[][2] = {{"8 weeks", "Pain at 8 weeks"},
                                           {"8 to 12 weeks", "Pain at 8 to 12 weeks"},
                                           {"At diagnosis", "Pain (At diagnosis)"},
                                           {"during labour", "Pain (during labour)"},
                                           {"8 weeks or Discharge", "Pain (8 weeks or Discharge)"},
                                           {"", "Pain"}};
    struct evd_arena arena;
    evd_arena_init(&arena, EVD_MIB);
    for (size_t i = 0; i < EVD_COUNT_OF(cases); i++)
        ck_assert_str_eq(evd_name_with_time(EVD_TEXT("Pain"), evd_text_from(cases[i][0]), &arena).bytes, cases[i][1]);
    evd_arena_done(&arena);
}
END_TEST

START_TEST(only_a_name_in_lower_case_stands_in_a_sentence) {
    ck_assert(evd_name_fits_sentence(EVD_TEXT("death")));
    ck_assert(!evd_name_fits_sentence(EVD_TEXT("Died in hospital.")));
    ck_assert(!evd_name_fits_sentence(EVD_TEXT("")));
}
END_TEST

START_TEST(a_slip_is_one_letter_in_a_long_word) {
    static const struct {
        const char *a, *b;
        bool is_slip;
    } cases[] = {{"Sertraline", "Setraline", true},
                 {"Fluvoxamine", "fluovoxamine", true},
                 {"In hospital", "In hosptial", true},
                 {"Adolescent", "Adolescents", true},
                 {"Paroxetine", "Paroxitine", true},
                 {"Paroxetine", "paroxetine", false},
                 {"Citalopram", "Escitalopram", false},
                 {"Hypertension", "Hypotension", false},
                 {"Type I", "Type II", false},
                 {"Vitamin A", "Vitamin D", false},
                 {"Fluoxetine 10 mg", "Fluoxetine 20 mg", false},
                 {"Cohort1", "Cohort2", false},
                 {"", "a", false}};
    for (size_t i = 0; i < EVD_COUNT_OF(cases); i++) {
        const struct evd_text a = evd_text_from(cases[i].a), b = evd_text_from(cases[i].b);
        ck_assert_msg(evd_names_differ_by_slip(a, b) == cases[i].is_slip, "%s", cases[i].b);
        ck_assert_msg(evd_names_differ_by_slip(b, a) == cases[i].is_slip, "%s", cases[i].b);
    }
}
END_TEST

START_TEST(a_title_has_a_name_only_as_whole_words) {
    ck_assert(evd_title_has_name("Knee pain, by age", "Pain"));
    ck_assert(evd_title_has_name("Pain", ""));
    ck_assert(!evd_title_has_name("Painful crisis", "Pain"));
    ck_assert(!evd_title_has_name("Anticoagulant use", "coagulant"));
}
END_TEST

START_TEST(a_proposed_phrase_keeps_the_capitals_of_an_abbreviation) {
    static const char *const cases[][2] = {{"Usual care.", "usual care"},
                                           {"All-cause death", "all-cause death"},
                                           {"HbA1c", "HbA1c"},
                                           {"X-ray", "X-ray"},
                                           {"Death from breast cancer", "death from breast cancer"},
                                           {"Aspirin 0.5 mg", "aspirin 0.5 mg"},
                                           {"Fever. Defined clinically", ""},
                                           {"Pain (VAS)", ""},
                                           {"Incidence of quinsy within 2 months", ""},
                                           {"", ""}};
    struct evd_arena arena;
    evd_arena_init(&arena, EVD_LIMIT_CALL_ARENA_BYTES);
    for (size_t i = 0; i < EVD_COUNT_OF(cases); i++)
        ck_assert_str_eq(evd_name_as_phrase(evd_text_from(cases[i][0]), &arena).bytes, cases[i][1]);
    evd_arena_done(&arena);
}
END_TEST

EVD_TEST_MAIN("domain: names in sentences", a_proposed_phrase_keeps_the_capitals_of_an_abbreviation,
              a_title_has_a_name_only_as_whole_words, only_a_duration_follows_at,
              only_a_name_in_lower_case_stands_in_a_sentence, a_slip_is_one_letter_in_a_long_word)
