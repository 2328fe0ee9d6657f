queries:
  authors: The authors' line of the page. Without it, the page names nobody.
  asOf: |
    Show the data as it was at this point: an RFC 3339 time, a date (the end of that day in UTC) or a stamp. The default
    includes all acknowledged work. Bibliographic fields and names are always the current ones. See `docs/api/as-of.md`.
  uncached: Compute everything again, without the server's cache. The result is the same, and may take much longer.
  formatVersion: |
    1 gives the rows and columns of release 0.2.0: answers, gold and screening results stay in when their study has left
    the stage, and there is no `gold/state` or `unsure`. 2 gives `review.zip` as in release 0.3.0, and 3 the
    characteristics as in 0.4.0. The default is the newest format.
  journal: |
    Lay the figure out for a journal: without its title, in pages of at most 875 by 1,013 pixels, whose text has 8 points
    at 190 mm. Several pages are nested `svg` elements below each other, each with `data-page` and complete in itself.
  part: Give only the paper or only its supplement. By default, one document has both.
  unsure: Add a last column `unsure`, which is true for a Maybe.
  exposure: Add a last column `exposureClass`. It is empty for adjudications, adopted votes and votes from before 0.6.0.
  allFields: Add the columns `referenceType`, `publisher`, `editors`, `articleNumber`, `retraction` and `supplementPaths`.
  readable: Head the columns with words for people and the questions' labels. The rows stay the same. These headings may change between releases.
  idsOnly: Leave out bibliographic fields and profile names, so that the same `asOf` always gives the same bytes.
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

enums:
  run_kind: How a piece of text is set. A `footnoteMark` is raised, and a `gap` asks for what the records lack.
  gap_place: The page of the console that fills a gap. With `authors`, only the finished file can.
  block_kind: Consecutive list items form one list. `references` marks the place of the list of references.
  figure_kind: What a figure shows.
  checklist_status: >-
    A `filled` item has content and no gap, a `partial` one has both, and a `missing` one has only gaps. The authors
    write the others, and a `notApplicable` one only if it applies.

