tags:
  Reconciliation: Tasks, the blinded comparison, gold and queries.

capabilities:
  resolveQueries: "Needs the role `admin`, `reconciler` or `queryReviewer`."

parameters:
  concern: The query's id.

queries:
  gold: Export the current gold of each study instead of the reviewers' answers.
  goldId: An earlier snapshot. The default is the current one.
  orRetraction: If the gold is retracted, return the retraction, whose `previousId` leads to the earlier snapshots.
  queryState: Only queries in this state. The default is `open`.

operations:
  ListTasks:
    tag: Reconciliation
    summary: List a form's open tasks
    description: |
      In the order in which NextTask offers them. Tasks of studies that have left the form's stages are not listed, so a page can be short.
    response: {items: [{studyId: 1e1a9c30-4b2d-8f6e-a1c3-5d7f9b0e2a4c, formId: 2e1a9c30-4b2d-8f6e-a1c3-5d7f9b0e2a4c, state: open, generation: 1, claim: {editorId: 3e1a9c30-4b2d-8f6e-a1c3-5d7f9b0e2a4c, leaseExpiresAt: "2026-03-01T09:15:00.000Z"}, goldId: null, versionId: null, openQueries: 0, reviewRequested: false}], next: null}
  ListOwnTasks:
    tag: Reconciliation
    summary: List my tasks
    description: |
      Unfinished tasks that are assigned to the caller or claimed by them.
    response: {items: [{studyId: 1e1a9c30-4b2d-8f6e-a1c3-5d7f9b0e2a4c, formId: 2e1a9c30-4b2d-8f6e-a1c3-5d7f9b0e2a4c, state: open, generation: 1, claim: {editorId: 3e1a9c30-4b2d-8f6e-a1c3-5d7f9b0e2a4c, leaseExpiresAt: "2026-03-01T09:15:00.000Z"}, goldId: null, versionId: null, openQueries: 0, reviewRequested: false}], next: null}
  NextTask:
    tag: Reconciliation
    summary: Start the next task
    description: |
      As StartTask, on the caller's own open task or else a free one. Skips tasks that await a review.
    query: {resume: The `resume` of the previous response.}
    response: {commandId: 2c3d4e5f-6071-4283-94a5-b6c7d8e9f001, stamp: "117203451199488004", task: {studyId: 1e1a9c30-4b2d-8f6e-a1c3-5d7f9b0e2a4c, formId: 2e1a9c30-4b2d-8f6e-a1c3-5d7f9b0e2a4c, state: open, generation: 1, claim: {editorId: 3e1a9c30-4b2d-8f6e-a1c3-5d7f9b0e2a4c, leaseExpiresAt: "2026-03-01T09:15:00.000Z"}, goldId: null, versionId: null, openQueries: 0, reviewRequested: false}}
  StartTask:
    tag: Reconciliation
    summary: Take or renew a task's editor claim
    description: |
      A new claim pins the current candidates and raises the generation. The lease lasts 15 minutes.
    request: {}
    response: {commandId: 2c3d4e5f-6071-4283-94a5-b6c7d8e9f001, stamp: "117203451199488004", task: {studyId: 1e1a9c30-4b2d-8f6e-a1c3-5d7f9b0e2a4c, formId: 2e1a9c30-4b2d-8f6e-a1c3-5d7f9b0e2a4c, state: open, generation: 1, claim: {editorId: 3e1a9c30-4b2d-8f6e-a1c3-5d7f9b0e2a4c, leaseExpiresAt: "2026-03-01T09:15:00.000Z"}, goldId: null, versionId: null, openQueries: 0, reviewRequested: false}}
  ReleaseTask:
    tag: Reconciliation
    summary: Release a task
    description: |
      Ends the claim and the assignment. Saved work and drafts stay. For the holder or an administrator.
    request: {generation: 1}
    response: {commandId: 2c3d4e5f-6071-4283-94a5-b6c7d8e9f001, stamp: "117203451199488004", task: {studyId: 1e1a9c30-4b2d-8f6e-a1c3-5d7f9b0e2a4c, formId: 2e1a9c30-4b2d-8f6e-a1c3-5d7f9b0e2a4c, state: open, generation: 2, goldId: null, versionId: null, openQueries: 0, reviewRequested: false}}
  AssignTask:
    tag: Reconciliation
    summary: Assign a task
    audit: Assigned a comparison
    description: |
      The assignment expires, after one warning, unless the assignee autosaves or saves.

      It also ends when the assignee loses their role. Their saved resolution stays.
    request: {assigneeId: 3e1a9c30-4b2d-8f6e-a1c3-5d7f9b0e2a4c}
    response: {commandId: 2c3d4e5f-6071-4283-94a5-b6c7d8e9f001, stamp: "117203451199488004", task: {studyId: 1e1a9c30-4b2d-8f6e-a1c3-5d7f9b0e2a4c, formId: 2e1a9c30-4b2d-8f6e-a1c3-5d7f9b0e2a4c, state: open, generation: 1, assignment: {assigneeId: 3e1a9c30-4b2d-8f6e-a1c3-5d7f9b0e2a4c, expiresAt: "2026-03-08T09:00:00.000Z"}, goldId: null, versionId: null, openQueries: 0, reviewRequested: false}}
  GetComparison:
    tag: Reconciliation
    summary: Compare a task's candidates
    description: |
      The editor sees the pinned candidates, others the current ones. Applies the pairs of the caller's draft, or else of the last Save.

      Pairs follow renamed instances, and invalid ones are dropped. A choice made before release 0.4.0 also counts as `changed`
      if it matches no candidate and a reviewer has saved more than once.

      Candidates are ordered by a hash of their answers. Instances line up by name, ignoring case and outer spaces, and listed
      outcomes by their option. Several of one name are matched by their time, by what they refer to, and then by their common
      answers.

      Arms also line up if each is its reviewer's only marked control, unless another arm has one of their names or the task's
      gold was made without this rule. A renamed arm stays with those that it was finalised with, unless its control mark
      changed too or it took another arm's name.
    response: {task: {studyId: 1e1a9c30-4b2d-8f6e-a1c3-5d7f9b0e2a4c, formId: 2e1a9c30-4b2d-8f6e-a1c3-5d7f9b0e2a4c, state: open, generation: 1, claim: {editorId: 3e1a9c30-4b2d-8f6e-a1c3-5d7f9b0e2a4c, leaseExpiresAt: "2026-03-01T09:15:00.000Z"}, goldId: null, versionId: null, openQueries: 0, reviewRequested: false}, inputEtag: 6e1a9c30-4b2d-8f6e-a1c3-5d7f9b0e2a4c, inputsChanged: false, formVersion: 1, candidates: 2, rows: [{question: participants, agreed: false, values: [{candidate: A, value: 120}, {candidate: B, value: 102}]}], draftEtag: 0}
  PutReconciliationDraft:
    tag: Reconciliation
    summary: Autosave my resolution
    description: |
      Stored without validation, even after the claim is lost. Safe to repeat. A null `resolution` discards the draft, and the
      comparison continues from the last Save or Complete.
    request: {generation: 1, draftEtag: 0, baseVersion: null, resolution: {answers: [{question: participants, value: 120, baseRevision: null}]}}
    response: {draftEtag: 1, claimHeld: true}
  SaveReconciliation:
    tag: Reconciliation
    summary: Save a resolution
    description: |
      Appends a version and empties the caller's draft. Differences may remain.
    request: {generation: 1, inputEtag: 6e1a9c30-4b2d-8f6e-a1c3-5d7f9b0e2a4c, baseGold: null, baseVersion: null, resolution: {answers: [{question: participants, value: 120, baseRevision: null}]}}
    response: {commandId: 2c3d4e5f-6071-4283-94a5-b6c7d8e9f001, stamp: "117203451199488004", task: {studyId: 1e1a9c30-4b2d-8f6e-a1c3-5d7f9b0e2a4c, formId: 2e1a9c30-4b2d-8f6e-a1c3-5d7f9b0e2a4c, state: open, generation: 1, claim: {editorId: 3e1a9c30-4b2d-8f6e-a1c3-5d7f9b0e2a4c, leaseExpiresAt: "2026-03-01T09:15:00.000Z"}, goldId: null, versionId: 7e1a9c30-4b2d-8f6e-a1c3-5d7f9b0e2a4c, openQueries: 0, reviewRequested: false}}
  CompleteReconciliation:
    tag: Reconciliation
    summary: Publish gold
    description: |
      Saves the resolution, validates the whole result, publishes it and ends the claim.

      It refuses an unconfirmed choice in a changed row (`choiceOutdated`), an option that the published form has removed
      (`optionRemoved`), and more events or cases than participants (`tooManyEvents`). A completed stage must be reopened first.

      While the form has `checking`, it also refuses each item that nobody has checked (`unchecked`, with the outcome as `found`).
    request: {generation: 1, inputEtag: 6e1a9c30-4b2d-8f6e-a1c3-5d7f9b0e2a4c, baseGold: null, baseVersion: null, resolution: {answers: [{question: participants, value: 120, baseRevision: null}]}}
    response: {commandId: 2c3d4e5f-6071-4283-94a5-b6c7d8e9f001, stamp: "117203451199488004", task: {studyId: 1e1a9c30-4b2d-8f6e-a1c3-5d7f9b0e2a4c, formId: 2e1a9c30-4b2d-8f6e-a1c3-5d7f9b0e2a4c, state: reconciled, generation: 2, goldId: 8e1a9c30-4b2d-8f6e-a1c3-5d7f9b0e2a4c, versionId: 7e1a9c30-4b2d-8f6e-a1c3-5d7f9b0e2a4c, openQueries: 0, reviewRequested: false}}
  ApproveUnanimous:
    tag: Reconciliation
    summary: Approve studies without differences
    audit: Finalised the extractions that agree
    description: |
      Publishes gold for open tasks that nobody works on and whose candidates all agree. A study that was
      reconciled before is published only if it has additions, with the earlier choices and under their reconciler's name. A study with more events than participants is skipped. Counts are in the operation's `result.approval`.

      A reconciler needs a form with `consensus`. Their approval skips a study that they may not reconcile yet, and does not count
      one whose votes are hidden from them.
    request: {dryRun: false}
    response: {id: 5b6c7d8e-9f00-8112-a3b4-c5d6e7f80910, kind: goldApproval, status: running, phase: sweeping, progress: {done: 0, total: 0}, requestedBy: 9b2f4c1e-7a3d-4a64-8f0c-2d1c4e5f6a7b, requestedAt: "2026-03-01T09:40:00.000Z", finishedAt: null, dryRun: false, skipRefused: false, source: null, counts: {rows: 0, added: 0, matched: 0, refused: 0, removed: 0, stayed: 0}, undoes: null, undoneBy: null, refusal: null}
  GetGold:
    tag: Reconciliation
    summary: Read a study's gold
    description: |
      For administrators, reconcilers, query reviewers, and reviewers who have completed this form on this study.
    response: {goldId: 8e1a9c30-4b2d-8f6e-a1c3-5d7f9b0e2a4c, previousId: null, formVersion: 1, publishedBy: 3e1a9c30-4b2d-8f6e-a1c3-5d7f9b0e2a4c, publishedAt: "2026-03-01T09:10:00.000Z", completedAnyway: false, outdated: false, openQueries: 0, answers: [{question: participants, value: 120, revision: 4e1a9c30-4b2d-8f6e-a1c3-5d7f9b0e2a4c, origin: reconciled}]}
  RetractGold:
    tag: Reconciliation
    summary: Retract a study's gold
    audit: Retracted final answers
    description: |
      Takes the gold out of exports, closes its queries and reopens the task. Exports as of an earlier time keep it. Bulk
      approval does not publish it again. A reconciler who reviewed the study may retract only if they may reconcile it.
    request: {baseGold: 8e1a9c30-4b2d-8f6e-a1c3-5d7f9b0e2a4c, reason: Extracted from the wrong paper.}
    response: {commandId: 2c3d4e5f-6071-4283-94a5-b6c7d8e9f001, stamp: "117203451199488004", task: {studyId: 1e1a9c30-4b2d-8f6e-a1c3-5d7f9b0e2a4c, formId: 2e1a9c30-4b2d-8f6e-a1c3-5d7f9b0e2a4c, state: open, generation: 3, goldId: null, retractionId: 9e1a9c30-4b2d-8f6e-a1c3-5d7f9b0e2a4c, versionId: null, openQueries: 0, reviewRequested: false}}
  SetFormConsensus:
    tag: Reconciliation
    summary: Let reviewers reconcile their own studies
    audit: Changed who may compare extractions
    description: |
      Takes effect at once, without a publication. Gold that was already published stays. Reconcilers may then also approve the form's tasks.
    request: {consensus: true}
    response: {commandId: 0a1b2c3d-4e5f-4a6b-8c7d-9e0f1a2b3c4d, stamp: "117203451199488002", id: 8c1f7b60-2c55-8a7f-a1d2-6a4a0e0c5b13, version: 4}
  RequestReview:
    tag: Reconciliation
    summary: Request a review
    description: |
      Admits one more reviewer beyond the form's capacity, or asks a candidate's author to look again. Replaces an earlier request,
      and returns its message as `replacedMessage`. The task's `reviewRequested` shows whether one is open.
    request: {generation: 1, candidate: B, message: Please check table 2.}
    response: {commandId: 2c3d4e5f-6071-4283-94a5-b6c7d8e9f001, stamp: "117203451199488004", task: {studyId: 1e1a9c30-4b2d-8f6e-a1c3-5d7f9b0e2a4c, formId: 2e1a9c30-4b2d-8f6e-a1c3-5d7f9b0e2a4c, state: open, generation: 1, claim: {editorId: 3e1a9c30-4b2d-8f6e-a1c3-5d7f9b0e2a4c, leaseExpiresAt: "2026-03-01T09:15:00.000Z"}, goldId: null, versionId: null, openQueries: 0, reviewRequested: true}}
  ListRequestedReviews:
    tag: Reconciliation
    summary: List the reviews requested of me
    description: |
      A request ends when the reviewer completes or withdraws, or gold is published.
    response: {items: [{studyId: 1e1a9c30-4b2d-8f6e-a1c3-5d7f9b0e2a4c, formId: 2e1a9c30-4b2d-8f6e-a1c3-5d7f9b0e2a4c, message: Please check table 2.}], next: null}
  RaiseQuery:
    tag: Reconciliation
    summary: Query a gold answer
    description: |
      For anybody who may read that gold. A superseded revision is StaleBase.
    request: {revision: 4e1a9c30-4b2d-8f6e-a1c3-5d7f9b0e2a4c, message: Table 2 says 118.}
    response: {commandId: 2c3d4e5f-6071-4283-94a5-b6c7d8e9f001, stamp: "117203451199488004", query: {id: 5e1a9c30-4b2d-8f6e-a1c3-5d7f9b0e2a4c, studyId: 1e1a9c30-4b2d-8f6e-a1c3-5d7f9b0e2a4c, target: {question: participants, value: 120, revision: 4e1a9c30-4b2d-8f6e-a1c3-5d7f9b0e2a4c, origin: reconciled}, state: open, message: Table 2 says 118., generation: 0}}
  ListQueries:
    tag: Reconciliation
    summary: List a form's queries
    description: |
      Oldest first. Those who cannot resolve queries see their own. Open queries of studies that have left the form's stages are not listed.
    response: {items: [{id: 5e1a9c30-4b2d-8f6e-a1c3-5d7f9b0e2a4c, studyId: 1e1a9c30-4b2d-8f6e-a1c3-5d7f9b0e2a4c, target: {question: participants, value: 120, revision: 4e1a9c30-4b2d-8f6e-a1c3-5d7f9b0e2a4c, origin: reconciled}, state: open, message: Table 2 says 118., generation: 0}], next: null}
  ClaimQuery:
    tag: Reconciliation
    summary: Take or renew a query's editor claim
    description: |
      The lease lasts 15 minutes.
    request: {}
    response: {commandId: 2c3d4e5f-6071-4283-94a5-b6c7d8e9f001, stamp: "117203451199488004", query: {id: 5e1a9c30-4b2d-8f6e-a1c3-5d7f9b0e2a4c, studyId: 1e1a9c30-4b2d-8f6e-a1c3-5d7f9b0e2a4c, target: {question: participants, value: 120, revision: 4e1a9c30-4b2d-8f6e-a1c3-5d7f9b0e2a4c, origin: reconciled}, state: open, message: Table 2 says 118., generation: 1}}
  ResolveQuery:
    tag: Reconciliation
    summary: Resolve a query
    description: |
      Accepting it reopens the task, so that a reconciler can publish a correction.
    request: {generation: 1, accept: true, reply: Agreed.}
    response: {commandId: 2c3d4e5f-6071-4283-94a5-b6c7d8e9f001, stamp: "117203451199488004", query: {id: 5e1a9c30-4b2d-8f6e-a1c3-5d7f9b0e2a4c, studyId: 1e1a9c30-4b2d-8f6e-a1c3-5d7f9b0e2a4c, target: {question: participants, value: 120, revision: 4e1a9c30-4b2d-8f6e-a1c3-5d7f9b0e2a4c, origin: reconciled}, state: accepted, message: Table 2 says 118., generation: 1}}

