/*
 * Shared by the commands that change definitions (forms, profiles and stages): heads, fences and the audit trail.
 *
 * A *head* is a definition's mutable record. A change commits together with a *fence* on the head, which makes commands
 * that depend on the definition fail with Fenced. A background operation then waits for the commands that read the old
 * definition (the *drain*), removes the fence, and re-evaluates the studies (the *sweep*). So no command commits under
 * the new definition until the last one under the old definition has ended.
 *
 * Completing a stage can fail, so it takes another order: it drains and verifies first, and commits the change last.
 */
#ifndef EVIDENCED_WORKFLOW_DEFINITION_H
#define EVIDENCED_WORKFLOW_DEFINITION_H

#include "evidenced/operation/phase.h"
#include "evidenced/workflow/outcomes.h"
#include "evidenced/workflow/study_update.h"

enum {
    EVD_FENCE_LEASE_MS = 300000, /* outlasts a drain that must wait for a dead daemon's lease to expire */
    EVD_SWEEP_BATCH = 200
};

#define EVD_PROJECT_POST(command_name, subpath, capability, answer_type)                                               \
    .name = (command_name), .method = EVD_COMMAND_POST, .path = "/v1/projects/{project}" subpath,                      \
    .needs = (capability), .scope = EVD_WRITES_DEFINITIONS, .answer = &evd_type_##answer_type

#define EVD_ADMIN_POST(command_name, subpath, answer_type)                                                             \
    EVD_PROJECT_POST(command_name, subpath, EVD_CAN_ADMINISTER, answer_type)

/* An edit by a member who may export, whose request is `id_request` and whose read hook is `id_read`. */
#define EVD_ANALYST_COMMAND(id, command_name, subpath)                                                                 \
    EVD_PROJECT_POST(command_name, subpath, EVD_CAN_EXPORT, record_receipt),                                           \
        .body_limit_bytes = EVD_LIMIT_COMMAND_BODY_BYTES, .request = &evd_type_##id##_request, .read = id##_read

#define EVD_DEFINITION_COMMAND(command_name, subpath, request_type, answer_type)                                       \
    EVD_ADMIN_POST(command_name, subpath, answer_type), .body_limit_bytes = EVD_LIMIT_COMMAND_BODY_BYTES,              \
                                                        .request = &evd_type_##request_type

/* A mutable copy of the head record of a project, form, profile or stage. Only one of those four pointers is set. */
struct evd_head {
    struct evd_project *project;
    struct evd_form *form;
    struct evd_profile *profile;
    struct evd_stage *stage;
    struct evd_record *record;
    struct evd_fence **fence;
};

/** Read the project, form, profile or stage that has this id. NULL if there is none. Reads from the store. */
struct evd_head *evd_head_read(struct evd_call *call, evd_uuid id);

/** The form or profile that the call's path names, or NULL. Reads from the store. */
struct evd_head *evd_head_of_path(struct evd_call *call);

void evd_head_write(struct evd_call *call, const struct evd_head *head);

/** The id of the audit event that was written with this version of a head. Not every version has an event. */
evd_uuid evd_definition_event_id(evd_uuid project, evd_uuid head, int64_t version);

/** Remove `stage` from the form's list of stages that use it, and write the form. */
void evd_form_unbind(struct evd_call *call, const struct evd_form *before, evd_uuid stage);

/** Append to the audit trail, after `head` was written. Sets the event's scope, actor and time. */
void evd_definition_event_write(struct evd_call *call, const struct evd_record *head,
                                enum evd_definition_event_kind kind, struct evd_definition_event event);

/** Reopen a Completed stage, and record the reason in the audit trail. Returns the stage as written. */
const struct evd_stage *evd_stage_reopen_write(struct evd_call *call, const struct evd_stage *completed,
                                               struct evd_text reason);

/** A new fence that this operation owns. The caller stores it on the head that it changes. */
struct evd_fence *evd_fence_new(struct evd_call *call, const struct evd_operation *operation);

