/* Invitations and confirmations go to addresses that anybody can type, so a daemon limits them together. */
#ifndef EVIDENCED_DOMAIN_PEOPLE_MAIL_BUDGET_H
#define EVIDENCED_DOMAIN_PEOPLE_MAIL_BUDGET_H

#include <stdint.h>

enum { EVD_UNCONFIRMED_MAILS_PER_DAY = 1000 };

/* Zeroed, it is unused. */
struct evd_mail_budget {
    int64_t day_ends_at_ms;
    unsigned spent;
};

/** Counts one mail, or returns false if the day's are used up. A day begins with its first mail. */
bool evd_mail_budget_spend(struct evd_mail_budget *budget, int64_t now_ms);

#endif
