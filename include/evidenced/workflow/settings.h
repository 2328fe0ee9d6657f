/* What the commands that publish a stage's next settings share. */
#ifndef EVIDENCED_WORKFLOW_SETTINGS_H
#define EVIDENCED_WORKFLOW_SETTINGS_H

#include "evidenced/domain/stages/admission.h"
#include "evidenced/runtime/call.h"

enum { EVD_DEFAULT_TIMEOUT_MINUTES = 120, EVD_DEFAULT_GRACE_MINUTES = 120 };

/** NotFound (for NULL rules), Fenced, StageCompleted or StaleBase. */
struct evd_outcome evd_settings_refuse(struct evd_call *call, const struct evd_stage_rules *rules,
                                       int64_t base_version);

/**
 * Puts the next version in force, which the caller inserts: fences the stage, begins its re-evaluation and sets that
 * operation as the receipt. reason: for the audit trail; may be empty.
 */
void evd_settings_activate(struct evd_call *call, const struct evd_stage *before, struct evd_text reason);

#endif
