#include "../../../support/test.h"

#include "evidenced/base/array.h"
#include "evidenced/domain/screening/cancelled_vote.h"
#include "evidenced/domain/screening/screening.h"

static const evd_uuid bea = {{1}}, ada = {{2}}, nobody;

START_TEST(only_her_own_independent_withdrawal_of_the_only_vote_cancels_it) {
    static const struct {
        size_t votes, withdrawals;
        bool is_vote, is_by_admin, is_informed, cancels;
    } table[] = {
        {.votes = 1, .cancels = true},     {.votes = 2},
        {.votes = 1, .withdrawals = 1},    {.votes = 1, .is_vote = true},
        {.votes = 1, .is_by_admin = true}, {.votes = 1, .is_informed = true},
    };
    struct evd_vote votes[] = {{.reviewer = bea}, {.reviewer = ada}};
    for (size_t i = 0; i < EVD_COUNT_OF(table); i++) {
        const struct evd_profile_summary entry = {.votes = {votes, table[i].votes},
                                                  .withdrawals = {votes + 1, table[i].withdrawals}};
        const struct evd_decision decision = {
            .author = bea,
            .withdrawn = !table[i].is_vote,
            .actor = table[i].is_by_admin ? ada : nobody,
            .exposure = evd_name_of(table[i].is_informed ? EVD_EXPOSURE_INFORMED : EVD_EXPOSURE_INDEPENDENT)};
        ck_assert_msg(evd_decision_cancels_vote(&decision, &entry) == table[i].cancels, "row %zu", i);
    }
}
END_TEST

START_TEST(whoever_cancelled_her_vote_has_not_taken_part) {
    struct evd_vote withdrawals[] = {{.reviewer = bea, .cancels = true}, {.reviewer = ada}};
    const struct evd_profile_summary entry = {.withdrawals = {withdrawals, EVD_COUNT_OF(withdrawals)}};
    ck_assert(!evd_screening_took_part(&entry, bea));
    ck_assert(evd_screening_took_part(&entry, ada));
}
END_TEST

EVD_TEST_MAIN("cancelled_vote", only_her_own_independent_withdrawal_of_the_only_vote_cancels_it,
              whoever_cancelled_her_vote_has_not_taken_part)
