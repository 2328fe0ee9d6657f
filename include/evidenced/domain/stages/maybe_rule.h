/*
 * A profile is a later screening once all of its stages require an inclusion. It may become one only if Maybes alone
 * include no study under it, or a request has said that they do.
 */
#ifndef EVIDENCED_DOMAIN_STAGES_MAYBE_RULE_H
#define EVIDENCED_DOMAIN_STAGES_MAYBE_RULE_H

#include "evidenced/domain/stages/screening_sequence.h"

/**
 * Refused if a change of one stage breaks that rule, for the profile that it takes or the one that it gives up.
 *
 * old        the stage in `workflow`; NULL for a new one
 * settings   its settings after the change; NULL if it is deleted
 * profile    the stored profile that `settings` name, or NULL
 */
struct evd_outcome evd_maybe_rule_refuse(const struct evd_workflow *workflow, const struct evd_stage_rules *old,
                                         const struct evd_settings_version *settings,
                                         const struct evd_profile *profile);

#endif
