queries:
  asOf: |
    Show the data as it was at this point: an RFC 3339 time, a date (the end of that day in UTC) or a stamp. The default
    includes all acknowledged work. Bibliographic fields and names are always the current ones. See `docs/api/exports.md#as-of-exports`.
  withSources: Add the column `sources`, with the name of each source that found the study.
  unsure: Changes nothing, because the column `unsure` is always there. `false` is refused.
  exposure: The column `exposureClass` is always there. Without `unsure`, this puts it before that column. `false` is refused.
  allFields: Changes nothing, because every field is always there. `false` is refused.
  readable: Head the columns with words for people and the questions' labels. The rows stay the same. These headings may change between releases.
  idsOnly: Leave out bibliographic fields and profile names, so that the same `asOf` always gives the same bytes.
  omitHidden: |
    Accept a file without the work that blinding hides from you. The header `Withheld` then names what it lacks. Otherwise such
    an export is `Refused` with the reason `blinded`. To get all of it, ask with `POST /disclosures`.
  names: Add the reviewers' current names. An erased or unset name is empty.

outcomes:
  AsOfTooRecent:
    means: The data for that time is not final yet.
    when: "`asOf` is later than the service's clock."
    do: Use `latestAsOf` or an earlier time, or leave `asOf` out.
    members:
      latestAsOf: {type: string, format: date-time, description: The latest time allowed.}
    required: [latestAsOf]
    example: {latestAsOf: "2026-03-01T11:58:00.000Z"}

