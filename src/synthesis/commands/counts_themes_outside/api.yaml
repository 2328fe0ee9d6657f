tags:
  Syntheses: Counts of studies, themes, and the results of your own scripts. See docs/guide/without-pooling.md.

parameters:
  synthesis: The id of a synthesis.

queries:
  path: Required. The path of a file in a run, such as `values.csv` or `figures/network.png`.

enums:
  count_display: A table shows one or two questions, bars show one, and a map of bubbles shows two.
  outside_export: An analysis's network, an analysis's rows, or a form's results.
  script_starter: A script to begin from. `network` reads a network, `diagnostic` a form's results, `blank` anything, and the others an analysis's rows. Without such an input, the folder has `blank`.
  script_item_kind: What a run of a script gives.
  script_place: Where the manuscript shows it.

operations:
  CreateSynthesis:
    tag: Syntheses
    summary: Store a synthesis
    audit: Created a synthesis
    description: Stores the definition of a synthesis without pooling. Its result is computed when it is read.
    request:
      definition: &definition {name: Studies by design, counts: {formId: 5b1d2e3f-4a5b-8c6d-9e7f-0a1b2c3d4e5f, rows: {questionId: design}, display: table}}
    response: &stored {commandId: 0a1b2c3d-4e5f-4a6b-8c7d-9e0f1a2b3c4d, stamp: "117203451199488002", id: &id 7c2e3f4a-5b6c-8d7e-9f80-1a2b3c4d5e6f, version: 1}
  UpdateSynthesis:
    tag: Syntheses
    summary: Replace a synthesis's definition
    audit: Changed a synthesis
    description: |
      It keeps its kind. A result as of an earlier time keeps the earlier definition. To add a script's run, upload each of
      its files and list them in `script.run`. If one is wrong, the whole run is refused, with the file and the line.
      A run of data that have since changed is accepted, and marked as outdated.
    request: {baseVersion: 1, definition: *definition}
    response: *stored
  DeleteSynthesis:
    tag: Syntheses
    summary: Delete a synthesis
    audit: Deleted a synthesis
    description: Versions, and results as of an earlier time, keep it.
    request: {baseVersion: 1}
    response: *stored
  ListSyntheses:
    tag: Syntheses
    summary: List the stored syntheses
    description: Returns their definitions in the order of their creation. It reads no study.
    response:
      items: [&synthesis {id: *id, version: 1, definition: *definition, actorId: 0a1b2c3d-4e5f-4a6b-8c7d-9e0f1a2b3c4e, at: "2026-03-01T09:30:00.000Z"}]
  GetSynthesisResult:
    tag: Syntheses
    summary: Compute a synthesis
    description: Reads the final answers of the included studies, all from one cut.
    response:
      synthesis: *synthesis
      summary: {id: *id, name: Studies by design, groups: [{key: 8d3f4a5b-6c7d-8e8f-80a1-2b3c4d5e6f70, name: Cohort, studies: [{id: 6f5e4d3c-2b1a-8f0e-9d8c-7b6a59483726, label: Lee 2020}]}]}
      counts:
        studyCount: 1
        rows: {label: Design, categories: [{label: Cohort, studyCount: 1}], overlaps: false}
        cells: [{row: 0, column: 0, studyCount: 1}]
        uncounted: []
  UploadOutsideFigure:
    tag: Syntheses
    summary: Upload the figure of an outside result
    audit: Uploaded the figure of an outside result
    description: |
      The body is a PNG or JPEG file of at most 16,000 pixels a side and 100 million in all, whose content shows its
      format. It is decoded, and anything else is `ValidationFailed`. The receipt's id is the `figureId`, and is the same
      for the same bytes. A project holds at most 2,000 figures and files of runs, and 256 MiB of them. A manuscript shows 24 MiB of them.
      The bytes are kept as they are, with any metadata, until the project is deleted.
    request: "PNG …"
    response: *stored
  ExportScriptFolder:
    tag: Syntheses
    summary: Download the folder in which a script runs
    description: |
      It has `data/NAME.csv` for each input, an RStudio project, `evidenced.R`, `evidenced.py`, and the scripts of the stored
      run or else a starter. NotFound if an input has no data, as when its analysis was deleted.
    response: "PK …"
  UploadScriptFile:
    tag: Syntheses
    summary: Upload a file of a script's run
    audit: Uploaded a file of a script's run
    description: |
      The body is the file, which must suit its `path`. The same bytes get the same id, and count once toward the
      limits of UploadOutsideFigure. Text is UTF-8. A run has these paths:

      - `read/NAME.csv`: the cells that the script read of an input, unchanged, with `study_id` and `study`. At least one.
        A copy with the empty column `all_columns`, as each input has it, is also compared in the columns that the input gains later.
      - `values.csv`: up to 500 rows with a unique `term` and an `estimate`. Optional columns are `conf.low`, `conf.high`, `p.value`,
        `measure`, `studies`, `participants`, `digits` (2; more for a small value, and none for a whole number without limits) and `interval` ("95% CI"). Others are ignored. `NA` is an empty cell.
      - `tables/NAME.csv`: headings, and up to 500 rows of 30 cells.
      - `figures/NAME.png`, `.jpg` or `.jpeg`.
      - `scripts/NAME`: any text.
    request: "term,estimate\r\nDrug v placebo,0.8\r\n"
    response: *stored
  PreviewRun:
    tag: Syntheses
    summary: Compare a run with the stored one
    description: Stores nothing, and refuses what UpdateSynthesis would refuse of this run.
    request: {files: [{path: read/network.csv, id: *id}, {path: values.csv, id: 8d3f4a5b-6c7d-8e8f-80a1-2b3c4d5e6f70}]}
    response:
      values: [{term: Drug v placebo, status: changed, before: OR 0.80 (95% CI 0.65 to 0.98), after: OR 0.83 (95% CI 0.68 to 1.01)}]
      files: [{path: read/network.csv, status: changed}, {path: values.csv, status: changed}]
  ExportRunFile:
    tag: Syntheses
    summary: Download a file of a script's run
    description: It has the bytes that were uploaded.
    response: "term,estimate\r\n"
  ExportSynthesisTable:
    tag: Syntheses
    summary: Download a synthesis's table
    description: |
      Its columns depend on the kind. A count has a line for each cell, including the empty ones. Themes have a line for each
      theme, statement and quote, whose `state` is `grouped`, `setAside` or `ungrouped`.
    response: "row,column,studies,studies_counted,study_labels\r\n"
  ExportSynthesisFigure:
    tag: Syntheses
    summary: Download a synthesis's figure
    description: In a journal's layout, with its pages below each other. NotFound if it has no figure, as for a count that is shown as a table.
    response: <svg xmlns="http://www.w3.org/2000/svg"/>

