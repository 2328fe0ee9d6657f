#ifndef EVIDENCED_SRC_CTL_BULK_H
#define EVIDENCED_SRC_CTL_BULK_H

#include "ask.h"

/** Upload the file operand with the given options, follow the bulk update, and print its report. */
enum evd_ctl_exit evd_ctl_bulk_upload(struct evd_ctl *ctl, struct evd_ctl_call call);

/** Print a report's includes and excludes by reviewer, if it has any. */
void evd_ctl_show_decision_counts(struct evd_ctl *ctl, const json_t *report);

#endif