/** Is the head (NULL is fine) still fenced for this operation? */
bool evd_fence_is_held(const struct evd_head *head, const struct evd_operation *operation);

/** Extend the operation's fence, if it has one, once half of the lease has passed. */
void evd_fence_renew(struct evd_call *call, const struct evd_head *head, const struct evd_operation *operation);

/** Remove the fence and write the head. A Completing stage becomes Active again. */
void evd_fence_release(struct evd_call *call, struct evd_head *head);

/** Set the command's receipt to a view of the operation that it began. */
void evd_receipt_of_operation(struct evd_call *call, const struct evd_operation *operation);

/**
 * May the form or profile `scope` be changed? Returns Fenced while a stage that depends on it is being completed.
 * Returns StageCompleted if a completed stage uses it, unless the call is an approved change request.
 */
struct evd_outcome evd_bound_stages_refuse(const struct evd_call *call, const struct evd_workflow *workflow,
                                           evd_uuid scope);

/** For commands that add studies: returns Fenced while any stage is being completed. Accepts a NULL workflow. */
struct evd_outcome evd_arrivals_refuse(const struct evd_workflow *workflow);

/**
 * Returns InUse if giving the stage the settings `after` (NULL: deleting it) would leave another stage requiring an
 * inclusion under a profile that no stage screens with any more. See evd_chain_dependent.
 */
struct evd_outcome evd_chain_refuse_gap(struct evd_call *call, const struct evd_workflow *workflow, evd_uuid stage,
                                        const struct evd_settings_version *after);

/**
 * Begin the operation that follows a change of a definition. It waits for the commands in flight, removes its fence
 * from `head` if it has one, and re-evaluates the studies.
 */
const struct evd_operation *evd_reevaluation_begin(struct evd_call *call, evd_uuid head);

/** The same for one or more heads. Several need EVD_LEVEL_SAFE_DEFAULTS: a daemon below it would unfence only the
 * first. */
const struct evd_operation *evd_reevaluation_begin_for(struct evd_call *call, struct evd_uuids heads);

/**
 * Release the study's claims whose reviewer has already saved work there, or would no longer be allowed to save.
 * Returns whether it released any.
 */
bool evd_claims_release_unusable(struct evd_call *call, const struct evd_study_update *update);

/* Hooks for the phases of operations whose state is a struct evd_definition_change. */

/** Read hook: sets step->reads to the struct evd_head of the changed definition. */
void evd_change_head_read(struct evd_call *call, struct evd_phase_step *step);
/** Derive hook: removes the operation's fence from that head, if it is still there. */
bool evd_change_release(struct evd_call *call, struct evd_phase_step *step);

/** Read hook: sets step->reads to an array with a struct evd_study_update for each study of the next batch. */
void evd_studies_sweep_read(struct evd_call *call, struct evd_phase_step *step);
/**
 * Derive hook: rewrites the batch's studies that are out of date or have unusable claims. True when the sweep is done.
 */
bool evd_studies_reevaluate(struct evd_call *call, struct evd_phase_step *step);

/**
 * The same sweep split into two phases, so that the phases between them need not wait for a study whose stamp is in the
 * future. `_present` skips such studies. `_skipped`, whose read hook is
 * evd_skipped_studies_read, waits for them, and does nothing if the first phase met none.
 */
bool evd_studies_reevaluate_present(struct evd_call *call, struct evd_phase_step *step);
bool evd_studies_reevaluate_skipped(struct evd_call *call, struct evd_phase_step *step);
void evd_skipped_studies_read(struct evd_call *call, struct evd_phase_step *step);

/**
 * For a read hook: read the sweep's next batch of sessions. Returns each session's draft, or NULL if it has none, is on
 * another form, or was set aside.
 */
const struct evd_session_draft **evd_sessions_sweep_read(struct evd_call *call, struct evd_phase_step *step,
                                                         evd_uuid form);

#endif
