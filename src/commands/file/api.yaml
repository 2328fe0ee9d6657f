tags:
  Files: The reports and supplements of studies. See `docs/api/sessions.md#files-and-quotes`.

parameters:
  file: The file's id.

operations:
  UploadFile:
    tag: Files
    summary: Attach a file to a study
    description: |
      The body is the file, with any media type except `multipart/form-data`. Needs the role `reviewer` or `admin`. A report marks
      the study `retrieved`. The file appears whole or not at all, and sending the same bytes again continues an interrupted upload.
      If the study already has them, the receipt names that file; a supplement that is sent as a report becomes one.

      The limits are `file-max-mib` (200 MiB by default; `BodyTooLarge`), `project-files-max-mib` and 50 files for a study
      (`SizeLimitExceeded`). A `Content-Length` above 1 MiB is checked against all of them before the body is read.
      An empty file, and a web page that claims to be a PDF, are `ValidationFailed`.
    query:
      name: The file's name, at most 400 bytes. Directories are dropped. The default is its kind, with `.pdf` for a PDF.
      kind: The default is `report`.
    request: "%PDF-1.7 …"
    response: {commandId: 2c3d4e5f-6071-4283-94a5-b6c7d8e9f001, stamp: "117203451199488004", id: 3f6c1d52-7be4-8a90-b1d3-6e8f0a2c4d57, sha256: 9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08, sizeBytes: 482113, alreadyAttached: false}
  ListFiles:
    tag: Files
    summary: List a study's files
    description: All of them, with those of the studies merged into it. Reports come first, then supplements.
    query: {linked: "Add the files of the study's other reports, with the main report's first."}
    response: {items: [{id: 3f6c1d52-7be4-8a90-b1d3-6e8f0a2c4d57, studyId: 52a1a2a8-0d7c-8b1c-8c5e-1f0a9d3b6e70, name: Doe 2019.pdf, kind: report, mediaType: application/pdf, sizeBytes: 482113, sha256: 9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08, canDelete: false}]}
  GetFile:
    tag: Files
    summary: Download a file
    description: |
      The whole file or one range of it, as an attachment. An id always names the same bytes.

      Deleting the file or losing membership cuts a running download short.
    response: "%PDF-1.7 …"
  DeleteFile:
    tag: Files
    summary: Delete a file
    audit: Deleted a colleague’s file
    description: |
      For its uploader and administrators. The study's retrieval status stays. The bytes are erased in the background, unless
      another study has the same file.
    response: {commandId: 2c3d4e5f-6071-4283-94a5-b6c7d8e9f001, stamp: "117203451199488004", id: 3f6c1d52-7be4-8a90-b1d3-6e8f0a2c4d57, version: 1}
  CheckFile:
    tag: Files
    summary: Confirm a file, or flag it as another paper
    description: |
      Needs the role `reviewer` or `admin`. A flag notifies the uploader. The file stays attached, and nobody is shown who checked it.
    request: {check: flagged}
    response: {commandId: 2c3d4e5f-6071-4283-94a5-b6c7d8e9f001, stamp: "117203451199488004", id: 3f6c1d52-7be4-8a90-b1d3-6e8f0a2c4d57, version: 2}
  CountFileQuotes:
    tag: Files
    summary: Count the quotes from a file
    description: |
      The distinct passages that current votes, saved answers and final answers quote, on the file's study and on its main report.
      Drafts are not counted, nor is work that the caller may not see.
    response: {count: 12, blinded: false}
  GetFileStorage:
    tag: Files
    summary: Read the limits on files
    description: Check a file against them before sending it, because a browser may not show an early refusal.
    response: {usedBytes: 482113, maxProjectBytes: 21474836480, maxFileBytes: 209715200}
  MatchFiles:
    tag: Files
    summary: Find the studies that files belong to
    description: |
      Changes nothing. Matches by `pdfRelativePath`, then by an identifier in the name, then by `doi` and `title`. A file with equal
      evidence for several studies is `ambiguous`. Every study is read, so send many files in one request.

      A merged study's file goes to its primary, and removed studies match nothing.
    request: {files: [{path: pdfs/10.1000_182.pdf}, {path: pdfs/download.pdf, doi: 10.1000/183, title: Aspirin in acute stroke}]}
    response: {items: [{path: pdfs/10.1000_182.pdf, result: matched, matchedBy: name, kind: report, studies: [{id: 52a1a2a8-0d7c-8b1c-8c5e-1f0a9d3b6e70, title: Aspirin after stroke, year: 2019}]}, {path: pdfs/download.pdf, result: unmatched, kind: report, studies: []}]}
  ListMissingFullTexts:
    tag: Files
    summary: List the studies that lack a full text
    description: |
      Studies without a report that have reached a stage which requires an inclusion or has a form; all studies without a report
      while there is no such stage. Those marked `notRetrieved` are listed too. They are in the order in which they were added.

      A study that was excluded at full text is left out, except for reviewers from whom that outcome is hidden.
    query: {stage: Only studies that have reached this stage.}
    response: {items: [{id: 52a1a2a8-0d7c-8b1c-8c5e-1f0a9d3b6e70, title: Aspirin after stroke, year: 2019, doi: 10.1000/182, retrieval: sought}], next: null}
  ExportMissingFullTexts:
    tag: Files
    summary: Export the studies that lack a full text
    description: The same studies as RIS, for a reference manager to fetch their PDFs.
    query: {stage: Only studies that have reached this stage.}
    response: "TY  - JOUR\nTI  - Aspirin after stroke\nDO  - 10.1000/182\nER  - \n"