members:
  approval: What a bulk approval did; in a dry run, what it would do.
  checking: Final answers need a check by somebody who did not extract the study.
  assigneeId: The reconciler for whom the task is reserved.
  candidate: A candidate's label in the comparison, such as `A`.
  consensus: An administrator or reconciler who extracted a study may reconcile it, once all its sessions are completed.
  goldId: The gold snapshot.
  inputEtag: Identifies the candidates that the comparison shows.
  openQueries: The number of open queries.
  origin: How a gold answer came about.
  resolution: All of the reconciler's decisions so far.

enums:
  task_state: "`waiting`: too few qualifying sessions. `open`: needs a reconciler. `reconciled`: gold is up to date."
  gold_origin: "`singleReviewer`: the only candidate's value. `unanimous`: every candidate's value. `reconciled`: the reconciler's choice."
  gold_state: "`current`: no work is due. `outdated`: a comparison is due, because its candidates have changed or it has an option that was since mapped. `queried`: a query is open, or was accepted and awaits a correction. Analyses use gold in each state."
  query_state: "`accepted` and `rejected` are set by ResolveQuery. `addressed`: newer gold changed or removed the value."

types:
  editor_claim:
    description: The exclusive right to edit.
    members:
      editorId: "Who holds it."
      leaseExpiresAt: "After this, somebody else may take it."
  assignment:
    description: Reserves a task.
    members:
      expiresAt: "Left out once it is started."
      warnAt: "When the assignee will be warned."
  instance_pair:
    description: Treats one unit instance as another.
    members:
      instance: "Its id in the comparison."
      sameAs: "The id of another candidate's instance."
      candidate: "Only for this candidate; the default is all."
  unpairing:
    description: Takes one candidate's instance out of those that it was lined up with.
    members:
      instance: "Its id in the comparison."
  retract_gold_request:
    description: Retracts gold.
    members:
      baseGold: "The task's `goldId`."
      reason: "Why. It is recorded."
      keepResolution: "The reopened task starts from its last saved resolution, instead of from nothing."
  form_consensus_request:
    description: Turns consensus on or off.
  resolution:
    description: Decisions laid over the agreed answers.
    members:
      answers: "Chosen values. Set `baseRevision` to null."
      withdrawn: "Answers to leave out, with everything below them."
      pairs: "Instances that the reviewers named differently."
      unpaired: "Instances that share a name but are not the same. They get new ids, which `pairs` may name."
      inputEtag: "Of the comparison that it was made on. If that is not the current one, its new choices count as `changed`."
      confirmed: "Choices that were made or checked on that comparison, so their rows are no longer `changed`. Needs `inputEtag`."
  approval_counts:
    description: The open tasks that a bulk approval examined.
    members:
      approved: "Published as gold."
      differing: "Need a reconciler."
      skipped: "Answered by too few reviewers, awaiting a check, being worked on, queried, locked, hidden from the requester, unreadable or in a completed stage."
  task_view:
    description: The reconciliation of one study's form.
    members:
      state: "What it needs."
      generation: "The generation of the editor claim."
      claim: "Who is editing it."
      assignment: "Whom it is reserved for."
      versionId: "The last Save or Complete."
      retractionId: "The snapshot that retracted the gold, until gold is published again."
      reviewRequested: "A requested review is outstanding."
      needsCheck: "It is `reconciled`, but the form asks for checks that its gold lacks. It is listed, and offered to those who did not extract the study."
  task_page:
    description: A page of tasks.
  requested_review_view:
    description: A review that a reconciler requested.
    members:
      message: "From the reconciler."
  requested_review_page:
    description: A page of requested reviews.
  candidate_answer:
    description: One candidate's answer.
    members:
      correctedTo: "The reviewer's later answer to this shared question, given in another form. Left out for a reference."
  previous_answer:
    description: A candidate's value when a choice was made.
    members:
      candidate: "Its current label. Left out if the reviewer is no longer a candidate."
  comparison_row:
    description: One question at one path.
    members:
      agreed: "Every candidate who was asked gave the same value."
      notAsked: "The candidates who were never asked for it, such as a leaver for a later outcome. Their blank is not compared."
      followsArm: "A result's n that the candidates copied from their arm, or left to it. It needs no choice if the final arm has an n."
      values: "Of the candidates that answered."
      agreedValue: "The more precise spelling of an agreed number, which gold takes. Left out if it is the first of `values`."
      changed: "The values changed after the resolution's choice for this row was made."
      choiceUnanimous: "Every candidate now says what was chosen for this changed row, so it needs no confirmation."
      previous: "The values that the choice of a changed row was made on, if they are known."
  candidate_name:
    description: Who wrote a candidate.
    members:
      candidate: "The candidate's label."
      name: "Its author's name."
  check_item:
    description: "What one check covers: an outcome with everything under it, the list of outcomes that the form does not list, or another question with its answers and blanks for all arms."
    members:
      question: "Its id. For an outcome, and for the list of the others, that of the unit which holds outcomes."
      outcome: "A listed outcome's option id, or another outcome's name."
      listed: "`outcome` is an option id."
      instances: "The ids of the outcome's instances. Left out if the study does not report it."
      digest: "Of its values and their arms' names, after the corrections of the draft, or else of `saved`. Notes and quotes do not count."
      checkedBy: "Who checked these same values in the current gold."
  gold_check:
    description: Somebody who did not extract the study confirmed one item.
    members:
      question: "As in the comparison's `itemsToCheck`."
      outcome: "A listed outcome's option id, or another outcome's name."
      digest: "Of the values that were confirmed."
      checkedBy: "Who confirmed them."
  comparison_view:
    description: A task's candidates. Only a caller who wrote one of them, or who checks the only one that the form needs, is told the authors.
    members:
      task: "The task."
      inputsChanged: "The candidates changed after they were pinned. Start again to see them."
      candidates: "How many there are."
      presentNames: Of the outcomes that were renamed.
      ownCandidate: "The label of the caller's own answers."
      stableOrder: "The candidates' labels, in an order that stays when their answers change, and that does not tell who they are."
      names: "Present with `ownCandidate`, and for the only candidate of a form with `checking`. An author without a name is left out."
      rows: "By path, then in the form's order. Changed rows that no candidate answers come last."
      saved: "The last saved resolution. Unless a draft continues it, it is carried over to these candidates. It then also offers the final answers to additions that none of them was asked for, even if nothing was saved yet."
      draft: "The caller's autosave. If it continues the last Save, it is carried over to these candidates."
      draftBaseVersion: "The version that the draft is based on."
      itemsToCheck: "Present while the form has `checking`."
      draftChecked: "The digests in the caller's draft."
      refusedAutosave: "The resolution of the caller's last refused autosave. It may be older than `saved`."
      refusedSave: "The resolution of the caller's last refused Save or Complete. It may be older than `saved`."
      draftEtag: "The etag of the caller's draft; 0 before the first."
  gold_answer:
    description: An accepted answer.
    members:
      queried: "It has an open query."
      correctedIn: "The snapshot whose `correctionReason` explains this value."
  gold_view:
    description: A gold snapshot.
    members:
      previousId: "The snapshot that it replaced."
      publishedBy: "Who completed or approved it."
      publishedAt: "When."
      completedAnyway: "Its candidates had already changed."
      outdated: "It was replaced, has an option that was since mapped, or the task has reopened."
      state: "As in exports. A snapshot that was replaced is `outdated`."
      withdrawn: "Every extraction behind it was withdrawn, so it is in no result or export, and has no `state`."
      consensus: "One of the study's reviewers reconciled it."
      retractionReason: "Set if this snapshot is a retraction, which has no answers."
      checks: "Those of its items that are checked."
      checkedBy: "Who checked it. Left out unless every item is checked."
      correctionReason: "The `reason` that it was published with."
      answers: "All accepted answers."
      presentNames: Of the outcomes that were renamed.
      soughtFormVersion: "A load completed one of its candidates without all that the form gained after this version. Show that too with the next additions."
  query_view:
    description: A query on a gold answer.
    members:
      target: "The revision that the raiser saw."
      state: "What became of it."
      message: "The concern."
      generation: "The generation of the editor claim."
      claim: "Who is resolving it."
      reply: "The reason for the resolution."
  query_page:
    description: A page of queries.
  editor_claim_request:
    description: Takes or renews a claim.
    members:
      generation: "Renew the claim of this generation. Leave it out for a new claim."
  release_task_request:
    description: Releases a task.
    members:
      generation: "The generation of the editor claim."
  assign_task_request:
    description: Assigns a task.
    members:
      expiresInMinutes: "The default is 7 days."
  request_review_request:
    description: Names a reviewer or a candidate.
    members:
      generation: "The generation of the editor claim."
      reviewerId: "A reviewer who has not worked on the study's form."
      message: "For the reviewer."
  reconciliation_draft_request:
    description: An autosave.
    members:
      generation: "The generation of the editor claim."
      draftEtag: "The etag of the caller's draft; 0 before the first."
      baseVersion: "The task's `versionId` as the reconciler saw it."
      checked: "The digests that the caller has confirmed so far. Complete must send them again."
  reconciliation_draft_receipt:
    description: A stored autosave.
    members:
      draftEtag: "The etag of the caller's draft; 0 before the first."
      claimHeld: "False when the caller must start the task again before saving."
  reconcile_request:
    description: A resolution with the bases that the reconciler saw.
    members:
      generation: "The generation of the editor claim."
      draftEtag: "The etag of the caller's draft; 0 before the first."
      baseVersion: "The task's `versionId` as the reconciler saw it."
      baseGold: "The task's `goldId`."
      checked: "The digests of the comparison's `itemsToCheck` that the caller has confirmed. One that matches nothing is ignored. Refused from a reviewer of the study, and with a personal token. Save keeps them in the draft."
      leaveUnchecked: "Publish although the form has `checking` and some items are unchecked."
      completeAnyway: "Publish from the pinned candidates even if they have changed."
      reason: "For Complete: why it changes gold answers or overrules all candidates. The checks then do not list those answers as `goldDiffers`."
  task_receipt:
    description: The task after the command.
    members:
      task: "Null when NextTask found none."
      replacedMessage: "The message of the open request that RequestReview has replaced, if it had one."
      resume: "NextTask examined as many tasks as it may. Send another with this value and a new key."
      draftEtag: "The etag of the caller's draft; 0 before the first."
  approve_unanimous_request:
    description: Starts a bulk approval.
    members:
      dryRun: "Count without publishing."
  raise_query_request:
    description: A new query.
    members:
      revision: "The gold answer's revision."
      message: "The concern."
  resolve_query_request:
    description: A query's resolution.
    members:
      generation: "The generation of the editor claim."
      accept: "Whether the gold answer needs a correction."
      reply: "The reason."
  query_receipt:
    description: The query after the command.
    members:
      query: "The query."
