tags:
  Reports: The PRISMA 2020 flow, and agreement between reviewers.

queries:
  screening: The profile that screens titles and abstracts. The default is the one whose stages require no other.
  eligibility: The profile that assesses full texts. The default follows the stages' `requiresInclude`.
  previous: The previous version of the review, after which only later searches are counted. The default is the version that the project updates. The nil UUID means none.
  sourceType: The kind of source, for the PRISMA flow. The default is `database`; an `update` is not counted as a search.

operations:
  RecordExternalStep:
    tag: Reports
    summary: Record a step done outside the service
    audit: Entered a step done elsewhere
    description: |
      Records that were never imported are added to their source and to the step's count. To correct a step, send its
      replacement with `supersedes`. A second correction of the same step gets `StaleBase`.

      `additionalReports` lowers the number of studies. `previousStudies` and `previousReports` add the column of an earlier
      version. `metaAnalysisStudies` and `metaAnalysisReports` replace the counted numbers; enter them again for each update.

      The flow is not `complete` if the meta-analysis exceeds what the review includes, if studies outnumber their reports, or
      if all included reports are additional ones.
    request: {kind: duplicates, count: 212, source: Embase}
    response: &receipt {commandId: 2c3d4e5f-6071-4283-94a5-b6c7d8e9f001, stamp: "117203451199488004", id: 4b7d1c80-5e2f-8c3a-b6d9-0f1e2d3c4b5a, version: 1}
  ListExternalSteps:
    tag: Reports
    summary: List external steps
    description: |
      Oldest first, including those that were corrected.
    response: {items: [], next: null}
  GetImportSource:
    tag: Reports
    summary: Get an import's source
    description: |
      The type and name under which the PRISMA flow counts its records.
    response: {sourceType: database, source: Embase, version: 0}
  SetImportSource:
    tag: Reports
    summary: Set an import's source
    audit: Changed an import’s source
    description: |
      Changes the PRISMA flow only. The name stays unless `source` is given.
    request: {sourceType: register, source: ClinicalTrials.gov, baseVersion: 0}
    response: *receipt
  SetRetrieval:
    tag: Reports
    summary: Set a full text's retrieval status
    description: |
      For reviewers and administrators. The change is added to the study's lifecycle.
    request: {status: notRetrieved, reason: No reply from the authors}
    response: *receipt
  GetProfileAgreement:
    tag: Reports
    summary: Get the agreement in screening
    description: |
      Uses each study's votes as they were when it first had enough. Later corrections, tie-breaks and adjudications do not count.
      A vote that its author withdrew counts as if it stood, unless the withdrawal `cancels` it.
    response: {items: 0, unanimous: 0, percentAgreement: null, fleissKappa: null, pairs: []}
  GetFormAgreement:
    tag: Reports
    summary: Get the agreement per question
    description: |
      Uses each study's completed answers as they were when it first reached the form's target. Reconciliation does not change it.
    response: {questions: [{question: blinding, label: Blinding, items: 0, unanimous: 0, percentAgreement: null, fleissKappa: null, pairs: []}]}

members:
  cancels: "Of a withdrawal: the vote cannot have shown its author a conflict, so it is no rating, and she can still vote independently."
  staysRated: "Of a withdrawal: the agreement treats the vote as if it stood, because the study had enough votes, or its author could see a colleague's vote or message. Until an upgrade is activated it is always true, and the vote counts only if she votes again."
  retrieval: The full text's retrieval status, if one was recorded.
  sourceType: The kind of source.
  supersedes: The step that this one corrects.

enums:
  source_type: Where records came from. An `update` is a file that only completes existing studies.
  retrieval_status: Whether a full text has been obtained.
  external_step_kind: What an external step counts. See `docs/guide/manuscript.md#the-prisma-diagram`.

types:
  external_step_request:
    description: A step done outside the service.
    members: {kind: What it counts., count: How many; 0 withdraws the superseded step., source: The source's name., reason: Shown in the diagram.}
  external_step_view:
    description: A step done outside the service.
    members: {id: Its id., kind: What it counts., count: How many., source: The source's name., supersededBy: Its correction.}
  external_step_page:
    description: A page of external steps.
  import_source_request:
    description: An import's new source.
    members: {source: The source's name., baseVersion: The `version` last read.}
  import_source_view:
    description: An import's source.
    members: {source: The source's name., version: How often it has been set.}
  retrieval_request:
    description: A new retrieval status.
    members: {status: The new status., baseStatus: The study's `retrieval` as last read.}
  form_agreement:
    description: Agreement on a form.
    members: {questions: Those of the published version.}
  agreement_view:
    description: Agreement between all reviewers. Statistics are decimal strings, or null when undefined.
    members:
      question: The question's id.
      label: The question's label.
      items: Studies or unit instances with at least two ratings.
      unanimous: Items whose ratings are all equal.
      percentAgreement: The mean share of agreeing pairs per item, from 0 to 100.
      fleissKappa: Fleiss' kappa.
      pairs: Reviewers who have items in common.
      tokenVotes: In screening, the votes in these statistics that were sent with a personal token. Absent if there are none.
  pair_agreement:
    description: Agreement between two reviewers.
    members: {first: One reviewer., second: The other., items: Rated by both., agreed: Rated equally., percentAgreement: From 0 to 100., cohenKappa: Null when undefined., cells: "The contingency table of votes, choices or booleans, without empty cells."}
  agreement_cell:
    description: A cell of a contingency table.
    members: {first: The first reviewer's rating., second: The second reviewer's rating., n: The number of items.}