enums:
  file_kind: A `report` is the study's full text. A `supplement` is any other file.
  file_check: "`confirmed`: it is this study's paper. `flagged`: it is another paper."
  file_match_result: "`matched`: one study. `attached`: that study already has these bytes. `ambiguous`: several studies. `unmatched`: none."
  file_match_basis: The evidence that decided.

outcomes:
  RangeNotSatisfiable:
    means: The client has a bug.
    when: A `Range` starts after the last byte of the file.
    do: Read the file's size from `Content-Range`, and request a range within it.

types:
  file_receipt:
    description: The attached file.
    members: {sizeBytes: Its size., alreadyAttached: The study already had a file with these bytes.}
  file_list:
    description: A study's files.
    members: {items: All of them.}
  file_view:
    description: A report or supplement.
    members:
      studyId: The study it was attached to, which may since have been merged into this one.
      name: Its name.
      kind: Whether it is the full text.
      mediaType: "`application/pdf` if it begins like a PDF, and otherwise `application/octet-stream`."
      sizeBytes: Its size.
      uploadedBy: Shown to the uploader, and to administrators and reconcilers from whom no vote on the study is hidden.
      uploadedAt: Shown with `uploadedBy`.
      canDelete: The caller's roles allow deleting it.
      check: What a person last recorded about it. Absent if nobody has.
  file_check_request:
    description: A person's judgement of a file.
    members: {check: Whether it is the study's paper., baseCheck: "The file's `check` as the caller saw it. `StaleBase` if a colleague has since recorded the opposite of `check`."}
  file_quotes:
    description: The quotes from a file.
    members: {count: A passage that is quoted several times counts once., blinded: "The caller's roles can hide colleagues' work, so there may be more. It does not depend on that work."}
  file_storage_view:
    description: The space for a project's files.
    members: {usedBytes: Identical files count once., maxProjectBytes: The limit of `usedBytes`., maxFileBytes: The limit for one file.}
  file_match_request:
    description: Files that are yet to be uploaded.
    members: {files: At most 1000.}
  file_clues:
    description: What is known about a file.
    members:
      path: Its name, after any directories.
      doi: The DOI on its first pages.
      title: The title on its first pages or in its metadata.
      sha256: Its SHA-256 in lower-case hexadecimal, to learn whether it is attached already.
  file_match_list:
    description: The matches.
    members: {items: "One for each file, in the request's order."}
  file_match_view:
    description: The studies that a file may belong to.
    members:
      path: As in the request.
      result: Whether it can be uploaded.
      matchedBy: Absent without a study.
      kind: The kind that its name suggests.
      studies: The match, or the first five candidates of an ambiguous file.
  file_candidate:
    description: A study, with its title and authors shortened.
  missing_full_text:
    description: A study without a report.
  missing_full_text_page:
    description: One page of studies without a report.
