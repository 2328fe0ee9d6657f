queries:
  authors: The authors' line of the page. Without it, the page names nobody.
  uncached: Compute everything again, without the server's cache. The result is the same, and may take much longer.
  journal: |
    Lay the figure out for a journal: without its title, in pages of at most 875 by 1,013 pixels, whose text has 8 points
    at 190 mm. Several pages are nested `svg` elements below each other, each with `data-page` and complete in itself.
  part: Give only the paper or only its supplement. By default, one document has both.
  version: A saved version, whose stored results to give. Not with `asOf`.

enums:
  run_kind: How a piece of text is set. A `footnoteMark` is raised, and a `gap` asks for what the records lack.
  gap_place: The page of the console that fills a gap. With `authors`, only the finished file can.
  block_kind: Consecutive list items form one list. `references` marks the place of the list of references.
  figure_kind: What a figure shows.
  checklist_status: >-
    A `filled` item has content and no gap, a `partial` one has both, and a `missing` one has only gaps. The authors
    write the others, and a `notApplicable` one only if it applies.

operations:
  ExportResultsCsv:
    tag: Exports
    summary: Export results as one flat table
    description: |
      The gold of the included studies: one row for each point of a series or innermost instance, with a unique study label
      and the answers of the enclosing and referenced instances. Cells hold labels, not ids. `NotFound` if the form was not
      published. See `docs/api/columns.md#resultscsv`.

      `level` names the row's repeating question. A multichoice is followed by a column of 1 or 0 for each option. Several
      values in a cell are joined by `; `. A reserved column name, or one with a leading digit, gets `q_`.

      Column names come from the questions' ids, and are valid in R and Stata. One that would exceed 32 characters, or equal
      another, ends in a hash.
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

      An arm is compared with the control that it names, or else with the only control among its arms. If an estimate has both an
      interval and an SE, a difference uses the SE and a ratio the interval.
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
      The manuscript's methods and search strategies as plain text, without citations. What the authors must add is in
      square brackets. The wording may change between releases.

      It counts only current gold, and says how many studies that leaves out.
    response: "Methods\n\nReview question\n\nDoes aspirin prevent a second stroke?\n"
  ExportManuscript:
    tag: Exports
    summary: Build the manuscript
    description: |
      The methods, results, appendices and references of a paper, from one cut. Sections hold paragraphs, tables and
      figures, and each figure has its pages as SVG. What the records lack is a run of the kind `gap`, whose `place` says
      where to fill it. `checklist` maps PRISMA 2020's items to the sections. The wording may change between releases.

      A manuscript has at most 5,000 included reports. Beyond 32 MiB of tables, plots and text, or 24 MiB of uploaded
      figures, it leaves parts out and names them in gaps.
      It lists 2,000 results that were not pooled and 5,000 excluded reports, and counts the rest in a gap. No member is named.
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
  ExportValues:
    tag: Exports
    summary: List the numbers of the results and the PRISMA flow
    description: |
      Flat lists for a program that checks or writes a paper, such as Quarto. Rights and blinding are those of the manuscript.
      An id stays the same when something is renamed, except that of a subgroup whose name is free text.
    response:
      asOf: "2026-03-01T09:30:00.000Z"
      results:
        - { id: 0c9d1f6e-52b7-4a38-9e41-7d3a5b8c2f10, name: Cough at 7 days, kind: total, main: true, measure: RR, estimate: "0.6312", lower: "0.5021", upper: "0.7935", studies: 12, participants: "4318" }
      counts: [{ id: total_studies, name: Total studies included in review, unit: studies, n: 27 }]
      conclusions: []
  ExportManuscriptParts:
    tag: Exports
    summary: Build the paper and its supplement
    description: |
      `manuscript.json` as two documents from one cut. Each numbers its own tables, figures and references.
      A mention of the other document is a run of the kind `text` with a `target`.
      A section that both have gets `-supplement` after its `id` in the supplement. If no analysis is main, the paper reports all in full.
    query: {withFigures: "`false` leaves each page's `svg` empty and omits `rowStudyIds`. Drawings are most of a large manuscript. By default `true`."}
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
      It has no script, and its gaps become short marks. Text that was written for the paper is shown as it is.

      It has the limits of the manuscript, and at most 128 MiB. To fit, it leaves out and names its data and sources.
    response: "<!doctype html>\n"
  ExportVersionReaderPage:
    tag: Versions
    summary: Export a version's reader's page
    description: |
      The page of ExportReaderPage, from what the version stored. It also marks the reports that were retracted since.
      A recomputed version's page has no manuscript. The limit is 128 MiB.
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

types:
  review_values:
    description: The numbers of a review at one time.
    members:
      asOf: That time.
      results: Every estimate, but not those of leave-one-out or a meta-regression.
      counts: The counts of the PRISMA flow that are known.
      conclusions: Those of the summary of findings.
  result_value:
    description: An estimate, as people read it. Decimals are strings with up to 10 significant digits, and may have an exponent.
    members:
      id: Identifies it at every time. That of a total is the analysis's id, and that of a script's value is `SYNTHESIS/TERM`.
      name: The analysis or outcome, and which part of it this is.
      kind: "`total`, `subgroup`, `study`, `prediction`, `model` (a total under another assumption), `coefficient`, `test`, `outside`, `absolute` or `numberNeeded`."
      main: It is the total of a main analysis, a subtotal of one without a total, or a value of a script that is in the paper.
      outdated: It is of a script whose data have changed since its run.
      measure: An abbreviation such as `RR`, or else a name such as `proportion`. An absolute effect has `comparator`, `level` or `difference`. A test has its name, such as `subgroups` or `peters`.
      per: An absolute effect is per this many people or person-years.
      estimate: The effect, or a test's statistic. A number needed to treat is below 0 for one more harm.
      lower: The lower limit. Of a number needed to treat, the limit that favours the intervention most, unless that is infinite.
      upper: The other limit.
      p: The two-sided p value.
      i2: I², in percent.
      tau2: The variance between studies.
      studies: The studies that have weight.
      participants: Their participants, if the arms' sizes give a whole number.
      events: Their events in all arms.
      allStudies: With the studies that have a row but no weight, such as those without events.
      allParticipants: Likewise.
      allEvents: Likewise.
  flow_value:
    description: A count of the PRISMA flow.
    members: {id: Its key in the flow., name: Its label., unit: "`records`, `duplicates`, `reports` or `studies`.", n: The count.}
  conclusion_value:
    description: What a row of the summary of findings concludes.
    members: {id: Those of the table and the row., name: The outcome., conclusion: The conclusion.}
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
      correction: Only of a saved version. It says which error of the release that saved it may affect it. Show it with both parts.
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
      leftOut: Only for a gap that stands for a part which the manuscript leaves out. What that is, and why.
      forReaders: The gap is a warning, which a version's page shows as it is.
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
      retractionMark: The end of `text`, if the report is retracted and not replaced.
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
