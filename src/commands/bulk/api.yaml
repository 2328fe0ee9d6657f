tags:
  Bulk updates: Changing many studies from a spreadsheet, all or nothing. See docs/api/workflow.md#bulk-updates.

operations:
  CreateBulkUpdate:
    tag: Bulk updates
    summary: Update studies from a spreadsheet
    audit: Began a bulk update
    description: |
      The body is a CSV, TSV or XLSX file of at most 50 MiB with a `studyId` column. Other columns are named after a study's
      fields; `stageId`, `reviewerId`, `decision` and `reason` record a decision in an external stage. An empty cell leaves its
      field alone, and `<clear>` unsets it. An unreadable file is `ValidationFailed`. Otherwise an operation starts: poll
      `Location`, or send `Prefer: wait=30`. One invalid row or busy study ends it as `refused` with no study changed;
      `result.bulkUpdate` says why.

      Several rows for one study apply in order. Two studies can swap identifiers in one file, and can share one only if their
      titles differ. Values that a spreadsheet has damaged, such as `1.23E+15`, are invalid. The update is rolled back if the
      requester loses the role, or if it has not committed within `bulk-ceiling-minutes` of its first lock.
    request: "studyId,customId\n3c4d5e6f-7081-8293-a4b5-c6d7e8f90011,0042\n"
    response: &begun {id: 5b6c7d8e-9f00-8112-a3b4-c5d6e7f80910, kind: bulkUpdate, status: running, phase: planning, progress: {done: 0, total: 1}, requestedBy: 9b2f4c1e-7a3d-4a64-8f0c-2d1c4e5f6a7b, requestedAt: "2026-03-01T09:40:00.000Z", finishedAt: null, dryRun: false, skipRefused: false, source: null, counts: {rows: 1, added: 0, matched: 0, refused: 0, removed: 0, stayed: 0}, undoes: null, undoneBy: null, refusal: null}
  ListBulkUpdateRows:
    tag: Bulk updates
    summary: Read the row report
    description: |
      One item per study and per refused row, ordered by result and then by row. It is the same for a dry run, and is deleted
      30 days after the update ends.
    response: {items: [{row: 2, studyId: 3c4d5e6f-7081-8293-a4b5-c6d7e8f90011, result: changed, changes: [{field: customId, old: null, new: "0042"}]}], next: null}
  ListStudyBulkUpdates:
    tag: Bulk updates
    summary: List the bulk updates that changed a study
    description: |
      Newest first. A page can be short and still have a `next`. Once its row report is deleted, an update is listed if
      it is among the study's latest 100 and was made by a release after 0.4.0.
    response: {items: [{operationId: 5b6c7d8e-9f00-8112-a3b4-c5d6e7f80910, actorId: 9b2f4c1e-7a3d-4a64-8f0c-2d1c4e5f6a7b, at: "2026-03-01T09:40:00.000Z", fields: [customId]}], next: null}
  UndoBulkUpdate:
    tag: Bulk updates
    summary: Undo a bulk update
    audit: Began undoing a bulk update
    description: |
      Starts a bulk update that restores the old values. It is refused whole, listing the studies as `changedSince`, if
      their fields or external decisions have changed. Reviewers' saved work does not prevent it.
    response: *begun
  ReleaseBulkUpdate:
    tag: Bulk updates
    summary: Release a quarantine
    description: Lets a quarantined update unlock its studies as they are. The caller, time and reason stay on the operation.
    request: {reason: A maintenance script wrote to the database.}
    response: {commandId: 0a1b2c3d-4e5f-4a6b-8c7d-9e0f1a2b3c4d, stamp: "117203451199488002", id: 5b6c7d8e-9f00-8112-a3b4-c5d6e7f80910, version: 14}

queries:
  only: Only rows with this result.

members:
  bulkUpdate: The summary of a bulk update.
  bulkUpdateLock: Present while a bulk update has locked the study. Its fields may still be rolled back.
  externalDecisions: Screening decisions made in another tool. Shown only to those who may see other reviewers' work.
  hasExternalData: A bulk update has committed decisions for this stage.

enums:
  stage_source: An `external` stage holds decisions made in another tool, and reviewers cannot work in it. The default is `canonical`.
  bulk_result: What the update does, or would do, with a row.
  bulk_stop: Why a bulk update did not commit.

