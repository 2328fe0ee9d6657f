operations:
  CreateStage:
    tag: Stages
    summary: Create a stage
    audit: Added a stage
    description: |
      Creates a stage with its first settings. Several stages may bind one form and then share the work on it. Binding a published form starts
      a `reevaluation` operation.

      Without `requiresInclude`, a stage takes what the other stages of its profile take, or else follows the last screening. To take every study, name
      that member in `clear`. If those stages differ or the screening branches, send it or clear it. Screening that is added later does not change the stage. Results omit what the flow excludes in any case.
    request: {name: Extraction, formId: 8c1f7b60-2c55-8a7f-a1d2-6a4a0e0c5b13}
    response: {commandId: 2c3d4e5f-6071-4283-94a5-b6c7d8e9f001, stamp: "117203451199488004", id: 4b7d1c80-5e2f-8c3a-b6d9-0f1e2d3c4b5a, version: 1}
  ListStages:
    tag: Stages
    summary: List the stages
    description: Ordered by name, with current settings.
    response: {items: [{id: 4b7d1c80-5e2f-8c3a-b6d9-0f1e2d3c4b5a, name: Extraction, version: 1, status: Active, settingsVersion: 1, formId: 8c1f7b60-2c55-8a7f-a1d2-6a4a0e0c5b13, sessionTimeoutMinutes: 120, suspendedGraceMinutes: 120}], next: null}
  GetStage:
    tag: Stages
    summary: Read a stage
    description: Includes the current settings.
    response: {id: 4b7d1c80-5e2f-8c3a-b6d9-0f1e2d3c4b5a, name: Extraction, version: 1, status: Active, settingsVersion: 1, formId: 8c1f7b60-2c55-8a7f-a1d2-6a4a0e0c5b13, sessionTimeoutMinutes: 120, suspendedGraceMinutes: 120}
  PublishStageSettings:
    tag: Stages
    summary: Change a stage's settings
    audit: Changed a stage’s settings
    description: |
      Publishes the next version of the settings; members that are left out keep their values. Commands in the stage are
      `Fenced` until those in flight have ended. The operation then re-evaluates the studies and releases the claims that
      can no longer lead to a Save. Saved work and drafts are kept.
    request: {baseVersion: 7, capacity: {target: 3}}
    response: {id: 5b6c7d8e-9f00-8112-a3b4-c5d6e7f80910, kind: reevaluation, status: running, phase: draining, progress: {done: 0, total: 0}, requestedBy: 9b2f4c1e-7a3d-4a64-8f0c-2d1c4e5f6a7b, requestedAt: "2026-03-01T09:40:00.000Z", finishedAt: null, dryRun: false, skipRefused: false, source: null, counts: {rows: 0, added: 0, matched: 0, refused: 0, removed: 0, stayed: 0}, undoes: null, undoneBy: null, refusal: null}
  GetReadiness:
    tag: Stages
    summary: Get a stage's readiness
    description: |
      The checks of CompleteStage, in one snapshot. It reads every study and session, so do not poll it.
    response: {status: Active, ready: true, belowTarget: 4, unopened: 0, arrivals: 0, blockerCount: 0, blockers: []}
  CompleteStage:
    tag: Stages
    summary: Complete a stage
    audit: Began completing a stage
    description: |
      The stage is `Completing`, and its commands are `Fenced`, while the operation looks for unfinished work. If it finds
      none, the stage becomes `Completed`. Otherwise the stage is `Active` again, and the operation ends with the refusal
      `NotReady` and `result.blockers`.
    request: {dryRun: false}
    response: {id: 5b6c7d8e-9f00-8112-a3b4-c5d6e7f80910, kind: stageCompletion, status: running, phase: draining, progress: {done: 0, total: 0}, requestedBy: 1b4e28ba-2fa1-41d2-883f-0016d3cca427, requestedAt: "2026-03-01T09:40:00.000Z", finishedAt: null, dryRun: false, skipRefused: false, source: null, counts: {rows: 0, added: 0, matched: 0, refused: 0, removed: 0, stayed: 0}, undoes: null, undoneBy: null, refusal: null}
  ReopenStage:
    tag: Stages
    summary: Reopen a completed stage
    audit: Reopened a stage
    description: |
      Makes it `Active` again and records the reason in the audit trail.
    request: {reason: The search was updated.}
    response: {commandId: 0a1b2c3d-4e5f-4a6b-8c7d-9e0f1a2b3c4d, stamp: "117203451199488002", id: 8c1f7b60-2c55-8a7f-a1d2-6a4a0e0c5b13, version: 4}

members:
  requiresInclude: A screening profile. The stage holds only the studies that it includes, and that pass the chain of a stage that uses it. A cycle is refused.
  maxUnfinishedStudies: "How many unfinished studies one reviewer may hold in the stage. 0 or left out: no limit."

types:
  stage_readiness:
    description: Whether a stage can be completed.
    members: {status: The stage's status., ready: Nothing blocks completion., belowTarget: Studies that still need reviewers. They do not block., unopened: Studies that need reviewers but are in no batch. They do not block., arrivals: "In a `Completed` stage, the studies that entered it afterwards and need reviewers, adjudication or reconciliation.", blockerCount: How many blockers there are., blockers: The first 100.}
  create_stage_request:
    description: A stage and its first settings.
    members: {formId: "The form reviewers fill in here. Left out: none.", profileId: The screening profile that reviewers decide by here., profile: "Instead of `profileId`: a profile to create under the stage's name, and publish as version 1.", order: "`priority` offers the likely inclusions first, and needs a profile. Left out: `random`.", clear: "`requiresInclude`, for a stage that takes every study."}
  stage_page:
    description: One page of stages.
  stage_view:
    description: A stage with its current settings.
    members: {formId: "The form reviewers fill in here; null: none.", profileId: The screening profile that reviewers decide by here., order: "The order in which Next offers studies. Left out: `random`.", secondVotesFirst: Next offers the studies that await a second vote before any other., screeningClosed: The studies that nobody voted on are set aside., bypassedProfileId: "The last screening profile, if this stage has only a form and takes its studies from before that profile. Reviewers are then offered studies that it excludes or has not decided."}
  stage_settings_request:
    description: "The settings to change."
    members:
      baseVersion: "The stage's `settingsVersion` that the administrator looked at."
      formId: "The form to bind."
      profileId: "The screening profile to bind."
      order: "The order in which Next offers studies. `priority` needs a profile."
      secondVotesFirst: "Next offers the studies that await a second vote before any other, in an order that does not depend on how anybody voted. It needs a profile. To turn it off, name it in `clear`."
      maxUnfinishedStudies: "How many unfinished studies one reviewer may hold."
      capacity: "The bound form's new target and cap, in every stage that binds it."
      clear: "Members to remove: `formId`, `profileId`, `requiresInclude`, `maxUnfinishedStudies`, `secondVotesFirst`."
      checking: "Whether the form's final answers need a check by somebody who did not extract the study. Left out: unchanged."
      force: "Confirms a lower target or cap, which can cost reviewers their claims."
  complete_stage_request:
    description: "How to complete it."
    members:
      dryRun: "Only report whether it is ready. The stage is not fenced."
      force: "Complete it despite blockers. They are still reported, and claims are released."
  reason_request:
    description: "Why it is done."
    members:
      reason: "For the audit trail."
