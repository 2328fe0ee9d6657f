operations:
  GetOverview:
    tag: Progress and notices
    summary: Get the review's steps and what waits in each
    description: |
      The caller's to-do list, and the steps in order for the caller's roles. It reads stored counts and does not walk the project, so a step may be
      `partial`.

      | Kind | What waits |
      |---|---|
      | `firstImport`, `missingFiles` | The project has no studies; search files that were tried but never imported |
      | `operation` | An import or a duplicate search is running |
      | `unsearched`, `pairs` | Studies that no duplicate search has compared; queued pairs |
      | `votes`, `conflicts` | Studies that need a vote; an adjudication |
      | `fullTexts` | Studies with work left that are marked neither as retrieved nor as not retrieved |
      | `unfinished` | The caller's saved forms and requested reviews. In `todo`, also forms with only a draft or a conflict copy |
      | `additions`, `forms` | Studies that lack only what was added to the form; other studies that need a reviewer |
      | `comparisons`, `queries` | Studies to reconcile; open queries |
      | `corrections`, `outdated` | Corrections that are begun but not handed in; outdated gold |
      | `findings`, `ratings` | Findings that nobody has settled; outdated ratings of certainty |
      | `unpublished`, `external` | The stage's form or profile is not published; the stage is not adopted |
      | `changeRequests`, `unopened` | Requests to change a completed stage; studies in no batch, once the batches are finished |
      | `frozen` | Work that cannot be done, because a completed stage holds the same studies |
      | `leftForms` | A former reviewer's unfinished forms, which hold their slots |

      Work that stages share is listed once, under the earlier step. If they only overlap and have 500 studies or more, it is
      counted under both.
    query:
      complete: Count whatever would be partial, and run the checks if they are due. This may be a long read.
      review: Add the member `review`.
      uncached: Ignore findings that are cached. Without `complete`, the checks may then be partial.
    response: {complete: true, steps: [{kind: screening, stageId: 4b7d1c80-5e2f-8c3a-b6d9-0f1e2d3c4b5a, stageName: Abstracts, state: yours, done: 100, total: 120, waiting: [{kind: votes, forYou: 12, forOthers: 5}, {kind: conflicts, forYou: 3, forOthers: 0}]}], todo: [{kind: votes, step: screening, count: 12, stageId: 4b7d1c80-5e2f-8c3a-b6d9-0f1e2d3c4b5a}, {kind: conflicts, step: screening, count: 3, stageId: 4b7d1c80-5e2f-8c3a-b6d9-0f1e2d3c4b5a}]}
  ReportMissingFiles:
    tag: Imports
    summary: Report search files that could not be imported
    audit: Could not import a file
    description: |
      For files that started no operation, because they could not be read or sent. The overview lists each under
      `missingFiles` until an import has its name as `source`, or it is dismissed.
    request: {names: [embase.ris]}
    response: &stored {commandId: 0a1b2c3d-4e5f-4a6b-8c7d-9e0f1a2b3c4d, stamp: "117203451199488002", id: 5b1d2e3f-4a5b-8c6d-9e7f-0a1b2c3d4e5f, version: 1}
  DismissMissingFiles:
    tag: Imports
    summary: Stop listing search files as not imported
    audit: Dismissed a file that was not imported
    description: The overview lists such a name again only after a new dry run, refusal or report.
    request: {names: [embase.ris]}
    response: *stored

enums:
  overview_step_kind: A step of a review.
  overview_state: |
    The first that applies. `yours`: work waits for the caller. `others`: work waits. `unknown`: the step is partial.
    `later`: an earlier step may bring work. `blinded`: the caller may not know whether work waits. `optional`: the step was
    not taken, or not for every study, and need not be. Otherwise `done`.
  waiting_kind: What waits. GetOverview defines each kind.

types:
  overview:
    description: Where a review stands, for one member.
    members:
      complete: No step is partial, and the to-do list is whole.
      steps: In the order of the work.
      todo: What the caller can do now, in the same order. Nothing is listed twice.
      findingsOfWork: The kinds of findings that the to-do list does not count as `findings` now, because it or a step lists their work.
      review: Only with `review=true`.
  review_facts:
    description: What a first page shows beside the steps.
    members:
      question: The protocol's question.
      kind: The kind of that question.
      stages: One for each stage.
      imports: For administrators, the imports that succeeded and were not undone. Absent from 100 imports and dry runs on.
      skippedRecords: The unusable records that those left out.
      update: For those who may export, an update of a published version is under way.
      restoredAt: When the project was last restored from a backup.
  stage_facts:
    description: A stage's team size and decisions.
    members:
      stageId: The stage.
      reviewers: How many review each study, by the criteria or else by the form. Absent for a tie-break.
      consensus: They may settle their own differences.
      screening: Absent without criteria, while the stage is not counted, and where blinding hides it.
  todo_item:
    description: Work of one kind that the caller can do now.
    members:
      kind: What it is.
      step: The step that it belongs to.
      count: How much of it.
      stageId: The step's stage.
      studyId: For the caller's own forms, the first study. Left out while a review is requested of the caller.
      investigatorId: For `leftForms`, the former reviewer.
  overview_step:
    description: One step of a review.
    members:
      kind: A stage has a step for its profile, and two for its form.
      stageId: The stage whose studies are counted.
      stageName: Its name.
      state: Whose turn it is.
      partial: More may wait than is listed. Request `complete=true`.
      blinded: The caller may not see all that waits. In screening, `done` then counts a reviewer's own votes, and for others the studies with a vote.
      asImported: The review was imported from a file, and has had no new study and no vote since. The step was taken elsewhere, so it is `optional`.
      checking: The form asks for checks, so each of its `comparisons` includes one.
      done: Studies that are imported, decided, retrieved, extracted or reconciled; or the number of analyses.
      total: Out of how many. 0 for duplicates and checks, and while a stage is not counted.
      notRetrieved: In the step `fullTexts`, the studies that are marked as not retrieved. `total` does not count them.
      waiting: In the order in which to do it.
      missingFiles: In the import step, the files that were checked, refused or reported, and neither imported nor dismissed since.
  missing_files_request:
    description: Search files that are not imported.
    members: {names: "Their names. A file that started an operation goes by that operation's `source`."}
  waiting_work:
    description: Work of one kind.
    members:
      kind: What it is.
      forYou: What the caller could do, including studies that are skipped or that a colleague has open.
      forOthers: The rest.
      forNobody: At least so many of the rest can be done by no member. Invite somebody, give a role, or change the team size. Not counted above 200 present and former members.
