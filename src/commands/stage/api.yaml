operations:
  CreateStage:
    tag: Stages
    summary: Create a stage
    description: |
      With its first settings. A stage that shows a form is made before the form is published; afterwards binding it is
      `Refused` (`notYetAvailable`). Several stages may show one form: the work on it is shared.
    request: {name: Extraction, formId: 8c1f7b60-2c55-8a7f-a1d2-6a4a0e0c5b13}
    response: {commandId: 2c3d4e5f-6071-4283-94a5-b6c7d8e9f001, stamp: "117203451199488004", id: 4b7d1c80-5e2f-8c3a-b6d9-0f1e2d3c4b5a, version: 1}
  ListStages:
    tag: Stages
    summary: List the stages
    description: By name, with the settings in force.
    response: {items: [{id: 4b7d1c80-5e2f-8c3a-b6d9-0f1e2d3c4b5a, name: Extraction, version: 1, status: Active, settingsVersion: 1, formId: 8c1f7b60-2c55-8a7f-a1d2-6a4a0e0c5b13, sessionTimeoutMinutes: 120, suspendedGraceMinutes: 120}], next: null}
  GetStage:
    tag: Stages
    summary: Read a stage
    description: With the settings in force.
    response: {id: 4b7d1c80-5e2f-8c3a-b6d9-0f1e2d3c4b5a, name: Extraction, version: 1, status: Active, settingsVersion: 1, formId: 8c1f7b60-2c55-8a7f-a1d2-6a4a0e0c5b13, sessionTimeoutMinutes: 120, suspendedGraceMinutes: 120}

members:
  requiresInclude: A screening profile. The stage holds only the studies whose final outcome under it is Included.
  maxUnfinishedStudies: "How many unfinished studies one reviewer may hold in the stage. 0 or left out: no limit."

types:
  create_stage_request:
    description: A stage and its first settings.
    members: {formId: "The form reviewers fill in here, not published yet. Left out: none.", profileId: The screening profile that reviewers decide by here.}
  stage_page:
    description: One page of stages.
  stage_view:
    description: A stage with the settings in force.
    members: {formId: "The form reviewers fill in here; null: none.", profileId: The screening profile that reviewers decide by here.}
