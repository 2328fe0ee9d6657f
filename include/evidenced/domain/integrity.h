/* When a project's integrity is checked, and what the result means. Pure. */
#ifndef EVIDENCED_DOMAIN_INTEGRITY_H
#define EVIDENCED_DOMAIN_INTEGRITY_H

#include "evidenced/domain/outcome.h"
#include "evidenced/records/dictionary.h"

enum {
    EVD_RECHECK_MS = 3600000,      /* after a check that had findings or was interrupted */
    EVD_OVERDUE_GRACE_MS = 3600000 /* how late background work may be before it is a finding */
};

enum evd_integrity_state {
    EVD_INTEGRITY_UNCHECKED,
    EVD_INTEGRITY_PASSED,
    EVD_INTEGRITY_OVERDUE,
    EVD_INTEGRITY_FAILED,
    EVD_INTEGRITY_READ_ONLY,
    EVD_INTEGRITY_STATES
};

struct evd_check_schedule {
    int64_t interval_ms;   /* 0: only restored projects are checked */
    int64_t started_at_ms; /* of this daemon, which checks each read-only project once without waiting */
};

/** Here and below, `check` is all zero for a project that has no such record. */
enum evd_integrity_state evd_check_state(const struct evd_project_check *check);

/** All times are wall clock. A project's first check is due one interval after created_at_ms. */
bool evd_check_is_due(const struct evd_project_check *check, int64_t created_at_ms, struct evd_check_schedule schedule,
                      int64_t now_ms);

enum evd_check_end {
    EVD_CHECK_COMPLETE,
    EVD_CHECK_INTERRUPTED, /* it has no result, and runs again */
    EVD_CHECK_UNFINISHED,  /* no sign of damage: the check itself is overdue work */
    EVD_CHECK_DAMAGED
};

/**
 * What the outcome of a check's last page means. A restored project that cannot be checked counts as damaged: it must
 * stay read-only, and only a result lets the operator reopen it.
 */
enum evd_check_end evd_check_end_of(enum evd_outcome_code code, bool is_restored);

#endif
