tags:
  Adoption: Moving a review in progress from another tool. See docs/api/importing.md#loading-another-tools-work.

operations:
  LoadExternalData:
    tag: Adoption
    summary: Load decisions and answers from a file
    audit: Began loading work from another tool
    description: |
      Starts a bulk update of an external stage, with its row report, cancellation and undo. The body is a spreadsheet or reference
      file of at most 50 MiB. A row finds its study by `studyId`, or else by its identifiers, external id, title, author and year. A stage that is not
      external is `Refused` with the reason `ownership`. For a stage with a screening profile, a file without a decision or answer
      is `ValidationFailed`, unless it holds nothing but studies and their `externalId`. A table of results may be in any layout of
      docs/api/recipes.md. What it leaves open or in doubt is `ValidationFailed` with the code `openQuestion`, until it is answered.
      With `recipes`, the file is a table of results.

      | Question | Cell |
      |---|---|
      | boolean | yes, true, 1; no, false, 0 |
      | integer, decimal | A decimal `1,500` or an integer `1.500` is refused, unless the file's other decimals all have commas. A number such as -99 that is unlike the rest of its column is an `openQuestion`, also in a series |
      | date | `2026-03-01`, `1.3.2026`, `25/3/2026`, `25 March 2026` or an XLSX date. `1/3/2026` and two-digit years are refused |
      | choice, multichoice, reference | Option ids or labels, or instances' names, separated by `;` |
      | unit | The instance's name. Each instance has its own row, with the answers that belong to it |
      | series | `time average error`, with points separated by `;`. The error is optional |

      An empty cell adds nothing, and `<clear>` removes what was loaded before. A decision is include, yes, 1 or relevant;
      exclude, no, 0 or irrelevant; maybe or unsure. Undecided, NA and -1 are none. A reason that the profile lacks becomes a
      note. Rayyan's labels become shared tags.

      Two different decisions by one reviewer refuse the file, and so does a row that the cutover would refuse as `existingWork` or `hiddenWork`. Different answers are all kept, and the reviewer chooses after the
      cutover. Single options of a multichoice in several rows or columns of one file are joined.

      A file without decisions is read by its columns if `column` maps one to a question, or if it has a column for one of a
      result's questions and for each enclosing unit. `layout=results` or `layout=questions` in `answer` decides instead. A number
      for which the form has no question refuses a table of results, unless `answer` has `unreadable=skip`.
    request: "doi,reviewer,decision\n10.1000/182,9b2f4c1e-7a3d-4a64-8f0c-2d1c4e5f6a7b,include\n"
    response: {id: 5b6c7d8e-9f00-8112-a3b4-c5d6e7f80910, kind: bulkUpdate, status: running, phase: planning, progress: {done: 0, total: 1}, requestedBy: &admin 9b2f4c1e-7a3d-4a64-8f0c-2d1c4e5f6a7b, requestedAt: &at "2026-03-01T09:40:00.000Z", finishedAt: null, dryRun: false, skipRefused: false, source: null, counts: &counts {rows: 1, added: 0, matched: 0, refused: 0, removed: 0, stayed: 0}, undoes: null, undoneBy: null, refusal: null}
  PreviewExternalData:
    tag: Adoption
    summary: Preview how a load reads a table of results
    description: |
      Changes nothing, and takes the body and parameters of the load. Open questions and unknown headings do not refuse it.
      `Malformed` for a wrong recipe, and for a file that cannot be read although the request has recipes or answers.
    request: "Study,n.e,mean.e,sd.e,n.c,mean.c,sd.c\nLund 2020,48,31.5,10.25,50,38.2,11.125\n"
    response: {isResults: true, ready: true, questions: [], tables: []}
  AdoptStage:
    tag: Adoption
    summary: Adopt an external stage
    audit: Finished moving in
    description: |
      Turns the stage's external data into votes and sessions and opens it to reviewers, all or nothing. It cannot be undone.
      `result.adoption` has the counts and the studies that prevent it.

      Votes and sessions are made even beyond the number that a study needs, and votes that disagree become conflicts. A locked or
      claimed study prevents it, and so does `existingWork`: a second vote by a reviewer, a different answer, a further instance
      of a unit that has some, other than a new outcome, or a completed form that would become invalid.
      Answers in the name of a colleague whose work is hidden from the caller are `hiddenWork`.
    response: {id: &operation 6c7d8e9f-0011-8223-b4c5-d6e7f8091021, kind: adoption, status: running, phase: draining, progress: {done: 0, total: 1}, requestedBy: *admin, requestedAt: *at, finishedAt: null, dryRun: false, skipRefused: false, source: null, counts: *counts, undoes: null, undoneBy: null, refusal: null}
  ListOwnership:
    tag: Adoption
    summary: List the adopted stages
    description: The ownership registry, oldest first.
    response: {items: [{stageId: &stage 2b3c4d5e-6f70-8182-93a4-b5c6d7e8f900, operationId: *operation, actorId: *admin, at: *at}], next: null}
  ListExternalWrites:
    tag: Adoption
    summary: Read the ledger of external writes
    description: One item per study and committed update, oldest first. Items appear about 10 seconds after the update ends.
    response: {items: [{studyId: &study 3c4d5e6f-7081-8293-a4b5-c6d7e8f90011, write: {operationId: *operation, writer: load, actorId: *admin, stamp: "117203451199488002", values: 12}}], next: null}
  ListExternalIds:
    tag: Adoption
    summary: Find studies by their id in another tool
    description: Lists the ids of adopted stages.
    response: {items: [{externalId: "#412", studyId: *study, stageId: *stage}], next: null}

