operations:
  CreateForm:
    tag: Forms
    summary: Create a form
    audit: Created a form
    description: |
      Creates a form with its questions. All definition errors are returned together as `ValidationFailed`.
    request:
      name: Outcome data
      capacity: {target: 2}
      questions:
        - {id: randomised, label: Was the study randomised?, kind: boolean, required: true}
        - {id: blinding, label: How was it blinded?, kind: choice, options: [{id: single, label: Single}, {id: double, label: Double}], parent: {questionId: randomised, anyOf: ["true"]}}
    response: {commandId: 0a1b2c3d-4e5f-4a6b-8c7d-9e0f1a2b3c4d, stamp: "117203451199488002", id: 8c1f7b60-2c55-8a7f-a1d2-6a4a0e0c5b13, version: 1}
  ListForms:
    tag: Forms
    summary: List the forms
    description: Ordered by name, without draft definitions.
    response: {items: [{id: 8c1f7b60-2c55-8a7f-a1d2-6a4a0e0c5b13, name: Outcome data, version: 3, publishedVersion: 1, publishedVersionId: 6f1e0d2c-3b4a-8958-9766-554433221100, capacity: {target: 2}, stages: [4b7d1c80-5e2f-8c3a-b6d9-0f1e2d3c4b5a]}], next: null}
  GetForm:
    tag: Forms
    summary: Read a form
    description: Includes the draft definition. Use `version` as the `baseVersion` of a publication.
    response:
      id: 8c1f7b60-2c55-8a7f-a1d2-6a4a0e0c5b13
      name: Outcome data
      version: 2
      publishedVersion: null
      publishedVersionId: null
      capacity: {target: 2}
      stages: [4b7d1c80-5e2f-8c3a-b6d9-0f1e2d3c4b5a]
      draft: [{id: randomised, label: Was the study randomised?, kind: boolean, required: true}]
  EditForm:
    tag: Forms
    summary: Replace the form's draft
    audit: Saved a draft of a form
    description: |
      Validates the questions and stores them as the draft. Published versions do not change. The response is `StaleBase` if
      the draft was edited after `baseVersion`.
    request: {baseVersion: 3, questions: [{id: randomised, label: Was allocation random?, kind: boolean}]}
    response: {commandId: 0a1b2c3d-4e5f-4a6b-8c7d-9e0f1a2b3c4d, stamp: "117203451199488002", id: 8c1f7b60-2c55-8a7f-a1d2-6a4a0e0c5b13, version: 4}
  GetFormChanges:
    tag: Forms
    summary: Compare two versions
    description: |
      Lists the added, changed and removed questions. Without parameters it compares the draft with the published version.
    query: {from: "The earlier version. Default: the one before `to`.", to: "The later version. Default: the draft."}
    response: {from: 1, to: null, reordered: false, items: [{questionId: funding, kind: added, after: {id: funding, label: Who funded it?, kind: text}}]}
  PublishForm:
    tag: Forms
    summary: Publish the form's draft
    audit: Published a form
    description: |
      The draft becomes the form's next version, which never changes. `baseVersion` is the `version` of the form that the
      publisher looked at. A stage must bind the form. `sharedQuestions` lists the answers it shares with other forms.

      A later publication also returns `operationId`. Saves are `Fenced` until the commands in flight have ended; the operation
      then applies `policy` to each study. Meanwhile reviewers keep saving, and new reviewers get `PublicationInProgress`.

      A completed stage that binds the form must be reopened first. Split and shared questions, and answers that are saved later,
      are not mapped by `optionMappings`. Results read gold through the mappings, and its state becomes `outdated`.
    request: {baseVersion: 2}
    response: {commandId: 5e4d3c2b-1a09-4f8e-9d7c-6b5a49382716, stamp: "117203451199488003", formId: 8c1f7b60-2c55-8a7f-a1d2-6a4a0e0c5b13, formVersionId: 6f1e0d2c-3b4a-8958-9766-554433221100, formVersion: 1, version: 3}
  GetFormVersion:
    tag: Forms
    summary: Read a published version
    description: The version is immutable and can be cached indefinitely.
    response: {id: 6f1e0d2c-3b4a-8958-9766-554433221100, formId: 8c1f7b60-2c55-8a7f-a1d2-6a4a0e0c5b13, formVersion: 1, stamp: "117203451199488003", publishedAt: "2026-03-01T10:00:00.000Z", questions: [{id: randomised, label: Was the study randomised?, kind: boolean, required: true}]}
  PreviewForm:
    tag: Forms
    summary: Preview a form's publication
    audit: false
    description: |
      Counts the sessions and drafts that a publication would affect. The operation's `result` has `impact` and
      `sharedQuestions`, and the `baseVersion` and `previewDigest` to publish with. Reviewers are not interrupted.
    response: &preview {id: 5b6c7d8e-9f00-8112-a3b4-c5d6e7f80910, kind: publicationPreview, status: running, phase: draining, progress: {done: 0, total: 0}, requestedBy: 9b2f4c1e-7a3d-4a64-8f0c-2d1c4e5f6a7b, requestedAt: "2026-03-01T09:40:00.000Z", finishedAt: null, dryRun: false, skipRefused: false, source: null, counts: {rows: 0, added: 0, matched: 0, refused: 0, removed: 0, stayed: 0}, undoes: null, undoneBy: null, refusal: null}
  PreviewProfile:
    tag: Forms
    summary: Preview a profile's publication
    audit: false
    description: |
      As for a form. `result.impact.completed` counts the votes.
    response: *preview
  ListImpact:
    tag: Forms
    summary: List a publication's impact
    description: |
      The work counted in the publication's `result.impact`, by study. It is complete once the operation has succeeded,
      and never changes afterwards. It is empty for other operations, including previews.
    response: {items: [{studyId: 1e1a9c30-4b2d-8f6e-a1c3-5d7f9b0e2a4c, work: [{kind: completed, reviewerId: 9b2f4c1e-7a3d-4a64-8f0c-2d1c4e5f6a7b, onVersion: 1}]}], next: null}
  ReviseFormPolicy:
    tag: Forms
    summary: Revise a form publication's policy
    audit: Changed which earlier forms count
    description: |
      Replaces the policy of one published version and re-evaluates the studies, also while that publication is still
      running.
    request: {publishedVersion: 2, baseGeneration: 1, policy: {completed: keepCounted}}
    response: &reevaluation {id: 5b6c7d8e-9f00-8112-a3b4-c5d6e7f80910, kind: reevaluation, status: running, phase: draining, progress: {done: 0, total: 0}, requestedBy: 9b2f4c1e-7a3d-4a64-8f0c-2d1c4e5f6a7b, requestedAt: "2026-03-01T09:40:00.000Z", finishedAt: null, dryRun: false, skipRefused: false, source: null, counts: {rows: 0, added: 0, matched: 0, refused: 0, removed: 0, stayed: 0}, undoes: null, undoneBy: null, refusal: null}
  ReviseProfilePolicy:
    tag: Forms
    summary: Revise a profile publication's policy
    audit: Changed which earlier votes count
    description: |
      As for a form. Votes that do not count are kept, and count again under a more lenient policy.
    request: {publishedVersion: 2, baseGeneration: 1, policy: {completed: keepCounted}}
    response: *reevaluation
  SetTeamSize:
    tag: Stages
    summary: Set who reviews in several stages
    audit: Changed the team size
    description: |
      Changes all the stages, or none. A profile gets a new version with the mode `single` or `dual`, and its draft gets
      that mode too. A form gets this target, and loses its cap if the target changes. Other stages that share the
      profile or form change with it. All work is kept, and the operation counts it by the new rule.
    request: {stages: [3a5c7e90-1b2d-8f46-a8ca-ec0e20426486], reviewers: 2, consensus: true}
    response: *reevaluation
  RenameProject:
    tag: Projects
    summary: Rename a project
    audit: Renamed the project
    description: |
      Also in its members' project lists.
    request: {name: Stroke review}
    response: &receipt {commandId: 0a1b2c3d-4e5f-4a6b-8c7d-9e0f1a2b3c4d, stamp: "117203451199488002", id: 8c1f7b60-2c55-8a7f-a1d2-6a4a0e0c5b13, version: 4}
  RenameForm:
    tag: Forms
    summary: Rename a form
    audit: Renamed a form
    description: |
      Its published versions do not change.
    request: {name: Outcomes}
    response: *receipt
  RenameStage:
    tag: Stages
    summary: Rename a stage
    audit: Renamed a stage
    description: |
      Its settings do not change.
    request: {name: Full text}
    response: *receipt
  ListFences:
    tag: Stages
    summary: List the fences
    description: |
      The project, forms, profiles and stages that refuse commands with `Fenced` now; at most 100 of each.
    response: {items: [{scopeId: 4b7d1c80-5e2f-8c3a-b6d9-0f1e2d3c4b5a, kind: stageCompletion, operationId: 5b6c7d8e-9f00-8112-a3b4-c5d6e7f80910, expiresAt: "2026-03-01T09:40:00.000Z"}]}
  ReleaseFence:
    tag: Stages
    summary: Release a fence
    description: |
      For a fence whose operation is stuck. A stage completion is cancelled; a publication or settings change stays in
      force. The release is recorded in the audit trail.
    request: {scopeId: 4b7d1c80-5e2f-8c3a-b6d9-0f1e2d3c4b5a, reason: The operation is stuck.}
    response: *receipt
  ListDefinitionEvents:
    tag: Stages
    summary: Read the audit trail of definitions
    description: |
      Publications after the first, policy revisions, settings changes, stage completions and reopenings, and released or
      expired fences. Newest first.
    response: {items: [{kind: completed, scopeId: 4b7d1c80-5e2f-8c3a-b6d9-0f1e2d3c4b5a, actorId: 9b2f4c1e-7a3d-4a64-8f0c-2d1c4e5f6a7b, at: "2026-03-01T09:40:00.000Z"}], next: null}

