#include "../../support/test.h"

#include "evidenced/base/arena.h"
#include "evidenced/domain/screening.h"

/* Votes: i includes, e excludes, o is an include under a version that no longer counts. */
static const struct {
    int mode, reviewers;
    const char *votes, *result;
    int64_t needed;
} cases[] = {
    {EVD_AGREEMENT_SINGLE, 0, "e", "Excluded", 1},      {EVD_AGREEMENT_SINGLE, 0, "ie", "Conflict", 1},
    {EVD_AGREEMENT_DUAL, 0, "i", "Pending", 2},         {EVD_AGREEMENT_DUAL, 0, "ii", "Included", 2},
    {EVD_AGREEMENT_DUAL, 0, "ie", "Conflict", 2},       {EVD_AGREEMENT_DUAL, 0, "iie", "Conflict", 2},
    {EVD_AGREEMENT_DUAL, 0, "oi", "Pending", 2},        {EVD_AGREEMENT_DUAL, 0, "oee", "Excluded", 2},
    {EVD_AGREEMENT_TIE_BREAK, 0, "ee", "Excluded", 2},  {EVD_AGREEMENT_TIE_BREAK, 0, "ie", "Pending", 3},
    {EVD_AGREEMENT_TIE_BREAK, 0, "iei", "Included", 3}, {EVD_AGREEMENT_MAJORITY, 3, "ii", "Pending", 3},
    {EVD_AGREEMENT_MAJORITY, 3, "iee", "Excluded", 3},  {EVD_AGREEMENT_MAJORITY, 4, "iiee", "Conflict", 4},
};

START_TEST(each_agreement_mode_gives_its_result) {
    struct evd_arena arena;
    evd_arena_init(&arena, EVD_MIB);
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        struct evd_agreement agreement = {.mode = evd_name_of(cases[i].mode), .reviewers = cases[i].reviewers};
        struct evd_profile profile = {
            .base.id = {{1}}, .published_seq = 2, .counted_from_seq = 2, .agreement = &agreement};
        struct evd_study study = {0};
        for (uint8_t at = 0; cases[i].votes[at] != '\0'; at++) {
            char vote = cases[i].votes[at];
            struct evd_decision decision = {.base.id = {{2, at}},
                                            .author = {{3, at}},
                                            .profile_seq = vote == 'o' ? 1 : 2,
                                            .verdict =
                                                evd_name_of(vote == 'e' ? EVD_VERDICT_EXCLUDE : EVD_VERDICT_INCLUDE)};
            evd_screening_apply(&study, &profile, &decision, &arena);
        }
        const struct evd_screening_outcome *outcome = evd_screening_find(&study, profile.base.id)->outcome;
        ck_assert_str_eq(evd_names_screening_result.names[outcome->final.value], cases[i].result);
        ck_assert_int_eq(outcome->needed, cases[i].needed);
    }
    evd_arena_done(&arena);
}
END_TEST

EVD_TEST_MAIN("domain: screening", each_agreement_mode_gives_its_result)
