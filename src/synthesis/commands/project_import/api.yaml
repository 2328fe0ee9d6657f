operations:
  PreviewProjectImport:
    tag: Projects
    summary: Preview the import of a sheet of results or a RevMan file
    description: |
      Changes nothing. The body is a CSV, TSV or XLSX file, a RevMan 5 file or a RevMan data package, and its content shows which.
      SyRF's quantitative export is known by its columns, and has questions but no tables or recipes.
      `Malformed` with the cause if it cannot be read, and `ValidationFailed` if it needs `encoding`. Needs the right to create projects. See `docs/api/importing.md#importing-a-review`.
    query: &query
      name: The project's name. By default the review's title, or else the file's name.
      fileName: The file's name, which the project records as its origin.
      answers: 'The answers to the report''s questions, as JSON: `[{"id": "control", "value": "Placebo"}]`.'
      minLevel: A daemon whose `supportedLevel` is lower responds with 400. During an upgrade, this keeps an older release from reading the file differently from its preview.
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
      `Malformed` while the preview is not `ready`. The doubts `recipes` and `better`, and `differences` where the data point at no column, only leave their analyses `unconfirmed`.

      A name of more than 360 bytes is shortened, and ends in a code of the whole name, so two names stay two. A study that awaits
      classification or is ongoing is included by its abstract and undecided at full text.

      Of a RevMan file, O-E and variance become an estimate, swapped events a "(non-event)" outcome, and further rows of one trial
      arms of their own. A row without participants, or with an SD or SE of 0, is left out and listed. An analysis keeps an
      outcome of its own if its kind of data, unit, numbers, judgements or trials differ from its namesake's.
    query: *query
    request: *file
    response: {commandId: 7d0c5d10-2f7e-4a51-9a51-0a8d6ff0a2c1, stamp: "117203451199488000", id: 3f0c31f1-94c5-8d5e-9b8f-5a0b9a6e7c11, report: *report}
  GetImportReport:
    tag: Projects
    summary: Get the report on the import that made the project
    description: How the file was read, what was not taken, the totals at that time, the doubts, and the recipes. Later work changes only the doubts and `loads`.
    response:
      origin: {kind: sheet, fileName: walking.csv, importedAt: "2026-03-01T09:30:00.000Z", included: 1, excluded: 0, awaiting: 0, ongoing: 0}
      details:
        counts: {included: 1, excluded: 0, awaiting: 0, ongoing: 0, references: 0, outcomes: 1, results: 2, judgements: 0, analyses: 0}
        readings: [{id: "direction:Pain", text: "Is lower or higher better for Pain?", answer: Lower is better, source: given}]
        readingCount: 1
        analyses: []
        totalsCompared: 0
        totalsDiffering: 0
        notTaken: []
        notTakenCount: 0
      doubts: []

members:
  recipeAnswers: The given answers that can be sent with `recipes`.

enums:
  reading_source: "`given`: a person answered. `assumed`: a doubt that nobody answered before the import. `read`: the file says so."
  origin_kind: "`sheet`: CSV, TSV or XLSX, also from SyRF. `revman5`: a RevMan 5 file. `revmanPackage`: a RevMan data package."
  origin_status: How the imported file listed a study. `awaiting` means awaiting classification.

