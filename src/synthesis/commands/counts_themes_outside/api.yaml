tags:
  Syntheses: Counts of studies, themes and outside results, which pool nothing. See docs/guide/without-pooling.md.

parameters:
  synthesis: The id of a synthesis.

enums:
  count_display: A table shows one or two questions, bars show one, and a map of bubbles shows two.
  outside_export: The export that an outside result was computed from.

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
    description: It keeps its kind. A result as of an earlier time keeps the earlier definition.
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
      for the same bytes. A project holds at most 200 figures, and 64 MiB of them. A manuscript shows 24 MiB of them.
      The bytes are kept as they are, with any metadata, until the project is deleted.
    request: "PNG …"
    response: *stored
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
    members: {baseVersion: The version that you saw., definition: What it shows.}
  delete_synthesis_request:
    description: The synthesis to delete.
    members: {baseVersion: The version that you saw.}
  synthesis_definition:
    description: A synthesis that pools nothing. It has a name and exactly one other member.
    members:
      name: Its name, which is also the caption of its table or figure. A count with an empty name is named after its questions as they are now, in its result's `summary`.
      counts: Studies counted by their answers.
      themes: Extracted statements grouped into themes.
      outside: A result that another program computed.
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
      outside: The state of an outside result.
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
