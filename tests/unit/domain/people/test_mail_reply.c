#include "../../../support/test.h"

#include "evidenced/base/array.h"
#include "evidenced/domain/people/notice.h"

START_TEST(a_reply_keeps_its_explanation_but_no_address_or_link) {
    const struct {
        const char *reply, *logged;
    } cases[] = {
        {"", ""},
        {"5.7.139 SmtpClientAuthentication is disabled\r\n", "5.7.139 SmtpClientAuthentication is disabled"},
        {"5.1.1 <al@example.org>: unknown\r\nin local table\r\n", "5.1.1 [hidden] unknown in local table"},
        {"forwarded to eve@example.com", "forwarded to [hidden]"},
        {"/home/AL/mbox is full", "[hidden] is full"},
        {"spam: https://r.test/app/#/join/1/2, see https://aka.ms/smtp", "spam: [hidden] see https://aka.ms/smtp"},
        {"J\xFCrgen\x1B is away", "[hidden] is away"},
    };
    for (size_t i = 0; i < EVD_COUNT_OF(cases); i++) {
        char line[100];
        evd_mail_reply_redact(evd_text_from(cases[i].reply), EVD_TEXT("al@example.org"), sizeof line, line);
        ck_assert_str_eq(line, cases[i].logged);
    }
}
END_TEST

START_TEST(a_long_reply_ends_at_a_word) {
    char line[sizeof "mailbox is"];
    evd_mail_reply_redact(EVD_TEXT("mailbox is full"), EVD_TEXT("al@example.org"), sizeof line, line);
    ck_assert_str_eq(line, "mailbox is");
    evd_mail_reply_redact(EVD_TEXT("mailbox is full"), EVD_TEXT("al@example.org"), sizeof line - 1, line);
    ck_assert_str_eq(line, "mailbox");
}
END_TEST

EVD_TEST_MAIN("mail_reply", a_reply_keeps_its_explanation_but_no_address_or_link, a_long_reply_ends_at_a_word)