types:
  project_import_receipt:
    description: An imported project.
    members: {id: The project's id., report: "As in the preview, without questions, tables, plots, differences, `recipeAnswers` and `recipeResults`. Recipes of more than 256 KiB are only in the project's import report.", versionId: "Of a RevMan file: the version that holds the review as imported. Absent if it is too large to be saved or needs too much memory; `notTaken` then says so."}
  project_import_report:
    description: How a file was read, and what its project has.
    members:
      kind: The kind of file.
      name: The project's name.
      title: "The review's title, if the file has one."
      doi: The review's DOI.
      ready: "It can be imported: no question that can change a number is open, and there is no obstacle."
      obstacle: "Why it cannot be imported, such as a limit that it exceeds."
      counts: How much was read.
      questions: "What the file does not say, and the readings that can be corrected."
      tables: How each sheet was read.
      studies: The first 500 studies.
      analyses: "The file's analyses, or else those that its results suggest."
      totalsCompared: How many totals and subtotals the file states.
      totalsDiffering: How many of those differ from the computed ones.
      unusedAnswers: The ids of the first 100 answers that nothing asked for. They may be mistyped.
      notTaken: The first 1000 things in the file that the project does not have.
      notTakenCount: How many there are in all.
      plots: "One for each of `analyses`, in that order."
      differences: "For each outcome of a sheet, the columns in which its rows differ. Those most likely to change a meaning come first."
      doubtCount: How many doubts have no answer.
      recipeResults: "What each of `recipes` took, in that order. Only in a preview."
    rendered: &recipes
      recipes:
        type: array
        maxItems: 2000
        items: {$ref: "#/components/schemas/Recipe"}
        description: "The recipes by which the file is read: those that were sent, or else those that its headings propose. A RevMan file has none."
  file_answer:
    description: An answer to a question about a file.
    members: {id: The question's id., value: "One of its options' values, or any text if it has none."}
  recipe_result:
    description: What one recipe took from its rows.
    members:
      table: Its index in `tables`.
      outcomes: "The outcomes that it gave, as `plots` name them."
      taken: Rows that gave a result.
      filtered: Rows that the recipe leaves out.
      incomplete: Rows that lack a number.
      continued: Rows that take a name from the row above.
      leftOut: The filtered and incomplete rows among the table's `rows`.
      firstRows: "Its first rows, by slot."
  left_out_row:
    description: A row that gave no result.
    members: {row: Its number., reason: "`filtered` or `incomplete`."}
  recipe_row:
    description: A row as a recipe reads it.
    members: {row: Its number., slots: Its slots.}
  recipe_slot_text:
    description: What a row has in one slot.
    members: {slot: The slot., arm: "The position in the recipe's `arms`, from 1. Absent for one of its `slots`.", text: The text.}
  file_row:
    description: A row of a sheet.
    members: {number: Its number., cells: "Its cells, from column A on."}
  file_plot:
    description: An analysis as the project will show it.
    members:
      outcome: "The name of its outcome, as `differences` and `questions` have it."
      reviewer: "In a load with a column of reviewers, whose rows it pools. Each has plots of their own, up to 200 in all."
      sentence: "What it pools, and its total."
      warning: "As in the analysis's result."
      modelNote: "Its model and its kind of interval, in a sentence. Absent if nothing is pooled."
      better: "As in the analysis's definition."
      combinedRows: The labels of the rows in which several arms of one side are combined.
      rowCorrelation: "As in the analysis's definition."
      conversions: "As in the analysis's definition."
      forestSvg: "Its forest plot. A preview draws up to 30 plots with 5,000 rows in all, and leaves out the others."
      sketchSvg: "The plot at 384 pixels, without arms and notes. It replaces `forestSvg` for a sheet that is sent as `application/vnd.evidenced.import`."
  file_difference:
    description: A column in which the rows of one outcome differ.
    members:
      outcome: The outcome's name.
      heading: The column's heading.
      values: Up to 8 of its values in these rows.
      otherRowCount: How many rows have further values.
      questionId: The question that says what the column is.
  file_value:
    description: A value in a column.
    members: {text: The value. Absent for empty cells., rowCount: How many rows have it.}
  file_reading:
    description: "A question about an imported file, and the answer by which the file was read."
    members: {id: The question's id., text: The question., answer: The answer in words., source: Where the answer came from.}
  import_details:
    description: How a file was read when it became a project.
    members:
      counts: How much was read.
      readings: "The first 500 answers: those given or assumed, then those read from the file."
      readingCount: How many there are in all.
      analyses: "The analyses that the import made, each with its total at that time and up to 20 subtotals that differed from the file's."
      totalsCompared: How many totals and subtotals the file states.
      totalsDiffering: How many of those differed from the computed ones.
      notTaken: The first 1000 things in the file that the project did not get.
      notTakenCount: How many there are in all.
  origin_report_view:
    description: The report on the import that made a project.
    members:
      origin: The file. Absent if the project was not made from one.
      details: Absent also if it was imported by release 0.6.0 or before the upgrade from it was activated.
      doubts: "What the import assumed, whether confirmed since or not."
      loads: "The recipes of the latest 5 loads of tables of results, newest first. A load replaces one with the same recipes in its stage. Dry runs are not listed."
    rendered: *recipes
  load_recipes_view:
    description: How a load read its table of results.
    members: {stageId: The stage., operationId: The load. It may have been refused or undone since., at: When it began.}
    rendered: *recipes
  results_preview:
    description: How a load would read its file as a table of results.
    members:
      isResults: The same load would read it so. Otherwise it is loaded by its columns, unless recipes are sent.
      ready: "It is read so, no question that can change a number is open, and there is no obstacle. A dry run then checks the rows."
      obstacle: Why it cannot be read as a table of results.
      questions: "What the file does not say, and the readings that can be corrected."
      tables: How each sheet was read.
      differences: "For each outcome, the columns in which its rows differ."
      recipeResults: "What each of `recipes` took, in that order, from the rows of all reviewers."
      analyses: "What the results would pool to, as a check of the reading; with several reviewers, those of the first. The load stores no analysis."
      plots: "One for each of `analyses`, in that order."
    rendered: *recipes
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
      topic: "`control`, `direction`, `spread` (SD or SE), `column`, `value` (what a value in a column means), `arm` (its intervention) or `other`."
      text: The question.
      options: The possible answers. Any text if there are none.
      answer: "The answer in force, given or read from the file."
      open: "Nobody has answered it, and the file does not settle it. It must be answered before the import, unless it is a doubt that changes no number."
      doubt: "It is open, and the preview reads the file by `answer` meanwhile."
      proposal: The likeliest answer to a doubt. Absent if a person has to choose.
      outcome: The only outcome that a doubt concerns. Absent if it may concern any.
  file_option:
    description: A possible answer to a question about a file.
    members: {value: What to send., label: What to show.}
  file_table:
    description: How one sheet was read.
    members:
      name: The sheet's name.
      layout: Its layout in words.
      rowCount: Its rows of data.
      columns: Its columns.
      sheet: What a recipe's `sheet` calls it. Absent outside a workbook.
      firstRow: The number of its first row of data.
      lastRow: The number of its last row of data.
      read: "It was read. Other sheets are listed only for `application/vnd.evidenced.import`."
      rows: "Its first 300 rows that are not empty, with the headings; fewer if it is very wide. Only for `application/vnd.evidenced.import`."
  file_column:
    description: How one column was read.
    members:
      letter: "Its letter, by which a recipe names it."
      heading: Its heading.
      meaning: "What it was read as, in words."
      questionId: The question that changes that. Absent if only a recipe can.
      examples: Some of its values.
      hidden: The workbook hides it.
      values: "Up to 100 of its distinct values. Only for `application/vnd.evidenced.import`."
      otherRowCount: How many rows have further values.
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
      ratioOfMeans: It pools the ratio of the means, whatever its `measure`.
      studyCount: The studies that have a row in it.
      totals: "The overall total, then the subtotals."
      role: The role that the import proposes for it. Absent from a sheet, where all analyses are main ones.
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
      syrf: Only if the file is SyRF's export.
  syrf_reading:
    description: How SyRF's export was read.
    members:
      chosenControls: A person chose the control of some cohorts.
      lastTimes: The last time that a cohort shares with its control is pooled.
      missingCodes: In some column, 999 and 9999 were read as missing.
      realCodes: In some column, they were read as numbers.
      missingColumns: If both hold, the headings under which they were missing. Absent for more than 20.

schemas:
  Recipe:
    type: object
    description: Which columns of a sheet make a result. See `docs/api/recipes.md`.
    properties:
      sheet: {type: string, description: The sheet's name. By default the first sheet.}
      rows: {type: array, minItems: 1, maxItems: 2, items: {type: integer, format: int64, minimum: 1}, description: "The first row of data, and optionally the last. By default from row 2 on."}
      slots: {$ref: "#/components/schemas/RecipeSlots"}
      arms: {type: array, items: {$ref: "#/components/schemas/RecipeSlots"}, description: "Each arm's slots, the control last unless `isControl` says otherwise. With a row for each arm: one entry, whose `arm` or `isControl` is a column."}
      where: {type: array, items: {$ref: "#/components/schemas/RecipeFilter"}, description: A row is taken only if all of these hold.}
      skip: {type: array, items: {type: integer, format: int64, minimum: 1}, description: The numbers of rows to leave out.}
      cells:
        type: object
        additionalProperties: {type: array, items: {type: string}}
        description: 'By column, what a compound cell holds, in order: `{"E": ["mean", "sd"]}`.'
      pool: {type: string, enum: [MD, SMD, ROM, RR, OR, RD], description: "The measure of the analysis. With `SMD`, two arms' counts are converted from their odds ratio."}
      repeats: {type: string, enum: [studies, first, arms, experiments, effects], description: What several rows of one study are. `effects` may share participants.}
      madeFor:
        type: object
        additionalProperties: {type: string}
        description: Returned with each recipe. The heading of each letter, as `Mean (2 of 3)` if it repeats, and the study of each skipped row, so that a changed file raises the question `changed`.
  RecipeSlots:
    type: object
    description: A source for each slot, such as `study`, `outcome`, `mean` or `participants`.
    additionalProperties: {$ref: "#/components/schemas/RecipeSource"}
  RecipeSource:
    description: One part, or a list of parts that is joined to a name.
    oneOf:
      - {$ref: "#/components/schemas/RecipePart"}
      - {type: array, items: {$ref: "#/components/schemas/RecipePart"}}
  RecipePart:
    description: "A column's letter, `title` (the last lone text above the row), a fixed text, or a column with options."
    oneOf:
      - {type: string}
      - {$ref: "#/components/schemas/RecipeText"}
      - {$ref: "#/components/schemas/RecipeColumn"}
  RecipeText:
    type: object
    description: The same text for every row.
    required: [text]
    properties:
      text: {type: string, description: The text.}
      fallback: &fallback {type: boolean, description: It counts only if the other parts are empty.}
      maybeOfMeans: {type: boolean, description: "Of a proposed measure: it may be a ratio of means, which the question `ratio` asks."}
  RecipeColumn:
    type: object
    description: A column. Proposed recipes set the marks; keep them on a part that you do not change.
    required: [column]
    properties:
      column: {type: string, description: Its letter.}
      map: {type: object, additionalProperties: {type: string}, description: 'What its values mean, ignoring case. `""` is the empty cell, and `*` the rest.'}
      fallback: *fallback
      lenient: {type: boolean, description: "Its heading suggested the slot, and nobody chose it. A column of designs with this mark also describes the studies."}
      maybeSquared: {type: boolean, description: It may hold the squares of the values.}
      maybeLog: {type: boolean, description: It may hold logarithms.}
      ofLog: {type: boolean, description: It belongs to the logarithm of the estimate.}
  RecipeFilter:
    type: object
    description: 'A condition on a row. `""` is the empty cell.'
    required: [column]
    properties:
      column: {type: string, description: The column's letter.}
      is: {type: array, items: {type: string}, description: Its value is one of these.}
      not: {type: array, items: {type: string}, description: Its value is none of these.}
