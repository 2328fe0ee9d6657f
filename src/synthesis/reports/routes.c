/* The routes of the reports. */
#include "evidenced/runtime/result_cache.h"
#include "evidenced/synthesis/reports/scripts/run.h"
#include "export/stream/route.h"
#include "synthesis/reports/analyses/analyses.h"
#include "synthesis/reports/analyses/grade.h"
#include "synthesis/reports/analyses/not_pooled.h"
#include "synthesis/reports/counts_themes_outside/syntheses.h"
#include "synthesis/reports/manuscript/manuscript.h"
#include "synthesis/reports/manuscript/reader_page.h"
#include "synthesis/reports/manuscript/values.h"
#include "synthesis/reports/results/results.h"
#include "synthesis/reports/scripts/files.h"
#include "synthesis/reports/versions/retractions.h"
#include "synthesis/reports/versions/versions.h"

#define UNCACHED &evd_parameter_uncached
#define FLOW     &evd_parameter_as_of, EVD_FLOW_PARAMETERS
#define UPDATE   FLOW, &evd_parameter_previous
#define SVG(...) .content_type = "image/svg+xml; charset=utf-8", .query = EVD_QUERY(__VA_ARGS__, &evd_parameter_journal)

EXPORT(results_csv, "ExportResultsCsv", FORM("results.csv"), results, CSV(&evd_parameter_as_of));
EXPORT(results_xlsx, "ExportResultsXlsx", FORM("results.xlsx"), results, XLSX(&evd_parameter_as_of));
EXPORT(codebook, "ExportCodebook", FORM("results-codebook.csv"), codebook, CSV(&evd_parameter_as_of));
EXPORT(effects, "ExportEffects", FORM("effects.csv"), effects, CSV(&evd_parameter_as_of, UNCACHED));
EXPORT(left_out, "ExportLeftOut", FORM("left-out.csv"), left_out, CSV(&evd_parameter_as_of));
EXPORT(bias_table, "ExportBiasTable", FORM("risk-of-bias.csv"), bias_table, CSV(&evd_parameter_as_of));
EXPORT(traffic_light, "ExportTrafficLight", FORM("risk-of-bias-traffic-light.svg"), traffic_light,
       SVG(&evd_parameter_as_of));
EXPORT(bias_summary, "ExportBiasSummary", FORM("risk-of-bias-summary.svg"), bias_summary, SVG(&evd_parameter_as_of));
EXPORT(bias_robvis, "ExportBiasRobvis", FORM("risk-of-bias-robvis.csv"), bias_robvis, CSV(&evd_parameter_as_of));
EXPORT(included_csv, "ExportIncludedCsv", "exports/included-studies.csv", included, CSV(FLOW));
EXPORT(included_xlsx, "ExportIncludedXlsx", "exports/included-studies.xlsx", included, XLSX(FLOW));
EXPORT(included_ris, "ExportIncludedRis", "exports/included-studies.ris", included_ris,
       .content_type = EVD_EXPORT_RIS_TYPE, .query = EVD_QUERY(&evd_parameter_bom, FLOW));
EXPORT(excluded_csv, "ExportExcludedCsv", "exports/excluded-studies.csv", excluded, CSV(UPDATE));
EXPORT(excluded_xlsx, "ExportExcludedXlsx", "exports/excluded-studies.xlsx", excluded, XLSX(UPDATE));
EXPORT(dropped_csv, "ExportDroppedCsv", "exports/dropped-studies.csv", dropped, CSV(UPDATE));
EXPORT(dropped_xlsx, "ExportDroppedXlsx", "exports/dropped-studies.xlsx", dropped, XLSX(UPDATE));
EXPORT(methods, "ExportMethods", "exports/methods.txt", methods, .content_type = "text/plain; charset=utf-8",
       .query = EVD_QUERY(&evd_parameter_bom, UPDATE));