types:
  bulk_lock:
    description: An operation's exclusive hold on a study.
    members: {operationId: The operation., since: When it started.}
  external_decision:
    description: A screening decision made in another tool.
    members: {stageId: The external stage., decision: The verdict., reason: "The reason, as free text.", unsure: "A Maybe, which counts as an Include.", notes: The reviewer's notes.}
  bulk_release_request:
    description: The release of a quarantine.
    members: {reason: For the audit record.}
  bulk_problem:
    description: Why a row prevents its bulk update.
    members:
      row: The row number, as a spreadsheet shows it.
      code: The cause.
      message: The cause in a sentence.
      advice: What a program can do about it.
      sheet: The sheet of the row, if it is not the first. The message then names both.
      stageId: The stage in which a reviewer has claimed the study.
      claimedUntil: When that claim expires unless it is renewed.
      lockedBy: The operation that has locked the study.
      candidateIds: Up to five studies that an ambiguous row may mean.
      heldBy: The study that holds the identifier, or gets it in an earlier row.
  decision_count:
    description: One reviewer's screening decisions.
    members: {reviewerId: The member., includes: Decisions to include., excludes: Decisions to exclude., maybes: The Maybes among the includes.}
  load_omission:
    description: One kind of content in a loaded file that is left out or shortened.
    members: {what: "What happens to it, and why.", count: How often it occurs., firstRow: The row or line where it first occurs.}
  weak_match:
    description: A loaded row that gives only an author and year, or only a short title. If its own study is missing, it has found a namesake.
    members: {row: The row number., citedAs: What the row calls its study., studyId: The study that gets the row's work., title: The start of that study's title.}
  bulk_report:
    description: The summary of a bulk update.
    members:
      fileSha256: The digest of the uploaded file.
      fileBytes: Its size.
      ignoredColumns: Columns that were not read.
      reviewers: The decisions in the file's valid rows, new or not, for the first 500 reviewers.
      overwrittenCorrections: Studies in which the file replaces a value that was corrected or filled in after the import. An old export does that.
      labels: Labels in the file, which become tags at the cutover.
      omissions: What is left out or shortened, besides `ignoredColumns` and `notesWithoutDecision`.
      weaklyMatched: Rows that would also fit a namesake of their study. Check them before the cutover.
      weakMatches: The first 500 of them. `pick` confirms a row or leaves it out, and it is then no longer listed.
      notesWithoutDecision: Notes that were not loaded, because their author has no decision in that row.
      planDigest: A digest of the planned results.
      changed: Studies that the plan changes.
      unchanged: Studies that already have the file's values.
      refused: Invalid rows.
      busy: Rows whose study is claimed, or locked by another operation.
      quarantined: Studies that the rollback could not restore.
      locked: Studies that are locked now.
      applied: Studies that were written, including those restored later.
      restored: Studies that were rolled back.
      mostExternalValues: The most external answers and ids on one study. Pages of the row report shrink as it grows.
      lastAppliedRow: Changes up to this row were applied.
      firstRestoredRow: Applied changes from this row on were rolled back.
      refusals: The first 50 refused or quarantined rows.
      busyStudies: The first 50 busy studies.
      reason: Why it did not commit.
      message: The same in a sentence, with advice.
      deadline: It rolls back unless it has committed by then.
      retainedUntil: When the row report is deleted and undo stops being possible.
      expired: The row report was deleted.
      releasedBy: Who released the quarantine.
      releasedAt: When they did.
      releaseReason: Why they did.
  field_change_view:
    description: One value that changes.
    members: {field: "A field of the study, `decision`, `externalId` or `question:ID`.", stageId: The stage of a decision., old: The value before., new: The value after., overwritesCorrection: The old value was corrected or filled in after the import.}
  bulk_row_view:
    description: The plan for one study, or a refused row.
    members: {row: The first row that names the study., result: What happens to it., changes: The values that differ., problem: Why it prevents the update.}
  bulk_row_page:
    description: One page of a row report.
  study_bulk_update:
    description: A committed bulk update of one study.
    members: {operationId: The update., actorId: Who requested it., at: When it ended., undoes: The update that it undid., fields: "The study's fields that it changed, while its row report exists."}
  study_bulk_update_page:
    description: One page of a study's bulk updates.
