operations:
  PreviewProjectImport:
    tag: Projects
    summary: Preview the import of a sheet of results or a RevMan file
    description: |
      Changes nothing. The body is a CSV, TSV or XLSX file, a RevMan 5 file or a RevMan data package, and its content shows which.
      `Malformed` with the cause if it cannot be read. Needs the right to create projects. See `docs/api/importing-a-review.md`.
    query: &query
      name: The project's name. By default the review's title, or else the file's name.
      fileName: The file's name, which the project records as its origin.
      answers: 'The answers to the report''s questions, as JSON: `[{"id": "control", "value": "Placebo"}]`.'
    request: &file "Study,n.e,mean.e,sd.e,n.c,mean.c,sd.c\nLund 2020,48,31.5,10.25,50,38.2,11.125\n"
    response: &report
      kind: sheet
      name: Walking
      ready: true
      counts: {included: 1, excluded: 0, awaiting: 0, ongoing: 0, references: 0, outcomes: 1, results: 2, judgements: 0, analyses: 1}
      questions: []
      tables: []
      studies: [{label: Lund 2020, status: included, results: 2}]
      analyses: [{name: Pain, measure: MD, studyCount: 1, totals: [{computed: {estimate: "-6.7", lower: "-10.9329", upper: "-2.46711"}, differs: false}]}]
      totalsCompared: 0
      totalsDiffering: 0
      notTaken: []
      notTakenCount: 0
  ImportProject:
    tag: Projects
    summary: Create a project from a sheet of results or a RevMan file
    description: |
      Stores what the preview shows: studies, exclusions, final answers and analyses. The caller becomes administrator and reviewer.
      Nobody sees the project until it is complete. After a failure, the same request with the same key goes on where it stopped.
      `Malformed` while the preview is not `ready`.
    query: *query
    request: *file
    response: {commandId: 7d0c5d10-2f7e-4a51-9a51-0a8d6ff0a2c1, stamp: "117203451199488000", id: 3f0c31f1-94c5-8d5e-9b8f-5a0b9a6e7c11, report: *report}

enums:
  origin_kind: "`sheet`: CSV, TSV or XLSX. `revman5`: a RevMan 5 file. `revmanPackage`: a RevMan data package."
  origin_status: How the imported file listed a study. `awaiting` means awaiting classification.

types:
  project_import_receipt:
    description: An imported project.
    members: {id: The project's id., report: "As in the preview, without questions and tables.", versionId: "Of a RevMan file: the version that holds the review as imported. Absent if it is too large to be saved or needs too much memory; `notTaken` then says so."}
  project_import_report:
    description: How a file was read, and what its project has.
    members:
      kind: The kind of file.
      name: The project's name.
      title: "The review's title, if the file has one."
      doi: The review's DOI.
      ready: "It can be imported: no question is open, and there is no obstacle."
      obstacle: "Why it cannot be imported, such as a limit that it exceeds."
      counts: How much was read.
      questions: "What the file does not say, and the readings that can be corrected."
      tables: How each sheet was read.
      studies: The first 500 studies.
      analyses: "The file's analyses, or else those that its results suggest."
      totalsCompared: How many totals and subtotals the file states.
      totalsDiffering: How many of those differ from the computed ones.
      notTaken: The first 1000 things in the file that the project does not have.
      notTakenCount: How many there are in all.
  file_counts:
    description: How much was read from a file.
    members:
      included: Included studies.
      excluded: Excluded studies.
      awaiting: Studies awaiting classification.
      ongoing: Ongoing studies.
      references: References of all studies.
      outcomes: Outcomes.
      results: "Results: one for each arm or estimate."
      judgements: Judgements of the risk of bias.
      analyses: Analyses.
  file_question:
    description: A question about a file.
    members:
      id: Its id in `answers`. The id `direction` also answers every `direction:…` that has no answer of its own.
      topic: "`control`, `direction`, `spread` (SD or SE), `column` or `other`."
      text: The question.
      options: The possible answers. Any text if there are none.
      answer: "The answer in force, given or read from the file."
      open: It must be answered before the import.
  file_option:
    description: A possible answer to a question about a file.
    members: {value: What to send., label: What to show.}
  file_table:
    description: How one sheet was read.
    members: {name: The sheet's name., layout: Its layout in words., rowCount: Its rows of data., columns: Its columns.}
  file_column:
    description: How one column was read.
    members: {heading: Its heading., meaning: "What it was read as, in words.", questionId: The question that changes that., examples: Some of its values.}
  file_study:
    description: A study in a file.
    members: {label: Its name in the file., status: How the file lists it., results: How many results it has.}
  file_analysis:
    description: An analysis of an imported project.
    members:
      analysisId: Absent in a preview.
      number: "Its number in the file, such as 1.2."
      name: Its name.
      measure: Its effect measure.
      studyCount: The studies that have a row in it.
      totals: "The overall total, then the subtotals."
  file_total:
    description: A pooled result beside the file's.
    members:
      subgroup: Absent for the overall total.
      computed: What the project's plot shows.
      published: What the file states.
      differs: "The file states a total that is not computed here, or a number is off by more than 0.1 % of the interval's width."
  file_estimate:
    description: An estimate with its 95 % confidence interval.
    members: {estimate: The estimate., lower: The lower limit., upper: The upper limit.}
  file_omission:
    description: Something in a file that is not imported.
    members: {where: Where it is in the file., reason: Why it is not imported.}
  project_origin:
    description: The file that a project was imported from.
    members:
      kind: The kind of file.
      fileName: Its name.
      importedAt: When it was imported.
      title: The review's title.
      doi: The review's DOI.
      publishedOn: "When the review was published: YYYY, YYYY-MM or YYYY-MM-DD."
      searchedOn: "Its last search, in the same form."
      included: The included studies in the file.
      excluded: The excluded studies in the file.
      awaiting: Its studies awaiting classification.
      ongoing: Its ongoing studies.