EXPORT(codebook_xlsx, "ExportCodebookXlsx", FORM("results-codebook.xlsx"), codebook, XLSX(&evd_parameter_as_of));
EXPORT(effects_xlsx, "ExportEffectsXlsx", FORM("effects.xlsx"), effects, XLSX(&evd_parameter_as_of));
EXPORT(left_out_xlsx, "ExportLeftOutXlsx", FORM("left-out.xlsx"), left_out, XLSX(&evd_parameter_as_of));
EXPORT(bias_table_xlsx, "ExportBiasTableXlsx", FORM("risk-of-bias.xlsx"), bias_table, XLSX(&evd_parameter_as_of));
EXPORT(checks, "GetChecks", "checks", checks,
       .query = EVD_QUERY(EVD_FLOW_PARAMETERS, &evd_parameter_previous, UNCACHED), .answer = &evd_type_review_checks);
EXPORT(characteristics_csv, "ExportCharacteristicsCsv", FORM("characteristics.csv"), characteristics,
       CSV(&evd_parameter_as_of));
EXPORT(characteristics_xlsx, "ExportCharacteristicsXlsx", FORM("characteristics.xlsx"), characteristics,
       XLSX(&evd_parameter_as_of));
EXPORT(paper, "ExportPaper", "exports/paper.zip", paper, .content_type = "application/zip",
       .query = EVD_QUERY(UPDATE, UNCACHED));
EXPORT(manuscript, "ExportManuscript", "exports/manuscript.json", manuscript,
       .query = EVD_QUERY(UPDATE, &evd_parameter_part, UNCACHED), .answer = &evd_type_manuscript);
EXPORT(manuscript_references, "ExportManuscriptReferences", "exports/manuscript.ris", manuscript_references,
       .content_type = EVD_EXPORT_RIS_TYPE, .query = EVD_QUERY(UPDATE, &evd_parameter_part));
EXPORT(manuscript_markdown, "ExportManuscriptMarkdown", "exports/manuscript.md", manuscript_markdown,
       .content_type = "text/markdown; charset=utf-8", .query = EVD_QUERY(UPDATE, &evd_parameter_part));
EXPORT(manuscript_parts, "ExportManuscriptParts", "exports/manuscript-parts.json", manuscript_parts,
       .query = EVD_QUERY(UPDATE, &evd_parameter_with_figures, UNCACHED), .answer = &evd_type_manuscript_parts);
EXPORT(values, "ExportValues", "exports/values.json", values,
       .query = EVD_QUERY(&evd_parameter_as_of, &evd_parameter_saved_version), .answer = &evd_type_review_values);

#define ANALYSIS(file) "analyses/{analysis}/exports/" file
#define PLAIN_TEXT     "text/plain; charset=utf-8"

EXPORT(analysis_proposals, "ProposeAnalyses", "analysis-proposals", analysis_proposals,
       .query = EVD_QUERY(&evd_parameter_as_of, UNCACHED, &evd_parameter_with_protocol, &evd_parameter_protocol_apart),
       .answer = &evd_type_analysis_proposals);
EXPORT(not_pooled, "ListResultsNotPooled", "results-not-pooled", not_pooled,
       .query = EVD_QUERY(&evd_parameter_as_of, UNCACHED), .answer = &evd_type_results_not_pooled);
EXPORT(not_pooled_csv, "ExportNotPooledCsv", "exports/not-pooled.csv", not_pooled_table, CSV(&evd_parameter_as_of));
EXPORT(not_pooled_xlsx, "ExportNotPooledXlsx", "exports/not-pooled.xlsx", not_pooled_table, XLSX(&evd_parameter_as_of));
EXPORT(analysis_result, "GetAnalysisResult", "analyses/{analysis}/result", analysis_result,
       .query = EVD_QUERY(&evd_parameter_as_of, UNCACHED), .answer = &evd_type_analysis_result);
EXPORT(analysis_forest, "ExportAnalysisForest", ANALYSIS("forest.svg"), analysis_forest, SVG(&evd_parameter_as_of));
EXPORT(analysis_funnel, "ExportAnalysisFunnel", ANALYSIS("funnel.svg"), analysis_funnel, SVG(&evd_parameter_as_of));
EXPORT(analysis_bubble, "ExportAnalysisBubble", ANALYSIS("bubble.svg"), analysis_bubble, SVG(&evd_parameter_as_of));
EXPORT(analysis_leave_one_out, "ExportAnalysisLeaveOneOut", ANALYSIS("leave-one-out.svg"), analysis_leave_one_out,
       SVG(&evd_parameter_as_of));