operations:
  ExportReview:
    tag: Exports
    summary: Export the whole review as a zip
    description: |
      Every data set at one cut, and a manifest with classes, digests, coverage gaps, restores, erasures and what is withheld. Streamed.
      With `names`, `people.csv` has the names. See `docs/api/as-of.md`.
    query: {files: "Include the reports and supplements, which `files.csv` lists."}
    response: "(binary)"
  ExportStudies:
    tag: Exports
    summary: Export the status of every study
    description: |
      One row for each study, including those that were merged or removed.
    response: "study/id,status\r\n8c1d2e3f-4a5b-8c6d-9e7f-8091a2b3c4d5,active\r\n"
  ExportDecisions:
    tag: Exports
    summary: Export screening decisions
    description: |
      One row for each vote and adjudication that counts, with its reasons and notes.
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
      See `docs/api/exports.md`.

      If a fault or a loss of permission interrupts the export, the HTTP transfer fails visibly. The same data gives the
      same bytes.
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
  ExportResultsCsv:
    tag: Exports
    summary: Export results as one flat table
    description: |
      The gold of the included studies: one row for each point of a series or innermost instance, with a unique study label
      and the answers of the enclosing and referenced instances. Cells hold labels, not ids. `NotFound` if the form was not
      published. See `docs/api/results.md`.

      `level` names the row's repeating question. A multichoice is followed by a column of 1 or 0 for each option. Several
      values in a cell are joined by `; `. A reserved column name, or one with a leading digit, gets `q_`.
    response: "study,year,gold_state,arm,control,outcome,events,analysed\r\nAronson 1948,1948,current,BCG,false,Tuberculosis,4,123\r\n"
  ExportResultsXlsx:
    tag: Exports
    summary: Export results as a workbook
    description: |
      The table of `results.csv` as XLSX. Text is stored as text and never runs as a formula. The response starts when the
      workbook is complete. Limits: 128 MiB of text, and 32,767 characters in a cell.
    response: "(binary)"
  ExportCodebook:
    tag: Exports
    summary: Export the codebook of the results
    description: |
      One row for each column of `results.csv`, with its label, type, possible values and question.
    response: "column,label,type,values,measures\r\nevents,Participants with the event,integer,,events\r\n"
  ExportEffects:
    tag: Exports
    summary: Export the effect table
    description: |
      One row for each comparison, outcome and time in current gold, with the column names of metafor. `left-out.csv` names
      what is missing, ambiguous or impossible. `NotFound` if no question `measures` a result.
    response: "study,outcome,treatment,control,ai,n1i,ci,n2i\r\nAronson 1948,Tuberculosis,BCG,Unvaccinated,4,123,11,139\r\n"
  ExportLeftOut:
    tag: Exports
    summary: List what the exports for analysis leave out
    description: |
      One row for each study or result that the effect table or the risk-of-bias exports leave out, with the reason.
    response: "study,outcome,arm,reason,explanation\r\nHart 1977,,,noGold,The study has no final answers yet.\r\n"
  ExportBiasTable:
    tag: Exports
    summary: Export risk-of-bias judgements
    description: |
      Current gold: `Study`, a column for each domain, and `Overall` if the form has it. `NotFound` if no
      question `measures` a judgement.
    response: "Study,Randomisation,Missing outcome data,Overall\r\nAronson 1948,Low,Some concerns,Some concerns\r\n"
  ExportTrafficLight:
    tag: Exports
    summary: Draw the risk-of-bias traffic lights
    description: |
      The rows of `risk-of-bias.csv` as an SVG figure that also reads in greyscale. The limit is 50,000 judgements.
    response: "<svg xmlns=\"http://www.w3.org/2000/svg\"></svg>"
  ExportBiasRobvis:
    tag: Exports
    summary: Export risk-of-bias judgements for robvis 0.3.0
    description: |
      The rows of `risk-of-bias.csv`, always ending in `Overall` and a `Weight` of 1. "No information", and the overall
      judgement of a form without one, are `NA`.
    response: "Study,Randomisation,Missing outcome data,Overall,Weight\r\nAronson 1948,Low,NA,Some concerns,1\r\n"
  ExportAnalysisScript:
    tag: Exports
    summary: Get an R script for the effect table
    description: |
      Reads `effects.csv` and draws a forest plot for each outcome and time with metafor. It holds none of the project's
      data, and may change between releases. `NotFound` if the form has no effect table.
    response: "library(metafor)\n"
  ExportBiasSummary:
    tag: Exports
    summary: Draw the risk-of-bias summary
    description: |
      The unweighted share of each judgement in each domain, as an SVG figure. The limit is 50,000 judgements.
    response: "<svg xmlns=\"http://www.w3.org/2000/svg\"></svg>"
  ExportIncludedCsv:
    tag: Exports
    summary: Export the included studies
    description: |
      One row for each report that the PRISMA flow includes, with its study label and citation. A linked report
      follows its main report, under the same label, and its `Report` is `Additional`.
      See `docs/guide/manuscript.md`.
    response: "Study,Report,Authors,Year,Title\r\nAronson 1948,Main,Aronson JD,1948,Protective vaccination against tuberculosis\r\n"
  ExportIncludedXlsx:
    tag: Exports
    summary: Export the included studies as a workbook
    description: |
      The table of `included-studies.csv` as XLSX. Text is stored as text and never runs as a formula.
    response: "(binary)"
  ExportIncludedRis:
    tag: Exports
    summary: Export the included studies as RIS
    description: |
      The records of `references.ris` for the rows of `included-studies.csv`.
    response: "TY  - JOUR\r\nTI  - Protective vaccination against tuberculosis\r\nER  - \r\n"
  ExportExcludedCsv:
    tag: Exports
    summary: Export the full-text exclusions
    description: |
      One row for each report that the PRISMA flow excludes at full text, with its reason, then one for each external step
      of kind `excluded`. `Reports` adds up to `dbr_excluded` plus `other_excluded`.
    response: "Study,Reason for exclusion,Reports,Authors,Year\r\nHart 1977,Wrong population,1,Hart PD,1977\r\n"
  ExportExcludedXlsx:
    tag: Exports
    summary: Export the full-text exclusions as a workbook
    description: |
      The table of `excluded-studies.csv` as XLSX. Text is stored as text and never runs as a formula.
    response: "(binary)"
  ExportMethods:
    tag: Exports
    summary: Draft the methods of a paper
    description: |
      Plain text on the sources, the reviewers of each step, their agreement and how conflicts were settled. What the
      authors must add is in square brackets. The wording may change between releases.

      It counts only current gold, and says how many studies that leaves out.
    response: "Records were identified from Embase (n = 212; imported on 1 March 2026).\n"
  ExportManuscript:
    tag: Exports
    summary: Build the manuscript
    description: |
      The methods, results, appendices and references of a paper, from one cut. Sections hold paragraphs, tables and
      figures, and each figure has its pages as SVG. What the records lack is a run of the kind `gap`, whose `place` says
      where to fill it. `checklist` maps PRISMA 2020's items to the sections. The wording may change between releases.

      A manuscript has at most 5,000 included reports, and 32 MiB of text and figures.
    response:
      title: Honey for coughs
      softwareVersion: 0.6.0
      cut: { asOf: "2026-03-01T09:30:00.000Z", stamp: "116154556416000000", sealed: true }
      gapCount: 1
      sections:
        - id: funding
          level: 2
          title: Funding
          blocks:
            - kind: paragraph
              runs: [{ kind: gap, text: "[State the support for the review, and the role of its funders.]", place: protocol }]
      references: []
      checklist: [{ number: 25, topic: Who supported the review, status: missing, sectionIds: [funding] }]
  ExportManuscriptParts:
    tag: Exports
    summary: Build the paper and its supplement
    description: |
      `manuscript.json` as two documents from one cut. Each numbers its own tables, figures and references.
      A mention of the other document is a run of the kind `text` with a `target`.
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
  ExportManuscriptReferences:
    tag: Exports
    summary: Export the manuscript's references as RIS
    description: Every work that `manuscript.json` cites, studies and methods papers, with its number as `ID`.
    response: "TY  - JOUR\r\nID  - 1\r\nAU  - Lund, A.\r\nTI  - Honey for coughs\r\nER  - \r\n"
  ExportManuscriptMarkdown:
    tag: Exports
    summary: Export the manuscript as Markdown
    description: |
      `manuscript.json` in the dialect that pandoc reads. It links each page of a figure as a file in `figures/`, and
      `paper.zip` has those files.
    response: "% Honey for coughs\n\n# Methods {#methods}\n"
  ExportReaderPage:
    tag: Exports
    summary: Export the reader's page
    description: |
      One HTML file that works offline, sent as an attachment. It has the findings, the manuscript, each analysed number
      with its quote, and the data as CSV. It names no member, and holds no abstract, private note or query.
      `docs/api/reader-page.md` lists its contents.

      It has the limits of the manuscript, and at most 96 MiB.
    response: "<!doctype html>\n"
  ExportVersionReaderPage:
    tag: Versions
    summary: Export a version's reader's page
    description: |
      The page of ExportReaderPage, from what the version stored. It also marks the reports that were retracted since.
      A recomputed version's page has no manuscript. The limit is 96 MiB.
    response: "<!doctype html>\n"
  ExportPaper:
    tag: Exports
    summary: Export everything for a paper
    description: |
      One archive from one cut: the PRISMA diagram, the included and excluded studies, the methods, the manuscript, and the tables and
      figures of each published form that a stage uses. `README.txt` explains each file, names any that exceeded a limit
      and was left out, and lists the findings of the checks unless `asOf` is given. Later releases may add files.
    response: "(binary)"
  ExportCodebookXlsx:
    tag: Exports
    summary: Export the codebook as a workbook
    description: The table of `results-codebook.csv` as XLSX, with the limits of `results.xlsx`.
    response: "(binary)"
  ExportEffectsXlsx:
    tag: Exports
    summary: Export the effect table as a workbook
    description: The table of `effects.csv` as XLSX, with the limits of `results.xlsx`.
    response: "(binary)"
  ExportLeftOutXlsx:
    tag: Exports
    summary: Export what is left out as a workbook
    description: The table of `left-out.csv` as XLSX, with the limits of `results.xlsx`.
    response: "(binary)"
  ExportBiasTableXlsx:
    tag: Exports
    summary: Export risk-of-bias judgements as a workbook
    description: The table of `risk-of-bias.csv` as XLSX, with the limits of `results.xlsx`.
    response: "(binary)"
  ExportCharacteristicsCsv:
    tag: Exports
    summary: Export the table of study characteristics
    description: |
      One row for each study in the form's stages, and a column of gold for each question that is asked once. `To check` says
      why a study's gold is missing or in doubt. The study's id and the answers about its arms follow.
      `NotFound` if the form was not published.
    response: "Study,Design,Arms,To check,Study id\r\nAronson 1948,Randomised,BCG; Unvaccinated,,5c5219cb-161d-87d4-9bfa-e377484bdd17\r\n"
  ExportCharacteristicsXlsx:
    tag: Exports
    summary: Export the table of study characteristics as a workbook
    description: |
      The table of `characteristics.csv` as XLSX. Text is stored as text and never runs as a formula.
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
      One row for each study: `studyId`, the bibliographic fields and `labels`. Importing the file restores them.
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
  manuscript:
    description: The methods, results and appendices of a paper. No text in it is markup.
    members:
      title: The project's name.
      softwareVersion: The release that built it.
      cut: The state of the project that it shows.
      gapCount: How many runs are gaps.
      sections: In reading order. Each belongs to the nearest earlier section of a lower level.
      references: In the order in which they are first cited.
      checklist: The 27 items of PRISMA 2020, or for a scoping review the 22 of PRISMA-ScR. The section `checklist` has them as a table.
  manuscript_parts:
    description: A manuscript as the two files that a journal takes. Each block of the manuscript is in exactly one of them.
    members:
      paper: The methods and the main results.
      supplement: The rest, as numbered appendices. Its tables and figures are labelled S1, S2 and so on, and it has its own references.
  manuscript_cut:
    description: The state of a project that a manuscript shows.
    members:
      asOf: Its time, which other exports take as `asOf`.
      stamp: Its stamp.
      sealed: False if work that was still being saved may be missing.
  manuscript_section:
    description: A heading and what stands under it.
    members:
      id: Unique in the manuscript, and the same in later releases.
      level: The level of its heading.
      title: Its heading.
      blocks: Its content.
      analysisId: The analysis that it reports.
  manuscript_block:
    description: A paragraph, a list item, verbatim text, a table, a figure or the place of the references.
    members:
      runs: The text of a paragraph or a list item.
      text: Verbatim text, with its line breaks.
      table: The table.
      figure: The figure.
      supplement: The block is left out of the paper, and is in its supplement. So are the appendices, without this mark.
  manuscript_run:
    description: A piece of a paragraph, a caption or a cell.
    members:
      text: What a reader sees, such as "[3]" or "Table 2".
      reference: The number of the reference that a citation cites.
      target: The id of the section, table or figure that a cross-reference names.
      placeId: The analysis, form or study that a gap is about.
  manuscript_table:
    description: A table. Each row covers all columns.
    members:
      id: Unique in the manuscript.
      label: Such as "Table 2".
      caption: Without the label.
      columnCount: The number of columns.
      head: The heading rows.
      rows: The other rows.
      footnotes: The notes under it.
      wide: It needs a landscape page.
      analysisId: The analysis that it is about.
      formId: The form whose answers it shows.
  manuscript_row:
    description: A row of a table.
    members: {cells: From left to right., studyId: The study that it is about., analysisId: The analysis that it is about.}
  manuscript_cell:
    description: A cell of a table.
    members: {runs: Its text., span: "How many columns it covers, if more than one."}
  manuscript_footnote:
    description: A note under a table.
    members: {mark: Its letter. Absent for a note on the whole table., runs: Its text.}
  manuscript_figure:
    description: A figure in a journal's layout.
    members:
      id: Unique in the manuscript.
      label: Such as "Figure 2".
      caption: Without the label.
      alt: A description for readers who cannot see it.
      pages: One, or more for a long figure.
      analysisId: The analysis that it shows.
      formId: The form whose judgements it shows.
      rowStudyIds: The study of each `data-row` in the SVG.
  manuscript_page:
    description: One page of a figure.
    members: {file: A file name that is unique in the manuscript., svg: The page as standalone SVG.}
  manuscript_reference:
    description: A cited work.
    members:
      number: Its number, from 1.
      text: The reference without its DOI.
      doi: Its DOI.
      studyId: The record that it is, if the project has it.
      fields: Its parts, if they are known.
  reference_fields:
    description: What a reference manager needs of a cited work.
    members: {type: The kind of publication., authors: As the record lists them., title: Its title., journal: Its journal or book., volume: Its volume.,
      issue: Its issue., pages: Its pages., publisher: Its publisher., pmid: Its PubMed identifier., year: Its year.}
  checklist_part:
    description: A lettered row of an item, such as 10a.
    members: {letter: Its letter., topic: "What it asks for, in our own words.", sectionIds: The sections that report it.}
  checklist_item:
    description: An item of PRISMA 2020.
    members:
      number: Its number in the statement.
      topic: What it asks for, in our own words.
      sectionIds: The sections that report it.
      parts: Its lettered rows. With them, PRISMA 2020 has 42 rows.
  export_answer:
    description: One answer of an exported session.
    members: {path: "The enclosing elements, outermost first. An element's own path ends with itself."}
  export_record:
    description: One reviewer's completed answers for one study.
    members: {answers: "In the order of the table's rows and columns.", reviewerName: "With `names`, if the reviewer has one.", goldState: In gold exports., consensus: "One of the study's reviewers reconciled this gold."}
  gold_counts:
    description: The studies in a gold export by state, and those left out. Not in format version 1.
    members: {current: Sound gold., outdated: Gold whose candidates or options changed., queried: Gold with an open or accepted query., leftOut: Studies whose gold is not exported.}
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