operations:
  ExportReview:
    tag: Exports
    summary: Export the whole review as a zip
    description: |
      Every data set at one cut, and a manifest with classes, digests, coverage gaps, restores, erasures and what is withheld. Streamed.
      With `names`, `people.csv` has the names. See `docs/api/exports.md#as-of-exports`.

      | Class | Files |
      |---|---|
      | `versioned` | `studies.csv`, `decisions.csv`, `outcomes.csv`, `screening.csv`, `adjudications.csv`, `exclusion-quotes.csv`, `retrieval.csv`; `analyses.csv` and `links.csv` if there are any |
      | `versioned`, in `forms/{id}/` | `answers.csv`, `answers-long.csv`, `series.csv`, `quotes.csv`; `gold.csv`, `gold-long.csv`, `gold-series.csv`, `gold-quotes.csv`; `dormant.csv`, `dormant-long.csv`, `dormant-quotes.csv`; `columns.csv` |
      | `currentOnly` | `references.csv`, `removed-references.csv`, `sources.csv`, `tags.csv`, `external-steps.csv`, `criteria.csv`, `stages.csv`, `stopping.csv`, `frozen-reports.csv`, `people.csv`, `files.csv`, `files/` |

      The tables name studies only by id, so join them with `references.csv`. Work on removed studies is left out. A table of more
      than 4 MiB is a Zip64 entry, which Java 17 reads with `ZipFile` but not with `ZipInputStream`.
    query: {files: "Include the reports and supplements, which `files.csv` lists."}
    response: "(binary)"
  ExportStudies:
    tag: Exports
    summary: Export the status of every study
    description: |
      One row for each study, including those that were merged or removed.
    response: "study/id,status\r\n8c1d2e3f-4a5b-8c6d-9e7f-8091a2b3c4d5,active\r\n"
  ExportStudySources:
    tag: Exports
    summary: Export the imports that found each study
    description: |
      One row for each imported record, with its source and the study that has it now. `counted` says whether the PRISMA flow
      counts it. There is no `asOf`, because undoing an import deletes records. See `docs/api/columns.md#study-sourcescsv`.
    response: "study/id,status,source,sourceType,counted\r\n8c1d2e3f-4a5b-8c6d-9e7f-8091a2b3c4d5,active,Embase,database,true\r\n"
  ExportReadings:
    tag: Exports
    summary: Export the readings of language models
    description: |
      One row for each reading, except while its study is Pending again. There is no `asOf`. See `docs/api/columns.md#readingscsv`.
    response: "study/id,outcomeBefore,answer,secondLook\r\n8c1d2e3f-4a5b-8c6d-9e7f-8091a2b3c4d5,Excluded,unsure,kept\r\n"
  ExportDecisions:
    tag: Exports
    summary: Export screening decisions
    description: |
      One row for each vote and adjudication that counts, with its reasons and notes. A Maybe is an `include` whose `unsure` is true.

      Dormant votes are included.
    response: "study/id,kind,decision,reason\r\n8c1d2e3f-4a5b-8c6d-9e7f-8091a2b3c4d5,vote,exclude,population\r\n"
  ExportOutcomes:
    tag: Exports
    summary: Export screening outcomes
    description: |
      One row for each study and profile with a current vote. `result` is empty if the study is in no stage of the profile.
    response: "study/id,result,reasons\r\n8c1d2e3f-4a5b-8c6d-9e7f-8091a2b3c4d5,Excluded,population\r\n"
  ExportScreening:
    tag: Exports
    summary: Export screening outcomes, one row per study
    description: |
      Each published profile has columns for its result and reasons. They are empty for a study without votes, or
      in no stage of the profile.
    response: "study/id,Abstracts/result\r\n8c1d2e3f-4a5b-8c6d-9e7f-8091a2b3c4d5,Included\r\n"
  ExportAnswersLong:
    tag: Exports
    summary: Export answers, one row per answer
    description: |
      The answers of `answers.csv` in long format: path, question, value, notes and revision.
    response: "study/id,answer/question,answer/value\r\n8c1d2e3f-4a5b-8c6d-9e7f-8091a2b3c4d5,design,rct\r\n"
  ExportQuotes:
    tag: Exports
    summary: Export the quotes of answers
    description: |
      One row for each quote of an answer in `answers-long.csv`, with the answer's value and the quote's page, text and file digest.
    response: "study/id,answer/question,answer/value,quote/page,quote/text\r\n8c1d2e3f-4a5b-8c6d-9e7f-8091a2b3c4d5,n,120,3,We randomised 120 adults.\r\n"
  ExportExclusionQuotes:
    tag: Exports
    summary: Export the quotes of exclusions
    description: |
      One row for each quote of a decision in `decisions.csv`, with the reason and the quote's page, text and file digest.
    response: "study/id,kind,reason,quote/page,quote/text\r\n8c1d2e3f-4a5b-8c6d-9e7f-8091a2b3c4d5,vote,population,2,All were children.\r\n"
  ExportAnswersCsv:
    tag: Exports
    summary: Export answers as a table
    description: |
      Exports the current version of every completed session as CSV (RFC 4180, UTF-8). Each study and reviewer has a row,
      followed by one per unit instance and per split option with child answers. Each question and multichoice option has a
      column; other columns have a `/` in their names. Studies that are in no stage of the form are left out.
      See `docs/api/columns.md#answerscsv-and-goldcsv`.

      The same data gives the same bytes.

      Columns are in the order of the newest published form, and questions of older versions come last. A choice is its option's
      id, a multichoice or reference its ids joined by `;`, and a series `time average error` for each point, joined by `;`. An
      option's column has 1 or 0, and is empty if the question is unanswered.
    response: "study/id,reviewer/id,element/path,design,outcomes,outcomes[death],outcomes[pain]\r\n8c1d2e3f-4a5b-8c6d-9e7f-8091a2b3c4d5,9b2f4c1e-7a3d-4a64-8f0c-2d1c4e5f6a7b,,rct,death,1,0\r\n"
  ExportAnswersNdjson:
    tag: Exports
    summary: Export answers as lines of JSON
    description: |
      The sessions of the CSV export, in the same order, one object per line (`application/x-ndjson`; the schema describes a
      line). Each has the study, reviewer and version, and every answer's path, typed value, notes, revision and stamp.
    response: {studyId: 8c1d2e3f-4a5b-8c6d-9e7f-8091a2b3c4d5, customId: "0012", title: Aspirin and early recurrence, reviewerId: 9b2f4c1e-7a3d-4a64-8f0c-2d1c4e5f6a7b, sessionId: a1b2c3d4-e5f6-8708-9192-a3b4c5d6e7f8, versionId: b2c3d4e5-f607-8819-a2b3-c4d5e6f70819, versionSeq: 2, formId: 6f5e4d3c-2b1a-8f0e-9d8c-7b6a59483726, formVersion: 1, stamp: "117203451199488007", savedAt: "2026-03-01T10:05:00.000Z", answers: [{question: blinding, path: [], value: double, notes: p. 3, revision: c3d4e5f6-0718-892a-b3c4-d5e6f708192a, stamp: "117203451199488006"}]}
  ExportSeriesCsv:
    tag: Exports
    summary: Export series, one row per point
    description: |
      Series answers in long format: path, question, time, average and error. In `answers.csv` a series is one cell.
    response: "study/id,reviewer/id,element/path,series/question,series/time,series/average,series/error\r\n8c1d2e3f-4a5b-8c6d-9e7f-8091a2b3c4d5,9b2f4c1e-7a3d-4a64-8f0c-2d1c4e5f6a7b,cohort=1f6e2d4c-3b5a-4798-8a6b-5c4d3e2f1a0b,weight,24,71.5,0.8\r\n"
  ExportAnswersXlsx:
    tag: Exports
    summary: Export answers as a workbook
    description: |
      The table of `answers.csv` as XLSX. Text is stored as text and never runs as a formula. The response starts when the
      workbook is complete. Limits: 128 MiB of text, and 32,767 characters in a cell.
    response: "(binary)"
  ExportSeriesXlsx:
    tag: Exports
    summary: Export series as a workbook
    description: |
      The table of `series.csv` as XLSX. Text is stored as text and never runs as a formula. The response starts when the
      workbook is complete. Limits: 128 MiB of text, and 32,767 characters in a cell.
    response: "(binary)"
  ExportReferencesXlsx:
    tag: Exports
    summary: Export references as a workbook
    description: |
      The table of `references.csv` as XLSX. Text is stored as text and never runs as a formula. The response starts when the
      workbook is complete. Limits: 128 MiB of text. A text over 32,767 characters continues after the last column.
    response: "(binary)"
  ExportReferencesCsv:
    tag: Exports
    summary: Export references as a table
    description: |
      One row for each study: `studyId`, the bibliographic fields, `labels` and `retraction`. Importing the file restores them.
    response: "studyId,title,abstract\r\n8c1d2e3f-4a5b-8c6d-9e7f-8091a2b3c4d5,Aspirin and early recurrence,\r\n"
  ExportReferencesRis:
    tag: Exports
    summary: Export references as RIS
    description: |
      One record for each study, with its id in `ID`. Importing the file restores all bibliographic fields and labels.
    response: "TY  - JOUR\r\nID  - 8c1d2e3f-4a5b-8c6d-9e7f-8091a2b3c4d5\r\nTI  - Aspirin and early recurrence\r\nER  - \r\n"
  ExportManifest:
    tag: Exports
    summary: Read the export manifest
    description: |
      Counts, the digests of the three files' bytes, and what each column means. It reads the same sessions as an export
      and takes as long. The digests match exports made with the same parameters and `asOf` set to `cut.asOf`, unless a
      bibliographic field or name in them has changed.
    response: {projectId: 3f0c31f1-94c5-8d5e-9b8f-5a0b9a6e7c11, formId: 6f5e4d3c-2b1a-8f0e-9d8c-7b6a59483726, formName: Extraction, note: "The sessions that were completed at `cut.asOf`.", largestStamp: "117203451199488007", studies: 1, reviewers: 1, sessions: 1, answers: 1, formVersions: [{formVersion: 1, sessions: 1, answers: 1}], files: [{name: answers.csv, contentType: "text/csv; charset=utf-8; header=present", records: 1, bytes: 512, sha256: 9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08}], columns: [{name: blinding, question: blinding, kind: choice, label: Who was blinded?, options: [{id: double, label: Double}]}]}

