#include "evidenced/domain/people/mail_budget.h"

enum { DAY_MS = 24 * 60 * 60 * 1000 };

bool evd_mail_budget_spend(struct evd_mail_budget *budget, int64_t now_ms) {
    if (now_ms >= budget->day_ends_at_ms) *budget = (struct evd_mail_budget){.day_ends_at_ms = now_ms + DAY_MS};
    if (budget->spent == EVD_UNCONFIRMED_MAILS_PER_DAY) return false;
    budget->spent++;
    return true;
}
