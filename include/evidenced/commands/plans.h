/*
 * What the driver of operations is handed: how each kind goes on.
 */
#ifndef EVIDENCED_COMMANDS_PLANS_H
#define EVIDENCED_COMMANDS_PLANS_H

#include "evidenced/operation/plan.h"
#include "evidenced/runtime/job.h"

#define EVD_PLAN(name) extern const struct evd_operation_plan evd_plan_##name;
#define EVD_JOB(name)  extern const struct evd_job evd_job_##name;
#include "commands/plans.def"
#undef EVD_PLAN
#undef EVD_JOB

/** All periodic jobs, ending with NULL. Never freed. */
const struct evd_job *const *evd_jobs(void);

/** All kinds there are; *ret_count of them. Never freed. */
const struct evd_operation_plan *const *evd_operation_plans(size_t *ret_count);

#endif
