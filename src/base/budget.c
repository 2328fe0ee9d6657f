#include "evidenced/base/budget.h"

#include <assert.h>
#include <stdatomic.h>

enum { SMALL_DIVISOR = 128 };

static bool is_unlimited(const struct evd_budget_account *account) {
    return account == NULL || account->budget == NULL;
}

static bool is_large(const struct evd_budget_account *account, size_t own_bytes) {
    return !account->is_urgent && own_bytes > account->budget->limit_bytes / SMALL_DIVISOR;
}

/* May the account hold own_bytes while the other accounts hold other_bytes? */
static bool fits(const struct evd_budget_account *account, size_t own_bytes, size_t other_bytes) {
    const size_t limit_bytes = account->budget->limit_bytes, total_bytes = own_bytes + other_bytes;
    if (own_bytes <= EVD_BUDGET_GRANTED_BYTES) return true;
    if (account->is_urgent) return total_bytes <= limit_bytes;
    if (!is_large(account, own_bytes)) return total_bytes <= limit_bytes / 8 * 7;
    return total_bytes <= limit_bytes / 4 * 3 && (account->is_admitted || other_bytes < limit_bytes / 2);
}

static bool exceeds_share_of_person(const struct evd_budget_account *account, size_t own_bytes) {
    if (account->person_bytes == NULL || account->is_admitted || !is_large(account, own_bytes)) return false;
    return *account->person_bytes - account->held_bytes >= account->budget->limit_bytes / 4;
}

static void add_to_account(struct evd_budget_account *account, size_t size_bytes) {
    account->held_bytes += size_bytes;
    if (account->person_bytes != NULL) *account->person_bytes += size_bytes;
}

void evd_budget_assign(struct evd_budget_account *account, size_t person_hash) {
    if (is_unlimited(account) || account->person_bytes != NULL) return;
    account->person_bytes = &account->budget->person_bytes[person_hash % EVD_BUDGET_PEOPLE];
    *account->person_bytes += account->held_bytes;
}

bool evd_budget_is_ample(const struct evd_budget_account *account) {
    return is_unlimited(account) || account->budget->held_bytes < account->budget->limit_bytes / 8;
}

bool evd_budget_take(struct evd_budget_account *account, size_t size_bytes) {
    if (is_unlimited(account)) return true;
    struct evd_budget *budget = account->budget;
    const size_t own_bytes = account->held_bytes + size_bytes;
    size_t held_bytes = atomic_load(&budget->held_bytes);
    while (fits(account, own_bytes, held_bytes - account->held_bytes) && !exceeds_share_of_person(account, own_bytes)) {
        if (!atomic_compare_exchange_weak(&budget->held_bytes, &held_bytes, held_bytes + size_bytes)) continue;
        add_to_account(account, size_bytes);
        account->is_admitted |= is_large(account, own_bytes);
        return true;
    }
    account->refusal = fits(account, own_bytes, 0) ? EVD_BUDGET_BUSY : EVD_BUDGET_TOO_SMALL;
    budget->refusals++;
    return false;
}

void evd_budget_overdraw(struct evd_budget_account *account, size_t size_bytes) {
    if (is_unlimited(account)) return;
    account->budget->held_bytes += size_bytes;
    add_to_account(account, size_bytes);
}

void evd_budget_release(struct evd_budget_account *account, size_t size_bytes) {
    if (is_unlimited(account)) return;
    assert(size_bytes <= account->held_bytes);
    account->budget->held_bytes -= size_bytes;
    account->held_bytes -= size_bytes;
    if (account->person_bytes != NULL) *account->person_bytes -= size_bytes;
    if (account->held_bytes == 0) account->is_admitted = false;
}
