tags:
  Summary of findings: Tables of outcomes with absolute effects and GRADE ratings. See docs/methods/certainty.md.

parameters:
  table: The id of a summary-of-findings table.

enums:
  grade_design: Randomised trials start at high certainty. Other studies start low, or high if their risk of bias was judged with ROBINS-I.
  grade_domain: The first five lower the certainty. The last three raise it, and not for randomised trials.
  grade_certainty: GRADE's four levels.
  conclusion_direction: It is `lower` or `higher` if nobody has said which side is better.
  conclusion_size: The rater's choice. Without one, the smallest important effect tells `trivial` from `important`.
  grade_state: A rating is outdated while its row has another result than the one that its author saw.

operations:
  CreateGradeTable:
    tag: Summary of findings
    summary: Store a summary-of-findings table
    audit: Made a summary of findings
    description: Start from a proposal of GetSummaryOfFindings.
    request:
      definition: &definition {interventionId: drug, comparatorId: placebo, rows: [{id: death, outcome: Death, analysisId: 5b1d2e3f-4a5b-8c6d-9e7f-0a1b2c3d4e5f, importantPer1000: "20"}]}
    response: &stored {commandId: 0a1b2c3d-4e5f-4a6b-8c7d-9e0f1a2b3c4d, stamp: "117203451199488002", id: &id 7c2e3f4a-5b6c-8d7e-9f80-1a2b3c4d5e6f, version: 1}
  UpdateGradeTable:
    tag: Summary of findings
    summary: Replace a table's definition
    audit: Changed a summary of findings
    description: A row keeps its rating as long as it keeps its id. The summary as of an earlier time keeps the earlier table.
    request: {baseVersion: 1, definition: *definition}
    response: *stored
  DeleteGradeTable:
    tag: Summary of findings
    summary: Delete a table with its ratings
    audit: Deleted a summary of findings
    description: The summary as of an earlier time keeps it.
    request: {baseVersion: 1}
    response: *stored
  RateCertainty:
    tag: Summary of findings
    summary: Rate the certainty of a row
    audit: Rated the certainty of an outcome
    description: Pools the row's analysis, and refuses if its result is not the one that you name. It replaces an earlier rating and its confirmation. The receipt has the rating's version.
    request:
      rowId: death
      baseVersion: 0
      resultId: &result 8d3f4a5b-6c7d-8e8f-80a1-2b3c4d5e6f70
      judgement:
        design: randomised
        steps:
          - {domain: riskOfBias, levels: 0}
          - {domain: inconsistency, levels: 0}
          - {domain: indirectness, levels: 0}
          - {domain: imprecision, levels: 1, reason: The interval includes no effect.}
          - {domain: publicationBias, levels: 0}
    response: *stored
  ConfirmRating:
    tag: Summary of findings
    summary: Confirm a rating
    audit: Confirmed a rating
    description: A current rating is confirmed once, by a member other than its author. Confirming an outdated rating makes it your rating of the present result.
    request: {rowId: death, baseVersion: 2, resultId: *result}
    response: *stored
  WithdrawRating:
    tag: Summary of findings
    summary: Withdraw a rating
    audit: Withdrew a rating
    description: The row is then not rated.
    request: {rowId: death, baseVersion: 2}
    response: *stored
  ListGradeTables:
    tag: Summary of findings
    summary: List the stored tables
    description: Returns their definitions and ratings. It reads no study, so it does not say which ratings are outdated.
    response:
      items: [{id: *id, version: 1, definition: *definition, ratings: [], actorId: 0a1b2c3d-4e5f-4a6b-8c7d-9e0f1a2b3c4e, at: "2026-03-01T09:30:00.000Z"}]
  GetSummaryOfFindings:
    tag: Summary of findings
    summary: Compute the summary of findings
    description: Returns every table with its numbers, texts and ratings, all from one cut, and proposes a table for each comparison that has none.
    response: {tables: [], proposals: [{title: Ibuprofen compared with placebo, definition: *definition}], methods: [], currentCount: 0, unratedCount: 0, outdatedCount: 0}

