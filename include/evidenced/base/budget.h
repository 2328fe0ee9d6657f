/*
 * The memory budget of all requests and operations. Each has an account, which its arenas and buffers are charged to.
 *
 * Work may fill the budget only up to its own ceiling, so that the less urgent leaves room for the more urgent:
 *
 *   1/2   for work that becomes large, which is more than 1/128 of the budget
 *   3/4   for large work that was admitted
 *   7/8   for small work, and for the steps of operations that reviewers may be waiting for
 *   all   for urgent work, such as a Save
 *
 * A person who holds 1/4 can start no more large work. One who holds 1/8 in small amounts can start no more small
 * work either, unless it is urgent. That leaves room for other people's.
 *
 * A cache may fill what is free. What no request is using of it gives way to all work.
 *
 * The budget is thread-safe. An account belongs to one thread at a time. Nothing here waits.
 */
#ifndef EVIDENCED_BASE_BUDGET_H
#define EVIDENCED_BASE_BUDGET_H

#include <stddef.h>
#include <stdint.h>

/* An account always gets this much, which is enough to read a request's head and to refuse it. */
enum { EVD_BUDGET_GRANTED_BYTES = 64 * 1024 };

#define EVD_BUDGET_BUSY_DETAIL "The server's memory is taken by other large requests; please try again shortly."

enum { EVD_BUDGET_PEOPLE = 1024 };

struct evd_budget_person {
    _Atomic size_t held_bytes;
    _Atomic size_t small_bytes; /* of each account, as much as small work may hold */
};

struct evd_budget_cache {
    _Atomic size_t held_bytes;      /* its part of the budget's */
    _Atomic size_t evictable_bytes; /* of that */
    /** Frees something. False if it cannot. NULL without a cache; set it before other threads use the budget. */
    bool (*evict)(void *self);
    void *self;
};

struct evd_budget {
    size_t limit_bytes;
    _Atomic size_t held_bytes;
    struct evd_budget_cache cache;
    struct evd_budget_person people[EVD_BUDGET_PEOPLE]; /* by a hash: two people rarely share a quarter */
    _Atomic uint64_t refusals;
};

enum evd_budget_refusal {
    EVD_BUDGET_NOT_REFUSED,
    EVD_BUDGET_BUSY,     /* it would fit if other work ended */
    EVD_BUDGET_TOO_SMALL /* it would not fit alone */
};

struct evd_budget_account {
    struct evd_budget *budget; /* borrowed; NULL: there is no limit. All other members start as zero */
    size_t held_bytes;
    struct evd_budget_person *person; /* NULL: it is nobody's */
    bool is_urgent;
    bool is_never_large;             /* it has the ceiling of small work */
    bool is_admitted;                /* as large work, until it holds nothing */
    enum evd_budget_refusal refusal; /* the latest; its reader clears it */
};

/** What is held apart from the cache. */
size_t evd_budget_work_bytes(const struct evd_budget *budget);

/**
 * What a cache outside the budget may use until it asks again, while at most 3/4 are held. Only urgent work can reach
 * that memory meanwhile.
 *
 * It is 1/20 of the budget, because a single pass, such as an import or a dump, fills any cache and gains nothing.
 * It is 1/8 once the budget's own cache holds 1/16: somebody has then read a large review's reports in the last hour.
 *
 * lent_bytes   the previous result. Against flapping, 1/8 lasts until that cache holds less than 1/32, and 0 until at
 *              most 5/8 are held.
 */
size_t evd_budget_spare_bytes(const struct evd_budget *budget, size_t lent_bytes);

/* In these functions, `account` may be NULL for memory outside any budget. */

/** Counts all that the account holds against a person. Only the first call has an effect. */
void evd_budget_assign(struct evd_budget_account *account, size_t person_hash);

/** Does work hold less than 1/8 of the budget? Otherwise, what can wait on disk should do so. */
bool evd_budget_is_ample(const struct evd_budget_account *account);

/** Charges size_bytes. False: nothing was charged, and account->refusal says why. */
bool evd_budget_take(struct evd_budget_account *account, size_t size_bytes) __attribute__((warn_unused_result));

/** Charges size_bytes even past the limit, for a caller that cannot fail. */
void evd_budget_overdraw(struct evd_budget_account *account, size_t size_bytes);

void evd_budget_release(struct evd_budget_account *account, size_t size_bytes);

#endif
