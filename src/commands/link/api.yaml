operations:
  LinkReport:
    tag: Studies
    summary: Link a report to its study's main report
    audit: Linked a report
    description: |
      The report is still screened, but leaves the forms: the study is extracted on its main report. Reports that are linked
      to this one move with it. To change a study's main report, link the present one to its successor.
      A report that was extracted in a completed stage cannot be linked.

      A link moves no answers, so it is `Refused` if the study would lose its only final answers on a form. The refusal has
      `reversible` if the opposite link keeps them all.
    request: {mainReportId: 52a1a2a8-0d7c-8b1c-8c5e-1f0a9d3b6e70}
    response: &receipt {commandId: 2c3d4e5f-6071-4283-94a5-b6c7d8e9f001, stamp: "117203451199488004", id: 4b7d1c80-5e2f-8c3a-b6d9-0f1e2d3c4b5a, version: 2}
  UnlinkReport:
    tag: Studies
    summary: Unlink a report
    audit: Unlinked a report
    description: It is a study of its own again, with any answers that it had. Refused unless `mainReportId` is its main report.
    request: {mainReportId: 52a1a2a8-0d7c-8b1c-8c5e-1f0a9d3b6e70}
    response: *receipt
  ListStudyReports:
    tag: Studies
    summary: List the reports of a study
    description: The main report comes first. Any of the reports gives the same list, and a record without links lists only itself.
    response: {items: [{id: 52a1a2a8-0d7c-8b1c-8c5e-1f0a9d3b6e70, title: Aspirin and early recurrence, year: 2019, mainReportId: null}]}
  ListLinkSuggestions:
    tag: Studies
    summary: Suggest reports to link
    description: Records that name the same trial registration number, unless all are linked or all are excluded. One that names more than four is taken for a review. It reads the whole project.
    response: {items: [], total: 0}
  ListLinkOffers:
    tag: Studies
    summary: Suggest reports to link before extraction
    description: |
      As ListLinkSuggestions, but only among the reports that have reached a stage with a form, and for every member.
      It reads at most the newest 2,000 records that any screening included; of all records, if a form requires no inclusion.
    response: {items: [], total: 0}
  DismissLinkSuggestion:
    tag: Studies
    summary: Dismiss a suggested link, or undo that
    audit: Dismissed or restored a suggested link
    description: The suggestion returns, under a new id, when the records that name its registration change.
    request: {suggestionId: 4b7d1c80-5e2f-8c3a-b6d9-0f1e2d3c4b5a, dismissed: true}
    response: *receipt

types:
  link_dismissal_request:
    description: A decision on a suggested link.
    members: {suggestionId: The suggestion's id., dismissed: False restores it.}
  report_link_request:
    description: A link between two reports.
    members:
      mainReportId: The study's main report.
      keepFinalAnswers: "Default: true. `false` links although the study loses its only final answers, and the checks then have `linkedGold`. No effect on UnlinkReport."
  study_report:
    description: One report of a study.
    members:
      id: Its study id.
      title: Its title.
      year: Its year.
      mainReportId: The report that it is linked to.
      shouldBeMain: It has passed screening and the main report has not, so nobody extracts the study. For administrators and reconcilers.
  study_report_list:
    description: The reports of one study.
    members: {items: The main report and those linked to it.}
  link_suggestion:
    description: Records that may report one study.
    members: {id: It changes with the reports., registration: The number that they share., reports: Oldest first; at most 31.}
  link_suggestion_list:
    description: Suggested links.
    members: {items: The first 200 by registration number., total: How many there are., dismissed: The first 200 dismissed ones. They are not in the total., partial: ListLinkOffers reached its limit of records.}