members:
  policy: "How work on earlier versions counts. Default: it keeps counting."
  policies: The policy in force for each publication after the first.
  optionMappings: Replacements for options that this version removes.
  previewDigest: Identifies a preview. A publication that carries it is refused if the previewed impact has changed.
  sharedQuestions: The questions whose answers are shared with another form. Left out when there are none.

enums:
  judgement: A risk of bias, on the scales of several tools. `noInformation` ranks like `unclear`, and `notApplicable` is no risk.
  appraisal_aspect: "What an appraisal tool rates: the risk of `bias`, the `quality`, or the `applicability` to the review."
  completed_policy: "`keepCounted`: it still counts towards the target. `needsUpdating`: it does not count, and its reviewer is asked to update it. `notCounted`: it does not count."
  incomplete_policy: "`keep`: nothing changes. `needsUpdating`: its reviewer is asked to move to the new version."
  question_change_kind: How a question differs between two versions.
  affected_kind: "A `completed` session or vote, an `incomplete` session, or an unsaved `draft`."
  blocker_kind: "An unsaved `draft`, a live `claim`, an `incomplete` session, one that `needsUpdating`, a screening `conflict`, unfinished `reconciliation`, or an open `changeRequest`."
  definition_event_kind: "What happened. `forceCompleted`: the stage was completed despite blockers."

