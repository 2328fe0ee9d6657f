operations:
  CreateImport:
    tag: Imports
    summary: Import a file of references
    audit: Began an import
    description: |
      The body is the file as it is, at most 250,000 records and 512 MiB; its format is detected. The whole
      file is validated first. Each error of a `ValidationFailed` has a `code`, a `row`, a `column` and a message. A valid
      file starts an operation: poll `Location`, or send `Prefer: wait=30`.

      Each record is **added**, **matched** or **refused**. It matches a study that has one of its identifiers and a
      similar title, unless pages or authors show another work; a record without identifiers matches only a repeat of the whole
      source record. A match fills in the study's empty fields
      and overwrites nothing. Every added or matched record is kept as a citation. All or nothing, unless `skipRefused`.
      If the caller loses the role meanwhile, the import is rolled back.

      The same file with the same key is the same operation, and resumes an interrupted one. With a new key it is a new
      import whose records all match. If its source and source type are the same too, the PRISMA flow counts them once.

      Without identifiers, equal fields suffice for a record from one of this service's exports, and for a study that AddStudies
      or a release before 0.3.0 added. A study that a bulk update has locked is not filled in (`studyLocked`).

      A record with the DOI of one study and the PMID of another matches the closer title (`matchesTwoStudies`). One without a
      title to choose by is `ambiguousMatch`. One that matches only by `customId`, but has another DOI or PMID, is
      `customIdOfAnother`. A plain `id` column is not read unless it is mapped. A corrected study still matches its original
      title.

      A notice of retraction or concern in the file marks the paper that it names, whichever was imported first. A last RIS or Web
      of Science record without `ER` is refused. In other formats, a last record that seems cut off gets the warning
      `unterminatedRecord`.
    request: "title,authors,year,doi\nAspirin in acute stroke,\"Doe, J; Roe, R\",2019,10.1000/182\n"
    response: {id: 5b6c7d8e-9f00-8112-a3b4-c5d6e7f80910, kind: import, status: running, phase: applying, progress: {done: 0, total: 1200}, requestedBy: 9b2f4c1e-7a3d-4a64-8f0c-2d1c4e5f6a7b, requestedAt: "2026-03-01T09:40:00.000Z", finishedAt: null, dryRun: false, skipRefused: true, source: "Embase, 2026-03-01", counts: {rows: 1200, added: 0, matched: 0, refused: 0, removed: 0, stayed: 0}, undoes: null, undoneBy: null, refusal: null}
  UndoImport:
    tag: Imports
    summary: Undo an import
    audit: Began undoing an import
    description: |
      Starts an operation that removes the studies the import added. A study that has since been worked on, corrected or matched
      by another import or batch remains, with the result `stayed`. Removed studies release their identifiers, so the file can be
      imported again. Undo can be repeated while studies remain, for example after undoing the matching import; dry runs and refused
      imports have nothing to undo. Fields that the import filled in are emptied, unless they were corrected since or
      another import gave them too.

      The marks that its retraction notices put on other studies are removed too. A repeated undo does not count or list the
      studies that an earlier one removed.
    response: {id: 6c7d8e9f-0011-8223-b4c5-d6e7f8091021, kind: importUndo, status: running, phase: undoing, progress: {done: 0, total: 1187}, requestedBy: 9b2f4c1e-7a3d-4a64-8f0c-2d1c4e5f6a7b, requestedAt: "2026-03-01T10:00:00.000Z", finishedAt: null, dryRun: false, skipRefused: false, source: null, counts: {rows: 1187, added: 0, matched: 0, refused: 0, removed: 0, stayed: 0}, undoes: 5b6c7d8e-9f00-8112-a3b4-c5d6e7f80910, undoneBy: null, refusal: null}
  PreviewImportUndo:
    tag: Imports
    summary: Preview undoing an import
    description: |
      Says what UndoImport would do now, from the same plan and with the same refusals. It changes nothing, and is a long read.
      The undo's `counts.removed` is `removed`. Its `counts.stayed` is the sum of `workedOn`, `matchedSince` and `locked`.
    response: {removed: 1180, alreadyRemoved: 0, workedOn: 6, matchedSince: 1, locked: 0, unmatched: 13, stillCounted: 5, source: Embase}
  ListOperationRows:
    tag: Imports
    summary: List row results
    description: |
      In the file's order. Without `result` those somebody may want to look at: refused, matched, stayed, rows with warnings,
      and empty rows in
      the middle of the file. An undo lists studies, by the rows that brought them. A page may have fewer rows than
      `limit`, even none, and still a `next`.
    response: {items: [{place: 17, result: refused, code: malformedIdentifier, column: doi, sentence: "Row 17, column 4 (doi): This is not an identifier of that kind."}, {place: 30, result: matched, studyId: d1c2b3a4-9586-8776-a594-b3c2d1e0f011}], next: null}
  ListCitations:
    tag: Studies
    summary: List a study's citations
    description: Every imported record that added or matched the study, with its source, oldest first.
    response: {items: [{id: d1c2b3a4-9586-8776-a594-b3c2d1e0f011, result: added, importId: 5b6c7d8e-9f00-8112-a3b4-c5d6e7f80910, source: "Embase, 2026-03-01", place: 2, record: {title: Aspirin in acute stroke, doi: 10.1000/182}, filled: []}], next: null}

