/*
 * Records from when a project's results omit the studies that the flow excludes, so that earlier times keep their
 * numbers. Only a project whose form bypasses its screening needs that. Any other gets the record with its next change
 * of a stage. Writing the stage also moves the project's cut, so the same cut never gives two results.
 */
#include "commands/stage/omission.h"

#include "commands/support.h"
#include "evidenced/domain/stages/claim.h"
#include "evidenced/domain/stages/screening_sequence.h"
#include "evidenced/records/keys.h"
#include "evidenced/runtime/job.h"
#include "evidenced/runtime/level.h"
#include "evidenced/workflow/study_update.h"

void evd_stage_omit_excluded(const struct evd_call *call, struct evd_stage *stage) {
    if (stage->omits_excluded_since == 0 && evd_call_level(call) >= EVD_LEVEL_SAFE_DEFAULTS)
        stage->omits_excluded_since = evd_stamp_ms(call->stamp);
}

struct omission {
    const struct evd_stage *unmarked; /* NULL: nothing is due */
};

static void omission_read(struct evd_call *call) {
    struct omission *state = EVD_CALL_STATE(call, omission);
    const struct evd_workflow *workflow = evd_workflow_read(call);
    for (size_t i = 0; i < workflow->count; i++)
        if (workflow->stages[i].stage->omits_excluded_since != 0) return;
    if (evd_workflow_bypasses_screening(workflow)) state->unmarked = workflow->stages[0].stage;
}

static void omission_derive(struct evd_call *call) {
    const struct omission *state = call->state;
    call->receipt = EVD_TEXT("{}");
    if (state->unmarked == NULL || evd_call_level(call) < EVD_LEVEL_SAFE_DEFAULTS) return;
    struct evd_stage *stage = EVD_CHANGE(call, stage, state->unmarked);
    evd_stage_omit_excluded(call, stage);
    EVD_REPLACE_RECORD(call, stage, stage);
}

/* The activation makes the job visit every project. */
static evd_uuid read_generation(struct evd_call *call) {
    const bool is_active = evd_call_level(call) >= EVD_LEVEL_SAFE_DEFAULTS;
    return is_active ? evd_made_id("omitsExcluded", evd_uuid_nil(), evd_uuid_nil(), 0) : evd_uuid_nil();
}

static const struct evd_command omit_excluded = {EVD_JOB_COMMAND("OmitExcludedStudies"), .read = omission_read,
                                                 .derive = omission_derive};

const struct evd_job evd_job_omit_excluded = {.command = &omit_excluded,
                                              .period_ms = EVD_MINUTE_MS,
                                              .follows = EVD_FOLLOWS_COMMITS,
                                              .catches_up = true,
                                              .generation = read_generation};
