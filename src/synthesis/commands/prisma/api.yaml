queries:
  report: A frozen report to read instead of the current flow.

operations:
  GetFlow:
    tag: Reports
    summary: Get the PRISMA flow
    description: |
      Counted from one snapshot of the project. Unfinished work has counts of its own, so the numbers always add up.

      This is a long read. With `asOf`, a future time is `Malformed`, and one that cannot be sealed is `StoreUnavailable`.
    query: {diagram: Also return the SVG of the same count as `diagram`.}
    response: {report: null, flow: {complete: true, profiles: [], counts: [{key: database_results, label: Databases, n: 1194, unlisted: 18, parts: [{label: MEDLINE, n: 1194}]}], studiesDigest: e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855}}
  GetFlowSvg:
    tag: Reports
    summary: Get the PRISMA flow diagram
    description: |
      A self-contained SVG. The columns for previous studies and other methods appear when they have records.
    response: '<svg xmlns="http://www.w3.org/2000/svg"></svg>'
  GetFlowCsv:
    tag: Reports
    summary: Get the PRISMA flow as a table
    description: |
      The columns and row keys of the PRISMA2020 R package, followed by any non-zero counts that its template lacks.
      A number that was neither counted nor entered is `NA`.
      Labels lose their commas and semicolons, which that package reads as separators.
    response: "data,node,box,description,boxtext,tooltips,url,n\r\nrecords_screened,node9,box4,Records screened,Records screened,Records screened,NA,1175\r\n"
  ListFlowStudies:
    tag: Reports
    summary: List the studies behind a count
    description: |
      In id order, with their current titles. The first page counts the project, and later pages continue that count. After an hour, or on another daemon, they continue in a new count.
    query: {count: The count's key. The default is `new_reports`., part: Only the source or reason with this label.}
    response: {items: [{studyId: 8c1d2e3f-4a5b-8c6d-9e7f-8091a2b3c4d5, title: Aspirin and early recurrence, records: 1}], next: null}
  FreezeFlow:
    tag: Reports
    summary: Freeze the PRISMA flow
    audit: Froze a PRISMA report
    description: |
      Stores the counts and their studies as an immutable report. It includes every command acknowledged before this request.
    request: {name: First submission}
    response: {commandId: 2c3d4e5f-6071-4283-94a5-b6c7d8e9f001, stamp: "117203451199488004", id: 4b7d1c80-5e2f-8c3a-b6d9-0f1e2d3c4b5a, version: 1}
  ListFlowReports:
    tag: Reports
    summary: List frozen reports
    description: |
      Newest first.
    response: {items: [], next: null}

members:
  diagram: The SVG of this flow, if it was requested.

types:
  flow_view:
    description: The current flow or a frozen one.
    members: {flow: The numbers., report: Null for the current flow.}
  flow:
    description: A PRISMA 2020 flow.
    members:
      complete: No record awaits a decision, no import is running, the numbers entered as steps fit the counted ones, and each included study has an included main report.
      warnings: Entered numbers that cannot be right, files that are counted twice, records that an undo kept, undos that were stopped, links that need attention, and changes to the previous version. Absent if there are none.
      profiles: The profiles that a study must pass, in order.
      counts: Every count, including those that are zero. A flow without a previous version may lack `dropped_studies` and `dropped_reports`. Only an imported review with such studies has `awaiting_classification` and `ongoing_studies`.
      previousReportId: The frozen report that this flow updates.
      asOf: The earlier time that the flow shows.
      studiesDigest: SHA-256 of the lists of studies behind the counts.
  flow_count:
    description: One number of the flow.
    members: {key: Its stable name., label: Its text in the diagram., n: The number., unlisted: How many of them belong to no known study., unknown: "Neither counted nor entered, so `n` is no number to report.", parts: "By source or reason; largest first. Beyond 200, the rest are Other."}
  flow_part:
    description: The share of one source or reason.
    members: {label: The source or reason., n: The number.}
  flow_report_view:
    description: A frozen report.
    members: {id: Its id., name: Its name., frozenAt: When it was frozen., frozenBy: Who froze it., digest: SHA-256 of the bytes of its `flow` member.}
  flow_report_page:
    description: A page of frozen reports.
  flow_study:
    description: A study behind a count.
    members: {records: How many of its records the count includes., label: Its first author and year. Only for `dropped_studies`.}
  flow_study_page:
    description: A page of the studies behind a count.
  freeze_request:
    description: A report to freeze.
    members: {name: A name for it.}
