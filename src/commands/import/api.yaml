operations:
  CreateImport:
    tag: Imports
    summary: Import a file of references
    description: |
      The body is the file as it is: CSV, TSV or RIS, in UTF-8, at most 50,000 rows. It is read whole before anything is
      begun, and refused whole (`ValidationFailed`) where reading on would be guessing: each error has a `code`, the `row`
      and `column` a person finds it by, and a sentence. Then it is an operation: ask for it at `Location`, or send
      `Prefer: wait=30`.

      Each row is **added**, **matched** to the study that holds one of its identifiers already, or **refused**. A match is
      listed and never inserted or merged: identifiers it has besides are not kept, so import the file that has the most of
      them first. A row that hits two studies is refused, and one that has the customId of a study with another DOI or PMID.
      All or nothing, unless `skipRefused`. Numbers of your own go in a column `customId`.
      When the caller's role is taken away meanwhile, the import stops and what it added is taken away again.

      The same file sent again with the same key is the same operation: nothing is imported twice, however often the answer
      got lost. With a new key it is a new import, and every row that has an identifier is matched.
    request: "title,authors,year,doi\nAspirin in acute stroke,\"Doe, J; Roe, R\",2019,10.1000/182\n"
    response: {id: 5b6c7d8e-9f00-8112-a3b4-c5d6e7f80910, kind: import, status: running, phase: applying, progress: {done: 0, total: 1200}, requestedBy: 9b2f4c1e-7a3d-4a64-8f0c-2d1c4e5f6a7b, requestedAt: "2026-03-01T09:40:00.000Z", finishedAt: null, dryRun: false, skipRefused: true, source: "Embase, 2026-03-01", counts: {rows: 1200, added: 0, matched: 0, refused: 0, removed: 0, stayed: 0}, undoes: null, undoneBy: null, refusal: null}
  UndoImport:
    tag: Imports
    summary: Undo an import
    description: |
      An operation of its own: each study the import added is taken away when it is as it was added. One that somebody has
      worked on or corrected since, or that another import or batch was matched to, stays, and is listed with the result
      `stayed`; it goes once that import is undone too. What is taken away is found by nobody any more, and its identifiers
      are free: the file can be imported again. An import can be undone again while anything of it stayed; dry runs and refused
      imports have nothing to undo.
    response: {id: 6c7d8e9f-0011-8223-b4c5-d6e7f8091021, kind: importUndo, status: running, phase: undoing, progress: {done: 0, total: 1187}, requestedBy: 9b2f4c1e-7a3d-4a64-8f0c-2d1c4e5f6a7b, requestedAt: "2026-03-01T10:00:00.000Z", finishedAt: null, dryRun: false, skipRefused: false, source: null, counts: {rows: 1187, added: 0, matched: 0, refused: 0, removed: 0, stayed: 0}, undoes: 5b6c7d8e-9f00-8112-a3b4-c5d6e7f80910, undoneBy: null, refusal: null}
  ListOperationRows:
    tag: Imports
    summary: What became of the rows
    description: |
      In the file's order. Without `result` those somebody may want to look at: refused, matched, stayed, and empty rows in
      the middle of the file. An undo lists studies, by the rows that brought them. A page may have fewer rows than
      `limit`, even none, and still a `next`.
    response: {items: [{place: 17, result: refused, code: malformedIdentifier, column: doi, sentence: "Row 17, column 4 (doi): This is not an identifier of that kind."}, {place: 30, result: matched, studyId: d1c2b3a4-9586-8776-a594-b3c2d1e0f011}], next: null}

types:
  operation_row_page:
    description: One page of rows.
  operation_row_view:
    description: What became of one row.
    members: {code: "Why it is refused, or stayed.", studyId: "The study, where there is one."}
    names: {code: errorCode}