EXPORT(analysis_rows, "ExportAnalysisRows", ANALYSIS("rows.csv"), analysis_csv, .content_type = EVD_EXPORT_CSV_TYPE,
       .query = EVD_QUERY(&evd_parameter_bom, &evd_parameter_as_of));
EXPORT(analysis_network, "ExportAnalysisNetwork", ANALYSIS("network.csv"), analysis_network,
       .content_type = EVD_EXPORT_CSV_TYPE, .query = EVD_QUERY(&evd_parameter_bom, &evd_parameter_as_of));
EXPORT(analysis_methods, "ExportAnalysisMethods", ANALYSIS("methods.txt"), analysis_methods, .content_type = PLAIN_TEXT,
       .query = EVD_QUERY(&evd_parameter_bom, &evd_parameter_as_of));
EXPORT(analysis_metafor, "ExportAnalysisMetafor", ANALYSIS("metafor.R"), analysis_metafor, .content_type = PLAIN_TEXT,
       .query = EVD_QUERY(&evd_parameter_as_of));

EXPORT(grade_summary, "GetSummaryOfFindings", "summary-of-findings", grade_summary,
       .query = EVD_QUERY(&evd_parameter_as_of, UNCACHED), .answer = &evd_type_grade_summary);

#define SYNTHESIS(file) "syntheses/{synthesis}/" file

EXPORT(synthesis_result, "GetSynthesisResult", SYNTHESIS("result"), synthesis_result,
       .query = EVD_QUERY(&evd_parameter_as_of, UNCACHED), .answer = &evd_type_synthesis_result);
EXPORT(synthesis_table, "ExportSynthesisTable", SYNTHESIS("exports/table.csv"), synthesis_table,
       CSV(&evd_parameter_as_of));
EXPORT(synthesis_figure, "ExportSynthesisFigure", SYNTHESIS("exports/figure.svg"), synthesis_figure,
       .content_type = "image/svg+xml; charset=utf-8", .query = EVD_QUERY(&evd_parameter_as_of));

EXPORT(script_folder, "ExportScriptFolder", SYNTHESIS("folder.zip"), script_folder, .content_type = "application/zip",
       .query = EVD_QUERY(&evd_parameter_as_of));
EXPORT(run_file, "ExportRunFile", SYNTHESIS("file"), run_file, .content_type = "application/octet-stream",
       .query = EVD_QUERY(&evd_parameter_as_of, &evd_parameter_run_path));

EXPORT(retractions, "GetRetractions", "retractions", retractions, .query = EVD_QUERY(UNCACHED),
       .answer = &evd_type_project_retractions);

#define VERSION(file) "versions/{version}/" file
#define CHANGES       &evd_parameter_to, EVD_FLOW_PARAMETERS

EXPORT(version_content, "GetVersionContent", VERSION("content"), version_content, .answer = &evd_type_version_content);
EXPORT(version_markdown, "ExportVersionManuscript", VERSION("manuscript.md"), version_markdown,
       .content_type = "text/markdown; charset=utf-8", .query = EVD_QUERY(&evd_parameter_part));
EXPORT(version_parts, "ExportVersionManuscriptParts", VERSION("manuscript-parts.json"), version_parts,
       .answer = &evd_type_manuscript_parts);
EXPORT(changes, "GetChanges", VERSION("changes"), changes, .query = EVD_QUERY(CHANGES, UNCACHED),
       .answer = &evd_type_review_changes);
EXPORT(change_steps, "ExportChangeSteps", VERSION("analyses/{analysis}/steps.svg"), change_steps, SVG(CHANGES));

#define HTML(...) .content_type = "text/html; charset=utf-8", .query = EVD_QUERY(__VA_ARGS__)

EXPORT(reader_page, "ExportReaderPage", "exports/review.html", reader_page, HTML(UPDATE, &evd_parameter_authors));
EXPORT(version_reader_page, "ExportVersionReaderPage", VERSION("review.html"), version_reader_page,
       HTML(&evd_parameter_authors));
