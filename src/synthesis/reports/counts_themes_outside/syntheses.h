/* The syntheses that pool nothing, in a report: their results, their part of the manuscript, and their files. */
#ifndef SYNTHESIS_REPORTS_COUNTS_THEMES_OUTSIDE_SYNTHESES_H
#define SYNTHESIS_REPORTS_COUNTS_THEMES_OUTSIDE_SYNTHESES_H

#include "evidenced/synthesis/domain/checks/checks.h"
#include "evidenced/synthesis/domain/counts_themes_outside/views.h"
#include "evidenced/synthesis/domain/manuscript/builder.h"
#include "synthesis/reports/paper/paper.h"
#include "synthesis/reports/reader/summaries.h"

/** Sets report->syntheses: the one in the path, or else all. Fetches. NotFound for that one; StoreCorrupt. */
struct evd_outcome evd_report_syntheses_read(struct evd_call *call, struct evd_report *report);

/** Does one of them read this form? False for a report without syntheses. */
bool evd_report_syntheses_need(const struct evd_report *report, evd_uuid form);

/** The summariser that gives a form's studies to the syntheses that read it. It uses the attempt's arena as scratch. */
struct evd_summariser evd_report_syntheses_summariser(const struct evd_report *report, evd_uuid form);

/**
 * After those forms were visited: the results, which last as long as report->totals. Computed once. May fetch.
 * One that is too large has only its synthesis and a summary with `left_out`. StoreCorrupt.
 */
struct evd_outcome evd_report_syntheses(const struct evd_report *report, struct evd_synthesis_results *ret_results);

/** Likewise, but only the outside results are sure to be computed. */
struct evd_outcome evd_report_outside_results(const struct evd_report *report,
                                              struct evd_synthesis_results *ret_results);

/** Likewise, copies of their summaries in `arena`. None for a report without syntheses. */
struct evd_outcome evd_report_synthesis_summaries(const struct evd_report *report, struct evd_arena *arena,
                                                  struct evd_synthesis_summary **ret_items, size_t *ret_count);

/** Likewise, add their findings. One that cannot be computed is a finding itself. */
void evd_report_syntheses_check(const struct evd_report *report, struct evd_checks *checks);

/** A paragraph for each kind, in the current section. */
void evd_syntheses_write_methods(struct evd_synthesis_results results, struct evd_builder *builder);

void evd_syntheses_write_results(struct evd_synthesis_results results, struct evd_builder *builder,
                                 struct evd_arena *scratch);

/** After every form was visited: add a folder for each synthesis. */
void evd_paper_add_syntheses(struct evd_paper *paper);

/** For a route of one synthesis: its result, which lasts for the attempt. NULL after a refusal, which is in `file`. */
const struct evd_synthesis_result *evd_synthesis_result_read(struct evd_call *call, struct evd_whole_file *file);

extern const struct evd_export_source evd_source_synthesis_result, evd_source_synthesis_table,
    evd_source_synthesis_figure;

#endif
