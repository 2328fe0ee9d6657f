#include "../../../support/test.h"

#include "evidenced/base/limits.h"
#include "evidenced/domain/wording/names.h"

START_TEST(a_name_fits_into_a_sentence_and_loses_no_word) {
    static const char *const cases[][2] = {
        {"Pain", "pain"},
        {"Crohn's disease", "Crohn's disease"},
        {"Incidence of quinsy within 2 months. Quinsy defined by clinical diagnosis",
         "incidence of quinsy within 2 months (quinsy defined by clinical diagnosis)"},
        {"Pain on day 3. Rated by a nurse.", "pain on day 3 (rated by a nurse)"},
        {"Pain. VAS", "pain (VAS)"},
        {"Zinc vs. Placebo", "Zinc vs. Placebo"},
        {"Infection with E. Coli", "Infection with E. Coli"},
        {"1. Pain", "1. Pain"},
        {"", ""}};
    struct evd_arena arena;
    evd_arena_init(&arena, EVD_MIB);
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++)
        ck_assert_str_eq(evd_text_copy(&arena, evd_name_in_sentence(evd_text_from(cases[i][0]), &arena)).bytes,
                         cases[i][1]);
    evd_arena_done(&arena);
}
END_TEST

EVD_TEST_MAIN("domain: names in sentences", a_name_fits_into_a_sentence_and_loses_no_word)
