#include "../../../support/test.h"

#include "evidenced/domain/people/mail_budget.h"

START_TEST(a_thousand_mails_are_sent_in_the_day_after_the_first) {
    const int64_t first_ms = 5000, day_ms = INT64_C(86400000);
    struct evd_mail_budget budget = {};
    for (int i = 0; i < 1000; i++)
        ck_assert(evd_mail_budget_spend(&budget, first_ms + i));
    ck_assert(!evd_mail_budget_spend(&budget, first_ms + day_ms - 1));
    ck_assert(evd_mail_budget_spend(&budget, first_ms + day_ms));
}
END_TEST

EVD_TEST_MAIN("mail_budget", a_thousand_mails_are_sent_in_the_day_after_the_first)