types:
  create_synthesis_request:
    description: A new synthesis.
    members: {definition: What it shows.}
  update_synthesis_request:
    description: The next version of a synthesis.
    members: {baseVersion: The version that you saw., definition: What it shows., textReread: You have reread a script's text beside its new results.}
  preview_run_request:
    description: A run that is not added yet.
    members: {files: Its uploaded files.}
  delete_synthesis_request:
    description: The synthesis to delete.
    members: {baseVersion: The version that you saw.}
  synthesis_definition:
    description: A synthesis that pools nothing. It has a name and exactly one other member.
    members:
      name: Its name, which is also the caption of its table or figure. A count with an empty name is named after its questions as they are now, in its result's `summary`.
      counts: Studies counted by their answers.
      themes: Extracted statements grouped into themes.
      outside: A typed result with only a digest of its data. Use `script` for a new one, or to replace it.
      script: An analysis in R or Python.
  synthesis:
    description: A stored synthesis.
    members:
      id: Its id.
      version: Rises with each change.
      definition: What it shows.
      actorId: Who changed it last.
      at: When.
  synthesis_list:
    description: A project's syntheses.
    members: {items: In the order of their creation.}
  synthesis_study:
    description: A study in a synthesis.
    members: {id: The id of its main report., label: Its label., statementsId: "In a theme, a digest of the study's statements in it."}
  synthesis_group:
    description: Studies that a synthesis puts together, such as those of a cell or a theme.
    members:
      key: Identifies the group across versions.
      name: Its name.
      text: The authors' text about it.
      studies: Its studies.
      figureId: The figure of an outside result.
  synthesis_summary:
    description: What a version stores of a synthesis, and what the changes compare.
    members:
      id: The synthesis.
      name: Its name.
      text: What it says as a whole.
      groups: Its groups of studies.
      run: The run of a script.
      leftOut: The limit that it exceeds. It then has no text and no groups.
  synthesis_change:
    description: How a synthesis differs between two times.
    members:
      synthesisId: The synthesis.
      name: Its latest name.
      status: Whether it changed.
      details: A sentence or two for each difference of a changed synthesis.
      notCompared: It was left out at one of the two times, so nobody knows whether its result changed. The status is then `changed`.
  synthesis_result:
    description: A synthesis with the result of its kind.
    members:
      synthesis: The stored synthesis at the cut.
      summary: Its groups of studies.
      figurePages: Its figure, as one SVG for each page. In a count, the `data-row` of a bar or bubble is an index into `cells`.
      counts: The result of a count.
      themes: The statements of a synthesis of themes. Each theme is one of the summary's groups.
      outside: The digests of a definition's `outside`.
      script: The run of a script, and whether it is outdated. A definition's `outside` is also presented so, with one input and a value without a term.
      retractions: Absent if none of its studies has a retracted report, or if it is an outdated outside result.
  synthesis_retractions:
    description: The studies of a synthesis that have a retracted report. They still count in it.
    members: {studies: Those studies., text: A sentence that names them.}

  count_axis:
    description: What divides the studies. Give `questionId` or `publicationYear`.
    members:
      questionId: A question of any kind but reference and series.
      publicationYear: Count by the year of each study's main report.
      label: The heading. By default, the question's label.
      width: Puts numbers, years and the years of dates in ranges of this width, which start at its multiples.
      mostFirst: Sorts the categories by their number of studies. Otherwise options keep the form's order, and numbers ascend.
  count_definition:
    description: The included studies of a form, counted by one or two questions.
    members:
      formId: A published form.
      rows: The first question.
      columns: The second question. If it is the same multiple choice, the cells count pairs of its answers, and the settings of `rows` apply to both.
      display: How the manuscript shows it.
  count_category:
    description: A row or a column.
    members:
      label: The answer or the range.
      studyCount: Its distinct studies.
      missing: It is "Not reported" or "Not sought". These come last.
  count_dimension:
    description: The rows or the columns of a count.
    members:
      label: Their heading.
      categories: In the order in which they are shown.
      overlaps: Some study is in several of them.
      lowest: The lowest number or year, as it is printed.
      highest: The highest.
  count_cell:
    description: A cell that has studies. They are in the group of the summary with the same index.
    members:
      row: An index into the rows' categories.
      column: An index into the columns' categories, or 0 without columns.
      studyCount: Its studies.
  count_result:
    description: The result of a count.
    members:
      studyCount: The studies that were counted. Percentages are of this number.
      notApplicable: Further studies, whose other answers hide a counted question.
      rows: Absent if there is a problem.
      columns: Absent for one question, or if there is a problem.
      cells: By row, and then by column.
      uncounted: Included studies without current final answers.
      sentence: The manuscript's sentence. Absent if no study was counted.
      note: What the numbers mean, for below a table.
      problem: Why nothing could be counted, such as more than 500 rows, 60 columns or 200,000 in all cells together.

  theme:
    description: What several studies found.
    members: {id: "Your id for it, unique in the synthesis.", name: Its name., text: The authors' account of it.}
  theme_assignment:
    description: The themes of one extracted statement.
    members:
      id: The statement, by its study and its words.
      answerId: The answer that holds it, which a correction keeps.
      themeIds: Its themes. None sets it aside.
      example: The manuscript's text quotes it.
  theme_grouping:
    description: How the final answers to one text question are grouped into themes.
    members: {formId: A published form., questionId: The question., themes: In their order., statements: Those that are grouped or set aside.}
  statement_quote:
    description: A passage that supports a statement.
    members: {page: Its page., text: Its words.}
  theme_statement:
    description: A final answer of an included study.
    members:
      id: A digest of its study and its words. The same words twice in one study are one statement.
      answerId: The answer that holds it, which a correction keeps.
      study: Its study.
      text: Its words.
      quotes: The answer's quotes.
      grouped: Somebody has put it in themes, or set it aside.
      themeIds: Its themes.
      example: The manuscript's text quotes it.
      beforeCorrection: How this answer was grouped under its earlier words. It has no effect.
  theme_result:
    description: The statements of a synthesis of themes.
    members:
      question: The question's label. Absent if the form has no study.
      statements: By study, and then by their words.
      ungroupedCount: Those that are new or corrected.
      studiesWithoutStatement: Included studies whose final answers have none.
      studiesNotFinal: Included studies without final answers.

  outside_source:
    description: The export that an outside result was computed from.
    members:
      export: Which export.
      analysisId: The analysis, for its rows or its network.
      formId: The form, for its final answers.
      dataId: A digest of the export's data, from the result's `outside.data`. Labels of studies, quotes and notes are not in it.
      asOf: When the export had those data.
  outside_estimate:
    description: An estimate, as decimals on the scale that people read.
    members:
      measure: Its name, such as "Odds ratio".
      value: The estimate.
      lower: The lower limit of its 95% interval.
      upper: The upper limit.
      credible: It is a credible interval.
  outside_definition:
    description: A result that another program computed.
    members:
      source: What it was computed from.
      method: How it was computed.
      text: What it shows.
      estimate: Its main estimate.
      studyCount: Its studies. By default, those of the export.
      participants: Its participants.
      figureId: Its figure.
      caption: The figure's caption.
  outside_data:
    description: The data that an export has at the cut.
    members:
      id: Their digest. Send it as `dataId`.
      asOf: The cut. Download the export with it, and send it as `asOf`.
      studyCount: The studies that have numbers or answers in it.
  outside_result:
    description: How an outside result relates to the review's data.
    members:
      data: Absent if the export cannot be made.
      problem: Why it cannot.
      outdated: The result has a `dataId`, and the export no longer has those data.
      estimateText: The estimate and its interval, as the manuscript prints them.
      figureLeftOut: Why its figure cannot be shown, such as a damaged file that an earlier release accepted.

  script_definition:
    description: An analysis that you run in R or Python. The daemon runs nothing. See docs/guide/own-script.md.
    members:
      inputs: The data that it reads.
      starter: What the folder has until a run has scripts. By default, one that suits the first input.
      method: How it computes its results.
      text: What they show.
      items: Where its values, tables and figures are shown. They may name what only a later run has.
      run: Its output.
      needsRereading: Set by the daemon when a run changes values, tables or figures under an unchanged text. Editing the text or `textReread` clears it.
  script_input:
    description: |
      A table for a script, with `study_id`, `study`, `year`, the numbers, and each description under its label. Empty columns are left out.
      A network has the columns of `network.csv`, and `scale`. Rows have those of `rows.csv` without weights or pooled numbers, and `sm`, `scale` and, if they are correlated, `study_label`.
      A form's results have a line for each arm's result or estimate, with names such as `outcome`, `events`, `n`, `mean`, `tp` and `yi`.
    members:
      name: The name of its file. Letters from A to Z, digits and `_`.
      export: Which data.
      analysisId: The analysis, for its rows or its network.
      formId: The form, for its results.
      outcome: Only the form's results of this outcome. GetSynthesisResult gives its present name.
      outcomeId: Set by the daemon for an outcome that the form lists, so that the input keeps it through a rename. Send it back, unless you change `outcome`.
  script_item:
    description: The choices for one value, table or figure. They carry over to the next run.
    members:
      kind: What it is.
      name: A value's term, or a file's name without its folder and extension.
      place: By default, the supplement.
      caption: Of a table or figure.
  script_run:
    description: The output of a script.
    members: {files: "Its files, as UploadScriptFile describes them.", addedBy: Set by the daemon., addedAt: Set by the daemon.}
  run_file:
    description: A file of a run.
    members: {path: Its path in the output folder., id: From the receipt of UploadScriptFile.}
  script_result:
    description: A script's run beside the review's data.
    members:
      asOf: The cut. With it, ExportScriptFolder gives these data.
      hasRun: A run was added.
      outdated: An input differs from the run's copy of it, or can no longer be made.
      typed: The run has no scripts.
      studyCount: The studies that the run read.
      inputs: Those of the definition, and then any that only the run has.
      values: In the order of `values.csv`.
      tables: In the order of the run's files.
      figures: Likewise.
  input_state:
    description: An input, compared with the run's copy. Cells compare as text, in the copy's columns. Order does not count.
    members:
      name: Its name.
      problem: Why it has no data.
      studyCount: Its studies at the cut.
      columns: Its columns at the cut.
      readColumns: Those that the run read.
      outdated: It outdates the run.
      changeCount: The studies that differ.
      changes: The first 200 of them.
  input_change:
    description: A study that differs from a run's copy.
    members:
      studyId: The study.
      label: Its label.
      status: How it differs.
      cells: Up to 30 cells of a changed study.
      rowsAdded: How many more rows a changed study has.
      rowsRemoved: How many fewer.
  cell_change:
    description: A cell that differs from a run's copy.
    members: {column: Its column., before: What the run read., after: What it holds at the cut.}
  run_value:
    description: A line of `values.csv`. Its decimals have up to 10 significant digits.
    members:
      term: Its name.
      measure: Such as `OR`.
      estimate: The estimate.
      lower: The lower limit.
      upper: The upper limit.
      p: The p value.
      studies: Its studies.
      participants: Its participants.
      interval: What the limits are, such as "95% CI".
      estimateText: The estimate as it is printed.
      limitsText: The limits likewise.
      text: The whole value likewise.
      place: Where the manuscript shows it.
  run_table:
    description: A table of a run. Its cells are text, and never markup.
    members:
      name: Its name.
      place: Where the manuscript shows it.
      caption: Its caption.
      fileId: Its file.
      headings: Its first row.
      rows: The others.
      leftOut: Why it has no cells here.
  run_table_row:
    description: A row of such a table.
    members: {cells: One for each heading.}
  run_figure:
    description: A figure of a run.
    members:
      name: Its name.
      place: Where the manuscript shows it.
      caption: Its caption.
      fileId: Its file.
      svg: A page that holds the image.
      leftOut: Why it has none.
  run_summary:
    description: What a version keeps of a run, besides its manuscript.
    members: {outdated: It was outdated., values: Its values., files: Its files., studies: Those that it read.}
  run_study:
    description: A study that a run read.
    members: {id: Its id., label: Its label in the copy., dataId: A digest of its rows there.}
  run_comparison:
    description: How a run differs from the stored one.
    members: {values: "Those of the new run, and then the deleted ones.", files: Likewise.}
  value_change:
    description: A value in two runs.
    members: {term: Its name., status: It has changed if it is printed differently., before: As it was printed., after: As it will be.}
  run_file_change:
    description: A file in two runs.
    members: {path: Its path., status: Whether it changed.}
