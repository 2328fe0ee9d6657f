tags:
  Analyses: Meta-analyses of the final answers. See docs/methods/analyses.md.

parameters:
  analysis: The analysis's id.

enums:
  effect_measure: Risk ratio, odds ratio, risk difference, mean difference, Hedges' g, hazard ratio or rate ratio; or a measure of one group.
  pooling_model: Random effects by REML or DerSimonian-Laird, or a common effect by inverse variance or Mantel-Haenszel.
  pooling_conventions: Those of R's metafor, or those of RevMan 5 for zero cells, Hedges' g and totals of participants.
  subgroup_kind: What tells one study's subgroups apart. `arm` is the intervention's arm, such as its dose. `outcome` shows each of the definition's outcomes apart.
  analysis_totals: A total and the subgroups' subtotals, only the subtotals, or neither.
  shared_control: "`divided` gives each of the study's rows an equal part of the control. `combined` shows all of it in each row, and combines the study's arms for the total; the subgroups are then not tested."
  analysis_role: >-
    A `main` analysis is in the paper's text, and is proposed for the summary of findings. The others get a row in a table there, and
    their plots are in the supplement. `other` is for a further outcome or comparison.
  row_order: By the study's label or year, by effect, or the heaviest first.
  unanswered_rule: Whether a study, experiment or arm without the answer is in a restricted analysis.
  critical_risk_rule: Whether an analysis pools results at critical risk of bias. ROBINS-I advises against it.
  trim_fill_estimator: How trim and fill counts the missing results. `L0` uses all ranks, and `R0` the run of the most extreme ones.
  prediction_method: How a prediction interval is calculated. `metafor` is as that package's `predict`.
  asymmetry_test: The regression test of an analysis's funnel plot. For SMDs, `egger` is that of Pustejovsky and Rodgers.
  ratio_test: The regression test of the funnel plots of odds and risk ratios.
  score_type: A final score, or a change from baseline.

