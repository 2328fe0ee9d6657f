/* What the commands that publish a stage's next settings share. */
#ifndef EVIDENCED_WORKFLOW_SETTINGS_H
#define EVIDENCED_WORKFLOW_SETTINGS_H

#include "evidenced/domain/stages/admission.h"
#include "evidenced/runtime/call.h"

enum { EVD_DEFAULT_TIMEOUT_MINUTES = 120, EVD_DEFAULT_GRACE_MINUTES = 120 };

/**
 * May the stage's settings be replaced? Returns EVD_OK, NotFound (`rules` is NULL), Fenced, StageCompleted, or
 * StaleBase if `base_version` is not the current version.
 */
struct evd_outcome evd_settings_refuse(struct evd_call *call, const struct evd_stage_rules *rules,
                                       int64_t base_version);

/**
 * Switch the stage to its next settings version, which the caller inserts, and fence it for `operation`. `reason` goes
 * to the audit trail, and may be empty.
 */
void evd_settings_switch(struct evd_call *call, const struct evd_stage *before, const struct evd_operation *operation,
                         struct evd_text reason);

/**
 * The same with a new re-evaluation of the stage's studies, which becomes the receipt. `notifies` tells the reviewers
 * that their work has changed.
 */
void evd_settings_activate(struct evd_call *call, const struct evd_stage *before, struct evd_text reason,
                           bool notifies);

#endif