types:
  capacity:
    description: Reviewers per study for a form.
    members:
      importedSuffices: "A study whose answers came with an imported project needs no further reviewer, whatever the target."
  create_form_request:
    description: A form and its draft definition.
  form_page:
    description: One page of forms.
  form_version_view:
    description: A published version of a form.
  form_view:
    description: A form.
    members: {draft: "The draft definition. Left out in lists, and when there is none."}
  publication_receipt:
    description: The published version.
    members: {formVersion: "The number of the version, counted from 1.", version: The form's version after this., operationId: The operation that updates the studies. Left out for the first version.}
  publish_form_request:
    description: A publication request.
    members:
      baseVersion: "The form's `version` the publisher looked at."
      policy: "Default: the `suggestedPolicy` of GetFormChanges. That is `keepCounted`, or `needsUpdating` if required questions replace others."
      outcomeList: "Publishes the published version with these outcomes, instead of the draft. The draft gets the same change, and keeps its own."
      correctedUnits: "The ids of the listed outcomes whose unit was mislabelled. Their numbers stay, and take the new label. Any other change of a unit is `outcomeUnitChanged`, because no number is converted."
  outcome_list:
    description: The review's outcomes.
    members:
      questionId: "A question of the published version that measures `listedOutcome`."
      outcomes: "The whole list, in order. Each has `outcome`. The question's other options stay. Keep a renamed outcome's id, and give a new one an id that no version had."
  question:
    description: |
      One question. Its kind decides what an answer is: text, choice and date are strings, integer a number, decimal a
      string of digits, boolean true or false, multichoice a list of option ids, or true for each chosen option when it is
      split; unit an instance's name, reference a list of instances' ids, series a list of points.
    members: {toolId: "The appraisal tool that it belongs to, as an item, as the overall judgement or as their reasons.", itemCode: "An item's short name in figures and sheets, such as `D1b`. Unless all items of the tool have different ones, they are numbered by position.", guide: "The team's own tips and terms for an item. They replace those of the shipped item, also if they are empty.", tool: "The description of that tool. Exactly one question of each `toolId` has it.", target: "For a reference, the target unit question.", shared: "Share the answer with another form's question of the same id, kind and option ids even if the labels differ. Read at the question's first publication only."}
  question_option:
    description: The selectable options.
    members:
      outcome: "Makes the option one of the review's outcomes. Read only where the question measures `listedOutcome`."
      rating: "What it means. Read only where the question measures `biasDomain` or `biasOverall`. Without it, the label must name a risk of bias."
  option_rating:
    description: "What an option of an appraisal item means."
    members:
      countsAs: "Its symbol in the figures. For an overall judgement, also the risk of bias in analyses."
      points: "What it adds to the total. Absent: 0."
  appraisal_tool:
    description: "An appraisal tool of a form. Its items are the questions with its `toolId`, and their conditions select the designs that it serves."
    members:
      name: "Its name in tables, figures and the methods."
      rates: "What it rates. Applicability gives no risk of bias to analyses."
      citation: "The reference that the methods cite."
      doi: "Its DOI."
      edition: "Its edition, as the methods print it after its name, such as \"2016 edition\". Needs level 8."
      cutOffs: "Turn the total of the points into an overall rating. They descend, and the last is at 0. The tool then has no overall question."
      cutOffsInPercent: "The cut-offs are percentages of the points that the study could get, without the items that do not apply."
  reading_guide:
    description: "Help with reading a paper for one appraisal item. Changing it asks nobody for an answer."
    members:
      tips: "Short advice on where and how to read."
      terms: "Words and phrases by which the console finds passages in the PDF. `*` stands for any letters within a word."
  appraisal_cut_off:
    description: "The overall rating of the totals from `atLeast` up to the cut-off before it."
    members:
      atLeast: "The lowest total."
      label: "The rating, such as \"Good\"."
      countsAs: "The risk of bias that it gives to analyses."
  listed_outcome:
    description: "One of the review's outcomes. Its name is the label of its option."
    members:
      type: "How papers usually report it. A reviewer may choose another format."
      unit: "Its unit or scale."
      direction: "Which values are better."
      times: "Its usual time points."
      subgroups: "The subgroups by which the review analyses it. The console offers them to reviewers."
      event: "What its counts, rates and hazards are of. For those it replaces `direction`."
      rank: "Its importance in the review."
  outcome_event:
    description: "What a count, a rate or a hazard is of. Overall survival counts deaths, which are unwanted."
    members:
      name: "The event, such as \"death\". Sentences use it."
      is: "If it is unwanted, a ratio below 1 favours the intervention."
  question_parent:
    description: When a question is asked.
  edit_form_request:
    description: "A new draft."
    members:
      baseVersion: "The form's `version` that the editor loaded."
      dryRun: "Validate only."
  form_changes:
    description: "The differences between two definitions."
    members:
      from: "The earlier version; null when there is none."
      to: "The later version; null for the draft."
      suggestedPolicy: "The policy that a publication of these changes gets by default. Absent without an earlier version."
      reordered: "Whether questions that both have are in another order."
  question_change:
    description: "One question that differs."
    members:
      kind: "How it differs."
      members: "The members that changed."
      before: "The earlier question."
      after: "The later question."
  affected_work:
    description: Work on an earlier version.
    members: {kind: Its state., reviewerId: Its author., onVersion: The version of the form or profile.}
  impact_item:
    description: One session and its draft, or the votes on one study.
    members: {work: What was on an earlier version.}
  impact_page:
    description: A page of an impact manifest.
  publication_policy:
    description: "How work on earlier versions counts."
    members:
      completed: "For completed sessions, or votes, on earlier versions."
      incomplete: "For incomplete sessions on earlier versions. Default: `keep`."
      overridesEarlier: "Replaces the policies of earlier publications. Otherwise the strictest applies."
      askAdditions: "Forms only, with `keepCounted`. The reviewers of completed sessions are asked for what this version adds. Default: true if it adds a question, an outcome or a subgroup. A revision keeps the earlier choice."
      recheck: "Profiles only, with `keepCounted`. These decisions must be made again, and the others stay."
  version_policy:
    description: "The policy of one publication."
    members:
      seq: "The published version."
      completed: "For completed sessions, or votes, on earlier versions."
      incomplete: "For incomplete sessions on earlier versions. Default: `keep`."
      overridesEarlier: "Replaces the policies of earlier publications. Otherwise the strictest applies."
      askAdditions: "Forms only, with `keepCounted`. The reviewers of completed sessions are asked for what this version adds."
      excused: "The members who are not asked, because they could not extract when the policy was set."
      recheck: "Profiles: the decisions that must be made again."
  recheck:
    description: "The screening decisions that changed criteria put in doubt."
    members:
      decision: "The inclusions, or the exclusions."
      reason: "The id of an exclusion reason. Only the exclusions with this reason are checked again."
  recheck_count:
    description: "What a recheck would do."
    members:
      recheck: "As in a policy."
      studies: "The decided studies that it would reopen."
  option_mapping:
    description: "A replacement for a removed option."
    members:
      from: "The removed option."
      to: "An option of the new version."
  shared_question:
    description: "A question with one answer per reviewer and study across forms."
    members:
      formId: "Another form that has it."
  impact:
    description: "Work on earlier versions."
    members:
      completed: "Completed sessions, or votes."
      incomplete: "Sessions that are saved but not completed."
      drafts: "Drafts with content."
  blocker:
    description: "Unfinished work."
    members:
      kind: "What it is."
  rename_request:
    description: "The new name."
    members: {baseName: "The name that the caller saw. `StaleBase` if it has changed."}
  team_size_request:
    description: "Who reviews each study."
    members:
      stages: "The stages to change; at least one."
      reviewers: "How many people vote on each study, or extract it."
      consensus: "They may settle their own differences. Otherwise a third person does."
      checking: "For forms: whether final answers need a check by somebody who did not extract the study. Left out: unchanged."
  revise_policy_request:
    description: "A new policy for one publication."
    members:
      publishedVersion: "The version whose policy is replaced."
      baseGeneration: "The `policyGeneration` that the administrator looked at."
  profile_publication_receipt:
    description: "The published version of a profile."
    members:
      operationId: "The operation that updates the outcomes. Left out for the first version."
  release_fence_request:
    description: "Which fence, and why."
    members:
      scopeId: "The form, profile or stage."
      reason: "For the audit trail."
  fence_list:
    description: "The fences of a project."
  fence_view:
    description: "A fence."
    members:
      scopeId: "The form, profile or stage."
      kind: "The kind of its operation."
      operationId: "The operation that will release it."
      expiresAt: "After this time the daemon removes it."
  definition_event_page:
    description: "One page of events."
  definition_event_view:
    description: "One entry of the audit trail."
    members:
      previewDigest: "The preview whose counts the publisher confirmed."
      impact: "Those counts, which still held when the fence was raised."
      kind: "What happened."
      scopeId: "The form, profile or stage."
      actorId: "Who did it. Left out for the daemon."
      operationId: "The related operation."
      seq: "The version of the form, profile or settings."
      reason: "As its actor gave it."