operations:
  CreateAnalysis:
    tag: Analyses
    summary: Store an analysis
    audit: Created an analysis
    description: >-
      Start from the first of ProposeAnalyses's `proposals`, with its `sorting`. Omitted members get what a proposal has, and are stored:
      the review's model and interval, `glmm`, the listed `unit`, `biasFormId`, `predictionInterval`, `asymmetryTest` and `criticalRisk`.
      To store none, name the member in `clear`.
    request:
      definition: &definition {name: Pain at 6 weeks, formId: 3d2c1b0a-9f8e-8d7c-8b6a-594837261504, interventionId: drug, comparatorId: placebo, outcomes: [Pain], times: [6 weeks], measure: MD, unit: mm, better: lower}
      sorting: &sorting {version: 0, interventions: [{id: drug, name: Ibuprofen}, {id: placebo, name: Placebo}], arms: [{arm: Ibuprofen 400 mg, interventionId: drug}, {arm: Placebo, interventionId: placebo}, {arm: Sham}]}
    response: &stored {commandId: 0a1b2c3d-4e5f-4a6b-8c7d-9e0f1a2b3c4d, stamp: "117203451199488002", id: &id 5b1d2e3f-4a5b-8c6d-9e7f-0a1b2c3d4e5f, version: 1}
  UpdateAnalysis:
    tag: Analyses
    summary: Replace an analysis's definition
    audit: Changed an analysis
    description: >-
      Results as of an earlier time keep the earlier definition. Send the whole definition, as ListAnalyses has it. One that omits a stored
      member is refused with the error `omittedSetting`, which points to that member. To remove it, name it in `clear`.
    request: {baseVersion: 1, definition: *definition}
    response: *stored
  DeleteAnalysis:
    tag: Analyses
    summary: Delete an analysis
    audit: Deleted an analysis
    description: Results as of an earlier time remain available.
    request: {baseVersion: 1}
    response: *stored
  SortArms:
    tag: Analyses
    summary: Sort the review's arms into interventions
    audit: Grouped the arms
    description: Replaces the sorting for all analyses. The receipt has its new version.
    request: {sorting: *sorting}
    response: *stored
  SortOutcomes:
    tag: Analyses
    summary: Sort the reported outcomes and times into the review's own
    audit: Grouped the outcomes and times
    description: Replaces this sorting for all analyses. The receipt has its new version.
    request:
      outcomeSorting: &outcomeSorting {version: 0, outcomes: [{name: Death, sortedAs: Mortality}, {name: Cost}], times: [{name: Week 6, sortedAs: 6 weeks}]}
    response: *stored
  ChooseMethods:
    tag: Analyses
    summary: State the review's statistical methods
    audit: Chose the statistical methods
    description: >-
      The analyses that had the earlier model and interval get the new ones, and so do later analyses that name none. Plots and the
      manuscript report only the chosen tests. ListAnalyses has the present methods. The receipt has their new version.
    request: {methods: {version: 0, model: derSimonianLaird, hartungKnapp: true, regressionTest: true}}
    response: *stored
  ConfirmImportDoubts:
    tag: Analyses
    summary: Confirm readings that the import of the project assumed
    description: |
      Records that the caller has checked them, and has corrected the data or the analyses where one was wrong. It changes no number.
      An analysis is `unconfirmed` while one of its `doubts` is open. `GetImportReport` lists them all. `NotFound` for an unknown id.
    request: {ids: [doubt1]}
    response: *stored
  ListAnalyses:
    tag: Analyses
    summary: List the stored analyses
    description: Returns their definitions, and reads no study.
    response:
      items: [&analysis {id: *id, version: 1, definition: *definition, actorId: 0a1b2c3d-4e5f-4a6b-8c7d-9e0f1a2b3c4e, at: "2026-03-01T09:30:00.000Z"}]
      sorting: *sorting
      outcomeSorting: *outcomeSorting
  ProposeAnalyses:
    tag: Analyses
    summary: Propose analyses from the final answers
    description: >-
      Lists the arms, outcomes, times and units that the studies report, and suggests how to combine them. It stores nothing. The protocol's analyses
      come first, with all interventions against their controls. Without any, it joins only arms whose names differ in their dose. A time such as "Visit 1" may be a baseline, so until it is sorted it is proposed only
      if there is no other. Counts are proposed as an odds ratio if a case-control study gives some of them.
    query: {withProtocol: "`false` keeps the interventions apart: it omits the protocol's analyses and their two sides. By default `true`.", protocolApart: "`true` gives the protocol's analyses only under `protocol`. The other members are then those of `withProtocol=false`."}
    response: {proposals: [{definition: *definition, studyCount: 4, times: [{name: 6 weeks, studyCount: 4}], units: [{name: mm, studyCount: 4}]}], sorting: *sorting, arms: [], forms: [], outcomeSorting: *outcomeSorting, outcomes: [], times: []}
  ListResultsNotPooled:
    tag: Analyses
    summary: List the results that are in no analysis
    description: Returns every final result of an included study that no analysis has in its rows, as it was entered, with the reason.
    response:
      results:
        - {studyId: 6f5e4d3c-2b1a-8f0e-9d8c-7b6a59483726, label: Lee 2020, formId: 7a6b5c4d-3e2f-4a1b-8c9d-0e1f2a3b4c5d, outcome: Stroke, type: estimate, result: "Exposed v Unexposed: HR 1.02 (95% CI 0.95 to 1.10)", "n": 48000, adjustedFor: "age, sex", reason: otherMeasure, explanation: Does not give the odds ratio that is pooled.}
      unreadStudies: 0
  ExportNotPooledCsv:
    tag: Analyses
    summary: Export the results that are in no analysis
    description: The list of ListResultsNotPooled as CSV. It is refused if that list is incomplete.
    response: "study,design,outcome,time,subgroup,unit,change,type,result,n,adjusted_for,reason,explanation,study_id\r\n"
  ExportNotPooledXlsx:
    tag: Analyses
    summary: Export the results that are in no analysis as a workbook
    description: The table of `not-pooled.csv` as XLSX, with the limits of `results.xlsx`.
    response: "(binary)"
  GetAnalysisResult:
    tag: Analyses
    summary: Pool an analysis
    description: Returns the rows with their sources, the pooled effect and the plots, all from one cut.
    response:
      analysis: *analysis
      studies: [{id: 6f5e4d3c-2b1a-8f0e-9d8c-7b6a59483726, label: Lee 2020, reason: notReported, explanation: No result was entered for this outcome., needsAttention: false, options: [], obstacles: []}]
      rows: []
      subgroups: []
      suggestsHartungKnapp: false
      title: Pain at 6 weeks
      measureName: Mean difference
      testsEffect: true
      totals: all
      methods: No study could be pooled.
      forestSvg: <svg xmlns="http://www.w3.org/2000/svg"/>
  ExportAnalysisForest:
    tag: Analyses
    summary: Download the forest plot
    description: Studies without a row are listed under it, with the reason.
    response: <svg xmlns="http://www.w3.org/2000/svg"/>
  ExportAnalysisFunnel:
    tag: Analyses
    summary: Download the funnel plot
    description: With fewer than ten studies, the figure only says so.
    response: <svg xmlns="http://www.w3.org/2000/svg"/>
  ExportAnalysisBubble:
    tag: Analyses
    summary: Download the bubble plot
    description: Draws the effects against the first numeric moderator. Without such a regression, the figure only says so.
    response: <svg xmlns="http://www.w3.org/2000/svg"/>
  ExportAnalysisLeaveOneOut:
    tag: Analyses
    summary: Download the leave-one-out plot
    description: Draws the pooled effect without each row or, for correlated rows, each study, with I² and Cook's distance. If there is none, the figure only says so.
    response: <svg xmlns="http://www.w3.org/2000/svg"/>
  ExportAnalysisRows:
    tag: Analyses
    summary: Download an analysis's rows
    description: Has a line for each row, each experiment of a combined row, and each study that is left out.
    response: "study,study_id\r\n"
  ExportAnalysisNetwork:
    tag: Analyses
    summary: Download the sheet for a network meta-analysis
    description: |
      Applies the analysis's outcome, times and rules to every pair of interventions, with a line for each comparison in each study,
      as R's netmeta reads it. NotFound if the analysis compares nothing, has subgroups within studies, or exceeds a network's limits.
      `TE` is the effect of `treat1` against `treat2`, and a ratio is its natural logarithm. `note` says why it is empty.
      So that a study's effects add up, all its arms get the 0.5 for a zero cell, an SMD uses the pooled SD of all arms, and Peto's
      odds ratios become ordinary ones. A study whose effects still differ by over 0.001 has none.
      See docs/guide/own-script.md.
    response: "studlab,treat1,treat2,TE,seTE,sm\r\n"
  ExportAnalysisMethods:
    tag: Analyses
    summary: Download an analysis's methods paragraph
    description: Names the measure, the model and the adjustments that were applied.
    response: We pooled mean differences.
  ExportAnalysisMetafor:
    tag: Analyses
    summary: Download a script that reproduces the analysis
    description: The R script holds the numbers, and needs only metafor.
    response: library(metafor)

