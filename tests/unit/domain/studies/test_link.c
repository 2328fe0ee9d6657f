#include "../../../support/test.h"

#include "evidenced/base/arena.h"
#include "evidenced/base/array.h"
#include "evidenced/domain/studies/link.h"

START_TEST(registration_numbers_are_found_whole_and_normalised) {
    static const struct {
        const char *text, *first;
        size_t count;
    } cases[] = {{"(nct 01234567; NCT01234567)", "NCT01234567", 1},
                 {"https://www.isrctn.com/ISRCTN: 12345678.", "ISRCTN12345678", 1},
                 {"ChiCTR2000029308 and CTRI/2020/04/024775", "CHICTR2000029308", 2},
                 {"EudraCT 2020-001113-21", "2020-001113-21", 1},
                 {"EUCTR2020-001113-21-GB, 2020-001113-21", "2020-001113-21", 1},
                 {"JPRN-jRCTs031190226 (jRCTs031190226)", "JRCTS031190226", 1},
                 {"ChiCTR-TRC-12002345; RBR-8969zg; NL8547; SLCTR/2020/011.", "CHICTR-TRC-12002345", 4},
                 {"A sentence that goes on for some time without any digit names JPRN-jRCTs031190226, and then another "
                  "one that is just as long and has no digit either names ISRCTN: 12345678 at its end",
                  "JRCTS031190226", 2},
                 {"per-protocol, per-1000, NL100", NULL, 0},
                 {"NCT0123456, NCT012345678, XNCT01234567, NCT", NULL, 0},
                 {"NTR1001 NTR1002 NTR1003 NTR1004", "NTR1001", 4},
                 {"NTR1001 NTR1002 NTR1003 NTR1004 NTR1005", NULL, 0}};
    struct evd_arena arena;
    evd_arena_init(&arena, EVD_MIB);
    for (size_t i = 0; i < EVD_COUNT_OF(cases); i++) {
        struct evd_text numbers[EVD_MOST_REGISTRATIONS];
        const struct evd_study study = {.abstract = evd_text_from(cases[i].text)};
        ck_assert_msg(evd_registrations_of(&study, &arena, numbers) == cases[i].count, "case %zu", i);
        if (cases[i].count > 0) ck_assert(evd_text_equal(numbers[0], evd_text_from(cases[i].first)));
    }
    evd_arena_done(&arena);
}
END_TEST

EVD_TEST_MAIN("domain: link", registration_numbers_are_found_whole_and_normalised)
