/* A project's stages with the definitions in force, and lookups in them. Pure. */
#ifndef EVIDENCED_DOMAIN_STAGE_RULES_H
#define EVIDENCED_DOMAIN_STAGE_RULES_H

#include "evidenced/records/dictionary.h"

/* A stage with the definitions in force. All but the first three may be NULL. */
struct evd_stage_rules {
    const struct evd_workflow *workflow; /* that it is part of */
    const struct evd_stage *stage;
    const struct evd_settings_version *settings;
    const struct evd_form *form;
    const struct evd_profile *profile;
    const struct evd_profile *required; /* must have included the study */
    const struct evd_stage_pool *pool;
};

/* Every stage of a project. */
struct evd_workflow {
    struct evd_stage_rules *stages;
    size_t count;
    bool keeps_excluded;   /* of an earlier time, when results had every study that a form's stage held */
    bool omits_successors; /* from Progress, while older daemons may keep the same totals */
};

/** NULL when the project has no such stage. */
const struct evd_stage_rules *evd_workflow_stage(const struct evd_workflow *workflow, evd_uuid stage);

/** Is any stage fenced, or its form or profile? */
bool evd_workflow_is_fenced(const struct evd_workflow *workflow);

/** Does the stage offer only the studies that a batch or grant names? */
bool evd_stage_is_batched(const struct evd_stage_rules *rules);

#endif