types:
  export_answer:
    description: One answer of an exported session.
    members: {path: "The enclosing elements, outermost first. An element's own path ends with itself."}
  export_record:
    description: One reviewer's completed answers for one study.
    members: {answers: "In the order of the table's rows and columns.", reviewerName: "With `names`, if the reviewer has one.", studyRetracted: The study is now marked as retracted., goldState: In gold exports., checkedBy: "Who checked this gold. Left out unless every answer is checked.", consensus: "One of the study's reviewers reconciled this gold."}
  gold_counts:
    description: The studies in a gold export by state, and those left out.
    members: {current: Gold for which no work is due., outdated: Gold whose candidates or options changed., queried: Gold with an open or accepted query., leftOut: Studies whose gold is not exported.}
  gold_left_out:
    description: Studies whose gold is left out, by the first reason that applies.
    members:
      gone: Removed, or merged into another study.
      excluded: Excluded at a screening step before the form.
      waiting: Pending or in conflict at such a step.
      notRetrieved: Their full text was not retrieved.
      retracted: Their gold was retracted.
      split: Their gold drew on a study that was split off.
      linked: They are linked to a main report. Absent if there are none.
      withdrawn: Every extraction behind their gold was withdrawn or no longer counts. Absent if there are none.
  export_manifest:
    description: The export manifest.
    members: {withheldSessions: "Colleagues' completed sessions that strict blinding hides from the caller.", gold: For a gold export., dormantSessions: "Completed sessions that are left out because their study is in no stage of the form.", studies: Studies with a session in it., answers: Answers in it., cut: The point in history that it describes.}
  export_cut:
    description: The point in a project's history that an export shows.
    members:
      asOf: Pass it as `asOf` to repeat the export.
      stamp: The export holds the records with this stamp or a smaller one.
      sealed: False if commands in flight could not be awaited, so that a repeated export may hold more.
  export_form_version:
    description: Sessions of one form version.
    members: {answers: Their answers.}
  export_file:
    description: One file of the export, as it was while the manifest was made.
    members: {name: Its name.}
  export_column:
    description: What one column of the table means.
    members: {name: "As in the header: the question's id, or `question[option]`.", question: The question., options: The options of a choice question. Cells contain their ids.}
