#include "evidenced/base/budget.h"

#include <assert.h>
#include <stdatomic.h>

enum { SMALL_DIVISOR = 128 };

static bool is_unlimited(const struct evd_budget_account *account) {
    return account == NULL || account->budget == NULL;
}

static size_t small_part(const struct evd_budget_account *account, size_t own_bytes) {
    const size_t most_bytes = account->budget->limit_bytes / SMALL_DIVISOR;
    return own_bytes < most_bytes ? own_bytes : most_bytes;
}

static bool is_large(const struct evd_budget_account *account, size_t own_bytes) {
    return !account->is_urgent && !account->is_never_large && own_bytes > small_part(account, own_bytes);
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
    const struct evd_budget_person *person = account->person;
    const size_t limit_bytes = account->budget->limit_bytes;
    if (person == NULL || account->is_admitted || account->is_urgent || own_bytes <= EVD_BUDGET_GRANTED_BYTES)
        return false;
    if (person->small_bytes - small_part(account, account->held_bytes) >= limit_bytes / 8) return true;
    return is_large(account, own_bytes) && person->held_bytes - account->held_bytes >= limit_bytes / 4;
}

/* Unsigned differences wrap, so this also subtracts. */
static void charge_person(const struct evd_budget_account *account, size_t before_bytes) {
    if (account->person == NULL) return;
    account->person->held_bytes += account->held_bytes - before_bytes;
    account->person->small_bytes += small_part(account, account->held_bytes) - small_part(account, before_bytes);
}

static void add_to_account(struct evd_budget_account *account, size_t size_bytes) {
    account->held_bytes += size_bytes;
    charge_person(account, account->held_bytes - size_bytes);
}

void evd_budget_assign(struct evd_budget_account *account, size_t person_hash) {
    if (is_unlimited(account) || account->person != NULL) return;
    account->person = &account->budget->people[person_hash % EVD_BUDGET_PEOPLE];
    charge_person(account, 0);
}

/* The two may have been read at different moments. */
static size_t less(size_t whole_bytes, size_t part_bytes) {
    return whole_bytes > part_bytes ? whole_bytes - part_bytes : 0;
}

size_t evd_budget_work_bytes(const struct evd_budget *budget) {
    return less(budget->held_bytes, budget->cache.held_bytes);
}

size_t evd_budget_spare_bytes(const struct evd_budget *budget, size_t lent_bytes) {
    const size_t eighth = budget->limit_bytes / 8;
    if (budget->held_bytes > eighth * (lent_bytes > 0 ? 6 : 5)) return 0;
    return budget->cache.held_bytes >= eighth / (lent_bytes == eighth ? 4 : 2) ? eighth : budget->limit_bytes / 20;
}

bool evd_budget_is_ample(const struct evd_budget_account *account) {
    return is_unlimited(account) || evd_budget_work_bytes(account->budget) < account->budget->limit_bytes / 8;
}

/* Evicts only if that can make room. */
static bool evict_for(const struct evd_budget_account *account, size_t own_bytes) {
    const struct evd_budget *budget = account->budget;
    const size_t other_bytes = less(budget->held_bytes, account->held_bytes + budget->cache.evictable_bytes);
    return budget->cache.evict != NULL && fits(account, own_bytes, other_bytes) &&
           budget->cache.evict(budget->cache.self);
}

bool evd_budget_take(struct evd_budget_account *account, size_t size_bytes) {
    if (is_unlimited(account)) return true;
    struct evd_budget *budget = account->budget;
    const size_t own_bytes = account->held_bytes + size_bytes;
    while (!exceeds_share_of_person(account, own_bytes)) {
        size_t held_bytes = atomic_load(&budget->held_bytes);
        if (!fits(account, own_bytes, held_bytes - account->held_bytes)) {
            if (!evict_for(account, own_bytes)) break;
        } else if (atomic_compare_exchange_weak(&budget->held_bytes, &held_bytes, held_bytes + size_bytes)) {
            add_to_account(account, size_bytes);
            account->is_admitted |= is_large(account, own_bytes);
            return true;
        }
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
    charge_person(account, account->held_bytes + size_bytes);
    if (account->held_bytes == 0) account->is_admitted = false;
}