members:
  composedNames: The parts of its names.

types:
  create_grade_table_request:
    description: A new table.
    members: {definition: What it shows.}
  update_grade_table_request:
    description: The next version of a table.
    members: {baseVersion: The table's version that you saw., definition: What it shows.}
  delete_grade_table_request:
    description: The table to delete.
    members: {baseVersion: The table's version that you saw.}
  rate_certainty_request:
    description: A rating of one row.
    members:
      rowId: The row.
      baseVersion: The version of the rating that you saw, or 0 if the row had none.
      resultId: The id of the row's `result` that you saw.
      judgement: What you judged.
  confirm_rating_request:
    description: The rating to confirm.
    members:
      rowId: The row.
      baseVersion: The version of the rating that you saw.
      resultId: The id of the row's present `result`, as you saw it.
  withdraw_rating_request:
    description: The rating to withdraw.
    members: {rowId: The row., baseVersion: The version of the rating that you saw.}
  assumed_risk:
    description: The risk of the event with the comparator. For a rate ratio, the rate.
    members:
      label: Its name, such as "Low risk". Each of several needs one.
      per1000: A decimal, per 1,000 people or, for a rate ratio, per 1,000 person-years. Absent for the median of the control arms.
      overall: Without `per1000`, take the risk in all control arms together instead of their median.
      source: Where a stated risk comes from. It is required then.
  familiar_scale:
    description: A scale that readers know, on which an SMD or a ratio of means is shown.
    members:
      unit: The scale's name or unit.
      sd: Its standard deviation, by which an SMD is multiplied.
      mean: The mean with the comparator, by which a ratio of means is multiplied.
      better: The scale's direction. By default, that of the analysis.
      source: Where the SD or the mean comes from.
  grade_row:
    description: One outcome, with an analysis or a narrative. A setting that the analysis's measure does not use is ignored.
    members:
      id: Your id for the row, unique in the table.
      outcome: The outcome's name. A time in it is widened to the pooled times, unless it is within 10% of each.
      outcomePhrase: The outcome as it reads inside its conclusion. For counts, rates and hazards it names the event, as in "the risk of death from stroke". Phrases do not follow a rename.
      followUp: When it was measured. The absolute effect of a hazard ratio needs it.
      analysisId: The analysis, which must make the table's comparison.
      subgroup: The name of one of its subgroups. By default, its total.
      risks: Up to three assumed risks. By default, the median of the control arms.
      eventFree: Count the people without the event, such as survivors. An assumed risk is still that of the event.
      scale: Converts an SMD or a ratio of means.
      importantPer1000: The smallest important difference in a risk or a rate.
      importantDifference: The smallest important difference in means, in the unit of the analysis or of `scale`. For an SMD without a scale, in standard deviations.
      outsideResultId: A script or an outside result, which gives a narrative its estimate, studies and participants.
      term: Which value of that script's run the row shows. It cannot be rated while the run is outdated.
      narrative: The result in words, where nothing was pooled.
      studyCount: The studies of a narrative. Without any, there is no evidence to rate. It cannot exceed the included studies.
      participants: The participants of a narrative.
      ids: What its subgroup, and the outcome in its title, refer to. Send them back.
  grade_definition:
    description: What a summary-of-findings table shows.
    members:
      title: By default, the comparison.
      population: Who the findings apply to. By default, the protocol's population.
      setting: Where the studies were done.
      interventionPhrase: The intervention as the singular subject of a conclusion, such as "treatment with statins". It is used with `comparatorPhrase`.
      comparatorPhrase: The comparator as it reads after "compared with".
      interventionId: The intervention, as in the analyses.
      comparatorId: The comparator, as in the analyses.
      rows: The outcomes, in order.
  grade_step:
    description: The judgement of one domain.
    members:
      domain: The domain.
      levels: By how many levels it changes the certainty. At most 3 for imprecision and for risk of bias under ROBINS-I, 1 for a dose response or opposing confounding, and otherwise 2.
      reason: Why. It is required unless `levels` is 0, and becomes a footnote.
  grade_judgement:
    description: What a person judged. The certainty follows from it.
    members:
      design: Sets the start level.
      steps: One for each of the five domains that lower the certainty, and any of the others.
      size: The size of the effect. With the direction and the certainty it gives the sentence.
      statement: Replaces the suggested sentence.
  grade_result:
    description: A row's result at one time.
    members:
      id: A digest of the pooled and absolute effects, the smallest important effect, and each study's numbers and risk of bias.
      text: The result in words.
  grade_rating:
    description: The rating of one row.
    members:
      rowId: The row.
      version: Rises with each change, not always by one.
      judgement: What was judged.
      result: The result that its author saw.
      actorId: Its author.
      at: When it was made.
      confirmedBy: The second member who confirmed it for the same result.
      confirmedAt: When they did.
  grade_table:
    description: A stored table.
    members:
      id: Its id.
      version: The version of its definition. A rating does not change it.
      definition: What it shows.
      ratings: At most one for each row.
      actorId: Who last changed the definition.
      at: When they did.
  grade_table_list:
    description: A project's stored tables.
    members: {items: In the order of their creation.}
  grade_estimate:
    description: A number with its 95% confidence interval, each to ten significant digits.
    members: {estimate: The estimate., lower: The lower limit., upper: The upper limit.}
  grade_effect:
    description: An absolute effect.
    members:
      overallRisk: "`comparator` is the risk of all control arms together, because the row asks for that or their median is 0 or 1."
      label: The name of its assumed risk.
      per: The numbers are per this many people or person-years. Absent for means.
      comparator: The assumed risk, rate or mean.
      intervention: The same with the intervention.
      difference: The intervention's less the comparator's.
      numberNeeded: For a difference in risk, if it is known which side is better.
  grade_number_needed:
    description: The number needed to treat, rounded up. It is above 0 for one more benefit, and below 0 for one more harm.
    members:
      estimate: At the estimated difference.
      best: At the limit that favours the intervention most. Absent if that is no difference.
      worst: At the other limit, likewise.
      text: As it is printed, such as "NNTB 98 (77 to 165)".
  grade_cell:
    description: A cell as it is printed.
    members: {lines: Its lines of plain text., marks: The letters of its footnotes.}
  grade_footnote:
    description: A note under a table.
    members: {mark: Its letter., text: Its plain text.}
  grade_facts:
    description: What bears on one domain.
    members: {domain: The domain., facts: Sentences that judge nothing.}
  grade_suggestion:
    description: The sentence that a rating would give.
    members:
      certainty: The rating's level.
      statement: The sentence.
      size: The rating's size.
      template: The sentence with `{intervention}`, `{comparator}` and `{outcome}` in place of the phrases, for a preview. Only for a row with an analysis.
      absenceTemplate: Replaces `template` if the comparator's phrase is "no" and the intervention's, as in "no diabetes". Absent in a review of an intervention.
  grade_phrases:
    description: How the names read in a row's conclusion. Each is the stored phrase, or else a proposal from the name, which may be empty.
    members:
      outcome: For the row's `outcomePhrase`.
      intervention: For the table's `interventionPhrase`. Absent if nothing is compared.
      comparator: Likewise, for its `comparatorPhrase`.
  composed_names: {description: "The names in an analysis that begin with an outcome: its title, its chosen results and its `biasResults`.", members: {complete: "No other name follows a rename."}}
  composed_name: {description: Such a name. It follows a rename of this outcome only., members: {outcome: "Its id is in the definition's `ids`.", unit: "Of a chosen result, if it is the listed one. It follows a correction of that.", afterUnit: "The rest of `name`."}}
  grade_conclusion:
    description: What a rated row concludes. A version stores it, and the changes compare it.
    members:
      direction: Absent for a trivial effect, at very low certainty, and where nothing is compared.
      size: Absent at very low certainty, and if neither the rater nor a smallest important effect gives one.
      certainty: Absent while the rating is outdated.
      statement: Its sentence, or the narrative.
      byAuthors: The authors wrote the statement.
      restrictionId: A digest of the analysis's restrictions, whatever their labels and order. Absent without any.
      intervention: Its name. This and the next five are absent in a row without an analysis, and in a version saved before 0.8.0.
      comparator: Likewise.
      outcome: The row's name for it.
      event: What the numbers count, if that is named.
      time: The times of the pooled results, or else the row's follow-up.
      lastTime: The longest of the results' times that is a duration. Absent in a version saved before 0.9.0.
      subgroup: Absent for the total.
      estimate: The estimate as the sentence rounds it, which the changes compare. Only for a row with an analysis and without a `size`.
      resultKeys: Digests of some of its results. Under another time or subgroup, a conclusion that shares one has only been relabelled.
  grade_row_view:
    description: One outcome with its result and rating.
    members:
      contradiction: Where the current rating's size or design contradicts the records. The checks list it.
      id: The row's id.
      outcome: The outcome's name.
      analysisId: Its analysis.
      state: Whether it has a rating of its present result.
      cells: One for each of the table's columns.
      result: What a rating names. Absent if there is nothing to rate.
      problem: Why its analysis gives no result.
      importantEffect: The smallest important effect with its unit, if the row has a difference to compare it with.
      request: What the authors should state in this row. It is a gap in the manuscript.
      measure: The measure's name, such as "risk ratio".
      pooled: The pooled effect.
      studyCount: The studies, with those that gave no estimate.
      studiesWithoutEstimate: How many gave none, such as trials without events.
      participants: The participants, as far as they are known.
      effects: The absolute effects. Empty if there is none, and a footnote then says why.
      rating: The stored rating.
      certainty: The rating's level, also if it is outdated.
      certaintyText: As it is printed, such as "Moderate (outdated)" or "Not rated".
      statement: The sentence of a current rating. It has `[outcome]` where it needs an `outcomePhrase`.
      phrases: Only for a row with a result of an analysis.
      briefStatement: The generated sentence for a place under the row's name and follow-up, which it does not repeat. Only in the present tables.
      lacksPhrases: The sentence of its current rating needs a phrase that is not stored. It is a gap in the manuscript.
      conclusion: Absent without a rating or a result.
      change: What has changed since an outdated rating was made.
      suggestions: The sentence of a rating without a `size`, for each level that has one.
      sizedSuggestions: The sentence for each size, at each level above very low. Only for an estimate that compares two groups.
      sizeFacts: What helps to choose the size.
      domains: The facts for the five domains that lower the certainty. Empty without an analysis.
      hasFunnel: The analysis has a funnel plot of these studies.
  grade_table_view:
    description: A table as it is printed.
    members:
      unnamedArm: A side has the placeholder of an estimate that was entered without arms.
      id: Its id.
      version: The version of its definition.
      definition: What it shows.
      title: Its title.
      columns: The headings. Outcome, participants, pooled effect, comparator, intervention, difference, certainty and meaning. A table of single groups has the range of the studies in place of the comparator, and the prediction interval in place of the difference.
      rows: The outcomes.
      footnotes: In reading order.
      legend: Its abbreviations.
      population: That of the definition, or else that of the protocol.
  grade_proposal:
    description: A table for a comparison that has none.
    members: {title: The comparison., definition: "A row for each main analysis's total, or else for each subtotal that is not at baseline."}
  grade_summary:
    description: The summary of findings.
    members:
      tables: The stored tables.
      proposals: Tables that could be stored.
      methods: The sentences of the methods that these tables make true.
      currentCount: Rows with a rating of their present result.
      unratedCount: Rows without a rating, other than narratives without studies.
      outdatedCount: Rows whose rating is outdated.
