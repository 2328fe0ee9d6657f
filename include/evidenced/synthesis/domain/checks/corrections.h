/* Checks for corrections that stopped short of gold: in a draft, a conflict copy or a Save. Pure. */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_CHECKS_CORRECTIONS_H
#define EVIDENCED_SYNTHESIS_DOMAIN_CHECKS_CORRECTIONS_H

#include "evidenced/synthesis/domain/checks/checks.h"

/* The answers of a session's version, or of gold. Empty if they are damaged. */
struct evd_saved_answers {
    const struct evd_annotation_revision *const *items;
    size_t count;
};

/* A reviewer's Save needs no check, because it makes the gold outdated. */
struct evd_completed_form {
    evd_uuid reviewer;
    bool is_former; /* the reviewer can no longer extract */
    const struct evd_session_draft *draft;
    const struct evd_draft_copy *const *copies; /* the kept ones */
    size_t copy_count;
    struct evd_saved_answers saved;                   /* of the draft's base version; needed only with copies */
    const struct evd_change_request *const *requests; /* the project's open ones */
    size_t request_count;
};

void evd_check_completed_form(struct evd_checks *checks, const struct evd_gold_snapshot *gold,
                              const struct evd_completed_form *form);

struct evd_reconciled_task {
    const struct evd_gold_task *task;
    struct evd_saved_answers gold_answers;                /* needed only with a draft that has a resolution */
    const struct evd_membership *const *members;          /* former ones too */
    const struct evd_reconciliation_draft *const *drafts; /* by member; NULL where there is none */
    size_t member_count;
};

void evd_check_reconciled_task(struct evd_checks *checks, const struct evd_gold_snapshot *gold,
                               const struct evd_reconciled_task *reconciled);

#endif
