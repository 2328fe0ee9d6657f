#include "../../../support/test.h"

#include "evidenced/base/array.h"
#include "evidenced/domain/screening/cancelled_vote.h"
#include "evidenced/domain/screening/screening.h"

static const evd_uuid bea = {{1}}, ada = {{2}}, cy = {{3}}, nobody;

START_TEST(only_her_own_withdrawal_before_a_possible_conflict_cancels_a_vote) {
    enum withdrawal { NONE, CANCELLED, RATED, BY_ADMIN };
    static const struct {
        size_t votes;
        enum withdrawal of_colleague;
        bool needs_three, is_vote, is_by_admin, is_informed, saw_message, was_settled, cancels;
    } table[] = {
        {.votes = 1, .cancels = true},
        {.votes = 1, .is_vote = true},
        {.votes = 1, .is_by_admin = true},
        {.votes = 1, .is_informed = true},
        {.votes = 1, .of_colleague = CANCELLED, .cancels = true},
        {.votes = 1, .of_colleague = CANCELLED, .is_informed = true, .cancels = true},
        {.votes = 1, .of_colleague = CANCELLED, .is_informed = true, .saw_message = true},
        {.votes = 1, .of_colleague = RATED},
        {.votes = 1, .of_colleague = BY_ADMIN, .cancels = true},
        {.votes = 1, .of_colleague = BY_ADMIN, .was_settled = true},
        {.votes = 2},
        {.votes = 2, .needs_three = true, .cancels = true},
        {.votes = 2, .needs_three = true, .is_informed = true},
        {.votes = 2, .needs_three = true, .of_colleague = RATED},
    };
    const struct evd_agreement dual = {.mode = evd_name_of(EVD_AGREEMENT_DUAL)},
                               majority = {.mode = evd_name_of(EVD_AGREEMENT_MAJORITY), .reviewers = 3};
    struct evd_vote votes[] = {{.reviewer = bea}, {.reviewer = ada}};
    for (size_t i = 0; i < EVD_COUNT_OF(table); i++) {
        struct evd_vote withdrawal = {.reviewer = cy,
                                      .cancels = table[i].of_colleague == CANCELLED,
                                      .stays_rated = table[i].of_colleague == RATED};
        const struct evd_profile_summary entry = {.votes = {votes, table[i].votes},
                                                  .withdrawals = {&withdrawal, table[i].of_colleague != NONE},
                                                  .revealed = table[i].was_settled};
        const struct evd_decision decision = {
            .author = bea,
            .withdrawn = !table[i].is_vote,
            .actor = table[i].is_by_admin ? ada : nobody,
            .exposure = evd_name_of(table[i].is_informed ? EVD_EXPOSURE_INFORMED : EVD_EXPOSURE_INDEPENDENT)};
        const bool cancels =
            evd_decision_cancels_vote(&decision, &entry, table[i].needs_three ? &majority : &dual,
                                      table[i].saw_message ? EVD_EXPOSURE_INFORMED : EVD_EXPOSURE_INDEPENDENT);
        ck_assert_msg(cancels == table[i].cancels, "row %zu", i);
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

EVD_TEST_MAIN("cancelled_vote", only_her_own_withdrawal_before_a_possible_conflict_cancels_a_vote,
              whoever_cancelled_her_vote_has_not_taken_part)
