#ifndef EVIDENCED_SRC_CTL_VERIFY_H
#define EVIDENCED_SRC_CTL_VERIFY_H

#include "context.h"

/** Runs `verify` on a project that was just loaded. Timers that expired while it was a dump are no failure. */
enum evd_ctl_exit evd_ctl_verify_loaded(struct evd_ctl *ctl, const char *project);

/** Verifies the project of --project, and names its damaged full texts on standard error. Returns their number. */
size_t evd_ctl_report_damaged_files(struct evd_ctl *ctl);

#endif
