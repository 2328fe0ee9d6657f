operations:
  AddStudies:
    tag: Studies
    summary: Add studies
    audit: Added studies
    description: |
      Up to 1,000 rows at once. Each row is **added**, **matched** to the study that has a similar title and one of its identifiers
      (customId, DOI, PMID, OpenAlex id, however they are written: as an address, with `doi:`, in any case), or
      **refused**. A match is reported, never merged. A row needs a title or an identifier.

      All or nothing, unless `skipRefused`: then what can be added is, and the receipt says row by row what happened.
      Send a long list in several calls, one after the other, each with a key of its own; after a lost answer send the
      same rows with the same key.
    request: {studies: [{title: Aspirin in acute stroke, doi: "https://doi.org/10.1000/182", year: 2019}], skipRefused: true}
    response: {commandId: 3d4e5f60-7182-4394-a5b6-c7d8e9f00112, stamp: "117203451199488005", added: 1, matched: 0, refused: 0, rows: [{index: 0, result: added, studyId: d1c2b3a4-9586-8776-a594-b3c2d1e0f011}]}
  ListStudies:
    tag: Studies
    summary: List the studies
    description: |
      Without parameters, or with `stage` and `state`, the order is arbitrary but stable. With any other filter it is that of `sort`.
      Filters combine, and `state` goes with `stage` alone. A filtered page may be short or empty and still have a `next` cursor.
      See docs/guide/searches.md#finding-studies.
    query:
      outcome: Only studies with this screening outcome in `stage`. `Pending` includes those without a vote. For administrators and reconcilers.
      vote: Only studies on which the caller's vote in `stage` is this. `include` covers a Maybe, and `none` a vote that no longer counts. `second` gives the studies that have one vote, by a colleague, and need another.
      gold: Only studies whose gold on the form of `stage` is in this state; `any` is every state. Not for those who only review or observe.
      tag: Only studies on which the caller sees this tag.
      import: Only studies with a record from this import.
      source: Only studies with a counted record (docs/api/columns.md#study-sourcescsv) from a source of this name, in any of its imports and any version of the review. Case is ignored.
      removed: List the removed studies instead of the others. Merged ones are in neither list.
      query: Only studies that match this query (docs/guide/searches.md#finding-studies), or whose identifier it is. Empty, it matches all. At most 4,000 bytes.
      sort: The order; `title` by default. Titles and authors are compared by their first 64 bytes, without case, accents and punctuation.
      descending: Reverse the order.
      details: Add `stages` and `tags` to each study, and with `query` its `hits`.
    response: {items: [{id: d1c2b3a4-9586-8776-a594-b3c2d1e0f011, version: 1, stamp: "117203451199488005", title: Aspirin in acute stroke, year: 2019, doi: 10.1000/182, metadataVersion: 0, forms: []}], next: null}
  ExportStudyListCsv:
    tag: Exports
    summary: Export a filtered list with its tags
    description: |
      The studies that ListStudies gives for these filters, in the order they were added, with the columns of `references.csv` and
      the `tags` that the caller sees. It does not use the index, so it is complete during indexing.

      A pasted title that is no valid query is `Malformed` until its study is indexed.
    query: &listFilters
      query: As in ListStudies.
      outcome: As in ListStudies.
      vote: As in ListStudies.
      gold: As in ListStudies.
      tag: As in ListStudies.
      import: As in ListStudies.
      source: As in ListStudies.
      removed: As in ListStudies.
    response: "studyId,title,tags\r\n8c1d2e3f-4a5b-8c6d-9e7f-8091a2b3c4d5,Aspirin and early recurrence,Check the dose\r\n"
  ExportStudyListXlsx:
    tag: Exports
    summary: Export a filtered list as a workbook
    description: The table of `study-list.csv`, with the limits of `references.xlsx`.
    query: *listFilters
    response: "(binary)"
  ExportStudyListRis:
    tag: Exports
    summary: Export a filtered list as RIS
    description: The records of `references.ris` for the rows of `study-list.csv`, with the tags in `LB`.
    query: *listFilters
    response: "TY  - JOUR\r\nTI  - Aspirin and early recurrence\r\nLB  - Check the dose\r\nER  - \r\n"
  GetStudy:
    tag: Studies
    summary: Read a study
    description: |
      Returns the bibliographic fields and, for each form with sessions, the counts and the caller's entry. `members` is
      included only if the caller may see others' work.
    query: {details: Add `stages` and `tags`.}
    response:
      id: d1c2b3a4-9586-8776-a594-b3c2d1e0f011
      version: 2
      stamp: "117203451199488006"
      title: Aspirin in acute stroke
      year: 2019
      doi: 10.1000/182
      metadataVersion: 0
      forms:
        - {formId: 8c1f7b60-2c55-8a7f-a1d2-6a4a0e0c5b13, evaluatedUnder: {formSeq: 1, policyGeneration: 0, bindingSeq: 1}, places: 1, savedIncomplete: 0, completed: 1, qualifying: 1, ready: false, own: {reviewerId: 9b2f4c1e-7a3d-4a64-8f0c-2d1c4e5f6a7b, state: completed, standing: qualifying, versionSeq: 1}}
  CorrectStudy:
    tag: Studies
    summary: Correct a study's fields
    audit: Corrected a study
    description: |
      Sets the fields in `set` and removes those in `clear`. `metadataVersion` is the value the user saw.
      If it is outdated, the response is `StaleBase`, base `metadata`. Identifiers
      move with the study: an old one is free at once; one held by a study that an import would match is `ValidationFailed`, code
      `heldByAnotherStudy`, with that study's `studyId`.
    request: {metadataVersion: 0, set: {title: Aspirin in acute ischaemic stroke, pmid: "12345678"}, clear: [url]}
    response: {commandId: 4a5b6c7d-8e9f-4011-8223-b4c5d6e7f809, stamp: "117203451199488007", id: d1c2b3a4-9586-8776-a594-b3c2d1e0f011, version: 3, metadataVersion: 1}

types:
  correct_study_request:
    description: The fields to correct.
    members: {metadataVersion: The `metadataVersion` the user saw.}
  study_label:
    description: A column stored from the imported file.
    members: {name: The column., value: The cell's value.}
  study_receipt:
    description: The updated study.
    members: {version: The study's version after this.}
  add_studies_request:
    description: Rows to add.
  batch_receipt:
    description: The rows' results.
  form_entry_view:
    description: A study's progress on one form.
    members: {hidden: "Strict blinding hides a colleague's answers from the caller, who could ask to see them.", updating: "The form has changed, and these counts and standings have not been re-evaluated yet."}
  member_entry_view:
    description: One reviewer's work on one study's form.
    members:
      versionSeq: "Which version of the session, counted from 1."
      admittedUnder: Absent for adopted work, and for work begun in release 0.1.0.
  admitting_settings:
    description: The stage settings under which a reviewer got a slot.
    members: {stageId: The stage that the reviewer came through., settingsVersion: The version that was in force then.}
  row_receipt:
    description: One row's result.
    members: {studyId: "The study, when it was added or matched."}
    names: {code: errorCode}
  study_page:
    description: One page of studies.
    members:
      warnings: Sentences to show beside the `total`, such as how many studies lack a field that `query` searches.
      indexing: The index is catching up, so some matches may be missing and there is no `total`. Repeat the request.
      total: How many studies all pages hold for this caller. Only on the first page of a request with `query`.
  study_stage_view:
    description: Where a study stands in one stage.
    members:
      position: "`open`, `notOpened` (no batch names it yet), `notRetrieved`, `setAside` (screening was closed), `linked` (to a main report), `waiting` or `excluded` (in an earlier stage), or `gone`."
      stageId: The stage.
      hasGold: The stage's form has gold. Absent for a caller who may not read it.
      goldState: Whether a comparison or a query is due for that gold. Present with `hasGold`.
  study_row:
    echoed: true
    description: One study as a source lists it. A title or an identifier is needed.
  query_hit:
    description: A place in a study's text that matches the query.
    members:
      field: "`title`, `abstract`, `authors`, `keywords` or `journal`."
      start: Its offset in UTF-16 code units, from 0.
      end: The offset after it.
  study_view:
    description: A study.
    members: {hits: "In a list with `query` and `details`, the first 50 places in each field that match a term which is not negated.", title: The title; null when only an identifier is known., removed: Present when the study was merged into another or removed., stages: "With `details`. Only administrators and reconcilers get the stages that the study is not in.", tags: "With `details`: the tags that the caller sees."}

members:
  volume: The journal's volume.
  issue: The journal's issue.
  pages: The page range or article number.
  keywords: Keywords, separated by semicolons.
