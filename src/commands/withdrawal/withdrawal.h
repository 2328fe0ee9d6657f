/* The phases that withdraw a member's work. Their state is a struct evd_work_withdrawal. */
#ifndef EVIDENCED_SRC_COMMANDS_WITHDRAWAL_H
#define EVIDENCED_SRC_COMMANDS_WITHDRAWAL_H

#include "commands/support.h"
#include "evidenced/domain/people/withdrawal.h"
#include "evidenced/workflow/definition.h"

/** Read the next studies, removed and merged ones too, and work out what the withdrawal does to each. */
void evd_withdrawal_studies_read(struct evd_call *call, struct evd_phase_step *step);
struct evd_outcome evd_withdrawal_studies_refuse(struct evd_call *call, struct evd_phase_step *step);

/** Add them to the operation's counts. True after the last study. */
bool evd_withdrawal_studies_count(struct evd_call *call, struct evd_phase_step *step);

/* Withdraw the votes and adjudications, and retract the gold. These and the next three do nothing in a dry run. */
void evd_withdrawal_decisions_read(struct evd_call *call, struct evd_phase_step *step);
bool evd_withdrawal_decisions_write(struct evd_call *call, struct evd_phase_step *step);

/* Withdraw the sessions, and turn the drafts into conflict copies. */
void evd_withdrawal_sessions_read(struct evd_call *call, struct evd_phase_step *step);
struct evd_outcome evd_withdrawal_sessions_refuse(struct evd_call *call, struct evd_phase_step *step);
bool evd_withdrawal_sessions_write(struct evd_call *call, struct evd_phase_step *step);

/** Write the forms that ask the member for additions, so that they no longer do. The sweep re-evaluates the studies. */
void evd_withdrawal_excuse(struct evd_call *call, const struct evd_workflow *workflow, evd_uuid member);

/**
 * For a read hook: may the study be changed now? Fenced while a definition changes, StageCompleted if a stage was
 * completed since the count, and Cancelled if the member has a role back, as their new work must stay.
 */
struct evd_outcome evd_withdrawal_check(struct evd_call *call, struct evd_phase_step *step,
                                        const struct evd_study_withdrawal *change);

/** evd_sweep_advance, without reporting the number of writes, which would count blinded forms. */
bool evd_withdrawal_advance(struct evd_call *call, struct evd_phase_step *step, size_t changed, size_t deferred);

#endif