queries:
  pick: "`ROW=STUDY` chooses one of a doubtful row's `candidateIds`. With `importMissing`, `ROW=new` imports a row that only resembles them. `ROW=skip` leaves a row out, such as a wrong one of `weakMatches`. Up to 150, separated by commas."
  answer: "`ID=VALUE`: the answer to a question about a table of results, such as `control=Usual care`."
  askDoubts: Has no effect, because every doubt that can change a number is an `openQuestion`. False is refused.
  addSimilar: With `importMissing`, a row that resembles a study without matching it is imported as a new study, instead of being refused as `ambiguousMatch`.
  importMissing: Load nothing, and instead start an import of the file's studies that the project lacks, each once. `source` and `skipRefused` apply to that import.
  force: Adopt claimed studies too. A claim ends if adopted work fills its slot; drafts are kept.
  column: "`COLUMN=TARGET`. The targets are `studyId`, `externalId`, `reviewer`, `notes`, `ignore`, `decision`, `reason`, `comment` and `question:ID`. The last four may end in `@` and a member's id."
  member: "`NAME=ID`: the member whom the file calls by this name. `NAME=ignore` leaves that work out."
  coding: "The meaning of a value in a decision column: `VALUE=include`, `VALUE=exclude`, `VALUE=maybe` or `VALUE=undecided`. With any such mapping, 1 and 0 need one too."
  decision: The decision of every record in a file that has no decision column, such as one of Covidence's lists.
  reviewer: The member whose work a row holds when it names no reviewer.
  externalId: Only this id, exactly as it was loaded.

members:
  adoption: The summary of an adoption.
  adoptedBy: The adoption that brought this from another tool, or the command that imported the project. Its time is that of either.
  conflictingAnswers: Adopted values that disagree. Complete is refused until a Save or the Complete itself answers or withdraws each path.

enums:
  external_writer: The kind of request that wrote external data.
  gap_kind: "`notAdopted`: the stage's data is not evidence yet. `beforeAdoption`: its history starts at the adoption. `captureOverflow`: writes to a study were counted but not recorded."

types:
  conflicting_answer:
    description: One of several values for an answer. Send it unchanged in a Save to choose it.
  capture_entry:
    description: One write of external data to a study.
    members: {operationId: The bulk update., writer: How it was requested., actorId: Who requested it., decisions: The new decisions. One without a verdict was removed., values: Answers and ids that were added or removed.}
  coverage_gap:
    description: History that the service has not observed.
    members: {kind: The cause., stageId: The external or adopted stage., from: The stamp at which the gap begins., until: The stamp at which it ends., writes: Writes that were not recorded.}
  adoption_problem:
    description: Why a study prevents an adoption.
    members: {code: The cause., message: The cause in a sentence.}
  adoption_report:
    description: What an adoption converts, or would convert.
    members:
      studies: Studies with external data.
      decisions: Screening decisions.
      reviewers: Those decisions by reviewer, for the first 500 reviewers.
      tags: The labels that become shared tags.
      skippedLabels: The first 500 labels that are left out, because they exceed a limit on tags.
      unmatchedReasons: Exclusions whose reason the profile does not offer, or that lack a required one. The text becomes the vote's notes.
      completedSessions: Sessions that pass the checks of Complete.
      incompleteSessions: The other sessions.
      conflictedSessions: Incomplete sessions with conflicting answers.
      refused: Studies whose data cannot be converted.
      busy: Studies that are claimed, or locked by another operation.
      problems: The first 50 refused or busy studies.
      message: Why it did not commit.
  ownership_view:
    description: The adoption of a stage.
    members: {stageId: The stage., profileId: Its screening profile at the time., operationId: The adoption., actorId: Who requested it., at: When it committed.}
  ownership_page:
    description: One page of the ownership registry.
  external_write_view:
    description: A captured write, or a gap.
    members: {write: What was written., gap: Writes that did not fit in the study's capture log.}
  external_write_page:
    description: One page of external writes.
  external_id_view:
    description: A study's id in another tool.
    members: {externalId: The id., stageId: The stage it was loaded into.}
  external_id_page:
    description: One page of external ids.
