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

EVD_TEST_MAIN("domain: names in sentences", only_a_duration_follows_at)