queries:
  findDuplicates: True unless given. The import waits for a running duplicate search, and starts one with its last batch, which `duplicateSearchId` names. That merges only this import's records, and queues pairs of older ones. A dry run starts none. With false, its studies are a finding until a search covers them.
  fileName: The file's name, which the operation's report keeps.
  map: "`COLUMN=FIELD`: read this column or tag as that study field, such as `KW=headings`, or skip it with the field `ignore`. May be repeated."
  encoding: The file's character encoding, such as `Windows-1252`, or any name that `iconv -l` lists. A file needs it unless it is UTF-8, has a byte order mark or declares its own. Otherwise it is refused as `invalidUtf8`. Text that is UTF-8 is read so whatever is given, and refused if a few of its bytes are not.
  headerRow: The row of a table that has the headings, as a spreadsheet numbers it. Detected unless given.
  sheet: The name of the workbook's sheet to read. Detected unless given.
  warned: Only rows with warnings.

members:
  filled: The study's empty fields that this record filled in.
  warnings: Problems that did not prevent importing the row.
  report: How the file of an import was read.
  publicationTypes: The publication types as the database names them, separated by semicolons.
  language: The languages of the publication, separated by semicolons. An import turns codes into English names.
  headings: Subject headings, such as MeSH, separated by semicolons.
  authorKeywords: For a study with `headings`, the `keywords` without them.
  concern: What a record says about an expression of concern.

types:
  undo_preview:
    description: What undoing an import would do.
    members:
      removed: Studies that would be removed.
      alreadyRemoved: Studies that an earlier undo of this import removed.
      workedOn: Studies that would stay, because they were worked on, corrected, merged or linked.
      matchedSince: Other studies that would stay, because another import or a batch matched them.
      locked: Rows that would stay, because a bulk update holds their study.
      unmatched: Matched records that their studies would lose, with the fields that they filled in.
      stillCounted: The staying studies that no other search found. The PRISMA flow would still count them under `source`.
      source: The import's source, as the PRISMA flow names it.
  citation_page:
    description: One page of citations.
  citation_view:
    description: One imported record.
    members:
      importId: The import; null for a batch of studies.
      record: The record as it was read, with normalised identifiers.
      otherFields: The record's columns or tags that a study has no field for.
      blinded: The caller does not get notes and unknown fields, which may hold a decision. It does not say that there are any.
  other_field:
    description: A column or tag of an imported record.
    members:
      name: Its name in the file.
      value: Its text, with one line for each repetition.
      kind: "`issn` (or ISBN), `accession`, `affiliation`, `database`, `bibliographic` or `note`. Absent for an unknown field."
      shortened: The value was cut to fit the record's limit.
  import_report:
    description: How a file was read.
    members:
      format: The detected format.
      encoding: The encoding in which it was read.
      columns: The file's columns or tags.
      warned: Rows with warnings.
      filled: Rows that filled in empty fields of their study; 0 in a dry run.
      fileName: The name that the request gave the file.
      fileDigest: Identifies the file's bytes and the chosen sheet. Absent for imports made before 0.3.0.
      repeats: Says, also in a dry run, that the same file was imported before.
  earlier_import:
    description: An earlier import of the same file, which was not undone.
    members: {operationId: The earlier import., requestedAt: When it was requested., sentence: What that means for the PRISMA flow., countedOnce: "It has the same source, so the two count as one search."}
  import_column:
    description: A column or tag of the file.
    members: {column: Its name in the file., field: "The study field it became, or `label`; null when it was not read."}
  import_warning:
    description: A problem that did not prevent importing a row.
    members: {code: The kind of problem., column: The column or tag., sentence: An explanation for the user.}
    names: {code: errorCode}
  operation_row_page:
    description: One page of rows.
  operation_row_view:
    description: One row's result.
    members: {code: "Why the row was refused, or its study was not removed.", studyId: "The study, where there is one."}
    names: {code: errorCode}
