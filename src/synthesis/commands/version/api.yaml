tags:
  Versions: The review as it was submitted or published, its updates, and what has changed since.

queries:
  to: A later version to compare with. The default is the review as it is now.

operations:
  SaveVersion:
    tag: Versions
    summary: Save a version of the review
    audit: Saved a version
    description: |
      Stores the flow, the included studies, each analysis with its rows and result, the summary of findings and the manuscript.
      It includes every command acknowledged before this request, and its content never changes. It is also a frozen PRISMA report.
      No two versions have one name.

      This is a long read. A version holds at most 64 MiB besides its uploaded figures. To fit, it leaves out and names
      the manuscript's largest tables.
    request: {name: First submission}
    response: {commandId: 2c3d4e5f-6071-4283-94a5-b6c7d8e9f001, stamp: "117203451199488004", id: 4b7d1c80-5e2f-8c3a-b6d9-0f1e2d3c4b5a, version: 1}
  ListVersions:
    tag: Versions
    summary: List the versions
    description: |
      Newest first. Every frozen PRISMA report is one.
    response:
      items:
        - &version {id: 4b7d1c80-5e2f-8c3a-b6d9-0f1e2d3c4b5a, name: First submission, savedAt: "2026-03-01T09:30:00.120Z", savedBy: 0d9c8b7a-6f5e-4d4c-8b3a-2f1e0d9c8b7a, asOf: "2026-03-01T09:30:00.000Z", recomputed: false, complete: true, studyCount: 12, reportCount: 13, softwareVersion: 0.6.0, digest: e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855, bytes: 412003}
      next: null
  GetVersion:
    tag: Versions
    summary: Get a version
    description: |
      Its name, time and size, without its content.
    response: *version
  RenameVersion:
    tag: Versions
    summary: Rename a version
    audit: Renamed a version
    description: |
      Lists, comparisons and its reader's page use the new name. The saved content and its digest stay as they are.
    request: {name: Second submission, baseName: Secnod submission}
    response: {commandId: 2c3d4e5f-6071-4283-94a5-b6c7d8e9f002, stamp: "117203451199488009", id: 4b7d1c80-5e2f-8c3a-b6d9-0f1e2d3c4b5a, version: 2}
  GetVersionContent:
    tag: Versions
    summary: Get all that a version holds
    description: |
      The bytes that were saved, whose SHA-256 is the version's `digest`. For a report that was only frozen, the analyses and the
      summary of findings are computed from the data of its time, and there is no manuscript.

      A version that may reveal votes which are hidden from the caller is `Refused`, with the reason `blinded`. So are its manuscript
      and its reader's page.
    response: {name: First submission, asOf: "2026-03-01T09:30:00.000Z", softwareVersion: 0.6.0, recomputed: true, flow: {complete: true, profiles: [], counts: [], studiesDigest: e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855}, studies: [{id: 8c1d2e3f-4a5b-8c6d-9e7f-8091a2b3c4d5, label: Aronson 1948}], analyses: [], findings: []}
  ExportVersionManuscript:
    tag: Versions
    summary: Get a version's manuscript as Markdown
    description: |
      The text that was saved. Its figures are in the version's content. A report that was only frozen has none, and gives 404.
    response: "# Methods\n"
  ExportVersionManuscriptParts:
    tag: Versions
    summary: Get a version's paper and supplement
    description: |
      The saved manuscript as two documents. The supplement of a version from 0.6.0 has only the appendices.
      A report that was only frozen has no manuscript, and gives 404.
    response:
      paper:
        title: Honey for coughs
        softwareVersion: 0.7.0
        cut: { asOf: "2026-03-01T09:30:00.000Z", stamp: "116154556416000000", sealed: true }
        gapCount: 0
        sections: [{ id: funding, level: 2, title: Funding, blocks: [{ kind: paragraph, runs: [{ kind: text, text: None. }] }] }]
        references: []
        checklist: []
      supplement:
        title: "Honey for coughs: supplement"
        softwareVersion: 0.7.0
        cut: { asOf: "2026-03-01T09:30:00.000Z", stamp: "116154556416000000", sealed: true }
        gapCount: 0
        sections: [{ id: strategies, level: 1, title: "Appendix 1: Search strategies", blocks: [{ kind: verbatim, text: honey AND cough }] }]
        references: []
        checklist: []
  GetChanges:
    tag: Versions
    summary: List the changes since a version
    description: |
      The conclusions, studies, numbers, amendments and ratings that differ, and for each analysis the steps from its old result to its new one.
      This is a long read of both times.
    response: {from: *version, to: null, studiesBefore: 12, studiesAfter: 11, added: [], dropped: [{id: 8c1d2e3f-4a5b-8c6d-9e7f-8091a2b3c4d5, label: Aronson 1948, reason: Not randomised}], merged: [], retracted: [], corrections: [], amendments: [], ratings: [], analyses: [], notes: []}
  ExportChangeSteps:
    tag: Versions
    summary: Draw an analysis's steps since a version
    description: |
      A self-contained SVG with one line for each result. Each step is a `<g data-step="KIND">`.
    response: '<svg xmlns="http://www.w3.org/2000/svg"></svg>'
  GetUpdate:
    tag: Versions
    summary: Get the version that the project updates
    description: |
      It is the default of every `previous` parameter.
    response: {version: *version, startedAt: "2027-03-01T09:30:00.000Z", startedBy: 0d9c8b7a-6f5e-4d4c-8b3a-2f1e0d9c8b7a}
  StartUpdate:
    tag: Versions
    summary: Start an update
    audit: Started an update
    description: |
      Makes the version the previous one of the flow, the checks and the exports, and reopens every completed stage. It replaces
      any update that is under way. `Fenced` while a stage is being completed.
    request: {versionId: 4b7d1c80-5e2f-8c3a-b6d9-0f1e2d3c4b5a}
    response: {commandId: 2c3d4e5f-6071-4283-94a5-b6c7d8e9f001, stamp: "117203451199488004", versionId: 4b7d1c80-5e2f-8c3a-b6d9-0f1e2d3c4b5a, reopenedStageIds: []}
  StopUpdate:
    tag: Versions
    summary: Stop treating the review as an update
    audit: Stopped an update
    description: |
      The flow counts all searches together again. Stages stay as they are. A finished update needs no stop: save it as a version.
    response: {commandId: 2c3d4e5f-6071-4283-94a5-b6c7d8e9f001, stamp: "117203451199488004", versionId: null, reopenedStageIds: []}
  ListSearchedSources:
    tag: Versions
    summary: List when each source was last searched
    description: |
      One item for each source of the protocol's searches. The search date of an imported review comes first.
    response: {items: [{source: MEDLINE, sourceType: database, lastSearchedOn: "2026-01-15", lastRecordedAt: "2026-01-16T09:30:00.000Z", searchedForUpdate: false}]}
  ExportDroppedCsv:
    tag: Versions
    summary: Export the reports that are no longer included
    description: |
      Those of the previous version, with the columns of `excluded-studies.csv`. It has no rows unless the review is an update.
    response: "Study,Reason for exclusion,Reports,Authors,Year,Title,Journal,Volume,Issue,Pages,DOI,PMID\r\n"
  ExportDroppedXlsx:
    tag: Versions
    summary: Export the reports that are no longer included, as a workbook
    description: |
      The table of `dropped-studies.csv`.
    response: PK

