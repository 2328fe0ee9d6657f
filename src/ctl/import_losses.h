/* The files and records that were meant for the project, and are not in it. */
#ifndef EVIDENCED_CTL_IMPORT_LOSSES_H
#define EVIDENCED_CTL_IMPORT_LOSSES_H

#include "context.h"

#include <jansson.h>

/**
 * Name on standard error the files that were checked or refused and never imported, and count the skipped records.
 * Borrows `operations`, the project's whole list. Returns whether anything is missing.
 */
bool evd_ctl_report_import_losses(struct evd_ctl *ctl, const json_t *operations);

#endif