types:
  create_analysis_request:
    description: A new analysis.
    members:
      definition: What it pools.
      number: "Its number in the manuscript, such as 1.2: two whole numbers from 1 to 9999. One that is malformed, or is another analysis's, is the error `invalidAnalysis` at `/number`. Before the upgrade's activation, a number is `Refused`. The name never gives one."
      clear: Optional members of `definition` that get no value, not even their default.
      sorting: Replaces the review's sorting in the same command. A new name is stored only on one of this analysis's two sides, or as not analysed. Others wait for SortArms.
  update_analysis_request:
    description: The next version of an analysis.
    members:
      baseVersion: The version that you saw.
      definition: "What it pools. With `nameHasNumber`, a `name` that begins with the old or the new number and a space holds that number. So for the title \"1.1 mg\" of analysis 1.1, send \"1.1 1.1 mg\"."
      sorting: Replaces the review's sorting in the same command.
      number: "Another number, as in CreateAnalysis. If omitted or null, the analysis keeps its own. With `nameHasNumber`, changing or clearing it also removes the old one from the start of the name. Before the upgrade's activation, both are `Refused`."
      clear: Optional members of `definition` to remove, or `number`.
      resetsOmitted: Has no effect. It is read only so that a retry of an update from before 1.0 gets its receipt.
  delete_analysis_request:
    description: The analysis to delete.
    members: {baseVersion: The version that you saw.}
  sort_arms_request:
    description: The next sorting.
    members: {sorting: All interventions and arms.}
  confirm_import_doubts_request:
    description: Doubts to confirm.
    members: {ids: Their ids. One that is confirmed already keeps its first confirmation.}
  import_doubt:
    description: A reading of an imported file that the import assumed, because nobody answered its question.
    members:
      id: Its id within the project.
      text: The question.
      assumed: "The answer that was assumed, in words."
      proposed: "The answer that the file suggests, if that is another."
      formId: The form that holds the imported results.
      outcome: The present name of the outcome that it concerns. Absent if it concerns all of the form's.
      raisedAt: When the file was imported.
      confirmedBy: Who confirmed it.
      confirmedAt: When. Absent while it is open.
      ids: What `outcome` refers to.
  choose_methods_request:
    description: The next methods.
    members:
      methods: All of them.
      changesAll: Also change the analyses that have a model or an interval of their own. With `reml`, correlated rows keep theirs, and a GLMM takes only the interval.
  review_methods:
    description: The methods that the review states once, for all its analyses.
    members:
      version: 0 until somebody has chosen them. In a request, the version that you saw.
      model: An analysis whose measure rules out Mantel-Haenszel gets inverse variance. With `reml`, one with `glmm` stays a GLMM.
      hartungKnapp: Use the Hartung-Knapp interval instead of Wald's.
      regressionTest: Report the regression test of a funnel plot's asymmetry.
      beggTest: Report Begg's rank correlation test.
      trimAndFill: Report trim and fill, with this estimator.
      ratioTest: The regression test for odds and risk ratios, in analyses that name none. By default, stored analyses keep Egger's, and proposals name Peters'.
  sort_outcomes_request:
    description: The next sorting of outcomes and times.
    members: {outcomeSorting: All sorted names.}
  name_assignment:
    description: What one reported outcome or time means in this review.
    members:
      name: The name as it was entered. Case and outer spaces are ignored.
      studyId: Makes this an exception for one study.
      sortedAs: The review's name for it, which may be the same. Absent if its results are not analysed.
  outcome_sorting:
    description: How the reported outcomes and times are sorted into the review's own.
    members:
      version: 0 before the first sorting. In a request, the version that you saw.
      outcomes: The sorted outcomes. Those in the form's list or in a stored analysis need no entry.
      times: The sorted times. A duration, such as "8 weeks", and "Baseline" need no entry.
      ids: What the names in `outcomes` refer to. Send them back. A name without one means what has that label now.
  time_window:
    description: A range of follow-up times, with both ends. Each member is a duration, such as "3 months".
    members:
      from: The earliest time. By default, any after baseline.
      to: The latest time. By default, any.
      preferred: A study gives its time nearest to this one. By default, its latest.
  change_direction:
    description: The direction of changes from baseline, as they were entered.
    members:
      studyId: The study. Absent for all studies without an entry, unless their scale runs the other way. A study with scales of both directions gives it for the one on which lower is better.
      better: "`lower` if less pain is printed as −8, and `higher` if it is printed as an improvement of 8."
  healthy_value:
    description: What a healthy subject scores, for a normalised mean difference without a sham's mean.
    members:
      studyId: The study. Absent for all studies without an entry.
      unit: The unit or scale of the results that it applies to. Absent for results without one.
      value: A decimal.
  listed_subgroup:
    description: A subgroup that the definition names.
    members:
      name: Its heading. It holds the answer, time, arm, scale, outcome or participants of this name.
      includes: Further such names that it holds.
      window: For subgroups by time, the times that it holds. A time goes to the first window that includes it.
      from: For subgroups by a number, the lowest that it holds, as a decimal. Ranges must not overlap.
      to: The highest.
  intervention:
    description: What an analysis compares.
    members: {id: Any text that is unique in the review., name: Its name in the plots.}
  arm_assignment:
    description: The intervention of the arms with one name.
    members:
      arm: The name. Case and outer spaces are ignored.
      studyId: Makes this an exception for one study.
      interventionId: Absent for an arm that is not analysed, such as a sham.
      armKey: In an exception, the study's `armKey` from the proposals. The exception then stays with that arm, whatever it is called.
  arm_sorting:
    description: How the review's arms are sorted into interventions.
    members:
      version: 0 before the first sorting. In a request, the version that you saw.
      interventions: The interventions.
      arms: The sorted names. A study with results for any other name waits.
  analysis_scale:
    description: How results in one unit or scale join the analysis.
    members:
      unit: Absent for results without a unit.
      factor: For a mean difference or a rate, one of this unit in the unit of the analysis, such as 7 for weeks in days.
      better: The scale's direction, for studies that do not state it.
  conversion_sign:
    description: Whether a result that is converted to another measure runs against the analysis.
    members:
      studyId: The study. Absent for all studies without an entry, unless their final answers settle it.
      reversed: More events, a higher score or a positive correlation in this result mean a lower value of the analysis's outcome.
  analysis_conversions:
    description: What the analysis may estimate for a study that lacks the numbers of its measure. No answer is changed.
    members:
      medians: Estimate a mean and an SD from a median with its quartiles, its range or both.
      tests: Calculate a missing SD or standard error from a p or t value.
      changeCorrelation: The correlation between baseline and final scores, above -1 and below 1. It gives the SD of a change.
      otherStudies: Take a missing SD from the other studies on the same scale.
      otherMeasures: Convert between odds ratios, SMDs and correlations.
      signs: For `otherMeasures`, which way the converted results run.
      otherRatios: Pool odds ratios, risk ratios and hazard ratios together. They are taken as equal, as for a rare event, unless there is a `comparatorRisk`.
      comparatorRisk: For `otherRatios`, the comparator's risk at which one ratio is converted to another, above 0 and below 1.
  analysis_exclusion:
    description: A study that is left out on purpose.
    members: {studyId: The study., reason: Printed under the plot.}
  analysis_restriction:
    description: The answers to one question that a study, an experiment or an arm of the intervention must have.
    members:
      questionId: One of the form's `moderators`, its `year`, or one of the `appraisalTotals` of `biasFormId`.
      choiceIds: The choices to keep, from that question's `choiceIds`.
      from: The lowest number to keep, as a decimal.
      to: The highest.
      unanswered: By default, one without the answer waits, and the checks list it.
  analysis_choice:
    description: Which of a study's results count.
    members:
      studyId: The study.
      results: From the study's `options`. Several must be subgroups that share no participant.
      ids: For each of `results`, its key from the study's `optionKeys`. The key decides, for as long as that result exists.
  analysis_definition:
    description: What one meta-analysis pools, and how.
    members:
      name: The title of its plots. It follows a renamed outcome only if it is that outcome's label, alone or with a time.
      event: What its counts, rates or hazards are of. Read only for outcomes whose entry in the form's list has no `event`.
      formId: The form whose final answers it reads.
      interventionId: The intervention. Absent for a proportion, a rate or a correlation.
      comparatorId: The comparator, likewise. A single mean has none either.
      singleMean: Pool the mean of the intervention's arms, without a comparison. Needs the measure `MD`.
      conversions: By default, none.
      outcomes: The names that mean this outcome.
      times: The times that count, in order of preference. An empty string stands for results without a time. May be empty beside a window.
      measure: The effect measure.
      unit: The unit of a mean difference or a rate. For an SMD, the scale to which `better` refers.
      better: The direction of benefit. By default, that of the first study that states one in this unit.
      neitherBetter: No side is better, so the result does not have `lacksDirection`. A stated direction or event wins.
      scales: Other units and scales.
      score: An SMD pools only these, by default final scores. A mean difference prefers them where a study has both.
      model: A new analysis that names none gets that of the review's methods. Absent means `reml`.
      hartungKnapp: Use the Hartung-Knapp interval instead of Wald's. With `glmm` or `threeLevel`, use the t distribution.
      smallStudyTests: Give the funnel plot and its tests from three studies instead of ten.
      experimentsApart: Give each independent experiment of a paper a row.
      subgroupQuestionId: Form subgroups by this question about the study, the experiment, the arm or the result, by the year, or by an appraisal's total.
      subgroupsByBias: Form subgroups by the overall risk of bias.
      biasFormId: The form that judges the risk of bias. A new analysis gets its own form if that does, or else the only one that does.
      biasResults: The judged results that apply, beside those that are named like the outcome.
      withoutHighRisk: Leave out studies at high, serious or critical risk of bias.
      criticalRisk: >-
        What becomes of results that ROBINS-I judged critical, in any form. A new analysis gets `leftOut`, or that of its main analysis.
        Absent means that they are pooled, and the checks list them. Refused until the upgrade is activated.
      exclusions: Studies to leave out.
      restrictions: Pool only what meets all of these.
      trimFillEstimator: Report trim and fill with this estimator, whatever the review's methods say.
      choices: Settles studies with several results for the same participants.
      window: Further times that count, after those in `times`.
      changes: A mean difference needs these before changes join final scores.
      peto: Use Peto's odds ratio. Needs the measure `OR`. Its usual model is `inverseVariance`, which is then the default.
      ratioOfMeans: Pool the ratio of the means instead of their difference. Needs the measure `MD` or `SMD`. Units need no conversion, and changes from baseline are not used.
      mantelHaenszelRandom: Take Q around the Mantel-Haenszel estimate, which RevMan calls "M-H, Random". Needs the model `derSimonianLaird`.
      glmm: Pool a proportion or a rate in a generalised linear mixed model of the counts, in place of REML. A new analysis of proportions that names no model gets it. Any other `model`, and `threeLevel`, overrule it.
      threeLevel: Nest the rows within their studies. Needs the model `reml` and `experimentsApart`.
      resultsApart: >-
        Gives each outcome, time, scale and dose a row, as results on different participants. A shared control is divided. Needs
        `threeLevel` and no `rowCorrelation`. An update that only removes the correlation gets it.
      rowCorrelation: >-
        Gives each outcome, time, scale and dose a row, with cluster-robust intervals. It is the assumed correlation of rows that share
        participants, from 0 to 0.9. Needs `threeLevel`.
      predictionInterval: >-
        `t` takes t with one degree of freedom fewer than there are studies, and needs five. A new analysis gets `t`, or
        that of its main analysis. Absent means `metafor`, except for correlated rows.
      asymmetryTest: >-
        The regression test of the funnel plot. `peters` applies to odds ratios, risk ratios and proportions, and `none` also omits Begg's
        test. A new analysis gets `none` for proportions, and `peters` for those ratios unless the review states a test. Absent means the review's.
      freemanTukey: Pool proportions by the double arcsine, to continue a published review.
      conventions: By default `metafor`.
      moderators: Adds a meta-regression on these questions, from the form's `moderators` and `year`, and the `appraisalTotals` of `biasFormId`.
      logModerators: Those of `moderators` whose natural logarithm is fitted. A row whose answer is not above 0 is left out of the regression.
      healthyValues: For the measure `NMD`. A sham's mean comes first.
      subgroupsWithin: Form subgroups within the studies, so that one study may have a row in each.
      subgroups: The subgroups that come first, in this order. Others follow under their own names.
      onlyListedSubgroups: Leave out the subgroups that `subgroups` does not list.
      totals: By default, a total is drawn if no participant can be in it twice. With subgroups of participants, `all` declares that they share nobody.
      sharedControl: For a control that several subgroups share. By default each has all of it, and there is no total.
      role: >-
        Its place in the paper. By default `main`, or `sensitivity` with `withoutHighRisk`.
      mainAnalysisId: >-
        For a subgroup or sensitivity analysis, the one that it belongs to. By default, the main analysis of the same comparison,
        outcomes and times.
      order: The order of the rows in each subgroup. By default `label`.
      axisFrom: The left end of the forest plot's axis, as a decimal. A ratio is given as a ratio.
      axisTo: Its right end.
      subgroupHeading: "With `subgroupQuestionId` or `subgroupsWithin: participants`: what the subgroups are formed by, in the plot and the methods."
      ids: What its outcomes and subgroups refer to. Send them back. A name without one means what has that label now.
  analysis:
    description: A stored analysis.
    members: {id: Its id., version: Rises with each update., definition: What it pools., actorId: Who stored this version., at: When it was stored., ownModel: "It keeps its model when the review's methods change, even if they now have the same.", assumedCorrelation: "Its `rowCorrelation` is still the one that the import assumed, so changing it is no amendment.", number: "Its number in the manuscript, such as 1.2, from RevMan or a request. Once an analysis has one, those without form a last group. If none has one, or an import repeated one, the manuscript counts from 1.", nameHasNumber: "The name begins with `number` and a space, as an import from RevMan or a release up to 0.9.0 stored it. The manuscript prints that number once. It holds while a changed name still begins so. Any other name is printed whole.", importedExclusions: "The studies among the `exclusions` that an import left out. The manuscript asks for a reason until theirs is changed."}
  analysis_list:
    description: A project's analyses.
    members:
      items: All of them, in the order of their creation.
      sorting: The interventions that they compare.
      outcomeSorting: The sorted outcomes and times.
      methods: The review's statistical methods, or the defaults.
      ownModelCount: How many analyses have another model or interval than those.
  analysis_number:
    description: One final answer that a row uses.
    members:
      label: What it is, such as Mean.
      value: As it was entered.
      questionId: Its question.
      path: Its answer path.
      quotes: Where the paper reports it.
  analysis_source:
    description: One reported result that a row uses.
    members:
      part: "`intervention`, `comparator`, `sham`, or `effect` for a reported estimate."
      arm: The name of its arm.
      result: Its outcome, time and subgroup.
      shownAs: The same without a time that is not stated. Absent in a version saved before 0.9.0.
      numbers: The numbers, before any conversion.
  analysis_interval:
    description: A 95 % interval.
    members:
      lower: The lower limit.
      upper: The upper limit.
  analysis_test:
    description: A significance test.
    members:
      statistic: Q, or t for the test of asymmetry. With `robustDf`, F in place of Q.
      df: Its degrees of freedom.
      robustDf: Those of a cluster-robust t, or of the denominator of F. Below 4, conclude nothing.
      p: The p value.
  analysis_fit:
    description: A pooled effect, as a ratio, proportion, rate or correlation where it is one. Numbers are strings with up to 10 significant digits, and may have an exponent.
    members:
      rowCount: The estimable rows.
      studyCount: The studies among them.
      estimate: The effect.
      interval: Its confidence interval.
      p: Its two-sided p value. Ignore it unless the result has `testsEffect`.
      heterogeneity: Cochran's Q, from two rows.
      i2: I², in percent.
      tau2: The variance between studies, on the scale of the model. Only for random effects.
      tau2Interval: Its Q-profile interval. Not for leave-one-out.
      prediction: The prediction interval, for random effects. One by t needs five studies.
      tau2Between: With three levels, the part of `tau2` between studies.
      tau2Within: The part between the experiments of a study.
      robustDf: The degrees of freedom of a cluster-robust interval.
      inconclusive: Correlated rows have fewer than 4 of those, or no such interval. Conclude nothing from the interval or the p value.
      participants: Of correlated rows, with everybody counted once. Absent if a size is unknown.
  analysis_other_correlation:
    description: The total of correlated rows under another assumption.
    members: {correlation: In place of `rowCorrelation`., pooled: The total.}
  analysis_other_model:
    description: A fragile total or subtotal under another choice.
    members:
      key: "`otherModel` for the common instead of random effects or the reverse, or `wald` for Wald's instead of Hartung-Knapp's interval."
      name: That choice in words.
      subtotal: It is a subtotal.
      subgroup: The name of that subtotal.
      estimate: The effect.
      interval: Its confidence interval.
  analysis_arm:
    description: "One side's numbers as they are pooled: combined, converted, and divided by any design effect."
    members:
      events: The events.
      mean: The mean.
      sd: The standard deviation.
      n: The participants.
      personTime: The person-time.
  analysis_row:
    description: A row of the forest plot.
    members:
      studyId: Its study.
      label: The study's label, with the experiment where those are shown apart.
      subgroup: Its subgroup.
      intervention: The intervention, or the single group.
      comparator: The comparator.
      estimate: Its effect.
      interval: The confidence interval.
      weight: In percent of the total. Of its subtotal if there is no total, or if the total combines arms. That of a correlated row can be negative.
      notEstimable: Why it has no effect.
      riskOfBias: The overall judgement.
      leaveOneOut: The same total or subtotal without this row or, for correlated rows, without its study.
      cooksDistance: The square of how far that moves the estimate, in standard errors.
      disputed: A query or a reviewer's later answer disputes a final answer behind it. It is pooled all the same. Only work that you may see counts.
      sample: For correlated rows, a number from 1. Rows of one study and sample share participants.
      sources: Where its numbers come from.
      time: The time or times of its results.
      change: It uses changes from baseline.
      conversions: The members of the definition's `conversions` that its numbers rest on.
      reversed: Its numbers run in the other direction, so its effect has the opposite sign.
      position: Its place in the forest plot, from 0 at the top.
  analysis_study:
    description: An included study, and its part in the analysis.
    members:
      id: The study.
      label: Its label.
      reason: "Why it has no row: one of the reasons in docs/api/findings.md#reasons-for-not-pooling. Later releases may add reasons."
      explanation: The reason in words. For a study with rows, what was converted or could not be used.
      needsAttention: Nobody chose to leave the study or a part of it out, so the checks list it.
      options: Results that describe the same participants, for `choices`. An estimate's label ends in its covariates or, if those are the same, its numbers.
      offeredConversions: Members of the definition's `conversions`. Each would give numbers to this study, which has no row.
      obstacles: The first few additions that would bring the study, or more of it, into the analysis.
      optionKeys: One for each of `options`.
      criticalRisk: ROBINS-I judged a result critical that fits this analysis. The definition's `criticalRisk` says whether it is pooled.
      excludedReportIds: Reports in the definition's `exclusions` that were linked to this study or merged into it. Remove them there to put the study back.
  result_not_pooled:
    description: A final result that is in no analysis. Arms that are left out for the same reason are one entry.
    members:
      studyId: Its study.
      label: The study's label.
      formId: The form in which it was entered.
      design: The id of the study's design, such as `cohort`.
      outcome: The review's name for its outcome.
      time: Its time point, as it was entered.
      subgroup: Its experiment or subgroup.
      unit: Its unit or scale.
      change: It is a change from baseline.
      type: As in `effects.csv`.
      result: Its arms and numbers as they were entered.
      "n": The number of participants. Absent unless each of its arms has one.
      adjustedFor: An estimate's covariates.
      reason: "`noAnalysis`, `repeated`, `notChosen`, or a reason that an analysis gives for a study. Later releases may add reasons."
      explanation: The reason as a sentence.
      analysisId: The analysis that it comes closest to fitting, which gave the reason.
  results_not_pooled:
    description: The results that are in no analysis.
    members:
      results: By outcome, and then by study.
      unreadStudies: Studies whose results are missing here, because the review has more than 100,000 results or 16 MiB of their text.
  analysis_obstacle:
    description: A name that the definition or the sorting lacks.
    members:
      reason: "`unsortedArm`, `unsortedOutcome`, `unsortedTime`, `otherTime`, `otherUnit`, `unknownDirection` or `unknownChange`. Later releases may add reasons."
      name: The arm, outcome, time or unit. Empty where the study states none.
  analysis_subgroup:
    description: A subgroup of the rows.
    members:
      name: What its rows share, or its name in the definition.
      pooled: Its subtotal.
      withoutConverted: The subtotal without the rows that have `conversions`. Absent if it has none, or no others.
  analysis_coefficient:
    description: A term of a meta-regression, on the scale of the model. For a ratio that is the logarithm.
    members:
      name: The intercept, a numeric question, or one answer to a choice question, compared with the first answer.
      estimate: The coefficient.
      se: Its standard error.
      robustDf: The degrees of freedom of its cluster-robust interval.
      interval: Its confidence interval.
      p: Its two-sided p value.
  analysis_rank_test:
    description: Begg's rank correlation test of a funnel plot's asymmetry.
    members: {tau: Kendall's tau-b between the standardised effects and their variances., p: Its two-sided p value.}
  analysis_trim_fill:
    description: Trim and fill with the definition's estimator. It is a sensitivity analysis, and never the analysis's result.
    members:
      side: "Where it looked for missing results: `left` of the estimate, or `right`."
      filledCount: How many results it imputed.
      estimate: The pooled effect with them.
      interval: Its confidence interval, of the same kind as the analysis's.
  analysis_small_studies:
    description: Further methods on the rows of a funnel plot.
    members:
      begg: Absent if all effects, or all variances, are equal.
      trimAndFill: Absent in that case too, with three levels, and if it does not converge.
      chosen: Which of `regression`, `begg` and `trimAndFill` the review reports. The others are in no plot and no manuscript.
      cautions: Why the funnel plot and its tests may mislead in this analysis.
  analysis_regression:
    description: A meta-regression on the definition's moderators.
    members:
      rowCount: The rows that it uses.
      lacking: The labels of the rows that it leaves out, because they lack a value.
      coefficients: The intercept, then the moderators' terms. Empty if it cannot be fitted.
      test: The joint test of the moderators' terms. With Hartung-Knapp its statistic is F.
      heterogeneity: The test for residual heterogeneity.
      tau2: The residual variance, for random effects.
      tau2Between: With three levels, its part between studies.
      tau2Within: Its part between the experiments of a study.
      warning: Why it cannot be fitted, or that it has too few studies.
      inconclusive: A cluster-robust test has fewer than 4 degrees of freedom, or cannot be calculated.
  analysis_retractions:
    description: An analysis without all its retracted studies.
    members:
      studyIds: The studies with rows that have a retracted report.
      pooled: The total of the other studies. Absent if they have none.
      text: The result without them in words, also of each subtotal if there is no total.
  analysis_result:
    description: An analysis, derived from the final answers.
    members:
      analysis: The version that was used, with the present names of its outcomes.
      better: Whether a lower or a higher effect favours the intervention. Absent if that is not known, or differs between rows.
      event: What the rows count, such as "death".
      unconfirmed: It has `lacksDirection` or `doubts`. No plot or sentence calls its result a benefit or a harm.
      lacksDirection: Nobody has said which side is better. A hazard ratio needs an `event` for that.
      doubts: The open doubts of the project's import that concern its outcomes.
      intervention: The intervention's name.
      comparator: The comparator's name.
      studies: Every included study of the form. Each has either rows or a reason.
      retractions: Present if a study with rows is retracted.
      rows: The rows, numbered from 0 by the plots' `data-row`.
      pooled: Absent if nothing can be pooled, or if `totals` is not `all`.
      withoutConverted: The total without the rows that have `conversions`. Absent if there are none, or no others.
      subgroups: The subgroups in the order of the plot, if the definition asks for them.
      subgroupTest: The test for differences between them.
      egger: The test of the funnel plot's asymmetry.
      smallStudies: Present with a funnel plot.
      asymmetryTest: "Which test `egger` holds: `egger`, `peters`, or for SMDs `pustejovskyRodgers`."
      suggestsHartungKnapp: τ² is above 0 with more than two studies, so the Wald interval may be too narrow.
      warning: What is wrong with the analysis as a whole.
      methods: A paragraph for the methods section.
      forestSvg: The forest plot.
      funnelSvg: The funnel plot, from ten studies, or from three with `smallStudyTests`.
      title: The title of the plots. It is the definition's name, with the times that were pooled.
      measureName: The measure in words, such as "Ratio of means".
      testsEffect: The p values test for no effect. A proportion or a rate in one group has no such value.
      totals: What is drawn. It may be less than the definition asks for.
      overlap: "Why there is no total: `control` (set `sharedControl`), `undeclared` (set `totals` to `all` if the subgroups share nobody) or `participants` (some are in several subgroups)."
      cautions: Why the result is fragile, with the numbers of the other model.
      otherModels: Those numbers. Versions that were saved before 0.9.0 lack them.
      otherCorrelations: For correlated rows, the total at a correlation of 0.2 and of 0.8.
      trialCount: The studies in the total whose recorded design is a trial.
      observationalCount: Those that are cohort, case-control or cross-sectional studies.
      predictionNote: Why there is no prediction interval, or why it is too narrow. Only below five studies.
      regression: The meta-regression, if the definition has moderators.
      bubbleSvg: The bubble plot, for a regression with a numeric moderator.
      unclearNames: Words that it rests on, and that may mean something else. The checks list them too.
  reported_name:
    description: A name in the final answers.
    members:
      name: Its first spelling. Empty where none was entered.
      studyCount: The studies that use it.
      better: For a unit, the direction that its studies agree on.
  reported_outcome:
    description: An outcome in the final answers. Its name and times are the review's own, where those are sorted.
    members:
      name: Its first spelling.
      studyCount: The studies that report it.
      times: Its times, the most frequent first.
      units: Its units or scales, likewise.
      subgroups: The subgroups of participants that it is reported for, likewise.
  unclear_name:
    description: A word whose meaning a person should confirm.
    members:
      studyId: The study that uses it. Absent if the analysis itself does.
      text: What is unclear, and how to settle it.
  named_id:
    description: What a name refers to. Without an id it is a typed text, which is never renamed.
    members:
      name: The name, as it stands in the same record.
      formId: The form of the outcome or option.
      id: The id of the outcome or option, or the key of a result.
      at: When a result was chosen without its key.
  arm_study:
    description: A study that uses a name.
    members:
      id: The study.
      label: Its label.
      armKey: The key of its arm of this name, if it has exactly one.
  reported_arm:
    description: An arm's name in the final answers.
    members:
      name: Its first spelling, which `sorting` uses too.
      control: Most of these arms are marked as controls.
      new: Nobody has sorted it, so its intervention is only a suggestion.
      studies: The studies that use it.
  sortable_name:
    description: An outcome or a time, as it was entered.
    members:
      name: Its first spelling.
      new: It waits to be sorted.
      suggestion: For a time that nobody has sorted, a more frequent name of the same duration.
      studies: The studies that use it.
  moderator_question:
    description: A question that can be a moderator, or form subgroups.
    members:
      id: Its id.
      label: Its label.
      numeric: Its answers are numbers.
      ofStudy: It is asked once. Otherwise it is asked for each experiment, arm or result.
      ofResult: It is asked for each result. The answer beside the intervention's numbers counts.
      choices: The answers that it offers. A regression compares the others with the first that some row has.
      choiceIds: Their ids, in the same order. No and Yes are `false` and `true`.
  subgroup_question:
    description: A question about the study that can form subgroups.
    members:
      id: Its id.
      label: Its label.
  analysed_form:
    description: What the included studies of one form report.
    members:
      id: The form.
      name: Its name.
      studyCount: Its included studies, with or without final answers.
      hasResults: It asks for results.
      judgesBias: It judges the risk of bias.
      biasFormId: The form that a proposal for its outcomes takes the risk of bias from. That is itself, or else the only one that judges it.
      outcomes: Its outcomes, the most frequent first.
      questions: Its choice and yes-or-no questions about the study.
      biasResults: The results whose risk of bias it judges.
      moderators: Its numeric, choice and yes-or-no questions about the study, the experiment or the arm.
      year: The year of publication, which a definition can use as such a question.
      appraisalTotals: For each of its tools that has points, these and their percentage. Likewise, if this is the definition's `biasFormId`.
      ids: The outcomes and options that a definition can name, with their present labels.
  analysis_proposal:
    description: An analysis that the data allow, and that is not stored yet.
    members:
      definition: For CreateAnalysis, with the suggested sorting.
      studyCount: The studies that report this comparison and outcome, at any time.
      times: All times of these results after baseline, the most frequent first. The definition has the most frequent follow-up, and similar ones.
      units: All their units or scales, the most frequent first.
  proposed_study:
    description: A row of a proposed plot, or a study that would wait.
    members:
      label: As the plot prints it.
      intervention: The row's treated arms. Several are combined, and joined by " + ".
      comparator: Its controls, likewise.
      time: Its follow-up.
      explanation: Why the study would wait, or is left out.
  protocol_proposal:
    description: A listed outcome at each study's longest follow-up, with all interventions against their controls.
    members:
      definition: For CreateAnalysis, with the `sorting` beside these proposals.
      studyCount: The studies in its total. A row that is not estimable does not count.
      rows: The rows that its plot would have.
      waiting: The studies that would need attention first.
      leftOut: The studies with a result that it leaves out for a critical risk of bias.
  protocol_proposals:
    description: The analyses that follow from the protocol's outcomes.
    members:
      sorting: >-
        While no arm is sorted, the marked controls are in one intervention and their studies' other arms in another. Those of an analysis
        that was planned earlier are reused. Afterwards it is the stored sorting, with the new doses of its two sides.
      proposals: Up to 20 that are not stored yet, the most reported first.
  analysis_proposals:
    description: What the final answers offer for analysis.
    members:
      proposals: The protocol's analyses, and then the others. Each group has those with the most studies first.
      sorting: The stored sorting, with a suggestion for each new name. It suits every one of `proposals`.
      arms: The arms' names.
      forms: The forms that have included studies and ask for results or judgements.
      outcomeSorting: The stored sorting of outcomes and times.
      outcomes: The outcomes' names, the most frequent first.
      times: The times' names, likewise.
      protocol: The rows of the protocol's analyses, which are the first of `proposals`. Only if the review has one comparison.