members:
  new: Only in an update. The record was added, or the row's study was included, after the previous version.

enums:
  change_step_kind: What a step changes. Steps come in this order.
  analysis_change_status: What became of an analysis.
  interval_shift: The confidence interval now includes the value that means no effect, no longer does, or lies on its other side.

types:
  save_version_request:
    description: A version to save.
    members:
      name: 'Such as "First submission".'
      asImported: Saves the review as it was when the project was imported from its file, without any later work.
  start_update_request:
    description: An update to start.
    members: {versionId: The version to update.}
  update_receipt:
    description: An update was started or stopped.
    members: {versionId: The version that the project now updates., reopenedStageIds: The stages that were completed and are active again.}
  review_version:
    description: A version of the review.
    members:
      id: Its id, which is also that of its frozen PRISMA report.
      name: Its name.
      savedAt: When it was saved.
      savedBy: Who saved it.
      asOf: The time that it shows.
      recomputed: Only its flow was stored, so its results are computed from the data of its time.
      complete: Whether its flow was complete.
      studyCount: Its included studies.
      reportCount: Their reports.
      previousId: The version that it updated.
      softwareVersion: The release that saved it. Absent before 0.6.0.
      digest: SHA-256 of its content. Absent while blinding hides the content from the caller.
      bytes: The size of its content. Absent with the digest.
  review_version_page:
    description: A page of versions.
  review_update:
    description: The update that is under way.
    members: {version: The version that it updates. Null if there is no update., startedAt: When it was started., startedBy: Who started it.}
  searched_source:
    description: A source and its latest search.
    members:
      source: Its name.
      lastSearchedOn: The date of that search. Absent if none was given.
      lastRecordedAt: When that search was imported or entered.
      searchedForUpdate: That was after the version which the project updates.
      imported: This item stands for all the sources of an imported review, whose file gives one date for them.
  searched_sources:
    description: The sources.
    members: {items: In the order of their first searches.}
  version_study:
    description: An included report.
    members: {id: Its id., label: Its study's name in tables and plots., title: Its title., doi: Its DOI., mainReportId: Its study's main report. Absent for that itself., retracted: It was marked as retracted., expressionOfConcern: It was marked with one.}
  version_content:
    description: All that a version holds.
    members:
      name: Its name.
      asOf: The time that it shows.
      softwareVersion: The release that computed the results.
      recomputed: The results were computed for this request.
      flow: Its PRISMA flow.
      studies: The included reports, by label.
      analyses: Each analysis with its definition, rows, sources and result.
      findings: The summary of findings, without who rated it.
      syntheses: The groups of studies of each synthesis that pools nothing.
      manuscript: Its manuscript. Absent if it is recomputed.
  changed_study:
    description: A study in a list of changes.
    members:
      id: Its main report.
      label: Its name in tables and plots.
      title: Its title.
      reason: Why it left or has no row, or what became of it.
      successorId: The study that it was merged into or linked to.
      retracted: It is marked as retracted at the later time.
  number_correction:
    description: An extracted number that differs.
    members:
      studyId: Its study.
      studyLabel: The study's name.
      formId: The form that asks for it.
      result: The outcome, time and subgroup.
      arm: The arm.
      unchangedIn: The arm's other results that still have all the numbers which this result had before. They may be copies of it.
      before: The earlier number with its quotes. Absent if it was added.
      after: The later number with its quotes. Absent if it was removed.
      reason: The accepted query on it with its reply, or else the reason for withdrawing the study's final answers.
  rating_change:
    description: A row of the summary of findings whose certainty differs.
    members: {tableId: Its table., rowId: The row., comparison: The table's title., outcome: The row's outcome., before: The earlier certainty in words. Absent if the row is new., after: The later one. Absent if the row was removed., outdated: The later rating is of another result and awaits confirmation.}
  conclusion_change:
    description: A row of the summary of findings whose conclusion differs, is new or is no longer drawn.
    members:
      tableId: Its table.
      rowId: The row.
      comparison: The table's title.
      outcome: The row's outcome.
      parts: Which of `direction`, `size`, `certainty`, the results' `time`, the analysis's `restriction` and the authors' own `wording` differ, or else `statement` if only the sentences can tell. Empty unless both times have a conclusion.
      before: Absent if the row had no rating or no result.
      after: Likewise.
      beforeText: The earlier conclusion with its certainty, in words.
      afterText: The later one.
  pooled_totals:
    description: An analysis's total and subtotals.
    members:
      measureName: 'Such as "Risk ratio".'
      noEffect: The value that means no effect. Absent for a proportion or a rate.
      studyCount: The studies that have rows.
      pooled: The total. Absent if there is none.
      subgroups: The subtotals.
      text: The total in words and numbers, or without one the subtotals.
  change_step:
    description: One step from an old result to a new one.
    members:
      kind: What it changes.
      title: The same in words.
      totals: The result after it.
      studies: Those whose rows it changes.
      details: A sentence for each subgroup that moves under a total. For `definition`, and for a step that changes no row or total, also one for each method or further statistic that it changes.
  analysis_change:
    description: How an analysis changed.
    members:
      analysisId: The analysis.
      name: Its later name.
      status: What became of it.
      before: The earlier result. Absent if it was added.
      after: The later result. Absent if it was deleted.
      steps: Only those that change a row, a total or one of the `details`. The last one's result is `after`.
      shift: Of the total's interval, or without a total of the first subtotal's that has one.
      warning: The shift as a sentence.
      stepsSvg: The picture of the steps, if there are any.
  review_changes:
    description: The changes between a version and a later time.
    members:
      from: The earlier version.
      to: The later version. Null for now.
      studiesBefore: The studies that were included.
      studiesAfter: Those, less `dropped`, plus `added`.
      conclusions: Those that differ. Absent if there is none.
      unchangedConclusions: How many rows have a current rating at both times, and the same conclusion.
      conclusionsNote: Why the conclusions were not compared, or that the earlier ones were recomputed.
      added: Newly included studies.
      dropped: Studies that are no longer included, or that turned out to be another included study.
      merged: Studies that are still included under another record.
      retracted: Studies of either time that were marked as retracted since. A mark excludes nothing.
      corrections: Numbers of analysed outcomes that differ in the studies that stayed.
      amendments: The protocol's amendments in between.
      ratings: Changes of certainty. Empty if the earlier version has no summary of findings, as after an import.
      appraisals: A sentence for each appraisal tool that was added, removed or changed, and for each study of both times that is rated differently. After 200, one more counts the rest.
      analyses: Those of the later time in their order, then the deleted ones.
      syntheses: Likewise, the syntheses that pool nothing.
      notes: Sentences to show with the results.
